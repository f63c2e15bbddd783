// Classifies the cause of a leader change. There is one rule per cause, the most reliable first.
#include <algorithm>
#include <cstdlib>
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
          timeout_(trace.election_timeout),
          majority_(std::max<std::size_t>(trace.servers.size(), 3) / 2 + 1) {
        for (const TraceServer& server : trace.servers)
            uncertainty_ = std::max(uncertainty_, server.clock.uncertainty);
        if (old.proof->whole_seconds) uncertainty_ = std::max(uncertainty_, kSecond);
        if (!trace.has_timestamps) uncertainty_ = 5 * timeout_;
        end_ = EndOfLeadership();
        lost_leadership_at_ = end_ == nullptr ? next.at : std::min(end_->at, next.at);
        for (const NodeId id : trace.ids()) {
            const LogEvent* const alarm = id == old.leader ? nullptr : FirstTimeoutOf(id);
            if (alarm != nullptr) follower_timeouts_.push_back(alarm);
        }
        std::ranges::sort(follower_timeouts_);
    }

    [[nodiscard]] LeaderChange Result() const {
        LeaderChange change{old_.leader, next_, Why()};
        Diagnosis& reason = change.reason;
        if (const LogEvent* const sign = EndedAfterwards(reason)) {
            reason.then_ended = true;
            reason.evidence.push_back(sign);
        }
        const bool ended =
            reason.cause >= ChangeCause::kStopped && reason.cause <= ChangeCause::kAllRestarted;
        if (!elected() && end_ == nullptr && !ended && Abandoned() == nullptr) return change;
        // The old leader may have kept working between the fault and the first line about it.
        Micros over = std::min(lost_leadership_at_,
                               Abandoned() != nullptr ? Abandoned()->at : lost_leadership_at_);
        if (reason.since && reason.cause >= ChangeCause::kStopped &&
            reason.cause <= ChangeCause::kCutOff)
            over = std::min(over, *reason.since);
        over = std::max(over, old_.at);
        change.leaderless = std::max<Micros>(next_.at - over, 0);
        if (elected() && (!timed() || reason.cause == ChangeCause::kLeaderBetween))
            change.leaderless.reset();
        if (!elected()) change.to.at = end_ != nullptr && !ended ? lost_leadership_at_ : over;
        return change;
    }

  private:
    using Verdict = std::optional<Diagnosis>;

    [[nodiscard]] Diagnosis Why() const {
        for (const auto rule :
             {&CauseClassifier::HandedOver, &CauseClassifier::Ended, &CauseClassifier::Stalled,
              &CauseClassifier::FellSilent, &CauseClassifier::HeardNoMajority,
              &CauseClassifier::Disturbed, &CauseClassifier::RanUnheard}) {
            auto reason = (this->*rule)();
            if (reason)
                return MayHideLeader(*reason) ? Diagnosis{ChangeCause::kLeaderBetween, {end_}}
                                              : std::move(*reason);
        }
        return NotKnown();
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

    // Returns whether an unlogged leader may have intervened: terms were skipped, the election came
    // long after the fault, and some server's wins would not be visible.
    [[nodiscard]] bool MayHideLeader(const Diagnosis& reason) const {
        if (!elected() || old_.term == 0 || next_.term <= old_.term + 1) return false;
        const auto unseen = [](const TraceServer& one) {
            return one.files.empty() || one.shares_file;
        };
        return next_.at - reason.since.value_or(lost_leadership_at_) >
                   std::max(4 * timeout_, 15 * kSecond) &&
               (!timed() || std::ranges::any_of(trace_.servers, unseen));
    }

    // ---- Observations shared by the rules ----

    [[nodiscard]] bool elected() const { return next_.leader != kNobody; }

    // Tolerance for late timestamps. Capped, so that an unknown clock offset explains nothing away.
    [[nodiscard]] Micros leeway() const { return std::min(uncertainty_, kSecond); }

    // Returns whether the time of the election is known, and not only that it happened.
    [[nodiscard]] bool timed() const { return elected() && !next_.proof->Is(kLostLeader); }

    // The first of the old leader's lines that a leader would not write.
    [[nodiscard]] const LogEvent* EndOfLeadership() const {
        const LogEventIndex::Span own = lines_.Of(old_.leader);
        // A log without the win that starts after the next election covers a different period.
        const bool covers =
            old_.proof->server == old_.leader || (!own.empty() && own[0]->at < next_.at);
        if (!covers && old_.election_seen) return nullptr;
        auto line = old_.proof->Is(kWins)
                        ? std::ranges::upper_bound(own, old_.proof)
                        : std::ranges::lower_bound(own, old_.at, {}, &LogEvent::at);
        for (int beyond = 0; line != own.end() && beyond < 300; ++line) {
            const LogEvent& one = **line;
            if (one.at > next_.at) ++beyond;
            if (one.Is(kStarts, kStops, kNoQuorum, kTimesOut, kToldToCampaign, kAsksPreVote))
                return &one;
            if (one.Is(kFollows, kHigherTerm) && (one.term == 0 || one.term >= old_.term))
                return &one;
            if (one.Is(kCampaigns, kWins, kVotes, kSeesLeader) && one.term > old_.term) return &one;
        }
        return nullptr;
    }

    // Returns the event at which `server` began to time out on the old leader, or null if it was no
    // longer doing so when leadership was lost.
    [[nodiscard]] const LogEvent* FirstTimeoutOf(NodeId server) const {
        const LogEvent* first = nullptr;
        Micros last = kDistantPast;
        for (const LogEvent* line :
             lines_.Of(server, old_.at - 4 * timeout_,
                       lost_leadership_at_ + std::min(uncertainty_, timeout_ / 10))) {
            const bool content = line->Is(kSeesLeader, kFollows) && line->peer == old_.leader &&
                                 line->term <= old_.term;
            const bool elects_it = line->Is(kFollows, kVotes) && line->at <= old_.at + uncertainty_;
            if (content || elects_it || line->Is(kStarts)) first = nullptr;
            if (!line->Is(kTimesOut, kAsksPreVote, kCampaigns)) continue;
            if (first == nullptr || line->at - last > 4 * timeout_) first = line;
            last = line->at;
        }
        return lost_leadership_at_ - last > 4 * timeout_ + uncertainty_ ? nullptr : first;
    }

    // Returns the follower timeout that cost the old leader its majority, or null.
    [[nodiscard]] const LogEvent* Abandoned() const {
        const std::size_t spare = std::max<std::size_t>(trace_.servers.size(), 3) - majority_;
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
        return std::max(noticed - timeout_, old_.at);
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
            if ((--down)->server == server)
                return down->until.value_or(to) >= from ? &*down : nullptr;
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
        const LogEvent* told = nullptr;
        for (const LogEvent* line :
             elected() ? lines_.Of(next_.leader, next_.at - 2 * timeout_ - uncertainty_, next_.at)
                       : LogEventIndex::Span()) {
            if (line == next_.proof) break;
            if (line->Is(kToldToCampaign, kTimesOut, kWins))
                told = line->Is(kToldToCampaign) ? line : nullptr;
        }
        if (told != nullptr && trace_[next_.leader].shares_file && told->peer == kNobody)
            told = nullptr;
        const Micros about =
            end_ != nullptr ? std::min(end_->at, next_.at + uncertainty_) : lost_leadership_at_;
        const auto own =
            lines_.Of(old_.leader, std::max(about - timeout_, old_.at), about + timeout_ / 2);
        const LogEvent* const gives =
            LogEventIndex::First(own, kTransfersLeadership, kTransfersToCompact);
        const LogEvent* const stops = LogEventIndex::First(own, kStops);
        const bool at_once = elected() && next_.at - about < timeout_ * 3 / 4 + leeway();
        const bool willing =
            follower_timeouts_.empty() && (end_ == nullptr || !end_->Is(kNoQuorum, kStarts));
        if (told == nullptr && (gives == nullptr || !willing || (stops != nullptr && !at_once)))
            return std::nullopt;
        const bool compacts = gives != nullptr && gives->Is(kTransfersToCompact);
        const ChangeCause cause = stops != nullptr ? ChangeCause::kTransferredToStop
                                  : compacts       ? ChangeCause::kTransferredToCompact
                                                   : ChangeCause::kTransferred;
        return Diagnosis{cause, {stops, gives, told}, {}, (gives != nullptr ? gives : told)->at};
    }

    // The old leader went down while still leader, and no later than the followers noticed.
    [[nodiscard]] Verdict Ended() const {
        if (end_ != nullptr && !end_->Is(kStarts, kStops) && !trace_[old_.leader].shares_file)
            return std::nullopt;
        const Incident* down =
            DownWithin(old_.leader, std::max(old_.at, lost_leadership_at_ - 4 * timeout_),
                       lost_leadership_at_ + leeway() + timeout_ / 10);
        if (down != nullptr && down->from + uncertainty_ < old_.at) down = nullptr;
        if (down == nullptr) return EndedUnseen();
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
            const LogEvent* const start = down->until ? StartNear(id, *down->until) : nullptr;
            if (start == nullptr || lines_.Before(*start) == nullptr) return reason;
            starts.push_back(start);
            last_alive = std::max(last_alive, lines_.Before(*start)->at);
        }
        if (starts.size() < 2 || last_alive >= next_.at ||
            last_alive + uncertainty_ >= std::ranges::min(starts)->at)
            return reason;
        return Diagnosis{ChangeCause::kAllRestarted,
                         starts,
                         {},
                         std::min(*reason.since, std::ranges::min(starts)->at)};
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
        if (end_ == nullptr || !end_->Is(kStarts)) return std::nullopt;
        const LogEvent* const last = lines_.Before(*end_);
        if (last == nullptr || last->at > lost_leadership_at_ + uncertainty_) return std::nullopt;
        const LogEvent* const closed = LogEventIndex::First(
            lines_.About(old_.leader, lost_leadership_at_, end_->at - 2 * kSecond),
            kConnectionClosed);
        if (closed != nullptr) return std::nullopt;
        return Diagnosis{ChangeCause::kProcessEnded, {last, end_}, {}, UnheardSince(), end_->at};
    }

    [[nodiscard]] Verdict Stalled() const {
        if (end_ == nullptr) return std::nullopt;
        const Micros grain = end_->whole_seconds ? kSecond : 0;
        const auto own = lines_.Of(
            old_.leader, std::max(std::min(lost_leadership_at_, end_->at - 2 * timeout_), old_.at),
            end_->at + timeout_ / 2 + grain);
        const LogEvent* stall = nullptr;
        for (const LogEvent* line : own) {
            // etcd logs the delay beyond two heartbeat intervals, measured from the last heartbeat
            // that it sent, even if that was in an earlier term.
            const bool began_as_leader = !old_.election_seen || !trace_.has_timestamps ||
                                         line->at - line->length >= old_.at - grain;
            if (!line->Is(kStalled, kSlowDisk) || line->length < timeout_ * 7 / 10 ||
                !began_as_leader)
                continue;
            if (stall == nullptr || line->Is(kSlowDisk)) stall = line;
        }
        if (stall == nullptr) return StalledForLong();
        return Diagnosis{stall->Is(kSlowDisk) ? ChangeCause::kStalledOnDisk : ChangeCause::kStalled,
                         {stall, EarliestTimeout()},
                         {},
                         stall->at - stall->length,
                         stall->at};
    }

    // The old leader's log shows a stall, but not its duration.
    [[nodiscard]] Verdict StalledForLong() const {
        const LogEvent* const stall = lines_.Before(*end_);
        if (stall == nullptr || !stall->Is(kStalled) || stall->length != 0) return std::nullopt;
        if (trace_[old_.leader].shares_file) return std::nullopt;
        const Micros since = follower_timeouts_.empty()
                                 ? end_->at
                                 : std::max(follower_timeouts_[0]->at - timeout_, old_.at);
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
        if (!trace_.has_timestamps || trace_[old_.leader].shares_file) return std::nullopt;
        const Micros due =
            *lost + timeout_ * within / (trace_.timeout_logged ? 100 : 50) + uncertainty_;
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

    [[nodiscard]] Verdict HeardNoMajority() const {
        if (end_ == nullptr || end_->Is(kStarts, kStops)) return std::nullopt;
        Diagnosis others{ChangeCause::kOthersDown, {end_}};
        std::size_t running = 0;
        for (const NodeId id : trace_.ids()) {
            if (id == old_.leader) continue;
            const Incident* const down =
                DownWithin(id, std::max(lost_leadership_at_ - 2 * timeout_, old_.at),
                           lost_leadership_at_ + leeway());
            if (down != nullptr) others.evidence.push_back(down->evidence[0]);
            const auto own = lines_.Of(id, lost_leadership_at_ - 2 * timeout_ - uncertainty_,
                                       std::min(next_.at, lost_leadership_at_ + 3 * timeout_) +
                                           uncertainty_ + timeout_ / 10);
            if (down == nullptr &&
                LogEventIndex::First(own, kTimesOut, kVotes, kSeesLeader, kKeepsLeader) != nullptr)
                ++running;
        }
        const std::size_t gone = others.evidence.size() - 1;
        if (gone > 0 && trace_.servers.size() - gone < majority_) return others;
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
        const bool without_it = elected() && next_.leader != old_.leader &&
                                BackAt().value_or(next_.at) > next_.at + uncertainty_;
        const ChangeCause cause =
            running >= majority_ || without_it ? ChangeCause::kCutOff : ChangeCause::kNoMajority;
        return Diagnosis{cause, {end_, EarliestTimeout()}, {}, UnheardSince(), BackAt()};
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
        for (const LogEvent* line : lines_.Of(old_.leader, end_->at - 4 * timeout_, end_->at)) {
            if (!line->Is(kUnresponsive, kConnectionRefused)) continue;
            if (line->peer != other) return nullptr;
            if (line->at - line->repeats < end_->at - timeout_) complaint = line;
        }
        return complaint;
    }

    // A higher term deposed the leader while a majority still followed it. The other server is
    // blamed if it had been out of contact for longer than the remaining followers would wait.
    [[nodiscard]] Verdict Disturbed() const {
        if (end_ == nullptr || !end_->Is(kHigherTerm) || Abandoned() != nullptr)
            return std::nullopt;
        if (!trace_.system->sticky_leader) return DisturbedAcrossOneLink();
        const LogEvent* const messenger = Messenger();
        if (messenger == nullptr || (elected() && next_.at + uncertainty_ < end_->at))
            return std::nullopt;
        const NodeId other = messenger == end_ ? end_->peer : messenger->server;
        const bool news = elected() && (messenger->term == 0 || messenger->term == next_.term) &&
                          next_.at < end_->at + leeway() + timeout_ / 10;
        if (other == kNobody || news) return std::nullopt;
        const LogEvent* const alarm = FirstTimeoutOf(other);
        const LogEvent* const kept = LogEventIndex::First(
            lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at), kKeepsLeader);
        const Term term = old_.term != 0 || kept == nullptr ? old_.term : kept->term;
        const bool for_long =
            (term != 0 && messenger->term >= term + 2) ||
            (alarm != nullptr && end_->at - alarm->at > timeout_ * 3 / 2 + uncertainty_);
        const bool from_before =
            old_.election_seen && trace_.has_timestamps && end_->at - old_.at < timeout_ / 2;
        const ChangeCause cause = for_long || from_before || MissedAlone(other) != nullptr
                                      ? ChangeCause::kDisrupted
                                      : ChangeCause::kEitherUnreachable;
        return Diagnosis{
            cause, {alarm != nullptr ? alarm : MissedAlone(other), messenger, end_}, other};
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
        if (end_ == nullptr || follower_timeouts_.empty() || !elected() ||
            !trace_.system->sticky_leader)
            return std::nullopt;
        if (end_->Is(kStarts, kStops) || !timed()) return std::nullopt;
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

    [[nodiscard]] Diagnosis NotKnown() const {
        const bool missed =
            !follower_timeouts_.empty() || (LostAt() && trace_.system->sticky_leader);
        const ChangeCause cause = !trace_.HasLog(old_.leader) ? ChangeCause::kLogMissing
                                  : end_ == nullptr           ? ChangeCause::kLogEnds
                                  : missed                    ? ChangeCause::kPauseOrPartition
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
    const std::size_t majority_;
    Micros uncertainty_ = 0;         // When comparing two servers' timestamps.
    const LogEvent* end_ = nullptr;  // See `EndOfLeadership`; null if not logged.
    Micros lost_leadership_at_ = 0;  // Time of `end_` or of the election, if earlier.
    Evidence follower_timeouts_{};   // One per server that timed out, earliest first.
};

}  // namespace

LeaderChange ExplainChange(const ClusterTrace& trace, const LogEventIndex& lines,
                           std::span<const Incident> downs, const LeaderTerm& old,
                           const LeaderTerm& next) {
    return CauseClassifier(trace, lines, downs, old, next).Result();
}

}  // namespace raft::logs
