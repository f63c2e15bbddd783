// Draws a frame: lays out the panels, draws the dock and the stage, then dialogs and overlays.
#include "render/screen/screen.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <span>
#include <string>

#include "raft/base/text.h"
#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/actions/menu_content.h"
#include "render/course/course.h"
#include "render/course/large_text.h"
#include "render/dialogs/dialogs.h"
#include "render/html/html_page.h"
#include "render/panels/definitions.h"
#include "render/panels/why_not_card.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/picture.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"
#include "render/tools/tools.h"
#include "render/widgets/text_log.h"

namespace render::views {

namespace {

// Returns `UiState::scale` with only as much of the user's enlargement as leaves room for the
// smallest layout that has the cluster and all playback controls. Present mode has no menu that
// could take the place of the action bar.
float ScaleThatFits(const UiState& ui, const Place& place, Vec2 window) {
    const Vec2 smallest = window.x < window.y     ? Vec2{336, 540}
                          : place.in_present_mode ? Vec2{640, 360}
                                                  : Vec2{426, 240};
    const float limit =
        std::min(window.x / smallest.x, window.y / smallest.y) / MakeTheme(ui.settings.theme).scale;
    return std::min(ui.scale, std::max(limit, ui.scale / ui.settings.user_ui_scale));
}

}  // namespace

Theme ThemeFor(const UiState& ui, const Place& place, Vec2 window) {
    // Present mode uses the layout of a 960x540 window at any size.
    const float presentation_scale =
        std::min(window.x / 960, window.y / 540) / MakeTheme(ui.settings.theme).scale;
    const bool is_projected = place.in_present_mode || IsEmbedded(ui);
    const float scale = ScaleThatFits(ui, place, window);
    return ThemeWithin(window, ui.settings.theme,
                       is_projected ? std::max(scale, presentation_scale) : scale);
}

// ---- The dock, whose tabs overflow into a menu, and the stage ----

namespace {

constexpr float kDockHeaderHeight = 38;
constexpr float kMoreCaretWidth = 14;
constexpr const char* kMoreId = "###more-tabs";
constexpr ViewSpec kGoalTab{.id = "goal",
                            .name = _("Goal"),
                            .description = _("What the challenge asks for, and its hints.")};

TextStyle TabStyle(const Theme& theme, bool current) {
    return {current ? theme.accent : theme.text_muted, theme.font_size.body, FontKind::kSemiBold};
}

float TabWidth(const View& view, Canvas& canvas, const MsgId& name) {
    return canvas.MeasureText(view.translator.Say(name), TabStyle(view.theme, false)).x +
           2 * view.theme.spacing.small;
}

// Returns whether it was clicked.
bool DrawTab(const View& view, Canvas& canvas, const ViewSpec& spec, bool current,
             const Rect& box) {
    const Theme& theme = view.theme;
    ImGui::PushID(spec.id);
    const bool clicked = InvisibleButtonAt("###tab", box);
    const bool hovered = ImGui::IsItemHovered();
    // After a click, the tooltip would cover the view that it has opened.
    if (!current) TooltipForLastItem(view, view.Say(spec.description));
    ImGui::PopID();
    TextStyle style = TabStyle(theme, current);
    if (hovered && !current) style.color = theme.text;
    const float left = box.min.x + theme.spacing.small;
    canvas.Text({left, box.center().y}, view.translator.Say(spec.name), style);
    if (!current) return clicked;
    canvas.FillRect(
        {{left, box.max.y - theme.thick_stroke}, {box.max.x - theme.spacing.small, box.max.y}}, 1,
        theme.accent);
    return clicked;
}

void SelectTab(UiState& ui, ViewKind kind) {
    // The first tab is stored as the default, with which Present mode shows the logs.
    const bool is_default = kind == kMainTabs[0] && !ui.layout.is_compact;
    ui.settings.dock_view = is_default ? ViewById("logs") : kind;
    ui.shows_goal = false;
}

// Draws the button and the menu for the views that have no tab.
void DrawMoreTabs(const View& view, Canvas& canvas, std::span<const ViewKind> tabs,
                  const Rect& box) {
    const Theme& theme = view.theme;
    if (InvisibleButtonAt("###more", box)) ImGui::OpenPopup(kMoreId);
    TextStyle style = TabStyle(theme, false);
    if (ImGui::IsItemHovered()) style.color = theme.text;
    TooltipForLastItem(view, view.Say(_("More views")));
    const float y = box.center().y;
    canvas.Text({box.min.x + theme.spacing.small, y}, view.Say(_("More")), style);
    DrawIcon(canvas, Icon::kCaretDown, {box.max.x - 11 * theme.scale, y}, 10 * theme.scale,
             style.color);
    if (!ImGui::BeginPopup(kMoreId)) return;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    const float width = 200 * theme.scale;
    if (!view.ui.shows_goal) {
        if (DrawMenuRow(view, {.label = view.Say(_("Enlarge this view"))}, false, width)) {
            PutOnStage(view.ui, DockView(view.ui));
            ImGui::CloseCurrentPopup();
        }
        DrawMenuSeparator(view, width);
    }
    for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
        const auto kind = static_cast<ViewKind>(i);
        if (Shows(view.ui, kind) || std::ranges::count(tabs, kind) > 0) continue;
        const MenuRow row{.label = view.translator.Say(RowOf(kind).name)};
        if (!DrawMenuRow(view, row, false, width)) continue;
        view.ui.settings.dock_view = kind;
        view.ui.shows_goal = false;
        ImGui::CloseCurrentPopup();
    }
    if (EscapePressed()) ImGui::CloseCurrentPopup();
    ImGui::PopStyleVar();
    ImGui::EndPopup();
}

// Returns the tabs that fit into `available` pixels. The current view always has one.
std::vector<ViewKind> TabsWithin(const View& view, Canvas& canvas, float available) {
    const UiState& ui = view.ui;
    const ViewKind current = DockView(ui);
    std::vector<ViewKind> tabs(std::begin(kMainTabs), std::end(kMainTabs));
    if (ui.layout.is_compact) tabs.insert(tabs.begin(), UpperSideView(ui));
    std::erase(tabs, ui.settings.stage_view);
    if (std::ranges::count(tabs, current) == 0) tabs.push_back(current);
    for (const ViewKind tab : tabs) available -= TabWidth(view, canvas, RowOf(tab).name);
    for (std::size_t i = tabs.size(); i-- > 0 && available < 0;) {
        if (tabs[i] == current) continue;
        available += TabWidth(view, canvas, RowOf(tabs[i]).name);
        tabs.erase(tabs.begin() + static_cast<std::ptrdiff_t>(i));
    }
    return tabs;
}

void DrawDockTabs(const View& view, const Rect& head) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    float x = head.min.x + theme.spacing.small;
    const auto take = [&](float width) {
        x += width;
        return Rect{{x - width, head.min.y}, {x, head.max.y}};
    };
    const float more_width = TabWidth(view, canvas, _("More")) + kMoreCaretWidth * theme.scale;
    const auto draw_tab = [&](const ViewSpec& spec, bool current) {
        return DrawTab(view, canvas, spec, current, take(TabWidth(view, canvas, spec.name)));
    };
    UiState& ui = view.ui;
    if (view.app_state.challenge != nullptr && draw_tab(kGoalTab, ui.shows_goal))
        ui.shows_goal = true;
    const std::vector<ViewKind> tabs = TabsWithin(view, canvas, head.max.x - more_width - x);
    for (const ViewKind tab : tabs) {
        if (draw_tab(RowOf(tab), !ui.shows_goal && DockView(ui) == tab)) SelectTab(ui, tab);
    }
    DrawMoreTabs(view, canvas, tabs, take(more_width));
}

