// The top bar (scenario title, property badges, switches) and the playback bar with the command
// line.
#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/profiles.h"
#include "raft/sim/script/script.h"
#include "render/views/actions.h"
#include "render/views/cluster_display.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/views.h"

namespace render::views {

namespace {

// Prefixes the title with the imitated system, so viewers know that this is not the paper's Raft.
std::string TitleWithSystem(const View& view) {
    const std::string title = view.app_state.title.In(view.ui.language);
    const std::uint8_t like = view.cluster.options().like;
    const std::string system = raft::sim::Profiles()[like].title;
    return like == 0 || title.find(system) != title.npos ? title : system + " · " + title;
}

// ---- The top bar ----

// Returns a label such as "bug: count-old-terms"; empty if no bug is injected.
std::string BugsText(const View& view) {
    const std::vector<raft::Bug> bugs = view.cluster.options().node.bugs.List();
    if (bugs.empty()) return {};
    return view.translator.Say(bugs.size() == 1 ? _("bug: {names}") : _("bugs: {names}"),
                               {{"names", raft::sim::BugNames(bugs, ", ")}});
}

// Keeps only the last part of an error such as "cannot write last.raft: No space left on device".
std::string UnsavedText(const View& view) {
    if (view.app_state.unsaved.empty()) return {};
    const std::string text = view.translator.Say(view.app_state.unsaved);
    const std::string colon = view.Say(_(": "));
    const std::size_t at = text.rfind(colon);
    return view.translator.Say(
        _("not saved: {why}"),
        {{"why", at == std::string::npos ? text : text.substr(at + colon.size())}});
}

// A badge for one safety property or all of them. A click opens the evidence dialog.
struct TopBadge {
    std::string id{};
    std::string name{};  // Empty for an icon-only badge.
    std::string tip{};
    bool ok = true;
    std::optional<raft::sim::Goal> overdue{};  // For a stall: opens "why not?" instead.
};
using TopBadges = std::vector<TopBadge>;

// Returns alternative sets of badges, from the widest to the narrowest.
std::vector<TopBadges> WaysToShow(const View& view) {
    TopBadges all;
    TopBadges violated;
    std::string names;
    // An imported trace has no clients and usually no entries, so fewer properties are checked.
    const auto& recorded = view.cluster.recorded();
    const std::size_t judged = !recorded        ? raft::kProperties
                               : recorded->logs ? raft::kProperties - 1
                                                : 1;
    for (std::size_t i = 0; i < judged; ++i) {
        const auto property = static_cast<raft::Property>(i);
        TopBadge badge{raft::NameOf(property), view.translator.Say(raft::NamesOf(property)),
                       view.translator.Say(PropertyStatementOf(property).text)};
        for (const raft::Violation& violation : view.cluster.violations()) {
            if (violation.property != property || !badge.ok) continue;
            badge.ok = false;
            badge.tip +=
                view.translator.Say(_(" Violated: ")) + view.translator.Say(violation.detail);
        }
        names += (names.empty() ? "" : "\n") + badge.name;
        if (!badge.ok) violated.push_back(badge);
        all.push_back(std::move(badge));
    }
    if (violated.empty()) {
        const std::string id = all.front().id;
        if (judged == 1) return {std::move(all), {{id, "", names}}};
        if (const auto still = StallSummaryOf(view)) {
            const auto with = [&](const std::string& name) {
                return TopBadges{{"stall", name, still->text, false, still->goal}, {id, "", names}};
            };
            return {with(still->text), with(view.Say(_("standstill: why?"))), with("")};
        }
        return {std::move(all),
                {{id, view.Say(_("all safety properties hold")), names}},
                {{id, view.Say(_("all hold")), names}},
                {{id, "", names}}};
    }
    const TopBadge& first = violated.front();
    const TopBadge count{first.id, std::to_string(violated.size()), first.name, false};
    return {std::move(all), violated, {count}};
}

Icon IconOf(ThemeKind kind) {
    switch (kind) {
        case ThemeKind::kLight:
            return Icon::kSun;
        case ThemeKind::kDark:
            return Icon::kMoon;
        case ThemeKind::kProjector:
            return Icon::kProjector;
    }
    RAFT_CHECK(false);
}

// As the window narrows, the badges merge into one and then into an icon, the app name and the pill
// beside the title disappear, and the title is truncated.
class TopBar {
  public:
    TopBar(const View& view, const Rect& rect)
        : view_(view), theme_(view.theme), canvas_(WindowCanvas(view)), rect_(rect) {}

