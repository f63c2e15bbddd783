// Tests autosaves: when they are written, how many are kept, and recovery from faults.
//
// tests/screen/seven_rules_test.cpp tests which runs get one, also with two windows.
#include "app/core/storage/autosaves.h"

#include <doctest/doctest.h>
#ifndef _WIN32
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <csignal>
#include <filesystem>
#include <string>

#include "app/core/runs/run_text.h"
#include "app/core/workspace/start.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"
#include "tests/app/workspace_fixtures.h"

namespace app::autosaves_test {

namespace {

namespace files = std::filesystem;
using raft::sim::kMillisecond;

constexpr const char* kAutosaveName = "runs/7.raft";

core::Workspace SavingTo(const TempDir& folder) {
    core::Workspace workspace(ScriptOf("cluster 1\n"));
    workspace.autosaves().UseFolder(folder.autosave_folder());
    return workspace;
}

// Returns another window, which has resumed the only autosave in `folder`.
core::Workspace Resumed(const TempDir& folder) {
    core::Workspace workspace = SavingTo(folder);
    const auto records = workspace.autosaves().List();
    REQUIRE(records.size() == 1);
    workspace.Apply(views::ResumeRun{records[0].id});
    workspace.FinishWork();
    return workspace;
}

// The same, for an autosave with this text.
core::Workspace ResumedFrom(const TempDir& folder, const std::string& text) {
    files::create_directory(folder.autosave_folder());
    folder.Write(kAutosaveName, text);
    return Resumed(folder);
}

// Returns the text of the autosave of `WorkspaceWithHistory`.
std::string AutosaveText() {
    core::Workspace workspace = WorkspaceWithHistory();
    return workspace.autosaves().Read(workspace.top().autosave.id).value().text;
}

void MakeSandboxRun(core::Workspace& workspace, const std::string& action) {
    workspace.Apply(views::RunCommandText{"cluster 3"});
    workspace.Apply(views::RunCommandText{action});
}

void MakeCourseRun(core::Workspace& workspace, const std::string& action) {
    workspace.Open(ScriptOf("# lesson: 1\ncluster 3\nsay \"One.\"\n"));
    workspace.Apply(views::RunCommandText{action});
}

}  // namespace

TEST_CASE("autosaves: a run is written twice a second, and the next start resumes it") {
    const TempDir folder;
    core::Workspace workspace = WorkspaceWithHistory();
    workspace.autosaves().UseFolder(folder.autosave_folder());
    const auto saved_after = [&](raft::sim::Micros elapsed) {
        workspace.AutosaveIfDue(elapsed);
        workspace.autosaves().Flush();
        return AutosavesIn(folder).at(0);
    };
    CHECK(workspace.has_unsaved_changes());
    const std::string first = saved_after(kFrame);
    CHECK_FALSE(workspace.has_unsaved_changes());
    CHECK(first.substr(first.find('\n') + 1) ==
          SavedRunText(workspace.run(), core::SavedPosition::kCursor));

    PlayFor(workspace, 10 * kMillisecond);
    CHECK(saved_after(core::BackgroundSave::kSaveInterval - 1) == first);
    CHECK(workspace.has_unsaved_changes());
    CHECK(saved_after(1) != first);

    views::UiState ui;
    NoteResumePoint(workspace, ui);
    auto opened = core::StartWorkspace({}, ui, folder.autosave_folder());
    REQUIRE(opened.ok());
    core::Run& run = opened.value().run();
    CHECK(StateOf(run.cluster()) == StateOf(workspace.run().cluster()));
    CHECK(EndsOf(run.history()) == EndsOf(workspace.run().history()));
    CHECK(SavedRunText(run) == SavedRunText(workspace.run()));
    CHECK_FALSE(run.playing());
    CHECK(run.document().was_resumed());
    opened.value().Apply(views::RunCommandText{"crash S3"});
    opened.value().Flush();
    REQUIRE(AutosavesIn(folder).size() == 1);
    CHECK(raft::HasSubstring(AutosavesIn(folder)[0], "\ncrash S3\n"));

    auto fresh = core::StartWorkspace({.starts_afresh = true}, ui, folder.autosave_folder());
    CHECK(fresh.value().run().script().path_or_id == core::kDefaultScenario);
}

TEST_CASE("autosaves: a run that was only watched is not kept") {
    const TempDir folder;
    core::Workspace workspace = SavingTo(folder);
    PlayFor(workspace, 300 * kMillisecond);
    workspace.Apply(views::OpenScenario{"#do=crash+S1;10ms"});
    workspace.Flush();
    CHECK_FALSE(files::exists(folder.autosave_folder()));
}

#ifndef _WIN32  // Needs fork.
TEST_CASE("autosaves: after a kill at any moment, the run is at most a second old") {
    const auto hash_of = [](const core::Workspace& workspace) {
        return raft::Fnv1a(StateOf(workspace.run().cluster()));
    };
    const TempDir folder;
    constexpr std::size_t kFrames = 2'000;
    struct Shared {
        volatile std::size_t frame = 0;
        std::uint64_t hashes[kFrames] = {};
    };
    void* memory =
        mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    REQUIRE(memory != MAP_FAILED);
    for (const useconds_t delay : {30'000U, 110'000U, 190'000U}) {
        auto* shared = new (memory) Shared();
        files::remove_all(folder.autosave_folder());
        const pid_t child = fork();
        REQUIRE(child >= 0);
        if (child == 0) {
            core::Workspace workspace = WorkspaceWithHistory();
            workspace.autosaves().UseFolder(folder.autosave_folder());
            workspace.run().document().Play();
            for (std::size_t i = 0; i < kFrames; ++i) {
                workspace.Advance(kFrame);
                if (i % 100 == 0) workspace.Apply(views::RunCommandText{"put x 2"});
                shared->hashes[i] =
                    hash_of(workspace);  // It may die as soon as the file is written.
                workspace.AutosaveIfDue(kFrame);
                workspace.autosaves().Flush();
                shared->frame = i + 1;
                usleep(200);
            }
            _exit(0);
        }
        while (shared->frame == 0) usleep(1'000);
        usleep(delay);
        kill(child, SIGKILL);
        waitpid(child, nullptr, 0);

        const core::Workspace opened = Resumed(folder);
        CHECK_FALSE(opened.load_failure().has_value());
        const std::uint64_t hash = hash_of(opened);
        const std::size_t reached = shared->frame;
        const std::size_t oldest = reached - std::min<std::size_t>(reached, 62);
        bool found = false;
        for (std::size_t i = oldest; i <= reached; ++i) found = found || shared->hashes[i] == hash;
        CHECK(found);
    }
    munmap(memory, sizeof(Shared));
}
#endif

TEST_CASE("autosaves: the newest 50 runs of the sandbox are kept, and 20 from the course") {
    const TempDir folder;
    core::Workspace workspace = SavingTo(folder);
    workspace.Narrate();
    const auto make = [&](auto make_run, const std::string& key, int count) {
        for (int i = 0; i < count; ++i) {
            make_run(workspace, "put " + key + " " + std::to_string(i) + "th");
            workspace.Flush();
        }
    };
    // `from` is the index of the newest of these runs.
    const auto check_kept = [&](std::size_t from, const std::string& key, std::size_t count) {
        const Lines texts = AutosavesIn(folder);
        REQUIRE(texts.size() == 50 + 20);
        CHECK(ScriptsIn(folder.autosave_folder()).size() == texts.size());
        for (std::size_t i = 0; i < count; ++i) {
            const std::string line = "\nput " + key + " " + std::to_string(count + 2 - i) + "th\n";
            CHECK_MESSAGE(raft::HasSubstring(texts[from + i], line), line);
        }
    };
    make(MakeCourseRun, "early", 23);
    make(MakeSandboxRun, "own", 53);
    check_kept(0, "own", 50);
    check_kept(50, "early", 20);
    make(MakeCourseRun, "late", 23);
    check_kept(0, "late", 20);
    check_kept(20, "own", 50);
}

TEST_CASE("autosaves: an unwritable folder is reported, and its runs are written once it works") {
    const TempDir folder;
    folder.Write("runs", "A file in the place of the folder.");
    core::Workspace workspace = SavingTo(folder);
    for (const char* action : {"crash S1", "crash S2", "crash S3"}) {
        MakeSandboxRun(workspace, action);
        workspace.Flush();
        CHECK(workspace.autosaves().error().english().starts_with("cannot write"));
        CHECK(workspace.has_unsaved_changes());
    }
    workspace.Apply(views::ResumeRun{workspace.autosaves().List().at(2).id});
    CHECK_FALSE(workspace.run().cluster().servers()[0].up());

    files::remove(folder.autosave_folder());
    workspace.Flush();
    CHECK(workspace.autosaves().error().empty());
    CHECK_FALSE(workspace.has_unsaved_changes());
    CHECK(AutosavesIn(folder).size() == 3);
}

TEST_CASE("autosaves: one that is cut off at any byte offers its whole lines, and is left alone") {
    const std::string whole = AutosaveText();
    for (std::size_t size = 0; size < whole.size(); ++size) {
        const std::string text = whole.substr(0, size);
        CAPTURE(text);
        const TempDir folder;
        core::Workspace workspace = ResumedFrom(folder, text);
        // The last line may still parse, as another command.
        const auto lines = ScriptOf(text.substr(0, text.rfind('\n') + 1)).script.lines;
        REQUIRE(workspace.load_failure().has_value() == !lines.empty());
        if (lines.empty()) {
            CHECK(workspace.run().document().notice().tone == raft::explain::Tone::kBad);
        } else {
            CHECK(raft::HasSubstring(workspace.load_failure()->error.english(), "is incomplete"));
            workspace.Apply(views::ResolveDamagedFile{true});
            CHECK(workspace.run().script().script.lines.size() == lines.size());
            CHECK_FALSE(workspace.run().document().script_problem().has_value());
        }
        // Each write waits for the disk.
        if (text.ends_with('\n')) {
            workspace.Apply(views::RunCommandText{"put y 1"});
            workspace.Flush();
        }
        CHECK(folder.Read(kAutosaveName) == text);
    }
}

TEST_CASE("autosaves: one with a failing line offers the lines before it, and is left alone") {
    const std::string whole = AutosaveText();
    const std::size_t script_start = whole.find('\n', whole.find('\n') + 1) + 1;
    // One does not parse. The other is refused, because S2 is running.
    for (const char* const line : {"\ncrash S9\n", "\nrestart S2\n"}) {
        INFO(line);
        // The checksum is right, as if another version of the program had written it.
        const std::string text = whole.substr(0, whole.find('\n') + 1) +
                                 core::MarkAsSavedRun(raft::ReplaceAll(whole.substr(script_start),
                                                                       "\ncrash S2\n", line));
        const TempDir folder;
        core::Workspace workspace = ResumedFrom(folder, text);
        const auto& damaged = workspace.load_failure();
        REQUIRE(damaged.has_value());
        INFO(damaged->error.english());
        CHECK(damaged->error.english().starts_with(folder.At(kAutosaveName)));
        CHECK(raft::HasSubstring(damaged->error.english(),
                                 raft::HasSubstring(line, "S9") ? "no server S9" : "S2"));
        CHECK(raft::HasSubstring(damaged->valid_prefix_text.english(), "valid"));

        workspace.Apply(views::ResolveDamagedFile{true});
        CHECK_FALSE(workspace.load_failure().has_value());
        CHECK(workspace.run().cluster().now() == 300 * kMillisecond);
        CHECK(workspace.run().cluster().servers()[1].up());
        workspace.Flush();
        CHECK(AutosavesIn(folder).size() == 2);
        CHECK(folder.Read(kAutosaveName) == text);
    }
}

TEST_CASE("autosaves: one with a garbled record is listed, and resumes in full") {
    const std::string whole = AutosaveText();
    const std::string state = StateOf(WorkspaceWithHistory().run().cluster());
    for (const std::string& record :
         Lines{"", R"({"saved-at)", "[1]", R"({"saved-at-ms": "x", "file": 7, "origin-en": []})",
               R"({"file": )" + std::string(100'000, '[') + std::string(100'000, ']') + "}"}) {
        INFO(record.substr(0, 60));
        const std::string text = "# autosave: " + record + whole.substr(whole.find('\n'));
        const TempDir folder;
        core::Workspace workspace = ResumedFrom(folder, text);
        CHECK(StateOf(workspace.run().cluster()) == state);
        workspace.Flush();
        CHECK((AutosavesIn(folder) == Lines{text}));
    }
}

}  // namespace app::autosaves_test
