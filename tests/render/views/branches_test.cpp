// Tests the branch tree: every position is correctly labeled and reachable with one click.
#include "render/views/views.h"

#include <doctest/doctest.h>

#include <string>

#include "raft/sim/script/history_commands.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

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

Rect Bar(const HeadlessScreen& screen) {
    const Rect panel = screen.Layout().timeline;
    return {panel.min, {panel.max.x, panel.min.y + 26}};
}

// Returns the time in milliseconds that a click at this fraction of the timeline's axis seeks to.
double MomentAt(HeadlessScreen& screen, float share) {
    const Rect bar = Bar(screen);
    for (const Intent& intent : screen.Click({60.5F + share * 1206, bar.max.y + 8})) {
        if (const auto* to = intent.As<GoToTime>()) {
            return static_cast<double>(to->at_us) / 1'000;
        }
    }
    return -1;
}

}  // namespace

// ---- The bar ----

TEST_CASE("branches: the bar fits into any window, with any name, in either language") {
    for (const float width : {1024.0F, 1280.0F, 1920.0F}) {
        for (const char* name : {"main", "what would have happened without the second crash"}) {
            HeadlessScreen screen({width, 768});
            screen.ui.timeline_open = true;
            screen.ui.language = width > 1100 ? kChinese : raft::Language::kEnglish;
            screen.Play("run 300ms\nrename \"" + std::string(name) + "\"\nback\n");
            screen.Frame();
            float last = 0;
            for (const char* id :
                 {"###branch", "###past", "###redo", "###bookmark", "###export", "###fit",
                  "###follow", "###zoom-out", "###zoom-in", "###timeline-close"}) {
                CAPTURE(std::string(id));
                const auto at = FindItem(screen, Bar(screen), {id});
                REQUIRE(at);
                CHECK(at->x > last);
                last = at->x;
            }
        }
    }
}

