// The logs view: a row per server and a column per index, with commit and replication progress.
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "render/views/cluster_display.h"
#include "render/views/panels/why_not_card.h"
#include "render/views/shapes.h"
#include "render/views/views.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Server;
using Part = raft::sim::ScreenPart;

constexpr float kIndicesHeight = 22;  // The header row.
constexpr float kMarksHeight = 30;    // The legend.
constexpr float kLogsNames = 68;
constexpr float kLogsNamesInLesson = 84;
constexpr float kLogsFirstRow = 3;  // Top margin for a selected entry's outline.
constexpr float kRowMost = 43;
constexpr float kRowMaxInVideo = 60;
constexpr float kRowLeast = 27;  // Minimum readable height; beyond that, rows scroll.
constexpr AnimationSpec kCommitSweep{500, 0.6F};

struct LogsState {
    std::optional<Index> first{};  // Set by scrolling; otherwise the newest entries are shown.
};

// Draws the matchIndex marker, a dot.
void DrawMatch(Canvas& canvas, const Theme& theme, Vec2 at, float size = 1) {
    canvas.Disc(at, 3.6F * theme.scale * size, theme.good);
}

// Draws the nextIndex marker, a triangle.
void DrawNext(Canvas& canvas, const Theme& theme, Vec2 at, float size = 1) {
    const float h = 4.2F * theme.scale * size;
    const std::array<Vec2, 3> triangle{at + Vec2{0, -h}, at + Vec2{h * 1.2F, h * 0.8F},
                                       at + Vec2{-h * 1.2F, h * 0.8F}};
    canvas.Polygon(triangle, theme.accent);
}

void DrawLogsName(const View& view, Canvas& canvas, const Server& server, Vec2 at) {
    const Theme& theme = view.theme;
    const DisplayRole role = DisplayRoleOf(server);
    const std::string name = view.translator.Server(server.id());
    const TextStyle style{server.up() ? theme.ink : theme.ink_soft,
                          view.InLesson() ? theme.type.title : theme.type.body,
                          FontKind::kSemiBold};
    canvas.Text(at, name, style);
    const float apart = (view.paper != nullptr ? 10 : 16) * theme.scale;
    const Vec2 sign = at + Vec2{canvas.MeasureText(name, style).x + apart, 0};
    const float size = 15 * theme.scale;
    const Color rim = theme.Term(view.HueFor(server.node().current_term())).rim;
    if (role == DisplayRole::kLeader) DrawIcon(canvas, Icon::kCrown, sign, size, rim);
    if (role == DisplayRole::kPaused) DrawIcon(canvas, Icon::kPause, sign, size * 0.7F, rim);
    if (role == DisplayRole::kDown) DrawIcon(canvas, Icon::kCross, sign, size * 0.6F, theme.alarm);
    if (role == DisplayRole::kCandidate || role == DisplayRole::kPreCandidate) {
        canvas.Arc(sign, size * 0.4F, {0, 1}, {rim, theme.line * 1.5F, 3, 2});
    }
}

// Draws the leader's nextIndex and matchIndex for server `id`.
void DrawProgress(const View& view, Canvas& canvas, raft::NodeId id, const LogRowLayout& row) {
    const auto leader = view.cluster.leader();
    const auto* leading = leader ? view.cluster.server(*leader).node().leading() : nullptr;
    if (leading == nullptr) return;
    const float below = row.corner.y + (row.row + row.height) / 2;
    const auto visible = [&](Index index) {
        return index >= row.first && index < row.first + row.columns;
    };
    for (const raft::Progress& progress : leading->progress) {
        if (progress.id != id) continue;
        if (progress.match_index > 0 && visible(progress.match_index)) {
            DrawMatch(canvas, view.theme,
                      {ColumnLeftX(row, progress.match_index) + row.pitch * 0.82F,
                       below - view.theme.scale},
                      row.letters);
        }
        if (visible(progress.next_index)) {
            DrawNext(canvas, view.theme,
                     {ColumnLeftX(row, progress.next_index) + row.pitch / 2, below}, row.letters);
        }
    }
}

