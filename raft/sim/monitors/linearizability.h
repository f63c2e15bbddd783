// An online linearizability checker for the operations that clients perform on the key-value store.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/protocol/entry.h"
#include "raft/sim/monitors/linearization_search.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

using OperationId = RequestId;

// The start of an operation.
struct Invocation {
    OperationId id = 0;
    ClientId client{};
    std::string key{};
    std::optional<Operation> operation{};  // nullopt for a read.
    Micros invoked_at = 0;
};

// The end of an operation, as its client sees it.
struct Response {
    Value value{};  // The key's value after a command, or the result of a read.
    Micros at = 0;
    EventId event = 0;
    NodeId server{};
};

// A response that no ordering of the operations can explain.
struct LinearizabilityViolation {
    LocalizedText detail{};         // One sentence that names the conflicting operations.
    EventId conflicting_event = 0;  // The response that it conflicts with, or 0.
};

// Checks that every operation appears to take effect at one instant between its invocation and its
// response (dissertation §6.3, §6.4). Keys are checked separately: an operation touches one key,
// and a history is linearizable if it is so for each key.
//
// The monitor maintains one linearization of each key, the witness, which it extends by the writes
// that the caller proposes. A write must return its result in the witness, and a read must return a
// value that the witness had while the read was pending. That proves the history linearizable,
// whatever was proposed. If a response does not fit, the monitor searches the key's recent
// operations for another witness, and only a completed search reports a violation. If the search
// proves nothing, `why_unchecked` says so.
//
// The monitor is a value. Its size grows with the keys and the pending operations, but not with the
// length of the run.
class LinearizabilityMonitor {
  public:
    // The searches share a budget, so that their cost is linear in the length of a run. It begins
    // at its maximum, and every response adds to it. See `SearchLinearization` for the unit.
    static constexpr std::int64_t kSearchStepsMax = 4'000'000;
    static constexpr std::int64_t kSearchStepsPerResponse = 1000;
    // A search sees the whole history of a key while it has fewer completed operations than this.
    static constexpr std::size_t kWholeHistoryMax = 128;
    // The limit per key for each of these: completed operations, abandoned writes, and values that
    // pending reads may return.
    static constexpr std::size_t kKeptPerKeyMax = 2048;

    // Starts an operation. REQUIRES: its id is new and not 0.
    void Invoke(Invocation invocation);
    // Lets a pending write take effect once more, at any time after its invocation or never,
    // because it was resent outside a session. Here and below, an `id` that is not pending is
    // ignored.
    void AllowDuplicate(OperationId id);
    // Continues the pending or abandoned write `id` of `key` as the pending write `new_id`, which
    // is the same operation. Ignored if there is no such write.
    void Reopen(const std::string& key, OperationId id, OperationId new_id);
    // Proposes that `operation` takes effect now: as the pending write `id`, or else as an equal
    // abandoned write. Ignored if there is neither. A wrong proposal only causes a search.
    void Propose(OperationId id, const Operation& operation);

    // Completes an operation and returns the violation, if any. After a violation, or a search that
    // ran out of steps, the key has an unknown value, so that one fault is reported once.
    [[nodiscard]] std::optional<LinearizabilityViolation> Return(OperationId id, Response response);
    // Ends an operation that was rejected, and so must have had no effect. Returns a violation if
    // earlier responses require its effect. `response.value` is unused.
    [[nodiscard]] std::optional<LinearizabilityViolation> Fail(OperationId id,
                                                               const Response& response);
    // Ends an operation with an unknown result: it may take effect at any time after its
    // invocation, or never.
    void Abandon(OperationId id);

    // Names the first response that could be neither explained nor refuted, and the reason. Empty
    // if there is none.
    [[nodiscard]] const LocalizedText& why_unchecked() const { return why_unchecked_; }
    [[nodiscard]] std::size_t pending_count() const { return pending_.size(); }
    // The number of responses that did not fit the witness.
    [[nodiscard]] std::uint64_t search_count() const { return search_count_; }
    // Estimates the memory of a copy, without long strings. Takes time linear in the keys.
    [[nodiscard]] std::size_t MemoryBytes() const;
    // An upper bound on the memory that all copies so far share: that of the abandoned writes.
    [[nodiscard]] std::size_t SharedBytes() const { return abandoned_count_ * sizeof(OpenCall); }

