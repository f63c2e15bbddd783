// Tests the progress in a lesson: its answers and position must be recoverable from the file alone.
#include "raft/course/homework.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "app/session/runs/run_text.h"
#include "app/session/scripts/link.h"
#include "app/session/storage/settings.h"
#include "app/session/workspace/learning.h"
#include "app/session/workspace/start.h"
#include "raft/sim/script/history_commands.h"
#include "tests/app/session_fixtures.h"

namespace app::homework_test {

namespace {

using raft::sim::kSecond;
using views::NarratorRequest;
using State = raft::course::Narration::State;

constexpr const char* kLesson = R"(# title: Back from a crash
# lesson: X
seed 7
cluster 3
timeout S1
run until leader S1
run 30ms
say "S1 leads three servers."
crash S1
run until leader S2
ask "S1 will be back soon. Who leads then?"
choice "S1" wrong says "S2 leads a higher term."
choice "S2" right
run 30ms
restart S1
run 100ms
task "Make S1 the leader again." until leader S1
timeout S1
run until leader S1
done
say "That was all."
)";

session::Workspace Told(const std::string& text = kLesson) {
    auto loaded = session::LoadScriptText("hw.raft", text);
    REQUIRE(loaded.ok());
    session::Workspace workspace(std::move(loaded.value()));
    workspace.Narrate();
    return workspace;
}

void ReadOn(session::Workspace& workspace, State until) {
    for (int i = 0; workspace.saved_run().narration().state != until; ++i) {
        REQUIRE(i < 100);
        workspace.Apply(NarratorRequest{});
    }
}

// Plays the lesson with this answer, and does the task with the commands in `way`. If there are
// none, the program shows the solution.
session::Workspace Read(std::size_t answer, const std::vector<std::string>& way) {
    session::Workspace workspace = Told();
    ReadOn(workspace, State::kQuestion);
    workspace.Apply(views::GiveAnswer{answer});
    ReadOn(workspace, State::kTask);
    for (const std::string& command : way) {
        if (workspace.saved_run().narration().state != State::kTask) break;
        workspace.Apply(views::RunCommandText{command});
        PlayFor(workspace, 5 * kSecond);
    }
    ReadOn(workspace, State::kEnded);
    return workspace;
}

// Returns the progress that the saved session of `workspace` holds.
raft::course::Homework SavedProgress(const session::Workspace& workspace) {
    return session::ParsePartialSession(session::SessionText(workspace.saved_run()))->homework;
}

}  // namespace

TEST_CASE("homework: a resumed lesson keeps its answers and its position") {
    const TempDir folder;
    auto begun = session::StartWorkspace({.new_session = true}, folder.last());
    REQUIRE(begun.ok());
    session::Workspace& workspace = begun.value();
    workspace.Narrate();
    workspace.Open(Told().run().script());
    ReadOn(workspace, State::kQuestion);
    workspace.Apply(views::GiveAnswer{0});
    ReadOn(workspace, State::kTask);
    workspace.Apply(views::RunCommandText{"pause S3"});
    PlayFor(workspace, kSecond / 10);
    workspace.Flush();

    auto opened = session::StartWorkspace({}, folder.last());
    REQUIRE(opened.ok());
    opened.value().Narrate();
    CHECK(opened.value().saved_run().narration().prompt.english() == "Make S1 the leader again.");
    CHECK(StateOf(opened.value().saved_run().cluster()) ==
          StateOf(workspace.saved_run().cluster()));
    REQUIRE(opened.value().saved_run().lesson().narrator().answers().size() == 1);
    CHECK(opened.value().saved_run().lesson().narrator().answers()[0].choice_index == 0);
    CHECK(opened.value().saved_run().lesson().homework().session_id ==
          workspace.saved_run().lesson().homework().session_id);
    opened.value().Apply(views::RunCommandText{"timeout S1"});
    PlayFor(opened.value(), 5 * kSecond);
    CHECK(opened.value().saved_run().narration().state == State::kTaskDone);
    opened.value().Flush();
    CHECK(AutosavesIn(folder).size() == 1);

    opened.value().Apply(views::Restart{});
    CHECK(opened.value().saved_run().lesson().narrator().answers().empty());
    CHECK(opened.value().saved_run().lesson().homework().session_id !=
          workspace.saved_run().lesson().homework().session_id);
}

