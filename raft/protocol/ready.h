// Ready is the output of a Node: what the caller must persist, send and apply, in that order. It
// corresponds to etcd's Ready with asynchronous storage writes (dissertation §3.8, §10.2.1).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "raft/protocol/entry.h"
#include "raft/protocol/event.h"
#include "raft/protocol/message.h"
#include "raft/protocol/snapshot.h"
#include "raft/protocol/types.h"

namespace raft {

// currentTerm and votedFor: the persistent state other than the log (Figure 2).
struct HardState {
    Term term = 0;
    std::optional<NodeId> voted_for{};

    bool operator==(const HardState&) const = default;
};

// The result of Node::Read.
struct ReadState {
    std::uint64_t read_id = 0;  // The identifier passed to Node::Read.
    bool failed = false;
    Index read_index = 0;                 // On success: serve the read once this index is applied.
    std::optional<NodeId> leader_hint{};  // On failure: the leader to redirect to, if known.
};

// Returns the index that a read in `mode`, which waits for `index`, must wait for now that the
// server's log ends at `last_index`. Call it whenever the log may have become shorter.
[[nodiscard]] Index IndexToAwait(ReadMode mode, Index index, Index last_index);

struct Ready {
    // Identifies this write for Node::Saved; 0 if there is nothing to persist. Numbers increase by
    // one, and writes must become durable in that order.
    std::uint64_t write_number = 0;

    // 1. Persist, as one atomic write. `snapshot` comes first: if the stored log contains its last
    // included entry, the entries after that stay, and otherwise the whole log is discarded. Then,
    // if `first_changed_index` is set, `entries` (possibly none) replace the log from that index
    // on.
    std::optional<HardState> hard_state{};
    std::shared_ptr<const Snapshot> snapshot{};
    std::optional<Index> first_changed_index{};
    Entries entries{};

    // 2. Send immediately. These do not depend on the local disk; they include the leader's
    // AppendEntries, which it sends in parallel with its own write.
    std::vector<Message> messages{};

    // 3. Send once this and all earlier writes are durable: vote requests, votes, and replies to
    // AppendEntries and InstallSnapshot.
    std::vector<Message> messages_after_persist{};

    // 4. Apply. If `must_restore_snapshot` is set, first reset the state machine from `snapshot`.
    // Then apply the entries [first_apply_index, last_apply_index], both 0 if there are none, and
    // call Node::Applied.
    bool must_restore_snapshot = false;
    Index first_apply_index = 0;
    Index last_apply_index = 0;

    // 5. Serve or fail these reads.
    std::vector<ReadState> reads{};

    // A trace of the server's decisions, in order.
    std::vector<NodeEvent> events{};

    [[nodiscard]] bool must_save() const { return write_number != 0; }
    // Empties this Ready and keeps the capacity of its vectors.
    void Clear();
    // Moves the messages, reads, events and `must_restore_snapshot` out of `other`, which gets this
    // Ready's empty vectors for reuse. REQUIRES: this Ready is clear.
    void TakeFrom(Ready& other);
};

}  // namespace raft
