// The names of the enumerators that are not verdicts.

#include "raft/sim/types/enum_names.h"

namespace raft::sim {

namespace {

constexpr EnumName<Role> kRoleNames[] = {
    {Role::kFollower, "follower"},
    {Role::kPreCandidate, "precandidate"},
    {Role::kCandidate, "candidate"},
    {Role::kLeader, "leader"},
};

constexpr EnumName<ReadMode> kReadModeNames[] = {
    {ReadMode::kReadIndex, "readindex"},
    {ReadMode::kLease, "lease"},
    {ReadMode::kFollowerLease, "follower-lease"},
    {ReadMode::kValidated, "validated"},
    {ReadMode::kSnapshot, "snapshot"},
    {ReadMode::kLocal, "local"},
};

constexpr EnumName<ProgressState> kProgressStateNames[] = {
    {ProgressState::kProbe, "probe"},
    {ProgressState::kReplicate, "replicate"},
    {ProgressState::kSnapshot, "snapshot"},
};

constexpr EnumName<ObservedServerState> kObservedServerStateNames[] = {
    {ObservedServerState::kFollower, "follower"},
    {ObservedServerState::kPreCandidate, "precandidate"},
    {ObservedServerState::kCandidate, "candidate"},
    {ObservedServerState::kLeader, "leader"},
    {ObservedServerState::kDown, "down"},
    {ObservedServerState::kCut, "cut"},
    {ObservedServerState::kHealed, "healed"},
    {ObservedServerState::kAdded, "added"},
    {ObservedServerState::kRemoved, "removed"},
};

constexpr EnumName<Stage> kStageNames[] = {
    {Stage::kTake, "take"}, {Stage::kStep, "step"},   {Stage::kPersist, "persist"},
    {Stage::kSend, "send"}, {Stage::kApply, "apply"}, {Stage::kAdvance, "advance"},
};

constexpr EnumName<DiskFault> kDiskFaultNames[] = {
    {DiskFault::kOk, "ok"},           {DiskFault::kWriteError, "write-error"},
    {DiskFault::kFull, "full"},       {DiskFault::kHung, "hung"},
    {DiskFault::kDamaged, "damaged"}, {DiskFault::kNoSnapshot, "no-snapshot"},
};

constexpr EnumName<StepUnit> kStepUnitNames[] = {
    {StepUnit::kEvent, "event"},         {StepUnit::kStage, "stage"},
    {StepUnit::kMessage, "message"},     {StepUnit::kRole, "role"},
    {StepUnit::kCommit, "commit"},       {StepUnit::kTerm, "term"},
    {StepUnit::kViolation, "violation"}, {StepUnit::kBookmark, "bookmark"},
};

constexpr EnumName<Predicate::RoleWord> kRoleWordNames[] = {
    {Predicate::RoleWord::kFollower, "follower"},
    {Predicate::RoleWord::kPreCandidate, "precandidate"},
    {Predicate::RoleWord::kCandidate, "candidate"},
    {Predicate::RoleWord::kLeader, "leader"},
    {Predicate::RoleWord::kLearner, "learner"},
    {Predicate::RoleWord::kCrashed, "crashed"},
};

constexpr EnumName<TimeSpec::Kind> kTimeKindNames[] = {
    {TimeSpec::Kind::kTime, "time"},         {TimeSpec::Kind::kElection, "election"},
    {TimeSpec::Kind::kTerm, "term"},         {TimeSpec::Kind::kCrash, "crash"},
    {TimeSpec::Kind::kBookmark, "bookmark"},
};

constexpr EnumName<ScreenPart> kScreenPartNames[] = {
    {ScreenPart::kRing, "ring"},         {ScreenPart::kLogs, "logs"},
    {ScreenPart::kClients, "clients"},   {ScreenPart::kTimers, "timers"},
    {ScreenPart::kLinks, "links"},       {ScreenPart::kVotes, "votes"},
    {ScreenPart::kTerms, "terms"},       {ScreenPart::kCommit, "commit"},
    {ScreenPart::kProgress, "progress"}, {ScreenPart::kValues, "values"},
    {ScreenPart::kDisks, "disks"},       {ScreenPart::kSessions, "sessions"},
    {ScreenPart::kLeases, "leases"},     {ScreenPart::kCommitted, "committed"},
    {ScreenPart::kLegend, "legend"},     {ScreenPart::kWaiting, "waiting"},
    {ScreenPart::kTally, "tally"},       {ScreenPart::kMajorities, "majorities"},
    {ScreenPart::kLost, "lost"},         {ScreenPart::kCheck, "check"},
};

constexpr EnumName<MessageSelector::Which> kWhichNames[] = {
    {MessageSelector::Which::kFirst, "first"},
    {MessageSelector::Which::kLast, "last"},
    {MessageSelector::Which::kAll, "all"},
};

}  // namespace

NameTable<Role> TableOf(EnumTag<Role>) {
    return CompleteTable<kRoleNames>();
}
NameTable<ReadMode> TableOf(EnumTag<ReadMode>) {
    return CompleteTable<kReadModeNames>();
}
NameTable<ProgressState> TableOf(EnumTag<ProgressState>) {
    return CompleteTable<kProgressStateNames>();
}
NameTable<ObservedServerState> TableOf(EnumTag<ObservedServerState>) {
    return CompleteTable<kObservedServerStateNames>();
}
NameTable<Stage> TableOf(EnumTag<Stage>) {
    return CompleteTable<kStageNames>();
}
NameTable<DiskFault> TableOf(EnumTag<DiskFault>) {
    return CompleteTable<kDiskFaultNames>();
}
NameTable<StepUnit> TableOf(EnumTag<StepUnit>) {
    return CompleteTable<kStepUnitNames>();
}
NameTable<Predicate::RoleWord> TableOf(EnumTag<Predicate::RoleWord>) {
    return CompleteTable<kRoleWordNames>();
}
NameTable<TimeSpec::Kind> TableOf(EnumTag<TimeSpec::Kind>) {
    return CompleteTable<kTimeKindNames>();
}
NameTable<ScreenPart> TableOf(EnumTag<ScreenPart>) {
    return CompleteTable<kScreenPartNames>();
}
NameTable<MessageSelector::Which> TableOf(EnumTag<MessageSelector::Which>) {
    return CompleteTable<kWhichNames>();
}

}  // namespace raft::sim
