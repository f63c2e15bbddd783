// Draws a figure for print: its panels, their headings and captions, and the legend.

#include "app/export/figures/figure.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <iterator>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/core/scripts/assets.h"
#include "app/export/figures/alt_text.h"
#include "app/export/figures/figure_layout.h"
#include "app/export/figures/panel_drawer.h"
#include "app/export/figures/shot.h"
#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "render/picture/picture.h"
#include "render/state/view_kinds.h"

namespace app::exports {

namespace {

using render::Clamp;
using render::Rect;
using render::Vec2;

// The panels of all shots, not yet placed.
struct FigurePanels {
    std::vector<std::shared_ptr<render::DisplayList>> shapes{};  // For each view of each shot.
    views::LogColumns log_columns{};  // With all marks that the legend must explain.
    core::AnnotationLines omitted_annotations{};
    std::vector<raft::LocalizedText> warnings{};
    std::size_t omitted_label_count = 0;
    std::size_t omitted_command_count = 0;

    void Add(const DrawnShot& shot) {
        for (const Drawn& panel : shot.panels) {
            shapes.push_back(panel.shapes);
            omitted_label_count += panel.report.omitted_label_count;
            omitted_command_count += panel.report.omitted_command_count;
        }
        log_columns = shot.log_columns;
        std::ranges::copy(shot.omitted_annotations, std::back_inserter(omitted_annotations));
        std::ranges::copy(shot.warnings, std::back_inserter(warnings));
    }
};

// Returns the room for `shot`, whose first panel has the cell with index `first`.
ShotLayout RoomFor(const Shot& shot, std::size_t first, const FigureLayout& layout) {
    PanelRow cells;
    for (const PanelRow& row : layout.rows) cells.insert(cells.end(), row.begin(), row.end());
    // Rings must have one width, so that no server moves.
    ShotLayout room{.width = cells[shot.Has(views::ViewById("logs")) ? first : 0].width};
    for (const views::ViewKind view : shot.views) {
        const bool is_ring = view == views::ViewById("ring");
        room.view_sizes.push_back(
            {room.width, is_ring ? layout.ring_height : HeightOf(view, shot, room.width)});
    }
    return room;
}

std::string ViewsThatHideServers() {
    std::vector<std::string> ids;
    for (const views::ViewSpec& spec : views::kViewSpecs) {
        if (spec.can_hide_servers) ids.emplace_back(spec.id);
    }
    return raft::Join(ids, ", ");
}

std::vector<raft::LocalizedText> FigureWarnings(std::span<const Shot> shots,
                                                const FigurePanels& panels) {
    std::vector<raft::LocalizedText> warnings = panels.warnings;
    const bool hides_servers = std::ranges::any_of(
        shots, [](const Shot& shot) { return !shot.settings.hidden_servers.empty(); });
    for (const views::ViewKind view : shots.front().views) {
        if (!hides_servers || views::CanHideServers(view)) continue;
        warnings.push_back(
            raft::FormatText(_("the {view} view cannot hide servers; these can: {views}"),
                             {{"view", views::RowOf(view).id}, {"views", ViewsThatHideServers()}}));
    }
    if (panels.omitted_label_count > 0) {
        warnings.push_back(raft::FormatText(
            shots.size() == 1 && std::ranges::any_of(shots.front().views, views::HasTimeAxis)
                ? _("the figure has no room for {n} of its labels; choose a shorter time range "
                    "or a wider figure")
                : _("the figure has no room for {n} of its labels; choose a wider figure"),
            {{"n", panels.omitted_label_count}}));
    }
    if (panels.omitted_command_count > 0) {
        warnings.push_back(
            raft::FormatText(_("the logs shorten or omit {n} of their commands; choose a wider "
                               "figure, or hide the commands"),
                             {{"n", panels.omitted_command_count}}));
    }
    return warnings;
}

// Puts drawn panels on the page, with their texts.
class FigureComposer {
  public:
    FigureComposer(PanelDrawer& drawer, std::span<const Shot> shots, const FigurePanels& panels)
        : drawer_(drawer), shots_(shots), panels_(panels) {}

