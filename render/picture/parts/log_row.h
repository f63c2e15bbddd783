// Draws one server's log as a row of cells, so that a log looks the same in every view.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "render/picture/parts/cluster_display.h"
#include "render/state/picture_view.h"

namespace render::views {

inline constexpr float kEntryCornerRadius = 0.12F;  // Divided by the shorter side of the cell.
// In multiples of `CellFonts::size`: the least height of a cell with the command below the term,
// and the least width, beyond its height, of a cell with the command beside the term.
inline constexpr float kStackedHeightMin = 2.3F;
inline constexpr float kBesideWidthMin = 2;

// The font sizes in the cell of an entry, in pixels. The text of a larger cell grows with it.
struct CellFonts {
    float size = 0;                 // The least for a term and a command. 0 omits the command.
    float min_command = 0;          // If not 0, the size to which a long command may shrink.
    bool shortens_command = false;  // With an ellipsis, instead of omitting it.
};

// Draws an entry: its command, and above it in smaller print its term. In
// a low cell, they are side by side. A command that does not fit is replaced by its kind. Without
// either, the term fills the cell, as in the Raft paper. Returns whether the command was drawn.
bool DrawEntry(Canvas& canvas, const Theme& theme, const EntryCell& cell, const Rect& box,
               const CellFonts& fonts);

// Draws an entry that no simulated server holds, as in a question or a table. It has no outline,
// which would say whether it is committed. `command` may be empty, and shrinks to fit.
void DrawPlainEntry(Canvas& canvas, const Theme& theme, raft::Term term, const std::string& command,
                    const Rect& box);

// An earlier state of a log. A row shows how the log differs from it.
struct EarlierLog {
    const raft::Log* log = nullptr;   // Null if there is nothing to show.
    bool marks_new_entries = false;   // Otherwise only the lost ones are shown.
    raft::sim::EventId deletion = 0;  // The event that has ended this state, if there is just one.

    // Return whether the entry at `index` is only in the earlier log, or only in `current`. Entries
    // that a snapshot has replaced are neither.
    [[nodiscard]] bool IsLost(const raft::Log& current, raft::Index index) const;
    [[nodiscard]] bool IsNew(const raft::Log& current, raft::Index index) const;
    // Returns the indexes that are lost, in order. Looks only at the last 1,000 of the earlier log.
    [[nodiscard]] std::vector<raft::Index> LostIndexes(const raft::Log& current) const;
};

// A column with its own width. It holds all entries before those of the next column.
struct LogColumn {
    raft::Index first_index = 0;
    float left = 0;  // From `LogRowLayout::top_left`.
    float right = 0;
    // 1 for a cell, and 0 for a *band*: a low strip in which each entry has its share of the width.
    // In between, the column has one entry, and is changing from one form to the other.
    float openness = 1;

