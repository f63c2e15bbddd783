// Reads a table that is pasted into the state editor.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/table/state_table.h"

namespace raft::sim {

// What a paste did, in complete sentences.
struct PasteReport {
    LocalizedText summary{};  // The number of rows and the columns, or why nothing was pasted.
    // Each names the lines, columns or cells that were left out for one reason, or that can be read
    // in two ways.
    std::vector<LocalizedText> warnings{};
    bool has_failed = false;  // Nothing was pasted. There are no warnings then.
};

// Pastes `text` at a cell. If it is only the text of one cell, returns nullopt and changes nothing.
//
// Each line is a server: an optional name, then its entries. Cells are separated by spaces, tabs
// (a spreadsheet or slide), commas or semicolons (CSV), bars (Markdown) or & (LaTeX). A heading
// names the columns, or gives the indexes. A role in a name, as in "S1 (leader)", sets the role.
// A comment is left out, and entries such as "2.1" or "x(T2)" are converted.
//
// Logs that have a heading, or that begin in row 0 and have several rows, replace the whole table.
// Other columns change only their own cells. A cell's text is not checked: `ParseTable` does that.
[[nodiscard]] std::optional<PasteReport> PasteIntoTable(StateTable& table, std::size_t row,
                                                        TableColumn column, std::string_view text);

}  // namespace raft::sim