    void Draw() {
        const float right = PlaceSwitches();
        DrawName();
        DrawScenario(right);
        DrawSwitches();
        canvas_.Line({rect_.min.x, rect_.max.y - 1}, {rect_.max.x, rect_.max.y - 1},
                     {theme_.border, theme_.thin});
    }

  private:
    static constexpr float kPill = 24;

    [[nodiscard]] float Measure(std::string_view text) {
        return canvas_.MeasureText(text, {theme_.ink, theme_.type.small, FontKind::kSemiBold}).x;
    }
    [[nodiscard]] float WidthOf(const TopBadge& badge) {
        return 30 * theme_.scale + (badge.name.empty() ? 0 : Measure(badge.name));
    }
    [[nodiscard]] Rect At(float left, float width, float height) const {
        const float half = height / 2 * theme_.scale;
        return {{left, rect_.center().y - half}, {left + width, rect_.center().y + half}};
    }

    // Lays out the switches from the right edge and returns their left x.
    float PlaceSwitches() {
        constexpr float kSide = 32;
        constexpr float kWithLegend = 1150;
        std::string languages;
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            languages.append(i == 0 ? "" : " | ");
            languages.append(raft::sim::kLanguageShort.In(static_cast<Language>(i)));
        }
        const float side = kSide * theme_.scale;
        float right = rect_.max.x - theme_.space.small;
        const auto take = [&](float width) {
            const Rect box = At(right - width, width, kSide);
            right = box.min.x - theme_.space.hair;
            return box;
        };
        menu_ = take(side);
        theme_button_ = take(side);
        language_ = take(Measure(languages) + 2 * theme_.space.small);
        help_ = take(side);
        if (rect_.width() >= kWithLegend * theme_.scale) legend_ = take(side);
        return right - theme_.space.tight;
    }

    void DrawName() {
        constexpr float kWithName = 980;
        x_ = rect_.min.x + theme_.space.large;
        const float y = rect_.center().y;
        if (InvisibleButtonAt("###home", {rect_.min, {x_ + 24 * theme_.scale, rect_.max.y}}))
            view_.ui.start_open = true;
        TooltipForLastItem(view_, view_.Say(_("All lessons")));
        DrawIcon(canvas_, Icon::kLogo, {x_ + 9 * theme_.scale, y}, 22 * theme_.scale,
                 theme_.accent);
        x_ += 28 * theme_.scale;
        if (rect_.width() >= kWithName * theme_.scale) {
            const TextStyle style{theme_.ink, theme_.type.title, FontKind::kSemiBold};
            canvas_.Text({x_, y}, "Raftarium", style);
            x_ += canvas_.MeasureText("Raftarium", style).x;
            const float line = x_ + theme_.space.large / 2;
            x_ += theme_.space.large;
            canvas_.Line({line, rect_.min.y + 12 * theme_.scale},
                         {line, rect_.max.y - 12 * theme_.scale}, {theme_.border, theme_.thin});
        }
        x_ += theme_.space.small;
    }

