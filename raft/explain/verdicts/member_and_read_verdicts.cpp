// The verdicts of membership changes, leadership transfers, read-only queries and leases.

#include "raft/explain/verdicts/verdicts.h"

namespace raft::explain::member_and_read_verdicts {

using enum Tone;
using enum EventImportance;
using enum RuleOutcome;

// clang-format off
constexpr PhraseSpec<ChangeKind> kChangeKinds[] = {
    {ChangeKind::kAdd, "add", _("to add {whom}")},
    {ChangeKind::kAddLearner, "add-learner", _("to add {whom} as a learner")},
    {ChangeKind::kAddNow, "add-now", _("to add {whom} as a voter immediately")},
    {ChangeKind::kPromote, "promote", _("to promote {whom} to voter")},
    {ChangeKind::kDemote, "demote", _("to demote {whom} to learner")},
    {ChangeKind::kRemove, "remove", _("to remove {whom}")},
    {ChangeKind::kReplace, "change", _("to change the set of voters")},
};

constexpr RuleCitation kLeaderChanges = {
    _("A membership change is a log entry, so only the leader can start one."), "§6", "§4.1"};
constexpr RuleCitation kTransferStops = {
    _("During a leadership transfer the leader appends no new entries, so that the target can "
      "catch up."), "", "§3.10"};
constexpr RuleCitation kOneAtATime = {
    _("Only one membership change may be in progress at a time. The majorities of consecutive "
      "configurations overlap, but those of configurations further apart may not."), "§6", "§4.1"};

constexpr VerdictSpec<ChangeVerdict> kChangeVerdicts[] = {
    {ChangeVerdict::kAccepted, "accepted", kNotable, kNormal, {Rule::kOneChange, kPassed},
     _("{server} started a membership change {change}{first}."),
     {_("The voters change either through joint consensus or one server at a time. Both methods "
        "prevent two disjoint majorities from making decisions independently."),
      "§6", "§4.1, §4.3"}},
    {ChangeVerdict::kNotLeader, "not-leader", kNotable, kNormal, {Rule::kOneChange, kRejected},
     _("{server} refused {change}: it was not the leader."),
     kLeaderChanges},
    {ChangeVerdict::kTransferring, "transferring", kNotable, kNormal, {},
     _("{server} refused {change}: a leadership transfer was in progress."),
     kTransferStops},
    {ChangeVerdict::kInProgress, "in-progress", kNotable, kNormal, {Rule::kOneChange, kRejected},
     _("{server} refused {change}: another membership change was in progress."),
     kOneAtATime},
    {ChangeVerdict::kNoOwnCommit, "no-own-commit", kNotable, kNormal,
     {Rule::kChangeAfterCommit, kRejected},
     _("{server} refused {change}: it had not yet committed an entry from its own term."),
     {_("A new leader must commit an entry from its own term before it changes the membership "
        "(Ongaro's 2015 correction). Otherwise an earlier leader's uncommitted change could still "
        "take effect, with a majority that does not overlap with this one's."), "", "§4.1"}},
    {ChangeVerdict::kLost, "lost", kNotable, kNormal, {},
     _("The request {change} stayed unanswered: {server} was elected before the change could "
       "start."),
     kLeaderChanges},
    {ChangeVerdict::kAlreadyVoter, "already-voter", kNotable, kNormal, {},
     _("{server} refused {change}: {whom} was already a voter."),
     kNoRule},
    {ChangeVerdict::kAlreadyLearner, "already-learner", kNotable, kNormal, {},
     _("{server} refused {change}: {whom} was already a learner."),
     kNoRule},
    {ChangeVerdict::kNotAMember, "not-a-member", kNotable, kNormal, {},
     _("{server} refused {change}: {whom} was not a member."),
     kNoRule},
    {ChangeVerdict::kNotALearner, "not-a-learner", kNotable, kNormal, {},
     _("{server} refused {change}: {whom} was not a learner."),
     kNoRule},
    {ChangeVerdict::kLastVoter, "last-voter", kNotable, kNormal, {},
     _("{server} refused {change}: no voter would remain."),
     kNoRule},
    {ChangeVerdict::kSameVoters, "same-voters", kNotable, kNormal, {},
     _("{server} refused {change}: the new set was the same as the current one."),
     kNoRule},
};

constexpr RuleCitation kRounds = {
    _("A new server catches up in rounds before it becomes a voter, so that commits do not have to "
      "wait for it. Each round replicates the entries that the leader had when the round began. "
      "The server has caught up once a round takes less than an election timeout."),
    "§6", "§4.2.1"};

constexpr VerdictSpec<CatchUpReason> kCatchUpReasons[] = {
    {CatchUpReason::kRoundBegun, "round-started", kPlain, kNormal, {Rule::kCatchUp, kWaiting},
     _("{server} started catch-up round {round} for {whom}, up to index {target}{lasted}."),
     kRounds},
    {CatchUpReason::kCaughtUp, "caught-up", kGood, kNormal, {Rule::kCatchUp, kPassed},
     _("{server} found that {whom} had caught up: round {round} took {length}, less than an "
       "election timeout."),
     kRounds},
    {CatchUpReason::kHasWholeLog, "has-whole-log", kGood, kNormal, {Rule::kCatchUp, kPassed},
     _("{server} found that {whom} had caught up: round {round} took {length}, but {whom} then had "
       "the entire log."),
     kRounds},
    {CatchUpReason::kTooSlow, "too-slow", kBad, kNormal, {Rule::kCatchUp, kRejected},
     _("{server} aborted the membership change because {whom} was too slow to catch up: round "
       "{round} had taken {length}."),
     kRounds},
    {CatchUpReason::kSilent, "silent", kBad, kNormal, {Rule::kCatchUp, kNoEffect},
     _("{server} had nothing to send to {whom} and went ahead with the promotion, although {whom} "
       "had not replied for {length}."),
     {_("A learner that has acknowledged the entire log needs no catch-up, so its promotion does "
        "not show that it is running. A voter that is down makes a majority harder to reach."),
      "", "§4.2.1"}},
    {CatchUpReason::kAbandoned, "abandoned", kBad, kNormal, {Rule::kCatchUp, kRejected},
     _("{server} was no longer the leader, so the promotion of {whom} to a voter was abandoned."),
     {_("Only the leader knows that a learner is to be promoted once it has caught up. A new "
        "leader does not continue the change, so it must be requested again."),
      "", "§4.2.1"}},
};

constexpr RuleCitation kLatestConfiguration = {
    _("A server uses the latest configuration in its log, even before that entry is "
      "committed.", "a rule"), "§6", "§4.1"};

constexpr VerdictSpec<ConfigurationReason> kConfigurationReasons[] = {
    {ConfigurationReason::kStarted, "started", kNotable, kNormal,
     {Rule::kUseLatestConfiguration, kPassed},
     _("{server} loaded the latest configuration from its disk: {members}."),
     kLatestConfiguration},
    {ConfigurationReason::kAppended, "appended", kNotable, kNormal,
     {Rule::kUseLatestConfiguration, kPassed},
     _("{server} switched to the configuration in entry {index}: {members}."),
     kLatestConfiguration},
    {ConfigurationReason::kReturned, "reverted", kNotable, kNormal,
     {Rule::kUseLatestConfiguration, kPassed},
     _("{server} reverted to an earlier configuration because a later one was deleted from its "
       "log: {members}."),
     kLatestConfiguration},
    {ConfigurationReason::kSnapshot, "snapshot", kNotable, kNormal,
     {Rule::kUseLatestConfiguration, kPassed},
     _("{server} switched to the configuration from the snapshot: {members}."),
     {_("A snapshot includes the configuration that was in effect at its last included index."),
      "§7", "§5.1"}},
};

constexpr RuleCitation kTransferRule = {
    _("To transfer leadership, the leader stops accepting commands, brings the target's log up to "
      "date and sends it TimeoutNow. If the transfer does not complete within an election timeout, "
      "the leader aborts it."), "", "§3.10"};

constexpr VerdictSpec<TransferReason> kTransferReasons[] = {
    {TransferReason::kStarted, "started", kNotable, kNormal, {Rule::kStartTransfer, kPassed},
     _("{server} began transferring leadership to {target}: matchIndex[{target}] = {match}, last "
       "index {last}."),
     kTransferRule},
    {TransferReason::kTimeoutNowSent, "timeout-now-sent", kNotable, kNormal,
     {Rule::kSendTimeoutNow, kPassed},
     _("{server} sent TimeoutNow to {target}, whose log was complete up to the last index, "
       "{last}."),
     kTransferRule},
    {TransferReason::kAborted, "aborted", kBad, kNormal, {Rule::kAbortTransfer, kPassed},
     _("{server} aborted the transfer to {target} after an election timeout and remained leader: "
       "matchIndex[{target}] = {match}, last index {last}."),
     kTransferRule},
    {TransferReason::kNotLeader, "not-leader", kNotable, kNormal, {Rule::kStartTransfer, kRejected},
     _("{server} could not transfer leadership to {target}: it was not the leader."),
     kTransferRule},
    {TransferReason::kTargetIsSelf, "target-is-self", kNotable, kNormal,
     {Rule::kStartTransfer, kRejected},
     _("{server} did not transfer leadership: {target} was already the leader."),
     kTransferRule},
    {TransferReason::kNotAVoter, "not-a-voter", kNotable, kNormal,
     {Rule::kStartTransfer, kRejected},
     _("{server} could not transfer leadership to {target}: {target} was not a voter in the newest "
       "configuration."),
     kTransferRule},
    {TransferReason::kInProgress, "in-progress", kNotable, kNormal,
     {Rule::kStartTransfer, kRejected},
     _("{server} could not transfer leadership to {target}: another transfer was in progress."),
     kTransferRule},
};

constexpr RuleCitation kReadIndex = {
    _("ReadIndex serves a read without a log entry. The leader records its commitIndex as the "
      "readIndex, confirms with a new round of heartbeats that a majority still follows it, and "
      "replies once it has applied that index."), "§8", "§6.4"};
constexpr RuleCitation kOwnTermFirst = {
    _("A new leader has every committed entry, but does not know which entries are committed until "
      "it commits one from its own term, usually its no-op."), "§8", "§6.4"};
constexpr RuleCitation kLease = {
    _("Once a majority acknowledges a round of heartbeats, the leader holds a lease from the start "
      "of that round for the minimum election timeout divided by the clock drift bound. If clocks "
      "stay within that bound, no other leader can be elected during the lease."), "§8", "§6.4.1"};
constexpr RuleCitation kFollowerLease = {
    _("The leader commits no entry that a lease holder lacks, so a follower with a lease can serve "
      "a read once it has applied its whole log. Follower leases resemble quorum leases; they are "
      "in neither the paper nor the dissertation."), "", ""};
constexpr RuleCitation kAskLeader = {
    _("A follower can serve a read by asking the leader for a readIndex and waiting until it has "
      "applied that index."), "", "§6.4"};
constexpr RuleCitation kReadOwnStateBug = {
    _("Bug read-own-state is injected. A leader that has been deposed without knowing it can "
      "return stale data."), "§8", "§6.4"};
constexpr RuleCitation kReadBeforeCommitBug = {
    _("Bug read-before-commit is injected. A new leader's commitIndex may be behind its "
      "predecessor's, so the read can return stale data."), "§8", "§6.4"};

constexpr VerdictSpec<ReadReason> kReadReasons[] = {
    {ReadReason::kRoundBegun, "round-started", kPlain, kNormal,
     {Rule::kConfirmLeadership, kWaiting},
     _("{server} set readIndex = {index} for a read{asker} and started heartbeat round "
       "{round} to confirm that it is still leader."),
     kReadIndex},
    {ReadReason::kJoinedRound, "joined-round", kPlain, kDetail,
     {Rule::kConfirmLeadership, kWaiting},
     _("{server} set readIndex = {index} for a read{asker} and queued it for the next "
       "heartbeat round, {round}."),
     kReadIndex},
    {ReadReason::kWaitsForOwnTerm, "waits-for-own-term", kNotable, kNormal,
     {Rule::kReadAfterCommit, kWaiting},
     _("{server} deferred a read{asker}: until it commits an entry from its own term, its "
       "commitIndex {index} may be stale."),
     kOwnTermFirst},
    {ReadReason::kConfirmed, "confirmed", kGood, kNormal, {Rule::kConfirmLeadership, kPassed},
     _("A majority answered {server}'s heartbeat round {round}, so the read{asker} can be "
       "served at readIndex {index}."),
     kReadIndex},
    {ReadReason::kLeaderLeaseValid, "leader-lease-valid", kGood, kNormal,
     {Rule::kLeaseRead, kPassed},
     _("{server} needed no heartbeats for a read{asker} at index {index}: its lease had "
       "{left} left."),
     kLease},
    {ReadReason::kNoLease, "no-lease", kNotable, kNormal, {Rule::kLeaseRead, kRejected},
     _("{server} had no valid lease for a read{asker}{since}."),
     kLease},
    {ReadReason::kLeaseRevoked, "lease-revoked", kNotable, kNormal, {Rule::kLeaseRead, kRejected},
     _("{server} had no lease for a read{asker}: it had given up its lease for a leadership "
       "transfer."),
     {_("A leadership transfer lets the target be elected during the lease, and TimeoutNow can "
        "arrive late, so the leader must give up its lease."), "", "§3.10, §6.4.1"}},
    {ReadReason::kNoLeases, "no-leases", kNotable, kNormal, {Rule::kLeaseRead, kRejected},
     _("{server} had no lease for a read{asker}: leases are disabled without CheckQuorum."),
     {_("A lease relies on followers not voting for another server for an election timeout after "
        "they hear from the leader. Here they do so only with CheckQuorum."), "", "§6.4.1"}},
    {ReadReason::kFollowerLeaseValid, "follower-lease-valid", kGood, kNormal,
     {Rule::kFollowerLease, kPassed},
     _("{server}'s lease had {left} left, so it could serve a read itself after applying its "
       "last entry, {index}."),
     kFollowerLease},
    {ReadReason::kForwarded, "forwarded", kPlain, kDetail, {Rule::kFollowerRead, kWaiting},
     _("{server} asked the leader {other} for a readIndex for a read."),
     kAskLeader},
    {ReadReason::kIndexLearned, "index-learned", kGood, kNormal, {Rule::kFollowerRead, kPassed},
     _("{server} received readIndex {index} from {other}, and can serve the read once it has "
       "applied that index."),
     kAskLeader},
    {ReadReason::kOwnState, "own-state", kBad, kNormal, {Rule::kSetReadIndex, kPassed},
     _("{server} served a read{asker} at index {index} without confirming that it is still "
       "leader."),
     kReadOwnStateBug},
    {ReadReason::kTooEarly, "too-early", kBad, kNormal, {Rule::kReadAfterCommit, kNoEffect},
     _("{server} used commitIndex {index} for a read{asker} before committing an entry from "
       "its own term."),
     kReadBeforeCommitBug},
    {ReadReason::kNoLeader, "no-leader", kNotable, kNormal, {},
     _("{server} could not serve a read: it was not the leader and did not know of one."),
     kAskLeader},
    {ReadReason::kNotLeader, "not-leader", kNotable, kNormal, {},
     _("{server} could not serve a read: it was not the leader, and named {other} instead."),
     kAskLeader},
    {ReadReason::kSteppedDown, "stepped-down", kNotable, kNormal, {},
     _("{server} abandoned a read: it had stepped down as leader."),
     {_("A leader that steps down can no longer confirm a readIndex, so its pending reads fail."),
      "§8", "§6.4"}},
    {ReadReason::kLeaderLost, "leader-lost", kNotable, kNormal, {},
     _("{server} abandoned a read: it no longer followed the leader that it had asked for a "
       "readIndex."),
     kAskLeader},
};

constexpr VerdictSpec<LeaseReason> kLeaseReasons[] = {
    {LeaseReason::kGranted, "granted", kGood, kNormal, {Rule::kFollowerLease, kPassed},
     _("{server} received a lease from the leader of term {term}: it can serve reads locally for "
       "{left}."),
     kFollowerLease},
    {LeaseReason::kRenewed, "renewed", kPlain, kDetail, {Rule::kFollowerLease, kPassed},
     _("{server}'s lease for term {term} was renewed and expires in {left}."),
     kFollowerLease},
};
// clang-format on

}  // namespace raft::explain::member_and_read_verdicts

