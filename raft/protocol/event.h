// The trace events that a Node emits in Ready::events, each with a named reason or verdict. Events
// are small, trivially copyable values. Durations are on the emitting server's local clock.
#pragma once

#include <cstdint>
#include <optional>
#include <type_traits>
#include <variant>

#include "raft/protocol/commit.h"
#include "raft/protocol/message.h"
#include "raft/protocol/types.h"
#include "raft/protocol/vote.h"

namespace raft {

enum class Timer : std::uint8_t {
    kElection,   // The election timeout (§5.2).
    kHeartbeat,  // The leader's next heartbeat round (§5.2).
    kQuorum,     // The leader's next CheckQuorum (dissertation §6.2).
    kTransfer,   // The deadline of a leadership transfer (dissertation §3.10).
    kLeases,     // The expiry of a follower lease that blocks a commit.
};

enum class Role : std::uint8_t { kFollower, kPreCandidate, kCandidate, kLeader };

// A set of servers that fits in an event: bit n - 1 stands for Sn. It is empty if any of them has a
// number above 64.
using ServerMask = std::uint64_t;

// Why a server changed its role (Figure 4).
enum class RoleReason : std::uint8_t {
    kStarted,           // It started or restarted, always as a follower.
    kElectionTimeout,   // Its election timeout elapsed (§5.2).
    kManualCampaign,    // The user forced an election.
    kTransfer,          // It received TimeoutNow (dissertation §3.10).
    kPreVoteWon,        // A majority granted its pre-vote (dissertation §9.6).
    kPreVoteLost,       // Its pre-vote can no longer reach a majority.
    kWonElection,       // A majority voted for it (§5.2).
    kHigherTerm,        // It saw a higher term (§5.1).
    kLeaderOfThisTerm,  // As a candidate, it heard from the leader of its term (§5.2).
    kNoQuorum,          // CheckQuorum failed after an election timeout (dissertation §6.2).
    kRemoved,           // As leader, it committed a configuration in which it has no vote (§6).
    kLeftEarly,         // Bug leave-at-once: that configuration is not committed yet.
    kUncountedSelf,     // Bug check-quorum-without-self: it heard a majority, itself included.
    kGiven,             // Set by Node::ForceState.
};

struct RoleChanged {
    Role from = Role::kFollower;
    Role to = Role::kFollower;
    Term term = 0;
    RoleReason reason = RoleReason::kStarted;
    std::uint32_t vote_count = 0;   // kWonElection: the votes granted by Configuration::voters.
    std::uint32_t voter_count = 0;  // kWonElection: the number of those voters.
    std::uint32_t outgoing_vote_count = 0;  // The same two for C_old if joint; otherwise 0.
    std::uint32_t outgoing_voter_count = 0;

