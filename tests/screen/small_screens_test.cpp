// The smallest screens of a class: an iPhone SE of 2016 (320x568 CSS pixels), an iPhone 14 on its
// side below Safari's bars (844x340), and a laptop at Size 300%.
// RAFTARIUM_PICTURES=FOLDER saves all pages as PNG.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <string_view>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "imgui_internal.h"
#include "render/picture/ring/ring_scene.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/gallery.h"

namespace app::small_screens_test {

namespace {

using Stop = render::KeyboardFocus::Stop;

struct Device {
    const char* name;
    exports::PixelSize size;
    float zoom;
};
constexpr Device kSmallDevices[] = {
    {"small", {320, 568}, 1}, {"sideways", {844, 340}, 1}, {"300", {1280, 720}, 3}};

struct Visit {
    exports::OffscreenRenderer& screen;
    const Device& device;
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}};

    Visit(exports::OffscreenRenderer& renderer, const Device& its_device, const std::string& id)
        : screen(renderer), device(its_device), workspace(core::LoadScript(id).value()) {
        ui.settings.user_ui_scale = device.zoom;
    }
    void Look() {
        for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
    }
    [[nodiscard]] bool IsOnScreen(const Stop& stop) const {
        const render::Vec2 size = render::FromImgui(ImGui::GetIO().DisplaySize);
        const render::Vec2 center = stop.bounds.center();
        if (!render::Rect{{}, size}.Contains(center)) return false;
        const bool shows_panels =
            workspace.place().screen == views::Screen::kRun && ui.dialogs.empty() &&
            !HasLessonLayout(workspace.run().script().kind) && !ui.picture.menu_popup_opened;
        if (!shows_panels || !ui.layout.playback_bar.Contains(center)) return true;
        // The playback bar may hide what is too tall for the panel above it, which is drawn
        // earlier.
        const auto& windows = ImGui::GetCurrentContext()->Windows;
        const auto is_bar = [](const ImGuiWindow* window) {
            return std::string_view(window->Name).find("transport") != std::string_view::npos;
        };
        const auto* const bar = std::ranges::find_if(windows, is_bar);
        const ImGuiID first_of_bar = ImHashStr("###back", 0, (*bar)->ID);
        const auto& stops = ui.keyboard_focus.stops();
        return std::ranges::find(stops, stop.id, &Stop::id) >=
               std::ranges::find(stops, first_of_bar, &Stop::id);
    }

    // A control beyond the screen must scroll into it, as it does when it gets the focus.
    void CheckReach() {
        const std::vector<Stop> stops = ui.keyboard_focus.stops();
        if (std::ranges::all_of(stops, [&](const Stop& stop) { return IsOnScreen(stop); })) return;
        for (std::size_t i = 0; i < stops.size(); ++i) {
            for (const bool down : {true, false}) ImGui::GetIO().AddKeyEvent(ImGuiKey_Tab, down);
            Look();
            const auto& now = ui.keyboard_focus.stops();
            const auto focused = std::ranges::find(now, ui.keyboard_focus.current(), &Stop::id);
            if (focused == now.end()) continue;
            const render::Vec2 at = focused->bounds.center();
            CHECK_MESSAGE(IsOnScreen(*focused), at.x, " ", at.y);
        }
    }

    void CheckNames() {
        const views::RingLayout& ring = views::LastRingLayout(ui.script_view_state);
        if (ui.view_state.Of<views::PictureBoxes>().server_centers.empty() ||
            ring.node_centers.size() > 9)
            return;
        CHECK_MESSAGE(ring.detail_level != views::DetailLevel::kSmall, ring.area.width(), "x",
                      ring.area.height());
    }

    void Check(const std::string& page) {
        const std::string name = std::string(device.name) + "-" + page;
        INFO(name);
        Look();
        // May not run: pictures are written only on request.
        if (const char* folder = std::getenv("RAFTARIUM_PICTURES"))
            CHECK(exports::WritePng(screen.Rasterize(), folder + ("/" + name + ".png")).ok());
        CheckNames();
        CheckReach();
    }
};

}  // namespace

