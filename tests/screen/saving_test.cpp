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
#include "app/session/workspace/authoring.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/run_links.h"
#include "app/session/workspace/start.h"
#include "raft/base/text.h"
#include "raft/sim/script/fault_commands.h"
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
        if (ui.IsOpen(Dialog::kAuthoring) && name.empty()) return Click("Save");
        driver.Type(name + "\n");
        Settle();
    }
    void AddCaption(const std::string& text) {
        ui.toast_text.clear();  // It names the menu too.
        Settle();
        for (const char* const label : {"Menu", "Addacaption"}) Click(label);
        driver.Type(text + "\n");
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
    // Types `text` over the step on screen, and closes the dialog without replacing the step.
    void BeginRewording(const std::string& text) {
        OpenDialog(Dialog::kAuthoring);
        Click("Editthisstep");
        driver.Type(text);
        for (int i = 0; i < 2 && !ui.dialogs.empty(); ++i) Press(ImGuiKey_Escape);
        REQUIRE(workspace.work().has_draft());
    }
    void AddPanel(const std::string& caption) {
        workspace.work().panels().push_back({.panel = {.caption = caption}});
    }
    [[nodiscard]] std::string panel_captions() const {
        std::string captions;
        for (const views::EditedPanel& edited : workspace.work().panels())
            captions += edited.panel.caption;
        return captions;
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
    window.Save();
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

TEST_CASE("saving: edited steps go to the file that was opened") {
    Window window;
    window.folder.Write("talk.raft", "cluster 3\nsay \"One\"\n");
    window.workspace.Apply(views::OpenScenario{"talk.raft"});
    window.AddCaption("Two");
    window.Save();
    CHECK(window.ui.dialogs.empty());
    window.AddCaption("Three");
    window.Save();
    CHECK(window.ui.dialogs.empty());
    CHECK(window.FileHas("talk.raft", "say \"One\"\nsay \"Two\"\nsay \"Three\"\n"));
}

TEST_CASE("saving: an edit that omits a branch says so, and asks before it replaces the file") {
    Window window;
    for (const char* const line : {"run 100ms", "goto 50ms", "crash S1"}) window.Do(line);
    window.Save("demo");
    window.AddCaption("Down");
    CHECK(window.ui.toast_text.find("only this branch") != std::string::npos);
    window.Save();
    CHECK(window.asks());
}

TEST_CASE("quitting: a run that autosave keeps, or a saved edit, needs no question") {
    Window window;
    window.Do("crash S1");
    SUBCASE("actions") {}
    SUBCASE("a saved edit") {
        window.AddCaption("Down");
        window.Save();
    }
    SUBCASE("an undone edit") {
        window.AddCaption("Down");
        window.Do("undo");
    }
    CHECK(window.Quit());
}

TEST_CASE("quitting: it asks first if something would be lost") {
    Window window;
    window.Do("crash S1");
    SUBCASE("an edit") {
        window.AddCaption("Down");
    }
    SUBCASE("an edit of an earlier run") {
        window.AddCaption("Down");
        window.Do("cluster 7");
    }
    SUBCASE("an edit that a later save has left out") {
        window.AddCaption("Down");
        window.Save();
        window.Do("undo");
        window.Save();
        window.Do("redo");
    }
    SUBCASE("autosave fails") {
        window.workspace.SetSaveError(raft::LocalizedText("no space"));
    }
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
    for (const char* const label : {"Share", "Exportafigure", "Clip", "60s", "Save"})
        window.Click(label);
    REQUIRE(window.ui.export_progress.has_value());
    session::RequestQuit(window.workspace, window.ui);  // As the window's close button does.
    CHECK(window.asks());
    while (window.ui.export_progress) window.driver.DrawFrame(0);
    CHECK_FALSE(window.asks());
    CHECK(window.Quit());
}

TEST_CASE("saving: a clip does not replace a file that has appeared during its export") {
    Window window;
    window.Do("run 1s");
    const std::string path = window.workspace.run().document().SuggestedPath(".gif");
    for (const char* const label : {"Share", "Exportafigure", "Clip", "60s", "Save"})
        window.Click(label);
    REQUIRE(window.ui.export_progress.has_value());
    REQUIRE(WriteFileAtomically(path, "of another window").ok());
    while (window.ui.export_progress) window.driver.DrawFrame(0);
    window.Settle();
    CHECK((ReadWholeFile(path).value() == "of another window"));
    CHECK(FindFrameText("exportwasstopped").has_value());
}

TEST_CASE("quitting: the question about an edit leads to saving it") {
    Window window;
    window.AddCaption("Start");
    REQUIRE_FALSE(window.Quit());
    window.Click("Save");
    REQUIRE(window.ui.top_dialog() == Dialog::kAuthoring);
    window.Click("Save");
    CHECK(window.Quit());
}

TEST_CASE("saving: the title and the kind that were saved stay for the next Save") {
    Window window;
    window.AddCaption("Start");
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
    window.Settle();
    window.Press(ImGuiKey_Tab);  // To Browse.
    window.Press(ImGuiKey_Tab);
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    window.driver.Type("Homework");
    for (const char* const label : {"Lesson", "Save"}) window.Click(label);
    const std::string path = window.workspace.work().file().path;
    window.ui.view_state = {};
    window.AddCaption("Second");
    window.Save();
    CHECK(window.FileHas(path, "Second"));
    CHECK(window.ui.dialogs.empty());
    CHECK(window.FileHas(path, "# title: Homework"));
    CHECK(window.FileHas(path, "# lesson:"));
    CHECK(window.Quit());
}

TEST_CASE("saving: neither one language nor the saved version takes the place of edits") {
    Window window;
    window.folder.Write("a.raft", "cluster 3\nsay \"One.\" zh \"Yi.\"\n");
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.AddCaption("Two");
    const session::WorkId id = window.workspace.work().id();
    SUBCASE("one language") {
        window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
        window.Settle();
        for (const char* const label : {"Englishonly", "Save"}) window.Click(label);
        REQUIRE(window.asks());
        window.Click("Replace");
    }
    SUBCASE("the saved version") {
        for (const char* const path : {"figure-8", "a.raft"}) {
            window.ui.toast_text.clear();
            window.workspace.Apply(views::OpenScenario{path});
            window.Settle();
        }
        CHECK(window.workspace.work().id() == id);
        window.Click("Openthesavedversion");
        CHECK(window.workspace.run().script().source_text == window.folder.Read("a.raft"));
        window.Click("Reopenthepreviousrun");
    }
    CHECK(window.workspace.work().id() == id);
    CHECK(window.workspace.work().has_unsaved_edit());
}

TEST_CASE("saving: a scenario that the user has changed and captioned runs to its end") {
    for (const char* const id : {"first-election", "leader-crash", "figure-8"}) {
        CAPTURE(id);
        Window window(id);
        for (const char* const line : {"timeout S1", "crash S3"}) window.Do(line);
        window.AddCaption("Mine");
        window.Save();
        (void)PlayedToEnd(window.folder.Read(window.workspace.work().file().path));
    }
}

TEST_CASE("saving: an older copy of the file does not take the place of saved edits") {
    Window window;
    const std::string old_text = "cluster 3\nsay \"One.\"\n";
    window.folder.Write("a.raft", old_text);
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.AddCaption("Two");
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
    CHECK(window.workspace.run().script().source_text.find("Two") != std::string::npos);
}

TEST_CASE("saving: it asks if Undo has taken back what another program wrote") {
    Window window;
    const std::string text = "cluster 3\nslide \"A\"\nsay \"One.\"\n";
    window.folder.Write("a.raft", text);
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.folder.Write("a.raft", text + "say \"Two.\"\n");
    REQUIRE(window.workspace.ReloadScript(session::LoadScript("a.raft").value()) ==
            session::FileChange::kReloaded);
    window.Do("undo");
    window.Save();
    CHECK(window.asks());
}

TEST_CASE("saving: rewording keeps the comment at the end of a line") {
    Window window;
    window.folder.Write("a.raft", "cluster 3\nsay \"No. #1.\" # Say \"one\".\n");
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    REQUIRE(EditStep(window.workspace, {views::EditStep::Kind::kReplace,
                                        {raft::sim::Say{raft::LocalizedText("Two.")}}})
                .ok());
    window.Settle();
    window.Save();
    CHECK(window.FileHas("a.raft", "\nsay \"Two.\"  # Say \"one\".\n"));
}

TEST_CASE("saving: it asks if later lines fail after the user's actions, and keeps them") {
    Window window;
    window.folder.Write("a.raft", "cluster 3\nsay \"One.\"\nrun 1s\ncrash S1\nsay \"Two.\"\n");
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.Settle();
    window.Do("crash S1");
    window.AddCaption("Mine");
    window.Save();
    CHECK(window.asks());
    CHECK(window.workspace.run().script().source_text.find("run: crash S1") != std::string::npos);
}

TEST_CASE("saving: an edited script stays in recent work if an action has made a line fail") {
    for (const std::string first : {"pause S3", "crash S3"}) {
        for (const std::string way : {"save", "save twice", "caption"}) {
            INFO(first, ", ", way);
            Window window;
            window.Open(
                "# title: R\n# open: complete\nseed 10\ncluster 5\nrun 400ms\nput base 1\nrun "
                "100ms\n");
            window.Press(ImGuiKey_End);
            window.Do(first);
            window.AddCaption("late");
            window.Press(ImGuiKey_Home);
            window.AddCaption("mid");
            if (way == "save twice") window.Save();
            const std::string script = window.workspace.run().script().source_text;
            window.Do("crash S3");
            window.NextPage();
            if (way == "caption") window.AddCaption("last");
            // Saving again makes no second copy.
            for (int i = 0; i < 2; ++i) {
                // "Saved as" would get the click that is meant for Save.
                window.ui.toast_text.clear();
                window.workspace.Notify({});
                window.Save();
                REQUIRE(window.asks() == (way != "save" && i == 0));
                if (window.asks()) window.Click("Replace");
                if (way != "caption")
                    CHECK(raft::HasSubstring(window.ui.toast_text, "Recent work"));
            }
            window.Relaunch();
            int copy_count = 0;
            for (const session::WorkRecord& record : window.workspace.recent().List()) {
                window.workspace.Apply(views::ReopenWork{record.id});
                window.Settle();
                const session::Run& run = window.workspace.run();
                if (!run.has_actions() && run.script().source_text == script) copy_count += 1;
            }
            CHECK(copy_count == 1);
        }
    }
}

TEST_CASE("saving: actions that only delay a script's lines need neither a question nor a copy") {
    Window window;
    window.Open("cluster 3\nsay \"One.\"\nrun 1s\ncrash S1\nsay \"Two.\"\n");
    window.AddCaption("Mine");
    for (const char* const line : {"crash S2", "run 50ms"}) window.Do(line);
    window.NextPage();
    window.Save();
    CHECK(window.FileHas("a.raft", "crash S2"));
    CHECK(window.CountWorkWith("Mine") == 1);
    CHECK_FALSE(raft::HasSubstring(window.ui.toast_text, "Recent work"));
}

TEST_CASE("saving: Redo keeps a what-if run that was made after Undo") {
    Window window;
    for (const char* const line : {"run 1s", "pause S1", "undo", "run 1s"}) window.Do(line);
    for (const ImGuiKey key : {ImGuiKey_W, ImGuiKey_2, ImGuiKey_C}) window.Press(key);
    window.Do("redo");
    CHECK(window.workspace.run().history().now() == raft::sim::kSecond);
    CHECK(window.CountWorkWith("crash S2") == 1);
}

TEST_CASE("saving: a reload waits for an open what-if run") {
    Window window;
    window.folder.Write("a.raft", "cluster 3\nrun 1s\n");
    window.workspace.Apply(views::OpenScenario{"a.raft"});
    window.Settle();
    for (const ImGuiKey key : {ImGuiKey_W, ImGuiKey_2, ImGuiKey_C}) window.Press(key);
    window.folder.Write("a.raft", "cluster 3\nrun 2s\n");
    CHECK(window.workspace.ReloadScript(session::LoadScript("a.raft").value()) ==
          session::FileChange::kDeferred);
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

TEST_CASE("saving: changing a translated text or title shows a warning") {
    Window window;
    window.Open("# title: T\n# title-zh: Ti\ncluster 3\nsay \"One\" zh \"Yi\"\n" + kQuestion);
    SUBCASE("a caption") {
        for (const char* const label : {"Menu", "Addacaption", "Editthisstep"}) window.Click(label);
    }
    SUBCASE("the title") {
        window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
        window.Settle();
        window.Press(ImGuiKey_Tab);  // To Browse.
        window.Press(ImGuiKey_Tab);
    }
    CHECK_FALSE(FindFrameText("losesitstranslations"));
    window.driver.Type("x");
    window.Settle();
    CHECK(FindFrameText("losesitstranslations"));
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

TEST_CASE("saving: Undo of an edit keeps a later what-if run, once") {
    Window window;
    window.AddCaption("Wrong");
    window.ui.Open(Page::kWhatIf);
    window.Settle();
    window.workspace.comparison().Steer(
        {.kind = views::SteerWhatIf::Kind::kDo, .command = raft::sim::Crash{raft::NodeId{2}}});
    window.ui.Open(Page::kSession);
    for (const char* const line : {"undo", "redo", "undo"}) window.Do(line);
    window.AddCaption("Right");
    CHECK(window.CountWorkWith("crash S2") == 1);
}

TEST_CASE("saving: Undo of an edit makes no copy for the script's own branches") {
    Window window;
    window.Open(kTwoBranches);
    window.AddCaption("Wrong");
    for (const char* const line : {"crash S2", "undo", "undo"}) window.Do(line);
    CHECK(window.workspace.run().script().source_text == kTwoBranches);
    CHECK(window.CountWorkWith("crash S1") == 1);
}

TEST_CASE("saving: an edit keeps new bookmarks and later steps") {
    using Kind = views::EditStep::Kind;
    for (const Kind kind : {Kind::kAdd, Kind::kReplace, Kind::kDelete}) {
        Window window;
        window.Open("cluster 3\nrun 10ms\nsay \"One\"\nrun 10ms\n" + kQuestion);
        window.Do("bookmark \"mine\"");
        REQUIRE(
            EditStep(window.workspace, {kind, {raft::sim::Say{raft::LocalizedText("New")}}}).ok());
        window.Settle();
        window.Save("b");
        CHECK(window.FileHas("b.raft", "bookmark \"mine\""));
        CHECK(window.FileHas("b.raft", kQuestion));
        CHECK(window.FileHas("b.raft", "One") == (kind == Kind::kAdd));
    }
}

TEST_CASE("saving: a caption keeps a bookmark that lies ahead") {
    Window window;
    for (const char* const line : {"run 20ms", "bookmark \"mine\"", "goto 10ms"}) window.Do(line);
    window.AddCaption("Early");
    window.Save("b");
    CHECK(window.FileHas("b.raft", "bookmark \"mine\""));
}

TEST_CASE("saving: a bookmark on the way to a page keeps that page") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 1s\n" + kQuestion);
    window.workspace.Apply(views::NarratorRequest{views::NarratorRequest::Kind::kNext});
    window.Do("bookmark \"mine\"");
    window.Save("b");
    CHECK(window.FileHas("b.raft", kQuestion));
}

TEST_CASE("saving: a bookmark that the script cannot take stays in recent work") {
    Window window;
    window.Open(kTwoBranches + "slide \"Last\"\nsay \"End\"\n");
    window.Do("bookmark \"mine\"");
    SUBCASE("a caption") {
        window.AddCaption("New");
    }
    SUBCASE("an edit of the lecture") {
        REQUIRE(EditLecture(window.workspace,
                            {.kind = views::EditLecture::Kind::kRename, .title = "New"})
                    .ok());
    }
    SUBCASE("a jump to a slide") {
        window.workspace.Apply(views::GoToSlide{2});
    }
    CHECK(window.CountWorkWith("bookmark \"mine\"") == 1);
}

TEST_CASE("saving: each branch keeps its questions, even two with the same text") {
    Window window;
    const std::string second = raft::ReplaceAll(kQuestion, "A", "C");
    window.Open("cluster 3\nrun 20ms\n" + kQuestion + "run 20ms\n" + second);
    for (const char* const line : {"goto 10ms", "crash S2"}) window.Do(line);
    SUBCASE("before they are reached") {}
    SUBCASE("afterwards") {
        window.workspace.run().document().FinishScript();
    }
    window.Save("b");
    const std::string text = window.folder.Read("b.raft");
    CHECK(text.find(kQuestion) < text.find("crash S2"));
    CHECK(text.find(second, text.find(kQuestion, text.find("crash S2"))) != text.npos);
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
            CHECK(window.FileHas("b.raft", kQuestion) == rest.ends_with(kQuestion));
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
        window.Save();
        CHECK(window.asks());
    }
}

TEST_CASE("saving: a changed script with branches and questions is saved as a plain run") {
    Window window;
    window.Open(kTwoBranches);
    window.Do("crash S2");
    window.Save();
    REQUIRE(window.asks());
    window.Click("Replace");
    CHECK(FindFrameText("lackssomelines"));
    CHECK_FALSE(PlayedToEnd(window.folder.Read("a.raft")).run().cluster().servers()[1].up());
}

TEST_CASE("saving: after a restart, a copy has all steps of the file") {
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
        CHECK(window.FileHas("b.raft", kQuestion) == has_question);
        CHECK(window.FileHas("b.raft", "Later"));
        CHECK_FALSE(window.reports_missing_steps());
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
    for (const Page page : {Page::kStart, Page::kMockExam, Page::kWhatIf, Page::kExperiments,
                            Page::kRules, Page::kStateEditor, Page::kDiskEditor}) {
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

TEST_CASE("saving: Ctrl+S on the what-if page saves its run too") {
    Window window;
    window.Do("run 1s");
    for (const ImGuiKey key : {ImGuiKey_W, ImGuiKey_2, ImGuiKey_C}) window.Press(key);
    REQUIRE(window.ui.page == Page::kWhatIf);
    window.Save("b");
    CHECK(window.FileHas("b.raft", "crash S2"));
}

TEST_CASE("saving: Ctrl+R reloads a changed file in the slide editor") {
    Window window;
    window.Open(kTwoSlides);
    window.ui.Open(Dialog::kEditSlides);
    window.Settle();
    window.Click("Dropslide");
    const std::string text = kTwoSlides + "say \"Three\"\n";
    window.folder.Write("a.raft", text);
    REQUIRE(window.workspace.ReloadScript(session::LoadScript("a.raft").value()) ==
            session::FileChange::kDeferred);
    REQUIRE(window.ui.top_dialog() == Dialog::kEditSlides);
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_R);
    window.Settle();
    CHECK(window.workspace.run().script().source_text == text);
    CHECK_FALSE(window.Quit());  // The edit is still there.
}

TEST_CASE("saving: Ctrl+S includes the caption that is being typed, but no abandoned one") {
    Window window;
    window.Open("cluster 3\n" + kQuestion);
    for (const char* const label : {"Menu", "Addacaption"}) window.Click(label);
    window.driver.Type("Draft");
    SUBCASE("being typed") {
        window.folder.Write("b.raft", "cluster 5\n");
        window.Save("b");
        REQUIRE(window.asks());
        window.Click("Replace");
        CHECK(window.folder.Read("b.raft").ends_with(kQuestion + "say \"Draft\"\n"));
        CHECK(window.Quit());
    }
    SUBCASE("abandoned") {
        window.ui.Close(Dialog::kAuthoring);
        window.Settle();
        window.Save("b");
        CHECK(window.folder.Read("b.raft").ends_with(kQuestion));
    }
}

TEST_CASE("saving: Save includes the slide that is being reworded") {
    Window window;
    window.Open(kTwoSlides);
    window.ui.Open(Dialog::kEditSlides);
    window.Settle();
    window.Click("Rewordslide");
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    window.driver.Type("Draft");
    window.Click("Saveandshare");
    window.Press(ImGuiKey_Enter);
    CHECK(window.FileHas("a.raft", raft::ReplaceAll(kTwoSlides, "One", "Draft")));
    CHECK(window.ui.top_dialog() == Dialog::kEditSlides);
}

TEST_CASE("saving: a rewording survives closing the dialog, and another edit") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\n");
    for (const char* const label : {"Menu", "Addacaption", "Editthisstep"}) window.Click(label);
    window.driver.Type("Draft");
    window.ui.Close(Dialog::kAuthoring);
    window.AddCaption("Two");
    window.ui.toast_text.clear();
    window.Press(ImGuiKey_PageUp);
    for (const char* const label : {"Menu", "Addacaption", "Editthisstep"}) window.Click(label);
    window.Press(ImGuiKey_Enter);
    window.Save();
    CHECK(window.FileHas("a.raft", "Draft"));
    CHECK(window.FileHas("a.raft", "say \"Two\""));
}

TEST_CASE("saving: a file that lacks edited steps does not take their place") {
    Window window;
    const std::string store = window.folder.At("state/last.raft");
    window.workspace.recent().UseStore(store);
    window.Open(kTwoBranches);
    window.AddCaption("Mine");
    window.Do("crash S2");
    window.Save("b");
    REQUIRE(window.FileHas("b.raft", "crash S2"));
    REQUIRE_FALSE(window.FileHas("b.raft", kQuestion));
    CHECK_FALSE(window.Quit());
    window.Press(ImGuiKey_Escape);
    window.workspace.Flush();
    window.workspace = session::Workspace(ScriptOf("cluster 3\n"));
    window.workspace.recent().UseStore(store);
    window.workspace.Narrate();
    window.workspace.Apply(views::OpenScenario{"b.raft"});
    window.Settle();
    window.workspace.Apply(views::Restart{});
    window.Settle();
    window.Save("c");
    CHECK(window.FileHas("c.raft", kQuestion + "say \"Mine\""));
    CHECK(window.Quit());
}

TEST_CASE("saving: adding the step of one tab keeps what was typed on another") {
    Window window;
    for (const char* const label : {"Menu", "Addacaption", "Question"}) window.Click(label);
    window.driver.Type("Unasked");
    window.Click("Caption");
    window.driver.Type("Added\n");
    window.Settle();
    REQUIRE(window.workspace.run().narration().text.english() == "Added");
    window.ui.requested_dialog = Dialog::kAuthoring;
    window.Settle();
    CHECK(FindFrameText("Typethecaption"));
    window.Click("Question");
    CHECK(FindFrameText("Unasked"));
}

TEST_CASE("saving: typed text stays with its work, and quitting asks about it") {
    for (const bool is_rewording : {false, true}) {
        CAPTURE(is_rewording);
        Window window;
        const auto open = [&](const std::string& path) {
            window.workspace.Apply(views::OpenScenario{path});
            window.Settle();
            window.OpenDialog(Dialog::kAuthoring);
            if (is_rewording) window.Click("Editthisstep");
        };
        for (const char* const name : {"a.raft", "b.raft"})
            window.folder.Write(name, "cluster 3\nsay \"One\"\n");
        open("a.raft");
        window.driver.Type("Draft");
        for (int i = 0; i < 2; ++i) window.Press(ImGuiKey_Escape);
        open("b.raft");
        CHECK_FALSE(FindFrameText("Draft"));
        window.Save();
        CHECK_FALSE(window.FileHas("b.raft", "Draft"));
        CHECK_FALSE(window.Quit());
        window.Press(ImGuiKey_Escape);
        open("a.raft");
        window.Save();
        CHECK(window.FileHas("a.raft", "Draft"));
        CHECK(window.Quit());
    }
}

TEST_CASE("saving: a rewording stays with its version when the file changes") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\n");
    window.BeginRewording("Draft");
    window.folder.Write("a.raft", "cluster 3\nsay \"Two\"\n");
    REQUIRE(window.Reload() == session::FileChange::kDeferred);
    window.workspace.Apply(views::Restart{});
    window.Settle();
    window.Click("Reopenthepreviousrun");
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Editthisstep");
    CHECK(FindFrameText("Draft"));
}

TEST_CASE("saving: a rewording can be discarded, also once its step is gone") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 1s\nsay \"Two\"\n");
    window.BeginRewording("Typed");
    window.OpenDialog(Dialog::kAuthoring);
    SUBCASE("on its step") {
        for (const char* const label : {"Editthisstep", "Discarddraft", "Discard"})
            window.Click(label);
        CHECK_FALSE(FindFrameText("Typed"));
    }
    SUBCASE("with all others") {
        for (const char* const label : {"Saveandshare", "Discardalldrafts", "Discard"})
            window.Click(label);
    }
    SUBCASE("its step is deleted") {
        window.Click("Deletethisstep");
        CHECK(window.workspace.work().has_draft());
        window.OpenDialog(Dialog::kAuthoring);
        for (const char* const label : {"Continueithere", "Discarddraft", "Discard"})
            window.Click(label);
    }
    CHECK(window.workspace.recent().FindIf(
              [](const session::Work& one) { return one.has_draft(); }) == nullptr);
}

