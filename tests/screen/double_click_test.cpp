// Double clicks on the canvas. Their clicks are 150 ms apart, which is within the default limits of
// Windows (GetDoubleClickTime: 500 ms) and of GTK (gtk-double-click-time: 400 ms).
#include <doctest/doctest.h>

#include <filesystem>
#include <random>
#include <set>
#include <string>

#include "app/core/scripts/scenarios.h"
#include "app/core/storage/settings_file.h"
#include "app/core/workspace/open_script.h"
#include "raft/course/practice/exam.h"
#include "render/picture/ring/ring_scene.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/gallery.h"
#include "tests/screen/input_driver.h"

namespace app::double_click_test {

namespace {

using raft::course::MockExam;
using raft::sim::kMillisecond;
using render::Vec2;

// A click may save a file in the current directory.
class ScratchFolder {
  public:
    ScratchFolder() { std::filesystem::current_path(folder_.At("")); }
    ~ScratchFolder() { std::filesystem::current_path(previous_folder_); }
    ScratchFolder(const ScratchFolder&) = delete;
    ScratchFolder& operator=(const ScratchFolder&) = delete;

  private:
    std::filesystem::path previous_folder_ = std::filesystem::current_path();
    TempDir folder_{};
};

struct Clicker {
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver;

    explicit Clicker(const std::string& scenario, Vec2 size = {1280, 720})
        : workspace(core::LoadScript(scenario).value()), driver(workspace, ui, size) {}

    // Lets `time` pass for the user. The cluster moves only by what a click does.
    void Wait(raft::sim::Micros time) {
        for (int i = 0; i < 3; ++i) {
            workspace.FinishWork();
            workspace.run().document().Pause();
            driver.DrawFrame(time / 3);
        }
    }
    void Click(Vec2 at, int count = 1) {
        Wait(600 * kMillisecond);
        for (int i = 0; i < count; ++i) {
            driver.Click(at);
            Wait(150 * kMillisecond);
        }
    }
    // `label` has no spaces.
    void Click(const std::string& label, int count = 1) {
        Wait(600 * kMillisecond);
        REQUIRE_MESSAGE(FindFrameText(label), label);
        Click(*FindFrameText(label), count);
    }

    // Returns the control at `at` as the user sees it: the topmost tab stop, with its words.
    [[nodiscard]] std::string ControlAt(Vec2 at) const {
        std::string control;
        for (const render::KeyboardFocus::Stop& stop : ui.keyboard_focus.stops()) {
            if (!stop.bounds.Contains(at)) continue;
            control = stop.is_field ? "field" : std::to_string(stop.id);
            const std::vector<DrawnWord> words = ReadFrameText().words;
            std::size_t window = 0;
            for (const DrawnWord& word : words) {
                if (stop.bounds.Contains(word.box.center())) window = std::max(window, word.window);
            }
            for (const DrawnWord& word : words) {
                if (word.window == window && stop.bounds.Contains(word.box.center()) &&
                    !stop.is_field)
                    control += " " + word.text;
            }
        }
        return control;
    }

