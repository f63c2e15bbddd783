// Lays out figures: runs views in a headless ImGui context and records them in a display list.

#include "app/export/figures/figure.h"

#include <algorithm>
#include <cmath>
#include <ctime>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "app/core/scripts/assets.h"
#include "app/export/figures/alt_text.h"
#include "app/export/figures/panel_rows.h"
#include "app/export/figures/shot.h"
#include "app/export/images/headless_imgui.h"
#include "app/export/images/maker_mark.h"
#include "app/shell/frame.h"
#include "imgui.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/commands/history_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/sim/script/script.h"
#include "raft/sim/types/print.h"
#include "raft/verify/experiment/experiment_report.h"
#include "render/panels/panels.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "render/state/view_kinds.h"
#include "render/tools/experiment_charts.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

namespace {

using render::Clamp;
using render::Rect;
using render::Vec2;

// Points per drawing unit, chosen so that the smallest text is 8 points high.
constexpr double kPointsPerUnit = 0.775;

using core::AnnotationLines;
using AnnotationTimes = decltype(views::FigurePanel::annotation_times);

// Resolves the time ranges of the annotations of `shot`. Fails if an event does not occur.
Result<AnnotationTimes> AnnotationTimesOf(const Shot& shot) {
    AnnotationTimes times;
    for (const auto* line : shot.annotations) {
        const auto* const annotation = line->command.As<raft::sim::Annotation>();
        if (!annotation->time_range) continue;
        const core::LoadedScript& script = shot.run->script();
        const auto from = TimeOf(script, annotation->time_range->from, core::Edge::kBeginning);
        const auto to = TimeOf(script, annotation->time_range->to, core::Edge::kEnd);
        if (from.ok() && to.ok() && from.value() <= to.value()) {
            times[annotation] = {from.value(), to.value()};
            continue;
        }
        const raft::LocalizedText why = !from.ok() ? from.error()
                                        : !to.ok() ? to.error()
                                                   : _("the time range ends before it begins");
        return Error{raft::FormatText(_("line {line}: {sentence}"),
                                      {{"line", line->line_number}, {"sentence", why}})};
    }
    return times;
}

// ---- Layout ----

// Returns where the objects of `panel` can be clicked. An entry comes before the row of its server,
// and a server before a message that covers it.
std::vector<views::HitArea> HitAreasOf(const views::FigurePanel& panel) {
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

constexpr float kEntryWidthMin = 21;  // For a command such as "x=1".

bool HasEntriesOfWidth(const views::FigurePanel& panel, float width) {
    return std::ranges::all_of(panel.anchors, [&](const views::Anchor& anchor) {
        return anchor.target.entries.empty() || anchor.box.width() >= width;
    });
}

// Arranges the panels in a grid with as many columns as stay legible. It draws only one figure.
class FigureLayout {
  public:
    FigureLayout(const std::vector<Shot>& shots, views::UiState& ui, const FigureOptions& options,
                 const core::ResolvedTimeRange& range, bool is_for_slides = false)
        : drawing_slides_(is_for_slides),
          shots_(shots),
          ui_(ui),
          options_(options),
          range_(range),
          width_(static_cast<float>(options.width_mm * kPointsPerMillimetre / kPointsPerUnit)),
          theme_(is_for_slides ? render::UnscaledTheme(ui.settings.theme)
                               : render::MakeTheme(ui.settings.theme)),
          imgui_({width_, kHeightMax}, options.use_serif_font),
          draw_list_(ImGui::GetDrawListSharedData()),
          metrics_(draw_list_, imgui_.fonts()) {}

    // With `forced_columns`, the grid has that many, even if they are crowded.
    [[nodiscard]] Result<Figure> Draw(std::optional<std::size_t> forced_columns = {}) {
        const std::vector<PanelRow> rows =
            HasOwnWidths() ? RowsOfOwnWidths() : GridOf(ChooseColumns(forced_columns));
        PanelRow cells;
        for (const PanelRow& row : rows) cells.insert(cells.end(), row.begin(), row.end());
        if (Has(views::ViewById("ring"))) ChooseRingHeight(cells.front().width);
        std::vector<Drawing> panels;
        for (const Shot& shot : shots_) {
            // Rings must have one width, so that no server moves.
            auto drawn = PanelsOf(shot, cells[HasLogs() ? panels.size() : 0].width);
            if (!drawn.ok()) return Error{drawn.error()};
            std::ranges::move(drawn.value(), std::back_inserter(panels));
        }
        const auto arrange = [&](bool is_tight) {
            render::DisplayList combined(metrics_);
            std::size_t first = 0;
            for (PanelRow row : rows) {
                // A caption beside a lone panel would seem to belong to the panel above it.
                if (HasOwnWidths() && !is_tight && row.size() == 1 && rows.front().size() > 1)
                    row.front().left = std::round((width_ - row.front().width) / 2);
                DrawRow(panels, first, row, is_tight, combined);
                first += row.size();
            }
            return Finish(combined);
        };
        const Figure figure = arrange(false);
        return HasOwnWidths() && figure.height_mm() > kPageHeightMm ? arrange(true) : figure;
    }

    [[nodiscard]] Result<FigureSteps> DrawSteps(Vec2 logs_size) {
        slide_size_ = {std::min(logs_size.x, width_), logs_size.y + kLegendHeight};
        views::FigurePanel panel{
            .log_columns = {.slide_size = shots_.front().folds_logs ? Vec2{} : logs_size}};
        if (HasLogs()) {
            for (const Shot& shot : shots_)
                RunView(shot, panel, views::DrawLogs, {width_, kHeightMax});
            log_columns_ = panel.log_columns;
        }
        // A side run's states are not known yet, so reserve two lines of tallies below the logs.
        if (shots_.front().run->narration().has_left_page()) log_columns_.tally_count = 2;
        if (Has(views::ViewById("ring"))) ShowRingAllShots(slide_size_);
        FigureSteps result;
        for (const Shot& shot : shots_) {
            auto step = StepOf(shot);
            if (!step.ok()) return Error{step.error()};
            result.steps.emplace_back(std::move(step.value())).alt_text =
                AltTextOfShots({shot}, HasLogs(), omitted_annotations_, ui_.settings.language);
        }
        // Draw the legends last, when all the marks that they must explain are known.
        for (std::size_t i = 0; i < shots_.size(); ++i)
            result.steps[i].legend = LegendOf(shots_[i]);
        result.warnings = warnings_;
        return result;
    }

    // See `FigureSteps::draw_other_state`. REQUIRES: `DrawSteps` has succeeded.
    [[nodiscard]] Result<FigureSteps::Step> DrawOtherState(core::Run& run) {
        follows_motion_ = true;
        // Measurements of this state must not change the layout of the next one.
        const auto measured = std::tuple(log_columns_, ui_.view_state, range_);
        if (range_.to) range_.to = std::max(*range_.to, run.history().now());
        const Shot shot(run, options_, ui_.settings.language);
        auto step = StepOf(shot);
        if (step.ok()) step.value().legend = LegendOf(shot);
        std::tie(log_columns_, ui_.view_state, range_) = measured;
        return step;
    }

    // Whether panels get the width that they need instead of a grid cell. This applies to the logs
    // alone or the ring alone, without a legend.
    [[nodiscard]] bool HasOwnWidths() const {
        return !HasLegend() && options_.views.size() == 1 &&
               (HasLogs() || Has(views::ViewById("ring")));
    }

    // Whether the logs that were drawn have entries without a cell.
    [[nodiscard]] bool HasBands() const { return log_columns_.has_bands; }

  private:
    using Drawing = std::unique_ptr<render::DisplayList>;

    static constexpr float kRowGap = 10;
    static constexpr float kCaptionWidthMin = 136;
    static constexpr float kRingLabelsHeight = 200;  // Ample; what is unused is cropped.
    // What the cluster can use of the strip below the logs.
    static constexpr float kLegendHeight = 8;
    static constexpr float kHeightMax = 8000;  // Maximum panel height, about two metres.

    static void DrawBannerAlone(const views::View& view, const Rect& area) {
        views::DrawBugBanner(view, *view.export_canvas, area);
    }
    [[nodiscard]] static bool Has(const Shot& shot, views::ViewKind view) {
        return std::ranges::count(shot.views, view) > 0;
    }
    [[nodiscard]] bool Has(views::ViewKind view) const {
        return std::ranges::any_of(shots_, [&](const Shot& shot) { return Has(shot, view); });
    }
    [[nodiscard]] bool HasLogs() const { return Has(views::ViewById("logs")); }
    [[nodiscard]] bool HasLegend() const {
        return std::ranges::count(shots_.front().hidden_parts, raft::sim::ScreenPart::kLegend) == 0;
    }
    [[nodiscard]] float ColumnWidth(std::size_t columns) const {
        return (width_ + kPanelGap) / static_cast<float>(columns) - kPanelGap;
    }

    // Runs the ring view on every shot, so that it can choose one layout for all. Returns whether
    // any shot is crowded.
    bool ShowRingAllShots(Vec2 size) {
        bool is_crowded = false;
        for (const Shot& shot : shots_) {
            if (!Has(shot, views::ViewById("ring"))) continue;
            views::FigurePanel panel{.log_columns = log_columns_};
            RunView(shot, panel, views::DrawRing, {size.x, size.y - FieldsHeight(shot)});
            log_columns_.seating_sides = panel.log_columns.seating_sides;
            is_crowded |= panel.is_crowded;
        }
        return is_crowded;
    }

    // Finds the least height, up to a limit, at which the ring's text has its full size. The first
    // guess fits only the servers' discs.
    void ChooseRingHeight(float panel_width) {
        ring_height_ = width_ + kRingLabelsHeight;
        if (!HasLegend()) return;
        const float height_max = panel_width * 0.85F + 85;
        const auto server_count = shots_.back().run->cluster().servers().size();
        ring_height_ = std::min(70 + 32 * static_cast<float>(server_count), height_max);
        while (ShowRingAllShots({panel_width, ring_height_}) && ring_height_ < height_max)
            ring_height_ = std::min(ring_height_ * 1.12F, height_max);
    }

    // Returns the least width of each panel. Also sets `log_columns_`. REQUIRES: `HasOwnWidths`.
    std::vector<float> NeededWidths() {
        if (!HasLogs()) {
            float width = 153;  // Four rings fit across a page, or three after two `kStep`s.
            ShowRingAllShots({width_, width_});  // Later partitions affect server positions.
            // A ring with less than this for each server is always crowded.
            constexpr float kWidthPerServer = 22;
            constexpr float kStep = 28;
            const auto count = static_cast<float>(shots_.back().run->cluster().servers().size());
            while (width < std::min(width_, kWidthPerServer * (count + 1))) width += kStep;
            while (width < width_ && ShowRingAllShots({width, width_ + kRingLabelsHeight}))
                width += kStep;
            return std::vector(shots_.size(), width);
        }
        views::FigurePanel panel;
        for (const Shot& shot : shots_) RunView(shot, panel, views::DrawLogs, {width_, kHeightMax});
        log_columns_ = panel.log_columns;
        // Measure again, now that the shared columns are known.
        std::vector<float> widths;
        for (const Shot& shot : shots_) {
            RunView(shot, panel, views::DrawLogs, {width_, kHeightMax});
            widths.push_back(std::max(panel.needed_width, kCaptionWidthMin));
        }
        return widths;
    }

    // With a narrow gap, the line before the state machine column would look like a panel border.
    [[nodiscard]] float ColumnGap() const {
        return kPanelGap * (log_columns_.state_width > 0 ? 2.5F : 1);
    }

    // Returns a cell for each shot. REQUIRES: `HasOwnWidths`.
    std::vector<PanelRow> RowsOfOwnWidths() {
        const std::vector<float> needs = NeededWidths();
        return RowsFor(needs, width_, ColumnGap());
    }

    // Returns a cell for each view of each shot. The views of one time start a new row.
    [[nodiscard]] std::vector<PanelRow> GridOf(std::size_t columns) const {
        const std::size_t view_count = options_.views.size();
        const std::size_t group_size = view_count > 1 ? view_count : shots_.size();
        const float width = ColumnWidth(columns);
        std::vector<PanelRow> rows;
        for (std::size_t i = 0; i < view_count * shots_.size(); ++i) {
            const std::size_t index = i % group_size;
            const std::size_t column = index % columns;
            if (column == 0) rows.emplace_back();
            // A row that is not full is centered, so that it leaves no hole.
            const std::size_t row_size = std::min(columns, group_size - (index - column));
            const float indent = static_cast<float>(columns - row_size) / 2;
            rows.back().push_back(
                {(static_cast<float>(column) + indent) * (width + kPanelGap), width});
        }
        return rows;
    }

    // Returns the bounds of all `panels` of the view of `panels[i]`, which are placed alike so that
    // their servers line up.
    [[nodiscard]] Rect ExtentOf(const std::vector<Drawing>& panels, std::size_t i) const {
        const std::size_t view_count = options_.views.size();
        Rect extent = panels[i]->Bounds();
        for (std::size_t other = i % view_count; other < panels.size(); other += view_count)
            extent = Union(extent, panels[other]->Bounds());
        return extent;
    }

    // Draws the `panels` from `first` on in `row`, below the rest of `figure`. The views of one
    // time share a heading and a caption. `is_tight` saves height at the cost of white space.
    void DrawRow(const std::vector<Drawing>& panels, std::size_t first, const PanelRow& row,
                 bool is_tight, render::DisplayList& figure) {
        const std::size_t view_count = options_.views.size();
        const bool is_flush_left =
            HasOwnWidths() ||
            std::ranges::any_of(shots_, [](const Shot& shot) { return !shot.caption.empty(); });
        const auto margin_of = [&](std::size_t i) {
            return is_flush_left
                       ? 0
                       : std::round((row[i].width - ExtentOf(panels, first + i).width()) / 2);
        };
        const render::TextStyle bold{theme_.text, theme_.font_size.small,
                                     render::FontKind::kSemiBold};
        const float gap = kRowGap * (is_tight ? 0.8F : is_flush_left ? 1.6F : 1);
        const float top = first == 0 ? 0 : figure.Bounds().max.y + gap;
        float picture_top = top;
        for (std::size_t i = 0; i < row.size(); ++i) {
            if ((first + i) % view_count != 0) continue;
            const std::string& heading = shots_[(first + i) / view_count].heading;
            const float indent = Clamp(row[i].width - metrics_.MeasureText(heading, bold).x, 0.0F,
                                       std::max(margin_of(i), 0.0F));
            const float bottom =
                DrawParagraph(figure, heading, bold, {row[i].left + indent, top}, row[i].width);
            picture_top = std::max(picture_top, bottom + (is_flush_left ? theme_.spacing.tight
                                                                        : theme_.spacing.hairline));
        }
        for (std::size_t i = 0; i < row.size(); ++i)
            panels[first + i]->DrawOn(figure, Vec2{row[i].left + margin_of(i), picture_top} -
                                                  ExtentOf(panels, first + i).min);
        const float caption_top = figure.Bounds().max.y + 1.5F * theme_.spacing.tight;
        for (std::size_t i = 0; i < row.size(); ++i) {
            if ((first + i + 1) % view_count != 0) continue;
            const float right = row[i].left + row[i].width;
            Rect box{{row[view_count > 1 ? 0 : i].left, caption_top}, {right, kHeightMax}};
            // The last caption of a short row takes the place that would be blank.
            const float free_left =
                ColumnGap() +
                (is_tight && row.size() == 1 ? panels[first]->Bounds().width() : right);
            if (i + 1 == row.size() && (i == 0 ? row[i].left == 0 : first > 0) && HasOwnWidths() &&
                free_left + kCaptionWidthMin <= width_)
                box = {{free_left, picture_top + 1.4F * theme_.font_size.tiny},
                       {width_, kHeightMax}};
            DrawParagraph(figure, shots_[(first + i) / view_count].caption,
                          {theme_.text, theme_.font_size.tiny}, box.min, box.width());
        }
    }

    // A slide has the fields of the message in focus only in a lesson, or if its script selects
    // them. With a title it has no room for them.
    [[nodiscard]] bool HasFields(const Shot& shot) const {
        if (shot.hides_messages || !shot.run->narration().slide.title.empty()) return false;
        return !drawing_slides_ || shot.settings.has_explicit_fields ||
               shot.run->lesson().InLesson();
    }
    // Returns the height that a slide reserves for three lines of fields. A figure grows instead.
    [[nodiscard]] float FieldsHeight(const Shot& shot) const {
        return drawing_slides_ && HasFields(shot) ? 4 * theme_.font_size.tiny : 0;
    }

    // Draws the views of a slide and its banner.
    Result<FigureSteps::Step> StepOf(const Shot& shot) {
        auto panels = PanelsOf(shot, width_);
        if (!panels.ok()) return Error{panels.error()};
        FigureSteps::Step step{.hit_areas = hit_areas_};
        for (Drawing& drawing : panels.value()) step.views.push_back(std::move(drawing));
        // The ring names the bugs itself, except in a lesson or on a slide with a title.
        const bool ring_shows_bugs = Has(views::ViewById("ring")) &&
                                     !shot.run->lesson().InLesson() &&
                                     shot.run->narration().slide.title.empty();
        views::FigurePanel panel;
        step.bug_banner = ring_shows_bugs ? std::make_unique<render::DisplayList>(metrics_)
                                          : RunView(shot, panel, &DrawBannerAlone, {width_, 28});
        return step;
    }

    Drawing LegendOf(const Shot& shot) {
        views::FigurePanel panel{.log_columns = log_columns_};
        // Folded logs label their other marks themselves.
        if (shots_.front().folds_logs)
            panel.log_columns = {.has_bare_terms = log_columns_.has_bare_terms};
        return RunView(shot, panel, views::DrawLogsLegend, {kHeightMax, 28});
    }

    // Log panels can be narrow and report when they are too crowded. Three clusters fit across a
    // page; other views need half of it. Also sets `log_columns_` to sizes that fit all logs.
    std::size_t ChooseColumns(std::optional<std::size_t> forced_columns) {
        const std::size_t count = options_.views.size() > 1 ? options_.views.size() : shots_.size();
        const bool only_logs = options_.views == std::vector{views::ViewById("logs")};
        const bool has_rows_of_three =
            options_.views == std::vector{views::ViewById("ring")} && count % 3 == 0;
        const float width_min = only_logs ? 110 : has_rows_of_three ? 200 : 250;
        std::size_t columns = std::clamp<std::size_t>(
            static_cast<std::size_t>(width_ / width_min), 1,
            only_logs ? count : std::min<std::size_t>(count, has_rows_of_three ? 3 : 2));
        for (columns = forced_columns.value_or(columns); HasLogs(); --columns) {
            views::FigurePanel panel;
            // Full rows are worth shortening the longer commands, but not crowding annotations.
            bool may_be_crowded = count % columns == 0;
            for (const Shot& shot : shots_) {
                RunView(shot, panel, views::DrawLogs, {ColumnWidth(columns), kHeightMax});
                may_be_crowded &=
                    HasEntriesOfWidth(panel, kEntryWidthMin) && shot.annotations.empty();
            }
            log_columns_ = panel.log_columns;
            if (columns == 1 || forced_columns ||
                ((may_be_crowded || !panel.is_crowded) && panel.fit_error.empty()))
                break;
        }
        // Balance the rows.
        const std::size_t rows = (count + columns - 1) / columns;
        return (count + rows - 1) / rows;
    }

    [[nodiscard]] float HeightOf(views::ViewKind view, const Shot& shot, float panel_width) const {
        const auto server_count = static_cast<float>(shot.run->cluster().servers().size());
        if (const auto height = views::RowOf(view).export_height)
            return height({panel_width, server_count, drawing_slides_});
        if (view == views::ViewById("ring")) return ring_height_;
        // Other views draw from the top, and the unused space is cropped.
        return kHeightMax;
    }

    // Annotated logs, and those in the style of the Raft paper, have no tallies. The ring is the
    // last choice, because it must shrink to fit them.
    [[nodiscard]] static views::TallyPlace TallyPlaceOf(const Shot& shot,
                                                        const views::FigurePanel& panel) {
        using enum views::TallyPlace;
        const bool is_paper_style = !panel.is_slide && shot.settings.hides_commands;
        if (panel.has_logs && panel.annotations.empty() && !is_paper_style) return kLogs;
        return Has(shot, views::ViewById("members")) ? kMembers : kServers;
    }

    Drawing RunView(const Shot& shot, views::FigurePanel& panel, const views::ViewFunction& draw,
                    Vec2 size) {
        if (!follows_motion_) ui_.script_view_state = {};
        const bool hides_messages =
            shot.hides_messages && draw == views::ViewFunction(views::DrawRing);
        panel.settings = hides_messages ? &shot.settings_without_messages : &shot.settings;
        panel.has_logs = std::ranges::count(shot.views, views::ViewById("logs")) > 0;
        panel.lists_fields = options_.lists_fields;
        // Folded logs are laid out as in print, and the slide enlarges them.
        panel.is_slide = panel.names_groups_inside =
            drawing_slides_ &&
            !(shots_.front().folds_logs && draw == views::ViewFunction(views::DrawLogs));
        // The rules view always needs the event in focus.
        panel.hides_focus = (drawing_slides_ ? shot.hides_messages : !options_.shows_focus) &&
                            draw != views::ViewFunction(views::DrawRules);
        panel.annotations = AnnotationsIn(shot.annotations);
        panel.earlier_cluster = shot.earlier_cluster;
        panel.tally_place = TallyPlaceOf(shot, panel);
        panel.omitted_parts = shot.hidden_parts;
        if (draw == views::ViewFunction(views::DrawDiagram) && shot.has_client_lanes)
            std::erase(panel.omitted_parts, raft::sim::ScreenPart::kClients);
        const views::FigurePanel initial_panel = panel;
        Drawing drawing;
        // The layout settles in the second frame; only the last frame is used.
        for (int frame = 0; frame < 3; ++frame) {
            drawing = std::make_unique<render::DisplayList>(metrics_);
            panel = initial_panel;
            imgui_.Frame([&] {
                shell::RunFigureView(*shot.run, ui_, ContextFor(*drawing), panel, draw, {{}, size});
            });
        }
        return drawing;
    }
    [[nodiscard]] render::UiContext ContextFor(render::DisplayList& drawing) const {
        return {.theme = theme_,
                .fonts = imgui_.fonts(),
                .shows_tooltips = false,
                .shows_controls = false,
                .export_canvas = &drawing};
    }

    // Draws one panel, increasing its height until the view fits.
    Result<Drawing> PanelOf(const Shot& shot, views::ViewKind view, float panel_width,
                            views::FigurePanel& panel) {
        const raft::sim::Micros to =
            range_.to.value_or(std::max<raft::sim::Micros>(shot.run->history().now(), 1));
        const bool is_diagram = view == views::ViewById("diagram");
        const Result<AnnotationTimes> times =
            is_diagram ? AnnotationTimesOf(shot) : AnnotationTimes();
        if (!times.ok()) return Error{times.error()};
        // A caption covers the time since the previous panel. An annotation may be about any time.
        const bool continues =
            is_diagram && !shot.caption.empty() && shot.earlier_cluster != nullptr &&
            shot.earlier_cluster->now() < to &&
            std::ranges::none_of(AnnotationsIn(shot.annotations), [](const auto* note) {
                return note->time_range || note->targets.message_filter;
            });
        const raft::sim::Micros from =
            range_.from.value_or(continues ? shot.earlier_cluster->now() : 0);
        if (to <= from) {
            return Error{
                raft::FormatText(_("--from must be earlier than the time of the figure, {time}"),
                                 {{"time", raft::explain::TimeText(to)}})};
        }
        ui_.settings.stage_view = view;
        // On a slide, the cluster has the scale of the logs, so that its text is as large.
        const bool use_slide_size = drawing_slides_ && view == views::ViewById("ring");
        if (use_slide_size) panel_width = slide_size_.x;
        const bool fills_slide = drawing_slides_ && !shot.run->narration().slide.view_id.empty();
        for (float height = use_slide_size ? slide_size_.y - FieldsHeight(shot)
                            : fills_slide  ? slide_size_.y
                                           : HeightOf(view, shot, panel_width);
             height <= kHeightMax; height *= 1.2F) {
            panel = {.start_time = from,
                     .end_time = to,
                     .has_explicit_start = range_.from || (range_.to && is_diagram),
                     .shows_legend = drawing_slides_ || &shot == &shots_.front(),
                     .log_columns = log_columns_,
                     .annotation_times = times.value()};
            Drawing drawing = RunView(shot, panel, views::RowOf(view).draw, {panel_width, height});
            if (!panel.fit_error.empty()) return Error{panel.fit_error};
            if (drawing->overflows()) continue;
            log_columns_ = panel.log_columns;
            log_columns_.has_truncated_commands |= panel.omitted_command_count > 0;
            omitted_command_count_ += panel.omitted_command_count;
            omitted_label_count_ += panel.omitted_label_count;
            return drawing;
        }
        return Error{
            raft::FormatText(_("{view} is too tall for a figure; choose a shorter time range"),
                             {{"view", views::RowOf(view).id}})};
    }

    // Prints the message in focus below the cluster.
    void AddFields(const Shot& shot, render::DisplayList& cluster, float panel_width) {
        if (!HasFields(shot)) return;
        views::FigurePanel panel;
        const Vec2 size{drawing_slides_ ? slide_size_.x : panel_width, kHeightMax};
        RunView(shot, panel, &views::DrawFocusedMessage, size)
            ->DrawOn(cluster, {0, cluster.Bounds().max.y + theme_.spacing.small});
    }

    // Draws one panel per view. Each note goes on the first panel that shows its target.
    Result<std::vector<Drawing>> PanelsOf(const Shot& shot, float panel_width) {
        const auto is_hidden = [&](const raft::sim::Server& server) {
            return raft::Contains(shot.settings.hidden_servers, server.id());
        };
        if (std::ranges::all_of(shot.run->cluster().servers(), is_hidden))
            return Error{_("the script hides all servers; remove one from its hide commands")};
        std::vector<Drawing> panels;
        hit_areas_.clear();
        AnnotationLines unplaced_annotations = shot.annotations;
        for (const views::ViewKind view : shot.views) {
            views::FigurePanel panel;
            auto panel_result = PanelOf(shot, view, panel_width, panel);
            if (!panel_result.ok()) return Error{panel_result.error()};
            render::DisplayList& drawing = *panels.emplace_back(std::move(panel_result.value()));
            hit_areas_.push_back(HitAreasOf(panel));
            panel.annotations = AnnotationsIn(unplaced_annotations);
            // Slides use the color of the pointer. Where faults are labeled in red, a red mark
            // would be read as one.
            const render::Color color = panel.is_slide          ? theme_.accent
                                        : panel.labels_in_place ? theme_.text
                                                                : theme_.alarm;
            const auto missed_annotations =
                views::Annotate(ContextFor(drawing), drawing, panel_width, panel,
                                shot.run->cluster(), ui_.settings.language, color);
            std::erase_if(unplaced_annotations, [&](const raft::sim::Script::Line* line) {
                return std::ranges::count(missed_annotations,
                                          line->command.As<raft::sim::Annotation>()) == 0;
            });
            if (view == views::ViewById("ring")) AddFields(shot, drawing, panel_width);
        }
        for (const auto* line : unplaced_annotations) {
            omitted_annotations_.push_back(line);
            warnings_.push_back(
                raft::FormatText(_("line {line} annotates something that the figure does not show "
                                   "at {time}: {text}"),
                                 {{"line", line->line_number},
                                  {"time", raft::explain::TimeText(shot.run->history().now())},
                                  {"text", line->text}}));
        }
        return panels;
    }

    // Wraps `text` to `width`, and returns the y below it.
    float DrawParagraph(render::Canvas& drawing, const std::string& text,
                        const render::TextStyle& style, Vec2 corner, float width) {
        for (const std::string_view line : render::WrapLines(
                 render::FontOf(imgui_.fonts(), style.font), style.size, text, width)) {
            render::DrawWithSubscripts(drawing, corner + Vec2{0, style.size / 2}, line, style);
            corner.y += style.size;
        }
        return corner.y;
    }

    // Says below `panels` which rules are changed in any of them.
    void DrawChangedRules(render::DisplayList& panels) {
        std::set<raft::Bug> bugs;
        for (const Shot& shot : shots_) {
            for (const raft::sim::Server& server : shot.run->cluster().servers()) {
                for (const raft::Bug bug : server.node().options().bugs.List()) bugs.insert(bug);
            }
        }
        for (const raft::Bug bug : bugs) {
            DrawParagraph(panels,
                          raft::FormatText(_("The changed rule: {what}"),
                                           {{"what", raft::sim::SpecOf(bug).description}})
                              .In(ui_.settings.language),
                          {theme_.bug_banner, theme_.font_size.tiny},
                          {0, panels.Bounds().max.y + theme_.spacing.small}, width_);
        }
    }

    // Adds the legend and the banner below `panels`, and crops them.
    [[nodiscard]] Figure Finish(render::DisplayList& panels) {
        const auto draw_below = [&](const views::ViewFunction& draw) {
            views::FigurePanel panel{.log_columns = log_columns_};
            const Drawing drawing = RunView(shots_.back(), panel, draw, {width_, 28});
            const Rect bounds = drawing->Bounds();
            drawing->DrawOn(panels, {width_ / 2 - bounds.center().x,
                                     panels.Bounds().max.y + theme_.spacing.tight - bounds.min.y});
        };
        if (HasLogs() && HasLegend()) {
            draw_below(views::DrawLogsLegend);
        } else if (log_columns_.has_bare_terms) {
            DrawParagraph(
                panels,
                std::string(_("The number in an entry is its term.").In(ui_.settings.language)),
                {theme_.text_muted, theme_.font_size.tiny},
                {0, panels.Bounds().max.y + theme_.spacing.small}, width_);
        }
        // A run with an injected bug must be marked as such. A ring with a legend does that itself.
        if (!HasLegend()) {
            DrawChangedRules(panels);
        } else if (!Has(views::ViewById("ring"))) {
            draw_below(&DrawBannerAlone);
        }
        const Rect drawn_bounds = panels.Bounds();
        // Centre a drawing that is narrower than the figure.
        const float left = std::round((drawn_bounds.min.x + drawn_bounds.max.x - width_) / 2);
        const Rect area{{left, std::floor(drawn_bounds.min.y)},
                        {left + width_, std::ceil(drawn_bounds.max.y + 1)}};
        const auto combined = std::make_shared<render::DisplayList>(metrics_);
        combined->set_area(drawn_bounds.width() > width_ ? render::Union(area, drawn_bounds)
                                                         : area);
        if (theme_.is_dark) {
            // Light text needs a dark background on a white page.
            combined->set_area(combined->area().Inset(-theme_.spacing.small));
            combined->FillRect(combined->area(), 0, theme_.panel_fill);
        }
        panels.DrawOn(*combined);
        Figure figure{
            combined,
            options_.width_mm,
            options_.use_serif_font,
            shots_.front().run->script().title.In(ui_.settings.language),
            AltTextOfShots(shots_, HasLogs(), omitted_annotations_, ui_.settings.language),
            warnings_,
            imgui_.text_log().MissingCharacters(imgui_.fonts())};
        const bool hides_servers = std::ranges::any_of(
            shots_, [](const Shot& shot) { return !shot.settings.hidden_servers.empty(); });
        for (const views::ViewKind view : options_.views) {
            if (!hides_servers || views::CanHideServers(view)) continue;
            figure.warnings.push_back(raft::FormatText(
                _("the {view} view cannot hide servers; only ring, logs, diagram and terms can"),
                {{"view", views::RowOf(view).id}}));
        }
        if (omitted_label_count_ > 0) {
            figure.warnings.push_back(raft::FormatText(
                shots_.size() == 1 && std::ranges::any_of(options_.views, views::HasTimeAxis)
                    ? _("the figure has no room for {n} of its labels; choose a shorter time range "
                        "or a wider figure")
                    : _("the figure has no room for {n} of its labels; choose a wider figure"),
                {{"n", omitted_label_count_}}));
        }
        if (omitted_command_count_ > 0) {
            figure.warnings.push_back(
                raft::FormatText(_("the logs shorten or omit {n} of their commands; choose a wider "
                                   "figure, or hide the commands"),
                                 {{"n", omitted_command_count_}}));
        }
        return figure;
    }

    const bool drawing_slides_;  // Each shot is a figure of its own.
    const std::vector<Shot>& shots_;
    views::UiState& ui_;
    const FigureOptions& options_;
    core::ResolvedTimeRange range_;
    const float width_;  // In drawing units, like all lengths here.
    const render::Theme theme_;
    HeadlessImgui imgui_;
    ImDrawList draw_list_;
    render::ImguiCanvas metrics_;
    views::LogColumns log_columns_{};
    AnnotationLines omitted_annotations_{};
    std::vector<raft::LocalizedText> warnings_{};
    std::size_t omitted_label_count_ = 0;
    std::size_t omitted_command_count_ = 0;
    float ring_height_ = 0;  // In print.
    Vec2 slide_size_{};      // The size of the cluster on a slide.
    // Of the panels that `PanelsOf` has returned last.
    std::vector<std::vector<views::HitArea>> hit_areas_{};
    bool follows_motion_ = false;  // Views keep their layout from one call to the next.
};

std::size_t RoundedHeightMm(const Figure& figure) {
    return static_cast<std::size_t>(std::ceil(figure.height_mm()));
}

}  // namespace

Result<Figure> DrawFigure(core::Run& run, views::UiState& ui, const FigureOptions& options) {
    if (options.use_serif_font && !core::FindAsset("fonts/Serif-Regular.ttf")) {
        return Error{
            _("this raftarium was built without a serif font; install Debian's package "
              "fonts-liberation2 and rebuild it, or omit --font")};
    }
    Runs runs;
    auto shots = ShotsOf(run, options, ui.settings.language, runs);
    if (!shots.ok()) return Error{shots.error()};
    const auto range =
        core::RangeOf(shots.value().front().run->script(), options.range_start, options.range_end);
    if (!range.ok()) return Error{range.error()};
    ui.settings.reduced_motion = true;  // Otherwise a commit could be caught mid-animation.
    FigureOptions chosen_options = options;
    ChooseContent(shots.value(), ui, chosen_options);
    bool has_grid = false;
    bool has_bands = false;
    const auto draw = [&](std::optional<std::size_t> columns) {
        FigureLayout layout(shots.value(), ui, chosen_options, range.value());
        has_grid = !layout.HasOwnWidths();
        auto drawn = layout.Draw(columns);
        has_bands = layout.HasBands();
        return drawn;
    };
    auto figure = draw(std::nullopt);
    if (!figure.ok() || RoundedHeightMm(figure.value()) <= kPageHeightMm) return figure;
    // Clusters and logs stay legible in narrow panels, with less detail.
    constexpr double kPanelWidthMinMm = 40;
    const bool may_be_narrow =
        has_grid && std::ranges::all_of(options.views, [](views::ViewKind view) {
            return view == views::ViewById("ring") || view == views::ViewById("logs");
        });
    const auto columns_max = static_cast<std::size_t>(options.width_mm / kPanelWidthMinMm);
    for (std::size_t columns = 2; may_be_narrow && columns <= columns_max; ++columns) {
        auto narrower = draw(columns);
        if (has_bands) break;
        if (narrower.ok() && RoundedHeightMm(narrower.value()) <= kPageHeightMm) return narrower;
    }
    figure.value().warnings.push_back(raft::FormatText(
        _("the figure is {height} mm high, but a page has room for about {most} mm; choose fewer "
          "panels or servers, or a wider figure"),
        {{"height", RoundedHeightMm(figure.value())}, {"most", kPageHeightMm}}));
    return figure;
}

raft::LocalizedText SizeTextOf(const Figure& figure) {
    return raft::FormatText(_("The figure is {width} mm wide and {height} mm high."),
                            {{"width", raft::LocalizedText(views::ShortDecimal(figure.width_mm))},
                             {"height", RoundedHeightMm(figure)}});
}

Result<FigureSteps> DrawFigureSteps(const std::vector<FigureStep>& steps, const views::UiState& ui,
                                    const FigureOptions& options, Vec2 logs_size) {
    // Kept alive by `FigureSteps::draw_other_state`, which never reads the runs of `shots`.
    struct State {
        views::UiState ui{};
        FigureOptions options{};
        std::vector<Shot> shots{};
        std::optional<FigureLayout> layout{};
    };
    const auto state = std::make_shared<State>();
    state->ui = ui;
    state->ui.settings.reduced_motion = true;
    state->options = options;
    std::vector<Shot>& shots = state->shots;
    raft::sim::Micros last_time = 1;
    for (const FigureStep& step : steps) {
        const raft::sim::Cluster* const earlier_cluster =
            step.is_panel ? EarlierClusterOf(*step.run, shots) : nullptr;
        Shot& shot = shots.emplace_back(*step.run, options, ui.settings.language);
        shot.earlier_cluster = earlier_cluster;
        shot.folds_logs = step.folds_logs;
        for (std::size_t i = step.first_line; i < step.end_line; ++i) {
            const raft::sim::Script::Line& line = step.run->script().script.lines[i];
            if (line.command.Is<raft::sim::Annotation>()) shot.annotations.push_back(&line);
        }
        const auto points_at_message = [](const raft::sim::Annotation* note) {
            return note->targets.message_filter || note->arrow_targets.message_filter;
        };
        shot.hides_messages =
            !step.is_about_messages && !shot.settings.has_explicit_fields &&
            std::ranges::none_of(AnnotationsIn(shot.annotations), points_at_message);
        last_time = std::max(last_time, step.run->history().now());
    }
    // All steps share one time axis, except in the sequence diagram, which follows the step.
    core::ResolvedTimeRange range;
    if (std::ranges::count(options.views, views::ViewById("diagram")) == 0) range.to = last_time;
    const shell::ImguiContextScope scope;
    auto drawn =
        state->layout.emplace(shots, state->ui, state->options, range, true).DrawSteps(logs_size);
    if (!drawn.ok()) return drawn;
    drawn.value().draw_other_state = [state](core::Run& run) {
        const shell::ImguiContextScope inner_scope;
        return state->layout->DrawOtherState(run);
    };
    return drawn;
}

Figure DrawFigure(const raft::verify::ExperimentRunner& experiment, raft::Language language,
                  double width, bool serif) {
    constexpr float kMargin = 4;
    const auto width_in_units = static_cast<float>(width * kPointsPerMillimetre / kPointsPerUnit);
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
        const Rect area{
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
