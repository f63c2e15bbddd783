// The main loop shared by the desktop and web builds: input ordering, frame timing, zoom, autosave.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "app/core/storage/settings_file.h"
#include "app/shell/frame.h"
#include "app/shell/projector.h"
#include "render/widgets/geometry.h"

struct ImDrawData;

namespace app::shell {

// ---- Input ordering ----

// Keeps fast input in order. A widget that a key opens gets the keyboard focus only some frames
// later, yet the following keys are meant for it. So before the next press, this class runs hidden
// frames until all earlier input has taken effect. None are needed if rendering keeps up.
class InputSequencer {
  public:
    // Runs one hidden frame. `seconds` is ImGui's delta time for it; 0: use the real clock.
    using Frame = std::function<void(float seconds)>;
    explicit InputSequencer(Frame run_frame);

    // Call before passing on a key press, or a mouse button press or release.
    void BeforePress();
    // Call before passing on a key release; the key may be a modifier of the previous press.
    void BeforeRelease();
    // Call when a held key auto-repeats.
    void OnKeyRepeat();
    // Call when the pointer or the wheel moves.
    void OnPointerMoved();
    // Call after each visible frame.
    void OnFrameDrawn();
    // Runs hidden frames until all input so far has taken effect.
    void Drain();

  private:
    Frame run_frame_;
    int pending_frames_ = 0;  // Frames until all input has taken effect.
    int repeat_count_ = 0;    // Key repeats since the last visible frame.
};

// ---- Screen zoom ----
//
// The point under the pointer is the fixed point of the zoom, so mouse coordinates need no
// translation.

// Returns the region of a screen of `size` that is visible at `zoom` (clamped to [1, 8]).
[[nodiscard]] render::Rect ZoomedRegion(render::Vec2 size, render::Vec2 pointer, float zoom);

// Animates the zoom factor towards `UiState::pointer_zoom`.
class Zoom {
  public:
    // Advances the animation by `seconds`, or finishes it if `at_once`. REQUIRES: seconds >= 0.
    void AnimateTowards(float target, float seconds, bool at_once);
    [[nodiscard]] float factor() const { return factor_; }
    // Whether the animation is still running.
    [[nodiscard]] bool is_animating() const { return is_animating_; }
    // The factor at which to rasterize fonts: the zoom rounded up to a multiple of 0.5, so that
    // text stays sharp without being rasterized again in every frame of the animation.
    [[nodiscard]] float font_density() const;

  private:
    float factor_ = 1;
    bool is_animating_ = false;
};

// Adjusts `data`, which was built without zoom, so that `region` fills a framebuffer of
// `framebuffer_size`.
void ApplyZoom(ImDrawData& data, const render::Rect& region, render::Vec2 framebuffer_size);

// ---- The main loop ----

// The current size and density of the window or canvas.
struct Surface {
    render::Vec2 size{};  // In pointer coordinates.
    render::Vec2 framebuffer_size{};
    float density = 1;  // Pointer units per logical pixel.
};

// Returns the UI scale factor, in pointer coordinates. It grows with the window, because a large
// window is often projected in a classroom.
[[nodiscard]] float ScaleOf(const Surface& surface);

// Measures wall-clock time in whole microseconds, so that no fractions are lost between frames.
class Stopwatch {
  public:
    // Returns the time since the last lap, or since construction, and starts a new lap.
    raft::sim::Micros Lap();
    [[nodiscard]] raft::sim::Micros SinceLap() const;
    // The time of a monotonic clock.
    [[nodiscard]] static raft::sim::Micros Now();

  private:
    raft::sim::Micros lap_start_ = Now();
};

// The platform-independent part of the main loop. It decides when a frame is needed, draws it, and
// autosaves the runs and the settings. The platform waits for input and calls it.
class MainLoop {
  public:
    // Passes pending input to ImGui and returns the current surface.
    using BeginFrame = std::function<Surface()>;
    // REQUIRES: all references outlive this object.
    MainLoop(BeginFrame begin_frame, Gui& gui, Workspace& workspace, views::UiState& ui,
             core::SettingsFile& settings, Platform platform);

    // Whether something is animating, so that the next frame is due at the next screen refresh.
    [[nodiscard]] bool is_animating() const;
    // If not `is_animating()`: seconds from the last frame to the next; nullopt: only after input.
    [[nodiscard]] std::optional<double> seconds_until_frame() const;
    [[nodiscard]] raft::sim::Micros time_since_frame() const { return stopwatch_.SinceLap(); }

    // Runs one frame and draws it into the current framebuffer.
    void Draw();
    // Draws the class's picture into the current framebuffer, that of the projector's window. Call
    // it after `Draw` while `shows_presenter_view` holds. `size` is in pixels, and positive.
    void DrawProjector(Projector& projector, render::Vec2 size);
    [[nodiscard]] bool shows_presenter_view() const {
        return ShowsPresenterView(ui_, workspace_.AllPlaces());
    }
    // Autosaves changes if the save interval has passed.
    void Save();
    // Saves all changes now and waits for the writes.
    void Flush();
    // Says why the files that were written do not last, as in a browser whose storage fails; empty
    // if they do. `Save` then reports it like a failed write.
    void SetStorageError(raft::LocalizedText error) { storage_error_ = std::move(error); }

    // Call on any input. Frames are then drawn until it has taken effect.
    void Wake();
    [[nodiscard]] InputSequencer& input_sequencer() { return input_sequencer_; }
    // Queues a file that was dropped on the window.
    void QueueDroppedFile(std::string path);

  private:
    // Opens dropped files and builds one frame without drawing it. Does nothing after a quit.
    void Frame(raft::sim::Micros elapsed, float seconds);
    void OpenDroppedFiles();
    // Saves the frame that has just been drawn, and says where.
    void SaveScreenshot(views::PixelSize size);

    BeginFrame begin_frame_;
    Gui& gui_;
    Workspace& workspace_;
    views::UiState& ui_;
    core::SettingsFile& settings_;
    Platform platform_;
    Stopwatch stopwatch_{};
    Stopwatch save_stopwatch_{};    // Time since the last call of `Save`.
    Stopwatch resume_stopwatch_{};  // Time since the resume point was noted,
    bool may_have_moved_ = false;   // and whether a frame may have changed it since.
    raft::LocalizedText storage_error_{};
    InputSequencer input_sequencer_;
    int settle_frames_left_;                    // Frames still to draw after the last input.
    std::vector<std::string> dropped_paths_{};  // Opened together in the next frame.
    Surface surface_{};
    Zoom zoom_{};
    render::Vec2 pointer_{};
    // Runs from the first use of the presenter view, so that it survives a lost projector.
    std::optional<Stopwatch> lecture_stopwatch_{};
    // The window in ImGui's coordinates, whose origin is the corner of the presenter view's slide.
    render::Rect window_{};
    unsigned next_event_id_ = 0;  // ImGui's earlier input events are in these coordinates.
};

}  // namespace app::shell
