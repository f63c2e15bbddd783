// Tests that whatever is opened from somewhere returns there.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/workspace/address.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/start.h"
#include "app/shell/view_input.h"
#include "imgui_internal.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/course/help/faq.h"
#include "raft/sim/commands/lesson_commands.h"
#include "render/state/view_kinds.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/seeds.h"

namespace app::places_test {

namespace {

using raft::course::RunKind;
using views::Screen;
using State = raft::course::Narration::State;

// The program with its autosave folder, in an empty current directory.
class Program {
  public:
    Program() {
        std::filesystem::current_path(folder.At(""));
        Start();
    }
    ~Program() { std::filesystem::current_path(previous_folder_); }
    Program(const Program&) = delete;
    Program& operator=(const Program&) = delete;

    // Quits, if it is running, and starts again.
    void Start() {
        if (workspace) {
            workspace->Flush();
            NoteResumePoint(*workspace, ui);
        }
        ui = {.settings = {.reduced_motion = true,
                           .show_start_page_at_launch = false,
                           .resume_point = ui.settings.resume_point,
                           .sandbox_point = ui.settings.sandbox_point},
              .progress = ui.progress};
        driver.reset();
        workspace.emplace(
            std::move(core::StartWorkspace({}, ui, folder.autosave_folder()).value()));
        driver.emplace(*workspace, ui);
        Settle();
    }
    void Settle() {
        for (int i = 0; i < 3; ++i) {
            workspace->FinishWork();
            while (run().narration().state == State::kAnimating) run().lesson().NextPage();
            driver->DrawFrame(0);
        }
        workspace->Flush();
    }
    void Do(const views::WorkspaceIntent& intent) {
        workspace->Apply(intent);
        Settle();
    }
    void Press(ImGuiKey key) {
        driver->Press(key);
        Settle();
    }
    void Click(const std::string& text) {
        const auto at = FindFrameText(raft::ReplaceAll(text, " ", ""));
        REQUIRE_MESSAGE(at.has_value(), text);
        PauseBetweenClicks();
        driver->Click(*at + render::Vec2{2, 2});
        Settle();
    }
    // Chooses the palette's first result for `words`.
    void Search(const std::string& words) {
        views::ApplyToUiState(ui, workspace->run_places(), views::Explain{words});
        Settle();
        Press(ImGuiKey_Enter);
    }
    void PlayCounterexample() {
        ui.changed_rules = {};
        ui.changed_rules.Set(raft::Bug::kAlwaysTruncate, true);
        do {
            driver->DrawFrame(0);
        } while (workspace->analyses().jobs().rule_search->run() == nullptr);
        Settle();
        Click("Play this run");
    }
    [[nodiscard]] core::Run& run() { return workspace->run(); }

    TempDir folder;
    std::optional<core::Workspace> workspace{};
    views::UiState ui{};
    std::optional<InputDriver> driver{};

  private:
    std::filesystem::path previous_folder_ = std::filesystem::current_path();
};

// Returns all that the user could lose in a run: the page, the answers, the branches and the
// slides.
std::string ContentOf(const core::Run& run) {
    const raft::course::Narration page = run.narration();
    std::string text = run.script().title.english() + ", page " + std::to_string(page.page) +
                       " of " + std::to_string(page.page_count) + ", " +
                       std::to_string(run.lesson().lesson_runner().answers().size()) +
                       " answers, at " + std::to_string(run.cluster().now());
    for (const raft::sim::Branch& branch : run.history().branches()) {
        if (page.page == 0) text += ", " + branch.name;
    }
    return text + ", " + std::to_string(raft::Fnv1a(StateOf(run.cluster())));
}

std::string LookOf(const Program& program) {
    const views::Place& place = program.workspace->place();
    const std::string theme(NameOf(program.ui.settings.theme));
    return "screen " + std::to_string(static_cast<int>(place.screen)) +
           (place.in_present_mode ? ", presented in theme " + theme : "") +
           (place.shows_title_slide ? ", title slide" : "");
}

// Opens, acts and returns at random, and remembers what each return must show.
class Wanderer {
  public:
    explicit Wanderer(std::uint64_t seed) : rng_(seed) {
        const std::vector<std::string> starts{"lecture-1", "lesson-03-terms", "own.raft", ""};
        program_.folder.Write("own.raft", std::string(*core::FindScenario("lecture-2")));
        if (const std::string& start = starts[seed % starts.size()]; !start.empty()) {
            program_.Do(views::OpenScenario{start});
            program_.Do(views::GoToSlide{2 + rng_.Below(5)});
            return;
        }
        for (const char* const line : {"cluster 5", "run 400ms", "back 9", "crash S1"})
            program_.Do(views::RunCommandText{line});
    }

