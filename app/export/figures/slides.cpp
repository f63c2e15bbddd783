// Turns the steps of scripts into slides. All steps of one cluster are measured before any is
// placed, so that nothing moves from one slide to the next.

#include "app/export/figures/slides.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <variant>

#include "app/core/runs/export_script.h"
#include "app/core/runs/time_spec.h"
#include "app/export/figures/shot.h"
#include "app/export/images/headless_imgui.h"
#include "app/export/slides/slide_pictures.h"
#include "app/shell/frame.h"
#include "raft/base/text.h"
#include "raft/course/lessons/script_pages.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/events/event_rank.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/commands/figure_commands.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/command_table.h"
#include "raft/sim/types/print.h"
#include "render/course/course.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

using raft::course::ClusterCountAt;
using raft::sim::ScreenPart;
using render::Rect;
using render::Vec2;
using views::kSlideCaptionSize;
using views::kSlideSize;

constexpr std::size_t kSlidesMax = 500;
constexpr float kSlideWidth = views::kSlideTitleBox.width();  // Without the margins.
constexpr double kSlideMillimetresPerPixel = 254.0 / 1280;    // Slides are 10 inches wide.

// ---- Steps ----

struct StepList {
    bool has_pages = false;
    std::vector<core::ScriptBookmark> bookmarks{};  // Empty if there are pages.
    raft::explain::Summary summary{};  // Has no steps if there are pages, bookmarks or annotations.
    bool is_edited_summary = false;    // The bookmarks take the place of the steps of `summary`.
    std::size_t count = 1;
};

// One step, with a run that has been run up to it.
struct SlideStep {
    std::shared_ptr<core::Run> run{};
    std::size_t first_line = 0;  // Indexes of the script lines since the previous step.
    std::size_t end_line = 0;
    // The last event of the previous step, if that is in this step's past.
    std::optional<raft::sim::EventId> previous_event{};
    std::string text{};
    const raft::explain::Summary* summary = nullptr;  // Set for a step of a summary.
    const raft::sim::Annotation* mark = nullptr;      // From the summary; the step's last line.
    std::string title{};  // Of a summary's step, or of a bookmark that also has a caption.
    raft::course::Example example{};  // Counted within the deck, which may skip and mix steps.
    std::vector<std::string> server_names{};  // Already substituted in `text` and `title`.

    // The result must not outlive the step.
    [[nodiscard]] raft::explain::Translator TranslatorFor(raft::Language language) const {
        return raft::explain::Translator(language, false, &server_names);
    }
    // Call once `run`, `text` and `title` are set.
    void UseServerNames(raft::Language language) {
        server_names = FigureSettingsHere(*run, language).server_names;
        text = TranslatorFor(language).Relabel(std::move(text));
        title = TranslatorFor(language).Relabel(std::move(title));
    }
};

Error ErrorIn(const core::LoadedScript& script, const raft::LocalizedText& sentence) {
    return Error{raft::FormatText(_("{file}: {sentence}"),
                                  {{"file", script.path_or_id}, {"sentence", sentence}})};
}

Error ErrorIn(const core::LoadedScript& script, const raft::sim::Script::Line& line,
              const raft::LocalizedText& sentence) {
    return ErrorIn(script, raft::FormatText(_("line {line}: {sentence}"),
                                            {{"line", line.line_number}, {"sentence", sentence}}));
}

bool IsBuiltinScenario(const core::LoadedScript& script) {
    return !RecordsAnswers(script.kind) && core::FindScenario(script.path_or_id);
}

// Runs the whole script, so that a failing one is rejected before anything is drawn.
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

// Returns the numbers of the steps to draw, in order.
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

// Plays a new run up to step `step_number`, with 1 / `run_count` of the usual history limit.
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

// Returns the step that shows the result of the task of `task_step`, with its explanation. Returns
// nullopt if there is no task, or no explanation. Titled slides keep their numbers, so get none.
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

// Returns nullopt if the script has no such page.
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

// ---- Captions and notes ----

// Measures and draws the text of slides.
class SlideText {
  public:
    explicit SlideText(render::ThemeKind theme = render::ThemeKind::kLight)
        : theme_(render::UnscaledTheme(theme)),
          imgui_(kSlideSize, false),
          draw_list_(ImGui::GetDrawListSharedData()),
          metrics_(draw_list_, imgui_.fonts()) {
        imgui_.Frame([] {});
    }

    [[nodiscard]] const render::Theme& theme() const { return theme_; }
    [[nodiscard]] render::UiContext context() const { return {theme_, imgui_.fonts()}; }

    [[nodiscard]] render::Canvas& metrics() { return metrics_; }
    [[nodiscard]] std::vector<raft::LocalizedText> Warnings() const {
        return imgui_.TextWarnings();
    }

    // Returns an empty drawing of `size` pixels, on which one can draw while this object exists.
    [[nodiscard]] std::shared_ptr<render::DisplayList> NewDrawing(Vec2 size) {
        auto drawing = std::make_shared<render::DisplayList>(metrics_);
        drawing->set_area({{}, size});
        return drawing;
    }
    // Returns a white figure with such a drawing.
    [[nodiscard]] Figure Blank(Vec2 size) {
        Figure figure{.drawing = NewDrawing(size),
                      .width_mm = static_cast<double>(size.x) * kSlideMillimetresPerPixel};
        figure.drawing->FillRect({{}, size}, 0, {255, 255, 255});
        return figure;
    }

    [[nodiscard]] std::vector<std::string_view> Wrap(std::string_view text,
                                                     const render::TextStyle& style,
                                                     float width) const {
        return render::WrapLines(render::FontOf(imgui_.fonts(), style.font), style.size, text,
                                 width);
    }
    // Returns `text`, cut off with an ellipsis if it needs more than `max_lines` lines.
    [[nodiscard]] std::string Shorten(const std::string& text, const render::TextStyle& style,
                                      float width, std::size_t max_lines) const {
        if (Wrap(text, style, width).size() <= max_lines) return text;
        imgui_.fonts().text_log->NoteMisfit(text);
        const std::string_view last_line = Wrap(text, style, width - style.size)[max_lines - 1];
        return std::string(text.data(), last_line.data() + last_line.size()) + "…";
    }
    // Draws wrapped text from `at`, the top of the first line. Returns the bottom of the last.
    float Draw(render::Canvas& canvas, Vec2 at, std::string_view text,
               const render::TextStyle& style, float width) const {
        for (const std::string_view line : Wrap(text, style, width)) {
            render::DrawWithSubscripts(canvas, at + Vec2{0, style.size / 2}, line, style);
            at.y += style.size;
        }
        return at.y;
    }

  private:
    const render::Theme theme_;
    HeadlessImgui imgui_;
    ImDrawList draw_list_;
    render::ImguiCanvas metrics_;
};

// Returns "(A) Yes  (B) No", or "" if the page offers no choices.
std::string ChoicesText(const raft::course::Narration& page, raft::Language language) {
    if (page.state != raft::course::Narration::State::kQuestion) return "";
    std::string text;
    for (std::size_t i = 0; i < page.choices.size(); ++i) {
        text += std::string(i > 0 ? "  (" : "(") + views::ChoiceLetter(i) + ") " +
                page.choices[i].text.In(language);
    }
    if (page.is_multi_select)
        text += "  " + raft::LocalizedText(_("Select all that apply.")).In(language);
    return text;
}

std::size_t CaptionLines(std::string_view text, const SlideText& slide_text) {
    return slide_text.Wrap(text, {.size = kSlideCaptionSize}, kSlideWidth).size();
}

