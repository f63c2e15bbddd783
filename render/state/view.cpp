// Implements the helpers that all views share.
#include "render/state/view.h"

#include <cmath>

#include "imgui_internal.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"

namespace render::views {

View::View(const UiContext& context, const raft::sim::Cluster& shown_cluster, const AppState& state,
           Translator text_translator, UiState& ui_state, std::vector<Intent>& posted_intents,
           const PanelRequest* panel, PanelReport* panel_report)
    : PictureView{context,
                  shown_cluster,
                  {state.history, state.recent_events, state.milestones, state.find_event},
                  text_translator,
                  ui_state.picture,
                  {ui_state.view_state, ui_state.script_view_state, ui_state.needs_another_frame},
                  posted_intents,
                  panel,
                  panel_report},
      app_state(state),
      ui(ui_state),
      figure_panel(panel) {
    UpdatePicture();
}

void View::UpdatePicture() {
    subject = PictureSubjectOf(*this);
    style = PictureStyleOf(*this);
}

void DrawWith(const ViewFunction& draw, const View& view, const Rect& area) {
    std::visit([&](auto function) { function(view, area); }, draw);
}

void View::Open(Screen next_screen) const {
    ui.dialogs.clear();
    if (next_screen != Screen::kRun || screen() != Screen::kRun)
        PostIntent(OpenScreen{next_screen});
}

// In unscaled pixels.
constexpr float kCloseButtonSide = 30;
constexpr float kDialogButtonHeight = 34;

// Dims the window below the dialog that is begun next.
static void DrawVeil(const View& view, bool blocks_pointer) {
    const Theme& theme = view.theme;
    ImGui::SetNextWindowPos({0, 0});
    ImGui::SetNextWindowSize(ToImgui(WindowSize()));
    ImGui::PushStyleColor(ImGuiCol_WindowBg,
                          ToImguiVec4(theme.is_dark ? theme.stage_fill.WithAlpha(0.6F)
                                                    : theme.tooltip_fill.WithAlpha(0.3F)));
    ImGui::Begin("###veil", nullptr,
                 kBareWindowFlags | ImGuiWindowFlags_NoFocusOnAppearing |
                     (blocks_pointer ? 0 : ImGuiWindowFlags_NoInputs));
    ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
    ImGui::End();
    ImGui::PopStyleColor();
}

Rect BeginTitledDialog(const View& view, const char* id, std::string_view title, Vec2 content_size,
                       const DialogStyle& style) {
    using Kind = DialogStyle::Kind;
    const Theme& theme = view.theme;
    const float padding = theme.spacing.large;
    const float title_height = theme.font_size.title + theme.spacing.medium;
    const Rect area = style.area.value_or(Rect{{}, WindowSize()}).Inset(theme.spacing.small);
    const Vec2 size{std::min(content_size.x + 2 * padding, area.width()),
                    std::min(content_size.y + title_height + 2 * padding, area.height())};
    const Vec2 corner{std::round(area.min.x + (area.width() - size.x) * style.alignment.x),
                      std::round(area.min.y + (area.height() - size.y) * style.alignment.y)};
    if (style.kind != Kind::kPanel) DrawVeil(view, style.kind == Kind::kQuestion);
    const bool clicked_outside =
        !BeginDialog(view, id, corner, {}, size, style.kind != Kind::kPanel);
    Rect content = Rect{corner, corner + size}.Inset(padding);
    const float side = kCloseButtonSide * theme.scale;
    const float y = content.min.y + theme.font_size.title / 2;
    ImguiCanvas canvas = WindowCanvas(view);
    DrawEllipsized(canvas, {content.min.x, y}, title,
                   {theme.text, theme.font_size.title, FontKind::kSemiBold},
                   content.width() - side);
    const Vec2 cross{content.max.x + theme.spacing.small - side, y - side / 2};
    if (style.kind != Kind::kQuestion &&
        (IconButton(view, "###sheet-cross", Icon::kCross, {cross, cross + Vec2{side, side}},
                    {.borderless = true}) ||
         (clicked_outside && style.kind == Kind::kModal)))
        view.ui.CloseTopDialog();
    content.min.y += title_height;
    return content;
}

float DialogContentWidth(const View& view, float width) {
    const Theme& theme = view.theme;
    return std::min(width * theme.scale,
                    WindowSize().x - 2 * (theme.spacing.small + theme.spacing.large));
}

float DialogButtonsHeight(const Theme& theme) {
    return kDialogButtonHeight * theme.scale + theme.spacing.medium;
}

void DrawDialogButtons(const View& view, Rect& content, const std::vector<DialogButton>& buttons) {
    const Theme& theme = view.theme;
    const auto label_width = [&](const DialogButton& button) {
        // Short labels can replace each other without moving a button.
        return std::max(ButtonLabelWidth(view, view.Say(button.label)),
                        &button == &buttons.back() ? 64 * theme.scale : 0);
    };
    // In a narrow dialog, the buttons give up their padding first.
    float room = content.width() + theme.spacing.small;
    for (const DialogButton& button : buttons) room -= label_width(button) + theme.spacing.small;
    const float padding = std::min(room / static_cast<float>(buttons.size()), 40 * theme.scale);
    Vec2 end = content.max;
    for (auto button = buttons.rbegin(); button != buttons.rend(); ++button) {
        const Vec2 size{label_width(*button) + padding, kDialogButtonHeight * theme.scale};
        if (TextButton(view, button->id, view.Say(button->label), {end - size, end},
                       {.primary = button == buttons.rbegin() && button->enabled,
                        .enabled = button->enabled}))
            button->on_click();
        end.x -= size.x + theme.spacing.small;
    }
    content.max.y -= DialogButtonsHeight(theme);
}

void DrawProgress(const View& view, const Rect& bar, std::optional<float> fraction) {
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.FillRect(bar, bar.height() / 2, view.theme.track_fill);
    Rect filled_rect = bar;
    if (fraction) {
        filled_rect.max.x = bar.min.x + bar.width() * Clamp(*fraction, 0.0F, 1.0F);
    } else {
        const auto phase = static_cast<float>(std::fmod(ImGui::GetTime() * 0.5, 1.0));
        const float position = view.ui.settings.reduced_motion ? 0.5F : std::abs(2 * phase - 1);
        const float segment_width = bar.width() * 0.25F;
        filled_rect.min.x = bar.min.x + position * (bar.width() - segment_width);
        filled_rect.max.x = filled_rect.min.x + segment_width;
    }
    if (filled_rect.width() > bar.height())
        canvas.FillRect(filled_rect, bar.height() / 2, view.theme.accent);
}

Rect AreaBesideCluster(const View& view) {
    const ScreenLayout& layout = view.ui.layout;
    const Vec2 window = WindowSize();
    if (IsPhoneWidth(window.x, view.theme.scale))
        return {{0, std::min(layout.main_view.max.y, 0.5F * window.y)}, window};
    // A narrower panel would cut the labels off.
    const float left = std::min(layout.main_view.max.x, window.x - 420 * view.theme.scale);
    const bool keeps_bars = window.y > 600 * view.theme.scale && layout.playback_bar.height() > 0;
    return {{std::max(left, 0.0F), keeps_bars ? layout.top_bar.max.y : 0},
            {window.x, keeps_bars ? layout.playback_bar.min.y : window.y}};
}

MsgId ReturnLabel(const View& view) {
    const Narration& narration = view.app_state.narration;
    const bool leaves_run = view.screen() == Screen::kRun;
    const bool leads_to_run = view.origin() == nullptr || (leaves_run && narration.has_left_page());
    switch (leads_to_run ? Screen::kRun : view.origin()->screen) {
        case Screen::kStart:
            return _("Back to the start page");
        case Screen::kMockExam:
            return _("Back to the exam");
        case Screen::kTakeaways:
            return _("Back to what you have learned");
        case Screen::kFailure:
            return _("Back");
        case Screen::kRules:
            return _("Back to the rules");
        case Screen::kExperiments:
            return _("Back to the experiment");
        case Screen::kStateEditor:
        case Screen::kDiskEditor:
            return _("Back to the editor");
        case Screen::kModelChecker:
            return _("Back to the model checker");
        case Screen::kScenarios:
            return _("Back to the scenarios");
        case Screen::kRun:
            break;
    }
    // A tool that was opened from a side run returns to that, and not yet to its page.
    if (!leaves_run && narration.has_left_page()) return _("Back to your run");
    const RunKind kind =
        leaves_run ? view.app_state.origin_kind.value_or(narration.kind) : narration.kind;
    if (kind == RunKind::kSandbox) return _("Back to the sandbox");
    if (kind == RunKind::kOtherFreeRun) return _("Back to your run");
    if (kind == RunKind::kCounterexample) return _("Back to the counterexample");
    if (kind == RunKind::kExercise) return _("Back to the exercise");
    if (kind == RunKind::kChallenge) return _("Back to the challenge");
    if (HasLessonLayout(kind)) return _("Back to the lesson");
    const bool is_slide =
        kind == RunKind::kLecture || (narration.has_left_page() && !narration.slide.title.empty());
    if (is_slide) return _("Back to the slide");
    const bool is_other_scenario = leaves_run && narration.kind == RunKind::kScenario &&
                                   !narration.in_side_run && !narration.is_scene;
    return is_other_scenario ? _("Back to the earlier run") : _("Back to the scenario");
}

bool NeedsReturnButton(const View& view) {
    const AppState& app_state = view.app_state;
    const Screen screen = view.screen();
    if (!view.shows_controls || screen == Screen::kStart || screen == Screen::kScenarios)
        return false;
    return screen != Screen::kRun || (app_state.origin_kind && !app_state.narration.in_side_run &&
                                      !app_state.narration.is_scene);
}

void PressReturnButton(const View& view) {
    if (view.screen() != Screen::kRun) view.ui.dialogs.clear();
    view.PostIntent(Return{});
}

std::string NumberedTitle(std::string_view lesson_id, std::string title) {
    const bool numbered =
        !lesson_id.empty() && lesson_id.front() >= '1' && lesson_id.front() <= '9';
    return numbered ? std::string(lesson_id) + ". " + title : std::move(title);
}

Vec2 WindowSize() {
    return ImGui::GetCurrentContext() != nullptr ? FromImgui(ImGui::GetIO().DisplaySize) : Vec2{};
}

bool UsesLargeText(const View& view) {
    return view.ui.settings.user_ui_scale > 1 && view.shows_controls && !view.ui.bare_layout &&
           !view.place().in_present_mode;
}

bool NeedsLargeTextLayout(const View& view) {
    const Vec2 usual_size_min = Vec2{800, 560} * view.theme.scale;
    const bool is_low = view.run_layout() == RunLayout::kLesson && view.shows_controls &&
                        !view.ui.bare_layout && HtmlLayoutOf(view) == HtmlLayout::kDrawn &&
                        WindowSize().y < std::min(400 * view.theme.scale, WindowSize().x);
    return (UsesLargeText(view) || is_low) && view.InLessonOrSlide() &&
           (WindowSize().x < usual_size_min.x || WindowSize().y < usual_size_min.y);
}

float LessonMagnification(const View& view) {
    if (!view.InLesson() || !view.shows_controls) return 1;
    const Vec2 window = WindowSize();
    const float window_scale = std::min(window.x / 1280, window.y / 720);
    return Clamp(window_scale * view.ui.settings.user_ui_scale / view.ui.scale, 1.0F, 1.25F);
}

bool HasHtmlDialog(const View& view) {
    const auto& page = view.ViewState<HtmlPage>();
    if (!page.is_enabled || !view.shows_controls || view.ui.dialogs.empty()) return false;
    switch (view.ui.dialogs.back()) {
        case Dialog::kDefinition:
        case Dialog::kQrCode:
            return page.layout == HtmlLayout::kLesson;
        case Dialog::kSpeedMenu:
        case Dialog::kBranches:
        case Dialog::kRenameBranch:
        case Dialog::kAllSlides:
            return false;
        default:
            return true;
    }
}

void AnnounceIfNew(const View& view, std::string text) {
    auto& page = view.ViewState<HtmlPage>();
    if (text.empty() || std::ranges::count(page.texts, text) > 0) return;
    if (std::ranges::count(page.previous_texts, text) == 0)
        page.announcements.append(text).append("\n");
    page.texts.push_back(std::move(text));
}

void AddAnnounced(const View& view, HtmlWriter& html, const char* tag, const std::string& text,
                  std::string_view css_class) {
    html.Add(tag, text, {{"class", css_class}});
    AnnounceIfNew(view, text);
}

}  // namespace render::views
