// Tests classroom use with a projector and a presentation remote, using simulated key presses.
#include <doctest/doctest.h>

#include <filesystem>
#include <string>

#include "app/session/loop/frame.h"
#include "app/session/runs/run_text.h"
#include "app/session/scripts/scenarios.h"
#include "app/session/workspace/open_script.h"
#include "raft/sim/events/what_if_run.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/lesson_commands.h"
#include "tests/app/session_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::classroom_test {

namespace {

struct Classroom {
    session::Workspace workspace;
    views::UiState ui{.theme = render::ThemeKind::kProjector};
    InputDriver driver{workspace, ui};

    // With `page` 0, the narration is not started.
    Classroom(const char* scenario, std::size_t page)
        : workspace(session::LoadScript(scenario).value()) {
        if (page > 0) workspace.run().GoToPage(page);
        Wait(3);
    }
    void OpenWhatIf() {
        ui.Open(views::Page::kWhatIf);
        Wait(3);
    }
    void Wait(int pictures) {
        for (int i = 0; i < pictures; ++i) driver.DrawFrame(raft::sim::kSecond / 5);
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Wait(3);
    }
};

bool Reads(std::string words) {
    std::string all;
    for (const DrawnWord& word : ReadFrameText().words) all += word.text;
    std::erase(all, ' ');
    std::erase(words, ' ');
    return all.find(words) != all.npos;
}

}  // namespace

TEST_CASE("classroom: Escape does not leave full screen, and names the key that does") {
    Classroom room("leader-crash", 1);
    room.Press(ImGuiKey_F11);
    room.Press(ImGuiKey_Escape);
    CHECK(room.ui.fullscreen);
    CHECK(Reads("Press F11"));
}

TEST_CASE("classroom: Page Down on the start page starts the course") {
    Classroom room("leader-crash", 1);
    room.ui.Open(views::Page::kStart);
    room.Press(ImGuiKey_PageDown);
    CHECK(room.ui.page == views::Page::kSession);
    CHECK(room.workspace.saved_run().narration().lesson_number == "0");
    CHECK(room.workspace.saved_run().narration().page == 1);
}

TEST_CASE("classroom: a remote's blank-screen key stops time, and the next key only ends it") {
    for (const ImGuiKey key : {ImGuiKey_B, ImGuiKey_Period}) {
        Classroom room("leader-crash", 1);
        room.Press(key);
        CHECK(ReadFrameText().words.empty());
        room.Press(ImGuiKey_PageDown);
        CHECK_FALSE(room.ui.is_screen_blank);
        CHECK(room.workspace.saved_run().narration().page == 1);
        CHECK_FALSE(room.workspace.saved_run().playing());
        room.OpenWhatIf();
        room.Press(key);
        CHECK(room.ui.is_screen_blank);
        room.Press(key);
        CHECK(Reads("Original run"));
    }
    Classroom room("first-election", 0);
    room.workspace.saved_run().document().PlayThrough();
    room.Press(ImGuiKey_B);
    const raft::sim::Micros before = room.workspace.saved_run().cluster().now();
    room.Wait(5);
    CHECK(room.workspace.saved_run().cluster().now() == before);
}

TEST_CASE("classroom: a file path appears in the toast, never in the caption") {
    Classroom room("first-election", 0);
    room.ui.in_present_mode = true;
    const TempDir folder;
    const std::string path =
        (std::filesystem::path(folder.last()).parent_path() / "zq.raft").string();
    const auto check = [&] {
        room.Wait(2);
        CHECK(Reads("zq.raft"));
        CHECK(session::CaptionOf(room.workspace.saved_run(), room.ui).find("zq.raft") ==
              std::string::npos);
    };
    room.workspace.Apply(views::OpenScenario{path});  // It does not exist yet.
    check();
    room.workspace.Notify({raft::LocalizedText("Saved as " + path), raft::sim::Tone::kGood});
    check();
}

TEST_CASE("classroom: a large text leaves room for all five logs and their terms") {
    const Classroom room("bug-count-old-terms", 4);
    CHECK(Reads("3 x=3"));
}

TEST_CASE("classroom: a demonstration's text is as large as a lesson's") {
    const auto height = [](const std::string& head, render::ThemeKind theme) {
        Classroom room("leader-crash", 1);
        room.workspace.Open(
            session::OpenScriptText("a.raft", head + "cluster 3\nsay \"Zoe waits.\"\n"));
        room.ui.theme = theme;
        room.Wait(3);
        float tallest = 0;
        for (const DrawnWord& word : ReadFrameText().words) {
            if (word.text.starts_with('Z')) tallest = std::max(tallest, word.box.height());
        }
        REQUIRE(tallest > 0);
        return tallest;
    };
    for (const auto theme : {render::ThemeKind::kLight, render::ThemeKind::kProjector}) {
        CHECK(height("", theme) == doctest::Approx(height("# lesson: 30\n", theme)));
    }
}

