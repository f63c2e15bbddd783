// Tracks a student's progress across launches, and chooses exercises and lesson pages from it.
#pragma once

#include "app/core/workspace/workspace.h"
#include "render/state/ui_state.h"

namespace app::core {

[[nodiscard]] raft::course::Day Today();

// Returns where the student has left `lesson`, or an earlier version of it. Its page is 0 if they
// have finished it or never opened it, and may be beyond the last page.
[[nodiscard]] raft::course::StudentProgress::Place PlaceIn(
    const LoadedScript& lesson, const raft::course::StudentProgress& progress);
// Adds the contents of a progress file to `UiState::progress`, and shows the start page. A toast
// reports the result.
void ImportProgress(const std::string& path, Workspace& workspace, views::UiState& ui);

// Adds to `UiState::progress` the answers given and the pages turned since the last call.
void NoteProgress(const Workspace& workspace, views::UiState& ui);
// Tells `NoteProgress` that an address, and not the student, has just turned the page.
void NoteJump(views::UiState& ui);
// Tells `NoteProgress` that the student has started the lesson over, which moves their place.
void NoteStartOver(views::UiState& ui);
// Resolves a "practice:" path to an exercise that suits the student, and a `line` to its page.
// Returns other requests unchanged.
[[nodiscard]] views::OpenScenario ForStudent(const views::OpenScenario& request,
                                             const views::UiState& ui);
// Returns a link to the page of the built-in script `id` that shows `line` (from 1). Plays the
// script up to there, because the number of pages in a `be` block depends on the run. REQUIRES:
// `id` exists.
[[nodiscard]] std::string LinkToLine(const std::string& id, int line);

}  // namespace app::core