TEST_CASE("saving: drafts that fit a lecture's changed file do not keep it from being reloaded") {
    Window window;
    window.Open(kTwoSlides);
    window.BeginRewording("Typed");
    window.workspace.work().drafts().new_step.question.typed = "Unasked";
    const session::WorkId id = window.workspace.work().id();
    window.Do("cluster 5");
    window.folder.Write("a.raft", kTwoSlides + "say \"Outside\"\n");
    REQUIRE(AddToLecture(window.workspace, {.work_id = id}).ok());
    CHECK(raft::HasSubstring(window.workspace.run().script().source_text, "Outside"));
    const views::StepDrafts& drafts = window.workspace.work().drafts();
    CHECK((drafts.new_step.has_text() && drafts.rewordings.at(0).is_pending()));
}

TEST_CASE("saving: a rewording continues when its step gets the title of a deleted one") {
    Window window;
    window.Open("cluster 3\nslide \"Shared\"\nsay \"One\"\nrun 1s\nsay \"Two\"\n");
    window.NextPage();
    window.BeginRewording("Typed");
    window.Press(ImGuiKey_PageUp);
    for (const char* const label : {"Deletethisstep", "Editthisstep"}) {
        window.OpenDialog(Dialog::kAuthoring);
        window.Click(label);
    }
    window.Click("Replace");
    CHECK(window.workspace.run().narration().text.english() == "Typed");
    CHECK(window.workspace.run().narration().slide.title.english() == "Shared");
}

