// The names and descriptions of the injectable bugs (raft/protocol/bugs.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/base/i18n.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/cluster/options.h"

namespace raft::sim {

enum class BugTopic : std::uint8_t { kVotes, kLogs, kCommit, kClients, kMembers };

struct BugSpec {
    Bug bug{};
    const char* name = "";  // In scripts, flags and the UI: "forget-vote".
    BugTopic topic{};
    MsgId description{};    // One sentence on the mistake.
    MsgId rule{};           // One sentence on what a correct server does.
    bool liveness = false;  // Whether the bug violates liveness rather than safety.
};

// How it is known that a real system has a bug.
enum class BugEvidence : std::uint8_t {
    kMeasured,  // It was observed in a running system or library.
    kSource,    // It was only read in the source code.
};

// A release of a real system that has an injectable bug. docs/real-systems.md has the details.
struct BugSighting {
    Bug bug{};
    const char* release = "";  // "PySyncObj 0.3.15"
    BugEvidence evidence = BugEvidence::kMeasured;
};

[[nodiscard]] std::span<const BugSighting> BugSightings();
// Returns "Measured in A 1.0, B 2.0.", "Read in the source of C 3.0." or both; empty if no real
// system is known to have `bug`.
[[nodiscard]] LocalizedText DescribeSightings(Bug bug);
// Returns the description of `bug`, followed by that of its sightings.
[[nodiscard]] LocalizedText DescribeBug(Bug bug);

[[nodiscard]] const BugSpec& SpecOf(Bug bug);
[[nodiscard]] inline const char* BugName(Bug bug) {
    return SpecOf(bug).name;
}
// Returns the names of `bugs`, with `separator` between them.
[[nodiscard]] std::string BugNames(std::span<const Bug> bugs, std::string_view separator);
// Like the above for the first `most` injected bugs. One that a single server has is written as
// "forget-vote (S2)".
[[nodiscard]] std::string BugNames(const ClusterOptions& options, std::string_view separator,
                                   std::size_t most = kBugCount);

// Returns "G1" to "G26", in the order of the enumerators. Old scripts and the JSON of `drive`
// identify bugs this way; the UI never does.
[[nodiscard]] std::string LegacyBugId(Bug bug);

// Looks up a bug by name or legacy id, ignoring case. Returns nullopt if there is none.
[[nodiscard]] std::optional<Bug> BugNamed(std::string_view word);

}  // namespace raft::sim
