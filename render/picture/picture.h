// Pictures of a cluster that are no tabs; see `kViewSpecs` for those. `PictureView::style` says how
// each is drawn.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "render/state/form.h"
#include "render/state/picture_view.h"
#include "render/state/view_kinds.h"

namespace render::views {

// Draws the logs on any canvas, without motion or input.
void DrawStillLogs(const PictureView& view, Canvas& canvas, const Rect& area);
// Adds the logs of `view`'s cluster to `form`, as a static, full-width picture.
void AddLogsPicture(Form& form, const PictureView& view);
// The same for `clusters[index]`, as one panel of a sequence. All panels have the same columns, and
// each marks the entries that are new or lost since the one before. The panels of a frame share
// `columns`, which the first of them measures.
void AddLogsPanel(Form& form, const PictureView& view, std::span<const raft::sim::Cluster> clusters,
                  std::size_t index, LogColumns& columns);
// The key to the marks in `PictureStyle::shared_log_columns`, which must be set.
void DrawLogsLegend(const PictureView& view, const Rect& area);

// Draws the banner that names the injected bugs, on one line at the right end of `bounds`. Draws
// nothing if there are none. The ring draws its own banner.
void DrawBugBanner(const PictureView& view, Canvas& canvas, const Rect& bounds);

// Where the ring was drawn in this frame, for the pointers and menus that go on top of it.
struct PictureBoxes {
    std::vector<Vec2> server_centers{};  // By slot; empty if no ring is shown.
    std::vector<Rect> labels{};
    std::vector<Rect> messages{};  // Those between servers.
    std::vector<Rect> notes{};     // The texts of the script's annotations.
};

}  // namespace render::views
