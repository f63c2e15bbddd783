// Tests that the course works by keyboard alone and by touch alone, and that its page is steady.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/demo_cluster.h"
#include "app/core/workspace/open_script.h"
#include "imgui_internal.h"
#include "raft/base/text.h"
#include "raft/course/help/glossary.h"
#include "raft/course/lessons/requested_action.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/message_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "render/actions/context_menu.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "render/state/view_kinds.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::keys_and_touch_test {

namespace {

namespace sim = raft::sim;
using raft::course::Narration;
using render::Rect;
using State = Narration::State;

enum class Device { kKeys, kTouch };
constexpr render::Vec2 kPhone{390, 664};
constexpr render::Vec2 kLaptop{1280, 720};

// A student who has only one input device: a laptop's keyboard or a phone's screen.
struct Student {
    const Device device;
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver;

    Student(Device input, const std::string& id)
        : device(input),
          workspace(core::LoadScript(id).value()),
          driver(workspace, ui, input == Device::kKeys ? kLaptop : kPhone) {
        workspace.Narrate();
        Look();
    }
    [[nodiscard]] Narration now() { return workspace.run().narration(); }
    [[nodiscard]] const sim::Cluster& cluster() { return workspace.run().cluster(); }
    void Look() {
        for (int i = 0; i < 3; ++i) driver.DrawFrame(0);
    }
    void SkipTo(State state) {
        for (int i = 0; now().state != state; ++i) {
            REQUIRE(i < 200);
            workspace.Apply(views::PageRequest{});
            workspace.FinishWork();
        }
        Look();
    }
    static bool Sees(std::string words) {
        std::string all;
        for (const DrawnWord& word : ReadFrameText().words) all += word.text;
        std::erase(all, ' ');
        std::erase(words, ' ');
        return all.find(words) != std::string::npos;
    }

    // Returns the control or object with this id, in any window. `scope` is a pushed id, or "".
    std::optional<render::KeyboardFocus::Stop> Find(const std::string& id) const {
        for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
            for (const auto& stop : ui.keyboard_focus.stops()) {
                if (stop.id == ImHashStr(id.c_str(), 0, window->ID)) return stop;
            }
        }
        return std::nullopt;
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Look();
    }
    void Tap(render::Vec2 at) {
        PauseBetweenClicks();
        ImGui::GetIO().AddMouseSourceEvent(ImGuiMouseSource_TouchScreen);
        driver.Click(at);
        Look();
    }
    void TabTo(ImGuiID id) {
        for (int i = 0; ui.keyboard_focus.current() != id; ++i) {
            REQUIRE_MESSAGE(i < 200, "Tab does not reach it");
            driver.Key(ImGuiKey_Tab, true);
            driver.DrawFrame(0);
            driver.Key(ImGuiKey_Tab, false);
            driver.DrawFrame(0);
        }
    }
    // Taps it, or reaches it with Tab and presses Enter.
    void Use(const std::string& id) {
        const auto stop = Find(id);
        REQUIRE_MESSAGE(stop.has_value(), id);
        if (device == Device::kTouch) return Tap(stop->bounds.center());
        TabTo(stop->id);
        Press(ImGuiKey_Enter);
    }
    void GoOn() { device == Device::kKeys ? Press(ImGuiKey_Space) : Use("###tell-on"); }

    // Chooses the first row of the open menu that starts with `label`.
    void ChooseFromMenu(std::string label) {
        const auto& popups = ImGui::GetCurrentContext()->OpenPopupStack;
        REQUIRE_MESSAGE(popups.Size == 1, "no menu for ", label);
        const ImRect menu = popups[0].Window->Rect();
        const FrameText frame = ReadFrameText();
        std::size_t top_window = 0;
        for (const DrawnWord& word : frame.words) {
            if (menu.Contains(render::ToImgui(word.box.center())))
                top_window = std::max(top_window, word.window);
        }
        std::vector<DrawnWord> rows;
        for (const DrawnWord& word : frame.words) {
            if (word.window != top_window) continue;
            if (rows.empty() || word.box.min.y > rows.back().box.max.y + 4) {
                rows.push_back(word);
            } else {
                rows.back().text += word.text;
            }
        }
        std::erase(label, ' ');
        REQUIRE(rows.size() > 1);
        for (auto row = rows.begin() + 1; row != rows.end(); ++row) {  // The first is the title.
            std::erase(row->text, ' ');
            if (row->text.starts_with(label))
                return device == Device::kTouch ? Tap(row->box.center()) : Press(ImGuiKey_Enter);
            if (device == Device::kKeys) Press(ImGuiKey_DownArrow);
        }
        FAIL("the menu has no row ", label);
    }

