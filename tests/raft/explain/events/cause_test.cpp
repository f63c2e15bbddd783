// Tests the cause chain of an election.
//
// It must end at the fault injected into the leader or its messages or, without a fault, at the
// last reset of the election timer.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "raft/explain/events/describe.h"
#include "tests/raft/sim/helpers.h"

namespace raft::explain::cause_test {

namespace {

// Returns an idle cluster of three led by S1, in which `impatient` has the shortest timeout.
Cluster WithLeader(NodeId impatient = kS2) {
    Cluster cluster({.voter_count = 3, .learner_count = 0, .spare_count = 0}, 7);
    Do(cluster, {"timeout S1", "run 100ms", "expect leader S1", "timer S2 10s", "timer S3 10s"});
    Do(cluster,
       {impatient == kS2 ? "timer S2 150ms" : "timer S3 150ms", "run 400ms", "run until idle"});
    return cluster;
}

// Returns a short label for an event: its kind, or the text of a command.
std::string Word(const Event& event) {
    if (const auto* command = std::get_if<CommandEvent>(&event.body))
        return Print(command->command);
    if (const auto* message = std::get_if<MessageEvent>(&event.body)) {
        return std::string(KindName(event)) + " " + NameOf(TypeOf(message->message));
    }
    const bool noted = std::holds_alternative<raft::NodeEvent>(event.body);
    const bool restarted =
        noted && std::holds_alternative<TimerRestarted>(std::get<raft::NodeEvent>(event.body));
    return restarted ? "heard" : KindName(event);
}

// Runs until the election timer of `server` fires, and returns that event's cause chain, back to
// the root or to the last timer reset ("heard").
std::string WhyTimedOut(Cluster& cluster, NodeId server, Micros within = 2 * kSecond) {
    const auto timed_out = [&](const Event& event) {
        const auto* fired = std::get_if<TimerFired>(&event.body);
        return fired != nullptr && fired->timer == Timer::kElection && event.server == server;
    };
    const EventId since = cluster.last_event();
    const Micros until = cluster.now() + within;
    while (cluster.now() < until && cluster.StepEvent()) {
        const auto found =
            std::find_if(cluster.events().begin(), cluster.events().end(),
                         [&](const Event& event) { return event.id > since && timed_out(event); });
        if (found == cluster.events().end()) continue;
        std::string chain;
        EventId cause = found->cause;
        for (auto at = found; at != cluster.events().begin();) {
            --at;
            if (at->id != cause) continue;
            chain += (chain.empty() ? "" : " < ") + Word(*at);
            if (Word(*at) == "heard") break;
            cause = at->cause;
        }
        return chain;
    }
    return "(it did not run out)";
}

}  // namespace

TEST_CASE("cause: a crashed or paused leader causes the election timeout") {
    Cluster crashed = WithLeader();
    Do(crashed, {"crash S1"});
    CHECK(WhyTimedOut(crashed, kS2) == "crash < crash S1");
    Cluster paused = WithLeader(kS3);
    Do(paused, {"pause S1"});
    CHECK(WhyTimedOut(paused, kS3) == "pause < pause S1");
    // A crash at a stage is caused by the input that was being processed.
    Cluster at_stage = WithLeader();
    Do(at_stage, {"crash S1 at send"});
    CHECK(WhyTimedOut(at_stage, kS2).substr(0, 7) == "crash <");
}

TEST_CASE("cause: a leader that recovers too late is still the cause") {
    Cluster crashed = WithLeader();
    Do(crashed, {"crash S1", "run 5ms", "restart S1"});
    CHECK(WhyTimedOut(crashed, kS2) == "crash < crash S1");
    Cluster slow = WithLeader();
    Do(slow, {"pause S1", "run 80ms", "set latency 200ms", "resume S1"});
    CHECK(WhyTimedOut(slow, kS2) == "pause < pause S1");
    // It is no longer the cause once another heartbeat has arrived.
    Cluster heard = WithLeader();
    Do(heard,
       {"pause S1", "run 10ms", "resume S1", "run 300ms", "expect leader S1", "hold S1 -> S2"});
    CHECK(WhyTimedOut(heard, kS2) == "heard");
}

TEST_CASE("cause: a server's own pause causes its election timeout if heartbeats are waiting") {
    Cluster cluster = WithLeader();
    Do(cluster, {"pause S2", "at 1500ms resume S2"});
    CHECK(WhyTimedOut(cluster, kS2) == "pause < pause S2");
}

TEST_CASE("cause: a cut link causes the election timeout") {
    Cluster cut = WithLeader();
    Do(cut, {"cut S1 -> S2"});
    CHECK(WhyTimedOut(cut, kS2) == "lost AppendEntries < cut < cut S1 -> S2");
    Cluster isolated = WithLeader(kS3);
    Do(isolated, {"isolate S1"});
    CHECK(WhyTimedOut(isolated, kS3) == "lost AppendEntries < cut < isolate S1");
    Cluster parted = WithLeader(kS3);
    Do(parted, {"partition {S1 S2} {S3}"});
    CHECK(WhyTimedOut(parted, kS3) == "lost AppendEntries < cut < partition {S1 S2} {S3}");
    // If the link was healed and cut again, the second cut is the cause.
    Cluster twice = WithLeader();
    Do(twice, {"cut S1 S2", "heal", "cut S1 -> S2"});
    CHECK(WhyTimedOut(twice, kS2) == "lost AppendEntries < cut < cut S1 -> S2");
}

TEST_CASE("cause: the first lost or dropped heartbeat causes the election timeout") {
    Cluster lossy = WithLeader();
    Do(lossy, {"loss S1 S2 100%"});
    const std::string why = WhyTimedOut(lossy, kS2);
    CHECK(why.substr(0, 44) == "lost AppendEntries < sent AppendEntries < ti");
    Cluster dropped = WithLeader();
    Do(dropped, {"set delivery manual", "run 60ms", "drop AppendEntries S1 -> S2"});
    CHECK(WhyTimedOut(dropped, kS2) == "dropped AppendEntries < drop AppendEntries S1 -> S2");
    // Of two losses, the first is the cause.
    Cluster both = WithLeader();
    Do(both, {"set delivery manual", "run 60ms", "drop AppendEntries S1 -> S2", "isolate S1"});
    CHECK(WhyTimedOut(both, kS2) == "dropped AppendEntries < drop AppendEntries S1 -> S2");
    // Losses on other links, and held messages, are not causes.
    Cluster other = WithLeader(kS3);
    Do(other, {"hold S1 -> S3", "drop S2 -> S1 all", "cut S2 -> S3"});
    CHECK(WhyTimedOut(other, kS3) == "heard");
}

TEST_CASE("cause: a loss is forgotten after a later heartbeat or a restart") {
    Cluster heard = WithLeader();
    Do(heard,
       {"cut S1 -> S2", "run 60ms", "heal", "run 200ms", "expect leader S1", "hold S1 -> S2"});
    CHECK(WhyTimedOut(heard, kS2) == "heard");
    Cluster restarted = WithLeader();
    Do(restarted, {"cut S1 -> S2", "run 60ms", "crash S2", "restart S2"});
    const std::string why = WhyTimedOut(restarted, kS2);
    CHECK(why == "heard");
}

TEST_CASE("cause: a message to a crashed server is lost because of the crash") {
    Cluster cluster = WithLeader();
    Do(cluster, {"crash S3", "run 60ms"});
    std::map<EventId, const Event*> by_id;
    std::size_t lost = 0;
    for (const Event& event : cluster.events()) {
        by_id[event.id] = &event;
        const auto* message = std::get_if<MessageEvent>(&event.body);
        if (message == nullptr || message->fate != MessageFate::kLost) continue;
        REQUIRE(by_id.contains(event.cause));
        CHECK(Word(*by_id.at(event.cause)) == "crash");
        lost += 1;
    }
    CHECK(lost >= 1);
}

TEST_CASE("cause: without a leader, a timeout is caused by the timer's last reset") {
    Cluster fresh({.voter_count = 3, .learner_count = 0, .spare_count = 0});
    fresh.StepEvent();
    std::string causes;
    for (const Event& event : fresh.events()) {
        const auto* fired = std::get_if<TimerFired>(&event.body);
        if (fired != nullptr) causes += Word(fresh.events().at(event.cause - 1)) + ";";
    }
    CHECK(causes == "heard;");
}

}  // namespace raft::explain::cause_test
