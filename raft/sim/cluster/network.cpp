// Decides the latency, loss and duplication of messages, and tracks holds and cut links.

#include "raft/sim/cluster/network.h"

#include <algorithm>
#include <utility>

namespace raft::sim {

bool Matches(const MessageFilter& filter, const Message& message) {
    if (filter.from.has_value() && *filter.from != message.from) return false;
    if (filter.to.has_value() && *filter.to != message.to) return false;
    return !filter.type.has_value() || *filter.type == TypeOf(message);
}

bool IsSubsetOf(const MessageFilter& inner, const MessageFilter& outer) {
    return (!outer.type.has_value() || outer.type == inner.type) &&
           (!outer.from.has_value() || outer.from == inner.from) &&
           (!outer.to.has_value() || outer.to == inner.to);
}

std::optional<Micros> InFlightMessage::due() const {
    if (held || waits) return std::nullopt;
    return due_at;
}

std::optional<Micros> InFlightMessage::next() const {
    if (held || waits) return std::nullopt;
    return will_be_lost ? lost_at : due_at;
}

Network::Network(std::uint32_t servers, std::uint64_t seed)
    : servers_(servers), rng_(SeedOf(seed, RngStream::kNetwork)) {}

void Network::Reseed(std::uint64_t seed) {
    rng_ = Rng(SeedOf(seed, RngStream::kNetwork));
}

void Network::Grow() {
    servers_ += 1;
    for (const Slot slot : Matching({})) {
        InFlightMessage& flight = flights_[slot];
        flight.link = LinkBetween(flight.message.from, flight.message.to);
    }
}

// ---- Sending ----

Network::Slot Network::Put(Message&& message, std::uint32_t link, Micros now) {
    const Slot slot = flights_.Claim();
    InFlightMessage& flight = flights_[slot];
    last_id_ += 1;
    flight.id = last_id_;
    flight.sent_at = now;
    flight.due_at = now;
    flight.will_be_lost = false;
    flight.waits = false;
    flight.injected = false;
    flight.held = Held(message);
    flight.link = link;
    // `Remove` left a message that owns nothing, so it needs no destruction.
    std::construct_at(&flight.message, std::move(message));
    return slot;
}

Network::Slot Network::Send(Message&& message, Micros now, const ClusterOptions& options) {
    const std::uint32_t link = LinkBetween(message.from, message.to);
    const bool by_hand = options.delivery == DriveMode::kManual;
    const Micros due_at = by_hand ? now : DrawDue(link, now, options);
    const Slot slot = Put(std::move(message), link, now);
    InFlightMessage& flight = flights_[slot];
    flight.due_at = due_at;
    flight.waits = by_hand;
    // There is no random loss under manual delivery.
    if (by_hand) return slot;
    const LinkSettings* const own = SettingsOf(link);
    const PartsPerMillion loss = own == nullptr ? options.loss : own->loss.value_or(options.loss);
    flight.will_be_lost = DrawChance(rng_, loss) && !flight.held;
    flight.lost_at = now + (due_at - now) / 2;
    return slot;
}

Network::Slot Network::Inject(Message message, Micros now) {
    const std::uint32_t link = LinkBetween(message.from, message.to);
    const Slot slot = Put(std::move(message), link, now);
    flights_[slot].waits = true;
    flights_[slot].injected = true;
    return slot;
}

Network::Slot Network::Duplicate(Slot original, Micros now, const ClusterOptions& options) {
    const Slot slot = Put(Message(flights_[original].message), flights_[original].link, now);
    const InFlightMessage& from = flights_[original];
    InFlightMessage& copy = flights_[slot];
    copy.waits = from.waits;
    copy.injected = from.injected;
    copy.due_at = from.due_at;
    if (!copy.waits) copy.due_at = DrawDue(copy.link, now, options);
    return slot;
}

bool Network::ShouldDuplicate(const ClusterOptions& options) {
    return options.delivery == DriveMode::kAuto && DrawChance(rng_, options.duplicate);
}

void Network::Remove(Slot slot) {
    InFlightMessage& flight = flights_[slot];
    flight.id = 0;
    // Release the message's entries now, not when the slot is reused: they can be large.
    flight.message.body.emplace<TimeoutNow>();
    flights_.Free(slot);
}

Micros Network::DrawDue(std::size_t link, Micros now, const ClusterOptions& options) {
    const LinkSettings* const own = SettingsOf(link);
    const Range latency = own == nullptr ? options.latency : own->latency.value_or(options.latency);
    Micros due = now + DrawDuration(rng_, latency);
    if (options.reorder) {
        latest_due_.clear();
        return due;
    }
    if (link == kNoLink) return due;
    // Each link is FIFO: a message never arrives before an earlier one.
    if (link >= latest_due_.size()) latest_due_.resize(std::size_t{servers_} * servers_, 0);
    Micros& latest = latest_due_[link];
    due = std::max(due, latest);
    latest = due;
    return due;
}

// ---- Manual control ----

template <class Test>
std::vector<Network::Slot> Network::SlotsWhere(const Test& test) const {
    std::vector<Slot> slots;
    const std::vector<InFlightMessage>& flights = flights_.slots();
    for (Slot slot = 0; slot < flights.size(); ++slot) {
        if (flights[slot].id != 0 && test(flights[slot]))
            EnsureCapacity(slots, size()).push_back(slot);
    }
    std::sort(slots.begin(), slots.end(),
              [&](Slot a, Slot b) { return flights[a].id < flights[b].id; });
    return slots;
}

bool Network::Held(const Message& message) const {
    return !holds_.empty() &&
           std::any_of(holds_.begin(), holds_.end(),
                       [&](const MessageFilter& hold) { return Matches(hold, message); });
}

std::vector<Network::Slot> Network::Hold(const MessageFilter& filter) {
    if (std::find(holds_.begin(), holds_.end(), filter) == holds_.end()) holds_.push_back(filter);
    std::vector<Slot> changed;
    for (const Slot slot : Matching(filter)) {
        InFlightMessage& flight = flights_[slot];
        if (flight.held) continue;
        flight.held = true;
        flight.will_be_lost = false;  // A held message is not lost at random.
        changed.push_back(slot);
    }
    return changed;
}

std::optional<std::vector<Network::Slot>> Network::Release(const MessageFilter& filter,
                                                           Micros now) {
    const std::size_t ended =
        std::erase_if(holds_, [&](const MessageFilter& hold) { return IsSubsetOf(hold, filter); });
    if (ended == 0) return std::nullopt;
    std::vector<Slot> changed = SlotsWhere(
        [&](const InFlightMessage& flight) { return flight.held && !Held(flight.message); });
    for (const Slot slot : changed) {
        flights_[slot].held = false;
        flights_[slot].due_at = std::max(flights_[slot].due_at, now);
    }
    return changed;
}

std::vector<Network::Slot> Network::SetDelivery(DriveMode delivery, Micros now,
                                                const ClusterOptions& options) {
    std::vector<Slot> changed;
    for (const Slot slot : Matching({})) {
        InFlightMessage& flight = flights_[slot];
        const bool waits = delivery == DriveMode::kManual || flight.injected;
        if (flight.waits == waits) continue;
        flight.waits = waits;
        flight.will_be_lost = false;
        if (!waits) {
            flight.due_at = DrawDue(flight.link, now, options);
        }
        changed.push_back(slot);
    }
    return changed;
}

// ---- Links ----

std::uint32_t Network::LinkBetween(NodeId from, NodeId to) const {
    const bool exists = std::max(Number(from) - 1, Number(to) - 1) < servers_;
    return exists ? static_cast<std::uint32_t>(LinkIndex(from, to)) : kNoLink;
}

bool Network::Cut(NodeId from, NodeId to) {
    const std::size_t link = LinkIndex(from, to);
    if (link >= cut_.size()) {
        cut_.resize(std::max(link + 1, kInitialLinkCapacity), 0);
        cut_events_.resize(cut_.size(), 0);
    }
    std::uint8_t& cut = cut_[link];
    const bool changed = cut == 0;
    cut = 1;
    return changed;
}

bool Network::Heal(NodeId from, NodeId to) {
    if (!IsCut(from, to)) return false;
    cut_[LinkIndex(from, to)] = 0;
    return true;
}

std::vector<Network::Direction> Network::cuts() const {
    std::vector<Direction> cuts;
    if (std::find(cut_.begin(), cut_.end(), 1) == cut_.end()) return cuts;
    cuts.reserve(cut_.size());
    for (std::uint32_t from = 1; from <= servers_; ++from) {
        for (std::uint32_t to = 1; to <= servers_; ++to) {
            if (IsCut(NodeId{from}, NodeId{to})) cuts.push_back({NodeId{from}, NodeId{to}});
        }
    }
    return cuts;
}

const LinkSettings* Network::SettingsOf(std::size_t link) const {
    return link < setting_of_.size() && setting_of_[link] != 0 ? &settings_[setting_of_[link] - 1]
                                                               : nullptr;
}

LinkSettings& Network::SettingsFor(NodeId from, NodeId to) {
    const std::size_t link = LinkIndex(from, to);
    if (link >= setting_of_.size()) setting_of_.resize(std::max(link + 1, kInitialLinkCapacity));
    if (setting_of_[link] == 0) {
        EnsureCapacity(settings_).push_back({from, to});
        setting_of_[link] = static_cast<std::uint16_t>(settings_.size());
    }
    return settings_[setting_of_[link] - 1];
}

void Network::SetLatency(NodeId from, NodeId to, Range latency) {
    SettingsFor(from, to).latency = latency;
}

void Network::SetLoss(NodeId from, NodeId to, PartsPerMillion loss) {
    SettingsFor(from, to).loss = loss;
}

// ---- Queries ----

std::vector<Network::Slot> Network::Matching(const MessageFilter& filter) const {
    return SlotsWhere(
        [&](const InFlightMessage& flight) { return Matches(filter, flight.message); });
}

std::optional<Network::Slot> Network::Oldest(const MessageFilter& filter, bool held_too) const {
    std::optional<Slot> oldest;
    const std::vector<InFlightMessage>& slots = flights_.slots();
    for (Slot slot = 0; slot < slots.size(); ++slot) {
        const InFlightMessage& flight = slots[slot];
        if (flight.id == 0 || (flight.held && !held_too)) continue;
        if (!Matches(filter, flight.message)) continue;
        if (!oldest.has_value() || flight.id < slots[*oldest].id) oldest = slot;
    }
    return oldest;
}

std::vector<const InFlightMessage*> Network::InFlight() const {
    std::vector<const InFlightMessage*> flights;
    flights.reserve(size());
    for (const InFlightMessage& flight : flights_.slots()) {
        if (flight.id != 0) flights.push_back(&flight);
    }
    std::sort(flights.begin(), flights.end(),
              [](const InFlightMessage* a, const InFlightMessage* b) { return a->id < b->id; });
    return flights;
}

std::optional<Network::Slot> Network::SlotOf(MessageId id) const {
    const std::vector<InFlightMessage>& slots = flights_.slots();
    for (Slot slot = 0; slot < slots.size(); ++slot) {
        if (slots[slot].id == id && id != 0) return slot;
    }
    return std::nullopt;
}

const InFlightMessage* Network::Find(MessageId id) const {
    const auto slot = SlotOf(id);
    return slot.has_value() ? &flights_[*slot] : nullptr;
}

}  // namespace raft::sim