    // Draws the scenario title, status pills and badges: the mandatory ones, then as many as fit.
    void DrawScenario(float right) {
        constexpr float kLeastTitle = 90;
        constexpr float kGoodTitle = 240;
        const float gap = theme_.space.small;
        const auto wide = [&](const std::string& text) {
            return text.empty() ? 0 : Measure(text) + 2 * theme_.space.small;
        };
        const std::string bugs = BugsText(view_);
        const std::string unsaved = UnsavedText(view_);
        const std::string hint = view_.app_state.modified    ? view_.translator.Say(_("modified"))
                                 : view_.app_state.continued ? view_.translator.Say(_("continued"))
                                                             : "";
        const float room = right - x_;
        const float alarms = room * 0.34F;
        const float for_unsaved = std::min(wide(unsaved), bugs.empty() ? alarms : alarms / 2);
        const float for_bugs = std::min(wide(bugs), alarms - for_unsaved);
        const float fixed =
            for_bugs + (for_bugs > 0 ? gap : 0) + for_unsaved + (for_unsaved > 0 ? gap : 0);
        const std::string name = TitleWithSystem(view_);
        const float wish = canvas_.MeasureText(name, {theme_.ink, theme_.type.body}).x +
                           kCaret * theme_.scale + gap;
        const float title_then = std::min(wish, kGoodTitle * theme_.scale) + gap;

        const std::vector<TopBadges> ways = WaysToShow(view_);
        const auto taken_by = [&](const TopBadges& badges) {
            float width = 0;
            for (const TopBadge& badge : badges) width += WidthOf(badge) + theme_.space.tight;
            return width;
        };
        const auto fits = [&](const TopBadges& way) {
            return taken_by(way) + fixed + title_then <= room;
        };
        const auto fullest = std::find_if(ways.begin(), ways.end(), fits);
        const TopBadges& badges = fullest != ways.end() ? *fullest : ways.back();
        float rest = room - taken_by(badges) - fixed;
        const float for_hint = wide(hint);
        const bool with_hint =
            for_hint > 0 && rest - for_hint - gap >= kLeastTitle * theme_.scale + gap;
        if (with_hint) rest -= for_hint + gap;

        DrawTitle(name, std::max(std::min(wish, rest - gap), 1.0F));
        if (with_hint) DrawPill("###hint", hint, hint, for_hint, theme_.accent, theme_.accent_soft);
        DrawPill("###broken", bugs, bugs, for_bugs, theme_.alarm, theme_.alarm_soft);
        DrawPill("###unsaved", unsaved, view_.translator.Say(view_.app_state.unsaved), for_unsaved,
                 theme_.alarm, theme_.alarm_soft);
        x_ = right - taken_by(badges);
        for (const TopBadge& badge : badges) DrawBadge(badge);
    }

    // Draws the title as a button that opens the scenario picker.
    void DrawTitle(const std::string& name, float width) {
        const Rect box = At(x_, width, 30);
        x_ += width + theme_.space.small;
        if (InvisibleButtonAt("###scenarios", box)) Perform(view_, Action::kScenarios);
        if (ImGui::IsItemHovered()) {
            canvas_.FillRect({box.min - Vec2{theme_.space.small, 0}, box.max}, theme_.radius,
                             theme_.hovered);
        }
        TooltipForLastItem(view_, view_.Say(_("Open another scenario (o)")));
        const float caret = kCaret * theme_.scale;
        DrawEllipsized(canvas_, {box.min.x, box.center().y}, name, {theme_.ink, theme_.type.body},
                       box.width() - caret);
        DrawIcon(canvas_, Icon::kCaretDown, {box.max.x - caret / 2, box.center().y},
                 10 * theme_.scale, theme_.ink_soft);
    }

    void DrawPill(const char* id, const std::string& text, const std::string& tip, float width,
                  Color ink, Color ground) {
        if (width <= 0) return;
        const Rect box = At(x_, width, kPill);
        x_ = box.max.x + theme_.space.small;
        InvisibleButtonAt(id, box);
        TooltipForLastItem(view_, tip.c_str());
        canvas_.FillRect(box, box.height() / 2, ground);
        DrawEllipsized(canvas_, {box.min.x + theme_.space.small, box.center().y}, text,
                       {ink, theme_.type.small, FontKind::kSemiBold},
                       box.width() - 2 * theme_.space.small + 1);
    }

