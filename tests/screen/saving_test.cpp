// Tests the questions before a file is replaced and before quitting, and that a failure to save
// shows on every screen.
#include <doctest/doctest.h>

#include <cstdlib>
#include <filesystem>
#include <string>
#include <utility>

#include "app/core/runs/export_script.h"
#include "app/core/runs/run_text.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/start.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "app/shell/file_intents.h"
#include "raft/base/text.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "render/state/html_state.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::saving_test {

namespace {

using views::Dialog;
using views::Screen;

// The window, in an empty current directory.
struct Window {
    explicit Window(const std::string& source = "") {
        std::filesystem::current_path(folder.At(""));
        workspace.Narrate();
        workspace.Apply(views::RunCommandText{"cluster 3"});
        if (!source.empty()) workspace.Apply(views::OpenScenario{source});
        Settle();
    }
    ~Window() { std::filesystem::current_path(previous_folder); }
    Window(const Window&) = delete;
    Window& operator=(const Window&) = delete;

    void Settle() {
        workspace.FinishWork();
        for (int i = 0; i < 4; ++i) driver.DrawFrame(0);
    }
    void Click(const std::string& text) {
        const auto at = FindFrameText(text);
        REQUIRE_MESSAGE(at.has_value(), text);
        // Long enough for the click not to be part of a double click.
        driver.DrawFrame(raft::sim::kSecond / 2);
        driver.Click(*at + render::Vec2{2, 2});
        Settle();
    }
    void Do(const std::string& line) {
        workspace.Apply(views::RunCommandText{line});
        Settle();
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Settle();
    }
    // Presses Ctrl+S, types `name` over the proposed one, and presses Enter.
    void Save(const std::string& name = "") {
        driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
        Settle();
        REQUIRE_FALSE(ui.dialogs.empty());
        driver.Type(name + "\n");
        Settle();
    }
    // Opens `text` as the file a.raft.
    void Open(const std::string& text) {
        folder.Write("a.raft", text);
        workspace.Apply(views::OpenScenario{"a.raft"});
        Settle();
    }
    // Changes that file, as a text editor does.
    void Edit(const std::string& text) {
        folder.Write("a.raft", text);
        workspace.ReloadFile();
        Settle();
    }
    void OpenDialog(Dialog dialog) {
        ui.toast_text.clear();
        ui.Open(dialog);
        Settle();
    }
    // Autosaves, and starts again with nothing in memory.
    void Relaunch() {
        workspace.autosaves().UseFolder(folder.autosave_folder());
        workspace.Flush();
        NoteResumePoint(workspace, ui);
        ui.settings.show_start_page_at_launch = false;
        workspace = std::move(core::StartWorkspace({}, ui, folder.autosave_folder()).value());
        Settle();
    }
    void NextPage() {
        do {
            workspace.Apply(views::PageRequest{views::PageRequest::Kind::kNext});
        } while (workspace.run().lesson().lesson_runner().animation_end_position());
        Settle();
    }
    // Returns how many runs of the recent work have `text` in their autosave.
    [[nodiscard]] int CountWorkWith(const std::string& text) const {
        int count = 0;
        for (const core::AutosaveRecord& record : workspace.autosaves().List())
            count += raft::HasSubstring(workspace.autosaves().Read(record.id).value().text, text);
        return count;
    }
    // Returns whether Ctrl+Q has quit at once.
    bool Quit() {
        driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Q);
        Settle();
        return workspace.quit_requested();
    }
    [[nodiscard]] bool asks() const { return ui.top_dialog() == Dialog::kConfirmation; }
    [[nodiscard]] bool FileHas(const std::string& name, const std::string& text) const {
        return folder.Read(name).find(text) != std::string::npos;
    }

    std::filesystem::path previous_folder = std::filesystem::current_path();
    TempDir folder;
    core::Workspace workspace{core::SandboxScript()};
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver{workspace, ui};
};

