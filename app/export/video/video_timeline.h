// Decides what each frame of a video shows. It moves a run through time and draws nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/core/runs/time_spec.h"
#include "app/core/scripts/parse_values.h"
#include "app/core/workspace/workspace.h"
#include "app/export/video/event_player.h"
#include "app/export/video/video_encoder.h"
#include "app/os/result.h"
#include "render/state/export_options.h"
#include "render/state/ui_state.h"

namespace app::exports {

namespace views = render::views;

using views::VideoCaption;
using views::VideoOptions;

// The captions are the script's texts if the video is narrated, and otherwise the user's actions
// and the summary's steps. A text or a step describes one state, so it is shown only with that
// state, and the clock stops while it is read. If the options fix the pace, the caption describes
// the current state in between, and is left out where it would be too short to read. A recording of
// Play has the window's caption.
class VideoTimeline {
  public:
    // Moves `workspace` to the start of the video. Returns an error if the range or the pages do
    // not exist, or if the video would be too long. REQUIRES: `workspace` has just been opened, and
    // outlives the result.
    [[nodiscard]] static Result<VideoTimeline> Start(core::Workspace& workspace,
                                                     const VideoOptions& video);

    // Prepares the run and `ui` for the next image. Returns the number of frames for which that
    // image is shown, or 0 after the last one.
    [[nodiscard]] std::size_t Next(views::UiState& ui);
    // The text of the current image: its caption, or all texts of its page, one per line.
    [[nodiscard]] std::string Caption(views::UiState& ui) const;
    // The fraction of the video that is done, in [0, 1].
    [[nodiscard]] float progress() const;

  private:
    // A stretch in which time passes. Frame i, from 0 to `frame_count`, shows the state after
    // `period` * i / `frames_per_period` of playback.
    struct Clip {
        raft::sim::Micros period = raft::sim::kSecond;
        raft::sim::Micros frames_per_period = 1;
        raft::sim::Micros frame_count = 0;
        raft::sim::Micros next_frame = 0;     // The frame that comes next.
        std::optional<EventPlayer> player{};  // Nullopt if the options give a speed.

        [[nodiscard]] raft::sim::Micros PlayingTimeAt(raft::sim::Micros frame) const {
            return frame * period / frames_per_period;
        }
    };

    VideoTimeline(core::Workspace& workspace, std::uint32_t fps)
        : workspace_(&workspace), fps_(fps) {}

    [[nodiscard]] Result<Done> GoToFirstPage(const VideoOptions& video);
    [[nodiscard]] Result<Done> PlanClip(const VideoOptions& video);
    // Plays the planned clip on a copy. That shows how long a recording of Play is, and which
    // captions of another clip are too short.
    void Rehearse();
    // Shortens or removes the player's stops until they take at most `frames_max` frames. Returns
    // how many they take.
    raft::sim::Micros FitStops(raft::sim::Micros frames_max);
    [[nodiscard]] std::size_t NextOfClip(views::UiState& ui);
    // Plays for `real_time` as the window does. Returns whether the recording has reached its end.
    [[nodiscard]] bool ContinuePlay(raft::sim::Micros real_time);
    // Marks a new cluster or a jump back in time in the clip, for long enough to be seen.
    void UpdateExample();
    // Whether the text of `last_stop_` belongs to the clip's current image.
    [[nodiscard]] bool TellsLastStop() const;
    // Sets the caption of the clip's current image. Returns whether the caption has changed.
    bool UpdateCaption(views::UiState& ui);
    [[nodiscard]] std::size_t NextOfPages(const views::UiState& ui);
    // Plays one frame of the animation to the next page. Returns false once on a page.
    [[nodiscard]] bool PlayToPage();
    [[nodiscard]] bool IsPastEnd() const;
    // The number of frames in `playing_time`, rounded up.
    [[nodiscard]] raft::sim::Micros FramesIn(raft::sim::Micros playing_time) const;

    core::Workspace* workspace_;
    std::uint32_t fps_;
    core::ResolvedTimeRange range_{};
    std::map<raft::sim::Micros, std::string> captions_{};
    std::optional<Clip> clip_{};        // The whole video, unless `narrated_`.
    std::size_t hold_frames_ = 0;       // Extra frames for the last image of a video without pages.
    bool finished_ = false;             // The last image has been returned.
    bool pauses_for_captions_ = false;  // The clip stops at each new caption.
    bool records_play_ = false;
    std::optional<raft::sim::Micros> end_time_{};  // Of the clip; nullopt at the script's end.
    std::size_t image_count_ = 0;                  // Before the current one.
    std::vector<bool> omits_caption_{};            // By image; may end early.
    raft::course::Example example_{};              // Of the clip's previous image.
    raft::sim::Micros mark_frames_left_ = 0;       // For how long its change stays marked.
    std::optional<EventPlayer::Stop> last_stop_{};

    bool narrated_ = false;
    std::size_t last_page_ = std::numeric_limits<std::size_t>::max();
    bool should_turn_page_ = false;  // The next image leaves the current page.
};

}  // namespace app::exports
