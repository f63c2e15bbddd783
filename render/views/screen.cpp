// Draws a frame: lays out the panels, draws the dock and the stage, then dialogs and overlays.
#include "render/views/screen.h"

#include <algorithm>
#include <cmath>

#include "render/views/actions.h"
#include "render/views/cluster_display.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/views.h"

namespace render::views {

std::optional<ViewKind> FindViewById(std::string_view id) {
    for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
        if (id == kViewSpecs[i].id) return static_cast<ViewKind>(i);
    }
    return std::nullopt;
}

void PutOnStage(UiState& ui, ViewKind view) {
    if (view == ui.stage_view) return;
    const ViewKind before = ui.stage_view;
    ui.stage_view = view;
    if (ui.dock_view == view) ui.dock_view = before;
}

// ---- The dock, whose tabs overflow into a menu, and the stage ----

namespace {

constexpr float kDockHead = 46;
constexpr float kDockButton = 26;
constexpr const char* kMoreId = "###more-tabs";

const char* DockNameOf(const View& view, ViewKind kind) {
    return view.Say(RowOf(kind).name);
}

// Returns the views that currently have a tab, in order.
std::vector<ViewKind> TabsOf(const UiState& ui, bool compact) {
    std::vector<ViewKind> tabs;
    for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
        const auto view = static_cast<ViewKind>(i);
        const bool own_panel = view == ViewById("story") || view == ViewById("inspector");
        if (view != ui.stage_view && (compact || !own_panel)) tabs.push_back(view);
    }
    return tabs;
}

TextStyle TabStyle(const Theme& theme, bool current) {
    return {current ? theme.ink : theme.ink_soft, theme.type.small, FontKind::kSemiBold};
}

// Draws one tab starting at `x` and returns its width.
float DrawTab(const View& context, Canvas& canvas, ViewKind view, const Rect& head, float x) {
    const Theme& theme = context.theme;
    const bool current = context.ui.dock_view == view;
    const char* name = DockNameOf(context, view);
    const TextStyle style = TabStyle(theme, current);
    const float width = canvas.MeasureText(name, style).x;
    const float over = theme.space.small * 0.75F;
    ImGui::PushID(static_cast<int>(view));
    ImGui::SetCursorScreenPos({x - over, head.min.y});
    if (ImGui::InvisibleButton("###tab", {width + 2 * over, head.height()})) {
        context.ui.dock_view = view;
    }
    const bool hovered = ImGui::IsItemHovered();
    if (hovered && ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) PutOnStage(context.ui, view);
    TooltipForLastItem(context, context.Say(RowOf(view).about));
    ImGui::PopID();
    TextStyle shown = style;
    if (hovered) shown.color = theme.ink;
    canvas.Text({x, head.center().y}, name, shown);
    if (current) {
        const float base = head.max.y;
        canvas.FillRect({{x - over / 2, base - 2 * theme.scale}, {x + width + over / 2, base + 1}},
                        1, theme.accent);
    }
    return width + 2 * over + theme.space.tight;
}

void DrawMore(const View& context, const std::vector<ViewKind>& rest, const Rect& button) {
    if (IconButton(context, "###more", Icon::kCaretDown, button, {.bare = true})) {
        ImGui::OpenPopup(kMoreId);
    }
    TooltipForLastItem(context, context.Say(_("More views")));
    const FontScope font(context, FontKind::kRegular, context.theme.type.small);
    if (!ImGui::BeginPopup(kMoreId)) return;
    for (const ViewKind view : rest) {
        if (ImGui::Selectable(DockNameOf(context, view))) context.ui.dock_view = view;
    }
    ImGui::EndPopup();
}

void DrawDockTabs(const View& context, Canvas& canvas, const Rect& head, bool compact) {
    const Theme& theme = context.theme;
    const float side = kDockButton * theme.scale;
    const float y = head.center().y;
    Rect button{{head.max.x - theme.space.small - side, y - side / 2},
                {head.max.x - theme.space.small, y + side / 2}};
    if (IconButton(context, "###to-stage", Icon::kEnlarge, button, {.bare = true})) {
        PutOnStage(context.ui, context.ui.dock_view);
    }
    TooltipForLastItem(context, context.Say(_("Large, in place of the ring (double-click a tab)")));

    const std::vector<ViewKind> tabs = TabsOf(context.ui, compact);
    const float over = theme.space.small * 0.75F;
    const auto width = [&](ViewKind view) {
        const bool current = context.ui.dock_view == view;
        return canvas.MeasureText(DockNameOf(context, view), TabStyle(theme, current)).x +
               2 * over + theme.space.tight;
    };
    float all = 0;
    for (const ViewKind view : tabs) all += width(view);
    float x = head.min.x + theme.space.medium;
    float room = button.min.x - x;
    const bool fits = all <= room;
    if (!fits) room -= side;
    // The current view always keeps its tab.
    room -= width(context.ui.dock_view);
    std::vector<ViewKind> rest;
    for (const ViewKind view : tabs) {
        const bool current = view == context.ui.dock_view;
        if (!current && (room < width(view) || !rest.empty())) {
            rest.push_back(view);
            continue;
        }
        if (!current) room -= width(view);
        x += DrawTab(context, canvas, view, head, x);
    }
    if (!rest.empty())
        DrawMore(context, rest, {button.min - Vec2{side, 0}, button.max - Vec2{side, 0}});
    canvas.Line({head.min.x, head.max.y}, {head.max.x, head.max.y}, {theme.border, theme.thin});
}

