// What is on its way between servers, and what each link does to it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "raft/message.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/options.h"
#include "raft/sim/cluster/rng.h"
#include "raft/sim/cluster/subjects.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// ---- Things that come and go, each in a numbered place that the next one takes over ----
//
// Once it has grown to the most things alive at a time, putting and taking use no fresh memory.

template <class Thing>
class Slab {
  public:
    using Slot = std::uint32_t;

    // A place whose thing is whatever was left there: for things worth filling in where they are.
    Slot Claim() {
        if (free_.empty()) {
            MakeRoom(free_, kUsual);
            MakeRoom(things_, kUsual).emplace_back();
            return static_cast<Slot>(things_.size() - 1);
        }
        const Slot slot = free_.back();
        free_.pop_back();
        return slot;
    }
    // Gives a place back as it is. REQUIRES: the place is taken.
    void Free(Slot slot) { free_.push_back(slot); }

    // REQUIRES: the place is taken.
    Thing Take(Slot slot) {
        Thing thing = std::move(things_[slot]);
        free_.push_back(slot);
        return thing;
    }

    [[nodiscard]] Thing& operator[](Slot slot) { return things_[slot]; }
    [[nodiscard]] const Thing& operator[](Slot slot) const { return things_[slot]; }
    // Every place, the free ones included: what Free or Take left there.
    [[nodiscard]] const std::vector<Thing>& places() const { return things_; }
    [[nodiscard]] std::size_t size() const { return things_.size() - free_.size(); }
    [[nodiscard]] bool empty() const { return size() == 0; }

  private:
    static constexpr std::size_t kUsual = 16;
    std::vector<Thing> things_{};
    std::vector<Slot> free_{};
};

// ---- Messages on their way ----
//
// The network decides what becomes of a message and until when; the cluster does it when its moment
// has come. A message is on its link from its sending until it arrives, is lost, or is dropped.

// Of a made-up message that names a server which is not there.
constexpr std::uint32_t kNoLink = ~0U;

// A message on its link.
struct Flight {
    MessageId id = 0;  // 0: a free place.
    Message message{};
    Micros sent_at = 0;
    Micros due_at = 0;   // When it would arrive, were it left alone. Says nothing while it `waits`.
    Micros dies_at = 0;  // When it dies half-way, if it is `doomed`.
    bool doomed = false;           // Lost by chance: decided when it was sent.
    bool waits = false;            // For "deliver": sent under manual delivery, or injected.
    bool injected = false;         // Made up by hand: waits under automatic delivery, too.
    bool held = false;             // Some hold matches it.
    std::uint32_t link = kNoLink;  // By LinkOf.
    EventId cause = 0;             // The event that put it on the link.

    // When it arrives by itself; nothing while it is held or waits to be told.
    [[nodiscard]] std::optional<Micros> due() const;
    // When something becomes of it by itself: it arrives, or dies.
    [[nodiscard]] std::optional<Micros> next() const;
};

// What a link has of its own; what it lacks is the options' value.
struct LinkSettings {
    NodeId from{};
    NodeId to{};
    std::optional<Range> latency{};
    std::optional<Millionths> loss{};
};

// Numbers the links from 0 on, those of a new server after all others.
[[nodiscard]] constexpr std::size_t LinkOf(NodeId from, NodeId to) {
    const std::size_t a = Number(from) - 1;
    const std::size_t b = Number(to) - 1;
    const std::size_t most = std::max(a, b);
    return most * most + a + b * std::size_t{a >= b};
}

// What is kept by link begins with room for those of eight servers.
constexpr std::size_t kFewLinks = 64;

class Network {
  public:
    using Slot = Slab<Flight>::Slot;

    Network() = default;
    Network(std::uint32_t servers, std::uint64_t seed);
    // Other chances from now on; links keep their settings.
    void Reseed(std::uint64_t seed);
    // One more server, behind all others.
    void Grow();

    // ---- Sending ----

    // Puts a message on its link. Under manual delivery it waits there to be told.
    Slot Send(Message&& message, Micros now, const ClusterOptions& options);
    Slot Inject(Message message, Micros now);
    // A second copy, under its own id and with its own latency.
    Slot Duplicate(Slot original, Micros now, const ClusterOptions& options);
    // Whether chance copies the message just sent.
    [[nodiscard]] bool ChanceDuplicates(const ClusterOptions& options);
    // Takes it off its link; what is still wanted of it has been moved away before.
    void Remove(Slot slot);

    // ---- By hand ----