const std::string kQuestion = "ask \"Who?\"\nchoice \"A\" right\nchoice \"B\" wrong\n";
const std::string kTwoSlides = "cluster 3\nslide \"A\"\nsay \"One\"\nslide \"B\"\nsay \"Two\"\n";
const std::string kTwoBranches = "cluster 3\nrun 20ms\ngoto 10ms\ncrash S1\n" + kQuestion;

}  // namespace

TEST_CASE("saving: a run replaces its own file without a question, and no other") {
    Window window;
    window.Save("demo");
    window.Do("crash S1");
    window.Save();
    CHECK(window.ui.dialogs.empty());
    CHECK(window.FileHas("demo.raft", "crash S1"));
    const core::AutosaveId first_id = window.workspace.top().autosave.id;

    SUBCASE("a new cluster") {
        window.Do("cluster 7");
    }
    SUBCASE("a restart") {
        window.workspace.Apply(views::Restart{});
    }
    SUBCASE("another script") {
        window.workspace.Apply(views::OpenScenario{"figure-8"});
    }
    window.Settle();
    const std::string first = window.folder.Read("demo.raft");
    window.Save();
    CHECK(window.folder.Read("demo.raft") == first);
    // Both keys cancel, and a second attempt is no answer.
    for (const ImGuiKey key : {ImGuiKey_Enter, ImGuiKey_Escape}) {
        window.Save("demo");
        CHECK(window.asks());
        window.Press(key);
        CHECK(window.ui.top_dialog() == Dialog::kSave);
        window.Press(ImGuiKey_Escape);
        CHECK(window.folder.Read("demo.raft") == first);
    }
    window.Save("demo");
    window.Click("Replace");
    CHECK(window.ui.dialogs.empty());
    const std::string second = window.folder.Read("demo.raft");
    CHECK(second != first);

    // The first run has lost the file.
    window.workspace.Apply(views::ResumeRun{first_id});
    window.Settle();
    REQUIRE_FALSE(window.workspace.run().cluster().servers()[0].up());
    window.Save();
    CHECK(window.ui.dialogs.empty());
    CHECK(window.folder.Read("demo.raft") == second);
}

TEST_CASE("saving: it refuses the name of a file that a person has written, and says why") {
    Window window;
    window.Open(kTwoSlides);
    window.Save("a");
    CHECK(window.ui.top_dialog() == Dialog::kSave);
    CHECK(FindFrameText("doesnotreplace"));
    CHECK(window.folder.Read("a.raft") == kTwoSlides);
}

TEST_CASE("saving: a saved run is listed by its name, and reopens beside the sandbox") {
    Window window;
    window.Do("crash S1");
    window.OpenDialog(Dialog::kRecentWork);
    CHECK(FindFrameText("Currentlyopen"));
    window.Press(ImGuiKey_Escape);
    window.Save("demo");
    window.Relaunch();
    window.OpenDialog(Dialog::kRecentWork);
    CHECK(FindFrameText("demo.raft"));
    window.workspace.Apply(views::OpenScenario{"demo.raft"});
    CHECK(window.workspace.run().script().kind == core::RunKind::kOtherFreeRun);
}

TEST_CASE("quitting: a run that autosave keeps needs no question") {
    Window window;
    window.Do("crash S1");
    CHECK(window.Quit());
}

TEST_CASE("quitting: it offers Save if autosave fails") {
    Window window;
    window.Do("crash S1");
    // The run is no longer on screen, and no write has failed yet.
    window.workspace.Apply(views::OpenScenario{"figure-8"});
    window.folder.Write("blocked", "");
    window.workspace.autosaves().UseFolder(window.folder.At("blocked/runs"));
    REQUIRE_FALSE(window.Quit());
    window.Press(ImGuiKey_Escape);
    CHECK_FALSE(window.asks());
    REQUIRE_FALSE(window.Quit());
    SUBCASE("the run is saved") {
        window.Click("Saveasascript");
        window.driver.Type("rescued\n");
        window.Settle();
        CHECK(window.FileHas("rescued.raft", "cluster 3\ncrash S1"));
        window.Quit();
    }
    SUBCASE("it is given up") {
        window.Click("Quit");
    }
    CHECK(window.workspace.quit_requested());
}

