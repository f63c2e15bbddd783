// Builds and queries the compact event index of a branch.

#include "raft/sim/history/event_index.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/base/check.h"
#include "raft/sim/commands/fault_commands.h"

namespace raft::sim {

namespace {

constexpr Micros kBlockLengthMax = std::numeric_limits<std::uint32_t>::max();

std::uint8_t NodeByte(NodeId id) {
    return Number(id) <= kServersMax ? static_cast<std::uint8_t>(Number(id)) : 0;
}

std::uint8_t NodeByte(std::optional<NodeId> id) {
    return id.has_value() ? NodeByte(*id) : std::uint8_t{0};
}

// Returns `id - earlier`, or 0 if `earlier` is 0 or the distance does not fit.
std::uint32_t DistanceBack(EventId id, EventId earlier) {
    if (earlier == 0 || id - earlier > std::numeric_limits<std::uint32_t>::max()) return 0;
    return static_cast<std::uint32_t>(id - earlier);
}

// Whether the message is a heartbeat or a rejection.
bool IsEmpty(const Message& message) {
    if (IsHeartbeat(message)) return true;
    if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) return !reply->success;
    if (const auto* reply = std::get_if<RequestVoteReply>(&message.body))
        return !reply->vote_granted;
    return false;
}

DigestKind DigestKindOf(LifecycleChange change) {
    switch (change) {
        case LifecycleChange::kCrashed:
            return DigestKind::kCrash;
        case LifecycleChange::kRestarted:
            return DigestKind::kRestart;
        case LifecycleChange::kPaused:
            return DigestKind::kPause;
        case LifecycleChange::kResumed:
            return DigestKind::kResume;
        case LifecycleChange::kWiped:
            return DigestKind::kCrash;
    }
    RAFT_CHECK(false);
}

DigestKind DigestKindOf(const ObservedEvent& event) {
    if (!event.state) return event.has_commit ? DigestKind::kCommit : DigestKind::kTimer;
    switch (*event.state) {
        case ObservedServerState::kFollower:
        case ObservedServerState::kPreCandidate:
        case ObservedServerState::kCandidate:
        case ObservedServerState::kLeader:
            return event.was_down ? DigestKind::kRestart : DigestKind::kRole;
        case ObservedServerState::kDown:
            return DigestKind::kCrash;
        case ObservedServerState::kCut:
            return DigestKind::kCut;
        case ObservedServerState::kHealed:
            return DigestKind::kHeal;
        case ObservedServerState::kAdded:
        case ObservedServerState::kRemoved:
            return DigestKind::kOther;
    }
    RAFT_CHECK(false);
}

struct DigestWriter {
    EventDigest& digest;

