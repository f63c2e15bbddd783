// Script commands that make simulated clients write and read.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `put`, `increment` or `delete`: submits a write. With `no_session` the write is outside the
// client's session, so a retry can execute it twice (dissertation §6.3).
struct ClientCommand {
    Operation operation{};
    std::optional<NodeId> to{};  // If set, sent once to this server, with no redirect or retry.
    std::optional<ClientId> client{};  // Default: C1.
    bool no_session = false;
    // The request takes no time to reach `to`, which must be set. A leader stores the entry at
    // once, and sends it only when time passes.
    bool at_once = false;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;
    Status Do(Simulation& sim) const;
    bool operator==(const ClientCommand&) const = default;
};

// `get x from S2 mode local`: submits a read. If `from` is set, the request is sent once to that
// server, with no redirect or retry.
struct GetValue {
    std::string key{};
    std::optional<NodeId> from{};
    std::optional<ClientId> client{};  // Default: C1.
    ReadMode mode = ReadMode::kReadIndex;
    // If false, a `mode` of `kReadIndex` means "use the default-read option".
    bool mode_is_explicit = false;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;
    Status Do(Simulation& sim) const;
    bool operator==(const GetValue&) const = default;
};

// `register C1 [to S2]`: opens a client session. A client's first write does this implicitly.
struct Register {
    ClientId client{};
    std::optional<NodeId> to{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;
    Status Do(Simulation& sim) const;
    bool operator==(const Register&) const = default;
};

// `retry C1 [to S2]`: makes the client resend its last write.
struct Retry {
    ClientId client{};
    std::optional<NodeId> to{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;
    Status Do(Simulation& sim) const;
    bool operator==(const Retry&) const = default;
};

// `load 200/s for 2s`: starts a steady stream of writes. Without `duration` it runs indefinitely. A
// rate of 0 stops it.
struct Load {
    std::uint32_t commands_per_second = 0;
    std::optional<Micros> duration{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;
    Status Do(Simulation& sim) const;
    bool operator==(const Load&) const = default;
};

class Cluster;

// Returns a put of x whose value exceeds those of earlier requests, and of the first entries of
// each log.
[[nodiscard]] Operation NextWriteOfX(const Simulation& sim);
// Return the write and the read of x that the UI's buttons send, from an idle client if possible.
[[nodiscard]] ClientCommand NextPut(const Cluster& cluster, std::optional<NodeId> to);
[[nodiscard]] GetValue NextGet(const Cluster& cluster, std::optional<NodeId> from);

}  // namespace raft::sim
