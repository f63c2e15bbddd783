// Reads a table that is pasted into the state editor.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "raft/base/i18n.h"
#include "raft/verify/reconstruct/state_table.h"

namespace raft::verify {

// A text that `ReadPastedTable` accepts, to show to the user.
inline constexpr const char* kPastedTableExample = "leader 1 1 2:x=1\nS2 1 1\nS3 1";

inline constexpr std::size_t kPastedBytesMax = 200'000;

struct PasteResult {
    std::optional<StateTable> table{};  // Nullopt if the text was refused.
    // Complete sentences: which servers were read and which lines were skipped, or else which line
    // is at fault, and why.
    LocalizedText message{};
};

// Whether `text` is meant as a whole table, and not as one cell: it has several lines, or tabs.
[[nodiscard]] bool IsPastedTable(std::string_view text);

// Reads one server from each line: a name, and then its entries. table_cells.h has the separators.
// A server that is named after a role, such as "leader", has that role. A heading may give the
// indexes, or name columns such as Term and Log. Other text is skipped; after a blank line, it ends
// the table.
//
// This also reads the tables that the editor copies with an answer key. There, a colon ends a name,
// which may then have several words; a log is followed by its server's other cells, as in
// "S1: [1 2], Term 3, Vote S1, Commit 1, Leader"; and a line may say "First index: 10".
//
// `ParseTable` finds no errors in a table that is accepted, but its state may break rules of Raft.
[[nodiscard]] PasteResult ReadPastedTable(std::string_view text);

}  // namespace raft::verify
