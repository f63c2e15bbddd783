// Tests the action table: keys, palette and menus behave alike, no key is bound twice, and a
// disabled action gives a reason.
#include "render/views/actions.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/script.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

namespace render::actions_test {

namespace {

using Intents = std::vector<Intent>;

// What a person would see of it: the intents, and the looks that actions can change.
struct Effect {
    Intents intents{};
    std::vector<double> looks{};

    bool operator==(const Effect&) const = default;
};

// S1 leads, S3 or a message is selected, and there is something to heal, to undo and to forget.
struct ActionFixture : HeadlessScreen {
    explicit ActionFixture(const ActionSpec* action = nullptr, Vec2 size = {1280, 720})
        : HeadlessScreen(size) {
        Play(
            "cluster 5\nset election-timeout 20s..30s\ntimeout S1\nrun until leader S1\n"
            "run 100ms\ncut S2 S5\nput x 1 no-session\nrun 1ms\n");
        app_state.undo = app_state.redo = "cut S2 S5";
        ui.places = {{0.5F, 0.5F}};
        ui.hints_seen = {"play"};
        ui.size_factor = 1.25F;
        ui.selected = {TargetKind::kServer, 2, 0};
        if (action != nullptr && action->title == _("Drop the selected message")) {
            ui.selected = {TargetKind::kMessage, history.cluster().network().InFlight().front()->id,
                           0};
        }
        Frame();
        Frame();
    }

    Effect After(Intents intents) {
        for (const Intent& intent : Frame()) intents.push_back(intent);
        std::vector<double> looks{ui.size_factor,
                                  ui.zoom,
                                  static_cast<double>(ui.theme),
                                  static_cast<double>(ui.language),
                                  static_cast<double>(ui.stage_view),
                                  static_cast<double>(ui.dock_view),
                                  static_cast<double>(ui.arrangement),
                                  static_cast<double>(ui.places.size()),
                                  static_cast<double>(ui.hints_seen.size())};
        for (const bool on :
             {ui.class_names,         ui.reduced_motion, ui.auto_advance,   ui.story_open,
              ui.dock_open,           ui.inspector_open, ui.timeline_open,  ui.legend_open,
              ui.caption_open,        ui.trail_open,     ui.hints_off,      ui.alone,
              ui.fullscreen,          ui.start_open,     ui.palette_open,   ui.settings_open,
              ui.editing.has_value(), ui.help_open,      ui.scenarios_open, ui.branches_open,
              ui.bookmark_open,       ui.save_open,      ui.figure_open,    ui.command_open,
              !ui.told.empty(),       ui.what_if_open,   ui.search_open,    ui.risk_open,
              ui.experiment_open}) {
            looks.push_back(on ? 1 : 0);
        }
        return {std::move(intents), std::move(looks)};
    }

