// The simulated network: messages in flight, latency, bandwidth, loss, duplication and partitions.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "raft/protocol/message.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/command_args.h"
#include "raft/sim/types/options.h"
#include "raft/sim/types/rng.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// An object pool addressed by slot number. Freed slots are reused, so it stops allocating once it
// has reached its peak size.

template <class T>
class Slab {
  public:
    using Slot = std::uint32_t;

    // Takes a slot. Its object keeps whatever value was left there; the caller fills it in.
    Slot Claim() {
        if (free_slots_.empty()) {
            EnsureCapacity(free_slots_, kInitialCapacity);
            EnsureCapacity(items_, kInitialCapacity).emplace_back();
            return static_cast<Slot>(items_.size() - 1);
        }
        const Slot slot = free_slots_.back();
        free_slots_.pop_back();
        return slot;
    }
    // Releases a slot without touching its object. REQUIRES: the slot is taken.
    void Free(Slot slot) { free_slots_.push_back(slot); }

    // Moves the object out and releases the slot. REQUIRES: the slot is taken.
    T Take(Slot slot) {
        T item = std::move(items_[slot]);
        free_slots_.push_back(slot);
        return item;
    }

    [[nodiscard]] T& operator[](Slot slot) { return items_[slot]; }
    [[nodiscard]] const T& operator[](Slot slot) const { return items_[slot]; }
    // All slots, including free ones with whatever `Free` or `Take` left there.
    [[nodiscard]] const std::vector<T>& slots() const { return items_; }
    [[nodiscard]] std::size_t size() const { return items_.size() - free_slots_.size(); }
    [[nodiscard]] bool empty() const { return size() == 0; }

  private:
    static constexpr std::size_t kInitialCapacity = 16;
    std::vector<T> items_{};
    std::vector<Slot> free_slots_{};
};

// ---- Messages in flight ----
//
// The network decides each message's fate and time; the simulation carries that out when it is due.
// A message is in flight from when it is sent until it is delivered, lost or dropped.

// The link index of an injected message that names a nonexistent server.
constexpr std::uint32_t kNoLink = ~0U;

struct InFlightMessage {
    MessageId id = 0;  // 0 marks a free slot.
    Message message{};
    Micros sent_at = 0;
    Micros due_at = 0;   // Planned arrival time; meaningless while `awaits_manual_delivery` is set.
    Micros lost_at = 0;  // If `will_be_lost`: the time of the loss, halfway to `due_at`.
    // The interval in which its bytes enter the link, after those of earlier messages. It has
    // length 0 without a bandwidth limit.
    Range transmission{};
    Micros latency = 0;       // From the end of `transmission`, not counting FIFO waits.
    Bandwidth bandwidth = 0;  // The bandwidth used to compute `transmission`.
    bool is_delayed = false;
    bool is_reordered = false;  // It has left the FIFO order of its link.
    bool will_be_lost = false;  // Random loss, decided when it is sent.
    // Awaits a `deliver` command (manual delivery, or injected).
    bool awaits_manual_delivery = false;
    bool injected = false;  // Injected by hand; waits even under automatic delivery.
    bool held = false;      // Matches a hold filter.
    std::uint32_t link_index = kNoLink;
    EventId cause = 0;  // The event that put it on the link.

    // The arrival time; nullopt while it is held or awaits manual delivery.
    [[nodiscard]] std::optional<Micros> arrival_time() const;
    // When it leaves the network: `lost_at` if it will be lost, else `due_at`. nullopt as in
    // `arrival_time`.
    [[nodiscard]] std::optional<Micros> arrival_or_loss_time() const;
    // Whether it was delayed, and later messages on its link wait behind it.
    [[nodiscard]] bool BlocksLink(const ClusterOptions& options) const {
        return is_delayed && !is_reordered && !options.allow_reordering;
    }
};

