// Records the frames of the desktop window as a video, in real time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "app/export/video/video_encoder.h"
#include "raft/sim/types/time.h"
#include "render/state/ui_state.h"

namespace app::exports {

namespace views = render::views;

// Returns a frame of the window as an image. `rgba` is as for `WindowRecorder::AddFrame`.
[[nodiscard]] Image ImageOfFrame(PixelSize size, std::vector<std::uint8_t> rgba);

// Returns MP4 if ffmpeg is installed and can encode it, and otherwise GIF.
[[nodiscard]] VideoFormat BestRecordingFormat();

// Another thread encodes the frames and writes the file, so only the destructor blocks. If that
// thread falls behind, frames are skipped; the video's length is not affected. All times are those
// of one monotonic clock.
class WindowRecorder {
  public:
    WindowRecorder();
    // Saves a running recording up to its latest frame.
    ~WindowRecorder();
    WindowRecorder(const WindowRecorder&) = delete;
    WindowRecorder& operator=(const WindowRecorder&) = delete;

    // Starts a video of `window_size` pixels, or of an integer fraction of them if the window is
    // wider than 2,048. It begins with the first frame. Does nothing if the previous one is not
    // saved yet. If `path` is taken or unwritable at the end, an unused path is used.
    // REQUIRES: `format` is `kGif` or `kMp4`.
    void Start(VideoFormat format, PixelSize window_size, std::string path);
    // Whether `AddFrame` would use a frame at this time.
    [[nodiscard]] bool WantsFrame(raft::sim::Micros now) const;
    // `rgba` has four bytes for each pixel of `size`, bottom row first. A frame of a resized window
    // is scaled to fit. A GIF, which is held in memory, stops after ten minutes.
    void AddFrame(raft::sim::Micros now, PixelSize size, std::vector<std::uint8_t> rgba);
    void Stop(raft::sim::Micros now);

    // Sets `ui.recording_state`. Once the video has been saved or has failed, says so in
    // `ui.toast_text` and returns true.
    bool Follow(views::UiState& ui);

  private:
    struct ActiveRecording;
    std::unique_ptr<ActiveRecording> recording_;  // Null while there is no recording.
};

}  // namespace app::exports
