// Conversion from real to virtual time, and the speed presets.
#include "raft/explain/captions/playback.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/base/check.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"

namespace raft::explain {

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
constexpr Micros kFollowedFlight = 800 * kMillisecond;      // The round after a change.
constexpr Micros kRoutineFlight = 300 * kMillisecond;       // Any other message.
constexpr Micros kHeartbeatPeriod = 800 * kMillisecond;     // Not counting the flights.
constexpr Micros kLeaderlessTimeout = 1500 * kMillisecond;  // The minimum election timeout.
constexpr Micros kSlowestTimeout = 10 * kSecond;            // The most that it takes with a leader.
constexpr Micros kLongestSilence = 2 * kSecond;             // From one event to the next.

// After so many rounds of one pattern, as in endless elections, further ones pass like idle time.
constexpr int kRepeatsMax = 8;

// Returns `value * numerator / denominator` without overflowing, or 0 if `denominator` is 0.
Micros MulDiv(Micros value, Micros numerator, Micros denominator) {
    if (denominator <= 0) return 0;
    return static_cast<Micros>(static_cast<double>(value) * static_cast<double>(numerator) /
                               static_cast<double>(denominator));
}

Micros MeanLatency(const Cluster& cluster) {
    return (cluster.options().latency.low + cluster.options().latency.high) / 2;
}

// The latency of the fastest messages that are moving; 0 if there are none.
Micros LatencyInFlight(const Cluster& cluster) {
    // This runs for every event, so skip the search if there are too many messages to follow.
    constexpr std::size_t kExaminedMax = 200;
    if (cluster.network().size() > kExaminedMax && IsUnderLoad(cluster))
        return MeanLatency(cluster);
    Micros fastest = 0;
    for (const InFlightMessage& in_flight : cluster.network().message_slots()) {
        if (in_flight.id == 0 || !in_flight.arrival_time()) continue;
        const Micros latency = in_flight.due_at - in_flight.sent_at;
        if (fastest == 0 || latency < fastest) fastest = latency;
    }
    // Random latency must not make the speed jitter.
    const Range configured = cluster.options().latency;
    const bool is_ordinary = fastest > 0 && fastest >= configured.low && fastest <= configured.high;
    return is_ordinary ? MeanLatency(cluster) : fastest;
}

// The real time that `duration` of virtual time takes while nothing that matters is going on.
Micros IdleTime(const Cluster& cluster, Micros duration) {
    const NodeOptions& node = cluster.options().node;
    const Micros slowest_time = MulDiv(duration, kSlowestTimeout, node.election_timeout_min);
    const Micros waiting_time =
        cluster.leader()
            ? std::min(MulDiv(duration, kHeartbeatPeriod, node.heartbeat_interval), slowest_time)
            : MulDiv(duration, kLeaderlessTimeout, node.election_timeout_min);
    const Micros flight_time = MulDiv(duration, kRoutineFlight, LatencyInFlight(cluster));
    // Under load some message is always in flight, and timeouts would never elapse.
    return std::max(std::min(waiting_time, kLongestSilence),
                    IsUnderLoad(cluster) ? std::min(flight_time, slowest_time) : flight_time);
}

// Whether `command` must wait for the caption to be read, unlike `run` or `pause-here`.
bool ReplacesCaption(const Cluster& cluster, const Command& command) {
    return BeginsRound(cluster, command) || KindOf(command) == CommandKind::kNewCluster ||
           EffectOf(command) == CommandEffect::kJump ||
           (cluster.imported_trace() && IsAction(command));
}

}  // namespace

Micros ReadingTime(const LocalizedText& text) {
    constexpr Micros kPerCharacter = 60 * kMillisecond;
    return kSecond + static_cast<Micros>(text.english().size()) * kPerCharacter;
}

Micros ReadingTime(const StepCaption& step) {
    return ReadingTime(JoinSentences(step.sentence, step.details)) * 7 / 10;
}

std::optional<StepCaption> RoundToTell(const Cluster& cluster, const FindEvent& find_event,
                                       const DescribeRound& describe) {
    const bool under_load = IsUnderLoad(cluster);
    // Load has too many rounds to put each into words.
    if (under_load && LastNotableEventOfRound(find_event, cluster) == 0) return std::nullopt;
    StepCaption caption = describe();
    if (caption.is_idle || caption.sentence.empty()) return std::nullopt;
    const Event* const event = find_event(caption.event);
    if (under_load && (event == nullptr || !IsNotable(*event, under_load))) return std::nullopt;
    return caption;
}

Speed TypicalAutoSpeed(const Cluster& cluster) {
    return std::clamp(MulDiv(MeanLatency(cluster), kThousand, kFollowedFlight), kSpeedMin,
                      kSpeedMax);
}

void Pacer::BeginFrame(Micros real_time) {
    RAFT_CHECK(real_time >= 0);
    // A frame that ends at a caption leaves time unspent. Cap it, or a slow machine accumulates it.
    real_time_budget_ = std::min(real_time_budget_, kSecond / 2) + real_time;
}

void Pacer::OnPaused() {
    *this = Pacer();
    was_paused_ = true;
}

