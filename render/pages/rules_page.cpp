// The page of rules: all of Figure 2 and its extensions, the alternatives to each rule, and what
// goes wrong with those that are chosen.
#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "raft/course/practice.h"
#include "raft/sim/events/rules.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/script.h"
#include "raft/verify/fuzz/rule_search.h"
#include "render/actions/context_menu.h"
#include "render/dialogs/dialogs.h"
#include "render/pages/pages.h"
#include "render/panels/panels.h"
#include "render/picture/picture.h"
#include "render/state/html_state.h"

namespace render::views {

namespace {

using raft::sim::RuleEdit;
using raft::sim::RuleHandler;
using raft::sim::RuleSpec;
using raft::verify::RuleVerdict;

struct RulesPageState {
    std::optional<raft::sim::Rule> open_rule{};  // The rule whose alternatives are listed.
    bool scrolls_to_open_rule = false;
};

// Ends a scrolling panel whose content reaches down to `bottom`.
void EndScrollingPanel(float bottom) {
    ImGui::SetCursorScreenPos({ImGui::GetWindowPos().x, bottom});
    ImGui::Dummy({1, 1});
    EndPanel();
}

// ---- The rules ----

std::vector<const RuleEdit*> AlternativesTo(raft::sim::Rule rule) {
    std::vector<const RuleEdit*> edits;
    for (const RuleEdit& edit : raft::sim::RuleEdits()) {
        if (edit.rule == rule) edits.push_back(&edit);
    }
    return edits;
}

std::string TextOfEdit(const View& view, const RuleEdit& edit) {
    return edit.replacement_text.empty() ? view.Say(_("Leave this rule out"))
                                         : view.translator.Say(edit.replacement_text);
}

// Draws one handler as a card, from `corner` downwards.
class RuleCard {
  public:
    RuleCard(const View& view, Vec2 corner, float width)
        : view_(view),
          theme_(view.theme),
          top_(corner.y),
          y_(corner.y),
          left_(corner.x),
          right_(corner.x + width) {}

    // Returns the y of its lower edge.
    float Draw(const RuleHandler& handler) {
        y_ += theme_.spacing.small + theme_.font_size.body / 2;
        const std::string citation = Cite(handler.citation, view_.ui.language);
        const TextStyle style{theme_.text, theme_.font_size.body, FontKind::kSemiBold};
        canvas_.Text({left_ + theme_.spacing.medium, y_}, view_.Say(handler.name), style);
        const float room = right_ - left_ - 3 * theme_.spacing.medium -
                           canvas_.MeasureText(view_.Say(handler.name), style).x;
        DrawEllipsized(
            canvas_, {right_ - theme_.spacing.medium, y_}, citation,
            {theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular, Align::kRight}, room);
        y_ += theme_.font_size.body / 2 + theme_.spacing.hairline;
        for (const RuleSpec& rule : RulesOf(handler, /*pipelining=*/false)) DrawRule(rule);
        y_ += theme_.spacing.tight;
        canvas_.StrokeRect({{left_, top_}, {right_, y_}}, theme_.corner_radius_small,
                           {theme_.border, theme_.thin_stroke});
        return y_;
    }

  private:
    struct Passage {
        std::string text{};
        Color color{};
        FontKind font = FontKind::kRegular;
        bool is_struck_out = false;
    };

    // Draws `passages` below each other, `indent` pixels from the left. Unless `id` is empty, the
    // row is a button, and the result is whether it was clicked.
    bool DrawRow(const std::string& id, float indent, const std::vector<Passage>& passages) {
        const float size = theme_.font_size.small;
        const float padding = theme_.spacing.hairline * (view_.ui.is_touch_input ? 3 : 1);
        const float width = right_ - left_ - indent - theme_.spacing.large - theme_.spacing.tight;
        std::vector<std::pair<std::string_view, const Passage*>> lines;
        for (const Passage& passage : passages) {
            for (const auto line :
                 WrapLines(FontOf(view_.fonts, passage.font), size, passage.text, width))
                lines.emplace_back(line, &passage);
        }
        const float pitch = size * 1.1F;
        const Rect box{{left_ + theme_.spacing.tight, y_},
                       {right_ - theme_.spacing.tight,
                        y_ + static_cast<float>(lines.size()) * pitch + 2 * padding}};
        const bool clicked = !id.empty() && InvisibleButtonAt(id.c_str(), box);
        if (!id.empty() && ImGui::IsItemHovered())
            DrawRowHighlight(canvas_, theme_, box, theme_.corner_radius_small, false);
        Vec2 at{left_ + indent, y_ + padding + pitch / 2};
        first_line_y_ = at.y;
        for (const auto& [line, passage] : lines) {
            const TextStyle style{passage->color, size, passage->font};
            DrawWithSubscripts(canvas_, at, line, style);
            if (passage->is_struck_out)
                canvas_.Line(at, at + Vec2{canvas_.MeasureText(line, style).x, 0},
                             {style.color, size / 12});
            at.y += pitch;
        }
        y_ = box.max.y;
        view_.ui.needs_another_frame = view_.ui.needs_another_frame || clicked;
        return clicked;
    }

