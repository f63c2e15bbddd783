// An MP4 and WebM encoder that pipes raw frames to an ffmpeg subprocess.
//
// Encoding costs several times as much as drawing, even for a frame that repeats the one before.
// So only frames that change are sent, each with its time, and the video has a variable frame rate.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/export/figures/output_files.h"
#include "app/export/video/video_encoder.h"
#include "app/os/subprocess.h"

namespace app::exports {

namespace {

// An image in planar Y'CbCr 4:2:0, with the BT.709 matrix and limited range (ITU-R BT.709-6, items
// 3.2 to 3.4). Converting here rather than in ffmpeg restricts the work to the changed pixels, and
// sends 1.5 instead of 4 bytes per pixel through the pipe.
class Yuv420Image {
  public:
    // REQUIRES: width and height are even.
    explicit Yuv420Image(PixelSize size)
        : pixel_count_(static_cast<std::size_t>(size.width) *
                       static_cast<std::size_t>(size.height)),
          bytes_(pixel_count_ * 3 / 2, '\0') {}

    // Converts the pixels of `image` in `rect`, and returns whether a sample has changed.
    // REQUIRES: the edges of `rect` are even.
    [[nodiscard]] bool Update(const Image& image, const PixelRect& rect) {
        int changed_bits = 0;
        const auto store = [&changed_bits](char& sample, char value) {
            changed_bits |= sample ^ value;
            sample = value;
        };
        const int width = image.size.width;
        for (int y = rect.top; y < rect.bottom; y += 2) {
            const Rgb* const source = &image.pixels[image.IndexOf(0, y)];
            char* const luma = &bytes_[image.IndexOf(0, y)];
            char* const blue = &bytes_[pixel_count_ + image.IndexOf(0, y / 2) / 2];
            char* const red = blue + pixel_count_ / 4;
            for (int x = rect.left; x < rect.right; x += 2) {
                Channels sum{};
                for (const int i : {x, x + 1, x + width, x + width + 1}) {
                    const auto color = static_cast<int>(source[i]);
                    const Channels pixel{color >> 16, color >> 8 & 0xFF, color & 0xFF};
                    store(luma[i], Weigh(kLuma, pixel, 16, 16));
                    sum = {sum[0] + pixel[0], sum[1] + pixel[1], sum[2] + pixel[2]};
                }
                store(blue[x / 2], Weigh(kBlue, sum, 128, 18));
                store(red[x / 2], Weigh(kRed, sum, 128, 18));
            }
        }
        return changed_bits != 0;
    }

    [[nodiscard]] std::string_view bytes() const { return bytes_; }

  private:
    using Channels = std::array<int, 3>;  // Red, green and blue.

    // The rows of the matrix, in units of 2^-16.
    static constexpr Channels kLuma{11966, 40254, 4064};
    static constexpr Channels kBlue{-6596, -22188, 28784};
    static constexpr Channels kRed{28784, -26145, -2639};

    // Returns `offset` plus the dot product divided by 2^`shift`, rounded to nearest.
    static char Weigh(const Channels& weights, const Channels& color, int offset, int shift) {
        const int product = weights[0] * color[0] + weights[1] * color[1] + weights[2] * color[2];
        return static_cast<char>(offset + ((product + (1 << (shift - 1))) >> shift));
    }