    void DrawBadge(const TopBadge& badge) {
        UiState& ui = view_.ui;
        const Rect box = At(x_, WidthOf(badge), kPill);
        x_ = box.max.x + theme_.space.tight;
        ImGui::PushID(badge.id.c_str());
        if (InvisibleButtonAt("###badge", box)) {
            const bool open = ui.evidence_of != badge.id;
            CloseDialogs(ui);
            if (badge.overdue) OpenWhyNot(view_, *badge.overdue);
            if (open && !badge.overdue) ui.evidence_of = badge.id;
        }
        TooltipForLastItem(view_, badge.tip.c_str());
        ImGui::PopID();
        const Color ink = badge.ok ? theme_.good : theme_.alarm;
        canvas_.FillRect(box, box.height() / 2, badge.ok ? theme_.good_soft : theme_.alarm_soft);
        if (ImGui::IsItemHovered()) canvas_.StrokeRect(box, box.height() / 2, {ink, theme_.thin});
        const Vec2 sign{box.min.x + 14 * theme_.scale, box.center().y};
        DrawIcon(canvas_, badge.ok ? Icon::kCheck : Icon::kWarning, sign, 11 * theme_.scale, ink);
        canvas_.Text(sign + Vec2{9 * theme_.scale, 0}, badge.name,
                     {ink, theme_.type.small, FontKind::kSemiBold});
    }

    void DrawSwitches() {
        const auto button = [&](const char* id, Icon icon, const Rect& rect, Action action,
                                const MsgId& tip) {
            if (rect.width() <= 0) return;
            const bool on = action != Action::kNextTheme && IsOn(view_.ui, action);
            if (IconButton(view_, id, icon, rect, {.on = on, .bare = true})) {
                Perform(view_, action);
            }
            TooltipForLastItem(view_, view_.Say(tip));
        };
        button("###legend", Icon::kInfo, legend_, Action::kLegend, _("What the shapes mean (h)"));
        button("###help", Icon::kQuestion, help_, Action::kHelp, _("Keys and mouse (F1)"));
        DrawLanguages();
        button("###theme", IconOf(view_.ui.theme), theme_button_, Action::kNextTheme,
               _("Light, dark or projector"));
        button("###menu", Icon::kMenu, menu_, Action::kMenu, _("All that can be done (F10)"));
    }

    // Lists all languages and highlights the current one.
    void DrawLanguages() {
        if (InvisibleButtonAt("###language", language_)) Perform(view_, Action::kLanguage);
        if (ImGui::IsItemHovered()) canvas_.FillRect(language_, theme_.radius, theme_.hovered);
        TooltipForLastItem(view_, view_.Say(_("Another language (l)")));
        Vec2 at{language_.min.x + theme_.space.small, language_.center().y};
        const auto word = [&](const char* text, bool spoken) {
            const TextStyle style{spoken ? theme_.accent : theme_.ink_soft, theme_.type.small,
                                  FontKind::kSemiBold};
            canvas_.Text(at, text, style);
            at.x += canvas_.MeasureText(text, style).x;
        };
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            const auto language = static_cast<Language>(i);
            if (i > 0) word(" | ", false);
            word(raft::sim::kLanguageShort.In(language), language == view_.ui.language);
        }
    }

    static constexpr float kCaret = 22;

    const View& view_;
    const Theme& theme_;
    ImguiCanvas canvas_;
    const Rect rect_;
    float x_ = 0;  // The x of the next item.
    Rect legend_{};
    Rect help_{};
    Rect language_{};
    Rect theme_button_{};
    Rect menu_{};
};

// ---- The playback bar ----

struct ClockGoal {
    StepUnit unit;
    const char* id;
    MsgId name;
    MsgId event;  // The long form of `name`.
};
// A narrow window drops these from the end.
constexpr std::array<ClockGoal, 6> kClockGoals{
    {{StepUnit::kMessage, "message", _("message"), _("message")},
     {StepUnit::kRole, "role", _("role"), _("change of role")},
     {StepUnit::kCommit, "commit", _("commit"), _("commit")},
     {StepUnit::kTerm, "term", _("term"), _("new term")},
     {StepUnit::kBookmark, "bookmark", _("bookmark"), _("bookmark")},
     {StepUnit::kViolation, "violation", _("violation"), _("violation")}}};

// Lays out the playback controls from left to right. The command line gets the remaining width.
class ClockBar {
  public:
    ClockBar(const View& view, const Rect& rect)
        : view_(view),
          theme_(view.theme),
          canvas_(WindowCanvas(view)),
          x_(rect.min.x + view.theme.space.large),
          y_(rect.center().y),
          end_(rect.max.x - view.theme.space.large) {}

