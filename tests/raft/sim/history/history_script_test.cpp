// Tests that the script written by a history rebuilds it exactly, with all its branches.
#include "raft/sim/history/history_script.h"

#include <algorithm>

#include "raft/sim/types/time.h"
#include "tests/raft/sim/history_helpers.h"

namespace raft::sim::history_script_test {

namespace {

using Lines = std::vector<std::string>;

// Checks that the history's script rebuilds it, and that the script to each branch's end does too.
void CheckRebuilds(History& history) {
    const Lines tree = ScriptForTree(history);
    std::string all;
    for (const std::string& line : tree) all += line + "\n";
    CAPTURE(all);
    History again = HistoryFrom(tree);
    CheckSameTree(history, again);
    CHECK(ScriptForTree(again) == tree);
    for (BranchId id = 0; id < history.branches().size(); ++id) {
        if (history.branches()[id].is_pruned) continue;
        const HistoryCursor end{id, history.branches()[id].end_position};
        History linear = HistoryFrom(ScriptTo(history, end));
        CHECK(linear.branches().size() == 1);
        CHECK(Difference(StateAndFutureText(linear.cluster()),
                         StateAndFutureText(history.At(end))) == "");
    }
    History here = HistoryFrom(ScriptTo(history, history.cursor()));
    CHECK(Difference(StateAndFutureText(here.cluster()), StateAndFutureText(history.cluster())) ==
          "");
}

}  // namespace

TEST_CASE("history script: an empty history has an empty script") {
    const History history;
    CHECK(ScriptForTree(history).empty());
    CHECK(ScriptTo(history, history.cursor()).empty());
}

TEST_CASE("history script: reads like a script that a user would write") {
    History history;
    Do(history, {"seed 7", "cluster 3", "set loss 5%", "run until leader", "run 300ms", "put x 1",
                 "bookmark \"asked\"", "run 100ms", "goto 500ms", "branch what-if", "crash S1",
                 "run 50ms", "switch main"});
    CHECK(ScriptTo(history, {1, history.branches()[1].end_position}).back() == "run 50ms");
    const Lines tree = ScriptForTree(history);
    CHECK(Lines(tree.begin(), tree.begin() + 3) == Lines{"seed 7", "cluster 3", "set loss 5%"});
    // The cursor is at the fork, which is where `switch` leads.
    CHECK(Lines(tree.end() - 6, tree.end()) == Lines{"goto \"fork 2\"", "unmark \"fork 2\"",
                                                     "branch what-if", "crash S1", "run 50ms",
                                                     "switch main"});
    CHECK(std::count(tree.begin(), tree.end(), "bookmark \"asked\"") == 1);
    CheckRebuilds(history);
}

TEST_CASE("history script: a bilingual \"say\" keeps both languages") {
    History history;
    const std::string line = "say \"S1 waits.\" zh \"S1 在\\\"等待\\\"。\"";
    Do(history, {"run 10ms", line, "run 10ms"});
    const Lines tree = ScriptForTree(history);
    CHECK(std::count(tree.begin(), tree.end(), line) == 1);
    CheckRebuilds(history);
}

TEST_CASE("history script: a run longer than one command allows is split") {
    History history;
    Do(history, {"set clock manual", "run 3600s", "run 3600s", "run 1ms", "put x 1"});
    CHECK(ScriptForTree(history) ==
          Lines{"set clock manual", "run 3600s", "run 3600s", "run 1ms", "put x 1"});
}

TEST_CASE(
    "history script: a seed for the next cluster applies only after the point where it was set") {
    History history;
    Do(history, {"run 300ms", "seed 9", "run 100ms"});
    CheckRebuilds(history);
    History again = HistoryFrom(ScriptForTree(history));
    Do(again, {"cluster 3"});
    Do(history, {"goto 200ms", "cluster 3"});
    CHECK(again.cluster().seed() == 9);
    CHECK(history.cluster().seed() == 1);
}

TEST_CASE("history script: keeps the initial servers, seed and options") {
    History seeded(Cluster({.voter_count = 3, .learner_count = 1, .spare_count = 1}, 99));
    Do(seeded, {"run 700ms", "add S5 learner", "run 500ms"});
    CHECK(ScriptForTree(seeded)[0] == "seed 99");
    CHECK(ScriptForTree(seeded)[1] == "cluster 3 learners 1 spare 1");
    History made;
    Do(made, {"seed 5", "cluster 7", "seed 6", "run 700ms", "put x 1", "run 1s"});
    CheckRebuilds(made);

    ClusterOptions options;
    options.latency = {kMillisecond, kMillisecond};
    options.node.bugs.Set(Bug::kEqualTimeouts, true);
    History optioned(Cluster({.voter_count = 3}, 4, options));
    Do(optioned, {"run 2s"});
    const History again = HistoryFrom(ScriptForTree(optioned));
    CHECK(again.cluster().options() == options);
    CHECK(again.position().step_count == optioned.position().step_count);
}

TEST_CASE("history script: actions between simultaneous events, at the start, and back to back") {
    History history;
    Do(history, {"set latency 1ms", "set fsync 0", "set election-timeout 150ms", "crash S1",
                 "restart S1", "branch early", "pause S2", "switch main", "goto start"});
    Do(history, {"crash S5", "switch main", "step 9", "step stage 3", "put x 1", "step stage 2",
                 "put x 2 as C2", "step 4", "crash S3", "restart S3", "run 10ms", "run 1us",
                 "pause S4", "run 0", "step 2", "resume S4", "run 1us", "step"});
    CheckRebuilds(history);
    Do(history, {"back stage 3", "branch middle", "timeout S1", "step stage 2", "timeout S2",
                 "step stage 7", "bookmark \"two\\nlines\"", "run 200ms"});
    CheckRebuilds(history);
    Do(history, {"goto \"two\\nlines\""});
    CheckRebuilds(history);
    Do(history, {"switch main", "goto 300ms", "back 2", "switch early", "run 20ms"});
    CheckRebuilds(history);
}

TEST_CASE("history script: events due at, or one microsecond after, an action") {
    const Lines timers = {"cluster 3", "timer S1 9ms", "timer S3 9ms", "timer S2 9.001ms",
                          "run 8ms"};
    for (const Lines& rest : {Lines{"step", "put x 1", "step 2", "put y 2"},
                              Lines{"step 2", "put x 1", "step", "put y 2"},
                              Lines{"step", "step stage 3", "put x 1", "step 2", "put y 2"},
                              Lines{"step stage 3", "put x 1", "step 3", "put y 2", "step stage 2"},
                              Lines{"step stage 3", "put x 1", "step 2", "put y 2"}}) {
        History history;
        Do(history, timers);
        Do(history, rest);
        CHECK(history.now() >= 9'000);
        CHECK(history.branches()[0].actions.back().position.at <= 9'001);
        CheckRebuilds(history);
    }
}

TEST_CASE("history script: an action that interrupts a partly processed input") {
    for (const char* act : {"crash S1", "crash S2", "pause S1", "wipe S3", "cut S1 S2"}) {
        for (int stages = 1; stages < 8; ++stages) {
            History history;
            CAPTURE(act);
            CAPTURE(stages);
            Do(history,
               {"cluster 3", "set latency 1ms", "set fsync 0", "run until sent RequestVote",
                "step 3", "step stage " + std::to_string(stages), act, "step 2", "put x 1",
                "step stage 3", "step stage"});
            CheckRebuilds(history);
        }
    }
}

TEST_CASE("history script: scheduled commands that run, are canceled or fail") {
    History history;
    Do(history,
       {"at 250ms crash S3", "at 250ms restart S3", "at 400ms put x 1", "at 300ms isolate S1",
        "cancel 4", "run 249ms", "step 3", "run 300ms", "at 800ms restart S3", "run 100ms"});
    CHECK(!Try(history, "run 500ms").ok());
    Do(history, {"run 500ms", "goto 500ms", "branch b", "run 200ms"});
    CheckRebuilds(history);
}

TEST_CASE("history script: nested, renamed, visited and pruned branches") {
    History history;
    Do(history, {"run 500ms",
                 "rename \"the first\"",
                 "branch main",
                 "run 500ms",
                 "branch third",
                 "run 500ms",
                 "bookmark \"fork 4\"",
                 "goto 200ms",
                 "crash S1",
                 "run 100ms",
                 "goto 100ms",
                 "crash S2",
                 "branch gone",
                 "run 1s",
                 "switch third",
                 "back 40",
                 "switch main",
                 "prune gone",
                 "goto 700ms",
                 "bookmark \"b\"",
                 "back 3"});
    CHECK(history.branches().size() == 6);
    CheckRebuilds(history);
    Do(history, {"switch third"});
    CheckRebuilds(history);
    Do(history, {"goto start"});
    CheckRebuilds(history);
    Do(history, {"switch branch-5", "goto end", "run 5s"});
    CheckRebuilds(history);
}

}  // namespace raft::sim::history_script_test
