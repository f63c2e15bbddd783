// Removes the markup of a pasted table, and finds its delimiter.

#include "raft/sim/table/table_markup.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/script/token_reader.h"
#include "raft/sim/table/state_table.h"
#include "raft/sim/table/table_comments.h"

namespace raft::sim {

namespace {

constexpr std::string_view kAsciiLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

std::string_view WithoutComment(std::string_view line) {
    return line.substr(0, FindComment(line));
}

// ---- LaTeX ----

// Removes a leading argument from `text`, and returns its contents; "" if there is none.
std::string_view TakeLatexArgument(std::string_view& text, char open = '{', char close = '}') {
    if (!text.starts_with(open)) return {};
    std::size_t end = 1;
    for (int depth = 1; end < text.size(); ++end) {
        depth += text[end] == open ? 1 : text[end] == close ? -1 : 0;
        if (depth == 0) break;
    }
    const std::string_view contents = text.substr(1, end - 1);
    text.remove_prefix(std::min(end + 1, text.size()));
    return contents;
}

// Returns the text of the command `name`, and removes those of its arguments that are not text.
std::string TakeLatexCommand(std::string_view name, std::string_view& text) {
    // Indexed by the number of such arguments.
    constexpr std::string_view kFormatting[] = {
        " hline toprule midrule bottomrule addlinespace centering small footnotesize scriptsize "
        "large bf it tt bfseries textbf textit texttt textsf textsc emph underline text mathbf "
        "mathit mathtt mathrm mathsf fbox boxed makecell shortstack ",
        " caption label cline cmidrule cellcolor rowcolor color textcolor colorbox vspace ",
        " multirow multicolumn renewcommand setlength "};
    if (name == "leftarrow" || name == "gets") return "←";
    if (name == "begin" || name == "end") {
        TakeLatexArgument(text);
        while (text.starts_with('[') || text.starts_with('{'))
            TakeLatexArgument(text, text[0], text[0] == '[' ? ']' : '}');
        return "\n";
    }
    for (std::size_t count = 0; count < std::size(kFormatting); ++count) {
        if (!HasSubstring(kFormatting[count], " " + std::string(name) + " ")) continue;
        TakeLatexArgument(text, '[', ']');
        if (name == "cmidrule") TakeLatexArgument(text, '(', ')');
        for (std::size_t i = 0; i < count; ++i) TakeLatexArgument(text);
        return "";
    }
    return "\\" + std::string(name) + " ";
}

// Removes and returns the rest of the first line, if that is a comment in a style other than
// LaTeX's. `row` stands for what precedes it on its line.
std::string_view TakeForeignComment(std::string_view& text, std::string_view row) {
    const std::string_view rest = Trim(text.substr(0, text.find('\n')));
    // "(a)" may be the name of the next row.
    const bool is_in_parentheses =
        rest.starts_with('(') && rest.ends_with(')') && rest.size() > 3 && !HasSubstring(rest, "&");
    if (rest.empty() || rest.starts_with('%') || (FindComment(rest, row) > 0 && !is_in_parentheses))
        return {};
    return Trim(TakeUpTo(text, '\n'));
}

// Converts the rows of a tabular or array environment to lines with tabs.
std::string LatexAsTabs(std::string_view text) {
    const bool has_row_ends = HasSubstring(text, "\\\\");
    std::string converted;
    std::size_t spanned_columns = 1;  // By the current cell.
    int brace_depth = 0;
    bool is_between_rows = true;
    while (!text.empty()) {
        // A comment on a line of its own would otherwise begin the next row.
        if (is_between_rows && text.front() != ' ' && text.front() != '\n') {
            const std::string_view comment = TakeForeignComment(text, "");
            is_between_rows = !comment.empty();
            if (is_between_rows) converted.append(comment).append("\n");
            continue;
        }
        const char c = text.front();
        text.remove_prefix(1);
        const bool follows_letter =
            !converted.empty() && HasSubstring(kAsciiLetters, {&converted.back(), 1});
        if (c == '%') {
            TakeUpTo(text, '\n');
        } else if (c == '&') {
            converted.append(std::exchange(spanned_columns, 1), '\t');
        } else if (c == '{' || c == '}') {
            brace_depth += c == '{' ? 1 : -1;
        } else if (c == '~' || c == '\t' || (c == '\n' && has_row_ends)) {
            converted += ' ';
        } else if (c == '-' && text.starts_with('-')) {
            continue;  // A dash is written with several hyphens.
        } else if (c != '\\' || text.empty()) {
            if (c != '$' && !(c == '_' && follows_letter)) converted += c;
        } else if (text.starts_with('\\')) {
            text.remove_prefix(1);
            TakeLatexArgument(text, '[', ']');
            if (brace_depth > 0) {
                converted += ' ';
                continue;
            }
            is_between_rows = true;
            converted.append(" ").append(TakeForeignComment(text, "1 ")).append("\n");
            spanned_columns = 1;
        } else if (const auto name = text.substr(0, text.find_first_not_of(kAsciiLetters));
                   !name.empty()) {
            text.remove_prefix(name.size());
            if (std::string_view arguments = text; name == "multicolumn") {
                spanned_columns =
                    ParseExactNumber<std::uint8_t>(TakeLatexArgument(arguments)).value_or(1);
            }
            converted += TakeLatexCommand(name, text);
        } else {
            converted += HasSubstring(",;!()[]", text.substr(0, 1)) ? ' ' : text.front();
            text.remove_prefix(1);
        }
    }
    return converted;
}

// ---- Other formats ----

// Converts line ends, spaces and box-drawing characters to ASCII, and drops bullets.
std::string WithPlainCharacters(std::string_view text) {
    std::string plain;
    for (const auto& [code, bytes] : Utf8Chars(text)) {
        if (std::u32string_view(U"\u2502\u2503\u2551").find(code) != std::u32string_view::npos) {
            plain += '|';
        } else if (code >= 0x2500 && code < 0x2580) {
            plain += '-';
        } else if (code == U'\r' || code == 0x2028 || code == 0x2029) {
            plain += '\n';
        } else if (code == U'\v' || code == 0xA0 || code == 0x3000) {
            plain += ' ';
        } else if (code == 0xFF08 || code == 0xFF09) {
            plain += code == 0xFF08 ? '(' : ')';
        } else if (code != 0xFEFF && code != 0x200B && code != 0x2022) {
            plain += bytes;
        }
    }
    return plain;
}

// Removes the tags and entities that raw Markdown has around a table's cells and lines.
std::string WithoutHtml(std::string text) {
    for (const char* const space : {"&emsp;", "&ensp;", "&nbsp;", "<br>", "<br/>", "<p>", "</p>"})
        text = ReplaceAll(text, space, " ");
    for (const char* const tag : {"<font", "</font", "<span", "</span"}) {
        for (std::size_t at = text.find(tag); at != text.npos; at = text.find(tag, at))
            text.erase(at, std::min(text.find_first_of(">\n", at), text.size()) + 1 - at);
    }
    return text;
}

// Removes what most lines have around them: indentation, a bullet, the sign of a comment, or
// the frame of a box. Tabs that indent every line alike are blank columns, which go later.
void RemoveMargins(std::vector<std::string_view>& lines) {
    for (const std::string_view sign : {"//", "* ", "# ", "- "}) {
        const auto has_sign = [&](std::string_view line) { return Trim(line).starts_with(sign); };
        if (2 * std::ranges::count_if(lines, has_sign) <= std::ssize(lines) || lines.size() < 2)
            continue;
        // Beside a row without the sign, the lines with it are comments.
        const auto is_plain_row = [&](std::string_view line) {
            return !has_sign(line) && HasNumberWord(WithoutComment(line));
        };
        if ((sign == "//" || sign == "# ") && std::ranges::any_of(lines, is_plain_row)) continue;
        for (std::string_view& line : lines) {
            if (has_sign(line)) line = Trim(Trim(line).substr(sign.size()), "/! \t");
        }
    }
    // No table has a single column, so bars that only enclose the lines are a frame.
    const auto inside = [](std::string_view line) { return Trim(line, " |"); };
    if (std::ranges::none_of(lines, [&](auto line) { return HasSubstring(inside(line), "|"); }) &&
        std::ranges::all_of(lines, [](auto line) { return Trim(line).starts_with('|'); }))
        std::ranges::transform(lines, lines.begin(), inside);
}

// A spreadsheet puts a cell that has several lines in quotes. This joins those lines.
void JoinQuotedLines(std::string& text) {
    const auto is_boundary = [&](std::size_t at) {
        return at >= text.size() || HasSubstring("\t\n,;", {&text[at], 1});
    };
    for (std::size_t open = text.find('"'); open != std::string::npos;
         open = text.find('"', open + 1)) {
        const std::size_t close = text.find_first_of("\"\t", open + 1);
        if (close == std::string::npos || text[close] != '"' || !is_boundary(close + 1) ||
            (open > 0 && !is_boundary(open - 1)))
            continue;
        for (; open < close; ++open) text[open] = text[open] == '\n' ? ' ' : text[open];
    }
}

std::string WithoutCellMarkup(std::string_view cell, char delimiter) {
    std::string text(Trim(cell));
    if (delimiter == '|') {
        text = ReplaceAll(text, "**", "");
        text = ReplaceAll(text, "`", "");
        if (text.starts_with('$')) text = LatexAsTabs(text);
        if (text.starts_with('*')) text = std::string(Trim(text, "*"));
    } else if (text.size() > 1 && text.starts_with('"') && text.ends_with('"')) {
        text = text.substr(1, text.size() - 2);
        text = ReplaceAll(text, "\"\"", "\"");
    }
    return std::string(Trim(text));
}

// Only a tab also separates cells within quotes, brackets, braces and parentheses.
std::vector<std::string> SplitCells(std::string_view line, char delimiter) {
    if (delimiter == '|' && Trim(line).starts_with('|')) line = Trim(line).substr(1);
    std::vector<std::string> cells(1);
    char closing = 0;
    const std::size_t last_parenthesis = line.rfind(')');
    for (std::size_t at = 0; at < line.size(); ++at) {
        const char c = line[at];
        if (c == delimiter && (closing == 0 || c == '\t')) {
            cells.emplace_back();
            continue;
        }
        cells.back() += c;
        if (closing != 0) {
            if (c == closing) closing = 0;
        } else if (c == '"' || c == '[' || c == '{') {
            closing = c == '"' ? '"' : c == '[' ? ']' : '}';
        } else if (c == '(' && last_parenthesis != line.npos && at < last_parenthesis) {
            closing = ')';
        }
    }
    for (std::string& cell : cells) cell = WithoutCellMarkup(cell, delimiter);
    while (!cells.empty() && cells.back().empty()) cells.pop_back();
    return cells;
}

// Returns '\n' if the cells are separated only by spaces.
char FindDelimiter(const std::vector<std::string_view>& lines) {
    for (const char delimiter : {'\t', '|', ';', ','}) {
        std::size_t line_count = 0;  // Those that have the delimiter.
        bool splits_logs = false;    // As the commas of "S1: 1, 1, 2" do.
        std::size_t row_count = 0;
        for (const std::string_view whole_line : lines) {
            const std::string_view line = Trim(WithoutComment(whole_line));
            if (line.empty()) continue;
            row_count += 1;
            if (delimiter == '|' && line.starts_with('|')) return delimiter;
            const std::vector<std::string> cells = SplitCells(line, delimiter);
            if (cells.size() < 2) continue;
            if (delimiter == '\t' || delimiter == '|') return delimiter;
            line_count += 1;
            const std::vector<std::string> words = SplitEntries(cells.front());
            splits_logs = splits_logs || (words.size() > 1 && BeginsWithDigit(words.back())) ||
                          WithAsciiSeparators(cells[0]).find_first_of(":=") != std::string::npos;
        }
        if (2 * line_count > row_count && !splits_logs && row_count > 1) return delimiter;
    }
    return '\n';
}

// A comment ends at a tab or a bar that separates cells, and otherwise with its line or its quotes.
PastedLine SplitLine(std::string_view line, char delimiter) {
    const std::string_view row = WithoutComment(line);
    const bool has_firm_cells = (delimiter == '\t' || delimiter == '|') && !Trim(row).empty();
    PastedLine pasted{.text = Join(SplitWords(row), " "),
                      .cells = SplitCells(has_firm_cells ? line : row, delimiter)};
    std::string earlier_cells;
    for (std::size_t i = 0; i < pasted.cells.size(); ++i) {
        std::string& cell = pasted.cells[i];
        const std::size_t at = FindComment(cell, earlier_cells);
        if (at == 0 && cell.starts_with('#') && !Trim(earlier_cells).empty())
            pasted.number_sign_column = i;
        pasted.AddComment(cell.substr(at));
        cell = std::string(Trim(cell.substr(0, at)));
        // The first few cells tell a heading from a row. The limit keeps a large paste quick.
        if (earlier_cells.size() < 100) earlier_cells += cell + "\t";
    }
    if (!has_firm_cells) {
        if (row.ends_with(delimiter) && line.substr(row.size()).starts_with('#'))
            pasted.number_sign_column = pasted.cells.size();
        pasted.AddComment(Trim(line.substr(row.size())));
    }
    while (!pasted.cells.empty() && pasted.cells.back().empty()) pasted.cells.pop_back();
    return pasted;
}

// Whether `text` is LaTeX, judging by what is not a comment.
bool IsLatexTable(std::string_view text) {
    const std::string rows = Join(SplitAt(text, '\n'), "\n", [](std::string_view line) {
        return std::string(WithoutComment(line));
    });
    if (!HasSubstring(rows, "\\begin{") && !HasSubstring(rows, " & ") &&
        !(HasSubstring(rows, "&") && HasSubstring(text, "\\\\")))
        return false;
    // An ampersand may also be part of a caption above a table of another kind.
    const bool has_other_delimiter = rows.find_first_of("\t|") != std::string::npos;
    const bool has_several_rows = std::ranges::count(rows, '&') > 1;
    return HasSubstring(text, "\\") || (has_several_rows && !has_other_delimiter);
}

}  // namespace

void PastedLine::AddComment(std::string_view more) {
    if (!more.empty()) comment.append(comment.empty() ? "" : " ").append(more);
}

PastedGrid SplitPastedText(std::string_view text) {
    std::string plain = WithoutHtml(WithPlainCharacters(text));
    if (IsLatexTable(plain)) plain = LatexAsTabs(plain);
    JoinQuotedLines(plain);
    std::vector<std::string_view> lines = SplitAt(plain, '\n');
    for (std::string_view& line : lines) {
        if (line.starts_with('>')) line = Trim(line, "> ");  // A quotation in Markdown.
    }
    const auto is_blank = [](std::string_view line) {
        return Trim(line, " \t|-:+=").empty() || Trim(line).starts_with("```");
    };
    std::erase_if(lines, is_blank);
    RemoveMargins(lines);
    std::erase_if(lines, is_blank);
    const char delimiter = FindDelimiter(lines);
    PastedGrid grid{.is_delimited = delimiter != '\n'};
    std::ptrdiff_t blank_columns = PTRDIFF_MAX;
    for (const std::string_view line : lines) {
        PastedLine pasted = SplitLine(line, delimiter);
        if (pasted.cells.empty()) {
            if (!pasted.comment.empty()) grid.comment_lines.push_back(pasted.comment);
            continue;
        }
        const auto first = std::ranges::find_if_not(
            pasted.cells, [](const std::string& cell) { return cell.empty(); });
        blank_columns = std::min(blank_columns, first - pasted.cells.begin());
        grid.lines.push_back(std::move(pasted));
    }
    for (PastedLine& line : grid.lines) {
        line.cells.erase(line.cells.begin(), line.cells.begin() + blank_columns);
        if (line.number_sign_column)
            *line.number_sign_column -= static_cast<std::size_t>(blank_columns);
    }
    return grid;
}

}  // namespace raft::sim
