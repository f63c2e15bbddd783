// Autosave, session export, and the choice of the session that the window starts with.
//
// The run on screen is saved as raftarium/last.raft in the user's state directory
// (`UserFolder::kState`). The file is replaced atomically and is at most a second out of date.
// When another run takes its place, it becomes homework-1.raft if it has answers, and otherwise
// previous-1.raft. Higher numbers are older. Each series has its own limit, so that no number of
// other runs can evict an answer.
//
// A run has one file: the one with exactly the text that the run has last written, or was loaded
// from. No other file is overwritten, so neither an older copy nor a second window can replace
// newer work. A run that was opened on top of another one names the text of that one, so that both
// are resumed. A run that a link has opened is written only once it has changed, because any web
// site can open links, and could otherwise evict the user's own work.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/os/files.h"
#include "app/os/result.h"
#include "app/session/scripts/link.h"
#include "app/session/storage/background_save.h"
#include "app/session/workspace/workspace.h"
#include "raft/sim/history/history.h"

namespace app::session {

// How many files are kept as previous-N.raft, and as homework-N.raft.
inline constexpr std::size_t kPreviousRunsMax = 20;
inline constexpr std::size_t kHomeworkFilesMax = 100;

// Returns the path of last.raft, or "" if there is no state directory.
[[nodiscard]] std::string SessionFilePath();

// Autosaves a session to one file in the background. With an empty path, nothing is saved.
class SessionFile {
  public:
    explicit SessionFile(std::string path);
    SessionFile(const SessionFile&) = delete;
    SessionFile& operator=(const SessionFile&) = delete;

    [[nodiscard]] const std::string& path() const { return path_; }
    // The id of the session that was loaded from the file at startup; 0 if there is none, or if the
    // file has been written or moved since.
    [[nodiscard]] std::size_t resumed_session_id() const { return resumed_session_id_; }
    void SetResumedSession(std::size_t session_id) { resumed_session_id_ = session_id; }

    // Call once per frame; saves changes twice a second. `elapsed` is the time since the last call.
    void SaveIfDue(const Workspace& workspace, raft::sim::Micros elapsed);
    // Starts saving changes now.
    void Save(const Workspace& workspace);
    // Waits for the save in progress.
    void Finish() { background_save_.Finish(); }
    // Saves changes, including the run of an open what-if page, and waits for the write.
    void Flush(Workspace& workspace);
    // Whether some change is not yet known to be on disk.
    [[nodiscard]] bool has_unsaved_changes(const Workspace& workspace) const;
    // Why saving currently fails; empty if it works.
    [[nodiscard]] raft::LocalizedText last_error() const;

    // Renames an unreadable file to damaged-N.raft. Returns the new path, or "" on failure.
    [[nodiscard]] std::string MoveAside();

  private:
    // Starts saving `Workspace::saved_run`, unless another run's save failed: that is retried
    // instead.
    void Begin(const Workspace& workspace);
    // Returns the hash of the text that the run has last written or was loaded from; 0 if none.
    [[nodiscard]] std::uint64_t OwnHashOf(std::size_t run_id, const Predecessor& predecessor) const;
    // Runs on the saving thread. First archives the file if it belongs to another run.
    [[nodiscard]] Result<Done> Write(std::size_t run_id, std::uint64_t own_hash,
                                     std::uint64_t origin_hash, const std::string& text);

