// The events that a simulated cluster emits, each with a timestamp and a cause.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/base/check.h"
#include "raft/base/i18n.h"
#include "raft/protocol/bugs.h"
#include "raft/protocol/configuration.h"
#include "raft/protocol/event.h"
#include "raft/protocol/message.h"
#include "raft/protocol/ready.h"
#include "raft/protocol/safety.h"
#include "raft/protocol/state_machine.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// Consecutive within a cluster, starting at 1. 0 means no event ("no cause").
using EventId = std::uint64_t;
// Consecutive across all client requests, starting at 1.
using RequestId = std::uint64_t;

// What happened to a message.
enum class MessageFate : std::uint8_t {
    kSent,        // Left its sender.
    kInjected,    // Injected by hand.
    kDuplicated,  // A copy was put on the link, with its own id.
    kDelivered,   // Handed to its receiver's input queue.
    kLost,        // Lost in transit; `MessageEvent::loss_reason` gives the reason.
    kDropped,     // Removed from its link by hand.
    kHeld,        // Waits on its link until released.
    kReleased,
    kDelayed,
};

enum class LossReason : std::uint8_t { kNone, kChance, kCut, kReceiverDown, kSenderDown };

struct MessageEvent {
    MessageFate fate = MessageFate::kSent;
    MessageId id = 0;
    Message message{};
    Micros sent_at = 0;
    // Arrival time; nullopt while held or awaiting manual delivery.
    std::optional<Micros> due_at{};
    LossReason loss_reason = LossReason::kNone;
    MessageId original_id = 0;  // For `kDuplicated`: the message that was copied.
    // For an imported trace: the message's fields as the trace prints them.
    std::shared_ptr<const std::string> raw_fields{};
    // For a `kSent` message that waited for a disk write: `DeferredMessage::input_event`, since the
    // event's cause is then the write. Otherwise 0.
    EventId input_event = 0;
    bool blocks_link = false;   // It is delayed, and later messages on its link wait behind it.
    bool is_reordered = false;  // It is delayed, and later messages pass it.
};

// The stages in which a server processes one input, in order (dissertation §10.2; compare etcd's
// RawNode loop).
enum class Stage : std::uint8_t { kTake, kStep, kPersist, kSend, kApply, kAdvance };
constexpr std::size_t kStageCount = 6;

// A disk write was issued or became durable. The fields describe the disk after the write.
struct PersistEvent {
    std::uint64_t write_number = 0;
    bool is_durable = false;  // False: only issued.
    HardState hard_state{};
    Index last_index = 0;
    Index snapshot_index = 0;  // Last index of the snapshot in the write; 0 if none.
    bool operator==(const PersistEvent&) const = default;
};

// A fault of a disk. The first four are values of `Disk::condition`; the others damage data.
enum class DiskFault : std::uint8_t {
    kOk,
    kWriteError,  // The next write fails.
    kFull,        // Every write fails.
    kHung,        // No write completes.
    kDamaged,     // A durable entry is unreadable.
    kNoSnapshot,  // The durable snapshot is missing.
};

// What happened to a disk. The first six have the same values as in `DiskFault`.
enum class DiskReason : std::uint8_t {
    kOk,
    kWriteError,
    kFull,
    kHung,
    kDamaged,  // The entry `index` is unreadable.
    kNoSnapshot,
    kWriteFailed,
    kNoSpace,  // A write failed, because the disk is full.
    kTorn,
    kDiscardedTorn,
    kDiscardedDamaged,  // Bug discard-damaged-entries: the entries `index` to `last_index`.
    kRefusedDamaged,    // The server did not start, because the entry `index` is damaged.
    kRefusedNoSnapshot,
};

struct DiskEvent {
    DiskReason reason = DiskReason::kOk;
    Index index = 0;       // The damaged entry or the last index of the missing snapshot; else 0.
    Index last_index = 0;  // The last index of the durable log, before the event.
    bool operator==(const DiskEvent&) const = default;
};

