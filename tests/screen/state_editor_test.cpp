// Tests the state editor end to end: typing and pasting a table, running, exporting and linking it,
// and editing the disks of the open cluster.
#include <doctest/doctest.h>

#include <string>

#include "app/core/scripts/link.h"
#include "app/core/storage/settings_file.h"
#include "app/core/workspace/address.h"
#include "app/export/figures/export_setup.h"
#include "app/export/figures/figure.h"
#include "raft/verify/reconstruct/state_table.h"
#include "render/state/view_kinds.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::state_editor_test {

namespace {

std::string clipboard;

struct EditorFixture {
    core::Workspace workspace;
    views::UiState ui{.settings = {.link_base_url = "https://example.org/"}};
    InputDriver driver{workspace, ui};

    explicit EditorFixture(const std::string& script = "cluster 3\n")
        : workspace(core::LoadScriptText("test", script).value()) {
        ImGuiPlatformIO& platform = ImGui::GetPlatformIO();
        platform.Platform_GetClipboardTextFn = [](ImGuiContext*) { return clipboard.c_str(); };
        platform.Platform_SetClipboardTextFn = [](ImGuiContext*, const char* text) {
            clipboard = text;
        };
        workspace.Narrate();
        Settle();
    }
    void Settle() {
        for (int i = 0; i < 4; ++i) driver.DrawFrame(0);
    }
    void Open() {
        driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
        Type("State editor\n");
        REQUIRE(workspace.place().screen == views::Screen::kStateEditor);
    }
    void Type(const std::string& text) {
        driver.Type(text);
        Settle();
    }
    void Press(ImGuiKey key, int times = 1) {
        for (int i = 0; i < times; ++i) driver.Press(key);
        Settle();
    }
    void PressWith(ImGuiKey modifier, ImGuiKey key) {
        driver.PressWith(modifier, key);
        Settle();
    }
    void Paste(const std::string& text) {
        clipboard = text;
        PressWith(ImGuiKey_LeftCtrl, ImGuiKey_V);
    }
    // Clicks the last occurrence of `text`, which must be given without spaces.
    void Click(const std::string& text) {
        const auto position = FindFrameText(text);
        REQUIRE_MESSAGE(position.has_value(), text);
        driver.Click(*position);
        Settle();
    }
    [[nodiscard]] std::string LogOf(std::size_t slot) const {
        return raft::verify::LogCellText(workspace.run().cluster().servers().at(slot).node().log());
    }
};

}  // namespace

TEST_CASE("state editor: it opens with a reachable example, which Clear removes") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Click("AnswerkeyRun");
    CHECK(FindFrameText("Reachable"));
    CHECK(FindFrameText("S1(term2,index4)canwin"));
    CHECK_FALSE(FindFrameText("emptylog"));
    fixture.Click("Clear");
    CHECK(FindFrameText("emptylog"));
    CHECK_FALSE(FindFrameText("1122"));
}

TEST_CASE("state editor: rows are typed one after another, and run by keyboard") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Type("1 1 4\n1 1\n1\n1 1 4 4\n1\n1 2 2\n1 3\n");
    CHECK(FindFrameText("breaksnoneoftherules"));
    fixture.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Enter);
    CHECK(fixture.workspace.place().screen == views::Screen::kRun);
    REQUIRE(fixture.workspace.run().cluster().servers().size() == 7);
    CHECK(fixture.LogOf(3) == "1 1 4 4");
    CHECK(fixture.LogOf(5) == "1 2 2");
    CHECK(fixture.workspace.run().playing());
}

TEST_CASE("state editor: the table survives a restart") {
    std::string settings;
    {
        EditorFixture fixture;
        fixture.Open();
        fixture.Click("Clear");
        fixture.PressWith(ImGuiKey_LeftShift, ImGuiKey_Tab);
        fixture.Type("P1");
        fixture.Press(ImGuiKey_Tab, 5);
        fixture.Press(ImGuiKey_Space, 2);
        settings = core::SettingsText(fixture.ui);
    }
    EditorFixture fixture;
    CHECK(core::ApplySettings(settings, fixture.ui).empty());
    fixture.Open();
    fixture.Click("Copylink");
    REQUIRE(core::OpenLink(fixture.workspace, fixture.ui, clipboard).ok());
    fixture.Settle();
    CHECK(FindFrameText("P1Candidate"));
    CHECK(FindFrameText("P5Follower"));
}