    void DrawRule(const RuleSpec& rule) {
        auto& state = view_.ViewState<RulesPageState>();
        const std::vector<const RuleEdit*> edits = AlternativesTo(rule.rule);
        const bool is_open = state.open_rule == rule.rule;
        const auto is_chosen = [&](const RuleEdit* edit) {
            return view_.ui.changed_rules.Has(edit->bug);
        };
        std::vector<Passage> passages{{view_.Say(rule.text), theme_.text}};
        if (std::ranges::any_of(edits, is_chosen))
            passages = {{view_.Say(rule.text), theme_.alarm, FontKind::kRegular, true}};
        // An open rule keeps its height, so that its alternatives stay under the pointer.
        for (const RuleEdit* const edit : edits) {
            if (!is_open && is_chosen(edit) && !edit->replacement_text.empty())
                passages.push_back({TextOfEdit(view_, *edit), theme_.alarm, FontKind::kSemiBold});
        }
        const float indent =
            theme_.spacing.medium + (*rule.step_number != '\0' ? theme_.font_size.small * 1.5F : 0);
        const std::string id = edits.empty() ? "" : std::string("###rule-") + rule.id;
        if (DrawRow(id, indent, passages)) {
            state.open_rule = is_open ? std::nullopt : std::optional(rule.rule);
            state.scrolls_to_open_rule = true;
        }
        canvas_.Text({left_ + theme_.spacing.medium, first_line_y_}, rule.step_number,
                     {theme_.text_muted, theme_.font_size.small});
        if (edits.empty()) return;
        DrawIcon(canvas_, Icon::kCaretDown,
                 {right_ - theme_.spacing.medium - theme_.spacing.hairline, first_line_y_},
                 10 * theme_.scale, theme_.accent);
        if (!is_open) return;
        DrawAlternatives(edits, std::ranges::none_of(edits, is_chosen), indent);
        const float hidden = y_ - ImGui::GetWindowPos().y - ImGui::GetWindowHeight();
        if (std::exchange(state.scrolls_to_open_rule, false) && hidden > 0)
            ImGui::SetScrollY(ImGui::GetScrollY() + hidden);
    }

    void DrawAlternatives(const std::vector<const RuleEdit*>& edits, bool is_raft, float indent) {
        raft::BugSet& bugs = view_.ui.changed_rules;
        const auto draw = [&](const RuleEdit* edit, bool is_chosen) {
            const std::string id = edit != nullptr ? raft::sim::BugName(edit->bug) : "raft";
            const std::string text =
                edit != nullptr ? TextOfEdit(view_, *edit) : view_.Say(_("As in Raft"));
            y_ += theme_.spacing.hairline;
            const bool clicked =
                DrawRow("###change-" + id, indent + 24 * theme_.scale,
                        {{text, is_chosen && edit != nullptr ? theme_.alarm : theme_.accent}});
            if (edit != nullptr) TooltipForLastItem(view_, ("break " + id).c_str());
            DrawRadioButton(canvas_, theme_, {left_ + indent + 9 * theme_.scale, first_line_y_},
                            is_chosen);
            if (!clicked) return;
            for (const RuleEdit* const other : edits) bugs.Set(other->bug, other == edit);
        };
        draw(nullptr, is_raft);
        for (const RuleEdit* const edit : edits) draw(edit, bugs.Has(edit->bug));
        y_ += theme_.spacing.small;
    }