    void Step() {
        const std::uint64_t what = rng_.Below(18);
        if (what < 4) return LookUp();
        if (what < 7) return OpenTool();
        if (what < 12) return Act();
        Return();
    }
    void Return() {
        if (origins_.empty()) return;
        const Place expected = origins_.back();
        origins_.pop_back();
        // Escape first leaves a Present mode that the origin did not have.
        if (program_.workspace->place().screen == Screen::kRun &&
            program_.workspace->place().in_present_mode && !expected.is_presented) {
            for (int i = 0; i < 2; ++i) program_.Press(ImGuiKey_Escape);
        }
        program_.Press(ImGuiKey_Escape);
        REQUIRE(Here().text == expected.text);
        return_count += 1;
    }
    [[nodiscard]] bool is_at_bottom() const { return origins_.empty(); }

    int return_count = 0;

  private:
    struct Place {
        std::string text{};
        std::size_t run_id = 0;
        Screen screen{};
        bool is_presented = false;
    };

    [[nodiscard]] Place Here() {
        return {ContentOf(program_.run()) + "; " + LookOf(program_), program_.run().document().id(),
                program_.workspace->place().screen, program_.workspace->place().in_present_mode};
    }
    // Call after a step that may have opened something on top of `before`.
    void Follow(const Place& before) {
        if (Here().run_id != before.run_id || program_.workspace->place().screen != before.screen)
            origins_.push_back(before);
    }

    void LookUp() {
        const auto& section = raft::course::Faq()[rng_.Below(raft::course::Faq().size())];
        const auto& entry = section.entries[rng_.Below(section.entries.size())];
        if (entry.scenario_id.empty() || origins_.size() > 5) return;
        const Place before = Here();
        program_.Search(entry.question.english());
        ui_.dialogs.clear();  // Another entry, without a run, may have come first.
        program_.Settle();
        Follow(before);
    }

    void OpenTool() {
        const Place before = Here();
        if (program_.workspace->place().screen == Screen::kRules) {
            program_.PlayCounterexample();
        } else if (program_.workspace->place().screen == Screen::kRun) {
            const std::vector<views::UiIntent> intents{views::ShowRules{},
                                                       views::ShowRules{},
                                                       views::OpenScreen{Screen::kStateEditor},
                                                       views::EditDisk{},
                                                       views::OpenModelChecker{},
                                                       views::ShowExperiment{"failover runs 2"},
                                                       views::OpenScreen{Screen::kScenarios},
                                                       views::OpenScreen{Screen::kMockExam}};
            views::ApplyToUiState(ui_, program_.workspace->run_places(),
                                  intents[rng_.Below(intents.size())]);
            program_.Settle();
        } else {
            return;
        }
        REQUIRE(Here().text != before.text);
        Follow(before);
    }

    void Act() {
        const raft::course::Narration page = program_.run().narration();
        if (program_.workspace->place().screen != Screen::kRun || page.state == State::kTask)
            return;
        const Place before = Here();
        const std::string look = LookOf(program_);
        if (rng_.Below(6) == 0) {
            views::ApplyToUiState(ui_, program_.workspace->run_places(), views::ToggleTheme{});
            program_.Settle();
        } else if (page.state == State::kQuestion && !page.choices.empty()) {
            program_.Do(views::GiveAnswer{rng_.Below(page.choices.size())});
        } else if (page.page < page.page_count && !page.in_side_run && rng_.Below(2) == 0) {
            program_.Do(views::PageRequest{});
        } else if (!program_.workspace->place().shows_title_slide) {
            program_.Do(views::RunCommandText{"put k " + std::to_string(rng_.Below(1000))});
        }
        // An action on a page begins a side run, and an answer may begin a scene.
        if (const core::Run* const origin = program_.workspace->origin();
            origin != nullptr && origin->document().id() == before.run_id)
            origins_.push_back({ContentOf(*origin) + "; " + look, before.run_id, before.screen,
                                before.is_presented});
    }