TEST_CASE("saving: no other control discards a typed question") {
    Window window;
    window.Open("cluster 3\nrun 20ms\nsay \"One\"\n");
    views::StepDraft& draft = window.workspace.work().drafts().new_step;
    draft.question.typed = "Unasked";
    draft.choices[0].text.typed = "Nobody";
    SUBCASE("an edit that makes new work, and Start over") {
        for (const char* const line : {"goto 10ms", "crash S1"}) window.Do(line);
        window.AddCaption("Two");
        window.workspace.Apply(views::Restart{});
        window.Settle();
    }
    SUBCASE("a rewording, and the choices for servers") {
        window.OpenDialog(Dialog::kAuthoring);
        for (const char* const label : {"Editthisstep", "Question", "Onechoiceperserver"})
            window.Click(label);
    }
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Question");
    CHECK(FindFrameText("Unasked"));
    CHECK(FindFrameText("Nobody"));
    window.Click("Saveandshare");
    CHECK(FindFrameText("isleftout"));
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
    window.Save("b");
    CHECK(window.FileHas("b.raft", kQuestion));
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

TEST_CASE("saving: a draft of a note keeps its targets, even those that are not in the logs") {
    Window window;
    views::StepDraft& draft = window.workspace.work().drafts().new_step;
    draft.note.typed = "Look";
    draft.note_targets.entries = {{window.workspace.run().cluster().servers()[0].id(), 3}};
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Note");
    CHECK(draft.note_targets.entries.size() == 1);
    window.Click("Cleartheselection");
    CHECK(draft.note_targets.entries.empty());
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

TEST_CASE("saving: drafts are autosaved") {
    Window window;
    window.Open("cluster 3\nsay \"One\" zh \"一\"\n");
    window.Relaunch();
    window.BeginRewording("Typed");
    window.workspace.work().drafts().new_step.choices[1] = {{"No \"one\""}, true};
    CHECK(window.Quit());
    window.Relaunch();
    const views::AuthoredChoice choice = window.workspace.work().drafts().new_step.choices.at(1);
    CHECK((choice.text.typed == "No \"one\"" && choice.is_correct));
    window.OpenDialog(Dialog::kAuthoring);
    for (const char* const label : {"Editthisstep", "Replace"}) window.Click(label);
    window.Relaunch();
    CHECK(window.workspace.run().narration().text.english() == "Typed");
    CHECK(window.workspace.work().drafts().rewordings.empty());
}

TEST_CASE("saving: edited panels outlast a restart, a new caption, and Save and Open") {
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
    window.Relaunch();
    CHECK(has_edits());
    CHECK(window.workspace.work().has_unsaved_changes());
    window.Save();
    CHECK_FALSE(window.workspace.work().has_unsaved_changes());

    window.folder.Write("b.raft", window.folder.Read("a.raft"));
    window.workspace.Apply(views::OpenScenario{"b.raft"});
    window.Settle();
    CHECK(has_edits());
    window.Save();
    CHECK_FALSE(window.asks());
    CHECK(window.folder.Read("b.raft") == window.folder.Read("a.raft"));
    window.Do("goto 10ms");
    window.AddCaption("Early");
    window.NextPage();
    CHECK(has_edits());
}

TEST_CASE("saving: damaged panels are dropped, and Save asks before it deletes them") {
    Window window;
    std::string text = kTwoSlides;
    std::size_t count = 0;
    SUBCASE("no JSON") {
        text += "# edited-panel: {\n";
    }
    SUBCASE("too many, with bad annotations") {
        for (int i = 0; i < 201; ++i)
            text += "# edited-panel: {\"annotations\":[\"?\"],\"mark\":1}\n";
        count = 200;
    }
    window.Open(text);
    CHECK(window.workspace.work().panels() == std::vector<views::EditedPanel>(count));
    window.Save();
    CHECK(window.asks());
}

TEST_CASE("saving: damaged records and drafts are harmless") {
    CHECK_FALSE(
        session::ParseRecord("{\"a\":" + std::string(99, '[') + std::string(99, ']') + "}"));
    CHECK(session::ParseRecord(session::FormatRecord({.drafts = '"' + std::string(999, '[')})));
    CHECK(session::ParseDrafts(R"({"rewordings":[{"language":99}]})").rewordings.at(0).language ==
          raft::Language{});
}

TEST_CASE("saving: panels neither change a lesson nor reach its students") {
    Window window;
    const std::string lesson = "# lesson: own\ncluster 3\n" + kQuestion;
    window.Open(lesson);
    const std::string link = session::EmbeddedScriptLink("a.raft", "").value();
    window.AddPanel("Mine");
    window.OpenDialog(Dialog::kSave);
    window.Click("Save");
    REQUIRE(window.FileHas("a.raft", "Mine"));
    CHECK(session::LoadScript("a.raft").value().homework.lesson_text == lesson);
    CHECK(session::EmbeddedScriptLink("a.raft", "").value() == link);
}

TEST_CASE("saving: Start over keeps the file to which panels were saved") {
    Window window;
    SUBCASE("a plain script") {
        window.Open("cluster 3\nrun 1s\n");
    }
    SUBCASE("with a question") {
        window.Open("cluster 3\n" + kQuestion);
    }
    window.AddPanel("Mine");
    window.Save();
    REQUIRE(window.FileHas("a.raft", "Mine"));
    for (int i = 0; i < 2; ++i) {
        window.workspace.Apply(views::Restart{});
        window.Settle();
        CHECK(window.workspace.work().file().path == window.folder.At("a.raft"));
        CHECK(window.panel_captions() == "Mine");
        window.Relaunch();
    }
}

TEST_CASE("saving: a reload keeps unsaved panels, and Save asks if the file has others") {
    Window window;
    std::string text = "cluster 3\n" + kQuestion;
    SUBCASE("a scenario") {}
    SUBCASE("a lesson") {
        text.insert(0, "# lesson: own\n");
    }
    window.Open(text);
    window.AddPanel("Mine");
    for (const char* const line : {"# edited-panel: {\"caption\":\"Theirs\"}\n", "say \"Two\"\n"}) {
        text += line;
        window.folder.Write("a.raft", text);
        CHECK(window.Reload() == session::FileChange::kReloaded);
        window.Settle();
        window.Relaunch();
        CHECK(window.panel_captions() == "Mine");
    }
    window.OpenDialog(Dialog::kSave);
    window.Click("Save");
    CHECK(window.asks());
}

TEST_CASE("saving: a side run begins with the current panels, and a new step keeps its own") {
    Window window;
    window.Open(kTwoSlides);
    window.AddPanel("A");
    window.Do("crash S1");
    REQUIRE(window.workspace.run().lesson().has_origin());
    CHECK(window.panel_captions() == "A");
    window.AddPanel("B");
    window.OpenDialog(Dialog::kAuthoring);
    window.driver.Type("New\n");
    window.Settle();
    REQUIRE_FALSE(window.workspace.run().lesson().has_origin());
    CHECK(window.panel_captions() == "AB");
}

TEST_CASE("saving: only drafts that cannot be autosaved stay in memory and make Quit ask") {
    Window window;
    window.Relaunch();
    session::RecentWork& recent = window.workspace.recent();
    const auto add_draft = [&](std::unique_ptr<session::Run> run) {
        session::Work& work = recent.Add(std::make_unique<session::Work>(std::move(run)));
        work.drafts().new_step.caption.typed = "Typed";
        return work.id();
    };
    const auto start = std::make_shared<const raft::sim::Cluster>(window.workspace.run().cluster());
    const session::WorkId scene =
        add_draft(std::make_unique<session::Run>(session::Document({}, start), /*narrates=*/false));
    std::vector<session::WorkId> ids(52);
    for (session::WorkId& id : ids) id = add_draft(window.workspace.run().Copy());
    recent.Trim({&window.workspace.work()});
    CHECK(recent.Find(scene) != nullptr);
    CHECK(recent.Find(ids.front()) == nullptr);
    CHECK_FALSE(recent.store()->Find(ids.front()).value_or(session::WorkRecord()).drafts.empty());
    CHECK(QuestionBeforeQuit(window.workspace, window.ui));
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

TEST_CASE("saving: an undone action is not replayed, although a what-if run needs it") {
    Window window;
    for (const char* const line : {"cluster 3", "run 1s"}) window.Do(line);
    for (const ImGuiKey key :
         {ImGuiKey_P, ImGuiKey_RightArrow, ImGuiKey_W, ImGuiKey_C, ImGuiKey_Escape})
        window.Press(key);
    REQUIRE(window.workspace.run().history().branches().size() == 2);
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
            const std::string saved = AuthoredScriptText(window.workspace.run(), "", false,
                                                         session::KeptBranches::kCurrent)
                                          .value();
            CAPTURE(saved);
            CHECK(raft::HasSubstring(saved, is_finished ? "Two" : kQuestion));
            CHECK((raft::HasSubstring(saved, "put x") &&
                   saved.find("put x") == saved.rfind("put x")));
            window.NextPage();
            CHECK(window.workspace.run().narration().text.english() == "Two");
            CHECK_FALSE(window.workspace.run().cluster().servers()[2].up());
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

TEST_CASE("saving: a file that was moved, as a download is, gets its unsaved edits back") {
    Window window;
    window.AddCaption("Saved");
    window.Save("a");
    window.AddCaption("Unsaved");
    window.Do("cluster 5");
    window.Relaunch();
    std::filesystem::rename("a.raft", "a (1).raft");
    window.workspace.Apply(views::OpenScenario{"a (1).raft"});
    window.Settle();
    window.Save();
    CHECK(window.FileHas("a (1).raft", "Unsaved"));
}

TEST_CASE("saving: a file that cannot be examined does not count as moved") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\n");
    window.AddCaption("Unsaved");
    const session::WorkId id = window.workspace.work().id();
    std::filesystem::rename("a.raft", "b.raft");
    std::filesystem::create_symlink("a.raft", "a.raft");
    window.workspace.Apply(views::OpenScenario{"b.raft"});
    window.Settle();
    CHECK(window.workspace.work().id() != id);
}

TEST_CASE("saving: a saved lecture follows its file after a restart, and its saved version stays") {
    Window window;
    window.Open(kTwoSlides);
    REQUIRE(
        EditLecture(window.workspace, {.kind = views::EditLecture::Kind::kRename, .title = "Mine"})
            .ok());
    window.Settle();
    window.Save();
    window.Relaunch();
    const session::WorkId id = window.workspace.work().id();
    const std::string text = kTwoSlides + "say \"Outside\"\n";
    SUBCASE("on screen") {
        window.Open(window.folder.Read("a.raft"));
        window.folder.Write("a.raft", text);
        CHECK(window.Reload() == session::FileChange::kReplaced);
    }
    SUBCASE("when an example is added") {
        window.Do("cluster 5");
        window.folder.Write("a.raft", text);
        REQUIRE(AddToLecture(window.workspace, {.work_id = id}).ok());
    }
    window.Settle();
    CHECK(raft::HasSubstring(window.workspace.run().script().source_text, "Outside"));
    CHECK(window.CountWorkWith("# title: Mine") == 1);
}

TEST_CASE("saving: Ctrl+R on the what-if page reloads the file, and offers the what-if run back") {
    Window window;
    window.Open("cluster 3\nrun 1s\n");
    for (const ImGuiKey key : {ImGuiKey_W, ImGuiKey_2, ImGuiKey_C}) window.Press(key);
    window.folder.Write("a.raft", "cluster 5\n");
    REQUIRE(window.Reload() == session::FileChange::kDeferred);
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_R);
    window.Settle();
    CHECK(window.workspace.run().cluster().servers().size() == 5);
    window.Click("Reopenthepreviousrun");
    CHECK(raft::HasSubstring(SessionText(window.workspace.run()), "crash S2"));
}

TEST_CASE("saving: Back on the what-if page keeps the later actions") {
    Window window;
    window.Open("cluster 5\nrun 1s\n");
    for (const ImGuiKey key : {ImGuiKey_W, ImGuiKey_2, ImGuiKey_C, ImGuiKey_RightArrow, ImGuiKey_3,
                               ImGuiKey_C, ImGuiKey_LeftArrow, ImGuiKey_LeftArrow})
        window.Press(key);
    const auto action_count = [&] {
        return window.workspace.comparison().runs()->actions().size();
    };
    REQUIRE(action_count() == 1);
    SUBCASE("stepping forward") {
        for (int i = 0; i < 2; ++i) window.Press(ImGuiKey_RightArrow);
        CHECK(action_count() == 2);
    }
    SUBCASE("playing") {
        window.Press(ImGuiKey_Space);
        CHECK(action_count() == 2);
    }
    SUBCASE("undoing the first action") {
        window.Press(ImGuiKey_LeftArrow);
        CHECK(action_count() == 0);
    }
    SUBCASE("closing the page at once") {}
    window.ui.Open(Page::kSession);
    window.Settle();
    CHECK(window.CountWorkWith("crash S3") == 1);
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

TEST_CASE("saving: a step that the script cannot take stays a draft, and the run is saved") {
    for (const std::string& text : {kTwoSlides + kTwoSlides, kTwoBranches}) {
        CAPTURE(text);
        Window window;
        window.Open(text);
        window.Do("crash S2");
        window.OpenDialog(Dialog::kAuthoring);
        CHECK(FindFrameText("Nostepcanbeadded"));
        window.driver.Type("Typed");
        window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
        window.Settle();
        CHECK_FALSE(FindFrameText("isincluded"));
        CHECK(FindFrameText("isleftout"));
        window.Save("b");
        CHECK(window.FileHas("b.raft", "crash S2"));
        CHECK(window.folder.Read("a.raft") == text);
        CHECK(window.workspace.script_work().has_draft());
    }
}

TEST_CASE("saving: typing continues a reopened draft") {
    for (const std::string button : {"Caption", "Note", "Question", "Editthisstep"}) {
        CAPTURE(button);
        Window window;
        window.Open("cluster 3\nsay \"One\"\n");
        for (const std::string part : {"Begun", "Continued"}) {
            window.OpenDialog(Dialog::kAuthoring);
            // The dialog opens on the caption, and later on the tab that was used last.
            if (button == "Editthisstep" || (part == "Begun" && button != "Caption"))
                window.Click(button);
            window.driver.Type(part);
            window.Settle();
            REQUIRE(window.workspace.work().has_draft());
            for (int i = 0; i < 2 && !window.ui.dialogs.empty(); ++i) window.Press(ImGuiKey_Escape);
        }
        const views::StepDrafts& drafts = window.workspace.work().drafts();
        const views::StepDraft& draft =
            drafts.rewordings.empty() ? drafts.new_step : drafts.rewordings.back().draft;
        CHECK(draft.caption.typed + draft.note.typed + draft.question.typed == "BegunContinued");
    }
}

TEST_CASE("saving: dropping an answer does not make another slide the answer") {
    const auto becomes_answer = [](const std::string& rest) {
        Window window;
        window.Open("cluster 3\nslide \"Q\"\n" + kQuestion + "slide \"A\"\nsay \"Because\"\n" +
                    rest);
        window.workspace.run().GoToPage(2);
        window.Settle();
        window.ui.Open(Dialog::kEditSlides);
        window.Settle();
        window.Click("Dropslide");
        CHECK_FALSE(raft::HasSubstring(window.workspace.run().script().source_text, "Because"));
        window.workspace.run().GoToPage(2);
        return !window.workspace.run().narration().judged_answer.choices.empty();
    };
    CHECK(becomes_answer("say \"Moreover\"\n"));
    CHECK_FALSE(becomes_answer("slide \"Other\"\nsay \"Unrelated\"\n"));
    CHECK_FALSE(becomes_answer("slide \"Other\"\nsay \"Next\"\n" + kQuestion));
    CHECK_FALSE(becomes_answer(kTwoSlides));
}

TEST_CASE("saving: dropping a question does not give the previous one an answer") {
    Window window;
    window.Open("cluster 3\nslide \"Q\"\n" + kQuestion + kQuestion +
                "say \"Because\"\nslide \"Other\"\nsay \"Unrelated\"\n");
    window.workspace.run().GoToPage(2);
    const auto result = EditStep(window.workspace, {views::EditStep::Kind::kDelete});
    REQUIRE(result.ok());
    window.workspace.run().GoToPage(2);
    CHECK(window.workspace.run().narration().text.english() == "Unrelated");
    CHECK(window.workspace.run().narration().judged_answer.choices.empty());
}

TEST_CASE("saving: it asks before it rewrites lines that have run") {
    for (const std::string line :
         {"put a 1", "put a 1 # why", "crash leader", "run until leader"}) {
        CAPTURE(line);
        Window window;
        window.Open("cluster 3\nrun 1s\n" + line + "\nrun 1s\n");
        window.workspace.run().document().FinishScript();
        window.Do("put b 2");
        window.Save();
        CHECK(window.FileHas("a.raft", line));
        if (line == "put a 1") CHECK_FALSE(window.asks());
    }
}

TEST_CASE("saving: a caption leaves the lines of a script that was only watched") {
    const std::string start = "cluster 3\nrun until leader # Wait.\n\n# Why.\nput a 1\n";
    const std::string end = "run 2s\ncrash S1\n";
    const std::string half = "run 999.999ms\nstep\n";  // Each second ends with an event.
    const raft::Micros crash_time = PlayedToEnd(start + end).run().cluster().now();
    for (const raft::Micros time : {crash_time - raft::sim::kSecond, crash_time + 1000}) {
        Window window;
        window.Open(start + end);
        window.workspace.run().document().SkipTo(time);
        window.workspace.run().document().Pause();
        window.AddCaption("Here");
        CHECK(window.workspace.run().cluster().now() == time);
        window.Save();
        CHECK(window.FileHas(
            "a.raft", start + (time < crash_time ? half + "say \"Here\"\n" + half + "crash S1\n"
                                                 : end + "run 1ms\nsay \"Here\"\n")));
    }
}

TEST_CASE("saving: a draft that is continued on another step keeps that step's other texts") {
    const std::string slide = "slide \"T\"\npoint \"P\"\nspeaker-note \"N\"\n";
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 1s\n" + slide + "say \"Two\"\n");
    window.ui.in_present_mode = window.ui.shows_title_slide = false;
    window.BeginRewording("Typed");
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Deletethisstep");
    window.OpenDialog(Dialog::kAuthoring);
    for (const char* const label : {"Editthisstep", "Continueithere", "Replace"})
        window.Click(label);
    CHECK(window.workspace.run().script().source_text.ends_with(slide + "say \"Typed\"\n"));
}

TEST_CASE("saving: a draft outlasts the Undo of its step, and Recent work marks it") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\n");
    window.BeginRewording("Reworded");
    window.OpenDialog(Dialog::kAuthoring);
    for (const char* const label : {"Editthisstep", "Replace"}) window.Click(label);
    window.BeginRewording("Typed");
    window.Do("undo");
    CHECK(QuestionBeforeQuit(window.workspace, window.ui));
    window.OpenDialog(Dialog::kRecentWork);
    CHECK(FindFrameText("Hasadraft"));
    window.Press(ImGuiKey_Escape);
    window.OpenDialog(Dialog::kAuthoring);
    for (const char* const label : {"Editthisstep", "Continueithere", "Replace"})
        window.Click(label);
    CHECK(window.workspace.run().narration().text.english() == "Typed");
    CHECK_FALSE(window.workspace.work().has_draft());
}

TEST_CASE("saving: the dialog says that points need a title") {
    Window window;
    window.workspace.work().drafts().new_step = {.points = {{"Point"}}, .caption = {"Caption"}};
    window.OpenDialog(Dialog::kAuthoring);
    CHECK(FindFrameText("Pointsneedaslidetitle"));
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
    window.Open(kTwoSlides);
    const raft::sim::Say caption{raft::LocalizedText("Mine")};
    REQUIRE(EditStep(window.workspace, {views::EditStep::Kind::kAdd, {caption}}).ok());
    window.Settle();
    window.Relaunch();
    session::Workspace other = std::move(session::StartWorkspace({}, store).value());
    other.Narrate();
    other.FinishWork();
    REQUIRE(EditStep(other, {views::EditStep::Kind::kDelete}).ok());
    other.FinishWork();
    REQUIRE(other.work().SaveAs(other.work().file().path, other.run().script().source_text).ok());
    other.Flush();
    SUBCASE("it is idle") {
        window.workspace.recent().SaveIfDue(raft::sim::kSecond);
        window.workspace.recent().Finish();
    }
    SUBCASE("it reloads the file") {
        REQUIRE(window.Reload() == session::FileChange::kDeferred);
        window.workspace.Apply(views::Restart{});
        window.workspace.FinishWork();
        CHECK_FALSE(raft::HasSubstring(window.workspace.run().script().source_text, "Mine"));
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
              other.recent().store()->List(), "Mine",
              [](const session::WorkRecord& record) { return record.summary.page_text; }) == 1);
}

