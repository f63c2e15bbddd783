// Tests the branch tree: every position is correctly labeled and reachable with one click.

#include <doctest/doctest.h>

#include <string>

#include "raft/sim/commands/history_commands.h"
#include "render/dialogs/dialogs.h"
#include "tests/render/find_item.h"

namespace render::views::branches_test {

namespace {

using raft::sim::Command;
using Intents = std::vector<Intent>;

// On main S1 crashes at 300 ms; what-if leaves before it, and from what-if "a second try".
constexpr const char* kBranched =
    "cluster 5\nrun 300ms\nbookmark \"before\"\ncrash S1\nrun 600ms\nbookmark \"after\"\n"
    "goto \"before\"\nbranch what-if\npause S2\nrun 200ms\nbranch \"a \\\"second\\\" try\"\n"
    "run 100ms\nswitch what-if\n";

Intents Does(const Command& command) {
    return {command};
}

void OpenMenu(HeadlessScreen& screen) {
    screen.ui.Open(Dialog::kBranches);
    screen.Frame();
    screen.Frame();
}

Intents ClickInMenu(HeadlessScreen& screen, std::initializer_list<const char*> id) {
    OpenMenu(screen);
    return ClickItem(screen, WindowRect("###branch-sheet"), id);
}

void ClickBranchesButton(HeadlessScreen& screen) {
    ClickItem(screen, screen.Layout().playback_bar, {"###branches"});
    screen.Frame();
}

// Opens the list with its button in the playback bar, and clicks one of its items.
Intents ClickWithMouseOnly(HeadlessScreen& screen, std::initializer_list<const char*> id) {
    ClickBranchesButton(screen);
    Intents intents = ClickItem(screen, WindowRect("###branch-sheet"), id);
    screen.Frame();  // A prompt that has opened takes the keyboard in the next frame.
    return intents;
}

}  // namespace

TEST_CASE("branches: the mouse alone reaches branches and bookmarks, also on a phone") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        HeadlessScreen screen(size);
        screen.Play(kBranched);
        screen.Frame();
        CHECK(ClickWithMouseOnly(screen, {"branches", "main", "###switch"}) ==
              Does(raft::sim::SwitchBranch{"main"}));
        CHECK(ClickWithMouseOnly(screen, {"bookmarks", "after", "###goto"}) ==
              Does(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kBookmark, .bookmark = "after"}));
        ClickWithMouseOnly(screen, {"###add-bookmark"});
        CHECK(ClickItem(screen, WindowRect("###line-sheet"), {"###save"}) ==
              Does(raft::sim::SetBookmark{"500.0 ms"}));
    }
}

TEST_CASE("branches: the main menu offers Redo only when it is possible") {
    HeadlessScreen screen;
    screen.ui.Open(Dialog::kMainMenu);
    screen.Frame();
    screen.Frame();
    CHECK_FALSE(FindItem(screen, WindowRect("###actions"), {"Redo"}));
    screen.app_state.redo_text = raft::LocalizedText("crash S3");
    screen.Frame();
    CHECK(ClickItem(screen, WindowRect("###actions"), {"Redo"}) == Does(raft::sim::Redo{}));
}

// ---- A bookmark's name ----

TEST_CASE("branches: the bookmark button asks for a name, and suggests the current time") {
    HeadlessScreen screen;
    screen.Play("run 300ms\n");
    screen.Frame();
    ClickWithMouseOnly(screen, {"###add-bookmark"});
    CHECK(screen.Press(ImGuiKey_Enter) == Does(raft::sim::SetBookmark{"300.0 ms"}));
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBookmark));
    CHECK(screen.ui.top_dialog() == Dialog::kBranches);
    screen.Press(ImGuiKey_Escape);
    ClickWithMouseOnly(screen, {"###add-bookmark"});
    screen.Type("the \"split\" vote");
    CHECK(ClickItem(screen, WindowRect("###line-sheet"), {"###save"}) ==
          Does(raft::sim::SetBookmark{"the \"split\" vote"}));
}

TEST_CASE("branches: a name that is too long is refused, and not shortened") {
    HeadlessScreen screen;
    screen.Frame();
    ClickWithMouseOnly(screen, {"###add-bookmark"});
    for (int i = 0; i < 2; ++i) screen.Frame();
    screen.Type(std::string(61, 'a').c_str());
    CHECK(screen.Press(ImGuiKey_Enter).empty());
    CHECK(screen.ShowsText("at most 60 characters"));
    screen.Press(ImGuiKey_Backspace);  // The name is still there, and not selected.
    CHECK(screen.Press(ImGuiKey_Enter) == Does(raft::sim::SetBookmark{std::string(60, 'a')}));
}

TEST_CASE("branches: a bookmark needs a name; Escape or a click outside cancels") {
    HeadlessScreen screen;
    screen.Frame();
    screen.ui.Open(Dialog::kBookmark);
    for (int i = 0; i < 5; ++i) screen.Frame();
    screen.Frame();
    screen.Type("   ");
    CHECK(screen.Press(ImGuiKey_Enter).empty());
    CHECK(screen.ui.IsOpen(Dialog::kBookmark));
    screen.Frame();
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBookmark));
    screen.ui.Open(Dialog::kBookmark);
    for (int i = 0; i < 5; ++i) screen.Frame();
    screen.Click({640, 30});
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBookmark));
}

// ---- The menu ----

