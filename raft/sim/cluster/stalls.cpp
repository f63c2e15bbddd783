// Standstills: no leader, one after the other, or one that gets nothing done.
//
// Nothing is added to the agenda for this: as long as nothing happens, nothing changes, so it is
// enough to look when time moves on past the first moment at which something can have stood still
// for too long.
//
// Rule: §3.9 (timing and availability), §3.4 (split votes), §3.6.2 (entries of earlier terms).

#include "raft/sim/cluster/stalls.h"

#include <algorithm>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

namespace {

constexpr std::size_t kStallsMax = 100;

bool Runs(const Server& server) {
    return server.up() && !server.paused();
}

// How far the voters of one set are from a majority.
struct Nearness {
    std::uint32_t running = 0;
    std::uint32_t reached = 0;  // The most that any running voter reaches, itself included.
    std::uint32_t needed = 0;
};

// ---- How long it may take, and why it took longer ----

// The latest configuration that any server knows: the one that an election has to win.
const Configuration& LatestMembers(const Simulation& sim) {
    const auto latest = std::max_element(sim.servers.begin(), sim.servers.end(),
                                         [](const Server& a, const Server& b) {
                                             return a.node().log().last() < b.node().log().last();
                                         });
    return latest->node().configuration();
}

// Whether the votes of those that it reaches, and that reach it, can make it the leader.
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

// How long the cluster may need to get over what was done to it.
Micros Patience(const Simulation& sim) {
    // Votes are split a few times in a row, and disks and messages can be slower than the timers.
    constexpr Micros kTimes = 5;
    const Configuration& members = LatestMembers(sim);
    std::optional<Micros> timeout;  // Of the first one that will win.
    Micros fsync = sim.options.fsync.high;
    for (const Server& server : sim.servers) {
        fsync = std::max(fsync, server.fsync().value_or(Range{}).high);
        if (!CanWin(sim, server, members)) continue;
        const Micros own = server.ElectionTimeoutMax();
        timeout = std::min(timeout.value_or(own), own);
    }
    Micros latency = sim.options.latency.high;
    for (const LinkSettings& link : sim.network.settings()) {
        latency = std::max(latency, link.latency.value_or(Range{}).high);
    }
    return std::max(kStallAfter, kTimes * std::max(timeout.value_or(0), latency + fsync));
}

StallEvent WhyNoLeader(const Simulation& sim) {
    StallEvent stall{Stall::kNoLeader};
    const Configuration& members = LatestMembers(sim);
    const auto nearness_in = [&](const std::vector<NodeId>& voters) {
        Nearness near;
        near.needed = static_cast<std::uint32_t>(MajorityOf(voters.size()));
        const auto runs = [&](NodeId id) { return sim.servers.Has(id) && Runs(sim.servers[id]); };
        for (const NodeId id : voters) {
            if (!runs(id)) continue;
            near.running += 1;
            const auto reached = std::count_if(voters.begin(), voters.end(), [&](NodeId other) {
                if (other == id) return true;
                return runs(other) && !sim.network.IsCut(id, other) &&
                       !sim.network.IsCut(other, id);
            });
            near.reached = std::max(near.reached, static_cast<std::uint32_t>(reached));
        }
        return near;
    };
    // The half of a joint configuration that is worse off decides.
    Nearness near = nearness_in(members.voters);
    if (members.joint()) {
        const Nearness outgoing = nearness_in(members.outgoing);
        if (near.reached >= near.needed && outgoing.reached < outgoing.needed) near = outgoing;
    }
    stall.needed = near.needed;
    if (near.running < near.needed) {
        stall.cause = StallCause::kTooFewRunning;
        stall.count = near.running;
    } else if (near.reached < near.needed) {
        stall.cause = StallCause::kCutOff;
        stall.count = near.reached;
    } else if (sim.stalls.elections() > 1) {
        stall.cause = StallCause::kSplitVotes;
        stall.count = sim.stalls.elections();
    }
    return stall;
}

StallEvent WhyAlone(const Simulation& sim, const Server& leader) {
    StallEvent stall = WhyNoLeader(sim);
    stall.stall = Stall::kAlone;
    const bool none_can_lead =
        stall.cause == StallCause::kTooFewRunning || stall.cause == StallCause::kCutOff;
    if (none_can_lead) return stall;
    stall.cause = StallCause::kUnheard;
    const Node& node = leader.node();
    const Micros long_ago = node.HeardMajorityAt();
    const Configuration& members = node.configuration();
    for (const std::vector<NodeId>* const voters : {&members.voters, &members.outgoing}) {
        const auto heard = std::count_if(voters->begin(), voters->end(), [&](NodeId id) {
            const Progress* const progress = node.leading()->Of(id);
            return id == leader.id() || (progress != nullptr && progress->heard_at > long_ago);
        });
        stall.count = static_cast<std::uint32_t>(heard);
        stall.needed = static_cast<std::uint32_t>(MajorityOf(voters->size()));
        if (stall.count < stall.needed) break;  // The half that it lacks.
    }
    return stall;
}

}  // namespace

