// Video export: renders a time range of a script as a video or an animation.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/export/video_encoder.h"
#include "app/os/result.h"
#include "app/session/parse_values.h"
#include "app/session/session.h"
#include "app/session/time_spec.h"
#include "raft/sim/history/playback.h"
#include "render/views/ui_state.h"

namespace app::exports {

namespace views = render::views;

// A caption that is shown below a video from `from` until the next caption starts.
struct VideoCaption {
    session::TimeSpec from{};
    std::string text{};
};

// The format, time range, pace and texts of a video or animation.
struct VideoOptions {
    VideoFormat format = VideoFormat::kGif;
    std::optional<session::TimeSpec> from{};  // Default: the start of the script.
    std::optional<session::TimeSpec> to{};    // Default: the end of the script.
    // The pace. At most one of the next three is set.
    std::optional<raft::sim::Speed> speed{};
    std::optional<raft::sim::Micros> length{};  // Playing time of the video.
    bool narrated = false;  // Hold each text of the script long enough to be read.
    std::optional<session::NumberRange> pages{};  // If `narrated`: record only these pages.
    std::uint32_t fps = 30;
    std::string title{};
    std::vector<VideoCaption> captions{};  // Shown instead of the script's texts.
};

// Writes the video to `path`, and its last frame next to it as a PNG poster. The output is
// deterministic, because only simulated time decides what each frame shows. Returns false, having
// written nothing, if a signal interrupted it.
//
// REQUIRES: `session` has just been opened.
[[nodiscard]] Result<bool> RecordVideo(session::Session& session, const views::UiState& ui,
                                       const VideoOptions& video, PixelSize size,
                                       const std::string& path);

}  // namespace app::exports
