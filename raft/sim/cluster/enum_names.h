// The names of enumerators as they appear in scripts and JSON. They are never translated.
//
// Each function is a switch, so the compiler reports a missing enumerator. Each returns null for a
// value past the last enumerator, which is how `AllEnumNames` finds the end.
#pragma once

#include <vector>

#include "raft/protocol/node.h"
#include "raft/sim/cluster/cluster_event.h"

namespace raft {

[[nodiscard]] const char* NameOf(Role role);
[[nodiscard]] const char* NameOf(ReadMode mode);
[[nodiscard]] const char* NameOf(ProgressState state);
[[nodiscard]] const char* NameOf(RoleReason reason);
[[nodiscard]] const char* NameOf(VoteVerdict verdict);
[[nodiscard]] const char* NameOf(CountVerdict verdict);
[[nodiscard]] const char* NameOf(TimerReason reason);
[[nodiscard]] const char* NameOf(AppendVerdict verdict);
[[nodiscard]] const char* NameOf(LogReason reason);
[[nodiscard]] const char* NameOf(ProgressReason reason);
[[nodiscard]] const char* NameOf(CommitReason reason);
[[nodiscard]] const char* NameOf(HoldBackReason reason);
[[nodiscard]] const char* NameOf(ConfigurationReason reason);
[[nodiscard]] const char* NameOf(IgnoreReason reason);
[[nodiscard]] const char* NameOf(SnapshotVerdict verdict);
[[nodiscard]] const char* NameOf(ChangeKind kind);
[[nodiscard]] const char* NameOf(ChangeVerdict verdict);
[[nodiscard]] const char* NameOf(CatchUpReason reason);
[[nodiscard]] const char* NameOf(TransferReason reason);
[[nodiscard]] const char* NameOf(ReadReason reason);
[[nodiscard]] const char* NameOf(LeaseReason reason);
[[nodiscard]] const char* NameOf(Timer timer);

// Returns the names of all enumerators of `Kind`, in order.
template <class Kind>
[[nodiscard]] std::vector<const char*> AllEnumNames() {
    std::vector<const char*> names;
    while (const char* const name = NameOf(static_cast<Kind>(names.size()))) names.push_back(name);
    return names;
}

namespace sim {

[[nodiscard]] const char* NameOf(LossReason reason);
[[nodiscard]] const char* NameOf(RequestStep step);
[[nodiscard]] const char* NameOf(Stall stall);
[[nodiscard]] const char* NameOf(StallCause cause);
[[nodiscard]] const char* NameOf(RequestStatus status);
[[nodiscard]] const char* NameOf(Stage stage);
[[nodiscard]] const char* NameOf(ObservedServerState state);
[[nodiscard]] const char* NameOf(StepUnit unit);
[[nodiscard]] const char* NameOf(Fact::RoleWord word);
[[nodiscard]] const char* NameOf(ScreenPart part);
[[nodiscard]] const char* NameOf(MessageSelector::Which which);

}  // namespace sim

}  // namespace raft
