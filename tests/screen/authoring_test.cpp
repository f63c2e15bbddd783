// Tests the dialog that adds and edits steps, with the mouse and the keyboard.
#include <doctest/doctest.h>

#include <string>

#include "app/session/scripts/scenarios.h"
#include "app/session/workspace/authoring.h"
#include "app/session/workspace/open_script.h"
#include "raft/sim/events/situation_sentence.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/translation_checks.h"

namespace app::authoring_screen_test {

static void Click(InputDriver& driver, const std::string& text) {
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    const auto at = FindFrameText(text);
    REQUIRE_MESSAGE(at.has_value(), text);
    driver.Click(*at + render::Vec2{2, 2});
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
}

TEST_CASE("authoring: the menu leads to a question, whose link keeps it after it was answered") {
    session::Workspace workspace = PlayedToEnd("cluster 3\ngiven S1 term 2 log [1 2]\n");
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (const char* text : {"Menu", "Addacaption", "Question"}) Click(driver, text);
    driver.Type("Which log is possible?");
    for (const char* text : {"Onechoiceperserver", "Right", "Addhere"}) Click(driver, text);
    CHECK(workspace.run().narration().prompt.english() == "Which log is possible?");
    CHECK(workspace.run().narration().choices.size() == 3);
    Click(driver, "Rules");
    CHECK(FindFrameText("Hidden,because").has_value());
    workspace.run().GoToPage(SIZE_MAX);
    ui.toast_text.clear();  // It names the menu too.
    for (const char* text : {"Share", "Copylink"}) Click(driver, text);
    CHECK(ui.toast_text == views::kNoSiteAddress.english());
    ui.toast_text.clear();
    for (const char* text : {"Menu", "Settings"}) Click(driver, text);
    driver.Click(FindFrameText("Siteaddress").value() + render::Vec2{200, 4});
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    driver.Type("https://example.org/");
    for (int i = 0; i < 2; ++i) driver.Click({5, 400});
    for (const char* text : {"Share", "Copylink"}) Click(driver, text);
    CHECK(std::string(ImGui::GetClipboardText()).starts_with("https://example.org/#story="));
    CHECK(ui.toast_text.ends_with("with its questions."));
}

TEST_CASE("authoring: a caption that is edited keeps the marks after its text") {
    session::Workspace workspace(ScriptOf("cluster 3\nsay \"Safe?\" question about commit\n"));
    workspace.Narrate();
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (const char* text : {"Menu", "Addacaption", "Editthisstep", "Safe?"}) Click(driver, text);
    driver.Type("Guess.");
    Click(driver, "Replace");
    CHECK(workspace.run().narration().text.english().find("Guess.") != std::string::npos);
    CHECK(workspace.run().narration().asks_about_commit);
}

TEST_CASE("authoring: Edit opens a slide's question, and keeps only unchanged translations") {
    session::Workspace workspace(session::LoadBuiltin("lecture-1").value());
    workspace.run().GoToPage(23);
    views::UiState ui;
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    ui.in_present_mode = ui.shows_title_slide = false;
    for (const char* text : {"Menu", "Addacaption"}) Click(driver, text);
    const auto delete_button = FindFrameText("Deletethisstep");
    Click(driver, "Editthisstep");
    CHECK(FindFrameText("Deletethisstep") == delete_button);
    driver.Type("How many?");  // The field has the focus, with its text selected.
    Click(driver, "Replace");
    workspace.FinishWork();  // On a slow machine, the lecture is still loading.
    const raft::course::Narration page = workspace.run().narration();
    CHECK((page.page == 23 && page.choices.size() == 5));
    CHECK(page.prompt.In(kChinese) == "How many?");
    CHECK(HasChinese(page.slide.title.In(kChinese)));
    CHECK(workspace.run().script().source_text.find("usual mistakes are to wait") !=
          std::string::npos);
}

TEST_CASE("authoring: a slide without a caption gets another point and a speaker note") {
    session::Workspace workspace(ScriptOf("cluster 3\nslide \"Plan\"\npoint \"Votes\"\n"));
    workspace.Narrate();
    views::UiState ui;
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    ui.in_present_mode = ui.shows_title_slide = false;
    for (const char* text : {"Menu", "Addacaption", "Editthisstep"}) Click(driver, text);
    const auto type_below_label = [&](const char* label, float rows, const char* text) {
        driver.Click(FindFrameText(label).value() + render::Vec2{20, rows * 32 * ui.scale});
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
        driver.Type(text);
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
    };
    type_below_label("Points(optional", 1.9F, "Logs");
    type_below_label("Speakernotes", 0.9F, "Be brief.");
    Click(driver, "Replace");
    CHECK(workspace.run().script().source_text.ends_with(
        "slide \"Plan\"\npoint \"Votes\"\npoint \"Logs\"\nspeaker-note \"Be brief.\"\nsay \"\"\n"));
}

TEST_CASE("authoring: the dialog is in the half of the window that does not show the logs") {
    session::Workspace workspace = PlayedToEnd("cluster 3\n");
    views::UiState ui{.dialogs = {views::Dialog::kAuthoring}};
    InputDriver driver{workspace, ui};
    for (const bool logs_are_main_view : {false, true}) {
        ui.stage_view = logs_are_main_view ? views::ViewById("logs") : views::ViewById("ring");
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
        const auto at = FindFrameText("Saveandshare");
        REQUIRE(at.has_value());
        CHECK((at->x > ImGui::GetIO().DisplaySize.x / 2) == logs_are_main_view);
    }
}

TEST_CASE("authoring: the mouse adds a run to a lecture, moves it, deletes it and undoes that") {
    session::Workspace workspace = PlayedToEnd("cluster 3\nrun 400ms\ncrash S2\nrun 400ms\n");
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (const char* text : {"Menu", "Addtoalecture", "Addtothelecture"}) Click(driver, text);
    const std::size_t count = workspace.run().narration().page_count;
    CHECK(workspace.run().narration().slide.title.english() == "Demonstration");
    // The election, the crash, its outcome and the end of the run each have a slide.
    CHECK(workspace.run().narration().page == count - 3);
    CHECK(workspace.run().narration().text.english().starts_with("S1 was elected leader"));
    CHECK(workspace.run().script().title.english() == "Raft, part 1: Elections and replication");
    Click(driver, "Earlier");
    CHECK(workspace.run().narration().slide.title.english() == "Demonstration");
    CHECK(workspace.run().narration().page < count - 3);
    Click(driver, "Delete");
    CHECK(workspace.run().narration().page_count == count - 4);
    Click(driver, "Undo");
    CHECK(workspace.run().narration().page_count == count);
    for (int i = 0; i < 2; ++i) Click(driver, "Undo");
    // Undo ends with the first version of the lecture.
    CHECK(workspace.run().narration().page == count - 3);
    CHECK(workspace.undo_text().empty());
    driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Y);
    CHECK(workspace.undo_text().english() == "An example was moved.");
}

