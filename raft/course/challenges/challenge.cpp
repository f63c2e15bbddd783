// Reads a challenge from its script, and compares commands and logs with it.

#include "raft/course/challenges/challenge.h"

#include <algorithm>

#include "raft/course/lessons/task_rules.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/command_table.h"

namespace raft::course {

static GoalTable TableOf(const sim::Condition& condition) {
    GoalTable table;
    for (const sim::Predicate& predicate : condition.predicates) {
        if (predicate.kind == sim::Predicate::Kind::kLog && !predicate.negated)
            table.push_back(predicate);
    }
    std::ranges::stable_sort(table, {}, &sim::Predicate::server);
    return table;
}

std::optional<Challenge> ReadChallenge(const sim::Script& script) {
    if (std::ranges::none_of(script.lines, &sim::Command::Is<sim::ChallengeGoal>,
                             &sim::Script::Line::command))
        return std::nullopt;
    Challenge challenge;
    std::vector<Challenge::Goal>& goals = challenge.goals;
    std::vector<std::string>& keywords = challenge.allowed_keywords;
    for (const sim::Script::Line& line : script.lines) {
        if (const auto* const goal = line.command.As<sim::ChallengeGoal>()) {
            goals.push_back({goal->text, goal->condition, TableOf(goal->condition)});
            for (const std::string& word : goal->allowed_keywords)
                keywords.emplace_back(sim::FindCommand(word)->keyword);
        } else if (goals.empty()) {
            challenge.start.lines.push_back(line);
        } else if (const auto* const hint = line.command.As<sim::Hint>()) {
            goals.back().hints.push_back(hint->text);
        } else if (const auto* const failure = line.command.As<sim::TaskFailure>()) {
            goals.back().failures.push_back(*failure);
        } else {
            goals.back().feedback = line.command.As<sim::EndOfTask>()->feedback;
        }
    }
    if (keywords.empty()) {
        keywords = {"timeout",   "put", "crash", "restart", "isolate",
                    "partition", "cut", "heal",  "drop",    "delay"};
    }
    // A history cancels a scheduled command that would fail.
    keywords.emplace_back("cancel");
    return challenge;
}

bool IsCrashWithinInput(const sim::Command& command) {
    const auto* const crash = Unscheduled(command).As<sim::Crash>();
    return crash != nullptr && (crash->stage || crash->torn);
}

bool Challenge::Allows(std::string_view keyword) const {
    return std::ranges::count(allowed_keywords, keyword) > 0;
}

bool Challenge::HasSameGoals(const Challenge& other) const {
    return std::ranges::equal(goals, other.goals, {}, &Goal::condition, &Goal::condition);
}

std::string Challenge::ForbiddenPartOf(const sim::Command& command) const {
    if (IsCrashWithinInput(command) && !Allows("disk")) return Print(command);
    return ForbiddenKeywordOf(command, allowed_keywords);
}

bool MatchesRow(const sim::Cluster& cluster, const sim::Predicate& row) {
    // The predicate alone ignores the entries that a snapshot has replaced.
    return cluster.Holds(row) && cluster.server(row.server).node().log().base().index == 0;
}

bool MatchesTable(const sim::Cluster& cluster, const GoalTable& table) {
    return std::ranges::all_of(table, [&](const auto& row) { return MatchesRow(cluster, row); });
}

}  // namespace raft::course
