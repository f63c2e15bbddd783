// Rules for a leader that was paused, or waited for its disk.
#include <algorithm>

#include "raft/log_analysis/causes/change_facts.h"
#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

class StallRules : ChangeFacts {
  public:
    explicit StallRules(const ChangeFacts& facts) : ChangeFacts(facts) {}

    [[nodiscard]] RuleResult Stalled() const {
        if (end_event_ == nullptr) return std::nullopt;
        const Micros resolution = end_event_->whole_seconds ? kSecond : 0;
        const LogEvent* stall = SlowWrite();
        const Micros from = std::min(MajorityLostAt().value_or(lost_leadership_at_),
                                     end_event_->at - 2 * election_timeout_);
        for (const LogEvent* line :
             events_.Of(old_.leader, std::max(from, old_.at),
                        end_event_->at + election_timeout_ / 2 + resolution)) {
            // etcd logs the delay beyond two heartbeat intervals, measured from the last heartbeat
            // that it sent, even if that was in an earlier term.
            const bool began_as_leader = old_.timing == ElectionTiming::kLate ||
                                         !trace_.has_timestamps ||
                                         line->at - line->length >= old_.at - resolution;
            if (stall == nullptr && line->Is(kStalled) &&
                line->length >= election_timeout_ * 7 / 10 && began_as_leader)
                stall = line;
        }
        if (stall == nullptr) return StalledForLong();
        return Diagnosis{stall->Is(kSlowDisk) ? ChangeCause::kStalledOnDisk : ChangeCause::kStalled,
                         {stall, EarliestTimeout()},
                         {},
                         stall->at - (trace_.has_timestamps ? stall->length : 0),
                         stall->at,
                         stall->length};
    }

    // A running but partitioned leader logs errors promptly. This one did not, and then continued
    // without a restart, so it was paused.
    [[nodiscard]] RuleResult FellSilent() const {
        const auto lost_at = MajorityLostAt();
        const int delay_percent = trace_.system->notice_delay_percent;
        if (!lost_at || end_event_ == nullptr || end_event_->Is(kStarts) || delay_percent == 0)
            return std::nullopt;
        if (!trace_.known_program || !trace_.logs_step_down ||
            end_event_->detail == EventDetail::kUnlogged ||
            !trace_.Covers(old_.leader, *lost_at - election_timeout_, end_event_->at))
            return std::nullopt;
        const Micros delay = election_timeout_ * delay_percent / 100;
        const Micros due =
            *lost_at + uncertainty_ +
            (trace_.timeout_logged ? delay : std::max(2 * delay, trace_.system->notice_delay_min));
        const auto own_events =
            events_.Of(old_.leader, *lost_at - election_timeout_ / 2, end_event_->at);
        if (own_events.empty() || own_events[0]->at <= due ||
            events_.Before(*own_events[0]) == nullptr)
            return std::nullopt;
        if (own_events[0]->repeats > 0 ||
            end_event_->at - own_events[0]->at > 2 * election_timeout_)
            return std::nullopt;
        return Diagnosis{ChangeCause::kFellSilent,
                         {events_.Before(*own_events[0]), own_events[0], EarliestTimeout()},
                         {},
                         UnheardSince(),
                         own_events[0]->at};
    }

    // At the moment when it learned of its successor, it found that the successor had closed their
    // connection. A running server would have reported the silence for which its peer gave it up.
    [[nodiscard]] RuleResult WasGivenUp() const {
        if (end_event_ == nullptr || !end_event_->Is(kSeesLeader, kNoQuorum) ||
            end_event_->whole_seconds || trace_.system != &kOvsdb ||
            !trace_.Covers(old_.leader, std::max(old_.at, end_event_->at - 5 * election_timeout_),
                           end_event_->at))
            return std::nullopt;
        const Micros tolerance = election_timeout_ / 20;
        const LogEvent* const learned = LogEventIndex::First(
            events_.Of(old_.leader, end_event_->at, end_event_->at + tolerance), kSeesLeader);
        if (learned == nullptr) return std::nullopt;
        const LogEvent* closed = nullptr;
        for (const LogEvent* line :
             events_.Of(old_.leader, std::max(old_.at, end_event_->at - 5 * election_timeout_),
                        end_event_->at + tolerance)) {
            if (line->Is(kUnresponsive) ||
                (line->IsConnectionError() && line->at < end_event_->at - tolerance))
                return std::nullopt;
            if (line->Is(kConnectionClosed) && line->peer == learned->peer) closed = line;
        }
        if (closed == nullptr ||
            (election_is_timed() && next_.at > end_event_->at - election_timeout_ / 2))
            return std::nullopt;
        const Micros since = election_is_timed()
                                 ? std::min(UnheardSince(), end_event_->at - election_timeout_)
                                 : end_event_->at - election_timeout_;
        return Diagnosis{ChangeCause::kFellSilent,
                         {end_event_, learned, closed},
                         {},
                         std::max(since, old_.at),
                         end_event_->at};
    }

  private:
    // A slow write is logged when it ends, which may be long after the election that it caused.
    [[nodiscard]] const LogEvent* SlowWrite() const {
        constexpr Micros kLongestWrite = 600 * kSecond;
        if (!trace_.system->disk_blocks_heartbeats || !LedUntilEnd()) return nullptr;
        const Micros resolution = end_event_->whole_seconds ? kSecond : 0;
        const Micros ended = std::min(lost_leadership_at_ + leeway(), end_event_->at + resolution);
        const auto own_events = events_.Of(old_.leader);
        auto line = std::ranges::lower_bound(
            own_events, std::max(ended - 3 * election_timeout_ - resolution, old_.at), {},
            &LogEvent::at);
        for (int left = 2000; line != own_events.end() && left > 0; ++line, --left) {
            const LogEvent& event = **line;
            if (event.Is(kStarts) || event.at > ended + kLongestWrite) break;
            if (!event.Is(kSlowDisk) || event.length < election_timeout_ * 7 / 10) continue;
            if (!trace_.has_timestamps) return &event < end_event_ ? &event : nullptr;
            // Later writes are those of a follower.
            return event.at - event.length <= ended - election_timeout_ / 2 ? &event : nullptr;
        }
        return nullptr;
    }

    // The old leader's log shows a stall, but not its duration.
    [[nodiscard]] RuleResult StalledForLong() const {
        const LogEvent* const stall = events_.Before(*end_event_);
        if (stall == nullptr || !stall->Is(kStalled) || stall->length != 0) return std::nullopt;
        if (trace_[old_.leader].shares_file) return std::nullopt;
        Micros since = follower_timeouts_.empty() ? end_event_->at
                                                  : follower_timeouts_[0]->at - election_timeout_;
        if (election_is_timed())
            since = std::min(since, next_.at + uncertainty_ - election_timeout_);
        since = std::max(since, old_.at);
        return Diagnosis{ChangeCause::kFellSilent,
                         {events_.Before(*stall), stall, EarliestTimeout()},
                         {},
                         std::min(since, end_event_->at - election_timeout_ * 3 / 2),
                         end_event_->at};
    }
};

}  // namespace

RuleResult DiagnoseStall(const ChangeFacts& facts) {
    const StallRules rules(facts);
    if (auto diagnosis = rules.Stalled()) return diagnosis;
    if (auto diagnosis = rules.FellSilent()) return diagnosis;
    return rules.WasGivenUp();
}

}  // namespace raft::log_analysis