TEST_CASE("authoring: a scenario in a lecture keeps its title and links, and tells an action") {
    session::Workspace workspace(session::LoadScript("bug-forget-vote").value());
    workspace.Narrate();
    workspace.run().GoToPage(1);
    std::string expected = "show disks ring logs links votes";
    SUBCASE("as written") {}
    SUBCASE("after an action") {
        workspace.Apply(views::RunCommandText{"crash S2"});
        expected = "S2 crashed";
    }
    REQUIRE(session::AddToLecture(workspace, {}).ok());
    workspace.FinishWork();
    const std::string& text = workspace.run().script().source_text;
    INFO(text);
    CHECK(text.find(expected) != text.npos);
    CHECK(text.find("slide \"Bug: not persisting votedFor") != text.npos);
}

TEST_CASE("authoring: a scenario that rewinds or has two clusters can be added to a lecture") {
    for (const std::string id : {"figure-8", "omitted-rules", "rejoining-server"}) {
        CAPTURE(id);
        session::Workspace workspace(session::LoadScript(id).value());
        workspace.Narrate();
        const std::size_t page_count = workspace.run().narration().page_count;
        REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
        workspace.FinishWork();
        CHECK(workspace.run().narration().page_count == page_count);
        CHECK_FALSE(raft::sim::CheckScript(workspace.run().script().script));
    }
}

TEST_CASE("authoring: a script that rewinds is added with its captions and its later actions") {
    std::string script =
        "cluster 3\nrun 1s\nsay \"Elected.\"\nbookmark \"a\"\nrun 1s\ngoto \"a\"\ncrash S2\n";
    std::string expected = "S2 crashed";
    SUBCASE("an action without a caption") {}
    SUBCASE("an action with a caption") {
        script += "say \"Down.\"\n";
        expected = "goto \"a\"";
    }
    session::Workspace workspace(ScriptOf(script));
    workspace.Narrate();
    REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
    workspace.FinishWork();
    const std::string& text = workspace.run().script().source_text;
    INFO(text);
    CHECK(workspace.run().narration().text.english() == "Elected.");
    CHECK(text.find(expected) != text.npos);
}

