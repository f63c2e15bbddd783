// Tests the paper's claims about log replication (5.3) and follower crashes (5.5).
#include <doctest/doctest.h>

#include "raft/base/random.h"
#include "tests/raft/protocol/helpers.h"

namespace raft::replication_test {

namespace {

// S1 leads three servers. S3 has missed three entries that S1 and S2 committed.
Network WithLaggingS3() {
    Network network(3);
    network.Elect(S1);
    network.cut_off = {S3};
    for (const char* value : {"1", "2", "3"}) network.Propose(S1, "x", value);
    network.cut_off = {};
    return network;
}

}  // namespace

TEST_CASE("paper 5.3, §3.5: an entry is committed and applied once a majority stores it") {
    Network network(5);
    network.Elect(S1);
    const ProposeResult proposed = network[S1].Propose(Put("x", "1"));
    network.Collect();
    REQUIRE(proposed.accepted);
    CHECK(network[S1].node.commit_index() < proposed.entry_id.index);

    const std::vector<Message> appends = std::exchange(network.in_flight, {});
    REQUIRE(appends.size() == 4);
    network.Deliver(appends[0]);
    network.Deliver(network.in_flight.back());
    CHECK(network[S1].node.commit_index() < proposed.entry_id.index);
    network.Deliver(appends[1]);
    network.Deliver(network.in_flight.back());

    CHECK(network[S1].node.commit_index() == proposed.entry_id.index);
    CHECK(network[S1].machine.values().at("x") == "1");
}

TEST_CASE("paper 5.3, §3.5: committing an entry commits all before it, other leaders' included") {
    Network network(5);
    network.Elect(S1);
    // An entry of S1 reaches S2 and no majority.
    network.cut_off = {S3, S4, S5};
    network.Propose(S1, "x", "old");
    network.cut_off = {S1};
    network.Elect(S2);

    CHECK(network[S2].node.commit_index() == network[S2].node.log().last_index());
    CHECK(network[S2].machine.values().at("x") == "old");
}

TEST_CASE(
    "paper 5.3, §3.5: followers learn of a commit from the leader's next message and apply it") {
    Network network(3);
    network.Elect(S1);
    network.Propose(S1, "x", "1");
    REQUIRE_FALSE(network[S2].machine.values().contains("x"));

    network.Heartbeat(S1);

    for (const NodeId id : {S2, S3}) {
        CHECK(network[id].node.commit_index() == network[S1].node.commit_index());
        CHECK(network[id].machine == network[S1].machine);
    }
}

TEST_CASE("paper 5.3, §3.5: the leader retries until every follower has every entry") {
    Network network = WithLaggingS3();
    REQUIRE(network[S3].node.log().last_index() == 1);
    REQUIRE(network[S1].node.commit_index() == 4);

    // Committed and applied long ago, and still sent.
    network.Heartbeat(S1);

    CHECK(network[S3].node.log().SameAs(network[S1].node.log()));
}

TEST_CASE("paper 5.3, §3.5: a slow follower does not keep a majority from committing") {
    Network network(5);
    network.Elect(S1);
    network.cut_off = {S4, S5};

    network.Propose(S1, "x", "1");

    CHECK(network[S1].node.commit_index() == network[S1].node.log().last_index());
}

TEST_CASE("paper 5.3, §3.5: a minority commits nothing") {
    Network network(5);
    network.Elect(S1);
    const Index committed = network[S1].node.commit_index();
    network.cut_off = {S3, S4, S5};

    for (int i = 0; i < 5; ++i) {
        network.Propose(S1, "x", "lost");
        network.Heartbeat(S1);
    }

    CHECK(network[S1].node.commit_index() == committed);
    CHECK_FALSE(network[S2].machine.values().contains("x"));
}

TEST_CASE("paper 5.3, §3.5: a follower rejects entries unless the preceding entry matches") {
    Network network(3);
    network.Elect(S1);
    network.Drop();

    // S3 never gets the second entry, so that the third does not match.
    network[S1].Propose(Put("x", "1"));
    network.Drop();
    network[S1].Propose(Put("x", "2"));
    network.Collect();
    for (const Message& message : std::exchange(network.in_flight, {})) {
        if (message.to == S3) network.Deliver(message);
    }

    CHECK(network[S3].node.log().last_index() == 1);
    const auto replies = BodiesOf<AppendEntriesReply>(network.in_flight);
    REQUIRE(replies.size() == 1);
    CHECK_FALSE(replies[0].success);
}

TEST_CASE("paper 5.3, §3.5: a new leader initializes nextIndex to its last log index + 1") {
    Network network = WithLaggingS3();
    network.cut_off = {S3};

    network[S2].Campaign();
    network.Collect();
    network.Deliver(network.in_flight.front());
    network.Deliver(network.in_flight.back());

    REQUIRE(network[S2].node.role() == Role::kLeader);
    CHECK(network[S2].ProgressOf(S1).next_index == 5);
    CHECK(network[S2].ProgressOf(S3).next_index == 5);
    CHECK(network[S2].ProgressOf(S1).match_index == 0);
}

TEST_CASE("paper 5.3, §3.5: a leader overwrites conflicting follower entries, never its own") {
    Network network(5);
    network.Elect(S1);
    network.cut_off = {S2, S3, S4, S5};
    for (const char* value : {"a", "b", "c"}) network.Propose(S1, "x", value);
    network.cut_off = {S1};
    network.Elect(S2);
    network.Propose(S2, "x", "kept");
    const Terms before = TermsOf(network[S2].node.log());
    network.cut_off = {};

    network.Heartbeat(S2);
    network.Heartbeat(S2);

    CHECK(TermsOf(network[S2].node.log()) == before);
    CHECK(network[S1].node.log().SameAs(network[S2].node.log()));
    CHECK(network[S1].machine.values().at("x") == "kept");
    CHECK(network.monitor.violations().empty());
}

TEST_CASE("paper 5.3, §3.5: logs converge despite lost, reordered and duplicated messages") {
    Rng random(17);
    for (int run = 0; run < 60; ++run) {
        Network network(3, {.append_noop = true,
                            .backoff = run % 2 == 0 ? Backoff::kFast : Backoff::kNaive,
                            .max_inflight = run % 3 == 0 ? 1U : 0U});
        for (int step = 0; step < 250; ++step) {
            const NodeId id{static_cast<std::uint32_t>(1 + random.Next() % 3)};
            const std::uint64_t what = random.Next() % 20;
            if (what == 0) network[id].Campaign();
            if (what == 1) network[id].Restart();
            if (what == 2) network[id].Heartbeat();
            // One input at a time, because each discards the output of the previous one.
            if (what > 2 && what < 6) network[id].Propose(Put("x", std::to_string(step)));
            network.Collect();
            if (what < 6 || network.in_flight.empty()) continue;
            const std::size_t which = random.Next() % network.in_flight.size();
            const Message message = network.in_flight[which];
            // Some messages are duplicated, and some are lost.
            if (what < 18) {
                network.in_flight.erase(network.in_flight.begin() +
                                        static_cast<std::ptrdiff_t>(which));
            }
            if (what != 19) network.Deliver(message);
            REQUIRE(network.monitor.violations().empty());
        }
        // Once the network is reliable, one leader makes all logs converge.
        network.Drop();
        network.Heartbeat(S1);  // If S1 leads an old term, it steps down.
        while (network[S1].node.role() != Role::kLeader) {
            network.Elect(S1);
            if (network[S1].node.role() != Role::kLeader) network.Elect(S2);
            if (network[S2].node.role() == Role::kLeader) network.Heartbeat(S2);
        }
        for (int i = 0; i < 3; ++i) network.Heartbeat(S1);
        for (const Server& server : network.servers()) {
            REQUIRE(server.node.log().SameAs(network[S1].node.log()));
            REQUIRE(server.node.commit_index() == network[S1].node.commit_index());
            REQUIRE(server.machine == network[S1].machine);
        }
    }
}

TEST_CASE("paper 5.5, §3.7: a follower that crashed before replying accepts the request again") {
    Network network(3);
    network.Elect(S1);
    network[S1].Propose(Put("x", "1"));
    network.Collect();
    const Message append = network.in_flight.front();
    network.Deliver(append);
    const Terms stored = TermsOf(network[S2].node.log());

    network[S2].Restart();
    network.Deliver(append);

    CHECK(TermsOf(network[S2].node.log()) == stored);
    CHECK(BodiesOf<AppendEntriesReply>(network.in_flight).back().success);
}

TEST_CASE("paper 5.5, §3.7: entries lost in a crash before the write are sent again") {
    Network network(3);
    network.Elect(S1);
    network[S2].auto_persist = false;
    network.Propose(S1, "x", "1");
    REQUIRE(network[S2].node.log().last_index() == 2);

    network[S2].Restart();
    CHECK(network[S2].node.log().last_index() == 1);
    network[S2].auto_persist = true;
    network.Heartbeat(S1);

    CHECK(network[S2].node.log().SameAs(network[S1].node.log()));
}

}  // namespace raft::replication_test