    const View& view_;
    const Theme& theme_;
    ImguiCanvas canvas_ = WindowCanvas(view_);
    const float top_;
    float y_;  // Where the next row begins.
    const float left_;
    const float right_;
    float first_line_y_ = 0;  // The center of the last row's first line.
};

// Draws the handlers of Figure 2, or the others, in columns. Returns their lower edge.
float DrawRuleCards(const View& view, Vec2 corner, float width, bool is_figure_2) {
    const float gap = view.theme.spacing.small;
    const auto count =
        static_cast<std::size_t>(Clamp(width / (290 * view.theme.scale), 1.0F, 2.0F));
    const float pitch = (width + gap) / static_cast<float>(count);
    std::vector<float> bottoms(count, corner.y);
    // A card's column depends on the numbers of rules, so that no click moves it to another.
    std::vector<std::size_t> rule_counts(count);
    for (const RuleHandler& handler : raft::sim::RuleHandlers()) {
        if ((handler.citation.figure_number == 2) != is_figure_2) continue;
        const auto column =
            static_cast<std::size_t>(std::ranges::min_element(rule_counts) - rule_counts.begin());
        rule_counts[column] += 2 + RulesOf(handler, false).size();
        const Vec2 at{corner.x + pitch * static_cast<float>(column), bottoms[column]};
        bottoms[column] = RuleCard(view, at, pitch - gap).Draw(handler) + gap;
    }
    return std::ranges::max(bottoms);
}

void DrawAllRules(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    BeginPanel("###rule-cards", area, theme.panel_fill, /*scrolls=*/true);
    TextColumn column{
        view, area.min + Vec2{theme.spacing.medium, theme.thin_stroke - ImGui::GetScrollY()},
        area.width() - theme.spacing.medium - theme.spacing.large, theme.spacing.small};
    column.cursor.y = DrawRuleCards(view, column.cursor, column.width, true) + theme.spacing.small;
    column.AddParagraph(view.Say(_("Snapshots, clients, membership and extensions")),
                        FontKind::kSemiBold, theme.font_size.large, theme.text);
    EndScrollingPanel(DrawRuleCards(view, column.cursor, column.width, false));
}

// Writes one printed page: Figure 2, and any other handler with a changed rule. The style is
// inline, because the desktop program saves it as a file.
void WriteRuleSheet(const View& view, HtmlWriter& html) {
    const auto is_chosen = [&](const RuleEdit* edit) {
        return view.ui.changed_rules.Has(edit->bug);
    };
    html.Open("div", {{"class", "sheet"}, {"style", "font:9pt/1.25 sans-serif;color:#000"}});
    html.Add("h2", view.Say(_("Rules of Raft")), {{"style", "font-size:14pt;margin:0 0 6pt"}});
    html.Open("div", {{"style", "columns:2"}});
    for (const RuleHandler& handler : raft::sim::RuleHandlers()) {
        const auto is_changed_here = [&](const RuleEdit& edit) {
            return is_chosen(&edit) && &HandlerOf(edit.rule) == &handler;
        };
        if (handler.citation.figure_number != 2 &&
            std::ranges::none_of(raft::sim::RuleEdits(), is_changed_here))
            continue;
        html.Open("div",
                  {{"style", "break-inside:avoid;border:.5pt solid;padding:4pt;margin:0 0 5pt"}});
        html.Add("b", view.Say(handler.name));
        html.Add("small", " " + Cite(handler.citation, view.ui.language));
        for (const RuleSpec& rule : RulesOf(handler, /*pipelining=*/false)) {
            std::vector<const RuleEdit*> edits = AlternativesTo(rule.rule);
            std::erase_if(edits, std::not_fn(is_chosen));
            html.Open("p", {{"style", "margin:2pt 0 0"}});
            html.Text(rule.step_number + std::string(" "));
            html.Add(edits.empty() ? "span" : "del", view.Say(rule.text));
            for (const RuleEdit* const edit : edits)
                html.Add("ins", " " + view.translator.Say(edit->replacement_text));
            html.Close();
        }
        html.Close();
    }
    html.Close();
    html.Close();
}

void PrintRules(const View& view) {
    HtmlInput no_input;
    HtmlWriter html(no_input);
    WriteRuleSheet(view, html);
    view.PostIntent(PrintSheet{html.Take()});
}

// `bar` leaves room for the button that closes the page.
void DrawRulesTitle(const View& view, const Rect& bar) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const TextStyle style{theme.text, theme.font_size.title, FontKind::kSemiBold};
    Vec2 at{bar.min.x + theme.spacing.medium, bar.center().y};
    const Rect restore_button{{bar.max.x - 120 * theme.scale, at.y - 15 * theme.scale},
                              {bar.max.x - theme.spacing.medium, at.y + 15 * theme.scale}};
    const Rect button{restore_button.min - Vec2{64 * theme.scale, 0},
                      {restore_button.min.x - theme.spacing.tight, restore_button.max.y}};
    if (TextButton(view, "###print-rules", view.Say(_("Print")), button)) PrintRules(view);
    const char* const title = view.Say(_("Rules of Raft"));
    DrawEllipsized(canvas, at, title, style, button.min.x - at.x);
    at.x += canvas.MeasureText(title, style).x + theme.spacing.medium;
    const char* const hint = view.Say(_("Click a rule to change it."));
    const TextStyle hint_style{theme.text_muted, theme.font_size.small};
    if (at.x + canvas.MeasureText(hint, hint_style).x < button.min.x)
        canvas.Text(at, hint, hint_style);
    if (!TextButton(view, "###restore-raft", view.Say(_("Restore Raft")), restore_button,
                    {.enabled = !view.ui.changed_rules.empty()}))
        return;
    view.ui.changed_rules = {};
    view.ui.needs_another_frame = true;
}

// ---- What goes wrong ----

constexpr MsgId kNothingChanged =
    _("These are Raft's own rules. Change one, and Raftarium searches for a run that violates "
      "safety or stalls.");

// Returns null if no rule is changed, and until the frame after a change.
const raft::verify::RuleSearch* CurrentSearch(const View& view) {
    const raft::verify::RuleSearch* const search = view.app_state.analyses.rule_search;
    return search != nullptr && search->options().bugs == view.ui.changed_rules ? search : nullptr;
}

void DrawVerdictBox(const View& view, const raft::verify::RuleSearch& search, TextColumn& column) {
    const Theme& theme = view.theme;
    const std::string headline = view.translator.Say(search.Headline());
    const std::string explanation = view.translator.Say(search.Explanation());
    const Color color = search.verdict() == RuleVerdict::kUnsafe     ? theme.alarm
                        : search.verdict() == RuleVerdict::kCanStall ? theme.accent
                                                                     : theme.success;
    const Vec2 padding{theme.spacing.medium, theme.spacing.small};
    TextColumn inner{view, column.cursor + padding, column.width - 2 * padding.x,
                     theme.spacing.tight};
    inner.AddParagraph(headline, FontKind::kSemiBold, theme.font_size.large, color);
    inner.AddParagraph(explanation, FontKind::kRegular, theme.font_size.body, theme.text);
    const Rect box{column.cursor,
                   {column.cursor.x + column.width, inner.cursor.y + theme.spacing.tight}};
    WindowCanvas(view).StrokeRect(box, theme.corner_radius_small, {color, theme.normal_stroke});
    column.cursor.y = box.max.y + column.paragraph_gap;
}

// Draws the logs at the end of the run, each with its server's role and term.
void DrawFinalLogs(const View& view, const raft::sim::Cluster& cluster, TextColumn& column) {
    RecentEvents no_events;
    const AppState app_state{.history = view.app_state.history, .recent_events = no_events};
    const View run_view{view, cluster, app_state, view.translator, view.ui, view.intents};
    TextColumn run_column{run_view, column.cursor, column.width, column.paragraph_gap};
    DrawLogsInText(run_column);
    column.cursor = run_column.cursor;
}

void DrawOutline(const View& view, const raft::verify::Counterexample& run, TextColumn& column) {
    const Theme& theme = view.theme;
    const float size = theme.font_size.body;
    const float indent = size * 1.2F;
    TextColumn inner{view, column.cursor + Vec2{indent, 0}, column.width - indent,
                     theme.spacing.tight};
    int number = 0;
    for (const raft::sim::SummaryStep& paragraph : run.outline) {
        const bool diverges = !paragraph.correct_text.empty();
        const FontKind font = diverges ? FontKind::kSemiBold : FontKind::kRegular;
        DrawWrappedText(view, {column.cursor.x, inner.cursor.y}, std::to_string(++number), font,
                        size, diverges ? theme.alarm : theme.text_muted, column.width);
        inner.AddParagraph(view.translator.Say(paragraph.text), font, size,
                           diverges ? theme.alarm : theme.text);
        if (diverges)
            inner.AddParagraph(view.translator.Say(paragraph.correct_text), font, size,
                               theme.success);
    }
    column.cursor.y = inner.cursor.y + theme.spacing.tight;
}

void DrawFindings(const View& view, const raft::verify::RuleSearch* search, TextColumn& column) {
    const Theme& theme = view.theme;
    const std::vector<raft::Bug> bugs = view.ui.changed_rules.List();
    if (bugs.empty()) return column.AddMutedParagraph(view.Say(kNothingChanged));
    for (const raft::Bug bug : bugs) {
        column.AddParagraph(view.translator.Say(raft::sim::DescribeBug(bug)), FontKind::kRegular,
                            theme.font_size.small, theme.text);
    }
    const raft::verify::FailingRun* const run = search != nullptr ? search->run() : nullptr;
    if (run != nullptr || (search != nullptr && search->done()))
        DrawVerdictBox(view, *search, column);
    if (run == nullptr) {
        if (search != nullptr && search->done() && bugs.size() == 1)
            column.AddMutedParagraph(
                view.translator.Say(raft::sim::SpecOf(bugs[0]).safety_argument));
        return;
    }
    DrawFinalLogs(view, run->final_cluster, column);
    DrawOutline(view, run->counterexample, column);
}

void PlayFailingRun(const View& view, const raft::verify::FailingRun& run) {
    WatchRun watch{.from_current_state = false};
    for (const std::string& line : run.counterexample.Lines(/*with_narration=*/true))
        watch.commands.push_back(std::get<raft::sim::Command>(*raft::sim::ParseLine(line)));
    view.PostIntent(std::move(watch));
}

// Changes the rules of the run on screen if it can, and otherwise starts a new one.
void UseRulesInSandbox(const View& view) {
    const raft::BugSet& bugs = view.ui.changed_rules;
    const raft::BugSet& old_bugs = view.cluster.options().node.bugs;
    const std::size_t size = view.cluster.servers().size();
    const std::size_t needed_size = bugs.FixedServerCount().value_or(size);
    if (view.app_state.narration.state == Narration::State::kInactive && size == needed_size) {
        view.ui.Open(Page::kSession);
        for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
            if (bugs.Has(spec.bug) != old_bugs.Has(spec.bug))
                view.Do(raft::sim::SetBug{spec.bug, bugs.Has(spec.bug)});
        }
        return;
    }
    std::string script = "cluster 5 simple\n";
    for (const raft::Bug bug : bugs.List()) script += Print(raft::sim::SetBug{bug, true}) + "\n";
    view.PostIntent(OpenState{.script_text = script, .starts_playback = true});
}

