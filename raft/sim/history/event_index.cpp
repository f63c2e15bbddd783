// Builds and queries the compact event index of a branch.

#include "raft/sim/history/event_index.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/base/check.h"
#include "raft/sim/commands/fault_commands.h"

namespace raft::sim {

namespace {

constexpr Micros kPageLengthMax = std::numeric_limits<std::uint32_t>::max();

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

SummaryKind SummaryKindOf(LifecycleChange change) {
    switch (change) {
        case LifecycleChange::kCrashed:
            return SummaryKind::kCrash;
        case LifecycleChange::kRestarted:
            return SummaryKind::kRestart;
        case LifecycleChange::kPaused:
            return SummaryKind::kPause;
        case LifecycleChange::kResumed:
            return SummaryKind::kResume;
        case LifecycleChange::kWiped:
            return SummaryKind::kCrash;
    }
    RAFT_CHECK(false);
}

SummaryKind SummaryKindOf(const ObservedEvent& event) {
    if (!event.state) return event.has_commit ? SummaryKind::kCommit : SummaryKind::kTimer;
    switch (*event.state) {
        case ObservedServerState::kFollower:
        case ObservedServerState::kPreCandidate:
        case ObservedServerState::kCandidate:
        case ObservedServerState::kLeader:
            return event.was_down ? SummaryKind::kRestart : SummaryKind::kRole;
        case ObservedServerState::kDown:
            return SummaryKind::kCrash;
        case ObservedServerState::kCut:
            return SummaryKind::kCut;
        case ObservedServerState::kHealed:
            return SummaryKind::kHeal;
    }
    RAFT_CHECK(false);
}

struct Summarizer {
    EventSummary& summary;