TEST_CASE("authoring: an action after the last text of a scenario gets a slide") {
    for (const std::string id : {"bug-equal-timeouts", "replication"}) {
        session::Workspace workspace(session::LoadScript(id).value());
        workspace.Narrate();
        workspace.run().GoToPage(workspace.run().narration().page_count);
        for (const char* line : {"crash S3", "run 1s"}) {
            workspace.Apply(views::RunCommandText{line});
            workspace.FinishWork();
        }
        REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
        workspace.FinishWork();
        const std::string& text = workspace.run().script().source_text;
        INFO(text);
        CHECK(text.find("crashed", text.rfind("crash S3")) != text.npos);
        CHECK_FALSE(raft::sim::CheckScript(workspace.run().script().script));
    }
}

TEST_CASE("authoring: a changed script that rewinds is added only after Start over") {
    session::Workspace workspace(session::LoadScript("figure-8").value());
    workspace.Narrate();
    workspace.run().GoToPage(1);
    const std::size_t page_count = workspace.run().narration().page_count;
    workspace.Apply(views::RunCommandText{"break count-old-terms"});
    CHECK_FALSE(session::AddToLecture(workspace, {}).ok());
    for (std::size_t i = 0; i < 3 * page_count; ++i) {
        workspace.Apply(views::NarratorRequest{});
        workspace.FinishWork();
    }
    CHECK_FALSE(session::AddToLecture(workspace, {}).ok());
    workspace.Apply(views::Restart{});
    workspace.FinishWork();
    REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
    workspace.FinishWork();
    CHECK(workspace.run().narration().page_count == page_count);
}

TEST_CASE("authoring: an added what-if begins before its action, and ends in the same state") {
    for (const std::string id : {"lecture-1", "lecture-2"}) {
        const session::LoadedScript lecture = session::LoadBuiltin(id).value();
        int added_count = 0;
        for (std::size_t page = 2; page < 34; page += 3) {
            session::Workspace workspace(lecture);
            workspace.Narrate();
            workspace.run().GoToPage(page);
            workspace.Apply(views::RunCommandText{"crash S2"});
            if (!workspace.run().lesson().has_left_page() || !workspace.run().has_actions())
                continue;
            workspace.Apply(views::RunCommandText{"run 400ms"});
            workspace.FinishWork();
            const auto situation = DescribeSituation(workspace.run().cluster());
            REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
            workspace.FinishWork();
            INFO(workspace.run().script().source_text);
            CHECK(workspace.run().cluster().server(raft::NodeId{2}).up());
            workspace.run().GoToPage(workspace.run().narration().page_count);
            CHECK_FALSE(workspace.run().cluster().server(raft::NodeId{2}).up());
            CHECK(DescribeSituation(workspace.run().cluster()) == situation);
            added_count += 1;
        }
        CHECK(added_count > 3);
    }
}

TEST_CASE("authoring: an added what-if begins at its question, and not at an earlier caption") {
    session::Workspace workspace(
        ScriptOf("cluster 3\nslide \"I\"\nsay \"Intro.\"\nrun 1s\nslide \"Q\"\nask "
                 "\"Who?\"\nchoice \"A\" right\nchoice \"B\" "
                 "wrong\nsay \"A.\"\n"));
    workspace.Narrate();
    workspace.run().GoToPage(2);
    const auto start = workspace.run().cluster().now();
    workspace.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kBeginSideRun});
    workspace.Apply(views::RunCommandText{"crash S2"});
    workspace.FinishWork();
    REQUIRE(workspace.run().lesson().has_left_page());
    REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
    workspace.FinishWork();
    CHECK(workspace.run().cluster().now() == start);
}

TEST_CASE("authoring: added actions that rewind past the last caption end on a slide") {
    session::Workspace workspace(
        ScriptOf("cluster 3\nbookmark \"a\"\nrun 1s\nsay \"Elected.\"\ngoto \"a\"\ncrash S2\n"));
    workspace.Narrate();
    REQUIRE(session::AddToLecture(workspace, {session::NewLectures().size() - 1}).ok());
    workspace.FinishWork();
    const std::string& text = workspace.run().script().source_text;
    CHECK(text.find("say ", text.rfind("crash S2")) != text.npos);
}

