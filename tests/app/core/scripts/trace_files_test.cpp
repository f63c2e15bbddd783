// Tests that a run opens the files of a JSON trace like a script.
#include <fstream>

#include "app/core/workspace/open_script.h"
#include "app/core/workspace/workspace.h"
#include "tests/app/helpers.h"
#include "tests/app/workspace_fixtures.h"

namespace app::trace_files_test {

namespace {

constexpr const char* kFirstServer = R"(Starting the servers.
{"at": 0.1, "server": "ash", "term": 1, "role": "candidate", "vote": "ash"}
{"at": 0.2, "server": "ash", "role": "leader"}
)";
// The bug: it becomes the leader of the same term. Test output may have color codes.
constexpr const char* kSecondServer =
    "\x1B[32m"
    R"({"at": 0.3, "server": "elm", "term": 1, "role": "candidate", "vote": "elm"}
{"at": 0.4, "server": "elm", "role": "leader"}
{"at": 0.9, "server": "elm", "role": "follower"}
)";

void CheckOpensAtViolation(core::Workspace& workspace) {
    workspace.FinishWork();
    REQUIRE(workspace.run().cluster().real_names().size() == 2);
    CHECK(workspace.run().cluster().real_names()[1] == "elm");
    CHECK(workspace.run().document().notice().text.english().starts_with(
        "Election Safety is violated: elm and ash were both elected in term 1 ("));
    workspace.Advance(raft::kSecond);  // It is paused.
    REQUIRE(workspace.run().cluster().violations().size() == 1);
    CHECK(workspace.run().cluster().violations()[0].property == raft::Property::kElectionSafety);
    CHECK(workspace.run().cluster().now() == 400 * raft::kMillisecond);
    CHECK(workspace.run().document().history().branches().front().end_position.at ==
          900 * raft::kMillisecond);
}

}  // namespace

TEST_CASE("trace files: a JSON trace with a bug opens at its violation") {
    const TempDir folder;
    std::ofstream(folder.At("output.txt")) << kFirstServer << kSecondServer;
    core::Workspace workspace = PlayedToEnd("cluster 5\n");
    SUBCASE("as an argument") {
        workspace.Open(core::OpenScript(folder.At("output.txt")));
        workspace.Narrate();
    }
    SUBCASE("dropped") {
        workspace.Narrate();
        workspace.OpenDropped({folder.At("output.txt")});
    }
    SUBCASE("dropped as one file per server") {
        std::ofstream(folder.At("ash.jsonl")) << kFirstServer;
        std::ofstream(folder.At("elm.jsonl")) << kSecondServer;
        workspace.Narrate();
        workspace.OpenDropped({folder.At("elm.jsonl"), folder.At("ash.jsonl")});
    }
    CheckOpensAtViolation(workspace);
}

TEST_CASE("trace files: a JSON trace without a bug moves in steps, and Play stops at its end") {
    const TempDir folder;
    std::ofstream(folder.At("elm.jsonl")) << kSecondServer;
    core::Workspace workspace(core::LoadScript(folder.At("elm.jsonl")).value());
    workspace.Narrate();
    workspace.FinishWork();
    CHECK(workspace.run().document().notice().text.english().starts_with("A recorded run"));
    CHECK(workspace.run().cluster().now() == 0);
    workspace.Apply(views::StepForward{});
    CHECK(workspace.run().cluster().now() == 300 * raft::kMillisecond);
    workspace.run().document().Play();
    for (int second = 0; second < 60; ++second) workspace.Advance(raft::kSecond);
    CHECK_FALSE(workspace.run().playing());
    CHECK_FALSE(workspace.run().document().notice().is_outdated);  // It is the verdict.
    CHECK(workspace.run().cluster().now() == 900 * raft::kMillisecond);
    // Videos and slides show its texts as pages.
    CHECK(workspace.run().GoToPage(SIZE_MAX) == 2);
}

TEST_CASE("trace files: dropped files without a trace change nothing") {
    const TempDir folder;
    std::ofstream(folder.At("a.log")) << "a1 became leader at term 2\n";
    std::ofstream(folder.At("b.log")) << "b2 became follower at term 2\n";
    core::Workspace workspace = PlayedToEnd("cluster 5\n");
    workspace.OpenDropped({folder.At("a.log"), folder.At("b.log")});
    workspace.FinishWork();
    CHECK(workspace.run().cluster().servers().size() == 5);
    CHECK(workspace.run().document().notice().text.english().ends_with(
        "a.log: no line was recognized; print one JSON object per line, with its keys in lower "
        "case and in double quotes"));
}

TEST_CASE("trace files: only a file that opens closes the tool on screen") {
    using render::views::Screen;
    const TempDir folder;
    std::ofstream(folder.At("bad.raft")) << "no such command\n";
    std::ofstream(folder.At("good.raft")) << "cluster 3\n";
    core::Workspace workspace = PlayedToEnd("cluster 5\n");
    workspace.OpenScreen(Screen::kStateEditor);
    workspace.OpenDropped({folder.At("bad.raft")});
    CHECK(workspace.place().screen == Screen::kStateEditor);
    workspace.OpenDropped({folder.At("good.raft")});
    workspace.FinishWork();
    CHECK(workspace.place().screen == Screen::kRun);
}

TEST_CASE("trace files: a script that quotes a trace in a comment is still a script") {
    const TempDir folder;
    const std::string text = "# {\"at\": 1, \"server\": 0, \"term\": 1}\ncluster 5\n";
    std::ofstream(folder.At("a.raft")) << text;
    CHECK(core::ReadScriptFile(folder.At("a.raft")).value() == text);
}

}  // namespace app::trace_files_test
