// Estimates pairwise clock offsets and combines the most reliable ones into one clock.
#include "raft/recording/clocks.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <span>
#include <tuple>

#include "raft/recording/system.h"

namespace raft::recording {

namespace {

constexpr Micros kUnbounded = Micros{1} << 58U;
constexpr Micros kAtOnce = 30 * kMillisecond;    // One message delay plus one disk write.
constexpr Micros kSkewSearched = 90 * kSecond;   // For lines that cannot be paired by term.
constexpr Micros kSkewOfUnknown = 10 * kSecond;  // Uncertainty assumed without any evidence.
constexpr std::size_t kLinesCompared = 400;      // The most recent per server, as clocks drift.

// How an event on one server is related in time to an event on another.
enum class Echo : std::uint8_t {
    kNone,
    kPerhaps,   // Nearly simultaneous, if they concern the same occurrence.
    kTogether,  // They certainly concern the same occurrence.
    kAfter,     // The first causes the second, usually immediately.
    kLater,     // The second comes after the first, with any delay.
};

Echo EchoOf(const Remark& one, const Remark& next) {
    using enum Says;
    const bool about_it = next.peer == one.server;
    if (one.term != 0 && one.term == next.term) {
        if (about_it &&
            ((one.Is(kStands) && next.Is(kVotes)) || (one.Is(kVotes) && next.Is(kCountsVote)) ||
             (one.Is(kWins) && next.Is(kSeesLeader)))) {
            return Echo::kAfter;
        }
        if (one.Is(kWins) && next.Is(kVotes)) return Echo::kTogether;
        if (one.Is(kSeesLeader) && next.Is(kSeesLeader)) return Echo::kPerhaps;
    }
    const bool succeeds =
        next.Is(kWins) ? next.term > one.term : next.Is(kLostLeader) && next.term >= one.term;
    if (one.Is(kWins) && one.term != 0 && succeeds) return Echo::kLater;
    const bool may_be = about_it || next.peer == kNobody;
    const bool answers =
        (one.Is(kAsksPreVote, kStands) && next.Is(kKeepsLeader, kRefusesVote) && may_be) ||
        (one.Is(kWins) && next.Is(kFollows) && next.term == 0 && may_be) ||
        (one.Is(kReaches) && one.peer == next.server && next.Is(kReaches, kFollows) && may_be) ||
        (one.Is(kIsAhead) && one.peer == next.server && next.Is(kHigherTerm)) ||
        (one.Is(kToldToStand) && next.Is(kHandsOver, kFollows)) ||
        (one.Is(kClosed) && next.Is(kClosed) && one.peer == next.peer && one.peer != kNobody);
    return answers && std::abs(next.at - one.at) < kSkewSearched ? Echo::kPerhaps : Echo::kNone;
}

// Estimates how far the clock of `other` is ahead of that of `base`.
class ClockDifference {
  public:
    ClockDifference(std::span<const Remark* const> base, std::span<const Remark* const> other) {
        for (const Remark* mine : base) {
            for (const Remark* theirs : other) {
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

    // Returns the best estimate and a score for the evidence behind it (higher is better).
    [[nodiscard]] std::pair<Clock, int> Best() const {
        if (least_ <= most_ && most_ - least_ <= 4 * width()) {
            const bool agree = least_ <= 0 && most_ >= 0;
            const Micros ahead = agree ? 0 : (least_ + most_) / 2;
            return {{Clock::Basis::kProved, ahead, std::max(most_ - ahead, ahead - least_)},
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
        const Micros doubt = 2 * width();
        const bool near = std::abs(best.second) <= width();
        if (for_none >= 2 && (near || for_none + 1 >= best.first))
            return {{Clock::Basis::kEstimated, 0, doubt}, for_none};
        const bool clear = best.first > rival && IsNoAccident(best.second);
        if (clear) return {{Clock::Basis::kEstimated, best.second, doubt}, best.first - rival};
        const Micros nearest = least_ <= most_ ? std::clamp<Micros>(0, least_, most_) : 0;
        return {{Clock::Basis::kUnknown, nearest, kSkewOfUnknown}, 0};
    }

  private:
    [[nodiscard]] Micros width() const { return whole_seconds_ ? kSecond / 2 : kAtOnce; }

    // `sign`: 1 if `next` is on the other clock, -1 if `one` is.
    void Add(const Remark& one, const Remark& next, int sign) {
        const Echo echo = EchoOf(one, next);
        if (echo == Echo::kNone) return;
        whole_seconds_ |= one.whole_seconds || next.whole_seconds;
        const Micros later = next.at - one.at;
        if (echo != Echo::kLater) met_.emplace_back(sign * later, (sign > 0 ? one : next).at);
        const Micros at_once = one.whole_seconds || next.whole_seconds ? kSecond : kAtOnce;
        agree_ |= (echo == Echo::kTogether || echo == Echo::kAfter) && std::abs(later) <= at_once;
        if (echo < Echo::kAfter) return;
        const Micros bound = later + (next.whole_seconds ? kSecond : kMillisecond);
        if (sign > 0) most_ = std::min(most_, bound);
        if (sign < 0) least_ = std::max(least_, -bound);
    }

    // Returns whether random samples of the same density would rarely cluster as these do.
    [[nodiscard]] bool IsNoAccident(Micros ahead) const {
        const int meet = Support(ahead);
        const Micros others = Around(ahead, kSkewOfUnknown) - meet + 1;
        const auto first = std::ranges::lower_bound(samples_, ahead - width());
        const Micros spread =
            whole_seconds_ ? width() : std::max(first[meet - 1] - *first, width() / 4);
        // Expected number of chance clusters, in millionths (the leading Poisson term).
        Millionths expected =
            static_cast<Millionths>(std::min<std::size_t>(samples_.size(), 1000)) * kWhole;
        for (int i = 1; i < meet; ++i) {
            expected = std::min(expected * (others * spread / 1000) / (kSkewOfUnknown / 1000) / i,
                                1000 * kWhole);
        }
        return expected < kWhole / 4;
    }

    // Counts the samples near `ahead`. Contradictory bounds mean that a clock was reset, and are
    // ignored.
    [[nodiscard]] int Support(Micros ahead) const {
        if (least_ <= most_ && (ahead < least_ || ahead > most_)) return 0;
        return Around(ahead, width());
    }
    [[nodiscard]] int Around(Micros ahead, Micros within) const {
        return static_cast<int>(std::ranges::upper_bound(samples_, ahead + within) -
                                std::ranges::lower_bound(samples_, ahead - within));
    }

    std::vector<std::pair<Micros, Micros>> met_{};  // (offset sample, time on the base clock)
    std::vector<Micros> samples_{};
    bool agree_ = false;  // Some certainly related lines have matching timestamps.
    Micros least_ = -kUnbounded;
    Micros most_ = kUnbounded;
    bool whole_seconds_ = false;
};

// Keeps one line of each burst of equal lines, so that a burst does not outweigh the rest.
std::vector<const Remark*> LinesToCompare(const std::vector<Remark>& remarks, std::size_t most) {
    std::vector<const Remark*> lines;
    for (auto one = remarks.rbegin(); one != remarks.rend() && lines.size() < most; ++one) {
        if (one->Is(Says::kRefused, Says::kUnheard, Says::kStalled, Says::kSlowDisk)) continue;
        const Remark* const later = lines.empty() ? nullptr : lines.back();
        if (later != nullptr && later->says == one->says && later->peer == one->peer &&
            later->at - one->at < kAtOnce) {
            lines.pop_back();
        }
        lines.push_back(&*one);
    }
    return lines;
}

// Greedily aligns each remaining clock to the aligned clock with the best evidence.
void FindClocks(const std::vector<std::vector<Remark>>& by_server, Recording& recording) {
    std::vector<std::vector<const Remark*>> lines;
    const std::size_t most = kLinesCompared * 8 / std::max<std::size_t>(by_server.size(), 8);
    for (const auto& remarks : by_server) lines.push_back(LinesToCompare(remarks, most));
    std::map<std::size_t, std::pair<Clock, int>> open;
    for (const NodeId id : recording.ids()) {
        if (recording.HasLog(id)) open[Number(id)] = {{.doubt = kSkewOfUnknown}, -1};
    }
    if (open.empty()) return;
    recording.reference = NodeId{static_cast<std::uint32_t>(open.begin()->first)};
    open.begin()->second = {{Clock::Basis::kProved}, 0};
    while (!open.empty()) {
        const auto next =
            std::ranges::max_element(open, {}, [](const auto& one) { return one.second.second; });
        const std::size_t tied = next->first;
        const Clock base = recording.servers[tied - 1].clock = next->second.first;
        open.erase(next);
        for (auto& [server, best] : open) {
            const auto [clock, support] = ClockDifference(lines[tied], lines[server]).Best();
            if (support <= best.second) continue;
            best = {{std::min(base.basis, clock.basis), base.ahead + clock.ahead,
                     base.doubt + clock.doubt},
                    support};
        }
    }
}

// Assigns synthetic times: ten election timeouts per term, in protocol order within a term.
void OrderByTerms(std::vector<std::vector<Remark>>& by_server, Recording& recording) {
    std::map<Term, Micros> begins;
    for (const auto& remarks : by_server) {
        for (const Remark& remark : remarks) begins[remark.term] = 0;
    }
    const Micros step = recording.election_timeout;
    Micros next = 0;
    for (auto& [term, at] : begins) at = std::exchange(next, next + 10 * step);
    for (auto& remarks : by_server) {
        Micros at = 0;
        for (Remark& remark : remarks) {
            using enum Says;
            const int phase = remark.Is(kStands)                         ? 0
                              : remark.Is(kHigherTerm, kFollows, kVotes) ? 1
                              : remark.Is(kCountsVote, kWins)            ? 2
                                                                         : 3;
            remark.at = at = std::max(at + step / 1000, begins[remark.term] + phase * step / 4);
        }
    }
}

}  // namespace

void PutOnOneClock(std::vector<std::vector<Remark>> by_server, Recording& recording) {
    const bool one_clock = recording.system == &kOwnForm;
    if (!one_clock && recording.stamped) FindClocks(by_server, recording);
    if (!one_clock && !recording.stamped) OrderByTerms(by_server, recording);
    for (auto& remarks : by_server) {
        for (Remark& remark : remarks) {
            if (remark.server != kNobody) remark.at -= recording[remark.server].clock.ahead;
            recording.remarks.push_back(std::move(remark));
        }
        remarks = std::vector<Remark>();
    }
    std::ranges::stable_sort(recording.remarks, {}, [&](const Remark& remark) {
        return std::tuple(remark.at, one_clock ? remark.file : 0, one_clock ? remark.line : 0);
    });
}

}  // namespace raft::recording
