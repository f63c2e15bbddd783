// Tests that clients' requests and replies can be dropped, held, delayed and cut.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/explain/events/describe.h"
#include "raft/explain/why_not/why_not.h"
#include "tests/harness.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"

namespace raft::sim::client_faults_test {

namespace {

// S1 leads, every message takes 10 ms, and C1's session is open at index 2.
Cluster Started() {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, "set latency 10ms; timeout S1; run 100ms; register C1; run 100ms");
    cluster.ClearEvents();
    return cluster;
}

// S1 leads, and the followers forward requests to it.
Cluster Forwarding() {
    Cluster cluster = ExtendedCluster({.voter_count = 3});
    DoAll(cluster, "set forward on; timeout S1; run 3s; expect leader S1");
    return cluster;
}

std::vector<std::string> TransitTexts(const Cluster& cluster) {
    std::vector<std::string> texts;
    for (const Event& event : cluster.events()) {
        const auto* const request = std::get_if<RequestEvent>(&event.body);
        if (request != nullptr && request->fate != MessageFate::kSent)
            texts.push_back(explain::Describe(event).text);
    }
    return texts;
}

// Returns the short answer to "why not answered C1", and checks that after `repair` C1 is answered.
std::string ReasonRemovedBy(Cluster& cluster, std::string_view repair) {
    const Goal goal{.kind = Goal::Kind::kAnswered, .client = ClientId{1}};
    std::string reason = explain::ExplainWhyNot(cluster, goal).answer.english();
    DoAll(cluster, repair);
    DoAll(cluster, "run 2s");
    CHECK(std::ranges::none_of(NonEmpty(cluster.requests()), &Request::waiting));
    CHECK(cluster.requests().back().status == RequestStatus::kDone);
    return reason;
}

using Texts = std::vector<std::string>;

}  // namespace

TEST_CASE("client faults: after a lost reply, only a session keeps the retry from executing") {
    for (const bool in_session : {true, false}) {
        Cluster cluster = Started();
        DoAll(cluster, in_session ? "increment n 1" : "increment n 1 no-session");
        DoAll(cluster, "run until S1 applied 3; drop S1 -> C1; run 100ms");
        CHECK(cluster.requests().back().waiting());
        CHECK(TransitTexts(cluster) ==
              Texts{"The reply to \"write n+=1\" from S1 to C1 was dropped manually."});
        DoAll(cluster, "run until answered; expect S1 leader and S1 term 1 and S1 applied 4");
        DoAll(cluster, in_session ? "expect state S1 n=1" : "expect state S1 n=2");
        CHECK(cluster.violations().empty());
    }
}

TEST_CASE("client faults: a dropped request has no effect, and the stall names the loss") {
    Cluster cluster = Started();
    DoAll(cluster, "put x 1 to S1; drop C1 ->; run 10s; expect log S1 [1 1]");
    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].cause == StallCause::kClientLoss);
    CHECK(ReasonRemovedBy(cluster, "retry C1") ==
          "The request from C1 to S1 was lost, and the client does not retry.");
}

TEST_CASE("client faults: a filter for Raft's messages leaves those of clients alone") {
    Cluster cluster = Started();
    DoAll(cluster, "put x 1 to S1; drop all; hold -> S1; run 11ms; expect log S1 [1 1 1]");
    CHECK(ErrorFrom(cluster, "drop ClientReply") == "no message ClientReply is in flight");
    CHECK(ErrorFrom(cluster, "drop ClientMessage #9") ==
          "no message ClientMessage #9 is in flight");
    CHECK(ErrorFrom(cluster, "duplicate C1 ->").starts_with("a client's message cannot"));
}

TEST_CASE("client faults: a delayed request arrives later, and deliver brings it forward") {
    Cluster cluster = Started();
    DoAll(cluster, "put x 1 to S1; delay ClientRequest 50ms; run 59ms; expect log S1 [1 1]");
    DoAll(cluster, "run 1ms; expect log S1 [1 1 1]; run until S1 applied 3; delay -> C1 10s");
    CHECK(ReasonRemovedBy(cluster, "deliver ClientReply") == "A message from S1 to C1 is delayed.");
}

TEST_CASE("client faults: the stall names a delayed message, and a held forwarded reply") {
    for (const char* const fault : {"put x 1 to S1; delay C1 -> 20s",
                                    "set forward on; hold ClientReply S1 -> S2; put x 1 to S2"}) {
        CAPTURE(fault);
        Cluster cluster = Started();
        DoAll(cluster, std::string(fault) + "; run 10s");
        REQUIRE(cluster.stalls().size() == 1);
        CHECK(cluster.stalls()[0].cause == StallCause::kClientLink);
    }
}

