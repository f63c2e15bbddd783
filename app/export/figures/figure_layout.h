// Measures the shots of a printed figure, and gives each panel its place in a row.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "app/export/figures/panel_drawer.h"
#include "app/export/figures/shot.h"

namespace app::exports {

inline constexpr float kCaptionWidthMin = 136;

// The place of a panel in its row.
struct PanelCell {
    float left = 0;
    float width = 0;
};
using PanelRow = std::vector<PanelCell>;

struct FigureLayout {
    std::vector<PanelRow> rows{};  // A cell for each view of each shot.
    views::LogColumns log_columns{};
    float ring_height = 0;
};

[[nodiscard]] bool HasLegend(const Shot& shot);
// Returns whether panels get the width that they need instead of a grid cell. This applies to the
// logs alone or the ring alone, without a legend.
[[nodiscard]] bool HasOwnWidths(const Shot& shot);
// Returns the gap between panels that have their own widths.
[[nodiscard]] float ColumnGap(const views::LogColumns& columns);

// Arranges the panels in as many columns as stay legible. With `forced_columns`, a grid has that
// many, even if they are crowded. REQUIRES: there are shots, and all have the same views and parts.
[[nodiscard]] FigureLayout LayOutFigure(PanelDrawer& drawer, std::span<const Shot> shots,
                                        std::optional<std::size_t> forced_columns);

}  // namespace app::exports
