// Applies the rules to a change of leader, the most reliable first, and dates the outage.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "raft/log_analysis/causes/change_facts.h"
#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

class CauseClassifier : ChangeFacts {
  public:
    explicit CauseClassifier(const ChangeFacts& facts) : ChangeFacts(facts) {}

    [[nodiscard]] LeaderChange Result() const {
        if (auto hidden = FindLeaderBetween(*this)) {
            if (const LogEvent* const told = FindTransferTo(trace_, lines_, next_, uncertainty_))
                hidden = {ChangeCause::kTransferred, {told}};
            return {kNobody, next_, std::move(*hidden)};
        }
        if (elected() && MayHaveEndedBefore())
            return {old_.leader, next_, {ChangeCause::kNoEvidence, {end_}}};
        LeaderChange change{old_.leader, next_, Why()};
        Diagnosis& reason = change.reason;
        if (const LogEvent* const sign = EndedAfterwards(reason)) {
            reason.then_ended = true;
            reason.evidence.push_back(sign);
        }
        const bool ended =
            reason.cause == ChangeCause::kExitOrPartition ||
            (reason.cause >= ChangeCause::kRemoved && reason.cause <= ChangeCause::kAllRestarted);
        const bool stepped_down = end_ != nullptr && end_->at <= next_.at;
        // A server that ended was still the leader only if a follower then timed out.
        const bool missed = ended && !follower_timeouts_.empty();
        if (!elected() && !stepped_down && !missed && Abandoned() == nullptr) return change;
        // The old leader may have kept working between the fault and the first line about it.
        Micros over = std::min(lost_leadership_at_,
                               Abandoned() != nullptr ? Abandoned()->at : lost_leadership_at_);
        if (reason.since && reason.cause >= ChangeCause::kRemoved &&
            reason.cause <= ChangeCause::kCutOff)
            over = std::min(over, *reason.since);
        over = std::max(over, old_.at);
        if (!elected() || (next_.timing == ElectionTiming::kExact && AllClocksAreKnown()))
            change.leaderless = std::max<Micros>(next_.at - over - uncertainty_, 0);
        if (elected()) return change;
        change.to.at = stepped_down && !ended ? lost_leadership_at_ : over;
        if (ended && OnlyRestartShowsEnd(reason)) {
            change.to.at = std::max(lines_.Before(*end_)->at, old_.at);
            change.to.timing = ElectionTiming::kLate;
            reason.until = end_->at;
        }
        return change;
    }

  private:
    [[nodiscard]] Diagnosis Why() const {
        if ((!trace_.logs_step_down && !elected()) || MayHaveEndedBefore())
            return {ChangeCause::kNoEvidence, {end_}};
        // What others saw of it may have ended its second leadership instead of the first.
        if (end_ == nullptr && next_.leader == old_.leader && !timed()) return NotKnown();
        for (const auto rule : {DiagnoseDeparture, DiagnoseStall, DiagnoseLostQuorum,
                                DiagnoseDisruption, DiagnosePartition}) {
            if (auto reason = rule(*this)) return std::move(*reason);
        }
        return NotKnown();
    }

    // Returns whether the clocks leave open that `end_` precedes the line of another server that
    // shows the old leader leading. It would then be the end of something earlier.
    [[nodiscard]] bool MayHaveEndedBefore() const {
        const LogEvent& seen = *old_.proof;
        if (end_ == nullptr || seen.server == kNobody || seen.server == old_.leader) return false;
        // A step-down and a follower's timeout at the same time are no coincidence.
        if (end_->Is(kNoQuorum) && seen.Is(kLostLeader) &&
            std::abs(seen.at - end_->at) <= 2 * timeout_)
            return false;
        if (!HaveKnownOffset(seen.server, old_.leader)) return true;
        if (!end_->Is(kStarts, kStops, kCrashes) || !seen.Is(kSeesLeader, kFollows)) return false;
        return end_->at <= seen.at + trace_[old_.leader].clock.uncertainty +
                               trace_[seen.server].clock.uncertainty;
    }

    // Returns whether the old leader may have ended at any time between its last line and its
    // start.
    [[nodiscard]] bool OnlyRestartShowsEnd(const Diagnosis& reason) const {
        return end_ != nullptr && end_->Is(kStarts) && lines_.Before(*end_) != nullptr &&
               trace_.has_timestamps && follower_timeouts_.empty() &&
               std::ranges::none_of(reason.evidence, [](const LogEvent* line) {
                   return line != nullptr && line->IsConnectionError();
               });
    }

