// The colors, font sizes and spacing of the UI, named by purpose.
// Terms, neutral marks and alarms share no color: red always means a violation or a fault.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

#include "imgui.h"
#include "render/widgets/geometry.h"

namespace render {

// `kProjector` is dark on white with strong lines, and scales everything by 1.5.
enum class ThemeKind { kLight, kDark, kProjector };
inline constexpr std::array kThemeKinds{ThemeKind::kLight, ThemeKind::kDark, ThemeKind::kProjector};
// Convert to and from the name used in flags, settings and links: "light", "dark", "projector".
[[nodiscard]] std::string_view NameOf(ThemeKind kind);
[[nodiscard]] std::optional<ThemeKind> ThemeNamed(std::string_view name);

// The hue index of something that has no term yet; it selects a neutral color.
inline constexpr std::size_t kNoTermHue = static_cast<std::size_t>(-1);

// The colors of one Raft term: `fill` for servers and entries, and the stronger `outline` for
// outlines and small marks.
struct TermHue {
    Color fill{};
    Color outline{};
};

// Font sizes as line heights in logical pixels at scale 1, from the highest ascender to the lowest
// descender. Glyphs are about a fifth smaller than at the same nominal size in other software.
struct FontSizes {
    float tiny = 12.5F;
    float small = 14;
    float body = 15.5F;
    float large = 17;
    float title = 18.5F;
    float clock = 20;
};

struct SpaceScale {
    float hairline = 2;
    float tight = 4;
    float small = 8;
    float medium = 12;
    float large = 16;
    float huge = 24;
};

struct Theme {
    bool is_dark = false;
    float scale = 1;  // Already applied to every size below.

    // Backgrounds, from back to front.
    Color stage_fill{};   // Behind the ring.
    Color panel_fill{};   // Behind panels and bars.
    Color card_fill{};    // Boxes on a panel.
    Color button_fill{};  // Buttons, pills and captions.
    Color hover_fill{};   // A raised surface under the pointer.
    Color border{};       // Separators, and frames around what its text already identifies.
    // The edge of a control that has no label, such as a text field: at least 3:1 on any
    // background.
    Color control_border{};
    Color track_fill{};  // Empty log rows and the unfilled part of a timer.

    // Text colors.
    Color text{};          // On stage, panel, card and raised.
    Color text_muted{};    // Labels and secondary text there.
    Color text_on_term{};  // On any term's fill.
    Color text_on_accent{};
    Color tooltip_fill{};  // Tooltip background; its title and body colors follow.
    Color tooltip_title_text{};
    Color tooltip_body_text{};

    // Clickable and selected items, and the play button.
    Color accent{};
    Color accent_soft{};  // A tinted background, as of the "why" card.
    Color accent_border{};

    // Properties that hold, granted votes and committed entries.
    Color success{};
    Color success_soft{};

    // The tint behind what the latest step has changed, and its rim, which also shows in grayscale.
    Color change_fill{};
    Color change_outline{};

    // Faults and violations.
    Color alarm{};
    Color alarm_soft{};
    Color bug_banner{};  // The banner shown on screen and in exports while a bug is injected.

    // The three kinds of server input: a text and outline color, and a matching fill.
    Color request_input{};
    Color request_input_fill{};
    Color message_input{};
    Color message_input_fill{};
    Color tick_input{};
    Color tick_input_fill{};

    // The old and new configurations in joint consensus.
    Color quorum_old{};
    Color quorum_new{};

    // Crashed servers, links and other thin lines that carry meaning, and neutral messages.
    Color down_fill{};
    Color down_outline{};
    Color link_color{};
    Color timer_color{};

    std::array<TermHue, 8> term_hues{};
    TermHue no_term_hue{};

    FontSizes font_size{};
    SpaceScale spacing{};
    float corner_radius_small = 4;
    float corner_radius = 6;
    float corner_radius_large = 10;
    float thin_stroke = 1;
    float normal_stroke = 1.5F;
    float thick_stroke = 3;

    // Returns `term_hues[hue % term_hues.size()]`, or `no_term_hue` for `kNoTermHue`.
    [[nodiscard]] const TermHue& Term(std::size_t hue) const;
};

// Returns the theme with all sizes multiplied by `scale`, and by a further 1.5 for `kProjector`.
[[nodiscard]] Theme MakeTheme(ThemeKind kind, float scale = 1);
// Returns the theme with `Theme::scale` 1, also for `kProjector`: for a drawing that is scaled as a
// whole.
[[nodiscard]] inline Theme UnscaledTheme(ThemeKind kind) {
    return MakeTheme(kind, 1 / MakeTheme(kind).scale);
}

// ---- Dear ImGui styling ----

class TextLog;

// Fonts that the app has loaded into ImGui's atlas. Null means ImGui's current font.
struct UiFonts {
    ImFont* regular = nullptr;
    ImFont* semibold = nullptr;
    ImFont* mono = nullptr;
    TextLog* text_log = nullptr;  // Set in an export.
};

// Sets ImGui::GetStyle() from `theme`. Must be called whenever the theme or scale changes, and is
// cheap enough to call every frame.
void ApplyStyle(const Theme& theme);

}  // namespace render
