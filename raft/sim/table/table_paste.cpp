// Decides what the lines and columns of a pasted table mean, and reports those that it leaves out.

#include "raft/sim/table/table_paste.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>
#include <utility>

#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/script/server_names.h"
#include "raft/sim/script/token_reader.h"
#include "raft/sim/table/table_markup.h"

namespace raft::sim {

namespace {

using PastedCells = std::vector<std::string>;

// What a pasted column holds. The first five are the `TableColumn`s.
enum class PastedField : std::uint8_t { kName, kLog, kTerm, kVote, kCommit, kRole, kUnknown };
constexpr std::size_t kPastedFieldCount = 6;

// ---- Words ----

// Indexed by `PastedField`.
constexpr std::array<MsgId, kPastedFieldCount> kFieldHeadings{
    _("server, servers, node, peer, replica, name, id, server id, server name, node id",
      "headings of a pasted table"),
    _("log, logs, entries, log entries, terms, log terms", "headings of a pasted table"),
    _("term, current term", "headings of a pasted table"),
    _("vote, voted, voted for", "headings of a pasted table"),
    _("commit, committed, commit index", "headings of a pasted table"),
    _("role, state, status", "headings of a pasted table")};
constexpr MsgId kIndexHeadings =
    _("index, indexes, idx, log index, entry, slot, server index", "headings of a pasted table");
constexpr MsgId kIndexLabels =
    _("log entry, log entry number, entry number, log slot, indices", "headings of a pasted table");
constexpr MsgId kCaptionWords =
    _("figure, fig, table, slide, example, exercise, question, problem", "words of a caption");

// Returns the letters and digits of `text`, so that "Voted for:" equals "votedFor".
std::string HeadingKey(std::string_view text) {
    std::string key = ToLower(WithAsciiSeparators(text));
    std::erase_if(key, [](char c) {
        return std::string_view(" _-.:=#()[]/\\").find(c) != std::string_view::npos;
    });
    return key;
}

// Whether `text` is one of the comma-separated `words`, in any language.
bool IsOneOfWords(std::string_view text, const MsgId& words) {
    if (BeginsWithDigit(text)) return false;  // Most cells; this keeps a large paste quick.
    const std::string key = HeadingKey(text);
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        for (const std::string_view word : SplitAt(words.In(static_cast<Language>(i)), ',')) {
            if (HeadingKey(word) == key) return true;
        }
    }
    return false;
}

PastedField FieldOfHeading(std::string_view heading) {
    std::size_t field = 0;
    while (field < kPastedFieldCount && !IsOneOfWords(heading, kFieldHeadings.at(field))) ++field;
    return static_cast<PastedField>(field);
}

bool IsHeadingWord(std::string_view text) {
    return FieldOfHeading(text) != PastedField::kUnknown || IsOneOfWords(text, kIndexHeadings);
}

// Reads "3", "#3", "Index 3" or "log[3]".
std::optional<Index> IndexOfHeading(std::string_view heading) {
    const std::size_t digits_at = std::min(heading.find_first_of("0123456789"), heading.size());
    const std::string_view label = heading.substr(0, digits_at);
    if (!Trim(label, " #[").empty() && !IsOneOfWords(label, kIndexHeadings) &&
        FieldOfHeading(label) != PastedField::kLog)
        return std::nullopt;
    return ParseExactNumber<Index>(Trim(heading.substr(digits_at), "]"));
}

std::optional<Role> RoleOfWord(std::string_view word) {
    if (IsOneOfWords(word, _("Leader"))) return Role::kLeader;
    if (IsOneOfWords(word, _("Candidate"))) return Role::kCandidate;
    if (IsOneOfWords(word, _("Follower"))) return Role::kFollower;
    return std::nullopt;
}

// Returns the role in a name such as "leader" or "S1 (leader)". Removes it if it is in parentheses.
std::optional<Role> TakeRoleFromName(std::string& name) {
    const std::size_t open = name.rfind('(');
    if (open != std::string::npos && open > 0) {
        if (const auto role = RoleOfWord(name.substr(open))) {
            name = std::string(Trim(name.substr(0, open)));
            return role;
        }
    }
    // Chinese has no space before its word for "log".
    std::string words = ReplaceAll(name, "'s", "");
    for (std::size_t i = 0; i < Languages().size(); ++i)
        words = ReplaceAll(words, _("Log").In(static_cast<Language>(i)), "");
    for (const std::string_view word : SplitWords(words)) {
        if (const auto role = RoleOfWord(word)) return role;
    }
    return std::nullopt;
}

bool LooksLikeEntry(std::string_view cell) {
    cell = Trim(cell, "[");
    return MeansHole(cell) ||
           (!cell.ends_with(':') &&
            ParseExactNumber<Term>(cell.substr(0, cell.find_first_of(":, "))).has_value());
}

// Whether `name` is like "S1", "(a)", "Server 1", "Follower B" or "leader".
bool IsTypicalServerName(std::string name) {
    name = std::string(Trim(name, " :"));
    const bool has_role = TakeRoleFromName(name).has_value();
    const std::vector<std::string_view> words = SplitWords(name);
    if (words.empty() || words.size() > 2) return false;
    if (NextInSeries(std::string(words.back())).empty()) return has_role && words.size() == 1;
    return words.size() == 1 || has_role || FieldOfHeading(words[0]) == PastedField::kName;
}

// Whether `name` is that of a caption, or of a row that holds something else, such as nextIndex.
bool NamesSomethingElse(std::string_view name) {
    return IsOneOfWords(name.substr(0, name.find_first_of(" 0123456789")), kCaptionWords) ||
           IsHeadingWord(name) || HasSubstring(HeadingKey(name), "index");
}

// Converts a cell that holds a whole log, or one entry such as "3" or "3 mov".
std::string PastedEntries(const std::string& cell) {
    const std::vector<std::string> words = SplitEntries(cell);
    if (words.empty()) return "_";
    if (words.size() < 2 || !ParseExactNumber<Term>(words[0]) || LooksLikeEntry(words[1]))
        return Join(words, " ");
    const std::string ascii = WithAsciiSeparators(cell);  // The words are parts of this text.
    return words[0] + ":" +
           QuoteIfNeeded(Trim(std::string_view(ascii).substr(ascii.find(words[1]))));
}

bool HoldsSeveralEntries(const std::string& cell) {
    return SplitEntries(PastedEntries(cell)).size() > 1;
}

// ---- Other notations, and comments ----

// Reads "T2", "term2" or "term=2", and with `may_be_bare` also "2".
std::optional<Term> TermOfWord(std::string_view word, bool may_be_bare) {
    const std::size_t digits_at = std::min(word.find_first_of("0123456789"), word.size());
    const std::string label = HeadingKey(word.substr(0, digits_at));
    if (label != "t" && label != "term" && !(may_be_bare && digits_at == 0)) return std::nullopt;
    return ParseExactNumber<Term>(word.substr(digits_at));
}

// Converts "T2", "2.1", "x(T2)", "2(x)", "x:T2" and "T2:x" to "2" or "2:x". Returns any other word
// as it is. A label that is only a number is an index or a serial number, and is dropped.
std::string InTableNotation(const std::string& word) {
    const std::size_t at =
        std::min(word.find_first_of(word.ends_with(')') ? "(" : ":.@/-"), word.size());
    const std::string first = word.substr(0, at);
    const std::string second(Trim(word.substr(std::min(at + 1, word.size())), ")"));
    const bool is_pair = at > 0 && !second.empty();
    if ((!is_pair && at < word.size()) || first.find(':') != std::string::npos) return word;
    const auto entry = [](Term term, const std::string& label) {
        const bool has_label = !label.empty() && !ParseExactNumber<Index>(label);
        return std::to_string(term) + (has_label ? ":" + label : "");
    };
    if (const auto term = TermOfWord(first, false)) return entry(*term, second);
    if (const auto term = TermOfWord(second, false)) return entry(*term, first);
    if (!is_pair || word[at] == ':') return word;
    const auto left = TermOfWord(first, true);
    const auto right = TermOfWord(second, true);
    if (left && right) return word[at] == '.' ? entry(*left, "") : first + ":" + second;
    return word[at] != '(' ? word
           : left          ? entry(*left, second)
           : right         ? entry(*right, first)
                           : word;
}

// Whether `words` are only roles and labeled values, as in "(leader, term 3)".
bool StatesValues(std::span<const std::string> words) {
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (RoleOfWord(words[i])) continue;
        const PastedField field = FieldOfHeading(words[i]);
        if (field <= PastedField::kLog || field == PastedField::kUnknown || ++i == words.size())
            return false;
    }
    return true;
}

