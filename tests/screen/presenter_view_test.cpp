// Tests what the presenter view and the projector show, through the main loop but without windows.
#include <doctest/doctest.h>

#include <string>

#include "app/core/scripts/link.h"
#include "app/core/workspace/run_links.h"
#include "app/export/figures/figure_files.h"
#include "app/export/images/headless_imgui.h"
#include "app/shell/main_loop.h"
#include "tests/screen/frame_text.h"

namespace app::presenter_view_test {

namespace views = render::views;

namespace {

constexpr const char* kTalk = R"(# title: Majorities
cluster 3
slide "Alpha"
show ring
speaker-note "Whisper"
say "Three servers."
slide "Bravo"
speaker-note "Wait"
ask "How many may fail?"
choice "One" right
choice "Two" wrong
slide "Charlie"
point "Goodbye"
say "The end."
)";

// Returns a renderer that stores the text of each frame, without spaces, in `text`.
shell::SoftwareRenderer Reader(std::string& text) {
    return [&text](int /*width*/, int /*height*/) {
        exports::AcknowledgeTextures();
        text.clear();
        for (const DrawnWord& word : ReadFrameText().words) text += word.text;
        std::erase(text, ' ');
    };
}

// A lecture in the presenter view of 1280x720, with a projector of 1920x1080.
struct TwoScreens {
    TwoScreens() {
        workspace.Narrate();
        Draw();
        Press(ImGuiKey_V);
    }

    [[nodiscard]] shell::Surface BeginFrame() const {
        ImGui::GetIO().DisplaySize = render::ToImgui(main_window_size);
        return {main_window_size, main_window_size};
    }
    void Draw() {
        for (int i = 0; i < 5; ++i) {
            loop.Draw();
            if (loop.shows_presenter_view()) loop.DrawProjector(projector, {1920, 1080});
        }
    }
    void Press(ImGuiKey key) {
        for (const bool down : {true, false}) ImGui::GetIO().AddKeyEvent(key, down);
        Draw();
    }
    // Clicks where the main window shows `text`, in the coordinates that a platform reports.
    void Click(const std::string& text) {
        const auto found = FindFrameText(text);
        REQUIRE_MESSAGE(found, text);
        const render::Vec2 at = *found - render::FromImgui(ImGui::GetDrawData()->DisplayPos);
        PauseBetweenClicks();
        ImGui::GetIO().AddMousePosEvent(at.x, at.y);
        for (const bool down : {true, false}) ImGui::GetIO().AddMouseButtonEvent(0, down);
        Draw();
        Draw();
    }
    [[nodiscard]] bool LecturerSees(const char* text) const {
        return lecturer_text.find(text) != std::string::npos;
    }
    [[nodiscard]] bool ClassSees(const char* text) const {
        return class_text.find(text) != std::string::npos;
    }

    render::Vec2 main_window_size{1280, 720};
    std::string lecturer_text{};
    std::string class_text{};
    core::Workspace workspace{core::LoadScriptText("talk.raft", kTalk).value()};
    views::UiState ui{};
    core::SettingsFile settings{""};
    shell::Gui gui{1, Reader(lecturer_text)};
    shell::MainLoop loop{[this] { return BeginFrame(); }, gui, workspace, ui, settings,
                         exports::DesktopPlatform()};
    shell::Projector projector{Reader(class_text)};
};

}  // namespace

TEST_CASE("presenter view: only the lecturer sees the number, the notes and the next slide") {
    TwoScreens screens;
    CHECK(screens.ClassSees("Majorities"));
    CHECK(screens.LecturerSees("Alpha"));
    CHECK_FALSE(screens.LecturerSees("Whisper"));

    screens.Click("Next");
    CHECK(screens.ClassSees("Alpha"));
    for (const char* text : {"1of3", "Whisper", "Bravo", "elapsed"}) {
        CAPTURE(text);
        CHECK(screens.LecturerSees(text));
        CHECK_FALSE(screens.ClassSees(text));
    }

    screens.Press(ImGuiKey_PageDown);
    CHECK(screens.ClassSees("Bravo"));
    CHECK(screens.LecturerSees("WaitAnswer:One"));
    CHECK_FALSE(screens.LecturerSees("Whisper"));
    CHECK_FALSE(screens.ClassSees("Answer"));

    screens.Click("Allslides");
    CHECK(screens.ui.IsOpen(views::Dialog::kAllSlides));
    CHECK_FALSE(screens.ClassSees("Goodbye"));
    screens.Press(ImGuiKey_End);
    screens.Press(ImGuiKey_Enter);
    CHECK(screens.ClassSees("Goodbye"));
    CHECK(screens.LecturerSees("Thisisthelastslide."));
    CHECK_FALSE(screens.LecturerSees("Answer"));
}

TEST_CASE("presenter view: the slides go on while the main window has no size") {
    TwoScreens screens;
    screens.Press(ImGuiKey_PageDown);
    const float scale = screens.ui.scale;
    screens.main_window_size = {};
    screens.Press(ImGuiKey_PageDown);
    CHECK(screens.ClassSees("Bravo"));
    CHECK(screens.LecturerSees("WaitAnswer:One"));
    CHECK(screens.ui.scale == scale);
}