// ---- What happens ----

void StallWatch::WatchRole(Simulation& sim, const Server& server, const RoleChanged& change,
                           EventId id) {
    if (change.from == Role::kLeader) led_until_ = sim.now;
    if (held_back_ == server.id()) held_back_.reset();
    const bool stands = change.to == Role::kCandidate || change.to == Role::kPreCandidate;
    if (stands) {
        const bool asked =
            change.reason == RoleReason::kToldToCampaign || change.reason == RoleReason::kTransfer;
        if (asked) elected_ = 0;
        // Without a vote the term does not rise: every pre-candidacy counts by itself.
        if (change.to == Role::kPreCandidate || change.term > last_candidacy_) {
            elections_ += 1;
        }
        last_candidacy_ = std::max(last_candidacy_, change.term);
    }
    if (change.to != Role::kLeader) return;
    elections_ = 0;
    said_no_leader_ = false;

    // The place of the oldest of the last few is the one for this one.
    Micros& oldest = elected_at_[elected_ % kLeadersInARow];
    const Micros previous = elected_at_[(elected_ + kLeadersInARow - 1) % kLeadersInARow];
    if (said_change_ && (elected_ == 0 || sim.now - previous >= Patience(sim)))
        said_change_ = false;
    oldest = sim.now;
    elected_ += 1;
    if (elected_ < kLeadersInARow) return;
    const Micros first = elected_at_[elected_ % kLeadersInARow];
    if (said_change_ || sim.now - first > 2 * Patience(sim)) return;
    said_change_ = true;
    const bool removed = !server.node().configuration().IsVoter(server.id());
    const StallCause cause = removed ? StallCause::kLeftEarly : StallCause::kDeposed;
    SayStall(sim,
             {Stall::kLeadersChange, cause, sim.now - first,
              static_cast<std::uint32_t>(kLeadersInARow - 1)},
             std::nullopt, id);
}

void StallWatch::WatchFault(const Simulation& sim, const Server& server) {
    if (!Runs(server) || server.node().role() != Role::kLeader) return;
    led_until_ = sim.now;
    elected_ = 0;
}

void StallWatch::WatchCrash(const Simulation& sim, const Server& server) {
    WatchFault(sim, server);
    if (held_back_ == server.id()) held_back_.reset();
}

void StallWatch::WatchHeldBack(const Simulation& sim, const Server& server, Index index) {
    if (server.node().log().last().term == server.node().current_term()) return;
    const bool known = held_back_ == server.id();
    if (known && server.node().commit_index() < held_index_) return;
    held_back_ = server.id();
    held_index_ = index;
    held_since_ = sim.now;
    said_held_ = false;
}

// ---- What does not ----

void StallWatch::LookForStalls(Simulation& sim, Micros until) {
    while (look_at_ <= until) {
        sim.SetNow(look_at_);  // Nothing has happened since, and nothing has changed.
        look_at_ += kStallAfter;
        // What waits for a person's hand may wait.
        const bool by_hand = sim.options.clock == Drive::kManual ||
                             sim.options.delivery == Drive::kManual ||
                             sim.options.persist == Drive::kManual;
        if (by_hand) left_alone_at_ = sim.now;
        const Micros patience = Patience(sim);
        LookForNoLeader(sim, patience);
        LookForHeldBack(sim);
        LookForAlone(sim, patience);
    }
}

