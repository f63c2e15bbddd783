// Tests that no navigation loses a run: it is offered, and stays among the recent work.
#include <doctest/doctest.h>

#include <functional>
#include <string>
#include <vector>

#include "app/session/runs/run_text.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/address.h"
#include "app/session/workspace/start.h"
#include "tests/app/session_fixtures.h"
#include "tests/translation_checks.h"

namespace app::other_runs_test {

namespace {

void Type(session::Workspace& workspace, const std::string& text) {
    workspace.Apply(views::RunCommandText{text});
    workspace.FinishWork();
}

void Open(session::Workspace& workspace, const std::string& path) {
    views::UiState ui;
    session::IsLink(path) ? session::OpenLink(workspace, ui, path)
                          : workspace.Apply(views::OpenScenario{path});
    workspace.FinishWork();
}

void WorkInSandbox(session::Workspace& workspace) {
    workspace.NarrateLaterScripts();
    for (const char* line : {"cluster 3", "run 400ms", "back 5", "crash S2", "run 20ms"})
        Type(workspace, line);
}

void Reopen(session::Workspace& workspace, session::WorkId id) {
    REQUIRE(std::ranges::count(workspace.recent().List(), id, &session::WorkRecord::id) == 1);
    workspace.Apply(views::ReopenWork{id});
    workspace.FinishWork();
}

constexpr const char* kLesson = "lesson-01-leader-election";

}  // namespace

TEST_CASE("other runs: every kind of navigation keeps the run, with what Undo needs") {
    using session::Workspace;
    const TempDir folder;
    folder.Write("own.raft", "cluster 7\n");
    folder.Write("damaged.raft", "cluster 7\nrun 1ms\nnonsense\n");
    const std::vector<std::function<void(Workspace&)>> ways{
        [](Workspace& one) { Open(one, kLesson); },
        [](Workspace& one) { Open(one, "figure-8"); },
        [](Workspace& one) { Open(one, "#leader-crash&page=2"); },
        [](Workspace& one) { Open(one, "practice:who-can-win:7:2"); },
        [](Workspace& one) {
            one.Apply(views::OpenScenario{.path = "figure-8", .is_on_top = true});
        },
        [](Workspace& one) { one.Apply(views::Restart{}); },
        [](Workspace& one) {
            one.Apply(views::OpenScenario{.path = "a.raft", .script_text = "cluster 1"});
        },
        [](Workspace& one) { REQUIRE(one.Do(ScriptOf("cluster 7").script.lines[0].command).ok()); },
        [&](Workspace& one) { one.OpenDropped({folder.At("own.raft")}); },
        [&](Workspace& one) {
            Open(one, folder.At("damaged.raft"));
            one.Apply(views::ResolveDamagedFile{true});
        }};
    for (std::size_t way = 0; way < ways.size(); ++way) {
        INFO(way);
        Workspace workspace(ScriptOf("cluster 5\n"));
        WorkInSandbox(workspace);
        const std::string before = session::SessionText(workspace.saved_run());
        const session::WorkId id = workspace.work().id();
        ways[way](workspace);
        workspace.FinishWork();
        const std::string after = session::SessionText(workspace.saved_run());
        REQUIRE(after != before);
        CHECK(workspace.undo_text().empty());
        CHECK(workspace.TakePreviousWork() == (workspace.origin() != nullptr ? 0 : id));
        Reopen(workspace, id);
        CHECK(session::SessionText(workspace.saved_run()) == before);
        CHECK(workspace.undo_text().english() == "S2 was made to crash.");
    }
}

TEST_CASE("other runs: the sandbox outlasts any number of lessons, and a lesson the sandbox") {
    session::Workspace workspace(ScriptOf("cluster 5\n"));
    WorkInSandbox(workspace);
    const std::string before = session::SessionText(workspace.saved_run());
    const session::WorkId id = workspace.work().id();
    for (int i = 0; i < 60; ++i) Open(workspace, "#first-election&at=1ms");
    Open(workspace, kLesson);
    for (int i = 0; i < 4; ++i) workspace.Apply(views::NarratorRequest{});
    const std::size_t page = workspace.saved_run().narration().page;
    REQUIRE(page > 1);
    const session::WorkId lesson_id = workspace.work().id();
    Reopen(workspace, id);
    CHECK(session::SessionText(workspace.saved_run()) == before);
    Reopen(workspace, lesson_id);
    CHECK(workspace.saved_run().lesson().InLesson());
    CHECK(workspace.saved_run().narration().page == page);
}

TEST_CASE("other runs: links do not displace the saved run, which is recent work after a restart") {
    const TempDir folder;
    auto first = session::StartWorkspace({}, folder.last());
    WorkInSandbox(first.value());
    const std::string before = StateOf(first.value().saved_run().cluster());
    for (int i = 0; i < 7; ++i) {
        Open(first.value(), "#do=crash+S1;10ms");
        first.value().Flush();
    }
    CHECK(folder.Read("last.raft").find("crash S2") != std::string::npos);
    Type(first.value(), "crash S5");
    first.value().Flush();
    CHECK(folder.Read("last.raft").find("crash S5") != std::string::npos);

    auto second = session::StartWorkspace({}, folder.last());
    second.value().FinishWork();
    Reopen(second.value(), second.value().recent().List().at(1).id);
    CHECK(StateOf(second.value().saved_run().cluster()) == before);
}

TEST_CASE("other runs: the actions in a scene are recent work, however the scene ends") {
    using session::Workspace;
    using Navigation = views::NarratorRequest::Kind;
    const std::vector<std::function<void(Workspace&)>> ways{
        [](Workspace& one) {
            for (int i = 0; i < 2; ++i) one.Apply(views::Return{});
        },
        [](Workspace& one) {
            one.Apply(views::Return{});
            one.Apply(views::NarratorRequest{Navigation::kRetry});
            one.Apply(views::Return{});
        },
        [](Workspace& one) { Open(one, "figure-8"); },
        [](Workspace& one) { one.Apply(views::NewSandbox{}); }};
    for (std::size_t way = 0; way < ways.size(); ++way) {
        INFO(way);
        const TempDir folder;
        Workspace workspace(
            ScriptOf("# lesson: 1\ncluster 3\nrun 400ms\nask \"Who?\"\n"
                     "choice \"A\" wrong shows \"a\"\nchoice \"B\" right\n"
                     "scene \"a\"\nrun 10ms\nsay \"One.\"\nsay \"Two.\"\n"));
        workspace.run().GoToPage(1);
        workspace.Apply(views::GiveAnswer{0});
        REQUIRE(workspace.origin() != nullptr);
        workspace.Apply(views::NarratorRequest{Navigation::kBeginSideRun});
        Type(workspace, "crash S2");
        REQUIRE_FALSE(workspace.run().cluster().servers()[1].up());
        const std::string acted = StateOf(workspace.run().cluster());
        const session::WorkId id = workspace.work().id();
        ways[way](workspace);
        workspace.FinishWork();
        REQUIRE(workspace.origin() == nullptr);
        Reopen(workspace, id);
        CHECK(StateOf(workspace.saved_run().cluster()) == acted);
        // No script reproduces this run, so it has no autosave.
        workspace.recent().UseStore(folder.last());
        workspace.Flush();
        CHECK_FALSE(workspace.recent().store()->Find(id));
        workspace.Apply(views::Restart{});
        CHECK(workspace.saved_run().cluster().now() == 400 * raft::sim::kMillisecond);
    }
}

TEST_CASE("other runs: a script resumes with its own text, whatever has become of its first file") {
    const TempDir folder;
    const std::string text = "cluster 3\nsay \"Mine.\"\n";
    folder.Write("a.raft", text);
    auto first = session::StartWorkspace({.file = folder.At("a.raft")}, folder.last());
    first.value().Narrate();
    REQUIRE(first.value().work().SaveAs(folder.At("b.raft"), text).ok());
    first.value().Flush();
    folder.Write("a.raft", "cluster 5\nsay \"Other.\"\n");
    CHECK(session::StartWorkspace({}, folder.last()).value().run().script().source_text == text);
}

TEST_CASE("other runs: a link neither replaces an attempt at a lesson nor counts as work") {
    session::Workspace workspace(ScriptOf("cluster 5\n"));
    Open(workspace, std::string("#") + kLesson + "&page=end");
    workspace.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kBack});
    const session::WorkId id = workspace.work().id();
    const auto answer_count = workspace.run().lesson().homework().answers.size();
    REQUIRE(answer_count > 0);
    views::UiState ui;
    OpenLink(workspace, ui, std::string("#") + kLesson + "&at=100ms", {.is_for_student = true});
    Type(workspace, "put mine 1");
    CHECK(workspace.work().effort() == session::Effort::kOwnRun);
    Reopen(workspace, id);
    CHECK(workspace.run().lesson().homework().answers.size() == answer_count);

    Open(workspace,
         session::FormatLink(
             {.embedded_script = "slide \"A\"\nsay \"B\"\n", .page = 1, .in_side_run = true}));
    REQUIRE(workspace.origin() != nullptr);
    CHECK_FALSE(workspace.script_work().is_storable());
}

TEST_CASE("other runs: a saved session remembers why its script stopped early") {
    session::Workspace workspace(ScriptOf("run 20ms\nexpect leader S3\nrun 1s\n"));
    workspace.saved_run().document().FinishScript();
    const raft::LocalizedText error = workspace.saved_run().document().script_error();
    REQUIRE_FALSE(error.empty());
    const session::Workspace again(ScriptOf(session::SessionText(workspace.saved_run())));
    for (const auto language : {raft::Language::kEnglish, kChinese})
        CHECK(again.saved_run().document().script_error().In(language) == error.In(language));
    CHECK(session::SessionText(again.saved_run()) == session::SessionText(workspace.saved_run()));
}

}  // namespace app::other_runs_test
