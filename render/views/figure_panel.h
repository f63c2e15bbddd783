// One panel of an exported figure: the options passed to its view, and the results reported back.
#pragma once

#include <limits>
#include <optional>
#include <span>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/command_args.h"
#include "raft/sim/cluster/time.h"
#include "render/widgets/display_list.h"
#include "render/widgets/widgets.h"

namespace raft::sim {
struct Annotation;
}

namespace render::views {

struct FigureSettings;  // See annotations.h.

// The layout shared by all logs of a figure, so that they line up. Drawing a log extends it.
struct LogColumns {
    raft::Index first = std::numeric_limits<raft::Index>::max();
    raft::Index last = 1;
    std::size_t rows = 1;
    float head_width = 0;   // Of the widest server name with its term.
    float label_width = 0;  // Of the longest command.
    float term_pitch = 0;   // The column width at which terms have their full size on a slide.
    float note_width = 0;   // For a tally or a vote after a log; 0 if there is none.
    // On a slide, the size that the logs should fill; zero in print.
    Vec2 slide{};
    // Which marks the legend must explain.
    bool entries = false;
    bool commit = false;
    bool progress = false;
    bool dashed = false;
    bool skipped = false;
    bool abridged = false;  // A command is shortened or omitted for lack of space.
    // Space for annotations: right of the logs, and below each server's log (S1 first).
    float margin_right = 0;
    std::vector<float> margin_below{};
};

// Where a server, log entry or message was drawn, so that annotations can point at it.
struct Anchor {
    // Exactly one item; a message is given by type, sender and receiver.
    raft::sim::ScreenTargets target{};
    Rect box{};
    bool vacant = false;  // A slot beyond the end of a log.
};

// Passed to a view as `View::panel` while it draws a figure.
struct FigurePanel {
    // ---- Input ----
    raft::sim::Micros from = 0;  // The range shown by a view with a time axis.
    raft::sim::Micros to = 0;
    bool ranged = false;  // `from` was set explicitly; otherwise a view may start later.
    std::span<const raft::sim::ScreenPart> without{};
    bool legend = true;  // Set for only one panel of a figure.
    LogColumns logs{};
    bool slide = false;                        // It will be projected.
    bool beside_tally = false;                 // The figure also has the logs or the Members view.
    const FigureSettings* settings = nullptr;  // Never null while a view draws.
    // The annotations that may be added to the panel, so that the view can leave space for them.
    std::vector<const raft::sim::Annotation*> annotations{};

    // ---- Output ----
    std::vector<Anchor> anchors{};
    std::optional<Rect> bounds{};     // In the window: the bounds of the panels that have anchors.
    std::optional<Rect> time_axis{};  // From the x of `from` to the x of `to`, if drawn to scale.
    std::vector<Rect> backgrounds{};  // Filled rectangles that annotations may cover.
    raft::LocalizedText fit_error{};  // Why the content cannot be shown in full; empty if it can.
    bool crowded = false;             // The content fits, but more width would help.
    std::size_t unlabelled = 0;       // The number of labels omitted for lack of space.
};

}  // namespace render::views
