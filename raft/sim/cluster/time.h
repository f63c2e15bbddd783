// Virtual time: moments, what is still to come, and where in its run a cluster stands.
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

#include "raft/types.h"

namespace raft::sim {

using raft::kMillisecond;
using raft::kSecond;
using raft::kWhole;
using raft::Micros;      // Here also a moment of virtual time, counted from 0.
using raft::Millionths;  // Shares, and rates of clocks: 5 % is 50'000.

// The longest length and the most steps that one command may name: more than any lesson needs, and
// far from where sums of lengths would wrap.
constexpr Micros kLengthMax = 3600 * kSecond;
constexpr std::uint32_t kStepsMax = 100'000;

// A length drawn evenly from [low, high]. Invariant: 0 <= low <= high.
struct Range {
    Micros low = 0;
    Micros high = 0;

    bool operator==(const Range&) const = default;
};

// ---- Where on a branch of history a cluster stands ----
//
// Two places on one way from the beginning are the same if acts, steps, stages and moment are. The
// other fields follow from these; with them the way from one place to a later one can be written
// down as `run`, `step` and `step stage`, without going it.

struct Place {
    std::uint64_t acts = 0;    // Commands done. The cluster leaves that to History.
    std::uint64_t steps = 0;   // Things due that have happened.
    std::uint64_t stages = 0;  // Stages that servers went through.
    Micros at = 0;

    std::uint64_t here = 0;  // Of the steps, those at this very moment.
    std::uint32_t part = 0;  // Stages since the last step.
    bool resting = true;     // No server stands in mid-input.

    bool operator==(const Place& other) const { return (*this <=> other) == 0; }
    // REQUIRES: both lie on one way.
    std::strong_ordering operator<=>(const Place& other) const {
        if (const auto order = acts <=> other.acts; order != 0) return order;
        if (const auto order = steps <=> other.steps; order != 0) return order;
        if (const auto order = stages <=> other.stages; order != 0) return order;
        return at <=> other.at;
    }

    // What a person counts as one thing after the other: acts and steps.
    [[nodiscard]] std::uint64_t moves() const { return acts + steps; }
};

// ---- What is still to come, soonest first ----
//
// Nothing is taken out before its time: what has become void is recognized by its number when it
// comes up, and passed over.

struct Due {
    // As wide as the room that is left: items are moved all the time, and padding slows that.
    enum class Kind : std::uint32_t {
        kMessage,  // `target` is its place in the network, `number` its id.
        kTimer,    // `target` is a server, `number` the generation of its timer.
        kWritten,  // `target` is a server, `number` the generation of the fsync.
        kAsk,      // A request reaches `target`, a server; `number` is the request.
        kReply,    // An answer reaches its client; `target` is its place among the answers.
        kRetry,    // `number` is a request, `target` the attempt that got no answer.
        kLoad,     // The next command of a steady stream; `number` is the stream's generation.
        kCommand,  // "at": `number` is the command's.
    };

    Micros at = 0;
    std::uint64_t order = 0;
    std::uint64_t number = 0;
    std::uint32_t target = 0;
    Kind kind = Kind::kMessage;
};

// How what is due is worked off: with all that it leads to, or with a stop before the first stage.
enum class Stepping : std::uint8_t { kByEvents, kByStages };

class Agenda {
  public:
    Agenda() {
        for (std::size_t i = 0; i < kWindow; ++i) soon_[i].at = std::numeric_limits<Micros>::max();
    }
    void Add(Micros at, Due::Kind kind, std::uint32_t target, std::uint64_t number) {
        last_order_ += 1;
        if (!heap_.empty() && at >= heap_.front().at) {
            return AddToHeap({at, last_order_, number, target, kind});
        }
        Due* const place = MakePlaceFor(at);
        // Field by field: a whole one would be read from memory before its parts have got there.
        place->at = at;
        place->order = last_order_;
        place->number = number;
        place->target = target;
        place->kind = kind;
        if (++end_ > kWindow + kSoonMax) Spill();
    }
    [[nodiscard]] bool empty() const { return end_ == kWindow && heap_.empty(); }
    // REQUIRES: not empty, here and below.
    [[nodiscard]] const Due& next() const {
        return end_ == kWindow ? heap_.front() : soon_[end_ - 1];
    }
    void Pop() {
        if (end_ == kWindow) return PopHeap();
        end_ -= 1;
    }

  private:
    struct Later {
        bool operator()(const Due& a, const Due& b) const {
            return a.at != b.at ? a.at > b.at : a.order > b.order;
        }
    };

    // Moves those aside that come no later.
    Due* MakePlaceFor(Micros at) {
        Due* place = &soon_[end_];
        if ((place - kWindow)->at <= at) {
            for (; (place - 1)->at <= at; --place) *place = *(place - 1);
            return place;
        }
        // Most belong among the next few. No processor can foresee where, so this has no branch:
        // they are counted, and as many are moved as could be there.
        std::size_t sooner = 0;
        for (std::size_t i = 1; i < kWindow; ++i) sooner += (place - i)->at <= at ? 1 : 0;
        place -= sooner;
        for (std::size_t i = kWindow - 1; i > 0; --i) place[i] = place[i - 1];
        return place;
    }
    void AddToHeap(const Due& due) {
        heap_.push_back(due);
        std::push_heap(heap_.begin(), heap_.end(), Later());
    }
    void PopHeap() {
        std::pop_heap(heap_.begin(), heap_.end(), Later());
        heap_.pop_back();
        if (heap_.size() > kSoonMax / 2) return;
        // The crowd is gone.
        std::sort(heap_.begin(), heap_.end(), Later());
        for (const Due& due : heap_) soon_[end_++] = due;
        heap_.clear();
    }
    void Spill() {
        AddToHeap(soon_[kWindow]);
        std::copy(&soon_[kWindow + 1], &soon_[end_], &soon_[kWindow]);
        end_ -= 1;
    }

    // A few are kept sorted faster than in a heap.
    static constexpr std::size_t kSoonMax = 48;
    static constexpr std::size_t kWindow = 8;
    // From kWindow to before end_, the next one last. Before them stand items that are never due,
    // and behind them is room for what MakePlaceFor moves in vain.
    std::array<Due, kWindow + kSoonMax + kWindow> soon_{};
    std::size_t end_ = kWindow;
    std::vector<Due> heap_{};  // All later than those.
    std::uint64_t last_order_ = 0;
};

}  // namespace raft::sim