// A caption is as many whole sentences of the step's text as fit on two lines, and at least one. An
// open question, a solution, or the text of a summary step or a titled bookmark, is shown in full.
// A question or task is shown with its choices, and with its introduction if that fits. REQUIRES:
// the step has no slide title.
std::vector<std::string> CaptionOf(const SlideStep& step, const SlideText& slide_text,
                                   raft::Language language) {
    constexpr std::size_t kLinesMax = 4;
    const raft::course::Narration page = step.run->narration();
    std::vector<std::string> caption;
    std::size_t free_lines = kLinesMax;
    const auto add = [&](const std::string& text) {
        if (text.empty() || free_lines == 0) return;
        caption.push_back(
            slide_text.Shorten(text, {.size = kSlideCaptionSize}, kSlideWidth, free_lines));
        free_lines -= std::min(CaptionLines(text, slide_text), free_lines);
    };
    if (!page.prompt.empty() && !page.solution_was_shown) {
        const raft::explain::Translator translator = step.TranslatorFor(language);
        add(translator.Say(page.prompt));
        add(translator.Relabel(ChoicesText(page, language)));
        if (!step.text.empty() && CaptionLines(step.text, slide_text) <= free_lines)
            caption.insert(caption.begin(), step.text);
        return caption;
    }
    std::string text;
    for (const std::size_t end : raft::SentenceEnds(step.text)) {
        if (page.is_open_question || page.solution_was_shown || step.summary != nullptr ||
            !step.title.empty() || text.empty() ||
            CaptionLines(step.text.substr(0, end), slide_text) <= 2)
            text = step.text.substr(0, end);
    }
    add(text);
    return caption;
}

// Summarizes what has happened since the previous step.
std::string EventsText(const SlideStep& step, raft::Language language) {
    if (!step.previous_event) return "";
    raft::sim::History& history = step.run->history();
    raft::LocalizedText events;
    for (const raft::explain::SummaryStep& part :
         raft::explain::Summarize(history, *step.previous_event, history.cluster().last_event())
             .steps)
        events = raft::sim::JoinSentences(events, part.text);
    if (events.empty()) return "";
    return raft::FormatText(_("Main events of this step: {events}"), {{"events", events}})
        .In(language);
}

// Returns the answer to the step's question or the solution of its task; "" if there is none. This
// moves the run past the step.
std::string RevealAnswer(const SlideStep& step, raft::Language language) {
    using State = raft::course::Narration::State;
    const raft::course::Narration page = step.run->narration();
    std::string answer;
    if (page.state == State::kTask) {
        raft::LocalizedText actions;
        for (const raft::sim::Command& command : page.solution) {
            if (KindOf(command) != raft::sim::CommandKind::kAction) continue;
            actions = raft::sim::JoinSentences(actions, raft::explain::SentenceOf(command));
        }
        answer = actions.In(language);
    } else if (page.state == State::kQuestion && !page.answer_chooses_rule && !page.asks_for_step) {
        // Without a slide title, the first request only closes the vote.
        core::LessonPlayer& lesson = step.run->lesson();
        lesson.NextPage();
        answer = lesson.lesson_runner().judged_answer().correct_answer.In(language);
        if (answer.empty()) {
            lesson.NextPage();
            answer = step.run->narration().judged_answer.correct_answer.In(language);
        }
    }
    if (answer.empty()) return "";
    return raft::FormatText(_("Answer: {answer}"), {{"answer", raft::LocalizedText(answer)}})
        .In(language);
}

// REQUIRES: the step has been drawn, because this advances its run.
std::vector<std::string> NotesOf(const SlideStep& step, const std::string& state_description,
                                 raft::Language language) {
    const raft::course::Narration page = step.run->narration();
    const raft::explain::Translator translator = step.TranslatorFor(language);
    std::vector<std::string> notes{step.text, translator.Say(page.prompt),
                                   translator.Relabel(ChoicesText(page, language))};
    std::vector<std::string> speaker_notes;
    const auto& lines = step.run->script().script.lines;
    for (std::size_t i = step.first_line; i < step.end_line; ++i) {
        if (const auto* const note = lines[i].command.As<raft::sim::SpeakerNote>())
            speaker_notes.push_back(translator.Say(note->text));
    }
    if (speaker_notes.empty() && page.slide.bullet_points.empty())
        speaker_notes = {translator.Relabel(EventsText(step, language)), state_description};
    notes.push_back(translator.Relabel(RevealAnswer(step, language)));
    notes.insert(notes.end(), speaker_notes.begin(), speaker_notes.end());
    std::erase(notes, "");
    return notes;
}

// ---- Figures ----

// Whether the step shows `part`. A lesson hides what it has not introduced, or what it asks about.
bool StepShows(const SlideStep& step, ScreenPart part) {
    const raft::course::Narration page = step.run->narration();
    return !HasLessonLayout(page.kind) || !page.visible_parts || page.played_server ||
           std::ranges::count(*page.visible_parts, part) > 0;
}

// Whether a text of the script is `about` this part of the picture.
bool IsAbout(const core::LoadedScript& script, ScreenPart part) {
    return std::ranges::any_of(script.script.lines, [&](const raft::sim::Script::Line& line) {
        const auto* const say = line.command.As<raft::sim::Say>();
        return say != nullptr && std::ranges::count(say->subjects, part) > 0;
    });
}

// Returns whether `steps` are those of a summary whose logs are too long to show each command.
bool NeedsFolding(std::span<const SlideStep> steps) {
    const auto has_long_log = [](const raft::sim::Server& server) {
        constexpr raft::Index kUnfoldedMax = 8;
        return server.node().log().last_index() > kUnfoldedMax;
    };
    return std::ranges::any_of(steps, [&](const SlideStep& step) {
        return step.summary != nullptr &&
               std::ranges::any_of(step.run->cluster().servers(), has_long_log);
    });
}

// Usually the cluster, and beside it the script's own view if that suits a slide, or else the logs.
std::vector<views::ViewKind> DefaultViews(std::span<const SlideStep> steps,
                                          const core::LoadedScript& script) {
    constexpr views::ViewKind kRing = views::ViewById("ring");
    constexpr views::ViewKind kLogs = views::ViewById("logs");
    const auto tab = views::FindViewById(script.dock_view_id);
    const auto place = tab ? views::RowOf(*tab).slide_place : views::SlidePlace::kNowhere;
    if (place == views::SlidePlace::kAlone) return {*tab};
    if (place == views::SlidePlace::kBesideRing) return {kRing, *tab};
    if (steps.front().summary != nullptr && !steps.front().summary->shows_logs) return {kRing};
    if (NeedsFolding(steps)) return {kLogs};
    // In a scenario about elections, the leader's no-op entry alone does not call for the logs.
    const bool ignores_noop_entry =
        IsBuiltinScenario(script) && !IsAbout(script, ScreenPart::kLogs);
    const auto has_logs = [&](const SlideStep& step) {
        return StepShows(step, ScreenPart::kLogs) &&
               std::ranges::any_of(step.run->cluster().servers(), [&](const auto& server) {
                   const raft::Log& log = server.node().log();
                   const bool has_only_noop =
                       log.first_index() == 1 && log.last_index() == 1 && log.At(1).is_noop();
                   return log.last_index() > 0 && !(ignores_noop_entry && has_only_noop);
               });
    };
    const auto has_ring = [](const SlideStep& step) { return StepShows(step, ScreenPart::kRing); };
    if (std::ranges::none_of(steps, has_logs)) return {kRing};
    if (std::ranges::none_of(steps, has_ring)) return {kLogs};
    return {kRing, kLogs};
}

// Returns the views that one step needs, whatever the others show; empty if it has no such need.
std::vector<views::ViewKind> OwnViews(const SlideStep& step, const DeckPart& part) {
    constexpr views::ViewKind kRing = views::ViewById("ring");
    constexpr views::ViewKind kLogs = views::ViewById("logs");
    if (!part.views.empty()) return part.views;
    const raft::course::Narration page = step.run->narration();
    if (const auto named_view = views::FindViewById(page.slide.view_id)) return {*named_view};
    const auto shows = [&](ScreenPart wanted) {
        return page.visible_parts && std::ranges::count(*page.visible_parts, wanted) > 0;
    };
    std::vector<views::ViewKind> required_views;
    if (!page.slide.title.empty()) {
        if (shows(ScreenPart::kRing)) required_views.push_back(kRing);
        if (shows(ScreenPart::kLogs)) required_views.push_back(kLogs);
    } else if (shows(ScreenPart::kDisks) && !HasLessonLayout(page.kind)) {
        // The tables of the disks leave no room for the logs beside them.
        required_views = {page.IsAbout(ScreenPart::kLogs) ? kLogs : kRing};
    } else if (page.asks_about_commit && part.script.dock_view_id == "members") {
        required_views = {kRing, kLogs};  // That view counts the replicas.
    }
    return required_views;
}

