// Runs the trials of the fix search, a bounded number of events at a time.

#include "raft/verify/fuzz/fix_search.h"

#include <algorithm>

#include "raft/sim/cluster/print.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::verify {

namespace {

// Returns the text of an obstacle that makes waiting slow, or empty text.
LocalizedText CauseOfDelay(const sim::WhyNotResult& analysis) {
    using enum sim::Obstacle::Kind;
    for (const auto kind :
         {kSlowDisk, kSnapshotLoop, kSnapshot, kOutdatedConfiguration, kLogRepair}) {
        if (const sim::Obstacle* const obstacle = analysis.Find(kind)) return obstacle->text;
    }
    return {};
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
    return actions.empty() ? "run " + sim::PrintDuration(after) : text;
}

FixSearch::FixSearch(const sim::Cluster& cluster, const sim::Goal& goal,
                     const sim::WhyNotResult& analysis)
    : start_(cluster),
      goal_(goal),
      time_limit_(std::clamp(
          2 * (sim::StableLeaderDuration(cluster) + cluster.options().node.suspect_after),
          10 * kSecond, sim::kMaxDuration)),
      operator_trials_(OperatorActions(cluster, analysis)),
      delay_(CauseOfDelay(analysis)),
      trial_({.voters = 1}),
      watch_(cluster, goal) {
    start_.ClearEvents();
    start_.SetRecording(false);
    for (const sim::Precondition& precondition : analysis.preconditions) {
        for (const sim::Obstacle& obstacle : precondition.obstacles) {
            for (const sim::Command& repair : obstacle.repairs) {
                // Three entries that are missing need the same write three times.
                if (std::ranges::count(repairs_, repair) <
                    std::ranges::count(obstacle.repairs, repair))
                    repairs_.push_back(repair);
            }
        }
    }
    analysis_repairs_ = repairs_.size();
    if (!cluster.network().cuts().empty()) repairs_.emplace_back(sim::Heal{});
    const NodeId transferee = goal.kind == sim::Goal::Kind::kLeader ? goal.server
                              : goal.kind == sim::Goal::Kind::kVote ? goal.candidate
                                                                    : NodeId{};
    // Leadership can be transferred only once there is a leader and the target is back.
    const Micros later = cluster.now() + 4 * cluster.options().node.LongestWait();
    if (transferee != NodeId{})
        repairs_.emplace_back(
            sim::At{later - later % kMillisecond, sim::TransferLeadershipCommand{transferee}});
    const bool about_index =
        goal.kind == sim::Goal::Kind::kCommit || goal.kind == sim::Goal::Kind::kApplied;
    if (about_index && !analysis.preconditions.empty()) {
        superseded_ = analysis.Find(sim::Obstacle::Kind::kSuperseded) != nullptr;
        entry_ = EntryAt(cluster, goal.server, goal.index);
        own_entry_ = entry_.has_value();
        const bool uncommitted = goal.index > cluster.simulation().safety.committed().last_index();
        if (const auto leader = sim::RunningLeader(cluster); leader && uncommitted && !own_entry_)
            entry_ = EntryAt(cluster, *leader, goal.index);
    }
    if (analysis.preconditions.empty() || cluster.recorded() || superseded_) phase_ = Phase::kOver;
    Try({});
}

void FixSearch::Try(const std::vector<sim::Command>& actions) {
    trial_ = start_;
    tried_.clear();
    for (const sim::Command& action : actions) {
        if (trial_.Do(action).ok()) tried_.push_back(action);
    }
    watch_ = sim::GoalWatch(trial_, goal_);
    events_spent_ += 20 * start_.servers().size() + start_.requests().size();  // What a copy costs.
}

void FixSearch::RunSlice(std::int64_t events) {
    for (const sim::EventId last = events_spent_ + static_cast<sim::EventId>(events);
         !done() && events_spent_ < last;) {
        const auto due = trial_.NextDue();
        // `run` does everything that is due at its last instant, so the goal must outlast that.
        const bool reached = due != trial_.now() && watch_.Reached(trial_);
        if (reached || !due || *due > start_.now() + time_limit_) {
            const bool unsafe = trial_.violations().size() > start_.violations().size();
            // Waiting is always an answer to a question about an empty slot.
            const bool replaced = reached && (own_entry_ || !tried_.empty()) && ReplacedEntry();
            replaced_ |= replaced;
            AfterTrial(reached && !replaced && (tried_.empty() || !unsafe));
        } else {
            const sim::EventId before = trial_.last_event();
            trial_.StepEvent();
            events_spent_ += 1 + trial_.last_event() - before;
        }
        if (events_spent_ >= kEventsMax) phase_ = Phase::kOver;
    }
}

bool FixSearch::ReplacedEntry() const {
    if (!entry_) return false;
    auto term = trial_.server(goal_.server).node().log().TermAt(entry_->index);
    if (!term) term = trial_.simulation().safety.committed().TermAt(entry_->index);
    return term && *term != entry_->term;
}

void FixSearch::AfterTrial(bool reached) {
    if (reached) Keep({tried_, trial_.now() - start_.now()});
    if (TryNext(reached)) return;
    phase_ = Phase::kOver;
    std::ranges::stable_sort(found_, {},
                             [](const SuggestedFix& fix) { return fix.actions.size(); });
}

void FixSearch::Keep(SuggestedFix fix) {
    if (phase_ == Phase::kFewer) found_.pop_back();
    // Once waiting works, only what is much faster is of interest.
    if (phase_ == Phase::kWaiting) time_limit_ = fix.after / 2;
    // Skip duplicates: all leadership transfers count as one fix, and so do supersets of a known
    // fix.
    const bool known = std::ranges::any_of(found_, [&](const SuggestedFix& other) {
        if (other.actions.empty() || fix.actions.empty()) return other.actions == fix.actions;
        if (other.actions.back().Is<sim::TransferLeadershipCommand>() &&
            fix.actions.back().Is<sim::TransferLeadershipCommand>())
            return true;
        return std::ranges::all_of(other.actions, [&](const sim::Command& action) {
            return std::ranges::count(fix.actions, action) > 0;
        });
    });
    if (!known) found_.push_back(std::move(fix));
}

bool FixSearch::TryNext(bool reached) {
    constexpr std::size_t kEnough = 4;
    const bool helped = !found_.empty() && !found_.back().actions.empty();
    if (phase_ == Phase::kWaiting) {
        if (reached && delay_.empty()) return false;
        phase_ = Phase::kAlone;
    }
    if (phase_ == Phase::kAlone) {
        const bool more =
            next_ < (helped ? analysis_repairs_ : repairs_.size()) && found_.size() < kEnough;
        if (more || !helped) {
            if (!more) phase_ = Phase::kTogether;
            Try(more ? std::vector{repairs_[next_++]} : repairs_);
            return true;
        }
    }
    if (phase_ == Phase::kTogether && reached) {
        phase_ = Phase::kFewer;
        next_ = tried_.size();
    }
    if (phase_ == Phase::kFewer && next_ > 0 && found_.back().actions.size() > 1) {
        std::vector<sim::Command> fewer = found_.back().actions;
        next_ = std::min(next_, fewer.size()) - 1;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(next_));
        Try(fewer);
        return true;
    }
    if (phase_ != Phase::kOperator) next_ = 0;
    phase_ = Phase::kOperator;
    if (next_ == operator_trials_.size() || found_.size() >= kEnough) return false;
    Try(operator_trials_[next_++]);
    return true;
}

