// Rules for a leader that transferred leadership, was removed, or whose process ended.
#include <algorithm>
#include <cstdlib>

#include "raft/log_analysis/causes/change_facts.h"
#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

class DepartureRules : ChangeFacts {
  public:
    explicit DepartureRules(const ChangeFacts& facts) : ChangeFacts(facts) {}

    // Leadership transfer: the winner was told to campaign, or the old leader logged a transfer and
    // no follower timed out.
    [[nodiscard]] RuleResult Transferred() const {
        const LogEvent* const told_to_campaign =
            FindTransferTo(trace_, events_, next_, uncertainty_);
        const Micros transfer_time = end_event_ != nullptr
                                         ? std::min(end_event_->at, next_.at + uncertainty_)
                                         : lost_leadership_at_;
        const auto own_events =
            events_.Of(old_.leader, std::max(transfer_time - election_timeout_, old_.at),
                       transfer_time + election_timeout_ / 2);
        const LogEvent* const transfer_event =
            LogEventIndex::First(own_events, kTransfersLeadership, kTransfersToCompact);
        const LogEvent* stop_event = LogEventIndex::First(own_events, kStops);
        const LogEvent* removal = Removal();
        if (const LogEvent* const departure =
                told_to_campaign != nullptr && end_event_ == nullptr ? Departure() : nullptr)
            (departure->Is(kRemoves) ? removal : stop_event) = departure;
        const bool at_once =
            elected() && next_.at - transfer_time < election_timeout_ / 2 + leeway();
        const bool voluntary = follower_timeouts_.empty() &&
                               (end_event_ == nullptr || !end_event_->Is(kNoQuorum, kStarts));
        if (told_to_campaign == nullptr &&
            (transfer_event == nullptr || !voluntary ||
             ((stop_event != nullptr || removal != nullptr) && !at_once)))
            return std::nullopt;
        const bool compacts = transfer_event != nullptr && transfer_event->Is(kTransfersToCompact);
        const ChangeCause cause = removal != nullptr      ? ChangeCause::kTransferredToLeave
                                  : stop_event != nullptr ? ChangeCause::kTransferredToStop
                                  : compacts              ? ChangeCause::kTransferredToCompact
                                                          : ChangeCause::kTransferred;
        return Diagnosis{cause,
                         {removal, stop_event, transfer_event, told_to_campaign},
                         {},
                         (transfer_event != nullptr ? transfer_event : told_to_campaign)->at};
    }

    // Without the logs of the old leader and the winner: nobody timed out, the first election
    // succeeded, and the old leader went on to leave, which it does only after a transfer.
    [[nodiscard]] RuleResult LeftAfterElection() const {
        if (end_event_ != nullptr || !follower_timeouts_.empty() ||
            next_.term != old_.last_term + 1)
            return std::nullopt;
        const LogEvent* const departure = Departure();
        if (departure == nullptr) return std::nullopt;
        return Diagnosis{departure->Is(kRemoves) ? ChangeCause::kTransferredToLeave
                                                 : ChangeCause::kTransferredToStop,
                         {departure},
                         {},
                         next_.at};
    }

    [[nodiscard]] RuleResult Removed() const {
        const LogEvent* const removal = Removal();
        if (removal != nullptr) return Diagnosis{ChangeCause::kRemoved, {removal}, {}, removal->at};
        // NATS logs every loss of leadership, within seconds, except that by a removal.
        if (end_event_ != nullptr && end_event_->detail == EventDetail::kUnlogged &&
            election_is_timed() &&
            end_event_->at > next_.at + trace_.system->notice_delay_min + leeway() &&
            trace_.Covers(old_.leader, next_.at - uncertainty_, end_event_->at))
            return Diagnosis{ChangeCause::kRemoved, {end_event_}, {}, next_.at};
        return LeftWithoutLine();
    }

    // A removed NATS leader may also step down just before the election, as for any transfer. It
    // then logs nothing more until it is stopped, whereas a member names the new leader or, if it
    // is partitioned, reports that it has none.
    [[nodiscard]] RuleResult LeftWithoutLine() const {
        if (trace_.system != &kNats || end_event_ == nullptr || !end_event_->Is(kHasNoLeader) ||
            !election_is_timed() || !trace_.logs_step_down ||
            !HaveKnownOffset(old_.leader, next_.proof->server) || end_event_->at > next_.at ||
            next_.at - end_event_->at > election_timeout_ / 8)
            return std::nullopt;
        const LogEventIndex::Span own_events = events_.Of(old_.leader);
        const auto later = std::ranges::upper_bound(own_events, end_event_);
        if (later == own_events.end() || !(*later)->Is(kStops) ||
            (*later)->at < next_.at + 3 * election_timeout_ ||
            !trace_.Covers(old_.leader, end_event_->at, (*later)->at))
            return std::nullopt;
        return Diagnosis{
            ChangeCause::kTransferredToLeave, {end_event_, *later}, {}, end_event_->at};
    }

