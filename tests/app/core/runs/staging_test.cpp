// Tests that built-in scripts stage with held timers, and that these run when the user takes over.
#include <doctest/doctest.h>

#include <string>

#include "app/core/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/manual_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "tests/app/helpers.h"

namespace app::staging_test {

namespace {

namespace sim = raft::sim;
namespace views = render::views;
using Navigation = views::PageRequest::Kind;

constexpr const char* kStaged =
    "cluster 3\nhold timers\ntimeout S1\nrun 100ms\nsay \"One.\"\nrun 1s\nsay \"Two.\"\n";

core::Workspace Told(const std::string& script) {
    core::Workspace workspace(ScriptOf(script));
    workspace.Narrate();
    REQUIRE(workspace.saved_run().cluster().has_held_timers());
    return workspace;
}

// Checks the timing that the lines set by hand.
void CheckOrdinaryTiming(const std::vector<sim::Script::Line>& lines) {
    constexpr raft::Micros kTimeoutMax = 2 * raft::kSecond;  // About that of etcd.
    sim::Cluster cluster;
    for (const sim::Script::Line& line : lines) {
        INFO("line " << line.line_number << ": " << line.text);
        if (line.command.Is<sim::MakeCluster, sim::SetOption>())
            static_cast<void>(cluster.Do(line.command));
        const raft::NodeOptions& options = cluster.options().node;
        if (const auto* const fixed = line.command.As<sim::SetFixedTimeout>())
            CHECK(fixed->timeout.value_or(0) <= kTimeoutMax);
        if (!line.command.Is<sim::Say>()) continue;
        CHECK(options.election_timeout_max <= kTimeoutMax);
        CHECK(options.heartbeat_interval < options.election_timeout_min);
    }
}

}  // namespace

TEST_CASE("staging: no built-in script stops a timer by making it long") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        const sim::Script script = core::LoadScript(scenario.id).value().script;
        CheckOrdinaryTiming(script.lines);
        for (const auto& scene : script.scenes) CheckOrdinaryTiming(scene.lines);
    }
}

TEST_CASE("staging: Figure 8 has the paper's five steps, and no partition") {
    const sim::Script script = core::LoadScript("figure-8").value().script;
    std::string labels;
    for (const sim::Script::Line& line : script.lines) {
        CHECK_FALSE(line.command.Is<sim::Partition, sim::Isolate, sim::Cut>());
        const auto* const say = line.command.As<sim::Say>();
        if (say != nullptr && say->text.english().starts_with('('))
            labels += say->text.english()[1];
    }
    CHECK(labels == "abcde");
}

TEST_CASE("staging: a side run releases the timers, and the lesson keeps them held") {
    core::Workspace workspace = Told(std::string("# lesson: 1\n") + kStaged);
    workspace.Apply(views::PageRequest{Navigation::kBeginSideRun});
    CHECK_FALSE(workspace.run().cluster().has_held_timers());
    workspace.Apply(views::Return{});
    CHECK(workspace.run().cluster().has_held_timers());
}

TEST_CASE("staging: an action in a task leaves the timers held") {
    core::Workspace workspace = Told(
        "# lesson: 1\ncluster 3\nhold timers\ntask \"Elect S2.\" until leader S2 allows "
        "crash\ntimeout S2\n"
        "run until leader\ndone\n");
    workspace.Apply(views::RunCommandText{"crash S1"});
    CHECK_FALSE(workspace.saved_run().cluster().servers()[0].up());
    CHECK(workspace.saved_run().cluster().has_held_timers());
}

TEST_CASE("staging: an action on a scenario's page releases the timers only in its side run") {
    core::Workspace workspace = Told(kStaged);
    workspace.Apply(views::RunCommandText{"crash S1"});
    CHECK_FALSE(workspace.run().cluster().has_held_timers());
    workspace.Apply(views::Return{});
    CHECK(workspace.run().cluster().has_held_timers());
}

TEST_CASE("staging: an action that a scenario invites releases the timers, in one undo step") {
    core::Workspace workspace = Told(raft::ReplaceAll(kStaged, "\"One.\"", "\"One.\" invitation"));
    workspace.Apply(views::RunCommandText{"restart S1"});  // Rejected.
    CHECK(workspace.saved_run().cluster().has_held_timers());
    workspace.Apply(views::RunCommandText{"crash S1"});
    CHECK_FALSE(workspace.saved_run().cluster().has_held_timers());
    workspace.Apply(views::RunCommandText{"undo"});
    CHECK(workspace.saved_run().cluster().servers()[0].up());
    CHECK(workspace.saved_run().cluster().has_held_timers());
    workspace.Apply(views::RunCommandText{"redo"});
    CHECK_FALSE(workspace.saved_run().cluster().has_held_timers());
    // A hold of the user's own stays.
    workspace.Apply(views::RunCommandText{"hold election timers"});
    workspace.Apply(views::RunCommandText{"restart S1"});
    CHECK(workspace.saved_run().cluster().has_held_timers());
}

TEST_CASE("staging: the end of a scenario releases the timers") {
    core::Workspace workspace = Told(kStaged);
    for (int i = 0; i < 10 && workspace.saved_run().lesson().lesson_runner().active(); ++i) {
        CHECK(workspace.saved_run().cluster().has_held_timers());
        workspace.Apply(views::PageRequest{Navigation::kNext});
    }
    CHECK_FALSE(workspace.saved_run().cluster().has_held_timers());
    CHECK_FALSE(workspace.saved_run().document().modified());
}

}  // namespace app::staging_test
