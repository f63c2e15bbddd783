// Tests how answers and tasks are judged, and what a lesson ends with, on small lessons.
#include "raft/course/lessons/lesson_runner.h"

#include <doctest/doctest.h>

#include <string>
#include <variant>

namespace raft::course::lesson_runner_test {

namespace {

using State = Narration::State;
using Verdict = Narration::Verdict;

sim::Script ScriptOf(const std::string& text) {
    auto parsed = sim::ParseScript(text);
    const auto* const error = std::get_if<sim::SyntaxError>(&parsed);
    REQUIRE_MESSAGE(error == nullptr, error->error.english());
    return std::get<sim::Script>(std::move(parsed));
}

sim::Command CommandOf(const std::string& line) {
    return ScriptOf(line).lines.front().command;
}

// A student in a lesson on five servers that S1 leads.
struct Student {
    explicit Student(const std::string& pages)
        : script(ScriptOf("cluster 5\ntimeout S1\nrun 50ms\n" + pages)) {
        Next();
    }
    LessonRunner::Run run() { return {history, runner}; }
    void Next() {
        do {
            lesson_runner.Continue(run());
        } while (lesson_runner.CurrentNarration().state == State::kAnimating);
    }
    void Select(std::initializer_list<std::size_t> choices) {
        for (const std::size_t choice : choices) lesson_runner.Answer(run(), choice);
        Next();
    }
    // Returns whether the task is complete after the commands.
    bool Do(std::initializer_list<const char*> lines) {
        for (const char* const line : lines) {
            lesson_runner.BeforeAct(run());
            REQUIRE(history.Do(CommandOf(line)).ok());
            lesson_runner.AfterAct(run());
            history.ClearEvents();
        }
        return lesson_runner.CurrentNarration().state == State::kTaskDone;
    }

