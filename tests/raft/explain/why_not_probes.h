// Experiments on copies of a cluster and of its nodes, with which the tests check `why not`.
//
// They send real messages and read recorded events, and call nothing that `why not` is made of.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>

#include "raft/explain/sim_names.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/history/history.h"
#include "raft/sim/monitors/goal.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::explain::why_not_test {

using Ids = std::vector<NodeId>;

inline bool Runs(const Cluster& cluster, NodeId id) {
    return cluster.Has(id) && cluster.server(id).up() && !cluster.server(id).paused();
}

// Returns the servers that pass `test`, in order.
inline Ids Where(const Cluster& cluster, const std::function<bool(NodeId)>& test) {
    Ids ids;
    for (const Server& server : cluster.servers()) {
        if (test(server.id())) ids.push_back(server.id());
    }
    return ids;
}

inline bool IsQuorum(const Configuration& configuration, const Ids& ids) {
    const auto is_majority_of = [&](const Ids& voters) {
        return 2 * std::ranges::count_if(ids, [&](NodeId id) { return Contains(voters, id); }) >
               std::ssize(voters);
    };
    return is_majority_of(configuration.voters) &&
           (!configuration.joint() || is_majority_of(configuration.outgoing_voters));
}

// What the events of a run have shown so far.
struct Past {
    std::vector<std::pair<Term, NodeId>> wins{};  // Oldest first.
    std::size_t campaigns_since_win = 0;          // Including pre-votes.
    std::map<NodeId, Micros> leading_since{};     // Its election or its last resume.
    std::map<NodeId, Micros> stopped_at{};
    std::map<NodeId, std::set<Index>> snapshots_sent_to{};

    void Read(const Cluster& cluster) {
        for (const Event& event : cluster.events()) {
            if (const auto* const life = std::get_if<LifecycleEvent>(&event.body)) {
                using enum LifecycleChange;
                if (life->change == kResumed) leading_since[*event.server] = event.at;
                if (life->change == kCrashed || life->change == kPaused)
                    stopped_at[*event.server] = event.at;
            } else if (const auto* const sent = std::get_if<MessageEvent>(&event.body)) {
                if (const auto* const chunk = std::get_if<InstallSnapshot>(&sent->message.body))
                    snapshots_sent_to[sent->message.to].insert(chunk->last_included.index);
            } else if (const auto* const role =
                           std::get_if<RoleChanged>(std::get_if<raft::NodeEvent>(&event.body))) {
                if (role->to != Role::kFollower) campaigns_since_win += 1;
                if (role->to != Role::kLeader) continue;
                wins.emplace_back(role->term, *event.server);
                campaigns_since_win = 0;
                leading_since[*event.server] = event.at;
            }
        }
    }
};

// A copy of a cluster that keeps track of its events.
struct Trial {
    Cluster cluster;
    Past past;

    void ReadEvents() {
        past.Read(cluster);
        cluster.ClearEvents();
    }

    // Whether `id` runs and leads, and neither the last election nor any leader has a later term.
    [[nodiscard]] bool Leads(NodeId id) const {
        const Node& node = cluster.server(id).node();
        if (node.role() != Role::kLeader || !Runs(cluster, id)) return false;
        for (const Server& other : cluster.servers()) {
            if (other.node().leading() && other.node().current_term() > node.current_term())
                return false;
        }
        return past.wins.empty() || past.wins.back().first <= node.current_term();
    }

    // Whether a majority runs, is linked to `id`, accepts its term, and has recently replied.
    [[nodiscard]] bool IsFollowed(NodeId id) const {
        if (cluster.imported_trace()) return true;
        const Server& leader = cluster.server(id);
        const Ids followers = Where(cluster, [&](NodeId other) {
            return Runs(cluster, other) && !cluster.network().IsCut(id, other) &&
                   !cluster.network().IsCut(other, id) &&
                   cluster.server(other).node().current_term() <= leader.node().current_term();
        });
        return IsQuorum(leader.node().configuration(), followers) &&
               cluster.now() - leader.HeardMajorityAt(cluster.now()) <=
                   cluster.options().node.election_timeout_max;
    }

    [[nodiscard]] bool IsCommittedVoter(NodeId id) const {
        const Log& log = cluster.simulation().safety_monitor.committed_log();
        for (Index index = log.last_index(); index > log.base().index; --index) {
            if (const auto* const members = log.At(index).configuration())
                return members->IsVoter(id);
        }
        return Number(id) <= cluster.initial_membership().voter_count;
    }

    // A vote counts if it would survive a crash.
    [[nodiscard]] bool HasVoted(NodeId voter, NodeId id) const {
        const Node& candidate = cluster.server(id).node();
        const HardState& disk = cluster.server(voter).disk().durable().hard_state;
        return (candidate.candidate_votes() || candidate.leading()) && disk.voted_for == id &&
               disk.term == candidate.current_term() &&
               cluster.server(voter).node().current_term() == disk.term;
    }

