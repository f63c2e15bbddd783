// The action bar: the main actions, labeled with the server they apply to.
// Also the membership change that is waiting, and the suggestion of what to try next.
#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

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
constexpr float kActionGap = 6;
constexpr float kOneRowWidth = 700;  // A narrower bar has two rows.
constexpr float kActionBarWidthMax = 900;

struct ActionButton {
    Action action{};
    const char* id = "";
    MsgId label{};
    MsgId label_with_server{};  // Empty if the action applies to no server.
};

// Each button has a fixed place, so that no action moves another one under the pointer.
constexpr std::array<ActionButton, 9> kActionButtons{{
    {Action::kPropose, "###propose", _("Write", "action bar"),
     _("Write to {server}", "action bar")},
    {Action::kRead, "###read", _("Read", "action bar"), _("Read from {server}", "action bar")},
    {Action::kCrash, "###crash", _("Crash", "action bar"), _("Crash {server}", "action bar")},
    {Action::kRestartServer, "###restart-server", _("Restart", "action bar"),
     _("Restart {server}", "action bar")},
    {Action::kSnapshot, "###snapshot", _("Snapshot", "action bar"),
     _("Snapshot {server}", "action bar")},
    {Action::kMembers, "###members", _("Members…", "action bar")},
    {Action::kPartition, "###partition", _("Partition…", "action bar")},
    {Action::kHeal, "###heal", _("Heal", "action bar")},
    {Action::kRandomFaults, "###random-faults", _("Random faults")},
}};

std::vector<ActionButton> OfferedButtons(const View& view) {
    std::vector<ActionButton> buttons;
    for (const ActionButton& button : kActionButtons) {
        if (IsOffered(view, SpecOf(button.action))) buttons.push_back(button);
    }
    return buttons;
}

std::size_t ActionBarRowCount(const View& view, float width) {
    constexpr std::size_t kNarrowRowButtonsMax = 5;
    const std::size_t count = OfferedButtons(view).size();
    if (count == 0) return 0;
    return width < kOneRowWidth * view.theme.scale && count > kNarrowRowButtonsMax ? 2 : 1;
}

// Returns the height in unscaled pixels. A phone's buttons must be large enough for a finger.
float ActionButtonHeight(const Theme& theme) {
    return IsPhoneWidth(WindowSize().x, theme.scale) ? 42 : 32;
}

std::string ActionLabel(const View& view, const ActionButton& button) {
    const auto target = TargetOf(view, button.action);
    if (!target || !DisabledReason(view, SpecOf(button.action)).empty())
        return view.Say(button.label);
    return view.translator.Say(button.label_with_server,
                               {{"server", view.translator.Server(*target)}});
}

// Returns nullopt for a button that is no switch.
std::optional<bool> IsSwitchedOn(const View& view, const ActionButton& button) {
    if (button.action != Action::kRandomFaults) return std::nullopt;
    return view.cluster.runs_random_faults();
}

// Returns the width that `button` would like, whichever server it names.
float PreferredWidth(const View& view, const ActionButton& button) {
    const std::string label =
        button.label_with_server.empty()
            ? view.Say(button.label)
            : view.translator.Say(button.label_with_server,
                                  {{"server", view.translator.Server(NodeAt(0))}});
    return ButtonLabelWidth(view, label) + view.theme.spacing.huge;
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
    const bool is_on = IsSwitchedOn(view, button).value_or(false);
    // A disabled button still takes clicks, so that a tap shows the reason.
    const bool clicked = InvisibleButtonAt(button.id, box, is_on ? "on" : "");
    // Crashing the next server is another action. A request is the same, wherever it goes.
    if (button.action != Action::kPropose && button.action != Action::kRead)
        NameAction(ActionLabel(view, button));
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
                        : is_on   ? theme.accent_soft
                        : hovered ? theme.hover_fill
                                  : theme.button_fill);
    }
    canvas.StrokeRect(box, theme.corner_radius,
                      {primary || is_on ? theme.accent : theme.border, theme.thin_stroke});
    const Color color = primary   ? theme.text_on_accent
                        : is_on   ? theme.accent
                        : enabled ? theme.text
                                  : theme.text_muted.WithAlpha(0.7F);
    DrawFitted(canvas, box.center(), ActionLabel(view, button),
               {color, theme.font_size.small, FontKind::kSemiBold, Align::kCenter},
               box.width() - theme.spacing.tight);

    std::optional<Submenu> submenu;  // Of the menu that the button opens.
    if (button.action == Action::kPartition) submenu = Submenu::kPartition;
    if (button.action == Action::kMembers) submenu = Submenu::kMembers;
    const bool closes_menu =
        submenu && submenu == view.ViewState<ClusterMenuRequest>().closed_by_current_click;
    if (clicked && !closes_menu) Perform(view, spec);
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

