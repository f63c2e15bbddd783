// Ranks events, and finds the moments among them.

#include "raft/sim/history/moments.h"

#include <algorithm>
#include <optional>
#include <variant>

#include "raft/protocol/event.h"
#include "raft/protocol/message.h"

namespace raft::sim {

namespace {

// Bounds a backward search, for clusters that emit many events but no moments.
constexpr EventId kSearchMax = 20'000;

// The overloads of `MomentRank`. Ranks only compete among the events of one input.
struct Ranker {
    const Event& whole;

    int operator()(const RoleChanged& event) const {
        if (event.reason == RoleReason::kStarted || event.reason == RoleReason::kGiven) return 0;
        if (event.to == Role::kLeader) return 9;
        return event.to == Role::kFollower && event.from != Role::kLeader ? 6 : 8;
    }
    int operator()(const TermChanged& event) const { return event.source ? 2 : 0; }
    int operator()(const VoteJudged& /*event*/) const { return 6; }
    int operator()(const VoteCounted& event) const {
        const bool counts = event.verdict == CountVerdict::kCounted && event.granted;
        return counts && event.voter != whole.server ? 3 : 0;
    }
    int operator()(const AppendJudged& event) const {
        const bool accepted = event.verdict == AppendVerdict::kAccepted ||
                              event.verdict == AppendVerdict::kBelowCommit;
        if (!accepted) return 6;
        return event.appended > 0 ? 5 : event.entries > 0 ? 2 : 0;
    }
    int operator()(const LogChanged& event) const {
        using enum LogReason;
        const LogReason reason = event.reason;
        return reason == kConflict || reason == kDropped || reason == kKept ? 6 : 0;
    }
    int operator()(const ProgressJudged& event) const {
        using enum ProgressReason;
        const ProgressReason reason = event.reason;
        if (reason == kBackedOff || reason == kNeedsSnapshot || reason == kLost) return 5;
        return reason == kAccepted || reason == kInstalled ? 2 : 0;
    }
    int operator()(const CommitAdvanced& event) const {
        if (event.reason == CommitReason::kGiven) return 0;
        const bool told =
            event.reason == CommitReason::kLeaderCommit || event.reason == CommitReason::kSnapshot;
        return told ? 3 : 8;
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
        const auto* reply = std::get_if<AppendEntriesReply>(&event.message.body);
        const bool routine = IsHeartbeat(event.message) ||
                             (reply != nullptr && reply->match_index == reply->prev_log_index);
        const bool by_chance = event.loss == LossReason::kChance && !routine;
        return by_chance || event.fate == MessageFate::kDropped ? 2 : 0;
    }
    int operator()(const RequestEvent& event) const {
        if (event.inner) return 0;
        if (event.step == RequestStep::kAsked || event.step == RequestStep::kAppended) return 4;
        return event.step == RequestStep::kAnswered ? 7 : 6;
    }
    int operator()(const CommandEvent& event) const {
        const bool sets_up = event.text.starts_with("set ") || event.text.starts_with("like ") ||
                             event.text.starts_with("seed ");
        return sets_up && whole.at == 0 ? 0 : 1;
    }
    int operator()(const LifecycleEvent& /*event*/) const { return 9; }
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
    if (const auto* write = std::get_if<PersistEvent>(&event.body)) return write->durable;
    return std::holds_alternative<TimerFired>(event.body) ||
           std::holds_alternative<CommandEvent>(event.body) ||
           std::holds_alternative<ObservedEvent>(event.body);
}

bool IsHeartbeatRound(const Event& event) {
    const auto* fired = std::get_if<TimerFired>(&event.body);
    return fired != nullptr && fired->timer == Timer::kHeartbeat;
}

// Returns the last event in (`after`, `last`] at `since` or later that satisfies `wanted`, or 0.
template <class Wanted>
EventId FindLast(const FindEvent& find, EventId after, EventId last, Micros since, Wanted wanted) {
    for (EventId id = last; id > after && last - id < kSearchMax; --id) {
        const Event* event = find(id);
        if (event == nullptr || event->at < since) break;
        if (wanted(*event)) return id;
    }
    return 0;
}

// Returns the event with the highest rank among `last` and the earlier events of the same input.
EventId HighestOfInput(const FindEvent& find, EventId last) {
    const Micros at = find(last)->at;
    const std::optional<NodeId> server = find(last)->server;
    EventId best = last;
    int best_rank = 0;
    for (EventId id = last; id > 0; --id) {
        const Event* event = find(id);
        if (event == nullptr || event->at != at) break;
        const int rank = MomentRank(*event);
        if (rank > 0 && server && event->server && event->server != server) break;
        if (rank > best_rank) {
            best = id;
            best_rank = rank;
        }
        if (IsInput(*event)) break;
    }
    return best;
}

}  // namespace

int MomentRank(const Event& event) {
    return VisitBody(event, Ranker{event});
}

EventId LastMoment(const FindEvent& find, EventId last, Micros since) {
    const EventId found =
        FindLast(find, 0, last, since, [](const Event& event) { return MomentRank(event) > 0; });
    return found == 0 ? 0 : HighestOfInput(find, found);
}

EventId FocusOf(const FindEvent& find, const Cluster& cluster, bool paused) {
    const ClusterOptions& options = cluster.options();
    const Micros lasts =
        2 * std::max(options.node.heartbeat, options.latency.high + options.fsync.high);
    // An imported trace shows no heartbeats, and its options say nothing about its pace.
    const Micros since = cluster.recorded() ? 0 : cluster.now() - lasts;
    const EventId moment = LastMoment(find, cluster.last_event(), since);
    if (!paused) return moment;
    const EventId round =
        FindLast(find, moment, cluster.last_event(), cluster.now(), IsHeartbeatRound);
    return round != 0 && (moment == 0 || LastStop(find, cluster, round - 1, round) != 0) ? round
                                                                                         : moment;
}

EventId LastStop(const FindEvent& find, const Cluster& cluster, EventId after, EventId last) {
    const auto may_stop = [](const Event& event) {
        return MomentRank(event) > 0 || IsHeartbeatRound(event);
    };
    for (EventId id = FindLast(find, after, last, 0, may_stop); id != 0;
         id = FindLast(find, after, id - 1, 0, may_stop)) {
        if (!IsHeartbeatRound(*find(id))) {
            const EventId moment = HighestOfInput(find, id);
            return moment > after ? moment : 0;
        }
        // By then, every timeout that the last moment leads to has happened.
        const Micros since = find(id)->at - cluster.options().node.election_timeout_max -
                             cluster.options().latency.high;
        if (LastMoment(find, id, since) == 0) return id;
    }
    return 0;
}

}  // namespace raft::sim
