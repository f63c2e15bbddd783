// The logs view: a row per server and a column per index, with commit and replication progress.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "render/views/annotations.h"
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
constexpr float kLogsKeyHeight = 26;  // The key and the scroll buttons.
constexpr float kLogsFirstRow = 3;    // Top margin for a selected entry's brackets.
constexpr float kProgressHeight = 15;
constexpr float kBandMargin = 4;  // Left of the names in a figure.
constexpr float kRowMost = 64;
constexpr float kRowMostInLesson = 84;
constexpr float kRowLeast = 17;  // Minimum readable height; beyond that, rows scroll.
constexpr AnimationSpec kCommitSweep{500, 0.6F};

struct LogsState {
    std::optional<Index> first{};  // Set by scrolling; otherwise the newest entries are shown.
};

// Draws the matchIndex marker, a dot.
void DrawMatch(Canvas& canvas, const Theme& theme, Vec2 at) {
    canvas.Disc(at, 3.6F * theme.scale, theme.good);
}

// Draws the nextIndex marker, a triangle.
void DrawNext(Canvas& canvas, const Theme& theme, Vec2 at) {
    const float h = 4.2F * theme.scale;
    const std::array<Vec2, 3> triangle{at + Vec2{0, -h}, at + Vec2{h * 1.2F, h * 0.8F},
                                       at + Vec2{-h * 1.2F, h * 0.8F}};
    canvas.Polygon(triangle, theme.accent);
}

// Returns the width of the longest server name with its role icon, at font size `size`.
float LogsNameWidth(const View& view, Canvas& canvas, float size) {
    float width = 0;
    for (const Server& server : view.cluster.servers()) {
        if (IsHidden(view, server.id())) continue;
        const std::string name = view.translator.Server(server.id());
        width = std::max(width, canvas.MeasureText(name, {{}, size, FontKind::kSemiBold}).x);
    }
    return width + size * 1.35F;
}

void DrawLogsName(const View& view, Canvas& canvas, const Server& server, Vec2 at, float size) {
    const Theme& theme = view.theme;
    const std::string name = view.translator.Server(server.id());
    const TextStyle style{server.up() ? theme.ink : theme.ink_soft, size, FontKind::kSemiBold};
    canvas.Text(at, name, style);
    DrawRoleIcon(canvas, theme, DisplayRoleOf(server),
                 at + Vec2{canvas.MeasureText(name, style).x + size * 0.65F, 0}, size * 0.9F,
                 theme.Term(HueOf(server.node().current_term())).rim);
}

// Returns the cell at `index` in a row of a figure.
Rect SlotRect(const LogRowLayout& row, Index index) {
    const float gap = row.terms_only ? 1.2F : 2.5F;
    return {{ColumnLeftX(row, index) + gap, row.corner.y},
            {ColumnLeftX(row, index + 1) - gap, row.corner.y + row.height}};
}

// Draws the leader's matchIndex and nextIndex for server `id`, in a strip of `height` that is
// attached to the bottom of its log. A figure also outlines the slot at nextIndex.
void DrawProgress(const View& view, Canvas& canvas, raft::NodeId id, const LogRowLayout& row,
                  float height) {
    const Theme& theme = view.theme;
    const auto leader = view.cluster.leader();
    const auto* leading = leader ? view.cluster.server(*leader).node().leading() : nullptr;
    const raft::Progress* const progress = leading != nullptr ? leading->Of(id) : nullptr;
    if (progress == nullptr) return;
    const float y = row.corner.y + row.height + height / 2;
    const auto mark = [&](Index index, const char* name, const char* brief, Color color,
                          auto draw) {
        if (index < row.first || index >= row.first + row.columns) return;
        const float left = ColumnLeftX(row, index);
        const float right = ColumnLeftX(row, index + 1);
        const TextStyle style{color, std::min(height, theme.type.body), FontKind::kSemiBold};
        const float icon = 12 * theme.scale;
        for (const char* const text : {name, brief, ""}) {
            const float width = icon + canvas.MeasureText(text, style).x;
            if (*text != 0 && (width > right - left || height < theme.type.tiny)) continue;
            const float x = (left + right - width) / 2;
            draw(canvas, theme, Vec2{x + icon / 2, y});
            return canvas.Text({x + icon, y}, text, style);
        }
    };
    const Index next = progress->next_index;
    if (view.panel != nullptr && next >= row.first && next < row.first + row.columns) {
        const Rect slot = SlotRect(row, next);
        const bool vacant = next > view.cluster.server(id).node().log().last_index();
        canvas.StrokeRect(slot.Inset(vacant ? 0.5F : -1), theme.radius_small,
                          {theme.accent, vacant ? theme.thin : theme.line});
    }
    mark(progress->match_index, "matchIndex", "match", theme.good, DrawMatch);
    mark(progress->next_index, "nextIndex", "next", theme.accent, DrawNext);
}

