// The file and the versions of one piece of work.

#include "app/session/workspace/work.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "app/os/files.h"
#include "app/session/runs/run_text.h"
#include "app/session/scripts/link.h"
#include "app/session/workspace/open_script.h"
#include "raft/base/text.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/message_commands.h"
#include "raft/sim/script/setup_commands.h"

namespace app::session {

namespace {

WorkSummary SummaryOfWork(const Run& run) {
    constexpr std::size_t kActionsMax = 3;
    constexpr std::size_t kActionBytesMax = 40;
    const raft::course::Narration narration = run.narration();
    if (narration.page > 0 && !run.has_actions())
        return {narration.page, narration.page_count, run.script().kind == RunKind::kLecture};
    const raft::sim::HistoryCursor end = EndOfRun(run.history());
    const auto actions = ActionsTo(run.history(), end);
    std::vector<std::string> lines;
    for (auto action = actions.rbegin(); action != actions.rend() && lines.size() < kActionsMax;
         ++action) {
        const raft::sim::Command& command = (*action)->command;
        if (KindOf(command) != raft::sim::CommandKind::kAction ||
            command.Is<raft::sim::HoldTimers, raft::sim::ReleaseTimers>())
            continue;
        std::string line = raft::sim::Print(command);
        if (line.size() > kActionBytesMax) line = line.substr(0, line.find(' ')) + " …";
        lines.insert(lines.begin(), std::move(line));
    }
    return {.duration = end.position.at, .last_actions = raft::Join(lines, "; ")};
}

// Returns whether `script` has a `cluster` line other than the one with which it begins.
bool HasLaterCluster(const LoadedScript& script) {
    using Line = raft::sim::Script::Line;
    const auto is_cluster = [](const Line& line) {
        return line.command.Is<raft::sim::MakeCluster>();
    };
    if (script.saved_session) {
        return std::ranges::any_of(script.saved_session->pending_scripts, [&](const auto& rest) {
            return std::ranges::any_of(rest.script.lines, is_cluster);
        });
    }
    const std::vector<Line>& lines = script.script.lines;
    const auto first = std::ranges::find_if_not(lines, &raft::sim::Command::Is<raft::sim::SetSeed>,
                                                &Line::command);
    return first != lines.end() && std::any_of(first + 1, lines.end(), is_cluster);
}

// A history lacks a script's choices, notes and comments, and its file may have changed or be gone
// when the run is resumed. The autosave therefore includes that file's text.
std::string AutosaveText(const Run& run) {
    const LoadedScript& script = run.script();
    const bool is_from_file = !RecordsAnswers(script.kind) && !script.source_text.empty() &&
                              !FindScenario(script.path_or_id) &&
                              !script.path_or_id.starts_with(kStoryPrefix);
    const auto link = [&] { return FormatLink({.embedded_script = script.source_text}); };
    if (is_from_file && (IsOwnLecture(script) || run.lesson().homework().page > 0))
        return SessionText(run, link());
    std::string text = SessionText(run);
    // The script of a trace is generated, and can be megabytes long.
    const bool is_trace = run.cluster().is_read_only() && !run.lesson().narrator().active() &&
                          script.user_file.path.empty();
    if (is_from_file && !is_trace) AddOriginalLink(text, link());
    if (script.saved_session && !script.saved_session->original_link.empty())
        AddOriginalLink(text, script.saved_session->original_link);
    return text;
}

}  // namespace

WorkRecord::Kind RecordKindOf(const Run& run) {
    using enum WorkRecord::Kind;
    const bool is_lesson = !run.script().homework.lesson_text.empty();
    if (run.lesson().has_origin() && !run.lesson().IsDemonstration())
        return is_lesson ? kSideRun : kSideRunOfSlide;
    if (is_lesson) return kLesson;
    return IsOwnLecture(run.script()) && !run.has_actions() ? kOwnLecture : kRun;
}

Work::Work(std::unique_ptr<Run> run) : id_(RandomId()), run_(std::move(run)) {
    // A side run has the script of its page, but must not be saved over that one's file.
    MarkSaved(run_->lesson().has_origin() ? UserFile() : run_->script().user_file);
}

Work::Work(std::unique_ptr<Run> run, const WorkRecord& stored)
    : id_(stored.id),
      run_(std::move(run)),
      known_effort_({run_->content(), stored.effort}),
      is_kept_(true),
      version_(stored.version),
      base_version_(stored.version),
      version_content_(run_->content()),
      version_file_(stored.file),
      loaded_answer_count_(run_->content().answer_count) {
    MarkSaved(stored.file);
    NoteSaveOf(stored);
    if (stored.has_unsaved_changes) saved_content_.reset();
}

Effort Work::effort() const {
    if (has_written_file() && !RecordsAnswers(run_->script().kind)) return Effort::kOwnRun;
    const Effort least = file_.path.empty() ? Effort::kNone : Effort::kFewClicks;
    if (known_effort_ && known_effort_->first == run_->content())
        return std::max(least, known_effort_->second);
    // What a link brings is not the user's, unless the link has led back to their work.
    if (run_->is_unchanged_since_link() && !is_kept_) return least;
    return std::max(least, run_->effort());
}

WorkRecord Work::Record() const {
    return {.id = id_,
            .version = version_,
            .base_version = base_version_,
            .used_at_ms = used_at_ms_,
            .origin_id = origin_id_,
            .kind = RecordKindOf(*run_),
            .effort = effort(),
            .title = run_->script().title,
            .summary = SummaryOfWork(*run_),
            .source = std::string(SourceOf(run_->script())),
            .text_hash = run_->content().text_hash,
            .attempt_id = run_->script().homework.session_id,
            .answer_count = run_->content().answer_count,
            .file = file_,
            .has_unsaved_changes = has_unsaved_changes(),
            .has_written_file = has_written_file(),
            .is_on_page = run_->lesson().narrator().active()};
}

void Work::MarkUsed(std::uint64_t now_ms) {
    used_at_ms_ = now_ms;
    stored_revision_.reset();
}

void Work::SetOrigin(WorkId id) {
    if (std::exchange(origin_id_, id) != id) stored_revision_.reset();
}

void Work::Close() {
    is_open_ = false;
    SetOrigin(0);
    run_->document().Pause();
    // The file may have changed by the time that the work is reopened.
    if (run_->document().notice().may_contain_path) run_->document().MarkNoticeOutdated();
    if (!run_->lesson().has_origin()) return;
    // A side run or a scene without actions has nothing to return to.
    if (effort() == Effort::kNone) return;
    known_effort_ = {run_->content(), effort()};
    run_->lesson().Detach();
}

bool Work::is_blank() const {
    const std::vector<raft::sim::Branch>& branches = run_->history().branches();
    return run_->script().kind == RunKind::kSandbox && file_.path.empty() && branches.size() == 1 &&
           branches.front().actions.empty() && branches.front().bookmarks.empty();
}

// ---- Changing the run ----

std::unique_ptr<Run> Work::ExchangeRun(std::unique_ptr<Run> next) {
    next->document().CopySpeedFrom(run_->document());
    is_reloaded_ = false;
    example_.reset();
    is_kept_ = is_kept_ || is_storable();
    if (next->document().id() != run_->document().id())
        loaded_answer_count_ = next->content().answer_count;
    return std::exchange(run_, std::move(next));
}

void Work::Reload(std::unique_ptr<Run> next) {
    ExchangeRun(std::move(next));
    MarkRead();
    is_reloaded_ = true;
}

std::unique_ptr<Work> Work::StartOver(std::unique_ptr<Run> next) {
    std::unique_ptr<Run> old = ExchangeRun(std::move(next));
    MarkSaved(file_);
    if (!old->has_actions() && !old->content().has_lesson_work()) return nullptr;
    if (old->has_actions() && run_->content().text_hash != file_.text_hash)
        NoteThatFileMayHaveMore();
    auto previous = std::make_unique<Work>(std::move(old));
    previous->MarkSaved({});
    previous->Close();
    return previous;
}

std::unique_ptr<Run> Work::TakeReplacedExample() {
    if (!run_->has_actions() || run_->lesson().has_origin() || !HasLaterCluster(run_->script())) {
        example_.reset();
    } else if (example_ && example_->history().restart_count() != run_->history().restart_count()) {
        NoteThatFileMayHaveMore();
        std::unique_ptr<Run> replaced = std::exchange(example_, run_->Copy());
        if (std::exchange(example_has_actions_, false)) return replaced;
    } else if (!example_ || example_->content() != run_->content()) {
        example_ = run_->Copy();
        example_has_actions_ = true;
    }
    return nullptr;
}

void Work::OnReturnFrom(const Run& above) {
    run_->document().OnReturnFrom(above.document());
    if (example_) example_ = run_->Copy();  // The restart count has changed, but not the cluster.
}

// ---- The user's file ----

void Work::MarkSaved(UserFile file) {
    file_ = std::move(file);
    saved_content_ = run_->content();
    deferred_reload_.reset();
    is_reloaded_ = false;
    stored_revision_.reset();
}

void Work::NoteSaveOf(const WorkRecord& stored) {
    if (stored.has_written_file) written_hash_ = stored.file.text_hash;
}

bool Work::has_unsaved_changes() const {
    return saved_content_ != run_->content() || run_->content().has_lesson_work();
}

Result<Done> Work::SaveAs(const std::string& path, const std::string& text) {
    Result<Done> written = WriteFileAtomically(path, text);
    if (!written.ok()) return written;
    written_hash_ = raft::Fnv1a(text);
    MarkSaved({path, written_hash_});
    return written;
}

// ---- Autosave ----

bool Work::is_storable() const {
    const Document& document = run_->document();
    if (document.starts_from_cluster_copy()) return false;
    // A lesson gets its answers back only when it has reached its page again.
    if (run_->content().answer_count < loaded_answer_count_) return false;
    if (is_kept_ || effort() != Effort::kNone) return true;
    // Any web site can open links, and must not displace the last session in that way.
    return run_->has_advanced() && !run_->lesson().has_origin() && !run_->is_unchanged_since_link();
}

bool Work::needs_autosave() const {
    return stored_revision_ != run_->revision() && is_storable();
}

bool Work::has_changed_since_version() const {
    return version_ == 0 || version_content_ != run_->content() || version_file_ != file_;
}

bool Work::IsSupersededBy(const WorkRecord& stored) const {
    return stored.version != version_ && version_ == base_version_ && !has_changed_since_version();
}

bool Work::depends_on_autosave() const {
    if (!is_open_ || !is_storable()) return false;
    if (deferred_reload_) return true;
    if (RecordKindOf(*run_) == WorkRecord::Kind::kLesson) return false;
    std::error_code error;
    return std::filesystem::exists(file_.path, error) ? has_unsaved_changes()
                                                      : effort() != Effort::kNone;
}

bool Work::HasLostAutosave(const std::optional<WorkRecord>& stored) const {
    return stored ? IsSupersededBy(*stored) : base_version_ != 0;
}

void Work::ForgetAutosave() {
    base_version_ = 0;
    is_reloaded_ = false;
}

WorkWrite Work::BeginAutosave() {
    const bool matches_file = !file_.path.empty() && !has_unsaved_changes();
    // Two windows that have read the same text from the file agree on its version.
    if (has_changed_since_version())
        version_ = matches_file ? file_.text_hash ^ raft::Fnv1a(file_.path) : RandomId();
    version_content_ = run_->content();
    version_file_ = file_;
    stored_revision_ = run_->revision();
    is_kept_ = true;
    const bool is_read_from_file = matches_file && is_reloaded_;
    return {.record = Record(),
            .session_text = AutosaveText(*run_),
            .has_own_changes = version_ != base_version_ && !is_read_from_file};
}

void Work::EndAutosave(const Result<WorkId>& result) {
    if (!result.ok()) return stored_revision_.reset();
    id_ = result.value();
    base_version_ = version_;
}

}  // namespace app::session