TEST_CASE("quitting: it asks while a clip is being exported, and not afterwards") {
    Window window;
    window.Do("run 1s");
    for (const char* const label : {"Share", "Exportafigure", "Clip", "60s", "1920", "Save"})
        window.Click(label);
    REQUIRE(window.ui.export_progress.has_value());
    shell::RequestQuit(window.workspace, window.ui);  // As the window's close button does.
    CHECK(window.asks());
    while (window.ui.export_progress) window.driver.DrawFrame(0);
    CHECK_FALSE(window.asks());
    CHECK(window.Quit());
}

TEST_CASE("saving: a clip does not replace a file that has appeared during its export") {
    Window window;
    window.Do("run 1s");
    const std::string path = window.workspace.run().document().SuggestedPath(".gif");
    for (const char* const label : {"Share", "Exportafigure", "Clip", "60s", "1920", "Save"})
        window.Click(label);
    REQUIRE(window.ui.export_progress.has_value());
    REQUIRE(WriteFileAtomically(path, "of another window").ok());
    while (window.ui.export_progress) window.driver.DrawFrame(0);
    window.Settle();
    CHECK((ReadWholeFile(path).value() == "of another window"));
    CHECK(FindFrameText("exportwasstopped").has_value());
}

TEST_CASE("saving: on any page of a scenario or a lecture, the saved script runs to its end") {
    for (const core::Scenario& scenario : core::Scenarios()) {
        if (RecordsAnswers(core::LoadBuiltin(scenario.id).value().kind)) continue;
        for (const char* const line : {"bookmark \"mine\"", "put mine 1"}) {
            for (const std::size_t page : {1U, 2U, 6U}) {
                INFO(scenario.id, ", page ", page, ", ", std::string(line));
                core::Workspace workspace(ScriptOf(scenario.script_text));
                workspace.Narrate();
                workspace.run().GoToPage(page);
                workspace.Apply(views::RunCommandText{line});
                workspace.FinishWork();
                const std::string text = SavedRunText(workspace.run());
                CHECK(raft::HasSubstring(text, line) == workspace.run().document().has_actions());
                (void)PlayedToEnd(text);
            }
        }
    }
}

TEST_CASE("saving: a run on a slide is saved beside its lecture") {
    Window window("lecture-1");
    for (std::size_t page = 1; !window.workspace.run().narration().allows_side_run; ++page)
        window.workspace.Apply(views::GoToSlide{page});
    window.Do("put mine 1");
    window.Save("side");
    CHECK(window.FileHas("side.raft", "put mine 1"));
}

TEST_CASE("saving: Ctrl+S and Ctrl+O browse folders, and a typed name is in the folder shown") {
    Window window;
    std::filesystem::create_directory("talks");
    window.Do("crash S2");
    for (const ImGuiKey key : {ImGuiKey_S, ImGuiKey_O}) {
        window.ui.toast_text.clear();
        window.driver.PressWith(ImGuiKey_LeftCtrl, key);
        window.Settle();
        window.Click("talks");
        for (const char* const folder : {"..\n", "talks\n"}) {
            window.driver.Type(folder);
            window.Settle();
        }
        window.driver.Type("vote.raft\n");
        window.Settle();
        CHECK(window.workspace.top().file.path == window.folder.At("talks/vote.raft"));
        window.Do("cluster 3");
    }
}

TEST_CASE("saving: what is typed after Ctrl+S names the file, also with questions") {
    Window window;
    const std::string text = "# title: Mine\ncluster 3\n" + kQuestion;
    window.Open(text);
    window.Save("b");
    CHECK(window.FileHas("b.raft", "cluster 3\n"));
    CHECK(window.folder.Read("a.raft") == text);
}

TEST_CASE("saving: a jump to a slide leaves a bookmark in recent work") {
    Window window;
    window.Open(kTwoBranches + "slide \"Last\"\nsay \"End\"\n");
    window.Do("bookmark \"mine\"");
    window.workspace.Apply(views::GoToSlide{2});
    CHECK(window.CountWorkWith("bookmark \"mine\"") == 1);
}

