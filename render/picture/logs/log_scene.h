// The scene of the logs: a row per server and a column per index, with the box of every part. One
// function lays it out for windows, slides and print. Painting, hit tests and tests only read it.
//
// A row shows what its server knows: an entry is drawn as committed only up to that server's
// commitIndex.
//
// A new mark needs a field here, its place in log_scene.cpp and its painting in log_paint.cpp. A
// mark on an entry belongs in render/picture/parts/log_row.cpp. Nothing reports a missing text for
// screen readers (`LogEntryText` and `WriteLogTable` in render/html/picture_html.cpp).
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "render/picture/logs/log_rules.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/parts/tally.h"
#include "render/state/picture_view.h"

namespace render::views {

// As multiples of `LogScene::font_size`.
inline constexpr float kNameGap = 0.8F;             // Between a server's name and its first entry.
inline constexpr float kLabeledStripHeight = 1.9F;  // For a progress mark above its label.

// With `PictureStyle::labels_in_place`, the extra pixels for a commitIndex and for a partition.
inline constexpr float kCommitBarRoom = 7;
inline constexpr float kPartitionRoom = 11;

// The text in the head of a row: the server's name and its currentTerm.
struct RowHeadStyle {
    TextStyle name{};
    TextStyle term{};
    bool stacked = false;  // The term is below the name, not beside it.
    float padding = 0;
};

// Lengths are in pixels. The pointers are valid as long as the view's cluster does not change.
struct LogScene {
    float font_size = 0;    // Of indexes and the key.
    float left = 0;         // The left edge of the servers' names.
    float right = 0;        // The right edge of the room for entries.
    float notes_right = 0;  // The same for the names of lost entries, which follow a log.

    // ---- From top to bottom ----
    Rect title{};      // Without height if there is none.
    Rect header{};     // For the indexes.
    Rect body{};       // The rows scroll within it if they are higher.
    Rect tally_box{};  // For `tally_line_count` lines, which may be 0.
    Rect footer{};     // For the key or the text of a comparison; without height if there is none.

    // ---- Columns ----
    LogRowLayout row{};  // The columns and sizes of all rows; `top_left` is the first row's.
    raft::Index last_index = 0;
    raft::Index last_numbered_index = 0;
    raft::Index slot_count = 0;  // The indexes at which a missing entry is drawn as an empty slot.
    float state_left = 0;        // The column of state machines; without width if there is none.
    float state_width = 0;

    // ---- Rows ----
    std::vector<PlacedLog> logs{};  // From top to bottom.
    float rows_height = 0;
    RowHeadStyle head_style{};
    float progress_strip_height = 0;  // Extra height below each row for matchIndex and nextIndex.
    bool shows_progress = false;      // Whether those are drawn.
    bool is_paper_style = false;  // Only names and entries, as in the figures of the Raft paper.
    bool is_in_window = false;  // Otherwise it is in a figure, whose annotations may use the slots.

    // ---- Marks ----
    std::vector<QuorumTally> tallies{};
    std::size_t tally_line_count = 0;
    std::optional<LogComparison> comparison{};
    std::optional<LogConflict> conflict{};
    raft::Index committed_index = 0;  // The end of the bracket below the logs; 0 for none.
    LogColumns used_marks{};          // For the key.

    // The free height between two rows.
    [[nodiscard]] float gap() const {
        return row.row_pitch - row.cell_height - progress_strip_height;
    }
    [[nodiscard]] float entries_left() const { return row.top_left.x; }
    [[nodiscard]] bool has_bands() const {
        return std::ranges::any_of(row.columns, &LogColumn::is_band);
    }
    // Whether each progress mark has its name and value below it.
    [[nodiscard]] bool labels_progress() const {
        return progress_strip_height >= font_size * kLabeledStripHeight;
    }
};

// The layout's state between frames: the values that are animated toward their targets. A static
// picture needs only a default one.
struct LogMotion {
    // Something that stands after the entry at `index`, and is `lag` pixels short of that place.
    struct Mark {
        raft::Index index = 0;
        float lag = 0;
    };

    // The real time since the previous frame. Without it, every value is at its target.
    std::optional<float> elapsed_seconds{};
    bool is_moving = false;  // Set if a value has not reached its target.

    raft::Index last_index = 0;
    float entries_per_second = 0;  // How quickly `last_index` has lately grown, in real time.