void DrawDockPanel(const View& context, const ScreenLayout& layout) {
    const Theme& theme = context.theme;
    const Rect& rect = layout.dock;
    UiState& ui = context.ui;
    const std::vector<ViewKind> tabs = TabsOf(ui, layout.compact);
    // The view may have lost its tab, by a window resize or by moving to the stage.
    if (std::find(tabs.begin(), tabs.end(), ui.dock_view) == tabs.end())
        ui.dock_view = tabs.front();
    const float edge = rect.min.y + (kDockHead - 2) * theme.scale;
    BeginPanel("###dock", {rect.min, {rect.max.x, edge + 2}}, theme.panel);
    ImguiCanvas canvas = WindowCanvas(context);
    DrawDockTabs(context, canvas, {rect.min, {rect.max.x, edge}}, layout.compact);
    EndPanel();
    RowOf(ui.dock_view).draw(context, {{rect.min.x, edge + 2}, rect.max});
}

void DrawStagePanel(const View& context, const Rect& area) {
    const Theme& theme = context.theme;
    UiState& ui = context.ui;
    if (ui.stage_view == ViewById("ring")) return DrawRing(context, area);
    const float edge = area.min.y + (kDockHead - 2) * theme.scale;
    BeginPanel("###stage-head", {area.min, {area.max.x, edge + 2}}, theme.panel);
    ImguiCanvas canvas = WindowCanvas(context);
    const Rect head{area.min, {area.max.x, edge}};
    const char* name = DockNameOf(context, ui.stage_view);
    const TextStyle style{theme.ink, theme.type.large, FontKind::kSemiBold};
    canvas.Text({head.min.x + theme.space.large, head.center().y}, name, style);
    const float side = kDockButton * theme.scale;
    const Vec2 corner{head.max.x - theme.space.small, head.center().y - side / 2};
    if (IconButton(context, "###ring-back", Icon::kCross,
                   {corner - Vec2{side, 0}, corner + Vec2{0, side}}, {.bare = true})) {
        PutOnStage(ui, ViewById("ring"));
    }
    TooltipForLastItem(context, context.Say(_("Back to the ring")));
    const float named = canvas.MeasureText(name, style).x;
    DrawBugBanner(context, canvas,
                  {{head.min.x + 2 * theme.space.large + named, head.min.y + theme.space.tight},
                   {corner.x - side - theme.space.medium, edge - theme.space.tight}});
    canvas.Line({head.min.x, edge}, {head.max.x, edge}, {theme.border, theme.thin});
    EndPanel();
    // Story and inspector may also be in their own panels, so keep the ImGui ids distinct.
    ImGui::PushID("stage");
    RowOf(ui.stage_view).draw(context, {{area.min.x, edge + 2}, area.max});
    ImGui::PopID();
}

// ---- The whole screen ----

void BeginScreen(const Theme& theme, Vec2 size) {
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ToImgui(size));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, ToImguiVec4(theme.panel));
    ImGui::Begin("###screen", nullptr, kBareWindow | ImGuiWindowFlags_NoBringToFrontOnFocus);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
}

// Draws a draggable splitter between two panels. Returns true while it is dragged.
bool DrawSplitter(const View& context, const char* id, Vec2 from, Vec2 to) {
    const float half = 3 * context.theme.scale;
    const bool upright = to.y > from.y;
    const Vec2 aside = upright ? Vec2{half, 0} : Vec2{0, half};
    const Rect rect{from - aside, to + aside};
    BeginPanel(id, rect, Color{0, 0, 0, 0});
    ImGui::InvisibleButton("###grip",
                           {std::max(rect.width(), 1.0F), std::max(rect.height(), 1.0F)});
    const bool active = ImGui::IsItemActive();
    if (active || ImGui::IsItemHovered()) {
        ImGui::SetMouseCursor(upright ? ImGuiMouseCursor_ResizeEW : ImGuiMouseCursor_ResizeNS);
        WindowCanvas(context).Line(from, to, {context.theme.accent, 2});
    }
    EndPanel();
    return active;
}

