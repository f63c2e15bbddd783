// Tests the course as a student who makes mistakes: feedback, help and saved progress.
#include "app/core/workspace/learning.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "app/core/workspace/demo_cluster.h"
#include "app/core/workspace/open_script.h"
#include "raft/base/text.h"
#include "render/actions/context_menu.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/picture.h"
#include "render/state/layout.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::learning_test {

namespace {

using State = raft::course::Narration::State;
using Verdict = raft::course::Narration::Verdict;
using Navigation = views::PageRequest::Kind;

constexpr render::Vec2 kSmallPhone{390, 664};
// Until the ring has glided to a new layout, it lacks the labels that would cover a server.
constexpr int kGlideTenths = 7;

core::LoadedScript LessonOf(const std::string& text) {
    core::LoadedScript script = ScriptOf(text);
    script.kind = raft::course::RunKind::kOtherLesson;
    return script;
}

struct Student {
    core::Workspace workspace;
    views::UiState ui;
    InputDriver driver;

    explicit Student(const std::string& id, render::Vec2 size = {1280, 720})
        : Student(core::LoadScript(id).value(), size) {}
    explicit Student(core::LoadedScript script, render::Vec2 size = {1280, 720})
        : workspace(std::move(script)), driver(workspace, ui, size) {
        workspace.Narrate();
        Wait(0);
    }
    [[nodiscard]] raft::course::Narration now() { return workspace.run().narration(); }
    void Wait(int tenths) {
        for (int i = 0; i < tenths; ++i) driver.DrawFrame(raft::kSecond / 10);
        driver.DrawFrame(0);
        driver.DrawFrame(0);
    }
    void ReadUpTo(std::string_view begins) {
        const auto is_reached = [&] {
            const raft::course::Narration page = now();
            return page.prompt.english().starts_with(begins) ||
                   page.text.english().starts_with(begins) ||
                   (page.requested_action &&
                    page.requested_action->prompt.english().starts_with(begins));
        };
        for (int i = 0; !is_reached(); ++i) {
            REQUIRE(i < 200);
            workspace.Apply(views::PageRequest{});
            driver.DrawFrame(0);
        }
        Wait(0);
    }
    static int Count(std::string words) {
        std::string all;
        for (const DrawnWord& word : ReadFrameText().words) all += word.text;
        std::erase(all, ' ');
        std::erase(words, ' ');
        int count = 0;
        for (auto at = all.find(words); at != all.npos; at = all.find(words, at + 1)) count += 1;
        return count;
    }
    static bool Sees(const std::string& words) { return Count(words) > 0; }
    // Returns the start of the last occurrence of `text` (given without spaces); for a digit, the
    // first.
    static render::Vec2 PlaceOf(const std::string& text) {
        for (const DrawnWord& word : ReadFrameText().words) {
            if (text.size() == 1 && word.text == text) return word.box.center();
        }
        const auto position = FindFrameText(text);
        REQUIRE_MESSAGE(position.has_value(), text);
        return *position;
    }
    void Click(const std::string& text) {
        PauseBetweenClicks();
        driver.Click(PlaceOf(text));
        Wait(0);
    }
};

}  // namespace

TEST_CASE("learning: a wrong answer is marked beside its choices") {
    Student student("lesson-02-split-votes");
    student.ReadUpTo("Choose the rule");
    student.driver.Type("1");
    student.Wait(0);
    REQUIRE(student.now().is_scene);
    CHECK(Student::Sees("Incorrect."));
    CHECK(student.now().judged_answer.choices.at(0).was_chosen);
    CHECK_FALSE(student.now().judged_answer.choices.at(2).is_correct);  // Not during the scene.
    student.ReadUpTo("S1 and S2 both win");
    student.Wait(30);
    student.Click("Seetherightanswer");
    student.Wait(30);
    CHECK(student.now().judged_answer.choices.at(2).is_correct);
}

