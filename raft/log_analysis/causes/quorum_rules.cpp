// Rules for a leader that was running, but out of contact with a majority.
#include <algorithm>
#include <cstdlib>
#include <set>

#include "raft/log_analysis/causes/change_facts.h"
#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

class QuorumRules : ChangeFacts {
  public:
    explicit QuorumRules(const ChangeFacts& facts) : ChangeFacts(facts) {}

    [[nodiscard]] RuleResult HeardNoMajority() const {
        if (end_ == nullptr || end_->Is(kStarts, kStops)) return std::nullopt;
        Diagnosis others{ChangeCause::kOthersDown, {end_}};
        std::size_t running = 0;
        for (const NodeId id : others_) {
            // A downtime may show only after a step-down, but takes time to cause an election.
            const Micros by = end_->Is(kNoQuorum) ? lost_leadership_at_ + leeway()
                                                  : lost_leadership_at_ - timeout_ / 2;
            const Incident* const down =
                DownWithin(id, std::max(lost_leadership_at_ - 2 * timeout_, old_.at), by);
            // A refusal from before its election says nothing about the end of its term.
            if (down != nullptr && down->until.value_or(old_.at) >= old_.at &&
                IsComparable(*down->evidence[0]) && !MayBeListedTwice(id))
                others.evidence.push_back(down->evidence[0]);
            const auto own = lines_.Of(id, lost_leadership_at_ - 2 * timeout_ - uncertainty_,
                                       std::min(next_.at, lost_leadership_at_ + 3 * timeout_) +
                                           uncertainty_ + timeout_ / 10);
            const auto runs = [](const LogEvent* line) {
                return line->Is(kTimesOut, kVotes, kKeepsLeader) ||
                       (line->Is(kSeesLeader) && line->term != 0);
            };
            if (down == nullptr && std::ranges::any_of(own, runs) &&
                LogEventIndex::First(own, kStarts) == nullptr && MayBeMissedVoter(id))
                ++running;
        }
        const std::size_t gone = others.evidence.size() - 1;
        // Without the line itself, the old leader's log must show how its leadership ended.
        const bool witnessed = end_->Is(kNoQuorum) || trace_.Covers(old_.leader, old_.at, end_->at);
        if (auto reason = end_->Is(kNoQuorum) ? NewMember() : std::nullopt) return reason;
        if (gone > voters_ - majority() && witnessed) return others;
        if (!end_->Is(kNoQuorum)) return std::nullopt;
        const LogEvent* const before = lines_.Before(*end_);
        if (before != nullptr && before->Is(kStalled) && before->length == 0) return std::nullopt;
        // A paused leader also loses its quorum on resuming, so require that it noticed on time.
        const Micros due = timeout_ * trace_.system->notice_delay_percent / 100;
        const Micros unsure = trace_[old_.leader].shares_file ? uncertainty_ : 0;
        const bool late =
            trace_.has_timestamps && end_->at + unsure > LostAt().value_or(end_->at) + due;
        const bool on_time = before != nullptr && before->Is(kUnresponsive) && before->length > 0;
        if (late && !on_time && SignOfLife() == nullptr) return std::nullopt;
        // The others elected a leader before it was in contact again.
        const bool without_it = timed() && next_.leader != old_.leader && gone == 0 &&
                                ReconnectedAt().value_or(next_.at) > next_.at + uncertainty_ &&
                                next_.at - lost_leadership_at_ < 4 * timeout_;
        const bool saw_closes =
            LogEventIndex::First(lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at),
                                 kConnectionClosed, kConnectionRefused) != nullptr;
        const bool others_ran =
            (running >= majority() || (without_it && !saw_closes)) && ShowsPartition();
        // A leader that resumes finds its timer expired and its successor's messages together.
        const bool resumes =
            !on_time && !timed() && trace_.has_timestamps && !end_->whole_seconds &&
            LogEventIndex::First(lines_.Of(old_.leader, end_->at, end_->at + timeout_ / 20),
                                 kSeesLeader) != nullptr;
        const bool may_have_stalled = (!DiskIsRuledOut() && !saw_closes) || resumes ||
                                      (end_->detail == EventDetail::kMayBeLate && !LostAt());
        const ChangeCause cause = may_have_stalled ? ChangeCause::kQuorumOrStall
                                  : others_ran     ? ChangeCause::kCutOff
                                                   : ChangeCause::kNoMajority;
        return Diagnosis{cause, {end_, EarliestTimeout()}, {}, UnheardSince(), ReconnectedAt()};
    }

    // A partition: the old leader was running meanwhile, or it learned of the election immediately
    // although its own messages were lost (a one-way partition).
    [[nodiscard]] RuleResult RanUnheard() const {
        if (end_ == nullptr || follower_timeouts_.empty() || !timed() ||
            !trace_.system->sticky_leader)
            return std::nullopt;
        if (end_->Is(kStarts, kStops) || !DiskIsRuledOut() || !LedUntilEnd()) return std::nullopt;
        const Micros soon = timeout_ / 10;
        const bool one_way =
            uncertainty_ <= 2 * soon && next_.at - follower_timeouts_.back()->at < soon &&
            std::abs(end_->at - next_.at) < soon &&
            LogEventIndex::First(lines_.Of(old_.leader, end_->at - soon, end_->at), kKeepsLeader) !=
                nullptr;
        if (!one_way && SignOfLife() == nullptr) return std::nullopt;
        return Diagnosis{ChangeCause::kCutOff,
                         {EarliestTimeout(), SignOfLife(), end_},
                         {},
                         UnheardSince(),
                         ReconnectedAt()};
    }

    // For systems that do not log why a leader steps down. It did so after its successor's
    // election, and still heard of no leader for a while: it was running, but unreachable.
    [[nodiscard]] RuleResult SteppedDownAlone() const {
        if (end_ == nullptr || !end_->Is(kHasNoLeader) || !timed()) return std::nullopt;
        const Micros alone_until = end_->at + timeout_;
        if (next_.at + uncertainty_ + timeout_ / 4 > end_->at ||
            ReconnectedAt().value_or(alone_until) < alone_until ||
            !trace_.Covers(old_.leader, next_.at, alone_until))
            return std::nullopt;
        return Diagnosis{ChangeCause::kCutOff,
                         {end_},
                         {},
                         std::max(next_.at - timeout_, old_.at),
                         ReconnectedAt()};
    }

    // It ran after its successor's election, and yet learned of that only later. A paused leader
    // finds the successor's messages as soon as it resumes, unless its connections have timed out.
    [[nodiscard]] RuleResult RanUnaware() const {
        if (end_ == nullptr || end_->Is(kStarts, kStops) || !timed() || !trace_.has_timestamps ||
            next_.leader == old_.leader || !HaveKnownOffset(old_.leader, next_.proof->server) ||
            !trace_.logs_step_down || !trace_.Covers(old_.leader, next_.at - timeout_, end_->at) ||
            !DiskIsRuledOut())
            return std::nullopt;
        const auto around = lines_.Of(old_.leader, next_.at - 4 * timeout_, end_->at + timeout_);
        if (LogEventIndex::First(around, kStalled, kSlowDisk) != nullptr) return std::nullopt;
        std::set<NodeId> missed;
        for (const LogEvent* line :
             lines_.Of(old_.leader, next_.at + timeout_ / 3 + uncertainty_,
                       std::min(end_->at - timeout_ / 3, next_.at + 6 * timeout_))) {
            if (line->Is(kUnresponsive) && line->peer != kNobody) missed.insert(line->peer);
            // Without leader stickiness, one failed link is enough for an election.
            const std::size_t needed = trace_.system->sticky_leader ? 1 : voters_ - majority() + 1;
            const bool alone = line->Is(kInOtherGroup) && line->detail != EventDetail::kWon;
            if (alone || missed.size() >= needed)
                return Diagnosis{
                    ChangeCause::kCutOff, {line, end_}, {}, UnheardSince(), ReconnectedAt()};
        }
        return std::nullopt;
    }

  private:
    // Returns whether the old leader's log rules out that it was waiting for its disk.
    [[nodiscard]] bool DiskIsRuledOut() const {
        constexpr Micros kReportAwaited = 12 * kSecond;
        if (!trace_.system->disk_blocks_heartbeats) return true;
        const auto own = lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at + kReportAwaited);
        // The loop that writes to the disk also drives the timers. When one of those expires, any
        // slow write is therefore over, and has been logged.
        const LogEvent* const tick =
            LogEventIndex::First(own, kSlowDisk, kStalled, kStarts, kNoQuorum, kTimesOut);
        const Micros elected_at = old_.timing == ElectionTiming::kLate ? kDistantPast : old_.at;
        if (tick != nullptr && tick->Is(kNoQuorum, kTimesOut) && tick >= end_ &&
            trace_.known_program && trace_.has_timestamps &&
            trace_.Covers(old_.leader, std::max(elected_at, end_->at - 2 * timeout_), tick->at))
            return true;
        if (LogEventIndex::First(own, kUnresponsive, kConnectionRefused) != nullptr) return true;
        return trace_.Covers(old_.leader, end_->at, end_->at + kReportAwaited) &&
               LogEventIndex::First(own, kStarts) == nullptr;
    }

    // A log that does not name its writer may be that of a server whose log seems to be missing.
    [[nodiscard]] bool MayBeListedTwice(NodeId server) const {
        return trace_[server].anonymous &&
               std::ranges::any_of(others_, [&](NodeId id) { return !trace_.HasLog(id); });
    }

    // Followers that were merely slow also time out, once their leader has stepped down. A
    // partition shows in timeouts that precede the step-down, or in a silence that outlasts it.
    [[nodiscard]] bool ShowsPartition() const {
        if (Abandoned() != nullptr && Abandoned()->at + uncertainty_ <= end_->at + timeout_ / 2)
            return true;
        const Micros back = ReconnectedAt().value_or(trace_.ends_at);
        std::set<NodeId> silent;
        for (const LogEvent* line :
             lines_.Of(old_.leader, end_->at, end_->at + 12 * kSecond + timeout_)) {
            if (line->Is(kUnresponsive) && line->length == 0 && line->peer != kNobody)
                silent.insert(line->peer);
            const bool succeeded =
                timed() && next_.leader != old_.leader && line->at > next_.at + uncertainty_;
            if (succeeded && line->at < back && line->Is(kTimesOut)) return true;
        }
        return silent.size() >= majority();
    }

    // Returns false if the old leader listed the voters that it missed, and `server` is not among
    // them.
    [[nodiscard]] bool MayBeMissedVoter(NodeId server) const {
        bool listed = false;
        for (const LogEvent* line : lines_.Of(old_.leader, end_->at - 3 * timeout_, end_->at)) {
            if (!line->Is(kUnresponsive) || line->length == 0) continue;
            if (line->peer == server) return true;
            listed = true;
        }
        return !listed;
    }

    // A voter counts from the moment it is added, even if it has not started.
    [[nodiscard]] RuleResult NewMember() const {
        const LogEvent* added = nullptr;
        for (const LogEvent* line : lines_.Of(old_.leader, end_->at - 3 * timeout_, end_->at)) {
            if (line->Is(kAdds) && line->detail == EventDetail::kNone && line->peer != old_.leader)
                added = line;
            if (added != nullptr && line->Is(kReaches) && line->peer == added->peer)
                added = nullptr;
        }
        if (added == nullptr || added->peer == kNobody) return std::nullopt;
        return Diagnosis{.cause = ChangeCause::kNewMember,
                         .evidence = {added, end_},
                         .other = added->peer,
                         .length = trace_.has_timestamps ? end_->at - added->at : 0};
    }

    // Returns a line showing that the old leader ran while the followers timed out, or null.
    [[nodiscard]] const LogEvent* SignOfLife() const {
        const auto lost = LostAt();
        if (!lost || end_ == nullptr || !trace_.has_timestamps) return nullptr;
        const Micros until = std::min(end_->at - timeout_ / 3, *lost + timeout_ / 2 - uncertainty_);
        return LogEventIndex::First(
            lines_.Of(old_.leader, *lost - timeout_ / 2 + uncertainty_, until), kUnresponsive,
            kKeepsLeader);
    }
};

}  // namespace

RuleResult DiagnoseLostQuorum(const ChangeFacts& facts) {
    return QuorumRules(facts).HeardNoMajority();
}

RuleResult DiagnosePartition(const ChangeFacts& facts) {
    const QuorumRules rules(facts);
    if (auto reason = rules.RanUnheard()) return reason;
    if (auto reason = rules.SteppedDownAlone()) return reason;
    return rules.RanUnaware();
}

}  // namespace raft::log_analysis