// The state machine applied an entry or, if `restored_snapshot`, loaded a snapshot up to that
// entry.
struct AppliedEvent {
    Index index = 0;
    Term term = 0;
    bool restored_snapshot = false;
    // The remaining fields are set unless `restored_snapshot`.
    Index commit_index = 0;
    ApplyVerdict verdict = ApplyVerdict::kNoCommand;
    std::uint64_t serial = 0;      // The command's serial number; 0 if it has no session.
    bool is_out_of_order = false;  // See `ApplyResult::is_out_of_order`.

    // Whether the entry has a command that was not executed (§8; dissertation §6.3).
    [[nodiscard]] bool skipped() const {
        return verdict != ApplyVerdict::kDone && verdict != ApplyVerdict::kNoCommand;
    }
    bool operator==(const AppliedEvent&) const = default;
};

enum class LifecycleChange : std::uint8_t { kCrashed, kRestarted, kPaused, kResumed, kWiped };

struct LifecycleEvent {
    LifecycleChange change = LifecycleChange::kCrashed;
    // For `kCrashed`: the stage, if the crash was armed for one.
    std::optional<Stage> crash_stage{};
    bool graceful = false;  // For `kCrashed`: a graceful shutdown by `stop`.
    // For `kCrashed` and `kRestarted`: the state on disk.
    HardState hard_state{};
    Index last_index = 0;
    bool after_failed_write = false;  // For `kCrashed`: the server stopped itself.
    // For `kCrashed`: what the server had only in memory. A field is 0 if nothing was lost.
    struct Unsaved {
        Term term = 0;
        NodeId vote{};
        Index first_index = 0;
        Index last_index = 0;
    };
    Unsaved unsaved{};
};

// A server's disk was edited by hand. Holds the new state, and which parts the command named.
struct EditEvent {
    HardState hard_state{};
    EntryId last_log_id{};
    bool term_edited = false;
    bool vote_edited = false;
    bool log_edited = false;
};

// The state of a client request. `kLost`: its entry was removed from the log. `kFailed`: the server
// could not answer (for example, it crashed), so the result is unknown. `kExpired`: the client's
// session had expired.
enum class RequestStatus : std::uint8_t {
    kWaiting,
    kDone,
    kRefused,
    kLost,
    kFailed,
    kExpired,
    kSuperseded
};

enum class RequestStep : std::uint8_t {
    kAsked,             // The client sent it to `Event::server`.
    kAppended,          // A leader appended it at `entry_id`.
    kReadServed,        // The server answered a read that needs no confirmation.
    kRedirected,        // The server is not the leader; the client tries `leader_hint`.
    kForwarded,         // The server is not the leader and forwards it to `leader_hint`.
    kForwardLost,       // The request that the server forwarded did not reach `leader_hint`.
    kRelayLost,         // The reply of `leader_hint` did not reach the server that had forwarded.
    kRetried,           // The client sent it again.
    kAnswered,          // It finished with `status`, and with `value` if it succeeded.
    kRejectedStale,     // A validated read returned older state than the client has seen.
    kRequestInTransit,  // `fate` happened to the request on its way to `Event::server`.
    kReplyInTransit,    // `fate` happened to the reply from `Event::server`.
    // The command was executed twice: at `last_applied_entry.index`, and now at `entry_id`.
    kExecutedAgain,
};

