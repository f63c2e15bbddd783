// Rules for a healthy leader that a disruptive server's higher term deposed (dissertation §4.2.3).
#include <algorithm>
#include <cstdlib>
#include <set>

#include "raft/log_analysis/causes/change_facts.h"
#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

class DisruptionRules : ChangeFacts {
  public:
    explicit DisruptionRules(const ChangeFacts& facts) : ChangeFacts(facts) {}

    // A higher term deposed the leader while a majority still followed it. The other server is
    // blamed if it had been out of contact for longer than the remaining followers would wait.
    [[nodiscard]] RuleResult Disrupted() const {
        if (end_event_ == nullptr) {
            const RuleResult by_writer =
                DecisiveTimeout() == nullptr ? DisruptedByWriter() : std::nullopt;
            return by_writer ? by_writer : DisruptedBeforeFollower();
        }
        if (end_event_->Is(kHasNoLeader)) return DisruptedWithoutTerms();
        if (end_event_->Is(kHigherTerm) && trace_.system == &kNats) return DeposedByVoter();
        if (!end_event_->Is(kHigherTerm) || DecisiveTimeout() != nullptr || !LedUntilEnd())
            return std::nullopt;
        if (end_event_->detail == EventDetail::kFromLeader) return std::nullopt;
        if (!trace_.system->sticky_leader) return DisruptedAcrossOneLink();
        const LogEvent* const higher_term_event = SourceOfHigherTerm();
        if (elected() && next_.at + uncertainty_ < end_event_->at) return std::nullopt;
        if (higher_term_event == nullptr) return DisruptedByUnnamed();
        const NodeId other =
            higher_term_event == end_event_ ? end_event_->peer : higher_term_event->server;
        const bool is_next_leaders_term =
            elected() && (higher_term_event->term == 0 || higher_term_event->term == next_.term) &&
            next_.at < end_event_->at + leeway() + election_timeout_ / 10;
        if (other == kNobody || is_next_leaders_term) return std::nullopt;
        const LogEvent* const first_timeout = FirstTimeoutOf(other);
        const LogEvent* const ignored_request = LogEventIndex::First(
            events_.Of(old_.leader, end_event_->at - 2 * election_timeout_, end_event_->at),
            kKeepsLeader);
        const Term term =
            old_.term != 0 || ignored_request == nullptr ? old_.term : ignored_request->term;
        // HashiCorp's leader reports a silent voter. If it did not, it may have been paused itself.
        const bool leader_was_running =
            trace_.system != &kHashiCorp || first_timeout == nullptr ||
            LogEventIndex::First(
                events_.Of(
                    old_.leader,
                    std::max(old_.at, first_timeout->at - 2 * election_timeout_ - uncertainty_),
                    end_event_->at - election_timeout_ / 4),
                kUnresponsive, kConnectionRefused, kConnectionClosed, kKeepsLeader) != nullptr;
        const bool long_out_of_contact =
            leader_was_running &&
            ((term != 0 && higher_term_event->term >= term + 2) ||
             (first_timeout != nullptr &&
              end_event_->at - first_timeout->at > election_timeout_ * 3 / 2 + uncertainty_));
        const bool just_elected = old_.timing != ElectionTiming::kLate && trace_.has_timestamps &&
                                  end_event_->at - old_.at < election_timeout_ / 2;
        const ChangeCause cause =
            just_elected || ((long_out_of_contact || MissedAlone(other) != nullptr) &&
                             !ManyCampaigned(other))
                ? ChangeCause::kDisrupted
                : ChangeCause::kEitherUnreachable;
        return Diagnosis{cause,
                         {first_timeout != nullptr ? first_timeout : MissedAlone(other),
                          higher_term_event, end_event_},
                         other};
    }

