// Plays a lesson script, stopping at each text, action, question and task (a "page").
//
// To reach the next page, the runner first simulates ahead to it, then rewinds and replays that
// stretch as an animation of bounded length. Each page is thus tied to a position in the history.
// The student's actions during a task replace the author's solution. On other pages they start a
// side run: a copy of the run that the student controls, and that cannot affect any page. A branch
// would not be enough, because `undo`, `prune` or a full history could remove the later pages.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/course/catalog/saved_answer.h"
#include "raft/course/lessons/animation_pace.h"
#include "raft/course/lessons/narration.h"
#include "raft/course/lessons/task_rules.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/script_runner.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/command.h"

namespace raft::course {

// The student's latest attempt at a task. It can be restored after a rewind.
struct TaskAttempt {
    std::size_t script_line_index = 0;    // Of the line after the `task` line.
    std::size_t action_count = 0;         // Actions in `commands`; the rest advance time.
    std::vector<std::string> commands{};  // From the start of the task.
};

// The state machine of a lesson. It owns the pages; the caller owns the history and script runner.
class LessonRunner {
  public:
    // Creates an inactive runner.
    LessonRunner() = default;
    explicit LessonRunner(sim::Script script);

    // Returns whether there are pages and this is not a side run. If not, the user controls time.
    [[nodiscard]] bool active() const { return page_count_ > 0 && !Is<LeftPage>(); }
    // Returns the position at which the side run left its page; nullopt outside a side run.
    [[nodiscard]] std::optional<sim::Position> side_run_start() const {
        return Is<LeftPage>() ? std::optional(As<LeftPage>()->start) : std::nullopt;
    }
    // Call when the history of a side run has been replaced by one that has `count` actions before
    // its start.
    void SetActionCountAtSideRun(std::uint64_t count) {
        As<LeftPage>()->start.action_count = count;
    }
    // Returns whether the page shows a cluster that a side run could copy.
    [[nodiscard]] bool HasClusterForSideRun() const;
    // Returns whether `HasClusterForSideRun` holds, and neither a question nor a task is open.
    [[nodiscard]] bool AllowsSideRun() const;
    // Returns whether the page asks for an action, and `command` is that action.
    [[nodiscard]] bool IsRequestedAction(const sim::Command& command,
                                         const sim::Cluster& cluster) const;
    // Returns what to display now.
    [[nodiscard]] Narration CurrentNarration() const;
    // Returns the script line (from 1) at which the displayed page ends, or 0 if there is none.
    [[nodiscard]] std::size_t page_end_line() const {
        return pages_.empty() ? 0 : pages_[DisplayedPageIndex()].end_line;
    }
    // Returns the `page_end_line` of the previous page, or 0 if there is none.
    [[nodiscard]] std::size_t page_start_line() const {
        return DisplayedPageIndex() == 0 ? 0 : pages_[DisplayedPageIndex() - 1].end_line;
    }
    // Returns whether an unfinished task is waiting for the student.
    [[nodiscard]] bool waits_for_action() const { return Is<OpenTask>(); }
    // Returns whether the student has acted in the unfinished task.
    [[nodiscard]] bool HasTaskActions(const sim::History& history) const;
    // Returns whether `history` is still where the unfinished task began.
    [[nodiscard]] bool IsAtTaskStart(const sim::History& history) const {
        return waits_for_action() && history.position() == current_page().cursor.position;
    }
    // Returns whether the page is a task, and `history` has left the state that the page describes.
    [[nodiscard]] bool HasLeftTaskStart(const sim::History& history) const {
        return !pages_.empty() && current_page().kind == Page::Kind::kTask &&
               history.position() != current_page().cursor.position;
    }
    // Returns whether simulating to the next page is taking several frames. Each `Continue` then
    // runs another slice, and `GoBack` cancels.
    [[nodiscard]] bool is_looking_ahead() const { return Is<LookingAhead>(); }
    // Returns whether simulated time is advancing.
    [[nodiscard]] bool playing() const {
        return Is<Animation, SolutionPlayback>() || (Is<OpenTask>() && As<OpenTask>()->is_running);
    }