// Draws the key to the marks in `used`. Items beyond `right` wrap in a figure and are omitted on
// screen.
void DrawLogsKey(const View& view, Canvas& canvas, Vec2 start, float right,
                 const LogColumns& used) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.ink_soft, view.InLesson() ? theme.type.small : theme.type.tiny};
    Vec2 at = start;
    // Writes a label `apart` pixels after its mark and returns the mark's position.
    const auto write = [&](bool wanted, const char* text, float apart) -> std::optional<Vec2> {
        if (!wanted) return std::nullopt;
        const float wide = canvas.MeasureText(text, style).x;
        if (at.x + apart + wide > right) {
            if (view.paper == nullptr) return std::nullopt;
            if (at != start) at = {start.x, at.y + style.size * 1.3F};
        }
        canvas.Text(at + Vec2{apart, 0}, text, style);
        return std::exchange(at, at + Vec2{apart + wide + theme.space.large, 0});
    };
    write(used.terms_only, view.Say(_("number in entry: term")), 0);
    write(used.skipped, view.Say(_("struck out: skipped, not executed")), 0);
    write(used.dashed, view.Say(_("dashed: not committed")), 0);
    if (const auto mark = write(used.commit, "commitIndex", theme.space.small)) {
        const Vec2 half{0, 7 * theme.scale};
        canvas.FillRect({*mark - half, *mark + half + Vec2{theme.thick, 0}}, 0, theme.ink);
    }
    if (const auto mark = write(used.progress, "matchIndex", theme.space.small))
        DrawMatch(canvas, theme, *mark);
    if (const auto mark = write(used.progress, "nextIndex", theme.space.small))
        DrawNext(canvas, theme, *mark);
}

// ---- In a figure: all entries, or an error if they do not fit ----

// Extends the figure's shared columns to cover this cluster's logs.
void WidenColumns(const View& view, Canvas& canvas, LogColumns& all) {
    constexpr float kMessageArrowWidth = 135;  // With its fields.
    constexpr Index kMeasuredMax = 1000;       // No figure has space for more.
    const TextStyle label{{}, view.theme.type.small, FontKind::kSemiBold};
    const bool commits = view.Shows(Part::kCommit);
    for (const Server& server : view.cluster.servers()) {
        const raft::Node& node = server.node();
        const raft::Log& log = node.log();
        // Compacted entries share one column. One more after the leader's log is for nextIndex.
        const bool leads = view.Shows(Part::kProgress) && view.cluster.leader() == server.id();
        if (leads) all.last = std::max(all.last, log.last_index() + 1);
        all.progress |= leads;
        if (IsHidden(view, server.id())) continue;
        if (log.last_index() > 0)
            all.first = std::min(all.first, std::max<Index>(log.base().index, 1));
        all.last = std::max(all.last, log.last_index());
        all.commit |= commits && node.commit_index() > 0;
        const Index last = std::min(log.last_index(), log.first_index() + kMeasuredMax);
        for (Index index = log.first_index(); index <= last; ++index) {
            const EntryCell cell = CellOf(view, node, index);
            all.label_width = std::max(all.label_width, canvas.MeasureText(cell.label, label).x);
            all.dashed |= (commits || view.InLesson()) && !cell.committed;
            all.skipped |= cell.skipped;
        }
    }
    // Annotations may refer to empty slots beyond all logs.
    for (const raft::sim::Annotation* annotation : view.panel->annotations) {
        if (annotation->kind == raft::sim::Annotation::Kind::kArrow && annotation->to.empty())
            all.room_right = std::max(all.room_right, kMessageArrowWidth);
        for (const auto* things : {&annotation->at, &annotation->to}) {
            for (const auto& entry : things->entries) {
                all.last = std::max(all.last, entry.index);
                if (entry.index > 0) all.first = std::min(all.first, entry.index);
            }
        }
    }
    all.room_right = std::max(all.room_right, WidthOfSideBraces(view, canvas));
}

