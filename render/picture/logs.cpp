// The logs view: a row per server and a column per index, with commit and replication progress.
//
// Figures and the screen size the rows and columns differently, and then share `DrawLogRows`.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "render/picture/annotations.h"
#include "render/picture/cluster_display.h"
#include "render/picture/log_row.h"
#include "render/picture/log_rules.h"
#include "render/picture/picture.h"
#include "render/picture/shapes.h"
#include "render/picture/symbols.h"

namespace render::views {

namespace {

using raft::Index;
using raft::sim::Server;
using Part = raft::sim::ScreenPart;

// Heights and widths as multiples of the smallest font size in the logs.
constexpr float kIndexRowHeight = 1.5F;
constexpr float kProjectedDigitSize = 3.4F;    // At this font size, a digit is over twice as high.
constexpr float kProjectedCellHeight = 3.72F;  // Enough for such a digit above a command.
constexpr float kNormalCellHeight = 2.5F;      // Enough for a term above a command.
constexpr float kCellHeightMin = 1.2F;         // The least at which a term is readable.
constexpr float kCommandPitchMin = 3.45F;      // Enough for "no-op".
constexpr float kNameGap = 0.8F;               // Between a server's name and its first entry.
constexpr float kFoldedBlockWidth = 3.5F;      // Enough for "term 12".
constexpr float kStateMachineWidth = 5.6F;     // Enough for "State machine" in a small font.
constexpr float kGroupNameWidth = 8.5F;        // For the name of a group, after the logs.
constexpr float kLabeledStripHeight = 1.9F;    // For a progress mark above its label.
constexpr float kGridColumnCount = 10;         // The columns of a grid, if they are legible.
// As multiples of the height of a cell.
constexpr float kRowGapMin = 0.14F;
constexpr float kRowGapMax = 0.32F;

// Where the parts of the logs are drawn. Lengths are in pixels.
struct LogsLayout {
    // The columns and the sizes of all rows; `top_left` is that of the top one.
    LogRowLayout row{};
    float font_size = 0;              // Of indexes, notes and the legend.
    float left = 0;                   // The left edge of the servers' names.
    float right = 0;                  // The right edge of the notes.
    float progress_strip_height = 0;  // Extra height below each row for matchIndex and nextIndex.
    // The summary of the entries before the first column; 0 and 0 if there is none.
    float fold_width = 0;
    std::size_t fold_block_count = 0;
    Index slot_count = 0;         // The columns in which a missing entry is drawn as an empty slot.
    bool shows_progress = false;  // Whether matchIndex and nextIndex are drawn.
    bool is_about_progress = false;  // Whether they are the subject, and so are large.
    bool shows_notes = true;         // Whether tallies and votes follow the logs.
    bool is_paper_style = false;     // Only names and entries, as in the figures of the Raft paper.
    bool scrolls = false;  // Otherwise all entries are drawn, and annotations may use the slots.
    std::vector<EarlierLog> earlier_logs{};        // By slot.
    std::set<raft::NodeId> overwritten_servers{};  // Their rows have tabs.
    float tab_room = 0;                            // Extra height above each of those rows.
    std::vector<PlacedLog> logs{};                 // From top to bottom.

