// Monte Carlo rollouts, the risk curve built from them, and the search for its turning point.

#include "raft/verify/fuzz/rollouts.h"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <utility>

#include "raft/sim/events/describe.h"
#include "raft/sim/script/client_commands.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::verify {

namespace {

// Nominal cost, in events, of reconstructing a past state.
constexpr std::int64_t kCostOfVisit = 8192;

RiskSample RiskSampleAt(sim::History& history, const sim::HistoryCursor& cursor) {
    RiskSample sample{history.At(cursor)};
    sample.cluster.SetRecording(false);
    return sample;
}

}  // namespace

// ---- Rollouts ----

Micros Rollout::DurationFor(const sim::Cluster& cluster) {
    // Also bound by the heartbeat: scripts that fire timers manually set huge election timeouts.
    const NodeOptions& options = cluster.options().node;
    return std::min({5 * options.election_timeout_max, 100 * options.heartbeat, sim::kMaxDuration});
}

Rollout::Rollout(const sim::Cluster& start, FailureKind failure_kind, std::uint32_t number)
    : cluster_(start),
      failure_kind_(failure_kind),
      random_(sim::SeedOf(number, sim::RngStream::kNetwork)),
      acted_at_(start.now()),
      next_fault_at_(start.now() + random_.In(0, DurationFor(start) / 20)),
      ends_at_(start.now() + DurationFor(start)) {
    const sim::Request* const request =
        failure_kind == FailureKind::kWaiting ? sim::LongestWaiting(start) : nullptr;
    if (failure_kind == FailureKind::kNoLeader) watch_.emplace(start, sim::Goal{});
    if (request != nullptr)
        watch_.emplace(start,
                       sim::Goal{.kind = sim::Goal::Kind::kAnswered, .client = request->client});
    // Nobody drives a rollout, so switch all manual controls to automatic.
    for (const sim::OptionName name :
         {sim::OptionName::kClock, sim::OptionName::kDelivery, sim::OptionName::kPersist,
          sim::OptionName::kApply, sim::OptionName::kRequests}) {
        if (!sim::ValueOf(start.options(), name).on) Do(sim::SetOption{.name = name, .on = true});
    }
}

void Rollout::Do(const sim::Command& act) {
    if (!cluster_.Do(act).ok()) return;
    if (cluster_.now() > acted_at_) commands_.emplace_back(sim::RunFor{cluster_.now() - acted_at_});
    acted_at_ = cluster_.now();
    commands_.push_back(act);
}

void Rollout::InjectRandomFault() {
    // Always draw three numbers, so that rollouts from different points stay synchronized.
    const NodeId id{static_cast<std::uint32_t>(random_.In(1, std::ssize(cluster_.servers())))};
    const auto what = random_.In(0, 7);
    next_fault_at_ += random_.In(1, DurationFor(cluster_) / 4);
    if (!cluster_.server(id).up()) return Do(sim::Restart{id});
    if (cluster_.server(id).paused()) return Do(sim::Resume{id});
    switch (what) {
        case 0:
            return Do(sim::Crash{cluster_.leader().value_or(id)});
        case 1:
            Do(sim::Crash{id});
            return Do(sim::Restart{id});
        case 2:
            return Do(sim::Isolate{id});
        case 3:
            // Leases assume that timers never fire early.
            if (!cluster_.options().node.check_quorum) Do(sim::FireTimeout{id});
            return;
        case 4:
            return Do(sim::ClientCommand{
                .operation = {.key = "x", .value = std::to_string(100 + commands_.size())},
                .as = ClientId{8}});
        case 5:
            return Do(sim::GetValue{.key = "x", .from = id, .as = ClientId{9}});
        default:
            if (!cluster_.network().holds().empty()) Do(sim::Release{});
            if (!cluster_.network().cuts().empty()) Do(sim::Heal{});
    }
}

std::optional<bool> Rollout::Simulate(std::int64_t& events) {
    const bool safety = failure_kind_ == FailureKind::kViolation;
    while (events > 0) {
        if (safety && !cluster_.violations().empty()) return true;
        if (!safety && (!watch_ || watch_->Reached(cluster_))) return false;
        if (cluster_.now() >= ends_at_) return !safety;
        const sim::EventId before = cluster_.last_event();
        cluster_.RunUntil(
            std::min({cluster_.NextDue().value_or(ends_at_), next_fault_at_, ends_at_}));
        if (cluster_.now() == next_fault_at_) InjectRandomFault();
        events -= 1 + static_cast<std::int64_t>(cluster_.last_event() - before);
    }
    return std::nullopt;
}

std::vector<sim::Command> Rollout::Commands() const {
    std::vector<sim::Command> way = commands_;
    way.emplace_back(sim::RunFor{cluster_.now() - acted_at_});
    return way;
}

// ---- Risk curve ----

