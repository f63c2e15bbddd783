// A student's answers and actions in a lesson, and their serialization in a session file.
//
// They are stored as comments after the session's branches:
//
//     # homework: 5f3a9c0b12de4477 12     session id, and the student's current page
//     # restarts: 2                       only if the student has started the lesson over
//     # answered: 31 right 1 Who leads?   script line, result, choice (from 0), prompt
//     # answered: 52 right - Crash S1.    a task, followed by its commands:
//     # did: crash S1
//     # here: crash S2                    what leads to the state on screen, in a task
//     # attempt: 70 1                     a task's script line, and the number of actions in:
//     # tried: crash S2
//     # text: say "One."                  the lesson itself, line by line
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"

namespace raft::course {

// The first line of a session file.
inline constexpr std::string_view kSessionFileHeader = "# raftarium session";

// The student's first attempt at a question or task.
struct AnswerRecord {
    // Index of the script line after the question's choices, or the task.
    std::size_t script_line_index = 0;
    std::uint64_t subject_message_id =
        0;                   // The id of the message that a `be` question is about, or 0.
    LocalizedText prompt{};  // Distinguishes several questions at the same line.
    // The index of the choice. nullopt for a task, and if the program showed the answer. Where
    // several could be selected: the first one that was wrongly selected or missed, if any.
    std::optional<std::size_t> choice_index{};
    bool is_correct = false;  // The answer was correct, or the student completed the task.
    // For a completed task: script lines from its start to its completion.
    std::vector<std::string> commands{};

    // Returns whether both records are about the same question or task.
    [[nodiscard]] bool IsSameItem(const AnswerRecord& other) const {
        return script_line_index == other.script_line_index &&
               subject_message_id == other.subject_message_id &&
               prompt.english() == other.prompt.english();
    }
};

// Returns the first of `answers` that is about `item`, or null.
[[nodiscard]] const AnswerRecord* FirstAnswerTo(const AnswerRecord& item,
                                                std::span<const AnswerRecord> answers);

// The student's latest attempt at a task. It does not count for the score, but can be restored
// after a rewind.
struct TaskAttempt {
    std::size_t script_line_index = 0;    // As in `AnswerRecord`.
    std::size_t action_count = 0;         // Among `commands`. The others let time pass.
    std::vector<std::string> commands{};  // From the start of the task.
};

// A student's progress in one lesson.
struct Homework {
    std::string lesson_text{};     // The full script; empty if the session is not a lesson.
    std::uint64_t session_id = 0;  // Random session id; 0 until the student starts.
    std::size_t page = 0;          // The current page; one past the last when finished.
    bool in_side_run = false;      // The student has left that page for a side run.
    std::vector<AnswerRecord> answers{};
    std::vector<std::string> pending_commands{};  // Commands given so far in the current task.
    std::vector<TaskAttempt> task_attempts{};     // At most one for each task.
    std::size_t restart_count = 0;                // See `CountRestarts`.
};

// Returns how often the student has started `homework`'s lesson over, now that its session has
// `answer_count` answers. A restart is an answer in another session than the last one, or a return
// to an earlier state of the same session; opening a lesson without answering is none. The result
// is at least `homework.restart_count`, which may come from another computer.
//
// `attempt_lines` holds the last attempt at each lesson, and is updated. It must be stored outside
// the session, and this function called after every change, for no kind of restart to be missed.
[[nodiscard]] std::size_t CountRestarts(const Homework& homework, std::size_t answer_count,
                                        std::vector<std::string>& attempt_lines);

// Removes carriage returns and ensures a final newline.
[[nodiscard]] std::string NormalizeLineEndings(std::string_view text);

// Appends `homework` to the session file `text`.
void AppendHomework(std::string& text, const Homework& homework);
// Parses one line of a session file into `homework`. Returns false if it is not a homework line.
bool ParseHomeworkLine(std::string_view line, Homework& homework);

}  // namespace raft::course