    sim::Script script;
    sim::History history{};
    sim::ScriptRunner runner{script};
    LessonRunner lesson_runner{script};
};

constexpr const char* kWhoCanWin =
    "ask \"Who can win?\" all\nchoice \"S1\" right\nchoice \"S2\" wrong says \"S2 is behind.\"\n"
    "choice \"S3\" right\nsay \"S1 and S3.\" main\n";

constexpr const char* kFewServers =
    "crash S2\ncrash S3\ncrash S4\ncrash S5\nput x 7 to S1\nrun 20ms\n"
    "say \"The write waits.\"\n"
    "task \"Commit it.\" until answered \"put x 7\" and running at-most 3\n"
    "hint \"Restart.\"\nrestart S2\nrestart S3\nrun until answered\ndone\n";

}  // namespace

TEST_CASE("lesson runner: a question with several right choices needs exactly those") {
    const auto verdict = [](std::initializer_list<std::size_t> choices) {
        Student student(kWhoCanWin);
        student.Select(choices);
        const Narration::JudgedAnswer judged =
            student.lesson_runner.CurrentNarration().judged_answer;
        // The answer is given once: after any reply, on the page that explains it.
        if (!student.lesson_runner.CurrentNarration().feedback.empty()) {
            CHECK(judged.correct_answer.empty());
            student.Next();
        }
        CHECK(student.lesson_runner.CurrentNarration().judged_answer.correct_answer.english() ==
              "S1; S3");
        CHECK(student.lesson_runner.was_right_at_first() == (judged.verdict == Verdict::kRight));
        return judged.verdict;
    };
    CHECK(verdict({2, 0}) == Verdict::kRight);
    CHECK(verdict({0, 1, 2, 1}) == Verdict::kRight);  // S2 is deselected again.
    CHECK(verdict({0}) == Verdict::kPartlyRight);
    CHECK(verdict({0, 1, 2}) == Verdict::kWrong);

    Student watcher(kWhoCanWin);
    watcher.Next();
    watcher.Next();
    CHECK(watcher.lesson_runner.CurrentNarration().judged_answer.verdict == Verdict::kShown);
}

TEST_CASE("lesson runner: a missed choice is recorded as wrong") {
    Student student(kWhoCanWin);
    student.Select({0});
    CHECK(student.lesson_runner.was_right_at_first() == false);
}

TEST_CASE(
    "lesson runner: the right step is confirmed after a wrong one, unless it was only shown") {
    for (const bool skips : {false, true}) {
        Student student(
            "ask \"Which?\" step\nchoice \"A\" wrong says \"No.\"\nchoice \"B\" right\nsay "
            "\"So.\"\n");
        student.lesson_runner.Answer(student.run(), 0);
        student.Next();
        skips ? student.lesson_runner.Continue(student.run())
              : student.lesson_runner.Answer(student.run(), 1);
        CHECK(student.lesson_runner.CurrentNarration().judged_answer.verdict ==
              (skips ? Narration::Verdict::kNone : Narration::Verdict::kRight));
    }
}

TEST_CASE("lesson runner: the right step is confirmed at the first try") {
    Student student("ask \"Which?\" step\nchoice \"A\" wrong\nchoice \"B\" right\nsay \"So.\"\n");
    student.lesson_runner.Answer(student.run(), 1);
    CHECK(student.lesson_runner.CurrentNarration().judged_answer.verdict ==
          Narration::Verdict::kRight);
}

TEST_CASE("lesson runner: after a stray click, the question is asked again") {
    Student student("ask \"Who leads?\"\nchoice S1 right\nchoice other wrong says \"Not that.\"\n");
    student.lesson_runner.AnswerByClick(student.run(), {TargetKind::kServer, 3, 0});
    CHECK(student.lesson_runner.CurrentNarration().judged_answer.correct_answer.empty());
    student.Next();
    CHECK(student.lesson_runner.CurrentNarration().state == State::kQuestion);
}

TEST_CASE("lesson runner: only the kind of object that is asked for counts as an answer") {
    constexpr Target kServer{TargetKind::kServer, 0, 0};
    constexpr Target kEntry{TargetKind::kEntry, 0, 1};
    const std::string other = "choice other wrong says \"No.\"\n";
    Student entries("put x 1\nrun 50ms\nask \"Which entry?\"\nchoice log S1 1 right\n" + other);
    entries.lesson_runner.AnswerByClick(entries.run(), kServer);
    CHECK(!entries.lesson_runner.was_right_at_first().has_value());
    Student servers("put x 1\nrun 50ms\nask \"Which server?\"\nchoice S1 right\n" + other);
    servers.lesson_runner.AnswerByClick(servers.run(), kEntry);
    CHECK(servers.lesson_runner.was_right_at_first() == true);
}

TEST_CASE("lesson runner: a click in another log is no attempt, and a wrong one is named") {
    Student student(
        "put x 1\nput x 2\nrun 50ms\nask \"Which entry?\"\nchoice log S1 1 right\n"
        "choice log S1 2 wrong says \"No.\"\nchoice other wrong says \"Click in S1's log.\"\n");
    student.lesson_runner.AnswerByClick(student.run(), {TargetKind::kEntry, 1, 1});
    CHECK_FALSE(student.lesson_runner.was_right_at_first().has_value());
    student.lesson_runner.AnswerByClick(student.run(), {TargetKind::kEntry, 0, 2});
    CHECK(student.lesson_runner.was_right_at_first() == false);
    CHECK(student.lesson_runner.judged_answer().clicked_answer.english() == "entry 2 of S1");
}

TEST_CASE("lesson runner: feedback marks the wrong picks, and a partly right choice as such") {
    Student student("ask \"Who?\"\nchoice S1 S2 right\nchoice other wrong says \"No.\"\n");
    for (const std::uint64_t slot : {0U, 3U})
        student.lesson_runner.AnswerByClick(student.run(), {TargetKind::kServer, slot, 0});
    student.Next();
    CHECK(student.lesson_runner.CurrentNarration().wrong_targets ==
          std::vector<Target>{{TargetKind::kServer, 3, 0}});
    student.Next();
    CHECK(student.lesson_runner.CurrentNarration().selected_targets.empty());

    Student cautious("ask \"How many?\"\nchoice \"1\" half says \"More.\"\nchoice \"2\" right\n");
    cautious.lesson_runner.Answer(cautious.run(), 0);
    CHECK(cautious.lesson_runner.CurrentNarration().judged_answer.choices.at(0).is_partly_right);
}

TEST_CASE(
    "lesson runner: a bound accepts a better solution, but not one that is patched afterwards") {
    CHECK(Student(kFewServers)
              .Do({"restart S2", "run 100ms", "crash S2", "restart S3", "run 100ms"}));
    CHECK_FALSE(Student(kFewServers)
                    .Do({"restart S2", "restart S3", "restart S4", "run 100ms", "crash S4"}));
    // Another leader acknowledges another write.
    CHECK_FALSE(Student(kFewServers)
                    .Do({"crash S1", "restart S2", "restart S3", "restart S4", "run 2s",
                         "put y 1 as C2", "run 1s"}));
}

TEST_CASE("lesson runner: after a wrong click and Back, the right click is judged") {
    Student student("ask \"Who leads?\"\nchoice S1 right\nchoice S2 wrong says \"Not S2.\"\n");
    student.lesson_runner.AnswerByClick(student.run(), {TargetKind::kServer, 1, 0});
    student.lesson_runner.GoBack(student.run());
    CHECK(student.lesson_runner.AnswerByClick(student.run(), {TargetKind::kServer, 0, 0}));
    CHECK(student.lesson_runner.CurrentNarration().judged_answer.verdict == Verdict::kRight);
    CHECK(student.lesson_runner.was_right_at_first() == false);
}

TEST_CASE(
    "lesson runner: servers are counted when the reply arrives, not when the goal is checked") {
    Student student(kFewServers);
    for (const char* const line : {"restart S2", "restart S3", "restart S4", "run 100ms"})
        REQUIRE(student.history.Do(CommandOf(line)).ok());
    CHECK_FALSE(student.Do({"crash S4"}));
}

TEST_CASE("lesson runner: playback does not skip ahead to a held election timer") {
    Student student(
        "hold election timers\nrun 100ms\ncrash S1\n"
        "task \"Elect one.\" until leader\ntimeout S2\nrun until leader\ndone\n");
    student.Do({"crash S5"});
    for (int frame = 0; frame < 6 * 60; ++frame)
        student.lesson_runner.Advance(student.run(), kSecond / 60);
    CHECK(student.history.now() < 2 * kSecond);
}

TEST_CASE("lesson runner: a task allows a command that its solution schedules") {
    const Student student("task \"Wipe.\" until S2 crashed\nat 1s wipe S2\ndone\n");
    CHECK(student.lesson_runner.WhyTaskForbids(CommandOf("wipe S2")).empty());
}

TEST_CASE("lesson runner: a failure ends the attempt, even if the goal holds too") {
    Student student(
        "task \"Crash one.\" until running 4\nfail S1 crashed says \"Not the leader.\"\ncrash "
        "S2\ndone\n");
    CHECK_FALSE(student.Do({"crash S1"}));
    CHECK(student.lesson_runner.CurrentNarration().task_failed);
    CHECK(student.lesson_runner.CurrentNarration().feedback.english() == "Not the leader.");
    student.Next();
    CHECK(student.Do({"crash S3"}));
}

TEST_CASE("lesson runner: an event that was undone does not count towards a goal") {
    Student student(
        "task \"Write.\" until answered and S2 crashed\nput x 1\ncrash S2\nrun 1s\ndone\n");
    CHECK_FALSE(student.Do({"run 1ms", "put x 1", "run 100ms", "goto 50.5ms", "crash S2"}));
    CHECK(student.Do({"put x 2", "run 100ms"}));
}

TEST_CASE(
    "lesson runner: goals about the replying server, committed entries and a lasting leader") {
    const auto task = [](const std::string& goal) {
        return Student("task \"Do it.\" until " + goal + "\ndone\n");
    };
    CHECK(task("answered by {S1 S2}").Do({"put x 1", "run 100ms"}));
    CHECK_FALSE(task("answered by {S2 S3}").Do({"put x 1", "run 100ms"}));
    CHECK(task("committed *:x=1").Do({"put x 1", "run 100ms"}));
    CHECK_FALSE(task("committed 2:x=1").Do({"put x 1", "run 100ms"}));
    CHECK_FALSE(task("committed *:x=1").Do({"isolate S1", "put x 1 to S1", "run 100ms"}));
    CHECK(task("leader for 500ms").Do({"run 600ms"}));
    CHECK_FALSE(task("leader for 500ms").Do({"run 300ms", "timeout S2", "run 300ms"}));
}

TEST_CASE("lesson runner: a task allows only the actions that it names or that its solution uses") {
    Student student("task \"Crash S2.\" until S2 crashed allows restart\ncrash S2\ndone\n");
    const auto forbids = [&](const char* line) {
        return !student.lesson_runner.WhyTaskForbids(CommandOf(line)).empty();
    };
    for (const char* const line : {"crash S4", "restart S4", "at 1s restart S5", "run 1s"})
        CHECK_FALSE(forbids(line));
    for (const char* const line :
         {"isolate S1", "at 1s put x 1", "break small-quorum", "given S1 term 9"})
        CHECK(forbids(line));
}

TEST_CASE(
    "lesson runner: a solved task ends within seconds, without the text about the old state") {
    Student student(
        "set election-timeout 20s..30s\nrun 100ms\ncrash S1\nsay \"Nobody leads.\"\n"
        "task \"Elect one.\" until leader\nhint \"Wait.\"\nrun until leader\ndone\n");
    student.lesson_runner.ShowHint();
    student.Do({"crash S2"});
    for (int frame = 0; frame < 6 * 60; ++frame) {
        student.lesson_runner.Advance(student.run(), kSecond / 60);
        REQUIRE(student.lesson_runner.CurrentNarration().setting_feedback.empty());
    }
    const Narration done = student.lesson_runner.CurrentNarration();
    CHECK(done.state == State::kTaskDone);
    CHECK(done.text.empty());
    CHECK(done.hints.empty());
}

TEST_CASE("lesson runner: a lesson ends with its main picture") {
    Student student(std::string("show ring\n") + kWhoCanWin + "cluster 3\nshow logs\n" +
                    "task \"Crash S1.\" until S1 crashed\ncrash S1\ndone\n");
    student.Select({0, 2});
    while (!student.lesson_runner.ended()) student.Next();
    const Narration end = student.lesson_runner.CurrentNarration();
    CHECK(student.history.cluster().servers().size() == 5);
    CHECK(end.visible_parts == std::vector{sim::ScreenPart::kRing});
    student.lesson_runner.GoBack(student.run());
    CHECK(student.history.cluster().servers().size() == 3);
}

}  // namespace raft::course::lesson_runner_test