struct RequestEvent {
    RequestId request_id = 0;
    RequestStep step = RequestStep::kAsked;
    ClientId client{};
    RequestStatus status = RequestStatus::kWaiting;
    std::string command{};  // "put x 1".
    EntryId entry_id{};
    // For `kRedirected`, `kRefused` and the steps of forwarding: the leader hint. For `kFailed`:
    // the leader that stepped down and reported it.
    std::optional<NodeId> leader_hint{};
    std::optional<std::string> value{};
    std::optional<ReadMode> read_mode{};  // nullopt if not a read.
    // For replies to reads: the last entry in the state that was read.
    EntryId last_applied_entry{};
    bool is_implicit_registration = false;  // See `Request::is_implicit_registration`.
    bool is_stale = false;                  // See `Request::is_stale`.
    bool is_duplicate = false;              // See `Request::is_duplicate`.
    // For `kRequestInTransit` and `kReplyInTransit`. `kLost` means that the link was cut. The other
    // end of the link is `forwarder`, or the client if that is `NodeId{}`.
    MessageFate fate = MessageFate::kSent;
    NodeId forwarder{};
    std::string operand{};  // See `Request::operand`.
    bool is_increment = false;

    [[nodiscard]] LocalizedText Name() const;  // See `NameOfRequest`.
    bool operator==(const RequestEvent&) const = default;
};

// Returns "write x=1" or "read x", or "register" if `operand` is empty. See `Request::operand`.
[[nodiscard]] LocalizedText NameOfRequest(bool is_read, std::string_view operand);

enum class LinkChange : std::uint8_t { kCut, kHealed };

// One direction of a link was cut or healed.
struct LinkEvent {
    LinkChange change = LinkChange::kCut;
    NodeId from{};
    NodeId to{};
    ClientId client{};  // If set, the client replaces whichever of `from` and `to` is `NodeId{}`.
};

// An action of the user or a script. It is the root cause of the events that follow from it.
struct CommandEvent {
    Command command{};
};

struct ViolationEvent {
    Property property = Property::kElectionSafety;
    LocalizedText detail{};
    // The earlier event that it conflicts with; 0 if no longer known.
    EventId conflicting_event = 0;
};

// Kinds of stall: a loss of liveness without a safety violation (dissertation §3.9). Each stall is
// reported once.
enum class Stall : std::uint8_t {
    kNoLeader,     // No leader for longer than an election should take.
    kLeaderChurn,  // Leaders keep changing, although none has failed.
    kNoCommit,     // The leader can neither commit majority-replicated entries nor serve reads.
    kAlone,        // Work is pending, and the leader does not hear from a majority.
    kNoProgress,   // The leader hears a majority, but an entry or a request keeps waiting.
    kLagging,      // A running follower that reaches a majority does not catch up.
};

// Why something is stuck. `count` and `majority_size` are fields of `Diagnosis` and `StallEvent`.
enum class StallCause : std::uint8_t {
    // The faults that can cost a server its majority, in the order in which they are checked.
    kTooFewRunning,  // Only `count` voters are running; a majority is `majority_size`.
    kMinority,       // The server reaches only `count` voters, itself included.
    kLogBehind,      // Voters reject the candidate's log (§5.4.1).
    kLeaderDisk,     // The leader's disk is slow, and the leader waits for it before it sends.
    kSlowDisks,      // See `HasSlowDisk`.
    kHeld,           // Requests or replies are held.
    kCongested,      // Messages wait on a link; see `Network::IsCongested`.
    kSlowRoundTrip,  // Even the fastest round trip takes longer than the election timeout.
    kLossyLink,      // See `kHighLossRate`.
    kLogRepair,      // Followers must first catch up; see `MustCatchUp`.

    kCutOff,          // No voter reaches a majority; the one with the latest log reaches `count`.
    kShortTimeout,    // See `HasShortTimeout`.
    kSplitVotes,      // `count` consecutive terms had several candidates and no winner.
    kDeposed,         // The last leader to step down saw a higher term.
    kLostQuorum,      // That leader failed CheckQuorum.
    kLeftEarly,       // That leader was being removed (bug leave-at-once).
    kUncountedSelf,   // That leader did not count itself (bug check-quorum-without-self).
    kNoOwnEntry,      // The leader has no entry of its own term to commit (§3.6.2).
    kOwnDisk,         // The event's server waits for its slow disk.
    kLeaderDiskFull,  // The leader's disk is full.
    kLeaderCut,       // The link between the event's server and the leader is cut.
    kSnapshots,       // The event's server has needed at least `count` snapshots in a row.
    kClientLink,      // A cut or a hold stops the client's requests or the replies to them.
    kClientLoss,      // The client's only request, or the reply to it, was lost.
    kNoRetry,         // The client asked one server, once, and still waits for that server.
    kNotKnown,        // No check found a cause. Must be the last enumerator.
};