    // Whether it won an election without a majority, because a bug has changed the quorum.
    [[nodiscard]] bool won_without_majority() const {
        return (voter_count != 0 && 2 * vote_count <= voter_count) ||
               (outgoing_voter_count != 0 && 2 * outgoing_vote_count <= outgoing_voter_count);
    }
    bool operator==(const RoleChanged&) const = default;
};

// currentTerm increased, and votedFor was reset (§5.1).
struct TermChanged {
    Term from = 0;
    Term to = 0;
    std::optional<NodeId> sender{};  // The sender of the higher term; nullopt for its own election.
    bool is_pre_vote = false;  // It was inferred from the sender's PreVote, which carried `to` + 1.
    bool operator==(const TermChanged&) const = default;
};

// A RequestVote was decided. If a real vote was granted, votedFor is now the candidate.
struct VoteJudged {
    Candidacy candidacy{};
    VoteVerdict verdict = VoteVerdict::kGranted;
    Ballot voter_state{};  // The voter's state before the decision.
    bool is_pre_vote = false;
    bool overrode_stickiness = false;  // A leadership transfer overrode leader stickiness.
    // Microseconds since the last leader contact (kLeaderHeard) or since the restart (kRestarted);
    // otherwise 0.
    std::uint32_t time_since_leader_contact = 0;
    bool operator==(const VoteJudged&) const = default;
};

// The server voted for itself on starting an election (§5.2).
struct VotedForSelf {
    Term term = 0;
    bool operator==(const VotedForSelf&) const = default;
};

enum class CountVerdict : std::uint8_t {
    kCounted,       // The reply was recorded, whether granted or rejected.
    kRepeated,      // This voter has already replied.
    kNotAVoter,     // The sender is not a voter in the current configuration.
    kNotCandidate,  // The receiver is not a candidate.
};

// A reply to RequestVote arrived, or the candidate's own vote became durable.
struct VoteCounted {
    NodeId voter{};
    Term term = 0;
    bool granted = false;
    CountVerdict verdict = CountVerdict::kCounted;
    std::uint32_t vote_count = 0;           // Votes granted so far by Configuration::voters.
    std::uint32_t votes_needed = 0;         // The size of their majority.
    std::uint32_t outgoing_vote_count = 0;  // The same two for C_old if joint; otherwise 0.
    std::uint32_t outgoing_votes_needed = 0;
    bool is_pre_vote = false;
    ServerMask granted_by_mask = 0;  // The servers whose votes have been counted so far.
    bool operator==(const VoteCounted&) const = default;
};

// The server learned the leader of its term, or no longer knows one (nullopt).
struct LeaderChanged {
    std::optional<NodeId> leader{};
    Term term = 0;
    bool operator==(const LeaderChanged&) const = default;
};

enum class TimerReason : std::uint8_t {
    kStarted,       // The server started.
    kLeaderHeard,   // It received an RPC from the current leader (§5.2).
    kVoteGranted,   // It granted a vote (Figure 2).
    kVoteRejected,  // Bug refusal-restarts-timer: it rejected a vote request.
    kElection,      // It started an election (§5.2).
    kLastTerm,      // It cannot start an election, because its term is kNumberMax.
    kSteppedDown,   // It stepped down as leader.
    kFixed,         // Node::FixElectionTimeout changed the length, but not the elapsed time.
    kPreVote,       // It started a pre-vote (dissertation §9.6).
};

// The election timer was reset with a new length.
struct TimerRestarted {
    Micros timeout = 0;
    TimerReason reason = TimerReason::kStarted;
    bool operator==(const TimerRestarted&) const = default;
};

// The outcome of an AppendEntries. The steps are those of Figure 2.
enum class AppendVerdict : std::uint8_t {
    kAccepted,           // Success: the logs match at prevLogIndex, and steps 3 to 5 run.
    kStaleTerm,          // Rejected in step 1: term < currentTerm.
    kTooShort,           // Rejected in step 2: the log ends before prevLogIndex.
    kConflict,           // Rejected in step 2: the entry at prevLogIndex has a different term.
    kBelowSnapshot,      // Success up to commitIndex, with no change: prevLogIndex is compacted.
    kUnchecked,          // Bug heartbeat-without-check: success although the logs do not match.
    kCommitted,          // Dropped: prevLogTerm contradicts a committed entry.
    kReplacesCommitted,  // Dropped: step 3 would delete a committed entry.
    kInvalidPrevLog,     // Dropped: only one of prevLogIndex and prevLogTerm is 0.
    kLaterPrevTerm,      // Dropped: prevLogTerm > term.
    kLaterEntryTerm,     // Dropped: an entry's term > term.
    kZeroEntryTerm,      // Dropped: an entry has term 0.
    kDecreasingTerms,    // Dropped: an entry's term is lower than that of the entry before it.
    kFromOwnTerm,        // Dropped: the receiver is itself the leader.
};

// An AppendEntries was decided.
struct AppendJudged {
    NodeId leader{};
    Term term = 0;
    AppendVerdict verdict = AppendVerdict::kAccepted;
    EntryId prev_log{};
    std::uint32_t entry_count = 0;     // The number of entries in the request.
    std::uint32_t appended_count = 0;  // How many of them are new to this log.
    Term own_term_at_prev = 0;   // kConflict, kCommitted: the receiver's term at prevLogIndex.
    Index own_last_index = 0;    // The receiver's last index afterwards.
    bool is_stale_term = false;  // Whether term < currentTerm.
    Term current_term = 0;
    Index commit_index = 0;  // The receiver's, before step 5.
    Index leader_commit = 0;
    bool operator==(const AppendJudged&) const = default;
};

enum class LogReason : std::uint8_t {
    kProposed,     // The leader appended a client's command.
    kNoop,         // A new leader appended its no-op (§8).
    kNoopForRead,  // This and the next two: it appended the no-op only when that needed it.
    kNoopForChange,
    kNoopForLeases,
    kReplicated,     // A follower appended the leader's entries.
    kConflict,       // A follower deleted entries that conflict with the leader's (§5.3).
    kDropped,        // Bug always-truncate: it deleted entries without checking for a conflict.
    kKept,           // Bug keep-after-conflict: it kept the entries after a conflict.
    kGiven,          // Set by Node::ForceState.
    kConfiguration,  // The leader appended a configuration (§6).
    kCompacted,      // A snapshot replaced a prefix of the log (§7).
    kInstalled,      // A snapshot replaced the entire log (§7).
    kRolledBack,     // Bug continue-after-failed-write: the leader deleted what it failed to write.
};

[[nodiscard]] constexpr bool IsNoopOnDemand(LogReason reason) {
    return reason == LogReason::kNoopForRead || reason == LogReason::kNoopForChange ||
           reason == LogReason::kNoopForLeases;
}

// The entries [first_changed_index, last_changed_index] were removed (kConflict, kDropped,
// kCompacted, kInstalled, kRolledBack) or added (all other reasons). The range is empty if
// last_changed_index < first_changed_index.
struct LogChanged {
    LogReason reason = LogReason::kProposed;
    Index first_changed_index = 0;
    Index last_changed_index = 0;
    Index first_index = 1;  // This and the next two describe the log afterwards.
    Index last_index = 0;
    Term last_term = 0;

