// Stall detection: no leader, leader churn, or a leader that makes no progress.
//
// The detector schedules no events. State changes only at events, so it is enough to check when
// time advances past the earliest point at which a stall can be due.
//
// Dissertation §3.9 (timing and availability), §3.4 (split votes), §3.6.2 (entries of earlier
// terms).

#include "raft/sim/cluster/stalls.h"

#include <algorithm>
#include <utility>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

namespace {

constexpr std::size_t kStallsMax = 100;
// Allows for a few consecutive split votes or lost messages.
constexpr Micros kTimeoutsToWait = 5;

bool Runs(const Server& server) {
    return server.up() && !server.paused();
}

// Whether both servers run and messages pass both ways.
bool Connected(const Simulation& sim, NodeId a, NodeId b) {
    const auto runs = [&](NodeId id) { return sim.servers.Has(id) && Runs(sim.servers[id]); };
    return runs(a) && runs(b) && (a == b || (!sim.network.IsCut(a, b) && !sim.network.IsCut(b, a)));
}

// Whether this server is connected to the leader, or to a majority of the leader's voters.
bool ReachesCluster(const Simulation& sim, NodeId id, const Server& leader) {
    return Connected(sim, id, leader.id()) ||
           TallyVotes(leader.node().configuration(), [&](NodeId voter) {
               return Connected(sim, id, voter) ? VoteResponse::kYes : VoteResponse::kNo;
           }) == Tally::kWon;
}

// How far the voters of one set are from a majority.
struct QuorumReach {
    std::uint32_t running_count = 0;
    std::uint32_t reachable_count = 0;  // The most that any running voter reaches, itself included.
    std::uint32_t majority = 0;
};

// ---- Time limits and causes ----

// The latest configuration that any server knows: the one that an election has to win.
const Configuration& LatestMembers(const Simulation& sim) {
    const auto latest = std::max_element(sim.servers.begin(), sim.servers.end(),
                                         [](const Server& a, const Server& b) {
                                             return a.node().log().last() < b.node().log().last();
                                         });
    return latest->node().configuration();
}

// Whether the votes of the servers connected to `candidate` can elect it.
bool CanWin(const Simulation& sim, const Server& candidate, const Configuration& configuration) {
    if (!Runs(candidate) || !configuration.IsVoter(candidate.id())) return false;
    const EntryId last_log = candidate.node().log().last();
    return TallyVotes(configuration, [&](NodeId id) {
               if (id == candidate.id()) return VoteResponse::kYes;
               const bool would_vote = sim.servers.Has(id) && Runs(sim.servers[id]) &&
                                       !sim.network.IsCut(id, candidate.id()) &&
                                       !sim.network.IsCut(candidate.id(), id) &&
                                       sim.servers[id].node().log().last() <= last_log;
               return would_vote ? VoteResponse::kYes : VoteResponse::kNo;
           }) == Tally::kWon;
}

// One message and one disk write, without the disks that are slow and the links that take longer
// than `timeout`: otherwise one hung disk would hide every stall.
Micros MessageAndWrite(const Simulation& sim, Micros timeout) {
    Micros fsync = 0;
    for (const Server& server : sim.servers) {
        if (!HasSlowDisk(sim, server)) fsync = std::max(fsync, WriteTime(sim, server));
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
    const Configuration& configuration = LatestMembers(sim);
    std::optional<Micros> timeout;  // The shortest among the servers that can win.
    for (const Server& server : sim.servers) {
        if (!CanWin(sim, server, configuration)) continue;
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

// With `exclude_slow_disks`, a voter whose disk is slow counts as not running.
QuorumReach ReachOfMajority(const Simulation& sim, bool exclude_slow_disks) {
    const Configuration& configuration = LatestMembers(sim);
    const auto reach_in = [&](const std::vector<NodeId>& voters) {
        QuorumReach reach;
        reach.majority = static_cast<std::uint32_t>(MajorityOf(voters.size()));
        const auto runs = [&](NodeId id) {
            return Connected(sim, id, id) &&
                   !(exclude_slow_disks && HasSlowDisk(sim, sim.servers[id]));
        };
        for (const NodeId id : voters) {
            if (!runs(id)) continue;
            reach.running_count += 1;
            const auto reachable_count = std::count_if(
                voters.begin(), voters.end(),
                [&](NodeId other) { return runs(other) && Connected(sim, id, other); });
            reach.reachable_count =
                std::max(reach.reachable_count, static_cast<std::uint32_t>(reachable_count));
        }
        return reach;
    };
    // The half of a joint configuration that is worse off decides.
    QuorumReach reach = reach_in(configuration.voters);
    if (configuration.joint()) {
        const QuorumReach outgoing_reach = reach_in(configuration.outgoing_voters);
        if (reach.reachable_count >= reach.majority &&
            outgoing_reach.reachable_count < outgoing_reach.majority)
            reach = outgoing_reach;
    }
    return reach;
}

// Whether a majority is connected, but not without servers whose disks are slow.
bool NeedsSlowDisks(const Simulation& sim) {
    const auto has_slow_disk = [&](const Server& server) { return HasSlowDisk(sim, server); };
    if (std::none_of(sim.servers.begin(), sim.servers.end(), has_slow_disk)) return false;
    const QuorumReach reach_with_all = ReachOfMajority(sim, false);
    const QuorumReach reach_without_slow = ReachOfMajority(sim, true);
    return reach_with_all.reachable_count >= reach_with_all.majority &&
           reach_without_slow.reachable_count < reach_without_slow.majority;
}

StallEvent SlowDisks(const Simulation& sim, Stall kind) {
    const QuorumReach reach_without_slow = ReachOfMajority(sim, true);
    return {kind, StallCause::kSlowDisks, 0, reach_without_slow.reachable_count,
            reach_without_slow.majority};
}

StallEvent WhyNoLeader(const Simulation& sim) {
    if (NeedsSlowDisks(sim)) return SlowDisks(sim, Stall::kNoLeader);
    StallEvent stall{Stall::kNoLeader};
    const QuorumReach reach = ReachOfMajority(sim, false);
    stall.majority_size = reach.majority;
    if (reach.running_count < reach.majority) {
        stall.cause = StallCause::kTooFewRunning;
        stall.count = reach.running_count;
    } else if (reach.reachable_count < reach.majority) {
        stall.cause = StallCause::kCutOff;
        stall.count = reach.reachable_count;
    } else if (sim.stall_detector.failed_election_count() > 1) {
        stall.cause = StallCause::kSplitVotes;
        stall.count = sim.stall_detector.failed_election_count();
    }
    return stall;
}

StallEvent WhyAlone(const Simulation& sim, const Server& leader) {
    StallEvent stall = WhyNoLeader(sim);
    stall.kind = Stall::kAlone;
    const bool none_can_lead = stall.cause == StallCause::kTooFewRunning ||
                               stall.cause == StallCause::kCutOff ||
                               stall.cause == StallCause::kSlowDisks;
    if (none_can_lead) return stall;
    stall.cause = StallCause::kUnheard;
    const Node& node = leader.node();
    const Micros heard_majority_at = node.HeardMajorityAt();
    const Configuration& configuration = node.configuration();
    for (const std::vector<NodeId>* const voters :
         {&configuration.voters, &configuration.outgoing_voters}) {
        const auto heard_count = std::count_if(voters->begin(), voters->end(), [&](NodeId id) {
            const Progress* const progress = node.leading()->ProgressOf(id);
            return id == leader.id() ||
                   (progress != nullptr && progress->last_reply_at > heard_majority_at);
        });
        stall.count = static_cast<std::uint32_t>(heard_count);
        stall.majority_size = static_cast<std::uint32_t>(MajorityOf(voters->size()));
        if (stall.count < stall.majority_size) break;  // The half that it lacks.
    }
    return stall;
}

bool WaitsForOwnDisk(const Simulation& sim, const Server& leader) {
    return sim.options.node.leader_disk_mode != LeaderDisk::kParallel &&
           leader.disk().has_pending_writes() && HasSlowDisk(sim, leader);
}

StallEvent WhyNoProgress(const Simulation& sim, const Server& leader, Micros duration) {
    StallEvent stall{Stall::kNoProgress};
    const bool has_uncommitted = leader.node().commit_index() < leader.node().log().last_index();
    if (has_uncommitted && NeedsSlowDisks(sim)) stall = SlowDisks(sim, Stall::kNoProgress);
    if (WaitsForOwnDisk(sim, leader)) stall = {Stall::kNoProgress, StallCause::kLeaderDisk};
    if (leader.disk().condition() == DiskFault::kFull &&
        leader.node().options().bugs.Has(Bug::kContinueAfterFailedWrite))
        stall = {Stall::kNoProgress, StallCause::kLeaderDiskFull};
    stall.duration = duration;
    return stall;
}

bool IsCongested(const Simulation& sim, NodeId a, NodeId b) {
    return sim.network.IsCongested(a, b, sim.options) || sim.network.IsCongested(b, a, sim.options);
}

// Whether `server` is connected to a majority, but not without links that are congested.
bool NeedsCongestedLinks(const Simulation& sim, const Server& server) {
    const auto reaches_majority = [&](bool avoids_congestion) {
        return TallyVotes(server.node().configuration(), [&](NodeId id) {
                   return Connected(sim, server.id(), id) &&
                                  !(avoids_congestion && IsCongested(sim, server.id(), id))
                              ? VoteResponse::kYes
                              : VoteResponse::kNo;
               }) == Tally::kWon;
    };
    return sim.network.has_queues() && reaches_majority(false) && !reaches_majority(true);
}

// Whether that is so for a server with the most up-to-date log, which others cannot outvote.
bool CongestionHindersElection(const Simulation& sim) {
    EntryId last_log;
    for (const Server& server : sim.servers)
        last_log = std::max(last_log, server.node().log().last());
    return std::ranges::any_of(sim.servers, [&](const Server& server) {
        return server.node().log().last() == last_log && NeedsCongestedLinks(sim, server);
    });
}

// One such link is enough to depose every leader, because the server at its end times out.
bool HasCongestedLink(const Simulation& sim) {
    for (const Server& from : sim.servers) {
        for (const Server& to : sim.servers) {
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

}  // namespace

Micros WriteTime(const Simulation& sim, const Server& server) {
    const Disk& disk = server.disk();
    return std::max(server.fsync_duration_override().value_or(sim.options.fsync_duration).high,
                    disk.fsync_in_progress() ? disk.fsync_done_at() - disk.fsync_started_at() : 0);
}

bool HasSlowDisk(const Simulation& sim, const Server& server) {
    return server.disk().condition() == DiskFault::kHung ||
           WriteTime(sim, server) > sim.options.node.election_timeout_max;
}

// ---- Recording events ----

void StallDetector::WatchRole(Simulation& sim, const Server& server, const RoleChanged& change,
                              EventId id) {
    if (change.from == Role::kLeader) {
        last_had_leader_at_ = sim.now;
        last_step_down_reason_ = change.reason;
    }
    if (held_back_leader_ == server.id()) held_back_leader_.reset();
    const bool is_campaign = change.to == Role::kCandidate || change.to == Role::kPreCandidate;
    if (is_campaign) {
        const bool was_requested =
            change.reason == RoleReason::kManualCampaign || change.reason == RoleReason::kTransfer;
        if (was_requested) elected_count_ = 0;
        // Without a vote the term does not rise: every pre-candidacy counts by itself.
        if (change.to == Role::kPreCandidate || change.term > last_candidacy_term_) {
            failed_elections_ += 1;
        }
        last_candidacy_term_ = std::max(last_candidacy_term_, change.term);
    }
    if (change.to != Role::kLeader) return;
    failed_elections_ = 0;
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
    const bool was_removed = !server.node().configuration().IsVoter(server.id());
    const StallCause cause = was_removed ? StallCause::kLeftEarly
                             : last_step_down_reason_ == RoleReason::kUncountedSelf
                                 ? StallCause::kUncountedSelf
                             : HasCongestedLink(sim) ? StallCause::kCongested
                                                     : StallCause::kDeposed;
    ReportStall(sim,
                {Stall::kLeaderChurn, cause, sim.now - first_elected_at,
                 static_cast<std::uint32_t>(kLeaderChurnCount - 1)},
                std::nullopt, id);
}

void StallDetector::WatchFault(const Simulation& sim, const Server& server) {
    if (!Runs(server) || server.node().role() != Role::kLeader) return;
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
        sim.SetNow(next_check_at_);  // Nothing has happened since, and nothing has changed.
        next_check_at_ += kMinStallDuration;
        // Waiting for the user in a manual mode is not a stall.
        const bool is_manual = sim.options.clock_mode == DriveMode::kManual ||
                               sim.options.delivery_mode == DriveMode::kManual ||
                               sim.options.persist_mode == DriveMode::kManual ||
                               sim.options.request_mode == DriveMode::kManual;
        if (is_manual) disturbed_at_ = sim.now;
        Micros grace_period = GracePeriod(sim);
        // Where disks are in the way, there is no need to wait for the slowest election timer.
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
    const bool has_leader = std::any_of(
        sim.servers.begin(), sim.servers.end(),
        [](const Server& server) { return Runs(server) && server.node().role() == Role::kLeader; });
    if (has_leader) last_had_leader_at_ = sim.now;
    if (has_leader || reported_no_leader_) return;
    // Where slow disks have ended the last leadership, the stall began with their writes.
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
    StallEvent stall = WhyNoLeader(sim);
    if (stall.cause != StallCause::kSlowDisks && CongestionHindersElection(sim))
        stall.cause = StallCause::kCongested;
    stall.duration = sim.now - last_had_leader_at_;
    ReportStall(sim, stall, std::nullopt, 0);
}

void StallDetector::CheckCommitHeldBack(Simulation& sim) {
    if (!held_back_leader_.has_value() || reported_held_back_) return;
    const Server& leader = sim.servers[*held_back_leader_];
    const Index commit_index = leader.node().commit_index();
    if (commit_index >= held_back_index_) {
        held_back_leader_.reset();
    } else if (!Runs(leader)) {
        held_back_since_ = sim.now;  // Time in which the leader is paused does not count.
    } else if (LastsTooLong(sim, held_back_since_, kMinStallDuration)) {
        reported_held_back_ = true;
        ReportStall(sim,
                    {Stall::kNoCommit, StallCause::kNoOwnEntry, sim.now - held_back_since_,
                     static_cast<std::uint32_t>(held_back_index_ - commit_index)},
                    leader.id(), leader.cause_events.became_leader);
    }
}

void StallDetector::CheckLeaderIsolated(Simulation& sim, Micros grace_period) {
    const Server* leader = nullptr;  // Of several leaders, the last to hear a majority.
    Micros latest_heard_at = 0;
    bool has_pending_change = false;  // A membership change is uncommitted.
    for (const Server& server : sim.servers) {
        if (!Runs(server) || server.node().leading() == nullptr) continue;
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
    StallEvent stall = WhyAlone(sim, *leader);
    if (stall.cause == StallCause::kUnheard && NeedsCongestedLinks(sim, *leader))
        stall.cause = StallCause::kCongested;
    stall.duration = sim.now - since;
    ReportStall(sim, stall, leader->id(), leader->cause_events.became_leader);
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

void StallDetector::CheckCommitProgress(Simulation& sim, const Server& leader, Micros limit) {
    const Node& node = leader.node();
    const EntryId last_log = node.log().last();
    if (last_log.index == node.commit_index() || last_log.term != node.current_term())
        return stuck_commit_.reset();
    const EntryId commit_position{node.current_term(), node.commit_index()};
    if (stuck_commit_ != commit_position) stuck_since_ = sim.now;
    stuck_commit_ = commit_position;
    if (stalled_at_ >= stuck_since_ || !LastsTooLong(sim, stuck_since_, limit)) return;
    StallEvent stall = WhyNoProgress(sim, leader, sim.now - stuck_since_);
    if (stall.cause == StallCause::kNotKnown && NeedsCongestedLinks(sim, leader))
        stall.cause = StallCause::kCongested;
    ReportStall(sim, stall, leader.id(), leader.cause_events.became_leader);
}

void StallDetector::CheckClientProgress(Simulation& sim, const Server& leader, Micros limit) {
    if (sim.options.apply_mode == DriveMode::kManual || StillStuck(leader)) return;
    for (const Request& request : sim.clients.requests()) {
        if (!request.waiting()) continue;
        if (request.is_single_attempt &&
            !ReachesCluster(sim, request.last_contacted_server, leader))
            continue;
        Micros since = request.created_at;
        // A client's commands queue behind each other: any answer to it is progress.
        for (const Client& client : sim.clients.all()) {
            if (client.id == request.client && !request.is_single_attempt && !request.read_mode)
                since = std::max(since, client.last_finished_at);
        }
        if (stalled_at_ >= since || !LastsTooLong(sim, since, limit)) continue;
        StallEvent stall = WhyNoProgress(sim, leader, sim.now - since);
        if (stall.cause == StallCause::kNotKnown)
            stall.cause = ClientNetworkCause(sim, request, leader.id());
        if (stall.cause == StallCause::kNotKnown && NeedsCongestedLinks(sim, leader))
            stall.cause = StallCause::kCongested;
        if (stall.cause == StallCause::kNotKnown && request.is_single_attempt &&
            request.last_contacted_server != leader.id())
            stall.cause = StallCause::kNoRetry;
        return ReportStall(sim, stall, leader.id(), request.cause);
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
    // Frequent samples tell a snapshot loop from snapshots that happen to coincide with samples.
    if (is_installing) next_check_at_ = std::min(next_check_at_, sim.now + limit / 16);
    const Micros since = std::max({lag.last_progress_at, leader_since_, stalled_at_});
    if (!LastsTooLong(sim, since, limit)) return;
    lag.reported = true;
    StallEvent stall{Stall::kLagging, StallCause::kNotKnown, sim.now - since};
    if (!Connected(sim, follower.id(), leader.id())) {
        stall.cause = StallCause::kLeaderCut;
    } else if (follower.disk().has_pending_writes() && HasSlowDisk(sim, follower)) {
        stall.cause = StallCause::kOwnDisk;
    } else if (lag.snapshot_count > 2) {
        stall.cause = StallCause::kSnapshots;
        stall.count = lag.snapshot_count;
    } else if (IsCongested(sim, leader.id(), follower.id())) {
        stall.cause = StallCause::kCongested;
    }
    ReportStall(sim, stall, follower.id(), 0);
}

void StallDetector::ReportStall(Simulation& sim, const StallEvent& stall,
                                std::optional<NodeId> server, EventId cause) {
    sim.Emit(server, cause, stall);
    if (stall.kind != Stall::kLagging) stalled_at_ = sim.now;
    if (++stall_count_ <= kStallsMax) stalls_.push_back(stall);
}

}  // namespace raft::sim