// Draws a view as a tab or on the stage. In a small window, it scrolls instead of being cut off.
void DrawViewInPanel(const View& view, ViewKind kind, const Rect& area) {
    constexpr float kRoomyHeight = 190;  // A laptop's dock, to which every view adapts.
    const float height = RowOf(kind).height_min * view.theme.scale;
    if (area.height() >= std::min(height, kRoomyHeight * view.theme.scale))
        return DrawWith(RowOf(kind).draw, view, area);
    BeginPanel(RowOf(kind).id, area, view.theme.panel_fill, /*scrolls=*/true);
    const Vec2 corner = area.min - Vec2{0, ImGui::GetScrollY()};
    const Vec2 size{area.width() - ImGui::GetStyle().ScrollbarSize, height};
    DrawWith(RowOf(kind).draw, view, {corner, corner + size});
    EndScrollingText(corner.y + height);
}

void DrawDockPanel(const View& view, const Rect& area) {
    // Present mode has this panel only for a goal.
    if (view.ui.layout.is_presentation) return DrawGoal(view, area);
    const float header_bottom = std::round(area.min.y + kDockHeaderHeight * view.theme.scale);
    // A click on the tabs takes effect in the next frame, so that no view is drawn twice.
    const Rect body{{area.min.x, header_bottom}, area.max};
    view.ui.shows_goal ? DrawGoal(view, body) : DrawViewInPanel(view, DockView(view.ui), body);
    const Rect head{area.min, {area.max.x, header_bottom}};
    BeginPanel("###dock", head, view.theme.panel_fill);
    DrawDockTabs(view, head);
    EndPanel();
}