    // Lets the task play for as long as the solution's `run` command takes.
    void Wait(const sim::Command& command) {
        sim::Cluster copy = cluster();
        (void)copy.Do(command);
        for (int i = 0; now().state == State::kTask && cluster().now() < copy.now(); ++i) {
            REQUIRE(i < 20'000);
            if (!workspace.run().playing()) Use("###tell-clock");
            workspace.Advance(raft::kSecond / 20);
        }
        Look();
    }

    // Issues a command of the author's solution through a button or a menu.
    void Act(const sim::Command& command) {
        static const std::map<std::string, std::string> kRows{
            {"crash", "Crash"},         {"restart", "Restart"},
            {"timeout", "Force an"},    {"isolate", "Isolate"},
            {"put", "Write"},           {"get", "Read"},
            {"heartbeat", "Send"},      {"snapshot", "Take a snap"},
            {"clock", "Run the clock"}, {"add", "Add to"},
            {"remove", "Remove"},       {"promote", "Promote"},
            {"transfer", "Transfer"},   {"pause", "Pause"},
            {"resume", "Resume"},       {"heal", "Heal the network"},
            {"cut", "Cut the link"},    {"disk", "Let disk writes"}};
        const std::string line = sim::Print(command);
        INFO(line);
        const auto choices = now().choices;
        for (std::size_t i = 0; i < choices.size(); ++i) {
            if (choices[i].option_command == command)
                return Use("###choice-" + std::to_string(i + 1));
        }
        if (command.Is<sim::Deliver>())
            return Use("###message-" +
                       std::to_string(raft::course::TargetsOfAction(command, cluster()).at(0).id));
        const auto words = raft::SplitWords(line);
        std::vector<std::string> servers;
        for (const std::string_view word : words) {
            if (word.size() == 2 && word[0] == 'S') servers.emplace_back(word.substr(1));
        }
        const std::string verb(words[0]);
        REQUIRE(kRows.contains(verb));
        std::string row = kRows.at(verb);
        if (servers.size() == 2)
            row = (verb == "cut" ? "Cut the link to S" : "Heal the link to S") + servers[1];
        const auto leader = cluster().leader();
        Use("###server-" +
            (!servers.empty() ? servers[0] : std::to_string(leader ? Number(*leader) : 1)));
        ChooseFromMenu(row);
    }

    void DoTask() {
        if (now().has_more_hints) Use("###tell-hint");
        for (const sim::Command& command : now().solution) {
            if (now().state != State::kTask) break;
            if (KindOf(command) == sim::CommandKind::kTime) Wait(command);
            if (KindOf(command) == sim::CommandKind::kAction) Act(command);
        }
        for (int i = 0; i < 2'000 && now().state == State::kTask; ++i)
            workspace.Advance(raft::kSecond / 20);
        Look();
        REQUIRE(now().state == State::kTaskDone);
    }

    // Gives the right answer or, where the student plays a server, the first.
    void Answer() {
        const Narration asked = now();
        if (asked.played_server) return Use("###choice-1");
        const sim::Script& script = workspace.run().script().script;
        std::vector<const sim::Choice*> choices;
        for (std::size_t i = workspace.run().lesson().lesson_runner().page_end_line();
             !script.lines[--i].command.Is<sim::Question>();) {
            if (const auto* choice = script.lines[i].command.As<sim::Choice>())
                choices.insert(choices.begin(), choice);
        }
        for (std::size_t i = 0; i < choices.size(); ++i) {
            if (choices[i]->verdict != sim::Choice::Verdict::kRight || choices[i]->injected_bug)
                continue;
            if (!asked.choices.empty()) Use("###choice-" + std::to_string(i + 1));
            for (const raft::NodeId server : choices[i]->targets.servers)
                Use("###server-" + std::to_string(Number(server)));
            for (const auto& entry : choices[i]->targets.entries) {
                Use("###entry-" + std::to_string(Number(entry.server)) + "-" +
                    std::to_string(entry.index));
            }
            if (!asked.is_multi_select) break;
        }
        if (asked.is_multi_select || asked.allows_multiple_selection) GoOn();
        if (!asked.answer_chooses_rule && !asked.asks_for_step)
            REQUIRE(now().judged_answer.verdict == Narration::Verdict::kRight);
    }

    void Finish() {
        for (int step = 0; now().state != State::kEnded || now().is_scene; ++step) {
            REQUIRE(step < 300);
            const Narration page = now();
            INFO("page ", page.page, ": ", page.prompt.english());
            if (page.state == State::kAnimating) {
                for (int i = 0; i < 100 && now().state == State::kAnimating; ++i)
                    workspace.Advance(raft::kSecond / 2);
                Look();
            } else if (page.state == State::kTask) {
                DoTask();
            } else if (page.state == State::kQuestion) {
                Answer();
            } else if (page.requested_action) {
                const bool has_mark = Find("###action-mark-1").has_value();
                Use(has_mark ? "###action-mark-1" : "###action-button");
                if (has_mark && !page.requested_action->command.Is<sim::Deliver>())
                    ChooseFromMenu("");
                REQUIRE_FALSE(now().in_side_run);
            } else {
                GoOn();
            }
        }
    }
};

std::vector<std::string> LessonsAndExercises() {
    std::vector<std::string> ids;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        if (!scenario.lesson_number.empty()) ids.push_back(scenario.id);
    }
    for (std::size_t i = 0; i < raft::course::kExerciseCount; ++i) {
        ids.push_back(std::string(raft::course::kPracticePrefix) +
                      RowOf(static_cast<raft::course::Exercise>(i)).id + ":1");
    }
    return ids;
}

void FinishAll(Device device) {
    for (const std::string& id : LessonsAndExercises()) {
        SUBCASE(id.c_str()) {
            Student(device, id).Finish();
        }
    }
}

}  // namespace

