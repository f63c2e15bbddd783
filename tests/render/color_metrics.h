// Color metrics for theme tests: contrast, perceptual distance and color blindness.
#pragma once

#include <array>
#include <span>
#include <string_view>

#include "render/widgets/geometry.h"

namespace render::views {

// Returns the WCAG 2 contrast ratio, from 1 to 21.
[[nodiscard]] double Contrast(Color a, Color b);

// CIE L*a*b* in polar form: hue in degrees, red about 30, yellow 90, green 150, blue 270.
struct Lch {
    double lightness = 0;
    double chroma = 0;
    double hue = 0;
};
[[nodiscard]] Lch LchOf(Color color);

// A model of color vision: normal, or one of three in which one type of cone is missing.
struct VisionModel {
    std::string_view name{};
    std::array<double, 9> matrix{};  // Rows, on linear RGB.
};
[[nodiscard]] std::span<const VisionModel> VisionModels();
[[nodiscard]] const VisionModel& NormalVision();

// Returns the CIEDE2000 distance: 2 is just noticeable side by side, 10 is obvious at a glance.
[[nodiscard]] double Distance(Color a, Color b, const VisionModel& vision = NormalVision());

}  // namespace render::views