void RiskSample::Simulate(FailureKind failure_kind, std::uint32_t rollouts, std::int64_t& events) {
    while (completed < rollouts && events > 0) {
        if (!in_progress) {
            in_progress.emplace(cluster, failure_kind, completed);
            events -= 20 * std::ssize(cluster.servers()) + std::ssize(cluster.requests());
        }
        const auto wrong = in_progress->Simulate(events);
        if (!wrong) return;
        completed += 1;
        failures += *wrong ? 1U : 0U;
        if (!*wrong && passing_commands.empty()) passing_commands = in_progress->Commands();
        in_progress.reset();
    }
}

bool IsSignificantChange(const RiskSample& before, const RiskSample& after) {
    // Two-proportion z-test at three standard deviations, squared to stay in integers.
    const std::int64_t n = before.completed + after.completed;
    const std::int64_t failures = before.failures + after.failures;
    const std::int64_t apart = std::int64_t{after.failures} * before.completed -
                               std::int64_t{before.failures} * after.completed;
    return apart * apart * n > 9 * failures * (n - failures) * before.completed * after.completed;
}

bool RiskCurve::Work(sim::History& history, FailureKind failure_kind, sim::Range range,
                     std::int64_t events) {
    const sim::Branch& branch = history.branches()[history.branch()];
    const std::vector<std::uint64_t> of{history.beginnings(), history.branch(), branch.cuts,
                                        static_cast<std::uint64_t>(failure_kind)};
    if (std::exchange(made_of_, of) != of) moments_.clear();
    // Space the samples by a power of two, so that most survive when the range moves or grows.
    const auto pitch = static_cast<Micros>(std::bit_ceil(
        static_cast<std::uint64_t>(std::max<Micros>(range.high - range.low, 0) / 56 + 1)));
    const Micros first = range.low - range.low % pitch;
    const Micros last = std::min(range.high, branch.end.at);
    std::erase_if(moments_, [&](const auto& one) {
        const Micros at = one.first;
        // At the end of a branch, events can be added without time passing.
        if (at == branch.end.at && one.second.cluster.last_event() != branch.end_event) return true;
        return at < first || at > last || (at % pitch != 0 && at != last);
    });
    const std::int64_t for_visit = std::min(events, kCostOfVisit);
    constexpr std::uint32_t kRound = 5;
    for (std::uint32_t rollouts = kRound; rollouts <= kRolloutsPerSample; rollouts += kRound) {
        for (Micros tick = first; first <= last && tick < last + pitch; tick += pitch) {
            const Micros at = std::min(tick, last);
            // Postpone the final off-grid sample: during playback it changes in every frame.
            if (at != tick && rollouts < 4 * kRound) continue;
            if (!moments_.contains(at)) {
                if (events < for_visit) return false;  // Reconstruction cannot be split.
                moments_.emplace(at, RiskSampleAt(history, history.CursorAt(history.branch(), at)));
                events -= kCostOfVisit;
            }
            moments_.at(at).Simulate(failure_kind, rollouts, events);
            if (events <= 0) return false;
        }
    }
    return true;
}

// ---- Turning point ----

TurningPointSearch::TurningPointSearch(const RiskSample& before, const RiskSample& after,
                                       FailureKind failure_kind)
    : before_(before),
      after_(after),
      failure_kind_(failure_kind),
      top_(after.cluster.last_event()) {}

bool TurningPointSearch::Work(sim::History& history, std::int64_t events) {
    before_.Simulate(failure_kind_, kRolloutsPerSample, events);
    after_.Simulate(failure_kind_, kRolloutsPerSample, events);
    while (events > 0 && before_.cluster.last_event() + 1 < top_) {
        const sim::EventId half = (before_.cluster.last_event() + top_) / 2;
        if (!middle_) {
            const auto cursor = history.CursorOf(history.branch(), half);
            if (!cursor) return true;
            middle_ = RiskSampleAt(history, *cursor);
            events -= kCostOfVisit;
        }
        if (middle_->cluster.last_event() >= top_) {
            top_ = half;
        } else {
            middle_->Simulate(failure_kind_, kRolloutsPerSample, events);
            if (middle_->completed < kRolloutsPerSample) return false;
            const auto apart = [&](const RiskSample& end) {
                return std::abs(std::int64_t{end.failures} - middle_->failures);
            };
            const bool earlier = apart(before_) >= apart(after_);
            if (earlier) top_ = half;
            (earlier ? after_ : before_) = std::move(*middle_);
        }
        middle_.reset();
        if (events < kCostOfVisit) return false;
    }
    if (events <= 0) return false;
    if (event_ || before_.cluster.last_event() >= top_) return true;
    for (const sim::Event& event :
         history.Events(history.branch(), top_, after_.cluster.last_event())) {
        if (!event_ || sim::ImportanceOf(event) <= sim::ImportanceOf(*event_)) event_ = event;
    }
    return true;
}

}  // namespace raft::verify
