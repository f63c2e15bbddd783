// The action bar: the main actions, labeled with the server they apply to, and the options.
// Also the list of membership changes that are waiting, and the suggestion of what to try next.
#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/course/help/suggestion.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/commands/time_commands.h"
#include "render/actions/actions.h"
#include "render/actions/cluster_actions.h"
#include "render/panels/panels.h"
#include "render/picture/parts/shapes.h"

namespace render::views {

namespace {

// Sizes in unscaled pixels.
constexpr float kActionButtonHeight = 42;
constexpr float kActionGap = 6;
constexpr float kOneRowWidth = 480;  // A narrower bar has two rows.
constexpr float kActionBarWidthMax = 860;

struct ActionButton {
    Action action{};
    const char* id = "";
    MsgId label{};
};

// All buttons are always there, so that no action moves another one under the pointer.
constexpr std::array<ActionButton, 8> kActionButtons{{
    {Action::kPropose, "###propose", _("Write", "action bar")},
    {Action::kCrash, "###crash", _("Crash", "action bar")},
    {Action::kRestartServer, "###restart-server", _("Restart", "action bar")},
    {Action::kSnapshot, "###snapshot", _("Snapshot", "action bar")},
    {Action::kPartition, "###partition", _("Partition…", "action bar")},
    {Action::kHeal, "###heal", _("Heal", "action bar")},
    {Action::kMembers, "###members", _("Members…", "action bar")},
    {Action::kOptions, "###options", _("Options…")},
}};

std::size_t ActionBarRowCount(const Theme& theme, float width) {
    return width < kOneRowWidth * theme.scale ? 2 : 1;
}

// Returns the button's second line, such as "to S1"; empty if it has none.
std::string TargetText(const View& view, Action action, std::optional<raft::NodeId> target) {
    if (!target) {
        if (action != Action::kPropose) return {};
        return view.Say(view.cluster.options().clients_retry ? _("with retries")
                                                             : _("after election"));
    }
    std::string server = view.translator.Server(*target);
    if (action != Action::kPropose) return server;
    return view.translator.Say(_("to {server}", "action bar"), {{"server", server}});
}

// Draws one centered line, in a smaller font if it is wider than `width`.
void DrawFitted(Canvas& canvas, Vec2 center, const std::string& text, TextStyle style,
                float width) {
    canvas.Text(center, text, FittedStyle(canvas, text, style, width, 1));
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
        const std::string shortcut = ShortcutLabel(spec, view.ui);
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
    DrawFitted(canvas, box.center() - half_line, view.Say(button.label),
               {enabled && !primary ? theme.text : secondary_color, theme.font_size.large,
                FontKind::kSemiBold, Align::kCenter},
               width);
    DrawFitted(canvas, box.center() + half_line * 1.2F, target_text,
               {secondary_color, theme.font_size.small, FontKind::kRegular, Align::kCenter}, width);

    std::optional<MenuPage> page;  // Of the menu that the button opens.
    if (button.action == Action::kPartition) page = MenuPage::kPartition;
    if (button.action == Action::kMembers) page = MenuPage::kMembers;
    const bool closes_menu =
        page && page == view.ViewState<ClusterMenuRequest>().page_closed_by_current_click;
    // A double click on Crash must not crash the next server too. Requests can be repeated.
    const bool is_slip = IsRepeatedClick() && !page && button.action != Action::kPropose;
    if (clicked && !closes_menu && !is_slip) Perform(view, spec);
}

std::string WaitingText(const View& view, const raft::MembershipChange& change) {
    using enum raft::ChangeKind;
    if (change.kind == kReplace) return view.Say(_("Waiting to change voters"));
    return view.translator.Say(change.kind == kRemove    ? _("Waiting to remove {server}")
                               : change.kind == kPromote ? _("Waiting to promote {server}")
                               : change.kind == kDemote  ? _("Waiting to demote {server}")
                                                         : _("Waiting to add {server}"),
                               {{"server", view.translator.Server(change.server)}});
}

// Finding a suggestion simulates the cluster, so it is kept until the next milestone or action.
const std::optional<raft::course::Suggestion>& CurrentSuggestion(const View& view) {
    struct Cache {
        std::array<std::uint64_t, 4> version{};
        Micros first_tried_at = 0;
        Micros retry_at = 0;
        std::optional<raft::course::Suggestion> suggestion{};
    };
    auto& cache = view.SessionViewState<Cache>();
    const raft::sim::History& history = view.app_state.history;
    const raft::explain::BranchMilestones& milestones = MilestonesOf(view);
    const std::array<std::uint64_t, 4> version{milestones.revision(), milestones.past().size(),
                                               history.position().action_count,
                                               history.jump_count()};
    // Without a suggestion, it looks again at growing intervals.
    const bool is_same = version == cache.version;
    if (is_same && (cache.suggestion || history.now() < cache.retry_at)) return cache.suggestion;
    const Micros first_tried_at = is_same ? cache.first_tried_at : history.now();
    cache = {version, first_tried_at,
             history.now() + (history.now() - first_tried_at) / 4 +
                 view.cluster.options().latency.high + 1};
    // In the past, the run already has a next step.
    if (milestones.past().size() == milestones.all().size())
        cache.suggestion = raft::course::Suggest(view.cluster, milestones.past());
    return cache.suggestion;
}

void Follow(const View& view, const raft::course::Suggestion& suggestion) {
    view.Do(suggestion.command);
    view.PostIntent(Play{});
}

}  // namespace

std::string TryNextText(const View& view, const raft::course::Suggestion& suggestion) {
    return view.translator.Say(_("Try next: {step}"),
                               {{"step", view.translator.Say(suggestion.label)}});
}

void DrawSuggestion(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    BeginPanel("###suggestion", rect, theme.stage_fill);
    if (const auto& suggestion = CurrentSuggestion(view)) {
        ImguiCanvas canvas = WindowCanvas(view);
        const std::string label = TryNextText(view, *suggestion);
        const TextStyle style{theme.accent, theme.font_size.body, FontKind::kSemiBold,
                              Align::kCenter};
        const float height = rect.height() - theme.spacing.tight;
        const float width = std::min(canvas.MeasureText(label, style).x + height,
                                     rect.width() - height - theme.spacing.small);
        const Vec2 corner{rect.center().x - (width + height) / 2, rect.min.y};
        const Rect box{corner, corner + Vec2{width, height}};
        // The second click of a double click would take the step after this one.
        if (InvisibleButtonAt("###try-next", box) && !IsRepeatedClick()) Follow(view, *suggestion);
        FramedRect(canvas, box.Inset(theme.thin_stroke), height / 2,
                   ImGui::IsItemHovered() ? theme.hover_fill : theme.button_fill,
                   {theme.accent_border, theme.thin_stroke});
        DrawFitted(canvas, box.center(), label, style, width - theme.spacing.medium);
        if (IconButton(view, "###no-suggestions", Icon::kCross,
                       {{box.max.x, box.min.y}, box.max + Vec2{height, 0}}, {.borderless = true})) {
            view.ui.shows_suggestions = false;
            view.ui.toast_text = view.Say(_("Suggestions are off. Settings turns them on again."));
        }
        TooltipForLastItem(view, view.Say(_("Turn suggestions off")));
    }
    EndPanel();
}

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
    const std::size_t column_count = kActionButtons.size() / row_count;
    const Vec2 pitch{width / static_cast<float>(column_count),
                     kActionButtonHeight * theme.scale + gap};
    for (std::size_t i = 0; i < kActionButtons.size() && view.shows_controls; ++i) {
        const std::size_t row = i / column_count;
        const Vec2 at{
            rect.center().x - (width - gap) / 2 + pitch.x * static_cast<float>(i % column_count),
            rect.min.y + gap + pitch.y * static_cast<float>(row)};
        DrawActionButton(view, canvas, kActionButtons[i], {at, at + pitch - Vec2{gap, gap}},
                         rect.max.y);
    }
    EndPanel();
    if (!ImGui::IsMouseDown(ImGuiMouseButton_Left))
        view.ViewState<ClusterMenuRequest>().page_closed_by_current_click.reset();
}

