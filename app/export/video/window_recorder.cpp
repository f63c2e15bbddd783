// Passes the window's frames to a thread that scales and encodes them.

#include "app/export/video/window_recorder.h"

#include <algorithm>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <filesystem>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "app/core/storage/export_paths.h"
#include "app/os/files.h"

namespace app::exports {

// A frame of the window, as `WindowRecorder::AddFrame` receives it.
struct CapturedFrame {
    std::size_t frame_index = 0;  // Its position in the video.
    PixelSize size{};
    std::vector<std::uint8_t> rgba{};

    // Returns the average color of `area`, which is not empty. Row 0 is at the top.
    [[nodiscard]] Rgb Average(const PixelRect& area) const {
        Rgb red = 0;
        Rgb green = 0;
        Rgb blue = 0;
        for (int y = area.top; y < area.bottom; ++y) {
            const std::uint8_t* pixel =
                rgba.data() + 4 * (std::ptrdiff_t{size.height - 1 - y} * size.width + area.left);
            for (int x = area.left; x < area.right; ++x, pixel += 4) {
                red += pixel[0];
                green += pixel[1];
                blue += pixel[2];
            }
        }
        const auto count = static_cast<Rgb>((area.right - area.left) * (area.bottom - area.top));
        if (count == 1) return red << 16U | green << 8U | blue;
        return red / count << 16U | green / count << 8U | blue / count;
    }
};

namespace {

// Scales `frame` into the top left corner of `image`, and makes the rest black. Returns the pairs
// of rows that have changed.
std::vector<PixelRect> CopyFrame(const CapturedFrame& frame, Image& image) {
    const auto [width, height] = image.size;
    // Source pixels per image pixel. A last odd row or column is cut off, to keep the rest sharp.
    const double source_scale = std::max(static_cast<double>(frame.size.width & ~1) / width,
                                         static_cast<double>(frame.size.height & ~1) / height);
    const auto to_source = [source_scale](int position) {
        return static_cast<int>(position * source_scale);
    };
    std::vector<PixelRect> damage;
    for (int y = 0; y < height; ++y) {
        const int top = to_source(y);
        const int bottom = std::min(std::max(to_source(y + 1), top + 1), frame.size.height);
        Rgb* const row = &image.pixels[image.IndexOf(0, y)];
        bool changed = false;
        for (int x = 0; x < width; ++x) {
            const int left = to_source(x);
            const int right = std::min(std::max(to_source(x + 1), left + 1), frame.size.width);
            const Rgb color =
                left < right && top < bottom ? frame.Average({left, top, right, bottom}) : 0;
            changed = changed || row[x] != color;
            row[x] = color;
        }
        if (changed && (damage.empty() || damage.back().bottom <= y))
            damage.push_back({0, y & ~1, width, (y & ~1) + 2});
    }
    return damage;
}

}  // namespace

Image ImageOfFrame(PixelSize size, std::vector<std::uint8_t> rgba) {
    const CapturedFrame frame{.size = size, .rgba = std::move(rgba)};
    Image image{.size = size};
    for (int y = 0; y < size.height; ++y) {
        for (int x = 0; x < size.width; ++x)
            image.pixels.push_back(frame.Average({x, y, x + 1, y + 1}));
    }
    return image;
}

VideoFormat BestRecordingFormat() {
    const bool has_ffmpeg = MakeFfmpegEncoder({2, 2}, 1, VideoFormat::kMp4).ok();
    return has_ffmpeg ? VideoFormat::kMp4 : VideoFormat::kGif;
}

struct WindowRecorder::ActiveRecording {
    VideoFormat format{};
    PixelSize size{};
    std::string path{};  // The encoder's thread may change it.
    std::uint32_t fps = 0;

    // Used only by the window's thread.
    std::optional<raft::sim::Micros> start_time{};
    std::size_t next_frame_index = 0;  // The first frame that has not been captured.
    std::thread encoder_thread{};

    // Guarded by `mutex`.
    std::mutex mutex{};
    std::condition_variable state_changed{};
    std::deque<CapturedFrame> frame_queue{};
    std::optional<std::size_t> total_frames{};  // Set when the recording stops.
    std::optional<Result<Done>> result{};       // Set when the encoder's thread ends.

    [[nodiscard]] std::size_t FrameAt(raft::sim::Micros now) const {
        return static_cast<std::size_t>((now - start_time.value_or(now)) * fps /
                                        raft::sim::kSecond);
    }

    void EndAt(std::size_t frames) {
        const std::scoped_lock lock(mutex);
        if (!total_frames) total_frames = std::max(frames, next_frame_index);
        state_changed.notify_one();
    }

    // Waits for the next frame. At the end, returns an empty one whose index is the frame count.
    [[nodiscard]] CapturedFrame NextFrame() {
        std::unique_lock lock(mutex);
        state_changed.wait(lock, [this] { return !frame_queue.empty() || total_frames; });
        if (frame_queue.empty()) return {.frame_index = *total_frames};
        CapturedFrame frame = std::move(frame_queue.front());
        frame_queue.pop_front();
        return frame;
    }

