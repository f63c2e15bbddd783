// One search slice: expand blocks in parallel, deduplicate per hash shard, enqueue the new states.
#include "raft/verify/model_check/explorer.h"

#include <algorithm>
#include <utility>

namespace raft::verify {

// Sharding disables move pruning: the other order may pass through a state of another shard.
static Reductions ReductionsFor(SearchShard part, Reductions reductions) {
    reductions.prune_commuting = reductions.prune_commuting && part.count == 1;
    return reductions;
}

Explorer::Explorer(const sim::Cluster& start, const Bounds& bounds, const SearchTarget& sought,
                   std::uint64_t memory, Reductions reductions, SearchShard part)
    : space_(start, bounds, sought, ReductionsFor(part, reductions)),
      steps_max_(bounds.steps),
      memory_(memory),
      part_(part) {
    const std::uint64_t fingerprint = space_.StateFingerprint(space_.first().data());
    visited_[ShardOf(fingerprint)].Add(fingerprint);
    Enqueue(space_.first().data(), {}, {}, 0);
    if (steps_max_ == 0) status_ = Status::kNone;
    if (sought.HoldsIn(start)) status_ = Status::kFound;
}

void Explorer::Enqueue(const std::uint32_t* row, const StateSpace::Arrival& arrival, Origin origin,
                       std::uint32_t depth) {
    if (waiting_.empty() || waiting_.back().arrivals.size() == kBlockStates ||
        waiting_.back().depth != depth) {
        if (!waiting_.empty()) waiting_.back().rows.shrink_to_fit();
        waiting_.push_back({depth, states()});
        waiting_.back().arrivals.reserve(kBlockStates);
        waiting_.back().rows.reserve(std::size_t{2} * kBlockStates * row[0]);
    }
    Block& block = waiting_.back();
    block.rows.insert(block.rows.end(), row, row + row[0]);
    block.arrivals.push_back(arrival);
    waiting_bytes_ += sizeof(*row) * row[0] + sizeof(arrival);
    origins_.push_back(origin);
}

void Explorer::Begin(Task& task, const Block& block) {
    task.successors.all.clear();
    task.successors.used = 0;
    task.block = &block;
    task.parents.clear();
    for (auto& candidates : task.by_shard) candidates.clear();
    const std::uint32_t* row = block.rows.data();
    for (std::size_t i = 0; i < block.arrivals.size(); ++i, row += row[0])
        task.parents.push_back({row});
}

// Must be called again after `ResolveMiss` if it reports cache misses.
void Explorer::Expand(Task& task) const {
    const auto& all = task.successors.all;
    task.successors.unknown.clear();
    for (std::size_t i = 0; i < task.parents.size(); ++i) {
        Task::Parent& parent = task.parents[i];
        if (parent.done) continue;
        parent.first = static_cast<std::uint32_t>(all.size());
        parent.done = space_.Expand(parent.row, task.block->arrivals[i], task.successors);
        parent.last = static_cast<std::uint32_t>(all.size());
    }
    if (!task.successors.unknown.empty()) return;
    std::uint32_t state = task.block->first;
    for (const Task::Parent& parent : task.parents) {
        for (std::uint32_t i = parent.first; i < parent.last; ++i) {
            task.by_shard[ShardOf(all[i].fingerprint)].push_back({all[i].fingerprint, i});
            if (all[i].sought && !task.found) task.found = {state, i - parent.first};
        }
        state += 1;
    }
}

void Explorer::Deduplicate(std::size_t shard, std::size_t tasks) {
    auto& met = visited_[shard];
    for (std::size_t i = 0; i < tasks; ++i) {
        auto& candidates = tasks_[i].by_shard[shard];
        for (const Task::Candidate& one : tasks_[std::min(i + 1, tasks - 1)].by_shard[shard])
            met.Prefetch(one.fingerprint);
        std::erase_if(candidates,
                      [&](const Task::Candidate& one) { return !met.Add(one.fingerprint); });
    }
}

// Enqueues in the order of parents and their moves; move pruning relies on that order.
void Explorer::Collect(const Task& task) {
    std::vector<std::uint8_t> fresh(task.successors.all.size());
    for (const auto& candidates : task.by_shard) {
        for (const Task::Candidate& one : candidates) fresh[one.successor] = 1;
    }
    const StateSpace::Successors& next = task.successors;
    std::uint32_t state = task.block->first;
    for (const Task::Parent& parent : task.parents) {
        for (std::uint32_t i = parent.first; i < parent.last; ++i) {
            if (fresh[i] != 0)
                Enqueue(&next.rows[next.all[i].row], next.all[i].arrival, {state, i - parent.first},
                        depth_ + 1);
        }
        state += 1;
    }
    waiting_bytes_ -=
        std::span(task.block->rows).size_bytes() + std::span(task.block->arrivals).size_bytes();
}

// Each shard keeps a contiguous range, because adjacent states share the most successors.
void Explorer::KeepOwnShard() {
    if (part_.count == 1 || waiting_.size() / 2 < part_.count) return;
    std::deque<Block> all = std::exchange(waiting_, {});
    waiting_bytes_ = 0;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (i * part_.count / all.size() != part_.number) continue;
        waiting_bytes_ +=
            std::span(all[i].rows).size_bytes() + std::span(all[i].arrivals).size_bytes();
        waiting_.push_back(std::move(all[i]));
    }
    part_ = {};
}