bool StallWatch::LastsTooLong(const Simulation& sim, Micros since, Micros patience) {
    const Micros due = std::max(since, left_alone_at_) + patience;
    if (due > sim.now) look_at_ = std::min(look_at_, due);
    return due <= sim.now;
}

bool StallWatch::IsLongAgo(const Simulation& sim, Micros since) const {
    const Micros lasted = sim.now - std::max(since, left_alone_at_);
    return lasted >= kStallAfter && lasted >= Patience(sim);
}

bool StallWatch::LeadersStillChange(const Simulation& sim) const {
    return said_change_ && elected_ > 0 &&
           sim.now - elected_at_[(elected_ - 1) % kLeadersInARow] < Patience(sim);
}

bool StallWatch::StillHeldBack(const Server& leader) const {
    return said_held_ && held_back_ == leader.id() && leader.node().commit_index() < held_index_;
}

void StallWatch::LookForNoLeader(Simulation& sim, Micros patience) {
    const bool led = std::any_of(sim.servers.begin(), sim.servers.end(), [](const Server& server) {
        return Runs(server) && server.node().role() == Role::kLeader;
    });
    if (led) led_until_ = sim.now;
    if (led || said_no_leader_ || !LastsTooLong(sim, led_until_, patience)) return;
    said_no_leader_ = true;
    StallEvent stall = WhyNoLeader(sim);
    stall.lasted = sim.now - led_until_;
    SayStall(sim, stall, std::nullopt, 0);
}

void StallWatch::LookForHeldBack(Simulation& sim) {
    if (!held_back_.has_value() || said_held_) return;
    const Server& leader = sim.servers[*held_back_];
    const Index committed = leader.node().commit_index();
    if (committed >= held_index_) {
        held_back_.reset();
    } else if (!Runs(leader)) {
        held_since_ = sim.now;  // A process that stands still is no fault of the rule.
    } else if (LastsTooLong(sim, held_since_, kStallAfter)) {
        said_held_ = true;
        SayStall(sim,
                 {Stall::kNoCommit, StallCause::kNoOwnEntry, sim.now - held_since_,
                  static_cast<std::uint32_t>(held_index_ - committed)},
                 leader.id(), leader.causes.role);
    }
}

void StallWatch::LookForAlone(Simulation& sim, Micros patience) {
    const Server* leader = nullptr;  // Of several, who heard a majority last.
    Micros heard = 0;
    bool changes = false;  // Members wait for their change.
    for (const Server& one : sim.servers) {
        if (!Runs(one) || one.node().leading() == nullptr) continue;
        changes = changes || one.node().configuration_index() > one.node().commit_index();
        const Micros at = one.HeardMajorityAt(sim.now);
        if (leader != nullptr && at <= heard) continue;
        leader = &one;
        heard = at;
    }
    // One silence is one standstill.
    if (leader == nullptr || heard <= said_alone_at_) return;
    const auto first = std::find_if(sim.clients.requests().begin(), sim.clients.requests().end(),
                                    [](const Request& request) { return request.waiting(); });
    if (first == sim.clients.requests().end() && !changes) return;
    const Micros asked = changes ? left_alone_at_ : first->asked_at;
    const Micros since = std::max(heard, asked);
    if (!LastsTooLong(sim, since, patience)) return;
    said_alone_at_ = sim.now;
    StallEvent stall = WhyAlone(sim, *leader);
    stall.lasted = sim.now - since;
    SayStall(sim, stall, leader->id(), leader->causes.role);
}

void StallWatch::SayStall(Simulation& sim, const StallEvent& stall, std::optional<NodeId> server,
                          EventId cause) {
    sim.Note(server, cause, stall);
    if (stalls_.size() < kStallsMax) stalls_.push_back(stall);
}

}  // namespace raft::sim
