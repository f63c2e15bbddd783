// Saves figures, clips and slides on the desktop. Cairo renders PDF, PNG and outlined-text SVG.

#include "app/export/figures/figure_files.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>
#include <vector>

#include "app/core/runs/export_script.h"
#include "app/core/runs/run_text.h"
#include "app/core/workspace/workspace.h"
#include "app/export/figures/export_setup.h"
#include "app/export/images/cairo_canvas.h"
#include "app/export/slides/slide_files.h"
#include "app/export/slides/slide_show.h"
#include "app/export/video/video.h"
#include "app/os/desktop.h"
#include "raft/sim/commands/lesson_commands.h"
#include "render/state/view_kinds.h"

namespace app::exports {

static CairoTarget CairoTargetOf(const Figure& figure, CairoFormat kind, const render::Rect& area) {
    const double points_per_unit =
        figure.width_mm * kPointsPerMillimetre / static_cast<double>(area.width());
    return {kind, area, points_per_unit, figure.use_serif_font, figure.title, figure.alt_text};
}

FigureFormat FigureFormatOf(const views::ExportOptions& options) {
    const std::string& path = options.output_path;
    if (path.ends_with(".pdf")) return FigureFormat::kPdf;
    if (path.ends_with(".csv")) return FigureFormat::kCsv;
    if (!path.ends_with(".svg")) return FigureFormat::kPng;
    return options.text_as_paths ? FigureFormat::kSvgOfPaths : FigureFormat::kSvg;
}

std::string EncodeFigure(const Figure& figure, FigureFormat format) {
    if (format == FigureFormat::kSvg) return SvgOf(figure);
    if (format == FigureFormat::kCsv) return figure.csv;
    const CairoFormat kind = format == FigureFormat::kPdf   ? CairoFormat::kPdf
                             : format == FigureFormat::kPng ? CairoFormat::kPng
                                                            : CairoFormat::kSvgOfPaths;
    render::DisplayList* const pages[] = {figure.drawing.get()};
    return RenderWithCairo(CairoTargetOf(figure, kind, figure.drawing->area()), pages);
}

std::string EncodePdf(std::span<const Figure> pages) {
    std::vector<render::DisplayList*> parts;
    for (const Figure& page : pages) parts.push_back(page.drawing.get());
    const Figure& first = pages.front();
    CairoTarget target = CairoTargetOf(first, CairoFormat::kPdf, first.drawing->area());
    target.is_figure = false;
    return RenderWithCairo(target, parts);
}

// ---- The export dialog ----

// Draws `panels`, or else the steps of the open script or, if it has no texts, those of the run.
static Result<Deck> DrawDeckOf(core::Run& run, const views::UiState& window_ui,
                               const std::vector<views::FigureMoment>& panels) {
    const core::LoadedScript& open_script = run.script();
    DeckPart part{.script = open_script, .is_summary = !panels.empty()};
    const auto is_page = [](const raft::sim::Script::Line& line) {
        return line.command
            .Is<raft::sim::Say, raft::sim::Question, raft::sim::Task, raft::sim::ActionPrompt>();
    };
    if (part.is_summary || std::ranges::none_of(open_script.script.lines, is_page)) {
        // Export as for a figure of the logs, because that script includes every annotation.
        const views::ExportOptions options{.figure =
                                               FigureOptions{.views = {views::ViewById("logs")}}};
        const Result<std::string> text =
            part.is_summary ? core::ExportScriptText(run, window_ui, {options, panels})
                            : Result<std::string>(core::ReplayScriptText(run.document(), ""));
        if (!text.ok()) return Error{text.error()};
        auto replay = core::LoadScriptText(open_script.path_or_id, text.value());
        if (!replay.ok()) return Error{replay.error()};
        part.script = std::move(replay.value());
        part.script.title = open_script.title;
    }
    part.script.use_student_names = window_ui.settings.uses_classroom_names;
    return DrawDeck({part}, {.language = window_ui.settings.language});
}

static views::FigurePreview PreviewFigureOrSlides(core::Run& run, const views::UiState& window_ui,
                                                  const views::ExportRequest& request) {
    if (!request.is_slide_deck) return PreviewFigure(run, window_ui, request);
    const auto deck = DrawDeckOf(run, window_ui, request.moments);
    if (!deck.ok()) return {.error = deck.error()};
    return {.display_list = DrawDeckOverview(deck.value()).drawing,
            .warnings = deck.value().warnings};
}

static Result<Done> SaveFigureOrSlides(core::Run& run, const views::UiState& window_ui,
                                       const views::ExportRequest& request) {
    const std::string& path = request.options.output_path;
    if (request.is_slide_deck) {
        const auto deck = DrawDeckOf(run, window_ui, request.moments);
        if (!deck.ok()) return Error{deck.error()};
        const OutputFile files[] = {{path, EncodePdf(DrawDeckPages(deck.value(), false))}};
        return WriteFilesTogether(files);
    }
    const auto figure = DrawRequestedFigure(run, window_ui, request);
    if (!figure.ok()) return Error{figure.error()};
    if (path.empty()) return CopyImage(EncodeFigure(figure.value(), FigureFormat::kPng));
    const OutputFile files[] = {
        {path, EncodeFigure(figure.value(), FigureFormatOf(request.options))}};
    return WriteFilesTogether(files);
}

// A slice is short enough for Cancel to respond, and long compared with drawing a frame.
static raft::Budget ExportBudget() {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(100);
    return {.should_yield = [deadline] { return std::chrono::steady_clock::now() >= deadline; }};
}

static Result<shell::SlowExport> StartPptx(core::Run& run, const views::UiState& window_ui,
                                           const views::ExportRequest& request) {
    if (const auto found = CheckPandoc(); !found.ok()) return Error{found.error()};
    auto deck = DrawDeckOf(run, window_ui, request.moments);
    if (!deck.ok()) return Error{deck.error()};
    const auto job = std::make_shared<PptxExport>(std::move(deck.value()));
    return shell::SlowExport([job, path = request.options.output_path](
                                 raft::LocalizedText& /*warning*/) -> Result<float> {
        if (!job->Step(ExportBudget())) return job->progress().value_or(0);
        if (!job->result().ok()) return Error{job->result().error()};
        const OutputFile files[] = {{path, job->result().value()}};
        if (const auto written = WriteFilesTogether(files); !written.ok())
            return Error{written.error()};
        return 1.0F;
    });
}

static Result<shell::SlowExport> StartClip(core::Run& window, const views::UiState& window_ui,
                                           const views::ExportRequest& request) {
    struct Clip {
        core::Workspace replay;
        std::unique_ptr<VideoExport> job{};  // Refers to `replay`.
    };
    auto replay = WorkspaceFor(window, window_ui, request);
    if (!replay.ok()) return Error{replay.error()};
    const auto clip = std::make_shared<Clip>(Clip{std::move(replay.value())});
    const views::ExportOptions& options = request.options;
    auto job = VideoExport::Start(clip->replay, UiStateFor(options, clip->replay.run().script()),
                                  options.video.value(), options.size, options.output_path);
    if (!job.ok()) return Error{job.error()};
    clip->job = std::move(job.value());
    clip->job->OmitCompanions();
    return shell::SlowExport([clip](raft::LocalizedText& warning) -> Result<float> {
        if (!clip->job->Step(ExportBudget()))
            return std::min(clip->job->progress().value_or(0), 0.99F);
        if (const auto& error = clip->job->error()) return *error;
        if (!clip->job->warnings().empty()) warning = clip->job->warnings().front();
        return 1.0F;
    });
}

static Result<shell::SlowExport> StartClipOrPptx(core::Run& run, const views::UiState& window_ui,
                                                 const views::ExportRequest& request) {
    return request.options.video ? StartClip(run, window_ui, request)
                                 : StartPptx(run, window_ui, request);
}

shell::Platform DesktopPlatform() {
    return {.preview_figure = PreviewFigureOrSlides,
            .save_figure = SaveFigureOrSlides,
            .start_export = StartClipOrPptx,
            .can_write_pdf = true,
            .can_copy_images = CanCopyImages(),
            .slide_picture = PresentedPicture,
            .slide_at = PresentedSlide,
            .show_folder_of = CanShowFolders() ? ShowFolderOf : nullptr};
}

}  // namespace app::exports
