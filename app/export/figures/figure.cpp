// Describes and encodes a finished figure, and draws the charts of an experiment as one.

#include "app/export/figures/figure.h"

#include "app/export/images/headless_imgui.h"
#include "app/export/images/maker_mark.h"
#include "imgui.h"
#include "raft/verify/experiment/experiment_report.h"
#include "render/tools/experiment_charts.h"
#include "render/widgets/imgui_canvas.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

raft::LocalizedText SizeTextOf(const Figure& figure) {
    return raft::FormatText(_("The figure is {width} mm wide and {height} mm high."),
                            {{"width", raft::LocalizedText(views::ShortDecimal(figure.width_mm))},
                             {"height", figure.rounded_height_mm()}});
}

Figure DrawFigure(const raft::verify::ExperimentRunner& experiment, raft::Language language,
                  double width, bool serif) {
    constexpr float kMargin = 4;
    const float width_in_units = DrawingUnitsOf(width);
    HeadlessImgui imgui({width_in_units, width_in_units}, serif);
    ImDrawList list(ImGui::GetDrawListSharedData());
    render::ImguiCanvas metrics(list, imgui.fonts());
    Figure figure{.drawing = std::make_shared<render::DisplayList>(metrics),
                  .width_mm = width,
                  .use_serif_font = serif,
                  .title = RowOf(experiment.plan().metric).axis_label.In(language),
                  .alt_text = "raftarium " + experiment.command_line(),
                  .csv = CsvOf(experiment)};
    const render::Theme theme = render::MakeTheme(render::ThemeKind::kLight);
    const render::UiContext ui_context{theme, imgui.fonts()};
    imgui.Frame([&] {
        const render::Rect area{
            {},
            {width_in_units, views::ExperimentChartsHeight(ui_context, experiment, language,
                                                           width_in_units - 2 * kMargin)}};
        views::DrawExperimentCharts(ui_context, *figure.drawing, experiment, language,
                                    area.Inset(kMargin));
        figure.drawing->set_area(area);
    });
    return figure;
}

std::string SvgOf(const Figure& figure) {
    render::SvgCanvas svg(*figure.drawing, figure.use_serif_font);
    figure.drawing->DrawOn(svg);
    return WithSvgMakerMark(
        svg.File(figure.drawing->area(), figure.width_mm, figure.title, figure.alt_text));
}

}  // namespace app::exports
