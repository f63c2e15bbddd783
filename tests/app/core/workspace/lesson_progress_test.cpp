// Tests the progress in a lesson: the settings alone must restore its page and its answers.
#include <doctest/doctest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/core/storage/settings_file.h"
#include "app/core/workspace/start.h"
#include "app/shell/dispatch.h"
#include "app/shell/follow_workspace.h"
#include "raft/base/text.h"
#include "tests/app/workspace_fixtures.h"

namespace app::lesson_progress_test {

namespace {

using raft::course::SavedAnswer;
using raft::sim::kSecond;
using views::PageRequest;
using Navigation = PageRequest::Kind;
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
task "Make S1 the leader again." until leader S1 allows crash pause restart isolate
timeout S1
run until leader S1
done
say "That was all."
)";

// A student at a window, who has opened a lesson from a file.
class Student {
  public:
    explicit Student(const std::string& lesson = kLesson) {
        WriteLesson(lesson);
        Start({.file = folder_.At("lesson.raft")});
    }

    void WriteLesson(const std::string& text) const { folder_.Write("lesson.raft", text); }
    void Apply(const views::WorkspaceIntent& intent) {
        shell::Dispatch(intent, *workspace_, ui_, {});
        Follow();
    }
    void Type(const std::string& line) { Apply(views::RunCommandText{line}); }
    void Wait(raft::sim::Micros length) {
        PlayFor(*workspace_, length);
        Follow();
    }
    void ReadOn(State until) {
        for (int i = 0; narration().state != until; ++i) {
            REQUIRE(i < 100);
            Apply(PageRequest{});
        }
    }
    void Answer(std::size_t choice_index) {
        ReadOn(State::kQuestion);
        Apply(views::GiveAnswer{choice_index});
    }
    void RestartProgram() {
        workspace_->Flush();
        NoteResumePoint(*workspace_, ui_);
        const std::string settings = core::SettingsText(std::exchange(ui_, {}));
        REQUIRE(core::ApplySettings(settings, ui_).empty());
        Start({});
    }

    [[nodiscard]] core::Workspace& workspace() { return *workspace_; }
    [[nodiscard]] raft::course::Narration narration() const {
        return workspace_->run().narration();
    }
    [[nodiscard]] std::string state() const { return StateOf(workspace_->run().cluster()); }
    [[nodiscard]] const std::vector<SavedAnswer>& answers() const {
        return workspace_->run().lesson().lesson_runner().answers();
    }

  private:
    void Start(const core::StartOptions& options) {
        workspace_.emplace(
            std::move(StartWorkspace(options, ui_, folder_.autosave_folder()).value()));
        Follow();
    }
    void Follow() {
        workspace_->FinishWork();
        shell::FollowWorkspace(*workspace_, ui_);
    }

    TempDir folder_{};
    views::UiState ui_{};
    std::optional<core::Workspace> workspace_{};
};

}  // namespace

TEST_CASE("lesson progress: a lesson resumes at its page, with the attempt at its open task") {
    Student student;
    student.Answer(0);
    student.ReadOn(State::kTask);
    const std::size_t page = student.narration().page;
    student.Type("pause S3");
    student.Wait(kSecond / 10);
    const std::string attempt = student.state();

    student.RestartProgram();
    CHECK(student.narration().page == page);
    CHECK(student.narration().prompt.english() == "Make S1 the leader again.");
    CHECK(student.state() == attempt);
    student.Type("timeout S1");
    student.Wait(5 * kSecond);
    CHECK(student.narration().state == State::kTaskDone);
    CHECK(student.workspace().autosaves().List().empty());

    student.Apply(views::Restart{});
    CHECK(student.answers().empty());
    student.RestartProgram();
    CHECK(student.narration().page == 1);
}

TEST_CASE("lesson progress: a solved task resumes as solved") {
    Student student;
    student.ReadOn(State::kTask);
    // Of two solutions, the later one is kept.
    student.Type("timeout S1");
    student.Wait(5 * kSecond);
    student.Apply(PageRequest{Navigation::kRetry});
    student.Type("pause S3");
    student.Type("timeout S1");
    student.Wait(5 * kSecond);
    REQUIRE(student.narration().state == State::kTaskDone);
    SUBCASE("on its page") {}
    SUBCASE("on the next page") {
        student.ReadOn(State::kWaiting);
    }
    const raft::course::Narration before = student.narration();
    const std::string state = student.state();
    student.RestartProgram();
    CHECK(student.narration().page == before.page);
    CHECK(student.narration().state == before.state);
    CHECK(student.state() == state);
}

TEST_CASE("lesson progress: Redo restores the attempt at a task after any rewind") {
    const std::vector<views::WorkspaceIntent> rewinds{
        PageRequest{Navigation::kBack}, PageRequest{Navigation::kRetry},
        PageRequest{Navigation::kNext}, views::RunCommandText{"undo"},
        views::RunCommandText{"back"}};
    for (std::size_t i = 0; i < rewinds.size(); ++i) {
        CAPTURE(i);
        Student student;
        student.ReadOn(State::kTask);
        for (const char* command : {"pause S3", "run 3ms", "crash S1"}) student.Type(command);
        const std::string attempt = student.state();
        CHECK_FALSE(student.narration().task_is_rewound);
        student.Apply(rewinds[i]);
        if (student.narration().solution_step) student.Apply(PageRequest{Navigation::kRetry});

        student.ReadOn(State::kTask);
        CHECK(student.narration().task_is_rewound);
        student.Type("redo");
        CHECK(student.state() == attempt);
        CHECK_FALSE(student.narration().task_is_rewound);

        student.Apply(views::Restart{});
        student.ReadOn(State::kTask);
        CHECK_FALSE(student.narration().task_is_rewound);
    }
}

TEST_CASE("lesson progress: after a side run, the lesson resumes and the run is recent work") {
    Student student;
    student.Answer(1);
    const std::size_t page = student.narration().page;
    student.Apply(PageRequest{Navigation::kBeginSideRun});
    student.Type("crash S3");
    const std::string side_run = student.state();

    student.RestartProgram();
    CHECK(student.narration().page == page);
    student.Apply(views::ResumeRun{student.workspace().autosaves().List().at(0).id});
    CHECK(student.state() == side_run);
}

TEST_CASE("lesson progress: an edited lesson is reloaded at the same page") {
    Student student;
    student.ReadOn(State::kQuestion);
    student.WriteLesson(raft::ReplaceAll(kLesson, "Who leads", "Who is it"));
    student.workspace().ReloadFile();
    CHECK(student.narration().prompt.english() == "S1 will be back soon. Who is it then?");
}

TEST_CASE("lesson progress: a lesson whose text has changed since keeps its page") {
    Student student;
    student.Answer(1);
    student.ReadOn(State::kTask);
    student.WriteLesson(raft::ReplaceAll(kLesson, "Who leads", "Who is it"));
    student.RestartProgram();
    CHECK(student.narration().state == State::kTask);
}

}  // namespace app::lesson_progress_test