std::optional<Pacer::Stride> Pacer::Next(const Source& source, const NextMove& move) {
    const Cluster& cluster = source.history.cluster();
    const bool has_new_text = TakeEndOfRound(source.history, move.command) && TellRound(source);
    was_paused_ = false;
    if (has_new_text) return std::nullopt;

    if (move.command != nullptr && !ReplacesCaption(cluster, *move.command))
        return Stride{cluster.now() - 1, true};
    if (!source.drifts) {
        Spend(reading_.real_left);
        if (reading_.real_left > 0) return std::nullopt;
    }

    if (!current_span_ || current_span_->reached_time != cluster.now() ||
        current_span_->move_due != move.due)
        current_span_ = Plan(cluster, move.due);
    ConstantSpeedSpan& span = *current_span_;
    if (real_time_budget_ == 0 && span.real_elapsed < span.real_duration) return std::nullopt;
    span.real_elapsed += Spend(span.real_duration - span.real_elapsed);
    if (span.real_elapsed < span.real_duration) {
        const Micros at = span.start_time + MulDiv(span.end_time - span.start_time,
                                                   span.real_elapsed, span.real_duration);
        span.reached_time = std::max(span.start_time, std::min(at, span.end_time - 1));
        return Stride{span.reached_time};
    }
    const Stride last_stride = move.due ? Stride{span.end_time - 1, true} : Stride{span.end_time};
    current_span_.reset();
    return last_stride;
}

Micros Pacer::Spend(Micros real_time) {
    const Micros spent = std::min(real_time_budget_, real_time);
    real_time_budget_ -= spent;
    real_caption_left_ -= std::min(real_caption_left_, spent);
    for (Delay* const delay : {&reading_, &animation_})
        delay->real_left -= std::min(delay->real_left, spent);
    return spent;
}

bool Pacer::TakeEndOfRound(const History& history, const Command* next_command) {
    if (round_ && round_->HasJumped(history)) *this = Pacer();
    if (round_ && !round_->IsComplete(history, next_command)) return false;
    const bool is_first = !round_;
    round_.emplace(history, StepSize::kRound);
    current_span_.reset();
    if (!is_first) return true;
    // Playback may begin anywhere.
    const RoundTracker& rounds = history.cluster().rounds();
    return rounds.has_ended() && rounds.end().at == history.now() && history.HasInputSinceStart();
}

bool Pacer::TellRound(const Source& source) {
    const Cluster& cluster = source.history.cluster();
    Micros reading_time = 0;
    if (const LocalizedText text = ScriptTextOfStep(cluster, source.find_event); !text.empty()) {
        caption_.reset();
        reading_time = ReadingTime(text);
    } else if (auto step = RoundToTell(cluster, source.find_event, source.describe)) {
        const Event* const event = source.find_event(step->event);
        const int repeats =
            CountRepeats(cluster, step->pattern, event != nullptr ? EventRank(*event) : 0);
        if (repeats >= kRepeatsMax) {
            caption_.reset();
            return false;
        }
        // A reason is read once, and a sentence that differs from an earlier one only in names and
        // numbers is read quickly.
        const bool has_new_details = told_details_.insert(step->details.english()).second;
        reading_time = ReadingTime(has_new_details ? *step : StepCaption{step->sentence});
        if (repeats > 0) reading_time = reading_time * 3 / 5;
        caption_ = std::move(step);
    } else {
        // Keep the step's caption, so that the state's does not flash up between two steps.
        const bool stays =
            caption_ && (IsUnderLoad(cluster) ? real_caption_left_ > 0
                                              : ForecastStep(cluster, StepSize::kRound).has_change);
        if (!stays) caption_.reset();
        return false;
    }
    const Micros now = cluster.now();
    real_caption_left_ = reading_time + kFollowedFlight + kSecond;
    reading_ = {was_paused_ ? 0 : reading_time, ForecastStep(cluster, StepSize::kInput).end_time};
    const Micros end_time = ForecastStep(cluster, StepSize::kRound).end_time;
    // The drift has already shown a part of the flight.
    const Micros flight_time =
        source.drifts && !was_paused_
            ? MulDiv(kFollowedFlight, end_time - reading_.end_time, end_time - now)
            : kFollowedFlight;
    animation_ = {reading_.real_left + flight_time, end_time};
    return true;
}

int Pacer::CountRepeats(const Cluster& cluster, std::size_t pattern, int rank) {
    // A won election, a fault or a violation.
    constexpr int kTurningPointRank = 9;
    const Micros quiet_time = cluster.now() - std::exchange(last_counted_time_, cluster.now());
    const bool is_action = cluster.rounds().effect() == RoundTracker::Effect::kAction;
    if (is_action || rank >= kTurningPointRank || quiet_time > FocusDuration(cluster)) {
        repeat_counts_.clear();
        told_details_.clear();
    }
    return repeat_counts_[pattern]++;
}

Pacer::ConstantSpeedSpan Pacer::Plan(const Cluster& cluster, std::optional<Micros> move_due) const {
    const Micros now = cluster.now();
    const Micros end_time = move_due.value_or(now + cluster.options().node.election_timeout_min);
    // The forecast knows neither the script nor recorded actions, which may come first.
    const auto share_of = [&](const Delay& delay) {
        return end_time >= delay.end_time || move_due != cluster.NextDue()
                   ? delay.real_left
                   : MulDiv(delay.real_left, end_time - now, delay.end_time - now);
    };
    return {.start_time = now,
            .end_time = end_time,
            .real_duration = std::max(
                {IdleTime(cluster, end_time - now), share_of(reading_), share_of(animation_)}),
            .reached_time = now,
            .move_due = move_due};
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

}  // namespace raft::explain
