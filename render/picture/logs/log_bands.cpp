// Chooses the columns of logs that are too long for a cell per entry. The entries that matter get
// cells, and bands hold the rest, so that every index has a place and nothing has to scroll.
#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>

#include "raft/explain/captions/state_caption.h"
#include "raft/sim/monitors/diagnosis.h"
#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/annotations.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Server;

std::vector<const Server*> ShownServers(const PictureView& view) {
    std::vector<const Server*> servers;
    for (const Slot slot : ShownSlots(view)) servers.push_back(&view.cluster.servers()[slot]);
    return servers;
}

// Returns the last index that no log has an entry for, because all have compacted or omitted it.
Index LastCompactedIndex(const PictureView& view) {
    std::optional<Index> index;
    for (const Server* server : ShownServers(view)) {
        const raft::Log& log = server->node().log();
        if (log.last_index() > 0)
            index = std::min(index.value_or(log.base().index), log.base().index);
    }
    return std::max(index.value_or(0), view.cluster.omitted_entry_count());
}

// Returns the first index at which both logs have entries that differ, or 0. By the Log Matching
// Property, all later ones differ too, so this can be a binary search.
Index FirstConflict(const raft::Log& a, const raft::Log& b) {
    Index first = std::max(a.first_index(), b.first_index());
    Index last = std::min(a.last_index(), b.last_index());
    if (last < first || !AreDifferent(a.At(last), b.At(last))) return 0;
    while (first < last) {
        const Index middle = first + (last - first) / 2;
        if (AreDifferent(a.At(middle), b.At(middle))) {
            last = middle;
        } else {
            first = middle + 1;
        }
    }
    return first;
}

// Appends the first and the last index of `targets`.
void AddEnds(const raft::sim::ScreenTargets& targets, std::vector<Index>& indexes) {
    if (targets.entries.empty()) return;
    const auto [first, last] =
        std::ranges::minmax(targets.entries, {}, [](const auto& entry) { return entry.index; });
    indexes.insert(indexes.end(), {last.index, first.index});
}

// Returns the leader if it replicates entries while time runs, or else null. The newest entries
// then keep their cells, because the caption changes too often for the cells to follow it.
const raft::Node* LeaderOfStream(const PictureView& view) {
    const auto id = view.cluster.leader();
    if (!id || !view.subject.is_playing) return nullptr;
    const raft::Node& leader = view.cluster.server(*id).node();
    return leader.commit_index() < leader.log().last_index() ? &leader : nullptr;
}

// Returns the indexes that the user has selected, and those that a text or a mark refers to.
std::vector<Index> MentionedIndexes(const PictureView& view) {
    std::vector<Index> indexes;
    if (const Target& target = view.input.selected_target;
        target.kind == TargetKind::kEntry && view.IsSelected(target))
        indexes.push_back(target.secondary_id);
    for (const Target& target : view.subject.picked_targets) {
        if (target.kind == TargetKind::kEntry) indexes.push_back(target.secondary_id);
    }
    if (const auto conflict = ConflictOf(view)) indexes.push_back(conflict->index);
    AddEnds(view.subject.highlighted_targets, indexes);
    for (const raft::sim::Annotation* annotation : view.subject.annotations) {
        AddEnds(annotation->targets, indexes);
        AddEnds(annotation->arrow_targets, indexes);
    }
    // Without a sentence for the step, the headline tells the state.
    if (view.subject.step == nullptr || view.subject.step->sentence.empty()) {
        for (const Server* server : ShownServers(view)) {
            if (server->up() && server->node().leading() != nullptr)
                indexes.push_back(
                    raft::explain::StrandedIndex(view.cluster.simulation(), server->node()));
        }
    }
    const raft::explain::IndexRange named = view.subject.named_entries;
    // Entries that are committed behind newer ones would reopen, and fold those in between.
    const raft::Node* const leader = LeaderOfStream(view);
    if (leader == nullptr || named.last > leader->commit_index())
        indexes.insert(indexes.end(), {named.last, named.first});
    return indexes;
}

