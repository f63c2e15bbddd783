// Plain data that the course passes to the renderer: the current page and click targets.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/catalog/run_kind.h"
#include "raft/course/catalog/scenario.h"
#include "raft/course/lessons/example.h"
#include "raft/protocol/bugs.h"
#include "raft/sim/monitors/goal.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"

namespace raft::course {

// The kinds of clickable objects. A slot is a server's zero-based index (S1 is 0).
enum class TargetKind { kNone, kServer, kLink, kMessage, kEntry, kEvent, kRing };

// A clickable object. The meaning of `id` and `secondary_id` depends on the kind:
//   kServer  id = slot                  kLink   id < secondary_id, both slots
//   kMessage id = message id            kEntry  id = slot, secondary_id = log index
//   kEvent   id = event id              kRing   neither: the background of the ring view
struct Target {
    TargetKind kind = TargetKind::kNone;
    std::uint64_t id = 0;
    std::uint64_t secondary_id = 0;

    bool operator==(const Target&) const = default;
};

// What a lesson or scenario currently displays, and which inputs it accepts. A page is one step at
// which the script waits for the student.
struct Narration {
    enum class State : std::uint8_t {
        kInactive,   // No narration; the user controls time.
        kAnimating,  // Playing the simulation between two pages.
        kWaiting,    // Waiting for the student to continue.
        kQuestion,   // Waiting for an answer.
        kTask,       // Waiting for the student to complete a task.
        kTaskDone,   // The task has been completed.
        kEnded,      // The script has ended.
    };
    // One answer button.
    struct Choice {
        LocalizedText text{};
        LocalizedText detail{};
        bool was_chosen = false;       // The student has chosen it.
        bool is_correct = false;       // Set only once the correct answer may be revealed.
        bool is_partly_right = false;  // It was chosen, and is neither right nor wrong.
        // During a task: the option that the button sets.
        std::optional<sim::Command> option_command{};
        bool is_selected = false;  // In an open `is_multi_select` question, or as a chosen rule.
    };

    // `kShown` is neutral, as when the program showed the answer.
    enum class Verdict : std::uint8_t { kNone, kRight, kPartlyRight, kWrong, kShown };
    // The last answer, while it is being explained.
    struct JudgedAnswer {
        Verdict verdict = Verdict::kNone;
        std::vector<Choice> choices{};   // `was_chosen` marks those that were chosen.
        LocalizedText correct_answer{};  // The correct answer, once it may be revealed; else empty.
        // Several choices could be chosen, so a right one can be missed.
        bool is_multi_select = false;
        LocalizedText question{};  // Empty if there is no verdict.
        // The right choices or objects that a multiple selection has missed; may be empty.
        LocalizedText missed_part{};
        LocalizedText clicked_answer{};  // The servers or entries of a wrong answer; may be empty.
        bool allows_retry = false;       // The question is still open.
    };
    // A step that the student performs (`act`). Continuing performs it too.
    struct RequestedAction {
        LocalizedText prompt{};
        sim::Command command{};
        std::vector<Target> targets{};  // See `TargetsOfAction`.
    };

    // What the last `slide` line and the `point` lines after it say. All empty if there is none.
    struct Slide {
        LocalizedText title{};
        // The id of the view that replaces the cluster and the logs, or empty.
        std::string view_id{};
        std::vector<LocalizedText> bullet_points{};  // If there are any, they replace the picture.
    };