// Wide cells have room for the names of the marks.
float ProgressStripHeight(const View& view, const LogRowLayout& row) {
    return row.terms_only ? 9 : view.theme.type.tiny + 1;
}

// Lays out the first server's row in width `room`. Returns nullopt if not even the terms fit.
std::optional<LogRowLayout> FigureRowLayout(const View& view, Canvas& canvas, float room) {
    constexpr float kCommandLeast = 46;
    constexpr float kCommandMost = 130;  // Longer commands are truncated.
    constexpr float kTermRoomy = 17;
    constexpr float kTermMost = 20;
    FigurePanel& panel = *view.panel;
    LogColumns& all = panel.logs;
    WidenColumns(view, canvas, all);
    LogRowLayout row{.first = std::min(all.first, all.last)};
    row.columns = all.last - row.first + 1;
    // Texts on the right get their space unless that would crowd the entries.
    const float spare = room - kTermRoomy * static_cast<float>(row.columns);
    room -= Clamp(spare, 0.0F, all.room_right);
    const float each = room / static_cast<float>(row.columns);
    const float whole = Clamp(all.label_width + 10, kCommandLeast, kCommandMost);
    all.terms_only = row.terms_only = each < whole || panel.settings->hides_commands;
    row.pitch = row.terms_only ? std::min(each, kTermMost) : whole;
    row.height = row.terms_only ? 18 : 30;
    row.row = row.height + (all.progress ? ProgressStripHeight(view, row) + 7 : 4);
    panel.crowded = spare < all.room_right;
    const TextStyle style{{}, view.theme.type.small, FontKind::kSemiBold};
    const float least =
        canvas.MeasureText(std::to_string(view.cluster.highest_term()), style).x + 4;
    if (each >= least) return row;
    panel.fit_error = raft::FormatText(
        _("the logs need {needed} columns, but only {room} fit at this width; choose a wider "
          "figure or an earlier time"),
        {{"needed", row.columns}, {"room", static_cast<Index>(std::max(room / least, 0.0F))}});
    return std::nullopt;
}

// Draws one server's name and log, starting at x = `left`, and anchors the server and its slots.
void DrawFigureRow(const View& view, Canvas& canvas, const Server& server, const LogRowLayout& row,
                   float left) {
    const Theme& theme = view.theme;
    FigurePanel& panel = *view.panel;
    const raft::Log& log = server.node().log();
    const Index end = row.first + row.columns;
    const float strip = ProgressStripHeight(view, row);
    Rect line{
        {left, row.corner.y},
        {ColumnLeftX(row, std::max(log.last_index() + 1, row.first)), row.corner.y + row.height}};
    const Vec2 name{left, line.center().y};
    if (panel.logs.progress) {
        // One band behind the log and its marks shows which server they belong to.
        line = {line.min - Vec2{kBandMargin, 2.5F},
                {ColumnLeftX(row, end) + 2, line.max.y + strip}};
        canvas.FillRect(line, theme.radius_small, theme.track);
        panel.backgrounds.push_back(line);
    }
    DrawLogsName(view, canvas, server, name, theme.type.body);
    DrawLog(view, canvas, server.node(), row);
    if (view.Shows(Part::kProgress)) DrawProgress(view, canvas, server.id(), row, strip);
    view.AnchorAt(line, server.id());
    for (Index index = row.first; index < end; ++index) {
        if (index >= log.first_index() && index <= log.last_index()) continue;
        panel.anchors.push_back(
            {{.entries = {{server.id(), index}}}, SlotRect(row, index), index > log.last_index()});
    }
}

