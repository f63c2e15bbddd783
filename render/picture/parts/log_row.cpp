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

constexpr float kShortenedTextMargin = 3;  // Pixels that a shortened command or state leaves free.

// What a cell says about its command.
struct CommandText {
    std::string text{};
    float font_size = 0;
};

// Returns the command of `cell`, or else its kind, as large as fits in `width` up to `max_size`.
std::optional<CommandText> FitCommand(Canvas& canvas, const EntryCell& cell, const CellFonts& fonts,
                                      float width, float max_size) {
    const float min_size =
        std::min(fonts.min_command > 0 ? fonts.min_command : fonts.size, max_size);
    const float margin = std::max(width - 2 * fonts.size, 0.0F) / 4;  // A small cell has none.
    TextStyle style{{}, max_size, FontKind::kSemiBold};
    for (const std::string* const text : {&cell.label, &cell.short_label}) {
        if (text->empty()) continue;
        const TextStyle fitted = FittedStyle(canvas, *text, style, width - margin, min_size);
        if (WidthWithSubscripts(canvas, *text, fitted) <= width) return {{*text, fitted.size}};
    }
    if (!fonts.shortens_command) return std::nullopt;
    style.size = min_size;
    return {{Ellipsize(canvas, cell.label, style, width), min_size}};
}

// Draws `command` around `at`, struck out if the state machine has skipped it.
void DrawCommand(Canvas& canvas, const Theme& theme, const EntryCell& cell,
                 const CommandText& command, Vec2 at) {
    const TextStyle style{theme.text_on_term, command.font_size, FontKind::kSemiBold,
                          Align::kCenter};
    DrawWithSubscripts(canvas, at, command.text, style);
    if (!cell.was_skipped) return;
    const Vec2 half{WidthWithSubscripts(canvas, command.text, style) / 2 + theme.thin_stroke, 0};
    canvas.Line(at - half, at + half, {style.color, theme.normal_stroke});
}

// Draws the command of `cell` below `terms`, or below the shorter `number`. Returns what it wrote
// of the command; if that is nothing, it has drawn nothing.
std::optional<CommandText> DrawStacked(Canvas& canvas, const Theme& theme, const EntryCell& cell,
                                       const std::string& number, const Rect& box,
                                       const CellFonts& fonts) {
    const float height = box.height();
    const float width = box.width() - 2 * theme.thin_stroke;
    const float term_size =
        std::max(fonts.size, std::floor(std::min(height * 0.26F, width * 0.24F)));
    const float line_height =
        Clamp(height * 0.92F - term_size, term_size, std::max(height * 0.46F, 1.4F * fonts.size));
    auto command = FitCommand(canvas, cell, fonts, width, std::floor(line_height));
    if (!command) return std::nullopt;
    const TextStyle style{theme.text_on_term,
                          std::min(term_size, std::max(command->font_size, fonts.size)),
                          FontKind::kRegular, Align::kCenter};
    const bool has_name = !cell.term_name.empty() &&
                          canvas.MeasureText(cell.term_name, style).x + style.size / 2 <= width;
    canvas.Text(box.center() - Vec2{0, line_height * 0.47F}, has_name ? cell.term_name : number,
                style);
    DrawCommand(canvas, theme, cell, *command, box.center() + Vec2{0, term_size * 0.45F});
    return command;
}

// Like `DrawStacked`, with the command to the right of the term's `number`.
std::optional<CommandText> DrawSideBySide(Canvas& canvas, const Theme& theme, const EntryCell& cell,
                                          const std::string& number, const Rect& box,
                                          const CellFonts& fonts) {
    const TextStyle style{theme.text_on_term, fonts.size};
    const Vec2 term_at{box.min.x + box.height() * 0.18F, box.center().y};
    const float left = term_at.x + canvas.MeasureText(number, style).x;
    const float max_size = std::max(fonts.size, std::floor(box.height() * 0.75F));
    auto command =
        FitCommand(canvas, cell, fonts, box.max.x - left - kShortenedTextMargin, max_size);
    if (!command) return std::nullopt;
    canvas.Text(term_at, number, style);
    DrawCommand(canvas, theme, cell, *command, {(left + box.max.x) / 2, term_at.y});
    return command;
}

