// Draws the entries, the snapshot and the commitIndex of one log.
#include "render/views/log_row.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "render/views/annotations.h"
#include "render/views/cluster_display.h"
#include "render/views/shapes.h"
#include "render/views/symbols.h"

namespace render::views {

namespace {

using raft::Index;

constexpr float kDigitHeight = 0.6F;  // Divided by the font size.

// Draws the term above the command or, in a low and wide cell, before it. A command that does not
// fit is replaced by its kind, cut or omitted. Returns whether it was drawn in full.
bool DrawCellText(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
                  const LogRowLayout& layout) {
    const float command_size = cell.label.empty() ? 0 : layout.command_font_size;
    const float height = box.height();
    const bool is_stacked =
        command_size > 0 && height >= 2.3F * command_size && box.width() >= 2 * command_size;
    const bool is_side_by_side = !is_stacked && command_size > 0 && height >= command_size &&
                                 box.width() >= height + 2 * command_size;
    const std::string term_text = std::to_string(cell.term);
    const float size =
        Clamp(layout.min_term_font_size, height * (is_stacked ? 0.7F : 0.85F), height * 0.92F);
    TextStyle term_style{theme.text_on_term, size, FontKind::kSemiBold, Align::kCenter};
    if (is_stacked)
        term_style.size = std::min(term_style.size, (height * 0.83F - command_size) / kDigitHeight);
    const float max_term_width = (is_side_by_side ? height : box.width()) * 0.84F;
    term_style.size *= std::min(max_term_width / canvas.MeasureText(term_text, term_style).x, 1.0F);
    term_style.size = std::max(std::round(term_style.size), 1.0F);
    const float term_width = canvas.MeasureText(term_text, term_style).x;

    Vec2 term_at = box.center();
    Vec2 label_at = box.center();
    float available_width = box.width() - 2 * theme.thin_stroke;
    if (is_stacked) {
        const float label_height = command_size * 0.75F;
        const float spare_height = (height - term_style.size * kDigitHeight - label_height) / 3;
        term_at.y = box.min.y + spare_height * 1.15F + term_style.size * kDigitHeight / 2;
        label_at.y = box.max.y - spare_height * 1.1F - label_height / 2;
    } else if (is_side_by_side) {
        const float term_column_width = term_width + height * 0.25F;
        term_at.x = box.min.x + term_column_width - term_width / 2;
        label_at.x += term_column_width / 2;
        available_width -= term_column_width;
    }
    canvas.Text(term_at, term_text, term_style);
    const auto strike = [&](Vec2 at, float width) {
        if (!cell.was_skipped) return;
        const Vec2 half{std::min(width + theme.spacing.tight, available_width) / 2, 0};
        canvas.Line(at - half, at + half, {theme.text_on_term, theme.normal_stroke});
    };
    if (!is_stacked && !is_side_by_side) {
        strike(term_at, term_width);
        return cell.label.empty();
    }
    TextStyle style{theme.text_on_term, command_size, FontKind::kRegular, Align::kCenter};
    if (layout.min_command_font_size > 0 &&
        canvas.MeasureText(cell.label, style).x > available_width)
        style.size = layout.min_command_font_size;
    const bool fits = canvas.MeasureText(cell.label, style).x <= available_width;
    const std::string label =
        fits ? cell.label
             : Ellipsize(canvas, cell.short_label.empty() ? cell.label : cell.short_label, style,
                         available_width);
    canvas.Text(label_at, label, style);
    strike(label_at, canvas.MeasureText(label, style).x);
    return fits;
}

// Draws the command as the large text. The term is in the upper left corner or, in a low cell,
// before the command, unless a lesson has not introduced terms. Returns whether the command was
// drawn in full.
bool DrawLargeCommand(const View& view, Canvas& canvas, const EntryCell& cell,
                      bool is_configuration, const Rect& box, const LogRowLayout& layout) {
    const Theme& theme = view.theme;
    const float height = box.height();
    const float min_size = std::min(
        layout.min_command_font_size > 0 ? layout.min_command_font_size : theme.font_size.tiny,
        std::floor(height));
    const float margin = std::max(std::min(box.width(), height) * 0.07F, theme.normal_stroke);
    Rect free_area{{box.min.x + margin, box.min.y}, {box.max.x - margin, box.max.y}};
    const bool shows_term = view.Shows(raft::sim::ScreenPart::kTerms);
    if (shows_term) {
        const std::string term = std::to_string(cell.term);
        const TextStyle style{theme.text_on_term, std::max(min_size, std::round(height * 0.26F))};
        const float corner_cut = is_configuration ? std::min(box.width(), height) * 0.17F : 0;
        Vec2 at{free_area.min.x + margin / 2 + corner_cut, box.center().y};
        if (height >= 2 * style.size) {
            at.y = box.min.y + margin / 2 + style.size / 2;
            free_area.min.y += style.size * 0.6F;
        } else {
            free_area.min.x = at.x + canvas.MeasureText(term, style).x + margin;
        }
        canvas.Text(at, term, style);
    }
    const float size = std::min(height * (is_configuration ? 0.62F : 0.5F), box.width() * 0.46F);
    TextStyle style{theme.text_on_term,
                    std::round(std::max(size, std::min(min_size * 1.2F, height))),
                    FontKind::kSemiBold, Align::kCenter};
    const auto fitting_size_of = [&](std::string_view text) {
        return std::floor(style.size * free_area.width() * 0.96F /
                          std::max(canvas.MeasureText(text, style).x, 1.0F));
    };
    const float fitting_size = fitting_size_of(cell.label);
    // In a narrow cell, a joint configuration is larger with C_new on a second line.
    if (const std::size_t arrow = cell.label.find("→");
        is_configuration && arrow != std::string::npos) {
        const std::string old_voters = cell.label.substr(0, arrow);
        const std::string new_voters = cell.label.substr(arrow);
        const float line_size = std::min({fitting_size_of(old_voters), fitting_size_of(new_voters),
                                          std::floor(free_area.height() * 0.4F)});
        if (line_size > fitting_size && line_size >= min_size) {
            style.size = line_size;
            canvas.Text(free_area.center() - Vec2{0, line_size / 2}, old_voters, style);
            canvas.Text(free_area.center() + Vec2{0, line_size / 2}, new_voters, style);
            return true;
        }
    }
    // Without a term, the command is all that an entry shows.
    style.size = Clamp(fitting_size, shows_term ? min_size : 1, style.size);
    const bool fits =
        fitting_size >= style.size || canvas.MeasureText(cell.label, style).x <= free_area.width();
    const std::string label =
        fits ? cell.label
             : Ellipsize(canvas, cell.short_label.empty() ? cell.label : cell.short_label, style,
                         free_area.width());
    canvas.Text(free_area.center(), label, style);
    if (cell.was_skipped) {
        const Vec2 half{canvas.MeasureText(label, style).x / 2 + margin / 2, 0};
        canvas.Line(free_area.center() - half, free_area.center() + half,
                    {theme.text_on_term, theme.normal_stroke});
    }
    return fits;
}

// Draws the cell of an entry, in the proportions of `DrawTermCell`.
void DrawCellShape(const View& view, Canvas& canvas, const EntryCell& cell, bool is_configuration,
                   const Rect& box) {
    const Theme& theme = view.theme;
    const TermHue& hue = theme.Term(HueOf(ColorTermOf(view, cell.term)));
    const Color fill = cell.is_durable ? hue.fill : hue.fill.WithAlpha(0.45F);
    const float side = std::min(box.width(), box.height());
    const float outline_width = Clamp(side * 0.05F, theme.thin_stroke, theme.normal_stroke * 1.3F);
    const float dash = cell.is_known_committed ? 0 : outline_width * 2.6F;
    const Stroke outline{hue.outline, outline_width, dash, dash * 0.75F};
    const bool outlined = !HidesCommitment(view);
    if (!is_configuration) {
        canvas.FillRect(box, side * 0.12F, fill);
        if (outlined) canvas.StrokeRect(box, side * 0.12F, outline);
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
    if (outlined) canvas.Polyline(corners, outline);
}

// Crosses out an entry or a snapshot that the disk has lost.
void DrawLostMark(Canvas& canvas, const Theme& theme, const Rect& box) {
    const Stroke stroke{theme.alarm, theme.normal_stroke};
    canvas.StrokeRect(box, 0, stroke);
    canvas.Line(box.min, box.max, stroke);
    canvas.Line({box.min.x, box.max.y}, {box.max.x, box.min.y}, stroke);
}

// Draws the entries that a snapshot replaced as one block. Its last column shows lastIncludedTerm.
void DrawSnapshotBlock(const View& view, Canvas& canvas, const raft::Node& node,
                       const LogRowLayout& layout) {
    const raft::EntryId last_included = node.log().base();
    const Theme& theme = view.theme;
    const Index last_shown_index =
        std::min(last_included.index, layout.first_index + layout.column_count - 1);
    const Rect last_cell = CellRect(theme, layout, last_shown_index);
    Rect label_area = Union(CellRect(theme, layout, layout.first_index), last_cell);
    FramedRect(canvas, label_area, 0, theme.down_fill, {theme.text_muted, theme.thin_stroke});
    if (view.cluster.server(node.id()).disk().lacks_snapshot())
        DrawLostMark(canvas, theme, label_area);
    const std::string name = view.Say(_("snapshot"));
    const std::string index_label = "≤" + std::to_string(last_included.index);
    TextStyle style{
        theme.text,
        std::min(std::max(layout.command_font_size, theme.font_size.tiny), layout.cell_height),
        FontKind::kRegular, Align::kCenter};
    if (last_shown_index == last_included.index) label_area.max.x = last_cell.min.x;
    const std::string text =
        last_shown_index == last_included.index ? name : name + " " + index_label;
    const std::string values = SnapshotValues(view, node);
    if (view.InLesson()) {
        // Enlarge the label, as far as the block allows.
        const float width = std::max(
            {canvas.MeasureText(text, style).x, canvas.MeasureText(values, style).x, 1.0F});
        const float widest_size = style.size * (label_area.width() - theme.spacing.large) / width;
        style.size = std::max(style.size, std::min(layout.cell_height * 0.36F, widest_size * 0.9F));
    }
    const bool label_fits =
        canvas.MeasureText(text, style).x + theme.spacing.tight < label_area.width();
    const bool has_values = label_fits && !values.empty() &&
                            label_area.height() > 2.2F * style.size &&
                            canvas.MeasureText(values, style).x < label_area.width();
    const Vec2 half_line{0, has_values ? style.size * 0.55F : 0};
    if (label_fits) canvas.Text(label_area.center() - half_line, text, style);
    if (has_values) canvas.Text(label_area.center() + half_line, values, style);
    if (last_shown_index != last_included.index) return;
    const EntryCell cell{.term = last_included.term,
                         .label = label_fits ? index_label : name,
                         .short_label = index_label};
    if (layout.has_large_commands) {
        DrawLargeCommand(view, canvas, cell, false, last_cell, layout);
    } else {
        DrawCellText(canvas, theme, cell, last_cell, layout);
    }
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

// Calls `visit` with the entries that the logs show in the columns `first` to `last`, until it
// returns true. Returns whether it did.
template <class Visit>
bool AnyShownEntry(const View& view, Index first, Index last, const Visit& visit) {
    for (const raft::sim::Server& server : view.cluster.servers()) {
        if (IsHidden(view, server.id())) continue;
        const raft::Log& log = server.node().log();
        for (Index index = std::max(first, log.first_index());
             index <= std::min(last, log.last_index()); ++index) {
            if (visit(log.At(index))) return true;
        }
    }
    return false;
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
    const std::string terms = (has_one_term ? "" : "≤") + std::to_string(last_term);
    const std::string count = "×" + std::to_string(last - first + 1);
    TextStyle style{theme.text_on_term, std::min(font_size, box.height()), FontKind::kRegular,
                    Align::kCenter};
    if (box.height() < 2 * font_size) {
        const std::string line = "t" + terms + " " + count;
        const bool fits = canvas.MeasureText(line, style).x <= box.width();
        return DrawEllipsized(canvas, box.center(), fits ? line : count, style, box.width());
    }
    const Vec2 half_line{0, font_size / 2};
    DrawEllipsized(canvas, box.center() + half_line, count, style, box.width());
    style.font = FontKind::kSemiBold;
    const std::string title = last <= log.base().index
                                  ? view.Say(_("snapshot"))
                                  : view.translator.Say(_("term {term}"), {{"term", terms}});
    const bool fits = canvas.MeasureText(title, style).x <= box.width() - theme.spacing.hairline;
    DrawEllipsized(canvas, box.center() - half_line, fits ? title : "t" + terms, style,
                   box.width());
}

}  // namespace

void DrawBandPart(Canvas& canvas, const Theme& theme, const Rect& part) {
    canvas.FillRect(part, 0, theme.success.WithAlpha(0.12F));
    // The tint is too pale to show everyone where the band ends.
    canvas.Line({part.max.x, part.min.y}, part.max, {theme.success, theme.thin_stroke});
}

bool TeachesConfigurations(const View& view, Index first, Index last) {
    return view.InLesson() && AnyShownEntry(view, first, last, [](const raft::Entry& entry) {
               return entry.configuration() != nullptr;
           });
}

bool PrefersLargeCommands(const View& view, Index first, Index last) {
    if (SettingsOf(view).hides_commands) return false;
    raft::Term term = 0;
    bool has_command = false;
    const bool terms_differ = AnyShownEntry(view, first, last, [&](const raft::Entry& entry) {
        has_command |= !entry.is_noop();
        if (term == 0) term = entry.term;
        return entry.term != term;
    });
    // A lesson's cells keep their format when the second term begins.
    if (terms_differ || (view.InLesson() && SettingsOf(view).has_several_terms))
        return TeachesConfigurations(view, first, last);
    return has_command;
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
    if (view.app_state.narration.played_server) return true;
    return !view.Shows(raft::sim::ScreenPart::kCommit);
}

bool IsDashed(const View& view, const raft::Node& node, raft::Index index) {
    return index > node.commit_index() && index >= node.log().first_index() &&
           index <= node.log().last_index() && !HidesCommitment(view);
}

void FitColumns(LogRowLayout& layout, float available_width, const Theme& theme) {
    layout.column_pitch = std::min(available_width / static_cast<float>(layout.column_count),
                                   layout.cell_height * 1.5F);
    layout.min_command_font_size = theme.font_size.tiny;
    layout.command_font_size =
        std::max(std::round(std::min(layout.cell_height * 0.25F, layout.column_pitch * 0.26F)),
                 theme.font_size.tiny);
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
                    const LogRowLayout& layout) {
    const Theme& theme = view.theme;
    const raft::Log& log = node.log();
    const Index end = layout.first_index + layout.column_count;
    if (layout.column_count == 0) return 0;
    if (log.base().index >= layout.first_index) DrawSnapshotBlock(view, canvas, node, layout);
    // Otherwise a log that has scrolled out of view would look empty.
    if (log.last_index() > 0 && log.last_index() < layout.first_index) {
        const Vec2 at = layout.top_left + Vec2{theme.spacing.small, layout.cell_height / 2};
        DrawEllipsized(
            canvas, at,
            view.translator.Say(_("ends at index {index}"),
                                {{"index", std::to_string(log.last_index())}}),
            {theme.text_muted, std::min(std::max(layout.command_font_size, theme.font_size.small),
                                        layout.cell_height)},
            ColumnLeftX(layout, end) - at.x);
    }
    const bool has_large_commands =
        layout.has_large_commands || !view.Shows(raft::sim::ScreenPart::kTerms);
    std::size_t truncated_count = 0;
    const Index last = std::min(end - 1, log.last_index());
    for (Index index = std::max(layout.first_index, log.first_index()); index <= last; ++index) {
        const Rect box = CellRect(theme, layout, index);
        const EntryCell cell = CellOf(view, node, index);
        view.AnchorAt(box, node.id(), index);
        if (raft::sim::IsHole(log.At(index))) continue;
        if (layout.arrival_progress < 1 && index >= layout.first_arriving_index) {
            // The small cell that traveled in the message grows into its slot.
            const Vec2 initial_half_size{std::min(box.width(), box.height()) / 5, box.height() / 5};
            const Vec2 half_size =
                Lerp(initial_half_size, (box.max - box.min) * 0.5F, layout.arrival_progress);
            DrawTermCell(
                canvas, theme, cell.term,
                HidesCommitment(view) ? std::nullopt : std::optional(cell.is_known_committed),
                {box.center() - half_size, box.center() + half_size});
            continue;
        }
        const bool is_configuration = log.At(index).configuration() != nullptr;
        DrawCellShape(view, canvas, cell, is_configuration, box);
        const bool is_complete =
            has_large_commands ? DrawLargeCommand(view, canvas, cell, is_configuration, box, layout)
                               : DrawCellText(canvas, theme, cell, box, layout);
        if (!is_complete) ++truncated_count;
        if (cell.is_damaged) DrawLostMark(canvas, theme, box);
    }
    if (view.Shows(raft::sim::ScreenPart::kCommit)) DrawCommitIndex(canvas, theme, node, layout);
    return truncated_count;
}

void DrawFoldedEntries(const View& view, Canvas& canvas, const raft::Node& node, Index end,
                       std::size_t max_blocks, const Rect& box, float font_size) {
    const raft::Log& log = node.log();
    const Index oldest = view.cluster.omitted_entry_count() + 1;
    // The index after each block, from right to left, and then `oldest`.
    std::vector<Index> ends{std::min(end, log.last_index() + 1)};
    while (ends.back() > oldest) {
        const bool is_rest = ends.size() == max_blocks || ends.back() <= log.first_index();
        ends.push_back(is_rest ? oldest : std::max(StartOfTermAt(log, ends.back() - 1), oldest));
    }
    float right = box.max.x;
    for (std::size_t i = 1; i < ends.size(); ++i) {
        const float left = right - box.width() / static_cast<float>(ends.size() - 1);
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
        if (is_hidden || (!labels_every_index && index != 1 && index % 5 != 0)) continue;
        canvas.Text({x, y}, std::to_string(index), style);
    }
}

void DrawCommittedBand(const View& view, Canvas& canvas, std::span<const PlacedLog> logs,
                       Vec2 corner) {
    const Index last_committed = LastCommittedIndex(view);
    if (last_committed == 0) return;
    corner.x = std::round(corner.x);
    const auto end_x = [&](const PlacedLog& placed_log) {
        const LogRowLayout& row = placed_log.row_layout;
        const raft::Log& log = placed_log.server->node().log();
        const Index last =
            std::min({last_committed, log.last_index(), row.first_index + row.column_count - 1});
        for (Index index = std::max(std::min(row.first_index - 1, last), log.first_index());
             index <= last; ++index) {
            if (!raft::sim::IsHole(log.At(index)) && !view.cluster.IsCommitted(log, index))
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
        for (FigurePanel* const panel : {view.figure_panel, view.annotation_panel}) {
            if (panel != nullptr) panel->background_rects.push_back(band);
        }
    }
}

void DrawAllLogs(const View& view, Canvas& canvas, LogRowLayout row, float left, float font_size) {
    const Index last = row.first_index + row.column_count - 1;
    const Vec2 corner{row.top_left.x, std::round(row.top_left.y - font_size / 4)};
    DrawLogHeader(view, canvas, row, last, {{left, corner.y - font_size * 1.2F}, corner},
                  {corner.x, corner.x}, font_size);
    std::vector<PlacedLog> logs;
    for (const raft::sim::Server& server : view.cluster.servers()) {
        logs.push_back({&server, row});
        row.top_left.y += row.row_pitch;
    }
    DrawCommittedBand(view, canvas, logs, corner);
    for (const PlacedLog& log : logs) DrawLog(view, canvas, log.server->node(), log.row_layout);
}

}  // namespace render::views
