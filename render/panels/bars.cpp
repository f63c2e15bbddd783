// The top bar with its menus, and the playback bar.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/cluster/property_verdict.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/profiles.h"
#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/actions/menu_content.h"
#include "render/panels/panels.h"
#include "render/panels/why_not_card.h"
#include "render/picture/cluster_display.h"
#include "render/picture/picture.h"
#include "render/state/form.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"

namespace render::views {

void ActionTooltip(const View& view, Action action) {
    if (!ImGui::IsItemHovered()) return;
    const ActionSpec& spec = SpecOf(action);
    const MsgId reason = DisabledReason(view, spec);
    const std::string shortcut = ShortcutLabel(spec, view.ui);
    std::string text = view.Say(reason.empty() ? spec.description : reason);
    if (reason.empty() && !shortcut.empty()) text += " (" + shortcut + ")";
    TooltipForLastItem(view, text.c_str());
}

namespace {

// ---- The top bar ----

// A colored label in the top bar.
struct StatusPill {
    const char* id = "";
    std::string text{};
    std::string short_text{};  // Used if `text` does not fit; may be empty.
    std::string tooltip{};
    Tone tone = Tone::kBad;
    std::optional<raft::Property> property{};       // A click opens the evidence for this property,
    std::optional<raft::sim::Goal> overdue_goal{};  // or the "why not?" card for this goal,
    bool opens_options = false;                     // or the options of the protocol.
};

// A bug can make a server lead a term without an election, which the safety monitor does not
// report.
bool HasTwoLeadersInOneTerm(const raft::sim::Cluster& cluster) {
    std::vector<raft::Term> terms;
    for (const raft::sim::Server& server : cluster.servers()) {
        if (!server.up() || server.node().leading() == nullptr) continue;
        if (std::ranges::count(terms, server.node().current_term()) > 0) return true;
        terms.push_back(server.node().current_term());
    }
    return false;
}

// The badge of a run in which nothing has gone wrong, as far as it was checked.
StatusPill NoViolationPill(const View& view) {
    const bool elections_only = !view.cluster.Knows(Knowledge::kLogs);
    const auto is_unchecked = [&](raft::Property property) {
        return raft::sim::VerdictOf(view.cluster, property).kind ==
               raft::sim::PropertyVerdict::Kind::kNotChecked;
    };
    // A trace never has the data for all properties, so the first stands for those that it has.
    const std::size_t property_count =
        view.cluster.Knows(Knowledge::kInternals) ? raft::kPropertyCount : 1;
    std::size_t first_unchecked = 0;
    while (first_unchecked < property_count &&
           !is_unchecked(static_cast<raft::Property>(first_unchecked)))
        first_unchecked += 1;
    const bool partly_checked =
        first_unchecked < property_count || !view.app_state.script_error.empty();
    return {.id = "###badge",
            .text = view.Say(partly_checked   ? _("No violation seen")
                             : elections_only ? _("Election Safety holds")
                                              : _("Safety holds")),
            .tooltip = view.Say(partly_checked
                                    ? _("Only a part of this run was checked. Click for details.")
                                    : _("No safety property has been violated in this run. Click "
                                        "for details.")),
            .tone = partly_checked ? Tone::kPlain : Tone::kGood,
            .property = static_cast<raft::Property>(first_unchecked % property_count)};
}

StatusPill SafetyPill(const View& view) {
    const Translator& translator = view.translator;
    if (view.cluster.is_draw_only()) {
        // The broken rules may be the answer to a question of the scenario.
        const bool is_narrated = view.app_state.narration.state != Narration::State::kInactive;
        return {.id = "###badge",
                .text = view.Say(_("Drawing only")),
                .short_text = view.Say(_("Drawing only")),
                .tooltip = view.Say(
                    is_narrated ? _("This state is only a drawing. It cannot be run.")
                                : _("This state cannot be run. To change it, or to see which rules "
                                    "it breaks, open the state editor under Tools.")),
                .tone = Tone::kPlain};
    }
    if (!view.cluster.violations().empty()) {
        // The caption also tells the latest.
        const raft::Violation& violation = view.cluster.violations().back();
        const std::string name = translator.Say(raft::NamesOf(violation.property));
        return {.id = "###badge",
                .text = translator.Say(_("{property} violated"), {{"property", name}}),
                .short_text = view.Say(_("Violation")),
                .tooltip = translator.Say(violation.detail),
                .property = violation.property};
    }
    if (const raft::LocalizedText failure = view.cluster.test_failure(); !failure.empty()) {
        return {.id = "###badge",
                .text = view.Say(_("Check failed")),
                .tooltip = translator.Say(failure)};
    }
    const bool elections_only = !view.cluster.Knows(Knowledge::kLogs);
    if (const auto stall = elections_only ? std::nullopt : StallSummaryOf(view)) {
        return {.id = "###badge",
                .text = view.Say(_("No progress: why?")),
                .short_text = view.Say(_("Stalled")),
                .tooltip = stall->text,
                .overdue_goal = stall->goal};
    }
    if (view.cluster.simulation().clients.last_stale_read_event() != 0) {
        return {.id = "###badge",
                .text = view.Say(_("Stale read")),
                .short_text = view.Say(_("Stale read")),
                .tooltip = view.Say(_("A read returned a stale value. Click for details.")),
                .property = raft::Property::kLinearizability};
    }
    if (const auto verdict = raft::sim::VerdictOf(view.cluster, raft::Property::kLinearizability);
        verdict.kind == raft::sim::PropertyVerdict::Kind::kNotLinearizable) {
        return {.id = "###badge",
                .text = view.Say(_("Not linearizable")),
                .short_text = view.Say(_("Not linearizable")),
                .tooltip = translator.Say(_("The run is {why}."),
                                          {{"why", translator.Say(verdict.detail)}}),
                .property = verdict.property};
    }
    if (HasTwoLeadersInOneTerm(view.cluster)) {
        return {
            .id = "###badge",
            .text = view.Say(_("Two leaders, one elected")),
            .tooltip = view.Say(_("Two servers act as leader of the same term. Election Safety "
                                  "checks elections, and only one election was won in that term.")),
            .tone = Tone::kPlain,
            .property = raft::Property::kElectionSafety};
    }
    return NoViolationPill(view);
}

// Making the label parses settings, which is too slow for every frame.
const ProtocolLabel& CurrentProtocolLabel(const View& view) {
    struct Cache {
        std::optional<raft::sim::ClusterOptions> options{};
        ProtocolLabel label{};
    };
    auto& cache = view.ViewState<Cache>();
    const raft::sim::ClusterOptions& options = view.cluster.options();
    if (cache.options != options) cache = {options, ProtocolLabelOf(options)};
    return cache.label;
}

// Returns the pills from right to left: the safety badge, an error in the script, injected bugs, a
// failure to save, and which Raft runs.
std::vector<StatusPill> StatusPills(const View& view) {
    std::vector<StatusPill> pills;
    const bool shows_run = view.ui.page == Page::kSession;
    if (shows_run) pills.push_back(SafetyPill(view));
    if (!view.app_state.script_error.empty() && shows_run) {
        pills.push_back({"###stopped", view.Say(_("Script stopped early")),
                         view.Say(_("Script error")),
                         view.translator.Say(view.app_state.script_error)});
    }
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (!bugs.empty() && shows_run) {
        const std::string text = view.translator.Say(
            bugs.size() == 1 ? _("Bug injected: {names}") : _("Bugs injected: {names}"),
            {{"names", raft::sim::BugNames(view.cluster.options(), ", ")}});
        pills.push_back({"###broken", text, view.Say(_("Bug injected")), text});
    }
    if (!view.app_state.save_error.empty()) {
        pills.push_back({"###unsaved", view.Say(_("Not saved")), "",
                         view.translator.Say(view.app_state.save_error)});
    }
    if (shows_run && !view.cluster.is_read_only()) {
        const ProtocolLabel& label = CurrentProtocolLabel(view);
        const std::string text = view.translator.Say(label.text);
        pills.push_back({.id = "###protocol",
                         .text = text,
                         .short_text = view.translator.Say(label.short_text),
                         .tooltip = view.translator.Say(
                             _("The Raft that runs here: {protocol}. Click to change it."),
                             {{"protocol", text}}),
                         .tone = Tone::kPlain,
                         .opens_options = true});
    }
    return pills;
}

// The actions of a menu. A line separates the groups.
using ActionGroups = std::vector<std::vector<Action>>;

ActionGroups ShareMenuGroups(const View& view) {
    using enum Action;
    const bool shows_run = view.ui.page == Page::kSession;
    ActionGroups groups;
    if (shows_run) groups = {{kCopyLink}, {kScreenshot, kExport}};
    if (shows_run && view.app_state.can_copy_images) groups.front().push_back(kCopyImage);
    if (view.ui.recording_state == Recording::kOn) {
        groups.push_back({kStopRecording});
    } else if (shows_run) {
        groups.back().push_back(kRecord);
    }
    if (view.app_state.package == nullptr) groups.push_back({kExportPackage, kHandout});
    return groups;
}

// Where the top bar last drew its items, for the menus that open below them.
struct TopBarState {
    float tools_x = 0;
    bool shows_navigation = true;  // If false, the main menu lists the navigation instead.
    bool shows_share = true;       // The same for Share.
    int frame_number = -1;         // ImGui's, when the bar was last drawn.
};

// Fills the bar from both ends. As the window narrows, the pills shorten, the app's name
// disappears, and the navigation moves into the main menu.
class TopBar {
  public:
    TopBar(const View& view, const Rect& rect)
        : view_(view),
          canvas_(WindowCanvas(view)),
          rect_(rect),
          left_(rect.min.x + view.theme.spacing.small),
          right_(rect.max.x - view.theme.spacing.small) {}

