// Paints the scene of the logs: the heads of the rows, their entries and marks, and the key.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "raft/base/text.h"
#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/parts/symbols.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Server;
using Part = raft::sim::ScreenPart;

// The marks of matchIndex and nextIndex, in unscaled pixels.
constexpr float kProgressMarkSize = 8;
constexpr float kProgressMarkRoom = 12;  // The width for a mark before its text.
// In font sizes.
constexpr float kProgressTextStripMin = 0.9F;  // In a lower strip, the marks have no text.
constexpr float kNoteWidthMin = 3;             // For a word after a log.
constexpr float kStateRuleIndent = 0.3F;  // Of the vertical line in the column of state machines.

// Points at the entries of `log` before index `end` that the page is about, or else at those that
// are selected. Neighbors that the page is about share one pointer.
void PointAtEntries(const PictureView& view, Canvas& canvas, const PlacedLog& log, Index end,
                    bool at_subjects) {
    // A band has many ribs, and usually nothing is pointed at.
    if (view.subject.highlighted_targets.entries.empty() && view.subject.picked_targets.empty() &&
        view.input.selected_target.kind != TargetKind::kEntry)
        return;
    const LogRowLayout& row = log.row_layout;
    const float margin = Clamp(row.cell_height * 0.05F, 2 * view.theme.scale, 4 * view.theme.scale);
    const auto target_at = [&](Index index) {
        return Target{TargetKind::kEntry, SlotOf(view.cluster, log.server->id()), index};
    };
    const auto is_subject = [&](Index index) {
        return view.IsHighlighted(target_at(index)) && !view.IsSelected(target_at(index));
    };
    for (Index index = std::max(row.first_index, log.server->node().log().first_index());
         index < end; index = NextColumn(row, index)) {
        if (is_subject(index) != at_subjects) continue;
        Rect box = CellRect(view.theme, row, index);
        while (at_subjects && NextColumn(row, index) < end && is_subject(NextColumn(row, index))) {
            index = NextColumn(row, index);
            box = Union(box, CellRect(view.theme, row, index));
        }
        PointIfSubject(view, canvas, target_at(index), box.Inset(-margin),
                       row.cell_height * kEntryCornerRadius + margin);
    }
}

// Returns what to call the `lost` entries of a log, from the most complete name to the shortest.
std::vector<std::string> NamesOfLostEntries(const PictureView& view, const raft::Log& earlier_log,
                                            const std::vector<Index>& lost, bool has_commands) {
    constexpr std::size_t kNamedMax = 3;
    std::vector<std::string> names;
    const auto command = [&](Index index) { return CellOf(view, earlier_log.At(index)).label; };
    const auto is_named = [&](Index index) { return !command(index).empty(); };
    if (has_commands && lost.size() <= kNamedMax && std::ranges::all_of(lost, is_named))
        names.push_back(raft::Join(lost, ", ", command));
    const raft::Term term = earlier_log.At(lost.front()).term;
    const std::string entries =
        view.translator.Count(lost.size(), _("{n} entry"), _("{n} entries"));
    if (view.Shows(Part::kTerms) && earlier_log.At(lost.back()).term == term) {
        names.push_back(view.translator.Say(
            _("{entries} of term {term}"), {{"entries", entries}, {"term", std::to_string(term)}}));
        if (lost.size() == 1) names.push_back(CellOf(view, earlier_log.At(lost.front())).term_name);
    }
    names.push_back(entries);
    return names;
}

// Says where `log` ends if no heading does, because its last entry is in a band.
void DrawEndNote(const PictureView& view, Canvas& canvas, const LogScene& scene,
                 const PlacedLog& log) {
    const LogRowLayout& row = log.row_layout;
    const raft::Log& entries = log.server->node().log();
    if (entries.empty() || !IsInBand(row, entries.last_index())) return;
    const std::string text = view.translator.Say(_("ends at index {index}"),
                                                 {{"index", std::to_string(entries.last_index())}});
    const TextStyle style{view.theme.text_muted, scene.font_size};
    const Vec2 at{ColumnLeftX(row, entries.last_index() + 1) + scene.font_size * 0.6F,
                  row.top_left.y + row.cell_height / 2};
    if (at.x + canvas.MeasureText(text, style).x <= scene.right) canvas.Text(at, text, style);
}

