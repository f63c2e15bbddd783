// Carries out the pacer's strides in fixed ticks, and fast-forwards through idle stretches.

#include "app/export/event_player.h"

#include <algorithm>

#include "raft/sim/history/moments.h"

namespace app::exports {

namespace {

using raft::sim::Micros;

// Short enough for smooth motion when `--length` slows a video down tenfold.
constexpr Micros kTick = 2 * raft::sim::kMillisecond;
// As long as the pacer shows any round.
constexpr Micros kFastForwardDelay = 3 * raft::sim::kSecond;

// Returns the pacer's budget for one tick, `idle_time` after the latest moment. It grows with the
// cube of the time, so that two minutes of heartbeats take about eight seconds, and five hours
// twenty.
Micros BudgetOfTick(Micros idle_time) {
    constexpr Micros kGrowthDurationMs = 20'000;
    const Micros ms =
        std::clamp<Micros>((idle_time - kFastForwardDelay) / 1000, 0, kGrowthDurationMs);
    return kTick + kTick * ms * ms * ms / 1'000'000'000;
}

}  // namespace

EventPlayer::EventPlayer(End end) : end_(end) {
    if (end_.position) end_.time = end_.position->at;
}

Micros EventPlayer::Duration(session::Document document, End end, Micros limit) {
    EventPlayer player(end);
    player.PlayUntil(document, limit);
    return player.playing_time_;
}

void EventPlayer::PlayUntil(session::Document& document, Micros playing_time) {
    while (!ended_ && playing_time_ + kTick <= playing_time) Tick(document);
}

void EventPlayer::Tick(session::Document& document) {
    // Bounds the work of one tick; a busy cluster then plays more slowly.
    constexpr int kStridesMax = 2000;
    playing_time_ += kTick;
    idle_time_ += kTick;
    pacer_.BeginFrame(BudgetOfTick(idle_time_));
    const raft::sim::History& history = document.history();
    raft::sim::ScriptRunner& runner = document.runner();
    const raft::sim::Pacer::Source source{history,
                                          [&](raft::sim::EventId id) { return document.Find(id); }};
    for (int i = 0; i < kStridesMax; ++i) {
        ended_ = AtEnd(document);
        if (ended_) return;
        const auto stride =
            end_.position
                ? pacer_.Next(source, {history.NextDue(), history.ActionAtCursor()})
                : pacer_.Next(source, {runner.NextMoveDue(history), runner.NextCommand(history)});
        if (!stride) return;
        // A step is taken in the microsecond after `until`.
        ended_ = end_.time && stride->run_until + (stride->should_step ? 1 : 0) > *end_.time;
        if (ended_) return;
        const raft::sim::EventId previous_event_id = history.cluster().last_event();
        ApplyStride(document, *stride);
        const raft::sim::Cluster& cluster = history.cluster();
        if (LastMoment(source.find_event, previous_event_id, cluster.last_event(), 0,
                       IsUnderLoad(cluster)) == 0)
            continue;
        // What is left of a fast-forward budget must not shorten this moment.
        if (idle_time_ > kFastForwardDelay) pacer_ = {};
        idle_time_ = 0;
    }
}

bool EventPlayer::AtEnd(const session::Document& document) const {
    const raft::sim::History& history = document.history();
    if (end_.position) return history.position() >= *end_.position;
    if (document.script_problem() || history.is_budget_exhausted()) return true;
    return !end_.time && document.runner().finished(history);
}

void EventPlayer::ApplyStride(session::Document& document,
                              const raft::sim::Pacer::Stride& stride) const {
    raft::sim::History& history = document.history();
    if (end_.position) {
        if (stride.run_until > history.now()) history.RunUntil(stride.run_until);
        if (stride.should_step) history.StepEvent();
        return document.Sync();
    }
    document.SkipTo(stride.run_until);
    if (stride.should_step) document.StepOne();
    while (document.runner().is_seeking(history)) document.RunDueLines();
}

}  // namespace app::exports
