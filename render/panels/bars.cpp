// The top bar with its menus, and the playback bar.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/text.h"
#include "raft/sim/monitors/property_verdict.h"
#include "raft/sim/script/bug_table.h"
#include "render/actions/actions.h"
#include "render/actions/context_menu.h"
#include "render/actions/menu_content.h"
#include "render/actions/narration_actions.h"
#include "render/panels/panels.h"
#include "render/panels/why_not_card.h"
#include "render/picture/parts/cluster_display.h"
#include "render/state/form.h"
#include "render/state/html_state.h"
#include "render/state/view_kinds.h"

namespace render::views {

void ActionTooltip(const View& view, Action action) {
    if (!view.shows_tooltips || !ImGui::IsItemHovered()) return;
    // Beside the pointer, it would cover the next button. The pivot keeps it inside the window.
    const Rect button =
        Rect{FromImgui(ImGui::GetItemRectMin()), FromImgui(ImGui::GetItemRectMax())}.Inset(
            -view.theme.spacing.tight);
    const bool is_above = button.center().y > WindowSize().y / 2;
    ImGui::SetNextWindowPos({button.center().x, is_above ? button.min.y : button.max.y},
                            ImGuiCond_Always,
                            {button.center().x / WindowSize().x, is_above ? 1.0F : 0.0F});
    const ActionSpec& spec = SpecOf(action);
    const MsgId reason = DisabledReason(view, spec);
    const std::string shortcut = ShortcutLabel(spec, view.ui);
    std::string text = view.Say(reason.empty() ? spec.description : reason);
    if (reason.empty() && !shortcut.empty()) text += " (" + shortcut + ")";
    TooltipForLastItem(view, text.c_str());
}

namespace {

// ---- The top bar ----

bool ShowsLesson(const View& view) {
    return view.screen() == Screen::kRun && view.InLessonOrSlide();
}

MsgId PlayLabel(const View& view) {
    return view.app_state.playing ? _("Pause") : _("Play");
}

constexpr float kClockWidth = 112;  // In unscaled pixels.

// Draws the time, above the speed control if there is one.
void DrawClock(const View& view, const Rect& box) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const Vec2 middle{box.min.x + theme.spacing.tight, box.center().y};
    TextStyle style{theme.text, theme.font_size.large, FontKind::kMono};
    const std::string time = TimeText(view.cluster.now());
    const float available = box.width() - theme.spacing.small;
    style.size *= std::min(available / canvas.MeasureText(time, style).x, 1.0F);
    const bool has_speed = view.shows_controls && WhyNoSpeed(view).empty();
    canvas.Text({middle.x, has_speed ? (box.min.y + middle.y) / 2 : middle.y}, time, style);
    DrawSpeedControl(view, {middle, box.max});
}

// A colored label in the top bar.
struct StatusPill {
    const char* id = "";
    std::string text{};
    std::string short_text{};  // Used if `text` does not fit; may be empty.
    std::string tooltip{};
    Tone tone = Tone::kBad;
    std::optional<raft::Property> property{};       // A click opens the evidence for this property,
    std::optional<raft::sim::Goal> overdue_goal{};  // or the "why not?" card for this goal,
    bool opens_options = false;                     // or the options,
    bool opens_rules = false;                       // or the screen of rules.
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
    if (!partly_checked && !view.cluster.options().node.bugs.empty() && HasTimelineLanes(view)) {
        return {.id = "###badge",
                .text = view.Say(_("No violation seen")),
                .tooltip = view.Say(_("That does not show that the changed rule is safe: these "
                                      "faults may never expose it.")),
                .tone = Tone::kPlain,
                .property = raft::Property::kElectionSafety};
    }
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
    if (const auto stall = elections_only ? std::nullopt : StallReasonOf(view)) {
        // Entries may still be committed while leaders keep changing.
        const bool is_unstable = stall->goal.kind == raft::sim::Goal::Kind::kStable;
        return {
            .id = "###badge",
            .text = view.Say(is_unstable ? _("No stable leader: why?") : _("No progress: why?")),
            .short_text = view.Say(is_unstable ? _("Unstable") : _("Stalled")),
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
    // In a lesson, they would give answers away.
    const bool shows_run = view.screen() == Screen::kRun && !view.InLessonOrSlide();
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
        pills.back().opens_rules = true;
    }
    if (!view.app_state.save_error.empty()) {
        pills.push_back({"###unsaved", view.Say(_("Not saved")), "",
                         view.translator.Say(view.app_state.save_error)});
    }
    if (shows_run && !view.cluster.is_read_only()) {
        const ProtocolLabel& label = CurrentProtocolLabel(view);
        const std::string text = view.translator.Say(label.text);
        pills.push_back(
            {.id = "###protocol",
             .text = view.translator.Say(_("Options: {protocol}"), {{"protocol", text}}),
             .short_text = view.translator.Say(label.short_text),
             .tooltip =
                 view.translator.Say(_("The Raft that runs here: {protocol}. Click to change it."),
                                     {{"protocol", text}}),
             .tone = Tone::kPlain,
             .opens_options = true});
    }
    return pills;
}

// Returns the title of a tool or of the exam; empty for the other screens.
MsgId ToolTitle(Screen screen) {
    switch (screen) {
        case Screen::kMockExam:
            return _("Mock exam");
        case Screen::kTakeaways:
            return _("What you have learned", "in all lessons");
        case Screen::kFailure:
            return _("Cannot open");
        case Screen::kRules:
            return _("Change a rule");
        case Screen::kModelChecker:
            return _("Model checker");
        case Screen::kExperiments:
            return _("Experiments");
        case Screen::kStateEditor:
            return _("State editor");
        case Screen::kDiskEditor:
            return _("Edit persistent state");
        case Screen::kRun:
        case Screen::kStart:
        case Screen::kScenarios:
            break;
    }
    return {};
}

// Returns the tab to which the screen belongs.
Action CurrentSection(const View& view) {
    const Screen screen = view.screen();
    const RunKind kind = view.app_state.narration.kind;
    if (screen == Screen::kScenarios) return Action::kScenarios;
    if (screen != Screen::kRun) return IsCourseScreen(screen) ? Action::kCourse : Action::kTools;
    if (kind == RunKind::kCounterexample) return Action::kTools;
    if (RecordsAnswers(kind) || kind == RunKind::kLecture || kind == RunKind::kChallenge)
        return Action::kCourse;
    if (kind == RunKind::kOtherFreeRun) return Action::kOther;
    return kind == RunKind::kSandbox ? Action::kSandbox : Action::kScenarios;
}

// A bar narrower than these, in unscaled pixels, leaves some buttons to the main menu.
// app/web/page.css has the same widths.
enum class BarWidth : std::uint16_t { kAny = 0, kMedium = 760, kWide = 1100 };

struct TopBarButton {
    const char* id = "";
    Action action = Action::kOther;
    BarWidth needed_width = BarWidth::kAny;
    const char* label = nullptr;  // Translated. If it is null, the action's title is the label.
};

const char* LabelOf(const View& view, const TopBarButton& button) {
    return button.label != nullptr ? button.label : view.Say(SpecOf(button.action).title);
}

// What the top bar has after the logo, from left to right, whether it is drawn or HTML.
// The controls of Present mode are in `DrawPresenterControls`.
struct TopBarContent {
    std::vector<TopBarButton> tabs{};
    bool has_return_button = false;
    std::string title{};
    std::size_t page = 0;
    std::size_t page_count = 0;  // 0 outside a lesson, and in a counterexample.
    std::vector<TopBarButton> buttons{};

