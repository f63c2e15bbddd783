// Ranks events, and finds the notable events and the top event of an input.

#include "raft/explain/events/event_rank.h"

#include <algorithm>
#include <optional>
#include <type_traits>
#include <variant>

#include "raft/protocol/event.h"

namespace raft::explain {

namespace {

// Bounds a backward search, for clusters that emit many events but no notable ones.
constexpr EventId kSearchMax = 20'000;
constexpr EventId kSearchMaxUnderLoad = 1000;

// The overloads of `EventRank`. Ranks only compete among the events of one input.
struct Ranker {
    const Event& enclosing_event;

    int operator()(const RoleChanged& event) const {
        if (event.reason == RoleReason::kStarted || event.reason == RoleReason::kGiven) return 0;
        if (event.to == Role::kLeader) return 9;
        return event.to == Role::kFollower && event.from != Role::kLeader ? 6 : 8;
    }
    int operator()(const TermChanged& event) const { return event.sender ? 2 : 0; }
    int operator()(const VoteJudged& /*event*/) const { return 6; }
    int operator()(const VoteCounted& event) const {
        const bool is_counted_grant = event.verdict == CountVerdict::kCounted && event.granted;
        return is_counted_grant && event.voter != enclosing_event.server ? 3 : 0;
    }
    int operator()(const AppendJudged& event) const {
        const bool accepted = event.verdict == AppendVerdict::kAccepted ||
                              event.verdict == AppendVerdict::kBelowSnapshot;
        if (!accepted) return 6;
        return event.appended_count > 0 ? 5 : event.entry_count > 0 ? 2 : 0;
    }
    int operator()(const LogChanged& event) const {
        using enum LogReason;
        const LogReason reason = event.reason;
        if (IsNoopOnDemand(reason)) return 8;
        // An overwrite matters more than the step-down that the same request may cause.
        if (reason == kConflict) return 9;
        return reason == kDropped || reason == kKept ? 6 : 0;
    }
    int operator()(const ProgressJudged& event) const {
        using enum ProgressReason;
        const ProgressReason reason = event.reason;
        if (reason == kBackedOff || reason == kNeedsSnapshot || reason == kLost) return 5;
        return reason == kAccepted || reason == kInstalled ? 2 : 0;
    }
    int operator()(const CommitAdvanced& event) const {
        if (event.reason == CommitReason::kGiven) return 0;
        const bool is_from_leader =
            event.reason == CommitReason::kLeaderCommit || event.reason == CommitReason::kSnapshot;
        return is_from_leader ? 3 : 8;
    }
    int operator()(const CommitHeldBack& event) const {
        return event.reason == HoldBackReason::kUnmatched ? 2 : 7;
    }
    int operator()(const ConfigurationChanged& event) const {
        return event.reason == ConfigurationReason::kStarted ? 0 : 6;
    }
    int operator()(const MessageIgnored& event) const {
        if (event.reason == IgnoreReason::kNotIgnored) return 5;
        return event.reason == IgnoreReason::kStaleTerm ? 2 : 0;
    }
    int operator()(const ProposalJudged& /*event*/) const { return 5; }
    int operator()(const SnapshotTaken& /*event*/) const { return 7; }
    int operator()(const SnapshotJudged& event) const {
        if (event.verdict == SnapshotVerdict::kStored) return 2;
        return event.verdict == SnapshotVerdict::kInstalled ? 8 : 5;
    }
    int operator()(const ChangeJudged& /*event*/) const { return 7; }
    int operator()(const CatchUpEvent& /*event*/) const { return 4; }
    int operator()(const TransferEvent& /*event*/) const { return 7; }
    int operator()(const ReadJudged& /*event*/) const { return 5; }
    int operator()(const LeaseTaken& event) const {
        return event.reason == LeaseReason::kGranted ? 2 : 0;
    }
    int operator()(const MessageEvent& event) const {
        // Losses at a cut link or a crashed server repeat for as long as the fault lasts.
        const bool is_random_loss =
            event.loss_reason == LossReason::kChance && !IsRoutine(event.message);
        return is_random_loss || event.fate == MessageFate::kDropped ? 2 : 0;
    }
    int operator()(const RequestEvent& event) const {
        if (event.is_implicit_registration) return 0;
        if (event.step == RequestStep::kAsked || event.step == RequestStep::kAppended) return 4;
        return event.step == RequestStep::kAnswered ? 7 : 6;
    }
    int operator()(const CommandEvent& event) const {
        return IsPreparation(event.command, enclosing_event.at) ? 0 : 1;
    }
    int operator()(const AppliedEvent& event) const { return event.skipped() ? 5 : 0; }
    int operator()(const LifecycleEvent& /*event*/) const { return 9; }
    int operator()(const DiskEvent& /*event*/) const { return 9; }
    int operator()(const EditEvent& /*event*/) const { return 9; }
    int operator()(const StallEvent& /*event*/) const { return 9; }
    int operator()(const ViolationEvent& /*event*/) const { return 10; }
    int operator()(const ObservedEvent& event) const { return event.state ? 8 : 5; }
    template <class Routine>
    int operator()(const Routine& /*event*/) const {
        return 0;
    }
};

// Whether `event` is the first that a message, a timer, a disk write or a command causes.
bool IsInput(const Event& event) {
    if (const auto* message = std::get_if<MessageEvent>(&event.body))
        return message->fate == MessageFate::kDelivered;
    if (const auto* write = std::get_if<PersistEvent>(&event.body)) return write->is_durable;
    return std::holds_alternative<TimerFired>(event.body) ||
           std::holds_alternative<CommandEvent>(event.body) ||
           std::holds_alternative<ObservedEvent>(event.body);
}

// Whether `event` is of a kind that a stream of client requests causes over and over.
bool ServesRequests(const Event& event) {
    const auto* node_event = std::get_if<NodeEvent>(&event.body);
    if (node_event == nullptr) {
        return std::holds_alternative<RequestEvent>(event.body) ||
               std::holds_alternative<AppliedEvent>(event.body) ||
               std::holds_alternative<MessageEvent>(event.body);
    }
    return std::visit(
        []<class Body>(const Body& /*body*/) {
            return kIsOneOf<Body, AppendJudged, ProgressJudged, CommitAdvanced, CommitHeldBack,
                            ProposalJudged, ReadJudged, MessageIgnored, SnapshotTaken>;
        },
        *node_event);
}

bool IsHeartbeatRound(const Event& event) {
    const auto* fired = std::get_if<TimerFired>(&event.body);
    return fired != nullptr && fired->timer == Timer::kHeartbeat;
}

// Returns the last event in (`after_event`, `last_event`] at `since` or later that satisfies
// `predicate`, or 0.
template <class Wanted>
EventId FindLast(const FindEvent& find_event, EventId after_event, EventId last_event, Micros since,
                 Wanted predicate) {
    for (EventId id = last_event; id > after_event && last_event - id < kSearchMax; --id) {
        const Event* event = find_event(id);
        if (event == nullptr || event->at < since) break;
        if (predicate(*event)) return id;
    }
    return 0;
}

// Returns the event with the highest rank among `last_event` and the earlier events of the same
// input.
EventId HighestOfInput(const FindEvent& find_event, EventId last_event, bool under_load) {
    const Micros at = find_event(last_event)->at;
    const std::optional<NodeId> server = find_event(last_event)->server;
    EventId best_event = last_event;
    int best_rank = 0;
    for (EventId id = last_event; id > 0; --id) {
        const Event* event = find_event(id);
        if (event == nullptr || event->at != at) break;
        const bool is_other_server = server && event->server && event->server != server;
        const bool starts_input = IsInput(*event);
        const int rank = IsNotable(*event, under_load) ? EventRank(*event) : 0;
        if (rank > 0 && is_other_server) break;
        if (rank > best_rank) {
            best_event = id;
            best_rank = rank;
        }
        if (starts_input) break;
    }
    return best_event;
}

}  // namespace

bool IsRoutine(const Message& message) {
    const auto* reply = std::get_if<AppendEntriesReply>(&message.body);
    if (reply == nullptr) return IsHeartbeat(message);
    return reply->success && reply->match_index == reply->prev_log_index;
}

int EventRank(const Event& event) {
    return VisitBody(event, Ranker{event});
}

bool IsMainEvent(const Event& event, bool under_load) {
    constexpr int kMainRank = 7;
    return IsNotable(event, under_load) &&
           (EventRank(event) >= kMainRank || std::holds_alternative<CommandEvent>(event.body));
}

bool IsUnderLoad(const Cluster& cluster) {
    if (cluster.runs_random_faults()) return true;
    const LoadState& load = cluster.load();
    return load.commands_per_second > 0 && (!load.ends_at || cluster.now() < *load.ends_at);
}

bool IsNotable(const Event& event, bool under_load) {
    return EventRank(event) > 0 && !(under_load && ServesRequests(event));
}

EventId LastNotableEvent(const FindEvent& find_event, EventId after_event, EventId last_event,
                         Micros since, bool under_load) {
    if (under_load)
        after_event = std::max(after_event, last_event - std::min(last_event, kSearchMaxUnderLoad));
    const EventId found =
        FindLast(find_event, after_event, last_event, since,
                 [&](const Event& event) { return IsNotable(event, under_load); });
    const EventId top_event = found == 0 ? 0 : HighestOfInput(find_event, found, under_load);
    return top_event > after_event ? top_event : 0;
}

EventId LastNotableEventOfRound(const FindEvent& find_event, const Cluster& cluster) {
    const RoundTracker& rounds = cluster.rounds();
    return LastNotableEvent(find_event, rounds.start(StepSize::kRound).event, rounds.end().event, 0,
                            IsUnderLoad(cluster));
}

EventId TopEventOfInput(const FindEvent& find_event, EventId event, EventId last_event) {
    const Micros at = find_event(event)->at;
    const std::optional<NodeId> server = find_event(event)->server;
    EventId end = event;
    for (; end < last_event && end - event < kSearchMax; ++end) {
        const Event* const next = find_event(end + 1);
        if (next == nullptr || next->at != at || IsInput(*next)) break;
        if (server && next->server != server && EventRank(*next) > 0) break;
    }
    const EventId top_event = HighestOfInput(find_event, end, /*under_load=*/false);
    return EventRank(*find_event(top_event)) > 0 ? top_event : event;
}

Micros FocusDuration(const Cluster& cluster) {
    if (!cluster.Knows(Knowledge::kInternals)) return kMaxDuration;
    const ClusterOptions& options = cluster.options();
    const Micros quiet_period =
        cluster.leader() ? 2 * options.node.heartbeat_interval : options.node.election_timeout_max;
    return std::max(quiet_period, 2 * (options.latency.high + options.fsync_duration.high));
}

EventId FocusOf(const FindEvent& find_event, const Cluster& cluster, bool paused) {
    const EventId top_event =
        LastNotableEvent(find_event, 0, cluster.last_event(),
                         cluster.now() - FocusDuration(cluster), !paused && IsUnderLoad(cluster));
    if (top_event != 0 || !paused) return top_event;
    return FindLast(find_event, 0, cluster.last_event(), cluster.now(), IsHeartbeatRound);
}

}  // namespace raft::explain
