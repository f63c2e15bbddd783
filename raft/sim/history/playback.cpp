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
constexpr double kPresetTolerance = 1.001;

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
    remainder_ = 0;
}

void Playback::SetSpeed(Speed speed) {
    speed_ = std::clamp(speed, kSpeedMin, kSpeedMax);
}

Micros Playback::Take(Micros real_time) {
    RAFT_CHECK(real_time >= 0);
    if (!playing_) return 0;
    const std::int64_t total = real_time * speed_ + remainder_;
    remainder_ = total % kThousand;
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
    // This runs for every event. Nobody follows one message among so many.
    constexpr std::size_t kExaminedMax = 200;
    if (cluster.network().size() > kExaminedMax && IsUnderLoad(cluster))
        return {MeanLatency(cluster), true};
    Traffic traffic;
    for (const InFlightMessage* in_flight : cluster.network().InFlight()) {
        if (!in_flight->arrival_time()) continue;
        const Message& message = in_flight->message;
        const Micros latency = in_flight->due_at - in_flight->sent_at;
        if (traffic.latency == 0 || latency < traffic.latency) traffic.latency = latency;
        const bool arrives = !cluster.network().IsCut(in_flight->link_index) &&
                             cluster.Has(message.to) && cluster.server(message.to).up();
        traffic.has_non_routine = traffic.has_non_routine || (arrives && !IsRoutine(message));
    }
    // Random latency must not make the speed jitter.
    const Range configured_latency = cluster.options().latency;
    if (traffic.latency > 0 && traffic.latency >= configured_latency.low &&
        traffic.latency <= configured_latency.high)
        traffic.latency = MeanLatency(cluster);
    return traffic;
}

// The real time that `duration` of virtual time takes while nothing that matters is going on.
Micros IdleTime(const Cluster& cluster, const Traffic& traffic, Micros duration) {
    const NodeOptions& node = cluster.options().node;
    const Micros slowest_time = MulDiv(duration, kSlowestTimeout, node.election_timeout_min);
    const Micros waiting_time =
        cluster.leader()
            ? std::min(MulDiv(duration, kHeartbeatPeriod, node.heartbeat_interval), slowest_time)
            : MulDiv(duration, kLeaderlessTimeout, node.election_timeout_min);
    const Micros flight_time = MulDiv(duration, kRoutineFlight, traffic.latency);
    // Under load some message is always in flight, and timeouts would never elapse.
    return std::max(std::min(waiting_time, kLongestSilence),
                    IsUnderLoad(cluster) ? std::min(flight_time, slowest_time) : flight_time);
}

// Simulates a copy of `cluster`. Returns the time of its next moment, or at most `limit`.
// `find_event` has the events up to now.
Micros NextMomentAt(Cluster cluster, const FindEvent& find_event, Micros limit) {
    constexpr int kStepsAhead = 500;
    const Detail detail = PlaybackDetail(cluster);
    const EventId last_known_event = cluster.last_event();
    cluster.ClearEvents();
    const FindEvent find_ahead = [&](EventId id) -> const Event* {
        if (id <= last_known_event) return find_event(id);
        const auto offset = static_cast<std::size_t>(id - last_known_event - 1);
        return offset < cluster.events().size() ? &cluster.events()[offset] : nullptr;
    };
    for (int i = 0; i < kStepsAhead; ++i) {
        const auto due = cluster.NextDue();
        if (!due || *due > limit) return limit;
        const EventId previous_event = cluster.last_event();
        cluster.StepEvent();
        if (LastMoment(find_ahead, previous_event, cluster.last_event(), 0, detail) != 0) break;
    }
    return cluster.now();
}