// Returns the indexes that explain the state of the logs, the most important first. Some may be 0.
std::vector<Index> KeyIndexes(const PictureView& view) {
    std::vector<Index> indexes;
    if (const auto comparison = ComparisonInFocus(view))
        indexes.insert(indexes.end(),
                       {comparison->receiver_log_index, comparison->sender_log_index.value_or(0)});
    const std::vector<const Server*> servers = ShownServers(view);
    // Appends an index for each server, the highest first.
    const auto add = [&](auto index_of) {
        const auto start = std::ssize(indexes);
        for (const Server* server : servers) indexes.push_back(index_of(*server, server->node()));
        std::sort(indexes.begin() + start, indexes.end(), std::greater());
    };
    add([](const Server& server, const raft::Node& node) {
        const Index index = node.configuration_index();
        return server.up() && index > node.commit_index() ? index : 0;
    });
    // The entry that a repair is checking stays a cell between two of its steps.
    add([&](const Server& server, const raft::Node& node) -> Index {
        const raft::Progress* const progress = LeaderProgressOf(view, server.id());
        if (progress == nullptr || progress->state != raft::ProgressState::kProbe) return 0;
        const raft::Log& leader_log = view.cluster.server(*view.cluster.leader()).node().log();
        return FirstConflict(node.log(), leader_log) > 0 ? progress->next_index - 1 : 0;
    });
    const std::set<Index> conflicts = FirstConflicts(view);
    indexes.insert(indexes.end(), conflicts.rbegin(), conflicts.rend());
    add([](const Server& server, const raft::Node& /*node*/) {
        const std::vector<Index>& damaged = server.disk().damaged_indexes();
        return damaged.empty() ? 0 : damaged.front();
    });
    const raft::Node* const leader = LeaderOfStream(view);
    add([&](const Server& server, const raft::Node& node) {
        const bool keeps_up =
            leader != nullptr && AreConnected(view.cluster.simulation(), leader->id(), server.id());
        return server.up() && !keeps_up ? node.log().last_index() : 0;
    });
    return indexes;
}

// Returns the x of the left edge of `index` in `columns`.
float LeftOf(const std::vector<LogColumn>& columns, Index index) {
    return index < columns.front().first_index ? 0 : OffsetIn(columns, index);
}

// Returns whether `column` can join `previous` without moving an entry. `next` follows it.
bool ContinuesBand(const LogColumn& previous, const LogColumn& column, const LogColumn& next) {
    constexpr float kTolerance = 0.05F;
    const float share = static_cast<float>(column.first_index - previous.first_index) /
                        static_cast<float>(next.first_index - previous.first_index);
    return previous.is_band() && column.is_band() &&
           std::abs(std::lerp(previous.left, next.left, share) - column.left) < kTolerance;
}

// Makes each column end where the next one begins.
void CloseGaps(std::vector<LogColumn>& columns) {
    for (std::size_t i = 0; i < columns.size(); ++i)
        columns[i].right = columns[std::min(i + 1, columns.size() - 1)].left;
}

}  // namespace

std::set<Index> FirstConflicts(const PictureView& view) {
    const std::vector<const Server*> servers = ShownServers(view);
    const auto log_end = [](const Server* server) { return server->node().log().last(); };
    const auto most_up_to_date = std::ranges::max_element(servers, {}, log_end);
    std::set<Index> conflicts;
    for (const Server* server : servers)
        conflicts.insert(FirstConflict(server->node().log(), (*most_up_to_date)->node().log()));
    conflicts.erase(0);
    return conflicts;
}

std::set<Index> IndexesForCells(const PictureView& view, Index last, std::size_t count) {
    const Index compacted = LastCompactedIndex(view);
    std::set<Index> cells;
    const auto add = [&](Index index) {
        if (index > compacted && index <= last && cells.size() < count) cells.insert(index);
    };
    std::ranges::for_each(MentionedIndexes(view), add);
    add(last);
    std::ranges::for_each(KeyIndexes(view), add);
    for (Index index = last; index > compacted && cells.size() < count; --index) add(index);
    return cells;
}

std::vector<LogColumn> EqualColumns(Index first, Index count, float pitch) {
    std::vector<LogColumn> columns;
    for (Index i = 0; i <= count; ++i)
        columns.push_back({first + i, static_cast<float>(i) * pitch});
    CloseGaps(columns);
    return columns;
}