    [[nodiscard]] std::string progress() const {
        return std::to_string(page) + "/" + std::to_string(page_count);
    }
};

TopBarContent TopBarContentOf(const View& view) {
    using enum Action;
    using enum BarWidth;
    const UiState& ui = view.ui;
    const Narration& narration = view.app_state.narration;
    // A lesson has its return button above the picture, where a phone has room for it.
    const bool has_own_return = ShowsLesson(view) && !view.OnSlide();
    TopBarContent bar{.has_return_button = NeedsReturnButton(view) && !has_own_return,
                      .title = TopBarTitle(view)};
    if (!view.shows_controls) return bar;
    const char* const language =
        raft::explain::kLanguageShort.In(raft::explain::NextLanguage(ui.settings.language));
    if (ui.bare_layout) {  // An embedded view does not lead elsewhere.
        bar.buttons = {{"###language", kLanguage, kAny, language}, {"###settings", kSettings}};
        return bar;
    }
    bar.tabs = {{"###course", kCourse, kMedium},
                {"###sandbox", kSandbox, kMedium},
                {"###scenarios", kScenarios, kMedium},
                {"###tools", kTools, kMedium}};
    if (const auto review = PositionInReview(view); review.number > 0 && ShowsLesson(view)) {
        bar.page = review.number;
        bar.page_count = review.question_count;
    } else if (ShowsLesson(view)) {
        bar.page = narration.is_scene ? narration.lesson_page : narration.page;
        bar.page_count = narration.is_scene ? narration.lesson_page_count : narration.page_count;
    } else if (view.screen() == Screen::kRun) {
        bar.buttons = {{"###present", kPresent, kMedium}, {"###share", kShare, kWide}};
    }
    bar.buttons.push_back(
        {"###language", kLanguage, view.screen() == Screen::kStart ? kAny : kMedium, language});
    bar.buttons.push_back({"###menu", kMenu});
    return bar;
}

// Where the top bar last drew its items, for the menus that open below them.
struct TopBarState {
    float tools_x = 0;
    bool shows_navigation = true;  // If false, the main menu lists the navigation instead.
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
        const TopBarContent bar = TopBarContentOf(view_);
        const bool shows_navigation = Has(BarWidth::kMedium);
        view_.ViewState<TopBarState>().shows_navigation = shows_navigation;
        canvas_.Line({rect_.min.x, rect_.max.y - 1}, {rect_.max.x, rect_.max.y - 1},
                     {theme_.border, theme_.thin_stroke});
        if (view_.place().in_present_mode) {
            if (view_.screen() == Screen::kRun) DrawPresenterControls(shows_navigation);
        } else {
            DrawHome(view_.shows_controls &&
                     (Has(BarWidth::kWide) || view_.screen() == Screen::kStart));
            for (const TopBarButton& tab : bar.tabs) DrawTab(tab);
            for (auto button = bar.buttons.rbegin(); button != bar.buttons.rend(); ++button) {
                if (Has(button->needed_width)) DrawAtRight(*button);
            }
        }
        if (bar.page_count > 0) DrawPageNumber(bar);
        if (bar.has_return_button) DrawReturnButton(shows_navigation);
        DrawPills(std::min(Measure(bar.title) + 32 * theme_.scale, (right_ - left_) * 0.45F));
        DrawTitle(bar.title);
    }

