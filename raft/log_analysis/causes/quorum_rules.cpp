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
        if (end_event_ == nullptr || end_event_->Is(kStarts, kStops)) return std::nullopt;
        Diagnosis others_down{ChangeCause::kOthersDown, {end_event_}};
        std::size_t running = 0;
        for (const NodeId id : others_) {
            // A downtime may show only after a step-down, but takes time to cause an election.
            const Micros down_by = end_event_->Is(kNoQuorum)
                                       ? lost_leadership_at_ + leeway()
                                       : lost_leadership_at_ - election_timeout_ / 2;
            const Incident* const down = DownWithin(
                id, std::max(lost_leadership_at_ - 2 * election_timeout_, old_.at), down_by);
            // A refusal from before its election says nothing about the end of its term.
            if (down != nullptr && down->until.value_or(old_.at) >= old_.at &&
                IsComparable(*down->evidence[0]) && !MayBeListedTwice(id))
                others_down.evidence.push_back(down->evidence[0]);
            if (down == nullptr && WasRunning(id) && MayBeMissedVoter(id)) ++running;
        }
        const std::size_t down_count = others_down.evidence.size() - 1;
        // Without the line itself, the old leader's log must show how its leadership ended.
        const bool witnessed =
            end_event_->Is(kNoQuorum) || trace_.Covers(old_.leader, old_.at, end_event_->at);
        if (auto diagnosis = end_event_->Is(kNoQuorum) ? NewMember() : std::nullopt)
            return diagnosis;
        if (down_count > voters_ - majority() && witnessed) return others_down;
        if (!end_event_->Is(kNoQuorum)) return std::nullopt;
        const LogEvent* const before = events_.Before(*end_event_);
        if (before != nullptr && before->Is(kStalled) && before->length == 0) return std::nullopt;
        // A paused leader also loses its quorum on resuming, so require that it noticed on time.
        const Micros due = election_timeout_ * trace_.system->notice_delay_percent / 100;
        const Micros uncertainty = trace_[old_.leader].shares_file ? uncertainty_ : 0;
        const bool late =
            trace_.has_timestamps &&
            end_event_->at + uncertainty > MajorityLostAt().value_or(end_event_->at) + due;
        const bool on_time = before != nullptr && before->Is(kUnresponsive) && before->length > 0;
        if (late && !on_time && SignOfLife() == nullptr) return std::nullopt;
        // The others elected a leader before it was in contact again.
        const bool replaced_while_away =
            election_is_timed() && next_.leader != old_.leader && down_count == 0 &&
            ReconnectedAt().value_or(next_.at) > next_.at + uncertainty_ &&
            next_.at - lost_leadership_at_ < 4 * election_timeout_;
        const bool saw_closes =
            LogEventIndex::First(
                events_.Of(old_.leader, end_event_->at - 2 * election_timeout_, end_event_->at),
                kConnectionClosed, kConnectionRefused) != nullptr;
        const bool others_ran =
            (running >= majority() || (replaced_while_away && !saw_closes)) && ShowsPartition();
        // A leader that resumes finds its timer expired and its successor's messages together.
        const bool resumes =
            !on_time && !election_is_timed() && trace_.has_timestamps &&
            !end_event_->whole_seconds &&
            LogEventIndex::First(
                events_.Of(old_.leader, end_event_->at, end_event_->at + election_timeout_ / 20),
                kSeesLeader) != nullptr;
        const bool may_have_stalled =
            (!DiskIsRuledOut() && !saw_closes) || resumes ||
            (end_event_->detail == EventDetail::kMayBeLate && !MajorityLostAt());
        const ChangeCause cause = may_have_stalled ? ChangeCause::kQuorumOrStall
                                  : others_ran     ? ChangeCause::kCutOff
                                                   : ChangeCause::kNoMajority;
        return Diagnosis{
            cause, {end_event_, EarliestTimeout()}, {}, UnheardSince(), ReconnectedAt()};
    }

    // A partition: the old leader was running meanwhile, or it learned of the election immediately
    // although its own messages were lost (a one-way partition).
    [[nodiscard]] RuleResult RanUnheard() const {
        if (end_event_ == nullptr || follower_timeouts_.empty() || !election_is_timed() ||
            !trace_.system->sticky_leader)
            return std::nullopt;
        if (end_event_->Is(kStarts, kStops) || !DiskIsRuledOut() || !LedUntilEnd())
            return std::nullopt;
        const Micros tolerance = election_timeout_ / 10;
        const bool one_way =
            uncertainty_ <= 2 * tolerance && next_.at - follower_timeouts_.back()->at < tolerance &&
            std::abs(end_event_->at - next_.at) < tolerance &&
            LogEventIndex::First(
                events_.Of(old_.leader, end_event_->at - tolerance, end_event_->at),
                kKeepsLeader) != nullptr;
        if (!one_way && SignOfLife() == nullptr) return std::nullopt;
        return Diagnosis{ChangeCause::kCutOff,
                         {EarliestTimeout(), SignOfLife(), end_event_},
                         {},
                         UnheardSince(),
                         ReconnectedAt()};
    }

    // For systems that do not log why a leader steps down. It did so after its successor's
    // election, and still heard of no leader for a while: it was running, but unreachable.
    [[nodiscard]] RuleResult SteppedDownAlone() const {
        if (end_event_ == nullptr || !end_event_->Is(kHasNoLeader) || !election_is_timed())
            return std::nullopt;
        const Micros alone_until = end_event_->at + election_timeout_;
        if (next_.at + uncertainty_ + election_timeout_ / 4 > end_event_->at ||
            ReconnectedAt().value_or(alone_until) < alone_until ||
            !trace_.Covers(old_.leader, next_.at, alone_until))
            return std::nullopt;
        return Diagnosis{ChangeCause::kCutOff,
                         {end_event_},
                         {},
                         std::max(next_.at - election_timeout_, old_.at),
                         ReconnectedAt()};
    }

    // It ran after its successor's election, and yet learned of that only later. A paused leader
    // finds the successor's messages as soon as it resumes, unless its connections have timed out.
    [[nodiscard]] RuleResult RanUnaware() const {
        if (end_event_ == nullptr || end_event_->Is(kStarts, kStops) || !election_is_timed() ||
            !trace_.has_timestamps || next_.leader == old_.leader ||
            !HaveKnownOffset(old_.leader, next_.proof->server) || !trace_.logs_step_down ||
            !trace_.Covers(old_.leader, next_.at - election_timeout_, end_event_->at) ||
            !DiskIsRuledOut())
            return std::nullopt;
        const auto around = events_.Of(old_.leader, next_.at - 4 * election_timeout_,
                                       end_event_->at + election_timeout_);
        if (LogEventIndex::First(around, kStalled, kSlowDisk) != nullptr) return std::nullopt;
        std::set<NodeId> missed;
        for (const LogEvent* line :
             events_.Of(old_.leader, next_.at + election_timeout_ / 3 + uncertainty_,
                        std::min(end_event_->at - election_timeout_ / 3,
                                 next_.at + 6 * election_timeout_))) {
            if (line->Is(kUnresponsive) && line->peer != kNobody) missed.insert(line->peer);
            // Without leader stickiness, one failed link is enough for an election.
            const std::size_t needed = trace_.system->sticky_leader ? 1 : voters_ - majority() + 1;
            const bool alone = line->Is(kInOtherGroup) && line->detail != EventDetail::kWon;
            if (alone || missed.size() >= needed)
                return Diagnosis{
                    ChangeCause::kCutOff, {line, end_event_}, {}, UnheardSince(), ReconnectedAt()};
        }
        return std::nullopt;
    }

  private:
    // Returns whether the log of `server` shows it running, without a restart, around the time at
    // which the old leader stepped down.
    [[nodiscard]] bool WasRunning(NodeId server) const {
        const Micros from = lost_leadership_at_ - 2 * election_timeout_ - uncertainty_;
        const Micros until = std::min(next_.at, lost_leadership_at_ + 3 * election_timeout_) +
                             uncertainty_ + election_timeout_ / 10;
        const auto own_events = events_.Of(server, from, until);
        const auto shows_running = [](const LogEvent* line) {
            return line->Is(kTimesOut, kVotes, kKeepsLeader) ||
                   (line->Is(kSeesLeader) && line->term != 0);
        };
        return std::ranges::any_of(own_events, shows_running) &&
               LogEventIndex::First(own_events, kStarts) == nullptr;
    }

    // Returns whether the old leader's log rules out that it was waiting for its disk.
    [[nodiscard]] bool DiskIsRuledOut() const {
        constexpr Micros kReportAwaited = 12 * kSecond;
        if (!trace_.system->disk_blocks_heartbeats) return true;
        const auto own_events = events_.Of(old_.leader, end_event_->at - 2 * election_timeout_,
                                           end_event_->at + kReportAwaited);
        // The loop that writes to the disk also drives the timers. When one of those expires, any
        // slow write is therefore over, and has been logged.
        const LogEvent* const tick =
            LogEventIndex::First(own_events, kSlowDisk, kStalled, kStarts, kNoQuorum, kTimesOut);
        const Micros elected_at = old_.timing == ElectionTiming::kLate ? kDistantPast : old_.at;
        if (tick != nullptr && tick->Is(kNoQuorum, kTimesOut) && tick >= end_event_ &&
            trace_.known_program && trace_.has_timestamps &&
            trace_.Covers(old_.leader, std::max(elected_at, end_event_->at - 2 * election_timeout_),
                          tick->at))
            return true;
        if (LogEventIndex::First(own_events, kUnresponsive, kConnectionRefused) != nullptr)
            return true;
        return trace_.Covers(old_.leader, end_event_->at, end_event_->at + kReportAwaited) &&
               LogEventIndex::First(own_events, kStarts) == nullptr;
    }

    // A log that does not name its writer may be that of a server whose log seems to be missing.
    [[nodiscard]] bool MayBeListedTwice(NodeId server) const {
        return trace_[server].anonymous &&
               std::ranges::any_of(others_, [&](NodeId id) { return !trace_.HasLog(id); });
    }

    // Followers that were merely slow also time out, once their leader has stepped down. A
    // partition shows in timeouts that precede the step-down, or in a silence that outlasts it.
    [[nodiscard]] bool ShowsPartition() const {
        if (DecisiveTimeout() != nullptr &&
            DecisiveTimeout()->at + uncertainty_ <= end_event_->at + election_timeout_ / 2)
            return true;
        const Micros reconnected_at = ReconnectedAt().value_or(trace_.ends_at);
        std::set<NodeId> silent;
        for (const LogEvent* line : events_.Of(old_.leader, end_event_->at,
                                               end_event_->at + 12 * kSecond + election_timeout_)) {
            if (line->Is(kUnresponsive) && line->length == 0 && line->peer != kNobody)
                silent.insert(line->peer);
            const bool succeeded = election_is_timed() && next_.leader != old_.leader &&
                                   line->at > next_.at + uncertainty_;
            if (succeeded && line->at < reconnected_at && line->Is(kTimesOut)) return true;
        }
        return silent.size() >= majority();
    }

    // Returns false if the old leader listed the voters that it missed, and `server` is not among
    // them.
    [[nodiscard]] bool MayBeMissedVoter(NodeId server) const {
        bool listed = false;
        for (const LogEvent* line :
             events_.Of(old_.leader, end_event_->at - 3 * election_timeout_, end_event_->at)) {
            if (!line->Is(kUnresponsive) || line->length == 0) continue;
            if (line->peer == server) return true;
            listed = true;
        }
        return !listed;
    }

    // A voter counts from the moment it is added, even if it has not started.
    [[nodiscard]] RuleResult NewMember() const {
        const LogEvent* added = nullptr;
        for (const LogEvent* line :
             events_.Of(old_.leader, end_event_->at - 3 * election_timeout_, end_event_->at)) {
            if (line->Is(kAdds) && line->detail == EventDetail::kNone && line->peer != old_.leader)
                added = line;
            if (added != nullptr && line->Is(kReaches) && line->peer == added->peer)
                added = nullptr;
        }
        if (added == nullptr || added->peer == kNobody) return std::nullopt;
        return Diagnosis{.cause = ChangeCause::kNewMember,
                         .evidence = {added, end_event_},
                         .other = added->peer,
                         .length = trace_.has_timestamps ? end_event_->at - added->at : 0};
    }

    // Returns a line showing that the old leader ran while the followers timed out, or null.
    [[nodiscard]] const LogEvent* SignOfLife() const {
        const auto lost = MajorityLostAt();
        if (!lost || end_event_ == nullptr || !trace_.has_timestamps) return nullptr;
        const Micros until = std::min(end_event_->at - election_timeout_ / 3,
                                      *lost + election_timeout_ / 2 - uncertainty_);
        return LogEventIndex::First(
            events_.Of(old_.leader, *lost - election_timeout_ / 2 + uncertainty_, until),
            kUnresponsive, kKeepsLeader);
    }
};

}  // namespace

RuleResult DiagnoseLostQuorum(const ChangeFacts& facts) {
    return QuorumRules(facts).HeardNoMajority();
}

RuleResult DiagnosePartition(const ChangeFacts& facts) {
    const QuorumRules rules(facts);
    if (auto diagnosis = rules.RanUnheard()) return diagnosis;
    if (auto diagnosis = rules.SteppedDownAlone()) return diagnosis;
    return rules.RanUnaware();
}

}  // namespace raft::log_analysis
