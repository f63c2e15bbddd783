// Checks each decision of a server when it is made, in the fuzzer and in `cluster N checked`.
//
// A bug makes many wrong decisions before one of them violates a safety property. These checks keep
// their own record of what each server has stored, received and sent, and compare the server's new
// state and output with it. They restate the rules on purpose: they call none of the protocol's
// decision functions, and do not read its events.
//
// Each `Judge` function returns null, or what the server did wrong as a verb phrase ("lowered its
// currentTerm"). These texts are for developers, and are not translated.
//
// A change to a rule of the protocol may therefore need the same change here. The checks belong to
// the simulator, so that a script saved by the fuzzer fails in the same way when it is run. They
// are off by default, because lessons break rules on purpose.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// What is known about one server as of its last input. Times are on `Node::clock`.
struct DecisionRecord {
    // All copies of an entry share its payload, so the address identifies it. Never dereferenced.
    struct Slot {
        Term term = 0;
        const Payload* payload = nullptr;
        bool operator==(const Slot&) const = default;
    };
    // What the server has exchanged with another in its current term.
    struct Peer {
        bool has_voted = false;
        bool has_pre_voted = false;  // For the next term.
        Index acked_index = 0;
        std::uint64_t acked_round = 0;
        Micros reported_clock = 0;  // The latest on the peer's own clock.
        Micros lease_until = 0;     // The lease that it was granted may last until then.
    };
    // A read, and the leader's state when it first arrived.
    struct Read {
        std::uint64_t id = 0;
        Index commit_index = 0;
        std::uint64_t first_unsent_round = 0;
    };

    Term term = 0;
    std::optional<NodeId> vote{};
    Role role = Role::kFollower;
    Index commit_index = 0;
    Index saved_index = 0;
    Index snapshot_index = 0;
    std::vector<Slot> log{Slot{}};           // By index. Meaningless below `snapshot_index`.
    std::optional<Index> unwritten_index{};  // The first entry that the next write must include.
    Index compared_index = 0;  // The disk's log was found to equal the server's up to here.
    std::uint64_t inputs_since_audit = 0;  // See `JudgeState`.
    Micros started_at = 0;
    Micros leader_heard_at = kDistantPast;  // A lease may rely on this, so it outlasts a crash.
    Micros earliest_timeout_at = 0;  // Until then, that message keeps the timer from expiring.
    Micros election_elapsed = 0;

    // The remaining fields are valid for one term.
    std::vector<Peer> peers{};  // By server number.
    Micros lease_until = 0;     // The end of its follower lease.
    // Only for a leader:
    Configuration configuration{};
    // By heartbeat round: the end of the lease that a reply to it supports.
    std::vector<Micros> round_lease_ends{};
    std::vector<Read> reads{};
    Micros older_leases_until = 0;
    bool has_sent_timeout_now = false;
};

// The records must cover the whole run. So the checks end at their first failure, and when a script
// gives a state, injects a message or makes a disk lose data.
void StartDecisionChecks(Simulation& sim);
// If decisions were checked, their verdict becomes "not checked, because `reason`".
void EndDecisionChecks(Simulation& sim, const MsgId& reason);
[[nodiscard]] inline bool ChecksDecisions(const Simulation& sim) {
    return !sim.decision_records.empty() && !sim.imported_trace;
}
// REQUIRES: `ChecksDecisions(sim)`.
[[nodiscard]] DecisionRecord& DecisionRecordOf(Simulation& sim, NodeId server);

// Judges the `input` that `server` has just processed, with its `message` (or null) and its output
// `ready`, and brings `record` up to date.
[[nodiscard]] const char* JudgeStep(DecisionRecord& record, const Server& server,
                                    const InputHead& input, const Message* message,
                                    const Ready& ready);
// Judges and records the entries that a leader has appended. `JudgeStep` includes this.
[[nodiscard]] const char* JudgeOwnEntries(DecisionRecord& record, const Node& leader);
// Judges a message as it is sent: it must not promise anything that a crash could undo.
[[nodiscard]] const char* JudgeDeparture(const Node& sender, const DiskState& durable,
                                         const Message& message);
// Judges the state of `server` once it has written and applied `ready`: its memory, disk and state
// machine must agree. New entries are compared when they are durable. An audit compares everything,
// after a number of inputs that depends only on the run, so that a replay fails at the same point.
[[nodiscard]] const char* JudgeState(DecisionRecord& record, const Simulation& sim,
                                     const Server& server, const Ready& ready);
// Audits a running server between two inputs, and changes no record. `pause` calls this, so a
// script can request an audit. Returns null unless decisions are checked.
[[nodiscard]] const char* JudgeWholeState(const Simulation& sim, const Server& server);
// Judges the state in which `node` has restarted from `durable`, and resets `record` to it.
[[nodiscard]] const char* JudgeRestart(DecisionRecord& record, const Node& node,
                                       const DiskState& durable);
// Judges a state machine that was just loaded from a snapshot.
[[nodiscard]] const char* JudgeLoadedState(const Simulation& sim, const StateMachine& machine);

// Unless `problem` is null, reports it as a violation of `Property::kRuleConformance`.
void ReportDecision(Simulation& sim, NodeId server, const char* problem);

}  // namespace raft::sim
