// Shows Raft's rules in the logs view: the consistency check and the deletion of a conflicting
// suffix (§5.3), the up-to-date comparison (§5.4.1), and the entries that conflict in a safety
// violation.
//
// Verdicts are copied from events, and violations from the safety monitor. No rule is evaluated
// here.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "raft/protocol/log.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/symbols.h"

namespace render::views {

// A comparison between an entry that a request names and the receiver's log. Index 0 is the start
// of a log.
struct LogComparison {
    // `kNone` if a bug skipped the check.
    raft::VoteResponse check_result = raft::VoteResponse::kNone;
    raft::NodeId sender{};
    // nullopt if the sender no longer has the entry.
    std::optional<raft::Index> sender_log_index{};
    raft::NodeId receiver{};
    raft::Index receiver_log_index = 0;  // Beyond the end of a log that is too short.
    bool has_deleted = false;            // The receiver then deleted entries.
    std::string rule_name{};             // "Consistency check"
    std::string compared_values{};       // "prevLogIndex 4, prevLogTerm 3"; may be empty.
    std::string outcome_text{};          // "S2's entry 4 has term 2"
};

// Returns whether the script annotates the figure being drawn. The marks in this file would compete
// with the annotations, and are then omitted, except for the changes between panels.
[[nodiscard]] bool IsAnnotatedFigure(const PictureView& view);

// Returns the comparison that the input in focus caused. Returns nullopt if there is none, if the
// receiver's log no longer shows it, or if it could give away an answer.
[[nodiscard]] std::optional<LogComparison> ComparisonInFocus(const PictureView& view);

// Outlines the two entries in `logs`, joins them, and puts the verdict on the receiver's. `gap` is
// the free height above a row, and `index_zero_width` the width of the slot for index 0.
void DrawComparison(const PictureView& view, Canvas& canvas, const LogComparison& comparison,
                    std::span<const PlacedLog> logs, float gap, float index_zero_width);
// Describes `comparison` on one line at font size `font_size`, from `start` to at most x = `right`.
void DrawComparisonText(const PictureView& view, Canvas& canvas, const LogComparison& comparison,
                        Vec2 start, float right, float font_size);

// Returns, by slot, the earlier logs against which the rows show their changes: those of
// `PanelRequest::earlier_cluster`, or else each log before its latest deletion, if that happened a
// moment ago or since the previous page. The pointers are valid until the next frame.
[[nodiscard]] std::vector<EarlierLog> EarlierLogsOf(const PictureView& view);

// The column in which the logs show a safety violation.
struct LogConflict {
    raft::Index index = 0;
    std::set<raft::NodeId> violators{};  // Not empty.
    std::set<raft::NodeId> witnesses{};  // They have the entry that the violators contradict.
};

// Returns the column that the latest violation about an entry names, if the logs still differ
// there.
[[nodiscard]] std::optional<LogConflict> ConflictOf(const PictureView& view);
// Outlines the slots of `conflict` in `logs`, and joins them with a "not equal" sign.
void DrawConflict(const PictureView& view, Canvas& canvas, const LogConflict& conflict,
                  std::span<const PlacedLog> logs);

}  // namespace render::views