// Names the entries that `log` has just lost, after its last entry: "← replaced x=2". If other
// entries lie in between, the red corner of the replacement takes the place of the arrow.
void DrawLossNote(const PictureView& view, Canvas& canvas, const LogScene& scene,
                  const PlacedLog& log) {
    const LogRowLayout& row = log.row_layout;
    const raft::Log& current = log.server->node().log();
    const std::vector<Index> lost = row.earlier.LostIndexes(current);
    if (lost.empty()) return DrawEndNote(view, canvas, scene, log);
    const Index end = row.first_index + row.column_count;
    Vec2 at{ColumnLeftX(row, Clamp(current.last_index() + 1, row.first_index, end)) +
                scene.font_size * 0.6F,
            row.top_left.y + row.cell_height / 2};
    const bool is_adjacent = lost.back() >= current.last_index();
    // Without room, the red corners and the caption tell it.
    if (scene.notes_right - at.x < scene.font_size * kNoteWidthMin) return;
    if (!is_adjacent) {
        const float size = scene.font_size * 0.6F;
        DrawReplacedMark(canvas, view.theme, at - Vec2{0, size / 2}, size);
        at.x += size * 1.25F;
    }
    const float width = scene.notes_right - at.x;
    const std::string verb =
        view.Say(lost.front() <= current.last_index() ? _("replaced", "before a command")
                                                      : _("lost", "before a command"));
    const std::string subject =
        is_adjacent
            ? "←"
            : view.translator.Say(_("entry {index}"), {{"index", std::to_string(lost.front())}});
    const TextStyle large{
        view.theme.alarm,
        Clamp(std::floor(row.cell_height * 0.42F), scene.font_size, 1.4F * scene.font_size),
        FontKind::kSemiBold};
    const auto fit = [&](const std::string& text) -> std::optional<TextStyle> {
        const TextStyle style = FittedStyle(canvas, text, large, width, scene.font_size);
        return WidthWithSubscripts(canvas, text, style) <= width ? std::optional(style)
                                                                 : std::nullopt;
    };
    for (const std::string& name :
         NamesOfLostEntries(view, *row.earlier.log, lost, row.fonts.size > 0)) {
        const std::string line = raft::Join(std::array{subject, verb, name}, " ");
        if (const auto style = fit(line)) return DrawWithSubscripts(canvas, at, line, *style);
        const std::string short_line = raft::Join(std::array{verb, name}, " ");
        if (const auto style = fit(short_line))
            return DrawWithSubscripts(canvas, at, short_line, *style);
        const auto verb_style = fit(verb);
        const auto name_style = fit(name);
        if (!verb_style || !name_style || row.cell_height < 2 * scene.font_size) continue;
        const TextStyle style = verb_style->size < name_style->size ? *verb_style : *name_style;
        canvas.Text(at - Vec2{0, style.size / 2}, verb, style);
        return DrawWithSubscripts(canvas, at + Vec2{0, style.size / 2}, name, style);
    }
    if (const auto style = fit(verb)) canvas.Text(at, verb, *style);
}

// A leader's head is solid, and a stale leader's has a rim, like their discs in the cluster.
void DrawRowHead(const PictureView& view, Canvas& canvas, const LogScene& scene,
                 const PlacedLog& log) {
    const Theme& theme = view.theme;
    const Server& server = *log.server;
    RowHeadStyle style = scene.head_style;
    const raft::Term current_term = server.node().current_term();
    // An exercise hides a server's state by leaving the server crashed and empty.
    const bool hides_term = !server.up() && current_term == 0 && server.node().log().empty();
    const std::string term =
        hides_term ? "" : HeadTermText(view, scene, TermNumber(view, current_term));
    const bool two_lines = style.stacked && !term.empty();
    const float y = log.row_layout.top_left.y + log.row_layout.cell_height / 2;
    const float half = std::min(log.row_layout.cell_height,
                                style.name.size + style.term.size + 2 * style.padding) /
                       2;
    const float name_gap = scene.is_paper_style ? 0 : scene.font_size * kNameGap;
    const Rect box{{scene.left, y - half}, {scene.entries_left() - name_gap, y + half}};
    Color icon_color = theme.Term(HueOf(ColorTermOf(view, current_term))).outline;
    if (!scene.is_paper_style && IsStaleLeader(view, server)) {
        canvas.StrokeRect(box, style.padding * 1.4F, {icon_color, theme.normal_stroke});
    } else if (!scene.is_paper_style && RoleOf(server) == DisplayRole::kLeader) {
        canvas.FillRect(box, style.padding * 1.4F, icon_color);
        icon_color = style.name.color = style.term.color = theme.text_on_accent;
    }
    if (!server.up()) style.name.color = theme.text_muted;
    const Vec2 at{box.min.x + style.padding, y - (two_lines ? style.term.size * 0.48F : 0)};
    const std::string name = view.translator.Server(server.id());
    canvas.Text(at, name, style.name);
    DrawRoleIcon(canvas, theme, DisplayRoleOf(server),
                 at + Vec2{canvas.MeasureText(name, style.name).x + style.name.size * 0.5F, 0},
                 style.name.size * 0.68F, icon_color);
    NoteMarksOfServer(view, server, /*has_role_icon=*/true);
    if (!two_lines) style.term.align = Align::kRight;
    canvas.Text(
        two_lines ? Vec2{at.x, y + style.name.size * 0.46F} : Vec2{box.max.x - style.padding, y},
        term, style.term);
    if (!scene.is_paper_style && IsViolating(view, server.id())) {
        DrawIcon(canvas, Icon::kWarning, {box.max.x + name_gap * 0.6F, y}, scene.font_size * 0.85F,
                 theme.alarm);
    }
    // The cluster picture points at the servers that a page is about.
    const Target target{TargetKind::kServer, SlotOf(view.cluster, server.id()), 0};
    if (view.IsSelected(target))
        PointIfSubject(view, canvas, target, box.Inset(-2 * theme.scale), style.padding * 2);
}