void WriteActionBar(const View& view, HtmlWriter& html) {
    html.Open("div", {{"class", "menu"}});
    const auto write = [&](const ActionButton& button) {
        if (button.action == Action::kPartition || button.action == Action::kMembers) return;
        const MsgId reason = DisabledReason(view, SpecOf(button.action));
        const std::string target = TargetText(view, button.action, TargetOf(view, button.action));
        if (html.Button(
                button.id, view.Say(button.label) + (target.empty() ? "" : " " + target),
                {{"aria-disabled", reason.empty() ? "" : "true"}, {"title", view.Say(reason)}}))
            Perform(view, button.action);
    };
    for (const ActionButton& button : kActionButtons) write(button);
    if (view.ui.layout.suggestion.height() > 0 && CurrentSuggestion(view)) {
        const raft::course::Suggestion& suggestion = *CurrentSuggestion(view);
        if (html.Button("try-next", TryNextText(view, suggestion))) Follow(view, suggestion);
    }
    for (const auto& waiting : view.cluster.waiting_changes()) {
        html.Add("p", WaitingText(view, *waiting.waiting_change));
        if (html.Button("cancel " + std::to_string(waiting.id), view.Say(_("Cancel this change"))))
            view.Do(raft::sim::Cancel{waiting.id});
    }
    html.Close();
}

