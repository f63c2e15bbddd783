// Pages that have a slide title: their screen in Present mode, where they can be clicked, and the
// overview of all slides.
#include <algorithm>
#include <cmath>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/actions/narration_actions.h"
#include "render/course/course.h"
#include "render/course/slide.h"
#include "render/panels/panels.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/picture.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

// Where a slide is in the window.
struct SlideOnScreen {
    Vec2 size = kSlideSize;  // In slide units.
    Vec2 origin{};
    float scale = 1;

    [[nodiscard]] Vec2 operator()(Vec2 point) const { return origin + point * scale; }
    [[nodiscard]] Rect operator()(const Rect& rect) const {
        return {(*this)(rect.min), (*this)(rect.max)};
    }
};

// Centers the largest slide that fits `area`. An upright area gets an upright slide.
SlideOnScreen FitSlideInto(const Rect& area) {
    constexpr float kUprightWidth = 640;
    SlideOnScreen slide;
    const Vec2 room{std::max(area.width(), 1.0F), std::max(area.height(), 1.0F)};
    if (room.y > 1.2F * room.x) slide.size = room * (kUprightWidth / room.x);
    slide.scale = std::min(room.x / slide.size.x, room.y / slide.size.y);
    slide.origin = area.center() - slide.size * (slide.scale / 2);
    return slide;
}

// Draws `slide` into the current window.
SlideLayout DrawSlideOnScreen(const View& view, const SlideContent& slide,
                              const SlideOnScreen& on_screen) {
    const Theme theme = UnscaledTheme(view.ui.settings.theme);
    ImguiCanvas canvas(*ImGui::GetWindowDrawList(), view.fonts);
    DisplayList drawing(canvas);
    SlideLayout layout = DrawWholeSlide({theme, view.fonts}, drawing, slide,
                                        view.ui.settings.language, on_screen.size);
    drawing.DrawOn(canvas, on_screen.origin, on_screen.scale);
    return layout;
}

SlideContent CurrentSlide(const View& view) {
    const AppState& app_state = view.app_state;
    if (view.place().shows_title_slide) return {.title = view.translator.Say(app_state.title)};
    SlideContent slide = SlideContentOf(app_state.narration, view.translator);
    if (view.ui.bare_layout && view.ui.bare_layout->caption)
        slide.caption = {*view.ui.bare_layout->caption};
    if (app_state.narration.has_left_page()) {
        slide.caption.clear();  // See `DrawSideRunCaption`.
        slide.awaits_caption = true;
    }
    const auto picture = slide.bullet_points.empty() ? app_state.slide_picture() : nullptr;
    if (picture) slide.picture = *picture;
    return slide;
}

// ---- Pointing at the picture ----

// Returns "###server-1", "###link-1-2" or "###message-7", as in the cluster view.
std::string TabStopIdOf(const Target& target) {
    if (target.kind == TargetKind::kMessage) return "###message-" + std::to_string(target.id);
    const std::string number = std::to_string(target.id + 1);
    return target.kind == TargetKind::kLink
               ? "###link-" + number + "-" + std::to_string(target.secondary_id + 1)
               : "###server-" + number;
}

// Answers the question that waits for `target`, or else opens its menu at `at`.
void ActivateOnSlide(const View& view, const Target& target, Vec2 at) {
    if (view.subject.asks_for_target) return view.PostIntent(Select{target});
    view.ui.picture.OpenMenu(target, at);
}

// Marks the object that the pointer or an open menu is at. A link may not have been visible.
void DrawHitArea(const View& view, const HitArea& area) {
    ImguiCanvas canvas(*ImGui::GetWindowDrawList(), view.fonts);
    const Stroke stroke{view.theme.accent, view.theme.normal_stroke};
    if (area.target.kind == TargetKind::kLink) return canvas.Line(area.from, area.to, stroke);
    const float radius = area.radius + 2 * stroke.width;
    const bool is_round = area.from == area.to;
    canvas.StrokeRect(Rect{area.from, area.to}.Inset(-radius), is_round ? radius : radius / 4,
                      stroke);
}