TEST_CASE("keyboard: every lesson and exercise can be finished with keys alone") {
    FinishAll(Device::kKeys);
}

TEST_CASE("touch: every lesson and exercise can be finished with taps on a phone") {
    FinishAll(Device::kTouch);
}

TEST_CASE("touch: on a phone, a lesson's entries keep their commands") {
    Student student(Device::kTouch, "lesson-16-snapshots");
    for (int i = 0; !student.now().text.english().starts_with("Three more writes"); ++i) {
        REQUIRE(i < 50);
        student.workspace.Apply(views::PageRequest{});
        student.workspace.FinishWork();
    }
    student.Look();
    CHECK(Student::Sees("x=2"));  // Overwritten since, so only the logs show it.
}

TEST_CASE("keyboard and touch: from the start page to a lesson, and back from the mock exam") {
    for (const Device device : {Device::kKeys, Device::kTouch}) {
        Student student(device, "lesson-04-log-replication");
        student.Use("###home");
        REQUIRE(student.workspace.place().screen == views::Screen::kStart);
        student.Use("###lesson");
        CHECK(student.workspace.place().screen == views::Screen::kRun);
        CHECK(student.now().page == 1);
        student.workspace.OpenScreen(views::Screen::kMockExam);
        student.Look();
        student.Use("###return");
        CHECK_FALSE(student.workspace.place().screen == views::Screen::kMockExam);
    }
}

TEST_CASE("keyboard: Tab passes through the start page's search field, and then leaves the page") {
    Student student(Device::kKeys, "lesson-04-log-replication");
    student.Use("###home");
    bool typed = false;
    for (int i = 0; student.ui.keyboard_focus.TakesTab(false); ++i) {
        REQUIRE(i < 100);
        student.Press(ImGuiKey_Tab);
        typed = typed || ImGui::GetIO().WantTextInput;
    }
    CHECK(typed);
    CHECK_FALSE(ImGui::GetIO().WantTextInput);
    student.Press(ImGuiKey_Tab);
    CHECK(student.ui.keyboard_focus.current() == 0);
}

TEST_CASE("keyboard: the arrow keys move a focused slider and do not turn the page") {
    Student student(Device::kKeys, "lesson-02-split-votes");
    student.workspace.run().GoToPage(5);
    student.Look();
    CHECK_FALSE(student.Find("###network"));
    const std::size_t page = student.now().page;
    student.TabTo(student.Find("###wait")->id);
    for (int i = 0; i < 7; ++i) student.Press(ImGuiKey_LeftArrow);
    student.Press(ImGuiKey_RightArrow);
    CHECK(Student::Sees("300 to 600 ms"));
    CHECK(student.now().page == page);
}