    void operator()(const raft::NodeEvent& node_event) const { std::visit(*this, node_event); }
    void operator()(const RoleChanged& event) const {
        digest.kind = DigestKind::kRole;
        digest.detail = static_cast<std::uint8_t>(event.to);
    }
    void operator()(const TermChanged& /*event*/) const { digest.kind = DigestKind::kTerm; }
    void operator()(const VoteJudged& event) const {
        digest.kind = DigestKind::kVote;
        digest.detail = event.verdict == VoteVerdict::kGranted ? 1 : 0;
        digest.peer_number = NodeByte(event.candidacy.candidate_id);
    }
    void operator()(const LogChanged& /*event*/) const { digest.kind = DigestKind::kLog; }
    void operator()(const CommitAdvanced& event) const {
        digest.kind = DigestKind::kCommit;
        digest.detail = event.is_by_leader() ? 1 : 0;
    }
    void operator()(const MessageEvent& event) const {
        using Fate = MessageFate;
        const bool is_send = event.fate == Fate::kSent || event.fate == Fate::kInjected ||
                             event.fate == Fate::kDuplicated;
        const bool lost = event.fate == Fate::kLost || event.fate == Fate::kDropped;
        if (is_send) digest.kind = DigestKind::kSent;
        if (lost) digest.kind = DigestKind::kLost;
        const bool delivered = event.fate == Fate::kDelivered;
        if (delivered) digest.kind = DigestKind::kDelivered;
        digest.detail = static_cast<std::uint8_t>(TypeOf(event.message));
        if (IsEmpty(event.message)) digest.detail |= EventDigest::kHeartbeatOrRejection;
        digest.server_number = NodeByte(delivered ? event.message.to : event.message.from);
        digest.peer_number = NodeByte(delivered ? event.message.from : event.message.to);
    }
    void operator()(const AppliedEvent& /*event*/) const { digest.kind = DigestKind::kApplied; }
    void operator()(const LifecycleEvent& event) const { digest.kind = DigestKindOf(event.change); }
    void operator()(const RequestEvent& event) const {
        digest.kind = DigestKind::kRequest;
        digest.detail = static_cast<std::uint8_t>(event.step);
    }
    void operator()(const LinkEvent& event) const {
        if (event.client != ClientId{}) return;  // It does not cut a server off.
        digest.kind = event.change == LinkChange::kCut ? DigestKind::kCut : DigestKind::kHeal;
        digest.server_number = NodeByte(event.from);
        digest.peer_number = NodeByte(event.to);
    }
    void operator()(const CommandEvent& /*event*/) const { digest.kind = DigestKind::kCommand; }
    void operator()(const TimerFired& /*event*/) const { digest.kind = DigestKind::kTimer; }
    void operator()(const SayEvent& /*event*/) const { digest.kind = DigestKind::kSay; }
    void operator()(const ViolationEvent& /*event*/) const { digest.kind = DigestKind::kViolation; }
    void operator()(const StallEvent& /*event*/) const { digest.kind = DigestKind::kStall; }
    void operator()(const EditEvent& /*event*/) const { digest.kind = DigestKind::kEdit; }
    void operator()(const ObservedEvent& event) const {
        digest.kind = DigestKindOf(event);
        if (digest.kind == DigestKind::kRole)
            digest.detail = static_cast<std::uint8_t>(*event.state);
        // A trace has no event for a change of term, so a new leader is marked as one.
        if (event.state == ObservedServerState::kLeader) digest.peer_number = digest.server_number;
    }
    template <class Other>
    void operator()(const Other& /*event*/) const {}
};

// Returns the event that `EventDigest::send_distance` refers to, or 0. Updates `send_events`.
EventId OriginOf(const Event& event, SendEventMap& send_events) {
    const auto* message = std::get_if<MessageEvent>(&event.body);
    if (message == nullptr) return 0;
    switch (message->fate) {
        case MessageFate::kSent:
        case MessageFate::kInjected:
        case MessageFate::kDuplicated:
            send_events[message->id] = event.id;
            return message->input_event;
        case MessageFate::kDelivered:
        case MessageFate::kLost:
        case MessageFate::kDropped: {
            const auto found = send_events.find(message->id);
            if (found == send_events.end()) return 0;
            const EventId send_event = found->second;
            send_events.erase(found);
            return send_event;
        }
        default:
            return 0;
    }
}

bool AcknowledgesWrite(const Event& event) {
    const auto* const request = std::get_if<RequestEvent>(&event.body);
    return request != nullptr && request->step == RequestStep::kAnswered &&
           request->status == RequestStatus::kDone && !request->read_mode &&
           !request->operand.empty();
}

void Count(EventIndex::Block& block, DigestKind kind) {
    block.event_count += 1;
    block.kinds[static_cast<std::size_t>(kind)] = true;
}

}  // namespace

SendEventMap SendEventsOf(const Network& network) {
    SendEventMap send_events;
    for (const InFlightMessage* message : network.InFlight())
        send_events[message->id] = message->cause;
    return send_events;
}

EventDigest DigestOf(const Event& event, Micros block_start_time, EventId send_event) {
    EventDigest digest;
    digest.time_offset = static_cast<std::uint32_t>(event.at - block_start_time);
    digest.cause_distance = DistanceBack(event.id, event.cause);
    digest.send_distance = DistanceBack(event.id, send_event);
    digest.server_number = NodeByte(event.server);
    std::visit(DigestWriter{digest}, event.body);
    return digest;
}