    // `is_tight` saves height at the cost of white space.
    [[nodiscard]] std::shared_ptr<render::DisplayList> Compose(const std::vector<PanelRow>& rows,
                                                               bool is_tight) {
        render::DisplayList page(drawer_.metrics());
        std::size_t first = 0;
        for (PanelRow row : rows) {
            // A caption beside a lone panel would seem to belong to the panel above it.
            if (has_own_widths_ && !is_tight && row.size() == 1 && rows.front().size() > 1)
                row.front().left = std::round((width_ - row.front().width) / 2);
            DrawRow(first, row, is_tight, page);
            first += row.size();
        }
        DrawFooter(page);
        return Cropped(page);
    }

  private:
    static constexpr float kRowGap = 10;

    // Returns the bounds of all panels with the view of panel `i`, which are placed alike so that
    // their servers line up.
    [[nodiscard]] Rect ExtentOf(std::size_t i) const {
        Rect extent = panels_.shapes[i]->Bounds();
        for (std::size_t other = i % view_count_; other < panels_.shapes.size();
             other += view_count_)
            extent = Union(extent, panels_.shapes[other]->Bounds());
        return extent;
    }

    // Draws the panels from `first` on in `row`, below the rest of `figure`. The views of one
    // time share a heading and a caption.
    void DrawRow(std::size_t first, const PanelRow& row, bool is_tight,
                 render::DisplayList& figure) {
        const bool is_flush_left =
            has_own_widths_ ||
            std::ranges::any_of(shots_, [](const Shot& shot) { return !shot.caption.empty(); });
        const auto margin_of = [&](std::size_t i) {
            return is_flush_left ? 0 : std::round((row[i].width - ExtentOf(first + i).width()) / 2);
        };
        const render::TextStyle bold{theme_.text, theme_.font_size.small,
                                     render::FontKind::kSemiBold};
        const float gap = kRowGap * (is_tight ? 0.8F : is_flush_left ? 1.6F : 1);
        const float top = first == 0 ? 0 : figure.Bounds().max.y + gap;
        float picture_top = top;
        for (std::size_t i = 0; i < row.size(); ++i) {
            if ((first + i) % view_count_ != 0) continue;
            const std::string& heading = shots_[(first + i) / view_count_].heading;
            const float indent =
                Clamp(row[i].width - drawer_.metrics().MeasureText(heading, bold).x, 0.0F,
                      std::max(margin_of(i), 0.0F));
            const float bottom =
                DrawParagraph(figure, heading, bold, {row[i].left + indent, top}, row[i].width);
            picture_top = std::max(picture_top, bottom + (is_flush_left ? theme_.spacing.tight
                                                                        : theme_.spacing.hairline));
        }
        for (std::size_t i = 0; i < row.size(); ++i)
            panels_.shapes[first + i]->DrawOn(
                figure, Vec2{row[i].left + margin_of(i), picture_top} - ExtentOf(first + i).min);
        const float caption_top = figure.Bounds().max.y + 1.5F * theme_.spacing.tight;
        for (std::size_t i = 0; i < row.size(); ++i) {
            if ((first + i + 1) % view_count_ != 0) continue;
            const float right = row[i].left + row[i].width;
            Rect box{{row[view_count_ > 1 ? 0 : i].left, caption_top}, {right, kPanelHeightMax}};
            // The last caption of a short row takes the place that would be blank.
            const float free_left =
                ColumnGap(panels_.log_columns) +
                (is_tight && row.size() == 1 ? panels_.shapes[first]->Bounds().width() : right);
            if (i + 1 == row.size() && (i == 0 ? row[i].left == 0 : first > 0) && has_own_widths_ &&
                free_left + kCaptionWidthMin <= width_)
                box = {{free_left, picture_top + 1.4F * theme_.font_size.tiny},
                       {width_, kPanelHeightMax}};
            DrawParagraph(figure, shots_[(first + i) / view_count_].caption,
                          {theme_.text, theme_.font_size.tiny}, box.min, box.width());
        }
    }

