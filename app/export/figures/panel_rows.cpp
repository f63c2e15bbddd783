// Breaks the panels of a printed figure into rows.

#include "app/export/figures/panel_rows.h"

#include <algorithm>
#include <cstddef>

#include "render/state/figure_panel.h"
#include "render/widgets/geometry.h"

namespace app::exports {

namespace {

// Divides `width` as evenly as the panels' `needs` allow. Returns no cells if they do not fit.
PanelRow RowFor(std::span<const float> needs, float width, float gap) {
    // A share of more than half a page would only spread the panels too far apart.
    for (int share = render::views::kHalfPageWidth; share >= 0; --share) {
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

}  // namespace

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

}  // namespace app::exports