// Like `DrawRowHead`, without icons: the name and term, and below them any role except follower.
void DrawLabeledRowHead(const PictureView& view, Canvas& canvas, const LogScene& scene,
                        const PlacedLog& log) {
    const Theme& theme = view.theme;
    const Server& server = *log.server;
    const raft::Term term = server.node().current_term();
    RowHeadStyle style = scene.head_style;
    const Rect cell = CellRect(theme, log.row_layout, scene.row.first_index);
    const Rect box{{scene.left, cell.min.y}, {scene.entries_left() - style.padding, cell.max.y}};
    if (AreAllLogsEmpty(view))
        canvas.Text({cell.min.x, cell.center().y}, view.Say(_("empty")), style.term);
    const Color hue = theme.Term(HueOf(ColorTermOf(view, term))).outline;
    TextStyle role_style{server.up() ? theme.text : theme.alarm, scene.font_size};
    if (RoleOf(server) == DisplayRole::kLeader) {
        canvas.FillRect(box, style.padding, hue);
        role_style.color = style.name.color = style.term.color = theme.text_on_accent;
    } else if (RoleOf(server) == DisplayRole::kCandidate) {
        canvas.StrokeRect(box, style.padding, {hue, theme.thin_stroke});
    }
    if (!server.up()) style.name.color = theme.text_muted;
    const std::string role = RoleLabel(view, server);
    const std::string name = view.translator.Server(server.id());
    const Vec2 half_line{0, role.empty() ? 0 : scene.font_size * 0.46F};
    Vec2 at{box.min.x + style.padding, box.center().y};
    canvas.Text(at - half_line, name, style.name);
    canvas.Text(at + half_line, role, role_style);
    at.x += canvas.MeasureText(name, style.name).x + style.padding;
    if (server.up() && term > 0)
        canvas.Text(at - half_line, HeadTermText(view, scene, TermNumber(view, term)), style.term);
}

// Draws the matchIndex marker, a dot, about `size` pixels high.
void DrawMatch(Canvas& canvas, const Theme& theme, Vec2 at, float size) {
    canvas.Disc(at, size * 0.45F, theme.success);
}

// Draws the nextIndex marker, a triangle, about `size` pixels high.
void DrawNext(Canvas& canvas, const Theme& theme, Vec2 at, float size) {
    const float h = size * 0.53F;
    const std::array<Vec2, 3> triangle{at + Vec2{0, -h}, at + Vec2{h * 1.2F, h * 0.8F},
                                       at + Vec2{-h * 1.2F, h * 0.8F}};
    canvas.Polygon(triangle, theme.accent);
}

// Returns nextIndex, followed by the values from which rejections have lowered it, latest first.
std::vector<Index> NextIndexTrail(const PictureView& view, raft::NodeId leader,
                                  const raft::Progress& progress) {
    constexpr std::size_t kEventsMax = 600;  // Bounds the search in a busy cluster.
    std::vector<Index> trail{progress.next_index};
    if (progress.state != raft::ProgressState::kProbe || !view.KnowsPast()) return trail;
    const auto& events = view.past.recent_events.major_events();
    for (std::size_t age = 1; age <= std::min(events.size(), kEventsMax); ++age) {
        const raft::sim::Event& event = events[events.size() - age];
        if (event.server != leader) continue;
        if (raft::sim::NodeEventAs<raft::RoleChanged>(event) != nullptr) break;
        const auto* const change = raft::sim::NodeEventAs<raft::ProgressJudged>(event);
        if (change == nullptr || change->follower != progress.id) continue;
        if (change->next_index != trail.back()) break;
        if (change->reason == raft::ProgressReason::kBackedOff)
            trail.push_back(change->rejected_index + 1);
    }
    return trail;
}

// Draws an arc, `depth` pixels deep, below the line at `y` for each step of `trail`.
void DrawTrail(Canvas& canvas, const Theme& theme, const LogRowLayout& row,
               std::span<const Index> trail, float y, float depth) {
    const Index last_column = row.first_index + row.column_count - 1;
    for (std::size_t i = 1; i < trail.size(); ++i) {
        if (trail[i - 1] < row.first_index || trail[i - 1] > last_column) continue;
        const float to = CellRect(theme, row, trail[i - 1]).center().x + depth;
        const float from =
            std::min(CellRect(theme, row, trail[i]).center().x, ColumnLeftX(row, last_column + 1));
        if (from <= to) continue;  // The steps within a band have no room.
        std::array<Vec2, 11> arc{};
        for (std::size_t k = 0; k < arc.size(); ++k) {
            const float t = static_cast<float>(k) / static_cast<float>(arc.size() - 1);
            arc.at(k) = {std::lerp(to, from, t), y + depth * 4 * t * (1 - t)};
        }
        canvas.Polyline(arc, {theme.accent, theme.normal_stroke});
        DrawArrowHead(canvas, arc[2], arc[0], depth * 0.9F, 0.45F, theme.accent);
    }
}