// Overrides for one direction of a link. Unset fields fall back to `ClusterOptions`.
struct LinkSettings {
    NodeId from{};
    NodeId to{};
    std::optional<Range> latency{};
    std::optional<PartsPerMillion> loss_rate{};
    std::optional<Bandwidth> bandwidth{};
};

// The simulated size in bytes of a message's header, and of an entry without an `Operation::size`.
constexpr std::uint64_t kDefaultSize = 100;
// Returns the bytes of the entries or the snapshot chunk that `message` carries; 0 if it has none.
[[nodiscard]] std::uint64_t PayloadSize(const Message& message);
// Whether `message` carries all or part of a value that has an `Operation::size`.
[[nodiscard]] bool HasStatedSize(const Message& message);

// Returns a dense, 0-based index for the directed link. Adding a server changes no existing index.
[[nodiscard]] constexpr std::size_t LinkIndex(NodeId from, NodeId to) {
    const std::size_t a = Number(from) - 1;
    const std::size_t b = Number(to) - 1;
    const std::size_t larger = std::max(a, b);
    return larger * larger + a + b * std::size_t{a >= b};
}

// Per-link tables start with capacity for eight servers.
constexpr std::size_t kInitialLinkCapacity = 64;

// Holds the messages in flight and the state of every directed link. Emits no events.
class Network {
  public:
    using Slot = Slab<InFlightMessage>::Slot;

    Network() = default;
    Network(std::uint32_t server_count, std::uint64_t seed);
    // Restarts the random stream from `seed`. Link settings are kept.
    void Reseed(std::uint64_t seed);
    // Adds one server, with the next id.
    void AddServer();

    // ---- Sending ----

    // Puts a message on its link and draws its latency and loss. Under manual delivery it waits for
    // a `deliver` command instead.
    Slot Send(Message&& message, Micros now, const ClusterOptions& options);
    Slot Inject(Message message, Micros now);  // The message waits for a `deliver` command.
    // Adds a copy of a message, with its own id and latency.
    Slot Duplicate(Slot original, Micros now, const ClusterOptions& options);
    // Draws whether the message just sent is duplicated. Always false under manual delivery.
    [[nodiscard]] bool ShouldDuplicate(const ClusterOptions& options);
    // Removes a message from the network. Move out anything still needed first.
    void Remove(Slot slot);

    // ---- Manual control ----

    // Also postpones its random loss, if any. `Reschedule` makes later messages wait behind it,
    // unless it `is_reordered`.
    void Delay(Slot slot, Micros delay, bool is_reordered, const ClusterOptions& options);
    // Recomputes how the messages wait for each other, after some were delayed or removed early, or
    // a bandwidth has changed. Returns those whose times have changed, oldest first.
    std::vector<Slot> Reschedule(Micros now, const ClusterOptions& options);
    // Holds all current and future messages that match `filter`. Returns the newly held ones,
    // oldest first.
    std::vector<Slot> Hold(const MessageFilter& filter);
    // Removes every hold that is a subset of `filter`, or all if it is empty. Returns the messages
    // that are no longer held, oldest first; each arrives at its original time, or now if that has
    // passed. Returns nullopt if there was no such hold.
    std::optional<std::vector<Slot>> Release(const MessageFilter& filter, Micros now);
    // Switches the delivery mode. Manual: all messages in flight wait. Automatic: waiting messages,
    // except injected ones, get a new latency from `now`. Returns those that changed, oldest first.
    std::vector<Slot> SetDelivery(DriveMode delivery, Micros now, const ClusterOptions& options);

    // ---- Links ----

