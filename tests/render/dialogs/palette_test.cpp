// Tests the command palette: search in either language, keyboard-only use, and error messages that
// keep the input.
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/script/script.h"
#include "render/dialogs/dialogs.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

namespace render::views::palette_test {

namespace {

using Intents = std::vector<Intent>;

const std::vector<raft::course::Scenario> kScenarios{
    {"figure-8", raft::LocalizedText("Figure 8"),
     raft::LocalizedText("Old entries are not counted.")}};

struct OpenPalette : HeadlessScreen {
    explicit OpenPalette(const char* text, Vec2 size = {1280, 720}) : HeadlessScreen(size) {
        Play("cluster 5\nrun 300ms\nbookmark \"the split vote\"\n");
        app_state.scenarios = kScenarios;
        Frame();
        Frame();
        Press(ImGuiKey_K, false, true);
        REQUIRE(ui.IsOpen(Dialog::kPalette));
        if (*text != '\0') Type(text);
    }
    Intents Enter() { return Press(ImGuiKey_Enter); }
};

Intents Command(const char* line) {
    return {std::get<raft::sim::Command>(*raft::sim::ParseLine(line))};
}

}  // namespace

TEST_CASE("palette: a complete command is listed first, runs as typed, and is remembered") {
    OpenPalette palette("crash s3");
    CHECK(palette.ShowsText("crash S3"));
    CHECK(palette.Enter() == Intents{RunCommandText{"crash s3"}});
    CHECK_FALSE(palette.ui.IsOpen(Dialog::kPalette));
    CHECK(palette.ui.view_state.Of<CommandHistory>().lines == std::vector<std::string>{"crash s3"});
    palette.Press(ImGuiKey_K, false, true);
    CHECK(palette.Enter() == Intents{RunCommandText{"crash s3"}});
}

TEST_CASE("palette: an action's exact name comes before a command that it also spells") {
    OpenPalette palette("Switch theme");
    CHECK(palette.Enter() == Intents{ToggleTheme{}});
    palette.Press(ImGuiKey_K, false, true);
    palette.Type("options");
    palette.Enter();
    CHECK(palette.ui.IsOpen(Dialog::kOptions));
}

TEST_CASE("palette: it opens the mock exam") {
    OpenPalette palette("mock exam");
    palette.Enter();
    CHECK(palette.place().screen == Screen::kMockExam);
}

TEST_CASE("palette: in Chinese, the start of an action's English title is no invalid command") {
    OpenPalette palette("");
    palette.ui.settings.language = kChinese;
    palette.Type("Add a book");
    palette.Enter();
    CHECK(palette.ui.IsOpen(Dialog::kBookmark));
}

TEST_CASE("palette: the word screenshot finds the action") {
    CHECK(OpenPalette("screenshot").ShowsText("Take a screenshot"));
}

TEST_CASE("palette: a glossary term is found and explained") {
    OpenPalette palette("quorum");
    CHECK(palette.ShowsText("share at least one server"));
    CHECK(palette.Enter().empty());
    CHECK(palette.ui.IsOpen(Dialog::kPalette));
    palette.Press(ImGuiKey_Escape);
    palette.Press(ImGuiKey_K, false, true);
    palette.Type("glossary");
    CHECK(palette.ShowsText("consensus"));
    CHECK(palette.ShowsText("Byzantine"));
}

TEST_CASE("palette: Tab, or Enter on an incomplete command, completes it") {
    for (const ImGuiKey key : {ImGuiKey_Tab, ImGuiKey_Enter}) {
        OpenPalette palette("parti");
        CHECK(palette.Press(key).empty());
        CHECK(palette.ui.IsOpen(Dialog::kPalette));
        // Typing continues after the completion.
        palette.Type("{S1 S2} {S3 S4 S5}");
        CHECK(palette.Enter() == Intents{RunCommandText{"partition {S1 S2} {S3 S4 S5}"}});
    }
}

TEST_CASE("palette: Enter on a command's keyword does not open a scenario that mentions it") {
    static const std::vector<raft::course::Scenario> scenarios{
        {.id = "late", .title = raft::LocalizedText("A delay"), .lesson_number = "1"}};
    OpenPalette palette("");
    palette.app_state.scenarios = scenarios;
    palette.Type("delay");
    CHECK(palette.Enter().empty());
    CHECK(palette.ui.IsOpen(Dialog::kPalette));
}

TEST_CASE("palette: the arrow keys move the selection and wrap around") {
    OpenPalette palette("figure 8");
    palette.Press(ImGuiKey_DownArrow);
    palette.Press(ImGuiKey_UpArrow);
    CHECK(palette.Enter() == Intents{OpenScenario{.path = "figure-8", .is_on_top = true}});
}

TEST_CASE("palette: servers, bookmarks, branches and scenarios are places to go to") {
    CHECK(OpenPalette("S4").Enter() == Intents{Select{{raft::course::TargetKind::kServer, 3, 0}}});
    CHECK(OpenPalette("the split vote").Enter() == Command("goto \"the split vote\""));
    CHECK(OpenPalette("main").Enter() == Command("switch main"));
}

TEST_CASE("palette: invalid input stays, with a translated error") {
    OpenPalette palette("crash S9");
    CHECK(palette.ShowsText("no server S9"));
    CHECK(palette.Enter().empty());
    CHECK(palette.ui.IsOpen(Dialog::kPalette));
    palette.ui.settings.language = kChinese;
    palette.Frame();
    CHECK_FALSE(palette.ShowsText("no server S9"));
}

TEST_CASE("palette: Enter on a line that begins with a keyword never opens a search result") {
    for (const char* text :
         {"set figure on", "set old-entries counted", "crash old entries are not counted"}) {
        OpenPalette palette(text);
        CHECK(palette.Enter().empty());
        CHECK(palette.ui.IsOpen(Dialog::kPalette));
    }
}

TEST_CASE("palette: a query opens the view that answers it") {
    {
        OpenPalette palette("branches");
        CHECK(palette.ShowsText("Lists all branches"));
        CHECK(palette.Enter() == Intents{ShowBranches{}});
        CHECK(palette.ui.IsOpen(Dialog::kBranches));
        CHECK(palette.ui.view_state.Of<CommandHistory>().lines ==
              std::vector<std::string>{"branches"});
    }
    {
        OpenPalette palette("");
        const auto last = palette.history.cluster().last_event();
        palette.Type(("why " + std::to_string(last)).c_str());
        CHECK(palette.Enter() == Intents{AskWhy{last}});
    }
    CHECK(OpenPalette("why 99999").ShowsText("no event 99999 on this branch"));
    CHECK(OpenPalette("compare main").ShowsText("only in raftarium drive"));
}

TEST_CASE("palette: help explains a command, and Enter inserts it") {
    OpenPalette palette("help part");
    CHECK(palette.ShowsText("Partitions the network into groups that cannot reach each other."));
    palette.Press(ImGuiKey_Enter);
    palette.Press(ImGuiKey_Enter);
    palette.Type("{S1 S2} {S3 S4 S5}");
    CHECK(palette.Enter() == Intents{RunCommandText{"partition {S1 S2} {S3 S4 S5}"}});
}

TEST_CASE("palette: commands that would do nothing here are not offered") {
    CHECK(OpenPalette("choice \"Yes\" right").ShowsText("\"choice\" is available only in scripts"));
    CHECK(OpenPalette("state S1").ShowsText("available only in raftarium drive"));
    REQUIRE(UsageOf(CommandSpecOf(raft::sim::Choice{})).find("other right") != std::string::npos);
    OpenPalette palette("choi");
    CHECK_FALSE(palette.ShowsText("other right"));
}

TEST_CASE("palette: a Raft term finds the action for it, in both languages") {
    for (const auto& [query, title] : {std::pair{"partition", "Partition"},
                                       {"分区", "Partition"},
                                       {"joint consensus", "Change membership"},
                                       {"联合共识", "Change membership"}}) {
        const std::string typed = query;
        const bool found = OpenPalette(query).ShowsText(title);
        CHECK_MESSAGE(found, typed);
    }
}

TEST_CASE("palette: the slash key opens it, without typing a slash") {
    HeadlessScreen screen;
    screen.Frame();
    screen.Type("/");
    screen.Frame();
    screen.Frame();
    screen.Type("crash S1");
    CHECK(screen.Press(ImGuiKey_Enter) == Intents{RunCommandText{"crash S1"}});
}

TEST_CASE("palette: Escape closes it and does nothing else; no key acts through it") {
    OpenPalette palette("");
    palette.ui.picture.selected_target = {raft::course::TargetKind::kServer, 2, 0};
    CHECK(palette.Type("c").empty());
    CHECK(palette.Press(ImGuiKey_C).empty());
    CHECK(palette.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(palette.ui.IsOpen(Dialog::kPalette));
    CHECK(palette.ui.picture.selected_target.kind == raft::course::TargetKind::kServer);
}

TEST_CASE("palette: a click runs an item, and the dialog fits the smallest window") {
    OpenPalette palette("crash S1", kMinWindowSize);
    const Rect dialog = WindowRect("###palette");
    CHECK(dialog.min.x >= 0);
    CHECK(dialog.max.x <= kMinWindowSize.x);
    CHECK(dialog.max.y <= kMinWindowSize.y);
    // The first row, below the text field.
    const Vec2 row{dialog.center().x, dialog.min.y + 16 + 38 + 8 + 15};
    CHECK(palette.Click(row) == Intents{RunCommandText{"crash S1"}});
    CHECK_FALSE(palette.ui.IsOpen(Dialog::kPalette));
}

TEST_CASE("palette: a question gets an answer, even if it starts with a keyword") {
    for (const char* question : {"What happens to uncommitted entries?", "why uncommitted entries",
                                 "restart what happens to uncommitted entries",
                                 "crash with uncommitted entries", "未提交的日志会丢失吗"}) {
        OpenPalette palette(question);
        // Without a word such as "why", the first row is the command's error.
        if (question[0] == 'c') palette.Press(ImGuiKey_DownArrow);
        CHECK(palette.ShowsText("depending on who is elected"));
        CHECK(palette.Enter() == Intents{OpenScenario{.path = "figure-8", .is_on_top = true}});
    }
    CHECK(OpenPalette("xyzzy plugh").ShowsText("No results."));
    CHECK(OpenPalette("set heartbeat fast").ShowsText("expected"));
    CHECK(OpenPalette("sttings").ShowsText("Settings"));
}

TEST_CASE("palette: an unusual space is a space, or else gets a warning") {
    CHECK(OpenPalette("crash\u3000S2").Enter() == Intents{RunCommandText{"crash S2"}});
    CHECK(OpenPalette("x\u00A0=\u00A03").Enter() == Intents{RunCommandText{"put x 3"}});
    CHECK(OpenPalette("put x 1\u3000to\u3000S2").ShowsText("U+3000"));
    CHECK(OpenPalette("ｃｒａｓｈ\u3000S2").ShowsText("U+FF43"));
    const Intents why_not = OpenPalette("why not leader").Enter();
    CHECK(OpenPalette("why not leader？").Enter() == why_not);
    CHECK(OpenPalette("cut S1 –> S2").ShowsText("U+2013"));
}

TEST_CASE("palette: the footer offers Enter only for a row that runs something") {
    CHECK(OpenPalette("What happens to uncommitted entries?").ShowsText("Enter run"));
    OpenPalette palette("How does Raft differ from Paxos and Multi-Paxos?");
    CHECK(palette.ShowsText("Esc close"));
    CHECK_FALSE(palette.ShowsText("Enter run"));
    CHECK_FALSE(palette.ShowsText("Tab complete"));
}

}  // namespace render::views::palette_test
