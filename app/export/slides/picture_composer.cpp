// Scales a section's views to stand side by side, above the legend and the banner.

#include "app/export/slides/picture_composer.h"

#include <optional>

#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

using render::Rect;
using render::Vec2;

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

}  // namespace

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

Rect BoundsAtAllSteps(std::span<const FigureSteps::Step> steps, std::size_t view) {
    std::optional<Rect> bounds;
    for (const FigureSteps::Step& step : steps) {
        if (step.views[view]->bounding_boxes().empty()) continue;
        const Rect step_bounds = step.views[view]->Bounds();
        bounds = render::Union(bounds.value_or(step_bounds), step_bounds);
    }
    return bounds.value_or(Rect()).Inset(-2);
}

PictureComposer::PictureComposer(std::span<const FigureSteps::Step> steps,
                                 std::span<const FigureSteps::Step> questions,
                                 const FigureOptions& options, const SectionLayout& layout)
    : layout_(layout), has_banner_(std::ranges::any_of(steps, [](const FigureSteps::Step& step) {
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

void PictureComposer::MakeRoomFor(const FigureSteps::Step& step) {
    bool fits = true;
    for (std::size_t view = 0; view < placements_.size(); ++view) {
        ViewPlacement& placement = placements_[view];
        const Rect bounds = BoundsAtAllSteps({&step, 1}, view);
        const Rect room = Rect{{}, {layout_.figure_size.x, placement.height}}.Inset(-kOverhangMax);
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

views::SlidePicture PictureComposer::Compose(const FigureSteps::Step& step, bool hides_logs,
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
            picture.hit_areas.push_back(
                {area.target, placed(area.from), placed(area.to), area.radius * placement.scale});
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

float PictureComposer::HeightAboveStrip() const {
    // The banner has a frame, and is tilted.
    const float factor = has_banner_ && layout_.has_slide_title ? 1.7F : 1;
    return layout_.figure_size.y - layout_.strip_height() * factor;
}

bool PictureComposer::LegendReachesOtherView(const FigureSteps::Step& step) const {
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

void PictureComposer::Place(float width) {
    // Short logs that have a slide to themselves are enlarged to fill it.
    const bool may_enlarge = layout_.has_slide_title && placements_.size() == 1;
    PlaceViews(placements_, width, layout_.logs_scale * (may_enlarge ? 1.4F : 1));
}

float PictureComposer::SmallScale(const render::DisplayList& item) const {
    const float available_width = layout_.figure_size.x * (has_banner_ ? 0.49F : 0.98F);
    return std::min(layout_.strip_scale(), available_width / std::max(item.Bounds().width(), 1.0F));
}

Rect PictureComposer::SmallBox(const render::DisplayList& item, float x, float bottom) const {
    const Rect bounds = item.Bounds();
    const float figure_width = layout_.figure_size.x;
    const float scale = SmallScale(item);
    const float width = bounds.width() * scale;
    const float left = std::clamp(x - width / 2, 2.0F, figure_width - width - 2);
    return {{left, bottom - 2 - bounds.height() * scale}, {left + width, bottom - 2}};
}

void PictureComposer::DrawSmall(render::Canvas& canvas, const render::DisplayList& item, float x,
                                float bottom) const {
    const float scale = SmallScale(item);
    item.DrawOn(canvas, SmallBox(item, x, bottom).min - item.Bounds().min * scale, scale);
}

}  // namespace app::exports
