// Presentation aids: the toast, the blank screen and the recording indicator.
#include <algorithm>
#include <string>
#include <string_view>

#include "imgui_internal.h"
#include "render/actions/actions.h"
#include "render/html/html_page.h"
#include "render/screen/screen.h"
#include "render/state/views.h"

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
    if (!view.ui.in_present_mode || toast.empty()) return;
    if (timer.seconds > kShownSeconds) toast.clear();
    view.ui.needs_another_frame = true;
}

}  // namespace

std::string ToastText(const View& view) {
    if (view.ui.captures_frame) return "";
    if (!view.ui.toast_text.empty()) return view.ui.toast_text;
    // The caption shows the results of requests, unless it is hidden or narration takes its place.
    // It never shows a file path. The export dialog shows its own result.
    const Notice& notice = view.app_state.notice;
    const bool has_caption =
        !view.InLesson() && NarrationHeight(view) == 0 &&
        (view.ui.layout.caption.height() > 0 || view.ui.layout.has_caption_in_events);
    const bool shows_notice = notice.is_user_response && !notice.is_outdated &&
                              !view.ui.IsOpen(Dialog::kExport) &&
                              (!has_caption || notice.may_contain_path);
    return shows_notice ? view.translator.Say(notice.text) : "";
}

void DrawToast(const View& view, const Rect& area, bool at_top) {
    if (HtmlLayoutOf(view) != HtmlLayout::kDrawn) return;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) view.ui.toast_text.clear();
    ExpireToast(view);
    const std::string text = ToastText(view);
    if (text.empty()) return;
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.tooltip_title_text, theme.font_size.small, FontKind::kSemiBold,
                          Align::kCenter};
    const auto lines = WrapLines(FontOf(view.fonts, style.font), style.size, text,
                                 area.width() - 4 * theme.spacing.large);
    Vec2 half_size{0, style.size * static_cast<float>(lines.size() + 1) / 2};
    for (const std::string_view line : lines)
        half_size.x =
            std::max(half_size.x, canvas.MeasureText(line, style).x / 2 + theme.spacing.medium);
    const float inset = theme.spacing.small + half_size.y;
    Vec2 at{area.center().x, at_top ? area.min.y + inset : area.max.y - inset};
    canvas.FillRect({at - half_size, at + half_size}, theme.corner_radius, theme.tooltip_fill);
    at.y -= half_size.y - style.size;
    for (const std::string_view line : lines) {
        canvas.Text(at, line, style);
        at.y += style.size;
    }
}

void DrawBlankScreen(UiState& ui) {
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    ImGui::GetForegroundDrawList()->AddRectFilled({0, 0}, size, IM_COL32_BLACK);
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) ui.is_screen_blank = false;
    for (int key = ImGuiKey_Tab; key <= ImGuiKey_KeypadEqual; ++key) {
        // A modifier alone is the start of a shortcut, such as the one that switches windows.
        const bool is_modifier = key >= ImGuiKey_LeftCtrl && key <= ImGuiKey_RightSuper;
        if (!is_modifier && ImGui::IsKeyPressed(static_cast<ImGuiKey>(key), false))
            ui.is_screen_blank = false;
    }
}

bool DrawRecordingIndicator(const UiContext& context, const UiState& ui) {
    if (ui.recording_state == Recording::kOff || ui.is_screen_blank || ui.captures_frame)
        return false;
    const Theme& theme = context.theme;
    const bool is_saving = ui.recording_state == Recording::kSaving;
    const std::string text =
        is_saving ? _("Saving the video…").In(ui.language)
                  : raft::FormatText(_("Recording. Click here or press {key} to stop."),
                                     {{"key", ShortcutLabel(Action::kStopRecording, ui.language)}})
                        .In(ui.language);
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), context.fonts);
    const TextStyle style{theme.tooltip_title_text, theme.font_size.small, FontKind::kSemiBold};
    const float height = 1.7F * style.size;
    const Vec2 size{canvas.MeasureText(text, style).x + 1.5F * height, height};
    const Vec2 corner = FromImgui(ImGui::GetIO().DisplaySize) - size;
    canvas.FillRect({corner, corner + size}, theme.corner_radius, theme.tooltip_fill);
    canvas.Disc(corner + Vec2{height, height} * 0.5F, height / 4,
                is_saving ? theme.tooltip_title_text : theme.alarm);
    canvas.Text(corner + Vec2{height, height / 2}, text, style);
    // A window of its own keeps the click from the control below.
    ImGui::SetNextWindowPos(ToImgui(corner));
    ImGui::SetNextWindowSize(ToImgui(size));
    ImGui::Begin(
        "###recording", nullptr,
        kBareWindowFlags | ImGuiWindowFlags_NoBackground | ImGuiWindowFlags_NoFocusOnAppearing);
    ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
    ImGui::PushClipRect(ToImgui(corner), ToImgui(corner + size), false);
    const bool clicked = PointerAreaAt("###stop", {corner, corner + size});
    if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    ImGui::PopClipRect();
    ImGui::End();
    return clicked && !is_saving;
}

}  // namespace render::views