    // Whether entries were deleted from the end of the log.
    [[nodiscard]] bool is_truncation() const {
        return reason == LogReason::kConflict || reason == LogReason::kDropped ||
               reason == LogReason::kRolledBack;
    }
    bool operator==(const LogChanged&) const = default;
};

// How the leader replicates to one follower (progress.h).
enum class ProgressState : std::uint8_t {
    kProbe,      // Searching for the last matching entry, one request at a time (§5.3).
    kReplicate,  // The logs match, and requests may be pipelined (dissertation §10.2.2).
    kSnapshot,   // The follower needs entries that are compacted, and is sent a snapshot (§7).
};

enum class ProgressReason : std::uint8_t {
    kAccepted,           // An acknowledgement updated matchIndex and nextIndex.
    kBackedOff,          // A rejection decreased nextIndex (§5.3).
    kAlreadyKnown,       // Ignored: an acknowledgement at or below matchIndex.
    kOutdatedRejection,  // Ignored: a rejection that is not about nextIndex - 1.
    kOldTermRejection,   // Ignored: a rejection of a request from an earlier term.
    kAcknowledgedSince,  // Ignored: a rejection that may be older than an acknowledgement.
    kRejectedInFlight,   // A pipelined request was rejected; see Progress::needs_resend.
    kLost,               // The follower has lost entries that it had acknowledged.
    kBeforeLoss,         // Ignored: an acknowledgement that may be older than such a loss.
    kImplausible,        // Ignored: an acknowledgement beyond the end of the leader's log.
    kUnknownPeer,        // Ignored: the sender is not a member.
    kResent,             // The entries after matchIndex are resent, following kRejectedInFlight.
    kNeedsSnapshot,      // The next entry is compacted, so a snapshot is sent (§7).
    kChunkStored,        // The follower has `bytes_stored` of `total_bytes` bytes.
    kChunkResent,        // A chunk went a whole round without a reply and is resent.
    kInstalled,          // The follower installed the snapshot, or did not need it.
    kChunkOutOfDate,     // Ignored: a reply that is not about the snapshot being sent.
    kChunkKnown,         // Ignored: a reply that reports no progress on it.
};

// The leader processed a follower's reply, or otherwise changed its Progress.
struct ProgressJudged {
    NodeId follower{};
    ProgressReason reason = ProgressReason::kAccepted;
    ProgressState state = ProgressState::kProbe;  // This and the next two: afterwards.
    Index next_index = 0;
    Index match_index = 0;
    bool used_fast_backoff = false;  // kBackedOff: whether fast backoff was used.
    Term conflict_term = 0;          // kBackedOff: this and the next are the reply's hints.
    Index conflict_index = 0;
    Index last_included_index = 0;   // For snapshots: lastIncludedIndex.
    std::uint64_t bytes_stored = 0;  // For snapshots: the bytes that the follower has.
    std::uint64_t total_bytes = 0;   // For snapshots: the size in bytes.
    Index rejected_index = 0;        // For rejections: the request's prevLogIndex.
    bool operator==(const ProgressJudged&) const = default;
};

enum class CommitReason : std::uint8_t {
    kMajority,      // The leader's commit rule (§5.3).
    kLeaderCommit,  // Step 5 of AppendEntries.
    kGiven,         // Set by Node::ForceState.
    kSnapshot,      // A snapshot was installed (§7).
    kAnyTerm,       // Bug count-old-terms: the entry is from an earlier term.
    kOwnLog,        // Bug commit-own-log: step 5 went beyond the last new entry.
};

struct CommitAdvanced {
    CommitReason reason = CommitReason::kMajority;
    Index from = 0;
    Index to = 0;
    Term entry_term = 0;    // The term of the entry at `to`.
    bool is_joint = false;  // kMajority: majorities of both C_old and C_new were needed (§6).
    ServerMask stored_by_mask = 0;  // On a leader: the voters known to have the entry on disk.
    ServerMask voters_mask = 0;     // On a leader: Configuration::voters, and C_old if joint.
    ServerMask outgoing_voters_mask = 0;