// Names the servers that a slide hides, which the action bar still offers, at the top of `area`,
// and removes that line from `area`.
void DrawHiddenServersNote(const View& view, Rect& area) {
    const std::vector<raft::NodeId>& hidden = SettingsOf(view).hidden_servers;
    if (hidden.empty() || !view.shows_controls || view.app_state.narration.slide.title.empty())
        return;
    const Theme& theme = view.theme;
    const Rect line{area.min, {area.max.x, std::round(area.min.y + 1.6F * theme.font_size.small)}};
    BeginPanel("###hidden-servers", line, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    std::vector<std::string> names(hidden.size());
    std::ranges::transform(hidden, names.begin(),
                           [&](raft::NodeId id) { return view.translator.Server(id); });
    const std::string list = raft::Join(names, view.Say(_(", ", "between servers")));
    DrawEllipsized(canvas, {line.min.x + theme.spacing.medium, line.center().y},
                   view.translator.Say(_("Hidden on this slide: {servers}"), {{"servers", list}}),
                   {theme.text_muted, theme.font_size.small},
                   line.width() - 2 * theme.spacing.medium);
    EndPanel();
    area.min.y = line.max.y;
}

// Draws a slide's points, diagram or view in place of the cluster, because its caption describes
// them. Returns false, drawing nothing, if it has none or another panel already shows the view.
bool DrawSlideOnStage(const View& view, const Rect& area) {
    const Narration& narration = view.app_state.narration;
    if (!narration.slide.bullet_points.empty()) return DrawSlideContent(view, area);
    if (view.ui.settings.stage_view != ViewById("ring") || narration.has_left_page()) return false;
    const auto view_kind = FindViewById(narration.slide.view_id);
    if (view_kind && Shows(view.ui, *view_kind)) return false;
    // The text is at least as large as in the other panels, unless that would cut the view off.
    constexpr Vec2 kNeededSize{380, 140};
    const float min_scale =
        std::min({view.theme.scale, area.width() / kNeededSize.x, area.height() / kNeededSize.y});
    return DrawSlideContent(view, area, min_scale);
}

// Draws the main view. Any view but the cluster gets a heading with a button to close it.
void DrawStagePanel(const View& view, Rect area) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    DrawExampleStrip(view, area);
    DrawHiddenServersNote(view, area);
    if (DrawSlideOnStage(view, area)) return;
    if (ui.settings.stage_view == ViewById("ring"))
        return view.ShowsPageText() ? DrawRingWithDetailLine(view, area) : DrawRing(view, area);
    const Rect head{area.min,
                    {area.max.x, std::round(area.min.y + kDockHeaderHeight * theme.scale)}};
    DrawViewInPanel(view, ui.settings.stage_view, {{area.min.x, head.max.y}, area.max});
    BeginPanel("###stage-head", head, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float y = head.center().y;
    canvas.Text({head.min.x + theme.spacing.large, y},
                view.translator.Say(RowOf(ui.settings.stage_view).name),
                {theme.text, theme.font_size.large, FontKind::kSemiBold});
    const std::string back_label = view.translator.Say(_("Back to the cluster"));
    const TextStyle link_style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    const float left =
        head.max.x - theme.spacing.large - canvas.MeasureText(back_label, link_style).x;
    if (TextLink(view, "###ring-back", back_label, {left, y}, link_style).clicked) {
        PutOnStage(ui, ViewById("ring"));
    }
    EndPanel();
}

// ---- The whole screen ----

void BeginScreen(const Theme& theme, Vec2 size) {
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ToImgui(size));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, ToImguiVec4(theme.panel_fill));
    ImGui::Begin("###screen", nullptr, kBareWindowFlags | ImGuiWindowFlags_NoBringToFrontOnFocus);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
}

