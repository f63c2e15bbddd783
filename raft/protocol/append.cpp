// The AppendEntries receiver: the follower's side of log replication (§5.3; dissertation §3.5).
#include <algorithm>

#include "raft/protocol/node.h"
#include "raft/protocol/trace.h"

namespace raft {

namespace {

// In a valid request, terms are positive, never decrease, and do not exceed the leader's term.
// Returns what is wrong with `request`, or nullopt if nothing is.
std::optional<AppendVerdict> JudgeTerms(const Message& message, const AppendEntries& request) {
    Term previous_term = request.prev_log.term;
    const bool starts_log = request.prev_log.index == 0;
    if (starts_log != (previous_term == 0)) return AppendVerdict::kInvalidPrevLog;
    if (previous_term > message.term) return AppendVerdict::kLaterPrevTerm;
    for (const Entry& entry : request.entries) {
        if (entry.term == 0) return AppendVerdict::kZeroEntryTerm;
        if (entry.term > message.term) return AppendVerdict::kLaterEntryTerm;
        if (entry.term < previous_term) return AppendVerdict::kDecreasingTerms;
        previous_term = entry.term;
    }
    return std::nullopt;
}

}  // namespace

// Figure 2, AppendEntries RPC, receiver implementation.
void Node::HandleAppendEntries(const Message& message, const AppendEntries& request) {
    const Index last_new_index = request.prev_log.index + request.entries.size();
    // Steps 1, 2 and 5 test these copies, which only a changed rule alters.
    Term term = message.term;
    EntryId prev_log = request.prev_log;
    Index leader_commit = request.leader_commit;
    if (HasBugs()) ChangeAppendInputs(request, term, prev_log, leader_commit);

    // 1. Reject a request from an earlier term than currentTerm (§5.1).
    if (term < current_term_) return ReplyFalse(message, request, AppendVerdict::kStaleTerm);

    // Not in Figure 2: drop a request that no correct leader sends.
    const auto invalid_verdict = JudgeInvalidAppend(message, request);
    if (invalid_verdict.has_value()) {
        Emit(trace::Append(*this, message, request, *invalid_verdict));
        return;
    }

    // The sender is the current leader, whether or not the logs match (§5.2).
    RecognizeLeader(message.from);

    // Not in Figure 2: a compacted entry cannot be checked, but the logs match up to commitIndex.
    if (prev_log.index < log_.base().index) {
        Emit(trace::Append(*this, message, request, AppendVerdict::kBelowSnapshot));
        return ReplyTrue(message, request, commit_index_);
    }

    // 2. Reject unless the entry at prevLogIndex exists and has term prevLogTerm (§5.3).
    if (!log_.Matches(prev_log)) return RejectMismatch(message, request);

    // 3. Truncate the log at the first entry whose term differs from the request's (§5.3).
    //    Without a conflict nothing is deleted: this may be a delayed, shorter request.
    const std::optional<Index> conflict_index = FindConflict(request);
    Emit(trace::Append(*this, message, request, AppendVerdict::kAccepted, conflict_index));
    if (conflict_index.has_value()) RemoveConflict(request, *conflict_index);

    // 4. Add the request's remaining entries to the end of the log.
    AppendNewEntries(request);

    if (HasBug(Bug::kCommitOwnLog)) CommitBeyond(last_new_index, leader_commit);

    // 5. Advance commitIndex to leaderCommit, but not past the last entry of this request.
    //    Entries beyond that index may still differ from the leader's.
    const Index new_commit_index = std::min(leader_commit, last_new_index);
    if (new_commit_index > commit_index_)
        AdvanceCommit(new_commit_index, CommitReason::kLeaderCommit);
    EmitIfCommitUnmatched(message, request);

    ReplyTrue(message, request, last_new_index);
}

// Returns why no correct leader can have sent `request`, or nullopt if one can.
std::optional<AppendVerdict> Node::JudgeInvalidAppend(const Message& message,
                                                      const AppendEntries& request) const {
    if (leading() != nullptr) return AppendVerdict::kFromOwnTerm;
    // Under the bug forget-term, terms along a log do decrease.
    const std::optional<AppendVerdict> malformed = JudgeTerms(message, request);
    if (malformed.has_value() && !HasBug(Bug::kForgetTerm)) return malformed;
    // The leader has every committed entry (Leader Completeness), so it cannot contradict one.
    const Index prev_index = request.prev_log.index;
    if (prev_index < log_.base().index || prev_index > commit_index_) return std::nullopt;
    if (!log_.Matches(request.prev_log) && !SkipsConsistencyCheck(request))
        return AppendVerdict::kCommitted;
    for (std::size_t i = 0; i < request.entries.size() && prev_index + i < commit_index_; ++i) {
        if (log_.TermAt(prev_index + i + 1) != request.entries[i].term)
            return AppendVerdict::kReplacesCommitted;
    }
    return std::nullopt;
}

// Returns the first index at which the log and `request` both have an entry, with different terms.
std::optional<Index> Node::FindConflict(const AppendEntries& request) const {
    if (HasBug(Bug::kAlwaysTruncate)) return FirstDroppedIndex(request);
    Index index = request.prev_log.index;
    for (const Entry& entry : request.entries) {
        index += 1;
        if (index > log_.last_index()) break;
        if (log_.TermAt(index) != entry.term) return index;
    }
    return std::nullopt;
}

// Deletes the conflicting entry and all that follow it.
void Node::RemoveConflict(const AppendEntries& request, Index conflict_index) {
    if (HasBug(Bug::kKeepAfterConflict) && OverwriteInPlace(request, conflict_index)) return;
    const Index last_index = log_.last_index();
    TruncateLog(conflict_index - 1);
    Emit(trace::LogDeletion(*this, conflict_index, last_index));
}

// Appends the entries of `request` that lie beyond the end of the log.
void Node::AppendNewEntries(const AppendEntries& request) {
    // Without the consistency check, the log may end before prevLogIndex.
    const bool appends_all = HasBug(Bug::kAppendAll) || log_.last_index() < request.prev_log.index;
    const std::size_t existing_count = appends_all ? 0 : log_.last_index() - request.prev_log.index;
    if (existing_count >= request.entries.size()) return;
    const Index first_new_index = log_.last_index() + 1;
    for (std::size_t i = existing_count; i < request.entries.size(); ++i)
        AppendToLog(request.entries[i]);
    // The next write can share the request's entries.
    cached_slice_index_ = first_new_index - existing_count;
    cached_slice_ = request.entries;
    Emit(trace::LogChange(log_, LogReason::kReplicated, first_new_index, log_.last_index()));
}

void Node::RejectMismatch(const Message& message, const AppendEntries& request) {
    const bool too_short = request.prev_log.index > log_.last_index();
    ReplyFalse(message, request, too_short ? AppendVerdict::kTooShort : AppendVerdict::kConflict);
    if (HasBug(Bug::kClearLogOnMismatch)) DropUncommittedEntries();
}

void Node::ReplyFalse(const Message& message, const AppendEntries& request, AppendVerdict verdict) {
    Emit(trace::Append(*this, message, request, verdict));
    AppendEntriesReply reply{.success = false, .last_log_index = log_.last_index()};
    // The reply to a stale leader echoes nothing from the request. If that server has since been
    // elected in the current term, it must not mistake this for a failed consistency check.
    if (verdict == AppendVerdict::kStaleTerm) return SendAfterPersist(message.from, reply);

    reply.prev_log_index = request.prev_log.index;
    reply.round = request.round;
    reply.follower_clock = clock_;
    // Hints for fast backoff (end of §5.3).
    if (verdict == AppendVerdict::kConflict) {
        reply.conflict_term = *log_.TermAt(request.prev_log.index);
        reply.conflict_index = log_.FirstIndexOfTermAt(request.prev_log.index);
    } else {
        reply.conflict_index = log_.last_index() + 1;
    }
    SendAfterPersist(message.from, reply);
}

// Acknowledges that the logs match up to `match_index`, and accepts any lease that `request`
// grants.
void Node::ReplyTrue(const Message& message, const AppendEntries& request, Index match_index) {
    if (request.lease_duration > 0)
        follower_lease_.Accept(request, options_.follower_lease_duration, clock_, outbox());
    Acknowledge(message.from, AppendEntriesReply{.success = true,
                                                 .match_index = match_index,
                                                 .prev_log_index = request.prev_log.index,
                                                 .last_log_index = log_.last_index(),
                                                 .round = request.round,
                                                 .follower_clock = clock_});
}

}  // namespace raft
