// The words that people write in a table of logs: names, roles, headings and entries.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/verify/reconstruct/state_table.h"

namespace raft::verify::table_words {

using CellWords = std::vector<std::string>;

// Lists for `IsAmong`. They are not translations, because a table may be in either language while
// the web app has only one catalog.
inline constexpr std::string_view kServerNouns = "server node peer replica host 服务器 节点 副本";
inline constexpr std::string_view kTitleNouns =
    "figure fig table exercise question problem task example page slide lecture quiz lab week "
    "homework term commit commitindex nextindex matchindex lastapplied total "
    "图 表 练习 习题 题 问题 例 任期";
inline constexpr std::string_view kIndexNouns =
    "index indexes indices idx position pos slot entry # 索引 日志索引 下标 位置 序号 条目";
inline constexpr std::string_view kLogNouns = "log logs entries terms 日志 日志条目";
inline constexpr std::string_view kEmptyWords = "empty none null na nan n/a ∅ 空 无";

// Returns `word` in lower case, without the punctuation around it.
[[nodiscard]] std::string BareWord(std::string_view word);
[[nodiscard]] bool IsAmong(std::string_view word, std::string_view list);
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