TEST_CASE("state editor: opening it over a drawing does not change the saved table") {
    using Cells = std::vector<std::string>;
    for (const Cells& saved : {Cells(), Cells{"", "", "1 1", "", "", "", "follower"}}) {
        EditorFixture fixture(
            "cluster 2\ngiven S1 term 3 log [1 3 2] draw-only\ngiven S2 term 3 log [1] "
            "draw-only\n");
        REQUIRE(fixture.workspace.run().history().cluster().is_draw_only());
        fixture.ui.settings.state_editor_cells = saved;
        fixture.Open();
        CHECK(fixture.ui.settings.state_editor_cells == saved);
        fixture.Click("Loadcluster");
        CHECK(FindFrameText("132"));
    }
}

TEST_CASE("state editor: an unedited drawing gives way to the next one") {
    EditorFixture fixture("cluster 1\ngiven S1 term 3 log [1 3 2] draw-only\n");
    fixture.Open();
    fixture.workspace.Apply(views::Return{});
    fixture.workspace.Apply(views::OpenScenario{
        .path = "next", .script_text = "cluster 1\ngiven S1 term 9 log [7 9 8] draw-only\n"});
    fixture.Settle();
    fixture.Open();
    CHECK(FindFrameText("798"));
    CHECK_FALSE(FindFrameText("132"));
}

TEST_CASE("state editor: a row can be marked as crashed, and runs that way") {
    EditorFixture fixture;
    fixture.Open();
    for (const char* const role : {"Follower", "Leader", "Candidate"}) fixture.Click(role);
    CHECK(FindFrameText("Crashed"));
    CHECK(fixture.ui.settings.state_editor_cells.back() == "down");
    fixture.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Enter);
    CHECK_FALSE(fixture.workspace.run().cluster().servers().back().up());
}

TEST_CASE("state editor: Tab reaches names and roles, and a link keeps them") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Click("Clear");
    fixture.PressWith(ImGuiKey_LeftShift, ImGuiKey_Tab);
    fixture.Type("P1");
    fixture.Press(ImGuiKey_DownArrow, 2);
    fixture.Press(ImGuiKey_UpArrow);
    fixture.Press(ImGuiKey_Tab, 5);
    fixture.Press(ImGuiKey_Space, 2);
    fixture.Click("Copylink");
    CHECK(fixture.workspace.place().screen == views::Screen::kStateEditor);
    const std::size_t begin = clipboard.find('#');
    REQUIRE(begin != std::string::npos);
    REQUIRE(core::OpenLink(fixture.workspace, fixture.ui, clipboard).ok());
    fixture.Settle();
    CHECK(FindFrameText("P2Candidate"));
    CHECK(FindFrameText("P5Follower"));
    fixture.Click("Members");
    CHECK(FindFrameText("AddP6"));
    fixture.workspace.run().document().SkipTo(100 * raft::kMillisecond);
    CHECK(fixture.workspace.run().cluster().leader() == raft::NodeId{2});
}

TEST_CASE("state editor: bad input is explained, and survives Escape") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Type("1 mov 2");
    CHECK(FindFrameText("isnotanentry"));
    fixture.Click("Run");
    CHECK(fixture.workspace.place().screen == views::Screen::kStateEditor);
    fixture.Click("1mov2");
    fixture.Type("9");
    fixture.Press(ImGuiKey_Escape);
    CHECK(fixture.workspace.place().screen == views::Screen::kRun);
    fixture.Open();
    CHECK(FindFrameText("91mov2"));
    fixture.Click("Clear");
    CHECK_FALSE(FindFrameText("isnotanentry"));
    fixture.Click("Undo");
    CHECK(FindFrameText("isnotanentry"));
}

