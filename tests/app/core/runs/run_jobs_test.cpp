// Tests incremental jobs: they run in time slices, report progress and can be cancelled.
//
// Cancelling must leave the run unchanged. The deadline of a frame has always passed, so the
// number of frames does not depend on the machine.
#include "app/core/workspace/workspace.h"

#include <fstream>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/link.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/run_links.h"
#include "tests/app/workspace_fixtures.h"

namespace app::run_jobs_test {

namespace {

// Too much work for one frame: with pipelining, each write has its own messages.
constexpr const char* kHeavy = "seed 2\ncluster 5 extended\nload 1000/s\n";

void Type(core::Workspace& workspace, const std::string& text) {
    workspace.Apply(views::RunCommandText{text});
}

void AdvanceOneSlice(core::Workspace& workspace) {
    workspace.Advance(16'000, [] { return true; });
}

// Returns how many pictures came meanwhile.
int LookOn(core::Workspace& workspace) {
    int pictures = 0;
    while (workspace.pending_jobs() != nullptr && pictures < 100'000) {
        AdvanceOneSlice(workspace);
        pictures += 1;
    }
    return pictures;
}

// What was begun is at work, is ended by Cancel, and leaves no trace; begun again, it comes to its
// end.
template <class Begin>
void CheckWork(core::Workspace& workspace, Begin begin) {
    const std::string before = StateOf(workspace.run().cluster());
    const std::string text = core::SavedRunText(workspace.run(), core::SavedPosition::kCursor);
    begin();
    REQUIRE(workspace.pending_jobs() != nullptr);
    AdvanceOneSlice(workspace);
    REQUIRE(workspace.pending_jobs() != nullptr);
    workspace.Apply(views::CancelJob{});
    CHECK(workspace.pending_jobs() == nullptr);
    CHECK(StateOf(workspace.run().cluster()) == before);
    CHECK(core::SavedRunText(workspace.run(), core::SavedPosition::kCursor) == text);
    CHECK(workspace.run().document().notice().tone == raft::explain::Tone::kPlain);
    begin();
    REQUIRE(workspace.pending_jobs() != nullptr);
    CHECK(LookOn(workspace) > 1);
    CHECK(workspace.run().document().notice().tone != raft::explain::Tone::kBad);
}

}  // namespace

TEST_CASE("long work: what is typed meanwhile is done after it, in its order") {
    core::Workspace workspace(core::LoadScriptText("heavy.raft", kHeavy).value());
    Type(workspace, "run 20s");
    REQUIRE(workspace.pending_jobs() != nullptr);
    Type(workspace, "run 20s");
    Type(workspace, "crash S1");
    LookOn(workspace);
    CHECK(workspace.run().history().now() == 40 * raft::sim::kSecond);
    CHECK_FALSE(workspace.run().cluster().server(raft::NodeId{1}).up());
}

TEST_CASE("run: a long run is lived again while one looks on, or not at all when cancelled") {
    const TempDir folder;
    core::Workspace long_one(ScriptOf("cluster 7 extended\n"));
    long_one.autosaves().UseFolder(folder.autosave_folder());
    Type(long_one, "load 200/s");
    long_one.run().document().SkipTo(120 * raft::sim::kSecond);
    long_one.Flush();
    const views::ResumeRun resume{long_one.top().autosave.id};

    core::Workspace workspace(ScriptOf("cluster 3\nrun 300ms\n"));
    workspace.autosaves().UseFolder(folder.autosave_folder());
    workspace.run().document().FinishScript();
    const std::string before = StateOf(workspace.run().cluster());
    const std::size_t session_id = workspace.run().document().id();

    workspace.Apply(resume);
    REQUIRE(workspace.pending_jobs() != nullptr);
    CHECK(StateOf(workspace.run().cluster()) == before);
    workspace.Apply(views::CancelJob{});
    CHECK(workspace.pending_jobs() == nullptr);
    CHECK(StateOf(workspace.run().cluster()) == before);

    workspace.Apply(resume);
    CHECK(LookOn(workspace) > 1);
    CHECK(workspace.run().document().id() != session_id);
    CHECK(workspace.run().document().was_resumed());
    CHECK(workspace.run().cluster().now() == 120 * raft::sim::kSecond);
}

TEST_CASE("run: what is typed and takes long is done while one looks on") {
    for (const std::string line :
         {"run 5s", "goto 5s", "run until S1 commit 3000 within 60s", "step 90000"}) {
        INFO(line);
        core::Workspace workspace(ScriptOf(kHeavy));
        CheckWork(workspace, [&] { Type(workspace, line); });
        core::Workspace at_once(ScriptOf(kHeavy));
        REQUIRE(at_once.Do(std::get<raft::sim::Command>(*raft::sim::ParseLine(line))).ok());
        CHECK(StateOf(workspace.run().cluster()) == StateOf(at_once.run().cluster()));
        CHECK(core::SavedRunText(workspace.run(), core::SavedPosition::kCursor) ==
              core::SavedRunText(at_once.run(), core::SavedPosition::kCursor));
    }
}

TEST_CASE("run: waiting in vain for long leaves all as it was, and says why") {
    core::Workspace workspace(ScriptOf(kHeavy));
    const std::string before = StateOf(workspace.run().cluster());
    Type(workspace, "run until S1 term 99 within 5s");
    REQUIRE(workspace.pending_jobs() != nullptr);
    CHECK(LookOn(workspace) > 1);
    CHECK(StateOf(workspace.run().cluster()) == before);
    CHECK(workspace.run().document().notice().tone == raft::explain::Tone::kBad);
    CHECK(workspace.run().document().recent_events().Lines(true).size() ==
          core::Workspace(ScriptOf(kHeavy)).run().document().recent_events().Lines(true).size());
    Type(workspace, "crash S1");
    CHECK_FALSE(workspace.run().cluster().servers()[0].up());
}

TEST_CASE("run: a link to far away is followed while one looks on") {
    core::Workspace workspace(ScriptOf("cluster 3\nrun 300ms\n"));
    views::UiState ui;
    const std::string far = "#&do=seed+2;cluster+5;load+1000/s;5s";
    CheckWork(workspace, [&] { CHECK(core::OpenLink(workspace, ui, far).ok()); });
    CHECK(workspace.run().cluster().now() == 5 * raft::sim::kSecond);
    const auto link = core::ParseLink(far);
    const auto there =
        core::WorkspaceAt(link.value(), std::move(core::ScriptOf(link.value()).value()));
    REQUIRE(there.ok());
    CHECK(StateOf(there.value().run().cluster()) == StateOf(workspace.run().cluster()));
}

TEST_CASE("run: a text that comes late is prepared while one looks on") {
    const TempDir folder;
    const std::string path = folder.At("late.raft");
    for (const char* const way : {"run 5s\n", "goto 5s\n"}) {
        INFO(way);
        std::ofstream(path) << kHeavy << way << "say \"At last.\"\n"
                            << way << "say \"Once more.\"\n";
        core::Workspace workspace(ScriptOf("cluster 3\nrun 300ms\n"));
        workspace.Narrate();
        CheckWork(workspace, [&] { workspace.Apply(views::OpenScenario{path}); });
        CHECK(workspace.run().narration().text.english() == "At last.");
        const raft::sim::EventId there = workspace.run().cluster().last_event();
        if (std::string(way).starts_with("run")) {
            workspace.Apply(views::PageRequest{});
            REQUIRE(workspace.pending_jobs() != nullptr);
            workspace.Apply(views::CancelJob{});
            CHECK(workspace.run().narration().text.english() == "At last.");
            CHECK(workspace.run().cluster().last_event() == there);
            workspace.Apply(views::PageRequest{});
            CHECK(LookOn(workspace) > 1);
            CHECK(workspace.run().narration().text.english() == "Once more.");
            CHECK(workspace.run().cluster().now() == 10 * raft::sim::kSecond);
        }
    }
}

TEST_CASE("run: no text of ours lets anybody wait") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        workspace.Narrate();
        using State = raft::course::Narration::State;
        for (State now = workspace.run().narration().state;
             now != State::kInactive && now != State::kEnded;
             now = workspace.run().narration().state) {
            REQUIRE(workspace.pending_jobs() == nullptr);
            workspace.Apply(views::PageRequest{});
        }
    }
}