// How the slides of a section are laid out.
struct SectionLayout {
    Vec2 figure_size{};
    // Pixels per drawing unit in the logs. At 1.5, their smallest text is 2.5% of a slide's height.
    float logs_scale = 1.5F;
    // The script has chosen the title and the content of these slides.
    bool has_slide_title = false;
    float choices_width = 0;  // Reserved right of the figure for a question's choices.

    // The scale and the height of the strip for the legend and the banner.
    [[nodiscard]] float strip_scale() const { return std::min(logs_scale, 2.1F); }
    [[nodiscard]] float strip_height() const { return 12 * strip_scale() + 12; }
};

FigureOptions FigureOptionsOf(std::span<const SlideStep> steps, const DeckPart& part,
                              bool has_slide_title, const DeckOptions& deck) {
    FigureOptions options{.views = OwnViews(steps.front(), part),
                          .hidden_parts = deck.hidden_parts};
    if (options.views.empty()) options.views = DefaultViews(steps, part.script);
    // The views lay themselves out for this printed width, and are then enlarged.
    options.width_mm = options.views.size() > 1 ? 106 : 220;
    if (has_slide_title && steps.front().run->narration().visible_parts) return options;
    // A lesson chooses its own marks. Elsewhere, some are shown only where they are the topic.
    const raft::explain::Summary* const summary = steps.front().summary;
    if (!HasLessonLayout(part.script.kind) && !IsAbout(part.script, ScreenPart::kProgress) &&
        (summary == nullptr || !summary->shows_next_indexes))
        options.hidden_parts.push_back(ScreenPart::kProgress);
    if (IsBuiltinScenario(part.script) && !IsAbout(part.script, ScreenPart::kClients))
        options.hidden_parts.push_back(ScreenPart::kClients);
    return options;
}

// Makes the logs look as in the figure of `summary`, where they fold and are labeled in place.
void FoldLogs(const raft::explain::Summary& summary, FigureOptions& options,
              SectionLayout& layout) {
    options.hidden_parts.push_back(ScreenPart::kLegend);
    options.hidden_parts.push_back(summary.shows_commit_indexes ? ScreenPart::kCommitted
                                                                : ScreenPart::kCommit);
    if (options.views != std::vector{views::ViewById("logs")}) return;
    options.hidden_parts.push_back(ScreenPart::kVotes);
    options.width_mm = 110;
    layout.logs_scale = 2.8F;
}

// Returns the size that the logs should fill, in drawing units.
Vec2 LogsSize(const FigureOptions& options, const SectionLayout& layout) {
    constexpr float kMargins = 8;
    // With the full height, a cluster that has a slide to itself would become a narrow circle, with
    // no room for notes between its servers. It is enlarged when it is placed.
    constexpr float kRingHeightCut = 32;
    const bool is_ring_alone =
        layout.has_slide_title && options.views == std::vector{views::ViewById("ring")};
    const float share = options.views.size() == 1 ? 0.95F : 0.47F;
    return Vec2{(layout.figure_size.x - layout.choices_width) * share,
                layout.figure_size.y - layout.strip_height() - kMargins -
                    (is_ring_alone ? kRingHeightCut : 0)} *
           (1 / layout.logs_scale);
}

// Where the drawings of one view go on all slides of a section.
struct ViewPlacement {
    Rect bounds{};     // Of the view at all steps together, in its own coordinates.
    float height = 0;  // The height that it may take up on the slide.
    bool is_logs_view = false;
    Vec2 origin{};
    float scale = 1;

    // Returns `bounds` in the coordinates of the picture.
    [[nodiscard]] Rect box() const {
        return {origin + bounds.min * scale, origin + bounds.max * scale};
    }
};

// Sets the origins and scales, so that the views stand side by side within `width`. They have the
// same scale, except that none exceeds its height, and that the logs keep `logs_scale` until the
// other views are half as large.
void PlaceViews(std::span<ViewPlacement> placements, float width, float logs_scale) {
    constexpr float kGapMin = 32;
    constexpr float kMargin = 10;  // Above and below.
    const auto count = static_cast<float>(placements.size());
    const float available_width = std::max(width - (count - 1) * kGapMin, width / 2);
    float used_width = 0;
    for (float scale = count > 1 ? 2 : 2.6F; used_width == 0 || used_width > available_width;
         scale *= 0.98F) {
        used_width = 0;
        for (ViewPlacement& placement : placements) {
            const float height = placement.height - (placement.is_logs_view ? 0 : 2 * kMargin);
            placement.scale =
                std::min(placement.is_logs_view ? std::min(logs_scale, 2 * scale) : scale,
                         height / placement.bounds.height());
            used_width += placement.bounds.width() * placement.scale;
        }
    }
    // The spare width is divided evenly among the gaps and the two margins.
    const float extra_gap = (available_width - used_width) / (count + 1);
    float left = extra_gap;
    for (ViewPlacement& placement : placements) {
        placement.origin =
            Vec2{left, placement.height / 2} -
            Vec2{placement.bounds.min.x, placement.bounds.center().y} * placement.scale;
        left += placement.bounds.width() * placement.scale + extra_gap +
                (width - available_width) / std::max(count - 1, 1.0F);
    }
}

// Returns the union of the bounds of one view at all `steps`. It is never empty.
Rect BoundsAtAllSteps(std::span<const FigureSteps::Step> steps, std::size_t view) {
    std::optional<Rect> bounds;
    for (const FigureSteps::Step& step : steps) {
        if (step.views[view]->bounding_boxes().empty()) continue;
        const Rect step_bounds = step.views[view]->Bounds();
        bounds = render::Union(bounds.value_or(step_bounds), step_bounds);
    }
    return bounds.value_or(Rect()).Inset(-2);
}

// Puts the views of a section's steps into their slides' pictures. A strip at the bottom has the
// legend below the logs, and the banner of an injected bug on the left.
class PictureComposer {
  public:
    // `questions` are those of `steps` whose slides list choices, open or answered.
    PictureComposer(std::span<const FigureSteps::Step> steps,
                    std::span<const FigureSteps::Step> questions, const FigureOptions& options,
                    const SectionLayout& layout)
        : layout_(layout),
          has_banner_(std::ranges::any_of(steps, [](const FigureSteps::Step& step) {
              return !step.bug_banner->bounding_boxes().empty();
          })) {
        // A legend that is wider than the logs extends below the other views.
        float legend_width = 0;
        for (const FigureSteps::Step& step : steps) {
            if (!step.legend->bounding_boxes().empty())
                legend_width = std::max(legend_width, step.legend->Bounds().width() *
                                                          layout.strip_scale() / layout.logs_scale);
        }
        has_long_legend_ = legend_width > LogsSize(options, layout).x;
        for (std::size_t view = 0; view < options.views.size(); ++view) {
            const bool is_logs = options.views[view] == views::ViewById("logs");
            Rect bounds = BoundsAtAllSteps(steps, view);
            if (is_logs && !has_long_legend_ && questions.empty())
                bounds.max.x = std::max(bounds.max.x, bounds.min.x + legend_width);
            const bool above_strip = has_banner_ || has_long_legend_ || is_logs;
            placements_.push_back(
                {bounds, above_strip ? HeightAboveStrip() : layout.figure_size.y, is_logs});
        }
        Place(layout.figure_size.x);
        if (questions.empty()) return;
        // Slides without choices may use the choices' area.
        ViewPlacement& last = placements_.back();
        last.bounds.max.x = std::max(BoundsAtAllSteps(questions, placements_.size() - 1).max.x,
                                     last.bounds.max.x - layout.choices_width / last.scale);
        Place(layout.figure_size.x - layout.choices_width);
    }

