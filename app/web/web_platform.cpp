// Saves figures and videos in the web build. The browser rasterizes the SVG to produce a
// PNG, and records the canvas as WebM or MP4.

#include "app/web/web_platform.h"

#include <emscripten.h>

#include <algorithm>
#include <string>
#include <utility>

#include "app/core/scripts/assets.h"
#include "app/core/storage/export_paths.h"
#include "app/export/figures/export_setup.h"
#include "app/export/figures/figure.h"
#include "app/export/slides/slide_show.h"
#include "app/os/files.h"
#include "render/screen/screen.h"

namespace app::web {

namespace views = render::views;

namespace {

EM_JS(void, AskForFile, (), { Module.page.chooseFile(); });
EM_JS(void, RequestPaste, (), { Module.page.requestPaste(); });
EM_JS(void, PrintPage, (), { setTimeout(print); });
// app/packaging/site adds this link to the page.
EM_JS(bool, HasDocumentation, (),
      { return !!globalThis.document ?.querySelector('link[rel=help]'); });
EM_JS(void, OpenDocumentation, (), { open(document.querySelector('link[rel=help]').href); });
// `BeginCanvasRecording` returns false if the browser cannot record.
EM_JS(bool, BeginCanvasRecording, (const char* indicator),
      { return Module.page.beginRecording(UTF8ToString(indicator)); });
EM_JS(bool, RecordsMp4, (), { return Module.page.recordsMp4(); });
EM_JS(void, EndCanvasRecording, (const char* name),
      { Module.page.endRecording(UTF8ToString(name)); });

EM_JS(void, SaveCanvas, (const char* path), { Module.page.screenshot(UTF8ToString(path)); });

// An SVG loaded as an image cannot use the page's fonts, so they are embedded in it.
EM_JS(void, SavePng, (const char* path, const char* svg, double pixels),
      { Module.page.png(UTF8ToString(path), UTF8ToString(svg), pixels); });
EM_JS(void, LendFont, (const char* family, int weight, const char* bytes, int length),
      { Module.page.font(UTF8ToString(family), weight, HEAPU8.slice(bytes, bytes + length)); });

void LendFonts() {
    constexpr struct {
        const char* path;
        const char* family;
        int weight;
    } kFonts[] = {{"fonts/Inter-Regular.ttf", "Inter", 400},
                  {"fonts/Inter-SemiBold.ttf", "Inter", 600},
                  {"fonts/Mono-Regular.ttf", "JetBrains Mono", 400}};
    for (const auto& font : kFonts) {
        const auto bytes = core::FindAsset(font.path);
        if (!bytes) continue;
        LendFont(font.family, font.weight, bytes->data(), static_cast<int>(bytes->size()));
    }
}

Result<Done> DownloadFigure(core::Run& run, const views::UiState& window_ui,
                            const views::ExportRequest& request) {
    constexpr double kPixelsPerMillimetre = 300 / 25.4;
    const auto figure_result = exports::DrawRequestedFigure(run, window_ui, request);
    if (!figure_result.ok()) return Error{figure_result.error()};
    const exports::Figure& figure = figure_result.value();
    const std::string& path = request.options.output_path;
    if (path.ends_with(".csv")) return WriteFileAtomically(path, figure.csv);
    const std::string svg = exports::SvgOf(figure);
    if (path.ends_with(".svg")) return WriteFileAtomically(path, svg);
    LendFonts();
    SavePng(path.c_str(), svg.c_str(), figure.width_mm * kPixelsPerMillimetre);
    return Done{};
}

Result<Done> DownloadScreenshot(views::PixelSize /*size*/, const std::string& path) {
    SaveCanvas(path.c_str());
    return Done{};
}

void RecordCanvas(const core::Run& run, views::UiState& ui, views::RecordVideo request) {
    if (!request.starts) {
        const std::string path =
            core::UnusedPath(run.script().title.english(), "", RecordsMp4() ? ".mp4" : ".webm");
        EndCanvasRecording(path.c_str());
        ui.recording_state = views::Recording::kOff;
        ui.toast_text =
            raft::FormatText(_("Saved as {path}"), {{"path", path}}).In(ui.settings.language);
    } else if (BeginCanvasRecording(views::RecordingText(ui.settings.language).c_str())) {
        ui.recording_state = views::Recording::kOn;
    } else {
        ui.toast_text = _("This browser cannot record video. Use the desktop app instead.")
                            .In(ui.settings.language);
    }
}

}  // namespace

shell::Platform WebPlatform() {
    return {.preview_figure = exports::PreviewFigure,
            .save_figure = DownloadFigure,
            .save_screenshot = DownloadScreenshot,
            .can_copy_images = true,
            .slide_picture = exports::PresentedPicture,
            .slide_at = exports::PresentedSlide,
            .choose_file = AskForFile,
            .request_paste = RequestPaste,
            .print = PrintPage,
            .open_documentation = HasDocumentation() ? OpenDocumentation : nullptr,
            .record = RecordCanvas};
}

}  // namespace app::web
