// Reads and writes the comment lines of a saved session.

#include "app/session/scripts/saved_session.h"

#include <filesystem>
#include <system_error>
#include <utility>
#include <variant>

#include "app/os/files.h"
#include "app/session/scripts/parse_values.h"
#include "app/session/scripts/scenarios.h"
#include "raft/base/text.h"

namespace app::session {

namespace {

constexpr std::string_view kNamesLine = "# names: class";
constexpr std::string_view kScenarioPrefix = "# scenario: ";
constexpr std::string_view kOriginalPrefix = "# original: ";
constexpr std::string_view kActedLine = "# acted: yes";
constexpr std::string_view kPagePrefix = "# page: ";  // The current page of a scenario.
constexpr std::string_view kBranchPrefix = "# branch: ";
constexpr std::string_view kThenPrefix = "# then: ";
constexpr std::string_view kEndLine = "# end";

// Removes the first line from `text` and returns it without its line ending.
std::string_view TakeLine(std::string_view& text) {
    std::string_view line = raft::TakeUpTo(text, '\n');
    if (!line.empty() && line.back() == '\r') line.remove_suffix(1);
    return line;
}

bool StripPrefix(std::string_view line, std::string_view prefix, std::string_view& rest) {
    if (!line.starts_with(prefix)) return false;
    rest = line.substr(prefix.size());
    return true;
}

// Replaces line breaks with spaces.
std::string OneLine(std::string text) {
    for (char& c : text) {
        if (c == '\n' || c == '\r') c = ' ';
    }
    return text;
}

// Returns how the comment line of a translated field begins: "# title: ", "# title-zh: ".
std::string FieldPrefix(const char* field, std::size_t language) {
    const std::string code = language == 0 ? "" : "-" + std::string(raft::Languages()[language]);
    return "# " + (field + code) + ": ";
}

// Returns the comment lines for `value` in English, and in each language in which it differs.
std::string FieldLines(const char* field, const raft::LocalizedText& value) {
    std::string lines;
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const std::string text = value.In(static_cast<raft::Language>(i));
        if (i == 0 || text != value.english())
            lines += FieldPrefix(field, i) + OneLine(text) + "\n";
    }
    return lines;
}

// Returns a source that reopens the session's original script from any working directory.
std::string ScenarioOf(const LoadedScript& script) {
    if (script.saved_session) return script.saved_session->scenario_source;
    std::error_code error;
    if (!std::filesystem::exists(script.path_or_id, error)) return script.path_or_id;
    // A lesson is saved in full, so it needs no path.
    if (RecordsAnswers(script.kind))
        return std::filesystem::path(script.path_or_id).filename().string();
    return ResolvePath(script.path_or_id);
}

struct SessionParser {
    SavedSession saved{};
    bool saw_end_line = false;
    raft::LocalizedText error{};

    void Take(std::string_view line, int line_number) {
        std::string_view rest;
        if (line == kEndLine) {
            saw_end_line = true;
        } else if (line == kActedLine) {
            saved.user_acted = true;
        } else if (line.starts_with("# error")) {
            for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
                if (StripPrefix(line, FieldPrefix("error", i), rest))
                    saved.script_error.Write(static_cast<raft::Language>(i), std::string(rest));
            }
        } else if (StripPrefix(line, kScenarioPrefix, rest)) {
            saved.scenario_source = rest;
        } else if (StripPrefix(line, kOriginalPrefix, rest)) {
            saved.original_link = rest;
        } else if (StripPrefix(line, kBranchPrefix, rest)) {
            saved.pending_scripts.push_back({.branch_name = std::string(rest)});
        } else if (StripPrefix(line, kThenPrefix, rest)) {
            TakeThen(rest, line_number);
        } else if (StripPrefix(line, kPagePrefix, rest)) {
            saved.homework.page = ParseExactNumber<std::size_t>(rest).value_or(0);
        } else if (raft::course::ParseHomeworkLine(line, saved.homework)) {
            return;
        } else if (!line.empty() && line.front() != '#') {
            saw_end_line = false;  // "# end" counts only if no command follows it.
        }
    }