void DrawWaitingChanges(const View& view, const Rect& stage) {
    // More than two lines would cover a server.
    constexpr std::size_t kRowsMax = 2;
    const auto changes = view.cluster.waiting_changes();
    if (changes.empty()) return;
    const Theme& theme = view.theme;
    const float pad = theme.spacing.small;
    const float row_height = 26 * theme.scale;
    const TextStyle style{theme.text, theme.font_size.small, FontKind::kSemiBold};
    const auto shown = changes.last(std::min(changes.size(), kRowsMax));
    std::vector<std::string> texts;
    for (const auto& waiting : shown) texts.push_back(WaitingText(view, *waiting.waiting_change));
    if (changes.size() > kRowsMax)
        texts.front() += " (+" + std::to_string(changes.size() - kRowsMax) + ")";
    // On a phone the reason does not fit beside the top server, so only the caption gives it.
    const bool has_note = shown.size() == 1 && !IsPhoneWidth(stage.width(), theme.scale);
    const std::string note = has_note ? view.Say(WhyChangeWaits(view.cluster)) : "";
    float width = has_note ? 270 * theme.scale : 0;
    for (const std::string& text : texts)
        width = std::max(width, WindowCanvas(view).MeasureText(text, style).x + row_height);
    const float note_height =
        has_note ? WrappedHeight(view, note, FontKind::kRegular, style.size, width) + pad : 0;
    Vec2 at = stage.min + Vec2{2 * pad, 0};
    const Rect box{at - Vec2{pad, 0},
                   at + Vec2{width, row_height * static_cast<float>(shown.size()) + note_height}};
    BeginPanel("###waiting-changes", box, Color{0, 0, 0, 0});
    ImguiCanvas canvas = WindowCanvas(view);
    FramedRect(canvas, box.Inset(theme.thin_stroke), theme.corner_radius, theme.panel_fill,
               {theme.accent, theme.thin_stroke});
    for (std::size_t i = 0; i < shown.size(); ++i) {
        canvas.Text(at + Vec2{0, row_height / 2}, texts[i], style);
        const Rect button{{box.max.x - row_height, at.y}, {box.max.x, at.y + row_height}};
        const std::string id = "###cancel-" + std::to_string(shown[i].id);
        if (IconButton(view, id.c_str(), Icon::kCross, button, {.borderless = true}) &&
            !IsRepeatedClick())
            view.Do(raft::sim::Cancel{shown[i].id});
        TooltipForLastItem(view, view.Say(_("Cancel this change")));
        at.y += row_height;
    }
    DrawWrappedText(view, at, note, FontKind::kRegular, style.size, theme.text_muted, width);
    EndPanel();
}

}  // namespace render::views