    // Returns the position that the running animation leads to; nullopt if there is none.
    [[nodiscard]] std::optional<sim::Position> animation_end_position() const {
        return Is<Animation>() ? std::optional(pages_[ShownPageIndex()].cursor.position)
                               : std::nullopt;
    }

    // The part of the run between the previous page and a page.
    struct Way {
        sim::BranchId branch = 0;
        sim::Position from{};
        sim::Position to{};
        // The page asks a question, which a description of these events could give away.
        bool ends_at_question = false;

        bool operator==(const Way&) const = default;
    };
    // Returns the `Way` to the current page, or to the target of the running animation. For a
    // completed task, that is the student's solution. Returns nullopt if the page does not show the
    // run or is reached by a jump, or if `history` is no longer at the page.
    [[nodiscard]] std::optional<Way> WayToPage(const sim::History& history) const;

    // The caller's history and script runner, on which the methods below operate.
    struct Run {
        sim::History& history;
        sim::ScriptRunner& runner;
    };

    // Attaches to a run that is already under way. The pages are those whose texts the current
    // branch has recorded; if there are none, this object becomes inactive. REQUIRES: no page
    // exists yet, the script has no `act` or `be`, and `run.runner` has the same line indexes.
    void Resume(Run run);
    // Advances animations and running tasks by `elapsed` microseconds of wall-clock time.
    void Advance(Run run, Micros elapsed);
    // Continues to the next page, or finishes the running animation. At an open question, submits
    // the selection if there is one; otherwise the first call closes voting and the second reveals
    // the answer. On a slide, the first call marks the answer, and the second moves on. At an
    // unfinished task, plays the author's solution. At a choice of the next step, takes the right
    // one.
    void Continue(Run run);
    // Returns to the previous page. If an animation, a reply, a marked answer or a played solution
    // is pending, undoes that instead.
    void GoBack(Run run);
    // Jumps to the page `number` (from 1; any higher one is the closing page). Returns false if the
    // student has not reached it yet.
    bool ReturnToPage(Run run, std::size_t number);
    // Answers the current question, or toggles a choice if several can be selected.
    // REQUIRES: the current page is a question with more than `choice` choices.
    void Answer(Run run, std::size_t choice);
    // Handles a click on an object. Returns false if the page does not expect one.
    bool AnswerByClick(Run run, const Target& target);
    // Reveals the next hint of the current task.
    void ShowHint();
    // Reveals the answer to an open question.
    void RevealAnswer(Run run);
    // Goes back to the question that was just answered correctly, and triggers the scene of
    // `Narration::offered_wrong_answer`. The answer stays as it is.
    void ShowWrongAnswer(Run run);
    // Restarts the current task.
    void TryAgain(Run run);
    // Stops the look-ahead, the author's solution and a running task, before this object and its
    // run are copied for a side run. Returns false if there is no page, or this is a side run.
    bool StopForSideRun(Run run);
    // Call on the side run's copy. Drops the script, and lets the user run the cluster from its
    // current state, with all timers running. With `starts_branch`, this begins a new branch.
    void LeavePage(Run run, bool starts_branch);
    // Attaches the current page to the history's current position and discards the later pages.
    void AnchorToCurrentState(Run run);
    // Must be called before and after each user command that changes the cluster.
    void BeforeAct(Run run);
    void AfterAct(Run run);
    // Returns why the current task does not allow `command`, or empty if it does.
    [[nodiscard]] LocalizedText WhyTaskForbids(const sim::Command& command) const;
    // Must be called before the events of a user command that is still running are cleared.
    void ObserveEvents(const sim::History& history);
    // Runs or pauses the simulation during a task.
    void SetRunning(bool running);
    // Stops the clock for the student. Unlike after `SetRunning(false)`, no action starts it again.
    void Pause();
    // Simulates one event during a task.
    void Step(Run run);