TEST_CASE("presenter view: the class sees the lecturer's action, but not the menu") {
    TwoScreens screens;
    screens.Press(ImGuiKey_PageDown);
    const std::string as_written = screens.class_text;
    screens.Click("S2");
    CHECK(screens.LecturerSees("Crash"));
    CHECK(screens.class_text == as_written);
    screens.Click("Crash");
    CHECK_FALSE(screens.workspace.run().cluster().servers()[1].up());
    CHECK(screens.class_text != as_written);
    CHECK(screens.LecturerSees("Whisper"));
    screens.Press(ImGuiKey_Escape);
    CHECK(screens.class_text == as_written);
}

TEST_CASE("presenter view: a run without slides is projected without its buttons") {
    TwoScreens screens;
    screens.workspace.Apply(views::OpenScenario{"first-election"});
    screens.Draw();
    CHECK(screens.ClassSees("Follower"));
    CHECK(screens.LecturerSees("Exit"));
    CHECK_FALSE(screens.ClassSees("Exit"));
}

TEST_CASE("presenter view: Blank hides the slide but not the notes, and a second click ends it") {
    TwoScreens screens;
    screens.Press(ImGuiKey_PageDown);
    screens.Click("Blank");
    CHECK(screens.class_text.empty());
    CHECK(screens.LecturerSees("Whisper"));
    screens.Click("Blank");
    CHECK(screens.ClassSees("Alpha"));
}

TEST_CASE("presenter view: its buttons work without single-key shortcuts, and their keys do not") {
    TwoScreens screens;
    screens.ui.settings.uses_single_key_shortcuts = false;
    screens.Click("Blank");
    CHECK(screens.ui.is_screen_blank);
    screens.Click("Blank");
    screens.Press(ImGuiKey_B);
    CHECK_FALSE(screens.ui.is_screen_blank);
    screens.Press(ImGuiKey_2);
    CHECK(screens.ui.toast_text.empty());
}

TEST_CASE("presenter view: the link with which the projector goes on alone opens the same slide") {
    TwoScreens screens;
    screens.Press(ImGuiKey_End);
    screens.ui.settings.theme = render::ThemeKind::kDark;
    const core::Link link =
        core::ParseLink(shell::LinkToSlide(screens.workspace.saved_run(), screens.ui)).value();
    CHECK(link.theme == render::ThemeKind::kDark);
    const auto opened = core::WorkspaceAt(link, core::ScriptOf(link).value());
    CHECK(opened.value().saved_run().narration().slide.title.english() == "Charlie");
}

TEST_CASE("presenter view: the class sees a lesson that answers a question") {
    TwoScreens screens;
    screens.Press(ImGuiKey_PageDown);
    screens.workspace.Apply(views::OpenScenario{.path = "your-raft", .is_on_top = true});
    screens.Draw();
    CHECK(screens.loop.shows_presenter_view());
    CHECK(screens.ClassSees("YouareS1"));
    screens.Press(ImGuiKey_V);
    CHECK_FALSE(screens.loop.shows_presenter_view());
}

TEST_CASE("presenter view: the class sees a large answer, but not the list of rules") {
    TwoScreens screens;
    screens.ui.changed_rules.Set(raft::Bug::kLongerLogWins, true);
    screens.workspace.OpenScreen(views::Screen::kRules);
    // The search goes on after its first verdict, and the buttons move when it ends.
    screens.Draw();
    while (screens.ui.needs_another_frame) screens.Draw();
    screens.Draw();
    REQUIRE(screens.LecturerSees("Unsafe"));
    CHECK(screens.LecturerSees("Notontheprojector"));
    CHECK_FALSE(screens.ClassSees("Unsafe"));
    screens.Click("Showlarge");
    CHECK_FALSE(screens.LecturerSees("Notontheprojector"));
    CHECK(screens.ClassSees("Unsafe"));
    screens.Press(ImGuiKey_PageDown);
    CHECK(screens.ClassSees("1.S"));
}

TEST_CASE("presenter view: long names stay distinct in a tally, and stay off the start page") {
    TwoScreens screens;
    screens.workspace.Open(core::LoadScriptText("names.raft",
                                                "cluster 3\nname S1 \"S1 (old)\"\nname S2 \"S2 "
                                                "(new)\"\ntimeout S1\nrun 3ms\nsay \"Votes\"\n")
                               .value());
    screens.Draw();
    CHECK(screens.LecturerSees("(old)"));
    CHECK_FALSE(screens.LecturerSees("S)"));
    screens.workspace.place().in_present_mode = false;
    screens.workspace.OpenScreen(views::Screen::kStart);
    screens.Draw();
    CHECK_FALSE(screens.LecturerSees("(old)"));
}

TEST_CASE("presenter view: the class sees no labels of playback controls") {
    TwoScreens screens;
    screens.workspace.Apply(views::OpenScenario{"leader-crash"});
    screens.Press(ImGuiKey_PageDown);
    REQUIRE(screens.workspace.place().in_present_mode);
    CHECK(screens.LecturerSees("Smallstep"));
    CHECK_FALSE(screens.ClassSees("Smallstep"));
}

}  // namespace app::presenter_view_test
