// Builds and queries the compact event index of a branch.

#include "raft/sim/history/event_index.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "raft/base/check.h"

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
    if (!event.state) return event.commits ? SummaryKind::kCommit : SummaryKind::kTimer;
    switch (*event.state) {
        case ObservedServerState::kFollower:
        case ObservedServerState::kPreCandidate:
        case ObservedServerState::kCandidate:
        case ObservedServerState::kLeader:
            return event.was_down ? SummaryKind::kRestart : SummaryKind::kRole;
        case ObservedServerState::kDown:
            return SummaryKind::kCrash;
        case ObservedServerState::kUp:
            return event.was_down ? SummaryKind::kRestart : SummaryKind::kResume;
        case ObservedServerState::kPaused:
            return SummaryKind::kPause;
        case ObservedServerState::kUnknown:
            return SummaryKind::kOther;
        case ObservedServerState::kCut:
            return SummaryKind::kCut;
        case ObservedServerState::kHealed:
            return SummaryKind::kHeal;
    }
    RAFT_CHECK(false);
}

struct Summarizer {
    EventSummary& summary;

    void operator()(const raft::NodeEvent& inner) const { std::visit(*this, inner); }
    void operator()(const RoleChanged& event) const {
        summary.kind = SummaryKind::kRole;
        summary.detail = static_cast<std::uint8_t>(event.to);
    }
    void operator()(const TermChanged& /*event*/) const { summary.kind = SummaryKind::kTerm; }
    void operator()(const VoteJudged& event) const {
        summary.kind = SummaryKind::kVote;
        summary.detail = event.verdict == VoteVerdict::kGranted ? 1 : 0;
        summary.peer = NodeByte(event.candidacy.candidate_id);
    }
    void operator()(const LogChanged& /*event*/) const { summary.kind = SummaryKind::kLog; }
    void operator()(const CommitAdvanced& /*event*/) const { summary.kind = SummaryKind::kCommit; }
    void operator()(const MessageEvent& event) const {
        using Fate = MessageFate;
        const bool starts = event.fate == Fate::kSent || event.fate == Fate::kInjected ||
                            event.fate == Fate::kDuplicated;
        const bool lost = event.fate == Fate::kLost || event.fate == Fate::kDropped;
        if (starts) summary.kind = SummaryKind::kSent;
        if (lost) summary.kind = SummaryKind::kLost;
        const bool delivered = event.fate == Fate::kDelivered;
        if (delivered) summary.kind = SummaryKind::kDelivered;
        summary.detail = static_cast<std::uint8_t>(TypeOf(event.message));
        if (IsEmpty(event.message)) summary.detail |= EventSummary::kEmpty;
        summary.server = NodeByte(delivered ? event.message.to : event.message.from);
        summary.peer = NodeByte(delivered ? event.message.from : event.message.to);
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
        summary.kind = event.change == LinkChange::kCut ? SummaryKind::kCut : SummaryKind::kHeal;
        summary.server = NodeByte(event.from);
        summary.peer = NodeByte(event.to);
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
        // Real logs rarely show when a term begins, so a new leader is marked as the term change.
        if (event.state == ObservedServerState::kLeader) summary.peer = summary.server;
    }
    template <class Other>
    void operator()(const Other& /*event*/) const {}
};

// Returns the send event of a message that is delivered, lost or dropped, else 0. Updates
// `flights`.
EventId OriginOf(const Event& event, InFlight& flights) {
    const auto* message = std::get_if<MessageEvent>(&event.body);
    if (message == nullptr) return 0;
    switch (message->fate) {
        case MessageFate::kSent:
        case MessageFate::kInjected:
        case MessageFate::kDuplicated:
            flights[message->id] = event.id;
            return 0;
        case MessageFate::kDelivered:
        case MessageFate::kLost:
        case MessageFate::kDropped: {
            const auto found = flights.find(message->id);
            if (found == flights.end()) return 0;
            const EventId origin = found->second;
            flights.erase(found);
            return origin;
        }
        default:
            return 0;
    }
}

void Count(EventIndex::Page& page, SummaryKind kind) {
    page.count += 1;
    if (kind == SummaryKind::kDelivered) page.delivered += 1;
    if (kind == SummaryKind::kLost) page.lost += 1;
    if (kind == SummaryKind::kCommit) page.commits += 1;
}

}  // namespace

InFlight SendEventsOf(const Network& network) {
    InFlight flights;
    for (const InFlightMessage* flight : network.InFlight()) flights[flight->id] = flight->cause;
    return flights;
}

EventSummary SummarizeEvent(const Event& event, Micros page_from, EventId origin) {
    EventSummary summary;
    summary.after = static_cast<std::uint32_t>(event.at - page_from);
    summary.cause = DistanceBack(event.id, event.cause);
    summary.origin = DistanceBack(event.id, origin);
    summary.server = NodeByte(event.server);
    std::visit(Summarizer{summary}, event.body);
    return summary;
}

StateBand BandOf(const Server& server, EventId last, Micros now) {
    StateBand band{.at = now, .event = last, .term = server.node().current_term()};
    using State = StateBand::State;
    const bool learner = server.node().configuration().IsLearner(server.id());
    if (!server.up()) {
        band.state = State::kDown;
    } else if (server.paused()) {
        band.state = State::kPaused;
    } else if (!server.known()) {
        band.state = State::kUnknown;
    } else if (server.node().role() == Role::kLeader) {
        band.state = State::kLeader;
    } else if (server.node().role() == Role::kCandidate) {
        band.state = State::kCandidate;
    } else if (server.node().role() == Role::kPreCandidate) {
        band.state = State::kPreCandidate;
    } else {
        band.state = learner ? State::kLearner : State::kFollower;
    }
    return band;
}

