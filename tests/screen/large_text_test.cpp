// Lessons after the user has zoomed in. RAFTARIUM_PICTURES=FOLDER saves the pages as PNG.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "imgui_internal.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/gallery.h"
#include "tests/translation_checks.h"

namespace app::large_text_test {

namespace {

using State = raft::course::Narration::State;
using Stop = render::KeyboardFocus::Stop;

struct Reader {
    exports::OffscreenRenderer& screen;
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}};

    Reader(exports::OffscreenRenderer& renderer, const std::string& id, float zoom)
        : Reader(renderer, core::LoadScript(id).value(), zoom) {}
    Reader(exports::OffscreenRenderer& renderer, core::LoadedScript script, float zoom)
        : screen(renderer), workspace(std::move(script)) {
        ui.settings.user_ui_scale = zoom;
    }
    void Look() {
        for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
    }
    void GoToQuestion() {
        for (std::size_t page = 1; workspace.saved_run().narration().choices.empty(); ++page) {
            REQUIRE(page < 50);
            workspace.run().GoToPage(page);
        }
        Look();
    }
    void Press(ImGuiKey key) {
        for (const bool down : {true, false}) ImGui::GetIO().AddKeyEvent(key, down);
        Look();
    }
    void SavePicture(const std::string& name) {
        // May not run: pictures are written only on request.
        if (const char* folder = std::getenv("RAFTARIUM_PICTURES"))
            CHECK(exports::WritePng(screen.Rasterize(), folder + ("/" + name + ".png")).ok());
    }
};

// Returns the window of the page's text.
const ImGuiWindow& TextWindow() {
    const auto& windows = ImGui::GetCurrentContext()->Windows;
    const auto* const found = std::ranges::find_if(windows, [](const ImGuiWindow* window) {
        return window->Active &&
               std::string_view(window->Name).find("telling") != std::string::npos;
    });
    REQUIRE(found != windows.end());
    return **found;
}

// Returns the width of the first word of the page's text.
float FirstWordWidth() {
    const ImRect area = TextWindow().Rect();
    const FrameText frame = ReadFrameText();
    const auto word = std::ranges::find_if(frame.words, [&](const DrawnWord& one) {
        return area.Contains(render::ToImgui(one.box.center()));
    });
    REQUIRE(word != frame.words.end());
    return word->box.width();
}

// Checks that the controls below the text are within its width and apart, and can be scrolled to.
void CheckControls(const views::UiState& ui) {
    const ImGuiWindow& window = TextWindow();
    std::vector<render::Rect> boxes;
    for (const Stop& stop : ui.keyboard_focus.stops()) {
        for (const char* id : {"choice-1", "choice-2", "choice-3", "choice-4", "tell-on",
                               "tell-back", "tell-way", "tell-again", "tell-hint", "tell-clock"}) {
            if (stop.id != ImHashStr((std::string("###") + id).c_str(), 0, window.ID)) continue;
            CAPTURE(std::string(id));
            const render::Rect box = stop.bounds.Inset(1);
            CHECK(box.min.x >= window.Pos.x);
            CHECK(box.max.x <= window.Pos.x + window.Size.x);
            CHECK(box.max.y + window.Scroll.y <= window.Rect().Max.y + window.ScrollMax.y);
            for (const render::Rect& other : boxes) CHECK_FALSE(box.Overlaps(other));
            boxes.push_back(box);
        }
    }
}

void CheckPage(Reader& reader, const std::string& name) {
    INFO(name);
    reader.Look();
    reader.SavePicture(name);
    const FrameText frame = ReadFrameText();
    for (const std::string& word : ClippedWords(frame)) FAIL_CHECK(word);
    for (const std::string& pair : OverlappingWords(frame)) FAIL_CHECK(pair);
    CheckControls(reader.ui);
    if (!reader.ui.view_state.Of<views::PictureBoxes>().server_centers.empty())
        CHECK(views::LastRingLayout(reader.ui.script_view_state).node_radius >= 14);
}

void CheckLessons(exports::PixelSize size, float zoom, raft::Language language) {
    exports::OffscreenRenderer screen(size);
    for (const raft::course::Scenario& lesson : core::Scenarios()) {
        if (lesson.lesson_number.empty()) continue;
        Reader reader(screen, lesson.id, zoom);
        reader.ui.settings.language = language;
        for (std::size_t page = 1; reader.workspace.saved_run().narration().state != State::kEnded;
             ++page) {
            reader.workspace.run().GoToPage(page);
            CheckPage(reader, lesson.id + "-" + std::to_string(page) + "-" +
                                  std::to_string(static_cast<int>(zoom * 100)));
        }
    }
}

}  // namespace

