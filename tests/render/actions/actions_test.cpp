// Tests the action table: keys and palette behave alike, no key is bound twice, and a
// disabled action gives a reason.
#include "render/actions/actions.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/script/script.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

namespace render::views::actions_test {

namespace {

using Intents = std::vector<Intent>;

// The visible effect of an action: its intents, and the UI state that it can change.
struct Effect {
    Intents intents{};
    std::vector<double> looks{};
    bool shows_handler = false;  // The Rules panel shows the handler that the action names.

    bool operator==(const Effect&) const = default;
};

// S1 leads, S3 or a message is selected, and heal, undo and reset are all enabled.
struct ActionFixture : HeadlessScreen {
    std::string handler{};  // The action's title, if it names a handler of the Rules panel.

    explicit ActionFixture(const ActionSpec* action = nullptr, Vec2 size = {1280, 720})
        : HeadlessScreen(size) {
        Play(
            "cluster 5\nset election-timeout 20s..30s\ntimeout S1\nrun until leader S1\n"
            "run 100ms\ncut S2 S5\nput x 1\nrun 1ms\n");
        app_state.script_path_or_id = "figure-8";
        app_state.has_web_address = true;
        app_state.undo_text = app_state.redo_text = _("A bookmark was set.");
        ui.settings.custom_server_positions = {{0.5F, 0.5F}};
        ui.settings.user_ui_scale = 1.25F;
        ui.can_swap_screens = true;
        ui.picture.selected_target = {raft::course::TargetKind::kServer, 2, 0};
        if (action != nullptr && action->title == _("Drop the selected message")) {
            ui.picture.selected_target = {raft::course::TargetKind::kMessage,
                                          history.cluster().network().InFlight().front()->id, 0};
        }
        for (const raft::explain::RuleHandler& each : raft::explain::RuleHandlers()) {
            if (action != nullptr && action->title == each.name) handler = each.name.english();
        }
        Frame();
        Frame();
    }

    Effect After(Intents intents) {
        for (const Intent& intent : Frame()) intents.push_back(intent);
        std::vector<double> looks{ui.settings.user_ui_scale,
                                  ui.pointer_zoom,
                                  static_cast<double>(place().screen),
                                  static_cast<double>(ui.settings.theme),
                                  static_cast<double>(ui.settings.language),
                                  static_cast<double>(ui.settings.stage_view),
                                  static_cast<double>(ui.settings.dock_view),

                                  static_cast<double>(ui.settings.custom_server_positions.size())};
        for (const bool on :
             {ui.settings.uses_classroom_names, ui.settings.reduced_motion, place().in_present_mode,
              ui.fullscreen, ui.show_state_machines, ui.show_disks, !ui.toast_text.empty(),
              ui.picture.menu_popup_opened, ui.picture.logs_show_progress, ui.is_screen_blank,
              ui.settings.uses_single_key_shortcuts}) {
            looks.push_back(on ? 1 : 0);
        }
        for (const Dialog dialog : ui.dialogs) looks.push_back(static_cast<double>(dialog));
        return {std::move(intents), std::move(looks), !handler.empty() && ShowsText(handler)};
    }