  private:
    [[nodiscard]] bool Has(BarWidth width) const {
        return rect_.width() >= static_cast<float>(width) * theme_.scale;
    }
    [[nodiscard]] float Measure(std::string_view text) {
        return canvas_.MeasureText(text, style_).x;
    }
    [[nodiscard]] float Width(const TopBarButton& button) {
        return Measure(LabelOf(view_, button)) + 2 * padding_;
    }
    Rect Left(float width) {
        left_ += width;
        return {{left_ - width, rect_.min.y}, {left_, rect_.max.y}};
    }
    Rect Right(float width) {
        right_ -= width;
        return {{right_, rect_.min.y}, {right_ + width, rect_.max.y}};
    }

    // The button is underlined if it is the `current` section.
    void DrawButton(const TopBarButton& button, const Rect& box, bool current = false) {
        const Action action = button.action;
        if (InvisibleButtonAt(button.id, box, IsOn(view_, action) ? "on" : LabelOf(view_, button)))
            Perform(view_, action);
        TextStyle style = style_;
        if (ImGui::IsItemHovered() || IsOn(view_, action)) style.color = theme_.text;
        ActionTooltip(view_, action);
        if (current) {
            style.color = theme_.accent;
            canvas_.FillRect({{box.min.x + padding_, box.max.y - theme_.thick_stroke},
                              box.max - Vec2{padding_, 0}},
                             1, theme_.accent);
        }
        canvas_.Text({box.min.x + padding_, box.center().y}, LabelOf(view_, button), style);
    }

    void DrawAtRight(const TopBarButton& button) { DrawButton(button, Right(Width(button))); }

    void DrawHome(bool shows_name) {
        const TextStyle style{theme_.text, theme_.font_size.title, FontKind::kSemiBold};
        const float logo_width = 38 * theme_.scale;
        const Rect box = Left(
            logo_width +
            (shows_name ? canvas_.MeasureText("Raftarium", style).x + theme_.spacing.large : 0));
        if (InvisibleButtonAt("###home", box)) Perform(view_, Action::kCourse);
        ActionTooltip(view_, Action::kCourse);
        DrawIcon(canvas_, Icon::kLogo, {box.min.x + logo_width / 2, box.center().y},
                 24 * theme_.scale, theme_.accent);
        if (shows_name) canvas_.Text({box.min.x + logo_width, box.center().y}, "Raftarium", style);
    }