TEST_CASE("keyboard: the timeout slider changes the elections of the cluster beside it") {
    Student student(Device::kKeys, "lesson-02-split-votes");
    student.workspace.run().GoToPage(5);
    student.Look();
    CHECK(Student::Sees("Candidate"));
    student.TabTo(student.Find("###wait")->id);
    // Every timeout from 1 s up suits this network, and each is tried from the same state.
    for (int i = 0; i < 2; ++i) student.Press(ImGuiKey_RightArrow);
    for (const raft::Micros seconds : {1, 2, 5}) {
        student.Press(ImGuiKey_RightArrow);
        CHECK(student.workspace.saved_run().cluster().options().node.election_timeout_min ==
              seconds * raft::kSecond);
        CHECK_FALSE(student.workspace.saved_run().cluster().leader());
        for (int i = 0; i < 80; ++i) student.workspace.Advance(raft::kSecond / 10);
        CHECK(student.now().state == State::kTaskDone);
        student.Look();
    }
}

TEST_CASE("keyboard: a digit answers a question only with single-key shortcuts") {
    Student student(Device::kKeys, "lesson-07-log-repair");
    student.SkipTo(State::kQuestion);
    for (const bool is_on : {false, true}) {
        student.ui.settings.uses_single_key_shortcuts = is_on;
        for (const ImGuiKey key : {ImGuiKey_1, ImGuiKey_2, ImGuiKey_3}) student.Press(key);
        CHECK((student.now().state != State::kQuestion) == is_on);
    }
}

TEST_CASE("touch: no text names a key or a click") {
    Student student(Device::kTouch, "lesson-01-leader-election");
    student.SkipTo(State::kTask);
    while (student.now().has_more_hints) student.Use("###tell-hint");
    CHECK(Student::Sees("tap messages"));
    CHECK_FALSE(Student::Sees("Click"));
    CHECK_FALSE(Student::Sees("Space"));
}

TEST_CASE("touch: a tap shows no tooltip, and that of a mouse fits a narrow window") {
    Student student(Device::kTouch, "figure-8");
    const render::Vec2 button = student.Find("###small-step").value().bounds.center();
    student.driver.MoveTo(button);
    student.Look();
    const ImGuiWindow* const tooltip = ImGui::FindWindowByName("##Tooltip_00");
    REQUIRE(tooltip != nullptr);
    CHECK(tooltip->ContentSize.x < kPhone.x);
    student.Tap(button);
    CHECK_FALSE(tooltip->Active);
}

TEST_CASE("touch: a lecture on a phone has Previous") {
    Student student(Device::kTouch, "lecture-1");
    student.workspace.place().in_present_mode = true;
    student.workspace.place().shows_title_slide = false;
    student.workspace.run().GoToPage(2);
    student.Look();
    student.Tap({5, 40});
    student.Use("###slide-previous");
    CHECK(student.now().page == 1);
    CHECK(Student::Sees("All slides"));
}

TEST_CASE("lesson page: hints do not move the picture or its servers") {
    for (const Device device : {Device::kKeys, Device::kTouch}) {
        for (const char* id : {"lesson-03-terms", "lesson-08-election-restriction"}) {
            Student student(device, id);
            student.SkipTo(State::kTask);
            const auto& layout = student.ui.view_state.Of<views::LessonLayout>();
            const views::LessonLayout before = layout;
            const auto& centers = student.ui.view_state.Of<views::PictureBoxes>().server_centers;
            const std::vector<render::Vec2> centers_before = centers;
            REQUIRE(!centers.empty());
            while (student.now().has_more_hints) student.Use("###tell-hint");
            CHECK(Student::Sees("Hint:"));
            CHECK(layout.illustration_area == before.illustration_area);
            CHECK(centers == centers_before);
        }
    }
}

