// `ResumePoint`: where the user is, as a value from which `Restore` shows the same screen again.
//
// A browser keeps one for each entry of its history, and the settings keep the latest. Users store
// its JSON form, so a member of that must keep its name and meaning; see tests/released.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/core/runs/run_position.h"
#include "app/core/workspace/open_run.h"
#include "render/state/ui_state.h"

namespace app::core {

// The longest text of a script or a run that a point holds, in bytes. A tab has room for about
// twenty of them.
inline constexpr std::size_t kKeptTextMax = 250'000;

// One run of a workspace's stack.
struct RunPoint {
    enum class Kind : std::uint8_t {
        kScript,          // It begins with `source`, which is empty for a cluster without a script.
        kSandbox,         // There is only one, so it is shown as the window has left it last.
        kSideRun,         // It is a copy of the page below it.
        kScene,           // It responds to the answer on the page below it.
        kCounterexample,  // Without a `source`, it continues the run below it.
    };
    Kind kind = Kind::kScript;

    // ---- Its script ----

    std::string source{};  // An id, a URL, a file's path, `kStoryPrefix`, or a name for its text.
    bool is_file = false;
    std::string script_text{};            // Empty if `source` can give it again.
    bool is_too_large = false;            // The text was left out because of `kKeptTextMax`.
    std::optional<std::uint64_t> seed{};  // As in `LoadedScript`.
    std::string link{};                   // This and the next are as in `OpenRun`.
    bool is_lookup = false;

    // ---- What has happened in it ----

    RunPosition position{};
    // The whole history, as Save writes it, if the user has acted or there is no script to replay.
    // It is a copy, because another window may replace the autosave. Empty if it is too large.
    std::string saved_run{};
    AutosaveId autosave_id = 0;        // 0 if the user has not acted.
    std::uint64_t saved_at_ms = 0;     // Of that autosave.
    AutosaveId first_autosave_id = 0;  // As in `OpenRun`.

    views::PlaceStack places{views::Place{}};

    [[nodiscard]] bool needs_run_below() const {
        return kind != Kind::kScript && kind != Kind::kSandbox;
    }
};

struct ResumePoint {
    std::vector<RunPoint> runs{};  // From the bottom of the stack. Empty: there is no point.
    // The inputs of the tools, as in `UiState`.
    std::string scenario_query{};
    std::string experiment_arguments{};
    raft::BugSet changed_rules{};
    views::ModelCheckerInput model_checker{};
    std::optional<std::size_t> exam_page{};
    std::string link_look{};  // In a browser's tab, the result of `LinkLookOf`.
};

[[nodiscard]] RunPoint PointOf(const OpenRun& open);
// Returns the newer of the point's saved run and its autosave. Its id is 0 if the user has not
// acted.
[[nodiscard]] Result<Autosave> SavedRunAt(const RunPoint& point, const Autosaves& autosaves);

// The JSON forms. `text` is untrusted; an invalid part keeps its default.
[[nodiscard]] std::string TextOf(const RunPoint& point);
[[nodiscard]] std::string TextOf(const ResumePoint& point);
[[nodiscard]] RunPoint ParseRunPoint(std::string_view text);
[[nodiscard]] ResumePoint ParseResumePoint(std::string_view text);

}  // namespace app::core