bool IsDash(std::string_view word) {
    return word == "--" || (MeansHole(word) && word != "_");
}

// Moves the cells from `first` up to `last` to the comment of `line`.
void MoveToComment(PastedLine& line, PastedCells::iterator first, PastedCells::iterator last) {
    line.comment = std::string(Trim(Join(PastedCells(first, last), " ") + " " + line.comment));
    line.cells.erase(first, last);
}

// Takes out the parentheses that do not state values. REQUIRES: the cells are words.
void TakeCommentsFromWords(PastedLine& line) {
    PastedCells& cells = line.cells;
    for (std::size_t i = 1; i < cells.size();) {
        const auto cell = cells.begin() + static_cast<std::ptrdiff_t>(i);
        auto end = std::find_if(
            cell, cell->starts_with('(') ? cells.end() : cell,
            [](const std::string& word) { return word.find(')') != std::string::npos; });
        if (end != cells.end()) ++end;
        const bool is_name = i == 1 && IsTypicalServerName(cells[0] + " " + *cell);
        if (!cell->starts_with('(') || is_name || StatesValues({cell, end})) {
            ++i;
            continue;
        }
        if (std::prev(end)->ends_with(':')) cells[i - 1] += ':';
        MoveToComment(line, cell, end);
    }
}

// Whether the parentheses `group`, which follow `front` in a cell, are a comment.
bool IsCommentInCell(std::string_view front, std::string_view group) {
    const PastedCells words = SplitEntries(front);
    if (RoleOfWord(group) && (words.empty() || !LooksLikeEntry(words[0]))) return false;
    if (IsTypicalServerName(std::string(front).append(group))) return false;
    if (words.empty()) return true;
    const bool is_command = LooksLikeEntry(words[0]) && !LooksLikeEntry(words.back());
    return front.ends_with(' ') && !is_command && !IsHeadingWord(front) && !front.starts_with('(');
}

// Takes out parentheses, and words after a dash. REQUIRES: the line is delimited.
void TakeCommentsFromCells(PastedLine& line) {
    for (std::string& cell : line.cells) {
        const bool is_last = &cell == &line.cells.back();
        // Parentheses at the start of another cell hold a name or an entry.
        std::size_t open = cell.find('(', is_last && line.cells.size() > 1 ? 0 : 1);
        for (; open < cell.find('"'); open = cell.find('(', open)) {
            const std::size_t end = std::min(cell.find(')', open), cell.size() - 1) + 1;
            const std::string group = cell.substr(open, end - open);
            if (IsCommentInCell(std::string_view(cell).substr(0, open), group)) {
                line.AddComment(group);
                cell.erase(open, group.size());
            } else {
                open = end;
            }
        }
        const PastedCells words = SplitEntries(cell);
        const auto dash = std::ranges::adjacent_find(words, [](const auto& word, const auto& next) {
            return IsDash(word) && !LooksLikeEntry(InTableNotation(next));
        });
        // In "2 x - y", the dash is part of the command.
        if (dash != words.end() && (dash - words.begin() < 2 || LooksLikeEntry(*std::prev(dash)))) {
            line.AddComment(Join(PastedCells(dash + 1, words.end()), " "));
            cell = Join(PastedCells(words.begin(), dash), " ");
        }
        cell = std::string(Trim(cell));
    }
    while (!line.cells.empty() && line.cells.back().empty()) line.cells.pop_back();
}

// ---- Lines that have only spaces between their cells ----

// Turns "for example 10 11 12 <- log entry #" into "index 10 11 12". Returns other lines as they
// are.
std::string WithIndexLabelFirst(std::string_view line) {
    const std::size_t label_at = line.find_last_of("0123456789") + 1;
    if (label_at == 0 || label_at == line.size()) return std::string(line);
    const std::size_t numbers_at = line.find_last_not_of("0123456789 ,", label_at - 1) + 1;
    const std::string_view numbers = line.substr(numbers_at, label_at - numbers_at);
    // Such a label may also be a comment after a log.
    std::vector<std::optional<Index>> indexes;
    for (const std::string& word : SplitEntries(numbers))
        indexes.push_back(ParseExactNumber<Index>(word));
    if (indexes.size() < 2 ||
        std::ranges::adjacent_find(indexes, std::greater_equal()) != indexes.end() ||
        (numbers_at > 0 && (line[numbers_at - 1] == ':' || BeginsWithDigit(numbers))))
        return std::string(line);
    std::string_view label = Trim(line.substr(label_at));
    if (label.starts_with("←")) label.remove_prefix(std::string_view("←").size());
    label = Trim(label, "<-=#/( ");
    if (IsOneOfWords(label, kIndexHeadings) || IsOneOfWords(label, kIndexLabels))
        return "index " + std::string(numbers);
    return std::string(line);
}