    // Marks the current page as a jump back in time, after a scene has shown later events.
    void MarkReturn() { has_returned_ = true; }
    // Call when the scene of an answer has been read to its end. Continues to the page that
    // explains the answer, unless this page has feedback of its own.
    void ContinueAfterScene(Run run);
    // Returns whether the cluster has been replaced by another since the last call.
    [[nodiscard]] bool TakeClusterChanged() { return std::exchange(cluster_changed_, false); }
    // Returns and clears the scene that the last answer triggered, if any.
    [[nodiscard]] std::optional<sim::Script> TakeScene();
    // Returns the verdict on the last answer to the current question.
    [[nodiscard]] Narration::JudgedAnswer judged_answer() const { return JudgedAt(current_page()); }
    // Returns the answer that triggered the current scene, without revealing the right answer.
    [[nodiscard]] Narration::JudgedAnswer AnswerOfScene() const;
    // Returns whether the first answer or attempt was right, which is the result of an exercise.
    // Having the answer or the solution shown is not. Returns nullopt until then.
    [[nodiscard]] std::optional<bool> was_right_at_first() const { return was_right_at_first_; }
    [[nodiscard]] const std::vector<SavedAnswer>& answers() const { return answers_; }
    // Replaces the answers by those of an earlier visit.
    void SetAnswers(std::vector<SavedAnswer> answers) { answers_ = std::move(answers); }
    // Returns the bugs that the student's answers have selected, in a lesson on choosing rules.
    // Returns nullopt if no question so far chooses a rule.
    [[nodiscard]] std::optional<BugSet> ChosenBugs() const;
    // Returns the commands with which the student completed the current task earlier, if recorded.
    [[nodiscard]] std::vector<std::string> SavedSolution() const;
    // Returns the commands given so far in the current task, which may have solved it.
    [[nodiscard]] std::vector<std::string> TaskCommandsSoFar(const sim::History& history) const;
    // The same on any page that is shown, also after the task has failed.
    [[nodiscard]] std::vector<std::string> CommandsSincePage(const sim::History& history) const;
    // Returns whether the user has gone back in time from the page that is shown.
    [[nodiscard]] bool IsBeforePage(const sim::History& history) const {
        return !pages_.empty() && Is<Waiting>() &&
               history.position() < current_page().cursor.position;
    }
    // Returns the choices of the last answer to the current question, unless the student has since
    // asked to watch another.
    [[nodiscard]] std::vector<std::size_t> ChosenIndexes() const;
    // Call after each action of the user, before `AfterAct`. In an open task, saves the attempt,
    // unless its commands are a prefix of the saved attempt or of `SavedSolution`.
    void KeepTaskAttempt(const sim::History& history);
    // Returns the latest attempt at the open task if `history` lacks some of its actions, as after
    // Back, Undo, Reset or the author's solution. Otherwise returns null.
    [[nodiscard]] const TaskAttempt* RewoundAttempt(const sim::History& history) const;
    // Returns whether the student has continued past the last page.
    [[nodiscard]] bool ended() const {
        return !pages_.empty() && current_page().kind == Page::Kind::kEnd;
    }

  private:
    // One point at which the script waits for the student.
    struct Page {
        enum class Kind : std::uint8_t { kText, kQuestion, kTask, kEnd };