// Lets the pointer and the keyboard reach `areas`, which are in the window's coordinates.
void HandleHitAreas(const View& view, std::span<const HitArea> areas, const Rect& box) {
    const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
    const float touch_radius = view.ui.is_touch_input ? 14 * view.theme.scale : 0;
    PointerAreaAt("###slide-picture", box);
    bool is_pointer_free = ImGui::IsItemHovered();
    for (const HitArea& area : areas) {
        const Target& target = area.target;
        const Vec2 middle = Lerp(area.from, area.to, 0.5F);
        const Vec2 center = target.kind == TargetKind::kServer ? area.from : middle;
        const Rect handle = Rect{center, center}.Inset(-1.3F * area.radius);
        MarkIfActionTarget(view, target, handle);
        // An entry has no menu, so a click on it is one on its server.
        if (view.subject.asks_for_target
                ? !view.AsksFor(target.kind)
                : !view.AcceptsActions() || target.kind == TargetKind::kEntry)
            continue;
        const bool is_pointed_at =
            is_pointer_free &&
            DistanceToSegment(pointer, area.from, area.to) <= std::max(area.radius, touch_radius);
        // A pointer that was left on the slide marks nothing.
        if ((is_pointed_at && view.ui.tooltip_seconds_left > 0) ||
            target == view.ui.picture.menu_target || target == view.ui.picture.selected_target ||
            std::ranges::count(view.app_state.narration.selected_targets, target) > 0)
            DrawHitArea(view, area);
        if (view.shows_controls && target.kind != TargetKind::kEntry &&
            AddTabStop(TabStopIdOf(target).c_str(), handle).activated)
            ActivateOnSlide(view, target, center);
        if (!is_pointed_at) continue;
        is_pointer_free = false;
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        if (target.kind == TargetKind::kMessage) view.ui.picture.hovered_target = target;
        if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) ||
            ImGui::IsMouseClicked(ImGuiMouseButton_Right))
            ActivateOnSlide(view, target, pointer);
    }
}

// Draws the window's own views, for a cluster that does not fit the slide's picture. They can
// scroll.
void DrawViewsOnSlide(const View& view, const Rect& area) {
    if (DrawSlideContent(view, area)) return;
    const bool shows_ring = view.Shows(raft::sim::ScreenPart::kRing);
    const bool shows_logs = view.Shows(raft::sim::ScreenPart::kLogs);
    if (shows_ring != shows_logs) return (shows_ring ? DrawRing : DrawLogs)(view, area);
    const bool is_stacked = area.height() > area.width();
    Vec2 middle = area.center();
    if (HasLongLogs(view)) middle.x = area.max.x - area.width() * kLongLogsFraction;
    DrawRing(view,
             {area.min, is_stacked ? Vec2{area.max.x, middle.y} : Vec2{middle.x, area.max.y}});
    DrawLogs(view,
             {is_stacked ? Vec2{area.min.x, middle.y} : Vec2{middle.x, area.min.y}, area.max});
}

// ---- Controls ----

struct SlideControlsState {
    bool was_tapped = false;
};

float SlideControlsHeight(const Theme& theme) {
    return std::round(2.2F * theme.font_size.small);
}

// A phone, upright or sideways, has one reader and no keys, so it never hides the controls.
bool IsReadOnPhone(const View& view) {
    return view.ui.is_touch_input && !IsEmbedded(view.ui) &&
           IsPhoneWidth(std::min(WindowSize().x, WindowSize().y), view.theme.scale);
}

// Like `FitSlideInto`, but the title is below any controls that are always shown.
SlideOnScreen FitSlideBelowControls(const View& view, const Rect& area) {
    const SlideOnScreen slide = FitSlideInto(area);
    const float overlap = SlideControlsHeight(view.theme) - slide(kSlideTitleBox).min.y;
    const bool keeps_controls = view.app_state.narration.has_left_page() || IsReadOnPhone(view);
    if (!view.shows_controls || !keeps_controls || overlap <= 0) return slide;
    return FitSlideInto({{area.min.x, slide.origin.y + overlap}, area.max});
}