    // The old leader went down while still leader, and no later than the followers noticed.
    [[nodiscard]] RuleResult Ended() const {
        if (WasSuperseded(lost_leadership_at_)) return std::nullopt;
        if (end_event_ != nullptr && end_event_->Is(kCrashes) &&
            end_event_->at <= next_.at + uncertainty_)
            return Diagnosis{ChangeCause::kCrashed, {end_event_}, {}, lost_leadership_at_};
        if (end_event_ != nullptr && !end_event_->Is(kStarts, kStops) &&
            !trace_[old_.leader].shares_file)
            return std::nullopt;
        const Incident* down =
            DownWithin(old_.leader, std::max(old_.at, lost_leadership_at_ - 4 * election_timeout_),
                       lost_leadership_at_ + leeway() + election_timeout_ / 10);
        if (down == nullptr && end_event_ == nullptr && elected() && !election_is_timed())
            down = DownWhenLost();
        if (down != nullptr && down->from + uncertainty_ < old_.at) down = nullptr;
        // It may have come back and been elected again, unseen.
        if (down != nullptr &&
            LogEventIndex::First(
                events_.About(old_.leader,
                              down->count > 0 && down->until ? *down->until : down->from + kSecond,
                              lost_leadership_at_),
                kSeesLeader) != nullptr)
            down = nullptr;
        if (down == nullptr || (end_event_ == nullptr && !LedUntil(*down->evidence[0], down->from)))
            return EndedUnseen();
        Diagnosis diagnosis{
            down->evidence[0]->Is(kStops) ? ChangeCause::kStopped : ChangeCause::kProcessEnded,
            down->evidence,
            {},
            down->from,
            down->until};
        if (MayHaveOutlivedTerm() && down->evidence[0]->server == old_.leader &&
            !down->evidence[0]->Is(kStops, kCrashes)) {
            if (auto closed = ClosedConnections()) return closed;
            diagnosis.cause = ChangeCause::kExitOrPartition;
        }
        if (!follower_timeouts_.empty() &&
            follower_timeouts_[0]->at < down->from + election_timeout_ / 2)
            diagnosis.since = std::min(down->from, UnheardSince());
        Evidence starts;
        Micros last_alive = kDistantPast;
        for (const NodeId id : trace_.ids()) {
            if (!events_.IsMember(id, lost_leadership_at_)) continue;
            const LogEvent* const start = down->until ? StartNear(id, *down->until) : nullptr;
            if (start == nullptr || events_.Before(*start) == nullptr) return diagnosis;
            starts.push_back(start);
            last_alive = std::max(last_alive, events_.Before(*start)->at);
        }
        if (starts.size() < std::max<std::size_t>(voters_, 2) || last_alive >= next_.at ||
            last_alive + uncertainty_ >= std::ranges::min(starts)->at || !WereDownTogether(starts))
            return diagnosis;
        return Diagnosis{ChangeCause::kAllRestarted,
                         starts,
                         {},
                         std::min(*diagnosis.since, std::ranges::min(starts)->at)};
    }

  private:
    // Returns a peer's line showing that the old leader left or shut down gracefully right after
    // the next election, and had been reachable until then. Null if there is none.
    [[nodiscard]] const LogEvent* Departure() const {
        if (!election_is_timed() || !trace_.has_timestamps || next_.leader == old_.leader)
            return nullptr;
        for (const LogEvent* line :
             events_.About(old_.leader, std::max(old_.at, next_.at - 3 * election_timeout_),
                           next_.at + 3 * kSecond / 2)) {
            if (line->detail == EventDetail::kLeaving && line->at >= next_.at - leeway() &&
                HaveKnownOffset(line->server, next_.proof->server))
                return line;
            if (line->IsConnectionError()) break;
        }
        return nullptr;
    }