TEST_CASE("client faults: a hold applies to later messages, in every mode") {
    for (const char* const mode : {"set clock auto", "set clock manual", "set requests manual"}) {
        CAPTURE(mode);
        Cluster cluster = Started();
        DoAll(cluster, "hold ClientReply; put x 1 to S1; run 11ms");
        Do(cluster, {mode, "run 100ms", "expect S1 applied 3 and not answered \"put x 1\"",
                     "release", "run 1ms", "expect answered \"put x 1\""});
        CHECK(TransitTexts(cluster) ==
              Texts{"The reply to \"write x=1\" from S1 to C1 was held in the network.",
                    "The reply to \"write x=1\" from S1 to C1 was released."});
    }
}

TEST_CASE("client faults: a held request waits for deliver once requests are manual") {
    Cluster cluster = Started();
    DoAll(cluster, "put x 1 to S1; hold C1 -> S1; set requests manual; release; run 50ms");
    DoAll(cluster, "expect log S1 [1 1]; deliver request 2 to S1; expect log S1 [1 1 1]");
}

TEST_CASE("client faults: a cut applies to one client and direction, until it is healed") {
    Cluster cluster = Started();
    DoAll(cluster,
          "cut S1 -> C1; put y 2 as C2; run 1s; expect answered \"put y 2\"; put x 1; run 10s");
    DoAll(cluster, "expect state S1 x=1; expect not answered \"put x 1\"");
    REQUIRE(cluster.stalls().size() == 1);
    CHECK(cluster.stalls()[0].cause == StallCause::kClientLink);
    CHECK(ReasonRemovedBy(cluster, "heal S1 -> C1") == "The link from S1 to C1 is cut.");
    DoAll(cluster, "cut C1 S2; heal");
    CHECK_FALSE(cluster.network().has_cuts());
}

TEST_CASE("client faults: a reply can be lost between the leader and a forwarding follower") {
    Cluster cluster = Started();
    DoAll(cluster, "set forward on; put x 1 to S2; run until S1 applied 3");
    DoAll(cluster, "drop ClientReply S1 -> S2; run 1s");
    CHECK(ReasonRemovedBy(cluster, "retry C1") ==
          "The reply from S1 to S2 was lost, and the client does not retry.");
}

TEST_CASE("forward: a request and its reply both need the link and the forwarder") {
    const auto status_after = [](std::string_view script) {
        Cluster cluster = Forwarding();
        DoAll(cluster,
              "set latency 10ms; put x 1 to S2 no-session; run 15ms");  // S2 has forwarded.
        DoAll(cluster, script);
        return cluster.requests().back().status;
    };
    using enum RequestStatus;
    CHECK(status_after("run 100ms") == kDone);
    CHECK(status_after("cut S2 -> S1; run 100ms; expect state S1 x=none") == kWaiting);
    CHECK(status_after("crash S1; run 100ms") == kWaiting);
    CHECK(status_after("cut S1 -> S2; run 100ms; expect state S1 x=1") == kWaiting);
    CHECK(status_after("loss S1 S2 100%; run 100ms; expect state S1 x=none") == kWaiting);
    CHECK(status_after("latency S1 S2 120ms; run 100ms; expect state S1 x=1") == kWaiting);
    CHECK(status_after("pause S2; run 100ms; expect waiting 100ms; resume S2; run 20ms") == kDone);
    CHECK(status_after("crash S2; run 100ms; expect state S1 x=1") == kFailed);
}

TEST_CASE("forward: the client hears only from the server that it asked") {
    // A write, a write whose reply waits for the forwarder, a read, and the leader's error.
    for (const std::string request :
         {"put x 1 to S2; run 100ms", "put x 1 to S2; run 15ms; pause S2; run 50ms; resume S2",
          "get x from S2", "put x 1 to S2; run 25ms; crash S1",
          "put x 1 to S2; run 15ms; crash S2"}) {
        const auto after = [&](const std::string& fault) {
            Cluster cluster = Forwarding();
            DoAll(cluster, "set latency 10ms; set default-read leader; " + fault + "; " + request +
                               "; run 100ms");
            return cluster.requests().back();
        };
        CAPTURE(request);
        CHECK_FALSE(after("cut C1 S1").waiting());
        CHECK_FALSE(after("hold ClientReply S1 -> C1").waiting());
        CHECK(after("hold ClientReply S2 -> C1").waiting());
        CHECK(after("cut S2 -> C1").lost_on == HopsBetween(ClientId{1}, kS2)[1]);
    }
}

}  // namespace raft::sim::client_faults_test