bool IsShown(const Rect& panel) {
    return panel.width() > 0 && panel.height() > 0;
}

// Draws the border between two panels. Returns true while it is `movable` and being dragged.
bool DrawSplitter(const View& view, const char* id, Vec2 from, Vec2 to, bool movable) {
    const float half = movable ? 3 * view.theme.scale : 1;
    const bool is_vertical = to.y > from.y;
    const Vec2 half_thickness = is_vertical ? Vec2{half, 0} : Vec2{0, half};
    const Rect rect{from - half_thickness, to + half_thickness};
    BeginPanel(id, rect, Color{0, 0, 0, 0});
    PointerAreaAt("###grip", rect);
    const bool active = movable && ImGui::IsItemActive();
    Stroke stroke{view.theme.border, view.theme.thin_stroke};
    if (active || (movable && ImGui::IsItemHovered())) {
        ImGui::SetMouseCursor(is_vertical ? ImGuiMouseCursor_ResizeEW : ImGuiMouseCursor_ResizeNS);
        stroke = {view.theme.accent, 2};
    }
    WindowCanvas(view).Line(from, to, stroke);
    EndPanel();
    return active;
}

void DrawSplitters(const View& view, const ScreenLayout& layout) {
    const Vec2 pointer = FromImgui(ImGui::GetMousePos());
    const float scale = view.theme.scale;
    UiState& ui = view.ui;
    const Rect& dock = layout.tabbed_panel;
    const float top =
        (layout.action_bar.max.x > dock.min.x ? layout.action_bar : layout.top_bar).max.y;
    if (IsShown(dock) && dock.min.x > 0 &&
        DrawSplitter(view, "###side-edge", {dock.min.x, top}, {dock.min.x, dock.max.y}, true)) {
        ui.settings.side_panel_width = std::max((dock.max.x - pointer.x) / scale, 1.0F);
    }
    if (IsShown(dock) && dock.min.y > layout.top_bar.max.y &&
        DrawSplitter(view, "###dock-edge", dock.min, {dock.max.x, dock.min.y},
                     !layout.is_compact)) {
        ui.settings.logs_height = std::max((pointer.y - layout.logs.min.y) / scale, 1.0F);
    }
}

// Sets `UiState::layout`.
void LayOut(const View& view, Vec2 size) {
    UiState& ui = view.ui;
    ui.layout.is_presentation = view.place().in_present_mode;  // For `UpperSideView`.
    const bool has_timeline_lanes = HasTimelineLanes(view);
    const LayoutOptions options{
        .scale = view.theme.scale,
        .side_panel_width = ui.settings.side_panel_width,
        .logs_height = ui.settings.logs_height,
        .server_count = view.cluster.servers().size(),
        .shows_side_panels = ui.side_panels_open,
        .has_tall_dock = ui.why_not_goal || ui.why_event_id,
        .has_long_logs = HasLongLogs(view) && UpperSideView(ui) == ViewById("logs"),
        .has_goal = view.app_state.challenge != nullptr,
        .shows_caption = ui.caption_open || !ui.is_screenshot,
        .shows_suggestion = ui.settings.shows_suggestions && view.shows_controls &&
                            !view.cluster.is_read_only() && !has_timeline_lanes &&
                            IsFreeRun(view.app_state.narration.kind) &&
                            view.app_state.challenge == nullptr,
        .has_timeline_lanes = has_timeline_lanes,
        .narration_height = NarrationHeight(view),
        .action_bar_height = [&](float width) { return ActionBarHeight(view, width); }};
    ui.layout = view.place().in_present_mode
                    ? LayOutPresentation(size, TopBarHeight(size, options.scale), options)
                    : LayOutScreen(size, options);
}

void DrawPresentedTimeline(const View& view, const Rect& rect) {
    const float scale = rect.height() / kTimelineLanesHeight;
    const Theme theme =
        MakeTheme(view.ui.settings.theme, scale / MakeTheme(view.ui.settings.theme).scale);
    const Vec2 margin{theme.spacing.medium, 0};
    BeginPanel("###timeline", rect, theme.panel_fill);
    DrawTimelineStrip(WithTheme(view, theme), {rect.min + margin, rect.max - margin});
    EndPanel();
}

