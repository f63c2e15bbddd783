// Writes and parses the homework lines of a session file.

#include "raft/course/homework.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace raft::course {

namespace {

constexpr std::string_view kHomeworkPrefix = "# homework: ";
constexpr std::string_view kSideRunSuffix = " freely";
constexpr std::string_view kRestartCountPrefix = "# restarts: ";
constexpr std::string_view kAnswerPrefix = "# answered: ";
constexpr std::string_view kTaskCommandPrefix = "# did: ";
constexpr std::string_view kPendingCommandPrefix = "# here: ";
constexpr std::string_view kAttemptPrefix = "# attempt: ";
constexpr std::string_view kAttemptCommandPrefix = "# tried: ";
constexpr std::string_view kLessonLinePrefix = "# text:";

std::string Hex(std::uint64_t number) {
    std::array<char, 16> digits{};
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), number, 16).ptr;
    const std::string text(digits.data(), end);
    return std::string(digits.size() - text.size(), '0') + text;
}

void ParseSessionIdAndPage(std::string_view text, Homework& homework) {
    const std::string_view number = TakeUpTo(text, ' ');
    std::from_chars(number.data(), number.data() + number.size(), homework.session_id, 16);
    homework.page = sim::ParseExactNumber<std::size_t>(TakeUpTo(text, ' ')).value_or(1);
    homework.in_side_run = !text.empty();
}

void ParseAnswerRecord(std::string_view text, Homework& homework) {
    AnswerRecord answer;
    const std::string_view line = TakeUpTo(text, ' ');
    const std::size_t dot = std::min(line.find('.'), line.size());
    answer.script_line_index = sim::ParseExactNumber<std::size_t>(line.substr(0, dot)).value_or(0);
    if (dot < line.size()) {
        answer.subject_message_id =
            sim::ParseExactNumber<std::uint64_t>(line.substr(dot + 1)).value_or(0);
    }
    answer.is_correct = TakeUpTo(text, ' ') == "right";
    answer.choice_index = sim::ParseExactNumber<std::size_t>(TakeUpTo(text, ' '));
    answer.prompt = LocalizedText(std::string(text));
    homework.answers.push_back(std::move(answer));
}

}  // namespace

const AnswerRecord* FirstAnswerTo(const AnswerRecord& item, std::span<const AnswerRecord> answers) {
    const auto found = std::ranges::find_if(
        answers, [&](const AnswerRecord& answer) { return answer.IsSameItem(item); });
    return found == answers.end() ? nullptr : &*found;
}

// A line has the lesson's hash, the session id, the number of answers and that of restarts.
std::size_t CountRestarts(const Homework& homework, std::size_t answer_count,
                          std::vector<std::string>& attempt_lines) {
    constexpr std::size_t kLessonsMax = 500;
    const std::string prefix = Hex(Fnv1a(homework.lesson_text)) + " ";
    const std::string session_id = Hex(homework.session_id);
    const auto line = std::ranges::find_if(
        attempt_lines, [&](const std::string& each) { return each.starts_with(prefix); });
    std::size_t restart_count = homework.restart_count;
    if (line != attempt_lines.end()) {
        std::string_view fields = std::string_view(*line).substr(prefix.size());
        const bool is_same_session = TakeUpTo(fields, ' ') == session_id;
        const std::size_t last_answer_count =
            sim::ParseExactNumber<std::size_t>(TakeUpTo(fields, ' ')).value_or(0);
        restart_count =
            std::max(restart_count, sim::ParseExactNumber<std::size_t>(fields).value_or(0));
        if (!is_same_session && answer_count == 0) return restart_count;
        if (!is_same_session || answer_count < last_answer_count) restart_count += 1;
        attempt_lines.erase(line);
    } else if (answer_count == 0) {
        return restart_count;
    }
    attempt_lines.push_back(prefix + session_id + " " + std::to_string(answer_count) + " " +
                            std::to_string(restart_count));
    if (attempt_lines.size() > kLessonsMax) attempt_lines.erase(attempt_lines.begin());
    return restart_count;
}

