// `Platform`: the services that the desktop program and the web app implement differently.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "app/core/workspace/workspace.h"
#include "app/os/result.h"
#include "render/state/app_state.h"
#include "render/state/ui_state.h"

namespace app::shell {

namespace views = render::views;

using core::Document;
using core::Run;
using core::Workspace;

// Each call does a little more of the work. Returns the fraction that is done, which is 1 once the
// file has been written. It may then set `warning`. Destroying it earlier cancels the export.
using SlowExport = std::function<Result<float>(raft::LocalizedText& warning)>;

// The layers above app/shell/ fill this in. An empty function means that the service is
// unavailable. A result that is not returned is reported as the run's notice.
struct Platform {
    // Draws and saves a figure, or slides as PDF.
    std::function<views::FigurePreview(Run&, const views::UiState&, const views::ExportRequest&)>
        preview_figure{};
    std::function<Result<Done>(Run&, const views::UiState&, const views::ExportRequest&)>
        save_figure{};
    // Plans a clip or a PowerPoint file, which the result then draws and saves.
    std::function<Result<SlowExport>(Run&, const views::UiState&, const views::ExportRequest&)>
        start_export{};
    // Saves the frame that has just been drawn, of this size, as a PNG file at this path.
    std::function<Result<Done>(views::PixelSize, const std::string& path)> save_screenshot{};
    bool can_write_pdf = false;
    // Given an empty path, `save_figure` and `save_screenshot` put a PNG image on the clipboard.
    bool can_copy_images = false;
    bool animates_steps = false;  // Frames follow each other in real time.
    // See `AppState::slide_picture` and `AppState::slide_at`.
    std::function<std::shared_ptr<const views::SlidePicture>(Run&, views::UiState&)>
        slide_picture{};
    std::function<std::shared_ptr<const views::SlideContent>(Run&, views::UiState&,
                                                             std::size_t number)>
        slide_at{};
    // Opens the directory that contains `file` in the file manager.
    std::function<void(const std::string& file)> show_folder_of{};
    // Opens a file picker, where paths cannot be typed.
    std::function<void()> choose_file{};
    // Asks the browser for the clipboard's text, which then arrives with `kPastedTableKey`.
    std::function<void()> request_paste{};
    // Prints the web page.
    std::function<void()> print{};
    // Opens the documentation, if it is published beside the web app.
    std::function<void()> open_documentation{};
    // Starts or stops recording the window. Sets `UiState::recording_state`, and reports in the
    // toast.
    std::function<void(const Run&, views::UiState&, views::RecordVideo)> record{};
    // Called during a recording, when the OpenGL framebuffer holds a whole frame but for the
    // recording indicator.
    std::function<void()> capture_frame{};
};

}  // namespace app::shell
