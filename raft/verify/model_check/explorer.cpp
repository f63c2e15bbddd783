// One search slice: expand blocks in parallel, deduplicate per hash shard, enqueue the new states.
#include "raft/verify/model_check/explorer.h"

#include <algorithm>
#include <utility>

namespace raft::verify {

Explorer::Explorer(const sim::Cluster& start, const Bounds& bounds, const SearchTarget& target,
                   std::uint64_t memory_limit, Reductions reductions)
    : space_(start, bounds, target, reductions),
      steps_max_(bounds.max_steps),
      memory_limit_(memory_limit) {
    const std::uint64_t fingerprint = space_.StateFingerprint(space_.initial_state().data());
    visited_[ShardOf(fingerprint)].Add(fingerprint);
    Enqueue(space_.initial_state().data(), {}, {}, 0);
    if (steps_max_ == 0) status_ = Status::kNone;
    if (target.HoldsIn(start)) status_ = Status::kFound;
}

void Explorer::Enqueue(const std::uint32_t* row, const StateSpace::Arrival& arrival, Origin origin,
                       std::uint32_t depth) {
    if (frontier_.empty() || frontier_.back().arrivals.size() == kStatesPerBlock ||
        frontier_.back().depth != depth) {
        if (!frontier_.empty()) frontier_.back().rows.shrink_to_fit();
        frontier_.push_back({depth, state_count()});
        frontier_.back().arrivals.reserve(kStatesPerBlock);
        frontier_.back().rows.reserve(std::size_t{2} * kStatesPerBlock * row[0]);
    }
    Block& block = frontier_.back();
    block.rows.insert(block.rows.end(), row, row + row[0]);
    block.arrivals.push_back(arrival);
    frontier_bytes_ += sizeof(*row) * row[0] + sizeof(arrival);
    origins_.push_back(origin);
}

void Explorer::Begin(Task& task, const Block& block) {
    task.successors.items.clear();
    task.successors.rows_used = 0;
    task.block = &block;
    task.parents.clear();
    for (auto& candidates : task.candidates_by_shard) candidates.clear();
    const std::uint32_t* row = block.rows.data();
    for (std::size_t i = 0; i < block.arrivals.size(); ++i, row += row[0])
        task.parents.push_back({row});
}

// Must be called again after `ResolveMiss` if it reports cache misses.
void Explorer::Expand(Task& task) const {
    const auto& successors = task.successors.items;
    task.successors.cache_misses.clear();
    for (std::size_t i = 0; i < task.parents.size(); ++i) {
        Task::Parent& parent = task.parents[i];
        if (parent.is_expanded) continue;
        parent.successors_begin = static_cast<std::uint32_t>(successors.size());
        parent.is_expanded = space_.Expand(parent.row, task.block->arrivals[i], task.successors);
        parent.successors_end = static_cast<std::uint32_t>(successors.size());
    }
    if (!task.successors.cache_misses.empty()) return;
    std::uint32_t state = task.block->first_state;
    for (const Task::Parent& parent : task.parents) {
        for (std::uint32_t i = parent.successors_begin; i < parent.successors_end; ++i) {
            task.candidates_by_shard[ShardOf(successors[i].fingerprint)].push_back(
                {successors[i].fingerprint, i});
            if (successors[i].is_target && !task.target_origin)
                task.target_origin = {state, i - parent.successors_begin};
        }
        state += 1;
    }
}

void Explorer::Deduplicate(std::size_t shard, std::size_t task_count) {
    auto& visited = visited_[shard];
    for (std::size_t i = 0; i < task_count; ++i) {
        auto& candidates = tasks_[i].candidates_by_shard[shard];
        for (const Task::Candidate& candidate :
             tasks_[std::min(i + 1, task_count - 1)].candidates_by_shard[shard])
            visited.Prefetch(candidate.fingerprint);
        std::erase_if(candidates, [&](const Task::Candidate& candidate) {
            return !visited.Add(candidate.fingerprint);
        });
    }
}

// Enqueues in the order of parents and their moves; move pruning relies on that order.
void Explorer::Collect(const Task& task) {
    std::vector<std::uint8_t> is_new(task.successors.items.size());
    for (const auto& candidates : task.candidates_by_shard) {
        for (const Task::Candidate& candidate : candidates) is_new[candidate.successor_index] = 1;
    }
    const StateSpace::Successors& successors = task.successors;
    std::uint32_t state = task.block->first_state;
    for (const Task::Parent& parent : task.parents) {
        for (std::uint32_t i = parent.successors_begin; i < parent.successors_end; ++i) {
            if (is_new[i] != 0)
                Enqueue(&successors.rows[successors.items[i].row_offset],
                        successors.items[i].arrival, {state, i - parent.successors_begin},
                        depth_ + 1);
        }
        state += 1;
    }
    frontier_bytes_ -=
        std::span(task.block->rows).size_bytes() + std::span(task.block->arrivals).size_bytes();
}

void Explorer::ExpandFrontier(std::size_t block_count, const ForEachTask& for_each) {
    const auto run_tasks = [&](std::size_t count, const std::function<void(std::size_t)>& task) {
        if (for_each) return for_each(count, task);
        for (std::size_t i = 0; i < count; ++i) task(i);
    };
    if (tasks_.size() < block_count) tasks_.resize(block_count);
    run_tasks(block_count, [&](std::size_t i) {
        Begin(tasks_[i], frontier_[i]);
        Expand(tasks_[i]);
    });
    // Resolve cache misses in block order, so that the result does not depend on `block_count`.
    std::size_t completed_tasks = 0;
    for (; completed_tasks < block_count; ++completed_tasks) {
        Task& task = tasks_[completed_tasks];
        if (!task.successors.cache_misses.empty()) Expand(task);
        while (!task.successors.cache_misses.empty()) {
            for (const auto& miss : task.successors.cache_misses) space_.ResolveMiss(miss);
            Expand(task);
        }
        if (task.target_origin) break;
    }
    run_tasks(kHashShardCount, [&](std::size_t shard) { Deduplicate(shard, completed_tasks); });
    for (std::size_t i = 0; i < completed_tasks; ++i) {
        Collect(tasks_[i]);
        frontier_.pop_front();
    }
    if (completed_tasks == block_count) return;
    origins_.push_back(*tasks_[completed_tasks].target_origin);
    status_ = Status::kFound;
}

Explorer::Status Explorer::Work(std::size_t block_count, const ForEachTask& for_each) {
    if (status_ != Status::kSearching) return status_;
    std::size_t blocks_left = 0;
    while (blocks_left < std::min(block_count, frontier_.size()) &&
           frontier_[blocks_left].depth == depth_)
        ++blocks_left;
    max_blocks_per_call_ = std::max(max_blocks_per_call_, blocks_left);
    // On a single thread, small batches keep the successors in the CPU cache.
    constexpr std::size_t kBlocksPerBatch = 4;
    while (blocks_left > 0) {
        const std::size_t batch_size =
            for_each ? blocks_left : std::min(blocks_left, kBlocksPerBatch);
        ExpandFrontier(batch_size, for_each);
        if (status_ == Status::kFound) return status_;
        blocks_left -= batch_size;
    }
    if (!frontier_.empty()) depth_ = frontier_.front().depth;
    if (frontier_.empty() || (steps_max_ != kNoBound && depth_ == steps_max_))
        return status_ = Status::kNone;
    constexpr std::uint32_t kStatesMax = 4'000'000'000;
    if (memory_bytes() > memory_limit_ || state_count() > kStatesMax) status_ = Status::kFull;
    return status_;
}

std::uint64_t Explorer::memory_bytes() const {
    // Adds 10% for allocator overhead.
    std::uint64_t bytes =
        (std::uint64_t{state_count()} * sizeof(Origin) + frontier_bytes_) / 10 * 11 +
        space_.memory_bytes();
    for (const auto& shard : visited_) bytes += shard.bytes();
    // A generous estimate for the successor buffers.
    return bytes + max_blocks_per_call_ * kStatesPerBlock * 2000;
}

std::vector<Move> Explorer::TraceTo(std::uint32_t state) const {
    std::vector<std::uint32_t> choices;
    for (; state != 0; state = origins_[state].parent_state)
        choices.push_back(origins_[state].successor_index);
    std::vector<Move> moves;
    StateSpace::Rows row = space_.initial_state();
    StateSpace::Arrival arrival;
    for (auto choice = choices.rbegin(); choice != choices.rend(); ++choice) {
        StateSpace::Successors successors;
        const bool was_cached = space_.Expand(row.data(), arrival, successors);
        RAFT_CHECK(was_cached);
        arrival = successors.items[*choice].arrival;
        moves.push_back(arrival.move);
        const std::uint32_t* const chosen_row =
            &successors.rows[successors.items[*choice].row_offset];
        row.assign(chosen_row, chosen_row + chosen_row[0]);
    }
    return moves;
}

}  // namespace raft::verify
