// Opens and closes dialogs, and applies the intents that change only UI state.
#include "render/state/ui_state.h"

#include <algorithm>
#include <variant>

#include "render/state/view_kinds.h"

namespace render::views {

void UiState::Open(Dialog dialog) {
    if (!IsOpen(dialog)) dialog_states.erase(dialog);
    Close(dialog);
    dialogs.push_back(dialog);
}

void UiState::Close(Dialog dialog) {
    std::erase(dialogs, dialog);
}

bool UiState::CloseTopDialog() {
    if (dialogs.empty()) return false;
    dialogs.pop_back();
    return true;
}

bool UiState::IsOpen(Dialog dialog) const {
    return std::ranges::count(dialogs, dialog) > 0;
}

std::optional<Dialog> UiState::top_dialog() const {
    return dialogs.empty() ? std::nullopt : std::optional(dialogs.back());
}

void ForgetChangedLinkLook(Settings& settings) {
    const auto forget_if_changed = [](auto& setting, auto value) {
        if (setting && setting->linked != value) setting.reset();
    };
    forget_if_changed(settings.linked_language, settings.language);
    forget_if_changed(settings.linked_theme, settings.theme);
    forget_if_changed(settings.linked_stage_view, settings.stage_view);
}

Settings WithoutLinkLook(Settings settings) {
    ForgetChangedLinkLook(settings);
    if (settings.linked_language) settings.language = settings.linked_language->own;
    if (settings.linked_theme) settings.theme = settings.linked_theme->own;
    if (const auto& stage = settings.linked_stage_view) {
        // `PutOnStage` has swapped the two.
        if (settings.dock_view == stage->own) settings.dock_view = stage->linked;
        settings.stage_view = stage->own;
    }
    return settings;
}

ViewKind UpperSideView(const UiState& ui) {
    // Present mode has no tabs, so the rules take the place of the logs.
    if (ui.layout.is_presentation && ui.settings.dock_view == ViewById("rules") &&
        ui.settings.stage_view == ViewById("ring") && !ui.layout.is_compact)
        return ui.settings.dock_view;
    return ui.settings.stage_view == ViewById("logs") ? ViewById("ring") : ViewById("logs");
}

ViewKind DockView(const UiState& ui) {
    const ViewKind upper_view = UpperSideView(ui);
    if (ui.settings.dock_view != ui.settings.stage_view && ui.settings.dock_view != upper_view)
        return ui.settings.dock_view;
    if (ui.layout.is_compact) return upper_view;
    return kMainTabs[0] != ui.settings.stage_view ? kMainTabs[0] : kMainTabs[1];
}

bool Shows(const UiState& ui, ViewKind view) {
    if (view == ui.settings.stage_view) return true;
    if (ui.bare_layout) return ui.side_panels_open && view == ui.settings.dock_view;
    if (view == UpperSideView(ui) && ui.layout.logs.height() > 0) return true;
    return view == DockView(ui) && !ui.shows_goal && ui.layout.tabbed_panel.height() > 0;
}

namespace {

// Shows the "why?" card below the event list if that is visible, or else in the Server tab.
void Ask(UiState& ui, std::uint64_t event) {
    ui.why_event_id = event;
    ui.why_not_goal.reset();  // That card would cover the answer.
    ui.shows_goal = false;
    if (!Shows(ui, ViewById("server")) && !Shows(ui, ViewById("events"))) {
        ui.settings.dock_view = ViewById("server");
    }
}

struct UiIntentHandler {
    UiState& ui;
    PlaceStack& places;

    void OpenTool(Screen tool) const {
        ui.dialogs.clear();
        OpenScreenIn(places, tool);
    }

