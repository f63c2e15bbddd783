// Pixel images, and their encoding as PNG.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/export/images/maker_mark.h"
#include "app/os/result.h"
#include "render/state/export_options.h"

namespace app::exports {

using Rgb = std::uint32_t;  // 0xRRGGBB, in sRGB.

using render::views::PixelSize;

// The pixels with `left` <= x < `right` and `top` <= y < `bottom`.
struct PixelRect {
    int left = 0;
    int top = 0;
    int right = 0;
    int bottom = 0;

    [[nodiscard]] bool empty() const { return right <= left || bottom <= top; }
};

// An opaque image.
struct Image {
    PixelSize size{};
    std::vector<Rgb> pixels{};  // Rows from top to bottom, without padding.

    // The position of a pixel in `pixels`.
    [[nodiscard]] std::size_t IndexOf(int x, int y) const {
        return static_cast<std::size_t>(y) * static_cast<std::size_t>(size.width) +
               static_cast<std::size_t>(x);
    }
};

// An image with four bytes per pixel: red, green, blue and alpha.
struct RgbaImage {
    PixelSize size{};
    std::vector<std::uint8_t> samples{};
};

// Returns the pixels of the PNG file `png`; nullopt if libpng fails.
[[nodiscard]] std::optional<RgbaImage> DecodePng(std::string_view png);
// Returns `image` as an RGB PNG file. It uses compression level 3 without filtering, which is six
// times faster than the default and barely larger for drawings. `comment_text` is
// stored as a comment of at most 79 bytes.
[[nodiscard]] Result<std::string> EncodePng(const Image& image,
                                            const char* comment_text = kMakerMark);
// Encodes `image` and writes it atomically.
[[nodiscard]] Result<Done> WritePng(const Image& image, const std::string& path);

}  // namespace app::exports
