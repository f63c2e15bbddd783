// Runs the searches and simulations whose results the views display.
#pragma once

#include <memory>
#include <string>

#include "raft/verify/experiment/experiment_runner.h"
#include "raft/verify/fuzz/rule_search.h"
#include "raft/verify/model_check/model_check_job.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "render/state/app_state.h"
#include "render/state/ui_state.h"

namespace app::core {

namespace views = render::views;

// Owns the jobs behind the model checker, the state editor, the screen of rules and the
// experiments screen. They work on copies of the cluster, and run only while their view is open.
class Analyses {
  public:
    // Starts or cancels a job.
    void Apply(const views::AnalysisIntent& intent);
    // Call before drawing a frame. Runs one slice of each job, or all of it if `ui.is_screenshot`
    // is set. If `ui.experiment_arguments` is invalid, restores its previous value and puts the
    // error in `ui.toast_text`.
    void Advance(views::UiState& ui, const views::PlaceStack& places);
    // Discards all results that depend on the history. The experiment does not.
    void ForgetHistory();

    // The pointers are valid until the next call of another method.
    [[nodiscard]] views::AnalysisJobs jobs() const;

  private:
    struct IntentHandler;

    // Builds `experiment_` from `ui.experiment_arguments`; if that is invalid, reverts it and sets
    // `ui.toast_text`.
    void RestartExperiment(views::UiState& ui);

    std::unique_ptr<raft::verify::ModelCheckJob> model_check_{};
    std::unique_ptr<raft::verify::Reconstruction> reconstruction_{};
    std::unique_ptr<raft::verify::RuleSearch> rule_search_{};
    std::shared_ptr<raft::verify::ExperimentRunner> experiment_{};
    std::string experiment_arguments_{};  // The text that `experiment_` was built from.
};

}  // namespace app::core