    // `asked` is the request that a goal of kind `kAnswered` is about, as it was then.
    [[nodiscard]] bool Holds(const Goal& goal, const Request* asked) const {
        using enum Goal::Kind;
        if (goal.kind == kVote) return HasVoted(goal.server, goal.candidate);
        if (goal.kind == kMember) return IsCommittedVoter(goal.server);
        if (goal.kind == kCommit || (goal.kind == kApplied && cluster.imported_trace()))
            return cluster.server(goal.server).node().commit_index() >= goal.index;
        if (goal.kind == kApplied)
            return cluster.server(goal.server).state_machine().last_applied() >= goal.index;
        if (goal.kind == kAnswered) {
            const bool may_repeat = asked->is_single_attempt || !asked->waiting();
            return std::ranges::any_of(cluster.requests(), [&](const Request& one) {
                return one.id >= asked->id && one.status == RequestStatus::kDone &&
                       (one.id == asked->id || (may_repeat && one.client == asked->client &&
                                                one.command() == asked->command()));
            });
        }
        const Micros tenure = 10 * cluster.options().node.election_timeout_max;
        return std::ranges::any_of(cluster.servers(), [&](const Server& server) {
            if (!Leads(server.id()) || !IsFollowed(server.id())) return false;
            if (goal.kind == kStable)
                return cluster.now() - past.leading_since.at(server.id()) >= tenure;
            return goal.server == NodeId{} || goal.server == server.id();
        });
    }

    // Runs for at most `duration`, until `is_over` holds; returns whether it does.
    bool RunUntil(Micros duration, const std::function<bool()>& is_over) {
        const Micros end = cluster.now() + duration;
        for (ReadEvents(); !is_over(); ReadEvents()) {
            if (cluster.NextDue().value_or(end + 1) > end) return false;
            cluster.StepEvent();
        }
        return true;
    }
};

// A run under construction, with the script that reproduces it.
struct Run {
    History history{ExtendedCluster()};
    Past past{};
    std::map<std::pair<NodeId, NodeId>, Micros> cut_at{};
    std::string script{};

    [[nodiscard]] const Cluster& cluster() const { return history.cluster(); }
    [[nodiscard]] Trial Copy() const { return {cluster(), past}; }

    bool Do(const Command& command) {
        const auto old_cuts = cluster().network().cut_links();
        if (!history.Do(command).ok()) return false;
        script += Print(command) + "\n";
        for (const Network::Direction link : cluster().network().cut_links()) {
            if (std::ranges::count(old_cuts, link) == 0)
                cut_at[{link.from, link.to}] = cluster().now();
        }
        past.Read(cluster());
        history.ClearEvents();
        return true;
    }

    // Executes commands separated by "; ". Returns false if any was invalid or refused.
    bool Type(const std::string& lines) {
        bool all_ok = true;
        for (const std::string_view line : SplitAt(lines, ';')) {
            const auto parsed = ParseLine(Trim(line));
            const auto* const command = parsed ? std::get_if<Command>(&*parsed) : nullptr;
            all_ok &= command != nullptr && Do(*command);
        }
        return all_ok;
    }
};

// Whether a message that is put on the link now is handed to its receiver, if that runs.
inline bool LinkDelivers(Cluster copy, NodeId from, NodeId to) {
    if (from == to || copy.imported_trace()) return true;
    Try(copy, "restart " + PrintServer(to));
    copy.ClearEvents();
    copy.Do(Inject{{from, to, 0, ReadIndexReply{}}});
    const MessageId id = All<MessageEvent>(copy).at(0).id;
    copy.Do(Deliver{{.id = id}});
    return std::ranges::any_of(All<MessageEvent>(copy), [&](const MessageEvent& event) {
        return event.id == id && event.fate == MessageFate::kDelivered;
    });
}

// Returns the servers that can exchange messages with `id`, itself included if it runs.
inline Ids Neighbors(const Cluster& cluster, NodeId id) {
    return Where(cluster, [&](NodeId other) {
        return Runs(cluster, id) && Runs(cluster, other) && LinkDelivers(cluster, id, other) &&
               LinkDelivers(cluster, other, id);
    });
}

// Returns `count` copies of a message as the network has scheduled them, each on an idle link.
inline std::vector<InFlightMessage> SampleLink(const Cluster& cluster, NodeId from, NodeId to,
                                               int count) {
    Network network = cluster.network();
    network.Release({}, cluster.now());
    ClusterOptions options = cluster.options();
    options.delivery_mode = DriveMode::kAuto;
    if (network.BandwidthOf(from, to, options) != 0) network.SetBandwidth(from, to, 0);
    std::vector<InFlightMessage> samples;
    for (int i = 1; i <= count; ++i) {
        const Micros at = cluster.now() + i * kMaxDuration;
        samples.push_back(network.at(network.Send({from, to, 0, TimeoutNow{}}, at, options)));
    }
    return samples;
}