// The voters that a count refers to. `kOld` and `kNew` apply during a membership change.
enum class CountedVoters : std::uint8_t { kAll, kOld, kNew };

// The result of a check in raft/sim/monitors/diagnosis.h.
struct Diagnosis {
    StallCause cause = StallCause::kNotKnown;
    std::uint32_t count = 0;
    std::uint32_t majority_size = 0;
    CountedVoters counted_voters = CountedVoters::kAll;
    // Whether the server is connected to a learner, and whether its messages reach a majority.
    bool reaches_learner = false;
    bool is_heard = false;
};

struct TimerFired {
    Timer timer = Timer::kElection;
    // `WhyNoCommit`, if this is a heartbeat and nothing was committed since the previous one.
    Diagnosis why_no_commit{};
    Diagnosis why_no_read{};  // `WhyNoRead`, if this is a heartbeat and a read is waiting.
    Diagnosis why_no_win{};   // `WhyNoWin`, if this is the election timeout of a candidate.
};

// One obstacle to progress, for a stall that no fault explains because a bug changes Raft's rules.
struct StallObstacle {
    enum class Kind : std::uint8_t {
        kDown,            // `servers` are down.
        kNoTimer,         // No election timer runs on `servers`.
        kNoVote,          // No running server has counted a vote.
        kTooFewVotes,     // The best candidate, `server`, got `value` of `needed` votes.
        kUnasked,         // `server` has never asked `servers` for a vote.
        kNextIndex,       // `server` lacks the entry `index`, and its nextIndex is `value`.
        kMatchIndex,      // `server` has the entry `index`, but its matchIndex is `value`.
        kCommitIndex,     // `server` has all entries, but its commitIndex is `value`.
        kTooFewReplicas,  // The entry `index` has `value` of `needed` replicas.
        kEarlierTerm,     // The entry `index` waits for the entry `value`, of an earlier term.
    };
    Kind kind = Kind::kDown;
    NodeId server{};
    Index index = 0;
    std::uint64_t value = 0;
    std::uint64_t needed = 0;
    std::vector<NodeId> servers{};
    bool operator==(const StallObstacle&) const = default;
};

struct StallEvent {
    Stall kind = Stall::kNoLeader;
    StallCause cause = StallCause::kNotKnown;
    Micros duration = 0;
    std::uint32_t count = 0;
    std::uint32_t majority_size = 0;
    CountedVoters counted_voters = CountedVoters::kAll;
    std::vector<StallObstacle> obstacles{};  // Only with a changed rule and an unknown `cause`.
};

// Text that a script shows to the reader.
struct SayEvent {
    LocalizedText text{};
};

// A server's new state according to an imported trace. The first four match `raft::Role`.
enum class ObservedServerState : std::uint8_t {
    kFollower,
    kPreCandidate,
    kCandidate,
    kLeader,
    kDown,
    kCut,
    kHealed,
    kAdded,  // To the members.
    kRemoved
};

// An event of an imported trace: what a server has reported.
struct ObservedEvent {
    LocalizedText text{};
    std::optional<ObservedServerState> state{};
    Term term = 0;  // The server's term afterwards; 0 if unknown.
    bool has_vote = false;
    bool has_commit = false;
    bool has_snapshot = false;
    bool was_down = false;
};

