// The question "What goes wrong?", about a changed rule of Raft.
#include <array>
#include <map>

#include "raft/course/practice.h"
#include "raft/course/practice/exercise_generators.h"
#include "raft/course/scenario.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/events/rules.h"
#include "raft/sim/script/bug_table.h"
#include "raft/verify/fuzz/rule_search.h"

namespace raft::course::practice {

namespace {

using verify::RuleVerdict;

// In the order of `RuleVerdict`.
constexpr std::array<MsgId, 3> kVerdictChoices{_("It can violate safety"),
                                               _("It stays safe, but can stall"),
                                               _("Neither; at worst it is slower")};

RuleVerdict ExpectedVerdictOf(const sim::BugSpec& spec) {
    if (!spec.safety_argument.empty()) return RuleVerdict::kNoProblemFound;
    return spec.violates_liveness ? RuleVerdict::kCanStall : RuleVerdict::kUnsafe;
}

std::vector<std::string> SceneOfRun(const verify::Counterexample& run) {
    std::vector<std::string> lines = run.Lines(/*with_narration=*/true);
    std::erase_if(lines, [](const std::string& line) { return line.starts_with("bookmark "); });
    lines.insert(lines.begin(), "show ring logs links votes terms commit");
    return lines;
}

// `conclusion` follows the outline of a stall. If `run` is null, it is the whole key.
Question WriteRuleQuestion(const BugSet& bugs, RuleVerdict verdict, const verify::FailingRun* run,
                           const LocalizedText& conclusion, bool has_key_in_script) {
    const std::vector<Bug> changes = bugs.List();
    Question question{.text = changes.size() == 1
                                  ? _("Raft is changed in one way.")
                                  : _("Raft is changed in all of the following ways.")};
    for (const Bug bug : changes) AppendSentence(question.text, sim::SpecOf(bug).description);
    AppendSentence(question.text,
                   bugs.FixedServerCount()
                       ? _("What is the worst that can happen with five servers?")
                       : _("What is the worst that can happen, in a cluster of any size?"));
    AppendSentence(
        question.text,
        _("A cluster stalls if a connected majority fails to keep a leader, or to commit and "
          "apply a command."));
    if (run != nullptr) {
        question.explanation =
            FormatText(_("A run with {n} servers:"), {{"n", run->final_cluster.servers().size()}});
        for (const LocalizedText& line : NumberedLines(run->counterexample.outline))
            AppendSentence(question.explanation, line);
    }
    if (verdict != RuleVerdict::kUnsafe) AppendSentence(question.explanation, conclusion);

    const auto phrase = [](const LocalizedText& text) {
        return sim::PrintPhrase(InEveryLanguage(text));
    };
    question.script = "cluster " + std::to_string(bugs.FixedServerCount().value_or(3)) +
                      "\nhold election timers\nshow ring\nask " + phrase(question.text) + "\n";
    for (std::size_t i = 0; i < kVerdictChoices.size(); ++i) {
        const bool is_correct = static_cast<RuleVerdict>(i) == verdict;
        question.choices.push_back({.text = kVerdictChoices[i], .is_correct = is_correct});
        question.script += "choice " + phrase(kVerdictChoices[i]) +
                           (is_correct ? " right" : " wrong") + " shows \"the key\"";
        if (is_correct && has_key_in_script)
            question.script += " says " + phrase(question.explanation);
        question.script += "\n";
    }
    question.script += "scene \"the key\"\n";
    const std::vector<std::string> scene =
        run != nullptr ? SceneOfRun(run->counterexample) : std::vector{"say " + phrase(conclusion)};
    for (const std::string& line : scene) question.script += line + "\n";
    return question;
}

// bugs.json says which answer is right, and a test checks that against the whole search. So a short
// search is enough to find the run. Returns nullopt if it is not.
std::optional<Question> QuestionAboutBug(const sim::BugSpec& spec) {
    BugSet bugs;
    bugs.Set(spec.bug, true);
    const RuleVerdict verdict = ExpectedVerdictOf(spec);
    if (verdict == RuleVerdict::kNoProblemFound)
        return WriteRuleQuestion(bugs, verdict, nullptr, spec.safety_argument, false);
    verify::RuleSearch search({.bugs = bugs,
                               .steps_max = 150'000,
                               .stops_at_stall = verdict == RuleVerdict::kCanStall,
                               .has_fixed_membership = true});
    search.Finish();
    if (search.verdict() != verdict || search.run()->is_indirect) return std::nullopt;
    return WriteRuleQuestion(bugs, verdict, search.run(),
                             search.run()->counterexample.violation_descriptions.front(), false);
}

}  // namespace

std::optional<Question> AskWhatGoesWrong(Rng& rng, ExerciseParams params) {
    const auto verdict = static_cast<RuleVerdict>(params.outcome_selector % kVerdictChoices.size());
    const sim::RuleEdit& edit = sim::RuleEdits()[rng.Below(sim::RuleEdits().size())];
    const sim::BugSpec& spec = sim::SpecOf(edit.bug);
    const std::vector<sim::RuleSpec> rules = RulesOf(HandlerOf(edit.rule), false);
    // An exam assumes no more than Figure 2.
    if (std::ranges::find(rules, edit.rule, &sim::RuleSpec::rule)->citation.figure_number != 2 ||
        ExpectedVerdictOf(spec) != verdict)
        return std::nullopt;
    // An exam draws the same change many times.
    static std::map<Bug, std::optional<Question>> questions;
    if (!questions.contains(edit.bug)) questions[edit.bug] = QuestionAboutBug(spec);
    return questions[edit.bug];
}

}  // namespace raft::course::practice

namespace raft::course {

std::string QuestionScriptOf(const verify::RuleSearch& search) {
    return HeaderComments("title", RowOf(Exercise::kWhatGoesWrong).title) +
           practice::WriteRuleQuestion(search.options().bugs, search.verdict(), search.run(),
                                       search.Explanation(), true)
               .script;
}

}  // namespace raft::course
