// Lays out a lesson for large text, and scrolls that text.
#include "render/course/large_text.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "render/actions/actions.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"

namespace render::views {

namespace {

struct ScrollingText {
    std::size_t content_key = 0;
};

}  // namespace

float UnzoomedScale(const View& view) {
    if (!UsesLargeText(view)) return view.theme.scale;
    return std::min(
        MakeTheme(view.ui.settings.theme, view.ui.scale / view.ui.settings.user_ui_scale).scale,
        view.theme.scale);
}

std::optional<LargeTextLayout> LayOutLargeText(const View& view) {
    constexpr float kPictureFraction = 0.48F;
    const Vec2 screen = FromImgui(ImGui::GetIO().DisplaySize);
    const float scale = view.theme.scale;
    if (!NeedsLargeTextLayout(view)) return std::nullopt;
    if (HtmlLayoutOf(view) == HtmlLayout::kLesson) return LargeTextLayout{.picture = {{}, screen}};
    const float top = std::round(32 * scale);
    Rect picture{{0, top}, screen};
    Rect text = picture;
    if (screen.x > screen.y) {
        picture.max.x = text.min.x = std::round(screen.x * kPictureFraction);
    } else {
        picture.max.y = text.min.y = std::round(top + picture.height() * kPictureFraction);
    }
    return LargeTextLayout{{{0, 0}, {screen.x, top}}, picture, text};
}

// Returns the view's theme, with large text reduced until `area` has `min_size` in unscaled pixels,
// but never below `UnzoomedScale`.
static Theme ThemeToFit(const View& view, const Rect& area, Vec2 min_size) {
    const float scale = std::max(std::min(area.width() / min_size.x, area.height() / min_size.y),
                                 UnzoomedScale(view));
    if (scale >= view.theme.scale) return view.theme;
    return MakeTheme(view.ui.settings.theme, scale / MakeTheme(view.ui.settings.theme).scale);
}

Theme PictureTheme(const View& view) {
    // The sizes are about what these pictures have on a phone.
    if (const auto layout = LayOutLargeText(view)) {
        // The marks for nextIndex make the logs below the cluster much taller.
        const bool is_tall = view.app_state.narration.visible_parts &&
                             view.Shows(raft::sim::ScreenPart::kProgress) &&
                             view.Shows(raft::sim::ScreenPart::kRing);
        return ThemeToFit(view, layout->picture, {390, is_tall ? 520.0F : 390.0F});
    }
    if (view.InLessonOrSlide() || view.ui.settings.stage_view != ViewById("ring"))
        return view.theme;
    return ThemeToFit(view, view.ui.layout.main_view, {390, 280});
}

View WithTheme(const View& view, const Theme& theme) {
    View themed({theme, view.fonts, view.shows_tooltips, view.shows_controls, view.export_canvas,
                 view.recording_canvas},
                view.cluster, view.app_state, view.translator, view.ui, view.intents,
                view.figure_panel, view.report);
    themed.request = view.request;
    return themed;
}

void BeginScrollingText(const View& view, const char* id, const Rect& rect,
                        std::size_t content_key) {
    if (std::exchange(view.ScriptViewState<ScrollingText>().content_key, content_key) !=
        content_key)
        ImGui::SetNextWindowScroll({0, 0});
    BeginPanel(id, rect, view.theme.panel_fill, /*scrolls=*/true);
    if (ImGui::GetScrollMaxY() <= 0 || IsModalOpen(view) || view.ui.picture.menu_popup_opened)
        return;
    if (const int step = TakeVerticalArrowStep()) {
        ImGui::SetScrollY(
            std::max(ImGui::GetScrollY() + static_cast<float>(step) * rect.height() / 3, 0.0F));
    }
}

void EndScrollingText(float bottom) {
    ImGui::SetCursorScreenPos({ImGui::GetWindowPos().x, bottom});
    ImGui::Dummy({0, 0});
    EndPanel();
}

}  // namespace render::views
