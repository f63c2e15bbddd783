// Answers why an entry is not committed or applied, and why a server is not a voter.

#include "raft/explain/why_not/why_not_analysis.h"
#include "raft/protocol/commit.h"

namespace raft::explain::why_not {

namespace {

constexpr RuleCitation kNeedsDiskFirst{
    _("With \"leader-disk first\", a leader sends entries only after persisting them. Its "
      "heartbeats continue, so no follower starts an election."),
    "", "§10.2.1"};
constexpr RuleCitation kNeedsOwnTerm{_("A leader commits entries from earlier terms only together "
                                       "with an entry from its current term."),
                                     "§5.4.2", "§3.6.2"};
constexpr RuleCitation kNeedsLeader{
    _("Followers get entries and the commitIndex only from the leader."), "§5.3", "§3.5"};
constexpr RuleCitation kNeedsDisks{_("Every leader has all entries committed in earlier terms, "
                                     "unless a bug is injected or a disk loses data."),
                                   "§5.4", "§3.6, §3.8"};
constexpr RuleCitation kNeedsSameEntry{
    _("Only one entry is ever committed at an index, unless a bug is injected or a disk loses "
      "data. A leader overwrites the entries that conflict with its log."),
    "§5.3, §5.4.3", "§3.5, §3.6.3"};
constexpr RuleCitation kNeedsChange{
    _("A membership change is a log entry, and only one may be in progress at a time."), "§6",
    "§4.1"};
constexpr RuleCitation kNeedsCatchUp{
    _("A new server catches up on the log before it becomes a voter."), "§6", "§4.2.1"};

// Reports what blocks the voters that have not answered, unless a quorum remains without them.
template <class Test>
void CheckUnreached(Analysis& why, NodeId leader, Need need, const Test& has_answered) {
    const bool needs_disk_write = need == Need::kAcknowledgement;
    std::vector<NodeId> unblocked_voters;
    for (const NodeId id : VotersFor(why, leader)) {
        const std::size_t old_obstacle_count = why.obstacles().size();
        if (!has_answered(id)) CheckLink(why, leader, id);
        // A follower's replies, even to heartbeats, wait for its disk.
        const bool waits_for_disk = needs_disk_write || (id != leader && WaitsForDisk(why.sim, id));
        const bool already_reported = id == leader && why.own_disk_reported;
        if (!has_answered(id) && waits_for_disk && !already_reported) CheckDisk(why, id);
        if (!has_answered(id)) CheckDiverged(why, id, leader);
        if (!has_answered(id) && AreConnected(why.sim, leader, id)) CheckNewerTerm(why, id, leader);
        if (why.obstacles().size() == old_obstacle_count) unblocked_voters.push_back(id);
    }
    if (IsQuorum(why, leader, need, unblocked_voters)) {
        why.obstacles().clear();
    } else {
        why.preconditions.back().shortfall = FormatText(
            _("The leader {a} can count only on {voters}, and needs {majority}."),
            {A(leader), {"voters", PrintSet(unblocked_voters)}, Quorum(why, leader, need)});
        if (needs_disk_write)
            CheckChangedRules(why, leader, {Bug::kCommitQuorum4, Bug::kCommitUnanimously});
    }
    // The citation describes correct Raft, so it does not apply to a changed quorum.
    if (HasChangedQuorum(why, leader, need)) why.preconditions.back().citation = {};
}

// Whether a quorum of voters has answered, or could answer without first catching up.
template <class Test>
bool HasCurrentQuorum(const Analysis& why, NodeId leader, const Test& has_answered) {
    return HasQuorum(why, leader, Need::kAcknowledgement, [&](NodeId id) {
        return has_answered(id) ||
               (AreConnected(why.sim, leader, id) && !MustCatchUp(why.sim, id, leader));
    });
}

void ReportSnapshot(Analysis& why, NodeId leader, const Progress& progress) {
    const NodeId id = progress.id;
    const Index compacted_index = why.NodeOf(leader).log().base().index;
    const std::optional<SnapshotSender>& sender = progress.snapshot_sender;
    if (!sender.has_value()) {
        why.AddObstacle({kSnapshot, id, leader, compacted_index},
                        _("{a} needs a snapshot, because {b} has compacted its log up to index "
                          "{index}."),
                        {A(id), B(leader), {"index", compacted_index}});
    } else {
        why.AddObstacle({kSnapshot, id, leader, sender->last_included_index()},
                        _("{b} is sending {a} a snapshot up to index {index}; {n} of {total} bytes "
                          "are acknowledged."),
                        {A(id),
                         B(leader),
                         {"index", sender->last_included_index()},
                         {"n", sender->bytes_stored()},
                         {"total", sender->total_bytes()}});
    }
    const bool is_outdated = sender.has_value() &&
                             compacted_index > sender->last_included_index() &&
                             compacted_index > LastAgreement(why.sim, id, leader);
    const std::uint32_t snapshot_count = why.sim.stall_detector.SnapshotsInARow(id);
    if (snapshot_count > 2 || (snapshot_count == 2 && is_outdated)) {
        why.AddObstacle({kSnapshotLoop, id, leader, compacted_index},
                        _("{a} is in a snapshot loop: it has needed at least {n} snapshots in a "
                          "row."),
                        {A(id), {"n", snapshot_count}});
    }
    if (!is_outdated) return;
    why.AddObstacle(
        {kSnapshotLoop, id, leader, compacted_index},
        _("{b} has since compacted its log up to index {index}, so {a} will need another "
          "snapshot."),
        {A(id), B(leader), {"index", compacted_index}});
}

// REQUIRES: `MustCatchUp`.
void ReportCatchUp(Analysis& why, NodeId id, NodeId leader) {
    const Progress& progress = *why.NodeOf(leader).leading()->ProgressOf(id);
    const Index last_agreed_index = LastAgreement(why.sim, id, leader);
    if (progress.state == ProgressState::kSnapshot ||
        last_agreed_index < why.NodeOf(leader).log().base().index)
        return ReportSnapshot(why, leader, progress);
    if (last_agreed_index < why.NodeOf(id).log().last_index()) {
        why.AddObstacle({kLogRepair, id, leader, last_agreed_index + 1},
                        _("{a}'s log needs repair: its entries from index {index} on conflict with "
                          "{b}'s, and must be replaced."),
                        {A(id), B(leader), {"index", last_agreed_index + 1}});
    }
    if (progress.state != ProgressState::kProbe || progress.next_index <= last_agreed_index + 1)
        return;
    why.AddObstacle(
        {kLogRepair, id, leader, last_agreed_index + 1},
        _("To repair {a}'s log, {b} must lower nextIndex[{a}] from {n} to at most {index}. "
          "Each attempt "
          "takes a round trip."),
        {A(id), B(leader), {"n", progress.next_index}, {"index", last_agreed_index + 1}});
    CheckChangedRules(why, leader, {Bug::kNeverBackOff});
}

// `is_needed`: the goal cannot be reached without this server.
void CheckBehind(Analysis& why, NodeId id, NodeId leader, Index index, bool is_needed = true) {
    const bool is_tracked = id == leader || why.NodeOf(leader).leading()->ProgressOf(id) != nullptr;
    if (!is_tracked || AcknowledgedIndex(why.sim, leader, id) >= index) return;
    why.AddObstacle({kBehind, id, leader, index},
                    id == leader
                        ? _("{a} itself has persisted its log only up to index {n}, not {index}.")
                        : _("matchIndex[{a}] is {n}, not yet {index}."),
                    {A(id), {"n", AcknowledgedIndex(why.sim, leader, id)}, {"index", index}});
    if (is_needed && MustCatchUp(why.sim, id, leader)) ReportCatchUp(why, id, leader);
    if (IsSendingSnapshot(why.sim, leader, id)) return;
    const NodeOptions& node_options = why.options.node;
    const Index window = Index{node_options.max_inflight} * node_options.max_entries_per_append;
    if (id == leader || window == 0 || index - AcknowledgedIndex(why.sim, leader, id) <= window)
        return;
    why.AddObstacle(
        {kSetting, id, leader},
        _("With \"inflight {inflight}\" and \"max-entries {entries}\", the limit on entries "
          "per round trip to {a} is {n}."),
        {A(id),
         {"inflight", node_options.max_inflight},
         {"entries", node_options.max_entries_per_append},
         {"n", window}});
}

void ExplainReplicaCount(Analysis& why, NodeId leader, Index index) {
    const Node& node = why.NodeOf(leader);
    const Log& log = node.log();
    if (node.commit_index() >= index) return;
    if (index > log.last_index()) {
        RequireLogEntry(why, leader, index);
        RequireQuorumContact(why, leader, kNeedsCopies);
        return ExplainTakeover(why, leader);
    }
    const BugSet& bugs = node.options().bugs;
    const Index counted_index = bugs.Has(Bug::kStopAtOldTerm) ? node.commit_index() + 1 : index;
    const bool is_older_term =
        !bugs.Has(Bug::kCountOldTerms) &&
        JudgeCommit(log, node.current_term(), node.commit_index(), counted_index).verdict ==
            CommitVerdict::kOlderTerm;
    const bool has_own_term_entry = log.last().term == node.current_term();
    if (is_older_term && has_own_term_entry) index = log.FirstIndexOfTermAt(log.last_index());
    const auto has_entry = [&](NodeId id) {
        return AcknowledgedIndex(why.sim, leader, id) >= index;
    };
    if (why.options.node.leader_disk_mode == LeaderDisk::kFirst && !has_entry(leader))
        RequireOwnDisk(why, leader, kNeedsDiskFirst);
    std::vector<NodeId> holders = VotersFor(why, leader);
    std::erase_if(holders, [&](NodeId id) { return !has_entry(id); });
    why.AddPrecondition(_("{majority} must acknowledge index {index}; so far: {holders}."),
                        {Quorum(why, leader, Need::kAcknowledgement),
                         {"index", index},
                         {"holders", PrintSet(holders)}},
                        is_older_term && has_own_term_entry ? kNeedsOwnTerm : kNeedsCopies);
    CheckUnreached(why, leader, Need::kAcknowledgement, has_entry);
    if (why.Met() && !HasQuorum(why, leader, Need::kAcknowledgement, has_entry)) {
        const bool has_current_quorum = HasCurrentQuorum(why, leader, has_entry);
        for (const NodeId id : VotersFor(why, leader))
            CheckBehind(why, id, leader, index,
                        !has_current_quorum && AreConnected(why.sim, leader, id));
    }
    if (is_older_term && bugs.Has(Bug::kStopAtOldTerm)) {
        why.AddPrecondition(_("{a} must then advance its commitIndex."), {A(leader)});
        CheckChangedRules(why, leader, {Bug::kStopAtOldTerm});
    }
    if (is_older_term) RequireOwnEntry(why, leader);
    if (node.leading()->lease_barrier.retry_at() != 0 &&
        IsQuorum(why, leader, Need::kAcknowledgement, holders)) {
        why.AddPrecondition(_("Every follower that holds a lease must have the entry."), {});
        why.AddObstacle({kTime, leader}, _("{a} is waiting for follower leases to expire."),
                        {A(leader)});
    }
    ExplainTakeover(why, leader);
}

// `leader` is the present or the next one. `is_requested`: it is already working on the change.
void RequireChange(Analysis& why, NodeId id, NodeId leader, bool is_requested) {
    why.AddPrecondition(_("A leader must accept a membership change that adds {a}."), {A(id)},
                        kNeedsChange);
    if (is_requested || why.sim.HasWaitingChange()) return;
    why.AddObstacle({kNotAsked, id, leader}, _("{b} has no pending change that makes {a} a voter."),
                    {A(id), B(leader)});
    ReportNonVoter(why, id, leader);
}

void RequireCatchUp(Analysis& why, NodeId id) {
    why.AddPrecondition(_("{a} should catch up before it becomes a voter."), {A(id)},
                        kNeedsCatchUp);
}

void ExplainAdmission(Analysis& why, NodeId leader, NodeId id) {
    const Node& node = why.NodeOf(leader);
    if (node.configuration().IsVoter(id))
        return ExplainReplicaCount(why, leader,
                                   std::max(node.configuration_index(), node.commit_index() + 1));
    why.needed_servers.insert(id);
    const auto& change = node.leading()->pending_change;
    const bool is_requested = change && change->target_configuration().IsVoter(id);
    const ChangeVerdict verdict = node.JudgeChange({ChangeKind::kAdd, id});
    RequireChange(why, id, leader, is_requested);
    if (!is_requested && verdict != ChangeVerdict::kAccepted) {
        why.AddObstacle({kTime, leader},
                        verdict == ChangeVerdict::kNoOwnCommit
                            ? _("{a} starts no membership change until it has committed an entry "
                                "from its own term.")
                            : _("{a} rejects it while another membership change or a leadership "
                                "transfer is in progress."),
                        {A(leader)});
    }
    why.DropIfMet();
    if (verdict == ChangeVerdict::kNoOwnCommit) RequireFirstCommit(why, leader);
    if (node.configuration_pending()) {
        ExplainReplicaCount(why, leader, node.configuration_index());
    } else {
        RequireQuorumContact(why, leader, kNeedsChange);
    }
    for (const CatchUp& newcomer :
         change ? change->newcomers() : std::vector{CatchUp{id, 1, node.log().last_index()}}) {
        if (newcomer.caught_up || !why.cluster.Has(newcomer.server)) continue;
        RequireCatchUp(why, newcomer.server);
        CheckLink(why, leader, newcomer.server);
        CheckDisk(why, newcomer.server);
        CheckDiverged(why, newcomer.server, leader);
        CheckBehind(why, newcomer.server, leader, newcomer.target_index);
        why.DropIfMet();
    }
}

void ExplainCommit(Analysis& why, NodeId id, Index index) {
    const bool is_superseded = CheckSuperseded(why, id, index);
    RequireRunning(why, id);
    // A replaced leader counts as a follower if it hears its successor, or has lost the entry.
    const auto newest_leader = RunningLeader(why.cluster);
    const bool is_follower =
        is_superseded || (newest_leader && AreConnected(why.sim, id, *newest_leader));
    const auto leader = RequireLeader(why, is_follower ? NodeId{} : id);
    const NodeId sender = leader ? *leader : ExampleCandidate(why);
    if (leader) {
        ExplainReplicaCount(why, sender, index);
    } else {
        // Any server may become the leader.
        const auto last_index = [](const Server& one) { return one.node().log().last_index(); };
        RequireLogEntry(why, std::ranges::max_element(why.cluster.servers(), {}, last_index)->id(),
                        index);
    }
    if (sender == id) return;
    if (leader && !why.NodeOf(sender).configuration().IsMember(id) &&
        why.NodeOf(sender).JudgeChange({ChangeKind::kAdd, id}) != ChangeVerdict::kAccepted) {
        return ExplainAdmission(why, sender, id);
    }
    why.AddPrecondition(_("{a} must receive the entry and the commitIndex from the latest leader."),
                        {A(id)}, kNeedsLeader);
    if (!why.NodeOf(sender).configuration().IsMember(id)) ReportNonVoter(why, id, sender);
    CheckLink(why, sender, id);
    if (leader) CheckHeldTimer(why, sender);
    if (WaitsForDisk(why.sim, id)) CheckDisk(why, id);
    CheckDiverged(why, id, sender);
    const bool must_catch_up =
        leader && AreConnected(why.sim, sender, id) && MustCatchUp(why.sim, id, sender);
    if (leader && (why.Met() || must_catch_up) && !CheckNewerTerm(why, id, sender))
        CheckBehind(why, id, sender, index);
    CheckChangedRules(why, id, {Bug::kIgnoreLeaderCommit});
    why.AddObstacle({kTime, id}, _("{a}'s commitIndex is {n}; {b}'s is {theirs}."),
                    {A(id),
                     B(sender),
                     {"n", why.NodeOf(id).commit_index()},
                     {"theirs", why.NodeOf(sender).commit_index()}});
}

}  // namespace

void RequireQuorumContact(Analysis& why, NodeId leader, const RuleCitation& source,
                          bool needs_disk_write) {
    if (needs_disk_write && why.options.node.leader_disk_mode == LeaderDisk::kFirst)
        RequireOwnDisk(why, leader, kNeedsDiskFirst);
    const Need need = needs_disk_write ? Need::kAcknowledgement : Need::kHeartbeatReply;
    why.AddPrecondition(_("{a} must be able to reach {majority}."),
                        {A(leader), Quorum(why, leader, need)}, source);
    const auto nobody = [](NodeId) { return false; };
    CheckUnreached(why, leader, need, nobody);
    if (!needs_disk_write || !why.Met() || HasCurrentQuorum(why, leader, nobody)) return;
    for (const NodeId id : VotersFor(why, leader)) {
        if (AreConnected(why.sim, leader, id) && MustCatchUp(why.sim, id, leader))
            ReportCatchUp(why, id, leader);
    }
}

void CheckDiverged(Analysis& why, NodeId id, NodeId leader) {
    const Node& node = why.NodeOf(id);
    const Index index = node.commit_index();
    const auto leader_term = why.NodeOf(leader).log().TermAt(index);
    // An uncommitted entry of anyone but a current leader may simply be outdated.
    const bool leader_is_authoritative = index <= why.NodeOf(leader).commit_index() ||
                                         (why.NodeOf(leader).leading() != nullptr &&
                                          node.current_term() <= why.NodeOf(leader).current_term());
    if (!leader_is_authoritative || !leader_term || leader_term == node.log().TermAt(index)) return;
    why.AddObstacle({kDiverged, id, leader, index},
                    _("{a} has committed an entry at index {index} that differs from {b}'s."),
                    {A(id), B(leader), {"index", index}});
}

bool CheckSuperseded(Analysis& why, NodeId id, Index index) {
    const Log& log = why.NodeOf(id).log();
    const Log& committed_log = why.sim.safety_monitor.committed_log();
    if (index > log.last_index() || why.cluster.IsCommitted(log, index)) return false;
    const Index compared_index = std::min(index, committed_log.last_index());
    const auto own_term = log.TermAt(compared_index);
    const auto committed_term = committed_log.TermAt(compared_index);
    if (!own_term || !committed_term || own_term == committed_term) return false;
    why.AddPrecondition(
        _("To be committed, {a}'s entry {index} must not conflict with a committed entry."),
        {A(id), {"index", index}}, kNeedsSameEntry);
    why.AddObstacle({kSuperseded, id, {}, index},
                    _("This entry can never be committed without violating safety: {a}'s entry at "
                      "index {at} is from term {own}, "
                      "but another entry, from term {term}, is committed at that index."),
                    {A(id), {"at", compared_index}, {"own", *own_term}, {"term", *committed_term}});
    return true;
}

void RequireLogEntry(Analysis& why, NodeId id, Index index) {
    const Node& node = why.NodeOf(id);
    const Index last_index = node.log().last_index();
    if (last_index >= index) return;
    why.AddPrecondition(_("The leader must have an entry at index {index}."), {{"index", index}},
                        kNeedsLeader);
    const auto& violations = why.cluster.violations();
    if (why.sim.safety_monitor.committed_log().last_index() >= index && !violations.empty()) {
        why.preconditions.back().citation = kNeedsDisks;
        why.AddObstacle(
            {kNoEntry, id, {}, index},
            _("That index has been committed before, and safety has been violated: {detail}."),
            {{"detail", violations.front().detail}});
    }
    const Configuration& members = node.ConfigurationAsOf(last_index);
    why.AddObstacle({kNoEntry, id, {}, index},
                    node.leading() == nullptr ? _("No log has an entry at index {index}.")
                    : members.joint() && index == last_index + 1
                        ? _("{a}'s log ends at index {n}, without the entry that "
                            "completes the membership change from {old} to {new}.")
                        : _("{a}'s log ends at index {n}."),
                    {A(id),
                     {"index", index},
                     {"n", last_index},
                     {"old", PrintSet(members.outgoing_voters)},
                     {"new", PrintSet(members.voters)}});
}

void RequireOwnEntry(Analysis& why, NodeId leader) {
    const Node& node = why.NodeOf(leader);
    if (node.log().last().term == node.current_term()) return;
    why.AddPrecondition(_("{a} must have an entry from its current term, {term}."),
                        {A(leader), {"term", node.current_term()}}, kNeedsOwnTerm);
    why.AddObstacle({kOlderTerm, leader}, _("{a} has no entry from term {term}."),
                    {A(leader), {"term", node.current_term()}});
    CheckChangedRules(why, leader, {Bug::kNoopAsHeartbeat});
}

void RequireFirstCommit(Analysis& why, NodeId leader) {
    const Node& node = why.NodeOf(leader);
    const Log& log = node.log();
    if (log.last().term != node.current_term()) {
        // Otherwise the missing entry is no obstacle: the request itself causes a no-op.
        if (node.options().bugs.Has(Bug::kNoopAsHeartbeat) || node.leading()->transfer)
            RequireOwnEntry(why, leader);
        return;
    }
    if (!log.empty() && log.base().term != log.last().term)
        ExplainReplicaCount(why, leader, log.FirstIndexOfTermAt(log.last_index()));
}

void ExplainApply(Analysis& why, NodeId id, Index index) {
    if (why.NodeOf(id).commit_index() < index) return ExplainCommit(why, id, index);
    why.needed_servers.insert(id);
    why.AddPrecondition(_("{a} must apply its committed entries."), {A(id)});
    CheckStopped(why, id);
    const Index last_applied = why.cluster.server(id).state_machine().last_applied();
    if (last_applied < index)
        why.AddObstacle({kTime, id}, _("Its lastApplied is {n}, not yet {index}."),
                        {{"n", last_applied}, {"index", index}});
}

void ExplainMembership(Analysis& why, NodeId id) {
    if (const auto leader = RequireLeader(why)) return ExplainAdmission(why, *leader, id);
    const NodeId next_leader = ExampleCandidate(why);
    if (why.NodeOf(next_leader).configuration().IsVoter(id)) return;
    RequireChange(why, id, next_leader, /*is_requested=*/false);
    why.DropIfMet();
    RequireCatchUp(why, id);
    CheckStopped(why, id);
    CheckDisk(why, id);
    why.DropIfMet();
}

}  // namespace raft::explain::why_not
