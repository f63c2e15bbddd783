// Advances the original run and its what-if alternative in lockstep.

#include "raft/sim/events/what_if_run.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "raft/sim/cluster/print.h"
#include "raft/sim/events/playback.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/history/stepping.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/message_commands.h"

namespace raft::sim {

namespace {

constexpr double kWhatIfSeconds = 3;  // Real duration of playback, as between two lesson steps.

std::vector<std::string> CommittedWrites(const Cluster& cluster) {
    const Log& log = cluster.simulation().safety_monitor.committed_log();
    std::set<std::tuple<ClientId, Index, std::uint64_t>> seen_requests;
    std::vector<std::string> writes;
    for (Index index = log.first_index(); index <= log.last_index(); ++index) {
        const LogCommand* const write = log.At(index).command();
        if (write == nullptr) continue;
        // In a sentence, a log's "-x" would not read as a deletion.
        const Operation& operation = write->operation;
        const bool is_deletion = operation.kind == Operation::Kind::kDelete;
        if (write->serial == 0 ||
            seen_requests.emplace(write->client, write->session_index, write->serial).second)
            writes.push_back(is_deletion ? PrintOperation(operation)
                                         : PrintEntryContent(operation));
    }
    return writes;
}

// Returns whether two runs have led to the same roles, terms, logs and committed writes.
bool HaveSameOutcome(const Cluster& a, const Cluster& b) {
    const auto summary = [](const Server& server) {
        const Node& node = server.node();
        return std::tuple(server.up(), node.role(), node.current_term(), node.log().last());
    };
    return std::ranges::equal(a.servers(), b.servers(), {}, summary, summary) &&
           a.violations().size() == b.violations().size() &&
           CommittedWrites(a) == CommittedWrites(b);
}

// Returns the actions from `cursor` to the end of its branch.
std::deque<HistoryAction> ActionsAfter(const History& history, const HistoryCursor& cursor) {
    std::deque<HistoryAction> actions;
    const Position end = history.branches()[cursor.branch].end_position;
    for (const HistoryAction* action : ActionsTo(history, {cursor.branch, end})) {
        if (action->position >= cursor.position) actions.push_back(*action);
    }
    return actions;
}

// Returns the caption of the latest round of `run`; empty if it has changed nothing, or has only
// served generated load. Its events up to `fork_event` are left out, because both runs have them.
StepCaption CaptionOfRound(History& run, BranchMilestones& milestones, EventId fork_event) {
    const Cluster& cluster = run.cluster();
    if (cluster.rounds().effect() < RoundTracker::Effect::kChange) return {};
    const EventId first_event = cluster.rounds().start(StepSize::kRound).event + 1;
    std::span<const Event> events = cluster.events();
    std::vector<Event> replayed_events;  // The round may have begun before the step.
    if (events.empty() || events.front().id > first_event) {
        replayed_events = run.Events(run.branch(), first_event, cluster.last_event());
        events = replayed_events;
    }
    const FindEvent find_event = [&](EventId id) {
        const auto event = std::ranges::lower_bound(events, id, {}, &Event::id);
        return event != events.end() && event->id == id && id > fork_event ? &*event : nullptr;
    };
    const std::optional<StepCaption> caption = RoundToTell(cluster, find_event, [&] {
        milestones.Update(run, RecentEvents());
        const std::span<const RunFact> past = milestones.past();
        return DescribeStep(
            cluster, StepSize::kRound, find_event,
            {std::ranges::upper_bound(past, fork_event, {}, &RunFact::event), past.end()});
    });
    return caption.value_or(StepCaption());
}

// Returns the sentence of `own`, with that of the `other` run if it is among the details of `own`.
// Otherwise an event of both runs would seem to be a difference between them.
LocalizedText SentenceBeside(const StepCaption& own, const StepCaption& other) {
    const std::string details = ". " + own.details.english();
    const bool is_shared =
        !other.sentence.empty() && details.find(". " + other.sentence.english()) != details.npos;
    return is_shared ? JoinSentences(own.sentence, other.sentence) : own.sentence;
}

}  // namespace

std::vector<std::string> WritesCommittedOnlyIn(const Cluster& run, const Cluster& other) {
    // Indexes and serial numbers may differ between the runs, so writes are matched by their text.
    const std::vector<std::string> other_writes = CommittedWrites(other);
    std::multiset<std::string> unmatched(other_writes.begin(), other_writes.end());
    std::vector<std::string> exclusive_writes;
    for (const std::string& write : CommittedWrites(run)) {
        if (unmatched.extract(write).empty()) exclusive_writes.push_back(write);
    }
    return exclusive_writes;
}

WhatIfRun::WhatIfRun(const History& history)
    : original_(history),
      source_cursor_(history.cursor()),
      alternative_(history),
      source_change_count_(history.change_count()),
      source_end_(history.branches()[history.branch()].end_position) {}

WhatIfRun::WhatIfRun(const History& history, BranchId left, BranchId right) : WhatIfRun(history) {
    compares_branches_ = true;
    fork_cursor_ = {left, DivergenceOf(history, left, right).position};
    right_branch_ = right;
    ReturnToFork();
}

const Cluster& WhatIfRun::alternative_cluster() const {
    return diverged() ? alternative_.cluster() : original_.cluster();
}

Status WhatIfRun::Do(const Command& command) {
    if (compares_branches_) return Refused(_("Close the comparison to change a branch."));
    const bool must_fork = actions_.empty();
    if (must_fork) RAFT_RETURN_IF_ERROR(Fork());
    Step before = CurrentStep();
    if (Status status = alternative_.Do(command); !status.ok()) {
        if (must_fork) ReturnToFork();
        return status;
    }
    if (!must_fork) RememberStep(std::move(before));
    redo_steps_.clear();
    actions_.push_back(command);
    ClearEvents();
    for (BranchMilestones& milestones : milestones_) milestones.Invalidate();
    step_sentences_ = {};
    PlanPlayback();
    play_until_ = alternative_cluster().now();
    has_started_ = false;
    return Status::Ok();
}

WhatIfRun::Step WhatIfRun::CurrentStep() const {
    return {original_.cursor(), alternative_,     actions_,    future_actions_,
            step_sentences_,    comparison_time_, has_started_};
}

void WhatIfRun::RememberStep(Step step) {
    // Each step holds a copy of the history, so a long history can afford only a few.
    constexpr std::size_t kUndoStepsMax = 100;
    constexpr std::size_t kUndoBytesMax = std::size_t{128} << 20U;
    undo_steps_.push_back(std::move(step));
    const std::size_t bytes_per_step = alternative_.retained_bytes();
    while (undo_steps_.size() > kUndoStepsMax ||
           undo_steps_.size() * bytes_per_step > kUndoBytesMax)
        undo_steps_.pop_front();
}

void WhatIfRun::RestoreStep(Step step) {
    original_.Go(step.original_cursor);
    original_.ClearEvents();
    alternative_ = std::move(step.alternative_history);
    milestones_[1].Invalidate();
    actions_ = std::move(step.actions);
    future_actions_ = std::move(step.future_actions);
    step_sentences_ = std::move(step.step_sentences);
    play_until_ = alternative_.now();
    comparison_time_ = step.comparison_time;
    has_started_ = step.has_started;
}

void WhatIfRun::RedoStep() {
    RememberStep(CurrentStep());
    RestoreStep(std::move(redo_steps_.back()));
    redo_steps_.pop_back();
}

Status WhatIfRun::Fork() {
    fork_cursor_ = original_.cursor();
    alternative_.Go(fork_cursor_);
    std::string name = "what-if";
    for (int number = 2; alternative_.Find(name); ++number)
        name = "what-if-" + std::to_string(number);
    RAFT_RETURN_IF_ERROR(alternative_.Do(MakeBranch{name}));
    if (alternative_.cluster().has_held_timers() && ReleaseTimersAtFork()) return Status::Ok();
    // The alternative repeats this release like any other action. An earlier one in the alternative
    // alone would make the runs differ for another reason than the user's action.
    original_.Go({fork_cursor_.branch, original_.branches()[fork_cursor_.branch].end_position});
    if (original_.cluster().has_held_timers()) static_cast<void>(original_.Do(ReleaseTimers{}));
    original_.Go(fork_cursor_);
    future_actions_ = ActionsAfter(original_, fork_cursor_);
    return Status::Ok();
}

bool WhatIfRun::ReleaseTimersAtFork() {
    constexpr EventId kReplayedEventsMax = 20'000;  // The replay must fit into a frame.
    const Branch& recorded = original_.branches()[fork_cursor_.branch];
    if (recorded.end_event - original_.cluster().last_event() > kReplayedEventsMax) return false;
    const Position end = recorded.end_position;
    WhatIfRun trial = *this;
    if (!trial.alternative_.Do(ReleaseTimers{}).ok()) return false;
    const HistoryCursor released = trial.alternative_.cursor();
    trial.future_actions_ = ActionsAfter(original_, fork_cursor_);
    std::erase_if(trial.future_actions_,
                  [](const HistoryAction& action) { return action.command.Is<HoldTimers>(); });
    trial.RunUntil(end.at);
    if (!HaveSameOutcome(trial.original_.cluster(), trial.alternative_.cluster())) return false;
    original_.ReplaceWith(std::move(trial.alternative_));
    original_.Go(released);
    future_actions_ = ActionsAfter(original_, released);
    return alternative_.Do(ReleaseTimers{}).ok();
}

bool WhatIfRun::Matches(const History& source) const {
    return source.change_count() == source_change_count_ &&
           source.branch() == source_cursor_.branch &&
           source.position() == source_cursor_.position &&
           source.branches()[source.branch()].end_position == source_end_;
}

BranchId WhatIfRun::KeepAsBranch(History& source) {
    while (has_actions_ahead()) RedoStep();
    // Observers of `source` must see that its cursor has jumped.
    const std::uint64_t jumps = source.jump_count();
    source = alternative_;
    do {
        source.Go(source_cursor_);
    } while (source.jump_count() == jumps);
    source_change_count_ = source.change_count();
    kept_until_ = alternative_.position();
    undo_steps_.clear();  // Returning to one would discard a part of the kept branch.
    return alternative_.branch();
}

void WhatIfRun::Back(std::span<const EventId> stop_events) {
    if (!undo_steps_.empty()) {
        if (has_actions_ahead() || undo_steps_.back().actions.size() < actions_.size())
            redo_steps_.push_back(CurrentStep());
        RestoreStep(std::move(undo_steps_.back()));
        return undo_steps_.pop_back();
    }
    if (diverged()) return ReturnToFork();
    for (auto stop = stop_events.rbegin(); stop != stop_events.rend(); ++stop) {
        if (*stop >= original_.cluster().last_event()) continue;
        const auto cursor = original_.CursorOf(source_cursor_.branch, *stop);
        if (cursor && cursor->position < original_.position())
            return original_.Go({source_cursor_.branch, cursor->position});
    }
}

void WhatIfRun::Forward(std::span<const EventId> stop_events) {
    if (has_actions_ahead()) return RedoStep();
    if (playing() && step_elapsed_seconds_) {
        step_elapsed_seconds_ = kWhatIfSeconds;  // A second press completes the step.
        return;
    }
    if (diverged()) {
        PlayOrPause();
        if (playing() && !compares_branches_) step_elapsed_seconds_ = 0;
        return;
    }
    for (const EventId stop : stop_events) {
        if (stop <= original_.cluster().last_event()) continue;
        const auto cursor = original_.CursorOf(source_cursor_.branch, stop);
        if (cursor) return original_.Go({source_cursor_.branch, cursor->position});
    }
    original_.Go(source_cursor_);
}

void WhatIfRun::PlayOrPause() {
    if (playing()) {
        play_until_ = alternative_cluster().now();
        step_sentences_ = {};
        return;
    }
    while (has_actions_ahead()) RedoStep();
    if (!compares_branches_) RememberStep(CurrentStep());
    if (finished()) PlanPlayback();
    Play();
}

// Plays up to the source's time, and at least long enough for an election and a retry.
void WhatIfRun::PlanPlayback() {
    const Cluster& cluster = alternative_cluster();
    const Micros min_duration = 3 * cluster.options().node.election_timeout_max;
    // An election can begin only once the timers are released.
    const Micros end = cluster.has_held_timers() && !compares_branches_
                           ? source_end_.at + min_duration
                           : source_cursor_.position.at;
    play_duration_ = std::max(min_duration, end - cluster.now());
    comparison_time_ = cluster.now() + play_duration_;
}

void WhatIfRun::Play() {
    play_until_ = comparison_time_;
    has_started_ = true;
    out_of_memory_ = false;
    step_elapsed_seconds_.reset();
    step_sentences_ = {};
}

void WhatIfRun::Advance(float seconds) {
    constexpr float kMaxFrameSeconds = 0.25F;
    // Limits the work per frame; a busy cluster plays more slowly.
    constexpr EventId kEventsMax = 10'000;
    if (!playing()) return;
    const auto total_events = [&] {
        return original_.cluster().last_event() + alternative_cluster().last_event();
    };
    const double elapsed = std::min(seconds, kMaxFrameSeconds);
    double fraction = elapsed / kWhatIfSeconds;
    if (step_elapsed_seconds_) {
        // A step starts slowly and accelerates, since the next event may be near or far.
        const auto eased_progress = [&] {
            return std::pow(*step_elapsed_seconds_ / kWhatIfSeconds, 3);
        };
        const double previous_progress = eased_progress();
        *step_elapsed_seconds_ += elapsed;
        fraction = previous_progress >= 1 ? 1 : eased_progress() - previous_progress;
    }
    const Micros target_time = std::min(
        play_until_, alternative_cluster().now() + 1 +
                         static_cast<Micros>(fraction * static_cast<double>(play_duration_)));
    const EventId event_limit = total_events() + kEventsMax;
    for (Micros at = alternative_cluster().now();
         at < target_time && total_events() < event_limit;) {
        Micros next = std::min(target_time, at + 10 * kMillisecond);
        for (const History* const run : {&original_, &alternative_}) {
            if (step_elapsed_seconds_)
                next = std::min(next, std::max(run->NextDue().value_or(next), at));
        }
        at = next;
        bool has_moved = true;
        // The runs are compared only after everything that is due at their last instant.
        if (step_elapsed_seconds_ && at < comparison_time_) {
            has_moved = MoveBothAt(at);
        } else {
            RunUntil(at);
        }
        out_of_memory_ = !has_moved || alternative_cluster().now() < at ||
                         (original_.is_budget_exhausted() && original_.now() < at);
        if (out_of_memory_) return;
        if (step_sentences_[0].empty() && step_sentences_[1].empty()) continue;
        play_until_ = at;
        return;
    }
}

bool WhatIfRun::MoveBothAt(Micros at) {
    const auto make_move = [at](History& run) {
        if (run.NextDue().value_or(at + 1) <= at) return run.StepEvent();
        run.RunUntil(at);
        return true;
    };
    const std::array previous_ends{original_.cluster().rounds().end(),
                                   alternative_.cluster().rounds().end()};
    if (!make_move(original_)) return false;
    const bool was_action =
        !future_actions_.empty() &&
        future_actions_.front().position.action_count < original_.position().action_count;
    if (was_action) {
        RepeatNextAction();
    } else if (!make_move(alternative_)) {
        return false;
    }
    static_cast<void>(alternative_.TakeFailure());  // As in `RunUntil`.
    const std::array runs{&original_, &alternative_};
    std::array<StepCaption, 2> captions;
    const auto tell_if_complete = [&](std::size_t i) {
        History& run = *runs[i];
        if (run.cluster().rounds().end() == previous_ends[i] || !IsRoundComplete(run)) return;
        captions[i] = CaptionOfRound(run, milestones_[i],
                                     alternative_.branches()[alternative_.branch()].fork_event);
        step_sentences_ = {SentenceBeside(captions[0], captions[1]),
                           SentenceBeside(captions[1], captions[0])};
        run.ClearEvents();
    };
    tell_if_complete(0);
    tell_if_complete(1);
    const bool is_action_due =
        !future_actions_.empty() && future_actions_.front().position.at <= at;
    if (is_action_due || step_sentences_[0].empty() == step_sentences_[1].empty()) return true;
    // The other run may have more messages in the same round. If those of this instant were left
    // undelivered, that run would seem to be the slower one.
    const std::size_t other = step_sentences_[0].empty() ? 0 : 1;
    while (runs[other]->NextDue() == at && !IsRoundComplete(*runs[other])) {
        if (!runs[other]->StepEvent()) return false;
        tell_if_complete(other);
    }
    static_cast<void>(alternative_.TakeFailure());
    return true;
}

bool WhatIfRun::IsRoundComplete(const History& run) const {
    const std::optional<Micros> due = run.cluster().NextDue();
    for (const HistoryAction& action : future_actions_) {
        const bool is_before_next_input =
            !due || action.position.at < *due ||
            (action.position.at == run.now() &&
             action.position.step_count == original_.position().step_count);
        if (!is_before_next_input) break;
        if (BeginsRound(run.cluster(), action.command)) return true;
    }
    return IsStop(run.cluster(), StepSize::kRound, /*next_command=*/nullptr);
}

void WhatIfRun::ClearEvents() {
    original_.ClearEvents();
    alternative_.ClearEvents();
}

void WhatIfRun::RunUntil(Micros t) {
    while (!future_actions_.empty() && future_actions_.front().position.at <= t)
        RepeatActionsAt(future_actions_.front().position.at);
    original_.RunUntil(t);
    alternative_.RunUntil(t);
    ClearEvents();
    // `Advance` notices a limit by the time reached. A scheduled command may fail in either run.
    static_cast<void>(alternative_.TakeFailure());
}

void WhatIfRun::RepeatActionsAt(Micros at) {
    if (original_.now() < at) {
        original_.RunUntil(at - 1);
        alternative_.RunUntil(at - 1);
    }
    // Several events can be due in one microsecond; keep the action's order among them.
    std::uint64_t steps = original_.position().step_count;
    while (!future_actions_.empty() && future_actions_.front().position.at == at) {
        const HistoryAction& action = future_actions_.front();
        for (; steps < action.position.step_count; ++steps) {
            if (alternative_.NextDue() == at) alternative_.StepEvent();
        }
        steps = action.position_after.step_count;
        RepeatNextAction();
    }
}

void WhatIfRun::RepeatNextAction() {
    const HistoryAction& action = future_actions_.front();
    if (alternative_.now() < action.position.at) alternative_.RunUntil(action.position.at);
    // May fail, e.g. crashing a server that is down.
    static_cast<void>(alternative_.Do(action.command));
    future_actions_.pop_front();
}

void WhatIfRun::ReturnToFork() {
    original_.Go(fork_cursor_);
    actions_.clear();
    future_actions_.clear();
    undo_steps_.clear();
    redo_steps_.clear();
    if (!compares_branches_) {
        const std::string name = alternative_.branches()[alternative_.branch()].name;
        alternative_.Go(source_cursor_);
        if (!kept_until_) static_cast<void>(alternative_.Do(PruneBranch{name}));
        return kept_until_.reset();
    }
    alternative_.Go({right_branch_, fork_cursor_.position});
    PlanPlayback();
    Play();
}

}  // namespace raft::sim