    void Delay(Slot slot, Micros by) { flights_[slot].due_at += by; }
    // Messages in flight that match are held from now on, and later ones when they are sent.
    // Returns those that were not held before, oldest first.
    std::vector<Slot> Hold(const MessageFilter& filter);
    // Ends every hold inside the filter. Returns the messages that no hold matches any more, oldest
    // first; they arrive when they would have, or now if that has passed. Nothing when there was no
    // such hold.
    std::optional<std::vector<Slot>> Release(const MessageFilter& filter, Micros now);
    // Manual: everything in flight waits to be told. Automatic: what waited gets a fresh latency
    // from now, but for what was made up. Returns what changed, oldest first.
    std::vector<Slot> SetDelivery(Drive delivery, Micros now, const ClusterOptions& options);

    // ---- Links ----

    // The event that cut it last. REQUIRES: it is cut.
    void NoteCut(NodeId from, NodeId to, EventId event) { cut_events_[LinkOf(from, to)] = event; }
    [[nodiscard]] EventId CutEvent(NodeId from, NodeId to) const {
        return cut_events_[LinkOf(from, to)];
    }
    // Both say whether that changed anything.
    bool Cut(NodeId from, NodeId to);
    bool Heal(NodeId from, NodeId to);
    [[nodiscard]] bool IsCut(NodeId from, NodeId to) const { return IsCut(LinkBetween(from, to)); }
    [[nodiscard]] bool IsCut(std::size_t link) const {
        return link < cut_.size() && cut_[link] != 0;
    }
    // The directions that are cut, in order of sender, then receiver.
    struct Direction {
        NodeId from{};
        NodeId to{};

        bool operator==(const Direction&) const = default;
    };
    [[nodiscard]] std::vector<Direction> cuts() const;
    // One direction; stays until set again.
    void SetLatency(NodeId from, NodeId to, Range latency);
    void SetLoss(NodeId from, NodeId to, Millionths loss);
    [[nodiscard]] const std::vector<LinkSettings>& settings() const { return settings_; }

    // ---- Looking ----

    // Everything on its way, oldest first.
    [[nodiscard]] std::vector<const Flight*> InFlight() const;
    [[nodiscard]] const Flight* Find(MessageId id) const;
    [[nodiscard]] std::size_t size() const { return flights_.size(); }
    [[nodiscard]] bool empty() const { return flights_.empty(); }
    // How many messages have room: the most that were ever in flight at a time.
    [[nodiscard]] std::size_t room() const { return flights_.places().size(); }
    [[nodiscard]] const std::vector<MessageFilter>& holds() const { return holds_; }

    [[nodiscard]] Flight& at(Slot slot) { return flights_[slot]; }
    [[nodiscard]] const Flight& at(Slot slot) const { return flights_[slot]; }
    [[nodiscard]] std::optional<Slot> SlotOf(MessageId id) const;
    // What matches, oldest first.
    [[nodiscard]] std::vector<Slot> Matching(const MessageFilter& filter) const;
    // The oldest match; held ones only with `held_too`.
    [[nodiscard]] std::optional<Slot> Oldest(const MessageFilter& filter, bool held_too) const;

  private:
    // A new message on its link, due at `now`.
    Slot Put(Message&& message, std::uint32_t link, Micros now);
    // LinkOf, or kNoLink.
    [[nodiscard]] std::uint32_t LinkBetween(NodeId from, NodeId to) const;
    [[nodiscard]] const LinkSettings* SettingsOf(std::size_t link) const;
    LinkSettings& SettingsFor(NodeId from, NodeId to);
    // When a message that leaves now arrives.
    Micros DrawDue(std::size_t link, Micros now, const ClusterOptions& options);
    // The flights that pass the test, oldest first.
    template <class Test>
    [[nodiscard]] std::vector<Slot> Those(const Test& test) const;
    [[nodiscard]] bool Held(const Message& message) const;

    std::uint32_t servers_ = 0;
    Rng rng_{};
    MessageId last_id_ = 0;
    Slab<Flight> flights_{};
    std::vector<MessageFilter> holds_{};
    std::vector<std::uint8_t> cut_{};          // By LinkOf, as far as any was ever cut.
    std::vector<EventId> cut_events_{};        // Likewise.
    std::vector<LinkSettings> settings_{};     // Few: only links with something of their own.
    std::vector<std::uint16_t> setting_of_{};  // By LinkOf: which of those, from 1; 0: none.
    std::vector<Micros> latest_due_{};         // By LinkOf; empty while messages may overtake.
};

// Whether the message is one of those that the filter means. AppendEntries includes heartbeats.
[[nodiscard]] bool Matches(const MessageFilter& filter, const Message& message);
// Whether everything that `inner` means is meant by `outer` too.
[[nodiscard]] bool Inside(const MessageFilter& inner, const MessageFilter& outer);

}  // namespace raft::sim
