// Measures all steps of a sequence of slides, and then draws each in the same coordinates.

#include "app/export/slides/slide_pictures.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/export/figures/alt_text.h"
#include "app/export/figures/panel_drawer.h"
#include "app/export/figures/shot.h"
#include "app/shell/gui.h"
#include "raft/sim/commands/figure_commands.h"
#include "render/picture/picture.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

using render::Vec2;

// Returns where the objects of `panel` can be clicked. An entry comes before the row of its server,
// and a server before a message that covers it.
std::vector<views::HitArea> HitAreasOf(const views::PanelReport& panel) {
    using raft::course::TargetKind;
    std::vector<views::HitArea> areas;
    for (const views::Anchor& anchor : panel.anchors) {
        const raft::sim::ScreenTargets& target = anchor.target;
        if (anchor.is_empty_slot || target.message_filter) continue;
        const bool is_entry = !target.entries.empty();
        const raft::NodeId server = is_entry ? target.entries[0].server : target.servers[0];
        const float radius = std::min(anchor.box.width(), anchor.box.height()) / 2;
        const Vec2 half{anchor.box.width() / 2 - radius, 0};
        areas.push_back({{is_entry ? TargetKind::kEntry : TargetKind::kServer,
                          raft::Number(server) - 1, is_entry ? target.entries[0].index : 0},
                         anchor.box.center() - half,
                         anchor.box.center() + half,
                         radius});
    }
    std::stable_partition(areas.begin(), areas.end(), [](const views::HitArea& area) {
        return area.target.kind == TargetKind::kEntry;
    });
    areas.insert(areas.end(), panel.hit_areas.begin(), panel.hit_areas.end());
    return areas;
}

Shot SlideShot(const RunSource& run, const FigureOptions& options, raft::Language language) {
    Shot shot(run, options, language);
    shot.is_slide = true;
    // A slide has the fields only in a lesson, or if its script selects them.
    shot.allows_fields = shot.settings.has_explicit_fields || run().lesson().InLesson();
    return shot;
}

std::vector<Shot> SlideShots(const std::vector<FigureStep>& steps, const FigureOptions& options,
                             raft::Language language) {
    std::vector<Shot> shots;
    for (const FigureStep& step : steps) {
        const raft::sim::Cluster* const earlier_cluster =
            step.is_panel ? EarlierClusterOf(step.run(), shots) : nullptr;
        Shot& shot = shots.emplace_back(SlideShot(step.run, options, language));
        shot.earlier_cluster = earlier_cluster;
        shot.folds_logs = step.folds_logs;
        shot.annotations = step.annotations;
        const auto points_at_message = [](const raft::sim::Annotation* note) {
            return note->targets.message_filter || note->arrow_targets.message_filter;
        };
        shot.hides_messages =
            !step.is_about_messages && !shot.settings.has_explicit_fields &&
            std::ranges::none_of(AnnotationsIn(shot.annotations), points_at_message);
        shot.hides_focus = shot.hides_messages;
    }
    return shots;
}

// What the pictures of all steps share.
struct SlideMeasures {
    Vec2 cluster_size{};  // At the scale of the logs, so that its text is as large.
    core::ResolvedTimeRange range{};
    views::LogColumns log_columns{};
};

SlideMeasures MeasureSlides(PanelDrawer& drawer, std::span<const Shot> shots, Vec2 logs_size) {
    constexpr float kLegendHeight = 8;  // What the cluster can use of the strip below the logs.
    const Shot& first = shots.front();
    SlideMeasures measures{{std::min(logs_size.x, drawer.width()), logs_size.y + kLegendHeight}};
    views::LogColumns& columns = measures.log_columns;
    if (first.Has(views::ViewById("logs")))
        columns = drawer.MeasureLogs(shots, {.slide_size = first.folds_logs ? Vec2{} : logs_size});
    // A side run's states are not known yet, so reserve two lines of tallies below the logs.
    if (first.run().narration().has_left_page()) columns.tally_count = 2;
    if (first.Has(views::ViewById("ring")))
        columns.seating_sides =
            drawer.MeasureRings(shots, measures.cluster_size, columns).seating_sides;
    // All steps share one time axis, except in the sequence diagram, which follows the step.
    if (first.Has(views::ViewById("diagram"))) return measures;
    raft::sim::Micros last_time = 1;
    for (const Shot& shot : shots) last_time = std::max(last_time, shot.run().history().now());
    measures.range.to = last_time;
    return measures;
}

Result<DrawnShot> DrawSlideViews(PanelDrawer& drawer, const Shot& shot,
                                 const SlideMeasures& measures) {
    const float width = drawer.width();
    const bool fills_slide = !shot.run().narration().slide.view_id.empty();
    ShotLayout layout{.width = width, .range = measures.range, .log_columns = measures.log_columns};
    for (const views::ViewKind view : shot.views) {
        const float height = fills_slide ? measures.cluster_size.y : HeightOf(view, shot, width);
        layout.view_sizes.push_back(view == views::ViewById("ring") ? measures.cluster_size
                                                                    : Vec2{width, height});
    }
    return drawer.DrawShot(shot, layout);
}

