// Starts and plays a run, and derives side runs and scenes from it.

#include "app/core/runs/run.h"

#include <algorithm>
#include <utility>

#include "app/core/runs/run_text.h"
#include "app/core/runs/time_spec.h"
#include "app/core/scripts/link.h"
#include "raft/base/text.h"
#include "raft/json_trace/trace_replay.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/trace_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/types/print.h"

namespace app::core {

Run::Run(Document document, bool narrates) : document_(std::move(document)) {
    lesson_.SetNarrates(narrates);
}

Run::Run(LoadedScript script, raft::sim::HistoryLimits limits)
    : Run(Document(limits, nullptr), false) {
    Begin(std::move(script));
    if (document_.script().is_resumed) jobs_.Finish();
}

static bool IsTraceReplay(const LoadedScript& script) {
    return script.kind == RunKind::kScenario &&
           std::ranges::any_of(script.script.lines, &raft::sim::Command::Is<raft::sim::BeginTrace>,
                               &raft::sim::Script::Line::command);
}

// Returns the command that seeks the first fault of a trace's replay, or else its beginning.
static raft::sim::GoTo OpeningOfReplay(const LoadedScript& script) {
    const std::string name = raft::json_trace::kFirstFaultBookmark.english();
    const auto count = [&](const raft::sim::Command& command) {
        return std::ranges::count(script.script.lines, command, &raft::sim::Script::Line::command);
    };
    if (count(raft::sim::SetBookmark{name}) <= count(raft::sim::RemoveBookmark{name}))
        return raft::sim::GoTo{.at = 0};
    return raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kBookmark, .bookmark = name};
}

void Run::Begin(LoadedScript script, bool same_id, bool needs_pages) {
    document_.Reset(std::move(script), same_id);
    lesson_.Reset();
    jobs_.Clear();
    if (document_.script().is_resumed) {
        jobs_.Append([this] { return document_.ReplaySlice(); });
        return jobs_.AppendAction([this] { document_.FinishResuming(); });
    }
    if (IsTraceReplay(document_.script()) && lesson_.narrates() && !needs_pages) {
        // Instead of pages, the whole trace is replayed, so that the timeline shows what follows.
        lesson_.lesson_runner() = {};
        jobs_.Append([this] { return document_.ReplaySlice(); });
        return jobs_.AppendAction([this] {
            (void)history().Do(OpeningOfReplay(document_.script()));
            document_.Pause();
            document_.Sync();
        });
    }
    if (lesson_.lesson_runner().active()) {
        document_.Pause();
        return lesson_.NextPage();
    }
    document_.RunDueLines();
    // Without a window, nothing is narrated, and the caller runs the script itself.
    if (!document_.script().opens_complete || !lesson_.narrates()) return;
    document_.Pause();
    jobs_.Append([this] { return document_.FinishScriptSlice(); });
    jobs_.AppendAction([this] {
        if (document_.script_problem()) return;
        const std::vector<raft::sim::Branch>& branches = history().branches();
        const auto count = std::ranges::count(branches, false, &raft::sim::Branch::is_pruned);
        if (count == 1) return;
        document_.SetNotice({raft::FormatText(
            _("This run has {n} branches. Step and Play follow the branch \"{name}\"."),
            {{"n", static_cast<std::size_t>(count)},
             {"name", branches[history().branch()].name}})});
    });
}

void Run::ReplaceHistory(raft::sim::Script saved_run) {
    raft::course::LessonRunner& lesson_runner = lesson_.lesson_runner();
    if (lesson_.has_left_page()) {
        lesson_runner.SetActionCountAtSideRun(SavedActionCount(history()));
    } else {
        lesson_runner = {};
    }
    document_.BeginReplay(std::move(saved_run));
    jobs_.PrependAction([this] {
        if (const auto& problem = document_.script_problem()) return jobs_.Fail(problem->message);
        document_.FinishResuming();
    });
    jobs_.Prepend([this] { return document_.ReplaySlice(); });
}

void Run::Narrate(bool needs_pages) {
    lesson_.SetNarrates(true);
    if (script().is_resumed) return;
    Begin(script(), true, needs_pages);
    jobs_.RunInitialSlices();
}

std::size_t Run::GoToPage(std::size_t page) {
    Narrate(/*needs_pages=*/true);
    return ContinueToPage(page);
}