        std::size_t cluster_index = 0;     // Index into `clusters_`.
        bool skips_animation = false;      // Reached from the previous page without animation.
        std::optional<Pace> slide_pace{};  // For a slide: the pace of its animation.
        sim::HistoryCursor cursor{};
        bool shows_cluster = true;  // False for a slide with only text or a schematic diagram.
        Example example{};          // Of the last page up to this one that shows a cluster.
        // As in `Narration`. Finding them takes a search through the script.
        std::optional<std::vector<sim::ScreenPart>> visible_parts{};
        std::vector<sim::ScreenPart> example_parts{};
        Kind kind = Kind::kText;
        std::size_t end_line = 0;  // Index of the script line after the page.
        LocalizedText text{};
        // As in `sim::Say`. The subjects include those of the question.
        bool text_is_question = false;
        bool departs_from_raft = false;
        std::vector<sim::ScreenPart> subjects{};
        LocalizedText prompt{};                                        // The question, or the task.
        std::optional<Narration::RequestedAction> requested_action{};  // Only with `kText`.
        std::vector<sim::Choice> choices{};
        std::vector<LocalizedText> hints{};
        std::size_t shown_hint_count = 0;
        std::vector<sim::OptionButton> option_buttons{};
        std::size_t line_after_task = 0;       // For a task: index of the line after its `done`.
        std::vector<sim::Command> solution{};  // The author's solution.
        sim::Condition goal{};
        // Where the student has reached the goal. `cursor` remains the start of the task.
        std::optional<sim::HistoryCursor> solved_cursor{};
        std::vector<sim::TaskFailure> failures{};
        // These two are as in `sim::Task`, but the keywords include those of the solution.
        std::vector<std::string> allowed_keywords{};
        bool opens_playing = false;
        std::vector<bool> tried_choices{};  // Indexed by choice.
        bool voting_closed = false;
        bool is_finished = false;         // The question or task is finished.
        bool is_answer_marked = false;    // On a slide, the right choices have been revealed.
        bool solution_was_shown = false;  // `solved_cursor` is the end of the author's solution.
        Narration::Verdict verdict = Narration::Verdict::kNone;  // On the last answer.
        bool is_multi_select = false;
        bool is_step = false;
        std::vector<bool> chosen_index{};              // Indexed by choice: the last answer.
        std::optional<std::size_t> supposed_choice{};  // The wrong choice being watched on request.
        std::vector<std::string> played_scene_names{};
        std::vector<Target> clicked_targets{};  // The last answer, if it was given by clicking.

        // For a "be the server" question: the server, the message, and the explanations.
        std::optional<NodeId> played_server{};
        sim::MessageId message_id = 0;
        std::vector<LocalizedText> choice_details{};  // Indexed by choice.
        LocalizedText explanation{};
    };

    // ---- The states, each with its own data ----

    // The page waits for Continue or for an answer.
    struct Waiting {};

    // The simulation is running ahead to the next page.
    struct LookAheadState;
    using LookingAhead = std::shared_ptr<LookAheadState>;

    // The animation to the page with index `target_page` is playing.
    struct Animation {
        Pace pace{};
        Micros elapsed = 0;  // Real time.
        std::size_t target_page = 0;
    };

    // The response to an answer, or the reason why a task has failed, is shown until Continue.
    struct Feedback {
        LocalizedText text{};  // Not empty.
    };

    // The student is working on the page's task.
    struct OpenTask {
        TaskWatch watch;
        bool is_running = false;
        // Set if the task will be completed without another action: the simulated time until then.
        std::optional<Micros> time_until_solved{};
        LocalizedText setting_feedback{};  // As in `Narration`.
    };

    // One command of the author's solution, and the stretch of history that it covers.
    struct ShownStep {
        sim::Command action{};  // The command itself, or else the last action before it.
        std::vector<Target> targets{};
        sim::HistoryCursor from{};
        sim::HistoryCursor to{};
        Micros display_time = 0;  // Display duration in real time.
    };
    // The author's solution to the task is being played.
    struct SolutionPlayback {
        std::vector<ShownStep> steps{};  // The remaining ones; not empty.
        Micros elapsed = 0;              // Real time spent on the first of them.
    };

    // This object belongs to a side run, and only determines which parts of the picture to show.
    struct LeftPage {
        sim::Position start{};       // After the release of the timers.
        std::size_t page_index = 0;  // The `ShownPageIndex` when the side run began.
    };