TEST_CASE("saving: Undo outlasts what another window does to closed work") {
    Window window;
    window.workspace.recent().UseStore(window.folder.At("state/last.raft"));
    window.Open(kTwoSlides);
    const auto add = [](session::Workspace& workspace, const char* text) {
        const raft::sim::Say caption{raft::LocalizedText(text)};
        REQUIRE(EditStep(workspace, {views::EditStep::Kind::kAdd, {caption}}).ok());
        workspace.FinishWork();
    };
    const auto has = [&](const char* text) {
        return raft::HasSubstring(window.workspace.run().script().source_text, text);
    };
    add(window.workspace, "Kept");
    window.Settle();
    add(window.workspace, "Mine");
    window.Settle();
    REQUIRE(EditStep(window.workspace, {views::EditStep::Kind::kDelete}).ok());
    window.Settle();
    const std::string path = window.workspace.work().file().path;
    window.ui.in_present_mode = false;
    window.Settle();
    window.folder.Write("b.raft", "cluster 3\nrun 1ms\n");
    window.workspace.Apply(views::OpenScenario{"b.raft"});
    window.Settle();
    window.workspace.Flush();
    session::Workspace other = std::move(
        session::StartWorkspace({.file = path}, window.folder.At("state/last.raft")).value());
    other.Narrate();
    other.FinishWork();
    add(other, "Theirs");
    other.Flush();
    window.workspace.Apply(views::OpenScenario{path});
    window.Settle();
    INFO(window.workspace.run().script().source_text);
    REQUIRE((has("Theirs") && !has("Mine")));
    for (int i = 0; i < 2; ++i) window.Do("undo");
    CHECK(has("Mine"));
}