TEST_CASE("homework: Redo restores the attempt at a task after any rewind and a restart") {
    using Navigation = NarratorRequest::Kind;
    const std::vector<views::SessionIntent> rewinds{
        NarratorRequest{Navigation::kBack}, NarratorRequest{Navigation::kRetry},
        NarratorRequest{Navigation::kShowSolution}, views::RunCommandText{"undo"},
        views::RunCommandText{"back"}};
    for (std::size_t i = 0; i < rewinds.size(); ++i) {
        CAPTURE(i);
        const TempDir folder;
        auto first = session::StartWorkspace({.new_session = true}, folder.last());
        first.value().Narrate();
        first.value().Open(Told().run().script());
        ReadOn(first.value(), State::kTask);
        const session::Content untouched = first.value().run().content();
        for (const char* command : {"pause S3", "run 3ms", "crash S1"})
            first.value().Apply(views::RunCommandText{command});
        const auto attempt = StateOf(first.value().run().cluster());
        CHECK_FALSE(first.value().run().narration().task_is_rewound);
        CHECK(first.value().run().content() != untouched);  // No other window may overwrite it.
        first.value().Apply(rewinds[i]);
        first.value().Flush();

        auto second = session::StartWorkspace({}, folder.last());
        second.value().Narrate();
        ReadOn(second.value(), State::kTask);
        CHECK(second.value().run().narration().task_is_rewound);
        second.value().Apply(views::RunCommandText{"redo"});
        CHECK(StateOf(second.value().run().cluster()) == attempt);
        CHECK_FALSE(second.value().run().narration().task_is_rewound);

        second.value().Apply(views::Restart{});
        ReadOn(second.value(), State::kTask);
        CHECK_FALSE(second.value().run().narration().task_is_rewound);
    }
}

TEST_CASE("homework: replaying the recorded solution does not replace a later attempt") {
    session::LoadedScript script = Told().run().script();
    script.homework = Read(1, {"pause S3", "timeout S1"}).run().lesson().homework();
    const std::vector<std::string> later{"crash S3"};
    script.homework.task_attempts.at(0).commands = later;
    session::Workspace workspace(std::move(script));
    workspace.Narrate();
    workspace.FinishWork();
    REQUIRE(workspace.run().narration().state == State::kEnded);
    CHECK(workspace.run().lesson().homework().task_attempts.at(0).commands == later);
}

TEST_CASE("homework: a solved task resumes as solved") {
    const TempDir folder;
    session::Workspace workspace = Told();
    ReadOn(workspace, State::kTask);
    SUBCASE("at the first attempt") {}
    SUBCASE("after the author's solution") {
        workspace.Apply(NarratorRequest{NarratorRequest::Kind::kShowSolution});
        workspace.Apply(NarratorRequest{});
    }
    workspace.Apply(views::RunCommandText{"timeout S1"});
    PlayFor(workspace, 5 * kSecond);
    folder.Write("last.raft", session::SessionText(workspace.run()));
    auto opened = session::StartWorkspace({}, folder.last());
    opened.value().Narrate();
    CHECK(opened.value().run().narration().state == State::kTaskDone);
    CHECK(StateOf(opened.value().run().cluster()) == StateOf(workspace.run().cluster()));
    CHECK(opened.value().run().content() == workspace.run().content());
}

TEST_CASE("homework: leaving a lesson for the sandbox saves both the run and the answers") {
    const TempDir folder;
    session::Workspace workspace = Told();
    ReadOn(workspace, State::kQuestion);
    workspace.Apply(views::GiveAnswer{1});
    workspace.Apply(NarratorRequest{NarratorRequest::Kind::kBeginSideRun});
    workspace.Apply(views::RunCommandText{"crash S3"});
    folder.Write("last.raft", session::SessionText(workspace.saved_run()));
    auto opened = session::StartWorkspace({}, folder.last());
    REQUIRE(opened.ok());
    opened.value().Narrate();
    CHECK(StateOf(opened.value().saved_run().cluster()) == StateOf(workspace.run().cluster()));
    CHECK(opened.value().saved_run().lesson().homework().answers.size() == 1);
}

TEST_CASE("homework: first answers and own actions count, and shown solutions do not") {
    const auto first_attempts = [](const session::Workspace& workspace) {
        const raft::course::Homework saved = SavedProgress(workspace);
        REQUIRE(saved.answers.size() == 2);
        return std::pair(saved.answers[0].is_correct, saved.answers[1].is_correct);
    };
    CHECK(first_attempts(Read(1, {"timeout S1"})) == std::pair(true, true));
    CHECK(first_attempts(Read(0, {"pause S3", "timeout S1", "resume S3"})) ==
          std::pair(false, true));
    CHECK(first_attempts(Read(1, {})) == std::pair(true, false));
    CHECK(SavedProgress(Told()).answers.empty());
}