// The real time for which `moment` is shown if it is a step of a write that goes well, or else 0.
// A write is the most frequent action, and its captions hardly differ from one to the next.
Micros WriteStepTime(const Event& moment) {
    constexpr Micros kStep = 800 * kMillisecond;
    constexpr Micros kCommit = 1500 * kMillisecond;
    if (const auto* const request = std::get_if<RequestEvent>(&moment.body)) {
        const bool is_ordinary =
            request->step == RequestStep::kAsked || request->status == RequestStatus::kDone;
        return is_ordinary && !request->read_mode && !request->is_duplicate ? kStep : 0;
    }
    const auto* const node_event = std::get_if<NodeEvent>(&moment.body);
    if (const auto* const proposal = std::get_if<ProposalJudged>(node_event))
        return proposal->accepted ? kStep : 0;
    if (const auto* const append = std::get_if<AppendJudged>(node_event))
        return append->appended_count == 1 ? kStep : 0;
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
    real_time_budget_ = std::min(real_time_budget_, kSecond / 2) + real_time;
}

std::optional<Pacer::Stride> Pacer::Next(const History& history, const FindEvent& find_event,
                                         std::optional<Micros> line_due) {
    if (TakeNewEvents(history, find_event)) return std::nullopt;
    // The look-ahead knows neither the script nor recorded commands, so they count as moments.
    std::optional<Micros> due = history.NextDue();
    Micros next_moment_at = due && due != history.cluster().NextDue()
                                ? std::min(next_moment_at_, *due)
                                : next_moment_at_;
    if (line_due) {
        const Micros line_at = std::max(*line_due, history.now());
        due = std::min(due.value_or(line_at), line_at);
        next_moment_at = std::min(next_moment_at, line_at);
    }
    if (!current_span_ || current_span_->reached_time != history.now() ||
        current_span_->next_step_at != due)
        current_span_ = Plan(history.cluster(), due, next_moment_at);
    ConstantSpeedSpan& leg = *current_span_;
    if (real_time_budget_ == 0 && leg.real_elapsed < leg.real_duration) return std::nullopt;
    const Micros spent = std::min(real_time_budget_, leg.real_duration - leg.real_elapsed);
    real_time_budget_ -= spent;
    real_time_until_next_moment_ -= std::min(real_time_until_next_moment_, spent);
    leg.real_elapsed += spent;
    if (leg.real_elapsed < leg.real_duration) {
        const Micros at = leg.start_time + MulDiv(leg.end_time - leg.start_time, leg.real_elapsed,
                                                  leg.real_duration);
        leg.reached_time = std::max(leg.start_time, std::min(at, leg.end_time - 1));
        return Stride{leg.reached_time};
    }
    const Stride final_stride =
        leg.end_time == due ? Stride{leg.end_time - 1, true} : Stride{leg.end_time};
    if (leg.end_time >= next_moment_at_) real_time_until_next_moment_ = 0;
    current_span_.reset();
    return final_stride;
}

bool Pacer::TakeNewEvents(const History& history, const FindEvent& find_event) {
    const Cluster& cluster = history.cluster();
    if (const auto jumps = history.jump_count() + history.restart_count();
        jumps != seen_jump_count_) {
        *this = Pacer();
        seen_jump_count_ = jumps;
    }
    const EventId last_event = cluster.last_event();
    const EventId previous_event = std::exchange(last_seen_event_, last_event);
    if (previous_event == last_event) return false;
    current_span_.reset();
    Micros display_time = 0;
    for (EventId id = last_event; id > previous_event; --id) {
        const Event* event = find_event(id);
        if (event == nullptr || event->at < cluster.now()) break;
        if (std::holds_alternative<CommandEvent>(event->body)) repeat_counts_.clear();
        if (const auto* say = std::get_if<SayEvent>(&event->body); say && !say->text.empty())
            display_time = std::max(display_time, ReadingTime(say->text));
    }
    if (const EventId moment = LastMoment(find_event, previous_event, last_event, cluster.now(),
                                          PlaybackDetail(cluster))) {
        if (moment_at_ && cluster.now() - *moment_at_ > FocusDuration(cluster))
            repeat_counts_.clear();
        moment_at_ = cluster.now();
        display_time = std::max(display_time, DisplayTime(*find_event(moment)));
    }
    if (display_time == 0) return false;
    real_time_until_next_moment_ = display_time;
    next_moment_at_ = NextMomentAt(cluster, find_event, cluster.now() + FocusDuration(cluster));
    return true;
}

