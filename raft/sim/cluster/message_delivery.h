// Sends, delivers and loses messages between servers, and emits the corresponding events.
#pragma once

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// Puts `message` on its link and schedules its arrival. It may be duplicated at random.
// For `input_event`, see `MessageEvent`.
void SendMessage(Simulation& sim, Message&& message, EventId cause, EventId input_event = 0);
// Queues the message's arrival or loss, unless it is held or awaits manual delivery.
void ScheduleMessage(Simulation& sim, Network::Slot slot);
// Calls `Network::Reschedule`, and queues the messages that it has changed.
void RescheduleMessages(Simulation& sim);
// Loses the messages that `server` has not finished transmitting, because its process has ended.
void AbortTransmissions(Simulation& sim, NodeId server, EventId cause);
// Handles a message's queue item: delivers the message or loses it.
void OnMessageDue(Simulation& sim, Network::Slot slot, Stepping stepping);
// Delivers the message, or loses it if the link is cut or the receiver is down.
void DeliverNow(Simulation& sim, Network::Slot slot, Stepping stepping = Stepping::kByStages);
void LoseMessage(Simulation& sim, Network::Slot slot, LossReason reason, EventId cause);
// If `lost_message` is the first message that its receiver has missed from its leader since the
// election timer was reset, remembers `event` as the cause of a later election timeout.
void RecordLostLeaderMessage(Simulation& sim, const Message& lost_message, EventId event);

}  // namespace raft::sim
