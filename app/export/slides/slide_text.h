// `SlideText`: measures and draws the text of slides.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/export/figures/figure.h"
#include "app/export/images/headless_imgui.h"
#include "imgui.h"
#include "render/course/slide.h"
#include "render/widgets/imgui_canvas.h"

namespace app::exports {

inline constexpr float kSlideWidth = views::kSlideTitleBox.width();  // Without the margins.

class SlideText {
  public:
    explicit SlideText(render::ThemeKind theme = render::ThemeKind::kLight);

    [[nodiscard]] const render::Theme& theme() const { return theme_; }
    [[nodiscard]] render::UiContext context() const { return {theme_, imgui_.fonts()}; }

    [[nodiscard]] render::Canvas& metrics() { return metrics_; }
    [[nodiscard]] std::vector<raft::LocalizedText> Warnings() const;

    // Returns an empty drawing of `size` pixels, on which one can draw while this object exists.
    [[nodiscard]] std::shared_ptr<render::DisplayList> NewDrawing(render::Vec2 size);
    // Returns a white figure with such a drawing.
    [[nodiscard]] Figure Blank(render::Vec2 size);

    [[nodiscard]] std::vector<std::string_view> Wrap(std::string_view text,
                                                     const render::TextStyle& style,
                                                     float width) const;
    // Returns `text`, cut off with an ellipsis if it needs more than `max_lines` lines.
    [[nodiscard]] std::string Shorten(const std::string& text, const render::TextStyle& style,
                                      float width, std::size_t max_lines) const;
    // Draws wrapped text from `at`, the top of the first line. Returns the bottom of the last.
    float Draw(render::Canvas& canvas, render::Vec2 at, std::string_view text,
               const render::TextStyle& style, float width) const;

  private:
    const render::Theme theme_;
    HeadlessImgui imgui_;
    ImDrawList draw_list_;
    render::ImguiCanvas metrics_;
};

}  // namespace app::exports
