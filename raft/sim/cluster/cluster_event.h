// Everything that happens in a cluster, each with its moment and its cause.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>

#include "raft/check.h"
#include "raft/event.h"
#include "raft/message.h"
#include "raft/ready.h"
#include "raft/sim/cluster/subjects.h"
#include "raft/sim/cluster/time.h"
#include "raft/words/words.h"

namespace raft::sim {

// Rises by one with every event of a cluster, from 1. 0 is nobody's: "no cause".
using EventId = std::uint64_t;
// Rises by one with every request of a client, from 1.
using RequestId = std::uint64_t;

enum class MessageFate : std::uint8_t {
    kSent,        // Left its sender.
    kInjected,    // Made up by hand.
    kDuplicated,  // A second copy was put on the link, under an id of its own.
    kDelivered,   // Handed to its receiver's queue.
    kLost,        // Died on its way; `loss` says why.
    kDropped,     // Taken off its link by hand.
    kHeld,        // Waits on its link until released.
    kReleased,
    kDelayed,
};

enum class LossReason : std::uint8_t { kNone, kChance, kCut, kReceiverDown, kSenderStopped };

struct MessageEvent {
    MessageFate fate = MessageFate::kSent;
    MessageId id = 0;
    Message message{};
    Micros sent_at = 0;
    std::optional<Micros> due_at{};  // When it is to arrive; nothing while it waits to be told.
    LossReason loss = LossReason::kNone;
    MessageId original = 0;  // kDuplicated: whose copy it is.
};

// The stages of a server, in order (§10.2; RawNode's loop).
enum class Stage : std::uint8_t { kTake, kStep, kPersist, kSend, kApply, kAdvance };
constexpr std::size_t kStages = 6;

// A write began or reached the disk. What it makes durable.
struct PersistEvent {
    std::uint64_t write_number = 0;
    bool durable = false;  // false: under way.
    HardState hard{};      // As it is on the disk after this write.
    Index last_index = 0;
    Index snapshot_index = 0;  // The last index of a snapshot that is part of it; 0: none.
};

// The state machine took an entry; or, with `restored`, the whole state of a snapshot up to there.
struct AppliedEvent {
    Index index = 0;
    Term term = 0;
    bool restored = false;
};

enum class LifeChange : std::uint8_t { kCrashed, kRestarted, kPaused, kResumed, kWiped };

struct LifeEvent {
    LifeChange change = LifeChange::kCrashed;
    std::optional<Stage> stage{};  // kCrashed: at which stage, when it was asked for.
    bool orderly = false;          // kCrashed: by `stop`.
};

// What is on a server's disk was changed by hand: what it is now, and which parts were named.
struct EditEvent {
    HardState hard{};
    EntryId last{};
    bool term = false;
    bool vote = false;
    bool log = false;
};

enum class RequestStatus : std::uint8_t { kWaiting, kDone, kRefused, kLost, kFailed, kExpired };

enum class RequestStep : std::uint8_t {
    kAsked,       // The client sent it to `server`.
    kAppended,    // A leader appended it at `entry`.
    kRedirected,  // `server` does not lead; the client goes to another.
    kForwarded,   // `server` does not lead, and passes it on to `leader`.
    kRetried,     // The client asks again.
    kAnswered,    // It ended: `status`, and the machine's answer if it was done.
    kRefusedOld,  // A validated read: the client has seen a newer state, and asks another server.
};

struct RequestEvent {
    RequestId request = 0;
    RequestStep step = RequestStep::kAsked;
    ClientId client{};
    RequestStatus status = RequestStatus::kWaiting;
    std::string command{};  // "put x 1".
    EntryId entry{};
    // kRedirected, kForwarded, kRefused: whom the server named. kFailed: who stepped down, and said
    // so.
    std::optional<NodeId> leader{};
    std::optional<std::string> value{};
    std::optional<ReadMode> read{};  // How it reads; nothing for a command.
    EntryId state{};                 // kAnswered, kRefusedOld of a read: the state's last entry.
    bool inner = false;              // As in Request.
};

enum class LinkChange : std::uint8_t { kCut, kHealed };

// One direction of a link.
struct LinkEvent {
    LinkChange change = LinkChange::kCut;
    NodeId from{};
    NodeId to{};
};

// Something that a person (or a script) did, in its text form; the root of what follows from it.
struct CommandEvent {
    std::string text{};
};

struct TimerFired {
    Timer timer = Timer::kElection;
};

struct ViolationEvent {
    std::string name{};  // "Election Safety", "Linearizability".
    Phrase detail{};
    EventId clash = 0;  // The earlier event that it clashes with; 0: not known any more.
};

// Nothing wrong was done, but nothing gets done either (§3.9): said once for every standstill.
enum class Stall : std::uint8_t {
    kNoLeader,       // No leader for longer than electing one takes.
    kLeadersChange,  // One leader after the other, though none failed.
    kNoCommit,       // The leader may not commit what a majority holds, nor answer reads.
    kAlone,          // Something waits, and the leader hears no majority.
    kNoProgress,     // The leader hears a majority, but an entry or a request keeps waiting.
    kLagging,        // A running follower that reaches a majority does not catch up.
};

enum class StallCause : std::uint8_t {
    kTooFewRunning,  // `count` of the voters run, `needed` are a majority.
    kCutOff,         // No server reaches a majority of the voters.
    kSplitVotes,     // `count` elections in a row that nobody won.
    kDeposed,        // Leaders that run and are reached were deposed by timeouts, `count` times.
    kLeftEarly,      // Rule G20 broken: `count` leaders gave up, since they had been removed.
    kNoOwnEntry,     // The leader has no entry of its own term to count (§3.6.2).
    kUnheard,        // A majority runs and is connected, but the leader hears only `count`.
    kSlowDisks,      // Only `count` reachable voters have a disk that is not slow (HasSlowDisk).
    kOwnDisk,        // The disk of the event's server is slow.
    kLeaderDisk,     // The leader's disk is slow, and the leader waits for it before it sends.
    kLeaderCut,      // The link between the event's server and the leader is cut.
    kSnapshots,      // The event's server has needed `count` snapshots in a row.
    kNoRetry,        // The client asked one server, once, and still waits for that server.
    kNotKnown,
};

struct StallEvent {
    Stall stall = Stall::kNoLeader;
    StallCause cause = StallCause::kNotKnown;
    Micros lasted = 0;
    std::uint32_t count = 0;
    std::uint32_t needed = 0;
};

struct SayEvent {
    Phrase text{};
};

// How a server of a recording is from now on. The first four are the roles.
enum class SeenAs : std::uint8_t {
    kFollower,
    kPreCandidate,
    kCandidate,
    kLeader,
    kDown,
    kUp,
    kPaused,
    kUnknown,
    kCut,
    kHealed
};

// What the log of a real server says, or what follows from several.
struct SeenEvent {
    Phrase text{};
    std::optional<SeenAs> state{};
    Term term = 0;  // The server's, afterwards; 0: not known.
    bool votes = false;
    bool commits = false;
    bool was_down = false;
};

// Any of them. How they are copied is compiled once, in event.cpp, not in every unit.
using AnyEventBody = std::variant<raft::Event, MessageEvent, PersistEvent, AppliedEvent, LifeEvent,
                                  RequestEvent, LinkEvent, CommandEvent, TimerFired, ViolationEvent,
                                  StallEvent, SayEvent, EditEvent, SeenEvent>;
struct EventBody : AnyEventBody {
    using AnyEventBody::AnyEventBody;
    EventBody();
    EventBody(const EventBody& other);
    EventBody(EventBody&& other) noexcept;
    EventBody& operator=(const EventBody& other);
    EventBody& operator=(EventBody&& other) noexcept;
    ~EventBody();
};

struct Event {
    EventId id = 0;
    EventId cause = 0;  // An earlier event; 0 for none.
    Micros at = 0;
    std::optional<NodeId> server{};  // Where it happened: a message's sender, or its receiver once
                                     // it arrived; nobody for what concerns no single server.
    EventBody body{};
    // What happened is told, and no more: a rule is broken in secret, or a log tells of a message.
    bool plain = false;
};

// Calls `visit` with what happened, inside a server or around it. It must take every kind: no rest,
// and no conversion back to a variant, which would call it for ever.
template <class Visit>
auto VisitBody(const Event& event, Visit&& visit) {
    using Result = decltype(visit(SayEvent{}));
    if (const auto* const inside = std::get_if<raft::Event>(&event.body)) {
        return std::visit(visit, *inside);
    }
    return std::visit(
        [&](const auto& body) -> Result {
            if constexpr (std::is_same_v<std::decay_t<decltype(body)>, raft::Event>) {
                RAFT_CHECK(false);
            } else {
                return visit(body);
            }
        },
        static_cast<const AnyEventBody&>(event.body));
}

}  // namespace raft::sim
