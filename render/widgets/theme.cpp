// The light, dark and projector themes.
// No term is red or green, which mean failure and success. Consecutive terms differ in lightness,
// so they can be told apart in grayscale, and rims differ where fills look alike to color-blind
// users. tests/render/widgets/theme_test.cpp checks all three.

#include "render/widgets/theme.h"

#include <algorithm>
#include <initializer_list>

#include "render/widgets/imgui_canvas.h"

namespace render {

namespace {

// Large enough to read from the back of a lecture hall.
constexpr float kProjectorScale = 1.5F;

constexpr Color Rgb(unsigned value) {
    return {static_cast<std::uint8_t>(value >> 16U & 0xFFU),
            static_cast<std::uint8_t>(value >> 8U & 0xFFU),
            static_cast<std::uint8_t>(value & 0xFFU), 255};
}

// A value for each theme: light, dark, projector.
struct ColorRow {
    Color Theme::*color = nullptr;
    std::array<unsigned, 3> rgb{};
};

constexpr auto kColors = std::to_array<ColorRow>({
    {&Theme::stage_fill, {0xF3F4F8, 0x0A0F1B, 0xFFFFFF}},
    {&Theme::panel_fill, {0xFFFFFF, 0x121925, 0xFFFFFF}},
    {&Theme::card_fill, {0xF8F9FC, 0x182231, 0xFFFFFF}},
    {&Theme::button_fill, {0xFDFDFE, 0x1D2838, 0xFFFFFF}},
    {&Theme::hover_fill, {0xE9EEF6, 0x293649, 0xE3EBF7}},
    {&Theme::border, {0xDCE1E9, 0x28344A, 0x767F8C}},
    {&Theme::control_border, {0x7F8897, 0x748298, 0x767F8C}},
    {&Theme::track_fill, {0xE9ECF2, 0x1C2534, 0xE2E5EA}},
    {&Theme::text, {0x1C2530, 0xE9EEF5, 0x000000}},
    {&Theme::text_muted, {0x586273, 0x9DAABB, 0x2B3038}},
    {&Theme::text_on_term, {0x1A1F29, 0xFFFFFF, 0x000000}},
    {&Theme::text_on_accent, {0xFFFFFF, 0x06121F, 0xFFFFFF}},
    {&Theme::tooltip_fill, {0x1F2A36, 0x263853, 0x000000}},
    {&Theme::tooltip_title_text, {0xF4F7FA, 0xF2F6FB, 0xFFFFFF}},
    {&Theme::tooltip_body_text, {0xB7C3D0, 0xB4C2D6, 0xD5DCE5}},
    {&Theme::accent, {0x0B69CC, 0x5AA8FF, 0x0047AB}},
    {&Theme::accent_soft, {0xEDF5FE, 0x14263D, 0xE3EEFF}},
    {&Theme::accent_border, {0xC4DDF7, 0x24476F, 0x0047AB}},
    {&Theme::success, {0x06724A, 0x4FD6A0, 0x00522F}},
    {&Theme::success_soft, {0xE2F3EA, 0x0F2F25, 0xDDF2E5}},
    // A dark yellow is brown, so in the dark theme only the outline is yellow.
    {&Theme::change_fill, {0xFEF6AA, 0x3A3C33, 0xFDF492}},
    {&Theme::change_outline, {0xAD8700, 0xFFE14D, 0xA17D00}},
    {&Theme::alarm, {0xC4262B, 0xFF7372, 0xB00010}},
    {&Theme::alarm_soft, {0xFDEBEA, 0x3A1A1F, 0xFFE3E1}},
    {&Theme::bug_banner, {0xB3141B, 0xFF6160, 0xA0000E}},
    {&Theme::request_input, {0xA228B5, 0xF6BDFF, 0x8B17AE}},
    {&Theme::request_input_fill, {0xF9EAFB, 0x33203A, 0xFAEAFC}},
    {&Theme::message_input, {0x0D1A8E, 0x87A2FD, 0x042C73}},
    {&Theme::message_input_fill, {0xE8EBFC, 0x1B2547, 0xE4ECFB}},
    {&Theme::tick_input, {0x237505, 0x7FDB63, 0x146400}},
    {&Theme::tick_input_fill, {0xE6F5E0, 0x18301A, 0xE3F5DC}},
    {&Theme::quorum_old, {0x5A4700, 0xD9AE1E, 0x4A3900}},
    {&Theme::quorum_new, {0x005B79, 0x3BB6EA, 0x003E54}},
    {&Theme::down_fill, {0xDDE2EA, 0x2A3443, 0xE2E5EA}},
    {&Theme::down_outline, {0x777F8E, 0x748298, 0x5E6672}},
    {&Theme::link_color, {0x848C9B, 0x616E83, 0x8B93A0}},
    {&Theme::timer_color, {0x7F8795, 0x6A7483, 0x75787E}},
});

// {fill, rim} for each theme. There is one row per term hue; the last is for "no term".
using HueRow = std::array<std::array<unsigned, 2>, 3>;
constexpr auto kHues = std::to_array<HueRow>({
    {{{0xD0E6FB, 0x1F7EAE}, {0x134B76, 0xA6D6FB}, {0xC6E2FD, 0x1361A5}}},  // Blue
    {{{0xD6C8F7, 0x6441BD}, {0x412C78, 0xB9A0FA}, {0xCFBEF9, 0x451DA6}}},  // Violet
    {{{0xFFE4BC, 0xC05600}, {0xBC5600, 0xFFD48A}, {0xFFE2B0, 0xBC5800}}},  // Orange
    {{{0x9FE0EF, 0x00798F}, {0x0A4552, 0x5FD4E8}, {0x8DDAEB, 0x006A80}}},  // Cyan
    {{{0xFFDBEE, 0xA83A86}, {0x7A3566, 0xF192C4}, {0xFCD3EC, 0x962874}}},  // Pink
    {{{0xBAC5F8, 0x2C3F9B}, {0x10318D, 0xB4C0F9}, {0xBAC4FB, 0x113ECD}}},  // Indigo
    {{{0xF0D294, 0x766306}, {0x75650F, 0xFEE97C}, {0xEBD499, 0x695503}}},  // Gold
    {{{0xFFAFDA, 0x7A1460}, {0x590D48, 0xED76D3}, {0xFFAFDD, 0x6A0952}}},  // Magenta
    {{{0xE0E2E6, 0x646A75}, {0x3F444D, 0xAAB0BA}, {0xD9DBDF, 0x474C55}}},  // None
});

Theme PaletteOf(ThemeKind kind) {
    const auto column = static_cast<std::size_t>(kind);
    const auto hue = [column](const HueRow& row) {
        const auto& [fill, outline] = row.at(column);
        return TermHue{Rgb(fill), Rgb(outline)};
    };
    Theme theme;
    theme.is_dark = kind == ThemeKind::kDark;
    for (const ColorRow& row : kColors) theme.*row.color = Rgb(row.rgb.at(column));
    std::transform(kHues.begin(), kHues.end() - 1, theme.term_hues.begin(), hue);
    theme.no_term_hue = hue(kHues.back());
    return theme;
}

}  // namespace

const TermHue& Theme::Term(std::size_t hue) const {
    return hue == kNoTermHue ? no_term_hue : term_hues.at(hue % term_hues.size());
}

Theme MakeTheme(ThemeKind kind, float scale) {
    Theme theme = PaletteOf(kind);
    theme.scale = kind == ThemeKind::kProjector ? kProjectorScale * scale : scale;
    for (float* size :
         {&theme.font_size.tiny, &theme.font_size.small, &theme.font_size.body,
          &theme.font_size.large, &theme.font_size.title, &theme.font_size.clock,
          &theme.spacing.hairline, &theme.spacing.tight, &theme.spacing.small,
          &theme.spacing.medium, &theme.spacing.large, &theme.spacing.huge,
          &theme.corner_radius_small, &theme.corner_radius, &theme.corner_radius_large,
          &theme.thin_stroke, &theme.normal_stroke, &theme.thick_stroke}) {
        *size *= theme.scale;
    }
    return theme;
}

// ---- Dear ImGui styling ----

void ApplyStyle(const Theme& theme) {
    ImGuiStyle& style = ImGui::GetStyle();
    style = ImGuiStyle();
    if (theme.is_dark) {
        ImGui::StyleColorsDark();
    } else {
        ImGui::StyleColorsLight();
    }
    style.WindowRounding = 0;
    style.ChildRounding = 0;
    style.WindowBorderSize = 0;
    style.ChildBorderSize = 0;
    style.WindowPadding = {10, 8};
    style.FramePadding = {8, 5};
    style.ItemSpacing = {8, 6};
    style.FrameRounding = 6;
    style.PopupRounding = 8;
    style.ScrollbarRounding = 6;
    style.GrabRounding = 6;
    style.ScrollbarSize = 10;
    // Below a quarter, sizes that ImGui requires to be positive would be truncated to 0.
    style.ScaleAllSizes(std::max(theme.scale, 0.25F));
    style.PopupBorderSize = theme.thin_stroke;  // ScaleAllSizes does not scale borders.
    style.FrameBorderSize = theme.thin_stroke;

    const auto set = [&style](Color color, std::initializer_list<ImGuiCol> roles) {
        for (const ImGuiCol role : roles) style.Colors[role] = ToImguiVec4(color);
    };
    set(theme.text, {ImGuiCol_Text});
    set(theme.panel_fill, {ImGuiCol_WindowBg, ImGuiCol_ChildBg});
    set(theme.panel_fill.WithAlpha(0), {ImGuiCol_ScrollbarBg});
    set(theme.button_fill, {ImGuiCol_PopupBg, ImGuiCol_Button});
    set(theme.border, {ImGuiCol_Separator});
    set(theme.control_border, {ImGuiCol_Border, ImGuiCol_ScrollbarGrab});
    set(theme.card_fill, {ImGuiCol_FrameBg, ImGuiCol_FrameBgHovered, ImGuiCol_FrameBgActive});
    set(theme.hover_fill, {ImGuiCol_ButtonHovered, ImGuiCol_ButtonActive, ImGuiCol_Header,
                           ImGuiCol_HeaderHovered, ImGuiCol_HeaderActive});
    set(theme.text_muted,
        {ImGuiCol_TextDisabled, ImGuiCol_ScrollbarGrabHovered, ImGuiCol_ScrollbarGrabActive});
    set(theme.accent.WithAlpha(0.3F), {ImGuiCol_TextSelectedBg});
}

std::string_view NameOf(ThemeKind kind) {
    switch (kind) {
        case ThemeKind::kLight:
            return "light";
        case ThemeKind::kDark:
            return "dark";
        case ThemeKind::kProjector:
            return "projector";
    }
    return {};
}

std::optional<ThemeKind> ThemeNamed(std::string_view name) {
    for (const ThemeKind kind : kThemeKinds) {
        if (NameOf(kind) == name) return kind;
    }
    return std::nullopt;
}

}  // namespace render