// Whether two entries are much further apart than two others, as in two tables side by side.
bool HasUnevenGap(std::string_view line) {
    std::set<std::size_t> gaps;
    for (std::size_t at = line.find(':');
         (at = line.find_first_of("0123456789]", at)) != line.npos;) {
        const std::size_t next = line.find_first_not_of(' ', ++at);
        if (next != line.npos &&
            (line[next] == '[' || (next > at && BeginsWithDigit(line.substr(next)))))
            gaps.insert(next - at);
    }
    return !gaps.empty() && *gaps.rbegin() > *gaps.begin() + 3;
}

// Rewrites each bracket that holds one entry of several words, as in "[1: set x] [2, y]".
void JoinBracketedEntries(std::string& text) {
    for (std::size_t at = 0; (at = text.find('[', at)) != std::string::npos; ++at) {
        const std::size_t end = text.find_first_of("[]", at + 1);
        if (end == std::string::npos || text[end] != ']') continue;
        const std::string_view line = text;
        const std::string inside = text.substr(at + 1, end - at - 1);
        const std::size_t term_size = std::min(inside.find_first_of(":,"), inside.size());
        const std::string rest(Trim(inside.substr(term_size), ":, "));
        const PastedCells words = SplitEntries(rest);
        const bool is_in_series =
            Trim(line.substr(0, at)).ends_with(']') || Trim(line.substr(end + 1)).starts_with('[');
        const bool is_log =
            std::ranges::all_of(words, LooksLikeEntry) && (words.size() > 1 || !is_in_series);
        if (is_log || rest.find_first_of(":\"") != std::string::npos ||
            !TermOfWord(inside.substr(0, term_size), true) ||
            (!is_in_series && inside[term_size] != ':'))
            continue;
        if (!words.empty())
            text.replace(
                at + 1, inside.size(),
                inside.substr(0, term_size) + ":" + (words.size() > 1 ? Quote(rest) : rest));
    }
}

// Splits `line` into words, but keeps "Server 1" and "commit index" together.
PastedCells SplitPlainLine(std::string_view line) {
    const bool has_bullet =
        line.starts_with("* ") || (line.starts_with("- ") && !LooksLikeEntry(Trim(line, " -_")));
    std::string text = WithAsciiSeparators(line.substr(has_bullet ? 2 : 0));
    for (std::size_t at = 0; (at = text.find(",,", at)) != std::string::npos;)
        text.insert(++at, "_");  // A blank cell is a hole.
    JoinBracketedEntries(text);
    // The pair "(1, x)" is the entry "1:x".
    for (std::size_t at = 0; (at = text.find('(', at)) != std::string::npos; ++at) {
        const std::string pair = text.substr(at, text.find_first_of("()", at + 1) - at);
        const PastedCells parts = SplitEntries(pair.substr(1));
        if (parts.size() == 2 && pair.find(',') != std::string::npos &&
            (TermOfWord(parts[0], true) || TermOfWord(parts[1], false)))
            text.replace(at, pair.size() + 1, " " + parts[0] + ":" + parts[1] + " ");
    }
    // "P1:1 1" and "term=3" have no space after the label.
    for (std::size_t at = 0, begin = 0; at < text.size() && text[at] != '"'; ++at) {
        if (text[at] == ' ' || text[at] == ',') begin = at + 1;
        if (text[at] != ':' && text[at] != '=') continue;
        const std::string label = text.substr(begin, at - begin);
        if (!BeginsWithDigit(label) && (begin == 0 || IsHeadingWord(label)))
            text.insert(at + 1, " ");
    }
    PastedCells words;
    for (const std::string& word : SplitEntries(text)) {
        const bool is_server_number = words.size() == 1 && BeginsWithDigit(word) &&
                                      FieldOfHeading(words[0]) == PastedField::kName;
        if (word == "=") continue;
        if (is_server_number || (!words.empty() && !HeadingKey(words.back()).empty() &&
                                 !HeadingKey(word).empty() && IsHeadingWord(words.back() + word))) {
            words.back() += " " + word;
        } else {
            words.push_back(word);
        }
    }
    return words;
}

// Reads "S1 (leader): term 3, log 1 1 2". The result is indexed by `PastedField`. Other words after
// the log, and a second value for a field, begin a comment.
PastedCells FieldsOfWords(PastedLine& line) {
    PastedCells& words = line.cells;
    PastedCells fields(kPastedFieldCount);
    auto current = PastedField::kName;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& word = words[i];
        const PastedField label = i == 0 ? PastedField::kUnknown : FieldOfHeading(word);
        const bool is_labeled_value =
            label > PastedField::kLog && label != PastedField::kUnknown && i + 1 < words.size();
        // A dash before words is no hole.
        if (current == PastedField::kLog && IsDash(word) && i + 1 < words.size() &&
            !LooksLikeEntry(words[i + 1]) && !RoleOfWord(words[i + 1]) &&
            FieldOfHeading(words[i + 1]) != PastedField::kLog) {
            MoveToComment(line, words.begin() + static_cast<std::ptrdiff_t>(i + 1), words.end());
            break;
        }
        const bool is_comment =
            is_labeled_value ? !fields[static_cast<std::size_t>(label)].empty()
                             : current == PastedField::kLog && label != PastedField::kLog &&
                                   !RoleOfWord(word) && !BeginsWithDigit(word) && !MeansHole(word);
        if (is_comment) {
            MoveToComment(line, words.begin() + static_cast<std::ptrdiff_t>(i), words.end());
            break;
        }
        if (is_labeled_value) {
            // The name in "leader for term 7" is "leader".
            for (const std::string_view link : {" for", " of", " in"}) {
                if (fields[0].ends_with(link)) fields[0].resize(fields[0].size() - link.size());
            }
            fields[static_cast<std::size_t>(label)] = Trim(words[++i], "():;");
        } else if (RoleOfWord(word) &&
                   (current == PastedField::kLog || IsTypicalServerName(fields[0]))) {
            fields[static_cast<std::size_t>(PastedField::kRole)] = word;
        } else if (label != PastedField::kLog) {
            if (LooksLikeEntry(word)) current = PastedField::kLog;
            std::string& field = fields[static_cast<std::size_t>(current)];
            field += (field.empty() ? "" : " ") + word;
        }
        if (is_labeled_value || label == PastedField::kLog || word.ends_with(':'))
            current = PastedField::kLog;
    }
    return fields;
}

