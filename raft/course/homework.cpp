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

constexpr std::string_view kHomework = "# homework: ";
constexpr std::string_view kInSandbox = " freely";
constexpr std::string_view kName = "# name: ";
constexpr std::string_view kHandedIn = "# handed-in: ";
constexpr std::string_view kAnsweredLine = "# answered: ";
constexpr std::string_view kTaskCommand = "# did: ";
constexpr std::string_view kPendingCommand = "# here: ";
constexpr std::string_view kLessonLine = "# text:";
constexpr std::string_view kChecksum = "# sum: ";

std::string Hex(std::uint64_t number) {
    std::array<char, 16> digits{};
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), number, 16).ptr;
    const std::string text(digits.data(), end);
    return std::string(digits.size() - text.size(), '0') + text;
}

// Ignores carriage returns, so that CRLF conversion does not change the checksum.
std::uint64_t HomeworkChecksum(std::string_view text) {
    std::uint64_t sum = kFnvOffsetBasis;
    while (!text.empty()) sum = Fnv1a(TakeUpTo(text, '\r'), sum);
    return sum;
}

void ParseSessionIdAndPage(std::string_view text, Homework& homework) {
    const std::string_view number = TakeUpTo(text, ' ');
    std::from_chars(number.data(), number.data() + number.size(), homework.session_id, 16);
    homework.page = sim::ParseExactNumber<std::size_t>(TakeUpTo(text, ' ')).value_or(1);
    homework.in_sandbox = !text.empty();
}

void ParseAnswerRecord(std::string_view text, Homework& homework) {
    AnswerRecord answer;
    const std::string_view line = TakeUpTo(text, ' ');
    const std::size_t dot = std::min(line.find('.'), line.size());
    answer.line = sim::ParseExactNumber<std::size_t>(line.substr(0, dot)).value_or(0);
    if (dot < line.size()) {
        answer.message = sim::ParseExactNumber<std::uint64_t>(line.substr(dot + 1)).value_or(0);
    }
    answer.right = TakeUpTo(text, ' ') == "right";
    answer.choice = sim::ParseExactNumber<std::size_t>(TakeUpTo(text, ' '));
    answer.prompt = LocalizedText(std::string(text));
    homework.answered.push_back(std::move(answer));
}

}  // namespace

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
    add(kHomework, Hex(homework.session_id) + " " + std::to_string(homework.page) +
                       std::string(homework.in_sandbox ? kInSandbox : ""));
    if (!homework.name.empty()) add(kName, homework.name);
    if (!homework.handed_in.empty()) add(kHandedIn, homework.handed_in);
    for (const AnswerRecord& answer : homework.answered) {
        const std::string message = answer.message > 0 ? "." + std::to_string(answer.message) : "";
        add(kAnsweredLine, std::to_string(answer.line) + message +
                               (answer.right ? " right " : " wrong ") +
                               (answer.choice ? std::to_string(*answer.choice) : "-") + " " +
                               answer.prompt.english());
        for (const std::string& line : answer.commands) add(kTaskCommand, line);
    }
    for (const std::string& line : homework.pending_commands) add(kPendingCommand, line);
    for (std::string_view lesson = homework.lesson; !lesson.empty();) {
        const std::size_t end = std::min(lesson.find('\n'), lesson.size() - 1);
        // Avoid trailing spaces, which some programs strip.
        add(kLessonLine, (end > 0 ? " " : "") + std::string(lesson.substr(0, end)));
        lesson.remove_prefix(end + 1);
    }
    const std::string sum = Hex(HomeworkChecksum(text));
    text.append(kChecksum).append(sum).append("\n");
}

bool ParseHomeworkLine(std::string_view line, Homework& homework) {
    const auto consume = [&](std::string_view prefix) {
        const bool matches = line.starts_with(prefix);
        if (matches) line.remove_prefix(prefix.size());
        return matches;
    };
    if (consume(kLessonLine)) {
        homework.lesson.append(line.substr(line.empty() ? 0 : 1)).append("\n");
    } else if (consume(kTaskCommand)) {
        if (!homework.answered.empty()) homework.answered.back().commands.emplace_back(line);
    } else if (consume(kPendingCommand)) {
        homework.pending_commands.emplace_back(line);
    } else if (consume(kAnsweredLine)) {
        ParseAnswerRecord(line, homework);
    } else if (consume(kHomework)) {
        ParseSessionIdAndPage(line, homework);
    } else if (consume(kName)) {
        homework.name = line;
    } else if (consume(kHandedIn)) {
        homework.handed_in = line;
    } else {
        return false;
    }
    return true;
}

bool HasValidChecksum(std::string_view text) {
    const std::size_t at = text.rfind("\n" + std::string(kChecksum));
    if (at == std::string_view::npos) return false;
    const std::string_view sum = text.substr(at + 1 + kChecksum.size(), 16);
    return sum == Hex(HomeworkChecksum(text.substr(0, at + 1)));
}

std::string UndoMailWrapping(const std::string& text) {
    const std::string mail = NormalizeLineEndings(text);
    const std::size_t begin = mail.find(kSessionFileHeader);
    const std::size_t homework_begin = mail.find("\n" + std::string(kHomework));
    if (begin == std::string::npos || homework_begin == std::string::npos || HasValidChecksum(text))
        return text;
    std::string unwrapped;
    bool quoted = false;
    for (std::size_t at = begin; at + 1 < mail.size(); ++at) {
        // Mail wraps long lines at a space, which may be kept. Before the homework, only quoted
        // texts are that long; within it, every line starts with '#'.
        const bool is_newline = mail[at] == '\n';
        const bool is_wrap = is_newline && mail[at + 1] != '#' && (at >= homework_begin || quoted);
        if (mail[at] == '"') quoted = !quoted;
        if (is_newline && !is_wrap) quoted = false;
        if (!is_wrap) {
            unwrapped += mail[at];
        } else if (mail[at + 1] != '\n' && unwrapped.back() != ' ') {
            unwrapped += ' ';
        }
    }
    return HasValidChecksum(unwrapped) ? unwrapped : text;
}

}  // namespace raft::course