// Draws the legend for the marks in `used`. Items beyond `right` wrap in a figure and are omitted
// on screen.
void DrawMeanings(const View& view, Canvas& canvas, Vec2 start, float right,
                  const LogColumns& used) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.ink_soft, theme.type.tiny};
    Vec2 at = start;
    // Writes a label `apart` pixels after its mark and returns the mark's position.
    const auto write = [&](bool wanted, const MsgId& words, float apart) -> std::optional<Vec2> {
        if (!wanted) return std::nullopt;
        const float wide = canvas.MeasureText(view.Say(words), style).x;
        if (at != start && at.x + theme.space.medium + wide >= right) {
            at =
                view.paper != nullptr ? Vec2{start.x, at.y + style.size * 1.3F} : Vec2{right, at.y};
            if (view.paper == nullptr) return std::nullopt;
        }
        canvas.Text(at + Vec2{apart, 0}, view.Say(words), style);
        return std::exchange(at, at + Vec2{apart + wide + theme.space.large, 0});
    };
    write(used.terms_only, _("in each entry: its term"), 0);
    if (const auto mark = write(used.commit, _("commitIndex", "short"), theme.space.small)) {
        const Vec2 half{0, 7 * theme.scale};
        canvas.FillRect({*mark - half, *mark + half + Vec2{theme.thick, 0}}, 1, theme.good);
    }
    if (const auto mark = write(used.progress, _("matchIndex", "short"), theme.space.small)) {
        DrawMatch(canvas, theme, *mark);
    }
    if (const auto mark =
            write(used.progress, _("nextIndex", "short"), theme.space.medium - theme.space.hair)) {
        DrawNext(canvas, theme, *mark);
    }
    write(used.dashed, _("dashed: not committed"), 0);
}

// ---- In a figure: all entries, or an error if they do not fit ----

// Extends the figure's shared columns to cover this cluster's logs.
void WidenColumns(const View& view, Canvas& canvas, LogColumns& all) {
    constexpr Index kMeasuredMax = 1000;  // No figure has space for more.
    const TextStyle label{{}, view.theme.type.small, FontKind::kSemiBold};
    const bool commits = view.Shows(Part::kCommit);
    for (const Server& server : view.cluster.servers()) {
        const raft::Node& node = server.node();
        const raft::Log& log = node.log();
        // Compacted entries share one column. One more after the leader's log is for nextIndex.
        const bool leads = view.Shows(Part::kProgress) && view.cluster.leader() == server.id();
        if (log.last_index() > 0)
            all.first = std::min(all.first, std::max<Index>(log.base().index, 1));
        all.last = std::max(all.last, log.last_index() + (leads ? 1 : 0));
        all.progress |= leads;
        all.commit |= commits && node.commit_index() > 0;
        const Index last = std::min(log.last_index(), log.first_index() + kMeasuredMax);
        for (Index index = log.first_index(); index <= last; ++index) {
            const EntryCell cell = CellOf(view, node, index);
            all.label_width = std::max(all.label_width, canvas.MeasureText(cell.label, label).x);
            all.dashed |= commits && !cell.committed;
        }
    }
}