TEST_CASE("homework: every way of starting over is counted, and resuming is not") {
    views::UiState ui;
    session::Workspace workspace = Told();
    const auto restarts = [&] {
        workspace.FinishWork();
        session::NoteRestarts(workspace.run(), ui);
        return workspace.saved_run().lesson().homework().restart_count;
    };
    const auto answer = [&] {
        ReadOn(workspace, State::kQuestion);
        workspace.Apply(views::GiveAnswer{1});
        return restarts();
    };
    const auto open = [&](const std::string& text) {
        workspace.Open(session::OpenScriptText("saved.raft", text));
        return restarts();
    };
    const std::string unanswered = session::SessionText(workspace.saved_run());
    CHECK(answer() == 0);
    CHECK(open(session::SessionText(workspace.saved_run())) == 0);
    CHECK(open(unanswered) == 1);  // An earlier file of the same session.
    CHECK(answer() == 1);
    workspace.Apply(views::Restart{});
    CHECK(restarts() == 1);
    CHECK(answer() == 2);
    workspace.Apply(
        views::ReopenWork{workspace.TakePreviousWork()});  // Back to the previous attempt.
    CHECK(restarts() == 3);

    // The program is started again, and the lesson is opened without its autosave.
    const std::string settings = session::SettingsText(std::exchange(ui, {}));
    CHECK(session::ApplySettings(settings, ui).empty());
    workspace = Told();
    CHECK(answer() == 4);
    ui = {};  // The student continues on another computer.
    CHECK(open(session::SessionText(workspace.saved_run())) == 4);
}

TEST_CASE("homework: an edited lesson is reloaded in place, unless the student has answered") {
    session::Workspace workspace = Told();
    workspace.Apply(NarratorRequest{});
    ReadOn(workspace, State::kQuestion);
    std::string text = kLesson;
    text.replace(text.find("Who leads"), 9, "Who is it");
    CHECK(workspace.ReloadScript(ScriptOf(text)) == session::FileChange::kReloaded);
    CHECK(workspace.saved_run().narration().prompt.english() ==
          "S1 will be back soon. Who is it then?");
    const std::size_t question_page = workspace.saved_run().narration().page;
    workspace.Apply(views::GiveAnswer{0});
    for (int i = 0; i < 20 && workspace.saved_run().narration().page == question_page; ++i)
        workspace.Apply(NarratorRequest{});
    REQUIRE(workspace.saved_run().narration().page > question_page);
    CHECK(workspace.ReloadScript(ScriptOf(kLesson)) == session::FileChange::kDeferred);
    CHECK(workspace.saved_run().lesson().narrator().answers().size() == 1);
    workspace.Apply(views::Restart{});
    CHECK(workspace.saved_run().narration().prompt.english() ==
          "S1 will be back soon. Who leads then?");
    CHECK(workspace.saved_run().lesson().narrator().answers().empty());
}

TEST_CASE("homework: a changed file is reported once, after it has stopped changing") {
    const TempDir folder;
    folder.Write("a.raft", "one");
    FileWatcher watch;
    const auto changed = [&] {
        return watch.Changed(folder.At("a.raft"), FileWatcher::kPollInterval);
    };
    CHECK_FALSE(changed());
    folder.Write("a.raft", "half");
    CHECK_FALSE(changed());
    folder.Write("a.raft", "whole, and longer");
    CHECK_FALSE(changed());
    CHECK(changed());
    CHECK_FALSE(changed());
    folder.Write("new.raft", "by a rename");
    std::filesystem::remove(folder.At("a.raft"));
    CHECK_FALSE(changed());
    std::filesystem::rename(folder.At("new.raft"), folder.At("a.raft"));
    CHECK_FALSE(changed());
    CHECK(changed());
}

TEST_CASE("homework: a built-in lesson whose text has changed starts from its first page") {
    session::Workspace before(
        session::LoadScriptText("lesson-06-consistency-check", kLesson).value());
    before.Narrate();
    ReadOn(before, State::kQuestion);
    before.Apply(views::GiveAnswer{1});
    ReadOn(before, State::kTask);

    session::Workspace after = Told();
    after.Open(session::OpenScriptText("last.raft", session::SessionText(before.saved_run())));
    after.FinishWork();
    CHECK(after.saved_run().script().path_or_id == "lesson-06-consistency-check");
    CHECK(after.saved_run().script().homework.lesson_text ==
          session::LoadBuiltin("lesson-06-consistency-check").value().homework.lesson_text);
    CHECK(after.saved_run().narration().page <= 1);
    CHECK(after.saved_run().lesson().narrator().answers().empty());
}

TEST_CASE("homework: answers to generated questions are saved") {
    const std::string lesson =
        "# lesson: X\nseed 7\ncluster 3\nbe S2\ntimeout S1\nrun until leader S1\ndone\n"
        "say \"That was all.\"\n";
    session::Workspace workspace = Told(lesson);
    ReadOn(workspace, State::kEnded);
    const auto& answers = workspace.saved_run().lesson().narrator().answers();
    const raft::course::Homework saved = SavedProgress(workspace);
    REQUIRE(answers.size() >= 2);
    for (const auto& answer : answers) CHECK(FirstAnswerTo(answer, saved.answers) != nullptr);
}

}  // namespace app::homework_test
