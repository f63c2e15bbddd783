// Starts the views' jobs on request and gives each a slice per frame.

#include "app/session/analyses.h"

#include <utility>
#include <variant>

#include "imgui.h"

namespace app::session {

bool Analyses::Apply(const views::Intent& intent, raft::sim::History& history) {
    const raft::sim::Cluster& cluster = history.cluster();
    if (const auto* const check = std::get_if<views::StartModelCheck>(&intent)) {
        // The states of larger clusters take longer to expand.
        const std::size_t blocks = check->query->cluster.servers().size() > 3 ? 6 : 24;
        model_check_ = std::make_unique<raft::verify::ModelCheckJob>(*check->query, blocks);
    } else if (std::holds_alternative<views::CancelModelCheck>(intent)) {
        if (model_check_) model_check_->Cancel();
    } else if (const auto* const fixes = std::get_if<views::SearchForFixes>(&intent)) {
        const auto analysis = ExplainWhyNot(cluster, fixes->goal, &history);
        fix_search_ = std::make_unique<raft::verify::FixSearch>(cluster, fixes->goal, analysis);
    } else if (const auto* const steer = std::get_if<views::SteerWhatIf>(&intent)) {
        if (what_if_) Steer(*steer);
    } else {
        return false;
    }
    return true;
}

void Analyses::Advance(raft::sim::History& history, bool playing, views::UiState& ui) {
    const auto step = [&](raft::Job& job, const raft::Budget& budget = {}) {
        if (ui.still) return job.Finish();
        job.Step(budget);
    };
    AdvanceWhatIf(history, ui);
    if (!ui.search_open) model_check_.reset();
    if (model_check_) step(*model_check_);
    // Fixes become outdated while the simulation runs.
    if (playing || !ui.why_not) fix_search_.reset();
    if (fix_search_) step(*fix_search_);
    if (!ui.experiment_open || ui.start_open) return;
    if (!experiment_ || ui.experiment != experiment_line_) RestartExperiment(ui);
    // The page covers the cluster, so the experiment may take most of the frame.
    step(*experiment_, {.events = 120'000});
}

void Analyses::AdvanceWhatIf(const raft::sim::History& history, views::UiState& ui) {
    if (what_if_ && !what_if_->Matches(history)) what_if_.reset();
    if (!ui.what_if_open || ui.start_open) {
        // The selection referred to a copy.
        if (std::exchange(what_if_shown_, false)) ui.selected = {};
        if (what_if_ && what_if_->actions().empty()) what_if_.reset();
        ui.compare_with.reset();
        ui.what_if_open = false;
        return;
    }
    what_if_shown_ = true;
    // The request is consumed, so that a later one replaces the runs while the page is open.
    if (const auto right =
            history.Find(std::exchange(ui.compare_with, std::nullopt).value_or(""))) {
        const auto left = history.Find(ui.compare_left).value_or(history.branch());
        what_if_ = std::make_unique<raft::sim::WhatIfRun>(history, left, *right);
    }
    if (!what_if_) what_if_ = std::make_unique<raft::sim::WhatIfRun>(history);
    if (!what_if_error_.empty()) ui.told = std::exchange(what_if_error_, {}).In(ui.language);
    if (!ui.menu_shown) what_if_->Advance(ImGui::GetIO().DeltaTime);
    while (ui.still && what_if_->playing()) what_if_->Advance(1);
}

void Analyses::Steer(const views::SteerWhatIf& request) {
    switch (request.kind) {
        case views::SteerWhatIf::Kind::kBack:
            return what_if_->Back(request.stops);
        case views::SteerWhatIf::Kind::kForward:
            return what_if_->Forward(request.stops);
        case views::SteerWhatIf::Kind::kSeek:
            if (!what_if_->diverged()) what_if_->first().GoUntil(request.at_us);
            return;
        case views::SteerWhatIf::Kind::kDo:
            if (const auto status = what_if_->Do(request.command); !status.ok())
                what_if_error_ = status.error();
            return;
    }
}

void Analyses::RestartExperiment(views::UiState& ui) {
    raft::sim::TokenReader reader(ui.experiment, {});
    raft::verify::ExperimentPlan plan = raft::verify::ReadPlan(reader);
    if (reader.failed()) {
        ui.told = reader.error()->text.In(ui.language);
        ui.experiment = experiment_line_;
        plan = raft::verify::ParseValidPlan(experiment_line_);
    }
    experiment_ = std::make_shared<raft::verify::ExperimentRunner>(plan, experiment_.get());
    experiment_line_ = ui.experiment;
}

void Analyses::ForgetHistory() {
    model_check_.reset();
    fix_search_.reset();
    what_if_.reset();
}

views::AnalysisJobs Analyses::jobs() const {
    return {model_check_.get(), fix_search_.get(), experiment_, what_if_.get()};
}

}  // namespace app::session