namespace raft::sim {

explain::PhraseTable<ChangeKind> TableOf(EnumTag<ChangeKind>) {
    return CompleteTable<explain::member_and_read_verdicts::kChangeKinds>();
}
explain::VerdictTable<ChangeVerdict> TableOf(EnumTag<ChangeVerdict>) {
    return CompleteTable<explain::member_and_read_verdicts::kChangeVerdicts>();
}
explain::VerdictTable<CatchUpReason> TableOf(EnumTag<CatchUpReason>) {
    return CompleteTable<explain::member_and_read_verdicts::kCatchUpReasons>();
}
explain::VerdictTable<ConfigurationReason> TableOf(EnumTag<ConfigurationReason>) {
    return CompleteTable<explain::member_and_read_verdicts::kConfigurationReasons>();
}
explain::VerdictTable<TransferReason> TableOf(EnumTag<TransferReason>) {
    return CompleteTable<explain::member_and_read_verdicts::kTransferReasons>();
}
explain::VerdictTable<ReadReason> TableOf(EnumTag<ReadReason>) {
    return CompleteTable<explain::member_and_read_verdicts::kReadReasons>();
}
explain::VerdictTable<LeaseReason> TableOf(EnumTag<LeaseReason>) {
    return CompleteTable<explain::member_and_read_verdicts::kLeaseReasons>();
}

}  // namespace raft::sim
