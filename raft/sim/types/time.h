// Virtual time: duration ranges, positions within a run, and the event queue.
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "raft/protocol/types.h"

namespace raft::sim {

using raft::kMillisecond;
using raft::kRatioOne;
using raft::kSecond;
using raft::Micros;           // Also used for virtual timestamps, counted from 0.
using raft::PartsPerMillion;  // Fractions and clock rates, in parts per million: 5% is 50'000.

// The longest duration and the most steps that one command may specify. Both are more than any
// lesson needs, and small enough that sums cannot overflow.
constexpr Micros kMaxDuration = 3600 * kSecond;
constexpr std::uint32_t kStepsPerCommandMax = 100'000;

// A range [low, high] from which durations are drawn uniformly. Invariant: 0 <= low <= high.
struct Range {
    Micros low = 0;
    Micros high = 0;

    bool operator==(const Range&) const = default;
};

// How far a run has progressed along one branch of the history.
//
// Two positions on the same path are equal if `action_count`, `step_count`, `stage_count` and `at`
// are. The other fields follow from these. They let the path from one position to a later one be
// written as `run`, `step` and `step stage` commands without simulating it.

struct Position {
    std::uint64_t action_count = 0;  // Actions executed; counted by `History`, not by the cluster.
    std::uint64_t step_count = 0;    // Event queue items processed.
    std::uint64_t stage_count = 0;   // Server stages run.
    Micros at = 0;

    // How many of `step_count` happened exactly at time `at`.
    std::uint64_t steps_at_current_time = 0;
    std::uint32_t stages_since_step = 0;  // Stages run since the last step.
    bool is_quiescent = true;             // No server is in the middle of an input.

    bool operator==(const Position& other) const { return (*this <=> other) == 0; }
    // REQUIRES: both positions are on the same path.
    std::strong_ordering operator<=>(const Position& other) const {
        if (const auto order = action_count <=> other.action_count; order != 0) return order;
        if (const auto order = step_count <=> other.step_count; order != 0) return order;
        if (const auto order = stage_count <=> other.stage_count; order != 0) return order;
        return at <=> other.at;
    }

    // The number of moves, as the user steps through them. A move is an action or a step.
    [[nodiscard]] std::uint64_t move_count() const { return action_count + step_count; }
};

// An item of the event queue. Items are never cancelled: a stale one is recognized by its
// `argument` and skipped when it reaches the head.

struct QueueItem {
    // 32 bits wide to avoid padding, which would slow down the frequent copying of items.
    enum class Kind : std::uint32_t {
        kMessage,  // `target` is its network slot, `argument` its id.
        kTimer,    // `target` is a server, `argument` the generation of its timer.
        kWritten,  // `target` is a server, `argument` the generation of the fsync.
        kSend,     // The server `target` sends the messages that it has postponed.
        kClient,   // A `ClientMessage` arrives; `target` is its slot, `argument` its id.
        kRetry,    // `argument` is a request, `target` the attempt that timed out.
        kLoad,     // A tick of the load generator; `argument` is its generation.
        kCommand,  // A command scheduled with `at`; `argument` identifies it.
        // The next write, and the next fault or repair, of `FaultGenerator`. `argument` is its
        // generation.
        kRandomWrite,
        kRandomFault,
    };

    Micros at = 0;
    std::uint64_t sequence_number = 0;
    std::uint64_t argument = 0;
    std::uint32_t target = 0;
    Kind kind = Kind::kMessage;
};

// Whether a queue item is handled with all the stages it triggers, or stops before the first stage.
enum class Stepping : std::uint8_t { kByEvents, kByStages };

// The simulation's priority queue. Items are ordered by time, then by insertion, which makes runs
// deterministic. The earliest are kept in a small sorted array, the rest in a heap.
class EventQueue {
  public:
    EventQueue() {
        for (std::size_t i = 0; i < kShiftWindowSize; ++i)
            sorted_[i].at = std::numeric_limits<Micros>::max();
    }
    void Add(Micros at, QueueItem::Kind kind, std::uint32_t target, std::uint64_t argument) {
        last_sequence_number_ += 1;
        if (!heap_.empty() && at >= heap_.front().at) {
            return AddToHeap({at, last_sequence_number_, argument, target, kind});
        }
        QueueItem* const position = OpenGapFor(at);
        // Assign field by field: copying a freshly built struct would stall on store forwarding.
        position->at = at;
        position->sequence_number = last_sequence_number_;
        position->argument = argument;
        position->target = target;
        position->kind = kind;
        if (++end_ > kShiftWindowSize + kSortedItemsMax) Spill();
    }
    [[nodiscard]] bool empty() const { return end_ == kShiftWindowSize && heap_.empty(); }
    [[nodiscard]] std::size_t size() const { return end_ - kShiftWindowSize + heap_.size(); }
    // REQUIRES (here and in `Pop`): not `empty()`.
    [[nodiscard]] const QueueItem& next() const {
        return end_ == kShiftWindowSize ? heap_.front() : sorted_[end_ - 1];
    }
    void Pop() {
        if (end_ == kShiftWindowSize) return PopHeap();
        end_ -= 1;
    }

  private:
    struct Later {
        bool operator()(const QueueItem& a, const QueueItem& b) const {
            return a.at != b.at ? a.at > b.at : a.sequence_number > b.sequence_number;
        }
    };

    // Shifts the items due at or before `at` up by one, and returns the gap.
    QueueItem* OpenGapFor(Micros at) {
        QueueItem* position = &sorted_[end_];
        if ((position - kShiftWindowSize)->at <= at) {
            for (; (position - 1)->at <= at; --position) *position = *(position - 1);
            return position;
        }
        // Most items belong among the next few, at an unpredictable index. To avoid branch
        // mispredictions, count the earlier items and always shift a whole window.
        std::size_t earlier_count = 0;
        for (std::size_t i = 1; i < kShiftWindowSize; ++i)
            earlier_count += (position - i)->at <= at ? 1 : 0;
        position -= earlier_count;
        for (std::size_t i = kShiftWindowSize - 1; i > 0; --i) position[i] = position[i - 1];
        return position;
    }
    void AddToHeap(const QueueItem& item) {
        heap_.push_back(item);
        std::push_heap(heap_.begin(), heap_.end(), Later());
    }
    void PopHeap() {
        std::pop_heap(heap_.begin(), heap_.end(), Later());
        heap_.pop_back();
        if (heap_.size() > kSortedItemsMax / 2) return;
        // Few items are left: move them back to the sorted array.
        std::sort(heap_.begin(), heap_.end(), Later());
        for (const QueueItem& item : heap_) sorted_[end_++] = item;
        heap_.clear();
    }
    void Spill() {
        AddToHeap(sorted_[kShiftWindowSize]);
        std::copy(&sorted_[kShiftWindowSize + 1], &sorted_[end_], &sorted_[kShiftWindowSize]);
        end_ -= 1;
    }

    // For few items, a sorted array is faster than a heap.
    static constexpr std::size_t kSortedItemsMax = 48;
    static constexpr std::size_t kShiftWindowSize = 8;
    // Items occupy [kShiftWindowSize, end_), the earliest last. Sentinels that are never due
    // precede them; the space after them absorbs the extra items that `OpenGapFor` shifts.
    std::array<QueueItem, kShiftWindowSize + kSortedItemsMax + kShiftWindowSize> sorted_{};
    std::size_t end_ = kShiftWindowSize;
    std::vector<QueueItem> heap_{};  // All come after the items in `sorted_`.
    std::uint64_t last_sequence_number_ = 0;
};

}  // namespace raft::sim
