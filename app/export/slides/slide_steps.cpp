// Lists the steps of a script, and plays it up to them.

#include "app/export/slides/slide_steps.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "app/core/runs/export_script.h"
#include "app/export/figures/shot.h"
#include "raft/base/text.h"
#include "raft/course/lessons/script_pages.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/script/command_table.h"

namespace app::exports {

using raft::course::ClusterCountAt;

Error ErrorIn(const core::LoadedScript& script, const raft::LocalizedText& sentence) {
    return Error{raft::FormatText(_("{file}: {sentence}"),
                                  {{"file", script.path_or_id}, {"sentence", sentence}})};
}

Error ErrorIn(const core::LoadedScript& script, const raft::sim::Script::Line& line,
              const raft::LocalizedText& sentence) {
    return ErrorIn(script, raft::FormatText(_("line {line}: {sentence}"),
                                            {{"line", line.line_number}, {"sentence", sentence}}));
}

Result<StepList> ListSteps(const DeckPart& part) {
    const core::LoadedScript& script = part.script;
    StepList list{.is_edited_summary = part.is_summary};
    core::Run run(script);
    const std::size_t page_count = run.GoToPage(SIZE_MAX);
    list.has_pages = page_count > 0;
    if (!list.has_pages) run.document().FinishScript();
    if (const auto& problem = run.document().script_problem())
        return ErrorIn(script, problem->message);
    if (!list.has_pages) list.bookmarks = core::LastingBookmarks(script);
    const bool is_annotated =
        std::ranges::any_of(script.script.lines, &raft::sim::Command::Is<raft::sim::Annotation>,
                            &raft::sim::Script::Line::command);
    if (part.is_summary || (!list.has_pages && list.bookmarks.empty() && !is_annotated))
        list.summary = raft::explain::Summarize(run.history(), 0, run.cluster().last_event());
    if (part.is_summary) list.summary.steps.clear();
    const std::vector<raft::NodeId> hidden =
        FigureSettingsHere(run, raft::Language::kEnglish).hidden_servers;
    for (raft::explain::SummaryStep& step : list.summary.steps) {
        if (step.mark) step.mark = core::WithoutServers(*step.mark, hidden);
    }
    list.count =
        std::max({page_count, list.bookmarks.size(), list.summary.steps.size(), std::size_t{1}});
    return list;
}

Result<std::vector<std::size_t>> SelectSteps(const DeckPart& part, std::size_t count) {
    std::vector<core::NumberRange> ranges = part.step_ranges;
    if (ranges.empty()) ranges.push_back({1, count});
    std::vector<std::size_t> numbers;
    for (const core::NumberRange& range : ranges) {
        if (range.first == 0 || range.last > count) {
            return ErrorIn(
                part.script,
                raft::FormatText(_("there is no step {step}; choose steps from 1 to {n}"),
                                 {{"step", range.first == 0 ? 0 : range.last}, {"n", count}}));
        }
        for (std::size_t number = range.first; number <= range.last; ++number)
            numbers.push_back(number);
    }
    return numbers;
}

Result<SlideStep> GoToStep(core::LoadedScript script, const StepList& step_list,
                           std::size_t step_number, std::size_t run_count,
                           raft::Language language) {
    SlideStep step{.end_line = script.script.lines.size()};
    if (!step_list.bookmarks.empty()) {
        const core::ScriptBookmark& bookmark = step_list.bookmarks[step_number - 1];
        step.first_line = bookmark.first_line;
        step.end_line = bookmark.line;
        const auto& panel =
            *script.script.lines[bookmark.line].command.As<raft::sim::SetBookmark>();
        step.text = (panel.caption.empty() ? panel.title : panel.caption).In(language);
        if (step.text.empty()) step.text = bookmark.name;
        if (!panel.caption.empty()) step.title = panel.title.In(language);
        if (step_list.is_edited_summary) {
            step.summary = &step_list.summary;
            step.title = panel.title.In(language);
            step.text = panel.caption.In(language);
        }
        script.script.lines.resize(step.end_line);
    } else if (!step_list.summary.steps.empty()) {
        const raft::explain::SummaryStep& told = step_list.summary.steps[step_number - 1];
        const auto append = [&](const raft::sim::Command& command) {
            script.script.lines.push_back({0, Print(command), command});
        };
        // The script's own speaker notes are about its end.
        if (step_number < step_list.count) step.first_line = step.end_line;
        append(raft::sim::GoTo{.kind = raft::sim::GoTo::Kind::kEvent, .event = told.last_event});
        if (told.mark) {
            step.mark = &*told.mark;
            append(*step.mark);
        }
        step.end_line = script.script.lines.size();
        step.text = raft::sim::JoinSentences(told.text, told.correct_text).In(language);
        step.summary = &step_list.summary;
        step.title = told.title.In(language);
    }
    step.run = std::make_shared<core::Run>(std::move(script), LimitsForOneOf(run_count));
    core::Run& run = *step.run;
    if (step_list.has_pages) {
        if (step_number > 1) run.GoToPage(step_number - 1);
        step.first_line = step_number > 1 ? run.lesson().lesson_runner().page_end_line() : 0;
        const raft::sim::BranchId branch = run.history().branch();
        const raft::sim::EventId event = run.cluster().last_event();
        run.GoToPage(step_number);
        step.end_line = run.lesson().lesson_runner().page_end_line();
        step.text = run.narration().text.In(language);
        const raft::sim::Script& lines = run.script().script;
        if (step_number > 1 && branch == run.history().branch() &&
            ClusterCountAt(lines, step.first_line) == ClusterCountAt(lines, step.end_line))
            step.previous_event = event;
    } else {
        run.document().FinishScript();
    }
    step.UseServerNames(language);
    // Keep "x = 1" on one line of the caption. A titled slide has the window's caption instead.
    if (run.narration().slide.title.empty())
        step.text = raft::ReplaceAll(step.text, " = ", "\u00A0=\u00A0");
    if (!run.history().is_budget_exhausted()) return step;
    return ErrorIn(run.script(), _("reaching these points in time takes too many events for the "
                                   "500 MB that they share; choose fewer or earlier ones"));
}

std::optional<SlideStep> SolutionOf(const SlideStep& task_step, raft::Language language) {
    const raft::course::Narration task = task_step.run->narration();
    if (task.state != raft::course::Narration::State::kTask || !task.slide.title.empty())
        return std::nullopt;
    SlideStep step = task_step;
    step.run = task_step.run->Copy();
    // The first request begins the solution, and the second ends it.
    step.run->lesson().NextPage();
    step.run->lesson().NextPage();
    const raft::course::Narration solved = step.run->narration();
    if (!solved.solution_was_shown || solved.text.empty()) return std::nullopt;
    step.first_line = step.end_line;
    step.previous_event = task_step.run->cluster().last_event();
    step.text = step.TranslatorFor(language).Say(solved.text);
    step.example.change = raft::course::Example::Change::kNone;
    return step;
}

std::optional<SlideStep> StepOfPage(const core::LoadedScript& script, std::size_t number,
                                    raft::Language language) {
    constexpr std::size_t kHistoryShare = 16;  // A section keeps a run for each slide.
    raft::sim::HistoryLimits limits;
    limits.max_bytes /= kHistoryShare;
    SlideStep step{std::make_shared<core::Run>(script, limits)};
    step.run->GoToPage(number);
    const raft::course::Narration narration = step.run->narration();
    if (number == 0 || narration.page != number) return std::nullopt;
    step.first_line = step.run->lesson().lesson_runner().page_start_line();
    step.end_line = step.run->lesson().lesson_runner().page_end_line();
    step.text = narration.text.In(language);
    step.example = narration.example;
    step.UseServerNames(language);
    return step;
}

}  // namespace app::exports
