// Cluster-wide options, which `set NAME VALUE` can change at any time, and their table.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <variant>

#include "raft/base/i18n.h"
#include "raft/protocol/node_options.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// Whether something happens automatically as time passes, or only on command.
enum class DriveMode : std::uint8_t { kAuto, kManual };

// How a `get` without an explicit mode reads.
enum class DefaultRead : std::uint8_t {
    kReadIndex,
    kLeader,  // The local state of any server that believes it is the leader.
    kLocal,   // The local state of any server.
    kLease,   // The leader's state while its lease is valid, and otherwise as `kReadIndex`.
};

// Each option is described for users in `kOptions` below.
struct ClusterOptions {
    // The same for all servers, except as `bug_server` says. Durations are on each server's own
    // clock.
    NodeOptions node{};
    // For each bug in `node.bugs`: the number of the only server that has it, or 0 for all servers.
    std::array<std::uint8_t, kBugCount> bug_server{};

    Range latency{5 * kMillisecond, 15 * kMillisecond};  // One-way message latency.
    PartsPerMillion loss = 0;
    PartsPerMillion duplicate = 0;
    bool reorder = false;  // Whether a message may overtake an earlier one on its link.
    Range fsync{kMillisecond, kMillisecond};  // Duration of one disk write.
    Micros tick = kMillisecond;               // Duration of one manual tick, on the server's clock.
    std::uint32_t sessions = 0;  // Most client sessions kept (LRU); 0 keeps all (§6.3).
    bool client_sessions = true;
    bool client_retry = true;
    // A server compacts its log after this many applied entries (§5.1); 0: never automatically.
    std::uint32_t snapshot_every = 0;

    // If nonzero, selects a bug that is injected secretly for the player to find (see
    // `HiddenBug`).
    std::uint32_t hidden_bug = 0;

    DriveMode clock = DriveMode::kAuto;
    DriveMode delivery = DriveMode::kAuto;
    DriveMode persist = DriveMode::kAuto;
    DriveMode apply = DriveMode::kAuto;
    DriveMode requests = DriveMode::kAuto;

    // Features that real systems add around the protocol.
    Micros evict_after = 0;  // In these three, 0 means never.
    Micros rejoin_after = 0;
    Micros admit_after = 0;
    bool auto_join = false;
    bool catch_up = true;
    bool forward = false;
    DefaultRead default_read = DefaultRead::kReadIndex;
    bool error_at_step_down = false;
    bool hand_over = false;
    bool restart_fresh = false;
    // Index into `Profiles()` of the last `like` command. For display only.
    std::uint8_t like = 0;

    // Returns the only server into which `bug` is injected, or nullopt.
    [[nodiscard]] std::optional<NodeId> OnlyServerWith(Bug bug) const;
    // Returns the bugs that `server` has, without the hidden one.
    [[nodiscard]] BugSet BugsOn(NodeId server) const;
    bool operator==(const ClusterOptions&) const = default;
};

// Returns the options that the sandbox starts with: no client sessions, no retries and no
// pipelining, so that each proposal is one request and one log entry.
[[nodiscard]] ClusterOptions SimpleOptions();
// Returns the options that `server` runs with: `options.node` with its own bugs and the hidden bug,
// if any. The user interface shows `options.node`, which does not reveal that bug.
[[nodiscard]] NodeOptions EffectiveNodeOptions(const ClusterOptions& options, NodeId server);
// Deterministically maps `number` to one of the rules that can be broken secretly.
[[nodiscard]] Bug HiddenBug(std::uint32_t number);
// Whether `HiddenBug` can return `bug`.
[[nodiscard]] bool CanBeHidden(Bug bug);

// The initial servers, numbered from S1: voters, then learners, then spares in no configuration.
struct ClusterShape {
    std::uint32_t voters = 5;
    std::uint32_t learners = 0;
    std::uint32_t spare = 0;

    bool operator==(const ClusterShape&) const = default;
    [[nodiscard]] std::uint32_t servers() const { return voters + learners + spare; }
};

constexpr std::uint32_t kServersMax = 99;

// ---- The options of `set`: storage, syntax and description ----

