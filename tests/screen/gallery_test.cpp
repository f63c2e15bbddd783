// Every page and panel of the screen, drawn by the program itself in each theme, language and size.
//
// OffscreenRenderer draws frames as the window does, and frame_text.h reads them back from Dear
// ImGui's draw lists. No text may be cut off or overlap other text.
// RAFTARIUM_PICTURES=FOLDER saves all pages as PNG.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <string>

#include "app/core/runs/time_spec.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "imgui.h"
#include "raft/sim/script/script.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/view_kinds.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/gallery.h"
#include "tests/translation_checks.h"

namespace app::gallery_test {

namespace {

struct Look {
    exports::PixelSize size{};
    render::ThemeKind theme{};
    raft::Language language{};
};

std::string NameOf(const Look& look) {
    const char* themes[] = {"light", "dark", "projector"};
    return std::to_string(look.size.width) + "x" + std::to_string(look.size.height) + "-" +
           themes[static_cast<int>(look.theme)] + (look.language == kChinese ? "-zh" : "-en");
}

// Draws the page after its layout has settled.
void Draw(exports::OffscreenRenderer& screen, const GalleryPage& page, const Look& look) {
    auto script = core::LoadScript(page.scenario);
    REQUIRE(script.ok());
    core::Workspace workspace(std::move(script.value()));
    if (page.at > 0) {
        workspace.saved_run().document().SkipTo(page.at);
    } else {
        workspace.saved_run().document().FinishScript();
    }
    views::UiState ui;
    ui.settings.theme = look.theme;
    ui.settings.language = look.language;
    page.open(workspace, ui);
    constexpr int kFrames = 5;
    for (int i = 0; i < kFrames; ++i) screen.Frame(workspace, ui);
}

// Checks the pages whose names start with `prefix`.
void DrawAll(exports::OffscreenRenderer& screen, const Look& look, const std::string& prefix = "") {
    const char* folder = std::getenv("RAFTARIUM_PICTURES");
    for (const GalleryPage& page : Gallery()) {
        if (!page.name.starts_with(prefix)) continue;
        const std::string name = page.name + "-" + NameOf(look);
        Draw(screen, page, look);
        const FrameText picture = ReadFrameText();
        CHECK(picture.words.size() > 3);
        for (const std::string& word : ClippedWords(picture)) FAIL_CHECK(name << ": " << word);
        for (const std::string& pair : OverlappingWords(picture)) FAIL_CHECK(name << ": " << pair);
        // May not run: pictures are written only on request.
        if (folder == nullptr) continue;
        std::filesystem::create_directories(folder);
        const auto written =
            exports::WritePng(screen.Rasterize(), std::string(folder) + "/" + name + ".png");
        CHECK(written.ok());
    }
}

// Checks that every label of the cluster picture has a place, and that none covers a server or
// another label.
void CheckRingLabels(const raft::sim::Cluster& cluster, views::UiState& ui,
                     const std::string& where) {
    INFO(where);
    views::RingLayout ring = views::LastRingLayout(ui.script_view_state);
    // The ring does not shrink for a label, so a phone has no room for the two tallies of a
    // candidate in a joint configuration of more than five servers.
    const auto is_joint_candidate = [](const raft::sim::Server& server) {
        return server.node().candidate_votes() != nullptr && server.node().configuration().joint();
    };
    if (ui.layout.is_compact && cluster.servers().size() > 5 &&
        std::ranges::any_of(cluster.servers(), is_joint_candidate)) {
        CHECK(ring.omitted_count <= 1);
    } else {
        CHECK_FALSE(FindFrameText(ui.settings.language == kChinese ? "个标签" : "omitted"));
    }
    for (std::optional<render::Rect>& label : ring.label_boxes) {
        if (const auto box = std::exchange(label, std::nullopt)) CHECK(views::IsFree(ring, *box));
    }
}

// Returns a run with a client's write, and random faults, timeouts and changes of membership.
std::string RandomRun(std::uint64_t seed, std::uint64_t servers) {
    std::mt19937_64 random(seed);
    const auto server = [&] { return "S" + std::to_string(random() % servers + 1); };
    std::string script = "cluster " + std::to_string(servers) + (seed % 2 == 0 ? "" : " extended") +
                         "\nseed " + std::to_string(seed) +
                         "\ntimeout S1\nrun 120ms\nput x 1\nrun 90ms\n";
    if (random() % 4 == 0) script += "remove S" + std::to_string(servers) + "\nrun 150ms\n";
    std::array<std::string, 2> sides{"S1", "S2"};
    for (std::uint64_t i = 3; i <= servers; ++i) sides.at(random() % 2) += " S" + std::to_string(i);
    if (random() % 3 != 0) script += "partition {" + sides[0] + "} {" + sides[1] + "}\n";
    script += "put y 2 to " + server() + " as C2\n";
    return script + "run " + std::to_string(random() % 400 + 1) + "ms\n";
}

}  // namespace

TEST_CASE("gallery: the cluster's text never overlaps, in any scenario and with 3 to 9 servers") {
    const Look looks[] = {{{1280, 720}, render::ThemeKind::kLight, raft::Language::kEnglish},
                          {{1280, 720}, render::ThemeKind::kProjector, kChinese},
                          {{390, 844}, render::ThemeKind::kLight, raft::Language::kEnglish},
                          {{390, 844}, render::ThemeKind::kDark, kChinese}};
    std::vector<std::pair<std::string, core::LoadedScript>> scripts;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        if (scenario.lesson_number.empty())
            scripts.emplace_back(scenario.id, core::LoadScript(scenario.id).value());
    }
    for (std::uint64_t seed = 1; seed <= 42; ++seed) {
        const std::string text = RandomRun(seed, 3 + seed % 7);
        scripts.emplace_back(text, core::LoadedScript{.script = std::get<raft::sim::Script>(
                                                          raft::sim::ParseScript(text))});
    }
    for (const Look& look : looks) {
        exports::OffscreenRenderer screen(look.size);
        for (const auto& [name, script] : scripts) {
            core::Workspace workspace(script);
            workspace.saved_run().document().FinishScript();
            views::UiState ui{.settings = {.theme = look.theme,
                                           .language = look.language,
                                           .reduced_motion = true}};
            for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
            const std::string where = name + " " + NameOf(look);
            CheckRingLabels(workspace.run().cluster(), ui, where);
            FrameText picture = ReadFrameText();
            std::erase_if(picture.words, [&](const DrawnWord& word) {
                return !ui.layout.main_view.Contains(word.box.center());
            });
            for (const std::string& word : ClippedWords(picture)) FAIL_CHECK(where << ": " << word);
            for (const std::string& pair : OverlappingWords(picture))
                FAIL_CHECK(where << ": " << pair);
        }
    }
}

