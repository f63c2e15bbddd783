// Autosave and archiving of session files, export paths, and the initial session.

#include "app/session/workspace/session_file.h"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <iterator>
#include <system_error>
#include <utility>

#include "app/os/system.h"
#include "app/session/scripts/parse_values.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/events/situation_sentence.h"
#include "raft/sim/events/summary.h"
#include "raft/sim/history/history_script.h"

namespace app::session {

namespace {

namespace files = std::filesystem;

// Larger files take too long to read while the user waits for something else. No lesson is so
// large.
constexpr std::uintmax_t kQuickReadBytesMax = std::uintmax_t{4} << 20U;

std::string NumberedSession(const std::string& path, const char* name, int number) {
    return (files::path(path).parent_path() / (name + std::to_string(number) + ".raft")).string();
}

// Returns the metadata of the saved session at `path`; nullopt if it is unreadable or none.
std::optional<SavedSession> SavedSessionIn(const std::string& path) {
    const auto text = ReadScriptFile(path);
    return text.ok() ? ParsePartialSession(text.value()) : std::nullopt;
}

// Returns the hash of the text in the file at `path`; 0 if it is unreadable.
std::uint64_t TextHashOf(const std::string& path) {
    const auto text = ReadScriptFile(path);
    return text.ok() ? raft::Fnv1a(text.value()) : 0;
}

bool IsPartlyReplayed(const Run& run) {
    return run.script().saved_session && !run.document().was_resumed();
}

// A series of numbered files beside last.raft.
struct Archive {
    const char* prefix = "";
    std::size_t size_max = 0;