    // Moves and shrinks the views, but only if those of `step` would extend beyond the picture,
    // or into a legend or banner that the slides do not have.
    void MakeRoomFor(const FigureSteps::Step& step) {
        bool fits = true;
        for (std::size_t view = 0; view < placements_.size(); ++view) {
            ViewPlacement& placement = placements_[view];
            const Rect bounds = BoundsAtAllSteps({&step, 1}, view);
            const Rect room =
                Rect{{}, {layout_.figure_size.x, placement.height}}.Inset(-kOverhangMax);
            if (room.Contains(placement.origin + bounds.min * placement.scale) &&
                room.Contains(placement.origin + bounds.max * placement.scale))
                continue;
            placement.bounds = render::Union(placement.bounds, bounds);
            fits = false;
        }
        if (!fits) Place(layout_.figure_size.x);
        if (!has_banner_ && !step.bug_banner->bounding_boxes().empty()) {
            has_banner_ = true;
        } else if (LegendReachesOtherView(step)) {
            has_long_legend_ = true;
        } else {
            return;
        }
        for (ViewPlacement& placement : placements_) placement.height = HeightAboveStrip();
        Place(layout_.figure_size.x);
    }

    // With `hides_logs`, logs that stand beside another view are left out.
    [[nodiscard]] views::SlidePicture Compose(const FigureSteps::Step& step, bool hides_logs,
                                              SlideText& slide_text) const {
        const Vec2 size = layout_.figure_size;
        const auto drawing = slide_text.NewDrawing(size);
        views::SlidePicture picture{drawing};
        std::optional<Rect> bounds;
        for (std::size_t view = 0; view < placements_.size(); ++view) {
            const ViewPlacement& placement = placements_[view];
            const auto placed = [&](Vec2 at) { return placement.origin + at * placement.scale; };
            const Rect box = placement.box();
            bounds = render::Union(bounds.value_or(box), box);
            if (placement.is_logs_view && hides_logs && placements_.size() > 1) continue;
            step.views[view]->DrawOn(*drawing, placement.origin, placement.scale);
            for (const views::HitArea& area : step.hit_areas[view]) {
                picture.hit_areas.push_back({area.target, placed(area.from), placed(area.to),
                                             area.radius * placement.scale});
            }
            if (!placement.is_logs_view) continue;
            const float bottom =
                has_banner_ || has_long_legend_ ? size.y : box.max.y + layout_.strip_height();
            // In a state that was not measured, the logs view may extend over the legend's place.
            if (placed(step.views[view]->Bounds().max).y >
                bottom - layout_.strip_height() + kOverhangMax)
                continue;
            // The banner has the left half.
            DrawSmall(*drawing, *step.legend, has_banner_ ? size.x : box.center().x, bottom);
        }
        DrawSmall(*drawing, *step.bug_banner, 0, size.y);
        picture.bounds = render::Union(bounds.value_or(Rect()), drawing->Bounds());
        picture.choices_width = layout_.choices_width;
        return picture;
    }

  private:
    static constexpr float kOverhangMax = 12;  // Into a margin or a gap.

    [[nodiscard]] float HeightAboveStrip() const {
        // The banner has a frame, and is tilted.
        const float factor = has_banner_ && layout_.has_slide_title ? 1.7F : 1;
        return layout_.figure_size.y - layout_.strip_height() * factor;
    }

    // Returns whether the legend of `step` extends below a view that leaves no room for it.
    [[nodiscard]] bool LegendReachesOtherView(const FigureSteps::Step& step) const {
        const auto logs = std::ranges::find_if(placements_, &ViewPlacement::is_logs_view);
        if (has_banner_ || has_long_legend_ || logs == placements_.end() ||
            step.legend->bounding_boxes().empty())
            return false;
        const Rect legend = SmallBox(*step.legend, logs->box().center().x, layout_.figure_size.y);
        return std::ranges::any_of(placements_, [&](const ViewPlacement& other) {
            return !other.is_logs_view && other.box().min.x < legend.max.x &&
                   legend.min.x < other.box().max.x;
        });
    }

    void Place(float width) {
        // Short logs that have a slide to themselves are enlarged to fill it.
        const bool may_enlarge = layout_.has_slide_title && placements_.size() == 1;
        PlaceViews(placements_, width, layout_.logs_scale * (may_enlarge ? 1.4F : 1));
    }

    [[nodiscard]] float SmallScale(const render::DisplayList& item) const {
        const float available_width = layout_.figure_size.x * (has_banner_ ? 0.49F : 0.98F);
        return std::min(layout_.strip_scale(),
                        available_width / std::max(item.Bounds().width(), 1.0F));
    }

    // Returns the box of `item`, centered on `x` as far as the edges allow, and ending at `bottom`.
    [[nodiscard]] Rect SmallBox(const render::DisplayList& item, float x, float bottom) const {
        const Rect bounds = item.Bounds();
        const float figure_width = layout_.figure_size.x;
        const float scale = SmallScale(item);
        const float width = bounds.width() * scale;
        const float left = std::clamp(x - width / 2, 2.0F, figure_width - width - 2);
        return {{left, bottom - 2 - bounds.height() * scale}, {left + width, bottom - 2}};
    }

    void DrawSmall(render::Canvas& canvas, const render::DisplayList& item, float x,
                   float bottom) const {
        const float scale = SmallScale(item);
        item.DrawOn(canvas, SmallBox(item, x, bottom).min - item.Bounds().min * scale, scale);
    }

    SectionLayout layout_;
    bool has_banner_;
    bool has_long_legend_ = false;
    std::vector<ViewPlacement> placements_{};
};

// The slides of consecutive steps that have the same layout.
struct Section {
    std::vector<views::SlideContent> slides{};  // Not numbered yet.
    std::vector<std::string> alt_texts{};       // Of their pictures.
    std::vector<raft::LocalizedText> warnings{};
    std::vector<views::ViewKind> shown_views{};  // Empty without a `composer`.
    // If the pictures show the cluster, these draw its other states.
    std::optional<PictureComposer> composer{};
    decltype(FigureSteps::draw_other_state) draw_other_state{};
};

views::UiState SlideUiState(const DeckPart& part, const DeckOptions& options) {
    views::UiState ui;
    ui.settings.theme = options.theme;
    ui.scale = 1 / render::MakeTheme(ui.settings.theme).scale;
    ui.settings.language = options.language;
    ui.settings.uses_classroom_names = part.script.use_student_names;
    return ui;
}

// A step is about its messages until they have had a result, such as an election or a commit. A
// lesson or a slide with a title chooses its own marks. `previous` is the step before, or null.
bool IsAboutMessages(const SlideStep& step, const FigureStep* previous) {
    using namespace raft::explain::facts;
    if (step.summary != nullptr) return step.summary->shows_messages;
    const raft::course::Narration page = step.run->narration();
    if (HasLessonLayout(page.kind) || !page.slide.title.empty() || !page.prompt.empty())
        return true;
    raft::explain::BranchMilestones milestones;
    milestones.Update(step.run->history(), step.run->document().recent_events());
    if (milestones.past().empty()) return true;
    const raft::explain::Fact& latest = milestones.past().back();
    if (latest.event <= step.previous_event) {
        return previous == nullptr || previous->is_about_messages ||
               previous->run->history().now() != step.run->history().now();
    }
    return latest.Is<Requested, Campaigned, VoteDenied>() || latest.Is(Acted::Kind::kMessageFault);
}

