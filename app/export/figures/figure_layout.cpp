// Lays out a printed figure by trial, because labels can be measured only once they are placed.

#include "app/export/figures/figure_layout.h"

#include <algorithm>
#include <utility>

#include "render/state/view_kinds.h"
#include "render/widgets/geometry.h"

namespace app::exports {

namespace {

constexpr float kPanelGap = 14;
constexpr float kRingLabelsHeight = 200;  // Ample; what is unused is cropped.

// ---- Panels with their own widths ----

// Divides `width` as evenly as the panels' `needs` allow. Returns no cells if they do not fit.
PanelRow RowFor(std::span<const float> needs, float width, float gap) {
    // A share of more than half a page would only spread the panels too far apart.
    for (int share = views::kHalfPageWidth; share >= 0; --share) {
        PanelRow row;
        float left = 0;
        for (const float need : needs) {
            row.push_back(
                {left, render::Clamp(static_cast<float>(share), std::min(need, width), width)});
            // As a last resort, the gaps shrink.
            left += row.back().width + gap * (share > 0 ? 1 : 0.65F);
        }
        if (row.back().left + row.back().width <= width) return row;
    }
    return {};
}

// Breaks panels that need these widths into the fewest rows of about equal length. Their columns
// line up if that leaves at most one cell free, which the last caption then takes.
std::vector<PanelRow> RowsFor(std::span<const float> needs, float width, float gap) {
    for (std::size_t row_count = 1;; ++row_count) {
        const std::size_t length = needs.size() / row_count;
        const std::size_t longer_count = needs.size() % row_count;
        const std::size_t columns = length + (longer_count > 0 ? 1 : 0);
        const std::size_t free_count = columns * row_count - needs.size();
        std::vector<float> column_needs(columns);
        for (std::size_t i = 0; i < needs.size(); ++i)
            column_needs[i % columns] = std::max(column_needs[i % columns], needs[i]);
        if (const PanelRow aligned = RowFor(column_needs, width, gap);
            free_count <= 1 && !aligned.empty()) {
            std::vector grid(row_count, aligned);
            grid.back().resize(columns - free_count);
            return grid;
        }
        std::vector<PanelRow> rows;
        for (std::size_t row = 0; row < row_count; ++row) {
            const std::size_t first = row * length + std::min(row, longer_count);
            rows.push_back(
                RowFor(needs.subspan(first, length + (row < longer_count ? 1 : 0)), width, gap));
        }
        if (std::ranges::none_of(rows, &PanelRow::empty)) return rows;
    }
}

FigureLayout LayOutRings(PanelDrawer& drawer, std::span<const Shot> shots) {
    // A ring with less than this for each server is always crowded.
    constexpr float kWidthPerServer = 22;
    constexpr float kStep = 28;
    const float page_width = drawer.width();
    FigureLayout layout;
    const auto is_crowded_in = [&](render::Vec2 size) {
        const RingFit fit = drawer.MeasureRings(shots, size, layout.log_columns);
        layout.log_columns.seating_sides = fit.seating_sides;
        return fit.is_crowded;
    };
    is_crowded_in({page_width, page_width});  // Later partitions affect server positions.
    const auto count = static_cast<float>(shots.back().run().cluster().servers().size());
    float width = 153;  // Four rings fit across a page, or three after two `kStep`s.
    while (width < std::min(page_width, kWidthPerServer * (count + 1))) width += kStep;
    while (width < page_width && is_crowded_in({width, page_width + kRingLabelsHeight}))
        width += kStep;
    layout.rows =
        RowsFor(std::vector(shots.size(), width), page_width, ColumnGap(layout.log_columns));
    return layout;
}

FigureLayout LayOutLogs(PanelDrawer& drawer, std::span<const Shot> shots) {
    const views::LogColumns shared_columns = drawer.MeasureLogs(shots, {});
    // Measure again, now that the shared columns are known.
    views::PanelReport report{.log_columns = shared_columns};
    std::vector<float> needs;
    for (const Shot& shot : shots) {
        report = drawer
                     .DrawPanel(shot, views::DrawLogs, {drawer.width(), kPanelHeightMax},
                                report.log_columns)
                     .report;
        needs.push_back(std::max(report.needed_width, kCaptionWidthMin));
    }
    return {RowsFor(needs, drawer.width(), ColumnGap(shared_columns)), shared_columns};
}

// ---- Panels in a grid ----

float GridCellWidth(float page_width, std::size_t columns) {
    return (page_width + kPanelGap) / static_cast<float>(columns) - kPanelGap;
}

// Returns how many panels may share rows. The views of one time start a new row.
std::size_t GroupSizeOf(std::span<const Shot> shots) {
    const std::size_t view_count = shots.front().views.size();
    return view_count > 1 ? view_count : shots.size();
}

std::vector<PanelRow> GridOf(std::span<const Shot> shots, float page_width, std::size_t columns) {
    const std::size_t group_size = GroupSizeOf(shots);
    const float width = GridCellWidth(page_width, columns);
    std::vector<PanelRow> rows;
    for (std::size_t i = 0; i < shots.front().views.size() * shots.size(); ++i) {
        const std::size_t index = i % group_size;
        const std::size_t column = index % columns;
        if (column == 0) rows.emplace_back();
        // A row that is not full is centered, so that it leaves no hole.
        const std::size_t row_size = std::min(columns, group_size - (index - column));
        const float indent = static_cast<float>(columns - row_size) / 2;
        rows.back().push_back({(static_cast<float>(column) + indent) * (width + kPanelGap), width});
    }
    return rows;
}

// Log panels can be narrow. Three clusters fit across a page; other views need half of it.
std::size_t ColumnsThatMayFit(std::span<const Shot> shots, float page_width) {
    const std::size_t count = GroupSizeOf(shots);
    const bool only_logs = shots.front().views == std::vector{views::ViewById("logs")};
    const bool has_rows_of_three =
        shots.front().views == std::vector{views::ViewById("ring")} && count % 3 == 0;
    const float width_min = only_logs ? 110 : has_rows_of_three ? 200 : 250;
    return std::clamp<std::size_t>(
        static_cast<std::size_t>(page_width / width_min), 1,
        only_logs ? count : std::min<std::size_t>(count, has_rows_of_three ? 3 : 2));
}

bool HasRoomForCommands(const views::PanelReport& report) {
    constexpr float kEntryWidthMin = 21;  // For a command such as "x=1".
    return std::ranges::all_of(report.anchors, [](const views::Anchor& anchor) {
        return anchor.target.entries.empty() || anchor.box.width() >= kEntryWidthMin;
    });
}

struct LogsFit {
    views::LogColumns log_columns{};
    bool is_legible = false;
};

// Measures the logs of all `shots` in a grid of `columns`.
LogsFit TryLogsInGrid(PanelDrawer& drawer, std::span<const Shot> shots, std::size_t columns) {
    const render::Vec2 size{GridCellWidth(drawer.width(), columns), kPanelHeightMax};
    // Full rows are worth shortening the longer commands, but not crowding annotations.
    bool may_be_crowded = GroupSizeOf(shots) % columns == 0;
    bool fits = true;
    views::PanelReport report;
    for (const Shot& shot : shots) {
        report = drawer.DrawPanel(shot, views::DrawLogs, size, report.log_columns).report;
        may_be_crowded &= HasRoomForCommands(report) && shot.annotations.empty();
        fits &= report.fit_error.empty();
    }
    // The last panel has the columns of all.
    return {report.log_columns, fits && (may_be_crowded || !report.is_crowded)};
}

FigureLayout LayOutGrid(PanelDrawer& drawer, std::span<const Shot> shots,
                        std::optional<std::size_t> forced_columns) {
    std::size_t columns = forced_columns.value_or(ColumnsThatMayFit(shots, drawer.width()));
    LogsFit logs;
    if (shots.front().Has(views::ViewById("logs"))) {
        logs = TryLogsInGrid(drawer, shots, columns);
        while (!logs.is_legible && columns > 1 && !forced_columns)
            logs = TryLogsInGrid(drawer, shots, --columns);
    }
    // Balance the rows.
    const std::size_t count = GroupSizeOf(shots);
    const std::size_t rows = (count + columns - 1) / columns;
    return {GridOf(shots, drawer.width(), (count + rows - 1) / rows), logs.log_columns};
}

// Finds the least height, up to a limit, at which the ring's text has its full size. The first
// guess fits only the servers' discs.
FigureLayout WithRingHeight(PanelDrawer& drawer, std::span<const Shot> shots, FigureLayout layout) {
    const float width = layout.rows.front().front().width;
    const float height_max = width * 0.85F + 85;
    const auto server_count = static_cast<float>(shots.back().run().cluster().servers().size());
    layout.ring_height = std::min(70 + 32 * server_count, height_max);
    for (;;) {
        const RingFit fit =
            drawer.MeasureRings(shots, {width, layout.ring_height}, layout.log_columns);
        layout.log_columns.seating_sides = fit.seating_sides;
        if (!fit.is_crowded || layout.ring_height >= height_max) return layout;
        layout.ring_height = std::min(layout.ring_height * 1.12F, height_max);
    }
}

}  // namespace

bool HasLegend(const Shot& shot) {
    return std::ranges::count(shot.hidden_parts, raft::sim::ScreenPart::kLegend) == 0;
}

bool HasOwnWidths(const Shot& shot) {
    return !HasLegend(shot) && shot.views.size() == 1 &&
           (shot.Has(views::ViewById("logs")) || shot.Has(views::ViewById("ring")));
}

float ColumnGap(const views::LogColumns& columns) {
    // With a narrow gap, the line before the state machine column would look like a panel border.
    return kPanelGap * (columns.state_width > 0 ? 2.5F : 1);
}

FigureLayout LayOutFigure(PanelDrawer& drawer, std::span<const Shot> shots,
                          std::optional<std::size_t> forced_columns) {
    const Shot& first = shots.front();
    const bool has_ring = first.Has(views::ViewById("ring"));
    FigureLayout layout = !HasOwnWidths(first) ? LayOutGrid(drawer, shots, forced_columns)
                          : has_ring           ? LayOutRings(drawer, shots)
                                               : LayOutLogs(drawer, shots);
    if (has_ring && HasLegend(first)) return WithRingHeight(drawer, shots, std::move(layout));
    layout.ring_height = drawer.width() + kRingLabelsHeight;
    return layout;
}

}  // namespace app::exports