void DrawSplitters(const View& context, const ScreenLayout& layout) {
    const Vec2 pointer = FromImgui(ImGui::GetMousePos());
    const float scale = context.theme.scale;
    const Rect& stage = layout.stage;
    UiState& ui = context.ui;
    if (layout.story.width() > 0 &&
        DrawSplitter(context, "###left-edge", stage.min, {stage.min.x, stage.max.y})) {
        ui.left_width = pointer.x / scale;
    }
    const float right = std::max(layout.dock.max.x, layout.inspector.max.x);
    if (right > stage.max.x &&
        DrawSplitter(context, "###right-edge", {stage.max.x, stage.min.y}, stage.max)) {
        ui.right_width = (right - pointer.x) / scale;
    }
    const Rect& dock = layout.dock;
    if (dock.height() > 0 && layout.inspector.height() > 0 &&
        DrawSplitter(context, "###dock-edge", {dock.min.x, dock.max.y}, dock.max)) {
        ui.logs_height = std::max((pointer.y - dock.min.y) / scale, 1.0F);
    }
    const Rect& timeline = layout.timeline;
    if (ui.timeline_open &&
        DrawSplitter(context, "###timeline-edge", timeline.min, {timeline.max.x, timeline.min.y})) {
        ui.timeline_height = std::max((timeline.max.y - pointer.y) / scale, 1.0F);
    }
}

bool Open(const Rect& panel) {
    return panel.width() > 0 && panel.height() > 0;
}

void DrawPanels(const View& context, const ScreenLayout& layout) {
    if (Open(layout.top)) DrawTopBar(context, layout.top);
    const bool asks = context.ui.why_not.has_value();
    const Rect& card = layout.compact ? layout.dock : layout.story;
    if (asks && Open(card)) DrawWhyNotCard(context, card);
    if (!asks && Open(layout.story)) DrawStory(context, layout.story);
    DrawStagePanel(context, layout.stage);
    if (Open(layout.narration)) DrawNarration(context, layout.narration);
    if (Open(layout.dock) && !(asks && layout.compact)) DrawDockPanel(context, layout);
    if (Open(layout.inspector)) DrawInspector(context, layout.inspector);
    if (Open(layout.caption)) DrawCaption(context, layout.caption);
    if (Open(layout.transport)) DrawTransportBar(context, layout.transport);
    DrawTimeline(context, layout.timeline);
}

// Draws the presentation layout: an optional title, the stage and dock, and a one-sentence caption.
void DrawSlide(const View& view, Vec2 size) {
    const Theme& theme = view.theme;
    const UiState& ui = view.ui;
    Rect stage{{0, 0}, size};
    if (!ui.slide->title.empty()) {
        stage.min.y = std::round(size.y * 0.11F);
        ImguiCanvas canvas = WindowCanvas(view);
        TextStyle style{theme.ink, stage.min.y * 0.58F, FontKind::kSemiBold, Align::kCenter};
        const float room = size.x - 2 * theme.space.large;
        style.size *=
            Clamp(room * 0.97F / canvas.MeasureText(ui.slide->title, style).x, 0.5F, 1.0F);
        DrawEllipsized(canvas, {size.x / 2, stage.min.y / 2}, ui.slide->title, style, room);
    }
    if (ui.caption_open) {
        stage.max.y -= std::round(size.y * 0.15F);
        DrawCaption(view, {{0, stage.max.y}, size});
    }
    if (!ui.alone && ui.dock_open && ui.dock_view != ui.stage_view) {
        stage.max.x = std::round(size.x * 0.52F);
        RowOf(ui.dock_view).draw(view, {{stage.max.x, stage.min.y}, {size.x, stage.max.y}});
    }
    if (ui.stage_view != ViewById("ring") && !view.cluster.options().node.bugs.List().empty()) {
        // The ring draws its own bug banner.
        const Rect head{stage.min, {stage.max.x, stage.min.y + kDockHead * theme.scale}};
        ImguiCanvas canvas = WindowCanvas(view);
        DrawBugBanner(view, canvas, head.Inset(theme.space.tight));
        stage.min.y = head.max.y;
    }
    RowOf(ui.stage_view).draw(view, stage);
}

