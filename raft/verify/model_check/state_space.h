// The model's state encoding and successor function.
//
// Millions of states share a few thousand components: server states, messages and safety records.
// Each component is interned, and the protocol's or the safety monitor's result for it is computed
// once (`ResolveMiss`). Generating successors (`Expand`) then takes only table lookups.
//
// Symmetry reduction: each component has a fingerprint per permutation of the server ids. A state's
// fingerprint is the minimum, over the permutations, of the sum of its components' fingerprints, so
// symmetric states are merged without permuting any `Node`.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <deque>
#include <vector>

#include "raft/verify/model_check/fingerprint_table.h"
#include "raft/verify/model_check/replica.h"
#include "raft/verify/model_check/search_target.h"

namespace raft::verify {

// State-space reductions. None changes the result; tests disable them to verify that.
struct Reductions {
    bool use_symmetry = true;
    bool drop_dead_messages = true;  // Drop messages that can no longer have an effect.
    bool prune_commuting = true;     // Try only one order of two commuting moves.
};

class StateSpace {
  public:
    // Encoded states, concatenated. One state (a row) is: its length, the counts of bounded moves,
    // the safety record, one id per server, and the ids of the messages in flight in ascending
    // order. Equal messages are merged, so delivering one twice counts as a duplication.
    using Rows = std::vector<std::uint32_t>;

    static constexpr std::uint32_t kNone = ~0U;

    // The move that led to a state. `Expand` uses it to prune moves that commute with it.
    struct Arrival {
        Move move{};
        // The previous state of the server that moved, or `kNone`.
        std::uint32_t previous_server_state = kNone;
    };
    struct Successor {
        std::uint64_t fingerprint = 0;
        Arrival arrival{};
        std::uint32_t row_offset = 0;  // Offset in `Successors::rows`.
        bool is_target = false;
    };
    // A cache miss: a result that `ResolveMiss` must compute before a state can be expanded.
    struct CacheMiss {
        enum class Kind : std::uint8_t {
            kEffect,        // The effect of `move` on server state `first_id`.
            kRecord,        // The safety record `first_id` after the output `second_id`.
            kCompleteness,  // Leader Completeness of server state `second_id`, given record
                            // `first_id`.
            kMatching,      // Log Matching between two server states.
        };
        Kind kind = Kind::kEffect;
        std::uint32_t first_id = 0;
        std::uint32_t second_id = 0;
        Move move{};
    };
    struct Successors {
        std::vector<Successor> items{};
        Rows rows{};  // Only the first `rows_used` elements are valid.
        std::size_t rows_used = 0;
        std::vector<CacheMiss> cache_misses{};
    };

    // Signs of unmodeled behavior in the states visited so far; see `OmissionsOf`.
    struct UnmodeledBehavior {
        bool merged_equal_messages = false;  // Two equal initial messages were merged.
        bool changed_by_write = false;       // As in `MoveOutput`.
        bool session_expired = false;        // As in `MoveOutput`.
        // The most applied entries that a server had in its log.
        Index max_uncompacted_entries = 0;
    };

    // REQUIRES: `start` comes from `PrepareForSearch`.
    StateSpace(const sim::Cluster& start, const Bounds& bounds, SearchTarget target,
               Reductions reductions);

    [[nodiscard]] const Rows& initial_state() const { return initial_state_; }
    [[nodiscard]] std::uint64_t StateFingerprint(const std::uint32_t* row) const;
    // Appends the successors of `row` to `out` in a deterministic order. On a cache miss, appends
    // only to `out.cache_misses` and returns false. May omit successors that also follow a state
    // earlier in breadth-first order. Thread-safe as long as `ResolveMiss` is not running.
    bool Expand(const std::uint32_t* row, const Arrival& arrival, Successors& out) const;
    void ResolveMiss(const CacheMiss& miss);

    [[nodiscard]] const Message& message(std::uint32_t number) const { return messages_[number]; }
    // Returns `message` with the fields cleared that no server will read.
    [[nodiscard]] Message Canonicalize(Message message) const;
    [[nodiscard]] const Workload& workload() const { return workload_; }
    [[nodiscard]] const Bounds& bounds() const { return bounds_; }
    [[nodiscard]] const SearchTarget& target() const { return search_target_; }
    [[nodiscard]] const UnmodeledBehavior& unmodeled_behavior() const {
        return unmodeled_behavior_;
    }
    [[nodiscard]] std::uint64_t memory_bytes() const;

  private:
    class Expansion;

    // The offsets of the parts of a row; see `Rows`.
    static constexpr std::size_t kRowLengthOffset = 0;
    static constexpr std::size_t kRowCountsOffset = 1;
    static constexpr std::size_t kRowRecordOffset = 2;
    static constexpr std::size_t kRowServersOffset = 3;

    // Permutations are summed in batches of this size.
    static constexpr std::size_t kPermutationBatchSize = 6;