    Intents PressChord(const KeyChord& chord) {
        if (chord.character != 0) {
            const char text[] = {chord.character, '\0'};
            Intents all = Type(text);
            for (int i = 0; i < 4; ++i) {
                for (const Intent& intent : Frame()) all.push_back(intent);
            }
            return all;
        }
        ImGui::GetIO().AddKeyEvent(ImGuiMod_Alt, (chord.keys & ImGuiMod_Alt) != 0);
        Intents all = Press(static_cast<ImGuiKey>(chord.keys & ~ImGuiMod_Mask_),
                            (chord.keys & ImGuiMod_Shift) != 0, (chord.keys & ImGuiMod_Ctrl) != 0);
        ImGui::GetIO().AddKeyEvent(ImGuiMod_Alt, false);
        Frame();
        return all;
    }
};

Intents Command(const char* line) {
    return {std::get<raft::sim::Command>(*raft::sim::ParseLine(line))};
}

// Returns true if the action is among the first four palette results for its title.
bool IsFoundByPalette(const ActionSpec& row, const Effect& effect) {
    for (int position = 0; position < 4; ++position) {
        ActionFixture fixture(&row);
        fixture.Press(ImGuiKey_K, false, true);
        fixture.Type(row.title.english());
        for (int i = 0; i < position; ++i) fixture.Press(ImGuiKey_DownArrow);
        if (fixture.After(fixture.Press(ImGuiKey_Enter)) == effect) return true;
    }
    return false;
}

Effect ByKey(const ActionSpec& row, const KeyChord& chord) {
    ActionFixture fixture(&row);
    return fixture.After(fixture.PressChord(chord));
}

bool IsOnAtFirst(const ActionSpec& row) {
    bool is_on = false;
    ActionFixture(&row).Draw([&](const View& view) { is_on = IsOn(view, row); });
    return is_on;
}

// Runs the action without any input device.
Effect Directly(const ActionSpec& row) {
    ActionFixture fixture(&row);
    return fixture.After(fixture.Run(row.title.english()));
}

}  // namespace

TEST_CASE("actions: no two share a key or a title") {
    // Digits alone select servers.
    std::set<std::pair<int, char>> chords;
    for (int digit = 1; digit <= 9; ++digit) chords.insert({ImGuiKey_0 + digit, '\0'});
    std::set<std::string> titles;
    for (const ActionSpec& row : Actions()) {
        CAPTURE(std::string(row.title.english()));
        for (const KeyChord& chord : row.chords) {
            CHECK(chords.insert({chord.keys, chord.character}).second);
        }
        CHECK(titles.insert(row.title.english()).second);
        CHECK(titles.insert(row.title.In(kChinese)).second);
    }
    // Few enough to remember. Ctrl+O is known from other programs.
    CHECK(std::ranges::count_if(Actions(), [](const auto& row) {
              return !row.chords.empty() && row.id != Action::kOpen;
          }) <= 35);
}

TEST_CASE("actions: the palette finds each action, and its keys do the same") {
    const Effect nothing = ActionFixture().After({});
    for (const ActionSpec& row : Actions()) {
        if (row.id == Action::kPalette) continue;
        CAPTURE(std::string(row.title.english()));
        const Effect effect = Directly(row);
        // Every action has an effect, unless its setting is already active.
        CHECK((IsOnAtFirst(row) || effect != nothing));
        CHECK(IsFoundByPalette(row, effect));
        for (const KeyChord& chord : row.chords) CHECK(ByKey(row, chord) == effect);
    }
}

TEST_CASE("actions: without single-key shortcuts, no character key has an effect or is named") {
    {
        ActionFixture fixture;
        fixture.ui.settings.uses_single_key_shortcuts = false;
        fixture.Frame();
        const Effect nothing = fixture.After({});
        const Target selection = fixture.ui.picture.selected_target;
        for (int key = ImGuiKey_0; key <= ImGuiKey_Z; ++key) {
            CAPTURE(std::string(ImGui::GetKeyName(static_cast<ImGuiKey>(key))));
            CHECK(fixture.After(fixture.PressChord(key)) == nothing);
            CHECK(fixture.ui.picture.selected_target == selection);
        }
        for (const KeyChord& chord : std::vector<KeyChord>{ImGuiMod_Shift | ImGuiKey_C,
                                                           ImGuiKey_Period, '+', '-', '/', '?'})
            CHECK(fixture.After(fixture.PressChord(chord)) == nothing);
    }
    ActionFixture fixture;
    fixture.ui.settings.uses_single_key_shortcuts = false;
    CHECK(ShortcutLabel(SpecOf(Action::kCrash), fixture.ui).empty());
    CHECK(ShortcutLabel(SpecOf(Action::kHelp), fixture.ui) == "F1");
    CHECK(fixture.Press(ImGuiKey_Space) == Intents{Play{}});
    CHECK(fixture.Press(ImGuiKey_Z, false, true) == Command("undo"));
}

TEST_CASE("actions: the main menu works by keyboard") {
    ActionFixture fixture;
    fixture.ui.Open(Dialog::kMainMenu);
    fixture.Frame();
    fixture.Frame();
    fixture.Press(ImGuiKey_UpArrow);
    CHECK(fixture.Press(ImGuiKey_Enter) == Intents{Quit{}});
    CHECK_FALSE(fixture.ui.IsOpen(Dialog::kMainMenu));
}

TEST_CASE("actions: a disabled action shows its reason until the next action") {
    ActionFixture fixture;
    fixture.ui.picture.selected_target = {};
    CHECK(fixture.Press(ImGuiKey_T).empty());
    CHECK(fixture.ShowsText("Select a server first"));
    CHECK(fixture.Press(ImGuiKey_1) == Intents{Select{{raft::course::TargetKind::kServer, 0, 0}}});
    CHECK_FALSE(fixture.ShowsText("Select a server first"));
    CHECK(fixture.Press(ImGuiKey_T).empty());
    CHECK(fixture.ShowsText("A leader has no election timer"));
    fixture.ui.settings.language = kChinese;
    fixture.app_state.undo_text = {};
    CHECK(fixture.Press(ImGuiKey_Z, false, true).empty());
    CHECK(fixture.ui.toast_text == "没有可撤销的操作。");
    CHECK(fixture.Press(ImGuiKey_Escape).empty());
    CHECK(fixture.ui.toast_text.empty());
}

TEST_CASE("actions: the selected server is crashed or restarted") {
    ActionFixture fixture;
    CHECK(fixture.Press(ImGuiKey_C) == Command("crash S3"));
    fixture.Play("crash S3\n");
    CHECK(fixture.Press(ImGuiKey_C) == Command("restart S3"));
}

TEST_CASE("actions: only global shortcuts work while a dialog is open") {
    for (const char* const title :
         {"Keyboard and mouse", "Settings", "Course", "Scenarios", "Menu", "History"}) {
        ActionFixture fixture;
        const auto is_open = [&] {
            return fixture.place().screen != Screen::kRun || !fixture.ui.dialogs.empty();
        };
        fixture.Run(title);
        fixture.Frame();
        fixture.Frame();
        CHECK(fixture.Press(ImGuiKey_C).empty());
        CHECK(fixture.Press(ImGuiKey_4).empty());
        CHECK(fixture.Press(ImGuiKey_R, false, true).empty());
        CHECK(fixture.Press(ImGuiKey_Q, false, true) == Intents{Quit{}});
        fixture.Press(ImGuiKey_Equal, false, true);
        CHECK(fixture.ui.settings.user_ui_scale > 1.3F);
        CHECK(is_open());
        CHECK(fixture.Press(ImGuiKey_Escape).empty());
        CHECK_FALSE(is_open());
    }
}

TEST_CASE("keys: none of them acts while a name is being typed") {
    ActionFixture fixture;
    fixture.Run("Add a bookmark");
    for (int i = 0; i < 5; ++i) fixture.Frame();
    REQUIRE(fixture.ui.IsOpen(Dialog::kBookmark));
    for (const ImGuiKey key : {ImGuiKey_Space, ImGuiKey_LeftArrow, ImGuiKey_Home, ImGuiKey_C}) {
        CHECK(fixture.Press(key).empty());
    }
    for (const ImGuiKey key : {ImGuiKey_Z, ImGuiKey_R})
        CHECK(fixture.Press(key, false, true).empty());
    CHECK(fixture.Type("[").empty());
    const std::string name = "[" + raft::explain::TimeText(fixture.history.cluster().now());
    CHECK(fixture.Press(ImGuiKey_Enter) ==
          Intents{raft::sim::Command{raft::sim::SetBookmark{name}}});
}

TEST_CASE("keys: a symbol shortcut works with any modifier that the layout needs") {
    ActionFixture fixture;
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Alt, true);
    CHECK(fixture.Type("+") == Intents{SetSpeed{{2}}});
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Alt, false);
    CHECK(fixture.Type("-") == Intents{SetSpeed{{0.5}}});
}