    // Set and get the event that last cut the link. REQUIRES: the link is cut.
    void SetCutEvent(NodeId from, NodeId to, EventId event) {
        cut_events_[LinkIndex(from, to)] = event;
    }
    [[nodiscard]] EventId CutEvent(NodeId from, NodeId to) const {
        return cut_events_[LinkIndex(from, to)];
    }
    // Cut or heal one direction. Both return whether that changed anything.
    bool Cut(NodeId from, NodeId to);
    bool Heal(NodeId from, NodeId to);
    [[nodiscard]] bool IsCut(NodeId from, NodeId to) const { return IsCut(LinkBetween(from, to)); }
    [[nodiscard]] bool IsCut(std::size_t link) const {
        return link < is_cut_.size() && is_cut_[link] != 0;
    }
    // A directed link. `cut_links` returns those that are cut, sorted by sender, then receiver.
    struct Direction {
        NodeId from{};
        NodeId to{};

        bool operator==(const Direction&) const = default;
    };
    [[nodiscard]] std::vector<Direction> cut_links() const;
    // A cut direction between a client and a server.
    struct ClientCut {
        ClientHop hop{};
        EventId event = 0;  // The event that cut it.
    };
    [[nodiscard]] const std::vector<ClientCut>& client_cuts() const { return client_cuts_; }
    // REQUIRES: the hop is not forwarded, and not cut yet.
    void Cut(const ClientCut& cut) { client_cuts_.push_back(cut); }
    bool Heal(const ClientHop& hop);  // Returns whether it was cut.
    // Returns the event that cut the link of `hop`, which may be forwarded; nullopt if it is
    // intact.
    [[nodiscard]] std::optional<EventId> CutEvent(const ClientHop& hop) const;
    [[nodiscard]] bool IsHeld(const ClientHop& hop) const;
    // Whether any link is cut, including those of clients.
    [[nodiscard]] bool has_cuts() const { return !client_cuts_.empty() || !cut_links().empty(); }
    // Override the options for one direction, until set again.
    void SetLatency(NodeId from, NodeId to, Range latency);
    void SetLoss(NodeId from, NodeId to, PartsPerMillion loss);
    void SetBandwidth(NodeId from, NodeId to, Bandwidth bandwidth);  // Then call `Reschedule`.
    [[nodiscard]] const std::vector<LinkSettings>& link_settings() const { return settings_; }
    // The latency and the random loss of one direction: its override, or else the option.
    [[nodiscard]] Range LatencyOf(NodeId from, NodeId to, const ClusterOptions& options) const;
    [[nodiscard]] PartsPerMillion LossOf(NodeId from, NodeId to,
                                         const ClusterOptions& options) const;

    [[nodiscard]] Bandwidth BandwidthOf(NodeId from, NodeId to,
                                        const ClusterOptions& options) const;

    // ---- Queries ----

    // Whether a limited bandwidth, or a delay without reordering, has ever applied to a message.
    [[nodiscard]] bool has_queues() const { return has_queues_; }
    // Whether the link's bandwidth or a delay holds up a message on it by at least the minimum
    // election timeout.
    [[nodiscard]] bool IsCongested(NodeId from, NodeId to, const ClusterOptions& options) const;

    // All messages in flight, oldest first.
    [[nodiscard]] std::vector<const InFlightMessage*> InFlight() const;
    // The same in no particular order, mixed with free slots (id 0).
    [[nodiscard]] const std::vector<InFlightMessage>& message_slots() const {
        return messages_.slots();
    }
    [[nodiscard]] const InFlightMessage* Find(MessageId id) const;
    [[nodiscard]] std::size_t size() const { return messages_.size(); }
    [[nodiscard]] bool empty() const { return messages_.empty(); }
    // The id of the newest message so far, or 0. Ids are consecutive.
    [[nodiscard]] MessageId last_id() const { return last_id_; }
    // The number of slots, which is the peak number of messages in flight.
    [[nodiscard]] std::size_t capacity() const { return messages_.slots().size(); }
    [[nodiscard]] const std::vector<MessageFilter>& hold_filters() const { return hold_filters_; }