// Finding a suggestion simulates the cluster, so while time runs it is kept until the next
// milestone or action. A paused run has the suggestion of its moment.
const std::optional<raft::course::Suggestion>& CurrentSuggestion(const View& view) {
    struct Cache {
        std::array<std::uint64_t, 4> version{};
        raft::sim::Position position{};
        Micros first_tried_at = 0;
        Micros retry_at = 0;
        std::optional<raft::course::Suggestion> suggestion{};
    };
    auto& cache = view.ScriptViewState<Cache>();
    const raft::sim::History& history = view.app_state.history;
    const raft::explain::BranchMilestones& milestones = MilestonesOf(view);
    const std::array<std::uint64_t, 4> version{milestones.revision(), milestones.past().size(),
                                               history.position().action_count,
                                               history.jump_count()};
    const bool is_paused = !view.app_state.playing && !view.app_state.is_animating_step;
    const bool is_same =
        version == cache.version && (!is_paused || cache.position == history.position());
    // Without a suggestion, it looks again at growing intervals.
    if (is_same && (cache.suggestion || history.now() < cache.retry_at)) return cache.suggestion;
    const Micros first_tried_at = is_same ? cache.first_tried_at : history.now();
    cache = {version, history.position(), first_tried_at,
             history.now() + (history.now() - first_tried_at) / 4 +
                 view.cluster.options().latency.high + 1};
    // In the past, the run already has a next step.
    if (milestones.past().size() == milestones.all().size() ||
        view.app_state.narration.has_unseen_future)
        cache.suggestion = raft::course::Suggest(view.cluster, milestones.past());
    return cache.suggestion;
}

std::string TryNextText(const View& view, const raft::course::Suggestion& suggestion) {
    return view.translator.Say(_("Try next: {step}"),
                               {{"step", view.translator.Say(suggestion.label)}});
}

}  // namespace

void DrawSuggestion(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    BeginPanel("###suggestion", rect, theme.stage_fill);
    if (const auto& suggestion = CurrentSuggestion(view)) {
        ImguiCanvas canvas = WindowCanvas(view);
        const std::string label = TryNextText(view, *suggestion);
        const TextStyle style =
            FittedStyle(canvas, label, {theme.accent, theme.font_size.body, FontKind::kSemiBold},
                        rect.width() - theme.spacing.large, 1);
        const Vec2 at = rect.center() - Vec2{canvas.MeasureText(label, style).x / 2, 0};
        if (TextLink(view, "###try-next", label, at, style).clicked) view.Do(suggestion->command);
    }
    EndPanel();
}