// Draws both marks as large as the strip allows, each above its name and value, and the steps by
// which nextIndex has moved back.
void DrawLabeledProgress(const PictureView& view, Canvas& canvas, const LogScene& scene,
                         const LogRowLayout& row, const raft::Progress& progress) {
    constexpr float kBothLabelsWidth = 14;  // In multiples of `size`.
    const Theme& theme = view.theme;
    const float size = std::floor(std::min(scene.progress_strip_height / kLabeledStripHeight,
                                           (scene.right - scene.left) / kBothLabelsWidth));
    const float mark_y = row.top_left.y + row.cell_height + size * 0.5F;
    const auto x_of = [&](Index index) {
        return index < row.first_index
                   ? row.top_left.x - scene.font_size * kNameGap / 2
                   : std::min(CellRect(theme, row, index).center().x, scene.right);
    };
    const float match_x = x_of(progress.match_index);
    const float next_x = x_of(progress.next_index);
    const std::string match = "matchIndex = " + std::to_string(progress.match_index);
    const std::string next = "nextIndex = " + std::to_string(progress.next_index);
    const TextStyle match_style{theme.success, std::max(std::round(size * 0.8F), scene.font_size),
                                FontKind::kSemiBold};
    const TextStyle next_style{theme.accent, size, FontKind::kSemiBold};
    const float match_width = canvas.MeasureText(match, match_style).x + size * 0.6F;
    const float next_width = canvas.MeasureText(next, next_style).x;
    // The labels are centered on their marks, and move apart equally if they would overlap.
    const float overlap = std::max((match_width + next_width) / 2 - (next_x - match_x), 0.0F);
    const float next_left = Clamp(next_x + (overlap - next_width) / 2, scene.left + match_width,
                                  scene.right - next_width);
    const float match_left =
        Clamp(match_x - match_width / 2 + size * 0.3F, scene.left, next_left - match_width);
    const Server* const earlier = ServerBeforeStep(view, *view.cluster.leader());
    const raft::Leader* const leader = earlier != nullptr ? earlier->node().leading() : nullptr;
    const raft::Progress* const old = leader != nullptr ? leader->ProgressOf(progress.id) : nullptr;
    DrawValue(view, canvas, {match_left, mark_y + size * 0.85F}, match, match_style,
              old != nullptr && old->match_index != progress.match_index);
    DrawValue(view, canvas, {next_left, mark_y + size * 0.85F}, next, next_style,
              old != nullptr && old->next_index != progress.next_index);
    DrawTrail(canvas, theme, row, NextIndexTrail(view, *view.cluster.leader(), progress),
              mark_y - size * 0.1F, std::min(size * 0.4F, row.column_pitch / 4));
    DrawMatch(canvas, theme, {match_x, mark_y}, size * 0.5F);
    DrawNext(canvas, theme, {next_x, mark_y}, size * 0.7F);
}

// Points at the column of `next_index` from below, and names the mark beside it.
void DrawNamedNextIndex(const Theme& theme, Canvas& canvas, const LogScene& scene,
                        const LogRowLayout& row, Index next_index) {
    if (next_index < row.first_index) return;
    const Vec2 center{(ColumnLeftX(row, next_index) + ColumnLeftX(row, next_index + 1)) / 2,
                      row.top_left.y + row.cell_height + scene.progress_strip_height / 2};
    DrawNext(canvas, theme, center, kProgressMarkSize);
    canvas.Text(center + Vec2{kProgressMarkSize, 0}, "nextIndex", {theme.accent, scene.font_size});
}

// Draws the leader's matchIndex and nextIndex for a server below its log. Column `crossed_index`
// has no label, because the line of a comparison runs there.
void DrawProgress(const PictureView& view, Canvas& canvas, const LogScene& scene,
                  const PlacedLog& log, std::optional<Index> crossed_index) {
    const Theme& theme = view.theme;
    const LogRowLayout& row = log.row_layout;
    if (view.style.labels_in_place) {
        if (const auto next_index = NextIndexOfRepair(view, log.server->id()))
            DrawNamedNextIndex(theme, canvas, scene, row, *next_index);
        return;
    }
    const raft::Progress* const progress = LeaderProgressOf(view, log.server->id());
    // The slides of one cluster share their scene, but not their marks.
    if (progress == nullptr || !view.Shows(Part::kProgress)) return;
    NoteShown(view, LegendMark::kProgress);
    if (scene.labels_progress()) return DrawLabeledProgress(view, canvas, scene, row, *progress);
    const float y = row.top_left.y + row.cell_height +
                    std::max(scene.progress_strip_height / 2, 4 * theme.scale);
    const auto mark = [&](Index index, const char* name, const char* short_name, Color color,
                          auto draw) {
        if (index < row.first_index || index >= row.first_index + row.column_count) return;
        const float left = ColumnLeftX(row, index);
        const TextStyle style{color, scene.font_size, FontKind::kSemiBold};
        const float icon = kProgressMarkRoom * theme.scale;
        // In a band, the two marks stand on either side of the edge between them.
        if (IsInBand(row, index)) {
            const float x =
                draw == DrawMatch ? ColumnLeftX(row, index + 1) - icon / 2 : left + icon / 2;
            return draw(canvas, theme, Vec2{x, y}, kProgressMarkSize * theme.scale);
        }
        if (index == crossed_index)
            return draw(canvas, theme, Vec2{left + icon / 2, y}, kProgressMarkSize * theme.scale);
        for (const char* const text : {name, short_name, ""}) {
            const float width = icon + canvas.MeasureText(text, style).x;
            if (*text != 0 &&
                (width > row.column_pitch ||
                 scene.progress_strip_height < scene.font_size * kProgressTextStripMin))
                continue;
            const float x = left + (row.column_pitch - width) / 2;
            draw(canvas, theme, Vec2{x + icon / 2, y}, kProgressMarkSize * theme.scale);
            return canvas.Text({x + icon, y}, text, style);
        }
    };
    const Index next_index = progress->next_index;
    // Index 0 has no column, so its mark stands below the server's name.
    if (progress->match_index == 0 &&
        scene.progress_strip_height >= scene.font_size * kProgressTextStripMin) {
        const float icon_width = kProgressMarkRoom * theme.scale;
        const TextStyle style{theme.success, scene.font_size, FontKind::kSemiBold};
        const float available = ColumnLeftX(row, next_index) - scene.left - icon_width;
        const char* const text =
            canvas.MeasureText("matchIndex 0", style).x <= available ? "matchIndex 0" : "0";
        DrawMatch(canvas, theme, {scene.left + icon_width / 2, y}, kProgressMarkSize * theme.scale);
        canvas.Text({scene.left + icon_width, y}, text, style);
    }
    mark(progress->match_index, "matchIndex", "match", theme.success, DrawMatch);
    mark(progress->next_index, "nextIndex", "next", theme.accent, DrawNext);
}