    void DrawTab(const TopBarButton& tab) {
        if (!Has(tab.needed_width)) return;
        const bool opens_menu = tab.action == Action::kTools;
        const float caret_size = opens_menu ? 10 * theme_.scale : 0;
        const Rect box = Left(Width(tab) + caret_size);
        DrawButton(tab, box, tab.action == CurrentSection(view_));
        if (!opens_menu) return;
        view_.ViewState<TopBarState>().tools_x = box.min.x;
        DrawIcon(canvas_, Icon::kCaretDown, {box.max.x - caret_size, box.center().y}, caret_size,
                 theme_.text_muted);
    }

    void DrawPageNumber(const TopBarContent& bar) {
        const TextStyle style{theme_.text_muted, theme_.font_size.small, FontKind::kSemiBold,
                              Align::kCenter};
        const Rect box = Right((Has(BarWidth::kWide) ? 128.0F : 44.0F) * theme_.scale);
        canvas_.Text(box.center(), bar.progress(), style);
        const float y = box.center().y + 0.7F * style.size;
        DrawProgress(view_, {{box.min.x, y}, {box.max.x, y + theme_.spacing.tight}},
                     static_cast<float>(bar.page) / static_cast<float>(bar.page_count));
    }

    void DrawReturnButton(bool is_named) {
        const std::string label = view_.Say(ReturnLabel(view_));
        const float width = is_named ? ButtonLabelWidth(view_, label) + 2 * padding_ : 0;
        const Rect box = Left(std::max(width, rect_.height())).Inset(theme_.spacing.tight);
        if (is_named ? TextButton(view_, "###return", label, box, {.primary = true})
                     : IconButton(view_, "###return", Icon::kCaretLeft, box, {.primary = true}))
            PressReturnButton(view_);
        TooltipForLastItem(view_, (label + " (Esc)").c_str());
    }

    // Chooses between the logs and the rules, for the place beside the cluster in Present mode.
    void DrawRulesSwitch() {
        UiState& ui = view_.ui;
        if (!view_.shows_controls || ui.settings.stage_view != ViewById("ring")) return;
        const ViewKind rules = ViewById("rules");
        const bool is_on = UpperSideView(ui) == rules;
        const char* const label = view_.Say(RowOf(rules).name);
        const Rect box = Right(Measure(label) + 3 * padding_).Inset(theme_.spacing.tight);
        if (TextButton(view_, "###rules-switch", label, box, {.is_on = is_on}))
            ui.settings.dock_view = is_on ? ViewById("logs") : rules;
    }

    // Present mode has no playback bar, so a presenter without a keyboard needs these.
    void DrawPresenterControls(bool is_wide) {
        if (!view_.shows_controls) {
            if (is_wide) DrawPresenterClock();
            return;
        }
        DrawAtRight(
            {.id = "###present", .action = Action::kPresent, .label = view_.Say(_("Exit"))});
        if (is_wide) {
            const Rect camera = Right(rect_.height()).Inset(theme_.spacing.tight);
            if (IconButton(view_, "###screenshot", Icon::kCamera, camera, {.borderless = true}))
                Perform(view_, Action::kScreenshot);
            ActionTooltip(view_, Action::kScreenshot);
            if (view_.app_state.has_web_address) {
                DrawAtRight({.id = "###qr-code",
                             .action = Action::kQrCode,
                             .label = view_.Say(_("QR code"))});
            }
            DrawRulesSwitch();
            DrawAtRight({"###undo", Action::kUndo});
        }
        DrawAtRight({"###small-step", Action::kSmallStep});
        DrawAtRight({.id = "###step", .action = Action::kStep, .label = view_.Say(_("Step"))});
        const TopBarButton play{
            .id = "###play", .action = Action::kPlay, .label = view_.Say(PlayLabel(view_))};
        DrawButton(play, Right(Measure(view_.Say(_("Pause"))) + 2 * padding_));
        DrawAtRight(
            {.id = "###back", .action = Action::kBack, .label = view_.Say(_("Back", "playback"))});
        if (is_wide) DrawPresenterClock();
    }

