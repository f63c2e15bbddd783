// The screen of rules: all of Figure 2 and its extensions, the alternatives to each rule, and what
// goes wrong with those that are chosen.
#include <algorithm>
#include <array>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/verify/fuzz/rule_search.h"
#include "render/course/large_text.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "render/state/form.h"
#include "render/state/layout.h"
#include "render/tools/tools.h"

namespace render::views {

namespace {

using raft::explain::RuleBox;
using raft::explain::RuleEdit;
using raft::explain::RuleSpec;
using raft::verify::RuleVerdict;

struct RulesScreenState {
    std::optional<raft::explain::Rule> open_rule{};  // The rule whose alternatives are listed.
    bool is_large = false;                           // The answer fills the screen.
    std::size_t slide = 0;          // Of a large answer: 0 for the verdict, then the steps.
    bool combines = false;          // A change is added to the others, and does not replace them.
    raft::Bug last_chosen{};        // It stays when `combines` is turned off.
    raft::BugSet replaced_rules{};  // The change to another rule that `last_chosen` has replaced.
    bool votes_first = false;       // It is hidden until the reader has chosen a verdict.
    raft::BugSet voted_rules{};     // The changes for which that has happened,
    std::size_t vote = 0;           // and the choice.
};

// ---- The rules ----

std::vector<const RuleEdit*> AlternativesTo(raft::explain::Rule rule) {
    std::vector<const RuleEdit*> edits;
    for (const RuleEdit& edit : raft::explain::RuleEdits()) {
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
        for (const RuleEdit* const other : edits) bugs.Set(other->bug, false);
        if (edit == nullptr) return;
        auto& state = form.view.ViewState<RulesScreenState>();
        state.replaced_rules = state.combines ? raft::BugSet{} : std::exchange(bugs, {});
        state.last_chosen = edit->bug;
        raft::sim::ChooseBug(bugs, edit->bug);
    };
    form.Indent(1);
    describe(
        nullptr, form.view.Say(_("As in Raft")),
        std::ranges::none_of(edits, [&](const RuleEdit* edit) { return bugs.Has(edit->bug); }));
    for (const RuleEdit* const edit : edits)
        describe(edit, TextOfEdit(form.view, *edit), bugs.Has(edit->bug));
    form.Indent(-1);
}

// Returns the source of `rule`, without what the heading of its box says.
std::string SourceOf(const View& view, const RuleSpec& rule, const RuleBox& box) {
    raft::explain::RuleSource source = rule.citation;
    if (source.figure_number == box.citation.figure_number) source.figure_number = 0;
    return Cite(source, view.ui.settings.language);
}

std::string TextOfField(const View& view, const raft::explain::RuleField& field) {
    return raft::FormatText(_("{name}: {meaning}", "a field of an RPC"),
                            {{"name", std::string_view(field.name)}, {"meaning", field.text}})
        .In(view.ui.settings.language);
}

void DescribeRule(Form& form, const RuleSpec& rule, const RuleBox& box) {
    const View& view = form.view;
    std::optional<raft::explain::Rule>& open_rule = view.ViewState<RulesScreenState>().open_rule;
    const std::vector<const RuleEdit*> edits = AlternativesTo(rule.rule);
    const bool is_open = open_rule == rule.rule;
    const std::string number =
        *rule.step_number == '\0' ? "" : rule.step_number + std::string(". ");
    FormRow row{.title = number + view.Say(rule.text),
                .tag = SourceOf(view, rule, box),
                .ink = Ink::kMuted,
                .is_current = is_open,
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

// Whether `box` is about elections and log replication.
bool IsBasic(const RuleBox& box) {
    return box.citation.figure_number == 2 || !box.fields.empty();
}

// Adds the basic boxes, or the others, in two columns.
void DescribeBoxes(Form& form, bool is_basic) {
    static const std::vector<RuleBox> kBoxes = raft::explain::RuleBoxes();
    // A box's column depends on its number of lines, so that no click moves it to another.
    std::array<std::vector<const RuleBox*>, 2> columns;
    std::array<std::size_t, 2> line_counts{};
    for (const RuleBox& box : kBoxes) {
        if (IsBasic(box) != is_basic) continue;
        const std::size_t column = !form.is_narrow() && line_counts[1] < line_counts[0] ? 1 : 0;
        line_counts.at(column) += 2 + (box.fields.empty() ? 0 : 1) + box.rules.size();
        columns.at(column).push_back(&box);
    }
    form.Split({0, 0});
    for (const std::vector<const RuleBox*>& column : columns) {
        if (&column != columns.data()) form.NextPart();
        for (const RuleBox* const box : column) {
            form.Heading(box->name, HeadingLevel::kMinor,
                         Cite(box->citation, form.view.ui.settings.language));
            if (!box->fields.empty() && form.BeginFold({.title = _("Variables and fields"),
                                                        .is_compact = true,
                                                        .id = std::string("fields-") + box->id})) {
                for (const raft::explain::RuleField& field : box->fields)
                    form.Paragraph(TextOfField(form.view, field), {.is_small = true});
                form.EndFold();
            }
            for (const RuleSpec& rule : box->rules) DescribeRule(form, rule, *box);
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
    DescribeBoxes(form, /*is_basic=*/true);
    form.Heading(_("Snapshots, clients, membership and extensions"), HeadingLevel::kMajor);
    DescribeBoxes(form, /*is_basic=*/false);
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

bool IsVerdictHidden(const View& view) {
    const auto& state = view.ViewState<RulesScreenState>();
    return state.votes_first && state.voted_rules != view.ui.changed_rules;
}

// Returns two lines: the role and term of `server`, and its vote or, for a leader, its voters.
std::array<std::string, 2> DescribeBallot(const View& view, const raft::sim::Server& server) {
    const raft::Node& node = server.node();
    MsgId role = _("Follower");
    if (node.role() == raft::Role::kPreCandidate) role = _("Pre-candidate");
    if (node.role() == raft::Role::kCandidate) role = _("Candidate");
    if (node.role() == raft::Role::kLeader) role = _("Leader");
    if (!server.up()) role = _("Crashed");
    std::string vote;
    if (const raft::Leader* const leader = node.leading()) {
        std::vector<std::string> voters;
        for (const raft::NodeId id : leader->elected_by) voters.push_back(raft::PrintServer(id));
        std::ranges::sort(voters);
        vote = view.translator.Say(_("votes: {servers}"), {{"servers", raft::Join(voters, " ")}});
    } else if (const auto candidate = node.voted_for()) {
        vote = view.translator.Say(
            candidate == node.id() ? _("voted for itself") : _("voted for {server}"),
            {{"server", raft::PrintServer(*candidate)}});
    }
    return {view.translator.Say(
                _("{role}, term {term}"),
                {{"role", view.Say(role)}, {"term", std::to_string(node.current_term())}}),
            vote};
}

// Draws `server` in a row of `height` at `corner`. A candidate has a dot for each voter, which is
// filled if it has counted that vote.
void DrawBallot(const View& view, Canvas& canvas, const raft::sim::Server& server, Vec2 corner,
                float height) {
    const Theme& theme = view.theme;
    const raft::Node& node = server.node();
    const TermHue& hue = theme.Term(server.up() ? HueOf(node.current_term()) : kNoTermHue);
    const Vec2 center = corner + Vec2{height / 2, height / 2};
    const float size = height / 3.2F;
    const bool leads = server.up() && node.role() == raft::Role::kLeader;
    canvas.Disc(center, height * 0.44F, leads ? hue.outline : hue.fill);
    canvas.Text(
        center, raft::PrintServer(node.id()),
        {leads ? theme.panel_fill : theme.text_on_term, size, FontKind::kSemiBold, Align::kCenter});
    const auto [role, vote] = DescribeBallot(view, server);
    const TextStyle style{theme.text, size};
    Vec2 at = center + Vec2{height * 0.6F, size * 0.6F};
    canvas.Text(at - Vec2{0, size * 1.2F}, role, {theme.text, size, FontKind::kSemiBold});
    canvas.Text(at, vote, style);
    if (node.role() != raft::Role::kCandidate) return;
    at.x += canvas.MeasureText(vote, style).x;
    for (const raft::NodeId voter : node.configuration().voters) {
        at.x += size * 0.9F;
        canvas.Disc(at, size * 0.36F, hue.outline);
        if (std::ranges::count(node.candidate_votes()->granted_by, voter) == 0)
            canvas.Disc(at, size * 0.26F, theme.panel_fill);
    }
}

bool HasAnyEntry(const raft::sim::Cluster& cluster) {
    return std::ranges::any_of(cluster.servers(), [](const raft::sim::Server& server) {
        return server.node().log().last_index() > 0;
    });
}

// Whether `node` has become a candidate or a leader in this step of `run`.
bool CampaignsInStep(const raft::Node& node, const raft::verify::FailingRun& run,
                     std::size_t step) {
    if (node.role() != raft::Role::kCandidate && node.role() != raft::Role::kLeader) return false;
    if (step == 0 || !run.outline_clusters[step - 1].Has(node.id())) return true;
    const raft::Node& before = run.outline_clusters[step - 1].server(node.id()).node();
    return before.role() != node.role() || before.current_term() != node.current_term();
}

// Adds the picture of one step of `run`. Until the first entry, it has the vote of each server.
// From then on it has the logs, and the votes of each new candidate or leader.
void AddStepPicture(Form& form, const raft::verify::FailingRun& run, std::size_t step) {
    LogColumns columns;
    const bool shows_logs =
        std::ranges::any_of(std::span(run.outline_clusters).first(step + 1), HasAnyEntry);
    if (shows_logs) AddLogsPanel(form, form.view, run.outline_clusters, step, columns);
    const float height = std::min(3.2F * form.view.theme.font_size.small, form.room().x / 4.5F);
    for (const raft::sim::Server& server : run.outline_clusters[step].servers()) {
        if (shows_logs && !CampaignsInStep(server.node(), run, step)) continue;
        const auto [role, vote] = DescribeBallot(form.view, server);
        form.NewLine();
        form.Picture(
            {.size = {form.room().x, height},
             .description =
                 raft::PrintServer(server.id()).append(": ").append(role).append(" ").append(vote),
             .draw = [&](Canvas& canvas, const Rect& area) {
                 DrawBallot(form.view, canvas, server, area.min, height);
             }});
    }
}

void DescribeStep(Form& form, const raft::verify::FailingRun& run, std::size_t index) {
    const raft::explain::SummaryStep& step = run.counterexample.outline[index];
    const bool diverges = !step.correct_text.empty();
    const bool is_announced = form.view.ViewState<RulesScreenState>().is_large;
    form.Paragraph(std::to_string(index + 1) + ". " + form.view.translator.Say(step.text),
                   {.ink = diverges ? Ink::kBad : Ink::kText,
                    .is_strong = diverges,
                    .is_announced = is_announced});
    form.Paragraph(step.correct_text, {.ink = Ink::kGood, .is_strong = true});
}

void DescribeSteps(Form& form, const raft::verify::FailingRun& run) {
    for (std::size_t i = 0; i < run.counterexample.outline.size(); ++i) DescribeStep(form, run, i);
}

// Adds the part of each change in `answer`, and its run unless that has slides of its own.
void DescribeChangesAndRun(Form& form, const raft::verify::RuleAnswer& answer, bool is_large) {
    if (!answer.changes.empty()) form.Paragraph(_("The changed rules:"), {.is_strong = true});
    for (const auto& change : answer.changes) {
        form.Paragraph("• " + form.view.translator.Say(raft::sim::SpecOf(change.bug).description),
                       {.is_strong = true, .is_small = true});
        form.Note(change.role);
    }
    if (const raft::verify::FailingRun* const run = answer.run; run != nullptr && !is_large) {
        // A list and a picture together would push the steps off a small screen.
        const bool has_list = !answer.changes.empty();
        if (has_list) DescribeSteps(form, *run);
        if (!run->outline_clusters.empty())
            AddStepPicture(form, *run, run->outline_clusters.size() - 1);
        if (!has_list) DescribeSteps(form, *run);
    }
    for (const auto& change : answer.changes) {
        if (change.argument.empty()) continue;
        form.Paragraph(raft::sim::SpecOf(change.bug).description,
                       {.is_strong = true, .is_small = true});
        form.Paragraph(change.argument, {.is_small = true});
    }
}

// Says which change the last click has replaced, and offers it back.
void DescribeReplacement(Form& form) {
    auto& state = form.view.ViewState<RulesScreenState>();
    raft::BugSet& bugs = form.view.ui.changed_rules;
    if (bugs.List() != std::vector{state.last_chosen}) state.replaced_rules = {};
    for (const raft::Bug bug : state.replaced_rules.List()) {
        form.Paragraph(raft::FormatText(_("This replaced your previous change: {what}"),
                                        {{"what", raft::sim::SpecOf(bug).description}}),
                       {.ink = Ink::kAccent, .is_small = true, .is_announced = true});
        raft::BugSet both = bugs;
        if (raft::sim::AddBug(both, bug).empty() && form.Button(_("Keep both"), {.is_link = true}))
            bugs = both;
    }
}

void DescribeVote(Form& form) {
    auto& state = form.view.ViewState<RulesScreenState>();
    form.Paragraph(raft::verify::DescribeAssumptions(form.view.ui.changed_rules));
    form.Paragraph(_("What is the worst that can happen?"), {.is_strong = true});
    for (std::size_t i = 0; i < raft::verify::kVerdictChoices.size(); ++i) {
        // A class calls out the letter, as it does on a slide.
        const std::string label = static_cast<char>('A' + i) + std::string(". ") +
                                  form.view.Say(raft::verify::kVerdictChoices[i]);
        if (!form.Choice(ChoiceKind::kOneOf, label, false,
                         {.has_own_line = true, .is_answer = true}))
            continue;
        state.voted_rules = form.view.ui.changed_rules;
        state.vote = i;
    }
}

// The guess is compared with the result once that is final, and the same in all `answers`.
void DescribeGuess(Form& form, std::span<const raft::verify::RuleAnswer> answers, bool is_final) {
    const std::size_t vote = form.view.ViewState<RulesScreenState>().vote;
    const auto match_count = std::ranges::count(answers, static_cast<RuleVerdict>(vote),
                                                &raft::verify::RuleAnswer::verdict);
    const auto add = [&](const MsgId& text, Ink ink) {
        form.Paragraph(raft::FormatText(text, {{"answer", raft::verify::kVerdictChoices[vote]}}),
                       {.ink = ink, .is_small = true});
    };
    if (is_final && match_count == 0)
        return add(_("Your answer does not match the result. You answered: {answer}"), Ink::kBad);
    if (is_final && match_count == std::ssize(answers))
        return add(_("Your answer matches the result: {answer}"), Ink::kGood);
    add(_("Your answer: {answer}"), Ink::kMuted);
}

void DescribeLessonLinks(Form& form) {
    const std::span<const Scenario> scenarios = form.view.app_state.scenarios;
    std::set<std::string> numbers;
    for (const raft::Bug bug : form.view.ui.changed_rules.List())
        numbers.insert(raft::sim::NotesOf(bug).lesson_number);
    for (const Scenario& lesson : scenarios) {
        if (numbers.contains(lesson.lesson_number) &&
            form.Button(raft::FormatText(_("Lesson {n}: {title}"),
                                         {{"n", lesson.lesson_number}, {"title", lesson.title}}),
                        {.is_link = true}))
            form.view.PostIntent(OpenScenario{.path = lesson.id, .is_on_top = true});
    }
}

void DescribeFindings(Form& form, const raft::verify::RuleSearch* search) {
    const View& view = form.view;
    const auto& state = view.ViewState<RulesScreenState>();
    const std::vector<raft::Bug> bugs = view.ui.changed_rules.List();
    if (!state.is_large) form.Heading(_("What goes wrong?"), HeadingLevel::kMajor);
    if (bugs.empty())
        return form.Paragraph(kNothingChanged, {.ink = Ink::kMuted, .is_announced = true});
    std::vector<raft::verify::RuleAnswer> answers;
    if (search != nullptr && !IsVerdictHidden(view)) answers = search->Answers();
    const bool lists_changes = !answers.empty() && !answers.front().changes.empty();
    if (!lists_changes) {
        if (bugs.size() > 1)
            form.Paragraph(_("Raft is changed in all of the following ways."), {.is_strong = true});
        for (const raft::Bug bug : bugs) form.Paragraph(raft::sim::SpecOf(bug).description);
    }
    if (!state.is_large) DescribeReplacement(form);
    if (IsVerdictHidden(view)) return DescribeVote(form);
    if (state.votes_first) DescribeGuess(form, answers, search != nullptr && search->done());
    if (answers.empty()) return;
    for (const raft::verify::RuleAnswer& answer : answers) {
        const Ink ink = answer.verdict == RuleVerdict::kUnsafe     ? Ink::kBad
                        : answer.verdict == RuleVerdict::kCanStall ? Ink::kAccent
                                                                   : Ink::kGood;
        form.Paragraph(answer.headline,
                       {.ink = ink, .is_strong = true, .is_announced = search->done()});
        form.Note(answer.scope);
    }
    // The reason of a single change covers both of its verdicts.
    const bool has_one_reason = answers.front().reason == answers.back().reason;
    if (has_one_reason) form.Paragraph(answers.front().reason, {.is_announced = search->done()});
    if (!lists_changes) DescribeLessonLinks(form);
    for (const raft::verify::RuleAnswer& answer : answers) {
        if (answer.run == nullptr && answers.size() > 1) continue;
        if (answers.size() > 1) form.Heading(answer.headline);
        if (!has_one_reason) form.Paragraph(answer.reason);
        DescribeChangesAndRun(form, answer, state.is_large);
    }
    if (lists_changes) DescribeLessonLinks(form);
    if (search->done()) form.Note(search->Coverage());
    if (state.is_large) return;
    for (const raft::Bug bug : bugs) form.Note(raft::sim::DescribeSightings(bug));
}

// Restores the rules of the sandbox. If the user was playing with a cluster that has changed rules,
// it restores those too, and returns to it.
void RestoreRaft(const View& view) {
    view.ui.changed_rules = {};
    view.PostIntent(SetSandboxRules{});
    const Narration& narration = view.app_state.narration;
    const raft::BugSet& bugs = view.cluster.options().node.bugs;
    if (narration.state != Narration::State::kInactive ||
        narration.kind == RunKind::kCounterexample || bugs.empty())
        return;
    view.Open(Screen::kRun);
    if (narration.kind == RunKind::kSandbox) return;
    for (const raft::Bug bug : bugs.List()) view.Do(raft::sim::SetBug{bug, false});
}

void DescribeVerdictButtons(Form& form, const raft::verify::RuleSearch* search) {
    const View& view = form.view;
    auto& state = view.ViewState<RulesScreenState>();
    const bool has_run = search != nullptr && search->run() != nullptr && !IsVerdictHidden(view);
    const bool is_done = search != nullptr && search->done();
    if (search != nullptr && !is_done) view.ui.needs_another_frame = true;
    // A long search would give the verdict away.
    if (search != nullptr && !is_done && !IsVerdictHidden(view)) {
        form.Note(raft::FormatText(_("Searching: {n} runs so far"),
                                   {{"n", GroupDigits(search->walk_count())}}));
        form.Progress(search->progress());
    }
    if (!view.ui.changed_rules.empty()) {
        const bool has_two_runs = has_run &&
                                  search->Answers().front().verdict == RuleVerdict::kCanStall &&
                                  search->verdict() == RuleVerdict::kUnsafe;
        if (form.Button(has_two_runs ? _("Play the unsafe run") : _("Play this run"),
                        {.is_primary = !state.is_large, .is_enabled = has_run}))
            view.PostIntent(WatchRun{
                search->run()->counterexample.AllCommands(raft::verify::Captions::kForPlayback),
                /*from_current_state=*/false});
        const bool can_enlarge = !IsPhoneWidth(WindowSize().x, view.theme.scale);
        if ((can_enlarge || state.is_large) &&
            form.Button(state.is_large ? _("Back to the rules") : _("Show large"), {.id = "large"}))
            state.is_large = !state.is_large;
        if (state.is_large) return;
        if (form.Button(_("Use in sandbox"))) {
            view.PostIntent(OpenSandbox{});
            view.PostIntent(SetSandboxRules{view.ui.changed_rules});
        }
        if (form.Button(_("Restore Raft"))) {
            RestoreRaft(view);
            state.combines = false;
            state.replaced_rules = {};
        }
    }
    if (form.Button(_("Print"))) PrintRules(view);
    // On the last line, the switches stay in place while buttons come and go.
    form.NewLine();
    form.Switch(_("Let me guess the result first"), state.votes_first);
    // A link or a lesson can bring several changes, and the next click then adds to them.
    raft::BugSet& bugs = view.ui.changed_rules;
    const std::vector<raft::Bug> changes = bugs.List();
    state.combines |= changes.size() > 1;
    form.Switch(_("Combine changes"), state.combines);
    if (state.combines || changes.empty()) return;
    const raft::Bug kept = bugs.Has(state.last_chosen) ? state.last_chosen : changes.front();
    for (const raft::Bug bug : changes) bugs.Set(bug, bug == kept);
}

// ---- The large answer ----

// A whole run does not fit in type that a room can read, so each step is a slide.
void DescribeLargeAnswer(Form& form) {
    const raft::verify::RuleSearch* const search = CurrentSearch(form.view);
    std::vector<raft::verify::RuleAnswer> answers;
    if (search != nullptr && !IsVerdictHidden(form.view)) answers = search->Answers();
    std::vector<std::pair<const raft::verify::RuleAnswer*, std::size_t>> steps;
    for (const raft::verify::RuleAnswer& answer : answers) {
        if (answer.run == nullptr) continue;
        for (std::size_t i = 0; i < answer.run->counterexample.outline.size(); ++i)
            steps.emplace_back(&answer, i);
    }
    std::size_t& slide = form.view.ViewState<RulesScreenState>().slide;
    slide = std::min(slide, steps.size());
    if (slide == 0) {
        DescribeFindings(form, search);
    } else {
        constexpr float kPictureWidth = 290;
        const auto [answer, step] = steps[slide - 1];
        form.Split({kPictureWidth, 0});
        AddStepPicture(form, *answer->run, step);
        form.NextPart();
        form.Note(answer->headline);
        DescribeStep(form, *answer->run, step);
        form.EndSplit();
    }
    form.Footer();
    DescribeVerdictButtons(form, search);
    if (steps.empty()) return;
    if (form.Button(_("Previous", "slide"), {.is_enabled = slide > 0})) slide -= 1;
    if (form.Button(_("Next", "slide"), {.is_primary = true, .is_enabled = slide < steps.size()}))
        slide += 1;
    form.Paragraph(std::to_string(slide) + " / " + std::to_string(steps.size()),
                   {.ink = Ink::kMuted, .is_small = true, .width = 60});
}

void ShowLargeAnswer(const View& view, const Rect& area) {
    std::size_t& slide = view.ViewState<RulesScreenState>().slide;
    const auto is_pressed = [&](ImGuiKey key) {
        return view.ui.dialogs.empty() && ImGui::IsKeyPressed(key, false);
    };
    constexpr std::array kNextKeys{ImGuiKey_PageDown, ImGuiKey_RightArrow, ImGuiKey_DownArrow};
    constexpr std::array kBackKeys{ImGuiKey_PageUp, ImGuiKey_LeftArrow, ImGuiKey_UpArrow};
    if (std::ranges::any_of(kNextKeys, is_pressed)) slide += 1;
    if (std::ranges::any_of(kBackKeys, is_pressed) && slide > 0) slide -= 1;
    constexpr Vec2 kDesignSize{760, 410};
    const float scale = std::min(area.width() / kDesignSize.x, area.height() / kDesignSize.y);
    Theme theme =
        scale > view.theme.scale
            ? MakeTheme(view.ui.settings.theme, scale / MakeTheme(view.ui.settings.theme).scale)
            : view.theme;
    theme.panel_fill = theme.stage_fill;
    theme.font_size.tiny = theme.font_size.small;
    theme.font_size.body = theme.font_size.clock;
    ShowForm(WithTheme(view, theme), {"answer", area}, DescribeLargeAnswer);
}

}  // namespace

void WriteRuleSheet(const View& view, HtmlWriter& html) {
    const auto is_chosen = [&](const RuleEdit* edit) {
        return view.ui.changed_rules.Has(edit->bug);
    };
    html.Open("div", {{"class", "sheet"}, {"style", "font:8.5pt/1.2 sans-serif;color:#000"}});
    html.Add("h2", view.Say(_("Rules of Raft")), {{"style", "font-size:14pt;margin:0 0 6pt"}});
    html.Open("div", {{"style", "columns:2"}});
    for (const RuleBox& box : raft::explain::RuleBoxes()) {
        const auto is_changed = [&](const RuleSpec& rule) {
            return std::ranges::any_of(AlternativesTo(rule.rule), is_chosen);
        };
        if (!IsBasic(box) && std::ranges::none_of(box.rules, is_changed)) continue;
        html.Open("div",
                  {{"style", "break-inside:avoid;border:.5pt solid;padding:4pt;margin:0 0 5pt"}});
        html.Add("b", view.Say(box.name));
        html.Add("small", " " + Cite(box.citation, view.ui.settings.language));
        for (const raft::explain::RuleField& field : box.fields)
            html.Add("div", TextOfField(view, field), {{"style", "font-size:7.5pt"}});
        for (const RuleSpec& rule : box.rules) {
            std::vector<const RuleEdit*> edits = AlternativesTo(rule.rule);
            std::erase_if(edits, std::not_fn(is_chosen));
            html.Open("p", {{"style", "margin:2pt 0 0"}});
            html.Text(rule.step_number + std::string(" "));
            html.Add(edits.empty() ? "span" : "del", view.Say(rule.text));
            html.Add("small", " " + SourceOf(view, rule, box));
            for (const RuleEdit* const edit : edits)
                html.Add("ins", " " + view.translator.Say(edit->replacement_text));
            html.Close();
        }
        html.Close();
    }
    html.Close();
    html.Close();
}

void DrawRulesScreen(const View& view, const Rect& area) {
    auto& state = view.ViewState<RulesScreenState>();
    state.is_large = state.is_large && !view.ui.changed_rules.empty();
    if (state.is_large) return ShowLargeAnswer(view, area);
    state.slide = 0;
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

bool ShowsLargeAnswer(UiState& ui) {
    return ui.view_state.Of<RulesScreenState>().is_large;
}

void CopyRulesScreenState(UiState& from, UiState& to) {
    to.view_state.Of<RulesScreenState>() = from.view_state.Of<RulesScreenState>();
}

}  // namespace render::views