TEST_CASE("saving: an undone action is in no file, and can still be redone") {
    for (const std::string& rest :
         {std::string("pause-here\n"), "say \"One\"\nrun 1s\n" + kQuestion}) {
        for (const char* const seek : {"goto 5ms", "goto end"}) {
            CAPTURE(rest);
            CAPTURE(std::string(seek));
            Window window;
            window.Open("cluster 3\n" + rest);
            for (const char* const line :
                 {"run 10ms", "crash S1", "run 10ms", "crash S2", "run 10ms", seek, "undo"})
                window.Do(line);
            window.Save("b");
            CHECK(window.FileHas("b.raft", "crash S1"));
            CHECK_FALSE(window.FileHas("b.raft", "crash S2"));
            CHECK(window.CountWorkWith("crash S2") == 0);
            window.Do("redo");
            CHECK(window.CountWorkWith("crash S2") == 1);
        }
    }
}

TEST_CASE("saving: a script's next cluster discards neither the actions nor their file") {
    for (const bool is_narrated : {true, false}) {
        CAPTURE(is_narrated);
        Window window;
        const std::string stop = is_narrated ? "say \"Look\"\n" : "pause-here\n";
        window.Open("cluster 3\n" + stop + "run 1ms\ncluster 5\n" + stop);
        window.Do("set latency 7ms");  // An option begins no side run.
        window.Save("b");
        is_narrated ? window.NextPage() : window.workspace.Apply(views::Play{});
        for (int i = 0; i < 10; ++i) window.workspace.Advance(raft::sim::kSecond);
        window.Settle();
        REQUIRE(window.workspace.run().cluster().servers().size() == 5);
        window.Do("set latency 9ms");
        CHECK(window.CountWorkWith("latency 7ms") == 1);
        window.Save("b");
        CHECK(window.asks());
    }
}

TEST_CASE("saving: a failure shows on every screen") {
    const auto check = [](Window& window) {
        for (const bool fails : {false, true}) {
            window.workspace.SetSaveError(fails ? raft::LocalizedText("no space")
                                                : raft::LocalizedText());
            auto& html = window.ui.view_state.Of<views::HtmlPage>();
            html.is_enabled = false;
            window.Settle();
            CHECK(FindFrameText("Notsaved").has_value() == fails);
            html.is_enabled = true;
            window.Settle();
            CHECK((html.parts[views::HtmlPage::kHeader].find("Not saved: no space") !=
                   std::string::npos) == fails);
        }
    };
    for (const std::string source : {"leader-crash", "lesson-03-terms", "lecture-1"}) {
        CAPTURE(source);
        Window window(source);
        check(window);
        window.workspace.place().in_present_mode = !window.workspace.place().in_present_mode;
        check(window);
    }
    for (const Screen page : {Screen::kStart, Screen::kMockExam, Screen::kExperiments,
                              Screen::kRules, Screen::kStateEditor, Screen::kDiskEditor}) {
        CAPTURE(static_cast<int>(page));
        Window window;
        window.workspace.OpenScreen(page);
        check(window);
    }
}

TEST_CASE("saving: a cluster of another size has the options from its start, not as actions") {
    Window window;
    window.Do("set checkquorum on");
    window.workspace.Apply(views::ResizeCluster{7});
    window.Settle();
    CHECK(window.workspace.run().cluster().servers().size() == 7);
    CHECK(window.workspace.run().cluster().options().node.check_quorum);
    CHECK_FALSE(window.workspace.run().playing());
    CHECK(window.workspace.undo_text().empty());
    CHECK(window.CountWorkWith("cluster 3") == 1);
}

TEST_CASE("saving: an undone action is in no export, and can still be redone") {
    Window window;
    for (const char* const line : {"run 10ms", "crash S1", "run 1s", "crash S2", "run 1s", "undo"})
        window.Do(line);
    for (const char* const label : {"Share", "Exportafigure"}) window.Click(label);
    const std::string text = ExportScriptText(window.workspace.run(), window.ui, {}).value();
    CHECK(raft::HasSubstring(text, "crash S1"));
    CHECK_FALSE(raft::HasSubstring(text, "crash S2"));
    window.Press(ImGuiKey_Escape);
    window.Do("redo");
    CHECK_FALSE(window.workspace.run().cluster().servers()[1].up());
}

