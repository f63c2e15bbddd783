// Opens and closes screens and dialogs, and applies the intents that change only UI state.
#include "render/state/ui_state.h"

#include <algorithm>
#include <variant>

#include "render/state/view_kinds.h"

namespace render::views {

void UiState::Open(Screen new_screen) {
    dialogs.clear();
    if (new_screen == screen) return;
    const bool is_tool = new_screen != Screen::kRun && new_screen != Screen::kStart;
    // A tool that is already open below this one is not opened twice.
    const auto first_closed = std::ranges::find_if(origins, [&](const Origin& origin) {
        return origin.run_id == run_id && (!is_tool || origin.screen == new_screen);
    });
    if (is_tool && first_closed == origins.end()) {
        PushOrigin();
    } else {
        origins.erase(first_closed, origins.end());
    }
    screen = new_screen;
}

void UiState::PushOrigin() {
    origins.push_back({run_id, screen, settings.theme, settings.stage_view, settings.dock_view,
                       in_present_mode, shows_title_slide, shows_all_panels});
}

bool UiState::PopOrigin() {
    if (origins.empty() || origins.back().run_id != run_id) return false;
    const Origin& origin = origins.back();
    screen = origin.screen;
    // The class must see its slide as before. Elsewhere, a new theme is the user's preference.
    if (origin.in_present_mode) settings.theme = origin.theme;
    settings.stage_view = origin.stage_view;
    settings.dock_view = origin.dock_view;
    in_present_mode = origin.in_present_mode;
    shows_title_slide = origin.shows_title_slide;
    shows_all_panels = origin.shows_all_panels;
    origins.pop_back();
    return true;
}

void UiState::Open(Dialog dialog) {
    Close(dialog);
    dialogs.push_back(dialog);
}

void UiState::Close(Dialog dialog) {
    std::erase(dialogs, dialog);
}

bool UiState::CloseTop() {
    if (!dialogs.empty()) {
        dialogs.pop_back();
        return true;
    }
    if (screen == Screen::kRun) return false;
    if (!PopOrigin()) screen = Screen::kRun;
    return true;
}

bool UiState::IsOpen(Dialog dialog) const {
    return std::ranges::count(dialogs, dialog) > 0;
}

std::optional<Dialog> UiState::top_dialog() const {
    return dialogs.empty() ? std::nullopt : std::optional(dialogs.back());
}

ViewKind UpperSideView(const UiState& ui) {
    // Present mode has no tabs, so the rules take the place of the logs.
    if (ui.in_present_mode && ui.settings.dock_view == ViewById("rules") &&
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
    return view == DockView(ui) && ui.layout.tabbed_panel.height() > 0;
}

namespace {

// Shows the "why?" card below the event list if that is visible, or else in the Server tab.
void Ask(UiState& ui, std::uint64_t event) {
    ui.why_event_id = event;
    ui.why_not_goal.reset();  // That card would cover the answer.
    if (!Shows(ui, ViewById("server")) && !Shows(ui, ViewById("events"))) {
        ui.settings.dock_view = ViewById("server");
    }
}

struct UiIntentHandler {
    UiState& ui;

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
        ui.lists_events = ui.scroll_to_why_event = true;
    }
    void operator()(const ShowWhyNot& show) const {
        ui.why_not_goal = show.goal;
        if (show.goal) ui.in_present_mode = false;
    }
    void operator()(ShowLegend /*intent*/) const { ui.Open(Dialog::kLegend); }
    void operator()(const PlaceServers& place) const {
        ui.settings.custom_server_positions = place.positions;
    }
    void operator()(ShowBranches /*intent*/) const { ui.Open(Dialog::kBranches); }
    void operator()(const Explain& explain) const {
        ui.palette_initial_text = explain.palette_text;
        ui.Open(Dialog::kPalette);
    }
    void operator()(const OpenModelChecker& open) const {
        ui.Open(Screen::kModelChecker);
        ui.model_checker_query = open.query_text;
    }
    void operator()(ReconstructCluster /*intent*/) const {
        ui.Open(Screen::kStateEditor);
        ui.reconstructs_cluster = true;
    }
    void operator()(const ShowExperiment& show) const {
        ui.experiment_arguments = show.arguments;
        ui.Open(Screen::kExperiments);
    }
    void operator()(const ShowRules& show) const {
        ui.changed_rules = show.changed_rules;
        ui.Open(Screen::kRules);
    }
    void operator()(const EditDisk& edit) const {
        ui.edited_disk_slot = edit.server_slot;
        ui.Open(Screen::kDiskEditor);
    }
    void operator()(ToggleTheme /*intent*/) const {
        ui.settings.theme = static_cast<ThemeKind>((static_cast<int>(ui.settings.theme) + 1) % 3);
    }
};

}  // namespace

void ApplyToUiState(UiState& ui, const UiIntent& intent) {
    std::visit(UiIntentHandler{ui}, intent);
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
