// Tests the lesson screen.
//
// A key, a click or a presentation remote advances it. It shows only what the lesson has
// introduced, and every Raft term has an explanation.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/sim/commands/fault_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"
#include "tests/screen/frame_text.h"
#include "tests/translation_checks.h"

namespace render::views::lesson_test {

namespace {

using Intents = std::vector<Intent>;
using Part = raft::sim::ScreenPart;
using State = raft::course::Narration::State;
using Navigation = PageRequest::Kind;

constexpr Rect kScreen{{0, 0}, {1280, 720}};

struct Lesson : HeadlessScreen {
    explicit Lesson(State state, Vec2 size = {1280, 720}) : HeadlessScreen(size) {
        Play(
            "cluster 5\nset election-timeout 20s..30s\ntimeout S1\nrun until leader S1\nrun "
            "50ms\n");
        app_state.narration = {.state = state,
                               .text = raft::LocalizedText("S1 is the leader."),
                               .visible_parts = std::vector{Part::kRing, Part::kLinks},
                               .page_count = 5,
                               .kind = RunKind::kCourseLesson,
                               .lesson_number = "1"};
        Show();
    }
    void Show() {
        Frame();
        Frame();
    }
};

const Intents kOn{PageRequest{Navigation::kNext}};
const Intents kBack{PageRequest{Navigation::kBack}};

}  // namespace

TEST_CASE("lesson: keyboard and presenter keys go forward and back") {
    Lesson lesson(State::kWaiting);
    for (const ImGuiKey key :
         {ImGuiKey_Space, ImGuiKey_RightArrow, ImGuiKey_PageDown, ImGuiKey_Enter}) {
        CHECK(lesson.Press(key) == kOn);
    }
    for (const ImGuiKey key : {ImGuiKey_LeftArrow, ImGuiKey_PageUp}) {
        CHECK(lesson.Press(key) == kBack);
    }
    CHECK(ClickItem(lesson, kScreen, {"###tell-on"}) == kOn);
    // Without a narration, these keys control playback again.
    lesson.app_state.narration = {};
    CHECK(lesson.Press(ImGuiKey_Space) == Intents{Play{}});
}

TEST_CASE("lesson: an answer is a digit, a click on it, or a click on a server") {
    Lesson lesson(State::kQuestion);
    lesson.app_state.narration.choices = {{.text = raft::LocalizedText("Yes")},
                                          {.text = raft::LocalizedText("No")}};
    lesson.Show();
    CHECK(lesson.Press(ImGuiKey_2) == Intents{GiveAnswer{1}});
    CHECK(ClickItem(lesson, kScreen, {"###choice-1"}) == Intents{GiveAnswer{0}});
    lesson.app_state.narration.choices.clear();
    lesson.Show();
    const Rect stage{{0, 48}, {1280, 504}};
    Intents clicked;
    // S1 stands at the top of the ring.
    for (float y = stage.min.y; y < stage.center().y && clicked.empty(); y += 20) {
        clicked = lesson.Click({stage.center().x, y});
    }
    CHECK(clicked == Intents{Select{{raft::course::TargetKind::kServer, 0, 0}}});
}

TEST_CASE("lesson: the digits increase, and select the answer that names them if possible") {
    Lesson lesson(State::kQuestion);
    const auto answers = [&](const std::vector<const char*>& texts) {
        lesson.app_state.narration.choices.clear();
        for (const char* const text : texts) {
            lesson.app_state.narration.choices.push_back({.text = raft::LocalizedText(text)});
        }
        return DigitsFor(lesson.app_state.narration.choices);
    };
    using Digits = std::vector<int>;
    CHECK(answers({"Yes", "No", "C1 cannot know"}) == Digits{1, 2, 3});
    CHECK(answers({"S1", "S3", "Neither"}) == Digits{1, 3, 4});
    CHECK(answers({"5", "4", "None"}) == Digits{1, 2, 3});
    CHECK(answers({"Two", "Three"}) == Digits{1, 2});  // A word names no key, in any language.
    CHECK(answers({"5", "10", "10", "1", "1"}) == Digits{1, 2, 3, 4, 5});
    CHECK(answers({"5", "10"}) == Digits{1, 2});
    CHECK(answers({"S5", "Still S1", "Nobody"}) == Digits{1, 2, 3});
    CHECK(answers({"0", "1", "2"}) == Digits{0, 1, 2});
    CHECK(answers({"7", "9", "None"}) == Digits{1, 2, 3});
    CHECK(answers({"1", "2", "3", "4", "5", "6", "7", "8", "9", "10"}).back() == kNoDigit);
    CHECK(answers({"2", "3", "5"}) == Digits{2, 3, 5});
    lesson.Show();
    CHECK(lesson.Press(ImGuiKey_3) == Intents{GiveAnswer{1}});
    CHECK(lesson.Press(ImGuiKey_1).empty());
}

TEST_CASE("lesson: on a phone the answers leave the button below them free") {
    Lesson phone(State::kQuestion, {390, 844});
    raft::course::Narration& narration = phone.app_state.narration;
    narration.text = raft::LocalizedText("Each has one vote. S3 has its own, and S2's.");
    narration.prompt = raft::LocalizedText("How many of the five votes make a leader?");
    narration.choices = {{.text = raft::LocalizedText("2")},
                         {.text = raft::LocalizedText("3")},
                         {.text = raft::LocalizedText("5")}};
    narration.voting_closed = true;
    phone.Show();
    const Rect upper_edge{{150, 798}, {240, 810}};
    CHECK(FindItem(phone, upper_edge, {"###tell-on"}));
}

TEST_CASE("lesson: a note on the run does not resize the picture, and the course names no bug") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        Lesson lesson(State::kWaiting, size);
        const char* const warning = size.x > size.y ? "not correct Raft" : "Not Raft";
        CHECK_FALSE(lesson.ShowsText(warning));
        const Rect picture = lesson.ui.view_state.Of<LessonLayout>().illustration_area;
        lesson.Play("break forget-vote");
        lesson.app_state.narration.example.change = raft::course::Example::Change::kBackInTime;
        lesson.Show();
        CHECK(lesson.ShowsText(warning));
        CHECK(lesson.ShowsText("Same cluster, rewound"));
        CHECK_FALSE(lesson.ShowsText("forget-vote"));
        CHECK(lesson.ui.view_state.Of<LessonLayout>().illustration_area == picture);
    }
    Lesson counterexample(State::kWaiting);
    counterexample.app_state.narration.kind = RunKind::kCounterexample;
    counterexample.Play("break forget-vote");
    counterexample.Show();
    CHECK(counterexample.ShowsText("This is not correct Raft."));
    CHECK_FALSE(counterexample.ShowsText("forget-vote"));
}

