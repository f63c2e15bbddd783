// Draws the entries, the snapshot and the commitIndex of one log.
#include "render/picture/parts/log_row.h"

#include <algorithm>
#include <bit>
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
constexpr float kBandHeight = 0.56F;       // Divided by the height of a cell.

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

// Draws a snapshot as one dark block, with as much text as fits at `font_size`. `last` is its last
// included entry, and `items` are those of `SnapshotItems`.
void DrawSnapshot(const PictureView& view, Canvas& canvas, raft::EntryId last,
                  std::vector<std::string> items, const Rect& box, float font_size) {
    constexpr float kTwoLinesHeightMin = 2.1F;  // In font sizes.
    const Theme& theme = view.theme;
    const std::string name = view.Say(_("snapshot"));
    canvas.FillRect(box, std::min(box.width(), box.height()) * kEntryCornerRadius,
                    theme.text_muted);
    // Writes the first of `texts` that fits, and returns whether there was one.
    const auto write = [&](const std::vector<std::string>& texts, float y, FontKind font) {
        const TextStyle style{theme.panel_fill, std::min(font_size, box.height()), font,
                              Align::kCenter};
        const auto text = std::ranges::find_if(texts, [&](const std::string& candidate) {
            return canvas.MeasureText(candidate, style).x + theme.spacing.tight <= box.width();
        });
        if (text != texts.end()) canvas.Text(box.center() + Vec2{0, y}, *text, style);
        return text != texts.end();
    };
    const std::string index = "≤" + std::to_string(last.index);
    const std::string extent = index + " t" + std::to_string(last.term);
    const std::string values = raft::Join(items, " ");
    std::vector<std::string> titles;  // From the most complete.
    for (; !items.empty(); items.pop_back())
        titles.push_back(name + ": " + raft::Join(items, " ") + (titles.empty() ? "" : " …"));
    if (box.height() < kTwoLinesHeightMin * font_size) {
        if (!titles.empty()) titles.insert(titles.begin(), name + " " + extent + ": " + values);
        titles.insert(titles.end(), {name + " " + extent, name, extent, index});
        write(titles, 0, FontKind::kRegular);
        return;
    }
    std::vector<std::string> details{view.translator.Say(_("last index {index}, term {term}"),
                                                         {{"index", std::to_string(last.index)},
                                                          {"term", std::to_string(last.term)}}),
                                     extent, index};
    const float half_line = font_size * 0.52F;
    if (titles.empty() || !write({titles.front()}, -half_line, FontKind::kSemiBold)) {
        // The values move to the second line, where they take priority over the extent.
        for (std::string& title : titles) title.erase(0, name.size() + 2);
        if (write(titles, half_line, FontKind::kRegular)) {
            write({name + " " + extent, name, index}, -half_line, FontKind::kSemiBold);
            return;
        }
        if (!write({name}, -half_line, FontKind::kSemiBold)) {
            write(details, 0, FontKind::kRegular);
            return;
        }
    }
    write(details, half_line, FontKind::kRegular);
}

// Draws the entries that a snapshot replaced as one block.
void DrawSnapshotInLog(const PictureView& view, Canvas& canvas, const raft::Node& node,
                       const LogRowLayout& layout) {
    const Theme& theme = view.theme;
    const raft::EntryId last = node.log().base();
    std::vector<std::string> items;
    const Rect box = SnapshotRect(theme, layout, node.log());
    // No heading gives the end of a snapshot in a band, so its own text must have room for that.
    if (!IsInBand(layout, last.index) || box.width() >= 3 * layout.column_pitch)
        items = SnapshotItems(view, node);
    if (view.style.labels_in_place) {
        // The indexes above the block give its extent.
        EntryCell cell{.term = last.term, .label = raft::Join(items, " "), .has_outline = false};
        const TextStyle style{{}, theme.font_size.tiny, FontKind::kSemiBold};
        while (!items.empty() &&
               canvas.MeasureText(cell.label, style).x + kShortenedTextMargin > box.width()) {
            items.pop_back();
            cell.label = raft::Join(items, " ") + " …";
        }
        DrawCellShape(canvas, theme, cell, box);
        DrawStacked(canvas, theme, cell, view.Say(_("snapshot")), box,
                    {.size = style.size, .shortens_command = true});
    } else {
        const float large_size = std::floor(std::min(box.height() * 0.38F, box.width() / 11));
        DrawSnapshot(view, canvas, last, items, box,
                     std::max({large_size, layout.fonts.size, theme.font_size.tiny}));
    }
    NoteShown(view, LegendMark::kSnapshotBlock);
    if (!view.cluster.server(node.id()).disk().lacks_snapshot()) return;
    DrawLostMark(canvas, theme, box);
    NoteShown(view, LegendMark::kDamagedEntry);
}