// Takes out the words after the values of a row whose columns are `order`.
void TakeWordsAfterValues(PastedLine& line, const std::vector<PastedField>& order) {
    const auto has = [&](PastedField field) { return std::ranges::count(order, field) > 0; };
    // The name and the vote may be any word.
    int free_words = (has(PastedField::kName) ? 1 : 0) + (has(PastedField::kVote) ? 1 : 0);
    PastedCells& words = line.cells;
    for (auto word = words.begin(); word != words.end(); ++word) {
        if (LooksLikeEntry(*word) || (has(PastedField::kRole) && RoleOfWord(*word))) continue;
        if (--free_words >= 0 || std::none_of(words.begin(), word, LooksLikeEntry)) continue;
        const bool follows_dash = IsDash(*std::prev(word));
        MoveToComment(line, word, words.end());
        if (follows_dash) words.pop_back();
        return;
    }
}

// Gives one word to each of `order`, and those that remain to the log, wherever that is. The result
// is indexed by `PastedField`.
PastedCells FieldsInOrder(const PastedCells& words, const std::vector<PastedField>& order) {
    PastedCells fields(kPastedFieldCount);
    std::string& log = fields[static_cast<std::size_t>(PastedField::kLog)];
    std::size_t next = 0;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const auto is_log_next = [&] {
            return next == order.size() || order[next] == PastedField::kLog;
        };
        if (next < order.size() && is_log_next() && words.size() - i < order.size() - next) ++next;
        if (is_log_next()) {
            log += (log.empty() ? "" : " ") + words[i];
        } else {
            fields[static_cast<std::size_t>(order[next++])] = words[i];
        }
    }
    return fields;
}

// ---- The report ----

// Returns `text`, shortened for quoting.
std::string ExcerptOf(std::string_view text) {
    constexpr std::size_t kQuotedBytesMax = 48;
    const std::string excerpt(TruncateUtf8(text, kQuotedBytesMax));
    return excerpt.size() < text.size() ? excerpt + "…" : excerpt;
}

LocalizedText WithListItem(const LocalizedText& list, const LocalizedText& item) {
    return list.empty() ? item : FormatText(_("{list}, {more}"), {{"list", list}, {"more", item}});
}

// A warning, and the texts to which it applies.
struct PasteWarning {
    MsgId sentence{};  // About one {text}.
    PastedCells texts{};
};

LocalizedText SentencesOf(const PasteWarning& warning) {
    constexpr std::size_t kNamedMax = 4;
    const PastedCells& texts = warning.texts;
    LocalizedText first = FormatText(warning.sentence, {{"text", ExcerptOf(texts[0])}});
    if (texts.size() == 1) return first;
    const std::size_t named_count = std::min(texts.size(), kNamedMax);
    LocalizedText list;
    for (std::size_t i = 1; i < named_count; ++i)
        list = WithListItem(list, FormatText(_("“{text}”"), {{"text", ExcerptOf(texts[i])}}));
    return JoinSentences(
        first, FormatText(texts.size() > named_count ? _("The same applies to {list} and {n} more.")
                                                     : _("The same applies to {list}."),
                          {{"list", list}, {"n", texts.size() - named_count}}));
}

// ---- The table ----

class TablePaste {
  public:
    TablePaste(std::string_view text, TableColumn column)
        : grid_(SplitPastedText(text)), focus_(static_cast<PastedField>(column)) {
        if (!grid_.is_delimited) SplitIntoWords();
        for (PastedLine& line : grid_.lines) {
            (grid_.is_delimited ? TakeCommentsFromCells : TakeCommentsFromWords)(line);
            if (!line.cells.empty()) ConvertEntries(line.cells);
        }
        std::erase_if(grid_.lines, [](const PastedLine& line) { return line.cells.empty(); });
    }

    [[nodiscard]] bool IsOneCell() const {
        if (grid_.lines.size() != 1) return grid_.lines.empty();
        const PastedCells& cells = grid_.lines[0].cells;
        if (grid_.is_delimited) return false;
        // The caller would paste the comment too.
        const bool has_comment = !grid_.lines[0].comment.empty() || !grid_.comment_lines.empty();
        if (has_comment && (focus_ == PastedField::kLog || cells.size() == 1)) return false;
        return focus_ > PastedField::kLog || cells.size() < 3 || LooksLikeEntry(cells[0]);
    }

    PasteReport PasteInto(StateTable& table, std::size_t row) {
        TakeHeading();
        if (!FillsCellsFromFocus()) {
            if (!grid_.is_delimited) ArrangeWords();
            RemoveOtherLines();
        }
        if (const std::size_t room = kTableRowsMax - std::min(row, kTableRowsMax);
            grid_.lines.size() > room) {
            Warn(_("The table is full, so “{text}” and the lines after it were left out."),
                 grid_.lines[room].text);
            grid_.lines.resize(room);
        }
        if (columns_.empty()) AssignColumns();
        for (const PastedLine& line : grid_.lines) {
            for (std::size_t i = 0; i < line.cells.size(); ++i) {
                if (!line.cells[i].empty()) pasted_fields_.insert(columns_[i]);
            }
        }
        pasted_fields_.erase(PastedField::kUnknown);
        if (pasted_fields_.empty())
            Fail(_("Nothing was pasted, because the text does not have one row for each server."));
        ReadIndexes();
        if (!failure_.empty()) return {.summary = failure_, .has_failed = true};
        const bool has_names = pasted_fields_.contains(PastedField::kName);
        const bool has_servers =
            pasted_fields_.contains(PastedField::kLog) || (has_names && pasted_fields_.size() > 1);
        const bool is_whole_table =
            has_servers && (!heading_.empty() || (row == 0 && grid_.lines.size() > 1));
        if (is_whole_table) {
            table = {.first_index = first_index_, .rows = {}};
            row = 0;
        }
        table.rows.resize(std::max(table.rows.size(), row + grid_.lines.size()));
        for (const PastedLine& line : grid_.lines) {
            if (has_names && has_servers) table.rows[row] = {};
            PasteLine(line, table.rows[row++]);
        }
        WarnOfComments();
        if (is_whole_table && !DropIndexesFromEntries(table, /*index_is_first=*/true))
            DropIndexesFromEntries(table, /*index_is_first=*/false);
        if (is_whole_table) DropSentinels(table);
        if (is_whole_table && has_names) WarnOfIndexesAsTerms(table);
        if (!conversion_.empty() && pasted_fields_.contains(PastedField::kLog))
            Warn(_("Entries were converted, as in “{text}”. Check that the terms are right."),
                 conversion_);
        if (is_whole_table && !has_names && heading_.empty()) WarnOfUnlabeledNumbers(table);
        PasteReport report;
        report.summary = FormatText(
            is_whole_table
                ? _("The pasted text replaced the table (rows: {n}; columns: {columns}).")
                : _("The pasted text changed a part of the table (rows: {n}; columns: "
                    "{columns})."),
            {{"n", grid_.lines.size()}, {"columns", PastedTitles()}});
        for (const PasteWarning& warning : warnings_)
            report.warnings.push_back(SentencesOf(warning));
        return report;
    }

