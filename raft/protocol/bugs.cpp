// The bodies of the injectable bugs that do not fit on their guard line (bugs.h lists all bugs).
// Everything here is deliberately wrong, and a correct server depends on none of it.
#include <algorithm>

#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

std::vector<Bug> BugSet::List() const {
    std::vector<Bug> bugs;
    for (std::size_t i = 0; i < kBugCount; ++i) {
        if (Has(static_cast<Bug>(i))) bugs.push_back(static_cast<Bug>(i));
    }
    return bugs;
}

// count-old-answers: a reply from an earlier term is processed as if it belonged to this one.
void Node::AcceptStaleReply(const Message& message) {
    Emit(MessageIgnored{message.from, TypeOf(message), message.term, IgnoreReason::kNotIgnored,
                        current_term_});
    Dispatch(message);
}

// heartbeat-without-check: skips step 2 of AppendEntries if the request has no entries. The leader
// then counts this log as a replica up to prevLogIndex.
// no-consistency-check: skips it for every request, and goes on with steps 3 to 5. If the log ends
// before prevLogIndex, the entries are appended at its end, and so at the wrong indexes.
void Node::AcceptUnchecked(const Message& message, const AppendEntries& request) {
    Emit(trace::Append(*this, message, request, AppendVerdict::kUnchecked));
    if (HasBug(Bug::kNoConsistencyCheck)) {
        AppendEntries shifted_request = request;
        shifted_request.prev_log.index = std::min(request.prev_log.index, log_.last_index());
        Index index = shifted_request.prev_log.index;
        for (const Entry& entry : request.entries) {
            index += 1;
            if (log_.TermAt(index).value_or(entry.term) != entry.term) DeleteEntriesFrom(index);
        }
        AppendNewEntries(shifted_request);
        const Index new_commit_index = std::min(request.leader_commit, index);
        if (new_commit_index > commit_index_)
            AdvanceCommit(new_commit_index, CommitReason::kLeaderCommit);
    }
    ReplyTrue(message, request, request.prev_log.index + request.entries.size());
}

// always-truncate: step 3 treats any entry after `prev` as a conflict, so a delayed request deletes
// entries that were already acknowledged.
std::optional<Index> Node::FirstIndexAfter(EntryId prev) const {
    if (prev.index >= log_.last_index()) return std::nullopt;
    return prev.index + 1;
}

// keep-after-conflict: steps 3 and 4 overwrite the conflicting entries but keep those that follow
// the request's last entry, which violates Log Matching.
void Node::OverwriteInPlace(const AppendEntries& request, Index conflict_index) {
    const Index last_new_index = request.prev_log.index + request.entries.size();
    if (last_new_index >= log_.last_index()) return DeleteEntriesFrom(conflict_index);
    const Entries tail = log_.Slice(last_new_index + 1, log_.last_index() - last_new_index);
    TruncateLog(conflict_index - 1);
    Emit(trace::LogDeletion(*this, conflict_index, last_new_index));
    AppendNewEntries(request);
    for (const Entry& entry : tail) AppendToLog(entry);
    Emit(trace::LogChange(log_, LogReason::kKept, last_new_index + 1, log_.last_index()));
}

// commit-own-log: step 5 limits leaderCommit by the end of this log instead of by `last_new_index`.
void Node::CommitBeyond(Index last_new_index, Index leader_commit) {
    const Index new_commit_index = std::min(leader_commit, log_.last_index());
    if (new_commit_index > std::max(last_new_index, commit_index_))
        AdvanceCommit(new_commit_index, CommitReason::kOwnLog);
}

// small-quorum: returns the highest index that one voter fewer than a majority stores, but at least
// one. In a joint configuration, that holds for both sets.
Index Node::IndexOnSmallQuorum() const {
    Index lowest_index = log_.last_index();
    for (const auto* const voters : {&configuration().voters, &configuration().outgoing_voters}) {
        if (voters->empty()) continue;
        std::vector<Index> match_indexes;
        for (const NodeId id : *voters) {
            const Progress* const progress = leader_state().ProgressOf(id);
            match_indexes.push_back(progress == nullptr ? 0 : progress->match_index);
            if (id == id_) match_indexes.back() = saved_index_;
        }
        std::sort(match_indexes.rbegin(), match_indexes.rend());
        const std::size_t quorum_size = std::max<std::size_t>(MajorityOf(voters->size()) - 1, 1);
        lowest_index = std::min(lowest_index, match_indexes[quorum_size - 1]);
    }
    return lowest_index;
}

// half-of-votes-wins: "at least half" instead of "more than half", which differ only for an even
// number of voters. In a joint configuration, that holds for both sets.
bool Node::HasHalfOfVotes(const VoteReplies& votes) const {
    const auto has_half_of = [&](const std::vector<NodeId>& voters) {
        const auto response_of = [&](NodeId id) { return votes.ResponseOf(id); };
        return 2 * VotesOf(voters, response_of).granted_count >= voters.size();
    };
    return has_half_of(configuration().voters) && has_half_of(configuration().outgoing_voters);
}

// check-quorum-without-self: the followers that have replied must be a majority by themselves.
bool Node::CheckQuorumOfFollowers() {
    const Micros heard_at = MajorityValue(&Progress::last_reply_at, kDistantPast);
    if (heard_at + options_.QuorumTimeout() > clock_) return true;
    StepDown(RoleReason::kUncountedSelf);
    return false;
}

// continue-after-failed-write: the leader's next entries reuse the indexes and the term of entries
// that its followers may already store.
void Node::DropUnsavedEntries() {
    const Index last_index = log_.last_index();
    TruncateLog(saved_index_);
    first_unsaved_index_.reset();
    pending_writes_.clear();
    for (Progress& progress : leader_state().progress) {
        if (std::max(progress.next_index - 1, progress.unacked_last_index) <= saved_index_)
            continue;
        progress.match_index = std::min(progress.match_index, saved_index_);
        if (progress.state == ProgressState::kSnapshot) progress.EndSnapshot();
        progress.BecomeProbe();
    }
    Emit(trace::LogChange(log_, LogReason::kRolledBack, saved_index_ + 1, last_index));
}

// read-own-state: the leader serves a read without checking that it has not been deposed.
void Node::ReadWithoutConfirming(std::uint64_t read_id, NodeId from) {
    Emit(PendingRead{read_id, from, last_applied_}.Event(id_, ReadReason::kOwnState));
    outbox().FinishRead(read_id, from, last_applied_);
}

}  // namespace raft
