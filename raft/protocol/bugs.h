// The injectable bugs: changes of Raft's rules, all disabled by default. Most are common mistakes
// or come from exams, and a few are harmless.
//
// Search for an enumerator to find the line that injects its bug. assets/data/bugs.json describes
// each bug.
//
// To add a bug:
//
// 1. Add an enumerator, and break the rule behind `HasBug`. Keep that guard on a line of its own
//    and move a longer body to bugs.cpp, so that the handler still reads like the rule.
// 2. Describe the bug in assets/data/bugs.json and assets/data/rule_changes.json, whose keys
//    raft/sim/script/bug_table.h explains.
// 3. If the bug changes how clients are answered, also implement it in
//    raft/verify/model_check/replica.cpp. The model checker does not use the simulator's clients.
#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace raft {

// assets/data/bugs.json lists the bugs in the same order.
enum class Bug : std::uint8_t {
    kCountOldTerms,             // Commits earlier terms by counting replicas.
    kVoteWithoutLogCheck,       // Skips the up-to-date check.
    kForgetVote,                // Does not persist votedFor.
    kAnswerBeforeDisk,          // Acknowledges before persisting.
    kAlwaysTruncate,            // Deletes all entries after prevLogIndex.
    kIgnoreHeartbeats,          // Leader contact does not reset the timer.
    kEqualTimeouts,             // Does not randomize election timeouts.
    kNoopAsHeartbeat,           // Sends a heartbeat instead of the no-op.
    kSwitchAtOnce,              // Skips the joint configuration.
    kReadOwnState,              // Reads without confirming leadership.
    kLeaseWithoutDriftBound,    // Ignores clock drift.
    kChangeBeforeCommit,        // Reconfigures before its first commit.
    kApplyWhenAppended,         // Applies uncommitted entries.
    kRetryWithoutSession,       // Clients retry without a session.
    kCommitOwnLog,              // Commits beyond the last new entry.
    kReadBeforeCommit,          // Serves reads before its first commit.
    kHeartbeatWithoutCheck,     // Skips the consistency check.
    kKeepAfterConflict,         // Keeps the entries after a conflict.
    kCountOldAnswers,           // Accepts replies from earlier terms.
    kLeaveAtOnce,               // Steps down before its removal is committed.
    kVoteForAll,                // Votes more than once in a term.
    kLongerLogWins,             // Compares logs by length alone.
    kRefusalRestartsTimer,      // A rejected vote resets the timer.
    kObeyOldLeader,             // Accepts AppendEntries from a stale term.
    kForgetTerm,                // Persists the log, but not currentTerm or votedFor.
    kOverlappingChanges,        // Starts a membership change while another is uncommitted.
    kKeepLeading,               // Adopts a higher term without stepping down.
    kNoConsistencyCheck,        // Accepts entries whether or not the logs match.
    kSmallQuorum,               // Commits with one replica fewer than a majority.
    kLastTermOnly,              // Compares logs by their last terms alone.
    kAnswerByIndex,             // Answers a client with whatever entry is applied at its index.
    kContinueAfterFailedWrite,  // A leader drops the entries of a failed write, and stays leader.
    kDiscardDamagedEntries,     // Treats damaged entries that it had synced as a torn write.
    kHalfOfVotesWins,           // Wins an election with exactly half of the votes.
    kCheckQuorumWithoutSelf,    // CheckQuorum does not count the leader.
    kRememberLastRequest,       // A session recognizes only a duplicate of its last command.
    kTermFromLog,               // Persists the last entry's term in place of currentTerm.
    kPersistOnlyCommitted,      // Persists an entry only once it is committed.
    kVoteBeforeTerm,            // Writes votedFor and currentTerm separately.
    kVoteBeforeDisk,            // Sends a vote before persisting it.
    kPersistCommitIndex,        // Keeps commitIndex across a restart.
    kApplyOutOfOrder,           // Applies the newest committed command first.
    kSilentRejection,           // Does not reply when it rejects a vote.
    kVoteKeepsTimer,            // Granting a vote does not reset the timer.
    kFirstServerCampaigns,      // Only the first voter starts elections.
    kNoSelfVote,                // A candidate does not count its own vote.
    kAskAMajority,              // Asks only as many voters as it needs.
    kElectAlone,                // This and the next three: the election quorum.
    kElectionQuorum2,
    kElectionQuorum4,
    kElectUnanimously,
    kCandidateStays,       // A candidate does not yield to the leader.
    kCandidateWaits,       // A candidate starts no second election.
    kHeartbeatClearsVote,  // Leader contact clears votedFor.
    kNoHeartbeats,         // Sends no periodic heartbeats.
    kNextFrom1,            // A new leader's nextIndex is 1.
    kMatchFromLastIndex,   // A new leader's matchIndex is its last index.
    kSendOneEntry,         // Sends one entry per AppendEntries.
    kMatchOwnLog,          // On success, matchIndex is the leader's last index.
    kMatchWhenSent,        // Advances matchIndex when it sends.
    kNeverBackOff,         // Does not lower nextIndex after a rejection.
    kBackOffTo1,           // Lowers nextIndex to 1 after a rejection.
    kCommitAlone,          // This and the next three: the commit quorum.
    kCommitQuorum2,
    kCommitQuorum4,
    kCommitUnanimously,
    kStopAtOldTerm,          // The search for N ends at an earlier term.
    kVoteInOldTerm,          // Does not check the term of a RequestVote.
    kVoteOnce,               // Rejects the candidate that it has voted for.
    kStrictlyLongerLog,      // Rejects a log that ends like its own.
    kUnrecordedVote,         // Grants a vote without setting votedFor.
    kAppendAll,              // Appends entries that it already has.
    kIgnoreLeaderCommit,     // Skips step 5 of AppendEntries.
    kSnapshotDiscardsLog,    // A snapshot always replaces the whole log.
    kInstallOldSnapshot,     // Installs a snapshot of what it has committed.
    kSnapshotCommitsLog,     // A chunk commits the follower's unchecked log.
    kLastVoterKeepsTerm,     // The only voter leads without a new term.
    kRemovedNeverCampaigns,  // Stops campaigning once its removal is appended.
    kFilterBeforeLog,        // Only the leader filters duplicates, before appending.
    kCountDuplicateVotes,    // Counts a duplicated vote again.
    kStepDownClearsVote,     // A leader that loses its quorum clears votedFor.
    kClearLogOnMismatch,     // A failed consistency check deletes the log.
    kSnapshotWithoutConfig,  // A follower ignores a snapshot's configuration.
    kLastTermAndLength,      // Rejects every shorter log, whatever its last term.
    kEnd,                    // Not a bug.
};