void DrawWaitingChange(const View& view, const Rect& row) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const auto changes = view.cluster.waiting_changes();
    TextStyle style{theme.text, row.height(), FontKind::kSemiBold};
    std::string text = WaitingText(view, *changes.back().waiting_change);
    if (changes.size() > 1) text += " (+" + std::to_string(changes.size() - 1) + ")";
    const MsgId reason = WhyChangeWaits(view.cluster);
    const std::string with_reason = text + " · " + view.Say(reason);
    const float links_width = 160 * theme.scale;  // This row's Cancel, and the caption's switch.
    if (!reason.empty() && canvas.MeasureText(with_reason, style).x + links_width <= row.width())
        text = with_reason;
    Vec2 at{row.min.x, row.center().y};
    canvas.Text(at, text, style);
    at.x += canvas.MeasureText(text, style).x + theme.spacing.medium;
    style.color = theme.accent;
    if (TextLink(view, "###cancel-change", view.Say(_("Cancel")), at, style).clicked)
        view.Do(raft::sim::Cancel{changes.back().id});
    NameAction(std::to_string(changes.back().id));
}

float ActionBarHeight(const View& view, float width) {
    if (view.cluster.is_read_only() || !view.shows_controls) return 0;
    const auto rows = static_cast<float>(ActionBarRowCount(view, width));
    return (rows * (ActionButtonHeight(view.theme) + kActionGap) + kActionGap) * view.theme.scale;
}

void DrawActionBar(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    BeginPanel("###action-bar", rect, theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const float gap = kActionGap * theme.scale;
    const float width = std::min(rect.width() - gap, kActionBarWidthMax * theme.scale);
    const std::vector<ActionButton> offered = OfferedButtons(view);
    const std::size_t row_count = ActionBarRowCount(view, rect.width());
    const float height = ActionButtonHeight(theme) * theme.scale;
    Vec2 at = rect.min + Vec2{gap, gap};
    for (std::size_t row = 0; row < row_count; ++row) {
        const std::size_t column_count = offered.size() / row_count;
        const auto buttons = std::span(offered).subspan(
            row * column_count, row + 1 < row_count ? column_count : std::dynamic_extent);
        float preferred_width = 0;
        for (const ActionButton& button : buttons) preferred_width += PreferredWidth(view, button);
        for (const ActionButton& button : buttons) {
            const float pitch = PreferredWidth(view, button) * width / preferred_width;
            if (button.action != Action::kHeal || view.cluster.network().has_cuts())
                DrawActionButton(view, canvas, button, {at, at + Vec2{pitch - gap, height}},
                                 rect.max.y);
            at.x += pitch;
        }
        at = {rect.min.x + gap, at.y + height + gap};
    }
    EndPanel();
    if (!ImGui::IsMouseDown(ImGuiMouseButton_Left))
        view.ViewState<ClusterMenuRequest>().closed_by_current_click.reset();
}

void WriteActionBar(const View& view, HtmlWriter& html) {
    html.Open("div", {{"class", "menu"}});
    const auto write = [&](const ActionButton& button) {
        if (button.action == Action::kPartition || button.action == Action::kMembers) return;
        const MsgId reason = DisabledReason(view, SpecOf(button.action));
        const std::optional<bool> is_on = IsSwitchedOn(view, button);
        if (html.Button(button.id, ActionLabel(view, button),
                        {{"aria-disabled", reason.empty() ? "" : "true"},
                         {"aria-pressed", is_on ? AriaState(*is_on) : ""},
                         {"title", view.Say(reason)}}))
            Perform(view, button.action);
    };
    for (const ActionButton& button : OfferedButtons(view)) write(button);
    if (IsOffered(view, SpecOf(Action::kOptions)) &&
        html.Button("options", view.Say(_("Options…"))))
        Perform(view, Action::kOptions);
    if (view.ui.layout.suggestion.height() > 0 && CurrentSuggestion(view)) {
        const raft::course::Suggestion& suggestion = *CurrentSuggestion(view);
        if (html.Button("try-next", TryNextText(view, suggestion))) view.Do(suggestion.command);
    }
    for (const auto& waiting : view.cluster.waiting_changes()) {
        html.Add("p", WaitingText(view, *waiting.waiting_change));
        if (html.Button("cancel " + std::to_string(waiting.id), view.Say(_("Cancel this change"))))
            view.Do(raft::sim::Cancel{waiting.id});
    }
    html.Close();
}

}  // namespace render::views
