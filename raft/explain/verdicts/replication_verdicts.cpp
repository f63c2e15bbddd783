// The verdicts of replication: logs, follower progress, commits and snapshots.

#include "raft/explain/verdicts/verdicts.h"

namespace raft::explain::replication_verdicts {

using enum Tone;
using enum EventImportance;
using enum RuleOutcome;

// clang-format off
constexpr RuleCitation kStaleLeader = {
    _("A server rejects a request with a stale term. Its reply carries currentTerm, which makes "
      "the old leader step down."), "§5.1", "§3.3"};
constexpr RuleCitation kContradiction{
    _("Every later leader has every committed entry (Leader Completeness). A contradiction means "
      "that a bug was injected, a message was forged or a disk lost data."), "§5.4", "§3.6"};
constexpr RuleCitation kOrderOfTerms{
    _("Terms never decrease along a log, and no entry has a term higher than its leader's."),
    "§5.3", "§3.5"};
constexpr RuleCitation kValidSnapshot{
    _("A valid snapshot ends at a committed entry, and its configuration has at least one voter."),
    "§7", "§5.1"};
constexpr RuleCitation kNoopOnDemand{
    _("A leader knows which entries are committed only once it has committed one of its own term. "
      "A no-op provides that entry without waiting for a write."), "§8", "§6.4"};
constexpr RuleCitation kConsistency = {
    _("Consistency check: a follower accepts AppendEntries only if its log has an entry at "
      "prevLogIndex with term prevLogTerm. As a result, two logs that share an entry are identical "
      "up to that entry."), "§5.3", "§3.5"};

constexpr VerdictSpec<AppendVerdict> kAppendVerdicts[] = {
    {AppendVerdict::kAccepted, "accepted", kGood, kDetail, {Rule::kConsistencyCheck, kPassed},
     _("{server} accepted {entries} from {leader} ({new} new): {check}."),
     {_("A follower keeps the entries that it already has and deletes only those from the first "
        "conflict onward. A duplicated or delayed AppendEntries is therefore harmless."),
      "§5.3, §5.5", "§3.5"}},
    {AppendVerdict::kStaleTerm, "term", kNotable, kNormal, {Rule::kAppendTerm, kRejected},
     _("{server} rejected {leader}'s AppendEntries: the request's term {term} was lower than its "
       "currentTerm {current}."),
     kStaleLeader},
    {AppendVerdict::kTooShort, "too-short", kNotable, kNormal, {Rule::kConsistencyCheck, kRejected},
     _("{server} rejected {leader}'s AppendEntries: it had no entry at prevLogIndex {index} (its "
       "last index was {last})."),
     kConsistency},
    {AppendVerdict::kConflict, "conflict", kNotable, kNormal, {Rule::kConsistencyCheck, kRejected},
     _("{server} rejected {leader}'s AppendEntries: its entry at prevLogIndex {index} had term "
       "{own_term}, not prevLogTerm {prev_term}."),
     kConsistency},
    {AppendVerdict::kBelowSnapshot, "below-snapshot", kPlain, kNormal,
     {Rule::kConsistencyCheck, kPassed},
     _("{server} accepted {leader}'s AppendEntries without changing its log: prevLogIndex "
       "{index} was within its snapshot."),
     {_("Committed entries always match the leader's, so the follower simply replies that its log "
        "matches up to commitIndex. It cannot check an entry that it has compacted."),
      "§7", "§5.1"}},
    {AppendVerdict::kUnchecked, "unchecked", kBad, kNormal, {Rule::kConsistencyCheck, kPassed},
     _("{server} accepted {leader}'s AppendEntries although its log did not match at {prev}."),
     {_("Bug heartbeat-without-check or no-consistency-check is injected. Every AppendEntries, "
        "even a heartbeat, must pass the consistency check. Otherwise the leader counts replicas "
        "that do not exist, and can commit an entry that is not on a majority."),
      "§5.3", "§3.5"}},
    {AppendVerdict::kCommitted, "committed", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: prevLogTerm {prev_term} contradicted its "
       "committed entry {index}, which has term {own_term}."),
     kContradiction},
    {AppendVerdict::kReplacesCommitted, "replaces-committed", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: it would have replaced a committed entry."),
     kContradiction},
    {AppendVerdict::kInvalidPrevLog, "invalid-prev-log", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: prevLogIndex was {index} and prevLogTerm was "
       "{prev_term}, but either both are 0 or neither is."),
     kNoRule},
    {AppendVerdict::kLaterPrevTerm, "later-prev-term", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: prevLogTerm {prev_term} was higher than the "
       "request's own term {term}."),
     kOrderOfTerms},
    {AppendVerdict::kLaterEntryTerm, "later-entry-term", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: it had an entry from a later term than the "
       "request's own term {term}."),
     kOrderOfTerms},
    {AppendVerdict::kZeroEntryTerm, "zero-entry-term", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: it had an entry of term 0."),
     kNoRule},
    {AppendVerdict::kDecreasingTerms, "decreasing-terms", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries: an entry had a lower term than the entry "
       "before it."),
     kOrderOfTerms},
    {AppendVerdict::kFromOwnTerm, "own-term", kBad, kNormal, {},
     _("{server} dropped {leader}'s AppendEntries for term {term}: {server} was itself the "
       "leader."),
     {_("Each term has at most one leader (Election Safety)."), "§5.2", "§3.4"}},
};