std::string NormalizeLineEndings(std::string_view text) {
    std::string plain;
    plain.reserve(text.size() + 1);
    for (const char c : text) {
        if (c != '\r') plain += c;
    }
    if (!plain.ends_with('\n')) plain += '\n';
    return plain;
}

void AppendHomework(std::string& text, const Homework& homework) {
    const auto add = [&](std::string_view prefix, std::string_view line) {
        text.append(prefix);
        for (const char c : line) text += c == '\n' || c == '\r' ? ' ' : c;
        text += '\n';
    };
    add(kHomeworkPrefix, Hex(homework.session_id) + " " + std::to_string(homework.page) +
                             std::string(homework.in_side_run ? kSideRunSuffix : ""));
    if (homework.restart_count > 0)
        add(kRestartCountPrefix, std::to_string(homework.restart_count));
    for (const AnswerRecord& answer : homework.answers) {
        const std::string message_suffix =
            answer.subject_message_id > 0 ? "." + std::to_string(answer.subject_message_id) : "";
        add(kAnswerPrefix, std::to_string(answer.script_line_index) + message_suffix +
                               (answer.is_correct ? " right " : " wrong ") +
                               (answer.choice_index ? std::to_string(*answer.choice_index) : "-") +
                               " " + answer.prompt.english());
        for (const std::string& line : answer.commands) add(kTaskCommandPrefix, line);
    }
    for (const std::string& line : homework.pending_commands) add(kPendingCommandPrefix, line);
    for (const TaskAttempt& attempt : homework.task_attempts) {
        add(kAttemptPrefix,
            std::to_string(attempt.script_line_index) + " " + std::to_string(attempt.action_count));
        for (const std::string& line : attempt.commands) add(kAttemptCommandPrefix, line);
    }
    for (std::string_view lesson = homework.lesson_text; !lesson.empty();) {
        const std::size_t end = std::min(lesson.find('\n'), lesson.size() - 1);
        // Avoid trailing spaces, which some programs strip.
        add(kLessonLinePrefix, (end > 0 ? " " : "") + std::string(lesson.substr(0, end)));
        lesson.remove_prefix(end + 1);
    }
}

bool ParseHomeworkLine(std::string_view line, Homework& homework) {
    const auto consume = [&](std::string_view prefix) {
        const bool matches = line.starts_with(prefix);
        if (matches) line.remove_prefix(prefix.size());
        return matches;
    };
    if (consume(kLessonLinePrefix)) {
        homework.lesson_text.append(line.substr(line.empty() ? 0 : 1)).append("\n");
    } else if (consume(kTaskCommandPrefix)) {
        if (!homework.answers.empty()) homework.answers.back().commands.emplace_back(line);
    } else if (consume(kPendingCommandPrefix)) {
        homework.pending_commands.emplace_back(line);
    } else if (consume(kAttemptPrefix)) {
        TaskAttempt& attempt = homework.task_attempts.emplace_back();
        attempt.script_line_index =
            sim::ParseExactNumber<std::size_t>(TakeUpTo(line, ' ')).value_or(0);
        attempt.action_count = sim::ParseExactNumber<std::size_t>(line).value_or(0);
    } else if (consume(kAttemptCommandPrefix)) {
        if (!homework.task_attempts.empty())
            homework.task_attempts.back().commands.emplace_back(line);
    } else if (consume(kAnswerPrefix)) {
        ParseAnswerRecord(line, homework);
    } else if (consume(kHomeworkPrefix)) {
        ParseSessionIdAndPage(line, homework);
    } else if (consume(kRestartCountPrefix)) {
        homework.restart_count = sim::ParseExactNumber<std::size_t>(line).value_or(0);
    } else {
        return false;
    }
    return true;
}

}  // namespace raft::course
