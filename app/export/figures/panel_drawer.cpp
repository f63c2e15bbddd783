// Asks a view for a panel, and adds the annotations of its shot.

#include "app/export/figures/panel_drawer.h"

#include <algorithm>
#include <utility>

#include "app/shell/frame.h"
#include "raft/sim/commands/figure_commands.h"
#include "render/panels/panels.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/picture.h"

namespace app::exports {

namespace {

using render::Vec2;

using AnnotationTimes = decltype(views::PanelRequest::annotation_times);

// Resolves the time ranges of the annotations of `shot`. Fails if an event does not occur.
Result<AnnotationTimes> AnnotationTimesOf(const Shot& shot) {
    AnnotationTimes times;
    for (const auto* line : shot.annotations) {
        const auto* const annotation = line->command.As<raft::sim::Annotation>();
        if (!annotation->time_range) continue;
        const core::LoadedScript& script = shot.run().script();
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

// Annotated logs, and those in the style of the Raft paper, have no tallies. The ring is the last
// choice, because it must shrink to fit them.
views::TallyPlace TallyPlaceOf(const Shot& shot, const views::PanelRequest& request) {
    using enum views::TallyPlace;
    const bool is_paper_style = !request.is_slide && shot.settings.hides_commands;
    if (request.has_logs && request.annotations.empty() && !is_paper_style) return kLogs;
    return shot.Has(views::ViewById("members")) ? kMembers : kServers;
}

views::PanelRequest RequestFor(const Shot& shot, const views::ViewFunction& draw,
                               const views::LogColumns& columns) {
    const auto is = [&](const views::ViewFunction& other) { return draw == other; };
    // Folded logs are laid out as in print, and the slide enlarges them.
    const bool is_slide = shot.is_slide && !(shot.folds_logs && is(views::DrawLogs));
    const bool hides_messages = shot.hides_messages && is(views::DrawRing);
    views::PanelRequest request{
        .omitted_parts = shot.hidden_parts,
        .log_columns = columns,
        .is_slide = is_slide,
        .names_groups_inside = is_slide,
        .hides_focus = shot.hides_focus && !is(views::DrawRules),
        .lists_fields = shot.lists_fields,
        .has_logs = shot.Has(views::ViewById("logs")),
        .earlier_cluster = shot.earlier_cluster,
        .settings = hides_messages ? &shot.settings_without_messages : &shot.settings,
        .annotations = AnnotationsIn(shot.annotations)};
    request.tally_place = TallyPlaceOf(shot, request);
    if (is(views::DrawDiagram) && shot.has_client_lanes)
        std::erase(request.omitted_parts, raft::sim::ScreenPart::kClients);
    return request;
}

// Like `RequestFor`, with the part of `range` that `view` is to show.
Result<views::PanelRequest> TimedRequestFor(const Shot& shot, views::ViewKind view,
                                            const core::ResolvedTimeRange& range,
                                            const views::LogColumns& columns) {
    views::PanelRequest request = RequestFor(shot, views::RowOf(view).draw, columns);
    const bool is_diagram = view == views::ViewById("diagram");
    if (is_diagram) {
        auto times = AnnotationTimesOf(shot);
        if (!times.ok()) return Error{times.error()};
        request.annotation_times = std::move(times.value());
    }
    request.end_time =
        range.to.value_or(std::max<raft::sim::Micros>(shot.run().history().now(), 1));
    // A caption covers the time since the previous panel. An annotation may be about any time.
    const bool continues = is_diagram && !shot.caption.empty() && shot.earlier_cluster != nullptr &&
                           shot.earlier_cluster->now() < request.end_time &&
                           std::ranges::none_of(request.annotations, [](const auto* note) {
                               return note->time_range || note->targets.message_filter;
                           });
    request.start_time = range.from.value_or(continues ? shot.earlier_cluster->now() : 0);
    request.has_explicit_start = range.from || (range.to && is_diagram);
    request.shows_legend = shot.shows_key;
    if (request.start_time < request.end_time) return request;
    return Error{raft::FormatText(_("--from must be earlier than the time of the figure, {time}"),
                                  {{"time", raft::explain::TimeText(request.end_time)}})};
}

// A page with a title has no room for the fields of the message in focus.
bool HasFields(const Shot& shot) {
    return shot.allows_fields && !shot.hides_messages && shot.run().narration().slide.title.empty();
}

bool HidesAllServers(const Shot& shot) {
    return std::ranges::all_of(shot.run().cluster().servers(),
                               [&](const raft::sim::Server& server) {
                                   return raft::Contains(shot.settings.hidden_servers, server.id());
                               });
}

raft::LocalizedText OmissionWarning(const Shot& shot, const raft::sim::Script::Line& line) {
    return raft::FormatText(
        _("line {line} annotates something that the figure does not show at {time}: {text}"),
        {{"line", line.line_number},
         {"time", raft::explain::TimeText(shot.run().history().now())},
         {"text", line.text}});
}

void DrawBannerAlone(const views::View& view, const render::Rect& area) {
    views::DrawBugBanner(view, *view.export_canvas, area);
}

}  // namespace

PanelDrawer::PanelDrawer(views::UiState& ui, const render::Theme& theme, float width,
                         bool use_serif_font)
    : ui_(ui),
      theme_(theme),
      width_(width),
      imgui_({width, kPanelHeightMax}, use_serif_font),
      draw_list_(ImGui::GetDrawListSharedData()),
      metrics_(draw_list_, imgui_.fonts()) {}

Drawn PanelDrawer::DrawPanel(const Shot& shot, const views::ViewFunction& draw, Vec2 size,
                             const views::LogColumns& columns) {
    return Draw(shot, RequestFor(shot, draw, columns), draw, size);
}

Result<DrawnShot> PanelDrawer::DrawShot(const Shot& shot, const ShotLayout& layout) {
    if (HidesAllServers(shot))
        return Error{_("the script hides all servers; remove one from its hide commands")};
    DrawnShot drawn{.log_columns = layout.log_columns, .omitted_annotations = shot.annotations};
    for (std::size_t i = 0; i < shot.views.size(); ++i) {
        const views::ViewKind view = shot.views[i];
        const bool is_ring = view == views::ViewById("ring");
        const Vec2 size =
            is_ring ? RingSizeWithin(shot, layout.view_sizes[i]) : layout.view_sizes[i];
        auto request = TimedRequestFor(shot, view, layout.range, drawn.log_columns);
        if (!request.ok()) return Error{request.error()};
        auto fitted = DrawUntilItFits(shot, request.value(), view, size);
        if (!fitted.ok()) return Error{fitted.error()};
        Drawn& panel = drawn.panels.emplace_back(std::move(fitted.value()));
        drawn.log_columns = panel.report.log_columns;
        drawn.log_columns.has_truncated_commands |= panel.report.omitted_command_count > 0;

        request.value().annotations = AnnotationsIn(drawn.omitted_annotations);
        const auto missed = Annotate(shot, request.value(), layout.width, panel);
        std::erase_if(drawn.omitted_annotations, [&](const raft::sim::Script::Line* line) {
            return std::ranges::count(missed, line->command.As<raft::sim::Annotation>()) == 0;
        });
        if (is_ring && HasFields(shot)) {
            const Drawn fields =
                DrawPanel(shot, views::DrawFocusedMessage, {size.x, kPanelHeightMax});
            fields.shapes->DrawOn(*panel.shapes,
                                  {0, panel.shapes->Bounds().max.y + theme_.spacing.small});
        }
    }
    for (const auto* line : drawn.omitted_annotations)
        drawn.warnings.push_back(OmissionWarning(shot, *line));
    return drawn;
}

Drawn PanelDrawer::DrawBugBanner(const Shot& shot) {
    return DrawPanel(shot, DrawBannerAlone, {width_, kStripHeight});
}

views::LogColumns PanelDrawer::MeasureLogs(std::span<const Shot> shots, views::LogColumns columns) {
    for (const Shot& shot : shots)
        columns =
            DrawPanel(shot, views::DrawLogs, {width_, kPanelHeightMax}, columns).report.log_columns;
    return columns;
}

RingFit PanelDrawer::MeasureRings(std::span<const Shot> shots, Vec2 size,
                                  views::LogColumns columns) {
    bool is_crowded = false;
    for (const Shot& shot : shots) {
        const Drawn ring = DrawPanel(shot, views::DrawRing, RingSizeWithin(shot, size), columns);
        columns.seating_sides = ring.report.log_columns.seating_sides;
        is_crowded |= ring.report.is_crowded;
    }
    return {columns.seating_sides, is_crowded};
}

Drawn PanelDrawer::Draw(const Shot& shot, const views::PanelRequest& request,
                        const views::ViewFunction& draw, Vec2 size) {
    if (!shot.keeps_motion) ui_.script_view_state = {};
    Drawn drawn;
    // The layout settles in the second frame; only the last frame is used.
    for (int frame = 0; frame < 3; ++frame) {
        drawn.shapes = std::make_shared<render::DisplayList>(metrics_);
        imgui_.Frame([&] {
            drawn.report = shell::RunFigureView(shot.run(), ui_, ContextFor(*drawn.shapes), request,
                                                draw, {{}, size});
        });
    }
    return drawn;
}

Result<Drawn> PanelDrawer::DrawUntilItFits(const Shot& shot, const views::PanelRequest& request,
                                           views::ViewKind view, Vec2 size) {
    ui_.settings.stage_view = view;
    for (; size.y <= kPanelHeightMax; size.y *= 1.2F) {
        Drawn drawn = Draw(shot, request, views::RowOf(view).draw, size);
        if (!drawn.report.fit_error.empty()) return Error{drawn.report.fit_error};
        if (!drawn.shapes->overflows()) return drawn;
    }
    return Error{raft::FormatText(_("{view} is too tall for a figure; choose a shorter time range"),
                                  {{"view", views::RowOf(view).id}})};
}

std::vector<const raft::sim::Annotation*> PanelDrawer::Annotate(const Shot& shot,
                                                                const views::PanelRequest& request,
                                                                float width, Drawn& panel) const {
    // Slides use the color of the pointer. Where faults are labeled in red, a red mark would be
    // read as one.
    const render::Color color = request.is_slide               ? theme_.accent
                                : panel.report.labels_in_place ? theme_.text
                                                               : theme_.alarm;
    return views::Annotate(ContextFor(*panel.shapes), *panel.shapes, width, request, panel.report,
                           shot.run().cluster(), language(), color);
}

// A slide reserves three lines for the fields. A figure grows instead.
Vec2 PanelDrawer::RingSizeWithin(const Shot& shot, Vec2 size) const {
    if (shot.is_slide && HasFields(shot)) size.y -= 4 * theme_.font_size.tiny;
    return size;
}

render::UiContext PanelDrawer::ContextFor(render::DisplayList& drawing) const {
    return {.theme = theme_,
            .fonts = imgui_.fonts(),
            .shows_tooltips = false,
            .shows_controls = false,
            .export_canvas = &drawing};
}

float HeightOf(views::ViewKind view, const Shot& shot, float width) {
    const auto height = views::RowOf(view).export_height;
    const auto server_count = static_cast<float>(shot.run().cluster().servers().size());
    return height != nullptr ? height({width, server_count, shot.is_slide}) : kPanelHeightMax;
}

}  // namespace app::exports