TEST_CASE("state editor: a pasted impossible state is drawn, exported and linked, but never run") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Paste("First index: 10\n(a) 1:add 3:mov 2:add\n(b) 1:add _ 2:add\n");
    CHECK(FindFrameText("On(a),term2atindex12followsterm3"));
    CHECK(FindFrameText("(b)hasaholeatindex11"));
    fixture.Click("Exportafigure");
    CHECK(fixture.ui.IsOpen(views::Dialog::kExport));
    CHECK(FindFrameText("--figurelogs--atbookmarks--withoutcommit--width88.9mm"));
    fixture.Press(ImGuiKey_Escape);
    CHECK_FALSE(fixture.ui.IsOpen(views::Dialog::kExport));
    const views::FigureOptions options{.views = {views::ViewById("logs")},
                                       .times = {{.kind = views::TimeSpec::Kind::kBookmark}},
                                       .hidden_parts = {raft::sim::ScreenPart::kCommit},
                                       .width_mm = 88.9};
    const auto figure = exports::DrawRequestedFigure(
        fixture.workspace.run(), fixture.ui,
        {{.figure = options}, {{fixture.workspace.run().history().position(), "now"}}});
    const std::string svg = exports::SvgOf(figure.value());
    for (const char* const text : {">(b)<", ">mov<", ">10<", ">12<"})
        CHECK_MESSAGE(svg.find(text) != std::string::npos, std::string(text));
    for (const char* const text : {">9<", ">0<", "snapshot", "commitIndex"})
        CHECK_MESSAGE(svg.find(text) == std::string::npos, std::string(text));
    fixture.Press(ImGuiKey_Escape);
    fixture.Click("Copylink");
    CHECK(clipboard.find("#story=") != std::string::npos);
    fixture.Click("Show");
    fixture.Press(ImGuiKey_Space);
    fixture.workspace.Apply(views::Play{});
    fixture.driver.DrawFrame();
    CHECK_FALSE(fixture.workspace.run().playing());
    CHECK(fixture.workspace.run().cluster().now() == 0);
    CHECK(FindFrameText("Drawingonly"));
    // No view may rely on a well-formed log.
    fixture.ui.picture.selected_target = {raft::course::TargetKind::kServer, 1, 0};
    for (std::size_t view = 0; view < std::size(views::kViewSpecs); ++view) {
        fixture.ui.settings.stage_view = static_cast<views::ViewKind>(view);
        fixture.Settle();
    }
}

TEST_CASE(
    "state editor: a refused paste shows its line and the form, and Undo restores the table") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Paste("P1\t1 1 4\nP2\t1\n");
    CHECK(FindFrameText("theseservers:P1,P2."));
    fixture.Paste("Index\tS1\tS2\n1\t7\t7\n2\t8\t9\n");
    for (const char* const text :
         {"Nothingwaspasted", "line1,", "IndexS1S2", "oneserverineachrow", "leader112:x=1"})
        CHECK_MESSAGE(FindFrameText(text), std::string(text));
    CHECK(FindFrameText("breaksnoneoftherules"));  // The text did not go into the field either.
    CHECK(FindFrameText("P2"));
    fixture.Click("Undo");
    CHECK_FALSE(FindFrameText("Nothingwaspasted"));
    CHECK_FALSE(FindFrameText("P2"));
}

TEST_CASE("state editor: a button pastes a table, and the editor says what it has skipped") {
    EditorFixture fixture;
    fixture.Open();
    clipboard = "Figure 7\nP1\t1\t2\nP2\t1\n";
    fixture.Click("Pasteatable");
    CHECK(FindFrameText("theseservers:P1,P2.Skippedline1"));
    clipboard = "";
    fixture.Click("Pasteatable");
    CHECK(FindFrameText("clipboardhasnotext"));
    CHECK(FindFrameText("P2"));
}

TEST_CASE("state editor: Answer key gives a reason or a story, for the table as it is now") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Paste("P1 2\nP2 2\nP3 3\n");
    fixture.Click("AnswerkeyRun");  // The button, not the sentence that mentions it.
    CHECK(FindFrameText("Reachable"));
    fixture.Paste("P1 2, Term 3\nP2 2, Term 3\nP3 3, Term 3\n");
    CHECK_FALSE(FindFrameText("Reachable"));
    fixture.Click("AnswerkeyRun");
    for (int i = 0; i < 4; ++i) fixture.Settle();
    CHECK(FindFrameText("Unreachable"));
    CHECK(FindFrameText("leaderofatermafter3"));
}

TEST_CASE("state editor: a script that ends in reconstruct opens it, and the history plays") {
    EditorFixture fixture(
        "cluster 3\nname S1 \"P1\"\ngiven S1 log [2]\ngiven S2 log [2]\ngiven S3 log [3]\n"
        "reconstruct\n");
    REQUIRE(fixture.workspace.place().screen == views::Screen::kStateEditor);
    fixture.Click("Playthehistory");
    CHECK(fixture.workspace.place().screen == views::Screen::kRun);
    CHECK(fixture.workspace.place().in_present_mode);
    fixture.workspace.place().shows_title_slide = false;
    fixture.Settle();
    CHECK(FindFrameText("Thegoal"));
    CHECK(FindFrameText("P1"));
    fixture.workspace.run().document().FinishScript();
    CHECK(fixture.workspace.run().cluster().highest_term() == 4);
    CHECK(fixture.workspace.run().cluster().servers()[2].node().log().last() ==
          raft::EntryId{3, 1});
}

