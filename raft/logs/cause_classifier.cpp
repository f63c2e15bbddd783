// Classifies the cause of a leader change. There is one rule per cause, the most reliable first.
#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "raft/logs/log_analysis.h"
#include "raft/logs/log_format.h"

namespace raft::logs {

namespace {

// Diagnoses one leader change. Each rule returns nullopt if it does not apply.
class CauseClassifier {
    using enum LogEventKind;

  public:
    CauseClassifier(const ClusterTrace& trace, const LogEventIndex& lines,
                    std::span<const Incident> downs, const LeaderTerm& old, const LeaderTerm& next)
        : trace_(trace),
          lines_(lines),
          downs_(downs),
          old_(old),
          next_(next),
          timeout_(trace.election_timeout) {
        end_ = EndOfLeadership();
        lost_leadership_at_ = end_ == nullptr ? next.at : std::min(end_->at, next.at);
        CountVoters();
        uncertainty_ = trace[old.leader].clock.uncertainty;
        for (const NodeId id : others_)
            uncertainty_ = std::max(uncertainty_, trace[id].clock.uncertainty);
        if (old.proof->whole_seconds) uncertainty_ = std::max(uncertainty_, kSecond);
        if (!trace.has_timestamps) uncertainty_ = 5 * timeout_;
        for (const NodeId id : others_) {
            const LogEvent* const alarm = FirstTimeoutOf(id);
            if (alarm != nullptr) follower_timeouts_.push_back(alarm);
        }
        std::ranges::sort(follower_timeouts_);
    }