TEST_CASE("classroom: three keys show what if S2 had crashed there") {
    Classroom room("leader-crash", 5);
    room.OpenWhatIf();
    room.Press(ImGuiKey_LeftArrow);
    CHECK(Reads("S1 has crashed."));
    room.Press(ImGuiKey_2);
    room.Press(ImGuiKey_C);
    room.Press(ImGuiKey_Space);
    for (int i = 0; i < 300 && room.ui.needs_another_frame; ++i) room.Wait(1);
    CHECK(Reads("What if S2 crashes?"));
    CHECK(Reads("S2 is the leader"));
    CHECK((Reads("S3 is the leader") || Reads("S4 is the leader") || Reads("S5 is the leader")));
    room.Press(ImGuiKey_PageUp);
    CHECK(Reads("Predict:"));
    room.Press(ImGuiKey_PageUp);
    CHECK(Reads("There is no leader."));
    CHECK_FALSE(Reads("crash S2"));
}

TEST_CASE("classroom: what-if works at every step, and does not change the session") {
    for (const char* id : {"lesson-04-log-replication", "first-election"}) {
        for (std::size_t page = 0; page < 12; ++page) {
            Classroom room(id, page);
            room.workspace.saved_run().document().Play();
            room.OpenWhatIf();
            const std::string before = session::SessionText(room.workspace.saved_run());
            for (const ImGuiKey key : {ImGuiKey_PageUp, ImGuiKey_1, ImGuiKey_C, ImGuiKey_PageDown})
                room.Press(key);
            CHECK(Reads("crashes?"));
            CHECK(session::SessionText(room.workspace.saved_run()) == before);
            room.Press(ImGuiKey_Escape);
            CHECK_FALSE(Reads("Without your action"));
        }
    }
}

TEST_CASE("classroom: closing the what-if page keeps its run, as a branch and for the page") {
    Classroom room("first-election", 0);
    room.workspace.saved_run().document().SkipTo(400 * raft::sim::kMillisecond);
    const raft::sim::Position before = room.workspace.saved_run().history().position();
    room.OpenWhatIf();
    for (const ImGuiKey key : {ImGuiKey_2, ImGuiKey_C, ImGuiKey_Space, ImGuiKey_Escape})
        room.Press(key);
    CHECK(Reads("kept as the branch what-if"));
    CHECK(room.workspace.saved_run().history().position() == before);
    CHECK(room.workspace.saved_run().cluster().servers()[1].up());
    room.OpenWhatIf();
    CHECK(Reads("What if S2 crashes?"));
    // Undoing on the page starts another run, and leaves the kept one alone.
    for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_3, ImGuiKey_C, ImGuiKey_Escape})
        room.Press(key);
    room.workspace.Apply(views::RunCommandText{"switch what-if"});
    CHECK_FALSE(room.workspace.saved_run().cluster().servers()[1].up());
    CHECK(room.workspace.saved_run().cluster().now() > before.at);
    room.workspace.Apply(views::RunCommandText{"switch what-if-2"});
    CHECK(room.workspace.saved_run().cluster().servers()[1].up());
    CHECK_FALSE(room.workspace.saved_run().cluster().servers()[2].up());
}

TEST_CASE("classroom: one click returns from a lesson to the sandbox run") {
    Classroom room("first-election", 1);
    for (const char* line : {"cluster 3", "crash S2"})
        room.workspace.Apply(views::RunCommandText{line});
    room.workspace.Apply(views::OpenScenario{"lesson-01-leader-election"});
    room.Wait(3);
    room.driver.Click(FindFrameText("Reopenthepreviousrun").value());
    room.Wait(3);
    CHECK(room.workspace.undo_text().english() == "S2 was made to crash.");
}

TEST_CASE("classroom: the what-if page works in a window of any size") {
    for (const render::Vec2 size :
         {render::Vec2{1, 1}, {1, 720}, {1280, 1}, {20, 20}, {90, 60}, {200, 120}}) {
        for (const bool acts_before : {false, true}) {
            INFO(size.x, "x", size.y);
            session::Workspace workspace(session::LoadScript("first-election").value());
            workspace.saved_run().document().SkipTo(400 * raft::sim::kMillisecond);
            views::UiState ui{.page = acts_before ? views::Page::kSession : views::Page::kWhatIf};
            InputDriver driver{workspace, ui, size};
            for (const ImGuiKey key : {ImGuiKey_C, ImGuiKey_Space, ImGuiKey_C, ImGuiKey_P}) {
                driver.Press(key);
                for (int i = 0; i < 4; ++i) driver.DrawFrame(raft::sim::kSecond / 5);
            }
            ui.Open(views::Page::kWhatIf);
            for (int i = 0; i < 3; ++i) driver.DrawFrame();
            CHECK(workspace.comparison().runs()->diverged() != acts_before);
        }
    }
}

