// Tests saved UI settings: every value round-trips, and invalid values are ignored.
#include "app/session/settings.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <random>

#include "render/state/view_kinds.h"
#include "tests/app/session_fixtures.h"
#include "tests/translation_checks.h"

namespace app::settings_test {

namespace {

using views::UiState;

UiState Unusual() {
    UiState ui;
    ui.theme = render::ThemeKind::kProjector;
    ui.language = kChinese;
    ui.user_ui_scale = 1.5F;
    ui.stage_view = views::ViewById("internals");
    ui.dock_view = views::ViewById("ring");
    ui.server_arrangement = views::Arrangement::kCustom;
    ui.custom_server_positions = {{0.25F, 0.5F}, {1, 0}};
    ui.uses_classroom_names = ui.reduced_motion = true;
    ui.show_start_page_at_launch = ui.uses_single_key_shortcuts = false;
    ui.side_panel_width = 400;
    ui.logs_height = 300;
    ui.completed_scenario_ids = {"figure-8"};
    ui.answer_history = {"-M9 M13", "+who-can-win"};
    return ui;
}

}  // namespace

TEST_CASE("settings: every value round-trips through text") {
    const UiState unusual = Unusual();
    const std::string text = session::SettingsText(unusual);
    CHECK(text != session::SettingsText(UiState()));

    UiState ui;
    CHECK(session::ApplySettings(text, ui).empty());

    CHECK(session::SettingsText(ui) == text);
    CHECK(ui.custom_server_positions == unusual.custom_server_positions);
}

TEST_CASE("settings: an invalid value is reported and ignored, and the others are applied") {
    UiState ui;
    const auto complaints = session::ApplySettings(
        R"({"theme": "neon", "size": 900, "start-page": "yes", "places": [[2, 0]],
            "language": "zh",
            "opened": [1], "from-a-later-version": true})",
        ui);
    CHECK(complaints.size() == 5);
    CHECK(complaints.front().find("theme") != std::string::npos);
    CHECK(ui.language == kChinese);
    ui.language = raft::Language::kEnglish;
    CHECK(session::SettingsText(ui) == session::SettingsText(UiState()));
}

TEST_CASE("settings: a file from an earlier layout keeps preferences and gets the default layout") {
    UiState ui;
    CHECK(session::ApplySettings(
              R"({"theme": "dark", "stage": "terms", "view": "roles", "story": true, "dock": false,
                  "inspector": true, "timeline": true, "legend": true, "caption": false,
                  "no-hints": true, "hints-seen": ["play"], "story-width": 300, "dock-width": 350,
                  "dock-height": 200, "timeline-height": 300})",
              ui)
              .empty());
    CHECK(ui.theme == render::ThemeKind::kDark);
    ui.theme = render::ThemeKind::kLight;
    CHECK(session::SettingsText(ui) == session::SettingsText(UiState()));
}

TEST_CASE("settings: a corrupt file affects only the values that it names") {
    const std::string good = session::SettingsText(Unusual());
    std::mt19937 random(1);  // Fixed seed.
    for (int i = 0; i < 2000; ++i) {
        std::string text = good;
        const int changes = 1 + static_cast<int>(random() % 5);
        for (int j = 0; j < changes; ++j)
            text[random() % text.size()] = static_cast<char>(random());
        if (i % 3 == 0) text.resize(random() % text.size());
        UiState ui;
        (void)session::ApplySettings(text, ui);
        CHECK(ui.user_ui_scale >= 0.5F);
        CHECK(ui.user_ui_scale <= 3);
        CHECK(ui.side_panel_width >= 0);
    }
}

TEST_CASE("settings file: it is saved after a change, reloaded, and renamed if corrupt") {
    const TempDir folder;
    UiState ui;
    session::SettingsFile file(folder.At("raftarium/settings.json"));
    CHECK_FALSE(file.Load(ui));
    file.Flush(ui);
    CHECK_FALSE(std::filesystem::exists(folder.At("raftarium/settings.json")));

    ui = Unusual();
    CHECK(file.has_unsaved_changes(ui));
    file.Flush(ui);
    CHECK_FALSE(file.has_unsaved_changes(ui));

    UiState again;
    CHECK(session::SettingsFile(folder.At("raftarium/settings.json")).Load(again));
    CHECK(session::SettingsText(again) == session::SettingsText(ui));

    folder.Write("broken.json", "{\"theme\": \"da");
    UiState fresh;
    CHECK_FALSE(session::SettingsFile(folder.At("broken.json")).Load(fresh));
    CHECK(session::SettingsText(fresh) == session::SettingsText(UiState()));
    CHECK(std::filesystem::exists(folder.At("settings-damaged.json")));
}

}  // namespace app::settings_test