    // Without the old leader's log: a server that had campaigned alone for several terms rejected a
    // message of the old leader, which was therefore still leading, and the election followed.
    [[nodiscard]] RuleResult DisruptedByWriter() const {
        if (!elected() || old_.last_term == 0) return std::nullopt;
        for (const LogEvent* line :
             events_.About(old_.leader, next_.at - 3 * election_timeout_, next_.at)) {
            if (!line->Is(kRejectsStaleTerm) || line->term < old_.last_term + 2 ||
                line->term >= next_.term)
                continue;
            // Its term may otherwise be that of a leader in between.
            if (const LogEvent* const first_timeout = FirstTimeoutOf(line->server))
                return Diagnosis{ChangeCause::kDisrupted, {first_timeout, line}, line->server};
        }
        return std::nullopt;
    }

  private:
    // Returns a line from either side that shows which server brought the higher term, or null.
    [[nodiscard]] const LogEvent* SourceOfHigherTerm() const {
        if (end_event_ == nullptr || !end_event_->Is(kHigherTerm)) return nullptr;
        if (end_event_->peer != kNobody) return end_event_;
        const Micros tolerance = leeway() + election_timeout_ / 10;
        return LogEventIndex::First(
            events_.About(old_.leader, end_event_->at - tolerance, end_event_->at + tolerance),
            kRejectsStaleTerm);
    }

    // Returns whether the old leader had just ignored so many candidates besides `other` that no
    // majority was following it.
    [[nodiscard]] bool ManyCampaigned(NodeId other) const {
        std::set<NodeId> candidates{other};
        for (const LogEvent* line :
             events_.Of(old_.leader, std::max(old_.at, end_event_->at - 2 * election_timeout_),
                        end_event_->at)) {
            if (line->Is(kKeepsLeader) && line->peer != kNobody) candidates.insert(line->peer);
        }
        return candidates.size() > voters_ - majority();
    }

    // Returns an error that the old leader logged about `other` well before stepping down, or null
    // if there is none or it also logged errors about other servers.
    [[nodiscard]] const LogEvent* MissedAlone(NodeId other) const {
        const LogEvent* error = nullptr;
        // Connections time out after up to ten seconds.
        const Micros from =
            std::max(old_.at, end_event_->at - std::max(4 * election_timeout_, 11 * kSecond));
        for (const LogEvent* line : events_.Of(old_.leader, from, end_event_->at)) {
            if (line->Is(kReaches) && line->peer == other &&
                line->at < end_event_->at - election_timeout_)
                error = nullptr;
            // A server that asks for pre-votes does not raise its term while it is disconnected.
            if (line->detail == EventDetail::kPreVote && line->peer == other) return nullptr;
            if (!line->Is(kUnresponsive, kConnectionRefused)) continue;
            if (line->peer != other) return nullptr;
            if (line->at - line->repeats < end_event_->at - election_timeout_) error = line;
        }
        return error;
    }