TEST_CASE("window: it obeys name and hide, and shows a note at its bookmark only") {
    exports::OffscreenRenderer screen({1280, 720});
    const auto script = raft::sim::ParseScript(
        "cluster 3\nname S1 \"Alpha\"\nhide S3\ntimeout S1\nrun 50ms\nnote S2 \"lagging\"\n"
        "bookmark \"here\"\nrun 50ms\n");
    core::Workspace workspace({.script = std::get<raft::sim::Script>(script)});
    workspace.saved_run().document().FinishScript();
    views::UiState ui;
    for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
    CHECK(FindFrameText("AlphaLeader"));
    CHECK(FindFrameText("S2Follower"));
    CHECK_FALSE(FindFrameText("S3Follower"));
    CHECK_FALSE(FindFrameText("lagging"));
    REQUIRE(core::GoToTime(workspace.saved_run(),
                           {.kind = core::TimeSpec::Kind::kBookmark, .bookmark_name = "here"})
                .ok());
    for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
    CHECK(ui.layout.main_view.Contains(FindFrameText("lagging").value()));
}

TEST_CASE("gallery: no text is clipped or overlaps, in any page, theme, language or size") {
    for (const exports::PixelSize size :
         {exports::PixelSize{1280, 720}, exports::PixelSize{1920, 1080}}) {
        exports::OffscreenRenderer screen(size);
        for (const auto theme :
             {render::ThemeKind::kLight, render::ThemeKind::kDark, render::ThemeKind::kProjector}) {
            for (const auto language : {raft::Language::kEnglish, kChinese}) {
                DrawAll(screen, {size, theme, language});
            }
        }
    }
}

TEST_CASE("gallery: the dialogs and pages fit a phone") {
    const exports::PixelSize phone{390, 844};
    exports::OffscreenRenderer screen(phone);
    for (const raft::Language language : {raft::Language::kEnglish, kChinese}) {
        for (const char* const name :
             {"actions", "bookmark", "evidence", "figure", "help", "legend", "settings",
              "scenarios", "rules", "model-checker", "experiments"})
            DrawAll(screen, {phone, render::ThemeKind::kLight, language}, name);
    }
}

TEST_CASE("gallery: the state editor fits a phone and a projector") {
    for (const exports::PixelSize size :
         {exports::PixelSize{390, 844}, exports::PixelSize{1280, 720}}) {
        exports::OffscreenRenderer screen(size);
        for (const render::ThemeKind theme : render::kThemeKinds) {
            for (const raft::Language language : {raft::Language::kEnglish, kChinese})
                DrawAll(screen, {size, theme, language}, "edit");
        }
    }
}