    std::size_t pixel_count_;
    std::string bytes_;
};

std::string LastLine(std::string text) {
    text.erase(text.find_last_not_of(" \r\n") + 1);
    return text.substr(text.find_last_of("\r\n") + 1);
}

// Returns the `byte_count` low bytes of `value`, least significant first.
std::string LittleEndian(std::uint64_t value, int byte_count) {
    std::string bytes;
    for (int i = 0; i < byte_count; ++i, value >>= 8U) bytes += static_cast<char>(value & 0xFFU);
    return bytes;
}

// The frames travel in IVF (https://wiki.multimedia.cx/index.php/Duck_IVF), the simplest container
// with timestamps. Their unit is one frame.
std::string IvfHeader(PixelSize size, std::uint32_t fps) {
    constexpr int kVersion = 0;
    constexpr int kHeaderBytes = 32;
    return "DKIF" + LittleEndian(kVersion, 2) + LittleEndian(kHeaderBytes, 2) + "I420" +
           LittleEndian(static_cast<std::uint64_t>(size.width), 2) +
           LittleEndian(static_cast<std::uint64_t>(size.height), 2) + LittleEndian(fps, 4) +
           LittleEndian(1, 4) + LittleEndian(0, 8);  // The number of frames is unknown.
}

// ffmpeg 5.1 introduced -fps_mode, and deprecated -vsync.
const char* FrameRateModeOption() {
    Subprocess probe({.arguments = {"ffmpeg", "-fps_mode", "passthrough", "-version"}});
    return probe.start_error() || probe.Wait().ok() ? "-fps_mode" : "-vsync";
}

const char* EncoderOf(VideoFormat format) {
    return format == VideoFormat::kMp4 ? "libx264" : "libvpx-vp9";
}

// Returns true if ffmpeg lists its encoders, and `encoder` is not among them. An LGPL build has no
// libx264.
bool LacksEncoder(const std::string& encoder) {
    Subprocess probe(
        {.arguments = {"ffmpeg", "-hide_banner", "-encoders"}, .stdout_fd = Subprocess::kPipe});
    if (probe.start_error()) return false;
    while (probe.has_open_output_pipe() || !probe.exit_status()) probe.Poll();
    return probe.Wait().ok() &&
           probe.stdout_buffer().find(" " + encoder + " ") == std::string::npos;
}

std::vector<std::string> ArgumentsFor(std::uint32_t fps, VideoFormat format,
                                      const std::string& output) {
    std::vector<std::string> arguments{
        "ffmpeg", "-hide_banner", "-loglevel", "error", "-y", "-f", "ivf",
        // The output inherits these tags, so that all players show the on-screen colors.
        "-colorspace", "bt709", "-color_primaries", "bt709", "-color_trc", "bt709", "-color_range",
        "tv", "-i", "pipe:0",
        // Keep the timestamps.
        FrameRateModeOption(), "passthrough", "-enc_time_base", "1/" + std::to_string(fps),
        // Some players seek only to key frames, which encoders space by frames instead of by time.
        "-force_key_frames", "expr:gte(t,n_forced*8)", "-metadata",
        std::string("comment=") + kMakerMark, "-c:v", EncoderOf(format)};
    const std::vector<std::string> mp4{
        "-preset", "veryfast", "-tune", "animation", "-crf", "22",
        // On these drawings, more references and weighted prediction cost time and gain nothing.
        // B-frames cost 60% more time for an 8% smaller file with the same PSNR.
        "-x264-params", "bframes=0:ref=1:weightp=0", "-movflags", "+faststart", "-f", "mp4"};
    const std::vector<std::string> webm{"-crf",      "30", "-b:v",    "0", "-deadline", "realtime",
                                        "-cpu-used", "6",  "-row-mt", "1", "-f",        "webm"};
    const auto& codec = format == VideoFormat::kMp4 ? mp4 : webm;
    arguments.insert(arguments.end(), codec.begin(), codec.end());
    // ffmpeg seeks in its output at the end, so this must be a file, not a pipe.
    arguments.push_back("file:" + output);
    return arguments;
}

class FfmpegProcess {
  public:
    explicit FfmpegProcess(PixelSize size) : size_(size), image_(size) {}

