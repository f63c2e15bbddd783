// Tests that every cause that a stall or a milestone states, and every situation, is true in
// random runs.
//
// As for `why not`, a cause is read from its English sentence, and checked by experiments on copies
// of the cluster that share no code with raft/sim/monitors/diagnosis.h.
#include <doctest/doctest.h>

#include <cstdlib>

#include "raft/base/text.h"
#include "raft/explain/captions/state_caption.h"
#include "raft/explain/events/translator.h"
#include "raft/explain/facts/fact_log.h"
#include "tests/raft/explain/random_runs.h"
#include "tests/raft/explain/why_not/why_not_claims.h"
#include "tests/seeds.h"

namespace raft::explain::stated_causes_test {

namespace {

using namespace why_not_test;  // NOLINT(google-build-using-namespace)

enum class Fault : std::uint8_t {
    kStopped,
    kCut,
    kLog,
    kDisk,
    kHeld,
    kCongested,
    kSlow,
    kLossy,
    kRepair
};

bool HasSlowWrites(const Cluster& cluster, NodeId id) {
    const Disk& disk = cluster.server(id).disk();
    const Micros timeout = cluster.options().node.election_timeout_max;
    return disk.condition() == DiskFault::kHung || TimeOfWrite(cluster, id) > timeout ||
           (disk.fsync_in_progress() && disk.fsync_done_at() - disk.fsync_started_at() > timeout);
}

bool HoldsAny(const Cluster& cluster, NodeId from, NodeId to,
              std::initializer_list<MessageBody> bodies) {
    Network network = cluster.network();
    return std::ranges::any_of(bodies, [&](const MessageBody& body) {
        return network.at(network.Send({from, to, 0, body}, cluster.now(), cluster.options())).held;
    });
}

bool HasLateMessage(const Cluster& cluster, NodeId from, NodeId to) {
    return std::ranges::any_of(cluster.network().InFlight(), [&](const InFlightMessage* one) {
        return one->message.from == from && one->message.to == to &&
               (one->is_delayed || one->bandwidth != 0) &&
               one->due_at - one->sent_at >= cluster.options().node.election_timeout_min;
    });
}

// Whether `leader` has to back up, overwrite or send a snapshot before `id` has its log.
bool NeedsRepair(const Cluster& cluster, NodeId leader, NodeId id) {
    const Node& node = cluster.server(leader).node();
    const Progress& progress = *node.leading()->ProgressOf(id);
    const Log& log = cluster.server(id).node().log();
    const auto previous_term = node.log().TermAt(progress.next_index - 1);
    return progress.snapshot_sender || !previous_term || !node.log().Matches(log.last()) ||
           !log.Matches({*previous_term, progress.next_index - 1});
}

// One stated cause, with the cluster as it was then.
struct Statement {
    const Cluster& cluster;
    std::span<const Event> past;  // The events before it.
    std::optional<Stall> stall;   // nullopt for a milestone.
    NodeId server;                // Of its event.
    bool concerns_entry = true;   // And not a request that waits, or an election.
    Micros since = 0;             // When the stall began.
    Index last_index = 0;         // The last entry of a milestone, or 0.
    std::map<std::string, std::string> values{};

    [[nodiscard]] const Node& NodeOf(NodeId id) const { return cluster.server(id).node(); }
    [[nodiscard]] bool is_election() const { return stall == Stall::kNoLeader; }

    // The servers that are said to lack something: the leader, or everyone who may be elected.
    [[nodiscard]] Ids Subjects() const {
        if (!is_election() && stall != Stall::kLagging) return {server};
        return Where(cluster, [&](NodeId id) {
            return Runs(cluster, id) &&
                   (is_election()
                        ? NodeOf(id).election_timer_runs()
                        : NodeOf(id).leading() && NodeOf(id).leading()->ProgressOf(server));
        });
    }

    [[nodiscard]] bool HasLinkFault(Fault fault, NodeId from, NodeId to) const {
        if (fault == Fault::kCongested)
            return HasLateMessage(cluster, from, to) || HasLateMessage(cluster, to, from);
        if (fault == Fault::kHeld && is_election()) {
            return HoldsAny(cluster, from, to, {RequestVote{}, RequestVote{.is_pre_vote = true}}) ||
                   HoldsAny(cluster, to, from,
                            {RequestVoteReply{}, RequestVoteReply{.is_pre_vote = true}});
        }
        if (fault == Fault::kHeld) {
            return HoldsAny(cluster, from, to, {AppendEntries{}, InstallSnapshot{}}) ||
                   HoldsAny(cluster, to, from, {AppendEntriesReply{}, InstallSnapshotReply{}});
        }
        Micros round_trip = 0;
        bool is_lossy = false;
        for (const auto& link :
             {SampleLink(cluster, from, to, 200), SampleLink(cluster, to, from, 200)}) {
            round_trip += link[0].due_at - link[0].sent_at;
            is_lossy |= std::ranges::count_if(link, &InFlightMessage::will_be_lost) > 25;
        }
        if (fault == Fault::kLossy) return is_lossy;
        if (is_election()) round_trip += TimeOfWrite(cluster, from) + TimeOfWrite(cluster, to);
        return is_election() ? TimesOutWithin(cluster, from, round_trip)
                             : round_trip > cluster.options().node.election_timeout_max;
    }

    [[nodiscard]] bool Has(Fault fault, NodeId from, NodeId to) const {
        if (fault == Fault::kStopped) return !Runs(cluster, to);
        if (fault == Fault::kCut)
            return !LinkDelivers(cluster, from, to) || !LinkDelivers(cluster, to, from);
        if (fault == Fault::kDisk) {
            const bool waits_for_own =
                is_election() || cluster.options().node.leader_disk_mode != LeaderDisk::kParallel;
            return HasSlowWrites(cluster, to) || (waits_for_own && HasSlowWrites(cluster, from));
        }
        if (from == to) return false;
        if (fault == Fault::kLog)
            return is_election() && !Contains(HoldElection(cluster, from, {to}, true).votes, to);
        if (fault == Fault::kRepair) return !is_election() && NeedsRepair(cluster, from, to);
        return HasLinkFault(fault, from, to);
    }

    // Whether `from` gets what it needs from the servers without the faults up to `last`.
    [[nodiscard]] bool CopesWith(Fault last, NodeId from) const {
        const Node& node = NodeOf(from);
        const bool needs_entry =
            concerns_entry &&
            (!stall || stall == Stall::kNoProgress || stall == Stall::kNoCommit) &&
            node.commit_index() < node.log().last_index();
        const Ids available = Where(cluster, [&](NodeId id) {
            if (stall == Stall::kLagging ? id != server : !node.configuration().IsVoter(id))
                return false;
            if (needs_entry) {
                const Index index =
                    id == from ? node.saved_index() : node.leading()->ProgressOf(id)->match_index;
                if (index > node.commit_index() && node.log().TermAt(index) == node.current_term())
                    return true;
            }
            for (int fault = 0; fault <= static_cast<int>(last); ++fault) {
                if (Has(static_cast<Fault>(fault), from, id)) return false;
            }
            return true;
        });
        return stall == Stall::kLagging ? !available.empty()
                                        : IsQuorum(node.configuration(), available);
    }

