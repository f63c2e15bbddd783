// Decides when a run is autosaved, and which files Save may replace.

#include "app/core/workspace/open_run.h"

#include <filesystem>
#include <system_error>
#include <utility>

#include "app/core/runs/run_text.h"
#include "app/core/storage/export_paths.h"
#include "app/os/files.h"
#include "raft/base/text.h"

namespace app::core {

// Forgets the file and the autosave of an earlier cluster.
static void FollowCluster(OpenRun& open) {
    if (open.start == open.run->document().start()) return;
    open.start = open.run->document().start();
    open.file = {};
    open.autosave = {};
    open.first_autosave_id = 0;
}

static bool IsAutosaved(const Run& run) {
    // A lesson's tasks are part of the student's progress instead.
    return run.document().has_actions() && !run.lesson().InLesson();
}

bool NeedsAutosave(const OpenRun& open) {
    return IsAutosaved(*open.run) && open.autosaved_revision != open.run->revision();
}

bool HasAutosave(const OpenRun& open) {
    return open.autosave.id != 0 && open.start == open.run->document().start();
}

static void QueueAutosave(OpenRun& open, bool is_in_file, Autosaves& autosaves) {
    const Run& run = *open.run;
    AutosaveRecord& record = open.autosave;
    // A resumed run has lost its script, but its record still tells where it began.
    if (const RunKind kind = run.script().kind;
        kind != RunKind::kSandbox && (!run.script().is_resumed || record.origin_title.empty())) {
        record.is_from_course = RecordsAnswers(kind) || kind == RunKind::kLecture;
        record.origin_title = run.script().title;
    }
    record.last_actions = DescribeLastActions(run.history());
    record.duration = EndOfRun(run.history()).position.at;
    record.file = open.file;
    record = autosaves.Keep(record, SavedRunText(run, SavedPosition::kCursor), is_in_file);
    if (open.first_autosave_id == 0) open.first_autosave_id = record.id;
    open.autosaved_revision = run.revision();
}

void KeepChanges(OpenRun& open, Autosaves& autosaves) {
    if (!NeedsAutosave(open)) return;
    FollowCluster(open);
    QueueAutosave(open, /*is_in_file=*/false, autosaves);
}

void AttachAutosave(OpenRun& open, const AutosaveRecord& record) {
    Document& document = open.run->document();
    if (record.id == 0) {
        return open.run->jobs().AppendAction([&document] {
            document.ForgetActions();
            document.SetNotice({});
        });
    }
    open.run->jobs().AppendAction([&document] { document.MarkAsOwn(); });
    open.autosave = record;
    open.first_autosave_id = record.id;
    open.file = record.file;
    ForgetEditedFile(open);
}

void NoteLoaded(OpenRun& open) {
    open.start = open.run->document().start();
    if (open.autosave.id != 0) open.autosaved_revision = open.run->revision();
}

void NoteSave(OpenRun& open, SavedFile file, Autosaves& autosaves) {
    // A page stays part of its script, and is resumed as such.
    if (!open.run->lesson().lesson_runner().active()) open.run->document().MarkAsOwn();
    FollowCluster(open);
    open.file = std::move(file);
    if (IsAutosaved(*open.run)) QueueAutosave(open, /*is_in_file=*/true, autosaves);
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

void ForgetEditedFile(OpenRun& open) {
    if (OwnerOf(open.file.path, open) == FileOwner::kPerson) open.file = {};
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

}  // namespace app::core
