// Message sending, delivery and loss.

#include "raft/sim/cluster/message_delivery.h"

#include <utility>

namespace raft::sim {

void SendMessage(Simulation& sim, Message&& message, EventId cause) {
    // A `History` stops well before this many messages wait, but the copies on which searches run
    // cannot stop. Their network discards further messages, as a real one with full buffers does.
    constexpr std::size_t kInFlightMax = 1'000'000;
    if (sim.network.size() >= kInFlightMax) return;
    const Network::Slot slot = sim.network.Send(std::move(message), sim.now, sim.options);
    InFlightMessage& flight = sim.network.at(slot);
    if (flight.link != kNoLink) sim.sightings.Mark(false, TypeOf(flight.message), flight.link);
    const MessageId id = flight.id;
    const EventId sent = sim.EmitMessageEvent(MessageFate::kSent, flight, cause);
    flight.cause = sent;
    ScheduleMessage(sim, slot);
    if (!sim.network.ShouldDuplicate(sim.options)) return;
    const Network::Slot copy = sim.network.Duplicate(slot, sim.now, sim.options);
    sim.network.at(copy).cause = sim.EmitMessageEvent(
        MessageFate::kDuplicated, sim.network.at(copy), sent, LossReason::kNone, id);
    ScheduleMessage(sim, copy);
}

void ScheduleMessage(Simulation& sim, Network::Slot slot) {
    const InFlightMessage& flight = sim.network.at(slot);
    const auto next = flight.next();
    if (next.has_value()) sim.event_queue.Add(*next, QueueItem::Kind::kMessage, slot, flight.id);
}

// A message of an imported trace has the fate that the trace gives it, and no effect.
static void EndRecordedMessage(Simulation& sim, Network::Slot slot) {
    const InFlightMessage& flight = sim.network.at(slot);
    const NodeId to = flight.message.to;
    if (flight.will_be_lost) {
        const LossReason reason = sim.network.IsCut(flight.link) ? LossReason::kCut
                                  : sim.servers[to].up()         ? LossReason::kNone
                                                                 : LossReason::kReceiverDown;
        sim.EmitMessageEvent(MessageFate::kLost, flight, flight.cause, reason);
    } else {
        sim.delivered += 1;
        sim.recorded->servers[Number(to) - 1].last_delivery =
            sim.EmitMessageEvent(MessageFate::kDelivered, flight, flight.cause);
    }
    sim.recorded->raw_fields.erase(flight.id);
    sim.network.Remove(slot);
}

void OnMessageDue(Simulation& sim, Network::Slot slot, Stepping stepping) {
    const InFlightMessage& flight = sim.network.at(slot);
    if (sim.recorded) return EndRecordedMessage(sim, slot);
    if (flight.will_be_lost) return LoseMessage(sim, slot, LossReason::kChance, flight.cause);
    DeliverNow(sim, slot, stepping);
}

void DeliverNow(Simulation& sim, Network::Slot slot, Stepping stepping) {
    InFlightMessage& flight = sim.network.at(slot);
    const NodeId to = flight.message.to;
    if (sim.network.IsCut(flight.link)) {
        return LoseMessage(sim, slot, LossReason::kCut,
                           sim.network.CutEvent(flight.message.from, to));
    }
    if (!sim.servers.Has(to))
        return LoseMessage(sim, slot, LossReason::kReceiverDown, flight.cause);
    if (!sim.servers[to].up())
        return LoseMessage(sim, slot, LossReason::kReceiverDown, sim.servers[to].causes.stop);
    if (flight.link != kNoLink) sim.sightings.Mark(true, TypeOf(flight.message), flight.link);
    sim.delivered += 1;
    const EventId id = sim.EmitMessageEvent(MessageFate::kDelivered, flight, flight.cause);
    const NodeId from = flight.message.from;
    // The receiver notices a closed connection after the messages that were sent on it.
    const bool ends =
        sim.options.node.suspect_after != 0 && sim.servers.Has(from) && !sim.servers[from].up();
    sim.servers.EnqueueOrRun(sim, sim.servers[to], Input::Kind::kMessage, id, slot,
                             ends ? Stepping::kByStages : stepping);
    if (!ends) return;
    sim.servers.Enqueue(sim, sim.servers[to], Input::Kind::kPeerDisconnected,
                        sim.servers[from].causes.stop, Number(from));
}

void LoseMessage(Simulation& sim, Network::Slot slot, LossReason reason, EventId cause) {
    RecordLostLeaderMessage(
        sim, sim.network.at(slot).message,
        sim.EmitMessageEvent(MessageFate::kLost, sim.network.at(slot), cause, reason));
    sim.network.Remove(slot);
}

void RecordLostLeaderMessage(Simulation& sim, const Message& lost, EventId event) {
    if (!sim.servers.Has(lost.to)) return;
    Server& server = sim.servers[lost.to];
    const bool first_loss_from_leader =
        server.causes.silence == 0 && server.node().leader() == lost.from;
    if (first_loss_from_leader) server.causes.silence = event;
}

}  // namespace raft::sim
