// Implements input ordering, zoom and frame scheduling for the main loop.

#include "app/shell/main_loop.h"

#include <algorithm>
#include <chrono>
#include <cmath>

#include "app/core/storage/stored_progress.h"
#include "app/core/workspace/learning.h"
#include "app/core/workspace/start.h"
#include "app/os/files.h"
#include "imgui.h"
#include "imgui_internal.h"
#include "render/state/layout.h"

namespace app::shell {

// ---- Input ----

namespace {

// One frame sees the key and opens the field, one requests the focus, and one grants it.
constexpr int kFramesPerPress = 3;
// Limits key repeats per frame, so that a slow repeated action does not delay drawing.
constexpr int kRepeatsMax = 4;

}  // namespace

InputSequencer::InputSequencer(Frame run_frame) : run_frame_(std::move(run_frame)) {}

void InputSequencer::Drain() {
    for (; pending_frames_ > 0; --pending_frames_) run_frame_(0);
}

void InputSequencer::BeforePress() {
    Drain();
    pending_frames_ = kFramesPerPress;
}

void InputSequencer::BeforeRelease() {
    if (pending_frames_ < kFramesPerPress) return;
    run_frame_(0);
    pending_frames_ -= 1;
}

void InputSequencer::OnKeyRepeat() {
    repeat_count_ += 1;
    // ImGui repeats a key at most once per frame. The visible frame handles the first repeat.
    if (repeat_count_ > 1 && repeat_count_ <= kRepeatsMax) run_frame_(ImGui::GetIO().KeyRepeatRate);
}

void InputSequencer::OnPointerMoved() {
    pending_frames_ = std::max(pending_frames_, 1);
}

void InputSequencer::OnFrameDrawn() {
    pending_frames_ = std::max(pending_frames_ - 1, 0);
    repeat_count_ = 0;
}

// ---- Screen zoom ----

namespace {

constexpr float kZoomMax = 8;
constexpr float kZoomRatePerSecond = 12;  // Rate of the exponential approach to the target.
constexpr float kZoomTolerance = 0.004F;

}  // namespace

render::Rect ZoomedRegion(render::Vec2 size, render::Vec2 pointer, float zoom) {
    const float factor = std::clamp(zoom, 1.0F, kZoomMax);
    const render::Vec2 at{std::clamp(pointer.x, 0.0F, size.x), std::clamp(pointer.y, 0.0F, size.y)};
    const render::Vec2 corner = at * (1 - 1 / factor);
    return {corner, corner + size * (1 / factor)};
}

void Zoom::AnimateTowards(float target, float seconds, bool at_once) {
    const float goal = std::clamp(target, 1.0F, kZoomMax);
    const float fraction = at_once ? 1 : 1 - std::exp(-kZoomRatePerSecond * seconds);
    factor_ += (goal - factor_) * fraction;
    is_animating_ = std::abs(goal - factor_) > kZoomTolerance;
    if (!is_animating_) factor_ = goal;
}

float Zoom::font_density() const {
    return std::ceil(factor_ * 2 - 0.02F) / 2;
}

void ApplyZoom(ImDrawData& data, const render::Rect& region, render::Vec2 framebuffer_size) {
    // Renderers truncate the size to whole pixels; this margin keeps the last one.
    constexpr float kRoundingMargin = 0.01F;
    data.DisplayPos = {region.min.x, region.min.y};
    data.DisplaySize = {region.width(), region.height()};
    data.FramebufferScale = {(framebuffer_size.x + kRoundingMargin) / region.width(),
                             (framebuffer_size.y + kRoundingMargin) / region.height()};
}

// ---- The main loop ----

namespace {

using raft::sim::Micros;

// Frames drawn after an input until ImGui is idle. A press and a release take a frame each, a menu
// takes one to open and one to be measured, and animations take a few more.
constexpr int kSettleFrames = 12;

// Adds `offset` to the queued pointer positions, from the event `first_event_id` on. Returns the id
// of the next event.
unsigned MovePointerEvents(unsigned first_event_id, render::Vec2 offset) {
    ImGuiContext& context = *ImGui::GetCurrentContext();
    for (ImGuiInputEvent& event : context.InputEventsQueue) {
        if (event.Type != ImGuiInputEventType_MousePos || event.EventId < first_event_id) continue;
        event.MousePos.PosX += offset.x;
        event.MousePos.PosY += offset.y;
    }
    return context.InputEventsNextEventId;
}

// Makes text sharp at `zoom`. Call it before `NewFrame`, once the framebuffer's scale is set.
void SetFontDensity(const Zoom& zoom) {
    ImGuiIO& io = ImGui::GetIO();
    io.DisplayFramebufferScale.x *= zoom.font_density();
    io.DisplayFramebufferScale.y *= zoom.font_density();
    // ImGui sets this only on pushed fonts, but the canvas draws with the others too.
    for (ImFont* font : io.Fonts->Fonts) {
        font->CurrentRasterizerDensity = io.DisplayFramebufferScale.x;
    }
}

}  // namespace

float ScaleOf(const Surface& surface) {
    return surface.density * views::SuggestedScale(surface.size * (1 / surface.density));
}

Micros Stopwatch::Now() {
    using std::chrono::duration_cast;
    using std::chrono::microseconds;
    return duration_cast<microseconds>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

Micros Stopwatch::Lap() {
    const Micros now = Now();
    return now - std::exchange(lap_start_, now);
}

Micros Stopwatch::SinceLap() const {
    return Now() - lap_start_;
}

MainLoop::MainLoop(BeginFrame begin_frame, Gui& gui, Workspace& workspace, views::UiState& ui,
                   core::SettingsFile& settings, Platform platform)
    : begin_frame_(std::move(begin_frame)),
      gui_(gui),
      workspace_(workspace),
      ui_(ui),
      settings_(settings),
      platform_(std::move(platform)),
      input_sequencer_([this](float seconds) { Frame(0, seconds); }),
      settle_frames_left_(kSettleFrames) {
    platform_.animates_steps = true;
}

void MainLoop::Wake() {
    settle_frames_left_ = kSettleFrames;
}

void MainLoop::QueueDroppedFile(std::string path) {
    dropped_paths_.push_back(std::move(path));
    Wake();
}

bool MainLoop::is_animating() const {
    // Time is paused while another screen covers the run.
    const bool is_playing = workspace_.run().playing() &&
                            workspace_.place().screen == views::Screen::kRun &&
                            !ui_.is_screen_blank;
    return settle_frames_left_ > 0 || is_playing || workspace_.run().document().is_stepping() ||
           ui_.needs_another_frame || zoom_.is_animating() || ui_.export_progress;
}

std::optional<double> MainLoop::seconds_until_frame() const {
    constexpr double kCursorBlinkSeconds = 0.4;  // A text cursor blinks.
    constexpr double kSaveDelaySeconds = 0.1;
    constexpr double kSaveRetrySeconds = 1.0;
    // The recorder may have skipped the last frame of an animation, or may have a result.
    constexpr double kRecorderPollSeconds = 0.25;
    if (ui_.recording_state != views::Recording::kOff) return kRecorderPollSeconds;
    if (ImGui::GetIO().WantTextInput) return kCursorBlinkSeconds;
    if (workspace_.has_unsaved_changes() || settings_.has_unsaved_changes(ui_)) {
        return workspace_.save_error().empty() ? kSaveDelaySeconds : kSaveRetrySeconds;
    }
    constexpr double kClockSeconds = 0.5;
    if (shows_presenter_view()) return kClockSeconds;
    if (ui_.tooltip_seconds_left > 0) return static_cast<double>(ui_.tooltip_seconds_left);
    return std::nullopt;
}

void MainLoop::Save() {
    const Micros elapsed = save_stopwatch_.Lap();
    workspace_.AutosaveIfDue(elapsed);
    // The point has the text of each open run, so it is too large to take in every frame.
    if (may_have_moved_ &&
        (!is_animating() || resume_stopwatch_.SinceLap() > core::BackgroundSave::kSaveInterval)) {
        core::NoteResumePoint(workspace_, ui_);
        resume_stopwatch_.Lap();
        may_have_moved_ = false;
    }
    settings_.SaveIfDue(ui_, elapsed);
    const raft::LocalizedText notice = settings_.TakeNotice();
    if (!notice.empty()) ui_.toast_text = notice.In(ui_.settings.language);
    raft::LocalizedText save_error = workspace_.autosaves().error();
    if (save_error.empty()) save_error = settings_.last_error();
    if (save_error.empty()) save_error = storage_error_;
    // Redraw to show the message.
    if (!notice.empty() || save_error != workspace_.save_error()) Wake();
    workspace_.SetSaveError(save_error);
}

void MainLoop::Flush() {
    workspace_.Flush();
    core::NoteResumePoint(workspace_, ui_);
    settings_.Flush(ui_);
}

void MainLoop::OpenDroppedFiles() {
    ui_.dialogs.clear();
    std::vector<std::string> run_paths;
    for (const std::string& path : std::exchange(dropped_paths_, {})) {
        if (core::IsProgressFile(path)) {
            core::ImportProgress(path, workspace_, ui_);
        } else {
            run_paths.push_back(path);
        }
    }
    if (run_paths.empty()) return;
    workspace_.OpenDropped(run_paths, ui_.progress);
}

// Runs a frame without drawing it. `seconds` is ImGui's delta time; 0: use the real clock.
void MainLoop::Frame(Micros elapsed, float seconds) {
    // Keys typed after the quit key are meant for another program.
    if (workspace_.quit_requested()) return;
    if (!dropped_paths_.empty()) OpenDroppedFiles();
    if (const Surface surface = begin_frame_(); surface.size.x > 0 && surface.size.y > 0) {
        surface_ = surface;
    } else {
        // A minimized window may have no size. It keeps its layout, because the projector's window
        // still needs its frames.
        ImGui::GetIO().DisplaySize = render::ToImgui(surface_.size);
    }
    ui_.scale = ScaleOf(surface_) * ui_.settings.user_ui_scale;
    if (seconds > 0) ImGui::GetIO().DeltaTime = seconds;
    SetFontDensity(zoom_);
    // The overview of all slides needs the whole window.
    const bool draws_presenter_view =
        shows_presenter_view() && !ui_.IsOpen(views::Dialog::kAllSlides);
    const views::PresenterLayout layout = views::LayOutPresenterView(surface_.size);
    window_ = draws_presenter_view ? layout.window : render::Rect{{}, surface_.size};
    next_event_id_ = MovePointerEvents(next_event_id_, window_.min);
    gui_.NewFrame();
    ui_.today = core::Today();
    if (draws_presenter_view) {
        if (!lecture_stopwatch_) lecture_stopwatch_.emplace();
        if (RunPresenterFrame(workspace_, ui_, gui_.fonts(), platform_, elapsed, layout,
                              lecture_stopwatch_->SinceLap()))
            lecture_stopwatch_->Lap();
    } else {
        RunFrame(workspace_, ui_, gui_.fonts(), platform_, elapsed);
    }
    ImGui::Render();
}

void MainLoop::Draw() {
    // Cap the step, so that a suspended or slow computer does not skip simulated time.
    constexpr Micros kElapsedMax = raft::sim::kSecond / 2;
    const Micros elapsed = std::min(stopwatch_.Lap(), kElapsedMax);
    settle_frames_left_ = std::max(settle_frames_left_ - 1, 0);
    zoom_.AnimateTowards(ui_.pointer_zoom, static_cast<float>(elapsed) / 1e6F,
                         ui_.settings.reduced_motion);
    // The frame in which the user asks for a screenshot may still show a menu.
    const bool is_captured = ui_.screenshot.has_value();
    Frame(elapsed, 0);
    input_sequencer_.OnFrameDrawn();
    // Time that passes by itself is not worth a write each second.
    may_have_moved_ = may_have_moved_ || settle_frames_left_ > 0 || !workspace_.run().playing();
    // If the pointer has left the window, use its last position.
    if (ImGui::IsMousePosValid()) pointer_ = render::FromImgui(ImGui::GetIO().MousePos);
    if (zoom_.factor() > 1 || window_.min.x < 0) {
        const render::Rect region =
            ZoomedRegion(surface_.size, pointer_ - window_.min, zoom_.factor());
        ApplyZoom(*ImGui::GetDrawData(), {region.min + window_.min, region.max + window_.min},
                  surface_.framebuffer_size);
    }
    const views::PixelSize size{static_cast<int>(surface_.framebuffer_size.x),
                                static_cast<int>(surface_.framebuffer_size.y)};
    gui_.Draw(size.width, size.height);
    if (is_captured) SaveScreenshot(size);
}

void MainLoop::SaveScreenshot(views::PixelSize size) {
    const bool is_copied = std::exchange(ui_.screenshot, std::nullopt)->is_copied;
    if (!platform_.save_screenshot) return;
    const std::string path = is_copied ? "" : workspace_.run().document().SuggestedPath(".png");
    const Result<Done> saved = platform_.save_screenshot(size, path);
    const raft::LocalizedText message =
        !saved.ok()    ? saved.error()
        : path.empty() ? _("The image was copied.")
                       : raft::FormatText(_("Saved as {path}"), {{"path", ShownPath(path)}});
    ui_.toast_text = message.In(ui_.settings.language);
    Wake();
}

void MainLoop::DrawProjector(Projector& projector, render::Vec2 size) {
    const float seconds = ImGui::GetIO().DeltaTime;
    const ImguiContextScope scope(projector.gui().context());
    ImGuiIO& io = ImGui::GetIO();
    io.DisplaySize = render::ToImgui(size);
    io.DisplayFramebufferScale = {1, 1};
    io.DeltaTime = seconds;
    SetFontDensity(zoom_);
    projector.gui().NewFrame();
    projector.RunFrame(workspace_, ui_, platform_);
    ImGui::Render();
    if (zoom_.factor() > 1) {
        const render::Vec2 slide = views::LayOutPresenterView(surface_.size).slide.max;
        const render::Vec2 pointer{pointer_.x * size.x / slide.x, pointer_.y * size.y / slide.y};
        ApplyZoom(*ImGui::GetDrawData(), ZoomedRegion(size, pointer, zoom_.factor()), size);
    }
    projector.gui().Draw(static_cast<int>(size.x), static_cast<int>(size.y));
}

}  // namespace app::shell
