// Tests classroom use with a projector and a presentation remote, using simulated key presses.
#include <doctest/doctest.h>

#include <filesystem>
#include <string>

#include "app/core/runs/run_text.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/shell/frame.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::classroom_test {

namespace {

struct Classroom {
    core::Workspace workspace;
    views::UiState ui{.settings = {.theme = render::ThemeKind::kProjector}};
    InputDriver driver{workspace, ui};

    // With `page` 0, the narration is not started.
    Classroom(const char* scenario, std::size_t page)
        : workspace(core::LoadScript(scenario).value()) {
        if (page > 0) workspace.run().GoToPage(page);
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
    room.workspace.OpenScreen(views::Screen::kStart);
    room.Press(ImGuiKey_PageDown);
    CHECK(room.workspace.place().screen == views::Screen::kRun);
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
        room.Press(key);
        CHECK(room.ui.is_screen_blank);
        room.Press(key);
        CHECK_FALSE(room.ui.is_screen_blank);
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
    room.workspace.place().in_present_mode = true;
    const TempDir folder;
    const std::string path = folder.At("zq.raft");
    const auto check = [&] {
        room.Wait(2);
        CHECK(Reads("zq.raft"));
        CHECK(shell::CaptionOf(room.workspace.saved_run(), room.ui).find("zq.raft") ==
              std::string::npos);
    };
    room.workspace.Apply(views::OpenScenario{path});  // It does not exist yet.
    check();
    room.workspace.Notify({raft::LocalizedText("Saved as " + path), raft::explain::Tone::kGood});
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
            core::OpenScriptText("a.raft", head + "cluster 3\nsay \"Zoe waits.\"\n"));
        room.ui.settings.theme = theme;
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

TEST_CASE("classroom: the sandbox is as it was left for a lesson, with its Undo") {
    Classroom room("first-election", 1);
    room.workspace.Apply(views::OpenSandbox{});
    for (const char* line : {"cluster 3", "crash S2"})
        room.workspace.Apply(views::RunCommandText{line});
    room.workspace.Apply(views::OpenScenario{"lesson-01-leader-election"});
    room.Wait(3);
    CHECK(room.ui.toast_text.empty());
    room.workspace.Apply(views::OpenSandbox{});
    room.Wait(3);
    CHECK(room.workspace.undo_text().english() == "S2 was made to crash.");
}

TEST_CASE("classroom: a tool that was opened from a side run says that it returns there") {
    Classroom room("lecture-1", 20);
    room.Press(ImGuiKey_C);
    room.workspace.OpenScreen(views::Screen::kRules);
    room.Wait(3);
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
