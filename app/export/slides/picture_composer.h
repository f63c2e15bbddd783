// Places the drawn views of a section on its slides.
#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <vector>

#include "app/export/slides/slide_pictures.h"
#include "app/export/slides/slide_text.h"
#include "render/course/slide.h"

namespace app::exports {

// How the slides of a section are laid out.
struct SectionLayout {
    render::Vec2 figure_size{};
    // Pixels per drawing unit in the logs. At 1.5, their smallest text is 2.5% of a slide's height.
    float logs_scale = 1.5F;
    // The script has chosen the title and the content of these slides.
    bool has_slide_title = false;
    float choices_width = 0;  // Reserved right of the figure for a question's choices.

    // The scale and the height of the strip for the legend and the banner.
    [[nodiscard]] float strip_scale() const { return std::min(logs_scale, 2.1F); }
    [[nodiscard]] float strip_height() const { return 12 * strip_scale() + 12; }
};

// Returns the size that the logs should fill, in drawing units.
[[nodiscard]] render::Vec2 LogsSize(const FigureOptions& options, const SectionLayout& layout);

// Returns the union of the bounds of one view at all `steps`. It is never empty.
[[nodiscard]] render::Rect BoundsAtAllSteps(std::span<const FigureSteps::Step> steps,
                                            std::size_t view);

// Where the drawings of one view go on all slides of a section.
struct ViewPlacement {
    render::Rect bounds{};  // Of the view at all steps together, in its own coordinates.
    float height = 0;       // The height that it may take up on the slide.
    bool is_logs_view = false;
    render::Vec2 origin{};
    float scale = 1;

    // Returns `bounds` in the coordinates of the picture.
    [[nodiscard]] render::Rect box() const {
        return {origin + bounds.min * scale, origin + bounds.max * scale};
    }
};

// Puts the views of a section's steps into their slides' pictures. A strip at the bottom has the
// legend below the logs, and the banner of an injected bug on the left.
class PictureComposer {
  public:
    // `questions` are those of `steps` whose slides list choices, open or answered.
    PictureComposer(std::span<const FigureSteps::Step> steps,
                    std::span<const FigureSteps::Step> questions, const FigureOptions& options,
                    const SectionLayout& layout);

    // Moves and shrinks the views, but only if those of `step` would extend beyond the picture,
    // or into a legend or banner that the slides do not have.
    void MakeRoomFor(const FigureSteps::Step& step);

    // With `hides_logs`, logs that stand beside another view are left out.
    [[nodiscard]] views::SlidePicture Compose(const FigureSteps::Step& step, bool hides_logs,
                                              SlideText& slide_text) const;

  private:
    static constexpr float kOverhangMax = 12;  // Into a margin or a gap.

    [[nodiscard]] float HeightAboveStrip() const;

    // Returns whether the legend of `step` extends below a view that leaves no room for it.
    [[nodiscard]] bool LegendReachesOtherView(const FigureSteps::Step& step) const;

    void Place(float width);

    [[nodiscard]] float SmallScale(const render::DisplayList& item) const;

    // Returns the box of `item`, centered on `x` as far as the edges allow, and ending at `bottom`.
    [[nodiscard]] render::Rect SmallBox(const render::DisplayList& item, float x,
                                        float bottom) const;

    void DrawSmall(render::Canvas& canvas, const render::DisplayList& item, float x,
                   float bottom) const;

    SectionLayout layout_;
    bool has_banner_;
    bool has_long_legend_ = false;
    std::vector<ViewPlacement> placements_{};
};

}  // namespace app::exports