    void Draw() {
        constexpr float kNavigationMinWidth = 760;
        constexpr float kShareMinWidth = 1000;
        constexpr float kAppNameMinWidth = 1100;
        const float width = rect_.width() / theme_.scale;
        const bool shows_navigation = width >= kNavigationMinWidth;
        const bool shows_share = width >= kShareMinWidth;
        view_.ViewState<TopBarState>().shows_navigation = shows_navigation;
        view_.ViewState<TopBarState>().shows_share = shows_share;
        const bool shows_run = view_.ui.page == Page::kSession;
        const std::string title = shows_run ? RunTitle(view_) : view_.Say(ToolTitle(view_.ui.page));
        canvas_.Line({rect_.min.x, rect_.max.y - 1}, {rect_.max.x, rect_.max.y - 1},
                     {theme_.border, theme_.thin_stroke});
        if (view_.ui.in_present_mode) {
            if (shows_run) DrawPresenterControls(shows_navigation);
        } else {
            DrawHome(width >= kAppNameMinWidth ||
                     (!shows_navigation && view_.ui.page == Page::kStart));
            if (shows_navigation) DrawNavigation();
            Item("###menu", Action::kMenu, _("Menu"), Right(Width(_("Menu"))));
            if (shows_share && !ShareMenuGroups(view_).empty())
                Item("###share", Action::kShare, _("Share"), Right(Width(_("Share"))));
            if (shows_navigation) {
                Item("###present", Action::kPresent, _("Present"), Right(Width(_("Present"))));
            }
            if (shows_navigation || view_.ui.page == Page::kStart) DrawLanguages();
        }
        if (NeedsReturnButton(view_)) DrawReturnButton(shows_navigation);
        DrawPills(std::min(Measure(title) + 32 * theme_.scale, (right_ - left_) * 0.45F));
        DrawTitle(title);
    }

