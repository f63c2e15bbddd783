// Decides after each input whether the round has ended.
#include "raft/sim/cluster/rounds.h"

#include <utility>
#include <variant>

#include "raft/sim/cluster/simulation.h"
#include "raft/sim/monitors/diagnosis.h"

namespace raft::sim {

namespace {

// A rejection counts as a change, because its reply makes the sender do something else.
struct EffectOnRound {
    using Effect = RoundTracker::Effect;

    static Effect ChangeIf(bool is_change) { return is_change ? Effect::kChange : Effect::kNone; }
    static Effect DecisionIf(bool decides) { return decides ? Effect::kDecision : Effect::kChange; }

    Effect operator()(const RoleChanged& event) const {
        return DecisionIf(event.from == Role::kLeader || event.to == Role::kLeader ||
                          event.reason == RoleReason::kPreVoteWon);
    }
    Effect operator()(const CommitAdvanced& event) const {
        return DecisionIf(event.is_by_leader());
    }
    Effect operator()(const ReadJudged& event) const {
        return DecisionIf(event.reason == ReadReason::kConfirmed);
    }
    Effect operator()(const VoteCounted& event) const {
        return ChangeIf(event.verdict == CountVerdict::kCounted);
    }
    Effect operator()(const AppendJudged& event) const {
        return ChangeIf(event.verdict != AppendVerdict::kAccepted);
    }
    Effect operator()(const ProgressJudged& event) const {
        using enum ProgressReason;
        const ProgressReason reason = event.reason;
        return ChangeIf(reason == kAccepted || reason == kBackedOff || reason == kLost ||
                        reason == kChunkStored || reason == kInstalled);
    }
    Effect operator()(const TimerRestarted& /*event*/) const { return Effect::kNone; }
    Effect operator()(const MessageIgnored& /*event*/) const { return Effect::kNone; }
    Effect operator()(const CommitHeldBack& /*event*/) const { return Effect::kNone; }
    Effect operator()(const LeaseTaken& /*event*/) const { return Effect::kNone; }
    template <class Change>
    Effect operator()(const Change& /*event*/) const {
        return Effect::kChange;
    }
};

bool IsAnyMessageMoving(const Simulation& sim) {
    const auto is_moving = [](const auto& message) {
        return message.id != 0 && message.arrival_time().has_value();
    };
    const auto& messages = sim.network.message_slots();
    const auto& client_messages = sim.clients.message_slots();
    constexpr std::size_t kSlotsPerQueueItemMax = 16;
    if (messages.size() + client_messages.size() <=
        kSlotsPerQueueItemMax * sim.event_queue.size()) {
        return (!sim.network.empty() && std::ranges::any_of(messages, is_moving)) ||
               std::ranges::any_of(client_messages, is_moving);
    }
    // Held messages pile up without bound, so search the event queue, which has only moving ones.
    for (EventQueue queue = sim.event_queue; !queue.empty(); queue.Pop()) {
        const QueueItem& item = queue.next();
        if (item.kind == QueueItem::Kind::kMessage && is_moving(messages[item.target])) return true;
        if (item.kind == QueueItem::Kind::kClient && sim.clients.IsDue(item)) return true;
    }
    return false;
}

// Whether `message` is an AppendEntries to a server that has become a candidate since `event`. The
// viewer would never see that candidacy if it ended in the same round.
bool MayEndNewCandidacy(const Simulation& sim, const Message& message, EventId event) {
    if (!std::holds_alternative<AppendEntries>(message.body) || !sim.servers.Has(message.to))
        return false;
    const Server& receiver = sim.servers[message.to];
    return receiver.node().role() != Role::kFollower && receiver.cause_events.timer_reset > event;
}

bool MayDeposeLeader(const Simulation& sim, const Message& message) {
    const auto* const request = std::get_if<RequestVote>(&message.body);
    if (!Reaches(sim, message.from, message.to) || (request != nullptr && request->is_pre_vote))
        return false;
    const Node& receiver = sim.servers[message.to].node();
    return receiver.role() == Role::kLeader && message.term > receiver.current_term();
}

// Whether `message` takes a snapshot or entries to a follower that lacks them. Heartbeats keep
// repeating the entries of a follower that is unreachable, or whose replies are lost.
bool ExtendsLog(const Simulation& sim, const Message& message) {
    if (!Reaches(sim, message.from, message.to)) return false;
    const auto* const append = std::get_if<AppendEntries>(&message.body);
    if (append == nullptr) return std::holds_alternative<InstallSnapshot>(message.body);
    const std::size_t count = append->entries.size();
    if (count == 0) return false;
    const EntryId last{append->entries[count - 1].term, append->prev_log.index + count};
    return !sim.servers[message.to].node().log().Matches(last);
}

bool IsAnythingUnderWay(const Simulation& sim) {
    using enum QueueItem::Kind;
    const QueueItem::Kind next = sim.event_queue.next().kind;
    if (next == kMessage || next == kClient || next == kWritten || next == kSend) return true;
    const auto is_writing = [](const Server& server) { return server.disk().fsync_in_progress(); };
    return IsAnyMessageMoving(sim) || std::ranges::any_of(sim.servers.all(), is_writing);
}

}  // namespace

void RoundTracker::Note(const NodeEvent& event) {
    Note(std::visit(EffectOnRound{}, event));
}

void RoundTracker::EndInput(const Simulation& sim) {
    if (!sim.may_be_shown) return;
    const Effect effect = std::exchange(input_effect_, Effect::kNone);
    if (sim.last_event != end_.event) {
        if (has_ended_ || effect == Effect::kAction) {
            round_start_ = end_;
            // A round that an action cuts short lasts until that action.
            if (!has_ended_ && sim.position.step_count == end_.step_count)
                round_start_.at = sim.now;
            client_message_at_start_ = client_message_at_end_;
            round_effect_ = Effect::kNone;
            changes_.clear();
        }
        input_start_ = end_;
        round_effect_ = std::max(round_effect_, effect);
        if (effect == Effect::kChange) changes_.push_back({end_.event, sim.last_event});
    } else if (has_ended_ || sim.position.step_count == end_.step_count) {
        return;
    }
    end_ = {sim.last_event, sim.position.step_count, sim.now};
    client_message_at_end_ = sim.clients.last_message_id();
    has_ended_ =
        round_effect_ >= Effect::kDecision || sim.event_queue.empty() ||
        end_.event - round_start_.event >= kEventsMax || EndsBeforeNextItem(sim) ||
        (round_effect_ != Effect::kNone && !WaitsForChange(sim) && !IsAnythingUnderWay(sim));
    if (has_ended_) was_last_idle_ = IsIdle(sim);
}

bool RoundTracker::IsIdle(const Simulation& sim) const {
    return round_effect_ < Effect::kChange &&
           std::ranges::any_of(sim.servers.all(), [&](const Server& server) {
               return server.cause_events.heartbeat > round_start_.event;
           });
}

bool RoundTracker::WaitsForChange(const Simulation& sim) const {
    return was_last_idle_ && round_effect_ < Effect::kChange &&
           sim.now - round_start_.at < sim.options.node.election_timeout_max;
}

bool RoundTracker::IsFromChange(EventId event) const {
    const auto change = std::ranges::lower_bound(changes_, event, {}, &EventRange::last);
    return change != changes_.end() && change->after < event;
}

bool RoundTracker::EndsBeforeNextItem(const Simulation& sim) const {
    const QueueItem& next = sim.event_queue.next();
    switch (next.kind) {
        case QueueItem::Kind::kMessage: {
            const InFlightMessage& in_flight = sim.network.at(next.target);
            const Message& message = in_flight.message;
            if (in_flight.is_reordered) return true;
            if (MayEndNewCandidacy(sim, message, round_start_.event)) return true;
            if (round_effect_ == Effect::kChange && MayDeposeLeader(sim, message)) return true;
            if (in_flight.cause <= round_start_.event) return false;
            return IsFromChange(in_flight.cause) ||
                   (!in_flight.will_be_lost && ExtendsLog(sim, message));
        }
        case QueueItem::Kind::kClient:
            return next.argument > client_message_at_start_;
        case QueueItem::Kind::kWritten: {
            const Disk& disk = sim.servers[NodeId{next.target}].disk();
            return next.at - disk.fsync_started_at() >= sim.options.latency.low &&
                   disk.has_pending_writes() &&
                   disk.pending_writes().front().cause > round_start_.event;
        }
        case QueueItem::Kind::kTimer:
            return !WaitsForChange(sim) &&
                   sim.servers[NodeId{next.target}].cause_events.heartbeat > round_start_.event;
        case QueueItem::Kind::kCommand:
        case QueueItem::Kind::kRandomFault:
            return true;
        case QueueItem::Kind::kSend:
        case QueueItem::Kind::kRetry:
        case QueueItem::Kind::kLoad:
        case QueueItem::Kind::kRandomWrite:
            break;
    }
    return false;
}

}  // namespace raft::sim