    Intents PressChord(const KeyChord& chord) {
        if (chord.sign != 0) {
            const char text[] = {chord.sign, '\0'};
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

// The action is one of the first rows that its title finds.
bool IsFoundByPalette(const ActionSpec& row, const Effect& effect) {
    for (int position = 0; position < 4; ++position) {
        ActionFixture desk(&row);
        desk.Press(ImGuiKey_K, false, true);
        desk.Type(row.title.english());
        for (int i = 0; i < position; ++i) desk.Press(ImGuiKey_DownArrow);
        if (desk.After(desk.Press(ImGuiKey_Enter)) == effect) return true;
    }
    return false;
}

Effect ByKey(const ActionSpec& row, const KeyChord& chord) {
    ActionFixture desk(&row);
    return desk.After(chord.keys == 0 && chord.sign == 0 ? Intents{} : desk.PressChord(chord));
}

bool IsOnAtFirst(const ActionSpec& row) {
    return IsOn(ActionFixture(&row).ui, row);
}

Effect ByMenu(const ActionSpec& row) {
    ActionFixture desk(&row);
    desk.Press(ImGuiKey_F10);
    for (int i = 0; i < static_cast<int>(row.chapter); ++i) desk.Press(ImGuiKey_RightArrow);
    for (const ActionSpec* one = &row - 1; one >= Actions().data() && one->chapter == row.chapter;
         --one) {
        desk.Press(ImGuiKey_DownArrow);
    }
    Effect effect = desk.After(desk.Press(ImGuiKey_Enter));
    CHECK_FALSE(desk.ui.actions_open);
    return effect;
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
            CHECK(chords.insert({chord.keys, chord.sign}).second);
        }
        CHECK(titles.insert(row.title.english()).second);
        CHECK(titles.insert(row.title.In(kChinese)).second);
        CHECK_FALSE(ShortcutLabel(row, kChinese).empty());
    }
}

TEST_CASE("actions: key, palette and menu do the same") {
    for (const ActionSpec& row : Actions()) {
        // They are the palette and the menu.
        if (row.name == Action::kPalette || row.name == Action::kMenu) continue;
        CAPTURE(std::string(row.title.english()));
        const Effect effect = ByKey(row, row.chords.front());
        // None of them is without effect, unless what it wants is the case already.
        CHECK((IsOnAtFirst(row) || effect != ByKey(row, ImGuiKey_None)));
        CHECK(IsFoundByPalette(row, effect));
        CHECK(ByMenu(row) == effect);
        for (const KeyChord& chord : row.chords) CHECK(ByKey(row, chord) == effect);
    }
}

TEST_CASE("actions: a click in the menu does a row, and the menu fits every screen") {
    for (const Vec2 size : {Vec2{1024, 768}, Vec2{1280, 720}}) {
        ActionFixture desk(nullptr, size);
        desk.Press(ImGuiKey_F10);
        const Rect dialog = WindowRect("###actions");
        CHECK(dialog.min.x >= 0);
        CHECK(dialog.max.x <= size.x);
        CHECK(dialog.max.y <= size.y);
        desk.Press(ImGuiKey_RightArrow);
        CHECK(ClickItem(desk, dialog, {"Isolate the server", "###action"}) ==
              Command("isolate S3"));
        CHECK_FALSE(desk.ui.actions_open);
    }
}

TEST_CASE("actions: what cannot be done says why, until something else is done") {
    ActionFixture desk;
    desk.ui.selected = {};
    CHECK(desk.Press(ImGuiKey_C).empty());
    CHECK(desk.ShowsText("Select a server first"));
    CHECK(desk.Press(ImGuiKey_1) == Intents{Select{{TargetKind::kServer, 0, 0}}});
    CHECK_FALSE(desk.ShowsText("Select a server first"));
    CHECK(desk.Press(ImGuiKey_T).empty());
    CHECK(desk.ShowsText("It leads already."));
    desk.ui.language = kChinese;
    desk.app_state.undo.clear();
    CHECK(desk.Press(ImGuiKey_Z, false, true).empty());
    CHECK(desk.ui.told == "没有可撤销的操作");
    CHECK(desk.Press(ImGuiKey_Escape).empty());
    CHECK(desk.ui.told.empty());
}

TEST_CASE("actions: the selected server is crashed or restarted, paused or resumed") {
    ActionFixture desk;
    CHECK(desk.Press(ImGuiKey_C) == Command("crash S3"));
    CHECK(desk.Press(ImGuiKey_W) == Command("pause S3"));
    desk.Play("crash S3\npause S4\n");
    CHECK(desk.Press(ImGuiKey_C) == Command("restart S3"));
    CHECK(desk.Press(ImGuiKey_W).empty());
    desk.ui.selected.first = 3;
    CHECK(desk.Press(ImGuiKey_W) == Command("resume S4"));
}

TEST_CASE("actions: a proposal goes to the selected server if it leads, else to whoever leads") {
    ActionFixture desk;
    CHECK(desk.Press(ImGuiKey_P) == Command("put x 2"));
    desk.ui.selected.first = 0;
    CHECK(desk.Press(ImGuiKey_P) == Command("put x 2 to S1"));
}

TEST_CASE("actions: nothing acts through a sheet but what is for everywhere") {
    bool UiState::*const sheets[] = {&UiState::help_open,    &UiState::settings_open,
                                     &UiState::start_open,   &UiState::scenarios_open,
                                     &UiState::actions_open, &UiState::branches_open};
    for (bool UiState::*dialog : sheets) {
        ActionFixture desk;
        desk.ui.*dialog = true;
        desk.Frame();
        desk.Frame();
        CHECK(desk.Press(ImGuiKey_C).empty());
        CHECK(desk.Press(ImGuiKey_4).empty());
        CHECK(desk.Press(ImGuiKey_R, false, true).empty());
        CHECK(desk.Press(ImGuiKey_Q, false, true) == Intents{Quit{}});
        desk.Press(ImGuiKey_Equal, false, true);
        CHECK(desk.ui.size_factor > 1.3F);
        CHECK(desk.ui.*dialog);
        CHECK(desk.Press(ImGuiKey_Escape).empty());
        CHECK_FALSE(desk.ui.*dialog);
    }
}

TEST_CASE("keys: none of them acts while a name is being typed") {
    ActionFixture desk;
    // A keyboard sends the letter with the key; it does not end up in the name.
    ImGui::GetIO().AddKeyEvent(ImGuiKey_B, true);
    ImGui::GetIO().AddInputCharacter('b');
    ImGui::GetIO().AddKeyEvent(ImGuiKey_B, false);
    for (int i = 0; i < 5; ++i) desk.Frame();
    REQUIRE(desk.ui.bookmark_open);
    for (const ImGuiKey key : {ImGuiKey_Space, ImGuiKey_LeftArrow, ImGuiKey_Home, ImGuiKey_C}) {
        CHECK(desk.Press(key).empty());
    }
    for (const ImGuiKey key : {ImGuiKey_Z, ImGuiKey_R}) CHECK(desk.Press(key, false, true).empty());
    CHECK(desk.Type("[").empty());
    const std::string name = "[" + TimeText(desk.history.cluster().now());
    CHECK(desk.Press(ImGuiKey_Enter) == Intents{raft::sim::Command{raft::sim::SetBookmark{name}}});
}

TEST_CASE("keys: a sign is typed with whatever the keyboard needs for it") {
    ActionFixture desk;
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Alt, true);
    CHECK(desk.Type("[") == Command("back role"));
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Alt, false);
    CHECK(desk.Type("+") == Intents{SetSpeed{0.1}});
    CHECK(desk.Type("-") == Intents{SetSpeed{0.02}});
}

TEST_CASE("keys: escape closes one thing at a time, from the top, but never the full screen") {
    ActionFixture desk;
    desk.ui.zoom = 2;
    desk.ui.caption_open = true;
    desk.ui.fullscreen = true;
    desk.Press(ImGuiKey_M);
    CHECK(desk.ui.branches_open);
    CHECK(desk.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(desk.ui.branches_open);
    desk.Press(ImGuiKey_Escape);
    CHECK(desk.ui.zoom == 1);
    CHECK(desk.ui.caption_open);
    desk.Press(ImGuiKey_Escape);
    CHECK_FALSE(desk.ui.caption_open);
    CHECK(desk.Press(ImGuiKey_Escape) == Intents{Select{}});
    CHECK(desk.ui.fullscreen);
    desk.Press(ImGuiKey_Escape);
    CHECK(desk.ui.fullscreen);
}

TEST_CASE("keys: the sheet of keys fits into the smallest window, and its cross closes it") {
    ActionFixture desk(nullptr, kMinWindowSize);
    desk.Press(ImGuiKey_F1);
    const Rect dialog = WindowRect("###help-sheet");
    CHECK(dialog.width() > 400);
    CHECK(dialog.min.x >= 0);
    CHECK(dialog.min.y >= 0);
    CHECK(dialog.max.x <= kMinWindowSize.x);
    CHECK(dialog.max.y <= kMinWindowSize.y);
    ClickItem(desk, dialog, {"###sheet-cross"});
    CHECK_FALSE(desk.ui.help_open);
}

TEST_CASE("settings: they are chosen by arrows and Enter, and by the pointer") {
    ActionFixture desk;
    desk.Press(ImGuiKey_Comma, false, true);
    REQUIRE(desk.ui.settings_open);
    desk.Press(ImGuiKey_RightArrow);
    desk.Press(ImGuiKey_Enter);
    CHECK(desk.ui.language == kChinese);
    desk.Press(ImGuiKey_DownArrow);
    desk.Press(ImGuiKey_DownArrow);
    desk.Press(ImGuiKey_Enter);
    CHECK(desk.ui.theme == ThemeKind::kDark);
    // The third row's last choice.
    const Rect dialog = WindowRect("###settings");
    CHECK(dialog.max.y <= 720);
    ClickItem(desk, dialog, {"setting 34", "###choice"});
    CHECK(desk.ui.theme == ThemeKind::kProjector);
}

}  // namespace render::actions_test