// Returns whether the pointer or a tap asks for the controls in `bar`. Call it once per frame.
bool FollowPointerAtControls(const View& view, const Rect& bar) {
    const Vec2 pointer = FromImgui(ImGui::GetIO().MousePos);
    // A finger does not hover, and a pointer rests on Next, so the bar stays after a tap or a
    // click.
    bool& was_tapped = view.ViewState<SlideControlsState>().was_tapped;
    const Rect reach{bar.min, {bar.max.x, 2 * bar.max.y}};
    const bool is_shown =
        view.ui.is_touch_input
            ? was_tapped
            : reach.Contains(pointer) && (was_tapped || view.ui.tooltip_seconds_left > 0);
    if (ImGui::IsMouseReleased(ImGuiMouseButton_Left)) was_tapped = reach.Contains(pointer);
    if (ImGui::IsKeyPressed(ImGuiKey_PageDown) || ImGui::IsKeyPressed(ImGuiKey_RightArrow))
        was_tapped = false;
    return is_shown;
}

void ExitSlides(const View& view) {
    if (IsReadOnPhone(view) && NeedsReturnButton(view)) return PressReturnButton(view);
    // A phone has no use for the panels behind the slide.
    LeavePresentMode(view, IsReadOnPhone(view) ? Screen::kStart : Screen::kRun);
}

// Names the keys at the bottom of the title slide, because the later slides have no controls.
void DrawKeysHint(const View& view, Vec2 screen) {
    if (!view.place().shows_title_slide || !view.shows_controls || view.ui.is_touch_input) return;
    const Theme& theme = view.theme;
    WindowCanvas(view).Text(
        {screen.x / 2, screen.y - theme.spacing.huge},
        view.Say(_("→ next slide  ·  ← previous slide  ·  Esc twice to exit")),
        {theme.text_muted, theme.font_size.small, FontKind::kRegular, Align::kCenter});
}

// Draws a bar of links over the top edge, but only while the pointer is in use: the class should
// not see it.
void DrawSlideControls(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.accent, theme.font_size.small, FontKind::kSemiBold};
    const Rect bar{{}, {screen.x, SlideControlsHeight(theme)}};
    const bool is_shown = FollowPointerAtControls(view, bar) || IsReadOnPhone(view);
    const bool is_pointing =
        !view.ui.is_touch_input && ImGui::IsMousePosValid() && view.ui.tooltip_seconds_left > 0;
    // A side run has no other control for its steps.
    const bool is_needed =
        view.app_state.narration.has_left_page() || view.place().shows_title_slide || is_pointing;
    if (!view.shows_controls || view.ui.screenshot || !(is_shown || is_needed)) return;
    BeginPanel("###slide-controls", bar, Color{0, 0, 0, 0});
    ImguiCanvas canvas = WindowCanvas(view);
    Vec2 at{bar.max.x, bar.center().y};
    const auto link = [&](const char* id, const raft::LocalizedText& text) {
        const std::string label = view.translator.Say(text);
        const float right = at.x;
        at.x -= canvas.MeasureText(label, style).x + theme.spacing.large;
        if (at.x < 0) return false;
        canvas.FillRect({{at.x, bar.min.y}, {right, bar.max.y}}, 0, theme.card_fill);
        return TextLink(view, id, label, at + Vec2{theme.spacing.large / 2, 0}, style).clicked;
    };
    if (link("###present", _("Exit"))) ExitSlides(view);
    if (view.app_state.narration.has_left_page()) {
        if (link("###undo", SpecOf(Action::kUndo).title)) Perform(view, Action::kUndo);
        if (link("###small-step", _("Small step"))) Perform(view, Action::kSmallStep);
        if (link("###step", _("Step"))) Perform(view, Action::kStep);
        if (link("###play", view.app_state.playing ? _("Pause") : _("Play")))
            Perform(view, Action::kPlay);
        if (link("###back", _("Back", "playback"))) Perform(view, Action::kBack);
        if (link("###speed", raft::LocalizedText(SpeedLabel(view))))
            ToggleSpeedMenu(view, {{at.x, bar.min.y}, bar.max});
        if (link("###caption-switch", CaptionSwitchLabel(view.ui))) Perform(view, Action::kCaption);
    } else {
        if (link("###slide-next", _("Next", "slide"))) AdvanceNarration(view);
        if (!view.place().shows_title_slide && link("###slide-previous", _("Previous", "slide")))
            view.PostIntent(PageRequest{PageRequest::Kind::kBack});
    }
    // A lecturer who prepares a class looks for the other links on the title slide. On a touch
    // screen they would never go away.
    const bool is_preparing = view.place().shows_title_slide && is_pointing;
    if (!is_shown && !is_preparing) return EndPanel();
    if (link("###slides-search", _("Search"))) Perform(view, Action::kPalette);
    if (link("###slides-all", _("All slides"))) Perform(view, Action::kAllSlides);
    if (!IsReadOnPhone(view) && link("###slides-panels", _("Panels")))
        Perform(view, Action::kPresent);
    if (!view.ui.is_touch_input && link("###presenter-view", _("Presenter view")))
        Perform(view, Action::kPresenterView);
    if (view.ui.can_swap_screens && !view.ShowsPresenterView() &&
        link("###swap-screens", _("Swap screens")))
        Perform(view, Action::kSwapScreens);
    if (view.app_state.has_web_address && link("###qr-code", _("QR code")))
        Perform(view, Action::kQrCode);
    if (view.app_state.can_write_pdf && link("###slides-export", _("Export")))
        Perform(view, Action::kExport);
    if (!view.ui.is_touch_input && link("###screenshot", _("Screenshot")))
        Perform(view, Action::kScreenshot);
    EndPanel();
}

