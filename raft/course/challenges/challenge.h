// `Challenge`: a start, and the goals that the student must reach from there, in order.
//
// A script is a challenge if it has a `goal` line. It is played like the sandbox, but only with the
// commands that it allows. `ChallengeJudge` says how far a run has come.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/script.h"

namespace raft::course {

// The `log` predicates of a goal, by server. Each is the whole log of its server, from index 1.
using GoalTable = std::vector<sim::Predicate>;

struct Challenge {
    struct Goal {
        LocalizedText text{};
        sim::Condition condition{};
        GoalTable table{};  // Empty if the condition names no log.
        std::vector<LocalizedText> hints{};
        std::vector<sim::TaskFailure> failures{};
        LocalizedText feedback{};  // What reaching it has shown; may be empty.
    };

    sim::Script start{};
    std::vector<Goal> goals{};  // Not empty.
    std::vector<std::string> allowed_keywords{};
    std::string taught_in_lesson{};  // The number of the lesson that helps; may be empty.
    // Names a built-in challenge, or else contains the script. Empty if that is too long.
    std::string link{};

    [[nodiscard]] bool Allows(std::string_view keyword) const;
    // Compares only the conditions, since an author may reword a challenge.
    [[nodiscard]] bool HasSameGoals(const Challenge& other) const;
    // Returns what `command` uses although it is not allowed, such as "snapshot", or "".
    [[nodiscard]] std::string ForbiddenPartOf(const sim::Command& command) const;
};

// Returns nullopt if `script` has no goal. REQUIRES: `ParseScript` has returned it.
[[nodiscard]] std::optional<Challenge> ReadChallenge(const sim::Script& script);

// Such a crash counts as a disk fault: it can shorten a log, which no rule of Raft does.
[[nodiscard]] bool IsCrashWithinInput(const sim::Command& command);

[[nodiscard]] bool MatchesRow(const sim::Cluster& cluster, const sim::Predicate& row);
[[nodiscard]] bool MatchesTable(const sim::Cluster& cluster, const GoalTable& table);

}  // namespace raft::course