// Draws the progress and the buttons along the bottom of `area`, and returns their upper edge.
float DrawRuleButtons(const View& view, const raft::verify::RuleSearch* search, const Rect& area) {
    const Theme& theme = view.theme;
    const float gap = theme.spacing.tight;
    const float pitch = (area.width() + gap) / 3;
    Rect box{{area.min.x, area.max.y - 34 * theme.scale}, {area.min.x + pitch - gap, area.max.y}};
    const auto button = [&](const char* id, const MsgId& label, ButtonStyle style) {
        const Rect next{box.min + Vec2{pitch, 0}, box.max + Vec2{pitch, 0}};
        return TextButton(view, id, view.Say(label), std::exchange(box, next), style);
    };
    const bool has_run = search != nullptr && search->run() != nullptr;
    const bool is_done = search != nullptr && search->done();
    if (button("###play-run", _("Play this run"), {.primary = has_run, .enabled = has_run}))
        PlayFailingRun(view, *search->run());
    if (button("###rules-to-sandbox", _("Use in sandbox"), {})) UseRulesInSandbox(view);
    if (button("###save-question", _("Save as question"), {.enabled = is_done}))
        view.PostIntent(SaveQuestion{raft::course::QuestionScriptOf(*search)});
    float top = box.min.y - theme.spacing.small;
    if (search == nullptr || is_done) return top;
    view.ui.needs_another_frame = true;
    DrawProgress(view, {{area.min.x, top - 6 * theme.scale}, {area.max.x, top}},
                 search->progress());
    top -= 6 * theme.scale + theme.font_size.small;
    WindowCanvas(view).Text({area.min.x, top},
                            view.translator.Say(_("Searching: {n} runs so far"),
                                                {{"n", GroupDigits(search->walk_count())}}),
                            {theme.text_muted, theme.font_size.small});
    return top - theme.font_size.small;
}