void Explorer::ExpandFrontier(std::size_t blocks, const ForEachTask& for_each) {
    const auto each = [&](std::size_t count, const std::function<void(std::size_t)>& task) {
        if (for_each) return for_each(count, task);
        for (std::size_t i = 0; i < count; ++i) task(i);
    };
    if (tasks_.size() < blocks) tasks_.resize(blocks);
    each(blocks, [&](std::size_t i) {
        Begin(tasks_[i], waiting_[i]);
        Expand(tasks_[i]);
    });
    // Resolve cache misses in block order, so that the result does not depend on `blocks`.
    std::size_t done = 0;
    for (; done < blocks; ++done) {
        Task& task = tasks_[done];
        if (!task.successors.unknown.empty()) Expand(task);
        while (!task.successors.unknown.empty()) {
            for (const auto& unknown : task.successors.unknown) space_.ResolveMiss(unknown);
            Expand(task);
        }
        if (task.found) break;
    }
    each(kShards, [&](std::size_t shard) { Deduplicate(shard, done); });
    for (std::size_t i = 0; i < done; ++i) {
        Collect(tasks_[i]);
        waiting_.pop_front();
    }
    if (done == blocks) return;
    origins_.push_back(*tasks_[done].found);
    status_ = Status::kFound;
}

Explorer::Status Explorer::Work(std::size_t blocks, const ForEachTask& for_each) {
    if (status_ != Status::kSearching) return status_;
    std::size_t left = 0;
    while (left < std::min(blocks, waiting_.size()) && waiting_[left].depth == depth_) ++left;
    most_blocks_ = std::max(most_blocks_, left);
    // On a single thread, small batches keep the successors in the CPU cache.
    constexpr std::size_t kFew = 4;
    while (left > 0) {
        const std::size_t now = for_each ? left : std::min(left, kFew);
        ExpandFrontier(now, for_each);
        if (status_ == Status::kFound) return status_;
        left -= now;
    }
    if (!waiting_.empty() && waiting_.front().depth != depth_) {
        depth_ = waiting_.front().depth;
        KeepOwnShard();
    }
    if (waiting_.empty() || (steps_max_ != kNoBound && depth_ == steps_max_))
        return status_ = Status::kNone;
    constexpr std::uint32_t kStatesMax = 4'000'000'000;
    if (bytes() > memory_ || states() > kStatesMax) status_ = Status::kFull;
    return status_;
}

std::uint64_t Explorer::bytes() const {
    // Adds 10% for allocator overhead.
    std::uint64_t bytes =
        (std::uint64_t{states()} * sizeof(Origin) + waiting_bytes_) / 10 * 11 + space_.bytes();
    for (const auto& shard : visited_) bytes += shard.bytes();
    // A generous estimate for the successor buffers.
    return bytes + most_blocks_ * kBlockStates * 2000;
}

std::vector<Move> Explorer::TraceTo(std::uint32_t state) const {
    std::vector<std::uint32_t> choices;
    for (; state != 0; state = origins_[state].parent) choices.push_back(origins_[state].choice);
    std::vector<Move> way;
    StateSpace::Rows row = space_.first();
    StateSpace::Arrival arrival;
    for (auto choice = choices.rbegin(); choice != choices.rend(); ++choice) {
        StateSpace::Successors next;
        const bool known = space_.Expand(row.data(), arrival, next);
        RAFT_CHECK(known);
        arrival = next.all[*choice].arrival;
        way.push_back(arrival.move);
        const std::uint32_t* const chosen = &next.rows[next.all[*choice].row];
        row.assign(chosen, chosen + chosen[0]);
    }
    return way;
}

}  // namespace raft::verify
