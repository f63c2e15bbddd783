// Scans a line for look-alike characters, and for backslashes that were not meant as escapes.
#include "raft/sim/script/lookalikes.h"

#include <algorithm>
#include <array>

#include "raft/base/text.h"
#include "raft/sim/types/print.h"

namespace raft::sim {

namespace {

// Far longer than any line that a person writes. A file of another kind may be one huge line.
constexpr std::size_t kScannedBytesMax = 20'000;
constexpr char32_t kReplacementCharacter = 0xFFFD;
constexpr MsgId kLostCharacter =
    _("a character was lost here, because the text had another encoding; save it as UTF-8");

// A character of a line, before its comment.
struct LineChar : Utf8Char {
    std::size_t offset = 0;
    bool is_in_string = false;
    bool is_escaped = false;
};

std::vector<LineChar> LineCharsOf(std::string_view line) {
    line = TruncateUtf8(line, kScannedBytesMax);
    std::vector<LineChar> chars;
    bool is_in_string = false;
    bool is_escaped = false;
    for (std::size_t at = 0; at < line.size(); at += chars.back().bytes.size()) {
        const bool begins_number = at + 1 < line.size() && IsDigit(line[at + 1]);
        if (line[at] == '#' && !is_in_string && !begins_number) break;
        chars.push_back({FirstUtf8Char(line.substr(at)), at, is_in_string, is_escaped});
        if (line[at] == '"' && !is_escaped) is_in_string = !is_in_string;
        is_escaped = is_in_string && !is_escaped && line[at] == '\\';
    }
    // In a string that lacks its end, the last curly quote may be meant as that.
    for (auto last = chars.rbegin(); is_in_string && last->is_in_string; ++last) {
        if (AsciiLookalike(last->code_point) != "\"") continue;
        last->is_in_string = false;
        break;
    }
    return chars;
}

std::optional<std::string_view> LookalikeOf(const LineChar& character) {
    return character.is_in_string ? std::nullopt : AsciiLookalike(character.code_point);
}

// Replaces the look-alikes for whose ASCII form `is_replaced` holds.
std::string WithAsciiForms(std::string_view line, bool (*is_replaced)(std::string_view)) {
    std::string plain;
    std::size_t end = 0;
    for (const LineChar& character : LineCharsOf(line)) {
        const auto ascii = LookalikeOf(character);
        plain += ascii && is_replaced(*ascii) ? *ascii : character.bytes;
        end += character.bytes.size();
    }
    return plain.append(line.substr(end));
}

bool IsSpaceOrNothing(std::string_view ascii) {
    return Trim(ascii).empty();
}

// Returns a name such as: the full-width character “，” (U+FF0C).
LocalizedText NameOfCharacter(const Utf8Char& character) {
    const char32_t code = character.code_point;
    const std::string_view ascii = AsciiLookalike(code).value_or("?");
    const MsgId name = ascii.empty()  ? _("the invisible character {code}")
                       : ascii == " " ? _("the unusual space {code}")
                       : code > 0xFF00 && code < 0xFF5F
                           ? _("the full-width character {text} ({code})")
                       : ascii == "\"" ? _("the typographic quote {text} ({code})")
                       : ascii == "-"  ? _("the dash {text} ({code})")
                                       : _("the character {text} ({code})");
    return FormatText(name, {{"text", character.bytes}, {"code", CodePointName(code)}});
}

// Returns the word that begins with the escaped `letter`, such as "times", if the backslash before
// it probably belongs to LaTeX or to a Windows path. Captions do use \n, but hardly \t or \r.
std::string_view WordMistakenForEscape(std::string_view line, const LineChar& letter) {
    constexpr std::array kLatexWords{"ne",  "neg",   "neq",     "ngeq",    "ni",    "nleq",
                                     "not", "notin", "newline", "nexists", "nabla", "nu"};
    const std::string_view rest = line.substr(letter.offset);
    const std::string_view word =
        rest.substr(0, rest.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
    const bool is_mistaken =
        word.starts_with('n') ? std::ranges::count(kLatexWords, word) > 0 : word.size() > 1;
    return is_mistaken ? word : "";
}

}  // namespace

std::string WithPlainSpaces(std::string_view line) {
    return WithAsciiForms(line, IsSpaceOrNothing);
}

std::vector<Suspect> SuspectsIn(std::string_view line) {
    std::vector<Suspect> suspects;
    const std::vector<LineChar> chars = LineCharsOf(line);
    if (const auto found = std::ranges::find_if(
            chars, [](const LineChar& character) { return LookalikeOf(character).has_value(); });
        found != chars.end()) {
        suspects.push_back({{found->offset, FormatText(_("replace {character} with {ascii}"),
                                                       {{"character", NameOfCharacter(*found)},
                                                        {"ascii", *LookalikeOf(*found)}})},
                            WithAsciiForms(line, [](std::string_view) { return true; })});
    }
    for (const LineChar& comma : chars) {
        const std::size_t at = comma.offset;
        if (comma.is_in_string || comma.code_point != ',' || at == 0 || at + 1 == line.size() ||
            !IsDigit(line[at - 1]) || !IsDigit(line[at + 1]))
            continue;
        suspects.push_back({{at, _("a number has no comma; write it like 0.5 or 1000")},
                            std::string(line).replace(at, 1, ".")});
        break;
    }
    return suspects;
}

TokenReader::Error WithStrayCharacter(std::string_view line, TokenReader::Error error) {
    if (Trim(line).starts_with("```")) return {0, _("this is a Markdown code fence; delete it")};
    line = TruncateUtf8(line, kScannedBytesMax);
    if (error.offset >= line.size()) return error;
    for (const Utf8Char& character :
         Utf8Chars(line.substr(error.offset, WordLength(line, error.offset)))) {
        const char32_t code = character.code_point;
        if (code == kReplacementCharacter) return {error.offset, kLostCharacter};
        // Nobody takes Chinese text for ASCII.
        if (code < 0x80 || (IsWideChar(code) && code < 0xE000)) continue;
        error.text = FormatText(_("{error} (this word has {character})"),
                                {{"error", error.text}, {"character", NameOfCharacter(character)}});
        break;
    }
    return error;
}

std::optional<TokenReader::Error> AmbiguityIn(std::string_view line) {
    // A saved run may have a million lines, of which nearly all are plain.
    const auto is_plain = [](char c) { return c != '\\' && static_cast<unsigned char>(c) < 0x80; };
    if (std::ranges::all_of(line, is_plain)) return std::nullopt;
    for (const LineChar& character : LineCharsOf(line)) {
        if (character.code_point == kReplacementCharacter)
            return {{character.offset, kLostCharacter}};
        if (!character.is_in_string && ResemblesDelimiter(character.code_point)) {
            return {{character.offset,
                     FormatText(_("{character} is read as a part of a word; retype it, or put "
                                  "that word in straight quotes"),
                                {{"character", NameOfCharacter(character)}})}};
        }
        const std::string_view word =
            character.is_escaped ? WordMistakenForEscape(line, character) : "";
        if (word.empty()) continue;
        return {{character.offset - 1,
                 FormatText(
                     _("\\{word} is read as the escape \\{letter} and the text \"{rest}\"; "
                       "write \\\\ for a backslash"),
                     {{"word", word}, {"letter", word.substr(0, 1)}, {"rest", word.substr(1)}})}};
    }
    return std::nullopt;
}

}  // namespace raft::sim
