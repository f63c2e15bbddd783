// A cluster's state as a table of typed text, and its conversion to and from `given` commands.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/given/given_state.h"

namespace raft::verify {

// Limits that keep the table quick to check after every keystroke.
constexpr std::size_t kTableRowsMax = sim::kServersMax;
constexpr std::size_t kTableEntriesMax = 200;  // In one log.

enum class TableColumn : std::uint8_t { kName, kLog, kTerm, kVote, kCommit };
constexpr std::size_t kTableColumnCount = 5;

// The text of one server's cells. Any of them may be blank.
struct TableRow {
    std::array<std::string, kTableColumnCount> cells{};
    Role role = Role::kFollower;
    bool is_down = false;  // It is then a follower.

    [[nodiscard]] std::string& operator[](TableColumn column) {
        return cells.at(static_cast<std::size_t>(column));
    }
    [[nodiscard]] const std::string& operator[](TableColumn column) const {
        return cells.at(static_cast<std::size_t>(column));
    }
    bool operator==(const TableRow&) const = default;
};

struct StateTable {
    std::string first_index{};  // Of all logs; blank for 1.
    std::vector<TableRow> rows = std::vector<TableRow>(5);

    bool operator==(const StateTable&) const = default;
};

// A cell whose text cannot be read.
struct TableError {
    std::optional<std::size_t> row{};  // From 0; nullopt for `StateTable::first_index`.
    TableColumn column = TableColumn::kLog;
    std::optional<std::size_t> entry_position{};  // In a log, the position of the entry, from 0.
    LocalizedText message{};                      // Complete sentences.
};

// The meaning of a table. Blank cells are filled in to agree with the typed ones:
//
// - A name continues the one above: P1, P2 or (a), (b). Otherwise it is S1, S2 and so on.
// - Terms and votes are those of `CompleteTable`.
// - An entry that is only a term gets the command of another entry with its index and term.
struct ParsedTable {
    std::vector<sim::GivenServer> servers{};  // One for each row. An unreadable entry is a hole.
    std::vector<sim::GivenServer> entered{};  // As `servers`, but blank cells remain omitted.
    std::vector<std::string> names{};         // One for each row.
    std::vector<TableError> errors{};
    std::vector<sim::BrokenRule> broken_rules{};  // Empty while there are errors.
    bool has_only_terms = true;  // The table has no commands, currentTerms, votes or roles.
};

// REQUIRES: `table` has 1 to `kTableRowsMax` rows.
[[nodiscard]] ParsedTable ParseTable(const StateTable& table);

// Returns the script that sets up the state: a drawing if it breaks a rule. In a script that can
// run, each candidate has just begun its election. The servers follow Figure 2 of the paper, or
// with `optimized` also use no-op entries and fast backoff. REQUIRES: `parsed` has no errors.
[[nodiscard]] std::string ScriptOfTable(const ParsedTable& parsed, bool optimized = false);

// Returns the text of a log cell: "1 1:mov 2:x=1".
[[nodiscard]] std::string LogCellText(const Log& log);
// Parses the log cell of `row`, and appends to `errors`.
[[nodiscard]] std::vector<Entry> ParseLogCell(const StateTable& table, std::size_t row,
                                              std::vector<TableError>& errors);

// Returns one state for each server: the `given` one if there is any and only crashes have
// followed, or else its current state, with every field stated. A log then begins with the last
// entry of its snapshot, of which only the term is known.
[[nodiscard]] std::vector<sim::GivenServer> StatesOf(const sim::Cluster& cluster);

// Returns the table of `StatesOf(cluster)`, in which omitted fields are blank, or nullopt if a
// table cannot hold it: there are snapshots, non-voters or too many entries. `names` has one
// element for each server.
[[nodiscard]] std::optional<StateTable> TableOf(const sim::Cluster& cluster,
                                                const std::vector<std::string>& names);

// Replaces look-alikes outside quotes by ASCII, such as the punctuation of a Chinese input method.
// With `keeps_labels`, the label of an entry stays as it is, as in "1:x→3".
[[nodiscard]] std::string WithAsciiLookalikes(std::string_view text, bool keeps_labels = false);
// Splits a log at spaces, commas and brackets that are outside quotes and braces.
[[nodiscard]] std::vector<std::string> SplitEntries(std::string_view log);
// Whether `word` is an underscore or a dash.
[[nodiscard]] bool MeansHole(std::string_view word);

}  // namespace raft::verify
