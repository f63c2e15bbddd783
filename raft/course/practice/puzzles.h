// The puzzle generators, one per `RuleCard`. Each writes a lesson with one constructed answer.
#pragma once

namespace raft::course::practice {

class Puzzle;

void ElectionPuzzle(Puzzle& p);
void OneVotePuzzle(Puzzle& p);
void TimingPuzzle(Puzzle& p);
void TermsPuzzle(Puzzle& p);
void MajorityPuzzle(Puzzle& p);
void QuorumPuzzle(Puzzle& p);
void UpToDatePuzzle(Puzzle& p);
void CompletenessPuzzle(Puzzle& p);
void MatchingPuzzle(Puzzle& p);
void ConflictPuzzle(Puzzle& p);
void ProgressPuzzle(Puzzle& p);
void OwnTermPuzzle(Puzzle& p);
void NoOpPuzzle(Puzzle& p);
void FollowPuzzle(Puzzle& p);
void OldLeaderPuzzle(Puzzle& p);
void VoteOnDiskPuzzle(Puzzle& p);
void LogOnDiskPuzzle(Puzzle& p);
void OncePuzzle(Puzzle& p);
void SnapshotPuzzle(Puzzle& p);
void ReadPuzzle(Puzzle& p);
void LeasePuzzle(Puzzle& p);
void JointPuzzle(Puzzle& p);
void OneChangePuzzle(Puzzle& p);
void LeavingPuzzle(Puzzle& p);
void DisruptionPuzzle(Puzzle& p);

}  // namespace raft::course::practice
