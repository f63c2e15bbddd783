// What covers the whole screen: the blank screen and the recording indicator.
#include <string>

#include "imgui_internal.h"
#include "render/actions/actions.h"
#include "render/screen/screen.h"

namespace render::views {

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

std::string RecordingText(raft::Language language) {
    return raft::FormatText(_("Recording. Click here or press {key} to stop."),
                            {{"key", ShortcutLabel(Action::kStopRecording, language)}})
        .In(language);
}

bool DrawRecordingIndicator(const UiContext& context, const UiState& ui) {
    if (ui.recording_state == Recording::kOff || ui.is_screen_blank || ui.screenshot) return false;
    const Theme& theme = context.theme;
    const bool is_saving = ui.recording_state == Recording::kSaving;
    const std::string text = is_saving ? _("Saving the video…").In(ui.settings.language)
                                       : RecordingText(ui.settings.language);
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
