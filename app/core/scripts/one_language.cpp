// Rewrites the header fields and the quoted texts of a script, line by line.

#include "app/core/scripts/one_language.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "raft/base/text.h"

namespace app::core {

namespace {

// Returns the length of the string in double quotes with which `text` begins, or 0.
std::size_t QuotedLength(std::string_view text) {
    for (std::size_t i = 1; text.starts_with('"') && i < text.size(); ++i) {
        if (text[i] == '"') return i + 1;
        if (text[i] == '\\') ++i;
    }
    return 0;
}

// Replaces each "TEXT" CODE "TRANSLATION" ... in a command's `line` with one string.
std::string CommandInLanguage(std::string_view line, raft::Language language) {
    std::string result;
    for (std::size_t start = 0; (start = line.find('"')) != line.npos;) {
        result += line.substr(0, start);
        line.remove_prefix(start);
        std::string_view chosen = line.substr(0, std::max<std::size_t>(QuotedLength(line), 1));
        line.remove_prefix(chosen.size());
        while ((start = line.find('"')) != line.npos) {
            const auto written_in =
                raft::LanguageOf(raft::ToLower(raft::Trim(line.substr(0, start))));
            const std::string_view translation =
                line.substr(start, QuotedLength(line.substr(start)));
            if (!written_in || translation.empty()) break;
            if (written_in == language && translation != R"("")") chosen = translation;
            line.remove_prefix(start + translation.size());
        }
        result += chosen;
    }
    return result.append(line);
}

// Keeps the fields of `header` in `language`, under their English names. A field such as
// "# about-zh:" includes the lines that continue it.
std::vector<std::string> HeaderInLanguage(std::span<const std::string> header,
                                          raft::Language language) {
    const std::string suffix = "-" + std::string(raft::CodeOf(language));
    std::vector<std::string> kept;
    bool keeps_field = true;
    for (std::string line : header) {
        const std::string name = line.substr(0, line.find(':'));
        const bool is_field = name != line && name.find(' ', 2) == name.npos;
        if (is_field && name.ends_with(suffix)) {
            line.erase(name.size() - suffix.size(), suffix.size());
            keeps_field = true;
        } else if (is_field) {
            keeps_field = !raft::LanguageOf(name.substr(name.rfind('-') + 1)) &&
                          std::ranges::none_of(header, [&](const std::string& other) {
                              return other.starts_with(name + suffix + ":");
                          });
        } else if (!raft::Trim(line).starts_with("# ")) {
            keeps_field = true;
        }
        if (keeps_field) kept.push_back(std::move(line));
    }
    return kept;
}

}  // namespace

std::string InOneLanguage(std::string_view text, raft::Language language) {
    const std::vector<std::string> lines = raft::SplitLines(text);
    const auto is_comment = [](const std::string& line) { return line.starts_with('#'); };
    const auto header_end = std::ranges::find_if_not(lines, is_comment);
    std::string result;
    for (const std::string& line : HeaderInLanguage({lines.begin(), header_end}, language))
        result += line + "\n";
    for (const std::string& line : std::span(header_end, lines.end()))
        result += (is_comment(line) ? line : CommandInLanguage(line, language)) + "\n";
    return result;
}

}  // namespace app::core