TEST_CASE("lesson: the last page has the cluster and the source of the rule") {
    Lesson lesson(State::kEnded);
    CHECK(lesson.ShowsText("You have reached the end."));
    lesson.app_state.narration.takeaway = raft::LocalizedText("A majority elects the leader.");
    lesson.app_state.narration.paper_section = "dissertation 3.4";
    lesson.Show();
    CHECK(lesson.ShowsText("What you have learned (Ongaro's dissertation, 3.4)"));
    CHECK(lesson.ShowsText("S5"));
}

TEST_CASE("lesson: choosing a task's option restarts the task with that option") {
    Lesson lesson(State::kTask);
    const raft::sim::SetOption noop{.name = raft::sim::OptionName::kNoop, .is_on = true};
    lesson.app_state.narration.choices = {
        {.text = raft::LocalizedText("Empty entries"), .option_command = noop}};
    lesson.Show();
    CHECK(lesson.Press(ImGuiKey_1) ==
          Intents{PageRequest{Navigation::kRetry}, raft::sim::Command(noop)});
}

TEST_CASE("lesson: a closed vote can still be answered") {
    Lesson lesson(State::kQuestion);
    lesson.app_state.narration.choices = {{.text = raft::LocalizedText("Yes")},
                                          {.text = raft::LocalizedText("No")}};
    lesson.app_state.narration.voting_closed = true;
    lesson.Show();
    CHECK(ClickItem(lesson, kScreen, {"###choice-2"}) == Intents{GiveAnswer{1}});
}

TEST_CASE("lesson: a task has a button that shows and toggles playback") {
    Lesson lesson(State::kTask);
    CHECK(ClickItem(lesson, kScreen, {"###tell-clock"}) == Intents{Play{}});
    lesson.app_state.playing = true;
    lesson.Show();
    CHECK(lesson.ShowsText("Pause (Space)"));
}

