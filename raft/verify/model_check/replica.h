// One server as a search sees it: the protocol's own Node, which takes one input whole in a move.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/verify/model_check/bounds.h"
#include "raft/verify/model_check/fingerprint.h"

namespace raft::sim {

// One step of a run.
struct Move {
    enum class Kind : std::uint8_t {
        kDeliver,  // The message `number`.
        kTimeout,
        kHeartbeat,
        kCommand,  // The run's `number`-th, from 0.
        kRetry,    // Of the first command.
        kRead,     // The run's `number`-th.
        kChange,   // To the voters whose bits are set in `number`.
        kCrash,    // And a restart at once: to be down for long is to lose messages.
        kWait,     // Time passes for all. Two bits of `number` a server say how much: LeapOf.
        kRestart,  // Of a server that was down at the beginning.
        kRequest,  // Workload::waiting()[number] reaches the server.
    };
    Kind kind = Kind::kDeliver;
    std::uint8_t server = 0;  // S1 is 0.
    bool torn = false;        // The server sends what need not wait, and crashes before its write.
    bool doubled = false;     // A copy of the message stays in flight.
    std::uint32_t number = 0;
};

// At any time, which allows more than clocks do. But leases count on it that whoever has just heard
// a leader does not stand itself.
[[nodiscard]] bool TimerCanFire(const Node& node);
// How far a clock goes in a wait. Bit 0: it is the fastest that the drift bound allows, else the
// slowest. Bit 1: the wait is as long as a follower's lease, else as an election timeout.
[[nodiscard]] Micros LeapOf(const NodeOptions& options, std::uint32_t bits);
// What this leader is asked for, to get to these voters; nothing if no single change does that.
[[nodiscard]] std::optional<MembershipChange> ChangeTo(const Node& leader, std::uint32_t voters);
// The boldest one that the options allow.
[[nodiscard]] ReadMode ReadModeUnder(const NodeOptions& options);

// A client request that is unanswered or in flight when the search begins.
struct WaitingRequest {
    Request request{};
    // Set if it only arrives at this server. Otherwise its client retries, at any server.
    std::optional<NodeId> only_to{};
    std::uint8_t arrivals = 1;  // How often a server may accept it without spending a retry.
    // A bit for each position in Workload::waiting(). If any is set, its client sends it only once
    // one of those requests is answered.
    std::uint8_t after = 0;
    Index oldest_state = 0;  // Of a read: an answer from before this index may be stale.
};

inline constexpr std::size_t kWaitingRequestsMax = 8;

// What clients ask for in a search: the requests that wait at its beginning, and new ones. Each new
// request has a new client, and all have a new key.
class Workload {
  public:
    // REQUIRES: `start` comes from TakeInHand.
    Workload(const Cluster& start, const Bounds& bounds);

    // A put; but where retries are allowed the first one counts, which shows if it is done twice.
    [[nodiscard]] raft::Command CommandAt(std::uint32_t number) const;
    [[nodiscard]] ClientId ReaderAt(std::uint32_t number) const;
    [[nodiscard]] const std::string& key() const { return key_; }
    // Whether anything can contradict what a writer is told.
    [[nodiscard]] bool watched() const { return bounds_.reads + bounds_.retries > 0; }

    // At most kWaitingRequestsMax. Requests of a running load and local reads are not among them.
    [[nodiscard]] const std::vector<WaitingRequest>& waiting() const { return waiting_; }
    // Whether more requests wait than that.
    [[nodiscard]] bool truncated() const { return truncated_; }
    // The first position of this request in waiting(); nothing if it is not there.
    [[nodiscard]] std::optional<std::uint8_t> PositionOf(RequestId id) const;
    // The same, but only if its client has another request to send once this one is answered.
    [[nodiscard]] std::optional<std::uint8_t> BlockingPositionOf(RequestId id) const;
    // The highest number of a request from before the search; 0 if there is none.
    [[nodiscard]] RequestId last_request() const { return last_request_; }

  private:
    void AddSent(const Cluster& start, const Request& request);
    void AddQueued(const Cluster& start, const Client& client);
    void Add(WaitingRequest request);

    Bounds bounds_;
    bool sessions_;
    std::uint32_t clients_ = 0;  // That were there before.
    std::string key_ = "x";
    std::vector<WaitingRequest> waiting_{};
    bool truncated_ = false;
    RequestId last_request_ = 0;
};

// What a server did in one move, as far as others can tell.
struct Deeds {
    std::vector<Message> sent{};
    std::vector<raft::Event> events{};     // That the safety monitor cares for.
    std::vector<Index> early{};            // Applied, and not committed.
    Index written = 0;                     // A client was told that the put at this index is done.
    std::optional<std::string> counted{};  // What the client that counts was told.
    std::optional<std::uint32_t> asked{};  // This read began.
    std::vector<std::pair<std::uint32_t, Index>> read{};  // These saw the put at that index.
    bool ahead = false;             // Something got out before the move's first write was done.
    bool changed_by_write = false;  // A finished write changed its role or commit index.
    // About Workload::waiting():
    std::optional<std::uint32_t> arrived{};  // This request reached the server.
    std::uint8_t answered = 0;               // A bit for each blocking request that was answered.
    bool expired = false;                    // A blocking request found its session expired.
    bool stale = false;                      // A read was answered from before its oldest_state.
};

class Replica {
  public:
    // REQUIRES: it rests, and no timer is due.
    Replica(const Server& server, const Cluster& cluster, const Workload& workload);

    // `message` is that of a kDeliver. A torn move ends right before its crash. What the server
    // cannot do now changes nothing.
    [[nodiscard]] Deeds Take(const Move& move, const Message* message, const Workload& workload);
    void Restart();

    [[nodiscard]] const Node& node() const { return node_; }
    [[nodiscard]] bool up() const { return up_; }
    void AddTo(Fingerprint& print) const;

  private:
    struct OpenRead {
        std::uint64_t id = 0;  // The node's number for it.
        std::optional<Index> index{};
        Index oldest_state = 0;  // As in WaitingRequest.
    };
    // An entry whose client sends its next request once the entry is applied here.
    struct BlockingEntry {
        EntryId entry{};
        std::uint8_t position = 0;  // In Workload::waiting().
    };

    void Feed(const Move& move, const Message* message, const Workload& workload);
    void Propose(raft::Command command);
    void Receive(const WaitingRequest& waiting, const Workload& workload);
    void ForgetPending();
    void Apply(const Ready& ready, const Workload& workload, Deeds& deeds);
    void AnswerReads(Deeds& deeds);

    Node node_;
    Disk disk_;
    StateMachine machine_;
    bool up_;
    bool restarts_fresh_;
    bool fails_at_step_down_;
    std::uint32_t sessions_max_;
    Index apply_until_;
    Index last_put_ = 0;              // Of the workload's, the last that was applied.
    std::vector<EntryId> pending_{};  // Commands whose clients wait here.
    std::vector<BlockingEntry> blocking_{};
    std::vector<OpenRead> reads_{};
};

}  // namespace raft::sim
