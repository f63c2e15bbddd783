// Tests that servers and clients know only what they have received.
//
// Every link has the same fixed latency. For less than that time after a fault, no news of it can
// have arrived anywhere. A copy of the cluster without the fault must therefore behave the same,
// except at the faulty server and at servers to which the network has lost something.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/random.h"
#include "raft/explain/verdicts/verdicts.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/helpers.h"
#include "tests/seeds.h"

namespace raft::sim::knowledge_test {

namespace {

constexpr Micros kLatency = 20 * kMillisecond;
constexpr NodeId kAllClients{};

// What a server or client received, did or missed.
struct Step {
    std::string text{};
    bool is_loss = false;  // The network lost something that was addressed to it.

    bool operator==(const Step&) const = default;
};

std::map<NodeId, std::vector<Step>> StepsByActor(const Cluster& cluster) {
    std::map<NodeId, std::vector<Step>> steps;
    for (const Event& event : cluster.events()) {
        const std::string time = std::to_string(event.at) + "us ";
        if (const auto* sent = std::get_if<MessageEvent>(&event.body)) {
            const Message& message = sent->message;
            steps[sent->fate == MessageFate::kSent ? message.from : message.to].push_back(
                {time + raft::NameOf(TypeOf(message)) + " " + PrintServer(message.from) + " -> " +
                     PrintServer(message.to) + " term " + std::to_string(message.term),
                 sent->fate == MessageFate::kLost});
        } else if (const auto* request = std::get_if<RequestEvent>(&event.body)) {
            using enum RequestStep;
            const RequestStep step = request->step;
            const bool is_at_server = step == kAppended || step == kReadServed ||
                                      step == kForwarded || step == kRelayLost ||
                                      step == kExecutedAgain;
            NodeId actor = is_at_server ? *event.server : kAllClients;
            if (step == kForwardLost) actor = *request->leader_hint;
            steps[actor].push_back(
                {time + NameOf(step) + " " + request->command + " " + PrintServer(*event.server),
                 step == kForwardLost || step == kRelayLost});
        } else if (const auto* noted = std::get_if<raft::NodeEvent>(&event.body)) {
            steps[*event.server].push_back({time + "node event " + std::to_string(noted->index())});
        }
    }
    return steps;
}

// Applies `fault` to `cluster`, lets less than the latency pass, and compares with a copy that had
// no fault. `faulty_server` is the server that the fault itself changes, if any.
void CheckUnnoticed(Cluster& cluster, const std::string& fault,
                    std::optional<NodeId> faulty_server) {
    cluster.ClearEvents();
    Cluster unharmed = cluster;
    if (!Try(cluster, fault).ok()) return;
    const Micros end = cluster.now() + kLatency - 1;
    cluster.RunUntil(end);
    unharmed.RunUntil(end);
    auto steps = StepsByActor(cluster);
    auto expected_steps = StepsByActor(unharmed);
    for (std::uint32_t number = 0; number <= cluster.servers().size(); ++number) {
        const NodeId actor{number};
        if (actor == faulty_server) continue;
        steps[actor].push_back({"nothing more"});
        expected_steps[actor].push_back({"nothing more"});
        const auto [step, expected] = std::ranges::mismatch(steps[actor], expected_steps[actor]);
        if (step == steps[actor].end() || step->is_loss || expected->is_loss) continue;
        FAIL_CHECK("after \"" << fault << "\", " << (number == 0 ? "a client" : PrintServer(actor))
                              << " has: " << step->text << "; without it: " << expected->text);
    }
}

}  // namespace

TEST_CASE("knowledge: no server or client reacts to a fault before news of it can arrive") {
    for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(Scaled(40), 8); ++seed) {
        CAPTURE(seed);
        Rng rng(seed);
        const auto any_server = [&] { return NodeId{static_cast<std::uint32_t>(rng.In(1, 5))}; };
        Cluster cluster = ExtendedCluster({.voter_count = 4, .spare_count = 1}, seed);
        // Timers are short, so that everything that a server does by itself happens in the period.
        DoAll(cluster,
              "set latency 20ms; set heartbeat 15ms; set checkquorum on; set forward on; "
              "set default-read leader; crash S5; timeout S1; run 200ms; load 60/s");
        for (int round = 0; round < 40; ++round) {
            const NodeId server = any_server();
            const std::string name = PrintServer(server);
            // These requests arrive during the period that is compared.
            Do(cluster, {"put x 1 to " + PrintServer(any_server()) + " as C2 no-session",
                         "get x from " + PrintServer(any_server()) + " as C3", "run 10ms"});
            if (rng.Percent(50)) {
                const std::vector<std::string> faults = {
                    "isolate " + name, "cut " + name + " -> " + PrintServer(any_server()), "heal",
                    "heal"};
                const std::string fault = rng.Pick(faults);
                if (fault != "cut " + name + " -> " + name) CheckUnnoticed(cluster, fault, {});
            } else if (!cluster.server(server).up()) {
                CheckUnnoticed(cluster, "restart " + name, server);
            } else if (cluster.server(server).paused()) {
                CheckUnnoticed(cluster, "resume " + name, server);
            } else {
                const std::vector<std::string> faults = {"crash ", "stop ", "pause ", "timeout "};
                CheckUnnoticed(cluster, rng.Pick(faults) + name, server);
            }
            // Nothing that the fault caused may still be in flight at the next one.
            cluster.RunUntil(cluster.now() + rng.In(2 * kLatency, 10 * kLatency));
        }
    }
}

TEST_CASE("knowledge: a late rejection answers the attempt that it was sent for") {
    Cluster cluster = ExtendedCluster();
    // S2 rejects the first attempt only after the client has retried at S3, which is paused too.
    DoAll(
        cluster,
        "cluster 5 extended; set election-timeout 1s..1s; set latency 10ms; timeout S2; run 100ms; "
        "put x 0 no-session; run 100ms; transfer S1; run 100ms; pause S2; pause S3; "
        "put x 1 no-session; run 1100ms; resume S2; run 100ms");
    CHECK(cluster.requests().back().attempt_count == 2);
    CHECK(cluster.requests().back().last_contacted_server == kS3);
}

}  // namespace raft::sim::knowledge_test
