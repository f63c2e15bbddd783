// Tells the rows of a pasted table from its title, headings and caption, and reads them.

#include "raft/verify/reconstruct/table_paste.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/types/print.h"
#include "raft/verify/reconstruct/table_cells.h"
#include "raft/verify/reconstruct/table_words.h"

namespace raft::verify {

namespace {

using namespace table_words;  // NOLINT(google-build-using-namespace)

constexpr MsgId kMayBeNoServer =
    _("It may be a title or the indexes. Leave it out or, if it is a server, put its log in [ ].");

// Whether there are at least two `numbers`, each one more than the last.
bool CountsUp(const std::vector<Index>& numbers) {
    const auto breaks_count = [](Index a, Index b) { return b != a + 1; };
    return numbers.size() > 1 && std::ranges::adjacent_find(numbers, breaks_count) == numbers.end();
}

// ---- Lines ----

// A line, read as if it were a server's row.
struct PastedRow : PastedLine {
    CellWords words{};  // All of them.
    std::vector<Index> numbers{};
    std::string name{};  // Empty if it begins with an entry.
    CellWords rest{};    // The words after the name.

    [[nodiscard]] bool has_brackets() const { return HasSubstring(text, "["); }
};

// Returns how many words at the start of `row` are its name. `first_words` counts those of all
// rows.
std::size_t NameLengthOf(const PastedRow& row, const std::map<std::string, int>& first_words) {
    const CellWords words = WordsOfCell(row.cells.front());
    if (words.empty() || IsEntryWord(words[0])) return 0;
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (i > 0 && ColumnOfWord(words[i]) && words[i].ends_with(':')) break;
        if (words[i].ends_with(':')) return i + 1;
    }
    if (words.size() == 1) return 1;
    const bool is_id = IsDigit(words[0].back());
    if (row.has_columns && !(is_id && IsEntryWord(words[1]))) return words.size();
    // In "Server 1 1 2", the first number belongs to the name.
    const bool is_noun = IsAmong(words[0], "server_nouns") || IsAmong(words[0], "title_nouns") ||
                         (!is_id && first_words.at(words[0]) > 1);
    return is_noun && !HasSubstring(row.cells.front(), words[0] + " [") ? 2 : 1;
}

// A slide or a PDF may yield each cell on a line of its own, or a name above its log.
void JoinStackedLines(std::vector<PastedLine>& lines) {
    const bool is_stacked = std::ranges::all_of(lines, [](const PastedLine& line) {
        const CellWords words = WordsOfCell(Join(line.cells, " "));
        if (line.has_columns || words.empty()) return false;
        const bool is_noun = IsAmong(words[0], "server_nouns") || IsAmong(words[0], "title_nouns");
        return IsEntryWord(words[0]) ||
               std::ranges::count_if(words, IsEntryWord) <= (is_noun ? 1 : 0);
    });
    std::vector<PastedLine> joined;
    bool follows_name = false;
    for (PastedLine& line : lines) {
        const CellWords words = WordsOfCell(Join(line.cells, " "));
        const bool is_log = !words.empty() && IsEntryWord(words[0]);
        const bool continues = !joined.empty() && words.size() == 1 && joined.back().has_columns;
        if (is_stacked && is_log && (follows_name || continues)) {
            std::ranges::copy(words, std::back_inserter(joined.back().cells));
            joined.back().has_columns = words.size() == 1;
        } else {
            joined.push_back(std::move(line));
        }
        const std::string stem = StemOfName(joined.back().cells.front());
        follows_name =
            !is_log && !words.empty() && words.size() <= 2 && !IsAmong(stem, "title_nouns");
    }
    lines = std::move(joined);
}

std::vector<PastedRow> PastedRowsOf(std::string_view text) {
    std::vector<PastedLine> lines = PastedLinesOf(text);
    JoinStackedLines(lines);
    std::vector<PastedRow> rows;
    std::map<std::string, int> first_words;
    for (PastedLine& line : lines) {
        PastedRow row{std::move(line)};
        for (const std::string& cell : row.cells)
            std::ranges::copy(WordsOfCell(cell), std::back_inserter(row.words));
        for (const std::string& word : row.words) {
            const auto number = NumberOfWord(&word == row.words.data() ? word : EntryOfWord(word));
            if (number) row.numbers.push_back(*number);
        }
        if (!row.words.empty()) first_words[row.words[0]] += 1;
        rows.push_back(std::move(row));
    }
    for (PastedRow& row : rows) {
        const std::span<const std::string> words = row.words;
        std::span<const std::string> name = words.first(NameLengthOf(row, first_words));
        // What follows a name, as in "S1 (leader, term 2):", is the server's state.
        const auto is_state = [](const std::string& word) {
            return RoleOfWord(word) || ColumnOfWord(word) || MeansCrashed(word);
        };
        if (name.size() > 1 && !MeansFirstIndex(Join(name, " ")))
            name = {name.begin(), std::find_if(name.begin() + 1, name.end(), is_state)};
        row.name = Trim(Join(name, " "), " :");
        row.rest.assign(name.end(), words.end());
    }
    // "Server 1 2 3" is the heading if a row for Server 1 follows, or none for another "Server".
    for (std::size_t i = 1; i < rows.size(); ++i) {
        PastedRow& above = rows[i - 1];
        if (above.name.ends_with(" 1") && CountsUp(above.numbers) &&
            (above.name == rows[i].name || first_words[above.words.front()] == 1))
            above.name = above.words.front();
    }
    return rows;
}

// `words` belong to the log, until a label names another column.
void ReadRowWords(std::span<const std::string> words, TableRow& row) {
    TableColumn column = TableColumn::kLog;
    for (const std::string& word : words) {
        std::string& cell = row[column];
        // A vote may be for a server that is named "leader".
        const bool follows_label = column != TableColumn::kLog && cell.empty();
        if (const auto next_column = ColumnOfWord(word); next_column && !follows_label) {
            column = *next_column;
        } else if (const auto role = RoleOfWord(word); role && !follows_label) {
            row.role = *role;
        } else if (MeansCrashed(word)) {
            row.is_down = true;
        } else if (column == TableColumn::kTerm || column == TableColumn::kCommit) {
            cell += (cell.empty() ? "" : " ") + BareWord(word);
            if (row[TableColumn::kLog].empty()) column = TableColumn::kLog;
        } else if (column == TableColumn::kVote) {
            cell += (cell.empty() ? "" : " ") + word;
        } else if (!IsAmong(word, "filler_words")) {  // "leader for term 8"
            cell += (cell.empty() ? "" : " ") + EntryOfWord(word);
        }
    }
}

std::string ExcerptOf(const PastedLine& line) {
    constexpr std::size_t kQuotedBytesMax = 48;
    const std::string text = Join(SplitWords(line.text), " ");
    const std::string excerpt(TruncateUtf8(text, kQuotedBytesMax));
    return excerpt == text ? text : excerpt + "…";
}

// ---- The table ----

class PastedTableReader {
  public:
    explicit PastedTableReader(std::string_view text) : rows_(PastedRowsOf(text)) {
        for (const PastedRow& row : rows_) {
            has_columns_ |= row.has_columns && row.cells.size() > 1;
            const std::string stem = StemOfName(row.name);
            if (stem != BareWord(row.name) && !IsAmong(stem, "title_nouns"))
                has_series_ |= ++stem_counts_[stem] > 1;
        }
        has_names_ = std::ranges::any_of(rows_, [&](const PastedRow& row) {
            return !row.name.empty() && !IsHeading(row) && !IsText(row);
        });
    }

