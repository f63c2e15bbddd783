// A compact index of the events of one branch, at 16 bytes per event.
//
// It suffices to draw sequence diagrams, to find the next or previous event of a kind, and to
// follow causes. `History::Events` reconstructs the full events.
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "raft/sim/cluster/network.h"
#include "raft/sim/cluster/server.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// The kind of an `EventDigest`, which determines the meaning of its `detail` and `peer_number`.
enum class DigestKind : std::uint8_t {
    kSent,       // Sent, injected or duplicated. `detail` is the `MessageType`.
    kDelivered,  // `detail` as for `kSent`.
    kLost,       // Lost or dropped. `detail` as for `kSent`.
    kRole,       // `detail` is the new `raft::Role`.
    kTerm,
    kVote,  // `detail` is 1 if granted, 0 if rejected. `peer_number` is the candidate.
    kLog,
    kCommit,  // `detail` is 1 if a leader has decided it.
    kApplied,
    kCrash,  // Crashed or wiped.
    kRestart,
    kPause,
    kResume,
    kCut,  // One direction of a link.
    kHeal,
    kRequest,  // `detail` is the `RequestStep`.
    kCommand,  // A user or script command.
    kTimer,
    kSay,
    kViolation,
    kStall,
    kEdit,  // A disk was edited by hand.
    kOther,
};

// One event in 16 bytes. Its id is implied by its index in the block.
struct EventDigest {
    std::uint32_t time_offset = 0;  // Microseconds since the start of its block.
    // Distance back to the cause, in events; 0 if none or too far.
    std::uint32_t cause_distance = 0;
    // For `kDelivered` and `kLost`: distance back to the event that sent the message. For `kSent`:
    // to `MessageEvent::input_event`, if it has one.
    std::uint32_t send_distance = 0;
    DigestKind kind = DigestKind::kOther;
    std::uint8_t detail = 0;  // See `DigestKind`.
    // Server number, or 0. For a message the sender, or the receiver on delivery.
    std::uint8_t server_number = 0;
    std::uint8_t peer_number = 0;  // For a message or link, the other end; 0 if none.

    // Flag in a message's `detail`: a heartbeat, or a rejecting AppendEntries or RequestVote reply.
    static constexpr std::uint8_t kHeartbeatOrRejection = 0x80;
};

// An `EventDigest` with its id, timestamp and references resolved to absolute values.
struct IndexedEvent {
    EventId id = 0;
    Micros at = 0;
    EventId cause = 0;
    EventId send_event = 0;
    EventDigest digest{};
};

// A server's state and term from time `at` until its next band begins.
struct StateBand {
    enum class State : std::uint8_t {
        kFollower,
        kPreCandidate,
        kCandidate,
        kLeader,
        kLearner,
        kPaused,
        kDown,
        kUnknown,  // The imported trace does not say.
    };

    Micros at = 0;
    EventId previous_event = 0;  // The last event before the band begins.
    Term term = 0;
    State state = State::kFollower;
};

// Whether the network is partitioned, from time `at` until the next band begins.
struct PartitionBand {
    Micros at = 0;
    EventId previous_event = 0;  // The last event before the band begins.
    bool is_partitioned = false;
};

// A client has learned that its write succeeded.
struct Acknowledgment {
    Micros at = 0;
    EventId event = 0;
};

// Maps each message in flight to the event that put it on its link.
using SendEventMap = std::map<MessageId, EventId>;
[[nodiscard]] SendEventMap SendEventsOf(const Network& network);

// Stores event digests in blocks. In a very long run, old blocks may drop their digests, which
// `History` regenerates on demand. Block totals and state bands are always available.
class EventIndex {
  public:
    static constexpr std::size_t kEventsPerBlock = 8192;

    struct Block {
        EventId first_event = 0;
        Micros start_time = 0;
        Micros end_time = 0;  // Time of its last event.
        std::uint32_t event_count = 0;
        // The kinds of its events, so that a search can skip it without regenerating it.
        std::bitset<static_cast<std::size_t>(DigestKind::kOther) + 1> kinds{};
        std::vector<EventDigest> digests{};  // Empty if the digests were dropped.
    };

    // Resets the index to start after event `last_event`, with the servers in their current state.
    void Begin(const std::vector<Server>& servers, EventId last_event, Micros now,
               SendEventMap in_flight);
    // Appends an event. REQUIRES: `event.id == last_event() + 1`.
    void Add(const Event& event);
    // Starts a new band for each server whose state or term has changed. Call after role, term and
    // lifecycle events, and after every action.
    void MarkBands(const std::vector<Server>& servers, EventId last_event, Micros now);
    // Starts a new partition band, unless the last one says the same. Call after link events, and
    // after every action.
    void MarkPartition(bool is_partitioned, Micros now);
    // Discards everything after event `last_event`. REQUIRES: the block that is cut has its
    // digests.
    void Truncate(EventId last_event, SendEventMap in_flight);

    [[nodiscard]] EventId first_event() const { return first_event_; }
    // `first_event() - 1` if empty.
    [[nodiscard]] EventId last_event() const { return last_event_; }
    [[nodiscard]] const std::vector<Block>& blocks() const { return blocks_; }
    // Per server (S1 first), in time order.
    [[nodiscard]] const std::vector<std::vector<StateBand>>& state_bands() const { return bands_; }
    // In time order. Before the first, the network is as at the fork.
    [[nodiscard]] const std::vector<PartitionBand>& partition_bands() const {
        return partition_bands_;
    }
    // In time order, and without those that follow another within a millisecond.
    [[nodiscard]] const std::vector<Acknowledgment>& acknowledgments() const {
        return acknowledgments_;
    }
    // The first command that starts or stops random faults; 0 if there is none.
    [[nodiscard]] EventId random_faults_event() const { return random_faults_event_; }
    // The index of the block that holds event `id`. REQUIRES: first_event() <= id <= last_event().
    [[nodiscard]] std::size_t BlockOf(EventId id) const;
    // Returns nullopt if the event is not in this index or its block has dropped its digests.
    [[nodiscard]] std::optional<IndexedEvent> Find(EventId id) const;
    // The last event at or before `at`; `first_event() - 1` if there is none. If `at` falls within
    // a block without digests, returns that block's last event.
    [[nodiscard]] EventId LastEventUntil(Micros at) const;

    // ---- Memory ----

    [[nodiscard]] std::size_t digest_count() const { return digest_count_; }  // Digests in memory.
    // The estimated memory that remains when all digests have been dropped.
    [[nodiscard]] std::size_t fixed_bytes() const;
    void DropDigests(std::size_t block);
    // Rebuilds a block's digests. REQUIRES: `events` is contiguous and covers the block (it may
    // start earlier), and `in_flight` is the state just before its first element. Advances
    // `in_flight` to the end of the block.
    void RestoreDigests(std::size_t block, std::span<const Event> events, SendEventMap& in_flight);

  private:
    EventId first_event_ = 1;
    EventId last_event_ = 0;
    std::size_t digest_count_ = 0;
    std::vector<Block> blocks_{};
    std::vector<std::vector<StateBand>> bands_{};
    std::vector<PartitionBand> partition_bands_{};
    std::vector<Acknowledgment> acknowledgments_{};
    EventId random_faults_event_ = 0;
    SendEventMap send_events_by_message_{};
};

// Returns the digest of `event` for a block that starts at `block_start_time`. `send_event` is the
// event that put its message on the link, or 0.
[[nodiscard]] EventDigest DigestOf(const Event& event, Micros block_start_time, EventId send_event);

}  // namespace raft::sim