void DrawLogsInFigure(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const float margin = view.Shows(Part::kProgress) ? kBandMargin : 0;
    const float names = margin + LogsNameWidth(view, canvas, theme.type.body);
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
    // The same panel may have been used to measure the logs at another time.
    view.panel->anchors.clear();
    view.panel->backgrounds.clear();
    std::vector<float>& below = view.panel->logs.room_below;
    below.resize(std::max(below.size(), view.cluster.servers().size()));
    for (const Server& server : view.cluster.servers()) {
        if (IsHidden(view, server.id())) continue;
        DrawFigureRow(view, canvas, server, *row, area.min.x + margin);
        row->corner.y += row->row;
        float& extra = below[SlotOf(view.cluster, server.id())];
        for (const Rect& brace : AreasOfBracesBelow(view, canvas, area.width()))
            extra = std::max(extra, brace.max.y + theme.space.tight - row->corner.y);
        row->corner.y += extra;
    }
}

// ---- On screen ----

// Draws a scrollable range of indices of all logs.
class LogsWindow {
  public:
    LogsWindow(const View& view, const Rect& area)
        : view_(view), theme_(view.theme), state_(view.SessionViewState<LogsState>()), area_(area) {
        const auto& parts = view.app_state.narration.parts;
        progress_ = view.Shows(Part::kProgress) &&
                    ((view_.ui.logs_show_progress && !view.InLesson()) ||
                     (parts && std::ranges::count(*parts, Part::kProgress) > 0));
        for (const Server& server : view.cluster.servers()) {
            last_ = std::max(last_, server.node().log().last_index());
            base_ = std::min(base_, server.node().log().base().index);
        }
        ImguiCanvas canvas = WindowCanvas(view);
        LayOutRows(canvas);
        LayOutColumns(canvas);
    }

    void Draw() {
        ImguiCanvas canvas = WindowCanvas(view_);
        const TextStyle style{theme_.ink_soft,
                              std::min(theme_.type.small * row_.letters, theme_.type.title),
                              FontKind::kSemiBold, Align::kCenter};
        const Index end = row_.first + row_.columns;
        const bool each = canvas.MeasureText(std::to_string(end), style).x + 4 < row_.pitch;
        const float y = body_.min.y - kIndicesHeight / 2 * theme_.scale;
        for (Index index = row_.first; index < end; ++index) {
            if (!each && index % 5 != 0) continue;
            canvas.Text({(ColumnLeftX(row_, index) + ColumnLeftX(row_, index + 1)) / 2, y},
                        std::to_string(index), style);
        }
        DrawRows();
        if (foot_ == 0) return;
        const float foot = body_.max.y + foot_ / 2;
        const float right = DrawTools(canvas, {area_.max.x - theme_.space.medium, foot});
        const bool commits = view_.Shows(Part::kCommit);
        DrawLogsKey(view_, canvas, {area_.min.x + theme_.space.medium, foot}, right,
                    {.commit = commits,
                     .progress = progress_,
                     .dashed = last_ > 0 && !HidesCommitment(view_),
                     .skipped = ShowsSkippedEntry()});
    }

  private:
    [[nodiscard]] bool ShowsSkippedEntry() const {
        for (const Server& server : view_.cluster.servers()) {
            for (Index index = row_.first; index < row_.first + row_.columns; ++index) {
                if (index > server.node().log().base().index && server.WhySkipped(index))
                    return true;
            }
        }
        return false;
    }

    void LayOutRows(Canvas& canvas) {
        const float s = theme_.scale;
        const auto servers = static_cast<float>(view_.cluster.servers().size());
        const float strip = progress_ ? kProgressHeight * s : 0;
        const float head = (kIndicesHeight + kLogsFirstRow) * s;
        // Give up the foot if that saves the rows from scrolling.
        const float spare = area_.height() - head - servers * (kRowLeast * s + strip);
        foot_ = spare >= 0 && spare < kLogsKeyHeight * s && !view_.ui.logs_show_progress
                    ? 0
                    : kLogsKeyHeight * s;
        const float height = area_.height() - head - foot_;
        const float most = (view_.InLesson() ? kRowMostInLesson : kRowMost) * s;
        // A video cannot scroll.
        const float least = view_.controls ? kRowLeast * s + strip : kRowLeast * s * 0.7F;
        row_.row = Clamp(std::floor(height / servers), least, most + strip);
        strip_ = std::min(strip, row_.row * 0.45F);
        row_.height = row_.row - strip_ - Clamp(row_.row * 0.13F, 3 * s, 14 * s);
        row_.letters =
            Clamp(row_.height / (38 * s), std::min(0.9F, row_.height / theme_.type.small), 1.5F);
        row_.letters = std::min(row_.letters, std::max(area_.width() / (440 * s), 0.9F));
        name_size_ =
            std::min(std::max(theme_.type.body, theme_.type.small * row_.letters), row_.row);
        names_ =
            theme_.space.medium + LogsNameWidth(view_, canvas, name_size_) + theme_.space.tight;
        body_ = {{area_.min.x, area_.min.y + kIndicesHeight * s},
                 {area_.max.x - theme_.space.medium, area_.max.y - foot_}};
        if (!view_.InLesson()) return;
        const float unused = std::max(height - row_.row * servers, 0.0F) / 2;
        body_ = {body_.min + Vec2{0, unused}, body_.max - Vec2{0, unused}};
    }

