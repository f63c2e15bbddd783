// Tests the questions before a file is replaced and before quitting, and that a failure to save
// shows on every screen.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>

#include "app/session/runs/export_script.h"
#include "app/session/runs/run_text.h"
#include "app/session/scripts/scenarios.h"
#include "app/session/storage/work_format.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/saving.h"
#include "app/session/workspace/start.h"
#include "app/shell/file_intents.h"
#include "raft/base/text.h"
#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/history_commands.h"
#include "render/state/html_state.h"
#include "tests/app/session_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::saving_test {

namespace {

using views::Dialog;
using views::Page;

// The window, in an empty current directory.
struct Window {
    explicit Window(const std::string& source = "") {
        std::filesystem::current_path(folder.At(""));
        workspace.Narrate();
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
    session::FileChange Reload() {
        return workspace.ReloadScript(session::LoadScript("a.raft").value());
    }
    void OpenDialog(Dialog dialog) {
        ui.toast_text.clear();
        ui.requested_dialog = dialog;
        Settle();
    }
    // Autosaves, and starts again with nothing in memory.
    void Relaunch() {
        const std::string store = folder.At("state/last.raft");
        workspace.recent().UseStore(store);
        workspace.Flush();
        workspace = std::move(session::StartWorkspace({}, store).value());
        workspace.Narrate();
        Settle();
    }
    void NextPage() {
        do {
            workspace.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
        } while (workspace.run().lesson().narrator().animation_end_position());
        Settle();
    }
    // Returns how many pieces of recent work have `text` in their autosave.
    [[nodiscard]] int CountWorkWith(const std::string& text) const {
        int count = 0;
        for (const session::WorkId id : workspace.recent().ids())
            count +=
                raft::HasSubstring(SessionText(workspace.recent().Find(id)->run()), text) ? 1 : 0;
        return count;
    }
    [[nodiscard]] bool reports_missing_steps() const {
        return workspace.run().document().notice().text.english().ends_with(
            "not all steps of the script.");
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
    session::Workspace workspace{ScriptOf("cluster 3\npause-here\n")};
    views::UiState ui{.reduced_motion = true};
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
    CHECK(window.workspace.ReloadScript(session::LoadScript("demo.raft").value()) ==
          session::FileChange::kNone);
    const session::WorkId first_id = window.workspace.work().id();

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

    // The first run has lost the file, but does not become the second when that is read.
    window.workspace.Apply(views::ReopenWork{first_id});
    CHECK(window.workspace.ReloadScript(session::LoadScript("demo.raft").value()) ==
          session::FileChange::kDeferred);
    window.Settle();
    REQUIRE_FALSE(window.workspace.run().cluster().servers()[0].up());
    window.Save();
    CHECK(window.asks());
    CHECK(window.folder.Read("demo.raft") == second);
}

TEST_CASE("saving: a file that another program has changed is not replaced without a question") {
    Window window;
    window.Save("demo");
    window.folder.Write("demo.raft", "# mine\n");
    window.Save();
    CHECK(FindFrameText("changedelsewhere"));
    CHECK(window.folder.Read("demo.raft") == "# mine\n");
}

TEST_CASE("saving: a file that was opened gets a question only if something in it would be lost") {
    Window window;
    const std::string script = "cluster 3\nrun 10ms\n";
    std::string question;
    const auto open = [&](const std::string& text) {
        window.folder.Write("demo.raft", text);
        window.workspace.Apply(views::OpenScenario{"demo.raft"});
        window.Do("crash S1");
    };
    SUBCASE("nothing") {
        open(script);
    }
    SUBCASE("a change by another program") {
        open(script);
        window.folder.Write("demo.raft", script + "crash S2\n");
        question = "changedelsewhere";
    }
    for (const char* const rest :
         {"# Why.\n", "expect leader\n", "run 1s\ncrash S2\n", "cluster 5\n", "  # Indented.\n",
          "run 1s # Why.\n", "# titles\n", "#\n", "run until leader\n", "bookmark \"later\"\n"}) {
        SUBCASE(rest) {
            open(script + rest);
            question = "thisrunlacks";
        }
    }
    // A file whose lines would be lost is not even proposed.
    CHECK(ProposedSavePath(window.workspace.work()).ends_with("demo.raft") ==
          (question != "thisrunlacks"));
    window.Save("demo");
    CHECK(window.asks() == !question.empty());
    CHECK(window.FileHas("demo.raft", "crash S1") == question.empty());
    if (window.asks()) CHECK(FindFrameText(question));
}

TEST_CASE("saving: the notice says if the file has fewer steps than the script") {
    Window window("leader-crash");
    window.Do("crash S1");
    window.Save("demo");
    CHECK(window.workspace.run().document().notice().text.english().ends_with(
        "not all steps of the script."));
}

TEST_CASE("quitting: a run that autosave keeps needs no question") {
    Window window;
    window.Do("crash S1");
    CHECK(window.Quit());
}

TEST_CASE("quitting: it asks first if autosave fails") {
    Window window;
    window.Do("crash S1");
    window.workspace.SetSaveError(raft::LocalizedText("no space"));
    REQUIRE_FALSE(window.Quit());
    window.Press(ImGuiKey_Escape);
    CHECK_FALSE(window.asks());
    REQUIRE_FALSE(window.Quit());
    window.Click("Quit");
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
    for (const session::Scenario& scenario : session::Scenarios()) {
        if (RecordsAnswers(session::LoadBuiltin(scenario.id).value().kind)) continue;
        for (const char* const line : {"bookmark \"mine\"", "put mine 1"}) {
            for (const std::size_t page : {1U, 2U, 6U}) {
                INFO(scenario.id, ", page ", page, ", ", std::string(line));
                // As the user's own file, so that an action begins no side run.
                session::Workspace workspace(ScriptOf(scenario.script_text));
                workspace.Narrate();
                workspace.run().GoToPage(page);
                workspace.Apply(views::RunCommandText{line});
                workspace.FinishWork();
                const std::string text = ScriptToSave(workspace.run());
                CHECK(raft::HasSubstring(text, line) == workspace.run().has_actions());
                (void)PlayedToEnd(text);
            }
        }
    }
}

TEST_CASE("saving: an unchanged lecture is saved as it is written, and a changed one beside it") {
    Window window("lecture-1");
    const std::string text(session::FindScenario("lecture-1").value());
    window.workspace.Apply(views::GoToSlide{7});
    window.Save("a");
    REQUIRE((window.folder.Read("a.raft") == text));

    window.Open(kTwoSlides + "run 1s\n");
    for (int i = 0; i < 2; ++i) window.NextPage();
    window.Do("crash S2");
    window.Save();
    CHECK(window.ui.dialogs.empty());
    CHECK(window.folder.Read("a.raft") == kTwoSlides + "run 1s\n");
    CHECK(window.FileHas(window.workspace.work().file().path, "crash S2"));
}

TEST_CASE("saving: an older copy of the file does not take the place of saved actions") {
    Window window;
    const std::string old_text = "cluster 3\nsay \"One.\"\n";
    window.folder.Write("a.raft", old_text);
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.Do("crash S2");
    window.Save();
    window.folder.Write("a.raft", old_text);
    SUBCASE("it is reloaded") {
        CHECK(window.Reload() == session::FileChange::kReplaced);
    }
    SUBCASE("it is opened") {
        window.workspace.Apply(views::OpenScenario{"a.raft"});
    }
    window.Settle();
    CHECK(window.workspace.run().script().source_text == old_text);
    window.Click("Reopenthepreviousrun");
    CHECK_FALSE(window.workspace.run().cluster().servers()[1].up());
}

TEST_CASE("saving: it asks if a later line has failed after the user's actions") {
    Window window;
    window.Open("cluster 3\nsay \"One.\"\nrun 1s\ncrash S1\nsay \"Two.\"\n");
    window.Do("crash S1");
    window.NextPage();
    window.Save("a");
    CHECK(window.asks());
}

TEST_CASE("saving: actions that only delay a script's lines need no question") {
    Window window;
    window.Open("cluster 3\nsay \"One.\"\nrun 1s\ncrash S1\nsay \"Two.\"\n");
    for (const char* const line : {"crash S2", "run 50ms"}) window.Do(line);
    window.NextPage();
    window.Save();
    CHECK(window.FileHas("a.raft", "crash S2"));
}

TEST_CASE("saving: a reload does not lead a student past the open question") {
    Window window;
    const std::string head = "# lesson: own\ncluster 3\n";
    const std::string rest = "ask \"Who?\"\nchoice \"a\" right\nchoice \"b\" wrong\nsay \"End.\"\n";
    window.folder.Write("a.raft", head + "say \"One.\"\nsay \"Two.\"\n" + rest);
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.workspace.run().GoToPage(2);
    window.folder.Write("a.raft", head + rest);
    REQUIRE(window.workspace.ReloadScript(session::LoadScript("a.raft").value()) ==
            session::FileChange::kReloaded);
    window.Settle();
    CHECK(window.workspace.run().narration().is_open_question);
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
        CHECK(window.workspace.work().file().path == window.folder.At("talks/vote.raft"));
        window.workspace.Apply(views::NewSandbox{});
        window.Settle();
    }
}

TEST_CASE("saving: what is typed after Ctrl+S names the file, also with questions") {
    Window window;
    const std::string text = "# title: Mine\ncluster 3\n" + kQuestion;
    window.Open(text);
    window.Save("b");
    CHECK(window.FileHas("b.raft", "# title: Mine\n"));
    CHECK(window.folder.Read("a.raft") == text);
}

TEST_CASE("saving: a bookmark on the way to a page keeps that page") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 1s\n" + kQuestion);
    window.workspace.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
    window.Do("bookmark \"mine\"");
    window.Save("b");
    CHECK(window.FileHas("b.raft", "Who?"));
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
        window.Do("crash S2");
        window.Save("b");
        is_narrated ? window.NextPage() : window.workspace.Apply(views::Play{});
        for (int i = 0; i < 10; ++i) window.workspace.Advance(raft::sim::kSecond);
        window.Settle();
        REQUIRE(window.workspace.run().cluster().servers().size() == 5);
        CHECK(window.CountWorkWith("crash S2") == 1);
        CHECK(FindFrameText("Reopenthepreviousrun"));
        window.Save("b");
        CHECK(window.asks());
    }
}