TEST_CASE("authoring: a rewording covers a step's question, and can add its answer") {
    session::Workspace workspace(ScriptOf(
        "cluster 3\nsay \"Look.\"\nask \"Who?\"\nchoice \"A\" right\nchoice \"B\" wrong\n"));
    workspace.Narrate();
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (const char* text : {"Menu", "Addacaption", "Editthisstep", "Question"})
        Click(driver, text);
    CHECK(FindFrameText("Replace").has_value());
    for (const char* text : {"Caption", "Addacaptionafter"}) Click(driver, text);
    driver.Type("Because.");
    Click(driver, "Addhere");
    CHECK(workspace.run().script().source_text.ends_with("wrong\nsay \"Because.\"\n"));
}

TEST_CASE("scenarios: typing searches at once, and an exact title opens that scenario") {
    session::Workspace workspace = PlayedToEnd("cluster 3\n");
    views::UiState ui;
    InputDriver driver{workspace, ui};
    Click(driver, "Scenarios");
    driver.Type("A split vote\n");
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    CHECK(workspace.run().script().path_or_id == "split-vote");
}

TEST_CASE("authoring: the title slide, the palette and the menu lead to a lecture's editor") {
    session::Workspace workspace(session::LoadBuiltin("lecture-1").value());
    workspace.Narrate();
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (const float x : {300.0F, 400.0F}) driver.MoveTo({x, 400});
    SUBCASE("the title slide") {
        Click(driver, "Editacopy");
    }
    SUBCASE("the palette") {
        driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_K);
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
        driver.Type("edit a copy\n");
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
    }
    CHECK(ui.IsOpen(views::Dialog::kEditSlides));
    const session::WorkId copy_id = workspace.work().id();
    ui.dialogs.clear();
    ui.in_present_mode = false;
    ui.toast_text.clear();
    workspace.Apply(views::GoToSlide{11});
    for (const char* text : {"Menu", "Editlecture"}) Click(driver, text);
    CHECK(ui.IsOpen(views::Dialog::kEditSlides));
    CHECK(workspace.work().id() == copy_id);
    CHECK(FindFrameText("·11Heartbeats"));  // The heading names the selected slide.
}

TEST_CASE("authoring: a click selects the title slide, after which a slide can be added") {
    session::Workspace workspace(ScriptOf("# title: Talk\ncluster 3\nslide \"A\"\nsay \"a\"\n"));
    workspace.Narrate();
    views::UiState ui;
    InputDriver driver{workspace, ui};
    for (const char* text : {"Menu", "Editlecture"}) Click(driver, text);
    driver.Click({200, 200});  // The first of the two thumbnails.
    Click(driver, "Addslide");
    CHECK(workspace.run().narration().slide.title.english() == "New slide");
    CHECK(workspace.run().narration().page == 1);
}

TEST_CASE("authoring: a slide that would not show a note does not take one") {
    for (const std::string rest : {"", " view roles", " view architecture", "\npoint \"p\""}) {
        CAPTURE(rest);
        session::Workspace workspace(ScriptOf("cluster 3\nslide \"A\"" + rest + "\nsay \"a\"\n"));
        workspace.Narrate();
        views::UiState ui;
        InputDriver driver{workspace, ui};
        driver.DrawFrame();
        const raft::sim::Command note = ScriptOf("note S1 \"here\"\n").script.lines.back().command;
        CHECK(session::EditStep(workspace, {.commands = {note}}).ok() ==
              (rest.empty() || rest == " view roles"));
    }
}

TEST_CASE("authoring: the exam dialog says that it leaves out the questions of a lesson") {
    for (const std::string id : {"lesson-03-terms", "lecture-1", "split-vote"}) {
        session::Workspace workspace(session::LoadBuiltin(id).value());
        workspace.Narrate();
        views::UiState ui;
        InputDriver driver{workspace, ui};
        driver.DrawFrame();
        ui.requested_dialog = views::Dialog::kHandout;
        for (int i = 0; i < 4; ++i) driver.DrawFrame();
        CHECK(FindFrameText("Itleavesout").has_value() == (id != "split-vote"));
    }
}

}  // namespace app::authoring_screen_test
