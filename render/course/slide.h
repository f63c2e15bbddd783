// The layout and the drawing of a slide, which the window and the exported decks share. Lengths are
// in slide units: the pixels of a slide that is shown at 1280x720.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/course/lessons/narration.h"
#include "raft/explain/events/translator.h"
#include "render/state/figure_panel.h"
#include "render/widgets/display_list.h"
#include "render/widgets/widgets.h"

namespace render::views {

inline constexpr Vec2 kSlideSize{1280, 720};
inline constexpr Rect kSlideTitleBox{{48, 20}, {1232, 76}};
// Line heights. A text that does not fit its box is smaller.
inline constexpr float kSlideTitleSize = 48;
inline constexpr float kSlideCaptionSize = 34;
inline constexpr float kSlideLongCaptionSize = 38;  // In the long box.
struct SlideBoxes {
    Rect figure{};
    Rect caption{};
};
// For captions of up to two lines, and of up to four.
inline constexpr SlideBoxes kShortCaptionBoxes{{{48, 80}, {1232, 618}}, {{48, 630}, {1232, 698}}};
inline constexpr SlideBoxes kLongCaptionBoxes{{{48, 80}, {1232, 566}}, {{48, 578}, {1232, 698}}};
// The top of the figure's box has the label of the example, if the examples are numbered. Otherwise
// the label of a change takes no room, and goes into a free corner.
inline constexpr float kExampleLabelHeight = 32;

// The views of a cluster, or a schematic diagram, as they appear on a slide.
struct SlidePicture {
    // Null if there is none. Its area starts at the origin, and fills the figure's box below the
    // label of the example.
    std::shared_ptr<const DisplayList> drawing{};
    // The part of that area that this slide and its neighbors with the same layout draw in.
    Rect bounds{};
    std::vector<HitArea> hit_areas{};  // Where they overlap, the first one counts.
    // The width on the right that its layout leaves for the choices of a question; 0 if none.
    float choices_width = 0;
    // The same content in several rows, for an upright slide; null if `drawing` serves there too.
    std::shared_ptr<const DisplayList> upright_drawing{};
};

struct SlideChoice {
    std::string text{};
    bool is_marked = false;  // It has been revealed as a right answer.
};

// Everything that a slide shows. The texts are translated.
struct SlideContent {
    std::size_t number = 0;  // From 1; 0 for the title slide, which shows only `title`.
    std::string title{};
    std::vector<std::string> bullet_points{};  // If there are any, they replace the picture.
    raft::course::Example example{};
    SlidePicture picture{};
    std::vector<SlideChoice> choices{};  // Of a question: lettered, and right of the picture.
    // Those of the question that this slide explains.
    std::vector<SlideChoice> answered_choices{};
    std::vector<std::string> caption{};  // Paragraphs.
    bool has_long_caption = true;
    bool awaits_caption = false;  // The picture is moving, and the caption follows.

    [[nodiscard]] const std::vector<SlideChoice>& listed_choices() const {
        return choices.empty() ? answered_choices : choices;
    }
};

// The sizes with which the items of a text slide have been drawn.
struct PointSizes {
    float font_size = 0;               // A line height.
    float indent = 0;                  // Of the texts, which follow the headings or bullets.
    std::vector<float> row_heights{};  // Each with its share of the gaps.
};

// Where `DrawWholeSlide` has put the parts of a slide.
struct SlideLayout {
    Rect picture_box{};  // The figure's box, without the label and the choices.
    Rect caption_box{};
    Rect choices_box{};  // Empty without choices.
    // A point `p` of `SlidePicture::drawing` is at `picture_origin + p * picture_scale`.
    Vec2 picture_origin{};
    float picture_scale = 1;
    float title_size = 0;  // Line heights.
    float caption_size = 0;
    PointSizes point_sizes{};
};

// Returns the content of the page that `narration` describes, without its picture.
[[nodiscard]] SlideContent SlideContentOf(const raft::course::Narration& narration,
                                          const raft::explain::Translator& translator);

// Draws `slide` from the origin, without a background. `size` is `kSlideSize`, except on an upright
// phone: a slide that is higher than wide has its choices below the picture.
SlideLayout DrawWholeSlide(const UiContext& ui_context, Canvas& canvas, const SlideContent& slide,
                           raft::Language language, Vec2 size = kSlideSize);
// Draws only what is between the title and the caption, into `box`.
SlideLayout DrawSlideFigure(const UiContext& ui_context, Canvas& canvas, const SlideContent& slide,
                            raft::Language language, const Rect& box);
// Returns the width that `choices` take from the right of the figure's box; 0 if there are none.
[[nodiscard]] float WidthOfChoices(Canvas& canvas, std::span<const SlideChoice> choices);
// Returns "A" for index 0, and so on. After "Z" come numbers, from "27".
[[nodiscard]] std::string ChoiceLetter(std::size_t index);

// Draws the items of a text slide, as large as fits `area`.
PointSizes DrawSlidePoints(const UiContext& ui_context, Canvas& canvas,
                           std::span<const std::string> points, const Rect& area);
// Splits an item such as "Safety: nothing bad happens" at its colon. The first part is empty if the
// item has no short heading.
[[nodiscard]] std::pair<std::string_view, std::string_view> SplitPoint(std::string_view point);
// Returns whether all `points` have a heading, and so form a table.
[[nodiscard]] bool IsTable(std::span<const std::string> points);

}  // namespace render::views