  private:
    void Warn(const MsgId& sentence, std::string_view text = {}) {
        const auto same = std::ranges::find_if(warnings_, [&](const PasteWarning& warning) {
            return std::string_view(warning.sentence.english()) == sentence.english();
        });
        if (same == warnings_.end()) {
            warnings_.push_back({sentence, {std::string(text)}});
        } else if (same->texts.back() != text) {
            same->texts.emplace_back(text);
        }
    }

    // Only the first reason is reported.
    void Fail(const MsgId& sentence, std::string_view text = {}) {
        if (failure_.empty()) failure_ = FormatText(sentence, {{"text", ExcerptOf(text)}});
    }

    // Also gives each server of a line such as "S1: 1 2  S2: 1" a line of its own.
    void SplitIntoWords() {
        for (const PastedLine& line : std::exchange(grid_.lines, {})) {
            if (HasUnevenGap(line.cells.front()))
                Warn(_("“{text}” was read as one log, despite its wide gap."), line.text);
            // In "10 11 12 <- index", the comment is the label of the indexes.
            const std::string whole_line(Trim(line.cells.front() + " " + line.comment));
            const std::string heading = WithIndexLabelFirst(whole_line);
            const bool is_heading = heading != whole_line &&
                                    !IsOneOfWords(SplitWords(whole_line).front(), kIndexHeadings);
            std::string next_name;
            bool is_in_parentheses = false;
            grid_.lines.push_back({line.text});
            for (std::string& word : SplitPlainLine(is_heading ? heading : line.cells.front())) {
                is_in_parentheses =
                    (is_in_parentheses || word.starts_with('(')) && !HasSubstring(word, ")");
                if (!next_name.empty() && word == next_name + ":" && !is_in_parentheses)
                    grid_.lines.push_back({line.text});
                if (grid_.lines.back().cells.empty())
                    next_name = NextInSeries(std::string(Trim(word, ":")));
                grid_.lines.back().cells.push_back(std::move(word));
            }
            if (!is_heading) grid_.lines.back().comment = line.comment;
        }
    }

    // Converts the entries of a line to the table's notation, unless the servers are T1, T2, ...
    void ConvertEntries(PastedCells& cells) {
        const bool has_long_name =
            cells.size() > 1 && IsTypicalServerName(cells[0] + " " + cells[1]);
        if (TermOfWord(Trim(cells[0], ":"), false) ||
            (NamesSomethingElse(cells[0]) && !has_long_name))
            return;
        bool is_after_entry = false;
        for (std::string& cell : cells) {
            const bool is_entry = LooksLikeEntry(InTableNotation(cell));
            // A comment begins here.
            if (is_after_entry && !is_entry && !grid_.is_delimited && !IsHeadingWord(cell) &&
                !cell.ends_with(':'))
                return;
            is_after_entry = is_entry;
            const PastedCells words = SplitEntries(cell);
            const auto changed = std::ranges::find_if(
                words, [](const std::string& word) { return InTableNotation(word) != word; });
            if (changed == words.end() || (&cell == cells.data() && !BeginsWithDigit(cell)))
                continue;
            if (conversion_.empty()) conversion_ = *changed + " → " + InTableNotation(*changed);
            cell = Join(words, " ", InTableNotation);
        }
    }

    // Reads pairs of numbers as an index and a term, if the first (or else the second) number is
    // always the entry's index. Returns whether it is.
    bool DropIndexesFromEntries(StateTable& table, bool index_is_first) {
        StateTable converted = table;
        std::string example;
        for (TableRow& row : converted.rows) {
            PastedCells words = SplitEntries(row[TableColumn::kLog]);
            Index index = ParseExactNumber<Index>(first_index_).value_or(1);
            for (std::string& word : words) {
                const std::string own_index = std::to_string(index++);
                if (MeansHole(word)) continue;
                std::string_view term = word;
                std::string_view other = TakeUpTo(term, ':');
                if (!index_is_first) std::swap(term, other);
                if (other != own_index || !TermOfWord(term, true)) return false;
                example = word + " → " + std::string(term);
                word = std::string(term);
            }
            row[TableColumn::kLog] = Join(words, " ");
        }
        if (example.empty()) return false;
        conversion_ = example;
        table = std::move(converted);
        return true;
    }

    // Many implementations begin each log with a placeholder at index 0.
    void DropSentinels(StateTable& table) {
        const auto has_sentinel = [&](const TableRow& row) {
            const std::string& log = row[TableColumn::kLog];
            return log == "0" || log.starts_with("0 ") ||
                   (heading_.empty() && log.starts_with("_ "));
        };
        if (!std::ranges::all_of(table.rows, has_sentinel)) return;
        for (TableRow& row : table.rows) {
            std::string_view rest = row[TableColumn::kLog];
            TakeUpTo(rest, ' ');
            row[TableColumn::kLog] = std::string(rest);
        }
        if (table.first_index == "0") table.first_index.clear();
        Warn(_("The first entry of each log was read as a placeholder for index 0, and left out."));
    }

    // One warning for all, which leaves room for the answer below.
    void WarnOfComments() {
        PastedCells comments = grid_.comment_lines;
        for (const PastedLine& line : grid_.lines) {
            if (!line.comment.empty()) comments.push_back(line.comment);
        }
        if (comments.empty()) return;
        Warn(comments.size() == 1 ? _("The comment “{text}” was left out.")
                                  : _("The comments were left out, such as “{text}”."),
             comments.front());
    }

