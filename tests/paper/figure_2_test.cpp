// Tests the default cluster, which is Figure 2: ordinary demonstrations, and the extensions that
// must work without a new leader's no-op.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <string>

#include "raft/base/text.h"
#include "raft/explain/captions/state_caption.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/monitors/goal.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::figure_2_test {

namespace {

// Five servers, of which S1 leads.
Cluster After(std::string_view script) {
    Cluster cluster;
    DoAll(cluster, "timeout S1; run 100ms");
    DoAll(cluster, script);
    return cluster;
}

std::string Caption(const Cluster& cluster) {
    return explain::DescribeState(cluster).english();
}

// Returns a cluster whose random faults have ended, at the instant at which it has a new leader.
Cluster JustElected(std::uint64_t seed) {
    Cluster cluster({}, seed);
    Rng rng(seed);
    DoAll(cluster, "run until leader; put x 0; run 100ms; set loss 10%");
    for (int i = 0; i < 20; ++i) {
        constexpr std::array kLines{"crash S#",    "restart S#", "restart S#", "isolate S#",
                                    "heal",        "timeout S#", "put x #",    "put x # to S#",
                                    "snapshot S#", "demote S#"};
        (void)Try(cluster, ReplaceAll(rng.Pick(kLines), "#", std::to_string(rng.In(1, 5))));
        cluster.Do(RunFor{rng.In(0, rng.OneIn(2) ? 20 : 300) * kMillisecond});
    }
    for (const NodeId id : {kS1, kS2, kS3, kS4, kS5}) {
        if (cluster.server(id).node().leading() != nullptr)
            Do(cluster, {"crash " + PrintServer(id)});
        if (!cluster.server(id).up()) Do(cluster, {"restart " + PrintServer(id)});
    }
    DoAll(cluster, "heal; set loss 0%; run until leader");
    return cluster;
}

}  // namespace

TEST_CASE("Figure 2: each ordinary demonstration makes its point") {
    for (const auto& entry : std::filesystem::directory_iterator("tests/paper/demos")) {
        CAPTURE(entry.path().string());
        Cluster cluster;
        std::ifstream file(entry.path());
        for (std::string line; std::getline(file, line);) {
            if (!line.starts_with('#')) Do(cluster, {line});
        }
        CHECK(All<StallEvent>(cluster).empty());
    }
}

TEST_CASE("Figure 2: a vote survives a crash at the instant at which it is cast") {
    Cluster cluster;
    DoAll(cluster, "timeout S3; run until S4 voted S3; crash S4; restart S4; expect S4 voted S3");
}

TEST_CASE("Figure 2: three missing entries cause three rejections, whenever the heartbeat is due") {
    for (int latency = 1; latency <= 12; ++latency) {
        const Cluster cluster = After("set latency " + std::to_string(latency) +
                                      "ms; crash S5; put x 1; put x 2; put x 3; run 300ms; timeout "
                                      "S2; run 100ms; restart S5; run 500ms");
        CHECK(std::ranges::count(AllNodeEvents<AppendJudged>(cluster), AppendVerdict::kTooShort,
                                 &AppendJudged::verdict) == 3);
    }
}

TEST_CASE("Figure 2: the first message to a returning follower is its snapshot") {
    for (int wait = 60; wait < 200; wait += 10) {
        Cluster cluster = After("crash S5; put x 1; run 100ms; snapshot S1; run " +
                                std::to_string(wait) + "ms; restart S5");
        while (!cluster.server(kS5).node().leader()) Do(cluster, {"run 1ms"});
        CHECK(cluster.server(kS5).node().snapshot() != nullptr);
    }
}

TEST_CASE("Figure 2: waiting for the next write is explained, and is no stall") {
    Cluster cluster = After("put x 1; run until S1 commit 1; crash S1; timeout S2; run 5s");
    CHECK(Caption(cluster) ==
          "S2 leads, but does not know that x=1 is committed. It will know after the next write.");
    CHECK(All<StallEvent>(cluster).empty());
    DoAll(cluster, "get x; run 9ms");
    CHECK(Caption(cluster) ==
          "S2 appended a no-op, because a read needs a committed entry of its term.");
    DoAll(cluster, "run 100ms; expect read C1 x=1");

    cluster = After("isolate S1; put x 1 to S1; run 20ms; timeout S2; run 50ms; heal; run 200ms");
    CHECK(Caption(cluster) ==
          "S2 leads. S1 still has x=1 from an earlier term; a write to S2 would replace it.");
    DoAll(cluster, "put x 2; run 50ms; expect log S1 [2:x=2]");
}

TEST_CASE("Figure 2: a write whose result depends on the next one is unanswered, and no stall") {
    for (const char* const script : {"isolate S1; put x 1; run 1s; heal; run 8s",
                                     "put x 1; run until S2 holds 1:x=1; hold -> S1; timeout S2; "
                                     "run 1s; drop AppendEntriesReply all; release; run 8s"}) {
        Cluster cluster = After(script);
        CHECK(cluster.requests().front().waiting());
        CHECK(All<StallEvent>(cluster).empty());
        CHECK_FALSE(OverdueGoal(cluster).has_value());
        DoAll(cluster, "put y 1 as C2; run 200ms");
        CHECK_FALSE(cluster.requests().front().waiting());
    }
}