TEST_CASE("saving: a changed script with branches and questions is saved as a plain run") {
    Window window;
    window.Open(kTwoBranches);
    window.Do("crash S2");
    window.Save("a");
    REQUIRE(window.asks());
    window.Click("Replace");
    CHECK(window.reports_missing_steps());
    CHECK_FALSE(PlayedToEnd(window.folder.Read("a.raft")).run().cluster().servers()[1].up());
}

TEST_CASE("saving: after a restart, a copy has the actions, and says that it lacks later steps") {
    for (const bool has_question : {true, false}) {
        CAPTURE(has_question);
        Window window;
        const std::string store = window.folder.At("state/last.raft");
        window.workspace.recent().UseStore(store);
        window.Open("cluster 3\n" + (has_question ? kQuestion : "say \"One\"\n") +
                    "run 1s\nsay \"Later\"\n");
        window.Do("crash S2");
        window.workspace.Flush();
        const session::WorkId id = window.workspace.work().id();
        window.workspace = session::Workspace(ScriptOf("cluster 3\n"));
        window.workspace.recent().UseStore(store);
        window.workspace.Narrate();
        window.workspace.Reopen(id);
        window.Settle();
        if (!has_question)
            CHECK(window.workspace.run().document().notice().text.english() == "One");
        window.Save("b");
        CHECK(window.FileHas("b.raft", "crash S2"));
        CHECK(window.reports_missing_steps());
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
        window.ui.in_present_mode = !window.ui.in_present_mode;
        check(window);
    }
    for (const Page page : {Page::kStart, Page::kMockExam, Page::kExperiments, Page::kRules,
                            Page::kStateEditor, Page::kDiskEditor}) {
        CAPTURE(static_cast<int>(page));
        Window window;
        window.ui.Open(page);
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
    CHECK(window.workspace.run().playing());
    CHECK(window.workspace.undo_text().empty());
    window.Click("Reopenthepreviousrun");
    CHECK(window.workspace.run().cluster().servers().size() == 3);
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
    window.folder.Write("a.raft", raft::ReplaceAll(kTwoSlides, "Two", "Reworded"));
    REQUIRE(window.Reload() == session::FileChange::kReloaded);
    window.Settle();
    CHECK(FindFrameText("Reworded"));
    CHECK(window.ui.in_present_mode);
    CHECK(window.Quit());
}

TEST_CASE("saving: a resumed run with actions has its pages, even if its file is gone") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 1s\nsay \"Two\"\nrun 1s\n" + kQuestion);
    window.NextPage();
    window.Do("crash S2");
    std::filesystem::remove("a.raft");
    const auto page = [&] { return window.workspace.run().narration(); };
    window.Relaunch();
    CHECK((page().page == 2 && page().page_count == 3));
    CHECK(page().text.english() == "Two");
    window.Press(ImGuiKey_PageUp);
    CHECK(page().text.english() == "One");
    for (int i = 0; i < 2; ++i) window.NextPage();
    window.Relaunch();
    CHECK(page().choices.size() == 2);
    CHECK_FALSE(window.workspace.run().cluster().servers()[1].up());
}

