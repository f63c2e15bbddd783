// Chooses a palette for a video or a figure, and maps pixels to it.

#include <algorithm>
#include <functional>
#include <utility>

#include "app/export/video/video_encoder.h"

namespace app::exports {

namespace {

// Returns ten times the squared distance, with the channels weighted perceptually.
int DistanceOf(Rgb a, Rgb b) {
    const auto part = [](Rgb color, unsigned shift) {
        return static_cast<int>(color >> shift & 0xFFU);
    };
    const int red = part(a, 16) - part(b, 16);
    const int green = part(a, 8) - part(b, 8);
    const int blue = part(a, 0) - part(b, 0);
    return 3 * red * red + 6 * green * green + blue * blue;
}

// Returns at most 255 colors that represent the histogram.
std::vector<Rgb> ChooseColors(const ColorCounts& counts) {
    constexpr std::size_t kColorsMax = 255;
    std::vector<Rgb> palette;
    std::vector<std::pair<std::uint64_t, Rgb>> colors_by_count;
    std::uint64_t pixel_count = 0;
    for (const auto& [color, count] : counts) {
        colors_by_count.emplace_back(count, color);
        pixel_count += count;
    }
    std::sort(colors_by_count.begin(), colors_by_count.end(), std::greater<>());
    // First take the background colors exactly. Then add colors at decreasing minimum distances,
    // so that anti-aliasing shades cannot crowd out a small object with a color of its own.
    constexpr std::uint64_t kBackgroundShare = 1000;  // A background covers 1 pixel in this many.
    for (const int distance_min : {0, 3000, 600, 100, 1}) {
        for (const auto& [count, color] : colors_by_count) {
            if (palette.size() == kColorsMax) return palette;
            if (distance_min == 0 && count < pixel_count / kBackgroundShare) break;
            const bool has_similar_color =
                std::any_of(palette.begin(), palette.end(), [&, wanted = color](Rgb entry) {
                    return DistanceOf(entry, wanted) < distance_min;
                });
            if (!has_similar_color) palette.push_back(color);
        }
    }
    return palette;
}

}  // namespace

void CountColors(const Image& image, ColorCounts& counts) {
    const auto end = image.pixels.end();
    for (auto run = image.pixels.begin(); run != end;) {
        const Rgb color = *run;
        const auto next = std::find_if(run, end, [color](Rgb other) { return other != color; });
        counts[color] += static_cast<std::uint64_t>(next - run);
        run = next;
    }
}

// The cache starts with a valid entry, that of black, in every slot.
VideoPalette::VideoPalette(const ColorCounts& counts)
    : colors_(ChooseColors(counts)), cache_(std::size_t{1} << kCacheBits, Search(0)) {}

std::uint8_t VideoPalette::Search(Rgb color) const {
    const auto nearest = std::ranges::min_element(
        colors_, {}, [color](Rgb entry) { return DistanceOf(entry, color); });
    return static_cast<std::uint8_t>(nearest - colors_.begin());
}

}  // namespace app::exports
