// Decides whether another leader may have come between two that the logs name.
#include <algorithm>

#include "raft/log_analysis/causes/change_facts.h"
#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

class PredecessorRules : ChangeFacts {
  public:
    explicit PredecessorRules(const ChangeFacts& facts) : ChangeFacts(facts) {}

    // Returns a diagnosis unless the logs rule out a leader between the two.
    [[nodiscard]] RuleResult LeaderBetween() const {
        if (!elected()) return std::nullopt;
        const bool terms_known = old_.last_term != 0 && next_.term != 0;
        if (terms_known && next_.term <= old_.last_term + 1) return std::nullopt;
        if (const LogEvent* const entry = terms_known ? WinnersLastEntry() : nullptr) {
            if (entry->last_log_term <= old_.last_term) return std::nullopt;
            return Diagnosis{.cause = ChangeCause::kLeaderBefore,
                             .evidence = {entry},
                             .term = entry->last_log_term};
        }
        if (!trace_.has_timestamps && !terms_known) return std::nullopt;
        const Diagnosis unknown{.cause = ChangeCause::kLeaderBetween, .other = old_.leader};
        // Without terms, only the clocks order the elections.
        const auto unaligned = [&](const LeaderTerm& leader_term) {
            return leader_term.proof->server != kNobody &&
                   trace_[leader_term.proof->server].clock.uncertainty > 2 * election_timeout_;
        };
        const LogEvent* const sighting = PreviousSighting();
        const bool knew_old = sighting != nullptr && sighting->peer == old_.leader;
        if (!terms_known && sighting != nullptr && !knew_old && sighting->peer != next_.leader &&
            sighting->at > old_.at + uncertainty_)
            return unknown;
        if (!terms_known && (unaligned(old_) || unaligned(next_)) && !knew_old &&
            next_.proof->server != old_.proof->server)
            return unknown;
        if (terms_known && RejectedLeaderBetween()) return unknown;
        if (trace_.has_timestamps && ShowsUnloggedElection()) return unknown;
        if (trace_.has_timestamps && AllElectionsShow()) return std::nullopt;
        // Two elections and a second fault take time, although a transfer needs no timeout.
        const LogEvent* const first_timeout = FirstSignOfEnd();
        if (end_event_ == nullptr && DiagnoseDisruptionByWriter(*this)) return std::nullopt;
        if (election_is_timed() && trace_.has_timestamps && first_timeout != nullptr &&
            next_.at - first_timeout->at <=
                std::min(3 * election_timeout_, election_timeout_ + 15 * kSecond))
            return std::nullopt;
        // A connected server saw one leader follow the other.
        if (next_.timing == ElectionTiming::kPrompt && next_.proof->server == old_.proof->server &&
            !terms_known && first_timeout == nullptr)
            return std::nullopt;
        return unknown;
    }

  private:
    // Returns a line with the term of the winner's last entry when it campaigned, or null.
    [[nodiscard]] const LogEvent* WinnersLastEntry() const {
        const Micros from = next_.at - 2 * election_timeout_ - uncertainty_;
        for (const auto nearby_events :
             {events_.Of(next_.leader, from, next_.at),
              events_.About(next_.leader, from, next_.at + uncertainty_)}) {
            for (const LogEvent* line : nearby_events) {
                const bool matches = line->Is(kVotes)
                                         ? line->peer == next_.leader
                                         : line->Is(kCampaigns) && line->server == next_.leader;
                if (matches && line->term == next_.term && line->last_log_term != 0) return line;
            }
        }
        return nullptr;
    }

    // Returns whether every election since the old leader's would show in the logs.
    [[nodiscard]] bool AllElectionsShow() const {
        const LogEvent* const first_timeout = FirstSignOfEnd();
        const Micros from =
            std::max(old_.at, first_timeout != nullptr ? first_timeout->at - 2 * election_timeout_
                                                       : old_.at) +
            leeway();
        std::size_t winners = 0;    // Servers whose wins would show.
        std::size_t followers = 0;  // Servers that name each leader that they follow.
        for (const NodeId id : trace_.ids()) {
            const Incident* const down = DownWithin(id, next_.at, next_.at);
            const auto own_events = events_.Of(id, from, next_.at - leeway());
            Micros until =
                down == nullptr ? next_.at - leeway() : std::min(down->from, next_.at - leeway());
            // A log may end before its server did, unless that left it no time to be elected.
            if (down != nullptr &&
                (first_timeout == nullptr ||
                 down->from <= first_timeout->at + election_timeout_ / 2 + leeway()))
                until = own_events.empty() ? from : own_events.back()->at;
            const bool covered = trace_.Covers(id, std::min(from, until), until) && ReachesBack(id);
            const Micros joined =
                events_.IsMember(id, lost_leadership_at_) ? lost_leadership_at_ : until;
            const bool joins =
                !events_.IsMember(id, from) && trace_.Covers(id, std::min(joined, until), until);
            winners += covered || joins || (down != nullptr && id == old_.leader) ? 1U : 0U;
            const bool stayed_connected =
                LogEventIndex::First(own_events, kStarts, kStalled, kHasNoLeader) == nullptr;
            followers +=
                covered && stayed_connected && id != old_.leader && NamesLeaders(id) ? 1U : 0U;
        }
        // Every majority includes one of these followers, unless it includes the old leader.
        const Incident* const down =
            first_timeout == nullptr
                ? nullptr
                : DownWithin(old_.leader, first_timeout->at, first_timeout->at + election_timeout_);
        const bool stayed_down =
            down != nullptr &&
            down == DownWithin(old_.leader, next_.at - election_timeout_, next_.at);
        const std::size_t voters = std::max(voters_, others_.size() + 1);  // More may have joined.
        return winners >= voters ||
               (followers > 0 && followers + (stayed_down ? 1U : 0U) > (voters - 1) / 2);
    }

