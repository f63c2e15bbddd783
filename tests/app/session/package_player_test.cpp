// Tests the progress in an exported package: first answers, the score, and resuming.
//
// tests/web/page.js tests the same in a browser, with a learning platform.
#include "app/session/workspace/package_player.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <utility>

#include "app/session/scripts/link.h"
#include "app/session/workspace/address.h"
#include "tests/app/helpers.h"
#include "tests/harness.h"

namespace app::package_player_test {

namespace {

namespace views = render::views;
using State = raft::course::Narration::State;

constexpr const char* kLesson = R"(# title: Two items
# lesson: X
cluster 3
timeout S1
run until leader S1
say "S1 leads."
ask "Who leads?"
choice "S1" right
choice "S2" wrong
say "S1 does."
task "Crash the leader." until S1 crashed
crash S1
done
say "That was all."
)";
constexpr const char* kShortLesson = R"(# title: One item
# lesson: Y
cluster 3
ask "How many servers are there?"
choice "Two" wrong
choice "Three" right
)";

views::Package TwoLessons(bool is_scorm, const std::string& first = kLesson) {
    return {.scripts = {{"x.raft", first}, {"y.raft", kShortLesson}}, .is_scorm = is_scorm};
}

session::PackagePlayer Loaded(const views::Package& package) {
    auto player = session::PackagePlayer::Load(package);
    REQUIRE_MESSAGE(player.ok(), player.error().english());
    return std::move(player.value());
}

// Calls `PackagePlayer::Update` after each step, as the main loop does.
struct Student {
    session::PackagePlayer player;
    session::Workspace workspace{session::LoadBuiltin(session::kDefaultScenario).value()};

    explicit Student(const views::Package& package, const std::string& progress = "")
        : player(Loaded(package)) {
        workspace.Narrate();
        player.RestoreProgress(progress);
    }
    void Settle() {
        workspace.FinishWork();
        player.Update(workspace.run());
    }
    void Do(const views::SessionIntent& intent) {
        workspace.Apply(intent);
        Settle();
    }
    void Open(const std::string& id) {
        REQUIRE(player.Open(workspace, id));
        Settle();
    }
    void ReadOn(State until) {
        for (int i = 0; workspace.run().narration().state != until; ++i) {
            REQUIRE(i < 500);
            Do(views::NarratorRequest{});
        }
    }
    void Answer(std::size_t choice) {
        ReadOn(State::kQuestion);
        workspace.run().lesson().Answer(choice);
        Settle();
    }
    void SolveTask() {
        ReadOn(State::kTask);
        Do(views::RunCommandText{"crash S1"});
    }
    [[nodiscard]] int Score() const { return static_cast<int>(*player.summary().score_percent); }
};

}  // namespace

TEST_CASE("package: one score counts the first answers in all lessons") {
    Student student(TwoLessons(true));
    CHECK(student.Score() == 0);
    student.Open("x.raft");
    student.Answer(1);
    student.SolveTask();
    CHECK(student.Score() == 33);
    student.Do(views::Restart{});
    student.Answer(0);
    CHECK(student.Score() == 33);
    student.Open("y.raft");
    CHECK(student.Score() == 33);
    student.Answer(1);
    CHECK(student.Score() == 66);
    student.Do(views::Restart{});
    student.ReadOn(State::kEnded);
    CHECK(student.Score() == 66);
}

TEST_CASE("package: a link past a question leaves it open") {
    const std::string id = "lesson-01-leader-election";
    Student student({.scripts = {{.id = id}}, .is_scorm = true});
    views::UiState ui;
    session::OpenLink(student.workspace, ui, "#" + id + "&page=end");
    student.Settle();
    REQUIRE(student.workspace.run().narration().state == State::kEnded);
    CHECK(student.player.summary().rows[0].attempted_count == 0);
    student.Open(id);
    CHECK(student.workspace.run().narration().page == 1);
}