// Returns the views in `drawn` and the banner of `shot`.
FigureSteps::Step PictureParts(PanelDrawer& drawer, const Shot& shot, const DrawnShot& drawn) {
    FigureSteps::Step step;
    for (const Drawn& panel : drawn.panels) {
        step.views.push_back(panel.shapes);
        step.hit_areas.push_back(HitAreasOf(panel.report));
    }
    // The ring names the bugs itself, except in a lesson or on a slide with a title.
    const bool ring_shows_bugs = shot.Has(views::ViewById("ring")) &&
                                 !shot.run().lesson().InLesson() &&
                                 shot.run().narration().slide.title.empty();
    step.bug_banner = ring_shows_bugs ? std::make_shared<render::DisplayList>(drawer.metrics())
                                      : drawer.DrawBugBanner(shot).shapes;
    return step;
}

FigureSteps::Drawing DrawSlideLegend(PanelDrawer& drawer, const Shot& shot,
                                     views::LogColumns columns) {
    // Folded logs label their other marks themselves.
    if (shot.folds_logs) columns = {.has_bare_terms = columns.has_bare_terms};
    return drawer.DrawPanel(shot, views::DrawLogsLegend, {kPanelHeightMax, kStripHeight}, columns)
        .shapes;
}

// Draws the steps, and is then kept alive by `FigureSteps::draw_other_state`.
class SlidePainter {
  public:
    SlidePainter(views::UiState ui, const FigureOptions& options)
        : ui_(std::move(ui)),
          options_(options),
          drawer_(ui_, render::UnscaledTheme(ui_.settings.theme), DrawingUnitsOf(options.width_mm),
                  options.use_serif_font) {
        ui_.settings.reduced_motion = true;
    }

    [[nodiscard]] Result<FigureSteps> DrawSteps(const std::vector<FigureStep>& steps,
                                                Vec2 logs_size) {
        const std::vector<Shot> shots = SlideShots(steps, options_, drawer_.language());
        folds_logs_ = steps.front().folds_logs;
        measures_ = MeasureSlides(drawer_, shots, logs_size);
        FigureSteps result;
        for (const Shot& shot : shots) {
            const auto drawn = DrawSlideViews(drawer_, shot, measures_);
            if (!drawn.ok()) return Error{drawn.error()};
            measures_.log_columns = drawn.value().log_columns;
            result.steps.emplace_back(PictureParts(drawer_, shot, drawn.value())).alt_text =
                AltTextOfShots({&shot, 1}, drawn.value().omitted_annotations, drawer_.language());
            std::ranges::copy(drawn.value().warnings, std::back_inserter(result.warnings));
        }
        // Draw the legends last, when all the marks that they must explain are known.
        for (std::size_t i = 0; i < shots.size(); ++i)
            result.steps[i].legend = DrawSlideLegend(drawer_, shots[i], measures_.log_columns);
        return result;
    }

    // REQUIRES: `DrawSteps` has succeeded.
    [[nodiscard]] Result<FigureSteps::Step> DrawOtherState(core::Run& run) {
        // What the views remember of this state must not change the layout of the next one.
        const auto view_state = ui_.view_state;
        auto step = DrawState(run);
        ui_.view_state = view_state;
        return step;
    }

  private:
    [[nodiscard]] Result<FigureSteps::Step> DrawState(core::Run& run) {
        Shot shot = SlideShot(SourceOf(run), options_, drawer_.language());
        shot.folds_logs = folds_logs_;
        shot.keeps_motion = true;
        SlideMeasures measures = measures_;
        if (auto& to = measures.range.to) to = std::max(*to, run.history().now());
        const auto drawn = DrawSlideViews(drawer_, shot, measures);
        if (!drawn.ok()) return Error{drawn.error()};
        FigureSteps::Step step = PictureParts(drawer_, shot, drawn.value());
        step.legend = DrawSlideLegend(drawer_, shot, drawn.value().log_columns);
        return step;
    }

    views::UiState ui_;
    const FigureOptions options_;
    PanelDrawer drawer_;
    SlideMeasures measures_{};
    bool folds_logs_ = false;
};

}  // namespace

Result<FigureSteps> DrawSlidePictures(const std::vector<FigureStep>& steps,
                                      const views::UiState& ui, const FigureOptions& options,
                                      Vec2 logs_size) {
    const shell::ImguiContextScope scope;
    const auto painter = std::make_shared<SlidePainter>(ui, options);
    auto drawn = painter->DrawSteps(steps, logs_size);
    if (!drawn.ok()) return drawn;
    drawn.value().draw_other_state = [painter](core::Run& run) {
        const shell::ImguiContextScope inner_scope;
        return painter->DrawOtherState(run);
    };
    return drawn;
}

}  // namespace app::exports
