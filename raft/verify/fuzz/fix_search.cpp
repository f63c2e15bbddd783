// Runs the trials of the fix search, a bounded number of events at a time.

#include "raft/verify/fuzz/fix_search.h"

#include <algorithm>
#include <array>

#include "raft/sim/cluster/print.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::verify {

namespace {

bool HasSlowObstacle(const sim::WhyNotResult& analysis) {
    using enum sim::Obstacle::Kind;
    return std::ranges::any_of(
        std::array{kSlowDisk, kSnapshotLoop, kSnapshot, kOutdatedConfiguration, kLogRepair},
        [&](sim::Obstacle::Kind kind) { return analysis.Find(kind) != nullptr; });
}

// Returns the entry of `server` at `index`, if it has one.
std::optional<EntryId> EntryAt(const sim::Cluster& cluster, NodeId server, Index index) {
    const auto term = cluster.server(server).node().log().TermAt(index);
    return term ? std::optional(EntryId{*term, index}) : std::nullopt;
}

// Returns trials that crash or restart the leader and the servers named by obstacles, and that
// transfer leadership to each voter.
std::vector<std::vector<sim::Command>> OperatorActions(const sim::Cluster& cluster,
                                                       const sim::WhyNotResult& analysis) {
    // A new leader's no-op would fill a missing index, which is not what was asked for.
    if (analysis.Find(sim::Obstacle::Kind::kNoEntry) != nullptr) return {};
    const auto leader = sim::RunningLeader(cluster);
    std::vector<NodeId> suspects;
    if (leader) suspects.push_back(*leader);
    for (const sim::Precondition& precondition : analysis.preconditions) {
        for (const sim::Obstacle& obstacle : precondition.obstacles) {
            if (cluster.Has(obstacle.server) && std::ranges::count(suspects, obstacle.server) == 0)
                suspects.push_back(obstacle.server);
        }
    }
    std::vector<std::vector<sim::Command>> actions;
    if (leader) {
        for (const NodeId id : cluster.server(*leader).node().configuration().voters) {
            if (id != *leader) actions.push_back({sim::TransferLeadershipCommand{id}});
        }
    }
    for (const NodeId id : suspects) {
        actions.push_back({sim::Crash{id}});
        actions.push_back({sim::Crash{id}, sim::Restart{id}});
    }
    return actions;
}

}  // namespace

std::string SuggestedFix::Text() const {
    std::string text;
    for (const sim::Command& action : actions)
        text += (text.empty() ? "" : "; ") + sim::Print(action);
    return actions.empty() ? "run " + sim::PrintDuration(time_to_goal) : text;
}

FixSearch::FixSearch(const sim::Cluster& cluster, const sim::Goal& goal,
                     const sim::WhyNotResult& analysis)
    : initial_cluster_(cluster),
      goal_(goal),
      time_limit_(std::clamp(
          2 * (sim::StableLeaderDuration(cluster) + cluster.options().node.suspicion_delay),
          10 * kSecond, sim::kMaxDuration)),
      operator_trials_(OperatorActions(cluster, analysis)),
      may_be_slow_(HasSlowObstacle(analysis)),
      trial_cluster_({.voter_count = 1}),
      goal_watch_(cluster, goal) {
    initial_cluster_.ClearEvents();
    initial_cluster_.SetRecording(false);
    for (const sim::Precondition& precondition : analysis.preconditions) {
        for (const sim::Obstacle& obstacle : precondition.obstacles) {
            for (const sim::Command& repair : obstacle.repair_commands) {
                // Three entries that are missing need the same write three times.
                if (std::ranges::count(repairs_, repair) <
                    std::ranges::count(obstacle.repair_commands, repair))
                    repairs_.push_back(repair);
            }
        }
    }
    analysis_repair_count_ = repairs_.size();
    if (cluster.network().has_cuts()) repairs_.emplace_back(sim::Heal{});
    const NodeId transferee = goal.kind == sim::Goal::Kind::kLeader ? goal.server
                              : goal.kind == sim::Goal::Kind::kVote ? goal.candidate
                                                                    : NodeId{};
    if (analysis.Find(sim::Obstacle::Kind::kRefuses) != nullptr) rejected_candidate_ = transferee;
    // Leadership can be transferred only once there is a leader and the target is back.
    const Micros transfer_at = cluster.now() + 4 * cluster.options().node.MaxTimeToElection();
    if (transferee != NodeId{})
        repairs_.emplace_back(sim::At{transfer_at - transfer_at % kMillisecond,
                                      sim::TransferLeadershipCommand{transferee}});
    const bool is_about_index =
        goal.kind == sim::Goal::Kind::kCommit || goal.kind == sim::Goal::Kind::kApplied;
    if (is_about_index && !analysis.preconditions.empty()) {
        entry_superseded_ = analysis.Find(sim::Obstacle::Kind::kSuperseded) != nullptr;
        goal_entry_ = EntryAt(cluster, goal.server, goal.index);
        is_own_entry_ = goal_entry_.has_value();
        const bool uncommitted =
            goal.index > cluster.simulation().safety_monitor.committed_log().last_index();
        if (const auto leader = sim::RunningLeader(cluster);
            leader && uncommitted && !is_own_entry_)
            goal_entry_ = EntryAt(cluster, *leader, goal.index);
    }
    if (analysis.preconditions.empty() || cluster.is_read_only()) phase_ = Phase::kOver;
    Try({});
}