void DrawPages(const View& context, const ScreenLayout& layout, Vec2 screen) {
    DrawEvidence(context, screen);
    DrawEditDiskDialog(context, screen);
    DrawGameDialog(context, screen);
    DrawStartPage(context, screen);
    DrawActionsMenu(context, layout.top.max.y, screen);
    DrawSettingsDialog(context, screen);
    DrawModelCheckerDialog(context, screen);
    DrawScenarioPicker(context, layout.top.max.y, screen);
    DrawHelpDialog(context, screen);
    DrawHistoryDialogs(context, screen);
    DrawFigureDialog(context, screen);
    DrawJobDialog(context, screen);
    DrawPalette(context, screen);
    DrawHints(context, layout, screen);
}

// Counts down until tooltips are hidden. A click shortens the time; pointer movement resets it.
void CountTip(UiState& ui) {
    constexpr float kAfterClick = 1;
    const ImGuiIO& io = ImGui::GetIO();
    const bool moves = std::abs(io.MouseDelta.x) + std::abs(io.MouseDelta.y) > 0;
    ui.tooltip_seconds_left =
        moves ? kTooltipSeconds : std::max(ui.tooltip_seconds_left - io.DeltaTime, 0.0F);
    if (ImGui::IsMouseDown(ImGuiMouseButton_Left)) {
        ui.tooltip_seconds_left = std::min(ui.tooltip_seconds_left, kAfterClick);
    }
}

}  // namespace

void DrawViewForFigure(const UiContext& ui_context, const AppState& app_state, UiState& ui,
                       FigurePanel& panel, DrawView draw, const Rect& area) {
    std::vector<Intent> intents;
    const View view{ui_context, app_state.history.cluster(),
                    app_state,  Translator(ui.language, ui.class_names),
                    ui,         intents,
                    &panel};
    BeginScreen(ui_context.theme, FromImgui(ImGui::GetIO().DisplaySize));
    draw(view, area);
    ImGui::End();
}

std::vector<Intent> DrawScreen(const UiContext& ui_context, const AppState& app_state,
                               UiState& ui) {
    const Theme& theme = ui_context.theme;
    std::vector<Intent> intents;
    View context{ui_context, app_state.history.cluster(),
                 app_state,  Translator(ui.language, ui.class_names),
                 ui,         intents};
    CountTip(ui);
    const bool tooltips = ui.tooltip_seconds_left > 0;
    // Panels below a dialog show no tooltips.
    context.tooltips = tooltips && !IsModalOpen(context);
    const Vec2 size = FromImgui(ImGui::GetIO().DisplaySize);
    if (ui.slide) {
        context.controls = context.tooltips = false;
        BeginScreen(theme, size);
        context.InLesson() && !ui.alone ? DrawLesson(context, size) : DrawSlide(context, size);
        ImGui::End();
        return intents;
    }
    FollowWhyNot(context);
    // Rollouts would simulate an imported trace.
    if (context.cluster.recorded()) ui.risk_open = false;
    constexpr float kCardWidth = 320;
    const bool asks = ui.why_not.has_value();
    const Rect strip{{0, size.y - RiskStripHeight(context, size)}, size};
    const ScreenLayout layout = LayOutScreen(
        {size.x, strip.min.y},
        {theme.scale, asks ? std::max(ui.left_width, kCardWidth) : ui.left_width, ui.right_width,
         ui.logs_height, ui.timeline_height, context.cluster.servers().size(),
         ui.legend_open && !Open(strip), ui.timeline_open, ui.story_open || asks,
         ui.dock_open || (asks && ui.compact), ui.inspector_open, ui.alone, ui.caption_open,
         NarrationHeight(context), ui.selected.kind == TargetKind::kNone && !ui.asked_event,
         ui.theme == ThemeKind::kProjector, Open(strip)});
    ui.compact = layout.compact;
    ui.legend_fits = layout.legend.height() > 0;

    ui.wants_frame = false;
    BeginScreen(theme, size);
    const bool covered = DrawWhatIf(context, size) || DrawExperimentPage(context, size);
    if (!covered) DrawMenu(context);
    const Target hovered_before = ui.hovered;
    ui.hovered = {};
    if (ui.start_open || covered) {
        // The page covers the panels. The web app also shows it before their code has loaded.
    } else if (context.InLesson()) {
        DrawLesson(context, size);
    } else {
        DrawPanels(context, layout);
        if (Open(strip)) DrawRiskStrip(context, strip);
        DrawSplitters(context, layout);
    }
    HandleKeys(context);
    ImGui::End();

    DrawHoverTooltip(context, hovered_before);
    context.tooltips = tooltips;
    DrawPages(context, layout, size);
    DrawAloneHint(context, size);
    DrawTrail(context);
    return intents;
}

}  // namespace render::views