std::vector<LogColumn> ColumnsWithBands(const PictureView& view, Index first, Index last,
                                        std::size_t slot_count, float pitch) {
    // The number of cells is fixed, so that a new entry moves no cell to the right.
    const std::set<Index> cells = IndexesForCells(view, last, slot_count - slot_count / 3);
    std::set<Index> starts{first, last + 1};
    for (const Index index : cells) starts.insert({index, index + 1});
    // Logs and snapshots that end at different indexes must end at visibly different places.
    for (const Server* server : ShownServers(view)) {
        const raft::Log& log = server->node().log();
        starts.insert({std::max(log.first_index(), first), std::max(log.last_index() + 1, first)});
    }
    // The bands share their room by length. The longer the logs, the more a short one is favored.
    const auto bonus = static_cast<float>(last + 1 - first - slot_count) / 10;
    const Index compacted = LastCompactedIndex(view);
    std::vector<float> weights;
    for (auto start = starts.begin(); *start <= last; ++start) {
        const auto length = static_cast<float>(*std::next(start) - *start);
        weights.push_back(cells.contains(*start) ? 0 : length + bonus);
    }
    const auto total_weight = [&] { return std::accumulate(weights.begin(), weights.end(), 0.0F); };
    // Only a few indexes stand for a snapshot that all servers have, but it needs room for its
    // name.
    if (first <= compacted) weights.front() = std::max(weights.front(), total_weight() * 0.6F);
    const float width_per_weight =
        static_cast<float>(slot_count - cells.size()) * pitch / total_weight();
    std::vector<LogColumn> columns;
    float x = 0;
    for (const Index start : starts) {
        const bool is_band = start <= last && !cells.contains(start);
        const float width = is_band ? weights[columns.size()] * width_per_weight : pitch;
        columns.push_back({start, x, x, is_band ? 0.0F : 1.0F});
        x += width;
    }
    CloseGaps(columns);
    return columns;
}

std::vector<LogColumn> EaseColumns(const std::vector<LogColumn>& shown,
                                   const std::vector<LogColumn>& target, float remaining_share,
                                   float width) {
    constexpr float kTolerance = 0.25F;
    constexpr float kOpennessTolerance = 0.02F;
    if (shown.empty()) return target;
    std::map<Index, bool> is_start_in_target;
    for (const LogColumn& column : target) is_start_in_target[column.first_index] = true;
    for (const LogColumn& column : shown) {
        if (column.first_index > target.front().first_index &&
            column.first_index < target.back().first_index)
            is_start_in_target.emplace(column.first_index, false);
    }
    // All edges move the same share of their way, and so they keep their order.
    std::vector<LogColumn> columns;
    bool has_arrived = true;
    for (const auto& [index, is_needed] : is_start_in_target) {
        const float to = OffsetIn(target, index);
        // A new column opens in free room, or at the right edge.
        const bool is_new = index >= shown.back().first_index;
        const float from = index > shown.back().first_index ? std::max(shown.back().left, to)
                                                            : LeftOf(shown, index);
        const float to_openness = ColumnHolding(target, index).openness;
        const float from_openness =
            is_new || index < shown.front().first_index ? 0 : ColumnHolding(shown, index).openness;
        float openness = std::lerp(to_openness, from_openness, remaining_share);
        if (std::abs(openness - to_openness) < kOpennessTolerance ||
            index == target.back().first_index)
            openness = to_openness;
        const LogColumn column{index, std::min(std::lerp(to, from, remaining_share), width), 0,
                               openness};
        has_arrived &= std::abs(column.left - to) < kTolerance && openness == to_openness;
        // Otherwise a log that keeps growing would leave ever more edges behind.
        if (columns.size() >= 2 && !is_start_in_target.at(columns.back().first_index) &&
            ContinuesBand(columns[columns.size() - 2], columns.back(), column))
            columns.pop_back();
        columns.push_back(column);
    }
    CloseGaps(columns);
    return has_arrived ? target : columns;
}

}  // namespace render::views