TEST_CASE("state editor: the answer key lists the winners, can be copied, and plays a run") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Paste("P1 1 2\nP2 1\nP3 1\n");
    fixture.Click("AnswerkeyRun");
    CHECK(FindFrameText("P1(term2,index2)canwin"));
    CHECK(FindFrameText("Safe:entry1(term1)"));
    fixture.Click("Copythekey");
    const std::string copied = ImGui::GetClipboardText();
    CHECK(copied.starts_with("P1: [1 2]\nP2: [1]\nP3: [1]\n\n1. Can this state occur?\nReachable"));
    CHECK(copied.find("P1 wins term 2") != std::string::npos);
    fixture.Click("Playthisrun");
    CHECK(fixture.workspace.place().screen == views::Screen::kRun);
    fixture.workspace.run().document().FinishScript();
    CHECK(fixture.workspace.run().cluster().servers()[0].node().log().last().term == 3);
}

TEST_CASE("state editor: two rows that need a third server get it with one click") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Paste("P1 2 3 3\nP2 2 5 5\n");
    fixture.Click("AnswerkeyShow");
    for (int i = 0; i < 4; ++i) fixture.Settle();
    CHECK(FindFrameText("Possiblewithathirdserver"));
    fixture.Click("Addthethirdserver");
    for (int i = 0; i < 4; ++i) fixture.Settle();
    CHECK(FindFrameText("Reachable"));
    CHECK(FindFrameText("P3(emptylog)cannotwin"));
}

TEST_CASE("state editor: the answer key does not apply to a cluster with an injected bug") {
    EditorFixture fixture("cluster 3\nbreak count-old-terms\ngiven S1 log [1]\nreconstruct\n");
    fixture.Settle();
    CHECK(FindFrameText("injectedbug"));
    CHECK_FALSE(FindFrameText("Whichentries"));
}

TEST_CASE("state editor: a table runs as Figure 2 unless optimized, and Home returns to it") {
    for (const bool optimized : {false, true}) {
        EditorFixture fixture;
        fixture.Open();
        fixture.Paste("First index: 10\nleader 3 3 5 6\n(a) 3\n(b) 3 3 4\n");
        fixture.Click("Moreoptions");
        if (optimized) fixture.Click("Optimizations");
        fixture.Click("Run");
        const raft::NodeOptions options = fixture.workspace.run().cluster().options().node;
        CHECK(options.append_noop == optimized);
        CHECK((options.backoff == raft::Backoff::kFast) == optimized);
        fixture.workspace.run().document().SkipTo(raft::kSecond);
        CHECK(fixture.LogOf(1) == fixture.LogOf(0));
        fixture.Press(ImGuiKey_Home);
        CHECK(fixture.workspace.run().cluster().servers()[1].node().log().last_index() == 10);
        const raft::Leader* const leader =
            fixture.workspace.run().cluster().servers()[0].node().leading();
        REQUIRE(leader != nullptr);
        CHECK(leader->progress.front().next_index == 13);
    }
}

TEST_CASE("state editor: a blank log is not called empty if the table begins after index 1") {
    EditorFixture fixture;
    fixture.Open();
    fixture.Click("Clear");
    fixture.Type("1 1");
    CHECK(FindFrameText("emptylog"));
    fixture.Click("Moreoptions");
    const auto label = FindFrameText("Firstindex");
    REQUIRE(label.has_value());
    fixture.driver.Click(*label + render::Vec2{250, 0});  // The field beside the label.
    fixture.Settle();
    fixture.Type("10");
    CHECK(FindFrameText("endsatindex9"));
    CHECK_FALSE(FindFrameText("emptylog"));
    fixture.Click("Moreoptions");
    CHECK(FindFrameText("Firstindex:10"));
}

TEST_CASE("state editor: it edits only what was changed on the disks, or says why it cannot") {
    EditorFixture fixture("cluster 3\ngiven S3 term 4 vote S1 log [1:x=1 4:y=2]\n");
    ApplyToUiState(fixture.ui, fixture.workspace.run_places(), views::EditDisk{2});
    fixture.Settle();
    CHECK(FindFrameText("Nochangesyet"));
    fixture.Type("1:x=1 7\n");
    CHECK(FindFrameText("currentTermmustbeatleastthat"));
    REQUIRE(fixture.workspace.place().screen == views::Screen::kDiskEditor);
    fixture.Press(ImGuiKey_Tab);
    fixture.Type("7");
    CHECK(FindFrameText("pauseS3;editS3term7log[1:x=17]"));
    fixture.Press(ImGuiKey_Enter);
    CHECK(fixture.workspace.place().screen == views::Screen::kRun);
    CHECK(fixture.LogOf(2) == "1:x=1 7");
    CHECK_FALSE(fixture.workspace.run().cluster().servers()[0].paused());
}

}  // namespace app::state_editor_test