constexpr VerdictSpec<LogReason> kLogReasons[] = {
    {LogReason::kProposed, "proposed", kPlain, kDetail, {Rule::kAppendCommand, kPassed},
     _("{server} appended a client command to its log as {indices} in term {term}."),
     {_("The leader appends a client's command to its own log and replicates it to the followers "
        "with AppendEntries."), "§5.3", "§3.5"}},
    {LogReason::kNoop, "noop", kPlain, kNormal, {Rule::kNoop, kPassed},
     _("{server} appended a no-op as {indices}, so that it has an entry from its own term {term} "
       "to commit."),
     {_("A new leader appends a no-op entry in its own term. Committing it also commits all "
        "earlier entries."), "§8", "§6.4"}},
    {LogReason::kNoopForRead, "noop-for-read", kNotable, kNormal, {Rule::kNoop, kPassed},
     _("{server} appended a no-op as {indices}: it must commit an entry of its term before it "
       "answers a read."),
     kNoopOnDemand},
    {LogReason::kNoopForChange, "noop-for-change", kNotable, kNormal, {Rule::kNoop, kPassed},
     _("{server} appended a no-op as {indices}: it must commit an entry of its term before it "
       "starts a membership change or knows that one is complete."),
     kNoopOnDemand},
    {LogReason::kNoopForLeases, "noop-for-leases", kNotable, kNormal, {Rule::kNoop, kPassed},
     _("{server} appended a no-op as {indices}: it must commit an entry of its term before it "
       "grants leases."),
     kNoopOnDemand},
    {LogReason::kReplicated, "replicated", kPlain, kNormal, {Rule::kAppendNew, kPassed},
     _("{server} appended {indices} from the leader to its log."),
     {_("After the consistency check, a follower appends the leader's entries that it does not "
        "have yet."), "§5.3", "§3.5"}},
    {LogReason::kConflict, "conflict", kNotable, kNormal, {Rule::kDeleteConflict, kPassed},
     _("{server} deleted {indices} from its log: entry {from} conflicted with the leader's."),
     {_("Two entries conflict if they have the same index but different terms. The follower then "
        "truncates its log from that index."), "§5.3", "§3.5"}},
    {LogReason::kDropped, "dropped", kBad, kNormal, {Rule::kDeleteConflict, kPassed},
     _("{server} deleted {indices} from its log without checking for a conflict."),
     {_("Bug always-truncate or clear-log-on-mismatch is injected. A correct follower truncates "
        "its log only at a conflict; otherwise it can delete entries that it has acknowledged."),
      "§5.3", "§3.5"}},
    {LogReason::kKept, "kept", kBad, kNormal, {Rule::kDeleteConflict, kPassed},
     _("{server} kept {indices} after overwriting an earlier, conflicting entry."),
     {_("Bug keep-after-conflict is injected. A correct follower also deletes everything after a "
        "conflicting entry; otherwise two logs can share an entry but differ before it, which "
        "violates Log Matching."), "§5.3", "§3.5"}},
    {LogReason::kGiven, "given", kPlain, kNormal, {},
     _("{server} was set up with a log that ends at index {last}."),
     kNoRule},
    {LogReason::kConfiguration, "configuration", kNotable, kNormal, {},
     _("{server} appended {configuration} to its log as {indices} in term {term}."),
     {_("A configuration is replicated like any other log entry. In Raft, it takes effect on a "
        "server as soon as it is in that server's log."), "§6", "§4.1"}},
    {LogReason::kCompacted, "compacted", kPlain, kNormal, {Rule::kKeepLog, kPassed},
     _("{server} discarded {indices}, now covered by its snapshot. Its log starts at index "
       "{first}."),
     {_("Entries that a snapshot covers can be discarded. The consistency check and the election "
        "restriction need only the snapshot's last included index and term."), "§7", "§5.1"}},
    {LogReason::kInstalled, "installed", kNotable, kNormal, {Rule::kDiscardLog, kPassed},
     _("{server} replaced its entire log with the leader's snapshot. Its log starts at index "
       "{first}."),
     {_("If a follower's log does not contain the snapshot's last included entry, the log is "
        "either too short or in conflict, so all of it is discarded."), "§7", "§5.1"}},
    {LogReason::kRolledBack, "rolled-back", kBad, kHeadline, {Rule::kStopOnFailedWrite, kPassed},
     _("{server} deleted {indices}, which it had failed to write, and stayed leader."),
     {_("A leader never deletes entries from its own log."), "Fig. 3", "Fig. 3.2"}},
};