// The payload of an event. `EventBody` wraps the variant so that its copy and move operations are
// compiled once, not in every translation unit.
using AnyEventBody =
    std::variant<raft::NodeEvent, MessageEvent, PersistEvent, AppliedEvent, LifecycleEvent,
                 RequestEvent, LinkEvent, CommandEvent, TimerFired, ViolationEvent, StallEvent,
                 SayEvent, EditEvent, ObservedEvent, DiskEvent>;
struct EventBody : AnyEventBody {
    using AnyEventBody::AnyEventBody;
    EventBody();
    EventBody(const EventBody& other);
    EventBody(EventBody&& other) noexcept;
    EventBody& operator=(const EventBody& other);
    EventBody& operator=(EventBody&& other) noexcept;
    ~EventBody();
};

// What the simulator knows about an event of a server, beyond what that server reports.
// Each field is set only for the events that its comment names. Lists of servers are sorted.
struct GroundTruth {
    // `VotedForSelf`: the candidate's configuration. `LogReason::kConfiguration`: the appended one.
    Configuration configuration{};
    Configuration previous_configuration{};  // `LogReason::kConfiguration`: the one before it.
    // A server became leader: the other running servers that consider themselves leaders.
    std::vector<NodeId> other_leaders{};
    // `LogReason::kConflict` and `kInstalled`: the first removed entry that the leader's log or
    // snapshot does not contain. Its index is 0 if there is none, or if that is unknown.
    EntryId first_lost_entry{};
    // The voters that have `first_lost_entry` on disk, if they are a majority of the leader's
    // configuration; otherwise empty.
    std::vector<NodeId> storing_majority{};
    // Whether any server had committed `first_lost_entry`; nullopt if that is unknown.
    std::optional<bool> was_committed{};
    // The end of the server's log, from `first_index` on, once it has handled the whole input.
    // `LogChanged`: from the first changed entry. A server's start: the latest entries. A granted
    // vote: the entries that the candidate lacks.
    Index first_index = 0;
    Entries entries{};
    // A leader's commit: the servers that it counted, although their disks lack one of the entries.
    ServerMask miscounted_mask = 0;
};

struct Event {
    EventId id = 0;
    EventId cause = 0;  // An earlier event; 0 for none.
    Micros at = 0;
    // Where it happened; for a message the sender, or the receiver on delivery. nullopt if it
    // concerns no single server.
    std::optional<NodeId> server{};
    EventBody body{};
    // Set for the messages of an imported trace, whose fields and reasons are not all known.
    bool hide_reasons = false;
    // The bugs that `server` had at the time. A violation, a stall and an event without a server
    // have the bugs of all servers.
    BugSet bugs{};
    bool uses_pipelining = false;  // `NodeOptions::UsesPipelining` at the time.
    std::shared_ptr<const GroundTruth> ground_truth{};  // Null for most kinds of event.
};

// Returns the protocol event that `event` wraps if it is a `Body`, or else null.
template <class Body>
[[nodiscard]] const Body* NodeEventAs(const Event& event) {
    return std::get_if<Body>(std::get_if<raft::NodeEvent>(&event.body));
}

// Calls `visit` with the event's payload, unwrapping a nested `raft::NodeEvent`. `visit` must have
// an overload for every kind: no catch-all, and no conversion back to a variant, which would
// recurse forever.
template <class Visit>
auto VisitBody(const Event& event, Visit&& visit) {
    using Result = decltype(visit(SayEvent{}));
    if (const auto* const node_event = std::get_if<raft::NodeEvent>(&event.body)) {
        return std::visit(visit, *node_event);
    }
    return std::visit(
        [&](const auto& body) -> Result {
            if constexpr (std::is_same_v<std::decay_t<decltype(body)>, raft::NodeEvent>) {
                RAFT_CHECK(false);
            } else {
                return visit(body);
            }
        },
        static_cast<const AnyEventBody&>(event.body));
}

}  // namespace raft::sim