TEST_CASE("saving: a resumed run with actions has its task and its slides") {
    Window window;
    window.Open(
        "cluster 3\nsay \"One\"\nrun 1ms\ntask \"Stop S1.\" until S1 crashed\ncrash S1\ndone\n"
        "run 1ms\nsay \"Two\"\nrun 1ms\nslide \"Title\"\nsay \"Three\"\n");
    const auto page = [&] { return window.workspace.run().narration(); };
    window.NextPage();
    window.Do("crash S2");
    window.Relaunch();
    CHECK(page().prompt.english() == "Stop S1.");
    CHECK(window.workspace.run().lesson().narrator().waits_for_action());
    window.Do("crash S1");
    window.Relaunch();
    CHECK_FALSE(window.workspace.run().lesson().narrator().waits_for_action());
    for (int i = 0; i < 2; ++i) window.NextPage();
    window.Relaunch();
    CHECK((page().page == 4 && page().slide.title.english() == "Title"));
    CHECK_FALSE(window.workspace.run().cluster().servers()[1].up());
}

TEST_CASE("saving: Undo and Redo work in a resumed task, and Start over keeps the attempt") {
    Window window;
    window.Open(
        "# lesson: X\ncluster 3\ntask \"Elect\" until leader S1\ntimeout S1\n"
        "run until leader S1\ndone\n");
    window.Do("crash S2");
    window.Relaunch();
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Z);
    window.Settle();
    window.Click("Restoremyattempt");
    CHECK(window.workspace.run().narration().task_has_actions);
    window.Click("Reset");
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Y);
    window.Settle();
    CHECK(window.workspace.run().narration().task_has_actions);
    window.workspace.Apply(views::Restart{});
    CHECK(window.CountWorkWith("crash S2") == 1);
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
    CHECK_FALSE(window.workspace.work().has_unsaved_changes());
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
    window.folder.Write("a.raft", raft::ReplaceAll(text, "Typo", "One"));
    REQUIRE(window.Reload() == session::FileChange::kReloaded);
    window.Settle();
    window.OpenDialog(Dialog::kExport);
    CHECK(FindFrameText("Mine"));
}

