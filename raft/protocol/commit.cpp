// The leader's commit rule (§5.3, §5.4.2; dissertation §3.5, §3.6.2).
#include "raft/protocol/commit.h"

#include "raft/base/check.h"
#include "raft/protocol/node.h"

namespace raft {

// Figure 2, Leaders, last rule: set commitIndex = N if a majority has matchIndex >= N,
// N > commitIndex, and log[N].term == currentTerm.
void Node::MaybeCommit() {
    // The leader's own matchIndex is what it has on disk (dissertation §10.2.1).
    Index n = MajorityValue(&Progress::match_index, saved_index_);
    if (options_.bugs.ChangesCommitQuorum()) n = IndexOnChangedQuorum();

    const CommitJudgement judgement =
        JudgeCommit(log_, current_term_, commit_index_, LimitByLeases(n));
    if (HasBugs() && OverruleCommit(judgement)) return;
    if (judgement.verdict != CommitVerdict::kAdvanced) {
        EmitIfCommitHeldBack(judgement, n);
        return;
    }
    AdvanceCommit(judgement.index, CommitReason::kMajority);

    // Not in Figure 2: reads and membership changes that were waiting for this commit continue.
    StartDeferredReads();
    AfterConfigurationCommit();
}

CommitJudgement JudgeCommit(const Log& log, Term current_term, Index commit_index, Index n) {
    RAFT_CHECK(n <= log.last_index());
    if (n <= commit_index) return {CommitVerdict::kNothing, n, 0};

    // An entry from an earlier term can be on a majority and still be overwritten (Figure 8). It is
    // committed only indirectly, by a later entry from the current term.
    const Term term = *log.TermAt(n);
    if (term != current_term) return {CommitVerdict::kOlderTerm, n, term};
    return {CommitVerdict::kAdvanced, n, term};
}

bool Node::CommittedOwnTerm() const {
    return log_.TermAt(commit_index_) == current_term_;
}

// ---- The no-op on demand (not in Figure 2) ----
//
// Reads, leases and membership changes wait until the leader has committed an entry of its term. A
// leader that appended no no-op when it was elected therefore appends one for them. It appends none
// merely for the entries of earlier terms, which wait for the next write, as in Figure 8.

void Node::AppendNoopIfNeeded() {
    if (!leader_state().pending_reads.empty()) {
        AppendNoopFor(LogReason::kNoopForRead);
    } else if (configuration_pending() || configuration().joint()) {
        AppendNoopFor(LogReason::kNoopForChange);  // An earlier leader began the change.
    } else if (options_.follower_lease_duration != 0 && options_.HasLeases()) {
        AppendNoopFor(LogReason::kNoopForLeases);
    }
}

void Node::AppendNoopFor(LogReason reason) {
    if (leading() == nullptr || log_.last().term == current_term_) return;
    // The target of a transfer must be able to catch up (dissertation §3.10).
    if (leader_state().transfer.has_value() || HasBug(Bug::kNoopAsHeartbeat)) return;
    leader_state().noop_reason = reason;
    AppendAndSend({current_term_, std::make_shared<const Payload>(Noop{})}, reason);
}

}  // namespace raft
