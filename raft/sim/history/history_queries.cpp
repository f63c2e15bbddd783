// Cause chains, indexed paths and branch comparison.

#include "raft/sim/history/history_queries.h"

#include <optional>
#include <string>

#include "raft/sim/script/token_reader.h"

namespace raft::sim {

// ---- Step units ----

// ---- Cause chains ----

namespace {

// A chain of at most this many events keeps its bookkeeping events.
constexpr std::size_t kShortChainMax = 6;

bool EndsFlight(const IndexedEvent& event) {
    return event.digest.kind == DigestKind::kDelivered || event.digest.kind == DigestKind::kLost;
}

// Whether the event adds little to an explanation: disk writes, timer resets, log changes, applies.
bool IsBookkeeping(const IndexedEvent& event) {
    switch (event.digest.kind) {
        case DigestKind::kOther:
        case DigestKind::kApplied:
        case DigestKind::kLog:
            return true;
        default:
            return false;
    }
}

// Merges each message's arrival and sending into one step, except that the direct cause of the
// chain's first event stays separate.
std::vector<WhyStep> JoinMessages(const std::vector<IndexedEvent>& chain) {
    std::vector<WhyStep> steps;
    for (const IndexedEvent& event : chain) {
        const bool is_matching_send = steps.size() > 1 && event.digest.kind == DigestKind::kSent &&
                                      EndsFlight(steps.back().event) &&
                                      steps.back().event.send_event == event.id;
        if (is_matching_send) {
            steps.back().send_event = event.id;
            steps.back().sent_at = event.at;
        } else {
            steps.push_back({.event = event});
        }
    }
    return steps;
}

}  // namespace

std::vector<IndexedEvent> CauseChainOf(History& history, BranchId branch, EventId event) {
    std::vector<IndexedEvent> chain;
    while (event != 0) {
        const std::optional<IndexedEvent> indexed = history.FindIndexed(branch, event);
        if (!indexed.has_value()) break;
        chain.push_back(*indexed);
        event = indexed->cause;
    }
    return chain;
}

CondensedChain CondenseChain(const std::vector<IndexedEvent>& chain, std::size_t head_count,
                             std::size_t tail_count) {
    CondensedChain condensed;
    std::vector<WhyStep> steps = JoinMessages(chain);
    const bool is_long = chain.size() > kShortChainMax;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const bool keep = i < 2 || i + 1 == steps.size() || !IsBookkeeping(steps[i].event);
        if (keep || !is_long) condensed.steps.push_back(steps[i]);
    }
    if (condensed.steps.size() <= head_count + tail_count) return condensed;
    condensed.omitted_count = condensed.steps.size() - head_count - tail_count;
    const auto from = condensed.steps.begin() + static_cast<std::ptrdiff_t>(head_count);
    condensed.steps.erase(from, from + static_cast<std::ptrdiff_t>(condensed.omitted_count));
    return condensed;
}

// ---- IndexedPath ----

IndexedPath::IndexedPath(const History& history, BranchId branch) {
    for (const BranchId ancestor : history.PathTo(branch)) {
        const EventIndex& event_index = history.branches()[ancestor].event_index;
        segments_.push_back({.branch = ancestor,
                             .event_index = &event_index,
                             .first_event = event_index.first_event(),
                             .last_event = std::min(event_index.last_event(),
                                                    history.LastEventOn(ancestor, branch)),
                             .end_time = history.EndPositionOn(ancestor, branch).at});
    }
}

// ---- DigestReader ----

DigestReader::Found DigestReader::Find(EventId id) const {
    for (auto segment = path_.segments().rbegin(); segment != path_.segments().rend(); ++segment) {
        if (id < segment->first_event || id > segment->last_event) continue;
        const auto& blocks = segment->event_index->blocks();
        // Nearly all blocks are full, so try to compute the block number before searching.
        std::size_t block_index = (id - segment->first_event) / EventIndex::kEventsPerBlock;
        const bool guessed_right =
            block_index < blocks.size() && blocks[block_index].first_event <= id &&
            id < blocks[block_index].first_event + blocks[block_index].event_count;
        if (!guessed_right) block_index = segment->event_index->BlockOf(id);
        const EventIndex::Block& block = blocks[block_index];
        if (block.digests.empty()) history_.LoadDigests(segment->branch, block_index);
        const EventDigest& digest = block.digests[id - block.first_event];
        return {block.start_time + digest.time_offset, digest};
    }
    return {};
}

EventId DigestReader::LastEventUntil(Micros at) const {
    for (auto segment = path_.segments().rbegin(); segment != path_.segments().rend(); ++segment) {
        const EventIndex& event_index = *segment->event_index;
        const EventId bound = std::min(event_index.LastEventUntil(at), segment->last_event);
        if (bound < segment->first_event) continue;
        // The index knows only the right block until that has its digests.
        history_.LoadDigests(segment->branch, event_index.BlockOf(bound));
        return std::min(event_index.LastEventUntil(at), bound);
    }
    return 0;
}

// ---- Comparing two branches ----