TEST_CASE("saving: damaged records are harmless") {
    CHECK_FALSE(
        session::ParseRecord("{\"a\":" + std::string(99, '[') + std::string(99, ']') + "}"));
    CHECK(session::ParseRecord(session::FormatRecord({.source = '"' + std::string(999, '[')})));
}

TEST_CASE("saving: a failed Save keeps its dialog and the typed name") {
    Window window;
    window.folder.Write("blocked", "");
    window.Save("blocked/demo");
    REQUIRE(window.ui.top_dialog() == Dialog::kSave);
    CHECK(FindFrameText("blocked/demo"));
}

TEST_CASE("saving: a new sandbox is blank until its first action") {
    Window window;
    window.workspace.Apply(views::NewSandbox{});
    window.Do("run 1s");
    CHECK(window.workspace.work().is_blank());
    window.Do("crash S1");
    CHECK_FALSE(window.workspace.work().is_blank());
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

TEST_CASE("saving: the export of a resumed run has the style of its script") {
    Window window;
    // The script has more lines than the autosave replays.
    std::string text = "cluster 3\nhide commands\n";
    for (int i = 0; i < 50; ++i) text += "say \"Page\"\nrun 1ms\n";
    window.Open(text);
    window.Do("crash S2");
    const auto exported = [&] {
        return ExportScriptText(window.workspace.run(), window.ui, {}).value();
    };
    const std::string expected = exported();
    REQUIRE(raft::HasSubstring(expected, "hide commands"));
    window.Relaunch();
    CHECK(exported() == expected);
}

TEST_CASE("saving: an action in the past of a resumed run keeps the later pages") {
    for (const bool is_finished : {false, true}) {
        for (const bool is_between_pages : {false, true}) {
            CAPTURE(is_finished);
            CAPTURE(is_between_pages);
            Window window;
            window.Open("cluster 3\nsay \"One\"\nrun 1s\nput x 1\nrun 1s\nsay \"Two\"\n" +
                        (is_finished ? "" : "run 1s\n" + kQuestion));
            window.NextPage();
            window.Do("crash S2");
            window.Relaunch();
            window.Press(ImGuiKey_PageUp);
            if (is_between_pages) window.Do("goto 1500ms");
            window.Do("crash S3");
            window.NextPage();
            CHECK(window.workspace.run().narration().text.english() == "Two");
            CHECK_FALSE(window.workspace.run().cluster().servers()[2].up());
            CHECK(window.workspace.run().cluster().requests().size() == 1);
        }
    }
}

TEST_CASE("saving: a file with an action goes on after a restart as it would have") {
    for (const char* const id : {"first-election", "leader-crash", "figure-8", "split-vote"}) {
        CAPTURE(std::string(id));
        const auto later_texts = [&](bool relaunches) {
            Window window;
            window.Open(std::string(session::FindScenario(id).value()));
            window.NextPage();
            window.Do("timeout S3");
            if (relaunches) window.Relaunch();
            std::string texts;
            for (; window.workspace.run().narration().page > 0; window.NextPage())
                texts += window.workspace.run().narration().text.english() + "\n";
            return texts;
        };
        const std::string expected = later_texts(false);
        REQUIRE(std::ranges::count(expected, '\n') > 1);
        CHECK(later_texts(true) == expected);
    }
}

TEST_CASE("saving: a saved lecture follows its file after a restart, and its saved version stays") {
    Window window;
    window.Open("# title: Mine\n" + kTwoSlides);
    window.Save();
    window.Relaunch();
    window.Open(window.folder.Read("a.raft"));
    window.folder.Write("a.raft", kTwoSlides + "say \"Outside\"\n");
    CHECK(window.Reload() == session::FileChange::kReplaced);
    window.Settle();
    CHECK(raft::HasSubstring(window.workspace.run().script().source_text, "Outside"));
    CHECK(window.CountWorkWith("# title: Mine") == 1);
}

TEST_CASE("saving: a file that was moved, as a download is, continues its work") {
    for (const bool can_be_examined : {true, false}) {
        Window window;
        window.Do("crash S1");
        window.Save("a");
        const session::WorkId id = window.workspace.work().id();
        window.Do("cluster 5");
        window.Relaunch();
        std::filesystem::rename("a.raft", "a (1).raft");
        if (!can_be_examined) std::filesystem::create_symlink("a.raft", "a.raft");
        window.workspace.Apply(views::OpenScenario{"a (1).raft"});
        window.Settle();
        CHECK((window.workspace.work().id() == id) == can_be_examined);
    }
}

TEST_CASE("saving: a run that Options has replaced is offered back when that closes") {
    Window window;
    window.Do("crash S2");
    window.ui.Open(Dialog::kOptions);
    window.workspace.Apply(views::ResizeCluster{7});
    window.Settle();
    window.Press(ImGuiKey_Escape);
    window.Click("Reopenthepreviousrun");
    CHECK(window.workspace.run().cluster().servers().size() == 3);
}

TEST_CASE("saving: it asks before it rewrites lines that have run") {
    for (const std::string line :
         {"put a 1", "put a 1 # why", "crash leader", "run until leader"}) {
        CAPTURE(line);
        Window window;
        window.Open("cluster 3\nrun 1s\n" + line + "\nrun 1s\n");
        window.workspace.run().document().FinishScript();
        window.Do("put b 2");
        window.Save("a");
        CHECK(window.FileHas("a.raft", line));
        if (line == "put a 1") CHECK_FALSE(window.asks());
    }
}

TEST_CASE("saving: the start page resumes work that was left at its first step") {
    for (const std::string& text : {kTwoSlides, "cluster 3\n" + kQuestion}) {
        Window window;
        window.Open(text);
        window.Relaunch();
        window.ui.Open(Page::kStart);
        window.Settle();
        CHECK(FindFrameText("Resume:"));
    }
}

TEST_CASE("saving: a version on screen outlasts what another window does to its autosave") {
    Window window;
    const std::string store = window.folder.At("state/last.raft");
    window.Save("a");
    window.Do("crash S1");
    window.Relaunch();
    session::Workspace other = std::move(session::StartWorkspace({}, store).value());
    other.Narrate();
    other.FinishWork();
    other.Apply(views::RunCommandText{"restart S1"});
    SaveRun(other, other.work().file().path);
    other.Flush();
    SUBCASE("it is idle") {
        window.workspace.recent().SaveIfDue(raft::sim::kSecond);
        window.workspace.recent().Finish();
    }
    SUBCASE("it reloads the file") {
        REQUIRE(window.Reload() == session::FileChange::kDeferred);
        window.workspace.Apply(views::Restart{});
        window.workspace.FinishWork();
        CHECK(raft::HasSubstring(window.workspace.run().script().source_text, "restart S1"));
    }
    SUBCASE("it opens something else") {
        window.workspace.Apply(views::OpenScenario{"first-election"});
        window.workspace.FinishWork();
    }
    SUBCASE("it quits after an eviction") {
        std::filesystem::remove(other.recent().store()->PathOf(other.work().id()));
        window.workspace.Flush();
    }
    CHECK(std::ranges::count(
              other.recent().store()->List(), "crash S1",
              [](const session::WorkRecord& record) { return record.summary.last_actions; }) == 1);
}

TEST_CASE("saving: Recent work says that a file is emptied or missing") {
    Window window;
    window.Do("crash S1");
    window.Save("a");
    window.Relaunch();
    window.OpenDialog(Dialog::kRecentWork);
    CHECK_FALSE(FindFrameText("ismissing"));
    CHECK_FALSE(FindFrameText("anotherversion"));
    window.folder.Write("a.raft", "");
    window.driver.DrawFrame(2 * raft::sim::kSecond);
    window.Settle();
    CHECK(FindFrameText("anotherversion"));
    std::filesystem::remove("a.raft");
    window.driver.DrawFrame(2 * raft::sim::kSecond);
    window.Settle();
    CHECK(FindFrameText("a.raftismissing"));
}

TEST_CASE("saving: it asks again if the file changes while the question is open") {
    Window window;
    window.folder.Write("demo.raft", "cluster 5\n");
    window.Save("demo");
    window.folder.Write("demo.raft", "cluster 5 # Newer\n");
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
    CHECK(window.workspace.work().file().path.ends_with("b.raft"));
}

TEST_CASE("saving: the message about a reload names Recent work once") {
    Window window;
    window.Do("crash S1");
    window.Save("a");
    window.folder.Write("a.raft", "cluster 3\nsay \"Other\"\n");
    REQUIRE(window.Reload() == session::FileChange::kReplaced);
    const std::string message = "The previous version is in Recent work.";
    window.ui.toast_text = message;
    window.Settle();
    CHECK(window.ui.toast_text == message);
    CHECK(FindFrameText("Reopenthepreviousrun"));
}

TEST_CASE("saving: an autosave that was out of reach is not taken for another window's") {
    Window window;
    window.Do("crash S1");
    window.Relaunch();
    std::filesystem::rename("state", "away");
    window.folder.Write("state", "");
    window.Do("crash S2");
    window.workspace.Flush();
    std::filesystem::remove("state");
    std::filesystem::rename("away", "state");
    window.workspace.Flush();
    CHECK(window.workspace.recent().TakeConflict().empty());
    CHECK(window.workspace.recent().List().size() == 1);
}

TEST_CASE("saving: the version that a reload keeps names its file, and does not follow it") {
    Window window;
    window.Do("crash S1");
    window.Save("a");
    window.folder.Write("a.raft", "cluster 3\nsay \"Other\"\n");
    REQUIRE(window.Reload() == session::FileChange::kReplaced);
    window.Settle();
    window.Click("Reopenthepreviousrun");
    CHECK(window.workspace.work().file().path.ends_with("a.raft"));
    CHECK(window.Reload() == session::FileChange::kDeferred);
    window.Open("cluster 3\nsay \"Third\"\n");
    CHECK(std::ranges::count(window.workspace.recent().List(), "crash S1",
                             [](const auto& record) { return record.summary.last_actions; }) == 1);
}

TEST_CASE("saving: a toast gives way to a dialog") {
    Window window;
    window.OpenDialog(Dialog::kExport);
    window.ui.toast_text = "Toast";
    window.Settle();
    CHECK(FindFrameText("Toast").value().y < FindFrameText("Content").value().y);
}

TEST_CASE("saving: a run keeps the text of its file beyond its last page") {
    for (const std::string line :
         {"speaker-note \"Mine\"", "note S1 \"Mine\"", "name S1 \"Mine\"", "# Mine"}) {
        for (const bool acts : {false, true}) {
            CAPTURE(line);
            CAPTURE(acts);
            Window window;
            window.Open("cluster 3\nrun 1ms\n" + line + "\nsay \"One\"\n");
            window.NextPage();
            REQUIRE_FALSE(window.workspace.run().lesson().narrator().active());
            if (acts) window.Do("crash S2");
            std::filesystem::remove("a.raft");
            window.Relaunch();
            CHECK(
                raft::HasSubstring(OriginalOf(window.workspace.run().script()).source_text, line));
            window.Save("b");
            CHECK(window.FileHas("b.raft", "crash S2") == acts);
        }
    }
}

TEST_CASE("saving: a field refuses too much text, and never cuts it") {
    Window window;
    const std::string address = "https://example.org/" + std::string(5000, 'a') + "/";
    window.ui.link_base_url = address;
    window.OpenDialog(Dialog::kSettings);
    window.driver.Click(FindFrameText("Siteaddress").value() + render::Vec2{200, 4});
    window.Settle();
    for (const ImGuiKey key : {ImGuiKey_End, ImGuiKey_LeftArrow, ImGuiKey_Backspace})
        window.Press(key);
    window.driver.Type("Z");
    window.Settle();
    CHECK(FindFrameText("toolong"));
    CHECK((window.ui.link_base_url == raft::ReplaceAll(address, "a/", "/")));
}

TEST_CASE("saving: Undo returns to the caption of its action, and the next one follows again") {
    for (const bool redoes : {false, true}) {
        CAPTURE(redoes);
        Window window;
        window.Open("cluster 3\nsay \"One\"\nrun 9ms\nsay \"Two\"\nrun 9ms\nsay \"Three\"\n");
        const auto caption = [&] {
            return std::string(window.workspace.run().narration().text.english());
        };
        window.Do("crash S1");
        window.NextPage();
        window.Do("undo");
        CHECK(caption() == "One");
        redoes ? window.Do("redo") : window.NextPage();
        CHECK(caption() == "Two");
        window.NextPage();
        CHECK(caption() == "Three");
        CHECK(window.workspace.run().cluster().servers()[0].up() != redoes);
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
    window.Do("crash S1");
    SUBCASE("in the same window") {}
    SUBCASE("after a restart") {
        window.Relaunch();
    }
    window.Do("switch main");
    CHECK(caption_after("goto end") == "Three");
    CHECK(caption_after("switch other") == "One");
    CHECK(caption_after("") == "Two");
    CHECK(caption_after("") == "Three");
}

TEST_CASE("saving: closed work does not repeat that it was saved") {
    Window window;
    window.Do("crash S1");
    window.Save("a");
    CHECK(FindFrameText("Savedas"));
    const session::WorkId id = window.workspace.work().id();
    window.workspace.Apply(views::NewSandbox{});
    window.Settle();
    window.workspace.Apply(views::ReopenWork{id});
    window.Settle();
    window.ui.toast_text.clear();
    window.Settle();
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
    CHECK(window.FileHas("b.raft", "Two"));
}

TEST_CASE("saving: the version of a lecture before an external edit is only in Recent work") {
    Window window;
    window.Open(kTwoSlides);
    window.Save();
    window.folder.Write("a.raft", window.folder.Read("a.raft") + "say \"Outside\"\n");
    REQUIRE(window.Reload() == session::FileChange::kReplaced);
    window.Settle();
    window.ui.in_present_mode = false;
    window.workspace.Apply(views::NewSandbox{});
    window.driver.DrawFrame(2 * raft::sim::kSecond);
    window.ui.Open(Page::kStart);
    window.Settle();
    window.Click("Lectures");
    CHECK(FindFrameText("a.raft"));
    CHECK_FALSE(FindFrameText("anotherversion"));
    window.OpenDialog(Dialog::kRecentWork);
    CHECK(FindFrameText("anotherversion"));
}

TEST_CASE("saving: an unchanged copy of a lecture stays apart from the built-in one") {
    Window window;
    window.Open(std::string(session::FindScenario("lecture-1").value()));
    const session::WorkId copy_id = window.workspace.work().id();
    window.Relaunch();
    window.workspace.Apply(views::OpenScenario{"lecture-1"});
    window.Settle();
    CHECK_FALSE(IsOwnLecture(window.workspace.run().script()));
    window.NextPage();
    window.Relaunch();
    window.workspace.Apply(views::ReopenWork{copy_id});
    window.Settle();
    CHECK(IsOwnLecture(window.workspace.run().script()));
}

}  // namespace app::saving_test
