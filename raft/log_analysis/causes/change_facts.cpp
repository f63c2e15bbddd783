// Finds the end of a leadership, and the followers' timeouts that preceded it.
#include "raft/log_analysis/causes/change_facts.h"

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

ChangeFacts::ChangeFacts(const ClusterTrace& trace, const LogEventIndex& events,
                         std::span<const Incident> downtimes, const LeaderTerm& old,
                         const LeaderTerm& next)
    : trace_(trace),
      events_(events),
      downtimes_(downtimes),
      old_(old),
      next_(next),
      election_timeout_(trace.election_timeout) {
    end_event_ = EndOfLeadership();
    lost_leadership_at_ = end_event_ == nullptr ? next.at : std::min(end_event_->at, next.at);
    CountVoters();
    uncertainty_ = trace[old.leader].clock.uncertainty;
    for (const NodeId id : others_)
        uncertainty_ = std::max(uncertainty_, trace[id].clock.uncertainty);
    if (old.proof->whole_seconds) uncertainty_ = std::max(uncertainty_, kSecond);
    if (!trace.has_timestamps) uncertainty_ = 5 * election_timeout_;
    for (const NodeId id : others_) {
        const LogEvent* const first_timeout = FirstTimeoutOf(id);
        if (first_timeout != nullptr) follower_timeouts_.push_back(first_timeout);
    }
    std::ranges::sort(follower_timeouts_);
}

void ChangeFacts::CountVoters() {
    for (const NodeId id : trace_.ids()) {
        if (id != old_.leader && events_.IsMember(id, lost_leadership_at_)) others_.push_back(id);
    }
    const auto own_events = events_.Of(old_.leader, old_.at, lost_leadership_at_);
    if (!own_events.empty()) voters_ = own_events.back()->voters;
    if (voters_ == 0 && election_is_timed()) voters_ = next_.proof->voters;
    if (voters_ == 0) voters_ = std::max<std::size_t>(others_.size() + 1, 3);
}

const LogEvent* ChangeFacts::EndOfLeadership() const {
    const LogEventIndex::Span own_events = events_.Of(old_.leader);
    // A log without the win that starts after the next election covers a different period.
    const bool covers =
        old_.proof->server == old_.leader || (!own_events.empty() && own_events[0]->at < next_.at);
    if (!covers) return nullptr;
    // A follower that has just lost it shows that it led until shortly before.
    const Micros uncertainty =
        trace_[old_.leader].clock.uncertainty + (old_.proof->whole_seconds ? kSecond : 0);
    const bool by_follower = old_.proof->server != old_.leader;
    const bool only_lost = old_.proof->Is(kLostLeader) && old_.at == old_.proof->at;
    const Micros recently = old_.proof->at - 4 * election_timeout_ - uncertainty;
    const Micros led_until = !by_follower ? old_.at
                             : only_lost  ? recently
                                          : std::max(old_.at, recently);
    auto line = old_.proof->Is(kWins)
                    ? std::ranges::upper_bound(own_events, old_.proof)
                    : std::ranges::lower_bound(own_events, led_until, {}, &LogEvent::at);
    for (int events_after_election = 0; line != own_events.end() && events_after_election < 300;
         ++line) {
        const LogEvent& event = **line;
        if (event.at > next_.at) ++events_after_election;
        // These may still be of the campaign that it won.
        if (by_follower && event.at <= old_.at + uncertainty &&
            event.Is(kTimesOut, kAsksPreVote, kToldToCampaign, kLostLeader))
            continue;
        if (event.Is(kStarts, kStops, kCrashes, kNoQuorum, kTimesOut, kToldToCampaign, kAsksPreVote,
                     kHasNoLeader, kLostLeader) &&
            (!event.Is(kLostLeader) || event.peer == event.server))
            return &event;
        if (event.Is(kRemoves) && event.peer == event.server &&
            event.detail != EventDetail::kReplayed)
            return &event;
        if (event.Is(kWins, kSeesLeader) && old_.term == 0 && event.peer != event.server)
            return &event;
        if (event.Is(kFollows, kHigherTerm) && (event.term == 0 || event.term >= old_.term))
            return &event;
        if (event.Is(kCampaigns, kWins, kVotes, kSeesLeader) && event.term > old_.term)
            return &event;
    }
    return nullptr;
}

bool ChangeFacts::IsComparable(const LogEvent& line) const {
    if (line.server == old_.leader || line.server == kNobody) return true;
    return trace_[line.server].clock.uncertainty + trace_[old_.leader].clock.uncertainty <=
           4 * election_timeout_;
}

bool ChangeFacts::HaveKnownOffset(NodeId one, NodeId other) const {
    if (one == other || one == kNobody || other == kNobody) return true;
    if (!trace_.has_timestamps) return true;
    return std::min(trace_[one].clock.basis, trace_[other].clock.basis) !=
           ClockOffset::Basis::kUnknown;
}

bool ChangeFacts::WasSuperseded(Micros at) const {
    const auto rejects = [&](const LogEvent* line) {
        return line->Is(kRejectsStaleTerm) && line->at <= at && old_.last_term != 0 &&
               line->term > old_.last_term;
    };
    return rejects(old_.proof) ||
           std::ranges::any_of(events_.About(old_.leader, old_.at, at), rejects);
}

