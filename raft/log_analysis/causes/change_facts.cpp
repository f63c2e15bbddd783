// Finds the end of a leadership, and the followers' timeouts that preceded it.
#include "raft/log_analysis/causes/change_facts.h"

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

ChangeFacts::ChangeFacts(const ClusterTrace& trace, const LogEventIndex& lines,
                         std::span<const Incident> downs, const LeaderTerm& old,
                         const LeaderTerm& next)
    : trace_(trace),
      lines_(lines),
      downs_(downs),
      old_(old),
      next_(next),
      timeout_(trace.election_timeout) {
    end_ = EndOfLeadership();
    lost_leadership_at_ = end_ == nullptr ? next.at : std::min(end_->at, next.at);
    CountVoters();
    uncertainty_ = trace[old.leader].clock.uncertainty;
    for (const NodeId id : others_)
        uncertainty_ = std::max(uncertainty_, trace[id].clock.uncertainty);
    if (old.proof->whole_seconds) uncertainty_ = std::max(uncertainty_, kSecond);
    if (!trace.has_timestamps) uncertainty_ = 5 * timeout_;
    for (const NodeId id : others_) {
        const LogEvent* const alarm = FirstTimeoutOf(id);
        if (alarm != nullptr) follower_timeouts_.push_back(alarm);
    }
    std::ranges::sort(follower_timeouts_);
}

void ChangeFacts::CountVoters() {
    for (const NodeId id : trace_.ids()) {
        if (id != old_.leader && lines_.IsMember(id, lost_leadership_at_)) others_.push_back(id);
    }
    const auto own = lines_.Of(old_.leader, old_.at, lost_leadership_at_);
    if (!own.empty()) voters_ = own.back()->voters;
    if (voters_ == 0 && timed()) voters_ = next_.proof->voters;
    if (voters_ == 0) voters_ = std::max<std::size_t>(others_.size() + 1, 3);
}

const LogEvent* ChangeFacts::EndOfLeadership() const {
    const LogEventIndex::Span own = lines_.Of(old_.leader);
    // A log without the win that starts after the next election covers a different period.
    const bool covers =
        old_.proof->server == old_.leader || (!own.empty() && own[0]->at < next_.at);
    if (!covers) return nullptr;
    // A follower that has just lost it shows that it led until shortly before.
    const Micros doubt =
        trace_[old_.leader].clock.uncertainty + (old_.proof->whole_seconds ? kSecond : 0);
    const bool by_follower = old_.proof->server != old_.leader;
    const bool only_lost = old_.proof->Is(kLostLeader) && old_.at == old_.proof->at;
    const Micros recently = old_.proof->at - 4 * timeout_ - doubt;
    const Micros led = !by_follower ? old_.at : only_lost ? recently : std::max(old_.at, recently);
    auto line = old_.proof->Is(kWins) ? std::ranges::upper_bound(own, old_.proof)
                                      : std::ranges::lower_bound(own, led, {}, &LogEvent::at);
    for (int beyond = 0; line != own.end() && beyond < 300; ++line) {
        const LogEvent& one = **line;
        if (one.at > next_.at) ++beyond;
        // These may still be of the campaign that it won.
        if (by_follower && one.at <= old_.at + doubt &&
            one.Is(kTimesOut, kAsksPreVote, kToldToCampaign, kLostLeader))
            continue;
        if (one.Is(kStarts, kStops, kCrashes, kNoQuorum, kTimesOut, kToldToCampaign, kAsksPreVote,
                   kHasNoLeader, kLostLeader) &&
            (!one.Is(kLostLeader) || one.peer == one.server))
            return &one;
        if (one.Is(kRemoves) && one.peer == one.server && one.detail != EventDetail::kReplayed)
            return &one;
        if (one.Is(kWins, kSeesLeader) && old_.term == 0 && one.peer != one.server) return &one;
        if (one.Is(kFollows, kHigherTerm) && (one.term == 0 || one.term >= old_.term)) return &one;
        if (one.Is(kCampaigns, kWins, kVotes, kSeesLeader) && one.term > old_.term) return &one;
    }
    return nullptr;
}

bool ChangeFacts::IsComparable(const LogEvent& line) const {
    if (line.server == old_.leader || line.server == kNobody) return true;
    return trace_[line.server].clock.uncertainty + trace_[old_.leader].clock.uncertainty <=
           4 * timeout_;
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
           std::ranges::any_of(lines_.About(old_.leader, old_.at, at), rejects);
}