TEST_CASE("keys: escape closes one thing at a time, from the top, but never the full screen") {
    ActionFixture fixture;
    fixture.ui.pointer_zoom = 2;
    fixture.place().in_present_mode = true;
    fixture.ui.fullscreen = true;
    fixture.ui.Open(Dialog::kBranches);
    fixture.Frame();
    CHECK(fixture.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(fixture.ui.IsOpen(Dialog::kBranches));
    fixture.Press(ImGuiKey_Escape);
    CHECK(fixture.ui.pointer_zoom == 1);
    CHECK(fixture.place().in_present_mode);
    fixture.Press(ImGuiKey_Escape);
    fixture.Press(ImGuiKey_Escape);
    CHECK_FALSE(fixture.place().in_present_mode);
    CHECK(fixture.Press(ImGuiKey_Escape) == Intents{Select{}});
    CHECK(fixture.ui.fullscreen);
    fixture.Press(ImGuiKey_Escape);
    CHECK(fixture.ui.fullscreen);
}

TEST_CASE("keys: the shortcut help fits the smallest window, and its close button works") {
    ActionFixture fixture(nullptr, kMinWindowSize);
    fixture.Press(ImGuiKey_F1);
    const Rect dialog = WindowRect("###help-sheet");
    CHECK(dialog.width() > 400);
    CHECK(dialog.min.x >= 0);
    CHECK(dialog.min.y >= 0);
    CHECK(dialog.max.x <= kMinWindowSize.x);
    CHECK(dialog.max.y <= kMinWindowSize.y);
    ClickItem(fixture, dialog, {"###sheet-cross"});
    CHECK_FALSE(fixture.ui.IsOpen(Dialog::kHelp));
}

TEST_CASE("settings: they are chosen by arrows and Enter, and by the pointer") {
    ActionFixture fixture;
    fixture.ui.Open(Dialog::kSettings);
    fixture.Frame();
    fixture.Frame();
    for (int i = 0; i < 2; ++i) fixture.Press(ImGuiKey_DownArrow);
    fixture.Press(ImGuiKey_Enter);
    CHECK(fixture.ui.settings.language == kChinese);
    for (int i = 0; i < 4; ++i) fixture.Press(ImGuiKey_DownArrow);
    fixture.Press(ImGuiKey_Space);
    CHECK(fixture.ui.settings.theme == ThemeKind::kDark);
    const Rect dialog = WindowRect("###settings");
    CHECK(dialog.max.y <= 720);
    ClickItem(fixture, dialog, {"###Projector"});
    CHECK(fixture.ui.settings.theme == ThemeKind::kProjector);
}

}  // namespace render::views::actions_test