// Draws one row. Returns the result of `DrawLog`.
std::size_t DrawLogRow(const PictureView& view, Canvas& canvas, const LogScene& scene,
                       const PlacedLog& placed_log, std::optional<Index> crossed_index) {
    const LogRowLayout& row = placed_log.row_layout;
    const raft::Node& node = placed_log.server->node();
    const Index end = row.first_index + row.column_count;
    const Index after_log = Clamp(node.log().last_index() + 1, row.first_index, end);
    (view.style.labels_in_place ? DrawLabeledRowHead : DrawRowHead)(view, canvas, scene,
                                                                    placed_log);
    AnchorRow(view, scene, placed_log);
    // These pointers lie below the bar of the commitIndex, and the dot of a choice above its entry.
    PointAtEntries(view, canvas, placed_log, after_log, /*at_subjects=*/true);
    const std::size_t truncated_count = DrawLog(view, canvas, node, row);
    if (scene.shows_progress) DrawProgress(view, canvas, scene, placed_log, crossed_index);
    PointAtEntries(view, canvas, placed_log, after_log, /*at_subjects=*/false);
    DrawLossNote(view, canvas, scene, placed_log);
    return truncated_count;
}

// Draws the slots after the end of a log, and below its entries that are still growing. They are
// one strip if they include a band, or if a note is written on them.
void DrawEmptySlots(const PictureView& view, Canvas& canvas, const LogScene& scene,
                    const PlacedLog& placed_log) {
    const LogRowLayout& row = placed_log.row_layout;
    const raft::Log& log = placed_log.server->node().log();
    const Index end = row.first_index + scene.slot_count;
    Index first = std::max(log.last_index() + 1, row.first_index);
    if (row.end_lag > 0)
        first = IndexAt(row, ColumnLeftX(row, first) - row.end_lag).value_or(first);
    if (first >= end) return;
    const auto draw = [&](Index from, Index to) {
        const Rect box{{CellRect(view.theme, row, from).min.x, row.top_left.y},
                       {CellRect(view.theme, row, to).max.x, row.top_left.y + row.cell_height}};
        if (box.width() > 0) DrawEmptySlot(canvas, view.theme, box);
        view.ReportBackground(box);
    };
    if (scene.has_bands() || !row.earlier.LostIndexes(log).empty()) return draw(first, end - 1);
    for (Index index = first; index < end; ++index) draw(index, index);
}

// Highlights the entries that have changed. Those of neighboring rows share one rim.
void HighlightLogChanges(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    const Theme& theme = view.theme;
    const float height = scene.row.cell_height;
    const float margin = Clamp(height * 0.14F, 3 * theme.scale, 7 * theme.scale);
    const float radius = height * kEntryCornerRadius + margin;
    std::vector<Rect> boxes;
    for (const PlacedLog& log : scene.logs) {
        for (const Rect& box : ChangedBoxes(view, log.server->node(), log.row_layout)) {
            const Rect padded = box.Inset(-margin);
            const auto above = std::ranges::find_if(boxes, [&](const Rect& other) {
                return other.min.x == padded.min.x && other.max.x == padded.max.x &&
                       other.Inset(-margin).Overlaps(padded);
            });
            if (above == boxes.end()) {
                boxes.push_back(padded);
            } else {
                *above = Union(*above, padded);
            }
        }
    }
    for (const Rect& box : boxes) HighlightChange(view, canvas, box, radius);
}

// Draws what lies behind the entries: the shading of rows, the empty slots and the highlights.
void DrawRowBackgrounds(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    const Vec2 margin{scene.is_in_window ? view.theme.spacing.tight : 0,
                      std::min(scene.gap() * 0.4F, scene.font_size / 3)};
    for (const PlacedLog& log : scene.logs) {
        if (!log.is_shaded) continue;
        const float top = log.row_layout.top_left.y;
        const Rect row{Vec2{scene.left, top} - margin,
                       Vec2{scene.right, top + log.row_layout.cell_height} + margin};
        canvas.FillRect(row, view.theme.corner_radius_small, view.theme.down_fill);
        view.ReportBackground(row);
        NoteShown(view, LegendMark::kShadedRow);
    }
    for (const PlacedLog& log : scene.logs) DrawEmptySlots(view, canvas, scene, log);
    HighlightLogChanges(view, canvas, scene);
}