    using State = std::variant<Waiting, LookingAhead, Animation, Feedback, OpenTask,
                               SolutionPlayback, LeftPage>;

    template <class... States>
    [[nodiscard]] bool Is() const {
        return (std::holds_alternative<States>(state_) || ...);
    }
    // Returns null in any other state. The pointer is valid until the state changes.
    template <class One>
    [[nodiscard]] One* As() {
        return std::get_if<One>(&state_);
    }
    template <class One>
    [[nodiscard]] const One* As() const {
        return std::get_if<One>(&state_);
    }

    [[nodiscard]] Page& current_page() { return pages_[page_index_]; }
    [[nodiscard]] const Page& current_page() const { return pages_[page_index_]; }
    // Returns the index of the page whose cluster is displayed: at the end, that of the main page
    // (`sim::Say::is_main_page`), if there is one.
    [[nodiscard]] std::size_t DisplayedPageIndex() const;
    // Like `DisplayedPageIndex`, but during an animation returns the index of its target page.
    [[nodiscard]] std::size_t ShownPageIndex() const;
    // Simulates towards the next page, over several calls if needed, then starts moving to it.
    void RunAhead(Run run);
    // Sets the examples and parts of the new pages from index `first` on. `seen` was displayed
    // last.
    void CompletePages(const sim::History& history, std::size_t first,
                       const sim::HistoryCursor& seen);
    [[nodiscard]] Example CurrentExample() const;
    // Runs one slice of the look-ahead. Returns the index of the page, if one was reached.
    std::optional<std::size_t> LookAhead(Run run, LookAheadState& look_ahead);
    // Returns the page for the line just executed, or nullopt if that line does not wait.
    [[nodiscard]] std::optional<Page> PageAt(std::size_t line);
    // After a `be` command, adds a page for each question about the delivered messages. Returns the
    // first one's index, or nullopt if there are none or more slices are needed.
    std::optional<std::size_t> AskAsServer(Run run, LookAheadState& look_ahead);
    void MoveTo(Run run, std::size_t page);  // Starts the animation, or jumps.
    void JumpTo(Run run, std::size_t page);
    // Skips to the end of the animation.
    void Finish(Run run);
    void Arrive(Run run);  // Resets the per-visit state of the page, and calls `Wait`.
    // Enters the state in which the current page waits for the student.
    void Wait(const sim::History& history);
    // Restores the cluster and the history position of `page`.
    void RestorePage(Run run, const Page& page);
    void AnswerClicked(Run run);
    // Judges `selected_choices_` as the answer to a multiple-selection question.
    void JudgeSelection(Run run);
    // After a verdict: plays `scene_name`, if it names one. Shows `feedback` or, if that is empty
    // and the next page explains the answer, moves on.
    void FollowVerdict(Run run, const std::string& scene_name, LocalizedText feedback);
    // Triggers the scene with this name. Returns false if there is none.
    bool PlayScene(const std::string& name);
    // Returns the index of `Narration::offered_wrong_answer` among the previous page's choices.
    [[nodiscard]] std::optional<std::size_t> OfferedWrongChoice() const;
    // Plays a copy to the end, to count the questions that `be` commands will generate.
    void CountGeneratedPages();
    // Reveals the answer to the current question.
    void ShowAnswer(Run run);
    // Reveals or hides the right choices of a question on a slide, and stays there.
    void MarkAnswer(bool is_marked);
    // Restarts the task, and begins to play the author's solution. Returns false, at the start of
    // the task, if the solution fails, is too long to be simulated at once, or has other commands
    // than actions and waits.
    bool PlaySolution(Run run);
    void AdvanceSolutionPlayback(Run run, Micros elapsed);
    void EndSolutionPlayback(Run run);  // Skips to its end, which completes the task.
    // Adds the lines of the task that begins at index `line`.
    void ReadTask(std::size_t line, Page& page) const;
    [[nodiscard]] static Narration::JudgedAnswer JudgedAt(const Page& page);
    // Adds the parts, the example and the slide of the page that is shown.
    void AddPictureTo(Narration& narration) const;
    // Adds the current question or task, with its choices and hints.
    void AddPromptTo(Narration& narration) const;
    // Adds the feedback on the last answer or on a failed task.
    void AddFeedbackTo(Narration& narration) const;
    // Returns whether a text up to the displayed page marks its cluster's run as `not-raft`.
    [[nodiscard]] bool DepartsFromRaft() const;
    // Return whether the page is answered by clicking objects, and whether by more than one.
    [[nodiscard]] static bool AnsweredByClick(const Page& page);
    [[nodiscard]] static bool SelectsSeveral(const Page& page);
    // Returns whether the page's answers choose rules instead of being judged.
    [[nodiscard]] static bool ChoosesRules(const Page& page);
    // Returns whether the animation leads to the newest page.
    [[nodiscard]] bool HasUnseenFuture() const;
    // The next three require the state `OpenTask`.
    // Ends the attempt if the task's goal holds, or one of its failures.
    void CheckTask(const sim::History& history);
    // Simulates a copy of the cluster, to set `time_until_solved` and `setting_feedback`.
    void ForecastTask(const sim::History& history);
    void AdvanceTask(sim::History& history, Micros real_elapsed);
    // Returns whether the task has failed and its explanation is displayed.
    [[nodiscard]] bool TaskFailed() const;
    void NoteAttempt(bool is_right) {
        if (!was_right_at_first_) was_right_at_first_ = is_right;
    }
    // Returns the `SavedAnswer::number` of the current page. REQUIRES: it is a task or a question.
    [[nodiscard]] std::size_t AnswerNumber() const;
    // Replaces any earlier answer on the current page.
    void SaveAnswer(SavedAnswer answer);
    // Returns null if the current page has none.
    [[nodiscard]] const SavedAnswer* SavedAnswerOfPage() const;
    // Counts the student's actions between the start of the task and the cursor.
    [[nodiscard]] std::size_t TaskActionCount(const sim::History& history) const;
    // Returns to the start of the task, on a new branch if anything has happened since.
    void RestartTask(Run run);
    [[nodiscard]] std::optional<std::size_t> RightChoice() const;