void DrawWhatGoesWrong(const View& view, const Rect& area, float title_height) {
    const Theme& theme = view.theme;
    const raft::verify::RuleSearch* const search = CurrentSearch(view);
    BeginPanel("###what-goes-wrong", area, theme.stage_fill);
    const Rect inner = area.Inset(theme.spacing.medium);
    if (title_height > 0) {
        WindowCanvas(view).Text({inner.min.x, area.min.y + title_height / 2},
                                view.Say(_("What goes wrong?")),
                                {theme.text, theme.font_size.title, FontKind::kSemiBold});
    }
    const float top = area.min.y + std::max(title_height, theme.spacing.small);
    const float bottom = std::max(DrawRuleButtons(view, search, inner), top + 1);
    BeginPanel("###findings", {{area.min.x, top}, {area.max.x, bottom}}, theme.stage_fill, true);
    TextColumn column{view,
                      {inner.min.x, top - ImGui::GetScrollY()},
                      inner.width() - theme.spacing.tight,
                      theme.spacing.small};
    DrawFindings(view, search, column);
    EndScrollingPanel(column.cursor.y - column.paragraph_gap);
    EndPanel();
}

}  // namespace

void WriteRulesPage(const View& view, HtmlWriter& html) {
    html.Add("h2", view.Say(_("What goes wrong?")));
    raft::BugSet& bugs = view.ui.changed_rules;
    if (bugs.empty()) AddAnnounced(view, html, "p", view.Say(kNothingChanged));
    const raft::verify::RuleSearch* const search = CurrentSearch(view);
    if (search != nullptr && search->done()) {
        AddAnnounced(view, html, "h3", view.translator.Say(search->Headline()));
        AddAnnounced(view, html, "p", view.translator.Say(search->Explanation()));
    }
    if (search != nullptr && search->done() && search->run() != nullptr) {
        for (const raft::LocalizedText& line : NumberedLines(search->run()->counterexample.outline))
            html.Add("p", view.translator.Say(line));
        if (html.Button("play-run", view.Say(_("Play this run"))))
            PlayFailingRun(view, *search->run());
    }
    if (html.Button("print-rules", view.Say(_("Print")))) PrintRules(view);
    WriteRuleSheet(view, html);
    if (html.Button("close-rules", view.Say(_("Close")), {{"title", view.Say(ReturnLabel(view))}}))
        view.ui.CloseTop();
    for (const RuleHandler& handler : raft::sim::RuleHandlers()) {
        if (!html.Disclosure(std::string("rules-") + handler.id, view.Say(handler.name))) continue;
        for (const RuleSpec& rule : RulesOf(handler, /*pipelining=*/false)) {
            html.Add("p", view.Say(rule.text));
            for (const RuleEdit* const edit : AlternativesTo(rule.rule)) {
                const bool is_chosen = bugs.Has(edit->bug);
                if (html.Button(rule.id + std::string(raft::sim::BugName(edit->bug)),
                                TextOfEdit(view, *edit), {{"aria-pressed", AriaState(is_chosen)}}))
                    bugs.Set(edit->bug, !is_chosen);
            }
        }
    }
}

void DrawRulesPage(const View& view, const Rect& area) {
    const UiState& ui = view.ui;
    const Vec2 screen = area.max;
    const Theme& theme = view.theme;
    const float bar_height = 52 * theme.scale;
    const bool is_stacked = screen.x < 760 * theme.scale && screen.x < screen.y;
    const Rect verdict_area =
        is_stacked
            ? Rect{{0, screen.y * (ui.changed_rules.empty() ? 0.84F : 0.55F)}, screen}
            : Rect{
                  {screen.x - std::max(screen.x * 0.34F, std::min(380 * theme.scale, screen.x / 2)),
                   area.min.y},
                  screen};
    const Vec2 end =
        is_stacked ? Vec2{screen.x, verdict_area.min.y} : Vec2{verdict_area.min.x, screen.y};
    BeginPanel("###rules-page", {area.min, end}, theme.panel_fill);
    DrawRulesTitle(view, {area.min, {end.x, area.min.y + bar_height}});
    DrawAllRules(view, {{0, area.min.y + bar_height}, end});
    EndPanel();
    DrawWhatGoesWrong(view, verdict_area, is_stacked ? 0 : bar_height);
}

}  // namespace render::views
