// Estimates pairwise clock offsets and combines the most reliable ones into one clock.
#include "raft/log_analysis/clock_alignment.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <span>

#include "raft/log_analysis/log_format.h"

namespace raft::log_analysis {

namespace {

constexpr Micros kUnbounded = Micros{1} << 58U;
constexpr Micros kAtOnce = 30 * kMillisecond;    // One message delay plus one disk write.
constexpr Micros kSkewSearched = 90 * kSecond;   // For lines that cannot be paired by term.
constexpr Micros kSkewOfUnknown = 10 * kSecond;  // Uncertainty assumed without any evidence.
// NATS logs a new leader not in its Raft code, but when JetStream's monitor gets to the change.
constexpr Micros kAtOnceInNats = 150 * kMillisecond;
constexpr std::size_t kLinesCompared = 400;  // The most recent per server, as clocks drift.

using ComparedLines = std::vector<const LogEvent*>;

// How an event on one server is related in time to an event on another.
enum class EventRelation : std::uint8_t {
    kNone,
    kPerhaps,   // Nearly simultaneous, if they concern the same occurrence.
    kTogether,  // They certainly concern the same occurrence.
    kAfter,     // The first causes the second, usually immediately.
    kLater,     // The second comes after the first, with any delay.
};

EventRelation RelationOf(const LogEvent& one, const LogEvent& next) {
    using enum LogEventKind;
    const bool about_it = next.peer == one.server;
    if (one.term != 0 && one.term == next.term) {
        if (about_it &&
            ((one.Is(kCampaigns) && next.Is(kVotes)) || (one.Is(kVotes) && next.Is(kCountsVote)) ||
             (one.Is(kWins) && next.Is(kSeesLeader)))) {
            return EventRelation::kAfter;
        }
        if (about_it && one.Is(kCampaigns) && next.Is(kSeesLeader)) return EventRelation::kLater;
        if (one.Is(kWins) && next.Is(kVotes)) return EventRelation::kTogether;
        if (one.Is(kSeesLeader) && next.Is(kSeesLeader)) return EventRelation::kPerhaps;
    }
    const bool succeeds =
        next.Is(kWins) ? next.term > one.term : next.Is(kLostLeader) && next.term >= one.term;
    if (one.Is(kWins) && one.term != 0 && succeeds) return EventRelation::kLater;
    const bool may_be = about_it || next.peer == kNobody;
    const bool answers =
        (one.Is(kAsksPreVote, kCampaigns) && next.Is(kKeepsLeader, kRejectsVote) && may_be) ||
        (one.Is(kWins) && next.Is(kSeesLeader) && next.term == 0 && about_it) ||
        (one.Is(kWins) && next.Is(kFollows) && next.term == 0 && may_be) ||
        (one.Is(kReaches) && one.peer == next.server && next.Is(kReaches, kFollows) && may_be) ||
        (one.Is(kRejectsStaleTerm) && one.peer == next.server && next.Is(kHigherTerm)) ||
        (one.Is(kToldToCampaign) && next.Is(kTransfersLeadership, kFollows)) ||
        (one.Is(kConnectionClosed) && next.Is(kConnectionClosed) && one.peer == next.peer &&
         one.peer != kNobody);
    return answers && std::abs(next.at - one.at) < kSkewSearched ? EventRelation::kPerhaps
                                                                 : EventRelation::kNone;
}

// Estimates how far the clock of `other` is ahead of that of `base`.
class ClockDifference {
  public:
    // `at_once` is the usual delay between related lines.
    ClockDifference(std::span<const LogEvent* const> base, std::span<const LogEvent* const> other,
                    Micros at_once)
        : at_once_(at_once) {
        for (const LogEvent* mine : base) {
            for (const LogEvent* theirs : other) {
                Add(*mine, *theirs, 1);
                Add(*theirs, *mine, -1);
            }
        }
        // One occurrence often leaves several lines on both sides. Count it once.
        std::ranges::sort(met_);
        for (auto one = met_.begin(); one != met_.end(); ++one) {
            const auto same = [&](const auto& before) {
                return one->first - before.first <= 2 * width() &&
                       std::abs(one->second - before.second) <= kSecond;
            };
            if (std::none_of(one - std::min<std::ptrdiff_t>(one - met_.begin(), 50), one, same))
                samples_.push_back(one->first);
        }
    }