TEST_CASE("gallery: the mock exam and the sandbox's note fit a laptop and a small phone") {
    for (const exports::PixelSize size :
         {exports::PixelSize{1280, 720}, exports::PixelSize{390, 664}}) {
        exports::OffscreenRenderer screen(size);
        for (const raft::Language language : {raft::Language::kEnglish, kChinese})
            DrawAll(screen, {size, render::ThemeKind::kLight, language}, "revision");
    }
}

TEST_CASE("gallery: the start page and a missed question fit every screen") {
    for (const exports::PixelSize size :
         {exports::PixelSize{1920, 1080}, {1280, 720}, {390, 844}}) {
        exports::OffscreenRenderer screen(size);
        for (const char* prefix : {"start", "course"}) {
            DrawAll(screen, {size, render::ThemeKind::kLight, raft::Language::kEnglish}, prefix);
            DrawAll(screen, {size, render::ThemeKind::kDark, kChinese}, prefix);
        }
    }
}

TEST_CASE("gallery: the Options dialog fits a phone") {
    exports::OffscreenRenderer screen({390, 664});
    DrawAll(screen, {{390, 664}, render::ThemeKind::kLight, raft::Language::kEnglish}, "options");
    DrawAll(screen, {{390, 664}, render::ThemeKind::kDark, kChinese}, "options");
}

TEST_CASE("gallery: no text of any lesson is clipped, on a projector or a phone") {
    const Look looks[] = {{{1280, 720}, render::ThemeKind::kProjector, raft::Language::kEnglish},
                          {{1024, 768}, render::ThemeKind::kProjector, kChinese},
                          {{390, 844}, render::ThemeKind::kDark, raft::Language::kEnglish},
                          {{390, 844}, render::ThemeKind::kLight, kChinese}};
    for (const Look& look : looks) {
        exports::OffscreenRenderer screen(look.size);
        views::UiState ui;
        ui.settings.theme = look.theme;
        ui.settings.language = look.language;
        ui.settings.reduced_motion = true;
        for (const raft::course::Scenario& lesson : core::Scenarios()) {
            if (lesson.lesson_number.empty()) continue;
            auto script = core::LoadScript(lesson.id);
            REQUIRE(script.ok());
            core::Workspace workspace(std::move(script.value()));
            for (std::size_t page = 1;
                 workspace.saved_run().narration().state != raft::course::Narration::State::kEnded;
                 ++page) {
                workspace.run().GoToPage(page);
                for (int i = 0; i < 3; ++i) screen.Frame(workspace, ui);
                const FrameText picture = ReadFrameText();
                CHECK(picture.words.size() > 3);
                const std::string where =
                    lesson.id + " page " + std::to_string(page) + " " + NameOf(look);
                CheckRingLabels(workspace.run().cluster(), ui, where);
                for (const std::string& word : ClippedWords(picture))
                    FAIL_CHECK(where << ": " << word);
                for (const std::string& pair : OverlappingWords(picture)) {
                    FAIL_CHECK(where << ": " << pair);
                }
            }
        }
    }
}

TEST_CASE("gallery: every scenario can be drawn in every view, wherever the pointer is") {
    constexpr exports::PixelSize kSize{1440, 900};
    exports::OffscreenRenderer screen(kSize);
    const int positions = std::getenv("RAFTARIUM_FULL") != nullptr ? 16 : 4;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        auto script = core::LoadScript(scenario.id);
        REQUIRE(script.ok());
        core::Workspace workspace(std::move(script.value()));
        for (const bool end : {false, true}) {
            end ? workspace.saved_run().document().FinishScript()
                : workspace.saved_run().document().SkipTo(200 * raft::sim::kMillisecond);
            for (int view = 0; view <= static_cast<int>(views::ViewById("server")); ++view) {
                views::UiState ui;
                ui.settings.stage_view = static_cast<views::ViewKind>(view);
                ui.settings.language = view % 2 == 0 ? raft::Language::kEnglish : kChinese;
                ui.picture.selected_target = {raft::course::TargetKind::kServer,
                                              static_cast<std::size_t>(view) % 3, 0};
                for (int picture = view; picture < view + positions; ++picture) {
                    ImGui::GetIO().AddMousePosEvent(
                        static_cast<float>(kSize.width * (picture % 5 + 1)) / 8,
                        static_cast<float>(kSize.height * (picture % 7 + 1)) / 8);
                    screen.Frame(workspace, ui);
                }
                CHECK(ReadFrameText().words.size() > 3);
            }
        }
    }
}

}  // namespace app::gallery_test
