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
constexpr std::string_view kFreely = " freely";
constexpr std::string_view kName = "# name: ";
constexpr std::string_view kHandedIn = "# handed-in: ";
constexpr std::string_view kAnsweredLine = "# answered: ";
constexpr std::string_view kDid = "# did: ";
constexpr std::string_view kHere = "# here: ";
constexpr std::string_view kLessonLine = "# text:";
constexpr std::string_view kSum = "# sum: ";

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

void TakeNumber(std::string_view text, Homework& work) {
    const std::string_view number = TakeUpTo(text, ' ');
    std::from_chars(number.data(), number.data() + number.size(), work.number, 16);
    work.page = sim::ParseExactNumber<std::size_t>(TakeUpTo(text, ' ')).value_or(1);
    work.in_sandbox = !text.empty();
}

void TakeAnswered(std::string_view text, Homework& work) {
    AnswerRecord one;
    const std::string_view line = TakeUpTo(text, ' ');
    const std::size_t dot = std::min(line.find('.'), line.size());
    one.line = sim::ParseExactNumber<std::size_t>(line.substr(0, dot)).value_or(0);
    if (dot < line.size()) {
        one.message = sim::ParseExactNumber<std::uint64_t>(line.substr(dot + 1)).value_or(0);
    }
    one.right = TakeUpTo(text, ' ') == "right";
    one.choice = sim::ParseExactNumber<std::size_t>(TakeUpTo(text, ' '));
    one.prompt = LocalizedText(std::string(text));
    work.answered.push_back(std::move(one));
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

void AppendHomework(std::string& text, const Homework& work) {
    const auto add = [&](std::string_view mark, std::string_view line) {
        text.append(mark);
        for (const char c : line) text += c == '\n' || c == '\r' ? ' ' : c;
        text += '\n';
    };
    add(kHomework, Hex(work.number) + " " + std::to_string(work.page) +
                       std::string(work.in_sandbox ? kFreely : ""));
    if (!work.name.empty()) add(kName, work.name);
    if (!work.handed_in.empty()) add(kHandedIn, work.handed_in);
    for (const AnswerRecord& one : work.answered) {
        const std::string message = one.message > 0 ? "." + std::to_string(one.message) : "";
        add(kAnsweredLine,
            std::to_string(one.line) + message + (one.right ? " right " : " wrong ") +
                (one.choice ? std::to_string(*one.choice) : "-") + " " + one.prompt.english());
        for (const std::string& line : one.way) add(kDid, line);
    }
    for (const std::string& line : work.here) add(kHere, line);
    for (std::string_view lesson = work.lesson; !lesson.empty();) {
        const std::size_t end = std::min(lesson.find('\n'), lesson.size() - 1);
        // Avoid trailing spaces, which some programs strip.
        add(kLessonLine, (end > 0 ? " " : "") + std::string(lesson.substr(0, end)));
        lesson.remove_prefix(end + 1);
    }
    const std::string sum = Hex(HomeworkChecksum(text));
    text.append(kSum).append(sum).append("\n");
}

bool ParseHomeworkLine(std::string_view line, Homework& work) {
    const auto takes = [&](std::string_view mark) {
        const bool is = line.starts_with(mark);
        if (is) line.remove_prefix(mark.size());
        return is;
    };
    if (takes(kLessonLine)) {
        work.lesson.append(line.substr(line.empty() ? 0 : 1)).append("\n");
    } else if (takes(kDid)) {
        if (!work.answered.empty()) work.answered.back().way.emplace_back(line);
    } else if (takes(kHere)) {
        work.here.emplace_back(line);
    } else if (takes(kAnsweredLine)) {
        TakeAnswered(line, work);
    } else if (takes(kHomework)) {
        TakeNumber(line, work);
    } else if (takes(kName)) {
        work.name = line;
    } else if (takes(kHandedIn)) {
        work.handed_in = line;
    } else {
        return false;
    }
    return true;
}

bool HasValidChecksum(std::string_view text) {
    const std::size_t at = text.rfind("\n" + std::string(kSum));
    if (at == std::string_view::npos) return false;
    const std::string_view sum = text.substr(at + 1 + kSum.size(), 16);
    return sum == Hex(HomeworkChecksum(text.substr(0, at + 1)));
}

std::string UndoMailWrapping(const std::string& text) {
    const std::string mail = NormalizeLineEndings(text);
    const std::size_t begin = mail.find(kSessionFileHeader);
    const std::size_t work = mail.find("\n" + std::string(kHomework));
    if (begin == std::string::npos || work == std::string::npos || HasValidChecksum(text))
        return text;
    std::string whole;
    bool quoted = false;
    for (std::size_t at = begin; at + 1 < mail.size(); ++at) {
        // Mail wraps long lines at a space, which may be kept. Before the homework, only quoted
        // texts are that long; within it, every line starts with '#'.
        const bool ends = mail[at] == '\n';
        const bool broken = ends && mail[at + 1] != '#' && (at >= work || quoted);
        if (mail[at] == '"') quoted = !quoted;
        if (ends && !broken) quoted = false;
        if (!broken) {
            whole += mail[at];
        } else if (mail[at + 1] != '\n' && whole.back() != ' ') {
            whole += ' ';
        }
    }
    return HasValidChecksum(whole) ? whole : text;
}

}  // namespace raft::course
