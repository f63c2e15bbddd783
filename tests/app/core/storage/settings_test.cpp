// Tests saved UI settings: every value round-trips, and invalid values are ignored.
#include "app/core/storage/settings_file.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <random>
#include <set>
#include <span>

#include "app/core/storage/stored_progress.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "render/state/view_kinds.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/translation_checks.h"

namespace app::settings_test {

namespace {

using views::UiState;

UiState Unusual() {
    UiState ui;
    ui.settings.theme = render::ThemeKind::kProjector;
    ui.settings.language = kChinese;
    ui.settings.user_ui_scale = 1.5F;
    ui.settings.stage_view = views::ViewById("internals");
    ui.settings.dock_view = views::ViewById("ring");
    ui.settings.custom_server_positions = {{0.25F, 0.5F}, {1, 0}};
    ui.settings.uses_classroom_names = ui.settings.reduced_motion = true;
    ui.settings.show_start_page_at_launch = ui.settings.uses_single_key_shortcuts = false;
    ui.settings.side_panel_width = 400;
    ui.settings.logs_height = 300;
    ui.settings.resume_point = R"({"runs":[{"source":"my lecture.raft"}]})";
    ui.settings.sandbox_point = R"({"autosave":7})";
    raft::course::StudentProgress& progress = ui.progress;
    progress.completed_ids = {"figure-8"};
    progress.FinishLesson("lesson-01", 20'000);
    progress.RecordAnswer("practice:who-can-win:7:2", false, 20'001);
    progress.review = {progress.Tick(), 20'001, {"practice:who-can-win:7:2"}};
    progress.MergePlace("lesson-01", {progress.Tick(), true, 4, {{7, 1}, {0, 0, {"crash S1"}, 9}}});
    progress.MergePlace("https://example.org/作业.raft", {progress.Tick(), false, 2});
    progress.exam = {progress.Tick(), 99, {{~0ULL, {progress.Tick(), 6}}}, 0, {"7"}};
    return ui;
}

}  // namespace

TEST_CASE("settings: every value round-trips through text") {
    const UiState unusual = Unusual();
    const std::string text = core::SettingsText(unusual);
    CHECK(text != core::SettingsText(UiState()));

    UiState ui;
    CHECK(core::ApplySettings(text, ui).empty());

    CHECK(core::SettingsText(ui) == text);
    CHECK(ui.settings.custom_server_positions == unusual.settings.custom_server_positions);
    CHECK(ui.settings == unusual.settings);
    CHECK(ui.progress.places == unusual.progress.places);
    CHECK(ui.progress.results == unusual.progress.results);
    CHECK(ui.progress.review == unusual.progress.review);
}

TEST_CASE("settings: an invalid value is reported and ignored, and the others are applied") {
    UiState ui;
    const auto complaints = core::ApplySettings(
        R"({"theme": "neon", "size": 900, "start-page": "yes", "places": [[2, 0]],
            "language": "zh",
            "state-editor": [1], "from-a-later-version": true})",
        ui);
    CHECK(complaints.size() == 5);
    CHECK(complaints.front().find("theme") != std::string::npos);
    CHECK(ui.settings.language == kChinese);
    ui.settings.language = raft::Language::kEnglish;
    CHECK(core::SettingsText(ui) == core::SettingsText(UiState()));
}

TEST_CASE("settings: a file from an earlier layout keeps preferences and gets the default layout") {
    UiState ui;
    CHECK(core::ApplySettings(
              R"({"theme": "dark", "stage": "terms", "view": "roles", "story": true, "dock": false,
                  "inspector": true, "timeline": true, "legend": true, "caption": false,
                  "no-hints": true, "hints-seen": ["play"], "story-width": 300, "dock-width": 350,
                  "dock-height": 200, "timeline-height": 300})",
              ui)
              .empty());
    CHECK(ui.settings.theme == render::ThemeKind::kDark);
    ui.settings.theme = render::ThemeKind::kLight;
    CHECK(core::SettingsText(ui) == core::SettingsText(UiState()));
}

TEST_CASE("settings: a corrupt file affects only the values that it names") {
    const std::string good = core::SettingsText(Unusual());
    std::mt19937 random(1);  // Fixed seed.
    for (int i = 0; i < 2000; ++i) {
        std::string text = good;
        const int changes = 1 + static_cast<int>(random() % 5);
        for (int j = 0; j < changes; ++j)
            text[random() % text.size()] = static_cast<char>(random());
        if (i % 3 == 0) text.resize(random() % text.size());
        UiState ui;
        (void)core::ApplySettings(text, ui);
        CHECK(ui.settings.user_ui_scale >= 0.5F);
        CHECK(ui.settings.user_ui_scale <= 3);
        CHECK(ui.settings.side_panel_width >= 0);
    }
}