    // The free height between two rows.
    [[nodiscard]] float gap() const {
        return row.row_pitch - row.cell_height - progress_strip_height;
    }
    // The x at which the entries begin, folded or not.
    [[nodiscard]] float entries_left() const { return row.top_left.x - fold_width; }
    // Whether each progress mark has its name and value below it.
    [[nodiscard]] bool labels_progress() const {
        return progress_strip_height >= font_size * kLabeledStripHeight;
    }
};

// Returns what the leader knows about `follower`; null if there is no leader, or it knows nothing.
const raft::Progress* LeaderProgressOf(const View& view, raft::NodeId follower) {
    const auto leader = view.cluster.leader();
    const auto* leader_state = leader ? view.cluster.server(*leader).node().leading() : nullptr;
    return leader_state != nullptr ? leader_state->ProgressOf(follower) : nullptr;
}

// Returns whether the script's page asks for matchIndex and nextIndex.
bool AsksForProgress(const View& view) {
    const auto& parts = view.app_state.narration.visible_parts;
    return parts && std::ranges::count(*parts, Part::kProgress) > 0 && view.Shows(Part::kProgress);
}

// Returns the first column that `log` needs. Its compacted entries share one, unless the script has
// left them out, or they are few enough to keep theirs, where the snapshot shows its contents.
Index FirstColumnOf(const View& view, const raft::Log& log) {
    constexpr Index kSnapshotColumnsMax = 8;
    const bool keeps_columns = log.base().index <= kSnapshotColumnsMax;
    return std::max(keeps_columns ? 1 : log.base().index, view.cluster.omitted_entry_count() + 1);
}

// Divides `height` among `rows` rows, with cells from `min_height` to `max_height` high. The
// progress strip grows only by what cells of height `preferred_height` leave, unless it is the
// subject.
void FitRows(LogsLayout& layout, float height, float rows, float min_height, float preferred_height,
             float max_height) {
    const float height_in_cells = rows * (1 + kRowGapMin);
    if (layout.is_about_progress) {
        layout.progress_strip_height =
            Clamp(height / rows * 0.44F, layout.font_size, layout.font_size * 4);
        // The labels come before tall cells, but not before legible ones.
        const float labeled_height = layout.font_size * kLabeledStripHeight;
        const bool labels_fit = height / rows - labeled_height >= min_height * (1 + kRowGapMin);
        if (!layout.labels_progress())
            layout.progress_strip_height = labels_fit ? labeled_height : layout.font_size;
    } else if (layout.shows_progress) {
        const float marks_height =
            std::max(layout.font_size * 0.6F - preferred_height * kRowGapMin, 0.0F);
        layout.progress_strip_height = Clamp((height - preferred_height * height_in_cells) / rows,
                                             marks_height, layout.font_size * 1.1F);
    }
    LogRowLayout& row = layout.row;
    row.cell_height = Clamp((height - layout.progress_strip_height * rows) / height_in_cells,
                            min_height, max_height);
    row.row_pitch =
        Clamp(height / rows, row.cell_height * (1 + kRowGapMin) + layout.progress_strip_height,
              row.cell_height * (1 + kRowGapMax) + layout.progress_strip_height);
}

// Makes the rows with tabs higher, unless their cells can spare that height. Returns the sum.
float MakeRoomForTabs(LogsLayout& layout) {
    constexpr float kSparingHeightMin = 3.2F;  // Leaves room for a term above a command.
    const bool can_spare = layout.row.cell_height >= layout.font_size * kSparingHeightMin;
    layout.tab_room = can_spare ? 0 : layout.font_size * kTabHeight;
    layout.row.tab_font_size = layout.font_size;
    layout.row.tab_overhang = can_spare ? layout.font_size * 0.22F : layout.tab_room;
    return layout.tab_room * static_cast<float>(layout.overwritten_servers.size());
}

// Notes in `columns` what the log of `server` has gained and lost since `earlier`.
void NoteChanges(const Server& server, const EarlierLog& earlier, LogColumns& columns) {
    constexpr Index kComparedMax = 1000;  // No picture has space for more.
    if (earlier.log == nullptr) return;
    const raft::Log& log = server.node().log();
    const Index last = std::max(log.last_index(), earlier.log->last_index());
    for (Index index = last; index > last - std::min(last, kComparedMax); --index) {
        columns.has_new_entries |= earlier.IsNew(log, index);
        if (!earlier.IsLost(log, index)) continue;
        columns.has_lost_entries = true;
        columns.first_index = std::min(columns.first_index, index);
        columns.last_index = std::max(columns.last_index, index);
        if (index <= log.last_index()) columns.overwritten_servers.insert(server.id());
    }
}

// Returns the pitch at which the highest term has the font size `row.fonts.min_term`.
float PitchForTerms(const View& view, Canvas& canvas, const LogRowLayout& row) {
    constexpr float kShareOfPitch = 0.73F;
    const TextStyle style{{}, std::min(row.fonts.min_term, row.cell_height), FontKind::kSemiBold};
    const std::string widest(std::to_string(view.cluster.highest_term()).size(), '0');
    return canvas.MeasureText(widest, style).x / kShareOfPitch;
}

// Stacks the rows of the servers that are shown, always in the order of their numbers.
void PlaceLogs(const View& view, LogsLayout& layout) {
    LogRowLayout row = layout.row;
    for (const Slot slot : ShownSlots(view)) {
        if (layout.overwritten_servers.contains(NodeAt(slot))) row.top_left.y += layout.tab_room;
        row.earlier = layout.earlier_logs[slot];
        layout.logs.push_back({&view.cluster.servers()[slot], row});
        row.top_left.y += row.row_pitch;
    }
}

// ---- The head of a row: the server's name, role and currentTerm ----

struct RowHeadStyle {
    TextStyle name{};
    TextStyle term{};
    bool stacked = false;  // The term is below the name, not beside it.
    float padding = 0;
};

RowHeadStyle HeadStyleOf(const View& view, const LogsLayout& layout) {
    const float height = layout.row.cell_height;
    const bool stacked = !layout.is_paper_style && height >= layout.font_size * 2.2F;
    const float term_font_size = std::max(layout.font_size, std::round(height * 0.22F));
    const float name_font_size = stacked
                                     ? std::max(term_font_size * 1.2F, std::round(height * 0.36F))
                                     : Clamp(height, layout.font_size, layout.font_size * 1.24F);
    return {{view.theme.text, name_font_size, FontKind::kSemiBold},
            {view.theme.text_muted, term_font_size},
            stacked,
            layout.is_paper_style ? 0 : term_font_size * 0.3F};
}

// Returns "term 2", or "t2" beside the name. A lesson may not have introduced terms yet.
std::string HeadTermText(const View& view, const LogsLayout& layout, bool stacked,
                         const std::string& number) {
    if (layout.is_paper_style || !view.Shows(Part::kTerms)) return "";
    return stacked ? view.translator.Say(_("term {term}"), {{"term", number}}) : "t" + number;
}

float RowHeadWidth(const View& view, Canvas& canvas, const LogsLayout& layout) {
    const RowHeadStyle style = HeadStyleOf(view, layout);
    float name_width = 0;
    for (const Slot slot : ShownSlots(view)) {
        name_width = std::max(
            name_width, canvas.MeasureText(view.translator.Server(NodeAt(slot)), style.name).x);
    }
    name_width += style.name.size * (style.stacked ? 0.9F : 1.1F);  // The role icon.
    const std::string widest_term(std::to_string(view.cluster.highest_term()).size(), '0');
    const float term_width =
        canvas.MeasureText(HeadTermText(view, layout, style.stacked, widest_term), style.term).x;
    return (style.stacked ? std::max(name_width, term_width) : name_width + term_width) +
           2 * style.padding;
}

// Marks `box` if the user has selected `target`.
void MarkSelection(const View& view, Canvas& canvas, const Target& target, const Rect& box) {
    if (view.IsSelected(target))
        DrawSelection(view, canvas, target, box.Inset(-2 * view.theme.scale));
}

// Points at the entry in `box` if the lesson does. An outline would say that it is committed.
void MarkHighlight(const View& view, Canvas& canvas, const Target& target, const Rect& box) {
    const Theme& theme = view.theme;
    if (!view.IsHighlighted(target) ||
        std::ranges::count(view.app_state.narration.selected_targets, target) > 0)
        return;
    const float side = std::min(box.width(), box.height());
    const float width = Clamp(side * 0.06F, theme.normal_stroke, theme.thick_stroke);
    for (const float layers : {1.0F, 2.0F, 3.0F}) {
        canvas.StrokeRect(box.Inset(-width * layers), side * 0.12F + width * layers,
                          {theme.accent.WithAlpha(0.2F), width * layers});
    }
    const float size = std::max(side * 0.18F, 6 * theme.scale);
    const Vec2 tip{box.center().x, box.min.y + size * 0.45F};
    DrawArrowHead(canvas, tip - Vec2{0, 1}, tip, size, 0.8F, theme.text);
}

// A leader's head is solid, and a stale leader's has a rim, like their discs in the cluster.
void DrawRowHead(const View& view, Canvas& canvas, const LogsLayout& layout, const PlacedLog& log) {
    const Theme& theme = view.theme;
    const Server& server = *log.server;
    RowHeadStyle style = HeadStyleOf(view, layout);
    const raft::Term current_term = server.node().current_term();
    // An exercise hides a server's state by leaving the server crashed and empty.
    const bool hides_term = !server.up() && current_term == 0;
    const std::string term =
        hides_term ? "" : HeadTermText(view, layout, style.stacked, TermNumber(view, current_term));
    const bool two_lines = style.stacked && !term.empty();
    const float y = log.row_layout.top_left.y + log.row_layout.cell_height / 2;
    const float half = std::min(log.row_layout.cell_height,
                                style.name.size + style.term.size + 2 * style.padding) /
                       2;
    const float name_gap = layout.is_paper_style ? 0 : layout.font_size * kNameGap;
    const Rect box{{layout.left, y - half}, {layout.entries_left() - name_gap, y + half}};
    Color icon_color = theme.Term(HueOf(ColorTermOf(view, current_term))).outline;
    if (!layout.is_paper_style && IsStaleLeader(view, server)) {
        canvas.StrokeRect(box, style.padding * 1.4F, {icon_color, theme.normal_stroke});
    } else if (!layout.is_paper_style && RoleOf(server) == DisplayRole::kLeader) {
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
    if (!two_lines) style.term.align = Align::kRight;
    canvas.Text(
        two_lines ? Vec2{at.x, y + style.name.size * 0.46F} : Vec2{box.max.x - style.padding, y},
        term, style.term);
    if (!layout.is_paper_style && IsViolating(view, server.id())) {
        DrawIcon(canvas, Icon::kWarning, {box.max.x + name_gap * 0.6F, y}, layout.font_size * 0.85F,
                 theme.alarm);
    }
    MarkSelection(view, canvas, {TargetKind::kServer, SlotOf(view.cluster, server.id()), 0}, box);
}

// ---- Rows ----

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
std::vector<Index> NextIndexTrail(const View& view, raft::NodeId leader,
                                  const raft::Progress& progress) {
    constexpr std::size_t kEventsMax = 600;  // Bounds the search in a busy cluster.
    std::vector<Index> trail{progress.next_index};
    if (progress.state != raft::ProgressState::kProbe ||
        &view.cluster != &view.app_state.history.cluster())
        return trail;
    const auto& events = view.app_state.recent_events.major_events();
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
        const float to = ColumnLeftX(row, trail[i - 1]) + row.column_pitch / 2 + depth;
        const float from = std::min(ColumnLeftX(row, trail[i]) + row.column_pitch / 2,
                                    ColumnLeftX(row, last_column + 1));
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
void DrawLabeledProgress(const View& view, Canvas& canvas, const LogsLayout& layout,
                         const LogRowLayout& row, const raft::Progress& progress) {
    const Theme& theme = view.theme;
    const float size = std::floor(std::min(layout.progress_strip_height / kLabeledStripHeight,
                                           (layout.right - layout.left) / 14));
    const float mark_y = row.top_left.y + row.cell_height + size * 0.5F;
    const auto x_of = [&](Index index) {
        return Clamp(ColumnLeftX(row, index) + row.column_pitch / 2,
                     row.top_left.x - layout.font_size * kNameGap / 2, layout.right);
    };
    const float match_x = x_of(progress.match_index);
    const float next_x = x_of(progress.next_index);
    DrawTrail(canvas, theme, row, NextIndexTrail(view, *view.cluster.leader(), progress),
              mark_y - size * 0.1F, std::min(size * 0.4F, row.column_pitch / 4));
    DrawMatch(canvas, theme, {match_x, mark_y}, size * 0.5F);
    DrawNext(canvas, theme, {next_x, mark_y}, size * 0.7F);
    const std::string match = "matchIndex = " + std::to_string(progress.match_index);
    const std::string next = "nextIndex = " + std::to_string(progress.next_index);
    const TextStyle match_style{theme.success, std::max(std::round(size * 0.8F), layout.font_size),
                                FontKind::kSemiBold};
    const TextStyle next_style{theme.accent, size, FontKind::kSemiBold};
    const float match_width = canvas.MeasureText(match, match_style).x + size * 0.6F;
    const float next_width = canvas.MeasureText(next, next_style).x;
    // The labels are centered on their marks, and move apart equally if they would overlap.
    const float overlap = std::max((match_width + next_width) / 2 - (next_x - match_x), 0.0F);
    const float next_left = Clamp(next_x + (overlap - next_width) / 2, layout.left + match_width,
                                  layout.right - next_width);
    const float match_left =
        Clamp(match_x - match_width / 2 + size * 0.3F, layout.left, next_left - match_width);
    canvas.Text({match_left, mark_y + size * 0.85F}, match, match_style);
    canvas.Text({next_left, mark_y + size * 0.85F}, next, next_style);
}

// Draws the leader's matchIndex and nextIndex for a server below its log. Column `crossed_index`
// has no label, because the line of a comparison runs there.
void DrawProgress(const View& view, Canvas& canvas, const LogsLayout& layout, const PlacedLog& log,
                  std::optional<Index> crossed_index) {
    const Theme& theme = view.theme;
    const LogRowLayout& row = log.row_layout;
    const raft::Progress* const progress = LeaderProgressOf(view, log.server->id());
    // The slides of one cluster share their layout, but not their marks.
    if (progress == nullptr || !view.Shows(Part::kProgress)) return;
    if (layout.labels_progress()) return DrawLabeledProgress(view, canvas, layout, row, *progress);
    const float y = row.top_left.y + row.cell_height +
                    std::max(layout.progress_strip_height / 2, 4 * theme.scale);
    const auto mark = [&](Index index, const char* name, const char* short_name, Color color,
                          auto draw) {
        if (index < row.first_index || index >= row.first_index + row.column_count) return;
        const float left = ColumnLeftX(row, index);
        const TextStyle style{color, layout.font_size, FontKind::kSemiBold};
        const float icon = 12 * theme.scale;
        if (index == crossed_index)
            return draw(canvas, theme, Vec2{left + icon / 2, y}, 8 * theme.scale);
        for (const char* const text : {name, short_name, ""}) {
            const float width = icon + canvas.MeasureText(text, style).x;
            if (*text != 0 && (width > row.column_pitch ||
                               layout.progress_strip_height < layout.font_size * 0.9F))
                continue;
            const float x = left + (row.column_pitch - width) / 2;
            draw(canvas, theme, Vec2{x + icon / 2, y}, 8 * theme.scale);
            return canvas.Text({x + icon, y}, text, style);
        }
    };
    const Index next_index = progress->next_index;
    // Index 0 has no column, so its mark stands below the server's name.
    if (progress->match_index == 0 && layout.progress_strip_height >= layout.font_size * 0.9F) {
        const float icon_width = 12 * theme.scale;
        const TextStyle style{theme.success, layout.font_size, FontKind::kSemiBold};
        const float available = ColumnLeftX(row, next_index) - layout.left - icon_width;
        const char* const text =
            canvas.MeasureText("matchIndex 0", style).x <= available ? "matchIndex 0" : "0";
        DrawMatch(canvas, theme, {layout.left + icon_width / 2, y}, 8 * theme.scale);
        canvas.Text({layout.left + icon_width, y}, text, style);
    }
    mark(progress->match_index, "matchIndex", "match", theme.success, DrawMatch);
    mark(progress->next_index, "nextIndex", "next", theme.accent, DrawNext);
}

// Anchors a server at its row, and the slots of that row that hold no entry.
void AnchorRow(const View& view, const LogsLayout& layout, const PlacedLog& placed_log,
               const Rect& line) {
    const raft::Log& log = placed_log.server->node().log();
    const LogRowLayout& row = placed_log.row_layout;
    view.AnchorAt(line, placed_log.server->id());
    for (Index index = row.first_index; index < row.first_index + row.column_count; ++index) {
        if (index >= log.first_index() && index <= log.last_index()) continue;
        view.AnchorAt(CellRect(view.theme, row, index), placed_log.server->id(), index);
        if (!layout.scrolls) view.report->anchors.back().is_empty_slot = index > log.last_index();
    }
}

// Draws one row without its note. Returns the result of `DrawLog`.
std::size_t DrawLogRow(const View& view, Canvas& canvas, const LogsLayout& layout,
                       const PlacedLog& placed_log, std::optional<Index> crossed_index) {
    const Theme& theme = view.theme;
    const LogRowLayout& row = placed_log.row_layout;
    const raft::Node& node = placed_log.server->node();
    const Index end = row.first_index + row.column_count;
    const Index after_log = Clamp(node.log().last_index() + 1, row.first_index, end);
    const Rect line{{layout.left, row.top_left.y},
                    {ColumnLeftX(row, after_log), row.top_left.y + row.cell_height}};
    // This keeps braces below the marks.
    if (layout.shows_progress && !layout.scrolls)
        view.ReportBackground(
            {line.min, {layout.right, line.max.y + layout.progress_strip_height}});
    // A snapshot that reaches into the columns is one block, which also covers the folded entries.
    const bool spans_fold = layout.fold_width > 0 && node.log().base().index >= row.first_index;
    if (layout.fold_width > 0 && !spans_fold) {
        DrawFoldedEntries(view, canvas, node, layout.row.first_index, layout.fold_block_count,
                          {{layout.entries_left(), line.min.y},
                           {layout.row.top_left.x - theme.spacing.tight, line.max.y}},
                          layout.font_size);
    }
    DrawRowHead(view, canvas, layout, placed_log);
    AnchorRow(view, layout, placed_log, line);
    // While the columns scroll, the first one is partly hidden.
    const bool scrolling = row.top_left.x < layout.row.top_left.x;
    if (scrolling) {
        const float left = spans_fold ? layout.entries_left() : layout.row.top_left.x;
        canvas.PushClip({{left, row.top_left.y - row.row_pitch},
                         {layout.right, row.top_left.y + row.row_pitch}});
    }
    const std::size_t truncated_count = DrawLog(
        view, canvas, node, row,
        spans_fold ? std::optional(layout.entries_left() + theme.spacing.hairline) : std::nullopt);
    if (layout.shows_progress) DrawProgress(view, canvas, layout, placed_log, crossed_index);
    for (Index index = std::max(row.first_index, node.log().first_index()); index < after_log;
         ++index) {
        const Target target{TargetKind::kEntry, SlotOf(view.cluster, node.id()), index};
        MarkHighlight(view, canvas, target, CellRect(theme, row, index));
        MarkSelection(view, canvas, target, CellRect(theme, row, index));
    }
    if (scrolling) canvas.PopClip();
    return truncated_count;
}

// Returns the box for the note of a row, if it has one. A tally follows the entry that it counts.
// Votes line up after column `last`, where no line of a comparison crosses them.
std::optional<Rect> NoteBoxOf(const View& view, const LogsLayout& layout,
                              const PlacedLog& placed_log, Index last) {
    if (!layout.shows_notes || !HasLogNote(view, *placed_log.server)) return std::nullopt;
    const LogRowLayout& row = placed_log.row_layout;
    const raft::Node& node = placed_log.server->node();
    const Index end = row.first_index + row.column_count;
    if (node.leading() != nullptr) {
        last = node.log().last_index();
        if (last < row.first_index || last >= end) return std::nullopt;
        while (row.earlier.IsLost(node.log(), last + 1)) ++last;
    }
    const float left =
        ColumnLeftX(row, Clamp(last + 1, row.first_index, end)) + layout.font_size / 3;
    return Rect{{left, row.top_left.y}, {layout.right, row.top_left.y + row.cell_height}};
}

// Draws the slots after the end of a log, up to its `note`.
void DrawEmptySlots(const View& view, Canvas& canvas, const LogsLayout& layout,
                    const PlacedLog& placed_log, const std::optional<Rect>& note) {
    const LogRowLayout& row = placed_log.row_layout;
    const Index last_index = placed_log.server->node().log().last_index();
    // The row then says where its log ends.
    if (last_index > 0 && last_index < row.first_index) return;
    for (Index index = std::max(last_index + 1, row.first_index);
         index < row.first_index + layout.slot_count; ++index) {
        const Rect box = CellRect(view.theme, row, index);
        if (note && box.Overlaps(*note)) return;
        if (box.min.x >= layout.row.top_left.x) DrawEmptySlot(canvas, view.theme, box);
    }
}

// Returns the servers whose rows are shaded, because their side of a partition has no majority.
std::vector<raft::NodeId> ShadedServers(const View& view) {
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    std::vector<raft::NodeId> servers;
    if (sides.empty() || !view.style.shows_majorities) return servers;
    for (const Slot slot : ShownSlots(view)) {
        if (!SideOf(view.cluster, sides, sides[slot]).has_majority) servers.push_back(NodeAt(slot));
    }
    return servers;
}

// Draws what lies behind the entries: the shading of rows, and the band of committed columns from
// `corner`. Returns whether a row is shaded.
bool DrawRowBackgrounds(const View& view, Canvas& canvas, const LogsLayout& layout, Vec2 corner) {
    const auto shaded = layout.is_paper_style ? std::vector<raft::NodeId>() : ShadedServers(view);
    const Vec2 margin{layout.scrolls ? view.theme.spacing.tight : 0,
                      std::min(layout.gap() * 0.4F, layout.font_size / 3)};
    for (const PlacedLog& log : layout.logs) {
        if (!raft::Contains(shaded, log.server->id())) continue;
        const float top = log.row_layout.top_left.y;
        const Rect row{Vec2{layout.left, top} - margin,
                       Vec2{layout.right, top + log.row_layout.cell_height} + margin};
        canvas.FillRect(row, view.theme.corner_radius_small, view.theme.down_fill);
        view.ReportBackground(row);
    }
    DrawCommittedBand(view, canvas, layout.logs, corner);
    return !shaded.empty();
}

// Draws all rows, the latest commit and `comparison`. `last` is the last column in use.
// Returns how many commands were shortened or omitted.
std::size_t DrawLogRows(const View& view, Canvas& canvas, const LogsLayout& layout, Index last,
                        const std::optional<LogComparison>& comparison) {
    std::size_t truncated_count = 0;
    for (const PlacedLog& log : layout.logs) {
        const std::optional<Rect> note = NoteBoxOf(view, layout, log, last);
        if (layout.slot_count > 0) DrawEmptySlots(view, canvas, layout, log, note);
        truncated_count += DrawLogRow(view, canvas, layout, log,
                                      comparison ? comparison->sender_log_index : std::nullopt);
        if (note && !DrawLogNote(view, canvas, *log.server, *note, layout.font_size))
            view.ReportOmittedLabels(1);
    }
    MarkLatestCommit(view, canvas, layout.logs);
    if (comparison) {
        DrawComparison(view, canvas, *comparison, layout.logs, layout.gap(),
                       layout.font_size * kNameGap);
    }
    const LogRowLayout& row = layout.row;
    if (const auto conflict =
            ConflictIn(view, row.first_index, row.first_index + row.column_count - 1))
        DrawConflict(view, canvas, *conflict, layout.logs);
    return truncated_count;
}

// Draws the key to the marks in `used_marks`, at font size `size`. Items beyond `right` go to the
// next line if it `wraps`, and are otherwise omitted.
void DrawLogsKey(const View& view, Canvas& canvas, Vec2 start, float right, float size,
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
            DrawMatch(canvas, theme, *mark, 8 * theme.scale);
        if (const auto mark =
                write(used_marks.has_progress_marks, "nextIndex", theme.spacing.small))
            DrawNext(canvas, theme, *mark, 8 * theme.scale);
    };
    if (!wraps) write_progress_marks();
    if (const auto mark = write(used_marks.has_new_entries, view.Say(_("new entry")), size * 0.6F))
        DrawNewMark(canvas, theme, *mark, size * 0.36F);
    write(used_marks.has_lost_entries, view.Say(_("red, struck out: deleted")), 0);
    write(used_marks.has_skipped_entries && view.Shows(Part::kTerms),
          view.translator.Say(_("struck out: skipped, not executed")), 0);
    write(used_marks.has_shaded_rows, view.translator.Say(_("shaded row: no majority")), 0);
    write(used_marks.has_outlines && used_marks.has_dashed_entries,
          view.translator.Say(_("solid: this server knows it is committed")), 0);
    write(used_marks.has_entries && view.Shows(Part::kTerms),
          view.translator.Say(_("number in entry: term")), 0);
    write(used_marks.has_truncated_commands,
          view.translator.Say(_("commands shortened or omitted")), 0);
    if (const auto mark = write(used_marks.has_commit_mark, "commitIndex", theme.spacing.small)) {
        const Vec2 half{0, 7 * theme.scale};
        canvas.FillRect({*mark - half, *mark + half + Vec2{theme.thick_stroke, 0}}, 0, theme.text);
    }
    if (const auto mark = write(used_marks.has_commit_mark && used_marks.has_outlines,
                                view.Say(_("committed")), size * 1.2F)) {
        DrawBandPart(canvas, theme,
                     {*mark - Vec2{0, size * 0.45F}, *mark + Vec2{size * 0.9F, size * 0.45F}});
    }
    if (wraps) write_progress_marks();
}

// ---- All entries in the shared columns of a figure, or an error if they do not fit ----

// The sizes in print, in drawing units. They suit its text, and do not grow with the figure.
constexpr float kPrintedCellHeight = 29;  // Enough for a term above a command.
constexpr float kPrintedTermHeight = 16;  // Enough for a term alone.
constexpr float kPrintedTermPitch = 19;
constexpr float kPrintedRowGap = 2.5F;

// Returns whether a figure is in the compact style of the Raft paper.
bool IsBareFigure(const View& view) {
    return SettingsOf(view).hides_commands && view.style.shared_log_columns->slide_size.x == 0;
}

// Returns whether a figure draws comparisons, tallies and votes. They would compete with the
// script's own annotations.
bool ShowsRulesInFigure(const View& view) {
    return view.report->annotations.empty() && !IsBareFigure(view);
}

// Extends the figure's shared columns to cover this cluster's logs.
void WidenColumns(const View& view, Canvas& canvas, LogColumns& log_columns) {
    constexpr float kMessageArrowWidth = 135;  // With its fields.
    constexpr Index kMeasuredMax = 1000;       // No figure has space for more.
    const TextStyle label_style{{}, view.theme.font_size.tiny};
    const bool shows_commit = view.Shows(Part::kCommit);
    const std::vector<EarlierLog> earlier_logs = EarlierLogsOf(view);
    for (const Server& server : view.cluster.servers()) {
        const raft::Node& node = server.node();
        const raft::Log& log = node.log();
        // Compacted entries share one column. One more after the leader's log is for nextIndex.
        const bool is_leader = view.Shows(Part::kProgress) && view.cluster.leader() == server.id();
        if (is_leader)
            log_columns.last_index = std::max(log_columns.last_index, log.last_index() + 1);
        log_columns.has_progress_marks |= is_leader;
        if (IsHidden(view, server.id())) continue;
        NoteChanges(server, earlier_logs[SlotOf(view.cluster, server.id())], log_columns);
        const raft::Progress* const progress = LeaderProgressOf(view, server.id());
        // Print has no room for the mark of index 0.
        log_columns.has_match_marks |=
            progress != nullptr && (progress->match_index > 0 || log_columns.slide_size.x > 0);
        if (log.last_index() > 0)
            log_columns.first_index = std::min(log_columns.first_index, FirstColumnOf(view, log));
        log_columns.last_index = std::max(log_columns.last_index, log.last_index());
        if (ShowsRulesInFigure(view) && HasLogNote(view, server))
            log_columns.note_width =
                std::max(log_columns.note_width,
                         LogNoteWidth(view, canvas, label_style.size) + label_style.size / 3);
        log_columns.has_commit_mark |= shows_commit && node.commit_index() > 0;
        const Index last = std::min(log.last_index(), log.first_index() + kMeasuredMax);
        for (Index index = log.first_index(); index <= last; ++index) {
            if (raft::sim::IsHole(log.At(index))) continue;
            const EntryCell cell = CellOf(view, node, index);
            log_columns.label_width =
                std::max(log_columns.label_width, canvas.MeasureText(cell.label, label_style).x);
            log_columns.has_entries = view.Shows(Part::kTerms);
            log_columns.has_outlines |= shows_commit;
            log_columns.has_dashed_entries |= shows_commit && !cell.is_known_committed;
            log_columns.has_skipped_entries |= cell.was_skipped;
        }
    }
    log_columns.has_shaded_rows |= !IsBareFigure(view) && !ShadedServers(view).empty();
    // For the bracket of a conflict.
    if (!view.cluster.violations().empty())
        log_columns.note_width = std::max(log_columns.note_width, 1.6F * label_style.size);
    log_columns.row_count = std::max(log_columns.row_count, ShownSlots(view).size());
    // Annotations may refer to empty slots beyond all logs.
    for (const raft::sim::Annotation* annotation : view.report->annotations) {
        if (annotation->kind == raft::sim::Annotation::Kind::kArrow &&
            annotation->arrow_targets.empty())
            log_columns.margin_right = std::max(log_columns.margin_right, kMessageArrowWidth);
        log_columns.has_notes |=
            annotation->kind != raft::sim::Annotation::Kind::kBrace && !annotation->text.empty();
        for (const auto* targets : {&annotation->targets, &annotation->arrow_targets}) {
            for (const auto& entry : targets->entries) {
                log_columns.last_index = std::max(log_columns.last_index, entry.index);
                if (entry.index > 0)
                    log_columns.first_index = std::min(log_columns.first_index, entry.index);
            }
        }
    }
    log_columns.margin_right = std::max(log_columns.margin_right, WidthOfSideBraces(view, canvas));
}

// Returns the distance between `count` columns of a figure in width `available`. Commands come
// first, then the notes after the logs; annotations get their space unless that would crowd the
// terms.
float FigurePitch(const View& view, const LogsLayout& layout, float available, float count) {
    constexpr float kCommandPitchMax = 130;  // Longer commands are omitted.
    constexpr float kTermPitchPreferred = 17;
    const LogColumns& log_columns = *view.style.shared_log_columns;
    const float spare_width = available - kTermPitchPreferred * count;
    view.report->is_crowded = spare_width < log_columns.margin_right;
    const float annotation_width = Clamp(spare_width, 0.0F, log_columns.margin_right);
    const float reserved_width =
        std::max(annotation_width, Clamp(spare_width, 0.0F, log_columns.note_width));
    const float full_pitch =
        Clamp(log_columns.label_width + 12, kPrintedCellHeight * 1.1F, kCommandPitchMax);
    if (log_columns.slide_size.x == 0) {
        const float pitch = (available - reserved_width) / count;
        if (layout.row.fonts.command > 0) {
            view.report->is_crowded |= pitch < full_pitch;
            return full_pitch * count <= available - annotation_width ? full_pitch : pitch;
        }
        // The texts of annotations need the rest more than the terms do.
        const float wanted =
            std::max(log_columns.has_notes ? kTermPitchPreferred : kPrintedTermPitch,
                     log_columns.full_size_column_pitch);
        view.report->is_crowded |= pitch < kTermPitchPreferred;
        return std::min(pitch, wanted);
    }
    // A slide leaves the rest of `available` to the cluster, unless the terms would have to shrink.
    const float slide_width =
        std::min(available, log_columns.slide_size.x - (layout.row.top_left.x - layout.left));
    const float min_pitch =
        std::min(log_columns.full_size_column_pitch, (available - reserved_width) / count);
    return Clamp((slide_width - reserved_width) / count, min_pitch,
                 std::max({full_pitch, layout.row.cell_height * 1.3F, min_pitch}));
}

// Lays out the columns and the sizes of the rows. Returns nullopt if not even the terms fit.
std::optional<LogsLayout> FigureLogsLayout(const View& view, Canvas& canvas, const Rect& area,
                                           bool shows_commands) {
    const Theme& theme = view.theme;
    LogColumns& log_columns = *view.style.shared_log_columns;
    const float font_size = theme.font_size.tiny;
    LogsLayout layout{
        .font_size = font_size,
        .left = area.min.x + (log_columns.has_progress_marks ? theme.spacing.hairline : 0),
        .shows_progress = log_columns.has_progress_marks,
        .is_about_progress = log_columns.has_progress_marks && log_columns.slide_size.x > 0,
        .shows_notes = ShowsRulesInFigure(view),
        .is_paper_style = IsBareFigure(view),
        .earlier_logs = EarlierLogsOf(view),
        .overwritten_servers = log_columns.overwritten_servers};
    LogRowLayout& row = layout.row;
    row.first_index = std::min(log_columns.first_index, log_columns.last_index);
    row.column_count = log_columns.last_index - row.first_index + 1;
    row.fonts.command = shows_commands ? font_size : 0;
    if (log_columns.slide_size.x > 0) {
        row.fonts.min_term = font_size * kProjectedDigitSize;
        // The line below the rows describes a comparison.
        FitRows(layout, log_columns.slide_size.y - font_size * (kIndexRowHeight + 1.2F),
                static_cast<float>(log_columns.row_count), font_size * kCellHeightMin,
                font_size * kProjectedCellHeight, font_size * 5);
    } else {
        row.cell_height = shows_commands ? kPrintedCellHeight : kPrintedTermHeight;
        row.fonts.min_term = theme.font_size.small;
        layout.progress_strip_height = log_columns.has_progress_marks ? 9 : 0;
        row.row_pitch = row.cell_height + layout.progress_strip_height + kPrintedRowGap;
    }
    MakeRoomForTabs(layout);
    log_columns.full_size_column_pitch =
        std::max(log_columns.full_size_column_pitch, PitchForTerms(view, canvas, row));
    log_columns.name_width = std::max(log_columns.name_width, RowHeadWidth(view, canvas, layout));
    row.top_left = {
        layout.left + log_columns.name_width + (layout.is_paper_style ? 0 : font_size * kNameGap),
        area.min.y + font_size * (layout.is_paper_style ? 1.3F : kIndexRowHeight)};
    const float available = area.max.x - row.top_left.x - theme.spacing.hairline;
    row.column_pitch = FigurePitch(view, layout, available, static_cast<float>(row.column_count));
    if (log_columns.slide_size.x > 0 && shows_commands) FitCommands(row, font_size);
    // In print, the cells are low if not even a short command such as "x=1" fits.
    if (log_columns.slide_size.x == 0 && shows_commands && row.column_pitch < 2.3F * font_size) {
        auto terms_only = FigureLogsLayout(view, canvas, area, false);
        view.report->is_crowded = true;
        return terms_only;
    }
    layout.right = std::min(ColumnLeftX(row, log_columns.last_index + 1) + log_columns.note_width +
                                theme.spacing.hairline,
                            area.max.x);
    const TextStyle style{{}, theme.font_size.small, FontKind::kSemiBold};
    const float min_pitch =
        canvas.MeasureText(std::to_string(view.cluster.highest_term()), style).x + 4;
    if (row.column_pitch >= min_pitch) return layout;
    view.report->fit_error = raft::FormatText(
        _("the logs need {needed} columns, but only {room} fit at this width; choose a wider "
          "figure or an earlier time"),
        {{"needed", row.column_count},
         {"room", static_cast<Index>(std::max(available / min_pitch, 0.0F))}});
    return std::nullopt;
}

// Moves rows down to make room for the braces below the rows above them.
void MakeRoomForBraces(const View& view, Canvas& canvas, LogsLayout& layout, float width) {
    std::vector<float>& margins_below = view.style.shared_log_columns->margin_below;
    margins_below.resize(std::max(margins_below.size(), view.cluster.servers().size()));
    // A brace is placed at the anchors of its row, which only drawing that row records.
    DisplayList scratch_canvas(canvas);
    float shift = 0;
    for (PlacedLog& log : layout.logs) {
        log.row_layout.top_left.y += shift;
        if (!view.report->annotations.empty()) DrawLogRow(view, scratch_canvas, layout, log, {});
        const float next_row_y = log.row_layout.top_left.y + log.row_layout.row_pitch;
        float& extra_margin = margins_below[SlotOf(view.cluster, log.server->id())];
        for (const Rect& brace : AreasOfBracesBelow(view, canvas, width))
            extra_margin =
                std::max(extra_margin, brace.max.y + view.theme.spacing.tight - next_row_y);
        shift += extra_margin;
    }
}

void DrawWholeLogs(const View& view, const Rect& area, LogColumns& columns) {
    FigurePanel& panel = *view.report;
    ImguiCanvas canvas = WindowCanvas(view);
    const auto comparison = ShowsRulesInFigure(view) ? ComparisonInFocus(view) : std::nullopt;
    if (comparison)
        columns.last_index = std::max(columns.last_index, comparison->receiver_log_index);
    WidenColumns(view, canvas, columns);
    const bool has_commands = columns.label_width > 0 || columns.slide_size.x > 0;
    auto layout =
        FigureLogsLayout(view, canvas, area, has_commands && !SettingsOf(view).hides_commands);
    if (!layout) return;
    PlaceLogs(view, *layout);
    // The same panel may have been used to measure the logs at another time.
    const auto forget_anchors = [&] {
        panel.anchors.clear();
        panel.background_rects.clear();
    };
    forget_anchors();
    MakeRoomForBraces(view, canvas, *layout, area.width());
    forget_anchors();
    const Vec2 corner{layout->row.top_left.x, std::round(area.min.y + layout->font_size)};
    DrawLogHeader(view, canvas, layout->row, columns.last_index, {area.min, corner},
                  {corner.x, corner.x}, layout->font_size);
    DrawRowBackgrounds(view, canvas, *layout, corner);
    const std::size_t truncated_count =
        DrawLogRows(view, canvas, *layout, columns.last_index, comparison);
    if (!SettingsOf(view).hides_commands) panel.omitted_command_count = truncated_count;
    if (!comparison || layout->logs.empty()) return;
    const float y = layout->logs.back().row_layout.top_left.y + layout->row.row_pitch +
                    layout->font_size * 0.6F;
    // Many rows can fill a slide down to its key.
    if (columns.slide_size.x > 0 && y > area.min.y + columns.slide_size.y) return;
    const float right = columns.slide_size.x > 0
                            ? std::max(layout->right, area.min.x + columns.slide_size.x)
                            : area.max.x;
    DrawComparisonText(view, canvas, *comparison, {layout->left, y}, right, layout->font_size);
}

// ---- Logs that scroll ----

// What the logs on screen remember between frames.
struct LogsState {
    // One server's row.
    struct Row {
        raft::EntryId last_entry{};  // The end of its log in the previous frame.
        Index first_arriving_index = 0;
        float arrival_progress = 1;
        Index commit_index = 0;  // Its commitIndex in the previous frame.
        Index previous_commit_index = 0;
        float commit_animation_progress = 1;
        raft::sim::EventId deletion = 0;  // The latest that has been shown.
        float loss_progress = 1;
    };

    // Set by scrolling; otherwise the newest entries are shown.
    std::optional<Index> scrolled_first_index{};
    // The first column while a comparison lies before the newest entries, and the last index then.
    std::optional<Index> comparison_first_index{};
    Index comparison_last_index = 0;

    // The values that glide to their targets, as of frame `last_drawn_frame`.
    int last_drawn_frame = -1;
    Rect area{};
    std::uint64_t restart_count = 0;
    float cell_height = 0;
    float row_pitch = 0;
    float column_pitch = 0;
    float head_width = 0;
    float left_margin = 0;
    Index shown_first_index = 1;
    // Columns by which the view is still to the right of `shown_first_index`.
    float scroll_offset = 0;
    std::vector<Row> rows{};
};

// Draws a scrollable range of indices of all logs.
class LogsWindow {
  public:
    LogsWindow(const View& view, const Rect& area)
        : view_(view),
          style_(view.style),
          theme_(view.theme),
          state_(view.SessionViewState<LogsState>()),
          area_(area),
          comparison_(ComparisonInFocus(view)) {
        layout_.is_about_progress = AsksForProgress(view);
        layout_.shows_progress =
            layout_.is_about_progress || (view.Shows(Part::kProgress) && style_.shows_progress);
        // The outline of a group would run through the notes.
        layout_.shows_notes = std::ranges::none_of(view.app_state.annotations, [](const auto* one) {
            return one->kind == raft::sim::Annotation::Kind::kGroup;
        });
        layout_.scrolls = true;
        layout_.earlier_logs = EarlierLogsOf(view);
        LogColumns changes{.last_index = 0};
        for (const Server& server : view.cluster.servers()) {
            if (IsHidden(view, server.id())) continue;
            last_index_ = std::max(last_index_, server.node().log().last_index());
            oldest_index_ = std::min(oldest_index_, FirstColumnOf(view, server.node().log()));
            NoteChanges(server, layout_.earlier_logs[SlotOf(view.cluster, server.id())], changes);
        }
        layout_.overwritten_servers = changes.overwritten_servers;
        last_index_ = std::max(last_index_, changes.last_index);
        if (comparison_) last_index_ = std::max(last_index_, comparison_->receiver_log_index);
        oldest_index_ =
            std::min(oldest_index_, std::max(last_index_, view.cluster.omitted_entry_count() + 1));
        const std::uint64_t restart_count = view.app_state.history.restart_count();
        animates_ = style_.glides && state_.area == area &&
                    state_.last_drawn_frame == ImGui::GetFrameCount() - 1 &&
                    state_.restart_count == restart_count;
        state_.last_drawn_frame = ImGui::GetFrameCount();
        state_.area = area;
        state_.restart_count = restart_count;
        ImguiCanvas canvas = WindowCanvas(view);
        LayOutRows();
        LayOutColumns(canvas);
        Scroll();
    }

    void Draw() {
        ImguiCanvas canvas = WindowCanvas(view_);
        if (title_height_ > 0) {
            canvas.Text({layout_.left, area_.min.y + title_height_ * 0.65F}, view_.Say(_("Logs")),
                        {theme_.text, theme_.font_size.body, FontKind::kSemiBold});
        }
        LogRowLayout header = ScrolledRow(layout_.row);
        header.column_count = std::max(header.column_count, layout_.slot_count);
        DrawLogHeader(view_, canvas, header,
                      std::max(LastColumn(), header.first_index + layout_.slot_count - 1),
                      {{area_.min.x, body_.min.y - layout_.font_size * 1.15F}, body_.min},
                      {layout_.entries_left(), layout_.row.top_left.x}, layout_.font_size);
        if (state_machines_left_) {
            canvas.Text(
                {(*state_machines_left_ + body_.max.x) / 2, body_.min.y - layout_.font_size * 0.5F},
                view_.Say(_("State machine")),
                {theme_.text_muted, layout_.font_size * 0.86F, FontKind::kRegular, Align::kCenter});
        }
        DrawRows();
        // Annotations may also use the margins above and below the rows.
        if (FigurePanel* const panel = view_.report; panel != nullptr && panel->bounds)
            panel->bounds = Union(*panel->bounds, area_);
        if (footer_height_ == 0) return;
        const float y = body_.max.y + footer_height_ / 2;
        const float right = DrawTools(canvas, {area_.max.x - theme_.spacing.medium, y});
        // The line begins below the names, unless it needs the margin of centered logs.
        const Vec2 start{Clamp(right - 42 * layout_.font_size, area_.min.x + theme_.spacing.medium,
                               layout_.left),
                         y};
        if (comparison_ && style_.shows_all_checks)
            return DrawComparisonText(view_, canvas, *comparison_, start, right, layout_.font_size);
        DrawLogsKey(view_, canvas, start, right, layout_.font_size,
                    {.has_entries = last_index_ > 0 && view_.Shows(Part::kTerms),
                     .has_commit_mark = last_index_ > 0 && view_.Shows(Part::kCommit),
                     .has_progress_marks = layout_.shows_progress && !layout_.labels_progress(),
                     .has_match_marks = true,
                     .has_outlines = last_index_ > 0 && !HidesCommitment(view_),
                     .has_dashed_entries = true,
                     .has_skipped_entries = ShowsSkippedEntry(),
                     .has_shaded_rows = has_shaded_rows_},
                    /*wraps=*/false);
    }

  private:
    [[nodiscard]] bool HasConfiguration() const {
        for (const Slot slot : ShownSlots(view_)) {
            const raft::Log& log = view_.cluster.servers()[slot].node().log();
            for (Index index = std::max(oldest_index_, log.first_index());
                 index <= log.last_index(); ++index) {
                if (log.At(index).configuration() != nullptr) return true;
            }
        }
        return false;
    }

    [[nodiscard]] bool ShowsSkippedEntry() const {
        const LogRowLayout& row = layout_.row;
        for (const PlacedLog& log : layout_.logs) {
            for (Index index = row.first_index; index < row.first_index + row.column_count;
                 ++index) {
                if (index > log.server->node().log().base().index && log.server->WhySkipped(index))
                    return true;
            }
        }
        return false;
    }

    // Moves `value` toward `target`, and returns it. It has arrived once it is within `tolerance`.
    float EaseToward(float& value, float target, float tolerance) const {
        constexpr float kRate = 11;  // Per second; the distance shrinks to 5% in about 0.3 s.
        value = target + (value - target) * std::exp(-kRate * ImGui::GetIO().DeltaTime);
        if (!animates_ || std::abs(value - target) < tolerance) value = target;
        if (value != target) view_.ui.needs_another_frame = true;
        return value;
    }

    // The leader's nextIndex needs a column after its log.
    [[nodiscard]] Index LastColumn() const {
        return last_index_ + (layout_.shows_progress ? 1 : 0);
    }

    void LayOutRows() {
        const float font_size = layout_.font_size = style_.log_font_size;
        const auto rows = static_cast<float>(std::max<std::size_t>(ShownSlots(view_).size(), 1));
        const float header_height = layout_.font_size * (kIndexRowHeight + 0.25F);
        // Give up the footer if that saves the rows from scrolling, or if the panel is very low.
        const float footer_height =
            std::max(layout_.font_size * 1.5F, style_.shows_controls ? 26 * theme_.scale : 0);
        const float spare_height =
            area_.height() - header_height - rows * (1 + kRowGapMin) * font_size * kCellHeightMin;
        const bool needs_room = spare_height >= 0 || area_.height() < 5 * footer_height;
        footer_height_ = needs_room && spare_height < footer_height && !view_.ui.logs_show_progress
                             ? 0
                             : footer_height;
        const float title_height = theme_.font_size.body * 1.4F;
        const bool has_title =
            area_ == style_.titled_log_area && spare_height >= footer_height + title_height;
        title_height_ = has_title ? title_height : 0;
        const float height = area_.height() - title_height_ - header_height - footer_height_;
        // Rows that nobody can scroll may be lower.
        const float min_height = font_size * kCellHeightMin * (style_.shows_controls ? 1 : 0.7F);
        const float max_height = Clamp(area_.width() / (style_.stretches_entries ? 6.5F : 10),
                                       font_size * kProjectedCellHeight, font_size * 7);
        FitRows(layout_, height, rows, min_height,
                font_size * (style_.has_large_terms ? kProjectedCellHeight : kNormalCellHeight),
                max_height);
        LogRowLayout& row = layout_.row;
        row.fonts.min_term = style_.has_large_terms ? font_size * kProjectedDigitSize : 0;
        row.cell_height = EaseToward(state_.cell_height, row.cell_height, 0.3F);
        row.row_pitch = EaseToward(state_.row_pitch, row.row_pitch, 0.1F);
        rows_height_ = row.row_pitch * rows + MakeRoomForTabs(layout_);
        const bool centers_rows = style_.stretches_entries || style_.has_large_terms;
        const float vertical_margin = centers_rows ? std::max(height - rows_height_, 0.0F) / 2 : 0;
        body_ = {
            {area_.min.x, std::round(area_.min.y + title_height_ + vertical_margin +
                                     layout_.font_size * (kIndexRowHeight - 0.25F))},
            {area_.max.x - theme_.spacing.tight, area_.max.y - vertical_margin - footer_height_}};
        layout_.left = area_.min.x + theme_.spacing.medium;
        layout_.right = area_.max.x - theme_.spacing.medium;
        if (!style_.logs_show_state_machines) return;
        state_machines_left_ = body_.max.x - kStateMachineWidth * font_size;
        layout_.left = area_.min.x + theme_.spacing.small;
        layout_.right = *state_machines_left_ - theme_.spacing.tight;
    }

    // Returns whether all `count` columns should be shown even at the cost of their commands.
    // Lessons, videos and examples refer to entries that nobody would scroll to.
    [[nodiscard]] bool PrefersAllColumns(float count) const {
        constexpr float kShortCountMax = 13;  // Figure 7, and a column for nextIndex.
        if (style_.stretches_entries) return true;
        if (!style_.shows_controls) return count <= 2 * kShortCountMax;
        const bool is_example = SettingsOf(view_).given_log_length > 0 ||
                                view_.app_state.narration.state != Narration::State::kInactive;
        return is_example && count <= kShortCountMax;
    }

    // Returns the pitch at which a term and a short command are readable.
    [[nodiscard]] float LegiblePitch(Canvas& canvas) const {
        const LogRowLayout& row = layout_.row;
        const float font_size = layout_.font_size;
        const float pitch =
            std::max(font_size * kCommandPitchMin, PitchForTerms(view_, canvas, row));
        const bool is_low = !style_.stretches_entries && row.cell_height < font_size * 2.3F;
        return std::max(pitch, is_low ? row.cell_height + font_size * 2.9F : 0);
    }

    // Moves the logs to the middle. The columns that an example is likely to add are counted in
    // advance, so that a new entry rarely moves the others.
    void Center(float columns, float note_width) {
        LogRowLayout& row = layout_.row;
        const std::size_t given_length = SettingsOf(view_).given_log_length;
        const std::size_t expected_length = given_length > 0 ? given_length + 1 : 3;
        const float spare_width = layout_.right - row.top_left.x - columns * row.column_pitch;
        float unused_width =
            std::max(static_cast<float>(expected_length) - columns, 0.0F) * row.column_pitch;
        // If they do not fit, they will move the others anyway.
        if (unused_width > spare_width) unused_width = 0;
        const float margin =
            std::max(std::min((spare_width - unused_width) / 2, spare_width - note_width), 0.0F);
        const float shift = std::round(EaseToward(state_.left_margin, margin, 0.3F));
        layout_.left += shift;
        layout_.right -= std::max(shift - note_width, 0.0F);
        row.top_left.x += shift;
    }

    // Returns the width that is wanted after the logs: for their notes, or for the names of groups.
    [[nodiscard]] float WantedNoteWidth(Canvas& canvas) const {
        if (!layout_.shows_notes) return kGroupNameWidth * layout_.font_size;
        if (!view_.Shows(Part::kCommit) && !view_.Shows(Part::kVotes)) return 0;
        return LogNoteWidth(view_, canvas, layout_.font_size) + layout_.font_size / 3;
    }

    // Without a grid, widens the columns until they fill the width or are much wider than high. If
    // they do not fit, the oldest are folded.
    void LayOutColumns(Canvas& canvas) {
        const bool has_grid = !style_.stretches_entries;
        LogRowLayout& row = layout_.row;
        const float font_size = layout_.font_size;
        row.top_left.x = layout_.left + layout_.font_size * kNameGap +
                         EaseToward(state_.head_width, RowHeadWidth(view_, canvas, layout_), 0.3F);
        const auto count =
            static_cast<float>(std::max(LastColumn(), oldest_index_) - oldest_index_ + 1);
        const float legible_pitch = LegiblePitch(canvas);
        float available = std::max(layout_.right - row.top_left.x, 1.0F);
        const bool shows_all = count * 15 * theme_.scale <= available && PrefersAllColumns(count);
        const bool fits = count * legible_pitch <= available;
        const float grid_width = available;
        // The notes get what these columns leave. A lesson's text names the commands, and may refer
        // to the notes, which keep their room if the commands cannot have theirs.
        const float commands_width = has_grid ? 0 : count * PitchForCommands(canvas);
        const float needed_width =
            std::max({shows_all ? count * 22 * theme_.scale : 0,
                      has_grid ? (fits ? count : 5) * legible_pitch : 0,
                      commands_width * 0.85F <= available ? commands_width : 0});
        const float note_width = Clamp(available - needed_width, 0.0F, WantedNoteWidth(canvas));
        available -= note_width;
        // A drawing may have any terms, and so has no runs of them to summarize.
        if (!shows_all && (has_grid ? !fits : count * legible_pitch > available) &&
            !view_.cluster.is_draw_only()) {
            const float block_width = layout_.font_size * kFoldedBlockWidth;
            const float block_count = Clamp(std::floor(available / block_width / 4.5F), 1.0F, 3.0F);
            layout_.fold_block_count = static_cast<std::size_t>(block_count);
            layout_.fold_width = block_count * block_width + layout_.font_size;
            row.top_left.x += layout_.fold_width;
            available = std::max(available - layout_.fold_width, 1.0F);
        }
        // A grid fills the width. The notes lie on its empty slots, until the logs need those.
        const float usual_pitch = std::max(
            legible_pitch,
            has_grid ? std::min(grid_width / kGridColumnCount, row.cell_height * 1.5F) : 0);
        const auto count_within = [&](float width) {
            return std::max(std::floor(width / usual_pitch + 0.01F), 1.0F);
        };
        const float slots = count_within(grid_width);
        const float columns =
            shows_all || (has_grid && fits) ? count : std::min(count_within(available), count);
        layout_.slot_count =
            has_grid ? static_cast<Index>(fits ? std::max(slots, columns) : columns) : 0;
        const float max_aspect_ratio = shows_all && !has_grid && HasConfiguration() ? 3.4F
                                       : layout_.labels_progress()                  ? 2.4F
                                                                                    : 1.5F;
        const float max_pitch =
            has_grid ? grid_width / slots
                     : std::max({row.cell_height * max_aspect_ratio, font_size * 6, legible_pitch});
        row.column_pitch =
            EaseToward(state_.column_pitch, std::min(available / columns, max_pitch), 0.1F);
        row.column_count = static_cast<Index>(columns);
        if (!has_grid && !state_machines_left_) Center(columns, note_width);
        row.cell_height = std::min(
            row.cell_height, std::max(row.column_pitch * 1.6F, font_size * kProjectedCellHeight));
        if (SettingsOf(view_).hides_commands) return;
        FitCommands(row, font_size);
        const bool is_cramped = row.cell_height < font_size * kNormalCellHeight &&
                                row.column_pitch < row.cell_height + font_size * kCommandPitchMin;
        if (style_.stretches_entries && is_cramped) ShrinkCommands(canvas);
    }

    // Returns the pitch at which the commands fit beside their terms in a small font; 0
    // if the cells are high enough for two lines.
    [[nodiscard]] float PitchForCommands(Canvas& canvas) const {
        constexpr Index kMeasuredMax = 12;  // No phone has room for more.
        const float height = layout_.row.cell_height;
        if (SettingsOf(view_).hides_commands || height >= layout_.font_size * kNormalCellHeight)
            return 0;
        const TextStyle style{{}, BesideFontSize()};
        float width = height + 2 * style.size;
        for (const Server& server : view_.cluster.servers()) {
            const raft::Log& log = server.node().log();
            const Index count = std::min<Index>(log.last_index(), kMeasuredMax);
            for (Index index = std::max(log.first_index(), log.last_index() + 1 - count);
                 index <= log.last_index(); ++index) {
                const std::string command = CellOf(view_, log.At(index)).label;
                // A long command may shrink further.
                width =
                    std::max(width, 0.8F * height + 0.9F * canvas.MeasureText(command, style).x);
            }
        }
        return width + theme_.spacing.small;
    }

    // Returns the least font size at which a command stands beside its term, not below it.
    [[nodiscard]] float BesideFontSize() const {
        return std::max(layout_.font_size * 0.8F, layout_.row.cell_height / 2.25F);
    }

    // The commands stay beside their terms for as long as they fit there.
    void ShrinkCommands(Canvas& canvas) {
        LogRowLayout& row = layout_.row;
        const float font_size = layout_.font_size;
        const bool fits_beside = row.column_pitch + 0.5F >= PitchForCommands(canvas);
        row.fonts.min_command =
            Clamp(std::floor(row.cell_height / kNormalCellHeight), font_size * 0.72F, font_size);
        row.fonts.command = fits_beside ? BesideFontSize() : row.fonts.min_command;
        // A cell that is too low for two lines has more room beside its term if it is lower still.
        const float height =
            CellRect(theme_, row, row.first_index).width() - 2 * row.fonts.command - 0.1F;
        if (row.cell_height < 2.3F * row.fonts.command && height >= font_size * kCellHeightMin)
            row.cell_height = std::min(row.cell_height, height);
    }

    // Draws the column of state machines, each in the row of the log that it executes.
    void DrawStateMachines(Canvas& canvas) const {
        for (const PlacedLog& log : layout_.logs) {
            const float top = log.row_layout.top_left.y;
            const Rect box{{*state_machines_left_, top},
                           {body_.max.x - 1, top + log.row_layout.cell_height}};
            FramedRect(canvas, box, theme_.corner_radius, theme_.panel_fill,
                       {theme_.no_term_hue.outline, theme_.thin_stroke});
            const std::string text = StateMachineText(view_, *log.server);
            const bool has_values =
                log.server->up() && !log.server->state_machine().values().empty();
            const TextStyle style{has_values ? theme_.text : theme_.text_muted, layout_.font_size,
                                  has_values ? FontKind::kSemiBold : FontKind::kRegular,
                                  Align::kCenter};
            canvas.Text(box.center(), text,
                        FittedStyle(canvas, text, style, box.width() - theme_.spacing.tight, 1));
        }
    }

    // Shows the newest entries, unless the user has scrolled or a comparison lies before them.
    void Scroll() {
        LogRowLayout& row = layout_.row;
        const Index newest_first_index =
            std::max(LastColumn(), oldest_index_) + 1 - row.column_count;
        // Staying there between the rounds of a log repair keeps the view from swinging.
        if (view_.app_state.focused_event == nullptr || state_.comparison_last_index != last_index_)
            state_.comparison_first_index.reset();
        if (comparison_) {
            const Index index = comparison_->receiver_log_index;
            state_.comparison_first_index =
                Clamp(state_.comparison_first_index.value_or(newest_first_index),
                      index + 2 - std::min(index + 2, row.column_count), index);
            state_.comparison_last_index = last_index_;
        }
        row.first_index = Clamp(state_.scrolled_first_index.value_or(
                                    state_.comparison_first_index.value_or(newest_first_index)),
                                oldest_index_, newest_first_index);
        if (row.first_index == oldest_index_ && layout_.fold_width > 0) {
            row.column_count = std::min(
                row.column_count + static_cast<Index>(layout_.fold_width / row.column_pitch),
                LastColumn() + 1 - oldest_index_);
            row.top_left.x -= std::exchange(layout_.fold_width, 0.0F);
        }
        const double index_delta =
            static_cast<double>(state_.shown_first_index) - static_cast<double>(row.first_index);
        state_.scroll_offset += static_cast<float>(index_delta);
        state_.shown_first_index = row.first_index;
        if (std::abs(state_.scroll_offset) > static_cast<float>(row.column_count))
            state_.scroll_offset = 0;
        EaseToward(state_.scroll_offset, 0, 0.01F);
    }

    // Returns `row` as far as it has scrolled; it may then start left of the first column. While
    // the columns move, one that does not fit yet is left out.
    [[nodiscard]] LogRowLayout ScrolledRow(LogRowLayout row) const {
        if (state_.scroll_offset != 0) {
            const double first = std::max(
                static_cast<double>(row.first_index) + static_cast<double>(state_.scroll_offset),
                1.0);
            row.first_index = static_cast<Index>(first);
            row.top_left.x -= static_cast<float>(first - std::floor(first)) * row.column_pitch;
            row.column_count += 1;
        }
        const float fitting_columns =
            std::max((body_.max.x - row.top_left.x) / row.column_pitch, 0.0F);
        row.column_count = std::min(row.column_count, static_cast<Index>(fitting_columns));
        return row;
    }

    [[nodiscard]] bool MoreLeft() const { return layout_.row.first_index > oldest_index_; }
    [[nodiscard]] bool MoreRight() const {
        return layout_.row.first_index + layout_.row.column_count <= last_index_;
    }

    void DrawRows() {
        BeginPanel("###log-rows", body_, style_.log_background, true);
        layout_.row.top_left.y = ImGui::GetCursorScreenPos().y + layout_.font_size / 2;
        // Without the last gap, so that rounding does not add a scrollbar.
        const float height = layout_.font_size / 2 + rows_height_ - 2;
        ImGui::InvisibleButton("###log-cells", {body_.width(), std::max(height, 1.0F)});
        PlaceLogs(view_, layout_);
        if (ImGui::IsItemHovered()) HandlePointer(height <= body_.height());
        state_.rows.resize(view_.cluster.servers().size());
        for (PlacedLog& log : layout_.logs) {
            LogsState::Row& state = state_.rows[SlotOf(view_.cluster, log.server->id())];
            log.row_layout = ScrolledRow(log.row_layout);
            AnimateArrival(log, state);
            AnimateLoss(log, state);
            AnimateCommit(log, state);
        }
        if (style_.has_all_tab_stops && style_.shows_controls) AddTabStops();
        std::erase_if(layout_.logs, [&](const PlacedLog& log) {
            return log.row_layout.top_left.y + log.row_layout.row_pitch < body_.min.y ||
                   log.row_layout.top_left.y > body_.max.y;
        });
        ImguiCanvas canvas = WindowCanvas(view_);
        has_shaded_rows_ =
            DrawRowBackgrounds(view_, canvas, layout_, {layout_.entries_left(), body_.min.y});
        const bool omits_commands =
            DrawLogRows(view_, canvas, layout_, last_index_, comparison_) > 0;
        if (state_machines_left_) DrawStateMachines(canvas);
        EndPanel();
        if (omits_commands && style_.stretches_entries && !SettingsOf(view_).hides_commands)
            DrawHoveredCommand();
    }

    // Shows only the command, because an entry's usual tooltip could give an answer away.
    void DrawHoveredCommand() const {
        const Target& target = view_.ui.hovered_target;
        if (!view_.shows_tooltips || target.kind != TargetKind::kEntry) return;
        const raft::Node& node = view_.cluster.servers()[target.id].node();
        const std::string command = CellOf(view_, node, target.secondary_id).label;
        if (!command.empty()) DrawTooltip(view_, std::vector{command});
    }

    // Picks the server as an answer or, if the page accepts actions, opens its menu at `at`.
    void ActivateRowHead(Slot slot, Vec2 at) const {
        const Target target{TargetKind::kServer, slot, 0};
        if (style_.selects_on_click || !style_.accepts_actions)
            return view_.PostIntent(Select{target});
        view_.ui.OpenMenu(target, at);
    }

    // Lets the keyboard pick entries, and also servers if the cluster is not shown.
    void AddTabStops() const {
        const bool picks_servers = view_.AsksFor(TargetKind::kServer) || style_.accepts_actions;
        for (const PlacedLog& placed_log : layout_.logs) {
            const LogRowLayout& row = placed_log.row_layout;
            const Slot slot = SlotOf(view_.cluster, placed_log.server->id());
            const std::string number = std::to_string(slot + 1);
            const Rect row_header{{layout_.left, row.top_left.y},
                                  {layout_.entries_left(), row.top_left.y + row.cell_height}};
            MarkIfActionTarget(view_, {TargetKind::kServer, slot, 0}, row_header);
            if (picks_servers && !view_.Shows(Part::kRing) &&
                AddTabStop(("###server-" + number).c_str(), row_header).activated)
                ActivateRowHead(slot, row_header.max);
            const raft::Log& log = placed_log.server->node().log();
            for (Index index = std::max(row.first_index, log.first_index());
                 view_.AsksFor(TargetKind::kEntry) && index <= log.last_index() &&
                 index < row.first_index + row.column_count;
                 ++index) {
                const std::string id = "###entry-" + number + "-" + std::to_string(index);
                if (AddTabStop(id.c_str(), CellRect(theme_, row, index)).activated)
                    view_.PostIntent(Select{{TargetKind::kEntry, slot, index}});
            }
        }
    }

    // Animates the entries that a follower has just received.
    void AnimateArrival(PlacedLog& log, LogsState::Row& state) const {
        const raft::Node& node = log.server->node();
        const raft::EntryId previous_last_entry =
            std::exchange(state.last_entry, node.log().last());
        const bool in_focus = comparison_ && comparison_->receiver == node.id();
        if (previous_last_entry != state.last_entry && node.leading() == nullptr &&
            (view_.app_state.playing || in_focus)) {
            state.first_arriving_index = previous_last_entry.index + 1;
            state.arrival_progress = 0;
        }
        log.row_layout.first_arriving_index = state.first_arriving_index;
        log.row_layout.arrival_progress = EaseToward(state.arrival_progress, 1, 0.05F);
    }

    // Animates the overwritten entries leaving their row.
    void AnimateLoss(PlacedLog& log, LogsState::Row& state) const {
        constexpr float kSeconds = 1.4F;
        const raft::sim::EventId deletion = log.row_layout.earlier.deletion;
        if (std::exchange(state.deletion, deletion) < deletion) state.loss_progress = 0;
        state.loss_progress =
            animates_ ? std::min(state.loss_progress + ImGui::GetIO().DeltaTime / kSeconds, 1.0F)
                      : 1;
        if (state.loss_progress < 1) view_.ui.needs_another_frame = true;
        log.row_layout.loss_progress = state.loss_progress;
    }

    // Animates the bar moving to a higher commitIndex.
    void AnimateCommit(PlacedLog& log, LogsState::Row& state) const {
        const Index previous_commit_index =
            std::exchange(state.commit_index, log.server->node().commit_index());
        if (previous_commit_index != state.commit_index) {
            state.previous_commit_index = std::min(previous_commit_index, state.commit_index);
            state.commit_animation_progress = 0;
        }
        log.row_layout.previous_commit_index = state.previous_commit_index;
        log.row_layout.commit_animation_progress =
            EaseToward(state.commit_animation_progress, 1, 0.01F);
    }

    void HandlePointer(bool rows_fit) {
        // The horizontal or shifted wheel scrolls the indices; so does the plain wheel if all rows
        // fit.
        const ImGuiIO& io = ImGui::GetIO();
        float wheel_delta = io.MouseWheelH;
        if (rows_fit || io.KeyShift) wheel_delta += io.MouseWheel;
        if (wheel_delta > 0 && MoreLeft())
            state_.scrolled_first_index = layout_.row.first_index - 1;
        if (wheel_delta < 0 && MoreRight())
            state_.scrolled_first_index = layout_.row.first_index + 1;

        const Vec2 p = FromImgui(ImGui::GetMousePos());
        const auto placed_log = std::ranges::find_if(layout_.logs, [&](const PlacedLog& log) {
            return p.y >= log.row_layout.top_left.y &&
                   p.y < log.row_layout.top_left.y + log.row_layout.row_pitch;
        });
        if (placed_log == layout_.logs.end()) return;
        const raft::NodeId id = placed_log->server->id();
        const Slot slot = SlotOf(view_.cluster, id);
        const bool clicked = ImGui::IsItemClicked();
        const float column = (p.x - layout_.row.top_left.x) / layout_.row.column_pitch;
        if (p.x < layout_.entries_left() && clicked) ActivateRowHead(slot, p);
        // A click on the folded entries shows the latest of them.
        if (p.x >= layout_.entries_left() && column < 0 && clicked) {
            state_.scrolled_first_index =
                layout_.row.first_index -
                std::min(layout_.row.first_index, layout_.row.column_count);
        }
        if (column < 0 || column >= static_cast<float>(layout_.row.column_count)) return;
        const Index index = layout_.row.first_index + static_cast<Index>(column);
        const raft::Log& log = placed_log->server->node().log();
        if (index >= log.first_index() && index <= log.last_index() &&
            !raft::sim::IsHole(log.At(index))) {
            view_.ui.hovered_target = {TargetKind::kEntry, slot, index};
            if (clicked) view_.PostIntent(Select{view_.ui.hovered_target});
        }
        // A click on an uncommitted entry or an empty cell asks "why not?".
        using Kind = raft::sim::Goal::Kind;
        if (clicked && index <= last_index_ && !view_.cluster.is_draw_only() &&
            !view_.cluster.IsCommitted(log, index))
            OpenWhyNot(view_,
                       {index > log.last_index() ? Kind::kApplied : Kind::kCommit, id, index});
    }

    // Draws the scroll buttons and the links, ending at `right`. Returns their left x.
    float DrawTools(Canvas& canvas, Vec2 right) {
        if (!style_.shows_controls) return right.x;
        const auto button = [&](const char* id, Icon icon, bool enabled) {
            const float side = footer_height_ - theme_.spacing.hairline;
            const Rect box{right - Vec2{side, side / 2}, right + Vec2{0, side / 2}};
            right.x -= side + theme_.spacing.tight;
            return IconButton(view_, id, icon, box, {.enabled = enabled});
        };
        const auto link = [&](const char* id, const MsgId& text) {
            const TextStyle style{theme_.accent, layout_.font_size, FontKind::kSemiBold};
            right.x -= canvas.MeasureText(view_.Say(text), style).x + theme_.spacing.small;
            return TextLink(view_, id, view_.Say(text), right + Vec2{theme_.spacing.tight, 0},
                            style)
                .clicked;
        };
        if (MoreLeft() || MoreRight() || state_.scrolled_first_index) {
            if (button("###log-right", Icon::kCaretRight, MoreRight()))
                state_.scrolled_first_index = layout_.row.first_index + 1;
            if (button("###log-left", Icon::kCaretLeft, MoreLeft()))
                state_.scrolled_first_index = layout_.row.first_index - 1;
        }
        if (state_.scrolled_first_index && link("###log-newest", _("Latest", "log entries")))
            state_.scrolled_first_index.reset();
        if (style_.shows_detail_links && view_.Shows(Part::kProgress) &&
            link("###log-progress",
                 view_.ui.logs_show_progress ? _("Hide nextIndex") : _("Show nextIndex")))
            view_.ui.logs_show_progress = !view_.ui.logs_show_progress;
        return right.x - theme_.spacing.tight;
    }

    const View& view_;
    const PictureStyle& style_;
    const Theme& theme_;
    LogsState& state_;
    const Rect area_;
    const std::optional<LogComparison> comparison_;
    bool has_shaded_rows_ = false;
    bool animates_ = false;  // Whether this frame continues the previous one.
    LogsLayout layout_{};
    Rect body_{};  // The part of `area_` in which the rows scroll.
    float rows_height_ = 0;
    float title_height_ = 0;   // 0 if there is no title.
    float footer_height_ = 0;  // 0 if there is no footer.
    Index last_index_ = 0;     // The highest index in any log or in the comparison.
    std::optional<float> state_machines_left_{};  // The x of their column, if there is one.
    // The first column. The entries that every server has compacted share it.
    Index oldest_index_ = std::numeric_limits<Index>::max();
};

}  // namespace

void DrawLogs(const View& view, const Rect& area) {
    if (DrawNotRecorded(view, area, Knowledge::kLogs)) return;
    BeginPanel("###logs", area, view.style.log_background);
    if (LogColumns* const columns = view.style.shared_log_columns) {
        DrawWholeLogs(view, area, *columns);
    } else {
        LogsWindow(view, area).Draw();
    }
    EndPanel();
}

void DrawLogsLegend(const View& view, const Rect& area) {
    const Vec2 start = area.min + Vec2{view.theme.spacing.small, view.theme.font_size.tiny};
    LogColumns used_marks = *view.style.shared_log_columns;
    // Other slides of the same cluster may have marks that this one omits.
    used_marks.has_outlines = used_marks.has_outlines && !HidesCommitment(view);
    used_marks.has_progress_marks = used_marks.has_progress_marks && view.Shows(Part::kProgress);
    used_marks.has_commit_mark = used_marks.has_commit_mark && view.Shows(Part::kCommit);
    // Slides have a key each.
    if (used_marks.slide_size.x > 0) {
        used_marks.has_shaded_rows = !ShadedServers(view).empty();
        used_marks.has_lost_entries = std::ranges::any_of(
            EarlierLogsOf(view), [](const EarlierLog& log) { return log.log != nullptr; });
    }
    DrawLogsKey(view, *view.export_canvas, start, area.max.x, view.theme.font_size.tiny, used_marks,
                /*wraps=*/true);
}

}  // namespace render::views
