// Compares a goal's table with what is committed, and with the entries that can still be written.

#include "raft/course/challenges/out_of_reach.h"

#include <algorithm>
#include <variant>

#include "raft/base/text.h"
#include "raft/sim/script/command_table.h"

namespace raft::course {

namespace {

// The commands that keep the assumptions of the proofs. A new command is not among them.
constexpr std::string_view kPlainKeywords[] = {
    "timeout", "heartbeat", "put",       "increment", "delete", "get",    "crash",
    "restart", "isolate",   "partition", "cut",       "heal",   "drop",   "delay",
    "deliver", "duplicate", "hold",      "release",   "seed",   "cancel", "say"};

bool IsPlainKeyword(std::string_view keyword) {
    return std::ranges::count(kPlainKeywords, keyword) > 0;
}

bool IsPlainAction(const sim::HistoryAction& action) {
    return IsPlainKeyword(CommandSpecOf(action.command).keyword) &&
           !IsCrashWithinInput(action.command);
}

// ---- What is committed stays ----

// Returns how many of its first entries `node` will never delete. An entry that is committed can
// still be overwritten by a stale leader, as long as the server accepts that leader's term.
Index LastingEntryCount(const Node& node, const Log& committed) {
    if (node.current_term() < committed.last().term) return node.commit_index();
    Index count = std::min(node.log().last_index(), committed.last_index());
    while (count > 0 && node.log().TermAt(count) != committed.TermAt(count)) count -= 1;
    return count;
}

std::optional<DeadEnd> FindCommittedConflict(const sim::Predicate& row, Index lasting_count,
                                             const Log& committed) {
    // A log that ends in the term of the latest commit, or later, is the beginning of the log of a
    // leader that has all committed entries (§5.4).
    const bool follows_commit = !row.log.empty() && row.log.back().term >= committed.last().term;
    const Index fixed_count = follows_commit ? committed.last_index() : lasting_count;
    for (Index index = 1; index <= std::min<Index>(fixed_count, row.log.size()); ++index) {
        const Term wanted = row.log[index - 1].term;
        if (wanted == committed.At(index).term) continue;
        return DeadEnd{
            FormatText(_("The committed entry at index {index} has term {term}, but the goal needs "
                         "term {wanted}."),
                       {{"index", index}, {"term", committed.At(index).term}, {"wanted", wanted}}),
            {.term = wanted, .index = index}};
    }
    if (lasting_count <= row.log.size()) return std::nullopt;
    return DeadEnd{FormatText(
        _("{server} holds the committed entry at index {index}, and will never delete it."),
        {{"server", PrintServer(row.server)}, {"index", row.log.size() + 1}})};
}

// ---- A log shrinks only when an entry is replaced ----

std::optional<DeadEnd> FindSurplusEntry(const sim::Predicate& row, Index lasting_count,
                                        const Log& log) {
    // A longer log can get the length of the row again if one of the row's entries is overwritten.
    if (log.last_index() <= row.log.size() || lasting_count < row.log.size()) return std::nullopt;
    return DeadEnd{
        FormatText(_("{server} has an entry at index {index}, where the goal has none. "
                     "An entry is deleted only to make room for another."),
                   {{"server", PrintServer(row.server)}, {"index", row.log.size() + 1}})};
}

// ---- Only the leader of a term creates its entries ----

bool Carries(const sim::InFlightMessage& in_flight, EntryId entry) {
    const auto* const request = std::get_if<AppendEntries>(&in_flight.message.body);
    if (in_flight.id == 0 || request == nullptr || entry.index <= request->prev_log.index)
        return false;
    const Index offset = entry.index - request->prev_log.index - 1;
    return offset < request->entries.size() && request->entries[offset].term == entry.term;
}

bool MayExist(const sim::Cluster& cluster, EntryId entry) {
    const auto may_have = [&](const sim::Server& server) {
        return server.node().log().Matches(entry) || server.postpones_sending();
    };
    return std::ranges::any_of(cluster.servers(), may_have) ||
           std::ranges::any_of(cluster.network().message_slots(),
                               [&](const auto& in_flight) { return Carries(in_flight, entry); });
}

bool MayBeCreated(const sim::Cluster& cluster, EntryId entry) {
    bool has_candidate = false;
    std::size_t free_vote_count = 0;
    for (const sim::Server& server : cluster.servers()) {
        const Node& node = server.node();
        const bool is_in_term = node.current_term() == entry.term;
        if (is_in_term && server.up() && node.role() == Role::kLeader)
            return node.log().last_index() < entry.index;
        if (is_in_term && server.up() && node.role() == Role::kCandidate) has_candidate = true;
        if (is_in_term ? !node.voted_for() : node.current_term() < entry.term) free_vote_count += 1;
    }
    // A candidate's votes may be on their way, from servers that have since entered a later term.
    return has_candidate || 2 * free_vote_count > cluster.servers().size();
}

std::optional<DeadEnd> FindMissingEntry(const sim::Predicate& row, const sim::Cluster& cluster) {
    for (Index index = 1; index <= row.log.size(); ++index) {
        const EntryId entry{.term = row.log[index - 1].term, .index = index};
        if (MayBeCreated(cluster, entry) || MayExist(cluster, entry)) continue;
        return DeadEnd{FormatText(_("No server has an entry of term {term} at index {index}, and "
                                    "no leader of that term can still write one."),
                                  {{"term", entry.term}, {"index", index}}),
                       entry};
    }
    return std::nullopt;
}

}  // namespace

bool CanProveOutOfReach(const Challenge& challenge, const sim::Cluster& start,
                        std::span<const sim::HistoryAction> start_actions) {
    const sim::ClusterShape& shape = start.initial_membership();
    return start.options() == sim::ClusterOptions() && shape.voter_count == shape.server_count() &&
           std::ranges::all_of(challenge.allowed_keywords, IsPlainKeyword) &&
           std::ranges::all_of(start_actions, IsPlainAction);
}

std::optional<DeadEnd> ProveOutOfReach(const sim::Cluster& cluster, const GoalTable& table) {
    // In the middle of an input, a crash would still undo a change of the log.
    if (!cluster.position().is_quiescent) return std::nullopt;
    const Log& committed = cluster.simulation().safety_monitor.committed_log();
    for (const sim::Predicate& row : table) {
        if (!cluster.Has(row.server)) continue;
        const Node& node = cluster.server(row.server).node();
        const Index lasting_count = LastingEntryCount(node, committed);
        if (auto found = FindCommittedConflict(row, lasting_count, committed)) return found;
        if (auto found = FindSurplusEntry(row, lasting_count, node.log())) return found;
        if (auto found = FindMissingEntry(row, cluster)) return found;
    }
    return std::nullopt;
}

}  // namespace raft::course