    // Returns the rectangle left for the command line.
    Rect Draw() {
        constexpr float kLeastCommandLine = 160;
        const float most = end_ - kLeastCommandLine * theme_.scale - theme_.space.small;
        DrawButtons();
        TextStyle clock{theme_.ink, theme_.type.clock, FontKind::kMono};
        const std::string time = TimeText(view_.cluster.now());
        // On a phone the clock is the last item that fits, so shrink it if necessary.
        clock.size *= Clamp((end_ - x_) / canvas_.MeasureText(time, clock).x, 0.6F, 1.0F);
        const float width = std::max(100 * theme_.scale, canvas_.MeasureText(time, clock).x);
        canvas_.Text(Take(width, 0, theme_.space.medium).min, time, clock);
        DrawSpeed(most);
        DrawGoals(most);
        const float left = std::min(x_ + theme_.space.tight, end_ - 1);
        const float half = 17 * theme_.scale;
        return {{left, y_ - half}, {end_, y_ + half}};
    }

  private:
    Rect Take(float width, float height, float gap) {
        const Rect rect{{x_, y_ - height / 2}, {x_ + width, y_ + height / 2}};
        x_ += width + gap;
        return rect;
    }
    [[nodiscard]] float Measure(const MsgId& text, FontKind font = FontKind::kRegular) {
        return canvas_.MeasureText(view_.Say(text), {theme_.ink, theme_.type.small, font}).x;
    }
    // Draws a label for the following control.
    void Word(const MsgId& text) {
        canvas_.Text(Take(Measure(text), 0, theme_.space.small).min, view_.Say(text),
                     {theme_.ink_soft, theme_.type.small});
    }