void NoteMarksOfEntry(const PictureView& view, const EntryCell& cell) {
    if (cell.has_outline)
        NoteShown(view,
                  cell.is_known_committed ? LegendMark::kSolidEntry : LegendMark::kDashedEntry);
    if (!cell.is_durable) NoteShown(view, LegendMark::kUnsavedEntry);
    if (cell.was_skipped) NoteShown(view, LegendMark::kSkippedEntry);
    if (cell.is_damaged) NoteShown(view, LegendMark::kDamagedEntry);
}

// Returns whether `node` has gained its slot `index`, or has learned more about it, since
// `earlier`.
bool HasSlotChanged(const PictureView& view, const raft::Node& node, const raft::Node& earlier,
                    Index index) {
    const raft::Log& log = node.log();
    if (index < log.first_index()) return log.base() != earlier.log().base();
    const auto has_passed = [&](Index before, Index now) { return before < index && index <= now; };
    return HasOnly(log, earlier.log(), index) ||
           (view.style.shows_disk_writes &&
            has_passed(earlier.saved_index(), node.saved_index())) ||
           (!HidesCommitment(view) && has_passed(earlier.commit_index(), node.commit_index()));
}

// Draws the bar of the commitIndex `index`.
void DrawCommitIndex(const PictureView& view, Canvas& canvas, const LogRowLayout& layout,
                     Index index) {
    const Theme& theme = view.theme;
    const Vec2 top{ColumnLeftX(layout, index + 1), layout.top_left.y};
    const Vec2 overhang{
        Clamp(layout.column_pitch * 0.04F, theme.thick_stroke * 0.4F, theme.thick_stroke * 0.7F),
        theme.normal_stroke};
    canvas.FillRect({top - overhang, top + Vec2{0, layout.cell_height} + overhang}, overhang.x,
                    theme.text);
    NoteShown(view, LegendMark::kCommitIndex);
}

// Returns the space on each side of a cell.
float CellGap(const Theme& theme, const LogRowLayout& layout) {
    return Clamp(layout.column_pitch * 0.055F, 1.2F * theme.scale, 4 * theme.scale);
}

// Returns the opacity of the text of a cell that is open by this much. It fades early, so that the
// texts of neighbors never meet.
float TextOpacity(float openness) {
    return Clamp(2.5F * openness - 1.5F, 0.0F, 1.0F);
}

// Draws the entries [`first`, `end`) of a band, as far as x = `right`. A rib has the color of the
// term of its first entry. REQUIRES: the commitIndex does not lie between two of them.
void DrawBand(const PictureView& view, Canvas& canvas, const raft::Node& node,
              const LogRowLayout& layout, std::pair<Index, Index> indexes, float right) {
    const auto [first, end] = indexes;
    const Theme& theme = view.theme;
    Rect box = CellRect(theme, layout, first);
    box.max.x = std::min(ColumnLeftX(layout, end), right);
    if (box.width() <= 0) return;
    const auto hue_at = [&](Index index) -> const TermHue& {
        return theme.Term(HueOf(ColorTermOf(view, node.log().At(index).term)));
    };
    Rect rib = box;
    for (Index index = first; index < end && rib.min.x < box.max.x; rib.min.x = rib.max.x) {
        const TermHue& hue = hue_at(index);
        index = NextColumn(layout, index);
        rib.max.x = index < end
                        ? Clamp(std::round(ColumnLeftX(layout, index)), rib.min.x, box.max.x)
                        : box.max.x;
        canvas.FillRect(rib, 0, hue.fill);
        if (rib.min.x > box.min.x)
            canvas.FillRect({rib.min, {rib.min.x + 1, rib.max.y}}, 0, hue.outline.WithAlpha(0.45F));
    }
    NoteShown(view, LegendMark::kBand);
    if (HidesCommitment(view)) return;
    const bool has_one_term = node.log().At(first).term == node.log().At(end - 1).term;
    const float dash = IsDashed(view, node, first) ? 3.4F * theme.thin_stroke : 0;
    canvas.StrokeRect(box, 0,
                      {has_one_term ? hue_at(first).outline : theme.no_term_hue.outline,
                       theme.thin_stroke, dash, dash * 0.75F});
}

