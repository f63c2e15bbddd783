// `OpenRun`: a run in a window, with its places, its file and its autosave.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "app/core/runs/run.h"
#include "app/core/storage/autosaves.h"
#include "render/state/edited_panel.h"
#include "render/state/place.h"

namespace app::core {

struct OpenRun {
    std::unique_ptr<Run> run{};
    // The run or the start page, and the tools that have been opened on top of that.
    views::PlaceStack places{views::Place{}};
    // The part of a link that has led to a moment of the script, such as "#at=2s"; otherwise empty.
    std::string link{};
    bool is_lookup = false;  // A link has opened it on top, only to show one page.
    // The cluster to which the file and the autosave belong. A script may go on to another, which
    // is a run of its own.
    Document::Start start{};
    SavedFile file{};  // The one that Save may replace without a question.
    // The latest autosave, whose id is 0 if there is none, and the state of the run that it has.
    AutosaveRecord autosave{};
    Revision autosaved_revision{};
    // Identifies the run through reloads, after each of which its autosave gets a new id.
    AutosaveId first_autosave_id = 0;
    std::vector<views::EditedPanel> panels{};  // Of the export dialog. They are not autosaved.
    // The window has shown it as its script asks, or has shown an earlier version of that.
    bool is_introduced = false;
    // Why the latest version of its file has not replaced it; empty if there is no such version.
    raft::LocalizedText file_mistake{};
};

// Whether the user has acted in the run, and it has changed since its latest autosave.
[[nodiscard]] bool NeedsAutosave(const OpenRun& open);
// Queues that autosave, if it is needed.
void KeepChanges(OpenRun& open, Autosaves& autosaves);
// Call on a run that is being loaded from a saved history, after its last job has been queued. It
// is the user's work only if `record` has an id.
void AttachAutosave(OpenRun& open, const AutosaveRecord& record);
// Call when its jobs are done.
void NoteLoaded(OpenRun& open);
// Call when Save has written the run to `file`, after which its autosave has that name.
void NoteSave(OpenRun& open, SavedFile file, Autosaves& autosaves);
// Whether `open.autosave` stands for the cluster that the run has now.
[[nodiscard]] bool HasAutosave(const OpenRun& open);

// Who has written the file at a path, which decides whether Save may replace it.
enum class FileOwner : std::uint8_t {
    kNobody,    // There is no such file.
    kThisRun,   // It is the run's file, and unchanged. Save replaces it.
    kOtherRun,  // Save wrote it, but not from this run. Save asks.
    kPerson,    // It was written or edited elsewhere. Save refuses.
};
// REQUIRES: `path` is absolute.
[[nodiscard]] FileOwner OwnerOf(const std::string& path, const OpenRun& open);

// Call before a run that was closed is shown again. If a person has edited its file meanwhile, the
// run gives that up, because a reload would take its place at once.
void ForgetEditedFile(OpenRun& open);

// Returns the path of the run's file, if Save may replace that, or else an unused one.
[[nodiscard]] std::string ProposedSavePath(const OpenRun& open);

}  // namespace app::core