    PasteResult Read() {
        for (const PastedRow& row : rows_) {
            if (const LocalizedText error = ReadLine(row); !error.empty())
                return Refused(row, error);
        }
        if (table_.rows.empty()) {
            return {.message = _("Nothing was pasted, because no line has the name of a server and "
                                 "its log.")};
        }
        const ParsedTable parsed = ParseTable(table_);
        if (!parsed.errors.empty()) {
            const TableError& error = parsed.errors.front();
            return Refused(error.row ? *read_rows_[*error.row] : *index_row_, error.message);
        }
        if (const LocalizedText doubt = DoubtAboutFirstRow(); !doubt.empty())
            return Refused(*read_rows_.front(), doubt);
        return {std::move(table_), Report(parsed)};
    }

  private:
    // Whether its name is a role, or one of a series such as S1, S2.
    [[nodiscard]] bool IsSurelyServer(const PastedRow& row) const {
        if (row.name.empty()) return false;
        const auto stem = stem_counts_.find(StemOfName(row.name));
        const bool is_numbered = StemOfName(row.name) != BareWord(row.name);
        const bool has_role = row.words.size() > 2 && RoleOfWord(row.words[1]) &&
                              IsEntryWord(row.words[2]);  // "old leader 1"
        return has_role || RoleOfWord(StemOfName(row.words[0])) ||
               IsAmong(row.name, "leader_names") ||
               (is_numbered && stem != stem_counts_.end() && stem->second > 1);
    }

