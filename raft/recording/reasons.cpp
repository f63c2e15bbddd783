// Classifies the cause of a leader change. There is one rule per cause, the most reliable first.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "raft/recording/account.h"
#include "raft/recording/system.h"

namespace raft::recording {

namespace {

// Diagnoses one leader change. Each rule returns nullopt if it does not apply.
class Inquest {
    using enum Says;

  public:
    Inquest(const Recording& recording, const Lines& lines, std::span<const Incident> downs,
            const Reign& old, const Reign& next)
        : recording_(recording),
          lines_(lines),
          downs_(downs),
          old_(old),
          next_(next),
          timeout_(recording.election_timeout),
          majority_(std::max<std::size_t>(recording.servers.size(), 3) / 2 + 1) {
        for (const RecordedServer& server : recording.servers)
            doubt_ = std::max(doubt_, server.clock.doubt);
        if (old.proof->whole_seconds) doubt_ = std::max(doubt_, kSecond);
        if (!recording.stamped) doubt_ = 5 * timeout_;
        end_ = EndOfReign();
        fell_ = end_ == nullptr ? next.at : std::min(end_->at, next.at);
        for (const NodeId id : recording.ids()) {
            const Remark* const alarm = id == old.leader ? nullptr : AlarmOf(id);
            if (alarm != nullptr) alarms_.push_back(alarm);
        }
        std::ranges::sort(alarms_);
    }

    [[nodiscard]] LeaderChange Result() const {
        LeaderChange change{old_.leader, next_, Why()};
        Reason& reason = change.reason;
        if (const Remark* const sign = EndedAfterwards(reason)) {
            reason.then_ended = true;
            reason.evidence.push_back(sign);
        }
        const bool ended =
            reason.finding >= Finding::kStopped && reason.finding <= Finding::kAllRestarted;
        if (!elected() && end_ == nullptr && !ended && Abandoned() == nullptr) return change;
        // The old leader may have kept working between the fault and the first line about it.
        Micros over = std::min(fell_, Abandoned() != nullptr ? Abandoned()->at : fell_);
        if (reason.since && reason.finding >= Finding::kStopped &&
            reason.finding <= Finding::kCutOff)
            over = std::min(over, *reason.since);
        over = std::max(over, old_.at);
        change.leaderless = std::max<Micros>(next_.at - over, 0);
        if (elected() && (!timed() || reason.finding == Finding::kLeaderBetween))
            change.leaderless.reset();
        if (!elected()) change.to.at = end_ != nullptr && !ended ? fell_ : over;
        return change;
    }

  private:
    using Verdict = std::optional<Reason>;

    [[nodiscard]] Reason Why() const {
        for (const auto rule :
             {&Inquest::HandedOver, &Inquest::Ended, &Inquest::Stalled, &Inquest::FellSilent,
              &Inquest::HeardNoMajority, &Inquest::Disturbed, &Inquest::RanUnheard}) {
            auto reason = (this->*rule)();
            if (reason)
                return MayHideLeader(*reason) ? Reason{Finding::kLeaderBetween, {end_}}
                                              : std::move(*reason);
        }
        return NotKnown();
    }

    // Returns a line showing that the old leader's process ended after it stepped down and before
    // the next election, or null.
    [[nodiscard]] const Remark* EndedAfterwards(const Reason& reason) const {
        if (reason.finding < Finding::kStalled || !reason.known() || !timed()) return nullptr;
        if (next_.leader == old_.leader || next_.at - fell_ < 2 * timeout_) return nullptr;
        for (const Remark* line : lines_.About(old_.leader, fell_, next_.at)) {
            if (line->Is(kRefused) && (line->server == next_.leader || doubt_ < kSecond))
                return line;
        }
        return Lines::First(lines_.Of(old_.leader, fell_, next_.at - doubt_ - kSecond), kStops,
                            kStarts);
    }