static StateBand BandOf(const Server& server, EventId last_event, Micros now) {
    StateBand band{.at = now, .previous_event = last_event, .term = server.node().current_term()};
    using State = StateBand::State;
    const bool is_learner = server.node().configuration().IsLearner(server.id());
    if (!server.up()) {
        band.state = State::kDown;
    } else if (server.paused()) {
        band.state = State::kPaused;
    } else if (!server.is_state_known()) {
        band.state = State::kUnknown;
    } else if (server.node().role() == Role::kLeader) {
        band.state = State::kLeader;
    } else if (server.node().role() == Role::kCandidate) {
        band.state = State::kCandidate;
    } else if (server.node().role() == Role::kPreCandidate) {
        band.state = State::kPreCandidate;
    } else {
        band.state = is_learner ? State::kLearner : State::kFollower;
    }
    return band;
}

void EventIndex::Begin(const std::vector<Server>& servers, EventId last_event, Micros now,
                       SendEventMap in_flight) {
    *this = EventIndex();
    first_event_ = last_event + 1;
    last_event_ = last_event;
    send_events_by_message_ = std::move(in_flight);
    for (const Server& server : servers) bands_.push_back({BandOf(server, last_event, now)});
}

void EventIndex::Add(const Event& event) {
    RAFT_CHECK(event.id == last_event_ + 1);
    const bool needs_new_block = blocks_.empty() || blocks_.back().event_count >= kEventsPerBlock ||
                                 blocks_.back().digests.empty() ||
                                 event.at - blocks_.back().start_time > kBlockLengthMax;
    if (needs_new_block)
        blocks_.push_back({.first_event = event.id, .start_time = event.at, .end_time = event.at});
    Block& block = blocks_.back();
    block.digests.push_back(
        DigestOf(event, block.start_time, OriginOf(event, send_events_by_message_)));
    block.end_time = event.at;
    Count(block, block.digests.back().kind);
    last_event_ = event.id;
    digest_count_ += 1;
    if (AcknowledgesWrite(event) &&
        (acknowledgments_.empty() || event.at >= acknowledgments_.back().at + kMillisecond))
        acknowledgments_.push_back({event.at, event.id});
    const auto* const action = std::get_if<CommandEvent>(&event.body);
    if (action != nullptr && action->command.Is<RandomFaults>() && random_faults_event_ == 0)
        random_faults_event_ = event.id;
}

void EventIndex::MarkBands(const std::vector<Server>& servers, EventId last_event, Micros now) {
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const StateBand band = BandOf(servers[i], last_event, now);
        if (i == bands_.size()) bands_.push_back({band});  // A newly added server.
        const StateBand& previous_band = bands_[i].back();
        if (band.state != previous_band.state || band.term != previous_band.term)
            bands_[i].push_back(band);
    }
}

void EventIndex::MarkPartition(bool is_partitioned, Micros now) {
    if (partition_bands_.empty() || partition_bands_.back().is_partitioned != is_partitioned)
        partition_bands_.push_back({now, last_event_, is_partitioned});
}