    // Wraps `text` to `width`, and returns the y below it.
    float DrawParagraph(render::Canvas& drawing, const std::string& text,
                        const render::TextStyle& style, Vec2 corner, float width) {
        for (const std::string_view line : render::WrapLines(
                 render::FontOf(drawer_.imgui().fonts(), style.font), style.size, text, width)) {
            render::DrawWithSubscripts(drawing, corner + Vec2{0, style.size / 2}, line, style);
            corner.y += style.size;
        }
        return corner.y;
    }

    // Says below `panels` which rules are changed in any of them.
    void DrawChangedRules(render::DisplayList& panels) {
        std::set<raft::Bug> bugs;
        for (const Shot& shot : shots_) {
            for (const raft::sim::Server& server : shot.run().cluster().servers()) {
                for (const raft::Bug bug : server.node().options().bugs.List()) bugs.insert(bug);
            }
        }
        for (const raft::Bug bug : bugs) {
            DrawParagraph(panels,
                          raft::FormatText(_("The changed rule: {what}"),
                                           {{"what", raft::sim::SpecOf(bug).description}})
                              .In(drawer_.language()),
                          {theme_.bug_banner, theme_.font_size.tiny},
                          {0, panels.Bounds().max.y + theme_.spacing.small}, width_);
        }
    }

    // Adds the legend and the banner below `panels`.
    void DrawFooter(render::DisplayList& panels) {
        const Shot& shot = shots_.back();
        const auto add_centered = [&](const Drawn& strip) {
            const Rect bounds = strip.shapes->Bounds();
            strip.shapes->DrawOn(panels,
                                 {width_ / 2 - bounds.center().x,
                                  panels.Bounds().max.y + theme_.spacing.tight - bounds.min.y});
        };
        if (shot.Has(views::ViewById("logs")) && HasLegend(shot)) {
            add_centered(drawer_.DrawPanel(shot, views::DrawLogsLegend, {width_, kStripHeight},
                                           panels_.log_columns));
        } else if (panels_.log_columns.has_bare_terms) {
            DrawParagraph(
                panels,
                std::string(_("The number in an entry is its term.").In(drawer_.language())),
                {theme_.text_muted, theme_.font_size.tiny},
                {0, panels.Bounds().max.y + theme_.spacing.small}, width_);
        }
        // A run with an injected bug must be marked as such. A ring with a legend does that itself.
        if (!HasLegend(shot)) {
            DrawChangedRules(panels);
        } else if (!shot.Has(views::ViewById("ring"))) {
            add_centered(drawer_.DrawBugBanner(shot));
        }
    }

    [[nodiscard]] std::shared_ptr<render::DisplayList> Cropped(const render::DisplayList& panels) {
        const Rect drawn_bounds = panels.Bounds();
        // Centre a drawing that is narrower than the figure.
        const float left = std::round((drawn_bounds.min.x + drawn_bounds.max.x - width_) / 2);
        const Rect area{{left, std::floor(drawn_bounds.min.y)},
                        {left + width_, std::ceil(drawn_bounds.max.y + 1)}};
        auto combined = std::make_shared<render::DisplayList>(drawer_.metrics());
        combined->set_area(drawn_bounds.width() > width_ ? render::Union(area, drawn_bounds)
                                                         : area);
        if (theme_.is_dark) {
            // Light text needs a dark background on a white page.
            combined->set_area(combined->area().Inset(-theme_.spacing.small));
            combined->FillRect(combined->area(), 0, theme_.panel_fill);
        }
        panels.DrawOn(*combined);
        return combined;
    }