// Lays out the first server's row in width `room`. Returns nullopt if not even the terms fit.
std::optional<LogRowLayout> FigureRowLayout(const View& view, Canvas& canvas, float room) {
    constexpr float kCommandLeast = 42;
    constexpr float kCommandMost = 110;  // Longer commands are truncated.
    constexpr float kTermRoomy = 17;
    constexpr float kTermMost = 20;
    FigurePanel& panel = *view.panel;
    LogColumns& all = panel.logs;
    WidenColumns(view, canvas, all);
    LogRowLayout row{.first = std::min(all.first, all.last)};
    row.columns = all.last - row.first + 1;
    const float each = room / static_cast<float>(row.columns);
    const float whole = Clamp(all.label_width + 10, kCommandLeast, kCommandMost);
    all.terms_only = row.terms_only = each < whole;
    row.pitch = row.terms_only ? std::min(each, kTermMost) : whole;
    row.height = row.terms_only ? 18 : 30;
    row.row = row.height + (all.progress ? 10 : 4);
    panel.crowded = each < kTermRoomy;
    const TextStyle style{{}, view.theme.type.small, FontKind::kSemiBold};
    const float least =
        canvas.MeasureText(std::to_string(view.cluster.highest_term()), style).x + 4;
    if (each >= least) return row;
    panel.fit_error = raft::FormatText(
        _("the logs need {needed} columns, and this width has room for {room}; choose a wider "
          "figure or an earlier moment"),
        {{"needed", row.columns}, {"room", static_cast<Index>(std::max(room / least, 0.0F))}});
    return std::nullopt;
}

void DrawLogsInFigure(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    float names = 0;
    for (const Server& server : view.cluster.servers()) {
        const TextStyle style{
            {}, view.InLesson() ? theme.type.title : theme.type.body, FontKind::kSemiBold};
        names =
            std::max(names, canvas.MeasureText(view.translator.Server(server.id()), style).x + 21);
    }
    auto row = FigureRowLayout(view, canvas, area.width() - names - theme.space.hair);
    if (!row) return;
    const TextStyle style{theme.ink_soft, theme.type.tiny, FontKind::kRegular, Align::kCenter};
    row->corner = area.min + Vec2{names, style.size + theme.space.tight};
    const Index end = row->first + row->columns;
    const bool each = canvas.MeasureText(std::to_string(end), style).x + 2 < row->pitch;
    for (Index index = row->first; index < end; ++index) {
        if (!each && index != 1 && index % 5 != 0) continue;
        canvas.Text({ColumnLeftX(*row, index) + row->pitch / 2, area.min.y + style.size / 2},
                    std::to_string(index), style);
    }
    for (const Server& server : view.cluster.servers()) {
        const Index behind = std::max(server.node().log().last_index() + 1, row->first);
        const Rect line{{area.min.x, row->corner.y},
                        {ColumnLeftX(*row, behind), row->corner.y + row->height}};
        DrawLogsName(view, canvas, server, {line.min.x, line.center().y});
        DrawLog(view, canvas, server.node(), *row);
        if (view.Shows(Part::kProgress)) DrawProgress(view, canvas, server.id(), *row);
        view.AnchorAt(line, server.id());
        row->corner.y += row->row;
    }
}

// ---- On screen ----

// Draws a scrollable range of indices of all logs.
class LogsWindow {
  public:
    LogsWindow(const View& view, const Rect& area)
        : view_(view),
          theme_(view.theme),
          state_(view.ViewState<LogsState>()),
          area_(area),
          names_((view.InLesson() ? kLogsNamesInLesson : kLogsNames) * view.theme.scale) {
        const float s = theme_.scale;
        body_ = {{area.min.x, area.min.y + kIndicesHeight * s},
                 {area.max.x - theme_.space.medium, area.max.y - kMarksHeight * s}};
        const auto servers = static_cast<float>(view.cluster.servers().size());
        const float height = body_.height() - kLogsFirstRow * s;
        row_.row = view.controls
                       ? Clamp(height / servers, kRowLeast * s, kRowMost * s)
                       : Clamp(std::floor(height / servers), kRowLeast / 2 * s, kRowMaxInVideo * s);
        row_.height = row_.row - std::min(row_.row * 0.28F, 12 * s);
        const float room = std::max(body_.width() - names_, 1.0F);
        const float wished = std::min(62 * s, std::max(52 * s, room / 8));
        row_.columns = static_cast<Index>(std::max(room / wished, 1.0F));
        row_.pitch = room / static_cast<float>(row_.columns);
        for (const Server& server : view.cluster.servers()) {
            last_ = std::max(last_, server.node().log().last_index());
        }
        if (view.InLesson()) Enlarge(servers, room);
        if (!view.controls && last_ >= row_.columns)
            Narrow(row_.pitch * static_cast<float>(row_.columns));
        // Leave a free column after the last entry, where nextIndex points.
        const Index newest = last_ + 2 > row_.columns ? last_ + 2 - row_.columns : 1;
        row_.first = std::max<Index>(state_.first.value_or(newest), 1);
    }