TEST_CASE("learning: the last core lesson ends with its rule and one way on") {
    Student student("lesson-14-persistent-state");
    while (student.now().state != State::kEnded) student.workspace.Apply(views::PageRequest{});
    student.Wait(10);
    CHECK(Student::Sees("In code: Save all three"));
    CHECK(Student::Sees("raftarium test"));
    CHECK(Student::Sees("What you have learned"));
    const float text_top = FindFrameText("Whatyouhavelearned").value().y;
    const auto is_button_of_page = [&](const render::KeyboardFocus::Stop& stop) {
        return stop.kind == render::StopKind::kControl && stop.bounds.max.y > text_top;
    };
    // Back and Next lesson.
    CHECK(std::ranges::count_if(student.ui.keyboard_focus.stops(), is_button_of_page) == 2);
}

TEST_CASE("learning: the costs of a timeout appear with the first try") {
    Student student("lesson-02-split-votes");
    student.ReadUpTo("Choose an election timeout");
    CHECK(Student::Sees("Election timeout: 150"));
    CHECK_FALSE(Student::Sees("Unnecessary elections"));
    student.driver.Type("3");
    student.Wait(0);
    CHECK(Student::Sees("Unnecessary elections"));
}

TEST_CASE("learning: a setting that does not solve the task is explained") {
    Student student("lesson-02-split-votes");
    student.ReadUpTo("Choose an election timeout");
    student.driver.Type("2");
    student.Wait(0);
    CHECK(Student::Sees("The request arrives in time"));
    student.driver.Type("3");
    student.Wait(0);
    CHECK_FALSE(Student::Sees("The request arrives in time"));
    student.Wait(80);
    CHECK(student.now().state == State::kTaskDone);
}

TEST_CASE("learning: the student's own run does not show the answer given before it") {
    Student student("lesson-01-leader-election");
    student.ReadUpTo("Whose votes should");
    student.workspace.Apply(views::GiveAnswer{2});
    student.Wait(60);
    REQUIRE(Student::Sees("All servers"));
    student.workspace.Apply(views::RunCommandText{"crash S4"});
    student.Wait(2);
    REQUIRE(Student::Sees("This is your own run"));
    CHECK_FALSE(Student::Sees("All servers"));
}

TEST_CASE("learning: a task says that a follower accepts no write") {
    Student student("lesson-00-why-consensus");
    student.ReadUpTo("Crash any one server");
    for (const char* line : {"crash S1", "put x 6 to S2"})
        student.workspace.Apply(views::RunCommandText{line});
    student.Wait(20);
    CHECK(Student::Sees("rejected"));
}

TEST_CASE("learning: an action in a built-in scenario leaves its text and its run as written") {
    Student student("replication");
    student.ReadUpTo("S1 is the leader.");
    student.Wait(100);
    student.workspace.Apply(views::RunCommandText{"crash S1"});
    student.Wait(1);
    CHECK_FALSE(Student::Sees("All five logs are empty."));
    student.workspace.Apply(views::RunCommandText{"run 2s"});
    student.workspace.FinishWork();
    student.Wait(1);
    CHECK(student.workspace.run().cluster().leader().has_value());
    CHECK(student.workspace.run().cluster().requests().empty());
    CHECK(student.workspace.run().history().branches().size() == 1);
    student.Click("Backtothescenario");
    CHECK(Student::Sees("All five logs are empty."));
    CHECK(student.workspace.run().cluster().servers()[0].up());
}

TEST_CASE("learning: a scenario's text stays for a fix and for an invited action") {
    Student student("bug-keep-leading");
    student.Wait(100);
    SUBCASE("a fix") {
        student.workspace.Apply(views::RunCommandText{"fix keep-leading"});
    }
    SUBCASE("an invited action") {
        student.ReadUpTo("Try it");
        student.workspace.Apply(views::RunCommandText{"crash S3"});
        student.Wait(1);
        CHECK_FALSE(Student::Sees("You have changed this run"));
    }
    CHECK(student.now().state == State::kWaiting);
}