    std::string path_{};
    std::size_t resumed_session_id_ = 0;
    // The hash of the text that each session has last written, by its id. While a save is in
    // progress, only its thread accesses it.
    std::map<std::size_t, std::uint64_t> text_hashes_{};
    Revision saved_revision_{};  // That of the last save that was started.
    BackgroundSave background_save_{};
};

// ---- Opening ----

// Restores the autosaved progress in the lesson `script`, if there is any: in the attempt that the
// script names, or else in the latest one. Of several copies, it takes the one with the most
// answers.
void RestoreAutosavedHomework(LoadedScript& script);
// Prepares a script that the user opens. A saved session of a lesson becomes that lesson with the
// student's progress, and a teacher's lesson resumes where it was left.
void RestoreProgress(LoadedScript& script);

// ---- Export: as a saved session, or as a plain script ----

// Serializes all branches, the unexecuted script lines of each, and the progress in a lesson. For a
// submission, `student_name` is the student and `submitted_at` the timestamp.
[[nodiscard]] std::string SessionText(const Run& run, const std::string& student_name = {},
                                      const std::string& submitted_at = {});

// Checks that `bytes` may overwrite the user-supplied `path`. Returns an error if the existing file
// is one of the inputs in `input_paths`; is a saved session (only another one may replace it, and
// never one with lesson progress); or is of another type, that is, it neither has the extension of
// `example_name` nor starts like `bytes`.
[[nodiscard]] Result<Done> CheckSafeToOverwrite(const std::string& path,
                                                const std::vector<std::string>& input_paths,
                                                const std::string& example_name,
                                                std::string_view bytes);

// Writes the student's work on a lesson as a submission for `raftarium grade`. Returns its path.
[[nodiscard]] Result<std::string> WriteSubmission(const Run& run, const std::string& name);

// Returns the end of the current branch, or the cursor if the rest of the branch was undone.
[[nodiscard]] raft::sim::HistoryCursor EndOfRun(const raft::sim::History& history);
// A step of the short form of a run, and the position that shows it.
struct SummaryStop {
    raft::sim::Position position{};
    raft::LocalizedText text{};
};
// Returns the short form of the current branch, at increasing positions. The last is that of
// `EndOfRun`, with the situation if no step ends there. It replays the whole run.
[[nodiscard]] std::vector<SummaryStop> SummaryStopsOf(raft::sim::History& history);

// Returns a plain script that replays `history` up to `cursor`. It has a `pause-here` after the
// setup and wherever the script of `runner` had one.
[[nodiscard]] std::string ReplayScriptText(const raft::sim::History& history,
                                           const raft::sim::HistoryCursor& cursor,
                                           const std::string& title,
                                           const raft::sim::ScriptRunner& runner);

// Returns a script for a file that the user keeps, which opens complete. It states the cluster and
// the seed, builds each branch in turn, and ends on the current one. With `keeps_rest`, the lines
// of the open script that have not run yet follow.
[[nodiscard]] std::string SavedScriptText(const Document& run, bool keeps_rest);

// The default directory for exports: the current one if it is writable, else the home directory.
[[nodiscard]] std::string ExportFolder();

// Expands "~/", resolves a relative path against `ExportFolder()`, and appends `extension` if
// missing.
[[nodiscard]] std::string FullPath(const std::string& typed_path, const std::string& extension);

// Returns `folder`/raftarium-TITLE-N with the extension `extension`. N is the first number for
// which neither that file nor its .raft companion exists.
[[nodiscard]] std::string UnusedPath(const std::string& title, const std::string& folder,
                                     const std::string& extension = ".raft");

// ---- The initial session ----

// Which session the window starts with, and how it starts.
struct StartOptions {
    std::string file{};  // Empty: the last session if there is one, else the default scenario.
    std::optional<Link> link{};           // Set if `file` is a link.
    bool new_session = false;             // Do not resume the last session.
    raft::sim::Micros start_time = 0;     // Simulated time to skip to.
    std::optional<double> speed{};        // Simulated seconds per second.
    std::optional<std::uint64_t> seed{};  // Replaces the script's seed.
};

// Creates the workspace that the window starts with. Returns an error only if the script named in
// `options` cannot be opened at all. A damaged autosave is moved aside and its valid prefix
// offered. `file` must outlive the workspace, which saves each run there before it leaves the
// screen.
[[nodiscard]] Result<Workspace> StartWorkspace(const StartOptions& options, SessionFile& file);

// Moves the autosave aside if its replay in the background has failed. Returns true if it has just
// done so.
bool MoveDamagedSessionAside(Workspace& workspace, SessionFile& file);

}  // namespace app::session
