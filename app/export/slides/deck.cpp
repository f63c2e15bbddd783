// Turns the steps of scripts into a deck, section by section, and draws its pages.

#include "app/export/slides/deck.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <span>
#include <utility>

#include "app/export/slides/slide_section.h"
#include "app/export/slides/slide_steps.h"
#include "app/export/slides/slide_text.h"
#include "app/export/slides/slide_views.h"
#include "app/export/slides/slide_wording.h"
#include "raft/course/lessons/script_pages.h"
#include "raft/sim/commands/lesson_commands.h"

namespace app::exports {

namespace {

using raft::course::ClusterCountAt;
using render::Rect;
using render::Vec2;
using views::kSlideSize;

constexpr std::size_t kSlidesMax = 500;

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
// keeps its number.
void RepeatWithAnswer(SlideStep step, SlideText& slide_text, Deck& deck) {
    step.page = RevealAnswer(step).page;
    Slide slide = deck.slides.back();
    slide.content.choices = SlideTextsOf(step, slide_text, deck.language).choices;
    if (std::ranges::none_of(slide.content.choices, &views::SlideChoice::is_marked)) return;
    DrawSlideParts(slide, deck.language, slide_text);
    deck.slides.push_back(std::move(slide));
}

// What the sections of one part pass on, so that none has to replay the script from its start.
struct PartProgress {
    RecapFinder recaps;
    raft::explain::SummaryProgress summary{};
};

// Appends the slides of steps that have the same layout.
Result<Done> AddSection(std::span<const SlideStep> steps, const DeckPart& part,
                        const DeckOptions& options, SlideText& slide_text, PartProgress& progress,
                        Deck& deck) {
    const auto drawn = DrawSection(steps, part, options, slide_text, progress.recaps);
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
                          .Relabel(ChoicesText(steps[i].page, options.language));
        slide.speaker_notes =
            NotesOf(steps[i], section.alt_texts[i], progress.summary, options.language);
        if (LacksAnswerSlide(steps[i], part)) RepeatWithAnswer(steps[i], slide_text, deck);
    }
    return Done{};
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
    StepPlayer player(plan.part.script, plan.step_list, plan.step_numbers.size());
    PartProgress progress{RecapFinder(plan.part.script)};
    std::vector<SlideStep> section;
    example.cluster_id = UINT64_MAX;  // No cluster is shared with the previous part.
    for (const std::size_t number : plan.step_numbers) {
        if (options.on_progress)
            options.on_progress(LastNumberOf(deck) + section.size() + 1, slide_count);
        auto step = GoToStep(player, number, options.language);
        if (!step.ok()) return Error{step.error()};
        const core::Run& run = step.value().run();
        // A step that only asks the student for an action would be a slide without any text.
        if (const raft::course::Narration& page = step.value().page;
            page.requested_action && page.text.empty() && page.slide.title.empty() &&
            plan.part.step_ranges.empty() && !section.empty())
            continue;
        if (!plan.step_list.has_pages || step.value().page.example.number > 0) {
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
            if (auto added = AddSection(section, plan.part, options, slide_text, progress, deck);
                !added.ok())
                return added;
            section.clear();
            player.BeginSection(number);
        }
        section.push_back(std::move(step.value()));
        if (auto solution = SolutionOf(player, section.back(), options.language))
            section.push_back(std::move(*solution));
    }
    const core::LoadedScript& script = plan.part.script;
    if (plan.part.step_ranges.empty() && core::HasSlideTitles(script.script))
        WarnOfUnusedLines(script, section.back().end_line, script.script.lines.size(), true,
                          deck.warnings);
    return AddSection(section, plan.part, options, slide_text, progress, deck);
}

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

void RemoveInvitations(core::LoadedScript& script) {
    std::erase_if(script.script.lines, [](const raft::sim::Script::Line& line) {
        const auto* const say = line.command.As<raft::sim::Say>();
        return say != nullptr && say->is_invitation;
    });
}

}  // namespace app::exports
