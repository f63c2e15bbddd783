// The page of rules: all of Figure 2 and its extensions, the alternatives to each rule, and what
// goes wrong with those that are chosen.
#include <algorithm>
#include <array>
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
#include "render/course/large_text.h"
#include "render/pages/pages.h"
#include "render/picture/picture.h"
#include "render/state/form.h"

namespace render::views {

namespace {

using raft::sim::RuleEdit;
using raft::sim::RuleHandler;
using raft::sim::RuleSpec;
using raft::verify::RuleVerdict;

struct RulesPageState {
    std::optional<raft::sim::Rule> open_rule{};  // The rule whose alternatives are listed.
};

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

void DescribeAlternatives(Form& form, const std::vector<const RuleEdit*>& edits) {
    raft::BugSet& bugs = form.view.ui.changed_rules;
    const auto describe = [&](const RuleEdit* edit, const std::string& text, bool is_chosen) {
        if (!form.Choice(ChoiceKind::kOneOf, text, is_chosen, {.has_own_line = true})) return;
        for (const RuleEdit* const other : edits) bugs.Set(other->bug, other == edit);
    };
    form.Indent(1);
    describe(
        nullptr, form.view.Say(_("As in Raft")),
        std::ranges::none_of(edits, [&](const RuleEdit* edit) { return bugs.Has(edit->bug); }));
    for (const RuleEdit* const edit : edits)
        describe(edit, TextOfEdit(form.view, *edit), bugs.Has(edit->bug));
    form.Indent(-1);
}

void DescribeRule(Form& form, const RuleSpec& rule) {
    const View& view = form.view;
    std::optional<raft::sim::Rule>& open_rule = view.ViewState<RulesPageState>().open_rule;
    const std::vector<const RuleEdit*> edits = AlternativesTo(rule.rule);
    const bool is_open = open_rule == rule.rule;
    const std::string number =
        *rule.step_number == '\0' ? "" : rule.step_number + std::string(". ");
    FormRow row{.title = number + view.Say(rule.text),
                .is_compact = true,
                .is_button = !edits.empty(),
                .is_expanded = edits.empty() ? std::nullopt : std::optional(is_open),
                .id = rule.id};
    for (const RuleEdit* const edit : edits) {
        if (!view.ui.changed_rules.Has(edit->bug)) continue;
        row.is_replaced = true;
        // An open rule keeps its height, so that its alternatives stay under the pointer.
        if (!is_open) row.text = view.translator.Say(edit->replacement_text);
    }
    if (form.Row(row)) open_rule = is_open ? std::nullopt : std::optional(rule.rule);
    if (is_open) DescribeAlternatives(form, edits);
}

// Adds the handlers of Figure 2, or the others, in two columns.
void DescribeHandlers(Form& form, bool is_figure_2) {
    // A handler's column depends on the numbers of rules, so that no click moves it to another.
    std::array<std::vector<const RuleHandler*>, 2> columns;
    std::array<std::size_t, 2> line_counts{};
    for (const RuleHandler& handler : raft::sim::RuleHandlers()) {
        if ((handler.citation.figure_number == 2) != is_figure_2) continue;
        const std::size_t column = !form.is_narrow() && line_counts[1] < line_counts[0] ? 1 : 0;
        line_counts.at(column) += 2 + RulesOf(handler, /*pipelining=*/false).size();
        columns.at(column).push_back(&handler);
    }
    form.Split({0, 0});
    for (const std::vector<const RuleHandler*>& column : columns) {
        if (&column != columns.data()) form.NextPart();
        for (const RuleHandler* const handler : column) {
            form.Heading(handler->name, HeadingLevel::kMinor,
                         Cite(handler->citation, form.view.ui.language));
            for (const RuleSpec& rule : RulesOf(*handler, false)) DescribeRule(form, rule);
        }
    }
    form.EndSplit();
}

void PrintRules(const View& view) {
    HtmlInput no_input;
    HtmlWriter html(no_input);
    WriteRuleSheet(view, html);
    view.PostIntent(PrintSheet{html.Take()});
}

void DescribeRules(Form& form) {
    form.Heading(_("Leader election and log replication"), HeadingLevel::kMajor,
                 _("Click a rule to change it."));
    DescribeHandlers(form, /*is_figure_2=*/true);
    form.Heading(_("Snapshots, clients, membership and extensions"), HeadingLevel::kMajor);
    DescribeHandlers(form, /*is_figure_2=*/false);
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

void DescribeFailingRun(Form& form, const raft::verify::FailingRun& run) {
    const View& view = form.view;
    // The logs at the end of the run, each with its server's role and term.
    RecentEvents no_events;
    const AppState app_state{.history = view.app_state.history, .recent_events = no_events};
    AddLogsPicture(form,
                   {view, run.final_cluster, app_state, view.translator, view.ui, view.intents});
    int number = 0;
    for (const raft::sim::SummaryStep& step : run.counterexample.outline) {
        const bool diverges = !step.correct_text.empty();
        form.Paragraph(std::to_string(++number) + ". " + view.translator.Say(step.text),
                       {.ink = diverges ? Ink::kBad : Ink::kText, .is_strong = diverges});
        form.Paragraph(view.translator.Say(step.correct_text),
                       {.ink = Ink::kGood, .is_strong = true});
    }
}

void DescribeFindings(Form& form, const raft::verify::RuleSearch* search) {
    const View& view = form.view;
    const std::vector<raft::Bug> bugs = view.ui.changed_rules.List();
    form.Heading(_("What goes wrong?"), HeadingLevel::kMajor);
    if (bugs.empty())
        return form.Paragraph(kNothingChanged, {.ink = Ink::kMuted, .is_announced = true});
    for (const raft::Bug bug : bugs)
        form.Paragraph(view.translator.Say(raft::sim::DescribeBug(bug)), {.is_small = true});
    if (search == nullptr || (search->run() == nullptr && !search->done())) return;
    const Ink ink = search->verdict() == RuleVerdict::kUnsafe     ? Ink::kBad
                    : search->verdict() == RuleVerdict::kCanStall ? Ink::kAccent
                                                                  : Ink::kGood;
    form.Paragraph(view.translator.Say(search->Headline()),
                   {.ink = ink, .is_strong = true, .is_announced = search->done()});
    form.Paragraph(view.translator.Say(search->Explanation()), {.is_announced = search->done()});
    if (search->run() != nullptr) return DescribeFailingRun(form, *search->run());
    if (bugs.size() == 1)
        form.Note(view.translator.Say(raft::sim::SpecOf(bugs[0]).safety_argument));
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

void DescribeVerdictButtons(Form& form, const raft::verify::RuleSearch* search) {
    const View& view = form.view;
    const bool has_run = search != nullptr && search->run() != nullptr;
    const bool is_done = search != nullptr && search->done();
    if (search != nullptr && !is_done) {
        view.ui.needs_another_frame = true;
        form.Note(raft::FormatText(_("Searching: {n} runs so far"),
                                   {{"n", GroupDigits(search->walk_count())}}));
        form.Progress(search->progress());
    }
    if (!view.ui.changed_rules.empty()) {
        if (form.Button(_("Play this run"), {.is_primary = true, .is_enabled = has_run}))
            PlayFailingRun(view, *search->run());
        if (form.Button(_("Use in sandbox"))) UseRulesInSandbox(view);
        if (form.Button(_("Save a handout…"), {.is_enabled = is_done}))
            view.PostIntent(ShowHandout{raft::course::QuestionScriptOf(*search)});
        if (form.Button(_("Restore Raft"))) view.ui.changed_rules = {};
    }
    if (form.Button(_("Print"))) PrintRules(view);
}

}  // namespace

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

void DrawRulesPage(const View& view, const Rect& area) {
    Rect rules_area = area;
    Rect verdict_area = area;
    if (area.width() < 760 * view.theme.scale && area.width() < area.height()) {
        const float share = view.ui.changed_rules.empty() ? 0.22F : 0.5F;
        rules_area.max.y = verdict_area.min.y = area.max.y - area.height() * share;
    } else {
        const float width =
            std::max(area.width() * 0.38F, std::min(380 * view.theme.scale, area.width() / 2));
        rules_area.max.x = verdict_area.min.x = area.max.x - width;
    }
    ShowForm(view, {"rules", rules_area}, DescribeRules);
    Theme verdict_theme = view.theme;
    verdict_theme.panel_fill = verdict_theme.stage_fill;
    ShowForm(WithTheme(view, verdict_theme), {"verdict", verdict_area}, [](Form& form) {
        const raft::verify::RuleSearch* const search = CurrentSearch(form.view);
        DescribeFindings(form, search);
        form.Footer();
        DescribeVerdictButtons(form, search);
    });
}

}  // namespace render::views
