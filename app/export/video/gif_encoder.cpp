// An animated GIF encoder based on giflib. It stores only the changed pixels of each frame.

#include <gif_lib.h>
#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "app/export/video/video_encoder.h"

namespace app::exports {

namespace {

constexpr std::uint8_t kUnchanged = 255;  // The transparent palette index.
constexpr Rgb kNoColor = 0xFFFFFFFF;

using GifColors = std::array<GifColorType, 256>;

GifColors GifColorsOf(const VideoPalette& palette) {
    GifColors colors{};
    std::ranges::transform(palette.colors(), colors.begin(), [](Rgb color) {
        return GifColorType{static_cast<GifByteType>(color >> 16U),
                            static_cast<GifByteType>(color >> 8U & 0xFFU),
                            static_cast<GifByteType>(color & 0xFFU)};
    });
    return colors;
}

// The result refers to `colors`.
ColorMapObject ColorMapOf(GifColors& colors) {
    return {.ColorCount = 256, .BitsPerPixel = 8, .SortFlag = false, .Colors = colors.data()};
}

class GifWriter {
  public:
    GifWriter(PixelSize size, std::uint32_t fps, const ColorCounts& counts)
        : size_(size),
          fps_(fps),
          uses_local_palettes_(counts.empty()),
          shown_pixels_(static_cast<std::size_t>(size.width * size.height), kNoColor),
          changed_pixels_(shown_pixels_.size(), kUnchanged) {
        if (!uses_local_palettes_) palette_.emplace(counts);
    }
    ~GifWriter() {
        int error = 0;
        if (file_ != nullptr) EGifCloseFile(file_, &error);
    }
    GifWriter(const GifWriter&) = delete;
    GifWriter& operator=(const GifWriter&) = delete;

    [[nodiscard]] bool Begin();
    [[nodiscard]] bool Add(const VideoFrame& frame);
    [[nodiscard]] bool Finish();
    [[nodiscard]] std::string& bytes() { return bytes_; }

  private:
    static int Append(GifFileType* file, const GifByteType* bytes, int size) {
        static_cast<GifWriter*>(file->UserData)
            ->bytes_.append(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size));
        return size;
    }

    // Returns the colors of the pixels that have changed.
    [[nodiscard]] ColorCounts ChangedColors(const VideoFrame& frame) const;
    // Stores the changed pixels in `shown_pixels_` and `changed_pixels_`, and returns their
    // bounding box.
    [[nodiscard]] PixelRect Quantize(const VideoFrame& frame);
    // Writes the pending image, whose duration is now known.
    [[nodiscard]] bool Write();