// A reader who taps a choice wants the answer, which the next step marks. If several may be right,
// the reader has not finished choosing.
void OnChoicePressed(const View& view) {
    if (!view.app_state.narration.is_multi_select) return AdvanceNarration(view);
    view.ui.toast_text =
        view.Say(_("A slide records no choices. Decide on yours; Next then shows the answer."));
}

// A presenter without a keyboard taps the caption: its left third goes back.
void AddCaptionButtons(const View& view, const Rect& area) {
    const float middle = area.min.x + area.width() / 3;
    if (PointerAreaAt("###tell-back", {area.min, {middle, area.max.y}}))
        view.PostIntent(PageRequest{PageRequest::Kind::kBack});
    NameAction();
    if (PointerAreaAt("###tell-on", {{middle, area.min.y}, area.max})) AdvanceNarration(view);
    NameAction();
}

// Draws the step's caption in the slide's caption box, whose left third still goes back.
void DrawSideRunCaption(View view, Rect box, Vec2 screen) {
    // Only the row of the elapsed time is beside the button that returns to the slide.
    box.max.y = std::max(std::min(box.max.y, screen.y - 20 * view.theme.scale), box.min.y + 1);
    view.shows_controls = false;  // `DrawSlideControls` has the caption's switch.
    DrawStepCaption(view, box);
    BeginPanel("###caption-buttons", box, Color{0, 0, 0, 0});
    AddCaptionButtons(view, box);
    EndPanel();
}

// ---- The overview ----

struct OverviewState {
    static constexpr Dialog kDialog = Dialog::kAllSlides;
    std::optional<std::size_t> selected_number{};  // At first, the slide that is shown.
    std::size_t first_number = 0;                  // Of the slide in the top left corner.
    // Slides before this one have been drawn. Preparing them all at once would stall the window.
    std::size_t prepared_end = 0;
};

std::size_t FirstSlideNumber(const View& view) {
    return view.app_state.narration.kind == RunKind::kLecture ? 0 : 1;
}

// Returns the number of rows by which the wheel scrolls down in this frame.
std::ptrdiff_t WheelRows() {
    return -static_cast<std::ptrdiff_t>(std::round(ImGui::GetIO().MouseWheel));
}

