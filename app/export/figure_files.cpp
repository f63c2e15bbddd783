// Saves figures on the desktop. Cairo renders PDF, PNG and SVG with outlined text.

#include "app/export/figure_files.h"

#include <unistd.h>
#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <utility>
#include <vector>

#include "app/export/cairo_canvas.h"
#include "app/export/window_recorder.h"
#include "app/os/files.h"
#include "app/os/subprocess.h"
#include "app/session/session_file.h"

namespace app::exports {

std::string EncodeFigure(const Figure& figure, FigureFormat format) {
    if (format == FigureFormat::kSvg) return SvgOf(figure);
    if (format == FigureFormat::kCsv) return figure.csv;
    const CairoFormat kind = format == FigureFormat::kPdf   ? CairoFormat::kPdf
                             : format == FigureFormat::kPng ? CairoFormat::kPng
                                                            : CairoFormat::kSvgOfPaths;
    render::Rect area = figure.drawing->area();
    const int pages = kind == CairoFormat::kPdf ? figure.page_count : 1;
    if (pages > 1) area.max.y = area.min.y + area.height() / static_cast<float>(pages);
    const double unit = figure.width * kPointsInMillimetre / static_cast<double>(area.width());
    return RenderWithCairo(
        {kind, area, unit, figure.serif, figure.title, figure.description, pages}, *figure.drawing,
        [&](render::Canvas& canvas) { figure.drawing->DrawOn(canvas); });
}

void SaveFigure(session::Session& session, views::UiState& window,
                const views::SaveFigure& request) {
    constexpr std::array<std::pair<std::string_view, FigureFormat>, 4> kFormats{
        {{".svg", FigureFormat::kSvg},
         {".pdf", FigureFormat::kPdf},
         {".png", FigureFormat::kPng},
         {".csv", FigureFormat::kCsv}}};
    window.figure_file.clear();
    std::string stem = session::FullPath(request.path, "");
    for (const auto& [ending, format] : kFormats) {
        if (stem.ends_with(ending)) stem.resize(stem.size() - ending.size());
    }
    std::error_code problem;
    const auto there = std::find_if(
        request.endings.begin(), request.endings.end(),
        [&](const std::string& ending) { return std::filesystem::exists(stem + ending, problem); });
    if (there != request.endings.end() && !session.document().MayWrite(stem + *there)) return;

    const auto drawn = DrawFigure(session, window, request.figure);
    if (!drawn.ok()) return session.Notify({drawn.error(), raft::sim::Tone::kBad});
    const Figure& figure = drawn.value();
    std::string files;
    for (const auto& [ending, format] : kFormats) {
        const std::string own(ending);
        if (std::find(request.endings.begin(), request.endings.end(), own) ==
            request.endings.end()) {
            continue;
        }
        const auto written = WriteFileAtomically(stem + own, EncodeFigure(figure, format));
        if (!written.ok()) return session.Notify({written.error(), raft::sim::Tone::kBad});
        if (files.empty()) window.figure_file = stem + own;
        files += files.empty() ? stem + own : ", " + own;
    }
    session.Notify({raft::FormatText(_("Saved as {path}"), {{"path", raft::LocalizedText(files)}}),
                    raft::sim::Tone::kGood});
}

// ---- Opening the system's file manager ----

static bool CanShowFolders() {
    static const bool can = [] {
        const char* const path = std::getenv("PATH");
        std::istringstream folders(path == nullptr ? "" : path);
        for (std::string folder; std::getline(folders, folder, ':');) {
            if (access((folder + "/xdg-open").c_str(), X_OK) == 0) return true;
        }
        return false;
    }();
    return can;
}

static void ShowFolderOf(const std::string& file) {
    // The shell starts xdg-open in the background and exits at once, so waiting is brief.
    Subprocess shell({.arguments = {"sh", "-c", "xdg-open \"$1\" &", "sh",
                                    std::filesystem::path(file).parent_path().string()}});
    if (!shell.start_error()) shell.Wait();
}

session::Platform DesktopPlatform() {
    const auto recorder = std::make_shared<WindowRecorder>();
    return {.preview_figure = PreviewFigure,
            .save_figure = SaveFigure,
            .writes_pdf = true,
            .show_folder_of = CanShowFolders() ? ShowFolderOf : nullptr,
            .toggle_recording = std::bind_front(&WindowRecorder::Press, recorder)};
}

}  // namespace app::exports
