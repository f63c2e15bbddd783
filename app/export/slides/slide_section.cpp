// Draws the pictures of a section. All its steps are measured before any is placed, so that nothing
// moves from one slide to the next.

#include "app/export/slides/slide_section.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/core/runs/export_script.h"
#include "app/export/slides/slide_views.h"
#include "app/export/slides/slide_wording.h"
#include "raft/sim/commands/lesson_commands.h"
#include "render/course/course.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

using raft::sim::ScreenPart;
using render::Rect;
using render::Vec2;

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

views::UiState SlideUiState(const DeckPart& part, const DeckOptions& options) {
    views::UiState ui;
    ui.settings.theme = options.theme;
    ui.scale = 1 / render::MakeTheme(ui.settings.theme).scale;
    ui.settings.language = options.language;
    ui.settings.uses_classroom_names = part.script.use_student_names;
    return ui;
}

core::AnnotationLines AnnotationsOfStep(const SlideStep& step,
                                        const std::vector<views::ViewKind>& views) {
    core::AnnotationLines annotations;
    for (const raft::sim::Script::Line& line : step.lines) {
        if (line.command.Is<raft::sim::Annotation>()) annotations.push_back(&line);
    }
    if (step.mark != nullptr && !core::CanDrawMark(views, *step.mark)) annotations.pop_back();
    return annotations;
}

// Adds the pictures of the cluster to the slides of `section`, one per step.
Result<Done> DrawClusterPictures(std::span<const SlideStep> steps, const DeckPart& part,
                                 const DeckOptions& options, SectionLayout layout,
                                 SlideText& slide_text, Section& section) {
    std::vector<FigureStep> wanted;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const bool is_about_messages = IsAboutMessages(steps[i], i > 0 ? &steps[i - 1] : nullptr,
                                                       i > 0 && wanted.back().is_about_messages);
        wanted.push_back({.run = steps[i].run, .is_about_messages = is_about_messages});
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
        for (std::size_t i = 0; i < steps.size(); ++i)
            wanted[i].annotations = AnnotationsOfStep(steps[i], figure_options.views);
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
        return end == 0 || steps.front().page.page == 0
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
    for (const SlideStep& step : steps) wanted.push_back({.run = step.run, .is_panel = true});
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
            steps[i].TranslatorFor(options.language).Say(steps[i].page.slide.title);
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

}  // namespace

Rect FigureBoxOf(const views::SlideContent& slide) {
    return (slide.has_long_caption ? views::kLongCaptionBoxes : views::kShortCaptionBoxes).figure;
}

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

Result<Section> DrawSection(std::span<const SlideStep> steps, const DeckPart& part,
                            const DeckOptions& options, SlideText& slide_text,
                            RecapFinder& recaps) {
    constexpr Vec2 kUprightFigureSize{800, 820};
    Section section{.alt_texts = std::vector<std::string>(steps.size())};
    const raft::course::Narration::Slide first = steps.front().page.slide;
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
        is_recap ? recaps.StepsBefore(steps.front(), options.language) : std::vector<SlideStep>();
    const auto drawn =
        earlier_steps.empty()
            ? DrawClusterPictures(steps, part, options, layout, slide_text, section)
            : DrawRecap(earlier_steps, part, options,
                        layout.figure_size - Vec2{layout.choices_width, 0}, slide_text, section);
    if (!drawn.ok()) return Error{drawn.error()};
    return section;
}

}  // namespace app::exports