// Returns the number of the slide that the keys select, starting from `number`.
std::size_t MoveInOverview(const View& view, std::size_t number, std::size_t column_count) {
    const auto columns = static_cast<std::ptrdiff_t>(column_count);
    const auto last = static_cast<std::ptrdiff_t>(view.app_state.narration.page_count);
    const std::pair<ImGuiKey, std::ptrdiff_t> moves[] = {
        {ImGuiKey_LeftArrow, -1}, {ImGuiKey_RightArrow, 1},     {ImGuiKey_PageUp, -1},
        {ImGuiKey_PageDown, 1},   {ImGuiKey_UpArrow, -columns}, {ImGuiKey_DownArrow, columns},
        {ImGuiKey_Home, -last},   {ImGuiKey_End, last}};
    auto moved = static_cast<std::ptrdiff_t>(number);
    for (const auto& [key, distance] : moves) moved += ImGui::IsKeyPressed(key) ? distance : 0;
    moved += WheelRows() * columns;
    return std::max(static_cast<std::size_t>(Clamp<std::ptrdiff_t>(moved, 0, last)),
                    FirstSlideNumber(view));
}

// Draws slide `number` and that number into `cell`. Returns whether it was chosen.
bool DrawThumbnail(const View& view, std::size_t number, const Rect& cell, OverviewState& state) {
    const Theme& theme = view.theme;
    const std::string name = std::to_string(number);
    // A window of its own has its own vertex buffer, whose indexes have only 16 bits.
    BeginPanel(("###slide-" + name).c_str(), cell, Color{0, 0, 0, 0});
    const bool is_clicked = PointerAreaAt("###thumbnail", cell);
    const ImVec2 motion = ImGui::GetIO().MouseDelta;
    if (ImGui::IsItemHovered() && std::abs(motion.x) + std::abs(motion.y) > 0)
        state.selected_number = number;
    const TextStyle style{theme.text, theme.font_size.tiny, FontKind::kSemiBold, Align::kCenter};
    const SlideOnScreen on_screen =
        FitSlideInto(Rect{cell.min, cell.max - Vec2{0, style.size}}.Inset(theme.spacing.tight));
    const Rect box = on_screen(Rect{{}, on_screen.size});
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.FillRect(box, 0, theme.panel_fill);
    if (number == 0) {
        DrawSlideOnScreen(view, {.title = view.translator.Say(view.app_state.title)}, on_screen);
    } else if (number >= state.prepared_end && !view.ui.is_screenshot) {
        view.ui.needs_another_frame = true;
    } else if (const auto slide = view.app_state.slide_at(number)) {
        DrawSlideOnScreen(view, *slide, on_screen);
    }
    canvas.StrokeRect(box.Inset(-1), 0,
                      number == state.selected_number ? Stroke{theme.accent, theme.thick_stroke}
                                                      : Stroke{theme.border, theme.thin_stroke});
    if (number > 0) canvas.Text({box.center().x, box.max.y + 0.65F * style.size}, name, style);
    EndPanel();
    return is_clicked;
}

// Draws as many slides as fit `area`, including the selected one. Returns the one that was chosen.
std::optional<std::size_t> DrawThumbnails(const View& view, const Rect& area,
                                          OverviewState& state) {
    constexpr float kCellWidthMin = 110;
    const Theme& theme = view.theme;
    const std::size_t first = FirstSlideNumber(view);
    const std::size_t end = view.app_state.narration.page_count + 1;
    // The fewest columns with which all slides fit. If they would be too small, the rows scroll.
    std::size_t columns = 1;
    std::size_t rows = 1;
    Vec2 cell;
    for (;; ++columns) {
        cell.x = area.width() / static_cast<float>(columns);
        cell.y = std::max(cell.x * kSlideSize.y / kSlideSize.x + theme.font_size.tiny, 1.0F);
        rows = static_cast<std::size_t>(std::max(area.height() / cell.y, 1.0F));
        if ((rows * columns >= end - first && cell.y <= area.height()) ||
            area.width() / static_cast<float>(columns + 1) < kCellWidthMin * theme.scale)
            break;
    }
    const std::size_t selected = MoveInOverview(view, *state.selected_number, columns);
    state.selected_number = selected;
    const std::size_t row = (selected - first) / columns;
    const std::size_t row_count = std::max((end - first + columns - 1) / columns, rows);
    const std::size_t old_row = (std::max(state.first_number, first) - first) / columns;
    const auto scrolled_row = static_cast<std::size_t>(
        std::max<std::ptrdiff_t>(static_cast<std::ptrdiff_t>(old_row) + WheelRows(), 0));
    const std::size_t top_row = Clamp<std::size_t>(
        scrolled_row, row + 1 > rows ? row + 1 - rows : 0, std::min(row, row_count - rows));
    if (row_count > rows) {
        const float step = area.height() / static_cast<float>(row_count);
        const Vec2 top{area.max.x + theme.spacing.tight,
                       area.min.y + step * static_cast<float>(top_row)};
        WindowCanvas(view).FillRect(
            {top, top + Vec2{theme.spacing.tight, step * static_cast<float>(rows)}},
            theme.spacing.tight / 2, theme.text_muted);
    }
    state.first_number = first + top_row * columns;
    state.prepared_end = std::min(std::max(state.prepared_end, state.first_number) + 2, end);
    std::optional<std::size_t> chosen_number;
    if (EnterPressed()) chosen_number = selected;
    for (std::size_t i = 0; i < rows * columns && state.first_number + i < end; ++i) {
        const std::size_t cell_row = i / columns;
        const Vec2 at = area.min + Vec2{cell.x * static_cast<float>(i % columns),
                                        cell.y * static_cast<float>(cell_row)};
        if (DrawThumbnail(view, state.first_number + i, {at, at + cell}, state))
            chosen_number = state.first_number + i;
    }
    return chosen_number;
}

}  // namespace

