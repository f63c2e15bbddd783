// The puzzle generators, one per `RuleCard`. Each writes a lesson with one constructed answer.
#pragma once

namespace raft::course::practice {

class Puzzle;

void ElectionPuzzle(Puzzle& p);  // Restore a majority, elect a leader and commit a write.
void OneVotePuzzle(Puzzle& p);
void TimingPuzzle(Puzzle& p);    // Choose an election timeout that suits the latency.
void TermsPuzzle(Puzzle& p);     // Have a leader's entry replaced by one of a later term.
void MajorityPuzzle(Puzzle& p);  // Give the leader's commit index.
void QuorumPuzzle(Puzzle& p);    // Crash enough servers to block a write.
void UpToDatePuzzle(Puzzle& p);
void CompletenessPuzzle(Puzzle& p);
void MatchingPuzzle(Puzzle& p);  // Build a log that violates Log Matching.
void ConflictPuzzle(Puzzle& p);
void ProgressPuzzle(Puzzle& p);  // As MajorityPuzzle, but matchIndex may lag behind the logs.
void OwnTermPuzzle(Puzzle& p);
void NoOpPuzzle(Puzzle& p);       // As MajorityPuzzle, with entries of an earlier term.
void FollowPuzzle(Puzzle& p);     // Give a follower's commit index after a heartbeat.
void OldLeaderPuzzle(Puzzle& p);  // Make a deposed leader acknowledge a write.
void VoteOnDiskPuzzle(Puzzle& p);
void LogOnDiskPuzzle(Puzzle& p);
void OncePuzzle(Puzzle& p);  // Exactly-once semantics, with sessions disabled.
void SnapshotPuzzle(Puzzle& p);
void ReadPuzzle(Puzzle& p);
void LeasePuzzle(Puzzle& p);  // Cause a stale lease read by slowing the leader's clock.
void JointPuzzle(Puzzle& p);
void OneChangePuzzle(Puzzle& p);
void LeavingPuzzle(Puzzle& p);     // Remove the leader of a two-server cluster.
void DisruptionPuzzle(Puzzle& p);  // Depose the leader with a removed server's election.

}  // namespace raft::course::practice
