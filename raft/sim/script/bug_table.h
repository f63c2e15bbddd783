// The names and descriptions of the injectable bugs (raft/protocol/bugs.h).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/base/i18n.h"
#include "raft/protocol/bugs.h"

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

[[nodiscard]] const BugSpec& SpecOf(Bug bug);
[[nodiscard]] inline const char* BugName(Bug bug) {
    return SpecOf(bug).name;
}
// Returns the names of `bugs`, with `separator` between them.
[[nodiscard]] std::string BugNames(std::span<const Bug> bugs, std::string_view separator);

// Returns "G1" to "G24", in the order of the enumerators. Old scripts and the JSON of `drive`
// identify bugs this way; the UI never does.
[[nodiscard]] std::string LegacyBugId(Bug bug);

// Looks up a bug by name or legacy id, ignoring case. Returns nullopt if there is none.
[[nodiscard]] std::optional<Bug> BugNamed(std::string_view word);

}  // namespace raft::sim
