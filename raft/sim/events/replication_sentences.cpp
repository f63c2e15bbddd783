// Descriptions of replication events: logs, follower progress, commits and snapshots.

#include "raft/sim/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Logs: consistency checks, changes, proposals and ignored messages ----

namespace {

// ---- AppendEntries at a follower ----

constexpr RuleCitation kConsistency = {
    _("Consistency check: a follower accepts AppendEntries only if its log has an entry at "
      "prevLogIndex with term prevLogTerm. As a result, two logs that share an entry are identical "
      "up to that entry."),
    "§5.3", "§3.5"};
constexpr RuleCitation kStaleLeader = {
    _("A server rejects a request with a stale term. Its reply carries currentTerm, which makes "
      "the old leader step down."),
    "§5.1", "§3.3"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(AppendVerdict verdict) {
    switch (verdict) {
        case AppendVerdict::kAccepted:
            return {_("{server} accepted {entries} from {leader} ({new} new): {check}."),
                    {_("A follower keeps the entries that it already has and deletes only those "
                       "from the first conflict onward. A duplicated or delayed AppendEntries is "
                       "therefore harmless."),
                     "§5.3, §5.5", "§3.5"},
                    Tone::kGood};
        case AppendVerdict::kStaleTerm:
            return {_("{server} rejected {leader}'s AppendEntries: the request's term {term} was "
                      "lower than its currentTerm {current}."),
                    kStaleLeader, Tone::kNotable};
        case AppendVerdict::kTooShort:
            return {_("{server} rejected {leader}'s AppendEntries: it had no entry at prevLogIndex "
                      "{index} (its last index was {last})."),
                    kConsistency, Tone::kNotable};
        case AppendVerdict::kConflict:
            return {_("{server} rejected {leader}'s AppendEntries: its entry at prevLogIndex "
                      "{index} had term {own_term}, not prevLogTerm {prev_term}."),
                    kConsistency, Tone::kNotable};
        case AppendVerdict::kBelowCommit:
            return {
                _("{server} acknowledged {leader}'s AppendEntries without changing its log: "
                  "prevLogIndex {index} was below its commitIndex."),
                {_("Committed entries always match the leader's, so the follower simply replies "
                   "that its log matches up to commitIndex. This shortcut is not in Figure 2."),
                 "§5.4", "§3.6"},
                Tone::kPlain};
        case AppendVerdict::kUnchecked:
            return {_("{server} accepted {leader}'s heartbeat although its log did not match at "
                      "{prev} (bug heartbeat-without-check)."),
                    {_("Bug heartbeat-without-check is injected. A heartbeat must pass the "
                       "consistency check too. Otherwise the leader counts replicas that do not "
                       "exist, and can commit an entry that is not on a majority."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case AppendVerdict::kCommitted:
            return {_("{server} dropped {leader}'s AppendEntries: prevLogTerm {prev_term} "
                      "contradicted its committed entry {index}, which has term {own_term}."),
                    {_("Every later leader has every committed entry (Leader Completeness). A "
                       "contradiction means that a bug was injected, a message was forged or a "
                       "disk lost data."),
                     "§5.4", "§3.6"},
                    Tone::kBad};
        case AppendVerdict::kInvalidRequest:
            return {_("{server} dropped {leader}'s AppendEntries: the request was malformed."),
                    {_("Terms never decrease along a log, and no entry has a term higher than its "
                       "leader's."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case AppendVerdict::kFromOwnTerm:
            return {_("{server} dropped {leader}'s AppendEntries for term {term}: {server} was "
                      "itself the leader."),
                    {_("Each term has at most one leader (Election Safety)."), "§5.2", "§3.4"},
                    Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kHeartbeatAccepted = {
    _("{server} accepted {leader}'s heartbeat: {check}."),
    {_("A heartbeat is an AppendEntries with no entries. It shows that the leader is alive, and "
       "goes through the same consistency check."),
     "§5.2", "§3.4"},
    Tone::kPlain};

// Why the consistency check passed.
constexpr MsgId kLogMatched = _("its log matched at {prev}");
constexpr MsgId kMatchedAtStart = _("prevLogIndex 0 always passes the consistency check");

constexpr DescriptionTemplate kAllAccepted = {
    _("{server} accepted {entries} from {leader}: {check}."), kConsistency, Tone::kGood};

constexpr DescriptionTemplate kOldLeaderObeyed = {
    _("{server} accepted {leader}'s AppendEntries although its term {term} was stale (bug "
      "obey-old-leader)."),
    {_("Bug obey-old-leader is injected. A correct server rejects a request with a stale term; "
       "otherwise a deposed leader could overwrite a newer leader's entries."),
     "§5.1", "§3.3"},
    Tone::kBad};

// ---- Changes of a log ----

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(LogReason reason) {
    switch (reason) {
        case LogReason::kProposed:
            return {_("{server} appended a client command to its log as {indices} in term {term}."),
                    {_("The leader appends a client's command to its own log and replicates it to "
                       "the followers with AppendEntries."),
                     "§5.3", "§3.5"},
                    Tone::kPlain};
        case LogReason::kNoop:
            return {_("{server} appended a no-op as {indices}, so that it has an entry from its "
                      "own term {term} to commit."),
                    {_("A new leader appends a no-op entry in its own term. Committing it also "
                       "commits all earlier entries."),
                     "§8", "§6.4"},
                    Tone::kPlain};
        case LogReason::kReplicated:
            return {_("{server} appended {indices} from the leader to its log."),
                    {_("After the consistency check, a follower appends the leader's entries that "
                       "it does not have yet."),
                     "§5.3", "§3.5"},
                    Tone::kPlain};
        case LogReason::kConflict:
            return {_("{server} deleted {indices} from its log: entry {from} conflicted with the "
                      "leader's."),
                    {_("Two entries conflict if they have the same index but different terms. The "
                       "follower then truncates its log from that index."),
                     "§5.3", "§3.5"},
                    Tone::kNotable};
        case LogReason::kDropped:
            return {_("{server} deleted {indices} from its log without checking for a conflict "
                      "(bug always-truncate)."),
                    {_("Bug always-truncate is injected. A correct follower truncates its log only "
                       "at a conflict; otherwise a delayed AppendEntries can delete entries that "
                       "it has already acknowledged."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case LogReason::kKept:
            return {_("{server} kept {indices} after overwriting an earlier, conflicting entry "
                      "(bug keep-after-conflict)."),
                    {_("Bug keep-after-conflict is injected. A correct follower also deletes "
                       "everything after a conflicting entry; otherwise two logs can share an "
                       "entry but differ before it, which violates Log Matching."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case LogReason::kGiven:
            return {_("{server} was set up with a log that ends at index {last}."), kNoRule,
                    Tone::kPlain};
        case LogReason::kConfiguration:
            return {
                _("{server} appended a new configuration to its log as {indices} in term {term}."),
                {_("A configuration is replicated like any other log entry. In Raft, it takes "
                   "effect on a server as soon as it is in that server's log."),
                 "§6", "§4.1"},
                Tone::kNotable};
        case LogReason::kCompacted:
            return {
                _("{server} discarded {indices}, now covered by its snapshot. Its log starts at "
                  "index {first}."),
                {_("Entries that a snapshot covers can be discarded. The consistency check and the "
                   "election restriction need only the snapshot's last included index and term."),
                 "§7", "§5.1"},
                Tone::kPlain};
        case LogReason::kInstalled:
            return {_("{server} replaced its entire log with the leader's snapshot. Its log starts "
                      "at index {first}."),
                    {_("If a follower's log does not contain the snapshot's last included entry, "
                       "the log is either too short or in conflict, so all of it is discarded."),
                     "§7", "§5.1"},
                    Tone::kNotable};
    }
    RAFT_CHECK(false);
}

// ---- Ignored messages, proposals ----

constexpr RuleCitation kTransferTarget = {
    _("TimeoutNow starts an election only on a voter that is not already a candidate."), "",
    "§3.10"};

constexpr RuleCitation kOnlyMyLeader = {
    _("A server accepts TimeoutNow and readIndex values only from the leader that it follows."), "",
    "§3.10, §6.4"};

DescriptionTemplate TemplateFor(IgnoreReason reason) {
    switch (reason) {
        case IgnoreReason::kStaleTerm:
            return {
                _("{server} ignored {from}'s {type}: the message's term {term} was lower than its "
                  "currentTerm {current}."),
                {_("A message from an earlier term is stale and must not affect the current term."),
                 "§5.1", "§3.3"},
                Tone::kPlain};
        case IgnoreReason::kNotIgnored:
            return {_("{server} processed {from}'s {type} although its term {term} was stale (bug "
                      "count-old-answers)."),
                    {_("Bug count-old-answers is injected. A correct server ignores replies from "
                       "earlier terms, because a vote or an acknowledgement is valid only in its "
                       "own term."),
                     "§5.1", "§3.3"},
                    Tone::kBad};
        case IgnoreReason::kNotLeader:
            return {_("{server} ignored {from}'s {type}: {server} was not the leader."),
                    {_("Only a leader tracks the followers' progress and handles their ReadIndex "
                       "requests."),
                     "§5.3", "§3.5"},
                    Tone::kPlain};
        case IgnoreReason::kMisaddressed:
            return {_("{server} ignored {from}'s {type}: the sender or recipient was invalid."),
                    kNoRule, Tone::kBad};
        case IgnoreReason::kImplausible:
            return {
                _("{server} ignored {from}'s {type}: a term, index or offset was out of range."),
                kNoRule, Tone::kBad};
        case IgnoreReason::kNotMyLeader:
            return {_("{server} ignored {from}'s {type}: {from} was not its current leader."),
                    kOnlyMyLeader, Tone::kNotable};
        case IgnoreReason::kCandidate:
            return {_("{server} ignored {from}'s {type}: {server} was already a candidate."),
                    kTransferTarget, Tone::kNotable};
        case IgnoreReason::kNotAVoter:
            return {_("{server} ignored {from}'s {type}: {server} was not a voter and could not "
                      "start an election."),
                    kTransferTarget, Tone::kNotable};
        case IgnoreReason::kUnknownPeer:
            return {_("{server} ignored {from}'s {type}: {from} was not in its configuration."),
                    kNoRule, Tone::kPlain};
        case IgnoreReason::kUnknownRead:
            return {_("{server} ignored {from}'s {type}: it did not match any pending read."),
                    {_("A readIndex is valid only for the read that requested it."), "", "§6.4"},
                    Tone::kPlain};
        case IgnoreReason::kNoPreVotes:
            return {_("{server} ignored {from}'s {type}: that pre-vote round was over."),
                    {_("A pre-vote counts only while the server is a pre-candidate for that term."),
                     "", "§9.6"},
                    Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr RuleCitation kClientsAskLeader = {_("Only the leader accepts commands. Any other server "
                                              "rejects them and names the leader if it knows one."),
                                            "§8", "§6.2"};
constexpr DescriptionTemplate kProposalAccepted = {
    _("{server} accepted a client command as entry {index} in term {term}."), kClientsAskLeader,
    Tone::kPlain};
constexpr DescriptionTemplate kProposalRedirected = {
    _("{server} rejected a client command: it was not the leader, and named {leader} instead."),
    kClientsAskLeader, Tone::kNotable};
constexpr DescriptionTemplate kProposalInTransfer = {
    _("{server} rejected a client command: a leadership transfer was in progress."),
    {_("During a leadership transfer the leader appends no new entries, so that the target can "
       "catch up."),
     "", "§3.10"},
    Tone::kNotable};
constexpr DescriptionTemplate kProposalRefused = {
    _("{server} rejected a client command: it was not the leader and did not know of one."),
    kClientsAskLeader, Tone::kNotable};

DescriptionTemplate AppendWording(const AppendJudged& event) {
    if (event.verdict != AppendVerdict::kAccepted) return TemplateFor(event.verdict);
    if (event.outdated) return kOldLeaderObeyed;
    if (event.entries == 0) return kHeartbeatAccepted;
    return event.entries == event.appended ? kAllAccepted : TemplateFor(event.verdict);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const AppendJudged& event) {
    const std::string prev = formatter.PrevLog(event.prev_log);
    const std::string check = formatter.FormatText(
        event.prev_log.index == 0 ? kMatchedAtStart : kLogMatched, {{"prev", prev}});
    return formatter.Say(AppendWording(event), {{"leader", PrintServer(event.leader)},
                                                {"term", event.term},
                                                {"current", event.current_term},
                                                {"prev", prev},
                                                {"check", check},
                                                {"index", event.prev_log.index},
                                                {"prev_term", event.prev_log.term},
                                                {"own_term", event.own_term_at_prev},
                                                {"last", event.own_last},
                                                {"entries", formatter.EntryCount(event.entries)},
                                                {"new", event.appended}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LogChanged& event) {
    return formatter.Say(
        TemplateFor(event.reason),
        {{"indices", formatter.EntryRange(event.first_changed, event.last_changed)},
         {"from", event.first_changed},
         {"first", event.first_index},
         {"last", event.last_index},
         {"term", event.last_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const MessageIgnored& event) {
    return formatter.Say(TemplateFor(event.reason), {{"type", NameOf(event.type)},
                                                     {"from", PrintServer(event.from)},
                                                     {"term", event.term},
                                                     {"current", event.current_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ProposalJudged& event) {
    const DescriptionTemplate& wording = event.accepted       ? kProposalAccepted
                                         : event.transferring ? kProposalInTransfer
                                         : event.leader       ? kProposalRedirected
                                                              : kProposalRefused;
    return formatter.Say(wording, {{"index", event.entry.index},
                                   {"term", event.entry.term},
                                   {"leader", formatter.Server(event.leader)}});
}

// ---- Follower progress and commitment ----

namespace {

// ---- Follower progress ----

constexpr RuleCitation kRepair = {
    _("When the consistency check fails, the leader moves nextIndex back and tries again until the "
      "logs match. It then sends its entries from that point."),
    "§5.3", "§3.5"};
constexpr RuleCitation kFastRepair = {
    _("With fast backoff, a rejection says where the follower's conflicting term starts or where "
      "its log ends, so that the leader can skip many entries in one step."),
    "§5.3", "§3.5"};
constexpr RuleCitation kMatch = {
    _("matchIndex is the highest index known to be replicated on a follower, and nextIndex is the "
      "next entry to send to it. The leader commits an entry from its current term once a majority "
      "has it."),
    "§5.3", "§3.5"};

constexpr RuleCitation kSendsSnapshot = {
    _("If the leader has already discarded the next entry that a follower needs, it sends its "
      "snapshot with InstallSnapshot, possibly in chunks, and then continues with AppendEntries."),
    "§7", "§5.1"};

constexpr RuleCitation kDelayedReplyRule = {
    _("Replies can be delayed or reordered, so the leader moves nextIndex back only for a "
      "rejection of its current attempt."),
    "§5.3", "§3.5"};
constexpr RuleCitation kLostDisk = {
    _("A follower acknowledges only entries that are on its disk, so either a bug is injected or "
      "the disk lost data. A server that lost its disk can vote twice in a term or elect a leader "
      "that lacks committed entries. Remove it and add it again, so that it catches up before it "
      "votes."),
    "Fig. 2", "§3.8, §4.2.1"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(ProgressReason reason) {
    switch (reason) {
        case ProgressReason::kAccepted:
            return {_("After {follower}'s acknowledgement, {server} set matchIndex[{follower}] = "
                      "{match} and nextIndex[{follower}] = {next}."),
                    kMatch, Tone::kGood};
        case ProgressReason::kBackedOff:
            return {_("After {follower}'s rejection, {server} backed up to nextIndex[{follower}] = "
                      "{next}."),
                    kRepair, Tone::kNotable};
        case ProgressReason::kAlreadyKnown:
            return {_("{follower}'s acknowledgement told {server} nothing new: "
                      "matchIndex[{follower}] stayed at {match}."),
                    kMatch, Tone::kPlain};
        case ProgressReason::kOutdatedRejection:
            return {_("{server} ignored {follower}'s outdated rejection of prevLogIndex {refused}: "
                      "nextIndex[{follower}] was already {next}."),
                    kDelayedReplyRule, Tone::kPlain};
        case ProgressReason::kOldTermRejection:
            return {_("{server} ignored {follower}'s rejection: it referred to a request from an "
                      "earlier term."),
                    kDelayedReplyRule, Tone::kPlain};
        case ProgressReason::kAcknowledgedSince:
            return {_("{server} ignored {follower}'s rejection of prevLogIndex {refused}: "
                      "matchIndex[{follower}] was already {match}."),
                    kDelayedReplyRule, Tone::kPlain};
        case ProgressReason::kRejectedInFlight:
            return {_("{follower} rejected a pipelined AppendEntries at prevLogIndex {refused}. "
                      "Unless matchIndex[{follower}] advances first, {server} will resend from "
                      "index {open} with its next heartbeat."),
                    {_("With pipelining, a rejection means that an earlier AppendEntries was "
                       "either overtaken or lost. The leader waits until its next heartbeat before "
                       "it resends."),
                     "", "§10.2.2"},
                    Tone::kPlain};
        case ProgressReason::kLost:
            return {_("{server} found that {follower} had lost entry {refused} after acknowledging "
                      "it, and reset matchIndex[{follower}] to {match}."),
                    kLostDisk, Tone::kBad};
        case ProgressReason::kBeforeLoss:
            return {_("{server} ignored {follower}'s acknowledgement: it might have been sent "
                      "before {follower} lost its entries."),
                    kMatch, Tone::kNotable};
        case ProgressReason::kImplausible:
            return {_("{server} ignored {follower}'s acknowledgement: it referred to an index "
                      "beyond the end of {server}'s log."),
                    kMatch, Tone::kBad};
        case ProgressReason::kUnknownPeer:
            return {
                _("{server} ignored {follower}'s reply: {follower} was not in its configuration."),
                kNoRule, Tone::kPlain};
        case ProgressReason::kResent:
            return {_("{server} backed up to nextIndex[{follower}] = {next}: {follower} had "
                      "rejected a pipelined AppendEntries and made no progress since."),
                    {_("The leader keeps resending entries until the follower acknowledges them."),
                     "§5.3", "§3.5"},
                    Tone::kNotable};
        case ProgressReason::kNeedsSnapshot:
            return {_("{server} had already discarded entry {next}, so it began sending {follower} "
                      "its snapshot up to index {snapshot} ({total} bytes)."),
                    kSendsSnapshot, Tone::kNotable};
        case ProgressReason::kChunkStored:
            return {_("{server} learned that {follower} had received {stored} of {total} bytes of "
                      "the snapshot up to index {snapshot}."),
                    kSendsSnapshot, Tone::kPlain};
        case ProgressReason::kChunkResent:
            return {_("{server} resent the snapshot chunk at offset {stored} of {total}: "
                      "{follower} had not acknowledged it for a heartbeat interval."),
                    kSendsSnapshot, Tone::kNotable};
        case ProgressReason::kInstalled:
            return {
                _("{follower} had everything in the snapshot up to index {snapshot}, so {server} "
                  "set matchIndex[{follower}] = {match} and nextIndex[{follower}] = {next}."),
                kSendsSnapshot, Tone::kGood};
        case ProgressReason::kChunkOutOfDate:
            return {_("{server} ignored {follower}'s InstallSnapshotReply for index {snapshot}: it "
                      "did not belong to a transfer in progress."),
                    kSendsSnapshot, Tone::kPlain};
        case ProgressReason::kChunkKnown:
            return {_("{follower}'s InstallSnapshotReply for index {snapshot} told {server} "
                      "nothing new."),
                    kSendsSnapshot, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

// With pipelining, nextIndex has usually advanced before the acknowledgement arrives.
constexpr MsgId kAcceptedPipelined =
    _("After {follower}'s acknowledgement, {server} set matchIndex[{follower}] = {match}; "
      "nextIndex[{follower}] stood at {next}.");

constexpr DescriptionTemplate kBackedOffByTerm = {
    _("{server} backed up to nextIndex[{follower}] = {next}: {follower} reported a conflict in "
      "term {conflict_term}, which starts at its index {conflict_index}."),
    kFastRepair, Tone::kNotable};
constexpr DescriptionTemplate kBackedOffToEnd = {
    _("{server} backed up to nextIndex[{follower}] = {next}: {follower} reported that its log ends "
      "before index {conflict_index}."),
    kFastRepair, Tone::kNotable};

// ---- Commitment ----

DescriptionTemplate TemplateFor(CommitReason reason) {
    switch (reason) {
        case CommitReason::kMajority:
            return {
                _("{server} committed {indices}: a majority acknowledged entry {index}, which is "
                  "from the current term {term}."),
                {_("The leader advances commitIndex to an entry from its current term once a "
                   "majority has stored that entry. All earlier entries are committed with it."),
                 "§5.3, §5.4.2", "§3.5, §3.6.2"},
                Tone::kGood};
        case CommitReason::kLeaderCommit:
            return {_("{server} learned from leaderCommit that entry {index} is committed, and set "
                      "commitIndex = {index}."),
                    {_("A follower advances commitIndex to leaderCommit, but not beyond the last "
                       "entry that this AppendEntries has shown to match."),
                     "§5.3", "§3.5"},
                    Tone::kGood};
        case CommitReason::kGiven:
            return {_("{server} was set up with commitIndex = {index}."), kNoRule, Tone::kPlain};
        case CommitReason::kSnapshot:
            return {_("{server} set commitIndex = {index}, the last index of the snapshot that it "
                      "installed."),
                    {_("A snapshot covers only committed entries."), "§7", "§5.1"},
                    Tone::kGood};
        case CommitReason::kAnyTerm:
            return {_("{server} committed {indices} by counting replicas of an entry from the "
                      "earlier term {term} (bug count-old-terms)."),
                    {_("Bug count-old-terms is injected. An entry from an earlier term can be "
                       "stored on a majority and still be overwritten (Figure 8)."),
                     "§5.4.2", "§3.6.2"},
                    Tone::kBad};
        case CommitReason::kOwnLog:
            return {_("{server} set commitIndex = {index}, beyond the entries known to match the "
                      "leader's (bug commit-own-log)."),
                    {_("Bug commit-own-log is injected. A follower's entries beyond those that "
                       "AppendEntries has checked may differ from the leader's."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kCommittedJointly =
    _("{server} committed {indices}: majorities of both the old and the new configuration "
      "acknowledged entry {index} of the current term {term}.");

constexpr RuleCitation kFollowerLeases = {
    _("A follower with a lease serves reads from its own log, so the leader commits no entry that "
      "a lease holder lacks, and a new leader waits for earlier leases to expire. Follower leases "
      "resemble quorum leases; they are in neither the paper nor the dissertation."),
    "", ""};

DescriptionTemplate TemplateFor(HoldBackReason reason) {
    switch (reason) {
        case HoldBackReason::kOlderTerm:
            return {
                _("{server} did not commit entry {index}: it is on a majority, but is from term "
                  "{entry_term}, not the current term {term}."),
                {_("A leader commits by counting replicas only for entries from its current term, "
                   "because a later leader could still overwrite an older entry (Figure 8). Older "
                   "entries are committed together with the first entry from the current term."),
                 "§5.4.2", "§3.6.2"},
                Tone::kNotable};
        case HoldBackReason::kLeaseHolder:
            return {_("{server} delayed committing entry {index}: {holder} had not acknowledged it "
                      "and held a lease for up to {length} more."),
                    kFollowerLeases, Tone::kNotable};
        case HoldBackReason::kRemovedHolder:
            return {_("{server} delayed committing entry {index}: the removed server {holder} held "
                      "a lease for up to {length} more."),
                    kFollowerLeases, Tone::kNotable};
        case HoldBackReason::kOlderLeases:
            return {_("{server} delayed committing entry {index}: an earlier leader might have "
                      "granted leases that last up to {length} more."),
                    kFollowerLeases, Tone::kNotable};
        case HoldBackReason::kUnmatched:
            return {
                _("{server}'s commitIndex stopped at {matched}, below leaderCommit {index}: its "
                  "next entry (term {entry_term}) was not known to match the leader's."),
                {_("A follower advances commitIndex only over entries that AppendEntries has shown "
                   "to match the leader's. Later entries may be left over from an earlier leader."),
                 "§5.3", "§3.5"},
                Tone::kNotable};
    }
    RAFT_CHECK(false);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ProgressJudged& event) {
    const bool fast = event.reason == ProgressReason::kBackedOff && event.fast;
    DescriptionTemplate wording = !fast                      ? TemplateFor(event.reason)
                                  : event.conflict_term == 0 ? kBackedOffToEnd
                                                             : kBackedOffByTerm;
    if (event.reason == ProgressReason::kAccepted && formatter.event().pipelining)
        wording.text = kAcceptedPipelined;
    return formatter.Say(wording, {{"follower", PrintServer(event.follower)},
                                   {"match", event.match_index},
                                   {"next", event.next_index},
                                   {"conflict_term", event.conflict_term},
                                   {"conflict_index", event.conflict_index},
                                   {"snapshot", event.last_included_index},
                                   {"stored", event.stored},
                                   {"total", event.total},
                                   {"refused", event.rejected_index},
                                   {"open", event.match_index + 1}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CommitAdvanced& event) {
    DescriptionTemplate wording = TemplateFor(event.reason);
    if (event.joint) {
        wording.text = kCommittedJointly;
        wording.source.paper = "§5.3, §5.4.2, §6";
        wording.source.dissertation = "§3.5, §3.6.2, §4.3";
    }
    return formatter.Say(wording, {{"indices", formatter.EntryRange(event.from + 1, event.to)},
                                   {"index", event.to},
                                   {"term", event.entry_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const CommitHeldBack& event) {
    return formatter.Say(TemplateFor(event.reason),
                         {{"index", event.index},
                          {"entry_term", event.entry_term},
                          {"term", event.current_term},
                          {"holder", PrintServer(event.holder)},
                          {"matched", event.matched},
                          {"length", PrintDuration(event.lease_remaining)}});
}

// ---- Snapshots: taken, received in chunks, installed ----

namespace {

constexpr DescriptionTemplate kSnapshotTaken = {
    _("{server} took a snapshot of its state machine up to {last}, {size} bytes in size."),
    {_("A snapshot stores the state machine's state, the index and term of the last entry that it "
       "includes, and the configuration at that point. The log up to that entry can then be "
       "discarded."),
     "§7", "§5.1"},
    Tone::kNotable};

constexpr RuleCitation kInstalling = {
    _("If a follower's log contains the snapshot's last included entry, it keeps the entries after "
      "it. Otherwise it discards its entire log. currentTerm and votedFor are not affected."),
    "§7", "§5.1"};
constexpr RuleCitation kChunks = {
    _("A snapshot can be sent in chunks. A follower accepts a chunk only if it continues the data "
      "received so far, from the same leader and for the same snapshot."),
    "Fig. 13", "Fig. 5.3"};
DescriptionTemplate TemplateFor(SnapshotVerdict verdict) {
    switch (verdict) {
        case SnapshotVerdict::kInstalled:
            return {
                _("{server} installed {leader}'s snapshot up to {last}, replacing its entire log."),
                kInstalling, Tone::kGood};
        case SnapshotVerdict::kStored:
            return {_("{server} stored {size} bytes of {leader}'s snapshot up to {last}, {stored} "
                      "bytes so far."),
                    kChunks, Tone::kPlain};
        case SnapshotVerdict::kWrongOffset:
            return {_("{server} rejected a chunk of {leader}'s snapshot up to {last}: its offset "
                      "was {offset}, but {server} expected {stored}."),
                    kChunks, Tone::kNotable};
        case SnapshotVerdict::kOlder:
            return {_("{server} rejected a chunk of {leader}'s snapshot up to {last}: it was "
                      "already receiving a newer snapshot."),
                    kChunks, Tone::kNotable};
        case SnapshotVerdict::kNotNeeded:
            return {_("{server} did not need {leader}'s snapshot up to {last}: its commitIndex had "
                      "already reached that index."),
                    {_("Committed entries are the same on every server, so a snapshot that ends at "
                       "or below commitIndex contains nothing new."),
                     "§7", "§5.1"},
                    Tone::kPlain};
        case SnapshotVerdict::kStaleTerm:
            return {_("{server} rejected {leader}'s InstallSnapshot: the request's term {term} was "
                      "lower than its currentTerm {current}."),
                    kStaleLeader, Tone::kNotable};
        case SnapshotVerdict::kFromOwnTerm:
            return {_("{server} dropped {leader}'s InstallSnapshot for term {term}: {server} was "
                      "itself the leader."),
                    {_("Each term has at most one leader (Election Safety)."), "§5.2", "§3.4"},
                    Tone::kBad};
        case SnapshotVerdict::kInvalidRequest:
            return {_("{server} dropped {leader}'s snapshot up to {last}: it was malformed or "
                      "contradicted a committed entry."),
                    {_("A valid snapshot ends at a committed entry, and its configuration has at "
                       "least one voter."),
                     "§7", "§5.1"},
                    Tone::kBad};
        case SnapshotVerdict::kUnreadable:
            return {_("{server} dropped {leader}'s snapshot up to {last}: its {stored} bytes could "
                      "not be parsed."),
                    kNoRule, Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kKeptLog =
    _("{server} installed {leader}'s snapshot up to {last}. Its log contained that entry, so it "
      "kept any entries after it.");

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotTaken& event) {
    return formatter.Say(kSnapshotTaken,
                         {{"last", formatter.Entry(event.last_included)}, {"size", event.size}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotJudged& event) {
    DescriptionTemplate wording = TemplateFor(event.verdict);
    if (event.verdict == SnapshotVerdict::kInstalled && event.kept_log) wording.text = kKeptLog;
    return formatter.Say(wording, {{"leader", PrintServer(event.leader)},
                                   {"term", event.term},
                                   {"current", event.current_term},
                                   {"last", formatter.Entry(event.last_included)},
                                   {"offset", event.offset},
                                   {"size", event.size},
                                   {"stored", event.stored}});
}

}  // namespace raft::sim
