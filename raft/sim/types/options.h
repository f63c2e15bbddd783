// Cluster-wide options, which `set NAME VALUE` can change at any time, and their table.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <type_traits>

#include "raft/base/i18n.h"
#include "raft/protocol/node_options.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// Whether something happens automatically as time passes, or only on command.
enum class DriveMode : std::uint8_t { kManual, kAuto };

// In bytes per second; 0 is unlimited.
using Bandwidth = std::uint32_t;
// The largest size of an entry or a chunk in bytes, and the largest bandwidth.
constexpr std::uint32_t kSizeMax = 4'000'000'000;

// How a `get` without an explicit mode reads.
enum class DefaultRead : std::uint8_t {
    kReadIndex,
    kLeader,  // The local state of any server that believes it is the leader.
    kLocal,   // The local state of any server.
    kLease,   // The leader's state while its lease is valid, and otherwise as `kReadIndex`.
};

// Each option is described for users in `kOptions` below. The defaults are the paper's Figure 2.
struct ClusterOptions {
    // The same for all servers, except for `server_by_bug`. Durations use each server's own clock.
    NodeOptions node{};
    // For each bug in `node.bugs`: the number of the only server that has it, or 0 for all servers.
    std::array<std::uint8_t, kBugCount> server_by_bug{};

    Range latency{6 * kMillisecond, 8 * kMillisecond};  // One-way message latency.
    PartsPerMillion loss_rate = 0;
    PartsPerMillion duplicate_rate = 0;
    Bandwidth bandwidth = 0;        // Of each direction of each link between servers.
    bool allow_reordering = false;  // Whether a message may overtake an earlier one on its link.
    Range fsync_duration{};         // Duration of one disk write.
    Micros tick_duration = kMillisecond;  // Duration of one manual tick, on the server's clock.
    std::uint32_t max_sessions = 0;       // Most client sessions kept (LRU); 0 keeps all (§6.3).
    bool clients_use_sessions = false;
    bool clients_retry = false;
    // A server compacts its log after this many applied entries (§5.1); 0: never automatically.
    std::uint32_t snapshot_threshold = 0;

    DriveMode clock_mode = DriveMode::kAuto;
    DriveMode delivery_mode = DriveMode::kAuto;
    DriveMode persist_mode = DriveMode::kAuto;
    DriveMode apply_mode = DriveMode::kAuto;
    DriveMode request_mode = DriveMode::kAuto;

    // Choices that the paper leaves to an implementation.
    bool catch_up_new_servers = true;
    bool forward_to_leader = false;
    DefaultRead default_read_mode = DefaultRead::kReadIndex;
    bool fail_requests_on_step_down = false;

    // Returns the only server into which `bug` is injected, or nullopt.
    [[nodiscard]] std::optional<NodeId> OnlyServerWith(Bug bug) const;
    // Returns the bugs that `server` has.
    [[nodiscard]] BugSet BugsOn(NodeId server) const;
    bool operator==(const ClusterOptions&) const = default;
};

// Returns the options of `cluster N extended`: the extensions that most implementations have, disk
// writes that take time, and more variable latency.
[[nodiscard]] ClusterOptions ExtendedOptions();
// Returns the options that `server` runs with: `options.node` with its own bugs.
[[nodiscard]] NodeOptions EffectiveNodeOptions(const ClusterOptions& options, NodeId server);

// The initial servers, numbered from S1: voters, then learners, then spares in no configuration.
struct ClusterShape {
    std::uint32_t voter_count = 5;
    std::uint32_t learner_count = 0;
    std::uint32_t spare_count = 0;

    bool operator==(const ClusterShape&) const = default;
    [[nodiscard]] std::uint32_t server_count() const {
        return voter_count + learner_count + spare_count;
    }
};

constexpr std::uint32_t kServersMax = 99;

// ---- The options of `set`: storage, syntax and description ----

enum class OptionName : std::uint8_t {
    kElectionTimeout,
    kHeartbeat,
    kLatency,
    kLoss,
    kDuplicate,
    kBandwidth,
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
    kRequests,
    kClientSessions,
    kClientRetry,
    // The rest change the protocol, so the sandbox lists any that are set as variants of Figure 2.
    kLeaderDisk,
    kCatchUp,
    kForward,
    kDefaultRead,
    kErrorAtStepDown,
};

