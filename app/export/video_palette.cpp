// Chooses a 255-colour palette for a video and maps pixels to it.

#include <algorithm>
#include <functional>
#include <utility>

#include "app/export/video_encoder.h"

namespace app::exports {

namespace {

constexpr std::size_t kColoursMax = 255;

Colour ColourAt(const Image& image, std::size_t pixel) {
    const std::uint8_t* at = &image.pixels[pixel * 4];
    return Colour{at[0]} << 16U | Colour{at[1]} << 8U | at[2];
}

// Returns ten times the squared distance, with the channels weighted perceptually.
int DistanceOf(Colour a, Colour b) {
    const auto part = [](Colour colour, unsigned shift) {
        return static_cast<int>(colour >> shift & 0xFFU);
    };
    const int red = part(a, 16) - part(b, 16);
    const int green = part(a, 8) - part(b, 8);
    const int blue = part(a, 0) - part(b, 0);
    return 3 * red * red + 6 * green * green + blue * blue;
}

}  // namespace

void CountColours(const Image& image, ColourCounts& counts) {
    const std::size_t pixels = image.width * image.height;
    for (std::size_t i = 0; i < pixels;) {
        const std::size_t first = i;
        const Colour colour = ColourAt(image, i);
        while (i < pixels && ColourAt(image, i) == colour) i += 1;
        counts[colour] += i - first;
    }
}

VideoPalette::VideoPalette(const ColourCounts& counts) : nearest_(std::size_t{1} << 24U) {
    std::vector<std::pair<std::uint64_t, Colour>> seen;
    std::uint64_t pixels = 0;
    for (const auto& [colour, count] : counts) {
        seen.emplace_back(count, colour);
        pixels += count;
    }
    std::sort(seen.begin(), seen.end(), std::greater<>());
    // First take the background colours exactly. Then add colours at decreasing minimum distances,
    // so that anti-aliasing shades cannot crowd out a small object with a colour of its own.
    constexpr std::uint64_t kLeastOfGround = 1000;  // A background covers 1 pixel in this many.
    for (const int apart : {0, 3000, 600, 100, 1}) {
        for (const auto& [count, colour] : seen) {
            if (palette_.size() == kColoursMax) return;
            if (apart == 0 && count < pixels / kLeastOfGround) break;
            const bool taken = std::any_of(
                palette_.begin(), palette_.end(),
                [&, wanted = colour](Colour one) { return DistanceOf(one, wanted) < apart; });
            if (!taken) palette_.push_back(colour);
        }
    }
}

std::uint8_t VideoPalette::Nearest(Colour colour) {
    std::uint16_t& known = nearest_[colour];
    if (known == 0) {
        const auto nearest = std::min_element(
            palette_.begin(), palette_.end(),
            [&](Colour a, Colour b) { return DistanceOf(a, colour) < DistanceOf(b, colour); });
        known = static_cast<std::uint16_t>(nearest - palette_.begin() + 1);
    }
    return static_cast<std::uint8_t>(known - 1);
}

std::vector<std::uint8_t> VideoPalette::Quantize(const Image& image) {
    std::vector<std::uint8_t> places(image.width * image.height);
    Colour last = ColourAt(image, 0);
    std::uint8_t position = Nearest(last);
    for (std::size_t i = 0; i < places.size(); ++i) {
        const Colour colour = ColourAt(image, i);
        if (colour != last) position = Nearest(last = colour);
        places[i] = position;
    }
    return places;
}

}  // namespace app::exports