    void Draw() {
        ImguiCanvas canvas = WindowCanvas(view_);
        const float s = theme_.scale;
        for (Index i = 0; i < row_.columns; ++i) {
            const float x = body_.min.x + names_ + (static_cast<float>(i) + 0.5F) * row_.pitch;
            canvas.Text({x, area_.min.y + kIndicesHeight / 2 * s}, std::to_string(row_.first + i),
                        {theme_.ink_soft, view_.InLesson() ? theme_.type.large : theme_.type.small,
                         FontKind::kSemiBold, Align::kCenter});
        }
        DrawRows();
        const float foot = area_.max.y - kMarksHeight * s / 2;
        const float right = DrawTools(canvas, {area_.max.x - theme_.space.medium, foot});
        if (view_.InLesson()) return;
        DrawMeanings(
            view_, canvas, {area_.min.x + theme_.space.large, foot}, right,
            {.terms_only = row_.terms_only, .commit = true, .progress = true, .dashed = true});
        canvas.Line({area_.min.x, area_.max.y - 1}, {area_.max.x, area_.max.y - 1},
                    {theme_.border, theme_.thin});
    }

  private:
    // Fits as many entries as are readable, showing only terms, for videos and phones.
    void Narrow(float room) {
        const float digits = static_cast<float>(std::to_string(last_ + 1).size());
        const float least = std::max(20.0F, 9 * digits) * theme_.scale;
        row_.columns = std::min(last_ + 1, static_cast<Index>(std::max(room / least, 1.0F)));
        row_.pitch = room / static_cast<float>(row_.columns);
        row_.terms_only = true;
    }

    // Shows few, large entries, for lessons.
    void Enlarge(float servers, float room) {
        const float s = theme_.scale;
        const auto entries = static_cast<float>(std::max<Index>(last_ + 1, 4));
        row_.row = Clamp(body_.height() * 0.9F / servers, kRowLeast * s, 88 * s);
        row_.height = row_.row * 0.8F;
        row_.letters = Clamp(row_.height / (34 * s), 1.0F, 1.8F);
        const float wished = std::max(row_.height * 1.5F, MembersWidth());
        row_.pitch = Clamp(room / entries, 44 * s, wished);
        row_.columns = static_cast<Index>(std::max(room / row_.pitch, 1.0F));
        row_.columns = std::min(row_.columns, static_cast<Index>(entries));
        // On a phone, the narration may mention entries that would be scrolled out of view.
        if (row_.columns + 1 < last_ && room / entries >= 20 * s) {
            Narrow(room);
            row_.row = std::min(row_.row, 44 * s);
            row_.height = row_.row * 0.7F;
            row_.letters = 1;
        }
        // Center the logs in the area.
        const float wide = names_ + row_.pitch * static_cast<float>(row_.columns);
        const float tall = row_.row * servers;
        const Vec2 aside{std::max(body_.width() - wide, 0.0F) / 2,
                         std::max(body_.height() - tall, 0.0F) / 2};
        area_ = {area_.min + aside, area_.max - Vec2{aside.x, 0}};
        body_ = {body_.min + aside, body_.max - Vec2{aside.x, 0}};
    }

