// Conversion from real to virtual time, and the speed presets.
#include "raft/sim/history/playback.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <variant>

#include "raft/base/check.h"

namespace raft::sim {

namespace {

constexpr std::int64_t kThousand = 1000;

// Formats a count of thousandths as a decimal: 2500 gives "2.5".
std::string Thousandths(std::int64_t value) {
    std::string text = std::to_string(value / kThousand);
    const std::int64_t rest = value % kThousand;
    if (rest == 0) return text;
    std::string decimals = std::to_string(kThousand + rest).substr(1);
    while (decimals.back() == '0') decimals.pop_back();
    return text + "." + decimals;
}

// A typed speed need not be a preset. It counts as one if it is within this factor.
constexpr double kSame = 1.001;

}  // namespace

Speed SpeedFrom(double virtual_seconds_per_second) {
    if (std::isnan(virtual_seconds_per_second)) return kSpeedDefault;
    const double limited = std::clamp(virtual_seconds_per_second, 0.0, 10.0);
    return std::clamp<Speed>(std::llround(limited * 1000.0), kSpeedMin, kSpeedMax);
}

double ToDouble(Speed speed) {
    return static_cast<double>(speed) / 1000.0;
}

std::string SpeedText(Speed speed) {
    if (speed < kThousand) {
        // Show speeds below real time as 1/N, with N rounded to the nearest integer.
        const std::int64_t divisor = (kThousand + speed / 2) / speed;
        return "1/" + std::to_string(divisor) + "×";
    }
    return Thousandths(speed) + "×";
}

void Playback::Pause() {
    playing_ = false;
    rest_ = 0;
}

void Playback::SetSpeed(Speed speed) {
    speed_ = std::clamp(speed, kSpeedMin, kSpeedMax);
}

Micros Playback::Take(Micros real_time) {
    RAFT_CHECK(real_time >= 0);
    if (!playing_) return 0;
    const std::int64_t total = real_time * speed_ + rest_;
    rest_ = total % kThousand;
    return total / kThousand;
}

// ---- Automatic speed ----

namespace {

// How long things take in real time. They are tied to the cluster's own latency and timeouts, so
// that every configuration looks alike.
constexpr Micros kFollowedFlight = 1200 * kMillisecond;     // A message that matters.
constexpr Micros kRoutineFlight = 300 * kMillisecond;       // Any other message.
constexpr Micros kHeartbeatPeriod = 800 * kMillisecond;     // Not counting the flights.
constexpr Micros kLeaderlessTimeout = 1500 * kMillisecond;  // The minimum election timeout.
constexpr Micros kSlowestTimeout = 10 * kSecond;  // The same, however frequent heartbeats are.
constexpr Micros kLongestSilence = 2 * kSecond;   // From one event to the next.

// Returns `value * numerator / denominator` without overflowing, or 0 if `denominator` is 0.
Micros MulDiv(Micros value, Micros numerator, Micros denominator) {
    if (denominator <= 0) return 0;
    return static_cast<Micros>(static_cast<double>(value) * static_cast<double>(numerator) /
                               static_cast<double>(denominator));
}

Micros MeanLatency(const Cluster& cluster) {
    return (cluster.options().latency.low + cluster.options().latency.high) / 2;
}

// The messages that are moving.
struct Traffic {
    Micros latency = 0;            // Of the fastest ones; 0 if there are none.
    bool has_non_routine = false;  // One that is not routine will arrive.
};

Traffic TrafficOf(const Cluster& cluster) {
    Traffic traffic;
    for (const InFlightMessage* flight : cluster.network().InFlight()) {
        if (!flight->due()) continue;
        const Message& message = flight->message;
        const Micros latency = flight->due_at - flight->sent_at;
        if (traffic.latency == 0 || latency < traffic.latency) traffic.latency = latency;
        const bool arrives = !cluster.network().IsCut(flight->link) && cluster.Has(message.to) &&
                             cluster.server(message.to).up();
        traffic.has_non_routine = traffic.has_non_routine || (arrives && !IsRoutine(message));
    }
    // Random latency must not make the speed jitter.
    const Range configured = cluster.options().latency;
    if (traffic.latency > 0 && traffic.latency >= configured.low &&
        traffic.latency <= configured.high)
        traffic.latency = MeanLatency(cluster);
    return traffic;
}

// The real time that `length` of virtual time takes while nothing that matters is going on.
Micros IdleTime(const Cluster& cluster, const Traffic& traffic, Micros length) {
    const NodeOptions& node = cluster.options().node;
    const Micros slowest = MulDiv(length, kSlowestTimeout, node.election_timeout_min);
    const Micros waiting = cluster.leader()
                               ? std::min(MulDiv(length, kHeartbeatPeriod, node.heartbeat), slowest)
                               : MulDiv(length, kLeaderlessTimeout, node.election_timeout_min);
    const Micros flight_time = MulDiv(length, kRoutineFlight, traffic.latency);
    // Under load some message is always in flight, and timeouts would never elapse.
    return std::max(std::min(waiting, kLongestSilence),
                    IsUnderLoad(cluster) ? std::min(flight_time, slowest) : flight_time);
}

// Simulates a copy of `cluster`. Returns the time of its next moment, or at most `limit`. `find`
// has the events up to now.
Micros NextMomentAt(Cluster cluster, const FindEvent& find, Micros limit) {
    constexpr int kStepsAhead = 500;
    const Detail detail = PlaybackDetail(cluster);
    const EventId known = cluster.last_event();
    cluster.ClearEvents();
    const FindEvent find_ahead = [&](EventId id) -> const Event* {
        if (id <= known) return find(id);
        const auto offset = static_cast<std::size_t>(id - known - 1);
        return offset < cluster.events().size() ? &cluster.events()[offset] : nullptr;
    };
    for (int i = 0; i < kStepsAhead; ++i) {
        const auto due = cluster.NextDue();
        if (!due || *due > limit) return limit;
        const EventId before = cluster.last_event();
        cluster.StepEvent();
        if (LastMoment(find_ahead, before, cluster.last_event(), 0, detail) != 0) break;
    }
    return cluster.now();
}

// The real time for which `moment` is shown if it is a step of a write that goes well, or else 0.
// A write is the most frequent action, and its captions hardly differ from one to the next.
Micros WriteStepTime(const Event& moment) {
    constexpr Micros kStep = 800 * kMillisecond;
    constexpr Micros kCommit = 1500 * kMillisecond;
    if (const auto* const request = std::get_if<RequestEvent>(&moment.body)) {
        const bool ordinary =
            request->step == RequestStep::kAsked || request->status == RequestStatus::kDone;
        return ordinary && !request->read && !request->duplicate ? kStep : 0;
    }
    const auto* const node_event = std::get_if<NodeEvent>(&moment.body);
    if (const auto* const proposal = std::get_if<ProposalJudged>(node_event))
        return proposal->accepted ? kStep : 0;
    if (const auto* const append = std::get_if<AppendJudged>(node_event))
        return append->appended == 1 ? kStep : 0;
    if (const auto* const progress = std::get_if<ProgressJudged>(node_event))
        return progress->reason == ProgressReason::kAccepted ? kStep : 0;
    const auto* const commit = std::get_if<CommitAdvanced>(node_event);
    return commit != nullptr && commit->reason == CommitReason::kMajority ? kCommit : 0;
}

// A number that is equal for moments whose captions look alike.
std::size_t LikenessOf(const Event& event) {
    const auto* node_event = std::get_if<NodeEvent>(&event.body);
    const std::size_t type = node_event != nullptr
                                 ? std::variant_size_v<AnyEventBody> + node_event->index()
                                 : event.body.index();
    return type * 16 + static_cast<std::size_t>(MomentRank(event));
}

}  // namespace

Micros ReadingTime(const LocalizedText& text) {
    constexpr Micros kPerCharacter = 60 * kMillisecond;
    return kSecond + static_cast<Micros>(text.english().size()) * kPerCharacter;
}

Speed TypicalAutoSpeed(const Cluster& cluster) {
    return std::clamp(MulDiv(MeanLatency(cluster), kThousand, kFollowedFlight), kSpeedMin,
                      kSpeedMax);
}

void Pacer::BeginFrame(Micros real_time) {
    RAFT_CHECK(real_time >= 0);
    // A frame that ends at a moment leaves time over. A slow machine must not pile it up.
    budget_ = std::min(budget_, kSecond / 2) + real_time;
}

std::optional<Pacer::Stride> Pacer::Next(const History& history, const FindEvent& find,
                                         std::optional<Micros> line_due) {
    if (TakeNewEvents(history, find)) return std::nullopt;
    // The look-ahead knows neither the script nor recorded commands, so they count as moments.
    std::optional<Micros> due = history.NextDue();
    Micros next = due && due != history.cluster().NextDue() ? std::min(next_at_, *due) : next_at_;
    if (line_due) {
        const Micros line = std::max(*line_due, history.now());
        due = std::min(due.value_or(line), line);
        next = std::min(next, line);
    }
    if (!leg_ || leg_->reached != history.now() || leg_->due != due)
        leg_ = Plan(history.cluster(), due, next);
    Leg& leg = *leg_;
    if (budget_ == 0 && leg.elapsed < leg.real_time) return std::nullopt;
    const Micros spent = std::min(budget_, leg.real_time - leg.elapsed);
    budget_ -= spent;
    time_until_next_ -= std::min(time_until_next_, spent);
    leg.elapsed += spent;
    if (leg.elapsed < leg.real_time) {
        const Micros at = leg.from + MulDiv(leg.to - leg.from, leg.elapsed, leg.real_time);
        leg.reached = std::max(leg.from, std::min(at, leg.to - 1));
        return Stride{leg.reached};
    }
    const Stride last = leg.to == due ? Stride{leg.to - 1, true} : Stride{leg.to};
    if (leg.to >= next_at_) time_until_next_ = 0;
    leg_.reset();
    return last;
}

bool Pacer::TakeNewEvents(const History& history, const FindEvent& find) {
    const Cluster& cluster = history.cluster();
    if (const auto jumps = history.jumps() + history.beginnings(); jumps != jumps_) {
        *this = Pacer();
        jumps_ = jumps;
    }
    const EventId last = cluster.last_event();
    const EventId before = std::exchange(seen_, last);
    if (before == last) return false;
    leg_.reset();
    Micros display_time = 0;
    for (EventId id = last; id > before; --id) {
        const Event* event = find(id);
        if (event == nullptr || event->at < cluster.now()) break;
        if (std::holds_alternative<CommandEvent>(event->body)) repeats_.clear();
        if (const auto* say = std::get_if<SayEvent>(&event->body); say && !say->text.empty())
            display_time = std::max(display_time, ReadingTime(say->text));
    }
    if (const EventId moment =
            LastMoment(find, before, last, cluster.now(), PlaybackDetail(cluster))) {
        if (moment_at_ && cluster.now() - *moment_at_ > FocusDuration(cluster)) repeats_.clear();
        moment_at_ = cluster.now();
        display_time = std::max(display_time, DisplayTime(*find(moment)));
    }
    if (display_time == 0) return false;
    time_until_next_ = display_time;
    next_at_ = NextMomentAt(cluster, find, cluster.now() + FocusDuration(cluster));
    return true;
}

Micros Pacer::DisplayTime(const Event& moment) {
    constexpr int kMajorRank = 8;
    constexpr int kMinorRank = 3;
    constexpr int kRepetitiveAfter = 8;
    const int rank = MomentRank(moment);
    // Whatever follows a won election or a fault is news again.
    if (rank > kMajorRank) repeats_.clear();
    const int repeats = repeats_[LikenessOf(moment)]++;
    repetitive_ = repeats >= kRepetitiveAfter;
    const Micros by_rank = rank >= kMajorRank ? 2400 : rank > kMinorRank ? 1800 : 1200;
    const Micros in_write = WriteStepTime(moment);
    const Micros first = in_write > 0 ? in_write : by_rank * kMillisecond;
    // A caption that differs from an earlier one only in a name or number is read at a glance.
    const Micros percent = repeats == 0                     ? 100
                           : !repetitive_                   ? 40
                           : repeats < 3 * kRepetitiveAfter ? 15
                                                            : 5;
    return first * percent / 100;
}

Pacer::Leg Pacer::Plan(const Cluster& cluster, std::optional<Micros> due, Micros next) const {
    const Micros now = cluster.now();
    const ClusterOptions& options = cluster.options();
    Leg leg{.from = now,
            .to = due.value_or(now + options.node.election_timeout_min),
            .reached = now,
            .due = due};
    if (time_until_next_ > 0 && next_at_ > now) leg.to = std::min(leg.to, next_at_);

    // Follow whatever the latest moment has sent, which includes heartbeats that confirm a read and
    // messages to and from clients.
    const Traffic traffic = TrafficOf(cluster);
    Micros latency = 0;
    if (moment_at_ && !repetitive_) {
        const Micros arrived = *moment_at_ + options.latency.high;
        if (now < arrived) {
            leg.to = std::min(leg.to, arrived);
            latency = traffic.latency > 0 ? std::min(traffic.latency, MeanLatency(cluster))
                                          : MeanLatency(cluster);
        } else if (traffic.has_non_routine && !IsUnderLoad(cluster) &&
                   now < *moment_at_ + FocusDuration(cluster)) {
            latency = traffic.latency;
        }
    }
    const Micros length = leg.to - now;
    leg.real_time =
        std::max(IdleTime(cluster, traffic, length), MulDiv(length, kFollowedFlight, latency));

    // Spread the time that is owed evenly up to the next moment.
    leg.real_time =
        std::max(leg.real_time,
                 leg.to >= next ? time_until_next_ : MulDiv(time_until_next_, length, next - now));
    return leg;
}

// ---- Speed presets ----

double Faster(double speed) {
    for (const double step : kSpeedSteps) {
        if (step > speed * kSame) return step;
    }
    return kFastest;
}

double Slower(double speed) {
    for (auto step = kSpeedSteps.rbegin(); step != kSpeedSteps.rend(); ++step) {
        if (*step * kSame < speed) return *step;
    }
    return kSlowest;
}

}  // namespace raft::sim