TEST_CASE("classroom: after an action without effect, both what-if runs are the same") {
    for (const raft::course::Scenario& scenario : session::Scenarios()) {
        INFO(scenario.id);
        session::Workspace workspace{session::LoadScript(scenario.id).value()};
        workspace.saved_run().document().FinishScript();
        raft::sim::WhatIfRun two(workspace.saved_run().history());
        two.original_history().SeekToTime(0);
        REQUIRE(two.Do(raft::sim::Say{raft::LocalizedText("Nothing.")}).ok());
        two.RunUntil(workspace.saved_run().history().now());
        CHECK(two.alternative_cluster().delivered_count() ==
              two.original_history().cluster().delivered_count());
        for (const auto& server :
             Differences(two.original_history().cluster(), two.alternative_cluster()))
            CHECK_FALSE(server.differs());
    }
}

TEST_CASE("classroom: a what-if run is saved if the window closes on its page") {
    Classroom room("first-election", 0);
    room.OpenWhatIf();
    for (const ImGuiKey key : {ImGuiKey_2, ImGuiKey_C}) room.Press(key);
    const TempDir folder;
    room.workspace.recent().UseStore(folder.last());
    room.workspace.Flush();
    session::Workspace again(ScriptOf(folder.Read("last.raft")));
    again.Apply(views::RunCommandText{"switch what-if"});
    CHECK_FALSE(again.saved_run().cluster().servers()[1].up());
}

TEST_CASE("classroom: a what-if does not call a run with released timers the original") {
    for (const auto& keys : {std::pair{ImGuiKey_W, ImGuiKey_C}, {ImGuiKey_C, ImGuiKey_W}}) {
        Classroom room("lecture-1", 20);
        room.Press(keys.first);
        room.Press(keys.second);
        CHECK(Reads("Without your action, timers released"));
        CHECK_FALSE(Reads("Original run"));
        // The slide's slow link must not cost S1 its leadership.
        raft::sim::WhatIfRun runs = *room.workspace.comparison().runs();
        runs.RunUntil(2 * raft::sim::kSecond);
        CHECK(runs.original_history().cluster().highest_term() == 2);
    }
}

TEST_CASE("classroom: a what-if on Figure 7 shows the whole logs, and no hidden write") {
    Classroom room("lecture-1", 27);
    room.Press(ImGuiKey_W);
    CHECK(Reads("Original run"));
    CHECK(Reads("1 1 1 2 2 2 3 3 3 3 3"));  // The log of S7.
    CHECK_FALSE(Reads("ends at"));
    CHECK_FALSE(Reads("no reply yet"));
}

TEST_CASE("classroom: leadership does not fall back to an old leader when the new one crashes") {
    Classroom room("leader-crash", 0);
    for (const char* line :
         {"cluster 3", "timeout S1", "run 50ms", "isolate S1", "timeout S2", "run 50ms"})
        room.workspace.Apply(views::RunCommandText{line});
    room.OpenWhatIf();
    room.Press(ImGuiKey_C);
    CHECK(Reads("What if S2 crashes?"));
    CHECK(Reads("S1 leads only an outdated term."));
}

TEST_CASE("classroom: a comparison that was opened from a side run says that it returns there") {
    Classroom room("lecture-1", 20);
    room.Press(ImGuiKey_C);
    room.Press(ImGuiKey_W);
    CHECK(Reads("Back to your run"));
}

TEST_CASE("classroom: a term that begins like a command is searched for") {
    Classroom room("lecture-1", 20);
    room.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
    room.Wait(3);
    room.driver.Type("heartbeat interval");
    room.Wait(3);
    CHECK(Reads("How should the election timeout"));
    CHECK_FALSE(Reads("expected"));
}

TEST_CASE("classroom: the palette says how to ask why not about a slide") {
    Classroom room("lecture-1", 20);
    room.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
    room.Wait(3);
    room.driver.Type("why not S1 commit 2");
    room.Wait(3);
    CHECK(Reads("choose Exit"));
}

TEST_CASE("classroom: the controls of a slide offer a what-if") {
    Classroom room("lecture-1", 20);
    for (const float y : {200.0F, 10.0F}) {
        room.driver.MoveTo({20, y});
        room.Wait(2);
    }
    const std::vector<DrawnWord> words = ReadFrameText().words;
    const auto link = std::ranges::find_if(words, [](const DrawnWord& word) {
        return word.text.starts_with("W") && word.box.max.y < 40;
    });
    REQUIRE((link != words.end()));
    room.driver.Click(link->box.center());
    room.Wait(2);
    CHECK(room.ui.page == views::Page::kWhatIf);
}

TEST_CASE("classroom: the title of a what-if on a slide is below its controls") {
    Classroom room("lecture-1", 20);
    room.Press(ImGuiKey_C);
    const std::vector<DrawnWord> words = ReadFrameText().words;
    const auto box_of = [&](const char* text) {
        const auto word = std::ranges::find_if(
            words, [&](const DrawnWord& one) { return one.text.starts_with(text); });
        REQUIRE(word != words.end());
        return word->box;
    };
    // The labels are in the middle of a bar at the top edge.
    CHECK(box_of("W").min.y > 2 * box_of("Ex").center().y);
}

}  // namespace app::classroom_test