TEST_CASE("learning: Play lets time pass on a scenario's first and last page") {
    for (const char* const text : {"S1 is the leader.", "Try it"}) {
        Student student("replication");
        student.ReadUpTo(text);
        student.Wait(50);
        const auto before = student.workspace.run().cluster().now();
        student.Click("Play");
        student.Wait(50);
        CHECK(student.workspace.run().cluster().now() > before);
    }
}

TEST_CASE("learning: the next exercise keeps the way back to the exam") {
    Student student("replication");
    student.workspace.OpenScreen(views::Screen::kMockExam);
    for (const bool is_first : {true, false}) {
        student.workspace.Apply(views::OpenScenario{
            .path = is_first ? "practice:is-it-done:1:1" : "practice:is-it-done:2:1",
            .is_on_top = is_first});
        student.workspace.FinishWork();
        student.Wait(1);
        CHECK(Student::Sees("Back to the exam"));
    }
}

TEST_CASE("learning: a lesson outside the course does not move the student's place") {
    Student student("your-raft");
    student.ui.progress.MergePlace("lesson-01-leader-election", {1, true, 3});
    student.Wait(100);
    student.workspace.Apply(views::PageRequest{});
    student.Wait(100);
    REQUIRE(student.now().page > 1);
    CHECK(student.ui.progress.CurrentLesson() == "lesson-01-leader-election");
}

TEST_CASE("learning: an author's scenario says when its text is about another run") {
    Student student(ScriptOf("cluster 3\nsay \"One\"\nrun 9ms\nsay \"Two\"\n"));
    student.workspace.Apply(views::PageRequest{});
    student.Wait(100);
    CHECK_FALSE(Student::Sees("You have changed this run"));
    student.workspace.Apply(views::RunCommandText{"set latency 7ms"});
    student.Wait(1);
    CHECK(Student::Sees("You have changed this run"));
    student.workspace.Apply(views::RunCommandText{"undo"});
    student.Wait(1);
    CHECK_FALSE(Student::Sees("You have changed this run"));
}

TEST_CASE("learning: a restarted leader has no tally of what it has just committed") {
    Student student("figure-8-committed");
    student.ReadUpTo("(e) An entry");
    student.Wait(kGlideTenths);
    REQUIRE(Student::Sees("S1 knows entry 3 is on"));
    for (const char* line : {"crash S1", "restart S1"})
        student.workspace.Apply(views::RunCommandText{line});
    student.Wait(kGlideTenths);
    CHECK_FALSE(Student::Sees("S1 knows entry 3 is on"));
}

TEST_CASE("learning: every slide on a phone has its controls") {
    for (const render::Vec2 size : {kSmallPhone, render::Vec2{844, 390}}) {
        Student student("lecture-1", size);
        student.workspace.Apply(views::GoToSlide{23});
        student.ui.is_touch_input = true;
        student.Wait(2);
        CHECK(Student::Sees("Previous"));
    }
}

TEST_CASE("learning: on a phone, a slide's choice takes a tap, and Exit leaves the lecture") {
    Student student(ScriptOf("# title: T\ncluster 3\nslide \"Q\"\nask \"Who?\"\nchoice \"Nobody\" "
                             "right\nchoice \"All\" wrong\nsay \"So.\"\n"),
                    kSmallPhone);
    student.workspace.Apply(views::GoToSlide{1});
    student.workspace.place().shows_title_slide = false;
    student.workspace.place().in_present_mode = true;
    student.Wait(2);
    student.Click("Nobody");
    CHECK(student.now().choices.at(0).is_correct);
    student.Wait(20);
    ImGui::GetIO().AddMouseSourceEvent(ImGuiMouseSource_TouchScreen);
    student.ui.is_touch_input = true;
    student.Wait(1);
    student.Click("Exit");
    CHECK(student.workspace.place().screen == views::Screen::kStart);
}

