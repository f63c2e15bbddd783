// Splits the lines of a pasted table into the cells of a `StateTable`.

#include "raft/verify/reconstruct/table_paste.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"

namespace raft::verify {

namespace {

// ---- Words ----

// Whether `word` is `label` in any language, ignoring case.
bool IsLabel(std::string_view word, const MsgId& label) {
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        if (EqualsIgnoreCase(word, label.In(static_cast<Language>(i)))) return true;
    }
    return false;
}

std::optional<Role> RoleOfWord(std::string_view word) {
    if (IsLabel(word, _("Leader"))) return Role::kLeader;
    if (IsLabel(word, _("Candidate"))) return Role::kCandidate;
    if (IsLabel(word, _("Follower"))) return Role::kFollower;
    return std::nullopt;
}

std::optional<TableColumn> ColumnOfWord(std::string_view word) {
    if (IsLabel(word, _("Term"))) return TableColumn::kTerm;
    if (IsLabel(word, _("Vote"))) return TableColumn::kVote;
    if (IsLabel(word, _("Commit", "a column with commitIndex"))) return TableColumn::kCommit;
    return std::nullopt;
}

// Returns the cells of `line`, which are separated by the tabs, commas and bars outside quotes.
std::vector<std::string> SplitCells(std::string_view line) {
    std::vector<std::string> cells(1);
    bool in_quotes = false;
    bool is_escaped = false;
    for (const char c : WithAsciiSeparators(line)) {
        if (!in_quotes && (c == '\t' || c == ',' || c == '|')) {
            cells.emplace_back();
            continue;
        }
        cells.back() += c;
        if (c == '"' && !is_escaped) in_quotes = !in_quotes;
        is_escaped = in_quotes && c == '\\' && !is_escaped;
    }
    return cells;
}

// ---- Lines ----

// Whether a blank cell lies between two others. Skipping it would move the later entries to other
// indexes.
bool HasBlankCell(const std::vector<std::string>& cells) {
    const auto is_blank = [](const std::string& cell) { return Trim(cell).empty(); };
    const auto first = std::ranges::find_if_not(cells, is_blank);
    const auto gap = std::find_if(first, cells.end(), is_blank);
    return !std::all_of(gap, cells.end(), is_blank);
}

// Removes the name from the start of `words`. Returns an empty text if there is none.
std::string TakeServerName(std::span<const std::string>& words) {
    if (words.empty()) return "";
    const auto has_colon = [](const std::string& word) { return word.ends_with(':'); };
    if (const auto last = std::ranges::find_if(words, has_colon); last != words.end()) {
        const std::string name = Join(std::span(words.begin(), last + 1), " ");
        words = {last + 1, words.end()};
        return std::string(Trim(name, " :"));
    }
    const std::string& name = words.front();
    if (IsDigit(name.front()) || MeansHole(name) || HasSubstring(name, ":")) return "";
    words = words.subspan(1);
    return name;
}

// `words` are those after the name. They belong to the log, until a label names another column.
TableRow RowOfWords(const std::string& name, std::span<const std::string> words) {
    TableRow row{.role = RoleOfWord(name).value_or(Role::kFollower)};
    row[TableColumn::kName] = name;
    TableColumn column = TableColumn::kLog;
    for (const std::string& word : words) {
        std::string& cell = row[column];
        // A vote may be for a server that is named "leader".
        const bool follows_label = column != TableColumn::kLog && cell.empty();
        if (const auto next_column = ColumnOfWord(word); next_column && !follows_label) {
            column = *next_column;
        } else if (const auto role = RoleOfWord(word); role && !follows_label) {
            row.role = *role;
        } else if (IsLabel(word, _("Crashed")) || EqualsIgnoreCase(word, "down")) {
            row.is_down = true;
        } else {
            cell += (cell.empty() ? "" : " ") + word;
        }
    }
    if (row.is_down) row.role = Role::kFollower;
    return row;
}

// Adds a row or the first index to `table`. Returns why `line` is neither; empty if it was added.
LocalizedText AddPastedLine(std::string_view line, StateTable& table) {
    const std::vector<std::string> cells = SplitCells(line);
    if (HasBlankCell(cells)) return _("It has a blank cell. Write _ for a hole.");
    const std::vector<std::string> all_words = SplitEntries(Join(cells, ","));
    std::span<const std::string> words = all_words;
    const std::string name = TakeServerName(words);
    if (name.empty()) return _("It does not begin with the name of a server.");
    if (IsLabel(name, _("index")) || IsLabel(name, _("Server")))
        return _("It is a heading. Leave it out.");
    if (IsLabel(name, _("First index"))) {
        table.first_index = Join(words, " ");
        return {};
    }
    if (table.rows.size() == kTableRowsMax)
        return FormatText(_("A table has at most {most} servers."), {{"most", kTableRowsMax}});
    table.rows.push_back(RowOfWords(name, words));
    return {};
}

// `line_index` is that of the line at fault in `lines`.
PasteResult RefusedPaste(std::span<const std::string_view> lines, std::size_t line_index,
                         const LocalizedText& reason) {
    constexpr std::size_t kQuotedBytesMax = 48;
    const std::string line = ReplaceAll(std::string(Trim(lines[line_index])), "\t", " ");
    std::string excerpt(TruncateUtf8(line, kQuotedBytesMax));
    if (excerpt != line) excerpt += "…";
    return {.message = FormatText(_("Nothing was pasted, because of line {n}, “{line}”. {reason}"),
                                  {{"n", line_index + 1}, {"line", excerpt}, {"reason", reason}})};
}

}  // namespace

bool IsPastedTable(std::string_view text) {
    return Trim(text).find_first_of("\n\t") != std::string_view::npos;
}

PasteResult ReadPastedTable(std::string_view text) {
    const std::vector<std::string_view> lines = SplitAt(Trim(text), '\n');
    StateTable table{.rows = {}};
    std::vector<std::size_t> line_of_row;
    std::size_t line_of_first_index = 0;
    std::size_t line = 0;
    for (; line < lines.size() && !Trim(lines[line]).empty(); ++line) {
        const LocalizedText error = AddPastedLine(Trim(lines[line]), table);
        if (!error.empty()) return RefusedPaste(lines, line, error);
        if (table.rows.size() > line_of_row.size()) {
            line_of_row.push_back(line);
        } else {
            line_of_first_index = line;
        }
    }
    if (table.rows.empty())
        return RefusedPaste(lines, 0, _("It does not begin with the name of a server."));
    if (const std::vector<TableError> errors = ParseTable(table).errors; !errors.empty()) {
        const TableError& error = errors.front();
        return RefusedPaste(lines, error.row ? line_of_row[*error.row] : line_of_first_index,
                            error.message);
    }
    const LocalizedText message =
        FormatText(line == lines.size()
                       ? _("The pasted text replaced the table (rows: {n}).")
                       : _("The pasted text replaced the table (rows: {n}). The text after the "
                           "first blank line was left out."),
                   {{"n", table.rows.size()}});
    return {std::move(table), message};
}

}  // namespace raft::verify