void DrawPanels(const View& view, const ScreenLayout& layout) {
    DrawTopBar(view, layout.top_bar);
    if (IsShown(layout.logs)) DrawWith(RowOf(UpperSideView(view.ui)).draw, view, layout.logs);
    if (IsShown(layout.action_bar)) DrawActionBar(view, layout.action_bar);
    DrawStagePanel(WithTheme(view, PictureTheme(view)), layout.main_view);
    if (IsShown(layout.suggestion)) DrawSuggestion(view, layout.suggestion);
    if (IsShown(layout.caption) && NarrationHeight(view) > 0) {
        DrawNarration(view, layout.caption);
    } else if (IsShown(layout.caption)) {
        DrawStepCaption(view, layout.caption);
    }
    const auto picture_anchor_count = view.report != nullptr ? std::ssize(view.report->anchors) : 0;
    if (IsShown(layout.tabbed_panel))
        (view.ui.why_not_goal ? DrawWhyNotCard : DrawDockPanel)(view, layout.tabbed_panel);
    // An annotation uses the last anchor of its target, and should not move when a tab is opened.
    if (view.report != nullptr) {
        std::vector<Anchor>& anchors = view.report->anchors;
        std::rotate(anchors.begin(), anchors.begin() + picture_anchor_count, anchors.end());
    }
    if (IsShown(layout.playback_bar)) DrawTransportBar(view, layout.playback_bar);
    if (IsShown(layout.timeline)) DrawPresentedTimeline(view, layout.timeline);
    DrawSplitters(view, layout);
}

// Draws the layout of present mode for a video or a screenshot, with a title instead of controls.
void DrawBareLayout(const View& view, Vec2 size) {
    const Theme& theme = view.theme;
    const UiState& ui = view.ui;
    const std::string& title = ui.bare_layout->title;
    const bool shows_side_panel = !ui.bare_layout->main_view_only && ui.side_panels_open &&
                                  ui.settings.dock_view != ui.settings.stage_view;
    // The caption is at the top, because a video player's controls cover the bottom.
    const float title_height = title.empty() ? 0 : std::round(size.y * 0.11F);
    const bool records_play = view.InPlay() && ui.caption_open && !ui.bare_layout->caption;
    const bool tells_steps =
        (ui.bare_layout->is_interactive || records_play) && !view.ShowsPageText();
    const bool has_caption = ui.caption_open || tells_steps;
    ScreenLayout layout = LayOutPresentation(
        size, title_height + (has_caption ? size.y * 0.15F : 0),
        {.scale = theme.scale,
         .shows_side_panels = shows_side_panel,
         .has_long_logs = HasLongLogs(view) && ui.settings.dock_view == ViewById("logs"),
         .has_goal = view.app_state.challenge != nullptr && ui.bare_layout->is_interactive,
         .shows_caption = false,
         .has_timeline_lanes = !ui.bare_layout->main_view_only && !ui.bare_layout->is_interactive &&
                               HasTimelineLanes(view)});
    if (has_caption) layout.caption = {{0, title_height}, layout.top_bar.max};
    layout.top_bar.max.y = title_height;
    ImguiCanvas canvas = WindowCanvas(view);
    if (!title.empty()) {
        TextStyle style{theme.text, layout.top_bar.height() * 0.58F, FontKind::kSemiBold,
                        Align::kCenter};
        const float available = size.x - 2 * theme.spacing.large;
        style.size *= Clamp(available * 0.97F / canvas.MeasureText(title, style).x, 0.5F, 1.0F);
        if (view.fonts.text_log != nullptr && canvas.MeasureText(title, style).x > available)
            view.fonts.text_log->NoteMisfit(title);
        DrawEllipsized(canvas, layout.top_bar.center(), title, style, available);
    }
    if (has_caption) (tells_steps ? DrawStepCaption : DrawCaption)(view, layout.caption);
    if (IsShown(layout.logs)) DrawWith(RowOf(ui.settings.dock_view).draw, view, layout.logs);
    if (IsShown(layout.tabbed_panel)) DrawGoal(view, layout.tabbed_panel);
    if (IsShown(layout.timeline)) DrawPresentedTimeline(view, layout.timeline);
    Rect stage = layout.main_view;
    DrawExampleStrip(view, stage);
    if (ui.settings.stage_view == ViewById("ring"))
        return tells_steps ? DrawRing(view, stage) : DrawRingWithDetailLine(view, stage);
    if (!view.cluster.options().node.bugs.List().empty()) {
        // The cluster view draws its own bug banner.
        const Rect head{stage.min, {stage.max.x, stage.min.y + kDockHeaderHeight * theme.scale}};
        DrawBugBanner(view, canvas, head.Inset(theme.spacing.tight));
        stage.min.y = head.max.y;
    }
    DrawWith(RowOf(ui.settings.stage_view).draw, view, stage);
}