bool ChangeFacts::LedUntil(const LogEvent& sign, Micros at) const {
    const NodeId witness = sign.server;
    if (witness == old_.leader) return true;
    const Micros recently = at - 2 * timeout_ - leeway();
    for (const LogEvent* line : lines_.About(old_.leader, recently, at + 3 * timeout_)) {
        if (line->Is(kLostLeader) && HaveKnownOffset(line->server, witness)) return true;
    }
    if (WasSuperseded(at)) return false;
    bool follows = HaveKnownOffset(witness, old_.proof->server) &&
                   (witness == kNobody || trace_[witness].periods.empty() ||
                    trace_.Covers(witness, std::min(old_.at + leeway(), at), at));
    for (const LogEvent* line : lines_.Of(witness, old_.at, at)) {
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
    if (trace_.system != &kEtcd || end_->Is(kNoQuorum) || trace_[old_.leader].periods.empty() ||
        trace_.Covers(old_.leader, std::min(old_.proof->at + leeway(), end_->at), end_->at))
        return true;
    return std::ranges::any_of(
        lines_.Of(old_.leader, end_->at, end_->at + timeout_ + kSecond),
        [&](const LogEvent* line) { return line->Is(kLostLeader) && line->peer == old_.leader; });
}

const LogEvent* ChangeFacts::FirstTimeoutOf(NodeId server) const {
    const LogEvent* first = nullptr;
    Micros last = kDistantPast;
    for (const LogEvent* line :
         lines_.Of(server, old_.at - 4 * timeout_,
                   lost_leadership_at_ + std::min(uncertainty_, timeout_ / 10))) {
        if (line == next_.proof && line->Is(kWins)) break;
        const bool content =
            line->Is(kSeesLeader, kFollows) && line->peer == old_.leader && line->term <= old_.term;
        const bool elects_it = line->Is(kFollows, kVotes) && line->at <= old_.at + uncertainty_;
        if (content || elects_it || line->Is(kStarts, kWins)) first = nullptr;
        if (!line->Is(kTimesOut, kAsksPreVote, kCampaigns)) continue;
        if (first == nullptr || line->at - last > 4 * timeout_) first = line;
        last = line->at;
    }
    // A server that has not timed out again since the election has found the old leader.
    const bool settled = old_.timing == ElectionTiming::kExact && last < old_.at &&
                         lost_leadership_at_ - old_.at > timeout_;
    return settled || lost_leadership_at_ - last > 4 * timeout_ + uncertainty_ ? nullptr : first;
}

const LogEvent* ChangeFacts::EarliestTimeout() const {
    return follower_timeouts_.empty() ? nullptr : follower_timeouts_[0];
}

const LogEvent* ChangeFacts::Abandoned() const {
    const std::size_t spare = voters_ - majority();
    return follower_timeouts_.size() > spare ? follower_timeouts_[spare] : nullptr;
}

std::optional<Micros> ChangeFacts::LostAt() const {
    if (Abandoned() != nullptr) return std::max(Abandoned()->at, old_.at);
    return timed() && next_.at <= lost_leadership_at_ ? std::optional(next_.at) : std::nullopt;
}

Micros ChangeFacts::UnheardSince() const {
    const bool recent = !follower_timeouts_.empty() &&
                        lost_leadership_at_ - follower_timeouts_[0]->at < 3 * timeout_;
    const Micros noticed =
        recent ? follower_timeouts_[0]->at : LostAt().value_or(lost_leadership_at_ + timeout_ / 2);
    // RabbitMQ reacts to a closed connection at once.
    return std::max(trace_.system == &kRabbitMq ? noticed : noticed - timeout_, old_.at);
}

std::optional<Micros> ChangeFacts::ReconnectedAt() const {
    const LogEventIndex::Span own = lines_.Of(old_.leader);
    auto line = std::ranges::lower_bound(own, lost_leadership_at_, {}, &LogEvent::at);
    for (int left = 2000; line != own.end() && left > 0; ++line, --left) {
        const LogEvent& one = **line;
        if (one.Is(kSeesLeader, kHigherTerm, kRejectsStaleTerm, kReaches, kWins, kVotes, kStarts))
            return one.at;
        if (one.Is(kFollows) && one.at > lost_leadership_at_ + timeout_ / 2) return one.at;
    }
    return std::nullopt;
}

const Incident* ChangeFacts::DownWithin(NodeId server, Micros from, Micros to) const {
    auto down = std::ranges::upper_bound(downs_, to, {}, &Incident::from);
    for (int left = 300; down != downs_.begin() && left > 0; --left) {
        if ((--down)->server != server) continue;
        // Without a line about its end, it counts only until the next refusal would be due.
        const LogEvent* const last =
            down->evidence.back() != nullptr ? down->evidence.back() : down->evidence[0];
        const Micros grace =
            down->until && down->count == 0 ? 0 : std::max(4 * timeout_, 6 * kSecond);
        const Micros until = down->until.value_or(last->at) + (down->until ? grace / 6 : grace);
        return until >= from ? &*down : nullptr;
    }
    return nullptr;
}

}  // namespace raft::log_analysis