TEST_CASE("saving: a lecture that is changed in a text editor is reloaded at the same slide") {
    Window window;
    window.Open(kTwoSlides);
    window.workspace.Apply(views::GoToSlide{2});
    window.Edit(raft::ReplaceAll(kTwoSlides, "Two", "Reworded"));
    CHECK(FindFrameText("Reworded"));
    CHECK(window.workspace.place().in_present_mode);
    // The mistake stays on screen until it is corrected.
    window.Edit(kTwoSlides + "sya \"Three\"\n");
    for (int i = 0; i < 20; ++i) window.driver.DrawFrame(raft::sim::kSecond);
    CHECK((FindFrameText("Reworded") && FindFrameText("line6")));
    window.Press(ImGuiKey_PageUp);
    CHECK((FindFrameText("One") && FindFrameText("line6")));
    window.Edit(raft::ReplaceAll(kTwoSlides, "Two", "Reworded"));
    CHECK_FALSE(FindFrameText("line6"));
    // Neither the title slide nor Present mode comes back.
    window.workspace.Apply(views::GoToSlide{1});
    window.workspace.place().in_present_mode = false;
    window.Edit(kTwoSlides);
    CHECK_FALSE(
        (window.workspace.place().in_present_mode || window.workspace.place().shows_title_slide));
    CHECK(window.Quit());
}

TEST_CASE("saving: a script that is opened with a mistake appears once that is corrected") {
    Window window;
    window.Open(kTwoSlides + "sya \"Three\"\n");
    REQUIRE(window.workspace.load_failure());
    window.Edit(kTwoSlides);
    CHECK_FALSE(window.workspace.load_failure());
    CHECK(window.workspace.run().script().source_text == kTwoSlides);
}

TEST_CASE("saving: a sandbox whose file was edited and reloaded can be shown again") {
    Window window;
    window.Save("a");
    window.Do("crash S1");
    window.Edit(window.folder.Read("a.raft") + "# Mine\n");
    REQUIRE(window.workspace.run().cluster().servers()[0].up());
    window.Click("Sandbox");
    CHECK_FALSE(window.workspace.run().cluster().servers()[0].up());
    CHECK(window.workspace.watched_path().empty());
}

TEST_CASE("saving: the sandbox leads back to the slide from which it was opened") {
    Window window;
    window.Open(kTwoSlides);
    window.workspace.Apply(views::GoToSlide{2});
    window.workspace.place().in_present_mode = false;
    window.Settle();
    window.Click("Sandbox");
    REQUIRE(window.workspace.run().script().kind == core::RunKind::kSandbox);
    window.Click("Backtotheslide");
    CHECK(window.workspace.run().narration().page == 2);
}

TEST_CASE("saving: Undo and Redo work in a task") {
    Window window;
    window.Open(
        "# lesson: X\ncluster 3\ntask \"Elect\" until leader S1 allows crash\ntimeout S1\n"
        "run until leader S1\ndone\n");
    window.Do("crash S2");
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Z);
    window.Settle();
    window.Click("Restoremyattempt");
    CHECK(window.workspace.run().narration().task_has_actions);
    window.Click("Reset");
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Y);
    window.Settle();
    CHECK(window.workspace.run().narration().task_has_actions);
}

TEST_CASE("saving: edited panels last while the run is open, and Save leaves them out") {
    Window window;
    for (const char* const line : {"cluster 3", "run 1s", "crash leader", "run 1s"})
        window.Do(line);
    window.Save("a");
    window.OpenDialog(Dialog::kExport);
    for (const char* const label : {"Summary", "Remove"}) window.Click(label);
    window.driver.Click(FindFrameText("Remove").value() + render::Vec2{-40, 4});
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    window.driver.Type("Mine");
    const auto has_edits = [&] {
        window.OpenDialog(Dialog::kExport);
        const bool has = FindFrameText("Mine") && !FindFrameText("(c)");
        window.ui.dialogs.clear();
        window.Settle();
        return has;
    };
    REQUIRE(has_edits());
    window.workspace.Apply(views::OpenScenario{.path = "figure-8", .is_on_top = true});
    window.Settle();
    CHECK_FALSE(has_edits());
    window.workspace.Apply(views::Return{});
    window.Do("run 10ms");
    CHECK(has_edits());
    window.Save();
    CHECK_FALSE(window.FileHas("a.raft", "Mine"));
}