TEST_CASE("settings file: two windows keep each other's answers") {
    const TempDir folder;
    const std::string path = folder.At("settings.json");
    for (const char* const lesson : {"first", "second"}) {
        UiState ui;  // Each has started before the other saved.
        ui.progress.FinishLesson(lesson, 1);
        core::SettingsFile(path).Flush(ui);
    }
    UiState ui;
    REQUIRE(core::SettingsFile(path).Load(ui));
    CHECK(ui.progress.results.size() == 2);
}

TEST_CASE("settings: copies of the progress converge in any order, and keep all results") {
    using raft::course::StudentProgress;
    raft::Rng random(1);
    const auto merge_as_text = [](StudentProgress& progress, const StudentProgress& other) {
        progress.Merge(core::ProgressIn(Json::parse(core::ProgressText(other))));
    };
    for (int round = 0; round < 200; ++round) {
        std::array<StudentProgress, 3> tabs;
        std::set<StudentProgress::Result> results;
        std::map<std::string, StudentProgress::Place> latest_places;
        for (int step = 0; step < 30; ++step) {
            StudentProgress& tab = tabs.at(random.Below(3));
            const std::uint64_t item = random.Below(6);
            if (random.OneIn(3)) {
                merge_as_text(tab, tabs.at(random.Below(3)));
            } else if (random.OneIn(2)) {
                tab.RecordAnswer(std::to_string(item), random.OneIn(2), random.OneIn(2) ? 1 : 2);
                results.insert(*tab.ResultOf(std::to_string(item)));
            } else if (random.OneIn(8)) {
                tab.review = {tab.Tick(), 1, {std::to_string(item)}};
            } else if (random.OneIn(8)) {
                tab.exam = {tab.Tick(), item};
            } else {
                tab.exam.selections[item] = {tab.Tick(), random.Below(4)};
                const StudentProgress::Place place{tab.Tick(), true, random.Below(9)};
                const std::string lesson = std::to_string(item);
                tab.MergePlace(lesson, place);
                CHECK(tab.PlaceIn(tab.CurrentLesson()) == place);
                latest_places[lesson] = std::max(latest_places[lesson], place);
            }
        }
        StudentProgress forward;
        StudentProgress backward;
        for (std::size_t i = 0; i < 3; ++i) {
            forward.Merge(tabs.at(i));
            backward.Merge(tabs.at(2 - i));
        }
        CHECK(core::ProgressText(forward) == core::ProgressText(backward));
        merge_as_text(forward, tabs[1]);
        CHECK(core::ProgressText(forward) == core::ProgressText(backward));
        CHECK(forward.results == results);
        CHECK(forward.places == latest_places);
    }
}

TEST_CASE("settings: the progress is bounded, and a lesson stays finished") {
    raft::course::StudentProgress progress;
    progress.FinishLesson("lesson", 1);
    const raft::course::StudentProgress earlier = progress;
    for (int i = 0; i < 1200; ++i) progress.RecordAnswer(std::to_string(i), true, 1);
    progress.Merge(earlier);
    CHECK(progress.results.size() == raft::course::StudentProgress::kResultsMax);
    CHECK(progress.ResultOf("1199") != nullptr);
    CHECK(progress.completed_ids.contains("lesson"));
}

TEST_CASE("settings: copies of the progress keep the latest places, in any order") {
    using raft::course::StudentProgress;
    constexpr std::uint64_t kCount = StudentProgress::kPlacesMax + 50;
    std::array<StudentProgress, 2> tabs;
    for (std::uint64_t time = 1; time <= kCount; ++time)
        tabs.at(time % 2).MergePlace(std::to_string(time), {time, time == 100, 2});
    tabs[0].MergePlace("1", {kCount + 1, false, 7});  // The other tab has the oldest place in it.
    StudentProgress forward = tabs[0];
    forward.Merge(tabs[1]);
    StudentProgress backward = tabs[1];
    backward.Merge(tabs[0]);
    CHECK(forward.places == backward.places);
    CHECK(forward.places.size() == StudentProgress::kPlacesMax);
    CHECK(forward.PlaceIn("1").page == 7);
    CHECK(forward.PlaceIn("51").page == 0);
    CHECK(forward.PlaceIn("52").page == 2);
    CHECK(forward.CurrentLesson() == "100");
}