// Draws a partition between the rows if the rows of each side are adjacent. Returns whether they
// are.
bool DrawPartitionInLogs(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    if (sides.empty()) return true;
    std::set<std::size_t> seen_sides;
    std::vector<float> tops;  // Of the first row of each side.
    std::size_t previous = sides.size();
    for (const PlacedLog& log : scene.logs) {
        const std::size_t side = sides[SlotOf(view.cluster, log.server->id())];
        if (std::exchange(previous, side) == side) continue;
        if (!seen_sides.insert(side).second) return false;
        tops.push_back(log.row_layout.top_left.y);
    }
    for (std::size_t i = 1; i < tops.size(); ++i) {
        Vec2 start{scene.left, tops[i] - scene.gap() / 2};
        float right = scene.right;
        if (view.style.labels_in_place) {
            right = Clamp(scene.left + 10 * scene.font_size, right, scene.state_left);
            const char* const text = view.Say(_("partition", "in the timeline"));
            const TextStyle style{view.theme.alarm, scene.font_size};
            start = start + Vec2{scene.head_style.padding, -kPartitionRoom / 2};
            canvas.Text(start, text, style);
            start.x += canvas.MeasureText(text, style).x + view.theme.spacing.tight;
        }
        DrawPartitionLine(canvas, view.theme, start, {right, start.y}, scene.font_size / 2);
        NoteShown(view, LegendMark::kCut);
    }
    return true;
}

// Returns a line for each fault of the network that the rows do not show.
std::vector<std::string> CutTexts(const PictureView& view, bool shows_partition) {
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    std::vector<std::string> texts;
    for (const Slot from : ShownSlots(view)) {
        std::vector<raft::NodeId> own_side;
        std::map<std::string, std::vector<raft::NodeId>> peers_by_sign;
        for (const Slot to : ShownSlots(view)) {
            if (!sides.empty() && sides[from] != sides[to]) continue;
            own_side.push_back(NodeAt(to));
            if (from == to || !view.cluster.network().IsCut(NodeAt(from), NodeAt(to))) continue;
            const bool is_mutual = view.cluster.network().IsCut(NodeAt(to), NodeAt(from));
            if (!is_mutual || from < to)
                peers_by_sign[is_mutual ? " – " : " → "].push_back(NodeAt(to));
        }
        const auto name = [&](raft::NodeId id) { return view.translator.Server(id); };
        if (!shows_partition && sides[from] == from &&
            !SideOf(view.cluster, sides, from).has_majority)
            texts.push_back(view.translator.Say(_("cut off: {servers}"),
                                                {{"servers", raft::Join(own_side, ", ", name)}}));
        for (const auto& [sign, peers] : peers_by_sign)
            texts.push_back(view.translator.Say(
                _("link cut: {link}"),
                {{"link", name(NodeAt(from)) + sign + raft::Join(peers, ", ", name)}}));
    }
    return texts;
}

// Draws the bracket of the committed prefix, from y = `top`.
void DrawCommittedPrefix(const PictureView& view, Canvas& canvas, const LogScene& scene,
                         float top) {
    const Theme& theme = view.theme;
    const float left = CellRect(theme, scene.row, scene.row.first_index).min.x;
    const float right = CellRect(theme, scene.row, scene.committed_index).max.x;
    const float bottom = top + theme.spacing.tight;
    canvas.Polyline(
        std::array<Vec2, 4>{{{left, top}, {left, bottom}, {right, bottom}, {right, top}}},
        {theme.success, theme.normal_stroke});
    canvas.Text({(left + right) / 2, bottom + scene.font_size * 0.6F},
                view.Say(_("committed", "a log entry")),
                {theme.success, scene.font_size, FontKind::kRegular, Align::kCenter});
}

// Draws each running server's commitIndex as a bar, and labels the bottom one at y = `top`. If a
// line to that bar would cross tallies or a crashed server, the label has a sample bar instead.
void DrawLabeledCommitIndexes(const PictureView& view, Canvas& canvas, const LogScene& scene,
                              float top) {
    const Theme& theme = view.theme;
    std::optional<Vec2> end;
    for (const PlacedLog& log : scene.logs) {
        if (!log.server->up()) continue;
        const LogRowLayout& row = log.row_layout;
        const float x =
            ColumnLeftX(row, log.server->node().commit_index() + 1) - kCommitBarRoom / 2;
        end = Vec2{x, row.top_left.y + row.cell_height};
        canvas.Line({x, row.top_left.y}, *end, {theme.success, theme.thick_stroke});
    }
    if (!end) return;
    const TextStyle style{theme.success, scene.font_size};
    if (!scene.tallies.empty() || !scene.logs.back().server->up()) {
        const Vec2 at{scene.left + scene.head_style.padding, top + scene.font_size * 0.7F};
        const Vec2 half{0, scene.font_size / 2};
        canvas.Line(at - half, at + half, {theme.success, theme.thick_stroke});
        return canvas.Text(at + Vec2{theme.spacing.tight, 0}, "commitIndex", style);
    }
    const float width = canvas.MeasureText("commitIndex", style).x;
    canvas.Line(*end, {end->x, top + theme.spacing.tight}, {theme.success, theme.thin_stroke});
    canvas.Text(
        {std::min(end->x - width / 2, scene.body.max.x - width), top + scene.font_size * 0.9F},
        "commitIndex", style);
}

