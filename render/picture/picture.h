// The views that draw a cluster. Each fills `area` as `PictureView::style` says.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "render/state/form.h"
#include "render/state/picture_view.h"

namespace render::views {

void DrawRing(const PictureView& view, const Rect& area);
void DrawLogs(const PictureView& view, const Rect& area);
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
void DrawInternals(const PictureView& view,
                   const Rect& area);                       // How one server processes an input.
void DrawRoles(const PictureView& view, const Rect& area);  // Figure 4 of the Raft paper.
void DrawTerms(const PictureView& view, const Rect& area);
void DrawMembers(const PictureView& view, const Rect& area);
void DrawClients(const PictureView& view, const Rect& area);
void DrawDiagram(const PictureView& view, const Rect& area);  // The sequence diagram.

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
