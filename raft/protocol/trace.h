// Builds the longer events of event.h, so that a handler emits each in one line. These functions
// only read the Node, and no decision depends on them.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/protocol/node.h"

namespace raft::trace {

// ---- Elections ----

// Call once `node` is the leader.
[[nodiscard]] RoleChanged ElectionWon(const Node& node);
// Call before the vote is recorded.
[[nodiscard]] VoteJudged Vote(const Node& node, const Message& message, const RequestVote& request,
                              VoteVerdict verdict);
// Call after the reply is recorded. `is_pre_vote` is set for a pre-vote.
[[nodiscard]] VoteCounted VoteCount(const Node& node, NodeId voter, bool granted,
                                    CountVerdict verdict, bool is_pre_vote = false);

// ---- Replication ----

// Call before the log changes. For kAccepted, `conflict_index` is the first index to be deleted, if
// any.
[[nodiscard]] AppendJudged Append(const Node& node, const Message& message,
                                  const AppendEntries& request, AppendVerdict verdict,
                                  std::optional<Index> conflict_index = std::nullopt);
// Call after the entries [first, last] were added to `log` or removed from it.
[[nodiscard]] LogChanged LogChange(const Log& log, LogReason reason, Index first, Index last);
// Call after step 3 of AppendEntries deleted the entries [first, last].
[[nodiscard]] LogChanged LogDeletion(const Node& node, Index first, Index last);
// Call before commitIndex changes.
[[nodiscard]] CommitAdvanced Commit(const Node& node, Index index, CommitReason reason);
// Call this and the next after `progress` has changed.
[[nodiscard]] ProgressJudged ProgressUpdate(const Progress& progress, ProgressReason reason);
[[nodiscard]] ProgressJudged Rejection(const Progress& progress, ProgressReason reason,
                                       const AppendEntriesReply& reply, Backoff backoff);

// ---- Snapshots ----

// `snapshot_index` is lastIncludedIndex, and `total_bytes` the size of the snapshot in bytes.
[[nodiscard]] ProgressJudged SnapshotProgress(const Progress& progress, ProgressReason reason,
                                              Index snapshot_index, std::uint64_t total_bytes);
// Call before the log changes. `bytes_stored` is the number of bytes received of this snapshot.
[[nodiscard]] SnapshotJudged Chunk(const Node& node, const Message& message,
                                   const InstallSnapshot& request, SnapshotVerdict verdict,
                                   std::uint64_t bytes_stored = 0);

// ---- Membership ----

// Call before the change starts.
[[nodiscard]] ChangeJudged Change(const Node& node, const MembershipChange& change,
                                  ChangeVerdict verdict);
// Returns the `result` of PendingChange::Advance, as kSilent if the server may not be running.
[[nodiscard]] CatchUpEvent CatchUpRound(const Node& node, CatchUpEvent result);
// Call after the configuration has taken effect.
[[nodiscard]] ConfigurationChanged ConfigurationChange(const Node& node,
                                                       ConfigurationReason reason);

// ---- Reads ----

// The leader's check of its lease for `read`. `lease_remaining` is the result of
// Node::LeaderLeaseLeft.
[[nodiscard]] ReadJudged LeaseRead(const Node& node, const PendingRead& read,
                                   std::optional<Micros> lease_remaining);

// One event for each new server whose promotion is lost if `node` stops being the leader now.
[[nodiscard]] std::vector<CatchUpEvent> AbandonedCatchUps(const Node& node);

}  // namespace raft::trace