    float cell_height = 0;
    float row_pitch = 0;
    float head_width = 0;
    float left_margin = 0;
    std::vector<LogColumn> columns{};
    std::vector<Mark> log_ends{};  // By slot.
};

// Lays out the view's logs in `area`, and advances `motion`. `metrics` only measures text. With
// `PictureStyle::shared_log_columns`, extends those columns. If logs with labels in place do not
// fit, sets `PanelReport::fit_error` and returns nullopt.
[[nodiscard]] std::optional<LogScene> LogSceneOf(const PictureView& view, Canvas& metrics,
                                                 const Rect& area, LogMotion& motion);
// Chooses the columns for `PictureStyle::labels_in_place`, so that the logs, their labels and the
// state machines end at x = `right` if possible. Sets `PanelReport::needed_width`.
void FoldColumns(const PictureView& view, Canvas& metrics, float right, LogScene& scene);

// ---- Cells and bands ----

// Returns each index at which a log begins to conflict with the most up-to-date one.
[[nodiscard]] std::set<raft::Index> FirstConflicts(const PictureView& view);
// Returns the `count` indexes up to `last` that are most worth a cell, or all if there are fewer:
// the selection, the ends of what a text or a mark refers to, `last`, the indexes at which the logs
// differ, and then the newest.
[[nodiscard]] std::set<raft::Index> IndexesForCells(const PictureView& view, raft::Index last,
                                                    std::size_t count);
[[nodiscard]] std::vector<LogColumn> EqualColumns(raft::Index first, raft::Index count,
                                                  float pitch);
// Returns columns for the indexes [`first`, `last`] that fill `slot_count` times `pitch` pixels. A
// third of that goes to bands. REQUIRES: 3 <= `slot_count` < the number of indexes.
[[nodiscard]] std::vector<LogColumn> ColumnsWithBands(const PictureView& view, raft::Index first,
                                                      raft::Index last, std::size_t slot_count,
                                                      float pitch);
// Moves the `shown` columns toward `target`, so that `remaining_share` of the way is left, and none
// lies beyond `width`. Returns `target` once they are close to it.
[[nodiscard]] std::vector<LogColumn> EaseColumns(const std::vector<LogColumn>& shown,
                                                 const std::vector<LogColumn>& target,
                                                 float remaining_share, float width);

// ---- Rows ----

// Moves the rows up by `distance`, and removes those that are then outside `scene.body`.
void ScrollRows(LogScene& scene, float distance);
// Extends the indexes and the marks in `columns` to cover the view's logs.
void MeasureLogs(const PictureView& view, LogColumns& columns);

// Returns whether no server that is shown has an entry or a snapshot.
[[nodiscard]] bool AreAllLogsEmpty(const PictureView& view);
// Returns "term 2", or "t2" beside the name. Empty if the scene does not show terms.
[[nodiscard]] std::string HeadTermText(const PictureView& view, const LogScene& scene,
                                       const std::string& number);
// Returns what the leader knows about `follower`; null if there is no leader, or it knows nothing.
[[nodiscard]] const raft::Progress* LeaderProgressOf(const PictureView& view,
                                                     raft::NodeId follower);
// Returns the leader's nextIndex for `follower` if that is shown and the follower lacks entries.
// With `PictureStyle::labels_in_place`, no other progress is drawn.
[[nodiscard]] std::optional<raft::Index> NextIndexOfRepair(const PictureView& view,
                                                           raft::NodeId follower);
// Reports where the server and the slots of `log` are, for annotations.
void AnchorRow(const PictureView& view, const LogScene& scene, const PlacedLog& log);

// Paints the title and the indexes.
void PaintLogHeader(const PictureView& view, Canvas& canvas, const LogScene& scene);
// Paints the rows and their marks. Returns how many commands were shortened or omitted.
std::size_t PaintLogRows(const PictureView& view, Canvas& canvas, const LogScene& scene);
// Paints the tallies, and the text of the comparison or, in a window, the key, up to x = `right`.
void PaintLogFooter(const PictureView& view, Canvas& canvas, const LogScene& scene, float right);
// Draws the key to `used_marks`, at font size `size`. Items beyond `right` go to the next line if
// it `wraps`, and are otherwise omitted.
void DrawLogsKey(const PictureView& view, Canvas& canvas, Vec2 start, float right, float size,
                 const LogColumns& used_marks, bool wraps);

}  // namespace render::views