    // Whether it has the indexes, or names the columns.
    [[nodiscard]] bool IsHeading(const PastedRow& row) const {
        if (IsSurelyServer(row) || (row.numbers.size() > 1 && !CountsUp(row.numbers))) return false;
        if (!row.name.empty() && IsAmong(row.name, "title_nouns") && !read_rows_.empty())
            return false;
        const auto is_index = [](const std::string& word) { return IsAmong(word, "index_nouns"); };
        if (row.numbers.size() < 2) {
            const auto is_title = [](const std::string& cell) {
                return ColumnOfWord(cell) || IsAmong(StemOfName(cell), "index_nouns");
            };
            return row.cells.size() > 1 &&
                   std::any_of(row.cells.begin() + 1, row.cells.end(), is_title);
        }
        const bool is_above_names = IsAmong(row.words[0], "server_nouns") && rows_.size() > 1;
        return std::ranges::any_of(row.words, is_index) || is_above_names ||
               row.cells.front().empty() ||
               (row.name.empty() ? has_names_
                                 : has_series_ && read_rows_.empty() && row.numbers[0] == 1);
    }

    // Whether it is a title, a caption or other prose.
    [[nodiscard]] bool IsText(const PastedRow& row) const {
        const auto entry_count = std::ranges::count_if(row.rest, IsEntryWord);
        if (row.name.empty())
            return entry_count == 0 || (has_names_ && entry_count == 1 && row.cells.size() == 1);
        if (IsAmong(StemOfName(row.words[0]), "title_nouns")) return true;
        TableRow state;
        ReadRowWords(row.rest, state);
        const CellWords log = SplitEntries(state[TableColumn::kLog]);
        const bool is_log = std::ranges::all_of(log, IsEntryWord);
        if (IsSurelyServer(row)) {
            // A sentence, as opposed to a row with a mistake.
            return !is_log && entry_count < 2 && !row.has_columns &&
                   std::ranges::none_of(log[0], IsDigit) &&
                   (log.size() > 1 || !IsDigit(row.name.back()));
        }
        if (row.has_brackets() && is_log) return false;
        if (!columns_.empty() && row.cells.size() > 1) return false;
        if (!is_log)
            return entry_count < 2 || (!row.has_columns && (has_columns_ || !IsEntryWord(log[0])));
        if (row.has_columns && !log.empty()) return false;
        if (log.size() == 1) return has_series_ || has_columns_;
        return log.empty() && (has_series_ || read_rows_.empty() || row.follows_blank_line);
    }