bool ChangeFacts::LedUntil(const LogEvent& sign, Micros at) const {
    const NodeId witness = sign.server;
    if (witness == old_.leader) return true;
    const Micros recently = at - 2 * election_timeout_ - leeway();
    for (const LogEvent* line : events_.About(old_.leader, recently, at + 3 * election_timeout_)) {
        if (line->Is(kLostLeader) && HaveKnownOffset(line->server, witness)) return true;
    }
    if (WasSuperseded(at)) return false;
    bool follows = HaveKnownOffset(witness, old_.proof->server) &&
                   (witness == kNobody || trace_[witness].periods.empty() ||
                    trace_.Covers(witness, std::min(old_.at + leeway(), at), at));
    for (const LogEvent* line : events_.Of(witness, old_.at, at)) {
        if (line->Is(kStarts) || (line->Is(kTimesOut) && line->at < recently)) follows = false;
        // A line without a term may name a deposed leader that has not noticed yet.
        const bool stale = line->Is(kSeesLeader) && line->term == 0 && old_.term != 0 &&
                           line->peer != old_.leader && next_.term == old_.last_term + 1;
        if (line->Is(kSeesLeader, kFollows) && line->peer != kNobody && !stale)
            follows = line->peer == old_.leader && (line->term == 0 || line->term >= old_.term);
    }
    return follows;
}

bool ChangeFacts::LedUntilEnd() const {
    if (trace_.system != &kEtcd || end_event_->Is(kNoQuorum) ||
        trace_[old_.leader].periods.empty() ||
        trace_.Covers(old_.leader, std::min(old_.proof->at + leeway(), end_event_->at),
                      end_event_->at))
        return true;
    return std::ranges::any_of(
        events_.Of(old_.leader, end_event_->at, end_event_->at + election_timeout_ + kSecond),
        [&](const LogEvent* line) { return line->Is(kLostLeader) && line->peer == old_.leader; });
}

const LogEvent* ChangeFacts::FirstTimeoutOf(NodeId server) const {
    const LogEvent* first = nullptr;
    Micros last = kDistantPast;
    for (const LogEvent* line :
         events_.Of(server, old_.at - 4 * election_timeout_,
                    lost_leadership_at_ + std::min(uncertainty_, election_timeout_ / 10))) {
        if (line == next_.proof && line->Is(kWins)) break;
        const bool follows_old_leader =
            line->Is(kSeesLeader, kFollows) && line->peer == old_.leader && line->term <= old_.term;
        const bool elects_old_leader =
            line->Is(kFollows, kVotes) && line->at <= old_.at + uncertainty_;
        if (follows_old_leader || elects_old_leader || line->Is(kStarts, kWins)) first = nullptr;
        if (!line->Is(kTimesOut, kAsksPreVote, kCampaigns)) continue;
        if (first == nullptr || line->at - last > 4 * election_timeout_) first = line;
        last = line->at;
    }
    // A server that has not timed out again since the election has found the old leader.
    const bool settled = old_.timing == ElectionTiming::kExact && last < old_.at &&
                         lost_leadership_at_ - old_.at > election_timeout_;
    return settled || lost_leadership_at_ - last > 4 * election_timeout_ + uncertainty_ ? nullptr
                                                                                        : first;
}

const LogEvent* ChangeFacts::EarliestTimeout() const {
    return follower_timeouts_.empty() ? nullptr : follower_timeouts_[0];
}

const LogEvent* ChangeFacts::DecisiveTimeout() const {
    const std::size_t tolerated = voters_ - majority();
    return follower_timeouts_.size() > tolerated ? follower_timeouts_[tolerated] : nullptr;
}

std::optional<Micros> ChangeFacts::MajorityLostAt() const {
    if (DecisiveTimeout() != nullptr) return std::max(DecisiveTimeout()->at, old_.at);
    return election_is_timed() && next_.at <= lost_leadership_at_ ? std::optional(next_.at)
                                                                  : std::nullopt;
}

Micros ChangeFacts::UnheardSince() const {
    const bool recent = !follower_timeouts_.empty() &&
                        lost_leadership_at_ - follower_timeouts_[0]->at < 3 * election_timeout_;
    const Micros noticed =
        recent ? follower_timeouts_[0]->at
               : MajorityLostAt().value_or(lost_leadership_at_ + election_timeout_ / 2);
    // RabbitMQ reacts to a closed connection at once.
    return std::max(trace_.system == &kRabbitMq ? noticed : noticed - election_timeout_, old_.at);
}

std::optional<Micros> ChangeFacts::ReconnectedAt() const {
    const LogEventIndex::Span own_events = events_.Of(old_.leader);
    auto line = std::ranges::lower_bound(own_events, lost_leadership_at_, {}, &LogEvent::at);
    for (int left = 2000; line != own_events.end() && left > 0; ++line, --left) {
        const LogEvent& event = **line;
        if (event.Is(kSeesLeader, kHigherTerm, kRejectsStaleTerm, kReaches, kWins, kVotes, kStarts))
            return event.at;
        if (event.Is(kFollows) && event.at > lost_leadership_at_ + election_timeout_ / 2)
            return event.at;
    }
    return std::nullopt;
}

const Incident* ChangeFacts::DownWithin(NodeId server, Micros from, Micros to) const {
    auto down = std::ranges::upper_bound(downtimes_, to, {}, &Incident::from);
    for (int left = 300; down != downtimes_.begin() && left > 0; --left) {
        if ((--down)->server != server) continue;
        // Without a line about its end, it counts only until the next refusal would be due.
        const LogEvent* const last =
            down->evidence.back() != nullptr ? down->evidence.back() : down->evidence[0];
        const Micros grace =
            down->until && down->count == 0 ? 0 : std::max(4 * election_timeout_, 6 * kSecond);
        const Micros until = down->until.value_or(last->at) + (down->until ? grace / 6 : grace);
        return until >= from ? &*down : nullptr;
    }
    return nullptr;
}

}  // namespace raft::log_analysis