    void operator()(OpenScreen open) const { OpenScreenIn(places, open.screen); }
    void operator()(SetPresentMode set) const { places.back().in_present_mode = set.is_on; }
    void operator()(ShowAllPanels /*intent*/) const { places.back().shows_all_panels = true; }
    void operator()(const Select& select) const {
        ui.picture.selected_target = select.target;
        // Selecting replaces any earlier "why?" question; selecting an event asks about it.
        ui.why_event_id.reset();
        if (select.target.kind == TargetKind::kEvent) Ask(ui, select.target.id);
        // An entry has no menu, so its fields are the only response to a click.
        if (select.target.kind == TargetKind::kEntry && !Shows(ui, ViewById("server")) &&
            !(select.keeps_logs && DockView(ui) == ViewById("logs")))
            ui.settings.dock_view = ViewById("server");
    }
    void operator()(const AskWhy& ask) const {
        Ask(ui, ask.event_id);
        ui.lists_events = true;
        ui.pending_intents.Put(ask);  // The list scrolls to the event.
    }
    void operator()(const ShowWhyNot& show) const {
        ui.why_not_goal = show.goal;
        if (show.goal) places.back().in_present_mode = false;
    }
    void operator()(ShowLegend /*intent*/) const { ui.Open(Dialog::kLegend); }
    void operator()(const PlaceServers& place) const {
        ui.settings.custom_server_positions = place.positions;
    }
    void operator()(ShowBranches /*intent*/) const { ui.Open(Dialog::kBranches); }
    void operator()(const Explain& explain) const {
        ui.pending_intents.Put(explain);
        ui.Open(Dialog::kPalette);
    }
    void operator()(const OpenModelChecker& open) const {
        if (!open.query_text.empty()) ui.model_checker = {open.query_text};
        OpenTool(Screen::kModelChecker);
    }
    void operator()(ReconstructCluster reconstruct) const {
        OpenTool(Screen::kStateEditor);
        ui.pending_intents.Put(reconstruct);
    }
    void operator()(const ShowExperiment& show) const {
        ui.experiment_arguments = show.arguments;
        OpenTool(Screen::kExperiments);
    }
    void operator()(const ShowRules& show) const {
        ui.changed_rules = show.changed_rules;
        OpenTool(Screen::kRules);
    }
    void operator()(const EditDisk& edit) const {
        ui.pending_intents.Put(edit);
        OpenTool(Screen::kDiskEditor);
    }
    void operator()(ShowRuleHandler show) const { ui.pending_intents.Put(show); }
    void operator()(TakeScreenshot take) const {
        for (const Dialog menu : {Dialog::kPalette, Dialog::kMainMenu, Dialog::kToolsMenu,
                                  Dialog::kShareMenu, Dialog::kSpeedMenu})
            ui.Close(menu);
        ui.picture.menu_target = {};
        ui.screenshot = take;
    }
    void operator()(SwapScreens swap) const { ui.pending_intents.Put(swap); }
    void operator()(ReplaceExam replace) const { ui.pending_intents.Put(replace); }
    void operator()(ToggleTheme /*intent*/) const {
        ui.settings.theme = static_cast<ThemeKind>((static_cast<int>(ui.settings.theme) + 1) % 3);
    }
};

}  // namespace

void ApplyToUiState(UiState& ui, PlaceStack& places, const UiIntent& intent) {
    std::visit(UiIntentHandler{ui, places}, intent);
}

std::optional<ViewKind> FindViewById(std::string_view id) {
    // Users' scripts and `render` lines may have these names.
    if (id == "story") return ViewById("events");
    if (id == "inspector") return ViewById("server");
    if (id == "inside") return ViewById("internals");
    for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
        if (id == kViewSpecs[i].id) return static_cast<ViewKind>(i);
    }
    return std::nullopt;
}

void PutOnStage(UiState& ui, ViewKind view) {
    if (view == ui.settings.stage_view) return;
    const bool docked = DockView(ui) == view;
    if (docked) ui.settings.dock_view = ui.settings.stage_view;
    ui.settings.stage_view = view;
}

}  // namespace render::views