constexpr RuleCitation kOnlyMyLeader = {
    _("A server accepts TimeoutNow and readIndex values only from the leader that it follows."),
    "", "§3.10, §6.4"};
constexpr RuleCitation kTransferTarget = {
    _("TimeoutNow starts an election only on a voter that is not already a candidate."),
    "", "§3.10"};

constexpr VerdictSpec<IgnoreReason> kIgnoreReasons[] = {
    {IgnoreReason::kStaleTerm, "stale-term", kPlain, kNormal, {Rule::kIgnoreStaleReply, kRejected},
     _("{server} ignored {from}'s {type}: the message's term {term} was lower than its currentTerm "
       "{current}."),
     {_("A message from an earlier term is stale and must not affect the current term."),
      "§5.1", "§3.3"}},
    {IgnoreReason::kNotIgnored, "not-ignored", kBad, kNormal, {Rule::kIgnoreStaleReply, kNoEffect},
     _("{server} processed {from}'s {type} although its term {term} was stale."),
     {_("Bug count-old-answers is injected. A correct server ignores replies from earlier terms, "
        "because a vote or an acknowledgement is valid only in its own term."), "§5.1", "§3.3"}},
    {IgnoreReason::kNotLeader, "not-leader", kPlain, kNormal, {},
     _("{server} ignored {from}'s {type}: {server} was not the leader."),
     {_("Only a leader tracks the followers' progress and handles their ReadIndex requests."),
      "§5.3", "§3.5"}},
    {IgnoreReason::kMisaddressed, "misaddressed", kBad, kNormal, {},
     _("{server} ignored {from}'s {type}: the sender or recipient was invalid."),
     kNoRule},
    {IgnoreReason::kImplausible, "implausible", kBad, kNormal, {},
     _("{server} ignored {from}'s {type}: a term, index or offset was out of range."),
     kNoRule},
    {IgnoreReason::kNotMyLeader, "not-my-leader", kNotable, kNormal, {},
     _("{server} ignored {from}'s {type}: {from} was not its current leader."),
     kOnlyMyLeader},
    {IgnoreReason::kCandidate, "candidate", kNotable, kNormal, {},
     _("{server} ignored {from}'s {type}: {server} was already a candidate."),
     kTransferTarget},
    {IgnoreReason::kNotAVoter, "not-a-voter", kNotable, kNormal, {},
     _("{server} ignored {from}'s {type}: {server} was not a voter and could not start an "
       "election."),
     kTransferTarget},
    {IgnoreReason::kUnknownPeer, "unknown-peer", kPlain, kNormal, {},
     _("{server} ignored {from}'s {type}: {from} was not in its configuration."),
     kNoRule},
    {IgnoreReason::kUnknownRead, "unknown-read", kPlain, kNormal, {},
     _("{server} ignored {from}'s {type}: it did not match any pending read."),
     {_("A readIndex is valid only for the read that requested it."), "", "§6.4"}},
    {IgnoreReason::kNoPreVotes, "no-pre-votes", kPlain, kNormal, {},
     _("{server} ignored {from}'s {type}: that pre-vote round was over."),
     {_("A pre-vote counts only while the server is a pre-candidate for that term."), "", "§9.6"}},
};