    // Chooses the columns so that the newest entries and one free column fit. Lessons and videos
    // refer to entries that nobody would scroll to, so they narrow the columns first.
    void LayOutColumns(Canvas& canvas) {
        constexpr Index kColumnsMost = 64;
        const float s = theme_.scale;
        const float room = std::max(body_.width() - names_, 1.0F);
        const auto wide = [&](Index index) {
            return WideColumnWidth(view_, canvas, index, row_.letters);
        };
        // The entries that every server has compacted share one column.
        const Index oldest = std::max<Index>(base_, 1);
        const Index newest = last_ + (progress_ || !view_.InLesson() ? 1 : 0);
        float narrow_room = room;
        float narrow_count = 0;
        for (Index index = std::max(oldest, newest - std::min(newest, kColumnsMost));
             index <= newest; ++index) {
            const float width = wide(index);
            narrow_room -= width;
            narrow_count += width == 0 ? 1 : 0;
        }
        const float usual = 66 * s * row_.letters;
        const float least = view_.InLesson() || !view_.controls ? 22 * s : 54 * s * row_.letters;
        row_.pitch =
            std::min(Clamp(narrow_room / std::max(narrow_count, 1.0F), least, usual), room);
        const auto width_of = [&](Index index) { return Clamp(wide(index), row_.pitch, room); };
        row_.first = std::max(newest, oldest);
        for (float used = width_of(row_.first); row_.first > oldest; --row_.first) {
            used += width_of(row_.first - 1);
            if (used > room + 0.5F) break;
        }
        row_.first = std::max(state_.first.value_or(row_.first), oldest);
        row_.columns = 0;
        for (float used = 0;; ++row_.columns) {
            const Index index = row_.first + row_.columns;
            const float width = width_of(index);
            used += width;
            if (used > room + 0.5F) break;
            if (width > row_.pitch) row_.wide.emplace_back(index, width - row_.pitch);
        }
        row_.corner.x = body_.min.x + names_;
    }

    [[nodiscard]] bool MoreLeft() const { return row_.first > std::max<Index>(base_, 1); }
    [[nodiscard]] bool MoreRight() const { return row_.first + row_.columns <= last_; }

    void DrawRows() {
        BeginPanel("###log-rows", body_, view_.InLesson() ? theme_.stage : theme_.panel, true);
        const auto& servers = view_.cluster.servers();
        const Vec2 start = FromImgui(ImGui::GetCursorScreenPos());
        const float head = kLogsFirstRow * theme_.scale;
        // Without the last gap, so that rounding does not add a scrollbar.
        const float tall = head + row_.row * static_cast<float>(servers.size()) - 2;
        ImGui::InvisibleButton("###log-cells", {body_.width(), std::max(tall, 1.0F)});
        row_.corner = start + Vec2{names_, head};
        if (ImGui::IsItemHovered()) HandlePointer(tall <= body_.height());

        ImguiCanvas canvas = WindowCanvas(view_);
        for (Slot slot = 0; slot < servers.size(); ++slot) {
            LogRowLayout row = row_;
            row.corner.y += static_cast<float>(slot) * row_.row;
            if (row.corner.y + row_.row < body_.min.y || row.corner.y > body_.max.y) continue;
            const Server& server = servers[slot];
            if (progress_) {
                // One frame around the log and its marks shows which server they belong to.
                const Rect frame{{start.x + theme_.space.tight, row.corner.y - theme_.space.hair},
                                 {body_.max.x, row.corner.y + row.height + strip_}};
                canvas.FillRect(frame, theme_.radius,
                                view_.InLesson() ? theme_.panel : theme_.track.WithAlpha(0.6F));
                DrawProgress(view_, canvas, server.id(), row, strip_);
            }
            DrawLogsName(view_, canvas, server,
                         {start.x + theme_.space.medium, row.corner.y + row.height / 2},
                         name_size_);
            const Target& selected = view_.ui.selected;
            if (selected.kind == TargetKind::kEntry && selected.first == slot) {
                row.selected = selected.second;
            }
            row.points = [&view = view_, slot](Index index) {
                return view.PointsAt({TargetKind::kEntry, slot, index});
            };
            Sweep(server, row);
            DrawLog(view_, canvas, server.node(), row);
        }
        EndPanel();
    }