    // Returns whether an unlogged leader may have intervened: terms were skipped, the election came
    // long after the fault, and some server's wins would not be visible.
    [[nodiscard]] bool MayHideLeader(const Reason& reason) const {
        if (!elected() || old_.term == 0 || next_.term <= old_.term + 1) return false;
        const auto unseen = [](const RecordedServer& one) {
            return one.files.empty() || one.shares_file;
        };
        return next_.at - reason.since.value_or(fell_) > std::max(4 * timeout_, 15 * kSecond) &&
               (!timed() || std::ranges::any_of(recording_.servers, unseen));
    }

    // ---- Observations shared by the rules ----

    [[nodiscard]] bool elected() const { return next_.leader != kNobody; }

    // Tolerance for late timestamps. Capped, so that an unknown clock offset explains nothing away.
    [[nodiscard]] Micros leeway() const { return std::min(doubt_, kSecond); }

    // Returns whether the time of the election is known, and not only that it happened.
    [[nodiscard]] bool timed() const { return elected() && !next_.proof->Is(kLostLeader); }

    // The first of the old leader's lines that a leader would not write.
    [[nodiscard]] const Remark* EndOfReign() const {
        const Lines::Span own = lines_.Of(old_.leader);
        // A log without the win that starts after the next election covers a different period.
        const bool covers =
            old_.proof->server == old_.leader || (!own.empty() && own[0]->at < next_.at);
        if (!covers && old_.election_seen) return nullptr;
        auto line = old_.proof->Is(kWins) ? std::ranges::upper_bound(own, old_.proof)
                                          : std::ranges::lower_bound(own, old_.at, {}, &Remark::at);
        for (int beyond = 0; line != own.end() && beyond < 300; ++line) {
            const Remark& one = **line;
            if (one.at > next_.at) ++beyond;
            if (one.Is(kStarts, kStops, kNoQuorum, kTimesOut, kToldToStand, kAsksPreVote))
                return &one;
            if (one.Is(kFollows, kHigherTerm) && (one.term == 0 || one.term >= old_.term))
                return &one;
            if (one.Is(kStands, kWins, kVotes, kSeesLeader) && one.term > old_.term) return &one;
        }
        return nullptr;
    }

    // Returns the event at which `server` began to time out on the old leader, or null if it was no
    // longer doing so when leadership was lost.
    [[nodiscard]] const Remark* AlarmOf(NodeId server) const {
        const Remark* first = nullptr;
        Micros last = kLongAgo;
        for (const Remark* line :
             lines_.Of(server, old_.at - 4 * timeout_, fell_ + std::min(doubt_, timeout_ / 10))) {
            const bool content = line->Is(kSeesLeader, kFollows) && line->peer == old_.leader &&
                                 line->term <= old_.term;
            const bool elects_it = line->Is(kFollows, kVotes) && line->at <= old_.at + doubt_;
            if (content || elects_it || line->Is(kStarts)) first = nullptr;
            if (!line->Is(kTimesOut, kAsksPreVote, kStands)) continue;
            if (first == nullptr || line->at - last > 4 * timeout_) first = line;
            last = line->at;
        }
        return fell_ - last > 4 * timeout_ + doubt_ ? nullptr : first;
    }

    // Returns the follower timeout that cost the old leader its majority, or null.
    [[nodiscard]] const Remark* Abandoned() const {
        const std::size_t spare = std::max<std::size_t>(recording_.servers.size(), 3) - majority_;
        return alarms_.size() > spare ? alarms_[spare] : nullptr;
    }

    // Returns a time by which the old leader had lost its majority, or nullopt if it may never
    // have.
    [[nodiscard]] std::optional<Micros> LostAt() const {
        if (Abandoned() != nullptr) return std::max(Abandoned()->at, old_.at);
        return timed() && next_.at <= fell_ ? std::optional(next_.at) : std::nullopt;
    }

    // Returns the latest time at which the old leader can have become unreachable.
    [[nodiscard]] Micros UnheardSince() const {
        const bool recent = !alarms_.empty() && fell_ - alarms_[0]->at < 3 * timeout_;
        const Micros noticed = recent ? alarms_[0]->at : LostAt().value_or(fell_ + timeout_ / 2);
        return std::max(noticed - timeout_, old_.at);
    }