TEST_CASE("glossary: a term opens its definition and its lesson, and the way back loses nothing") {
    for (const Device device : {Device::kKeys, Device::kTouch}) {
        Student student(device, "lesson-10-figure-8");
        student.SkipTo(State::kTask);
        student.Use("###tell-hint");
        const Narration before = student.now();
        const std::size_t answers =
            student.workspace.saved_run().lesson().lesson_runner().answers().size();
        student.Use("###term-committed");
        CHECK(Student::Sees("Every later leader has them."));
        CHECK(Student::Sees("Lesson 4"));
        CHECK(student.now().page == before.page);
        student.Use("###term-lesson");
        student.workspace.FinishWork();
        student.Look();
        CHECK(student.now().lesson_number == "4");
        CHECK(student.ui.progress.CurrentLesson() == "lesson-10-figure-8");
        student.Use("###return");
        CHECK(student.now().lesson_number == "10");
        CHECK(student.now().page == before.page);
        CHECK(student.now().hints == before.hints);
        CHECK(student.workspace.saved_run().lesson().lesson_runner().answers().size() == answers);
        CHECK(student.workspace.origin() == nullptr);
    }
}

TEST_CASE("glossary: the tap or key that closes a definition does not turn the page") {
    for (const Device device : {Device::kKeys, Device::kTouch}) {
        Student student(device, "lesson-01-leader-election");
        for (int i = 0; !student.Find("###term-leader") || student.now().state != State::kWaiting;
             ++i) {
            // May not run: the first page may have the term.
            REQUIRE(i < 100);
            student.Press(ImGuiKey_PageDown);
        }
        const std::size_t page = student.now().page;
        student.Use("###term-leader");
        REQUIRE(student.ui.IsOpen(views::Dialog::kDefinition));
        student.GoOn();
        CHECK_FALSE(student.ui.IsOpen(views::Dialog::kDefinition));
        CHECK(student.now().state == State::kWaiting);
        CHECK(student.now().page == page);
    }
}

TEST_CASE("glossary: the caption and the rules of the sandbox have terms too") {
    Student student(Device::kKeys, "lesson-01-leader-election");
    student.workspace.Apply(views::OpenSandbox{});
    student.Look();
    student.ui.settings.dock_view = views::ViewById("rules");
    student.Look();
    std::set<bool> in_dock;
    for (const auto& stop : student.ui.keyboard_focus.stops()) {
        if (stop.kind == render::StopKind::kText)
            in_dock.insert(student.ui.layout.tabbed_panel.Contains(stop.bounds.center()));
    }
    CHECK(in_dock == std::set{false, true});
}

TEST_CASE("glossary: each term's lesson uses it") {
    for (const raft::course::GlossaryEntry& entry : raft::course::Glossary()) {
        // The picture and the panels use these two names; their lessons explain only the idea.
        if (entry.word.english() == "lastApplied" || entry.word.english() == "pre-candidate")
            continue;
        INFO(entry.word.english(), " in lesson ", entry.lesson_number);
        const auto& scenarios = core::Scenarios();
        const auto lesson = std::ranges::find(scenarios, entry.lesson_number,
                                              &raft::course::Scenario::lesson_number);
        CHECK(lesson != scenarios.end());
        if (lesson == scenarios.end()) continue;
        CHECK(std::ranges::count(raft::course::FindGlossaryTerms(lesson->script_text), &entry,
                                 &raft::course::GlossaryMatch::entry) > 0);
    }
}

TEST_CASE("start page: the live cluster's captions use only the terms of the first lesson") {
    core::DemoCluster demo;
    std::set<std::string> captions;
    for (int frame = 0; frame < 600; ++frame) {
        if (frame >= 500 && frame < 503)
            demo.Act(sim::Crash{views::NodeAt(static_cast<std::size_t>(frame - 500))});
        demo.Advance(raft::kSecond / 10, true, false);
        captions.insert(demo.Caption().english());
    }
    CHECK(captions.size() == 9);
    for (const std::string& caption : captions) {
        for (const auto& match : raft::course::FindGlossaryTerms(caption)) {
            // The caption of a commit explains that term, without which it would be false.
            const bool is_explained =
                caption.ends_with("so it will not be lost.") &&
                match.entry == raft::course::FindGlossaryTerms("committed").at(0).entry;
            CHECK_MESSAGE((is_explained || std::stoi(match.entry->lesson_number) <= 1), caption);
        }
    }
    Student student(Device::kKeys, "lesson-01-leader-election");
    student.Use("###home");
    CHECK(Student::Sees("The write has survived the crash."));
}

}  // namespace app::keys_and_touch_test