// Adds the pictures of the cluster to the slides of `section`, one per step.
Result<Done> DrawClusterPictures(std::span<const SlideStep> steps, const DeckPart& part,
                                 const DeckOptions& options, SectionLayout layout,
                                 SlideText& slide_text, Section& section) {
    std::vector<FigureStep> wanted;
    for (const SlideStep& step : steps) {
        wanted.push_back({step.run.get(), step.first_line, step.end_line,
                          IsAboutMessages(step, wanted.empty() ? nullptr : &wanted.back())});
    }
    views::UiState ui = SlideUiState(part, options);
    FigureOptions figure_options = FigureOptionsOf(steps, part, layout.has_slide_title, options);
    if (layout.has_slide_title && figure_options.views.size() == 1) {
        // The largest scale at which five logs, or the names of the roles, fit.
        const bool is_logs = figure_options.views[0] == views::ViewById("logs");
        layout.logs_scale = is_logs ? 2.1F : 2.2F;
        const bool is_upright = layout.figure_size.y > layout.figure_size.x;
        figure_options.width_mm = is_upright ? 90 : is_logs ? 135 : 147;
    }
    if (NeedsFolding(steps) &&
        std::ranges::count(figure_options.views, views::ViewById("logs")) > 0) {
        FoldLogs(*steps.front().summary, figure_options, layout);
        for (FigureStep& step : wanted) step.folds_logs = true;
        ui.show_state_machines = steps.front().summary->shows_values;
    }
    const auto draw = [&] {
        for (std::size_t i = 0; i < steps.size(); ++i) {
            if (steps[i].mark != nullptr &&
                !core::CanDrawMark(figure_options.views, *steps[i].mark))
                wanted[i].end_line = steps[i].end_line - 1;
        }
        return DrawSlidePictures(wanted, ui, figure_options, LogsSize(figure_options, layout));
    };
    auto drawn = draw();
    if (!drawn.ok() && wanted.front().folds_logs) {
        figure_options.width_mm *= 3;  // Logs of many different lengths need a column for each.
        drawn = draw();
    }
    if (!drawn.ok() && part.views.empty() && figure_options.views.size() > 1) {
        const raft::LocalizedText warning = raft::FormatText(
            _("the {view} view does not fit beside the cluster and was left out; try "
              "{file}:{view}"),
            {{"view", views::RowOf(figure_options.views.back()).id},
             {"file", part.script.path_or_id}});
        section.warnings.push_back(ErrorIn(part.script, warning).message);
        figure_options.views.pop_back();
        drawn = draw();
    }
    if (const std::size_t end = steps.front().end_line; !drawn.ok()) {
        return end == 0 || steps.front().run->narration().page == 0
                   ? ErrorIn(part.script, drawn.error())
                   : ErrorIn(part.script, part.script.script.lines[end - 1], drawn.error());
    }
    for (const raft::LocalizedText& warning : drawn.value().warnings)
        section.warnings.push_back(ErrorIn(part.script, warning).message);
    const std::vector<FigureSteps::Step>& drawn_steps = drawn.value().steps;
    std::vector<FigureSteps::Step> questions;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (!section.slides[i].listed_choices().empty()) questions.push_back(drawn_steps[i]);
    }
    const PictureComposer& composer =
        section.composer.emplace(drawn_steps, questions, figure_options, layout);
    for (std::size_t i = 0; i < steps.size(); ++i) {
        // Unless the views were chosen, the logs stay hidden while a lesson hides them.
        const bool hides_logs = part.views.empty() && !StepShows(steps[i], ScreenPart::kLogs);
        section.slides[i].picture = composer.Compose(drawn_steps[i], hides_logs, slide_text);
        section.alt_texts[i] = drawn_steps[i].alt_text;
    }
    section.shown_views = figure_options.views;
    section.draw_other_state = drawn.value().draw_other_state;
    return Done{};
}

// Returns the pages before `recap` that have a picture of the same cluster: the last six at most,
// since more would be too small to read.
std::vector<SlideStep> StepsToRecap(const SlideStep& recap, raft::Language language) {
    constexpr std::size_t kStepsMax = 6;
    const core::LoadedScript& script = recap.run->script();
    const auto cluster_count = ClusterCountAt(script.script, recap.end_line);
    std::vector<SlideStep> steps;
    for (std::size_t page = recap.run->narration().page; page > 1 && steps.size() < kStepsMax;) {
        auto step = StepOfPage(script, --page, language);
        if (!step || ClusterCountAt(script.script, step->end_line) != cluster_count) break;
        const raft::course::Narration::Slide slide = step->run->narration().slide;
        if (slide.bullet_points.empty() && slide.view_id.empty())
            steps.insert(steps.begin(), std::move(*step));
    }
    return steps;
}

// Gives the slides of `section` the logs of `steps` side by side, each below its slide's title, in
// a picture of `size` pixels. REQUIRES: `steps` is not empty.
Result<Done> DrawRecap(std::span<const SlideStep> steps, const DeckPart& part,
                       const DeckOptions& options, Vec2 size, SlideText& slide_text,
                       Section& section) {
    constexpr float kLogsScale = 1.5F;
    constexpr float kGap = 20;
    constexpr float kTextSize = 30;
    constexpr float kTitleHeight = 3.5F * kTextSize;  // A heading, two lines and a gap.
    const render::Theme& theme = slide_text.theme();
    const float pitch = (size.x + kGap) / static_cast<float>(steps.size());
    const Vec2 room{pitch - kGap, size.y - kTitleHeight - kGap};
    std::vector<FigureStep> wanted;  // Without the annotations, for which there is no room.
    for (const SlideStep& step : steps) wanted.push_back({.run = step.run.get(), .is_panel = true});
    const FigureOptions figure_options{.views = {views::ViewById("logs")},
                                       .hidden_parts = options.hidden_parts};
    const auto drawn = DrawSlidePictures(wanted, SlideUiState(part, options), figure_options,
                                         room * (1 / kLogsScale));
    if (!drawn.ok()) return ErrorIn(part.script, drawn.error());
    const Rect bounds = BoundsAtAllSteps(drawn.value().steps, 0);
    const float scale = std::min(room.x / bounds.width(), room.y / bounds.height());
    std::vector<std::shared_ptr<const render::DisplayList>> panels;
    std::string alt_text;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const auto drawing = slide_text.NewDrawing({room.x, size.y});
        const Vec2 corner{0, kGap / 2};
        const std::string title =
            steps[i].TranslatorFor(options.language).Say(steps[i].run->narration().slide.title);
        const auto [heading, topic] = views::SplitPoint(title);
        render::DrawEllipsized(*drawing, corner + Vec2{0, kTextSize / 2}, heading,
                               {theme.accent, kTextSize, render::FontKind::kSemiBold}, room.x);
        const render::TextStyle style{theme.text, kTextSize};
        slide_text.Draw(*drawing, corner + Vec2{0, kTextSize},
                        slide_text.Shorten(std::string(topic), style, room.x, 2), style, room.x);
        const FigureSteps::Step& step = drawn.value().steps[i];
        step.views[0]->DrawOn(*drawing, corner + Vec2{0, kTitleHeight} - bounds.min * scale, scale);
        panels.push_back(drawing);
        alt_text += (i > 0 ? " " : "") + title + ". " + step.alt_text;
    }
    const auto arrange = [&](std::size_t row_count) {
        const std::size_t column_count = (panels.size() + row_count - 1) / row_count;
        auto grid = slide_text.NewDrawing({pitch * static_cast<float>(column_count) - kGap,
                                           size.y * static_cast<float>(row_count)});
        for (std::size_t i = 0; i < panels.size(); ++i) {
            const std::size_t row = i / column_count;
            const std::size_t column = i % column_count;
            const Vec2 at{pitch * static_cast<float>(column), size.y * static_cast<float>(row)};
            panels[i]->DrawOn(*grid, at);
            if (column == 0) continue;
            grid->Line(at + Vec2{-kGap / 2, kGap / 2}, at + Vec2{-kGap / 2, size.y - kGap / 2},
                       {theme.border, 2});
        }
        return grid;
    };
    views::SlidePicture picture{arrange(1), {{}, size}};
    if (panels.size() > 1) picture.upright_drawing = arrange(2);
    for (views::SlideContent& slide : section.slides) slide.picture = picture;
    std::ranges::fill(section.alt_texts, alt_text);
    return Done{};
}

// Returns the step's slide without its picture.
views::SlideContent SlideTextsOf(const SlideStep& step, const SlideText& slide_text,
                                 raft::Language language) {
    const raft::course::Narration page = step.run->narration();
    if (!page.slide.title.empty()) return views::SlideContentOf(page, step.TranslatorFor(language));
    // A script's title, such as "Replicated is not committed", could answer a question.
    const raft::LocalizedText title =
        page.is_open_question ? _("Question") : step.run->script().title;
    views::SlideContent slide{.title = title.In(language),
                              .caption = CaptionOf(step, slide_text, language)};
    if (!step.title.empty()) slide.title = step.title;
    std::size_t line_count = 0;
    for (const std::string& paragraph : slide.caption)
        line_count += CaptionLines(paragraph, slide_text);
    slide.has_long_caption = line_count > 2;
    return slide;
}

