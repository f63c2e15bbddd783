// The question "What goes wrong?", about a changed rule of Raft.
#include <algorithm>
#include <map>
#include <utility>

#include "raft/course/practice/exercise_generators.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/types/print.h"
#include "raft/verify/fuzz/rule_search.h"

namespace raft::course::practice {

namespace {

using verify::kVerdictChoices;
using verify::RuleVerdict;

// Joins the `say` commands of `run` into at most three, to keep the scene short.
verify::Commands InFewPages(const verify::Commands& run) {
    constexpr std::ptrdiff_t kPagesMax = 3;
    const std::ptrdiff_t say_count =
        std::ranges::count_if(run, [](const sim::Command& each) { return each.Is<sim::Say>(); });
    verify::Commands commands;
    LocalizedText text;
    std::ptrdiff_t told_count = 0;
    for (const sim::Command& command : run) {
        const auto* const say = command.As<sim::Say>();
        if (say == nullptr) {
            commands.push_back(command);
            continue;
        }
        AppendSentence(text, say->text);
        const std::ptrdiff_t page = told_count++ * kPagesMax / say_count;
        if (told_count * kPagesMax / say_count > page)
            commands.emplace_back(sim::Say{InEveryLanguage(std::exchange(text, {}))});
    }
    return commands;
}

// The explanation gives the verdict, then `reason`, and then the failing run if there is one.
Question WriteRuleQuestion(const BugSet& bugs, const verify::RuleAnswer& answer,
                           const LocalizedText& reason) {
    const verify::FailingRun* const run = answer.run;
    const std::vector<Bug> changes = bugs.List();
    Question question{.text = changes.size() == 1
                                  ? _("Raft is changed in one way.")
                                  : _("Raft is changed in all of the following ways.")};
    question.lesson_number = sim::NotesOf(changes.front()).lesson_number;
    for (const Bug bug : changes) AppendSentence(question.text, sim::SpecOf(bug).description);
    AppendSentence(question.text, verify::DescribeAssumptions(bugs));
    AppendSentence(question.text,
                   bugs.FixedServerCount()
                       ? _("What is the worst that can happen with five servers?")
                       : _("What is the worst that can happen, in a cluster of any size?"));
    if (run != nullptr)
        question.explanation = FormatText(_("{what}."), {{"what", answer.headline}});
    AppendSentence(question.explanation, reason);
    if (run != nullptr) {
        AppendSentence(
            question.explanation,
            FormatText(_("A run with {n} servers:"), {{"n", run->final_cluster.servers().size()}}));
        for (const LocalizedText& line : explain::NumberedLines(run->counterexample.outline))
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
        question.script +=
            "choice " + phrase(kVerdictChoices[i]) + (is_correct ? " right" : " wrong");
        if (run != nullptr && !is_correct) question.script += " shows \"the key\"";
        question.script += "\n";
    }
    question.script += "say " + phrase(reason) + "\n";
    if (run == nullptr) return question;
    question.script += "scene \"the key\"\n";
    question.script += "show ring logs links votes terms commit\n";
    for (const sim::Command& command :
         InFewPages(run->counterexample.AllCommands(verify::Captions::kPerOutlineStep)))
        question.script += sim::Print(command) + "\n";
    return question;
}

// A harmless change is explained by its stated reason, which a test checks against the full search.
// Any other change needs a failing run. Returns nullopt if a short search finds none.
std::optional<Question> QuestionAboutBug(Bug bug, const BugSet& bugs) {
    const RuleVerdict verdict = verify::VerdictOfReason(bug);
    if (verdict == RuleVerdict::kNoProblemFound)
        return WriteRuleQuestion(bugs, {}, sim::NotesOf(bug).reason);
    verify::RuleSearch search(
        {{.bugs = bugs, .steps_max = 150'000, .stops_at_stall = verdict == RuleVerdict::kCanStall},
         /*extended_steps_max=*/0});
    search.Finish();
    if (search.verdict() != verdict) return std::nullopt;
    const verify::RuleAnswer answer = search.Answers().front();
    return WriteRuleQuestion(bugs, answer, answer.reason);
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
    // The search is slow, and the same change is drawn many times.
    static std::map<Bug, std::optional<Question>> questions;
    if (!questions.contains(bug)) questions[bug] = QuestionAboutBug(bug, bugs);
    return questions[bug];
}

}  // namespace raft::course::practice