    [[nodiscard]] LeaderChange Result() const {
        if (auto hidden = LeaderBetween()) {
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
            reason.cause >= ChangeCause::kRemoved && reason.cause <= ChangeCause::kAllRestarted;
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
    using Verdict = std::optional<Diagnosis>;

    // Sets `others_` and `voters_`. Without a logged number, a cluster is taken to have three or
    // more voters.
    void CountVoters() {
        for (const NodeId id : trace_.ids()) {
            if (id != old_.leader && lines_.IsMember(id, lost_leadership_at_))
                others_.push_back(id);
        }
        const auto own = lines_.Of(old_.leader, old_.at, lost_leadership_at_);
        if (!own.empty()) voters_ = own.back()->voters;
        if (voters_ == 0 && timed()) voters_ = next_.proof->voters;
        if (voters_ == 0) voters_ = std::max<std::size_t>(others_.size() + 1, 3);
    }

    [[nodiscard]] Diagnosis Why() const {
        if ((!trace_.logs_step_down && !elected()) || MayHaveEndedBefore())
            return {ChangeCause::kNoEvidence, {end_}};
        // What others saw of it may have ended its second leadership instead of the first.
        if (end_ == nullptr && next_.leader == old_.leader && !timed()) return NotKnown();
        for (const auto rule :
             {&CauseClassifier::HandedOver, &CauseClassifier::LeftAfterElection,
              &CauseClassifier::Removed, &CauseClassifier::Ended, &CauseClassifier::Stalled,
              &CauseClassifier::FellSilent, &CauseClassifier::WasGivenUp,
              &CauseClassifier::HeardNoMajority, &CauseClassifier::Disturbed,
              &CauseClassifier::RanUnheard, &CauseClassifier::SteppedDownAlone}) {
            if (auto reason = (this->*rule)()) return std::move(*reason);
        }
        return NotKnown();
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

    // ---- Whether `old_` is the predecessor of `next_` ----

    // Returns a line with the term of the winner's last entry when it campaigned, or null.
    [[nodiscard]] const LogEvent* WinnersLastEntry() const {
        const Micros from = next_.at - 2 * timeout_ - uncertainty_;
        for (const auto near : {lines_.Of(next_.leader, from, next_.at),
                                lines_.About(next_.leader, from, next_.at + uncertainty_)}) {
            for (const LogEvent* line : near) {
                const bool its = line->Is(kVotes)
                                     ? line->peer == next_.leader
                                     : line->Is(kCampaigns) && line->server == next_.leader;
                if (its && line->term == next_.term && line->last_log_term != 0) return line;
            }
        }
        return nullptr;
    }

    // Returns whether every election since the old leader's would show in the logs.
    [[nodiscard]] bool AllElectionsShow() const {
        const LogEvent* const alarm = FirstAlarm();
        const Micros from =
            std::max(old_.at, alarm != nullptr ? alarm->at - 2 * timeout_ : old_.at) + leeway();
        std::size_t winners = 0;    // Servers whose wins would show.
        std::size_t followers = 0;  // Servers that name each leader that they follow.
        for (const NodeId id : trace_.ids()) {
            const Incident* const down = DownWithin(id, next_.at, next_.at);
            const auto own = lines_.Of(id, from, next_.at - leeway());
            Micros until =
                down == nullptr ? next_.at - leeway() : std::min(down->from, next_.at - leeway());
            // A log may end before its server did, unless that left it no time to be elected.
            if (down != nullptr &&
                (alarm == nullptr || down->from <= alarm->at + timeout_ / 2 + leeway()))
                until = own.empty() ? from : own.back()->at;
            const bool covered = trace_.Covers(id, std::min(from, until), until) && ReachesBack(id);
            const Micros joined =
                lines_.IsMember(id, lost_leadership_at_) ? lost_leadership_at_ : until;
            const bool joins =
                !lines_.IsMember(id, from) && trace_.Covers(id, std::min(joined, until), until);
            winners += covered || joins || (down != nullptr && id == old_.leader) ? 1U : 0U;
            const bool stays =
                LogEventIndex::First(own, kStarts, kStalled, kHasNoLeader) == nullptr;
            followers += covered && stays && id != old_.leader && NamesLeaders(id) ? 1U : 0U;
        }
        // Every majority includes one of these followers, unless it includes the old leader.
        const Incident* const down =
            alarm == nullptr ? nullptr : DownWithin(old_.leader, alarm->at, alarm->at + timeout_);
        const bool stayed_down =
            down != nullptr && down == DownWithin(old_.leader, next_.at - timeout_, next_.at);
        const std::size_t voters = std::max(voters_, others_.size() + 1);  // More may have joined.
        return winners >= voters ||
               (followers > 0 && followers + (stayed_down ? 1U : 0U) > (voters - 1) / 2);
    }

    [[nodiscard]] LogEventIndex::Span BeginningOfLog(NodeId server) const {
        const LogEventIndex::Span all = lines_.Of(server);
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
        if (end_ != nullptr && end_->Is(kStarts) && next_.leader != old_.leader &&
            !trace_.Covers(old_.leader, end_->at, next_.at - leeway()) &&
            LogEventIndex::First(lines_.About(old_.leader, end_->at + uncertainty_, next_.at),
                                 kSeesLeader) != nullptr)
            return true;
        return std::ranges::any_of(others_, [&](NodeId id) {
            const LogEvent* const first =
                LogEventIndex::First(BeginningOfLog(id), kWins, kNoQuorum);
            return first != nullptr && first->Is(kNoQuorum) && first->at < next_.at &&
                   first->at > old_.at + 4 * timeout_ + uncertainty_;
        });
    }

    [[nodiscard]] bool NamesLeaders(NodeId server) const {
        return LogEventIndex::First(lines_.Of(server, kDistantPast, next_.at + uncertainty_),
                                    kSeesLeader) != nullptr;
    }

    // Returns the first line that shows the old leader's end as it happens, or null.
    [[nodiscard]] const LogEvent* FirstAlarm() const {
        // A higher term alone does not show how long ago the others gave up on it.
        const bool witnessed =
            end_ != nullptr &&
            (end_ == old_.proof
                 ? !end_->Is(kHigherTerm)
                 : end_->Is(kNoQuorum) ||
                       (HaveKnownOffset(old_.leader, old_.proof->server) &&
                        trace_.Covers(old_.leader, std::min(old_.at + leeway(), end_->at),
                                      end_->at)));
        const LogEvent* first =
            witnessed && end_->at <= next_.at && !end_->Is(kStarts, kSeesLeader) ? end_ : nullptr;
        const Incident* down = DownWithin(old_.leader, lost_leadership_at_, lost_leadership_at_);
        // A peer that was not following it may have found it down long after its end.
        if (down != nullptr && !LedUntil(*down->evidence[0], down->from)) down = nullptr;
        const LogEvent* lost = nullptr;
        for (const LogEvent* line : lines_.About(old_.leader, old_.at, lost_leadership_at_)) {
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
        const LogEvent* line = lines_.Before(*next_.proof);
        for (int left = 300; line != nullptr && left > 0; line = lines_.Before(*line), --left) {
            if (line->Is(kWins, kStarts, kSeesLeader))
                return line->Is(kSeesLeader) ? line : nullptr;
        }
        return nullptr;
    }

    // Returns a diagnosis unless the logs rule out a leader between the two.
    [[nodiscard]] Verdict LeaderBetween() const {
        if (!elected()) return std::nullopt;
        const bool numbered = old_.last_term != 0 && next_.term != 0;
        if (numbered && next_.term <= old_.last_term + 1) return std::nullopt;
        if (const LogEvent* const entry = numbered ? WinnersLastEntry() : nullptr) {
            if (entry->last_log_term <= old_.last_term) return std::nullopt;
            return Diagnosis{.cause = ChangeCause::kLeaderBefore,
                             .evidence = {entry},
                             .term = entry->last_log_term};
        }
        if (!trace_.has_timestamps && !numbered) return std::nullopt;
        const Diagnosis unknown{.cause = ChangeCause::kLeaderBetween, .other = old_.leader};
        // Without terms, only the clocks order the elections.
        const auto unaligned = [&](const LeaderTerm& one) {
            return one.proof->server != kNobody &&
                   trace_[one.proof->server].clock.uncertainty > 2 * timeout_;
        };
        const LogEvent* const named = PreviousSighting();
        const bool knew_old = named != nullptr && named->peer == old_.leader;
        if (!numbered && named != nullptr && !knew_old && named->peer != next_.leader &&
            named->at > old_.at + uncertainty_)
            return unknown;
        if (!numbered && (unaligned(old_) || unaligned(next_)) && !knew_old &&
            next_.proof->server != old_.proof->server)
            return unknown;
        if (trace_.has_timestamps && ShowsUnloggedElection()) return unknown;
        if (trace_.has_timestamps && AllElectionsShow()) return std::nullopt;
        // Two elections and a second fault take time.
        const LogEvent* const alarm = FirstAlarm();
        if (end_ == nullptr && DisturbedByWriter()) return std::nullopt;
        if (timed() && trace_.has_timestamps && alarm != nullptr &&
            next_.at - alarm->at <= 3 * timeout_)
            return std::nullopt;
        // A connected server saw one leader follow the other.
        if (next_.timing == ElectionTiming::kPrompt && next_.proof->server == old_.proof->server &&
            !numbered && alarm == nullptr)
            return std::nullopt;
        return unknown;
    }

    // ---- Observations shared by the rules ----

    [[nodiscard]] bool elected() const { return next_.leader != kNobody; }

    [[nodiscard]] std::size_t majority() const { return voters_ / 2 + 1; }

    // Returns whether the time of a line can be compared with those in the old leader's log.
    [[nodiscard]] bool IsComparable(const LogEvent& line) const {
        if (line.server == old_.leader || line.server == kNobody) return true;
        return trace_[line.server].clock.uncertainty + trace_[old_.leader].clock.uncertainty <=
               4 * timeout_;
    }

    // An unknown offset can be of any size, so it leaves the order of two servers' lines open.
    [[nodiscard]] bool HaveKnownOffset(NodeId one, NodeId other) const {
        if (one == other || one == kNobody || other == kNobody) return true;
        if (!trace_.has_timestamps) return true;
        return std::min(trace_[one].clock.basis, trace_[other].clock.basis) !=
               ClockOffset::Basis::kUnknown;
    }

    // An unknown offset can exceed its assumed uncertainty, which would falsify a duration.
    [[nodiscard]] bool AllClocksAreKnown() const {
        const NodeId writer = next_.proof->server;
        return (!trace_.HasLog(old_.leader) || HaveKnownOffset(old_.leader, writer)) &&
               std::ranges::all_of(follower_timeouts_, [&](const LogEvent* line) {
                   return HaveKnownOffset(line->server, writer);
               });
    }

    // Tolerance for late timestamps. Capped, so that an unknown clock offset explains nothing away.
    [[nodiscard]] Micros leeway() const { return std::min(uncertainty_, kSecond); }

    // Returns whether the time of the election is known, and not only that it happened.
    [[nodiscard]] bool timed() const { return elected() && next_.timing != ElectionTiming::kLate; }

    // The first of the old leader's lines that a leader would not write.
    [[nodiscard]] const LogEvent* EndOfLeadership() const {
        const LogEventIndex::Span own = lines_.Of(old_.leader);
        // A log without the win that starts after the next election covers a different period.
        const bool covers =
            old_.proof->server == old_.leader || (!own.empty() && own[0]->at < next_.at);
        if (!covers) return nullptr;
        // A follower that has just lost it shows that it led until shortly before.
        const Micros doubt =
            trace_[old_.leader].clock.uncertainty + (old_.proof->whole_seconds ? kSecond : 0);
        const bool by_follower = old_.proof->server != old_.leader;
        const Micros led =
            by_follower ? std::max(old_.at, old_.proof->at - 4 * timeout_ - doubt) : old_.at;
        auto line = old_.proof->Is(kWins) ? std::ranges::upper_bound(own, old_.proof)
                                          : std::ranges::lower_bound(own, led, {}, &LogEvent::at);
        for (int beyond = 0; line != own.end() && beyond < 300; ++line) {
            const LogEvent& one = **line;
            if (one.at > next_.at) ++beyond;
            // These may still be of the campaign that it won.
            if (by_follower && one.at <= old_.at + doubt &&
                one.Is(kTimesOut, kAsksPreVote, kToldToCampaign, kLostLeader))
                continue;
            if (one.Is(kStarts, kStops, kCrashes, kNoQuorum, kTimesOut, kToldToCampaign,
                       kAsksPreVote, kHasNoLeader, kLostLeader) &&
                (!one.Is(kLostLeader) || one.peer == one.server))
                return &one;
            if (one.Is(kRemoves) && one.peer == one.server && one.detail != EventDetail::kReplayed)
                return &one;
            if (one.Is(kWins, kSeesLeader) && old_.term == 0 && one.peer != one.server) return &one;
            if (one.Is(kFollows, kHigherTerm) && (one.term == 0 || one.term >= old_.term))
                return &one;
            if (one.Is(kCampaigns, kWins, kVotes, kSeesLeader) && one.term > old_.term) return &one;
        }
        return nullptr;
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

    // Returns whether the old leader still led when it wrote `end_`. Any etcd member logs a higher
    // term, and a log that begins later does not show what became of the leadership before.
    [[nodiscard]] bool LedUntilEnd() const {
        if (trace_.system != &kEtcd || end_->Is(kNoQuorum) || trace_[old_.leader].periods.empty() ||
            trace_.Covers(old_.leader, std::min(old_.proof->at + leeway(), end_->at), end_->at))
            return true;
        return std::ranges::any_of(lines_.Of(old_.leader, end_->at, end_->at + timeout_ + kSecond),
                                   [&](const LogEvent* line) {
                                       return line->Is(kLostLeader) && line->peer == old_.leader;
                                   });
    }

    // Returns the event at which `server` began to time out on the old leader, or null if it was no
    // longer doing so when leadership was lost.
    [[nodiscard]] const LogEvent* FirstTimeoutOf(NodeId server) const {
        const LogEvent* first = nullptr;
        Micros last = kDistantPast;
        for (const LogEvent* line :
             lines_.Of(server, old_.at - 4 * timeout_,
                       lost_leadership_at_ + std::min(uncertainty_, timeout_ / 10))) {
            if (line == next_.proof && line->Is(kWins)) break;
            const bool content = line->Is(kSeesLeader, kFollows) && line->peer == old_.leader &&
                                 line->term <= old_.term;
            const bool elects_it = line->Is(kFollows, kVotes) && line->at <= old_.at + uncertainty_;
            if (content || elects_it || line->Is(kStarts, kWins)) first = nullptr;
            if (!line->Is(kTimesOut, kAsksPreVote, kCampaigns)) continue;
            if (first == nullptr || line->at - last > 4 * timeout_) first = line;
            last = line->at;
        }
        // A server that has not timed out again since the election has found the old leader.
        const bool settled = old_.timing == ElectionTiming::kExact && last < old_.at &&
                             lost_leadership_at_ - old_.at > timeout_;
        return settled || lost_leadership_at_ - last > 4 * timeout_ + uncertainty_ ? nullptr
                                                                                   : first;
    }

    // Returns the follower timeout that cost the old leader its majority, or null.
    [[nodiscard]] const LogEvent* Abandoned() const {
        const std::size_t spare = voters_ - majority();
        return follower_timeouts_.size() > spare ? follower_timeouts_[spare] : nullptr;
    }

    // Returns a time by which the old leader had lost its majority, or nullopt if it may never
    // have.
    [[nodiscard]] std::optional<Micros> LostAt() const {
        if (Abandoned() != nullptr) return std::max(Abandoned()->at, old_.at);
        return timed() && next_.at <= lost_leadership_at_ ? std::optional(next_.at) : std::nullopt;
    }

    // Returns the latest time at which the old leader can have become unreachable.
    [[nodiscard]] Micros UnheardSince() const {
        const bool recent = !follower_timeouts_.empty() &&
                            lost_leadership_at_ - follower_timeouts_[0]->at < 3 * timeout_;
        const Micros noticed = recent ? follower_timeouts_[0]->at
                                      : LostAt().value_or(lost_leadership_at_ + timeout_ / 2);
        // RabbitMQ reacts to a closed connection at once.
        return std::max(trace_.system == &kRabbitMq ? noticed : noticed - timeout_, old_.at);
    }

    // Returns when the old leader was in contact again, or nullopt if its log does not say.
    [[nodiscard]] std::optional<Micros> BackAt() const {
        const LogEventIndex::Span own = lines_.Of(old_.leader);
        auto line = std::ranges::lower_bound(own, lost_leadership_at_, {}, &LogEvent::at);
        for (int left = 2000; line != own.end() && left > 0; ++line, --left) {
            const LogEvent& one = **line;
            if (one.Is(kSeesLeader, kHigherTerm, kRejectsStaleTerm, kReaches, kWins, kVotes,
                       kStarts))
                return one.at;
            if (one.Is(kFollows) && one.at > lost_leadership_at_ + timeout_ / 2) return one.at;
        }
        return std::nullopt;
    }

    // Returns a downtime of `server` that overlaps [from, to], or null.
    [[nodiscard]] const Incident* DownWithin(NodeId server, Micros from, Micros to) const {
        auto down = std::ranges::upper_bound(downs_, to, {}, &Incident::from);
        for (int left = 300; down != downs_.begin() && left > 0; --left) {
            if ((--down)->server != server) continue;
            // Without a line about its end, it counts only until the next refusal would be due.
            const LogEvent* const last =
                down->evidence.back() != nullptr ? down->evidence.back() : down->evidence[0];
            const Micros grace =
                down->until && down->count == 0 ? 0 : std::max(4 * timeout_, 6 * kSecond);
            const Micros until = down->until.value_or(last->at) + (down->until ? grace / 6 : grace);
            return until >= from ? &*down : nullptr;
        }
        return nullptr;
    }

    [[nodiscard]] const LogEvent* EarliestTimeout() const {
        return follower_timeouts_.empty() ? nullptr : follower_timeouts_[0];
    }

    // ---- The rules ----

    // Leadership transfer: the winner was told to campaign, or the old leader logged a transfer and
    // no follower timed out.
    [[nodiscard]] Verdict HandedOver() const {
        const LogEvent* const told = FindTransferTo(trace_, lines_, next_, uncertainty_);
        const Micros about =
            end_ != nullptr ? std::min(end_->at, next_.at + uncertainty_) : lost_leadership_at_;
        const auto own =
            lines_.Of(old_.leader, std::max(about - timeout_, old_.at), about + timeout_ / 2);
        const LogEvent* const gives =
            LogEventIndex::First(own, kTransfersLeadership, kTransfersToCompact);
        const LogEvent* stops = LogEventIndex::First(own, kStops);
        const LogEvent* removal = Removal();
        if (const LogEvent* const leaves =
                told != nullptr && end_ == nullptr ? Departure() : nullptr)
            (leaves->Is(kRemoves) ? removal : stops) = leaves;
        const bool at_once = elected() && next_.at - about < timeout_ / 2 + leeway();
        const bool willing =
            follower_timeouts_.empty() && (end_ == nullptr || !end_->Is(kNoQuorum, kStarts));
        if (told == nullptr && (gives == nullptr || !willing ||
                                ((stops != nullptr || removal != nullptr) && !at_once)))
            return std::nullopt;
        const bool compacts = gives != nullptr && gives->Is(kTransfersToCompact);
        const ChangeCause cause = removal != nullptr ? ChangeCause::kTransferredToLeave
                                  : stops != nullptr ? ChangeCause::kTransferredToStop
                                  : compacts         ? ChangeCause::kTransferredToCompact
                                                     : ChangeCause::kTransferred;
        return Diagnosis{
            cause, {removal, stops, gives, told}, {}, (gives != nullptr ? gives : told)->at};
    }

    // Returns a peer's line showing that the old leader left or shut down gracefully right after
    // the next election, and had been reachable until then. Null if there is none.
    [[nodiscard]] const LogEvent* Departure() const {
        if (!timed() || !trace_.has_timestamps || next_.leader == old_.leader) return nullptr;
        for (const LogEvent* line :
             lines_.About(old_.leader, std::max(old_.at, next_.at - 3 * timeout_),
                          next_.at + 3 * kSecond / 2)) {
            if (line->detail == EventDetail::kLeaving && line->at >= next_.at - leeway() &&
                HaveKnownOffset(line->server, next_.proof->server))
                return line;
            if (line->IsConnectionError()) break;
        }
        return nullptr;
    }

    // Without the logs of the old leader and the winner: nobody timed out, the first election
    // succeeded, and the old leader went on to leave, which it does only after a transfer.
    [[nodiscard]] Verdict LeftAfterElection() const {
        if (end_ != nullptr || !follower_timeouts_.empty() || next_.term != old_.last_term + 1)
            return std::nullopt;
        const LogEvent* const leaves = Departure();
        if (leaves == nullptr) return std::nullopt;
        return Diagnosis{leaves->Is(kRemoves) ? ChangeCause::kTransferredToLeave
                                              : ChangeCause::kTransferredToStop,
                         {leaves},
                         {},
                         next_.at};
    }

    // Returns a line that removes the old leader while it leads, or null. A successor may also
    // remove a leader that has failed.
    [[nodiscard]] const LogEvent* Removal() const {
        const Micros from = std::max(old_.at, lost_leadership_at_ - 4 * timeout_);
        const Micros noticed =
            follower_timeouts_.empty() ? lost_leadership_at_ : EarliestTimeout()->at;
        for (const auto near : {lines_.Of(old_.leader, from, lost_leadership_at_ + leeway()),
                                lines_.About(old_.leader, from, noticed - timeout_ / 4)}) {
            for (const LogEvent* line : near) {
                const bool by_successor = line->detail == EventDetail::kByLeader &&
                                          line->server != old_.leader && line->server != kNobody;
                if (line->Is(kRemoves) && line->peer == old_.leader && !by_successor &&
                    line->detail != EventDetail::kReplayed)
                    return line;
            }
        }
        return nullptr;
    }

    [[nodiscard]] Verdict Removed() const {
        const LogEvent* const removal = Removal();
        if (removal != nullptr) return Diagnosis{ChangeCause::kRemoved, {removal}, {}, removal->at};
        // NATS logs every loss of leadership, within seconds, except that by a removal.
        if (end_ != nullptr && end_->detail == EventDetail::kUnlogged && timed() &&
            end_->at > next_.at + trace_.system->notice_delay_min + leeway() &&
            trace_.Covers(old_.leader, next_.at - uncertainty_, end_->at))
            return Diagnosis{ChangeCause::kRemoved, {end_}, {}, next_.at};
        return std::nullopt;
    }

    // The old leader went down while still leader, and no later than the followers noticed.
    [[nodiscard]] Verdict Ended() const {
        if (end_ != nullptr && end_->Is(kCrashes) && end_->at <= next_.at + uncertainty_)
            return Diagnosis{ChangeCause::kCrashed, {end_}, {}, lost_leadership_at_};
        if (end_ != nullptr && !end_->Is(kStarts, kStops) && !trace_[old_.leader].shares_file)
            return std::nullopt;
        const Incident* down =
            DownWithin(old_.leader, std::max(old_.at, lost_leadership_at_ - 4 * timeout_),
                       lost_leadership_at_ + leeway() + timeout_ / 10);
        if (down == nullptr && end_ == nullptr && elected() && !timed()) down = DownWhenLost();
        if (down != nullptr && down->from + uncertainty_ < old_.at) down = nullptr;
        // It may have come back and been elected again, unseen.
        if (down != nullptr &&
            LogEventIndex::First(
                lines_.About(old_.leader,
                             down->count > 0 && down->until ? *down->until : down->from + kSecond,
                             lost_leadership_at_),
                kSeesLeader) != nullptr)
            down = nullptr;
        if (down == nullptr || (end_ == nullptr && !LedUntil(*down->evidence[0], down->from)))
            return EndedUnseen();
        Diagnosis reason{
            down->evidence[0]->Is(kStops) ? ChangeCause::kStopped : ChangeCause::kProcessEnded,
            down->evidence,
            {},
            down->from,
            down->until};
        if (!follower_timeouts_.empty() && follower_timeouts_[0]->at < down->from + timeout_ / 2)
            reason.since = std::min(down->from, UnheardSince());
        Evidence starts;
        Micros last_alive = kDistantPast;
        for (const NodeId id : trace_.ids()) {
            if (!lines_.IsMember(id, lost_leadership_at_)) continue;
            const LogEvent* const start = down->until ? StartNear(id, *down->until) : nullptr;
            if (start == nullptr || lines_.Before(*start) == nullptr) return reason;
            starts.push_back(start);
            last_alive = std::max(last_alive, lines_.Before(*start)->at);
        }
        if (starts.size() < std::max<std::size_t>(voters_, 2) || last_alive >= next_.at ||
            last_alive + uncertainty_ >= std::ranges::min(starts)->at || !WereDownTogether(starts))
            return reason;
        return Diagnosis{ChangeCause::kAllRestarted,
                         starts,
                         {},
                         std::min(*reason.since, std::ranges::min(starts)->at)};
    }

    // The next leader may be named long after its election. Returns the old leader's downtime at
    // the moment when a follower lost it, or null.
    [[nodiscard]] const Incident* DownWhenLost() const {
        for (const LogEvent* line : lines_.About(old_.leader, old_.at, next_.at)) {
            if (!line->Is(kLostLeader) || line->term < old_.last_term) continue;
            const Incident* const down = DownWithin(old_.leader, line->at, line->at + timeout_ / 2);
            if (down != nullptr && HaveKnownOffset(line->server, down->evidence[0]->server))
                return down;
        }
        return nullptr;
    }

    // `sign` shows that the old leader was gone from `at`. Returns false if it is the line of a
    // peer that may not have been following it just before. The leadership may then have ended
    // earlier.
    [[nodiscard]] bool LedUntil(const LogEvent& sign, Micros at) const {
        const NodeId witness = sign.server;
        if (witness == old_.leader) return true;
        const Micros recently = at - 2 * timeout_ - leeway();
        for (const LogEvent* line : lines_.About(old_.leader, recently, at + 3 * timeout_)) {
            if (line->Is(kLostLeader) && HaveKnownOffset(line->server, witness)) return true;
        }
        bool follows = HaveKnownOffset(witness, old_.proof->server) &&
                       (witness == kNobody || trace_[witness].periods.empty() ||
                        trace_.Covers(witness, std::min(old_.at + leeway(), at), at));
        for (const LogEvent* line : lines_.Of(witness, old_.at, at)) {
            if (line->Is(kStarts) || (line->Is(kTimesOut) && line->at < recently)) follows = false;
            // A line without a term may name a deposed leader that has not noticed yet.
            const bool stale = line->Is(kSeesLeader) && line->term == 0 && old_.term != 0 &&
                               line->peer != old_.leader && next_.term == old_.last_term + 1;
            if (line->Is(kSeesLeader, kFollows) && line->peer != kNobody && !stale)
                follows = line->peer == old_.leader && (line->term == 0 || line->term >= old_.term);
        }
        return follows;
    }

    // Silence does not show that a server was already down when the first one started again. That
    // takes a start of its own, or a refused connection, at about that time.
    [[nodiscard]] bool WereDownTogether(const Evidence& starts) const {
        const Micros first = std::ranges::min(starts)->at;
        const Micros soon = first + 3 * kSecond + leeway();
        return std::ranges::all_of(starts, [&](const LogEvent* start) {
            return start->at <= soon ||
                   LogEventIndex::First(lines_.About(start->server, first, soon),
                                        kConnectionRefused) != nullptr;
        });
    }

    [[nodiscard]] const LogEvent* StartNear(NodeId server, Micros at) const {
        const LogEvent* nearest = nullptr;
        for (const LogEvent* line : lines_.Of(server, old_.at, next_.at + 20 * kSecond)) {
            if (!line->Is(kStarts)) continue;
            if (nearest == nullptr || std::abs(line->at - at) < std::abs(nearest->at - at))
                nearest = line;
        }
        return nearest;
    }

    // As in a power failure, the log breaks off and resumes with a start. If its connections closed
    // only later, it may have hung and been killed, so the rule does not apply.
    [[nodiscard]] Verdict EndedUnseen() const {
        if (end_ != nullptr && end_->Is(kStops) && end_->at <= next_.at + uncertainty_)
            return Diagnosis{ChangeCause::kStopped, {end_}, {}, lost_leadership_at_};
        if (end_ == nullptr) return ClosedConnections();
        if (!end_->Is(kStarts) || !trace_.logs_step_down) return std::nullopt;
        const LogEvent* const last = lines_.Before(*end_);
        if (last == nullptr || last->at > lost_leadership_at_ + uncertainty_) return std::nullopt;
        const LogEvent* const closed = LogEventIndex::First(
            lines_.About(old_.leader, lost_leadership_at_, end_->at - 2 * kSecond),
            kConnectionClosed);
        if (closed != nullptr) return std::nullopt;
        return Diagnosis{ChangeCause::kProcessEnded, {last, end_}, {}, UnheardSince(), end_->at};
    }

    // Without the old leader's log: it closed its connections, and the followers timed out one
    // election timeout later. After a stall or a partition, connections close only afterwards.
    [[nodiscard]] Verdict ClosedConnections() const {
        if (!trace_.has_timestamps || (!timed() && follower_timeouts_.empty())) return std::nullopt;
        const Micros noticed = follower_timeouts_.empty() ? next_.at : EarliestTimeout()->at;
        const Micros from = std::max(old_.at, noticed - timeout_ * 5 / 2 - leeway());
        // A system without leader stickiness may react to the closed connection itself.
        const Micros until = trace_.system->sticky_leader ? noticed - timeout_ / 2 + leeway() / 2
                                                          : noticed + timeout_ / 50;
        if (trace_.Covers(old_.leader, noticed, noticed)) return std::nullopt;
        const LogEvent* closed = nullptr;
        for (const LogEvent* line : lines_.About(old_.leader, from - 10 * kSecond, until)) {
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
        const Micros near = timeout_ / 10;
        return std::ranges::any_of(
            lines_.Of(closed.server, closed.at - near, closed.at + near),
            [&](const LogEvent* line) {
                return line->Is(kSeesLeader)
                           ? line->peer == old_.leader && closed.at < next_.at - near
                           : line->Is(kConnectionClosed) && elected() &&
                                 line->peer == next_.leader && line->peer != old_.leader;
            });
    }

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

    // Returns whether the old leader's log rules out that it was waiting for its disk.
    [[nodiscard]] bool DiskIsRuledOut() const {
        constexpr Micros kReportAwaited = 12 * kSecond;
        if (!trace_.system->disk_blocks_heartbeats) return true;
        const auto own = lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at + kReportAwaited);
        if (LogEventIndex::First(own, kUnresponsive, kConnectionRefused) != nullptr) return true;
        return trace_.Covers(old_.leader, end_->at, end_->at + kReportAwaited) &&
               LogEventIndex::First(own, kStarts) == nullptr;
    }

    [[nodiscard]] Verdict Stalled() const {
        if (end_ == nullptr) return std::nullopt;
        const Micros grain = end_->whole_seconds ? kSecond : 0;
        const LogEvent* stall = SlowWrite();
        for (const LogEvent* line :
             lines_.Of(old_.leader,
                       std::max(std::min(lost_leadership_at_, end_->at - 2 * timeout_), old_.at),
                       end_->at + timeout_ / 2 + grain)) {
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

    // The old leader's log shows a stall, but not its duration.
    [[nodiscard]] Verdict StalledForLong() const {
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

    // A running but partitioned leader logs errors promptly. This one did not, and then continued
    // without a restart, so it was paused.
    [[nodiscard]] Verdict FellSilent() const {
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
    [[nodiscard]] Verdict WasGivenUp() const {
        if (end_ == nullptr || !end_->Is(kSeesLeader) || end_->whole_seconds ||
            trace_.system != &kOvsdb ||
            !trace_.Covers(old_.leader, std::max(old_.at, end_->at - 5 * timeout_), end_->at))
            return std::nullopt;
        const Micros near = timeout_ / 20;
        const LogEvent* closed = nullptr;
        for (const LogEvent* line :
             lines_.Of(old_.leader, std::max(old_.at, end_->at - 5 * timeout_), end_->at + near)) {
            if (line->Is(kUnresponsive) ||
                (line->IsConnectionError() && line->at < end_->at - near))
                return std::nullopt;
            if (line->Is(kConnectionClosed) && line->peer == end_->peer) closed = line;
        }
        if (closed == nullptr || (timed() && next_.at > end_->at - timeout_ / 2))
            return std::nullopt;
        const Micros since =
            timed() ? std::min(UnheardSince(), end_->at - timeout_) : end_->at - timeout_;
        return Diagnosis{
            ChangeCause::kFellSilent, {end_, closed}, {}, std::max(since, old_.at), end_->at};
    }

    [[nodiscard]] Verdict HeardNoMajority() const {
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
                                BackAt().value_or(next_.at) > next_.at + uncertainty_ &&
                                next_.at - lost_leadership_at_ < 4 * timeout_;
        const bool saw_closes =
            LogEventIndex::First(lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at),
                                 kConnectionClosed, kConnectionRefused) != nullptr;
        const bool others_ran =
            (running >= majority() || (without_it && !saw_closes)) && ShowsPartition();
        const bool may_have_stalled = (!DiskIsRuledOut() && !saw_closes) ||
                                      (end_->detail == EventDetail::kMayBeLate && !LostAt());
        const ChangeCause cause = may_have_stalled ? ChangeCause::kQuorumOrStall
                                  : others_ran     ? ChangeCause::kCutOff
                                                   : ChangeCause::kNoMajority;
        return Diagnosis{cause, {end_, EarliestTimeout()}, {}, UnheardSince(), BackAt()};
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
        const Micros back = BackAt().value_or(trace_.ends_at);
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
    [[nodiscard]] Verdict NewMember() const {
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

    // Returns a line from either side that shows which server brought the higher term, or null.
    [[nodiscard]] const LogEvent* Messenger() const {
        if (end_ == nullptr || !end_->Is(kHigherTerm)) return nullptr;
        if (end_->peer != kNobody) return end_;
        const Micros near = leeway() + timeout_ / 10;
        return LogEventIndex::First(lines_.About(old_.leader, end_->at - near, end_->at + near),
                                    kRejectsStaleTerm);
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
            if (!line->Is(kUnresponsive, kConnectionRefused)) continue;
            if (line->peer != other) return nullptr;
            if (line->at - line->repeats < end_->at - timeout_) complaint = line;
        }
        return complaint;
    }

    // A higher term deposed the leader while a majority still followed it. The other server is
    // blamed if it had been out of contact for longer than the remaining followers would wait.
    [[nodiscard]] Verdict Disturbed() const {
        if (end_ == nullptr) {
            const Verdict by_writer = Abandoned() == nullptr ? DisturbedByWriter() : std::nullopt;
            return by_writer ? by_writer : DisturbedBeforeFollower();
        }
        if (end_->Is(kHasNoLeader)) return DisturbedWithoutTerms();
        if (!end_->Is(kHigherTerm) || Abandoned() != nullptr || !LedUntilEnd()) return std::nullopt;
        if (end_->detail == EventDetail::kFromLeader) return std::nullopt;
        if (!trace_.system->sticky_leader) return DisturbedAcrossOneLink();
        const LogEvent* const messenger = Messenger();
        if (elected() && next_.at + uncertainty_ < end_->at) return std::nullopt;
        if (messenger == nullptr) return DisturbedByUnnamed();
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
            LogEventIndex::First(lines_.Of(old_.leader, alarm->at - 2 * timeout_ - uncertainty_,
                                           end_->at - timeout_ / 4),
                                 kUnresponsive, kConnectionRefused, kConnectionClosed,
                                 kKeepsLeader) != nullptr;
        const bool for_long =
            ran && ((term != 0 && messenger->term >= term + 2) ||
                    (alarm != nullptr && end_->at - alarm->at > timeout_ * 3 / 2 + uncertainty_));
        const bool from_before = old_.timing != ElectionTiming::kLate && trace_.has_timestamps &&
                                 end_->at - old_.at < timeout_ / 2;
        const ChangeCause cause = for_long || from_before || MissedAlone(other) != nullptr
                                      ? ChangeCause::kDisrupted
                                      : ChangeCause::kEitherUnreachable;
        return Diagnosis{
            cause, {alarm != nullptr ? alarm : MissedAlone(other), messenger, end_}, other};
    }

    // The old leader's log does not say who brought the higher term. No other leader had it, since
    // the next one appeared only later. The term is older than any fault of the old leader if that
    // had only just been elected, or had ignored a candidate a whole timeout before.
    [[nodiscard]] Verdict DisturbedByUnnamed() const {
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

    // Without the old leader's log: a server that had campaigned alone for several terms rejected a
    // message of the old leader, which was therefore still leading, and the election followed.
    [[nodiscard]] Verdict DisturbedByWriter() const {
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

    // Without the old leader's log: a follower ignored a candidate, and went on hearing the old
    // leader. The old leader then won a term beyond the candidate's, so it had adopted that term.
    [[nodiscard]] Verdict DisturbedBeforeFollower() const {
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
    [[nodiscard]] Verdict DisturbedWithoutTerms() const {
        if (!timed() || !trace_.logs_step_down || end_->detail != EventDetail::kNone ||
            next_.leader == old_.leader || !HaveKnownOffset(old_.leader, next_.proof->server) ||
            std::abs(next_.at - end_->at) > timeout_ / 4)
            return std::nullopt;
        for (const NodeId id : others_) {
            const LogEvent* alone = nullptr;
            for (const LogEvent* line : lines_.Of(id, old_.at - timeout_, next_.at + timeout_)) {
                if (line->Is(kHasNoLeader) && alone == nullptr) alone = line;
                if (!line->Is(kSeesLeader, kWins, kStarts)) continue;
                const bool returns = !line->Is(kStarts) && line->at >= next_.at - timeout_ / 4 &&
                                     (line->Is(kWins) ? id : line->peer) == next_.leader;
                if (returns && alone != nullptr && alone->at < end_->at - timeout_ - uncertainty_)
                    return Diagnosis{ChangeCause::kDisrupted, {alone, end_}, id};
                alone = nullptr;
            }
        }
        const LogEvent* const back =
            LogEventIndex::First(lines_.Of(old_.leader, end_->at, end_->at + 15 * timeout_),
                                 kSeesLeader, kWins, kStarts, kStops);
        if (back == nullptr || back->Is(kStarts, kStops) ||
            back->at < std::max(end_->at, next_.at) + timeout_ / 2 + uncertainty_)
            return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {end_, back}, next_.leader};
    }

    // For systems without leader stickiness: only the link between the old and new leader failed.
    [[nodiscard]] Verdict DisturbedAcrossOneLink() const {
        if (!elected() || end_->at > next_.at + timeout_ / 4) return std::nullopt;
        const LogEvent* missed = nullptr;
        for (const LogEvent* line : lines_.Of(old_.leader, next_.at - timeout_, end_->at)) {
            if (line->Is(kUnresponsive) && line->peer != next_.leader) return std::nullopt;
            if (line->Is(kUnresponsive) && line->at < end_->at - timeout_ / 20) missed = line;
        }
        if (missed == nullptr) return std::nullopt;
        return Diagnosis{ChangeCause::kDisrupted, {missed, EarliestTimeout(), end_}, next_.leader};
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

    // A partition: the old leader was running meanwhile, or it learned of the election immediately
    // although its own messages were lost (a one-way partition).
    [[nodiscard]] Verdict RanUnheard() const {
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
                         BackAt()};
    }

    // For systems that do not log why a leader steps down. It did so after its successor's
    // election, and still heard of no leader for a while: it was running, but unreachable.
    [[nodiscard]] Verdict SteppedDownAlone() const {
        if (end_ == nullptr || !end_->Is(kHasNoLeader) || !timed()) return std::nullopt;
        const Micros alone_until = end_->at + timeout_;
        if (next_.at + uncertainty_ + timeout_ / 4 > end_->at ||
            BackAt().value_or(alone_until) < alone_until ||
            !trace_.Covers(old_.leader, next_.at, alone_until))
            return std::nullopt;
        return Diagnosis{
            ChangeCause::kCutOff, {end_}, {}, std::max(next_.at - timeout_, old_.at), BackAt()};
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
        // A follower that has been campaigning for long may itself have been unreachable.
        if (missed && (follower_timeouts_.empty() || Abandoned() != nullptr ||
                       lost_leadership_at_ - follower_timeouts_[0]->at < timeout_)) {
            reason.since = UnheardSince();
            reason.until = end_ != nullptr ? end_->at : next_.at;
        }
        return reason;
    }

    const ClusterTrace& trace_;
    const LogEventIndex& lines_;
    std::span<const Incident> downs_;
    const LeaderTerm& old_;
    const LeaderTerm& next_;
    const Micros timeout_;
    std::vector<NodeId> others_{};  // The other members when leadership was lost.
    std::size_t voters_ = 0;
    Micros uncertainty_ = 0;         // When comparing two servers' timestamps.
    const LogEvent* end_ = nullptr;  // See `EndOfLeadership`; null if not logged.
    Micros lost_leadership_at_ = 0;  // Time of `end_` or of the election, if earlier.
    Evidence follower_timeouts_{};   // One per server that timed out, earliest first.
};

}  // namespace

const LogEvent* FindTransferTo(const ClusterTrace& trace, const LogEventIndex& lines,
                               const LeaderTerm& next, Micros uncertainty) {
    using enum LogEventKind;
    if (next.leader == kNobody) return nullptr;
    const Micros from = next.at - 2 * trace.election_timeout - uncertainty;
    const LogEvent* told = nullptr;
    for (const LogEvent* line : lines.Of(next.leader, from, next.at)) {
        if (line == next.proof) break;
        if (line->Is(kToldToCampaign, kTimesOut, kWins))
            told = line->Is(kToldToCampaign) ? line : nullptr;
    }
    if (told != nullptr && (!trace[next.leader].shares_file || told->peer != kNobody)) return told;
    if (next.proof->server == next.leader) return nullptr;
    for (const LogEvent* line : lines.About(next.leader, from, next.at + uncertainty)) {
        if (line->detail == EventDetail::kNoPreVote && line->term == next.term) return line;
    }
    return nullptr;
}

LeaderChange ExplainChange(const ClusterTrace& trace, const LogEventIndex& lines,
                           std::span<const Incident> downs, const LeaderTerm& old,
                           const LeaderTerm& next) {
    return CauseClassifier(trace, lines, downs, old, next).Result();
}

}  // namespace raft::logs