Rect FigureBoxOf(const views::SlideContent& slide) {
    return (slide.has_long_caption ? views::kLongCaptionBoxes : views::kShortCaptionBoxes).figure;
}

// Warns of the annotations among the lines from index `first` to `end`, and of the speaker notes
// too if the lines belong to no slide.
void WarnOfUnusedLines(const core::LoadedScript& script, std::size_t first, std::size_t end,
                       bool lacks_slide, std::vector<raft::LocalizedText>& warnings) {
    const raft::MsgId reason =
        lacks_slide
            ? _("no slide follows this line, so it was left out; move it before a say or an ask")
            : _("this slide has no picture of the cluster, so the mark was left out");
    for (std::size_t i = first; i < end; ++i) {
        const raft::sim::Script::Line& line = script.script.lines[i];
        if (line.command.Is<raft::sim::Annotation>() ||
            (lacks_slide && line.command.Is<raft::sim::SpeakerNote>()))
            warnings.push_back(ErrorIn(script, line, reason).message);
    }
}

// REQUIRES: `steps` is not empty, and all of them have the same layout.
Result<Section> DrawSection(std::span<const SlideStep> steps, const DeckPart& part,
                            const DeckOptions& options, SlideText& slide_text) {
    constexpr Vec2 kUprightFigureSize{800, 820};
    Section section{.alt_texts = std::vector<std::string>(steps.size())};
    const raft::course::Narration::Slide first = steps.front().run->narration().slide;
    SectionLayout layout{.has_slide_title = !first.title.empty()};
    for (const SlideStep& step : steps)
        section.slides.push_back(SlideTextsOf(step, slide_text, options.language));
    const bool has_long_caption =
        std::ranges::any_of(section.slides, &views::SlideContent::has_long_caption);
    for (views::SlideContent& slide : section.slides) {
        slide.has_long_caption = has_long_caption;
        layout.choices_width =
            std::max(layout.choices_width,
                     views::WidthOfChoices(slide_text.metrics(), slide.listed_choices()));
    }
    const Rect box = FigureBoxOf(section.slides.front());
    layout.figure_size = box.max - box.min;
    const bool is_recap =
        first.view_id == NameOf(raft::sim::SlideTitle::View::kRecap) && part.views.empty();
    if (options.is_upright && !first.view_id.empty() && !is_recap) {
        layout.figure_size = kUprightFigureSize;
        layout.choices_width = 0;  // They are below the picture.
    }
    const bool is_diagram = part.views.empty() && views::IsSlideDiagram(first.view_id);
    if (is_diagram || !first.bullet_points.empty())
        WarnOfUnusedLines(part.script, steps.front().first_line, steps.back().end_line, false,
                          section.warnings);
    if (!first.bullet_points.empty()) return section;
    if (is_diagram) {
        const auto drawing = slide_text.NewDrawing(layout.figure_size);
        const Rect area{{}, layout.figure_size - Vec2{layout.choices_width, 0}};
        views::DrawSlideDiagram(slide_text.theme(), *drawing, first.view_id, options.language,
                                area);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            section.slides[i].picture = {drawing, area};
            section.alt_texts[i] = section.slides[i].title;
        }
        return section;
    }
    for (std::size_t i = 0; i < steps.size(); ++i) {
        section.slides[i].example =
            layout.has_slide_title ? steps[i].example.ForTitledSlide() : steps[i].example;
    }
    if (section.slides.front().example.is_numbered)
        layout.figure_size.y -= views::kExampleLabelHeight;
    const std::vector<SlideStep> earlier_steps =
        is_recap ? StepsToRecap(steps.front(), options.language) : std::vector<SlideStep>();
    const auto drawn =
        earlier_steps.empty()
            ? DrawClusterPictures(steps, part, options, layout, slide_text, section)
            : DrawRecap(earlier_steps, part, options,
                        layout.figure_size - Vec2{layout.choices_width, 0}, slide_text, section);
    if (!drawn.ok()) return Error{drawn.error()};
    return section;
}

// Returns whether `step` lists the choices of a question, and the next step is not its answer.
bool LacksAnswerSlide(const SlideStep& step) {
    const raft::course::Narration page = step.run->narration();
    return !page.slide.title.empty() && !page.choices.empty() &&
           !raft::course::ExplainedNext(step.run->script().script, step.end_line);
}

// Sets the layout of `slide`, and the drawing of its figure, from its content.
void DrawSlideParts(Slide& slide, raft::Language language, SlideText& slide_text) {
    slide.layout = views::DrawWholeSlide(slide_text.context(), *slide_text.NewDrawing(kSlideSize),
                                         slide.content, language);
    if (!slide.content.bullet_points.empty()) return;
    const Rect box = FigureBoxOf(slide.content);
    const Figure blank = slide_text.Blank(box.max - box.min);
    slide.figure.drawing = blank.drawing;
    slide.figure.width_mm = blank.width_mm;
    views::DrawSlideFigure(slide_text.context(), *blank.drawing, slide.content, language,
                           blank.drawing->area());
}

std::size_t LastNumberOf(const Deck& deck) {
    return deck.slides.empty() ? 0 : deck.slides.back().content.number;
}

// Repeats the last slide, that of `step`, with its right choices marked. As in Present mode, it
// keeps its number. REQUIRES: `RevealAnswer(step)` has been called.
void RepeatWithAnswer(const SlideStep& step, SlideText& slide_text, Deck& deck) {
    Slide slide = deck.slides.back();
    slide.content.choices = SlideTextsOf(step, slide_text, deck.language).choices;
    if (std::ranges::none_of(slide.content.choices, &views::SlideChoice::is_marked)) return;
    DrawSlideParts(slide, deck.language, slide_text);
    deck.slides.push_back(std::move(slide));
}

// Appends the slides of steps that have the same layout.
Result<Done> AddSection(std::span<const SlideStep> steps, const DeckPart& part,
                        const DeckOptions& options, SlideText& slide_text, Deck& deck) {
    const auto drawn = DrawSection(steps, part, options, slide_text);
    if (!drawn.ok()) return Error{drawn.error()};
    const Section& section = drawn.value();
    deck.warnings.insert(deck.warnings.end(), section.warnings.begin(), section.warnings.end());
    const std::size_t section_index =
        deck.slides.empty() ? 0 : deck.slides.back().cluster_section_index + 1;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const std::size_t number = LastNumberOf(deck) + 1;
        Slide& slide = deck.slides.emplace_back(
            Slide{.content = section.slides[i], .cluster_section_index = section_index});
        slide.content.number = number;
        DrawSlideParts(slide, options.language, slide_text);
        slide.figure.title = slide.content.title;
        slide.figure.alt_text = section.alt_texts[i];
        if (!slide.content.choices.empty())
            slide.figure.alt_text +=
                " " + steps[i]
                          .TranslatorFor(options.language)
                          .Relabel(ChoicesText(steps[i].run->narration(), options.language));
        const bool lacks_answer = LacksAnswerSlide(steps[i]);
        slide.speaker_notes = NotesOf(steps[i], section.alt_texts[i], options.language);
        if (lacks_answer) RepeatWithAnswer(steps[i], slide_text, deck);
    }
    return Done{};
}

// Returns whether the choices on the slide of `step`, a question or its answer, must not take room
// from the slides around it. A single view has room to spare, and stays in place for the answer.
bool NeedsOwnLayout(const SlideStep& step, const DeckPart& part) {
    const raft::course::Narration page = step.run->narration();
    if (page.slide.title.empty()) return false;
    const bool has_choices = !page.choices.empty() || !page.judged_answer.choices.empty();
    return LacksAnswerSlide(step) || (has_choices && OwnViews(step, part).size() != 1);
}

