// The follower's side of replication: judging AppendEntries, and what of it goes into the log
// (§3.5).
#include <algorithm>
#include <utility>

#include "raft/check.h"
#include "raft/node.h"

namespace raft {

namespace {

// Along a log terms never fall, and a leader holds no entry of a later term than its own.
bool TermsInOrder(const Message& message, const AppendEntries& request) {
    Term last = request.prev.term;
    for (const Entry& entry : request.entries) {
        if (entry.term < last || entry.term == 0) return false;
        last = entry.term;
    }
    const bool first = request.prev.index == 0;
    return last <= message.term && first == (request.prev.term == 0);
}

}  // namespace

AppendVerdict Node::JudgeAppend(const Message& message, const AppendEntries& request) const {
    const bool outdated = message.term < hard_.term;
    if (outdated && !Broken(Rule::kObeyNoOldLeader)) return AppendVerdict::kStaleTerm;
    if (leading() != nullptr) return AppendVerdict::kFromOwnTerm;
    if (!TermsInOrder(message, request)) return AppendVerdict::kContradicts;
    if (request.prev.index < commit_index_) return AppendVerdict::kBelowCommit;
    if (log_.Matches(request.prev)) return AppendVerdict::kAccepted;
    // By a yes the leader takes this log for a copy of its own up to prev, heartbeat or not (§3.5).
    const bool heartbeat = request.entries.empty();
    if (heartbeat && Broken(Rule::kCheckHeartbeats)) return AppendVerdict::kUnchecked;
    if (request.prev.index > log_.last_index()) return AppendVerdict::kTooShort;
    // At commitIndex itself both logs must agree; a sender that does not would erase what is
    // committed here.
    return request.prev.index == commit_index_ ? AppendVerdict::kCommitted
                                               : AppendVerdict::kConflict;
}

AppendJudged& Node::NoteAppend(const Message& message, const AppendEntries& request,
                               AppendVerdict verdict) {
    auto& judged =
        std::get<AppendJudged>(ready_.events.emplace_back(std::in_place_type<AppendJudged>));
    judged.leader = message.from;
    judged.term = message.term;
    judged.verdict = verdict;
    judged.prev = request.prev;
    judged.entries = static_cast<std::uint32_t>(request.entries.size());
    judged.own_last = log_.last_index();
    judged.outdated = message.term < hard_.term;
    if (verdict == AppendVerdict::kConflict || verdict == AppendVerdict::kCommitted) {
        judged.own_term_at_prev = *log_.TermAt(request.prev.index);
    }
    return judged;
}

RAFT_FLAT void Node::OnAppendEntries(const Message& message, const AppendEntries& request) {
    const AppendVerdict verdict = JudgeAppend(message, request);
    const bool senseless = verdict == AppendVerdict::kFromOwnTerm ||
                           verdict == AppendVerdict::kContradicts ||
                           verdict == AppendVerdict::kCommitted;
    // From the leader of this term, whatever becomes of its entries (§3.4).
    if (!senseless && verdict != AppendVerdict::kStaleTerm) HearLeader(message.from);
    if (verdict != AppendVerdict::kAccepted) NoteAppend(message, request, verdict);
    if (senseless) return;
    if (verdict == AppendVerdict::kStaleTerm) {
        // It learns the newer term from the answer, and steps down (§3.3). The echoed zeros keep it
        // from being taken for a refusal in a later leadership of the same server.
        AppendEntriesReply reply;
        reply.last_index = log_.last_index();
        return Promise(message.from, reply);
    }
    if (verdict == AppendVerdict::kTooShort || verdict == AppendVerdict::kConflict) {
        return Refuse(message, request, verdict);
    }
    TakeEntries(message, request, verdict);
}

RAFT_APART void Node::Refuse(const Message& message, const AppendEntries& request,
                             AppendVerdict verdict) {
    AppendEntriesReply reply;
    reply.prev_index = request.prev.index;
    reply.last_index = log_.last_index();
    reply.round = request.round;
    reply.clock = clock_;
    if (verdict == AppendVerdict::kConflict) {
        reply.conflict_term = *log_.TermAt(request.prev.index);
        reply.conflict_index = log_.FirstIndexOfTermAt(request.prev.index);
    } else {
        reply.conflict_index = log_.last_index() + 1;
    }
    Promise(message.from, reply);
}

void Node::AppendReplicated(const AppendEntries& request, std::size_t present) {
    for (std::size_t i = present; i < request.entries.size(); ++i) {
        AppendToLog(request.entries[i]);
    }
    slice_first_ = request.prev.index + 1;
    slice_ = request.entries;
    Note(LogChanged{LogReason::kReplicated, slice_first_ + present, log_.last_index(),
                    log_.first_index(), log_.last_index(), log_.last().term});
}

RAFT_APART void Node::KeepEntries(const Entries& kept) {
    const Index first = log_.last_index() + 1;
    for (const Entry& entry : kept) AppendToLog(entry);
    Note(LogChanged{LogReason::kKept, first, log_.last_index(), log_.first_index(),
                    log_.last_index(), log_.last().term});
}

void Node::LeaveUncommitted(const Message& message, Index leaders) {
    // What this leader itself has made came with all before it, so that much is sure to agree. Only
    // entries of earlier terms can be others than the leader's.
    if (log_.last().term == message.term) return;
    CommitHeldBack held;
    held.index = leaders;
    held.entry_term = *log_.TermAt(commit_index_ + 1);
    held.current_term = hard_.term;
    held.reason = HoldBackReason::kUnmatched;
    held.matched = commit_index_;
    Note(held);
}

inline void Node::MergeEntries(const Message& message, const AppendEntries& request, Index agreed) {
    // Only from the first entry whose term differs is anything removed (Fig. 3.1, steps 3 and 4). A
    // late, shorter message whose entries are all here must not erase those that came after it.
    const Index prev = request.prev.index;
    std::size_t present = 0;
    while (present < request.entries.size() &&
           log_.TermAt(prev + present + 1) == request.entries[present].term) {
        present += 1;
    }
    const bool always = Broken(Rule::kTruncateOnConflict);
    if (always) present = 0;
    const Index last_present = prev + present;
    const bool conflict =
        (always || present < request.entries.size()) && last_present < log_.last_index();
    {
        AppendJudged& judged = NoteAppend(message, request, AppendVerdict::kAccepted);
        judged.appended = static_cast<std::uint32_t>(request.entries.size() - present);
        judged.own_last = conflict ? agreed : std::max(agreed, log_.last_index());
    }

    // What follows a conflicting entry goes with it (Fig. 3.1, step 3): it rests on that entry.
    Entries kept;
    if (conflict && Broken(Rule::kDropAfterConflict) && agreed < log_.last_index()) {
        kept = log_.Slice(agreed + 1, log_.last_index() - agreed);
    }
    if (conflict) {
        const Index removed_last = log_.last_index() - kept.size();
        TruncateLog(last_present);
        Note(LogChanged{always ? LogReason::kDropped : LogReason::kConflict, last_present + 1,
                        removed_last, log_.first_index(), last_present, log_.last().term});
    }
    if (present < request.entries.size()) AppendReplicated(request, present);
    if (!kept.empty()) KeepEntries(kept);
}

inline void Node::FollowCommit(const Message& message, const AppendEntries& request, Index agreed) {
    // Only as far as the logs are now known to agree: what lies beyond in this log may differ from
    // the leader's (Fig. 3.1, step 5).
    const Index known = Broken(Rule::kCommitOnlyMatched) ? log_.last_index() : agreed;
    const Index commit = std::min(request.commit, known);
    const auto reason = commit <= agreed ? CommitReason::kLeaderSaid : CommitReason::kOwnLog;
    if (commit > commit_index_) AdvanceCommit(commit, reason);
    if (request.commit > commit_index_ && commit_index_ < log_.last_index()) {
        LeaveUncommitted(message, request.commit);
    }
}

void Node::TakeEntries(const Message& message, const AppendEntries& request,
                       AppendVerdict verdict) {
    // Everything up to commitIndex is settled: nothing there is touched, and the leader learns how
    // far the logs agree anyway.
    Index match = commit_index_;
    if (verdict == AppendVerdict::kUnchecked) match = request.prev.index;
    if (verdict == AppendVerdict::kAccepted) {
        match = request.prev.index + request.entries.size();
        MergeEntries(message, request, match);
        FollowCommit(message, request, match);
    }
    if (request.lease > 0) TakeLease(request);

    auto& reply = Acknowledge<AppendEntriesReply>(message.from);
    reply.success = true;
    reply.match = match;
    reply.prev_index = request.prev.index;
    reply.last_index = log_.last_index();
    reply.round = request.round;
    reply.clock = clock_;
}

}  // namespace raft
