// Tests opening and writing script files.
//
// A file must either open, or get a report of its problem and an offer of its valid prefix.

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/link.h"
#include "app/core/storage/export_paths.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/run_links.h"
#include "app/core/workspace/start.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "tests/app/workspace_fixtures.h"

namespace app::script_files_test {

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;

std::string SentenceOf(const std::string& source) {
    const core::OpenedScript opened = core::OpenScript(source);
    if (const auto* error = std::get_if<Error>(&opened)) return error->message.english();
    const auto* damaged = std::get_if<core::DamagedScript>(&opened);
    return damaged == nullptr
               ? ""
               : damaged->error.english() + " / " + damaged->valid_prefix_text.english();
}

}  // namespace

TEST_CASE("script files: what is no script gets one sentence that says what it is") {
    const TempDir folder;
    folder.Write("empty.raft", "");
    folder.Write("picture.png", std::string("\x89PNG\r\n\x1a\n\0\0", 10));
    folder.Write("latin.raft", "run 1ms\nsay \"caf\xE9\"\n");
    folder.Write("wrong.raft", "run 1ms\ncrsh S1\n");
    folder.Write("at-once.raft", "int main() {}\n");
    { std::ofstream(folder.At("large.raft")).seekp((64 << 20) + 1) << '\n'; }
    const auto check = [&](const char* name, const std::string& says) {
        const std::string sentence = SentenceOf(folder.At(name));
        INFO(sentence);
        CHECK(sentence.starts_with(folder.At(name)));
        CHECK(sentence.find(says) != std::string::npos);
        CHECK(sentence.find('\n') == std::string::npos);
    };
    check("empty.raft", "is empty");
    check("picture.png", "line 1 is not UTF-8 text");
    check("latin.raft", "line 2 is not UTF-8 text; if this is a script, save it as UTF-8");
    check("large.raft", "is too large for a script; the limit is 64 MB");
    check("wrong.raft", "line 2, column 1");
    check("wrong.raft", " / The command before it is valid.");
    check("at-once.raft", "line 1, column 1");
    check(".", "is a folder, not a script");
    CHECK(SentenceOf(folder.At("none.raft")).find("there is no file") != std::string::npos);
}

TEST_CASE("script files: the good part is left alone when nobody wants it") {
    const TempDir folder;
    folder.Write("x.raft", "crash S1\ncrsh S2\n");
    views::UiState ui;
    auto opened = core::StartWorkspace({.file = folder.At("x.raft")}, ui, folder.autosave_folder());
    REQUIRE(opened.ok());
    REQUIRE(opened.value().load_failure().has_value());
    opened.value().Apply(views::ResolveDamagedFile{false});
    CHECK_FALSE(opened.value().load_failure().has_value());
    CHECK(opened.value().run().script().path_or_id == core::kDefaultScenario);
    CHECK_FALSE(
        core::StartWorkspace({.file = folder.At("none.raft")}, ui, folder.autosave_folder()).ok());
}

TEST_CASE("script files: a changed file is reported once, after it has stopped changing") {
    const TempDir folder;
    folder.Write("a.raft", "one");
    FileWatcher watch;
    const auto changed = [&] {
        return watch.Changed(folder.At("a.raft"), FileWatcher::kPollInterval);
    };
    CHECK_FALSE(changed());
    folder.Write("a.raft", "half");
    CHECK_FALSE(changed());
    folder.Write("a.raft", "whole, and longer");
    CHECK_FALSE(changed());
    CHECK(changed());
    CHECK_FALSE(changed());
    folder.Write("new.raft", "by a rename");
    std::filesystem::remove(folder.At("a.raft"));
    CHECK_FALSE(changed());
    std::filesystem::rename(folder.At("new.raft"), folder.At("a.raft"));
    CHECK_FALSE(changed());
    CHECK(changed());
}

TEST_CASE("script files: the name proposed for a figure is free in every format") {
    const TempDir folder;
    folder.Write("raftarium-logs-1.pdf", "");
    folder.Write("raftarium-logs-2.png", "");
    CHECK(core::UnusedPath("Logs", folder.At(""), ".svg").ends_with("raftarium-logs-3.svg"));
}