    // Whether `{count}` of the `{voters}` of `id` pass `test`, and that is less than `{needed}`.
    [[nodiscard]] bool Counts(NodeId id, const std::function<bool(NodeId)>& test) const {
        const Configuration& members = NodeOf(id).configuration();
        const bool is_changing = members.joint() || !members.IsVoter(id);
        if (is_changing == (values.at("voters") == "the voters")) return false;
        const Ids& voters =
            values.at("voters") == "the old voters" ? members.outgoing_voters : members.voters;
        const auto count = std::ranges::count_if(voters, test);
        const auto needed = std::ssize(voters) / 2 + 1;
        const auto says = [&](const char* name, std::ptrdiff_t value, std::ptrdiff_t absent) {
            return value == (values.contains(name) ? std::stoi(values.at(name)) : absent);
        };
        return !voters.empty() && count < needed && says("count", count, 0) &&
               says("needed", needed, needed);
    }

    // The role changes so far, oldest first.
    [[nodiscard]] std::vector<std::pair<NodeId, RoleChanged>> RoleChanges() const {
        std::vector<std::pair<NodeId, RoleChanged>> changes;
        for (const Event& event : past) {
            if (const auto* const change =
                    std::get_if<RoleChanged>(std::get_if<raft::NodeEvent>(&event.body)))
                changes.emplace_back(*event.server, *change);
        }
        return changes;
    }
};

// Whether everyone concerned fails, and for someone `kFault` is a part of the reason.
template <Fault kFault>
bool Blocks(const Statement& s) {
    const Ids subjects = s.Subjects();
    const auto copes = [&](NodeId id) { return s.CopesWith(kFault, id); };
    const auto is_affected = [&](NodeId id) {
        return !copes(id) &&
               !Where(s.cluster, [&](NodeId other) {
                    const bool matters = s.stall == Stall::kLagging
                                             ? other == s.server
                                             : s.NodeOf(id).configuration().IsVoter(other);
                    return matters && Runs(s.cluster, other) && s.Has(kFault, id, other);
                }).empty();
    };
    return (!s.is_election() || std::ranges::none_of(subjects, copes)) &&
           std::ranges::any_of(subjects, is_affected);
}

bool TooFewRun(const Statement& s) {
    const auto runs = [&](NodeId id) { return Runs(s.cluster, id); };
    return std::ranges::none_of(s.Subjects(),
                                [&](NodeId id) { return s.CopesWith(Fault::kStopped, id); }) &&
           !Where(s.cluster, [&](NodeId id) {
                return (s.is_election() || id == s.server) && s.Counts(id, runs);
            }).empty();
}

bool TooFewAreConnected(const Statement& s) {
    const Ids neighbors = Neighbors(s.cluster, s.server);
    return Blocks<Fault::kCut>(s) &&
           s.Counts(s.server, [&](NodeId id) { return Contains(neighbors, id); });
}

// A cause may be unknown, but not if stopped servers and cut links explain everything.
bool HasNoPlainCause(const Statement& s) {
    if (s.stall == Stall::kLeaderChurn) return true;
    if (s.stall == Stall::kNoProgress &&
        s.NodeOf(s.server).commit_index() == s.NodeOf(s.server).log().last_index())
        return true;
    return s.Subjects().empty() || std::ranges::any_of(s.Subjects(), [&](NodeId id) {
               return s.CopesWith(Fault::kCut, id);
           });
}

template <RoleReason kReason>
bool LastSteppedDown(const Statement& s) {
    std::optional<RoleReason> reason;
    for (const auto& [id, change] : s.RoleChanges()) {
        if (change.from == Role::kLeader) reason = change.reason;
    }
    return reason == kReason;
}

bool VotesWereSplit(const Statement& s) {
    std::map<Term, std::set<NodeId>> candidates;
    for (const auto& [id, change] : s.RoleChanges()) {
        if (change.to == Role::kCandidate) candidates[change.term].insert(id);
        if (change.to == Role::kLeader) candidates.clear();
    }
    int in_a_row = 0;
    for (const auto& [term, ids] : candidates) {
        in_a_row = ids.size() > 1 ? in_a_row + 1 : 0;
        if (in_a_row == std::stoi(s.values.at("count"))) return HasNoPlainCause(s);
    }
    return false;
}

bool SomeWaitingRequest(const Statement& s, const std::function<bool(const Request&)>& test) {
    return std::ranges::any_of(s.cluster.requests(),
                               [&](const Request& one) { return one.waiting() && test(one); });
}

bool ClientIsHeldUp(const Statement& s) {
    return SomeWaitingRequest(s, [&](const Request& request) {
        const Network& network = s.cluster.network();
        const NodeId server = request.is_single_attempt ? request.last_contacted_server : s.server;
        return std::ranges::any_of(HopsBetween(request.client, server),
                                   [&](const ClientHop& hop) {
                                       return network.CutEvent(hop) || network.IsHeld(hop);
                                   }) ||
               std::ranges::any_of(s.cluster.simulation().clients.message_slots(),
                                   [&](const ClientMessage& one) {
                                       return one.id != 0 && one.content.request_id == request.id;
                                   });
    });
}

struct CauseKind {
    const char* pattern;
    bool (*holds)(const Statement& s);
};

constexpr CauseKind kCauseKinds[] = {
    {"none of {voters} was running", TooFewRun},
    {"only {count} of {voters} was running, and a majority is {needed}",
     [](const Statement& s) { return s.values.at("count") == "1" && TooFewRun(s); }},
    {"only {count} of {voters} were running, and a majority is {needed}",
     [](const Statement& s) { return std::stoi(s.values.at("count")) > 1 && TooFewRun(s); }},
    {"it was connected to only {count} of {voters}, itself included, and a majority is {needed}",
     TooFewAreConnected},
    {"it could count on only {count} of {voters}, and a majority is {needed}", TooFewAreConnected},
    {"no voter was connected to a majority", Blocks<Fault::kCut>},
    {"its link to the leader was cut", Blocks<Fault::kCut>},
    {"no voter was connected to a majority that would accept its log", Blocks<Fault::kLog>},
    {"the leader was waiting for its own disk before sending entries",
     [](const Statement& s) {
         return s.cluster.options().node.leader_disk_mode != LeaderDisk::kParallel &&
                std::ranges::any_of(s.Subjects(), [&](NodeId id) {
                    return HasSlowWrites(s.cluster, id) &&
                           s.cluster.server(id).disk().has_pending_writes();
                });
     }},
    {"every available majority included a disk whose writes can take longer than an election "
     "timeout",
     Blocks<Fault::kDisk>},
    {"a write to its disk can take longer than an election timeout",
     [](const Statement& s) {
         return HasSlowWrites(s.cluster, s.server) &&
                s.cluster.server(s.server).disk().has_pending_writes();
     }},
    {"the leader's disk was full",
     [](const Statement& s) {
         return s.cluster.server(s.server).disk().condition() == DiskFault::kFull;
     }},
    {"necessary messages were being held", Blocks<Fault::kHeld>},
    {"a link's bandwidth or a delayed message held up messages for an election timeout or more",
     [](const Statement& s) {
         if (s.stall != Stall::kLeaderChurn) return Blocks<Fault::kCongested>(s);
         return std::ranges::any_of(s.cluster.network().InFlight(), [&](const auto* one) {
             return HasLateMessage(s.cluster, one->message.from, one->message.to);
         });
     }},
    {"a necessary round trip, including any disk writes, took longer than the election timeout",
     Blocks<Fault::kSlow>},
    {"a necessary link had a loss rate of 25% or more", Blocks<Fault::kLossy>},
    {"every available majority included a follower that first needed log repair or a snapshot",
     Blocks<Fault::kRepair>},
    {"a server's election timeout was so short that it could elapse before a heartbeat or a vote "
     "arrived",
     [](const Statement& s) {
         const ClusterOptions& options = s.cluster.options();
         const Micros limit = options.node.heartbeat_interval + 2 * options.latency.high;
         return !Where(s.cluster, [&](NodeId id) {
                     return TimesOutWithin(s.cluster, id, limit);
                 }).empty();
     }},
    {"{count} elections in a row had several candidates and no winner", VotesWereSplit},
    {"the last leader to step down had seen a higher term",
     LastSteppedDown<RoleReason::kHigherTerm>},
    {"the last leader to step down had not heard from a majority in time (CheckQuorum)",
     LastSteppedDown<RoleReason::kNoQuorum>},
    {"the last leader stepped down immediately because it was being removed",
     LastSteppedDown<RoleReason::kLeftEarly>},
    {"the last leader stepped down because CheckQuorum did not count the leader itself",
     LastSteppedDown<RoleReason::kUncountedSelf>},
    {"it had no entry from its current term",
     [](const Statement& s) {
         return s.NodeOf(s.server).log().last().term < s.NodeOf(s.server).current_term();
     }},
    {"a majority had it, but it was from an earlier term",
     [](const Statement& s) {
         const Node& leader = s.NodeOf(s.server);
         // A sole voter can go on to commit and compact the entry within the same step.
         const Index index = s.last_index != 0 ? s.last_index : leader.commit_index() + 1;
         const Log& committed = s.cluster.simulation().safety_monitor.committed_log();
         const auto term =
             (index < leader.log().base().index ? committed : leader.log()).TermAt(index);
         return term && term < leader.current_term() &&
                IsQuorum(leader.configuration(), Where(s.cluster, [&](NodeId id) {
                             const Log& log = s.NodeOf(id).log();
                             return log.TermAt(index) == term || index < log.base().index;
                         }));
     }},
    {"it needed at least {count} snapshots in a row",
     [](const Statement& s) {
         std::set<Index> sent;
         for (const Event& event : s.past) {
             const auto* const one = std::get_if<MessageEvent>(&event.body);
             if (one == nullptr || one->message.to != s.server) continue;
             if (const auto* const chunk = std::get_if<InstallSnapshot>(&one->message.body))
                 sent.insert(chunk->last_included.index);
         }
         return sent.size() >= std::stoul(s.values.at("count"));
     }},
    {"the client's requests or the replies to them were cut off, held or delayed", ClientIsHeldUp},
    {"the client's request or the reply to it was lost, and the client does not retry",
     [](const Statement& s) {
         return SomeWaitingRequest(
             s, [](const Request& one) { return one.is_single_attempt && one.lost_on; });
     }},
    {"the client sent its request to another server and does not retry",
     [](const Statement& s) {
         return SomeWaitingRequest(s, [&](const Request& one) {
             return one.is_single_attempt && one.last_contacted_server != s.server;
         });
     }},
    {"the cause is unknown", HasNoPlainCause},
};

// ---- What blocks a cluster with changed rules ----

NodeId Named(const Statement& s, const char* name) {
    return static_cast<NodeId>(std::stoul(s.values.at(name).substr(1)));
}

std::uint64_t Stated(const Statement& s, const char* name) {
    return std::stoull(s.values.at(name));
}

bool Lists(const Statement& s, const std::function<bool(NodeId)>& test) {
    return s.values.at("servers") == ListOfServers(Where(s.cluster, test)).english();
}

bool ListsDownServers(const Statement& s) {
    return Lists(s, [&](NodeId id) { return !s.cluster.server(id).up(); });
}

// Whether a copy of the server does nothing, however long it hears from nobody.
bool NeverTimesOut(const Statement& s, NodeId id) {
    Node copy = s.NodeOf(id);
    Ready ready;
    copy.TakeReady(ready);
    for (int i = 0; i < 3; ++i) copy.Tick(1000 * kSecond);
    ready = {};
    copy.TakeReady(ready);
    return ready.events.empty();
}

// Whether `{value}` of `ids` are in a half of the configuration of `server`, which needs more:
// `{needed}`. `unanimity` is the only change of that quorum in these runs.
bool FallsShort(const Statement& s, NodeId server, const std::set<NodeId>& ids, Bug unanimity) {
    const Node& node = s.NodeOf(server);
    const auto is_stated = [&](const Ids& voters) {
        std::size_t count = 0;
        for (const NodeId id : voters) count += ids.count(id);
        const std::size_t needed =
            node.options().bugs.Has(unanimity) ? voters.size() : voters.size() / 2 + 1;
        return count == Stated(s, "value") && needed == Stated(s, "needed") && count < needed;
    };
    return is_stated(node.configuration().voters) ||
           is_stated(node.configuration().outgoing_voters);
}

struct Tally {
    NodeId candidate;
    bool is_pre_vote;
    std::set<NodeId> voters;
};

// Recounts the votes of the running servers. Returns each tally that one had during the stall.
std::vector<Tally> TalliesOf(const Statement& s) {
    std::vector<Tally> tallies;
    std::map<NodeId, std::set<NodeId>> voters;
    for (const Event& event : s.past) {
        if (NodeEventAs<RoleChanged>(event) != nullptr) voters.erase(*event.server);
        const auto* const vote = NodeEventAs<VoteCounted>(event);
        if (vote == nullptr || vote->verdict != CountVerdict::kCounted) continue;
        if (vote->granted) voters[*event.server].insert(vote->voter);
        if (event.at >= s.since && Runs(s.cluster, *event.server))
            tallies.push_back({*event.server, vote->is_pre_vote, voters[*event.server]});
    }
    return tallies;
}

bool IsBestTally(const Statement& s) {
    const std::vector<Tally> tallies = TalliesOf(s);
    // In a joint configuration, a vote counts in each half that has the voter.
    const auto rank = [&](const Tally& tally) {
        const Configuration& members = s.NodeOf(tally.candidate).configuration();
        std::size_t count = 0;
        for (const NodeId id : members.voters) count += tally.voters.count(id);
        for (const NodeId id : members.outgoing_voters) count += tally.voters.count(id);
        return std::pair(!tally.is_pre_vote, count);
    };
    return std::ranges::any_of(tallies, [&](const Tally& tally) {
        return tally.candidate == Named(s, "a") &&
               FallsShort(s, tally.candidate, tally.voters, Bug::kElectUnanimously) &&
               rank(tally) == rank(*std::ranges::max_element(tallies, {}, rank));
    });
}

bool ListsUnaskedVoters(const Statement& s) {
    const NodeId candidate = Named(s, "a");
    std::set<NodeId> asked{candidate};
    for (const Event& event : s.past) {
        const auto* const one = std::get_if<MessageEvent>(&event.body);
        if (one != nullptr && one->message.from == candidate &&
            std::holds_alternative<RequestVote>(one->message.body))
            asked.insert(one->message.to);
    }
    return Lists(s, [&](NodeId id) {
        return Runs(s.cluster, id) && s.NodeOf(candidate).configuration().IsVoter(id) &&
               !asked.contains(id);
    });
}

const Node& StalledLeader(const Statement& s) {
    return s.NodeOf(
        std::ranges::max(s.Subjects(), {}, [&](NodeId id) { return s.NodeOf(id).current_term(); }));
}

// Whether `{a}` has the leader's entry at `index`, in its log or its snapshot.
bool HasLeadersEntry(const Statement& s, Index index) {
    const Node& node = s.NodeOf(Named(s, "a"));
    const auto term = StalledLeader(s).log().TermAt(index);
    return index <= node.commit_index() || (term && term == node.log().TermAt(index));
}

// The servers that have told the leader, in its term, that they store the entry `{index}`.
std::set<NodeId> ReplicasOf(const Statement& s) {
    const Node& leader = StalledLeader(s);
    std::set<NodeId> ids;
    if (s.cluster.server(leader.id()).disk().durable().log.last_index() >= Stated(s, "index"))
        ids.insert(leader.id());
    for (const Event& event : s.past) {
        const auto* const one = std::get_if<MessageEvent>(&event.body);
        if (one == nullptr || one->fate != MessageFate::kDelivered ||
            one->message.term != leader.current_term())
            continue;
        const auto* const reply = std::get_if<AppendEntriesReply>(&one->message.body);
        if (reply != nullptr && reply->success && reply->match_index >= Stated(s, "index"))
            ids.insert(one->message.from);
    }
    return ids;
}

constexpr CauseKind kObstacleKinds[] = {
    {"{servers} was down", ListsDownServers},
    {"{servers} were down", ListsDownServers},
    {"no election timer was running on {servers}",
     [](const Statement& s) {
         return Lists(s, [&](NodeId id) { return Runs(s.cluster, id) && NeverTimesOut(s, id); });
     }},
    {"no running server counted a vote", [](const Statement& s) { return TalliesOf(s).empty(); }},
    {"no candidate did better than {a}, which counted only {value} of {needed} required votes",
     IsBestTally},
    {"{a} did not ask {servers}", ListsUnaskedVoters},
    {"{a} lacked the leader's entry {index}, and nextIndex[{a}] was still {value}",
     [](const Statement& s) {
         const Index index = Stated(s, "index");
         return index <= StalledLeader(s).log().last_index() && !HasLeadersEntry(s, index) &&
                StalledLeader(s).leading()->ProgressOf(Named(s, "a"))->next_index ==
                    Stated(s, "value");
     }},
    {"{a} had the leader's entry {index}, but matchIndex[{a}] was still {value}",
     [](const Statement& s) {
         return HasLeadersEntry(s, Stated(s, "index")) && !ReplicasOf(s).contains(Named(s, "a")) &&
                StalledLeader(s).leading()->ProgressOf(Named(s, "a"))->match_index ==
                    Stated(s, "value");
     }},
    {"{a} had all committed entries, but its commitIndex was still {value}",
     [](const Statement& s) {
         const Index committed = StalledLeader(s).commit_index();
         return HasLeadersEntry(s, committed) && Stated(s, "value") < committed &&
                s.NodeOf(Named(s, "a")).commit_index() == Stated(s, "value");
     }},
    {"entry {index} had only {value} of {needed} required replicas",
     [](const Statement& s) {
         return FallsShort(s, s.server, ReplicasOf(s), Bug::kCommitUnanimously);
     }},
    {"entry {index} had enough replicas, but commitIndex stopped before entry {value}, which was "
     "from an earlier term",
     [](const Statement& s) {
         const Node& leader = StalledLeader(s);
         const std::set<NodeId> ids = ReplicasOf(s);
         return IsQuorum(leader.configuration(), Ids(ids.begin(), ids.end())) &&
                leader.commit_index() + 1 == Stated(s, "value") &&
                leader.log().At(Stated(s, "value")).term < leader.current_term();
     }},
};

// Checks the causes of a run, and counts them by pattern.
struct Auditor {
    std::map<std::string, int> counts{};

