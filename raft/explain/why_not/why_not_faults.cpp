// Describes the faults of servers, links and disks that `why not` names as obstacles.

#include <utility>

#include "raft/explain/why_not/why_not_analysis.h"
#include "raft/sim/history/history.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/enum_names.h"

namespace raft::explain::why_not {

namespace {

constexpr RuleCitation kNeedsTiming{
    _("A round trip, including disk writes, must take much less time than the election timeout."),
    "§5.6", "§3.9"};

void CheckBandwidth(Analysis& why, NodeId from, NodeId to) {
    const Bandwidth bandwidth = why.sim.network.BandwidthOf(from, to, why.options);
    if (bandwidth == 0) return;
    Micros wait = 0;
    for (const Network::Slot slot : why.sim.network.Matching({{}, from, to})) {
        const InFlightMessage& in_flight = why.sim.network.at(slot);
        wait = std::max(wait, in_flight.transmission.high - in_flight.sent_at);
    }
    if (wait < why.options.node.election_timeout_min) return;
    why.AddObstacle({kSlow, from, to},
                    _("At {bandwidth}, a message from {a} to {b} needs {time} until it is "
                      "transmitted."),
                    {A(from), B(to), {"bandwidth", PrintBandwidth(bandwidth)}, Time("time", wait)});
}

// A link keeps its order, so one late message blocks it even after its latency is back to
// normal.
void CheckDelayedMessage(Analysis& why, NodeId from, NodeId to) {
    Micros last_arrival = 0;
    for (const Network::Slot slot : why.sim.network.Matching({{}, from, to})) {
        const InFlightMessage& message = why.sim.network.at(slot);
        if (!message.is_reordered)
            last_arrival = std::max(last_arrival, message.arrival_time().value_or(0));
    }
    const Micros time_until_arrival = last_arrival - why.cluster.now();
    if (time_until_arrival <= why.options.node.election_timeout_max) return;
    why.AddObstacle({kSlow, from, to},
                    _("A message from {a} to {b} will not arrive for another {time}."),
                    {A(from), B(to), Time("time", time_until_arrival)});
}

void CheckLinkQuality(Analysis& why, NodeId from, NodeId to, bool for_votes) {
    // Even a low loss rate soon loses three heartbeats in a row.
    if (const PartsPerMillion loss = why.sim.network.LossOf(from, to, why.options);
        loss >= (why.asks_for_stability ? kRatioOne / 50 : kHighLossRate)) {
        why.AddObstacle({kLossy, from, to}, _("The link {a} – {b} loses {share} of its messages."),
                        {A(from), B(to), {"share", PrintPercent(loss)}});
    }
    const Micros round_trip = 2 * why.sim.network.LatencyOf(from, to, why.options).high;
    const Micros write_time = WriteTime(why.sim, to) + (for_votes ? WriteTime(why.sim, from) : 0);
    const Range timeout = why.ElectionTimeouts();
    // A slow disk is an obstacle of its own (CheckDisk), and no fault of the link.
    const bool slow_disk = HasSlowDisk(why.sim, to) || (for_votes && HasSlowDisk(why.sim, from));
    if (round_trip + (slow_disk ? 0 : write_time) < timeout.low) return;
    why.AddObstacle(
        {kSlow, from, to},
        write_time == 0
            ? _("A round trip to {a} takes up to {way}; the election timeout is {timeout}.")
            : _("A round trip to {a} takes up to {way} on the network and {disks} for disk writes; "
                "the election timeout is {timeout}."),
        {A(to),
         Time("way", round_trip),
         Time("disks", write_time),
         {"timeout", PrintRange(timeout)}});
    if (for_votes) why.preconditions.back().citation = kNeedsTiming;
}

}  // namespace

FormatArg Time(std::string_view name, Micros duration) {
    return {name,
            PrintDuration(duration < kMillisecond ? duration : duration - duration % kMillisecond)};
}

// Returns how many of `voters` `node` needs, and which of them count. In a joint configuration,
// `voters` is the old or the new set.
static std::pair<std::size_t, std::vector<NodeId>> QuorumAmong(std::vector<NodeId> voters,
                                                               const Node& node, Need need) {
    const BugSet& bugs = node.options().bugs;
    const std::size_t count = voters.size();
    if (count > 0 && need == Need::kAcknowledgement) return {bugs.CommitQuorum(count), voters};
    if (count == 0 || need != Need::kVote) return {MajorityOf(count), voters};
    if (bugs.Has(Bug::kAskAMajority) && !node.configuration().joint() &&
        Contains(voters, node.id())) {
        while (voters.size() > MajorityOf(count))
            voters.erase(voters.end() - (voters.back() == node.id() ? 2 : 1));
    }
    if (bugs.Has(Bug::kNoSelfVote)) std::erase(voters, node.id());
    return {bugs.ElectionQuorum(count), voters};
}

FormatArg Quorum(const Analysis& why, NodeId server, Need need) {
    const Configuration& configuration = why.NodeOf(server).configuration();
    const auto describe = [&](const std::vector<NodeId>& voters) {
        const auto [size, counted] = QuorumAmong(voters, why.NodeOf(server), need);
        // If too few count, an obstacle names the rules that exclude the others.
        return FormatText(
            _("{n} of {voters}"),
            {{"n", size}, {"voters", PrintSet(counted.size() < size ? voters : counted)}});
    };
    if (!configuration.joint()) return {"majority", describe(configuration.voters)};
    return {"majority",
            FormatText(_("{old} and {new}"), {{"old", describe(configuration.outgoing_voters)},
                                              {"new", describe(configuration.voters)}})};
}

FormatArg Analysis::Since(EventId event) const {
    const auto indexed = history == nullptr || event == 0
                             ? std::nullopt
                             : history->FindIndexed(history->branch(), event);
    return {"since", indexed ? FormatText(_(" (since {time})"), {Time("time", indexed->at)})
                             : LocalizedText()};
}

bool Analysis::HasObstacle(const std::function<bool(Obstacle::Kind)>& test) const {
    return std::ranges::any_of(preconditions, [&](const Precondition& precondition) {
        return std::ranges::any_of(precondition.obstacles, [&](const Obstacle& obstacle) {
            return test == nullptr || test(obstacle.kind);
        });
    });
}

bool HasChangedQuorum(const Analysis& why, NodeId server, Need need) {
    const BugSet& bugs = why.NodeOf(server).options().bugs;
    if (need == Need::kVote) return bugs.ChangesElectionQuorum() || bugs.Has(Bug::kAskAMajority);
    return need == Need::kAcknowledgement && bugs.ChangesCommitQuorum();
}

bool HasQuorum(const Analysis& why, NodeId server, Need need,
               const std::function<bool(NodeId)>& test) {
    if (!HasChangedQuorum(why, server, need)) return MajoritySatisfies(why.sim, server, test);
    const auto suffice = [&](const std::vector<NodeId>& voters) {
        auto [size, counted] = QuorumAmong(voters, why.NodeOf(server), need);
        std::erase_if(counted, [&](NodeId id) { return !why.cluster.Has(id) || !test(id); });
        return counted.size() >= size;
    };
    const Configuration& configuration = why.NodeOf(server).configuration();
    return suffice(configuration.voters) &&
           (!configuration.joint() || suffice(configuration.outgoing_voters));
}

bool IsQuorum(const Analysis& why, NodeId server, Need need, const std::vector<NodeId>& voters) {
    return HasQuorum(why, server, need, [&](NodeId id) { return Contains(voters, id); });
}

void CheckChangedRules(Analysis& why, NodeId id, std::initializer_list<Bug> bugs) {
    for (const Bug bug : bugs) {
        if (!why.NodeOf(id).options().bugs.Has(bug)) continue;
        why.AddObstacle({kSetting, id}, _("The changed rule: {what}"),
                        {{"what", sim::SpecOf(bug).description}});
        // A rule that several servers have is named once, after the last of them.
        const Obstacle rule = why.obstacles().back();
        std::erase_if(why.obstacles(), [&](const Obstacle& one) {
            return one.text.english() == rule.text.english();
        });
        why.obstacles().push_back(rule);
        why.preconditions.back().citation = {};  // It describes correct Raft.
    }
}

std::vector<NodeId> VotersFor(const Analysis& why, NodeId server) {
    const Configuration& configuration = why.NodeOf(server).configuration();
    std::vector<NodeId> voters = configuration.Members();
    std::erase_if(voters,
                  [&](NodeId id) { return !configuration.IsVoter(id) || !why.cluster.Has(id); });
    return voters;
}

void CheckNextWrite(Analysis& why, NodeId id) {
    if (why.cluster.server(id).armed_crash_stage() == Stage::kPersist)
        why.AddObstacle({kScheduledCrash, id}, _("{a} will crash at its next disk write."),
                        {A(id)});
    const Disk& disk = why.cluster.server(id).disk();
    if (!disk.fails_next_write()) return;
    why.AddObstacle({kFailingDisk, id},
                    disk.condition() == DiskFault::kFull
                        ? _("{a}'s disk is full, so every write to it fails.")
                        : _("The next write to {a}'s disk will fail."),
                    {A(id)});
}

void CheckStopped(Analysis& why, NodeId id) {
    const Server& server = why.cluster.server(id);
    if (!server.up() && server.cannot_start()) {
        why.AddObstacle({kDown, id}, _("{a} cannot start, because its disk has lost synced data."),
                        {A(id)});
    } else if (!server.up()) {
        CheckNextWrite(why, id);  // A restart alone would not last.
        why.AddObstacle({kDown, id}, _("{a} is down{since}."),
                        {A(id), why.Since(server.cause_events.crash_or_pause)});
    } else if (server.paused()) {
        why.AddObstacle({kPaused, id}, _("{a} is paused{since}."),
                        {A(id), why.Since(server.cause_events.crash_or_pause)});
    }
    if (const auto stage = server.armed_crash_stage(); stage && stage != Stage::kPersist) {
        why.AddObstacle({kScheduledCrash, id},
                        _("{a} will crash when it next reaches the {stage} stage."),
                        {A(id), {"stage", NameOf(*stage)}});
    }
}

void RequireRunning(Analysis& why, NodeId id) {
    why.needed_servers.insert(id);
    why.AddPrecondition(_("{a} must be running."), {A(id)});
    CheckStopped(why, id);
    why.DropIfMet();
}

void CheckClock(Analysis& why, NodeId id, bool check_too_slow) {
    if (!IsRunning(why.sim, id) || why.options.clock_mode == DriveMode::kManual) return;
    const PartsPerMillion rate = why.cluster.server(id).clock().rate();
    if (check_too_slow ? 3 * rate > 2 * kRatioOne : 2 * rate < 3 * kRatioOne) return;
    why.AddObstacle({kSetting, id}, _("{a}'s clock runs at {rate} times normal speed."),
                    {A(id), {"rate", PrintRate(rate)}});
}

void CheckOwnTimeout(Analysis& why, NodeId id) {
    const Micros timeout = why.cluster.server(id).ElectionTimeoutMax();
    if (!HasShortTimeout(why.sim, id) || timeout >= why.options.node.election_timeout_min) return;
    why.AddObstacle({kSetting, id},
                    _("{a}'s own election timeout is at most {time}. Heartbeats are sent every "
                      "{interval}, and a message takes {way} to arrive."),
                    {A(id),
                     Time("time", timeout),
                     Time("interval", why.options.node.heartbeat_interval),
                     {"way", PrintRange(why.options.latency)}});
}

void CheckDisk(Analysis& why, NodeId id) {
    const Server& server = why.cluster.server(id);
    if (server.up()) CheckNextWrite(why, id);  // Otherwise `CheckStopped` names it.
    if (!HasSlowDisk(why.sim, id)) return;
    if (server.disk().condition() == DiskFault::kHung) {
        return why.AddObstacle({kSlowDisk, id},
                               _("{a}'s disk is hung, so no write to it completes."), {A(id)});
    }
    const Range timeout = why.ElectionTimeouts();
    const Disk& disk = server.disk();
    const bool is_in_slow_write =
        disk.fsync_in_progress() && disk.fsync_done_at() - disk.fsync_started_at() > timeout.high;
    why.AddObstacle(
        {kSlowDisk, id},
        is_in_slow_write
            ? _("{a} has waited {waited} for a disk write that takes {time}; the election "
                "timeout is {timeout}.")
            : _("A disk write on {a} takes up to {time}; the election timeout is {timeout}."),
        {A(id),
         Time("waited", why.cluster.now() - disk.fsync_started_at()),
         Time("time", is_in_slow_write ? disk.fsync_done_at() - disk.fsync_started_at()
                                       : WriteTime(why.sim, id)),
         {"timeout", PrintRange(timeout)}});
}

void CheckLink(Analysis& why, NodeId from, NodeId to, Need need) {
    if (from == to) return;
    CheckStopped(why, to);
    const bool cut_forward = why.sim.network.IsCut(from, to);
    const bool cut_backward = why.sim.network.IsCut(to, from);
    if (cut_forward || cut_backward) {
        const NodeId a = cut_forward ? from : to;
        const NodeId b = cut_forward ? to : from;
        why.AddObstacle({kCut, a, b},
                        cut_forward && cut_backward ? _("The link {a} – {b} is cut{since}.")
                                                    : _("The link from {a} to {b} is cut{since}."),
                        {A(a), B(b), why.Since(why.sim.network.CutEvent(a, b))});
    }
    if (AreMessagesHeld(why.sim, from, to, need))
        why.AddObstacle({kHeld, from, to}, _("Messages between {a} and {b} are held."),
                        {A(from), B(to)});
    const std::size_t old_obstacle_count = why.obstacles().size();
    CheckLinkQuality(why, from, to, need == Need::kVote);
    CheckBandwidth(why, from, to);
    CheckBandwidth(why, to, from);
    if (why.obstacles().size() > old_obstacle_count || why.options.allow_reordering) return;
    CheckDelayedMessage(why, from, to);
    CheckDelayedMessage(why, to, from);
}

void RequireOwnDisk(Analysis& why, NodeId leader, const RuleCitation& source) {
    if (!HasSlowDisk(why.sim, leader) || std::exchange(why.own_disk_reported, true)) return;
    why.AddPrecondition(_("{a} must finish writing to its own disk."), {A(leader)}, source);
    CheckDisk(why, leader);
}

}  // namespace raft::explain::why_not