    // In "[1:x] [2:y] [3:z]", the numbers are more often indexes than terms.
    void WarnOfIndexesAsTerms(const StateTable& table) {
        std::size_t size_max = 0;
        for (const TableRow& row : table.rows) {
            const PastedCells words = SplitEntries(row[TableColumn::kLog]);
            for (std::size_t i = 0; i < words.size(); ++i) {
                if (words[i].substr(0, words[i].find(':')) != std::to_string(i + 1)) return;
            }
            size_max = std::max(size_max, words.size());
        }
        if (size_max < 3) return;
        Warn(
            _("Each entry's number equals its index, and was read as its term. If the numbers are "
              "indexes, enter the terms instead."));
    }

    void LeaveOut(const PastedLine& line) {
        Warn(_("The line “{text}” was left out, because it does not look like a server."),
             line.text);
    }

    [[nodiscard]] LocalizedText PastedTitles() const {
        constexpr std::array<MsgId, kPastedFieldCount> kTitles{
            _("Server"), _("Log"), _("Term"), _("Vote"), _("Commit", "a column with commitIndex"),
            _("Role")};
        LocalizedText list;
        for (const PastedField field : pasted_fields_)
            list = WithListItem(list, kTitles.at(static_cast<std::size_t>(field)));
        return list;
    }

    [[nodiscard]] std::size_t Width() const {
        std::size_t width = heading_.size();
        for (const PastedLine& line : grid_.lines) width = std::max(width, line.cells.size());
        return width;
    }

    // Returns the first cell of `column` that is not blank and passes `test`, or null.
    template <class Test>
    [[nodiscard]] const std::string* FindCell(std::size_t column, Test test) const {
        for (const PastedLine& line : grid_.lines) {
            if (column < line.cells.size() && !line.cells[column].empty() &&
                test(line.cells[column]))
                return &line.cells[column];
        }
        return nullptr;
    }

    [[nodiscard]] bool HasNames() const {
        return FindCell(0, [](const std::string& cell) { return !LooksLikeEntry(cell); }) !=
               nullptr;
    }

    // ---- The heading ----

    // Whether `cells` count up by one, as indexes do. The first one may be blank.
    static bool CountsUp(const PastedCells& cells) {
        const std::size_t first = cells[0].empty() ? 1 : 0;
        for (std::size_t i = first + 1; i < cells.size(); ++i) {
            const auto previous = IndexOfHeading(cells[i - 1]);
            if (!previous || IndexOfHeading(cells[i]) != *previous + 1) return false;
        }
        return IndexOfHeading(cells.back()).has_value() && cells.size() > 1;
    }

    // Whether the line has words of a heading. Indexes alone could also be a log.
    [[nodiscard]] bool IsWordedHeading(const PastedCells& cells) const {
        if (IsTypicalServerName(cells[0]) || LooksLikeEntry(cells[0])) return false;
        const auto word_count = std::ranges::count_if(cells, IsHeadingWord);
        if (!grid_.is_delimited) {
            const bool has_indexes =
                cells.size() > 1 && (IsOneOfWords(cells[0], kIndexHeadings) ||
                                     (FieldOfHeading(cells[0]) <= PastedField::kLog &&
                                      CountsUp({cells.begin() + 1, cells.end()})));
            // "Servers and their logs:" is a caption.
            if (!has_indexes && cells.back().ends_with(':')) return false;
            return IsHeadingWord(cells[0]) &&
                   (has_indexes || word_count == std::ssize(cells) ||
                    (word_count > 1 && 2 * word_count >= std::ssize(cells)));
        }
        const auto text_count = std::ranges::count_if(cells, [](const std::string& cell) {
            return !cell.empty() && !LooksLikeEntry(cell) && !RoleOfWord(cell) &&
                   !SplitEntries(cell).empty();
        });
        return (word_count > 0 && cells.size() > 1) ||
               (text_count > 1 && std::ranges::none_of(cells, LooksLikeEntry));
    }

    // "Server 1 2 3" is a heading, unless the next line also begins with "Server".
    static void SeparateIndexFromLabel(PastedCells& cells, const PastedCells& next_cells) {
        std::string_view number = cells[0];
        const std::string label(TakeUpTo(number, ' '));
        PastedCells indexes = cells;
        indexes[0] = number;
        if (number.empty() || next_cells[0].starts_with(label) || !CountsUp(indexes)) return;
        cells = std::move(indexes);
        cells.insert(cells.begin(), label);
    }

    void TakeCommentOfHeading(const PastedLine& line) {
        const std::optional<std::size_t> column = line.number_sign_column;
        if (column && FindCell(*column, [](const std::string&) { return true; }) != nullptr) {
            heading_.resize(std::max(heading_.size(), *column + 1));
            heading_[*column] = line.comment;
        } else if (!line.comment.empty()) {
            grid_.comment_lines.push_back(line.comment);
        }
    }

    void TakeHeading() {
        std::vector<PastedLine>& lines = grid_.lines;
        const auto is_unnamed = [](const PastedLine& line) {
            return LooksLikeEntry(line.cells[0]);
        };
        // Captions may come first. The last line cannot be a heading.
        for (auto line = lines.begin(); line + 1 != lines.end(); ++line) {
            if (!grid_.is_delimited) SeparateIndexFromLabel(line->cells, (line + 1)->cells);
            // The indexes above a table with bars often have none.
            if (grid_.is_delimited && line->cells.size() == 1) {
                if (PastedCells words = SplitEntries("_ " + line->cells[0]);
                    words.size() > 3 && CountsUp({words.begin() + 1, words.end()})) {
                    words[0].clear();
                    line->cells = std::move(words);
                }
            }
            const PastedCells& cells = line->cells;
            if (IsWordedHeading(cells) ||
                (CountsUp(cells) &&
                 (cells[0].empty() || std::none_of(line + 1, lines.end(), is_unnamed)))) {
                for (auto caption = lines.begin(); caption != line; ++caption) LeaveOut(*caption);
                heading_ = cells;
                TakeCommentOfHeading(*line);
                lines.erase(lines.begin(), line + 1);
                return TakeSecondHeading();
            }
            if (cells.size() > 1 && (is_unnamed(*line) || IsTypicalServerName(cells[0]))) return;
        }
    }

