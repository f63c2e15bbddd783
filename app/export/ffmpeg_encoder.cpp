// An MP4 and WebM encoder that pipes raw frames to an ffmpeg subprocess.

#include <array>
#include <cerrno>
#include <cstdio>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "app/export/video_encoder.h"
#include "app/os/subprocess.h"

namespace app::exports {

namespace {

// An unlinked temporary file, which disappears however the process ends.
class AnonymousFile {
  public:
    [[nodiscard]] bool ok() const { return file_ != nullptr; }
    [[nodiscard]] int number() const { return fileno(file_.get()); }
    // Returns the whole contents.
    [[nodiscard]] std::string Read() const {
        std::string bytes;
        std::array<char, 65536> buffer;  // NOLINT(cppcoreguidelines-pro-type-member-init)
        std::rewind(file_.get());
        while (const std::size_t count = std::fread(buffer.data(), 1, buffer.size(), file_.get())) {
            bytes.append(buffer.data(), count);
        }
        return bytes;
    }

  private:
    struct Close {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };
    std::unique_ptr<std::FILE, Close> file_{std::tmpfile()};
};

std::string LastLine(std::string text) {
    text.erase(text.find_last_not_of(" \r\n") + 1);
    return text.substr(text.find_last_of("\r\n") + 1);
}

std::vector<std::string> ArgumentsFor(PixelSize size, std::uint32_t fps, VideoFormat format) {
    std::vector<std::string> words{
        "ffmpeg", "-hide_banner", "-loglevel", "error", "-y",
        // The input format.
        "-f", "rawvideo", "-pixel_format", "rgb0", "-video_size",
        std::to_string(size.width) + "x" + std::to_string(size.height), "-framerate",
        std::to_string(fps), "-i", "pipe:0",
        // Tag the colour space, so that all players show the on-screen colours.
        "-vf", "scale=out_color_matrix=bt709:out_range=tv,format=yuv420p", "-colorspace", "bt709",
        "-color_primaries", "bt709", "-color_trc", "bt709", "-color_range", "tv"};
    const std::vector<std::string> mp4{"-c:v",      "libx264",    "-preset", "veryfast",
                                       "-tune",     "animation",  "-crf",    "22",
                                       "-movflags", "+faststart", "-f",      "mp4"};
    const std::vector<std::string> webm{"-c:v",    "libvpx-vp9", "-crf",     "30",        "-b:v",
                                        "0",       "-deadline",  "realtime", "-cpu-used", "6",
                                        "-row-mt", "1",          "-f",       "webm"};
    const auto& rest = format == VideoFormat::kMp4 ? mp4 : webm;
    words.insert(words.end(), rest.begin(), rest.end());
    // ffmpeg seeks in its output at the end, so this must be a file, not a pipe.
    words.emplace_back("file:/dev/stdout");
    return words;
}

class FfmpegProcess {
  public:
    [[nodiscard]] Result<Done> Begin(const std::vector<std::string>& words) {
        std::error_code error(errno, std::generic_category());
        if (output_.ok()) {
            // Ctrl+C must reach only this process, which then kills ffmpeg.
            error = ffmpeg_
                        .emplace(Subprocess::Options{.arguments = words,
                                                     .input = Subprocess::kPipe,
                                                     .output = output_.number(),
                                                     .errors = Subprocess::kPipe,
                                                     .own_group = true})
                        .start_error();
            if (!error) return Done{};
            if (error == std::errc::no_such_file_or_directory) {
                return Error{
                    _("MP4 and WebM require ffmpeg, which is not installed; GIF and WebP work "
                      "without it")};
            }
        }
        return Error{raft::FormatText(_("cannot start ffmpeg: {why}"), {{"why", error.message()}})};
    }

    [[nodiscard]] Result<Done> Add(const Image& image, std::size_t frames) {
        for (std::size_t i = 0; i < frames; ++i) {
            ffmpeg_->Send(
                {reinterpret_cast<const char*>(image.pixels.data()), image.pixels.size()});
            while (ffmpeg_->sending() && !ffmpeg_->exit()) ffmpeg_->Poll();
            if (ffmpeg_->exit()) return Failed();
        }
        return Done{};
    }

    [[nodiscard]] Result<std::string> Finish() {
        ffmpeg_->CloseInput();
        if (!ffmpeg_->Wait().ok()) return Failed();
        return output_.Read();
    }

  private:
    [[nodiscard]] Error Failed() {
        const std::string why = LastLine(ffmpeg_->errors());
        if (why.empty()) return Error{_("ffmpeg exited before the video was complete")};
        return Error{
            raft::FormatText(_("ffmpeg could not encode the video: {why}"), {{"why", why}})};
    }

    AnonymousFile output_{};
    std::optional<Subprocess> ffmpeg_{};
};

}  // namespace

Result<VideoEncoder> MakeFfmpegEncoder(PixelSize size, std::uint32_t fps, VideoFormat format) {
    const auto video = std::make_shared<FfmpegProcess>();
    const auto begun = video->Begin(ArgumentsFor(size, fps, format));
    if (!begun.ok()) return Error{begun.error()};
    return VideoEncoder{
        .add = [=](const Image& image, std::size_t frames) { return video->Add(image, frames); },
        .finish = [=] { return video->Finish(); }};
}

}  // namespace app::exports
