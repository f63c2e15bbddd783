// Authoring in the window: adds captions, notes and questions to a run, as lines of its script.
//
// Each edit produces the text of a whole script, which then replaces the open one. Its source is a
// link that contains that text, so autosave, Start over and Copy link need no file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/result.h"
#include "app/session/workspace/workspace.h"

namespace app::session {

// Returns whether the script has a `slide` line.
[[nodiscard]] bool HasSlideTitles(const raft::sim::Script& script);

// Returns whether the script from which the run began has an `ask` line.
[[nodiscard]] bool HasQuestions(const Run& run);
// Returns whether a plain replay of the run would lose questions, slide titles or added steps.
[[nodiscard]] bool HasAuthoredSteps(const Run& run);

// Returns the commands from the end of the previous page to the end of the one on screen. Empty if
// no page is shown, or the user has acted or moved in time since.
[[nodiscard]] std::vector<raft::sim::Command> StepCommands(const Run& run);

// Returns whether `EditStep` can add a step at the current position. It replays the script.
[[nodiscard]] bool CanAddStep(const Run& run);

// Which branches of a run a script has.
enum class KeptBranches : std::uint8_t { kCurrent, kAll };

// What the edit of a question has done to the page that answers it.
enum class AnswerEffect : std::uint8_t {
    kNone,
    kDeleted,      // With the question.
    kNeedsReview,  // The choices have changed, and only citations such as "(A) One" have followed.
    kReplaced,     // Its caption cited a choice that no longer fits, and now only cites the right
                   // ones.
};

// What an edit has done beyond the request.
struct EditEffects {
    bool drops_branches = false;  // The edited script has only the current branch.
    AnswerEffect answer = AnswerEffect::kNone;
};

// Carries out `edit`, and opens the result at the page that it concerns. If that lacks a branch or
// an answer of the user, it is new work, and the run stays as it is.
// Returns an error, and changes nothing, if it would not be a valid script.
[[nodiscard]] Result<EditEffects> EditStep(Workspace& workspace, const views::EditStep& edit);

// Returns the number of the first slide of each example of `lecture`, in order. It is empty if the
// script's text is not available, or has scenes.
[[nodiscard]] std::vector<std::size_t> ExampleStarts(const LoadedScript& lecture);
// Returns what a new lecture can begin as: a copy of each built-in one, and then an empty one.
[[nodiscard]] std::vector<LoadedScript> NewLectures();
// These open the edited lecture at the example that they concern. After an error, nothing has
// changed. A run without captions gets one slide for each step of its summary.
[[nodiscard]] Result<Done> EditLecture(Workspace& workspace, const views::EditLecture& edit);
[[nodiscard]] Result<Done> AddToLecture(Workspace& workspace, const views::AddToLecture& request);

// Returns a script for the run, with its captions, notes and questions. An empty `title` keeps the
// script's own. With `kAll`, a run whose steps cannot be restored is written as a plain saved run.
[[nodiscard]] Result<std::string> AuthoredScriptText(const Run& run, const std::string& title,
                                                     bool as_lesson,
                                                     KeptBranches kept = KeptBranches::kCurrent);

// Returns whether the file of `work` is a lesson; without a readable file, whether its script is.
[[nodiscard]] bool IsSavedAsLesson(const Work& work);
// Call after `text`, a result of `AuthoredScriptText`, has been saved. Gives the work the title
// that was chosen for it, so that the next Save keeps that. Where this is impossible, as in a side
// run, the next Save asks.
void AdoptSavedTitle(Workspace& workspace, const std::string& text);

// Returns whether the script `saved` has fewer clusters, pages, choices, notes, slide titles or
// points than `source`.
[[nodiscard]] bool OmitsSteps(std::string_view source, std::string_view saved);
// Returns the question to ask before `text`, a script of `work`, replaces the existing file at
// `path`. It is empty if that is the work's own file, unchanged, and `text` has all that it has.
[[nodiscard]] raft::MsgId WhyAskBeforeSaving(const Work& work, const std::string& path,
                                             std::string_view text);
// Call when `text`, which was written from the run of `work`, takes the place of its script. If the
// script is the user's own, and `text` lacks one of its lines after the user's actions, keeps the
// script as recent work of its own and returns true.
bool KeepScriptIfLinesAreLost(Workspace& workspace, const Work& work, std::string_view text);

// Returns the script `text` with every text and header field in `language` alone, or in English
// where it has no such translation. Comments and spacing stay as they are.
[[nodiscard]] std::string InOneLanguage(std::string_view text, raft::Language language);

}  // namespace app::session
