// Tests session files: autosave, reopening and recovery.
//
// After a kill, truncation or corruption the session must either open, or report the problem and
// offer the valid prefix.

#include <doctest/doctest.h>
#ifndef _WIN32
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <string>

#include "app/os/files.h"
#include "app/session/runs/run_text.h"
#include "app/session/scripts/link.h"
#include "app/session/storage/export_paths.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/run_links.h"
#include "app/session/workspace/saving.h"
#include "app/session/workspace/start.h"
#include "raft/sim/events/translator.h"
#include "tests/app/session_fixtures.h"

namespace app::session_file_test {

namespace {

namespace files = std::filesystem;
using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

std::string SentenceOf(const std::string& source) {
    const session::OpenedScript opened = session::OpenScript(source);
    if (const auto* error = std::get_if<Error>(&opened)) return error->message.english();
    const auto* damaged = std::get_if<session::DamagedScript>(&opened);
    return damaged == nullptr
               ? ""
               : damaged->error.english() + " / " + damaged->valid_prefix_text.english();
}

[[maybe_unused]] std::size_t HashOf(const session::Workspace& workspace) {
    return std::hash<std::string>()(StateOf(workspace.run().cluster()));
}

}  // namespace

TEST_CASE("session file: it is written once a second, whole, and opens where one was") {
    const TempDir folder;
    session::Workspace workspace = SessionWithHistory();
    workspace.recent().UseStore(folder.last());
    CHECK(workspace.recent().has_unsaved_changes());
    workspace.recent().SaveIfDue(kFrame);
    workspace.recent().Finish();
    CHECK_FALSE(workspace.recent().has_unsaved_changes());
    const std::string first = folder.Read("last.raft");
    const std::string text = session::SessionText(workspace.run());
    CHECK(first.ends_with(text.substr(text.find('\n'))));

    workspace.Apply(views::RunCommandText{"run 10ms"});
    workspace.recent().SaveIfDue(session::BackgroundSave::kSaveInterval - 1);
    workspace.recent().Finish();
    CHECK(folder.Read("last.raft") == first);
    CHECK(workspace.recent().has_unsaved_changes());
    workspace.recent().SaveIfDue(1);
    workspace.recent().Finish();
    CHECK(folder.Read("last.raft") != first);
    CHECK_FALSE(files::exists(folder.At("last.raft.new")));

    auto opened = session::StartWorkspace({}, folder.last());
    REQUIRE(opened.ok());
    CHECK(StateOf(opened.value().run().cluster()) == StateOf(workspace.run().cluster()));
    CHECK(EndsOf(opened.value().run().history()) == EndsOf(workspace.run().history()));
    CHECK(session::SessionText(opened.value().run()) == session::SessionText(workspace.run()));
    CHECK_FALSE(opened.value().run().document().playback().playing());
    CHECK(opened.value().run().document().notice().text.english() ==
          "Resumed your run at " + raft::sim::TimeText(workspace.run().cluster().now()) + ".");
    opened.value().Apply(views::RunCommandText{"crash S3"});
    opened.value().Flush();
    CHECK(folder.Read("last.raft").find("crash S3") != std::string::npos);
    CHECK(AutosavesIn(folder).size() == 1);
}

TEST_CASE("session file: a session in which nothing happened is not kept") {
    const TempDir folder;
    session::Workspace workspace(ScriptOf("run 1s\n"));
    workspace.recent().UseStore(folder.last());
    workspace.Flush();
    CHECK_FALSE(files::exists(folder.last()));
    auto opened = session::StartWorkspace({}, folder.last());
    REQUIRE(opened.ok());
    CHECK(opened.value().run().script().path_or_id == session::kDefaultScenario);
    CHECK(opened.value().run().document().playback().playing());
}

#ifndef _WIN32  // Needs fork.
TEST_CASE("session file: killed at any moment, the session is there again, a second old at most") {
    const TempDir folder;
    constexpr std::size_t kFrames = 2'000;
    struct Shared {
        volatile std::size_t frame = 0;
        std::size_t hashes[kFrames] = {};
    };
    void* memory =
        mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    REQUIRE(memory != MAP_FAILED);
    for (const useconds_t delay : {30'000U, 110'000U, 190'000U}) {
        auto* shared = new (memory) Shared();
        files::remove(folder.last());
        const pid_t child = fork();
        REQUIRE(child >= 0);
        if (child == 0) {
            session::Workspace workspace = SessionWithHistory();
            workspace.recent().UseStore(folder.last());
            workspace.run().document().Play();
            for (std::size_t i = 0; i < kFrames; ++i) {
                workspace.Advance(kFrame);
                if (i % 40 == 0) workspace.Apply(views::RunCommandText{"put x 2"});
                shared->hashes[i] =
                    HashOf(workspace);  // It may die as soon as the file is written.
                workspace.recent().SaveIfDue(kFrame);
                workspace.recent().Finish();
                shared->frame = i + 1;
                usleep(200);
            }
            _exit(0);
        }
        while (shared->frame == 0) usleep(1'000);
        usleep(delay);
        kill(child, SIGKILL);
        waitpid(child, nullptr, 0);

        auto opened = session::StartWorkspace({}, folder.last());
        REQUIRE(opened.ok());
        CHECK_FALSE(opened.value().load_failure().has_value());
        const std::size_t hash = HashOf(opened.value());
        const std::size_t reached = shared->frame;
        const std::size_t oldest = reached - std::min<std::size_t>(reached, 62);
        bool found = false;
        for (std::size_t i = oldest; i <= reached; ++i) found = found || shared->hashes[i] == hash;
        CHECK(found);
    }
    munmap(memory, sizeof(Shared));
}
#endif

TEST_CASE("session file: what is no script gets one sentence that says what it is") {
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
    check("picture.png", "line 1 contains binary data");
    check("latin.raft", "line 2 contains binary data");
    check("large.raft", "is too large for a script; the limit is 64 MB");
    check("wrong.raft", "line 2, column 1");
    check("wrong.raft", " / The command before it is valid.");
    check("at-once.raft", "line 1, column 1");
    check(".", "is a folder, not a script");
    CHECK(SentenceOf(folder.At("none.raft")).find("there is no file") != std::string::npos);
}

TEST_CASE("session file: a session that ends early is told from one that is wrong") {
    const TempDir folder;
    session::Workspace workspace = SessionWithHistory();
    const std::string whole = session::SessionText(workspace.run());
    for (std::size_t size = whole.find("run"); size + 1 < whole.size(); size += 7) {
        folder.Write("cut.raft", whole.substr(0, size));
        const session::OpenedScript opened = session::OpenScript(folder.At("cut.raft"));
        const auto* damaged = std::get_if<session::DamagedScript>(&opened);
        const auto* error = std::get_if<Error>(&opened);
        REQUIRE((damaged != nullptr || error != nullptr));
        const std::string sentence =
            damaged != nullptr ? damaged->error.english() : error->message.english();
        CHECK_MESSAGE(sentence.find("is truncated") != std::string::npos, sentence);
        if (damaged == nullptr) continue;
        // Its last line, cut off, is never taken for another.
        session::Workspace part(damaged->valid_prefix);
        CHECK_MESSAGE(!part.run().document().script_problem().has_value(),
                      part.run().document().notice().text.english());
    }
    std::string wrong = whole;
    wrong.replace(wrong.find("crash S2"), 8, "crash S9");
    folder.Write("wrong.raft", wrong);
    CHECK(SentenceOf(folder.At("wrong.raft")).find("no server S9") != std::string::npos);
}

TEST_CASE("session file: a damaged autosave is left as it is, and its good part is offered") {
    for (const bool refused : {false, true}) {
        INFO(refused);
        const TempDir folder;
        session::Workspace workspace = SessionWithHistory();
        workspace.recent().UseStore(folder.last());
        workspace.Flush();
        const std::string path = workspace.recent().store()->PathOf(workspace.work().id());
        std::string spoiled = folder.Read(path);
        // Not understood, or understood and refused: S2 runs by then.
        spoiled.replace(spoiled.find("\ncrash S2") + 1, 8, refused ? "restart S2" : "crash S9");
        folder.Write(path, spoiled);
        auto opened = session::StartWorkspace({}, folder.last());
        REQUIRE(opened.ok());
        const auto& damaged = opened.value().load_failure();
        REQUIRE(damaged.has_value());
        INFO(damaged->error.english());
        CHECK(damaged->error.english().starts_with(path));
        CHECK(damaged->error.english().find(refused ? "S2" : "no server S9") != std::string::npos);
        CHECK(damaged->valid_prefix_text.english().find("valid") != std::string::npos);

        opened.value().Apply(views::ResolveDamagedFile{true});
        CHECK_FALSE(opened.value().load_failure().has_value());
        CHECK(opened.value().run().cluster().now() == 300 * kMillisecond);
        CHECK(opened.value().run().cluster().servers()[1].up());
        opened.value().Flush();
        CHECK(AutosavesIn(folder).size() == 2);
        CHECK(folder.Read(path) == spoiled);
    }
    const TempDir folder;
    folder.Write("last.raft", "");
    auto opened = session::StartWorkspace({}, folder.last());
    REQUIRE(opened.ok());
    CHECK_FALSE(opened.value().load_failure().has_value());
    CHECK(opened.value().run().document().notice().text.english().find("is empty") !=
          std::string::npos);
}

TEST_CASE("session file: the good part is left alone when nobody wants it") {
    const TempDir folder;
    folder.Write("x.raft", "crash S1\ncrsh S2\n");
    auto opened = session::StartWorkspace({.file = folder.At("x.raft")}, folder.last());
    REQUIRE(opened.ok());
    REQUIRE(opened.value().load_failure().has_value());
    opened.value().Apply(views::ResolveDamagedFile{false});
    CHECK_FALSE(opened.value().load_failure().has_value());
    CHECK(opened.value().run().script().path_or_id == session::kDefaultScenario);
    CHECK_FALSE(session::StartWorkspace({.file = folder.At("none.raft")}, folder.last()).ok());
}

TEST_CASE("session file: the name proposed for a figure is free in every format") {
    const TempDir folder;
    folder.Write("raftarium-logs-1.pdf", "");
    folder.Write("raftarium-logs-2.png", "");
    CHECK(session::UnusedPath("Logs", folder.At(""), ".svg").ends_with("raftarium-logs-3.svg"));
}

TEST_CASE("session file: saved as a script, a run is there again, and begins at its beginning") {
    const TempDir folder;
    session::Workspace workspace = SessionWithHistory();
    CHECK(ProposedSavePath(workspace.work()).ends_with("-1.raft"));
    SaveRun(workspace, folder.At("mine.raft"));
    CHECK(ProposedSavePath(workspace.work()) == folder.At("mine.raft"));
    session::Workspace again(ScriptOf(folder.Read("mine.raft")));
    CHECK_FALSE(again.run().document().was_resumed());
    CHECK(again.run().history().now() == 0);
    again.run().document().FinishScript();
    CHECK_FALSE(again.run().document().script_problem().has_value());
    CHECK(StateOf(again.run().cluster()) == StateOf(workspace.run().cluster()));
    CHECK(EndsOf(again.run().history()) == EndsOf(workspace.run().history()));
    const auto saved = workspace.work().SaveAs(folder.At("no/such/folder"), "");
    CHECK(saved.error().english().starts_with("cannot write"));
}

TEST_CASE("session file: a script has the whole run, wherever the playhead is") {
    const TempDir folder;
    for (const bool acts : {false, true}) {
        session::Workspace workspace(ScriptOf("run 100ms\ncrash S1\nrun 1s\ncrash S2\nrun 1ms\n"));
        workspace.run().document().SkipTo(500 * kMillisecond);
        if (acts) workspace.Apply(views::RunCommandText{"crash S3"});
        workspace.Apply(views::GoToTime{10 * kMillisecond});
        const std::string name = acts ? "acted.raft" : "watched.raft";
        SaveRun(workspace, folder.At(name));
        const session::Workspace again = PlayedToEnd(folder.Read(name));
        CHECK_FALSE(again.run().cluster().servers()[0].up());
        CHECK_FALSE(again.run().cluster().servers()[acts ? 2 : 1].up());
    }
}

TEST_CASE("session file: what was prepared is saved with its bookmarks, its pauses and its rest") {
    const TempDir folder;
    folder.Write("lecture.raft",
                 "cluster 3\nrun until leader\nbookmark \"elected\"\npause-here\n"
                 "put x 1\nrun 1s\nbookmark \"done\"\npause-here\nput x 2\nrun 1s\n");
    session::Workspace workspace(ScriptOf(folder.Read("lecture.raft")));
    workspace.run().document().SkipTo(workspace.run().history().now() + kSecond);
    SaveRun(workspace, folder.At("again.raft"));
    const std::string saved = folder.Read("again.raft");
    CAPTURE(saved);
    const auto count = [&](const std::string& line) {
        std::size_t found = 0;
        for (std::size_t at = saved.find(line); at != std::string::npos;
             at = saved.find(line, at + 1)) {
            found += 1;
        }
        return found;
    };
    CHECK(count("pause-here\n") == 2);
    CHECK(count("bookmark \"elected\"\n") == 1);
    CHECK(count("bookmark \"done\"\n") == 1);
    session::Workspace one(ScriptOf(saved));
    one.run().document().FinishScript();
    workspace.run().document().FinishScript();
    CHECK(StateOf(one.run().cluster()) == StateOf(workspace.run().cluster()));
}

// Save, export, the video recorder and slides all use `ReplayScriptText`.
TEST_CASE("session file: the scripts written for a scenario, a link or a fuzz run replay") {
    const auto replayed = [](session::LoadedScript script) {
        session::Workspace again(std::move(script));
        if (!again.run().script().saved_session) again.run().document().FinishScript();
        CHECK(again.run().document().script_error().english() == "");
        return StateOf(again.run().cluster());
    };
    for (const auto& scenario : session::Scenarios()) {
        CAPTURE(scenario.id);
        session::Workspace workspace(session::LoadBuiltin(scenario.id).value());
        workspace.run().document().FinishScript();
        const std::string state = StateOf(workspace.run().cluster());
        CHECK(replayed(ScriptOf(session::SessionText(workspace.run()))) == state);
        CHECK(replayed(ScriptOf(session::ReplayScriptText(workspace.run().document(), "title"))) ==
              state);
    }
    for (const std::string text : {"#leader-crash&after=1&do=10ms", "#figure-8&at=120ms",
                                   "#do=crash+S1;400ms;put+x+1;20ms"}) {
        CAPTURE(text);
        const session::Link link = session::ParseLink(text).value();
        const auto there = session::WorkspaceAt(link, session::ScriptOf(link).value());
        CHECK(replayed(session::ScriptFromLink(text).value()) ==
              StateOf(there.value().run().cluster()));
    }
}

}  // namespace app::session_file_test