// Draws the committed prefix, partitions and cut links, between the rows and below them.
void DrawMarksOfCluster(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    if (scene.logs.empty()) return;
    const float line_height = scene.font_size * 1.5F;
    float top = scene.logs.back().row_layout.top_left.y + scene.row.row_pitch + 2;
    if (scene.committed_index >= scene.row.first_index) {
        DrawCommittedPrefix(view, canvas, scene, top);
        top += line_height;
    }
    if (!view.style.labels_in_place) {
        if (!view.Shows(Part::kRing)) DrawPartitionInLogs(view, canvas, scene);
        return;
    }
    if (!scene.tallies.empty()) top = scene.tally_box.max.y;
    if (!HidesCommitment(view)) {
        DrawLabeledCommitIndexes(view, canvas, scene, top);
        top += line_height;
    }
    const float left = scene.left + scene.head_style.padding;
    const TextStyle style{view.theme.alarm, scene.font_size};
    for (const std::string& text : CutTexts(view, DrawPartitionInLogs(view, canvas, scene))) {
        for (const auto line : WrapLines(FontOf(view.fonts, style.font), style.size, text,
                                         scene.header.max.x - left)) {
            canvas.Text({left, top + style.size / 2}, line, style);
            top += style.size;
        }
    }
}

constexpr std::size_t kStateItemsMax = 6;
using StateLine = std::vector<std::string>;  // Of `StateItems`.

// Returns as many values of `server` as fit on `max_lines` lines of `width`, and at least one.
std::vector<StateLine> StateLines(Canvas& canvas, const Server& server, const TextStyle& style,
                                  float width, std::size_t max_lines) {
    for (std::size_t count = kStateItemsMax;;) {
        std::vector<StateLine> lines;
        std::size_t placed_count = 0;
        float x = width;
        for (std::string& item : StateItems(server, count)) {
            const float item_width = canvas.MeasureText(item, style).x;
            x += style.size / 4 + item_width;  // At least a space.
            if (x > width && (count > 1 || lines.size() < max_lines)) {
                lines.emplace_back();
                x = item_width;
            }
            if (lines.size() > max_lines) break;
            lines.back().push_back(std::move(item));
            placed_count += 1;
        }
        if (lines.size() <= max_lines) return lines;
        count = std::min(count - 1, placed_count);
    }
}

// Draws `line` around `center`, and highlights the values of `server` that are new.
void DrawStateLine(const PictureView& view, Canvas& canvas, const Server& server,
                   const StateLine& line, Vec2 center, const TextStyle& style, float width) {
    const std::string text = raft::Join(line, " ");
    const float text_width = canvas.MeasureText(text, style).x;
    const bool has_changed = HasStateChanged(view, server);
    // Among other values, a highlight has only the space between them for its margin.
    constexpr float kLoneMarginEms = 0.35F;
    if (!has_changed || text_width > width || line.size() == 1)
        return DrawValue(view, canvas, center, Ellipsize(canvas, text, style, width), style,
                         has_changed, kLoneMarginEms);
    const StateLine earlier = StateItems(*ServerBeforeStep(view, server.id()), 2 * kStateItemsMax);
    const bool has_lost_key = earlier.size() > StateItems(server, 2 * kStateItemsMax).size();
    Vec2 at{center.x - text_width / 2, center.y};
    for (const std::string& item : line) {
        DrawValue(view, canvas, at, item, {style.color, style.size, style.font},
                  has_lost_key || (item != "…" && std::ranges::count(earlier, item) == 0));
        at.x += canvas.MeasureText(item + " ", style).x;
    }
}

// Draws the column of state machines, each in the row of the log that it executes.
void DrawStateMachines(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    const Theme& theme = view.theme;
    if (scene.logs.empty()) return;
    NoteShown(view, LegendMark::kStateColumn);
    const float height = scene.row.cell_height;
    const float rule_x = scene.state_left + scene.font_size * kStateRuleIndent;
    canvas.Line({rule_x, scene.logs.front().row_layout.top_left.y},
                {rule_x, scene.logs.back().row_layout.top_left.y + height},
                {theme.link_color, theme.thin_stroke});
    const float width = scene.state_width - scene.font_size;
    const float large_size = std::floor(std::min(height * 0.42F, width / 4));
    const TextStyle style{
        theme.text, std::max(scene.is_in_window ? large_size : 0, scene.font_size),
        view.style.labels_in_place ? FontKind::kRegular : FontKind::kSemiBold, Align::kCenter};
    for (const PlacedLog& log : scene.logs) {
        const std::vector<StateLine> lines =
            StateLines(canvas, *log.server, style, width, height >= 2 * style.size ? 2 : 1);
        Vec2 at{(rule_x + scene.state_left + scene.state_width) / 2,
                log.row_layout.top_left.y + height / 2};
        if (lines.empty()) {
            DrawValue(view, canvas, at,
                      log.server->up() || log.server->node().log().last_index() == 0
                          ? "–"
                          : StateMachineText(view, *log.server),
                      {theme.text_muted, style.size, FontKind::kRegular, Align::kCenter},
                      HasStateChanged(view, *log.server));
        }
        if (lines.size() == 2) at.y -= style.size / 2;
        for (const StateLine& line : lines) {
            DrawStateLine(view, canvas, *log.server, line, at,
                          FittedStyle(canvas, raft::Join(line, " "), style, width, scene.font_size),
                          width);
            at.y += style.size;
        }
    }
}

}  // namespace