View WithoutControlsIfBare(View view) {
    view.shows_controls = view.shows_controls && !IsEmbedded(view.ui);
    view.UpdatePicture();
    return view;
}

using DrawDialog = void (*)(const View&, Vec2 screen);

DrawDialog DialogFunctionOf(Dialog dialog) {
    switch (dialog) {
        case Dialog::kPalette:
            return DrawPalette;
        case Dialog::kMainMenu:
        case Dialog::kToolsMenu:
        case Dialog::kShareMenu:
            return DrawTopMenu;
        case Dialog::kSpeedMenu:
            return DrawSpeedMenu;
        case Dialog::kOptions:
            return DrawOptionsDialog;
        case Dialog::kOpen:
            return DrawOpenDialog;
        case Dialog::kRecentWork:
            return DrawRecentWork;
        case Dialog::kSettings:
            return DrawSettingsDialog;
        case Dialog::kHelp:
            return DrawHelpDialog;
        case Dialog::kLegend:
            return DrawLegendDialog;
        case Dialog::kEvidence:
            return DrawEvidence;
        case Dialog::kBranches:
        case Dialog::kRenameBranch:
            return DrawBranchList;
        case Dialog::kBookmark:
            return DrawBookmarkDialog;
        case Dialog::kSave:
            return DrawSaveDialog;
        case Dialog::kBrowse:
            return DrawBrowseDialog;
        case Dialog::kExport:
            return DrawExportDialog;
        case Dialog::kQrCode:
            return DrawQrCodeDialog;
        case Dialog::kAllSlides:
            return DrawSlideOverview;
        case Dialog::kDefinition:
            return DrawDefinition;
        case Dialog::kConfirmation:
            return DrawConfirmation;
    }
    RAFT_CHECK(false);
}

DrawView ScreenFunctionOf(Screen screen) {
    switch (screen) {
        case Screen::kStart:
            return DrawStartPage;
        case Screen::kMockExam:
            return DrawMockExamScreen;
        case Screen::kTakeaways:
            return DrawTakeawaysScreen;
        case Screen::kFailure:
            return DrawFailureScreen;
        case Screen::kRules:
            return DrawRulesScreen;
        case Screen::kScenarios:
            return DrawScenariosScreen;
        case Screen::kModelChecker:
            return DrawModelCheckerScreen;
        case Screen::kExperiments:
            return DrawExperimentScreen;
        case Screen::kStateEditor:
        case Screen::kDiskEditor:
            return DrawStateEditor;
        case Screen::kRun:
            break;
    }
    RAFT_CHECK(false);
}

// Draws any screen but the run, below the top bar.
void DrawCoveringScreen(const View& view, Vec2 size) {
    UiState& ui = view.ui;
    // A text field would take Escape as a request to revert its text.
    if (view.screen() != Screen::kStart && ui.dialogs.empty() && ImGui::GetIO().WantTextInput &&
        EscapePressed()) {
        view.PostIntent(Return{});
        ui.needs_another_frame = true;
        return;
    }
    const DrawView draw = ScreenFunctionOf(view.screen());
    if (HtmlLayoutOf(view) != HtmlLayout::kDrawn) return draw(view, {{}, size});
    const float bar_height = TopBarHeight(size, view.theme.scale);
    DrawTopBar(view, {{}, {size.x, bar_height}});
    draw(view, {{0, bar_height}, size});
}

void DrawRun(View view, const ScreenLayout& layout, Vec2 size) {
    DrawAnnotated(view, PictureTheme(view), [&] {
        switch (view.run_layout()) {
            case RunLayout::kPanels:
            case RunLayout::kPresent:
                return DrawPanels(view, layout);
            case RunLayout::kBare:
                return DrawBareLayout(WithoutControlsIfBare(view), size);
            case RunLayout::kLesson:
                return DrawLesson(WithoutControlsIfBare(view), size);
            case RunLayout::kSlide:
                return DrawSlidePage(WithoutControlsIfBare(view), size);
            case RunLayout::kInset:  // It has no run in the workspace.
                break;
        }
    });
    DrawPageControls(view);
}

