// The text of the rule cards, one for each rule that the course teaches.

#include <span>

#include "raft/course/practice/puzzles.h"
#include "raft/course/review_state.h"

namespace raft::course {

constexpr RuleCard kRuleCards[] = {
    {"election", "1", "Three: S3 leads", "ring", "§5.2", _("Leader election"),
     _("A server that hears no leader for a random time asks for votes, and leads if more than "
       "half vote for it."),
     _("Nobody reports a crash: the leader sends heartbeats, and their absence is the news. Random "
       "times make ties rare, and end them."),
     &practice::ElectionPuzzle},
    {"one-vote", "2", "Two votes each", "ring", "§5.2, Fig. 3", _("Election Safety"),
     _("Each server has one vote in a term, so a term has at most one leader."),
     _("Any two majorities share a server, and it cannot have voted for both. A term may also end "
       "with no leader (a split vote)."),
     &practice::OneVotePuzzle},
    {"timing", "2", "A new term begins before", "ring", "§5.6", _("The timing requirement"),
     _("The election timeout must be much longer than a round trip, and much shorter than the time "
       "between crashes."),
     _("broadcastTime ≪ electionTimeout ≪ MTBF; about ten round trips do. Across continents, raise "
       "the timeout, or candidates give up before the votes arrive and followers depose live "
       "leaders. The price is a longer pause after a crash. Leases aside, safety never depends on "
       "timing, so nothing else has to change."),
     &practice::TimingPuzzle},
    {"terms", "3", "No: S1 leads term 1", "ring", "§5.1", _("Terms"),
     _("Whoever meets a higher term adopts it and follows; a request of a lower term is refused."),
     _("A leader that is cut off still believes that it leads, so two can lead at once, in "
       "different terms. Alone the old one can commit nothing, and what it writes may be "
       "overwritten."),
     &practice::TermsPuzzle},
    {"majority", "4", "S3 too: three of five", "logs", "§5.3", _("Commitment"),
     _("An entry is committed once the leader that wrote it, still in that term, knows it to be in "
       "more than half of the logs."),
     _("All entries before it are committed with it. Only then is it applied, and the client told "
       "“done”."),
     &practice::MajorityPuzzle},
    {"quorum", "5", "Two crashes stop four", "ring", "§2", _("Fault tolerance"),
     _("A cluster works while more than half of its servers do: 2f + 1 servers bear f failures."),
     _("Exactly half is not enough, since the other half could decide otherwise. So four servers "
       "bear one failure, like three."),
     &practice::QuorumPuzzle},
    {"matching", "6", "It can. The heartbeat asks", "logs", "§5.3, Fig. 3", _("Log Matching"),
     _("If two logs have an entry of the same index and term, they are the same up to and "
       "including it."),
     _("A leader writes one entry at an index and only appends to its own log (Leader "
       "Append-Only), and a follower takes entries only if the one before them matches (the "
       "consistency check). So a log has no gaps, and its terms never fall, though they may skip. "
       "Behind the part that they share, a follower may lack the leader's entries, or hold "
       "uncommitted ones of other terms."),
     &practice::MatchingPuzzle},
    {"conflict", "6", "Nothing. z = 4 is there", "logs", "§5.3, Fig. 2", _("Conflicting entries"),
     _("A follower removes entries only from the first one whose term differs from what the leader "
       "sends."),
     _("A late message is short, but not wrong. Cutting the log behind it could remove an entry "
       "that was already counted."),
     &practice::ConflictPuzzle},
    {"progress", "7", "The triangle, a guess", "logs", "§5.3, Fig. 2",
     _("nextIndex and matchIndex"),
     _("nextIndex is a guess at what to send; only matchIndex, which the follower has confirmed, "
       "counts for a commit."),
     _("A wrong nextIndex costs messages, never safety. Too high: the consistency check fails, and "
       "the leader goes back. Too low: the follower gets entries that it has, changes nothing, and "
       "its answer corrects the guess."),
     &practice::ProgressPuzzle},
    {"up-to-date", "8", "S1 asks. S3 says no", "logs", "§5.4.1", _("The election restriction"),
     _("A vote goes only to a log that is at least as up to date as the voter's: the later last "
       "term wins, and only then the greater length."),
     _("A long log can be full of entries that a leader wrote while it was cut off. A winner need "
       "only match its voters: another log may be longer, or end in a later term."),
     &practice::UpToDatePuzzle},
    {"completeness", "9", "But all refuse S5", "logs", "§5.4, Fig. 3", _("Leader Completeness"),
     _("The leader of every later term has every committed entry."),
     _("A committed entry is on a majority, and a winner needs a majority: one server is in both, "
       "and refuses whoever is behind. A high term ends a leader, but wins no election."),
     &practice::CompletenessPuzzle},
    {"own-term", "10", "It copies x = 2 to S2", "logs", "§5.4.2, Fig. 8",
     _("Entries of earlier terms"),
     _("A leader counts copies only of entries of its own term; older ones are committed along "
       "with those."),
     _("An older entry on a majority can still be overwritten: a server without it, but with a "
       "later last term, can win. Given all logs, an entry is safe to apply only if every server "
       "that could still win an election has it, now or after another winner has overwritten "
       "logs."),
     &practice::OwnTermPuzzle},
    {"no-op", "11", "x = 2 is committed, and nobody", "logs", "§8", _("The no-op entry"),
     _("A new leader first writes an empty entry, whose commit commits all entries before it."),
     _("Without it, older entries would wait until some client happens to write."),
     &practice::NoOpPuzzle},
    {"follow", "12", "Four: the message compared", "logs", "§5.4.3, Fig. 2",
     _("State Machine Safety"),
     _("A follower commits up to the leader's commitIndex, but no further than the message has "
       "shown the logs to agree."),
     _("Servers apply only committed entries, in order. So no two of them ever apply different "
       "commands at the same index."),
     &practice::FollowPuzzle},
    {"old-leader", "13", "Yes. S1 commits x = 2", "logs", "§5.4.3", _("A deposed leader's commit"),
     _("A leader that has been replaced can still complete a commit, and that commit is safe."),
     _("A majority must have taken the entry while still in the old term: their receipts came "
       "late, or some had not heard of the election. One of them voted for the new leader after "
       "taking it, so by the election restriction the new leader has it too. Voters refuse the old "
       "term from then on, so in that term nothing written after the election can be committed."),
     &practice::OldLeaderPuzzle},
    {"vote-on-disk", "14", "No: its vote is on its disk", "ring", "Fig. 2",
     _("Persistent state: the vote"),
     _("currentTerm and votedFor are on disk before a server answers."),
     _("A server that forgot its vote in a crash could vote again in the same term and complete "
       "two majorities: two leaders in one term, which write different entries with the same index "
       "and term. commitIndex may be forgotten: it is learned anew."),
     &practice::VoteOnDiskPuzzle},
    {"log-on-disk", "14", "S2 writes x = 2 to its disk", "logs", "Fig. 2",
     _("Persistent state: the log"), _("An entry is on disk before a server confirms it."),
     _("If a crash took the end of a log that had been counted, a committed entry would be on a "
       "minority. A server without it could win and overwrite it, and servers would apply "
       "different commands at that index. Losing what was never confirmed does no harm."),
     &practice::LogOnDiskPuzzle},
    {"once", "15", "Still 5. The log has", "logs", "§8", _("Exactly-once semantics"),
     _("A client numbers its commands, and the state machine carries out each number only once."),
     _("No answer means “perhaps”, so a client has to ask again. The repetition gets the first "
       "answer."),
     &practice::OncePuzzle},
    {"snapshot", "16", "Entry 5 follows behind", "logs", "§7", _("Log compaction"),
     _("A snapshot replaces applied entries, and is sent to a follower that needs one of them."),
     _("Each server makes its own. It keeps the index and term of its last entry, for votes and "
       "the consistency check, and the list of voters."),
     &practice::SnapshotPuzzle},
    {"read", "17", "It asks: do I still lead", "ring", "§8", _("Linearizable reads"),
     _("Before a leader answers a read, it commits an entry of its term and hears from a majority "
       "that it still leads."),
     _("It may have been replaced without knowing it. Any server can answer at once if an old "
       "value will do."),
     &practice::ReadPuzzle},
    {"lease", "18", "Yes. Nobody else can lead yet", "ring", "§8", _("Leases"),
     _("A leader may answer reads alone for a little less than an election timeout after it sent "
       "what a majority has confirmed."),
     _("This alone in Raft is safe only while clocks run at nearly the same speed."),
     &practice::LeasePuzzle},
    {"joint", "20", "S3 needs two of the old three", "logs", "§6, Fig. 11", _("Joint consensus"),
     _("While the voters change, every election and commit needs a majority of the old list and "
       "one of the new."),
     _("A server goes by the last list in its log, committed or not. Switching at once could leave "
       "two majorities that share no server. The new list alone is written only when the joint one "
       "is committed."),
     &practice::JointPuzzle},
    {"one-change", "21", "Three of four and two of three", "logs", "dissertation §4.1",
     _("Single-server changes"),
     _("One server may join or leave without a joint list, once the last change and an entry of "
       "the own term are committed."),
     _("Majorities of two lists that differ by one server always overlap. A new server catches up "
       "as a learner first."),
     &practice::OneChangePuzzle},
    {"leaving", "22", "Only S1. If it stopped again", "logs", "§6", _("The leader that is removed"),
     _("A leader that removes itself leads on, without counting itself, until the new list is "
       "committed."),
     _("Suppose it stepped down as soon as it wrote the list. Of two servers, the other would "
       "still need its vote, which it refuses to an older log. If it may stand, it wins and steps "
       "down for ever; if not, nobody can win. If many leave, up to half of the old list may win, "
       "write the list and step down in turn. Nothing is lost, but the cluster stands still."),
     &practice::LeavingPuzzle},
    {"disruption", "23", "It steps down: S4", "ring", "§6; dissertation §9.6",
     _("Disruptive servers, PreVote"),
     _("A server that hears a leader helps elect no other, unless that leader asks for it."),
     _("A removed server gets no heartbeats, and its rising terms would depose leader after "
       "leader. With PreVote it first asks whether it could win, and keeps its term."),
     &practice::DisruptionPuzzle},
};

std::span<const RuleCard> RuleCards() {
    return kRuleCards;
}

}  // namespace raft::course