enum class OptionName : std::uint8_t {
    kElectionTimeout,
    kHeartbeat,
    kLatency,
    kLoss,
    kDuplicate,
    kReorder,
    kFsync,
    kNoop,
    kBackoff,
    kMaxEntries,
    kInflight,
    kSessions,
    kTick,
    kClock,
    kDelivery,
    kPersist,
    kApply,
    kPreVote,
    kCheckQuorum,
    kMembership,
    kSnapshotEvery,
    kChunk,
    kLease,
    kClockDriftBound,
    kHiddenRule,
    kRequests,
    kClientSessions,
    kClientRetry,
    // The rest model how real systems differ from the paper.
    kTrust,
    kElectionTimer,
    kSuspectAfter,
    kQuorumTimeout,
    kQuorumCheck,
    kVote,
    kLeaderDisk,
    kStartEntries,
    kEvictAfter,
    kRejoinAfter,
    kAdmitAfter,
    kAutoJoin,
    kCatchUp,
    kForward,
    kDefaultRead,
    kErrorAtStepDown,
    kHandOver,
    kRestartFresh,
    kTermResetsTimer,
    kIgnoreEmptyVotes,
    kConfigWhenApplied,
};

// The syntax of an option's value.
enum class OptionKind : std::uint8_t {
    kRange,
    kDuration,
    kFraction,  // A percentage, at most 100%.
    kRatio,     // At least 1.
    kCount,
    kOnOff,
    kBackoff,     // naive|fast
    kMembership,  // joint|single
    kPreVote,     // off|on|log-only
    kAutoManual,
    kTrust,          // minimum|own-timer|never
    kElectionTimer,  // restarts|runs-on
    kQuorumCheck,    // always|periodic
    kVote,           // last-term|both
    kLeaderDisk,     // with|first|blocks
    kDefaultRead,    // readindex|leader|local|lease
};

// A range stored in two separate fields, as the election timeout is.
struct RangeBounds {
    Micros* low;
    Micros* high;
};
// Points to an option's value. Durations, fractions and ratios all use `std::int64_t`; `OptionKind`
// tells them apart.
using OptionPointer =
    std::variant<Range*, RangeBounds, std::int64_t*, std::uint32_t*, bool*, DriveMode*, Backoff*,
                 PreVote*, Membership*, Trust*, LeaderDisk*, DefaultRead*>;

// Describes one option: its script name, an accessor for its value, its syntax, an example value
// (`form`) and its help text (`sentence`).
struct OptionSpec {
    const char* name;
    OptionName which;
    OptionPointer (*field)(ClusterOptions& options);
    OptionKind kind;
    const char* form;
    MsgId sentence;
    Micros least = 0;         // Minimum value, for durations.
    const char* source = "";  // A dissertation section or a real system.
};

template <auto kMember>
OptionPointer ClusterField(ClusterOptions& options) {
    return &(options.*kMember);
}
template <auto kMember>
OptionPointer NodeField(ClusterOptions& options) {
    return &(options.node.*kMember);
}
inline OptionPointer ElectionTimeoutField(ClusterOptions& options) {
    return RangeBounds{&options.node.election_timeout_min, &options.node.election_timeout_max};
}

// The minimum timeout and heartbeat interval. Shorter timers would flood the simulation.
constexpr Micros kTimerMin = 100;

