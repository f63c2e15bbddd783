// A headless UI for tests: Dear ImGui frames with simulated mouse and keyboard input.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "app/core/runs/analyses.h"
#include "imgui.h"
#include "raft/explain/captions/step_caption.h"
#include "render/picture/ring/ring_layout.h"
#include "render/state/intent.h"
#include "render/state/layout.h"
#include "render/state/ui_state.h"
#include "render/state/view.h"
#include "render/widgets/theme.h"
#include "tests/null_backend.h"

namespace render::views {

// The smallest window that the desktop layout is designed for, in logical pixels.
inline constexpr Vec2 kMinWindowSize{1024, 768};

// Owns one ImGui context for its lifetime. Intents that change the UI state or the screen, or start
// an analysis are applied as in the application.
class HeadlessScreen {
  public:
    explicit HeadlessScreen(Vec2 size = {1280, 720});

    raft::sim::History history{};
    raft::explain::RecentEvents recent_events{};
    AppState app_state{.history = history,
                       .recent_events = recent_events,
                       .find_event = [this](auto id) { return recent_events.Find(id); }};
    raft::explain::StepCaption step{};
    UiState ui{};
    UiFonts fonts{};  // Empty for ImGui's default font, which is faster to load.
    app::core::Analyses analyses{};

    [[nodiscard]] Place& place() { return app_state.places.back(); }
    // Closes all dialogs, and opens `screen`.
    void Open(Screen screen);
    void Apply(const UiIntent& intent) { ApplyToUiState(ui, app_state.places, intent); }

    // Runs the commands in `script`, one per line, and adds their events to `recent_events`. Sets
    // the focus.
    void Play(std::string_view script);
    // Sets `step` and the focus as if the user had just taken a step of this size.
    void TellStep(raft::sim::StepSize size = raft::sim::StepSize::kRound);

    // Draws one frame and returns the intents that it produced, except those for `analyses` and
    // those that open or close a screen.
    std::vector<Intent> Frame();

    // Calls `draw` with a `View`, so that it can draw onto any canvas, such as a `RecordingCanvas`.
    void Draw(const std::function<void(const View&)>& draw);
    // Draws frames of a single view. The shapes of the last frame are also drawn onto `paper`.
    void DrawOn(Canvas& paper, const std::function<void(const View&)>& draw);

    void MoveTo(Vec2 p);
    // Each of these runs the minimum number of frames for its gesture and returns all their
    // intents.
    std::vector<Intent> Click(Vec2 p, int button = 0);
    std::vector<Intent> Drag(Vec2 from, Vec2 to);
    std::vector<Intent> Press(ImGuiKey key, bool shift = false, bool ctrl = false);
    std::vector<Intent> Type(const char* text);
    // Runs the action with this English title, as its menu item would, and draws two frames.
    std::vector<Intent> Run(std::string_view title);

    [[nodiscard]] ScreenLayout Layout() const { return ui.layout; }  // Of the last frame.
    // Draws a frame in which the servers have stopped moving, and returns their layout.
    [[nodiscard]] RingLayout Ring();
    // Returns true if the last frame shows `text`. Line breaks and spaces are ignored, because the
    // gaps between glyphs in ImGui's default font are as wide as a space.
    [[nodiscard]] bool ShowsText(std::string_view text) const;
    [[nodiscard]] bool ShowsTextOnStage(std::string_view text) const;
    // Returns a hash of all vertices of the last frame.
    [[nodiscard]] std::uint64_t FrameHash() const;
    [[nodiscard]] int Vertices() const;

  private:
    void Append(std::vector<Intent>& all, int frames);
    [[nodiscard]] static bool ShowsTextIn(const Rect& area, std::string_view text);

    Vec2 size_;
    NullBackend backend_;
};

}  // namespace render::views