  private:
    [[nodiscard]] float Measure(std::string_view text) {
        return canvas_.MeasureText(text, style_).x;
    }
    [[nodiscard]] float Width(const MsgId& text) { return Measure(view_.Say(text)) + 2 * padding_; }
    Rect Left(float width) {
        left_ += width;
        return {{left_ - width, rect_.min.y}, {left_, rect_.max.y}};
    }
    Rect Right(float width) {
        right_ -= width;
        return {{right_, rect_.min.y}, {right_ + width, rect_.max.y}};
    }

    // Draws a text button for `action`, underlined if it is the `current` section.
    void Item(const char* id, Action action, const MsgId& text, const Rect& box,
              bool current = false) {
        if (InvisibleButtonAt(id, box)) Perform(view_, action);
        TextStyle style = style_;
        if (ImGui::IsItemHovered() || IsOn(view_.ui, action)) style.color = theme_.text;
        ActionTooltip(view_, action);
        if (current) {
            style.color = theme_.accent;
            canvas_.FillRect({{box.min.x + padding_, box.max.y - theme_.thick_stroke},
                              box.max - Vec2{padding_, 0}},
                             1, theme_.accent);
        }
        canvas_.Text({box.min.x + padding_, box.center().y}, view_.Say(text), style);
    }

    void DrawHome(bool shows_name) {
        const TextStyle style{theme_.text, theme_.font_size.title, FontKind::kSemiBold};
        const float logo_width = 38 * theme_.scale;
        const Rect box = Left(
            logo_width +
            (shows_name ? canvas_.MeasureText("Raftarium", style).x + theme_.spacing.large : 0));
        if (InvisibleButtonAt("###home", box)) Perform(view_, Action::kCourse);
        DrawIcon(canvas_, Icon::kLogo, {box.min.x + logo_width / 2, box.center().y},
                 24 * theme_.scale, theme_.accent);
        if (shows_name) canvas_.Text({box.min.x + logo_width, box.center().y}, "Raftarium", style);
    }

    void DrawNavigation() {
        const Action current = CurrentSection(view_);
        const auto section = [&](const char* id, Action action) {
            const MsgId& name = SpecOf(action).title;
            Item(id, action, name, Left(Width(name)), action == current);
        };
        section("###sandbox", Action::kSandbox);
        section("###course", Action::kCourse);
        section("###scenarios", Action::kScenarios);
        const float caret_size = 10 * theme_.scale;
        const Rect tools_rect = Left(Width(_("Tools")) + caret_size);
        view_.ViewState<TopBarState>().tools_x = tools_rect.min.x;
        Item("###tools", Action::kTools, _("Tools"), tools_rect, current == Action::kTools);
        DrawIcon(canvas_, Icon::kCaretDown, {tools_rect.max.x - caret_size, tools_rect.center().y},
                 caret_size, theme_.text_muted);
    }

