// Tests time travel in `History`: seeking restores the exact state, and a command in the past
// starts a branch.
//
// States recorded during a run are compared after seeking back to them in arbitrary order.
#include "raft/sim/history/history.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/random.h"
#include "raft/explain/events/describe.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/script.h"
#include "tests/raft/sim/extended_cluster.h"
#include "tests/raft/sim/history_helpers.h"
#include "tests/seeds.h"
#include "tests/translation_checks.h"

namespace raft::sim::time_travel_test {

namespace {

// Like `Do`, but does not clear the cluster's events.
void DoKeepingEvents(History& history, const std::vector<std::string>& lines) {
    for (const std::string& line : lines) {
        CHECK_MESSAGE(history.Do(std::get<Command>(*ParseLine(line))).ok(), line);
    }
}

std::string ErrorFrom(History& history, std::string_view line) {
    const Status status = Try(history, line);
    return status.error().english();
}

// Serializes the cluster's visible state and, to expose hidden state, its next second of events.
std::string StateAndFutureOf(const Cluster& original) {
    Cluster cluster = original;
    cluster.ClearEvents();
    std::string state = std::to_string(cluster.now()) + "/" + std::to_string(cluster.last_event()) +
                        "/" + std::to_string(cluster.position().step_count) + "/" +
                        std::to_string(cluster.position().stage_count) + "\n";
    for (const Server& server : cluster.servers()) {
        state += PrintServer(server.id()) + (server.up() ? " up " : " down ") +
                 std::to_string(server.node().current_term()) + " " +
                 std::to_string(server.node().commit_index()) + " " +
                 std::to_string(server.node().log().last_index()) + " " +
                 std::to_string(server.state_machine().last_applied()) + " " +
                 std::to_string(server.queued()) + "\n";
    }
    for (const InFlightMessage* flight : cluster.network().InFlight()) {
        state += "#" + std::to_string(flight->id) + "@" + std::to_string(flight->due_at) + " ";
    }
    cluster.RunUntil(cluster.now() + kSecond);
    for (const Event& event : cluster.events()) {
        state += std::to_string(event.id) + "<" + std::to_string(event.cause) + "@" +
                 std::to_string(event.at) + explain::Describe(event).text + "\n";
    }
    return state;
}

// A run with faults and a load, and a few thousand events.
const std::vector<std::string_view>& Busy() {
    static const std::vector<std::string_view> lines = {
        "set loss 3%",  "load 100/s",      "run until leader",
        "put x 1",      "run 200ms",       "crash S1",
        "run 400ms",    "at 2s cut S2 S3", "run 900ms",
        "restart S1",   "step 7",          "put y 2",
        "step stage 4", "put z 3",         "step stage 3",
        "isolate S4",   "run 1s",          "heal",
        "run 700ms",    "pause S2",        "run 300ms",
        "resume S2",    "run 2s"};
    return lines;
}

struct Seen {
    HistoryCursor cursor{};
    std::string state{};
};

}  // namespace

TEST_CASE("time travel: every visited position is restored exactly, in any order") {
    History history{ExtendedCluster()};
    std::vector<Seen> seen;
    const auto look = [&] {
        seen.push_back({history.cursor(), StateAndFutureOf(history.cluster())});
    };
    look();
    for (const std::string_view line : Busy()) {
        DoKeepingEvents(history, {std::string(line)});
        look();
        for (int i = 0; i < 3; ++i) {
            history.StepEvent();
            look();
        }
        history.StepStage();
        look();
    }
    CHECK(history.cluster().last_event() > 5'000);
    const Position end = history.position();
    Rng random(5);
    for (std::uint64_t i = 0; i < Scaled(200); ++i) {
        const Seen& one = seen[random.Next() % seen.size()];
        history.Go(one.cursor);
        CHECK(history.position() == one.cursor.position);
        CHECK(StateAndFutureOf(history.cluster()) == one.state);
    }
    CHECK(history.branches().size() == 1);
    CHECK(history.branches()[0].end_position == end);
}

TEST_CASE("time travel: running from the past replays the same future, then continues") {
    History straight;
    History wandering;
    for (const std::string_view line : Busy()) {
        DoKeepingEvents(straight, {std::string(line)});
        DoKeepingEvents(wandering, {std::string(line)});
        if (straight.now() == 0) continue;
        DoKeepingEvents(wandering, {"goto start"});
        wandering.RunUntil(straight.now() / 2);
        CHECK(!wandering.at_end());
        wandering.RunUntil(straight.now() - 1);
        const std::uint64_t moves = straight.position().move_count();
        while (wandering.position().move_count() < moves) REQUIRE(wandering.StepEvent());
        DoKeepingEvents(wandering, {"goto end"});
        REQUIRE(wandering.position() == straight.position());
    }
    CHECK(StateAndFutureOf(wandering.cluster()) == StateAndFutureOf(straight.cluster()));
    CHECK(wandering.branches().size() == 1);
}

TEST_CASE("time travel: an action in the past starts a branch and keeps the old future") {
    History history;
    DoKeepingEvents(history, {"run until leader", "run 300ms", "put x 1", "run 300ms"});
    const std::string future = StateAndFutureOf(history.cluster());
    const HistoryCursor end = history.cursor();
    DoKeepingEvents(history, {"goto 400ms"});
    CHECK(!history.at_end());
    CHECK(history.now() == 400 * kMillisecond);
    DoKeepingEvents(history, {"crash S2"});
    CHECK(history.at_end());
    CHECK(history.branches().size() == 2);
    CHECK(history.branches()[1].name == "branch-2");
    CHECK(history.branches()[1].parent == BranchId{0});
    CHECK(!history.cluster().server(NodeId{2}).up());
    DoKeepingEvents(history, {"run 500ms"});
    const std::string other = StateAndFutureOf(history.cluster());
    DoKeepingEvents(history, {"switch main", "goto end"});
    CHECK(history.cursor().position == end.position);
    CHECK(StateAndFutureOf(history.cluster()) == future);
    DoKeepingEvents(history, {"switch branch-2"});
    CHECK(StateAndFutureOf(history.cluster()) == other);
    // A query starts no branch.
    DoKeepingEvents(history, {"goto 450ms", "expect S2 crashed"});
    CHECK(history.branches().size() == 2);
    // Neither does a rejected command.
    CHECK(ErrorFrom(history, "crash S2") == "S2 is not running; restart it first");
    CHECK(history.branches().size() == 2);
    CHECK(!history.at_end());
}

TEST_CASE("time travel: nested branches, and a fork before the parent's own fork") {
    History history;
    DoKeepingEvents(history,
                    {"run 500ms", "branch first", "run 500ms", "branch second", "run 500ms"});
    REQUIRE(history.branches().size() == 3);
    CHECK(history.branches()[2].parent == BranchId{1});
    DoKeepingEvents(history, {"goto 200ms", "crash S1"});
    REQUIRE(history.branches().size() == 4);
    CHECK(history.branches()[3].parent == BranchId{0});
    CHECK(history.PathTo(2) == std::vector<BranchId>{0, 1, 2});
    CHECK(ErrorFrom(history, "prune first") ==
          "branch second forks from first; prune second first");
    CHECK(ErrorFrom(history, "prune main") == "main is the root branch and cannot be pruned");
    CHECK(ErrorFrom(history, "prune branch-4") ==
          "you are on branch branch-4; switch to another branch first");
    DoKeepingEvents(history,
                    {"prune second", "prune first", "rename other", "switch main", "prune other"});
    CHECK(ErrorFrom(history, "switch other") == "there is no branch named other");
    CHECK(history.Unprune(3));
    DoKeepingEvents(history, {"switch other"});
    CHECK(!history.cluster().server(NodeId{1}).up());
}

TEST_CASE("time travel: back by events, stages, roles, commits, terms, messages") {
    History history{ExtendedCluster()};
    DoKeepingEvents(history, {"run until leader", "put x 1", "run until commit 2", "run 100ms"});
    const std::uint64_t moves = history.position().move_count();
    DoKeepingEvents(history, {"back"});
    CHECK(history.position().move_count() == moves - 1);
    DoKeepingEvents(history, {"back 10"});
    CHECK(history.position().move_count() == moves - 11);
    DoKeepingEvents(history, {"step 11"});
    CHECK(history.position().move_count() == moves);

    // `back role` stops just before a role change, so the next event causes it.
    DoKeepingEvents(history, {"goto end", "back role", "step"});
    CHECK(std::any_of(history.cluster().events().begin(), history.cluster().events().end(),
                      [](const Event& event) {
                          const auto* inner = std::get_if<raft::NodeEvent>(&event.body);
                          return inner != nullptr && std::holds_alternative<RoleChanged>(*inner);
                      }));
    DoKeepingEvents(history, {"back role 20"});
    CHECK(!history.cluster().leader().has_value());
    for (int i = 0; i < 20 && !history.cluster().leader().has_value(); ++i) {
        DoKeepingEvents(history, {"step role"});
    }
    CHECK(history.cluster().leader().has_value());
    DoKeepingEvents(history, {"goto end"});
    const Index committed =
        history.cluster().server(*history.cluster().leader()).node().commit_index();
    const std::uint64_t delivered = history.cluster().delivered_count();
    DoKeepingEvents(history, {"back message"});
    CHECK(history.cluster().delivered_count() == delivered - 1);
    DoKeepingEvents(history, {"back commit 20"});
    CHECK(history.cluster().servers()[0].node().commit_index() < committed);
    DoKeepingEvents(history, {"goto end", "back term 50"});
    CHECK(history.cluster().highest_term() == 0);
    CHECK(ErrorFrom(history, "back violation") == "there is no violation before this point");
    DoKeepingEvents(history, {"goto start"});
    CHECK(ErrorFrom(history, "back") == "this is the start of the run");

    // Into the middle of a step, and out of it again.
    DoKeepingEvents(history, {"goto end", "back 5"});
    const Position whole = history.position();
    const std::string state = StateAndFutureOf(history.cluster());
    DoKeepingEvents(history, {"back stage"});
    CHECK(history.position().stage_count == whole.stage_count - 1);
    DoKeepingEvents(history, {"step stage"});
    CHECK(history.position() == whole);
    CHECK(StateAndFutureOf(history.cluster()) == state);
}

TEST_CASE("time travel: each action is a move, even at the same time as another") {
    History history;
    DoKeepingEvents(history, {"run 100ms", "crash S1", "crash S2", "run 100ms", "goto 100ms"});
    CHECK(!history.cluster().server(NodeId{2}).up());
    DoKeepingEvents(history, {"back"});
    CHECK(history.cluster().server(NodeId{2}).up());
    CHECK(!history.cluster().server(NodeId{1}).up());
    DoKeepingEvents(history, {"back"});
    CHECK(history.cluster().server(NodeId{1}).up());
    DoKeepingEvents(history, {"step", "step"});
    CHECK(!history.cluster().server(NodeId{2}).up());
    CHECK(history.branches().size() == 1);
}

TEST_CASE("time travel: bookmarks can be visited, stepped to and removed") {
    History history;
    DoKeepingEvents(
        history, {"run 100ms", "bookmark \"one\"", "run 100ms", "bookmark \"two\"", "run 100ms"});
    CHECK(ErrorFrom(history, "bookmark \"one\"") ==
          "a bookmark named \"one\" already exists, at 100ms");
    DoKeepingEvents(history, {"back bookmark"});
    CHECK(history.now() == 200 * kMillisecond);
    DoKeepingEvents(history, {"back bookmark"});
    CHECK(history.now() == 100 * kMillisecond);
    CHECK(ErrorFrom(history, "back bookmark") == "there is no bookmark before this point");
    DoKeepingEvents(history, {"step bookmark"});
    CHECK(history.now() == 200 * kMillisecond);
    // Going to a bookmark of another branch switches to that branch.
    DoKeepingEvents(history, {"goto 150ms", "branch aside", "goto \"two\""});
    CHECK(history.branch() == 0);
    DoKeepingEvents(history, {"unmark \"two\""});
    CHECK(ErrorFrom(history, "goto \"two\"") == "no bookmark \"two\"");
}

TEST_CASE("time travel: a failed scheduled command rolls the run back and is canceled") {
    History history;
    DoKeepingEvents(history, {"run 100ms", "at 250ms restart S1", "run 100ms"});
    const std::string error = ErrorFrom(history, "run 500ms");
    CHECK(error.find("S1 is running") != std::string::npos);
    CHECK(history.now() == 200 * kMillisecond);
    DoKeepingEvents(history, {"run 500ms"});
    const std::string state = StateAndFutureOf(history.cluster());
    DoKeepingEvents(history, {"goto 230ms", "goto end"});
    CHECK(StateAndFutureOf(history.cluster()) == state);
}

TEST_CASE("time travel: a scheduled command that fails during playback is recorded as canceled") {
    History history;
    DoKeepingEvents(history, {"run 100ms", "at 250ms restart S1", "at 250ms crash S2"});
    history.RunUntil(300 * kMillisecond);
    const Status status = history.TakeFailure();
    REQUIRE(!status.ok());
    CHECK(status.error().english().find("S1 is running") != std::string::npos);
    CHECK(history.TakeFailure().ok());
    CHECK(history.branches().size() == 1);
    CHECK(history.branches()[0].actions.back().command.Is<Cancel>());
    CHECK(!history.cluster().server(NodeId{2}).up());
    const std::string state = StateAndFutureOf(history.cluster());
    DoKeepingEvents(history, {"goto 200ms", "run 100ms"});
    CHECK(StateAndFutureOf(history.cluster()) == state);
    CHECK(history.TakeFailure().ok());
}

TEST_CASE("time travel: a branch can fork in the middle of the setup") {
    History history;
    DoKeepingEvents(history,
                    {"set loss 1%", "branch other", "switch main", "set latency 5ms", "run 300ms",
                     "switch other", "run 200ms", "goto start", "step 3", "goto 100ms", "back"});
    CHECK(history.branch() == 1);
    CHECK(history.branches().size() == 2);
}

TEST_CASE("time travel: a failed \"run until\" leaves no history") {
    History history;
    DoKeepingEvents(history, {"run until leader", "run 50ms"});
    const std::string state = StateAndFutureOf(history.cluster());
    const Position end = history.position();
    CHECK(ErrorFrom(history, "run until term 99 within 2s").find("did not become true") !=
          std::string::npos);
    CHECK(history.position() == end);
    CHECK(history.branches()[0].end_position == end);
    CHECK(history.branches()[0].event_index.last_event() == history.cluster().last_event());
    CHECK(StateAndFutureOf(history.cluster()) == state);
    DoKeepingEvents(history, {"run 300ms", "goto start", "goto end"});
    CHECK(history.branches()[0].event_index.last_event() == history.cluster().last_event());
}

TEST_CASE("time travel: replayed events equal the originals, and the index agrees") {
    History history;
    std::vector<Event> lived(history.cluster().events());
    for (const std::string_view line : Busy()) {
        history.ClearEvents();
        DoKeepingEvents(history, {std::string(line)});
        lived.insert(lived.end(), history.cluster().events().begin(),
                     history.cluster().events().end());
    }
    const EventId last = history.cluster().last_event();
    REQUIRE(lived.size() == last);
    const std::vector<Event> again = history.Events(0, 1, last);
    REQUIRE(again.size() == lived.size());
    for (std::size_t i = 0; i < lived.size(); ++i) {
        CHECK(again[i].id == lived[i].id);
        CHECK(explain::Describe(again[i]).text == explain::Describe(lived[i]).text);
        const auto noted = history.FindIndexed(0, lived[i].id);
        REQUIRE(noted.has_value());
        CHECK(noted->at == lived[i].at);
        CHECK(noted->cause == lived[i].cause);
        const auto* message = std::get_if<MessageEvent>(&lived[i].body);
        if (message == nullptr || message->fate != MessageFate::kDelivered) continue;
        const auto sent = history.FindIndexed(0, noted->send_event);
        REQUIRE(sent.has_value());
        CHECK(sent->digest.kind == DigestKind::kSent);
        CHECK(sent->at == message->sent_at);
    }
    CHECK(!history.FindIndexed(0, last + 1).has_value());
    // Evicted digests are rebuilt identically.
    const EventIndex& event_index = history.branches()[0].event_index;
    const auto before = event_index.Find(event_index.blocks()[0].first_event + 77);
    EventIndex copy = event_index;
    copy.DropDigests(0);
    CHECK(!copy.Find(event_index.blocks()[0].first_event + 77).has_value());
    SendEventMap in_flight;
    copy.RestoreDigests(0, lived, in_flight);
    const auto after = copy.Find(event_index.blocks()[0].first_event + 77);
    REQUIRE(before.has_value());
    REQUIRE(after.has_value());
    CHECK(after->send_event == before->send_event);
    CHECK(after->cause == before->cause);
}

TEST_CASE("time travel: \"goto event\" stops right after the step that emitted it") {
    History history;
    DoKeepingEvents(history, {"run until leader", "put x 1", "run 2s"});
    const EventId last = history.cluster().last_event();
    for (EventId id = 40; id < last; id += 97) {
        DoKeepingEvents(history, {"goto event " + std::to_string(id)});
        CHECK(history.cluster().last_event() >= id);
        DoKeepingEvents(history, {"back"});
        CHECK(history.cluster().last_event() < id);
    }
    CHECK(ErrorFrom(history, "goto event 99999999").find("there is no event 99999999") == 0);
}

}  // namespace raft::sim::time_travel_test
