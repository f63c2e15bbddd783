// Rebuilds the stack of runs, from the bottom, and the inputs of its tools.

#include "app/core/workspace/restore.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <system_error>
#include <utility>
#include <variant>

#include "app/core/runs/run_text.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/run_links.h"
#include "app/os/files.h"
#include "raft/base/text.h"

namespace app::core {

bool IsFirstRun(const Run& run) {
    return run.script().path_or_id == kDefaultScenario && run.narration().page == 1;
}

bool HasResumePoint(const Workspace& workspace) {
    return workspace.pending_jobs() == nullptr && !workspace.load_failure() &&
           workspace.place().screen != views::Screen::kFailure;
}

ResumePoint ResumePointOf(const Workspace& workspace, const views::UiState& ui) {
    ResumePoint point{.scenario_query = ui.scenario_query,
                      .experiment_arguments = ui.experiment_arguments,
                      .changed_rules = ui.changed_rules,
                      .model_checker = ui.model_checker,
                      .exam_page = ui.exam_page};
    for (const OpenRun& open : workspace.open_runs()) {
        // See `Workspace::SandboxPoint` for what it holds.
        point.runs.push_back(open.run->script().kind == RunKind::kSandbox
                                 ? RunPoint{.kind = RunPoint::Kind::kSandbox, .places = open.places}
                                 : PointOf(open));
    }
    return point;
}

namespace {

// ---- The runs that are still open ----

// Whether the two points are of one run, at any position.
bool IsSameRun(const RunPoint& one, const RunPoint& other) {
    if (one.kind != other.kind) return false;
    if (one.kind == RunPoint::Kind::kSandbox) return true;
    if ((one.autosave_id != 0) != (other.autosave_id != 0)) return false;
    if (one.autosave_id != 0) return one.first_autosave_id == other.first_autosave_id;
    return one.source == other.source && one.script_text == other.script_text &&
           one.link == other.link && one.saved_run == other.saved_run;
}

// Whether the position of a run is the user's work, to which an earlier point must give way.
bool IsOwnRun(const RunPoint& point) {
    return point.kind == RunPoint::Kind::kSandbox || point.autosave_id != 0;
}

// Closes the open runs that `runs` does not have. Returns the number of the others.
std::size_t KeepOpenRuns(const std::vector<RunPoint>& runs, Workspace& workspace) {
    std::size_t count = 0;
    for (; count < std::min(runs.size(), workspace.open_runs().size()); ++count) {
        const RunPoint& wanted = runs[count];
        const RunPoint open = PointOf(workspace.open_runs()[count]);
        if (!IsSameRun(open, wanted)) break;
        if (IsOwnRun(wanted) || open.position == wanted.position) continue;
        // What is open on top of a run belongs to its page.
        workspace.ReturnTo(count);
        Run& run = workspace.run();
        if (run.lesson().ReturnToPage(wanted.position.page)) continue;
        if (open.position.page != wanted.position.page) break;
        SeekPosition(run, wanted.position);
        run.jobs().Finish();
    }
    // Only its answer can open a scene.
    if (count > 0 && count < runs.size() && runs[count].kind == RunPoint::Kind::kScene) count -= 1;
    workspace.ReturnTo(std::max<std::size_t>(count, 1) - 1);
    return count;
}

// Replaces `places` by those of `point`. One that was already there still brings back its look.
void RestorePlaces(const RunPoint& point, views::PlaceStack& places) {
    const views::PlaceStack old_places = std::exchange(places, point.places);
    for (std::size_t i = 0; i < std::min(places.size(), old_places.size()); ++i) {
        places[i].look = old_places[i].look;
        places[i].was_covered = old_places[i].was_covered;
    }
}

// ---- The runs that are loaded ----

// What `Restore` needs until its last run has been loaded, which may take many frames.
struct Restoration {
    std::vector<RunPoint> runs{};
    Downloads downloads{};
    raft::course::StudentProgress progress{};
};

Result<LoadedScript> ScriptAt(const RunPoint& point, const Downloads& downloads) {
    const std::string& source = point.source;
    if (source == kStoryPrefix && !point.script_text.empty())
        return ScriptOf(Link{.embedded_script = point.script_text});
    if (!point.script_text.empty()) {
        auto script = LoadScriptText(source, point.script_text);
        if (script.ok() && point.is_file) script.value().file_path = source;
        return script;
    }
    std::error_code error;
    if (point.is_too_large && !(point.is_file && std::filesystem::exists(source, error))) {
        return Error{raft::FormatText(
            _("{name} is too large to be kept here, at more than {most} kB. Open it again."),
            {{"name", views::WithoutFolder(source)}, {"most", kKeptTextMax / 1000}})};
    }
    if (IsAddress(source)) return DownloadedScript(source, downloads);
    return point.is_file || IsLink(source) ? LoadScript(source) : LoadBuiltin(source);
}

// Begins the script of `point`, as its link did. The student's answers lead through a lesson.
Result<Opening> OpeningOfScript(const RunPoint& point, const Restoration& restoration,
                                const Workspace& workspace) {
    auto script = ScriptAt(point, restoration.downloads);
    if (!script.ok()) return Error{script.error()};
    if (point.seed) OverrideSeed(script.value(), *point.seed);
    if (const auto link = ParseLink(point.link); link.ok())
        return OpeningOfLink(link.value(), std::move(script.value()), restoration.progress);
    const auto answers = PlaceIn(script.value(), restoration.progress).answers;
    Opening opening{workspace.NewRun(std::move(script.value()))};
    opening.next.run->lesson().lesson_runner().SetAnswers(answers);
    return opening;
}

Result<Opening> OpeningOfCounterexample(const RunPoint& point, const Workspace& workspace) {
    const auto script = LoadScriptText("link", point.script_text);
    if (!script.ok()) return Error{script.error()};
    return Opening{{workspace.run().MakeScene(WatchRunOf(script.value(), point.source.empty()))}};
}

// Begins the run of `point` as it was before the user did anything in it.
Result<Opening> OpeningAsWritten(const RunPoint& point, const Restoration& restoration,
                                 Workspace& workspace) {
    if (point.kind == RunPoint::Kind::kScript && !point.source.empty())
        return OpeningOfScript(point, restoration, workspace);
    if (point.kind == RunPoint::Kind::kCounterexample)
        return OpeningOfCounterexample(point, workspace);
    std::unique_ptr<Run> run;
    if (point.kind == RunPoint::Kind::kSideRun) run = workspace.run().MakeSideRun();
    if (point.kind == RunPoint::Kind::kScene) run = workspace.run().TakeScene();
    if (run == nullptr) return Error{_("This run is no longer in Recent work.")};
    return Opening{{std::move(run)}};
}

// Queues the replay of `saved` in `next`, unless its other jobs lead to just that history.
// Returns false if it is damaged.
bool QueueSavedRun(const Autosave& saved, OpenRun& next, const Workspace& workspace) {
    OpenedScript opened = OpenAutosave(saved, workspace.autosaves().PathOf(saved.record.id));
    const auto* const replay = std::get_if<LoadedScript>(&opened);
    if (replay == nullptr) return false;
    next.run->jobs().AppendAction([&run = *next.run, text = saved.text, script = replay->script] {
        if (!text.ends_with(SavedRunText(run, SavedPosition::kCursor))) run.ReplaceHistory(script);
    });
    AttachAutosave(next, saved.record);
    return true;
}

Result<Opening> OpeningAt(const RunPoint& point, const Restoration& restoration,
                          Workspace& workspace) {
    if (point.kind == RunPoint::Kind::kSandbox) return workspace.OpeningOfSandbox();
    auto opening = OpeningAsWritten(point, restoration, workspace);
    if (point.autosave_id == 0 && point.saved_run.empty()) {
        if (opening.ok()) SeekPosition(*opening.value().next.run, point.position);
        return opening;
    }
    const auto saved = SavedRunAt(point, workspace.autosaves());
    if (!saved.ok()) return Error{saved.error()};
    if (opening.ok()) {
        OpenRun& next = opening.value().next;
        // Only the page is of use, because the saved run has the rest.
        if (!point.position.end) SeekPosition(*next.run, point.position);
        if (QueueSavedRun(saved.value(), next, workspace)) return opening;
    }
    // The user's work outlasts the script in which it began.
    return workspace.OpeningOfAutosave(saved.value());
}

// Call last on a run that has been loaded.
void FinishRestoring(Run& run) {
    Document& document = run.document();
    // The caption is to tell the latest step, as it did.
    if (document.was_resumed()) document.MarkNoticeOutdated();
    document.SetResumed(!IsFirstRun(run));
}

void RestoreFrom(const std::shared_ptr<const Restoration>& restoration, std::size_t index,
                 Placement placement, Workspace& workspace);

// Call when the run at `index` cannot be loaded.
void PassOver(const std::shared_ptr<const Restoration>& restoration, std::size_t index,
              Placement placement, Workspace& workspace, const raft::LocalizedText& error) {
    const std::vector<RunPoint>& runs = restoration->runs;
    if (workspace.load_failure()) return;  // Its dialog has the error.
    // Without its scene, the question is the nearest place.
    if (runs[index].kind == RunPoint::Kind::kScene)
        return RestoreFrom(restoration, index + 1, placement, workspace);
    for (std::size_t next = index + 1; next < runs.size(); ++next) {
        if (!runs[next].needs_run_below())
            return RestoreFrom(restoration, next, placement, workspace);
    }
    // The start page does not need the run behind it.
    if (runs.back().places.back().screen == views::Screen::kStart)
        return workspace.OpenScreen(views::Screen::kStart);
    workspace.ShowFailure({error, runs[index].is_too_large});
}

// Loads the runs from `index` on, the first of them with `placement`.
void RestoreFrom(const std::shared_ptr<const Restoration>& restoration, std::size_t index,
                 Placement placement, Workspace& workspace) {
    const std::vector<RunPoint>& runs = restoration->runs;
    // The user has already watched the scene that a repeated answer offers.
    if (index == runs.size() || runs[index].kind != RunPoint::Kind::kScene)
        (void)workspace.run().TakeScene();
    if (index == runs.size()) return;
    const RunPoint& point = runs[index];
    auto made = OpeningAt(point, *restoration, workspace);
    if (!made.ok()) return PassOver(restoration, index, placement, workspace, made.error());
    Opening& opening = made.value();
    opening.placement = placement;
    opening.next.link = point.link;
    opening.next.is_lookup = point.is_lookup;
    if (point.first_autosave_id != 0) opening.next.first_autosave_id = point.first_autosave_id;
    opening.next.is_introduced = true;  // Its places have the mode in which it was left.
    Run& run = *opening.next.run;
    run.jobs().AppendAction([&run] { FinishRestoring(run); });
    opening.on_shown = [=](Workspace& shown_in) {
        shown_in.run_places() = restoration->runs[index].places;
        RestoreFrom(restoration, index + 1, Placement::kOnTop, shown_in);
    };
    opening.on_failure = [=](Workspace& failed_in, const raft::LocalizedText& error) {
        PassOver(restoration, index, placement, failed_in, error);
    };
    (void)workspace.Open(std::move(opening));
}

void RestoreToolInputs(const ResumePoint& point, views::UiState& ui) {
    const auto has = [&](views::Screen screen) {
        return std::ranges::any_of(
            point.runs, [&](const RunPoint& run) { return HasScreen(run.places, screen); });
    };
    if (has(views::Screen::kScenarios)) ui.scenario_query = point.scenario_query;
    if (has(views::Screen::kExperiments)) ui.experiment_arguments = point.experiment_arguments;
    if (has(views::Screen::kRules)) ui.changed_rules = point.changed_rules;
    if (has(views::Screen::kMockExam)) ui.exam_page = point.exam_page;
    if (has(views::Screen::kModelChecker)) ui.model_checker = point.model_checker;
}

}  // namespace

void Restore(const ResumePoint& point, Workspace& workspace, views::UiState& ui,
             const Downloads& downloads) {
    ui.dialogs.clear();
    RestoreToolInputs(point, ui);
    NoteJump(ui);
    workspace.FollowLook(ui.settings);
    workspace.CancelOpening();
    const std::size_t kept_count = KeepOpenRuns(point.runs, workspace);
    for (std::size_t i = 0; i < kept_count; ++i) RestorePlaces(point.runs[i], workspace.places(i));
    RestoreFrom(std::make_shared<Restoration>(Restoration{point.runs, downloads, ui.progress}),
                kept_count, kept_count == 0 ? Placement::kAlone : Placement::kOnTop, workspace);
}

std::vector<std::string> UrlsToRestore(const ResumePoint& point, const Workspace& workspace) {
    std::vector<std::string> urls;
    for (const RunPoint& run : point.runs) {
        // Going back by a page of an open lesson must not wait for the network.
        const bool is_open = std::ranges::any_of(workspace.open_runs(), [&](const OpenRun& open) {
            return open.run->script().path_or_id == run.source;
        });
        if (IsAddress(run.source) && !is_open) urls.push_back(run.source);
    }
    return urls;
}

}  // namespace app::core