TEST_CASE("saving: Recent work says that a file is emptied or missing") {
    Window window;
    window.AddCaption("Saved");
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

TEST_CASE("saving: it asks before it drops the comments of a deleted example or slide") {
    const std::string plain = kTwoSlides + kTwoSlides;
    const std::string on_line = "cluster 3\nslide \"A\"\nsay \"One\" # Mine\n" + kTwoSlides;
    struct Case {
        std::string text;
        std::size_t example_slide;  // 0 drops the first slide instead.
        bool asks;
    };
    for (const Case& test :
         {Case{"# Mine\n\n" + plain, 1, true}, Case{plain + "\n# Mine\n", 3, true},
          Case{plain + "\n# Mine\n", 1, false}, Case{on_line, 1, true}, Case{on_line, 0, true}}) {
        CAPTURE(test.text);
        Window window;
        window.Open("# title: T\n\n" + test.text);
        window.ui.Open(Dialog::kEditSlides);
        window.Settle();
        if (test.example_slide == 0) {
            window.Click("Dropslide");
        } else {
            REQUIRE(EditLecture(window.workspace,
                                {views::EditLecture::Kind::kDelete, test.example_slide})
                        .ok());
            window.Settle();
        }
        window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
        window.Settle();
        CHECK(window.FileHas("a.raft", "# Mine"));
        REQUIRE(window.asks() == test.asks);
        if (test.asks) window.Click("Replace");
        CHECK_FALSE(window.workspace.work().has_unsaved_edit());
    }
}

TEST_CASE("saving: an undone edit can be redone after the file has changed") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\n");
    window.AddCaption("Mine");
    window.Do("undo");
    const session::WorkId id = window.workspace.work().id();
    const std::string changed = "cluster 3\nsay \"Other\"\n";
    window.folder.Write("a.raft", changed);
    REQUIRE(window.Reload() == session::FileChange::kDeferred);
    window.workspace.Apply(views::Restart{});
    window.Settle();
    CHECK(window.workspace.run().script().source_text == changed);
    window.workspace.Apply(views::ReopenWork{id});
    window.Do("redo");
    CHECK(raft::HasSubstring(window.workspace.run().script().source_text, "Mine"));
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

TEST_CASE("saving: restored edits say that --seed was ignored") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\n");
    window.AddCaption("Mine");
    window.Relaunch();
    const auto warning = [&](const session::StartOptions& options) {
        const auto started = session::StartWorkspace(options, window.folder.At("state/last.raft"));
        return StartWarning(options, started.value());
    };
    window.folder.Write("b.raft", "cluster 5\n");
    CHECK(raft::HasSubstring(warning({.file = "a.raft", .seed = 7}).english(), "--seed"));
    CHECK(warning({.file = "a.raft"}).empty());
    CHECK(warning({.file = "b.raft", .seed = 7}).empty());
}

