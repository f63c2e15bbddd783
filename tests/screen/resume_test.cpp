// Tests that a restart, Back and Forward show the same screen again, and that there is one sandbox.
//
// tests/web/reload.js tests the same in a browser, with its history, storage and cache.
#include <doctest/doctest.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/core/storage/settings_file.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/restore.h"
#include "app/core/workspace/start.h"
#include "app/shell/dispatch.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "render/state/view_kinds.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/seeds.h"

namespace app::resume_test {

namespace {

using raft::course::RunKind;
using views::Screen;
using State = raft::course::Narration::State;

constexpr const char* kLecture =
    "# title: Week 7\ncluster 3\nrun until leader\nslide \"A\"\nsay \"One\"\nput x 1\nrun 100ms\n"
    "slide \"B\"\nsay \"Two\"\nslide \"C\"\nsay \"Three\"\n";

// The program, with its settings and autosaves in `folder`.
class Window {
  public:
    explicit Window(const TempDir& folder, const core::StartOptions& options = {},
                    bool shows_start_page = false)
        : folder_(folder), shows_start_page_(shows_start_page) {
        Start(options);
    }

    void Save() {
        workspace->Flush();
        NoteResumePoint(*workspace, ui);
        settings_->Flush(ui);
    }
    void Restart(const core::StartOptions& options = {}) {
        Save();
        Start(options);
    }
    void Settle() {
        for (int i = 0; i < 3; ++i) {
            workspace->FinishWork();
            while (run().narration().state == State::kAnimating) run().lesson().NextPage();
            driver->DrawFrame(0);
        }
        workspace->SettleRun();
    }
    void Do(const views::Intent& intent) {
        shell::Dispatch(intent, *workspace, ui, {});
        Settle();
    }
    void Type(const std::string& command) { Do(views::RunCommandText{command}); }
    void Open(const std::string& source) {
        workspace->OpenScreen(Screen::kRun);
        Do(views::OpenScenario{source});
    }
    void Click(const std::string& text) {
        // The buttons of Change a rule move when its search ends.
        for (const auto* search = workspace->analyses().jobs().rule_search;
             workspace->place().screen == Screen::kRules && search != nullptr && !search->done();)
            Settle();
        Settle();
        const auto at = FindFrameText(raft::ReplaceAll(text, " ", ""));
        REQUIRE_MESSAGE(at.has_value(), text);
        driver->Click(*at + render::Vec2{2, 2});
        Settle();
    }
    [[nodiscard]] core::Run& run() { return workspace->run(); }
    [[nodiscard]] bool Shows(const std::string& text) const {
        return FindFrameText(raft::ReplaceAll(text, " ", "")).has_value();
    }

    views::UiState ui{};
    std::optional<core::Workspace> workspace{};
    std::optional<InputDriver> driver{};

  private:
    void Start(const core::StartOptions& options) {
        driver.reset();
        ui = {};
        settings_.emplace(folder_.At("settings.json")).Load(ui);
        ui.settings.reduced_motion = true;
        ui.settings.show_start_page_at_launch = shows_start_page_;
        workspace = std::move(core::StartWorkspace(options, ui, folder_.autosave_folder()).value());
        driver.emplace(*workspace, ui);
        Settle();
    }

