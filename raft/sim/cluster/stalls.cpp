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
           Count(leader.node().configuration(), [&](NodeId voter) {
               return Connected(sim, id, voter) ? Answer::kYes : Answer::kNo;
           }) == Tally::kWon;
}

// How far the voters of one set are from a majority.
struct QuorumReach {
    std::uint32_t running = 0;
    std::uint32_t reached = 0;  // The most that any running voter reaches, itself included.
    std::uint32_t needed = 0;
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
bool CanWin(const Simulation& sim, const Server& candidate, const Configuration& members) {
    if (!Runs(candidate) || !members.IsVoter(candidate.id())) return false;
    const EntryId last = candidate.node().log().last();
    return Count(members, [&](NodeId id) {
               if (id == candidate.id()) return Answer::kYes;
               const bool votes = sim.servers.Has(id) && Runs(sim.servers[id]) &&
                                  !sim.network.IsCut(id, candidate.id()) &&
                                  !sim.network.IsCut(candidate.id(), id) &&
                                  sim.servers[id].node().log().last() <= last;
               return votes ? Answer::kYes : Answer::kNo;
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
    for (const LinkSettings& link : sim.network.settings()) {
        const Micros own = link.latency.value_or(Range{}).high;
        if (own <= timeout) latency = std::max(latency, own);
    }
    return latency + fsync;
}

// How long the cluster may take to recover from a disturbance.
Micros GracePeriod(const Simulation& sim) {
    const Configuration& members = LatestMembers(sim);
    std::optional<Micros> timeout;  // The shortest among the servers that can win.
    for (const Server& server : sim.servers) {
        if (!CanWin(sim, server, members)) continue;
        const Micros own = server.ElectionTimeoutMax();
        timeout = std::min(timeout.value_or(own), own);
    }
    const Micros delay = MessageAndWrite(sim, sim.options.node.election_timeout_max);
    return std::max(kMinStallDuration, kTimeoutsToWait * std::max(timeout.value_or(0), delay));
}

// How long replication may make no progress. Unlike `GracePeriod`, it allows for no election.
Micros ProgressLimit(const Simulation& sim, const Server& leader) {
    const NodeOptions& options = sim.options.node;
    const PartsPerMillion rate = std::clamp<PartsPerMillion>(leader.clock().rate(), 1, kRatioOne);
    const Micros timers =
        std::max({options.election_timeout_min, options.heartbeat, options.lease}) * kRatioOne /
        rate;
    const Micros timeout = std::max(options.election_timeout_max, leader.ElectionTimeoutMax());
    return std::max(kMinStallDuration,
                    kTimeoutsToWait * std::max(timers, MessageAndWrite(sim, timeout)));
}

// With `disks`, a voter whose disk is slow counts as not running.
QuorumReach ReachOfMajority(const Simulation& sim, bool disks) {
    const Configuration& members = LatestMembers(sim);
    const auto reach_in = [&](const std::vector<NodeId>& voters) {
        QuorumReach reach;
        reach.needed = static_cast<std::uint32_t>(MajorityOf(voters.size()));
        const auto runs = [&](NodeId id) {
            return Connected(sim, id, id) && !(disks && HasSlowDisk(sim, sim.servers[id]));
        };
        for (const NodeId id : voters) {
            if (!runs(id)) continue;
            reach.running += 1;
            const auto reached = std::count_if(voters.begin(), voters.end(), [&](NodeId other) {
                return runs(other) && Connected(sim, id, other);
            });
            reach.reached = std::max(reach.reached, static_cast<std::uint32_t>(reached));
        }
        return reach;
    };
    // The half of a joint configuration that is worse off decides.
    QuorumReach reach = reach_in(members.voters);
    if (members.joint()) {
        const QuorumReach outgoing = reach_in(members.outgoing);
        if (reach.reached >= reach.needed && outgoing.reached < outgoing.needed) reach = outgoing;
    }
    return reach;
}

// Whether a majority is connected, but not without servers whose disks are slow.
bool NeedsSlowDisks(const Simulation& sim) {
    const auto slow = [&](const Server& server) { return HasSlowDisk(sim, server); };
    if (std::none_of(sim.servers.begin(), sim.servers.end(), slow)) return false;
    const QuorumReach all = ReachOfMajority(sim, false);
    const QuorumReach fast = ReachOfMajority(sim, true);
    return all.reached >= all.needed && fast.reached < fast.needed;
}

StallEvent SlowDisks(const Simulation& sim, Stall stall) {
    const QuorumReach fast = ReachOfMajority(sim, true);
    return {stall, StallCause::kSlowDisks, 0, fast.reached, fast.needed};
}

StallEvent WhyNoLeader(const Simulation& sim) {
    if (NeedsSlowDisks(sim)) return SlowDisks(sim, Stall::kNoLeader);
    StallEvent stall{Stall::kNoLeader};
    const QuorumReach reach = ReachOfMajority(sim, false);
    stall.needed = reach.needed;
    if (reach.running < reach.needed) {
        stall.cause = StallCause::kTooFewRunning;
        stall.count = reach.running;
    } else if (reach.reached < reach.needed) {
        stall.cause = StallCause::kCutOff;
        stall.count = reach.reached;
    } else if (sim.stalls.elections() > 1) {
        stall.cause = StallCause::kSplitVotes;
        stall.count = sim.stalls.elections();
    }
    return stall;
}

StallEvent WhyAlone(const Simulation& sim, const Server& leader) {
    StallEvent stall = WhyNoLeader(sim);
    stall.stall = Stall::kAlone;
    const bool none_can_lead = stall.cause == StallCause::kTooFewRunning ||
                               stall.cause == StallCause::kCutOff ||
                               stall.cause == StallCause::kSlowDisks;
    if (none_can_lead) return stall;
    stall.cause = StallCause::kUnheard;
    const Node& node = leader.node();
    const Micros heard_majority_at = node.HeardMajorityAt();
    const Configuration& members = node.configuration();
    for (const std::vector<NodeId>* const voters : {&members.voters, &members.outgoing}) {
        const auto heard = std::count_if(voters->begin(), voters->end(), [&](NodeId id) {
            const Progress* const progress = node.leading()->Of(id);
            return id == leader.id() ||
                   (progress != nullptr && progress->heard_at > heard_majority_at);
        });
        stall.count = static_cast<std::uint32_t>(heard);
        stall.needed = static_cast<std::uint32_t>(MajorityOf(voters->size()));
        if (stall.count < stall.needed) break;  // The half that it lacks.
    }
    return stall;
}

bool WaitsForOwnDisk(const Simulation& sim, const Server& leader) {
    return sim.options.node.leader_disk != LeaderDisk::kParallel && leader.disk().outstanding() &&
           HasSlowDisk(sim, leader);
}

StallEvent WhyNoProgress(const Simulation& sim, const Server& leader, Micros lasted) {
    StallEvent stall{Stall::kNoProgress};
    const bool uncommitted = leader.node().commit_index() < leader.node().log().last_index();
    if (uncommitted && NeedsSlowDisks(sim)) stall = SlowDisks(sim, Stall::kNoProgress);
    if (WaitsForOwnDisk(sim, leader)) stall = {Stall::kNoProgress, StallCause::kLeaderDisk};
    stall.lasted = lasted;
    return stall;
}

// The running leader of the highest term; null if there is none.
const Server* CurrentLeader(const Simulation& sim) {
    const Server* leader = nullptr;
    for (const Server& one : sim.servers) {
        if (!Runs(one) || one.node().leading() == nullptr) continue;
        if (leader == nullptr || one.node().current_term() > leader->node().current_term())
            leader = &one;
    }
    return leader;
}

}  // namespace

Micros WriteTime(const Simulation& sim, const Server& server) {
    const Disk& disk = server.disk();
    return std::max(server.fsync().value_or(sim.options.fsync).high,
                    disk.under_way() ? disk.done_at() - disk.began_at() : 0);
}

bool HasSlowDisk(const Simulation& sim, const Server& server) {
    return WriteTime(sim, server) > sim.options.node.election_timeout_max;
}

// ---- Recording events ----

void StallDetector::WatchRole(Simulation& sim, const Server& server, const RoleChanged& change,
                              EventId id) {
    if (change.from == Role::kLeader) led_until_ = sim.now;
    if (held_back_ == server.id()) held_back_.reset();
    const bool campaigns = change.to == Role::kCandidate || change.to == Role::kPreCandidate;
    if (campaigns) {
        const bool asked =
            change.reason == RoleReason::kManualCampaign || change.reason == RoleReason::kTransfer;
        if (asked) elected_ = 0;
        // Without a vote the term does not rise: every pre-candidacy counts by itself.
        if (change.to == Role::kPreCandidate || change.term > last_candidacy_) {
            elections_ += 1;
        }
        last_candidacy_ = std::max(last_candidacy_, change.term);
    }
    if (change.to != Role::kLeader) return;
    elections_ = 0;
    if (reported_no_leader_ || reported_churn_) stalled_at_ = sim.now;
    reported_no_leader_ = false;
    leader_since_ = sim.now;
    last_won_term_ = change.term;

    // Overwrite the oldest element of the ring buffer.
    Micros& oldest = elected_at_[elected_ % kLeaderChurnCount];
    const Micros previous = elected_at_[(elected_ + kLeaderChurnCount - 1) % kLeaderChurnCount];
    if (reported_churn_ && (elected_ == 0 || sim.now - previous >= GracePeriod(sim)))
        reported_churn_ = false;
    oldest = sim.now;
    elected_ += 1;
    if (elected_ < kLeaderChurnCount) return;
    const Micros first = elected_at_[elected_ % kLeaderChurnCount];
    if (reported_churn_ || sim.now - first > 2 * GracePeriod(sim)) return;
    reported_churn_ = true;
    const bool removed = !server.node().configuration().IsVoter(server.id());
    const StallCause cause = removed ? StallCause::kLeftEarly : StallCause::kDeposed;
    ReportStall(sim,
                {Stall::kLeaderChurn, cause, sim.now - first,
                 static_cast<std::uint32_t>(kLeaderChurnCount - 1)},
                std::nullopt, id);
}

void StallDetector::WatchFault(const Simulation& sim, const Server& server) {
    if (!Runs(server) || server.node().role() != Role::kLeader) return;
    led_until_ = sim.now;
    elected_ = 0;
}

void StallDetector::WatchCrash(const Simulation& sim, const Server& server) {
    WatchFault(sim, server);
    if (held_back_ == server.id()) held_back_.reset();
}

void StallDetector::WatchResume(const Simulation& sim, const Server& server) {
    if (server.node().leading() != nullptr && server.node().current_term() >= last_won_term_)
        leader_since_ = sim.now;
}

void StallDetector::WatchHeldBack(const Simulation& sim, const Server& server, Index index) {
    if (server.node().log().last().term == server.node().current_term()) return;
    const bool known = held_back_ == server.id();
    if (known && server.node().commit_index() < held_index_) return;
    held_back_ = server.id();
    held_index_ = index;
    held_since_ = sim.now;
    reported_held_back_ = false;
}

// ---- Checking for stalls ----

void StallDetector::CheckForStalls(Simulation& sim, Micros until) {
    while (next_check_at_ <= until) {
        sim.SetNow(next_check_at_);  // Nothing has happened since, and nothing has changed.
        next_check_at_ += kMinStallDuration;
        // Waiting for the user in a manual mode is not a stall.
        const bool by_hand =
            sim.options.clock == DriveMode::kManual || sim.options.delivery == DriveMode::kManual ||
            sim.options.persist == DriveMode::kManual || sim.options.requests == DriveMode::kManual;
        if (by_hand) disturbed_at_ = sim.now;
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
    const Micros due = std::max(since, disturbed_at_) + grace_period;
    if (due > sim.now) next_check_at_ = std::min(next_check_at_, due);
    return due <= sim.now;
}

bool StallDetector::ExceedsGracePeriod(const Simulation& sim, Micros since) const {
    const Micros lasted = sim.now - std::max(since, disturbed_at_);
    return lasted >= kMinStallDuration && lasted >= GracePeriod(sim);
}

bool StallDetector::LeaderChurnContinues(const Simulation& sim) const {
    return reported_churn_ && elected_ > 0 &&
           sim.now - elected_at_[(elected_ - 1) % kLeaderChurnCount] < GracePeriod(sim);
}

bool StallDetector::StillHeldBack(const Server& leader) const {
    return reported_held_back_ && held_back_ == leader.id() &&
           leader.node().commit_index() < held_index_;
}

bool StallDetector::StillStuck(const Server& leader) const {
    return stuck_at_ == EntryId{leader.node().current_term(), leader.node().commit_index()} &&
           stalled_at_ > stuck_since_;
}

Index StallDetector::LagsBehind(NodeId follower) const {
    const std::size_t i = Number(follower) - std::size_t{1};
    return i < lags_.size() && lags_[i].reported ? lags_[i].target : 0;
}

std::uint32_t StallDetector::SnapshotsInARow(NodeId follower) const {
    const std::size_t i = Number(follower) - std::size_t{1};
    return i < lags_.size() ? lags_[i].snapshots : 0;
}

void StallDetector::CheckNoLeader(Simulation& sim, Micros grace_period) {
    const bool has_leader = std::any_of(
        sim.servers.begin(), sim.servers.end(),
        [](const Server& server) { return Runs(server) && server.node().role() == Role::kLeader; });
    if (has_leader) led_until_ = sim.now;
    if (has_leader || reported_no_leader_) return;
    // Where slow disks have ended the last leadership, the stall began with their writes.
    Micros since = led_until_;
    if (NeedsSlowDisks(sim)) {
        for (const Server& server : sim.servers) {
            if (server.disk().under_way()) since = std::min(since, server.disk().began_at());
        }
    }
    if (!LastsTooLong(sim, std::max(since, led_until_ + kMinStallDuration - grace_period),
                      grace_period))
        return;
    reported_no_leader_ = true;
    StallEvent stall = WhyNoLeader(sim);
    stall.lasted = sim.now - led_until_;
    ReportStall(sim, stall, std::nullopt, 0);
}

void StallDetector::CheckCommitHeldBack(Simulation& sim) {
    if (!held_back_.has_value() || reported_held_back_) return;
    const Server& leader = sim.servers[*held_back_];
    const Index committed = leader.node().commit_index();
    if (committed >= held_index_) {
        held_back_.reset();
    } else if (!Runs(leader)) {
        held_since_ = sim.now;  // Time in which the leader is paused does not count.
    } else if (LastsTooLong(sim, held_since_, kMinStallDuration)) {
        reported_held_back_ = true;
        ReportStall(sim,
                    {Stall::kNoCommit, StallCause::kNoOwnEntry, sim.now - held_since_,
                     static_cast<std::uint32_t>(held_index_ - committed)},
                    leader.id(), leader.causes.role);
    }
}

void StallDetector::CheckLeaderIsolated(Simulation& sim, Micros grace_period) {
    const Server* leader = nullptr;  // Of several leaders, the last to hear a majority.
    Micros heard = 0;
    bool changes = false;  // A membership change is uncommitted.
    for (const Server& one : sim.servers) {
        if (!Runs(one) || one.node().leading() == nullptr) continue;
        changes = changes || one.node().configuration_pending();
        const Micros at = one.HeardMajorityAt(sim.now);
        if (leader != nullptr && at <= heard) continue;
        leader = &one;
        heard = at;
    }
    // Report each period of isolation only once.
    if (leader == nullptr || heard <= reported_alone_at_) return;
    const auto first = std::find_if(sim.clients.requests().begin(), sim.clients.requests().end(),
                                    [](const Request& request) { return request.waiting(); });
    if (first == sim.clients.requests().end() && !changes) return;
    const Micros asked = changes ? disturbed_at_ : first->asked_at;
    const Micros since = std::max(heard, asked);
    if (!LastsTooLong(sim, since, grace_period)) return;
    reported_alone_at_ = sim.now;
    StallEvent stall = WhyAlone(sim, *leader);
    stall.lasted = sim.now - since;
    ReportStall(sim, stall, leader->id(), leader->causes.role);
}

// Progress is sampled rather than tracked, so that replication pays nothing for it. A stall can
// therefore have begun up to kMinStallDuration before the time that is reported.
void StallDetector::CheckNoProgress(Simulation& sim, Micros grace_period) {
    const Server* const leader = CurrentLeader(sim);
    if (leader == nullptr || sim.recorded) return;
    const Micros limit = ProgressLimit(sim, *leader);
    // A leader that hears no majority, or has no entry of its own term, is a stall of another kind.
    const bool hears = sim.now - leader->HeardMajorityAt(sim.now) < limit / 2;
    if (!hears) return;
    if (held_back_ != leader->id()) {
        CheckCommitProgress(sim, *leader, limit);
        // A client may have to wait for an election, and then try one server after another.
        const auto servers = static_cast<Micros>(sim.servers.size());
        const Micros search_time = servers * sim.options.node.election_timeout_max;
        CheckClientProgress(sim, *leader, std::max(grace_period, limit) + search_time);
    }
    lags_.resize(sim.servers.size());
    for (const Server& follower : sim.servers) CheckFollowerProgress(sim, *leader, follower, limit);
}

void StallDetector::CheckCommitProgress(Simulation& sim, const Server& leader, Micros limit) {
    const Node& node = leader.node();
    const EntryId last = node.log().last();
    if (last.index == node.commit_index() || last.term != node.current_term())
        return stuck_at_.reset();
    const EntryId at{node.current_term(), node.commit_index()};
    if (stuck_at_ != at) stuck_since_ = sim.now;
    stuck_at_ = at;
    if (stalled_at_ >= stuck_since_ || !LastsTooLong(sim, stuck_since_, limit)) return;
    ReportStall(sim, WhyNoProgress(sim, leader, sim.now - stuck_since_), leader.id(),
                leader.causes.role);
}

void StallDetector::CheckClientProgress(Simulation& sim, const Server& leader, Micros limit) {
    if (sim.options.apply == DriveMode::kManual || StillStuck(leader)) return;
    for (const Request& request : sim.clients.requests()) {
        if (!request.waiting()) continue;
        if (request.once && !ReachesCluster(sim, request.server, leader)) continue;
        Micros since = request.asked_at;
        // A client's commands queue behind each other: any answer to it is progress.
        for (const Client& client : sim.clients.all()) {
            if (client.id == request.client && !request.once && !request.read)
                since = std::max(since, client.answered_at);
        }
        if (stalled_at_ >= since || !LastsTooLong(sim, since, limit)) continue;
        StallEvent stall = WhyNoProgress(sim, leader, sim.now - since);
        if (stall.cause == StallCause::kNotKnown && request.once && request.server != leader.id())
            stall.cause = StallCause::kNoRetry;
        return ReportStall(sim, stall, leader.id(), request.cause);
    }
}

bool StallDetector::Lag::Advance(const Progress& progress, Index gap) {
    if (progress.state != ProgressState::kSnapshot) {
        const bool closer = gap < least_gap;
        least_gap = std::min(least_gap, gap);
        return closer;
    }
    const Index sending = progress.sending->last_included_index();
    const bool another = std::exchange(snapshot, sending) != sending;
    if (another) snapshots += 1;
    const bool grew =
        std::exchange(stored, progress.sending->stored()) < progress.sending->stored();
    // The first snapshot can be outdated when it arrives; needing more than two is a loop.
    return (another || grew) && snapshots <= 2;
}

void StallDetector::CheckFollowerProgress(Simulation& sim, const Server& leader,
                                          const Server& follower, Micros limit) {
    Lag& lag = lags_[Number(follower.id()) - 1];
    const Progress* const progress = leader.node().leading()->Of(follower.id());
    const Index committed = leader.node().commit_index();
    const Index follower_index =
        std::min(follower.node().commit_index(), follower.node().saved_index());
    if (progress == nullptr || follower_index >= committed ||
        !ReachesCluster(sim, follower.id(), leader)) {
        lag = {};
        return;
    }
    const bool installing = progress->state == ProgressState::kSnapshot;
    if (lag.target == 0 || (follower_index >= lag.target && !installing)) {
        // A follower that stays this far behind is one stall, however many targets it passes.
        const bool continues = lag.reported && sim.now - lag.since >= limit;
        lag = {committed, sim.now, committed - follower_index};
        lag.reported = continues;
    }
    if (lag.Advance(*progress, committed - follower_index)) lag.since = sim.now;
    if (lag.reported) return;
    // Frequent samples tell a snapshot loop from snapshots that happen to coincide with samples.
    if (installing) next_check_at_ = std::min(next_check_at_, sim.now + limit / 16);
    const Micros since = std::max({lag.since, leader_since_, stalled_at_});
    if (!LastsTooLong(sim, since, limit)) return;
    lag.reported = true;
    StallEvent stall{Stall::kLagging, StallCause::kNotKnown, sim.now - since};
    if (!Connected(sim, follower.id(), leader.id())) {
        stall.cause = StallCause::kLeaderCut;
    } else if (follower.disk().outstanding() && HasSlowDisk(sim, follower)) {
        stall.cause = StallCause::kOwnDisk;
    } else if (lag.snapshots > 2) {
        stall.cause = StallCause::kSnapshots;
        stall.count = lag.snapshots;
    }
    ReportStall(sim, stall, follower.id(), 0);
}

void StallDetector::ReportStall(Simulation& sim, const StallEvent& stall,
                                std::optional<NodeId> server, EventId cause) {
    sim.Emit(server, cause, stall);
    if (stall.stall != Stall::kLagging) stalled_at_ = sim.now;
    if (stalls_.size() < kStallsMax) stalls_.push_back(stall);
}

}  // namespace raft::sim