// Copies of a cluster's nodes, with instant disks and messages, on which no time passes.
class Bench {
  public:
    explicit Bench(const Cluster& cluster) {
        for (const Server& server : cluster.servers()) {
            Node& node = nodes_.emplace_back(server.node());
            if (Runs(cluster, server.id()) && !cluster.imported_trace()) {
                const Micros elapsed = server.TimeSinceLastTick(cluster.now());
                server.timer_held() ? node.AdvanceClock(elapsed) : node.Tick(elapsed);
            }
            node.DiscardReady();
        }
    }

    Node& operator[](NodeId id) { return nodes_.at(Number(id) - 1); }

    // Delivers the output of `id` to `peers`, and everything that follows from it between them.
    // Returns the delivered messages.
    std::vector<Message> Exchange(NodeId id, const Ids& peers) {
        std::vector<Message> delivered;
        for (Flush(id); !queue_.empty() && delivered.size() < 5000; queue_.pop_front()) {
            const Message message = queue_.front();
            if (!Contains(peers, message.from == id ? message.to : message.from) ||
                (message.from != id && message.to != id))
                continue;
            delivered.push_back(message);
            (*this)[message.to].Step(message);
            Flush(message.to);
        }
        return delivered;
    }

    // Makes `id` a follower in `term`, if that is later than its own.
    void RaiseTerm(NodeId id, Term term) {
        if (term > (*this)[id].current_term())
            (*this)[id].Step({NodeId{kServersMax}, id, term, ReadIndexReply{}});
    }

    std::vector<raft::NodeEvent> events{};

  private:
    void Flush(NodeId id) {
        Node& node = (*this)[id];
        for (Ready ready; node.HasReady();) {
            node.TakeReady(ready);
            events.insert(events.end(), ready.events.begin(), ready.events.end());
            queue_.insert(queue_.end(), ready.messages.begin(), ready.messages.end());
            queue_.insert(queue_.end(), ready.messages_after_persist.begin(),
                          ready.messages_after_persist.end());
            if (ready.must_save()) node.Saved(ready.write_number);
        }
    }

    std::vector<Node> nodes_{};
    std::deque<Message> queue_{};
};

struct ElectionResult {
    bool started = false;
    bool won = false;
    Ids votes{};
    bool raised_other_term = false;
};

// Holds an election in a new term among `id` and `peers`. With `by_log_only` it is that of a
// leadership transfer, which skips the pre-vote and overrides leader stickiness.
inline ElectionResult HoldElection(const Cluster& cluster, NodeId id, const Ids& peers,
                                   bool by_log_only) {
    Bench bench(cluster);
    const Configuration members = bench[id].configuration();
    Term term = by_log_only ? cluster.highest_term() + 1 : 0;
    for (const NodeId peer : peers) term = std::max(term, bench[peer].current_term());
    bench.RaiseTerm(id, term);
    bench[id].Campaign(by_log_only ? RoleReason::kTransfer : RoleReason::kElectionTimeout);
    ElectionResult result{.started = bench[id].role() != Role::kFollower};
    if (members.IsVoter(id)) result.votes.push_back(id);
    for (const Message& message : bench.Exchange(id, peers)) {
        const auto* const reply = std::get_if<RequestVoteReply>(&message.body);
        if (reply != nullptr && reply->vote_granted && !reply->is_pre_vote)
            result.votes.push_back(message.from);
    }
    std::ranges::sort(result.votes);
    result.won = std::ranges::any_of(bench.events, [](const raft::NodeEvent& event) {
        const auto* const role = std::get_if<RoleChanged>(&event);
        return role != nullptr && role->reason == RoleReason::kWonElection;
    });
    for (const NodeId peer : peers) {
        result.raised_other_term |=
            peer != id && bench[peer].current_term() > cluster.server(peer).node().current_term();
    }
    return result;
}

// Lets `leader` replicate its log to `follower` alone. Returns the messages between them.
inline std::vector<Message> Replicate(Bench& bench, NodeId leader, NodeId follower) {
    std::vector<Message> messages;
    bench[leader].Saved(~std::uint64_t{0});
    for (int round = 0; round < 8; ++round) {
        bench[leader].Heartbeat();
        for (const Message& message : bench.Exchange(leader, {follower}))
            messages.push_back(message);
    }
    return messages;
}

inline std::vector<Message> Replicate(const Cluster& cluster, NodeId leader, NodeId follower) {
    Bench bench(cluster);
    return Replicate(bench, leader, follower);
}

// Whether a message has a body of type `Body` that passes `test`.
template <class Body, class Test>
bool AnyBody(const std::vector<Message>& messages, const Test& test) {
    return std::ranges::any_of(messages, [&](const Message& message) {
        const auto* const body = std::get_if<Body>(&message.body);
        return body != nullptr && test(*body);
    });
}

}  // namespace raft::explain::why_not_test