    void TakeThen(std::string_view text, int line_number) {
        const auto with_line = [&](const raft::LocalizedText& what) {
            return raft::FormatText(_("line {line}, after \"# then:\", {what}"),
                                    {{"line", line_number}, {"what", what}});
        };
        if (saved.pending_scripts.empty()) {
            error = with_line(_("this line does not belong to a branch"));
            return;
        }
        const auto parsed = raft::sim::ParseLine(text);
        if (!parsed) return;
        if (const auto* syntax_error = std::get_if<raft::sim::SyntaxError>(&*parsed)) {
            if (error.empty()) error = with_line(syntax_error->error);
            return;
        }
        saved.pending_scripts.back().script.lines.push_back(
            {.line_number = 0, .text = std::string(text), .command = std::get<0>(*parsed)});
    }
};

std::optional<SessionParser> ParseSessionComments(std::string_view text) {
    if (TakeLine(text) != raft::course::kSessionFileHeader) return std::nullopt;
    SessionParser parser;
    for (int line_number = 2; !text.empty(); ++line_number)
        parser.Take(TakeLine(text), line_number);
    return parser;
}

}  // namespace

Result<std::optional<SavedSession>> ParseSavedSession(std::string_view text) {
    auto parser = ParseSessionComments(text);
    if (!parser) return std::optional<SavedSession>();
    if (!parser->saw_end_line) {
        return Error{_("the session is truncated: its last line, \"# end\", is missing")};
    }
    if (!parser->error.empty()) return Error{parser->error};
    return std::optional<SavedSession>(std::move(parser->saved));
}

std::optional<SavedSession> ParsePartialSession(std::string_view text) {
    auto parser = ParseSessionComments(text);
    if (!parser) return std::nullopt;
    // Pending script lines are usable only if they are complete.
    if (!parser->saw_end_line || !parser->error.empty()) parser->saved.pending_scripts.clear();
    return std::move(parser->saved);
}

std::string WriteSession(const LoadedScript& script, bool user_acted,
                         const std::vector<std::string>& lines,
                         const std::vector<PendingLines>& pending, const Homework& homework,
                         const raft::LocalizedText& error, const std::string& source) {
    std::size_t size = 1000;
    for (const std::string& line : lines) size += line.size() + 1;
    std::string text;
    text.reserve(size);
    text.append(raft::course::kSessionFileHeader).append("\n");
    text.append(raft::sim::kFormatLine).append("\n");
    text.append(FieldLines("title", script.title));
    if (script.use_student_names) text.append(kNamesLine).append("\n");
    if (script.opens_complete) text.append(raft::course::kOpensCompleteLine).append("\n");
    if (const std::string scenario = source.empty() ? ScenarioOf(script) : source;
        !scenario.empty()) {
        text.append(kScenarioPrefix).append(scenario).append("\n");
    }
    if (user_acted) text.append(kActedLine).append("\n");
    if (!error.empty()) text.append(FieldLines("error", error));
    for (const std::string& line : lines) text.append(line).append("\n");
    for (const PendingLines& pending_branch : pending) {
        if (pending_branch.lines.empty()) continue;
        text.append(kBranchPrefix).append(OneLine(pending_branch.branch_name)).append("\n");
        for (const std::string& line : pending_branch.lines)
            text.append(kThenPrefix).append(line).append("\n");
    }
    if (homework.session_id != 0) {
        raft::course::AppendHomework(text, homework);
    } else if (homework.page > 0) {
        text.append(kPagePrefix).append(std::to_string(homework.page)).append("\n");
    }
    return text.append(kEndLine).append("\n");
}

void AddOriginalLink(std::string& session_text, const std::string& link) {
    session_text.insert(session_text.rfind(kEndLine), std::string(kOriginalPrefix) + link + "\n");
}

}  // namespace app::session