    State state = State::kInactive;
    Slide slide{};
    Example example{};  // Of the picture; empty on a slide that shows no cluster.
    // Whether the page is an open question, which includes a text that is marked as one, and
    // whether it is about commitment. Views then omit the marks that would answer it.
    bool is_open_question = false;
    bool asks_about_commit = false;
    JudgedAnswer judged_answer{};
    // After a right answer: a wrong one whose scene can still be watched; empty if there is none.
    LocalizedText offered_wrong_answer{};
    // While the author's solution plays: its latest action. `selected_targets` are its targets.
    std::optional<sim::Command> solution_step{};
    // The task has failed; `feedback` says why, and continuing restarts it.
    bool task_failed = false;
    bool task_has_actions = false;    // The student has acted in the open task, and can undo that.
    bool task_is_untouched = false;   // The open task has had no action, and no time has passed.
    bool task_is_rewound = false;     // Redo restores the student's latest attempt at it.
    bool solution_was_shown = false;  // The author's solution has completed the task.
    // Why the offered setting that is in effect does not solve the task; may be empty.
    LocalizedText setting_feedback{};
    std::optional<RequestedAction> requested_action{};  // Only in state `kWaiting`.
    // Any other action on the cluster begins a side run; see `LessonRunner::LeavePage`.
    bool allows_side_run = false;
    bool side_run_awaits_answer = false;  // Only the open question prevents a side run.
    LocalizedText text{};
    std::vector<sim::ScreenPart> subjects{};  // The parts of the picture that the page refers to.
    LocalizedText prompt{};                   // The question, or the task.
    std::vector<Choice> choices{};            // Empty if the answer is given by clicking objects.
    // Several objects can be selected; continuing submits them.
    bool allows_multiple_selection = false;
    // An answer toggles one of `choices`; continuing submits the selection.
    bool is_multi_select = false;
    std::vector<Target> selected_targets{};  // The objects selected so far, or just judged.
    // While feedback is displayed: those of `selected_targets` that are not in the right answer.
    std::vector<Target> wrong_targets{};
    // If objects are clicked to answer: the kinds that count. Empty if every kind does.
    std::vector<TargetKind> answer_target_kinds{};
    // Set if the question is only about this server's entries.
    std::optional<NodeId> answer_log_server{};
    bool voting_closed = false;        // Class voting is closed; continuing reveals the answer.
    bool is_invitation = false;        // See `sim::Say`.
    bool offers_answer = false;        // The question is still open after a wrong answer.
    bool asks_for_step = false;        // See `sim::Question::is_step`. Continuing skips the choice.
    bool answer_chooses_rule = false;  // The answer is not judged, but chooses a rule.
    LocalizedText feedback{};
    // In a "be the server" question: the student's server, and the arriving message.
    std::optional<NodeId> played_server{};
    sim::MessageId message_id = 0;
    std::vector<LocalizedText> hints{};  // The hints revealed so far.
    bool has_more_hints = false;
    // The author's solution to the task, or the command of `requested_action`.
    std::vector<sim::Command> solution{};
    std::vector<std::string> allowed_keywords{};  // Of the actions that the task allows.
    // The visible parts of the screen; nullopt for all.
    std::optional<std::vector<sim::ScreenPart>> visible_parts{};
    // The parts that any page of this example shows with the ring. All pages leave room for them.
    std::vector<sim::ScreenPart> example_parts{};
    sim::ScreenTargets highlighted_targets{};
    std::optional<sim::Command> lesson_link{};  // The LessonLink below the text.
    std::optional<sim::Goal> why_not_goal{};    // The "why not" goal explained beside the text.
    std::size_t page = 0;                       // The current page number, from 1.
    std::size_t page_count = 0;
    // The simulated time of the previous page, if this one continues its run.
    std::optional<Micros> previous_page_time{};
    // In a task, or a side run from a slide: earlier requests only set up the page, and are hidden.
    Micros first_shown_request_time = 0;
    bool can_go_back = false;
    // The history after the current position is not to be shown: the simulation has been run ahead
    // to the next page, or the user has undone it.
    bool has_unseen_future = false;

    RunKind kind = RunKind::kScenario;
    std::string lesson_number{};  // As in `Scenario`; only for display.
    bool is_scene = false;        // This is a scene: a short script that responds to an answer.
    // In the response to an answer: the `page` and `page_count` of its question. Otherwise 0.
    std::size_t lesson_page = 0;
    std::size_t lesson_page_count = 0;
    // The user runs the cluster, in a side run or in a scene without pages, and can return.
    bool in_side_run = false;
    // A text about this cluster was marked `not-raft`, with or without an injected bug.
    bool departs_from_raft = false;
    LocalizedText takeaway{};     // The rule that the lesson teaches.
    std::string paper_section{};  // This and the next three are as in `Scenario`.
    LocalizedText coding_advice{};
    std::string taught_in_lesson{};
    LocalizedText next_lesson_teaser{};  // The question that leads to the next lesson.
    std::string next_lesson_id{};        // Its id; empty after the last lesson.
    // At the end of a lesson whose answers choose rules: the rules of the student's Raft.
    std::optional<BugSet> chosen_bugs{};

    // Whether there is a page to show, or a control for returning from a side run.
    [[nodiscard]] bool is_shown() const { return state != State::kInactive || in_side_run; }
    // The message for an action on the cluster that the page does not accept.
    [[nodiscard]] MsgId WhyNoSideRun() const {
        return side_run_awaits_answer
                   ? _("The cluster cannot be changed until the answer is shown.")
                   : _("The cluster cannot be changed on this page.");
    }
    [[nodiscard]] bool has_left_page() const { return in_side_run && page_count > 0; }
    [[nodiscard]] bool TaskAllows(std::string_view keyword) const {
        return std::ranges::count(allowed_keywords, keyword) > 0;
    }
    [[nodiscard]] bool IsAbout(sim::ScreenPart part) const {
        return std::ranges::count(subjects, part) > 0;
    }
};

}  // namespace raft::course
