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
        if (end_ == nullptr) return std::nullopt;
        const Micros grain = end_->whole_seconds ? kSecond : 0;
        const LogEvent* stall = SlowWrite();
        const Micros from =
            std::min(LostAt().value_or(lost_leadership_at_), end_->at - 2 * timeout_);
        for (const LogEvent* line :
             lines_.Of(old_.leader, std::max(from, old_.at), end_->at + timeout_ / 2 + grain)) {
            // etcd logs the delay beyond two heartbeat intervals, measured from the last heartbeat
            // that it sent, even if that was in an earlier term.
            const bool began_as_leader = old_.timing == ElectionTiming::kLate ||
                                         !trace_.has_timestamps ||
                                         line->at - line->length >= old_.at - grain;
            if (stall == nullptr && line->Is(kStalled) && line->length >= timeout_ * 7 / 10 &&
                began_as_leader)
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
        const auto lost = LostAt();
        const int within = trace_.system->notice_delay_percent;
        if (!lost || end_ == nullptr || end_->Is(kStarts) || within == 0) return std::nullopt;
        if (!trace_.known_program || !trace_.logs_step_down ||
            end_->detail == EventDetail::kUnlogged ||
            !trace_.Covers(old_.leader, *lost - timeout_, end_->at))
            return std::nullopt;
        const Micros delay = timeout_ * within / 100;
        const Micros due =
            *lost + uncertainty_ +
            (trace_.timeout_logged ? delay : std::max(2 * delay, trace_.system->notice_delay_min));
        const auto own = lines_.Of(old_.leader, *lost - timeout_ / 2, end_->at);
        if (own.empty() || own[0]->at <= due || lines_.Before(*own[0]) == nullptr)
            return std::nullopt;
        if (own[0]->repeats > 0 || end_->at - own[0]->at > 2 * timeout_) return std::nullopt;
        return Diagnosis{ChangeCause::kFellSilent,
                         {lines_.Before(*own[0]), own[0], EarliestTimeout()},
                         {},
                         UnheardSince(),
                         own[0]->at};
    }

    // At the moment when it learned of its successor, it found that the successor had closed their
    // connection. A running server would have reported the silence for which its peer gave it up.
    [[nodiscard]] RuleResult WasGivenUp() const {
        if (end_ == nullptr || !end_->Is(kSeesLeader, kNoQuorum) || end_->whole_seconds ||
            trace_.system != &kOvsdb ||
            !trace_.Covers(old_.leader, std::max(old_.at, end_->at - 5 * timeout_), end_->at))
            return std::nullopt;
        const Micros near = timeout_ / 20;
        const LogEvent* const learned =
            LogEventIndex::First(lines_.Of(old_.leader, end_->at, end_->at + near), kSeesLeader);
        if (learned == nullptr) return std::nullopt;
        const LogEvent* closed = nullptr;
        for (const LogEvent* line :
             lines_.Of(old_.leader, std::max(old_.at, end_->at - 5 * timeout_), end_->at + near)) {
            if (line->Is(kUnresponsive) ||
                (line->IsConnectionError() && line->at < end_->at - near))
                return std::nullopt;
            if (line->Is(kConnectionClosed) && line->peer == learned->peer) closed = line;
        }
        if (closed == nullptr || (timed() && next_.at > end_->at - timeout_ / 2))
            return std::nullopt;
        const Micros since =
            timed() ? std::min(UnheardSince(), end_->at - timeout_) : end_->at - timeout_;
        return Diagnosis{ChangeCause::kFellSilent,
                         {end_, learned, closed},
                         {},
                         std::max(since, old_.at),
                         end_->at};
    }

  private:
    // A slow write is logged when it ends, which may be long after the election that it caused.
    [[nodiscard]] const LogEvent* SlowWrite() const {
        constexpr Micros kLongestWrite = 600 * kSecond;
        if (!trace_.system->disk_blocks_heartbeats || !LedUntilEnd()) return nullptr;
        const Micros grain = end_->whole_seconds ? kSecond : 0;
        const Micros ended = std::min(lost_leadership_at_ + leeway(), end_->at + grain);
        const auto own = lines_.Of(old_.leader);
        auto line = std::ranges::lower_bound(own, std::max(ended - 3 * timeout_ - grain, old_.at),
                                             {}, &LogEvent::at);
        for (int left = 2000; line != own.end() && left > 0; ++line, --left) {
            const LogEvent& one = **line;
            if (one.Is(kStarts) || one.at > ended + kLongestWrite) break;
            if (!one.Is(kSlowDisk) || one.length < timeout_ * 7 / 10) continue;
            if (!trace_.has_timestamps) return &one < end_ ? &one : nullptr;
            // Later writes are those of a follower.
            return one.at - one.length <= ended - timeout_ / 2 ? &one : nullptr;
        }
        return nullptr;
    }

    // The old leader's log shows a stall, but not its duration.
    [[nodiscard]] RuleResult StalledForLong() const {
        const LogEvent* const stall = lines_.Before(*end_);
        if (stall == nullptr || !stall->Is(kStalled) || stall->length != 0) return std::nullopt;
        if (trace_[old_.leader].shares_file) return std::nullopt;
        Micros since = follower_timeouts_.empty() ? end_->at : follower_timeouts_[0]->at - timeout_;
        if (timed()) since = std::min(since, next_.at + uncertainty_ - timeout_);
        since = std::max(since, old_.at);
        return Diagnosis{ChangeCause::kFellSilent,
                         {lines_.Before(*stall), stall, EarliestTimeout()},
                         {},
                         std::min(since, end_->at - timeout_ * 3 / 2),
                         end_->at};
    }
};

}  // namespace

RuleResult DiagnoseStall(const ChangeFacts& facts) {
    const StallRules rules(facts);
    if (auto reason = rules.Stalled()) return reason;
    if (auto reason = rules.FellSilent()) return reason;
    return rules.WasGivenUp();
}

}  // namespace raft::log_analysis
