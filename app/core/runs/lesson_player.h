// `LessonPlayer`: the narration and scenes of a `Document`.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "app/core/runs/document.h"
#include "app/core/runs/page_scrubber.h"
#include "raft/course/lessons/lesson_runner.h"
#include "render/state/intent.h"

namespace app::core {

namespace views = render::views;

// What a run is doing. It decides what the user's commands and the keys that turn pages do.
enum class Activity : std::uint8_t {
    kFree,       // No page is shown: the sandbox, or a scenario that has ended.
    kInSideRun,  // The same, in a copy of the run below it: after an action on a page or a slide.
    kOnCaption,  // A scenario's text. Commands change the run, but see `IsDemonstration`.
    kOnPage,     // A lesson's page or a slide. Commands go to a side run, so it stays as written.
    kInTask,     // The student's commands change the run, if the task allows them.
    kInScene,    // Like `kOnPage`, in the response to an answer or in a counterexample.
};

// Stops a document's script at each page, and checks the user's commands against the current task.
// Without narration, commands pass through unchanged.
class LessonPlayer {
  public:
    // REQUIRES: `document` outlives this object.
    explicit LessonPlayer(Document& document) : document_(document) {}

    [[nodiscard]] Activity activity() const;

    // Whether scripts are narrated, from the next `Reset` on.
    [[nodiscard]] bool narrates() const { return narrates_; }
    void SetNarrates(bool narrates) { narrates_ = narrates; }
    // Call after `Document::Reset`.
    void Reset();

    // ---- Pages ----

    // Advances the animation or the running task by `elapsed` microseconds of wall-clock time.
    void Advance(raft::sim::Micros elapsed);
    void NextPage();  // See `LessonRunner::Continue`.
    // Handles a page-navigation request, such as next, back or hint.
    void TurnPage(const views::PageRequest& request);
    // See `LessonRunner::ReturnToPage`.
    bool ReturnToPage(std::size_t number);
    // Answers the current question with an index into `Narration::choices`.
    void Answer(std::size_t choice);
    // Step and Back. During narration, they turn pages unless a task is open.
    void StepForward(raft::sim::StepSize size);
    void StepBack(raft::sim::StepSize size);
    // If a step is being animated, continue it for `elapsed` of wall-clock time, or to its stop.
    void ContinueStep(raft::sim::Micros elapsed);
    void FinishStep() { ContinueStep(raft::sim::StepAnimation::kDuration); }
    // Submits a clicked object as the answer to the current question. Returns false if it is none.
    bool AnswerByClick(const raft::course::Target& target);
    // Aborts the simulation that leads to the next page, if one is running.
    void CancelLookAhead();
    // The current page, for display.
    [[nodiscard]] raft::course::Narration narration() const;
    // Sets the example of a run that has no pages of its own: a video's clip, or a scene.
    void SetExample(const raft::course::Example& example) { example_ = example; }
    // Whether a lesson is being narrated.
    [[nodiscard]] bool InLesson() const;
    // Whether the activity is `kOnPage`, `kInTask` or `kInScene`.
    [[nodiscard]] bool ProtectsPages() const;
    // Whether the script is a scenario. Its texts are true only of the run as written, so most
    // actions go to a side run.
    [[nodiscard]] bool IsDemonstration() const;
    [[nodiscard]] raft::course::LessonRunner& lesson_runner() { return lesson_runner_; }
    [[nodiscard]] const raft::course::LessonRunner& lesson_runner() const { return lesson_runner_; }
    // The first argument of the lesson runner's methods.
    [[nodiscard]] raft::course::LessonRunner::Run lesson_context() {
        return {document_.history(), document_.runner()};
    }

    // ---- The scrubber ----

    // Returns the scrubber, up to date with the current page. Only lessons have a track.
    [[nodiscard]] PageScrubber& UpdatedScrubber();
    // See `PageScrubber::Seek`. If the way to a page is being played, it first goes to that page.
    void Scrub(float fraction);
    // Shows the page itself again.
    void EndScrubbing() { scrubber_.Release(); }

    // ---- Side runs and scenes; see `Run` ----

    struct Scene {
        LoadedScript script{};
        std::optional<raft::course::Example> example{};
        raft::course::Narration::JudgedAnswer judged_answer{};  // The answer that it responds to.
        std::size_t lesson_page = 0;  // This and the next are as in `Narration`.
        std::size_t lesson_page_count = 0;
    };
    // Returns the scene that the last answer has triggered, once.
    [[nodiscard]] std::optional<Scene> TakeScene();
    void ContinueAfterScene();  // See the method of `LessonRunner`.
    // Call before the script of `scene` begins.
    void MarkAsScene(const Scene& scene);
    // A slide that is still moving already has the next one's title, so a what-if starts there.
    void FinishWayToSlide();
    // A side run begins with these three, the last two on the copy. See the methods of
    // `LessonRunner`.
    bool StopForSideRun();
    void CopyFrom(const LessonPlayer& other);
    void LeavePage();
    // Next and Back step by rounds in a side run, and turn the pages of a scene. Both
    // return false if `request` leads out of that run.
    bool StepInSideRun(const views::PageRequest& request);
    bool TurnScenePage(const views::PageRequest& request);
    [[nodiscard]] bool has_left_page() const { return lesson_runner_.side_run_start().has_value(); }
    // Whether this run is a scene, or has left one.
    [[nodiscard]] bool is_scene() const { return is_scene_; }
    // Whether this run is a side run or a scene.
    [[nodiscard]] bool has_origin() const { return is_scene_ || has_left_page(); }

    // ---- Commands ----

    // Returns why the challenge or the lesson's page forbids `command`, or empty if it is allowed.
    [[nodiscard]] raft::LocalizedText RejectionReason(const raft::sim::Command& command) const;
    // Executes `command` at once. An error also becomes the notice.
    raft::sim::Status Do(const raft::sim::Command& command);
    // Call before the user plays, steps or seeks, so that an undone action is not replayed.
    void DiscardUndoneFuture();
    // Updates the runner, the lesson runner and the document after a command ended with `status`.
    // `branch` is what `ScriptRunner::BranchAtScript` returned before the command.
    raft::sim::Status AfterCommand(const raft::sim::Command& command,
                                   std::optional<raft::sim::BranchId> branch,
                                   raft::sim::Status status);

  private:
    // Empty without narration, when the script makes the moves.
    [[nodiscard]] Document::TaskMove MoveOfTask();
    // Runs `action`, which uses the lesson runner, and keeps the lesson runner's look-ahead off the
    // screen.
    void WithLessonRunner(const std::function<void()>& action);

    Document& document_;
    raft::course::LessonRunner lesson_runner_{};
    PageScrubber scrubber_{};
    std::optional<raft::course::Example> example_{};
    bool narrates_ = false;
    bool is_scene_ = false;
    raft::course::Narration::JudgedAnswer
        judged_answer_{};  // This and the next two are as in `Scene`.
    std::size_t lesson_page_ = 0;
    std::size_t lesson_page_count_ = 0;
};

}  // namespace app::core
