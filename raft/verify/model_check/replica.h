// The model of one server: the real `Node` with its disk and state machine. It handles each input
// atomically, in one move.
//
// Because a move includes its disk write, a crash loses at most the write of its own move. Clocks
// advance only in the moves `kWait` and `kAbort`. In `kWait`, each runs at the highest or lowest
// rate that the drift bound allows; rates in between are not searched.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/sim/cluster/cluster.h"
#include "raft/verify/model_check/bounds.h"
#include "raft/verify/model_check/fingerprint.h"

namespace raft::verify {

// One transition of the model, that is, one step of a trace.
struct Move {
    enum class Kind : std::uint8_t {
        kDeliver,  // Delivers message `argument`.
        kTimeout,
        kHeartbeat,
        kCommand,   // Proposes the trace's command `argument`, counted from 0.
        kRetry,     // Retries the first command.
        kRead,      // Starts the trace's read `argument`.
        kChange,    // Changes the membership to the voters in the bit mask `argument`.
        kCrash,     // Crashes and restarts at once; downtime is modeled as message loss.
        kWait,      // Advances all clocks. `argument` has two bits per server; see `ClockJumpOf`.
        kSnapshot,  // Takes a snapshot up to index `argument`.
        kTransfer,  // Starts a leadership transfer to server `argument`, counted from 0.
        kAbort,     // Advances only this leader's clock, until it aborts its transfer.
        kRestart,   // Restarts a server that was down in the initial state.
        kRequest,   // Delivers `Workload::waiting_requests()[argument]` to the server.
    };
    Kind kind = Kind::kDeliver;
    std::uint8_t server_index = 0;  // S1 is 0.
    // Sends what need not wait for the disk, then crashes before the write.
    bool crashes_before_write = false;
    bool is_duplicated = false;  // A copy of the message stays in flight.
    std::uint32_t argument = 0;
};

// Returns whether the election timer may fire. The model allows that at any time, which
// over-approximates real clocks, except that with leases a server that has just heard from a leader
// must not campaign.
[[nodiscard]] bool TimerCanFire(const Node& node);
// Returns how far a clock advances in a `kWait` move. Bit 0 selects the fastest clock within the
// drift bound (otherwise the slowest). Bit 1 selects a follower lease as the duration (otherwise an
// election timeout).
[[nodiscard]] Micros ClockJumpOf(const NodeOptions& options, std::uint32_t bits);
// Returns the time until `node` aborts its leadership transfer, on its own clock, or nullopt if
// it has no transfer in progress.
[[nodiscard]] std::optional<Micros> UntilTransferTimeout(const Node& node);
// Returns the change that takes `leader` to the voters in the bit mask `voter_mask`, or nullopt if
// no single change does.
[[nodiscard]] std::optional<MembershipChange> ChangeTo(const Node& leader,
                                                       std::uint32_t voter_mask);
// Returns the most aggressive read mode that `options` allow.
[[nodiscard]] ReadMode ReadModeUnder(const NodeOptions& options);

// A client request that is unanswered or in flight when the search begins.
struct WaitingRequest {
    sim::Request request{};
    // Set if it only arrives at this server. Otherwise its client retries, at any server.
    std::optional<NodeId> only_recipient{};
    std::uint8_t max_arrivals = 1;  // How often it may be accepted without counting as a retry.
    // A bit mask of positions in `Workload::waiting_requests()`. If nonzero, the client sends this
    // request only after one of those is answered.
    std::uint8_t prerequisite_mask = 0;
    Index min_fresh_index = 0;  // For reads: an answer from before this index may be stale.
};

inline constexpr std::size_t kWaitingRequestsMax = 8;

// The client requests of a search: those pending in the initial state, and new ones. Each new
// request has its own client, and they use fresh keys.
class Workload {
  public:
    // REQUIRES: `start` comes from `PrepareForSearch`.
    Workload(const sim::Cluster& start, const Bounds& bounds);

    // Returns a put. If retries are allowed, command 0 is an increment instead, which reveals
    // duplicate execution.
    [[nodiscard]] raft::LogCommand CommandAt(std::uint32_t number) const;
    [[nodiscard]] ClientId ReaderAt(std::uint32_t number) const;
    [[nodiscard]] const std::string& key() const { return key_; }
    // Whether replies to writes must be tracked, because a read or a retry could contradict them.
    [[nodiscard]] bool tracks_replies() const {
        return bounds_.max_reads + bounds_.max_retries > 0;
    }