TEST_CASE("saving: what is typed after Open file is the path") {
    Window window;
    window.folder.Write("b.raft", "cluster 7\n");
    for (const char* const label : {"Menu", "Openfile"}) window.Click(label);
    window.driver.Type("b.raft\n");
    window.Settle();
    CHECK(window.workspace.work().file().path.ends_with("b.raft"));
}

TEST_CASE("saving: the dialog that saves an edited script is titled so") {
    Window window;
    window.AddCaption("Mine");
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_S);
    window.Settle();
    REQUIRE(window.ui.IsOpen(Dialog::kAuthoring));
    CHECK(FindFrameText("Saveasascript"));
}

TEST_CASE("saving: the message about a reload names Recent work once") {
    Window window;
    window.AddCaption("Mine");
    window.Save("a");
    window.folder.Write("a.raft", "cluster 3\nsay \"Other\"\n");
    REQUIRE(window.Reload() == session::FileChange::kReplaced);
    const std::string message = "The previous version is in Recent work.";
    window.ui.toast_text = message;
    window.Settle();
    CHECK(window.ui.toast_text == message);
    CHECK(FindFrameText("Reopenthepreviousrun"));
}

TEST_CASE("saving: Enter goes to the next row of a list, and never selects typed text") {
    Window window;
    window.OpenDialog(Dialog::kAuthoring);
    const views::StepDraft& draft = window.workspace.work().drafts().new_step;
    const auto type_near = [&](const char* label, render::Vec2 offset) {
        window.driver.Click(FindFrameText(label).value() + offset);
        window.Settle();
        window.driver.Type("one\ntwo\nthree");
        window.Settle();
    };
    SUBCASE("speaker notes") {
        type_near("Speakernotes", {20, 29});
        CHECK(draft.speaker_notes.at(0).typed == "one");
        CHECK(draft.speaker_notes.at(2).typed == "three");
    }
    SUBCASE("a question and its choices") {
        window.Click("Question");
        window.driver.Type("Who\n?");
        type_near("Right", {200, 4});
        CHECK(draft.question.typed == "Who?");
        CHECK(draft.choices.at(1).text.typed == "one");
        CHECK(draft.choices.at(3).text.typed == "three");
    }
}

