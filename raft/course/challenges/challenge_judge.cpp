// Finds the start of a challenge in a run, and replays the rest against its goals.

#include "raft/course/challenges/challenge_judge.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/history/script_runner.h"

namespace raft::course {

namespace {

// How long the judge looks ahead, on a copy of the cluster. Every write leaves an entry on the
// leader alone for a moment, so a table counts only if it lasts that long.
constexpr Micros kLookAhead = sim::kSecond;

// A saved run lacks the other commands, so only these identify a start.
bool ChangesCluster(const sim::HistoryAction& action) {
    return ChangesRun(action.command) && !action.command.Is<sim::Say>();
}

// Orders the positions of two runs, whose numbers of actions differ by the other commands.
auto MomentOf(const sim::Position& position) {
    return std::tuple(position.step_count, position.stage_count, position.at);
}

std::int64_t CompletedInputCount(const sim::Position& position) {
    return static_cast<std::int64_t>(position.step_count) - (position.is_quiescent ? 0 : 1);
}

bool IsSameAction(const sim::HistoryAction& one, const sim::HistoryAction& other) {
    return MomentOf(one.position) == MomentOf(other.position) && one.command == other.command;
}

const std::shared_ptr<const sim::Cluster>& InitialClusterOf(const sim::History& history) {
    return history.branches().front().checkpoints.front().cluster;
}

LocalizedText NotAllowed(const std::string& part) {
    return FormatText(_("This challenge does not allow “{word}”."), {{"word", part}});
}

// Returns whether `predicate` holds for `cluster`, or would soon if nobody acted.
template <class Predicate>
bool HoldsSoon(sim::Cluster cluster, const Predicate& predicate) {
    const Micros limit = cluster.now() + kLookAhead;
    while (!predicate(cluster)) {
        cluster.ClearEvents();
        if (cluster.NextDue().value_or(limit) >= limit || !cluster.StepEvent()) return false;
    }
    return true;
}

bool WouldLast(const sim::Cluster& cluster, const GoalTable& table) {
    return table.empty() ||
           !HoldsSoon(cluster, [&](const auto& later) { return !MatchesTable(later, table); });
}

// REQUIRES: `goal` has not been met.
LocalizedText ShortfallOf(const sim::Cluster& cluster, const Challenge::Goal& goal) {
    for (const sim::Predicate& predicate : goal.condition.predicates) {
        if (!cluster.Holds(predicate)) return DescribeActual(cluster.simulation(), predicate);
    }
    if (!MatchesTable(cluster, goal.table)) return _("a snapshot has replaced a part of a log");
    if (!WouldLast(cluster, goal.table)) return _("the logs would change if time passed");
    // Such as an event that came before the goal, or a time that has passed since the last input.
    return _("the condition has not held at any step since this goal began");
}

}  // namespace

// ---- The start ----

ChallengeJudge::ChallengeJudge(std::shared_ptr<const Challenge> challenge)
    : challenge_(std::move(challenge)) {
    sim::History history;
    sim::ScriptRunner runner(challenge_->start);
    while (!runner.finished(history) && history.cluster().last_event() <= sim::kQuickCheckEvents) {
        runner.RunSlice(history);
        history.ClearEvents();
    }
    if (!runner.finished(history)) {
        start_error_ =
            FormatText(_("the start of this challenge is too long; it may have {most} events"),
                       {{"most", sim::kQuickCheckEvents}});
    }
    if (runner.problem()) start_error_ = runner.problem()->message;
    for (const sim::HistoryAction* action : ActionsTo(history, history.cursor())) {
        if (ChangesCluster(*action)) start_actions_.push_back(*action);
    }
    initial_cluster_ = InitialClusterOf(history);
    end_of_start_ = history.position();
    can_prove_ = CanProveOutOfReach(*challenge_, history.cluster(), start_actions_);
}

std::optional<sim::Position> ChallengeJudge::StartIn(const sim::History& history) const {
    const sim::Cluster& initial = *InitialClusterOf(history);
    if (!start_error_.empty() || initial.seed() != initial_cluster_->seed() ||
        initial.initial_membership() != initial_cluster_->initial_membership() ||
        initial.options() != initial_cluster_->options())
        return std::nullopt;
    sim::Position start = end_of_start_;
    start.action_count = 0;
    sim::Position next = history.position();  // Of the first thing after the start.
    auto expected = start_actions_.begin();
    for (const sim::HistoryAction* action : ActionsTo(history, history.cursor())) {
        if (expected == start_actions_.end() &&
            (ChangesCluster(*action) || MomentOf(action->position) > MomentOf(start))) {
            next = action->position;
            break;
        }
        if (ChangesCluster(*action) && !IsSameAction(*action, *expected++)) return std::nullopt;
        start.action_count += 1;
    }
    if (expected != start_actions_.end() || next < start) return std::nullopt;
    return start;
}

LocalizedText ChallengeJudge::WhyRefused(const sim::Command& command,
                                         const sim::History& history) const {
    const std::string part =
        command.Is<sim::MakeCluster>() ? "cluster" : challenge_->ForbiddenPartOf(command);
    if (!part.empty()) return NotAllowed(part);
    const bool needs_start = ChangesRun(command) || command.Is<sim::MakeBranch>();
    return needs_start && !StartIn(history) ? WhyNotBegun() : LocalizedText();
}

LocalizedText ChallengeJudge::WhyNotBegun() const {
    if (start_error_.empty())
        return _("The challenge has not begun at this point. Step forward, or start over.");
    return FormatText(_("This challenge cannot be played: {error}"), {{"error", start_error_}});
}

// ---- The replay ----

TaskWatch ChallengeJudge::WatchFor(std::size_t goal_index, const sim::Cluster& cluster) const {
    const Challenge::Goal& goal = challenge_->goals[goal_index];
    return {goal.condition, goal.failures, cluster.last_event()};
}

std::optional<DeadEnd> ChallengeJudge::FindDeadEnd(const sim::Cluster& cluster,
                                                   const TaskWatch::Outcome& outcome,
                                                   std::size_t goal_index) const {
    if (outcome.failure_feedback != nullptr) return DeadEnd{*outcome.failure_feedback};
    if (!can_prove_) return std::nullopt;
    std::optional<DeadEnd> proof = ProveOutOfReach(cluster, challenge_->goals[goal_index].table);
    if (proof) proof->reason = sim::JoinSentences(_("Out of reach."), proof->reason);
    return proof;
}

void ChallengeJudge::CheckGoals() {
    Replay& replay = *replay_;
    const sim::Cluster& cluster = replay.cluster;
    while (replay.standing().state == Standing::State::kOpen) {
        Standing standing = replay.standing();
        const GoalTable& table = challenge_->goals[standing.met_goal_count].table;
        const TaskWatch::Outcome outcome = replay.watch.Check(cluster.simulation());
        const bool holds = outcome.is_reached && MatchesTable(cluster, table);
        replay.is_fleeting = holds && (replay.is_fleeting || !WouldLast(cluster, table));
        if (holds && !replay.is_fleeting) {
            standing.met_goal_count += 1;
            if (standing.met_goal_count == challenge_->goals.size()) {
                standing.state = Standing::State::kSolved;
            } else {
                replay.watch = WatchFor(standing.met_goal_count, cluster);
            }
        } else if (auto dead_end = FindDeadEnd(cluster, outcome, standing.met_goal_count)) {
            standing.state = Standing::State::kLost;
            standing.dead_end = std::move(*dead_end);
        } else {
            break;
        }
        replay.standings.emplace_back(replay.position, std::move(standing));
    }
    replay.cluster.ClearEvents();
}

// It checks only after whole inputs, because a verdict must not depend on where the cursor has
// been.
void ChallengeJudge::ReplayTo(const sim::Position& target) {
    Replay& replay = *replay_;
    if (target <= replay.position) return;
    while (replay.standing().state == Standing::State::kOpen &&
           CompletedInputCount(replay.position) < CompletedInputCount(target)) {
        replay.cluster.StepEvent();
        replay.position = replay.cluster.position();
        replay.position.action_count = target.action_count;
        CheckGoals();
    }
    if (replay.standing().state == Standing::State::kOpen) SimulateTo(replay.cluster, target);
    replay.position = target;
}

void ChallengeJudge::ReplayAction(const sim::HistoryAction& action) {
    ReplayTo(action.position);
    Replay& replay = *replay_;
    replay.actions.push_back(action);
    replay.position = action.position_after;
    Standing standing = replay.standing();
    const std::string part = challenge_->ForbiddenPartOf(action.command);
    const bool is_open = standing.state == Standing::State::kOpen;
    // A lost attempt is refused too, because such an action may lead out of a dead end.
    if (!part.empty() && (is_open || standing.state == Standing::State::kLost)) {
        standing.state = Standing::State::kForbidden;
        standing.dead_end = {NotAllowed(part)};
        replay.standings.emplace_back(replay.position, std::move(standing));
        return;
    }
    if (!is_open) return;
    standing.action_count += ChangesCluster(action) ? 1 : 0;
    replay.standings.emplace_back(replay.position, std::move(standing));
    RAFT_CHECK(replay.cluster.Do(action.command).ok());
    replay.is_fleeting = false;
    CheckGoals();
}

bool ChallengeJudge::FollowsReplay(Actions actions, const sim::Position& cursor) const {
    const std::vector<sim::HistoryAction>& replayed = replay_->actions;
    const std::size_t count = std::min(actions.size(), replayed.size());
    for (std::size_t i = 0; i < count; ++i) {
        if (!IsSameAction(*actions[i], replayed[i])) return false;
    }
    if (count < actions.size()) return replay_->position <= actions[count]->position;
    return count == replayed.size() || cursor <= replayed[count].position;
}

const Standing& ChallengeJudge::Judge(sim::History& history) {
    const std::optional<sim::Position> start = StartIn(history);
    if (!start)
        return standing_ = {.state = Standing::State::kOtherStart, .dead_end = {WhyNotBegun()}};
    const sim::Position cursor = history.position();
    const auto all_actions = ActionsTo(history, history.cursor());
    const Actions actions = std::span(all_actions).subspan(start->action_count);
    if (!replay_ || replay_->start != *start || !FollowsReplay(actions, cursor)) {
        sim::Cluster cluster = history.At({history.branch(), *start});
        cluster.SetRecording(true);
        replay_ = Replay{.start = *start,
                         .cluster = cluster,
                         .position = *start,
                         .watch = WatchFor(0, cluster),
                         .standings = {{*start, {}}}};
        CheckGoals();
    }
    while (replay_->actions.size() < actions.size())
        ReplayAction(*actions[replay_->actions.size()]);
    ReplayTo(cursor);
    const auto later = std::ranges::upper_bound(replay_->standings, cursor, {},
                                                &std::pair<sim::Position, Standing>::first);
    standing_ = std::prev(later)->second;
    if (standing_.state == Standing::State::kOpen)
        standing_.shortfall =
            ShortfallOf(history.cluster(), challenge_->goals[standing_.met_goal_count]);
    return standing_;
}

std::optional<sim::HistoryAction> ChallengeJudge::FindMistake(sim::History& history) const {
    const std::size_t goal_index = standing_.met_goal_count;
    const auto first_of_goal = std::ranges::find_if(replay_->standings, [&](const auto& change) {
        return change.second.met_goal_count == goal_index;
    });
    const auto loss = std::ranges::find_if(replay_->standings, [](const auto& change) {
        return change.second.state == Standing::State::kLost;
    });
    for (auto action = replay_->actions.rbegin(); action != replay_->actions.rend(); ++action) {
        if (action->position >= loss->first || !ChangesCluster(*action)) continue;
        sim::Cluster before = history.At({history.branch(), action->position});
        before.SetRecording(true);
        TaskWatch watch = WatchFor(goal_index, before);
        // The `fail` lines of a goal do not apply until the goals before it are met.
        const bool can_fail = action->position >= first_of_goal->first;
        const auto is_lost = [&](const sim::Cluster& cluster) {
            const auto outcome =
                can_fail ? watch.Check(cluster.simulation()) : TaskWatch::Outcome();
            return FindDeadEnd(cluster, outcome, goal_index).has_value();
        };
        if (!HoldsSoon(std::move(before), is_lost)) return *action;
    }
    return std::nullopt;
}

}  // namespace raft::course