TEST_CASE("run: under a heavy load a picture brings only so much, and time waits") {
    core::Workspace workspace(ScriptOf("cluster 9 extended\nload 100000/s\n"));
    workspace.run().document().SetSpeed(raft::explain::FixedSpeed(10));
    workspace.run().document().Play();
    for (int i = 0; i < 5; ++i) {
        const raft::sim::EventId before = workspace.run().cluster().last_event();
        workspace.Advance(500'000);
        CHECK(workspace.run().cluster().last_event() > before);
        CHECK(workspace.run().cluster().last_event() < before + 100'000);
    }
}

TEST_CASE("run: a script that only seeks lets frames be drawn in between") {
    std::string text = "run 10s\n";
    for (int i = 0; i < 400; ++i) text += "goto 9s\ngoto 9.5s\n";
    core::Workspace workspace(ScriptOf(text));
    while (workspace.run().history().now() < 9 * raft::sim::kSecond)
        workspace.run().document().SkipSlice(10 * raft::sim::kSecond);
    const std::uint64_t jumps = workspace.run().history().jump_count();
    while (workspace.run().history().jump_count() == jumps)
        workspace.run().document().SkipSlice(10 * raft::sim::kSecond);
    CHECK_FALSE(workspace.run().document().runner().finished(workspace.run().history()));
}

}  // namespace app::run_jobs_test