    [[nodiscard]] bool is_by_leader() const {
        return reason == CommitReason::kMajority || reason == CommitReason::kAnyTerm;
    }
    bool operator==(const CommitAdvanced&) const = default;
};

enum class HoldBackReason : std::uint8_t {
    kOlderTerm,      // The entry is from an earlier term (§5.4.2).
    kLeaseHolder,    // `lease_holder` has a follower lease and lacks the entry.
    kRemovedHolder,  // `lease_holder` was removed, but its follower lease has not expired.
    kOlderLeases,    // Leases granted by an earlier leader may not have expired.
    kUnmatched,      // On a follower: its entries are not yet known to match the leader's (§5.3).
};

// Entries up to `index` are on a majority, but this server may not mark them committed yet.
struct CommitHeldBack {
    Index index = 0;  // For kUnmatched, this is leaderCommit.
    Term entry_term = 0;
    Term current_term = 0;
    HoldBackReason reason = HoldBackReason::kOlderTerm;
    NodeId lease_holder{};
    Micros lease_remaining = 0;  // For leases: the time until the blocking lease expires.
    Index match_index = 0;       // kUnmatched: the logs are known to match up to this index.
    bool operator==(const CommitHeldBack&) const = default;
};

enum class ConfigurationReason : std::uint8_t {
    kStarted,   // It was loaded from stable storage.
    kAppended,  // Its entry was appended (§6).
    kReturned,  // A later configuration's entry was deleted (dissertation §4.1).
    kSnapshot,  // It came with a snapshot (§7).
};

// A different configuration took effect on this server. The counts are the sizes of its lists.
struct ConfigurationChanged {
    Index index = 0;  // Its log index; 0 for the initial configuration.
    ConfigurationReason reason = ConfigurationReason::kAppended;
    std::uint32_t voter_count = 0;
    std::uint32_t outgoing_voter_count = 0;
    std::uint32_t learner_count = 0;
    bool operator==(const ConfigurationChanged&) const = default;
};

enum class IgnoreReason : std::uint8_t {
    kStaleTerm,     // It is from an earlier term.
    kNotIgnored,    // Bug count-old-answers: a reply from an earlier term is processed anyway.
    kNotLeader,     // Only a leader handles this message.
    kMisaddressed,  // It is addressed to another server, or comes from the receiver itself.
    kImplausible,   // A number in it exceeds kNumberMax.
    kNotMyLeader,   // A TimeoutNow or ReadIndexReply that is not from the receiver's leader.
    kCandidate,     // A TimeoutNow, but the receiver is already a candidate.
    kNotAVoter,     // A TimeoutNow, but the receiver is not a voter.
    kUnknownPeer,   // The sender is not a member.
    kUnknownRead,   // A ReadIndexReply that matches no forwarded read.
    kNoPreVotes,    // A reply to a pre-vote that is no longer in progress.
};

struct MessageIgnored {
    NodeId from{};
    MessageType type = MessageType::kRequestVote;
    Term term = 0;
    IgnoreReason reason = IgnoreReason::kStaleTerm;
    Term current_term = 0;
    bool operator==(const MessageIgnored&) const = default;
};

// The outcome of Node::Propose.
struct ProposalJudged {
    bool accepted = false;
    std::optional<NodeId> leader_hint{};  // If rejected: the leader to redirect to, if known.
    EntryId entry_id{};                   // If accepted: the new entry.
    bool transfer_in_progress = false;    // Rejected because of a leadership transfer.
    bool operator==(const ProposalJudged&) const = default;
};

// ---- Snapshots (§7) ----

// The server took a snapshot of its state machine and compacted its log.
struct SnapshotTaken {
    EntryId last_included{};
    std::uint64_t size_bytes = 0;
    bool operator==(const SnapshotTaken&) const = default;
};

enum class SnapshotVerdict : std::uint8_t {
    kInstalled,    // It was the last chunk, and the snapshot is installed.
    kStored,       // The chunk was stored.
    kWrongOffset,  // Rejected: wrong offset, because a chunk was lost or duplicated.
    kOlder,        // Rejected: the leader has since started sending a newer snapshot.
    kNotNeeded,    // Acknowledged with no change: lastIncludedIndex <= commitIndex.
    kStaleTerm,    // Rejected: term < currentTerm.
    kFromOwnTerm,  // Dropped: the receiver is itself the leader.
    kNoLastEntry,  // Dropped: lastIncludedIndex or lastIncludedTerm is 0.
    kLaterTerm,    // Dropped: lastIncludedTerm > term.
    kCommitted,  // Dropped: lastIncludedTerm is lower than the term of an earlier, committed entry.
    kNoVoters,   // Dropped: its configuration has no voter.
    kUnreadable,  // Dropped: the state machine cannot parse the data.
};

// An InstallSnapshot was decided (Figure 13).
struct SnapshotJudged {
    NodeId leader{};
    Term term = 0;
    SnapshotVerdict verdict = SnapshotVerdict::kInstalled;
    EntryId last_included{};
    std::uint64_t offset = 0;        // The chunk's byte offset.
    std::uint64_t chunk_size = 0;    // The chunk's size in bytes.
    std::uint64_t bytes_stored = 0;  // The bytes received of this snapshot afterwards.
    bool kept_log = false;           // kInstalled: the entries after the snapshot were retained.
    Term current_term = 0;
    bool operator==(const SnapshotJudged&) const = default;
};

// ---- Membership (§6; dissertation chapter 4) ----

enum class ChangeKind : std::uint8_t {
    kAdd,         // Add a learner, and promote it once it has caught up.
    kAddLearner,  // Add a non-voting member.
    kAddNow,      // Add a voter without letting it catch up.
    kPromote,     // Make a learner a voter once it has caught up.
    kDemote,      // Make a voter a learner.
    kRemove,      // Remove a voter or a learner.
    kReplace,     // Change to a given set of voters, always by joint consensus.
};

enum class ChangeVerdict : std::uint8_t {
    kAccepted,
    kNotLeader,
    kTransferring,  // A leadership transfer is in progress.
    kInProgress,    // Another change is in progress (dissertation §4.1).
    kNoOwnCommit,   // The leader has not yet committed an entry of its term.
    kLost,          // From the caller: this server was elected while the change waited for a no-op.
    kAlreadyVoter,
    kAlreadyLearner,
    kNotAMember,
    kNotALearner,
    kLastVoter,   // No voter would remain.
    kSameVoters,  // Nothing would change.
};

// The outcome of Node::ChangeMembership.
struct ChangeJudged {
    ChangeKind kind = ChangeKind::kAdd;
    ChangeVerdict verdict = ChangeVerdict::kAccepted;
    NodeId server{};                       // Unused for kReplace.
    bool needs_catch_up = false;           // Accepted, and new servers catch up before they vote.
    bool is_before_first_commit = false;   // Accepted only because of the bug change-before-commit.
    bool overlaps_pending_change = false;  // Accepted only because of the bug overlapping-changes.
    // kReplace: the servers that would become voters, and those that would cease to be.
    ServerMask joining_mask = 0;
    ServerMask leaving_mask = 0;
    bool operator==(const ChangeJudged&) const = default;
};

enum class CatchUpReason : std::uint8_t {
    kRoundBegun,   // A round started that replicates the log up to `target_index`.
    kCaughtUp,     // Done: the round took less than an election timeout.
    kHasWholeLog,  // Done: the round took longer, but the server has the whole log.
    kTooSlow,      // The change is aborted: ten rounds were not enough, or one timed out.
    kSilent,       // Done at once: it acknowledged the whole log, but has since been silent.
    kAbandoned,    // The leader stepped down or crashed. No other server knows of the change.
};

// A step in catching up a new server (dissertation §4.2.1).
struct CatchUpEvent {
    NodeId server{};
    CatchUpReason reason = CatchUpReason::kRoundBegun;
    std::uint32_t round = 0;
    Index target_index = 0;
    Micros duration = 0;  // The duration of the round that just ended; kSilent: of the silence.
    bool operator==(const CatchUpEvent&) const = default;
};

// ---- Leadership transfer (dissertation §3.10) ----

enum class TransferReason : std::uint8_t {
    kStarted,         // The leader stops accepting commands and brings the target up to date.
    kTimeoutNowSent,  // The target has the whole log, and TimeoutNow was sent.
    kAborted,         // The transfer did not finish within an election timeout.
    kNotLeader,       // This and the following are reasons for rejecting the request.
    kTargetIsSelf,
    kNotAVoter,
    kInProgress,
};

struct TransferEvent {
    NodeId target{};
    TransferReason reason = TransferReason::kStarted;
    Index match_index = 0;     // The target's matchIndex.
    Index last_log_index = 0;  // The leader's last log index.
    bool operator==(const TransferEvent&) const = default;
};

// ---- Reads (§8; dissertation §6.4) ----

enum class ReadMode : std::uint8_t {
    kReadIndex,      // Confirm leadership with a heartbeat round.
    kLease,          // Rely on the leader lease, falling back to kReadIndex.
    kFollowerLease,  // Like kLease, but a follower that holds a lease may also serve the read.
    kValidated,      // This and the following modes are implemented outside Node.
    kSnapshot,
    kLocal,
};

enum class ReadReason : std::uint8_t {
    kRoundBegun,        // readIndex is recorded, and a heartbeat round starts.
    kJoinedRound,       // readIndex is recorded, and the read is batched into the next round.
    kWaitsForOwnTerm,   // The leader must first commit an entry of its term.
    kConfirmed,         // A majority replied to a round that started after the read.
    kLeaderLeaseValid,  // The leader lease is valid (dissertation §6.4.1).
    kNoLease,           // No valid lease: a leader falls back to ReadIndex, a follower redirects.
    kLeaseRevoked,      // No lease, because of a leadership transfer in this term.
    kNoLeases,          // No lease, because NodeOptions::HasLeases() is false.
    kFollowerLeaseValid,
    kForwarded,     // A follower asked the leader for a readIndex.
    kIndexLearned,  // The follower received that readIndex.
    kOwnState,      // Bug read-own-state: served without confirming leadership.
    kTooEarly,      // Bug read-before-commit: the leader does not wait for its first commit.
    kNoLeader,      // Failed: no leader is known.
    kNotLeader,     // Failed: the client is redirected to the leader.
    kSteppedDown,   // Failed: the leader stepped down.
    kLeaderLost,    // Failed: the follower's leader changed after it forwarded the read.
};

struct ReadJudged {
    std::uint64_t read_id = 0;  // The identifier passed to Node::Read.
    ReadReason reason = ReadReason::kRoundBegun;
    Index read_index = 0;  // readIndex: what must be applied before the read is served.
    std::uint64_t round = 0;
    NodeId peer{};  // The follower that forwarded the read, or a follower's leader, or none.
    Micros lease_remaining = 0;  // The time remaining on the lease; negative if it has expired.
    bool operator==(const ReadJudged&) const = default;
};

enum class LeaseReason : std::uint8_t { kGranted, kRenewed };

// A follower accepted a lease from the leader.
struct LeaseTaken {
    LeaseReason reason = LeaseReason::kGranted;
    Micros lease_remaining = 0;  // The time remaining on it.
    Term term = 0;
    bool operator==(const LeaseTaken&) const = default;
};

// A new event needs a kind in `kEventKinds` (raft/sim/types/print.h), a sentence, a table of its
// reasons, a step in the Rules panel and JSON fields; search for LeaseTaken to see an example. It
// counts as routine until raft/explain/events/event_rank.cpp ranks it, and becomes a milestone only
// if `FactLog::AddNodeEvent` handles it.
using NodeEvent = std::variant<RoleChanged, TermChanged, VoteJudged, VotedForSelf, VoteCounted,
                               LeaderChanged, TimerRestarted, AppendJudged, LogChanged,
                               ProgressJudged, CommitAdvanced, CommitHeldBack, ConfigurationChanged,
                               MessageIgnored, ProposalJudged, SnapshotTaken, SnapshotJudged,
                               ChangeJudged, CatchUpEvent, TransferEvent, ReadJudged, LeaseTaken>;
static_assert(std::is_trivially_copyable_v<NodeEvent>,
              "events must stay cheap to copy and discard");

}  // namespace raft