constexpr RuleCitation kMatch = {
    _("matchIndex is the highest index known to be replicated on a follower, and nextIndex is the "
      "next entry to send to it. The leader commits an entry from its current term once a majority "
      "has it."), "§5.3", "§3.5"};
constexpr RuleCitation kRepair = {
    _("When the consistency check fails, the leader moves nextIndex back and tries again until the "
      "logs match. It then sends its entries from that point."), "§5.3", "§3.5"};
constexpr RuleCitation kDelayedReplyRule = {
    _("Replies can be delayed or reordered, so the leader moves nextIndex back only for a "
      "rejection of its current attempt."), "§5.3", "§3.5"};
constexpr RuleCitation kLostDisk = {
    _("A follower acknowledges only entries that are on its disk, so either a bug is injected or "
      "the disk lost data. A server that lost its disk can vote twice in a term or elect a leader "
      "that lacks committed entries. If a majority is still running, remove it and add a server "
      "with a new name."),
     "Fig. 2", "§3.8, §4.2.1"};
constexpr RuleCitation kSendsSnapshot = {
    _("If the leader has already discarded the next entry that a follower needs, it sends its "
      "snapshot with InstallSnapshot, possibly in chunks, and then continues with AppendEntries."),
    "§7", "§5.1"};

constexpr VerdictSpec<ProgressReason> kProgressReasons[] = {
    {ProgressReason::kAccepted, "accepted", kGood, kNormal, {Rule::kOnSuccess, kPassed},
     _("After {follower}'s acknowledgement, {server} set matchIndex[{follower}] = {match} and "
       "nextIndex[{follower}] = {next}."),
     kMatch},
    {ProgressReason::kBackedOff, "backed-off", kNotable, kNormal, {Rule::kOnMismatch, kPassed},
     _("After {follower}'s rejection, {server} backed up to nextIndex[{follower}] = {next}."),
     kRepair},
    {ProgressReason::kAlreadyKnown, "already-known", kPlain, kDetail, {Rule::kOnSuccess, kNoEffect},
     _("{follower}'s acknowledgement told {server} nothing new: matchIndex[{follower}] stayed at "
       "{match}."),
     kMatch},
    {ProgressReason::kOutdatedRejection, "out-of-date", kPlain, kNormal,
     {Rule::kOnMismatch, kNoEffect},
     _("{server} ignored {follower}'s outdated rejection of prevLogIndex {refused}: "
       "nextIndex[{follower}] was already {next}."),
     kDelayedReplyRule},
    {ProgressReason::kOldTermRejection, "old-term-rejection", kPlain, kNormal,
     {Rule::kOnMismatch, kNoEffect},
     _("{server} ignored {follower}'s rejection: it referred to a request from an earlier term."),
     kDelayedReplyRule},
    {ProgressReason::kAcknowledgedSince, "acknowledged-since", kPlain, kNormal,
     {Rule::kOnMismatch, kNoEffect},
     _("{server} ignored {follower}'s rejection of prevLogIndex {refused}: matchIndex[{follower}] "
       "was already {match}."),
     kDelayedReplyRule},
    {ProgressReason::kRejectedInFlight, "rejected-in-flight", kPlain, kNormal,
     {Rule::kOnMismatch, kWaiting},
     _("{follower} rejected a pipelined AppendEntries at prevLogIndex {refused}. Unless "
       "matchIndex[{follower}] advances first, {server} will resend from index {open} with its "
       "next heartbeat."),
     {_("With pipelining, a rejection means that an earlier AppendEntries was either overtaken or "
        "lost. The leader waits until its next heartbeat before it resends."), "", "§10.2.2"}},
    {ProgressReason::kLost, "lost", kBad, kNormal, {Rule::kOnMismatch, kPassed},
     _("{server} found that {follower} lacked entry {refused}, which it had counted as stored, and "
       "reset matchIndex[{follower}] to {match}."),
     kLostDisk},
    {ProgressReason::kBeforeLoss, "before-loss", kNotable, kNormal, {Rule::kOnSuccess, kNoEffect},
     _("{server} ignored {follower}'s acknowledgement: it might have been sent before {follower} "
       "lost its entries."),
     kMatch},
    {ProgressReason::kImplausible, "implausible", kBad, kNormal, {Rule::kOnSuccess, kNoEffect},
     _("{server} ignored {follower}'s acknowledgement: it referred to an index beyond the end of "
       "{server}'s log."),
     kMatch},
    {ProgressReason::kUnknownPeer, "unknown-peer", kPlain, kNormal, {},
     _("{server} ignored {follower}'s reply: {follower} was not in its configuration."),
     kNoRule},
    {ProgressReason::kResent, "resent", kNotable, kNormal, {Rule::kOnMismatch, kPassed},
     _("{server} backed up to nextIndex[{follower}] = {next}: {follower} had rejected a pipelined "
       "AppendEntries and made no progress since."),
     {_("The leader keeps resending entries until the follower acknowledges them."),
      "§5.3", "§3.5"}},
    {ProgressReason::kNeedsSnapshot, "needs-snapshot", kNotable, kNormal,
     {Rule::kSendSnapshot, kPassed},
     _("{server} had already discarded entry {next}, so it began sending {follower} its snapshot "
       "up to index {snapshot} ({total} bytes)."),
     kSendsSnapshot},
    {ProgressReason::kChunkStored, "chunk-stored", kPlain, kDetail, {Rule::kSendSnapshot, kPassed},
     _("{server} learned that {follower} had received {stored} of {total} bytes of the snapshot up "
       "to index {snapshot}."),
     kSendsSnapshot},
    {ProgressReason::kChunkResent, "chunk-resent", kNotable, kNormal,
     {Rule::kSendSnapshot, kPassed},
     _("{server} resent the snapshot chunk at offset {stored} of {total}: {follower} had not "
       "acknowledged it for a heartbeat interval."),
     kSendsSnapshot},
    {ProgressReason::kInstalled, "installed", kGood, kNormal, {Rule::kOnSuccess, kPassed},
     _("{follower} had everything in the snapshot up to index {snapshot}, so {server} set "
       "matchIndex[{follower}] = {match} and nextIndex[{follower}] = {next}."),
     kSendsSnapshot},
    {ProgressReason::kChunkOutOfDate, "chunk-out-of-date", kPlain, kDetail,
     {Rule::kSendSnapshot, kNoEffect},
     _("{server} ignored {follower}'s InstallSnapshotReply for index {snapshot}: it did not belong "
       "to a transfer in progress."),
     kSendsSnapshot},
    {ProgressReason::kChunkKnown, "chunk-known", kPlain, kNormal, {Rule::kSendSnapshot, kNoEffect},
     _("{follower}'s InstallSnapshotReply for index {snapshot} told {server} nothing new."),
     kSendsSnapshot},
};