TEST_CASE("saving: on the web, Enter in a list goes to the next row, and does not add the step") {
    Window window;
    views::HtmlPage& page = window.ui.view_state.Of<views::HtmlPage>();
    page.is_enabled = true;
    window.workspace.work().drafts().new_step = {.points = {{"one"}}, .caption = {"Mine"}};
    window.OpenDialog(Dialog::kAuthoring);
    page.input = {"authoring entered", "authoring point-0"};
    window.driver.DrawFrame(0);
    CHECK(window.workspace.work().has_draft());
    const std::string& html = page.parts[views::HtmlPage::kDialog];
    CHECK(html.find("point-1") < html.find("autofocus"));
    CHECK(html.find("autofocus") < html.find("speaker-note-0"));
}

TEST_CASE("saving: Discard draft keeps its place, and asks first") {
    Window window;
    window.OpenDialog(Dialog::kAuthoring);
    const render::Vec2 place = FindFrameText("Discarddraft").value();
    window.driver.Type("Mine\n");
    window.OpenDialog(Dialog::kAuthoring);
    CHECK(FindFrameText("Discarddraft") == place);
    window.driver.Type("Typed");
    window.Click("Discarddraft");
    window.driver.Click(place);
    window.Click("Keepit");
    CHECK(window.workspace.work().has_draft());
}

TEST_CASE("saving: a caption in the past keeps the time after the last action") {
    Window window;
    SUBCASE("after an action") {
        window.Do("crash S1");
    }
    SUBCASE("beyond the end of a watched script") {
        window.Open("cluster 3\nrun 100ms\n");
    }
    for (const char* const line : {"goto 247ms", "goto 70ms"}) window.Do(line);
    window.AddCaption("Mine");
    const session::Workspace whole = PlayedToEnd(window.workspace.run().script().source_text);
    CHECK(whole.run().history().now() == 247 * raft::sim::kMillisecond);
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
    window.AddCaption("Mine");
    window.Save("a");
    window.folder.Write("a.raft", "cluster 3\nsay \"Other\"\n");
    REQUIRE(window.Reload() == session::FileChange::kReplaced);
    window.Settle();
    window.Click("Reopenthepreviousrun");
    CHECK(window.workspace.work().file().path.ends_with("a.raft"));
    CHECK(window.Reload() == session::FileChange::kDeferred);
    window.Open("cluster 3\nsay \"Third\"\n");
    CHECK(std::ranges::count(window.workspace.recent().List(), "Mine",
                             [](const auto& record) { return record.summary.page_text; }) == 1);
}

TEST_CASE("saving: a toast gives way to a dialog") {
    Window window;
    window.OpenDialog(Dialog::kExport);
    window.ui.toast_text = "Toast";
    window.Settle();
    CHECK(FindFrameText("Toast").value().y < FindFrameText("Content").value().y);
}

TEST_CASE("saving: Export shows a rewording whose moment an inserted action has removed") {
    Window window;
    window.Do("run 400ms");
    window.OpenDialog(Dialog::kExport);
    window.Click("Summary");
    window.driver.Click(FindFrameText("Remove").value() + render::Vec2{-60, 4});
    window.Settle();
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_A);
    window.driver.Type("Reworded");
    window.Settle();
    window.ui.dialogs.clear();
    window.Do("goto 10ms");
    window.AddCaption("One");
    window.Do("crash S1");
    window.AddCaption("Two");
    window.OpenDialog(Dialog::kExport);
    for (const char* const content : {"Slides", "Summary"}) {
        window.Click(content);
        CHECK(FindFrameText("RewordedCopy"));
    }
    window.Click("Discardedits");
    CHECK_FALSE(window.workspace.work().panels().empty());
    window.Click("DiscardKeepit");
    CHECK(window.workspace.work().panels().empty());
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
            // Only the script as it was has a place for a comment.
            if (line.starts_with('#')) {
                CHECK(raft::HasSubstring(OriginalOf(window.workspace.run().script()).source_text,
                                         line));
                continue;
            }
            window.Save("b");
            CHECK(window.FileHas("b.raft", line));
            CHECK(window.FileHas("b.raft", "crash S2") == acts);
        }
    }
}

