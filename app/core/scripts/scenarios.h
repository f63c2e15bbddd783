// Loads scripts: built-in scenarios, files and saved runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/os/result.h"
#include "raft/course/catalog/scenario.h"
#include "raft/course/challenges/challenge.h"
#include "raft/sim/script/script.h"

namespace app::core {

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

// Returns whether `id` is meant as that of a built-in scenario or exercise.
[[nodiscard]] bool IsBuiltin(std::string_view id);

// Returns the scenarios grouped by topic, in teaching order. Each appears once, under the first
// topic that it covers.
[[nodiscard]] const std::vector<Topic>& Course();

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
    std::string taught_in_lesson{};
    raft::LocalizedText next_lesson_teaser{};
    raft::sim::Script script{};                   // Of a challenge, only the start.
    std::vector<raft::LocalizedText> warnings{};  // About its text. Each names the source and line.
    // Set for a challenge, and for a saved attempt at one.
    std::shared_ptr<const raft::course::Challenge> challenge{};
    std::string source_text{};  // Empty for a sandbox, an autosave and a part of a damaged script.
    std::string file_path{};    // Absolute; empty unless it was read from a regular file.
    std::optional<std::uint64_t> seed{};  // If set, `OverrideSeed` has replaced that of the text.
    bool is_resumed = false;              // It is an autosave, which is replayed at once.
};

// Returns whether the script has a `slide` line.
[[nodiscard]] bool HasSlideTitles(const raft::sim::Script& script);
// Returns the script of a sandbox that begins with the commands `setup`.
[[nodiscard]] LoadedScript SandboxScript(const std::vector<raft::sim::Command>& setup = {});
// Returns `sandbox` as a run with this title, which leaves the window's sandbox as it is.
[[nodiscard]] LoadedScript OtherFreeRun(LoadedScript sandbox, raft::LocalizedText title);
inline constexpr raft::MsgId kNewClusterTitle = _("New cluster");
inline constexpr raft::MsgId kSharedRunTitle = _("Shared run");
// Returns the script of a cluster that takes the place of a run of the kind `replaced`. It is the
// sandbox only if that was.
[[nodiscard]] LoadedScript NewClusterScript(const std::vector<raft::sim::Command>& setup,
                                            RunKind replaced);

// Parses `text`, which is untrusted. A syntax error names `source`, the line and the column.
[[nodiscard]] Result<LoadedScript> LoadScriptText(const std::string& source, std::string_view text);

// Returns the id of the built-in lesson whose number is `name`, such as "1b"; otherwise `name`.
[[nodiscard]] std::string ScenarioIdOf(const std::string& name);

// Loads a built-in scenario or exercise by id, or a lesson by its number. Reads no file.
[[nodiscard]] Result<LoadedScript> LoadBuiltin(const std::string& name);

// Returns ', did you mean "figure-8"?' for a misspelled id, or nothing.
[[nodiscard]] raft::LocalizedText NearestScenarioTo(const std::string& name);

// Returns the first line (from 1) with invalid UTF-8 or an ASCII control character other than tab,
// CR and LF; 0 if there is none.
[[nodiscard]] std::size_t FirstNonTextLine(std::string_view text);

// Reads a script file as UTF-8, converting UTF-16 that has a byte order mark. Returns an error if
// the file is unreadable, empty or binary. For a JSON trace, returns the script that replays it.
[[nodiscard]] Result<std::string> ReadScriptFile(const std::string& path);

// Makes the script use `seed`: replaces its `seed` commands, or inserts one if it has none.
void OverrideSeed(LoadedScript& loaded, std::uint64_t seed);

// ---- Saved runs ----

// Returns `script` after a comment with its checksum, which tells it from a script that a person
// has written or edited. Save must not replace such a script, because a run lacks its comments and
// texts.
[[nodiscard]] std::string MarkAsSavedRun(std::string_view script);
// Returns whether `text` is an unchanged result of `MarkAsSavedRun`.
[[nodiscard]] bool IsSavedRun(std::string_view text);

// ---- Damaged files ----

// A script with an error in it, and the valid part before that error.
struct DamagedScript {
    raft::LocalizedText error{};              // "demo.raft: line 38, column 7: ..."
    LoadedScript valid_prefix{};              // The lines before the error.
    raft::LocalizedText valid_prefix_text{};  // "The 37 commands before it are valid."
};

// The outcome of opening a script: fully loaded, partly loaded, or failed.
using OpenedScript = std::variant<LoadedScript, DamagedScript, Error>;

// Returns the whole script or its valid prefix; null for an error.
[[nodiscard]] LoadedScript* ReadablePartOf(OpenedScript& opened);

// Like `LoadScriptText`, but recovers the valid prefix of a damaged script.
[[nodiscard]] OpenedScript OpenScriptText(const std::string& source, std::string_view text);

// Drops an unterminated last line. It may be truncated and still parse: "step 1" of "step 12".
[[nodiscard]] std::string_view WholeLines(std::string_view text);

// Offers all commands of `script`, whose file has the fault `error`.
[[nodiscard]] DamagedScript AllOfDamagedScript(LoadedScript script,
                                               const raft::LocalizedText& error);
// Cuts `script` off before `line`, which failed at run time with the error `error`.
[[nodiscard]] DamagedScript TruncateBeforeLine(LoadedScript script, int line,
                                               const raft::LocalizedText& error);

}  // namespace app::core