std::size_t Run::ContinueToPage(std::size_t page) {
    std::size_t page_count = 0;  // A scenario forgets its page count when it ends.
    jobs_.Append([&] {
        page_count = std::max(page_count, narration().page_count);
        return jobs_.SeekPageSlice(page);
    });
    jobs_.Finish();
    return std::max(page_count, narration().page_count);
}

void Run::Advance(raft::sim::Micros elapsed) {
    // The first frame after a press may report all the time for which the window was idle.
    constexpr raft::sim::Micros kStepFrameMax = raft::sim::StepAnimation::kDuration / 4;
    if (document_.is_stepping()) return lesson_.ContinueStep(std::min(elapsed, kStepFrameMax));
    if (playing()) lesson_.DiscardUndoneFuture();
    if (lesson_.lesson_runner().active()) return lesson_.Advance(elapsed);
    document_.Advance(elapsed);
    if (document_.ignores_script_pauses()) jobs_.Finish();
}

bool Run::playing() const {
    return lesson_.lesson_runner().active() ? lesson_.lesson_runner().playing()
                                            : document_.playback().playing();
}

// ---- Runs that start from this one ----

std::unique_ptr<Run> Run::MakeSideRun() {
    if (!lesson_.StopForSideRun()) return nullptr;
    auto side_run = std::make_unique<Run>(document_.CopyForSideRun(), true);
    side_run->lesson_.CopyFrom(lesson_);
    side_run->lesson_.LeavePage();
    if (FigureSettingsHere(*side_run, raft::Language::kEnglish).hides_commands) {
        const auto& requests = side_run->cluster().requests();
        side_run->document_.feed().HideCommands({requests.empty() ? 0 : requests.back().id});
    }
    // If the side run began on the way to the next page, that way starts over on return.
    if (lesson_.lesson_runner().animation_end_position())
        lesson_.TurnPage({views::PageRequest::Kind::kBack});
    return side_run;
}

std::unique_ptr<Run> Run::TakeScene() {
    auto scene = lesson_.TakeScene();
    return scene ? MakeScene(std::move(*scene), /*copies_cluster=*/true) : nullptr;
}

std::unique_ptr<Run> Run::MakeScene(const views::WatchRun& watch) const {
    LoadedScript scene{.title = _("Counterexample"), .kind = RunKind::kCounterexample};
    std::string text;
    for (const raft::sim::Command& command : watch.commands) {
        scene.script.lines.push_back({0, raft::sim::Print(command), command});
        text += scene.script.lines.back().text + "\n";
    }
    if (!watch.from_current_state) scene.path_or_id = FormatLink({.embedded_script = text});
    return MakeScene({std::move(scene)}, watch.from_current_state);
}

std::unique_ptr<Run> Run::MakeScene(LessonPlayer::Scene scene, bool copies_cluster) const {
    std::shared_ptr<const Document::CopiedCluster> copied;
    if (copies_cluster) {
        auto lines = document_.Standalone(ScriptTo(history(), history().cursor()));
        // The scene has none of these bookmarks, and may reuse their names.
        std::erase_if(lines, [](const std::string& line) { return line.starts_with("bookmark "); });
        copied = std::make_shared<Document::CopiedCluster>(
            Document::CopiedCluster{cluster(), std::move(lines)});
    }
    auto run = std::make_unique<Run>(Document(document_.limits(), std::move(copied)), true);
    run->lesson_.MarkAsScene(scene);
    run->Begin(std::move(scene.script));
    return run;
}

std::unique_ptr<Run> Run::Copy() const {
    auto copy = std::make_unique<Run>(document_, lesson_.narrates());
    copy->lesson_.CopyFrom(lesson_);
    return copy;
}

views::WatchRun WatchRunOf(const LoadedScript& script, bool from_current_state) {
    views::WatchRun watch{.from_current_state = from_current_state};
    for (const auto& line : script.script.lines) watch.commands.push_back(line.command);
    return watch;
}

// ---- Changes ----

Revision Run::revision() const {
    return {.run_id = document_.id(),
            .start = document_.start(),
            .branch = history().branch(),
            .position = history().position(),
            .end_position = history().branches()[history().branch()].end_position,
            .history_change_count = history().change_count(),
            .page = narration().page,
            .user_change_count = document_.change_count()};
}

}  // namespace app::core
