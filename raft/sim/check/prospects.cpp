// Monte Carlo rollouts, the risk curve built from them, and the search for its turning point.

#include "raft/sim/check/prospects.h"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <utility>

#include "raft/sim/language/client_commands.h"
#include "raft/sim/language/fault_commands.h"
#include "raft/sim/language/message_commands.h"
#include "raft/sim/language/protocol_commands.h"
#include "raft/sim/language/setup_commands.h"
#include "raft/sim/language/time_commands.h"
#include "raft/sim/story/describe.h"

namespace raft::sim {

namespace {

// Nominal cost, in events, of reconstructing a past state.
constexpr std::int64_t kCostOfVisit = 8192;

Prospect ProspectAt(History& history, const Spot& spot) {
    Prospect prospect{history.At(spot)};
    prospect.cluster.SetRecording(false);
    return prospect;
}

}  // namespace

// ---- Rollouts ----

Micros RandomFuture::LengthIn(const Cluster& cluster) {
    // Also bound by the heartbeat: scripts that fire timers manually set huge election timeouts.
    const NodeOptions& options = cluster.options().node;
    return std::min({5 * options.election_timeout_max, 100 * options.heartbeat, kLengthMax});
}

RandomFuture::RandomFuture(const Cluster& start, Hazard hazard, std::uint32_t number)
    : cluster_(start),
      hazard_(hazard),
      random_(SeedOf(number, Stream::kNetwork)),
      acted_at_(start.now()),
      strikes_at_(start.now() + RandomIn(random_, 0, LengthIn(start) / 20)),
      ends_at_(start.now() + LengthIn(start)) {
    const Request* const request = hazard == Hazard::kWaiting ? LongestWaiting(start) : nullptr;
    if (hazard == Hazard::kNoLeader) watch_.emplace(start, Goal{});
    if (request != nullptr)
        watch_.emplace(start, Goal{.kind = Goal::Kind::kAnswered, .client = request->client});
    // Nobody drives a rollout, so switch all manual controls to automatic.
    for (const OptionName name : {OptionName::kClock, OptionName::kDelivery, OptionName::kPersist,
                                  OptionName::kApply, OptionName::kRequests}) {
        if (!ValueOf(start.options(), name).on) Do(SetOption{.name = name, .on = true});
    }
}

void RandomFuture::Do(const Command& act) {
    if (cluster_.Do(act)) return;
    if (cluster_.now() > acted_at_) way_.emplace_back(RunFor{cluster_.now() - acted_at_});
    acted_at_ = cluster_.now();
    way_.push_back(act);
}

void RandomFuture::Strike() {
    // Always draw three numbers, so that rollouts from different points stay synchronized.
    const NodeId id{
        static_cast<std::uint32_t>(RandomIn(random_, 1, std::ssize(cluster_.servers())))};
    const auto what = RandomIn(random_, 0, 7);
    strikes_at_ += RandomIn(random_, 1, LengthIn(cluster_) / 4);
    if (!cluster_.server(id).up()) return Do(Restart{id});
    if (cluster_.server(id).paused()) return Do(Resume{id});
    switch (what) {
        case 0:
            return Do(Crash{cluster_.leader().value_or(id)});
        case 1:
            Do(Crash{id});
            return Do(Restart{id});
        case 2:
            return Do(Isolate{id});
        case 3:
            // Leases assume that timers never fire early.
            if (!cluster_.options().node.check_quorum) Do(FireTimeout{id});
            return;
        case 4:
            return Do(
                ClientCommand{.operation = {.key = "x", .value = std::to_string(100 + way_.size())},
                              .as = ClientId{8}});
        case 5:
            return Do(GetValue{.key = "x", .from = id, .as = ClientId{9}});
        default:
            if (!cluster_.network().holds().empty()) Do(Release{});
            if (!cluster_.network().cuts().empty()) Do(Heal{});
    }
}

std::optional<bool> RandomFuture::Live(std::int64_t& events) {
    const bool safety = hazard_ == Hazard::kViolation;
    while (events > 0) {
        if (safety && !cluster_.violations().empty()) return true;
        if (!safety && (!watch_ || watch_->Reached(cluster_))) return false;
        if (cluster_.now() >= ends_at_) return !safety;
        const EventId before = cluster_.last_event();
        cluster_.RunUntil(std::min({cluster_.NextDue().value_or(ends_at_), strikes_at_, ends_at_}));
        if (cluster_.now() == strikes_at_) Strike();
        events -= 1 + static_cast<std::int64_t>(cluster_.last_event() - before);
    }
    return std::nullopt;
}

std::vector<Command> RandomFuture::Way() const {
    std::vector<Command> way = way_;
    way.emplace_back(RunFor{cluster_.now() - acted_at_});
    return way;
}

// ---- Risk curve ----

void Prospect::Live(Hazard hazard, std::uint32_t futures, std::int64_t& events) {
    while (lived < futures && events > 0) {
        if (!living) {
            living.emplace(cluster, hazard, lived);
            events -= 20 * std::ssize(cluster.servers()) + std::ssize(cluster.requests());
        }
        const auto wrong = living->Live(events);
        if (!wrong) return;
        lived += 1;
        lost += *wrong ? 1U : 0U;
        if (!*wrong && saved.empty()) saved = living->Way();
        living.reset();
    }
}

bool IsLeap(const Prospect& before, const Prospect& after) {
    // Two-proportion z-test at three standard deviations, squared to stay in integers.
    const std::int64_t n = before.lived + after.lived;
    const std::int64_t lost = before.lost + after.lost;
    const std::int64_t apart =
        std::int64_t{after.lost} * before.lived - std::int64_t{before.lost} * after.lived;
    return apart * apart * n > 9 * lost * (n - lost) * before.lived * after.lived;
}

bool Prospects::Work(History& history, Hazard hazard, Range range, std::int64_t events) {
    const Branch& branch = history.branches()[history.branch()];
    const std::vector<std::uint64_t> of{history.beginnings(), history.branch(), branch.cuts,
                                        static_cast<std::uint64_t>(hazard)};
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
    for (std::uint32_t futures = kRound; futures <= kFuturesEach; futures += kRound) {
        for (Micros tick = first; first <= last && tick < last + pitch; tick += pitch) {
            const Micros at = std::min(tick, last);
            // Postpone the final off-grid sample: during playback it changes in every frame.
            if (at != tick && futures < 4 * kRound) continue;
            if (!moments_.contains(at)) {
                if (events < for_visit) return false;  // Reconstruction cannot be split.
                moments_.emplace(at, ProspectAt(history, history.SpotAt(history.branch(), at)));
                events -= kCostOfVisit;
            }
            moments_.at(at).Live(hazard, futures, events);
            if (events <= 0) return false;
        }
    }
    return true;
}

// ---- Turning point ----

TurnSearch::TurnSearch(const Prospect& before, const Prospect& after, Hazard hazard)
    : before_(before), after_(after), hazard_(hazard), top_(after.cluster.last_event()) {}

bool TurnSearch::Work(History& history, std::int64_t events) {
    before_.Live(hazard_, kFuturesEach, events);
    after_.Live(hazard_, kFuturesEach, events);
    while (events > 0 && before_.cluster.last_event() + 1 < top_) {
        const EventId half = (before_.cluster.last_event() + top_) / 2;
        if (!middle_) {
            const auto spot = history.SpotOf(history.branch(), half);
            if (!spot) return true;
            middle_ = ProspectAt(history, *spot);
            events -= kCostOfVisit;
        }
        if (middle_->cluster.last_event() >= top_) {
            top_ = half;
        } else {
            middle_->Live(hazard_, kFuturesEach, events);
            if (middle_->lived < kFuturesEach) return false;
            const auto apart = [&](const Prospect& end) {
                return std::abs(std::int64_t{end.lost} - middle_->lost);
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
    for (const Event& event : history.Events(history.branch(), top_, after_.cluster.last_event())) {
        if (!event_ || WeightOf(event) <= WeightOf(*event_)) event_ = event;
    }
    return true;
}

}  // namespace raft::sim
