// Video encoders for GIF, MP4 and WebM: frames go in, the bytes of one file come out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "app/export/images/image.h"
#include "app/os/result.h"
#include "render/state/export_options.h"

namespace app::exports {

using render::views::VideoFormat;

struct VideoFrame {
    const Image& image;
    // Covers every pixel that differs from the previous image, and all of the first image. Edges
    // are at even coordinates or at the edge of the image.
    std::span<const PixelRect> damaged_rects{};
    std::size_t frame_count = 1;  // For how many frames the image is shown.
};

// An encoder. It must not be used after an error. It never leaves files on disk.
struct VideoEncoder {
    std::function<Result<Done>(const VideoFrame& frame)> add_frame{};
    // Finishes encoding and returns the file's contents.
    std::function<Result<std::string>()> finish{};
};

// ---- Palette quantization ----
//
// The frames are flat drawings, so one palette of 255 colors serves a whole video and keeps it
// small.

// A histogram: the number of pixels of each color.
using ColorCounts = std::unordered_map<Rgb, std::uint64_t>;
void CountColors(const Image& image, ColorCounts& counts);

// A palette chosen from a histogram, and the mapping of any color to it.
class VideoPalette {
  public:
    // REQUIRES: `counts` is not empty.
    explicit VideoPalette(const ColorCounts& counts);

    [[nodiscard]] const std::vector<Rgb>& colors() const { return colors_; }
    // Returns the index of the nearest color in `colors()`.
    [[nodiscard]] std::uint8_t Nearest(Rgb color) {
        std::uint32_t& entry = cache_[(color * 0x9E3779B1U) >> (32U - kCacheBits)];
        if (entry >> 8U != color) entry = color << 8U | Search(color);
        return static_cast<std::uint8_t>(entry);
    }

  private:
    static constexpr unsigned kCacheBits = 16;

    [[nodiscard]] std::uint8_t Search(Rgb color) const;

    std::vector<Rgb> colors_{};
    std::vector<std::uint32_t> cache_{};  // Direct-mapped. An entry is a color and its index.
};

// ---- Encoder factories ----

// If `counts` is empty, as for a live recording, each image of the GIF gets its own palette.
[[nodiscard]] Result<VideoEncoder> MakeGifEncoder(PixelSize size, std::uint32_t fps,
                                                  const ColorCounts& counts);
// Encodes with an ffmpeg subprocess. REQUIRES: `format` is `kMp4` or `kWebm`; width and height are
// even.
[[nodiscard]] Result<VideoEncoder> MakeFfmpegEncoder(PixelSize size, std::uint32_t fps,
                                                     VideoFormat format);

}  // namespace app::exports
