// Argument types of script commands: conditions, message filters, times and screen targets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/entry.h"
#include "raft/protocol/message.h"
#include "raft/protocol/types.h"

namespace raft::sim {

// Consecutive across all messages put on a link, starting at 1.
using MessageId = std::uint64_t;

// A log entry as written in a script: its term and, optionally, its content.
struct LogItem {
    Term term = 0;
    std::optional<Entry> entry{};

    bool operator==(const LogItem&) const = default;
};

// One predicate about a cluster. `kind` determines which other fields are used.
struct Predicate {
    // The operand of "commit all", which stands for the last index of the leader's log.
    static constexpr std::uint64_t kWholeLog = UINT64_MAX;

    enum class Kind : std::uint8_t {
        kLeader,        // "leader": some server that is up and not paused is a leader.
        kLeaderIs,      // "leader S1".
        kRole,          // "S1 follower|candidate|leader|learner|crashed|precandidate".
        kTerm,          // "term 4": some server has reached it.
        kServerTerm,    // "S1 term 4": exactly.
        kServerCommit,  // "S1 commit 3": at least.
        kServerApplied,
        kVoted,   // "S2 voted S1": in S2's current term.
        kNext,    // "S1 next S2 4": the nextIndex that S1, a leader, has for S2.
        kMatch,   // "S1 match S2 3": its matchIndex.
        kTimer,   // "S2 timer 50ms": S2's timer has at least that long left.
        kCommit,  // "commit 3": at least, on every member that is up. Or "commit all".
        kIdle,    // No messages, client traffic, disk writes or inputs are outstanding.
        kSent,    // "sent TYPE [S1 [S2]]": since the condition began to be watched.
        kDelivered,
        kViolation,  // "violation ["NAME"]".
        // "answered ["put x 7"] [by {S1 S2}]": a client's command was acknowledged as done.
        kAnswered,
        kLog,        // "log S3 [1 3]".
        kHolds,      // "S3 holds 2:x=2": in its log or snapshot; without a server, the leader's.
        kCommitted,  // "committed 2:x=2": some server has committed that entry.
        kLeaderFor,  // "leader for 1s": the latest leader has led at least that long.
        // "leaders 2": this many servers are up and consider themselves leader.
        kLeaders,
        kSplitVote,  // "split vote": a majority has voted in a term that nobody can win.
        kRunning,    // "running 3": this many servers are up and not paused.
        kWaiting,    // "waiting 300ms": some request has been pending at least that long.
    };
    enum class RoleWord : std::uint8_t {
        kFollower,
        kPreCandidate,
        kCandidate,
        kLeader,
        kLearner,
        kCrashed
    };

    // How a count of servers is compared with `operand`: "running at-most 3".
    enum class Bound : std::uint8_t { kExactly, kAtMost, kAtLeast };

    Kind kind = Kind::kLeader;
    bool negated = false;
    NodeId server{};
    RoleWord role = RoleWord::kFollower;
    std::uint64_t operand = 0;
    MessageType message_type = MessageType::kRequestVote;
    std::optional<NodeId> from{};
    std::optional<NodeId> to{};
    std::string property_name{};  // The violated property, or the answered command; empty for any.
    // For `kLog`. For `kHolds` and `kCommitted`, a single entry; term 0 ("*:x=2") matches any term.
    std::vector<LogItem> log{};
    Bound count_bound = Bound::kExactly;  // For `kLeaders` and `kRunning`.
    // For `kAnswered`: one of these replied; empty for any server.
    std::vector<NodeId> replying_servers{};

    bool operator==(const Predicate&) const = default;
};

// A conjunction of predicates ("A and B"). Invariant: not empty.
struct Condition {
    std::vector<Predicate> predicates{};

    bool operator==(const Condition&) const = default;
};

// The messages between clients and servers are numbered separately, starting after this id, so that
// they do not change the ids of the others. Scripts write "ClientMessage #3".
constexpr MessageId kClientMessageBase = MessageId{1} << 52U;

enum class ClientMessageType : std::uint8_t { kRequest, kReply };

// One direction between a client and a server, or between two servers for a forwarded request and
// its reply. `NodeId{}` stands for the client.
struct ClientHop {
    ClientMessageType type = ClientMessageType::kRequest;
    ClientId client{};
    NodeId from{};
    NodeId to{};

