// The kinds of cluster, fault and membership change by which a profile of a real system states what
// it covers. See `Profile::situations`.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/sim/cluster/command_args.h"

namespace raft::sim {

class Command;
struct Simulation;

// profiles.cpp describes each.
enum class Situation : std::uint8_t {
    kThreeServers,
    kFiveServers,
    kOtherSize,
    kServerDown,
    kAllDown,
    kLeaderPause,
    kOtherPause,
    kPartition,
    kPartialPartition,
    kUnreliableLink,
    kLimitedBandwidth,
    kLostReply,
    kClientMessageFault,
    kClockDrift,
    kSlowDisk,
    kFullDisk,
    kBrokenDisk,
    kLostData,
    kAddition,
    kRemoval,
    kPromotion,
    kOtherChange,
    kChangeDuringFault,
    kPauseDuringFault,
    kChangedSetting,
    kOtherAction,  // See `Simulation::first_other_action`.
};

// Returns the situation in which a client's message of `type` is lost or held; for nullopt, a
// message between servers.
[[nodiscard]] Situation SituationOfLoss(std::optional<ClientMessageType> type);
// Adds `situation` to `Simulation::situations`, unless it is there or no profile is in use.
void RecordSituation(Simulation& sim, Situation situation);
// Records the situations that show in the state of `sim`. Commands record the others themselves.
void RecordCurrentSituations(Simulation& sim);
// Records the situations of `action`, which has just been executed. It is `kOtherAction` unless the
// other situations are known to describe it. Defined with the profiles.
void RecordSituationsOfAction(Simulation& sim, const Command& action);

}  // namespace raft::sim
