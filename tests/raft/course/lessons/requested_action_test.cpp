// Tests how lessons treat each action. An action without a row here fails the test.
#include "raft/course/lessons/requested_action.h"

#include <doctest/doctest.h>

#include <set>
#include <string>

#include "raft/sim/script/command_table.h"
#include "tests/raft/sim/helpers.h"

namespace raft::course::requested_action_test {

namespace {

using enum LessonOffer;

struct Row {
    const char* line;
    std::optional<TargetKind> target;
    LessonOffer offer;
    bool is_determined_by_targets;
};

constexpr TargetKind kServer = TargetKind::kServer;
constexpr TargetKind kLink = TargetKind::kLink;
constexpr TargetKind kMessage = TargetKind::kMessage;
constexpr std::nullopt_t kNoTarget = std::nullopt;

constexpr Row kRows[] = {
    {"set loss 5%", kNoTarget, kIfNeeded, false},
    {"at 1s crash S1", kNoTarget, kIfNeeded, false},
    {"crash S1", kServer, kAlways, false},
    {"restart S1", kServer, kAlways, false},
    {"stop S1", kServer, kIfNeeded, false},
    {"pause S1", kServer, kIfNeeded, false},
    {"resume S1", kServer, kAlways, false},
    {"cut S1 S2", kLink, kAlways, true},
    {"heal S4 S5", kLink, kAlways, true},
    {"partition {S1} {S2 S3}", kNoTarget, kIfNeeded, true},
    {"isolate S1", kServer, kInOwnRun, true},
    {"latency S1 S2 20ms", kLink, kIfNeeded, false},
    {"loss S1 S2 5%", kLink, kIfNeeded, false},
    {"bandwidth S1 S2 2MB/s", kLink, kIfNeeded, false},
    {"clock S1 1.5", kServer, kIfNeeded, false},
    {"fsync S1 20ms", kServer, kIfNeeded, false},
    {"disk S1 full", kServer, kIfNeeded, false},
    {"wipe S1", kServer, kIfNeeded, false},
    {"tick S1", kServer, kIfNeeded, false},
    {"timer S1 20ms", kServer, kIfNeeded, false},
    {"persist S1", kServer, kIfNeeded, false},
    {"apply S1", kServer, kIfNeeded, false},
    {"edit S1 term 4", kServer, kIfNeeded, false},
    {"inject AppendEntries S3 -> S1 term=2", kNoTarget, kIfNeeded, false},
    {"deliver S1 -> S2", kMessage, kAlways, true},
    {"deliver request 1 to S1", kNoTarget, kIfNeeded, false},
    {"drop S1 -> S2", kMessage, kAlways, true},
    {"duplicate S1 -> S2", kMessage, kIfNeeded, true},
    {"delay S1 -> S2 5ms", kMessage, kIfNeeded, false},
    {"hold S1 -> S3", kNoTarget, kIfNeeded, false},
    {"release S1 -> S2", kMessage, kInOwnRun, true},
    {"hold timers", kNoTarget, kIfNeeded, false},
    {"release timers", kNoTarget, kIfNeeded, false},
    {"put x 1 to S1", kServer, kInOwnRun, false},
    {"get x from S1", kServer, kInOwnRun, false},
    {"register C1", kNoTarget, kIfNeeded, false},
    {"retry C1", kNoTarget, kIfNeeded, false},
    {"load 20/s", kNoTarget, kIfNeeded, false},
    {"random-faults", kNoTarget, kIfNeeded, false},
    {"timeout S2", kServer, kAlways, false},
    {"heartbeat S1", kServer, kIfNeeded, false},
    {"transfer S2", kServer, kIfNeeded, false},
    {"snapshot S1", kServer, kIfNeeded, false},
    {"remove S2", kServer, kIfNeeded, true},
    {"break forget-vote", kNoTarget, kIfNeeded, false},
};

}  // namespace

TEST_CASE("requested action: each action has its target and its place in the menus") {
    sim::Cluster cluster;
    DoAll(cluster, "cut S4 S5; hold S1 -> S2; timeout S1; run 3ms");
    std::set<const sim::Command::Type*> tested;
    for (const Row& row : kRows) {
        INFO(std::string(row.line));
        const auto command = std::get<sim::Command>(*sim::ParseLine(row.line));
        tested.insert(&command.type());
        const std::vector<Target> targets = TargetsOfAction(command, cluster);
        CHECK((targets.empty() ? kNoTarget : std::optional(targets[0].kind)) == row.target);
        CHECK(OfferInLessons(command) == row.offer);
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