    void Check(const Statement& statement, const std::string& sentence) {
        const std::size_t colon = sentence.rfind(": ");
        if (colon == std::string::npos) return;  // It states no cause.
        // Nor does a colon in the name of a configuration, such as "(voters: S1 to S4)".
        if (sentence.find(')', colon) < sentence.find('(', colon)) return;
        const std::string cause = sentence.substr(colon + 2, sentence.size() - colon - 3);
        if (CheckClause(statement, kCauseKinds, cause, sentence)) return;
        // Obstacles stand in for an unknown cause.
        CHECK_MESSAGE(HasNoPlainCause(statement), "A PLAIN CAUSE IS OMITTED: " << sentence);
        for (const std::string_view clause : SplitAt(cause, ';')) {
            CHECK_MESSAGE(CheckClause(statement, kObstacleKinds, Trim(clause), sentence),
                          "NO CHECK FOR: " << sentence);
        }
    }

    // Returns whether `cause` is of one of `kinds`.
    bool CheckClause(Statement statement, std::span<const CauseKind> kinds, std::string_view cause,
                     const std::string& sentence) {
        for (const CauseKind& kind : kinds) {
            statement.values.clear();
            if (!MatchPattern(kind.pattern, cause, statement.values)) continue;
            counts[kind.pattern] += 1;
            CHECK_MESSAGE(kind.holds(statement), "FALSE after "
                                                     << PrintDuration(statement.cluster.now())
                                                     << ": " << sentence);
            return true;
        }
        return false;
    }