  private:
    // An operation that has been invoked.
    struct Call {
        std::optional<Operation> operation{};  // nullopt for a read.
        ClientId client{};
        Micros invoked_at = 0;
        Sequence invoked = 0;
    };
    // An operation without a response: pending or abandoned.
    struct OpenCall : Call {
        std::size_t key_index = 0;         // Into `keys_`.
        std::uint32_t executions_max = 1;  // How often it may take effect,
        std::uint32_t executions = 0;      // and how often it does in the witness.
        std::vector<std::int64_t> sums{};  // An increment's results in the witness.
        OperationId id = 0;
    };
    struct CompletedCall : Call {
        Sequence returned = 0;
        Response response{};
    };
    struct OldValue {
        Value value{};
        Sequence overwritten = 0;
    };

    struct Key {
        std::string name{};

        // The witness.
        Value value{};
        bool is_value_known = true;
        std::vector<OldValue> old_values{};  // Those that pending reads may return; oldest first.
        std::vector<Sequence> pending_reads{};  // Their invocations, sorted.

        // The history for a search. It ignores the responses up to `forgotten_until`.
        std::vector<CompletedCall> completed{};  // In the order of their responses.
        std::size_t trim_at_size = kWholeHistoryMax;
        Sequence forgotten_until = 0;
        // Writes only. Copies of the monitor share them until one changes.
        std::vector<std::shared_ptr<OpenCall>> abandoned{};
        // What is known of the abandoned writes that were discarded; see `MayNeedForgotten`.
        Value lowest_forgotten_put{};
        Value highest_forgotten_put{};
        bool forgot_other_write = false;

        // For explanations: the sum of all increments invoked; nullopt after a put, a delete, a
        // negative increment or a violation.
        std::optional<std::int64_t> increment_total = 0;
        bool is_violated = false;
    };

    // Removes the operation from `pending_`; nullopt if it was not there.
    [[nodiscard]] std::optional<OpenCall> TakePending(OperationId id);
    void KeepAbandoned(Key& key, OpenCall call);
    static void KeepCompleted(Key& key, CompletedCall call);

    // Appends the write to the witness, unless its result would be unknown.
    void Execute(Key& key, OpenCall& call);
    // Whether the witness explains `result`. May extend the witness by `call`.
    [[nodiscard]] bool FitsWitness(Key& key, OpenCall& call, const Value& result);
    // Searches for a new witness, because of the response at time `at`. Returns true if there is
    // none.
    [[nodiscard]] bool IsRefutedBySearch(std::size_t key_index, Micros at);
    // Returns the key's history, with its completed operations last. Sets `open_calls[i]` to the
    // call of element i, for all elements before those.
    [[nodiscard]] std::vector<SearchOperation> HistoryOf(std::size_t key_index,
                                                         std::vector<OpenCall*>& open_calls);
    // Whether a discarded abandoned write could explain a response in `history`.
    [[nodiscard]] static bool MayNeedForgotten(const Key& key,
                                               std::span<const SearchOperation> history);
    void NoteUnchecked(const Key& key, Micros at, const MsgId& reason);

    // Explains why the key's last response is not linearizable.
    [[nodiscard]] static LinearizabilityViolation Explain(const Key& key);

    std::vector<Key> keys_{};  // In order of first use.
    std::map<std::string, std::size_t> key_indexes_{};
    std::map<OperationId, OpenCall> pending_{};
    Sequence sequence_ = 0;
    std::int64_t steps_left_ = kSearchStepsMax;
    std::uint64_t search_count_ = 0;
    std::size_t abandoned_count_ = 0;  // Including the discarded ones.
    LocalizedText why_unchecked_{};
};

}  // namespace raft::sim