// Draws an entry whose `box` is growing or shrinking. Its text keeps the size that it has at rest.
void DrawMovingEntry(Canvas& canvas, const Theme& theme, EntryCell cell, const LogRowLayout& layout,
                     const Rect& box, float openness) {
    cell.has_outline &= box.width() > 2 * theme.thick_stroke;  // It would look like a commitIndex.
    DrawCellShape(canvas, theme, cell, box);
    const Vec2 half{layout.column_pitch / 2 - CellGap(theme, layout), layout.cell_height / 2};
    const float opacity = TextOpacity(std::min(openness, box.width() / (2 * half.x)));
    if (opacity == 0) return;
    Theme faded = theme;
    faded.text_on_term = theme.text_on_term.WithAlpha(opacity);
    canvas.PushClip(box);
    DrawCellText(canvas, faded, cell, {box.center() - half, box.center() + half}, layout.fonts);
    canvas.PopClip();
}

// Draws the entry at `index` in its cell, as far as x = `right`. Returns false if its command is
// shortened or omitted.
bool DrawEntryInLog(const PictureView& view, Canvas& canvas, const raft::Node& node,
                    const LogRowLayout& layout, Index index, float right) {
    const Theme& theme = view.theme;
    const EntryCell cell = CellOf(view, node, index);
    NoteMarksOfEntry(view, cell);
    Rect box = CellRect(theme, layout, index);
    const float openness =
        layout.columns.empty() ? 1 : ColumnHolding(layout.columns, index).openness;
    if (openness < 1 || (layout.end_lag > 0 && right < ColumnLeftX(layout, index + 1))) {
        box.max.x = std::min(box.max.x, right - CellGap(theme, layout) * openness);
        if (box.width() > 0) DrawMovingEntry(canvas, theme, cell, layout, box, openness);
        return true;
    }
    const bool has_command = DrawEntry(canvas, theme, cell, box, layout.fonts);
    if (layout.earlier.IsLost(node.log(), index)) {
        DrawReplacedMark(canvas, theme, box.min, std::min(box.width(), box.height()) * 0.28F);
        NoteShown(view, LegendMark::kReplacingEntry);
    }
    return has_command;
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

std::vector<std::string> SnapshotItems(const PictureView& view, const raft::Node& node) {
    constexpr std::size_t kBytesMax = 1024;  // The snapshot is parsed in every frame.
    constexpr std::size_t kItemsMax = 4;
    const auto& snapshot = node.snapshot();
    const bool hides_values = (view.subject.is_question_open || SettingsOf(view).hides_commands) &&
                              !view.Shows(raft::sim::ScreenPart::kValues);
    if (!snapshot || hides_values || !view.cluster.Knows(Knowledge::kInternals)) return {};
    if (snapshot->data->size() > kBytesMax) return {raft::sim::PrintSize(snapshot->data->size())};
    const auto machine = raft::StateMachine::Restored(*snapshot->data, node.log().base().index);
    return machine ? StateItems(*machine, kItemsMax) : std::vector<std::string>();
}

bool HasLongLogs(const PictureView& view) {
    constexpr std::size_t kShortLengthMax = 8;
    return SettingsOf(view).given_log_length > kShortLengthMax;
}

bool HidesCommitment(const PictureView& view) {
    return view.subject.played_server || !view.Shows(raft::sim::ScreenPart::kCommit);
}

bool IsDashed(const PictureView& view, const raft::Node& node, raft::Index index) {
    return index > node.commit_index() && index >= node.log().first_index() &&
           index <= node.log().last_index() && !HidesCommitment(view);
}

void FitColumns(LogRowLayout& layout, float available_width, const Theme& theme) {
    layout.column_pitch = std::min(available_width / static_cast<float>(layout.column_count),
                                   layout.cell_height * 1.5F);
    layout.fonts = {.size = theme.font_size.tiny};
}

const LogColumn& ColumnHolding(const std::vector<LogColumn>& columns, Index index) {
    const auto next = std::ranges::upper_bound(columns, index, {}, &LogColumn::first_index);
    return next == columns.begin() ? *next : *(next - 1);
}

float OffsetIn(const std::vector<LogColumn>& columns, Index index) {
    const LogColumn& column = ColumnHolding(columns, index);
    if (!column.is_band() || index < column.first_index) return column.left;
    const Index length = std::next(&column)->first_index - column.first_index;
    return std::lerp(column.left, column.right,
                     static_cast<float>(index - column.first_index) / static_cast<float>(length));
}

float ColumnLeftX(const LogRowLayout& layout, Index index) {
    if (!layout.columns.empty()) return layout.top_left.x + OffsetIn(layout.columns, index);
    const auto column = static_cast<double>(index) - static_cast<double>(layout.first_index);
    return layout.top_left.x + static_cast<float>(column) * layout.column_pitch;
}

Rect CellRect(const Theme& theme, const LogRowLayout& layout, Index index) {
    const float left = ColumnLeftX(layout, index);
    Rect box{{left, layout.top_left.y},
             {left + layout.column_pitch, layout.top_left.y + layout.cell_height}};
    float openness = 1;
    if (!layout.columns.empty()) {
        const LogColumn& column = ColumnHolding(layout.columns, index);
        openness = column.openness;
        box.max.x =
            column.is_band() ? ColumnLeftX(layout, index + 1) : layout.top_left.x + column.right;
    }
    const Vec2 inset{CellGap(theme, layout) * openness,
                     layout.cell_height * (1 - kBandHeight) / 2 * (1 - openness)};
    return {box.min + inset, box.max - inset};
}

std::optional<Index> IndexAt(const LogRowLayout& layout, float x) {
    const float offset = x - layout.top_left.x;
    const auto next = std::ranges::upper_bound(layout.columns, offset, {}, &LogColumn::left);
    if (next == layout.columns.begin() || next == layout.columns.end()) return std::nullopt;
    const LogColumn& column = *(next - 1);
    const auto length = static_cast<float>(next->first_index - column.first_index);
    const float share = (offset - column.left) / (next->left - column.left);
    return std::min(column.first_index + static_cast<Index>(share * length), next->first_index - 1);
}

bool IsInBand(const LogRowLayout& layout, Index index) {
    return !layout.columns.empty() && ColumnHolding(layout.columns, index).is_band();
}

Index EndOfBand(const LogRowLayout& layout, Index index, Index limit) {
    const LogColumn* column = &ColumnHolding(layout.columns, index);
    while (column->is_band()) ++column;
    return std::min(column->first_index, limit);
}

Index NextColumn(const LogRowLayout& layout, Index index) {
    constexpr float kRibPitchMin = 0.075F;  // Divided by the pitch of the cells.
    const auto next = std::ranges::upper_bound(layout.columns, index, {}, &LogColumn::first_index);
    if (next == layout.columns.end()) return index + 1;
    if (next == layout.columns.begin() || !(next - 1)->is_band()) return next->first_index;
    // Ribs begin at the multiples of a power of two, so that they move with their entries.
    const LogColumn& band = *(next - 1);
    const float entries_per_pixel = static_cast<float>(next->first_index - band.first_index) /
                                    std::max(band.right - band.left, 1.0F);
    const Index stride = std::bit_ceil(
        static_cast<Index>(std::ceil(entries_per_pixel * kRibPitchMin * layout.column_pitch)));
    return std::min(((index - 1) / stride + 1) * stride + 1, next->first_index);
}

Rect SnapshotRect(const Theme& theme, const LogRowLayout& layout, const raft::Log& log) {
    const Index last = std::min(log.base().index, layout.first_index + layout.column_count - 1);
    const float left = layout.top_left.x + CellGap(theme, layout);
    // In a band, a short snapshot could be narrower than the gaps.
    const float right = std::max(CellRect(theme, layout, last).max.x, left + theme.thick_stroke);
    return {{left, layout.top_left.y}, {right, layout.top_left.y + layout.cell_height}};
}

std::string RangeText(std::uint64_t first, std::uint64_t last) {
    return std::to_string(first) + (first == last ? "" : "–" + std::to_string(last));
}

std::size_t DrawLog(const PictureView& view, Canvas& canvas, const raft::Node& node,
                    const LogRowLayout& layout) {
    const Theme& theme = view.theme;
    const raft::Log& log = node.log();
    const Index row_end = layout.first_index + layout.column_count;
    if (layout.column_count == 0) return 0;
    if (log.base().index >= layout.first_index) DrawSnapshotInLog(view, canvas, node, layout);
    std::size_t truncated_count = 0;
    const Index end = std::min(row_end, log.last_index() + 1);
    const float right = ColumnLeftX(layout, end) - layout.end_lag;
    const Index commit = view.Shows(raft::sim::ScreenPart::kCommit) ? node.commit_index() : 0;
    for (Index index = std::max(layout.first_index, log.first_index()); index < end;) {
        Index next = NextColumn(layout, index);
        if (IsInBand(layout, index)) {
            // A band ends at the commitIndex, so that its outline is true of all its entries.
            next = EndOfBand(layout, index, index <= commit ? std::min(commit + 1, end) : end);
            DrawBand(view, canvas, node, layout, {index, next}, right);
        } else if (raft::sim::IsHole(log.At(index))) {
            // An imported trace does not show this entry.
        } else if (next > index + 1) {
            DrawSharedCell(canvas, theme, log.At(index), log.At(next - 1),
                           CellRect(theme, layout, index));
        } else if (!DrawEntryInLog(view, canvas, node, layout, index, right)) {
            ++truncated_count;
        }
        index = next;
    }
    if (!view.style.labels_in_place && commit > 0 && commit + 1 >= layout.first_index &&
        commit < row_end)
        DrawCommitIndex(view, canvas, layout, commit);
    return truncated_count;
}

void DrawLogHeader(const PictureView& view, Canvas& canvas, const LogRowLayout& row, Index last,
                   const Rect& strip, float font_size) {
    const Theme& theme = view.theme;
    const TextStyle style{theme.text_muted, font_size, FontKind::kRegular, Align::kCenter};
    const auto width_of = [&](const std::string& text) {
        return canvas.MeasureText(text, style).x;
    };
    const bool labels_every_index =
        view.style.labels_in_place || width_of(std::to_string(last + 1)) + 2 < row.column_pitch;
    for (Index index = row.first_index, next = 0; index <= last; index = next) {
        const bool is_band = IsInBand(row, index);
        next = is_band ? EndOfBand(row, index, last + 1) : NextColumn(row, index);
        const Rect box = Union(CellRect(theme, row, index), CellRect(theme, row, next - 1));
        if (!is_band && !labels_every_index && index != 1 && index % 5 != 0) {
            view.ReportOmittedLabels(1);
            continue;
        }
        // The first band also stands for the indexes of a snapshot that have no place.
        const bool is_first_band = is_band && index == row.first_index;
        std::string heading =
            RangeText(is_first_band ? view.cluster.omitted_entry_count() + 1 : index, next - 1);
        // The headings of the cells around a band imply its range.
        if (is_band && width_of(heading) > box.width()) continue;
        // The previous heading implies where a range begins.
        for (const std::string& shorter : {"…" + std::to_string(next - 1), std::string("…")}) {
            if (next > index + 1 && width_of(heading) > box.width()) heading = shorter;
        }
        TextStyle faded = style;
        if (!is_band && !row.columns.empty())
            faded.color =
                style.color.WithAlpha(TextOpacity(ColumnHolding(row.columns, index).openness));
        canvas.Text({box.center().x, strip.center().y}, heading, faded);
    }
}

std::vector<Rect> ChangedBoxes(const PictureView& view, const raft::Node& node,
                               const LogRowLayout& layout) {
    const raft::sim::Server* const earlier = ServerBeforeStep(view, node.id());
    if (earlier == nullptr && !layout.earlier.marks_new_entries) return {};
    const auto has_changed = [&](Index index) {
        return layout.earlier.IsNew(node.log(), index) ||
               (earlier != nullptr && HasSlotChanged(view, node, earlier->node(), index));
    };
    const Index end =
        std::min(layout.first_index + layout.column_count, node.log().last_index() + 1);
    std::vector<Rect> boxes;
    bool continues_box = false;
    for (Index index = layout.first_index, next = 0; index < end; index = next) {
        next = std::min(NextColumn(layout, index), end);
        // The last entry of a rib stands for the others.
        const bool is_changed = has_changed(next - 1);
        if (is_changed) {
            const Rect box = index < node.log().first_index()
                                 ? SnapshotRect(view.theme, layout, node.log())
                                 : Union(CellRect(view.theme, layout, index),
                                         CellRect(view.theme, layout, next - 1));
            if (!continues_box) boxes.push_back(box);
            boxes.back() = Union(boxes.back(), box);
        }
        continues_box = is_changed;
    }
    return boxes;
}

}  // namespace render::views