TEST_CASE("lesson: the controls of the sandbox are hidden, and terms until they are shown") {
    Lesson lesson(State::kWaiting);
    CHECK(lesson.ShowsText("S1 is the leader."));
    CHECK_FALSE(lesson.ShowsText("type a command"));
    CHECK_FALSE(lesson.ShowsText("term 1"));
    lesson.app_state.narration.visible_parts->push_back(Part::kTerms);
    lesson.Show();
    CHECK(lesson.ShowsText("term 1"));
}

TEST_CASE("lesson: colors and the legend do not tell terms apart until terms are shown") {
    Lesson lesson(State::kWaiting);
    lesson.Play("isolate S1\ntimeout S2\nrun until leader S2\n");
    lesson.ui.Open(Dialog::kLegend);
    const Color second_term = MakeTheme(lesson.ui.settings.theme).Term(HueOf(2)).outline;
    for (const bool shows_terms : {false, true}) {
        if (shows_terms) lesson.app_state.narration.visible_parts->push_back(Part::kTerms);
        RecordingCanvas canvas;
        lesson.Draw([&](const View& view) {
            DrawServer(view, canvas, view.cluster.servers()[1], {.center = {99, 99}, .radius = 40});
        });
        CHECK((canvas.Count(ShapeKind::kDisc, second_term) > 0) == shows_terms);
        lesson.Show();
        CHECK(lesson.ShowsText("A red zigzag"));
        CHECK(lesson.ShowsText("stands for its term") == shows_terms);
    }
}

TEST_CASE("lesson: a client's card lists only its latest acknowledged write of each key") {
    Lesson lesson(State::kWaiting);
    lesson.app_state.narration.visible_parts->push_back(Part::kClients);
    lesson.Play(
        "put x 1 to S1 as C1\nrun 200ms\nput y 5 to S1 as C1\nrun 200ms\n"
        "put x 2 to S1 as C1\nrun 200ms\n");
    lesson.Show();
    CHECK(lesson.ShowsText("write x=2"));
    CHECK(lesson.ShowsText("write y=5"));
    CHECK_FALSE(lesson.ShowsText("write x=1"));
}

TEST_CASE("lesson: a read of an absent key shows \"none\"") {
    Lesson lesson(State::kWaiting);
    lesson.app_state.narration.visible_parts->push_back(Part::kClients);
    lesson.Play("get x from S1 as C1\nrun 100ms\n");
    lesson.Show();
    CHECK(lesson.ShowsText("none"));
}

TEST_CASE("lesson: in a task, a server's menu has only what the task allows") {
    Lesson lesson(State::kTask);
    lesson.ui.picture.menu_target = {raft::course::TargetKind::kServer, 0, 0};
    lesson.ui.picture.menu_position = {300, 60};
    lesson.app_state.narration.allowed_keywords = {"crash"};
    lesson.Show();
    CHECK(lesson.ShowsText("Crash"));
    CHECK_FALSE(lesson.ShowsText("Force"));
    CHECK_FALSE(lesson.ShowsText("snapshot"));
    CHECK_FALSE(lesson.ShowsText("learner"));
    CHECK_FALSE(lesson.ShowsText("Slow the disk"));
    lesson.app_state.narration.allowed_keywords = {"fsync"};
    lesson.Show();
    CHECK(lesson.ShowsText("Slow the disk"));
}

TEST_CASE("lesson: however many texts there are, they end above the button") {
    Lesson lesson(State::kTaskDone);
    lesson.app_state.narration.text = raft::LocalizedText("a\nb\nd\ne\nf\ng");
    lesson.app_state.narration.prompt = raft::LocalizedText("Z");
    lesson.Show();
    const auto words = app::ReadFrameText().words;
    const auto find = [&](char letter) {
        const auto at = std::ranges::find_if(
            words, [&](const app::DrawnWord& word) { return word.text.front() == letter; });
        REQUIRE(at != words.end());
        return at->box;
    };
    constexpr float kHalfButton = 23;
    // The first letter of "Continue".
    CHECK(find('Z').max.y < find('C').center().y - kHalfButton);
}

}  // namespace render::views::lesson_test
