// The RPCs of Raft as plain data (Figures 2 and 13). Requests and replies are separate one-way
// messages, which the network may lose, delay, duplicate or reorder.
//
// Fields have the paper's names. An index and a term that identify one entry form an EntryId, so
// prevLogIndex and prevLogTerm are `prev_log.index` and `prev_log.term`.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/protocol/configuration.h"
#include "raft/protocol/entry.h"
#include "raft/protocol/types.h"

namespace raft {

// Figure 2, RequestVote RPC.
struct RequestVote {
    EntryId last_log{};        // lastLogTerm and lastLogIndex.
    bool is_pre_vote = false;  // A pre-vote, whose term is not adopted (dissertation §9.6).
    bool is_transfer = false;  // Part of a leadership transfer, so it overrides leader stickiness.

    bool operator==(const RequestVote&) const = default;
};

struct RequestVoteReply {
    bool vote_granted = false;
    bool is_pre_vote = false;  // Replies to a pre-vote.

    bool operator==(const RequestVoteReply&) const = default;
};

// Figure 2, AppendEntries RPC. Without entries it is a heartbeat.
struct AppendEntries {
    EntryId prev_log{};  // prevLogTerm and prevLogIndex.
    Entries entries{};
    Index leader_commit = 0;
    std::uint64_t round = 0;  // Leader::heartbeat_round, echoed in the reply.
    // Grants a follower lease of length `lease_duration` (0 for none), starting at `lease_start`,
    // which is the `follower_clock` of an earlier reply from this follower. See leases.h.
    Micros lease_duration = 0;
    Micros lease_start = 0;
};

// Figure 2 has only `success`. The other fields identify the request and speed up log repair.
struct AppendEntriesReply {
    bool success = false;
    Index match_index = 0;     // On success: the logs match up to this index.
    Index prev_log_index = 0;  // The request's prevLogIndex; 0 in a reply to a stale term.
    // After a failed consistency check: the follower's term at prevLogIndex and its first index in
    // that term; or 0 and its last index + 1 if its log is too short (end of §5.3).
    Term conflict_term = 0;
    Index conflict_index = 0;
    Index last_log_index = 0;   // The follower's last log index.
    std::uint64_t round = 0;    // The request's round; 0 in a reply to a stale term.
    Micros follower_clock = 0;  // The follower's local clock, for its next lease.

    bool operator==(const AppendEntriesReply&) const = default;
};

// Figure 13, InstallSnapshot RPC: one chunk of a snapshot.
struct InstallSnapshot {
    EntryId last_included{};                    // lastIncludedTerm and lastIncludedIndex.
    std::uint64_t offset = 0;                   // The chunk's byte offset in the snapshot.
    std::shared_ptr<const std::string> data{};  // The chunk; null means empty.
    bool done = false;                          // Whether this is the last chunk.
    // lastConfig (dissertation Figure 5.3). A request without it is malformed.
    std::shared_ptr<const Configuration> config{};
    std::uint64_t round = 0;    // Leader::heartbeat_round, echoed in the reply.
    std::uint64_t padding = 0;  // The chunk's part of `Snapshot::padding`; not in `FieldsOf`.
    Index leader_commit = 0;    // Only for the bug snapshot-commits-log; not in `FieldsOf`.

    // The size of the chunk in bytes.
    [[nodiscard]] std::uint64_t size() const {
        return (data == nullptr ? 0 : data->size()) + padding;
    }
};

struct InstallSnapshotReply {
    bool success = false;  // False if the chunk was not the one expected.
    Index last_included_index =
        0;  // The request's lastIncludedIndex; 0 in a reply to a stale term.
    std::uint64_t bytes_stored = 0;  // Bytes received so far, which is the next offset to send.
    bool done = false;               // The snapshot is installed, or was not needed.
    std::uint64_t round = 0;

    bool operator==(const InstallSnapshotReply&) const = default;
};

// Tells the target of a leadership transfer to start an election immediately (dissertation §3.10).
struct TimeoutNow {
    bool operator==(const TimeoutNow&) const = default;
};

// Sent by a follower to ask the leader for a readIndex (dissertation §6.4).
struct ReadIndex {
    std::uint64_t read_id = 0;  // The follower's identifier for the read, echoed in the reply.

    bool operator==(const ReadIndex&) const = default;
};

struct ReadIndexReply {
    std::uint64_t read_id = 0;
    Index read_index = 0;

    bool operator==(const ReadIndexReply&) const = default;
};

// The compiler reports most places that a new message type must be added to, but not these:
//
// - Its symbol (`SymbolOf` and `MarkOf` in render/picture/parts/symbols.cpp), and the symbol's row
//   in the legend (render/dialogs/help_dialog.cpp). Otherwise it looks like an AppendEntries.
// - The fields that the picture shows (`RpcFieldTexts` in render/picture/parts/annotations.cpp).
// - Its step in the Rules panel (`RuleTracer::Send` in raft/explain/rules/rule_trace.cpp).
// - The generators of random messages in tests/raft/protocol/any_message_test.cpp and
//   tests/raft/sim/random_values.cpp.
//
// Search for TimeoutNow to see a complete example.
using MessageBody =
    std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot,
                 InstallSnapshotReply, TimeoutNow, ReadIndex, ReadIndexReply>;

struct Message {
    NodeId from{};  // leaderId or candidateId in a request.
    NodeId to{};
    Term term = 0;  // The sender's currentTerm (§5.1); for pre-votes, see prevote.cpp.
    MessageBody body{};
};

// The message types as scripts, JSON and the UI name them.
enum class MessageType : std::uint8_t {
    kRequestVote,
    kRequestVoteReply,
    kPreVote,
    kPreVoteReply,
    kAppendEntries,
    kAppendEntriesReply,
    kInstallSnapshot,
    kInstallSnapshotReply,
    kTimeoutNow,
    kReadIndex,
    kReadIndexReply,
};

// PreVote and PreVoteReply have no structs of their own.
constexpr std::size_t kMessageTypeCount = std::variant_size_v<MessageBody> + 2;

[[nodiscard]] MessageType TypeOf(const Message& message);

// Returns a static string such as "AppendEntriesReply".
[[nodiscard]] const char* NameOf(MessageType type);

// Whether `message` is an AppendEntries without entries (§5.2).
[[nodiscard]] bool IsHeartbeat(const Message& message);

[[nodiscard]] bool IsReply(MessageType type);

// Returns a body of this type with default fields, except that `done` is true where it exists.
[[nodiscard]] MessageBody EmptyBody(MessageType type);

// A field's name in JSON and in the `inject` command, and a pointer to its value.
struct MessageField {
    const char* name;
    std::variant<std::uint64_t*, Micros*, bool*, Entries*, std::shared_ptr<const std::string>*,
                 std::shared_ptr<const Configuration>*>
        value;
    bool default_bool_value = false;  // The value of a boolean field that a script omits.
};

// Lists `term`, then the fields of the body, as pointers into `message`. All code that parses,
// prints or hashes messages uses this list.
[[nodiscard]] std::vector<MessageField> FieldsOf(Message& message);

}  // namespace raft