TEST_CASE("large text: a question grows at least in proportion to the zoom") {
    for (const exports::PixelSize size : {exports::PixelSize{1280, 720}, {1920, 1080}}) {
        exports::OffscreenRenderer screen(size);
        Reader reader(screen, "lesson-07-log-repair", 1);
        reader.GoToQuestion();
        const float usual_width = FirstWordWidth();
        for (const float zoom : {1.1F, 1.25F, 1.5F, 2.0F, 3.0F}) {
            CAPTURE(zoom);
            reader.ui.settings.user_ui_scale = zoom;
            CheckPage(reader, "question-" + std::to_string(size.width) + "-" +
                                  std::to_string(static_cast<int>(zoom * 100)));
            // Glyphs are rounded to whole pixels.
            CHECK(FirstWordWidth() / usual_width >= zoom * 0.92F);
        }
    }
}

TEST_CASE("large text: the up and down keys and Tab scroll it, and a new page starts at the top") {
    exports::OffscreenRenderer screen({1280, 720});
    Reader reader(screen, "lesson-07-log-repair", 3);
    reader.GoToQuestion();
    const std::size_t page = reader.workspace.saved_run().narration().page;
    REQUIRE(TextWindow().ScrollMax.y > 0);
    for (const ImGuiKey key : {ImGuiKey_DownArrow, ImGuiKey_UpArrow}) {
        for (int i = 0; i < 12; ++i) reader.Press(key);
        CHECK(TextWindow().Scroll.y == (key == ImGuiKey_UpArrow ? 0 : TextWindow().ScrollMax.y));
        CHECK(reader.workspace.saved_run().narration().page == page);
        reader.SavePicture(std::string("scrolled-") + ImGui::GetKeyName(key));
    }
    const ImGuiID back = ImHashStr("###tell-back", 0, TextWindow().ID);
    for (int i = 0; i < 50 && reader.ui.keyboard_focus.current() != back; ++i)
        reader.Press(ImGuiKey_Tab);
    CHECK(TextWindow().Scroll.y > 0);
    reader.Press(ImGuiKey_Enter);
    CHECK(reader.workspace.saved_run().narration().page < page);
    CHECK(TextWindow().Scroll.y == 0);
}

TEST_CASE("large text: at 300%, no lesson page overlaps, is cut off or has a tiny cluster") {
    CheckLessons({1280, 720}, 3, raft::Language::kEnglish);
}

TEST_CASE("large text: at 125% and 200%, neither does one in Chinese") {
    CheckLessons({1280, 720}, 1.25F, kChinese);
    CheckLessons({1024, 768}, 2, kChinese);
}

TEST_CASE("large text: the sandbox and a scenario keep room for the cluster") {
    exports::OffscreenRenderer screen({1280, 720});
    for (const std::string id : {"first-election", "figure-8"}) {
        for (const int zoom : {2, 3}) {
            CAPTURE(id);
            CAPTURE(zoom);
            Reader reader(screen, id, static_cast<float>(zoom));
            if (id != "first-election") reader.workspace.Narrate();
            reader.Look();
            reader.SavePicture(id + "-" + std::to_string(zoom));
            CHECK(views::LastRingLayout(reader.ui.script_view_state).node_radius >= 14);
            for (const std::string& pair : OverlappingWords(ReadFrameText())) FAIL_CHECK(pair);
        }
    }
}

TEST_CASE("narration: beside the stage of a low window, a task's controls are apart") {
    exports::OffscreenRenderer screen({844, 390});
    core::LoadedScript script = core::LoadScript("lesson-01-leader-election").value();
    script.kind = raft::course::RunKind::kScenario;
    Reader reader(screen, std::move(script), 1);
    for (std::size_t page = 1; reader.workspace.saved_run().narration().state != State::kTask;
         ++page) {
        REQUIRE(page < 50);
        reader.workspace.run().GoToPage(page);
    }
    CheckPage(reader, "sideways");
    CHECK(TextWindow().Pos.x > 0);
}

TEST_CASE("large text: the chart of timeouts is legible in a narrow column") {
    exports::OffscreenRenderer screen({480, 520});
    Reader reader(screen, "lesson-02-split-votes", 1);
    reader.workspace.run().GoToPage(5);
    reader.workspace.Apply(views::RunCommandText{"set election-timeout 5s..10s"});
    reader.Look();
    reader.SavePicture("chart");
    const FrameText frame = ReadFrameText();
    const auto word = std::ranges::find_if(
        frame.words, [](const DrawnWord& one) { return one.text.starts_with("Unnecessary"); });
    REQUIRE(word != frame.words.end());

    CHECK(word->box.width() >= 55);  // That takes a font of 11 pixels.
    CHECK(OverlappingWords(frame).empty());
}

TEST_CASE("large text: a phone keeps the cluster and the speed at any size") {
    exports::OffscreenRenderer screen({390, 844});
    for (const float zoom : {1.5F, 3.0F}) {
        Reader reader(screen, "first-election", zoom);
        reader.Look();
        reader.SavePicture("phone");
        CHECK(views::LastRingLayout(reader.ui.script_view_state).node_radius >= 14);
        CHECK(ClippedWords(ReadFrameText()).empty());
        reader.workspace.OpenSandbox();
        reader.Look();
        CHECK(FindFrameText("1×").has_value());
        CHECK(ClippedWords(ReadFrameText()).empty());
    }
}

}  // namespace app::large_text_test