    // Returns the index of the column at `x`. REQUIRES: `x` is not left of the first column.
    [[nodiscard]] Index IndexAt(float x) const {
        Index index = row_.first;
        while (ColumnLeftX(row_, index + 1) <= x) ++index;
        return index;
    }

    // Animates the commitIndex bar moving to a new commitIndex.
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
        const Index index = IndexAt(p.x + row_.corner.x);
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
        if (p.x < row_.corner.x) return {TargetKind::kServer, slot, 0};
        const raft::Log& log = servers[slot].node().log();
        const Index index = IndexAt(p.x);
        const bool there = index >= log.first_index() && index <= log.last_index();
        return there ? Target{TargetKind::kEntry, slot, index} : Target{};
    }

    // Draws the scroll buttons and the links, ending at `right`. Returns their left x.
    float DrawTools(Canvas& canvas, Vec2 right) {
        if (!view_.controls) return right.x;
        const auto button = [&](const char* id, Icon icon, bool enabled) {
            const float side = foot_ - theme_.space.hair;
            const Rect box{right - Vec2{side, side / 2}, right + Vec2{0, side / 2}};
            right.x -= side + theme_.space.tight;
            return IconButton(view_, id, icon, box, {.enabled = enabled});
        };
        const auto link = [&](const char* id, const MsgId& words) {
            const TextStyle style{theme_.accent, theme_.type.tiny, FontKind::kSemiBold};
            right.x -= canvas.MeasureText(view_.Say(words), style).x + theme_.space.small;
            return TextLink(view_, id, view_.Say(words), right + Vec2{theme_.space.tight, 0}, style)
                .clicked;
        };
        if (MoreLeft() || MoreRight() || state_.first) {
            if (button("###log-right", Icon::kCaretRight, MoreRight()))
                state_.first = row_.first + 1;
            if (button("###log-left", Icon::kCaretLeft, MoreLeft())) state_.first = row_.first - 1;
        }
        if (state_.first && link("###log-newest", _("Latest", "log entries"))) state_.first.reset();
        const bool offered =
            !view_.InLesson() && view_.Shows(Part::kProgress) && !view_.ui.presenting;
        if (offered && link("###log-progress", view_.ui.logs_show_progress ? _("Hide nextIndex")
                                                                           : _("Show nextIndex")))
            view_.ui.logs_show_progress = !view_.ui.logs_show_progress;
        return right.x - theme_.space.tight;
    }

    const View& view_;
    const Theme& theme_;
    LogsState& state_;
    const Rect area_;
    Rect body_{};
    LogRowLayout row_{};     // The first server's row.
    bool progress_ = false;  // Whether matchIndex and nextIndex are drawn,
    float strip_ = 0;        // and the height of their strip.
    float foot_ = 0;         // The height of the foot; 0 if there is none.
    float name_size_ = 0;
    float names_ = 0;                                 // The width of the name column.
    Index last_ = 0;                                  // The highest index in any log.
    Index base_ = std::numeric_limits<Index>::max();  // The lowest lastIncludedIndex.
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
    DrawLogsKey(view, *view.paper, start, area.max.x, view.panel->logs);
}

}  // namespace render::views
