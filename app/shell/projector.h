// Presents on two screens: the presenter view in the main window, and the slide in a second one.
//
// There is one run, and only the main window takes input. The projector's window is a second
// Dear ImGui context that only draws the run, at its own resolution.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include "app/shell/frame.h"
#include "render/screen/presenter_view.h"

namespace app::shell {

// The contents of the projector's window. See `MainLoop::DrawProjector`.
class Projector {
  public:
    // See `Gui`. If that window has an OpenGL context, it must be current whenever this object is
    // created, drawn or destroyed.
    explicit Projector(SoftwareRenderer software_renderer = {})
        : gui_(1, std::move(software_renderer)) {}

    [[nodiscard]] Gui& gui() { return gui_; }
    // Builds the screen as the class should see it: with the settings and the selection of
    // `lecturer_ui`, but without controls, menus and messages. Call it between `NewFrame` and
    // `Render` of the context of `gui()`.
    void RunFrame(Workspace& workspace, views::UiState& lecturer_ui, const Platform& platform);

  private:
    Gui gui_;
    views::UiState ui_{};
    std::size_t document_id_ = 0;  // Of the last frame.
};

// Like `RunFrame`, but the screen takes up only `layout.slide`, and the presenter view surrounds
// it. `lecture_time` is the elapsed time to show. Returns whether the user has reset that.
[[nodiscard]] bool RunPresenterFrame(Workspace& workspace, views::UiState& ui,
                                     const render::UiFonts& fonts, const Platform& platform,
                                     raft::sim::Micros elapsed,
                                     const views::PresenterLayout& layout,
                                     raft::sim::Micros lecture_time);

// Returns to Present mode in one window, and shows `message`, in which {key} stands for the key of
// the presenter view. `message` may be empty.
void EndPresenterView(views::UiState& ui, const raft::MsgId& message);

// Returns the fragment of a link that opens the current slide in the language and theme of `ui`.
// Returns "" if no link can name the script.
[[nodiscard]] std::string LinkToSlide(const Run& run, const views::UiState& ui);

}  // namespace app::shell