    void DrawReturnButton(bool is_named) {
        const std::string label = view_.Say(ReturnLabel(view_));
        const float width = is_named ? ButtonLabelWidth(view_, label) + 2 * padding_ : 0;
        const Rect box = Left(std::max(width, rect_.height())).Inset(theme_.spacing.tight);
        if (is_named ? TextButton(view_, "###return", label, box, {.primary = true})
                     : IconButton(view_, "###return", Icon::kUndo, box, {.primary = true}))
            PressReturnButton(view_);
        TooltipForLastItem(view_, (label + " (Esc)").c_str());
    }

    // Lists all languages and highlights the current one.
    void DrawLanguages() {
        std::vector<const char*> labels;
        float width = 2 * padding_;
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            if (i > 0) labels.push_back(" | ");
            labels.push_back(raft::sim::kLanguageShort.In(static_cast<Language>(i)));
        }
        for (const char* label : labels) width += Measure(label);
        const Rect box = Right(width);
        if (InvisibleButtonAt("###language", box)) Perform(view_, Action::kLanguage);
        ActionTooltip(view_, Action::kLanguage);
        Vec2 at{box.min.x + padding_, box.center().y};
        for (std::size_t i = 0; i < labels.size(); ++i) {
            TextStyle style = style_;
            if (i == 2 * static_cast<std::size_t>(view_.ui.language)) style.color = theme_.text;
            canvas_.Text(at, labels[i], style);
            at.x += Measure(labels[i]);
        }
    }

    // Present mode has no playback bar, so a presenter without a keyboard needs these.
    void DrawPresenterControls(bool with_time) {
        if (view_.shows_controls)
            Item("###present", Action::kPresent, _("Exit"), Right(Width(_("Exit"))));
        if (view_.shows_controls && with_time && view_.app_state.has_web_address)
            Item("###qr-code", Action::kQrCode, _("QR code"), Right(Width(_("QR code"))));
        const auto button = [&](const char* id, Icon icon, Action action) {
            const Rect box =
                Right(rect_.height() - theme_.spacing.small).Inset(theme_.spacing.hairline);
            if (IconButton(view_, id, icon, box, {.borderless = true})) Perform(view_, action);
            ActionTooltip(view_, action);
        };
        // Unlike the other icons, those of the small steps are not known from media players.
        const auto small_button = [&](const char* id, Icon icon, Action action) {
            if (rect_.width() < 900 * theme_.scale) return button(id, icon, action);
            const MsgId& label = SpecOf(action).title;
            Item(id, action, label, Right(Width(label)));
        };
        small_button("###small-step", Icon::kCaretRight, Action::kSmallStep);
        button("###step", Icon::kStep, Action::kStep);
        button("###play", view_.app_state.playing ? Icon::kPause : Icon::kPlay, Action::kPlay);
        button("###back", Icon::kBack, Action::kBack);
        small_button("###small-back", Icon::kCaretLeft, Action::kSmallBack);
        if (!with_time) return;
        const Rect box = Right(104 * theme_.scale);
        canvas_.Text({box.max.x - theme_.spacing.small, box.center().y},
                     TimeText(view_.cluster.now()),
                     {theme_.text_muted, theme_.font_size.body, FontKind::kMono, Align::kRight});
    }