    void DrawPresenterClock() {
        if (StatusPills(view_).size() <= 2)
            return DrawClock(view_,
                             Right(kClockWidth * theme_.scale).Inset(theme_.spacing.hairline));
        // A warning beside the two usual pills needs the room of the time.
        if (!WhyNoSpeed(view_).empty()) return;
        const auto speed = raft::explain::SpeedText(view_.app_state.speed);
        DrawSpeedControl(view_, Right(Measure(view_.translator.Say(speed)) + 3 * padding_));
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
                if (!IsOffered(view_, SpecOf(Action::kOptions))) {
                    Perform(view_, Action::kOptions);  // That says why not.
                } else if (should_open) {
                    ui.Open(Dialog::kOptions);
                }
            } else if (pill.opens_rules) {
                view_.PostIntent(ShowRules{view_.cluster.options().node.bugs});
            } else if (!pill.property) {
                ui.toast_text = pill.tooltip;  // A touch screen has no tooltips.
            } else if (should_open) {
                ui.Open(Evidence{*pill.property});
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
            Left(view_.place().in_present_mode ? 0 : theme_.spacing.medium).center().x;
        const Rect box = Left(right_ - left_);
        const float available = box.width() - 2 * theme_.spacing.small;
        if (title.empty() || available < theme_.spacing.huge) return;
        TextStyle style{theme_.text,
                        view_.shows_controls ? theme_.font_size.body : theme_.font_size.large,
                        FontKind::kSemiBold};
        if (!view_.place().in_present_mode) {
            canvas_.Line({divider_x, box.min.y + theme_.spacing.medium},
                         {divider_x, box.max.y - theme_.spacing.medium},
                         {theme_.border, theme_.thin_stroke});
        }
        if (canvas_.MeasureText(title, style).x > available) style.size = theme_.font_size.small;
        const Vec2 at{box.min.x + theme_.spacing.small, box.center().y};
        const auto lines = WrapLines(FontOf(view_.fonts, style.font), style.size, title, available);
        const bool is_clicked = InvisibleButtonAt("###title", box);
        if (lines.size() == 2 && 2.4F * style.size < box.height()) {
            canvas_.Text(at - Vec2{0, 0.55F * style.size}, lines[0], style);
            canvas_.Text(at + Vec2{0, 0.55F * style.size}, lines[1], style);
            return;
        }
        DrawEllipsized(canvas_, at, title, style, available);
        if (lines.size() == 1) return;
        if (is_clicked) view_.ui.toast_text = title;
        TooltipForLastItem(view_, title.c_str());
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    ImguiCanvas canvas_;
    const Rect rect_;
    const TextStyle style_{theme_.text_muted, theme_.font_size.body, FontKind::kSemiBold};
    const float padding_ = (Has(BarWidth::kWide) ? 12.0F : 7.0F) * theme_.scale;
    float left_;  // The free part of the bar.
    float right_;
};

void WriteTopBarButton(const View& view, HtmlWriter& html, const TopBarButton& button) {
    const auto language =
        static_cast<std::size_t>(raft::explain::NextLanguage(view.ui.settings.language));
    if (html.Button(raft::Trim(button.id, "#"), LabelOf(view, button),
                    {{"class", button.needed_width == BarWidth::kWide     ? "wide"
                               : button.needed_width == BarWidth::kMedium ? "medium"
                                                                          : ""},
                     {"aria-current", button.action == CurrentSection(view) ? "page" : ""},
                     {"lang", button.action == Action::kLanguage
                                  ? std::string_view(raft::Languages()[language])
                                  : ""}}))
        Perform(view, button.action);
}

// ---- The main menu, Tools and Share ----

struct TopMenuState {
    std::size_t selected_row = kNoRow;  // The row selected with the arrow keys.
};

// Rows of a menu. A line separates the groups.
struct TopMenuGroup {
    std::vector<Action> actions{};
    bool replaces_bar = false;  // It is needed only while the bar is too narrow for its actions.
};

// Any other action is in the palette.
std::vector<TopMenuGroup> MainMenuGroups(const View& view) {
    using enum Action;
    TopMenuGroup navigation{.replaces_bar = true};
    const TopBarContent bar = TopBarContentOf(view);
    for (const auto& buttons : {bar.tabs, bar.buttons}) {
        for (const TopBarButton& button : buttons) {
            if (button.needed_width == BarWidth::kMedium && button.action != kPresent)
                navigation.actions.push_back(button.action);
        }
    }
    std::vector<TopMenuGroup> groups{navigation,
                                     {{kRestart, kUndo, kRedo, kSmallBack, kBranches, kOptions}},
                                     {{kPresent, kCaption, kLegend, kPalette, kHelp, kSettings}},
                                     {{kRecentWork, kOpen, kSave, kSaveProgress, kShare}}};
    // A low window has no room for the action bar.
    if (view.run_layout() == RunLayout::kPanels && view.ui.layout.action_bar.height() == 0) {
        groups.insert(groups.begin() + 1, {{kPropose, kRead, kCrash, kRestartServer, kSnapshot,
                                            kMembers, kPartition, kHeal, kRandomFaults}});
    }
#ifndef __EMSCRIPTEN__
    groups.push_back({{kQuit}});
#endif
    const auto is_useless = [&](Action action) {
        // Over a run, a phone's menu has no room for it.
        if (action == kSaveProgress) return !IsCourseScreen(view.screen());
        const ActionSpec& spec = SpecOf(action);
        const bool needs_run = spec.group < ActionGroup::kAppearance ||
                               (action == kShare && view.ui.recording_state != Recording::kOn);
        return (needs_run && view.screen() != Screen::kRun) || !DisabledReason(view, spec).empty();
    };
    for (TopMenuGroup& group : groups) std::erase_if(group.actions, is_useless);
    std::erase_if(groups, [](const TopMenuGroup& group) { return group.actions.empty(); });
    return groups;
}

std::vector<TopMenuGroup> TopMenuGroups(const View& view) {
    using enum Action;
    if (view.ui.top_dialog() == Dialog::kMainMenu) return MainMenuGroups(view);
    if (view.ui.top_dialog() == Dialog::kToolsMenu)
        return {TopMenuGroup{{kRules, kStateEditor, kModelChecker, kExperiments}}};
    TopMenuGroup copies{{kCopyLink}};
    if (view.app_state.can_copy_images) copies.actions.push_back(kCopyImage);
    const bool is_recording = view.ui.recording_state == Recording::kOn;
    return {copies, {{kScreenshot, kExport, is_recording ? kStopRecording : kRecord}}};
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

// Shows the menu in the web app, where app/web/late.css gives it the look of the drawn one.
void ShowTopMenuAsForm(const View& view) {
    const Dialog menu = view.ui.dialogs.back();
    const bool is_tools = menu == Dialog::kToolsMenu;
    const FormDialog dialog{
        .id = is_tools                     ? "###tools-menu"
              : menu == Dialog::kShareMenu ? "###share-menu"
                                           : "###main-menu",
        .title = is_tools                     ? _("Tools")
                 : menu == Dialog::kShareMenu ? _("Share")
                                              : _("Menu"),
        .width = is_tools ? 400.0F : 280.0F,
        .style = {.alignment = {is_tools ? 0.0F : 1.0F, 0},
                  .area = Rect{{0, TopBarHeight(WindowSize(), view.theme.scale)}, WindowSize()}}};
    std::optional<Action> chosen_action;
    ShowDialog(view, dialog, [&](Form& form) {
        for (const TopMenuGroup& group : TopMenuGroups(view)) {
            for (const Action action : group.actions) {
                const MenuRow row = TopMenuRow(view, action);
                // Only the browser knows how wide an HTML bar is, so it hides the rows by their id.
                if (form.Row({.title = row.label,
                              .text = row.note,
                              .tag = row.shortcut,
                              .ink = Ink::kMuted,
                              .is_button = row.disabled_reason.empty(),
                              .id = group.replaces_bar ? "bar " + row.label : ""}))
                    chosen_action = action;
            }
            form.NewLine();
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
          is_wide_(rect.width() >= 800 * view.theme.scale) {}

    // Draws the buttons that move through time, and the clock, at the left end.
    void DrawPlayback() {
        Button("###back", Action::kBack, _("Back", "playback"));
        Button("###play", Action::kPlay, PlayLabel(view_));
        Button("###step", Action::kStep, _("Step"));
        const Rect box = Slot(free_area_.min.x, LinkWidth(Action::kSmallStep));
        free_area_.min.x = box.max.x;
        Link("###small-step", Action::kSmallStep, box);
        const Rect clock =
            Slot(free_area_.min.x + theme_.spacing.tight,
                 Clamp(free_area_.width(), 44 * theme_.scale, kClockWidth * theme_.scale));
        free_area_.min.x = clock.max.x + theme_.spacing.medium;
        DrawClock(view_, clock);
    }

    // Draws the links at the right end, and the timeline in the space that remains. The main menu
    // has these actions too.
    void DrawHistory() {
        const float timeline_width_min = (HasTimelineLanes(view_) ? 380.0F : 120.0F) * theme_.scale;
        const auto link = [&](const char* id, Action action) {
            const float width = LinkWidth(action);
            if (free_area_.width() - width < timeline_width_min) return;
            free_area_.max.x -= width;
            Link(id, action, Slot(free_area_.max.x, width));
        };
        link("###start-over", Action::kRestart);
        link("###undo", Action::kUndo);
        link("###branches", Action::kBranches);
        DrawTimelineStrip(view_, {free_area_.min, free_area_.max - Vec2{theme_.spacing.medium, 0}});
    }

  private:
    [[nodiscard]] Rect Slot(float left, float width) const {
        const float half =
            std::min(20 * theme_.scale, free_area_.height() / 2 - theme_.spacing.tight);
        return {{left, free_area_.center().y - half}, {left + width, free_area_.center().y + half}};
    }

    [[nodiscard]] float LinkWidth(Action action) const {
        return ButtonLabelWidth(view_, view_.Say(SpecOf(action).title)) +
               (is_wide_ ? theme_.spacing.huge : theme_.spacing.medium);
    }

    // The buttons have one width, so that nothing moves when Play becomes Pause.
    void Button(const char* id, Action action, const MsgId& label) {
        const float width = (is_wide_ ? 80.0F : 52.0F) * theme_.scale;
        const Rect box = Slot(free_area_.min.x, width);
        free_area_.min.x = box.max.x + theme_.spacing.small * 0.75F;
        // In a drawing, Step only turns the pages of a narration. A dimmed button still takes
        // clicks, so that it can show the reason.
        const bool has_pages = view_.app_state.narration.state != Narration::State::kInactive;
        const bool is_dimmed = view_.cluster.is_draw_only() &&
                               (action == Action::kPlay || (action == Action::kStep && !has_pages));
        const bool primary = action == Action::kPlay && !is_dimmed;
        const Color color = is_dimmed ? theme_.text_muted.WithAlpha(0.45F)
                            : primary ? theme_.text_on_accent
                                      : theme_.text;
        if (TextButton(view_, id, "", box, {.primary = primary})) Perform(view_, action);
        NameAction(view_.Say(label));
        ActionTooltip(view_, action);
        canvas_.Text(box.center(), view_.Say(label),
                     {color, theme_.font_size.body, FontKind::kSemiBold, Align::kCenter});
    }

    // Draws a borderless button. Clicking a disabled one shows the reason.
    void Link(const char* id, Action action, const Rect& box) {
        const bool on = IsOn(view_, action);
        if (TextButton(view_, id, "", box, {.is_on = on, .borderless = true}))
            Perform(view_, action);
        if (action == Action::kUndo && !view_.app_state.undo_text.empty() &&
            ImGui::IsItemHovered()) {
            const Placeholders undo_values{
                {"step", view_.translator.Say(view_.app_state.undo_text)},
                {"keys", ShortcutLabel(action, view_.ui.settings.language)}};
            TooltipForLastItem(
                view_, view_.translator.Say(_("Undo ({keys}): {step}"), undo_values).c_str());
        } else {
            ActionTooltip(view_, action);
        }
        Color color = on ? theme_.accent : theme_.text_muted;
        if (!DisabledReason(view_, SpecOf(action)).empty()) color = color.WithAlpha(0.55F);
        canvas_.Text(box.center(), view_.Say(SpecOf(action).title),
                     {color, theme_.font_size.small, FontKind::kSemiBold, Align::kCenter});
    }

    const View& view_;
    const Theme& theme_ = view_.theme;
    ImguiCanvas canvas_;
    Rect free_area_;
    const bool is_wide_;
};

}  // namespace

std::string TopBarTitle(const View& view) {
    const Narration& narration = view.app_state.narration;
    if (view.screen() != Screen::kRun) return view.Say(ToolTitle(view.screen()));
    if (view.ui.bare_layout && !view.ui.bare_layout->title.empty())
        return view.ui.bare_layout->title;
    if (!narration.slide.title.empty()) {
        std::string title = view.translator.Say(narration.slide.title);
        // Among the panels, nothing else says that this is a slide of a lecture.
        if (view.place().in_present_mode || view.ui.bare_layout ||
            narration.kind != RunKind::kLecture || narration.has_left_page() ||
            view.app_state.is_example)
            return title;
        const auto number = raft::FormatText(
            _("Slide {n} of {all}"), {{"n", narration.page}, {"all", narration.page_count}});
        return number.In(view.ui.settings.language) + " · " + title;
    }
    // The topic would say which rule applies.
    if (PositionInReview(view).number > 0) return view.Say(_("Review"));
    if (view.InLessonOrSlide()) {
        std::string title = view.translator.Say(view.app_state.title);
        if (narration.kind == RunKind::kExercise) title = view.Say(_("Practice")) + (" · " + title);
        return NumberedTitle(narration.lesson_number, std::move(title));
    }
    // A title such as "Replicated is not committed" would answer the question.
    if (narration.is_open_question) return view.Say(_("Question"));
    return narration.kind == RunKind::kSandbox ? ""
                                               : view.app_state.title.In(view.ui.settings.language);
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

void WriteTopBar(const View& view, HtmlWriter& html, const std::string& heading,
                 const std::function<void()>& write_extra) {
    TopBarContent bar = TopBarContentOf(view);
    // As in the drawn bar, a tool in Present mode has only its title and the way back.
    if (view.place().in_present_mode && bar.has_return_button && view.screen() != Screen::kRun) {
        bar.tabs.clear();
        bar.buttons.clear();
    }
    if (!bar.tabs.empty() && !view.place().in_present_mode &&
        html.Button("home", "",
                    {{"class", "home"}, {"aria-label", view.Say(_("Back to the course"))}}))
        Perform(view, Action::kCourse);
    for (const TopBarButton& tab : bar.tabs) WriteTopBarButton(view, html, tab);
    if (bar.has_return_button &&
        html.Button("return", view.Say(ReturnLabel(view)), {{"class", "primary"}}))
        PressReturnButton(view);
    // The start page has its heading below.
    if (view.screen() != Screen::kStart)
        html.Add("h1", heading, {{"tabindex", "-1"}, {"class", bar.title.empty() ? "spoken" : ""}});
    html.Open("div");
    if (bar.page_count > 0) {
        // The page's heading says the same to a screen reader.
        html.Add("span", bar.progress(),
                 {{"class", "progress"},
                  {"aria-hidden", "true"},
                  {"style", "--page:" + std::to_string(bar.page) +
                                ";--pages:" + std::to_string(bar.page_count)}});
    }
    write_extra();
    for (const TopBarButton& button : bar.buttons) WriteTopBarButton(view, html, button);
    html.Close();
}

void DrawSaveFailure(const View& view, Vec2 screen) {
    if (view.app_state.save_error.empty() || !view.shows_controls || view.ui.screenshot ||
        HtmlLayoutOf(view) != HtmlLayout::kDrawn ||
        view.ViewState<TopBarState>().frame_number == ImGui::GetFrameCount())
        return;
    const Theme& theme = view.theme;
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.panel_fill, theme.font_size.small, FontKind::kSemiBold,
                          Align::kCenter};
    const char* const text = view.Say(_("Not saved"));
    // A flat tab at the upper edge fits above the heading of every screen.
    const float half_width = canvas.MeasureText(text, style).x / 2 + theme.spacing.medium;
    const Rect tab{{screen.x / 2 - half_width, 0}, {screen.x / 2 + half_width, 1.2F * style.size}};
    canvas.FillRect({{tab.min.x, -tab.max.y}, tab.max}, theme.corner_radius, theme.alarm);
    canvas.Text(tab.center(), text, style);
    if (ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
        tab.Inset(-theme.spacing.small).Contains(FromImgui(ImGui::GetMousePos())))
        view.ui.toast_text = view.translator.Say(view.app_state.save_error);
}

void DrawTopMenu(const View& view, Vec2 screen) {
    if (HasHtmlDialog(view)) return ShowTopMenuAsForm(view);
    UiState& ui = view.ui;
    const Dialog menu = ui.dialogs.back();
    const Theme& theme = view.theme;
    const float margin = theme.spacing.small;
    const auto& bar_state = view.ViewState<TopBarState>();
    std::vector<TopMenuGroup> groups = TopMenuGroups(view);
    if (groups.front().replaces_bar && bar_state.shows_navigation) groups.erase(groups.begin());
    std::vector<Action> actions;
    for (const auto& group : groups)
        actions.insert(actions.end(), group.actions.begin(), group.actions.end());
    Vec2 size{std::min((menu == Dialog::kToolsMenu ? 420.0F : 290.0F) * theme.scale,
                       screen.x - 2 * margin),
              static_cast<float>(groups.size() + 1) * margin + 1};
    for (const Action action : actions) {
        size.y += MenuRowHeight(view, TopMenuRow(view, action), size.x - 2 * margin);
    }
    Vec2 corner{screen.x - margin - size.x, ui.layout.top_bar.max.y + theme.spacing.tight};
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
        for (const auto& group : groups) {
            if (i > 0 && group.actions.front() == actions[i]) DrawMenuSeparator(view, width);
        }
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
    const bool two_rows = rect.height() > (kTimelineLanesHeight + 2) * theme.scale;
    if (two_rows) row.min.y = row.max.y - kPhoneButtonRowHeight * theme.scale;
    PlaybackRow lower_row(view, row);
    lower_row.DrawPlayback();
    if (two_rows) {
        PlaybackRow(view, {rect.min + margin, {row.max.x, row.min.y}}).DrawHistory();
    } else {
        lower_row.DrawHistory();
    }
    EndPanel();
}

}  // namespace render::views
