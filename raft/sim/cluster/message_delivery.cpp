// Message sending, delivery and loss.

#include "raft/sim/cluster/message_delivery.h"

#include <utility>

namespace raft::sim {

void SendMessage(Simulation& sim, Message&& message, EventId cause, EventId input_event) {
    // A `History` stops well before this many messages wait, but searches run on copies of the
    // cluster that have no such limit. Discard further messages, as a full buffer would.
    constexpr std::size_t kInFlightMax = 1'000'000;
    if (sim.network.size() >= kInFlightMax) return;
    const Network::Slot slot = sim.network.Send(std::move(message), sim.now, sim.options);
    InFlightMessage& in_flight = sim.network.at(slot);
    if (in_flight.link_index != kNoLink)
        sim.message_sightings.Mark(false, TypeOf(in_flight.message), in_flight.link_index);
    const MessageId id = in_flight.id;
    const EventId sent_event = sim.EmitMessageEvent(MessageFate::kSent, in_flight, cause);
    if (sim.record_events) std::get<MessageEvent>(sim.events.back().body).input_event = input_event;
    in_flight.cause = sent_event;
    ScheduleMessage(sim, slot);
    if (!sim.network.ShouldDuplicate(sim.options)) return;
    const Network::Slot copy_slot = sim.network.Duplicate(slot, sim.now, sim.options);
    sim.network.at(copy_slot).cause = sim.EmitMessageEvent(
        MessageFate::kDuplicated, sim.network.at(copy_slot), sent_event, LossReason::kNone, id);
    ScheduleMessage(sim, copy_slot);
}

void ScheduleMessage(Simulation& sim, Network::Slot slot) {
    const InFlightMessage& in_flight = sim.network.at(slot);
    const auto leaves_at = in_flight.arrival_or_loss_time();
    if (leaves_at.has_value())
        sim.event_queue.Add(*leaves_at, QueueItem::Kind::kMessage, slot, in_flight.id);
}

void RescheduleMessages(Simulation& sim) {
    for (const Network::Slot slot : sim.network.Reschedule(sim.now, sim.options))
        ScheduleMessage(sim, slot);
}

void AbortTransmissions(Simulation& sim, NodeId server, EventId cause) {
    if (!sim.network.has_queues()) return;
    for (const Network::Slot slot : sim.network.Matching({.from = server})) {
        if (sim.network.at(slot).transmission.high > sim.now)
            LoseMessage(sim, slot, LossReason::kSenderDown, cause);
    }
    RescheduleMessages(sim);
}

// A message of an imported trace has the fate that the trace gives it, and no effect.
static void EndRecordedMessage(Simulation& sim, Network::Slot slot) {
    const InFlightMessage& in_flight = sim.network.at(slot);
    const NodeId to = in_flight.message.to;
    if (in_flight.will_be_lost) {
        const LossReason reason = sim.network.IsCut(in_flight.link_index) ? LossReason::kCut
                                  : sim.servers[to].up()                  ? LossReason::kNone
                                                         : LossReason::kReceiverDown;
        sim.EmitMessageEvent(MessageFate::kLost, in_flight, in_flight.cause, reason);
    } else {
        sim.delivered_count += 1;
        sim.imported_trace->servers[Number(to) - 1].last_delivery_event =
            sim.EmitMessageEvent(MessageFate::kDelivered, in_flight, in_flight.cause);
    }
    sim.imported_trace->raw_fields.erase(in_flight.id);
    sim.network.Remove(slot);
}

void OnMessageDue(Simulation& sim, Network::Slot slot, Stepping stepping) {
    const InFlightMessage& in_flight = sim.network.at(slot);
    if (sim.imported_trace) return EndRecordedMessage(sim, slot);
    if (in_flight.will_be_lost) return LoseMessage(sim, slot, LossReason::kChance, in_flight.cause);
    DeliverNow(sim, slot, stepping);
}

void DeliverNow(Simulation& sim, Network::Slot slot, Stepping stepping) {
    InFlightMessage& in_flight = sim.network.at(slot);
    const NodeId to = in_flight.message.to;
    if (sim.network.IsCut(in_flight.link_index)) {
        return LoseMessage(sim, slot, LossReason::kCut,
                           sim.network.CutEvent(in_flight.message.from, to));
    }
    if (!sim.servers.Has(to))
        return LoseMessage(sim, slot, LossReason::kReceiverDown, in_flight.cause);
    if (!sim.servers[to].up())
        return LoseMessage(sim, slot, LossReason::kReceiverDown,
                           sim.servers[to].cause_events.crash_or_pause);
    if (in_flight.link_index != kNoLink)
        sim.message_sightings.Mark(true, TypeOf(in_flight.message), in_flight.link_index);
    sim.delivered_count += 1;
    const EventId id = sim.EmitMessageEvent(MessageFate::kDelivered, in_flight, in_flight.cause);
    sim.servers.EnqueueOrRun(sim, sim.servers[to], Input::Kind::kMessage, id, slot, stepping);
}

void LoseMessage(Simulation& sim, Network::Slot slot, LossReason reason, EventId cause) {
    RecordLostLeaderMessage(
        sim, sim.network.at(slot).message,
        sim.EmitMessageEvent(MessageFate::kLost, sim.network.at(slot), cause, reason));
    sim.network.Remove(slot);
}

void RecordLostLeaderMessage(Simulation& sim, const Message& lost_message, EventId event) {
    if (!sim.servers.Has(lost_message.to)) return;
    Server& server = sim.servers[lost_message.to];
    const bool first_loss_from_leader =
        server.cause_events.lost_leader_message == 0 && server.node().leader() == lost_message.from;
    if (first_loss_from_leader) server.cause_events.lost_leader_message = event;
}

}  // namespace raft::sim
