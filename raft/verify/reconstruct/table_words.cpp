// Recognizes the words of a pasted table, in English and Chinese.
#include "raft/verify/reconstruct/table_words.h"

#include <functional>
#include <map>
#include <set>

#include "raft/base/check.h"
#include "raft/base/data_file.h"
#include "raft/base/text.h"
#include "raft/sim/script/script.h"

namespace raft::verify::table_words {

std::string BareWord(std::string_view word) {
    return ToLower(Trim(word, " ().:=<"));
}

bool IsAmong(std::string_view word, std::string_view list_name) {
    static const auto lists = [] {
        std::map<std::string, std::set<std::string>, std::less<>> words;
        const DataValue file = ReadDataFile("table_words.json");
        for (const DataValue& list : file.Items()) {
            for (const std::string_view listed : SplitWords(list.String()))
                words[list.key()].emplace(listed);
        }
        return words;
    }();
    const auto list = lists.find(list_name);
    RAFT_CHECK(list != lists.end());
    return list->second.contains(BareWord(word));
}

bool MeansFirstIndex(std::string_view name) {
    return IsAmong(ReplaceAll(std::string(name), " ", ""), "first_index");
}

std::optional<Role> RoleOfWord(std::string_view word) {
    if (IsAmong(word, "leader")) return Role::kLeader;
    if (IsAmong(word, "candidate")) return Role::kCandidate;
    if (IsAmong(word, "follower")) return Role::kFollower;
    return std::nullopt;
}

bool MeansCrashed(std::string_view word) {
    return IsAmong(word, "crashed");
}

std::optional<TableColumn> ColumnOfWord(std::string_view word) {
    const std::string joined = ReplaceAll(ReplaceAll(std::string(word), " ", ""), "_", "");
    if (IsAmong(joined, "term")) return TableColumn::kTerm;
    if (IsAmong(joined, "vote")) return TableColumn::kVote;
    if (IsAmong(joined, "commit")) return TableColumn::kCommit;
    return IsAmong(word, "log_nouns") ? std::optional(TableColumn::kLog) : std::nullopt;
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
        // An arrow may follow a name or point at a role, but the 3 of "1:x ← 3" is no entry.
        const bool follows_command =
            !words.empty() && IsEntryWord(words.back()) && HasSubstring(words.back(), ":");
        if ((word == "->" || word == "<-" || word == "←") && !follows_command) continue;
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
    if (IsAmong(word, "empty_words")) return "_";
    std::string_view term = word.substr(ToLower(word.front()) == 't' ? 1 : 0);
    if (term.ends_with(".0") || term.ends_with('.')) term = term.substr(0, term.rfind('.'));
    return std::string(NumberOfWord(term) ? term : word);
}

}  // namespace raft::verify::table_words
