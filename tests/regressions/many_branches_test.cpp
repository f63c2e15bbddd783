// Regression test: the program hung with 256 branches.
//
// Each branch pinned the checkpoint at its fork. Once these filled the checkpoint limit, eviction
// found nothing to remove and retried forever.
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/commands/history_commands.h"
#include "raft/sim/history/history.h"

namespace raft::sim::many_branches_test {

namespace {

void Do(History& history, const Command& command) {
    REQUIRE(history.Do(command).ok());
}

}  // namespace

TEST_CASE("branches: there can be more branches than checkpoints") {
    const HistoryLimits limits{.events_per_checkpoint = 256, .max_checkpoints = 8};
    History history(Cluster(), limits);
    history.RunUntil(kSecond);
    for (int i = 1; i <= 20; ++i) {
        Do(history, GoTo{.at = i * 10 * kMillisecond});
        Do(history, MakeBranch{"b" + std::to_string(i)});
        history.RunUntil(kSecond + i * 10 * kMillisecond);
        CHECK(history.checkpoint_count() <= limits.max_checkpoints);
    }

    for (int i = 1; i <= 20; ++i) {
        Do(history, SwitchBranch{"b" + std::to_string(i)});
        Do(history, GoTo{.kind = GoTo::Kind::kEnd});
        Cluster same;
        same.RunUntil(kSecond + i * 10 * kMillisecond);
        CHECK(history.cluster().last_event() == same.last_event());
        CHECK(history.now() == same.now());
    }
}

TEST_CASE("branches: 300 branches work with the default limits") {
    History history;
    for (int i = 1; i <= 300; ++i) Do(history, MakeBranch{"b" + std::to_string(i)});
    CHECK(history.branches().size() == 301);
}

}  // namespace raft::sim::many_branches_test
