// Enumerator names. External programs depend on them, so they must not change.

#include "raft/sim/cluster/enum_names.h"

namespace raft {

const char* NameOf(Role role) {
    switch (role) {
        case Role::kFollower:
            return "follower";
        case Role::kPreCandidate:
            return "precandidate";
        case Role::kCandidate:
            return "candidate";
        case Role::kLeader:
            return "leader";
    }
    return nullptr;
}

const char* NameOf(ReadMode mode) {
    switch (mode) {
        case ReadMode::kReadIndex:
            return "readindex";
        case ReadMode::kLease:
            return "lease";
        case ReadMode::kFollowerLease:
            return "follower-lease";
        case ReadMode::kValidated:
            return "validated";
        case ReadMode::kSnapshot:
            return "snapshot";
        case ReadMode::kLocal:
            return "local";
    }
    return nullptr;
}

const char* NameOf(ProgressState state) {
    switch (state) {
        case ProgressState::kProbe:
            return "probe";
        case ProgressState::kReplicate:
            return "replicate";
        case ProgressState::kSnapshot:
            return "snapshot";
    }
    return nullptr;
}

const char* NameOf(RoleReason reason) {
    switch (reason) {
        case RoleReason::kStarted:
            return "started";
        case RoleReason::kElectionTimeout:
            return "election-timeout";
        case RoleReason::kManualCampaign:
            return "told";
        case RoleReason::kTransfer:
            return "transfer";
        case RoleReason::kPreVoteWon:
            return "pre-vote-won";
        case RoleReason::kPreVoteLost:
            return "pre-vote-lost";
        case RoleReason::kWonElection:
            return "won-election";
        case RoleReason::kHigherTerm:
            return "higher-term";
        case RoleReason::kLeaderOfThisTerm:
            return "leader-of-this-term";
        case RoleReason::kNoQuorum:
            return "no-quorum";
        case RoleReason::kQuorumTimeout:
            return "quorum-timeout";
        case RoleReason::kRemoved:
            return "removed";
        case RoleReason::kLeftEarly:
            return "left-early";
        case RoleReason::kGiven:
            return "given";
    }
    return nullptr;
}

const char* NameOf(VoteVerdict verdict) {
    switch (verdict) {
        case VoteVerdict::kGranted:
            return "granted";
        case VoteVerdict::kStaleTerm:
            return "term";
        case VoteVerdict::kAlreadyVoted:
            return "vote";
        case VoteVerdict::kLogBehind:
            return "log";
        case VoteVerdict::kLeaderHeard:
            return "lease";
        case VoteVerdict::kLogShorter:
            return "length";
        case VoteVerdict::kLeaderNamed:
            return "trust";
        case VoteVerdict::kLeads:
            return "leads";
        case VoteVerdict::kRestarted:
            return "restart";
    }
    return nullptr;
}

const char* NameOf(CountVerdict verdict) {
    switch (verdict) {
        case CountVerdict::kCounted:
            return "counted";
        case CountVerdict::kRepeated:
            return "repeated";
        case CountVerdict::kEmptyLog:
            return "empty-log";
        case CountVerdict::kNotAVoter:
            return "not-a-voter";
        case CountVerdict::kNotCandidate:
            return "not-a-candidate";
    }
    return nullptr;
}

const char* NameOf(TimerReason reason) {
    switch (reason) {
        case TimerReason::kStarted:
            return "started";
        case TimerReason::kLeaderHeard:
            return "leader-heard";
        case TimerReason::kRunsOn:
            return "runs-on";
        case TimerReason::kLeaderGone:
            return "leader-gone";
        case TimerReason::kVoteGranted:
            return "vote-granted";
        case TimerReason::kVoteRejected:
            return "vote-refused";
        case TimerReason::kElection:
            return "election";
        case TimerReason::kLastTerm:
            return "last-term";
        case TimerReason::kSteppedDown:
            return "stepped-down";
        case TimerReason::kFixed:
            return "fixed";
        case TimerReason::kHigherTerm:
            return "higher-term";
        case TimerReason::kUnapplied:
            return "unapplied-configuration";
        case TimerReason::kPreVote:
            return "pre-vote";
    }
    return nullptr;
}

const char* NameOf(AppendVerdict verdict) {
    switch (verdict) {
        case AppendVerdict::kAccepted:
            return "accepted";
        case AppendVerdict::kStaleTerm:
            return "term";
        case AppendVerdict::kTooShort:
            return "too-short";
        case AppendVerdict::kConflict:
            return "conflict";
        case AppendVerdict::kBelowCommit:
            return "below-commit";
        case AppendVerdict::kUnchecked:
            return "unchecked";
        case AppendVerdict::kCommitted:
            return "committed";
        case AppendVerdict::kInvalidRequest:
            return "contradicts";
        case AppendVerdict::kFromOwnTerm:
            return "own-term";
    }
    return nullptr;
}

const char* NameOf(LogReason reason) {
    switch (reason) {
        case LogReason::kProposed:
            return "proposed";
        case LogReason::kNoop:
            return "noop";
        case LogReason::kReplicated:
            return "replicated";
        case LogReason::kConflict:
            return "conflict";
        case LogReason::kDropped:
            return "dropped";
        case LogReason::kKept:
            return "kept";
        case LogReason::kGiven:
            return "given";
        case LogReason::kConfiguration:
            return "configuration";
        case LogReason::kCompacted:
            return "compacted";
        case LogReason::kInstalled:
            return "installed";
    }
    return nullptr;
}

const char* NameOf(ProgressReason reason) {
    switch (reason) {
        case ProgressReason::kAccepted:
            return "accepted";
        case ProgressReason::kBackedOff:
            return "backed-off";
        case ProgressReason::kAlreadyKnown:
            return "already-known";
        case ProgressReason::kOutdatedRejection:
            return "out-of-date";
        case ProgressReason::kOldTermRejection:
            return "term-over";
        case ProgressReason::kAcknowledgedSince:
            return "acknowledged-since";
        case ProgressReason::kRejectedInFlight:
            return "doubted";
        case ProgressReason::kLost:
            return "lost";
        case ProgressReason::kBeforeLoss:
            return "before-loss";
        case ProgressReason::kImplausible:
            return "implausible";
        case ProgressReason::kUnknownPeer:
            return "stranger";
        case ProgressReason::kResent:
            return "sent-again";
        case ProgressReason::kNeedsSnapshot:
            return "needs-snapshot";
        case ProgressReason::kChunkStored:
            return "chunk-stored";
        case ProgressReason::kChunkResent:
            return "chunk-sent-again";
        case ProgressReason::kInstalled:
            return "installed";
        case ProgressReason::kChunkOutOfDate:
            return "chunk-out-of-date";
        case ProgressReason::kChunkKnown:
            return "chunk-known";
    }
    return nullptr;
}

const char* NameOf(CommitReason reason) {
    switch (reason) {
        case CommitReason::kMajority:
            return "majority";
        case CommitReason::kLeaderCommit:
            return "leader-said";
        case CommitReason::kGiven:
            return "given";
        case CommitReason::kSnapshot:
            return "snapshot";
        case CommitReason::kAnyTerm:
            return "any-term";
        case CommitReason::kOwnLog:
            return "own-log";
    }
    return nullptr;
}

const char* NameOf(HoldBackReason reason) {
    switch (reason) {
        case HoldBackReason::kOlderTerm:
            return "older-term";
        case HoldBackReason::kLeaseHolder:
            return "lease-holder";
        case HoldBackReason::kRemovedHolder:
            return "left-holder";
        case HoldBackReason::kOlderLeases:
            return "older-leases";
        case HoldBackReason::kUnmatched:
            return "unmatched";
    }
    return nullptr;
}

const char* NameOf(ConfigurationReason reason) {
    switch (reason) {
        case ConfigurationReason::kStarted:
            return "started";
        case ConfigurationReason::kAppended:
            return "appended";
        case ConfigurationReason::kReturned:
            return "returned";
        case ConfigurationReason::kCommitted:
            return "committed";
        case ConfigurationReason::kSnapshot:
            return "snapshot";
    }
    return nullptr;
}

const char* NameOf(IgnoreReason reason) {
    switch (reason) {
        case IgnoreReason::kStaleTerm:
            return "stale-term";
        case IgnoreReason::kNotIgnored:
            return "not-ignored";
        case IgnoreReason::kNotLeader:
            return "not-leader";
        case IgnoreReason::kMisaddressed:
            return "not-for-me";
        case IgnoreReason::kImplausible:
            return "implausible";
        case IgnoreReason::kNotMyLeader:
            return "not-my-leader";
        case IgnoreReason::kCandidate:
            return "candidate";
        case IgnoreReason::kNotAVoter:
            return "not-a-voter";
        case IgnoreReason::kUnknownPeer:
            return "stranger";
        case IgnoreReason::kUnknownRead:
            return "unknown-read";
        case IgnoreReason::kNoPreVotes:
            return "no-pre-votes";
    }
    return nullptr;
}

const char* NameOf(SnapshotVerdict verdict) {
    switch (verdict) {
        case SnapshotVerdict::kInstalled:
            return "installed";
        case SnapshotVerdict::kStored:
            return "stored";
        case SnapshotVerdict::kWrongOffset:
            return "out-of-place";
        case SnapshotVerdict::kOlder:
            return "older";
        case SnapshotVerdict::kNotNeeded:
            return "not-needed";
        case SnapshotVerdict::kStaleTerm:
            return "term";
        case SnapshotVerdict::kFromOwnTerm:
            return "own-term";
        case SnapshotVerdict::kInvalidRequest:
            return "contradicts";
        case SnapshotVerdict::kUnreadable:
            return "unreadable";
    }
    return nullptr;
}

const char* NameOf(ChangeKind kind) {
    switch (kind) {
        case ChangeKind::kAdd:
            return "add";
        case ChangeKind::kAddLearner:
            return "add-learner";
        case ChangeKind::kAddNow:
            return "add-now";
        case ChangeKind::kPromote:
            return "promote";
        case ChangeKind::kDemote:
            return "demote";
        case ChangeKind::kRemove:
            return "remove";
        case ChangeKind::kReplace:
            return "change";
    }
    return nullptr;
}

const char* NameOf(ChangeVerdict verdict) {
    switch (verdict) {
        case ChangeVerdict::kAccepted:
            return "accepted";
        case ChangeVerdict::kNotLeader:
            return "not-leader";
        case ChangeVerdict::kTransferring:
            return "transferring";
        case ChangeVerdict::kInProgress:
            return "under-way";
        case ChangeVerdict::kNoOwnCommit:
            return "no-own-commit";
        case ChangeVerdict::kAlreadyVoter:
            return "already-voter";
        case ChangeVerdict::kAlreadyLearner:
            return "already-learner";
        case ChangeVerdict::kNotAMember:
            return "not-a-member";
        case ChangeVerdict::kNotALearner:
            return "not-a-learner";
        case ChangeVerdict::kLastVoter:
            return "last-voter";
        case ChangeVerdict::kSameVoters:
            return "same-voters";
    }
    return nullptr;
}

const char* NameOf(CatchUpReason reason) {
    switch (reason) {
        case CatchUpReason::kRoundBegun:
            return "round-begun";
        case CatchUpReason::kCaughtUp:
            return "caught-up";
        case CatchUpReason::kHasWholeLog:
            return "holds-all";
        case CatchUpReason::kSilent:
            return "silent";
        case CatchUpReason::kTooSlow:
            return "too-slow";
    }
    return nullptr;
}

const char* NameOf(TransferReason reason) {
    switch (reason) {
        case TransferReason::kStarted:
            return "started";
        case TransferReason::kTimeoutNowSent:
            return "told-to-go";
        case TransferReason::kAborted:
            return "aborted";
        case TransferReason::kNotLeader:
            return "not-leader";
        case TransferReason::kTargetIsSelf:
            return "to-itself";
        case TransferReason::kNotAVoter:
            return "not-a-voter";
        case TransferReason::kInProgress:
            return "under-way";
    }
    return nullptr;
}

const char* NameOf(ReadReason reason) {
    switch (reason) {
        case ReadReason::kRoundBegun:
            return "round-begun";
        case ReadReason::kJoinedRound:
            return "joined-round";
        case ReadReason::kWaitsForOwnTerm:
            return "waits-for-own-term";
        case ReadReason::kConfirmed:
            return "confirmed";
        case ReadReason::kLeaderLeaseValid:
            return "lease-holds";
        case ReadReason::kNoLease:
            return "no-lease";
        case ReadReason::kLeaseRevoked:
            return "lease-given-up";
        case ReadReason::kNoLeases:
            return "no-leases";
        case ReadReason::kFollowerLeaseValid:
            return "follower-holds";
        case ReadReason::kForwarded:
            return "forwarded";
        case ReadReason::kIndexLearned:
            return "index-learned";
        case ReadReason::kOwnState:
            return "own-state";
        case ReadReason::kTooEarly:
            return "too-early";
        case ReadReason::kNoLeader:
            return "no-leader";
        case ReadReason::kNotLeader:
            return "not-leader";
        case ReadReason::kSteppedDown:
            return "stepped-down";
        case ReadReason::kLeaderLost:
            return "leader-lost";
    }
    return nullptr;
}

const char* NameOf(LeaseReason reason) {
    switch (reason) {
        case LeaseReason::kGranted:
            return "granted";
        case LeaseReason::kRenewed:
            return "renewed";
    }
    return nullptr;
}

const char* NameOf(Timer timer) {
    switch (timer) {
        case Timer::kElection:
            return "election";
        case Timer::kHeartbeat:
            return "heartbeat";
        case Timer::kQuorum:
            return "quorum";
        case Timer::kTransfer:
            return "transfer";
        case Timer::kLeases:
            return "leases";
    }
    return nullptr;
}

namespace sim {

const char* NameOf(LossReason reason) {
    switch (reason) {
        case LossReason::kNone:
            return "none";
        case LossReason::kChance:
            return "chance";
        case LossReason::kCut:
            return "cut";
        case LossReason::kReceiverDown:
            return "receiver-down";
        case LossReason::kSenderStopped:
            return "sender-stopped";
    }
    return nullptr;
}

const char* NameOf(RequestStep step) {
    switch (step) {
        case RequestStep::kAsked:
            return "asked";
        case RequestStep::kAppended:
            return "appended";
        case RequestStep::kRedirected:
            return "redirected";
        case RequestStep::kForwarded:
            return "forwarded";
        case RequestStep::kRetried:
            return "retried";
        case RequestStep::kAnswered:
            return "answered";
        case RequestStep::kRejectedStale:
            return "refused-old";
    }
    return nullptr;
}

const char* NameOf(Stall stall) {
    switch (stall) {
        case Stall::kNoLeader:
            return "no-leader";
        case Stall::kLeaderChurn:
            return "leaders-change";
        case Stall::kNoCommit:
            return "no-commit";
        case Stall::kAlone:
            return "leader-alone";
        case Stall::kNoProgress:
            return "no-progress";
        case Stall::kLagging:
            return "follower-lags";
    }
    return nullptr;
}

const char* NameOf(StallCause cause) {
    switch (cause) {
        case StallCause::kTooFewRunning:
            return "too-few-running";
        case StallCause::kCutOff:
            return "cut-off";
        case StallCause::kSplitVotes:
            return "split-votes";
        case StallCause::kDeposed:
            return "deposed";
        case StallCause::kLeftEarly:
            return "left-early";
        case StallCause::kNoOwnEntry:
            return "no-own-entry";
        case StallCause::kUnheard:
            return "unheard";
        case StallCause::kSlowDisks:
            return "slow-disks";
        case StallCause::kOwnDisk:
            return "own-disk";
        case StallCause::kLeaderDisk:
            return "leader-disk";
        case StallCause::kLeaderCut:
            return "leader-cut";
        case StallCause::kSnapshots:
            return "snapshots";
        case StallCause::kNoRetry:
            return "no-retry";
        case StallCause::kNotKnown:
            return "not-known";
    }
    return nullptr;
}

const char* NameOf(RequestStatus status) {
    switch (status) {
        case RequestStatus::kWaiting:
            return "waiting";
        case RequestStatus::kDone:
            return "done";
        case RequestStatus::kRefused:
            return "refused";
        case RequestStatus::kLost:
            return "lost";
        case RequestStatus::kFailed:
            return "failed";
        case RequestStatus::kExpired:
            return "expired";
        case RequestStatus::kSuperseded:
            return "superseded";
    }
    return nullptr;
}

const char* NameOf(ObservedServerState state) {
    switch (state) {
        case ObservedServerState::kFollower:
            return "follower";
        case ObservedServerState::kPreCandidate:
            return "precandidate";
        case ObservedServerState::kCandidate:
            return "candidate";
        case ObservedServerState::kLeader:
            return "leader";
        case ObservedServerState::kDown:
            return "down";
        case ObservedServerState::kUp:
            return "up";
        case ObservedServerState::kPaused:
            return "paused";
        case ObservedServerState::kUnknown:
            return "unknown";
        case ObservedServerState::kCut:
            return "cut";
        case ObservedServerState::kHealed:
            return "healed";
    }
    return nullptr;
}

const char* NameOf(Stage stage) {
    switch (stage) {
        case Stage::kTake:
            return "take";
        case Stage::kStep:
            return "step";
        case Stage::kPersist:
            return "persist";
        case Stage::kSend:
            return "send";
        case Stage::kApply:
            return "apply";
        case Stage::kAdvance:
            return "advance";
    }
    return nullptr;
}

const char* NameOf(StepUnit unit) {
    switch (unit) {
        case StepUnit::kEvent:
            return "event";
        case StepUnit::kStage:
            return "stage";
        case StepUnit::kMessage:
            return "message";
        case StepUnit::kRole:
            return "role";
        case StepUnit::kCommit:
            return "commit";
        case StepUnit::kTerm:
            return "term";
        case StepUnit::kViolation:
            return "violation";
        case StepUnit::kBookmark:
            return "bookmark";
    }
    return nullptr;
}

const char* NameOf(Fact::RoleWord word) {
    switch (word) {
        case Fact::RoleWord::kFollower:
            return "follower";
        case Fact::RoleWord::kPreCandidate:
            return "precandidate";
        case Fact::RoleWord::kCandidate:
            return "candidate";
        case Fact::RoleWord::kLeader:
            return "leader";
        case Fact::RoleWord::kLearner:
            return "learner";
        case Fact::RoleWord::kCrashed:
            return "crashed";
    }
    return nullptr;
}

const char* NameOf(ScreenPart part) {
    switch (part) {
        case ScreenPart::kRing:
            return "ring";
        case ScreenPart::kLogs:
            return "logs";
        case ScreenPart::kClients:
            return "clients";
        case ScreenPart::kTimers:
            return "timers";
        case ScreenPart::kLinks:
            return "links";
        case ScreenPart::kVotes:
            return "votes";
        case ScreenPart::kTerms:
            return "terms";
        case ScreenPart::kCommit:
            return "commit";
        case ScreenPart::kProgress:
            return "progress";
        case ScreenPart::kValues:
            return "values";
        case ScreenPart::kDisks:
            return "disks";
        case ScreenPart::kFutures:
            return "futures";
        case ScreenPart::kWaiting:
            return "waiting";
    }
    return nullptr;
}

const char* NameOf(MessageSelector::Which which) {
    switch (which) {
        case MessageSelector::Which::kFirst:
            return "first";
        case MessageSelector::Which::kLast:
            return "last";
        case MessageSelector::Which::kAll:
            return "all";
    }
    return nullptr;
}

}  // namespace sim

}  // namespace raft
