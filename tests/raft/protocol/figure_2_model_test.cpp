// Runs a literal model of Figure 2 in step with servers that have the default options, and compares
// their states, messages and timer resets after every input. A comment that begins with "Differs"
// marks each of the differences that raft/protocol/README.md lists.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/raft/protocol/helpers.h"
#include "tests/seeds.h"

namespace raft::figure_2_model_test {

namespace {

// A message with only the fields that the model has.
std::string Text(NodeId to, Term term, const std::string& type,
                 const std::vector<std::uint64_t>& fields) {
    std::string text = type + " to " + std::to_string(Number(to)) + " term " + std::to_string(term);
    for (const std::uint64_t field : fields) text += " " + std::to_string(field);
    return text + "\n";
}

std::string Text(const Message& m) {
    if (const auto* vote = std::get_if<RequestVote>(&m.body))
        return Text(m.to, m.term, "vote", {vote->last_log.index, vote->last_log.term});
    if (const auto* reply = std::get_if<RequestVoteReply>(&m.body))
        return Text(m.to, m.term, reply->vote_granted ? "granted" : "denied", {});
    if (const auto* reply = std::get_if<AppendEntriesReply>(&m.body)) {
        return reply->success ? Text(m.to, m.term, "success", {reply->match_index})
                              : Text(m.to, m.term, "failure", {reply->prev_log_index});
    }
    const auto& append = std::get<AppendEntries>(m.body);
    std::vector<std::uint64_t> fields{append.prev_log.index, append.prev_log.term,
                                      append.leader_commit};
    for (const Entry& entry : append.entries) fields.push_back(entry.term);
    return Text(m.to, m.term, "append", fields);
}

struct Model {
    NodeId id{};
    std::vector<NodeId> peers{};

    Term current_term = 0;
    std::optional<NodeId> voted_for{};
    std::vector<Entry> log{Entry{}};  // The first index is 1.
    Index commit_index = 0;
    Role role = Role::kFollower;
    std::set<NodeId> votes{};
    std::map<NodeId, Index> next_index{};
    std::map<NodeId, Index> match_index{};
    std::map<NodeId, Index> sent_index{};  // Differs: new entries wait until this is acknowledged.

    std::string sent{};  // The output of the last input.
    bool has_reset_timer = false;

    [[nodiscard]] Index last_index() const { return log.size() - 1; }
    [[nodiscard]] bool IsMajority(std::size_t count) const { return 2 * count > peers.size() + 1; }
    void Send(NodeId to, const std::string& type, const std::vector<std::uint64_t>& fields = {}) {
        sent += Text(to, current_term, type, fields);
    }

    void Restart() {
        role = Role::kFollower;
        commit_index = 0;
        has_reset_timer = true;
    }

    void Receive(const Message& m) {
        if (m.term > current_term) {
            has_reset_timer = role == Role::kLeader;  // Differs: a deposed leader starts a timer.
            current_term = m.term;
            voted_for.reset();
            role = Role::kFollower;
        }
        if (const auto* vote = std::get_if<RequestVote>(&m.body)) return OnRequestVote(m, *vote);
        if (const auto* append = std::get_if<AppendEntries>(&m.body)) return OnAppend(m, *append);
        if (m.term < current_term) return;  // Differs: replies from an earlier term are ignored.
        if (const auto* reply = std::get_if<AppendEntriesReply>(&m.body)) {
            if (role == Role::kLeader) OnAppendReply(m.from, *reply);
        } else if (role == Role::kCandidate && std::get<RequestVoteReply>(m.body).vote_granted) {
            CountVote(m.from);
        }
    }

    void OnRequestVote(const Message& m, const RequestVote& request) {
        const bool is_up_to_date = request.last_log.term != log.back().term
                                       ? request.last_log.term > log.back().term
                                       : request.last_log.index >= last_index();
        if (m.term < current_term || voted_for.value_or(m.from) != m.from || !is_up_to_date)
            return Send(m.from, "denied");
        voted_for = m.from;
        has_reset_timer = true;
        Send(m.from, "granted");
    }

    // Differs: a reply says which request it answers.
    void OnAppend(const Message& m, const AppendEntries& request) {
        if (m.term < current_term) return Send(m.from, "failure", {0});
        role = Role::kFollower;
        has_reset_timer = true;
        Index index = request.prev_log.index;
        if (index > last_index() || log[index].term != request.prev_log.term)
            return Send(m.from, "failure", {index});
        for (const Entry& entry : request.entries) {
            index += 1;
            if (index <= last_index() && log[index].term != entry.term) log.resize(index);
            if (index > last_index()) log.push_back(entry);
        }
        // Differs: commitIndex never falls.
        commit_index = std::max(commit_index, std::min(request.leader_commit, index));
        Send(m.from, "success", {index});
    }

    // Differs: RequestVote is sent only once.
    void Timeout() {
        if (role == Role::kLeader) return;
        role = Role::kCandidate;
        current_term += 1;
        voted_for = id;
        has_reset_timer = true;
        for (const NodeId peer : peers) Send(peer, "vote", {last_index(), log.back().term});
        votes.clear();
        CountVote(id);
    }

