// `Shot`: one point in time that a figure or a slide shows.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/core/runs/run.h"
#include "app/core/runs/time_spec.h"
#include "render/picture/parts/annotations.h"
#include "render/state/export_options.h"
#include "render/state/ui_state.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace views = render::views;

using views::FigureOptions;

// Returns a run that stands at some time. It may be valid only until another one is called.
using RunSource = std::function<core::Run&()>;
// REQUIRES: `run` outlives the result.
[[nodiscard]] inline RunSource SourceOf(core::Run& run) {
    return [&run]() -> core::Run& { return run; };
}
[[nodiscard]] inline RunSource SourceOf(std::shared_ptr<core::Run> run) {
    return [run = std::move(run)]() -> core::Run& { return *run; };
}

struct Shot {
    Shot(RunSource at, const FigureOptions& options, raft::Language language)
        : run(std::move(at)),
          settings(core::FigureSettingsHere(run(), language)),
          views(options.views),
          hidden_parts(options.hidden_parts) {
        for (std::size_t type = 0; type < raft::kMessageTypeCount; ++type) {
            settings_without_messages.hidden_messages.push_back(
                {.type = static_cast<raft::MessageType>(type)});
        }
    }

    [[nodiscard]] bool Has(views::ViewKind view) const {
        return std::ranges::count(views, view) > 0;
    }

    RunSource run;
    // A lesson or lecture can hide other servers or fields from one page to the next.
    views::FigureSettings settings;
    views::FigureSettings settings_without_messages = settings;
    std::string heading{};  // "(b) S1 crashed."; for a single panel, its title or nothing.
    std::string caption{};  // Stands below the panel.
    core::AnnotationLines annotations{};
    const raft::sim::Cluster* earlier_cluster = nullptr;  // As in `PanelRequest`.
    std::vector<views::ViewKind> views;
    std::vector<raft::sim::ScreenPart> hidden_parts;
    bool is_slide = false;
    bool hides_messages = false;    // In the ring.
    bool hides_focus = false;       // The event in focus, except in the rules.
    bool allows_fields = true;      // Those of the message in focus, below the ring.
    bool lists_fields = false;      // As in `FigureOptions`.
    bool shows_key = true;          // The panels of a figure need it only once.
    bool has_client_lanes = false;  // In a sequence diagram, even if client cards are hidden.
    bool folds_logs = false;        // Even on a slide, the logs are laid out as in print.
    bool keeps_motion = false;      // Views continue from the layout of the previous shot.
};

[[nodiscard]] std::vector<const raft::sim::Annotation*> AnnotationsIn(
    const core::AnnotationLines& lines);

// Returns the cluster of the last of `shots` that lies in the past of `run`, or null. A script can
// go back in time, or start another cluster. REQUIRES: all runs are of one script, and stay valid.
[[nodiscard]] const raft::sim::Cluster* EarlierClusterOf(core::Run& run,
                                                         const std::vector<Shot>& shots);

// Returns the limits for each of `run_count` runs that exist at once.
[[nodiscard]] raft::sim::HistoryLimits LimitsForOneOf(std::size_t run_count);

using Runs = std::vector<std::unique_ptr<core::Run>>;

// Returns the shots of the times in `options`, and stores their runs in `runs`.
[[nodiscard]] Result<std::vector<Shot>> ShotsOf(core::Run& run, const FigureOptions& options,
                                                raft::Language language, Runs& runs);

// Hides the optional marks that neither `options` nor the script requests, and applies the result
// to `ui` and to each shot.
void ChooseContent(std::vector<Shot>& shots, views::UiState& ui, const FigureOptions& options);

}  // namespace app::exports
