// An animated WebP encoder, using libwebp.

#include <webp/encode.h>
#include <webp/mux.h>
#include <memory>
#include <utility>

#include "app/export/video_encoder.h"

namespace app::exports {

namespace {

class WebpWriter {
  public:
    WebpWriter(PixelSize size, std::uint32_t fps, const ColourCounts& counts)
        : fps_(fps), colours_(counts) {
        WebPAnimEncoderOptions options;
        if (WebPAnimEncoderOptionsInit(&options) == 0) return;
        // Disable key frames, which only help seeking and cost space.
        options.kmin = 0;
        options.kmax = 0;
        encoder_.reset(WebPAnimEncoderNew(size.width, size.height, &options));
        // A higher effort encodes slower than real time and barely reduces the size.
        constexpr int kEffort = 2;
        const bool known =
            WebPConfigInit(&config_) != 0 && WebPConfigLosslessPreset(&config_, kEffort) != 0;
        if (!known) encoder_.reset();
    }

    [[nodiscard]] bool ok() const { return encoder_ != nullptr; }

    [[nodiscard]] bool Add(const Image& image, std::size_t frames) {
        WebPPicture picture;
        if (WebPPictureInit(&picture) == 0) return false;
        picture.use_argb = 1;
        picture.width = static_cast<int>(image.width);
        picture.height = static_cast<int>(image.height);
        const bool allocated = WebPPictureAlloc(&picture) != 0;
        if (allocated) {
            std::uint32_t* pixel = picture.argb;
            for (const std::uint8_t position : colours_.Quantize(image)) {
                *pixel++ = 0xFF000000U | colours_.palette()[position];
            }
        }
        const bool added = allocated && WebPAnimEncoderAdd(encoder_.get(), &picture, Milliseconds(),
                                                           &config_) != 0;
        WebPPictureFree(&picture);
        frames_ += frames;
        return added;
    }

    [[nodiscard]] bool Finish(std::string& bytes) {
        WebPData data;
        WebPDataInit(&data);
        const bool made =
            WebPAnimEncoderAdd(encoder_.get(), nullptr, Milliseconds(), nullptr) != 0 &&
            WebPAnimEncoderAssemble(encoder_.get(), &data) != 0;
        if (made) bytes.assign(reinterpret_cast<const char*>(data.bytes), data.size);
        WebPDataClear(&data);
        return made;
    }

  private:
    struct Delete {
        void operator()(WebPAnimEncoder* encoder) const { WebPAnimEncoderDelete(encoder); }
    };

    // The duration of the frames so far.
    [[nodiscard]] int Milliseconds() const { return static_cast<int>(frames_ * 1000 / fps_); }

    std::uint32_t fps_;
    VideoPalette colours_;
    std::size_t frames_ = 0;
    WebPConfig config_{};
    std::unique_ptr<WebPAnimEncoder, Delete> encoder_{};
};

}  // namespace

Result<VideoEncoder> MakeWebpEncoder(PixelSize size, std::uint32_t fps,
                                     const ColourCounts& counts) {
    const Error no_memory("libwebp ran out of memory");
    const auto video = std::make_shared<WebpWriter>(size, fps, counts);
    if (!video->ok()) return no_memory;
    return VideoEncoder{.add = [=](const Image& image, std::size_t frames) -> Result<Done> {
                            if (!video->Add(image, frames)) return no_memory;
                            return Done{};
                        },
                        .finish = [=]() -> Result<std::string> {
                            std::string bytes;
                            if (!video->Finish(bytes)) return no_memory;
                            return bytes;
                        }};
}

}  // namespace app::exports