    // Returns a line that removes the old leader while it leads, or null. A successor may also
    // remove a leader that has failed.
    [[nodiscard]] const LogEvent* Removal() const {
        const Micros from = std::max(old_.at, lost_leadership_at_ - 4 * election_timeout_);
        const Micros noticed_at =
            follower_timeouts_.empty() ? lost_leadership_at_ : EarliestTimeout()->at;
        for (const auto nearby_events :
             {events_.Of(old_.leader, from, lost_leadership_at_ + leeway()),
              events_.About(old_.leader, from, noticed_at - election_timeout_ / 4)}) {
            for (const LogEvent* line : nearby_events) {
                const bool by_successor = line->detail == EventDetail::kByLeader &&
                                          line->server != old_.leader && line->server != kNobody;
                if (line->Is(kRemoves) && line->peer == old_.leader && !by_successor &&
                    line->detail != EventDetail::kReplayed && !WasSuperseded(line->at))
                    return line;
            }
        }
        return nullptr;
    }

    // The next leader may be named long after its election. Returns the old leader's downtime at
    // the moment when a follower lost it, or null.
    [[nodiscard]] const Incident* DownWhenLost() const {
        for (const LogEvent* line : events_.About(old_.leader, old_.at, next_.at)) {
            if (!line->Is(kLostLeader) || line->term < old_.last_term) continue;
            const Incident* const down =
                DownWithin(old_.leader, line->at, line->at + election_timeout_ / 2);
            if (down != nullptr && HaveKnownOffset(line->server, down->evidence[0]->server))
                return down;
        }
        return nullptr;
    }

    // Silence does not show that a server was already down when the first one started again. That
    // takes a start of its own, or a refused connection, at about that time, and no contact since.
    [[nodiscard]] bool WereDownTogether(const Evidence& starts) const {
        const Micros first = std::ranges::min(starts)->at;
        const Micros deadline = first + 3 * kSecond + leeway();
        return std::ranges::all_of(starts, [&](const LogEvent* start) {
            const auto later = events_.About(start->server, first, start->at - leeway());
            if (LogEventIndex::First(later, kSeesLeader, kVotes, kReaches) != nullptr) return false;
            return start->at <= deadline ||
                   LogEventIndex::First(events_.About(start->server, first, deadline),
                                        kConnectionRefused) != nullptr;
        });
    }

    [[nodiscard]] const LogEvent* StartNear(NodeId server, Micros at) const {
        const LogEvent* nearest = nullptr;
        for (const LogEvent* line : events_.Of(server, old_.at, next_.at + 20 * kSecond)) {
            if (!line->Is(kStarts)) continue;
            if (nearest == nullptr || std::abs(line->at - at) < std::abs(nearest->at - at))
                nearest = line;
        }
        return nearest;
    }

    // As in a power failure, the log breaks off and resumes with a start. If its connections closed
    // only later, it may have hung and been killed, so the rule does not apply.
    [[nodiscard]] RuleResult EndedUnseen() const {
        if (end_event_ != nullptr && end_event_->Is(kStops) &&
            end_event_->at <= next_.at + uncertainty_)
            return Diagnosis{ChangeCause::kStopped, {end_event_}, {}, lost_leadership_at_};
        if (end_event_ == nullptr) return ClosedConnections();
        if (!end_event_->Is(kStarts) || !trace_.logs_step_down) return std::nullopt;
        const LogEvent* const last = events_.Before(*end_event_);
        // Vault restarts Raft, but not its process, once it is initialized.
        if (last == nullptr || last->Is(kBootstraps) ||
            last->at > lost_leadership_at_ + uncertainty_)
            return std::nullopt;
        const LogEvent* const closed = LogEventIndex::First(
            events_.About(old_.leader, lost_leadership_at_, end_event_->at - 2 * kSecond),
            kConnectionClosed);
        if (auto diagnosis =
                closed != nullptr || MayHaveOutlivedTerm() ? ClosedConnections() : std::nullopt)
            return diagnosis;
        if (closed != nullptr) return std::nullopt;
        return Diagnosis{
            MayHaveOutlivedTerm() ? ChangeCause::kExitOrPartition : ChangeCause::kProcessEnded,
            {last, end_event_},
            {},
            UnheardSince(),
            end_event_->at};
    }