TEST_CASE("package: progress resumes at the same page, with the same answers") {
    for (const bool is_scorm : {true, false}) {
        CAPTURE(is_scorm);
        Student first(TwoLessons(is_scorm));
        first.Open("x.raft");
        first.Answer(1);
        first.SolveTask();
        first.ReadOn(State::kWaiting);
        Student second(TwoLessons(is_scorm), first.player.ProgressText());
        CHECK(second.Score() == 33);
        second.Open("x.raft");
        CHECK(second.workspace.run().narration().text.english() == "That was all.");
        CHECK(second.player.ProgressText() == first.player.ProgressText());
        const auto& answers = second.workspace.run().lesson().narrator().answers();
        REQUIRE(answers.size() == 2);
        CHECK(answers[0].choice_index == 1);
        // `raftarium grade` replays them.
        CHECK(answers[1].commands.empty() == is_scorm);
    }
}

TEST_CASE("package: a replaced lesson keeps its answers unless its questions have changed") {
    Student first(TwoLessons(true));
    first.Open("x.raft");
    first.Answer(0);
    first.Open("y.raft");
    first.Answer(1);
    const auto score_with = [&](const std::string& old_text, const std::string& new_text) {
        std::string lesson = kLesson;
        lesson.replace(lesson.find(old_text), old_text.size(), new_text);
        return Student(TwoLessons(true, lesson), first.player.ProgressText()).Score();
    };
    CHECK(score_with("say \"S1 leads.\"", "say \"Look.\"\nsay \"S1 leads.\"") == 66);
    CHECK(score_with("Who leads?", "Who won?") == 33);
    for (const bool is_scorm : {true, false}) {
        for (const char* garbage : {"::", "[1]", "{\"\": 3}", "1:2:AAAAAAAA \xFF"})
            CHECK(Student(TwoLessons(is_scorm), garbage).Score() == 0);
    }
}

TEST_CASE("package: the progress in all lessons fits SCORM's limit") {
    views::Package package{.is_scorm = true};
    for (const session::Scenario& lesson : session::Scenarios()) {
        if (!lesson.topic_id.empty()) package.scripts.push_back({.id = lesson.id});
    }
    REQUIRE(package.scripts.size() > 25);
    Student student(package);
    for (const views::PackagedScript& script : package.scripts) {
        student.Open(script.id);
        student.ReadOn(State::kEnded);
    }
    for (const auto& row : student.player.summary().rows) CHECK_MESSAGE(row.is_complete(), row.id);
    const std::string progress = student.player.ProgressText();
    CHECK(progress.size() < session::kSuspendDataMax / 4);
    CHECK(std::ranges::all_of(NonEmpty(progress), [](char c) { return c >= ' ' && c <= '~'; }));
}

TEST_CASE("package: a selection that cannot work is rejected") {
    const auto error_of = [](const views::Package& package) {
        const auto player = session::PackagePlayer::Load(package);
        return player.ok() ? "" : player.error().english();
    };
    CHECK(error_of(TwoLessons(false, kShortLesson)).find("twice") != std::string::npos);
    CHECK(error_of(TwoLessons(false, std::string(kLesson) + "expect leader S1\n"))
              .starts_with("x.raft: "));
    views::Package large;
    for (int i = 0; i < 250; ++i) {
        const std::string number = std::to_string(i);
        large.scripts.push_back({number + ".raft", kShortLesson + ("# " + number)});
    }
    CHECK(error_of(large).empty());
    large.is_scorm = true;
    CHECK(error_of(large).find("split") != std::string::npos);
}

TEST_CASE("package: a script without a file is named by its title") {
    const session::Run run(
        session::LoadScriptText(
            "", "# title: Quiz\ncluster 1\nask \"A?\"\nchoice \"B\" right\nchoice \"C\" wrong\n")
            .value());
    const auto player = session::PackagePlayer::Load({.scripts = {PackagedScriptOf(run).value()}});
    CHECK(player.value().UnscoredScripts().at(0) == "\"Quiz\"");
}

}  // namespace app::package_player_test