enum class OptionKind : std::uint8_t {
    kRange,
    kDuration,
    kFraction,  // A percentage.
    kRatio,
    kCount,
    kSize,  // In bytes.
    kBandwidth,
    kChoice,
    kDriveMode,  // A choice whose value is a `DriveMode`.
};

// How an option's value is written, and which values are valid.
struct OptionSyntax {
    // The keywords in the order of the enumerators (for a bool: false, true), then nulls.
    using Choices = std::array<const char*, 4>;

    OptionKind kind;
    const char* example = "";  // For a number or a duration.
    Choices choices{};
    std::int64_t minimum = 0;
    std::int64_t maximum = 0;    // Checked only if `out_of_range_error` is set.
    MsgId out_of_range_error{};  // The error for a number outside the limits.
};

constexpr OptionSyntax RangeSyntax(const char* example, Micros minimum = 0) {
    return {.kind = OptionKind::kRange, .example = example, .minimum = minimum};
}
constexpr OptionSyntax DurationSyntax(const char* example, Micros minimum = 0) {
    return {.kind = OptionKind::kDuration, .example = example, .minimum = minimum};
}
constexpr OptionSyntax CountSyntax(const char* example) {
    return {.kind = OptionKind::kCount, .example = example};
}
constexpr OptionSyntax ChoiceSyntax(OptionSyntax::Choices choices) {
    return {.kind = OptionKind::kChoice, .choices = choices};
}
constexpr OptionSyntax kOnOffSyntax = ChoiceSyntax({"off", "on"});
constexpr OptionSyntax kDriveModeSyntax{.kind = OptionKind::kDriveMode,
                                        .choices = {"manual", "auto"}};
constexpr OptionSyntax kPercentageSyntax{
    .kind = OptionKind::kFraction,
    .example = "5%",
    .maximum = kRatioOne,
    .out_of_range_error = _("a percentage must be between 0% and 100%")};
constexpr OptionSyntax kDriftBoundSyntax{
    .kind = OptionKind::kRatio,
    .example = "1.25",
    .minimum = kRatioOne,
    .maximum = 1000 * kRatioOne,
    .out_of_range_error = _("the clock drift bound must be between 1 and 1000")};

// Reads and writes an option in `ClusterOptions`. A value that is not a range, such as a count or
// an enumerator, is passed as a range whose ends are both that number.
struct OptionField {
    Range (*get)(const ClusterOptions& options);
    void (*set)(ClusterOptions& options, Range value);
};

// Accesses `kMember`, a pointer to a member of `NodeOptions` or of `ClusterOptions`.
template <auto kMember>
struct OptionMember {
    static auto& In(auto& options) {
        if constexpr (requires { options.node.*kMember; }) {
            return options.node.*kMember;
        } else {
            return options.*kMember;
        }
    }
    static Range Get(const ClusterOptions& options) {
        const auto value = In(options);
        if constexpr (std::is_same_v<decltype(value), const Range>) {
            return value;
        } else {
            return {static_cast<std::int64_t>(value), static_cast<std::int64_t>(value)};
        }
    }
    static void Set(ClusterOptions& options, Range value) {
        using Type = std::remove_reference_t<decltype(In(options))>;
        if constexpr (std::is_same_v<Type, Range>) {
            In(options) = value;
        } else {
            In(options) = static_cast<Type>(value.low);
        }
    }
};
template <auto kMember>
constexpr OptionField kField{&OptionMember<kMember>::Get, &OptionMember<kMember>::Set};

inline constexpr OptionField kElectionTimeoutField{
    [](const ClusterOptions& options) {
        return Range{options.node.election_timeout_min, options.node.election_timeout_max};
    },
    [](ClusterOptions& options, Range value) {
        options.node.election_timeout_min = value.low;
        options.node.election_timeout_max = value.high;
    }};

// One option. Its parser, printer, completions, help and reference entry all follow from this.
struct OptionSpec {
    const char* name;
    OptionName id;
    OptionField field;
    OptionSyntax syntax;
    MsgId description;
    const char* citation = "";  // A section of the dissertation.

    // Returns the keywords of a choice, in the order of their values. Empty for any other option.
    [[nodiscard]] std::span<const char* const> Choices() const;
    // Returns an example value, or the choices: "50ms", "off|on".
    [[nodiscard]] std::string ValueHint() const;
};