    void CountVote(NodeId voter) {
        votes.insert(voter);
        if (!IsMajority(votes.size())) return;
        role = Role::kLeader;
        for (const NodeId peer : peers) {
            next_index[peer] = last_index() + 1;
            match_index[peer] = sent_index[peer] = 0;
        }
        Heartbeat();
    }

    void Heartbeat() {
        if (role != Role::kLeader) return;
        for (const NodeId peer : peers) SendAppend(peer);
    }

    void SendAppend(NodeId peer) {
        const Index prev_index = next_index[peer] - 1;
        std::vector<std::uint64_t> fields{prev_index, log[prev_index].term, commit_index};
        for (Index index = prev_index + 1; index <= last_index(); ++index) {
            fields.push_back(log[index].term);
            sent_index[peer] = index;
        }
        Send(peer, "append", fields);
    }

    void Replicate(NodeId peer) {
        if (last_index() >= next_index[peer] && match_index[peer] >= sent_index[peer])
            SendAppend(peer);
    }

    void Propose(const std::shared_ptr<const Payload>& command) {
        if (role != Role::kLeader) return;
        log.push_back({current_term, command});
        for (const NodeId peer : peers) Replicate(peer);
        Commit();
    }

    // Differs: outdated replies are ignored.
    void OnAppendReply(NodeId peer, const AppendEntriesReply& reply) {
        if (reply.success && reply.match_index >= match_index[peer]) {
            match_index[peer] = reply.match_index;
            next_index[peer] = reply.match_index + 1;
            Commit();
            Replicate(peer);
        } else if (!reply.success && reply.prev_log_index + 1 == next_index[peer] &&
                   reply.prev_log_index > match_index[peer]) {
            next_index[peer] -= 1;
            SendAppend(peer);
        }
    }

    void Commit() {
        for (Index n = commit_index + 1; n <= last_index(); ++n) {
            std::size_t count = 1;
            for (const NodeId peer : peers) count += match_index[peer] >= n ? 1U : 0U;
            if (IsMajority(count) && log[n].term == current_term) commit_index = n;
        }
    }
};

void RequireEqual(Model& model, const Server& server) {
    const Node& node = server.node;
    std::string sent;
    for (const Message& message : server.out) sent += Text(message);
    REQUIRE(sent == std::exchange(model.sent, {}));
    REQUIRE(server.Events<TimerRestarted>().empty() != std::exchange(model.has_reset_timer, false));
    REQUIRE(node.role() == model.role);
    REQUIRE(node.current_term() == model.current_term);
    REQUIRE(node.voted_for() == model.voted_for);
    REQUIRE(node.commit_index() == model.commit_index);
    REQUIRE(node.last_applied() == model.commit_index);
    std::vector<Entry> log{Entry{}};
    for (Index i = 1; i <= node.log().last_index(); ++i) log.push_back(node.log().At(i));
    REQUIRE((log == model.log));
    if (model.role != Role::kLeader) return;
    for (const NodeId peer : model.peers) {
        REQUIRE(server.ProgressOf(peer).next_index == model.next_index[peer]);
        REQUIRE(server.ProgressOf(peer).match_index == model.match_index[peer]);
    }
}

// Gives one server and its model a random input, and returns that server.
NodeId TakeRandomStep(Network& network, std::vector<Model>& models, Rng& rng) {
    std::vector<Message>& in_flight = network.in_flight;
    while (!in_flight.empty() && !rng.OneIn(5)) {
        const std::size_t i = rng.Below(in_flight.size());
        const Message message = in_flight[i];
        if (!rng.OneIn(10)) in_flight.erase(in_flight.begin() + static_cast<std::ptrdiff_t>(i));
        if (rng.OneIn(8)) continue;
        network[message.to].Step(message);
        models[Number(message.to) - 1].Receive(message);
        return message.to;
    }
    Model& model = models[rng.Below(models.size())];
    Server& server = network[model.id];
    if (rng.OneIn(30)) {
        server.Restart();
        model.Restart();
    } else if (rng.OneIn(7)) {
        server.Campaign();
        model.Timeout();
    } else if (rng.OneIn(3)) {
        server.Heartbeat();
        model.Heartbeat();
    } else {
        const auto command = Put("x", std::to_string(rng.Below(1'000)));
        server.Propose(command);
        model.Propose(command);
    }
    return model.id;
}

}  // namespace

TEST_CASE("Figure 2: the default servers do what a literal model does") {
    Index committed_count = 0;
    for (std::uint64_t seed = 0; seed < Scaled(300); ++seed) {
        CAPTURE(seed);
        Rng rng(seed);
        const auto size = static_cast<std::uint32_t>(1 + seed % 5);
        Network network(size, NodeOptions());
        std::vector<Model> models;
        for (std::uint32_t n = 1; n <= size; ++n) {
            models.push_back({NodeId{n}, VotersUpTo(size)->voters});
            std::erase(models.back().peers, NodeId{n});
        }
        for (std::uint32_t step = 0; step < 200 * size; ++step) {
            const NodeId id = TakeRandomStep(network, models, rng);
            RequireEqual(models[Number(id) - 1], network[id]);
            network.Collect();
        }
        if (size >= 3) committed_count += network.monitor.committed_log().last_index();
    }
    CHECK(committed_count > Scaled(1'000));
}

}  // namespace raft::figure_2_model_test
