// How a `Workspace` loads a script, and which piece of work that script continues.

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <system_error>
#include <variant>

#include "app/os/files.h"
#include "app/session/scripts/input_files.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/workspace.h"
#include "raft/base/text.h"
#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"

namespace app::session {

// Returns the recent work. A file that is gone, and had the text of `file`, counts as moved there.
// That is also how the web app recognizes a download, whatever the browser has named it.
static std::vector<WorkRecord> ListWithMovedFile(const RecentWork& recent, const UserFile& file) {
    std::vector<WorkRecord> all = recent.List();
    for (WorkRecord& record : all) {
        if (std::error_code error; record.file.text_hash == file.text_hash &&
                                   !std::filesystem::exists(record.file.path, error) && !error)
            record.file.path = file.path;
    }
    return all;
}

// ---- Loading ----

Result<Done> Workspace::Open(Opening opening) {
    opening_ = std::move(opening);
    return StepOpening(&JobQueue::RunInitialSlices);
}

Result<Done> Workspace::StepOpening(const std::function<void(JobQueue&)>& step) {
    JobQueue& jobs = opening_->top().jobs();
    step(jobs);
    if (!jobs.done()) return Done{};
    if (opening_->load_side_run && !jobs.failure()) {
        opening_->side_run = opening_->run->MakeSideRun();
        std::exchange(opening_->load_side_run, {})(opening_->top());
        return StepOpening(step);
    }
    Opening loaded = *std::exchange(opening_, std::nullopt);
    if (jobs.failure()) return Error{*jobs.failure()};
    const Document& document = loaded.run->document();
    if (const auto& problem = document.script_problem();
        problem && document.script().saved_session && !loaded.run->is_unchanged_since_link()) {
        const auto& stored = loaded.destination.work;
        const std::string source =
            stored ? recent_->store()->PathOf(stored->id) : document.script().path_or_id;
        const raft::LocalizedText sentence =
            raft::FormatText(_("{source}: {sentence}"),
                             {{"source", ShownPath(source)}, {"sentence", problem->message}});
        // The valid part becomes new work, so it never takes the place of the whole.
        Open(TruncateBeforeLine(document.script(), problem->line_number, sentence));
        return Done{};
    }
    loaded.run->lesson().SetNarrates(run().lesson().narrates());
    loaded.run->lesson().ResumePages();
    ShowLoaded(std::move(loaded.run), loaded.destination);
    Push(std::move(loaded.side_run));
    return Done{};
}

void Workspace::ShowLoaded(std::unique_ptr<Run> next, const Destination& to) {
    using enum Destination::Change;
    LeaveRun();
    if (!to.work && to.change == kNone) {
        Show(recent_->Add(std::make_unique<Work>(std::move(next))), to.placement);
        if (work().file().path.empty()) return;
        // The user may have expected what they have last made of this file.
        const std::vector<WorkRecord> all = ListWithMovedFile(*recent_, work().file());
        const auto other = std::ranges::find_if(all, [&](const WorkRecord& record) {
            return record.id != work().id() && record.file.path == work().file().path;
        });
        if (other != all.end() && (other->has_unsaved_changes || other->effort >= Effort::kOwnRun))
            previous_work_id_ = other->id;
        return;
    }
    Work* const target = to.work ? recent_->Find(to.work->id) : &script_work();
    if (target != nullptr) ReturnTo(*target);
    // The record is from the store, and not from this window's memory.
    if (target == nullptr || (to.work && recent_->FindCurrent(to.work->id) == nullptr)) {
        auto stored = std::make_unique<Work>(std::move(next), *to.work);
        if (to.change == kReload) stored->MarkRead();
        return Show(recent_->Add(std::move(stored)), to.placement);
    }
    WorkId previous_id = 0;
    switch (to.change) {
        case kNone:
            target->ExchangeRun(std::move(next));
            break;
        case kReload:
            target->Reload(std::move(next));
            break;
        case kStartOver:
            if (auto previous = target->StartOver(std::move(next)))
                previous_id = recent_->Add(std::move(previous)).id();
            break;
    }
    Show(*target, to.placement);
    if (previous_id != 0) previous_work_id_ = previous_id;
}

void Workspace::Load(LoadedScript script, Destination destination, std::size_t page) {
    auto next = std::make_unique<Run>(Document({}, nullptr), script_run().lesson().narrates());
    // The script may pause playback again.
    if (!script.saved_session && !destination.is_paused) next->document().Play();
    next->Begin(std::move(script));
    if (page > 1) next->jobs().SeekPage(page);
    // Only the jobs of a link can fail.
    (void)Open(Opening{std::move(next), std::move(destination)});
}

// ---- Which work a script continues ----

static bool HasText(const WorkRecord& work, const UserFile& file) {
    return work.file.path == file.path && work.file.text_hash == file.text_hash;
}

// Returns how `file`, the changed file of `work`, may take its place. What was saved in the window
// must stay, because the file may be an older copy, unless another window has saved the same work
// there. Work does not follow a file over which other work has been saved.
static FileChange JudgeChange(const WorkRecord& work, const UserFile& file,
                              const std::vector<WorkRecord>& all) {
    if (work.has_unsaved_changes) return FileChange::kDeferred;
    if (work.effort < Effort::kOwnRun && !work.has_written_file) return FileChange::kReloaded;
    bool is_own_text = false;
    for (const WorkRecord& other : all) {
        if (!HasText(other, file)) continue;
        if (other.id != work.id) return FileChange::kDeferred;
        is_own_text = true;
    }
    const bool is_only_read = !work.has_written_file && work.kind == WorkRecord::Kind::kOwnLecture;
    return is_own_text || is_only_read ? FileChange::kReloaded : FileChange::kReplaced;
}

std::optional<WorkRecord> Workspace::WorkWithScript(const LoadedScript& script) const {
    const UserFile& file = script.user_file;
    if (file.path.empty() && !IsOwnLecture(script)) return std::nullopt;
    const std::uint64_t text_hash = TextHashOf(script);
    const std::vector<WorkRecord> all = ListWithMovedFile(*recent_, file);
    const auto found = std::ranges::find_if(all, [&](const WorkRecord& record) {
        if (file.path.empty())
            return record.kind == WorkRecord::Kind::kOwnLecture && record.text_hash == text_hash;
        if (HasText(record, file)) return !record.has_unsaved_changes;
        return record.file.path == file.path &&
               JudgeChange(record, file, all) == FileChange::kReloaded;
    });
    return found == all.end() ? std::nullopt : std::optional(*found);
}

std::optional<WorkRecord> Workspace::RestoreAttempt(LoadedScript& lesson) const {
    if (lesson.homework.lesson_text.empty()) return std::nullopt;
    const std::uint64_t text_hash = TextHashOf(lesson);
    std::optional<WorkRecord> best;
    for (const WorkRecord& record : recent_->List()) {
        if (record.kind != WorkRecord::Kind::kLesson || record.text_hash != text_hash) continue;
        if (!best ||
            (record.attempt_id == best->attempt_id && record.answer_count > best->answer_count))
            best = record;
    }
    if (!best) return std::nullopt;
    if (const Work* const current = recent_->FindCurrent(best->id);
        current != nullptr && current->is_storable()) {
        lesson.homework = current->run().lesson().homework();
        return best;
    }
    const auto saved =
        recent_->store() ? SavedSessionIn(recent_->store()->PathOf(best->id)) : std::nullopt;
    if (!saved || saved->homework.lesson_text != lesson.homework.lesson_text) return std::nullopt;
    lesson.homework = saved->homework;
    return best;
}

// ---- Opening ----

void Workspace::Open(OpenedScript opened, Placement placement, std::size_t page) {
    if (const auto* error = std::get_if<Error>(&opened))
        return run().document().ReportFileError(error->message);
    if (auto* damaged = std::get_if<DamagedScript>(&opened)) {
        run().document().Pause();
        load_failure_ = std::move(*damaged);
        return;
    }
    auto& script = std::get<LoadedScript>(opened);
    if (script.saved_session) {
        const auto& store = recent_->store();
        const bool is_autosave = store && store->Contains(script.path_or_id);
        ResumeSession(script, is_autosave);
        return Load(std::move(script), {placement}, page);
    }
    Destination to{placement, WorkWithScript(script)};
    const bool has_file = !script.user_file.path.empty();
    // Reopening a teacher's lesson resumes it.
    if (!FindScenario(script.path_or_id) && script.kind != RunKind::kExercise &&
        script.homework.session_id == 0) {
        if (auto attempt = RestoreAttempt(script)) to.work = std::move(attempt);
    }
    if (has_file && to.work) to.change = Destination::Change::kReload;
    Load(std::move(script), std::move(to), page);
}

void Workspace::OpenDropped(const std::vector<std::string>& paths) {
    if (paths.size() == 1 || paths[0].ends_with(".raft"))
        return Apply(views::OpenScenario{paths[0]});
    const auto script = ReadAsScript(paths);
    if (!script.ok()) return run().document().ReportFileError(script.error());
    Apply(views::OpenScenario{.path = "trace.raft", .script_text = script.value()});
}

void Workspace::Reopen(WorkId id, Placement placement) {
    if (Work* const current = recent_->FindCurrent(id)) {
        LeaveRun();
        return Show(*current, IsOpen(*current) ? Placement::kInPlace : placement);
    }
    // The record is read first. If the text is newer, the next change makes a copy; the other order
    // would let an older text replace it.
    std::optional<WorkRecord> record = recent_->store() ? recent_->store()->Find(id) : std::nullopt;
    if (!record) return run().document().ReportError(_("This work is no longer stored."));
    OpenedScript opened = OpenScript(recent_->store()->PathOf(id));
    auto* const script = std::get_if<LoadedScript>(&opened);
    if (script == nullptr || !script->saved_session) return Open(std::move(opened), placement);
    ResumeWork(*script, *record);
    // A built-in lesson whose text has changed starts over. The old answers stay in their autosave.
    if (record->kind == WorkRecord::Kind::kLesson && record->text_hash != TextHashOf(*script))
        record.reset();
    Load(std::move(*script), {placement, std::move(record)});
}

std::string Workspace::watched_path() const {
    if (const std::string& path = script_work().file().path; !path.empty()) return path;
    // A trace is watched too, although Save does not write to it.
    const LoadedScript& script = script_run().script();
    const bool is_trace = !script.saved_session && !script.path_or_id.ends_with(".raft");
    return is_trace ? script.path_or_id : "";
}

// Returns the last page if `script` has neither a question nor a task.
static std::size_t PageOfFirstQuestion(raft::sim::Script script) {
    namespace sim = raft::sim;
    const auto first = std::ranges::find_if(
        script.lines, &sim::Command::Is<sim::Question, sim::Task>, &sim::Script::Line::command);
    if (first != script.lines.end()) script.lines.erase(first + 1, script.lines.end());
    return raft::course::Narrator(std::move(script)).CurrentNarration().page_count;
}

FileChange Workspace::ReloadScript(LoadedScript script) {
    Work& current = script_work();
    current.deferred_reload().reset();
    if (current.file().path.empty() ? script.source_text == current.run().script().source_text
                                    : script.user_file.text_hash == current.file().text_hash)
        return FileChange::kNone;
    if (script.saved_session) ResumeSession(script, /*is_trusted=*/false);
    WorkRecord record = current.Record();
    // An author who pages through a lesson only skips its questions.
    if (RecordsAnswers(current.run().script().kind)) {
        record.has_unsaved_changes =
            current.run().has_given_answers() || current.run().document().modified();
    }
    const FileChange change = JudgeChange(record, script.user_file, recent_->List());
    if (change == FileChange::kDeferred || (&work() != &current && run().has_actions())) {
        current.deferred_reload() = std::move(script);
        return FileChange::kDeferred;
    }
    // Another window may have saved this work there.
    if (const auto stored = recent_->store() ? recent_->store()->Find(current.id()) : std::nullopt)
        current.NoteSaveOf(*stored);
    if (change == FileChange::kReplaced) {
        KeepAsPrevious(current.run().Copy());
        Work& kept = *recent_->Find(previous_work_id_);
        kept.KeepAsOwnRun();
        // It is now like any closed work whose file has changed.
        kept.MarkSaved(record.file);
        kept.NoteSaveOf(record);
    }
    std::size_t page = current.run().narration().page;
    // The pages may have moved, and a student who is led past a question forfeits it.
    if (RecordsAnswers(script.kind) && current.run().content().answer_count == 0)
        page = std::min(page, PageOfFirstQuestion(script.script));
    Load(std::move(script),
         {.placement = Placement::kInPlace, .change = Destination::Change::kReload}, page);
    return change;
}

// Returns a sandbox that begins with `start`, and has the seed and current options of `cluster`.
static LoadedScript SandboxLike(const raft::sim::Cluster& cluster,
                                const raft::sim::MakeCluster& start) {
    namespace sim = raft::sim;
    std::vector<sim::Command> commands =
        sim::CommandsToReach(cluster.options(), start.initial_membership);
    commands.insert(commands.begin(), {sim::SetSeed{cluster.seed()}, start});
    LoadedScript sandbox = SandboxScript();
    for (const sim::Command& command : commands)
        sandbox.script.lines.push_back({0, sim::Print(command), command});
    return sandbox;
}

void Workspace::Resize(std::uint32_t voter_count) {
    const raft::sim::MakeCluster start{{.voter_count = voter_count}};
    if (auto error = run().lesson().RejectionReason(start); !error.empty())
        return run().document().ReportError(std::move(error));
    Load(SandboxLike(run().cluster(), start), {Placement::kInPlace});
}

// Returns whether the file of `work` holds its original `script`, and no actions of the user.
static bool HasFileOfScript(const Work& work, const LoadedScript& script) {
    const UserFile& file = work.file();
    if (file.path.empty()) return false;
    if (script.user_file.path == file.path && script.user_file.text_hash == file.text_hash)
        return true;
    // Save may have respelled the script.
    const LoadedScript& open = work.run().script();
    const bool has_text = !open.source_text.empty() ||
                          (open.saved_session && !open.saved_session->original_link.empty());
    return has_text && !FindScenario(script.path_or_id) && !work.run().has_actions() &&
           !work.has_unsaved_changes();
}

void Workspace::Restart() {
    recent_->RestoreLostAutosaves();  // Which work the file continues depends on the result.
    Work& current = script_work();
    if (auto changed = std::exchange(current.deferred_reload(), std::nullopt)) {
        std::size_t page = current.run().narration().page;
        // On the way to that page, the new attempt would record the answered questions as skipped.
        if (current.run().has_given_answers())
            page = std::min(page, PageOfFirstQuestion(changed->script));
        return Open(std::move(*changed), Placement::kInPlace, page);
    }
    LoadedScript script = OriginalOf(current.run().script());
    // Without the original script, the run can only be rewound.
    if (script.saved_session || current.run().document().starts_from_cluster_copy()) {
        JobQueue& jobs = current.run().jobs();
        if (const auto rewind = jobs.Parse("goto start")) jobs.Do(*rewind);
        return;
    }
    const Run& old = current.run();
    if (script.kind == RunKind::kSandbox && script.source_text.empty() &&
        !old.cluster().is_read_only())
        script = SandboxLike(old.cluster(), {old.cluster().initial_membership()});
    // A narrated script pauses by itself, at its first page.
    Destination to{
        .placement = Placement::kInPlace,
        .is_paused = !old.document().playback().playing() && old.narration().page_count == 0};
    script.homework = {};
    if (RecordsAnswers(script.kind))
        script.homework.lesson_text = raft::course::NormalizeLineEndings(script.source_text);
    // The user's own script keeps its identity, and its actions or answers become other work. A
    // file to which actions were saved stays with those.
    if (IsOwnLecture(script) || HasFileOfScript(current, script)) {
        to.change = Destination::Change::kStartOver;
    } else if (!old.script().saved_session) {
        script.user_file = {};
    }
    Load(std::move(script), std::move(to));
}

}  // namespace app::session
