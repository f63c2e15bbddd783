// Advances the workspace, draws the screen, and dispatches its intents.

#include "app/shell/frame.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "app/shell/dispatch.h"
#include "app/shell/file_intents.h"
#include "app/shell/follow_workspace.h"
#include "app/shell/view_input.h"
#include "imgui.h"
#include "render/picture/parts/annotations.h"
#include "render/screen/screen.h"

namespace app::shell {

void RunFrame(Workspace& workspace, views::UiState& ui, const render::UiFonts& fonts,
              const Platform& platform, raft::sim::Micros elapsed) {
    // Once time passes, the cluster forgets which fields its `given` commands have omitted.
    const auto& lines = workspace.saved_run().script().script.lines;
    const bool opens_table = ui.preferences_script_id < workspace.script_id() && !lines.empty() &&
                             lines.back().command.Is<raft::sim::AskReconstruct>();
    const bool is_covered = workspace.place().screen != views::Screen::kRun || ui.is_screen_blank;
    Run& visible = workspace.run();
    // The dialog offers, and exports, the whole branch.
    if (ui.IsOpen(views::Dialog::kExport)) visible.lesson().DiscardUndoneFuture();
    visible.document().SetAnimatesSteps(platform.animates_steps && !ui.settings.reduced_motion);
    if (is_covered) visible.lesson().FinishStep();
    workspace.FollowLook(ui.settings);  // The run may open a scene.
    workspace.Advance(is_covered || opens_table ? 0 : elapsed);
    FollowWorkspace(workspace, ui);
    ExpireNotice(workspace, ui, elapsed);
    if (opens_table &&
        workspace.saved_run().document().runner().finished(workspace.saved_run().history()))
        views::ApplyToUiState(ui, workspace.run_places(), views::ReconstructCluster{});
    workspace.analyses().Advance(ui, workspace.AllPlaces());
    AdvanceExport(workspace, ui);
    const render::Theme theme =
        views::ThemeFor(ui, workspace.place(), render::FromImgui(ImGui::GetIO().DisplaySize));
    render::ApplyStyle(theme);
    views::AppState app_state = AppStateOf(workspace, ui, ui, platform);
    const std::optional<views::AppState> demo =
        AdvanceDemo(workspace.place().screen, ui, platform, elapsed);
    if (demo) app_state.start_page_demo = &*demo;
    auto intents = views::DrawScreen({theme, fonts}, app_state, ui);
    if (ui.recording_state == views::Recording::kOn && platform.capture_frame) {
        const auto capture = [](const ImDrawList* /*list*/, const ImDrawCmd* command) {
            static_cast<const Platform*>(command->UserCallbackData)->capture_frame();
        };
        ImGui::GetForegroundDrawList()->AddCallback(capture, const_cast<Platform*>(&platform));
    }
    // A browser records the whole canvas, so there the page shows the indicator.
    if (platform.capture_frame && views::DrawRecordingIndicator({theme, fonts}, ui))
        intents.emplace_back(views::RecordVideo{.starts = false});
    // The commands of one frame come from one gesture, such as a drag across several links. A long
    // command defers the rest to later frames.
    core::UndoStack& undo_stack = workspace.run().document().undo_stack();
    if (workspace.pending_jobs() == nullptr) undo_stack.EndGesture();
    if (std::ranges::count_if(intents, &views::Intent::Is<raft::sim::Command>) > 1)
        undo_stack.BeginGesture();
    if (!intents.empty()) ForgetRecentItems(ui);
    // Intents are applied after drawing, so that each frame shows a consistent state.
    for (const views::AnyIntent& intent : intents) Dispatch(intent, workspace, ui, platform);
    EndUnfitModes(workspace);
}

void DrawForAudience(Workspace& workspace, views::Screen screen, views::UiState& ui,
                     views::UiState& lecturer_ui, const render::UiFonts& fonts,
                     const Platform& platform) {
    const render::Theme theme =
        views::ThemeFor(ui, workspace.place(), render::FromImgui(ImGui::GetIO().DisplaySize));
    render::ApplyStyle(theme);
    views::AppState app_state = AppStateOf(workspace, ui, lecturer_ui, platform);
    if (app_state.notice.is_user_response) app_state.notice = {};
    app_state.file_mistake = {};
    app_state.places.back().screen = screen;
    static_cast<void>(views::DrawScreen({.theme = theme, .fonts = fonts, .shows_controls = false},
                                        app_state, ui));
}

std::string CaptionOf(Run& run, views::UiState& ui, const raft::LocalizedText& step) {
    const Platform empty_platform;
    views::AppState app_state = AppStateOf(run, ui, empty_platform);
    AddStep(run, ui, app_state);
    AddFigureCommands(run, ui, app_state);
    const render::Theme theme = render::MakeTheme(ui.settings.theme);
    const render::UiFonts fonts;
    std::vector<views::Intent> intents;
    return views::VideoCaptionText(
        {{.theme = theme, .fonts = fonts, .shows_controls = !ui.bare_layout},
         app_state.history.cluster(),
         app_state,
         raft::explain::Translator(ui.settings.language, ui.settings.uses_classroom_names,
                                   &app_state.figure_settings->server_names),
         ui,
         intents},
        step);
}

views::PanelReport RunFigureView(Run& run, views::UiState& ui, const render::UiContext& ui_context,
                                 const views::PanelRequest& panel, const views::ViewFunction& draw,
                                 const render::Rect& area) {
    render::ApplyStyle(ui_context.theme);
    const Platform empty_platform;
    views::AppState app_state = AppStateOf(run, ui, empty_platform);
    const core::Activity activity = run.lesson().activity();
    if (panel.is_slide && activity == core::Activity::kInSideRun) {
        AddStep(run, ui, app_state);
    } else if (!panel.hides_focus) {
        AddFocusedEvent(run, app_state);
    }
    if (panel.is_slide && activity != core::Activity::kFree) AddEarlierCluster(run, app_state);
    return views::DrawViewForFigure(ui_context, app_state, ui, panel, draw, area);
}

}  // namespace app::shell