    // Returns why `row` shows that the table cannot be read as one server in each row; or nothing.
    [[nodiscard]] LocalizedText WhyLayoutIsUnclear(const PastedRow& row) const {
        // A spreadsheet puts quotes around such a cell.
        if (row.has_columns && row.cells.back().starts_with('"'))
            return _("It has a cell of several lines. Keep only the term, or write term:command.");
        if (!read_rows_.empty() || row.words.size() < 2) return {};
        const auto names_server = [](const std::string& name) {
            const std::string stem = StemOfName(name);
            return stem != BareWord(name) &&
                   (stem == "s" || RoleOfWord(stem) || IsAmong(stem, "server_nouns"));
        };
        const CellWords& titles = row.cells.size() > 1 ? row.cells : row.words;
        if (titles.size() > 2 ? std::all_of(titles.begin() + 1, titles.end(), names_server)
                              : std::ranges::all_of(titles, names_server))
            return _("Its servers are columns. Transpose the table, so that each has a row.");
        const auto is_state = [](const std::string& word) {
            return ColumnOfWord(word).value_or(TableColumn::kLog) != TableColumn::kLog;
        };
        const auto is_heading = [](const std::string& word) {
            return ColumnOfWord(word) || NumberOfWord(word) || IsAmong(word, "server_nouns") ||
                   IsAmong(word, "index_nouns") || IsAmong(word, "role_headings");
        };
        const bool has_log_and_state =
            std::ranges::any_of(row.words, is_state) &&
            (row.numbers.size() > 1 ||
             std::ranges::count(row.words, TableColumn::kLog, ColumnOfWord) > 0);
        if (row.cells.size() == 1 && !IsSurelyServer(row) && has_log_and_state &&
            std::ranges::all_of(row.words, is_heading) && !row.has_brackets())
            return _(
                "Spaces do not show where its columns end. Separate them with tabs or |, or keep "
                "only the logs.");
        return {};
    }

    // Returns why the table is refused because of `row`; usually nothing.
    LocalizedText ReadLine(const PastedRow& row) {
        if (!is_finished_ && MeansFirstIndex(row.name)) {
            table_.first_index = Join(row.rest, " ");
            index_row_ = &row;
            return {};
        }
        if (!is_finished_) {
            if (LocalizedText reason = WhyLayoutIsUnclear(row); !reason.empty()) return reason;
        }
        if (!is_finished_ && IsHeading(row)) {
            skipped_rows_.push_back(&row);
            return ReadHeading(row);
        }
        if (is_finished_ || IsText(row)) {
            // What follows may mention the servers again, as an answer key does.
            is_finished_ |= row.follows_blank_line && !read_rows_.empty();
            skipped_rows_.push_back(&row);
            return {};
        }
        if (table_.rows.size() == kTableRowsMax)
            return FormatText(_("A table has at most {most} servers."), {{"most", kTableRowsMax}});
        const bool follows_heading = index_row_ != nullptr && read_rows_.empty();
        const bool is_stray =
            IsAmong(row.name, "index_nouns") ||
            (has_series_ && !IsSurelyServer(row) && !row.name.empty() && !follows_heading);
        if (is_stray && !row.has_brackets()) return kMayBeNoServer;
        read_rows_.push_back(&row);
        return ReadServerRow(row, table_.rows.emplace_back());
    }

    LocalizedText ReadHeading(const PastedRow& row) {
        if (!row.numbers.empty() && row.numbers.front() == 0)
            return _("Its indexes begin at 0, but those of a Raft log begin at 1.");
        if (!row.numbers.empty() && row.numbers.front() > 1)
            table_.first_index = std::to_string(row.numbers.front());
        if (index_row_ == nullptr) index_row_ = &row;
        // A single heading spans all entries, whatever it says.
        if (row.cells.size() < 3 || !read_rows_.empty()) return {};
        columns_ = row.cells;
        if (has_names_ && NumberOfWord(columns_.front())) columns_.insert(columns_.begin(), "");
        return {};
    }

    LocalizedText ReadServerRow(const PastedRow& pasted, TableRow& row) {
        const bool has_name_column = !columns_.empty() && !NumberOfWord(columns_.front());
        row[TableColumn::kName] = pasted.name;
        if (pasted.name.empty() && has_name_column && pasted.cells.size() > 1) {
            row[TableColumn::kName] = pasted.cells.front();
        } else if (pasted.name.empty() && has_names_) {
            return _("It does not begin with the name of a server.");
        }
        if (!pasted.name.empty())
            row.role = RoleOfWord(StemOfName(pasted.words[0])).value_or(Role::kFollower);
        const bool has_own_cells =
            pasted.has_columns || pasted.cells.front() == row[TableColumn::kName];
        LocalizedText error = has_name_column && has_own_cells && pasted.cells.size() > 1
                                  ? ReadCellsUnderHeadings(pasted, row)
                                  : ReadCells(pasted, row);
        // The cells after a short log are blank.
        std::string& log = row[TableColumn::kLog];
        while (log == "_" || log.ends_with(" _")) log = Trim(log.substr(0, log.size() - 1));
        if (row.is_down) row.role = Role::kFollower;
        return error;
    }