void DrawExampleLabel(const Theme& theme, Canvas& canvas, const raft::course::Example& example,
                      Language language, const Rect& strip) {
    const bool is_changed = example.change != raft::course::Example::Change::kNone;
    canvas.Text(
        {strip.min.x, strip.center().y}, example.Label().In(language),
        {is_changed ? theme.text : theme.text_muted, strip.height() * 0.72F, FontKind::kSemiBold});
}

void DrawExampleStrip(const View& view, Rect& area) {
    const Theme& theme = view.theme;
    const raft::course::Example& example = view.app_state.narration.example;
    if (!example.is_numbered && example.change == raft::course::Example::Change::kNone) return;
    const Rect strip{area.min, {area.max.x, std::round(area.min.y + 26 * theme.scale)}};
    BeginPanel("###example", strip, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    DrawExampleLabel(theme, canvas, example, view.ui.settings.language,
                     {strip.min + Vec2{theme.spacing.medium, theme.spacing.tight},
                      strip.max - Vec2{theme.spacing.medium, 0}});
    EndPanel();
    area.min.y = strip.max.y;
}

bool DrawSlideContent(const View& view, const Rect& area, float min_scale) {
    const Narration::Slide& slide = view.app_state.narration.slide;
    const auto view_kind = FindViewById(slide.view_id);
    if (slide.bullet_points.empty() && !view_kind && !IsSlideDiagram(slide.view_id)) return false;
    const Theme& theme = view.theme;
    if (slide.bullet_points.empty() && view_kind) {
        // These views are made for a panel, so their text must be enlarged.
        constexpr Vec2 kDesignSize{640, 230};
        const float scale = std::max(
            min_scale, std::min(area.width() / kDesignSize.x, area.height() / kDesignSize.y));
        const Theme scaled_theme =
            MakeTheme(view.ui.settings.theme, scale / MakeTheme(view.ui.settings.theme).scale);
        const UiContext context{.theme = scaled_theme,
                                .fonts = view.fonts,
                                .shows_tooltips = false,
                                .shows_controls = false};
        DrawWith(RowOf(*view_kind).draw,
                 {context, view.cluster, view.app_state, view.translator, view.ui, view.intents},
                 area);
        return true;
    }
    std::vector<std::string> points;
    for (const raft::LocalizedText& point : slide.bullet_points)
        points.push_back(view.translator.Say(point));
    BeginPanel("###slide-points", area, theme.panel_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 margin{theme.spacing.huge, theme.spacing.tight};
    const Rect content{area.min + margin, area.max - margin};
    if (points.empty())
        DrawSlideDiagram(theme, canvas, slide.view_id, view.ui.settings.language, content);
    if (!points.empty()) DrawSlidePoints(view, canvas, points, content);
    EndPanel();
    return true;
}

void DrawSlidePage(const View& view, Vec2 screen) {
    const Narration& narration = view.app_state.narration;
    view.ui.shows_upright_slide = FitSlideInto({{}, screen}).size != kSlideSize;
    SlideContent slide = CurrentSlide(view);
    // A task and the feedback on an answer need buttons.
    const bool needs_buttons =
        slide.number > 0 &&
        (narration.state == Narration::State::kTask ||
         narration.state == Narration::State::kTaskDone || !narration.feedback.empty());
    const Rect area{{}, {screen.x, needs_buttons ? std::round(0.7F * screen.y) : screen.y}};
    if (needs_buttons) slide.caption.clear();
    BeginPanel("###slide", area, view.theme.panel_fill);
    const SlideOnScreen on_screen = FitSlideBelowControls(view, area);
    const SlideLayout layout = DrawSlideOnScreen(view, slide, on_screen);
    const Rect picture_box = on_screen(layout.picture_box);
    const Rect overlay_area = on_screen(
        Rect{{layout.picture_box.min.x, layout.picture_box.min.y - kExampleLabelHeight / 2},
             {layout.caption_box.max.x, layout.picture_box.max.y}});
    view.ViewState<LessonLayout>() = {overlay_area};
    for (HitArea& hit_area : slide.picture.hit_areas) {
        for (Vec2* const point : {&hit_area.from, &hit_area.to})
            *point = on_screen(layout.picture_origin + *point * layout.picture_scale);
        hit_area.radius *= layout.picture_scale * on_screen.scale;
        if (hit_area.target.kind != TargetKind::kServer) continue;
        std::vector<Vec2>& centers = view.ViewState<PictureBoxes>().server_centers;
        centers.resize(std::max<std::size_t>(centers.size(), hit_area.target.id + 1));
        centers[hit_area.target.id] = hit_area.from;
    }
    if (slide.picture.drawing) HandleHitAreas(view, slide.picture.hit_areas, picture_box);
    const bool awaits_answer =
        !slide.choices.empty() && std::ranges::none_of(slide.choices, &SlideChoice::is_marked);
    if (awaits_answer && PointerAreaAt("###slide-choices", on_screen(layout.choices_box)))
        OnChoicePressed(view);
    // The top of the title slide is left to the controls.
    const float caption_top = std::max(on_screen(layout.caption_box).min.y, 0.2F * screen.y);
    AddCaptionButtons(view, {{0, caption_top}, area.max});
    DrawKeysHint(view, screen);
    EndPanel();
    const bool has_views =
        slide.number > 0 && slide.bullet_points.empty() && !slide.picture.drawing;
    if (has_views) DrawViewsOnSlide(view, picture_box);
    if (narration.has_left_page()) DrawSideRunCaption(view, on_screen(layout.caption_box), screen);
    if (needs_buttons) DrawNarration(view, {{0, area.max.y}, screen});
    DrawSlideControls(view, screen);
}

void DrawSlideOverview(const View& view, Vec2 screen) {
    const Theme& theme = view.theme;
    // A reload can lead to a script without slides.
    if (!view.OnSlide()) {
        view.PostIntent(SetPresentMode{false});
        return view.ui.Close(Dialog::kAllSlides);
    }
    OverviewState& state = view.ui.DialogState<OverviewState>();
    if (!state.selected_number)
        state.selected_number = view.place().shows_title_slide ? 0 : view.app_state.narration.page;
    // The titles in the small slides may not be legible.
    std::string heading = view.Say(_("All slides"));
    const bool names_slide = !IsPhoneWidth(screen.x, theme.scale);
    if (const auto slide = names_slide ? view.app_state.slide_at(*state.selected_number) : nullptr)
        heading += " · " + std::to_string(slide->number) + " " + slide->title;
    const Rect area = BeginTitledDialog(view, "###all-slides", heading, screen);
    const std::optional<std::size_t> chosen_number = DrawThumbnails(view, area, state);
    EndDialog();
    if (!chosen_number) return;
    view.ui.dialogs.clear();
    view.PostIntent(GoToSlide{*chosen_number});
}

}  // namespace render::views
