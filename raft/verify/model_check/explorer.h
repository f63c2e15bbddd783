// The model checker's breadth-first search, which finds a shortest trace to the target.
//
// As in TLC, only the fingerprint and the parent of a visited state are stored. The search is
// incremental and can use several threads; its result does not depend on the slicing or the
// threads.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <variant>
#include <vector>

#include "raft/base/for_each_task.h"
#include "raft/verify/model_check/state_space.h"

namespace raft::verify {

class Explorer {
  public:
    // The state of the search; unrelated to the error type `sim::Status`.
    enum class Status : std::uint8_t {
        kSearching,
        kFound,
        kNone,  // The bounded state space is exhausted, and the target was not reached.
        kFull,  // The memory limit was reached.
    };

    // `memory_limit` is a limit in bytes, checked after each call of `Work`. REQUIRES: as for
    // `StateSpace`, and no bound exceeds the maximum in `BoundSpecs()`.
    Explorer(const sim::Cluster& start, const Bounds& bounds, const SearchTarget& target,
             std::uint64_t memory_limit, Reductions reductions = {});

    // Expands up to `block_count` blocks of 256 frontier states, and returns the new status.
    Status Work(std::size_t block_count, const ForEachTask& for_each = nullptr);

    [[nodiscard]] Status status() const { return status_; }
    // The number of distinct states visited. States are numbered from 0 in breadth-first order.
    [[nodiscard]] std::uint32_t state_count() const {
        return static_cast<std::uint32_t>(origins_.size());
    }
    // No trace of up to this many steps reaches the target.
    [[nodiscard]] std::uint32_t depth() const { return depth_; }
    [[nodiscard]] std::uint64_t memory_bytes() const;
    // Returns a shortest trace to `state`. After `kFound`, the target is state `state_count() - 1`.
    [[nodiscard]] std::vector<Move> TraceTo(std::uint32_t state) const;
    [[nodiscard]] const StateSpace& state_space() const { return space_; }

  private:
    static constexpr std::size_t kHashShardCount = 32;
    static constexpr std::uint32_t kStatesPerBlock = 256;

    struct Origin {
        std::uint32_t parent_state = 0;
        std::uint32_t successor_index = 0;  // Index among the parent's successors.
    };
    // Frontier states of one depth, numbered consecutively from `first_state`.
    struct Block {
        std::uint32_t depth = 0;
        std::uint32_t first_state = 0;
        std::vector<StateSpace::Arrival> arrivals{};
        StateSpace::Rows rows{};
    };
    // The expansion of one block.
    struct Task {
        // Once `is_expanded` is set, the parent's successors have the indexes [`successors_begin`,
        // `successors_end`).
        struct Parent {
            const std::uint32_t* row = nullptr;
            std::uint32_t successors_begin = 0;
            std::uint32_t successors_end = 0;
            bool is_expanded = false;
        };
        struct Candidate {
            std::uint64_t fingerprint = 0;
            std::uint32_t successor_index = 0;
        };
        const Block* block = nullptr;
        std::vector<Parent> parents{};
        StateSpace::Successors successors{};
        // After `Deduplicate`: only unvisited ones.
        std::array<std::vector<Candidate>, kHashShardCount> candidates_by_shard{};
        std::optional<Origin> target_origin{};
    };

    static std::size_t ShardOf(std::uint64_t fingerprint) {
        return static_cast<std::size_t>(fingerprint >> 56U) % kHashShardCount;
    }
    // Expands the first `block_count` blocks of the frontier. REQUIRES: they have the same depth.
    void ExpandFrontier(std::size_t block_count, const ForEachTask& for_each);
    static void Begin(Task& task, const Block& block);
    void Expand(Task& task) const;
    // Drops the candidates that were already visited, and marks the others as visited.
    void Deduplicate(std::size_t shard, std::size_t task_count);
    void Collect(const Task& task);  // Enqueues the task's unvisited successors.
    void Enqueue(const std::uint32_t* row, const StateSpace::Arrival& arrival, Origin origin,
                 std::uint32_t depth);

    StateSpace space_;
    std::uint32_t steps_max_;
    std::uint64_t memory_limit_;
    Status status_ = Status::kSearching;
    std::uint32_t depth_ = 0;
    std::array<FingerprintTable<std::monostate>, kHashShardCount> visited_{};
    std::deque<Origin> origins_{};
    std::deque<Block> frontier_{};
    std::uint64_t frontier_bytes_ = 0;
    std::vector<Task> tasks_{};
    std::size_t max_blocks_per_call_ = 0;  // The most blocks expanded by one call of `Work`.
};

}  // namespace raft::verify