    // The intern table for one kind of component.
    struct InternTable {
        FingerprintTable<std::uint32_t> ids{};
        std::vector<std::uint64_t> fingerprints{};  // Indexed by component, then by permutation.
    };
    // What `Expand` needs to know about a server state.
    struct ServerFacts {
        // Monotonic: ordered by term, then candidate < leader < follower.
        std::uint64_t term_role_rank = 0;
        std::uint64_t log_fingerprint = 0;
        std::uint32_t target_bits = 0;  // See `SearchTarget::ContributionOf`.
        bool up = true;
        bool is_leader = false;
        bool is_transferring = false;  // It has a leadership transfer in progress.
    };
    // What `Expand` needs to know about a message. The message is dead once its receiver and its
    // sender have both reached these ages.
    struct MessageFacts {
        std::uint64_t dead_at_receiver_rank = ~std::uint64_t{0};
        std::uint64_t dead_at_sender_rank = 0;
        std::uint8_t to = 0;
        std::uint8_t from = 0;
    };
    // The history needed to check safety properties and linearizability.
    struct SafetyRecord {
        SafetyMonitor monitor{};
        ViolationMask violated_properties = 0;
        bool increment_answered = false;
        Index last_observed_put_index = 0;  // The index of the last put that any client saw.
        // `last_observed_put_index` when each open read began.
        std::array<Index, 8> min_put_index_by_read{};
        // For each of `Workload::waiting_requests()`: the arrivals used, and one bit in
        // `answered_request_mask`.
        std::array<std::uint8_t, kWaitingRequestsMax> arrival_counts{};
        std::uint8_t answered_request_mask = 0;
    };
    struct Effect {
        // The new server state; `kNone` for a no-op or a move beyond the bounds.
        std::uint32_t next_state = kNone;
        std::uint32_t state_after_input = 0;  // Like `next_state`, but before a torn move's crash.
        // Index in `outputs_`; `kNone` if the record is unaffected.
        std::uint32_t output_index = kNone;
        // The messages sent are [`sent_begin`, `sent_end`) of `sent_message_ids_`.
        std::uint32_t sent_begin = 0;
        std::uint32_t sent_end = 0;
        std::uint8_t receiver_mask = 0;       // One bit per server.
        bool can_crash_before_write = false;  // The torn variant differs from a plain crash.
    };
    struct Verdict {
        std::uint32_t record_id = 0;
        ViolationMask violated_properties = 0;
    };

    void FindSymmetries(const sim::Cluster& start);
    template <class AddTo>
    std::uint32_t InternIn(InternTable& table, const AddTo& add_to);
    // These three return the component's id, and intern the component if it is new.
    std::uint32_t Intern(const Replica& replica);
    std::uint32_t Intern(const Message& message);
    std::uint32_t Intern(const SafetyRecord& record);
    [[nodiscard]] MessageFacts FactsOf(const Message& message) const;
    [[nodiscard]] bool IsModeled(const Message& message) const;  // Whether its receiver is modeled.
    [[nodiscard]] std::uint64_t KeyOf(const CacheMiss& miss) const;
    // Executes `move` on a copy of a server state, interns the results and updates
    // `unmodeled_behavior_`.
    Effect EffectOf(std::uint32_t state, const Move& move);
    // Returns the index of the put that `answer` saw, or 0 if there is none.
    [[nodiscard]] Index PutSeenBy(const ReadAnswer& answer, const Log& committed) const;
    Verdict RecordAfter(SafetyRecord record, const Node& node, const MoveOutput& output);
    Verdict VerdictOn(const CacheMiss& miss);

    Bounds bounds_;
    SearchTarget search_target_;
    Reductions reductions_;
    NodeOptions options_;
    Workload workload_;
    std::uint8_t server_count_;
    Term max_term_;
    std::vector<Fingerprint::IdPermutation> permutations_{};
    Rows initial_state_{};
    UnmodeledBehavior unmodeled_behavior_{};

    InternTable replica_table_{};
    std::deque<Replica> replicas_{};
    std::vector<ServerFacts> server_facts_{};
    InternTable message_table_{};
    std::deque<Message> messages_{};
    std::vector<MessageFacts> message_facts_{};
    InternTable record_table_{};
    std::deque<SafetyRecord> records_{};

    FingerprintTable<Effect> effects_{};
    FingerprintTable<Verdict> verdicts_{};
    std::vector<std::uint32_t> sent_message_ids_{};
    std::deque<std::pair<std::uint32_t, MoveOutput>> outputs_{};  // With the state of their server.
};

inline std::uint64_t StateSpace::KeyOf(const CacheMiss& miss) const {
    if (miss.kind == CacheMiss::Kind::kMatching) {
        return server_facts_[miss.first_id].log_fingerprint +
               server_facts_[miss.second_id].log_fingerprint;
    }
    const Move& move = miss.move;
    const std::uint32_t low_bits =
        miss.kind == CacheMiss::Kind::kEffect
            ? move.argument << 5U | static_cast<std::uint32_t>(move.kind) << 1U |
                  (move.crashes_before_write ? 1U : 0U)
            : miss.second_id << 2U | static_cast<std::uint32_t>(miss.kind);
    // A bijection whose low bits depend on all input bits.
    return std::rotl((std::uint64_t{miss.first_id} << 32U | low_bits) * 0x9E3779B97F4A7C15U, 24);
}

}  // namespace raft::verify
