// Divides a run into spans of playing time, and plays them.

#include "app/export/video/event_player.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "raft/explain/events/event_rank.h"
#include "raft/sim/history/stepping.h"
#include "raft/sim/script/command_table.h"

namespace app::exports {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

namespace {

// Returns the share `part` / `whole` of `value`, and at most all of it.
Micros ShareOf(Micros value, Micros part, Micros whole) {
    if (part >= whole) return value;
    return static_cast<Micros>(static_cast<double>(value) * static_cast<double>(part) /
                               static_cast<double>(whole));
}

// Returns the effect of the latest round. Serving generated load counts as `kTraffic`.
raft::sim::RoundTracker::Effect EffectToShow(core::Document& document) {
    const raft::sim::Cluster& cluster = document.cluster();
    const auto find = [&](raft::sim::EventId id) { return document.Find(id); };
    if (raft::explain::IsUnderLoad(cluster) &&
        raft::explain::LastNotableEventOfRound(find, cluster) == 0)
        return raft::sim::RoundTracker::Effect::kTraffic;
    return cluster.rounds().effect();
}

}  // namespace

// ---- Planning ----

EventPlayer::EventPlayer(core::Document document, End end) : end_(end) {
    if (end_.position) end_.time = end_.position->at;
    do {
        PlanUpToJump(document);
    } while (NextMoveDue(document));
    has_failed_ = false;
    ShortenStretches(Effect::kChange, kSecond);
    ShortenStretches(Effect::kDecision, 6 * kSecond);  // Such as elections that nobody wins.
}

void EventPlayer::PlanUpToJump(core::Document& document) {
    raft::sim::History& history = document.history();
    const Place start = PlaceOf(document);
    spans_.push_back({history.now(), history.now(), start, Effect::kAction});
    const auto jumps_next = [&] {
        const raft::sim::Command* const command = NextCommand(document);
        return command != nullptr && (KindOf(*command) == raft::sim::CommandKind::kNewCluster ||
                                      EffectOf(*command) == raft::sim::CommandEffect::kJump);
    };
    raft::sim::ForwardStep round(history, raft::sim::StepSize::kRound);
    while (NextMoveDue(document) && !jumps_next()) {
        const bool is_wait = history.cluster().network().empty() &&
                             history.cluster().simulation().clients.in_transit_count() == 0;
        // One round can have several heartbeats, whose flights must not pass like the waits.
        if (is_wait && history.now() > spans_.back().end_time)
            AddSpan(document, EffectToShow(document));
        Move(document);
        if (round.HasJumped(history)) return;
        if (is_wait && history.now() > spans_.back().end_time) AddSpan(document, Effect::kNone);
        if (!round.IsComplete(history, NextCommand(document))) continue;
        AddSpan(document, EffectToShow(document));
        round = {history, raft::sim::StepSize::kRound};
    }
    if (end_.time) Wait(document, *end_.time);
    AddSpan(document, round.HasInput(history) ? EffectToShow(document) : Effect::kNone);
    for (core::SummaryStop& stop :
         core::SummaryStopsOf(history, start.event, history.cluster().last_event())) {
        const Place place{start.jump_count, stop.step.last_event};
        stops_.push_back({place, std::move(stop)});
    }
    if (NextMoveDue(document)) Move(document);
}

void EventPlayer::AddSpan(const core::Document& document, Effect effect) {
    // Playing times are relative to latency and timeouts, so that all clusters look alike.
    constexpr Micros kChangeFlight = 900 * kMillisecond;
    constexpr Micros kChangeMin = 300 * kMillisecond;
    constexpr Micros kIdleRoundTrip = 500 * kMillisecond;
    constexpr Micros kElectionTimeout = kSecond;
    const raft::sim::ClusterOptions& options = document.cluster().options();
    const Micros round_trip = std::max<Micros>(options.latency.low + options.latency.high, 2);
    Span span{spans_.back().end_time, document.history().now(), PlaceOf(document), effect};
    const Micros elapsed = span.end_time - span.start_time;
    if (effect == Effect::kNone) {
        span.playing_time = ShareOf(kElectionTimeout, elapsed, options.node.election_timeout_max);
    } else if (effect == Effect::kTraffic) {
        span.playing_time = ShareOf(kIdleRoundTrip, elapsed, round_trip);
    } else {
        span.playing_time = std::max(ShareOf(kChangeFlight, elapsed, round_trip / 2), kChangeMin);
    }
    spans_.push_back(span);
}

void EventPlayer::ShortenStretches(Effect effect, Micros limit) {
    const auto is_minor = [&](const Span& span) { return span.effect < effect; };
    for (auto end = spans_.begin(); end != spans_.end();) {
        const auto first = std::find_if(end, spans_.end(), is_minor);
        end = std::find_if_not(first, spans_.end(), is_minor);
        Micros total = 0;
        for (const Span& span : std::span(first, end)) total += span.playing_time;
        if (total <= limit) continue;
        // Two minutes of heartbeats then take about eight seconds, and five hours thirteen.
        const double excess = static_cast<double>(total) / static_cast<double>(limit);
        const Micros shortened = std::llround(static_cast<double>(limit) * (1 + std::log(excess)));
        for (Span& span : std::span(first, end))
            span.playing_time = ShareOf(span.playing_time, shortened, total);
    }
}

Micros EventPlayer::duration() const {
    Micros total = 0;
    for (const Span& span : spans_) total += span.playing_time;
    return total;
}

// ---- Playing ----

std::optional<EventPlayer::Stop> EventPlayer::PlayUntil(core::Document& document,
                                                        Micros playing_time) {
    for (; next_span_ < spans_.size(); ++next_span_) {
        const Span& span = spans_[next_span_];
        const Micros played = playing_time - played_time_;
        const bool is_complete = played >= span.playing_time;
        const Micros time =
            span.start_time + ShareOf(span.end_time - span.start_time, played, span.playing_time);
        for (;; Move(document)) {
            if (next_stop_ < stops_.size() && PlaceOf(document) >= stops_[next_stop_].place)
                return stops_[next_stop_++];
            const std::optional<Micros> due = NextMoveDue(document);
            if (!due || (*due >= time && !(is_complete && PlaceOf(document) < span.end))) break;
        }
        Wait(document, time);
        if (!is_complete) return std::nullopt;
        played_time_ += span.playing_time;
    }
    while (NextMoveDue(document)) Move(document);  // The last lines, which emit no event.
    return std::nullopt;
}

EventPlayer::Place EventPlayer::PlaceOf(const core::Document& document) {
    const raft::sim::History& history = document.history();
    return {history.jump_count() + history.restart_count(), history.cluster().last_event()};
}

std::optional<Micros> EventPlayer::NextMoveDue(core::Document& document) const {
    const raft::sim::History& history = document.history();
    const bool has_ended = end_.position
                               ? history.position() >= *end_.position
                               : document.script_problem() || history.is_budget_exhausted() ||
                                     (!end_.time && document.runner().finished(history));
    if (has_ended || has_failed_) return std::nullopt;
    auto due = end_.position ? history.NextDue() : document.runner().NextMoveDue(history);
    if (!due && !end_.time) due = history.now();  // A `step` line with nothing to wait for.
    return end_.time && due > end_.time ? std::nullopt : due;
}

const raft::sim::Command* EventPlayer::NextCommand(const core::Document& document) const {
    const raft::sim::History& history = document.history();
    return end_.position ? history.ActionAtCursor() : document.runner().NextCommand(history);
}

void EventPlayer::Move(core::Document& document) {
    raft::sim::History& history = document.history();
    if (end_.position) {
        has_failed_ = !history.PassToNextAction() && !history.StepEvent();
        return document.Sync();
    }
    has_failed_ = !document.StepOne();
    while (document.runner().is_seeking(history)) document.RunDueLines();
}

void EventPlayer::Wait(core::Document& document, Micros time) const {
    if (const auto due = NextMoveDue(document)) time = std::min(time, *due - 1);
    if (has_failed_ || time <= document.history().now()) return;
    if (end_.position) return document.history().RunUntil(time);
    if (!document.script_problem()) document.SkipTo(time);
}

}  // namespace app::exports
