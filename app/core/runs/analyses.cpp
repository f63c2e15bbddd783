// Starts the views' jobs on request and gives each a slice per frame.

#include "app/core/runs/analyses.h"
#include "app/core/runs/job_queue.h"

#include <variant>

namespace app::core {

struct Analyses::IntentHandler {
    Analyses& analyses;

    void operator()(const views::StartModelCheck& start) const {
        // The states of larger clusters take longer to expand.
        const std::size_t blocks = start.query->cluster.servers().size() > 3 ? 6 : 24;
        analyses.model_check_ = std::make_unique<raft::verify::ModelCheckJob>(*start.query, blocks);
    }
    void operator()(views::CancelModelCheck /*intent*/) const {
        if (analyses.model_check_) analyses.model_check_->Cancel();
    }
    void operator()(const views::StartReconstruction& start) const {
        analyses.reconstruction_ =
            std::make_unique<raft::verify::Reconstruction>(start.goal, start.names, start.origin);
    }
    void operator()(views::CancelReconstruction /*intent*/) const {
        if (analyses.reconstruction_) analyses.reconstruction_->Cancel();
    }
};

void Analyses::Apply(const views::AnalysisIntent& intent) {
    std::visit(IntentHandler{*this}, intent);
}

void Analyses::Advance(views::UiState& ui, const views::PlaceStack& places) {
    const views::Screen screen = places.back().screen;
    const auto step = [&](raft::Job& job, const raft::Budget& budget = {}) {
        if (ui.is_screenshot) return job.Finish();
        job.Step(budget);
    };
    if (screen != views::Screen::kModelChecker) model_check_.reset();
    if (model_check_) step(*model_check_);
    // A finished answer key is kept while one of its runs is being played.
    const bool keeps_key = reconstruction_ && reconstruction_->done() &&
                           HasScreen(places, views::Screen::kStateEditor);
    if (screen != views::Screen::kStateEditor && !keeps_key) reconstruction_.reset();
    if (reconstruction_) step(*reconstruction_);
    // The verdict is kept while its run is being played.
    if (rule_search_ && rule_search_->options().bugs != ui.changed_rules) rule_search_.reset();
    if (screen == views::Screen::kRules && !ui.changed_rules.empty()) {
        if (!rule_search_) {
            rule_search_ = std::make_unique<raft::verify::RuleSearch>(
                raft::verify::RuleSearchOptions{{.bugs = ui.changed_rules}});
        }
        // Nothing on the screen moves, so it needs few frames.
        step(*rule_search_, {.should_yield = FrameDeadline(40)});
    }
    if (screen != views::Screen::kExperiments) return;
    if (!experiment_ || ui.experiment_arguments != experiment_arguments_) RestartExperiment(ui);
    // The screen covers the cluster, so the experiment may take most of the frame.
    step(*experiment_, {.events_per_slice = 120'000});
}

void Analyses::RestartExperiment(views::UiState& ui) {
    raft::sim::TokenReader reader(ui.experiment_arguments, {});
    raft::verify::ExperimentPlan plan = raft::verify::ReadPlan(reader);
    if (reader.failed()) {
        ui.toast_text = reader.error()->text.In(ui.settings.language);
        ui.experiment_arguments = experiment_arguments_;
        plan = raft::verify::ParseValidPlan(experiment_arguments_);
    }
    experiment_ = std::make_shared<raft::verify::ExperimentRunner>(plan, experiment_.get());
    experiment_arguments_ = ui.experiment_arguments;
}

void Analyses::ForgetHistory() {
    model_check_.reset();
}

views::AnalysisJobs Analyses::jobs() const {
    return {model_check_.get(), experiment_, reconstruction_.get(), rule_search_.get()};
}

}  // namespace app::core
