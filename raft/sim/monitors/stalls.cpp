// Stall detection: no leader, leader churn, or a leader that makes no progress.
//
// The detector schedules no events. State changes only at events, so it is enough to check when
// time advances past the earliest point at which a stall can be due.
//
// Dissertation §3.9 (timing and availability), §3.4 (split votes), §3.6.2 (entries of earlier
// terms).

#include "raft/sim/monitors/stalls.h"

#include <algorithm>
#include <utility>

#include "raft/sim/monitors/diagnosis.h"

namespace raft::sim {

namespace {

constexpr std::size_t kStallsMax = 100;
// Allows for a few consecutive split votes or lost messages.
constexpr Micros kTimeoutsToWait = 5;

// Whether this server is connected to the leader, or to a majority of the leader's voters.
bool ReachesCluster(const Simulation& sim, NodeId id, const Server& leader) {
    return AreConnected(sim, id, leader.id()) ||
           MajoritySatisfies(sim, leader.id(),
                             [&](NodeId voter) { return AreConnected(sim, id, voter); });
}

// ---- Time limits ----

// The longest time for one message and one disk write. Ignores slow disks, and links slower than
// `timeout`: otherwise one hung disk would hide every stall.
Micros MessageAndWrite(const Simulation& sim, Micros timeout) {
    Micros fsync = 0;
    for (const Server& server : sim.servers) {
        if (!HasSlowDisk(sim, server.id())) fsync = std::max(fsync, WriteTime(sim, server.id()));
    }
    Micros latency = sim.options.latency.high <= timeout ? sim.options.latency.high : 0;
    for (const LinkSettings& link : sim.network.link_settings()) {
        const Micros link_latency = link.latency.value_or(Range{}).high;
        if (link_latency <= timeout) latency = std::max(latency, link_latency);
    }
    return latency + fsync;
}

// How long the cluster may take to recover from a disturbance.
Micros GracePeriod(const Simulation& sim) {
    // A candidate needs a majority of the latest configuration that any server knows.
    const Server& latest = *std::ranges::max_element(
        sim.servers, {}, [](const Server& server) { return server.node().log().last(); });
    std::optional<Micros> timeout;  // The shortest among the servers that can win.
    for (const Server& server : sim.servers) {
        const auto would_vote = [&](NodeId id) {
            return AreConnected(sim, id, server.id()) &&
                   sim.servers[id].node().log().last() <= server.node().log().last();
        };
        if (!latest.node().configuration().IsVoter(server.id()) ||
            !MajoritySatisfies(sim, latest.id(), would_vote))
            continue;
        const Micros server_timeout = server.ElectionTimeoutMax();
        timeout = std::min(timeout.value_or(server_timeout), server_timeout);
    }
    const Micros delay = MessageAndWrite(sim, sim.options.node.election_timeout_max);
    return std::max(kMinStallDuration, kTimeoutsToWait * std::max(timeout.value_or(0), delay));
}

// How long replication may make no progress. Unlike `GracePeriod`, it allows for no election.
Micros ProgressLimit(const Simulation& sim, const Server& leader) {
    // Progress may need a heartbeat or an election that the user holds back.
    if (sim.servers.has_held_timers()) return kTimeoutsToWait * kMaxDuration;
    const NodeOptions& options = sim.options.node;
    const PartsPerMillion rate = std::clamp<PartsPerMillion>(leader.clock().rate(), 1, kRatioOne);
    const Micros longest_timer = std::max({options.election_timeout_min, options.heartbeat_interval,
                                           options.follower_lease_duration}) *
                                 kRatioOne / rate;
    const Micros timeout = std::max(options.election_timeout_max, leader.ElectionTimeoutMax());
    return std::max(kMinStallDuration,
                    kTimeoutsToWait * std::max(longest_timer, MessageAndWrite(sim, timeout)));
}

// Whether an election can be won only with the help of a slow disk.
bool NeedsSlowDisks(const Simulation& sim) {
    const auto has_slow_disk = [&](const Server& server) { return HasSlowDisk(sim, server.id()); };
    return std::ranges::any_of(sim.servers, has_slow_disk) &&
           WhyNoLeader(sim).cause == StallCause::kSlowDisks;
}

// ---- Causes ----

// Whether a server keeps raising its term too soon, and can pass that term on.
bool HasDisruptiveTimeout(const Simulation& sim) {
    return sim.options.node.prevote == PreVote::kOff &&
           std::ranges::any_of(sim.servers, [&](const Server& server) {
               return HasShortTimeout(sim, server.id()) && ReachesMajority(sim, server.id());
           });
}

// One congested link is enough to depose every leader, because the voter at its end times out.
bool HasCongestedLink(const Simulation& sim) {
    for (const Server& to : sim.servers) {
        if (!IsRunning(sim, to.id()) || !to.node().configuration().IsVoter(to.id())) continue;
        for (const Server& from : sim.servers) {
            if (sim.network.IsCongested(from.id(), to.id(), sim.options)) return true;
        }
    }
    return false;
}

// Why a waiting request gets no reply, if the network is the reason.
StallCause ClientNetworkCause(const Simulation& sim, const Request& request, NodeId leader) {
    const NodeId server = request.is_single_attempt ? request.last_contacted_server : leader;
    if (request.is_single_attempt && request.lost_on) return StallCause::kClientLoss;
    for (const ClientHop& hop : HopsBetween(request.client, server)) {
        if (sim.network.CutEvent(hop) || sim.network.IsHeld(hop)) return StallCause::kClientLink;
    }
    const auto is_held_up = [&](const ClientMessage& message) {
        return message.id != 0 && message.content.request_id == request.id &&
               (message.held ||
                message.due_at - message.sent_at > sim.options.node.election_timeout_max);
    };
    return request.is_single_attempt && std::ranges::any_of(sim.clients.message_slots(), is_held_up)
               ? StallCause::kClientLink
               : StallCause::kNotKnown;
}

Diagnosis WhyNoReply(const Simulation& sim, const Request& request, NodeId leader) {
    const StallCause network_cause = ClientNetworkCause(sim, request, leader);
    if (network_cause != StallCause::kNotKnown) return {network_cause};
    if (request.is_single_attempt && request.last_contacted_server != leader)
        return {StallCause::kNoRetry};
    return request.read_mode ? WhyUnheard(sim, leader) : WhyNoCommit(sim, leader);
}

Diagnosis WhyLagging(const Simulation& sim, NodeId follower, NodeId leader,
                     std::uint32_t snapshot_count) {
    using enum StallCause;
    const StallCause fault = FaultBetween(sim, leader, follower, Need::kHeartbeatReply);
    if (fault == kMinority) return {kLeaderCut};
    if (fault == kSlowDisks) return {kOwnDisk};
    return snapshot_count > 2 ? Diagnosis{kSnapshots, snapshot_count} : Diagnosis{fault};
}

}  // namespace

Diagnosis StallDetector::WhyElectionsFail(const Simulation& sim) const {
    const Diagnosis fault = WhyNoLeader(sim);
    if (fault.cause != StallCause::kNotKnown) return fault;
    if (HasDisruptiveTimeout(sim)) return {StallCause::kShortTimeout};
    // With a changed quorum, even a candidate without a rival may lose.
    if (sim.options.node.bugs.ChangesElectionQuorum()) return {};
    return split_votes_ > 1 ? Diagnosis{StallCause::kSplitVotes, split_votes_} : Diagnosis{};
}

StallCause StallDetector::WhyLeadersChange(const Simulation& sim, Micros since) const {
    if (last_step_down_at_ < since) return StallCause::kNotKnown;
    switch (last_step_down_reason_) {
        case RoleReason::kHigherTerm:
            if (HasDisruptiveTimeout(sim)) return StallCause::kShortTimeout;
            return HasCongestedLink(sim) ? StallCause::kCongested : StallCause::kDeposed;
        case RoleReason::kNoQuorum:
            return HasCongestedLink(sim) ? StallCause::kCongested : StallCause::kLostQuorum;
        case RoleReason::kLeftEarly:
            return StallCause::kLeftEarly;
        case RoleReason::kUncountedSelf:
            return StallCause::kUncountedSelf;
        default:
            return StallCause::kNotKnown;
    }
}

// ---- Recording events ----

void StallDetector::WatchRole(Simulation& sim, const Server& server, const RoleChanged& change,
                              EventId id) {
    if (change.from == Role::kLeader) {
        last_had_leader_at_ = sim.now;
        last_step_down_at_ = sim.now;
        last_step_down_reason_ = change.reason;
    }
    if (held_back_leader_ == server.id()) held_back_leader_.reset();
    const bool is_campaign = change.to == Role::kCandidate || change.to == Role::kPreCandidate;
    if (is_campaign) {
        const bool was_requested =
            change.reason == RoleReason::kManualCampaign || change.reason == RoleReason::kTransfer;
        if (was_requested) elected_count_ = 0;
        // PreVote does not increment the term, so each pre-candidacy counts as an election.
        if (change.to == Role::kPreCandidate || change.term > last_candidacy_term_) {
            failed_elections_ += 1;
        }
        if (change.to == Role::kCandidate && change.term >= last_candidacy_term_) {
            const bool is_rival = change.term == last_candidacy_term_;
            if (!is_rival) split_votes_ = last_term_has_rivals_ ? split_votes_ + 1 : 0;
            last_term_has_rivals_ = is_rival && change.term > last_won_term_;
        }
        last_candidacy_term_ = std::max(last_candidacy_term_, change.term);
    }
    if (change.to != Role::kLeader) return;
    for (Campaigns& campaigns : campaigns_) campaigns.counted_at = -1;
    failed_elections_ = 0;
    split_votes_ = 0;
    last_term_has_rivals_ = false;
    if (reported_no_leader_ || reported_churn_) stalled_at_ = sim.now;
    reported_no_leader_ = false;
    // Late votes can elect a server in an old term, which does not end the newer leader's tenure.
    if (sim.servers.leader() == server.id()) leader_since_ = sim.now;
    last_won_term_ = change.term;

    // Overwrite the oldest element of the ring buffer.
    Micros& oldest_elected_at = elected_at_[elected_count_ % kLeaderChurnCount];
    const Micros previous_elected_at =
        elected_at_[(elected_count_ + kLeaderChurnCount - 1) % kLeaderChurnCount];
    if (reported_churn_ &&
        (elected_count_ == 0 || sim.now - previous_elected_at >= GracePeriod(sim)))
        reported_churn_ = false;
    oldest_elected_at = sim.now;
    elected_count_ += 1;
    if (elected_count_ < kLeaderChurnCount) return;
    const Micros first_elected_at = elected_at_[elected_count_ % kLeaderChurnCount];
    if (reported_churn_ || sim.now - first_elected_at > 2 * GracePeriod(sim)) return;
    reported_churn_ = true;
    // The first of these leaders may have had a long, quiet term.
    const Micros first_change_at = elected_at_[(elected_count_ + 1) % kLeaderChurnCount];
    ReportStall(sim, Stall::kLeaderChurn, first_change_at,
                {WhyLeadersChange(sim, first_elected_at)}, std::nullopt, id);
}

void StallDetector::WatchFault(const Simulation& sim, const Server& server) {
    if (!IsRunning(sim, server.id()) || server.node().role() != Role::kLeader) return;
    last_had_leader_at_ = sim.now;
    elected_count_ = 0;
}

void StallDetector::WatchCrash(const Simulation& sim, const Server& server) {
    WatchFault(sim, server);
    if (held_back_leader_ == server.id()) held_back_leader_.reset();
}

void StallDetector::WatchResume(const Simulation& sim, const Server& server) {
    if (server.node().leading() != nullptr && server.node().current_term() >= last_won_term_)
        leader_since_ = sim.now;
}

void StallDetector::WatchHeldBack(const Simulation& sim, const Server& server, Index index) {
    if (server.node().log().last().term == server.node().current_term()) return;
    const bool is_already_tracked = held_back_leader_ == server.id();
    if (is_already_tracked && server.node().commit_index() < held_back_index_) return;
    held_back_leader_ = server.id();
    held_back_index_ = index;
    held_back_since_ = sim.now;
    reported_held_back_ = false;
}

// ---- Checking for stalls ----

void StallDetector::CheckForStalls(Simulation& sim, Micros until) {
    while (next_check_at_ <= until) {
        sim.SetNow(next_check_at_);  // The state has not changed since the last event.
        next_check_at_ += kMinStallDuration;
        // Waiting for the user in a manual mode is not a stall.
        const bool is_manual = sim.options.clock_mode == DriveMode::kManual ||
                               sim.options.delivery_mode == DriveMode::kManual ||
                               sim.options.persist_mode == DriveMode::kManual ||
                               sim.options.request_mode == DriveMode::kManual;
        if (is_manual) disturbed_at_ = sim.now;
        Micros grace_period = GracePeriod(sim);
        // If slow disks block the election, do not wait for the slowest election timer.
        if (NeedsSlowDisks(sim))
            grace_period = std::min(grace_period, ProgressLimit(sim, *sim.servers.begin()));
        CheckNoLeader(sim, grace_period);
        CheckCommitHeldBack(sim);
        CheckLeaderIsolated(sim, grace_period);
        CheckNoProgress(sim, grace_period);
    }
}

bool StallDetector::LastsTooLong(const Simulation& sim, Micros since, Micros grace_period) {
    const Micros deadline = std::max(since, disturbed_at_) + grace_period;
    if (deadline > sim.now) next_check_at_ = std::min(next_check_at_, deadline);
    return deadline <= sim.now;
}

bool StallDetector::ExceedsGracePeriod(const Simulation& sim, Micros since) const {
    const Micros elapsed = sim.now - std::max(since, disturbed_at_);
    return elapsed >= kMinStallDuration && elapsed >= GracePeriod(sim);
}

bool StallDetector::LeaderChurnContinues(const Simulation& sim) const {
    return reported_churn_ && elected_count_ > 0 &&
           sim.now - elected_at_[(elected_count_ - 1) % kLeaderChurnCount] < GracePeriod(sim);
}

bool StallDetector::StillHeldBack(const Server& leader) const {
    return reported_held_back_ && held_back_leader_ == leader.id() &&
           leader.node().commit_index() < held_back_index_;
}

bool StallDetector::StillStuck(const Server& leader) const {
    return stuck_commit_ == EntryId{leader.node().current_term(), leader.node().commit_index()} &&
           stalled_at_ > stuck_since_;
}

Index StallDetector::LagTargetIndex(NodeId follower) const {
    const std::size_t i = Number(follower) - std::size_t{1};
    return i < lags_.size() && lags_[i].reported ? lags_[i].target_index : 0;
}

std::uint32_t StallDetector::SnapshotsInARow(NodeId follower) const {
    const std::size_t i = Number(follower) - std::size_t{1};
    return i < lags_.size() ? lags_[i].snapshot_count : 0;
}

void StallDetector::CheckNoLeader(Simulation& sim, Micros grace_period) {
    const bool has_leader = sim.servers.RunningLeader() != nullptr;
    if (has_leader) last_had_leader_at_ = sim.now;
    if (has_leader || reported_no_leader_) return;
    // If slow disks ended the last leadership, the stall began with their writes.
    Micros since = last_had_leader_at_;
    if (NeedsSlowDisks(sim)) {
        for (const Server& server : sim.servers) {
            if (server.disk().fsync_in_progress())
                since = std::min(since, server.disk().fsync_started_at());
        }
    }
    if (!LastsTooLong(sim, std::max(since, last_had_leader_at_ + kMinStallDuration - grace_period),
                      grace_period))
        return;
    reported_no_leader_ = true;
    ReportStall(sim, Stall::kNoLeader, last_had_leader_at_, WhyElectionsFail(sim), std::nullopt, 0);
}

void StallDetector::CheckCommitHeldBack(Simulation& sim) {
    if (!held_back_leader_.has_value() || reported_held_back_) return;
    const Server& leader = sim.servers[*held_back_leader_];
    const Index commit_index = leader.node().commit_index();
    if (commit_index >= held_back_index_) {
        held_back_leader_.reset();
    } else if (!IsRunning(sim, leader.id())) {
        held_back_since_ = sim.now;  // Time in which the leader is paused does not count.
    } else if (LastsTooLong(sim, held_back_since_, kMinStallDuration)) {
        reported_held_back_ = true;
        // The leader may since have appended an entry, which is stuck for another reason.
        const Diagnosis diagnosis =
            leader.node().log().last().term == leader.node().current_term()
                ? WhyNoCommit(sim, leader.id())
                : Diagnosis{StallCause::kNoOwnEntry,
                            static_cast<std::uint32_t>(held_back_index_ - commit_index)};
        ReportStall(sim, Stall::kNoCommit, held_back_since_, diagnosis, leader.id(),
                    leader.cause_events.became_leader);
    }
}

void StallDetector::CheckLeaderIsolated(Simulation& sim, Micros grace_period) {
    const Server* leader = nullptr;  // Of several leaders, the last to hear a majority.
    Micros latest_heard_at = 0;
    bool has_pending_change = sim.HasWaitingChange();  // The loop adds uncommitted changes.
    for (const Server& server : sim.servers) {
        if (!IsRunning(sim, server.id()) || server.node().leading() == nullptr) continue;
        has_pending_change = has_pending_change || server.node().configuration_pending();
        const Micros heard_at = server.HeardMajorityAt(sim.now);
        if (leader != nullptr && heard_at <= latest_heard_at) continue;
        leader = &server;
        latest_heard_at = heard_at;
    }
    // Report each period of isolation only once.
    if (leader == nullptr || latest_heard_at <= reported_isolated_at_) return;
    const auto oldest_waiting =
        std::find_if(sim.clients.requests().begin(), sim.clients.requests().end(),
                     [](const Request& request) { return request.waiting(); });
    if (oldest_waiting == sim.clients.requests().end() && !has_pending_change) return;
    const Micros requested_at = has_pending_change ? disturbed_at_ : oldest_waiting->created_at;
    const Micros since = std::max(latest_heard_at, requested_at);
    if (!LastsTooLong(sim, since, grace_period)) return;
    reported_isolated_at_ = sim.now;
    ReportStall(sim, Stall::kAlone, since, WhyUnheard(sim, leader->id()), leader->id(),
                leader->cause_events.became_leader);
}

// Progress is sampled rather than tracked, so that replication pays nothing for it. A stall can
// therefore have begun up to kMinStallDuration before the time that is reported.
void StallDetector::CheckNoProgress(Simulation& sim, Micros grace_period) {
    const Server* const leader = sim.servers.RunningLeader();
    if (leader == nullptr || sim.imported_trace) return;
    const Micros limit = ProgressLimit(sim, *leader);
    // A leader that hears no majority, or has no entry of its own term, is a stall of another kind.
    const bool hears_majority = sim.now - leader->HeardMajorityAt(sim.now) < limit / 2;
    if (!hears_majority) return;
    SampleBackoff(sim, leader->node());
    if (held_back_leader_ != leader->id()) {
        CheckCommitProgress(sim, *leader, limit);
        // A client may have to wait for an election, and then try one server after another.
        const auto server_count = static_cast<Micros>(sim.servers.size());
        const Micros search_time = server_count * sim.options.node.election_timeout_max;
        CheckClientProgress(sim, *leader, std::max(grace_period, limit) + search_time);
    }
    lags_.resize(sim.servers.size());
    for (const Server& follower : sim.servers) CheckFollowerProgress(sim, *leader, follower, limit);
}

// A falling nextIndex is progress. With one entry per round trip, it can fall for a long time, and
// commits and clients may have to wait for that too.
void StallDetector::SampleBackoff(const Simulation& sim, const Node& leader) {
    if (leader.options().backoff != Backoff::kNaive) return;
    Index sum = 0;
    for (const Progress& progress : leader.leading()->progress) {
        if (progress.state == ProgressState::kProbe && progress.match_index == 0)
            sum += progress.next_index - 1;
    }
    if (sum != probed_index_sum_) backed_off_at_ = sim.now;
    probed_index_sum_ = sum;
}

void StallDetector::CheckCommitProgress(Simulation& sim, const Server& leader, Micros limit) {
    const Node& node = leader.node();
    const EntryId last_log = node.log().last();
    if (last_log.index == node.commit_index() || last_log.term != node.current_term())
        return stuck_commit_.reset();
    const EntryId commit_position{node.current_term(), node.commit_index()};
    if (stuck_commit_ != commit_position) stuck_since_ = sim.now;
    stuck_commit_ = commit_position;
    if (stalled_at_ >= stuck_since_ ||
        !LastsTooLong(sim, std::max(stuck_since_, backed_off_at_), limit))
        return;
    ReportStall(sim, Stall::kNoProgress, stuck_since_, WhyNoCommit(sim, leader.id()), leader.id(),
                leader.cause_events.became_leader);
}

void StallDetector::CheckClientProgress(Simulation& sim, const Server& leader, Micros limit) {
    if (sim.options.apply_mode == DriveMode::kManual || StillStuck(leader)) return;
    for (const Request& request : sim.clients.requests()) {
        if (!request.waiting() || WaitsForNextWrite(request, leader.node())) continue;
        if (request.is_single_attempt &&
            !ReachesCluster(sim, request.last_contacted_server, leader))
            continue;
        Micros since = request.created_at;
        // A client's commands queue behind each other: any answer to it is progress.
        for (const Client& client : sim.clients.all()) {
            if (client.id == request.client && !request.is_single_attempt && !request.read_mode)
                since = std::max(since, client.last_finished_at);
        }
        if (stalled_at_ >= since || !LastsTooLong(sim, std::max(since, backed_off_at_), limit))
            continue;
        return ReportStall(sim, Stall::kNoProgress, since, WhyNoReply(sim, request, leader.id()),
                           leader.id(), request.cause);
    }
}

bool StallDetector::Lag::Advance(const Progress& progress, Index gap) {
    if (progress.state != ProgressState::kSnapshot) {
        const bool is_closer = gap < smallest_gap;
        smallest_gap = std::min(smallest_gap, gap);
        return is_closer;
    }
    const Index sending_index = progress.snapshot_sender->last_included_index();
    const bool is_new_snapshot = std::exchange(snapshot_index, sending_index) != sending_index;
    if (is_new_snapshot) snapshot_count += 1;
    const bool stored_more =
        std::exchange(snapshot_bytes_stored, progress.snapshot_sender->bytes_stored()) <
        progress.snapshot_sender->bytes_stored();
    // The first snapshot can be outdated when it arrives; needing more than two is a loop.
    return (is_new_snapshot || stored_more) && snapshot_count <= 2;
}

void StallDetector::CheckFollowerProgress(Simulation& sim, const Server& leader,
                                          const Server& follower, Micros limit) {
    Lag& lag = lags_[Number(follower.id()) - 1];
    const Progress* const progress = leader.node().leading()->ProgressOf(follower.id());
    const Index leader_commit = leader.node().commit_index();
    const Index follower_index =
        std::min(follower.node().commit_index(), follower.node().saved_index());
    if (progress == nullptr || follower_index >= leader_commit ||
        !ReachesCluster(sim, follower.id(), leader)) {
        lag = {};
        return;
    }
    const bool is_installing = progress->state == ProgressState::kSnapshot;
    if (lag.target_index == 0 || (follower_index >= lag.target_index && !is_installing)) {
        // A follower that stays this far behind is one stall, however many targets it passes.
        const bool is_same_stall = lag.reported && sim.now - lag.last_progress_at >= limit;
        lag = {leader_commit, sim.now, leader_commit - follower_index};
        lag.reported = is_same_stall;
    }
    if (lag.Advance(*progress, leader_commit - follower_index)) lag.last_progress_at = sim.now;
    if (lag.reported) return;
    // Sample more often, to tell a snapshot loop from occasional snapshots.
    if (is_installing) next_check_at_ = std::min(next_check_at_, sim.now + limit / 16);
    const Micros since =
        std::max({lag.last_progress_at, leader_since_, stalled_at_, backed_off_at_});
    if (!LastsTooLong(sim, since, limit)) return;
    lag.reported = true;
    ReportStall(sim, Stall::kLagging, since,
                WhyLagging(sim, follower.id(), leader.id(), lag.snapshot_count), follower.id(), 0);
}

void StallDetector::ReportStall(Simulation& sim, Stall kind, Micros since,
                                const Diagnosis& diagnosis, std::optional<NodeId> server,
                                EventId cause) {
    StallEvent stall{kind,
                     diagnosis.cause,
                     sim.now - since,
                     diagnosis.count,
                     diagnosis.majority_size,
                     diagnosis.counted_voters};
    if (stall.cause == StallCause::kNotKnown && !sim.options.node.bugs.empty())
        stall.obstacles = FindObstacles(sim, kind, server);
    sim.Emit(server, cause, stall);
    if (stall.kind != Stall::kLagging) stalled_at_ = sim.now;
    if (++stall_count_ <= kStallsMax) stalls_.push_back(stall);
}

}  // namespace raft::sim