Micros Pacer::DisplayTime(const Event& moment) {
    constexpr int kMajorRank = 8;
    constexpr int kMinorRank = 3;
    constexpr int kRepetitiveAfter = 8;
    const int rank = MomentRank(moment);
    // Whatever follows a won election or a fault is news again.
    if (rank > kMajorRank) repeat_counts_.clear();
    const int repeats = repeat_counts_[LikenessOf(moment)]++;
    is_repetitive_ = repeats >= kRepetitiveAfter;
    const Micros rank_time_ms = rank >= kMajorRank ? 2400 : rank > kMinorRank ? 1800 : 1200;
    const Micros write_step_time = WriteStepTime(moment);
    const Micros full_time = write_step_time > 0 ? write_step_time : rank_time_ms * kMillisecond;
    // A caption that differs from an earlier one only in a name or number is read at a glance.
    const Micros percent = repeats == 0                     ? 100
                           : !is_repetitive_                ? 40
                           : repeats < 3 * kRepetitiveAfter ? 15
                                                            : 5;
    return full_time * percent / 100;
}

Pacer::ConstantSpeedSpan Pacer::Plan(const Cluster& cluster, std::optional<Micros> next_step_at,
                                     Micros next_moment_at) const {
    const Micros now = cluster.now();
    const ClusterOptions& options = cluster.options();
    ConstantSpeedSpan leg{
        .start_time = now,
        .end_time = next_step_at.value_or(now + options.node.election_timeout_min),
        .reached_time = now,
        .next_step_at = next_step_at};
    if (real_time_until_next_moment_ > 0 && next_moment_at_ > now)
        leg.end_time = std::min(leg.end_time, next_moment_at_);

    // Follow whatever the latest moment has sent, which includes heartbeats that confirm a read and
    // messages to and from clients.
    const Traffic traffic = TrafficOf(cluster);
    Micros latency = 0;
    if (moment_at_ && !is_repetitive_) {
        const Micros arrival_time = *moment_at_ + options.latency.high;
        if (now < arrival_time) {
            leg.end_time = std::min(leg.end_time, arrival_time);
            latency = traffic.latency > 0 ? std::min(traffic.latency, MeanLatency(cluster))
                                          : MeanLatency(cluster);
        } else if (traffic.has_non_routine && !IsUnderLoad(cluster) &&
                   now < *moment_at_ + FocusDuration(cluster)) {
            latency = traffic.latency;
        }
    }
    const Micros duration = leg.end_time - now;
    // Adding a server takes eight flights in a row.
    const Micros flight = PlaybackDetail(cluster) == Detail::kMembershipChange ? kFollowedFlight / 2
                                                                               : kFollowedFlight;
    leg.real_duration =
        std::max(IdleTime(cluster, traffic, duration), MulDiv(duration, flight, latency));

    // Spread the time that is owed evenly up to the next moment.
    leg.real_duration = std::max(leg.real_duration, leg.end_time >= next_moment_at
                                                        ? real_time_until_next_moment_
                                                        : MulDiv(real_time_until_next_moment_,
                                                                 duration, next_moment_at - now));
    return leg;
}

// ---- Speed presets ----

double Faster(double speed) {
    for (const double step : kSpeedPresets) {
        if (step > speed * kPresetTolerance) return step;
    }
    return speed;
}

double Slower(double speed) {
    for (auto step = kSpeedPresets.rbegin(); step != kSpeedPresets.rend(); ++step) {
        if (*step * kPresetTolerance < speed) return *step;
    }
    return speed;
}

}  // namespace raft::sim
