// How far a search goes: what may happen in one run, and how often.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/node_options.h"
#include "raft/protocol/rules.h"

namespace raft::sim {

inline constexpr std::uint32_t kNoBound = 999;
inline constexpr std::uint32_t kExploredServersMax = 7;

// All count from where the search begins. Any message may be late, overtaken or lost, without a
// bound: one that never arrives is lost.
struct Bounds {
    std::uint32_t terms = 2;
    std::uint32_t timeouts = kNoBound;
    std::uint32_t commands = 0;
    std::uint32_t crashes = 0;
    std::uint32_t duplicates = 0;
    std::uint32_t heartbeats = 0;
    std::uint32_t reads = 0;
    std::uint32_t retries = 0;
    std::uint32_t changes = 0;
    std::uint32_t waits = 0;
    std::uint32_t in_flight = kNoBound;  // Where there are more, any of them are lost.
    std::uint32_t steps = kNoBound;

    bool operator==(const Bounds&) const = default;
};

struct BoundRow {
    const char* name;  // Of its flag.
    std::uint32_t Bounds::*bound;
    MsgId counts;  // "new terms"
    std::uint32_t most;
};
[[nodiscard]] std::span<const BoundRow> BoundRows();

// "new terms ≤ 2, crashes ≤ 1; no commands, reads".
[[nodiscard]] std::string BoundsText(const Bounds& bounds, Language language);

// For a search from the middle of a run: a little of all that can matter under these options.
[[nodiscard]] Bounds BoundsFrom(const NodeOptions& options);
// As few as an election needs, but two at least.
[[nodiscard]] constexpr std::uint32_t FewInFlight(std::size_t servers) {
    return servers > 5 ? 3 : 2;
}

// A cluster to begin with, and its bounds.
struct SearchCase {
    std::uint32_t servers = 3;
    std::vector<std::string> settings{};  // What stands behind `set`.
    Bounds bounds{};
};
// A small case in which the first of these rules matters. It says where to look, not what is found.
[[nodiscard]] SearchCase CaseFor(const Rules& broken);
// The lines of a script that make its cluster.
[[nodiscard]] std::vector<std::string> SetUpLines(const SearchCase& one, const Rules& broken);

[[nodiscard]] std::vector<Rule> BrokenOf(const Rules& rules);

}  // namespace raft::sim
