// StateMachine is the replicated key-value store (§2), with client sessions that keep a retried
// command from executing twice (§8; dissertation §6.3). It is deterministic: the same log produces
// the same state on every server.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "raft/protocol/bugs.h"
#include "raft/protocol/entry.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/types.h"

namespace raft {

enum class ApplyVerdict : std::uint8_t {
    kDone,      // The command was executed.
    kRepeated,  // A duplicate: not executed. The latest command's cached result is returned.
    kExpired,   // The command's session is not open: not executed.
    // Not executed, because the session has executed a later command. Whether an earlier copy was
    // executed is no longer known.
    kSuperseded,
    kNoCommand,  // The entry is a no-op, a configuration or OpenSession.
};

struct ApplyResult {
    ApplyVerdict verdict = ApplyVerdict::kNoCommand;
    std::optional<std::string> value{};  // The key's value after the command, if there is one.
    // Executed although its session had executed a later command: the bug remember-last-request.
    bool is_out_of_order = false;
};

class StateMachine {
  public:
    // Applies `entry`. Beyond `sessions_max` sessions (0 is unlimited), the least recently used one
    // expires. REQUIRES: index == last_applied() + 1, and one `sessions_max` for the whole log.
    ApplyResult Apply(Index index, const Entry& entry, std::size_t sessions_max, BugSet bugs = {});

    // Serializes the values and sessions, but not last_applied(), as canonical text for a snapshot.
    [[nodiscard]] std::string Save() const;
    // The bytes that the values stand for beyond that text; see `Snapshot::padding`.
    [[nodiscard]] std::uint64_t Padding() const;
    // Parses the output of Save and sets last_applied() to `last_applied_index`. Returns nullopt if
    // `text` is malformed. Empty text yields an empty store.
    [[nodiscard]] static std::optional<StateMachine> Restored(const std::string& text,
                                                              Index last_applied_index);
    // Whether Restored accepts the data of `snapshot`. This is the SnapshotCheck for a Node.
    [[nodiscard]] static bool CanRestore(const Snapshot& snapshot);

    [[nodiscard]] Index last_applied() const { return last_applied_; }
    [[nodiscard]] const std::map<std::string, std::string>& values() const { return values_; }

    struct ClientSession {
        std::uint64_t last_serial = 0;  // The serial number of the latest command executed.
        std::optional<std::string> last_value{};  // Its result, cached for retries.
        Index last_used_index = 0;                // The log index of the session's latest entry.
        Index opened_index =
            0;  // The log index at which it was opened; 0 if sessions never expire.

        bool operator==(const ClientSession&) const = default;
    };
    [[nodiscard]] const std::map<ClientId, ClientSession>& sessions() const { return sessions_; }

    bool operator==(const StateMachine&) const = default;

  private:
    std::optional<std::string> Execute(const Operation& operation);
    void Expire(std::size_t sessions_max);  // Drops the least recently used excess sessions.

    Index last_applied_ = 0;
    std::map<std::string, std::string> values_{};
    std::map<std::string, std::uint32_t> sizes_{};  // Of the values that have an `Operation::size`.
    std::map<ClientId, ClientSession> sessions_{};
};

}  // namespace raft
