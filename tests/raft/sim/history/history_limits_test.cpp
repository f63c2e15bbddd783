// Tests that a long history stays within its memory limits.
//
// Checkpoints and event digests are evicted, yet every position and digest must remain
// recoverable.
#include <doctest/doctest.h>
#ifdef __APPLE__
#include <malloc/malloc.h>
#else
#include <malloc.h>
#endif

#include <string>
#include <vector>

#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/history/history.h"
#include "tests/raft/sim/history_helpers.h"
#include "tests/raft/sim/state_text.h"

namespace raft::sim::history_limits_test {

namespace {

struct Seen {
    HistoryCursor cursor{};
    std::string state{};
};

std::size_t BytesInUse() {
#if defined(__APPLE__)
    return mstats().bytes_used;
#elif defined(_WIN32)
    std::size_t bytes = 0;
    for (_HEAPINFO block{}; _heapwalk(&block) == _HEAPOK;)
        bytes += block._useflag == _USEDENTRY ? block._size : 0;
    return bytes;
#else
    const struct mallinfo2 info = mallinfo2();
    return info.uordblks + info.hblkhd;
#endif
}

}  // namespace

TEST_CASE("history limits: a command that exceeds the memory limit is rolled back") {
    const HistoryLimits limits{.events_per_checkpoint = 1024,
                               .max_checkpoints = 4,
                               .max_digests = 10'000,
                               .protected_digest_blocks = 1,
                               .max_bytes = 10'000'000};
    History history(Cluster(), limits);
    REQUIRE(history.Do(RunFor{500 * kMillisecond}).ok());
    REQUIRE(history.Do(Load{.commands_per_second = 10'000}).ok());
    REQUIRE(history.Do(RunFor{10 * kMillisecond}).ok());
    const std::string before = StateText(history.cluster());
    const std::size_t events = history.cluster().events().size();

    const Status status = history.Do(RunFor{3600 * kSecond});

    REQUIRE(!status.ok());
    CHECK(status.error().english().find("more than 500 MB") != std::string::npos);
    CHECK(StateText(history.cluster()) == before);
    CHECK(history.cluster().events().size() == events);
    CHECK(history.at_end());
    CHECK(!history.Do(StepOnce{StepUnit::kViolation, 1}).ok());
    CHECK(StateText(history.cluster()) == before);
    CHECK(history.Do(RunFor{10 * kMillisecond}).ok());

    // Playback also stops at the limit, but seeking and actions still work.
    while (!history.is_budget_exhausted()) {
        history.ClearEvents();
        history.RunUntil(history.now() + 5 * kMillisecond);
    }
    (void)history.TakeFailure();
    history.ClearEvents();
    const Micros end = history.now();
    history.RunUntil(end + kSecond);
    CHECK(history.now() == end);
    CHECK(!history.TakeFailure().ok());
    history.SeekToTime(end / 2);
    history.RunUntil(end / 2 + 5 * kMillisecond);
    CHECK(history.now() == end / 2 + 5 * kMillisecond);
    CHECK(history.TakeFailure().ok());
    CHECK(history.Do(Crash{NodeId{1}, {}}).ok());
}

TEST_CASE("history limits: a long run grows only by one shared copy of the log") {
    const HistoryLimits limits{.events_per_checkpoint = 1024,
                               .max_checkpoints = 8,
                               .max_digests = 10'000,
                               .protected_digest_blocks = 1};
    History history(Cluster(), limits);
    REQUIRE(history.Do(Load{.commands_per_second = 2000}).ok());
    const auto run_until = [&](Micros at) {
        while (history.now() < at) {
            history.RunUntil(history.now() + 100 * kMillisecond);
            history.ClearEvents();
        }
    };
    run_until(5 * kSecond);
    const Index entries = history.cluster().server(NodeId{1}).node().log().last_index();
    const std::size_t bytes = BytesInUse();

    run_until(20 * kSecond);

    const Index more = history.cluster().server(NodeId{1}).node().log().last_index() - entries;
    REQUIRE(more > 20'000);
    CHECK((BytesInUse() - bytes) / more < 250);
}

TEST_CASE("history limits: memory stays bounded, and every position and event is recoverable") {
    const HistoryLimits limits{.events_per_checkpoint = 1024,
                               .max_checkpoints = 12,
                               .max_digests = 60'000,
                               .protected_digest_blocks = 4,
                               .max_reloaded_blocks = 4};
    History history(Cluster(), limits);
    REQUIRE(history.Do(Load{.commands_per_second = 300}).ok());
    std::vector<Seen> seen;
    while (history.cluster().last_event() < 400'000) {
        history.RunUntil(history.now() + 500 * kMillisecond);
        history.ClearEvents();
        seen.push_back({history.cursor(), StateText(history.cluster())});
        CHECK(history.checkpoint_count() <= limits.max_checkpoints);
        CHECK(history.digest_count() <= limits.max_digests + (limits.protected_digest_blocks + 1) *
                                                                 EventIndex::kEventsPerBlock);
    }
    const EventIndex& event_index = history.branches()[0].event_index;
    CHECK(event_index.blocks().front().digests.empty());
    for (const Seen& one : seen) {
        history.Go(one.cursor);
        CHECK(StateText(history.cluster()) == one.state);
    }
    // Evicted digests are recomputed on demand, within the limit.
    const std::vector<Event> events = history.Events(0, 1, 20'000);
    REQUIRE(events.size() == 20'000);
    for (EventId id = 1; id <= 20'000; id += 50) {
        const auto noted = history.FindIndexed(0, id);
        REQUIRE(noted.has_value());
        CHECK(noted->cause == events[id - 1].cause);
        CHECK(noted->at == events[id - 1].at);
    }
    CHECK(history.digest_count() <=
          limits.max_digests + (limits.protected_digest_blocks + 1) * EventIndex::kEventsPerBlock);
}

TEST_CASE("history limits: back skips the dropped blocks that lack what it looks for") {
    History history(
        Cluster(),
        {.max_digests = 0, .protected_digest_blocks = 1, .max_back_command_work = 40'000});
    Do(history, {"run until leader", "load 500/s", "run 10s"});
    REQUIRE(history.cluster().last_event() > 80'000);
    CHECK(Try(history, "back term").ok());
    CHECK(history.now() < kSecond);
}

TEST_CASE("history limits: a discarded future is not used to replay its replacement") {
    History history(Cluster(), {.events_per_checkpoint = 256, .max_checkpoints = 2});
    Do(history, {"run 10s"});
    const EventId event = history.cluster().last_event() / 2;
    (void)history.Events(0, event, event);
    Do(history, {"goto 1s"});
    SUBCASE("overwritten") {
        history.MarkUndone();
    }
    SUBCASE("on another branch") {}
    Do(history, {"crash S1", "run 8s"});
    const Seen seen{history.cursor(), StateText(history.cluster())};
    Do(history, {"run 9s"});
    history.Go(seen.cursor);
    CHECK(StateText(history.cluster()) == seen.state);
}

TEST_CASE("history limits: a long run discards the load's requests before the user's") {
    const History history = HistoryFrom(
        {"cluster 1", "run 60s", "put x 1", "put y 1", "run 100ms", "load 500/s", "run 1s"});
    CHECK(history.cluster().requests().size() < 200);
    CHECK(history.cluster().requests().front().command() == "put x 1");
}

}  // namespace raft::sim::history_limits_test