TEST_CASE("learning: a tap does not reveal a slide's answer of several choices") {
    Student student("lecture-2");
    student.workspace.Apply(views::GoToSlide{4});
    student.workspace.place().shows_title_slide = false;
    student.workspace.place().in_present_mode = true;
    student.Wait(2);
    student.Click("B");
    CHECK(student.ui.toast_text.starts_with("A slide records no choices"));
    CHECK_FALSE(student.now().choices.at(0).is_correct);
}

TEST_CASE("learning: a missed exercise leads to its lesson") {
    Student student("practice:what-goes-wrong:82323:2");
    student.Click("Neither");
    while (student.workspace.saved_run().narration().state != State::kEnded)
        student.workspace.Apply(views::PageRequest{});
    student.Wait(10);
    const std::string number = student.now().taught_in_lesson;
    student.Click("Lesson" + number);
    student.Wait(5);
    CHECK(student.now().lesson_number == number);
}

TEST_CASE("learning: a task describes its own events, and not those that set it up") {
    Student student("lesson-18-leases");
    student.ReadUpTo("Change one more clock");
    student.Wait(30);
    CHECK_FALSE(Student::Sees("was scheduled"));
    // A round of lost heartbeats comes first.
    for (int press = 1; press <= 2; ++press) {
        student.driver.Press(ImGuiKey_RightArrow);
        student.Wait(10);
        CHECK(Student::Sees("S2 timed out") == (press == 2));
    }
}

TEST_CASE("learning: a task has its Play button in a window of any width") {
    for (const render::Vec2 size : {render::Vec2{844, 720}, render::Vec2{800, 600}, kSmallPhone}) {
        Student student("lesson-18-leases", size);
        student.ReadUpTo("Change one more clock");
        student.Wait(kGlideTenths);
        for (const std::string& word : ClippedWords(ReadFrameText())) FAIL_CHECK(word);
        for (const std::string& pair : OverlappingWords(ReadFrameText())) FAIL_CHECK(pair);
        student.Click("Play");
        CHECK(student.workspace.run().playing());
    }
}

TEST_CASE("learning: a task can be skipped at once") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, kSmallPhone}) {
        Student student("lesson-10-figure-8", size);
        student.ReadUpTo("Destroy the committed");
        CHECK(ClippedWords(ReadFrameText()).empty());
        student.Click("Showsolution");
        CHECK(Student::Sees("Solution: S1 was made to crash"));
        student.Wait(70);
        CHECK(Student::Sees("That was one solution. (d) A majority"));
    }
}

TEST_CASE("learning: only a lesson with several clusters numbers its examples") {
    CHECK(Student("lesson-10-figure-8").now().example.Label().empty());
    CHECK(Student("lesson-02-split-votes").now().example.Label().english() == "Example 1");
}

TEST_CASE("learning: after a stray click the answer is offered, and the question stays beside it") {
    const std::string question = "Who leads this cluster?";
    for (const char* mistake :
         {"choice S2 half says \"Nearly.\"", "choice other wrong says \"Look again.\""}) {
        for (const render::Vec2 size : {render::Vec2{1280, 720}, kSmallPhone}) {
            CAPTURE(std::string(mistake));
            Student student(LessonOf("cluster 3\nask \"" + question + "\"\nchoice S1 right\n" +
                                     mistake + "\nsay \"It has the votes.\"\n"),
                            size);
            CHECK_FALSE(Student::Sees("Show answer"));
            student.workspace.AnswerByClick({raft::course::TargetKind::kServer, 1, 0});
            student.Wait(1);
            CHECK(Student::Sees(question));
            student.workspace.Apply(views::PageRequest{});
            student.Wait(1);
            REQUIRE(student.now().state == State::kQuestion);
            student.Click("Showanswer");
            CHECK(Student::Sees(question + "Answer: S1 It has the votes."));
            CHECK(student.workspace.saved_run().lesson().lesson_runner().was_right_at_first() ==
                  false);
        }
    }
}