// One entry for each `OptionName`.
inline constexpr OptionSpec kOptions[] = {
    {"election-timeout", OptionName::kElectionTimeout, &ElectionTimeoutField, OptionKind::kRange,
     "150ms..300ms",
     _("How long a follower waits without hearing from a leader before it starts an election."),
     kTimerMin},
    {"heartbeat", OptionName::kHeartbeat, &NodeField<&NodeOptions::heartbeat>,
     OptionKind::kDuration, "50ms", _("The interval between a leader's heartbeats."), kTimerMin},
    {"latency", OptionName::kLatency, &ClusterField<&ClusterOptions::latency>, OptionKind::kRange,
     "5ms..15ms", _("The one-way network latency of a message.")},
    {"loss", OptionName::kLoss, &ClusterField<&ClusterOptions::loss>, OptionKind::kFraction, "5%",
     _("The fraction of messages that are lost at random.")},
    {"duplicate", OptionName::kDuplicate, &ClusterField<&ClusterOptions::duplicate>,
     OptionKind::kFraction, "5%", _("The fraction of messages that are delivered twice.")},
    {"reorder", OptionName::kReorder, &ClusterField<&ClusterOptions::reorder>, OptionKind::kOnOff,
     "on|off", _("Whether messages on the same link can arrive out of order.")},
    {"fsync", OptionName::kFsync, &ClusterField<&ClusterOptions::fsync>, OptionKind::kRange,
     "1ms..5ms", _("How long a disk write takes to become durable.")},
    {"prevote", OptionName::kPreVote, &NodeField<&NodeOptions::prevote>, OptionKind::kPreVote,
     "off|on|log-only",
     _("Whether a server collects pre-votes before it increments its term. With on, a server that "
       "has a current leader denies pre-votes; with log-only, it checks only the term and the "
       "log.")},
    {"checkquorum", OptionName::kCheckQuorum, &NodeField<&NodeOptions::check_quorum>,
     OptionKind::kOnOff, "on|off",
     _("Whether a leader steps down after an election timeout without hearing from a majority. "
       "Servers then also ignore RequestVote for that long after hearing from a leader or "
       "restarting.")},
    {"noop", OptionName::kNoop, &NodeField<&NodeOptions::noop>, OptionKind::kOnOff, "on|off",
     _("Whether a new leader appends a no-op entry at the start of its term.")},
    {"backoff", OptionName::kBackoff, &NodeField<&NodeOptions::backoff>, OptionKind::kBackoff,
     "naive|fast",
     _("How a leader moves nextIndex back after a rejection: one entry at a time (naive) or one "
       "term at a time (fast).")},
    {"membership", OptionName::kMembership, &NodeField<&NodeOptions::membership>,
     OptionKind::kMembership, "joint|single",
     _("How the voters are changed: by joint consensus, or one server at a time.")},
    {"snapshot-every", OptionName::kSnapshotEvery, &ClusterField<&ClusterOptions::snapshot_every>,
     OptionKind::kCount, "20",
     _("The number of applied entries after which a server takes a snapshot automatically (0: "
       "never).")},
    {"chunk", OptionName::kChunk, &NodeField<&NodeOptions::chunk>, OptionKind::kCount, "64",
     _("The maximum number of snapshot bytes in one InstallSnapshot (0: no limit).")},
    {"max-entries", OptionName::kMaxEntries, &NodeField<&NodeOptions::max_entries>,
     OptionKind::kCount, "8",
     _("The maximum number of entries in one AppendEntries (0: no limit).")},
    {"inflight", OptionName::kInflight, &NodeField<&NodeOptions::inflight>, OptionKind::kCount, "4",
     _("The maximum number of unacknowledged AppendEntries per follower (0: no limit). With 1 "
       "there is no pipelining: nextIndex advances only on success, as in Figure 2.")},
    {"lease", OptionName::kLease, &NodeField<&NodeOptions::lease>, OptionKind::kDuration, "50ms",
     _("The duration of a follower lease (0ms: no follower leases). Requires checkquorum.")},
    {"clock-drift-bound", OptionName::kClockDriftBound, &NodeField<&NodeOptions::clock_drift_bound>,
     OptionKind::kRatio, "1.25",
     _("The assumed maximum ratio between the speeds of two clocks. A leader's lease lasts for the "
       "minimum election timeout divided by this ratio, and requires checkquorum.")},
    {"sessions", OptionName::kSessions, &ClusterField<&ClusterOptions::sessions>,
     OptionKind::kCount, "2",
     _("The maximum number of client sessions; the least recently used one expires first (0: no "
       "limit). Set it before the first session.")},
    {"client-sessions", OptionName::kClientSessions,
     &ClusterField<&ClusterOptions::client_sessions>, OptionKind::kOnOff, "on|off",
     _("Whether a client registers a session and numbers its writes, so that a retried write is "
       "applied only once.")},
    {"client-retry", OptionName::kClientRetry, &ClusterField<&ClusterOptions::client_retry>,
     OptionKind::kOnOff, "on|off",
     _("Whether a client follows redirects and resends a request after a timeout. If not, it sends "
       "each request once, and first waits until there is a leader.")},
    {"hidden-rule", OptionName::kHiddenRule, &ClusterField<&ClusterOptions::hidden_bug>,
     OptionKind::kCount, "7",
     _("Injects one bug, selected by this number, without revealing which one (0: none).")},
    {"tick", OptionName::kTick, &ClusterField<&ClusterOptions::tick>, OptionKind::kDuration, "1ms",
     _("The duration of one manual tick, on the server's own clock."), 1},
    {"clock", OptionName::kClock, &ClusterField<&ClusterOptions::clock>, OptionKind::kAutoManual,
     "auto|manual",
     _("Whether the servers' clocks advance automatically or only with the tick command.")},
    {"delivery", OptionName::kDelivery, &ClusterField<&ClusterOptions::delivery>,
     OptionKind::kAutoManual, "auto|manual",
     _("Whether messages are delivered automatically or only with the deliver command.")},
    {"persist", OptionName::kPersist, &ClusterField<&ClusterOptions::persist>,
     OptionKind::kAutoManual, "auto|manual",
     _("Whether disk writes complete automatically or only with the persist command.")},
    {"apply", OptionName::kApply, &ClusterField<&ClusterOptions::apply>, OptionKind::kAutoManual,
     "auto|manual",
     _("Whether committed entries are applied automatically or only with the apply command.")},
    {"requests", OptionName::kRequests, &ClusterField<&ClusterOptions::requests>,
     OptionKind::kAutoManual, "auto|manual",
     _("Whether client requests are delivered automatically or only with the deliver request "
       "command. In manual mode, replies reach clients immediately.")},
    {"trust", OptionName::kTrust, &NodeField<&NodeOptions::trust>, OptionKind::kTrust,
     "minimum|own-timer|never",
     _("With checkquorum or prevote, how long a server withholds its vote after hearing from a "
       "leader: for the minimum election timeout, until its own timer expires, or never if the "
       "candidate is a voter (which disables leases)."),
     0, "§4.2.3; hashicorp/raft: requestVote"},
    {"election-timer", OptionName::kElectionTimer, &NodeField<&NodeOptions::timer_runs_on>,
     OptionKind::kElectionTimer, "restarts|runs-on",
     _("Whether a heartbeat resets the election timer, or the timer keeps running and checks on "
       "expiry whether the leader was heard from recently."),
     0, "§3.4; hashicorp/raft: runFollower"},
    {"suspect-after", OptionName::kSuspectAfter, &NodeField<&NodeOptions::suspect_after>,
     OptionKind::kDuration, "7s",
     _("How much longer a follower waits for an unresponsive leader than for one whose process has "
       "exited and closed its connections."),
     0, "rabbitmq/ra: ra_server_proc.erl"},
    {"quorum-timeout", OptionName::kQuorumTimeout, &NodeField<&NodeOptions::quorum_timeout>,
     OptionKind::kDuration, "500ms",
     _("With checkquorum, how long a leader stays in office without hearing from a majority (0ms: "
       "an election timeout)."),
     0, "§6.2; hashicorp/raft: checkLeaderLease"},
    {"quorum-check", OptionName::kQuorumCheck, &NodeField<&NodeOptions::quorum_periodic>,
     OptionKind::kQuorumCheck, "always|periodic",
     _("Whether a leader checks its quorum continuously or once per quorum timeout, in which case "
       "stepping down can take twice as long."),
     0, "§6.2; etcd-io/raft: tickHeartbeat"},
    {"vote", OptionName::kVote, &NodeField<&NodeOptions::vote_needs_both>, OptionKind::kVote,
     "last-term|both",
     _("Whether a later last term is enough to win a vote, or the candidate's log must also be at "
       "least as long as the voter's."),
     0, "§3.6.1; nats-server 2.9.10: processVoteRequest"},
    {"leader-disk", OptionName::kLeaderDisk, &NodeField<&NodeOptions::leader_disk>,
     OptionKind::kLeaderDisk, "with|first|blocks",
     _("When a leader sends entries: in parallel with its own disk write (with), after the write "
       "(first), or in parallel, but then nothing more, not even heartbeats, until the write "
       "finishes (blocks)."),
     0, "§10.2.1"},
    {"start-entries", OptionName::kStartEntries, &NodeField<&NodeOptions::start_entries>,
     OptionKind::kCount, "2",
     _("With noop, the number of no-op entries that a new leader appends (1 to 100)."), 0, "§6.4"},
    {"evict-after", OptionName::kEvictAfter, &ClusterField<&ClusterOptions::evict_after>,
     OptionKind::kDuration, "45s",
     _("How long a member must be unresponsive before the leader removes it, provided that no "
       "other server can reach it either (0ms: never)."),
     0, "§4.4; hashicorp/raft-autopilot"},
    {"rejoin-after", OptionName::kRejoinAfter, &ClusterField<&ClusterOptions::rejoin_after>,
     OptionKind::kDuration, "30s",
     _("How long a removed server must be reachable before the leader adds it again (0ms: never)."),
     0, "§4.4"},
    {"admit-after", OptionName::kAdmitAfter, &ClusterField<&ClusterOptions::admit_after>,
     OptionKind::kDuration, "10s",
     _("New servers join as learners, and the leader promotes each learner that has been "
       "responsive for this long (0ms: disabled)."),
     0, "§4.2.1; hashicorp/raft-autopilot"},
    {"auto-join", OptionName::kAutoJoin, &ClusterField<&ClusterOptions::auto_join>,
     OptionKind::kOnOff, "on|off",
     _("Whether the leader automatically adds every spare server that it can reach."), 0, "§4.4"},
    {"catch-up", OptionName::kCatchUp, &ClusterField<&ClusterOptions::catch_up>, OptionKind::kOnOff,
     "on|off", _("Whether a new server catches up on the log before it becomes a voter."), 0,
     "§4.2.1"},
    {"forward", OptionName::kForward, &ClusterField<&ClusterOptions::forward>, OptionKind::kOnOff,
     "on|off",
     _("Whether a follower forwards client requests to the leader instead of rejecting them."), 0,
     "§6.2"},
    {"default-read", OptionName::kDefaultRead, &ClusterField<&ClusterOptions::default_read>,
     OptionKind::kDefaultRead, "readindex|leader|local|lease",
     _("The default mode of get. leader reads the local state of a server that believes it is "
       "leader, and local that of any server; both can return stale data. lease needs checkquorum, "
       "and uses ReadIndex while the leader has no lease."),
     0, "§6.4"},
    {"error-at-step-down", OptionName::kErrorAtStepDown,
     &ClusterField<&ClusterOptions::error_at_step_down>, OptionKind::kOnOff, "on|off",
     _("Whether a leader that steps down returns an error for all pending commands."), 0,
     "hashicorp/raft: ErrLeadershipLost"},
    {"hand-over", OptionName::kHandOver, &ClusterField<&ClusterOptions::hand_over>,
     OptionKind::kOnOff, "on|off",
     _("Whether a leader transfers leadership before it shuts down gracefully."), 0, "§3.10"},
    {"restart-fresh", OptionName::kRestartFresh, &ClusterField<&ClusterOptions::restart_fresh>,
     OptionKind::kOnOff, "on|off",
     _("Whether a server discards its log, currentTerm and votedFor when it restarts. This is "
       "unsafe."),
     0, "§3.8; SeaweedFS: raft_server.go"},
    {"term-resets-timer", OptionName::kTermResetsTimer, &NodeField<&NodeOptions::term_resets_timer>,
     OptionKind::kOnOff, "on|off",
     _("Whether a server resets its election timer whenever it adopts a higher term, even if it "
       "then rejects the candidate."),
     0, "§3.4; etcd-io/raft: becomeFollower"},
    {"ignore-empty-votes", OptionName::kIgnoreEmptyVotes,
     &NodeField<&NodeOptions::ignore_empty_votes>, OptionKind::kOnOff, "on|off",
     _("Whether a candidate ignores the vote of a server whose log is empty, which may have lost "
       "its data, unless every voter grants its vote."),
     0, "§3.8; nats-server 2.12: runAsCandidate"},
    {"config-when-applied", OptionName::kConfigWhenApplied,
     &NodeField<&NodeOptions::config_when_applied>, OptionKind::kOnOff, "on|off",
     _("Whether a configuration takes effect only when its entry is applied, instead of when it is "
       "appended. The old voters then commit a membership change."),
     0, "§4.1; etcd-io/raft: ApplyConfChange"},
};

[[nodiscard]] const OptionSpec& RowOf(OptionName name);

}  // namespace raft::sim
