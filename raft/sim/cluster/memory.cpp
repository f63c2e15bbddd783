// Counts the bytes of messages, events and the backlog.

#include "raft/sim/cluster/memory.h"

#include <variant>

namespace raft::sim {

// The memory of a message outside its own struct.
static std::size_t PayloadBytes(const Message& message) {
    if (const auto* append = std::get_if<AppendEntries>(&message.body))
        return append->entries.size() * sizeof(Entry);
    const auto* install = std::get_if<InstallSnapshot>(&message.body);
    return install != nullptr && install->data != nullptr ? install->data->size() : 0;
}

std::size_t BytesOf(const Message& message) {
    return sizeof(InFlightMessage) + PayloadBytes(message);
}

std::size_t BytesOf(const Event& event) {
    if (const auto* request = std::get_if<RequestEvent>(&event.body))
        return sizeof(Event) + request->command.size();
    const auto* message = std::get_if<MessageEvent>(&event.body);
    return sizeof(Event) + (message == nullptr ? 0 : PayloadBytes(message->message));
}

std::size_t BacklogBytes(const Simulation& sim) {
    std::size_t bytes = sim.event_queue.size() * sizeof(QueueItem) +
                        sim.clients.requests().size() * sizeof(Request) +
                        sim.clients.in_transit_count() * sizeof(ClientMessage);
    for (Network::Slot slot = 0; slot < sim.network.capacity(); ++slot) {
        const InFlightMessage& in_flight = sim.network.at(slot);
        if (in_flight.id != 0) bytes += BytesOf(in_flight.message);
    }
    for (const Server& server : sim.servers.all()) {
        bytes += server.pending_requests().size() * sizeof(UnansweredRequest) +
                 server.waiting_reads().size() * sizeof(WaitingRead);
        for (std::size_t i = 0; i < server.queued(); ++i)
            bytes += BytesOf(server.queued(i).message);
        for (const DeferredMessage& deferred : server.deferred_messages())
            bytes += BytesOf(deferred.message);
        for (const Write& write : server.disk().pending_writes())
            bytes += sizeof(Write) + write.entries.size() * sizeof(Entry);
    }
    return bytes;
}

Status BacklogTooLarge() {
    return Refused(
        FormatText(_("the messages, requests and disk writes that are waiting need more than "
                     "{most} MB; drop the messages, or go back and let fewer accumulate"),
                   {{"most", kBacklogBytesMax >> 20U}}));
}

Status TooManyEventsAtOnce() {
    return {Status::Code::kTooManyEvents,
            _("this command would cause too many events at once, more than 128 MB of them or "
              "100000 deliveries; take smaller steps")};
}

Status EventBudget::Check(const Simulation& sim) {
    constexpr std::size_t kBytesMax = std::size_t{128} << 20U;
    for (; counted_events_ < sim.events.size(); ++counted_events_)
        bytes_ += BytesOf(sim.events[counted_events_]);
    return bytes_ <= kBytesMax ? Status::Ok() : TooManyEventsAtOnce();
}

}  // namespace raft::sim