    void CheckRun(Run& run) {
        INFO(run.script);
        History& history = run.history;
        const std::vector<Event> events =
            history.Events(history.branch(), history.branches().front().fork_event + 1,
                           run.cluster().last_event());
        const auto cluster_after = [&](EventId id) {
            return history.At(*history.CursorOf(history.branch(), id));
        };
        FactLog fact_log;
        EventId last_change = 0;  // The last event that is not a stall.
        for (std::size_t i = 0; i < events.size(); ++i) {
            const Event& event = events[i];
            const std::span<const Event> past(events.data(), i);
            const NodeId server = event.server.value_or(NodeId{});
            fact_log.Add(event);
            if (const auto* const stall = std::get_if<StallEvent>(&event.body)) {
                if (last_change == 0) continue;
                Check({cluster_after(last_change), past, stall->kind, server,
                       /*concerns_entry=*/true, event.at - stall->duration},
                      DescribeInAllLanguages(event).english());
                continue;
            }
            const auto& milestones = fact_log.milestones();
            if (!milestones.empty() && milestones.back().event == event.id &&
                milestones.back()
                    .Is<facts::Stuck, facts::HeldBack, facts::Waiting, facts::CannotWin>()) {
                // The history has no position within a step, such as between a resume and a timer.
                const Cluster cluster = cluster_after(last_change);
                if (cluster.last_event() < event.id ||
                    !std::holds_alternative<TimerFired>(event.body))
                    Check({.cluster = cluster,
                           .past = past,
                           .stall = std::nullopt,
                           .server = server,
                           .concerns_entry = milestones.back().Is<facts::Stuck, facts::HeldBack>(),
                           .last_index = milestones.back().last_index},
                          DescribeFact(milestones.back()).sentence.english());
            }
            last_change = event.id;
        }
    }
};

// Faults that last, so that something gets stuck.
constexpr const char* kLastingFaults[] = {
    "crash S#; crash S#",
    "isolate S#; isolate S#",
    "cut S# -> S#; cut S# S#; cut S# S#",
    "disk S# hung; fsync S# 1000s",
    "hold RequestVote; crash leader",
    "hold AppendEntriesReply",
    "set loss 90%",
    "set latency 3s",
    "set fsync 200ms; crash leader",
    "set bandwidth 1kB/s; put y $ size 1MB",
    "timer S# 10ms",
    "timer S# 40ms",
    "break equal-timeouts; set latency 10ms; crash leader",
    "break ignore-heartbeats",
    "break continue-after-failed-write; disk leader full",
    "set noop off; put x $ no-session; run 6ms; crash leader",
    "set backoff naive; crash S#; load 200/s for 200ms; run 300ms; restart S#; transfer S#",
    "set snapshot-every 5; set chunk 4; crash S2; load 50/s for 5s; run 1s; restart S2",
};

// ---- Situations ----
//
// In a pattern, {a} is the leader with the highest term, and `Statement::server`.

Ids Leaders(const Statement& s) {
    return Where(s.cluster, [&](NodeId id) {
        return s.cluster.server(id).up() && s.NodeOf(id).leading() != nullptr;
    });
}

bool HasTerm(const Statement& s, NodeId id, const char* name) {
    return s.values.at(name) == std::to_string(s.NodeOf(id).current_term());
}

bool HasMajority(const Statement& s, NodeId id) {
    return IsQuorum(s.NodeOf(id).configuration(), Neighbors(s.cluster, id));
}

// Whether there are `count` leaders, and the servers and terms that the sentence names are theirs.
bool Lead(const Statement& s, std::size_t count) {
    const Ids leaders = Leaders(s);
    const auto& values = s.values;
    if (leaders.size() != (values.contains("n") ? std::stoul(values.at("n")) : count)) return false;
    if (values.contains("a") && Named(s, "a") != s.server) return false;
    if (values.contains("term") && !HasTerm(s, s.server, "term")) return false;
    if (values.contains("old") && !HasTerm(s, Named(s, "b"), "old")) return false;
    return !values.contains("b") || (Named(s, "b") != s.server && Contains(leaders, Named(s, "b")));
}

// Whether a majority would still accept the leader's term.
bool IsAccepted(const Statement& s) {
    Ids followers = Neighbors(s.cluster, s.server);
    std::erase_if(followers, [&](NodeId id) {
        return s.NodeOf(id).current_term() > s.NodeOf(s.server).current_term();
    });
    return IsQuorum(s.NodeOf(s.server).configuration(), followers);
}

bool LeadsWithMajority(const Statement& s) {
    return Lead(s, 1) && IsAccepted(s);
}

template <Fault... kFaults>
bool LeadsDespite(const Statement& s) {
    return LeadsWithMajority(s) && (Blocks<kFaults>(s) || ...);
}

// Whether exactly the leaders `expected` reach a majority.
bool OnlyReach(const Statement& s, const Ids& expected) {
    Ids leaders = Leaders(s);
    std::erase_if(leaders, [&](NodeId id) { return !HasMajority(s, id); });
    return Lead(s, 2) && leaders == expected;
}

bool EnoughRun(const Statement& s) {
    return IsQuorum(s.NodeOf(s.server).configuration(),
                    Where(s.cluster, [&](NodeId id) { return Runs(s.cluster, id); }));
}

bool NamesEntry(const Statement& s, const Log& log, Index index) {
    return s.values.at("entry") == "entry " + std::to_string(index) ||
           s.values.at("entry") == PrintEntryContent(log.At(index));
}

// Whether the first entry of the leader's term is an uncommitted no-op.
bool AwaitsNoop(const Statement& s) {
    const Node& node = s.NodeOf(s.server);
    const Log& log = node.log();
    if (!LeadsWithMajority(s) || log.last().term != node.current_term()) return false;
    const Index index = log.FirstIndexOfTermAt(log.last_index());
    return index > node.commit_index() && log.At(index).is_noop();
}

// Runs a copy, and returns whether `leader` does not commit the named entry while it leads.
bool NeverCommits(const Statement& s, NodeId leader) {
    const Node& node = s.NodeOf(leader);
    Index index = node.log().last_index();
    while (index > node.commit_index() && !NamesEntry(s, node.log(), index)) --index;
    Cluster copy = s.cluster;
    copy.ClearEvents();
    copy.RunUntil(copy.now() + 2 * copy.options().node.election_timeout_max);
    for (const Event& event : copy.events()) {
        const auto* const body = std::get_if<raft::NodeEvent>(&event.body);
        if (event.server != leader) continue;
        if (std::get_if<RoleChanged>(body) != nullptr) break;
        const auto* const commit = std::get_if<CommitAdvanced>(body);
        if (commit != nullptr && commit->reason == CommitReason::kMajority && commit->to >= index)
            return false;
    }
    return index > node.commit_index();
}

// Whether the sentence names the candidates of its term that reach a majority.
bool NamesCandidates(const Statement& s) {
    const Ids candidates = Where(s.cluster, [&](NodeId id) {
        return s.NodeOf(id).role() == Role::kCandidate && HasTerm(s, id, "term") &&
               HasMajority(s, id);
    });
    return Leaders(s).empty() && ListOfServers(candidates).english() == s.values.at("servers");
}

constexpr CauseKind kSituations[] = {
    {"{a} is the leader of term {term}.",
     [](const Statement& s) {
         return LeadsWithMajority(s) &&
                std::ranges::includes(Neighbors(s.cluster, s.server),
                                      s.NodeOf(s.server).configuration().voters);
     }},
    {"{a} is the leader of term {term}, and reaches a majority without {servers}.",
     [](const Statement& s) {
         const Ids neighbors = Neighbors(s.cluster, s.server);
         Ids missing = s.NodeOf(s.server).configuration().voters;
         std::erase_if(missing, [&](NodeId id) { return Contains(neighbors, id); });
         return LeadsWithMajority(s) && ListOfServers(missing).english() == s.values.at("servers");
     }},
    {"{a} still leads term {term}, but is outdated: voters that it needs are in a later term.",
     [](const Statement& s) { return Lead(s, 1) && HasMajority(s, s.server) && !IsAccepted(s); }},
    {"{a}, the leader of term {term}, is paused.",
     [](const Statement& s) { return Lead(s, 1) && s.cluster.server(s.server).paused(); }},
    {"{a} is the leader of term {term}, but too few voters are running.",
     [](const Statement& s) { return Lead(s, 1) && !EnoughRun(s); }},
    {"{a} is the leader of term {term}, but cannot reach a majority.",
     [](const Statement& s) { return Lead(s, 1) && !HasMajority(s, s.server); }},
    {"A majority hears {a}, the leader, but too few replies reach it.",
     [](const Statement& s) {
         const Ids hearing = Where(s.cluster, [&](NodeId id) {
             return Runs(s.cluster, id) && LinkDelivers(s.cluster, s.server, id);
         });
         return Lead(s, 1) && !HasMajority(s, s.server) &&
                IsQuorum(s.NodeOf(s.server).configuration(), hearing);
     }},
    {"{a} cannot reach a majority. {c} can, and is a candidate.",
     [](const Statement& s) {
         return Lead(s, 1) && !HasMajority(s, s.server) && HasMajority(s, Named(s, "c")) &&
                s.NodeOf(Named(s, "c")).role() == Role::kCandidate;
     }},
    {"{a} leads, and brings the learner {c} up to date.",
     [](const Statement& s) {
         const NodeId learner = Named(s, "c");
         return LeadsWithMajority(s) &&
                Contains(s.NodeOf(s.server).configuration().learners, learner) &&
                Contains(Neighbors(s.cluster, s.server), learner) &&
                NeedsRepair(s.cluster, s.server, learner);
     }},
    {"{a} leads, and searches for the point where {c}'s log matches its own.",
     [](const Statement& s) {
         const NodeId follower = Named(s, "c");
         const Node& leader = s.NodeOf(s.server);
         const Index previous = leader.leading()->ProgressOf(follower)->next_index - 1;
         return LeadsWithMajority(s) && Contains(Neighbors(s.cluster, s.server), follower) &&
                s.NodeOf(follower).log().TermAt(previous) != leader.log().TermAt(previous);
     }},
    {"Too few voters are running, so {a} cannot commit {entry}.",
     [](const Statement& s) { return Lead(s, 1) && !EnoughRun(s) && NeverCommits(s, s.server); }},
    {"{a} cannot reach a majority, so it cannot commit {entry}.",
     [](const Statement& s) {
         return Lead(s, 1) && !HasMajority(s, s.server) && NeverCommits(s, s.server);
     }},
    {"{a} leads, and needs a majority of both the old and the new voters.",
     [](const Statement& s) {
         return LeadsWithMajority(s) && s.NodeOf(s.server).configuration().joint();
     }},
    {"{a} leads, but its next commit waits for a slow disk.", LeadsDespite<Fault::kDisk>},
    {"{a} leads, but its disk is full.",
     [](const Statement& s) {
         return Lead(s, 1) && s.cluster.server(s.server).disk().condition() == DiskFault::kFull;
     }},
    {"{a} leads, but messages that it needs to commit are held.", LeadsDespite<Fault::kHeld>},
    {"{a} leads, but its next commit depends on a slow link.",
     LeadsDespite<Fault::kCongested, Fault::kSlow>},
    {"{a} leads, but its next commit depends on a link that loses messages.",
     LeadsDespite<Fault::kLossy>},
    {"{a} leads. It will commit {entry}, from an earlier term, along with the next write.",
     [](const Statement& s) {
         const Node& node = s.NodeOf(s.server);
         const EntryId last = node.log().last();
         return LeadsWithMajority(s) && last.term < node.current_term() &&
                !s.cluster.IsCommitted(node.log(), last.index) &&
                NamesEntry(s, node.log(), last.index);
     }},
    {"{a} leads, but does not know that {entry} is committed. It will know after the next write.",
     [](const Statement& s) {
         const Node& node = s.NodeOf(s.server);
         const EntryId last = node.log().last();
         return LeadsWithMajority(s) && last.term < node.current_term() &&
                last.index > node.commit_index() && s.cluster.IsCommitted(node.log(), last.index) &&
                NamesEntry(s, node.log(), last.index);
     }},
    {"{a} appended a no-op, to make sure that its configuration is committed.",
     [](const Statement& s) {
         return AwaitsNoop(s) && s.NodeOf(s.server).configuration_pending();
     }},
    {"{a} leads. {c} still has {entry} from an earlier term; a write to {a} would replace it.",
     [](const Statement& s) {
         const Node& node = s.NodeOf(s.server);
         const Log& log = s.NodeOf(Named(s, "c")).log();
         const Index index = node.log().last_index() + 1;
         return LeadsWithMajority(s) && index <= log.last_index() &&
                log.Matches(node.log().last()) && log.At(index).term < node.current_term() &&
                NamesEntry(s, log, index);
     }},
    {"{a} appended a no-op, because a read needs a committed entry of its term.",
     [](const Statement& s) {
         return AwaitsNoop(s) && !s.NodeOf(s.server).leading()->pending_reads.empty();
     }},
    {"{a} appended a no-op, because leases need a committed entry of its term.",
     [](const Statement& s) {
         return AwaitsNoop(s) && s.cluster.options().node.follower_lease_duration != 0;
     }},
    {"{a} appended a no-op, because a membership change needs a committed entry of its term.",
     [](const Statement& s) {
         const Node& node = s.NodeOf(s.server);
         return AwaitsNoop(s) && (!s.cluster.waiting_changes().empty() ||
                                  node.configuration_pending() || node.configuration().joint());
     }},
    {"{a} and {b} are both leaders of term {term}.",
     [](const Statement& s) {
         return Lead(s, Leaders(s).size()) && HasTerm(s, Named(s, "b"), "term");
     }},
    {"Two leaders. {a} leads term {term}, and {b} is paused.",
     [](const Statement& s) { return Lead(s, 2) && s.cluster.server(Named(s, "b")).paused(); }},
    {"{a} is the leader of term {term}. {b} still considers itself the leader of term {old}.",
     [](const Statement& s) { return Lead(s, 2); }},
    {"Two leaders, and neither can reach a majority.",
     [](const Statement& s) { return OnlyReach(s, {}); }},
    {"Two leaders. Only {a} can reach a majority.",
     [](const Statement& s) { return OnlyReach(s, {s.server}); }},
    {"Two leaders. Only {a} can reach a majority, so {b} cannot commit {entry}.",
     [](const Statement& s) { return OnlyReach(s, {s.server}) && NeverCommits(s, Named(s, "b")); }},
    {"{n} leaders. {a} has the highest term of them.",
     [](const Statement& s) { return Lead(s, 0); }},
    {"{n} leaders, and none can reach a majority.",
     [](const Statement& s) { return OnlyReach(s, {}); }},
    {"{n} leaders. Only {a} can reach a majority.",
     [](const Statement& s) { return OnlyReach(s, {s.server}); }},
    {"All servers are down.",
     [](const Statement& s) { return std::ranges::none_of(s.cluster.servers(), &Server::up); }},
    {"There is no leader, and too few voters are running to elect one.",
     [](const Statement& s) {
         return Lead(s, 0) && std::ranges::none_of(s.Subjects(), [&](NodeId id) {
                    return s.CopesWith(Fault::kStopped, id);
                });
     }},
    {"There is no leader, and no voter can reach a majority.",
     [](const Statement& s) { return Lead(s, 0) && Blocks<Fault::kCut>(s); }},
    {"There is no leader. No voter reaches a majority that would accept its log.",
     [](const Statement& s) { return Lead(s, 0) && Blocks<Fault::kLog>(s); }},
    {"There is no leader. {servers} is a candidate in term {term}.", NamesCandidates},
    {"There is no leader. {servers} are candidates in term {term}.", NamesCandidates},
    {"There is no leader. An election is in progress.",
     [](const Statement& s) {
         return Lead(s, 0) && std::ranges::any_of(s.cluster.servers(), [](const Server& one) {
                    return one.up() && !one.paused() && one.node().role() == Role::kCandidate;
                });
     }},
    {"There is no leader. {client} will send its request as soon as one is elected.",
     [](const Statement& s) {
         return Lead(s, 0) && SomeWaitingRequest(s, [&](const Request& one) {
                    return !one.was_sent && PrintClient(one.client) == s.values.at("client");
                });
     }},
    {"There is no leader. Election timers are running.",
     [](const Statement& s) {
         return Lead(s, 0) && std::ranges::any_of(s.Subjects(), [&](NodeId id) {
                    return !s.cluster.server(id).timer_held();
                });
     }},
    {"There is no leader.", [](const Statement& s) { return Lead(s, 0); }},
};

// Checks the situation of `cluster` against the longest pattern that it has, and counts that.
void CheckSituation(const Cluster& cluster, StateWording wording,
                    std::map<std::string, int>& counts) {
    const std::string sentence = DescribeState(cluster, wording).english();
    Statement statement{cluster, {}, std::nullopt, cluster.leader().value_or(NodeId{})};
    if (!cluster.leader()) statement.stall = Stall::kNoLeader;
    const auto matched_length = [&](const CauseKind& kind) {
        statement.values.clear();
        const bool matches = MatchPattern(kind.pattern, sentence, statement.values);
        return matches ? std::string_view(kind.pattern).size() : 0;
    };
    const CauseKind& kind = *std::ranges::max_element(kSituations, {}, matched_length);
    REQUIRE_MESSAGE(matched_length(kind) > 0, "NO CHECK FOR: " << sentence);
    counts[kind.pattern] += 1;
    CHECK_MESSAGE(kind.holds(statement), "FALSE: " << sentence);
}

// Takes an extended cluster back to the default options.
const std::string kDefaults =
    "set noop off; set backoff naive; set inflight 1; set latency 6ms..8ms; set fsync 0ms; "
    "set client-sessions off; set client-retry off; ";

// Rare situations, for an extended cluster of five with the leader S1.
const std::string kRareSituations[] = {
    "isolate S1; put x 2 to S1; timeout S2; run 100ms",
    "isolate S1; timeout S2; run 100ms; isolate S2; run 10ms; timeout S3; run 100ms",
    "isolate S1; timeout S2; run 100ms; isolate S2; timeout S3; run 100ms; isolate S3",
    "isolate S1; timeout S2; run 100ms; isolate S2; timeout S3; run 100ms; heal",
    "isolate S1; timeout S2; run 100ms; isolate S2",
    "pause S1; timeout S2; run 100ms",
    "isolate S1; timeout S2; run 100ms; crash S2; heal",
    "break vote-for-all; hold AppendEntries; crash S1; timeout S2; timeout S3; run 100ms",
    "change {S1 S2 S3}; run 1ms",
    kDefaults + "put x 1; run until S1 commit 2; crash S1; timeout S2; run 100ms",
    kDefaults + "isolate S1; put x 1 to S1; timeout S2; run 100ms; heal; run 100ms",
    kDefaults + "timeout S2; run 100ms; get x from S2; run 9ms",
    kDefaults + "timeout S2; run 100ms; remove S5; run 1ms",
    kDefaults + "set checkquorum on; set lease 100ms; crash S1; run until leader",
};

}  // namespace

TEST_CASE("stated causes: every cause of a stall or a milestone in a random run is true") {
    const char* const first = std::getenv("RAFTARIUM_FIRST_SEED");
    const std::uint64_t first_seed = first == nullptr ? 1 : std::stoull(first);
    const std::uint64_t count = SeedsFromEnvironment().value_or(300);
    Auditor auditor;
    for (std::uint64_t seed = first_seed; seed < first_seed + count; ++seed) {
        INFO("seed " << seed);
        Rng random(seed);
        Run run;
        seed % 5 == 0 ? MakeFuzzerRun(run, random) : MakeRandomRun(run, random);
        if (random.OneIn(2)) {
            run.Type("heal; release; release timers");
            for (const Server& server : std::vector(run.cluster().servers()))
                run.Type((server.up() ? "resume " : "restart ") + PrintServer(server.id()));
            run.Do(RunFor{2 * run.cluster().options().node.election_timeout_max});
        }
        if (!random.OneIn(4)) run.Type(FillIn(random.Pick(kLastingFaults), run, random));
        run.Type(FillIn("put x $ to S# no-session; put z $ as C2", run, random));
        run.Do(RunFor{4 * kSecond + 8 * run.cluster().options().node.election_timeout_max});
        auditor.CheckRun(run);
    }
    std::string summary;
    for (const CauseKind& kind : kCauseKinds) {
        const auto found = auditor.counts.find(kind.pattern);
        summary += "\n  " + std::to_string(found == auditor.counts.end() ? 0 : found->second) +
                   " " + kind.pattern;
    }
    if (SeedsFromEnvironment()) MESSAGE(count << " runs:" << summary);
    // May not run: these counts need more seeds than `tests/run --unit` uses.
    if (count >= 300) CHECK_MESSAGE(2 * auditor.counts.size() > std::size(kCauseKinds), summary);
}

TEST_CASE("stated causes: a sole voter holds an entry back, and commits it in the same step") {
    Run run;
    REQUIRE(run.Type("cluster 2; timeout S1; run 100ms; put x 0; run 100ms; remove S1; run 2s"));
    Auditor auditor;
    auditor.CheckRun(run);
    CHECK(auditor.counts.contains("a majority had it, but it was from an earlier term"));
}

TEST_CASE("stated causes: every kind of obstacle under a changed rule is true") {
    Auditor auditor;
    for (const char* const script :
         {"break first-server-campaigns; crash S1", "break elect-unanimously; crash S1; crash S2",
          "break ask-a-majority; crash S1; hold timers S3; hold timers S4; hold timers S5",
          "break ignore-leader-commit; put x 1",
          "break commit-unanimously; set prevote on; cut S1 -> S2; cut S3 -> S1; put x 1",
          ("break stop-at-old-term; hold AppendEntriesReply; put x 1; run 50ms; crash S1; "
           "release")}) {
        Run run;
        REQUIRE(run.Type("cluster 5 extended; timeout S1; run 100ms"));
        REQUIRE(run.Type(script + std::string("; run 6s")));
        auditor.CheckRun(run);
    }
    for (const CauseKind& kind : kObstacleKinds)
        CHECK_MESSAGE(auditor.counts.contains(kind.pattern), std::string(kind.pattern));
}

TEST_CASE("situation: every sentence is true of the state, in random runs") {
    const std::uint64_t count = SeedsFromEnvironment().value_or(300);
    std::map<std::string, int> counts;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        Rng random(seed);
        Run run;
        if (seed % 4 == 0) {
            run.Type("seed " + std::to_string(seed) +
                     "; cluster 5 extended; timeout S1; run 100ms");
            REQUIRE(run.Type(kRareSituations[seed / 4 % std::size(kRareSituations)]));
        } else {
            seed % 5 == 0 ? MakeFuzzerRun(run, random) : MakeRandomRun(run, random);
        }
        for (int step = 0; step < 6; ++step) {
            INFO("seed " << seed << "\n" << run.script);
            for (const bool names_candidates : {true, false})
                CheckSituation(run.cluster(), {.names_candidates = names_candidates}, counts);
            if (step == 1) run.Type(FillIn(random.Pick(kLastingFaults), run, random));
            if (step % 2 == 0) Disturb(run, random, 1);
            if (step % 2 == 1) run.Type(FillIn("put x $ to S# no-session; run 8ms", run, random));
        }
    }
    std::string summary;
    std::size_t seen_count = 0;
    for (const CauseKind& kind : kSituations) {
        summary += "\n  " + std::to_string(counts[kind.pattern]) + " " + kind.pattern;
        seen_count += counts[kind.pattern] > 0 ? 1U : 0U;
    }
    if (SeedsFromEnvironment()) MESSAGE(count << " runs:" << summary);
    // May not run: this count needs more seeds than `tests/run --unit` uses.
    if (count >= 300) CHECK_MESSAGE(4 * seen_count > 3 * std::size(kSituations), summary);
}

