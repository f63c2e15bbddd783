// Removes markup from the lines of a pasted table, and splits them at their separators.
#include "raft/verify/reconstruct/table_cells.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "raft/base/text.h"
#include "raft/verify/reconstruct/state_table.h"

namespace raft::verify {

namespace {

bool IsAsciiLetter(char c) {
    return ToLower(c) >= 'a' && ToLower(c) <= 'z';
}

// Removes the first `count` arguments in braces from `text`, and any in brackets among them.
void DropLatexArguments(std::string_view& text, int count) {
    for (int depth = 0; !text.empty(); text.remove_prefix(1)) {
        if (depth == 0 && text[0] != '[' && (count == 0 || text[0] != '{')) return;
        if (depth == 0 && text[0] == '{') count -= 1;
        if (text[0] == '{' || text[0] == '[') depth += 1;
        if (text[0] == '}' || text[0] == ']') depth -= 1;
    }
}

// Returns the text that LaTeX prints for `line`: "\textbf{$S_1$} & 2 \\" gives "S1 & 2".
std::string WithoutLatex(std::string_view line) {
    // How many of a command's arguments are not text.
    constexpr std::pair<std::string_view, int> kCommands[] = {
        {"begin", 3}, {"end", 1},       {"label", 1},    {"cline", 1},     {"cmidrule", 1},
        {"color", 1}, {"cellcolor", 1}, {"rowcolor", 1}, {"textcolor", 1}, {"multicolumn", 2}};
    std::string text;
    while (!line.empty() && line[0] != '%') {
        const char c = line[0];
        line.remove_prefix(1);
        if (c == '\\') {
            const std::string_view name(line.begin(),
                                        std::ranges::find_if_not(line, IsAsciiLetter));
            if (line.starts_with('_')) text += '_';
            if ((name.empty() && !line.starts_with('_')) || name.ends_with("quad")) text += ' ';
            // Such a cell cannot be an entry, since it has several indexes.
            if (name == "multicolumn" && !line.starts_with("multicolumn{1}"))
                text += "\\multicolumn ";
            line.remove_prefix(std::min(std::max<std::size_t>(name.size(), 1), line.size()));
            if (name == "leftarrow" || name == "gets") text += "←";
            const auto* const command =
                std::ranges::find(kCommands, name, &std::pair<std::string_view, int>::first);
            DropLatexArguments(line, command != std::end(kCommands) ? command->second : 0);
        } else if (!HasSubstring("${}", {&c, 1}) &&
                   (c != '_' || text.empty() || !IsAsciiLetter(text.back()))) {
            text += c == '~' ? ' ' : c;
        }
    }
    return text;
}

// Returns `line` with ASCII in place of look-alikes, subscripts and the lines of a box.
std::string WithPlainCharacters(std::string_view line) {
    std::string plain;
    for (const auto& [code, bytes] : Utf8Chars(line)) {
        const bool is_upright = code == 0x2502 || code == 0x2503 || code == 0x2551;
        if (code >= 0x2500 && code < 0x2580) {
            plain += is_upright ? '|' : '+';
        } else if (code == 0x27E8 || code == 0x27E9) {  // The angle brackets of a sequence.
            plain += code == 0x27E8 ? '[' : ']';
        } else if (code >= 0x2080 && code <= 0x2089 && !plain.empty() &&
                   IsAsciiLetter(plain.back())) {  // S₁.
            plain += static_cast<char>('0' + (code - 0x2080));
        } else {
            plain += bytes;
        }
    }
    return WithAsciiLookalikes(plain);
}

// Removes the quotation marks of an email, and the bullet of a list.
std::string_view WithoutLinePrefix(std::string_view line) {
    while (line.starts_with('>')) line = line.substr(line.starts_with("> ") ? 2 : 1);
    for (const std::string_view bullet : {"- ", "* ", "•", "▪", "◦"}) {
        if (Trim(line, " ").starts_with(bullet)) return Trim(Trim(line, " ").substr(bullet.size()));
    }
    return line;
}

// Whether `line` is only a rule, a code fence, or the start or end of a wiki's table.
bool IsOnlyMarkup(std::string_view line) {
    line = Trim(line);
    return line.starts_with("```") || line.starts_with("{|") || line == "|}" ||
           line.find_first_not_of("-=+|:~ \t") == std::string_view::npos;
}

// Returns the text of a cell without emphasis, and without the quotes of a CSV file.
std::string PlainCell(std::string_view cell) {
    cell = Trim(cell);
    if (cell.size() > 1 && cell.starts_with('"') && cell.ends_with('"'))
        return ReplaceAll(std::string(Trim(cell.substr(1, cell.size() - 2))), "\"\"", "\"");
    if (HasSubstring(cell, "\"")) return std::string(cell);
    return ReplaceAll(ReplaceAll(std::string(Trim(cell, "* ")), "**", ""), "`", "");
}

// Splits `line` at the `separators` outside quotes and brackets.
std::vector<std::string> CellsOf(std::string_view line, std::string_view separators) {
    std::vector<std::string> cells(1);
    char closing = 0;
    bool is_escaped = false;
    for (const char c : line) {
        if (closing == 0 && HasSubstring(separators, {&c, 1})) {
            cells.emplace_back();
            continue;
        }
        cells.back() += c;
        if (std::exchange(is_escaped, !is_escaped && closing == '"' && c == '\\')) continue;
        if (closing != 0) {
            if (c == closing) closing = 0;
        } else if (const std::size_t kind = std::string_view("\"{[(").find(c); kind != line.npos) {
            closing = "\"}])"[kind];
        }
    }
    for (std::string& cell : cells) cell = PlainCell(cell);
    return cells;
}

// The result has no cells if the line has only markup.
PastedLine SplitPastedLine(std::string_view text, bool is_latex) {
    std::string line = WithPlainCharacters(WithoutLinePrefix(text));
    if (is_latex) line = WithoutLatex(line);
    if (IsOnlyMarkup(line)) return {};
    if (line.starts_with('!')) std::ranges::replace(line, '!', '|');  // A wiki's headings.
    // Wikis double the bars between cells; in Markdown, two bars enclose a blank cell.
    if (HasSubstring(line, " || ") || (line.starts_with("||") && Trim(line).ends_with("||")))
        line = ReplaceAll(line, "||", "|");
    std::string_view row = line;
    if (Trim(row).starts_with('|')) row = Trim(row).substr(1);
    PastedLine split{.text = Trim(text), .cells = CellsOf(row, "\t|&")};
    // Commas and semicolons count only in a line without others, because a cell may hold a list.
    split.has_columns = split.cells.size() > 1;
    if (!split.has_columns) split.cells = CellsOf(row, ",;");
    while (!split.cells.empty() && split.cells.back().empty()) split.cells.pop_back();
    return split;
}

void DropBlankColumns(std::vector<PastedLine>& lines) {
    const auto indent_of = [](const PastedLine& line) {
        return std::ranges::find_if_not(line.cells, &std::string::empty) - line.cells.begin();
    };
    std::ptrdiff_t indent = PTRDIFF_MAX;
    for (const PastedLine& line : lines) {
        // A title may be further left.
        if (std::ssize(line.cells) > indent_of(line) + 1)
            indent = std::min(indent, indent_of(line));
    }
    for (PastedLine& line : lines)
        line.cells.erase(line.cells.begin(),
                         line.cells.begin() + std::min(indent, indent_of(line)));
}

}  // namespace

std::vector<PastedLine> PastedLinesOf(std::string_view text) {
    const bool is_latex = HasSubstring(text, "&") && HasSubstring(text, "\\\\");
    std::vector<PastedLine> lines;
    bool follows_blank_line = false;
    for (std::size_t number = 1; !text.empty(); ++number) {
        // PowerPoint ends a line within a paragraph with a vertical tab.
        const std::string_view line = text.substr(0, text.find_first_of("\r\n\v"));
        text.remove_prefix(line.size());
        text.remove_prefix(text.starts_with("\r\n") ? 2 : text.empty() ? 0 : 1);
        PastedLine split = SplitPastedLine(line, is_latex);
        follows_blank_line |= Trim(line).empty();
        if (split.cells.empty()) continue;
        split.number = number;
        split.follows_blank_line = std::exchange(follows_blank_line, false);
        lines.push_back(std::move(split));
    }
    DropBlankColumns(lines);
    return lines;
}

}  // namespace raft::verify
