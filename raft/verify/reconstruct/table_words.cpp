// Recognizes the words of a pasted table, in English and Chinese.
#include "raft/verify/reconstruct/table_words.h"

#include <algorithm>

#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace raft::verify::table_words {

std::string BareWord(std::string_view word) {
    return ToLower(Trim(word, " ().:=<"));
}

bool IsAmong(std::string_view word, std::string_view list) {
    return std::ranges::count(SplitWords(list), BareWord(word)) > 0;
}

bool IsLabel(std::string_view word, const MsgId& label) {
    for (std::size_t i = 0; i < Languages().size(); ++i) {
        if (EqualsIgnoreCase(BareWord(word), label.In(static_cast<Language>(i)))) return true;
    }
    return false;
}

std::optional<Role> RoleOfWord(std::string_view word) {
    if (IsLabel(word, _("Leader"))) return Role::kLeader;
    if (IsLabel(word, _("Candidate"))) return Role::kCandidate;
    if (IsLabel(word, _("Follower"))) return Role::kFollower;
    return std::nullopt;
}

bool MeansCrashed(std::string_view word) {
    return IsLabel(word, _("Crashed")) || BareWord(word) == "down";
}

std::optional<TableColumn> ColumnOfWord(std::string_view word) {
    const std::string joined = ReplaceAll(ReplaceAll(std::string(word), " ", ""), "_", "");
    if (IsLabel(word, _("Term")) || IsAmong(joined, "currentterm 当前任期"))
        return TableColumn::kTerm;
    if (IsLabel(word, _("Vote")) || IsAmong(joined, "votedfor")) return TableColumn::kVote;
    if (IsLabel(word, _("Commit", "a column with commitIndex")) ||
        IsAmong(joined, "commitindex 提交索引"))
        return TableColumn::kCommit;
    return IsAmong(word, kLogNouns) ? std::optional(TableColumn::kLog) : std::nullopt;
}

std::optional<Index> NumberOfWord(std::string_view word) {
    return sim::ParseExactNumber<Index>(word);
}

bool IsEntryWord(std::string_view word) {
    return !word.ends_with(':') &&
           (MeansHole(word) || NumberOfWord(word.substr(0, word.find(':'))));
}

CellWords WordsOfCell(std::string_view cell) {
    CellWords words;
    for (const std::string& word : SplitEntries(cell)) {
        const std::size_t sign = word.find_first_of(":=");
        if (word == "->" || word == "<-" || word == "←") continue;
        const bool ends_name = sign != std::string::npos && words.size() == 1 &&
                               !IsDigit(words[0].back()) && !words[0].ends_with(':') &&
                               NumberOfWord(word.substr(sign + 1));
        if (sign == std::string::npos || (IsEntryWord(word) && !ends_name) ||
            word.starts_with('"')) {
            words.push_back(word);
            continue;
        }
        if (sign > 0 || words.empty()) words.push_back(word.substr(0, sign));
        words.back() += ':';
        if (sign + 1 < word.size()) words.push_back(word.substr(sign + 1));
    }
    return words;
}

std::string StemOfName(std::string_view name) {
    std::string stem = BareWord(name.substr(0, name.find(" (")));
    const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
    if (!stem.empty() && is_letter(stem.back()) &&
        (stem.size() == 1 || !is_letter(stem[stem.size() - 2])))
        stem.pop_back();
    return BareWord(stem.substr(0, stem.find_last_not_of("0123456789 -_.#") + 1));
}

std::string EntryOfWord(std::string_view word) {
    if (IsAmong(word, kEmptyWords)) return "_";
    std::string_view term = Trim(word.substr(ToLower(word.front()) == 't' ? 1 : 0), "()");
    if (term.ends_with(".0") || term.ends_with('.')) term = term.substr(0, term.rfind('.'));
    return std::string(NumberOfWord(term) ? term : word);
}

}  // namespace raft::verify::table_words