void FixSearch::Try(const std::vector<sim::Command>& actions) {
    trial_cluster_ = initial_cluster_;
    trial_actions_.clear();
    for (const sim::Command& action : actions) {
        if (trial_cluster_.Do(action).ok()) trial_actions_.push_back(action);
    }
    trial_is_repeat_ = std::ranges::count(tried_, trial_actions_) > 0;
    if (!trial_is_repeat_) tried_.push_back(trial_actions_);
    candidate_log_changed_ = false;
    goal_watch_ = sim::GoalWatch(trial_cluster_, goal_);
    events_spent_ += 20 * initial_cluster_.servers().size() +
                     initial_cluster_.requests().size();  // What a copy costs.
}

void FixSearch::RunSlice(std::int64_t event_budget) {
    for (const sim::EventId event_limit = events_spent_ + static_cast<sim::EventId>(event_budget);
         !done() && events_spent_ < event_limit;) {
        StepTrial();
        if (events_spent_ >= kEventsMax) phase_ = Phase::kOver;
    }
    if (done())
        std::ranges::stable_sort(fixes_, {},
                                 [](const SuggestedFix& fix) { return fix.actions.size(); });
}

void FixSearch::StepTrial() {
    if (trial_is_repeat_) return AfterTrial(false);
    const auto due = trial_cluster_.NextDue();
    // `run` does everything that is due at its last instant, so the goal must outlast that.
    const bool reached = due != trial_cluster_.now() && goal_watch_.Reached(trial_cluster_);
    if (reached && !trial_cluster_.TakeFailure().ok()) {
        // A scheduled action was refused, which would stop the user's `run` with an error.
        std::vector<sim::Command> actions = trial_actions_;
        if (std::erase_if(actions, [](const sim::Command& one) { return one.Is<sim::At>(); }) > 0)
            return Try(actions);
    }
    if (reached || !due || *due > initial_cluster_.now() + time_limit_) {
        const bool is_unsafe = trial_cluster_.simulation().safety_monitor.violation_count() >
                               initial_cluster_.simulation().safety_monitor.violation_count();
        // Waiting is always an answer to a question about an empty slot.
        const bool replaced_entry = reached && !entry_superseded_ &&
                                    (is_own_entry_ || !trial_actions_.empty()) && ReplacedEntry();
        entry_replaced_ |= replaced_entry;
        return AfterTrial(reached && !replaced_entry && (trial_actions_.empty() || !is_unsafe));
    }
    const sim::EventId previous_event = trial_cluster_.last_event();
    trial_cluster_.StepEvent();
    events_spent_ += 1 + trial_cluster_.last_event() - previous_event;
    if (rejected_candidate_ == NodeId{}) return;
    const Node& candidate = trial_cluster_.server(rejected_candidate_).node();
    candidate_log_changed_ |=
        candidate.leading() == nullptr &&
        candidate.log().last() != initial_cluster_.server(rejected_candidate_).node().log().last();
}

bool FixSearch::ReplacedEntry() const {
    if (!goal_entry_) return false;
    auto term = trial_cluster_.server(goal_.server).node().log().TermAt(goal_entry_->index);
    if (!term)
        term =
            trial_cluster_.simulation().safety_monitor.committed_log().TermAt(goal_entry_->index);
    return term && *term != goal_entry_->term;
}

void FixSearch::AfterTrial(bool goal_reached) {
    if (goal_reached) {
        Keep({trial_actions_, trial_cluster_.now() - initial_cluster_.now(),
              candidate_log_changed_ || (entry_superseded_ && ReplacedEntry())});
    }
    if (!TryNext(goal_reached)) phase_ = Phase::kOver;
}

void FixSearch::Keep(SuggestedFix fix) {
    if (phase_ == Phase::kFewer) fixes_.pop_back();
    // Once waiting works, only what is much faster is of interest.
    if (phase_ == Phase::kWaiting) time_limit_ = fix.time_to_goal / 2;
    // Skip duplicates: all leadership transfers count as one fix, and so do supersets of a known
    // fix.
    const bool is_known = std::ranges::any_of(fixes_, [&](const SuggestedFix& other) {
        if (other.actions.empty() || fix.actions.empty()) return other.actions == fix.actions;
        if (other.actions.back().Is<sim::TransferLeadershipCommand>() &&
            fix.actions.back().Is<sim::TransferLeadershipCommand>())
            return true;
        return std::ranges::all_of(other.actions, [&](const sim::Command& action) {
            return std::ranges::count(fix.actions, action) > 0;
        });
    });
    if (!is_known) fixes_.push_back(std::move(fix));
}