    // Returns the width of the longest configuration label, or 0 if there is none.
    [[nodiscard]] float MembersWidth() const {
        ImguiCanvas canvas = WindowCanvas(view_);
        const TextStyle style{theme_.ink, theme_.type.small * row_.letters, FontKind::kSemiBold};
        float width = 0;
        for (const Server& server : view_.cluster.servers()) {
            const raft::Log& log = server.node().log();
            for (Index index = log.first_index(); index <= log.last_index(); ++index) {
                if (log.At(index).configuration() == nullptr) continue;
                const std::string label = CellOf(view_, server.node(), index).label;
                const float margin = 12 * theme_.scale;
                width = std::max(width, canvas.MeasureText(label, style).x + margin);
            }
        }
        return width;
    }

    [[nodiscard]] bool MoreLeft() const { return row_.first > 1; }
    [[nodiscard]] bool MoreRight() const { return row_.first + row_.columns <= last_; }

    void DrawRows() {
        BeginPanel("###log-rows", body_, view_.InLesson() ? theme_.stage : theme_.panel, true);
        const auto& servers = view_.cluster.servers();
        const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
        const float head = kLogsFirstRow * theme_.scale;
        const float tall = head + row_.row * static_cast<float>(servers.size());
        ImGui::InvisibleButton("###log-cells", {body_.width(), std::max(tall, 1.0F)});
        row_.corner = start + Vec2{names_, head};
        if (ImGui::IsItemHovered()) HandlePointer(tall <= body_.height());

        ImguiCanvas canvas = WindowCanvas(view_);
        std::vector<std::pair<Slot, LogRowLayout>> rows;
        for (Slot slot = 0; slot < servers.size(); ++slot) {
            LogRowLayout row = row_;
            row.corner.y += static_cast<float>(slot) * row_.row;
            const bool above = row.corner.y + row_.row < body_.min.y;
            if (!above && row.corner.y <= body_.max.y) rows.emplace_back(slot, row);
        }
        for (auto& [slot, row] : rows) {
            const Server& server = servers[slot];
            DrawLogsName(view_, canvas, server,
                         {start.x + theme_.space.large, row.corner.y + row.height / 2});
            const Target& selected = view_.ui.selected;
            if (selected.kind == TargetKind::kEntry && selected.first == slot) {
                row.selected = selected.second;
            }
            row.points = [&view = view_, server_slot = slot](Index index) {
                return view.PointsAt({TargetKind::kEntry, server_slot, index});
            };
            Sweep(server, row);
            DrawLog(view_, canvas, server.node(), row);
        }
        // Drawn last, because the markers overlap the rows when these are tight.
        if (view_.Shows(Part::kProgress)) {
            for (const auto& [slot, row] : rows) DrawProgress(view_, canvas, NodeAt(slot), row);
        }
        EndPanel();
    }

    // Animates the commit line moving to a new commitIndex.
    void Sweep(const Server& server, LogRowLayout& row) const {
        row.sweep =
            AnimationProgress(view_, server, kCommitSweep, [&](const raft::sim::Event& event) {
                const auto* commit = RaftEventAs<raft::CommitAdvanced>(event);
                if (commit == nullptr || commit->to != server.node().commit_index()) return false;
                row.swept_from = commit->from;
                return commit->from < commit->to;
            });
    }

    void HandlePointer(bool rows_fit) {
        // The horizontal or shifted wheel scrolls the indices; so does the plain wheel if all rows
        // fit.
        const ImGuiIO& io = ImGui::GetIO();
        float turn = io.MouseWheelH;
        if (rows_fit || io.KeyShift) turn += io.MouseWheel;
        if (turn > 0 && MoreLeft()) state_.first = row_.first - 1;
        if (turn < 0 && MoreRight()) state_.first = row_.first + 1;

        const Target target = TargetAt(FromImgui(ImGui::GetMousePos()));
        if (target.kind == TargetKind::kEntry) view_.ui.hovered = target;
        if (ImGui::IsItemClicked() && target.kind != TargetKind::kNone)
            view_.PostIntent(Select{target});
        if (ImGui::IsItemClicked()) AskAbout(FromImgui(ImGui::GetMousePos()) - row_.corner);
    }