    // Returns its paths, from the newest to the oldest.
    [[nodiscard]] std::vector<std::string> FilesBeside(const std::string& path) const {
        std::vector<std::string> paths = ScriptsIn(files::path(path).parent_path().string());
        std::erase_if(paths, [this](const std::string& candidate) {
            const std::string name = files::path(candidate).stem().string();
            return !name.starts_with(prefix) ||
                   !ParseExactNumber<std::size_t>(name.substr(std::string_view(prefix).size()));
        });
        std::ranges::stable_sort(paths, {}, &std::string::size);
        return paths;
    }
};
constexpr Archive kPreviousRuns{"previous-", kPreviousRunsMax};
constexpr Archive kHomeworkFiles{"homework-", kHomeworkFilesMax};
constexpr Archive kOtherWindows{"last-"};  // See `LockedFile`. These are never trimmed.

// A side run only repeats the answers of its lesson.
bool HoldsAnswers(const std::optional<SavedSession>& saved) {
    return saved && !saved->homework.answers.empty() && !saved->homework.in_side_run;
}

Work WorkIn(const std::optional<SavedSession>& saved) {
    if (!saved) return Work::kNone;
    if (saved->scenario_source.starts_with(kPracticePrefix)) return Work::kFewClicks;
    if (HoldsAnswers(saved)) return Work::kLesson;
    // Actions on a page are a side run or an unfinished task.
    if (saved->user_acted) return saved->homework.page > 0 ? Work::kFewClicks : Work::kOwnRun;
    // Steps that were added in the window are stored as a link.
    if (saved->scenario_source.starts_with(kStoryPrefix)) return Work::kOwnRun;
    return saved->user_file.path.empty() ? Work::kNone : Work::kFewClicks;
}

// Makes `path` the first file of its archive, and shifts the others up to the first free number.
// Uses a hard link, so that `path` exists at all times.
std::error_code AddToArchive(const std::string& path) {
    std::error_code error;
    if (!files::exists(path, error)) return error;
    const char* const prefix =
        (HoldsAnswers(SavedSessionIn(path)) ? kHomeworkFiles : kPreviousRuns).prefix;
    const std::string newest = NumberedSession(path, prefix, 1);
    // Already archived by an earlier save that then failed.
    if (files::equivalent(path, newest, error)) return {};
    int number = 1;
    while (files::exists(NumberedSession(path, prefix, number), error)) number += 1;
    for (; number > 1 && !error; --number) {
        files::rename(NumberedSession(path, prefix, number - 1),
                      NumberedSession(path, prefix, number), error);
    }
    if (error) return error;
    files::create_hard_link(path, newest, error);
    // Some file systems have no hard links.
    if (error) files::rename(path, newest, error);
    return error;
}

// Removes the archived file whose text has `superseded_hash`, if there is one. Then, while an
// archive is too large, removes the oldest of its files that took the least work. That is never the
// one with `origin_hash`.
void TrimArchives(const std::string& path, std::uint64_t superseded_hash,
                  std::uint64_t origin_hash) {
    std::error_code error;
    for (const Archive& archive : {kPreviousRuns, kHomeworkFiles}) {
        std::vector<std::string> paths = archive.FilesBeside(path);
        const auto remove = [&](std::vector<std::string>::iterator file) {
            files::remove(*file, error);
            paths.erase(file);
        };
        if (superseded_hash != 0) {
            const auto superseded = std::ranges::find(paths, superseded_hash, TextHashOf);
            if (superseded != paths.end()) remove(superseded);
        }
        if (paths.size() > archive.size_max)
            std::erase_if(paths,
                          [&](const std::string& file) { return TextHashOf(file) == origin_hash; });
        std::ranges::reverse(paths);
        while (paths.size() > archive.size_max) {
            std::vector<Work> work(paths.size());
            std::ranges::transform(paths, work.begin(), WorkIn, SavedSessionIn);
            remove(paths.begin() + (std::ranges::min_element(work) - work.begin()));
        }
    }
}

}  // namespace

std::string SessionFilePath() {
    return UserFilePath(UserFolder::kState, "last.raft");
}

SessionFile::SessionFile(std::string path) : path_(std::move(path)) {}

bool SessionFile::has_unsaved_changes(const Workspace& workspace) const {
    if (path_.empty()) return false;
    if (!background_save_.last_save_succeeded()) return true;
    const Run& run = workspace.saved_run();
    if (run.document().starts_from_cluster_copy()) return false;
    if (!run.document().modified() && (run.lesson().has_left_page() || IsPartlyReplayed(run)))
        return false;
    if (run.is_unchanged_since_link() && saved_revision_.run_id != run.document().id())
        return false;
    return (run.worth_saving() || saved_revision_.run_id == run.document().id()) &&
           run.revision() != saved_revision_;
}

void SessionFile::SaveIfDue(const Workspace& workspace, raft::sim::Micros elapsed) {
    if (background_save_.Due(elapsed) && has_unsaved_changes(workspace)) Begin(workspace);
}

void SessionFile::Save(const Workspace& workspace) {
    background_save_.Finish();
    if (has_unsaved_changes(workspace)) Begin(workspace);
}

void SessionFile::Flush(Workspace& workspace) {
    workspace.KeepWhatIfRun();
    Save(workspace);
    // The first call may only have retried the previous session's save.
    if (saved_revision_.run_id != workspace.saved_run().document().id()) Save(workspace);
    background_save_.Finish();
}

raft::LocalizedText SessionFile::last_error() const {
    if (!path_.empty()) return background_save_.last_error();
    return _("cannot save: neither HOME nor XDG_STATE_HOME is set to a folder");
}

std::uint64_t SessionFile::OwnHashOf(std::size_t run_id, const Predecessor& predecessor) const {
    for (const std::size_t id : {run_id, predecessor.document_id}) {
        if (const auto found = text_hashes_.find(id); found != text_hashes_.end())
            return found->second;
    }
    return predecessor.text_hash;
}

void SessionFile::Begin(const Workspace& workspace) {
    const Run& run = workspace.saved_run();
    const std::size_t run_id = run.document().id();
    // First retry the failed save of the previous run.
    if (!background_save_.last_save_succeeded() && saved_revision_.run_id != run_id)
        return background_save_.Retry();
    saved_revision_ = run.revision();
    resumed_session_id_ = 0;
    // A side run of a slide is resumed as that slide.
    const bool is_on_slide = run.lesson().has_left_page() && !RecordsAnswers(run.script().kind);
    const Run* resumed = is_on_slide ? workspace.OpenRunBelow(run) : &run;
    const UserFile* const user_file = resumed->script().user_file.get();
    // Scenes and untouched runs have no autosave.
    std::uint64_t origin_hash = 0;
    while (origin_hash == 0 && resumed->document().resumes_with_origin() &&
           (resumed = workspace.OpenRunBelow(*resumed)) != nullptr)
        origin_hash = OwnHashOf(resumed->document().id(), resumed->script().predecessor);
    std::string text = SessionText(run);
    AddAutosaveFields(text, origin_hash, user_file);
    const std::uint64_t own_hash =
        OwnHashOf(run_id, IsPartlyReplayed(run) ? Predecessor() : run.script().predecessor);
    background_save_.Begin(
        [=, this, text = std::move(text)] { return Write(run_id, own_hash, origin_hash, text); });
}

Result<Done> SessionFile::Write(std::size_t run_id, std::uint64_t own_hash,
                                std::uint64_t origin_hash, const std::string& text) {
    constexpr std::size_t kHashesMax = 10'000;
    std::error_code error;
    const files::path folder = files::path(path_).parent_path();
    files::create_directories(folder, error);
    const bool owns_file = own_hash != 0 && TextHashOf(path_) == own_hash;
    // All windows share the archives, so lock the directory.
    const UniqueFd lock = owns_file ? UniqueFd(-1) : LockFolder(folder.string());
    if (const std::error_code archive_error = owns_file ? std::error_code() : AddToArchive(path_)) {
        return Error{raft::FormatText(_("cannot rename {path}: {why}"),
                                      {{"path", path_}, {"why", archive_error.message()}})};
    }
    auto written = WriteFileAtomically(path_, text);
    if (!written.ok()) return written;
    // Only now, so that the run is in some file at all times.
    if (!owns_file) TrimArchives(path_, own_hash, origin_hash);
    std::erase_if(text_hashes_, [&](const auto& entry) { return entry.second == own_hash; });
    text_hashes_[run_id] = raft::Fnv1a(text);
    if (text_hashes_.size() > kHashesMax) text_hashes_.erase(text_hashes_.begin());
    return written;
}

std::string SessionFile::MoveAside() {
    background_save_.Finish();
    resumed_session_id_ = 0;
    std::error_code error;
    int number = 1;
    while (files::exists(NumberedSession(path_, "damaged-", number), error)) number += 1;
    const std::string new_path = NumberedSession(path_, "damaged-", number);
    files::rename(path_, new_path, error);
    return error ? std::string() : new_path;
}

// ---- Opening ----

namespace {

// Whether `path` is in the autosave directory.
bool IsAutosaveFile(const std::string& path) {
    std::error_code error;
    const files::path folder = files::absolute(path, error).parent_path();
    return files::equivalent(folder, files::path(SessionFilePath()).parent_path(), error);
}

// A saved session from elsewhere is untrusted: it could name any file as its scenario.
void ForgetForeignPath(LoadedScript& script) {
    std::string& scenario = script.saved_session->scenario_source;
    if (FindScenario(scenario) || IsAutosaveFile(script.path_or_id)) return;
    scenario.clear();
    if (script.kind == RunKind::kScenario) script.kind = RunKind::kSandbox;
}

// Turns a saved session of a lesson back into that lesson, with the student's progress. If the
// student had switched to the sandbox, leaves it as it is. A built-in lesson whose text has changed
// since starts from its first page.
void LeadBackToLesson(LoadedScript& script) {
    Homework& homework = script.saved_session->homework;
    const std::string& scenario = script.saved_session->scenario_source;
    if (homework.lesson_text.empty() && homework.page > 0) {
        // A saved session from elsewhere must not lead to a file.
        if (!IsAutosaveFile(script.path_or_id) && !scenario.starts_with(kStoryPrefix) &&
            !LoadBuiltin(scenario).ok())
            return;
        OpenedScript opened = OpenChosenScript(scenario);
        auto* const original = std::get_if<LoadedScript>(&opened);
        if (original == nullptr || original->saved_session) return;
        // Steps that were added in the window are stored as a link.
        original->is_edited_in_app = scenario.starts_with(kStoryPrefix);
        original->homework.page = homework.page;
        script = std::move(*original);
        return;
    }
    if (homework.lesson_text.empty() || homework.in_side_run) return;
    auto builtin = LoadBuiltin(scenario);
    if (builtin.ok() && builtin.value().homework.lesson_text != homework.lesson_text) {
        script = std::move(builtin.value());  // The page and the answers fit only the saved text.
        return;
    }
    auto lesson = LoadScriptText(
        builtin.ok() ? scenario : files::path(scenario).filename().string(), homework.lesson_text);
    if (!lesson.ok()) return;
    lesson.value().homework = std::move(homework);
    script = std::move(lesson.value());
}

}  // namespace

void RestoreAutosavedHomework(LoadedScript& script) {
    if (script.homework.lesson_text.empty()) return;
    // From the newest to the oldest. The times of the files do not last in the web app.
    const std::string last_path = SessionFilePath();
    std::vector<std::string> paths{last_path};
    for (const Archive& archive : {kOtherWindows, kHomeworkFiles, kPreviousRuns})
        std::ranges::copy(archive.FilesBeside(last_path), std::back_inserter(paths));
    for (const std::string& path : paths) {
        std::error_code error;
        if (files::file_size(path, error) > kQuickReadBytesMax || error) continue;
        const auto text = ReadScriptFile(path);
        auto saved = text.ok() ? ParsePartialSession(text.value()) : std::nullopt;
        const Homework& best = script.homework;
        if (!saved || saved->homework.lesson_text != best.lesson_text ||
            saved->homework.in_side_run)
            continue;
        if (best.session_id != 0 && (saved->homework.session_id != best.session_id ||
                                     saved->homework.answers.size() <= best.answers.size()))
            continue;
        script.homework = std::move(saved->homework);
        script.predecessor = {.text_hash = raft::Fnv1a(text.value())};
    }
}

void RestoreProgress(LoadedScript& script) {
    if (script.saved_session) {
        const Predecessor predecessor = script.predecessor;
        const bool is_autosave = IsAutosaveFile(script.path_or_id);
        const std::uint64_t attempt_id = script.saved_session->homework.session_id;
        const bool is_side_run = attempt_id == 0 && script.saved_session->user_acted;
        const UserFile file = is_autosave ? script.saved_session->user_file : UserFile();
        LeadBackToLesson(script);
        // A script that has just been read from its file knows that file best.
        if (!script.user_file && (!file.path.empty() || script.is_edited_in_app))
            script.user_file = std::make_shared<UserFile>(file);
        // A slide does not continue its side run, nor a lesson an earlier version of its text.
        if (script.saved_session || (!is_side_run && script.homework.session_id == attempt_id))
            script.predecessor = predecessor;
        if (script.saved_session) return ForgetForeignPath(script);
        if (is_autosave && script.homework.session_id != 0) RestoreAutosavedHomework(script);
    } else if (!FindScenario(script.path_or_id) && script.kind != RunKind::kExercise &&
               script.homework.session_id == 0) {
        RestoreAutosavedHomework(script);  // Reopening a teacher's lesson resumes it.
    }
}

// ---- Exporting ----

std::string ExportFolder() {
    std::error_code error;
    std::string current_folder = files::current_path(error).string();
    if (!error && IsWritable(current_folder)) return current_folder;
    const std::string home = HomeFolder();
    return home.empty() ? current_folder : home;
}

std::string FullPath(const std::string& typed_path, const std::string& extension) {
    files::path path = typed_path;
    if (typed_path.starts_with("~/")) path = files::path(HomeFolder()) / typed_path.substr(2);
    if (!path.has_root_path()) path = files::path(ExportFolder()) / path;
    std::string full = (ResolvePath(path.parent_path().string()) / path.filename()).string();
    return full.ends_with(extension) ? full : full + extension;
}

namespace {

// Makes a portable file name: "A leader: crash!" becomes "a-leader-crash".
std::string FileNameOf(const std::string& title) {
    constexpr std::size_t kLengthMax = 40;
    std::string name;
    for (const char c : title) {
        const bool is_lower_or_digit = (c >= 'a' && c <= 'z') || raft::IsDigit(c);
        const bool is_upper = c >= 'A' && c <= 'Z';
        if (is_lower_or_digit) name += c;
        if (is_upper) name += static_cast<char>(c - 'A' + 'a');
        if (!is_lower_or_digit && !is_upper && !name.empty() && name.back() != '-') name += '-';
    }
    // A long title is cut between two words, if it has any.
    if (name.size() > kLengthMax) name.resize(std::min(name.rfind('-', kLengthMax), kLengthMax));
    while (!name.empty() && name.back() == '-') name.pop_back();
    return name.empty() ? "session" : name;
}

}  // namespace

std::string SessionText(const Run& run, const std::string& student_name,
                        const std::string& submitted_at) {
    const raft::sim::History& history = run.history();
    Homework homework = run.lesson().homework();
    homework.student_name = student_name;
    homework.submitted_at = submitted_at;
    std::vector<PendingLines> pending;
    for (raft::sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const auto& branch = history.branches()[id];
        if (!branch.is_pruned)
            pending.push_back({branch.name, run.document().runner().RemainingLines(history, id)});
    }
    return WriteSession(run.script(), run.document().modified(), raft::sim::ScriptForTree(history),
                        pending, homework, run.document().script_error());
}

namespace {

// Replaces characters that some file systems forbid, and limits the length.
std::string AllowedInFileName(const std::string& name) {
    constexpr std::size_t kBytesMax = 80;
    std::string sanitized;
    for (const char c : name) {
        const bool is_forbidden = static_cast<unsigned char>(c) < ' ' || c == '\x7F' ||
                                  std::string_view("/\\:*?\"<>|").find(c) != std::string_view::npos;
        if (raft::IsUtf8LeadByte(c) && sanitized.size() >= kBytesMax) break;
        sanitized += is_forbidden ? '-' : c;
    }
    return std::string(raft::Trim(sanitized, " ."));
}

// The start of a submission's file name: "lesson-10", or the stem of the teacher's file.
std::string NameOfLesson(const LoadedScript& script) {
    if (FindScenario(script.path_or_id)) return "lesson-" + script.lesson_number;
    if (script.kind == RunKind::kExercise) return "practice";
    const std::string stem = AllowedInFileName(files::path(script.path_or_id).stem().string());
    return stem.empty() ? "lesson" : stem;
}

bool HoldsHomework(const std::string& path, std::uint64_t homework_id) {
    if (homework_id == 0) return false;
    const auto saved = SavedSessionIn(path);
    return saved && saved->homework.session_id == homework_id;
}

}  // namespace

Result<Done> CheckSafeToOverwrite(const std::string& path,
                                  const std::vector<std::string>& input_paths,
                                  const std::string& example_name, std::string_view bytes) {
    constexpr std::size_t kSignatureBytes = 8;  // Leading bytes compared to tell file types apart.
    std::error_code error;
    const std::string old_head = IsStandardOutput(path) ? "" : ReadFileHead(path);
    if (old_head.empty()) return Done{};
    const auto refuse = [&](const raft::MsgId& message) {
        return Error{raft::FormatText(message, {{"path", path}, {"example", example_name}})};
    };
    for (const std::string& input_path : input_paths) {
        if (!files::equivalent(input_path, path, error)) continue;
        return refuse(
            _("{path} is an input file and was not overwritten; choose another name, such as "
              "{example}"));
    }
    const bool is_saved_session = raft::HasSubstring(old_head, raft::course::kSessionFileHeader);
    const auto saved = is_saved_session ? SavedSessionIn(path) : std::nullopt;
    const bool may_hold_homework = !saved || saved->homework.session_id != 0;
    if (is_saved_session &&
        (may_hold_homework || !bytes.starts_with(raft::course::kSessionFileHeader))) {
        return refuse(
            _("{path} contains a saved session or homework and was not overwritten; choose another "
              "name, such as {example}"));
    }
    const bool same_extension =
        raft::EqualsIgnoreCase(files::canonical(path, error).extension().string(),
                               files::path(example_name).extension().string());
    if (same_extension || old_head.substr(0, kSignatureBytes) == bytes.substr(0, kSignatureBytes))
        return Done{};
    return refuse(
        _("{path} is a different type of file and was not overwritten; choose another name, such "
          "as {example}"));
}

Result<std::string> WriteSubmission(const Run& run, const std::string& name) {
    const std::uint64_t homework_id = run.lesson().homework().session_id;
    if (homework_id == 0) return Error{_("only a lesson can be handed in")};
    const std::string stem = NameOfLesson(run.script()) + "-" + AllowedInFileName(name);
    std::string path = FullPath(stem, ".raft");
    std::error_code error;
    // Overwrite an earlier submission of the same homework, but never another file.
    for (int copy_number = 2; files::exists(path, error) && !HoldsHomework(path, homework_id);
         ++copy_number) {
        path = FullPath(stem + "-" + std::to_string(copy_number), ".raft");
    }
    const auto written =
        WriteFileAtomically(path, SessionText(run, name, FormatUtc(std::time(nullptr))));
    return written.ok() ? Result<std::string>(path) : Error{written.error()};
}

raft::sim::HistoryCursor EndOfRun(const raft::sim::History& history) {
    if (history.IsFutureUndone()) return history.cursor();
    return {history.branch(), history.branches()[history.branch()].end_position};
}

std::vector<SummaryStop> SummaryStopsOf(raft::sim::History& history) {
    const raft::sim::HistoryCursor end = EndOfRun(history);
    const raft::sim::Cluster last_state = history.At(end);
    std::vector<SummaryStop> stops;
    for (const raft::sim::SummaryStep& step : Summarize(history, 0, last_state.last_event())) {
        const raft::sim::Position position =
            std::max(history.CursorOf(end.branch, step.last_event).value_or(end).position,
                     history.StartOf(end.branch));
        if (stops.empty() || stops.back().position != position) stops.push_back({position});
        stops.back().text = raft::sim::JoinSentences(stops.back().text, step.text);
    }
    if (stops.empty() || stops.back().position != end.position)
        stops.push_back({end.position, DescribeSituation(last_state)});
    return stops;
}

// Returns the position after the commands of time 0, but at most `limit`.
static raft::sim::Position EndOfSetup(const raft::sim::History& history,
                                      const raft::sim::Position& limit) {
    raft::sim::Position end{};
    for (const auto& action : history.branches().front().actions) {
        if (action.position_after.at > 0 || action.position_after.step_count > 0 ||
            action.position_after > limit)
            break;
        end = action.position_after;
    }
    return end;
}

std::string ReplayScriptText(const raft::sim::History& history,
                             const raft::sim::HistoryCursor& cursor, const std::string& title,
                             const raft::sim::ScriptRunner& runner) {
    const raft::sim::Position beginning = EndOfSetup(history, cursor.position);
    std::vector<raft::sim::Position> pauses = runner.PausePositions(history, cursor);
    std::erase(pauses, beginning);
    pauses.push_back(beginning);
    std::string text = "# title: " + title + "\n";
    for (const std::string& line : raft::sim::ScriptTo(history, cursor, pauses))
        text += line + "\n";
    return text;
}

std::string SavedScriptText(const Document& run, bool keeps_rest) {
    const raft::sim::History& history = run.history();
    std::vector<raft::sim::HistoryCursor> pauses;
    for (const raft::sim::Position& position :
         run.runner().PausePositions(history, EndOfRun(history)))
        pauses.push_back({history.branch(), position});
    std::vector<std::string> rest;
    if (keeps_rest) rest = run.runner().RemainingLines(history, history.branch());
    const raft::sim::HistoryCursor last =
        rest.empty() ? EndOfRun(history) : run.runner().ScriptCursor(history);
    std::string text = "# title: " + run.script().title.english() + "\n";
    text.append(raft::course::kOpensCompleteLine).append("\n");
    for (const std::string& line :
         WithExplicitSetup(history, ScriptToPlayTree(history, last.position, pauses)))
        text += line + "\n";
    for (const std::string& line : rest) text += line + "\n";
    return text;
}

std::string UnusedPath(const std::string& title, const std::string& folder,
                       const std::string& extension) {
    const files::path stem = files::path(folder) / ("raftarium-" + FileNameOf(title) + "-");
    std::error_code error;
    for (int number = 1;; ++number) {
        const std::string path = stem.string() + std::to_string(number);
        const auto exists = [&](const std::string& ending) {
            return files::exists(path + ending, error);
        };
        // The export dialog uses the name proposed for ".svg" for any format.
        constexpr const char* kExportExtensions[] = {".pdf", ".png", ".gif", ".mp4", ".pptx", ""};
        const bool taken = exists(extension) || exists(".raft") ||
                           (extension == ".svg" && std::ranges::any_of(kExportExtensions, exists));
        if (!taken) return path + extension;
    }
}

// ---- The initial session ----

namespace {

Result<Workspace> StartDefault(const std::optional<std::uint64_t>& seed) {
    auto loaded = LoadScript(kDefaultScenario);
    if (!loaded.ok()) return Error{loaded.error()};
    if (seed) OverrideSeed(loaded.value().script, *seed);
    return Workspace(std::move(loaded.value()));
}

Result<Workspace> StartLinked(const Link& link) {
    auto script = ScriptOf(link);
    if (!script.ok()) return Error{script.error()};
    auto workspace = StartDefault(std::nullopt);
    if (!workspace.ok()) return workspace;
    const auto opened = FollowLink(workspace.value(), link, std::move(script.value()));
    if (!opened.ok()) return Error{opened.error()};
    return workspace;
}

Result<Workspace> StartNamed(const StartOptions& options) {
    if (options.link) return StartLinked(*options.link);
    OpenedScript opened = OpenScript(options.file);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    auto* script = std::get_if<LoadedScript>(&opened);
    if (script != nullptr && options.seed) OverrideSeed(script->script, *options.seed);
    auto workspace = StartDefault(std::nullopt);
    if (workspace.ok()) workspace.value().Open(std::move(opened));
    return workspace;
}

// Moves the damaged autosave aside, so that the next save does not overwrite it.
void SetAside(Workspace& workspace, SessionFile& file) {
    const std::string new_path = file.MoveAside();
    if (new_path.empty()) return;
    workspace.AppendToError(raft::FormatText(_("; the file was moved to {aside}"),
                                             {{"aside", raft::LocalizedText(new_path)}}));
}

// Opens the autosaved runs below the one in `path`. Returns where that one goes.
Placement ResumeOrigins(Workspace& workspace, const std::string& path) {
    const auto saved = SavedSessionIn(path);
    if (!saved || saved->origin_hash == 0) return Placement::kAlone;
    for (const Archive& archive : {kPreviousRuns, kHomeworkFiles}) {
        for (const std::string& origin_path : archive.FilesBeside(path)) {
            std::error_code error;
            if (files::file_size(origin_path, error) > kQuickReadBytesMax ||
                TextHashOf(origin_path) != saved->origin_hash)
                continue;
            const Placement placement = ResumeOrigins(workspace, origin_path);
            workspace.Open(OpenScript(origin_path), placement);
            workspace.FinishWork();
            return Placement::kOnTop;
        }
    }
    return Placement::kAlone;
}

// Opens the autosaved session, if there is one.
void ResumeLastSession(Workspace& workspace, SessionFile& file) {
    std::error_code error;
    const std::string& path = file.path();
    if (path.empty() || !std::filesystem::exists(path, error)) return;
    const Placement placement = ResumeOrigins(workspace, path);
    const std::size_t previous_id = workspace.script_id();
    workspace.Open(OpenScript(path), placement);
    if (workspace.script_id() != previous_id) return file.SetResumedSession(workspace.script_id());
    // A long session is still being replayed and will be opened later.
    if (const JobQueue* const loading = workspace.pending_jobs())
        return file.SetResumedSession(loading->document().id());
    SetAside(workspace, file);
}

// Lets undo reach the user's autosaved runs, except last.raft if it has been `resumed`. Lessons are
// resumed from the start page instead.
void AddAutosavedRuns(Workspace& workspace, const std::string& last_session_path, bool resumed) {
    if (last_session_path.empty()) return;
    std::vector<std::string> paths = kPreviousRuns.FilesBeside(last_session_path);
    if (!resumed) paths.insert(paths.begin(), last_session_path);
    for (const std::string& path : paths) {
        std::error_code error;
        if (files::file_size(path, error) > kQuickReadBytesMax || error) continue;
        // The comments tell which files are worth parsing.
        const auto saved = SavedSessionIn(path);
        const Work work = WorkIn(saved);
        if (work == Work::kNone ||
            (!saved->homework.lesson_text.empty() && !saved->homework.in_side_run))
            continue;
        auto script = LoadScript(path);
        if (!script.ok() || !script.value().saved_session) continue;
        const auto is_from_file = [hash =
                                       script.value().predecessor.text_hash](const Document& open) {
            return open.script().predecessor.text_hash == hash;
        };
        if (workspace.FindRun(is_from_file) != 0) continue;
        // Undo must reach the actions of a side run, and not only its slide.
        if (!saved->user_acted) RestoreProgress(script.value());
        workspace.AddOldestRun(std::move(script.value()), work);
    }
}

}  // namespace

bool MoveDamagedSessionAside(Workspace& workspace, SessionFile& file) {
    const std::size_t session_id = workspace.load_failure() ? workspace.load_failure()->run_id : 0;
    if (session_id == 0 || file.resumed_session_id() != session_id) return false;
    SetAside(workspace, file);
    return true;
}

Result<Workspace> StartWorkspace(const StartOptions& options, SessionFile& file) {
    std::error_code error;
    const bool has_file = !options.file.empty();
    const bool wants_last_session =
        has_file ? std::filesystem::equivalent(options.file, file.path(), error)
                 : !options.new_session;
    const bool resumes = wants_last_session && !options.seed;
    auto workspace = has_file && !resumes ? StartNamed(options) : StartDefault(options.seed);
    if (!workspace.ok()) return workspace;
    Workspace& started = workspace.value();
    if (resumes) ResumeLastSession(started, file);
    // Only now, because a save would rename the files that are being resumed.
    started.SetSaveCallback([&file](const Workspace& changed) { file.Save(changed); });
    // A long script may still be loading.
    const JobQueue* const loading = started.pending_jobs();
    const Predecessor& predecessor =
        (loading != nullptr ? loading->document() : started.run().document()).script().predecessor;
    AddAutosavedRuns(started, file.path(), resumes && predecessor.text_hash != 0);
    if (options.speed) started.run().document().SetSpeed(raft::sim::SpeedFrom(*options.speed));
    Run& run = started.run();
    if (options.start_time > run.history().now() &&
        (loading == nullptr || loading == &run.jobs())) {
        run.jobs().SkipTo(options.start_time);
        run.jobs().RunInitialSlices();
    }
    if (!options.link && !run.script().saved_session && !started.load_failure() &&
        !run.script().opens_complete)
        run.document().Play();
    return workspace;
}

}  // namespace app::session