LocalizedText FixSearch::Summary() const {
    const FormatArg time{"time", sim::PrintDuration(time_limit_)};
    if (start_.recorded()) return _("Fixes cannot be simulated on an imported trace.");
    if (!done()) return kSearchingForFixesText;
    if (superseded_) return _("No fix exists: this entry can never be committed.");
    if (found_.empty() && events_spent_ >= kEventsMax)
        return _("This cluster is too busy to simulate all possible fixes.");
    if (found_.empty() && replaced_) {
        return _(
            "None of the fixes that were tried commits this entry. The index is reached only "
            "after another entry has replaced it.");
    }
    if (found_.empty())
        return FormatText(_("None of the fixes that were tried worked within {time}."), {time});
    if (found_.back().actions.empty() && !delay_.empty()) {
        return FormatText(_("Waiting works, but this delays it: {cause}"), {{"cause", delay_}});
    }
    if (found_.back().actions.empty()) return _("No fix is needed: it will happen if you wait.");
    if (found_.front().actions.empty()) return _("Waiting works, but there are faster fixes:");
    if (found_.back().actions.size() == 1) return _("One action is enough:");
    if (found_.size() > 1) return _("Each of these worked on a copy of the cluster:");
    return FormatText(
        _("No single action that was tried worked within {time}, but these did together:"), {time});
}

std::string FormatWhyNotResult(const sim::WhyNotResult& analysis, const FixSearch& search,
                               Language language) {
    std::string text = analysis.question.In(language) + "\n";
    if (!analysis.status.ok()) return text + "  " + analysis.status.error().In(language) + "\n";
    if (analysis.reached) return text + "  " + sim::kGoalReachedText.In(language) + "\n";
    for (const sim::Precondition& precondition : analysis.preconditions) {
        text += (precondition.obstacles.empty() ? "  [x] " : "  [ ] ") +
                precondition.text.In(language) + "\n";
        for (const sim::Obstacle& obstacle : precondition.obstacles)
            text += "      - " + obstacle.text.In(language) + "\n";
        if (precondition.obstacles.empty() || precondition.source.rule.empty()) continue;
        text += std::string("      ") +
                sim::AppendCitation(precondition.source.rule.In(language), precondition.source,
                                    language) +
                "\n";
    }
    text += std::string(kSuggestedFixesTitle.In(language)) + "\n" + search.Summary().In(language) +
            "\n";
    for (const SuggestedFix& fix : search.found()) {
        text += "  " + fix.Text() + "  # " +
                FormatText(kFixDelayText, {{"time", sim::PrintDuration(fix.after)}}).In(language) +
                "\n";
    }
    return text;
}

}  // namespace raft::verify
