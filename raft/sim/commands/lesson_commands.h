// Script commands for lessons: text, questions, tasks and figures. Most have no effect on the
// cluster and are executed by `LessonRunner`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/protocol/bugs.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/command_args.h"

namespace raft::sim {

// `say "TEXT" [main] [question] [invitation] [not-raft] [about PART ...]`: shows a text and records
// it as an event. The program acts only on the fields after `text`, never on the wording.
struct Say {
    LocalizedText text{};                // "" for a step without a caption.
    bool is_main_page = false;           // The end of the lesson returns to this page's picture.
    bool is_question = false;            // The picture must not give the answer away.
    bool is_invitation = false;          // It asks the reader to experiment, so exports omit it.
    bool departs_from_raft = false;      // From here on, this cluster's run is not correct Raft.
    std::vector<ScreenPart> subjects{};  // The parts of the picture that it refers to.

    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    static constexpr bool kAllowedOnTrace = true;
    static constexpr bool kAllowedInDrawing = true;
    Status Do(Simulation& sim) const;
    bool operator==(const Say&) const = default;
};

// `pause-here`: pauses playback.
struct PauseHere {
    static constexpr CommandKind kKind = CommandKind::kQuestion;
    bool operator==(const PauseHere&) const = default;
};

// `show ring timers`: selects the parts of the screen that the lesson displays up to the next
// `cluster`, and hides all others.
struct Show {
    std::vector<ScreenPart> parts{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Show&) const = default;
};

// `focus S3`: highlights servers, entries or messages until the next text.
struct Focus {
    ScreenTargets targets{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Focus&) const = default;
};

// `link "TEXT" types "LINE"`: adds a link below the next `say`. Clicking it has the same effect as
// typing `command_line`, which may be a query.
struct LessonLink {
    LocalizedText text{};
    std::string command_line{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const LessonLink&) const = default;
};

// `slide "TITLE" [view VIEW]`: the title of the pages up to the next `slide`.
struct SlideTitle {
    // The views, and the two schematic diagrams, that can replace the cluster and the logs.
    // `kRecap` has the logs of the cluster's earlier slides, side by side.
    enum class View : std::uint8_t {
        kRoles,
        kTerms,
        kMembers,
        kArchitecture,
        kJointConsensus,
        kRecap
    };

    LocalizedText text{};
    std::optional<View> view{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const SlideTitle&) const = default;
};
// Returns the view's id, such as "roles", or null if `view` is out of range.
[[nodiscard]] const char* NameOf(SlideTitle::View view);

// `point "TEXT"`: one item of a text slide, whose list replaces the picture up to the next `slide`.
struct SlidePoint {
    LocalizedText text{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const SlidePoint&) const = default;
};

// `speaker-note "TEXT"`: a paragraph for the notes of the next page's slide.
struct SpeakerNote {
    LocalizedText text{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const SpeakerNote&) const = default;
};

// `ask "TEXT" [all] [step] [about PART ...]`: asks a question. Its `Choice` commands follow.
// Lessons, searches and exports test for this struct by name. To add another type of question,
// search for `sim::Question`; the compiler does not report those places.
struct Question {
    LocalizedText text{};
    // Several choices may be right; the student must select exactly those.
    bool is_multi_select = false;
    // The student chooses the script's next step, with any number of tries.
    bool is_step = false;
    std::vector<ScreenPart> subjects{};  // As in `Say`.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    Status Do(Simulation& sim) const;
    bool operator==(const Question&) const = default;
};

// `choice ...`: one answer to the preceding question. Exactly one choice must be `kRight`, or at
// least one if the question is `is_multi_select`.
struct Choice {
    enum class Verdict : std::uint8_t { kRight, kHalf, kWrong };

    // Either a text to select or objects to click. If both are empty, matches any other click.
    LocalizedText text{};
    ScreenTargets targets{};
    Verdict verdict = Verdict::kRight;
    std::string scene_name{};  // Name of the scene played when it is chosen; empty for none.
    LocalizedText feedback{};  // Feedback shown when it is chosen; may be empty.
    // If set, the choice is not judged. It injects this bug into the student's own version of Raft.
    std::optional<Bug> injected_bug{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Choice&) const = default;
};

// `task "TEXT" [playing] until CONDITION [allows COMMAND ...]`: the student controls the cluster
// until the condition holds. The lines up to `done` are the author's solution.
struct Task {
    LocalizedText text{};
    Condition goal{};
    // The student may give these commands, such as "put", besides those of the solution.
    std::vector<std::string> allowed_keywords{};
    bool opens_playing = false;  // Otherwise the clock waits for the student's first action.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    Status Do(Simulation& sim) const;
    bool operator==(const Task&) const = default;
};

// `goal "TEXT" until CONDITION [allows COMMAND ...]`: one goal of a challenge, which the lines
// before the first goal set up. See raft/course/challenges/challenge.h.
struct ChallengeGoal {
    LocalizedText text{};
    Condition condition{};
    std::vector<std::string> allowed_keywords{};  // For the whole challenge; may be empty.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const ChallengeGoal&) const = default;
};

// `act "TEXT"`: asks the student to perform the action on the next line. It emits
// no event, since an instruction has no place in the record of a run.
struct ActionPrompt {
    LocalizedText text{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const ActionPrompt&) const = default;
};

// `hint "TEXT"`: a hint for the current task or goal, shown on request.
struct Hint {
    LocalizedText text{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Hint&) const = default;
};

// `fail CONDITION says "TEXT"`: the current task or goal is lost as soon as the condition holds,
// even if its own condition holds too.
struct TaskFailure {
    Condition condition{};
    LocalizedText feedback{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const TaskFailure&) const = default;
};

// `offer "TEXT" set NAME VALUE [says "TEXT"]`: a button in the current task that sets one option.
struct OptionButton {
    LocalizedText text{};
    SetOption option{};
    LocalizedText feedback{};  // Why the setting does not solve the task; may be empty.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const OptionButton&) const = default;
};

// `be S3`: up to `done`, the student decides how the server handles each message that it receives.
struct PlayAsServer {
    NodeId server{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const PlayAsServer&) const = default;
};

// `done [says "TEXT"]`: ends a `task`, `goal` or `be` block.
struct EndOfTask {
    LocalizedText feedback{};  // Shown when the goal is reached; may be empty.

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const EndOfTask&) const = default;
};

// `render "FILE OPTIONS"`: exports an image or video of this point when the script is passed to
// `raftarium render`. `arguments` is as on the command line.
struct RenderCommand {
    std::string arguments{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const RenderCommand&) const = default;
};

// `scene "NAME"`: starts a section that runs only when a choice leads to it. The section extends to
// the next `scene` or the end of the script.
struct Scene {
    std::string name{};

    static constexpr CommandKind kKind = CommandKind::kLesson;
    bool operator==(const Scene&) const = default;
};

}  // namespace raft::sim
