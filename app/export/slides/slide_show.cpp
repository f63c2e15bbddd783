// Lays out the sections that are presented, and follows the cluster while it moves between slides.

#include "app/export/slides/slide_show.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "app/export/slides/slide_section.h"
#include "app/export/slides/slide_views.h"
#include "app/shell/gui.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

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

    // Returns the steps of the section with page `number`, or none if there is no such page.
    [[nodiscard]] std::vector<SlideStep> StepsAround(std::size_t number) {
        // The nearest section that is known to begin at or before that page.
        std::size_t next = *std::prev(section_starts_.upper_bound(number));
        player_.BeginSection(next);
        std::vector<SlideStep> steps;
        for (; auto step = StepOfPage(player_, next, options_.language); ++next) {
            if (!steps.empty() && !InSameSection(steps.back(), *step, part_)) {
                section_starts_.insert(next);
                if (next > number) break;
                steps.clear();
                player_.BeginSection(next);
            }
            steps.push_back(std::move(*step));
        }
        return number < next ? steps : std::vector<SlideStep>();
    }

    // Adds the section with page `number` to `pages_`. Returns nullopt if it cannot be drawn.
    std::optional<NumberedSection> LayOutSection(std::size_t number) {
        pages_.try_emplace(number);
        if (number == 0) return std::nullopt;
        const std::vector<SlideStep> steps = StepsAround(number);
        if (steps.empty()) return std::nullopt;
        const std::size_t first_number = steps.front().page.page;
        auto drawn = DrawSection(steps, part_, options_, slide_text_, recaps_);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            Page& page = pages_[first_number + i];
            if (!drawn.ok()) continue;
            drawn.value().slides[i].number = first_number + i;
            page = {std::make_shared<views::SlideContent>(drawn.value().slides[i]),
                    drawn.value().composer.has_value(), drawn.value().shown_views,
                    steps[i].last_event, steps[i].time};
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
        auto step = StepOfPage(player_, number, options_.language);
        if (!step) return side_run;
        const std::unique_ptr<core::Run> run = step->run().MakeSideRun();
        if (run == nullptr) return side_run;
        step->run = SourceOf(*run);
        step->page = run->narration();
        step->last_event = run->cluster().last_event();
        step->first_line = step->end_line;  // The annotations no longer apply.
        step->lines.clear();
        DeckPart part = part_;
        part.views = wanted_views;
        auto drawn = DrawSection({&*step, 1}, part, options_, slide_text_, recaps_);
        if (drawn.ok()) side_run.section = std::move(drawn.value());
        return side_run;
    }

    DeckPart part_;
    DeckOptions options_;
    SlideText slide_text_;
    StepPlayer player_{part_.script, {.has_pages = true}};
    RecapFinder recaps_{part_.script};
    std::set<std::size_t> section_starts_{1};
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

}  // namespace

std::shared_ptr<const views::SlidePicture> PresentedPicture(core::Run& run, views::UiState& ui) {
    const shell::ImguiContextScope scope;
    return SlideShowOf(run, ui).PictureOf(run);
}

std::shared_ptr<const views::SlideContent> PresentedSlide(core::Run& run, views::UiState& ui,
                                                          std::size_t number) {
    const shell::ImguiContextScope scope;
    return SlideShowOf(run, ui).SlideAt(number);
}

}  // namespace app::exports