    // Copies share the script and the saved clusters, so that copying one is cheap.
    std::shared_ptr<const sim::Script> script_ = std::make_shared<sim::Script>();
    std::size_t page_count_ = 0;  // How many pages the script will have.
    // How many of them each `be` command generates, by the index of the line after its `done`.
    std::map<std::size_t, std::size_t> generated_page_counts_{};
    State state_{};
    // A script can create several clusters. Earlier ones are saved so that the student can go back.
    struct SavedCluster {
        sim::History history{};
        sim::ScriptRunner runner{};
    };
    // The element at `cluster_index_` is stale or null.
    std::vector<std::shared_ptr<const SavedCluster>> clusters_{};
    std::size_t cluster_index_ = 0;
    bool cluster_changed_ = false;
    bool has_returned_ = false;        // The page was restored after a scene or a task attempt.
    bool returns_on_arrival_ = false;  // The value of `has_returned_` for the next page.
    std::vector<Page> pages_{};
    std::size_t page_index_ = 0;
    std::optional<std::size_t> paused_page_index_{};  // Of the task that the student has paused.
    // Real time of a task that is left over after rounding to simulated microseconds.
    Micros real_time_remainder_ = 0;
    std::uint32_t truncation_count_ = 0;  // The branch's `overwrite_count` at the last `BeforeAct`.
    std::vector<Target> selected_targets_{};
    // Indexed by choice, in a multiple-selection question.
    std::vector<bool> selected_choices_{};
    std::optional<sim::Script> pending_scene_{};
    std::optional<bool> was_right_at_first_{};
    std::vector<SavedAnswer> answers_{};
    std::vector<TaskAttempt> task_attempts_{};
};

}  // namespace raft::course
