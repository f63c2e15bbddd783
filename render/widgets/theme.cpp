// The light, dark and projector themes.
// Each term's fill differs in lightness from the three before it, so they can be told apart in
// grayscale. Rims differ where fills look alike to color-blind users. tests/render/theme_test.cpp
// checks both.

#include "render/widgets/theme.h"

#include <algorithm>
#include <array>
#include <initializer_list>

#include "render/widgets/imgui_canvas.h"

namespace render {

namespace {

// Large enough to read from the back of a lecture hall.
constexpr float kProjectorSize = 1.5F;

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
    {&Theme::stage, {0xF3F4F8, 0x0A0F1B, 0xFFFFFF}},
    {&Theme::panel, {0xFFFFFF, 0x121925, 0xFFFFFF}},
    {&Theme::card, {0xF8F9FC, 0x182231, 0xFFFFFF}},
    {&Theme::raised, {0xFDFDFE, 0x1D2838, 0xFFFFFF}},
    {&Theme::hovered, {0xE9EEF6, 0x293649, 0xE3EBF7}},
    {&Theme::border, {0xDCE1E9, 0x28344A, 0x767F8C}},
    {&Theme::track, {0xE9ECF2, 0x1C2534, 0xE2E5EA}},
    {&Theme::ink, {0x1C2530, 0xE9EEF5, 0x000000}},
    {&Theme::ink_soft, {0x586273, 0x9DAABB, 0x2B3038}},
    {&Theme::ink_on_term, {0x1A1F29, 0xFFFFFF, 0x000000}},
    {&Theme::ink_on_accent, {0xFFFFFF, 0x06121F, 0xFFFFFF}},
    {&Theme::tooltip_fill, {0x1F2A36, 0x263853, 0x000000}},
    {&Theme::tooltip_ink, {0xF4F7FA, 0xF2F6FB, 0xFFFFFF}},
    {&Theme::tooltip_soft, {0xB7C3D0, 0xB4C2D6, 0xD5DCE5}},
    {&Theme::accent, {0x0B69CC, 0x5AA8FF, 0x0047AB}},
    {&Theme::accent_soft, {0xEDF5FE, 0x14263D, 0xE3EEFF}},
    {&Theme::accent_border, {0xC4DDF7, 0x24476F, 0x0047AB}},
    {&Theme::good, {0x06724A, 0x4FD6A0, 0x00522F}},
    {&Theme::good_soft, {0xE2F3EA, 0x0F2F25, 0xDDF2E5}},
    {&Theme::alarm, {0xC4262B, 0xFF7372, 0xB00010}},
    {&Theme::alarm_soft, {0xFDEBEA, 0x3A1A1F, 0xFFE3E1}},
    {&Theme::stamp, {0xB3141B, 0xFF6160, 0xA0000E}},
    {&Theme::trail, {0x0B69CC, 0x5AA8FF, 0x0047AB}},
    {&Theme::request, {0xA228B5, 0xF6BDFF, 0x8B17AE}},
    {&Theme::request_soft, {0xF9EAFB, 0x33203A, 0xFAEAFC}},
    {&Theme::message_in, {0x0D1A8E, 0x87A2FD, 0x042C73}},
    {&Theme::message_in_soft, {0xE8EBFC, 0x1B2547, 0xE4ECFB}},
    {&Theme::tick, {0x237505, 0x7FDB63, 0x146400}},
    {&Theme::tick_soft, {0xE6F5E0, 0x18301A, 0xE3F5DC}},
    {&Theme::quorum_old, {0x5A4700, 0xD9AE1E, 0x4A3900}},
    {&Theme::quorum_new, {0x005B79, 0x3BB6EA, 0x003E54}},
    {&Theme::down_fill, {0xDDE2EA, 0x2A3443, 0xE2E5EA}},
    {&Theme::down_rim, {0xFFFFFF, 0x3A4658, 0x5E6672}},
    {&Theme::link, {0xDDE1E9, 0x222D3E, 0x8B93A0}},
    {&Theme::message, {0x3C4757, 0xC3CEDC, 0x222B38}},
});