// Returns whether two steps can share a layout: they show the same cluster in the same way.
bool InSameSection(const SlideStep& previous, const SlideStep& next, const DeckPart& part) {
    if (next.summary != nullptr) return true;
    const auto& lines = part.script.script.lines;
    const auto [first, end] = std::minmax(previous.end_line, next.end_line);
    const bool has_slide_title = !next.run->narration().slide.title.empty();
    for (std::size_t i = first; i < end; ++i) {
        const raft::sim::Command& command = lines[i].command;
        if (command.Is<raft::sim::MakeCluster>()) return false;
        if (has_slide_title && EffectOf(command) == raft::sim::CommandEffect::kFigureStyle)
            return false;
    }
    const auto is_text_slide = [](const SlideStep& step) {
        return !step.run->narration().slide.bullet_points.empty();
    };
    return is_text_slide(previous) == is_text_slide(next) &&
           NeedsOwnLayout(previous, part) == NeedsOwnLayout(next, part) &&
           previous.run->narration().slide.view_id == next.run->narration().slide.view_id &&
           OwnViews(previous, part) == OwnViews(next, part);
}

// A part of the deck, and its steps.
struct PartPlan {
    DeckPart part{};
    StepList step_list{};
    std::vector<std::size_t> step_numbers{};
};

Result<PartPlan> PlanPart(DeckPart part) {
    RemoveInvitations(part.script);
    const auto list = ListSteps(part);
    if (!list.ok()) return Error{list.error()};
    const auto numbers = SelectSteps(part, list.value().count);
    if (!numbers.ok()) return Error{numbers.error()};
    return PartPlan{std::move(part), list.value(), numbers.value()};
}

// `example` is that of the deck's last picture, and is updated.
Result<Done> AddPart(const PartPlan& plan, const DeckOptions& options, std::size_t slide_count,
                     raft::course::Example& example, SlideText& slide_text, Deck& deck) {
    std::vector<SlideStep> section;
    example.cluster_id = UINT64_MAX;  // No cluster is shared with the previous part.
    for (const std::size_t number : plan.step_numbers) {
        if (options.on_progress)
            options.on_progress(LastNumberOf(deck) + section.size() + 1, slide_count);
        auto step = GoToStep(plan.part.script, plan.step_list, number, plan.step_numbers.size(),
                             options.language);
        if (!step.ok()) return Error{step.error()};
        const core::Run& run = *step.value().run;
        // A step that only asks the student for an action would be a slide without any text.
        if (const raft::course::Narration page = run.narration();
            page.requested_action && page.text.empty() && page.slide.title.empty() &&
            plan.part.step_ranges.empty() && !section.empty())
            continue;
        if (!plan.step_list.has_pages || run.narration().example.number > 0) {
            using Change = raft::course::Example::Change;
            const bool is_later = example.cursor.position <= run.history().cursor().position;
            example = example.Next(ClusterCountAt(run.script().script, step.value().end_line),
                                   run.history(), run.history().cursor());
            // A summary describes one run, although each step's annotation starts a branch.
            if (step.value().summary != nullptr && is_later &&
                example.change == Change::kBackInTime)
                example.change = Change::kNone;
        }
        step.value().example = example;
        if (!section.empty() && !InSameSection(section.back(), step.value(), plan.part)) {
            if (auto added = AddSection(section, plan.part, options, slide_text, deck); !added.ok())
                return added;
            section.clear();
        }
        section.push_back(std::move(step.value()));
        if (auto solution = SolutionOf(section.back(), options.language))
            section.push_back(std::move(*solution));
    }
    const core::LoadedScript& script = plan.part.script;
    if (plan.part.step_ranges.empty() && core::HasSlideTitles(script.script))
        WarnOfUnusedLines(script, section.back().end_line, script.script.lines.size(), true,
                          deck.warnings);
    return AddSection(section, plan.part, options, slide_text, deck);
}

// ---- Present mode ----

// The slides of the script in the window. They are laid out by section, when first asked for.
class SlideShow {
  public:
    SlideShow(const core::Run& run, const views::UiState& ui)
        : part_{run.script()},
          options_{.language = ui.settings.language,
                   .theme = ui.settings.theme,
                   .is_upright = ui.shows_upright_slide},
          slide_text_(ui.settings.theme) {
        part_.script.use_student_names = ui.settings.uses_classroom_names;
    }

    [[nodiscard]] bool IsFor(const core::Run& run, const views::UiState& ui) const {
        using Line = raft::sim::Script::Line;
        return ui.settings.language == options_.language && ui.settings.theme == options_.theme &&
               ui.shows_upright_slide == options_.is_upright &&
               ui.settings.uses_classroom_names == part_.script.use_student_names &&
               std::ranges::equal(run.script().script.lines, part_.script.script.lines, {},
                                  &Line::text, &Line::text);
    }

    [[nodiscard]] std::shared_ptr<const views::SlideContent> SlideAt(std::size_t number) {
        if (!pages_.contains(number)) LayOutSection(number);
        return pages_[number].slide;
    }

    [[nodiscard]] std::shared_ptr<const views::SlidePicture> PictureOf(core::Run& run) {
        const raft::course::Narration narration = run.narration();
        const bool is_moving = run.lesson().lesson_runner().animation_end_position().has_value();
        const std::size_t number = narration.page + (is_moving ? 1 : 0);
        if (!pages_.contains(number)) moving_section_ = LayOutSection(number);
        const Page& page = pages_[number];
        if (!page.slide) return nullptr;
        const bool is_as_written = !is_moving && run.cluster().last_event() == page.last_event &&
                                   run.cluster().now() == page.time;
        if (!narration.has_left_page() && (is_as_written || !page.shows_cluster)) {
            moving_composer_.reset();
            return {page.slide, &page.slide->picture};
        }
        const auto wanted_views =
            narration.has_left_page() ? SideRunViews(run, page) : std::vector<views::ViewKind>();
        if (!moving_section_ || !moving_section_->Has(number) ||
            moving_section_->wanted_views != wanted_views) {
            moving_section_ =
                wanted_views.empty() ? LayOutSection(number) : LayOutSideRun(number, wanted_views);
            moving_composer_.reset();
        }
        if (!moving_section_ || !moving_section_->section.composer) return nullptr;
        const Section& section = moving_section_->section;
        const auto step = section.draw_other_state(run);
        if (!step.ok()) return nullptr;
        if (!moving_composer_) moving_composer_ = section.composer;
        // During an animation, tolerate an overhang: the next slide restores the layout anyway.
        if (!is_moving) moving_composer_->MakeRoomFor(step.value());
        return std::make_shared<views::SlidePicture>(
            moving_composer_->Compose(step.value(), false, slide_text_));
    }

  private:
    struct Page {
        std::shared_ptr<const views::SlideContent> slide{};  // Null if it cannot be drawn.
        bool shows_cluster = false;
        std::vector<views::ViewKind> shown_views{};
        raft::sim::EventId last_event = 0;  // The state of the cluster that the slide shows.
        raft::sim::Micros time = 0;
    };
    struct NumberedSection {
        std::size_t first_number = 0;
        Section section{};
        std::vector<views::ViewKind> wanted_views{};  // See `SideRunViews`.

        [[nodiscard]] bool Has(std::size_t number) const {
            return number >= first_number && number - first_number < section.slides.size();
        }
    };

    [[nodiscard]] std::optional<SlideStep> StepAt(std::size_t number) const {
        return StepOfPage(part_.script, number, options_.language);
    }

