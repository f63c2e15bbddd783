// Answers `why not` for an imported trace, from its terms, votes and logs.

#include "raft/explain/why_not/why_not_analysis.h"

namespace raft::explain::why_not {

namespace {

// Returns the term in which `id` is campaigning, or would campaign next.
Term RecordedCandidacy(Analysis& why, NodeId id, bool must_be_this_server = true) {
    RequireCandidacy(why, id, must_be_this_server);
    CheckStopped(why, id);
    if (why.NodeOf(id).role() >= Role::kCandidate) return why.NodeOf(id).current_term();
    why.AddObstacle({kTime, id}, _("{a} is not a candidate."), {A(id)});
    return why.NodeOf(id).current_term() + 1;
}

void RecordedRejection(Analysis& why, NodeId voter, NodeId id, Term term) {
    CheckStopped(why, voter);
    ReportVoteRejection(why, voter, ByBallot(why, voter, id, term));
}

void RecordedVote(Analysis& why, NodeId voter, NodeId id) {
    const Term term = RecordedCandidacy(why, id);
    why.AddPrecondition(_("The voting rules must allow {a} to vote for {b}."), {A(voter), B(id)},
                        kNeedsBallot);
    RecordedRejection(why, voter, id, term);
}

// `wanted` is unset if any server will do.
void RecordedElection(Analysis& why, NodeId wanted) {
    const NodeId id = wanted == NodeId{} ? ExampleCandidate(why) : wanted;
    if (CheckReplaced(why, id)) return;
    const Term term = RecordedCandidacy(why, id, id == wanted);
    const auto has_voted = [&](NodeId voter) {
        return voter == id ||
               (why.NodeOf(voter).current_term() == term && why.NodeOf(voter).voted_for() == id);
    };
    why.AddPrecondition(_("{majority} must vote for {a} in term {term}."),
                        {Quorum(why, id, Need::kVote), A(id), {"term", term}}, kNeedsBallot);
    if (HasQuorum(why, id, Need::kVote, has_voted)) return;
    for (const NodeId voter : VotersFor(why, id)) {
        if (has_voted(voter)) continue;
        const std::size_t old_obstacle_count = why.obstacles().size();
        RecordedRejection(why, voter, id, term);
        if (why.obstacles().size() == old_obstacle_count)
            why.AddObstacle({kTime, voter, id}, _("{a} is allowed to vote for it, but has not."),
                            {A(voter)});
    }
    CheckChangedRules(why, id, {Bug::kNoSelfVote, Bug::kAskAMajority});
}

void RecordedCommit(Analysis& why, NodeId id, Index index) {
    CheckSuperseded(why, id, index);
    RequireRunning(why, id);
    const auto leader = why.NodeOf(id).leading() != nullptr ? id : RunningLeader(why.cluster);
    if (!leader) {
        ReportNoLeader(why);
        return RecordedElection(why, {});
    }
    const Log& log = why.NodeOf(*leader).log();
    if (index > log.last_index()) return RequireLogEntry(why, *leader, index);
    const bool is_uncommitted = why.NodeOf(*leader).commit_index() < index;
    if (is_uncommitted) RequireOwnEntry(why, *leader);
    if (is_uncommitted && log.last().term == why.NodeOf(*leader).current_term())
        index = std::max(index, log.FirstIndexOfTermAt(log.last_index()));
    const auto has_entry = [&](NodeId holder) {
        return why.NodeOf(holder).log().TermAt(index) == log.TermAt(index);
    };
    why.AddPrecondition(
        _("A majority, and {a} itself, must have the leader's entry at index {index}."),
        {A(id), {"index", index}}, kNeedsCopies);
    for (const NodeId voter : VotersFor(why, *leader)) {
        if (!has_entry(voter) && (voter == id || !MajoritySatisfies(why.sim, *leader, has_entry)))
            why.AddObstacle({kNoEntry, voter, {}, index}, _("{a} does not have it."), {A(voter)});
    }
}

}  // namespace

void AnalyzeImportedTrace(Analysis& why, const Goal& goal) {
    if (goal.kind == Goal::Kind::kVote) {
        RecordedVote(why, goal.server, goal.candidate);
    } else if (goal.kind == Goal::Kind::kLeader) {
        RecordedElection(why, goal.server);
    } else {
        RecordedCommit(why, goal.server, goal.index);
    }
    if (why.HasObstacle()) return;
    why.AddPrecondition(_("The relevant message must arrive and be acted on."), {});
    why.AddObstacle({kTime},
                    _("No Raft rule prevents it: either a message has not arrived, or the "
                      "implementation does not act on it."),
                    {});
}

}  // namespace raft::explain::why_not