    // Returns the best estimate and a score for the evidence behind it (higher is better). Without
    // `estimate_skew`, a nonzero offset must be proved.
    [[nodiscard]] std::pair<ClockOffset, int> Best(bool estimate_skew) const {
        if (least_ <= most_ && most_ - least_ <= 4 * width()) {
            const bool agree = least_ <= 0 && most_ >= 0;
            const Micros ahead = agree ? 0 : (least_ + most_) / 2;
            return {{ClockOffset::Basis::kProved, ahead, std::max(most_ - ahead, ahead - least_)},
                    1 << 20};
        }
        // Most clocks are correct, so a nonzero offset needs more evidence than zero.
        const int for_none = Support(0) + (agree_ ? 1 : 0);
        std::pair<int, Micros> best{0, 0};
        for (const Micros sample : samples_) best = std::max(best, {Support(sample), sample});
        int rival = 0;
        for (const Micros sample : samples_) {
            if (std::abs(sample - best.second) > 4 * width())
                rival = std::max(rival, Support(sample));
        }
        const Micros uncertainty = 2 * width();
        const bool near = std::abs(best.second) <= width();
        if (for_none >= 2 && (near || for_none + 1 >= best.first))
            return {{ClockOffset::Basis::kEstimated, 0, uncertainty}, for_none};
        const bool clear = estimate_skew && best.first > rival && IsSignificant(best.second);
        if (clear)
            return {{ClockOffset::Basis::kEstimated, MedianAround(best.second), uncertainty},
                    best.first - rival};
        const Micros nearest = least_ <= most_ ? std::clamp<Micros>(0, least_, most_) : 0;
        return {{ClockOffset::Basis::kUnknown, nearest, kSkewOfUnknown}, 0};
    }

    // Returns whether these two logs rule out an offset, or fit equal clocks better.
    [[nodiscard]] bool Contradicts(Micros ahead, Micros uncertainty) const {
        if (least_ <= most_ && (ahead + uncertainty < least_ || ahead - uncertainty > most_))
            return true;
        return Support(0) > Around(ahead, uncertainty + width());
    }

  private:
    [[nodiscard]] Micros width() const { return whole_seconds_ ? kSecond / 2 : at_once_; }

    // `sign`: 1 if `next` is on the other clock, -1 if `one` is.
    void Add(const LogEvent& one, const LogEvent& next, int sign) {
        const EventRelation echo = RelationOf(one, next);
        if (echo == EventRelation::kNone) return;
        whole_seconds_ |= one.whole_seconds || next.whole_seconds;
        const Micros later = next.at - one.at;
        if (echo != EventRelation::kLater)
            met_.emplace_back(sign * later, (sign > 0 ? one : next).at);
        const Micros at_once = one.whole_seconds || next.whole_seconds ? kSecond : at_once_;
        agree_ |= (echo == EventRelation::kTogether || echo == EventRelation::kAfter) &&
                  std::abs(later) <= at_once;
        if (echo < EventRelation::kAfter) return;
        const Micros bound = later + (next.whole_seconds ? kSecond : kMillisecond);
        if (sign > 0) most_ = std::min(most_, bound);
        if (sign < 0) least_ = std::max(least_, -bound);
    }