    // Adds the section with page `number` to `pages_`. Returns nullopt if it cannot be drawn.
    std::optional<NumberedSection> LayOutSection(std::size_t number) {
        pages_.try_emplace(number);
        std::vector<SlideStep> steps;
        for (auto step = StepAt(number);
             step && (steps.empty() || InSameSection(steps.back(), *step, part_));
             step = StepAt(number + steps.size()))
            steps.push_back(std::move(*step));
        if (steps.empty()) return std::nullopt;
        std::size_t first_number = number;
        for (auto step = StepAt(number - 1); step && InSameSection(*step, steps.front(), part_);
             step = StepAt(--first_number - 1))
            steps.insert(steps.begin(), std::move(*step));
        auto drawn = DrawSection(steps, part_, options_, slide_text_);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            Page& page = pages_[first_number + i];
            if (!drawn.ok()) continue;
            drawn.value().slides[i].number = first_number + i;
            page = {std::make_shared<views::SlideContent>(drawn.value().slides[i]),
                    drawn.value().composer.has_value(), drawn.value().shown_views,
                    steps[i].run->cluster().last_event(), steps[i].run->cluster().now()};
        }
        if (!drawn.ok()) return std::nullopt;
        return NumberedSection{first_number, std::move(drawn.value())};
    }

    // Returns the views for a side run, whose captions need the ring and, once there are entries,
    // the logs. A view that the slide names is kept. Empty if the slide's own layout suffices.
    [[nodiscard]] static std::vector<views::ViewKind> SideRunViews(const core::Run& run,
                                                                   const Page& page) {
        constexpr views::ViewKind kRing = views::ViewById("ring");
        constexpr views::ViewKind kLogs = views::ViewById("logs");
        const bool has_entries = std::ranges::any_of(
            run.cluster().servers(),
            [](const auto& server) { return server.node().log().last_index() > 0; });
        const auto& shown = page.shown_views;
        if (shown.empty() || shown == std::vector{kLogs} ||
            (shown == std::vector{kRing} && has_entries))
            return {kRing, kLogs};
        if (std::ranges::count(shown, kRing) > 0) return {};
        return shown;
    }

    // The section has no composer if it cannot be drawn.
    NumberedSection LayOutSideRun(std::size_t number,
                                  const std::vector<views::ViewKind>& wanted_views) {
        NumberedSection side_run{
            number, {.slides = std::vector<views::SlideContent>(1)}, wanted_views};
        auto step = StepAt(number);
        if (!step) return side_run;
        step->run = step->run->MakeSideRun();
        if (step->run == nullptr) return side_run;
        step->first_line = step->end_line;  // The annotations no longer apply.
        DeckPart part = part_;
        part.views = wanted_views;
        auto drawn = DrawSection({&*step, 1}, part, options_, slide_text_);
        if (drawn.ok()) side_run.section = std::move(drawn.value());
        return side_run;
    }

    DeckPart part_;
    DeckOptions options_;
    SlideText slide_text_;
    std::map<std::size_t, Page> pages_{};  // By number.
    // Only one section can draw other states at a time, since that needs an ImGui context.
    std::optional<NumberedSection> moving_section_{};
    std::optional<PictureComposer> moving_composer_{};  // Kept until the scripted state returns.
};

// REQUIRES: an `ImguiContextScope` exists.
SlideShow& SlideShowOf(const core::Run& run, views::UiState& ui) {
    std::shared_ptr<SlideShow>& show = ui.view_state.Of<std::shared_ptr<SlideShow>>();
    if (show == nullptr || !show->IsFor(run, ui)) {
        show.reset();
        show = std::make_shared<SlideShow>(run, ui);
    }
    return *show;
}

// ---- Pages of a PDF file ----

// Draws the notes to the right of the slide, in the largest text that fits.
void DrawSpeakerNotes(render::Canvas& canvas, const Slide& slide, const SlideText& slide_text) {
    const Rect area = Rect{{kSlideSize.x, 0}, {2 * kSlideSize.x, kSlideSize.y}}.Inset(48);
    render::TextStyle style{slide_text.theme().text, 36};
    const auto height = [&] {
        float lines = 0;
        for (const std::string& paragraph : slide.speaker_notes)
            lines +=
                static_cast<float>(slide_text.Wrap(paragraph, style, area.width()).size()) + 0.5F;
        return lines * style.size;
    };
    while (style.size > 8 && height() > area.height()) style.size -= 2;
    if (height() > area.height())
        slide_text.context().fonts.text_log->NoteMisfit(slide.speaker_notes.front());
    Vec2 at = area.min;
    for (const std::string& paragraph : slide.speaker_notes)
        at.y = slide_text.Draw(canvas, at, paragraph, style, area.width()) + style.size / 2;
}

}  // namespace

Result<Deck> DrawDeck(const std::vector<DeckPart>& parts, const DeckOptions& options) {
    std::vector<PartPlan> plans;
    std::size_t slide_count = 0;
    for (const DeckPart& part : parts) {
        auto plan = PlanPart(part);
        if (!plan.ok()) return Error{plan.error()};
        slide_count += plans.emplace_back(std::move(plan.value())).step_numbers.size();
    }
    if (slide_count > kSlidesMax) {
        return Error{raft::FormatText(
            _("a deck can have at most {most} slides, not {n}; choose fewer steps"),
            {{"most", kSlidesMax}, {"n", slide_count}})};
    }
    Deck deck{.title = options.title, .language = options.language};
    const DeckPart& first_part = parts.front();
    if (deck.title.empty() && parts.size() == 1 && first_part.step_ranges.empty() &&
        first_part.script.kind == raft::course::RunKind::kLecture)
        deck.title = first_part.script.title.In(options.language);
    SlideText slide_text;
    raft::course::Example example{
        .is_numbered = parts.size() > 1 || !std::ranges::is_sorted(plans.front().step_numbers) ||
                       raft::course::HasSeveralExamples(first_part.script.script)};
    for (const PartPlan& plan : plans) {
        const auto added = AddPart(plan, options, slide_count, example, slide_text, deck);
        if (!added.ok()) return Error{added.error()};
    }
    // These parts are drawn for good only with the pages, but their texts may lead to warnings.
    const auto scratch = slide_text.NewDrawing(kSlideSize);
    views::DrawWholeSlide(slide_text.context(), *scratch, {.title = deck.title}, deck.language);
    for (const Slide& slide : deck.slides) {
        if (options.shows_notes) DrawSpeakerNotes(*scratch, slide, slide_text);
    }
    std::ranges::copy(slide_text.Warnings(), std::back_inserter(deck.warnings));
    return deck;
}

std::vector<Figure> DrawDeckPages(const Deck& deck, bool include_notes) {
    SlideText slide_text;
    const Vec2 size{kSlideSize.x * (include_notes ? 2.0F : 1.0F), kSlideSize.y};
    std::vector<Figure> pages;
    const auto add_page = [&](const views::SlideContent& slide) {
        views::DrawWholeSlide(slide_text.context(),
                              *pages.emplace_back(slide_text.Blank(size)).drawing, slide,
                              deck.language);
    };
    if (!deck.title.empty()) add_page({.title = deck.title});
    for (const Slide& slide : deck.slides) {
        add_page(slide.content);
        if (include_notes) DrawSpeakerNotes(*pages.back().drawing, slide, slide_text);
    }
    pages.front().title = deck.title.empty() ? deck.slides.front().content.title : deck.title;
    return pages;
}

Figure DrawDeckOverview(const Deck& deck) {
    constexpr std::size_t kColumns = 2;
    SlideText slide_text;
    const std::size_t count = std::min(deck.slides.size(), kColumns * kColumns);
    const auto corner = [](std::size_t column, std::size_t row) {
        return Vec2{kSlideSize.x * static_cast<float>(column),
                    kSlideSize.y * static_cast<float>(row)};
    };
    Figure figure = slide_text.Blank(corner(std::min(count, kColumns), (count + 1) / kColumns));
    for (std::size_t i = 0; i < count; ++i) {
        const Vec2 at = corner(i % kColumns, i / kColumns);
        const auto page = slide_text.NewDrawing(kSlideSize);
        views::DrawWholeSlide(slide_text.context(), *page, deck.slides[i].content, deck.language);
        page->DrawOn(*figure.drawing, at);
        figure.drawing->StrokeRect({at, at + kSlideSize}, 0, {slide_text.theme().border, 6});
    }
    return figure;
}

std::shared_ptr<const views::SlidePicture> PresentedPicture(core::Run& run, views::UiState& ui) {
    const shell::ImguiContextScope scope;
    return SlideShowOf(run, ui).PictureOf(run);
}

std::shared_ptr<const views::SlideContent> PresentedSlide(core::Run& run, views::UiState& ui,
                                                          std::size_t number) {
    const shell::ImguiContextScope scope;
    return SlideShowOf(run, ui).SlideAt(number);
}

void RemoveInvitations(core::LoadedScript& script) {
    std::erase_if(script.script.lines, [](const raft::sim::Script::Line& line) {
        const auto* const say = line.command.As<raft::sim::Say>();
        return say != nullptr && say->is_invitation;
    });
}

}  // namespace app::exports
