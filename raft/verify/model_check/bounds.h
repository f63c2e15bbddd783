// The bounds of a model-checking run: which actions a trace may contain, and how many of each.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/bugs.h"
#include "raft/protocol/node_options.h"

namespace raft::verify {

inline constexpr std::uint32_t kNoBound = 999;
inline constexpr std::uint32_t kExploredServersMax = 7;

// Upper limits per trace, counted from the initial state; `kNoBound` means unlimited. Messages may
// always be delayed, reordered or lost (a lost message is one that is never delivered).
struct Bounds {
    std::uint32_t max_new_terms = 2;
    std::uint32_t max_timeouts = kNoBound;
    std::uint32_t max_commands = 0;
    std::uint32_t max_crashes = 0;
    std::uint32_t max_duplicates = 0;
    std::uint32_t max_heartbeats = 0;
    std::uint32_t max_reads = 0;
    std::uint32_t max_retries = 0;
    std::uint32_t max_membership_changes = 0;
    std::uint32_t max_snapshots = 0;  // Those taken. Sending and installing one is not limited.
    std::uint32_t max_transfers = 0;  // Those started. Aborting one is not limited.
    std::uint32_t max_clock_jumps = 0;
    std::uint32_t max_messages_in_flight = kNoBound;  // Any excess messages are lost.
    std::uint32_t max_steps = kNoBound;

    bool operator==(const Bounds&) const = default;
};

// Describes one field of `Bounds` for the command line and the UI.
struct BoundSpec {
    const char* name;  // The name of its command-line flag.
    std::uint32_t Bounds::*field;
    MsgId description;  // What it counts, such as "new terms".
    std::uint32_t max_value;
};
[[nodiscard]] std::span<const BoundSpec> BoundSpecs();

// Formats the bounds, for example "new terms ≤ 2, crashes ≤ 1; no commands, reads".
[[nodiscard]] std::string BoundsText(const Bounds& bounds, Language language);

// Returns small default bounds for a search that starts in the middle of a run with `options`.
[[nodiscard]] Bounds DefaultBoundsFor(const NodeOptions& options);
// Returns a reduced `max_messages_in_flight` bound: the fewest messages that an election needs, but
// at least 2.
[[nodiscard]] constexpr std::uint32_t ReducedInFlightBound(std::size_t servers) {
    return servers > 5 ? 3 : 2;
}

// The initial cluster and the bounds of a search.
struct SearchCase {
    std::uint32_t server_count = 3;
    std::vector<std::string> option_settings{};  // Arguments of `set` commands.
    Bounds bounds{};
    // The bounds in bugs.json count on the no-op, which gives each leader an entry without a step.
    bool is_extended = true;
};
// Returns the small model of the first of `bugs` that has one, or else a default model.
[[nodiscard]] SearchCase CaseFor(const BugSet& bugs);
// Returns the script lines that create the model's cluster and inject `bugs`.
[[nodiscard]] std::vector<std::string> SetUpLines(const SearchCase& search_case,
                                                  const BugSet& bugs);

}  // namespace raft::verify