    const TempDir& folder_;
    bool shows_start_page_;
    std::optional<core::SettingsFile> settings_{};
};

// A saved run has no texts, so its events have other numbers than they had.
std::string PictureOf(const raft::sim::Cluster& cluster) {
    std::string text = "at " + std::to_string(cluster.now());
    for (const raft::sim::Server& server : cluster.servers()) {
        const raft::Node& node = server.node();
        text += std::string(server.up() ? ", up " : ", down ") +
                std::to_string(static_cast<int>(node.role())) + " " +
                std::to_string(node.current_term()) + " " +
                std::to_string(node.log().last_index()) + " " + std::to_string(node.commit_index());
    }
    return text + ", " + std::to_string(core::StateJson(cluster)["messages"].size()) + " messages";
}

// Returns which screen is shown, of which run.
std::string PlaceOf(Window& window) {
    std::string text = window.run().script().title.english();
    for (const views::Place& place : window.workspace->AllPlaces()) {
        text += ", screen " + std::to_string(static_cast<int>(place.screen)) +
                (place.in_present_mode ? " presented" : "") +
                (place.shows_title_slide ? " at the title" : "");
    }
    const views::UiState& ui = window.ui;
    const Screen screen = window.workspace->place().screen;
    if (screen == Screen::kExperiments) text += ", " + ui.experiment_arguments;
    if (screen == Screen::kModelChecker) text += ", " + ui.model_checker.question;
    if (screen == Screen::kRules) text += ", " + core::AddressOf(*window.workspace, ui);
    return text;
}

// Returns where that run is. A scenario in which the user has acted may lose its pages.
std::string MomentOf(Window& window) {
    const core::Run& run = window.run();
    const raft::course::Narration narration = run.narration();
    const raft::sim::History& history = run.history();
    std::string text = PictureOf(run.cluster());
    if (run.lesson().ProtectsPages() || !run.document().has_actions()) {
        text += ", page " + std::to_string(narration.page) + ", " + narration.text.english() +
                narration.feedback.english();
    }
    if (IsFreeRun(run.script().kind) || run.lesson().has_left_page())
        text += ", on " + history.branches()[history.branch()].name;
    return text + narration.slide.title.english();
}

// Does what a user might, keeps a history as a browser does, and checks each return.
class Walk {
  public:
    explicit Walk(std::uint64_t seed) : random_(seed) {
        folder_.Write("lecture.raft", kLecture);
        folder_.Write("saved.raft", core::MarkAsSavedRun("cluster 3\nrun 400ms\nput s 1\n"));
        name_ = core::PlaceName(*window_.workspace);
    }

    void Step() {
        KeepEntry();
        const std::uint64_t choice = random_.Below(20);
        if (choice < 3) return Restart();
        if (choice < 5) return Go(-1);
        if (choice < 6) return Go(1);
        choice < 11 ? Navigate() : Act();
        if (std::exchange(name_, core::PlaceName(*window_.workspace)) == name_) return;
        entries_.resize(++index_);
        entries_.emplace_back();
    }

    // The sandbox has every write that the user has made in it.
    void CheckSandbox() {
        window_.Do(views::OpenSandbox{});
        const std::string text = SavedRunText(window_.run());
        for (const std::string& line : sandbox_writes_) CHECK(raft::HasSubstring(text, line));
        CHECK(window_.run().cluster().seed() == 10);
    }

    std::string log{};

  private:
    struct Entry {
        std::string point{};
        std::string place{};
        std::string moment{};
        int action_count = 0;
        bool is_own_work = false;  // A later entry may have changed it.
    };

    template <class Items>
    auto Any(const Items& items) {
        return items[random_.Below(std::size(items))];
    }
    void Type(const std::string& command) {
        log += command + "; ";
        window_.Type(command);
    }
    void Do(const char* name, const views::Intent& intent) {
        log += std::string(name) + "; ";
        window_.Do(intent);
    }

    void KeepEntry() {
        const core::Run& run = window_.run();
        entries_[index_] = {TextOf(ResumePointOf(*window_.workspace, window_.ui)), PlaceOf(window_),
                            MomentOf(window_), action_count_,
                            IsFreeRun(run.script().kind) || run.document().has_actions() ||
                                run.lesson().lesson_runner().active()};
    }

    void Restart() {
        log += "restart; ";
        INFO(entries_[index_].point);
        window_.Restart();
        REQUIRE(PlaceOf(window_) == entries_[index_].place);
        REQUIRE(MomentOf(window_) == entries_[index_].moment);
    }

    void Go(int delta) {
        if (delta < 0 ? index_ == 0 : index_ + 1 == entries_.size()) return;
        log += delta < 0 ? "back; " : "forward; ";
        index_ = delta < 0 ? index_ - 1 : index_ + 1;
        const Entry& entry = entries_[index_];
        Restore(core::ParseResumePoint(entry.point), *window_.workspace, window_.ui);
        window_.Settle();
        name_ = core::PlaceName(*window_.workspace);
        REQUIRE(PlaceOf(window_) == entry.place);
        if (!entry.is_own_work || entry.action_count == action_count_)
            REQUIRE(MomentOf(window_) == entry.moment);
    }