    PanelDrawer& drawer_;
    const std::span<const Shot> shots_;
    const FigurePanels& panels_;
    const render::Theme& theme_ = drawer_.theme();
    const float width_ = drawer_.width();
    const std::size_t view_count_ = shots_.front().views.size();
    const bool has_own_widths_ = HasOwnWidths(shots_.front());
};

bool FitsPage(const Figure& figure) {
    return figure.rounded_height_mm() <= kPageHeightMm;
}

struct Printed {
    Result<Figure> figure;
    bool has_bands = false;  // The logs that were drawn have entries without a cell.
};

// `forced_columns` is passed to `LayOutFigure`.
Printed PrintFigure(std::span<const Shot> shots, views::UiState& ui, const FigureOptions& options,
                    const core::ResolvedTimeRange& range,
                    std::optional<std::size_t> forced_columns) {
    PanelDrawer drawer(ui, render::MakeTheme(ui.settings.theme), DrawingUnitsOf(options.width_mm),
                       options.use_serif_font);
    const FigureLayout layout = LayOutFigure(drawer, shots, forced_columns);
    FigurePanels panels{.log_columns = layout.log_columns};
    for (const Shot& shot : shots) {
        ShotLayout room = RoomFor(shot, panels.shapes.size(), layout);
        room.range = range;
        room.log_columns = panels.log_columns;
        const auto drawn = drawer.DrawShot(shot, room);
        if (!drawn.ok()) return {Error{drawn.error()}, panels.log_columns.has_bands};
        panels.Add(drawn.value());
    }
    FigureComposer composer(drawer, shots, panels);
    Figure figure{.drawing = composer.Compose(layout.rows, /*is_tight=*/false),
                  .width_mm = options.width_mm,
                  .use_serif_font = options.use_serif_font,
                  .title = shots.front().run().script().title.In(drawer.language()),
                  .alt_text = AltTextOfShots(shots, panels.omitted_annotations, drawer.language()),
                  .warnings = FigureWarnings(shots, panels)};
    if (HasOwnWidths(shots.front()) && !FitsPage(figure))
        figure.drawing = composer.Compose(layout.rows, /*is_tight=*/true);
    figure.missing_characters = drawer.imgui().text_log().MissingCharacters(drawer.imgui().fonts());
    return {figure, panels.log_columns.has_bands};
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
        core::RangeOf(shots.value().front().run().script(), options.range_start, options.range_end);
    if (!range.ok()) return Error{range.error()};
    ui.settings.reduced_motion = true;  // Otherwise a commit could be caught mid-animation.
    ChooseContent(shots.value(), ui, options);
    const auto print = [&](std::optional<std::size_t> columns) {
        return PrintFigure(shots.value(), ui, options, range.value(), columns);
    };
    auto printed = print(std::nullopt);
    if (!printed.figure.ok() || FitsPage(printed.figure.value())) return printed.figure;
    // Clusters and logs stay legible in narrow panels, with less detail.
    constexpr double kPanelWidthMinMm = 40;
    const bool may_be_narrow =
        !HasOwnWidths(shots.value().front()) &&
        std::ranges::all_of(options.views, [](views::ViewKind view) {
            return view == views::ViewById("ring") || view == views::ViewById("logs");
        });
    const auto columns_max = static_cast<std::size_t>(options.width_mm / kPanelWidthMinMm);
    for (std::size_t columns = 2; may_be_narrow && columns <= columns_max; ++columns) {
        const Printed narrower = print(columns);
        if (narrower.has_bands) break;
        if (narrower.figure.ok() && FitsPage(narrower.figure.value())) return narrower.figure;
    }
    Figure& figure = printed.figure.value();
    figure.warnings.push_back(raft::FormatText(
        _("the figure is {height} mm high, but a page has room for about {most} mm; choose fewer "
          "panels or servers, or a wider figure"),
        {{"height", figure.rounded_height_mm()}, {"most", kPageHeightMm}}));
    return figure;
}

}  // namespace app::exports