TEST_CASE("Figure 2: a membership change waits for its no-op") {
    const std::string added = "; expect members S2 {S1 S2 S3 S4 S5 S6}";
    After("hold timers; add S6 when-ready; crash S1; timeout S2; run 1s" + added);
    After("pause S1; add S6; resume S1; run 1s" + added);
    Cluster cluster = After("isolate S1; add S6");
    CHECK(ErrorFrom(cluster, "remove S5").starts_with("another membership change"));
    DoAll(cluster, "run 2s; expect members S2 {S1 S2 S3 S4 S5}");
    CHECK(AllNodeEvents<ChangeJudged>(cluster).at(0).verdict == ChangeVerdict::kLost);
    CHECK(After("hold -> S1; add S6; run 9s").stalls().at(0).kind == Stall::kAlone);
}

TEST_CASE("Figure 2: retries that grow do not swamp a slow link") {
    const Cluster cluster =
        After("set bandwidth 20kB/s; load 100/s for 3s; run 8s; expect commit 300");
    CHECK(cluster.highest_term() == 1);
}

TEST_CASE("Figure 2: a client that registers uses its session") {
    After(
        "register C1; run 100ms; increment x 1; run 100ms; retry C1; run 1s; expect state S1 x=1");
}

TEST_CASE("Figure 2: a long log neither stalls a repair nor defeats an addition") {
    Cluster cluster = After("crash S5; load 40/s for 12s; run 13s; timeout S2; run 100ms");
    SUBCASE("a commit needs the repair") {
        DoAll(cluster, "restart S5; crash S3; crash S4; put y 1; run until committed 2:y=1");
    }
    SUBCASE("an addition") {
        DoAll(cluster, "add S6; run 1s; expect members S2 {S1 S2 S3 S4 S5 S6}");
    }
    CHECK(All<StallEvent>(cluster).empty());
}

TEST_CASE("Figure 2: a changed rule gets the slow disk that it needs") {
    CHECK(After("break answer-before-disk").options().fsync_duration.low > 0);
    CHECK(After("set fsync 7us; break answer-before-disk").options().fsync_duration.low == 7);
}

TEST_CASE("Figure 2: after random faults, reads, changes and snapshots need no further write") {
    int inherited_count = 0;
    for (std::uint64_t seed = 0; seed < Scaled(200); ++seed) {
        CAPTURE(seed);
        const Cluster elected = JustElected(seed);
        const auto leader_of = [](const Cluster& cluster) -> const Node& {
            return cluster.server(cluster.leader().value()).node();
        };
        inherited_count += leader_of(elected).configuration_pending() ? 1 : 0;
        for (const std::string_view action :
             {"run 0ms", "get x as C2", "add S6 when-ready", "remove S5 when-ready"}) {
            CAPTURE(action);
            Cluster cluster = elected;
            Do(cluster, {action, "run 1s"});
            // A removed server would go on campaigning.
            if (action.starts_with("remove")) Do(cluster, {"crash S5"});
            // A leader that steps down refuses the read, and the client does not retry by itself.
            const bool has_new_leader = leader_of(elected).current_term() < cluster.highest_term();
            if (action.starts_with("get") && has_new_leader) {
                CHECK_FALSE(cluster.requests().back().waiting());
                Do(cluster, {action});
            }
            Do(cluster, {"run 2s"});
            const Node& leader = leader_of(cluster);
            CHECK_FALSE(leader.configuration_pending());
            CHECK_FALSE(leader.configuration().joint());
            CHECK(leader.configuration().IsVoter(NodeId{6}) == action.starts_with("add"));
            CHECK(leader.configuration().IsMember(kS5) != action.starts_with("remove"));
            if (action.starts_with("get"))
                CHECK(cluster.requests().back().result_value.has_value());
            for (const Progress& follower : leader.leading()->progress)
                CHECK(follower.match_index == leader.log().last_index());
        }
    }
    CHECK(inherited_count > 0);
}

TEST_CASE("Figure 2: a read's no-op is sent once, whenever the heartbeat is due") {
    for (int wait = 0; wait < 60; wait += 3) {
        CAPTURE(wait);
        // The commit, which starts the read's own round, takes at least 18 ms.
        const Cluster cluster = After("run " + std::to_string(wait) + "ms; get x; run 17ms");
        CHECK(std::ranges::count_if(All<MessageEvent>(cluster), [](const MessageEvent& event) {
                  const auto* const append = std::get_if<AppendEntries>(&event.message.body);
                  return event.fate == MessageFate::kSent && append != nullptr &&
                         !append->entries.empty();
              }) == 4);
    }
}

TEST_CASE("Figure 2: a write that waits for the next one hides no later request that is stuck") {
    const Cluster cluster =
        After("isolate S1; put x 1; run 1s; heal; run 1s; get x as C2; drop ClientRequest; run 8s");
    REQUIRE(cluster.requests().front().waiting());
    CHECK(OverdueGoal(cluster) ==
          Goal{.kind = Goal::Kind::kAnswered, .client = cluster.requests().back().client});
}

}  // namespace raft::sim::figure_2_test
