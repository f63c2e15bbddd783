// The screen without a window: frames of Dear ImGui whose mouse and keyboard a test moves.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "imgui.h"
#include "render/views/intent.h"
#include "render/views/layout.h"
#include "render/views/stage/ring_layout.h"
#include "render/views/ui_state.h"
#include "render/views/view.h"
#include "render/views/views.h"
#include "render/widgets/theme.h"

namespace render {

// One ImGui context for as long as it lives. Intents about looks are carried out as the app does.
class HeadlessScreen {
  public:
    explicit HeadlessScreen(Vec2 size = {1280, 720});
    ~HeadlessScreen();
    HeadlessScreen(const HeadlessScreen&) = delete;
    HeadlessScreen& operator=(const HeadlessScreen&) = delete;

    raft::sim::History history{};
    Story story{};
    AppState app_state{
        .history = history, .story = story, .find = [this](auto id) { return story.Find(id); }};
    UiState ui{};

    // Does these commands, one a line, as a script does; what comes of them is in the story.
    void Play(std::string_view script);

    // Draws one frame and returns what the user wanted in it.
    std::vector<Intent> Frame();

    // Draws a part of a view anywhere, such as on a RecordingCanvas.
    void Draw(const std::function<void(const View&)>& draw);
    // Draws frames of one view alone; the shapes of the last one go to `paper`, too.
    void DrawOn(Canvas& paper, const std::function<void(const View&)>& draw);

    void MoveTo(Vec2 p);
    // Each takes as many frames as a hand would need at least, and returns all intents of them.
    std::vector<Intent> Click(Vec2 p, int button = 0);
    std::vector<Intent> Drag(Vec2 from, Vec2 to);
    std::vector<Intent> Press(ImGuiKey key, bool shift = false, bool ctrl = false);
    std::vector<Intent> Type(const char* text);

    [[nodiscard]] ScreenLayout Layout() const;
    [[nodiscard]] RingLayout Ring() const;
    // Whether the last frame says it, however it is broken into lines. Blanks do not count: between
    // the letters of ImGui's own font there are gaps as wide.
    [[nodiscard]] bool Says(std::string_view text) const;
    [[nodiscard]] bool SaysOnStage(std::string_view text) const;
    // A number that differs when any vertex of the last frame differs.
    [[nodiscard]] std::uint64_t PictureHash() const;
    [[nodiscard]] int Vertices() const;

  private:
    void Append(std::vector<Intent>& all, int frames);
    [[nodiscard]] static bool SaysIn(const Rect& area, std::string_view text);

    Vec2 size_;
};

}  // namespace render