    // Returns when the old leader was in contact again, or nullopt if its log does not say.
    [[nodiscard]] std::optional<Micros> BackAt() const {
        const Lines::Span own = lines_.Of(old_.leader);
        auto line = std::ranges::lower_bound(own, fell_, {}, &Remark::at);
        for (int left = 2000; line != own.end() && left > 0; ++line, --left) {
            const Remark& one = **line;
            if (one.Is(kSeesLeader, kHigherTerm, kIsAhead, kReaches, kWins, kVotes, kStarts))
                return one.at;
            if (one.Is(kFollows) && one.at > fell_ + timeout_ / 2) return one.at;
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

    [[nodiscard]] const Remark* FirstAlarm() const {
        return alarms_.empty() ? nullptr : alarms_[0];
    }

    // ---- The rules ----

    // Leadership transfer: the winner was told to campaign, or the old leader logged a transfer and
    // no follower timed out.
    [[nodiscard]] Verdict HandedOver() const {
        const Remark* told = nullptr;
        for (const Remark* line :
             elected() ? lines_.Of(next_.leader, next_.at - 2 * timeout_ - doubt_, next_.at)
                       : Lines::Span()) {
            if (line == next_.proof) break;
            if (line->Is(kToldToStand, kTimesOut, kWins))
                told = line->Is(kToldToStand) ? line : nullptr;
        }
        if (told != nullptr && recording_[next_.leader].shares_file && told->peer == kNobody)
            told = nullptr;
        const Micros about = end_ != nullptr ? std::min(end_->at, next_.at + doubt_) : fell_;
        const auto own =
            lines_.Of(old_.leader, std::max(about - timeout_, old_.at), about + timeout_ / 2);
        const Remark* const gives = Lines::First(own, kHandsOver, kHandsOverToCompact);
        const Remark* const stops = Lines::First(own, kStops);
        const bool at_once = elected() && next_.at - about < timeout_ * 3 / 4 + leeway();
        const bool willing = alarms_.empty() && (end_ == nullptr || !end_->Is(kNoQuorum, kStarts));
        if (told == nullptr && (gives == nullptr || !willing || (stops != nullptr && !at_once)))
            return std::nullopt;
        const bool compacts = gives != nullptr && gives->Is(kHandsOverToCompact);
        const Finding finding = stops != nullptr ? Finding::kHandedOverToStop
                                : compacts       ? Finding::kHandedOverToCompact
                                                 : Finding::kHandedOver;
        return Reason{finding, {stops, gives, told}, {}, (gives != nullptr ? gives : told)->at};
    }

    // The old leader went down while still leader, and no later than the followers noticed.
    [[nodiscard]] Verdict Ended() const {
        if (end_ != nullptr && !end_->Is(kStarts, kStops) && !recording_[old_.leader].shares_file)
            return std::nullopt;
        const Incident* down = DownWithin(old_.leader, std::max(old_.at, fell_ - 4 * timeout_),
                                          fell_ + leeway() + timeout_ / 10);
        if (down != nullptr && down->from + doubt_ < old_.at) down = nullptr;
        if (down == nullptr) return EndedUnseen();
        Reason reason{down->evidence[0]->Is(kStops) ? Finding::kStopped : Finding::kEnded,
                      down->evidence,
                      {},
                      down->from,
                      down->until};
        if (!alarms_.empty() && alarms_[0]->at < down->from + timeout_ / 2)
            reason.since = std::min(down->from, UnheardSince());
        Evidence starts;
        Micros last_alive = kLongAgo;
        for (const NodeId id : recording_.ids()) {
            const Remark* const start = down->until ? StartNear(id, *down->until) : nullptr;
            if (start == nullptr || lines_.Before(*start) == nullptr) return reason;
            starts.push_back(start);
            last_alive = std::max(last_alive, lines_.Before(*start)->at);
        }
        if (starts.size() < 2 || last_alive >= next_.at ||
            last_alive + doubt_ >= std::ranges::min(starts)->at)
            return reason;
        return Reason{Finding::kAllRestarted,
                      starts,
                      {},
                      std::min(*reason.since, std::ranges::min(starts)->at)};
    }

    [[nodiscard]] const Remark* StartNear(NodeId server, Micros at) const {
        const Remark* nearest = nullptr;
        for (const Remark* line : lines_.Of(server, old_.at, next_.at + 20 * kSecond)) {
            if (!line->Is(kStarts)) continue;
            if (nearest == nullptr || std::abs(line->at - at) < std::abs(nearest->at - at))
                nearest = line;
        }
        return nearest;
    }

    // As in a power failure, the log breaks off and resumes with a start. If its connections closed
    // only later, it may have hung and been killed, so the rule does not apply.
    [[nodiscard]] Verdict EndedUnseen() const {
        if (end_ != nullptr && end_->Is(kStops) && end_->at <= next_.at + doubt_)
            return Reason{Finding::kStopped, {end_}, {}, fell_};
        if (end_ == nullptr || !end_->Is(kStarts)) return std::nullopt;
        const Remark* const last = lines_.Before(*end_);
        if (last == nullptr || last->at > fell_ + doubt_) return std::nullopt;
        const Remark* const closed =
            Lines::First(lines_.About(old_.leader, fell_, end_->at - 2 * kSecond), kClosed);
        if (closed != nullptr) return std::nullopt;
        return Reason{Finding::kEnded, {last, end_}, {}, UnheardSince(), end_->at};
    }

    [[nodiscard]] Verdict Stalled() const {
        if (end_ == nullptr) return std::nullopt;
        const Micros grain = end_->whole_seconds ? kSecond : 0;
        const auto own =
            lines_.Of(old_.leader, std::max(std::min(fell_, end_->at - 2 * timeout_), old_.at),
                      end_->at + timeout_ / 2 + grain);
        const Remark* stall = nullptr;
        for (const Remark* line : own) {
            // etcd logs the delay beyond two heartbeat intervals, measured from the last heartbeat
            // that it sent, even if that was in an earlier term.
            const bool began_in_reign = !old_.election_seen || !recording_.stamped ||
                                        line->at - line->length >= old_.at - grain;
            if (!line->Is(kStalled, kSlowDisk) || line->length < timeout_ * 7 / 10 ||
                !began_in_reign)
                continue;
            if (stall == nullptr || line->Is(kSlowDisk)) stall = line;
        }
        if (stall == nullptr) return StalledForLong();
        return Reason{stall->Is(kSlowDisk) ? Finding::kStalledOnDisk : Finding::kStalled,
                      {stall, FirstAlarm()},
                      {},
                      stall->at - stall->length,
                      stall->at};
    }

    // The old leader's log shows a stall, but not its duration.
    [[nodiscard]] Verdict StalledForLong() const {
        const Remark* const stall = lines_.Before(*end_);
        if (stall == nullptr || !stall->Is(kStalled) || stall->length != 0) return std::nullopt;
        if (recording_[old_.leader].shares_file) return std::nullopt;
        const Micros since =
            alarms_.empty() ? end_->at : std::max(alarms_[0]->at - timeout_, old_.at);
        return Reason{Finding::kFellSilent,
                      {lines_.Before(*stall), stall, FirstAlarm()},
                      {},
                      std::min(since, end_->at - timeout_ * 3 / 2),
                      end_->at};
    }

    // A running but partitioned leader logs errors promptly. This one did not, and then continued
    // without a restart, so it was paused.
    [[nodiscard]] Verdict FellSilent() const {
        const auto lost = LostAt();
        const int within = recording_.system->notices_within;
        if (!lost || end_ == nullptr || end_->Is(kStarts) || within == 0) return std::nullopt;
        if (!recording_.stamped || recording_[old_.leader].shares_file) return std::nullopt;
        const Micros due =
            *lost + timeout_ * within / (recording_.timeout_logged ? 100 : 50) + doubt_;
        const auto own = lines_.Of(old_.leader, *lost - timeout_ / 2, end_->at);
        if (own.empty() || own[0]->at <= due || lines_.Before(*own[0]) == nullptr)
            return std::nullopt;
        if (own[0]->repeats > 0 || end_->at - own[0]->at > 2 * timeout_) return std::nullopt;
        return Reason{Finding::kFellSilent,
                      {lines_.Before(*own[0]), own[0], FirstAlarm()},
                      {},
                      UnheardSince(),
                      own[0]->at};
    }

    [[nodiscard]] Verdict HeardNoMajority() const {
        if (end_ == nullptr || end_->Is(kStarts, kStops)) return std::nullopt;
        Reason others{Finding::kOthersDown, {end_}};
        std::size_t running = 0;
        for (const NodeId id : recording_.ids()) {
            if (id == old_.leader) continue;
            const Incident* const down =
                DownWithin(id, std::max(fell_ - 2 * timeout_, old_.at), fell_ + leeway());
            if (down != nullptr) others.evidence.push_back(down->evidence[0]);
            const auto own =
                lines_.Of(id, fell_ - 2 * timeout_ - doubt_,
                          std::min(next_.at, fell_ + 3 * timeout_) + doubt_ + timeout_ / 10);
            if (down == nullptr &&
                Lines::First(own, kTimesOut, kVotes, kSeesLeader, kKeepsLeader) != nullptr)
                ++running;
        }
        const std::size_t gone = others.evidence.size() - 1;
        if (gone > 0 && recording_.servers.size() - gone < majority_) return others;
        if (!end_->Is(kNoQuorum)) return std::nullopt;
        const Remark* const before = lines_.Before(*end_);
        if (before != nullptr && before->Is(kStalled) && before->length == 0) return std::nullopt;
        // A paused leader also loses its quorum on resuming, so require that it noticed on time.
        const Micros due = timeout_ * recording_.system->notices_within / 100;
        const Micros unsure = recording_[old_.leader].shares_file ? doubt_ : 0;
        const bool late =
            recording_.stamped && end_->at + unsure > LostAt().value_or(end_->at) + due;
        const bool on_time = before != nullptr && before->Is(kUnheard) && before->length > 0;
        if (late && !on_time && SignOfLife() == nullptr) return std::nullopt;
        const bool without_it = elected() && next_.leader != old_.leader &&
                                BackAt().value_or(next_.at) > next_.at + doubt_;
        const Finding finding =
            running >= majority_ || without_it ? Finding::kCutOff : Finding::kNoMajority;
        return Reason{finding, {end_, FirstAlarm()}, {}, UnheardSince(), BackAt()};
    }

    // Returns a line from either side that shows which server brought the higher term, or null.
    [[nodiscard]] const Remark* Messenger() const {
        if (end_ == nullptr || !end_->Is(kHigherTerm)) return nullptr;
        if (end_->peer != kNobody) return end_;
        const Micros near = leeway() + timeout_ / 10;
        return Lines::First(lines_.About(old_.leader, end_->at - near, end_->at + near), kIsAhead);
    }

    // Returns an error that the old leader logged about `other` well before stepping down, or null
    // if there is none or it also logged errors about other servers.
    [[nodiscard]] const Remark* MissedAlone(NodeId other) const {
        const Remark* complaint = nullptr;
        for (const Remark* line : lines_.Of(old_.leader, end_->at - 4 * timeout_, end_->at)) {
            if (!line->Is(kUnheard, kRefused)) continue;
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
        if (!recording_.system->keeps_leader) return DisturbedAcrossOneLink();
        const Remark* const messenger = Messenger();
        if (messenger == nullptr || (elected() && next_.at + doubt_ < end_->at))
            return std::nullopt;
        const NodeId other = messenger == end_ ? end_->peer : messenger->server;
        const bool news = elected() && (messenger->term == 0 || messenger->term == next_.term) &&
                          next_.at < end_->at + leeway() + timeout_ / 10;
        if (other == kNobody || news) return std::nullopt;
        const Remark* const alarm = AlarmOf(other);
        const Remark* const kept =
            Lines::First(lines_.Of(old_.leader, end_->at - 2 * timeout_, end_->at), kKeepsLeader);
        const Term term = old_.term != 0 || kept == nullptr ? old_.term : kept->term;
        const bool for_long =
            (term != 0 && messenger->term >= term + 2) ||
            (alarm != nullptr && end_->at - alarm->at > timeout_ * 3 / 2 + doubt_);
        const bool from_before =
            old_.election_seen && recording_.stamped && end_->at - old_.at < timeout_ / 2;
        const Finding finding = for_long || from_before || MissedAlone(other) != nullptr
                                    ? Finding::kDisturbed
                                    : Finding::kEitherAway;
        return Reason{
            finding, {alarm != nullptr ? alarm : MissedAlone(other), messenger, end_}, other};
    }

    // For systems without leader stickiness: only the link between the old and new leader failed.
    [[nodiscard]] Verdict DisturbedAcrossOneLink() const {
        if (!elected() || end_->at > next_.at + timeout_ / 4) return std::nullopt;
        const Remark* missed = nullptr;
        for (const Remark* line : lines_.Of(old_.leader, next_.at - timeout_, end_->at)) {
            if (line->Is(kUnheard) && line->peer != next_.leader) return std::nullopt;
            if (line->Is(kUnheard) && line->at < end_->at - timeout_ / 20) missed = line;
        }
        if (missed == nullptr) return std::nullopt;
        return Reason{Finding::kDisturbed, {missed, FirstAlarm(), end_}, next_.leader};
    }

    // Returns a line showing that the old leader ran while the followers timed out, or null.
    [[nodiscard]] const Remark* SignOfLife() const {
        const auto lost = LostAt();
        if (!lost || end_ == nullptr || !recording_.stamped) return nullptr;
        const Micros until = std::min(end_->at - timeout_ / 3, *lost + timeout_ / 2 - doubt_);
        return Lines::First(lines_.Of(old_.leader, *lost - timeout_ / 2 + doubt_, until), kUnheard,
                            kKeepsLeader);
    }

    // A partition: the old leader was running meanwhile, or it learned of the election immediately
    // although its own messages were lost (a one-way partition).
    [[nodiscard]] Verdict RanUnheard() const {
        if (end_ == nullptr || alarms_.empty() || !elected() || !recording_.system->keeps_leader)
            return std::nullopt;
        if (end_->Is(kStarts, kStops) || !timed()) return std::nullopt;
        const Micros soon = timeout_ / 10;
        const bool one_way = doubt_ <= 2 * soon && next_.at - alarms_.back()->at < soon &&
                             std::abs(end_->at - next_.at) < soon &&
                             Lines::First(lines_.Of(old_.leader, end_->at - soon, end_->at),
                                          kKeepsLeader) != nullptr;
        if (!one_way && SignOfLife() == nullptr) return std::nullopt;
        return Reason{
            Finding::kCutOff, {FirstAlarm(), SignOfLife(), end_}, {}, UnheardSince(), BackAt()};
    }

    [[nodiscard]] Reason NotKnown() const {
        const bool missed = !alarms_.empty() || (LostAt() && recording_.system->keeps_leader);
        const Finding finding = !recording_.HasLog(old_.leader) ? Finding::kLogMissing
                                : end_ == nullptr               ? Finding::kLogEnds
                                : missed                        ? Finding::kPauseOrCut
                                                                : Finding::kNoTrace;
        Reason reason{finding, {FirstAlarm(), end_}};
        // A follower that has been campaigning for long may itself have been unreachable.
        if (missed &&
            (alarms_.empty() || Abandoned() != nullptr || fell_ - alarms_[0]->at < timeout_)) {
            reason.since = UnheardSince();
            reason.until = end_ != nullptr ? end_->at : next_.at;
        }
        return reason;
    }

    const Recording& recording_;
    const Lines& lines_;
    std::span<const Incident> downs_;
    const Reign& old_;
    const Reign& next_;
    const Micros timeout_;
    const std::size_t majority_;
    Micros doubt_ = 0;             // When comparing two servers' timestamps.
    const Remark* end_ = nullptr;  // See `EndOfLeadership`; null if not logged.
    Micros fell_ = 0;              // Time of `end_` or of the election, if earlier.
    Evidence alarms_{};            // One per server that timed out, earliest first.
};

}  // namespace

LeaderChange ExplainChange(const Recording& recording, const Lines& lines,
                           std::span<const Incident> downs, const Reign& old, const Reign& next) {
    return Inquest(recording, lines, downs, old, next).Result();
}

}  // namespace raft::recording
