// Tests what the window says and shows while the user steps through a run.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/export/images/offscreen.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/translation_checks.h"

namespace app::stepping_test {

namespace {

constexpr const char* kCandidacy = "seed 3\ncluster 5\nset latency 7ms\ntimeout S1\n";

// Returns the text of the last frame within `area`, without spaces.
std::string TextIn(const render::Rect& area) {
    std::string all;
    for (const DrawnWord& word : ReadFrameText().words) {
        if (area.Contains(word.box.center())) all += word.text;
    }
    return all;
}

// Returns where the last frame has vertices in the color of the highlight.
std::vector<float> HighlightCoordinates() {
    const render::Color fill = render::MakeTheme(render::ThemeKind::kLight).change_fill;
    std::vector<float> coordinates;
    for (const ImDrawList* list : ImGui::GetDrawData()->CmdLists) {
        for (const ImDrawVert& vertex : list->VtxBuffer) {
            if (vertex.col == IM_COL32(fill.r, fill.g, fill.b, fill.a))
                coordinates.insert(coordinates.end(), {vertex.pos.x, vertex.pos.y});
        }
    }
    return coordinates;
}

struct Classroom {
    core::Workspace workspace = PlayedToEnd(kCandidacy);
    views::UiState ui{};
    InputDriver driver{workspace, ui};

    // Lets a step's animation finish.
    void Settle() {
        for (int i = 0; i < 20; ++i) driver.DrawFrame(raft::sim::kSecond / 10);
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Settle();
    }
    [[nodiscard]] std::string Caption() const { return TextIn(ui.layout.caption); }
    [[nodiscard]] bool Says(const char* text) const {
        return Caption().find(text) != std::string::npos;
    }
};

}  // namespace

TEST_CASE_FIXTURE(Classroom, "stepping: each press has its own caption, and Back returns to it") {
    for (const bool is_presented : {false, true}) {
        workspace.place().in_present_mode = is_presented;
        Settle();
        std::vector<std::string> captions;
        for (const ImGuiKey key : {ImGuiKey_RightArrow, ImGuiKey_PageDown}) {
            captions.push_back(Caption());
            Press(key);
            CHECK(Caption() != captions.back());
            CHECK(Says("+7.0ms"));
        }
        CHECK(workspace.run().cluster().leader());
        CHECK(FindFrameText("Smallstep").has_value());
        for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_PageUp}) {
            Press(key);
            CHECK(Caption() == captions.back());
            captions.pop_back();
        }
    }
}

TEST_CASE_FIXTURE(Classroom,
                  "stepping: Rules follows both sizes, and a small step has the fields") {
    ui.settings.dock_view = views::ViewById("rules");
    Settle();
    const std::string candidate_rules = TextIn(ui.layout.tabbed_panel);
    driver.PressWith(ImGuiMod_Shift, ImGuiKey_RightArrow);
    Settle();
    CHECK(Says("lastLogTerm=0"));
    CHECK_FALSE(Says("S5"));
    CHECK(TextIn(ui.layout.tabbed_panel) != candidate_rules);
    Press(ImGuiKey_RightArrow);
    CHECK(Says("S2,S3,S4andS5"));
    CHECK_FALSE(Says("lastLogTerm=0"));
    const std::string voter_rules = TextIn(ui.layout.tabbed_panel);
    CHECK(voter_rules.find("votedFor") != std::string::npos);
    Press(ImGuiKey_RightArrow);
    CHECK(TextIn(ui.layout.tabbed_panel) != voter_rules);
}

TEST_CASE_FIXTURE(Classroom, "stepping: the tabs do not give away a hidden caption") {
    for (int i = 0; i < 5 && !Says("waselected"); ++i) Press(ImGuiKey_RightArrow);
    const auto check_tab = [&](const char* answer) {
        for (const bool is_open : {true, false}) {
            ui.caption_open = is_open;
            Settle();
            const std::string text = TextIn(ui.layout.tabbed_panel);
            INFO(text);
            CHECK((text.find(answer) != std::string::npos) == is_open);
            CHECK((text.find("Thisstepishidden") == std::string::npos) == is_open);
        }
    };
    ui.settings.dock_view = views::ViewById("events");
    check_tab("waselected");
    ui.lists_events = true;
    check_tab("leader");
    ui.settings.dock_view = views::ViewById("rules");
    check_tab("3of3requiredvotes");
}

TEST_CASE_FIXTURE(Classroom, "stepping: a hidden caption stays hidden, and moves nothing") {
    for (const bool is_presented : {false, true}) {
        workspace.place().in_present_mode = is_presented;
        Settle();
        const render::Rect stage = ui.layout.main_view;
        if (!is_presented) ui.Open(views::Dialog::kMainMenu);
        Settle();
        driver.Click(FindFrameText(is_presented ? "Hidecaption" : "hidethecaption").value() +
                     render::Vec2{4, 4});
        Press(ImGuiKey_PageDown);
        CHECK(Caption() == "Showcaption");
        CHECK(ui.layout.main_view == stage);
        driver.Click(FindFrameText("Showcaption").value() + render::Vec2{4, 4});
        Settle();
        CHECK(Says("S1"));
    }
}

TEST_CASE_FIXTURE(Classroom, "stepping: a screen reader hears the caption instead of the events") {
    auto& page = ui.view_state.Of<views::HtmlPage>();
    page.is_enabled = true;
    Settle();
    page.announcements.clear();
    Press(ImGuiKey_RightArrow);
    CHECK(page.announcements.starts_with("S2, S3, S4 and S5"));
    CHECK(std::ranges::count(page.announcements, '\n') == 2);
}

TEST_CASE("stepping: captions and controls are whole, on a projector and on a phone") {
    for (const bool is_phone : {false, true}) {
        exports::OffscreenRenderer screen({is_phone ? 360 : 1280, 720});
        core::Workspace workspace =
            PlayedToEnd(std::string(kCandidacy) + "run 100ms\nput x 1\nrun 100ms\nadd S6\n");
        for (int press = 0; press < 12; ++press) {
            views::UiState ui{
                .settings = {.language = press % 3 == 2 ? kChinese : raft::Language::kEnglish}};
            workspace.place().in_present_mode = press % 2 == 1;
            INFO("phone ", is_phone, ", press ", press);
            workspace.Apply(views::StepForward{});
            PlayFor(workspace, 2 * raft::sim::kSecond);
            for (int i = 0; i < 2; ++i) screen.Frame(workspace, ui);
            FrameText text = ReadFrameText();
            std::erase_if(text.words, [&](const DrawnWord& word) {
                return !ui.layout.caption.Contains(word.box.center()) &&
                       !ui.layout.playback_bar.Contains(word.box.center());
            });
            for (const std::string& word : ClippedWords(text)) FAIL_CHECK(word);
            for (const std::string& pair : OverlappingWords(text)) FAIL_CHECK(pair);
        }
    }
}

TEST_CASE_FIXTURE(Classroom, "stepping: the window highlights a step, and again after Back") {
    ui.settings.dock_view = views::ViewById("events");  // The Rules tab has a highlight of its own.
    Press(ImGuiKey_RightArrow);
    const std::vector<float> votes = HighlightCoordinates();
    CHECK_FALSE(votes.empty());
    Press(ImGuiKey_RightArrow);
    CHECK(HighlightCoordinates() != votes);
    Press(ImGuiKey_LeftArrow);
    CHECK(HighlightCoordinates() == votes);
    for (int i = 0; i < 6; ++i) Press(ImGuiKey_RightArrow);
    CHECK(HighlightCoordinates().empty());  // A heartbeat changes nothing.
}

}  // namespace app::stepping_test
