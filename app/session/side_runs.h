// `SideRuns`: the runs that leave a session's run and can return to it.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/session/document.h"
#include "raft/sim/history/what_if_run.h"
#include "render/state/intent.h"
#include "render/state/ui_state.h"

namespace app::session {

namespace views = render::views;

class Session;

// A side run works on a copy, so the run that it has left, its origin, is unchanged on return. It
// is shown in one of two ways:
//
// - Instead of its origin, as a session of its own, which can have side runs in turn. The user
//   begins one by acting on a lesson's page or on a slide. A scene is one that a script plays: the
//   response to an answer, a counterexample or a failure that the fuzzer has found.
// - Beside its origin, on the what-if page.
//
// The user's actions outlast it: in the first case as a run that undo returns to, and in the second
// as a branch of the origin.
class SideRuns {
  public:
    SideRuns();
    ~SideRuns();

    // ---- Instead of the origin ----

    // The session that is shown instead of the origin, or null.
    [[nodiscard]] Session* session() const { return session_.get(); }
    // Makes a session of `document`, without executing a line. REQUIRES: `session()` is null.
    Session& Begin(Document document);
    // Executes the script of `session()` from its start. REQUIRES: `session()` is not null.
    void Restart();
    // Returns to `origin`, also from the side runs of `session()`. Does nothing if that is null.
    void End(Document& origin);
    // Returns and forgets the side runs that have ended and in which the user has acted.
    [[nodiscard]] std::vector<Document> TakeEnded() { return std::exchange(ended_runs_, {}); }

    // ---- Beside the origin ----

    // The runs of the what-if page, or null. They outlast the page until the origin changes.
    [[nodiscard]] raft::sim::WhatIfRun* comparison() const { return comparison_.get(); }
    // Call before drawing a frame. Creates and plays the comparison while its page is open, and
    // discards it once `origin` has changed. Puts the error of a refused action in `ui.toast_text`.
    void AdvanceComparison(const raft::sim::History& origin, views::UiState& ui);
    void SteerComparison(const views::SteerWhatIf& request);
    // Adds the comparison's alternative run to `origin`, if it is not there yet. Returns the name
    // of its branch, or "" if nothing was added.
    std::string KeepComparison(Document& origin);
    void DiscardComparison() { comparison_.reset(); }

  private:
    // Adds the user's runs in `session_` to `ended_runs_`.
    void KeepRunsOfSession();

    std::unique_ptr<Session> session_;
    std::vector<Document> ended_runs_{};
    std::unique_ptr<raft::sim::WhatIfRun> comparison_{};
    bool is_comparison_shown_ = false;
    raft::LocalizedText comparison_error_{};  // Why its last action was refused, until it is shown.
};

}  // namespace app::session