    // The indexes may have a line of their own, below a heading "Log" that spans them.
    void TakeSecondHeading() {
        if (!grid_.is_delimited || grid_.lines.size() < 2) return;
        const PastedCells& cells = grid_.lines[0].cells;
        const auto first = std::ranges::find_if(cells, BeginsWithDigit);
        const auto is_label = [](const std::string& cell) {
            return cell.empty() || IsOneOfWords(cell, kIndexHeadings);
        };
        if (first == cells.begin() || first == cells.end() || !CountsUp({first, cells.end()}) ||
            !std::all_of(cells.begin(), first, is_label) ||
            std::ranges::any_of(heading_, BeginsWithDigit))
            return;
        heading_.resize(std::max(heading_.size(), cells.size()));
        std::copy(first, cells.end(), heading_.begin() + (first - cells.begin()));
        grid_.lines.erase(grid_.lines.begin());
    }

    // Sets `first_index_`. Fails if the indexes do not count up by one.
    void ReadIndexes() {
        std::optional<Index> next;
        for (const std::string& cell : heading_) {
            const auto index = IndexOfHeading(cell);
            if (!index) continue;
            if (next && index != next) {
                return Fail(_("Nothing was pasted, because the heading has the index “{text}” out "
                              "of sequence."),
                            cell);
            }
            if (!next && *index != 1) first_index_ = std::to_string(*index);
            next = *index + 1;
        }
    }

    // ---- Rows ----

    // As in a spreadsheet, cells without a heading fill the columns from the one in focus.
    bool FillsCellsFromFocus() {
        const auto first = static_cast<std::size_t>(focus_);
        const bool has_logs =
            focus_ == PastedField::kLog || (focus_ < PastedField::kLog && Width() > 1);
        const bool is_table = Width() > 1 && HasNames() && focus_ != PastedField::kVote;
        const bool has_spaced_words = !grid_.is_delimited && Width() > 1;
        if (!heading_.empty() || has_logs || is_table || has_spaced_words ||
            first + Width() > kPastedFieldCount)
            return false;
        for (std::size_t i = 0; i < Width(); ++i)
            columns_.push_back(static_cast<PastedField>(first + i));
        return true;
    }

    // Turns the words of each line into cells, and sets `columns_` to match.
    void ArrangeWords() {
        for (std::size_t i = 0; i < kPastedFieldCount; ++i)
            columns_.push_back(static_cast<PastedField>(i));
        std::vector<PastedField> fields;  // Of the heading, with all indexes as one log.
        for (const std::string& word : heading_) {
            if (IsOneOfWords(word, kIndexHeadings)) continue;
            const PastedField field =
                IndexOfHeading(word) ? PastedField::kLog : FieldOfHeading(word);
            if (field == PastedField::kUnknown) {
                Fail(_("Nothing was pasted, because the heading “{text}” is not known; separate "
                       "the columns with tabs or bars."),
                     word);
                return grid_.lines.clear();
            }
            if (std::ranges::count(fields, field) == 0) fields.push_back(field);
        }
        const auto is_value = [](PastedField field) { return field > PastedField::kLog; };
        const bool has_only_logs =
            std::ssize(fields) == std::ranges::count(fields, PastedField::kLog);
        if (fields.size() > 1 && std::ranges::any_of(fields, is_value)) {
            Warn(
                _("Only spaces separate the columns, so a blank cell shifts the rest of its row. "
                  "Check each row."));
        }
        if (fields.size() > 1 && std::ranges::count(fields, PastedField::kName) == 0 &&
            FindCell(0, IsTypicalServerName) != nullptr)
            fields.insert(fields.begin(), PastedField::kName);
        for (PastedLine& line : grid_.lines) {
            if (!has_only_logs) TakeWordsAfterValues(line, fields);
            line.cells = has_only_logs ? FieldsOfWords(line) : FieldsInOrder(line.cells, fields);
        }
    }

    // Removes captions, notes, rows of other things, and a second table.
    void RemoveOtherLines() {
        std::vector<PastedLine> lines = std::exchange(grid_.lines, {});
        // A slide's side labels have no entries, and must not outnumber the servers' names.
        const auto is_typical = [](const PastedLine& line) {
            return IsTypicalServerName(line.cells[0]) || line.cells[0].empty();
        };
        const auto is_bare_text = [&](const PastedLine& line) {
            return !is_typical(line) && !LooksLikeEntry(line.cells[0]) &&
                   std::all_of(line.cells.begin() + 1, line.cells.end(),
                               [](const std::string& cell) { return cell.empty(); });
        };
        const bool names_are_typical =
            2 * std::ranges::count_if(lines, is_typical) >
            std::ssize(lines) - std::ranges::count_if(lines, is_bare_text);
        // Among named lines, one with only numbers is a page number, indexes or a wrapped line.
        const bool has_named_logs = std::ranges::any_of(lines, [](const PastedLine& line) {
            return IsTypicalServerName(line.cells[0]) && !NamesSomethingElse(line.cells[0]);
        });
        const bool has_entries = !std::ranges::all_of(lines, is_bare_text);
        // Where the names end in a colon, a line without one and without a log is an annotation.
        const auto has_colon = [](const PastedLine& line) {
            return HasSubstring(WithAsciiSeparators(line.text), ":");
        };
        const bool names_have_colons =
            !grid_.is_delimited && std::ranges::count_if(lines, has_colon) > 1;
        std::set<char> initials;  // Of the names before a log, if only spaces separate the cells.
        for (const PastedLine& line : lines) {
            if (!grid_.is_delimited && LeadingEntryCount(line.cells[1]) > 0)
                initials.insert(line.cells[0][0]);
        }
        for (PastedLine& line : lines) {
            const std::string& name = line.cells[0];
            const bool repeats_heading =
                !heading_.empty() && name == heading_[0] &&
                (IsHeadingWord(name) || (name.empty() && line.cells == heading_));
            if (repeats_heading) {
                return Warn(_("A second table begins at “{text}”. It was left out."), line.text);
            }
            const std::size_t value_count =
                grid_.is_delimited ? 2 * (line.cells.size() - 1) : LeadingEntryCount(line.cells[1]);
            const std::size_t words_max = value_count == 0 && grid_.is_delimited ? 1 : 2;
            // So is one that has words instead of entries, unless its name begins like a server's.
            const bool is_annotation = (value_count <= 1 && names_have_colons && !has_colon(line) &&
                                        NextInSeries(name).empty()) ||
                                       (value_count == 0 && !line.comment.empty() &&
                                        !initials.empty() && !initials.contains(name[0]));
            const bool is_server =
                name.empty()
                    ? grid_.is_delimited || (names_are_typical && !has_named_logs)
                    : !NamesSomethingElse(name) && !is_annotation &&
                          (IsTypicalServerName(name) || LooksLikeEntry(name) || value_count > 1 ||
                           (!names_are_typical && SplitWords(name).size() <= words_max));
            if (is_server && has_entries && is_bare_text(line)) {
                Warn(_("“{text}” was read as a server with an empty log. If it is only a label, "
                       "remove its row."),
                     name);
            }
            if (is_server) {
                grid_.lines.push_back(std::move(line));
            } else {
                LeaveOut(line);
            }
        }
    }