    // At most `kWaitingRequestsMax`. Excludes local reads and the requests of a running load.
    [[nodiscard]] const std::vector<WaitingRequest>& waiting_requests() const {
        return waiting_requests_;
    }
    // Whether pending requests were left out because of that limit.
    [[nodiscard]] bool truncated() const { return truncated_; }
    // Returns the first position of request `id` in `waiting_requests()`, or nullopt.
    [[nodiscard]] std::optional<std::uint8_t> PositionOf(sim::RequestId id) const;
    // Like `PositionOf`, but nullopt unless another request of the client waits for this one.
    [[nodiscard]] std::optional<std::uint8_t> BlockingPositionOf(sim::RequestId id) const;
    // The highest request id from before the search, or 0 if there is none.
    [[nodiscard]] sim::RequestId last_request_id() const { return last_request_id_; }

  private:
    void AddSent(const sim::Cluster& start, const sim::Request& request);
    void AddQueued(const sim::Cluster& start, const sim::Client& client);
    void Add(WaitingRequest request);  // Sets `truncated_` instead if the list is full.

    Bounds bounds_;
    bool uses_sessions_;
    std::uint32_t initial_client_count_ = 0;  // Clients that existed before the search.
    std::string key_ = "x";
    std::vector<WaitingRequest> waiting_requests_{};
    bool truncated_ = false;
    sim::RequestId last_request_id_ = 0;
};

// The answer to one of the reads that a search adds.
struct ReadAnswer {
    std::uint32_t read_number = 0;
    // The index of the put that it saw; 0 if it saw none, or if `value` came from a snapshot.
    Index put_index = 0;
    std::optional<std::string> value{};
};

// The externally visible output of one server in one move.
struct MoveOutput {
    std::vector<Message> sent_messages{};
    std::vector<raft::NodeEvent> events{};  // Those relevant to the safety monitor.
    // Indexes applied before they were committed.
    std::vector<Index> uncommitted_applied_indexes{};
    Index acknowledged_put_index = 0;  // The index of a put that was acknowledged, or 0.
    std::optional<std::string> increment_result{};  // The result returned for the increment.
    std::optional<std::uint32_t> started_read_number{};
    std::vector<ReadAnswer> read_answers{};
    bool visible_before_write =
        false;                      // Output was visible before the move's first write finished.
    bool changed_by_write = false;  // A finished write changed its role or commit index.
    // The remaining fields refer to `Workload::waiting_requests()`.
    std::optional<std::uint32_t> arrived_request_position{};  // This request reached the server.
    std::uint8_t answered_request_mask = 0;  // A bit for each blocking request that was answered.
    bool session_expired = false;            // A blocking request found its session expired.
    // A read was answered from before its min_fresh_index, or a write with another entry's result.
    bool has_stale_answer = false;
};

// A copyable server state on which moves are executed.
class Replica {
  public:
    // REQUIRES: `server` is idle, and none of its timers is due.
    Replica(const sim::Server& server, const sim::Cluster& cluster, const Workload& workload);

    // Executes `move`; `message` is used only by `kDeliver`. A torn move stops just before its
    // crash. A move that is not enabled changes nothing.
    [[nodiscard]] MoveOutput ExecuteMove(const Move& move, const Message* message,
                                         const Workload& workload);
    // Crashes and restarts. Adds the events of the restart to `output`.
    void Restart(MoveOutput& output);

    [[nodiscard]] const Node& node() const { return node_; }
    [[nodiscard]] bool up() const { return up_; }
    void AddTo(Fingerprint& fingerprint) const;

  private:
    struct OpenRead {
        std::uint64_t id = 0;  // The id passed to `Node::Read`.
        std::optional<Index> read_index{};
        Index min_fresh_index = 0;  // As in WaitingRequest.
        ReadMode mode = ReadMode::kReadIndex;
    };
    // An entry whose client sends its next request once the entry is applied here.
    struct BlockingEntry {
        EntryId entry{};
        std::uint8_t request_position = 0;  // In Workload::waiting_requests().
    };

    void Feed(const Move& move, const Message* message, const Workload& workload,
              MoveOutput& output);
    void TakeSnapshot(Index index);  // Does nothing unless the log can be compacted to `index`.
    void RestoreMachine(const Snapshot* snapshot);  // Null gives an empty state machine.
    void Propose(raft::LogCommand command, bool is_retry);
    void Receive(const WaitingRequest& waiting, const Workload& workload);
    void ForgetPending();
    void Apply(const Ready& ready, const Workload& workload, MoveOutput& output);
    void AnswerReads(const Workload& workload, MoveOutput& output);

    Node node_;
    sim::Disk disk_;
    StateMachine state_machine_;
    bool up_;
    bool fails_at_step_down_;
    std::uint32_t sessions_max_;
    Index apply_until_index_;
    Index last_put_index_ = 0;  // As `ReadAnswer::put_index`, for a read that is answered now.
    // Entries whose clients wait for a reply from this server.
    std::vector<EntryId> pending_entries_{};
    std::vector<BlockingEntry> blocking_entries_{};
    std::vector<OpenRead> reads_{};
};

}  // namespace raft::verify
