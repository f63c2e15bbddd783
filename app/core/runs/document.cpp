// Playback and script execution of a `Document`.

#include "app/core/runs/document.h"

#include <algorithm>
#include <utility>

#include "app/core/storage/export_paths.h"
#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/command_table.h"

namespace app::core {

using raft::sim::Command;
using raft::sim::EventId;
using raft::sim::Micros;

static std::size_t NextDocumentId() {
    static std::size_t last = 0;
    return ++last;
}

Document::Document(raft::sim::HistoryLimits limits, std::shared_ptr<const CopiedCluster> copied)
    : limits_(limits), copied_(std::move(copied)) {}

void Document::Reset(LoadedScript script, bool same_id) {
    if (!same_id) id_ = NextDocumentId();
    script_ = std::make_shared<LoadedScript>(std::move(script));
    change_count_ = 0;
    history_ = raft::sim::History(copied_ ? copied_->cluster : raft::sim::Cluster(), limits_);
    copied_start_ = copied_ ? start() : nullptr;
    runner_ = raft::sim::ScriptRunner(script_->script);
    judge_.reset();
    if (script_->challenge != nullptr) judge_.emplace(script_->challenge);
    ClearEventsAndUndo();
    modified_ = user_controls_timers_ = was_resumed_ = false;
    notice_ = {};
    script_problem_.reset();
    last_command_.clear();
}

void Document::ExtendScript(LoadedScript longer) {
    script_ = std::make_shared<LoadedScript>(std::move(longer));
    runner_.Extend(history_, script_->script);
}

void Document::BeginReplay(raft::sim::Script saved_run) {
    history_.ReplaceWith(raft::sim::History(raft::sim::Cluster(), limits_));
    runner_ = raft::sim::ScriptRunner(std::move(saved_run));
    script_problem_.reset();
    ClearEventsAndUndo();
}

Document Document::CopyForSideRun() const {
    Document copy = *this;
    copy.id_ = NextDocumentId();
    copy.change_count_ = 0;
    copy.playback_.Pause();
    copy.ForgetSteps();
    copy.undo_stack_.Clear();
    copy.modified_ = false;
    copy.ForgetActions();
    copy.notice_ = {};
    return copy;
}

std::vector<std::string> Document::Standalone(std::vector<std::string> lines) const {
    return starts_from_cluster_copy() ? WithSetup(history_, std::move(lines), copied_->lines)
                                      : WithExplicitSetup(history_, std::move(lines));
}

void Document::ClearEventsAndUndo() {
    undo_stack_.Clear();
    ForgetSteps();
    feed_.Clear();
    feed_.MarkInSync(history_);
}

// ---- Playback ----

void Document::Pause() {
    // The caption is to tell the latest step, and not a text or a violation of an earlier one.
    if (playback_.playing() && notice_.shown_duration > 0 && !WaitsForReader())
        MarkNoticeOutdated();
    playback_.Pause();
}

void Document::PlayThrough() {
    stops_at_pauses_ = false;
    playback_.Play();
}

bool Document::IsAtFinalState() const {
    return runner_.finished(history_) &&
           (cluster().is_draw_only() || (cluster().imported_trace() && history_.at_end()));
}

void Document::Advance(Micros elapsed) {
    // The pace changes within a frame, so it is sampled at this interval of real time.
    constexpr Micros kTick = raft::sim::kMillisecond;
    // Limit the events per frame; a busy cluster then plays more slowly.
    constexpr EventId kEventsMax = 10'000;
    if (stops_at_pauses_ && IsAtFinalState()) playback_.Pause();
    if (!playback_.playing()) {
        milestone_line_ = {};
        return;
    }
    if (!notice_.is_outdated) {
        notice_.shown_duration += elapsed;
        notice_.is_outdated = notice_.shown_duration > raft::explain::ReadingTime(notice_.text);
    }
    const auto take = [&](Micros real_time) {
        return playback_.Take(real_time,
                              raft::explain::PaceOf(cluster(), runner_.NextMoveDue(history_)));
    };
    // Video frames are not drawn in real time, so they need no limit.
    if (!stops_at_pauses_) {
        if (const Micros duration = take(elapsed); duration > 0) Run(duration);
        return;
    }
    const std::uint64_t work_limit = history_.total_work() + kEventsMax;
    for (Micros left = elapsed; left > 0; left -= kTick) {
        if (!PlayMoves(take(std::min(left, kTick)), work_limit)) break;
    }
    feed_.milestones().Update(history_, recent_events());
    // At such a speed, a line that stays long enough to be read would contradict the picture.
    constexpr double kReadableSpeedMax = 0.25;
    if (playback_.speed().is_fixed && playback_.speed().factor > kReadableSpeedMax) {
        milestone_line_ = {};
        return;
    }
    milestone_line_.Update(feed_.milestones().past(), feed_.hidden_commands(), elapsed);
}

// Whether random faults are running, and no property has been violated since they began or a bug
// was injected.
static bool HasSurvivedRandomFaults(const raft::sim::Cluster& cluster) {
    const raft::sim::Simulation& sim = cluster.simulation();
    return cluster.runs_random_faults() &&
           sim.safety_monitor.violation_count() == sim.fault_generator.earlier_violation_count;
}

bool Document::PlayMoves(Micros duration, std::uint64_t work_limit) {
    while (playback_.playing() && history_.total_work() < work_limit &&
           !runner_.is_seeking(history_) && !WaitsForReader() && !IsAtFinalState()) {
        const std::optional<Micros> due = runner_.NextMoveDue(history_);
        if (!due || *due - history_.now() > duration) return Run(duration);
        duration -= std::max<Micros>(*due - history_.now(), 0);
        auto stop = raft::sim::ScriptRunner::Stop::kReachedLimit;
        const bool was_safe = HasSurvivedRandomFaults(cluster());
        const bool has_moved = runner_.StepOne(history_, &stop);
        // Nobody can watch for a violation all the time, and its cause would soon be out of sight.
        if (was_safe && cluster().runs_random_faults() && !HasSurvivedRandomFaults(cluster()))
            playback_.Pause();
        ReportHistoryFailure();
        OnStop(stop);
        Sync();
        if (!has_moved) break;
    }
    return false;
}

bool Document::WaitsForReader() {
    if (playback_.speed().is_fixed || notice_.is_outdated ||
        raft::explain::ScriptTextOfStep(cluster(), Finder()).empty())
        return false;
    // A line that leaves the text true, such as `pause-here`, need not wait.
    const Command* const next = runner_.NextCommand(history_);
    return next == nullptr || BeginsRound(cluster(), *next) || IsAction(*next) ||
           KindOf(*next) == raft::sim::CommandKind::kNewCluster ||
           EffectOf(*next) == raft::sim::CommandEffect::kJump;
}

// ---- Running the script ----

bool Document::Run(Micros duration) {
    using Stop = raft::sim::ScriptRunner::Stop;
    // Without pauses, the runner also stops after each text; only then can the script go on to a
    // new cluster unattended.
    const auto should_continue = [&](Stop stop) {
        return stop == Stop::kAboutToJump || stop == Stop::kJumped ||
               (!stops_at_pauses_ && (stop == Stop::kPauseHere || stop == Stop::kNarrated));
    };
    auto stop = Stop::kAboutToJump;
    const std::uint64_t work_limit = history_.total_work() + raft::sim::kWorkPerFrameMax;
    while (should_continue(stop)) {
        if (history_.total_work() > work_limit) return false;
        const Micros start_time = history_.now();
        stop = runner_.Advance(history_, start_time + duration, !stops_at_pauses_);
        if (stop == Stop::kFinished) history_.RunUntil(start_time + duration);
        ReportHistoryFailure();
        // After the script seeks, the remaining time passes at the new position.
        if (stop != Stop::kJumped) duration -= history_.now() - start_time;
        OnStop(stop);
        Sync();
    }
    return true;
}

void Document::ReportHistoryFailure() {
    const auto status = history_.TakeFailure();
    if (status.ok()) return;
    playback_.Pause();
    ReportError(status.error());
}

void Document::OnStop(raft::sim::ScriptRunner::Stop stop) {
    if (stop == raft::sim::ScriptRunner::Stop::kPauseHere && stops_at_pauses_) playback_.Pause();
    if (stop == raft::sim::ScriptRunner::Stop::kProblem) ReportScriptProblem();
}

void Document::ReportScriptProblem() {
    if (!runner_.problem()) return;
    playback_.Pause();
    script_problem_ = runner_.TakeProblem();
    Sync();  // Otherwise a text or a violation before the failed line would replace the error.
    ReportError(raft::FormatText(_("The script stopped early: {error}"),
                                 {{"error", script_problem_->message}}));
}

void Document::RunDueLines() {
    OnStop(runner_.Advance(history_, history_.now()));
    Sync();
}

bool Document::StepOne() {
    const bool stepped = runner_.StepOne(history_) && !runner_.problem();
    ReportScriptProblem();
    Sync();
    return stepped;
}

void Document::StopAt(raft::sim::HistoryCursor cursor) {
    playback_.Pause();
    history_.Go(cursor);
    last_command_.clear();
    Sync();
}

void Document::SkipTo(Micros at) {
    // One second at a time, to bound the number of buffered events.
    for (bool done = true; (!done || history_.now() < at) && !history_.is_budget_exhausted();)
        done = Run(std::min(at - history_.now(), raft::sim::kSecond));
}

bool Document::SkipSlice(Micros at) {
    const std::uint64_t work_limit = history_.total_work() + raft::sim::kEventsPerSlice;
    const bool stopped_at_pauses = std::exchange(stops_at_pauses_, false);
    bool done = true;
    do {
        // Step at least 100 µs, which is too short to hold many events.
        const Micros min_end_time = history_.now() + 100;
        done = Run(std::min(at, std::max(min_end_time, history_.NextDue().value_or(at))) -
                   history_.now());
    } while (history_.now() < at && history_.total_work() < work_limit &&
             !history_.is_budget_exhausted());
    stops_at_pauses_ = stopped_at_pauses;
    return (done && history_.now() >= at) || history_.is_budget_exhausted();
}

bool Document::FinishScriptSlice() {
    if (runner_.finished(history_)) return true;
    if (!runner_.BranchAtScript(history_)) history_.Go(runner_.ScriptCursor(history_));
    OnStop(runner_.RunSlice(history_));
    Sync();
    return runner_.finished(history_);
}

void Document::FinishScript() {
    while (!FinishScriptSlice()) continue;
}

bool Document::ReplaySlice() {
    if (runner_.finished(history_)) return true;
    const auto stop = runner_.RunSlice(history_);
    // Replayed events are not shown.
    history_.ClearEvents();
    OnStop(stop);
    return runner_.finished(history_);
}

void Document::FinishResuming() {
    // The user's first action has released any timers that a script held.
    was_resumed_ = modified_ = user_controls_timers_ = true;
    MarkAsOwn();
    playback_.Pause();
    runner_ = raft::sim::ScriptRunner();
    feed_.Clear();
    feed_.MarkInSync(history_);
    feed_.Rebuild(history_, notice_);
    notice_ = {raft::FormatText(_("Resumed your run at {time}."),
                                {{"time", raft::explain::TimeText(history_.now())}})};
}

void Document::Scrub(Micros at) {
    playback_.Pause();
    history_.SeekToTime(std::max<Micros>(at, 0));
    last_command_ = raft::sim::Print(raft::sim::GoTo{.at = history_.now()});
    Sync();
}

const raft::sim::Event* Document::FocusedEvent(bool paused) {
    const EventId id = raft::explain::FocusOf(Finder(), cluster(), paused);
    if (id == 0) return nullptr;
    focus_event_ = *Find(id);
    return &focus_event_;
}

bool Document::at_end() const {
    return runner_.finished(history_) && !history_.NextDue().has_value();
}

// ---- Commands ----

void Document::OnCommand(const Command& command) {
    last_command_ = raft::sim::Print(command);
    notice_ = {};
    if (IsAction(command)) milestone_line_ = {};  // The response to a click does not wait.
    if (EffectOf(command) == raft::sim::CommandEffect::kJump) playback_.Pause();
    const bool advances_time = KindOf(command) == raft::sim::CommandKind::kTime;
    const bool acts = IsAction(command) || (advances_time && history_.at_end());
    if (acts || command.Is<raft::sim::SetBookmark, raft::sim::RemoveBookmark, raft::sim::MakeBranch,
                           raft::sim::RenameBranch, raft::sim::PruneBranch, raft::sim::Undo,
                           raft::sim::Redo>()) {
        change_count_ += 1;
        MarkAsOwn();
    }
    if (acts) {
        modified_ = true;
        runner_.IgnoreFailures(history_.branch());
    }
    if (Unscheduled(command).Is<raft::sim::HoldTimers, raft::sim::ReleaseTimers>())
        user_controls_timers_ = true;
    Sync();
}

void Document::ReleaseScriptTimers(bool after_action) {
    if (user_controls_timers_ || judge_ || !cluster().has_held_timers()) return;
    const Command release = raft::sim::ReleaseTimers{};
    const auto branch = runner_.BranchAtScript(history_);
    const auto status =
        after_action ? undo_stack_.DoInLastStep(history_, release) : history_.Do(release);
    runner_.Follow(history_, branch);
    Sync();
    if (!status.ok()) ReportError(status.error());
}

void Document::OnNewCluster(const Command& command) {
    id_ = NextDocumentId();
    copied_.reset();
    script_ = std::make_shared<LoadedScript>(
        NewClusterScript({raft::sim::SetSeed{cluster().seed()}, command}, script_->kind));
    runner_ = raft::sim::ScriptRunner();
    script_problem_.reset();
    ClearEventsAndUndo();
    last_command_ = raft::sim::Print(command);
    notice_ = {};
    was_resumed_ = false;
    modified_ = true;
    Sync();
}

void Document::OnReturnFrom(const Document& side_run) {
    SetSpeed(side_run.playback_.speed());
    // The views have cached the side run's history, whereas the event list and the undo stack are
    // still those of this one.
    const std::uint64_t old_restart_count = history_.restart_count();
    history_.RaiseCountersAbove(side_run.history_);
    feed_.MarkInSync(history_);
    undo_stack_.FollowRestartCount(old_restart_count, history_.restart_count());
}

void Document::OnHistoryReplaced() {
    undo_stack_.Clear();  // Its steps refer to the previous cluster.
    ForgetSteps();
    feed_.Clear();
    feed_.Rebuild(history_, notice_);
}

// ---- Messages and files ----

void Document::ReportError(raft::LocalizedText sentence) {
    notice_ = {std::move(sentence), raft::explain::Tone::kBad, true};
}

void Document::ReportFileError(raft::LocalizedText sentence) {
    ReportError(std::move(sentence));
    notice_.may_contain_path = true;
}

std::string Document::SuggestedPath(const std::string& extension) const {
    return UnusedPath(script_->title.english(), ExportFolder(), extension);
}

}  // namespace app::core
