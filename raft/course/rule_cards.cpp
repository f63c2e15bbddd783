// The text of the rule cards, one for each rule that the course teaches.

#include <span>

#include "raft/course/practice/puzzles.h"
#include "raft/course/review_state.h"

namespace raft::course {

constexpr RuleCard kRuleCards[] = {
    {"election", "1", "Three votes are a majority", "ring", "§5.2", _("Leader election"),
     _("A follower that does not hear from a leader within its election timeout becomes a "
       "candidate, and is elected if a majority votes for it."),
     _("Followers detect a failed leader by the absence of its heartbeats. Randomized election "
       "timeouts make split votes rare and resolve them quickly."),
     &practice::ElectionPuzzle},
    {"one-vote", "2", "Each candidate has two votes", "ring", "§5.2, Fig. 3", _("Election Safety"),
     _("Each server votes for at most one candidate per term, so a term has at most one leader."),
     _("Any two majorities share a server, which cannot have voted for two candidates. After a "
       "split vote, a term has no leader at all."),
     &practice::OneVotePuzzle},
    {"timing", "2", "Candidates time out before", "ring", "§5.6", _("The timing requirement"),
     _("The election timeout must be much longer than a round trip, and much shorter than the mean "
       "time between failures."),
     _("broadcastTime ≪ electionTimeout ≪ MTBF; about ten round trips is enough. Across "
       "continents, increase the timeout, or candidates time out before their votes arrive and "
       "followers depose healthy leaders. The cost is a slower failover. Except for leases, safety "
       "never depends on timing."),
     &practice::TimingPuzzle},
    {"terms", "3", "No. S1 is the leader of term 1", "ring", "§5.1", _("Terms"),
     _("A server that sees a higher term adopts it and becomes a follower. It rejects requests "
       "from lower terms."),
     _("A partitioned leader still considers itself leader, so two leaders can exist at once, in "
       "different terms. Without a majority the old one commits nothing, and its new entries may "
       "be overwritten."),
     &practice::TermsPuzzle},
    {"majority", "4", "With S3's reply", "logs", "§5.3", _("Commitment"),
     _("An entry is committed once the leader that created it has replicated it on a majority "
       "within its term."),
     _("This also commits all earlier entries. Only then is the entry applied and the client's "
       "write acknowledged."),
     &practice::MajorityPuzzle},
    {"quorum", "5", "With four servers, a quorum", "ring", "§2", _("Fault tolerance"),
     _("A cluster is available while a majority of its servers is up and connected: 2f + 1 servers "
       "tolerate f failures."),
     _("Exactly half is not enough, because the other half could make a different decision. Four "
       "servers therefore tolerate one failure, as three do."),
     &practice::QuorumPuzzle},
    {"matching", "6", "Yes. Every AppendEntries", "logs", "§5.3, Fig. 3", _("Log Matching"),
     _("If two logs have an entry with the same index and term, they are identical up to and "
       "including that entry."),
     _("A leader creates at most one entry per index and only appends to its log (Leader "
       "Append-Only). A follower accepts entries only if the preceding entry matches (the "
       "consistency check). A log therefore has no gaps, and its terms never decrease, though they "
       "may skip. After their common prefix, a follower may lack the leader's entries, or have "
       "uncommitted ones from other terms."),
     &practice::MatchingPuzzle},
    {"conflict", "6", "Nothing. S2 already has", "logs", "§5.3, Fig. 2", _("Conflicting entries"),
     _("A follower deletes entries only from the first conflict onwards: an entry with the same "
       "index as a new one, but a different term."),
     _("A delayed AppendEntries may end before the follower's log does. Truncating the log there "
       "could delete an entry that the leader has already counted."),
     &practice::ConflictPuzzle},
    {"progress", "7", "That completes the log repair", "logs", "§5.3, Fig. 2",
     _("nextIndex and matchIndex"),
     _("nextIndex is the leader's guess of what to send next. Only matchIndex, which the follower "
       "has acknowledged, counts toward a commit."),
     _("A wrong nextIndex costs messages, but never safety. If it is too high, the consistency "
       "check fails and the leader decrements it. If it is too low, the follower receives entries "
       "that it already has, and its reply corrects the guess."),
     &practice::ProgressPuzzle},
    {"up-to-date", "8", "S1 tries first", "logs", "§5.4.1", _("The election restriction"),
     _("A server votes only for a candidate whose log is at least as up-to-date as its own: it "
       "compares the last terms first, then the lengths."),
     _("A long log may consist of uncommitted entries from a partitioned leader. The winner's log "
       "need only be as up-to-date as those of its voters; another server's may be longer or end "
       "in a later term."),
     &practice::UpToDatePuzzle},
    {"completeness", "9", "But all four servers refuse", "logs", "§5.4, Fig. 3",
     _("Leader Completeness"),
     _("A committed entry is in the log of the leader of every later term."),
     _("A committed entry is on a majority, and a candidate needs the votes of a majority. Some "
       "server is in both, and it rejects a less up-to-date log. A high term can depose a leader, "
       "but does not win an election."),
     &practice::CompletenessPuzzle},
    {"own-term", "10", "S1 repairs S2's log", "logs", "§5.4.2, Fig. 8",
     _("Entries of earlier terms"),
     _("A leader commits by counting replicas only for entries of its own term. Earlier entries "
       "are committed with them."),
     _("An entry of an earlier term can be overwritten even if a majority stores it, because a "
       "server that lacks it but has a higher last term can be elected. An entry is safe to apply "
       "only if every server that can ever be elected stores it."),
     &practice::OwnTermPuzzle},
    {"no-op", "11", "The new leader's no-op", "logs", "§8", _("The no-op entry"),
     _("A new leader first appends a no-op entry. Committing it also commits all earlier entries."),
     _("Without it, entries of earlier terms would stay uncommitted until a client writes."),
     &practice::NoOpPuzzle},
    {"follow", "12", "Four. The consistency check", "logs", "§5.4.3, Fig. 2",
     _("State Machine Safety"),
     _("A follower advances commitIndex to leaderCommit, but only as far as the AppendEntries has "
       "shown that the logs match."),
     _("Servers apply only committed entries, in log order, so no two servers ever apply different "
       "commands at the same index."),
     &practice::FollowPuzzle},
    {"old-leader", "13", "Yes. The reply shows", "logs", "§5.4.3", _("A deposed leader's commit"),
     _("A leader that has been replaced can still complete a commit, and that commit is safe."),
     _("A majority must have accepted the entry while still in the old term: either their replies "
       "were delayed, or some had not heard of the election. One of them voted for the new leader "
       "afterwards, so by the election restriction the new leader has the entry too. Voters reject "
       "the old term from then on, so nothing appended in it after the election can be committed."),
     &practice::OldLeaderPuzzle},
    {"vote-on-disk", "14", "No. S3 wrote currentTerm", "ring", "Fig. 2",
     _("Persistent state: the vote"),
     _("A server writes currentTerm and votedFor to stable storage before it replies."),
     _("A server that forgot its vote in a crash could vote again in the same term and complete "
       "two majorities. The two leaders could then create different entries with the same index "
       "and term. commitIndex may be volatile, because a server learns it again from the leader."),
     &practice::VoteOnDiskPuzzle},
    {"log-on-disk", "14", "S3 is down, so S1 needs", "logs", "Fig. 2",
     _("Persistent state: the log"),
     _("A server writes an entry to stable storage before it acknowledges it."),
     _("If a crash could lose an acknowledged entry, a committed entry might remain only on a "
       "minority. A server without it could be elected and overwrite it, and servers would apply "
       "different commands at that index. Losing an unacknowledged entry is safe."),
     &practice::LogOnDiskPuzzle},
    {"once", "15", "The counter stays at 5", "logs", "§8", _("Exactly-once semantics"),
     _("A client gives each command a serial number, and the state machine executes each serial "
       "number only once."),
     _("A command without a reply may or may not have been committed, so the client has to retry. "
       "A duplicate receives the saved result."),
     &practice::OncePuzzle},
    {"snapshot", "16", "The log continues after", "logs", "§7", _("Log compaction"),
     _("A snapshot replaces a prefix of applied entries. The leader sends it to a follower that "
       "needs one of those entries."),
     _("Each server takes snapshots independently. A snapshot records the index and term of its "
       "last entry, for votes and the consistency check, and the configuration at that index."),
     &practice::SnapshotPuzzle},
    {"read", "17", "S1 saves its commitIndex", "ring", "§8", _("Linearizable reads"),
     _("Before a leader serves a read, it must have committed an entry of its term, confirmed its "
       "leadership with a majority, and applied its log up to the readIndex."),
     _("It may have been replaced without knowing it. If a stale read is acceptable, any server "
       "can answer at once."),
     &practice::ReadPuzzle},
    {"lease", "18", "Yes. For a while", "ring", "§8", _("Leases"),
     _("A leader may serve reads locally for slightly less than the minimum election timeout, "
       "counted from when it sent a heartbeat that a majority acknowledged."),
     _("Unlike the rest of Raft, a lease is safe only while clock drift is bounded. Followers must "
       "also grant no votes during that time."),
     &practice::LeasePuzzle},
    {"joint", "20", "Under it, every election", "logs", "§6, Fig. 11", _("Joint consensus"),
     _("In a joint configuration, every election and commit needs both a majority of the old "
       "configuration and a majority of the new configuration."),
     _("A server uses the latest configuration in its log, whether or not it is committed. "
       "Switching directly could create two disjoint majorities. The leader appends C_new only "
       "after C_old,new is committed."),
     &practice::JointPuzzle},
    {"one-change", "21", "Any three of the four", "logs", "dissertation §4.1",
     _("Single-server changes"),
     _("A leader may add or remove one server without joint consensus, once the previous change "
       "and an entry of its own term are committed."),
     _("If two configurations differ by one server, their majorities always overlap. A new server "
       "first catches up as a learner."),
     &practice::OneChangePuzzle},
    {"leaving", "22", "Only S1 can win, because", "logs", "§6", _("Removing the leader"),
     _("A leader that removes itself keeps leading until C_new is committed, and does not count "
       "itself in the majority of C_new."),
     _("Suppose that it stepped down as soon as it appended C_new. In a cluster of two, the other "
       "server would still need its vote, and would be rejected for having an older log. The "
       "removed server would either win and step down forever, or, if it may not campaign, nobody "
       "could win. No data is lost, but the cluster makes no progress."),
     &practice::LeavingPuzzle},
    {"disruption", "23", "S1 steps down, because", "ring", "§6; dissertation §9.6",
     _("Disruptive servers and pre-vote"),
     _("A server that has recently heard from a leader grants no vote, unless that leader "
       "requested the election."),
     _("A removed server gets no heartbeats, and its rising terms would depose one leader after "
       "another. With pre-vote, a server first asks whether it could win, without incrementing its "
       "term."),
     &practice::DisruptionPuzzle},
};

std::span<const RuleCard> RuleCards() {
    return kRuleCards;
}

}  // namespace raft::course