TEST_CASE("learning: a snapshot keeps its columns and contents once every server has it") {
    Student student(LessonOf("cluster 3\nshow logs values\n" + [] {
        std::string logs;
        for (const char* server : {"S1", "S2", "S3"})
            logs += std::string("given ") + server +
                    " term 1 log [1:x=1 1:x=2 1:x=3 1:y=7] commit 4 snapshot 4\n";
        return logs;
    }() + "say \"Compacted.\"\n"));
    CHECK(Student::Sees("1 2 3 4"));
    CHECK(Student::Sees("snapshot: x=3 y=7"));
}

TEST_CASE("learning: on the start page, Enter opens the next lesson") {
    Student student("lesson-00-why-consensus");
    student.workspace.OpenScreen(views::Screen::kStart);
    student.Wait(0);
    CHECK(Student::Sees("Start the course"));
    student.workspace.OpenScreen(views::Screen::kRun);
    while (student.now().state != State::kEnded) {
        student.workspace.Apply(views::PageRequest{});
        student.Wait(0);
    }
    student.workspace.OpenScreen(views::Screen::kStart);
    student.Wait(0);
    student.driver.Press(ImGuiKey_Enter);
    student.Wait(1);
    CHECK(student.now().lesson_number == "1");
}

TEST_CASE("learning: on a phone, the start page's tour ends with the write in all five logs") {
    Student student("lesson-01-leader-election", {390, 844});
    student.workspace.OpenScreen(views::Screen::kStart);
    student.Wait(170);
    REQUIRE(Student::Sees("The write has survived the crash."));
    CHECK(Student::Count("x=1") == 5 + 1);  // The caption names it too.
    CHECK_FALSE(Student::Sees("acknowledged"));
}

TEST_CASE("learning: the start page's cluster has menus, which act on it and not on the lesson") {
    Student student("lesson-01-leader-election");
    student.workspace.OpenScreen(views::Screen::kStart);
    student.Wait(0);
    student.Click("S1");
    const auto& demo = student.ui.view_state.Of<std::shared_ptr<core::DemoCluster>>();
    CHECK(demo->workspace().run().cluster().server(raft::NodeId{1}).up());
    student.driver.Press(ImGuiKey_Escape);
    student.Wait(0);
    CHECK(student.workspace.place().screen == views::Screen::kStart);
    CHECK_FALSE(Student::Sees("Isolate"));
    student.Click("S1");
    student.Click("Crash");
    CHECK_FALSE(demo->workspace().run().cluster().server(raft::NodeId{1}).up());
    CHECK(student.workspace.saved_run().cluster().server(raft::NodeId{1}).up());
}

TEST_CASE("learning: terms, fields and checks are drawn only once a lesson has introduced them") {
    {
        Student student("lesson-01b-class-election");
        student.ReadUpTo("Send David home");
        CHECK(Student::Sees("Heartbeat: David to Alice"));
        CHECK_FALSE(Student::Sees("term 1"));
        CHECK_FALSE(Student::Sees("prevLogIndex"));
    }
    Student student("lesson-07-log-repair");
    student.ReadUpTo("How many rejections");
    CHECK(Student::Sees("prevLogIndex=3"));
    CHECK_FALSE(Student::Sees("leaderCommit"));
}

TEST_CASE("learning: a scene keeps its lesson's choice of fields") {
    Student student("lesson-10-figure-8");
    student.ReadUpTo("Which server can win");
    student.workspace.AnswerByClick({raft::course::TargetKind::kServer, 2, 0});
    student.ReadUpTo("S3 needs S2's vote");
    student.Wait(kGlideTenths);
    CHECK(Student::Sees("term=5"));
    CHECK(views::FigureSettingsOf(student.workspace.run().script().script, {}).has_explicit_fields);
}

TEST_CASE("learning: a question hides what would give away its answer") {
    Student student("lesson-04-log-replication");
    student.ReadUpTo("Click the last committed");
    CHECK_FALSE(Student::Sees("knows entry"));
    student.ReadUpTo("Entry 4 is on three");
    CHECK(Student::Sees("knows entry"));
}