    LocalizedText ReadCellsUnderHeadings(const PastedRow& pasted, TableRow& row) const {
        const CellWords first_cell = WordsOfCell(pasted.cells.front());
        const std::size_t name_length =
            std::max<std::size_t>(pasted.words.size() - pasted.rest.size(), 1);
        if (name_length < first_cell.size())
            ReadRowWords(std::span(first_cell).subspan(name_length), row);
        for (std::size_t i = 1; i < pasted.cells.size(); ++i) {
            const std::string heading = i < columns_.size() ? columns_[i] : "";
            const CellWords heading_words = SplitEntries(heading);
            const auto column =
                heading_words.empty() ? TableColumn::kLog : ColumnOfWord(heading_words[0]);
            CellWords words = WordsOfCell(pasted.cells[i]);
            if (const std::string bare = BareWord(heading); !bare.empty() && IsDigit(bare.back())) {
                if (std::ranges::count_if(words, IsEntryWord) > 1)
                    return _("It has several entries at one index.");
                if (words.empty()) words = {"_"};
            } else if (const auto state = ColumnOfWord(heading);
                       state && state != TableColumn::kLog) {
                row[*state] = pasted.cells[i];
                continue;
            } else if (column != TableColumn::kLog && std::ranges::any_of(words, IsEntryWord)) {
                return FormatText(
                    _("The column “{text}” is not an index, Log, Term, Vote or Commit."),
                    {{"text", heading}});
            }
            ReadRowWords(words, row);
        }
        return {};
    }

    LocalizedText ReadCells(const PastedRow& pasted, TableRow& row) const {
        bool follows_blank = false;
        std::size_t cells_with_entries = 0;
        bool has_list = false;
        for (std::size_t i = pasted.name.empty() ? 0 : 1; i < pasted.cells.size(); ++i) {
            const auto count = std::ranges::count_if(WordsOfCell(pasted.cells[i]), IsEntryWord);
            // Skipping the blank would move the later entries to other indexes.
            if (follows_blank && count > 0) return _("It has a blank cell. Write _ for a hole.");
            follows_blank |= pasted.cells[i].empty();
            cells_with_entries +=
                count > 0 && IsEntryWord(SplitEntries(pasted.cells[i])[0]) ? 1U : 0U;
            has_list |= count > 1 || pasted.cells[i].starts_with('[');
        }
        if (pasted.has_columns && has_list && cells_with_entries > 1)
            return _("It has numbers beside its log. Add headings, such as Term and Log.");
        ReadRowWords(pasted.rest, row);
        return {};
    }

    // Whether each row has a dash after its name, or between all of its entries.
    [[nodiscard]] bool MayDashesSeparate() const {
        const auto all_rows = [&](const auto& holds) {
            return std::ranges::all_of(read_rows_, [&](const PastedRow* row) {
                return !row->has_columns && (row->rest.empty() || holds(row->rest));
            });
        };
        const auto begins_with_dash = [](const CellWords& words) { return words[0] == "-"; };
        const auto alternates = [](const CellWords& words) {
            return 2 * static_cast<std::size_t>(std::ranges::count(words, "-")) + 1 ==
                       words.size() &&
                   words.back() != "-";
        };
        const CellWords& first = read_rows_.front()->rest;
        return std::ranges::count(first, "-") > 0 &&
               (all_rows(begins_with_dash) || all_rows(alternates));
    }