    [[nodiscard]] InFlightMessage& at(Slot slot) { return messages_[slot]; }
    [[nodiscard]] const InFlightMessage& at(Slot slot) const { return messages_[slot]; }
    [[nodiscard]] std::optional<Slot> SlotOf(MessageId id) const;
    // The messages that match `filter`, oldest first.
    [[nodiscard]] std::vector<Slot> Matching(const MessageFilter& filter) const;
    // The oldest message that matches `filter`. Held messages count only if `include_held`.
    [[nodiscard]] std::optional<Slot> Oldest(const MessageFilter& filter, bool include_held) const;

  private:
    // Adds a message that is due at `now`.
    Slot Put(Message&& message, std::uint32_t link, Micros now);
    // Returns the `LinkIndex`, or `kNoLink` if either server does not exist.
    [[nodiscard]] std::uint32_t LinkBetween(NodeId from, NodeId to) const;
    [[nodiscard]] const LinkSettings* SettingsOf(std::size_t link) const;
    [[nodiscard]] Range LatencyOf(std::size_t link, const ClusterOptions& options) const;
    [[nodiscard]] PartsPerMillion LossOf(std::size_t link, const ClusterOptions& options) const;
    LinkSettings& SettingsFor(NodeId from, NodeId to);  // Creates them if there are none.
    // Draws the latency of a message that starts at `now`, and sets its times.
    void Launch(Slot slot, Micros now, const ClusterOptions& options);
    // Sets the `transmission` of a message, and makes later messages wait for it. The part of the
    // transmission before `now` is not changed.
    void Transmit(Slot slot, Micros now, const ClusterOptions& options);
    // Returns `due_at`, postponed if necessary to keep the link in FIFO order.
    Micros KeepOrder(std::uint32_t link, Micros due_at, const ClusterOptions& options);
    // The messages that satisfy `test`, oldest first.
    template <class Test>
    [[nodiscard]] std::vector<Slot> SlotsWhere(const Test& test) const;
    [[nodiscard]] bool IsHeld(const Message& message) const;

    std::uint32_t server_count_ = 0;
    Rng rng_{};
    MessageId last_id_ = 0;
    Slab<InFlightMessage> messages_{};
    std::vector<MessageFilter> hold_filters_{};
    std::vector<std::uint8_t> is_cut_{};    // By `LinkIndex`, grown on demand.
    std::vector<EventId> cut_events_{};     // By `LinkIndex`, grown on demand.
    std::vector<LinkSettings> settings_{};  // Only links that have overrides.
    // By `LinkIndex`: 1-based index into `settings_`, or 0.
    std::vector<std::uint16_t> settings_index_by_link_{};
    // By `LinkIndex`, for FIFO order; empty if reordering is on.
    std::vector<Micros> latest_arrival_by_link_{};
    // The transmission state of a link with a limited bandwidth.
    struct Transmitter {
        Micros busy_until = 0;
        Slot payload_slot = 0;     // The latest message whose payload it transmits,
        MessageId payload_id = 0;  // and its id; 0 if there is none.
    };
    std::vector<Transmitter> transmitters_{};  // By `LinkIndex`, grown on demand.
    bool has_queues_ = false;
    std::vector<ClientCut> client_cuts_{};
};

// Whether `message` matches `filter`. The type AppendEntries includes heartbeats.
[[nodiscard]] bool Matches(const MessageFilter& filter, const Message& message);
[[nodiscard]] bool Matches(const MessageFilter& filter, const ClientHop& hop);
// Returns the hop of a request from `client` to `server`, and that of the reply.
[[nodiscard]] inline std::array<ClientHop, 2> HopsBetween(ClientId client, NodeId server) {
    return {{{ClientMessageType::kRequest, client, {}, server},
             {ClientMessageType::kReply, client, server, {}}}};
}
// Returns the filter for the messages on `hop`; if it is forwarded, for those of any client.
[[nodiscard]] MessageFilter FilterFor(const ClientHop& hop);
// Whether every message that matches `inner` also matches `outer`.
[[nodiscard]] bool IsSubsetOf(const MessageFilter& inner, const MessageFilter& outer);

}  // namespace raft::sim
