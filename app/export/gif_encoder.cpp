// An animated GIF encoder, using giflib: one global palette, and only the changed pixels of a
// frame.

#include <gif_lib.h>
#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "app/export/video_encoder.h"

namespace app::exports {

namespace {

constexpr std::uint8_t kUnchanged = 255;  // The transparent palette index.

struct GifArea {
    std::size_t left = 0;
    std::size_t top = 0;
    std::size_t right = 0;  // `right` and `bottom` are exclusive.
    std::size_t bottom = 0;

    [[nodiscard]] bool empty() const { return right <= left; }
};

class GifWriter {
  public:
    GifWriter(PixelSize size, std::uint32_t fps, const ColourCounts& counts)
        : size_(size), fps_(fps), colours_(counts) {}
    ~GifWriter() {
        int why = 0;
        if (file_ != nullptr) EGifCloseFile(file_, &why);
    }
    GifWriter(const GifWriter&) = delete;
    GifWriter& operator=(const GifWriter&) = delete;

    [[nodiscard]] bool Begin();
    [[nodiscard]] bool Add(const Image& image, std::size_t frames);
    [[nodiscard]] bool Finish();
    [[nodiscard]] std::string& bytes() { return bytes_; }

  private:
    static int Append(GifFileType* file, const GifByteType* bytes, int size) {
        static_cast<GifWriter*>(file->UserData)
            ->bytes_.append(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(size));
        return size;
    }

    [[nodiscard]] GifArea Changed(const std::vector<std::uint8_t>& next) const;
    // Writes the pending image, whose duration is now known.
    [[nodiscard]] bool Write();

    PixelSize size_;
    std::uint32_t fps_;
    VideoPalette colours_;
    std::string bytes_{};
    GifFileType* file_ = nullptr;
    std::vector<std::uint8_t> shown_{};    // The palette index of each pixel.
    std::vector<std::uint8_t> waiting_{};  // The pending pixels of `area_`, row by row.
    GifArea area_{};
    std::size_t begun_ = 0;  // The frame at which the pending image starts.
    std::size_t ended_ = 0;  // The number of frames so far.
};

bool GifWriter::Begin() {
    int why = 0;
    file_ = EGifOpen(this, Append, &why);
    if (file_ == nullptr) return false;
    EGifSetGifVersion(file_, true);
    const std::vector<Colour>& palette = colours_.palette();
    std::array<GifColorType, 256> colours{};
    for (std::size_t i = 0; i < palette.size(); ++i) {
        colours.at(i) = {static_cast<GifByteType>(palette[i] >> 16U),
                         static_cast<GifByteType>(palette[i] >> 8U & 0xFFU),
                         static_cast<GifByteType>(palette[i] & 0xFFU)};
    }
    ColorMapObject* map = GifMakeMapObject(256, colours.data());
    const bool begun =
        map != nullptr && EGifPutScreenDesc(file_, size_.width, size_.height, 8, 0, map) == GIF_OK;
    GifFreeMapObject(map);
    // The Netscape extension: loop forever.
    const std::array<GifByteType, 3> forever{1, 0, 0};
    return begun && EGifPutExtensionLeader(file_, APPLICATION_EXT_FUNC_CODE) == GIF_OK &&
           EGifPutExtensionBlock(file_, 11, "NETSCAPE2.0") == GIF_OK &&
           EGifPutExtensionBlock(file_, 3, forever.data()) == GIF_OK &&
           EGifPutExtensionTrailer(file_) == GIF_OK;
}

GifArea GifWriter::Changed(const std::vector<std::uint8_t>& next) const {
    const auto width = static_cast<std::size_t>(size_.width);
    const auto height = static_cast<std::size_t>(size_.height);
    if (shown_.empty()) return {0, 0, width, height};
    GifArea area{width, height, 0, 0};
    for (std::size_t y = 0; y < height; ++y) {
        const std::uint8_t* before = &shown_[y * width];
        const std::uint8_t* now = &next[y * width];
        if (std::equal(now, now + width, before)) continue;
        const auto first =
            static_cast<std::size_t>(std::mismatch(now, now + width, before).first - now);
        std::size_t last = width;
        while (now[last - 1] == before[last - 1]) last -= 1;
        area = {std::min(area.left, first), std::min(area.top, y), std::max(area.right, last),
                y + 1};
    }
    return area;
}

bool GifWriter::Add(const Image& image, std::size_t frames) {
    std::vector<std::uint8_t> next = colours_.Quantize(image);
    const GifArea area = Changed(next);
    if (!area.empty()) {
        if (!Write()) return false;
        area_ = area;
        waiting_.clear();
        for (std::size_t y = area.top; y < area.bottom; ++y) {
            for (std::size_t x = area.left; x < area.right; ++x) {
                const std::size_t i = y * image.width + x;
                const bool same = !shown_.empty() && shown_[i] == next[i];
                waiting_.push_back(same ? kUnchanged : next[i]);
            }
        }
        shown_ = std::move(next);
        begun_ = ended_;
    }
    ended_ += frames;
    return true;
}

bool GifWriter::Write() {
    if (waiting_.empty()) return true;
    // In hundredths of a second, from absolute times so that rounding errors do not accumulate.
    const auto hundredths = [&](std::size_t frame) { return (frame * 100 + fps_ / 2) / fps_; };
    const std::size_t stands = hundredths(ended_) - hundredths(begun_);
    const GraphicsControlBlock control{
        .DisposalMode = DISPOSE_DO_NOT,
        .UserInputFlag = false,
        .DelayTime = static_cast<int>(std::min<std::size_t>(stands, 0xFFFF)),
        .TransparentColor = kUnchanged};
    std::array<GifByteType, 4> block{};
    EGifGCBToExtension(&control, block.data());
    const auto width = static_cast<int>(area_.right - area_.left);
    const auto height = static_cast<int>(area_.bottom - area_.top);
    return EGifPutExtension(file_, GRAPHICS_EXT_FUNC_CODE, 4, block.data()) == GIF_OK &&
           EGifPutImageDesc(file_, static_cast<int>(area_.left), static_cast<int>(area_.top), width,
                            height, false, nullptr) == GIF_OK &&
           EGifPutLine(file_, waiting_.data(), width * height) == GIF_OK;
}

bool GifWriter::Finish() {
    int why = 0;
    return Write() && EGifCloseFile(std::exchange(file_, nullptr), &why) == GIF_OK;
}

}  // namespace

Result<VideoEncoder> MakeGifEncoder(PixelSize size, std::uint32_t fps, const ColourCounts& counts) {
    const Error no_memory("giflib ran out of memory");
    const auto video = std::make_shared<GifWriter>(size, fps, counts);
    if (!video->Begin()) return no_memory;
    return VideoEncoder{.add = [=](const Image& image, std::size_t frames) -> Result<Done> {
                            if (!video->Add(image, frames)) return no_memory;
                            return Done{};
                        },
                        .finish = [=]() -> Result<std::string> {
                            if (!video->Finish()) return no_memory;
                            return std::move(video->bytes());
                        }};
}

}  // namespace app::exports