TEST_CASE("script files: saved as a script, a run is there again, and begins at its beginning") {
    const TempDir folder;
    core::Workspace workspace = WorkspaceWithHistory();
    CHECK(ProposedSavePath(workspace.top()).ends_with("-1.raft"));
    SaveRun(workspace, folder.At("mine.raft"));
    CHECK(ProposedSavePath(workspace.top()) == folder.At("mine.raft"));
    core::Workspace again(ScriptOf(folder.Read("mine.raft")));
    CHECK_FALSE(again.run().document().was_resumed());
    CHECK(again.run().history().now() == 0);
    again.run().document().FinishScript();
    CHECK_FALSE(again.run().document().script_problem().has_value());
    CHECK(StateOf(again.run().cluster()) == StateOf(workspace.run().cluster()));
    CHECK(EndsOf(again.run().history()) == EndsOf(workspace.run().history()));
    const auto saved = workspace.SaveAs(folder.At("no/such/folder"));
    CHECK(saved.error().english().starts_with("cannot write"));
}

TEST_CASE("script files: a script has the whole run, wherever the playhead is") {
    const TempDir folder;
    for (const bool acts : {false, true}) {
        core::Workspace workspace(ScriptOf("run 100ms\ncrash S1\nrun 1s\ncrash S2\nrun 1ms\n"));
        workspace.run().document().SkipTo(500 * kMillisecond);
        if (acts) workspace.Apply(views::RunCommandText{"crash S3"});
        workspace.Apply(views::GoToTime{10 * kMillisecond});
        const std::string name = acts ? "acted.raft" : "watched.raft";
        SaveRun(workspace, folder.At(name));
        const core::Workspace again = PlayedToEnd(folder.Read(name));
        CHECK_FALSE(again.run().cluster().servers()[0].up());
        CHECK(again.run().cluster().now() == 500 * kMillisecond);
        CHECK(again.run().cluster().servers()[2].up() == !acts);
    }
}

TEST_CASE("script files: a saved script has the bookmarks so far, but not the rest of its source") {
    const TempDir folder;
    core::Workspace workspace(
        ScriptOf("cluster 3\nrun until leader\nbookmark \"elected\"\nsay \"A leader.\"\n"
                 "put x 1\nrun 1s\nbookmark \"done\"\nput x 2\nrun 1s\n"));
    workspace.run().document().SkipTo(kSecond);
    SaveRun(workspace, folder.At("again.raft"));
    const std::string saved = folder.Read("again.raft");
    CAPTURE(saved);
    CHECK(raft::HasSubstring(saved, "bookmark \"elected\"\n"));
    for (const char* const absent : {"A leader.", "done", "put x 2"})
        CHECK_FALSE(raft::HasSubstring(saved, absent));
    CHECK(StateOf(PlayedToEnd(saved).run().cluster()) == StateOf(workspace.run().cluster()));
}

// The video recorder and slides use `ReplayScriptText`.
TEST_CASE("script files: the scripts written for a scenario, a link or a fuzz run replay") {
    const auto replayed = [](core::LoadedScript script) {
        core::Workspace again(std::move(script));
        again.run().document().FinishScript();
        CHECK_FALSE(again.run().document().script_problem().has_value());
        return StateOf(again.run().cluster());
    };
    for (const auto& scenario : core::Scenarios()) {
        CAPTURE(scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        workspace.run().document().FinishScript();
        const std::string state = StateOf(workspace.run().cluster());
        CHECK(replayed(ScriptOf(core::SavedRunText(workspace.run()))) == state);
        CHECK(replayed(ScriptOf(core::ReplayScriptText(workspace.run().document(), "title"))) ==
              state);
    }
    for (const std::string text : {"#leader-crash&after=1&do=10ms", "#figure-8&at=120ms",
                                   "#do=crash+S1;400ms;put+x+1;20ms"}) {
        CAPTURE(text);
        const core::Link link = core::ParseLink(text).value();
        const auto there = core::WorkspaceAt(link, core::ScriptOf(link).value());
        CHECK(replayed(core::ScriptFromLink(text).value()) ==
              StateOf(there.value().run().cluster()));
    }
}

}  // namespace app::script_files_test
