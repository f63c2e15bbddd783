// What the picture of a cluster shows, what it is about, and how it responds to the pointer.
// The code in render/picture/ reads these values, and never asks where it is drawn.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "raft/explain/captions/step_caption.h"
#include "render/state/figure_panel.h"

namespace render::views {

struct View;

struct TimeRange {
    raft::sim::Micros start = 0;
    raft::sim::Micros end = 0;
    bool has_explicit_start = false;  // Otherwise a view may start later.
};

// The defaults are those of the sandbox. Sizes are in pixels. With `shared_log_columns` or
// `time_range`, a view needs `View::report` to say what does not fit.
struct PictureStyle {
    // ---- Parts ----
    std::uint32_t parts = 0;                   // One bit for each `ScreenPart`; see `Shows`.
    const FigureSettings* settings = nullptr;  // The script's figure commands; null for none.
    bool shows_majorities = true;              // Which servers form one.
    bool shows_stale_leaders = true;           // They are pale.
    bool hides_server_terms = false;  // Even with `ScreenPart::kTerms`, which entries keep.
    bool shows_areas = true;          // Behind the sides of a partition.
    // The picture highlights what differs from this state of the cluster. May be null.
    const raft::sim::Cluster* earlier_cluster = nullptr;
    TallyPlace tally_place = TallyPlace::kServers;
    bool counts_copies = true;      // Otherwise there are tallies only for votes.
    bool shows_brief_marks = true;  // Those that last about one flight, and so flicker in Play.
    bool shows_selection = true;
    bool shows_disk_writes = true;  // An entry is pale until it is durable.
    bool shows_key = true;          // To the colors of the terms and of the clients' operations.
    // One of several instants side by side, perhaps printed without color. Answered clients stay,
    // no server moves from one picture to the next, and a name that has left its disc gets the
    // term.
    bool is_still = false;
    // For an audience that knows neither this program nor the run. It gets no link to the legend,
    // no names of bugs, no roles until they differ, and no counts of the changes of role.
    bool is_for_newcomers = false;
    // For print without a legend: words take the place of the symbols that would need one.
    bool labels_in_place = false;
    bool shows_bug_banner = false;
    bool shows_modes = true;  // Such as "Manual clock".

    // ---- Servers ----
    // By slot, as fractions of the picture. Empty for a ring.
    std::vector<Vec2> server_positions{};
    bool abbreviates_disk_table = true;  // Otherwise it has fewer columns, with full names.
    bool counts_omitted_labels = true;   // "2 labels omitted".

    // ---- Links and messages ----
    bool shows_link_notes = true;  // Latency, loss and bandwidth.
    bool shows_lost_messages = true;
    bool spreads_messages = false;      // Moves them off each other and off the servers.
    bool names_messages = false;        // One of each kind.
    bool shows_focused_message = true;  // The fields of the message of the event in focus.

    // ---- Clients ----
    bool shows_client_messages = true;     // Those in flight. Held and lost ones are always shown.
    bool lists_finished_requests = false;  // Besides the latest one.
    bool keeps_clients_of_earlier_pages = true;

    // ---- Logs ----
    // If set, the logs have these columns, which drawing widens. Otherwise they fill their area.
    LogColumns* shared_log_columns = nullptr;
    Color log_background{};
    Rect titled_log_area{};  // Logs in this area get a title. Elsewhere, a tab names them.
    // A few columns fill the area, instead of a grid of slots, and commands shrink to fit them.
    bool stretches_entries = false;
    bool logs_show_state_machines = false;  // After each log, and not beside each server.
    bool shows_progress = false;            // nextIndex and matchIndex, if `kProgress` is a part.
    bool shows_all_checks = true;  // Otherwise only a consistency check that deletes entries.

    // ---- Views with a time axis ----
    std::optional<TimeRange> time_range{};  // Without it, the axis follows the clock.

    // ---- Sizes ----
    // The smallest font around the ring grows with the area, within these limits.
    float ring_font_min = 0;
    float ring_font_max = 0;
    bool keeps_ring_font = false;  // Anything else is given up before that font shrinks.
    float ring_scale = 1;
    bool prefers_large_discs = false;
    float log_font_size = 0;
    bool has_large_entries = false;      // Their text is about twice as high as that font.
    float annotation_font_size = 0;      // 0 for the theme's large font,
    bool has_small_annotations = false;  // or for its small one.

    // ---- Motion ----
    bool glides = true;             // From one layout to the next,
    bool glides_on_resize = false;  // also if the area has changed.

    // ---- Controls and input ----
    bool shows_controls = true;      // Buttons and links. Without them, nothing can be scrolled.
    bool shows_detail_links = true;  // "Why no leader?" and "Show nextIndex".
    bool accepts_actions = true;     // Otherwise a click can only answer a question.
    // A click selects anything, and servers can be moved. Otherwise the pointer serves only actions
    // and answers, and each of their targets has a tab stop.
    bool can_be_explored = true;
    bool can_drag = true;
    bool explains_why_not = true;  // See `OpenWhyNot`.
    bool is_why_not_open = false;
    bool is_legend_open = false;  // It lists the marks that are drawn.
    bool is_touch_input = false;

    [[nodiscard]] bool Shows(raft::sim::ScreenPart part) const {
        return (parts >> static_cast<unsigned>(part) & 1U) != 0;
    }
};

// What the picture is about at this moment: a step of the run, or a page. By default, nothing.
struct PictureSubject {
    using Target = raft::course::Target;

    // ---- The run. See `AppState` for the fields that it has too. ----
    bool is_playing = false;
    double fixed_speed = 0;  // Simulated seconds per second, while it plays at a fixed speed.
    bool is_animating_step = false;
    const raft::explain::StepCaption* step = nullptr;
    raft::sim::StepSize step_size = raft::sim::StepSize::kRound;
    const raft::sim::Event* focused_event = nullptr;
    raft::explain::IndexRange named_entries{};  // By the caption.

    // ---- The page. See `Narration` for the fields that it has too. ----
    // A script, or the start page, has chosen what happens. Marks then last for a fixed virtual
    // time.
    bool is_staged = false;
    bool has_page_text = false;  // On a page, in a side run from one, or on the start page.
    bool has_unseen_future = false;
    std::span<const raft::sim::Annotation* const> annotations{};
    raft::sim::ScreenTargets highlighted_targets{};
    bool asks_for_progress = false;  // The page names nextIndex and matchIndex as a part.
    std::span<const raft::sim::ScreenPart> example_parts{};
    // If it is staged, what has finished by this time, such as the previous page, is not marked.
    std::optional<raft::Micros> past_until{};
    raft::Micros first_shown_request_time = 0;
    // Null in a figure or a video, and while the scrubber shows an earlier state.
    const raft::course::Narration::RequestedAction* requested_action = nullptr;

    // ---- The page's question ----
    bool is_question_open = false;  // No mark may give its answer away.
    bool asks_about_commit = false;
    bool takes_clicks = false;                             // A click on an object may answer it,
    bool asks_for_target = false;                          // and nothing else can.
    std::vector<raft::course::TargetKind> answer_kinds{};  // Of these objects; empty for all.
    std::span<const Target> picked_targets{};
    std::span<const Target> wrong_targets{};
    std::optional<raft::NodeId> played_server{};
    raft::sim::MessageId message_id = 0;
};

[[nodiscard]] PictureSubject PictureSubjectOf(const View& view);
// Returns the style for the place where `view` is drawn: the sandbox, a video, a lesson, a slide, a
// projector or a figure. It does not read `view.style`.
[[nodiscard]] PictureStyle PictureStyleOf(const View& view);

}  // namespace render::views
