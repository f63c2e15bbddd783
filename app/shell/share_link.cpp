// Adds the display settings to a link, and checks that it fits its medium.

#include "app/shell/share_link.h"

#include <qrcodegen.h>
#include <vector>

#include "app/core/scripts/packed_text.h"
#include "app/core/workspace/run_links.h"
#include "imgui.h"
#include "raft/base/text.h"
#include "raft/explain/events/translator.h"

namespace app::shell {

std::string LinkBaseUrl(const views::UiState& ui) {
    return ui.settings.link_base_url.empty() ? core::SiteUrl() : ui.settings.link_base_url;
}

// Opens `Dialog::kQrCode`, or else puts an error in `UiState::toast_text`.
static void ShowAsQrCode(const std::string& link, views::UiState& ui) {
    std::vector<std::uint8_t> code(qrcodegen_BUFFER_LEN_MAX);
    std::vector<std::uint8_t> scratch(qrcodegen_BUFFER_LEN_MAX);
    // A screen is not damaged, and the least error correction gives the largest modules.
    if (!qrcodegen_encodeText(link.c_str(), scratch.data(), code.data(), qrcodegen_Ecc_LOW,
                              qrcodegen_VERSION_MIN, qrcodegen_VERSION_MAX, qrcodegen_Mask_AUTO,
                              true)) {
        ui.toast_text = raft::FormatText(_("The link has {n} characters, too many for a QR code. "
                                           "Use Copy link instead."),
                                         {{"n", link.size()}})
                            .In(ui.settings.language);
        return;
    }
    const int width = qrcodegen_getSize(code.data());
    views::QrCode modules{.width = static_cast<std::size_t>(width)};
    for (int i = 0; i < width * width; ++i)
        modules.is_dark.push_back(qrcodegen_getModule(code.data(), i % width, i / width));
    ui.Open(std::move(modules));
}

// Shows or copies `link`, with the display settings. Puts `copied_message`, or an error, in
// `UiState::toast_text`.
static void DeliverLink(core::Link link, LinkMedium medium, views::UiState& ui,
                        const raft::LocalizedText& copied_message) {
    link.base_url = LinkBaseUrl(ui);
    if (link.base_url.empty()) {
        ui.toast_text = views::kNoSiteAddress.In(ui.settings.language);
        return;
    }
    link.language = ui.settings.language;
    link.theme = ui.settings.theme;
    const std::string text = core::FormatLink(link);
    if (link.embedded_script.size() > core::kPackedTextMax) {
        ui.toast_text =
            raft::FormatText(
                _("a link holds at most {most} bytes of script; save the script as a file instead"),
                {{"most", core::kPackedTextMax}})
                .In(ui.settings.language);
        return;
    }
    if (text.size() > core::kLinkLengthMax) {
        ui.toast_text = raft::FormatText(_("the link would have {n} characters, but the limit is "
                                           "{most}; save the run as a script instead"),
                                         {{"n", text.size()}, {"most", core::kLinkLengthMax}})
                            .In(ui.settings.language);
        return;
    }
    if (medium == LinkMedium::kQrCode) return ShowAsQrCode(text, ui);
    ImGui::SetClipboardText(text.c_str());
    ui.toast_text = copied_message.In(ui.settings.language);
}

void ShareLink(const Workspace& workspace, LinkMedium medium, views::UiState& ui) {
    Run& run = workspace.saved_run();
    const bool is_experiment = workspace.place().screen == views::Screen::kExperiments;
    auto link_result =
        is_experiment
            ? Result<core::Link>(core::Link{.experiment_arguments = ui.experiment_arguments})
            : LinkToCurrentState(run);
    if (!link_result.ok()) {
        ui.toast_text = link_result.error().In(ui.settings.language);
        return;
    }
    core::Link& link = link_result.value();
    if (!HasLessonLayout(run.script().kind) && !is_experiment)
        link.main_view = ui.settings.stage_view;
    if (is_experiment) return DeliverLink(link, medium, ui, _("Copied a link to this experiment."));
    DeliverLink(link, medium, ui,
                raft::FormatText(_("Copied a link that opens this run, paused at {time}."),
                                 {{"time", raft::explain::TimeText(run.cluster().now())}}));
}

}  // namespace app::shell