void PaintLogHeader(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    const Theme& theme = view.theme;
    if (scene.title.height() > 0) {
        canvas.Text({scene.left, scene.title.min.y + scene.title.height() * 0.65F},
                    view.Say(_("Logs")), {theme.text, theme.font_size.body, FontKind::kSemiBold});
    }
    DrawLogHeader(view, canvas, scene.row, scene.last_numbered_index, scene.header,
                  scene.font_size);
    if (view.style.labels_in_place && view.request->shows_legend) {
        canvas.Text({scene.entries_left() - 2 * scene.head_style.padding, scene.header.center().y},
                    view.Say(_("index")),
                    {theme.text_muted, scene.font_size, FontKind::kRegular, Align::kRight});
    }
    if (scene.state_width == 0) return;
    const TextStyle style{theme.text_muted, scene.font_size, FontKind::kRegular, Align::kCenter};
    const char* const name = view.Say(_("State machine"));
    const bool fits = canvas.MeasureText(name, style).x + scene.font_size / 3 <= scene.state_width;
    canvas.Text(
        {scene.state_left + scene.state_width / 2 + scene.font_size * (kStateRuleIndent / 2),
         scene.header.center().y},
        fits ? name : view.Say(_("State", "a narrow column for the state machine")), style);
}

std::size_t PaintLogRows(const PictureView& view, Canvas& canvas, const LogScene& scene) {
    const std::optional<LogComparison>& comparison = scene.comparison;
    DrawRowBackgrounds(view, canvas, scene);
    std::size_t truncated_count = 0;
    for (const PlacedLog& log : scene.logs) {
        truncated_count += DrawLogRow(view, canvas, scene, log,
                                      comparison ? comparison->sender_log_index : std::nullopt);
    }
    DrawMarksOfCluster(view, canvas, scene);
    if (comparison)
        DrawComparison(view, canvas, *comparison, scene.logs, scene.gap(),
                       scene.font_size * kNameGap);
    if (scene.conflict) DrawConflict(view, canvas, *scene.conflict, scene.logs);
    if (scene.state_width > 0) DrawStateMachines(view, canvas, scene);
    return truncated_count;
}

void PaintLogFooter(const PictureView& view, Canvas& canvas, const LogScene& scene, float right) {
    constexpr float kWantedWidth = 42;  // Of the footer's line, in font sizes.
    DrawTallies(view, canvas, scene.tallies, scene.tally_box, scene.tally_line_count);
    if (scene.footer.height() <= 0) return;
    // The line begins below the names, unless it needs the margin of centered logs.
    const Vec2 start{Clamp(right - kWantedWidth * scene.font_size, scene.footer.min.x, scene.left),
                     scene.footer.center().y};
    if (scene.comparison && view.style.shows_all_checks)
        return DrawComparisonText(view, canvas, *scene.comparison, start, right, scene.font_size);
    if (scene.is_in_window)
        DrawLogsKey(view, canvas, start, right, scene.font_size, scene.used_marks, /*wraps=*/false);
}

void DrawLogsKey(const PictureView& view, Canvas& canvas, Vec2 start, float right, float size,
                 const LogColumns& used_marks, bool wraps) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.text_muted, size};
    Vec2 at = start;
    // Writes a label `label_offset` pixels after its mark and returns the mark's position.
    const auto write = [&](bool is_used, const std::string& text,
                           float label_offset) -> std::optional<Vec2> {
        if (!is_used) return std::nullopt;
        const float width = canvas.MeasureText(text, style).x;
        if (at.x + label_offset + width > right) {
            if (!wraps) return std::nullopt;
            if (at != start) at = {start.x, at.y + style.size * 1.05F};
        }
        canvas.Text(at + Vec2{label_offset, 0}, text, style);
        return std::exchange(at, at + Vec2{label_offset + width + theme.spacing.large, 0});
    };
    // These marks are the hardest to guess, so they come first if items may be omitted.
    const auto write_progress_marks = [&] {
        if (const auto mark = write(used_marks.has_progress_marks && used_marks.has_match_marks,
                                    "matchIndex", theme.spacing.small))
            DrawMatch(canvas, theme, *mark, kProgressMarkSize * theme.scale);
        if (const auto mark =
                write(used_marks.has_progress_marks, "nextIndex", theme.spacing.small))
            DrawNext(canvas, theme, *mark, kProgressMarkSize * theme.scale);
    };
    if (!wraps) write_progress_marks();
    if (const auto mark = write(used_marks.has_new_entries, view.Say(_("new entry")), size * 0.6F))
        HighlightChange(view, canvas, Rect{*mark, *mark}.Inset(-0.4F * size), size / 5);
    write(used_marks.has_skipped_entries && view.Shows(Part::kTerms),
          view.translator.Say(_("struck out: skipped, not executed")), 0);
    write(used_marks.has_shaded_rows, view.translator.Say(_("shaded row: no majority")), 0);
    // A figure without a commitIndex may have no solid entry.
    const LogColumns* const figure = view.style.shared_log_columns;
    write(used_marks.has_outlines && used_marks.has_dashed_entries,
          view.Say(figure != nullptr && !figure->has_commit_mark
                       ? _("dashed: not known to be committed")
                       : _("solid: this server knows it is committed")),
          0);
    write(used_marks.has_bare_terms && view.Shows(Part::kTerms),
          view.translator.Say(_("number in entry: term")), 0);
    write(used_marks.has_bands, view.translator.Say(_("ribbed band: more entries")), 0);
    write(used_marks.has_truncated_commands,
          view.translator.Say(_("commands shortened or omitted")), 0);
    if (const auto mark = write(used_marks.has_commit_mark, "commitIndex", theme.spacing.small)) {
        const Vec2 half{0, 7 * theme.scale};
        canvas.FillRect({*mark - half, *mark + half + Vec2{theme.thick_stroke, 0}}, 0, theme.text);
    }
    if (wraps) write_progress_marks();
}

}  // namespace render::views