TEST_CASE("branches: the bar shows a warning only in the past") {
    HeadlessScreen screen;
    screen.ui.timeline_open = true;
    screen.Play("run 300ms\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("In the past"));
    screen.Play("back 3\n");
    screen.Frame();
    CHECK(screen.ShowsText("In the past"));
}

TEST_CASE("branches: redo is enabled only when it is possible, and undo is not repeated") {
    HeadlessScreen screen;
    screen.ui.timeline_open = true;
    screen.app_state.undo_command = "crash S3";
    screen.Frame();
    CHECK(ClickItem(screen, Bar(screen), {"###redo"}).empty());
    screen.app_state.redo_command = "crash S3";
    CHECK(ClickItem(screen, Bar(screen), {"###redo"}) == Does(raft::sim::Redo{}));
    const ImVec2 pointer = ImGui::GetMousePos();
    screen.MoveTo({pointer.x + 1, pointer.y});
    for (int i = 0; i < 30; ++i) screen.Frame();
    CHECK(screen.ShowsText("Redo: crash S3 (Ctrl Y)"));
    CHECK_FALSE(FindItem(screen, Bar(screen), {"###undo"}));
    screen.app_state.default_save_path = [](const std::string&) {
        return std::string("/tmp/a.raft");
    };
    CHECK(ClickItem(screen, Bar(screen), {"###export"}).empty());
    CHECK(screen.ui.IsOpen(Dialog::kSave));
}

TEST_CASE("branches: the fit, zoom, follow and close buttons") {
    HeadlessScreen screen;
    screen.ui.timeline_open = true;
    screen.Play("run 1s\n");
    screen.Frame();
    ClickItem(screen, Bar(screen), {"###fit"});
    CHECK(MomentAt(screen, 0.5F) == doctest::Approx(1'050 / 2.0).epsilon(0.01));
    ClickItem(screen, Bar(screen), {"###zoom-in"});
    // The present stays where it was.
    const double before = 1'000 - 1'000 / 1.6;
    CHECK(MomentAt(screen, 0) == doctest::Approx(before).epsilon(0.01));
    CHECK(MomentAt(screen, 0.5F) == doctest::Approx(before + 1'050 / 3.2).epsilon(0.01));
    ClickItem(screen, Bar(screen), {"###zoom-out"});
    CHECK(MomentAt(screen, 0.5F) == doctest::Approx(1'050 / 2.0).epsilon(0.01));
    ClickItem(screen, Bar(screen), {"###follow"});
    screen.Play("run 1s\n");
    screen.Frame();
    CHECK(MomentAt(screen, 0) == doctest::Approx(2'000 - 0.8 * 1'050).epsilon(0.01));
    ClickItem(screen, Bar(screen), {"###timeline-close"});
    CHECK_FALSE(screen.ui.timeline_open);
}

// ---- A bookmark's name ----

TEST_CASE("branches: the bookmark button asks for a name, and suggests the current time") {
    HeadlessScreen screen;
    screen.ui.timeline_open = true;
    screen.Play("run 300ms\n");
    screen.Frame();
    ClickItem(screen, Bar(screen), {"###bookmark"});
    CHECK(screen.Press(ImGuiKey_Enter) == Does(raft::sim::SetBookmark{"300.0 ms"}));
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBookmark));
    ClickItem(screen, Bar(screen), {"###bookmark"});
    screen.Type("the \"split\" vote");
    CHECK(ClickItem(screen, WindowRect("###line-sheet"), {"###save"}) ==
          Does(raft::sim::SetBookmark{"the \"split\" vote"}));
}

TEST_CASE("branches: a bookmark needs a name; Escape or a click outside cancels") {
    HeadlessScreen screen;
    screen.Frame();
    screen.Draw(OpenBookmarkDialog);
    for (int i = 0; i < 5; ++i) screen.Frame();
    screen.Frame();
    screen.Type("   ");
    CHECK(screen.Press(ImGuiKey_Enter).empty());
    CHECK(screen.ui.IsOpen(Dialog::kBookmark));
    screen.Frame();
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBookmark));
    screen.Draw(OpenBookmarkDialog);
    for (int i = 0; i < 5; ++i) screen.Frame();
    screen.Click({640, 30});
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kBookmark));
}

// ---- The menu ----

TEST_CASE("branches: the menu opens above its button, which also closes it") {
    HeadlessScreen screen;
    screen.ui.timeline_open = true;
    screen.Frame();
    ClickItem(screen, Bar(screen), {"###branch"});
    const Rect menu = WindowRect("###branch-sheet");
    CHECK(menu.height() > 100);
    CHECK(menu.max.y <= Bar(screen).min.y + 4);
    ClickItem(screen, Bar(screen), {"###branch"});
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

TEST_CASE("branches: the menu stays inside the window, with a hundred of them and any timeline") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{1024, 768}}) {
        HeadlessScreen screen(size);
        screen.Play("run 10ms\n");
        for (int i = 0; i < 100; ++i) {
            screen.Play("branch \"branch " + std::to_string(i) + "\"\nrun 1ms\n");
        }
        // Without a timeline, with one, and with one dragged up as far as it goes.
        for (const float timeline : {0.0F, 150.0F, 2000.0F}) {
            screen.ui.timeline_open = timeline > 0;
            screen.ui.timeline_height = timeline;
            OpenMenu(screen);
            const Rect menu = WindowRect("###branch-sheet");
            CHECK(menu.min.x >= 0);
            CHECK(menu.min.y >= 0);
            CHECK(menu.max.x <= size.x);
            CHECK(menu.max.y <= size.y);
        }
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
    const Rect dialog = WindowRect("###damaged-sheet");
    CHECK(ClickItem(screen, dialog, {"###open-good"}) == Intents{ResolveDamagedFile{true}});
    CHECK(ClickItem(screen, dialog, {"###leave-it"}) == Intents{ResolveDamagedFile{false}});
    CHECK(screen.Click(screen.Layout().playback_bar.center()).empty());
    CHECK(screen.Press(ImGuiKey_Space).empty());
    CHECK(screen.Press(ImGuiKey_Escape) == Intents{ResolveDamagedFile{false}});
    good = {};
    screen.Frame();
    CHECK_FALSE(FindItem(screen, WindowRect("###damaged-sheet"), {"###open-good"}));
}

}  // namespace render::views::branches_test