TEST_CASE("settings file: it is saved after a change, reloaded, and renamed if corrupt") {
    const TempDir folder;
    UiState ui;
    core::SettingsFile file(folder.At("raftarium/settings.json"));
    CHECK_FALSE(file.Load(ui));
    file.Flush(ui);
    CHECK_FALSE(std::filesystem::exists(folder.At("raftarium/settings.json")));

    ui = Unusual();
    CHECK(file.has_unsaved_changes(ui));
    file.Flush(ui);
    CHECK_FALSE(file.has_unsaved_changes(ui));

    UiState again;
    CHECK(core::SettingsFile(folder.At("raftarium/settings.json")).Load(again));
    CHECK(core::SettingsText(again) == core::SettingsText(ui));

    folder.Write("broken.json", "{\"theme\": \"da");
    UiState fresh;
    CHECK_FALSE(core::SettingsFile(folder.At("broken.json")).Load(fresh));
    CHECK(core::SettingsText(fresh) == core::SettingsText(UiState()));
    CHECK_FALSE(std::filesystem::exists(folder.At("broken.json")));
}

TEST_CASE("settings file: every damaged version is kept, also one that appears later") {
    const TempDir folder;
    core::SettingsFile file(folder.At("settings.json"));
    UiState ui;
    for (const char* const text : {"{first", "[2]"}) {
        folder.Write("settings.json", text);
        CHECK_FALSE(file.Load(ui));
        CHECK(raft::HasSubstring(file.TakeNotice().english(), "raftarium-damaged-settings-"));
        CHECK(file.TakeNotice().empty());
    }
    folder.Write("settings.json", "{third");
    file.Flush(Unusual());
    CHECK_FALSE(file.TakeNotice().empty());
    CHECK(ReadWholeFile(folder.At("raftarium-damaged-settings-1.json")).value() == "{first");
    CHECK(ReadWholeFile(folder.At("raftarium-damaged-settings-2.json")).value() == "[2]");
    CHECK(ReadWholeFile(folder.At("raftarium-damaged-settings-3.json")).value() == "{third");
}

TEST_CASE("settings file: a newer format is never overwritten, also one that appears later") {
    const TempDir folder;
    const std::string newer = R"({"format": 3, "theme": "dark", "progress": {"completed": ["a"]}})";
    for (const bool appears_later : {false, true}) {
        folder.Write("settings.json", appears_later ? core::SettingsText(UiState()) : newer);
        core::SettingsFile file(folder.At("settings.json"));
        UiState ui;
        REQUIRE(file.Load(ui));
        CHECK(raft::HasSubstring(file.TakeNotice().english(), "newer version") == !appears_later);
        folder.Write("settings.json", newer);
        CHECK_FALSE(file.FollowOtherWindows(ui));
        CHECK(ui.progress.completed_ids.empty());
        file.Flush(Unusual());
        CHECK(folder.Read("settings.json") == newer);
        CHECK(raft::HasSubstring(file.last_error().english(), "newer version"));
    }
}

TEST_CASE("settings file: of two windows, the later answer and each one's changes stay") {
    const TempDir folder;
    const std::string path = folder.At("settings.json");
    std::array<core::SettingsFile, 2> files{core::SettingsFile(path), core::SettingsFile(path)};
    std::array<UiState, 2> windows;
    for (std::size_t i = 0; i < 2; ++i) files.at(i).Load(windows.at(i));
    const auto select = [](UiState& ui, std::uint64_t mask) {
        ui.progress.exam.selections[7] = {ui.progress.Tick(), mask};
    };
    // The first window's clock runs ahead.
    for (const std::uint64_t mask : {2U, 4U, 8U}) select(windows[0], mask);
    windows[0].settings.link_base_url = "https://example.org/";
    windows[0].progress.MergePlace("a", {windows[0].progress.Tick(), true, 2});
    windows[0].progress.MergePlace("b", {windows[0].progress.Tick(), true, 5});
    files[0].Flush(windows[0]);
    CHECK_FALSE(files[0].FollowOtherWindows(windows[0]));
    CHECK(files[1].FollowOtherWindows(windows[1]));
    select(windows[1], 1);
    windows[1].settings.reduced_motion = true;
    windows[1].progress.MergePlace("b", {windows[1].progress.Tick(), true, 3});
    files[1].Flush(windows[1]);

    UiState restarted;
    REQUIRE(core::SettingsFile(path).Load(restarted));
    CHECK(restarted.progress.exam.selections[7].choice_mask == 1);
    CHECK(restarted.settings.link_base_url == "https://example.org/");
    CHECK(restarted.settings.reduced_motion);
    CHECK(restarted.progress.PlaceIn("a").page == 2);
    CHECK(restarted.progress.PlaceIn("b").page == 3);
}

}  // namespace app::settings_test