bool FixSearch::TryNext(bool goal_reached) {
    constexpr std::size_t kFixesMax = 4;
    const bool has_action_fix = !fixes_.empty() && !fixes_.back().actions.empty();
    if (phase_ == Phase::kWaiting) {
        if (goal_reached && !may_be_slow_) return false;
        phase_ = Phase::kAlone;
    }
    if (phase_ == Phase::kAlone) {
        const bool has_more_repairs =
            next_index_ < (has_action_fix ? analysis_repair_count_ : repairs_.size()) &&
            fixes_.size() < kFixesMax;
        if (has_more_repairs || !has_action_fix) {
            if (!has_more_repairs) phase_ = Phase::kTogether;
            Try(has_more_repairs ? std::vector{repairs_[next_index_++]} : repairs_);
            return true;
        }
    }
    if (phase_ == Phase::kTogether && goal_reached) {
        phase_ = Phase::kFewer;
        next_index_ = trial_actions_.size();
    }
    if (phase_ == Phase::kFewer && next_index_ > 0 && fixes_.back().actions.size() > 1) {
        std::vector<sim::Command> fewer_actions = fixes_.back().actions;
        next_index_ = std::min(next_index_, fewer_actions.size()) - 1;
        fewer_actions.erase(fewer_actions.begin() + static_cast<std::ptrdiff_t>(next_index_));
        Try(fewer_actions);
        return true;
    }
    if (phase_ != Phase::kOperator) next_index_ = 0;
    phase_ = Phase::kOperator;
    if (next_index_ == operator_trials_.size() || fixes_.size() >= kFixesMax) return false;
    Try(operator_trials_[next_index_++]);
    return true;
}

LocalizedText FixSearch::DescribeFailure() const {
    LocalizedText outcome = _("No fix was found.");
    if (entry_replaced_) {
        outcome =
            _("No fix was found that commits this entry, although the index can be committed "
              "with another one.");
    }
    if (events_spent_ >= kEventsMax) outcome = _("The search reached its limit and found no fix.");
    std::string trials;
    for (const std::vector<sim::Command>& actions : tried_)
        trials += (trials.empty() ? "" : " | ") + SuggestedFix{actions, time_limit_}.Text();
    return FormatText(_("{outcome} Tried for up to {time} each: {trials}"),
                      {{"outcome", outcome},
                       {"time", sim::PrintDuration(time_limit_)},
                       {"trials", LocalizedText(trials)}});
}

LocalizedText FixSearch::Summary() const {
    if (initial_cluster_.imported_trace())
        return _("Fixes cannot be simulated on an imported trace.");
    if (!done()) return kSearchingForFixesText;
    if (fixes_.empty()) return DescribeFailure();
    if (std::ranges::all_of(fixes_, &SuggestedFix::is_indirect)) {
        return FormatText(
            entry_superseded_
                ? _("Each of these commits the index, but with another entry in place of {a}'s:")
                : _("Each of these works, but only after {a}'s log has changed:"),
            {{"a", PrintServer(entry_superseded_ ? goal_.server : rejected_candidate_)}});
    }
    if (fixes_.back().actions.empty()) {
        return may_be_slow_ ? _("Waiting works, and no faster fix was found:")
                            : _("No fix is needed: it will happen if you wait.");
    }
    if (fixes_.front().actions.empty()) return _("Waiting works, but there are faster fixes:");
    if (fixes_.back().actions.size() == 1) return _("One action is enough:");
    return fixes_.size() > 1 ? _("Each of these worked on a copy of the cluster:")
                             : _("These actions work together:");
}

std::string FormatWhyNotResult(const sim::WhyNotResult& analysis, const FixSearch& search,
                               Language language) {
    std::string text = analysis.question.In(language) + "\n";
    if (!analysis.status.ok()) return text + "  " + analysis.status.error().In(language) + "\n";
    if (analysis.goal_reached) return text + "  " + sim::kGoalReachedText.In(language) + "\n";
    if (!analysis.answer.empty()) text += analysis.answer.In(language) + "\n";
    for (const sim::Precondition& precondition : analysis.preconditions) {
        text += (precondition.obstacles.empty() ? "  [x] " : "  [ ] ") +
                precondition.text.In(language) + "\n";
        for (const sim::Obstacle& obstacle : precondition.obstacles)
            text += "      - " + obstacle.text.In(language) + "\n";
        if (precondition.obstacles.empty() || precondition.citation.rule_text.empty()) continue;
        text += std::string("      ") +
                sim::AppendCitation(precondition.citation.rule_text.In(language),
                                    precondition.citation, language) +
                "\n";
    }
    text += std::string(kSuggestedFixesTitle.In(language)) + "\n" + search.Summary().In(language) +
            "\n";
    for (const SuggestedFix& fix : search.fixes()) {
        text += "  " + fix.Text() + "  # " +
                FormatText(kFixDelayText, {{"time", sim::PrintDuration(fix.time_to_goal)}})
                    .In(language) +
                "\n";
    }
    return text;
}

}  // namespace raft::verify