// {fill, rim} for each theme. There is one row per term hue; the last is for "no term".
using HueRow = std::array<std::array<unsigned, 2>, 3>;
constexpr auto kHues = std::to_array<HueRow>({
    {{{0x7FCFFE, 0x0673A7}, {0x004669, 0x93CDFE}, {0x73C0F7, 0x005D88}}},  // Blue
    {{{0xFECF70, 0x986A00}, {0x825D25, 0xFFCC76}, {0xFFCB51, 0x865A00}}},  // Amber
    {{{0xB9F2D7, 0x006E3F}, {0x045D38, 0x4ABD81}, {0x6DFFC3, 0x00563B}}},  // Green
    {{{0xE79CC9, 0x9A3873}, {0x5F004D, 0xFD77C2}, {0xFE7EBF, 0x780059}}},  // Pink
    {{{0xDD926B, 0x703000}, {0x6E3000, 0xE7A97E}, {0xFFA268, 0x4B2000}}},  // Orange
    {{{0xD9C9FE, 0x383CB8}, {0x6850AB, 0xBFAFFF}, {0xE4CDFF, 0x401F77}}},  // Violet
    {{{0xBCC973, 0x556526}, {0x4B5600, 0xC0C244}, {0x92A400, 0x454C00}}},  // Lime
    {{{0xA0EDF7, 0x008284}, {0x0C7B88, 0x51E9FE}, {0x0FDDE0, 0x006F6A}}},  // Cyan
    {{{0xCAA985, 0x7E4E20}, {0x492E00, 0xF2C999}, {0xCCAD86, 0x6D3C0C}}},  // Sand
    {{{0x5FA4EE, 0x00406D}, {0x18417D, 0xB6C7FF}, {0xAEDCFF, 0x006991}}},  // Azure
    {{{0xE8B71C, 0x806101}, {0x765D00, 0xFCE352}, {0xFFE3B1, 0x675F00}}},  // Gold
    {{{0x9CFFD0, 0x006C4F}, {0x008457, 0x9CEABC}, {0x31AF82, 0x005839}}},  // Mint
    {{{0xFFCDF2, 0x793766}, {0x7D3963, 0xFFA7CF}, {0xF996F5, 0x820069}}},  // Magenta
    {{{0xFEBF9C, 0xAB4F01}, {0x623722, 0xFF8E4E}, {0xD89D83, 0x512000}}},  // Apricot
    {{{0xB8B7FE, 0x364178}, {0x085DD3, 0xCDC5FE}, {0xC7C2FE, 0x524CBB}}},  // Lavender
    {{{0xA3B939, 0x3A4C00}, {0x2A3700, 0xDAEA6B}, {0xE3DB71, 0x414D00}}},  // Straw
    {{{0x83FCFA, 0x008178}, {0x005F57, 0x64FEEA}, {0x68FFF1, 0x007064}}},  // Teal
    {{{0xF38310, 0x7C4200}, {0xB55B00, 0xFECA9A}, {0xE1871C, 0x4F2500}}},  // Clay
    {{{0xCBD4E1, 0x5F6E84}, {0x3B4759, 0x9FB0C6}, {0xC4CCD8, 0x3C4757}}},  // None
});

Theme PaletteOf(ThemeKind kind) {
    const auto column = static_cast<std::size_t>(kind);
    const auto hue = [column](const HueRow& row) {
        const auto& [fill, rim] = row.at(column);
        return TermHue{Rgb(fill), Rgb(rim)};
    };
    Theme theme;
    theme.dark = kind == ThemeKind::kDark;
    for (const ColorRow& row : kColors) theme.*row.color = Rgb(row.rgb.at(column));
    std::transform(kHues.begin(), kHues.end() - 1, theme.terms.begin(), hue);
    theme.no_term = hue(kHues.back());
    return theme;
}

}  // namespace

const TermHue& Theme::Term(std::size_t hue) const {
    return hue == kNoTermHue ? no_term : terms.at(hue % terms.size());
}

Theme MakeTheme(ThemeKind kind, float scale) {
    Theme theme = PaletteOf(kind);
    theme.scale = kind == ThemeKind::kProjector ? kProjectorSize * scale : scale;
    for (float* size : {&theme.type.tiny, &theme.type.small, &theme.type.body, &theme.type.large,
                        &theme.type.title, &theme.type.clock, &theme.space.hair, &theme.space.tight,
                        &theme.space.small, &theme.space.medium, &theme.space.large,
                        &theme.space.huge, &theme.radius_small, &theme.radius, &theme.radius_large,
                        &theme.thin, &theme.line, &theme.thick}) {
        *size *= theme.scale;
    }
    return theme;
}

// ---- Dear ImGui styling ----

void ApplyStyle(const Theme& theme) {
    ImGuiStyle& style = ImGui::GetStyle();
    style = ImGuiStyle();
    theme.dark ? ImGui::StyleColorsDark() : ImGui::StyleColorsLight();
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
    style.PopupBorderSize = theme.thin;  // ScaleAllSizes does not scale borders.
    style.FrameBorderSize = theme.thin;

    const auto set = [&style](Color color, std::initializer_list<ImGuiCol> roles) {
        for (const ImGuiCol role : roles) style.Colors[role] = ToImguiVec4(color);
    };
    set(theme.ink, {ImGuiCol_Text});
    set(theme.panel, {ImGuiCol_WindowBg, ImGuiCol_ChildBg});
    set(theme.panel.WithAlpha(0), {ImGuiCol_ScrollbarBg});
    set(theme.raised, {ImGuiCol_PopupBg, ImGuiCol_Button});
    set(theme.border, {ImGuiCol_Border, ImGuiCol_Separator, ImGuiCol_ScrollbarGrab});
    set(theme.card, {ImGuiCol_FrameBg, ImGuiCol_FrameBgHovered, ImGuiCol_FrameBgActive});
    set(theme.hovered, {ImGuiCol_ButtonHovered, ImGuiCol_ButtonActive, ImGuiCol_Header,
                        ImGuiCol_HeaderHovered, ImGuiCol_HeaderActive});
    set(theme.ink_soft,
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
