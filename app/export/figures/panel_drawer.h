// Draws the views of a shot into display lists, for printed figures and for slides.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include "app/export/figures/shot.h"
#include "app/export/images/headless_imgui.h"
#include "imgui.h"
#include "render/state/figure_panel.h"
#include "render/state/view_kinds.h"
#include "render/widgets/display_list.h"
#include "render/widgets/imgui_canvas.h"

namespace app::exports {

// Lengths are in drawing units; see `DrawingUnitsOf`.
inline constexpr float kPanelHeightMax = 8000;  // About two metres.
inline constexpr float kStripHeight = 28;       // Of a legend or a banner.

struct Drawn {
    std::shared_ptr<render::DisplayList> shapes{};
    views::PanelReport report{};
};

// The room for the panels of one shot.
struct ShotLayout {
    float width = 0;  // Of a panel with its annotations.
    // For each of `Shot::views`. A panel that overflows gets more height.
    std::vector<render::Vec2> view_sizes{};
    core::ResolvedTimeRange range{};
    views::LogColumns log_columns{};
};

struct DrawnShot {
    std::vector<Drawn> panels{};      // One for each of `Shot::views`.
    views::LogColumns log_columns{};  // Those of the layout, extended to fit the panels.
    core::AnnotationLines omitted_annotations{};  // No panel shows their targets.
    std::vector<raft::LocalizedText> warnings{};  // One for each of those.
};

// What the rings of several shots have in common.
struct RingFit {
    std::vector<std::size_t> seating_sides{};  // As in `LogColumns`.
    bool is_crowded = false;                   // In any of the shots.
};

// Runs views in a headless ImGui context of its own. It keeps no measurements: those go into each
// call, and come back in its result.
class PanelDrawer {
  public:
    // `width` is that of the widest panel. REQUIRES: `ui` outlives this object.
    PanelDrawer(views::UiState& ui, const render::Theme& theme, float width, bool use_serif_font);

    [[nodiscard]] float width() const { return width_; }
    [[nodiscard]] raft::Language language() const { return ui_.settings.language; }
    [[nodiscard]] const render::Theme& theme() const { return theme_; }
    [[nodiscard]] const HeadlessImgui& imgui() const { return imgui_; }
    [[nodiscard]] render::Canvas& metrics() { return metrics_; }

    // Draws one view of `shot`, without annotations and without a time range.
    [[nodiscard]] Drawn DrawPanel(const Shot& shot, const views::ViewFunction& draw,
                                  render::Vec2 size, const views::LogColumns& columns = {});
    // Draws each view of `shot`. An annotation goes on the first panel that shows its target.
    // Returns an error if part of the cluster would not fit.
    [[nodiscard]] Result<DrawnShot> DrawShot(const Shot& shot, const ShotLayout& layout);
    // Names the injected bugs. The drawing is empty if there are none.
    [[nodiscard]] Drawn DrawBugBanner(const Shot& shot);

    // Returns `columns`, extended to fit the logs of all `shots` at the full width.
    [[nodiscard]] views::LogColumns MeasureLogs(std::span<const Shot> shots,
                                                views::LogColumns columns);
    // Shows the ring all `shots`, so that it can choose one layout for them.
    [[nodiscard]] RingFit MeasureRings(std::span<const Shot> shots, render::Vec2 size,
                                       views::LogColumns columns);

  private:
    [[nodiscard]] Drawn Draw(const Shot& shot, const views::PanelRequest& request,
                             const views::ViewFunction& draw, render::Vec2 size);
    [[nodiscard]] Result<Drawn> DrawUntilItFits(const Shot& shot,
                                                const views::PanelRequest& request,
                                                views::ViewKind view, render::Vec2 size);
    // Returns the annotations of `request` that the panel cannot show.
    [[nodiscard]] std::vector<const raft::sim::Annotation*> Annotate(
        const Shot& shot, const views::PanelRequest& request, float width, Drawn& panel) const;
    [[nodiscard]] render::Vec2 RingSizeWithin(const Shot& shot, render::Vec2 size) const;
    [[nodiscard]] render::UiContext ContextFor(render::DisplayList& drawing) const;

    views::UiState& ui_;
    const render::Theme theme_;
    const float width_;
    HeadlessImgui imgui_;
    ImDrawList draw_list_;
    render::ImguiCanvas metrics_;
};

// Returns the first height to try for a panel of `view` other than the ring.
[[nodiscard]] float HeightOf(views::ViewKind view, const Shot& shot, float width);

}  // namespace app::exports
