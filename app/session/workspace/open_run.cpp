// Decides when a run is autosaved, and which files Save may replace.

#include "app/session/workspace/open_run.h"

#include <filesystem>
#include <system_error>

#include "app/os/files.h"
#include "app/session/runs/run_text.h"
#include "app/session/storage/export_paths.h"
#include "raft/base/text.h"

namespace app::session {

void FollowCluster(OpenRun& open) {
    if (open.start == open.run->document().start()) return;
    open.start = open.run->document().start();
    open.file = {};
    open.autosave = {};
}

bool NeedsAutosave(const OpenRun& open) {
    // A lesson's tasks are part of the student's progress instead.
    return open.run->document().has_actions() && !open.run->lesson().InLesson() &&
           open.autosaved_revision != open.run->revision();
}

bool HasAutosave(const OpenRun& open) {
    return open.autosave.id != 0 && open.start == open.run->document().start();
}

void KeepChanges(OpenRun& open, Autosaves& autosaves) {
    if (!NeedsAutosave(open)) return;
    const Run& run = *open.run;
    FollowCluster(open);
    const RunKind kind = run.script().kind;
    open.autosave = autosaves.Keep(
        {.id = open.autosave.id,
         .saved_at_ms = open.autosave.saved_at_ms,
         .is_from_course = RecordsAnswers(kind) || kind == RunKind::kLecture,
         .origin_title = kind == RunKind::kSandbox ? raft::LocalizedText() : run.script().title,
         .last_actions = DescribeLastActions(run.history()),
         .duration = EndOfRun(run.history()).position.at,
         .file = open.file},
        SavedRunText(run, SavedPosition::kCursor));
    open.autosaved_revision = run.revision();
}

FileOwner OwnerOf(const std::string& path, const OpenRun& open) {
    std::error_code error;
    if (!std::filesystem::exists(path, error)) return FileOwner::kNobody;
    // Reading a pipe or a device could block.
    if (!std::filesystem::is_regular_file(path, error)) return FileOwner::kPerson;
    const auto text = ReadWholeFile(path);
    if (!text.ok() || !IsSavedRun(text.value())) return FileOwner::kPerson;
    const bool is_own = std::filesystem::equivalent(path, open.file.path, error) &&
                        raft::Fnv1a(text.value()) == open.file.text_hash &&
                        open.start == open.run->document().start();
    return is_own ? FileOwner::kThisRun : FileOwner::kOtherRun;
}

std::string ProposedSavePath(const OpenRun& open) {
    const std::string& path = open.file.path;
    const FileOwner owner = OwnerOf(path, open);
    if (path.empty() || (owner != FileOwner::kNobody && owner != FileOwner::kThisRun))
        return open.run->document().SuggestedPath(".raft");
#ifdef __EMSCRIPTEN__  // A browser has only a copy of the file, and saves by downloading another.
    return FullPath(std::filesystem::path(path).filename().string(), "");
#else
    return path;
#endif
}

}  // namespace app::session
