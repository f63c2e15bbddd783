// Script commands that inject faults into servers, links, disks and clocks, and that repair them.
#pragma once

#include <optional>
#include <vector>

#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/options.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// `crash S3 [at STAGE] [torn]`: kills a running server, which loses everything that is not on its
// disk. If `stage` is set, the crash happens when the server next reaches that pipeline stage. If
// `torn`, it happens in the middle of the pending disk write, or else of the next one.
struct Crash {
    NodeId server{};
    std::optional<Stage> stage{};
    bool torn = false;

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Crash&) const = default;
};

// `restart S3`: starts a crashed server from its disk. Fails if the server is running.
struct Restart {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Restart&) const = default;
};

// `stop S1`: shuts a running server down gracefully, like SIGTERM.
struct StopServer {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const StopServer&) const = default;
};

// `pause S2`: suspends a running server without losing state, like a long garbage collection.
struct Pause {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Pause&) const = default;
};

// `resume S2`: continues a paused server. Fails if the server is not paused.
struct Resume {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Resume&) const = default;
};

// `cut S1 S2` cuts a link in both directions, `cut S1 -> S2` in one. Messages that arrive while the
// link is cut are lost.
struct Cut {
    NodeId from{};
    NodeId to{};
    bool one_way = false;
    ClientId client{};  // For `cut C1 S2`: the client; its `from` or `to` is `NodeId{}`.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Cut&) const = default;
};

// `heal [S1 S2]`: restores `link`, or every link if it is nullopt.
struct Heal {
    std::optional<Cut> link{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Heal&) const = default;
};

// `partition {S1 S2} {S3 S4 S5}`: sets the connectivity of the whole cluster. Links within a side
// are healed and all others are cut, so a server on no side is isolated. Sides must be disjoint.
struct Partition {
    std::vector<std::vector<NodeId>> sides{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Partition&) const = default;
};

// `isolate S1`: cuts all links of a server in both directions.
struct Isolate {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Isolate&) const = default;
};

// `latency S1 S2 20ms..40ms`: sets one link's latency in both directions, until it is set again.
struct SetLinkLatency {
    NodeId from{};
    NodeId to{};
    Range latency{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetLinkLatency&) const = default;
};

// `loss S1 S2 10%`: sets one link's message loss probability in both directions.
struct SetLinkLoss {
    NodeId from{};
    NodeId to{};
    PartsPerMillion loss_rate = 0;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetLinkLoss&) const = default;
};

// `bandwidth S1 S2 2MB/s`: sets one link's bandwidth in both directions, also for the messages that
// it has yet to transmit.
struct SetLinkBandwidth {
    NodeId from{};
    NodeId to{};
    Bandwidth bandwidth = 0;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetLinkBandwidth&) const = default;
};

// `clock S2 1.5`: sets the speed of a server's clock relative to virtual time (clock drift).
struct SetClockRate {
    NodeId server{};
    PartsPerMillion clock_rate = kRatioOne;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetClockRate&) const = default;
};

// `fsync S2 20ms`: sets how long one server's disk writes take, including the one in progress.
struct SetServerFsync {
    NodeId server{};
    Range duration{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetServerFsync&) const = default;
};

// `disk S2 full`: makes a disk fail or recover, or damages its data.
struct SetDiskFault {
    NodeId server{};
    DiskFault fault = DiskFault::kOk;
    std::optional<Index> index{};  // The entry for `kDamaged`; nullopt is the last durable one.

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const SetDiskFault&) const = default;
};

// `wipe S2`: erases a server's disk, crashing the server first if it is running. Raft does not
// tolerate this fault: the server forgets its vote.
struct Wipe {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kAction;
    Status Do(Simulation& sim) const;
    bool operator==(const Wipe&) const = default;
};

// `random-faults [off]`: starts or stops `FaultGenerator`. Fails if that would change nothing.
struct RandomFaults {
    bool is_off = false;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kNotAFault = true;  // Its faults are commands of their own.
    Status Do(Simulation& sim) const;
    bool operator==(const RandomFaults&) const = default;
};

// Returns the cluster's options, without the snapshots that random faults turn on while they run.
[[nodiscard]] ClusterOptions ChosenOptions(const Simulation& sim);

}  // namespace raft::sim
