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
        if (auto leader_between = FindLeaderBetween(*this)) {
            if (const LogEvent* const told_to_campaign =
                    FindTransferTo(trace_, events_, next_, uncertainty_))
                leader_between = {ChangeCause::kTransferred, {told_to_campaign}};
            return {kNobody, next_, std::move(*leader_between)};
        }
        if (elected() && MayHaveEndedBefore())
            return {old_.leader, next_, {ChangeCause::kNoEvidence, {end_event_}}};
        LeaderChange change{old_.leader, next_, Diagnose()};
        Diagnosis& diagnosis = change.diagnosis;
        if (const LogEvent* const sign = EndedAfterwards(diagnosis)) {
            diagnosis.then_ended = true;
            diagnosis.evidence.push_back(sign);
        }
        const bool ended = diagnosis.cause == ChangeCause::kExitOrPartition ||
                           (diagnosis.cause >= ChangeCause::kRemoved &&
                            diagnosis.cause <= ChangeCause::kAllRestarted);
        const bool stepped_down = end_event_ != nullptr && end_event_->at <= next_.at;
        // A server that ended was still the leader only if a follower then timed out.
        const bool followers_noticed = ended && !follower_timeouts_.empty();
        if (!elected() && !stepped_down && !followers_noticed && DecisiveTimeout() == nullptr)
            return change;
        // The old leader may have kept working between the fault and the first line about it.
        Micros outage_start =
            std::min(lost_leadership_at_,
                     DecisiveTimeout() != nullptr ? DecisiveTimeout()->at : lost_leadership_at_);
        if (diagnosis.since && diagnosis.cause >= ChangeCause::kRemoved &&
            diagnosis.cause <= ChangeCause::kCutOff)
            outage_start = std::min(outage_start, *diagnosis.since);
        outage_start = std::max(outage_start, old_.at);
        if (!elected() || (next_.timing == ElectionTiming::kExact && AllClocksAreKnown()))
            change.leaderless = std::max<Micros>(next_.at - outage_start - uncertainty_, 0);
        if (elected()) return change;
        change.to.at = stepped_down && !ended ? lost_leadership_at_ : outage_start;
        if (ended && OnlyRestartShowsEnd(diagnosis)) {
            change.to.at = std::max(events_.Before(*end_event_)->at, old_.at);
            change.to.timing = ElectionTiming::kLate;
            diagnosis.until = end_event_->at;
        }
        return change;
    }

  private:
    [[nodiscard]] Diagnosis Diagnose() const {
        if ((!trace_.logs_step_down && !elected()) || MayHaveEndedBefore())
            return {ChangeCause::kNoEvidence, {end_event_}};
        // What others saw of it may have ended its second leadership instead of the first.
        if (end_event_ == nullptr && next_.leader == old_.leader && !election_is_timed())
            return DiagnoseUnknown();
        for (const auto rule : {DiagnoseDeparture, DiagnoseStall, DiagnoseLostQuorum,
                                DiagnoseDisruption, DiagnosePartition}) {
            if (auto diagnosis = rule(*this)) return std::move(*diagnosis);
        }
        return DiagnoseUnknown();
    }

    // Returns whether the clocks leave open that `end_event_` precedes the line of another server
    // that shows the old leader leading. It would then be the end of something earlier.
    [[nodiscard]] bool MayHaveEndedBefore() const {
        const LogEvent& proof = *old_.proof;
        if (end_event_ == nullptr || proof.server == kNobody || proof.server == old_.leader)
            return false;
        // A step-down and a follower's timeout at the same time are no coincidence.
        if (end_event_->Is(kNoQuorum) && proof.Is(kLostLeader) &&
            std::abs(proof.at - end_event_->at) <= 2 * election_timeout_)
            return false;
        if (!HaveKnownOffset(proof.server, old_.leader)) return true;
        if (!end_event_->Is(kStarts, kStops, kCrashes) || !proof.Is(kSeesLeader, kFollows))
            return false;
        return end_event_->at <= proof.at + trace_[old_.leader].clock.uncertainty +
                                     trace_[proof.server].clock.uncertainty;
    }

    // Returns whether the old leader may have ended at any time between its last line and its
    // start.
    [[nodiscard]] bool OnlyRestartShowsEnd(const Diagnosis& diagnosis) const {
        return end_event_ != nullptr && end_event_->Is(kStarts) &&
               events_.Before(*end_event_) != nullptr && trace_.has_timestamps &&
               follower_timeouts_.empty() &&
               std::ranges::none_of(diagnosis.evidence, [](const LogEvent* line) {
                   return line != nullptr && line->IsConnectionError();
               });
    }

    // Returns a line showing that the old leader's process ended after it stepped down and before
    // the next election, or null.
    [[nodiscard]] const LogEvent* EndedAfterwards(const Diagnosis& diagnosis) const {
        if (diagnosis.cause < ChangeCause::kStalled || !diagnosis.known() || !election_is_timed())
            return nullptr;
        if (next_.leader == old_.leader || next_.at - lost_leadership_at_ < 2 * election_timeout_)
            return nullptr;
        for (const LogEvent* line : events_.About(old_.leader, lost_leadership_at_, next_.at)) {
            if (line->Is(kConnectionRefused) &&
                (line->server == next_.leader || uncertainty_ < kSecond))
                return line;
        }
        return LogEventIndex::First(
            events_.Of(old_.leader, lost_leadership_at_, next_.at - uncertainty_ - kSecond), kStops,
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
        if (!election_is_timed() || !trace_.has_timestamps || next_.leader == old_.leader)
            return nullptr;
        const LogEvent* const error = LogEventIndex::First(
            events_.About(old_.leader, UnheardSince(), next_.at + kConnectionTimeout),
            kUnresponsive, kReaches);
        return error != nullptr && error->Is(kUnresponsive) && error->server != kNobody ? error
                                                                                        : nullptr;
    }

    [[nodiscard]] Diagnosis DiagnoseUnknown() const {
        if (end_event_ != nullptr && end_event_->Is(kHasNoLeader) && election_is_timed() &&
            uncertainty_ < kSecond && std::abs(next_.at - end_event_->at) < election_timeout_ / 10)
            return {ChangeCause::kTransferOrElection, {end_event_}};
        const bool followers_noticed =
            !follower_timeouts_.empty() || (MajorityLostAt() && trace_.system->sticky_leader);
        const bool witnessed =
            end_event_ != nullptr &&
            (trace_[old_.leader].periods.empty() ||
             trace_.Covers(old_.leader, lost_leadership_at_, lost_leadership_at_));
        // It learned of its successor only after the election.
        const bool unaware =
            end_event_ != nullptr && trace_.logs_step_down &&
            (trace_.system->sticky_leader
                 ? end_event_->Is(kSeesLeader) || end_event_->detail == EventDetail::kFromLeader
                 : election_is_timed() && end_event_->Is(kHasNoLeader) &&
                       end_event_->at > next_.at + uncertainty_ + election_timeout_ / 4);
        const ChangeCause cause = !trace_.HasLog(old_.leader)    ? ChangeCause::kLogMissing
                                  : !witnessed                   ? ChangeCause::kLogEnds
                                  : followers_noticed || unaware ? ChangeCause::kPauseOrPartition
                                                                 : ChangeCause::kNoEvidence;
        Diagnosis diagnosis{cause, {EarliestTimeout(), end_event_}};
        if (const LogEvent* const error =
                cause == ChangeCause::kLogMissing ? WasUnreachable() : nullptr) {
            diagnosis.evidence.push_back(error);
            diagnosis.other = error->server;
        }
        // A follower that has been campaigning for long may itself have been unreachable.
        if (followers_noticed &&
            (follower_timeouts_.empty() || DecisiveTimeout() != nullptr ||
             lost_leadership_at_ - follower_timeouts_[0]->at < election_timeout_)) {
            diagnosis.since = UnheardSince();
            diagnosis.until = end_event_ != nullptr ? end_event_->at : next_.at;
        }
        return diagnosis;
    }
};

}  // namespace

LeaderChange ExplainChange(const ClusterTrace& trace, const LogEventIndex& events,
                           std::span<const Incident> downtimes, const LeaderTerm& old,
                           const LeaderTerm& next) {
    return CauseClassifier(ChangeFacts(trace, events, downtimes, old, next)).Result();
}

}  // namespace raft::log_analysis