    // Opens "why not?" for a click on an uncommitted entry or an empty cell.
    void AskAbout(Vec2 p) const {
        using Kind = raft::sim::Goal::Kind;
        if (p.x < 0 || p.y < 0) return;
        const raft::NodeId id = NodeAt(static_cast<Slot>(p.y / row_.row));
        const Index index = row_.first + static_cast<Index>(p.x / row_.pitch);
        if (!view_.cluster.Has(id) || index > last_) return;
        const raft::Log& log = view_.cluster.server(id).node().log();
        if (view_.cluster.IsCommitted(log, index)) return;
        OpenWhyNot(view_, {index > log.last_index() ? Kind::kApplied : Kind::kCommit, id, index});
    }

    // Returns the entry at `p`, or the row's server if `p` is left of the entries.
    [[nodiscard]] Target TargetAt(Vec2 p) const {
        const auto& servers = view_.cluster.servers();
        const float row = (p.y - row_.corner.y) / row_.row;
        if (row < 0 || row >= static_cast<float>(servers.size())) return {};
        const auto slot = static_cast<Slot>(row);
        const float column = (p.x - row_.corner.x) / row_.pitch;
        if (column < 0) return {TargetKind::kServer, slot, 0};
        const raft::Log& log = servers[slot].node().log();
        const Index index = row_.first + static_cast<Index>(column);
        const bool there = index >= log.first_index() && index <= log.last_index();
        return there ? Target{TargetKind::kEntry, slot, index} : Target{};
    }

    // Draws the scroll buttons, ending at `right`. Returns their left x.
    float DrawTools(Canvas& canvas, Vec2 right) {
        if (!MoreLeft() && !MoreRight() && !state_.first) return right.x;
        const float side = 26 * theme_.scale;
        const Vec2 aside{side + theme_.space.tight, 0};
        Rect button{{right.x - side, right.y - side / 2}, {right.x, right.y + side / 2}};
        if (IconButton(view_, "###log-right", Icon::kCaretRight, button) && MoreRight()) {
            state_.first = row_.first + 1;
        }
        button = {button.min - aside, button.max - aside};
        if (IconButton(view_, "###log-left", Icon::kCaretLeft, button) && MoreLeft()) {
            state_.first = row_.first - 1;
        }
        const float left = button.min.x - theme_.space.medium;
        if (!state_.first) return left;
        const TextStyle link{theme_.accent, theme_.type.small, FontKind::kSemiBold};
        const char* const newest = view_.Say(_("newest"));
        const Vec2 at{left - canvas.MeasureText(newest, link).x, right.y};
        if (TextLink(view_, "###log-newest", newest, at, link).clicked) state_.first.reset();
        return at.x - theme_.space.medium;
    }

    const View& view_;
    const Theme& theme_;
    LogsState& state_;
    Rect area_;
    float names_;  // Width of the name column.
    Rect body_{};
    LogRowLayout row_{};  // The first server's row.
    Index last_ = 0;      // The highest index in any log.
};

}  // namespace

void DrawLogs(const View& view, const Rect& area) {
    if (view.cluster.recorded() && !view.cluster.recorded()->logs && DrawNotRecorded(view, area))
        return;
    BeginPanel("###logs", area, view.InLesson() ? view.theme.stage : view.theme.panel);
    view.panel != nullptr ? DrawLogsInFigure(view, area) : LogsWindow(view, area).Draw();
    EndPanel();
}

void DrawLogsLegend(const View& view, const Rect& area) {
    const Vec2 start = area.min + Vec2{view.theme.space.small, view.theme.type.tiny};
    DrawMeanings(view, *view.paper, start, area.max.x, view.panel->logs);
}

}  // namespace render::views