constexpr VerdictSpec<CommitReason> kCommitReasons[] = {
    {CommitReason::kMajority, "majority", kGood, kNormal, {Rule::kCommit, kPassed},
     _("{server} committed {indices}: a majority acknowledged entry {index}, which is from the "
       "current term {term}."),
     {_("The leader advances commitIndex to an entry from its current term once a majority has "
        "stored that entry. All earlier entries are committed with it."),
      "§5.3, §5.4.2", "§3.5, §3.6.2"}},
    {CommitReason::kLeaderCommit, "leader-commit", kGood, kNormal, {Rule::kFollowCommit, kPassed},
     _("{server} learned from leaderCommit that entry {index} is committed, and set commitIndex = "
       "{index}."),
     {_("A follower advances commitIndex to leaderCommit, but not beyond the last entry that this "
        "AppendEntries has shown to match."), "§5.3", "§3.5"}},
    {CommitReason::kGiven, "given", kPlain, kNormal, {},
     _("{server} was set up with commitIndex = {index}."),
     kNoRule},
    {CommitReason::kSnapshot, "snapshot", kGood, kNormal, {Rule::kLoadSnapshot, kPassed},
     _("{server} set commitIndex = {index}, the last index of the snapshot that it installed."),
     {_("A snapshot covers only committed entries."), "§7", "§5.1"}},
    {CommitReason::kAnyTerm, "any-term", kBad, kNormal, {Rule::kCommit, kPassed},
     _("{server} committed {indices} by counting replicas of an entry from the earlier term "
       "{term}."),
     {_("Bug count-old-terms is injected. An entry from an earlier term can be stored on a "
        "majority and still be overwritten (Figure 8)."), "§5.4.2", "§3.6.2"}},
    {CommitReason::kOwnLog, "own-log", kBad, kNormal, {Rule::kFollowCommit, kPassed},
     _("{server} set commitIndex = {index}, beyond the entries known to match the leader's."),
     {_("Bug commit-own-log is injected. A follower's entries beyond those that AppendEntries has "
        "checked may differ from the leader's."), "§5.3", "§3.5"}},
};

