// Autosave and rotation of session files, and the parts of `Session` that open, save and export.

#include "app/session/session_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>
#include <array>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <system_error>
#include <utility>

#include "app/os/files.h"
#include "app/session/session.h"
#include "raft/base/text.h"
#include "raft/sim/events/translator.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/token_reader.h"

namespace app {

namespace {

namespace files = std::filesystem;

constexpr int kPreviousMax = 5;

// Returns the environment variable, or "" if it is unset.
std::string Environment(const char* name) {
    const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): nothing changes it.
    return value == nullptr ? "" : value;
}

std::string NumberedSession(const std::string& path, const char* name, int number) {
    return (files::path(path).parent_path() / (name + std::to_string(number) + ".raft")).string();
}

// Returns the metadata of the saved session at `path`; nullopt if it is unreadable or none.
std::optional<SavedSession> SavedSessionIn(const std::string& path) {
    const auto text = ReadScriptFile(path);
    return text.ok() ? ParsePartialSession(text.value()) : std::nullopt;
}

// A session without user actions or answers can be recreated from its scenario.
bool SomebodyActed(const std::string& path) {
    const auto saved = SavedSessionIn(path);
    return saved && (saved->acted || !saved->homework.answered.empty());
}

// Returns the N of the previous-N.raft to give up: a free one, else the oldest without user
// actions, else the oldest.
int SlotToReuse(const std::string& path) {
    int position = 0;
    for (int number = 1; number <= kPreviousMax; ++number) {
        const std::string previous = NumberedSession(path, "previous-", number);
        std::error_code problem;
        if (!files::exists(previous, problem)) return number;
        if (!SomebodyActed(previous)) position = number;
    }
    return position > 0 ? position : kPreviousMax;
}

// Makes `path` previous-1.raft and shifts the older files. Uses a hard link, so that `path` exists
// at all times.
std::error_code RotateSessions(const std::string& path) {
    std::error_code problem;
    if (!files::exists(path, problem)) return problem;
    // All windows share these files, so lock the directory.
    const UniqueFd folder(
        open(files::path(path).parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (folder.ok()) (void)flock(folder.number(), LOCK_EX);
    const std::string newest = NumberedSession(path, "previous-", 1);
    // Already rotated by an earlier save that then failed.
    if (files::equivalent(path, newest, problem)) return {};
    const int position = SlotToReuse(path);
    problem.clear();
    files::remove(NumberedSession(path, "previous-", position), problem);
    for (int number = position; number > 1 && !problem; --number) {
        files::rename(NumberedSession(path, "previous-", number - 1),
                      NumberedSession(path, "previous-", number), problem);
    }
    if (problem) return problem;
    files::create_hard_link(path, newest, problem);
    // Some file systems have no hard links.
    if (problem) files::rename(path, newest, problem);
    return problem;
}

}  // namespace

std::string UserPath(const char* variable, const std::string& in_home, const std::string& name) {
    const std::string folder = Environment(variable);
    if (!folder.empty()) return folder + "/raftarium/" + name;
    const std::string home = Environment("HOME");
    return home.empty() ? "" : home + in_home + "/raftarium/" + name;
}

std::string SessionFilePath() {
    return UserPath("XDG_STATE_HOME", "/.local/state", "last.raft");
}

SessionFile::SessionFile(std::string path) : path_(std::move(path)) {}

SessionFile::State SessionFile::StateOf(const Session& session) {
    const raft::sim::History& history = session.history();
    return {.session_id = session.id(),
            .branch = history.branch(),
            .position = history.position(),
            .end = history.branches()[history.branch()].end,
            .changes = history.changes(),
            .text = session.narration().page,
            .answered = session.answered().size()};
}

bool SessionFile::Holds(std::size_t session_id) {
    saving_.Finish();
    return holds_ == session_id;
}

bool SessionFile::has_unsaved_changes(const Session& session) const {
    if (path_.empty()) return false;
    return !saving_.done() || (session.worth_saving() && StateOf(session) != saved_);
}

void SessionFile::Follow(const Session& session, raft::sim::Micros real) {
    if (saving_.Due(real) && has_unsaved_changes(session)) Begin(session);
}

void SessionFile::Save(const Session& session) {
    saving_.Finish();
    if (has_unsaved_changes(session)) Begin(session);
}

void SessionFile::Flush(const Session& session) {
    Save(session);
    // The first call may only have retried the previous session's save.
    if (saved_.session_id != session.id()) Save(session);
    saving_.Finish();
}

raft::LocalizedText SessionFile::why_not() const {
    if (!path_.empty()) return saving_.why_not();
    return _("nothing can be saved: neither HOME nor XDG_STATE_HOME names a folder");
}

void SessionFile::Begin(const Session& session) {
    // First retry the failed save of the previous session.
    if (!saving_.done() && saved_.session_id != session.id()) return saving_.Repeat();
    saved_ = StateOf(session);
    saving_.Begin([this, session_id = session.id(), text = SessionText(session)] {
        return Write(session_id, text);
    });
}

Result<Done> SessionFile::Write(std::size_t session_id, const std::string& text) {
    std::error_code problem;
    files::create_directories(files::path(path_).parent_path(), problem);
    if (holds_ != session_id) {
        if (const std::error_code why = RotateSessions(path_)) {
            return Error{raft::FormatText(_("cannot move {path} out of the way: {why}"),
                                          {{"path", path_}, {"why", why.message()}})};
        }
    }
    auto done = WriteFileAtomically(path_, text);
    if (done.ok()) holds_ = session_id;
    return done;
}

std::string SessionFile::MoveAside() {
    saving_.Finish();
    holds_ = 0;
    std::error_code problem;
    int number = 1;
    while (files::exists(NumberedSession(path_, "damaged-", number), problem)) number += 1;
    const std::string aside = NumberedSession(path_, "damaged-", number);
    files::rename(path_, aside, problem);
    return problem ? std::string() : aside;
}

// ---- Opening ----

namespace {

// Whether `path` is in the autosave directory.
bool IsAutosaveFile(const std::string& path) {
    std::error_code problem;
    const files::path folder = files::absolute(path, problem).parent_path();
    return files::equivalent(folder, files::path(SessionFilePath()).parent_path(), problem);
}

// A saved session from elsewhere is untrusted: it could name any file as its scenario.
void ForgetForeignPath(LoadedScript& script) {
    std::string& scenario = script.saved->scenario;
    if (!FindScenario(scenario) && !IsAutosaveFile(script.source)) scenario.clear();
}

}  // namespace

namespace {

// Turns a saved session of a lesson back into that lesson, with the student's progress. If the
// student had switched to the sandbox, leaves it as it is.
void LeadBackToLesson(LoadedScript& script) {
    Homework& work = script.saved->homework;
    const std::string& scenario = script.saved->scenario;
    if (work.lesson.empty() && work.page > 0) {
        auto shown = LoadBuiltin(scenario);
        if (!shown.ok()) return;
        shown.value().homework.page = work.page;
        script = std::move(shown.value());
        return;
    }
    if (work.lesson.empty() || work.in_sandbox) return;
    const bool shipped = LoadBuiltin(scenario).ok();
    auto lesson =
        LoadScriptText(shipped ? scenario : files::path(scenario).filename().string(), work.lesson);
    if (!lesson.ok()) return;
    lesson.value().homework = std::move(work);
    script = std::move(lesson.value());
}

// Restores the newest autosaved progress in this lesson, if there is any.
void RememberHomework(LoadedScript& script) {
    if (script.homework.lesson.empty() || script.homework.number != 0) return;
    constexpr std::uintmax_t kBytesMax = std::uintmax_t{4} << 20U;  // Larger files are not lessons.
    std::error_code problem;
    files::file_time_type newest = files::file_time_type::min();
    for (const std::string& path : ScriptsIn(files::path(SessionFilePath()).parent_path())) {
        const files::file_time_type written = files::last_write_time(path, problem);
        const bool may_be =
            !problem && written > newest && files::file_size(path, problem) <= kBytesMax;
        auto saved = may_be ? SavedSessionIn(path) : std::nullopt;
        if (!saved || saved->homework.lesson != script.homework.lesson) continue;
        newest = written;
        script.homework = std::move(saved->homework);
    }
}

}  // namespace

void Session::ReplaceWith(Session other) {
    Leave();
    other.host_ = std::move(host_);
    other.playback_.SetSpeed(playback_.speed());
    other.speed_of_ = speed_of_;
    *this = std::move(other);
}

void Session::Leave() {
    if (host_.save) host_.save(*this);
}

std::size_t Session::NextId() {
    static std::size_t last = 0;
    return ++last;
}

void Session::Begin(LoadedScript script) {
    Leave();
    id_ = NextId();
    script_ = std::move(script);
    history_ = raft::sim::History(from_ ? *from_ : raft::sim::Cluster(), limits_);
    runner_ = raft::sim::ScriptRunner(script_.script);
    narrator_ = host_.narrates && !script_.saved
                    ? raft::sim::Narrator(script_.script, script_.homework.answered)
                    : raft::sim::Narrator();
    scene_.reset();
    undo_stack_.Clear();
    feed_.Clear();
    feed_.IgnoreJumps(history_);
    modified_ = continued_ = false;
    notice_ = {};
    problem_.reset();
    last_command_.clear();
    files_ = {};
    work_.jobs.clear();
    work_.wanted.clear();
    work_.passage = {};
    check_.reset();
    game_ = is_scene_
                ? raft::sim::Referee()
                : raft::sim::Referee(script_.saved ? script_.saved->scenario : script_.source);
    work_.next.reset();
    if (script_.saved) return;
    if (narrator_.on()) {
        playback_.Pause();
        WithNarrator([&] { narrator_.GoOn(run()); });
        if (!is_scene_) ResumeLesson();
        return;
    }
    OnStop(runner_.GoOn(history_, history_.now()));
    Sync();
}

void Session::BeginPlaying(LoadedScript script) {
    // The script may pause playback again.
    playback_.Play();
    Begin(std::move(script));
}

bool Session::RestoreSavedPosition() {
    continued_ = true;
    modified_ = script_.saved->acted;
    playback_.Pause();
    const bool whole = !problem_.has_value();
    runner_ = raft::sim::ScriptRunner();
    for (const PendingScript& rest : script_.saved->rests) {
        const auto branch = history_.Find(rest.branch);
        if (branch && whole) runner_.Resume(history_, *branch, rest.script, modified_);
    }
    feed_.Clear();
    feed_.IgnoreJumps(history_);
    feed_.Rebuild(history_, notice_);
    if (whole) {
        notice_ = {raft::FormatText(_("continued at {time}"),
                                    {{"time", raft::sim::TimeText(history_.now())}}),
                   raft::sim::Tone::kPlain};
    }
    return whole;
}

void Session::Open(OpenedScript opened, std::size_t page) {
    if (const auto* error = std::get_if<Error>(&opened)) return ReportError(error->sentence);
    if (auto* damaged = std::get_if<DamagedScript>(&opened))
        return OfferValidPrefix(std::move(*damaged));
    auto& script = std::get<LoadedScript>(opened);
    if (script.saved) {
        LeadBackToLesson(script);
        if (script.saved) ForgetForeignPath(script);
    } else if (!FindScenario(script.source) && !script.source.starts_with(kPracticePrefix)) {
        RememberHomework(script);  // Reopening a teacher's lesson resumes it.
    }
    // A line may still fail when it is executed.
    LoadInBackground(std::move(script), page);
}

void Session::OpenChosen(const std::string& chosen, std::size_t page) {
    const std::string source = ResolveGameId(chosen);
    const auto lesson = FindScenario(source);
    OpenedScript opened = lesson ? OpenScriptText(source, *lesson) : OpenScript(source);
    auto* const script = std::get_if<LoadedScript>(&opened);
    if (page > 1 && script != nullptr) RememberHomework(*script);
    Open(std::move(opened), page);
}

void Session::OfferValidPrefix(DamagedScript damaged) {
    playback_.Pause();
    files_.damaged = {.sentence = damaged.sentence, .good = damaged.how_much};
    files_.good_part = std::move(damaged.good);
}

void Session::AppendToError(const raft::LocalizedText& more) {
    raft::LocalizedText& sentence = files_.damaged ? files_.damaged->sentence : notice_.text;
    sentence = raft::FormatText(_("{sentence}{more}"), {{"sentence", sentence}, {"more", more}});
}

void Session::Restart() {
    if (files_.renewed) {
        return LoadInBackground(LoadedScript(*files_.renewed), narrator_.Present().page);
    }
    if (!script_.saved) {
        LoadedScript again = script_;
        again.homework.number = 0;
        return LoadInBackground(std::move(again));
    }
    // Reopen the original scenario if it is known; otherwise rewind.
    if (!script_.saved->scenario.empty()) return OpenChosen(script_.saved->scenario);
    RunText("goto start");
}

std::string Session::SuggestedPath(const std::string& ending) const {
    const bool known = ending == ".raft" && !files_.saved_as.empty();
    return known ? files_.saved_as : UnusedPath(script_.title.english(), ExportFolder(), ending);
}

bool Session::MayWrite(const std::string& path) {
    std::error_code problem;
    const std::string example = "new" + files::path(path).extension().string();
    if (const auto stays = CheckSafeToOverwrite(path, {}, example, ""); !stays.ok()) {
        ReportError(stays.error());
        return false;
    }
    if (std::exchange(files_.may_replace, path) == path || !files::exists(path, problem))
        return true;
    ReportError(
        raft::FormatText(_("{path} is there already; save under this name once more to replace it"),
                         {{"path", raft::LocalizedText(path)}}));
    return false;
}

void Session::SaveAs(const std::string& typed) {
    // A scene's script would lack the history before the scene.
    if (from_)
        return ReportError(_("a scene begins in the middle of a run; go back, and save that"));
    const std::string path = FullPath(typed, ".raft");
    if (!MayWrite(path)) return;
    std::string text =
        ReplayScriptText(history_, history_.cursor(), script_.title.english(), runner_);
    // Append the rest of the script, unless the user has changed the run.
    if (!modified_ && script_.lesson.empty() && runner_.BranchAtScript(history_)) {
        for (const std::string& line : runner_.RemainingLines(history_, history_.branch())) {
            text += line + "\n";
        }
    }
    const auto written = WriteFileAtomically(path, text);
    if (!written.ok()) return ReportError(written.error());
    files_.saved_as = path;
    notice_ = {raft::FormatText(_("saved as {path}; anyone can play it: raftarium run {path}"),
                                {{"path", raft::LocalizedText(path)}}),
               raft::sim::Tone::kGood};
}

// ---- Exporting ----

std::string ExportFolder() {
    std::error_code problem;
    std::string here = files::current_path(problem).string();
    if (!problem && access(here.c_str(), W_OK) == 0) return here;
    const std::string home = Environment("HOME");
    return home.empty() ? here : home;
}

std::string FullPath(const std::string& typed, const std::string& ending) {
    files::path path = typed;
    if (typed.starts_with("~/")) path = files::path(Environment("HOME")) / typed.substr(2);
    if (path.is_relative()) path = files::path(ExportFolder()) / path;
    std::string full = path.lexically_normal().string();
    return full.ends_with(ending) ? full : full + ending;
}

namespace {

// Makes a portable file name: "A leader: crash!" becomes "a-leader-crash".
std::string FileNameOf(const std::string& title) {
    constexpr std::size_t kLengthMax = 40;
    std::string name;
    for (const char c : title) {
        const bool plain = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
        const bool capital = c >= 'A' && c <= 'Z';
        if (plain) name += c;
        if (capital) name += static_cast<char>(c - 'A' + 'a');
        if (!plain && !capital && !name.empty() && name.back() != '-') name += '-';
        if (name.size() == kLengthMax) break;
    }
    while (!name.empty() && name.back() == '-') name.pop_back();
    return name.empty() ? "session" : name;
}

}  // namespace

std::string SessionText(const Session& session, const std::string& name,
                        const std::string& handed_in) {
    const raft::sim::History& history = session.history();
    Homework work = session.homework();
    work.name = name;
    work.handed_in = handed_in;
    std::vector<PendingLines> rests;
    for (raft::sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const auto& branch = history.branches()[id];
        if (!branch.pruned)
            rests.push_back({branch.name, session.runner().RemainingLines(history, id)});
    }
    return WriteSession(session.script(), session.modified(), raft::sim::ScriptForTree(history),
                        rests, work);
}

namespace {

// Replaces characters that some file systems forbid, and limits the length.
std::string AllowedInFileName(const std::string& name) {
    constexpr std::size_t kBytesMax = 80;
    std::string allowed;
    for (const char c : name) {
        const bool bad = static_cast<unsigned char>(c) < ' ' || c == '\x7F' ||
                         std::string_view("/\\:*?\"<>|").find(c) != std::string_view::npos;
        if (raft::IsUtf8LeadByte(c) && allowed.size() >= kBytesMax) break;
        allowed += bad ? '-' : c;
    }
    return std::string(raft::Trim(allowed, " ."));
}

// The start of a submission's file name: "lesson-10", or the stem of the teacher's file.
std::string NameOfLesson(const LoadedScript& script) {
    if (FindScenario(script.source)) return "lesson-" + script.lesson;
    if (script.source.starts_with(kPracticePrefix)) return "practice";
    const std::string stem = AllowedInFileName(files::path(script.source).stem().string());
    return stem.empty() ? "lesson" : stem;
}

// The current UTC timestamp: "2026-12-23T08:18:29Z".
std::string TimeOfDay() {
    const std::time_t now = std::time(nullptr);
    std::tm parts{};
    gmtime_r(&now, &parts);
    std::array<char, 32> text{};
    return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%SZ", &parts)};
}

bool HoldsHomework(const std::string& path, std::uint64_t number) {
    if (number == 0) return false;
    const auto saved = SavedSessionIn(path);
    return saved && saved->homework.number == number;
}

}  // namespace

Result<Done> CheckSafeToOverwrite(const std::string& path, const std::vector<std::string>& read,
                                  const std::string& example, std::string_view bytes) {
    constexpr std::size_t kNarration = 8;  // Leading bytes compared to tell file types apart.
    std::error_code problem;
    const std::string old = IsStandardOutput(path) ? "" : ReadFileHead(path);
    if (old.empty()) return Done{};
    const auto stays = [&](const raft::MsgId& why) {
        return Error{raft::FormatText(why, {{"path", path}, {"example", example}})};
    };
    for (const std::string& one : read) {
        if (!files::equivalent(one, path, problem)) continue;
        return stays(
            _("{path} is what is to be read, so it stays as it is; write to another file, "
              "like {example}"));
    }
    const bool was_kept = old.find(raft::sim::kSessionFileHeader) != std::string::npos;
    const auto saved = was_kept ? SavedSessionIn(path) : std::nullopt;
    const bool of_lesson = !saved || saved->homework.number != 0;
    if (was_kept && (of_lesson || !bytes.starts_with(raft::sim::kSessionFileHeader))) {
        return stays(
            _("{path} holds what was kept or handed in, so it stays as it is; write to "
              "another file, like {example}"));
    }
    const bool named = raft::EqualsIgnoreCase(files::canonical(path, problem).extension().string(),
                                              files::path(example).extension().string());
    if (named || old.substr(0, kNarration) == bytes.substr(0, kNarration)) return Done{};
    return stays(
        _("{path} is a file of another kind, so it stays as it is; write to another file, "
          "like {example}"));
}

Result<std::string> HandIn(const Session& session, const std::string& name) {
    const std::uint64_t number = session.homework().number;
    if (number == 0) return Error{_("only a lesson can be handed in")};
    const std::string stem = NameOfLesson(session.script()) + "-" + AllowedInFileName(name);
    std::string path = FullPath(stem, ".raft");
    std::error_code problem;
    // Overwrite an earlier submission of the same homework, but never another file.
    for (int again = 2; files::exists(path, problem) && !HoldsHomework(path, number); ++again) {
        path = FullPath(stem + "-" + std::to_string(again), ".raft");
    }
    const auto written = WriteFileAtomically(path, SessionText(session, name, TimeOfDay()));
    return written.ok() ? Result<std::string>(path) : Error{written.error()};
}

std::string ReplayScriptText(const raft::sim::History& history,
                             const raft::sim::HistoryCursor& cursor, const std::string& title,
                             const raft::sim::ScriptRunner& runner) {
    using raft::sim::Position;
    // Pause at time 0, after the setup commands.
    Position beginning{};
    for (const auto& act : history.branches()[history.PathTo(cursor.branch).front()].actions) {
        if (act.after.at > 0 || act.after.steps > 0 || act.after > cursor.position) break;
        beginning = act.after;
    }
    std::vector<Position> pauses = runner.Pauses(history, cursor);
    std::erase(pauses, beginning);
    pauses.push_back(beginning);
    std::string text = "# title: " + title + "\n";
    for (const std::string& line : raft::sim::ScriptTo(history, cursor, pauses))
        text += line + "\n";
    return text;
}

std::string UnusedPath(const std::string& title, const std::string& folder,
                       const std::string& ending) {
    const files::path stem = files::path(folder) / ("raftarium-" + FileNameOf(title) + "-");
    std::error_code problem;
    for (int number = 1;; ++number) {
        const std::string path = stem.string() + std::to_string(number);
        const bool taken =
            files::exists(path + ending, problem) || files::exists(path + ".raft", problem);
        if (!taken) return path + ending;
    }
}

// ---- The initial session ----

namespace {

Result<Session> StartDefault(const std::optional<std::uint64_t>& seed) {
    auto loaded = LoadScript(kDefaultScenario);
    if (!loaded.ok()) return Error{loaded.error()};
    if (seed) OverrideSeed(loaded.value().script, *seed);
    return Session(std::move(loaded.value()));
}

Result<Session> StartLinked(const Link& link) {
    auto script = ScriptOf(link);
    if (!script.ok()) return Error{script.error()};
    auto session = StartDefault(std::nullopt);
    if (!session.ok()) return session;
    const auto opened = LinkNavigator::Open(session.value(), link, std::move(script.value()));
    if (!opened.ok()) return Error{opened.error()};
    return session;
}

Result<Session> StartNamed(const StartOptions& options) {
    if (options.link) return StartLinked(*options.link);
    OpenedScript opened = OpenScript(options.file);
    if (const auto* error = std::get_if<Error>(&opened)) return *error;
    auto* script = std::get_if<LoadedScript>(&opened);
    if (script != nullptr && options.seed) OverrideSeed(script->script, *options.seed);
    auto session = StartDefault(std::nullopt);
    if (session.ok()) session.value().Open(std::move(opened));
    return session;
}

// Moves the damaged autosave aside, so that the next save does not overwrite it.
void SetAside(Session& session, SessionFile& file) {
    const std::string aside = file.MoveAside();
    if (aside.empty()) return;
    session.AppendToError(
        raft::FormatText(_("; it is kept as {aside}"), {{"aside", raft::LocalizedText(aside)}}));
}

// Opens the autosaved session, if there is one.
void ResumeLastSession(Session& session, SessionFile& file) {
    std::error_code problem;
    const std::string& path = file.path();
    if (path.empty() || !std::filesystem::exists(path, problem)) return;
    const std::size_t before = session.id();
    session.Open(OpenScript(path));
    if (session.id() != before) return file.Continue(session.id());
    // A long session is still being replayed and will replace this one later.
    if (session.at_work() != nullptr) return file.Continue(session.at_work()->id());
    SetAside(session, file);
}

}  // namespace

bool MoveDamagedSessionAside(Session& session, SessionFile& file) {
    const std::size_t session_id = session.damaged() ? session.damaged()->session_id : 0;
    if (session_id == 0 || !file.Holds(session_id)) return false;
    SetAside(session, file);
    return true;
}

Result<Session> StartSession(const StartOptions& options, SessionFile& file) {
    std::error_code problem;
    const bool named = !options.file.empty();
    const bool last =
        named ? std::filesystem::equivalent(options.file, file.path(), problem) : !options.fresh;
    const bool goes_on = last && !options.seed;
    auto session = named && !goes_on ? StartNamed(options) : StartDefault(options.seed);
    if (!session.ok()) return session;
    Session& begun = session.value();
    begun.SetSaveCallback([&file](const Session& left) { file.Save(left); });
    if (goes_on) ResumeLastSession(begun, file);
    // A long script may still be loading.
    const Session& next = begun.at_work() != nullptr ? *begun.at_work() : begun;
    if (named && HoldsHomework(file.path(), next.homework().number)) {
        file.Continue(next.id());
    }
    if (options.speed) begun.SetSpeed(raft::sim::SpeedFrom(*options.speed));
    begun.SkipToIncrementally(options.at);
    if (!options.link && !begun.script().saved && !begun.damaged()) begun.Play();
    return session;
}

}  // namespace app
