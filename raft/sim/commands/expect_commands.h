// The `expect` commands: assertions in a script. Each fails with an error that describes the actual
// state, and none changes the cluster.
#pragma once

#include <optional>
#include <string>

#include "raft/protocol/vote.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"

namespace raft::sim {

// `expect CONDITION`: asserts that every part of `condition` holds now.
struct ExpectCondition {
    Condition condition{};

    static constexpr CommandKind kKind = CommandKind::kQuestion;
    Status Do(Simulation& sim) const;
    bool operator==(const ExpectCondition&) const = default;
};

// `expect state S1 x=1`: asserts the value of `key` in the server's state machine. A `value` of
// nullopt ("x=none") asserts that the key is absent.
struct ExpectState {
    NodeId server{};
    std::string key{};
    std::optional<std::string> value{};

    static constexpr CommandKind kKind = CommandKind::kQuestion;
    Status Do(Simulation& sim) const;
    bool operator==(const ExpectState&) const = default;
};

// `expect members S1 {S1 S2 S3}`: asserts the configuration that the server currently uses.
struct ExpectMembers {
    NodeId server{};
    Configuration configuration{};

    static constexpr CommandKind kKind = CommandKind::kQuestion;
    Status Do(Simulation& sim) const;
    bool operator==(const ExpectMembers&) const = default;
};

// `expect refused S1 S2 because log`: asserts why `voter` last rejected a vote request from
// `candidate`. Fails if it never rejected one.
struct ExpectVoteRejected {
    NodeId voter{};
    NodeId candidate{};
    // Never `kGranted`. `kLeaderHeard` ("lease") also matches a voter that was itself the leader or
    // had just restarted.
    VoteVerdict reason = VoteVerdict::kStaleTerm;

    static constexpr CommandKind kKind = CommandKind::kQuestion;
    Status Do(Simulation& sim) const;
    bool operator==(const ExpectVoteRejected&) const = default;
};

// `expect read C1 x=1`: asserts the result of the client's last completed read of `key`. A `value`
// of nullopt ("x=none") asserts that the key was absent.
struct ExpectRead {
    ClientId client{};
    std::string key{};
    std::optional<std::string> value{};

    static constexpr CommandKind kKind = CommandKind::kQuestion;
    Status Do(Simulation& sim) const;
    bool operator==(const ExpectRead&) const = default;
};

}  // namespace raft::sim
