// Matches the actions of a history with the lines of a script.

#include "raft/sim/history/recorded_lines.h"

#include <algorithm>

#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/history/history_script.h"

namespace raft::sim {

// A history records a question or a task as a text.
static bool IsRecordedAs(const Command& line, const Command& recorded) {
    const auto* const say = recorded.As<Say>();
    if (say == nullptr) return line == recorded;
    if (const auto* const question = line.As<Question>()) return question->text == say->text;
    if (const auto* const task = line.As<Task>()) return task->text == say->text;
    return line.Is<Say>() && line.As<Say>()->text == say->text;
}

std::vector<RecordedLine> FindRecordedLines(const History& history, BranchId branch,
                                            std::span<const Script::Line> executed) {
    const auto actions = ActionsTo(history, {branch, history.branches()[branch].end_position});
    std::vector<RecordedLine> recorded;
    // Backwards, because the history lacks the lines of earlier clusters.
    auto next = executed.rbegin();
    for (auto action = actions.rbegin(); action != actions.rend(); ++action) {
        const Command& command = (*action)->command;
        // An action may be the user's, and must not be taken for a line of an earlier page.
        const auto found = std::find_if(next, executed.rend(), [&](const Script::Line& line) {
            return IsRecordedAs(line.command, command) ||
                   (!command.Is<Say>() && line.command.Is<Say, Question, Task>());
        });
        if (found == executed.rend() || !IsRecordedAs(found->command, command)) continue;
        next = found + 1;
        recorded.push_back(
            {static_cast<std::size_t>(executed.rend() - next), (*action)->position_after});
    }
    std::ranges::reverse(recorded);
    return recorded;
}

}  // namespace raft::sim
