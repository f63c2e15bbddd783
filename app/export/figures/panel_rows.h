// Divides the width of a printed figure among its panels.
#pragma once

#include <span>
#include <vector>

namespace app::exports {

inline constexpr float kPanelGap = 14;

// The place of a panel in its row.
struct PanelCell {
    float left = 0;
    float width = 0;
};
using PanelRow = std::vector<PanelCell>;

// Breaks panels that need these widths into the fewest rows of about equal length. Their columns
// line up if that leaves at most one cell free, which the last caption then takes.
[[nodiscard]] std::vector<PanelRow> RowsFor(std::span<const float> needs, float width, float gap);

}  // namespace app::exports