TEST_CASE("learning: a matchIndex of 0 is drawn, although it has no column") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, kSmallPhone}) {
        Student student("lesson-07-log-repair", size);
        student.ReadUpTo("How many rejections");
        CHECK(Student::Sees("matchIndex = 0"));
        CHECK(Student::Sees("nextIndex"));
    }
}

TEST_CASE("learning: a crowded page on a small phone keeps its client and all its logs") {
    {
        Student student("lesson-15-client-sessions", kSmallPhone);
        student.ReadUpTo("The retry looked like");
        student.Wait(kGlideTenths);
        CHECK(Student::Sees("C2: write p+=3"));
    }
    Student student("lesson-21-single-server-changes", kSmallPhone);
    student.ReadUpTo("Only S1 and S4 have");
    // Four choices in one column would leave too little room for the logs.
    CHECK(Student::PlaceOf("S2andS3").y == Student::PlaceOf("S1andS4").y);
}

TEST_CASE("learning: wrong results, warning signs and runs that are not Raft are labeled") {
    {
        Student student("lesson-15-client-sessions");
        student.ReadUpTo("The retry looked like");
        student.Wait(kGlideTenths);
        CHECK(Student::Sees("6 (wrong)"));
        CHECK(Student::Sees("safety violation"));
    }
    Student student("lesson-07-log-repair");
    student.ReadUpTo("Which successful replies");
    CHECK_FALSE(Student::Sees("not correct Raft"));
    student.workspace.Apply(views::GiveAnswer{0});
    student.ReadUpTo("This is not Raft: an injected");
    CHECK(Student::Sees("not correct Raft"));
}

TEST_CASE("learning: on a question about entries, Tab and Enter pick an entry") {
    Student student(
        LessonOf("cluster 3\ngiven S1 term 1 vote S1 role leader log [1:x=1 1:y=2]\n"
                 "given S2 term 1 vote S1 log [1:x=1 1:y=2]\nshow logs terms commit\n"
                 "ask \"Which entry can S1 commit last?\"\nchoice log S1 2 right\n"
                 "choice log S1 1 half says \"So can a later one.\"\n"));
    for (const ImGuiKey key : {ImGuiKey_Tab, ImGuiKey_Enter}) {
        student.driver.Press(key);
        student.Wait(0);
    }
    CHECK(student.now().judged_answer.verdict == Verdict::kPartlyRight);  // S1's first entry.
    CHECK_FALSE(Student::Sees("knows entry"));
}

TEST_CASE("learning: a lesson's text keeps its proportion in a large window") {
    const auto relative_width = [](render::Vec2 size) {
        Student student("lesson-07-log-repair", size);
        student.ui.scale = views::SuggestedScale(size);
        student.ReadUpTo("We let S1 time out");
        student.Wait(3);
        return (Student::PlaceOf("Foreach").x - Student::PlaceOf("WeletS1").x) / size.x;
    };
    CHECK(relative_width({1920, 1080}) ==
          doctest::Approx(relative_width({1280, 720})).scale(0).epsilon(0.06));
}

TEST_CASE("learning: on a phone, the things that a text mentions are visible") {
    {
        Student student("lesson-17-read-index", {390, 844});
        student.ReadUpTo("S1 returned the latest value");
        CHECK(ClippedWords(ReadFrameText()).empty());
    }
    Student student(LessonOf("cluster 3\ngiven S1 term 8 log [1 1 1 4 4 5 5 6 6 6]\n"
                             "given S2 term 8 log [1 1 1 2 2 2 3 3 3 3 3]\nshow logs terms\n"
                             "box log S2 4..11\nsay \"The logs diverge at index 4.\"\n"),
                    {390, 844});
    CHECK(Student::Sees("1 2 3 4 5 6 7 8 9 10"));
}

TEST_CASE("learning: a lost task says so, and why") {
    Student student("lesson-10-figure-8");
    student.ReadUpTo("Destroy the committed");
    CHECK(Student::Count("a majority") == 2);
    student.workspace.Apply(views::RunCommandText{"restart S3"});
    student.Wait(100);
    CHECK_FALSE(Student::Sees("a majority"));  // The note was about the start of the task.
    CHECK(Student::Sees("This attempt has failed. The leader has repaired S3's log"));
    student.Click("Tryagain");
    CHECK(student.now().task_is_untouched);
}

