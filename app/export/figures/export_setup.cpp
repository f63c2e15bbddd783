// Turns the options of an export into a run and a user-interface state.

#include "app/export/figures/export_setup.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/core/runs/export_script.h"
#include "app/export/slides/deck.h"
#include "render/state/layout.h"
#include "render/state/view_kinds.h"
#include "render/widgets/theme.h"

namespace app::exports {

namespace {

// Returns the tab that --view, --panel or --select asks for, in that order of priority.
std::optional<views::ViewKind> RequestedTab(const views::ExportOptions& options) {
    if (options.dock_view || IsSlide(options)) return options.dock_view;
    for (const views::PanelSwitch& panel : options.panel_switches) {
        if (panel.tab && panel.should_open) return panel.tab;
    }
    if (options.selection.kind == raft::course::TargetKind::kNone && options.selected_name.empty())
        return std::nullopt;
    return views::FindViewById("server");
}

// Enlarges the UI to the layout of a small window, since videos are read from far away.
// REQUIRES: `ui.bare_layout` and `ui.settings.theme` are set.
void ScaleForVideo(views::UiState& ui, views::PixelSize size, const core::LoadedScript& script) {
    const render::Vec2 pixels{static_cast<float>(size.width), static_cast<float>(size.height)};
    const float height = HasLessonLayout(script.kind) ? 630 : 540;
    const float aspect = ui.bare_layout->main_view_only ? 1.3F : 16.0F / 9;
    const float scale = std::min(pixels.x / aspect, pixels.y) / height;
    ui.settings.user_ui_scale =
        scale / views::SuggestedScale(pixels) / render::MakeTheme(ui.settings.theme).scale;
}

}  // namespace

bool OpensWindowPanel(const views::ExportOptions& options) {
    return std::ranges::any_of(options.panel_switches, [](const views::PanelSwitch& panel) {
        return panel.should_open && panel.tab;
    });
}

bool IsSlide(const views::ExportOptions& options) {
    return options.main_view_only || (options.video && !OpensWindowPanel(options));
}

core::Workspace WorkspaceFor(const views::ExportOptions& options, core::LoadedScript script) {
    if ((IsSlide(options) || options.figure) && !options.page) RemoveInvitations(script);
    // Otherwise the first frame would switch to the tab that the scenario prefers.
    if (const auto tab = RequestedTab(options)) script.dock_view_id = views::RowOf(*tab).id;
    return core::Workspace(std::move(script));
}

views::UiState UiStateFor(const views::ExportOptions& options, const core::LoadedScript& script) {
    views::UiState ui;
    ui.is_screenshot = !options.video;
    ui.settings.theme = options.theme;
    ui.settings.language = options.language;
    ui.settings.uses_classroom_names = script.use_student_names;
    ui.picture.selected_target = options.selection;
    ui.settings.custom_server_positions = options.server_positions;
    ui.allows_partial_positions = true;
    if (IsSlide(options)) {
        ui.bare_layout = {.title = options.video ? options.video->title : "",
                          .main_view_only = options.main_view_only};
        ui.settings.dock_view =
            views::FindViewById(script.dock_view_id).value_or(views::ViewById("logs"));
        ui.caption_open = options.video || options.page;
        if (options.video) ScaleForVideo(ui, options.size, script);
    }
    for (const views::PanelSwitch& panel : options.panel_switches) {
        if (panel.visibility_field != nullptr) ui.*panel.visibility_field = panel.should_open;
        if (panel.dialog) panel.should_open ? ui.Open(*panel.dialog) : ui.Close(*panel.dialog);
    }
    if (const auto tab = RequestedTab(options)) ui.settings.dock_view = *tab;
    // If the dock shows the requested view, swap the two.
    if (options.main_view) {
        const views::ViewKind previous_main_view = ui.settings.stage_view;
        ui.settings.stage_view = *options.main_view;
        if (ui.settings.dock_view == ui.settings.stage_view)
            ui.settings.dock_view = previous_main_view;
    }
    return ui;
}

Result<core::Workspace> WorkspaceFor(core::Run& window, const views::UiState& window_ui,
                                     const views::ExportRequest& request) {
    const auto text = core::ExportScriptText(window, window_ui, request);
    if (!text.ok()) return Error{text.error()};
    auto script = core::LoadScriptText("", text.value());
    if (!script.ok()) return Error{script.error()};
    // A warning about an annotation should name the line that its author wrote.
    const auto& own_lines = window.script().script.lines;
    for (raft::sim::Script::Line& line : script.value().script.lines) {
        if (!line.command.Is<raft::sim::Annotation>()) continue;
        const auto own =
            std::ranges::find(own_lines, line.command, &raft::sim::Script::Line::command);
        if (own != own_lines.end()) line = *own;
    }
    return WorkspaceFor(request.options, std::move(script.value()));
}

Result<Figure> DrawRequestedFigure(core::Run& window, const views::UiState& window_ui,
                                   const views::ExportRequest& request) {
    if (request.experiment)
        return DrawFigure(*request.experiment, window_ui.settings.language,
                          FigureOptions().width_mm, false);
    auto replay = WorkspaceFor(window, window_ui, request);
    if (!replay.ok()) return Error{replay.error()};
    views::UiState ui = UiStateFor(request.options, replay.value().run().script());
    return DrawFigure(replay.value().run(), ui, request.options.figure.value());
}

views::FigurePreview PreviewFigure(core::Run& window, const views::UiState& window_ui,
                                   const views::ExportRequest& request) {
    const auto figure = DrawRequestedFigure(window, window_ui, request);
    if (!figure.ok()) return {.error = figure.error()};
    std::vector<raft::LocalizedText> warnings = figure.value().warnings;
    if (!figure.value().missing_characters.empty())
        warnings.push_back(figure.value().missing_characters);
    return {.display_list = figure.value().drawing,
            .alt_text = figure.value().alt_text,
            .size = SizeTextOf(figure.value()),
            .warnings = std::move(warnings),
            .page_count = figure.value().height_mm() / kPageHeightMm};
}

}  // namespace app::exports