constexpr RuleCitation kFollowerLeases = {
    _("A follower with a lease serves reads from its own log, so the leader commits no entry that "
      "a lease holder lacks, and a new leader waits for earlier leases to expire. Follower leases "
      "resemble quorum leases; they are in neither the paper nor the dissertation."), "", ""};

constexpr VerdictSpec<HoldBackReason> kHoldBackReasons[] = {
    {HoldBackReason::kOlderTerm, "older-term", kNotable, kNormal, {Rule::kCommit, kRejected},
     _("{server} did not commit entry {index}: it is on a majority, but is from term {entry_term}, "
       "not the current term {term}."),
     {_("A leader commits by counting replicas only for entries from its current term, because a "
        "later leader could still overwrite an older entry (Figure 8). Older entries are committed "
        "together with the first entry from the current term."), "§5.4.2", "§3.6.2"}},
    {HoldBackReason::kLeaseHolder, "lease-holder", kNotable, kNormal,
     {Rule::kAwaitLeaseHolders, kWaiting},
     _("{server} delayed committing entry {index}: {holder} had not acknowledged it and held a "
       "lease for up to {length} more."),
     kFollowerLeases},
    {HoldBackReason::kRemovedHolder, "removed-lease-holder", kNotable, kNormal,
     {Rule::kAwaitLeaseHolders, kWaiting},
     _("{server} delayed committing entry {index}: the removed server {holder} held a lease for up "
       "to {length} more."),
     kFollowerLeases},
    {HoldBackReason::kOlderLeases, "older-leases", kNotable, kNormal,
     {Rule::kAwaitLeaseHolders, kWaiting},
     _("{server} delayed committing entry {index}: an earlier leader might have granted leases "
       "that last up to {length} more."),
     kFollowerLeases},
    {HoldBackReason::kUnmatched, "unmatched", kNotable, kNormal, {Rule::kFollowCommit, kPassed},
     _("{server}'s commitIndex stopped at {matched}, below leaderCommit {index}: its next entry "
       "(term {entry_term}) was not known to match the leader's."),
     {_("A follower advances commitIndex only over entries that AppendEntries has shown to match "
        "the leader's. Later entries may be left over from an earlier leader."), "§5.3", "§3.5"}},
};

constexpr RuleCitation kInstalling = {
    _("If a follower's log contains the snapshot's last included entry, it keeps the entries after "
      "it. Otherwise it discards its entire log. currentTerm and votedFor are not affected."),
    "§7", "§5.1"};
constexpr RuleCitation kChunks = {
    _("A snapshot can be sent in chunks. A follower accepts a chunk only if it continues the data "
      "received so far, from the same leader and for the same snapshot."), "Fig. 13", "Fig. 5.3"};

