// Opens the script that the user has named, or the place where they were last.

#include "app/core/workspace/start.h"

#include <utility>
#include <variant>

#include "app/core/scripts/link.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/restore.h"

namespace app::core {

namespace {

Result<Done> OpenNamed(Workspace& workspace, views::UiState& ui, const StartOptions& options) {
    if (IsLink(options.file)) {
        // A tool that a link opens was opened from no run, so it leads back to the start page.
        workspace.OpenScreen(views::Screen::kStart);
        return OpenLink(workspace, ui, options.file, {.is_for_student = !options.starts_afresh});
    }
    OpenedScript opened = OpenScript(options.file);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    auto* script = std::get_if<LoadedScript>(&opened);
    if (script != nullptr && options.seed) OverrideSeed(*script, *options.seed);
    workspace.Open(std::move(opened), Placement::kAlone, ui.progress, options.starts_afresh);
    return Done{};
}

bool HasOpenedNothing(const Workspace& workspace) {
    return workspace.place().screen == views::Screen::kStart && workspace.AllPlaces().size() == 1 &&
           IsFirstRun(workspace.run());
}

}  // namespace

Result<Workspace> StartWorkspace(const StartOptions& options, views::UiState& ui,
                                 const std::string& autosave_folder) {
    auto first = LoadBuiltin(kDefaultScenario);
    if (!first.ok()) return Error{first.error()};
    if (options.seed) OverrideSeed(first.value(), *options.seed);
    Workspace started(std::move(first.value()));
    started.autosaves().UseFolder(autosave_folder);
    if (!options.starts_afresh && !ui.settings.sandbox_point.empty())
        started.SetStoredSandbox(ParseRunPoint(ui.settings.sandbox_point));
    started.run().document().Play();
    // Pages would stop the first script before its start time.
    if (options.start_time == 0) started.Narrate();
    if (!options.file.empty()) {
        if (const auto opened = OpenNamed(started, ui, options); !opened.ok())
            return Error{opened.error()};
    } else {
        if (ui.settings.show_start_page_at_launch) started.OpenScreen(views::Screen::kStart);
        const bool resumes = options.resumes_place && !options.starts_afresh && !options.seed;
        const ResumePoint point = resumes ? LaunchPoint(ui.settings) : ResumePoint();
        if (!point.runs.empty()) Restore(point, started, ui);
    }
    started.NarrateLaterScripts();
    // A long script may still be loading.
    const JobQueue* const loading = started.pending_jobs();
    started.run().document().SetSpeed(options.speed);
    Run& run = started.run();
    if (options.start_time > run.history().now() &&
        (loading == nullptr || loading == &run.jobs())) {
        run.jobs().SkipTo(options.start_time);
        run.jobs().RunInitialSlices();
    }
    return started;
}

ResumePoint LaunchPoint(const views::Settings& settings) {
    ResumePoint point = ParseResumePoint(settings.resume_point);
    if (point.runs.empty() || !settings.show_start_page_at_launch) return point;
    views::PlaceStack& places = point.runs.back().places;
    if (places.back().screen != views::Screen::kStart) places.push_back({views::Screen::kStart});
    return point;
}

void NoteResumePoint(const Workspace& workspace, views::UiState& ui) {
    if (const auto sandbox = workspace.SandboxPoint()) ui.settings.sandbox_point = TextOf(*sandbox);
    if (!HasResumePoint(workspace) || HasOpenedNothing(workspace)) return;
    ui.settings.resume_point = TextOf(ResumePointOf(workspace, ui));
}

}  // namespace app::core