TEST_CASE("branches: the menu opens above its button, which also closes it") {
    HeadlessScreen screen;
    screen.Frame();
    ClickBranchesButton(screen);
    const Rect menu = WindowRect("###branch-sheet");
    CHECK(menu.height() > 100);
    CHECK(menu.max.y <= screen.Layout().playback_bar.min.y);
    ClickBranchesButton(screen);
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBranches));
    OpenMenu(screen);
    screen.Click({screen.Layout().main_view.max.x - 20, screen.Layout().main_view.min.y + 40});
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBranches));
}

TEST_CASE("branches: the menu shows each fork, and a click switches to the branch") {
    HeadlessScreen screen;
    screen.Play(kBranched);
    OpenMenu(screen);
    CHECK(screen.ShowsText("first branch · 900 ms long"));
    CHECK(screen.ShowsText("forks from main at 300.0 ms · 200 ms long"));
    CHECK(screen.ShowsText("forks from what-if at"));
    CHECK(ClickInMenu(screen, {"branches", "a \"second\" try", "###switch"}) ==
          Does(raft::sim::SwitchBranch{"a \"second\" try"}));
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBranches));
    CHECK(ClickInMenu(screen, {"branches", "what-if", "###switch"}).empty());
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBranches));
}

TEST_CASE("branches: only a leaf branch other than the current one can be pruned") {
    HeadlessScreen screen;
    screen.Play(kBranched);
    CHECK(ClickInMenu(screen, {"branches", "a \"second\" try", "###prune"}) ==
          Does(raft::sim::PruneBranch{"a \"second\" try"}));
    CHECK(screen.ui.IsOpen(Dialog::kBranches));
    CHECK(ClickInMenu(screen, {"branches", "what-if", "###prune"}).empty());
    screen.Play("switch main\n");
    CHECK(ClickInMenu(screen, {"branches", "what-if", "###prune"}).empty());
    CHECK(ClickInMenu(screen, {"branches", "main", "###prune"}).empty());
}

TEST_CASE("branches: the current branch is renamed in place") {
    HeadlessScreen screen;
    screen.Play(kBranched);
    CHECK(ClickInMenu(screen, {"branches", "what-if", "###rename"}).empty());
    screen.Frame();
    screen.Type("x");
    // Escape first cancels the rename, then closes the menu.
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    CHECK(screen.ui.IsOpen(Dialog::kBranches));
    CHECK(ClickInMenu(screen, {"branches", "what-if", "###rename"}).empty());
    screen.Frame();
    screen.Type("the lecture");
    CHECK(screen.Press(ImGuiKey_Enter) == Does(raft::sim::RenameBranch{"the lecture"}));
    CHECK(screen.ui.IsOpen(Dialog::kBranches));
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBranches));
}

TEST_CASE("branches: a name longer than the field is cut between two characters") {
    HeadlessScreen screen;
    screen.Play("rename \"" + std::string(59, 'a') + "ä\"\n");
    ClickInMenu(screen, {"branches", std::string(59, 'a').append("ä").c_str(), "###rename"});
    screen.Frame();
    CHECK(screen.Press(ImGuiKey_Enter) == Does(raft::sim::RenameBranch{std::string(59, 'a')}));
}

TEST_CASE("branches: a click goes to a bookmark; those of the current path are listed first") {
    HeadlessScreen screen;
    screen.Play(kBranched);
    OpenMenu(screen);
    const Rect menu = WindowRect("###branch-sheet");
    const auto here = FindItem(screen, menu, {"bookmarks", "before", "###goto"});
    const auto elsewhere = FindItem(screen, menu, {"bookmarks", "after", "###goto"});
    REQUIRE(here);
    REQUIRE(elsewhere);
    CHECK(here->y < elsewhere->y);
    CHECK(ClickInMenu(screen, {"bookmarks", "after", "###unmark"}) ==
          Does(raft::sim::RemoveBookmark{"after"}));
    CHECK(screen.ui.IsOpen(Dialog::kBranches));
    CHECK(ClickInMenu(screen, {"bookmarks", "after", "###goto"}) ==
          Does(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kBookmark, .bookmark = "after"}));
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBranches));
}

TEST_CASE("branches: the menu stays inside the window, with a hundred of them") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{1024, 768}}) {
        HeadlessScreen screen(size);
        screen.Play("run 10ms\n");
        for (int i = 0; i < 100; ++i) {
            screen.Play("branch \"branch " + std::to_string(i) + "\"\nrun 1ms\n");
        }
        OpenMenu(screen);
        const Rect menu = WindowRect("###branch-sheet");
        CHECK(menu.min.x >= 0);
        CHECK(menu.min.y >= 0);
        CHECK(menu.max.x <= size.x);
        CHECK(menu.max.y <= size.y);
    }
}

// ---- The dialog for a damaged file ----

TEST_CASE("branches: the dialog for a damaged file is modal") {
    HeadlessScreen screen;
    const raft::LocalizedText damage("demo.raft, line 38: no server S9");
    raft::LocalizedText good("The 37 lines before it are good.");
    screen.app_state.damaged_file_error = &damage;
    screen.app_state.readable_part_description = &good;
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("no server S9"));
    const Rect dialog = WindowRect("###question-sheet");
    CHECK(ClickItem(screen, dialog, {"###open-good"}) == Intents{ResolveDamagedFile{true}});
    CHECK(ClickItem(screen, dialog, {"###cancel"}) == Intents{ResolveDamagedFile{false}});
    CHECK(screen.Click(screen.Layout().playback_bar.center()).empty());
    CHECK(screen.Press(ImGuiKey_Space).empty());
    CHECK(screen.Press(ImGuiKey_Escape) == Intents{ResolveDamagedFile{false}});
    good = {};
    screen.Frame();
    CHECK_FALSE(FindItem(screen, WindowRect("###question-sheet"), {"###open-good"}));
}

}  // namespace render::views::branches_test
