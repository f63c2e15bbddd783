// Loads scripts: built-in scenarios, files and saved sessions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/os/result.h"
#include "app/session/scripts/saved_session.h"
#include "raft/course/scenario.h"
#include "raft/sim/script/script.h"

namespace app::session {

using raft::course::kPracticePrefix;
using raft::course::ReadScenario;
using raft::course::RunKind;
using raft::course::Scenario;
using raft::course::Topic;

// The scenario that the window opens by default.
constexpr const char* kDefaultScenario = "first-election";

// Returns all built-in scenarios: the default one first, the rest sorted by id.
[[nodiscard]] const std::vector<Scenario>& Scenarios();

// Returns the text of the built-in scenario with this id, or nullopt.
[[nodiscard]] std::optional<std::string_view> FindScenario(std::string_view id);

// Returns the scenarios grouped by topic, in teaching order. Each appears once, under the first
// topic that it covers.
[[nodiscard]] const std::vector<Topic>& Course();

// A script file of the user's.
struct UserFile {
    std::string path{};           // Absolute; empty if there is none.
    std::uint64_t text_hash = 0;  // `Fnv1a` of the text that was last read or written there.
    // That text may have something that the work lacks, although the user has not deleted it.
    bool may_have_more = false;

    bool operator==(const UserFile&) const = default;
};

// A parsed script with its metadata.
struct LoadedScript {
    std::string path_or_id{};  // The path, scenario id or link from which it can be loaded again.
    raft::LocalizedText title{};
    RunKind kind = RunKind::kScenario;
    bool use_student_names = false;  // As in `Scenario`.
    std::string dock_view_id{};      // The view to open in the dock; empty for no change.
    bool opens_complete = false;     // As in `Scenario`.
    bool is_example = false;         // As in `Scenario`.
    std::string lesson_number{};     // This and the next six are as in `Scenario`.
    std::string paper_section{};
    raft::LocalizedText takeaway{};
    raft::LocalizedText coding_advice{};
    std::string rule_id{};
    std::string taught_in_lesson{};
    raft::LocalizedText next_lesson_teaser{};
    raft::sim::Script script{};
    // Set if this is a saved session, which resumes at its end.
    std::optional<SavedSession> saved_session{};
    // For a lesson: its text and the student's earlier progress.
    Homework homework{};
    // The source text, unless it is a saved session.
    std::string source_text{};
    UserFile user_file{};  // As it was read. Only `Work::file` follows a Save.
};

// Whether `script` is a lecture of the user's own: not built in, nor an example.
[[nodiscard]] bool IsOwnLecture(const LoadedScript& script);
// Returns whether the script has a `slide` line.
[[nodiscard]] bool HasSlideTitles(const raft::sim::Script& script);
// Returns a hash of the script's text. All saved sessions have the same.
[[nodiscard]] std::uint64_t TextHashOf(const LoadedScript& script);
// Returns the empty script of the sandbox.
[[nodiscard]] LoadedScript SandboxScript();

// Parses `text`, which is untrusted. A syntax error names `source`, the line and the column.
[[nodiscard]] Result<LoadedScript> LoadScriptText(const std::string& source, std::string_view text);

// Returns the id of the built-in lesson whose number is `name`, such as "1b"; otherwise `name`.
[[nodiscard]] std::string ScenarioIdOf(const std::string& name);

// Loads a built-in scenario, exercise or real-system script by id, or a lesson by its number. Reads
// no file.
[[nodiscard]] Result<LoadedScript> LoadBuiltin(const std::string& name);

// Returns ', did you mean "figure-8"?' for a misspelled id, or nothing.
[[nodiscard]] raft::LocalizedText NearestScenarioTo(const std::string& name);

// Returns the first line (from 1) with invalid UTF-8 or an ASCII control character other than tab,
// CR and LF; 0 if there is none.
[[nodiscard]] std::size_t FirstNonTextLine(std::string_view text);

// Reads a script file as UTF-8, converting UTF-16 that has a byte order mark. Returns an error if
// the file is unreadable, empty or binary. For a JSON trace, returns the script that replays it.
[[nodiscard]] Result<std::string> ReadScriptFile(const std::string& path);

// Returns the metadata of the saved session at `path`; nullopt if it is unreadable or none.
[[nodiscard]] std::optional<SavedSession> SavedSessionIn(const std::string& path);

// Makes `script` use `seed`: replaces its `seed` commands, or inserts one if it has none.
void OverrideSeed(raft::sim::Script& script, std::uint64_t seed);

// ---- Damaged files ----

// A script with an error in it, and the valid part before that error.
struct DamagedScript {
    raft::LocalizedText error{};              // "demo.raft: line 38, column 7: ..."
    LoadedScript valid_prefix{};              // The lines before the error.
    raft::LocalizedText valid_prefix_text{};  // "The 37 commands before it are valid."
};

// The outcome of opening a script: fully loaded, partly loaded, or failed.
using OpenedScript = std::variant<LoadedScript, DamagedScript, Error>;

// Like `LoadScriptText`, but recovers the valid prefix of a damaged script.
[[nodiscard]] OpenedScript OpenScriptText(const std::string& source, std::string_view text);

// Cuts `script` off before `line`, which failed at run time with the error `error`.
[[nodiscard]] DamagedScript TruncateBeforeLine(LoadedScript script, int line,
                                               const raft::LocalizedText& error);

}  // namespace app::session