    PixelSize size_;
    std::uint32_t fps_;
    bool uses_local_palettes_;
    std::optional<VideoPalette> palette_{};  // The global palette, or that of the latest image.
    GifColors pending_colors_{};             // The palette of the pending image.
    std::string bytes_{};
    GifFileType* file_ = nullptr;
    // For each pixel, its index in the global palette or, with local palettes, its exact color.
    std::vector<std::uint32_t> shown_pixels_;
    // Palette indexes by pixel; all `kUnchanged` between frames.
    std::vector<std::uint8_t> changed_pixels_;
    // The pending pixels of `pending_area_`, row by row.
    std::vector<std::uint8_t> pending_pixels_{};
    PixelRect pending_area_{};
    std::size_t pending_start_frame_ = 0;  // The frame at which the pending image starts.
    std::size_t frame_count_ = 0;          // The number of frames so far.
};

bool GifWriter::Begin() {
    int error = 0;
    file_ = EGifOpen(this, Append, &error);
    if (file_ == nullptr) return false;
    EGifSetGifVersion(file_, true);
    GifColors colors = palette_ ? GifColorsOf(*palette_) : GifColors{};
    const ColorMapObject color_map = ColorMapOf(colors);
    const bool header_written =
        EGifPutScreenDesc(file_, size_.width, size_.height, 8, 0, &color_map) == GIF_OK;
    // The Netscape extension: loop forever.
    const std::array<GifByteType, 3> loop_forever_block{1, 0, 0};
    return header_written && EGifPutExtensionLeader(file_, APPLICATION_EXT_FUNC_CODE) == GIF_OK &&
           EGifPutExtensionBlock(file_, 11, "NETSCAPE2.0") == GIF_OK &&
           EGifPutExtensionBlock(file_, 3, loop_forever_block.data()) == GIF_OK &&
           EGifPutExtensionTrailer(file_) == GIF_OK && EGifPutComment(file_, kMakerMark) == GIF_OK;
}

ColorCounts GifWriter::ChangedColors(const VideoFrame& frame) const {
    ColorCounts counts;
    for (const PixelRect& rect : frame.damaged_rects) {
        for (int y = rect.top; y < rect.bottom; ++y) {
            const std::size_t end = frame.image.IndexOf(rect.right, y);
            for (std::size_t i = frame.image.IndexOf(rect.left, y); i < end; ++i) {
                if (frame.image.pixels[i] != shown_pixels_[i]) counts[frame.image.pixels[i]] += 1;
            }
        }
    }
    return counts;
}

PixelRect GifWriter::Quantize(const VideoFrame& frame) {
    PixelRect box{size_.width, size_.height, 0, 0};
    if (uses_local_palettes_) {
        const ColorCounts counts = ChangedColors(frame);
        if (counts.empty()) return box;
        palette_.emplace(counts);
    }
    for (const PixelRect& rect : frame.damaged_rects) {
        for (int y = rect.top; y < rect.bottom; ++y) {
            const std::size_t row = frame.image.IndexOf(0, y);
            const Rgb* const pixels = &frame.image.pixels[row];
            std::uint32_t* const shown_row = &shown_pixels_[row];
            for (int x = rect.left; x < rect.right; ++x) {
                const std::uint32_t value =
                    uses_local_palettes_ ? pixels[x] : palette_->Nearest(pixels[x]);
                if (value == shown_row[x]) continue;
                shown_row[x] = value;
                changed_pixels_[row + static_cast<std::size_t>(x)] = palette_->Nearest(pixels[x]);
                box = {std::min(box.left, x), std::min(box.top, y), std::max(box.right, x + 1),
                       std::max(box.bottom, y + 1)};
            }
        }
    }
    return box;
}

bool GifWriter::Add(const VideoFrame& frame) {
    if (const PixelRect area = Quantize(frame); !area.empty()) {
        if (!Write()) return false;
        pending_area_ = area;
        pending_colors_ = GifColorsOf(*palette_);
        pending_pixels_.clear();
        for (int y = area.top; y < area.bottom; ++y) {
            std::uint8_t* const row = &changed_pixels_[frame.image.IndexOf(0, y)];
            pending_pixels_.insert(pending_pixels_.end(), row + area.left, row + area.right);
            std::fill(row + area.left, row + area.right, kUnchanged);
        }
        pending_start_frame_ = frame_count_;
    }
    frame_count_ += frame.frame_count;
    return true;
}

bool GifWriter::Write() {
    if (pending_pixels_.empty()) return true;
    // In hundredths of a second, from absolute times so that rounding errors do not accumulate.
    const auto hundredths = [&](std::size_t frame) { return (frame * 100 + fps_ / 2) / fps_; };
    const std::size_t delay = hundredths(frame_count_) - hundredths(pending_start_frame_);
    const GraphicsControlBlock control{
        .DisposalMode = DISPOSE_DO_NOT,
        .UserInputFlag = false,
        .DelayTime = static_cast<int>(std::min<std::size_t>(delay, 0xFFFF)),
        .TransparentColor = kUnchanged};
    std::array<GifByteType, 4> block{};
    EGifGCBToExtension(&control, block.data());
    const int width = pending_area_.right - pending_area_.left;
    const int height = pending_area_.bottom - pending_area_.top;
    const ColorMapObject map = ColorMapOf(pending_colors_);
    return EGifPutExtension(file_, GRAPHICS_EXT_FUNC_CODE, 4, block.data()) == GIF_OK &&
           EGifPutImageDesc(file_, pending_area_.left, pending_area_.top, width, height, false,
                            uses_local_palettes_ ? &map : nullptr) == GIF_OK &&
           EGifPutLine(file_, pending_pixels_.data(), width * height) == GIF_OK;
}

bool GifWriter::Finish() {
    int error = 0;
    return Write() && EGifCloseFile(std::exchange(file_, nullptr), &error) == GIF_OK;
}

}  // namespace

Result<VideoEncoder> MakeGifEncoder(PixelSize size, std::uint32_t fps, const ColorCounts& counts) {
    const Error no_memory("giflib ran out of memory");
    const auto video = std::make_shared<GifWriter>(size, fps, counts);
    if (!video->Begin()) return no_memory;
    return VideoEncoder{.add_frame = [=](const VideoFrame& frame) -> Result<Done> {
                            if (!video->Add(frame)) return no_memory;
                            return Done{};
                        },
                        .finish = [=]() -> Result<std::string> {
                            if (!video->Finish()) return no_memory;
                            return std::move(video->bytes());
                        }};
}

}  // namespace app::exports
