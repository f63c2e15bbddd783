// The action bar: one button for each main cluster action, labeled with the server it applies to.
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <span>
#include <string>

#include "render/views/actions.h"
#include "render/views/cluster_actions.h"
#include "render/views/views.h"

namespace render::views {

namespace {

// Sizes in unscaled pixels.
constexpr float kActionButtonHeight = 42;
constexpr float kActionGap = 6;
constexpr float kOneRowWidth = 480;  // A narrower bar has two rows.
constexpr float kActionBarWidthMax = 1000;

struct ActionButton {
    Action action{};
    const char* id = "";
    MsgId label{};
    float weight = 1;  // Its share of its row. It is fixed, so that buttons never move.
};

constexpr std::array<ActionButton, 9> kActionButtons{{
    {Action::kPropose, "###propose", _("Propose", "action bar"), 1.1F},
    {Action::kRead, "###read", _("Read", "action bar"), 0.95F},
    {Action::kCrash, "###crash", _("Crash", "action bar"), 0.85F},
    {Action::kRestartServer, "###restart-server", _("Restart", "action bar"), 0.95F},
    {Action::kPartition, "###partition", _("Partition…", "action bar"), 1.15F},
    {Action::kHeal, "###heal", _("Heal", "action bar"), 0.75F},
    {Action::kSnapshot, "###snapshot", _("Snapshot", "action bar"), 1.1F},
    {Action::kAddServer, "###add-server", _("Add server", "action bar"), 1.25F},
    {Action::kMore, "###more-actions", _("More…", "action bar"), 0.85F},
}};
constexpr std::size_t kUpperRowButtons = 4;  // If there are two rows.

std::size_t ActionBarRowCount(const Theme& theme, float width) {
    return width < kOneRowWidth * theme.scale ? 2 : 1;
}

// Returns the button's second line, such as "to S1"; empty if it has none.
std::string TargetText(const View& view, Action action, std::optional<raft::NodeId> target) {
    const bool is_client_request = action == Action::kPropose || action == Action::kRead;
    if (!target) {
        if (!is_client_request) return {};
        return view.Say(view.cluster.options().clients_retry ? _("with retries")
                                                             : _("next leader"));
    }
    std::string server = view.translator.Server(*target);
    if (!is_client_request) return server;
    return view.translator.Say(
        action == Action::kRead ? _("from {server}", "action bar") : _("to {server}", "action bar"),
        {{"server", server}});
}

// Draws one centered line, in a smaller font if it is wider than `width`.
void DrawFitted(Canvas& canvas, Vec2 center, const std::string& text, TextStyle style,
                float width) {
    const float text_width = canvas.MeasureText(text, style).x;
    if (text_width > width)
        style.size = std::max(std::floor(style.size * width / text_width), 1.0F);
    canvas.Text(center, text, style);
}

// Returns the page that the button opens, and records where the menu should appear.
std::optional<MenuPage> AnchorMenu(const View& view, Action action, const Rect& box) {
    if (action != Action::kPartition && action != Action::kMore) return std::nullopt;
    auto& request = view.ViewState<ClusterMenuRequest>();
    const bool is_more_button = action == Action::kMore;
    (is_more_button ? request.more_menu_position : request.partition_menu_position) = {
        box.min.x, box.max.y + view.theme.spacing.tight};
    return is_more_button ? MenuPage::kMain : MenuPage::kPartition;
}

MsgId ButtonLabel(const View& view, const ActionButton& button) {
    if (button.action == Action::kAddServer && LearnerToPromote(view))
        return _("Promote", "action bar");
    return button.label;
}

// `bar_bottom` is the y coordinate below which a tooltip covers no button.
void DrawActionButton(const View& view, Canvas& canvas, const ActionButton& button, const Rect& box,
                      float bar_bottom) {
    const Theme& theme = view.theme;
    const ActionSpec& spec = SpecOf(button.action);
    const MsgId disabled_reason = DisabledReason(view, spec);
    const bool enabled = disabled_reason.empty();
    const bool primary = enabled && button.action == Action::kPropose;
    // A disabled button still takes clicks, so that a tap shows the reason.
    const bool clicked = InvisibleButtonAt(button.id, box);
    const bool hovered = ImGui::IsItemHovered();
    if (hovered && view.shows_tooltips) {
        // This pivot keeps the tooltip inside the window.
        ImGui::SetNextWindowPos({box.center().x, bar_bottom}, ImGuiCond_Always,
                                {box.center().x / ImGui::GetIO().DisplaySize.x, 0});
        const std::string shortcut = ShortcutLabel(spec, view.ui.language);
        const std::string tooltip =
            view.Say(spec.description) + (shortcut.empty() ? "" : " (" + shortcut + ")");
        TooltipForLastItem(view, enabled ? tooltip.c_str() : view.Say(disabled_reason));
    }
    if (enabled) {
        canvas.FillRect(box, theme.corner_radius,
                        primary   ? theme.accent
                        : hovered ? theme.hover_fill
                                  : theme.button_fill);
    }
    canvas.StrokeRect(box, theme.corner_radius,
                      {primary ? theme.accent : theme.border, theme.thin_stroke});

    const auto target = TargetOf(view, button.action);
    const std::string target_text = TargetText(view, button.action, target);
    const Color secondary_color =
        primary ? theme.text_on_accent : theme.text_muted.WithAlpha(enabled ? 1 : 0.7F);
    const float width = box.width() - theme.spacing.small;
    const Vec2 half_line{0, target_text.empty() ? 0 : 8 * theme.scale};
    DrawFitted(canvas, box.center() - half_line, view.Say(ButtonLabel(view, button)),
               {enabled && !primary ? theme.text : secondary_color, theme.font_size.large,
                FontKind::kSemiBold, Align::kCenter},
               width);
    DrawFitted(canvas, box.center() + half_line * 1.2F, target_text,
               {secondary_color, theme.font_size.small, FontKind::kRegular, Align::kCenter}, width);

    const auto page = AnchorMenu(view, button.action, box);
    const bool closes_menu =
        page && page == view.ViewState<ClusterMenuRequest>().page_closed_by_current_click;
    if (clicked && !closes_menu) Perform(view, spec);
}

}  // namespace

float ActionBarHeight(const View& view, float width) {
    if (view.cluster.is_read_only()) return 0;
    const auto rows = static_cast<float>(ActionBarRowCount(view.theme, width));
    return (rows * (kActionButtonHeight + kActionGap) + kActionGap) * view.theme.scale;
}

void DrawActionBar(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    BeginPanel("###action-bar", rect, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float gap = kActionGap * theme.scale;
    const float width = std::min(rect.width() - gap, kActionBarWidthMax * theme.scale);
    const std::size_t row_count = ActionBarRowCount(theme, rect.width());
    for (std::size_t row = 0; row < row_count && view.shows_controls; ++row) {
        const float height = kActionButtonHeight * theme.scale;
        Vec2 at{rect.center().x - (width - gap) / 2,
                rect.min.y + gap + static_cast<float>(row) * (height + gap)};
        std::span<const ActionButton> buttons = kActionButtons;
        if (row_count > 1)
            buttons =
                row == 0 ? buttons.first(kUpperRowButtons) : buttons.subspan(kUpperRowButtons);
        float total_weight = 0;
        for (const ActionButton& button : buttons) total_weight += button.weight;
        for (const ActionButton& button : buttons) {
            const float pitch = width * button.weight / total_weight;
            DrawActionButton(view, canvas, button, {at, at + Vec2{pitch - gap, height}},
                             rect.max.y);
            at.x += pitch;
        }
    }
    EndPanel();
    if (!ImGui::IsMouseDown(ImGuiMouseButton_Left))
        view.ViewState<ClusterMenuRequest>().page_closed_by_current_click.reset();
}

}  // namespace render::views