    // Draws the pills, shortened until `title_width` pixels remain for the title.
    void DrawPills(float title_width) {
        std::vector<StatusPill> pills = StatusPills(view_);
        const TextStyle style{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
        const auto width = [&](const StatusPill& pill) {
            const float text_width = canvas_.MeasureText(pill.text, style).x;
            return 34 * theme_.scale + (pill.text.empty() ? 0 : text_width + theme_.spacing.small);
        };
        const auto fits = [&](float available) {
            for (const StatusPill& pill : pills) available -= width(pill);
            return available >= 0;
        };
        const float available = right_ - left_;
        const auto shorten = [&] {
            for (std::size_t i = pills.size(); i-- > 0 && !fits(available - title_width);) {
                pills[i].text = pills[i].short_text;
            }
            // Only the badge's icon is unambiguous without a label, so it loses its label first.
            for (std::size_t i = 0;
                 i < pills.size() && !fits(available - (i == 0 ? title_width : 0)); ++i) {
                pills[i].text.clear();
            }
        };
        const std::vector<StatusPill> whole_pills = pills;
        shorten();
        // A warning matters more than the name of the protocol.
        const auto is_unreadable = [](const StatusPill& pill) {
            return pill.text.empty() && pill.tone != Tone::kGood;
        };
        if (std::ranges::any_of(pills, is_unreadable) && pills.back().opens_options) {
            pills.assign(whole_pills.begin(), whole_pills.end() - 1);
            shorten();
        }
        for (const StatusPill& pill : pills) DrawPill(pill, Right(width(pill)), style);
    }

    void DrawPill(const StatusPill& pill, const Rect& slot, TextStyle style) {
        UiState& ui = view_.ui;
        if (InvisibleButtonAt(pill.id, slot)) {
            const bool should_open =
                !ui.IsOpen(pill.opens_options ? Dialog::kOptions : Dialog::kEvidence);
            ui.dialogs.clear();
            if (pill.overdue_goal) {
                OpenWhyNot(view_, *pill.overdue_goal);
            } else if (pill.opens_options) {
                view_.ViewState<ClusterMenuRequest>().options_tab = MenuPage::kProtocolOptions;
                if (should_open) ui.Open(Dialog::kOptions);
            } else if (!pill.property) {
                ui.toast_text = pill.tooltip;  // A touch screen has no tooltips.
            } else if (should_open) {
                ui.evidence_property = *pill.property;
                ui.Open(Dialog::kEvidence);
            }
        }
        TooltipForLastItem(view_, pill.tooltip.c_str());
        const Vec2 half_size{slot.width() / 2 - 3 * theme_.scale, 13 * theme_.scale};
        const Rect box{slot.center() - half_size, slot.center() + half_size};
        const StatusLook look = LookOf(theme_, pill.tone);
        style.color = look.text_color;
        canvas_.FillRect(box, half_size.y, look.fill);
        if (ImGui::IsItemHovered())
            canvas_.StrokeRect(box, half_size.y, {style.color, theme_.thin_stroke});
        const Vec2 icon_center{box.min.x + 14 * theme_.scale, box.center().y};
        DrawIcon(canvas_, pill.opens_options ? Icon::kCaretDown : look.icon, icon_center,
                 12 * theme_.scale, style.color);
        canvas_.Text(icon_center + Vec2{11 * theme_.scale, 0}, pill.text, style);
    }

    void DrawTitle(const std::string& title) {
        const float divider_x =
            Left(view_.ui.in_present_mode ? 0 : theme_.spacing.medium).center().x;
        const Rect box = Left(right_ - left_);
        const float available = box.width() - 2 * theme_.spacing.small;
        if (title.empty() || available < theme_.spacing.huge) return;
        const TextStyle style{theme_.text, theme_.font_size.body,
                              view_.ui.in_present_mode ? FontKind::kSemiBold : FontKind::kRegular};
        if (!view_.ui.in_present_mode) {
            canvas_.Line({divider_x, box.min.y + theme_.spacing.medium},
                         {divider_x, box.max.y - theme_.spacing.medium},
                         {theme_.border, theme_.thin_stroke});
        }
        const std::string ellipsized_title = Ellipsize(canvas_, title, style, available);
        canvas_.Text({box.min.x + theme_.spacing.small, box.center().y}, ellipsized_title, style);
        if (InvisibleButtonAt("###title", box) && ellipsized_title != title)
            view_.ui.toast_text = title;
        if (ellipsized_title != title) TooltipForLastItem(view_, title.c_str());
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    ImguiCanvas canvas_;
    const Rect rect_;
    const TextStyle style_{theme_.text_muted, theme_.font_size.body, FontKind::kSemiBold};
    const float padding_ = (rect_.width() < 1000 * theme_.scale ? 7.0F : 12.0F) * theme_.scale;
    float left_;  // The free part of the bar.
    float right_;
};

// ---- The main menu, Tools and Share ----

struct TopMenuState {
    std::size_t selected_row = kNoRow;  // The row selected with the arrow keys.
};

ActionGroups TopMenuGroups(const View& view) {
    using enum Action;
    if (view.ui.top_dialog() == Dialog::kShareMenu) return ShareMenuGroups(view);
    if (view.ui.top_dialog() == Dialog::kToolsMenu)
        return {{kRules, kStateEditor, kWhatIf, kModelChecker, kExperiments}};
    const auto& bar = view.ViewState<TopBarState>();
    const bool shows_run = view.ui.page == Page::kSession;
    ActionGroups groups;
    // An HTML header has no Share, and loses its tabs in a narrow window.
    const bool is_html = view.ViewState<HtmlPage>().has_dialog;
    if (is_html || !bar.shows_navigation)
        groups.push_back({kSandbox, kCourse, kScenarios, kTools, kPresent, kLanguage});
    groups.push_back({kOpen, kRecentWork});
    if (shows_run) groups.back().push_back(kSave);
    if ((is_html || !bar.shows_share) && !ShareMenuGroups(view).empty())
        groups.back().push_back(kShare);
    if (shows_run) groups.push_back({kRestart, kAuthor, kAddToLecture});
    if (shows_run && !view.app_state.redo_text.empty()) groups.back().push_back(kRedo);
    groups.push_back({kPalette, kSettings, kLegend, kHelp});
#ifndef __EMSCRIPTEN__
    groups.push_back({kQuit});
#endif
    return groups;
}

MenuRow TopMenuRow(const View& view, Action action) {
    const ActionSpec& spec = SpecOf(action);
    const MsgId reason = DisabledReason(view, spec);
    // The menu is too narrow for a reason beside the label.
    const MsgId note =
        reason.empty() && view.ui.top_dialog() == Dialog::kToolsMenu ? spec.description : reason;
    return {.label = view.Say(spec.title),
            .disabled_reason = reason,
            .note = note.empty() ? raft::LocalizedText() : note,
            .shortcut = ShortcutLabel(spec, view.ui)};
}

// Shows the menu above an HTML page.
void ShowTopMenuAsForm(const View& view) {
    const Dialog menu = view.ui.dialogs.back();
    const bool is_tools = menu == Dialog::kToolsMenu;
    const FormDialog dialog{
        .id = "###menu",
        .title = is_tools                     ? _("Tools")
                 : menu == Dialog::kShareMenu ? _("Share")
                                              : _("Menu"),
        .width = is_tools ? 400.0F : 280.0F,
        .style = {.alignment = {is_tools ? 0.0F : 1.0F, 0},
                  .area = Rect{{0, TopBarHeight(WindowSize(), view.theme.scale)}, WindowSize()}}};
    std::optional<Action> chosen_action;
    ShowDialog(view, dialog, [&](Form& form) {
        for (const auto& group : TopMenuGroups(view)) {
            for (const Action action : group) {
                const MenuRow row = TopMenuRow(view, action);
                if (row.disabled_reason.empty() && form.Row({.title = row.label, .text = row.note}))
                    chosen_action = action;
            }
        }
    });
    if (!chosen_action) return;
    view.ui.Close(menu);
    Perform(view, *chosen_action);
}

// ---- The playback bar ----

// Fills one row of the playback bar from both ends.
class PlaybackRow {
  public:
    PlaybackRow(const View& view, const Rect& rect)
        : view_(view),
          canvas_(WindowCanvas(view)),
          free_area_(rect),
          shows_labels_(rect.width() >= 1000 * view.theme.scale) {}

    // Draws the buttons that move through time, and the clock, at the left end.
    void DrawPlayback() {
        const bool playing = view_.app_state.playing;
        Button("###small-back", Action::kSmallBack, Icon::kCaretLeft, _("Small step back"));
        Button("###back", Action::kBack, Icon::kBack, _("Back", "playback"));
        Button("###play", Action::kPlay, playing ? Icon::kPause : Icon::kPlay,
               playing ? _("Pause") : _("Play"));
        Button("###step", Action::kStep, Icon::kStep, _("Step"));
        Button("###small-step", Action::kSmallStep, Icon::kCaretRight, _("Small step"));
        DrawClock();
    }

    // Draws Undo and Branches at the right end, and the timeline in the space that remains.
    void DrawHistory() {
        const bool shows_labels = free_area_.width() >= 400 * theme_.scale;
        Link("###branches", Action::kBranches, Icon::kBranch,
             shows_labels ? _("Branches") : MsgId());
        Link("###undo", Action::kUndo, Icon::kUndo, shows_labels ? _("Undo") : MsgId());
        DrawTimelineStrip(view_, {free_area_.min, free_area_.max - Vec2{theme_.spacing.medium, 0}});
    }

  private:
    [[nodiscard]] Rect Slot(float left, float width) const {
        const float half =
            std::min(22 * theme_.scale, free_area_.height() / 2 - theme_.spacing.tight);
        return {{left, free_area_.center().y - half}, {left + width, free_area_.center().y + half}};
    }

    // Draws an icon and a label, centered together in `box`.
    void DrawLabel(const Rect& box, Icon icon, const MsgId& label, const TextStyle& style) {
        const char* const text = label.empty() ? "" : view_.Say(label);
        const float icon_size = 15 * theme_.scale;
        const float label_width =
            label.empty() ? 0 : theme_.spacing.small * 0.75F + canvas_.MeasureText(text, style).x;
        const Vec2 at{box.center().x - label_width / 2, box.center().y};
        DrawIcon(canvas_, icon, at, icon_size, style.color);
        canvas_.Text(at + Vec2{icon_size / 2 + theme_.spacing.small * 0.75F, 0}, text, style);
    }

    void Button(const char* id, Action action, Icon icon, const MsgId& label) {
        const bool is_small = action == Action::kSmallStep || action == Action::kSmallBack;
        TextStyle style{theme_.text, is_small ? theme_.font_size.small : theme_.font_size.large,
                        FontKind::kSemiBold};
        float width = (is_small ? 32.0F : 44.0F) * theme_.scale;
        // The large buttons have one width, so that nothing moves when Play becomes Pause.
        if (shows_labels_) {
            width += is_small
                         ? canvas_.MeasureText(view_.Say(label), style).x + theme_.spacing.tight
                         : 40 * theme_.scale;
        }
        const Rect box = Slot(free_area_.min.x, width);
        free_area_.min.x = box.max.x + theme_.spacing.small * 0.75F;
        // In a drawing, Step only turns the pages of a narration. A dimmed button still takes
        // clicks, so that it can show the reason.
        const bool has_pages = view_.app_state.narration.state != Narration::State::kInactive;
        const bool is_step = action == Action::kStep || action == Action::kSmallStep;
        const bool is_dimmed =
            view_.cluster.is_draw_only() && (action == Action::kPlay || (is_step && !has_pages));
        const bool primary = action == Action::kPlay && !is_dimmed;
        style.color = is_dimmed ? theme_.text_muted.WithAlpha(0.45F)
                      : primary ? theme_.text_on_accent
                                : theme_.text;
        if (TextButton(view_, id, "", box, {.primary = primary})) Perform(view_, action);
        ActionTooltip(view_, action);
        DrawLabel(box, icon, shows_labels_ ? label : MsgId(), style);
    }

    // Draws a borderless button at the right end. Clicking a disabled one shows the reason.
    void Link(const char* id, Action action, Icon icon, const MsgId& label) {
        TextStyle style{theme_.text, theme_.font_size.small, FontKind::kSemiBold};
        const float width = 38 * theme_.scale +
                            (label.empty() ? 0 : canvas_.MeasureText(view_.Say(label), style).x);
        const Rect box = Slot(free_area_.max.x - width, width);
        free_area_.max.x = box.min.x;
        const bool on = IsOn(view_.ui, action);
        if (TextButton(view_, id, "", box, {.is_on = on, .borderless = true}))
            Perform(view_, action);
        if (action == Action::kUndo && !view_.app_state.undo_text.empty() &&
            ImGui::IsItemHovered()) {
            const Placeholders undo_values{
                {"step", view_.translator.Say(view_.app_state.undo_text)},
                {"keys", ShortcutLabel(action, view_.ui.language)}};
            TooltipForLastItem(
                view_, view_.translator.Say(_("Undo ({keys}): {step}"), undo_values).c_str());
        } else {
            ActionTooltip(view_, action);
        }
        if (on) style.color = theme_.accent;
        if (!DisabledReason(view_, SpecOf(action)).empty()) {
            style.color = theme_.text_muted.WithAlpha(0.55F);
        }
        DrawLabel(box, icon, label, style);
    }

    // Draws the time above the speed control.
    void DrawClock() {
        const Rect box = Slot(free_area_.min.x + theme_.spacing.tight,
                              Clamp(free_area_.width(), 60 * theme_.scale, 112 * theme_.scale));
        free_area_.min.x = box.max.x + theme_.spacing.medium;
        const float middle = box.center().y;
        TextStyle style{theme_.text, theme_.font_size.clock, FontKind::kMono};
        const std::string time = TimeText(view_.cluster.now());
        const float available = box.width() - theme_.spacing.small;
        style.size *= std::min(available / canvas_.MeasureText(time, style).x, 1.0F);
        canvas_.Text({box.min.x + theme_.spacing.tight, (box.min.y + middle) / 2}, time, style);
        DrawSpeedControl(view_, {{box.min.x + theme_.spacing.tight, middle}, box.max});
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    ImguiCanvas canvas_;
    Rect free_area_;
    const bool shows_labels_;
};

}  // namespace

std::string RunTitle(const View& view) {
    const Narration& narration = view.app_state.narration;
    if (!narration.slide.title.empty()) return view.translator.Say(narration.slide.title);
    // A title such as "Replicated is not committed" would answer the question.
    if (narration.is_open_question) return view.Say(_("Question"));
    return view.app_state.script_path_or_id.empty() ? ""
                                                    : view.app_state.title.In(view.ui.language);
}

Action CurrentSection(const View& view) {
    const Page page = view.ui.page;
    const RunKind kind = view.app_state.narration.kind;
    if (page == Page::kScenarios) return Action::kScenarios;
    if (page != Page::kSession) return IsCoursePage(page) ? Action::kCourse : Action::kTools;
    if (RecordsAnswers(kind)) return Action::kCourse;
    return kind == RunKind::kSandbox ? Action::kSandbox : Action::kScenarios;
}

MsgId ToolTitle(Page page) {
    switch (page) {
        case Page::kMockExam:
            return _("Mock exam");
        case Page::kRules:
            return _("Rules of Raft");
        case Page::kModelChecker:
            return _("Model checker");
        case Page::kWhatIf:
            return _("What if…?");
        case Page::kExperiments:
            return _("Experiments");
        case Page::kStateEditor:
            return _("State editor");
        case Page::kDiskEditor:
            return _("Edit persistent state");
        case Page::kSession:
        case Page::kStart:
        case Page::kScenarios:
            break;
    }
    return {};
}

std::vector<std::string> StatusTexts(const View& view) {
    std::vector<std::string> texts;
    for (StatusPill& pill : StatusPills(view)) texts.push_back(std::move(pill.text));
    return texts;
}

void DrawTopBar(const View& view, const Rect& rect) {
    BeginPanel("###top", rect, view.theme.panel_fill);
    TopBar(view, rect).Draw();
    EndPanel();
    view.ViewState<TopBarState>().frame_number = ImGui::GetFrameCount();
}

void DrawSaveFailure(const View& view, Vec2 screen) {
    if (view.app_state.save_error.empty() || !view.shows_controls || view.ui.captures_frame ||
        HtmlLayoutOf(view) != HtmlLayout::kDrawn ||
        view.ViewState<TopBarState>().frame_number == ImGui::GetFrameCount())
        return;
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.panel_fill, theme.font_size.small, FontKind::kSemiBold,
                          Align::kCenter};
    const char* const text = view.Say(_("Not saved"));
    // A flat tab at the upper edge fits above the heading of every page.
    const float half_width = canvas.MeasureText(text, style).x / 2 + theme.spacing.medium;
    const Rect tab{{screen.x / 2 - half_width, 0}, {screen.x / 2 + half_width, 1.2F * style.size}};
    canvas.FillRect({{tab.min.x, -tab.max.y}, tab.max}, theme.corner_radius, theme.alarm);
    canvas.Text(tab.center(), text, style);
    if (ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
        tab.Inset(-theme.spacing.small).Contains(FromImgui(ImGui::GetMousePos())))
        view.ui.toast_text = view.translator.Say(view.app_state.save_error);
}

void DrawTopMenu(const View& view, Vec2 screen) {
    if (view.ViewState<HtmlPage>().has_dialog) return ShowTopMenuAsForm(view);
    UiState& ui = view.ui;
    const Dialog menu = ui.dialogs.back();
    const Theme& theme = view.theme;
    const float margin = theme.spacing.small;
    const ActionGroups groups = TopMenuGroups(view);
    std::vector<Action> actions;
    for (const auto& group : groups) actions.insert(actions.end(), group.begin(), group.end());
    Vec2 size{std::min((menu == Dialog::kToolsMenu ? 420.0F : 290.0F) * theme.scale,
                       screen.x - 2 * margin),
              static_cast<float>(groups.size() + 1) * margin + 1};
    for (const Action action : actions) {
        size.y += MenuRowHeight(view, TopMenuRow(view, action), size.x - 2 * margin);
    }
    Vec2 corner{screen.x - margin - size.x, ui.layout.top_bar.max.y + theme.spacing.tight};
    const auto& bar_state = view.ViewState<TopBarState>();
    if (menu == Dialog::kToolsMenu && bar_state.shows_navigation)
        corner.x = std::min(corner.x, bar_state.tools_x);
    size.y = std::min(size.y, screen.y - corner.y - margin);
    const char* const id = menu == Dialog::kToolsMenu   ? "###tools-menu"
                           : menu == Dialog::kShareMenu ? "###share-menu"
                                                        : "###actions";
    const bool open = BeginDialog(view, id, corner, {0, 0}, size);
    std::size_t& selected_row = view.ViewState<TopMenuState>().selected_row;
    if (ImGui::IsWindowAppearing() || selected_row >= actions.size()) selected_row = kNoRow;
    const bool selection_moved = NavigateRows(selected_row, actions.size());
    std::optional<Action> chosen_action;
    if (selected_row != kNoRow && ImGui::IsKeyPressed(ImGuiKey_Enter, false))
        chosen_action = actions[selected_row];
    BeginPanel("###rows", Rect{corner, corner + size}.Inset(margin), theme.button_fill, true);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    const float width = ImGui::GetContentRegionAvail().x;
    for (std::size_t i = 0; i < actions.size(); ++i) {
        const auto begins_here = [&](const auto& group) { return group.front() == actions[i]; };
        if (i > 0 && std::ranges::any_of(groups, begins_here)) DrawMenuSeparator(view, width);
        if (DrawDialogRow(view, TopMenuRow(view, actions[i]), i == selected_row))
            chosen_action = actions[i];
        if (selection_moved && i == selected_row) ImGui::SetScrollHereY();
    }
    ImGui::PopStyleVar();
    EndPanel();
    EndDialog();
    if (!open || chosen_action) ui.Close(menu);
    if (chosen_action) Perform(view, *chosen_action);
}

void DrawTransportBar(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    BeginPanel("###transport", rect, theme.panel_fill);
    WindowCanvas(view).Line(rect.min, {rect.max.x, rect.min.y}, {theme.border, theme.thin_stroke});
    const Vec2 margin{theme.spacing.medium, 0};
    Rect row{rect.min + margin, rect.max - margin};
    // On a phone, the timeline has a row of its own above the buttons.
    const bool two_rows = rect.height() > 90 * theme.scale;
    if (two_rows) row.min.y += 44 * theme.scale;
    PlaybackRow lower_row(view, row);
    lower_row.DrawPlayback();
    if (two_rows) {
        PlaybackRow(view, {rect.min + margin, {row.max.x, row.min.y}}).DrawHistory();
    } else {
        lower_row.DrawHistory();
    }
    EndPanel();
}

DrawView DrawFunctionOf(ViewKind kind) {
    constexpr DrawView kFunctions[] = {DrawRing,   DrawLogs,        DrawRules,   DrawInternals,
                                       DrawRoles,  DrawTerms,       DrawMembers, DrawClients,
                                       DrawEvents, DrawServerPanel, DrawDiagram};
    static_assert(std::size(kFunctions) == std::size(kViewSpecs), "one for each, in their order");
    return kFunctions[static_cast<std::size_t>(kind)];
}

}  // namespace render::views
