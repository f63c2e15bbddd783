// Lists the steps of a script, and reads the text and the lines of each.

#include "app/export/slides/slide_steps.h"

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

#include "app/core/runs/export_script.h"
#include "raft/base/text.h"
#include "raft/course/lessons/example.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/setup_commands.h"

namespace app::exports {

namespace {

SlideStep StepAt(const RunSource& run) {
    return {.run = run,
            .page = run().narration(),
            .last_event = run().cluster().last_event(),
            .time = run().history().now()};
}

RunSource SourceOfStep(StepPlayer& player, std::size_t number) {
    return [&player, number]() -> core::Run& { return player.RunAt(number); };
}

void SetLines(SlideStep& step, std::size_t first, std::size_t end) {
    const std::span lines = std::span(step.run().script().script.lines).first(end).subspan(first);
    step.first_line = first;
    step.end_line = end;
    step.lines = {lines.begin(), lines.end()};
}

// Call once `text` and `title` are set.
void UseServerNames(SlideStep& step, raft::Language language) {
    step.server_names = FigureSettingsHere(step.run(), language).server_names;
    step.text = step.TranslatorFor(language).Relabel(std::move(step.text));
    step.title = step.TranslatorFor(language).Relabel(std::move(step.title));
}

// Where the page before a step has ended.
struct PreviousPage {
    std::size_t end_line = 0;
    std::optional<raft::sim::BranchId> branch{};  // Nullopt if there is no such page.
    raft::sim::EventId last_event = 0;
};

PreviousPage PageBefore(StepPlayer& player, std::size_t number) {
    if (!player.steps().has_pages || number == 1) return {};
    const core::Run& run = player.RunAt(number - 1);
    return {run.lesson().lesson_runner().page_end_line(), run.history().branch(),
            run.cluster().last_event()};
}

SlideStep PageStep(StepPlayer& player, std::size_t number, const PreviousPage& previous,
                   raft::Language language) {
    SlideStep step = StepAt(SourceOfStep(player, number));
    SetLines(step, previous.end_line, step.run().lesson().lesson_runner().page_end_line());
    step.text = step.page.text.In(language);
    if (previous.branch == step.run().history().branch() &&
        std::ranges::none_of(step.lines, &raft::sim::Command::Is<raft::sim::MakeCluster>,
                             &raft::sim::Script::Line::command))
        step.previous_event = previous.last_event;
    return step;
}

SlideStep BookmarkStep(StepPlayer& player, std::size_t number, raft::Language language) {
    const core::ScriptBookmark& bookmark = player.steps().bookmarks[number - 1];
    const auto& panel =
        *player.script().script.lines[bookmark.line].command.As<raft::sim::SetBookmark>();
    SlideStep step = StepAt(SourceOfStep(player, number));
    SetLines(step, bookmark.first_line, bookmark.line);
    step.text = (panel.caption.empty() ? panel.title : panel.caption).In(language);
    if (step.text.empty()) step.text = bookmark.name;
    if (!panel.caption.empty()) step.title = panel.title.In(language);
    if (player.steps().is_edited_summary) {
        step.summary = &player.steps().summary;
        step.title = panel.title.In(language);
        step.text = panel.caption.In(language);
    }
    return step;
}

// Returns a step of the summary or, if that has none, the end of the script.
SlideStep SummaryOrEndStep(StepPlayer& player, std::size_t number, raft::Language language) {
    const StepList& list = player.steps();
    SlideStep step = StepAt(SourceOfStep(player, number));
    // The script's own speaker notes are about its end.
    SetLines(step, number < list.count ? player.script().script.lines.size() : 0,
             step.run().script().script.lines.size());
    if (list.summary.steps.empty()) {
        // The script of a challenge is only its start.
        if (player.script().challenge != nullptr)
            step.text = _("The challenge begins with this cluster.").In(language);
        return step;
    }
    const raft::explain::SummaryStep& told = list.summary.steps[number - 1];
    if (told.mark) step.mark = &*told.mark;
    step.text = raft::sim::JoinSentences(told.text, told.correct_text).In(language);
    step.summary = &list.summary;
    step.title = told.title.In(language);
    return step;
}

}  // namespace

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

Result<SlideStep> GoToStep(StepPlayer& player, std::size_t number, raft::Language language) {
    const PreviousPage previous = PageBefore(player, number);
    // The script has passed `ListSteps`, but with more memory.
    const core::Run& run = player.RunAt(number);
    if (run.history().is_budget_exhausted()) {
        return ErrorIn(player.script(),
                       _("reaching these points in time takes too many events for the "
                         "500 MB that they share; choose fewer or earlier ones"));
    }
    if (const auto& problem = run.document().script_problem())
        return ErrorIn(player.script(), problem->message);
    SlideStep step = player.steps().has_pages ? PageStep(player, number, previous, language)
                     : player.steps().bookmarks.empty() ? SummaryOrEndStep(player, number, language)
                                                        : BookmarkStep(player, number, language);
    UseServerNames(step, language);
    // Keep "x = 1" on one line of the caption. A titled slide has the window's caption instead.
    if (step.page.slide.title.empty())
        step.text = raft::ReplaceAll(step.text, " = ", "\u00A0=\u00A0");
    return step;
}

std::optional<SlideStep> SolutionOf(StepPlayer& player, const SlideStep& task_step,
                                    raft::Language language) {
    const raft::course::Narration& task = task_step.page;
    if (task.state != raft::course::Narration::State::kTask || !task.slide.title.empty())
        return std::nullopt;
    SlideStep step = StepAt(
        [&player, number = task.page]() -> core::Run& { return player.RunAfterSolution(number); });
    if (!step.page.solution_was_shown || step.page.text.empty()) return std::nullopt;
    step.first_line = step.end_line = task_step.end_line;
    step.previous_event = task_step.last_event;
    step.server_names = task_step.server_names;
    step.text = step.TranslatorFor(language).Say(step.page.text);
    step.example = task_step.example;
    step.example.change = raft::course::Example::Change::kNone;
    return step;
}

std::optional<SlideStep> StepOfPage(StepPlayer& player, std::size_t number,
                                    raft::Language language) {
    if (number == 0) return std::nullopt;
    SlideStep step = StepAt(SourceOfStep(player, number));
    if (step.page.page != number) return std::nullopt;
    const raft::course::LessonRunner& lesson_runner = step.run().lesson().lesson_runner();
    SetLines(step, lesson_runner.page_start_line(), lesson_runner.page_end_line());
    step.text = step.page.text.In(language);
    step.example = step.page.example;
    UseServerNames(step, language);
    return step;
}

std::vector<SlideStep> RecapFinder::StepsBefore(const SlideStep& recap, raft::Language language) {
    constexpr std::size_t kStepsMax = 6;
    if (next_page_ > recap.page.page) {
        next_page_ = 1;
        pictures_.clear();
    }
    for (; next_page_ < recap.page.page; ++next_page_) {
        auto step = StepOfPage(player_, next_page_, language);
        if (!step || !step->page.slide.bullet_points.empty() || !step->page.slide.view_id.empty())
            continue;
        step->run = SourceOf(step->run().Copy());
        if (pictures_.size() == kStepsMax) pictures_.erase(pictures_.begin());
        pictures_.push_back(std::move(*step));
    }
    const raft::sim::Script& script = player_.script().script;
    const std::size_t cluster_count = raft::course::ClusterCountAt(script, recap.end_line);
    std::erase_if(pictures_, [&](const SlideStep& step) {
        return raft::course::ClusterCountAt(script, step.end_line) != cluster_count;
    });
    return pictures_;
}

}  // namespace app::exports