    void operator()(const raft::NodeEvent& node_event) const { std::visit(*this, node_event); }
    void operator()(const RoleChanged& event) const {
        summary.kind = SummaryKind::kRole;
        summary.detail = static_cast<std::uint8_t>(event.to);
    }
    void operator()(const TermChanged& /*event*/) const { summary.kind = SummaryKind::kTerm; }
    void operator()(const VoteJudged& event) const {
        summary.kind = SummaryKind::kVote;
        summary.detail = event.verdict == VoteVerdict::kGranted ? 1 : 0;
        summary.peer_number = NodeByte(event.candidacy.candidate_id);
    }
    void operator()(const LogChanged& /*event*/) const { summary.kind = SummaryKind::kLog; }
    void operator()(const CommitAdvanced& event) const {
        summary.kind = SummaryKind::kCommit;
        summary.detail = event.is_by_leader() ? 1 : 0;
    }
    void operator()(const MessageEvent& event) const {
        using Fate = MessageFate;
        const bool is_send = event.fate == Fate::kSent || event.fate == Fate::kInjected ||
                             event.fate == Fate::kDuplicated;
        const bool lost = event.fate == Fate::kLost || event.fate == Fate::kDropped;
        if (is_send) summary.kind = SummaryKind::kSent;
        if (lost) summary.kind = SummaryKind::kLost;
        const bool delivered = event.fate == Fate::kDelivered;
        if (delivered) summary.kind = SummaryKind::kDelivered;
        summary.detail = static_cast<std::uint8_t>(TypeOf(event.message));
        if (IsEmpty(event.message)) summary.detail |= EventSummary::kHeartbeatOrRejection;
        summary.server_number = NodeByte(delivered ? event.message.to : event.message.from);
        summary.peer_number = NodeByte(delivered ? event.message.from : event.message.to);
    }
    void operator()(const AppliedEvent& /*event*/) const { summary.kind = SummaryKind::kApplied; }
    void operator()(const LifecycleEvent& event) const {
        summary.kind = SummaryKindOf(event.change);
    }
    void operator()(const RequestEvent& event) const {
        summary.kind = SummaryKind::kRequest;
        summary.detail = static_cast<std::uint8_t>(event.step);
    }
    void operator()(const LinkEvent& event) const {
        if (event.client != ClientId{}) return;  // It does not cut a server off.
        summary.kind = event.change == LinkChange::kCut ? SummaryKind::kCut : SummaryKind::kHeal;
        summary.server_number = NodeByte(event.from);
        summary.peer_number = NodeByte(event.to);
    }
    void operator()(const CommandEvent& /*event*/) const { summary.kind = SummaryKind::kCommand; }
    void operator()(const TimerFired& /*event*/) const { summary.kind = SummaryKind::kTimer; }
    void operator()(const SayEvent& /*event*/) const { summary.kind = SummaryKind::kSay; }
    void operator()(const ViolationEvent& /*event*/) const {
        summary.kind = SummaryKind::kViolation;
    }
    void operator()(const StallEvent& /*event*/) const { summary.kind = SummaryKind::kStall; }
    void operator()(const EditEvent& /*event*/) const { summary.kind = SummaryKind::kEdit; }
    void operator()(const ObservedEvent& event) const {
        summary.kind = SummaryKindOf(event);
        if (summary.kind == SummaryKind::kRole)
            summary.detail = static_cast<std::uint8_t>(*event.state);
        // A trace has no event for a change of term, so a new leader is marked as one.
        if (event.state == ObservedServerState::kLeader)
            summary.peer_number = summary.server_number;
    }
    template <class Other>
    void operator()(const Other& /*event*/) const {}
};

// Returns the event that `EventSummary::send_distance` refers to, or 0. Updates `send_events`.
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

void Count(EventIndex::Page& page, SummaryKind kind) {
    page.event_count += 1;
    page.kinds[static_cast<std::size_t>(kind)] = true;
}

}  // namespace

SendEventMap SendEventsOf(const Network& network) {
    SendEventMap send_events;
    for (const InFlightMessage* message : network.InFlight())
        send_events[message->id] = message->cause;
    return send_events;
}

EventSummary SummarizeEvent(const Event& event, Micros page_start_time, EventId send_event) {
    EventSummary summary;
    summary.time_offset = static_cast<std::uint32_t>(event.at - page_start_time);
    summary.cause_distance = DistanceBack(event.id, event.cause);
    summary.send_distance = DistanceBack(event.id, send_event);
    summary.server_number = NodeByte(event.server);
    std::visit(Summarizer{summary}, event.body);
    return summary;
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
    const bool needs_new_page = pages_.empty() || pages_.back().event_count >= kEventsPerPage ||
                                pages_.back().summaries.empty() ||
                                event.at - pages_.back().start_time > kPageLengthMax;
    if (needs_new_page)
        pages_.push_back({.first_event = event.id, .start_time = event.at, .end_time = event.at});
    Page& page = pages_.back();
    page.summaries.push_back(
        SummarizeEvent(event, page.start_time, OriginOf(event, send_events_by_message_)));
    page.end_time = event.at;
    Count(page, page.summaries.back().kind);
    last_event_ = event.id;
    summary_count_ += 1;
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
    while (!pages_.empty() && pages_.back().first_event > last_event) {
        summary_count_ -= pages_.back().summaries.size();
        pages_.pop_back();
    }
    if (!pages_.empty() && last_event_ > last_event) {
        Page& page = pages_.back();
        RAFT_CHECK(page.summaries.size() == page.event_count);
        const std::size_t kept_count = last_event - page.first_event + 1;
        summary_count_ -= page.summaries.size() - std::min(kept_count, page.summaries.size());
        if (page.summaries.size() > kept_count) page.summaries.resize(kept_count);
        Page recounted{.first_event = page.first_event, .start_time = page.start_time};
        for (const EventSummary& summary : page.summaries) Count(recounted, summary.kind);
        recounted.end_time =
            page.start_time + (page.summaries.empty() ? 0 : page.summaries.back().time_offset);
        recounted.summaries = std::move(page.summaries);
        page = std::move(recounted);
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

std::size_t EventIndex::PageOf(EventId id) const {
    const auto next_page = std::upper_bound(
        pages_.begin(), pages_.end(), id,
        [](EventId wanted, const Page& page) { return wanted < page.first_event; });
    return static_cast<std::size_t>(next_page - pages_.begin()) - 1;
}

std::optional<IndexedEvent> EventIndex::Find(EventId id) const {
    if (id < first_event_ || id > last_event_) return std::nullopt;
    const Page& page = pages_[PageOf(id)];
    if (page.summaries.empty()) return std::nullopt;
    const EventSummary& summary = page.summaries[id - page.first_event];
    return IndexedEvent{.id = id,
                        .at = page.start_time + summary.time_offset,
                        .cause = summary.cause_distance == 0 ? 0 : id - summary.cause_distance,
                        .send_event = summary.send_distance == 0 ? 0 : id - summary.send_distance,
                        .summary = summary};
}

EventId EventIndex::LastEventUntil(Micros at) const {
    const auto next_page =
        std::upper_bound(pages_.begin(), pages_.end(), at,
                         [](Micros wanted, const Page& page) { return wanted < page.start_time; });
    if (next_page == pages_.begin()) return first_event_ - 1;
    const Page& page = *(next_page - 1);
    if (page.summaries.empty() || page.end_time <= at)
        return page.first_event + page.event_count - 1;
    const auto summary =
        std::upper_bound(page.summaries.begin(), page.summaries.end(), at - page.start_time,
                         [](Micros wanted, const EventSummary& candidate) {
                             return wanted < Micros{candidate.time_offset};
                         });
    return page.first_event + static_cast<EventId>(summary - page.summaries.begin()) - 1;
}

std::size_t EventIndex::fixed_bytes() const {
    constexpr std::size_t kBytesOfMapNode = 64;
    std::size_t bytes =
        pages_.size() * sizeof(Page) + send_events_by_message_.size() * kBytesOfMapNode;
    for (const std::vector<StateBand>& bands : bands_) bytes += bands.size() * sizeof(StateBand);
    return bytes + partition_bands_.size() * sizeof(PartitionBand) +
           acknowledgments_.size() * sizeof(Acknowledgment);
}

void EventIndex::DropSummaries(std::size_t page) {
    summary_count_ -= pages_[page].summaries.size();
    pages_[page].summaries = std::vector<EventSummary>();
}

void EventIndex::RestoreSummaries(std::size_t number, std::span<const Event> events,
                                  SendEventMap& in_flight) {
    Page& page = pages_[number];
    if (!page.summaries.empty()) return;
    page.summaries.reserve(page.event_count);
    for (const Event& event : events) {
        if (event.id >= page.first_event + page.event_count) break;
        const EventId send_event = OriginOf(event, in_flight);
        if (event.id < page.first_event) continue;
        page.summaries.push_back(SummarizeEvent(event, page.start_time, send_event));
    }
    RAFT_CHECK(page.summaries.size() == page.event_count);
    summary_count_ += page.summaries.size();
}

}  // namespace raft::sim
