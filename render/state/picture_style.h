// What the picture of a cluster shows, how large, and how it responds to the pointer.
// The code in render/picture/ reads this value, and never asks where it is drawn.
#pragma once

#include <cstdint>
#include <optional>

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
    bool shows_areas = true;                   // Behind the sides of a partition.
    // The picture highlights what differs from this state of the cluster. May be null.
    const raft::sim::Cluster* earlier_cluster = nullptr;
    TallyPlace tally_place = TallyPlace::kServers;
    bool counts_copies = true;      // Otherwise there are tallies only for votes.
    bool shows_brief_marks = true;  // Those that last about one flight, and so flicker in Play.
    bool shows_selection = true;
    bool shows_disk_writes = true;  // An entry is pale until it is durable.
    bool shows_key = true;          // To the colors of the terms and of the clients' operations.
    // Answered clients. Otherwise they leave after a few seconds.
    bool keeps_finished = false;
    // For print without a legend: words take the place of the symbols that would need one.
    bool labels_in_place = false;
    bool shows_bug_banner = false;
    bool names_bugs = true;   // Otherwise the banner says only that a rule is broken.
    bool shows_modes = true;  // Such as "Manual clock".

    // ---- Servers ----
    bool always_names_roles = true;      // Even if there are only followers and no terms.
    bool adds_term_to_names = false;     // Where a disc is too small for its text.
    bool abbreviates_disk_table = true;  // Otherwise it has fewer columns, with full names.
    bool counts_omitted_labels = true;   // "2 labels omitted".

    // ---- Links and messages ----
    bool shows_link_notes = true;  // Latency, loss and bandwidth.
    bool shows_lost_messages = true;
    bool spreads_messages = false;      // Moves them off each other and off the servers.
    bool names_messages = false;        // One of each kind.
    bool shows_focused_message = true;  // The fields of the message of the event in focus.
    bool focuses_past_messages = true;  // Also one that was lost, or checked a while ago.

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

    // ---- Views with a time axis, and the roles ----
    std::optional<TimeRange> time_range{};  // Without it, the axis follows the clock.
    bool shows_role_history = true;         // Counts the transitions, and marks the latest.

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
    bool glides = true;               // From one layout to the next,
    bool glides_on_resize = false;    // also if the area has changed.
    bool shares_ring_layout = false;  // With the pictures drawn before, so that no server moves.

    // ---- Controls and input ----
    bool shows_controls = true;  // Buttons and links. Without them, nothing can be scrolled.
    bool shows_legend_link = true;
    bool shows_detail_links = true;  // "Why no leader?" and "Show nextIndex".
    bool accepts_actions = true;     // Otherwise a click can only answer a question.
    bool selects_on_click = true;    // Clients and the background then respond too.
    bool can_drag = true;
    bool can_move_servers = true;    // Otherwise they are dragged only to change sides.
    bool has_all_tab_stops = false;  // For messages, links and entries, and not only servers.

    [[nodiscard]] bool Shows(raft::sim::ScreenPart part) const {
        return (parts >> static_cast<unsigned>(part) & 1U) != 0;
    }
};

// Returns the style for the place where `view` is drawn: the sandbox, a video, a lesson, a slide, a
// projector or a figure. It does not read `view.style`.
[[nodiscard]] PictureStyle PictureStyleOf(const View& view);

}  // namespace render::views