void EventIndex::Begin(const std::vector<Server>& servers, EventId last, Micros now,
                       InFlight in_flight) {
    *this = EventIndex();
    first_ = last + 1;
    last_ = last;
    in_flight_ = std::move(in_flight);
    for (const Server& server : servers) bands_.push_back({BandOf(server, last, now)});
}

void EventIndex::Add(const Event& event) {
    RAFT_CHECK(event.id == last_ + 1);
    const bool needs_new_page = pages_.empty() || pages_.back().count >= kPageSize ||
                                pages_.back().summaries.empty() ||
                                event.at - pages_.back().from > kPageLengthMax;
    if (needs_new_page) pages_.push_back({.first = event.id, .from = event.at, .to = event.at});
    Page& page = pages_.back();
    page.summaries.push_back(SummarizeEvent(event, page.from, OriginOf(event, in_flight_)));
    page.to = event.at;
    Count(page, page.summaries.back().kind);
    last_ = event.id;
    summary_count_ += 1;
}

void EventIndex::MarkBands(const std::vector<Server>& servers, EventId last, Micros now) {
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const StateBand band = BandOf(servers[i], last, now);
        if (i == bands_.size()) bands_.push_back({band});  // A newly added server.
        const StateBand& before = bands_[i].back();
        if (band.state != before.state || band.term != before.term) bands_[i].push_back(band);
    }
}

void EventIndex::Truncate(EventId last, InFlight in_flight) {
    in_flight_ = std::move(in_flight);
    while (!pages_.empty() && pages_.back().first > last) {
        summary_count_ -= pages_.back().summaries.size();
        pages_.pop_back();
    }
    if (!pages_.empty() && last_ > last) {
        Page& page = pages_.back();
        RAFT_CHECK(page.summaries.size() == page.count);
        const std::size_t kept = last - page.first + 1;
        summary_count_ -= page.summaries.size() - std::min(kept, page.summaries.size());
        if (page.summaries.size() > kept) page.summaries.resize(kept);
        Page recounted{.first = page.first, .from = page.from};
        for (const EventSummary& summary : page.summaries) Count(recounted, summary.kind);
        recounted.to = page.from + (page.summaries.empty() ? 0 : page.summaries.back().after);
        recounted.summaries = std::move(page.summaries);
        page = std::move(recounted);
    }
    last_ = std::min(last_, last);
    for (std::vector<StateBand>& bands : bands_) {
        while (!bands.empty() && bands.back().event > last) bands.pop_back();
    }
    // Remove the servers that were added after `last`.
    while (!bands_.empty() && bands_.back().empty()) bands_.pop_back();
}

std::size_t EventIndex::PageOf(EventId id) const {
    const auto after =
        std::upper_bound(pages_.begin(), pages_.end(), id,
                         [](EventId wanted, const Page& page) { return wanted < page.first; });
    return static_cast<std::size_t>(after - pages_.begin()) - 1;
}

std::optional<IndexedEvent> EventIndex::Find(EventId id) const {
    if (id < first_ || id > last_) return std::nullopt;
    const Page& page = pages_[PageOf(id)];
    if (page.summaries.empty()) return std::nullopt;
    const EventSummary& summary = page.summaries[id - page.first];
    return IndexedEvent{.id = id,
                        .at = page.from + summary.after,
                        .cause = summary.cause == 0 ? 0 : id - summary.cause,
                        .origin = summary.origin == 0 ? 0 : id - summary.origin,
                        .summary = summary};
}

EventId EventIndex::LastUntil(Micros at) const {
    const auto after =
        std::upper_bound(pages_.begin(), pages_.end(), at,
                         [](Micros wanted, const Page& page) { return wanted < page.from; });
    if (after == pages_.begin()) return first_ - 1;
    const Page& page = *(after - 1);
    if (page.summaries.empty() || page.to <= at) return page.first + page.count - 1;
    const auto summary = std::upper_bound(
        page.summaries.begin(), page.summaries.end(), at - page.from,
        [](Micros wanted, const EventSummary& one) { return wanted < Micros{one.after}; });
    return page.first + static_cast<EventId>(summary - page.summaries.begin()) - 1;
}

std::size_t EventIndex::fixed_bytes() const {
    constexpr std::size_t kBytesOfMapNode = 64;
    std::size_t bytes = pages_.size() * sizeof(Page) + in_flight_.size() * kBytesOfMapNode;
    for (const std::vector<StateBand>& bands : bands_) bytes += bands.size() * sizeof(StateBand);
    return bytes;
}

void EventIndex::DropSummaries(std::size_t page) {
    summary_count_ -= pages_[page].summaries.size();
    pages_[page].summaries = std::vector<EventSummary>();
}

void EventIndex::RestoreSummaries(std::size_t number, std::span<const Event> events,
                                  InFlight in_flight) {
    Page& page = pages_[number];
    if (!page.summaries.empty()) return;
    page.summaries.reserve(page.count);
    for (const Event& event : events) {
        const EventId origin = OriginOf(event, in_flight);
        if (event.id < page.first) continue;
        if (event.id >= page.first + page.count) break;
        page.summaries.push_back(SummarizeEvent(event, page.from, origin));
    }
    RAFT_CHECK(page.summaries.size() == page.count);
    summary_count_ += page.summaries.size();
}

}  // namespace raft::sim
