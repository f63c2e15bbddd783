// Tests challenges in a workspace: the built-in ones, refusals, and the ways back to an attempt.
#include <doctest/doctest.h>

#include <map>
#include <string>

#include "app/core/runs/run_text.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/restore.h"
#include "app/core/workspace/run_links.h"
#include "raft/base/text.h"
#include "raft/sim/commands/message_commands.h"
#include "tests/app/workspace_fixtures.h"

namespace app {
namespace {

using raft::course::Standing;

// The cluster settles after each part between two ";", as it does during Play.
const std::map<std::string, std::string> kChallengeSolutions = {
    {"challenge-majority", "crash S3; timeout S1; put x 1 to S1"},
    {"challenge-crashed-followers", "crash S5; put x 1 to S1; crash S3; crash S4; put x 2 to S1"},
    {"challenge-lone-entry",
     "isolate S1; put x 2 to S1; crash S1; timeout S2; put x 3 to S2 as C2; restart S1; heal"},
    {"challenge-split-vote",
     "timeout S1, timeout S2, timeout S3, timeout S4; timeout S5; put x 1 to S5"},
    {"challenge-log-repair",
     "partition {S1 S2} {S3 S4 S5}; put x 2 to S1; put x 3 to S1 as C2; timeout S3; "
     "put x 4 to S3 as C3; heal"},
    {"challenge-figure-6",
     "timeout S1; put x 1 to S1; put x 2 to S1; crash S4; put x 3 to S1; timeout S3; "
     "put x 4 to S3; timeout S1; put x 5 to S1; crash S2; put x 6 to S1; put x 7 to S1; crash S5; "
     "put x 8 to S1"},
    {"challenge-skipped-term",
     "isolate S1; put x 2 to S1; timeout S2; timeout S3; put x 3 to S3 as C2"},
    {"challenge-three-terms",
     "timeout S1; isolate S1; put x 1 to S1; timeout S2; isolate S2; put x 2 to S2 as C2; "
     "timeout S3; isolate S3; put x 3 to S3 as C3"},
    {"challenge-hidden-election",
     "timeout S1; isolate S1; put x 1 to S1; timeout S2; isolate S2; put x 2 to S2 as C2; "
     "crash S2; heal; timeout S1"},
    {"challenge-figure-8",
     "timeout S1; partition {S1 S2} {S3 S4 S5}; put x 2 to S1; timeout S5; isolate S5; "
     "put x 3 to S5 as C2; crash S5; partition {S1 S2 S3} {S4 S5}; timeout S1; isolate S1; "
     "put x 4 to S1 as C3; crash S1; heal; restart S5; timeout S5; timeout S5; restart S1"},
};

// A challenge that is not built in, with a start that takes time.
constexpr const char* kHomework =
    "# title: Homework\nseed 4\ncluster 3\nhide commands\nhold election timers\ntimeout S1\n"
    "run until leader S1\nsay \"Ready.\"\n"
    "goal \"Leave S3 behind.\" until log S1 [1] and log S3 [] allows put crash\nhint \"Crash.\"\n";

core::Workspace WindowWith(core::LoadedScript script) {
    core::Workspace workspace(core::SandboxScript());
    workspace.NarrateLaterScripts();
    workspace.Open(core::OpenedScript(std::move(script)));
    workspace.FinishWork();
    return workspace;
}

const Standing& StandingOf(core::Workspace& workspace) {
    workspace.FinishWork();
    REQUIRE(workspace.run().document().Standing() != nullptr);
    return *workspace.run().document().Standing();
}

const Standing& PlayChallenge(core::Workspace& workspace, std::string_view solution) {
    for (const std::string_view part : raft::SplitAt(solution, ';')) {
        for (const std::string_view line : raft::SplitAt(part, ',')) {
            workspace.Apply(views::RunCommandText{std::string(line)});
            CAPTURE(line);
            CHECK_FALSE(workspace.run().document().notice().is_user_response);
        }
        workspace.Apply(views::RunCommandText{"run 300ms"});
    }
    return StandingOf(workspace);
}

// Checks that `workspace` shows `kHomework` after the crash of S3, and that it goes on as such.
void CheckHalfDoneHomework(core::Workspace& workspace) {
    CHECK(StandingOf(workspace).action_count == 1);
    CHECK(workspace.run().script().challenge->goals.at(0).hints.size() == 1);
    CHECK_FALSE(workspace.Do(raft::sim::ReleaseTimers{}).ok());
    CHECK(PlayChallenge(workspace, "put x 1 to S1").state == Standing::State::kSolved);

    const auto link = core::LinkToCurrentState(workspace.run());
    auto linked = core::WorkspaceAt(link.value(), core::ScriptOf(link.value()).value());
    CHECK(StandingOf(linked.value()).state == Standing::State::kSolved);
    CHECK(StateOf(linked.value().run().cluster()) == StateOf(workspace.run().cluster()));

    workspace.Apply(views::Play{});
    workspace.Apply(views::Restart{});
    CHECK(StandingOf(workspace).action_count == 0);
    CHECK(StandingOf(workspace).state == Standing::State::kOpen);
    CHECK_FALSE(workspace.run().playing());
}

}  // namespace

TEST_CASE("challenges: each built-in one is solved by its solution, and not by waiting") {
    std::size_t count = 0;
    for (const core::Scenario& scenario : core::Scenarios()) {
        if (!scenario.id.starts_with("challenge-")) continue;
        CAPTURE(scenario.id);
        count += 1;
        core::Workspace workspace = WindowWith(core::LoadBuiltin(scenario.id).value());
        CHECK_FALSE(workspace.run().playing());
        CHECK(core::LoadBuiltin(scenario.taught_in_lesson).ok());
        const Standing waited = PlayChallenge(workspace, "run 20s");
        CHECK((waited.state == Standing::State::kOpen && waited.met_goal_count == 0));

        views::UiState ui;
        core::NoteProgress(workspace, ui);
        CHECK(ui.progress.completed_ids.empty());
        CHECK(PlayChallenge(workspace, kChallengeSolutions.at(scenario.id)).state ==
              Standing::State::kSolved);
        CHECK(workspace.run().cluster().has_held_timers());
        core::NoteProgress(workspace, ui);
        CHECK(ui.progress.completed_ids.contains(scenario.id));
    }
    CHECK(count == kChallengeSolutions.size());
}

TEST_CASE("challenges: a run that does not do what the text asks is no solution") {
    const std::map<std::string, std::string> near_misses = {
        {"challenge-split-vote",
         "timeout S1; isolate S1; timeout S2, timeout S3, timeout S4, timeout S5"},
        {"challenge-crashed-followers",
         "crash S5; put x 1 to S1; partition {S1 S2} {S3 S4 S5}; put x 2 to S1; crash S1; crash "
         "S2"},
        {"challenge-lone-entry", "put x 2 to S1 at-once, crash S1; timeout S2; restart S1"}};
    for (const auto& near_miss : near_misses) {
        CAPTURE(near_miss.first);
        core::Workspace workspace = WindowWith(core::LoadBuiltin(near_miss.first).value());
        CHECK(PlayChallenge(workspace, near_miss.second).met_goal_count == 1);
    }
}

TEST_CASE("challenges: what one does not allow is refused, however it is asked for") {
    core::Workspace workspace = WindowWith(ScriptOf(kHomework));
    const std::string start = StateOf(workspace.run().cluster());
    for (const char* line : {"timeout S2", "set noop on", "release timers", "cluster 5",
                             "at 1s isolate S1", "crash S1 torn", "break vote-for-all"}) {
        CAPTURE(line);
        workspace.Apply(views::RunCommandText{line});
        CHECK(workspace.run().document().notice().text.english().starts_with(
            "This challenge does not allow"));
        CHECK_FALSE(core::WorkspaceAt({.actions = {line}}, ScriptOf(kHomework)).ok());
    }
    workspace.Apply(views::ResizeCluster{5});
    CHECK(StateOf(workspace.run().cluster()) == start);
    CHECK(PlayChallenge(workspace, "crash S3; back 3; goto end; undo; redo").action_count == 1);
}

TEST_CASE("challenges: an attempt comes back as one, from a file, an autosave and a reload") {
    const TempDir folder;
    core::Workspace first = WindowWith(ScriptOf(kHomework));
    first.autosaves().UseFolder(folder.autosave_folder());
    PlayChallenge(first, "crash S3");
    first.Flush();
    views::UiState ui;
    const std::string point = TextOf(core::ResumePointOf(first, ui));

    core::Workspace second(core::SandboxScript());
    second.NarrateLaterScripts();
    second.autosaves().UseFolder(folder.autosave_folder());
    SUBCASE("file") {
        second.Open(core::OpenScriptText("mine.raft", SavedRunText(first.run())));
    }
    SUBCASE("autosave") {
        second.Resume(first.top().autosave.id);
    }
    SUBCASE("reload") {
        core::Restore(core::ParseResumePoint(point), second, ui, {});
    }
    SUBCASE("the challenge itself, reworded") {
        second.Open(ScriptOf(raft::ReplaceAll(kHomework, "behind", "out")));
    }
    SUBCASE("the challenge's own link") {
        const std::string link = core::FormatLink({.embedded_script = kHomework});
        REQUIRE(core::OpenLink(second, ui, link, {.is_for_student = true}).ok());
    }
    SUBCASE("link") {
        REQUIRE(core::OpenLink(second, ui, FormatLink(LinkToCurrentState(first.run()).value()), {})
                    .ok());
    }
    CheckHalfDoneHomework(second);
}

TEST_CASE("challenges: an attempt is not resumed in a challenge with another start or goal") {
    core::Workspace workspace = WindowWith(ScriptOf(kHomework));
    PlayChallenge(workspace, "crash S3");
    for (const auto& [from, to] : {std::pair{"seed 4", "seed 5"}, {"log S3", "log S2"}}) {
        workspace.Open(ScriptOf(raft::ReplaceAll(kHomework, from, to)));
        CHECK(StandingOf(workspace).state == Standing::State::kOpen);
        CHECK(StandingOf(workspace).action_count == 0);
    }
    workspace.Open(ScriptOf(kHomework));
    CHECK(StandingOf(workspace).action_count == 1);
    // Nor is one that was given up.
    workspace.Apply(views::Restart{});
    workspace.Open(ScriptOf(kHomework));
    CHECK(StandingOf(workspace).action_count == 0);
}

TEST_CASE("challenges: the way back leads to before the mistake, which Play does not repeat") {
    core::Workspace workspace = WindowWith(ScriptOf(kHomework));
    CHECK(PlayChallenge(workspace, "put x 1 to S1; crash S2").state == Standing::State::kLost);
    workspace.Apply(views::GoBackToMistake{});
    CHECK(workspace.run().document().notice().text.english().starts_with("Back before"));
    CHECK(PlayChallenge(workspace, "run 1s").action_count == 0);
    CHECK(PlayChallenge(workspace, "crash S3; put x 1 to S1").state == Standing::State::kSolved);
}

}  // namespace app
