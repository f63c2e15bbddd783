// The question "What goes wrong?", about a changed rule of Raft.
#include <map>

#include "raft/course/practice.h"
#include "raft/course/practice/exercise_generators.h"
#include "raft/course/scenario.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/script/bug_table.h"
#include "raft/verify/fuzz/rule_search.h"

namespace raft::course::practice {

namespace {

using verify::kVerdictChoices;
using verify::RuleVerdict;

// The key gives the verdict, then `reason`, and then the run if there is one.
Question WriteRuleQuestion(const BugSet& bugs, const verify::RuleAnswer& answer,
                           const LocalizedText& reason, bool has_key_in_script) {
    const verify::FailingRun* const run = answer.run;
    const std::vector<Bug> changes = bugs.List();
    Question question{.text = changes.size() == 1
                                  ? _("Raft is changed in one way.")
                                  : _("Raft is changed in all of the following ways.")};
    for (const Bug bug : changes) AppendSentence(question.text, sim::SpecOf(bug).description);
    AppendSentence(question.text, verify::DescribeAssumptions(bugs));
    AppendSentence(question.text,
                   bugs.FixedServerCount()
                       ? _("What is the worst that can happen with five servers?")
                       : _("What is the worst that can happen, in a cluster of any size?"));
    AppendSentence(
        question.text,
        _("A cluster stalls if a connected majority fails to keep a leader, or to commit a "
          "command and apply it on each of its servers."));
    if (run != nullptr)
        question.explanation = FormatText(_("{what}."), {{"what", answer.headline}});
    AppendSentence(question.explanation, reason);
    if (run != nullptr) {
        AppendSentence(
            question.explanation,
            FormatText(_("A run with {n} servers:"), {{"n", run->final_cluster.servers().size()}}));
        for (const LocalizedText& line : NumberedLines(run->counterexample.outline))
            AppendSentence(question.explanation, line);
    }

    const auto phrase = [](const LocalizedText& text) {
        return sim::PrintPhrase(InEveryLanguage(text));
    };
    question.script = "cluster " + std::to_string(bugs.FixedServerCount().value_or(3)) +
                      "\nhold election timers\nshow ring\nask " + phrase(question.text) + "\n";
    for (std::size_t i = 0; i < kVerdictChoices.size(); ++i) {
        const bool is_correct = static_cast<RuleVerdict>(i) == answer.verdict;
        question.choices.push_back({.text = kVerdictChoices[i], .is_correct = is_correct});
        question.script += "choice " + phrase(kVerdictChoices[i]) +
                           (is_correct ? " right" : " wrong") + " shows \"the key\"";
        if (is_correct && has_key_in_script)
            question.script += " says " + phrase(question.explanation);
        question.script += "\n";
    }
    question.script += "scene \"the key\"\n";
    if (run == nullptr) {
        question.script += "say " + phrase(reason) + "\n";
        return question;
    }
    question.key_run = run->counterexample.OutlinedCommands();
    question.script += "show ring logs links votes terms commit\n";
    for (const sim::Command& command : question.key_run)
        question.script += sim::Print(command) + "\n";
    return question;
}

// A harmless change has its reason as its key, which a test checks against the whole search. Any
// other needs a run. Returns nullopt if a short search does not find one.
std::optional<Question> QuestionAboutBug(Bug bug, const BugSet& bugs) {
    const RuleVerdict verdict = verify::VerdictOfReason(bug);
    if (verdict == RuleVerdict::kNoProblemFound)
        return WriteRuleQuestion(bugs, {}, sim::NotesOf(bug).reason, false);
    verify::RuleSearch search(
        {{.bugs = bugs, .steps_max = 150'000, .stops_at_stall = verdict == RuleVerdict::kCanStall},
         /*extended_steps_max=*/0});
    search.Finish();
    if (search.verdict() != verdict) return std::nullopt;
    return WriteRuleQuestion(bugs, search.Answers().front(), search.Reason(), false);
}

}  // namespace

std::optional<Question> AskWhatGoesWrong(Rng& rng, ExerciseParams params) {
    const auto verdict = static_cast<RuleVerdict>(params.outcome_selector % kVerdictChoices.size());
    const auto bug = static_cast<Bug>(rng.Below(kBugCount));
    BugSet bugs;
    bugs.Set(bug, true);
    // An exam assumes no more than Figure 2.
    if (!verify::FeaturesOfRules(bugs).ExtensionsBeyond({}).empty() ||
        verify::VerdictOfReason(bug) != verdict)
        return std::nullopt;
    // An exam draws the same change many times.
    static std::map<Bug, std::optional<Question>> questions;
    if (!questions.contains(bug)) questions[bug] = QuestionAboutBug(bug, bugs);
    return questions[bug];
}

}  // namespace raft::course::practice

namespace raft::course {

std::string QuestionScriptOf(const verify::RuleSearch& search) {
    const verify::RuleAnswer answer = search.Answers().front();
    // Without a run, the key says how far the search can be trusted.
    const LocalizedText reason = sim::JoinSentences(
        search.Reason(), answer.run == nullptr ? search.Coverage() : LocalizedText());
    return HeaderComments("title", RowOf(Exercise::kWhatGoesWrong).title) +
           practice::WriteRuleQuestion(search.options().bugs, answer, reason, true).script;
}

}  // namespace raft::course
