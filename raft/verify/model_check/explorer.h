// Breadth-first search through all runs of a small cluster: the first that is found is a shortest.
//
// Of a state that was met only its fingerprint and its parent are kept, as in TLC. The work is done
// in pieces, whose tasks the caller may give to threads; what is found depends on neither.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <variant>
#include <vector>

#include "raft/verify/model_check/state_space.h"

namespace raft::sim {

// Calls `task` with every number below `count`, in any order or at the same time, and waits.
using ForEachTask =
    std::function<void(std::size_t count, const std::function<void(std::size_t)>& task)>;

// One of several searches that never talk. All begin alike; from the first depth with enough states
// each follows only its part of them. Runs meet again, so many states are in several shards.
struct SearchShard {
    std::uint64_t number = 0;  // Below `count`.
    std::uint64_t count = 1;
};

class Explorer {
  public:
    enum class Status : std::uint8_t {
        kSearching,
        kFound,
        kNone,  // Every run within the bounds was tried.
        kFull,  // The memory is used up.
    };

    // `memory` is in bytes, counted after each piece. REQUIRES: as for StateSpace, and no bound is
    // above the `most` of its row.
    Explorer(const Cluster& start, const Bounds& bounds, const Sought& sought, std::uint64_t memory,
             Reductions reductions = {}, SearchShard part = {});

    // One piece: this many blocks of 256 states.
    Status Work(std::size_t blocks, const ForEachTask& for_each = nullptr);

    [[nodiscard]] Status status() const { return status_; }
    // The distinct ones met so far. They are numbered from 0, the nearest first.
    [[nodiscard]] std::uint32_t states() const {
        return static_cast<std::uint32_t>(origins_.size());
    }
    // Every run of up to this many steps has been tried in vain.
    [[nodiscard]] std::uint32_t depth() const { return depth_; }
    [[nodiscard]] std::uint64_t bytes() const;
    // A shortest run to that state. What was found is the last one.
    [[nodiscard]] std::vector<Move> WayTo(std::uint32_t state) const;
    [[nodiscard]] const StateSpace& space() const { return space_; }

  private:
    static constexpr std::size_t kShards = 32;
    static constexpr std::uint32_t kBlockStates = 256;

    struct Origin {
        std::uint32_t parent = 0;
        std::uint32_t choice = 0;  // Which of its successors.
    };
    // States of one depth that wait, with numbers from `first` on.
    struct Block {
        std::uint32_t depth = 0;
        std::uint32_t first = 0;
        std::vector<StateSpace::Arrival> arrivals{};
        StateSpace::Rows rows{};
    };
    // The work on one block.
    struct Task {
        // Its successors are those from `first` to before `last`, once it is `done`.
        struct Parent {
            const std::uint32_t* row = nullptr;
            std::uint32_t first = 0;
            std::uint32_t last = 0;
            bool done = false;
        };
        struct Candidate {
            std::uint64_t print = 0;
            std::uint32_t successor = 0;
        };
        const Block* block = nullptr;
        std::vector<Parent> parents{};
        StateSpace::Successors successors{};
        std::array<std::vector<Candidate>, kShards> by_shard{};  // After Sift, the new ones.
        std::optional<Origin> found{};
    };

    static std::size_t ShardOf(std::uint64_t print) {
        return static_cast<std::size_t>(print >> 56U) % kShards;
    }
    // The first that wait. REQUIRES: they are of one depth.
    void WorkOff(std::size_t blocks, const ForEachTask& for_each);
    static void Begin(Task& task, const Block& block);
    void Expand(Task& task) const;
    void Sift(std::size_t shard, std::size_t tasks);
    void Collect(const Task& task);
    void KeepOwnPart();
    void Enqueue(const std::uint32_t* row, const StateSpace::Arrival& arrival, Origin origin,
                 std::uint32_t depth);

    StateSpace space_;
    std::uint32_t steps_max_;
    std::uint64_t memory_;
    SearchShard part_;  // One of one, once the rest has been left to others.
    Status status_ = Status::kSearching;
    std::uint32_t depth_ = 0;
    std::array<PrintTable<std::monostate>, kShards> met_{};
    std::deque<Origin> origins_{};
    std::deque<Block> waiting_{};
    std::uint64_t waiting_bytes_ = 0;
    std::vector<Task> tasks_{};
    std::size_t most_blocks_ = 0;  // Of one piece.
};

}  // namespace raft::sim