void EventIndex::Truncate(EventId last_event, SendEventMap in_flight) {
    send_events_by_message_ = std::move(in_flight);
    while (!blocks_.empty() && blocks_.back().first_event > last_event) {
        digest_count_ -= blocks_.back().digests.size();
        blocks_.pop_back();
    }
    if (!blocks_.empty() && last_event_ > last_event) {
        Block& block = blocks_.back();
        RAFT_CHECK(block.digests.size() == block.event_count);
        const std::size_t kept_count = last_event - block.first_event + 1;
        digest_count_ -= block.digests.size() - std::min(kept_count, block.digests.size());
        if (block.digests.size() > kept_count) block.digests.resize(kept_count);
        Block recounted{.first_event = block.first_event, .start_time = block.start_time};
        for (const EventDigest& digest : block.digests) Count(recounted, digest.kind);
        recounted.end_time =
            block.start_time + (block.digests.empty() ? 0 : block.digests.back().time_offset);
        recounted.digests = std::move(block.digests);
        block = std::move(recounted);
    }
    last_event_ = std::min(last_event_, last_event);
    for (std::vector<StateBand>& bands : bands_) {
        while (!bands.empty() && bands.back().previous_event > last_event) bands.pop_back();
    }
    std::erase_if(partition_bands_,
                  [&](const PartitionBand& band) { return band.previous_event > last_event; });
    while (!acknowledgments_.empty() && acknowledgments_.back().event > last_event)
        acknowledgments_.pop_back();
    if (random_faults_event_ > last_event) random_faults_event_ = 0;
    // Remove the servers that were added after `last_event`.
    while (!bands_.empty() && bands_.back().empty()) bands_.pop_back();
}

std::size_t EventIndex::BlockOf(EventId id) const {
    const auto next_block = std::upper_bound(
        blocks_.begin(), blocks_.end(), id,
        [](EventId wanted, const Block& block) { return wanted < block.first_event; });
    return static_cast<std::size_t>(next_block - blocks_.begin()) - 1;
}

std::optional<IndexedEvent> EventIndex::Find(EventId id) const {
    if (id < first_event_ || id > last_event_) return std::nullopt;
    const Block& block = blocks_[BlockOf(id)];
    if (block.digests.empty()) return std::nullopt;
    const EventDigest& digest = block.digests[id - block.first_event];
    return IndexedEvent{.id = id,
                        .at = block.start_time + digest.time_offset,
                        .cause = digest.cause_distance == 0 ? 0 : id - digest.cause_distance,
                        .send_event = digest.send_distance == 0 ? 0 : id - digest.send_distance,
                        .digest = digest};
}

EventId EventIndex::LastEventUntil(Micros at) const {
    const auto next_block = std::upper_bound(
        blocks_.begin(), blocks_.end(), at,
        [](Micros wanted, const Block& block) { return wanted < block.start_time; });
    if (next_block == blocks_.begin()) return first_event_ - 1;
    const Block& block = *(next_block - 1);
    if (block.digests.empty() || block.end_time <= at)
        return block.first_event + block.event_count - 1;
    const auto digest =
        std::upper_bound(block.digests.begin(), block.digests.end(), at - block.start_time,
                         [](Micros wanted, const EventDigest& candidate) {
                             return wanted < Micros{candidate.time_offset};
                         });
    return block.first_event + static_cast<EventId>(digest - block.digests.begin()) - 1;
}

std::size_t EventIndex::fixed_bytes() const {
    constexpr std::size_t kBytesOfMapNode = 64;
    std::size_t bytes =
        blocks_.size() * sizeof(Block) + send_events_by_message_.size() * kBytesOfMapNode;
    for (const std::vector<StateBand>& bands : bands_) bytes += bands.size() * sizeof(StateBand);
    return bytes + partition_bands_.size() * sizeof(PartitionBand) +
           acknowledgments_.size() * sizeof(Acknowledgment);
}

void EventIndex::DropDigests(std::size_t block) {
    digest_count_ -= blocks_[block].digests.size();
    blocks_[block].digests = std::vector<EventDigest>();
}

void EventIndex::RestoreDigests(std::size_t number, std::span<const Event> events,
                                SendEventMap& in_flight) {
    Block& block = blocks_[number];
    if (!block.digests.empty()) return;
    block.digests.reserve(block.event_count);
    for (const Event& event : events) {
        if (event.id >= block.first_event + block.event_count) break;
        const EventId send_event = OriginOf(event, in_flight);
        if (event.id < block.first_event) continue;
        block.digests.push_back(DigestOf(event, block.start_time, send_event));
    }
    RAFT_CHECK(block.digests.size() == block.event_count);
    digest_count_ += block.digests.size();
}

}  // namespace raft::sim
