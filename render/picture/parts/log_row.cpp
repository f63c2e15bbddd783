// Draws the entries, the snapshot and the commitIndex of one log.
#include "render/picture/parts/log_row.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "raft/base/text.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/parts/symbols.h"

namespace render::views {

namespace {

using raft::Index;

constexpr float kDigitHeight = 0.6F;        // Divided by the font size.
constexpr float kStackedTextShare = 0.83F;  // Of a cell's height, for the term and the command.
constexpr float kShortenedTextMargin = 3;   // Pixels that a shortened command or state leaves free.

// Draws the command of `cell` around `at`, or else its kind. Returns whether the command fit.
bool DrawCommand(Canvas& canvas, const EntryCell& cell, Vec2 at, float width,
                 const TextStyle& full_style, float min_size) {
    for (const std::string* const text : {&cell.label, &cell.short_label}) {
        if (text->empty()) continue;
        const TextStyle style = FittedStyle(canvas, *text, full_style, width * 0.94F, min_size);
        if (style.size == min_size && WidthWithSubscripts(canvas, *text, style) > width) continue;
        DrawWithSubscripts(canvas, at, *text, style);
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

// Draws `term` in small print above the command of `cell`. Returns whether the command fit.
bool DrawStressedCommand(Canvas& canvas, const Theme& theme, const std::string& term,
                         const EntryCell& cell, const Rect& box) {
    TextStyle style{theme.text_on_term, theme.font_size.tiny, FontKind::kRegular, Align::kCenter};
    const Vec2 half_line{0, style.size * 0.46F};
    canvas.Text(box.center() - half_line, term, style);
    style.font = FontKind::kSemiBold;
    const Vec2 at = box.center() + half_line;
    const auto fits = [&](const std::string& text) {
        return !text.empty() && WidthWithSubscripts(canvas, text, style) <= box.width();
    };
    if (cell.label.empty() || fits(cell.label) || fits(cell.short_label))
        return DrawCommand(canvas, cell, at, box.width(), style, style.size);
    DrawWithSubscripts(canvas, at,
                       Ellipsize(canvas, cell.label, style, box.width() - kShortenedTextMargin),
                       style);
    return false;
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
    if (fonts.stresses_command && command_size > 0)
        return DrawStressedCommand(canvas, theme, std::to_string(cell.term), cell, box);
    const bool is_stacked = command_size > 0 && height >= kStackedHeightMin * command_size &&
                            box.width() >= 2 * command_size;
    const bool is_side_by_side = !is_stacked && command_size > 0 && height >= command_size &&
                                 box.width() >= height + kBesideWidthMin * command_size;
    const std::string term_text = std::to_string(cell.term);
    const float share_of_height = is_stacked || fonts.stresses_command ? 0.6F
                                  : is_side_by_side                    ? 0.7F
                                                                       : 0.85F;
    float size = Clamp(fonts.min_term, height * share_of_height, height * 0.92F);
    if (is_stacked)
        size = std::min(size, (height * kStackedTextShare - command_size) / kDigitHeight);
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
    const Color fill = cell.is_durable ? hue.fill : Mix(theme.panel_fill, hue.fill, 0.45F);
    const float side = std::min(box.width(), box.height());
    const float outline_width = Clamp(side * 0.05F, theme.thin_stroke, theme.normal_stroke * 1.3F);
    const float dash = cell.is_known_committed ? 0 : outline_width * 2.6F;
    const Stroke outline{hue.outline, outline_width, dash, dash * 0.75F};
    canvas.FillRect(box, side * kEntryCornerRadius, fill);
    if (cell.has_outline) canvas.StrokeRect(box, side * kEntryCornerRadius, outline);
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
        if (!text.empty() && WidthWithSubscripts(canvas, text, style) <= width) return text;
    }
    return term;
}

// Draws the lost entry at `index`, red and struck out: in its slot or, if it `was_replaced`, as a
// tab. Returns the part of the slot that is left for the new entry.
Rect DrawLostEntry(const View& view, Canvas& canvas, const LogRowLayout& layout, Index index,
                   bool was_replaced) {
    const Theme& theme = view.theme;
    EntryCell cell = CellOf(view, layout.earlier.log->At(index));
    NoteShown(view, LegendMark::kLostEntry);
    const Rect slot = CellRect(theme, layout, index);
    const float tab_top = slot.min.y - layout.tab_overhang;
    const float tab_bottom = tab_top + layout.tab_font_size * kTabHeight;
    const Rect box = was_replaced ? Rect{{slot.min.x, tab_top}, {slot.max.x, tab_bottom}} : slot;
    const float radius = std::min(slot.width(), slot.height()) * kEntryCornerRadius;
    // It has no outline, which would say whether it was committed.
    canvas.FillRect(box, radius, Mix(theme.panel_fill, theme.alarm, 0.16F));
    if (!was_replaced) {
        DrawCellText(canvas, theme, cell, box, layout.fonts, theme.alarm);
    } else {
        if (layout.fonts.command == 0 && cell.shows_term) cell.label.clear();
        const TextStyle style{theme.alarm, layout.tab_font_size, FontKind::kSemiBold,
                              Align::kCenter};
        const std::string text = TabText(canvas, cell, style, box.width());
        DrawWithSubscripts(canvas, box.center(), text,
                           FittedStyle(canvas, text, style, box.width(), 1));
    }
    const Rect inner = box.Inset(radius / 2);
    canvas.Line({inner.min.x, inner.max.y}, {inner.max.x, inner.min.y},
                {theme.alarm.WithAlpha(0.6F), theme.thin_stroke});
    return {{slot.min.x, tab_bottom}, slot.max};
}

// Returns the fonts for an entry in `box`, which is lower than the row if it is below a tab.
CellFonts FontsFor(const Rect& box, LogRowLayout layout) {
    if (layout.fonts.command > 0 && box.height() < layout.cell_height - 1) {
        layout.cell_height = box.height();
        FitCommands(layout,
                    layout.fonts.min_command > 0 ? layout.fonts.min_command : layout.fonts.command);
    }
    return layout.fonts;
}

// Draws the entries that a snapshot replaced as one block, from x = `left`.
void DrawSnapshotInLog(const View& view, Canvas& canvas, const raft::Node& node,
                       const LogRowLayout& layout, float left) {
    const Theme& theme = view.theme;
    SnapshotBlock block = BlockOf(view, node.log().base());
    block.items = SnapshotItems(view, node);
    Rect box =
        CellRect(theme, layout,
                 std::min(node.log().base().index, layout.first_index + layout.column_count - 1));
    box.min.x = left;
    if (view.style.labels_in_place) {
        // The indexes above the block give its extent.
        EntryCell cell{.term = block.last_included.term,
                       .label = raft::Join(block.items, " "),
                       .has_outline = false};
        const TextStyle style{{}, theme.font_size.tiny, FontKind::kSemiBold};
        while (!block.items.empty() &&
               canvas.MeasureText(cell.label, style).x + kShortenedTextMargin > box.width()) {
            block.items.pop_back();
            cell.label = raft::Join(block.items, " ") + " …";
        }
        DrawCellShape(canvas, theme, cell, box);
        DrawStressedCommand(canvas, theme, block.name, cell, box);
    } else {
        const float large_size = std::floor(std::min(box.height() * 0.38F, box.width() / 11));
        DrawSnapshot(canvas, theme, block, box,
                     std::max({large_size, layout.fonts.min_command, theme.font_size.tiny}));
    }
    NoteShown(view, LegendMark::kSnapshotBlock);
    if (!view.cluster.server(node.id()).disk().lacks_snapshot()) return;
    DrawLostMark(canvas, theme, box);
    NoteShown(view, LegendMark::kDamagedEntry);
}

void NoteMarksOfEntry(const View& view, const EntryCell& cell) {
    if (cell.has_outline)
        NoteShown(view,
                  cell.is_known_committed ? LegendMark::kSolidEntry : LegendMark::kDashedEntry);
    if (!cell.is_durable) NoteShown(view, LegendMark::kUnsavedEntry);
    if (cell.was_skipped) NoteShown(view, LegendMark::kSkippedEntry);
    if (cell.is_damaged) NoteShown(view, LegendMark::kDamagedEntry);
}

// Returns whether `node` has gained its slot `index`, or has learned more about it, since
// `earlier`.
bool HasSlotChanged(const View& view, const raft::Node& node, const raft::Node& earlier,
                    Index index) {
    const raft::Log& log = node.log();
    if (index < log.first_index()) return log.base() != earlier.log().base();
    const auto has_passed = [&](Index before, Index now) { return before < index && index <= now; };
    return HasOnly(log, earlier.log(), index) ||
           (view.style.shows_disk_writes &&
            has_passed(earlier.saved_index(), node.saved_index())) ||
           (!HidesCommitment(view) && has_passed(earlier.commit_index(), node.commit_index()));
}

// Draws the bar of a commitIndex on the right edge of `slot`.
void DrawCommitIndex(const View& view, Canvas& canvas, const Rect& slot) {
    const Theme& theme = view.theme;
    const Vec2 overhang{
        Clamp(slot.width() * 0.04F, theme.thick_stroke * 0.4F, theme.thick_stroke * 0.7F),
        theme.normal_stroke};
    canvas.FillRect({Vec2{slot.max.x, slot.min.y} - overhang, slot.max + overhang}, overhang.x,
                    theme.text);
    NoteShown(view, LegendMark::kCommitIndex);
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
    const EntryCell look{.term = has_one_term ? ColorTermOf(view, last_term) : 0,
                         .is_known_committed = last <= node.commit_index(),
                         .has_outline = !HidesCommitment(view)};
    DrawCellShape(canvas, theme, look, box);
    NoteShown(view, LegendMark::kFoldedEntries);
    const std::string terms = (has_one_term ? "" : "≤") + std::to_string(last_term);
    // A count would read as a number of snapshots.
    const bool is_snapshot = last <= log.base().index;
    const std::string count =
        is_snapshot ? "≤" + std::to_string(last) : "×" + std::to_string(last - first + 1);
    TextStyle style{theme.text_on_term, std::min(font_size, box.height()), FontKind::kRegular,
                    Align::kCenter};
    // Omit the text of a narrow block; `DrawLog` writes where a short log ends.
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

// Draws the entries `first` to `last`, which share a column, as one cell with their terms.
void DrawSharedCell(Canvas& canvas, const Theme& theme, const raft::Entry& first,
                    const raft::Entry& last, const Rect& box) {
    const EntryCell cell{
        .term = first.term == last.term ? last.term : 0, .label = "…", .has_outline = false};
    DrawCellShape(canvas, theme, cell, box);
    DrawStressedCommand(canvas, theme, RangeText(first.term, last.term), cell, box);
}

// Returns the column that holds `index`, or the nearest. REQUIRES: `layout.columns` is not empty.
const LogColumn& ColumnHolding(const LogRowLayout& layout, Index index) {
    const auto next = std::ranges::upper_bound(layout.columns, index, {}, &LogColumn::first_index);
    return next == layout.columns.begin() ? *next : *(next - 1);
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
    canvas.FillRect(box, std::min(box.width(), box.height()) * kEntryCornerRadius,
                    theme.track_fill.WithAlpha(0.55F));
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
    // An answer may depend on the command, so it has its own line even in a small cell.
    const float size = std::min({theme.font_size.small, box.height() / 2.35F, box.width() / 2.1F});
    DrawEntry(canvas, theme, {.term = term, .label = command, .has_outline = false}, box,
              {.command = size, .min_command = size / 2});
}

SnapshotBlock BlockOf(const View& view, raft::EntryId last_included) {
    return {last_included, view.Say(_("snapshot")),
            view.translator.Say(_("last index {index}, term {term}"),
                                {{"index", std::to_string(last_included.index)},
                                 {"term", std::to_string(last_included.term)}})};
}

void DrawSnapshot(Canvas& canvas, const Theme& theme, const SnapshotBlock& block, const Rect& box,
                  float font_size) {
    constexpr float kTwoLinesHeightMin = 2.1F;  // In font sizes.
    const raft::EntryId last = block.last_included;
    DrawCellShape(canvas, theme, {.term = last.term, .is_known_committed = true}, box);
    // Writes the first of `texts` that fits, and returns whether there was one.
    const auto write = [&](const std::vector<std::string>& texts, float y, FontKind font) {
        const TextStyle style{theme.text_on_term, std::min(font_size, box.height()), font,
                              Align::kCenter};
        const auto text = std::ranges::find_if(texts, [&](const std::string& candidate) {
            return canvas.MeasureText(candidate, style).x + theme.spacing.tight <= box.width();
        });
        if (text != texts.end()) canvas.Text(box.center() + Vec2{0, y}, *text, style);
        return text != texts.end();
    };
    const std::string index = "≤" + std::to_string(last.index);
    const std::string extent = index + " t" + std::to_string(last.term);
    const std::string values = raft::Join(block.items, " ");
    std::vector<std::string> titles;  // From the most complete.
    for (std::vector<std::string> items = block.items; !items.empty(); items.pop_back())
        titles.push_back(block.name + ": " + raft::Join(items, " ") + (titles.empty() ? "" : " …"));
    if (box.height() < kTwoLinesHeightMin * font_size) {
        if (!titles.empty())
            titles.insert(titles.begin(), block.name + " " + extent + ": " + values);
        titles.insert(titles.end(), {block.name + " " + extent, block.name, extent, index});
        write(titles, 0, FontKind::kRegular);
        return;
    }
    std::vector<std::string> details{block.extent, extent, index};
    const float half_line = font_size * 0.52F;
    if (titles.empty() || !write({titles.front()}, -half_line, FontKind::kSemiBold)) {
        // The values move to the second line, where they take priority over `block.extent`.
        write({block.name + (values.empty() ? "" : " " + extent), block.name, index}, -half_line,
              FontKind::kSemiBold);
        for (std::string& title : titles) title.erase(0, block.name.size() + 2);
        details.insert(details.begin(), titles.begin(), titles.end());
    }
    write(details, half_line, FontKind::kRegular);
}

void FitCommands(LogRowLayout& layout, float min_font_size) {
    constexpr float kSizeMax = 0.31F;  // Divided by the shorter side of a column's slot.
    const float height = layout.cell_height;
    const float size =
        std::min({height * kSizeMax, layout.column_pitch * kSizeMax,
                  height * kStackedTextShare - layout.fonts.min_term * kDigitHeight});
    layout.fonts.command = std::max(std::floor(size), min_font_size);
    layout.fonts.min_command = min_font_size;
}

std::vector<std::string> SnapshotItems(const View& view, const raft::Node& node) {
    constexpr std::size_t kBytesMax = 1024;  // The snapshot is parsed in every frame.
    constexpr std::size_t kItemsMax = 4;
    const auto& snapshot = node.snapshot();
    const bool hides_values = (view.IsQuestionOpen() || SettingsOf(view).hides_commands) &&
                              !view.Shows(raft::sim::ScreenPart::kValues);
    if (!snapshot || hides_values || !view.cluster.Knows(Knowledge::kInternals)) return {};
    if (snapshot->data->size() > kBytesMax) return {raft::sim::PrintSize(snapshot->data->size())};
    const auto machine = raft::StateMachine::Restored(*snapshot->data, node.log().base().index);
    return machine ? StateItems(*machine, kItemsMax) : std::vector<std::string>();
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
    if (!layout.columns.empty()) return layout.top_left.x + ColumnHolding(layout, index).left;
    const auto column = static_cast<double>(index) - static_cast<double>(layout.first_index);
    return layout.top_left.x + static_cast<float>(column) * layout.column_pitch;
}

Rect CellRect(const Theme& theme, const LogRowLayout& layout, Index index) {
    const float gap = Clamp(layout.column_pitch * 0.055F, 1.2F * theme.scale, 4 * theme.scale);
    const float left = ColumnLeftX(layout, index);
    const float right = layout.columns.empty()
                            ? left + layout.column_pitch
                            : layout.top_left.x + ColumnHolding(layout, index).right;
    return {{left + gap, layout.top_left.y}, {right - gap, layout.top_left.y + layout.cell_height}};
}

Index NextColumn(const LogRowLayout& layout, Index index) {
    const auto next = std::ranges::upper_bound(layout.columns, index, {}, &LogColumn::first_index);
    return next == layout.columns.end() ? index + 1 : next->first_index;
}

std::string RangeText(std::uint64_t first, std::uint64_t last) {
    return std::to_string(first) + (first == last ? "" : "–" + std::to_string(last));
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
    for (Index index = std::max(layout.first_index, log.first_index()); index < end;
         index = NextColumn(layout, index)) {
        Rect box = CellRect(theme, layout, index);
        if (layout.earlier.IsLost(log, index))
            box = DrawLostEntry(view, canvas, layout, index, index <= last);
        if (index > last || raft::sim::IsHole(log.At(index))) continue;
        if (const Index next = NextColumn(layout, index); next > index + 1) {
            DrawSharedCell(canvas, theme, log.At(index), log.At(next - 1), box);
            continue;
        }
        const EntryCell cell = CellOf(view, node, index);
        if (!DrawEntry(canvas, theme, cell, box, FontsFor(box, layout))) ++truncated_count;
        NoteMarksOfEntry(view, cell);
    }
    const Index commit = view.Shows(raft::sim::ScreenPart::kCommit) ? node.commit_index() : 0;
    if (!view.style.labels_in_place && commit > 0 && commit + 1 >= layout.first_index &&
        commit < end) {
        const Vec2 corner{ColumnLeftX(layout, commit + 1), layout.top_left.y};
        DrawCommitIndex(
            view, canvas,
            {corner - Vec2{layout.column_pitch, 0}, corner + Vec2{0, layout.cell_height}});
    }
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
    // Leave room for the word "snapshot"; without it, the index would look like a count.
    const float name_width =
        canvas.MeasureText(view.Say(_("snapshot")), {{}, font_size, FontKind::kSemiBold}).x;
    const float width_min = view.theme.spacing.small + (log.empty() ? name_width : 0);
    const float width = Clamp(box.width() * share, width_min, box.width());
    const auto block_count =
        static_cast<std::size_t>(std::lround(share * static_cast<float>(max_blocks)));
    // A block ends at the commitIndex, so that its outline is true of all its entries.
    const Index commit_end = HidesCommitment(view) ? 0 : node.commit_index() + 1;
    while (ends.back() > oldest) {
        const Index first = commit_end < ends.back() ? std::max(commit_end, oldest) : oldest;
        const bool is_rest = ends.size() >= block_count || ends.back() <= log.first_index();
        ends.push_back(is_rest ? first : std::max(StartOfTermAt(log, ends.back() - 1), first));
    }
    if (share < 1) DrawEmptySlot(canvas, view.theme, box);
    float right = box.min.x + width;
    for (std::size_t i = 1; i < ends.size(); ++i) {
        const float left = right - width / static_cast<float>(ends.size() - 1);
        const Rect block{{left + view.theme.spacing.hairline, box.min.y}, {right, box.max.y}};
        DrawFoldedBlock(view, canvas, node, ends[i], ends[i - 1] - 1, block, font_size);
        // `DrawLog` draws the bar between the folded entries and the columns.
        if (ends[i - 1] == commit_end && commit_end < end) DrawCommitIndex(view, canvas, block);
        right = left;
    }
}

void DrawLogHeader(const View& view, Canvas& canvas, const LogRowLayout& row, Index last,
                   const Rect& strip, std::pair<float, float> fold_xs, float font_size) {
    const Theme& theme = view.theme;
    const float y = strip.center().y;
    const float left = std::round(fold_xs.first);
    const float fold_width = fold_xs.second - fold_xs.first;
    const TextStyle style{theme.text_muted, font_size, FontKind::kRegular, Align::kCenter};
    if (fold_width > 0 && row.first_index > 1) {
        DrawEllipsized(canvas, {left + fold_width / 2, y},
                       std::to_string(view.cluster.omitted_entry_count() + 1) + "–" +
                           std::to_string(row.first_index - 1),
                       style, fold_width);
    }
    const Index end = std::min(row.first_index + row.column_count, last + 1);
    const bool labels_every_index =
        !row.columns.empty() ||
        canvas.MeasureText(std::to_string(end), style).x + 2 < row.column_pitch;
    for (Index index = row.first_index; index < end; index = NextColumn(row, index)) {
        const float x = CellRect(theme, row, index).center().x;
        // While the columns scroll, the first one is partly hidden.
        const bool is_hidden = x < fold_xs.second + row.column_pitch / 4;
        const bool has_room = labels_every_index || index == 1 || index % 5 == 0;
        if (!has_room) view.ReportOmittedLabels(1);
        if (!has_room || is_hidden) continue;
        const Index column_last = NextColumn(row, index) - 1;
        std::string heading = RangeText(index, column_last);
        // The previous heading implies where a range begins.
        for (const std::string& shorter : {"…" + std::to_string(column_last), std::string("…")}) {
            if (index < column_last &&
                canvas.MeasureText(heading, style).x > CellRect(theme, row, index).width())
                heading = shorter;
        }
        canvas.Text({x, y}, heading, style);
    }
}

void HighlightLogChanges(const View& view, Canvas& canvas, const raft::Node& node,
                         const LogRowLayout& layout, float left) {
    const raft::sim::Server* const earlier = ServerBeforeStep(view, node.id());
    const Index last =
        std::min(layout.first_index + layout.column_count - 1, node.log().last_index());
    const auto has_changed = [&](Index index) {
        return layout.earlier.IsNew(node.log(), index) ||
               (earlier != nullptr && HasSlotChanged(view, node, earlier->node(), index));
    };
    const float margin =
        Clamp(layout.cell_height * 0.13F, 2.5F * view.theme.scale, 6 * view.theme.scale);
    // The last of the folded entries stands for them all.
    const bool has_fold = left < layout.top_left.x - 1 && last > 0;
    Index index =
        has_fold ? std::max<Index>(std::min(layout.first_index - 1, last), 1) : layout.first_index;
    for (; index <= last; ++index) {
        if (!has_changed(index)) continue;
        const float x =
            index < layout.first_index ? left : CellRect(view.theme, layout, index).min.x;
        while (index < last && has_changed(index + 1)) ++index;
        Rect box = CellRect(view.theme, layout, std::max(index, layout.first_index - 1));
        box.min.x = std::max(x, left);
        HighlightChange(view, canvas, box.Inset(-margin));
        // Without this gap, the highlight would fill in a dashed outline.
        canvas.FillRect(box.Inset(-margin * 0.25F), margin * 1.3F, view.theme.panel_fill);
    }
}

}  // namespace render::views
