// The toast: a brief message, such as why a key did nothing.
#include <algorithm>
#include <string>
#include <string_view>

#include "imgui_internal.h"
#include "render/panels/panels.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

struct ToastTimer {
    std::string text{};
    float seconds = 0;  // For which `text` has been shown.
};

// In Present mode, nobody may be at the mouse to click a toast away.
void ExpireToast(const View& view) {
    constexpr float kShownSeconds = 4;
    std::string& toast = view.ui.toast_text;
    ToastTimer& timer = view.ViewState<ToastTimer>();
    timer = {toast, toast == timer.text ? timer.seconds + ImGui::GetIO().DeltaTime : 0};
    // The run times a notice, and needs frames for that too.
    const Notice& notice = view.app_state.notice;
    const bool has_notice = notice.may_contain_path && !notice.is_outdated;
    if (!view.place().in_present_mode || (toast.empty() && !has_notice)) return;
    if (timer.seconds > kShownSeconds) toast.clear();
    view.ui.needs_another_frame = true;
}

// Returns whether `box` overlaps the top dialog, whose window has the focus.
bool CoversDialog(const View& view, const Rect& box) {
    const ImGuiWindow* const window = ImGui::GetCurrentContext()->NavWindow;
    return !view.ui.dialogs.empty() && window != nullptr &&
           window->RootWindow->Rect().Overlaps({ToImgui(box.min), ToImgui(box.max)});
}

}  // namespace

std::string ToastText(const View& view) {
    if (view.ui.screenshot) return "";
    if (!view.ui.toast_text.empty()) return view.ui.toast_text;
    // The caption shows the results of requests, unless it has no room or a page takes its place.
    // It never shows a file path. The export dialog shows its own result.
    const Notice& notice = view.app_state.notice;
    const bool has_caption =
        !view.InLessonOrSlide() && !view.ShowsPageText() && view.ui.layout.caption.height() > 0;
    const bool shows_notice = notice.is_user_response && !notice.is_outdated &&
                              !view.ui.IsOpen(Dialog::kExport) &&
                              (!has_caption || notice.may_contain_path);
    if (shows_notice) return view.translator.Say(notice.text);
    return view.screen() == Screen::kRun ? view.translator.Say(view.app_state.file_mistake) : "";
}

void DrawToast(const View& view, const std::optional<Rect>& panel) {
    if (HtmlLayoutOf(view) != HtmlLayout::kDrawn) return;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) view.ui.toast_text.clear();
    ExpireToast(view);
    const std::string text = ToastText(view);
    if (text.empty()) return;
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.tooltip_title_text, theme.font_size.small, FontKind::kSemiBold,
                          Align::kCenter};
    const Rect area = panel.value_or(Rect{{}, WindowSize()});
    const auto lines = WrapLines(FontOf(view.fonts, style.font), style.size, text,
                                 area.width() - 4 * theme.spacing.large);
    // The only free place on a slide is the margin above its title, left of its controls.
    const bool is_in_margin = view.OnSlide() && view.screen() == Screen::kRun;
    const float padding = style.size * (is_in_margin ? 0.12F : 0.5F);
    Vec2 half_size{0, style.size * static_cast<float>(lines.size()) / 2 + padding};
    for (const std::string_view line : lines)
        half_size.x =
            std::max(half_size.x, canvas.MeasureText(line, style).x / 2 + theme.spacing.medium);
    const float inset = theme.spacing.small + half_size.y;
    Vec2 at{area.center().x, panel ? area.max.y - inset : inset};
    if (is_in_margin) at = area.min + half_size;
    if (CoversDialog(view, {at - half_size, at + half_size})) at = {WindowSize().x / 2, inset};
    canvas.FillRect({at - half_size, at + half_size}, theme.corner_radius, theme.tooltip_fill);
    at.y -= half_size.y - padding - style.size / 2;
    for (const std::string_view line : lines) {
        canvas.Text(at, line, style);
        at.y += style.size;
    }
}

}  // namespace render::views