TEST_CASE("saving: a field refuses too much text, and never cuts it") {
    Window window;
    std::string text;
    for (int i = 0; i < 1000; ++i) text += "word ";
    window.Open("cluster 3\nsay \"" + text + "End\"\n");
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Editthisstep");
    for (const ImGuiKey key : {ImGuiKey_Home, ImGuiKey_Delete}) window.Press(key);
    window.driver.Type("Z");
    window.Settle();
    CHECK(FindFrameText("toolong"));
    window.Press(ImGuiKey_Enter);
    window.Save();
    CHECK(window.FileHas("a.raft", "\"" + text.substr(1) + "End\""));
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

TEST_CASE("saving: a reworded question keeps each comment in its place") {
    Window window;
    const std::string rest =
        "  # Hard\n# First\nchoice \"A\" right\n# Second\nchoice \"B\" wrong\n";
    window.Open("cluster 3\n# Above\nask \"Old\"" + rest);
    window.BeginRewording("New");
    CHECK(window.workspace.work().drafts().Excerpt() == "New");
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Continueyourdraft");
    window.Click("Replace");
    window.Save();
    CHECK(window.FileHas("a.raft", "# Above\nask \"New\"" + rest));
}

TEST_CASE("saving: closed work neither repeats that it was saved nor passes for the open one") {
    Window window;
    window.Do("crash S1");
    window.Save("a");
    CHECK(FindFrameText("Savedas"));
    const session::WorkId id = window.workspace.work().id();
    window.workspace.Apply(views::NewSandbox{});
    window.Settle();
    window.AddCaption("Mine");
    window.workspace.Apply(views::ReopenWork{id});
    window.Settle();
    window.ui.toast_text.clear();
    window.Settle();
    CHECK_FALSE(FindFrameText("Savedas"));
    CHECK_FALSE(window.Quit());
    CHECK(FindFrameText("notonscreen"));
}

TEST_CASE("saving: a caption and a question that share a page are deleted singly") {
    for (const bool deletes_question : {false, true}) {
        Window window;
        window.Open("cluster 3\nsay \"One\"\n" + kQuestion + "say \"Two\"\n");
        window.OpenDialog(Dialog::kAuthoring);
        if (deletes_question) window.Click("QuestionSave");
        window.Click("Deletethe");
        window.Save();
        CHECK(window.FileHas(
            "a.raft",
            "cluster 3\n" + (deletes_question ? "say \"One\"\n" : kQuestion) + "say \"Two\"\n"));
    }
}

TEST_CASE("saving: a note can be deleted without its step") {
    Window window;
    window.Open("cluster 3\nnote S1 \"First\"\nnote S2 \"Second\"\nsay \"One\"\n");
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("NoteQuestion");
    window.Click("Editthisstep");
    window.Click("Deletethenote");
    window.Save();
    CHECK(window.FileHas("a.raft", "cluster 3\nnote S2 \"Second\"\nsay \"One\"\n"));
}

TEST_CASE("saving: each annotation of a step can be reworded or deleted") {
    const std::vector<std::string> lines{"box S1 \"Mark0\"\n", "arrow S1 to S2 \"Mark1\"\n",
                                         "note S3 \"Mark2\"\n"};
    for (std::size_t i = 0; i < lines.size(); ++i) {
        for (const bool deletes : {false, true}) {
            CAPTURE(lines[i]);
            Window window;
            window.Open("cluster 3\n" + lines[0] + lines[1] + lines[2] + "say \"One\"\n");
            window.OpenDialog(Dialog::kAuthoring);
            window.Click("NoteQuestion");
            window.Click("Mark" + std::to_string(i));
            if (!deletes) window.driver.Type("New");
            window.Click(deletes ? "Deletethenote" : "Replace");
            window.Save();
            std::vector<std::string> edited = lines;
            edited[i] = deletes ? "" : lines[i].substr(0, lines[i].find('"')) + "\"New\"\n";
            CHECK(window.FileHas("a.raft",
                                 "cluster 3\n" + edited[0] + edited[1] + edited[2] + "say"));
        }
    }
}

TEST_CASE("saving: a caption keeps the name of the only branch") {
    Window window;
    window.Do("run 9ms");
    for (const std::string name : {"first", "second"}) {
        window.Do("rename " + name);
        window.AddCaption("Mine");
        CHECK(window.workspace.run().history().branches().front().name == name);
    }
    window.Do("rename third");
    window.Save("a");
    CHECK(window.FileHas("a.raft", "rename third"));
}

TEST_CASE("saving: deleting a question says that its answer goes too") {
    Window window;
    window.Open("cluster 3\n" + kQuestion + "say \"Because\"\nsay \"Next\"\n");
    window.OpenDialog(Dialog::kAuthoring);
    window.Click("Deletethisstep");
    CHECK(FindFrameText("togetherwiththenextstep"));
}

TEST_CASE("saving: Ctrl+S works in the overview of the slides") {
    Window window;
    window.Open(kTwoSlides);
    window.OpenDialog(Dialog::kAllSlides);
    window.Save("b");
    CHECK(window.FileHas("b.raft", "Two"));
}

TEST_CASE("saving: a lecture that reopens with unsaved edits says so") {
    Window window;
    window.Open(kTwoSlides);
    REQUIRE(
        EditLecture(window.workspace, {.kind = views::EditLecture::Kind::kRename, .title = "Mine"})
            .ok());
    window.workspace.Apply(views::NewSandbox{});
    window.Settle();
    window.Open(kTwoSlides);
    CHECK(FindFrameText("notyetsaved"));
    window.ui = {.reduced_motion = true};
    window.ui.page = Page::kStart;
    window.Relaunch();
    window.ui.page = Page::kSession;
    window.Settle();
    CHECK(FindFrameText("notyetsaved"));
}

TEST_CASE("saving: a new file that lacks lines of the opened one says so, and they are kept") {
    Window window;
    window.Open("cluster 3\nsay \"One\"\nrun 20ms\ncrash S2\ngoto 10ms\ncrash S1\n");
    window.Do("crash S3");
    window.Save("b");
    REQUIRE_FALSE(window.FileHas("b.raft", "crash S2"));
    CHECK(FindFrameText("lackssomelines"));
    std::filesystem::remove("a.raft");
    window.Relaunch();
    window.workspace.Apply(views::OpenScenario{"b.raft"});
    bool is_kept = false;
    for (const session::WorkRecord& record : window.workspace.recent().List()) {
        window.workspace.Apply(views::ReopenWork{record.id});
        window.Settle();
        const session::Run& run = window.workspace.run();
        if (!run.has_actions() && raft::HasSubstring(run.script().source_text, "crash S2"))
            is_kept = true;
    }
    CHECK(is_kept);
}

TEST_CASE("saving: the version of a lecture before an external edit is only in Recent work") {
    Window window;
    window.Open(kTwoSlides);
    REQUIRE(
        EditLecture(window.workspace, {.kind = views::EditLecture::Kind::kRename, .title = "Mine"})
            .ok());
    window.Settle();
    window.Save();
    window.folder.Write("a.raft", window.folder.Read("a.raft") + "say \"Outside\"\n");
    REQUIRE(window.Reload() == session::FileChange::kReplaced);
    window.Settle();
    window.ui.in_present_mode = false;
    window.workspace.Apply(views::NewSandbox{});
    window.driver.DrawFrame(2 * raft::sim::kSecond);
    SUBCASE("Add to a lecture") {
        window.OpenDialog(Dialog::kAddToLecture);
    }
    SUBCASE("the start page") {
        window.ui.Open(Page::kStart);
        window.Settle();
        window.Click("Lectures");
    }
    CHECK(FindFrameText("a.raft"));
    CHECK_FALSE(FindFrameText("anotherversion"));
    window.OpenDialog(Dialog::kRecentWork);
    CHECK(FindFrameText("anotherversion"));
}

TEST_CASE("saving: an unchanged copy of a lecture stays apart from the built-in one") {
    Window window("lecture-1");
    REQUIRE(EditLecture(window.workspace, {views::EditLecture::Kind::kCopy, 1}).ok());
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