    // The old leader's log does not say who brought the higher term. No other leader had it, since
    // the next one appeared only later. The term is older than any fault of the old leader if that
    // had only just been elected, or had ignored a candidate a whole timeout before.
    [[nodiscard]] RuleResult DisruptedByUnnamed() const {
        if (!trace_.has_timestamps || !old_.proof->Is(kWins) ||
            !trace_.Covers(old_.leader, old_.at, end_event_->at + election_timeout_ / 2) ||
            next_.at < end_event_->at + election_timeout_ / 2 + uncertainty_)
            return std::nullopt;
        if (end_event_->at - old_.at < election_timeout_ / 2)
            return Diagnosis{ChangeCause::kDisrupted, {old_.proof, end_event_}};
        const LogEvent* const ignored_request = LogEventIndex::First(
            events_.Of(old_.leader, std::max(old_.at, end_event_->at - 3 * election_timeout_),
                       end_event_->at - election_timeout_ * 3 / 2 - leeway()),
            kKeepsLeader);
        if (ignored_request == nullptr || end_event_->whole_seconds) return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {ignored_request, end_event_}};
    }

    // Without the old leader's log: a follower ignored a candidate, and went on hearing the old
    // leader. The old leader then won a term beyond the candidate's, so it had adopted that term.
    [[nodiscard]] RuleResult DisruptedBeforeFollower() const {
        if (next_.leader != old_.leader || !election_is_timed() || !trace_.has_timestamps ||
            old_.last_term == 0 || next_.term < old_.last_term + 2)
            return std::nullopt;
        const NodeId follower = next_.proof->server;
        const LogEvent* first = nullptr;  // The first and the last request that it ignored.
        const LogEvent* last = nullptr;
        for (const LogEvent* line : events_.Of(follower, old_.at, next_.at)) {
            if (line->Is(kStarts, kStalled) ||
                (line->IsConnectionError() && line->peer == old_.leader))
                first = nullptr;
            if (line->Is(kKeepsLeader) && line->detail != EventDetail::kPreVote &&
                line->peer != kNobody && line->peer != old_.leader) {
                if (first == nullptr || line->at - last->at > 4 * election_timeout_) first = line;
                if (line->peer == first->peer) last = line;
            }
            if (!line->Is(kTimesOut, kHigherTerm)) continue;
            // A silent leader would have been missed within two timeouts of its last message.
            const Micros heard_at =
                line->at - election_timeout_ * 6 / 5 - (line->whole_seconds ? kSecond : 0);
            if (first == nullptr || first->at > heard_at ||
                line->at - last->at > 3 * election_timeout_ ||
                next_.at - line->at > 3 * election_timeout_)
                return std::nullopt;
            return Diagnosis{ChangeCause::kDisrupted, {first, line}, first->peer};
        }
        return std::nullopt;
    }

    // For systems that log neither terms nor why a leader steps down. It did so as its successor
    // was elected, so it was running and in contact with a voter. Either it then could not hear the
    // winner, or a server that had been without a leader returned at that moment.
    [[nodiscard]] RuleResult DisruptedWithoutTerms() const {
        if (!election_is_timed() || !trace_.logs_step_down ||
            end_event_->detail != EventDetail::kNone || next_.leader == old_.leader ||
            !HaveKnownOffset(old_.leader, next_.proof->server) ||
            std::abs(next_.at - end_event_->at) > election_timeout_ / 4)
            return std::nullopt;
        for (const NodeId id : others_) {
            const LogEvent* first_leaderless = nullptr;
            // A transfer to a third server also gives it a leader again, but not a new candidacy.
            bool campaigns = id == next_.leader;
            for (const LogEvent* line :
                 events_.Of(id, old_.at - election_timeout_, next_.at + election_timeout_)) {
                if (line->Is(kHasNoLeader) && first_leaderless == nullptr) first_leaderless = line;
                campaigns |=
                    line->Is(kHasNoLeader) && line->at >= end_event_->at - election_timeout_ / 2;
                if (!line->Is(kSeesLeader, kWins, kStarts)) continue;
                const bool returns = !line->Is(kStarts) &&
                                     line->at >= next_.at - election_timeout_ / 4 &&
                                     (line->Is(kWins) ? id : line->peer) == next_.leader;
                if (returns && campaigns && first_leaderless != nullptr &&
                    first_leaderless->at < end_event_->at - election_timeout_ - uncertainty_)
                    return Diagnosis{ChangeCause::kDisrupted, {first_leaderless, end_event_}, id};
                first_leaderless = nullptr;
            }
        }
        if (const LogEvent* const other_group_event = WinnerReturned())
            return Diagnosis{
                ChangeCause::kDisrupted, {other_group_event, end_event_}, next_.leader};
        const LogEvent* const next_sighting = LogEventIndex::First(
            events_.Of(old_.leader, end_event_->at, end_event_->at + 15 * election_timeout_),
            kSeesLeader, kWins, kStarts, kStops);
        if (next_sighting == nullptr || next_sighting->Is(kStarts, kStops) ||
            next_sighting->at <
                std::max(end_event_->at, next_.at) + election_timeout_ / 2 + uncertainty_)
            return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {end_event_, next_sighting}, next_.leader};
    }

    // A server that was paused or partitioned reappears in all its Raft groups at once, whereas a
    // transfer concerns one group. Returns the winner's line about another group, or null.
    [[nodiscard]] const LogEvent* WinnerReturned() const {
        const Micros tolerance = election_timeout_ / 30;
        const auto events_after_end =
            events_.Of(old_.leader, end_event_->at, end_event_->at + 2 * tolerance);
        if (!next_.proof->Is(kWins) ||
            std::abs(next_.at - end_event_->at) > tolerance + leeway() / 2 ||
            LogEventIndex::First(events_after_end, kSeesLeader) == nullptr ||
            !trace_.Covers(next_.leader, next_.at - election_timeout_, next_.at))
            return nullptr;
        // Among frequent elections in other groups, a coincidence would mean nothing.
        const LogEvent* const other = LogEventIndex::First(
            events_.Of(next_.leader, next_.at - election_timeout_, next_.at + tolerance),
            kInOtherGroup);
        return other != nullptr && other->at >= next_.at - tolerance ? other : nullptr;
    }

    // A NATS leader logs a higher term only if it finds one in a follower's reply. If that was the
    // reply to its first heartbeat after the election, and it still did not hear the winner, only
    // the link between the two had failed. A leader that resumes from a pause also gets such a
    // reply, but hears the winner as soon as there is one.
    [[nodiscard]] RuleResult DeposedByVoter() const {
        constexpr Micros kHeartbeatInterval = kSecond;
        if (!election_is_timed() || next_.leader == old_.leader ||
            !HaveKnownOffset(old_.leader, next_.proof->server) ||
            end_event_->at < next_.at - leeway() / 2 ||
            end_event_->at > next_.at + kHeartbeatInterval + leeway())
            return std::nullopt;
        const Micros deadline = std::max(end_event_->at, next_.at) + election_timeout_ / 10;
        if (!trace_.Covers(old_.leader, end_event_->at, deadline) ||
            LogEventIndex::First(events_.Of(old_.leader, end_event_->at, deadline), kSeesLeader) !=
                nullptr)
            return std::nullopt;
        const auto shows_fault = [](const LogEvent* line) {
            return line->Is(kStalled) ||
                   (line->Is(kInOtherGroup) && line->detail != EventDetail::kWon);
        };
        if (std::ranges::any_of(events_.Of(old_.leader, end_event_->at - election_timeout_,
                                           end_event_->at - election_timeout_ / 20),
                                shows_fault))
            return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {end_event_}, next_.leader};
    }

    // For systems without leader stickiness: only the link between the old and new leader failed.
    [[nodiscard]] RuleResult DisruptedAcrossOneLink() const {
        if (!election_is_timed() || end_event_->at > next_.at + election_timeout_ / 4)
            return std::nullopt;
        const LogEvent* missed = nullptr;
        for (const LogEvent* line :
             events_.Of(old_.leader, next_.at - election_timeout_, end_event_->at)) {
            if (line->Is(kUnresponsive) && line->peer != next_.leader) return std::nullopt;
            if (line->Is(kUnresponsive) && line->at < end_event_->at - election_timeout_ / 20)
                missed = line;
        }
        if (missed == nullptr) return std::nullopt;
        return Diagnosis{
            ChangeCause::kDisrupted, {missed, EarliestTimeout(), end_event_}, next_.leader};
    }
};

}  // namespace

RuleResult DiagnoseDisruption(const ChangeFacts& facts) {
    return DisruptionRules(facts).Disrupted();
}

RuleResult DiagnoseDisruptionByWriter(const ChangeFacts& facts) {
    return DisruptionRules(facts).DisruptedByWriter();
}

}  // namespace raft::log_analysis