    [[nodiscard]] Result<Done> Begin(std::uint32_t fps, VideoFormat format) {
        if (auto created = folder_.Check(); !created.ok()) return created;
        if (LacksEncoder(EncoderOf(format))) {
            return Error{raft::FormatText(
                _("this ffmpeg was built without the encoder {encoder}; install a full build, such "
                  "as one listed at ffmpeg.org/download.html, or export a GIF"),
                {{"encoder", std::string(EncoderOf(format))}})};
        }
        // Ctrl+C must reach only this process, which then kills ffmpeg.
        ffmpeg_.emplace(
            Subprocess::Options{.arguments = ArgumentsFor(fps, format, folder_.PathOf(kOutputName)),
                                .stdin_fd = Subprocess::kPipe,
                                .stderr_fd = Subprocess::kPipe,
                                .new_process_group = true});
        const std::error_code error = ffmpeg_->start_error();
        fps_ = fps;
        if (!error) return Send(IvfHeader(size_, fps));
        if (error == std::errc::no_such_file_or_directory) {
            return Error{
                _("MP4 and WebM require ffmpeg, which is not installed; GIF works "
                  "without it")};
        }
        return Error{raft::FormatText(_("cannot start ffmpeg: {why}"), {{"why", error.message()}})};
    }

    [[nodiscard]] Result<Done> Add(const VideoFrame& frame) {
        bool changed = false;
        for (const PixelRect& rect : frame.damaged_rects)
            changed = image_.Update(frame.image, rect) || changed;
        const std::size_t first_frame =
            std::exchange(frame_count_, frame_count_ + frame.frame_count);
        if (changed) {
            if (auto sent = SendImageAt(first_frame); !sent.ok()) return sent;
        }
        // A still image is repeated every second, so that a player never waits long for a frame.
        while (last_sent_frame_ + fps_ < frame_count_) {
            if (auto sent = SendImageAt(last_sent_frame_ + fps_); !sent.ok()) return sent;
        }
        return Done{};
    }

    [[nodiscard]] Result<std::string> Finish() {
        // The last frame marks the end of the video.
        if (last_sent_frame_ + 1 < frame_count_) {
            if (const auto sent = SendImageAt(frame_count_ - 1); !sent.ok())
                return Error{sent.error()};
        }
        ffmpeg_->CloseInput();
        if (!ffmpeg_->Wait().ok()) return Failed();
        return folder_.Read(kOutputName);
    }

  private:
    static constexpr const char* kOutputName = "video";

    [[nodiscard]] Result<Done> SendImageAt(std::size_t frame) {
        last_sent_frame_ = frame;
        ffmpeg_->Send(LittleEndian(image_.bytes().size(), 4) + LittleEndian(frame, 8));
        return Send(image_.bytes());
    }

    [[nodiscard]] Result<Done> Send(std::string_view bytes) {
        ffmpeg_->Send(bytes);
        while (ffmpeg_->has_pending_input() && !ffmpeg_->exit_status()) ffmpeg_->Poll();
        if (ffmpeg_->exit_status()) return Failed();
        return Done{};
    }

    [[nodiscard]] Error Failed() {
        const std::string why = LastLine(ffmpeg_->stderr_buffer());
        if (why.empty()) return Error{_("ffmpeg exited before the video was complete")};
        return Error{
            raft::FormatText(_("ffmpeg could not encode the video: {why}"), {{"why", why}})};
    }

    PixelSize size_;
    Yuv420Image image_;
    std::size_t fps_ = 1;
    std::size_t frame_count_ = 0;      // The length of the video so far.
    std::size_t last_sent_frame_ = 0;  // The latest frame that ffmpeg has received.
    TemporaryFolder folder_{};
    std::optional<Subprocess> ffmpeg_{};  // Killed before its folder is removed.
};

}  // namespace

Result<VideoEncoder> MakeFfmpegEncoder(PixelSize size, std::uint32_t fps, VideoFormat format) {
    const auto video = std::make_shared<FfmpegProcess>(size);
    const auto started = video->Begin(fps, format);
    if (!started.ok()) return Error{started.error()};
    return VideoEncoder{.add_frame = [=](const VideoFrame& frame) { return video->Add(frame); },
                        .finish = [=] { return video->Finish(); }};
}

}  // namespace app::exports