    void DrawButtons() {
        float gap = theme_.space.tight;
        const auto button = [&](const char* id, Icon icon, const MsgId& tip,
                                const ButtonStyle& look = {}) {
            const float side = (look.bare ? 24 : 36) * theme_.scale;
            const Rect rect = Take(side, look.bare ? side : side * 0.9F, gap);
            const bool clicked = IconButton(view_, id, icon, rect, look);
            if (ImGui::IsItemHovered()) {
                const std::string key = ShortcutLabel(Action::kRestart, view_.ui.language);
                TooltipForLastItem(view_, view_.translator.Say(tip, {{"key", key}}).c_str());
            }
            return clicked;
        };
        const bool playing = view_.app_state.playing;
        if (button("###start", Icon::kToStart, _("To the beginning (home)"))) {
            view_.Do(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kStart});
        }
        if (button("###back", Icon::kBack, _("Back by one event (left arrow)"))) {
            view_.Do(raft::sim::GoBack{});
        }
        if (button("###play", playing ? Icon::kPause : Icon::kPlay,
                   playing ? _("Hold the clock (space)") : _("Let time run (space)"),
                   {.primary = true})) {
            view_.PostIntent(playing ? Intent{Pause{}} : Intent{Play{}});
        }
        if (button("###step", Icon::kStep, _("One event (right arrow)"))) {
            view_.PostIntent(StepEvents{1});
        }
        if (button("###end", Icon::kToEnd, _("To the end of this branch (end)"))) {
            view_.Do(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kEnd});
        }
        x_ += theme_.space.tight;
        if (button("###restart", Icon::kRestart,
                   _("The scenario anew, without what was done ({key})"), {.bare = true})) {
            view_.PostIntent(Restart{});
        }
        gap = theme_.space.medium;
        bool& timeline = view_.ui.timeline_open;
        if (button("###timeline-open", Icon::kTimeline, _("Timeline (g)"),
                   {.on = timeline, .bare = true})) {
            timeline = !timeline;
        }
    }

    void DrawSpeed(float most) {
        const double speed = raft::sim::ToDouble(view_.app_state.speed);
        const std::string text = raft::sim::SpeedText(view_.app_state.speed);
        const TextStyle style{theme_.ink, theme_.type.small, FontKind::kSemiBold};
        const float for_text = std::max(canvas_.MeasureText(text, style).x, 46 * theme_.scale);
        const float slider = 100 * theme_.scale;
        const float without = slider + for_text + 2 * theme_.space.small;
        if (x_ + Measure(_("speed")) + theme_.space.small + without <= most) Word(_("speed"));

        const Rect rect = Take(slider, 22 * theme_.scale, theme_.space.small);
        if (const auto share = Slider(view_, "###speed", rect, raft::sim::SpeedToSlider(speed))) {
            const double wish = raft::sim::SliderToSpeed(*share);
            if (wish < speed || wish > speed) view_.PostIntent(SetSpeed{wish});
        }
        canvas_.Text(Take(for_text, 0, theme_.space.small).min, text, style);
    }

    // Draws as many "step to" controls as fit, with their label only if all of them do.
    void DrawGoals(float most) {
        constexpr float kCommandHint = 45;  // Extra command line width, preferred to the label.
        const float arrow = 15 * theme_.scale;
        const auto wide = [&](const ClockGoal& goal) {
            return 2 * arrow + Measure(goal.name, FontKind::kSemiBold);
        };
        float all = Measure(_("step to:")) + theme_.space.small - theme_.space.tight;
        for (const ClockGoal& goal : kClockGoals) all += wide(goal) + theme_.space.tight;
        if (x_ + all <= most - kCommandHint * theme_.scale) Word(_("step to:"));
        for (const ClockGoal& goal : kClockGoals) {
            if (x_ + wide(goal) > most) return;
            DrawGoal(goal, arrow);
        }
    }

    // Draws one "step to" control: back arrow, name, forward arrow.
    void DrawGoal(const ClockGoal& goal, float arrow) {
        const float height = theme_.type.small * 1.5F;
        const TextStyle style{theme_.accent, theme_.type.small, FontKind::kSemiBold};
        const auto part = [&](const char* id, const Rect& rect, const MsgId& where) {
            const bool clicked = InvisibleButtonAt(id, rect);
            if (ImGui::IsItemHovered()) {
                canvas_.FillRect(rect, theme_.radius_small, theme_.hovered);
            }
            const std::string tip = std::string(view_.Say(where)) + view_.Say(goal.event);
            TooltipForLastItem(view_, tip.c_str());
            return clicked;
        };
        ImGui::PushID(goal.id);
        const Rect back = Take(arrow, height, 0);
        if (part("###last", back, _("Back to before the last "))) {
            view_.Do(raft::sim::GoBack{.unit = goal.unit});
        }
        const float width = canvas_.MeasureText(view_.Say(goal.name), style).x + arrow;
        const Rect on = Take(width, height, theme_.space.tight);
        if (part("###next", on, _("On to the next "))) view_.PostIntent(StepToNext{goal.unit});
        ImGui::PopID();
        const float size = 9 * theme_.scale;
        DrawIcon(canvas_, Icon::kCaretLeft, back.center(), size, theme_.accent);
        canvas_.Text({on.min.x, y_}, view_.Say(goal.name), style);
        DrawIcon(canvas_, Icon::kCaretRight, {on.max.x - arrow / 2, y_}, size, theme_.accent);
    }

    const View& view_;
    const Theme& theme_;
    ImguiCanvas canvas_;
    float x_ = 0;  // The x of the next item.
    float y_ = 0;
    float end_ = 0;
};

// ---- The command line ----

struct CommandLineState {
    std::size_t back = 0;  // Position in `UiState::command_history` from the end; 0 for a new line.
};

// Up and down browse the command history; below the newest entry is an empty line.
int OnCommandHistory(ImGuiInputTextCallbackData* data) {
    UiState& ui = *static_cast<UiState*>(data->UserData);
    const std::vector<std::string>& lines = ui.command_history;
    std::size_t& back = ui.own.Of<CommandLineState>().back;
    if (data->EventKey == ImGuiKey_UpArrow && back < lines.size()) ++back;
    if (data->EventKey == ImGuiKey_DownArrow && back > 0) --back;
    data->DeleteChars(0, data->BufTextLen);
    if (back > 0) data->InsertChars(0, lines[lines.size() - back].c_str());
    return 0;
}

