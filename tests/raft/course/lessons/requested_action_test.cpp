// Tests how lessons treat each action. An action without a row here fails the test.
#include "raft/course/lessons/requested_action.h"

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "raft/sim/script/command_table.h"
#include "tests/raft/sim/helpers.h"

namespace raft::course::requested_action_test {

namespace {

struct Row {
    const char* line;
    std::optional<TargetKind> target;
    bool is_determined_by_targets;
};

constexpr TargetKind kServer = TargetKind::kServer;
constexpr TargetKind kLink = TargetKind::kLink;
constexpr TargetKind kMessage = TargetKind::kMessage;
constexpr std::nullopt_t kNoTarget = std::nullopt;

constexpr Row kRows[] = {
    {"set loss 5%", kNoTarget, false},
    {"at 1s crash S1", kNoTarget, false},
    {"crash S1", kServer, false},
    {"restart S1", kServer, false},
    {"stop S1", kServer, false},
    {"pause S1", kServer, false},
    {"resume S1", kServer, false},
    {"cut S1 S2", kLink, true},
    {"heal S4 S5", kLink, true},
    {"partition {S1} {S2 S3}", kNoTarget, true},
    {"isolate S1", kServer, true},
    {"latency S1 S2 20ms", kLink, false},
    {"loss S1 S2 5%", kLink, false},
    {"bandwidth S1 S2 2MB/s", kLink, false},
    {"clock S1 1.5", kServer, false},
    {"fsync S1 20ms", kServer, false},
    {"disk S1 full", kServer, false},
    {"wipe S1", kServer, false},
    {"tick S1", kServer, false},
    {"timer S1 20ms", kServer, false},
    {"persist S1", kServer, false},
    {"apply S1", kServer, false},
    {"edit S1 term 4", kServer, false},
    {"inject AppendEntries S3 -> S1 term=2", kNoTarget, false},
    {"deliver S1 -> S2", kMessage, true},
    {"deliver request 1 to S1", kNoTarget, false},
    {"drop S1 -> S2", kMessage, true},
    {"duplicate S1 -> S2", kMessage, true},
    {"delay S1 -> S2 5ms", kMessage, false},
    {"hold S1 -> S3", kNoTarget, false},
    {"release S1 -> S2", kMessage, true},
    {"hold timers", kNoTarget, false},
    {"release timers", kNoTarget, false},
    {"put x 1 to S1", kServer, false},
    {"get x from S1", kServer, false},
    {"register C1", kNoTarget, false},
    {"retry C1", kNoTarget, false},
    {"load 20/s", kNoTarget, false},
    {"random-faults", kNoTarget, false},
    {"timeout S2", kServer, false},
    {"heartbeat S1", kServer, false},
    {"transfer S2", kServer, false},
    {"snapshot S1", kServer, false},
    {"remove S2", kServer, true},
    {"break forget-vote", kNoTarget, false},
};

}  // namespace

TEST_CASE("requested action: each action has its target") {
    sim::Cluster cluster;
    DoAll(cluster, "cut S4 S5; hold S1 -> S2; timeout S1; run 3ms");
    std::set<const sim::Command::Type*> tested;
    for (const Row& row : kRows) {
        INFO(std::string(row.line));
        const auto command = std::get<sim::Command>(*sim::ParseLine(row.line));
        tested.insert(&command.type());
        const std::vector<Target> targets = TargetsOfAction(command, cluster);
        CHECK((targets.empty() ? kNoTarget : std::optional(targets[0].kind)) == row.target);
        CHECK(IsDeterminedByTargets(command) == row.is_determined_by_targets);
        sim::Cluster changed = cluster;
        const bool changes_links =
            changed.Do(command).ok() &&
            All<sim::LinkEvent>(changed).size() > All<sim::LinkEvent>(cluster).size();
        CHECK(ChangeSameLinks({&command, 1}, command, cluster) == changes_links);
    }
    for (const sim::CommandSpec& spec : sim::CommandSpecs()) {
        for (const sim::CommandForm& form : spec.forms) {
            if (form.type == nullptr || form.type->kind != sim::CommandKind::kAction) continue;
            CHECK_MESSAGE(tested.contains(form.type),
                          std::string(spec.keyword)
                              << " needs a row, and its place in requested_action.cpp");
        }
    }
}

}  // namespace raft::course::requested_action_test
