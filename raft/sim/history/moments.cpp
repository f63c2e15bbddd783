// Ranks events, and finds the moments among them.

#include "raft/sim/history/moments.h"

#include <algorithm>
#include <optional>
#include <type_traits>
#include <variant>

#include "raft/protocol/event.h"

namespace raft::sim {

namespace {

// Bounds a backward search, for clusters that emit many events but no moments.
constexpr EventId kSearchMax = 20'000;
constexpr EventId kSearchMaxUnderLoad = 1000;

// The overloads of `MomentRank`. Ranks only compete among the events of one input.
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
        // The program releases timers just after the user's action, which must stay in focus.
        const bool is_setup = event.command.type().is_setting && enclosing_event.at == 0;
        return event.command.stages_timers() || is_setup ? 0 : 1;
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

template <class Type, class... Types>
constexpr bool kIsOneOf = (std::is_same_v<Type, Types> || ...);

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

// Whether a `Body` that satisfies `predicate` came shortly before the event `id`. The search ends
// at a command or a fault, because what follows one is news again.
template <class Body, class Wanted>
bool FollowsClosely(const FindEvent& find_event, EventId id, Wanted predicate) {
    // One round of replication or voting among nine servers has about 120 events.
    constexpr EventId kWindow = 160;
    for (EventId earlier_id = id - 1; earlier_id > 0 && id - earlier_id <= kWindow; --earlier_id) {
        const Event* const event = find_event(earlier_id);
        if (event == nullptr || std::holds_alternative<CommandEvent>(event->body) ||
            std::holds_alternative<LifecycleEvent>(event->body))
            return false;
        const Body* const body = NodeEventAs<Body>(*event);
        if (body != nullptr && predicate(*body)) return true;
    }
    return false;
}

// See `Detail::kPlayback`. The lambdas copy their values, because `find_event` may invalidate
// `event`.
bool IsRoutineReplication(const FindEvent& find_event, const Event& event) {
    if (const auto* const commit = NodeEventAs<CommitAdvanced>(event))
        return commit->reason == CommitReason::kLeaderCommit;
    if (const auto* const change = NodeEventAs<ConfigurationChanged>(event)) {
        return FollowsClosely<ConfigurationChanged>(
            find_event, event.id, [this_change = *change](const ConfigurationChanged& other) {
                return other.index == this_change.index && other.reason == this_change.reason;
            });
    }
    if (const auto* const progress = NodeEventAs<ProgressJudged>(event)) {
        const auto covers = [index = progress->match_index](const CommitAdvanced& commit) {
            return commit.to == index;
        };
        return progress->reason == ProgressReason::kAccepted &&
               FollowsClosely<CommitAdvanced>(find_event, event.id, covers);
    }
    const auto* const append = NodeEventAs<AppendJudged>(event);
    if (append == nullptr || append->verdict != AppendVerdict::kAccepted) return false;
    // An entry that is sent again while its acknowledgement is under way changes nothing.
    if (append->appended_count == 0) return true;
    return FollowsClosely<AppendJudged>(
        find_event, event.id, [this_append = *append](const AppendJudged& other) {
            return other.term == this_append.term &&
                   other.own_last_index == this_append.own_last_index &&
                   other.appended_count == this_append.appended_count;
        });
}

// Returns the rank of `event`, or 0 if `detail` leaves it out. May invalidate `event`.
int RankIn(Detail detail, const FindEvent& find_event, const Event& event) {
    const int rank = IsNotable(event, detail == Detail::kUnderLoad) ? MomentRank(event) : 0;
    if (rank == 0 || detail == Detail::kAll || detail == Detail::kUnderLoad) return rank;
    const auto* const append = NodeEventAs<AppendJudged>(event);
    const bool replicates_one_entry = append != nullptr
                                          ? append->appended_count <= 1
                                          : NodeEventAs<ProgressJudged>(event) != nullptr;
    if (detail == Detail::kMembershipChange && replicates_one_entry) return 0;
    return IsRoutineReplication(find_event, event) ? 0 : rank;
}

// Whether a coarse step stops at `moment`. May invalidate `moment`.
bool IsKeyEvent(const FindEvent& find_event, const Event& moment) {
    constexpr int kKeyEventRank = 5;
    if (const auto* const vote = NodeEventAs<VoteJudged>(moment)) {
        return !FollowsClosely<VoteJudged>(
            find_event, moment.id, [this_vote = *vote](const VoteJudged& other) {
                return other.candidacy.candidate_id == this_vote.candidacy.candidate_id &&
                       other.candidacy.term == this_vote.candidacy.term &&
                       other.is_pre_vote == this_vote.is_pre_vote &&
                       other.verdict == this_vote.verdict;
            });
    }
    // A partition has no other event than its command.
    return std::holds_alternative<CommandEvent>(moment.body) ||
           RankIn(Detail::kPlayback, find_event, moment) >= kKeyEventRank;
}

// Returns the event with the highest rank among `last_event` and the earlier events of the same
// input.
EventId HighestOfInput(const FindEvent& find_event, EventId last_event,
                       Detail detail = Detail::kAll) {
    const Micros at = find_event(last_event)->at;
    const std::optional<NodeId> server = find_event(last_event)->server;
    EventId best_event = last_event;
    int best_rank = 0;
    for (EventId id = last_event; id > 0; --id) {
        const Event* event = find_event(id);
        if (event == nullptr || event->at != at) break;
        const bool is_other_server = server && event->server && event->server != server;
        const bool starts_input = IsInput(*event);
        const int rank = RankIn(detail, find_event, *event);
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

int MomentRank(const Event& event) {
    return VisitBody(event, Ranker{event});
}

bool IsMainEvent(const Event& event, bool under_load) {
    constexpr int kMainRank = 7;
    return IsNotable(event, under_load) &&
           (MomentRank(event) >= kMainRank || std::holds_alternative<CommandEvent>(event.body));
}

bool IsUnderLoad(const Cluster& cluster) {
    const LoadState& load = cluster.load();
    return load.commands_per_second > 0 && (!load.ends_at || cluster.now() < *load.ends_at);
}

bool IsNotable(const Event& event, bool under_load) {
    return MomentRank(event) > 0 && !(under_load && ServesRequests(event));
}

Detail PlaybackDetail(const Cluster& cluster) {
    if (IsUnderLoad(cluster)) return Detail::kUnderLoad;
    const auto is_campaigning = [](const Server& server) {
        return server.node().role() == Role::kCandidate;
    };
    // An election is shown in full, even while the old leader is stuck in a change.
    if (!cluster.leader() || std::ranges::any_of(cluster.servers(), is_campaigning))
        return Detail::kPlayback;
    const Node& leader = cluster.server(*cluster.leader()).node();
    return leader.configuration_pending() || leader.leading()->pending_change
               ? Detail::kMembershipChange
               : Detail::kPlayback;
}

EventId LastMoment(const FindEvent& find_event, EventId after_event, EventId last_event,
                   Micros since, Detail detail) {
    if (detail == Detail::kUnderLoad)
        after_event = std::max(after_event, last_event - std::min(last_event, kSearchMaxUnderLoad));
    const EventId found =
        FindLast(find_event, after_event, last_event, since,
                 [&](const Event& event) { return RankIn(detail, find_event, event) > 0; });
    const EventId moment = found == 0 ? 0 : HighestOfInput(find_event, found, detail);
    return moment > after_event ? moment : 0;
}

Micros FocusDuration(const Cluster& cluster) {
    if (!cluster.Knows(Knowledge::kInternals)) return kMaxDuration;
    const ClusterOptions& options = cluster.options();
    const Micros quiet_period =
        cluster.leader() ? 2 * options.node.heartbeat_interval : options.node.election_timeout_max;
    return std::max(quiet_period, 2 * (options.latency.high + options.fsync_duration.high));
}

EventId FocusOf(const FindEvent& find_event, const Cluster& cluster, bool paused) {
    const EventId moment =
        LastMoment(find_event, 0, cluster.last_event(), cluster.now() - FocusDuration(cluster),
                   paused ? Detail::kAll : PlaybackDetail(cluster));
    if (!paused) return moment;
    const EventId heartbeat_event =
        FindLast(find_event, moment, cluster.last_event(), cluster.now(), IsHeartbeatRound);
    return heartbeat_event != 0 &&
                   (moment == 0 ||
                    LastStop(find_event, cluster, heartbeat_event - 1, heartbeat_event) != 0)
               ? heartbeat_event
               : moment;
}

EventId LastStop(const FindEvent& find_event, const Cluster& cluster, EventId after_event,
                 EventId last_event, bool coarse) {
    const auto may_stop = [](const Event& event) {
        return MomentRank(event) > 0 || IsHeartbeatRound(event);
    };
    for (EventId id = FindLast(find_event, after_event, last_event, 0, may_stop); id != 0;
         id = FindLast(find_event, after_event, id - 1, 0, may_stop)) {
        if (!IsHeartbeatRound(*find_event(id))) {
            const EventId moment = HighestOfInput(find_event, id);
            if (moment <= after_event) return 0;
            if (!coarse || IsKeyEvent(find_event, *find_event(moment))) return moment;
            id = moment;
            continue;
        }
        // By then, every timeout that the last moment leads to has happened.
        const Micros since = find_event(id)->at - cluster.options().node.election_timeout_max -
                             cluster.options().latency.high;
        if (LastMoment(find_event, 0, id, since) == 0) return id;
    }
    return 0;
}

}  // namespace raft::sim