constexpr auto kBugCount = static_cast<std::size_t>(Bug::kEnd);

// A set of enabled bugs. Initially empty.
class BugSet {
  public:
    // Whether the set has any of `bugs`.
    template <class... Bugs>
    [[nodiscard]] bool Has(Bugs... bugs) const {
        return (bits_[IndexOf(bugs)] || ...);
    }
    [[nodiscard]] bool empty() const { return bits_.none(); }
    // Returns the bugs in the order of the enumerators.
    [[nodiscard]] std::vector<Bug> List() const;
    void Set(Bug bug, bool enabled) { bits_[IndexOf(bug)] = enabled; }

    // Whether an election or a commit may need more or fewer voters than a majority.
    [[nodiscard]] bool ChangesElectionQuorum() const {
        using enum Bug;
        return Has(kHalfOfVotesWins, kElectAlone, kElectionQuorum2, kElectionQuorum4,
                   kElectUnanimously, kNoSelfVote, kCountDuplicateVotes);
    }
    [[nodiscard]] bool ChangesCommitQuorum() const {
        using enum Bug;
        return Has(kSmallQuorum, kCommitAlone, kCommitQuorum2, kCommitQuorum4, kCommitUnanimously);
    }
    // Return how many of `voter_count` voters must vote for a leader, or store a committed entry.
    // That is a majority unless one of the above holds, and never more than `voter_count`.
    // REQUIRES: voter_count > 0.
    [[nodiscard]] std::size_t ElectionQuorum(std::size_t voter_count) const;
    [[nodiscard]] std::size_t CommitQuorum(std::size_t voter_count) const;
    // Returns the size of the cluster for which a quorum of 2 or 4 is meant, if the set has one.
    [[nodiscard]] std::optional<std::uint32_t> FixedServerCount() const;

    bool operator==(const BugSet&) const = default;

  private:
    static constexpr std::size_t IndexOf(Bug bug) { return static_cast<std::size_t>(bug); }

    std::bitset<kBugCount> bits_{};
};

}  // namespace raft
