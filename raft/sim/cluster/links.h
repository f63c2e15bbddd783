// What happens to a message between its sender and its receiver, with its events.
#pragma once

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// Puts it on its link.
void SendMessage(Simulation& sim, Message&& message, EventId cause);
// Puts its arrival on the agenda, if it has one.
void ScheduleMessage(Simulation& sim, Network::Slot slot);
// Its time has come: it reaches its receiver, or dies.
void OnMessageDue(Simulation& sim, Network::Slot slot, Stepping stepping);
// It reaches its receiver, unless the link is cut or the receiver is down.
void DeliverNow(Simulation& sim, Network::Slot slot, Stepping stepping = Stepping::kByStages);
void LoseMessage(Simulation& sim, Network::Slot slot, LossReason reason, EventId cause);
// Its receiver will miss it, if it was its leader's.
void NoteSilence(Simulation& sim, const Message& lost, EventId event);

}  // namespace raft::sim
