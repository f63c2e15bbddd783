// `ChallengeJudge`: how far a run has come in a challenge.
//
// The window and the marking of submissions both ask it, so they agree. It takes nothing from the
// run but the actions on the path to its cursor, and replays these one event at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "raft/course/challenges/challenge.h"
#include "raft/course/challenges/out_of_reach.h"
#include "raft/course/lessons/task_rules.h"
#include "raft/sim/history/history.h"

namespace raft::course {

// The state of an attempt at one moment.
struct Standing {
    enum class State : std::uint8_t {
        kOpen,
        kSolved,
        kLost,        // A `fail` condition has held, or the table is out of reach.
        kOtherStart,  // The run has not passed through the start, or not yet.
        kForbidden,   // It has an action that the challenge does not allow.
    };

    State state = State::kOpen;
    std::size_t met_goal_count = 0;  // A goal that was met stays met.
    std::size_t action_count = 0;    // Of the student, up to the cursor or the end of the attempt.
    DeadEnd dead_end{};              // Its reason explains each of the last three states.
    LocalizedText shortfall{};       // For `kOpen`: what is missing, such as "S2's log is [1]".
};

class ChallengeJudge {
  public:
    // Runs the start of `challenge`.
    explicit ChallengeJudge(std::shared_ptr<const Challenge> challenge);

    [[nodiscard]] const Challenge& challenge() const { return *challenge_; }
    // The line of the start that has failed, if any. No run then passes through the start.
    [[nodiscard]] const LocalizedText& start_error() const { return start_error_; }

    // Returns the end of the start, if the path to the cursor passes through it.
    [[nodiscard]] std::optional<sim::Position> StartIn(const sim::History& history) const;
    // Returns why the student may not give `command` at the cursor; empty if they may.
    [[nodiscard]] LocalizedText WhyRefused(const sim::Command& command,
                                           const sim::History& history) const;

    // Returns the standing at the cursor, which is valid until the next call. It replays only what
    // it has not seen, unless the cursor is on another path.
    const Standing& Judge(sim::History& history);
    // Returns the last action before which it would have been safe to wait, if there is one.
    // REQUIRES: the last `Judge` was for this cursor, and has returned `kLost`.
    [[nodiscard]] std::optional<sim::HistoryAction> FindMistake(sim::History& history) const;

  private:
    // The longest part of one path that has been replayed.
    struct Replay {
        sim::Position start{};
        sim::Cluster cluster;
        sim::Position position{};
        std::vector<sim::HistoryAction> actions{};  // Since `start`.
        TaskWatch watch;                            // Of the current goal.
        // The table holds but would not last, which only an action can change.
        bool is_fleeting = false;
        // Each change of the standing, without its `shortfall`, and where it has happened.
        std::vector<std::pair<sim::Position, Standing>> standings{};

        [[nodiscard]] const Standing& standing() const { return standings.back().second; }
    };
    using Actions = std::span<const sim::HistoryAction* const>;

    [[nodiscard]] LocalizedText WhyNotBegun() const;
    [[nodiscard]] TaskWatch WatchFor(std::size_t goal_index, const sim::Cluster& cluster) const;
    // Returns whether the path with `actions` to `cursor` is a part of `replay_`, or continues it.
    [[nodiscard]] bool FollowsReplay(Actions actions, const sim::Position& cursor) const;
    void ReplayTo(const sim::Position& target);
    void ReplayAction(const sim::HistoryAction& action);
    // Checks the goals in the state that the replay has reached.
    void CheckGoals();
    [[nodiscard]] std::optional<DeadEnd> FindDeadEnd(const sim::Cluster& cluster,
                                                     const TaskWatch::Outcome& outcome,
                                                     std::size_t goal_index) const;

    std::shared_ptr<const Challenge> challenge_;
    LocalizedText start_error_{};
    std::shared_ptr<const sim::Cluster> initial_cluster_{};
    std::vector<sim::HistoryAction> start_actions_{};  // Those that change the cluster.
    sim::Position end_of_start_{};
    bool can_prove_ = false;  // See `CanProveOutOfReach`.

    std::optional<Replay> replay_{};
    Standing standing_{};
};

}  // namespace raft::course