// The minimum timeout and heartbeat interval. Shorter timers would flood the simulation.
constexpr Micros kMinTimerDuration = 100;

// One entry for each `OptionName`. A row gives `set` its parser, printer, completions and help. A
// new option also needs a sentence in raft/explain/events/command_sentences.cpp. In
// raft/verify/fuzz/fuzzer.cpp, `AnyValueOf` decides whether the fuzzer changes it during a run, and
// `ChooseProtocolOptions` or its neighbors whether a run starts with it.
inline constexpr OptionSpec kOptions[] = {
    {"election-timeout", OptionName::kElectionTimeout, kElectionTimeoutField,
     RangeSyntax("150ms..300ms", kMinTimerDuration),
     _("How long a follower waits without hearing from a leader before it starts an election.")},
    {"heartbeat", OptionName::kHeartbeat, kField<&NodeOptions::heartbeat_interval>,
     DurationSyntax("50ms", kMinTimerDuration), _("The interval between a leader's heartbeats.")},
    {"latency", OptionName::kLatency, kField<&ClusterOptions::latency>, RangeSyntax("5ms..15ms"),
     _("The one-way network latency of a message.")},
    {"loss", OptionName::kLoss, kField<&ClusterOptions::loss_rate>, kPercentageSyntax,
     _("The fraction of messages between servers that are lost at random.")},
    {"duplicate", OptionName::kDuplicate, kField<&ClusterOptions::duplicate_rate>,
     kPercentageSyntax, _("The fraction of messages that are delivered twice.")},
    {"bandwidth",
     OptionName::kBandwidth,
     kField<&ClusterOptions::bandwidth>,
     {.kind = OptionKind::kBandwidth, .example = "2MB/s"},
     _("The bandwidth of each link between servers, in each direction (0: unlimited). See the "
       "command bandwidth.")},
    {"reorder", OptionName::kReorder, kField<&ClusterOptions::allow_reordering>, kOnOffSyntax,
     _("Whether messages on the same link can arrive out of order.")},
    {"fsync", OptionName::kFsync, kField<&ClusterOptions::fsync_duration>, RangeSyntax("1ms..5ms"),
     _("How long a disk write takes to become durable.")},
    {"prevote", OptionName::kPreVote, kField<&NodeOptions::prevote>,
     ChoiceSyntax({"off", "on", "log-only"}),
     _("Whether a server collects pre-votes before it increments its term. With on, a server that "
       "has a current leader denies pre-votes; with log-only, it checks only the term and the "
       "log.")},
    {"checkquorum", OptionName::kCheckQuorum, kField<&NodeOptions::check_quorum>, kOnOffSyntax,
     _("Whether a leader steps down after an election timeout without hearing from a majority. "
       "Servers then also ignore RequestVote for that long after hearing from a leader or "
       "restarting.")},
    {"noop", OptionName::kNoop, kField<&NodeOptions::append_noop>, kOnOffSyntax,
     _("Whether a new leader appends a no-op entry at the start of its term. If not, it appends "
       "one only when a read, a lease or a membership change needs it.")},
    {"backoff", OptionName::kBackoff, kField<&NodeOptions::backoff>,
     ChoiceSyntax({"naive", "fast"}),
     _("How a leader moves nextIndex back after a rejection: one entry at a time (naive) or one "
       "term at a time (fast).")},
    {"membership", OptionName::kMembership, kField<&NodeOptions::membership_method>,
     ChoiceSyntax({"single", "joint"}),
     _("How the voters are changed: by joint consensus, or one server at a time.")},
    {"snapshot-every", OptionName::kSnapshotEvery, kField<&ClusterOptions::snapshot_threshold>,
     CountSyntax("20"),
     _("The number of applied entries after which a server takes a snapshot automatically (0: "
       "never).")},
    {"chunk",
     OptionName::kChunk,
     kField<&NodeOptions::snapshot_chunk_size>,
     {.kind = OptionKind::kSize, .example = "64kB"},
     _("The maximum number of snapshot bytes in one InstallSnapshot (0: no limit).")},
    {"max-entries", OptionName::kMaxEntries, kField<&NodeOptions::max_entries_per_append>,
     CountSyntax("8"), _("The maximum number of entries in one AppendEntries (0: no limit).")},
    {"inflight", OptionName::kInflight, kField<&NodeOptions::max_inflight>, CountSyntax("4"),
     _("The maximum number of unacknowledged AppendEntries per follower (0: no limit). With 1 "
       "there is no pipelining: nextIndex advances only on success, as in Figure 2.")},
    {"lease", OptionName::kLease, kField<&NodeOptions::follower_lease_duration>,
     DurationSyntax("50ms"),
     _("The duration of a follower lease (0ms: no follower leases). Requires checkquorum.")},
    {"clock-drift-bound", OptionName::kClockDriftBound, kField<&NodeOptions::clock_drift_bound>,
     kDriftBoundSyntax,
     _("The assumed maximum ratio between the speeds of two clocks. A leader's lease lasts for the "
       "minimum election timeout divided by this ratio, and requires checkquorum.")},
    {"sessions", OptionName::kSessions, kField<&ClusterOptions::max_sessions>, CountSyntax("2"),
     _("The maximum number of client sessions; the least recently used one expires first (0: no "
       "limit). Set it before the first session.")},
    {"client-sessions", OptionName::kClientSessions, kField<&ClusterOptions::clients_use_sessions>,
     kOnOffSyntax,
     _("Whether a client registers a session and numbers its writes, so that a retried write is "
       "applied only once.")},
    {"client-retry", OptionName::kClientRetry, kField<&ClusterOptions::clients_retry>, kOnOffSyntax,
     _("Whether a client follows redirects and resends a request after a timeout. If not, it sends "
       "each request once, and first waits until there is a leader. Without client-sessions, a "
       "retried write can take effect twice.")},
    {"tick", OptionName::kTick, kField<&ClusterOptions::tick_duration>, DurationSyntax("1ms", 1),
     _("The duration of one manual tick, on the server's own clock.")},
    {"clock", OptionName::kClock, kField<&ClusterOptions::clock_mode>, kDriveModeSyntax,
     _("Whether the servers' clocks advance automatically or only with the tick command.")},
    {"delivery", OptionName::kDelivery, kField<&ClusterOptions::delivery_mode>, kDriveModeSyntax,
     _("Whether messages are delivered automatically or only with the deliver command.")},
    {"persist", OptionName::kPersist, kField<&ClusterOptions::persist_mode>, kDriveModeSyntax,
     _("Whether disk writes complete automatically or only with the persist command.")},
    {"apply", OptionName::kApply, kField<&ClusterOptions::apply_mode>, kDriveModeSyntax,
     _("Whether committed entries are applied automatically or only with the apply command.")},
    {"requests", OptionName::kRequests, kField<&ClusterOptions::request_mode>, kDriveModeSyntax,
     _("Whether client requests are delivered automatically or only with the deliver request "
       "command. In manual mode, replies reach clients immediately.")},
    {"leader-disk", OptionName::kLeaderDisk, kField<&NodeOptions::leader_disk_mode>,
     ChoiceSyntax({"with", "first", "blocks"}),
     _("When a leader sends entries: in parallel with its own disk write (with), after the write "
       "(first), or in parallel, but then no AppendEntries, not even heartbeats, until the write "
       "finishes (blocks)."),
     "§10.2.1"},
    {"catch-up", OptionName::kCatchUp, kField<&ClusterOptions::catch_up_new_servers>, kOnOffSyntax,
     _("Whether a server that joins by \"add\" catches up on the log before it becomes a voter. "
       "With \"promote\" and \"change\", it always does."),
     "§4.2.1"},
    {"forward", OptionName::kForward, kField<&ClusterOptions::forward_to_leader>, kOnOffSyntax,
     _("Whether a follower forwards client requests to the leader instead of rejecting them. "
       "Holds and manual delivery do not delay a forwarded request "
       "or its reply."),
     "§6.2"},
    {"default-read", OptionName::kDefaultRead, kField<&ClusterOptions::default_read_mode>,
     ChoiceSyntax({"readindex", "leader", "local", "lease"}),
     _("The default mode of get. leader reads the local state of a server that believes it is "
       "leader, and local that of any server; both can return stale data. lease needs checkquorum, "
       "and uses ReadIndex while the leader has no lease."),
     "§6.4"},
    {"error-at-step-down", OptionName::kErrorAtStepDown,
     kField<&ClusterOptions::fail_requests_on_step_down>, kOnOffSyntax,
     _("Whether a leader that steps down returns an error for all pending commands.")},
};

[[nodiscard]] const OptionSpec& RowOf(OptionName name);

}  // namespace raft::sim