    // Returns whether the old leader may have been replaced during a partition that it did not log,
    // and have ended only afterwards. In RabbitMQ and NATS, it takes up to 30 s to notice one. That
    // is not the case if it, or the winner, had restarted by the time of the election.
    [[nodiscard]] bool MayHaveOutlivedTerm() const {
        if (trace_.system != &kRabbitMq && trace_.system != &kNats) return false;
        if (!election_is_timed()) return true;
        const auto restarted = [&](NodeId server) {
            return LogEventIndex::First(events_.Of(server, old_.at, next_.at), kStarts) != nullptr;
        };
        return !restarted(old_.leader) && !restarted(next_.leader);
    }

    // Without a line of the old leader: it closed its connections, and the followers timed out one
    // election timeout later. After a stall or a partition, connections close only afterwards.
    [[nodiscard]] RuleResult ClosedConnections() const {
        if (!trace_.has_timestamps || (!election_is_timed() && follower_timeouts_.empty()))
            return std::nullopt;
        const Micros noticed = follower_timeouts_.empty() ? next_.at : EarliestTimeout()->at;
        const Micros from = std::max(old_.at, noticed - election_timeout_ * 5 / 2 - leeway());
        // A system without leader stickiness may react to the closed connection itself.
        const Micros until = trace_.system->sticky_leader
                                 ? noticed - election_timeout_ / 2 + leeway() / 2
                                 : noticed + election_timeout_ / 50;
        if (end_event_ == nullptr && trace_.Covers(old_.leader, noticed, noticed))
            return std::nullopt;
        const LogEvent* closed = nullptr;
        for (const LogEvent* line : events_.About(old_.leader, from - 10 * kSecond, until)) {
            if (line->Is(kUnresponsive) && line->at >= old_.at) return std::nullopt;
            if (line->Is(kReaches)) closed = nullptr;
            if (line->Is(kConnectionClosed) && line->at >= from && closed == nullptr &&
                !HasJustReturned(*line))
                closed = line;
        }
        const LogEvent* const notice = follower_timeouts_.empty() ? next_.proof : EarliestTimeout();
        if (closed == nullptr || !HaveKnownOffset(closed->server, notice->server) ||
            (!elected() && !LedUntil(*closed, closed->at)))
            return std::nullopt;
        return Diagnosis{ChangeCause::kProcessEnded, {closed, EarliestTimeout()}, {}, closed->at};
    }

    // A server that was away finds its connections closed by peers that are running. At that moment
    // it catches up on the leader, or finds that the next leader has closed its connection, too.
    [[nodiscard]] bool HasJustReturned(const LogEvent& closed) const {
        const Micros tolerance = election_timeout_ / 10;
        return std::ranges::any_of(
            events_.Of(closed.server, closed.at - tolerance, closed.at + tolerance),
            [&](const LogEvent* line) {
                return line->Is(kSeesLeader)
                           ? line->peer == old_.leader && closed.at < next_.at - tolerance
                           : line->Is(kConnectionClosed) && elected() &&
                                 line->peer == next_.leader && line->peer != old_.leader;
            });
    }
};

}  // namespace

RuleResult DiagnoseDeparture(const ChangeFacts& facts) {
    const DepartureRules rules(facts);
    if (auto diagnosis = rules.Transferred()) return diagnosis;
    if (auto diagnosis = rules.LeftAfterElection()) return diagnosis;
    if (auto diagnosis = rules.Removed()) return diagnosis;
    return rules.Ended();
}

const LogEvent* FindTransferTo(const ClusterTrace& trace, const LogEventIndex& events,
                               const LeaderTerm& next, Micros uncertainty) {
    using enum LogEventKind;
    if (next.leader == kNobody) return nullptr;
    const Micros from = next.at - 2 * trace.election_timeout - uncertainty;
    const LogEvent* told_to_campaign = nullptr;
    for (const LogEvent* line : events.Of(next.leader, from, next.at)) {
        if (line == next.proof) break;
        if (line->Is(kToldToCampaign, kTimesOut, kWins))
            told_to_campaign = line->Is(kToldToCampaign) ? line : nullptr;
        if (line->Is(kCampaigns) && line->term < next.term) told_to_campaign = nullptr;
    }
    if (told_to_campaign != nullptr &&
        (!trace[next.leader].shares_file || told_to_campaign->peer != kNobody))
        return told_to_campaign;
    if (next.proof->server == next.leader) return nullptr;
    for (const LogEvent* line : events.About(next.leader, from, next.at + uncertainty)) {
        if (line->detail == EventDetail::kNoPreVote && line->term == next.term) return line;
    }
    return nullptr;
}

}  // namespace raft::log_analysis
