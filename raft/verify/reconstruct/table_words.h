// The words that people write in a table of logs: names, roles, headings and entries.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/verify/reconstruct/state_table.h"

namespace raft::verify::table_words {

using CellWords = std::vector<std::string>;

// Returns `word` in lower case, without the punctuation around it.
[[nodiscard]] std::string BareWord(std::string_view word);
// Whether `word` is in the list of this name in assets/data/table_words.json. The lists are not
// translations, because a table may be in either language while the web app has only one catalog.
[[nodiscard]] bool IsAmong(std::string_view word, std::string_view list_name);
[[nodiscard]] bool MeansFirstIndex(std::string_view name);
[[nodiscard]] std::optional<Role> RoleOfWord(std::string_view word);
[[nodiscard]] bool MeansCrashed(std::string_view word);
[[nodiscard]] std::optional<TableColumn> ColumnOfWord(std::string_view word);
[[nodiscard]] std::optional<Index> NumberOfWord(std::string_view word);
[[nodiscard]] bool IsEntryWord(std::string_view word);
// Splits a cell into words. "S1:1" and "term=2" have two each, and "Server 1:2" has three, but the
// entry "1:x=2" is one.
[[nodiscard]] CellWords WordsOfCell(std::string_view cell);
// Returns what the names of a series share: "s" for S1, "server" for Server B, "" for (a).
[[nodiscard]] std::string StemOfName(std::string_view name);
// Returns a word of a log as the editor spells it. People write T3 for term 3, and pandas 3.0.
[[nodiscard]] std::string EntryOfWord(std::string_view word);

}  // namespace raft::verify::table_words