constexpr VerdictSpec<SnapshotVerdict> kSnapshotVerdicts[] = {
    {SnapshotVerdict::kInstalled, "installed", kGood, kNormal, {Rule::kSaveSnapshot, kPassed},
     _("{server} installed {leader}'s snapshot up to {last}, replacing its entire log."),
     kInstalling},
    {SnapshotVerdict::kStored, "stored", kPlain, kDetail, {Rule::kAwaitChunks, kWaiting},
     _("{server} received a chunk of {leader}'s snapshot up to {last}. Bytes: {size} in this "
       "chunk, {stored} so far."),
     kChunks},
    {SnapshotVerdict::kWrongOffset, "wrong-offset", kNotable, kNormal,
     {Rule::kWriteChunk, kRejected},
     _("{server} rejected a chunk of {leader}'s snapshot up to {last}: its offset was {offset}, "
       "but {server} expected {stored}."),
     kChunks},
    {SnapshotVerdict::kOlder, "older", kNotable, kNormal, {Rule::kWriteChunk, kNoEffect},
     _("{server} rejected a chunk of {leader}'s snapshot up to {last}: it was already receiving a "
       "newer snapshot."),
     kChunks},
    {SnapshotVerdict::kNotNeeded, "not-needed", kPlain, kNormal, {Rule::kWriteChunk, kNoEffect},
     _("{server} did not need {leader}'s snapshot up to {last}: its commitIndex had already "
       "reached that index."),
     {_("Committed entries are the same on every server, so a snapshot that ends at or below "
        "commitIndex contains nothing new."), "§7", "§5.1"}},
    {SnapshotVerdict::kStaleTerm, "term", kNotable, kNormal, {Rule::kSnapshotTerm, kRejected},
     _("{server} rejected {leader}'s InstallSnapshot: the request's term {term} was lower than its "
       "currentTerm {current}."),
     kStaleLeader},
    {SnapshotVerdict::kFromOwnTerm, "own-term", kBad, kNormal, {},
     _("{server} dropped {leader}'s InstallSnapshot for term {term}: {server} was itself the "
       "leader."),
     {_("Each term has at most one leader (Election Safety)."), "§5.2", "§3.4"}},
    {SnapshotVerdict::kNoLastEntry, "no-last-entry", kBad, kNormal, {},
     _("{server} dropped {leader}'s InstallSnapshot: lastIncludedIndex and lastIncludedTerm were "
       "not both at least 1."),
     kValidSnapshot},
    {SnapshotVerdict::kLaterTerm, "later-term", kBad, kNormal, {},
     _("{server} dropped {leader}'s snapshot up to {last}: lastIncludedTerm was higher than the "
       "request's own term {term}."),
     kOrderOfTerms},
    {SnapshotVerdict::kCommitted, "committed", kBad, kNormal, {},
     _("{server} dropped {leader}'s snapshot up to {last}: {server} had committed an earlier "
       "entry with a higher term."),
     kContradiction},
    {SnapshotVerdict::kNoVoters, "no-voters", kBad, kNormal, {},
     _("{server} dropped {leader}'s snapshot up to {last}: its configuration had no voter."),
     kValidSnapshot},
    {SnapshotVerdict::kUnreadable, "unreadable", kBad, kNormal, {Rule::kSaveSnapshot, kRejected},
     _("{server} dropped {leader}'s snapshot up to {last}: its {stored} bytes could not be "
       "parsed."),
     kNoRule},
};
// clang-format on

}  // namespace raft::explain::replication_verdicts

namespace raft::sim {

explain::VerdictTable<AppendVerdict> TableOf(EnumTag<AppendVerdict>) {
    return CompleteTable<explain::replication_verdicts::kAppendVerdicts>();
}
explain::VerdictTable<LogReason> TableOf(EnumTag<LogReason>) {
    return CompleteTable<explain::replication_verdicts::kLogReasons>();
}
explain::VerdictTable<IgnoreReason> TableOf(EnumTag<IgnoreReason>) {
    return CompleteTable<explain::replication_verdicts::kIgnoreReasons>();
}
explain::VerdictTable<ProgressReason> TableOf(EnumTag<ProgressReason>) {
    return CompleteTable<explain::replication_verdicts::kProgressReasons>();
}
explain::VerdictTable<CommitReason> TableOf(EnumTag<CommitReason>) {
    return CompleteTable<explain::replication_verdicts::kCommitReasons>();
}
explain::VerdictTable<HoldBackReason> TableOf(EnumTag<HoldBackReason>) {
    return CompleteTable<explain::replication_verdicts::kHoldBackReasons>();
}
explain::VerdictTable<SnapshotVerdict> TableOf(EnumTag<SnapshotVerdict>) {
    return CompleteTable<explain::replication_verdicts::kSnapshotVerdicts>();
}

}  // namespace raft::sim