    // Where names do not tell a title or the indexes from a log, returns why that is unclear.
    [[nodiscard]] LocalizedText DoubtAboutFirstRow() const {
        const PastedRow& first = *read_rows_.front();
        if (MayDashesSeparate())
            return _("A dash may be a hole or a separator. Leave it out, or write _ for a hole.");
        if (first.has_brackets() || !columns_.empty()) return {};
        if (const std::string term = first.rest.empty() ? "" : first.rest[0];
            term.size() > 2 && term[0] == '1' && NumberOfWord(term) && std::ranges::is_sorted(term))
            return _(
                "Its digits may be one term or several. Separate the terms, or put the log in [ "
                "].");
        if (IsSurelyServer(first)) return {};
        std::vector<Index> first_column;
        Index other_terms_max = 0;
        for (const PastedRow* const row : read_rows_) {
            if (row->numbers.empty()) continue;
            first_column.push_back(row->numbers.front());
            if (row != &first) other_terms_max = std::max(other_terms_max, row->numbers.back());
        }
        const auto has_several = [](const PastedRow* row) { return row->words.size() > 1; };
        const bool is_one_column = std::ranges::none_of(read_rows_, has_several);
        const bool may_be_indexes = CountsUp(first.numbers) && index_row_ == nullptr;
        if (first.name.empty() && (may_be_indexes || is_one_column || CountsUp(first_column))) {
            return _(
                "It is unclear what its numbers stand for. Begin each row with the name "
                "of its server.");
        }
        const bool may_be_title = first.numbers.size() == 1 && first.cells.size() == 1;
        const auto has_log = [](const PastedRow* row) { return row->numbers.size() > 1; };
        if (may_be_title && read_rows_.size() > 1 &&
            std::all_of(read_rows_.begin() + 1, read_rows_.end(), has_log))
            return kMayBeNoServer;
        if (first.name.empty() || read_rows_.size() == 1 || !(may_be_title || may_be_indexes) ||
            first.numbers.back() <= other_terms_max + (may_be_indexes ? 1 : 0))
            return {};
        return kMayBeNoServer;
    }

    [[nodiscard]] static PasteResult Refused(const PastedLine& line, const LocalizedText& reason) {
        return {.message = FormatText(
                    _("Nothing was pasted, because of line {n}, “{line}”. {reason}"),
                    {{"n", line.number}, {"line", ExcerptOf(line)}, {"reason", reason}})};
    }

    [[nodiscard]] LocalizedText Report(const ParsedTable& parsed) const {
        constexpr std::size_t kQuotedLinesMax = 4;
        LocalizedText report = FormatText(_("The pasted table has these servers: {names}."),
                                          {{"names", Join(parsed.names, ", ")}});
        for (std::size_t i = 0; i < std::min(skipped_rows_.size(), kQuotedLinesMax + 1); ++i) {
            report = sim::JoinSentences(
                report, FormatText(i < kQuotedLinesMax ? _("Skipped line {n}, “{line}”.")
                                                       : _("Other lines skipped: {count}."),
                                   {{"n", skipped_rows_[i]->number},
                                    {"line", ExcerptOf(*skipped_rows_[i])},
                                    {"count", skipped_rows_.size() - i}}));
        }
        return report;
    }

    const std::vector<PastedRow> rows_;
    std::map<std::string, int> stem_counts_{};  // Of the names that end in a number or a letter.
    bool has_series_ = false;                   // Two of those have the same stem.
    bool has_columns_ = false;
    bool has_names_ = false;  // If not, the rows are only logs.

    StateTable table_{.rows = {}};
    std::vector<std::string> columns_{};  // The cells of the heading, if there is one.
    const PastedRow* index_row_ = nullptr;
    std::vector<const PastedRow*> read_rows_{};  // One for each row of `table_`.
    std::vector<const PastedRow*> skipped_rows_{};
    bool is_finished_ = false;  // Only text follows.
};

}  // namespace

bool IsPastedTable(std::string_view text) {
    return Trim(text).find_first_of("\r\n\t\v") != std::string_view::npos;
}

PasteResult ReadPastedTable(std::string_view text) {
    if (text.size() > kPastedBytesMax) {
        return {.message =
                    FormatText(_("Nothing was pasted, because the text has more than {most} kB."),
                               {{"most", kPastedBytesMax / 1000}})};
    }
    return PastedTableReader(text).Read();
}

}  // namespace raft::verify
