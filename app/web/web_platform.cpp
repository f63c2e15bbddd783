// Saves figures and videos in the web build. The browser rasterizes the SVG to produce a PNG, and
// records the canvas as WebM.

#include "app/web/web_platform.h"

#include <emscripten.h>

#include <algorithm>
#include <string>
#include <utility>

#include "app/export/figure.h"
#include "app/export/slides.h"
#include "app/os/files.h"
#include "app/session/assets.h"
#include "app/session/session_file.h"

namespace app::web {

namespace views = render::views;

namespace {

EM_JS(void, AskForFile, (), { Module.page.chooseFile(); });
// app/packaging/site adds this link to the page.
EM_JS(bool, HasDocumentation, (),
      { return !!globalThis.document ?.querySelector('link[rel=help]'); });
EM_JS(void, OpenDocumentation, (), { open(document.querySelector('link[rel=help]').href); });
// `BeginCanvasRecording` returns false if the browser cannot record.
EM_JS(bool, BeginCanvasRecording, (), { return Module.page.beginRecording(); });
EM_JS(void, EndCanvasRecording, (const char* name),
      { Module.page.endRecording(UTF8ToString(name)); });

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
        const auto bytes = session::FindAsset(font.path);
        if (!bytes) continue;
        LendFont(font.family, font.weight, bytes->data(), static_cast<int>(bytes->size()));
    }
}

void DownloadFigure(session::Session& session, views::UiState& window_ui,
                    const views::SaveFigure& request) {
    constexpr double kPixelsPerMillimetre = 300 / 25.4;
    const auto figure_result = exports::DrawFigure(session, window_ui, request.figure);
    if (!figure_result.ok()) return session.Notify({figure_result.error(), raft::sim::Tone::kBad});
    const exports::Figure& figure = figure_result.value();
    const std::string svg = exports::SvgOf(figure);
    std::string files;
    for (const std::string& extension : request.extensions) {
        const std::string path = session::FullPath(request.path, extension);
        if (extension == ".png") {
            LendFonts();
            SavePng(path.c_str(), svg.c_str(), figure.width_mm * kPixelsPerMillimetre);
        } else if (const auto written =
                       WriteFileAtomically(path, extension == ".csv" ? figure.csv : svg);
                   !written.ok()) {
            return session.Notify({written.error(), raft::sim::Tone::kBad});
        }
        files += files.empty() ? path : ", " + extension;
    }
    session.Notify({raft::FormatText(_("Saved as {path}"), {{"path", raft::LocalizedText(files)}}),
                    raft::sim::Tone::kGood});
}

void RecordCanvas(const session::Session& session, views::UiState& ui, views::RecordVideo request) {
    if (request.kind == views::RecordVideo::Kind::kStop) {
        const std::string path = session::UnusedPath(session.script().title.english(), "", ".webm");
        EndCanvasRecording(path.c_str());
        ui.recording_state = views::Recording::kOff;
        ui.toast_text = raft::FormatText(_("Saved as {path}"), {{"path", path}}).In(ui.language);
    } else if (BeginCanvasRecording()) {
        ui.recording_state = views::Recording::kOn;
    } else {
        ui.toast_text =
            _("This browser cannot record video. Use the desktop app instead.").In(ui.language);
    }
}

}  // namespace

session::Platform WebPlatform() {
    return {.preview_figure = exports::PreviewFigure,
            .save_figure = DownloadFigure,
            .slide_picture = exports::PresentedPicture,
            .slide_at = exports::PresentedSlide,
            .choose_file = AskForFile,
            .open_documentation = HasDocumentation() ? OpenDocumentation : nullptr,
            .record = RecordCanvas};
}

}  // namespace app::web