    [[nodiscard]] Result<Done> Encode() {
        if (auto writable = CheckWritable(path); !writable.ok()) return Error{writable.error()};
        auto encoder_result = format == VideoFormat::kGif ? MakeGifEncoder(size, fps, {})
                                                          : MakeFfmpegEncoder(size, fps, format);
        if (!encoder_result.ok()) return Error{encoder_result.error()};
        const VideoEncoder& video_encoder = encoder_result.value();
        Image image{.size = size};
        // No pixel has this value, so all of the first frame counts as changed.
        image.pixels.assign(image.IndexOf(0, size.height), ~Rgb{0});
        CapturedFrame frame = NextFrame();
        if (frame.rgba.empty()) return Error{_("Nothing is being recorded.")};
        while (!frame.rgba.empty()) {
            const std::vector<PixelRect> damage = CopyFrame(frame, image);
            // An image lasts until the next one.
            const std::size_t first_frame = frame.frame_index;
            frame = NextFrame();
            if (auto added =
                    video_encoder.add_frame({image, damage, frame.frame_index - first_frame});
                !added.ok())
                return added;
        }
        const auto bytes = video_encoder.finish();
        if (!bytes.ok()) return Error{bytes.error()};
        // Since the start, another window may have taken the name, or the folder may have moved.
        if (std::error_code error;
            std::filesystem::exists(path, error) || !CheckWritable(path).ok())
            path = core::UnusedPath("recording", core::ExportFolder(),
                                    std::filesystem::path(path).extension().string());
        return WriteFileAtomically(path, bytes.value());
    }
};

WindowRecorder::WindowRecorder() = default;

WindowRecorder::~WindowRecorder() {
    if (!recording_) return;
    recording_->EndAt(0);
    recording_->encoder_thread.join();
}

void WindowRecorder::Start(VideoFormat format, PixelSize window_size, std::string path) {
    constexpr int kWidthMax = 2048;
    if (recording_) return;
    const int divisor = std::max((window_size.width + kWidthMax - 1) / kWidthMax, 1);
    recording_ = std::make_unique<ActiveRecording>();
    ActiveRecording& recording = *recording_;
    recording.format = format;
    // 4:2:0 chroma subsampling needs even dimensions.
    recording.size = {std::max(window_size.width / divisor & ~1, 2),
                      std::max(window_size.height / divisor & ~1, 2)};
    recording.path = std::move(path);
    recording.fps = views::DefaultFps(format);
    recording.encoder_thread = std::thread([&recording] {
        Result<Done> result = recording.Encode();
        const std::scoped_lock lock(recording.mutex);
        recording.result = std::move(result);
    });
}

bool WindowRecorder::WantsFrame(raft::sim::Micros now) const {
    constexpr std::size_t kQueuedMax = 4;
    if (!recording_ || recording_->FrameAt(now) < recording_->next_frame_index) return false;
    const std::scoped_lock lock(recording_->mutex);
    return !recording_->total_frames && recording_->frame_queue.size() < kQueuedMax;
}

void WindowRecorder::AddFrame(raft::sim::Micros now, PixelSize size,
                              std::vector<std::uint8_t> rgba) {
    constexpr raft::sim::Micros kGifLengthMax = 600 * raft::sim::kSecond;
    if (!WantsFrame(now) || rgba.empty()) return;
    ActiveRecording& recording = *recording_;
    if (!recording.start_time) recording.start_time = now;
    if (recording.format == VideoFormat::kGif && now - *recording.start_time >= kGifLengthMax)
        return Stop(*recording.start_time + kGifLengthMax);
    recording.next_frame_index = recording.FrameAt(now) + 1;
    const std::scoped_lock lock(recording.mutex);
    recording.frame_queue.push_back({recording.FrameAt(now), size, std::move(rgba)});
    recording.state_changed.notify_one();
}

void WindowRecorder::Stop(raft::sim::Micros now) {
    if (recording_) recording_->EndAt(recording_->FrameAt(now));
}

bool WindowRecorder::Follow(views::UiState& ui) {
    if (!recording_) return false;
    {
        const std::scoped_lock lock(recording_->mutex);
        ui.recording_state =
            recording_->total_frames ? views::Recording::kSaving : views::Recording::kOn;
        if (!recording_->result) return false;
    }
    recording_->encoder_thread.join();
    const raft::LocalizedText message =
        recording_->result->ok()
            ? raft::FormatText(_("Saved as {path}"),
                               {{"path", raft::LocalizedText(recording_->path)}})
            : recording_->result->error();
    ui.toast_text = message.In(ui.settings.language);
    ui.recording_state = views::Recording::kOff;
    recording_.reset();
    return true;
}

}  // namespace app::exports