TEST_CASE("saving: edited panels outlast a reload that rewords a caption") {
    Window window;
    const std::string text = "cluster 3\nsay \"Typo\"\nrun 1s\nsay \"Two\"\n";
    window.Open(text);
    window.NextPage();
    window.OpenDialog(Dialog::kExport);
    window.Click("Summary");
    window.driver.Click(FindFrameText("Remove").value() + render::Vec2{-40, 4});
    window.driver.Type("Mine");
    window.ui.dialogs.clear();
    window.Edit(raft::ReplaceAll(text, "Typo", "One"));
    window.OpenDialog(Dialog::kExport);
    CHECK(FindFrameText("Mine"));
}

TEST_CASE("saving: a failed Save keeps its dialog and the typed name") {
    Window window;
    window.folder.Write("blocked", "");
    window.Save("blocked/demo");
    REQUIRE(window.ui.top_dialog() == Dialog::kSave);
    CHECK(FindFrameText("blocked/demo"));
}

TEST_CASE("saving: an undone action is not replayed, although a later branch needs it") {
    Window window;
    for (const char* const line : {"cluster 3", "run 1s"}) window.Do(line);
    for (const ImGuiKey key : {ImGuiKey_P, ImGuiKey_RightArrow}) window.Press(key);
    // The branch is not on the undo stack.
    raft::sim::History& history = window.workspace.run().history();
    const raft::sim::HistoryCursor cursor = history.cursor();
    REQUIRE(history.Do(raft::sim::MakeBranch{"later"}).ok());
    history.Go(cursor);
    REQUIRE_FALSE(window.workspace.run().cluster().requests().empty());
    for (const char* const line : {"undo", "run 1s"}) window.Do(line);
    CHECK(window.workspace.run().cluster().requests().empty());
    CHECK(window.workspace.run().history().branches().size() == 3);
}

TEST_CASE("saving: the start page resumes a script that was left at its first step") {
    for (const std::string& text : {kTwoSlides, "cluster 3\n" + kQuestion}) {
        Window window;
        window.Open(text);
        window.Relaunch();
        window.workspace.OpenScreen(Screen::kStart);
        window.Settle();
        CHECK(FindFrameText("Resume:"));
    }
}

TEST_CASE("saving: it asks again if the file changes while the question is open") {
    Window window;
    window.folder.Write("demo.raft", core::MarkAsSavedRun("cluster 5\n"));
    window.Save("demo");
    window.folder.Write("demo.raft", core::MarkAsSavedRun("cluster 5 # Newer\n"));
    window.Click("Replace");
    CHECK(FindFrameText("changedelsewhere"));
    REQUIRE(window.FileHas("demo.raft", "Newer"));
    window.Click("Replace");
    CHECK(window.FileHas("demo.raft", "cluster 3"));
}

TEST_CASE("saving: what is typed after Open file is the path") {
    Window window;
    window.folder.Write("b.raft", "cluster 7\n");
    for (const char* const label : {"Menu", "Openfile"}) window.Click(label);
    window.driver.Type("b.raft\n");
    window.Settle();
    CHECK(window.workspace.watched_path().ends_with("b.raft"));
}

TEST_CASE("saving: Open expands a tilde") {
    Window window;
    window.folder.Write("b.raft", "cluster 7\n");
    std::filesystem::create_directory("talks");
    const std::string home = HomeFolder();
    setenv("HOME", window.folder.At("").c_str(), 1);
    for (const char* const label : {"Menu", "Openfile"}) window.Click(label);
    for (const char* const path : {"~/talks\n", "../b.raft\n"}) {
        window.driver.Type(path);
        window.Settle();
    }
    setenv("HOME", home.c_str(), 1);
    CHECK(window.workspace.run().cluster().servers().size() == 7);
}