// Returns the panel for the toast, if one that does not show the cluster has room for it.
std::optional<Rect> ToastPanel(const View& view) {
    const UiState& ui = view.ui;
    if (view.screen() != Screen::kRun || view.OnSlide() || ui.bare_layout) return std::nullopt;
    if (view.InLesson()) {
        const auto layout = LayOutLargeText(view);
        return layout ? std::optional(layout->text) : std::nullopt;
    }
    if (!IsShown(ui.layout.tabbed_panel) || DockView(ui) == ViewById("ring")) return std::nullopt;
    return ui.layout.tabbed_panel;
}

void DrawDialogs(const View& view, Vec2 screen) {
    const bool is_asking = view.ui.top_dialog() == Dialog::kConfirmation;
    if (view.app_state.damaged_file_error != nullptr && !is_asking)
        return DrawDamagedFileDialog(view, screen);
    if (const auto top = view.ui.top_dialog()) DialogFunctionOf (*top)(view, screen);
    if (!is_asking) DrawJobDialog(view, screen);
}

// Returns the names that replace S1, S2 and so on. Long real names do not.
std::vector<std::string> ServerNames(const AppState& app_state, Screen screen) {
    // These screens draw clusters of their own.
    if (IsCourseScreen(screen) || screen == Screen::kRules || screen == Screen::kExperiments)
        return {};
    const raft::sim::Cluster& cluster = app_state.history.cluster();
    if (const auto* const names = cluster.short_names()) return *names;
    if (!cluster.real_names().empty()) return {};
    return app_state.figure_settings != nullptr ? app_state.figure_settings->server_names
                                                : std::vector<std::string>();
}

// Returns a number that differs for each screen and each dialog on it.
int PlaceNumber(Screen screen, const UiState& ui) {
    const int dialog = ui.dialogs.empty() ? 0 : 1 + static_cast<int>(ui.dialogs.back());
    return static_cast<int>(screen) + 256 * dialog;
}

// Notes the input device, and starts the frame of the keyboard focus.
void BeginInput(UiState& ui, Screen screen) {
    const ImGuiIO& io = ImGui::GetIO();
    if (ImGui::IsAnyMouseDown()) ui.is_touch_input = io.MouseSource == ImGuiMouseSource_TouchScreen;
    if (ImGui::IsKeyPressed(ImGuiKey_Tab)) ui.is_touch_input = false;
    // The palette and the context menu have their own use for Tab, and these screens for the
    // arrows.
    const bool takes_arrows = screen == Screen::kMockExam || screen == Screen::kStateEditor ||
                              screen == Screen::kDiskEditor;
    ui.keyboard_focus.BeginFrame(
        ui.top_dialog() != Dialog::kPalette && !ui.picture.menu_popup_opened,
        !takes_arrows || !ui.dialogs.empty());
}

// Counts down until tooltips are hidden. A click shortens the time, a clicker's key ends it, and
// pointer movement resets it.
void UpdateTooltipTimer(UiState& ui) {
    constexpr float kSecondsAfterClick = 1;
    const ImGuiIO& io = ImGui::GetIO();
    const bool pointer_moved = std::abs(io.MouseDelta.x) + std::abs(io.MouseDelta.y) > 0;
    ui.tooltip_seconds_left =
        pointer_moved ? kTooltipSeconds : std::max(ui.tooltip_seconds_left - io.DeltaTime, 0.0F);
    if (ImGui::IsMouseDown(ImGuiMouseButton_Left)) {
        ui.tooltip_seconds_left = std::min(ui.tooltip_seconds_left, kSecondsAfterClick);
    }
    if (ImGui::IsKeyPressed(ImGuiKey_PageDown) || ImGui::IsKeyPressed(ImGuiKey_PageUp))
        ui.tooltip_seconds_left = 0;
}

// Draws a frame of a video, or a screenshot without controls.
void DrawExportedFrame(View view, Vec2 size) {
    view.shows_controls = view.shows_tooltips = false;
    view.UpdatePicture();
    BeginScreen(view.theme, size);
    DrawAnnotated(view, PictureTheme(view), [&] {
        if (view.OnSlide()) return DrawSlidePage(view, size);
        if (view.InLesson() && !view.ui.bare_layout->main_view_only) {
            DrawLesson(view, size);
        } else {
            DrawBareLayout(view, size);
        }
    });
    ImGui::End();
}

}  // namespace

