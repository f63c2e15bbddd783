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
        if (end_ == nullptr) {
            const RuleResult by_writer =
                Abandoned() == nullptr ? DisruptedByWriter() : std::nullopt;
            return by_writer ? by_writer : DisruptedBeforeFollower();
        }
        if (end_->Is(kHasNoLeader)) return DisruptedWithoutTerms();
        if (end_->Is(kHigherTerm) && trace_.system == &kNats) return DeposedByVoter();
        if (!end_->Is(kHigherTerm) || Abandoned() != nullptr || !LedUntilEnd()) return std::nullopt;
        if (end_->detail == EventDetail::kFromLeader) return std::nullopt;
        if (!trace_.system->sticky_leader) return DisruptedAcrossOneLink();
        const LogEvent* const messenger = BringerOfHigherTerm();
        if (elected() && next_.at + uncertainty_ < end_->at) return std::nullopt;
        if (messenger == nullptr) return DisruptedByUnnamed();
        const NodeId other = messenger == end_ ? end_->peer : messenger->server;
        const bool news = elected() && (messenger->term == 0 || messenger->term == next_.term) &&
                          next_.at < end_->at + leeway() + timeout_ / 10;
        if (other == kNobody || news) return std::nullopt;
        const LogEvent* const alarm = FirstTimeoutOf(other);
        const LogEvent* const kept = LogEventIndex::First(
            lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at), kKeepsLeader);
        const Term term = old_.term != 0 || kept == nullptr ? old_.term : kept->term;
        // HashiCorp's leader reports a silent voter. If it did not, it may have been paused itself.
        const bool ran =
            trace_.system != &kHashiCorp || alarm == nullptr ||
            LogEventIndex::First(
                lines_.Of(old_.leader, std::max(old_.at, alarm->at - 2 * timeout_ - uncertainty_),
                          end_->at - timeout_ / 4),
                kUnresponsive, kConnectionRefused, kConnectionClosed, kKeepsLeader) != nullptr;
        const bool for_long =
            ran && ((term != 0 && messenger->term >= term + 2) ||
                    (alarm != nullptr && end_->at - alarm->at > timeout_ * 3 / 2 + uncertainty_));
        const bool from_before = old_.timing != ElectionTiming::kLate && trace_.has_timestamps &&
                                 end_->at - old_.at < timeout_ / 2;
        const ChangeCause cause =
            from_before || ((for_long || MissedAlone(other) != nullptr) && !ManyCampaigned(other))
                ? ChangeCause::kDisrupted
                : ChangeCause::kEitherUnreachable;
        return Diagnosis{
            cause, {alarm != nullptr ? alarm : MissedAlone(other), messenger, end_}, other};
    }

    // Without the old leader's log: a server that had campaigned alone for several terms rejected a
    // message of the old leader, which was therefore still leading, and the election followed.
    [[nodiscard]] RuleResult DisruptedByWriter() const {
        if (!elected() || old_.last_term == 0) return std::nullopt;
        for (const LogEvent* line : lines_.About(old_.leader, next_.at - 3 * timeout_, next_.at)) {
            if (!line->Is(kRejectsStaleTerm) || line->term < old_.last_term + 2 ||
                line->term >= next_.term)
                continue;
            // Its term may otherwise be that of a leader in between.
            if (const LogEvent* const alarm = FirstTimeoutOf(line->server))
                return Diagnosis{ChangeCause::kDisrupted, {alarm, line}, line->server};
        }
        return std::nullopt;
    }

  private:
    // Returns a line from either side that shows which server brought the higher term, or null.
    [[nodiscard]] const LogEvent* BringerOfHigherTerm() const {
        if (end_ == nullptr || !end_->Is(kHigherTerm)) return nullptr;
        if (end_->peer != kNobody) return end_;
        const Micros near = leeway() + timeout_ / 10;
        return LogEventIndex::First(lines_.About(old_.leader, end_->at - near, end_->at + near),
                                    kRejectsStaleTerm);
    }

    // Returns whether the old leader had just ignored so many candidates besides `other` that no
    // majority was following it.
    [[nodiscard]] bool ManyCampaigned(NodeId other) const {
        std::set<NodeId> candidates{other};
        for (const LogEvent* line :
             lines_.Of(old_.leader, std::max(old_.at, end_->at - 2 * timeout_), end_->at)) {
            if (line->Is(kKeepsLeader) && line->peer != kNobody) candidates.insert(line->peer);
        }
        return candidates.size() > voters_ - majority();
    }

    // Returns an error that the old leader logged about `other` well before stepping down, or null
    // if there is none or it also logged errors about other servers.
    [[nodiscard]] const LogEvent* MissedAlone(NodeId other) const {
        const LogEvent* complaint = nullptr;
        // Connections time out after up to ten seconds.
        const Micros from = std::max(old_.at, end_->at - std::max(4 * timeout_, 11 * kSecond));
        for (const LogEvent* line : lines_.Of(old_.leader, from, end_->at)) {
            if (line->Is(kReaches) && line->peer == other && line->at < end_->at - timeout_)
                complaint = nullptr;
            // A server that asks for pre-votes does not raise its term while it is disconnected.
            if (line->detail == EventDetail::kPreVote && line->peer == other) return nullptr;
            if (!line->Is(kUnresponsive, kConnectionRefused)) continue;
            if (line->peer != other) return nullptr;
            if (line->at - line->repeats < end_->at - timeout_) complaint = line;
        }
        return complaint;
    }

    // The old leader's log does not say who brought the higher term. No other leader had it, since
    // the next one appeared only later. The term is older than any fault of the old leader if that
    // had only just been elected, or had ignored a candidate a whole timeout before.
    [[nodiscard]] RuleResult DisruptedByUnnamed() const {
        if (!trace_.has_timestamps || !old_.proof->Is(kWins) ||
            !trace_.Covers(old_.leader, old_.at, end_->at + timeout_ / 2) ||
            next_.at < end_->at + timeout_ / 2 + uncertainty_)
            return std::nullopt;
        if (end_->at - old_.at < timeout_ / 2)
            return Diagnosis{ChangeCause::kDisrupted, {old_.proof, end_}};
        const LogEvent* const kept =
            LogEventIndex::First(lines_.Of(old_.leader, std::max(old_.at, end_->at - 3 * timeout_),
                                           end_->at - timeout_ * 3 / 2 - leeway()),
                                 kKeepsLeader);
        if (kept == nullptr || end_->whole_seconds) return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {kept, end_}};
    }

    // Without the old leader's log: a follower ignored a candidate, and went on hearing the old
    // leader. The old leader then won a term beyond the candidate's, so it had adopted that term.
    [[nodiscard]] RuleResult DisruptedBeforeFollower() const {
        if (next_.leader != old_.leader || !timed() || !trace_.has_timestamps ||
            old_.last_term == 0 || next_.term < old_.last_term + 2)
            return std::nullopt;
        const NodeId follower = next_.proof->server;
        const LogEvent* first = nullptr;  // The first and the last request that it ignored.
        const LogEvent* last = nullptr;
        for (const LogEvent* line : lines_.Of(follower, old_.at, next_.at)) {
            if (line->Is(kStarts, kStalled) ||
                (line->IsConnectionError() && line->peer == old_.leader))
                first = nullptr;
            if (line->Is(kKeepsLeader) && line->detail != EventDetail::kPreVote &&
                line->peer != kNobody && line->peer != old_.leader) {
                if (first == nullptr || line->at - last->at > 4 * timeout_) first = line;
                if (line->peer == first->peer) last = line;
            }
            if (!line->Is(kTimesOut, kHigherTerm)) continue;
            // A silent leader would have been missed within two timeouts of its last message.
            const Micros heard = line->at - timeout_ * 6 / 5 - (line->whole_seconds ? kSecond : 0);
            if (first == nullptr || first->at > heard || line->at - last->at > 3 * timeout_ ||
                next_.at - line->at > 3 * timeout_)
                return std::nullopt;
            return Diagnosis{ChangeCause::kDisrupted, {first, line}, first->peer};
        }
        return std::nullopt;
    }

    // For systems that log neither terms nor why a leader steps down. It did so as its successor
    // was elected, so it was running and in contact with a voter. Either it then could not hear the
    // winner, or a server that had been without a leader returned at that moment.
    [[nodiscard]] RuleResult DisruptedWithoutTerms() const {
        if (!timed() || !trace_.logs_step_down || end_->detail != EventDetail::kNone ||
            next_.leader == old_.leader || !HaveKnownOffset(old_.leader, next_.proof->server) ||
            std::abs(next_.at - end_->at) > timeout_ / 4)
            return std::nullopt;
        for (const NodeId id : others_) {
            const LogEvent* alone = nullptr;
            // A transfer to a third server also gives it a leader again, but not a new candidacy.
            bool campaigns = id == next_.leader;
            for (const LogEvent* line : lines_.Of(id, old_.at - timeout_, next_.at + timeout_)) {
                if (line->Is(kHasNoLeader) && alone == nullptr) alone = line;
                campaigns |= line->Is(kHasNoLeader) && line->at >= end_->at - timeout_ / 2;
                if (!line->Is(kSeesLeader, kWins, kStarts)) continue;
                const bool returns = !line->Is(kStarts) && line->at >= next_.at - timeout_ / 4 &&
                                     (line->Is(kWins) ? id : line->peer) == next_.leader;
                if (returns && campaigns && alone != nullptr &&
                    alone->at < end_->at - timeout_ - uncertainty_)
                    return Diagnosis{ChangeCause::kDisrupted, {alone, end_}, id};
                alone = nullptr;
            }
        }
        if (const LogEvent* const burst = WinnerReturned())
            return Diagnosis{ChangeCause::kDisrupted, {burst, end_}, next_.leader};
        const LogEvent* const back =
            LogEventIndex::First(lines_.Of(old_.leader, end_->at, end_->at + 15 * timeout_),
                                 kSeesLeader, kWins, kStarts, kStops);
        if (back == nullptr || back->Is(kStarts, kStops) ||
            back->at < std::max(end_->at, next_.at) + timeout_ / 2 + uncertainty_)
            return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {end_, back}, next_.leader};
    }

    // A server that was paused or partitioned reappears in all its Raft groups at once, whereas a
    // transfer concerns one group. Returns the winner's line about another group, or null.
    [[nodiscard]] const LogEvent* WinnerReturned() const {
        const Micros near = timeout_ / 30;
        const auto named = lines_.Of(old_.leader, end_->at, end_->at + 2 * near);
        if (!next_.proof->Is(kWins) || std::abs(next_.at - end_->at) > near + leeway() / 2 ||
            LogEventIndex::First(named, kSeesLeader) == nullptr ||
            !trace_.Covers(next_.leader, next_.at - timeout_, next_.at))
            return nullptr;
        // Among frequent elections in other groups, a coincidence would mean nothing.
        const LogEvent* const other = LogEventIndex::First(
            lines_.Of(next_.leader, next_.at - timeout_, next_.at + near), kInOtherGroup);
        return other != nullptr && other->at >= next_.at - near ? other : nullptr;
    }

    // A NATS leader logs a higher term only if it finds one in a follower's reply. If that was the
    // reply to its first heartbeat after the election, and it still did not hear the winner, only
    // the link between the two had failed. A leader that resumes from a pause also gets such a
    // reply, but hears the winner as soon as there is one.
    [[nodiscard]] RuleResult DeposedByVoter() const {
        constexpr Micros kHeartbeatInterval = kSecond;
        if (!timed() || next_.leader == old_.leader ||
            !HaveKnownOffset(old_.leader, next_.proof->server) ||
            end_->at < next_.at - leeway() / 2 ||
            end_->at > next_.at + kHeartbeatInterval + leeway())
            return std::nullopt;
        const Micros soon = std::max(end_->at, next_.at) + timeout_ / 10;
        if (!trace_.Covers(old_.leader, end_->at, soon) ||
            LogEventIndex::First(lines_.Of(old_.leader, end_->at, soon), kSeesLeader) != nullptr)
            return std::nullopt;
        const auto troubled = [](const LogEvent* line) {
            return line->Is(kStalled) ||
                   (line->Is(kInOtherGroup) && line->detail != EventDetail::kWon);
        };
        if (std::ranges::any_of(
                lines_.Of(old_.leader, end_->at - timeout_, end_->at - timeout_ / 20), troubled))
            return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {end_}, next_.leader};
    }

    // For systems without leader stickiness: only the link between the old and new leader failed.
    [[nodiscard]] RuleResult DisruptedAcrossOneLink() const {
        if (!timed() || end_->at > next_.at + timeout_ / 4) return std::nullopt;
        const LogEvent* missed = nullptr;
        for (const LogEvent* line : lines_.Of(old_.leader, next_.at - timeout_, end_->at)) {
            if (line->Is(kUnresponsive) && line->peer != next_.leader) return std::nullopt;
            if (line->Is(kUnresponsive) && line->at < end_->at - timeout_ / 20) missed = line;
        }
        if (missed == nullptr) return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {missed, EarliestTimeout(), end_}, next_.leader};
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