    // Returns whether random samples of the same density would rarely cluster as these do.
    [[nodiscard]] bool IsSignificant(Micros ahead) const {
        const int meet = Support(ahead);
        const Micros others = Around(ahead, kSkewOfUnknown) - meet + 1;
        const auto first = std::ranges::lower_bound(samples_, ahead - width());
        const Micros spread =
            whole_seconds_ ? width() : std::max(first[meet - 1] - *first, width() / 4);
        // Expected number of chance clusters, in millionths (the leading Poisson term).
        PartsPerMillion expected =
            static_cast<PartsPerMillion>(std::min<std::size_t>(samples_.size(), 1000)) * kRatioOne;
        for (int i = 1; i < meet; ++i) {
            expected = std::min(expected * (others * spread / 1000) / (kSkewOfUnknown / 1000) / i,
                                1000 * kRatioOne);
        }
        // The larger an offset, the rarer it is, and the likelier that the cluster is chance.
        const Micros size = std::max<Micros>(std::abs(ahead) * 2 / kSkewOfUnknown, 1);
        return expected < kRatioOne / 4 / size / size;
    }

    // Counts the samples near `ahead`. Contradictory bounds mean that a clock was reset, and are
    // ignored.
    [[nodiscard]] int Support(Micros ahead) const {
        if (least_ <= most_ && (ahead < least_ || ahead > most_)) return 0;
        return Around(ahead, width());
    }
    // REQUIRES: some sample is near `ahead`.
    [[nodiscard]] Micros MedianAround(Micros ahead) const {
        return std::ranges::lower_bound(samples_, ahead - width())[Around(ahead, width()) / 2];
    }
    [[nodiscard]] int Around(Micros ahead, Micros within) const {
        return static_cast<int>(std::ranges::upper_bound(samples_, ahead + within) -
                                std::ranges::lower_bound(samples_, ahead - within));
    }