    // Returns all that a click can change, except the inputs of the tools.
    [[nodiscard]] std::string State() {
        const MockExam& exam = ui.view_state.Of<MockExam>();
        std::string state = core::SettingsText(ui);
        for (const std::size_t number :
             {workspace.script_id(), static_cast<std::size_t>(workspace.place().screen),
              std::size_t{workspace.place().in_present_mode}, ui.dialogs.size(),
              std::size_t{ui.picture.menu_popup_opened}, exam.page_index,
              workspace.run().narration().page,
              std::size_t{workspace.run().cluster().last_event()}})
            state += " " + std::to_string(number);
        return state;
    }
};

}  // namespace

TEST_CASE("double click: ten quick clicks on Write, Step or Continue are ten") {
    const auto last_event_after = [](const char* label, int series_count, int clicks_each) {
        Clicker user("first-election");
        user.workspace.OpenSandbox();
        user.Wait(600 * kMillisecond);
        const Vec2 at = FindFrameText(label).value();
        for (int i = 0; i < series_count; ++i) user.Click(at, clicks_each);
        return user.workspace.run().cluster().last_event();
    };
    for (const char* const label : {"WriteRead", "StepSmallstep"}) {
        CHECK(last_event_after(label, 1, 10) == last_event_after(label, 10, 1));
        CHECK(last_event_after(label, 1, 10) > last_event_after(label, 9, 1));
    }
    std::string lesson = "# lesson: 99\ncluster 3\n";
    for (int i = 0; i < 12; ++i) lesson += "say \"A page.\"\n";
    Clicker user("first-election");
    user.workspace.Apply(views::OpenScenario{.path = "pages.raft", .script_text = lesson});
    user.workspace.FinishWork();
    user.workspace.Narrate();
    user.workspace.run().GoToPage(1);
    user.Click("Continue", 10);
    CHECK(user.workspace.run().narration().page == 11);
}

TEST_CASE("double click: quick taps on a slide's caption each turn a slide") {
    std::string talk = "cluster 3\n";
    for (int i = 0; i < 8; ++i)
        talk += "slide \"A title\"\npoint \"A point\"\nsay \"A caption.\"\n";
    Clicker user("first-election");
    user.workspace.Apply(views::OpenScenario{.path = "talk.raft", .script_text = talk});
    user.workspace.FinishWork();
    user.workspace.Narrate();
    user.workspace.run().GoToPage(1);
    user.workspace.place().in_present_mode = true;
    user.workspace.place().shows_title_slide = false;
    constexpr Vec2 kOnCaption{1000, 670};
    user.Click(kOnCaption);
    const std::size_t page = user.workspace.run().narration().page;
    user.Click(kOnCaption, 5);
    CHECK(user.workspace.run().narration().page == page + 5);
}

TEST_CASE("double click: the score is not skipped, and a graded exam is replaced only on request") {
    Clicker user("first-election");
    user.workspace.OpenScreen(views::Screen::kMockExam);
    user.Wait(600 * kMillisecond);
    MockExam& exam = user.ui.view_state.Of<MockExam>();
    const std::size_t count = exam.questions.size();
    for (exam.page_index = 0; exam.page_index < count; ++exam.page_index) exam.Toggle(0);
    exam.page_index = count - 1;
    user.Click("Submit", 2);
    REQUIRE(exam.is_submitted);
    CHECK(exam.page_index == count);
    user.Click("Gothrough");
    user.Click("score", 2);
    CHECK((exam.page_index == count && user.ui.dialogs.empty()));
    user.Click("Newexam", 2);
    REQUIRE(exam.is_submitted);
    user.Click("Cancel");
    REQUIRE(exam.is_submitted);
    user.Click("Newexam");
    user.Click("Newexam");
    CHECK_FALSE(exam.is_submitted);
}

TEST_CASE("double click: Save CSV leaves its row of buttons in place") {
    const ScratchFolder folder;
    Clicker user("first-election");
    ApplyToUiState(user.ui, user.workspace.run_places(), views::ShowExperiment{"failover runs 20"});
    user.Wait(600 * kMillisecond);
    const Vec2 before = FindFrameText("SaveCSV").value();
    user.Click(before);
    for (int i = 0; i < 200 && !FindFrameText("Savedas"); ++i) user.Wait(kMillisecond);
    REQUIRE(FindFrameText("Savedas"));
    CHECK(FindFrameText("SaveCSV").value().y == doctest::Approx(before.y));
}

TEST_CASE("double click: in a random walk from every page, none triggers two different actions") {
    const ScratchFolder folder;
    std::mt19937_64 random(1);
    std::set<views::Screen> screens;
    int changed_count = 0;
    for (const GalleryPage& page : Gallery()) {
        if (page.name.starts_with("many-")) continue;
        Clicker user(page.scenario, random() % 3 == 0 ? Vec2{390, 844} : Vec2{1280, 720});
        if (page.at == 0) user.workspace.saved_run().document().FinishScript();
        page.open(user.workspace, user.ui);
        for (int step = 0; step < 8 && !user.workspace.quit_requested(); ++step) {
            user.Wait(600 * kMillisecond);
            const auto& stops = user.ui.keyboard_focus.stops();
            if (stops.empty()) break;
            screens.insert(user.workspace.place().screen);
            const Vec2 at = stops[random() % stops.size()].bounds.center();
            const std::string first = user.ControlAt(at);
            user.driver.Click(at);
            user.Wait(150 * kMillisecond);
            const std::string second = user.ControlAt(at);
            const std::string state = user.State();
            user.driver.Click(at);
            user.Wait(150 * kMillisecond);
            if (first == second) continue;
            changed_count += 1;
            CHECK_MESSAGE((user.State() == state), page.name, ": ", first, ", then ", second);
        }
    }
    CHECK(screens.size() >= 9);
    CHECK(changed_count > 100);
}

}  // namespace app::double_click_test
