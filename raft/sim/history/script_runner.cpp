// Executes script lines on a history and tracks each branch's script state.

#include "raft/sim/history/script_runner.h"

#include <algorithm>
#include <utility>

#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/display_settings.h"

namespace raft::sim {

namespace {

// Whether the command moves the cursor by a jump, which discards unread events.
bool JumpsInHistory(const Command& command) {
    if (const auto* step = command.As<StepOnce>()) {
        return step->unit == StepUnit::kBookmark;
    }
    return KindOf(command) == CommandKind::kHistory && EffectOf(command) == CommandEffect::kJump;
}

}  // namespace

// Returns the target time of a `goto` beyond the end of the branch; otherwise nullopt.
static std::optional<Micros> SeekTarget(const Command& command, const History& history) {
    const auto* const go_to = command.As<GoTo>();
    if (go_to == nullptr || go_to->kind != GoTo::Kind::kTime) return std::nullopt;
    const Micros end = history.branches()[history.branch()].end_position.at;
    const bool is_beyond_end =
        go_to->at > end && go_to->at <= end + kMaxDuration && !history.cluster().is_draw_only();
    return is_beyond_end ? std::optional(go_to->at) : std::nullopt;
}

ScriptRunner::ScriptRunner(Script script) {
    BranchScriptState track;
    track.state.script = std::make_shared<const Script>(std::move(script));
    track.saved_states.push_back({Position{}, track.state});
    branch_states_.push_back(std::move(track));
}

ScriptRunner::Stop ScriptRunner::Advance(History& history, Micros limit, bool stop_at_narration) {
    Follow(history, std::nullopt);
    while (!problem_) {
        if (finished(history)) return Stop::kFinished;
        if (!IsAtScript(history)) ReplayToScript(history, limit);
        if (!IsAtScript(history)) return Stop::kReachedLimit;
        const std::optional<Stop> stop = CurrentBranchState(history).state.idle()
                                             ? BeginNextLine(history, stop_at_narration)
                                             : ContinueLine(history, limit);
        if (stop) return *stop;
    }
    return Stop::kProblem;
}

std::optional<ScriptRunner::Stop> ScriptRunner::ContinueLine(History& history, Micros limit) {
    const Script::Line& line = CurrentBranchState(history).state.current_line();
    const bool done = WaitForLine(history, limit);
    MoveScriptToCursor(history);
    // A command scheduled with `at` failed in the meantime.
    if (const auto status = history.TakeFailure(); !status.ok())
        Fail(history, line, status.error());
    if (!done && !problem_) return Stop::kReachedLimit;
    CurrentBranchState(history).state.wait = std::monostate{};
    if (JumpsInHistory(line.command) && !problem_) return Stop::kJumped;
    return std::nullopt;
}

std::optional<ScriptRunner::Stop> ScriptRunner::BeginNextLine(History& history,
                                                              bool stop_at_narration) {
    State& state = CurrentBranchState(history).state;
    const Script::Line& line = state.script->lines[state.next_line_index];
    // A narrating caller needs a chance to save the history before a new cluster replaces it.
    const bool replaces_cluster = stop_at_narration && state.next_line_index > 0 &&
                                  history.position() != Position{} &&
                                  line.command.Is<MakeCluster>();
    const bool jumps = replaces_cluster || JumpsInHistory(line.command);
    if (jumps && !std::exchange(state.jump_announced, true)) return Stop::kAboutToJump;
    state.jump_announced = false;
    state.next_line_index += 1;
    Begin(history, line);
    if (jumps && !problem_ && CurrentBranchState(history).state.idle()) return Stop::kJumped;
    if (line.command.Is<PauseHere>()) return Stop::kPauseHere;
    if (stop_at_narration && !problem_ && EffectOf(line.command) == CommandEffect::kNarration)
        return Stop::kNarrated;
    return std::nullopt;
}

ScriptRunner::Stop ScriptRunner::RunSlice(History& history, bool stop_at_narration) {
    constexpr Micros kSliceLength = 100;
    auto stop = Stop::kReachedLimit;
    const std::uint64_t work_limit = history.total_work() + kEventsPerSlice;
    while (stop == Stop::kReachedLimit && history.total_work() < work_limit) {
        const Micros next = history.now() + kSliceLength;
        stop = Advance(history, std::max(next, history.NextDue().value_or(next + kSecond)),
                       stop_at_narration);
    }
    return stop;
}

// ---- Executing one line ----

void ScriptRunner::Begin(History& history, const Script::Line& line) {
    if (const auto status = history.cluster().simulation().CheckPermitted(line.command);
        !status.ok()) {
        return Fail(history, line, status.error());
    }
    if (line.command.unresolved() != nullptr) {
        Script::Line named_line = line;
        const Status status = NameLeader(history.cluster().simulation(), named_line.command);
        return status.ok() ? Begin(history, named_line) : Fail(history, line, status.error());
    }
    State& state = CurrentBranchState(history).state;
    if (const auto* run = line.command.As<RunFor>()) {
        state.wait = history.now() + run->duration;
    } else if (Wait::IsNeededFor(line.command)) {
        const Simulation& sim = history.cluster().simulation();
        if (const Status status = Wait::Check(line.command, sim); !status.ok())
            return Fail(history, line, status.error());
        state.wait = Wait(line.command, sim);
    } else if (const auto seek = SeekTarget(line.command, history)) {
        history.Go({history.branch(), history.branches()[history.branch()].end_position});
        MoveScriptToCursor(history);
        state.wait = Seek{*seek};
    } else if (line.command.Is<PauseHere>()) {
        CurrentBranchState(history).pause_positions.push_back(history.position());
    } else {
        DoLine(history, line);
    }
    SaveState(history);
}

void ScriptRunner::DoLine(History& history, const Script::Line& line) {
    const BranchId previous_branch = history.branch();
    if (const auto* task = TaskThatEnds(CurrentBranchState(history).state)) {
        const auto status = history.Do(ExpectCondition{task->goal});
        if (!status.ok()) return Fail(history, line, status.error());
    }
    if (line.command.Is<MakeCluster>()) {
        // A new cluster has a new budget, but the script does not.
        constexpr std::uint64_t kWorkPerServer = 50;
        earlier_clusters_work_ +=
            history.command_work() + kWorkPerServer * history.cluster().servers().size();
        if (const auto status =
                history.CheckCommandWork(earlier_clusters_work_ - history.command_work());
            !status.ok()) {
            return Fail(history, line, status.error());
        }
    }
    if (const auto status = history.Do(line.command); !status.ok()) {
        return Fail(history, line, status.error());
    }
    if (line.command.Is<MakeCluster>()) {
        // The history has started over, so the old tracks are obsolete.
        BranchScriptState track{.state = std::move(branch_states_[previous_branch].state)};
        track.saved_states.push_back({Position{}, track.state});
        for (const Script::Line& shared : SharedSettings(track.state.script->lines)) {
            if (shared.command.Is<NameServer>()) static_cast<void>(history.Do(shared.command));
        }
        branch_states_.clear();
        branch_states_.push_back(std::move(track));
        return;
    }
    Follow(history, previous_branch);
    if (history.branch() != previous_branch) {
        // The script moves to the new branch.
        CurrentBranchState(history).state = branch_states_[previous_branch].state;
        Abandon(previous_branch);
    }
    MoveScriptToCursor(history);
}

void ScriptRunner::Fail(const History& history, const Script::Line& line,
                        const LocalizedText& sentence) {
    if (CurrentBranchState(history).state.ignore_failures && !history.is_budget_exhausted()) return;
    LocalizedText message = line.line_number > 0
                                ? FormatText(_("line {line}: {sentence}"),
                                             {{"line", line.line_number}, {"sentence", sentence}})
                                : sentence;
    problem_ = ScriptProblem{line.line_number, std::move(message)};
    Abandon(history.branch());
}

void ScriptRunner::RefuseNextLine(const History& history, const LocalizedText& sentence) {
    State& state = CurrentBranchState(history).state;
    state.ignore_failures = false;
    Fail(history, state.script->lines[state.next_line_index], sentence);
}

const Task* ScriptRunner::TaskThatEnds(const State& state) {
    if (!state.current_line().command.Is<EndOfTask>()) return nullptr;
    for (std::size_t i = state.next_line_index - 1; i > 0; --i) {
        const Script::Line& line = state.script->lines[i - 1];
        if (line.command.Is<PlayAsServer>()) return nullptr;
        if (const auto* task = line.command.As<Task>()) return task;
    }
    return nullptr;
}

std::optional<Micros> ScriptRunner::Deadline(const State& state) {
    if (const auto* end = std::get_if<Micros>(&state.wait)) return *end;
    if (const auto* wait = std::get_if<Wait>(&state.wait)) return wait->timeout_at();
    return std::nullopt;
}

std::optional<Micros> ScriptRunner::NextLineDue(const History& history) {
    Follow(history, std::nullopt);
    if (const auto ahead = ScriptPositionAhead(history)) return ahead->at;
    if (finished(history) || !IsAtScript(history)) return std::nullopt;
    const State& state = CurrentBranchState(history).state;
    return state.idle() ? history.now() : Deadline(state);
}

// ---- Single moves ----

std::optional<Micros> ScriptRunner::NextMoveDue(const History& history) {
    const std::optional<Micros> line_due = NextLineDue(history);
    const std::optional<Micros> due = history.NextDue();
    if (!line_due) return due;
    return std::max(history.now(), std::min(*line_due, due.value_or(*line_due)));
}

const Command* ScriptRunner::NextCommand(const History& history) const {
    if (finished(history) || !IsAtScript(history)) return history.ActionAtCursor();
    const State& state = branch_states_[history.branch()].state;
    return state.idle() ? &state.script->lines[state.next_line_index].command
                        : history.ActionAtCursor();
}

bool ScriptRunner::StepOne(History& history, Stop* stop) {
    Follow(history, std::nullopt);
    if (finished(history) || !IsAtScript(history)) return StepTowardsScript(history);
    // The user's action may have made the condition true.
    if (EndLineIfDone(history)) return true;
    std::optional<Stop> reason = CurrentBranchState(history).state.idle()
                                     ? BeginNextLine(history, /*stop_at_narration=*/false)
                                     : StepInLine(history);
    // A condition may be about the events, which the caller is about to clear.
    EndLineIfDone(history);
    if (problem_) reason = Stop::kProblem;
    if (stop != nullptr && reason) *stop = *reason;
    return true;
}

std::optional<ScriptRunner::Stop> ScriptRunner::StepInLine(History& history) {
    State& state = CurrentBranchState(history).state;
    const auto due = history.NextDue();
    const auto deadline = Deadline(state);
    if (is_seeking(history)) return ContinueLine(history, history.now());
    if (!due || (deadline && *deadline < *due))
        return ContinueLine(history, deadline.value_or(Wait::kNoTimeLimit));
    if (!history.PassToNextAction()) {
        if (!std::holds_alternative<Wait>(state.wait)) {
            history.StepEvent();
        } else if (!AdvanceWait(history, Wait::kNoTimeLimit)) {
            state.wait = std::monostate{};
        }
    }
    MoveScriptToCursor(history);
    if (const auto status = history.TakeFailure(); !status.ok())
        Fail(history, state.current_line(), status.error());
    return std::nullopt;
}

bool ScriptRunner::EndLineIfDone(const History& history) {
    LineWait& line_wait = CurrentBranchState(history).state.wait;
    Wait* const wait = std::get_if<Wait>(&line_wait);
    const bool is_done = wait != nullptr && wait->IsOver(history.cluster().simulation());
    if (is_done) line_wait = std::monostate{};
    return is_done;
}

// ---- Advancing time for the current line ----

bool ScriptRunner::WaitForLine(History& history, Micros limit) {
    const LineWait& wait = CurrentBranchState(history).state.wait;
    if (const auto* end = std::get_if<Micros>(&wait)) {
        // While paused, leave the events due at the current time for the next step.
        if (*end > limit && limit <= history.now()) return false;
        history.RunUntil(std::min(*end, limit));
        return *end <= limit;
    }
    if (const auto* seek = std::get_if<Seek>(&wait)) {
        return history.RunTowards(seek->target_time,
                                  history.cluster().last_event() + kEventsPerSlice);
    }
    const Micros timeout_at = std::get<Wait>(wait).timeout_at().value_or(Wait::kNoTimeLimit);
    while (!EndLineIfDone(history)) {
        if (timeout_at > limit && limit <= history.now()) return false;
        if (!AdvanceWait(history, limit)) break;
    }
    return true;
}

bool ScriptRunner::AdvanceWait(History& history, Micros limit) {
    State& state = CurrentBranchState(history).state;
    const Status status =
        std::get<Wait>(state.wait).Advance(history, history.cluster().simulation(), limit);
    if (!status.ok()) Fail(history, state.current_line(), status.error());
    return status.ok();
}

// ---- The script's position ----

bool ScriptRunner::finished(const History& history) const {
    if (history.branch() >= branch_states_.size()) return true;
    const State& state = branch_states_[history.branch()].state;
    return state.idle() && !state.has_line();
}

bool ScriptRunner::is_seeking(const History& history) const {
    return IsAtScript(history) &&
           std::holds_alternative<Seek>(branch_states_[history.branch()].state.wait);
}

std::optional<Micros> ScriptRunner::CurrentLineEndTime(const History& history) const {
    if (!IsAtScript(history)) return std::nullopt;
    const State& state = branch_states_[history.branch()].state;
    if (const auto* seek = std::get_if<Seek>(&state.wait)) return seek->target_time;
    return Deadline(state);
}

bool ScriptRunner::IsAtScript(const History& history) const {
    if (history.branch() >= branch_states_.size()) return false;
    const auto& at = branch_states_[history.branch()].position;
    return at ? *at == history.position() : history.at_end();
}

std::optional<BranchId> ScriptRunner::BranchAtScript(const History& history) const {
    if (!IsAtScript(history)) return std::nullopt;
    return history.branch();
}

Position ScriptRunner::PositionOf(const History& history, BranchId branch) const {
    const Position& end = history.branches()[branch].end_position;
    return branch < branch_states_.size() ? branch_states_[branch].position.value_or(end) : end;
}

HistoryCursor ScriptRunner::ScriptCursor(const History& history) const {
    return {history.branch(), PositionOf(history, history.branch())};
}

void ScriptRunner::MoveScriptToCursor(const History& history) {
    BranchScriptState& track = CurrentBranchState(history);
    track.position.reset();
    if (!history.at_end()) track.position = history.position();
}

// ---- Replaying towards the script's position ----

std::optional<Position> ScriptRunner::ScriptPositionAhead(const History& history) const {
    if (finished(history)) return std::nullopt;
    const Position position = PositionOf(history, history.branch());
    if (position <= history.position()) return std::nullopt;
    return position;
}

bool ScriptRunner::StepTowardsScript(History& history) {
    const auto script_position = ScriptPositionAhead(history);
    const auto due = history.NextDue();
    if (!script_position || (due && *due <= script_position->at))
        return history.PassToNextAction() || history.StepEvent();
    history.RunUntil(script_position->at);
    return true;
}

void ScriptRunner::ReplayToScript(History& history, Micros limit) {
    if (limit <= history.now()) return;
    const auto script_position = ScriptPositionAhead(history);
    if (!script_position || limit < script_position->at) return history.RunUntil(limit);
    // Stop exactly there: other events can be due at the same time, and the script comes first.
    if (history.now() + 1 < script_position->at) history.RunUntil(script_position->at - 1);
    while (!IsAtScript(history) && ScriptPositionAhead(history) && StepTowardsScript(history))
        continue;
}

// ---- Branches ----

void ScriptRunner::Follow(const History& history, std::optional<BranchId> script_branch) {
    const auto& branches = history.branches();
    if (branch_states_.size() > branches.size()) branch_states_.resize(branches.size());
    while (branch_states_.size() < branches.size()) {
        const Branch& branch = branches[branch_states_.size()];
        BranchScriptState track;
        if (script_branch) {
            track.state = branch_states_[*script_branch].state;
        } else if (branch.parent) {
            track.state = StateAt(*branch.parent, branch.fork_position);
        }
        track.saved_states.push_back({branch.fork_position, track.state});
        track.seen_overwrite_count = branch.overwrite_count;
        branch_states_.push_back(std::move(track));
    }
    const Branch& current_branch = branches[history.branch()];
    BranchScriptState& track = CurrentBranchState(history);
    if (track.seen_overwrite_count == current_branch.overwrite_count) return;
    track.state = StateAt(history.branch(), current_branch.overwrite_position);
    std::erase_if(track.saved_states, [&](const SavedState& saved) {
        return saved.position > current_branch.overwrite_position;
    });
    std::erase_if(track.pause_positions, [&](const Position& position) {
        return position > current_branch.overwrite_position;
    });
    track.position.reset();
    track.seen_overwrite_count = current_branch.overwrite_count;
}

ScriptRunner::State ScriptRunner::StateAt(BranchId branch, const Position& position) const {
    const auto& saved_states = branch_states_[branch].saved_states;
    const auto after =
        std::partition_point(saved_states.begin(), saved_states.end(),
                             [&](const SavedState& saved) { return saved.position <= position; });
    if (after == saved_states.begin()) return {};
    State state = (after - 1)->state;
    if (auto* wait = std::get_if<Wait>(&state.wait); wait != nullptr && !wait->SkipTo(position))
        state.wait = std::monostate{};
    return state;
}

void ScriptRunner::SaveState(const History& history) {
    // Marks are recorded only at the end of the branch, not after the script has gone back.
    BranchScriptState& track = CurrentBranchState(history);
    if (track.position || problem_) return;
    const Position position = history.position();
    if (!track.saved_states.empty() && track.saved_states.back().position == position)
        track.saved_states.pop_back();
    track.saved_states.push_back({position, track.state});
}

void ScriptRunner::Extend(const History& history, Script longer) {
    const auto script = std::make_shared<const Script>(std::move(longer));
    for (BranchId branch = 0; branch < branch_states_.size(); ++branch) {
        branch_states_[branch].state.script = script;
        for (SavedState& saved : branch_states_[branch].saved_states) saved.state.script = script;
        if (branch != history.branch()) Abandon(branch);
    }
}

void ScriptRunner::Jump(const History& history, std::size_t line_index) {
    Follow(history, std::nullopt);
    State& state = CurrentBranchState(history).state;
    state.next_line_index = line_index;
    state.wait = std::monostate{};
    state.jump_announced = false;
    MoveScriptToCursor(history);
    SaveState(history);
}

std::size_t ScriptRunner::next_line_index(const History& history) const {
    return history.branch() < branch_states_.size()
               ? branch_states_[history.branch()].state.next_line_index
               : 0;
}

void ScriptRunner::IgnoreFailures(BranchId branch) {
    if (branch < branch_states_.size()) branch_states_[branch].state.ignore_failures = true;
}

void ScriptRunner::Abandon(BranchId branch) {
    if (branch >= branch_states_.size()) return;
    State& state = branch_states_[branch].state;
    if (state.script != nullptr) state.next_line_index = state.script->lines.size();
    state.wait = std::monostate{};
    branch_states_[branch].position.reset();
}

std::optional<ScriptProblem> ScriptRunner::TakeProblem() {
    return std::exchange(problem_, std::nullopt);
}

std::vector<Position> ScriptRunner::PausePositions(const History& history,
                                                   const HistoryCursor& cursor) const {
    std::vector<Position> pauses;
    for (const BranchId branch : history.PathTo(cursor.branch)) {
        if (branch >= branch_states_.size()) break;
        const Position end =
            std::min(history.EndPositionOn(branch, cursor.branch), cursor.position);
        for (const Position& position : branch_states_[branch].pause_positions) {
            if (position <= end) pauses.push_back(position);
        }
    }
    return pauses;
}

std::span<const Script::Line> ScriptRunner::RemainingLines(const History& history) const {
    if (history.branch() >= branch_states_.size()) return {};
    const State& state = branch_states_[history.branch()].state;
    if (!state.has_line()) return {};
    return std::span(state.script->lines).subspan(state.next_line_index);
}

// ---- Checking scripts and scenes ----

static std::optional<ScriptProblem> RunToEnd(ScriptRunner& runner, History& history,
                                             EventId events_max) {
    auto stop = ScriptRunner::Stop::kReachedLimit;
    while (stop != ScriptRunner::Stop::kFinished && stop != ScriptRunner::Stop::kProblem) {
        if (events_max > 0 && history.total_work() > events_max) break;
        stop = runner.RunSlice(history);
        history.ClearEvents();
    }
    return runner.TakeProblem();
}

std::optional<ScriptProblem> CheckScript(const Script& script, EventId events_max) {
    History history;
    ScriptRunner runner(script);
    return RunToEnd(runner, history, events_max);
}

std::optional<ScriptProblem> CheckScenes(const Script& script, EventId events_max) {
    // One run stops at each choice, and the scenes play on copies of it.
    History history;
    ScriptRunner runner(Script{});
    for (auto line = script.lines.begin(); line != script.lines.end(); ++line) {
        const auto* choice = line->command.As<Choice>();
        if (choice == nullptr || choice->scene_name.empty()) continue;
        Script played{.lines = {script.lines.begin(), line}};
        runner.Extend(history, played);
        if (auto problem = RunToEnd(runner, history, events_max)) return problem;
        const auto scene =
            std::ranges::find(script.scenes, choice->scene_name, &Script::NamedScene::name);
        played.lines.insert(played.lines.end(), scene->lines.begin(), scene->lines.end());
        History scene_history = history;
        ScriptRunner scene_runner = runner;
        scene_runner.Extend(history, std::move(played));
        if (auto problem = RunToEnd(scene_runner, scene_history, events_max)) return problem;
    }
    return std::nullopt;
}

}  // namespace raft::sim