// Draws the text of `DrawEntry`.
bool DrawCellText(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
                  const CellFonts& fonts) {
    const float height = box.height();
    const std::string number = std::to_string(cell.term);
    std::optional<CommandText> command;
    if (!cell.shows_term) {
        const float size = std::max(std::min(height * 0.5F, box.width() * 0.46F),
                                    std::min(theme.font_size.body, height));
        command = FitCommand(canvas, cell, {.size = size, .min_command = 1},
                             box.width() - kShortenedTextMargin, std::round(size));
        if (command) DrawCommand(canvas, theme, cell, *command, box.center());
    } else if (!cell.label.empty() && fonts.size > 0) {
        if (fonts.shortens_command || height >= kStackedHeightMin * fonts.size) {
            command = DrawStacked(canvas, theme, cell, number, box, fonts);
        } else if (height >= fonts.size && box.width() >= height + kBesideWidthMin * fonts.size) {
            command = DrawSideBySide(canvas, theme, cell, number, box, fonts);
        }
    }
    if (!command && cell.shows_term) {
        // Among entries with commands, a term that filled its cell would stand out.
        const float share = fonts.size > 0 && height >= 2 * fonts.size ? 0.6F : 0.85F;
        const TextStyle style{{}, std::max(std::round(height * share), 1.0F), FontKind::kSemiBold};
        DrawCommand(canvas, theme, cell,
                    {number, FittedStyle(canvas, number, style, box.width() * 0.84F, 1).size},
                    box.center());
    }
    return cell.label.empty() || (command && command->text == cell.label);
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
        DrawStacked(canvas, theme, cell, block.name, box,
                    {.size = style.size, .shortens_command = true});
    } else {
        const float large_size = std::floor(std::min(box.height() * 0.38F, box.width() / 11));
        DrawSnapshot(canvas, theme, block, box,
                     std::max({large_size, layout.fonts.size, theme.font_size.tiny}));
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
    DrawStacked(canvas, theme, cell, RangeText(first.term, last.term), box,
                {.size = theme.font_size.tiny, .shortens_command = true});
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

std::vector<Index> EarlierLog::LostIndexes(const raft::Log& current) const {
    constexpr Index kComparedMax = 1000;  // This runs in every frame.
    std::vector<Index> indexes;
    const Index last = log != nullptr ? log->last_index() : 0;
    for (Index index = last - std::min(last, kComparedMax) + 1; index <= last; ++index) {
        if (IsLost(current, index)) indexes.push_back(index);
    }
    return indexes;
}

bool AreDifferent(const raft::Entry& a, const raft::Entry& b) {
    return a.term != 0 && b.term != 0 && (a.term != b.term || !SameContent(a, b));
}

void DrawReplacedMark(Canvas& canvas, const Theme& theme, Vec2 corner, float size) {
    canvas.Polygon(std::array{corner, corner + Vec2{size, 0}, corner + Vec2{0, size}}, theme.alarm);
}

void DrawEmptySlot(Canvas& canvas, const Theme& theme, const Rect& box) {
    canvas.FillRect(box, std::min(box.width(), box.height()) * kEntryCornerRadius,
                    theme.track_fill.WithAlpha(0.55F));
}

bool DrawEntry(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
               const CellFonts& fonts) {
    DrawCellShape(canvas, theme, cell, box);
    const bool has_command = DrawCellText(canvas, theme, cell, box, fonts);
    if (cell.is_damaged) DrawLostMark(canvas, theme, box);
    return has_command;
}

void DrawPlainEntry(Canvas& canvas, const Theme& theme, raft::Term term, const std::string& command,
                    const Rect& box) {
    // An answer may depend on the command, so it has its own line even in a small cell.
    const float size = std::min({theme.font_size.small, box.height() / 2.35F, box.width() / 2.1F});
    DrawEntry(canvas, theme, {.term = term, .label = command, .has_outline = false}, box,
              {.size = size, .min_command = size / 2});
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
    layout.fonts = {.size = theme.font_size.tiny};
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
             std::min(std::max(layout.fonts.size, theme.font_size.small), layout.cell_height)},
            ColumnLeftX(layout, end) - at.x);
    }
    std::size_t truncated_count = 0;
    const Index last = std::min(end - 1, log.last_index());
    for (Index index = std::max(layout.first_index, log.first_index()); index <= last;
         index = NextColumn(layout, index)) {
        const Rect box = CellRect(theme, layout, index);
        if (raft::sim::IsHole(log.At(index))) continue;
        if (const Index next = NextColumn(layout, index); next > index + 1) {
            DrawSharedCell(canvas, theme, log.At(index), log.At(next - 1), box);
            continue;
        }
        const EntryCell cell = CellOf(view, node, index);
        if (!DrawEntry(canvas, theme, cell, box, layout.fonts)) ++truncated_count;
        if (layout.earlier.IsLost(log, index)) {
            DrawReplacedMark(canvas, theme, box.min, std::min(box.width(), box.height()) * 0.28F);
            NoteShown(view, LegendMark::kReplacingEntry);
        }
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

std::vector<Rect> ChangedBoxes(const View& view, const raft::Node& node, const LogRowLayout& layout,
                               float left) {
    const raft::sim::Server* const earlier = ServerBeforeStep(view, node.id());
    const Index last =
        std::min(layout.first_index + layout.column_count - 1, node.log().last_index());
    const auto has_changed = [&](Index index) {
        return layout.earlier.IsNew(node.log(), index) ||
               (earlier != nullptr && HasSlotChanged(view, node, earlier->node(), index));
    };
    std::vector<Rect> boxes;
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
        boxes.push_back(box);
    }
    return boxes;
}

}  // namespace render::views
