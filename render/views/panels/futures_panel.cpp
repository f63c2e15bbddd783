// In a lesson, draws the logs at the end of the first branch beside the current logs.
#include <algorithm>
#include <memory>

#include "render/views/cluster_display.h"
#include "render/views/log_row.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Cluster;
using raft::sim::History;
using raft::sim::Server;

// Returns a copy of `view` that draws another cluster.
View ViewOf(const View& view, const Cluster& cluster) {
    return {view, cluster, view.app_state, view.translator, view.ui, view.intents};
}

void DrawCompareSign(Canvas& canvas, const Theme& theme, const Server* server, Vec2 at) {
    const float size = 13 * theme.scale;
    const DisplayRole role = server != nullptr ? DisplayRoleOf(*server) : DisplayRole::kDown;
    const TermHue& hue =
        theme.Term(server != nullptr ? HueOf(server->node().current_term()) : kNoTermHue);
    switch (role) {
        case DisplayRole::kLeader:
            return DrawIcon(canvas, Icon::kCrown, at, size, hue.outline);
        case DisplayRole::kDown:
            return DrawIcon(canvas, Icon::kCross, at, size * 0.7F, theme.alarm);
        case DisplayRole::kPaused:
            return DrawIcon(canvas, Icon::kPause, at, size * 0.8F, theme.text_muted);
        case DisplayRole::kCandidate:
        case DisplayRole::kPreCandidate:
            return DrawIcon(canvas, Icon::kBallot, at, size, hue.outline);
        case DisplayRole::kFollower:
        case DisplayRole::kLearner:
        case DisplayRole::kUnknown:
            return canvas.Disc(at, size * 0.38F, hue.fill);
    }
}

// Draws a title and all logs, centered and as large as `area` allows.
void DrawFuture(const View& view, Canvas& canvas, const char* title, const Rect& area) {
    const Theme& theme = view.theme;
    const Cluster& cluster = view.cluster;
    const float title_size = 1.2F * theme.font_size.title;
    canvas.Text({area.center().x, area.min.y + title_size / 2}, title,
                {theme.text_muted, title_size, FontKind::kSemiBold, Align::kCenter});
    const float top = area.min.y + 1.3F * title_size + 1.5F * theme.font_size.body;
    Index last_index = 1;
    for (const Server& server : cluster.servers()) {
        last_index = std::max(last_index, server.node().log().last_index());
    }
    const float names_width = 84 * theme.scale;
    LogRowLayout row_layout{.column_count = last_index};
    row_layout.row_pitch = std::min(
        (area.max.y - top) / static_cast<float>(cluster.servers().size()), 88 * theme.scale);
    row_layout.cell_height = row_layout.row_pitch * 0.8F;
    FitColumns(row_layout, area.width() - names_width, theme);
    const float left = area.center().x -
                       (names_width + row_layout.column_pitch * static_cast<float>(last_index)) / 2;
    row_layout.top_left = {left + names_width, top};
    DrawAllLogs(view, canvas, row_layout, left, theme.font_size.body);
    for (const Server& server : cluster.servers()) {
        const float y = row_layout.top_left.y + row_layout.cell_height / 2;
        canvas.Text({left, y}, view.translator.Server(server.id()),
                    {server.up() ? theme.text : theme.text_muted, theme.font_size.title,
                     FontKind::kSemiBold});
        DrawCompareSign(canvas, theme, &server, {left + names_width - 30 * theme.scale, y});
        row_layout.top_left.y += row_layout.row_pitch;
    }
}

}  // namespace

void DrawFutures(const View& view, const Rect& area) {
    struct First {
        std::shared_ptr<const Cluster> cluster{};
        raft::sim::Position end{};
    };
    History& history = view.app_state.history;
    First& first_run = view.SessionViewState<First>();
    const raft::sim::Position end = history.branches().front().end_position;
    if (first_run.cluster == nullptr || first_run.end != end) {
        first_run = {std::make_shared<const Cluster>(history.At({0, end})), end};
    }
    BeginPanel("###futures", area, view.theme.stage_fill);
    ImguiCanvas canvas = WindowCanvas(view);
    const Theme& theme = view.theme;
    const Rect inner = area.Inset(theme.spacing.large);
    // Side by side, or stacked on a phone.
    const bool is_stacked = inner.width() < inner.height();
    const Vec2 middle = inner.center();
    const float gap = (is_stacked ? 1 : 2) * theme.spacing.large;
    const Vec2 end_of_first =
        is_stacked ? Vec2{inner.max.x, middle.y - gap} : Vec2{middle.x - gap, inner.max.y};
    const Vec2 start_of_second =
        is_stacked ? Vec2{inner.min.x, middle.y + gap} : Vec2{middle.x + gap, inner.min.y};
    DrawFuture(ViewOf(view, *first_run.cluster), canvas, view.Say(_("First run")),
               {inner.min, end_of_first});
    canvas.Line(is_stacked ? Vec2{inner.min.x, middle.y} : Vec2{middle.x, inner.min.y},
                is_stacked ? Vec2{inner.max.x, middle.y} : Vec2{middle.x, inner.max.y},
                {theme.border, theme.normal_stroke});
    DrawFuture(view, canvas, view.Say(_("This run")), {start_of_second, inner.max});
    EndPanel();
}

}  // namespace render::views