TEST_CASE("situation: heartbeats and writes do not change it") {
    Run run;
    REQUIRE(run.Type("cluster 5; timeout S1; run 100ms; load 100/s; run 100ms"));
    const auto sentences_within = [&](Micros duration) {
        std::set<std::string> sentences;
        Cluster copy = run.cluster();
        for (const Micros end = copy.now() + duration; copy.now() < end && copy.StepEvent();)
            sentences.insert(DescribeState(copy).english());
        return std::vector(sentences.begin(), sentences.end());
    };
    CHECK(sentences_within(kSecond) == std::vector<std::string>{"S1 is the leader of term 1."});
    run = {};
    REQUIRE(run.Type("cluster 5; timeout S1; run 100ms; partition {S1 S3} {S2 S4 S5}"));
    REQUIRE(run.Type("put x 2 to S1; timeout S2; run 100ms; put y 3 to S2 as C2"));
    CHECK(sentences_within(kSecond) ==
          std::vector<std::string>{
              "Two leaders. Only S2 can reach a majority, so S1 cannot commit x=2."});
}

TEST_CASE("situation: it calls nothing impossible that a broken rule then does") {
    const auto check = [](const char* script, const char* false_claim) {
        Run run;
        REQUIRE(run.Type(script));
        Cluster copy = run.cluster();
        for (const Micros end = copy.now() + kSecond; copy.now() < end && copy.StepEvent();) {
            const std::string sentence = DescribeState(copy).english();
            REQUIRE_MESSAGE(sentence.find(false_claim) == std::string::npos, sentence);
        }
    };
    check(
        "cluster 3 extended; set noop off; break count-old-terms; given S1 term 2 log [1:x=1] role "
        "leader; "
        "given S2 term 2 log []; given S3 term 2 log []",
        "cannot commit");
    check("cluster 4 extended; break half-of-votes-wins; crash S3; crash S4", "to elect one");
    check(
        "cluster 3 extended; timeout S1; run 100ms; break small-quorum; isolate S1; put x 1 to S1 "
        "no-session",
        "cannot commit");
}

}  // namespace raft::explain::stated_causes_test