void SendCommand(const View& view) {
    constexpr std::size_t kMostRemembered = 100;
    UiState& ui = view.ui;
    const std::string text = ui.command_text.data();
    ui.command_text.fill('\0');
    ui.command_wants_focus = true;
    view.ViewState<CommandLineState>().back = 0;
    if (text.find_first_not_of(' ') == std::string::npos) return;
    TypedInput typed = ParseTypedInput(view, text);
    if (typed.wish) {
        view.PostIntent(std::move(*typed.wish));
    } else if (typed.error) {
        ui.told = typed.error->error.In(ui.language);
    }
    if (ui.command_history.size() >= kMostRemembered) {
        ui.command_history.erase(ui.command_history.begin());
    }
    ui.command_history.push_back(text);
}

// Draws the completions in a box above the command line.
void DrawCompletions(const View& view, const Rect& line) {
    constexpr std::size_t kMost = 8;
    const Theme& theme = view.theme;
    const NamesInScope there(view);
    auto hints = raft::sim::Complete(view.ui.command_text.data(), there.names());
    if (hints.empty()) return;
    hints.resize(std::min(hints.size(), kMost));
    ImguiCanvas canvas(*ImGui::GetForegroundDrawList(), view.fonts);
    const TextStyle style{theme.ink, theme.type.small, FontKind::kMono};
    float width = line.width();
    for (const std::string& hint : hints) {
        const float need = canvas.MeasureText(hint, style).x + 2 * theme.space.medium;
        width = std::max(width, std::min(need, line.max.x - theme.space.medium));
    }
    const float pitch = theme.type.small * 1.5F;
    const float height = static_cast<float>(hints.size()) * pitch + theme.space.medium;
    const Rect box{{line.max.x - width, line.min.y - theme.space.medium - height},
                   {line.max.x, line.min.y - theme.space.medium}};
    canvas.FillRect(box, theme.radius, theme.raised);
    canvas.StrokeRect(box, theme.radius, {theme.border, theme.thin});
    Vec2 at = box.min + Vec2{theme.space.medium, theme.space.medium / 2 + pitch / 2};
    for (const std::string& hint : hints) {
        DrawEllipsized(canvas, at, hint, style, width - 2 * theme.space.medium);
        at.y += pitch;
    }
}

void DrawCommandLine(const View& view, const Rect& rect) {
    const Theme& theme = view.theme;
    UiState& ui = view.ui;
    const FontScope font(view, FontKind::kMono, theme.type.small);
    PositionNextField(rect, theme.type.small, theme.space.medium);
    if (ui.command_wants_focus) {
        // An Escape right after Enter cancels the refocusing.
        if (!EscapePressed()) ImGui::SetKeyboardFocusHere();
        ui.command_wants_focus = false;
    }
    const bool was_open = ui.command_open;
    const bool entered =
        ImGui::InputTextWithHint(
            "###command", view.Say(_("type a command: crash S3")), ui.command_text.data(),
            ui.command_text.size(),
            ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_CallbackHistory,
            OnCommandHistory, &ui) ||
        FieldMissedEnter();
    ui.command_open = ImGui::IsItemActive();
    ImGui::PopStyleVar();
    if (entered) SendCommand(view);
    // Escape discards the unfinished text.
    if (was_open && !ui.command_open && EscapePressed()) ui.command_text.fill('\0');
    if (ui.command_open) DrawCompletions(view, rect);
}

}  // namespace

void DrawTopBar(const View& view, const Rect& rect) {
    BeginPanel("###top", rect, view.theme.panel);
    TopBar(view, rect).Draw();
    EndPanel();
}

void DrawTransportBar(const View& view, const Rect& rect) {
    BeginPanel("###transport", rect, view.theme.panel);
    WindowCanvas(view).Line(rect.min, {rect.max.x, rect.min.y},
                            {view.theme.border, view.theme.thin});
    DrawCommandLine(view, ClockBar(view, rect).Draw());
    EndPanel();
}

}  // namespace render::views
