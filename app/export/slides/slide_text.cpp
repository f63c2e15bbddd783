// Wraps, shortens and draws text with the fonts of a headless ImGui context.

#include "app/export/slides/slide_text.h"

#include "render/widgets/widgets.h"

namespace app::exports {

using render::Vec2;
using views::kSlideSize;

constexpr double kSlideMillimetresPerPixel = 254.0 / 1280;  // Slides are 10 inches wide.

SlideText::SlideText(render::ThemeKind theme)
    : theme_(render::UnscaledTheme(theme)),
      imgui_(kSlideSize, false),
      draw_list_(ImGui::GetDrawListSharedData()),
      metrics_(draw_list_, imgui_.fonts()) {
    imgui_.Frame([] {});
}

std::vector<raft::LocalizedText> SlideText::Warnings() const {
    return imgui_.TextWarnings();
}

std::shared_ptr<render::DisplayList> SlideText::NewDrawing(Vec2 size) {
    auto drawing = std::make_shared<render::DisplayList>(metrics_);
    drawing->set_area({{}, size});
    return drawing;
}

Figure SlideText::Blank(Vec2 size) {
    Figure figure{.drawing = NewDrawing(size),
                  .width_mm = static_cast<double>(size.x) * kSlideMillimetresPerPixel};
    figure.drawing->FillRect({{}, size}, 0, {255, 255, 255});
    return figure;
}

std::vector<std::string_view> SlideText::Wrap(std::string_view text, const render::TextStyle& style,
                                              float width) const {
    return render::WrapLines(render::FontOf(imgui_.fonts(), style.font), style.size, text, width);
}

std::string SlideText::Shorten(const std::string& text, const render::TextStyle& style, float width,
                               std::size_t max_lines) const {
    if (Wrap(text, style, width).size() <= max_lines) return text;
    imgui_.fonts().text_log->NoteMisfit(text);
    const std::string_view last_line = Wrap(text, style, width - style.size)[max_lines - 1];
    return std::string(text.data(), last_line.data() + last_line.size()) + "…";
}

float SlideText::Draw(render::Canvas& canvas, Vec2 at, std::string_view text,
                      const render::TextStyle& style, float width) const {
    for (const std::string_view line : Wrap(text, style, width)) {
        render::DrawWithSubscripts(canvas, at + Vec2{0, style.size / 2}, line, style);
        at.y += style.size;
    }
    return at.y;
}

}  // namespace app::exports
