// Video export: renders a time range of a script as a video or an animation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/core/workspace/workspace.h"
#include "app/export/images/offscreen.h"
#include "app/export/video/video_encoder.h"
#include "app/export/video/video_timeline.h"
#include "app/os/result.h"
#include "raft/base/job.h"
#include "render/state/ui_state.h"

namespace app::exports {

// A caption, and the frames `begin_frame` <= i < `end_frame` that show it.
struct CaptionCue {
    std::size_t begin_frame = 0;
    std::size_t end_frame = 0;
    std::string text{};
};

// Returns the cues as a WebVTT file (https://www.w3.org/TR/webvtt1/). Blank cues are left out.
[[nodiscard]] std::string WebVttOf(const std::vector<CaptionCue>& cues, std::uint32_t fps);

// Writes a video, its last frame as NAME.png and, for MP4 and WebM, its captions as NAME.vtt. These
// two companion files overwrite only those of an earlier export.
//
// A slice is one image. Nothing is written before the last slice, so an export that fails or is
// cancelled changes no file. The output is deterministic.
//
// A slice restores the current ImGui context, so it may run during a frame of the window.
class VideoExport : public raft::Job {
  public:
    // Moves `workspace` to the start of the video. Returns an error if `path` is not writable, or
    // for the reasons of `VideoTimeline::Start`. REQUIRES: `workspace` has just been opened, and
    // outlives the result.
    [[nodiscard]] static Result<std::unique_ptr<VideoExport>> Start(core::Workspace& workspace,
                                                                    const views::UiState& ui,
                                                                    const VideoOptions& video,
                                                                    PixelSize size,
                                                                    const std::string& path);
    ~VideoExport() override;

    // Writes only the video, without NAME.png and NAME.vtt.
    void OmitCompanions() { writes_companions_ = false; }

    [[nodiscard]] std::optional<float> progress() const override;
    // Why the video was not written, once the job is done.
    [[nodiscard]] const std::optional<Error>& error() const { return error_; }

    // Which texts the video fails to show, and why its poster or its captions were not written.
    [[nodiscard]] const std::vector<raft::LocalizedText>& warnings() const { return warnings_; }

  private:
    struct Pass;

    VideoExport(VideoOptions video, PixelSize size, std::string path);

    [[nodiscard]] bool has_work() const override { return !written_ && !error_; }
    void RunSlice(std::int64_t events) override;
    [[nodiscard]] Result<Done> EncodeNextImage();
    [[nodiscard]] Result<Done> WriteFiles();
    // Writes NAME`extension`. On failure, adds a warning.
    void WriteCompanion(const char* extension, const std::string& bytes);

    VideoOptions video_;
    PixelSize size_;
    std::string path_;
    // A GIF needs its palette first. A pass at a low frame rate collects `color_counts_`.
    std::unique_ptr<core::Workspace> sample_workspace_{};
    std::unique_ptr<Pass> sample_pass_;
    ColorCounts color_counts_{};
    std::unique_ptr<Pass> main_pass_;
    std::optional<VideoEncoder> encoder_{};
    std::vector<CaptionCue> cues_{};

    bool writes_companions_ = true;
    bool written_ = false;
    std::optional<Error> error_{};
    std::vector<raft::LocalizedText> warnings_{};
};

}  // namespace app::exports
