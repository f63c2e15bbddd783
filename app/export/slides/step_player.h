// `StepPlayer`: plays a script from one step of a deck to the next.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "app/core/runs/run.h"
#include "app/core/runs/time_spec.h"
#include "raft/explain/summary/summary.h"

namespace app::exports {

struct StepList {
    bool has_pages = false;
    std::vector<core::ScriptBookmark> bookmarks{};  // Empty if there are pages.
    raft::explain::Summary summary{};  // Has no steps if there are pages, bookmarks or annotations.
    bool is_edited_summary = false;    // The bookmarks take the place of the steps of `summary`.
    std::size_t count = 1;
};

// A run grows with its past, so a run for each slide would need quadratic time and memory. This
// keeps those of a few steps, and reaches the others by playing on. Visit the steps in order.
class StepPlayer {
  public:
    // `step_count` is the number of steps that will be visited, if that is known.
    StepPlayer(core::LoadedScript script, StepList steps, std::size_t step_count = SIZE_MAX);

    [[nodiscard]] const core::LoadedScript& script() const { return script_; }
    [[nodiscard]] const StepList& steps() const { return steps_; }

    // Returns a run that stands at step `number` (from 1), and must stay there. Its script ends
    // there, unless the steps are pages. The reference is valid until the next call for another
    // step.
    [[nodiscard]] core::Run& RunAt(std::size_t number);
    // The same for the result of the task on that page, as the author solves it.
    [[nodiscard]] core::Run& RunAfterSolution(std::size_t number);
    // Discards the kept runs, to make room for those from step `number` on. Invalidates all runs.
    void BeginSection(std::size_t number);

  private:
    struct NumberedRun {
        std::size_t number = 0;
        std::unique_ptr<core::Run> run{};
    };

    // Returns a run that can be played on to step `number`; null if that needs a new one.
    [[nodiscard]] std::unique_ptr<core::Run> TakeRunBefore(std::size_t number);
    [[nodiscard]] std::unique_ptr<core::Run> PlayTo(std::size_t number,
                                                    std::unique_ptr<core::Run> run) const;
    // REQUIRES: the steps are not pages.
    [[nodiscard]] core::LoadedScript ScriptUpTo(std::size_t number) const;

    const core::LoadedScript script_;
    const StepList steps_;
    raft::sim::HistoryLimits limits_;
    std::map<std::size_t, std::unique_ptr<core::Run>> kept_runs_{};  // By step number.
    NumberedRun moving_{};  // At the latest step for which there was no room in `kept_runs_`.
    NumberedRun solved_{};
};

}  // namespace app::exports