TEST_CASE("small screens: on every page, each control can be reached, and each server is named") {
    for (const Device& device : kSmallDevices) {
        exports::OffscreenRenderer screen(device.size);
        for (const GalleryPage& page : Gallery()) {
            Visit visit(screen, device, page.scenario);
            if (page.at == 0) visit.workspace.saved_run().document().FinishScript();
            page.open(visit.workspace, visit.ui);
            visit.Check(page.name);
        }
    }
}

TEST_CASE("small screens: so it is in every lesson, scenario and challenge") {
    for (const Device& device : kSmallDevices) {
        exports::OffscreenRenderer screen(device.size);
        for (const raft::course::Scenario& scenario : core::Scenarios()) {
            if (scenario.id.starts_with("lecture-")) continue;
            Visit visit(screen, device, scenario.id);
            visit.workspace.Narrate();
            visit.workspace.FinishWork();
            visit.Check(scenario.id);
            const std::size_t count = visit.workspace.run().narration().page_count;
            for (std::size_t page = 2; page <= count; page += 3) {
                visit.workspace.run().GoToPage(page);
                visit.Check(scenario.id + "-" + std::to_string(page));
            }
        }
    }
}

TEST_CASE("small screens: random faults can be stopped, in the action bar or else in the menu") {
    for (const Device& device : kSmallDevices) {
        exports::OffscreenRenderer screen(device.size);
        Visit visit(screen, device, "first-election");
        visit.workspace.OpenSandbox();
        visit.workspace.Apply(views::RunCommandText{"random-faults"});
        visit.Check("random-faults");
        REQUIRE(visit.workspace.run().cluster().runs_random_faults());
        const bool has_bar = device.zoom < 3;
        if (!has_bar) visit.ui.Open(views::Dialog::kMainMenu);
        visit.Look();
        const auto control = [&] {
            return FindFrameText(has_bar ? "Randomfaults" : "stoprandomfaults");
        };
        // Further presses scroll the row clear of the menu's edge.
        for (int i = 0, extra = 2; !has_bar && i < 30 && (!control() || extra-- > 0); ++i) {
            for (const bool down : {true, false})
                ImGui::GetIO().AddKeyEvent(ImGuiKey_DownArrow, down);
            visit.Look();
        }
        const render::Rect area =
            has_bar ? visit.ui.layout.action_bar : render::Rect{{}, {1280, 720}};
        const std::vector<DrawnWord> words = ReadFrameText().words;
        const auto word =
            std::ranges::find_if(words.rbegin(), words.rend(), [&](const DrawnWord& one) {
                return one.text.ends_with("faults") && area.Contains(one.box.center());
            });
        REQUIRE(word != words.rend());
        ImGui::GetIO().AddMousePosEvent(word->box.center().x, word->box.center().y);
        visit.Look();
        for (const bool down : {true, false}) ImGui::GetIO().AddMouseButtonEvent(0, down);
        visit.Look();
        CHECK_FALSE(visit.workspace.run().cluster().runs_random_faults());
    }
}

TEST_CASE("small screens: the diagrams of a slide are legible on an upright phone") {
    const Device phone{"upright", {390, 664}, 1};
    exports::OffscreenRenderer screen(phone.size);
    int diagram_count = 0;
    for (const char* const id : {"lecture-1", "lecture-2"}) {
        Visit visit(screen, phone, id);
        visit.workspace.Narrate();
        visit.workspace.run().GoToPage(1);
        visit.workspace.place().in_present_mode = true;
        visit.workspace.place().shows_title_slide = false;
        visit.Look();
        for (std::size_t page = 1; page <= visit.workspace.run().narration().page_count; ++page) {
            visit.workspace.run().GoToPage(page);
            const std::string view_id = visit.workspace.run().narration().slide.view_id;
            if (view_id.empty() || view_id == "recap") continue;
            diagram_count += 1;
            visit.Check(view_id);
            INFO(view_id);
            const FrameText frame = ReadFrameText();
            for (const std::string& pair : OverlappingWords(frame)) FAIL_CHECK(pair);
            // The width of a letter, in words that are long enough for an average.
            for (const DrawnWord& word : frame.words) {
                if (word.text.size() < 7) continue;
                CHECK_MESSAGE(word.box.width() / static_cast<float>(word.text.size()) > 4,
                              word.text);
            }
        }
    }
    CHECK(diagram_count >= 4);
}

}  // namespace app::small_screens_test
