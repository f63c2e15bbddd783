// Decides the latency, transmission, loss and duplication of messages, and tracks holds and cut
// links.

#include "raft/sim/cluster/network.h"

namespace raft::sim {

bool Matches(const MessageFilter& filter, const Message& message) {
    if (filter.client_type.has_value()) return false;
    if (filter.from.has_value() && *filter.from != message.from) return false;
    if (filter.to.has_value() && *filter.to != message.to) return false;
    return !filter.type.has_value() || *filter.type == TypeOf(message);
}

bool Matches(const MessageFilter& filter, const ClientHop& hop) {
    return IsSubsetOf(FilterFor(hop), filter);
}

MessageFilter FilterFor(const ClientHop& hop) {
    MessageFilter filter{.client_type = hop.type};
    if (hop.from != NodeId{}) filter.from = hop.from;
    if (hop.to != NodeId{}) filter.to = hop.to;
    if (!hop.is_forwarded()) filter.client = hop.client;
    return filter;
}

bool IsSubsetOf(const MessageFilter& inner, const MessageFilter& outer) {
    return outer.client_type == inner.client_type &&
           (!outer.client.has_value() || outer.client == inner.client) &&
           (!outer.type.has_value() || outer.type == inner.type) &&
           (!outer.from.has_value() || outer.from == inner.from) &&
           (!outer.to.has_value() || outer.to == inner.to);
}

static std::uint32_t StatedSize(const Entry& entry) {
    return entry.command() == nullptr ? 0 : entry.command()->operation.size;
}

static std::uint64_t SizeOnLink(const Entry& entry) {
    return StatedSize(entry) == 0 ? kDefaultSize : StatedSize(entry);
}

std::uint64_t PayloadSize(const Message& message) {
    if (const auto* const chunk = std::get_if<InstallSnapshot>(&message.body)) return chunk->size();
    std::uint64_t bytes = 0;
    if (const auto* const append = std::get_if<AppendEntries>(&message.body)) {
        for (const Entry& entry : append->entries) bytes += SizeOnLink(entry);
    }
    return bytes;
}

bool HasStatedSize(const Message& message) {
    if (const auto* const chunk = std::get_if<InstallSnapshot>(&message.body))
        return chunk->padding != 0;
    const auto* const append = std::get_if<AppendEntries>(&message.body);
    return append != nullptr &&
           std::any_of(append->entries.begin(), append->entries.end(),
                       [](const Entry& entry) { return StatedSize(entry) != 0; });
}

// Whether two messages on one link carry the same entries or the same chunk.
static bool HaveSamePayload(const Message& a, const Message& b) {
    if (a.term != b.term || TypeOf(a) != TypeOf(b) || PayloadSize(a) != PayloadSize(b))
        return false;
    if (const auto* const append = std::get_if<AppendEntries>(&a.body))
        return append->prev_log == std::get<AppendEntries>(b.body).prev_log;
    const auto* const chunk = std::get_if<InstallSnapshot>(&a.body);
    const auto* const other = std::get_if<InstallSnapshot>(&b.body);
    return chunk != nullptr && chunk->last_included == other->last_included &&
           chunk->offset == other->offset;
}

// Returns the size of the entries in `retry` that `earlier`, on the same link, carries too.
static std::uint64_t RepeatedEntryBytes(const Message& earlier, const Message& retry) {
    const auto* const first = std::get_if<AppendEntries>(&earlier.body);
    const auto* const second = std::get_if<AppendEntries>(&retry.body);
    if (first == nullptr || second == nullptr || earlier.term != retry.term) return 0;
    std::uint64_t bytes = 0;
    Index index = second->prev_log.index;
    for (const Entry& entry : second->entries) {
        index += 1;
        if (index > first->prev_log.index && index <= first->prev_log.index + first->entries.size())
            bytes += SizeOnLink(entry);
    }
    return bytes;
}

// Rounds up, to at most `kMaxDuration`.
static Micros TimeToTransmit(std::uint64_t bytes, Bandwidth bandwidth) {
    constexpr auto kPerSecond = static_cast<std::uint64_t>(kSecond);
    if (bandwidth == 0) return 0;
    if (bytes / bandwidth >= kMaxDuration / kSecond) return kMaxDuration;
    return static_cast<Micros>((bytes * kPerSecond + bandwidth - 1) / bandwidth);
}

// A message is lost halfway between the end of its transmission and its arrival.
static void SetArrival(InFlightMessage& in_flight, Micros due_at) {
    in_flight.due_at = due_at;
    in_flight.lost_at = in_flight.transmission.high + (due_at - in_flight.transmission.high) / 2;
}

std::optional<Micros> InFlightMessage::arrival_time() const {
    if (held || awaits_manual_delivery) return std::nullopt;
    return due_at;
}

std::optional<Micros> InFlightMessage::arrival_or_loss_time() const {
    if (held || awaits_manual_delivery) return std::nullopt;
    return will_be_lost ? lost_at : due_at;
}

Network::Network(std::uint32_t server_count, std::uint64_t seed)
    : server_count_(server_count), rng_(SeedOf(seed, RngStream::kNetwork)) {}

void Network::Reseed(std::uint64_t seed) {
    rng_ = Rng(SeedOf(seed, RngStream::kNetwork));
}

void Network::AddServer() {
    server_count_ += 1;
    for (const Slot slot : Matching({})) {
        InFlightMessage& in_flight = messages_[slot];
        in_flight.link_index = LinkBetween(in_flight.message.from, in_flight.message.to);
    }
}

// ---- Sending ----

Network::Slot Network::Put(Message&& message, std::uint32_t link, Micros now) {
    const Slot slot = messages_.Claim();
    InFlightMessage& in_flight = messages_[slot];
    last_id_ += 1;
    in_flight.id = last_id_;
    in_flight.sent_at = now;
    in_flight.due_at = now;
    in_flight.transmission = {now, now};
    in_flight.is_delayed = in_flight.is_reordered = false;
    in_flight.will_be_lost = false;
    in_flight.awaits_manual_delivery = false;
    in_flight.injected = false;
    in_flight.held = IsHeld(message);
    in_flight.link_index = link;
    // `Remove` left a message that owns nothing, so it needs no destruction.
    std::construct_at(&in_flight.message, std::move(message));
    return slot;
}

Network::Slot Network::Send(Message&& message, Micros now, const ClusterOptions& options) {
    const std::uint32_t link = LinkBetween(message.from, message.to);
    const bool is_manual = options.delivery_mode == DriveMode::kManual;
    const Slot slot = Put(std::move(message), link, now);
    InFlightMessage& in_flight = messages_[slot];
    in_flight.awaits_manual_delivery = is_manual;
    // There is no random loss under manual delivery.
    if (is_manual) return slot;
    Launch(slot, now, options);
    in_flight.will_be_lost = DrawChance(rng_, LossOf(link, options)) && !in_flight.held;
    return slot;
}

Network::Slot Network::Inject(Message message, Micros now) {
    const std::uint32_t link = LinkBetween(message.from, message.to);
    const Slot slot = Put(std::move(message), link, now);
    messages_[slot].awaits_manual_delivery = true;
    messages_[slot].injected = true;
    return slot;
}

Network::Slot Network::Duplicate(Slot original, Micros now, const ClusterOptions& options) {
    const Slot slot =
        Put(Message(messages_[original].message), messages_[original].link_index, now);
    const InFlightMessage& source = messages_[original];
    InFlightMessage& copy = messages_[slot];
    copy.awaits_manual_delivery = source.awaits_manual_delivery;
    copy.injected = source.injected;
    copy.due_at = source.due_at;
    if (!copy.awaits_manual_delivery) Launch(slot, now, options);
    return slot;
}

bool Network::ShouldDuplicate(const ClusterOptions& options) {
    return options.delivery_mode == DriveMode::kAuto && DrawChance(rng_, options.duplicate_rate);
}

void Network::Remove(Slot slot) {
    InFlightMessage& in_flight = messages_[slot];
    in_flight.id = 0;
    // Release the message's entries now, not when the slot is reused: they can be large.
    in_flight.message.body.emplace<TimeoutNow>();
    messages_.Free(slot);
}

void Network::Launch(Slot slot, Micros now, const ClusterOptions& options) {
    InFlightMessage& in_flight = messages_[slot];
    const std::uint32_t link = in_flight.link_index;
    in_flight.transmission = {now, now};
    in_flight.is_delayed = in_flight.is_reordered = false;
    in_flight.latency = DrawDuration(rng_, LatencyOf(link, options));
    if (options.bandwidth != 0 || !settings_.empty()) Transmit(slot, now, options);
    SetArrival(in_flight, KeepOrder(in_flight.link_index,
                                    in_flight.transmission.high + in_flight.latency, options));
}

void Network::Transmit(Slot slot, Micros now, const ClusterOptions& options) {
    InFlightMessage& in_flight = messages_[slot];
    const Message& message = in_flight.message;
    if (in_flight.link_index == kNoLink) return;
    Range& time = in_flight.transmission;
    const Bandwidth bandwidth = BandwidthOf(message.from, message.to, options);
    const Bandwidth old_bandwidth = std::exchange(in_flight.bandwidth, bandwidth);
    if (bandwidth == 0) {
        time = {std::min(time.low, now), std::min(time.high, now)};
        return;
    }
    has_queues_ = true;
    if (in_flight.link_index >= transmitters_.size())
        transmitters_.resize(std::size_t{server_count_} * server_count_);
    Transmitter& link = transmitters_[in_flight.link_index];
    const std::uint64_t payload_size = PayloadSize(message);
    // With reordering, a message without a payload does not wait for other transmissions.
    const bool takes_turn = payload_size != 0 || !options.allow_reordering;
    // A leader retries with every heartbeat. Repeated bytes cost nothing here, because a real
    // transport would block the leader until the first copy is written.
    const InFlightMessage& first = messages_[link.payload_slot];
    const bool is_sending = link.payload_id != 0 && first.id == link.payload_id &&
                            first.transmission.high > in_flight.sent_at;
    std::uint64_t new_bytes = payload_size;
    if (is_sending && HaveSamePayload(first.message, message)) {
        new_bytes = 0;
    } else if (is_sending && !options.node.UsesPipelining()) {
        new_bytes -= RepeatedEntryBytes(first.message, message);  // A retry may add entries.
    }
    if (time.low >= now) {
        time.low = takes_turn ? std::max(now, link.busy_until) : now;
        time.high = time.low + TimeToTransmit(kDefaultSize + new_bytes, bandwidth);
    } else if (time.high > now && bandwidth != old_bandwidth) {
        const std::uint64_t bytes_left = static_cast<std::uint64_t>(time.high - now) *
                                         old_bandwidth / static_cast<std::uint64_t>(kSecond);
        time.high = now + TimeToTransmit(bytes_left, bandwidth);
    }
    if (takes_turn) link.busy_until = std::max(link.busy_until, time.high);
    if (new_bytes != 0) link = {link.busy_until, slot, in_flight.id};
}

Micros Network::KeepOrder(std::uint32_t link, Micros due_at, const ClusterOptions& options) {
    if (options.allow_reordering) {
        latest_arrival_by_link_.clear();
        return due_at;
    }
    if (link == kNoLink) return due_at;
    // Each link is FIFO: a message never arrives before an earlier one.
    if (link >= latest_arrival_by_link_.size())
        latest_arrival_by_link_.resize(std::size_t{server_count_} * server_count_, 0);
    Micros& latest_arrival = latest_arrival_by_link_[link];
    due_at = std::max(due_at, latest_arrival);
    latest_arrival = due_at;
    return due_at;
}

// ---- Manual control ----

void Network::Delay(Slot slot, Micros delay, bool is_reordered, const ClusterOptions& options) {
    InFlightMessage& in_flight = messages_[slot];
    SetArrival(in_flight, in_flight.due_at + delay);
    in_flight.latency = in_flight.due_at - in_flight.transmission.high;
    in_flight.is_delayed = true;
    in_flight.is_reordered |= is_reordered;
    if (!options.allow_reordering) has_queues_ = true;
}

std::vector<Network::Slot> Network::Reschedule(Micros now, const ClusterOptions& options) {
    std::vector<Slot> changed;
    if (!has_queues_) return changed;
    transmitters_.clear();
    latest_arrival_by_link_.clear();
    for (const Slot slot : Matching({})) {
        InFlightMessage& in_flight = messages_[slot];
        if (in_flight.awaits_manual_delivery || in_flight.is_reordered) continue;
        const std::optional<Micros> old_time = in_flight.arrival_or_loss_time();
        Transmit(slot, now, options);
        const std::uint32_t link = in_flight.link_index;
        Micros due_at = std::max(now, in_flight.transmission.high + in_flight.latency);
        // Strictly later: the event queue breaks a tie by which message was scheduled first.
        if (link < latest_arrival_by_link_.size())
            due_at = std::max(due_at, latest_arrival_by_link_[link] + 1);
        SetArrival(in_flight, KeepOrder(link, due_at, options));
        in_flight.lost_at = std::max(in_flight.lost_at, now);
        if (in_flight.arrival_or_loss_time() != old_time) changed.push_back(slot);
    }
    return changed;
}

template <class Test>
std::vector<Network::Slot> Network::SlotsWhere(const Test& test) const {
    std::vector<Slot> slots;
    const std::vector<InFlightMessage>& messages = messages_.slots();
    for (Slot slot = 0; slot < messages.size(); ++slot) {
        if (messages[slot].id != 0 && test(messages[slot]))
            EnsureCapacity(slots, size()).push_back(slot);
    }
    std::sort(slots.begin(), slots.end(),
              [&](Slot a, Slot b) { return messages[a].id < messages[b].id; });
    return slots;
}

bool Network::IsHeld(const Message& message) const {
    return !hold_filters_.empty() &&
           std::any_of(hold_filters_.begin(), hold_filters_.end(),
                       [&](const MessageFilter& hold) { return Matches(hold, message); });
}

bool Network::IsHeld(const ClientHop& hop) const {
    return std::ranges::any_of(hold_filters_,
                               [&](const MessageFilter& hold) { return Matches(hold, hop); });
}

std::vector<Network::Slot> Network::Hold(const MessageFilter& filter) {
    if (std::find(hold_filters_.begin(), hold_filters_.end(), filter) == hold_filters_.end())
        hold_filters_.push_back(filter);
    std::vector<Slot> changed;
    for (const Slot slot : Matching(filter)) {
        InFlightMessage& in_flight = messages_[slot];
        if (in_flight.held) continue;
        in_flight.held = true;
        in_flight.will_be_lost = false;  // A held message is not lost at random.
        changed.push_back(slot);
    }
    return changed;
}

std::optional<std::vector<Network::Slot>> Network::Release(const MessageFilter& filter,
                                                           Micros now) {
    const std::size_t removed_holds = std::erase_if(hold_filters_, [&](const MessageFilter& hold) {
        return filter == MessageFilter{} || IsSubsetOf(hold, filter);
    });
    if (removed_holds == 0) return std::nullopt;
    std::vector<Slot> changed = SlotsWhere([&](const InFlightMessage& in_flight) {
        return in_flight.held && !IsHeld(in_flight.message);
    });
    for (const Slot slot : changed) {
        messages_[slot].held = false;
        messages_[slot].due_at = std::max(messages_[slot].due_at, now);
    }
    return changed;
}

std::vector<Network::Slot> Network::SetDelivery(DriveMode delivery, Micros now,
                                                const ClusterOptions& options) {
    std::vector<Slot> changed;
    if (delivery == DriveMode::kManual && has_queues_) {
        transmitters_.clear();
        latest_arrival_by_link_.clear();
    }
    for (const Slot slot : Matching({})) {
        InFlightMessage& in_flight = messages_[slot];
        const bool awaits_manual_delivery = delivery == DriveMode::kManual || in_flight.injected;
        if (in_flight.awaits_manual_delivery == awaits_manual_delivery) continue;
        in_flight.awaits_manual_delivery = awaits_manual_delivery;
        in_flight.will_be_lost = false;
        in_flight.transmission = {now, now};
        if (!awaits_manual_delivery) Launch(slot, now, options);
        changed.push_back(slot);
    }
    return changed;
}

// ---- Links ----

std::uint32_t Network::LinkBetween(NodeId from, NodeId to) const {
    const bool exists = std::max(Number(from) - 1, Number(to) - 1) < server_count_;
    return exists ? static_cast<std::uint32_t>(LinkIndex(from, to)) : kNoLink;
}

bool Network::Cut(NodeId from, NodeId to) {
    const std::size_t link = LinkIndex(from, to);
    if (link >= is_cut_.size()) {
        is_cut_.resize(std::max(link + 1, kInitialLinkCapacity), 0);
        cut_events_.resize(is_cut_.size(), 0);
    }
    std::uint8_t& cut = is_cut_[link];
    const bool changed = cut == 0;
    cut = 1;
    return changed;
}

bool Network::Heal(NodeId from, NodeId to) {
    if (!IsCut(from, to)) return false;
    is_cut_[LinkIndex(from, to)] = 0;
    return true;
}

std::vector<Network::Direction> Network::cut_links() const {
    std::vector<Direction> cuts;
    if (std::find(is_cut_.begin(), is_cut_.end(), 1) == is_cut_.end()) return cuts;
    cuts.reserve(is_cut_.size());
    for (std::uint32_t from = 1; from <= server_count_; ++from) {
        for (std::uint32_t to = 1; to <= server_count_; ++to) {
            if (IsCut(NodeId{from}, NodeId{to})) cuts.push_back({NodeId{from}, NodeId{to}});
        }
    }
    return cuts;
}

bool Network::Heal(const ClientHop& hop) {
    return std::erase_if(client_cuts_, [&](const ClientCut& cut) { return cut.hop == hop; }) > 0;
}

std::optional<EventId> Network::CutEvent(const ClientHop& hop) const {
    if (hop.is_forwarded() && IsCut(hop.from, hop.to)) return CutEvent(hop.from, hop.to);
    const auto cut = std::ranges::find(client_cuts_, hop, &ClientCut::hop);
    return cut == client_cuts_.end() ? std::nullopt : std::optional(cut->event);
}

const LinkSettings* Network::SettingsOf(std::size_t link) const {
    return link < settings_index_by_link_.size() && settings_index_by_link_[link] != 0
               ? &settings_[settings_index_by_link_[link] - 1]
               : nullptr;
}

Range Network::LatencyOf(std::size_t link, const ClusterOptions& options) const {
    const LinkSettings* const settings = SettingsOf(link);
    return settings == nullptr ? options.latency : settings->latency.value_or(options.latency);
}

PartsPerMillion Network::LossOf(std::size_t link, const ClusterOptions& options) const {
    const LinkSettings* const settings = SettingsOf(link);
    return settings == nullptr ? options.loss_rate
                               : settings->loss_rate.value_or(options.loss_rate);
}

Range Network::LatencyOf(NodeId from, NodeId to, const ClusterOptions& options) const {
    return LatencyOf(LinkBetween(from, to), options);
}

PartsPerMillion Network::LossOf(NodeId from, NodeId to, const ClusterOptions& options) const {
    return LossOf(LinkBetween(from, to), options);
}

Bandwidth Network::BandwidthOf(NodeId from, NodeId to, const ClusterOptions& options) const {
    const LinkSettings* const settings = SettingsOf(LinkBetween(from, to));
    return settings == nullptr ? options.bandwidth
                               : settings->bandwidth.value_or(options.bandwidth);
}

LinkSettings& Network::SettingsFor(NodeId from, NodeId to) {
    const std::size_t link = LinkIndex(from, to);
    if (link >= settings_index_by_link_.size())
        settings_index_by_link_.resize(std::max(link + 1, kInitialLinkCapacity));
    if (settings_index_by_link_[link] == 0) {
        EnsureCapacity(settings_).push_back({from, to});
        settings_index_by_link_[link] = static_cast<std::uint16_t>(settings_.size());
    }
    return settings_[settings_index_by_link_[link] - 1];
}

void Network::SetLatency(NodeId from, NodeId to, Range latency) {
    SettingsFor(from, to).latency = latency;
}

void Network::SetLoss(NodeId from, NodeId to, PartsPerMillion loss) {
    SettingsFor(from, to).loss_rate = loss;
}

void Network::SetBandwidth(NodeId from, NodeId to, Bandwidth bandwidth) {
    SettingsFor(from, to).bandwidth = bandwidth;
}

// ---- Queries ----

bool Network::IsCongested(NodeId from, NodeId to, const ClusterOptions& options) const {
    const auto is_held_up = [&](const InFlightMessage& queued_message) {
        if (queued_message.id == 0 || queued_message.message.from != from ||
            queued_message.message.to != to)
            return false;
        return (queued_message.BlocksLink(options) ? queued_message.arrival_time().value_or(0)
                                                   : queued_message.transmission.high) -
                   queued_message.sent_at >=
               options.node.election_timeout_min;
    };
    return has_queues_ && std::ranges::any_of(messages_.slots(), is_held_up);
}

std::vector<Network::Slot> Network::Matching(const MessageFilter& filter) const {
    return SlotsWhere(
        [&](const InFlightMessage& in_flight) { return Matches(filter, in_flight.message); });
}

std::optional<Network::Slot> Network::Oldest(const MessageFilter& filter, bool include_held) const {
    std::optional<Slot> oldest;
    const std::vector<InFlightMessage>& slots = messages_.slots();
    for (Slot slot = 0; slot < slots.size(); ++slot) {
        const InFlightMessage& in_flight = slots[slot];
        if (in_flight.id == 0 || (in_flight.held && !include_held)) continue;
        if (!Matches(filter, in_flight.message)) continue;
        if (!oldest.has_value() || in_flight.id < slots[*oldest].id) oldest = slot;
    }
    return oldest;
}

std::vector<const InFlightMessage*> Network::InFlight() const {
    std::vector<const InFlightMessage*> messages;
    messages.reserve(size());
    for (const InFlightMessage& in_flight : messages_.slots()) {
        if (in_flight.id != 0) messages.push_back(&in_flight);
    }
    std::sort(messages.begin(), messages.end(),
              [](const InFlightMessage* a, const InFlightMessage* b) { return a->id < b->id; });
    return messages;
}

std::optional<Network::Slot> Network::SlotOf(MessageId id) const {
    const std::vector<InFlightMessage>& slots = messages_.slots();
    for (Slot slot = 0; slot < slots.size(); ++slot) {
        if (slots[slot].id == id && id != 0) return slot;
    }
    return std::nullopt;
}

const InFlightMessage* Network::Find(MessageId id) const {
    const auto slot = SlotOf(id);
    return slot.has_value() ? &messages_[*slot] : nullptr;
}

}  // namespace raft::sim
