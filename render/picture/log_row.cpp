// Draws the entries, the snapshot and the commitIndex of one log.
#include "render/picture/log_row.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

#include "raft/sim/history/moments.h"
#include "render/picture/annotations.h"
#include "render/picture/shapes.h"
#include "render/picture/symbols.h"

namespace render::views {

namespace {

using raft::Index;

constexpr float kDigitHeight = 0.6F;  // Divided by the font size.

constexpr float kStackedHeightMin = 2.3F;  // Of a cell with two lines, in font sizes of commands.

// Draws the command of `cell` around `at`, or else its kind. Returns whether the command fit.
bool DrawCommand(Canvas& canvas, const EntryCell& cell, Vec2 at, float width,
                 const TextStyle& full_style, float min_size) {
    for (const std::string* const text : {&cell.label, &cell.short_label}) {
        if (text->empty()) continue;
        const TextStyle style = FittedStyle(canvas, *text, full_style, width * 0.94F, min_size);
        if (style.size == min_size && canvas.MeasureText(*text, style).x > width) continue;
        canvas.Text(at, *text, style);
        return text == &cell.label;
    }
    return cell.label.empty();
}

// Strikes out the text around `at` if the state machine has skipped the entry.
void StrikeIfSkipped(Canvas& canvas, const Theme& theme, const EntryCell& cell, Vec2 at,
                     float width) {
    if (!cell.was_skipped) return;
    const Vec2 half{width * 0.45F, 0};
    canvas.Line(at - half, at + half, {theme.text_on_term, theme.normal_stroke});
}

// Draws the text of `DrawEntry`. The place of the term does not depend on whether the command fits.
bool DrawCellText(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
                  const CellFonts& fonts, Color color) {
    const float height = box.height();
    Vec2 label_at = box.center();
    float label_width = box.width() - 2 * theme.normal_stroke;
    if (!cell.shows_term) {
        const float size = std::max(std::min(height * 0.5F, box.width() * 0.46F),
                                    std::min(theme.font_size.body, height));
        StrikeIfSkipped(canvas, theme, cell, label_at, label_width);
        return DrawCommand(canvas, cell, label_at, label_width,
                           {color, std::round(size), FontKind::kSemiBold, Align::kCenter}, 1);
    }
    const float command_size = cell.label.empty() ? 0 : fonts.command;
    const bool is_stacked = command_size > 0 && height >= kStackedHeightMin * command_size &&
                            box.width() >= 2 * command_size;
    const bool is_side_by_side = !is_stacked && command_size > 0 && height >= command_size &&
                                 box.width() >= height + 2 * command_size;
    const std::string term_text = std::to_string(cell.term);
    const float share_of_height = is_stacked ? 0.6F : is_side_by_side ? 0.7F : 0.85F;
    float size = Clamp(fonts.min_term, height * share_of_height, height * 0.92F);
    if (is_stacked) size = std::min(size, (height * 0.83F - command_size) / kDigitHeight);
    const TextStyle term_style =
        FittedStyle(canvas, term_text,
                    {color, std::max(std::round(size), 1.0F), FontKind::kSemiBold, Align::kCenter},
                    (is_side_by_side ? height : box.width()) * 0.84F, 1);

    Vec2 term_at = box.center();
    if (is_stacked) {
        const float label_height = command_size * 0.75F;
        const float spare_height = (height - term_style.size * kDigitHeight - label_height) / 3;
        term_at.y = box.min.y + spare_height * 1.15F + term_style.size * kDigitHeight / 2;
        label_at.y = box.max.y - spare_height * 1.1F - label_height / 2;
    } else if (is_side_by_side) {
        const float term_width = canvas.MeasureText(term_text, term_style).x;
        const float term_column_width = term_width + height * 0.18F;
        term_at.x = box.min.x + term_column_width - term_width / 2;
        label_at.x += term_column_width / 2;
        label_width -= term_column_width;
    }
    canvas.Text(term_at, term_text, term_style);
    StrikeIfSkipped(canvas, theme, cell, label_at, label_width);
    if (!is_stacked && !is_side_by_side) return cell.label.empty();
    return DrawCommand(canvas, cell, label_at, label_width,
                       {color, command_size, FontKind::kRegular, Align::kCenter},
                       fonts.min_command > 0 ? fonts.min_command : command_size);
}

void DrawCellShape(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box) {
    const TermHue& hue = theme.Term(HueOf(cell.shows_term ? cell.term : 1));
    const Color fill = cell.is_durable ? hue.fill : hue.fill.WithAlpha(0.45F);
    const float side = std::min(box.width(), box.height());
    const float outline_width = Clamp(side * 0.05F, theme.thin_stroke, theme.normal_stroke * 1.3F);
    const float dash = cell.is_known_committed ? 0 : outline_width * 2.6F;
    const Stroke outline{hue.outline, outline_width, dash, dash * 0.75F};
    if (!cell.is_configuration) {
        canvas.FillRect(box, side * 0.12F, fill);
        if (cell.has_outline) canvas.StrokeRect(box, side * 0.12F, outline);
        return;
    }
    // Cutting only the upper corners leaves the command its full width.
    const float corner_cut = side * 0.3F;
    const Rect inner = box.Inset(0.5F);
    const Vec2 start{inner.min.x, inner.min.y + corner_cut};
    const std::array<Vec2, 7> corners{{start,
                                       {inner.min.x + corner_cut, inner.min.y},
                                       {inner.max.x - corner_cut, inner.min.y},
                                       {inner.max.x, start.y},
                                       inner.max,
                                       {inner.min.x, inner.max.y},
                                       start}};
    canvas.Polygon(std::span(corners).first(6), fill);
    if (cell.has_outline) canvas.Polyline(corners, outline);
}

// Crosses out an entry or a snapshot that the disk has lost.
void DrawLostMark(Canvas& canvas, const Theme& theme, const Rect& box) {
    const Stroke stroke{theme.alarm, theme.normal_stroke};
    canvas.StrokeRect(box, 0, stroke);
    canvas.Line(box.min, box.max, stroke);
    canvas.Line({box.min.x, box.max.y}, {box.max.x, box.min.y}, stroke);
}

// Returns whether `log` has an entry at `index` that `other` lacks and has not compacted.
bool HasOnly(const raft::Log& log, const raft::Log& other, Index index) {
    if (index < std::max(log.first_index(), other.first_index()) || index > log.last_index() ||
        raft::sim::IsHole(log.At(index)))
        return false;
    return index > other.last_index() || AreDifferent(log.At(index), other.At(index));
}

// Returns the most complete line about `cell` that fits in `width`.
std::string TabText(Canvas& canvas, const EntryCell& cell, const TextStyle& style, float width) {
    std::string term = cell.shows_term ? std::to_string(cell.term) : "";
    if (cell.label.empty()) return term;
    const std::string both = cell.shows_term ? "t" + term + " " + cell.label : "";
    for (const std::string& text : {both, cell.label, cell.short_label}) {
        if (!text.empty() && canvas.MeasureText(text, style).x <= width) return text;
    }
    return term;
}

// Draws the lost entry at `index`, red and struck out: in its slot or, if it `was_replaced`, as a
// tab. Returns the part of the slot that is left for the new entry.
Rect DrawLostEntry(const View& view, Canvas& canvas, const LogRowLayout& layout, Index index,
                   bool was_replaced) {
    const Theme& theme = view.theme;
    EntryCell cell = CellOf(view, layout.earlier.log->At(index));
    const Rect slot = CellRect(theme, layout, index);
    const float tab_top = slot.min.y - layout.tab_overhang;
    const float tab_bottom = tab_top + layout.tab_font_size * kTabHeight;
    const float way = (layout.loss_progress - kLeaveStart) / (kLeaveEnd - kLeaveStart);
    const float moved = was_replaced ? Clamp(way, 0.0F, 1.0F) : 0;
    const Rect box{{slot.min.x, std::lerp(slot.min.y, tab_top, moved)},
                   {slot.max.x, std::lerp(slot.max.y, tab_bottom, moved)}};
    const float radius = std::min(slot.width(), slot.height()) * 0.12F;
    // It has no outline, which would say whether it was committed.
    canvas.FillRect(box, radius, Mix(theme.panel_fill, theme.alarm, 0.16F));
    if (moved == 0) {
        DrawCellText(canvas, theme, cell, box, layout.fonts, theme.alarm);
    } else {
        if (layout.fonts.command == 0 && cell.shows_term) cell.label.clear();
        const TextStyle style{theme.alarm, layout.tab_font_size, FontKind::kSemiBold,
                              Align::kCenter};
        const std::string text = TabText(canvas, cell, style, box.width());
        canvas.Text(box.center(), text, FittedStyle(canvas, text, style, box.width(), 1));
    }
    const Rect inner = box.Inset(radius / 2);
    canvas.Line({inner.min.x, inner.max.y}, {inner.max.x, inner.min.y},
                {theme.alarm.WithAlpha(0.6F), theme.thin_stroke});
    return {{slot.min.x, tab_bottom}, slot.max};
}

// Draws `cell` as it grows into `box`, which is lower than the row if it is below a tab. `progress`
// is in [0, 1]. Returns the result of `DrawEntry`.
bool DrawArrivingEntry(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
                       LogRowLayout layout, float progress) {
    if (layout.fonts.command > 0 && box.height() < layout.cell_height - 1) {
        layout.cell_height = box.height();
        FitCommands(layout,
                    layout.fonts.min_command > 0 ? layout.fonts.min_command : layout.fonts.command);
    }
    const CellFonts& fonts = layout.fonts;
    if (progress >= 1) return DrawEntry(canvas, theme, cell, box, fonts);
    const float scale = std::lerp(0.7F, 1.0F, progress);
    const Vec2 half_size = (box.max - box.min) * (scale / 2);
    DrawEntry(canvas, theme, cell, {box.center() - half_size, box.center() + half_size},
              {std::floor(fonts.command * scale), std::floor(fonts.min_command * scale),
               fonts.min_term * scale});
    return true;
}

// A comparison draws other clusters than the one that the recent events belong to.
bool ShowsRecentChanges(const View& view) {
    return &view.cluster == &view.app_state.history.cluster();
}

// Returns the progress, in [0, 1], with which a snapshot from the leader arrives in `node`'s log.
float SnapshotArrival(const View& view, const raft::Node& node) {
    constexpr AnimationSpec kArrivalAnimation{1200, 0.5F};
    const auto is_installation = [](const raft::sim::Event& event) {
        const auto* const judged = raft::sim::NodeEventAs<raft::SnapshotJudged>(event);
        return judged != nullptr && judged->verdict == raft::SnapshotVerdict::kInstalled;
    };
    if (!ShowsRecentChanges(view)) return 1;
    return AnimationProgress(view, view.cluster.server(node.id()), kArrivalAnimation,
                             is_installation)
        .value_or(1);
}

// Outlines the block in `box` while its snapshot arrives.
void MarkArrival(Canvas& canvas, const Theme& theme, const Rect& box, float progress) {
    if (progress >= 1) return;
    canvas.StrokeRect(box.Inset(-theme.normal_stroke), theme.corner_radius_small,
                      {theme.text.WithAlpha(std::min(2 - 2 * progress, 1.0F)), theme.thick_stroke});
}

// Draws the entries that a snapshot replaced as one block. One that arrives grows from its last
// column to its full width.
void DrawSnapshotInLog(const View& view, Canvas& canvas, const raft::Node& node,
                       const LogRowLayout& layout, float left) {
    const Theme& theme = view.theme;
    const SnapshotBlock block{node.log().base(), view.Say(_("snapshot")),
                              SnapshotValues(view, node)};
    const Index last_shown_index =
        std::min(block.last_included.index, layout.first_index + layout.column_count - 1);
    const Rect last_cell = CellRect(theme, layout, last_shown_index);
    Rect box = last_cell;
    const float arrival = SnapshotArrival(view, node);
    box.min.x = std::lerp(last_cell.min.x, left, std::min(3 * arrival, 1.0F));
    const float cell_width = last_shown_index == block.last_included.index ? last_cell.width() : 0;
    TextStyle style{
        {}, std::min(std::max(layout.fonts.command, theme.font_size.tiny), layout.cell_height)};
    if (view.style.stretches_entries) {
        // Enlarge the label, as far as the block allows.
        const float width = std::max({canvas.MeasureText(block.name, style).x,
                                      canvas.MeasureText(block.values, style).x, 1.0F});
        const float widest_size =
            style.size * (box.width() - cell_width - theme.spacing.large) / width;
        style.size = std::max(style.size, std::min(layout.cell_height * 0.36F, widest_size * 0.9F));
    }
    DrawSnapshot(canvas, theme, block, box, cell_width, layout.fonts, style.size);
    if (view.cluster.server(node.id()).disk().lacks_snapshot()) DrawLostMark(canvas, theme, box);
    MarkArrival(canvas, theme, box, arrival);
}

void DrawCommitIndex(Canvas& canvas, const Theme& theme, const raft::Node& node,
                     const LogRowLayout& layout) {
    const Index commit_index = node.commit_index();
    if (commit_index == 0 || commit_index + 1 < layout.first_index ||
        commit_index >= layout.first_index + layout.column_count)
        return;
    float x = ColumnLeftX(layout, commit_index + 1);
    if (layout.commit_animation_progress < 1) {
        const float previous_x = ColumnLeftX(layout, layout.previous_commit_index + 1);
        x = std::max(previous_x + (x - previous_x) * layout.commit_animation_progress,
                     layout.top_left.x);
    }
    const float half_width =
        Clamp(layout.column_pitch * 0.04F, theme.thick_stroke * 0.4F, theme.thick_stroke * 0.7F);
    canvas.FillRect(
        {{x - half_width, layout.top_left.y - theme.normal_stroke},
         {x + half_width, layout.top_left.y + layout.cell_height + theme.normal_stroke}},
        half_width, theme.text);
}

// Returns the last committed index, or 0 if the view does not say what is committed.
Index LastCommittedIndex(const View& view) {
    if (HidesCommitment(view)) return 0;
    Index last = view.cluster.simulation().safety_monitor.committed_log().last_index();
    for (const raft::sim::Server& server : view.cluster.servers())
        last = std::max(last, server.node().commit_index());
    return last;
}

// Returns the x at which a band that covers the indexes up to `last` ends in `row`. It begins at
// `left`, and is empty if it would end among the folded entries.
float BandEndX(const LogRowLayout& row, Index last, float left) {
    if (last == 0 || last + 1 < row.first_index) return left;
    return std::round(ColumnLeftX(row, std::min(last + 1, row.first_index + row.column_count)));
}

// Like `Log::FirstIndexOfTermAt`, but a binary search, because it runs in every frame.
Index StartOfTermAt(const raft::Log& log, Index last) {
    const raft::Term term = log.At(last).term;
    Index first = log.first_index();
    while (first < last) {
        const Index middle = first + (last - first) / 2;
        if (log.At(middle).term < term) {
            first = middle + 1;
        } else {
            last = middle;
        }
    }
    return first;
}

// Draws the entries `first` to `last` of `node` as one block.
void DrawFoldedBlock(const View& view, Canvas& canvas, const raft::Node& node, Index first,
                     Index last, const Rect& box, float font_size) {
    const Theme& theme = view.theme;
    const raft::Log& log = node.log();
    const bool is_compacted = first < log.first_index();
    const raft::Term last_term = log.TermAt(last).value_or(log.base().term);
    const bool has_one_term = !is_compacted && log.At(first).term == last_term;
    const TermHue& hue =
        theme.Term(has_one_term ? HueOf(ColorTermOf(view, last_term)) : kNoTermHue);
    const float dash = last <= node.commit_index() ? 0 : theme.thin_stroke * 4;
    canvas.FillRect(box, theme.corner_radius_small, hue.fill);
    if (!HidesCommitment(view))
        canvas.StrokeRect(box, theme.corner_radius_small,
                          {hue.outline, theme.thin_stroke, dash, dash * 0.75F});
    if (is_compacted && log.base().index > 0)
        MarkArrival(canvas, theme, box, SnapshotArrival(view, node));
    const std::string terms = (has_one_term ? "" : "≤") + std::to_string(last_term);
    // A count would read as a number of snapshots.
    const bool is_snapshot = last <= log.base().index;
    const std::string count =
        is_snapshot ? "≤" + std::to_string(last) : "×" + std::to_string(last - first + 1);
    TextStyle style{theme.text_on_term, std::min(font_size, box.height()), FontKind::kRegular,
                    Align::kCenter};
    // The row of a short block says where its log ends.
    if (canvas.MeasureText(count, style).x > box.width()) return;
    if (box.height() < 2 * font_size) {
        const std::string line = is_snapshot ? view.Say(_("snapshot")) : "t" + terms + " " + count;
        const bool fits = canvas.MeasureText(line, style).x <= box.width();
        return canvas.Text(box.center(), fits ? line : count, style);
    }
    const Vec2 half_line{0, font_size / 2};
    canvas.Text(box.center() + half_line, count, style);
    style.font = FontKind::kSemiBold;
    const std::string title = is_snapshot
                                  ? view.Say(_("snapshot"))
                                  : view.translator.Say(_("term {term}"), {{"term", terms}});
    const bool fits = canvas.MeasureText(title, style).x <= box.width() - theme.spacing.hairline;
    DrawEllipsized(canvas, box.center() - half_line, fits ? title : "t" + terms, style,
                   box.width());
}

}  // namespace

bool EarlierLog::IsLost(const raft::Log& current, Index index) const {
    return log != nullptr && HasOnly(*log, current, index);
}

bool EarlierLog::IsNew(const raft::Log& current, Index index) const {
    return log != nullptr && marks_new_entries && HasOnly(current, *log, index);
}

bool AreDifferent(const raft::Entry& a, const raft::Entry& b) {
    return a.term != 0 && b.term != 0 && (a.term != b.term || !SameContent(a, b));
}

void DrawEmptySlot(Canvas& canvas, const Theme& theme, const Rect& box) {
    canvas.FillRect(box, std::min(box.width(), box.height()) * 0.12F,
                    theme.track_fill.WithAlpha(0.55F));
}

void DrawNewMark(Canvas& canvas, const Theme& theme, Vec2 center, float radius) {
    canvas.Disc(center, radius, theme.text);
    const Stroke stroke{theme.panel_fill, radius * 0.3F};
    for (const Vec2 half : {Vec2{radius * 0.6F, 0}, Vec2{0, radius * 0.6F}})
        canvas.Line(center - half, center + half, stroke);
}

void DrawBandPart(Canvas& canvas, const Theme& theme, const Rect& part) {
    canvas.FillRect(part, 0, theme.success.WithAlpha(0.12F));
    // The tint is too pale to show everyone where the band ends.
    canvas.Line({part.max.x, part.min.y}, part.max, {theme.success, theme.thin_stroke});
}

bool DrawEntry(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
               const CellFonts& fonts) {
    DrawCellShape(canvas, theme, cell, box);
    const bool has_command = DrawCellText(canvas, theme, cell, box, fonts, theme.text_on_term);
    if (cell.is_damaged) DrawLostMark(canvas, theme, box);
    return has_command;
}

void DrawPlainEntry(Canvas& canvas, const Theme& theme, raft::Term term, const std::string& command,
                    const Rect& box) {
    // A question may turn on the command, so it has its own line even in a small cell.
    const float size = std::min({theme.font_size.small, box.height() / 2.35F, box.width() / 2.1F});
    DrawEntry(canvas, theme, {.term = term, .label = command, .has_outline = false}, box,
              {.command = size, .min_command = size / 2});
}

void DrawSnapshot(Canvas& canvas, const Theme& theme, const SnapshotBlock& block, const Rect& box,
                  float cell_width, const CellFonts& fonts, float font_size) {
    FramedRect(canvas, box, 0, theme.down_fill, {theme.text_muted, theme.thin_stroke});
    const std::string index_label = "≤" + std::to_string(block.last_included.index);
    const std::string text = cell_width > 0 ? block.name : block.name + " " + index_label;
    const Rect label_area{box.min, box.max - Vec2{cell_width, 0}};
    const TextStyle style{theme.text, font_size, FontKind::kRegular, Align::kCenter};
    const auto fits = [&](const std::string& line) {
        return font_size > 0 && !line.empty() &&
               canvas.MeasureText(line, style).x + theme.spacing.tight < label_area.width();
    };
    const float icon_size = std::min(box.height() * 0.6F, theme.font_size.title);
    if (fits(text)) {
        const bool has_values = fits(block.values) && box.height() > 2.2F * font_size;
        const Vec2 half_line{0, has_values ? font_size * 0.55F : 0};
        canvas.Text(label_area.center() - half_line, text, style);
        if (has_values) canvas.Text(label_area.center() + half_line, block.values, style);
    } else if (label_area.width() > icon_size) {
        DrawIcon(canvas, Icon::kDisk, label_area.center(), icon_size, theme.text);
    }
    if (cell_width == 0) return;
    const EntryCell cell{.term = block.last_included.term,
                         .label = label_area.width() > icon_size ? index_label : block.name,
                         .short_label = index_label};
    DrawCellText(canvas, theme, cell, {{label_area.max.x, box.min.y}, box.max}, fonts,
                 theme.text_on_term);
}

void FitCommands(LogRowLayout& layout, float min_font_size) {
    const float height = layout.cell_height;
    const float size = std::min({height * 0.31F, layout.column_pitch * 0.31F,
                                 height * 0.83F - layout.fonts.min_term * kDigitHeight});
    layout.fonts.command = std::max(std::floor(size), min_font_size);
    layout.fonts.min_command = min_font_size;
}

std::string SnapshotValues(const View& view, const raft::Node& node) {
    constexpr std::size_t kBytesMax = 1024;  // The snapshot is parsed in every frame.
    const auto& snapshot = node.snapshot();
    if (!view.Shows(raft::sim::ScreenPart::kValues) || !snapshot ||
        snapshot->data->size() > kBytesMax)
        return {};
    const auto machine = raft::StateMachine::Restored(*snapshot->data, node.log().base().index);
    return machine ? StateMachineText(*machine) : "";
}

bool HasLongLogs(const View& view) {
    constexpr std::size_t kShortLengthMax = 8;
    return SettingsOf(view).given_log_length > kShortLengthMax;
}

bool HidesCommitment(const View& view) {
    return view.app_state.narration.played_server || !view.Shows(raft::sim::ScreenPart::kCommit);
}

bool IsDashed(const View& view, const raft::Node& node, raft::Index index) {
    return index > node.commit_index() && index >= node.log().first_index() &&
           index <= node.log().last_index() && !HidesCommitment(view);
}

void FitColumns(LogRowLayout& layout, float available_width, const Theme& theme) {
    layout.column_pitch = std::min(available_width / static_cast<float>(layout.column_count),
                                   layout.cell_height * 1.5F);
    FitCommands(layout, theme.font_size.tiny);
}

float ColumnLeftX(const LogRowLayout& layout, Index index) {
    const auto column = static_cast<double>(index) - static_cast<double>(layout.first_index);
    return layout.top_left.x + static_cast<float>(column) * layout.column_pitch;
}

Rect CellRect(const Theme& theme, const LogRowLayout& layout, Index index) {
    const float gap = Clamp(layout.column_pitch * 0.055F, 1.2F * theme.scale, 4 * theme.scale);
    const float left = ColumnLeftX(layout, index);
    return {{left + gap, layout.top_left.y},
            {left + layout.column_pitch - gap, layout.top_left.y + layout.cell_height}};
}

std::size_t DrawLog(const View& view, Canvas& canvas, const raft::Node& node,
                    const LogRowLayout& layout, std::optional<float> snapshot_left) {
    const Theme& theme = view.theme;
    const raft::Log& log = node.log();
    const Index end = layout.first_index + layout.column_count;
    if (layout.column_count == 0) return 0;
    if (log.base().index >= layout.first_index)
        DrawSnapshotInLog(
            view, canvas, node, layout,
            snapshot_left.value_or(CellRect(theme, layout, layout.first_index).min.x));
    // Otherwise a log that has scrolled out of view would look empty.
    if (log.last_index() > 0 && log.last_index() < layout.first_index) {
        const Vec2 at = layout.top_left + Vec2{theme.spacing.small, layout.cell_height / 2};
        DrawEllipsized(
            canvas, at,
            view.translator.Say(_("ends at index {index}"),
                                {{"index", std::to_string(log.last_index())}}),
            {theme.text_muted,
             std::min(std::max(layout.fonts.command, theme.font_size.small), layout.cell_height)},
            ColumnLeftX(layout, end) - at.x);
    }
    std::size_t truncated_count = 0;
    const Index last = std::min(end - 1, log.last_index());
    for (Index index = std::max(layout.first_index, log.first_index()); index < end; ++index) {
        Rect box = CellRect(theme, layout, index);
        float arrival = index >= layout.first_arriving_index ? layout.arrival_progress : 1;
        if (layout.earlier.IsLost(log, index)) {
            box = DrawLostEntry(view, canvas, layout, index, index <= last);
            arrival = (layout.loss_progress - kLeaveEnd) / (1 - kLeaveEnd);
        }
        if (index > last || arrival < 0 || raft::sim::IsHole(log.At(index))) continue;
        if (!DrawArrivingEntry(canvas, theme, CellOf(view, node, index), box, layout, arrival))
            ++truncated_count;
        if (!layout.earlier.IsNew(log, index)) continue;
        const float radius = std::max(std::min(box.width(), box.height()) * 0.16F, 3.2F);
        DrawNewMark(canvas, theme, {box.max.x - radius * 0.8F, box.min.y + radius * 0.6F}, radius);
    }
    if (IsDashed(view, node, last)) NoteShown(view, LegendMark::kDashedEntry);
    if (view.Shows(raft::sim::ScreenPart::kCommit)) DrawCommitIndex(canvas, theme, node, layout);
    return truncated_count;
}

void DrawFoldedEntries(const View& view, Canvas& canvas, const raft::Node& node, Index end,
                       std::size_t max_blocks, const Rect& box, float font_size) {
    const raft::Log& log = node.log();
    const Index oldest = view.cluster.omitted_entry_count() + 1;
    // The index after each block, from right to left, and then `oldest`.
    std::vector<Index> ends{std::min(end, log.last_index() + 1)};
    if (ends.back() <= oldest) return;
    const float share = static_cast<float>(ends.back() - oldest) / static_cast<float>(end - oldest);
    // A snapshot keeps its name, without which its index would read as a count.
    const float name_width =
        canvas.MeasureText(view.Say(_("snapshot")), {{}, font_size, FontKind::kSemiBold}).x;
    const float width_min = view.theme.spacing.small + (log.empty() ? name_width : 0);
    const float width = Clamp(box.width() * share, width_min, box.width());
    const auto block_count =
        static_cast<std::size_t>(std::lround(share * static_cast<float>(max_blocks)));
    while (ends.back() > oldest) {
        const bool is_rest = ends.size() >= block_count || ends.back() <= log.first_index();
        ends.push_back(is_rest ? oldest : std::max(StartOfTermAt(log, ends.back() - 1), oldest));
    }
    if (share < 1) DrawEmptySlot(canvas, view.theme, box);
    float right = box.min.x + width;
    for (std::size_t i = 1; i < ends.size(); ++i) {
        const float left = right - width / static_cast<float>(ends.size() - 1);
        DrawFoldedBlock(view, canvas, node, ends[i], ends[i - 1] - 1,
                        {{left + view.theme.spacing.hairline, box.min.y}, {right, box.max.y}},
                        font_size);
        right = left;
    }
}

void DrawLogHeader(const View& view, Canvas& canvas, const LogRowLayout& row, Index last,
                   const Rect& strip, std::pair<float, float> fold_xs, float font_size) {
    const Theme& theme = view.theme;
    const float y = strip.center().y;
    const float left = std::round(fold_xs.first);
    const float fold_width = fold_xs.second - fold_xs.first;
    if (const float right = BandEndX(row, LastCommittedIndex(view), left); right > left) {
        const char* const name = view.Say(_("committed"));
        const TextStyle style{theme.success, font_size, FontKind::kSemiBold};
        const float name_width = canvas.MeasureText(name, style).x + theme.spacing.tight;
        const bool is_named = left - name_width >= strip.min.x;
        DrawBandPart(canvas, theme,
                     {{is_named ? left - name_width : left, strip.min.y}, {right, strip.max.y}});
        if (is_named) canvas.Text({left - name_width + theme.spacing.tight, y}, name, style);
    }
    const TextStyle style{theme.text_muted, font_size, FontKind::kRegular, Align::kCenter};
    if (fold_width > 0 && row.first_index > 1) {
        DrawEllipsized(canvas, {left + fold_width / 2, y},
                       std::to_string(view.cluster.omitted_entry_count() + 1) + "–" +
                           std::to_string(row.first_index - 1),
                       style, fold_width);
    }
    const Index end = std::min(row.first_index + row.column_count, last + 1);
    const bool labels_every_index =
        canvas.MeasureText(std::to_string(end), style).x + 2 < row.column_pitch;
    for (Index index = row.first_index; index < end; ++index) {
        const float x = ColumnLeftX(row, index) + row.column_pitch / 2;
        // While the columns scroll, the first one is partly hidden.
        const bool is_hidden = x < fold_xs.second + row.column_pitch / 4;
        const bool has_room = labels_every_index || index == 1 || index % 5 == 0;
        if (!has_room) view.ReportOmittedLabels(1);
        if (has_room && !is_hidden) canvas.Text({x, y}, std::to_string(index), style);
    }
}

void DrawCommittedBand(const View& view, Canvas& canvas, std::span<const PlacedLog> logs,
                       Vec2 corner) {
    const Index last_committed = LastCommittedIndex(view);
    if (last_committed == 0) return;
    NoteShown(view, LegendMark::kCommittedBand);
    corner.x = std::round(corner.x);
    const auto end_x = [&](const PlacedLog& placed_log) {
        const LogRowLayout& row = placed_log.row_layout;
        const raft::Log& log = placed_log.server->node().log();
        const Index last =
            std::min({last_committed, log.last_index(), row.first_index + row.column_count - 1});
        for (Index index = std::max(std::min(row.first_index - 1, last), log.first_index());
             index <= last; ++index) {
            const bool shows_lost = row.awaits_new_entries() && row.earlier.IsLost(log, index);
            if (shows_lost ||
                (!raft::sim::IsHole(log.At(index)) && !view.cluster.IsCommitted(log, index)))
                return BandEndX(row, index - 1, corner.x);
        }
        return BandEndX(row, last_committed, corner.x);
    };
    // Rows of equal width share a rectangle, because some SVG viewers show the seams.
    float next_right = logs.empty() ? 0 : end_x(logs.front());
    for (std::size_t i = 0; i < logs.size(); ++i) {
        const float right = next_right;
        const bool is_last = i + 1 == logs.size();
        next_right = is_last ? -1 : end_x(logs[i + 1]);
        if (next_right == right) continue;
        const LogRowLayout& row = logs[i].row_layout;
        const float margin = std::min((row.row_pitch - row.cell_height) / 2, row.cell_height / 8);
        const Rect band{corner,
                        {right, std::round(is_last ? row.top_left.y + row.cell_height + margin
                                                   : logs[i + 1].row_layout.top_left.y - margin)}};
        corner.y = band.max.y;
        if (band.width() <= 0) continue;
        DrawBandPart(canvas, view.theme, band);
        view.ReportBackground(band);
    }
}

void MarkLatestCommit(const View& view, Canvas& canvas, std::span<const PlacedLog> logs) {
    constexpr AnimationSpec kCommitAnimation{1800, 0};
    const auto leader = view.cluster.leader();
    if (!leader || !ShowsRecentChanges(view) || HidesCommitment(view) || IsUnderLoad(view.cluster))
        return;
    raft::CommitAdvanced commit;
    const auto is_commit = [&](const raft::sim::Event& event) {
        const auto* const advanced = raft::sim::NodeEventAs<raft::CommitAdvanced>(event);
        if (advanced != nullptr) commit = *advanced;
        return advanced != nullptr && advanced->reason == raft::CommitReason::kMajority;
    };
    const auto progress =
        AnimationProgress(view, view.cluster.server(*leader), kCommitAnimation, is_commit);
    if (!progress) return;
    const Theme& theme = view.theme;
    const float alpha = std::min(4 - 4 * *progress, 1.0F);
    for (const PlacedLog& placed_log : logs) {
        // A solid frame says that this server knows of the commit.
        if (placed_log.server->node().commit_index() < commit.to) continue;
        const LogRowLayout& row = placed_log.row_layout;
        const raft::Log& log = placed_log.server->node().log();
        const Index first = std::max({commit.from + 1, log.first_index(), row.first_index});
        Index last =
            std::min({commit.to, log.last_index(), row.first_index + row.column_count - 1});
        while (last >= first && !view.cluster.IsCommitted(log, last)) --last;
        if (last < first || row.awaits_new_entries()) continue;
        const Rect box = Union(CellRect(theme, row, first), CellRect(theme, row, last));
        const float size = std::min(box.height(), row.column_pitch) * 0.42F;
        canvas.StrokeRect(box, size * 0.3F, {theme.success.WithAlpha(alpha), size * 0.3F});
        const Vec2 badge{box.max.x - size * 0.25F, box.min.y + size * 0.25F};
        canvas.Disc(badge, size / 2, theme.success.WithAlpha(alpha));
        DrawIcon(canvas, Icon::kCheck, badge, size * 0.65F, theme.panel_fill.WithAlpha(alpha));
    }
}

}  // namespace render::views
