// Descriptions of replication events: logs, follower progress, commits and snapshots.

#include "raft/sim/events/describe.h"
#include "raft/sim/script/script.h"

namespace raft::sim {

// ---- Logs: consistency checks, changes, proposals and ignored messages ----

namespace {

// ---- AppendEntries at a follower ----

constexpr RuleCitation kConsistency = {
    _("AppendEntries names the entry right before the new ones; a follower that does not hold it "
      "refuses, so logs that agree at one entry agree in all before it."),
    "§5.3", "§3.5"};
constexpr RuleCitation kStaleLeader = {
    _("A message of an earlier term is refused; the answer carries "
      "the higher term, which makes an old leader step down."),
    "§5.1", "§3.3"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(AppendVerdict verdict) {
    switch (verdict) {
        case AppendVerdict::kAccepted:
            return {_("{server} took {entries} of {leader} {after}, {new} of them new."),
                    {_("The logs agree at the entry before; an entry already there stays, and only "
                       "what differs "
                       "from the leader's gives way. So a repeated or late message does no harm."),
                     "§5.3, §5.5", "§3.5"},
                    Tone::kGood};
        case AppendVerdict::kStaleTerm:
            return {_("{server} refused the AppendEntries of {leader}: it was of term {term}, "
                      "which was over."),
                    kStaleLeader, Tone::kNotable};
        case AppendVerdict::kTooShort:
            return {_("{server} refused the AppendEntries of {leader}: it followed on index "
                      "{index}, but "
                      "{server}'s log ended at index {last}."),
                    kConsistency, Tone::kNotable};
        case AppendVerdict::kConflict:
            return {_("{server} refused the AppendEntries of {leader}: at index {index} the leader "
                      "had an entry "
                      "of term {prev_term}, {server} one of term {own_term}."),
                    kConsistency, Tone::kNotable};
        case AppendVerdict::kBelowCommit:
            return {_("{server} answered {leader} that it agreed up to its commit index: index "
                      "{index} lay below "
                      "it, where nothing can change."),
                    {_("Committed entries are the same on all servers, so a late message about "
                       "them changes "
                       "nothing."),
                     "§5.4", "§3.6"},
                    Tone::kPlain};
        case AppendVerdict::kUnchecked:
            return {
                _("{server} said yes to the heartbeat of {leader} without a look at its log: "
                  "the logs did not "
                  "agree at {prev}."),
                {_("Bug heartbeat-without-check is injected: a heartbeat passes the same check as "
                   "entries do. By a yes "
                   "the leader takes the follower's log for a copy of its own, and commits "
                   "what is not "
                   "there."),
                 "§5.3", "§3.5"},
                Tone::kBad};
        case AppendVerdict::kCommitted:
            return {_("{server} refused the AppendEntries of {leader} as a whole: at index {index} "
                      "the leader had "
                      "an entry of term {prev_term}, but {server} had committed one of term "
                      "{own_term}."),
                    {_("A committed entry is never replaced: every later leader holds it (Leader "
                       "Completeness). "
                       "Where this fails, a rule is broken on purpose, or a disk has lost what it "
                       "held."),
                     "§5.4", "§3.6"},
                    Tone::kBad};
        case AppendVerdict::kInvalidRequest:
            return {_("{server} refused the AppendEntries of {leader} as a whole: no leader that "
                      "keeps to the "
                      "rules could have sent it."),
                    {_("Terms never fall along a log, and no leader has an entry of a later term "
                       "than its own."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case AppendVerdict::kFromOwnTerm:
            return {_("{server} took no notice of {leader}, which claimed to lead term {term}: "
                      "{server} itself "
                      "led it."),
                    {_("A term has one leader at most (Election Safety)."), "§5.2", "§3.4"},
                    Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kHeartbeatTaken = {
    _("{server} accepted the heartbeat of {leader}: their logs agreed at {prev}."),
    {_("A heartbeat is an AppendEntries without entries: it shows that the leader is alive and "
       "passes the same consistency check."),
     "§5.2", "§3.4"},
    Tone::kPlain};

constexpr DescriptionTemplate kFirstHeartbeatTaken = {
    _("{server} accepted the heartbeat of {leader}."), kHeartbeatTaken.source, Tone::kPlain};

constexpr DescriptionTemplate kAllTaken = {_("{server} took {entries} of {leader} {after}."),
                                           kConsistency, Tone::kGood};

constexpr DescriptionTemplate kOldLeaderObeyed = {
    _("{server} took {entries} of {leader} {after}, though {leader} led term {term}, which was "
      "over."),
    {_("Bug obey-old-leader is injected: a message of an earlier term is refused, or an old leader "
       "can replace what a newer one has committed."),
     "§5.1", "§3.3"},
    Tone::kBad};

// ---- Changes of a log ----

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(LogReason reason) {
    switch (reason) {
        case LogReason::kProposed:
            return {
                _("{server} appended a client's command to its log at {indices}, in term {term}."),
                {_("The leader appends a command to its own log and sends it to all others."),
                 "§5.3", "§3.5"},
                Tone::kPlain};
        case LogReason::kNoop:
            return {_("{server} appended the no-op entry of its term {term}, at {indices}."),
                    {_("A new leader appends an entry of its own term without a command: once it "
                       "is committed, "
                       "all before it is."),
                     "§8", "§6.4"},
                    Tone::kPlain};
        case LogReason::kReplicated:
            return {_("{server} appended what the leader sent, at {indices}."),
                    {_("Followers make their logs the same as the leader's."), "§5.3", "§3.5"},
                    Tone::kPlain};
        case LogReason::kConflict:
            return {
                _("{server} removed {indices} from its log: the leader had other entries there."),
                {_("Where an entry differs from the leader's, it and all that follow it give way."),
                 "§5.3", "§3.5"},
                Tone::kNotable};
        case LogReason::kDropped:
            return {
                _("{server} removed {indices} from its log without a look whether the leader "
                  "had other "
                  "entries there."),
                {_("Bug always-truncate is injected: only an entry that differs from the leader's "
                   "may give way. "
                   "A shorter message that arrives late takes entries away that were "
                   "acknowledged already."),
                 "§5.3", "§3.5"},
                Tone::kBad};
        case LogReason::kKept:
            return {_("{server} kept {indices} in its log, behind the entry that gave way to the "
                      "leader's."),
                    {_("Bug keep-after-conflict is injected: all that follows a conflicting entry "
                       "gives "
                       "way, too. What "
                       "is kept makes two logs differ before an entry that both hold."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
        case LogReason::kGiven:
            return {_("{server} was given a log that ended at index {last}."), kNoRule,
                    Tone::kPlain};
        case LogReason::kConfiguration:
            return {_("{server} appended a configuration to its log at {indices}, in term {term}."),
                    {_("A configuration is an entry of the log like any other; the server uses it "
                       "from the moment "
                       "that it is there."),
                     "§6", "§4.1"},
                    Tone::kNotable};
        case LogReason::kCompacted:
            return {_("A snapshot took the place of {indices} in {server}'s log, which began at "
                      "index {first} "
                      "now."),
                    {_("What a snapshot stands for need not be kept: the consistency check and the "
                       "vote check "
                       "need only the index and the term of its last entry."),
                     "§7", "§5.1"},
                    Tone::kPlain};
        case LogReason::kInstalled:
            return {_("The leader's snapshot took the place of {server}'s whole log, {indices}: it "
                      "begins at "
                      "index {first} now."),
                    {_("A log that does not hold the snapshot's last entry has nothing in common "
                       "with what "
                       "follows it, and goes."),
                     "§7", "§5.1"},
                    Tone::kNotable};
    }
    RAFT_CHECK(false);
}

// ---- Ignored messages, proposals ----

constexpr RuleCitation kTransferTarget = {
    _("Only the leader that a server follows can hand over to it, and only to a voter."), "",
    "§3.10"};

constexpr RuleCitation kOnlyMyLeader = {
    _("A server follows one leader in a term: only that one can hand over to it, or tell it which "
      "index a read must wait for."),
    "", "§3.10, §6.4"};

DescriptionTemplate TemplateFor(IgnoreReason reason) {
    switch (reason) {
        case IgnoreReason::kStaleTerm:
            return {_("{server} took no notice of the {type} of {from}: it was of term {term}, "
                      "which was over."),
                    {_("What was meant for an earlier term means nothing in this one."), "§5.1",
                     "§3.3"},
                    Tone::kPlain};
        case IgnoreReason::kNotIgnored:
            return {_("{server} took the {type} of {from} for an answer of its own term, though it "
                      "was of term "
                      "{term}, which was over."),
                    {_("Bug count-old-answers is injected: an answer belongs to its question. What "
                       "held in an earlier "
                       "term need not hold any more."),
                     "§5.1", "§3.3"},
                    Tone::kBad};
        case IgnoreReason::kNotLeader:
            return {
                _("{server} took no notice of the {type} of {from}: only a leader had use for it."),
                {_("Only the leader of a term keeps track of what followers hold."), "§5.3",
                 "§3.5"},
                Tone::kPlain};
        case IgnoreReason::kMisaddressed:
            return {
                _("{server} took no notice of the {type} of {from}: no other server had sent it to "
                  "{server}."),
                kNoRule, Tone::kBad};
        case IgnoreReason::kImplausible:
            return {_("{server} took no notice of the {type} of {from}: it held numbers that no "
                      "run reaches."),
                    kNoRule, Tone::kBad};
        case IgnoreReason::kNotMyLeader:
            return {_("{server} took no notice of the {type} of {from}, which was not the leader "
                      "that it "
                      "follows."),
                    kOnlyMyLeader, Tone::kNotable};
        case IgnoreReason::kCandidate:
            return {_("{server} took no notice of the {type} of {from}: it stood for election "
                      "already."),
                    kTransferTarget, Tone::kNotable};
        case IgnoreReason::kNotAVoter:
            return {_("{server} took no notice of the {type} of {from}: {server} was no voter, so "
                      "it could not "
                      "stand."),
                    kTransferTarget, Tone::kNotable};
        case IgnoreReason::kUnknownPeer:
            return {_("{server} took no notice of the {type} of {from}, which was no member of its "
                      "configuration."),
                    kNoRule, Tone::kPlain};
        case IgnoreReason::kUnknownRead:
            return {
                _("{server} took no notice of the {type} of {from}: it was not about a read that "
                  "{server} had "
                  "asked about."),
                {_("A leader's answer serves the read that was asked about, once."), "", "§6.4"},
                Tone::kPlain};
        case IgnoreReason::kNoPreVotes:
            return {_("{server} took no notice of the {type} of {from}: it was not asking for that "
                      "pre-vote now."),
                    {_("A pre-vote counts only for the question that it answers."), "", "§9.6"},
                    Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr RuleCitation kClientsAskLeader = {
    _("Only the leader takes commands; any other server sends the client there if it knows it."),
    "§8", "§6.2"};
constexpr DescriptionTemplate kProposalAccepted = {
    _("{server} accepted a client's command as the entry {entry}."), kClientsAskLeader,
    Tone::kPlain};
constexpr DescriptionTemplate kProposalRedirected = {
    _("{server} refused a client's command: it did not lead, {leader} did as far as it knew."),
    kClientsAskLeader, Tone::kNotable};
constexpr DescriptionTemplate kProposalInTransfer = {
    _("{server} refused a client's command: it was handing over its leadership."),
    {_("A leader that hands over takes no proposals, so that the target can catch up."), "",
     "§3.10"},
    Tone::kNotable};
constexpr DescriptionTemplate kProposalRefused = {
    _("{server} refused a client's command: it did not lead and knew of no leader."),
    kClientsAskLeader, Tone::kNotable};

DescriptionTemplate AppendWording(const AppendJudged& event) {
    if (event.verdict != AppendVerdict::kAccepted) return TemplateFor(event.verdict);
    if (event.outdated) return kOldLeaderObeyed;
    if (event.entries == 0)
        return event.prev_log.index == 0 ? kFirstHeartbeatTaken : kHeartbeatTaken;
    return event.entries == event.appended ? kAllTaken : TemplateFor(event.verdict);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const AppendJudged& event) {
    return formatter.Say(AppendWording(event), {{"leader", PrintServer(event.leader)},
                                                {"term", event.term},
                                                {"prev", formatter.Entry(event.prev_log)},
                                                {"after", formatter.After(event.prev_log)},
                                                {"index", event.prev_log.index},
                                                {"prev_term", event.prev_log.term},
                                                {"own_term", event.own_term_at_prev},
                                                {"last", event.own_last},
                                                {"entries", formatter.EntryCount(event.entries)},
                                                {"new", event.appended}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const LogChanged& event) {
    return formatter.Say(TemplateFor(event.reason),
                         {{"indices", formatter.Indices(event.first_changed, event.last_changed)},
                          {"first", event.first_index},
                          {"last", event.last_index},
                          {"term", event.last_term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const MessageIgnored& event) {
    return formatter.Say(
        TemplateFor(event.reason),
        {{"type", NameOf(event.type)}, {"from", PrintServer(event.from)}, {"term", event.term}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const ProposalJudged& event) {
    const DescriptionTemplate& wording = event.accepted       ? kProposalAccepted
                                         : event.transferring ? kProposalInTransfer
                                         : event.leader       ? kProposalRedirected
                                                              : kProposalRefused;
    return formatter.Say(wording, {{"entry", formatter.Entry(event.entry)},
                                   {"leader", formatter.Server(event.leader)}});
}

// ---- Follower progress and commitment ----

namespace {

// ---- Follower progress ----

constexpr RuleCitation kRepair = {
    _("After a refusal the leader tries an earlier index, until the logs "
      "meet; from there on it sends its own entries."),
    "§5.3", "§3.5"};
constexpr RuleCitation kFastRepair = {
    _("The refusal names the follower's conflicting term and its first index of that term, so the "
      "leader passes over a whole term at once."),
    "§5.3", "§3.5"};
constexpr RuleCitation kMatch = {
    _("matchIndex is how far the follower is known to agree, on disk; it never falls, and an entry "
      "of the leader's own term is committed once a majority has reached it."),
    "§5.3", "§3.5"};

constexpr RuleCitation kSendsSnapshot = {
    _("What a follower needs next can be compacted away; then the leader sends its snapshot, in "
      "chunks if need be, and goes on with the entries behind it."),
    "§7", "§5.1"};

constexpr RuleCitation kLateAnswer = {
    _("An answer can come late: only a refusal of what the leader would try now moves it."), "§5.3",
    "§3.5"};
constexpr RuleCitation kLostDisk = {
    _("What is acknowledged is on disk. Unless a rule is broken on purpose, this disk has lost it, "
      "and the server's vote as well: it can vote twice in a term, and for a leader that lacks "
      "what is committed. So remove it from the cluster and add it anew: then it votes again only "
      "when it has caught up."),
    "Fig. 2", "§3.8, §4.2.1"};

// NOLINTNEXTLINE(readability-function-size): a table.
DescriptionTemplate TemplateFor(ProgressReason reason) {
    switch (reason) {
        case ProgressReason::kAccepted:
            return {_("{server} learned that {follower} agreed up to index {match}; next it would "
                      "send from index "
                      "{next} on."),
                    kMatch, Tone::kGood};
        case ProgressReason::kBackedOff:
            return {_("{server} went back to index {next} for {follower}, which had refused."),
                    kRepair, Tone::kNotable};
        case ProgressReason::kAlreadyKnown:
            return {_("{server} learned nothing new from {follower}: it was known to agree up to "
                      "index {match}."),
                    kMatch, Tone::kPlain};
        case ProgressReason::kOutdatedRejection:
            return {_("{server} took no notice of {follower}'s refusal: by now it was sending "
                      "something else than "
                      "what follows index {refused}."),
                    kLateAnswer, Tone::kPlain};
        case ProgressReason::kOldTermRejection:
            return {_("{server} took no notice of {follower}'s refusal: it answered a message that "
                      "{server} had "
                      "sent in an earlier term."),
                    kLateAnswer, Tone::kPlain};
        case ProgressReason::kAcknowledgedSince:
            return {_("{server} took no notice of {follower}'s refusal: {follower} had "
                      "acknowledged index "
                      "{refused}, and this could be the older answer."),
                    kLateAnswer, Tone::kPlain};
        case ProgressReason::kRejectedInFlight:
            return {_("{server} had a doubt: {follower} had refused what came after index "
                      "{refused}, with more on "
                      "its way already. Unless some of it is accepted before the next round, all "
                      "from index "
                      "{open} on goes out again."),
                    {_("While entries overtake each other a refusal can settle itself; else "
                       "something was lost."),
                     "§5.3", "§3.5"},
                    Tone::kPlain};
        case ProgressReason::kLost:
            return {_("{server} found that {follower} no longer held index {refused}, which it had "
                      "acknowledged. "
                      "It counted on nothing more of what {follower} had said, and would send its "
                      "log anew."),
                    kLostDisk, Tone::kBad};
        case ProgressReason::kBeforeLoss:
            return {_("{server} did not count an acknowledgement of {follower}: it could be from "
                      "before "
                      "{follower} lost its log."),
                    kMatch, Tone::kNotable};
        case ProgressReason::kImplausible:
            return {_("{server} did not believe the answer of {follower}: it claimed what this log "
                      "cannot hold."),
                    kMatch, Tone::kBad};
        case ProgressReason::kUnknownPeer:
            return {_("{server} took no notice of {follower}, which was no member of its "
                      "configuration."),
                    kNoRule, Tone::kPlain};
        case ProgressReason::kResent:
            return {_("{server} sent {follower} everything from index {next} on again: some of it "
                      "had been "
                      "refused, and nothing was accepted since."),
                    {_("A leader sends again without end what it has no acknowledgement of."),
                     "§5.3", "§3.5"},
                    Tone::kNotable};
        case ProgressReason::kNeedsSnapshot:
            return {_("{server} had compacted away index {next}, which {follower} needs next, and "
                      "began to send "
                      "it the snapshot up to index {snapshot}, {total} bytes."),
                    kSendsSnapshot, Tone::kNotable};
        case ProgressReason::kChunkStored:
            return {_("{server} learned that {follower} had stored {stored} of {total} bytes of "
                      "the snapshot up "
                      "to index {snapshot}."),
                    kSendsSnapshot, Tone::kPlain};
        case ProgressReason::kChunkResent:
            return {_("{server} had heard nothing of the chunk at byte {stored} of {total} for a "
                      "round, and sent "
                      "it to {follower} again."),
                    kSendsSnapshot, Tone::kNotable};
        case ProgressReason::kInstalled:
            return {_("{server} learned that {follower} needed no more of the snapshot up to index "
                      "{snapshot}; "
                      "next it would send from index {next} on."),
                    kSendsSnapshot, Tone::kGood};
        case ProgressReason::kChunkOutOfDate:
            return {_("{server} took no notice of {follower}'s answer about the snapshot up to "
                      "index {snapshot}: "
                      "it was not about what {server} was sending now."),
                    kSendsSnapshot, Tone::kPlain};
        case ProgressReason::kChunkKnown:
            return {_("{server} learned nothing new from {follower}'s answer about the snapshot up "
                      "to index "
                      "{snapshot}."),
                    kSendsSnapshot, Tone::kPlain};
    }
    RAFT_CHECK(false);
}

constexpr DescriptionTemplate kBackedOffByTerm = {
    _("{server} went back to index {next} for {follower}, whose conflicting entries of term "
      "{conflict_term} began at index {conflict_index}."),
    kFastRepair, Tone::kNotable};
constexpr DescriptionTemplate kBackedOffToEnd = {
    _("{server} went back to index {next} for {follower}, whose "
      "log ended before index {conflict_index}."),
    kFastRepair, Tone::kNotable};

// ---- Commitment ----

DescriptionTemplate TemplateFor(CommitReason reason) {
    switch (reason) {
        case CommitReason::kMajority:
            return {_("{server} committed {indices}: a majority had confirmed the entry of its own "
                      "term {term} there."),
                    {_("An entry of the leader's own term is committed once a majority stores it, "
                       "and all entries "
                       "before it with it."),
                     "§5.3, §5.4.2", "§3.5, §3.6.2"},
                    Tone::kGood};
        case CommitReason::kLeaderCommit:
            return {_("{server} committed {indices}, as the leader had said."),
                    {_("A follower's commit index follows the leader's, as far as this message has "
                       "shown the logs "
                       "to agree."),
                     "§5.3", "§3.5"},
                    Tone::kGood};
        case CommitReason::kGiven:
            return {_("{server} was given {indices} as committed."), kNoRule, Tone::kPlain};
        case CommitReason::kSnapshot:
            return {_("{server} took {indices} for committed, since they were in the snapshot that "
                      "it installed."),
                    {_("A snapshot holds committed entries only."), "§7", "§5.1"},
                    Tone::kGood};
        case CommitReason::kAnyTerm:
            return {_("{server} committed {indices}: a majority held the entry there on disk, but "
                      "that entry was "
                      "of term {term}, an earlier one."),
                    {_("Bug count-old-terms is injected: an entry of an earlier term can be on a "
                       "majority and still "
                       "be replaced (Figure 8)."),
                     "§5.4.2", "§3.6.2"},
                    Tone::kBad};
        case CommitReason::kOwnLog:
            return {_("{server} committed {indices}: its own log reached so far, though the "
                      "leader's message had "
                      "not shown that the logs agree there."),
                    {_("Bug commit-own-log is injected: what lies beyond the matched entries can "
                       "differ from the "
                       "leader's."),
                     "§5.3", "§3.5"},
                    Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kCommittedJointly =
    _("{server} committed {indices}: a majority of the old voters and a majority of the new ones "
      "held the entry of its own term {term} there on disk.");

constexpr RuleCitation kFollowerLeases = {
    _("While a follower's lease is out it answers reads from its own log, so nothing is committed "
      "that is not in there, and a new leader waits until all leases of its predecessors are over. "
      "This is in neither text; quorum leases work in this manner."),
    "", ""};

DescriptionTemplate TemplateFor(HoldBackReason reason) {
    switch (reason) {
        case HoldBackReason::kOlderTerm:
            return {_("{server} did not commit index {index}, though a majority held it: that "
                      "entry was of term "
                      "{entry_term}, not of its own term {term}."),
                    {_("A leader does not conclude that an entry of an earlier term is committed "
                       "from counting "
                       "copies: a later leader could still replace it (Figure 8). It follows with "
                       "the first entry "
                       "of the leader's own term."),
                     "§5.4.2", "§3.6.2"},
                    Tone::kNotable};
        case HoldBackReason::kLeaseHolder:
            return {_("{server} did not commit index {index} yet, though a majority held it: "
                      "{holder} did not, "
                      "and may answer reads by its lease for another {length} at most."),
                    kFollowerLeases, Tone::kNotable};
        case HoldBackReason::kRemovedHolder:
            return {_("{server} did not commit index {index} yet, though a majority held it: "
                      "{holder} is no "
                      "member "
                      "any more, but may answer reads by its lease for another {length} at most."),
                    kFollowerLeases, Tone::kNotable};
        case HoldBackReason::kOlderLeases:
            return {_("{server} did not commit index {index} yet, though a majority held it: "
                      "leases that it did "
                      "not grant itself can be out for another {length}."),
                    kFollowerLeases, Tone::kNotable};
        case HoldBackReason::kUnmatched:
            return {_("{server} committed only up to index {matched}, though its leader had "
                      "committed up to index "
                      "{index}: this message had shown their logs to agree only so far. {server}'s "
                      "next entry, of "
                      "term {entry_term}, could be another one than the leader's."),
                    {_("A follower takes for committed what the leader has committed, as far as a "
                       "message has "
                       "compared their logs. What stands behind that can be left over from an "
                       "earlier leader."),
                     "§5.3", "§3.5"},
                    Tone::kNotable};
    }
    RAFT_CHECK(false);
}

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const ProgressJudged& event) {
    const bool fast = event.reason == ProgressReason::kBackedOff && event.fast;
    const DescriptionTemplate& wording = !fast                      ? TemplateFor(event.reason)
                                         : event.conflict_term == 0 ? kBackedOffToEnd
                                                                    : kBackedOffByTerm;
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
    return formatter.Say(wording, {{"indices", formatter.Indices(event.from + 1, event.to)},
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

constexpr DescriptionTemplate kTaken = {
    _("{server} took a snapshot of its state machine after {last}, {size} bytes, in place of the "
      "log up to there."),
    {_("A snapshot holds the state that the committed entries before it led to, the last of them "
       "by index and term, and the latest configuration; so those entries can go."),
     "§7", "§5.1"},
    Tone::kNotable};

constexpr RuleCitation kInstalling = {
    _("A follower that holds none of what a snapshot's last entry says drops its whole log for it; "
      "if it does hold that entry, what follows stays. Its term and its vote stay in any case."),
    "§7", "§5.1"};
constexpr RuleCitation kChunks = {
    _("A snapshot can be sent in chunks. A chunk counts only right behind what is stored of the "
      "same transfer: the same leader, term and last entry."),
    "Fig. 13", "Fig. 5.3"};
DescriptionTemplate TemplateFor(SnapshotVerdict verdict) {
    switch (verdict) {
        case SnapshotVerdict::kInstalled:
            return {
                _("{server} installed the snapshot of {leader} up to {last} in place of its log."),
                kInstalling, Tone::kGood};
        case SnapshotVerdict::kStored:
            return {_("{server} stored {size} bytes of {leader}'s snapshot up to {last}: it had "
                      "{stored} bytes "
                      "now."),
                    kChunks, Tone::kPlain};
        case SnapshotVerdict::kWrongOffset:
            return {_("{server} did not take the chunk of {leader}'s snapshot up to {last}: it "
                      "began at byte "
                      "{offset}, but {server} had {stored} bytes of it."),
                    kChunks, Tone::kNotable};
        case SnapshotVerdict::kOlder:
            return {_("{server} did not take the chunk of {leader}'s snapshot up to {last}: it had "
                      "begun to store "
                      "a newer one of {leader}."),
                    kChunks, Tone::kNotable};
        case SnapshotVerdict::kNotNeeded:
            return {_("{server} did not need the snapshot of {leader} up to {last}: all of it was "
                      "committed here "
                      "already."),
                    {_("Committed entries are the same on all servers, so a snapshot of them "
                       "brings nothing new."),
                     "§7", "§5.1"},
                    Tone::kPlain};
        case SnapshotVerdict::kStaleTerm:
            return {_("{server} refused the snapshot of {leader}: it was of term {term}, which was "
                      "over."),
                    kStaleLeader, Tone::kNotable};
        case SnapshotVerdict::kFromOwnTerm:
            return {_("{server} took no notice of the snapshot of {leader}, which claimed to lead "
                      "term {term}: "
                      "{server} itself led it."),
                    {_("A term has one leader at most (Election Safety)."), "§5.2", "§3.4"},
                    Tone::kBad};
        case SnapshotVerdict::kInvalidRequest:
            return {_("{server} refused the snapshot of {leader} up to {last} as a whole: no "
                      "leader that keeps to "
                      "the rules could have sent it."),
                    {_("A snapshot holds committed entries only, so it ends at an entry that a log "
                       "can hold, and "
                       "says who votes."),
                     "§7", "§5.1"},
                    Tone::kBad};
        case SnapshotVerdict::kUnreadable:
            return {_("{server} refused the snapshot of {leader} up to {last} as a whole: its "
                      "{stored} bytes made "
                      "no state of the machine."),
                    kNoRule, Tone::kBad};
    }
    RAFT_CHECK(false);
}

constexpr MsgId kKeptLog =
    _("{server} installed the snapshot of {leader} up to {last}; its log held that entry, so what "
      "follows it stayed, and was not committed by this.");

}  // namespace

EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotTaken& event) {
    return formatter.Say(kTaken,
                         {{"last", formatter.Entry(event.last_included)}, {"size", event.size}});
}

EventDescription DescribeBody(const EventFormatter& formatter, const SnapshotJudged& event) {
    DescriptionTemplate wording = TemplateFor(event.verdict);
    if (event.verdict == SnapshotVerdict::kInstalled && event.kept_log) wording.text = kKeptLog;
    return formatter.Say(wording, {{"leader", PrintServer(event.leader)},
                                   {"term", event.term},
                                   {"last", formatter.Entry(event.last_included)},
                                   {"offset", event.offset},
                                   {"size", event.size},
                                   {"stored", event.stored}});
}

}  // namespace raft::sim
