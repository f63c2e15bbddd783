// One panel of an exported figure: what its view is asked to draw, and what the view reports back.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/lessons/narration.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"
#include "render/widgets/display_list.h"
#include "render/widgets/widgets.h"

namespace raft::sim {
struct Annotation;
class Cluster;
}  // namespace raft::sim

namespace render::views {

struct FigureSettings;  // See annotations.h.

// The width of each of two panels across a page, in drawing units.
inline constexpr int kHalfPageWidth = 322;

// The layout shared by all logs of a figure, so that they line up. Drawing a log extends it.
struct LogColumns {
    raft::Index first_index = std::numeric_limits<raft::Index>::max();
    raft::Index last_index = 1;
    std::size_t row_count = 1;
    float name_width = 0;              // Of the widest server name with its term.
    float label_width = 0;             // Of the longest command.
    float full_size_column_pitch = 0;  // At which terms have their full size.
    float bracket_width = 0;      // After the logs: for the bracket of a conflict, or a lost entry.
    float state_width = 0;        // Of the column of state machines; 0 if there is none.
    std::size_t tally_count = 0;  // The lines of tallies below the logs.
    // On a slide, the size that the logs should fill; zero in print.
    Vec2 slide_size{};
    // Which marks the legend must explain.
    bool has_bare_terms = false;  // Some entries have no room for the word "term".
    bool has_commit_mark = false;
    bool has_progress_marks = false;
    bool has_match_marks = false;  // Some follower's matchIndex is drawn.
    bool has_outlines = false;
    bool has_dashed_entries = false;
    bool has_skipped_entries = false;
    bool has_new_entries = false;
    bool has_lost_entries = false;
    bool has_shaded_rows = false;
    bool has_bands = false;
    bool has_truncated_commands = false;  // A command is shortened or omitted for lack of space.
    // Space for annotations: right of the logs, and below each server's log (S1 first).
    float margin_right = 0;
    bool has_notes = false;  // Texts that go wherever there is room.
    // Without a legend: from the first entry to the states, in each panel that is wide enough.
    float state_offset = 0;
    std::vector<float> margin_below{};
    // Without a legend: the entries that are folded last, and the sides of the first partition, by
    // which the servers of all rings are seated.
    std::set<raft::Index> key_indexes{};
    std::vector<std::size_t> seating_sides{};
};

// Where a server, log entry or message was drawn, so that annotations can point at it.
struct Anchor {
    // Exactly one item; a message is given by type, sender and receiver.
    raft::sim::ScreenTargets target{};
    Rect box{};
    bool is_empty_slot = false;  // A slot beyond the end of a log.
};

// Where a server, link, message or log entry can be clicked: within `radius` of a line segment.
struct HitArea {
    raft::course::Target target{};
    Vec2 from{};
    Vec2 to{};
    float radius = 0;
};

// Where the tallies of votes and copies are drawn.
enum class TallyPlace : std::uint8_t {
    kServers,  // Beside each server that counts. The Membership view repeats those of its server.
    kLogs,     // Below the logs.
    kMembers,  // In the Membership view.
};

// What a view is asked to draw for a figure.
struct PanelRequest {
    raft::sim::Micros start_time = 0;  // The range shown by a view with a time axis.
    raft::sim::Micros end_time = 0;
    // `start_time` was set explicitly; otherwise a view may start later.
    bool has_explicit_start = false;
    std::vector<raft::sim::ScreenPart> omitted_parts{};
    bool shows_legend = true;          // Set for only one panel of a figure.
    LogColumns log_columns{};          // As far as they have been measured.
    bool is_slide = false;             // It will be projected.
    bool names_groups_inside = false;  // Within the outline around their discs, if possible.
    bool hides_focus = false;          // Draw the cluster as if no event were in focus.
    bool lists_fields = false;         // In a sequence diagram, even if the script selects none.
    bool has_logs = false;             // This panel or another one of the same time shows the logs.
    TallyPlace tally_place = TallyPlace::kServers;
    // An earlier state of the same run, or null. The logs highlight the entries that are new since
    // then, and strike out those that are lost.
    const raft::sim::Cluster* earlier_cluster = nullptr;
    const FigureSettings* settings = nullptr;  // Never null while a view draws.
    // The annotations that may be added to the panel, so that the view can leave space for them.
    std::vector<const raft::sim::Annotation*> annotations{};
    // For a sequence diagram: the times of those that have a time range.
    std::map<const raft::sim::Annotation*, raft::sim::Range> annotation_times{};
};

// What a view has drawn, or left out.
struct PanelReport {
    LogColumns log_columns{};  // Those of the request, extended to fit this panel.
    std::vector<Anchor> anchors{};
    std::vector<HitArea> hit_areas{};  // Of messages and links, which `anchors` do not identify.
    std::optional<Rect> bounds{};      // In the window: the bounds of the panels that have anchors.
    // For a sequence diagram: the area of its lanes, the time at which they begin, and the x of a
    // time.
    std::optional<Rect> time_axis_rect{};
    raft::sim::Micros time_axis_start = 0;
    std::function<float(raft::sim::Micros)> x_of_time{};
    std::vector<Rect> background_rects{};  // Filled rectangles that annotations may cover.
    raft::LocalizedText fit_error{};  // Why the content cannot be shown in full; empty if it can.
    bool is_crowded = false;          // The content fits, but more space would help.
    bool labels_in_place = false;     // The view has followed `PictureStyle::labels_in_place`.
    float needed_width = 0;           // In less, such logs fold entries that matter.
    // For lack of space: the labels that were omitted, and the commands in the logs that were
    // shortened or omitted.
    std::size_t omitted_label_count = 0;
    std::size_t omitted_command_count = 0;
};

}  // namespace render::views