TEST_CASE("saving: a toast gives way to a dialog") {
    Window window;
    window.OpenDialog(Dialog::kExport);
    window.ui.toast_text = "Toast";
    window.Settle();
    CHECK(FindFrameText("Toast").value().y < FindFrameText("Content").value().y);
}

TEST_CASE("saving: a field refuses too much text, and never cuts it") {
    Window window;
    const std::string address = "https://example.org/" + std::string(5000, 'a') + "/";
    window.ui.settings.link_base_url = address;
    window.OpenDialog(Dialog::kSettings);
    window.driver.Click(FindFrameText("Siteaddress").value() + render::Vec2{200, 4});
    window.Settle();
    for (const ImGuiKey key : {ImGuiKey_End, ImGuiKey_LeftArrow, ImGuiKey_Backspace})
        window.Press(key);
    window.driver.Type("Z");
    window.Settle();
    CHECK(FindFrameText("toolong"));
    CHECK((window.ui.settings.link_base_url == raft::ReplaceAll(address, "a/", "/")));
}

TEST_CASE("saving: Undo returns to the caption of its action, and the next one follows again") {
    for (const bool redoes : {false, true}) {
        CAPTURE(redoes);
        Window window;
        window.Open("cluster 3\nsay \"One\"\nrun 9ms\nsay \"Two\"\nrun 9ms\nsay \"Three\"\n");
        const auto caption = [&] {
            return std::string(window.workspace.run().narration().text.english());
        };
        window.Do("set checkquorum on");
        window.NextPage();
        window.Do("undo");
        CHECK(caption() == "One");
        redoes ? window.Do("redo") : window.NextPage();
        CHECK(caption() == "Two");
        window.NextPage();
        CHECK(caption() == "Three");
        CHECK(window.workspace.run().cluster().options().node.check_quorum == redoes);
    }
}

TEST_CASE("saving: the caption follows a seek and a switch of branches") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 9ms\nsay \"Two\"\nrun 9ms\nsay \"Three\"\n");
    const auto caption_after = [&](const std::string& line) {
        line.empty() ? window.NextPage() : window.Do(line);
        return std::string(window.workspace.run().narration().text.english());
    };
    window.NextPage();
    window.NextPage();
    CHECK(caption_after("goto 4ms") == "One");
    CHECK(caption_after("goto 12ms") == "Two");
    CHECK(caption_after("goto 4ms") == "One");
    window.Do("branch other");
    window.Do("set checkquorum on");
    window.Do("switch main");
    CHECK(caption_after("goto end") == "Three");
    CHECK(caption_after("switch other") == "One");
    CHECK(caption_after("") == "Two");
    CHECK(caption_after("") == "Three");
}

TEST_CASE("saving: a sandbox that was left does not repeat that it was saved") {
    Window window;
    window.Do("crash S1");
    window.Save("a");
    CHECK(FindFrameText("Savedas"));
    window.workspace.Apply(views::OpenScenario{"figure-8"});
    window.Settle();
    window.workspace.Apply(views::OpenSandbox{});
    window.Settle();
    REQUIRE(window.workspace.top().file.path.ends_with("a.raft"));
    CHECK_FALSE(FindFrameText("Savedas"));
}

TEST_CASE("saving: the file has the name of the only branch") {
    Window window;
    for (const char* const line : {"run 9ms", "rename first"}) window.Do(line);
    window.Save("a");
    CHECK(PlayedToEnd(window.folder.Read("a.raft")).run().history().branches().front().name ==
          "first");
}

TEST_CASE("saving: Ctrl+S works in the overview of the slides") {
    Window window;
    window.Open(kTwoSlides);
    window.OpenDialog(Dialog::kAllSlides);
    window.Save("b");
    CHECK(window.FileHas("b.raft", "cluster 3"));
}

}  // namespace app::saving_test