    // Returns a line showing that the old leader's process ended after it stepped down and before
    // the next election, or null.
    [[nodiscard]] const LogEvent* EndedAfterwards(const Diagnosis& reason) const {
        if (reason.cause < ChangeCause::kStalled || !reason.known() || !timed()) return nullptr;
        if (next_.leader == old_.leader || next_.at - lost_leadership_at_ < 2 * timeout_)
            return nullptr;
        for (const LogEvent* line : lines_.About(old_.leader, lost_leadership_at_, next_.at)) {
            if (line->Is(kConnectionRefused) &&
                (line->server == next_.leader || uncertainty_ < kSecond))
                return line;
        }
        return LogEventIndex::First(
            lines_.Of(old_.leader, lost_leadership_at_, next_.at - uncertainty_ - kSecond), kStops,
            kStarts);
    }

    // An unknown offset can exceed its assumed uncertainty, which would falsify a duration.
    [[nodiscard]] bool AllClocksAreKnown() const {
        const NodeId writer = next_.proof->server;
        return (!trace_.HasLog(old_.leader) || HaveKnownOffset(old_.leader, writer)) &&
               std::ranges::all_of(follower_timeouts_, [&](const LogEvent* line) {
                   return HaveKnownOffset(line->server, writer);
               });
    }

    // Returns a line about a failed attempt to reach the old leader around the election, or null.
    [[nodiscard]] const LogEvent* WasUnreachable() const {
        constexpr Micros kConnectionTimeout = 11 * kSecond;
        if (!timed() || !trace_.has_timestamps || next_.leader == old_.leader) return nullptr;
        const LogEvent* const error = LogEventIndex::First(
            lines_.About(old_.leader, UnheardSince(), next_.at + kConnectionTimeout), kUnresponsive,
            kReaches);
        return error != nullptr && error->Is(kUnresponsive) && error->server != kNobody ? error
                                                                                        : nullptr;
    }

    [[nodiscard]] Diagnosis NotKnown() const {
        if (end_ != nullptr && end_->Is(kHasNoLeader) && timed() && uncertainty_ < kSecond &&
            std::abs(next_.at - end_->at) < timeout_ / 10)
            return {ChangeCause::kTransferOrElection, {end_}};
        const bool missed =
            !follower_timeouts_.empty() || (LostAt() && trace_.system->sticky_leader);
        const bool witnessed = end_ != nullptr && (trace_[old_.leader].periods.empty() ||
                                                   trace_.Covers(old_.leader, lost_leadership_at_,
                                                                 lost_leadership_at_));
        // It learned of its successor only after the election.
        const bool unaware =
            end_ != nullptr && trace_.logs_step_down &&
            (trace_.system->sticky_leader
                 ? end_->Is(kSeesLeader) || end_->detail == EventDetail::kFromLeader
                 : timed() && end_->Is(kHasNoLeader) &&
                       end_->at > next_.at + uncertainty_ + timeout_ / 4);
        const ChangeCause cause = !trace_.HasLog(old_.leader) ? ChangeCause::kLogMissing
                                  : !witnessed                ? ChangeCause::kLogEnds
                                  : missed || unaware         ? ChangeCause::kPauseOrPartition
                                                              : ChangeCause::kNoEvidence;
        Diagnosis reason{cause, {EarliestTimeout(), end_}};
        if (const LogEvent* const error =
                cause == ChangeCause::kLogMissing ? WasUnreachable() : nullptr) {
            reason.evidence.push_back(error);
            reason.other = error->server;
        }
        // A follower that has been campaigning for long may itself have been unreachable.
        if (missed && (follower_timeouts_.empty() || Abandoned() != nullptr ||
                       lost_leadership_at_ - follower_timeouts_[0]->at < timeout_)) {
            reason.since = UnheardSince();
            reason.until = end_ != nullptr ? end_->at : next_.at;
        }
        return reason;
    }
};

}  // namespace

LeaderChange ExplainChange(const ClusterTrace& trace, const LogEventIndex& lines,
                           std::span<const Incident> downs, const LeaderTerm& old,
                           const LeaderTerm& next) {
    return CauseClassifier(ChangeFacts(trace, lines, downs, old, next)).Result();
}

}  // namespace raft::log_analysis
