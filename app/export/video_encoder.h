// Video encoders for GIF, WebP, MP4 and WebM: frames go in, the bytes of one file come out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "app/export/offscreen.h"
#include "app/os/result.h"

namespace app::exports {

enum class VideoFormat : std::uint8_t { kGif, kWebp, kMp4, kWebm };

// An encoder. It must not be used after an error. It never leaves files on disk.
struct VideoEncoder {
    // Appends `image`, to be shown for `frames` frames.
    std::function<Result<Done>(const Image& image, std::size_t frames)> add{};
    // Finishes encoding and returns the file's contents.
    std::function<Result<std::string>()> finish{};
};

// ---- Palette quantization ----
//
// The frames are flat drawings, so one palette of 255 colours serves a whole video and keeps it
// small.

using Colour = std::uint32_t;  // 0xRRGGBB.

// A histogram: the number of pixels of each colour.
using ColourCounts = std::map<Colour, std::uint64_t>;
void CountColours(const Image& image, ColourCounts& counts);

// A palette chosen from a histogram, and the mapping of any colour to it.
class VideoPalette {
  public:
    explicit VideoPalette(const ColourCounts& counts);

    // At most 255 colours.
    [[nodiscard]] const std::vector<Colour>& palette() const { return palette_; }
    // Returns, for each pixel in row order, the palette index of the nearest colour.
    [[nodiscard]] std::vector<std::uint8_t> Quantize(const Image& image);

  private:
    [[nodiscard]] std::uint8_t Nearest(Colour colour);  // Returns a palette index, and caches it.

    std::vector<Colour> palette_{};
    // Cache by colour: palette index + 1; 0: not computed yet.
    std::vector<std::uint16_t> nearest_;
};

// ---- Encoder factories ----

[[nodiscard]] Result<VideoEncoder> MakeGifEncoder(PixelSize size, std::uint32_t fps,
                                                  const ColourCounts& counts);
[[nodiscard]] Result<VideoEncoder> MakeWebpEncoder(PixelSize size, std::uint32_t fps,
                                                   const ColourCounts& counts);
// Encodes with an ffmpeg subprocess. REQUIRES: `format` is `kMp4` or `kWebm`; width and height are
// even.
[[nodiscard]] Result<VideoEncoder> MakeFfmpegEncoder(PixelSize size, std::uint32_t fps,
                                                     VideoFormat format);

}  // namespace app::exports
