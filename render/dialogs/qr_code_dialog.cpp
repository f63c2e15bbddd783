// The dialog that shows a link as a QR code.
#include <algorithm>
#include <cmath>

#include "render/dialogs/dialogs.h"
#include "render/state/form.h"
#include "render/state/html_state.h"

namespace render::views {

void DrawQrCodeDialog(const View& view, Vec2 screen) {
    constexpr std::size_t kQuietZoneModules = 4;  // The margin that ISO/IEC 18004 requires.
    const Theme& theme = view.theme;
    const QrCode& code = view.ui.DialogState<QrCode>();
    const float title_height = theme.font_size.title + theme.spacing.medium;
    const float room = std::min(screen.x, screen.y - title_height) -
                       2 * (theme.spacing.large + theme.spacing.small);
    const auto module_count = static_cast<float>(code.width + 2 * kQuietZoneModules);
    // The canvas of an HTML lesson is too small for a long link. app/web/html.js enlarges the form.
    const bool is_form = HasHtmlDialog(view);
    // Modules of whole pixels have sharp edges.
    const float module_size = is_form ? 1 : std::max(std::floor(room / module_count), 1.0F);
    const float side = module_size * module_count;
    const auto draw = [&](Canvas& canvas, const Rect& box) {
        const auto position = [&](std::size_t x, std::size_t y) {
            return Vec2{std::round(box.min.x) + static_cast<float>(x) * module_size,
                        std::round(box.min.y) + static_cast<float>(y) * module_size};
        };
        // Dark on light in every theme, since some scanners do not read an inverted code.
        const std::size_t far_edge = code.width + 2 * kQuietZoneModules;
        canvas.FillRect({position(0, 0), position(far_edge, far_edge)}, 0, {255, 255, 255, 255});
        for (std::size_t y = 0; y < code.width; ++y) {
            // One rectangle for each run keeps the largest code within a draw list's 65,536
            // vertices.
            for (std::size_t x = 0, start = 0; x <= code.width; ++x) {
                if (x < code.width && code.is_dark[y * code.width + x]) continue;
                if (start < x) {
                    canvas.FillRect({position(start + kQuietZoneModules, y + kQuietZoneModules),
                                     position(x + kQuietZoneModules, y + kQuietZoneModules + 1)},
                                    0, {0, 0, 0, 255});
                }
                start = x + 1;
            }
        }
    };
    const MsgId title = _("Scan to open this moment");
    if (is_form) {
        return ShowDialog(view, {"###qr-sheet", title}, [&](Form& form) {
            form.Picture({{side, side}, _("QR code"), draw});
        });
    }
    const Rect box = BeginTitledDialog(view, "###qr-sheet", view.Say(title), {side, side});
    ImguiCanvas canvas = WindowCanvas(view);
    draw(canvas, box);
    EndDialog();
}

}  // namespace render::views
