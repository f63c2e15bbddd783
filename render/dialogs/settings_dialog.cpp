// The settings dialog.
#include <cmath>
#include <string>

#include "raft/base/text.h"
#include "render/dialogs/dialogs.h"
#include "render/state/form.h"

namespace render::views {

namespace {

struct TypedSiteAddress {
    std::string text{};
};

void DescribeSiteAddress(Form& form) {
    std::string& typed = form.view.ViewState<TypedSiteAddress>().text;
    if (form.is_new()) typed = form.view.ui.settings.link_base_url;
    const bool is_edited = form.Field(_("Site address"), typed).is_edited;
    const std::string_view address = raft::Trim(typed);
    const std::size_t host = address.starts_with("https://")  ? 8
                             : address.starts_with("http://") ? 7
                                                              : 0;
    const bool is_valid =
        host > 0 && address.size() > host && address.find_first_of(" #") == address.npos;
    if (is_edited) form.view.ui.settings.link_base_url = is_valid ? address : "";
    form.Note(is_valid || address.empty()
                  ? _("Where the web app is published. Links and QR codes open this site.")
                  : _("An address begins with https:// or http://, and has no spaces or #."));
}

void DescribeSettings(Form& form) {
    UiState& ui = form.view.ui;
    form.Group(_("Language"));
    for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
        const auto language = static_cast<Language>(i);
        form.OneOf(raft::explain::kLanguageName.In(language), ui.settings.language, language);
    }
    form.Group(_("Server names"));
    form.OneOf(_("S1, S2, …"), ui.settings.uses_classroom_names, false);
    form.OneOf(_("Classroom names: Alice, Bob, …"), ui.settings.uses_classroom_names, true);
    form.Group(_("Theme"));
    form.OneOf(_("Light"), ui.settings.theme, ThemeKind::kLight);
    form.OneOf(_("Dark"), ui.settings.theme, ThemeKind::kDark);
    form.OneOf(_("Projector"), ui.settings.theme, ThemeKind::kProjector);
    form.Group(_("Size"));
    for (const int percent : {100, 125, 150, 200, 300}) {
        const float size = static_cast<float>(percent) / 100;
        if (form.Choice(ChoiceKind::kOneOf, std::to_string(percent) + "%",
                        std::abs(ui.settings.user_ui_scale - size) < 0.04F))
            ui.settings.user_ui_scale = size;
    }
    if (ui.settings.user_ui_scale > 1)
        form.Note(_("Text and pictures grow only as far as the window has room."));
    form.Group(_("On startup"));
    form.OneOf(_("Start page"), ui.settings.show_start_page_at_launch, true);
    form.OneOf(_("Where I left off"), ui.settings.show_start_page_at_launch, false);
    form.Group({});
    form.Switch(_("Reduced motion"), ui.settings.reduced_motion, {.has_own_line = true});
    form.Switch(_("Single-key shortcuts"), ui.settings.uses_single_key_shortcuts,
                {.has_own_line = true});
    form.Switch(_("Suggestions"), ui.settings.shows_suggestions, {.has_own_line = true});
    // The web app, which has a file picker, always uses its own address.
    if (!form.view.app_state.choose_file) DescribeSiteAddress(form);
}

}  // namespace

void DrawSettingsDialog(const View& view, Vec2 /*screen*/) {
    ShowDialog(view, {"###settings", _("Settings")}, DescribeSettings);
}

}  // namespace render::views