    static std::size_t LeadingEntryCount(const std::string& log) {
        const PastedCells words = SplitEntries(log);
        return static_cast<std::size_t>(std::ranges::find_if_not(words, LooksLikeEntry) -
                                        words.begin());
    }

    // ---- Columns ----

    // Sets `columns_` for a delimited table, and names the columns that are left out.
    void AssignColumns() {
        const std::size_t width = Width();
        const bool has_heading = !heading_.empty();
        heading_.resize(has_heading ? width : 0);
        std::optional<std::size_t> whole_log_column;
        for (std::size_t i = 0; i < width; ++i) {
            const std::string title = has_heading ? heading_[i] : "";
            PastedField field = IndexOfHeading(title) ? PastedField::kLog : FieldOfHeading(title);
            const bool is_repeated = std::ranges::count(columns_, field) > 0;
            if (is_repeated && field != PastedField::kLog) field = PastedField::kUnknown;
            // The corner above the names may have any text, such as "Index" or "Log".
            if (i == 0 && (field == PastedField::kUnknown || field == PastedField::kLog) &&
                HasNames()) {
                field = PastedField::kName;
            } else if (title.empty() && (i == 0 || columns_.back() <= PastedField::kLog)) {
                const bool is_corner = has_heading && i == 0;
                field = is_corner ? PastedField::kName : PastedField::kLog;
            }
            if (field == PastedField::kLog && !whole_log_column && FindCell(i, HoldsSeveralEntries))
                whole_log_column = i;
            columns_.push_back(field);
        }
        bool has_data = false;
        for (std::size_t i = 0; i < width; ++i) {
            if (whole_log_column && i != whole_log_column && columns_[i] == PastedField::kLog)
                columns_[i] = PastedField::kUnknown;
            const std::string* const cell = FindCell(i, [](const std::string&) { return true; });
            has_data = has_data || (i > 0 && columns_[i] != PastedField::kUnknown);
            if (columns_[i] != PastedField::kUnknown || cell == nullptr) continue;
            if (has_heading && !heading_[i].empty()) {
                Warn(_("The column “{text}” was left out. The table takes one each of Server, Log, "
                       "Term, Vote, Commit and Role."),
                     heading_[i]);
            } else {
                Warn(_("The column with “{text}” was left out, because it has no heading."), *cell);
            }
        }
        // The servers are probably in the columns.
        if (width > 1 && !has_data && columns_[0] != PastedField::kLog) grid_.lines.clear();
    }

    // Numbers that count up may be a log, but are more often indexes or the servers' numbers.
    void WarnOfUnlabeledNumbers(const StateTable& table) {
        PastedCells first_entries;
        for (const TableRow& row : table.rows) {
            const PastedCells entries = SplitEntries(row[TableColumn::kLog]);
            first_entries.push_back(entries.empty() ? "_" : entries[0]);
        }
        const std::string& first_log = table.rows[0][TableColumn::kLog];
        if (SplitEntries(first_log).size() > 2 && CountsUp(SplitEntries(first_log))) {
            Warn(_("“{text}” was read as a log. If these are indexes, write “index” before them."),
                 first_log);
        }
        if (CountsUp(first_entries)) {
            Warn(
                _("The first column was read as entries. If it numbers the servers, give it the "
                  "heading “Server”."));
        }
    }

    void PasteLine(const PastedLine& line, TableRow& row) {
        PastedCells entries;
        for (std::size_t i = 0; i < columns_.size(); ++i) {
            std::string cell = i < line.cells.size() ? line.cells[i] : "";
            const PastedField field = columns_[i];
            if (!pasted_fields_.contains(field)) continue;
            if (field == PastedField::kLog) {
                entries.push_back(std::move(cell));
            } else if (field == PastedField::kName) {
                cell = std::string(Trim(WithAsciiSeparators(cell), " :"));
                row.role = TakeRoleFromName(cell).value_or(row.role);
                row[TableColumn::kName] = cell;
                const std::size_t digit_at = cell.find_first_of("0123456789", cell.find(' '));
                if (SplitWords(cell).size() > 3) {
                    Warn(_("“{text}” was read as the name of a server. If it is a caption, remove "
                           "its row."),
                         cell);
                } else if (digit_at != std::string::npos && !IsTypicalServerName(cell)) {
                    Warn(_("All of “{text}” was read as a name, including its numbers."), cell);
                }
            } else if (field != PastedField::kRole) {
                row[static_cast<TableColumn>(field)] = cell;
            } else if (const auto role = RoleOfWord(cell)) {
                row.role = *role;
            } else if (!cell.empty()) {
                row.role = Role::kFollower;
                Warn(_("The role “{text}” is not leader, candidate or follower. That server was "
                       "made a follower."),
                     cell);
            }
        }
        while (!entries.empty() && SplitEntries(entries.back()).empty()) entries.pop_back();
        if (pasted_fields_.contains(PastedField::kLog))
            row[TableColumn::kLog] = Join(entries, " ", PastedEntries);
    }

    PastedGrid grid_;
    PastedField focus_;
    PastedCells heading_{};                  // Empty if there is none.
    std::vector<PastedField> columns_{};     // The meaning of each cell of `grid_`.
    std::set<PastedField> pasted_fields_{};  // Those that some line has a value for.
    std::string first_index_{};              // As in `StateTable`.
    std::string conversion_{};               // An example of a converted entry, if there is any.
    std::vector<PasteWarning> warnings_{};
    LocalizedText failure_{};  // Why nothing is pasted, or empty.
};

}  // namespace

std::optional<PasteReport> PasteIntoTable(StateTable& table, std::size_t row, TableColumn column,
                                          std::string_view text) {
    constexpr std::size_t kPastedBytesMax = 200'000;  // Enough for a full table.
    if (text.size() > kPastedBytesMax)
        return PasteReport{
            .summary = _("Nothing was pasted, because the text is too long for a table."),
            .has_failed = true};
    TablePaste paste(text, column);
    if (paste.IsOneCell()) return std::nullopt;
    return paste.PasteInto(table, row);
}

}  // namespace raft::sim