    void Navigate() {
        const std::string sources[] = {"#open=sandbox",
                                       "#do=crash+S2;300ms;put+a+1;20ms",
                                       "#first-election&at=400ms",
                                       "#lecture-1&page=5&theme=projector",
                                       "#lesson-01-leader-election&page=2",
                                       "#lesson-06-consistency-check&page=4",
                                       "#practice:who-can-win:7:2",
                                       "#experiment=failover+servers+3",
                                       "figure-8",
                                       "leader-crash",
                                       "tests/released/8290b5bb/traces/all-keys.jsonl",
                                       folder_.At("lecture.raft"),
                                       folder_.At("saved.raft")};
        constexpr Screen kScreens[] = {Screen::kStart, Screen::kScenarios, Screen::kStateEditor,
                                       Screen::kMockExam};
        const bool is_on_run = window_.workspace->place().screen == Screen::kRun;
        switch (random_.Below(10)) {
            case 0:
                return Do("sandbox", views::OpenSandbox{});
            case 1:
                return Do("screen", views::OpenScreen{Any(kScreens)});
            case 2:
                return Do("rules", views::ShowRules::With(raft::Bug::kAlwaysTruncate));
            case 3:
                return Do("return", views::Return{});
            case 4:
                if (is_on_run) return Do("checker", views::OpenModelChecker{"S2 leads"});
                return Do("tool's run", views::OpenState{"cluster 3\nrun 300ms\n"});
            case 5:
                return Do("counterexample",
                          views::WatchRun{{ScriptOf("say \"Look.\"\n").script.lines[0].command}});
            default: {
                const std::string source = Any(sources);
                log += source + "; ";
                return window_.Open(source);
            }
        }
    }

    void Act() {
        if (window_.workspace->place().screen != Screen::kRun) return Do("return", views::Return{});
        action_count_ += 1;
        const bool is_sandbox = window_.run().script().kind == RunKind::kSandbox;
        const raft::course::Narration narration = window_.run().narration();
        constexpr const char* kCommands[] = {"crash S2", "restart S2", "set prevote on",
                                             "switch main"};
        switch (random_.Below(9)) {
            case 0:
                return Do("step back", views::StepBack{});
            case 1:
                return Do("small step", views::StepForward{raft::sim::StepSize::kInput});
            case 2:
                return Do("present", views::SetPresentMode{random_.Below(2) == 0});
            case 3:
                return Type(Any(kCommands));
            case 4: {
                const std::string line = "put k" + std::to_string(action_count_) + " 1";
                if (is_sandbox) sandbox_writes_.push_back(line);
                return Type(line);
            }
            case 5:
                if (!narration.is_open_question || narration.choices.empty()) break;
                return Do("answer", views::GiveAnswer{random_.Below(narration.choices.size())});
            default:
                break;
        }
        Do("step", views::StepForward{});
    }

