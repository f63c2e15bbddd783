// `Comparison`: the side run of the what-if page, which is shown beside its origin.
#pragma once

#include <memory>
#include <string>

#include "app/session/runs/document.h"
#include "raft/sim/events/what_if_run.h"
#include "render/state/intent.h"
#include "render/state/ui_state.h"

namespace app::session {

namespace views = render::views;

// Works on copies, so the origin changes only through `Keep`.
class Comparison {
  public:
    // The two runs, or null. They outlast the page until the origin changes.
    [[nodiscard]] raft::sim::WhatIfRun* runs() const { return runs_.get(); }
    // Call before drawing a frame. Creates and plays the runs while their page is open, and
    // discards them once `origin` has changed. Puts the error of a refused action in
    // `ui.toast_text`.
    void Advance(const raft::sim::History& origin, views::UiState& ui);
    void Steer(const views::SteerWhatIf& request);
    // Adds the alternative run to `origin`, if it is not there yet. Returns the name of its branch,
    // or "" if nothing was added.
    std::string Keep(Document& origin);
    void Discard() { runs_.reset(); }

  private:
    std::unique_ptr<raft::sim::WhatIfRun> runs_{};
    bool is_shown_ = false;
    raft::LocalizedText error_{};  // Why the last action was refused, until it is shown.
};

}  // namespace app::session