namespace {

// Returns the action with the 0-based index `action_index` on the path to `branch`.
std::optional<HistoryAction> ActionOn(const History& history, BranchId branch,
                                      std::uint64_t action_index) {
    for (const BranchId ancestor : history.PathTo(branch)) {
        const std::vector<HistoryAction>& actions = history.branches()[ancestor].actions;
        const auto action = std::find_if(
            actions.begin(), actions.end(),
            [&](const HistoryAction& one) { return one.position.action_count == action_index; });
        const bool on_path =
            action != actions.end() && action->position < history.EndPositionOn(ancestor, branch);
        if (on_path) return *action;
    }
    return std::nullopt;
}

bool SameLife(const Server& left, const Server& right) {
    if (left.up() != right.up() || left.paused() != right.paused()) return false;
    if (!left.up()) return true;
    const bool left_is_learner = left.node().configuration().IsLearner(left.id());
    const bool right_is_learner = right.node().configuration().IsLearner(right.id());
    return left.node().role() == right.node().role() && left_is_learner == right_is_learner;
}

ServerDiff Difference(NodeId id, const Server* left, const Server* right) {
    ServerDiff diff{.id = id, .left = left, .right = right};
    const bool exists_in_both = left != nullptr && right != nullptr;
    diff.role_differs = !exists_in_both || !SameLife(*left, *right);
    if (!exists_in_both) return diff;
    diff.term_differs = left->node().current_term() != right->node().current_term();
    diff.commit_differs = left->node().commit_index() != right->node().commit_index();
    diff.first_differing_index = LogsDifferFrom(left->node().log(), right->node().log());
    return diff;
}

}  // namespace

Divergence DivergenceOf(const History& history, BranchId left, BranchId right) {
    const std::vector<BranchId> left_path = history.PathTo(left);
    const std::vector<BranchId> right_path = history.PathTo(right);
    const auto [left_rest, right_rest] =
        std::mismatch(left_path.begin(), left_path.end(), right_path.begin(), right_path.end());
    Divergence divergence;
    divergence.branch = *(left_rest - 1);
    divergence.position = std::min(history.EndPositionOn(divergence.branch, left),
                                   history.EndPositionOn(divergence.branch, right));
    if (left == right) return divergence;
    const auto actions_on = [&](BranchId branch) {
        constexpr std::size_t kActionsMax = 20;
        std::vector<HistoryAction> actions;
        while (actions.size() < kActionsMax) {
            const auto action =
                ActionOn(history, branch, divergence.position.action_count + actions.size());
            if (!action) break;
            actions.push_back(*action);
        }
        return actions;
    };
    divergence.left_actions = actions_on(left);
    divergence.right_actions = actions_on(right);
    return divergence;
}

Index LogsDifferFrom(const Log& left, const Log& right) {
    // Compacted entries cannot be compared, except for the term of the last one.
    const Index base = std::max(left.base().index, right.base().index);
    const Index last = std::min(left.last_index(), right.last_index());
    if (base <= last && left.TermAt(base) != right.TermAt(base)) return base;
    for (Index index = base + 1; index <= last; ++index) {
        const Entry& left_entry = left.At(index);
        const Entry& right_entry = right.At(index);
        if (left_entry.term != right_entry.term || !SameContent(left_entry, right_entry))
            return index;
    }
    return left.last_index() == right.last_index() ? 0 : last + 1;
}

std::vector<ServerDiff> Differences(const Cluster& left, const Cluster& right) {
    std::vector<ServerDiff> differences;
    const std::size_t count = std::max(left.servers().size(), right.servers().size());
    for (std::size_t i = 0; i < count; ++i) {
        const auto id = static_cast<NodeId>(i + 1);
        differences.push_back(Difference(id, left.Has(id) ? &left.server(id) : nullptr,
                                         right.Has(id) ? &right.server(id) : nullptr));
    }
    return differences;
}

// ---- Parsing query arguments ----

BranchPair ReadBranchPair(TokenReader& reader, const History& history) {
    std::vector<BranchId> branch_ids;
    do {
        const std::size_t at = reader.Offset();
        const std::string name = reader.TakeName(_("a branch name"));
        const auto branch = history.Find(name);
        if (!branch) {
            reader.Fail(at,
                        FormatText(_("there is no branch named {name}; type branches to list them"),
                                   {{"name", QuoteIfNeeded(name)}}),
                        SyntaxError::Code::kUnknown);
            return {};
        }
        branch_ids.push_back(*branch);
    } while (branch_ids.size() < 2 && !reader.AtEnd());
    reader.TakeEnd();
    if (branch_ids.size() == 1) branch_ids.insert(branch_ids.begin(), history.branch());
    return {branch_ids[0], branch_ids[1]};
}

EventId ReadEvent(TokenReader& reader, History& history) {
    const std::size_t at = reader.Offset();
    const EventId event = ReadNumber(reader, _("an event number"));
    reader.TakeEnd();
    if (!reader.failed() && !history.FindIndexed(history.branch(), event)) {
        reader.Fail(at,
                    FormatText(_("there is no event {event} on this branch"), {{"event", event}}),
                    SyntaxError::Code::kUnknown);
    }
    return event;
}

}  // namespace raft::sim