    raft::Rng rng_;
    Program program_;
    views::UiState& ui_ = program_.ui;
    std::vector<Place> origins_{};
};

}  // namespace

TEST_CASE("places: at random, each return comes back to the same place") {
    int return_count = 0;
    for (std::uint64_t seed = 1; seed <= SeedsFromEnvironment().value_or(8); ++seed) {
        CAPTURE(seed);
        Wanderer wanderer(seed);
        for (int step = 0; step < 50; ++step) {
            CAPTURE(step);
            wanderer.Step();
        }
        while (!wanderer.is_at_bottom()) wanderer.Return();
        return_count += wanderer.return_count;
    }
    CHECK(return_count > 40);
}

TEST_CASE("places: Start over is silent, and Recent work has the run, also after a restart") {
    Program program;
    for (const char* line : {"cluster 3", "run 1s", "crash S2"})
        program.Do(views::RunCommandText{line});
    const std::string state = StateOf(program.run().cluster());
    program.Do(views::Restart{});
    REQUIRE(StateOf(program.run().cluster()) != state);
    CHECK(program.ui.toast_text.empty());

    program.Do(views::OpenScenario{"leader-crash"});
    program.Do(views::PageRequest{});
    program.Start();
    for (const char* label : {"Menu", "Recent work", "S2 was made"}) program.Click(label);
    CHECK(StateOf(program.run().cluster()) == state);
    program.Do(views::Restart{});
    program.Do(views::RunCommandText{"run 2s"});
    REQUIRE(program.run().cluster().servers().size() == 3);
    CHECK(program.run().cluster().servers()[1].up());
}

TEST_CASE("places: a new cluster in place of a scenario still leads back to the sandbox") {
    for (const views::WorkspaceIntent& intent : std::vector<views::WorkspaceIntent>{
             views::ResizeCluster{3}, views::RunCommandText{"cluster 3"}}) {
        Program program;
        program.Do(views::OpenSandbox{});
        program.Do(views::RunCommandText{"crash S2"});
        program.Do(views::OpenScenario{.path = "leader-crash", .is_on_top = true});
        REQUIRE(FindFrameText("Backtothesandbox"));
        program.Do(intent);
        CHECK(program.run().script().kind == RunKind::kOtherFreeRun);
        program.Click("Back to the sandbox");
        CHECK_FALSE(program.run().cluster().servers()[1].up());
        CHECK_FALSE(FindFrameText("Backtothesandbox"));
        CHECK(program.workspace->autosaves().List().size() == 1);
    }
}

// Clicks the label of the protocol, and scrolls the dialog until it shows `text`.
static render::Vec2 ShowOption(Program& program, const std::string& text) {
    if (!program.ui.IsOpen(views::Dialog::kOptions)) program.Click("Options:");
    program.driver->MoveTo({1100, 300});
    program.driver->Scroll(50);
    program.Settle();
    program.Click("Protocol");
    program.driver->MoveTo({1100, 300});
    for (int turn = 0;; ++turn) {
        REQUIRE_MESSAGE(turn < 20, text);
        program.Settle();
        const auto at = FindFrameText(raft::ReplaceAll(text, " ", ""));
        if (at && (at->y < 450 || turn > 10)) return *at;
        program.driver->Scroll(-1);
    }
}

static void ClickOption(Program& program, const std::string& text) {
    ShowOption(program, text);
    program.Click(text);
}

TEST_CASE("options: each extension links to its lesson, which returns to the sandbox") {
    const std::pair<std::string, std::string> lessons[] = {
        {"No-op entry", "lesson-10-figure-8"},
        {"Disk delay", "lesson-14-persistent-state"},
        {"Fast backoff", "log-repair-fast"},
        {"Pipelining", "replicator"},
        {"Pre-vote", "lesson-23-pre-vote"},
        {"CheckQuorum", "lesson-23-pre-vote"},
        {"Client sessions", "lesson-15-client-sessions"},
        {"Client retries", "lesson-15-client-sessions"}};
    Program program;
    program.Do(views::OpenSandbox{});
    program.Do(views::RunCommandText{"crash S2"});
    const std::string state = StateOf(program.run().cluster());
    for (const auto& lesson : lessons) {
        INFO(lesson.first);
        const render::Vec2 row = ShowOption(program, lesson.first);
        render::Vec2 link = row;  // The last word of the row.
        for (const DrawnWord& word : ReadFrameText().words) {
            if (word.box.min.x > row.x && std::abs(word.box.min.y - row.y) < 10)
                link = word.box.center();
        }
        program.driver->Click(link);
        program.Settle();
        REQUIRE(program.run().script().path_or_id == lesson.second);
        CHECK(program.ui.dialogs.empty());
        program.Do(views::Return{});
        CHECK(StateOf(program.run().cluster()) == state);
    }
}

TEST_CASE("options: retries turn sessions on, which can then be turned off") {
    Program program;
    program.Do(views::OpenSandbox{});
    const auto options = [&] { return program.run().cluster().options(); };
    ClickOption(program, "Client retries");
    CHECK((options().clients_retry && options().clients_use_sessions));
    ClickOption(program, "Client sessions");
    CHECK((options().clients_retry && !options().clients_use_sessions));
    ClickOption(program, "Client retries");
    CHECK(options() == raft::sim::ClusterOptions());
}

TEST_CASE("options: Start over and a new size keep them, also after a restart of the program") {
    for (const Lines& settings :
         {Lines{"set noop on", "set latency 20ms", "set checkquorum on", "set default-read lease"},
          Lines{"set election-timeout 1s..2s", "set leader-disk blocks", "set forward on"},
          Lines{"break answer-before-disk"}, Lines{"cluster 3 extended", "set noop off"}}) {
        INFO(Joined(settings));
        Program program;
        program.Do(views::OpenSandbox{});
        for (const std::string& line : settings) program.Do(views::RunCommandText{line});
        const raft::sim::ClusterOptions options = program.run().cluster().options();
        REQUIRE(options != raft::sim::ClusterOptions());
        program.ui.Open(views::Dialog::kOptions);
        program.Settle();
        program.Click("79");  // The first of these two sizes.
        CHECK(program.run().cluster().options() == options);
        for (const bool quits : {false, true}) {
            for (const char* const line : {"run 400ms", "crash S2"})
                program.Do(views::RunCommandText{line});
            if (quits) program.Start();
            REQUIRE_FALSE(program.run().cluster().servers()[1].up());
            program.Search("Start over");
            CHECK(program.run().cluster().now() == 0);
            CHECK(program.run().cluster().servers().size() == 7);
            CHECK(program.run().cluster().servers()[1].up());
            CHECK(program.run().cluster().options() == options);
        }
    }
}

TEST_CASE("places: Start over keeps the tab and the pause") {
    for (const bool plays : {false, true}) {
        Program program;
        program.Do(views::OpenSandbox{});
        program.Do(views::RunCommandText{"run 400ms"});
        program.Do(plays ? views::WorkspaceIntent(views::Play{}) : views::Pause{});
        program.ui.settings.dock_view = views::ViewById("rules");
        program.driver->PressWith(ImGuiKey_LeftCtrl, ImGuiKey_R);
        program.Settle();
        CHECK(program.run().cluster().now() == 0);
        CHECK(program.run().playing() == plays);
        CHECK(program.ui.settings.dock_view == views::ViewById("rules"));
    }
}

TEST_CASE("places: an unfinished lesson resumes after another, and a finished one starts over") {
    const std::string id = "lesson-01-leader-election";
    for (const bool is_finished : {false, true}) {
        Program program;
        program.Do(views::OpenScenario{id});
        for (int i = 0; i < 3; ++i) program.Do(views::PageRequest{views::PageRequest::Kind::kNext});
        const std::size_t page = program.run().narration().page;
        REQUIRE(page > 1);
        while (is_finished && !program.run().lesson().lesson_runner().ended())
            program.Do(views::PageRequest{});
        program.Do(views::OpenScenario{"lesson-00-why-consensus"});
        program.Do(views::PageRequest{});
        program.Start();
        program.Search(id);
        CHECK(program.run().script().path_or_id == id);
        CHECK(program.run().narration().page == (is_finished ? 1 : page));
    }
}

TEST_CASE("places: a lecture resumes as slides, and the palette exports those") {
    Program program;
    program.Do(views::OpenScenario{"lecture-1"});
    program.Do(views::GoToSlide{5});
    program.workspace->place().in_present_mode = false;
    program.workspace->OpenScreen(Screen::kStart);
    program.Settle();
    program.Click("Resume");
    CHECK(program.workspace->place().in_present_mode);
    program.Search("export");
    CHECK(program.ui.IsOpen(views::Dialog::kExport));
}

TEST_CASE("places: the timeline counts the links that were cut at one instant") {
    Program program;
    program.Do(views::RunCommandText{"run 1s"});
    for (const char* line : {"cut S1 -> S2", "cut S2 -> S1", "cut S1 S3"})
        program.Do(views::RunCommandText{line});
    CHECK(FindFrameText("cut2links").has_value());
}

TEST_CASE("places: a server's menu ends with its page of a lesson") {
    Program program;
    program.Do(views::OpenScenario{"lesson-01-leader-election"});
    program.ui.picture.menu_target = {views::TargetKind::kServer, 0};
    program.Settle();
    REQUIRE(program.ui.picture.menu_popup_opened);
    program.Do(views::PageRequest{});
    CHECK_FALSE(program.ui.picture.menu_popup_opened);
}

TEST_CASE("places: a write on a slide has a value that no log has yet") {
    Program program;
    program.Do(views::OpenScenario{"lecture-2"});
    program.Do(views::GoToSlide{2});  // The logs have x=1 and x=2, but no client wrote them.
    program.Press(ImGuiKey_P);
    REQUIRE(program.run().cluster().requests().size() == 1);
    CHECK(program.run().cluster().requests().back().operand() == "x=3");
}

TEST_CASE("places: the next lecture is no detour from the previous one") {
    Program program;
    program.Do(views::OpenScenario{"lecture-1"});
    program.Search("Raft, part 2");
    CHECK(program.run().script().path_or_id == "lecture-2");
    CHECK(program.workspace->origin() == nullptr);
    CHECK(program.workspace->place().in_present_mode);
}

TEST_CASE("places: a lecture opens in the same way from the list and from the palette") {
    Program program;
    SUBCASE("the last fold of the list, which must scroll into view") {
        program.Click("Scenarios");
        program.driver->MoveTo({640, 400});
        ImGui::GetIO().AddMouseWheelEvent(0, -50);
        program.Settle();
        program.Click("Lectures");
        program.Click("Raft, part 1");
    }
    SUBCASE("the palette") {
        program.Search("lecture");
    }
    CHECK(program.run().script().path_or_id == "lecture-1");
    CHECK(program.workspace->origin() == nullptr);
    program.Do(views::GoToSlide{10});
    program.workspace->place().in_present_mode = false;
    program.Settle();
    for (const std::string text : {"Slide10of", "normaloperation", "Hiddenonthisslide:S1,S2,S3,S4"})
        CHECK_MESSAGE(FindFrameText(text), text);
}

TEST_CASE("places: among the panels, a slide's view is legible in a narrow window") {
    Program program;
    program.driver.emplace(*program.workspace, program.ui, render::Vec2{390, 800});
    program.Do(views::OpenScenario{"lecture-1"});
    program.Do(views::GoToSlide{9});
    program.workspace->place().in_present_mode = false;
    program.Settle();
    const std::vector<DrawnWord> words = ReadFrameText().words;
    const auto label = std::ranges::find_if(
        words, [](const DrawnWord& word) { return word.text.starts_with("Ca"); });
    REQUIRE(label != words.end());
    // "Candidate" is almost 9 pixels high in a panel's font.
    CHECK(label->box.height() > 8);
    for (const render::Vec2 size : {render::Vec2{390, 640}, render::Vec2{800, 400}}) {
        program.driver.emplace(*program.workspace, program.ui, size);
        program.workspace->place().in_present_mode = false;
        program.Settle();
        for (const std::string text : {"Slide9", "Candidate", "serverwithhigherterm"})
            CHECK_MESSAGE(FindFrameText(text), text);
    }
}

TEST_CASE("places: Escape leaves the start page only for a run that the user has seen") {
    core::Workspace workspace(core::LoadScript("first-election").value());
    views::UiState ui;
    workspace.OpenScreen(Screen::kStart);
    InputDriver driver{workspace, ui};
    for (const Screen expected : {Screen::kStart, Screen::kRun}) {
        workspace.OpenScreen(Screen::kStart);
        driver.Press(ImGuiKey_Escape);
        CHECK(workspace.place().screen == expected);
        workspace.OpenScreen(Screen::kRun);
        driver.DrawFrame(0);
    }
}

TEST_CASE("places: the palette looks up the unchanged rules, above the current page") {
    Program program;
    program.workspace->OpenScreen(Screen::kStart);
    program.ui.changed_rules.Set(raft::Bug::kCountOldTerms, true);
    for (const std::string query :
         {"change a rule", "change rule", "change rules", "cheat sheet"}) {
        program.Search(query);
        CHECK(program.workspace->place().screen == Screen::kRules);
        CHECK(program.ui.changed_rules.empty() == (query == "cheat sheet"));
        program.Press(ImGuiKey_Escape);
        CHECK(program.workspace->place().screen == Screen::kStart);
    }
}

TEST_CASE("places: a question during a lecture has a named way back, which Undo does not take") {
    Program program;
    program.Do(views::OpenScenario{"lecture-1"});
    program.Do(views::GoToSlide{12});
    program.workspace->place().shows_title_slide = false;
    const std::string slide = ContentOf(program.run());
    for (const char* const title : {"Figure 8: replicated is not committed", "log repair"}) {
        CAPTURE(title);
        program.Search(title);
        const std::string visited = ContentOf(program.run());
        REQUIRE(visited != slide);
        program.Do(views::RunCommandText{"undo"});
        CHECK(ContentOf(program.run()) == visited);
        program.Click("Back to the slide");
        CHECK(ContentOf(program.run()) == slide);
        CHECK(program.workspace->place().in_present_mode);
    }
    program.Search("Change a rule");
    program.PlayCounterexample();
    for (int i = 0; i < 2; ++i) program.Press(ImGuiKey_Escape);
    CHECK(ContentOf(program.run()) == slide);
    CHECK(program.run().narration().example.change != raft::course::Example::Change::kBackInTime);
}

TEST_CASE("places: the tools, a counterexample and a scenario return to the start page") {
    Program program;
    program.workspace->OpenScreen(Screen::kStart);
    for (const char* const tool : {"Change a rule", "State editor", "Experiments"}) {
        CAPTURE(tool);
        program.Click("Tools");
        program.Click(tool);
        if (program.workspace->place().screen == Screen::kRules) {
            program.PlayCounterexample();
            program.Click("Back to the rules");
        }
        program.Click("Back to the start page");
        REQUIRE(program.workspace->place().screen == Screen::kStart);
    }
    program.Search("Figure 8: replicated is not committed");
    REQUIRE(program.workspace->place().screen == Screen::kRun);
    program.Press(ImGuiKey_Escape);
    CHECK(program.workspace->place().screen == Screen::kStart);
}

TEST_CASE("places: on the start page, Tools does not speak of the lesson that was open last") {
    Program program;
    program.Do(views::OpenScenario{"lesson-01-leader-election"});
    program.Click("Course");
    program.Click("Tools");
    CHECK(FindFrameText("Openthesandboxfirst."));
}

TEST_CASE("places: a clicker's Escape does not close a lecture that was opened from the sandbox") {
    Program program;
    program.Do(views::OpenSandbox{});
    program.Do(views::OpenScenario{.path = "lecture-1", .is_on_top = true});
    for (int round = 0; round < 3; ++round) {
        program.Press(ImGuiKey_Escape);
        program.Press(ImGuiKey_F5);
    }
    CHECK(program.run().script().kind == RunKind::kLecture);
    for (int i = 0; i < 3; ++i) program.Press(ImGuiKey_Escape);
    CHECK(program.run().script().kind == RunKind::kSandbox);
}

TEST_CASE(
    "places: the address of a changed rule, and that of its run, open them in a new program") {
    std::string rules;
    std::string address;
    std::string content;
    {
        Program program;
        program.Search("Change a rule");
        program.PlayCounterexample();
        program.Do(views::PageRequest{});
        address = core::AddressOf(*program.workspace, program.ui);
        content = ContentOf(program.run());
        program.Press(ImGuiKey_Escape);
        rules = core::AddressOf(*program.workspace, program.ui);
    }
    CHECK(rules == "#open=rules&change=always-truncate");
    Program program;
    (void)core::OpenLink(*program.workspace, program.ui, address, {.is_for_student = true});
    program.Settle();
    CHECK(ContentOf(program.run()) == content);
    CHECK(core::AddressOf(*program.workspace, program.ui) == address);
    program.Press(ImGuiKey_Escape);
    CHECK(core::AddressOf(*program.workspace, program.ui) == rules);
}

// ---- One's own lecture ----

TEST_CASE("own lecture: it resumes as slides after a restart") {
    Program program;
    program.folder.Write(
        "week.raft",
        "# title: Week 7\ncluster 3\nslide \"A\"\nsay \"One\"\nslide \"B\"\nsay \"Two\"\n");
    program.Do(views::OpenScenario{"week.raft"});
    program.Do(views::GoToSlide{2});
    CHECK(program.ui.progress.completed_ids.empty());
    program.Start();
    program.workspace->place().in_present_mode = false;
    program.workspace->OpenScreen(Screen::kStart);
    program.Settle();
    program.Click("Resume: Week 7");
    CHECK(program.run().narration().page == 2);
    CHECK(program.workspace->place().in_present_mode);
}

TEST_CASE("own lecture: one that is larger than a link is resumed, but not linked") {
    std::string text = "# title: Long\n";
    for (int i = 1; i <= 5; ++i)
        text += "\nseed 1\ncluster 3\nslide \"Slide " + std::to_string(i) + "\"\nsay \"Text\"\n";
    for (int i = 0; i < 1000; ++i) text += "# " + std::string(70, 'x') + "\n";
    Program program;
    program.folder.Write("long.raft", text);
    program.Do(views::OpenScenario{"long.raft"});
    program.Do(views::GoToSlide{4});
    program.Start();
    CHECK(program.run().narration().page == 4);
    program.ui.settings.link_base_url = "https://example.org/";
    program.Search("Copy link");
    CHECK(program.ui.toast_text.starts_with("a link holds at most"));
}

TEST_CASE("places: a question opens the page that answers it, in large type from a slide") {
    const auto width_of_answer = [](const std::string& origin) {
        Program program;
        program.Do(views::OpenScenario{origin});
        program.Search("Why does a new leader append an empty no-op entry?");
        return FindFrameText("Ifnoclientwrites").value().x -
               FindFrameText("Backto(c)once").value().x;
    };
    const float usual_width = width_of_answer("leader-crash");
    CHECK(width_of_answer("lecture-1") > 1.2F * usual_width);
}

TEST_CASE("partition menu: Tab reaches the servers, and Enter or Space picks one") {
    Program program;
    program.Click("Partition");
    for (int i = 0; i < 4; ++i) program.Press(ImGuiKey_Tab);
    for (const ImGuiKey key : {ImGuiKey_Enter, ImGuiKey_Tab, ImGuiKey_Space}) program.Press(key);
    for (int i = 0; i < 4; ++i) program.Press(ImGuiKey_Tab);
    program.Press(ImGuiKey_Enter);
    CHECK(program.run().cluster().network().IsCut(raft::NodeId{2}, raft::NodeId{3}));
    CHECK_FALSE(program.run().cluster().network().IsCut(raft::NodeId{1}, raft::NodeId{2}));
}

TEST_CASE("Present mode: the rules can take the place of the logs") {
    Program program;
    program.Press(ImGuiKey_F5);
    program.Click("Rules");
    CHECK(program.workspace->place().in_present_mode);
    CHECK(Shows(program.ui, views::ViewById("rules")));
    CHECK(Shows(program.ui, views::ViewById("ring")));
}

TEST_CASE("Present mode: the title slide shows the way on") {
    Program program;
    program.Do(views::OpenScenario{"lecture-1"});
    REQUIRE(program.workspace->place().shows_title_slide);
    for (const float x : {300.0F, 400.0F}) {
        program.driver->MoveTo({x, 400});
        program.Settle();
    }
    program.Click("Next");
    CHECK_FALSE(program.workspace->place().shows_title_slide);
    program.ui.tooltip_seconds_left = 0;  // The pointer has rested.
    program.Settle();
    CHECK(FindFrameText("PreviousSearch"));
}

TEST_CASE("start page: F1 works, and the run behind it is neither presented nor always offered") {
    Program program;
    program.Search("Change a rule");
    program.PlayCounterexample();
    program.Do(views::PageRequest{});
    program.workspace->OpenScreen(Screen::kStart);
    program.Settle();
    CHECK_FALSE(FindFrameText("Resume:"));
    program.Press(ImGuiKey_F1);
    CHECK(program.ui.IsOpen(views::Dialog::kHelp));
    program.Do(views::OpenSandbox{});
    program.workspace->OpenScreen(Screen::kStart);
    program.Search("Start or resume presenting");
    CHECK(program.workspace->place().screen == Screen::kStart);
}

TEST_CASE("toast: one about a file ends with its page, or in Present mode after a while") {
    Program program;
    program.Do(views::OpenScenario{"absent.raft"});
    CHECK(FindFrameText("absent.raft"));
    SUBCASE("another page") {
        program.workspace->OpenScreen(Screen::kStart);
    }
    SUBCASE("Present mode") {
        program.workspace->place().in_present_mode = true;
        for (int i = 0; i < 10; ++i) program.driver->DrawFrame(raft::sim::kSecond);
        CHECK(FindFrameText("absent.raft"));
        program.workspace->run().document().SetNotice(
            {.text = raft::LocalizedText("Saved absent.raft."),
             .is_user_response = true,
             .may_contain_path = true});
        program.Settle();
        CHECK(FindFrameText("Savedabsent.raft"));
        for (int i = 0; i < 10; ++i) program.driver->DrawFrame(raft::sim::kSecond);
    }
    program.Settle();
    CHECK_FALSE(FindFrameText("absent.raft"));
}

TEST_CASE("playback bar: neither a tooltip nor the legend covers it") {
    Program program;
    const float top = program.ui.layout.playback_bar.min.y;
    program.driver->MoveTo(FindFrameText("Step").value());
    program.Settle();
    CHECK(FindFrameText("Showthenextround").value().y < top);
    for (const char* const line : {"run 1s", "put x 1", "run 1s", "crash S3"})
        program.Do(views::RunCommandText{line});
    program.Click("Legend");
    const ImGuiWindow* const legend = ImGui::FindWindowByName("###legend-sheet");
    REQUIRE(legend != nullptr);
    CHECK(legend->Rect().Max.y <= top);
}

TEST_CASE("timeline: it names actions in the user's language") {
    Program program;
    program.Do(views::RunCommandText{"crash S3"});
    CHECK(FindFrameText("crashS3"));
    program.ui.settings.language = raft::explain::NextLanguage(program.ui.settings.language);
    program.Settle();
    CHECK_FALSE(FindFrameText("crashS3"));
}

TEST_CASE("places: the sandbox opens with its own tab again") {
    Program program;
    program.Do(views::OpenSandbox{});
    const views::ViewKind tab = DockView(program.ui);
    program.folder.Write("own.raft", "# view: events\ncluster 3\n");
    program.Do(views::OpenScenario{"own.raft"});
    REQUIRE(DockView(program.ui) != tab);
    program.Do(views::OpenSandbox{});
    CHECK(DockView(program.ui) == tab);
}

TEST_CASE("places: a dialog from the palette returns to the tool") {
    Program program;
    program.Search("State editor");
    program.Search("Settings");
    REQUIRE(program.ui.IsOpen(views::Dialog::kSettings));
    program.Press(ImGuiKey_Escape);
    CHECK(program.workspace->place().screen == Screen::kStateEditor);
}

TEST_CASE("places: the main view of a link stays after its tool is closed") {
    Program program;
    (void)core::OpenLink(*program.workspace, program.ui, "#open=rules&stage=logs");
    program.Settle();
    program.Press(ImGuiKey_Escape);
    CHECK(program.ui.settings.stage_view == views::ViewById("logs"));
}

TEST_CASE("places: the sandbox returns to the start page, and not to a lecture that was left") {
    Program program;
    program.Do(views::OpenScenario{"lecture-1"});
    program.workspace->OpenScreen(Screen::kStart);
    program.Settle();
    for (const char* const label : {"Sandbox", "Back to the start page", "Resume"})
        program.Click(label);
    CHECK(program.workspace->place().in_present_mode);
}

TEST_CASE("places: a new bookmark returns to the history, which lists it") {
    Program program;
    for (const char* const label : {"History", "Add a bookmark"}) program.Click(label);
    program.driver->Type("mine\n");
    program.Settle();
    CHECK(FindFrameText("mine"));
}

TEST_CASE("start page: its cluster waits while the menu of a server is open") {
    Program program;
    program.ui.settings.reduced_motion = false;
    program.workspace->OpenScreen(Screen::kStart);
    program.Settle();
    program.Click("S3");
    REQUIRE(FindFrameText("Crash"));
    for (int i = 0; i < 100; ++i) program.driver->DrawFrame(raft::sim::kSecond / 10);
    CHECK(shell::DemoOf(program.ui)->workspace().run().cluster().now() < raft::sim::kSecond / 10);
}

TEST_CASE("places: the address of a slide leads from the exam back to Present mode") {
    Program program;
    program.Do(views::OpenScenario{"lecture-1"});
    program.Do(views::GoToSlide{5});
    program.Search("Mock exam");
    (void)core::OpenLink(*program.workspace, program.ui, "#lecture-1&page=5",
                         {.is_for_student = true});
    program.Settle();
    CHECK(program.workspace->place().in_present_mode);
}

TEST_CASE("places: the history from an answer key can be played again") {
    Program program;
    program.Search("State editor");
    program.Click("Answer key Run");
    for (int i = 0; i < 4; ++i) program.Settle();
    program.Click("Play the history");
    program.Do(views::Return{});
    program.Click("Play the history");  // The key is still there.
    CHECK(program.run().script().kind == RunKind::kLecture);
}

TEST_CASE("own script: its question hides the rules, and a link needs the site's address") {
    Program program;
    program.folder.Write("own.raft",
                         "cluster 3\nask \"Who?\"\nchoice \"A\" right\nchoice \"B\" wrong\n");
    program.Do(views::OpenScenario{"own.raft"});
    program.Click("Rules");
    CHECK(FindFrameText("Hidden,because").has_value());
    for (const char* text : {"Share", "Copy link"}) program.Click(text);
    CHECK(program.ui.toast_text == views::kNoSiteAddress.english());
    program.ui.toast_text.clear();
    program.Search("Settings");
    program.driver->Click(FindFrameText("Siteaddress").value() + render::Vec2{200, 4});
    program.Settle();
    program.driver->Type("https://example.org/");
    for (int i = 0; i < 2; ++i) program.driver->Click({5, 400});
    program.Settle();
    for (const char* text : {"Share", "Copy link"}) program.Click(text);
    CHECK(std::string(ImGui::GetClipboardText()).starts_with("https://example.org/#story="));
}

TEST_CASE("own lesson: its link has the script, the page and the actions") {
    Program program;
    const std::string text = "# lesson: own\ncluster 3\nsay \"One.\"\n";
    program.folder.Write("own.raft", text);
    program.Do(views::OpenScenario{"own.raft"});
    program.Do(views::RunCommandText{"crash S2"});
    program.ui.settings.link_base_url = "https://example.org/";
    program.Search("Copy link");
    const core::Link link = core::ParseLink(ImGui::GetClipboardText()).value();
    CHECK((link.embedded_script == text && link.page == 1 && !link.actions.empty()));
}

TEST_CASE("scenarios: typing searches at once, and an exact title opens that scenario") {
    Program program;
    program.Click("Scenarios");
    program.driver->Type("A split vote\n");
    program.Settle();
    CHECK(program.run().script().path_or_id == "split-vote");
}

}  // namespace app::places_test