    [[nodiscard]] bool is_forwarded() const { return from != NodeId{} && to != NodeId{}; }
    bool operator==(const ClientHop&) const = default;
};

// Matches messages: "AppendEntries S1 -> S3", "S1 -> S3", "-> S3". Unset fields match anything,
// except that a filter with a `client_type` matches only client messages (such as "ClientReply"),
// and any other filter only messages between servers.
struct MessageFilter {
    std::optional<MessageType> type{};
    std::optional<NodeId> from{};
    std::optional<NodeId> to{};
    std::optional<ClientMessageType> client_type{};  // Excludes `type`.
    // The sender of a request, instead of `from`, or the receiver of a reply, instead of `to`.
    std::optional<ClientId> client{};

    bool operator==(const MessageFilter&) const = default;
};

// Selects messages in flight by id, or the first, the last or all that match a filter.
struct MessageSelector {
    enum class Which : std::uint8_t { kFirst, kLast, kAll };

    std::optional<MessageId> id{};  // "#17"; if unset, `filter` and `match_choice` apply.
    MessageFilter filter{};
    Which match_choice = Which::kFirst;

    bool operator==(const MessageSelector&) const = default;
};

// The unit for stepping forwards or backwards.
enum class StepUnit : std::uint8_t {
    kEvent,    // One event queue item; in the past, also one action.
    kStage,    // One stage inside one server.
    kMessage,  // A message delivery.
    kRole,     // A role change.
    kCommit,   // An advance of a commit index.
    kTerm,     // A term change of a server.
    kViolation,
    kBookmark,
};

// A point in a run: an event, identified by `kind` and `number` (from 1) or `bookmark_name`, plus
// `offset`.
struct TimeSpec {
    enum class Kind : std::uint8_t {
        kTime,      // "300ms"
        kElection,  // "election:2": the second term that has a candidate.
        kTerm,      // "term:3": when the first server reaches term 3.
        kCrash,     // "crash:1": the first crash.
        kBookmark,  // "bookmark:split", on any branch. "bookmarks" (empty `bookmark_name`): all of
                    // them.
    };

    Micros offset = 0;  // From the event ("election:2-10ms"); for `kTime`, from time 0.
    Kind kind = Kind::kTime;
    std::uint64_t number = 0;
    std::string bookmark_name{};

    [[nodiscard]] bool is_absolute() const { return kind == Kind::kTime; }
    bool operator==(const TimeSpec&) const = default;
};

// Objects on the screen that a lesson points at or asks to click: servers, entries or messages.
struct ScreenTargets {
    struct EntryOf {
        NodeId server{};
        Index index = 0;

        bool operator==(const EntryOf&) const = default;
    };
    std::vector<NodeId> servers{};
    std::vector<EntryOf> entries{};
    std::optional<MessageFilter> message_filter{};
    std::vector<ClientId> clients{};  // Only for an arrow between a client and a server.

    [[nodiscard]] bool empty() const {
        return servers.empty() && entries.empty() && !message_filter && clients.empty();
    }
    bool operator==(const ScreenTargets&) const = default;
};

// The parts of the screen that a lesson can show.
enum class ScreenPart : std::uint8_t {
    kRing,     // The servers.
    kLogs,     // Their logs.
    kClients,  // Client requests and their replies.
    kTimers,   // The remaining election timeout, drawn around each server.
    kLinks,
    kVotes,      // The votes that each candidate has received.
    kTerms,      // The term of each server and entry.
    kCommit,     // Each server's commit index.
    kProgress,   // The leader's replication progress for each follower.
    kValues,     // The contents of the state machines.
    kDisks,      // What each server has on disk, against what it has in memory.
    kSessions,   // The serial numbers of commands, and the session table of each state machine.
    kLeases,     // The time left on each lease. Drawn only with `kClients`.
    kCommitted,  // In a figure: the committed prefix, marked once below the logs.
    kLegend,     // A figure's legend. Without it, marks are labeled in place.
    kWaiting,    // The cost of an election timeout, with a slider for it.
    // The remaining parts are marks, which explain the picture and could answer a question.
    kTally,       // The replicas that a leader has counted. Drawn only with `kCommit`.
    kMajorities,  // Which side of a partition has a majority, and which leader has been replaced.
    kLost,        // The messages that have just been lost.
    kCheck,       // The message that has just arrived, and how its receiver has compared the logs.
};

}  // namespace raft::sim
