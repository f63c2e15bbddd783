// Identifies the rules that the Rules panel shows. raft/explain/rules/rules.h has their text.
#pragma once

#include <cstddef>
#include <cstdint>

#include "raft/explain/sim_names.h"

namespace raft::explain {

// One line of a handler. The rules of a handler are consecutive, in the order of display.
// clang-format off
enum class Rule : std::uint8_t {
    kApply, kAdoptTerm, kIgnoreStaleReply, kCompact,
    kRespond, kResetOnLeader, kResetOnVote, kFollowerTimeout,
    kStartElection, kRandomTimeout, kRequestVotes, kWinElection, kYieldToLeader, kCandidateTimeout,
    kHeartbeat, kInitProgress, kNoop, kAppendCommand, kReplicate, kOnSuccess, kOnMismatch,
    kSendSnapshot, kFindMajority, kCommit,
    kVoteTerm, kVotedFor, kUpToDate, kGrantVote,
    kAppendTerm, kConsistencyCheck, kDeleteConflict, kAppendNew, kFollowCommit,
    kSnapshotTerm, kFirstChunk, kWriteChunk, kAwaitChunks, kSaveSnapshot, kKeepLog, kDiscardLog,
    kLoadSnapshot,
    kPersist, kReplyAfterWrite, kCrash, kRestart, kStopOnFailedWrite, kCheckDisk,
    kRedirect, kRetry, kSessionExpired, kDuplicate, kExecute,
    kAskPreVotes, kStaleLeader, kStickiness, kAnswerPreVote, kWinPreVote, kCheckQuorum,
    kStartTransfer, kSendTimeoutNow, kOnTimeoutNow, kAbortTransfer,
    kReadAfterCommit, kSetReadIndex, kConfirmLeadership, kServeRead, kFollowerRead,
    kLeaseLength, kLeaseRead, kFollowerLease, kAwaitLeaseHolders,
    kOneChange, kChangeAfterCommit, kCatchUp, kAppendJoint, kAppendNewConfiguration,
    kUseLatestConfiguration, kRemovedLeader,
};
// clang-format on
constexpr std::size_t kRuleCount = static_cast<std::size_t>(Rule::kRemovedLeader) + 1;

enum class RuleOutcome : std::uint8_t {
    kPassed,    // The check succeeded, or the action was taken.
    kRejected,  // The check failed, or the server refused to go on.
    kWaiting,   // The rule's condition does not hold yet.
    kNoEffect,  // The rule was reached and had nothing to do.
};

}  // namespace raft::explain
