// Tests the limits on everything that a short script can multiply.
#include <doctest/doctest.h>

#include <string>
#include <variant>

#include "raft/sim/cluster/memory.h"
#include "raft/sim/history/script_runner.h"
#include "tests/raft/sim/helpers.h"
#include "tests/raft/sim/history_helpers.h"

namespace raft::sim::script_limits_test {

namespace {

// Executes `line` until it is refused, which must change nothing. Returns the error, or "" if it
// has succeeded `most` times. "%" in the line stands for a different number each time.
std::string Repeat(History& history, const std::string& line, int most) {
    for (int i = 0; i < most; ++i) {
        std::string numbered = line;
        if (const auto at = line.find('%'); at != std::string::npos)
            numbered.replace(at, 1, std::to_string(i));
        const Position before = history.position();
        const EventId last = history.cluster().last_event();
        const Status status = Try(history, numbered);
        if (status.ok()) continue;
        CHECK(history.position() == before);
        CHECK(history.cluster().last_event() == last);
        return status.error().english();
    }
    return {};
}

bool Has(const std::string& text, const char* part) {
    return text.find(part) != std::string::npos;
}

// Returns a history in which an AppendEntries of about a megabyte is in flight to S2.
History WithLargeMessage() {
    History history;
    std::string entries;
    for (std::size_t i = 0; i < 1'000'000 / sizeof(Entry); ++i) entries += " 1";
    Do(history, {"cluster 3", "set clock manual", "pause S2",
                 "inject AppendEntries S1 -> S2 term=1 entries=[" + entries + "]"});
    return history;
}

}  // namespace

TEST_CASE("script limits: duplicate is refused at a number of messages, and at their size") {
    History history;
    Do(history, {"set delivery manual", "timeout S1", "run 5ms"});
    CHECK(Has(Repeat(history, "duplicate all", 14), "10000 messages in flight"));
    CHECK(history.cluster().network().size() > 5000);

    history = WithLargeMessage();
    CHECK(Has(Repeat(history, "duplicate all", 8), "64 MB"));
    // The messages still count when they wait in a paused server's queue.
    Do(history, {"drop last", "deliver all", "timeout S1"});
    CHECK(BacklogBytes(history.cluster().simulation()) > kBacklogBytesMax / 2);
}

TEST_CASE("script limits: time stops while the backlog is too large, until it is dropped") {
    History history = WithLargeMessage();
    CHECK(Repeat(history, "duplicate last", 65).empty());
    Do(history, {"set clock auto", "set heartbeat 100us", "hold AppendEntries", "timeout S1"});
    history.RunUntil(2 * kSecond);
    CHECK(history.now() < 2 * kSecond);
    CHECK(history.is_budget_exhausted());
    CHECK(Has(history.TakeFailure().error().english(), "64 MB"));
    history.ClearEvents();
    Do(history, {"drop all", "run 1ms"});
}

TEST_CASE("script limits: a command that repeats a step is refused and undone") {
    History history;
    Do(history, {"cluster 25", "set clock manual", "set delivery manual", "timeout S1",
                 "deliver all", "set tick 1s"});
    CHECK(Has(Repeat(history, "tick S1 100000", 1), "too many events at once"));
    CHECK(Try(history, "tick S1 100000").code() == Status::Code::kTooManyEvents);
    Do(history, {"tick S1 25", "pause S1"});
    CHECK(Has(Repeat(history, "tick S1 600", 2), "1000 inputs"));
}

TEST_CASE("script limits: the events of actions count although no time passes") {
    History history(Cluster(), {.max_bytes = 4'000'000});
    Do(history, {"timeout S1", "run 5ms"});
    CHECK(Has(Repeat(history, "delay all 1ms", 2000), "too many events"));
    history.ClearEvents();
    CHECK(Try(history, "delay all 1ms").ok());
}

TEST_CASE("script limits: branches, bookmarks, scheduled commands and values") {
    History history(Cluster(), {.max_branches = 5, .max_bookmarks = 7});
    Do(history, {"run 10ms"});
    CHECK(Has(Repeat(history, "branch b%", 9), "5 branches"));
    Do(history, {"goto 5ms"});
    CHECK(Has(Repeat(history, "crash S1", 1), "5 branches"));
    Do(history, {"switch main", "prune b3", "goto 5ms", "crash S1"});
    CHECK(Has(Repeat(history, "bookmark \"%\"", 9), "7 bookmarks"));
    CHECK(Has(Repeat(history, "at 1s crash S1", 10'001), "10000 commands"));
    CHECK(std::holds_alternative<Script>(ParseScript("put x " + std::string(1000, 'v'))));
    CHECK(std::holds_alternative<SyntaxError>(ParseScript("put x " + std::string(1001, 'v'))));
}

TEST_CASE("script limits: run until ends with an error when the history is full") {
    History history(Cluster(), {.max_bytes = 200'000});
    ScriptRunner runner(std::get<Script>(ParseScript("run until S1 term 99 within 60s")));
    REQUIRE(runner.Advance(history, 60 * kSecond) == ScriptRunner::Stop::kProblem);
    CHECK(Has(runner.problem()->message.english(), "memory"));
}

TEST_CASE("script limits: expensive commands that take no time share a budget") {
    const auto error_of = [](const std::string& setup, const std::string& repeated) {
        std::string text = setup;
        for (int i = 0; i < 40; ++i) text += repeated;
        History history(Cluster(), {.max_command_work = 5000});
        ScriptRunner runner(std::get<Script>(ParseScript(text + "run 2ms\n")));
        runner.Advance(history, kSecond);
        return runner.problem() ? runner.problem()->message.english() : "";
    };
    const std::string manual = "set clock manual\nset tick 1us\n";
    CHECK(error_of(manual, "tick S1 100\ncrash S2\nrestart S2\n") == "");
    CHECK(Has(error_of(manual, "tick S1 1000\n"), "too much computation"));
    CHECK(Has(error_of(manual, "at 1ms tick S1 1000\n"), "too much computation"));
    CHECK(Has(error_of("", "cluster 1\n" + manual + "tick S1 1000\n"), "too much computation"));
    CHECK(Has(error_of("", "cluster 25\n"), "too much computation"));
}

TEST_CASE("script limits: a command is charged for the state only if it copies the state") {
    History history(Cluster(), {.events_per_checkpoint = 1024});
    Do(history, {"cluster 3", "timeout S1", "run until leader"});
    for (int i = 0; i < 5000; ++i) Do(history, {"put k" + std::to_string(i) + " 1", "run 3ms"});
    Do(history, {"run 10s"});
    const auto work_of = [&](const std::string& line) {
        const std::uint64_t before = history.command_work();
        Do(history, {line});
        return history.command_work() - before;
    };
    CHECK(work_of("snapshot S2") > 0);
    for (const char* const line : {"isolate S3", "heal", "crash S2", "put x 1"})
        CHECK_MESSAGE(work_of(line) == 0, line);
    CHECK(work_of("restart S2") > 0);
    CHECK(work_of("deliver all") > 500);
}

TEST_CASE("script limits: simulated bytes take neither memory nor work") {
    History history(Cluster(), {.events_per_checkpoint = 256, .max_bytes = 20'000'000});
    Do(history, {"cluster 3", "set chunk 4MB", "timeout S1", "run until leader", "crash S3",
                 "put k 1 size 1GB", "run 120ms", "snapshot S1"});
    CHECK(history.total_work() < 10'000);
    CHECK(Try(history, "restart S3").ok());
    CHECK(Try(history, "run until S3 applied 1 within 100s").ok());
}

TEST_CASE("script limits: only uncompacted entries count for a restart that would apply them") {
    const auto bytes_with = [](const std::string& interval) {
        History history(Cluster(), {.max_checkpoints = 2, .max_digests = 0});
        history.SetDiscardsEvents(true);
        Do(history, {"cluster 1", "set snapshot-every " + interval, "load 1000/s", "run 10s"});
        return history.retained_bytes();
    };
    CHECK(bytes_with("100") + 9000 * sizeof(Event) < bytes_with("100000"));
}

TEST_CASE("script limits: the records of elections count in every checkpoint") {
    History history(Cluster(), {.events_per_checkpoint = 256});
    Do(history, {"cluster 1"});
    const std::vector<Checkpoint>& checkpoints = history.branches().front().checkpoints;
    for (int i = 0; i < 500; ++i) Do(history, {"run until leader", "crash S1", "restart S1"});
    CHECK(checkpoints.back().unshared_bytes > checkpoints.front().unshared_bytes + 10'000);
}

TEST_CASE("script limits: back gives up and stays, and no seek replays more than its limit") {
    History history(Cluster(), {.events_per_checkpoint = 256,
                                .max_checkpoints = 2,
                                .max_replay_work = 2048,
                                .max_back_command_work = 20'000});
    Do(history, {"run 20s"});
    REQUIRE(history.cluster().last_event() > 8000);
    CHECK(history.checkpoint_count() > 4);
    CHECK(Has(Repeat(history, "back message 1000", 1), "takes too long"));
    CHECK(Try(history, "back message 2").ok());
}

TEST_CASE("script limits: long keys and values count in the log and in every checkpoint") {
    const auto bytes_with = [](const std::string& value) {
        History history(Cluster(), {.events_per_checkpoint = 512});
        Do(history, {"run until leader"});
        for (int i = 0; i < 20; ++i) Do(history, {"put k" + std::to_string(i) + " " + value});
        Do(history, {"run 5s"});
        return history.retained_bytes();
    };
    // Five servers have 20 kB each, in at least four checkpoints.
    CHECK(bytes_with(std::string(1000, 'v')) > bytes_with("v") + 400'000);
}

}  // namespace raft::sim::script_limits_test
