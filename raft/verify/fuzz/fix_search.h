// Searches for small sets of actions that reach a goal, by trying them on copies of the cluster.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/base/job.h"
#include "raft/sim/events/why_not.h"

namespace raft::verify {

struct SuggestedFix {
    std::vector<sim::Command> actions{};  // Executed together; empty if waiting is enough.
    Micros time_to_goal = 0;              // The time from then until the goal is reached.
    // The goal was reached only after the candidate's log had changed, or with another entry in
    // place of a lost one.
    bool is_indirect = false;

    // Formats the fix as commands: "heal S1 S4; restart S2", or "run 20ms".
    [[nodiscard]] std::string Text() const;
};

// An incremental search. It tries waiting; then each repair from the why-not analysis alone; then
// all repairs together, removing one at a time while the goal is still reached. Finally it tries
// generic operator actions: crash, restart and leadership transfer. Actions that lead to a safety
// violation, or that replace the entry that the goal is about while it can still be committed, are
// never suggested. The search is incomplete: if it finds nothing, it says what it tried.
class FixSearch : public Job {
  public:
    // REQUIRES: `analysis` is the result of `ExplainWhyNot` for this cluster and goal.
    FixSearch(const sim::Cluster& cluster, const sim::Goal& goal,
              const sim::WhyNotResult& analysis);

    [[nodiscard]] const std::vector<SuggestedFix>& fixes() const { return fixes_; }
    // Returns the sentence shown above the list of fixes.
    [[nodiscard]] LocalizedText Summary() const;

  private:
    enum class Phase : std::uint8_t { kWaiting, kAlone, kTogether, kFewer, kOperator, kOver };
    // Over all trials; takes a second or two.
    static constexpr sim::EventId kEventsMax = 20'000'000;

    [[nodiscard]] bool has_work() const override { return phase_ != Phase::kOver; }
    void RunSlice(std::int64_t event_budget) override;
    // Starts a trial on a fresh copy of the cluster, skipping the actions that it refuses.
    void Try(const std::vector<sim::Command>& actions);
    void StepTrial();
    [[nodiscard]] LocalizedText DescribeFailure() const;
    // Whether the trial, which has reached the goal, committed another entry in place of
    // `goal_entry_`.
    [[nodiscard]] bool ReplacedEntry() const;
    void AfterTrial(
        bool goal_reached);  // Calls `Keep` if `goal_reached`, then continues or ends the search.
    // Discards `fix` if a known fix covers it. In `kFewer`, first removes the previous fix.
    void Keep(SuggestedFix fix);
    // Starts the next trial, in this phase or a later one; false if there is none left.
    bool TryNext(bool goal_reached);

    sim::Cluster initial_cluster_;
    sim::Goal goal_;
    Micros time_limit_;  // Time limit of a trial; half the waiting time once waiting works.
    std::vector<sim::Command> repairs_{};
    // How many of `repairs_` come from the analysis. The rest are drastic or slow fallbacks.
    std::size_t analysis_repair_count_ = 0;
    std::vector<std::vector<sim::Command>> operator_trials_{};  // The trials of kOperator.
    bool may_be_slow_ = false;  // Time removes some obstacle only slowly, such as a snapshot loop.
    // For a goal about an election: the candidate, if a voter rejects it.
    NodeId rejected_candidate_{};
    // For a goal about an index: the uncommitted entry that its server, or else the leader, has
    // there.
    std::optional<EntryId> goal_entry_{};
    bool is_own_entry_ = false;      // `goal_entry_` is in the log of the goal's server.
    bool entry_superseded_ = false;  // That server's entry can never be committed.
    bool entry_replaced_ = false;    // A trial was rejected because it replaced `goal_entry_`.
    Phase phase_ = Phase::kWaiting;
    // Index of the next repair to try alone, or of the action to remove.
    std::size_t next_index_ = 0;
    sim::EventId events_spent_ = 0;
    std::vector<SuggestedFix> fixes_{};
    std::vector<std::vector<sim::Command>> tried_{};  // The actions of each distinct trial.

    sim::Cluster trial_cluster_;
    sim::GoalWatch goal_watch_;
    std::vector<sim::Command> trial_actions_{};
    bool trial_is_repeat_ = false;
    bool candidate_log_changed_ =
        false;  // In this trial, while `rejected_candidate_` did not lead.
};

// Formats the analysis and the fixes for a terminal. REQUIRES: `search.done()`.
[[nodiscard]] std::string FormatWhyNotResult(const sim::WhyNotResult& analysis,
                                             const FixSearch& search, Language language);

inline constexpr MsgId kSuggestedFixesTitle = _("Suggested fixes");
inline constexpr MsgId kSearchingForFixesText = _("Trying fixes on copies of the cluster…");
inline constexpr MsgId kFixDelayText = _("works in {time}");

}  // namespace raft::verify
