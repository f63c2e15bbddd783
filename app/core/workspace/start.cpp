// Opens the script that the user has named, or what was on screen last.

#include "app/core/workspace/start.h"

#include <utility>
#include <variant>
#include <vector>

#include "app/core/scripts/parse_values.h"
#include "app/core/workspace/clicker.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/run_links.h"
#include "raft/base/text.h"

namespace app::core {

namespace {

Result<Done> OpenNamed(Workspace& workspace, const StartOptions& options,
                       const raft::course::StudentProgress& progress) {
    if (options.link) {
        auto script = ScriptOf(*options.link);
        if (!script.ok()) return Error{script.error()};
        return FollowLink(workspace, *options.link, std::move(script.value()), Placement::kAlone,
                          progress);
    }
    OpenedScript opened = OpenScript(options.file);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    auto* script = std::get_if<LoadedScript>(&opened);
    if (script != nullptr && options.seed) OverrideSeed(script->script, *options.seed);
    workspace.Open(std::move(opened), Placement::kAlone, progress);
    return Done{};
}

// The inverse of `LastShownOf`. A file that is gone is passed over.
void OpenLastShown(Workspace& workspace, const views::UiState& ui) {
    std::string_view rest = ui.settings.last_shown;
    const auto id = ParseExactNumber<AutosaveId>(raft::TakeUpTo(rest, ' ')).value_or(0);
    const auto page = ParseExactNumber<std::size_t>(raft::TakeUpTo(rest, ' ')).value_or(0);
    if (id != 0) {
        if (workspace.autosaves().Read(id).ok()) return workspace.Resume(id);
        // Most likely it has been resumed and changed, which makes it the newest under another id.
        const std::vector<AutosaveRecord> runs = workspace.autosaves().List();
        if (!runs.empty()) workspace.Resume(runs.front().id);
    } else if (!rest.empty()) {
        OpenedScript opened = OpenChosenScript(std::string(rest));
        if (!std::holds_alternative<Error>(opened))
            workspace.Open(std::move(opened), Placement::kAlone, ui.progress, page);
    }
}

}  // namespace

std::string LastShownOf(const Workspace& workspace) {
    const OpenRun& open = workspace.open_script();
    const LoadedScript& script = open.run->script();
    std::string source(script.file_path.empty() ? SourceOf(script) : script.file_path);
    if (source.empty()) source = FormatLink({.opened_screen = views::Screen::kRun});
    return std::to_string(HasAutosave(open) ? open.autosave.id : 0) + " " +
           std::to_string(CurrentStop(*open.run).page) + " " + source;
}

Result<Workspace> StartWorkspace(const StartOptions& options, const views::UiState& ui,
                                 const std::string& autosave_folder) {
    auto first = LoadBuiltin(kDefaultScenario);
    if (!first.ok()) return Error{first.error()};
    if (options.seed) OverrideSeed(first.value().script, *options.seed);
    Workspace started(std::move(first.value()));
    started.autosaves().UseFolder(autosave_folder);
    started.run().document().Play();
    // Pages would stop the first script before its start time.
    if (options.start_time == 0) started.Narrate();
    if (!options.file.empty()) {
        const auto opened =
            OpenNamed(started, options,
                      options.starts_afresh ? raft::course::StudentProgress() : ui.progress);
        if (!opened.ok()) return Error{opened.error()};
    } else if (!options.starts_afresh && !options.seed) {
        OpenLastShown(started, ui);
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

}  // namespace app::core
