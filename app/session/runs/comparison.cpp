// Creates, plays and keeps the two runs of the what-if page.

#include "app/session/runs/comparison.h"

#include "imgui.h"

namespace app::session {

void Comparison::Advance(const raft::sim::History& origin, views::UiState& ui) {
    if (runs_ && !runs_->Matches(origin)) runs_.reset();
    if (ui.page != views::Page::kWhatIf) {
        // The selection referred to a copy.
        if (std::exchange(is_shown_, false)) ui.selected_target = {};
        if (runs_ && runs_->actions().empty()) runs_.reset();
        ui.compare_right_branch.reset();
        return;
    }
    is_shown_ = true;
    // The request is consumed, so that a later one replaces the runs while the page is open.
    if (const auto right_branch =
            origin.Find(std::exchange(ui.compare_right_branch, std::nullopt).value_or(""))) {
        const auto left_branch = origin.Find(ui.compare_left_branch).value_or(origin.branch());
        runs_ = std::make_unique<raft::sim::WhatIfRun>(origin, left_branch, *right_branch);
    }
    if (!runs_) runs_ = std::make_unique<raft::sim::WhatIfRun>(origin);
    if (!error_.empty()) ui.toast_text = std::exchange(error_, {}).In(ui.language);
    if (!ui.menu_popup_opened && !ui.is_screen_blank) runs_->Advance(ImGui::GetIO().DeltaTime);
    while (ui.is_screenshot && runs_->playing()) runs_->Advance(1);
}

void Comparison::Steer(const views::SteerWhatIf& request) {
    if (!runs_) return;
    switch (request.kind) {
        case views::SteerWhatIf::Kind::kBack:
            return runs_->Back(request.stop_event_ids);
        case views::SteerWhatIf::Kind::kForward:
            return runs_->Forward(request.stop_event_ids);
        case views::SteerWhatIf::Kind::kPlayOrPause:
            return runs_->diverged() ? runs_->PlayOrPause()
                                     : runs_->Forward(request.stop_event_ids);
        case views::SteerWhatIf::Kind::kSeek:
            if (!runs_->diverged()) runs_->original_history().SeekToTime(request.at_us);
            return;
        case views::SteerWhatIf::Kind::kDo:
            if (const auto status = runs_->Do(request.command); !status.ok())
                error_ = status.error();
            return;
    }
}

std::string Comparison::Keep(Document& origin) {
    if (!runs_ || !runs_->has_unkept_run() || !runs_->Matches(origin.history())) return {};
    const raft::sim::BranchId branch = runs_->KeepAsBranch(origin.history());
    origin.OnBranchAdded(branch);
    return origin.history().branches()[branch].name;
}

}  // namespace app::session