    [[nodiscard]] LogEventIndex::Span BeginningOfLog(NodeId server) const {
        const LogEventIndex::Span all = events_.Of(server);
        return all.first(std::min<std::size_t>(all.size(), 300));
    }

    // Returns whether the log of `server` is known to begin before the old leader's term was over.
    // With an unknown clock offset, only its contents can show that.
    [[nodiscard]] bool ReachesBack(NodeId server) const {
        if (HaveKnownOffset(server, old_.proof->server)) return true;
        for (const LogEvent* line : BeginningOfLog(server)) {
            if (line->Is(kBootstraps) || (line->Is(kSeesLeader, kFollows) &&
                                          line->peer == old_.leader && old_.last_term == 0))
                return true;
            if (line->term != 0)
                return line->term <= old_.last_term + (line->Is(kCampaigns) ? 1 : 0);
            if (line->at > next_.at) break;
        }
        // Without terms, the clock is all there is.
        return trace_.Covers(server, old_.at, old_.at);
    }

    // Returns whether some line shows a leadership that began after the old one: the old leader is
    // seen leading after its restart, or a server steps down whose election is not logged.
    [[nodiscard]] bool ShowsUnloggedElection() const {
        if (end_event_ != nullptr && end_event_->Is(kStarts) && next_.leader != old_.leader &&
            !trace_.Covers(old_.leader, end_event_->at, next_.at - leeway()) &&
            LogEventIndex::First(
                events_.About(old_.leader, end_event_->at + uncertainty_, next_.at), kSeesLeader) !=
                nullptr)
            return true;
        return std::ranges::any_of(others_, [&](NodeId id) {
            const LogEvent* const first =
                LogEventIndex::First(BeginningOfLog(id), kWins, kNoQuorum, kTransfersLeadership);
            return first != nullptr && !first->Is(kWins) && first->at < next_.at &&
                   first->at > old_.at + 4 * election_timeout_ + uncertainty_;
        });
    }

    // Returns whether a server rejected the message of a leader whose term lies between the two.
    [[nodiscard]] bool RejectedLeaderBetween() const {
        return std::ranges::any_of(trace_.ids(), [&](NodeId id) {
            return std::ranges::any_of(
                events_.Of(id, old_.at, next_.at), [&](const LogEvent* line) {
                    return line->Is(kRejectsStaleTerm) && line->earlier_term > old_.last_term &&
                           line->earlier_term < next_.term;
                });
        });
    }

    [[nodiscard]] bool NamesLeaders(NodeId server) const {
        return LogEventIndex::First(events_.Of(server, kDistantPast, next_.at + uncertainty_),
                                    kSeesLeader) != nullptr;
    }

    // Returns the first line that shows the old leader's end as it happens, or null.
    [[nodiscard]] const LogEvent* FirstSignOfEnd() const {
        // A higher term alone does not show how long ago the others gave up on it.
        // In NATS, it may also be that of a leader whom no other line names.
        const bool witnessed =
            end_event_ != nullptr && !(trace_.system == &kNats && end_event_->Is(kHigherTerm)) &&
            (end_event_ == old_.proof
                 ? !end_event_->Is(kHigherTerm)
                 : end_event_->Is(kNoQuorum) ||
                       (HaveKnownOffset(old_.leader, old_.proof->server) &&
                        trace_.Covers(old_.leader, std::min(old_.at + leeway(), end_event_->at),
                                      end_event_->at)));
        const LogEvent* first =
            witnessed && end_event_->at <= next_.at && !end_event_->Is(kStarts, kSeesLeader)
                ? end_event_
                : nullptr;
        const Incident* down = DownWithin(old_.leader, lost_leadership_at_, lost_leadership_at_);
        // A peer that was not following it may have found it down long after its end.
        if (down != nullptr && !LedUntil(*down->evidence[0], down->from)) down = nullptr;
        const LogEvent* lost = nullptr;
        for (const LogEvent* line : events_.About(old_.leader, old_.at, lost_leadership_at_)) {
            if (line->Is(kLostLeader) && lost == nullptr) lost = line;
            if (line->Is(kSeesLeader, kFollows) && lost != nullptr && line->server == lost->server)
                lost = nullptr;
        }
        // A server that was not following it, or does not log its leaders, may be timing out on a
        // later one.
        const LogEvent* timeout = EarliestTimeout();
        if (timeout != nullptr &&
            (!NamesLeaders(timeout->server) || !LedUntil(*timeout, timeout->at)))
            timeout = nullptr;
        for (const LogEvent* other :
             {lost, timeout, down != nullptr ? down->evidence[0] : nullptr}) {
            if (other != nullptr && (first == nullptr || other < first)) first = other;
        }
        return first;
    }

    // Returns the line in which the writer of the new leader's line last named a leader, or null if
    // it has since restarted or led.
    [[nodiscard]] const LogEvent* PreviousSighting() const {
        const LogEvent* line = events_.Before(*next_.proof);
        for (int left = 300; line != nullptr && left > 0; line = events_.Before(*line), --left) {
            if (line->Is(kWins, kStarts, kSeesLeader))
                return line->Is(kSeesLeader) ? line : nullptr;
        }
        return nullptr;
    }
};

}  // namespace

RuleResult FindLeaderBetween(const ChangeFacts& facts) {
    return PredecessorRules(facts).LeaderBetween();
}

}  // namespace raft::log_analysis