TEST_CASE("learning: a task says which timers are held") {
    for (const raft::course::Scenario& lesson : core::Scenarios()) {
        if (lesson.lesson_number.empty()) continue;
        Student student(lesson.id);
        for (; student.now().state != State::kEnded;
             student.workspace.Apply(views::PageRequest{})) {
            if (student.now().state != State::kTask) continue;
            CAPTURE(student.now().prompt.english());
            student.Wait(0);
            // The text does not name servers, so it must be true of each.
            for (const raft::sim::Server& server : student.workspace.run().cluster().servers()) {
                CHECK(server.held_timers().election == Student::Sees("timers are paused here."));
                CHECK(server.held_timers().leader == (Student::Sees("Heartbeats are paused") ||
                                                      Student::Sees("Heartbeats and election")));
            }
        }
    }
}

TEST_CASE("learning: one click delivers a message") {
    Student student("lesson-01-leader-election");
    student.ReadUpTo("You are the network");
    student.Wait(kGlideTenths);
    student.driver.Click(student.ui.view_state.Of<views::PictureBoxes>().messages.at(0).center());
    student.Wait(1);
    CHECK(Student::Sees("voted for S3"));
}

TEST_CASE("learning: a page has only the marks that its script asks for") {
    const auto script = [](const std::string& marks) {
        return LessonOf(
            "cluster 3\ntimeout S1\nrun 100ms\nisolate S3\nput x 1 to S1\nrun until S2 holds "
            "1:x=1\n"
            "show ring logs links terms commit\nsay \"Look.\"" +
            marks + "\n");
    };
    const std::map<std::string, std::string> texts = {
        {"tally", "knows entry"}, {"majorities", "No majority"}, {"check", "S1 to S2, delivered"}};
    for (const auto& requested : texts) {
        Student student(script(" about " + requested.first));
        student.Wait(kGlideTenths);
        for (const auto& mark : texts)
            CHECK_MESSAGE(Student::Sees(mark.second) == (mark == requested), mark.first);
    }
}

TEST_CASE("learning: Space on a step that takes a click asks for an answer") {
    Student student("lesson-00-why-consensus");
    student.ReadUpTo("A client wants x = 2 executed now");
    student.driver.Press(ImGuiKey_Space);
    student.Wait(1);
    CHECK(student.ui.toast_text == "Answer the question, or choose Skip.");
}

TEST_CASE("learning: a server's menu is short, and stays above the task") {
    Student student("lesson-01b-class-election");
    student.ReadUpTo("Send David home");
    student.Wait(kGlideTenths);
    const auto places = student.ui.view_state.Of<views::PictureBoxes>();
    student.driver.Click(places.server_centers.at(2) + render::Vec2{0, 30});
    student.Wait(1);
    CHECK(Student::Sees("Force an election timeout"));
    CHECK_FALSE(Student::Sees("1.5 times"));
    CHECK(Student::PlaceOf("timeout").y <
          student.ui.view_state.Of<views::LessonLayout>().illustration_area.max.y);
    student.ReadUpTo("Who tells the others");
    CHECK_FALSE(Student::Sees("Force an election timeout"));
}

TEST_CASE("learning: a side run keeps the lesson's plain layout; panels appear on request") {
    Student student("lesson-04-log-replication");
    student.ReadUpTo("S1 sends the entry");
    student.driver.Press(ImGuiKey_C);
    student.Wait(0);
    CHECK(Student::Sees("This is your own run."));
    CHECK_FALSE(Student::Sees("Events"));
    student.Click("Showallpanels");
    CHECK(Student::Sees("Events"));
    student.driver.Click({24, 24});
    student.Wait(0);
    CHECK(student.workspace.place().screen == views::Screen::kStart);
}

}  // namespace app::learning_test
