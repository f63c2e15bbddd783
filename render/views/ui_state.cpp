// Applies the intents that change only UI state.
#include "render/views/ui_state.h"

#include <variant>

#include "raft/sim/script/why_not_command.h"
#include "render/views/views.h"

namespace render::views {

bool Shows(const UiState& ui, ViewKind view) {
    if (ui.stage_view == view) return true;
    if (ui.alone) return false;
    if (ui.dock_open && ui.dock_view == view) return true;
    if (ui.compact) return false;
    if (view == ViewById("story")) return ui.story_open;
    return view == ViewById("inspector") && ui.inspector_open;
}

namespace {

// Shows the "why?" card in the inspector, or below the story if only that is visible.
void Ask(UiState& ui, std::uint64_t event) {
    ui.asked_event = event;
    if (ui.compact || !ui.inspector_open) ui.why_not.reset();  // That card would cover the answer.
    if (Shows(ui, ViewById("inspector")) || Shows(ui, ViewById("story"))) return;
    ui.inspector_open = true;
    if (!ui.compact) return;
    ui.dock_open = true;
    ui.dock_view = ViewById("inspector");
}

}  // namespace

bool ApplyToUiState(UiState& ui, const Intent& intent) {
    if (const auto* select = std::get_if<Select>(&intent)) {
        ui.selected = select->target;
        // Selecting replaces any earlier "why?" question; selecting an event asks about it.
        ui.asked_event.reset();
        if (select->target.kind == TargetKind::kEvent) Ask(ui, select->target.first);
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
        ui.alone = false;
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
