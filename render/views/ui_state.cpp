// Applies the intents that change only UI state.
#include "render/views/ui_state.h"

#include <variant>

#include "raft/sim/script/why_not_command.h"
#include "render/views/views.h"

namespace render::views {

ViewKind UpperSideView(const UiState& ui) {
    return ui.stage_view == ViewById("logs") ? ViewById("ring") : ViewById("logs");
}

ViewKind DockView(const UiState& ui) {
    const ViewKind upper = UpperSideView(ui);
    if (ui.dock_view != ui.stage_view && ui.dock_view != upper) return ui.dock_view;
    if (ui.layout.compact) return upper;
    return kMainTabs[0] != ui.stage_view ? kMainTabs[0] : kMainTabs[1];
}

bool Shows(const UiState& ui, ViewKind view) {
    if (view == ui.stage_view) return true;
    if (ui.slide) return ui.dock_open && view == ui.dock_view;
    if (view == UpperSideView(ui) && ui.layout.logs.height() > 0) return true;
    return view == DockView(ui) && ui.layout.dock.height() > 0;
}

namespace {

// Shows the "why?" card below the event list if that is visible, or else in the inspector.
void Ask(UiState& ui, std::uint64_t event) {
    ui.asked_event = event;
    ui.why_not.reset();  // That card would cover the answer.
    if (!Shows(ui, ViewById("inspector")) && !Shows(ui, ViewById("story"))) {
        ui.dock_view = ViewById("inspector");
    }
}

}  // namespace

bool ApplyToUiState(UiState& ui, const Intent& intent) {
    if (const auto* select = std::get_if<Select>(&intent)) {
        ui.selected = select->target;
        // Selecting replaces any earlier "why?" question; selecting an event asks about it.
        ui.asked_event.reset();
        if (select->target.kind == TargetKind::kEvent) Ask(ui, select->target.first);
        // An entry has no menu, so its fields are the only response to a click.
        if (select->target.kind == TargetKind::kEntry && !Shows(ui, ViewById("inspector"))) {
            ui.dock_view = ViewById("inspector");
        }
        return true;
    }
    if (const auto* ask = std::get_if<AskWhy>(&intent)) {
        Ask(ui, ask->event_id);
        ui.story_to_asked = true;
        return true;
    }
    const auto* const command = std::get_if<raft::sim::Command>(&intent);
    if (command != nullptr && command->Is<raft::sim::AskWhyNot>()) {
        ui.why_not = command->As<raft::sim::AskWhyNot>()->goal;
        ui.presenting = false;
        return true;
    }
    if (std::holds_alternative<ShowBranches>(intent)) {
        ui.branches_open = true;
        return true;
    }
    if (const auto* search = std::get_if<OpenModelChecker>(&intent)) {
        ui.search_open = true;
        ui.search_text = search->text;
        return true;
    }
    if (const auto* two = std::get_if<CompareBranches>(&intent)) {
        ui.compare_left = two->left;
        ui.compare_with = two->right;
        ui.what_if_open = true;
        return true;
    }
    if (const auto* explain = std::get_if<Explain>(&intent)) {
        ui.palette_text = explain->text;
        ui.palette_open = true;
        return true;
    }
    if (const auto* show = std::get_if<ShowExperiment>(&intent)) {
        ui.experiment = show->line;
        ui.experiment_open = true;
        ui.start_open = ui.what_if_open = false;
        return true;
    }
    if (const auto* edit = std::get_if<EditDisk>(&intent)) {
        ui.editing = edit->server;
        return true;
    }
    if (std::holds_alternative<ToggleTheme>(intent)) {
        ui.theme = static_cast<ThemeKind>((static_cast<int>(ui.theme) + 1) % 3);
        return true;
    }
    return false;
}

}  // namespace render::views
