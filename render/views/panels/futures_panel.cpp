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
            return DrawIcon(canvas, Icon::kCrown, at, size, hue.rim);
        case DisplayRole::kDown:
            return DrawIcon(canvas, Icon::kCross, at, size * 0.7F, theme.alarm);
        case DisplayRole::kPaused:
            return DrawIcon(canvas, Icon::kPause, at, size * 0.8F, theme.ink_soft);
        case DisplayRole::kCandidate:
        case DisplayRole::kPreCandidate:
            return DrawIcon(canvas, Icon::kBallot, at, size, hue.rim);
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
    const float letters = 1.2F * theme.type.title;
    canvas.Text({area.center().x, area.min.y + letters / 2}, title,
                {theme.ink_soft, letters, FontKind::kSemiBold, Align::kCenter});
    const float top = area.min.y + 1.8F * letters;
    Index last = 1;
    for (const Server& server : cluster.servers()) {
        last = std::max(last, server.node().log().last_index());
    }
    const float names = 84 * theme.scale;
    LogRowLayout row{.columns = last};
    row.row = std::min((area.max.y - top) / static_cast<float>(cluster.servers().size()),
                       88 * theme.scale);
    row.height = row.row * 0.8F;
    FitColumns(row, area.width() - names, theme);
    const float left = area.center().x - (names + row.pitch * static_cast<float>(last)) / 2;
    row.corner = {left + names, top};
    for (const Server& server : cluster.servers()) {
        const float y = row.corner.y + row.height / 2;
        canvas.Text(
            {left, y}, view.translator.Server(server.id()),
            {server.up() ? theme.ink : theme.ink_soft, theme.type.title, FontKind::kSemiBold});
        DrawCompareSign(canvas, theme, &server, {left + names - 30 * theme.scale, y});
        DrawLog(view, canvas, server.node(), row);
        row.corner.y += row.row;
    }
}

}  // namespace

void DrawFutures(const View& view, const Rect& area) {
    struct First {
        std::shared_ptr<const Cluster> cluster{};
        raft::sim::Position end{};
    };
    History& history = view.app_state.history;
    First& first = view.SessionViewState<First>();
    const raft::sim::Position end = history.branches().front().end;
    if (first.cluster == nullptr || first.end != end) {
        first = {std::make_shared<const Cluster>(history.At({0, end})), end};
    }
    BeginPanel("###futures", area, view.theme.stage);
    ImguiCanvas canvas = WindowCanvas(view);
    const Theme& theme = view.theme;
    const Rect inner = area.Inset(theme.space.large);
    // Side by side, or stacked on a phone.
    const bool below = inner.width() < inner.height();
    const Vec2 middle = inner.center();
    const float gap = (below ? 1 : 2) * theme.space.large;
    const Vec2 end_of_first =
        below ? Vec2{inner.max.x, middle.y - gap} : Vec2{middle.x - gap, inner.max.y};
    const Vec2 second =
        below ? Vec2{inner.min.x, middle.y + gap} : Vec2{middle.x + gap, inner.min.y};
    DrawFuture(ViewOf(view, *first.cluster), canvas, view.Say(_("First run")),
               {inner.min, end_of_first});
    canvas.Line(below ? Vec2{inner.min.x, middle.y} : Vec2{middle.x, inner.min.y},
                below ? Vec2{inner.max.x, middle.y} : Vec2{middle.x, inner.max.y},
                {theme.border, theme.line});
    DrawFuture(view, canvas, view.Say(_("This run")), {second, inner.max});
    EndPanel();
}

}  // namespace render::views