PanelReport DrawViewForFigure(const UiContext& ui_context, const AppState& app_state, UiState& ui,
                              const PanelRequest& panel, const ViewFunction& draw,
                              const Rect& area) {
    std::vector<Intent> intents;
    PanelReport report{.log_columns = panel.log_columns};
    const View view{ui_context,
                    app_state.history.cluster(),
                    app_state,
                    Translator(ui.settings.language, ui.settings.uses_classroom_names,
                               &panel.settings->server_names),
                    ui,
                    intents,
                    &panel,
                    &report};
    BeginScreen(ui_context.theme, FromImgui(ImGui::GetIO().DisplaySize));
    DrawWith(draw, view, area);
    ImGui::End();
    return report;
}

std::vector<Intent> DrawScreen(const UiContext& ui_context, const AppState& app_state,
                               UiState& ui) {
    const Theme& theme = ui_context.theme;
    std::vector<Intent> intents;
    ui.needs_another_frame = false;
    const Screen screen = app_state.places.back().screen;
    FilterDoubleClick(PlaceNumber(screen, ui));
    if (ui.is_screen_blank) {
        DrawBlankScreen(ui);
        return intents;
    }
    // A copy, because drawing may replace the history's cluster.
    const std::vector<std::string> names = ServerNames(app_state, screen);
    View context{ui_context,
                 app_state.history.cluster(),
                 app_state,
                 Translator(ui.settings.language, ui.settings.uses_classroom_names,
                            names.empty() ? nullptr : &names),
                 ui,
                 intents};
    UpdateTooltipTimer(ui);
    const bool shows_tooltips = ui.tooltip_seconds_left > 0 && !ui.screenshot;
    // Panels below a dialog show no tooltips.
    context.shows_tooltips = shows_tooltips && ui.dialogs.empty() && !IsJobActive(context) &&
                             app_state.damaged_file_error == nullptr;
    const Vec2 size = FromImgui(ImGui::GetIO().DisplaySize);
    if (ui.bare_layout && !ui.bare_layout->is_interactive) {
        DrawExportedFrame(context, size);
        return intents;
    }
    FollowWhyNot(context);
    ui.shows_goal = ui.shows_goal && app_state.challenge != nullptr;
    // A page has no control that would show the caption again. An export has its own setting.
    if (context.ShowsPageText() && !ui.is_screenshot &&
        (!ui.bare_layout || ui.bare_layout->is_interactive))
        ui.caption_open = true;
    LayOut(context, size);
    const ScreenLayout layout = ui.layout;
    BeginInput(ui, screen);
    context.UpdatePicture();  // It depends on the panels that are shown, and on the input device.
    BeginHtmlPage(context);
    context.recording_canvas = context.ViewState<HtmlPage>().still_picture;
    BeginScreen(theme, size);
    OpenPendingTableExport(context);
    ForgetInputOfClosedScreens(context);
    // The start page's cluster has a menu of its own, which takes the keys even as it closes.
    const bool is_in_demo_menu = screen == Screen::kStart && ui.dialogs.empty() &&
                                 ImGui::IsPopupOpen(nullptr, ImGuiPopupFlags_AnyPopup);
    const bool shows_run = screen == Screen::kRun;
    shows_run ? DrawMenu(context) : DrawCoveringScreen(context, size);
    const Target hovered_before = std::exchange(ui.picture.hovered_target, {});
    if (shows_run) DrawRun(context, layout, size);
    if (!is_in_demo_menu) HandleKeys(context);
    const std::optional<Dialog> top_dialog = ui.top_dialog();
    WriteHtmlPage(context);
    ImGui::End();

    DrawHoverTooltip(context, hovered_before);
    context.shows_tooltips = shows_tooltips;
    DrawDialogs(context, size);
    EndHtmlPage(context);
    DrawHoveredDefinition(context, size);
    DrawToast(context, ToastPanel(context));
    DrawSaveFailure(context, size);
    ui.keyboard_focus.EndFrame(theme);
    // What has been written or drawn may depend on the dialog.
    if (ui.top_dialog() != top_dialog) ui.needs_another_frame = true;
    return intents;
}

}  // namespace render::views
