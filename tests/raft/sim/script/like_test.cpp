// Tests the `like` profiles and the features that real systems add around the protocol.
//
// Covers edge cases that tests/paper/real_systems_test.cpp does not, and random runs of each
// profile.
#include <doctest/doctest.h>

#include <algorithm>

#include "raft/base/text.h"
#include "raft/sim/script/profiles.h"
#include "raft/verify/fuzz/fuzzer.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::like_test {

namespace {

Cluster WithLeader(std::string_view like) {
    Cluster cluster;
    Do(cluster, {"cluster 3 extended", like, "timeout S1", "run 3s", "expect leader S1"});
    return cluster;
}

}  // namespace

TEST_CASE("like: switching profiles mid-run works, and \"paper\" restores the defaults") {
    Cluster cluster = WithLeader("like paper");
    for (const Profile& profile : Profiles()) {
        Do(cluster,
           {std::string("like ") + profile.name, "run 3s", "expect leader S1 and not term 2"});
        CHECK(cluster.options() == OptionsLike(*FindProfile(profile.name)));
    }
    Do(cluster, {"set loss 1%", "like paper"});
    CHECK(cluster.options() == ClusterOptions{.loss_rate = 10'000});
    CHECK(Help("etcd")->find("Not simulated: ") != std::string::npos);
}

TEST_CASE("like: the notice names the situations that the profile does not cover") {
    struct Case {
        std::string profile;
        std::string commands;
        std::string situation;  // Empty if there is no notice.
    };
    const std::string during_fault = "adding or removing a server while";
    const std::string unreliable = "messages between servers";
    for (const Case& one : std::vector<Case>{
             {"etcd", "crash S3;remove S2", during_fault},
             {"etcd", "crash S3;add S4 learner", during_fault},
             {"etcd", "crash S3;at 4s remove S2;run 2s;restart S3", during_fault},
             {"nats", "isolate S3;remove S3", during_fault},
             {"nats", "remove S3;isolate S3", during_fault},
             {"etcd", "remove S2;crash S3", during_fault},
             {"etcd", "add S4;crash S3", during_fault},
             {"etcd", "remove S3;crash S3", ""},
             {"nats", "remove S3;run 3s;isolate S3", ""},
             {"nomad", "pause S3;remove S2", during_fault},
             {"nomad", "pause S2;transfer S2", "leader, nor the command"},
             {"etcd", "crash S3;remove S3;run 1s;add S4", ""},
             {"etcd", "crash S3;restart S3;remove S2", ""},
             {"ovsdb", "remove S3;run 1s;remove S1", "a cluster of this size"},
             {"etcd", "demote S3", "demoting"},
             {"vault", "add S4 learner;run 1s;promote S4", "promoting"},
             {"seaweedfs", "add S4", "adding a server"},
             {"rabbitmq", "remove S3", "removing a server"},
             {"etcd", "pause S1;resume S1;clock S1 2", "a paused leader"},
             {"etcd-3.4", "pause S1;resume S1;clock S1 2", "clock drift"},
             {"etcd-3.4", "isolate S1;pause S1", "a pause together"},
             {"etcd-3.4", "pause S1;crash S2", "a pause together"},
             {"etcd-3.4", "pause S1;run 5s;pause leader", "a pause together"},
             {"etcd-3.4", "isolate S2;heal;pause S1;resume S1;crash S2", ""},
             {"etcd-3.4", "pause S2", "other than the leader"},
             {"etcd-3.4", "pause S1;pause S2;pause S3", "other than the leader"},
             {"nats", "crash S2;transfer S2;snapshot S1", "\"transfer S2\""},
             {"nats", "at 4s transfer S2", ""},
             {"nats", "at 4s transfer S2;run 2s", "\"transfer S2\""},
             {"etcd", "snapshot S1", "\"snapshot S1\""},
             {"etcd", "timeout S2", "\"timeout S2\""},
             {"etcd", "put x 1;get x;say \"Hello\"", ""},
             {"etcd", "get x mode local", "mode local"},
             {"etcd", "set prevote on", ""},
             {"etcd", "set prevote off", "a changed option"},
             {"paper", "break forget-vote;like etcd", "option or rule"},
             {"vault", "crash S1;crash S2;crash S3", "all servers"},
             {"rabbitmq", "partition {S1} {S2 S3};isolate S2", ""},
             {"rabbitmq", "cut S1 S2", "partial"},
             {"rabbitmq", "isolate S1;heal S1 -> S2;heal", "partial"},
             {"etcd", "set loss 1%", unreliable},
             {"etcd", "latency S1 S2 1s", unreliable},
             {"etcd", "latency S1 S2 10ms", ""},
             {"etcd", "hold S1 -> S2", unreliable},
             {"etcd", "run until sent AppendEntries S1 S2;drop S1 -> S2", unreliable},
             {"etcd", "run until sent AppendEntries S1 S2;delay S1 -> S2 1s", unreliable},
             {"etcd", "run until sent AppendEntries S1 S2;duplicate S1 -> S2", unreliable},
             {"etcd", "bandwidth S1 S2 1MB/s", "bandwidth"},
             {"etcd", "cut S1 -> C1", ""},
             {"vault", "cut S1 -> C1", "lost reply"},
             {"etcd", "put x 1 to S1;drop ClientRequest", "lost client request"},
             {"nats-2.9", "fsync S1 5s", "slow disk"},
             {"nomad", "disk S1 full", "full disk"},
             {"etcd", "disk S1 hung", "damaged disk"},
             {"etcd", "crash S2 torn", "damaged disk"},
             {"etcd", "wipe S2", "lost its data"},
             {"seaweedfs", "crash S2;restart S2", ""},
             {"paper", "crash S3;remove S2", ""},
             {"paper", "pause S3;resume S3;like etcd", ""},
             {"paper", "pause S3;like etcd", "a paused server"},
             {"etcd", "pause S3;like paper", ""}}) {
        INFO(one.profile, ": ", one.commands);
        Cluster cluster = WithLeader("like " + one.profile);
        REQUIRE(ProfileNotice(cluster.simulation()).empty());
        for (const std::string_view command : SplitAt(one.commands, ';')) Do(cluster, {command});
        const std::string notice = ProfileNotice(cluster.simulation()).english();
        CAPTURE(notice);
        CHECK(notice.empty() == one.situation.empty());
        CHECK(notice.find(one.situation) != std::string::npos);
    }
}

// Stands for a command whose author has not thought of profiles.
struct NewCommand {
    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    bool operator==(const NewCommand&) const = default;
};

TEST_CASE("like: no profile covers a command that is added later") {
    Simulation sim({.voter_count = 3}, 1, OptionsLike(*FindProfile("etcd")), 0, false);
    REQUIRE(sim.Do(NewCommand{}).ok());
    CHECK(sim.situations == std::vector{Situation::kOtherAction});
}

TEST_CASE("like: a profile's clients retry, unless they were measured not to") {
    CHECK(OptionsLike(*FindProfile("vault")).clients_retry);
    CHECK_FALSE(OptionsLike(*FindProfile("etcd"), ExtendedOptions()).clients_retry);
    CHECK(OptionsLike(*FindProfile("ovsdb")).clients_retry);
    CHECK(OptionsLike(0, OptionsLike(*FindProfile("etcd"))) == ClusterOptions{});
}

TEST_CASE("like: a profile says so if the real server outlives a full disk, or was not measured") {
    for (const Profile& profile : Profiles().subspan(1)) {
        const std::string text = profile.unmodeled_behavior.english();
        const bool names_it = text.find("full disk") != std::string::npos ||
                              text.find("disk is full") != std::string::npos;
        CHECK_MESSAGE(names_it == (profile.system() != "etcd"), profile.name);
    }
}

TEST_CASE("like: a name without a version means the newest, and is printed with it") {
    const auto printed = [](const std::string& line) {
        const auto parsed = *ParseLine(line);
        const auto* const error = std::get_if<SyntaxError>(&parsed);
        return error != nullptr ? error->error.english() : Print(std::get<Command>(parsed));
    };
    CHECK(printed("like ETCD") == "like etcd-3.5");
    CHECK(printed("like etcd-3.4.23") == "like etcd-3.4");
    CHECK(printed("like ovsdb") == "like ovsdb-4.0");
    CHECK(printed("like nats") == "like nats-2.15");
    CHECK(printed("like rabbitmq") == "like rabbitmq-4.3");
    for (const char* line : {"like etcd-3.6", "like zookeeper"})
        CHECK(printed(line).find("etcd-3.4, etcd-3.5") != std::string::npos);
}

TEST_CASE("like: with manual apply, a committed configuration waits to be applied") {
    Cluster cluster = WithLeader("like etcd");
    Do(cluster, {"set apply manual", "remove S3", "run 1s", "expect S1 commit 2",
                 "expect members S1 {S1 S2 S3}", "timeout S2", "run 10ms", "expect S2 follower",
                 "apply S1", "expect members S1 {S1 S2}"});
}

TEST_CASE("like: config-when-applied can leave two voters without a leader, as in etcd") {
    for (const std::string applied : {"on", "off"}) {
        Cluster cluster;
        // S2 acknowledges the leader's removal, but receives neither its commit nor the next entry.
        Do(cluster, {"cluster 2", "like etcd", "set config-when-applied " + applied, "timeout S1",
                     "run 1s", "remove S1", "run 2ms", "cut S1 -> S2", "put x 1 to S1", "run 500ms",
                     "heal", "run 60s", applied == "on" ? "expect no leader" : "expect leader S2"});
    }
}

TEST_CASE("like: stop transfers leadership to a live follower, or times out") {
    Cluster cluster = WithLeader("like etcd");
    Do(cluster, {"crash S2", "run 1s", "stop S1", "run 100ms", "expect leader S3 and S1 crashed",
                 "stop S3", "expect not S3 crashed", "run 1100ms", "expect S3 crashed"});
    CHECK(All<LifecycleEvent>(cluster).back().graceful);
}

TEST_CASE("like: a step-down is an error") {
    Cluster cluster = WithLeader("like nomad");
    Do(cluster, {"isolate S1", "put x 2 to S1", "run 700ms"});
    CHECK(cluster.requests().back().status == RequestStatus::kFailed);
}

TEST_CASE("forward: a request and its reply both need the link and the forwarder") {
    const auto status_after = [](std::string_view script) {
        Cluster cluster = WithLeader("set forward on");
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
            Cluster cluster = WithLeader("set forward on");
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

TEST_CASE("like: a removed leader transfers leadership to the most up-to-date voter") {
    Cluster cluster;
    DoAll(cluster,
          "cluster 4; like ovsdb; timeout S1; run 3s; pause S2; remove S1; run 100ms; "
          "expect leader S3");
}

TEST_CASE("like: the time for which a removed server was reachable does not promote it") {
    Cluster cluster = WithLeader("like vault");
    DoAll(cluster, "remove S3; run 20s; add S3; run 5s; expect S3 learner");
}

TEST_CASE("like: with two-way-cuts, one direction stands for the whole link") {
    Cluster cluster = WithLeader("set two-way-cuts on");
    Do(cluster, {"cut S1 -> S2"});
    CHECK(cluster.network().cut_links().size() == 2);
    Do(cluster, {"heal S1 -> S2"});
    CHECK(cluster.network().cut_links().empty());
}

TEST_CASE("like: a default read fails after a step-down; an explicit mode overrides it") {
    Cluster cluster = WithLeader("like vault");
    Do(cluster, {"isolate S1", "get x from S1 mode readindex", "run 100ms"});
    CHECK(cluster.requests().back().waiting());
    Do(cluster, {"run 3s", "get x from S1", "run 100ms"});
    CHECK(cluster.requests().back().status == RequestStatus::kRefused);
}

TEST_CASE("like: a leader without a majority evicts nobody; a silent learner gets no vote") {
    Cluster alone = WithLeader("set evict-after 1s");
    Do(alone, {"isolate S1", "run 3s", "expect members S1 {S1 S2 S3}"});
    Cluster cluster = WithLeader("like vault");
    Do(cluster, {"add S4", "run 1s", "pause S4", "run 20s", "resume S4", "run 13s",
                 "expect S4 learner", "run 2s", "expect not S4 learner"});
}

TEST_CASE("like: a server that a third server can reach is not evicted") {
    Cluster cluster = WithLeader("like consul");
    Do(cluster, {"cut S1 S3", "run 20s", "expect members S1 {S1 S2 S3}", "cut S2 S3", "run 8s",
                 "expect members S1 {S1 S2}"});
}

TEST_CASE("like: a dead leader's last heartbeat does not hide its closed connection") {
    Cluster cluster = WithLeader("like rabbitmq");
    Do(cluster, {"heartbeat S1", "crash S1", "run until leader within 2s"});
}

TEST_CASE("like: the fuzzer finds only the known bugs of the real system") {
    for (std::uint8_t position = 1; position < Profiles().size(); ++position) {
        bool failed = false;
        for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(30), 30); ++seed) {
            CAPTURE(position);
            CAPTURE(seed);
            const verify::FuzzResult result = verify::RunFuzzer(seed, {.profile_index = position});
            failed = failed || result.failure.has_value();
            if (result.failure) CHECK_FALSE(verify::KnownDeviationBehind(result.script).empty());
        }
        if (OptionsLike(position).wipe_on_restart) CHECK(failed);
    }
}

}  // namespace raft::sim::like_test