    const Micros at_once_;
    std::vector<std::pair<Micros, Micros>> met_{};  // (offset sample, time on the base clock)
    std::vector<Micros> samples_{};
    bool agree_ = false;  // Some certainly related lines have matching timestamps.
    Micros least_ = -kUnbounded;
    Micros most_ = kUnbounded;
    bool whole_seconds_ = false;
};

// Keeps one line of each burst of equal lines, so that a burst does not outweigh the rest.
std::vector<const LogEvent*> LinesToCompare(const std::vector<LogEvent>& log_events,
                                            std::size_t most) {
    std::vector<const LogEvent*> lines;
    for (auto one = log_events.rbegin(); one != log_events.rend() && lines.size() < most; ++one) {
        if (one->Is(LogEventKind::kConnectionRefused, LogEventKind::kUnresponsive,
                    LogEventKind::kStalled, LogEventKind::kSlowDisk, LogEventKind::kHasNoLeader,
                    LogEventKind::kInOtherGroup, LogEventKind::kError))
            continue;
        const LogEvent* const later = lines.empty() ? nullptr : lines.back();
        if (later != nullptr && later->event_kind == one->event_kind && later->peer == one->peer &&
            later->at - one->at < kAtOnce) {
            lines.pop_back();
        }
        lines.push_back(&*one);
    }
    return lines;
}

// Greedily aligns each remaining clock to the aligned clock with the best evidence. `lines` is
// indexed by server number.
void TieClocks(std::span<const ComparedLines> lines, Micros at_once, bool estimate_skew,
               ClusterTrace& trace) {
    std::map<std::size_t, std::pair<ClockOffset, int>> open;
    for (const NodeId id : trace.ids()) {
        if (trace.HasLog(id)) open[Number(id)] = {{.uncertainty = kSkewOfUnknown}, -1};
    }
    if (open.empty()) return;
    trace.reference = NodeId{static_cast<std::uint32_t>(open.begin()->first)};
    open.begin()->second = {{ClockOffset::Basis::kProved}, 0};
    while (!open.empty()) {
        const auto next =
            std::ranges::max_element(open, {}, [](const auto& one) { return one.second.second; });
        const std::size_t tied = next->first;
        const ClockOffset base = trace.servers[tied - 1].clock = next->second.first;
        open.erase(next);
        for (auto& [server, best] : open) {
            const auto [clock, support] =
                ClockDifference(lines[tied], lines[server], at_once).Best(estimate_skew);
            if (support <= best.second) continue;
            best = {{std::min(base.basis, clock.basis), base.ahead + clock.ahead,
                     base.uncertainty + clock.uncertainty},
                    support};
        }
    }
}

// Returns whether the logs of any two servers contradict the offset between their clocks.
bool ClocksAreContradicted(std::span<const ComparedLines> lines, Micros at_once,
                           const ClusterTrace& trace) {
    for (const NodeId one : trace.ids()) {
        for (const NodeId other : trace.ids()) {
            const ClockOffset& base = trace[one].clock;
            const ClockOffset& clock = trace[other].clock;
            if (clock.ahead <= base.ahead ||
                std::min(base.basis, clock.basis) == ClockOffset::Basis::kUnknown)
                continue;
            if (ClockDifference(lines[Number(one)], lines[Number(other)], at_once)
                    .Contradicts(clock.ahead - base.ahead, base.uncertainty + clock.uncertainty))
                return true;
        }
    }
    return false;
}

// Unrelated lines of two logs can match by chance. If a third log reveals that, it is not known
// which estimate is wrong, so all estimates of skew are dropped.
void FindClocks(const std::vector<std::vector<LogEvent>>& by_server, ClusterTrace& trace) {
    std::vector<ComparedLines> lines;
    const std::size_t most = kLinesCompared * 8 / std::max<std::size_t>(by_server.size(), 8);
    for (const auto& log_events : by_server) lines.push_back(LinesToCompare(log_events, most));
    const Micros at_once = trace.system == &kNats ? kAtOnceInNats : kAtOnce;
    TieClocks(lines, at_once, /*estimate_skew=*/true, trace);
    if (ClocksAreContradicted(lines, at_once, trace))
        TieClocks(lines, at_once, /*estimate_skew=*/false, trace);
}

// Assigns synthetic times: ten election timeouts per term, in protocol order within a term.
void OrderByTerms(std::vector<std::vector<LogEvent>>& by_server, ClusterTrace& trace) {
    std::map<Term, Micros> begins;
    for (const auto& log_events : by_server) {
        for (const LogEvent& log_event : log_events) begins[log_event.term] = 0;
    }
    const Micros step = trace.election_timeout;
    Micros next = 0;
    for (auto& [term, at] : begins) at = std::exchange(next, next + 10 * step);
    for (auto& log_events : by_server) {
        Micros at = 0;
        for (LogEvent& log_event : log_events) {
            using enum LogEventKind;
            const int phase = log_event.Is(kCampaigns)                      ? 0
                              : log_event.Is(kHigherTerm, kFollows, kVotes) ? 1
                              : log_event.Is(kCountsVote, kWins)            ? 2
                                                                            : 3;
            log_event.at = at =
                std::max(at + step / 1000, begins[log_event.term] + phase * step / 4);
        }
    }
}

}  // namespace

void AlignClocks(std::vector<std::vector<LogEvent>> by_server, ClusterTrace& trace) {
    trace.has_timestamps ? FindClocks(by_server, trace) : OrderByTerms(by_server, trace);
    for (auto& log_events : by_server) {
        for (LogEvent& log_event : log_events) {
            if (log_event.server != kNobody) log_event.at -= trace[log_event.server].clock.ahead;
            trace.log_events.push_back(std::move(log_event));
        }
        log_events = std::vector<LogEvent>();
    }
    for (TraceServer& server : trace.servers) {
        if (!trace.has_timestamps) server.periods.clear();
        for (LoggedPeriod& period : server.periods) {
            period = {period.from - server.clock.ahead, period.until - server.clock.ahead};
            trace.ends_at = std::max(trace.ends_at, period.until);
        }
    }
    for (const LogEvent& log_event : trace.log_events)
        trace.ends_at = std::max(trace.ends_at, log_event.at);
    std::ranges::stable_sort(trace.log_events, {}, &LogEvent::at);
}

}  // namespace raft::log_analysis