    raft::Rng random_;
    TempDir folder_{};
    Window window_{folder_};
    std::vector<Entry> entries_{Entry{}};
    std::size_t index_ = 0;
    std::string name_{};
    int action_count_ = 0;
    std::vector<std::string> sandbox_writes_{};
};

}  // namespace

TEST_CASE("resume: at random, a restart, Back and Forward show what was there") {
    for (std::uint64_t seed = 1; seed <= SeedsFromEnvironment().value_or(10); ++seed) {
        CAPTURE(seed);
        Walk walk(seed);
        INFO(walk.log);
        for (int step = 0; step < 60; ++step) walk.Step();
        walk.CheckSandbox();
    }
}

TEST_CASE("sandbox: it keeps its seed, size and options through a restart, without recent work") {
    const TempDir folder;
    Window window(folder, {.file = "#open=sandbox"});
    window.Restart();
    window.Do(views::StepForward{});
    CHECK(window.Shows("S3 timed out"));
    window.Type("set prevote on");
    window.Do(views::ResizeCluster{3});
    window.Do(views::StepForward{});
    const std::string state = StateOf(window.run().cluster());
    const std::size_t work_count = AutosavesIn(folder).size();
    window.Open("figure-8");
    window.Restart({.file = "#open=sandbox"});
    CHECK(StateOf(window.run().cluster()) == state);
    CHECK(window.run().cluster().options().node.prevote);
    window.Save();
    CHECK(AutosavesIn(folder).size() <= work_count + 1);  // That with five servers.

    window.Restart({.file = "#open=sandbox", .starts_afresh = true});
    window.Do(views::StepForward{});
    CHECK(window.Shows("S3 timed out"));
}

TEST_CASE("sandbox: no other run takes its place") {
    const TempDir folder;
    folder.Write("saved.raft", core::MarkAsSavedRun("cluster 3\nput s 1\n"));
    Window window(folder, {.file = "#open=sandbox"});
    window.Type("put mine 1");
    const std::string mine = SavedRunText(window.run());
    for (const std::string& source :
         {std::string("#do=crash+S1"), std::string("#lang=en"), std::string("#experiment=failover"),
          std::string("figure-8"), folder.At("saved.raft")}) {
        CAPTURE(source);
        window.Open(source);
        if (window.run().script().kind != RunKind::kSandbox) window.Type("cluster 4");
        window.Restart();
        if (window.run().script().kind != RunKind::kSandbox) window.Type("put theirs 2");
        window.Restart();
        window.Do(views::OpenSandbox{});
        CHECK(SavedRunText(window.run()) == mine);
    }
}

TEST_CASE("sandbox: a window keeps its own after another has continued it") {
    const TempDir folder;
    std::string point;
    {
        Window first(folder, {.file = "#open=sandbox"});
        first.Type("put first 1");
        first.Save();
        point = first.ui.settings.sandbox_point;
    }
    Window second(folder, {.file = "#open=sandbox"});
    second.Type("put second 1");
    second.Save();
    REQUIRE(AutosavesIn(folder).size() == 1);
    CHECK(raft::HasSubstring(AutosavesIn(folder)[0], "put first 1"));

    core::Workspace reloaded(ScriptOf("cluster 3\n"));
    reloaded.autosaves().UseFolder(folder.autosave_folder());
    reloaded.SetStoredSandbox(core::ParseRunPoint(point));
    reloaded.OpenSandbox();
    CHECK(raft::HasSubstring(SavedRunText(reloaded.run()), "put first 1"));
    CHECK_FALSE(raft::HasSubstring(SavedRunText(reloaded.run()), "put second 1"));
}

TEST_CASE("sandbox: Use in sandbox and Restore Raft act on it from anywhere") {
    const TempDir folder;
    const auto changed = views::ShowRules::With(raft::Bug::kAlwaysTruncate);
    for (const std::string source : {"#open=exam", "tests/released/8290b5bb/traces/all-keys.jsonl",
                                     "#do=crash+S1", "lecture-1"}) {
        CAPTURE(source);
        Window window(folder, {.file = source});
        window.Do(changed);
        window.Click("Use in sandbox");
        REQUIRE(window.run().script().kind == RunKind::kSandbox);
        CHECK(window.run().cluster().options().node.bugs == changed.changed_rules);

        window.Restart({.file = "figure-8"});
        window.Do(changed);
        window.Click("Restore Raft");
        window.Restart({.file = "#open=sandbox"});
        CHECK(window.run().cluster().options().node.bugs.empty());

        window.Do(changed);
        window.Click("Back to the sandbox");
        CHECK(raft::HasSubstring(window.ui.toast_text, "Use in sandbox"));
    }
}

TEST_CASE("sandbox: Undo says what it has undone on another branch") {
    const TempDir folder;
    Window window(folder, {.file = "#open=sandbox"});
    for (const char* const command :
         {"run 300ms", "branch other", "crash S2", "switch main", "undo"})
        window.Type(command);
    CHECK(window.Shows("Undone on another branch: S2"));
}

TEST_CASE("link look: it is not saved until the user changes it") {
    const TempDir folder;
    Window window(folder, {.file = "#figure-8&lang=zh&theme=projector&stage=logs"});
    CHECK(window.ui.settings.theme == render::ThemeKind::kProjector);
    window.ui.settings.theme = render::ThemeKind::kDark;
    window.Settle();
    window.ui.settings.theme = render::ThemeKind::kProjector;
    window.Restart();
    CHECK(window.ui.settings.theme == render::ThemeKind::kProjector);
    CHECK(window.ui.settings.language == raft::Language::kEnglish);
    CHECK(window.ui.settings.stage_view == views::Settings().stage_view);
    CHECK(window.ui.settings.dock_view == views::Settings().dock_view);
}

TEST_CASE("resume: the start page leads back to the tool that was open") {
    const TempDir folder;
    Window window(folder, {.file = "#experiment=failover+servers+3"}, /*shows_start_page=*/true);
    const std::string arguments = window.ui.experiment_arguments;
    for (int launch = 0; launch < 2; ++launch) window.Restart();
    REQUIRE(window.workspace->place().screen == Screen::kStart);
    window.Click("Back to the experiment");
    CHECK(window.workspace->place().screen == Screen::kExperiments);
    CHECK(window.ui.experiment_arguments == arguments);
}

TEST_CASE("resume: Back keeps the actions that an open run has had since a restart") {
    const TempDir folder;
    Window window(folder, {.file = "#do=crash+S2;300ms"});
    window.Type("put a 1");
    const core::ResumePoint earlier = ResumePointOf(*window.workspace, window.ui);
    window.Restart();
    window.Type("put b 2");
    window.Save();
    Restore(earlier, *window.workspace, window.ui);
    CHECK(raft::HasSubstring(SavedRunText(window.run()), "put b 2"));
    CHECK(window.Shows("Shared run"));
}

TEST_CASE("resume: a scenario still says that the user has changed it") {
    const TempDir folder;
    Window window(folder, {.file = "first-election"});
    window.Type("set prevote on");
    window.Restart();
    CHECK(window.Shows("You have changed this run"));
}

TEST_CASE("resume: an answer returns, unless the lesson has been edited") {
    const TempDir folder;
    const std::string question = "# lesson: X\ncluster 3\nask \"Who?\"\n";
    const std::string right = "choice \"A\" right\n";
    const std::string wrong = "choice \"B\" wrong\n";
    folder.Write("own.raft", question + right + wrong);
    Window window(folder, {.file = folder.At("own.raft")});
    window.Do(views::GiveAnswer{0});
    window.Restart();
    CHECK(window.run().narration().judged_answer.verdict ==
          raft::course::Narration::Verdict::kRight);
    folder.Write("own.raft", question + wrong + right);
    window.Restart();
    CHECK(window.run().narration().is_open_question);
}

TEST_CASE("resume: a run from a scene of a scene is saved with its own time") {
    const TempDir folder;
    Window window(folder, {.file = "#do=300ms"});
    for (int depth = 0; depth < 2; ++depth)
        window.Do(core::WatchRunOf(ScriptOf("say \"Look.\"\n"), /*from_current_state=*/true));
    window.Type("crash S1");
    window.Restart();
    CHECK(window.run().cluster().now() == 300 * raft::sim::kMillisecond);
}

TEST_CASE("resume: a lecture that is gone does not hide the sandbox on top of it") {
    const TempDir folder;
    folder.Write("lecture.raft", kLecture);
    Window window(folder, {.file = folder.At("lecture.raft")});
    window.Do(views::OpenSandbox{});
    REQUIRE(window.workspace->open_runs().size() == 2);
    std::filesystem::remove(folder.At("lecture.raft"));
    window.Restart();
    CHECK(PlaceOf(window) == "Sandbox, screen 0 presented");
}

TEST_CASE("resume: a script that is too large to keep asks to be opened again") {
    const TempDir folder;
    Window window(folder);
    window.Do(views::OpenScenario{"trace.raft",
                                  "cluster 3\n# " + std::string(core::kKeptTextMax, 'x') + "\n"});
    window.Restart();
    CHECK(window.Shows("trace.raft is too large"));
    CHECK(window.Shows("Open file"));
}

TEST_CASE("resume: format 1's last run opens, although it began in a scenario") {
    const TempDir folder;
    std::filesystem::create_directory(folder.autosave_folder());
    folder.Write("runs/7.raft", "# autosave: {\"origin-en\":\"Figure 8\"}\n" +
                                    core::MarkAsSavedRun("cluster 3\ncrash S2\n"));
    folder.Write("settings.json", R"({"last-shown": "7 3 figure-8"})");
    Window window(folder);
    CHECK(PlaceOf(window) == "Figure 8, screen 0");
    CHECK_FALSE(window.run().cluster().servers()[1].up());
}

TEST_CASE("resume: a damaged point opens something, and never aborts") {
    const TempDir folder;
    for (const char* const point :
         {"nonsense", R"({"runs":[{"kind":"side-run"}]})", R"({"runs":[{},{"kind":"scene"}]})",
          R"({"runs":[{"source":"figure-8","page":99,"choices":[99],"commands":["x"]}]})",
          R"({"runs":[{"kind":"sandbox"},{"kind":"side-run"},{"kind":"counterexample"}]})",
          R"({"runs":[{"saved-run":"crash"}]})", R"({"runs":[{"source":"#story="}]})"}) {
        CAPTURE(point);
        folder.Write("settings.json", ToJsonLine({{"resume-point", point}, {"sandbox", point}}));
        Window window(folder);
        window.Do(views::ResolveDamagedFile{false});
        window.Do(views::OpenSandbox{});
        CHECK(window.run().script().kind == RunKind::kSandbox);
    }
}

}  // namespace app::resume_test
