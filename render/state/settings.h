// `Settings`: what the user has chosen, and finds again at the next launch.
//
// A new setting also needs a key in app/core/storage/settings_file.cpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "render/widgets/geometry.h"
#include "render/widgets/theme.h"

namespace render::views {

enum class ViewKind : std::uint8_t;  // Defined in render/state/view_kinds.h.

// A setting that a link has replaced. While it has the link's value, the user's own is saved.
template <class Value>
struct LinkedSetting {
    Value linked{};
    Value own{};

    bool operator==(const LinkedSetting&) const = default;
};

struct Settings {
    // ---- Appearance and input ----

    ThemeKind theme = ThemeKind::kLight;
    raft::Language language = raft::Language::kEnglish;
    bool uses_classroom_names = false;  // See `RelabelForClass`.
    // The scenario, and not the user, has set `uses_classroom_names`, so that is not saved.
    bool classroom_names_from_scenario = false;
    bool reduced_motion = false;  // Disable animations; only virtual time moves things.
    float user_ui_scale = 1;      // From 1 to 3.
    // Letters, digits and punctuation are shortcuts even without Ctrl (WCAG 2.1.4).
    bool uses_single_key_shortcuts = true;

    // ---- The sandbox ----

    ViewKind stage_view{0};         // The main view.
    ViewKind dock_view{1};          // The selected tab; see `DockView`.
    bool shows_suggestions = true;  // The sandbox suggests what to try next.
    // Panel sizes set by dragging a splitter, in unscaled pixels; 0 means automatic.
    float side_panel_width = 0;
    float logs_height = 0;
    // Where the user has dragged the servers: by slot, as fractions of the stage. Empty for a ring.
    std::vector<Vec2> custom_server_positions{};

    // ---- The look of a link, until the user changes it ----

    std::optional<LinkedSetting<raft::Language>> linked_language{};
    std::optional<LinkedSetting<ThemeKind>> linked_theme{};
    std::optional<LinkedSetting<ViewKind>> linked_stage_view{};

    // ---- The next launch ----

    bool show_start_page_at_launch = true;  // Unless a file is given.
    // Where the user was, and the latest sandbox; see app/core/workspace/resume_point.h. They are
    // apart, because another window may have used the sandbox since.
    std::string resume_point{};
    std::string sandbox_point{};
    Vec2 window_size{};  // In logical pixels; 0x0 for the default.
    bool is_window_maximized = false;
    std::string slide_monitor_name{};  // Where the last swap has put the slide; empty before one.

    // ---- Tools and exports ----

    // The state editor's table: its first index, then the cells and the role of each row. Empty if
    // it is the initial example.
    std::vector<std::string> state_editor_cells{};
    // The web app's URL, which prefixes shared links; empty: the one configured at build time.
    std::string link_base_url{};
    // The export dialog's choices that depend on the user's document, and not on the run.
    float figure_width_mm = 180;
    bool figure_uses_serif = false;
    std::string figure_extension = ".pdf";
    std::string clip_extension = ".gif";

    bool operator==(const Settings&) const = default;
};

// Makes each linked setting that the user has changed their own.
void ForgetChangedLinkLook(Settings& settings);
// Returns the settings as they are saved.
[[nodiscard]] Settings WithoutLinkLook(Settings settings);

}  // namespace render::views