    [[nodiscard]] bool is_band() const { return openness == 0; }
    bool operator==(const LogColumn&) const = default;
};

// The position, cell size and index range of one log row. Lengths are in pixels.
struct LogRowLayout {
    Vec2 top_left{};              // Top left of the first column.
    raft::Index first_index = 1;  // The log index of that column.
    raft::Index column_count = 1;
    float column_pitch = 0;  // Of a cell at rest.
    float row_pitch = 0;
    float cell_height = 0;
    CellFonts fonts{};
    EarlierLog earlier{};
    // If not empty, these hold the `column_count` indexes, and any empty slots after them. The last
    // one only marks their end.
    std::vector<LogColumn> columns{};
    // How far the end of the log still is to the left of its place, while it glides there. The bar
    // of the commitIndex jumps, or it would pass through the texts of entries.
    float end_lag = 0;
};

// One server's row among the logs.
struct PlacedLog {
    const raft::sim::Server* server = nullptr;
    LogRowLayout row_layout{};
    bool is_shaded = false;  // Its side of a partition has no majority.
};

// Draws the log of `node`, and its commitIndex as a bar. An entry is dashed until this server knows
// that it is committed, and pale until it is on this server's disk. A snapshot is one block. Data
// that the disk has lost is crossed out, and an entry that has replaced another has a red corner.
// Returns how many commands were shortened or omitted for lack of space in their cells.
std::size_t DrawLog(const PictureView& view, Canvas& canvas, const raft::Node& node,
                    const LogRowLayout& layout);
// Draws the indexes of `row` up to `last` in `strip`.
void DrawLogHeader(const PictureView& view, Canvas& canvas, const LogRowLayout& row,
                   raft::Index last, const Rect& strip, float font_size);
// Returns a box around each run of entries that `node` has stored, saved, compacted or learned to
// be committed in the latest step.
[[nodiscard]] std::vector<Rect> ChangedBoxes(const PictureView& view, const raft::Node& node,
                                             const LogRowLayout& layout);

// Draws the red triangle in the top left `corner` of an entry that has replaced another one.
void DrawReplacedMark(Canvas& canvas, const Theme& theme, Vec2 corner, float size);
// Draws the place of entries that a log does not have.
void DrawEmptySlot(Canvas& canvas, const Theme& theme, const Rect& box);
// Returns whether two entries are known to differ. An imported trace may not show an entry.
[[nodiscard]] bool AreDifferent(const raft::Entry& a, const raft::Entry& b);
// Returns whether the example starts with logs that need more width than the cluster picture.
[[nodiscard]] bool HasLongLogs(const PictureView& view);
// Returns whether entries are drawn without an outline, so that they do not say what is committed.
// A question may ask exactly that, and a figure may omit it.
[[nodiscard]] bool HidesCommitment(const PictureView& view);
// Returns whether `node` has an entry at `index` that is drawn with a dashed outline.
[[nodiscard]] bool IsDashed(const PictureView& view, const raft::Node& node, raft::Index index);
// Sets the column pitch and the font size so that the columns fill the width `available_width`, up
// to a limit.
void FitColumns(LogRowLayout& layout, float available_width, const Theme& theme);
// Return the column that holds `index` or else the nearest one, and the distance of `index` from
// the left end of `columns`. REQUIRES: `columns` is not empty.
[[nodiscard]] const LogColumn& ColumnHolding(const std::vector<LogColumn>& columns,
                                             raft::Index index);
[[nodiscard]] float OffsetIn(const std::vector<LogColumn>& columns, raft::Index index);
// Return the x of the left edge of `index`, and its cell or its share of a band. `index` may be
// outside the row.
[[nodiscard]] float ColumnLeftX(const LogRowLayout& layout, raft::Index index);
[[nodiscard]] Rect CellRect(const Theme& theme, const LogRowLayout& layout, raft::Index index);
// Returns the index whose place contains `x`, if there is one. REQUIRES: `layout.columns` is not
// empty.
[[nodiscard]] std::optional<raft::Index> IndexAt(const LogRowLayout& layout, float x);
[[nodiscard]] bool IsInBand(const LogRowLayout& layout, raft::Index index);
// Returns the index after the band that holds `index`, or `limit` if that is lower.
[[nodiscard]] raft::Index EndOfBand(const LogRowLayout& layout, raft::Index index,
                                    raft::Index limit);
// Returns the first index of the next column or, in a band, of the next rib. A loop that advances
// like this takes a time that depends on the width of the row, and not on the length of the log.
[[nodiscard]] raft::Index NextColumn(const LogRowLayout& layout, raft::Index index);
// Returns the block of the snapshot of `log`. REQUIRES: that reaches into the row.
[[nodiscard]] Rect SnapshotRect(const Theme& theme, const LogRowLayout& layout,
                                const raft::Log& log);
// Returns "3–7", or "3" if both are 3.
[[nodiscard]] std::string RangeText(std::uint64_t first, std::uint64_t last);

// Returns the values in the node's snapshot, as from `StateItems`, or the size of a large one.
[[nodiscard]] std::vector<std::string> SnapshotItems(const PictureView& view,
                                                     const raft::Node& node);

}  // namespace render::views
