// Lays out the logs. Every medium takes the same steps, and differs only in the sizes that it
// wants: a window fills its area, while the panels of a figure share their columns.
#include "render/picture/logs/log_scene.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include "raft/base/text.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"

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
constexpr float kShortCommandPitch = 2.3F;     // Enough for "x=1".
constexpr float kStateWidthMin = 3.2F;         // Enough for "x=12".
constexpr float kAnnotationWidth = 9.5F;       // For the text of an annotation, after the logs.
constexpr float kLossNoteWidth = 5.6F;         // For "replaced", above the name of an entry.
constexpr float kFigureFooterHeight = 1.2F;    // The line below the rows of a figure.
constexpr float kGridColumnCount = 7;          // The columns of a grid, if they are legible.
// As multiples of the height of a cell.
constexpr float kRowGapMin = 0.14F;
constexpr float kRowGapMax = 0.32F;

// The sizes in print, in drawing units. They suit its text, and do not grow with the figure.
constexpr float kPrintedCellHeight = 29;  // Enough for a term above a command.
constexpr float kPrintedTermHeight = 16;  // Enough for a term alone.
constexpr float kLabeledCellHeight = 26;  // Enough for two lines of small text.
constexpr float kPrintedTermPitch = 19;
constexpr float kPrintedRowGap = 2.5F;
constexpr float kPrintedStripHeight = 9;  // For the marks of matchIndex and nextIndex.

// Returns whether the script's page asks for matchIndex and nextIndex.
bool AsksForProgress(const PictureView& view) {
    return view.subject.asks_for_progress && view.Shows(Part::kProgress);
}

// Returns the first column that `log` needs. A long snapshot gets only a few columns, and entries
// that the script has omitted get none.
Index FirstColumnOf(const PictureView& view, const raft::Log& log) {
    constexpr Index kSnapshotColumnsMax = 8;
    constexpr Index kSharedColumns = 3;  // Enough for the contents of the snapshot.
    const bool keeps_columns = log.base().index <= kSnapshotColumnsMax;
    return std::max(keeps_columns ? 1 : log.base().index + 1 - kSharedColumns,
                    view.cluster.omitted_entry_count() + 1);
}

// Notes in `columns` what the log of `server` has gained and lost since `earlier`.
void NoteChanges(const Server& server, const EarlierLog& earlier, LogColumns& columns) {
    const raft::Log& log = server.node().log();
    columns.has_new_entries |= earlier.IsNew(log, log.last_index());
    columns.has_lost_entries |= !earlier.LostIndexes(log).empty();
}

// Returns whether the logs are a figure in the compact style of the Raft paper.
bool IsPaperStyle(const PictureView& view) {
    const LogColumns* const shared = view.style.shared_log_columns;
    return shared != nullptr && shared->slide_size.x == 0 && SettingsOf(view).hides_commands &&
           !view.style.labels_in_place;
}

// Returns the servers whose rows are shaded, because their side of a partition has no majority.
std::vector<raft::NodeId> ShadedServers(const PictureView& view) {
    const std::vector<std::size_t> sides = PartitionSidesOf(view.cluster);
    std::vector<raft::NodeId> servers;
    if (sides.empty() || !view.style.shows_majorities || IsPaperStyle(view) ||
        view.style.labels_in_place)
        return servers;
    for (const Slot slot : ShownSlots(view)) {
        if (!SideOf(view.cluster, sides, sides[slot]).has_majority) servers.push_back(NodeAt(slot));
    }
    return servers;
}

// Extends `columns` to the targets of a figure's annotations, and to the room for their texts.
void MeasureAnnotations(const PictureView& view, Canvas& metrics, LogColumns& columns) {
    constexpr float kMessageArrowWidth = 135;  // With its fields.
    // Annotations may refer to empty slots beyond all logs.
    for (const raft::sim::Annotation* annotation : view.request->annotations) {
        if (annotation->kind == raft::sim::Annotation::Kind::kArrow &&
            annotation->arrow_targets.empty())
            columns.margin_right = std::max(columns.margin_right, kMessageArrowWidth);
        columns.has_notes |=
            annotation->kind != raft::sim::Annotation::Kind::kBrace && !annotation->text.empty();
        for (const auto* targets : {&annotation->targets, &annotation->arrow_targets}) {
            for (const auto& entry : targets->entries) {
                columns.last_index = std::max(columns.last_index, entry.index);
                if (entry.index > 0)
                    columns.first_index = std::min(columns.first_index, entry.index);
            }
        }
    }
    columns.margin_right = std::max(columns.margin_right, WidthOfSideBraces(view, metrics));
}

// Returns the last committed index in the logs, or 0 if some log has an uncommitted entry up to it.
// One brace below all logs would then include that entry, or exclude a committed one.
Index CommonCommittedIndex(const PictureView& view) {
    Index committed_index = 0;
    Index first_uncommitted = std::numeric_limits<Index>::max();
    for (const Slot slot : ShownSlots(view)) {
        const raft::Log& log = view.cluster.servers()[slot].node().log();
        Index index = log.last_index();
        while (!view.cluster.IsCommitted(log, index)) --index;
        committed_index = std::max(committed_index, index);
        if (index < log.last_index()) first_uncommitted = std::min(first_uncommitted, index + 1);
    }
    return committed_index < first_uncommitted ? committed_index : 0;
}

// The steps of `LogSceneOf`.
class LogLayouter {
  public:
    LogLayouter(const PictureView& view, Canvas& metrics, const Rect& area, LogMotion& motion)
        : view_(view), metrics_(metrics), area_(area), motion_(motion) {}

    [[nodiscard]] std::optional<LogScene> Run() {
        ChooseContent();
        MeasureGrowth();
        ChooseTallies();
        if (!style_.labels_in_place) {
            LayOutCells();
        } else if (!LayOutLabeledCells()) {
            view_.report->fit_error = _("the logs do not fit at this width; choose a wider figure");
            return std::nullopt;
        }
        columns_.has_bare_terms |= HasBareTerms();
        PlaceRows();
        PlaceHeaderAndFooter();
        return std::move(scene_);
    }

  private:
    void LayOutCells() {
        LayOutRows();
        LayOutColumns();
        // In print, omit the commands and use low cells if not even a short command fits.
        if (is_printed_ && shows_commands_ &&
            scene_.row.column_pitch < kShortCommandPitch * scene_.font_size) {
            shows_commands_ = false;
            LayOutRows();
            LayOutColumns();
            view_.report->is_crowded = true;
        }
    }

    // Like `LayOutCells`, for `PictureStyle::labels_in_place`. Each panel has its own columns.
    // Returns false if the logs do not fit.
    bool LayOutLabeledCells() {
        constexpr Index kIndexesMax = 1'000'000;
        LogRowLayout& row = scene_.row;
        const LogColumns own = OwnColumns();
        row.first_index = view_.cluster.omitted_entry_count() + 1;
        scene_.last_index = std::max(own.last_index, row.first_index);
        row.column_count = scene_.last_index + 1 - row.first_index;
        if (row.column_count > kIndexesMax) return false;
        LayOutRows();
        row.column_pitch = kPrintedTermPitch;
        row.fonts = {.size = shows_commands_ ? scene_.font_size : 0, .shortens_command = true};
        const RowHeadStyle& head =
            scene_.head_style = {{theme_.text, scene_.font_size, FontKind::kSemiBold},
                                 {theme_.text_muted, scene_.font_size},
                                 true,
                                 3};
        for (const Slot slot : ShownSlots(view_)) {
            const Server& server = view_.cluster.servers()[slot];
            const std::string term =
                HeadTermText(view_, scene_, TermNumber(view_, server.node().current_term()));
            const float width =
                metrics_.MeasureText(view_.translator.Server(server.id()), head.name).x +
                head.padding + metrics_.MeasureText(term, head.term).x;
            columns_.name_width =
                std::max({columns_.name_width, width,
                          metrics_.MeasureText(RoleLabel(view_, server), head.term).x});
        }
        row.top_left.x = scene_.left + columns_.name_width + 3 * head.padding;
        scene_.state_width = HasStateColumn(view_) ? columns_.state_width : 0;
        FoldColumns(view_, metrics_, area_.max.x, scene_);
        view_.report->labels_in_place = true;
        return scene_.state_left + scene_.state_width <= area_.max.x + 1;
    }

    // Returns the indexes that this panel of a figure needs, whatever the others show.
    [[nodiscard]] LogColumns OwnColumns() const {
        LogColumns own;
        MeasureLogs(view_, own);
        for (const Slot slot : ShownSlots(view_)) {
            if (const auto next_index = NextIndexOfRepair(view_, NodeAt(slot)))
                own.last_index = std::max(own.last_index, *next_index);
        }
        MeasureAnnotations(view_, metrics_, own);
        return own;
    }

    // ---- What is shown ----

    void ChooseContent() {
        scene_.is_in_window = style_.shared_log_columns == nullptr;
        scene_.is_paper_style = IsPaperStyle(view_);
        scene_.font_size = scene_.is_in_window ? style_.log_font_size : theme_.font_size.tiny;
        if (!IsAnnotatedFigure(view_) && !scene_.is_paper_style)
            scene_.comparison = ComparisonInFocus(view_);
        if (scene_.is_in_window) columns_.last_index = 0;
        MeasureLogs(view_, columns_);
        if (scene_.comparison)
            columns_.last_index =
                std::max(columns_.last_index, scene_.comparison->receiver_log_index);
        if (scene_.is_in_window) {
            is_about_progress_ = AsksForProgress(view_) || KeepsRoomForProgress();
            scene_.shows_progress =
                is_about_progress_ || (view_.Shows(Part::kProgress) && style_.shows_progress);
        } else {
            MeasureForFigure();
            scene_.shows_progress = columns_.has_progress_marks;
            is_about_progress_ = scene_.shows_progress && !is_printed_;
        }
        shows_commands_ =
            !SettingsOf(view_).hides_commands && (!is_printed_ || columns_.label_width > 0);
        if (view_.Shows(Part::kCommitted)) scene_.committed_index = CommonCommittedIndex(view_);
        ChooseIndexes(columns_);
    }

    void ChooseIndexes(const LogColumns& columns) {
        scene_.last_index = columns.last_index;
        scene_.row.first_index =
            std::min(columns.first_index,
                     std::max(scene_.last_index, view_.cluster.omitted_entry_count() + 1));
    }

    // Returns whether to leave room for the marks that another page of this example shows.
    [[nodiscard]] bool KeepsRoomForProgress() const {
        constexpr float kRowHeightMin = 4.5F;  // In font sizes, for an entry and the marks.
        const auto rows = static_cast<float>(columns_.row_count + 1);
        return style_.stretches_entries &&
               area_.height() >= rows * kRowHeightMin * scene_.font_size &&
               ExampleShows(view_, Part::kProgress);
    }

    // Reserves lines for the tallies if there is room, so that a new tally does not move the rows.
    void ChooseTallies() {
        constexpr std::size_t kLinesMax = 5;
        const bool has_tallies = style_.tally_place == TallyPlace::kLogs &&
                                 view_.cluster.Knows(Knowledge::kInternals) &&
                                 (view_.Shows(Part::kVotes) || view_.Shows(Part::kCommit));
        if (has_tallies) scene_.tallies = TalliesOf(view_);
        columns_.tally_count = std::max(columns_.tally_count, scene_.tallies.size());
        std::size_t& line_count = scene_.tally_line_count;
        line_count = std::min(columns_.tally_count, kLinesMax);
        const float line_height = scene_.font_size * kTallyLineHeight;
        tallies_height_ = static_cast<float>(line_count) * line_height;
        // Another page of a lesson may have tallies.
        if (!scene_.is_in_window || !(has_tallies || style_.stretches_entries)) return;
        const float rows_height =
            static_cast<float>(columns_.row_count) * kNormalCellHeight * (1 + kRowGapMin);
        const float spare_height =
            area_.height() - (rows_height + 3 * kIndexRowHeight) * scene_.font_size;
        const bool is_projected = style_.has_large_entries && style_.shows_controls;
        const float large_height =
            line_height * (style_.has_large_entries || style_.stretches_entries ? 1.1F : 1.3F);
        const float free_lines =
            Clamp(std::floor(spare_height / large_height), 0.0F, is_projected ? 1.0F : 2.0F);
        line_count = std::max(line_count, static_cast<std::size_t>(free_lines));
        // In a low panel, leave most of the height to the rows.
        while (line_count > 2 && static_cast<float>(line_count) * line_height > area_.height() / 3)
            --line_count;
        reserved_height_ = free_lines * large_height;
        tallies_height_ = std::max(static_cast<float>(line_count) * line_height, reserved_height_);
    }

    // Adds what all panels of a figure must have room for: nextIndex, commands, states and
    // annotations.
    void MeasureForFigure() {
        const TextStyle label_style{{}, scene_.font_size};
        if (const auto leader = view_.cluster.leader(); leader && view_.Shows(Part::kProgress)) {
            const Index next_index = view_.cluster.server(*leader).node().log().last_index() + 1;
            columns_.last_index = std::max(columns_.last_index, next_index);
            columns_.has_progress_marks = true;
        }
        for (const Slot slot : ShownSlots(view_)) {
            const Server& server = view_.cluster.servers()[slot];
            const raft::Log& log = server.node().log();
            const raft::Progress* const progress = LeaderProgressOf(view_, server.id());
            // Print has no room for the mark of index 0.
            columns_.has_match_marks |=
                progress != nullptr && (progress->match_index > 0 || !is_printed_);
            if (HasStateColumn(view_) && style_.labels_in_place) {
                // Two lines of two values each. Long values are shortened.
                const std::string text = server.up() || log.last_index() == 0
                                             ? raft::Join(StateItems(server, 2), " ")
                                             : StateMachineText(view_, server);
                const float width =
                    std::min(metrics_.MeasureText(text, label_style).x, area_.width() / 4);
                columns_.state_width =
                    std::max({columns_.state_width, std::ceil(width) + scene_.font_size,
                              2.4F * scene_.font_size});
            } else if (HasStateColumn(view_)) {
                const float width =
                    metrics_.MeasureText(StateMachineText(view_, server), label_style).x;
                columns_.state_width =
                    std::max({columns_.state_width, width + 1.5F * scene_.font_size,
                              kStateWidthMin * scene_.font_size});
            }
        }
        MeasureLabels(label_style);
        // For the bracket of a conflict.
        if (!view_.cluster.violations().empty() && !IsAnnotatedFigure(view_))
            columns_.bracket_width = std::max(columns_.bracket_width, 1.6F * scene_.font_size);
        if (columns_.has_lost_entries) {
            // Low cells have no room for a second line.
            const bool is_one_line = is_printed_ && SettingsOf(view_).hides_commands;
            const float width = (is_one_line ? 2 : 1) * kLossNoteWidth * scene_.font_size;
            columns_.bracket_width = std::max(columns_.bracket_width, width);
        }
        MeasureAnnotations(view_, metrics_, columns_);
    }

    void MeasureLabels(const TextStyle& style) {
        constexpr Index kMeasuredMax = 1000;  // No figure has space for more.
        // Most entries are in every log, and share their payload.
        std::vector<std::pair<Index, const void*>> measured(kMeasuredMax + 1);
        for (const Slot slot : ShownSlots(view_)) {
            const raft::Log& log = view_.cluster.servers()[slot].node().log();
            const Index last = std::min(log.last_index(), log.first_index() + kMeasuredMax);
            for (Index index = log.first_index(); index <= last; ++index) {
                const raft::Entry& entry = log.At(index);
                const std::pair<Index, const void*> key{index, entry.payload.get()};
                if (raft::sim::IsHole(entry) ||
                    std::exchange(measured[index % measured.size()], key) == key)
                    continue;
                columns_.label_width =
                    std::max(columns_.label_width,
                             metrics_.MeasureText(CellOf(view_, entry).label, style).x);
            }
        }
    }

    [[nodiscard]] bool HasConfiguration() const {
        for (const Slot slot : ShownSlots(view_)) {
            const raft::Log& log = view_.cluster.servers()[slot].node().log();
            const Index index = view_.cluster.servers()[slot].node().configuration_index();
            if (index >= std::max(scene_.row.first_index, log.first_index())) return true;
        }
        return false;
    }

    // Returns whether some entries show their term as a mere number, which the key must explain.
    [[nodiscard]] bool HasBareTerms() const {
        const bool has_room = shows_commands_ &&
                              scene_.row.cell_height >= kStackedHeightMin * scene_.font_size &&
                              scene_.row.column_pitch >= kCommandPitchMin * scene_.font_size;
        return std::ranges::any_of(ShownSlots(view_), [&](Slot slot) {
            const raft::Log& log = view_.cluster.servers()[slot].node().log();
            return !log.empty() && (!has_room || log.At(log.first_index()).is_bare());
        });
    }

    void MeasureGrowth() {
        const Index earlier = std::exchange(motion_.last_index, scene_.last_index);
        const auto new_count = static_cast<float>(std::max(scene_.last_index, earlier) - earlier);
        float& average = motion_.entries_per_second;
        average =
            motion_.elapsed_seconds ? average * std::exp(-*motion_.elapsed_seconds) + new_count : 0;
    }

    // Returns the share of its way that a moving value has left after this frame.
    [[nodiscard]] float RemainingShare() const {
        constexpr float kRate = 11;  // Per second; the distance shrinks to 5% in about 0.3 s.
        // A cell must have opened before the next entry arrives, or none could be read.
        const float rate = std::max(kRate, 2 * motion_.entries_per_second);
        return motion_.elapsed_seconds ? std::exp(-rate * *motion_.elapsed_seconds) : 0;
    }

    // Moves `value` toward `target`, and returns it. It has arrived once it is within `tolerance`.
    float EaseToward(float& value, float target, float tolerance) const {
        value = std::lerp(target, value, RemainingShare());
        if (std::abs(value - target) < tolerance) value = target;
        if (value != target) motion_.is_moving = true;
        return value;
    }

    // ---- Heights ----

    // Divides `height` among the rows, with cells from `min_height` to `max_height` high. The
    // progress strip grows only once they have `preferred_height`, unless `is_about_progress_`.
    void FitRows(float height, float min_height, float preferred_height, float max_height) {
        constexpr float kSubjectStripShare = 0.44F;  // Of the height that is available to a row.
        constexpr float kSubjectStripMax = 4;        // In font sizes, like the next two.
        constexpr float kStripMax = 1.1F;
        constexpr float kMarkHeight = 0.6F;
        const auto rows = static_cast<float>(columns_.row_count);
        const float height_in_cells = rows * (1 + kRowGapMin);
        if (is_about_progress_) {
            scene_.progress_strip_height =
                Clamp(height / rows * kSubjectStripShare, scene_.font_size,
                      scene_.font_size * kSubjectStripMax);
            // Shrink the cells to make room for the labels, but not below `min_height`.
            const float labeled_height = scene_.font_size * kLabeledStripHeight;
            const bool labels_fit = height / rows - labeled_height >= min_height * (1 + kRowGapMin);
            if (!scene_.labels_progress())
                scene_.progress_strip_height = labels_fit ? labeled_height : scene_.font_size;
        } else if (scene_.shows_progress) {
            // The marks also use the gap between the rows, which shrinks with the cells.
            const bool is_cramped =
                scene_.is_in_window && height < preferred_height * height_in_cells;
            const float row_gap = (is_cramped ? min_height : preferred_height) * kRowGapMin;
            const float marks_height = std::max(scene_.font_size * kMarkHeight - row_gap, 0.0F);
            scene_.progress_strip_height =
                Clamp((height - preferred_height * height_in_cells) / rows, marks_height,
                      scene_.font_size * kStripMax);
        }
        LogRowLayout& row = scene_.row;
        row.cell_height = Clamp((height - scene_.progress_strip_height * rows) / height_in_cells,
                                min_height, max_height);
        row.row_pitch =
            Clamp(height / rows, row.cell_height * (1 + kRowGapMin) + scene_.progress_strip_height,
                  row.cell_height * (1 + kRowGapMax) + scene_.progress_strip_height);
    }

    // Sets the heights of a window's title and footer, and returns what they leave to the rows.
    float DivideWindow() {
        const float font_size = scene_.font_size;
        const auto rows = static_cast<float>(columns_.row_count);
        const float header_height = font_size * (kIndexRowHeight + 0.25F);
        // Give up the footer if that saves the rows from scrolling, or if the panel is very low.
        const float footer_height =
            std::max(font_size * 1.5F, style_.shows_controls ? 26 * theme_.scale : 0);
        const float spare_height = area_.height() - header_height - tallies_height_ -
                                   rows * (1 + kRowGapMin) * font_size * kCellHeightMin;
        const bool needs_room =
            spare_height >= -tallies_height_ || area_.height() < 5 * footer_height;
        footer_height_ =
            needs_room && spare_height < footer_height && !view_.input.logs_show_progress
                ? 0
                : footer_height;
        // On a phone, the tallies of a lesson take the place of the key.
        if (style_.stretches_entries && !scene_.tallies.empty() && !scene_.comparison &&
            spare_height < 5 * footer_height)
            footer_height_ = 0;
        // So does a tally beyond the reserved lines, which would otherwise reshape every entry.
        if (reserved_height_ > 0 && tallies_height_ > reserved_height_ && !scene_.comparison &&
            !view_.input.logs_show_progress) {
            tallies_height_ = std::max(tallies_height_, reserved_height_ + footer_height_);
            footer_height_ = 0;
        }
        const float title_height = theme_.font_size.body * 1.4F;
        const bool has_title =
            area_ == style_.titled_log_area && spare_height >= footer_height + title_height;
        title_height_ = has_title ? title_height : 0;
        return area_.height() - title_height_ - header_height - tallies_height_ - footer_height_;
    }

    void LayOutRows() {
        LogRowLayout& row = scene_.row;
        const float font_size = scene_.font_size;
        // The line below the rows of a slide describes a comparison.
        const float height = scene_.is_in_window
                                 ? DivideWindow()
                                 : columns_.slide_size.y -
                                       font_size * (kIndexRowHeight + kFigureFooterHeight) -
                                       tallies_height_;
        if (is_printed_) {
            row.cell_height = shows_commands_ ? kPrintedCellHeight : kPrintedTermHeight;
            if (style_.labels_in_place) row.cell_height = kLabeledCellHeight;
            term_font_size_ = theme_.font_size.small;
            if (scene_.shows_progress)
                scene_.progress_strip_height =
                    style_.labels_in_place ? font_size : kPrintedStripHeight;
            row.row_pitch = row.cell_height + scene_.progress_strip_height + kPrintedRowGap;
        } else {
            const bool has_large_entries = style_.has_large_entries || !scene_.is_in_window;
            // The rows of a video may be lower, because nobody can scroll them.
            const bool is_video = scene_.is_in_window && !style_.shows_controls;
            const float min_height = font_size * kCellHeightMin * (is_video ? 0.7F : 1);
            const float preferred_height =
                font_size * (has_large_entries ? kProjectedCellHeight : kNormalCellHeight);
            const float max_height =
                scene_.is_in_window ? Clamp(area_.width() / (style_.stretches_entries ? 6.5F : 10),
                                            font_size * kProjectedCellHeight, font_size * 7)
                                    : font_size * 5;
            term_font_size_ = has_large_entries ? font_size * kProjectedDigitSize : 0;
            FitRows(height, min_height, preferred_height, max_height);
        }
        row.cell_height = EaseToward(motion_.cell_height, row.cell_height, 0.3F);
        row.row_pitch = EaseToward(motion_.row_pitch, row.row_pitch, 0.1F);
        scene_.rows_height = row.row_pitch * static_cast<float>(columns_.row_count);
        PlaceBody(height);
    }

    // Sets the edges of the rows, for which `height` is available.
    void PlaceBody(float height) {
        const float font_size = scene_.font_size;
        if (!scene_.is_in_window) {
            scene_.body = {{area_.min.x, std::round(area_.min.y + font_size)}, area_.max};
            scene_.left = area_.min.x + (scene_.shows_progress ? theme_.spacing.hairline : 0);
            scene_.row.top_left.y =
                area_.min.y +
                font_size *
                    (scene_.is_paper_style || style_.labels_in_place ? 1.3F : kIndexRowHeight);
            return;
        }
        const bool centers_rows = style_.stretches_entries || style_.has_large_entries;
        const float vertical_margin =
            centers_rows ? std::max(height - scene_.rows_height, 0.0F) / 2 : 0;
        scene_.body = {{area_.min.x, std::round(area_.min.y + title_height_ + vertical_margin +
                                                font_size * (kIndexRowHeight - 0.25F))},
                       {area_.max.x - theme_.spacing.tight,
                        area_.max.y - vertical_margin - tallies_height_ - footer_height_}};
        scene_.row.top_left.y = scene_.body.min.y + font_size / 2;
        scene_.left = area_.min.x + theme_.spacing.medium;
        scene_.right = area_.max.x - theme_.spacing.medium;
        const bool keeps_room = style_.stretches_entries && ExampleShows(view_, Part::kValues) &&
                                !ExampleShows(view_, Part::kSessions);
        if (!HasStateColumn(view_) && !keeps_room) return;
        // Its width does not depend on the values, so that a write moves no entry.
        const float share = style_.stretches_entries ? 0.19F : 0.17F;
        const float state_width = std::max(area_.width() * share, kStateWidthMin * font_size);
        if (HasStateColumn(view_)) scene_.state_width = state_width;
        scene_.right = scene_.body.max.x - state_width;
        if (scene_.rows_height > scene_.body.height())
            scene_.right -= theme_.spacing.medium;  // For the scroll bar.
    }

    // ---- Widths ----

    [[nodiscard]] RowHeadStyle HeadStyle() const {
        constexpr float kTwoLinesHeightMin = 2.2F;  // In font sizes.
        const float height = scene_.row.cell_height;
        const bool stacked =
            !scene_.is_paper_style && height >= scene_.font_size * kTwoLinesHeightMin;
        const float term_font_size = std::max(scene_.font_size, std::round(height * 0.22F));
        const float name_font_size =
            stacked ? std::max(term_font_size * 1.2F, std::round(height * 0.36F))
                    : Clamp(height, scene_.font_size, scene_.font_size * 1.24F);
        return {{theme_.text, name_font_size, FontKind::kSemiBold},
                {theme_.text_muted, term_font_size},
                stacked,
                scene_.is_paper_style ? 0 : term_font_size * 0.3F};
    }

    [[nodiscard]] float RowHeadWidth() const {
        const RowHeadStyle style = scene_.head_style;
        float name_width = 0;
        for (const Slot slot : ShownSlots(view_)) {
            name_width =
                std::max(name_width,
                         metrics_.MeasureText(view_.translator.Server(NodeAt(slot)), style.name).x);
        }
        name_width += style.name.size * (style.stacked ? 0.9F : 1.1F);  // The role icon.
        const std::string widest_term(std::to_string(view_.cluster.highest_term()).size(), '0');
        const float term_width =
            metrics_.MeasureText(HeadTermText(view_, scene_, widest_term), style.term).x;
        return (style.stacked ? std::max(name_width, term_width) : name_width + term_width) +
               2 * style.padding;
    }

    // Returns the pitch at which the highest term has the font size `term_font_size_`.
    [[nodiscard]] float PitchForTerms() const {
        const LogRowLayout& row = scene_.row;
        constexpr float kShareOfPitch = 0.73F;
        const TextStyle style{{}, std::min(term_font_size_, row.cell_height), FontKind::kSemiBold};
        const std::string widest(std::to_string(view_.cluster.highest_term()).size(), '0');
        return metrics_.MeasureText(widest, style).x / kShareOfPitch;
    }

    void LayOutColumns() {
        scene_.head_style = HeadStyle();
        columns_.name_width = std::max(columns_.name_width, RowHeadWidth());
        scene_.row.top_left.x = scene_.left +
                                (scene_.is_paper_style ? 0 : scene_.font_size * kNameGap) +
                                EaseToward(motion_.head_width, columns_.name_width, 0.3F);
        if (!scene_.is_in_window) return LayOutFigureColumns();
        LayOutWindowColumns();
        std::vector<LogColumn>& columns = scene_.row.columns;
        const float width = std::max(scene_.right - scene_.entries_left(), columns.back().left);
        motion_.columns = EaseColumns(motion_.columns, columns, RemainingShare(), width);
        motion_.is_moving |= motion_.columns != columns;
        columns = motion_.columns;
    }

    // Fills `width` with cells of at least `pitch`, and with bands if some of `count` are left
    // over.
    void LayOutBands(float width, float pitch, Index count) {
        constexpr float kSlotCountMin = 4;  // For the selection, both ends of a range, and a band.
        LogRowLayout& row = scene_.row;
        const float slot_count = std::max(std::floor(width / pitch + 0.01F), kSlotCountMin);
        row.column_count = count;
        row.column_pitch = width / slot_count;
        row.columns =
            static_cast<float>(count) <= slot_count
                ? EqualColumns(row.first_index, count, row.column_pitch)
                : ColumnsWithBands(view_, row.first_index, row.first_index + count - 1,
                                   static_cast<std::size_t>(slot_count), row.column_pitch);
    }

    // ---- The columns of a figure ----

    // Returns the part of the `available` width that a slide does not leave to the cluster.
    [[nodiscard]] float WidthBesideCluster(float available) const {
        const float head_width = scene_.row.top_left.x - scene_.left;
        return is_printed_
                   ? available
                   : std::min(available, columns_.slide_size.x - head_width - columns_.state_width);
    }

    // Returns the pitch of `count` columns of a figure in width `available`. Commands have priority
    // over the bracket of a conflict. Annotations get their space unless that crowds the terms.
    [[nodiscard]] float FigurePitch(float available, float count) const {
        constexpr float kCommandPitchMax = 130;  // Longer commands are omitted.
        constexpr float kTermPitchPreferred = 17;
        const float spare_width = available - kTermPitchPreferred * count;
        view_.report->is_crowded = spare_width < columns_.margin_right;
        const float annotation_width = Clamp(spare_width, 0.0F, columns_.margin_right);
        const float reserved_width =
            std::max(annotation_width, Clamp(spare_width, 0.0F, columns_.bracket_width));
        const float full_pitch =
            Clamp(columns_.label_width + 12, kPrintedCellHeight * 1.1F, kCommandPitchMax);
        if (is_printed_) {
            const float pitch = (available - reserved_width) / count;
            if (shows_commands_) {
                view_.report->is_crowded |= pitch < full_pitch;
                return full_pitch * count <= available - annotation_width ? full_pitch : pitch;
            }
            // Narrower columns leave more room for the texts of annotations.
            const float wanted =
                std::max(columns_.has_notes ? kTermPitchPreferred : kPrintedTermPitch,
                         columns_.full_size_column_pitch);
            view_.report->is_crowded |= pitch < kTermPitchPreferred;
            return std::min(pitch, wanted);
        }
        // A slide takes more only if the terms would have to shrink.
        const float slide_width = WidthBesideCluster(available);
        const float min_pitch =
            std::min(columns_.full_size_column_pitch, (available - reserved_width) / count);
        return Clamp((slide_width - reserved_width) / count, min_pitch,
                     std::max({full_pitch, scene_.row.cell_height * 1.3F, min_pitch}));
    }

    void LayOutFigureColumns() {
        LogRowLayout& row = scene_.row;
        const auto index_count = [&] {
            return std::max(scene_.last_index, row.first_index) - row.first_index + 1;
        };
        row.column_count = index_count();
        columns_.full_size_column_pitch =
            std::max(columns_.full_size_column_pitch, PitchForTerms());
        const float available =
            area_.max.x - row.top_left.x - theme_.spacing.hairline - columns_.state_width;
        row.column_pitch = FigurePitch(available, static_cast<float>(row.column_count));
        const TextStyle term_style{{}, theme_.font_size.small, FontKind::kSemiBold};
        const std::string highest_term = std::to_string(view_.cluster.highest_term());
        // If not even the terms fit, each panel chooses its own cells.
        if (row.column_pitch < metrics_.MeasureText(highest_term, term_style).x + 4) {
            view_.report->is_crowded = true;
            ChooseIndexes(OwnColumns());
            const float margin = std::max(columns_.margin_right, columns_.bracket_width);
            LayOutBands(std::max(WidthBesideCluster(available) - margin, available / 4),
                        std::max(scene_.font_size * kCommandPitchMin, PitchForTerms()),
                        index_count());
        }
        row.fonts = {.size = shows_commands_ ? scene_.font_size : 0};
        const float end = ColumnLeftX(row, row.first_index + row.column_count);
        scene_.right =
            std::min(end + columns_.bracket_width + theme_.spacing.hairline, area_.max.x);
        scene_.notes_right = scene_.state_left = scene_.right;
        scene_.state_width = HasStateColumn(view_) ? columns_.state_width : 0;
    }

    // ---- The columns of a window ----

    // The leader's nextIndex needs a column after its log.
    [[nodiscard]] Index LastColumn() const {
        return scene_.last_index + (scene_.shows_progress ? 1 : 0);
    }

    // Returns whether all `count` columns should be shown even at the cost of their commands.
    // Lessons and examples may refer to any entry, and tangled logs are about their terms.
    [[nodiscard]] bool PrefersAllColumns(float count) const {
        constexpr float kShortCountMax = 13;  // Figure 7, and a column for nextIndex.
        if (style_.stretches_entries) return true;
        const bool is_example = SettingsOf(view_).given_log_length > 0 || view_.subject.is_staged;
        return count <= kShortCountMax && (is_example || FirstConflicts(view_).size() > 1);
    }

    // Returns the pitch at which a term and a short command are readable.
    [[nodiscard]] float LegiblePitch() const {
        const LogRowLayout& row = scene_.row;
        const float font_size = scene_.font_size;
        const float pitch = std::max(font_size * kCommandPitchMin, PitchForTerms());
        const bool is_low =
            !style_.stretches_entries && row.cell_height < font_size * kStackedHeightMin;
        return std::max(pitch, is_low ? row.cell_height + font_size * 2.9F : 0);
    }

    // Narrows `pitch` for a lesson, and centers its `count` columns and the margin after them. It
    // leaves room for a few more entries and for a note, so that neither moves the logs.
    [[nodiscard]] float CenterColumns(float pitch, float count, float margin_width) {
        LogRowLayout& row = scene_.row;
        const float available = scene_.right - row.top_left.x;
        // The name of a configuration needs all the width that it can get.
        const bool has_wide_cells = HasConfiguration();
        const float planned_count =
            std::max(static_cast<float>(SettingsOf(view_).given_log_length + 1),
                     has_wide_cells ? 3.0F : 4.0F);
        const bool plans_note = !has_wide_cells && !ExampleShows(view_, Part::kValues);
        const float legible_pitch = std::max(PitchForCommands(), LegiblePitch());
        const float planned_margin =
            Clamp(available - planned_count * legible_pitch, 0.0F,
                  plans_note ? std::min(kAnnotationWidth * scene_.font_size, available / 3.5F) : 0);
        pitch =
            std::min(pitch, std::max((available - planned_margin) / planned_count, legible_pitch));
        const float width =
            std::max(planned_count * pitch + planned_margin, count * pitch + margin_width);
        const float shift = std::round(
            EaseToward(motion_.left_margin, std::max(available - width, 0.0F) / 2, 0.3F));
        scene_.left += shift;
        scene_.right -= shift;
        row.top_left.x += shift;
        // Without slots, empty logs would be a mere column of names.
        if (AreAllLogsEmpty(view_))
            scene_.slot_count =
                static_cast<Index>(std::min(planned_count, available / pitch + 0.01F));
        return pitch;
    }

    // Returns the width that is wanted after the logs: for the texts of annotations, or
    // for the bracket of a conflict.
    [[nodiscard]] float WantedMargin() const {
        const auto has_text = [](const auto* annotation) { return !annotation->text.empty(); };
        if (std::ranges::any_of(view_.subject.annotations, has_text))
            return kAnnotationWidth * scene_.font_size;
        return view_.cluster.violations().empty() ? 0 : 2 * scene_.font_size;
    }

    // Gives each of `count` indexes a cell, within the width `available`. A grid has empty slots
    // after them, which the margin overlaps until the logs reach it. Without a grid, the cells
    // widen until they fill the width or are much wider than high.
    void LayOutEqualColumns(float available, float margin_width, Index count) {
        constexpr float kGridPitch = 1.5F;  // In cell heights.
        LogRowLayout& row = scene_.row;
        const float pitch = (available - margin_width) / static_cast<float>(count);
        if (style_.stretches_entries) {
            const float aspect_ratio = HasConfiguration()         ? 3.4F
                                       : scene_.labels_progress() ? 2.4F
                                                                  : 1.5F;
            const float max_pitch =
                std::max({row.cell_height * aspect_ratio, scene_.font_size * 6, LegiblePitch()});
            row.column_pitch =
                CenterColumns(std::min(pitch, max_pitch), static_cast<float>(count), margin_width);
        } else {
            const float usual_pitch =
                std::max(LegiblePitch(),
                         std::min(available / kGridColumnCount, row.cell_height * kGridPitch));
            const float slot_count = std::max(std::floor(available / usual_pitch + 0.01F), 1.0F);
            scene_.slot_count = std::max(static_cast<Index>(slot_count), count);
            row.column_pitch = std::min(pitch, available / slot_count);
        }
        row.column_count = count;
        row.columns =
            EqualColumns(row.first_index, std::max(count, scene_.slot_count), row.column_pitch);
    }

    void LayOutWindowColumns() {
        // In unscaled pixels: the least pitch at which all columns are shown, and the pitch that
        // they then get before the margin gets any room.
        constexpr float kShowAllPitchMin = 15;
        constexpr float kShowAllPitch = 22;
        constexpr float kBandSlotsMin = 5;  // They too come before the margin.
        constexpr float kHeightPerPitchMax = 1.6F;
        const bool has_grid = !style_.stretches_entries;
        LogRowLayout& row = scene_.row;
        const float font_size = scene_.font_size;
        const Index index_count = std::max(LastColumn(), row.first_index) - row.first_index + 1;
        const auto count = static_cast<float>(index_count);
        const float legible_pitch = LegiblePitch();
        const float available = std::max(scene_.right - row.top_left.x, 1.0F);
        const bool shows_all =
            count * kShowAllPitchMin * theme_.scale <= available && PrefersAllColumns(count);
        const bool fits = count * legible_pitch <= available;
        // The margin gets the width that the columns do not need. Commands count toward that need
        // only if they nearly fit.
        const float commands_width = has_grid ? 0 : count * PitchForCommands();
        const float needed_width =
            std::max({shows_all ? count * kShowAllPitch * theme_.scale : 0,
                      has_grid || !shows_all ? (fits ? count : kBandSlotsMin) * legible_pitch : 0,
                      commands_width * 0.85F <= available ? commands_width : 0});
        // A page may be about the lost entries. Elsewhere their names must not move the columns.
        const bool is_on_page = !has_grid || view_.subject.has_page_text;
        const float margin_min =
            is_on_page && columns_.has_lost_entries ? kLossNoteWidth * font_size : 0;
        const float margin_width =
            std::max(std::min(available - needed_width, WantedMargin()), margin_min);
        scene_.notes_right = scene_.right;
        if (shows_all || fits) {
            LayOutEqualColumns(available, margin_width, index_count);
        } else {
            LayOutBands(std::max(available - margin_width, 1.0F), legible_pitch, index_count);
            scene_.slot_count = index_count;
        }
        if (scene_.state_width > 0) scene_.notes_right = scene_.right;
        scene_.state_left = scene_.right;
        row.cell_height = std::min(row.cell_height, std::max(row.column_pitch * kHeightPerPitchMax,
                                                             font_size * kProjectedCellHeight));
        if (!shows_commands_) return;
        row.fonts = {.size = font_size};
        const bool is_cramped = row.cell_height < font_size * kNormalCellHeight &&
                                row.column_pitch < row.cell_height + font_size * kCommandPitchMin;
        if (style_.stretches_entries && is_cramped) ShrinkCommands();
    }

    // Returns the pitch at which the commands fit: below their terms if the cells are high enough
    // for two lines, and otherwise beside them in a small font.
    [[nodiscard]] float PitchForCommands() const {
        constexpr Index kMeasuredMax = 12;  // No phone has room for more.
        const float height = scene_.row.cell_height;
        if (!shows_commands_) return 0;
        if (height >= scene_.font_size * kNormalCellHeight) return LegiblePitch();
        const TextStyle style{{}, BesideFontSize()};
        float width = height + kBesideWidthMin * style.size;
        for (const Server& server : view_.cluster.servers()) {
            const raft::Log& log = server.node().log();
            const Index count = std::min<Index>(log.last_index(), kMeasuredMax);
            for (Index index = std::max(log.first_index(), log.last_index() + 1 - count);
                 index <= log.last_index(); ++index) {
                const std::string command = CellOf(view_, log.At(index)).label;
                // A long command may shrink further.
                width =
                    std::max(width, 0.8F * height + 0.9F * metrics_.MeasureText(command, style).x);
            }
        }
        return width + theme_.spacing.small;
    }

    // Returns the least font size at which a command stands beside its term, not below it.
    [[nodiscard]] float BesideFontSize() const {
        return std::max(scene_.font_size * 0.8F, scene_.row.cell_height / 2.25F);
    }

    // The commands stay beside their terms for as long as they fit there.
    void ShrinkCommands() {
        LogRowLayout& row = scene_.row;
        const float font_size = scene_.font_size;
        const bool fits_beside = row.column_pitch + 0.5F >= PitchForCommands();
        row.fonts.min_command =
            Clamp(std::floor(row.cell_height / kNormalCellHeight), font_size * 0.72F, font_size);
        row.fonts.size = fits_beside ? BesideFontSize() : row.fonts.min_command;
        // If two lines do not fit, lower the cell until the command fits beside the term.
        const float height = CellRect(theme_, row, row.first_index + row.column_count - 1).width() -
                             kBesideWidthMin * row.fonts.size - 0.1F;
        if (row.cell_height < kStackedHeightMin * row.fonts.size &&
            height >= font_size * kCellHeightMin)
            row.cell_height = std::min(row.cell_height, height);
    }

    // ---- Rows ----

    // Returns the height that the row of `log` must add for the braces below it, in any panel.
    [[nodiscard]] float BraceRoom(const PlacedLog& log) const {
        std::vector<float>& margins = columns_.margin_below;
        margins.resize(std::max(margins.size(), view_.cluster.servers().size()));
        float& margin = margins[SlotOf(view_.cluster, log.server->id())];
        if (view_.request->annotations.empty()) return margin;
        // A brace is placed at the anchors of its row.
        AnchorRow(view_, scene_, log);
        const float next_row_y = log.row_layout.top_left.y + log.row_layout.row_pitch;
        for (const Rect& brace : AreasOfBracesBelow(view_, metrics_, area_.width()))
            margin = std::max(margin, brace.max.y + theme_.spacing.tight - next_row_y);
        return margin;
    }

    // The report may have been used to measure these logs, or those of another panel.
    void ForgetAnchors() const {
        if (scene_.is_in_window) return;
        view_.report->anchors.clear();
        view_.report->background_rects.clear();
    }

    // Moves `mark` toward its place after `index`. Returns how far it still is to the left of that.
    float EaseMark(LogMotion::Mark& mark, Index index) const {
        mark.lag += ColumnLeftX(scene_.row, index + 1) - ColumnLeftX(scene_.row, mark.index + 1);
        mark.index = index;
        // What a server has lost is gone at once, so a mark glides only to the right.
        mark.lag =
            Clamp(mark.lag, 0.0F, ColumnLeftX(scene_.row, index + 1) - scene_.entries_left());
        return EaseToward(mark.lag, 0, 0.3F);
    }

    // Stacks the rows of the shown servers by their numbers. Labeled rows are grouped by the sides
    // of a partition, so that a line can separate them.
    void PlaceRows() {
        const std::vector<EarlierLog> earlier_logs = EarlierLogsOf(view_);
        const std::vector<raft::NodeId> shaded = ShadedServers(view_);
        LogRowLayout row = scene_.row;
        motion_.log_ends.resize(view_.cluster.servers().size());
        ForgetAnchors();
        std::vector<Slot> slots = ShownSlots(view_);
        const std::vector<std::size_t> sides =
            style_.labels_in_place ? PartitionSidesOf(view_.cluster) : std::vector<std::size_t>{};
        const auto side_of = [&](Slot slot) { return sides.empty() ? 0 : sides[slot]; };
        std::ranges::stable_sort(slots, {}, side_of);
        for (const Slot slot : slots) {
            const Server& server = view_.cluster.servers()[slot];
            if (!scene_.logs.empty() && side_of(slot) != side_of(slots[scene_.logs.size() - 1]))
                row.top_left.y += kPartitionRoom;
            row.earlier = earlier_logs[slot];
            row.end_lag = EaseMark(motion_.log_ends[slot], server.node().log().last_index());
            PlacedLog& log = scene_.logs.emplace_back(PlacedLog{&server, row});
            log.is_shaded = raft::Contains(shaded, server.id());
            const raft::Log& entries = server.node().log();
            for (Index index = std::max(row.first_index, entries.first_index());
                 index <= entries.last_index();) {
                const bool is_band = IsInBand(row, index);
                columns_.has_bands |= is_band;
                columns_.has_skipped_entries |= !is_band && server.WhySkipped(index);
                index = is_band ? EndOfBand(row, index, entries.last_index() + 1)
                                : NextColumn(row, index);
            }
            row.top_left.y += row.row_pitch + (scene_.is_in_window ? 0 : BraceRoom(log));
        }
        ForgetAnchors();
        scene_.conflict = ConflictOf(view_);
    }

    void PlaceHeaderAndFooter() {
        constexpr float kCommittedBracketHeight = 1.8F;  // With its text, in font sizes.
        constexpr float kWantedTalliesWidth = 32;        // In font sizes.
        const float font_size = scene_.font_size;
        const Rect& body = scene_.body;
        if (!scene_.is_in_window) {
            scene_.last_numbered_index = scene_.last_index;
            scene_.header = {area_.min, {area_.max.x, body.min.y}};
            if (scene_.logs.empty()) return;
            float top = scene_.logs.back().row_layout.top_left.y + scene_.row.row_pitch;
            if (scene_.committed_index > 0) top += kCommittedBracketHeight * font_size;
            const float tallies_right =
                scene_.left + TalliesWidth(view_, metrics_, scene_.tallies, font_size);
            scene_.tally_box = {{scene_.left, top},
                                {std::min(tallies_right, area_.max.x), top + tallies_height_}};
            if (!scene_.tallies.empty()) top += tallies_height_;
            const Vec2 slide_end = area_.min + columns_.slide_size;
            // Many rows can fill a slide down to its key.
            if (!is_printed_ && top + font_size * (kFigureFooterHeight / 2) > slide_end.y) return;
            const float right = is_printed_ ? area_.max.x : std::max(scene_.right, slide_end.x);
            scene_.footer = {{scene_.left, top}, {right, top + font_size * kFigureFooterHeight}};
            return;
        }
        scene_.last_numbered_index =
            std::max(LastColumn(), scene_.row.first_index + scene_.slot_count - 1);
        scene_.title = {area_.min, {area_.max.x, area_.min.y + title_height_}};
        scene_.header = {{area_.min.x, body.min.y - font_size * 1.15F}, {body.max.x, body.min.y}};
        const float top = body.max.y + tallies_height_;
        scene_.footer = {{area_.min.x + theme_.spacing.medium, top},
                         {area_.max.x - theme_.spacing.medium, top + footer_height_}};
        // The tallies begin below the names, unless they need the margin of centered logs.
        const float left = Clamp(scene_.footer.max.x - kWantedTalliesWidth * font_size,
                                 scene_.footer.min.x, scene_.left);
        scene_.tally_box = {{left, body.max.y}, {scene_.footer.max.x, top}};
        // Always list these marks, so that the key does not change with every write.
        scene_.used_marks = columns_;
        scene_.used_marks.has_dashed_entries = scene_.used_marks.has_match_marks = true;
        scene_.used_marks.has_commit_mark = scene_.last_index > 0 && view_.Shows(Part::kCommit);
        scene_.used_marks.has_progress_marks = scene_.shows_progress && !scene_.labels_progress();
    }

    const PictureView& view_;
    Canvas& metrics_;
    const Rect area_;
    LogMotion& motion_;
    const PictureStyle& style_ = view_.style;
    const Theme& theme_ = view_.theme;
    LogColumns own_columns_{};  // Of this picture alone.
    LogColumns& columns_ =
        style_.shared_log_columns != nullptr ? *style_.shared_log_columns : own_columns_;
    const bool is_printed_ = style_.shared_log_columns != nullptr && columns_.slide_size.x == 0;
    bool is_about_progress_ = false;  // matchIndex and nextIndex are the subject, and so are large.
    float tallies_height_ = 0;
    float reserved_height_ = 0;  // For the tallies, also while there are none.
    float term_font_size_ = 0;   // See `PitchForTerms`; 0 if the columns need no room for it.
    bool shows_commands_ = true;
    float title_height_ = 0;   // 0 if there is no title.
    float footer_height_ = 0;  // 0 if there is no footer.
    LogScene scene_{};
};

}  // namespace

std::optional<LogScene> LogSceneOf(const PictureView& view, Canvas& metrics, const Rect& area,
                                   LogMotion& motion) {
    motion.is_moving = false;
    return LogLayouter(view, metrics, area, motion).Run();
}

void ScrollRows(LogScene& scene, float distance) {
    for (PlacedLog& log : scene.logs) log.row_layout.top_left.y -= distance;
    std::erase_if(scene.logs, [&](const PlacedLog& log) {
        return log.row_layout.top_left.y + log.row_layout.row_pitch < scene.body.min.y ||
               log.row_layout.top_left.y > scene.body.max.y;
    });
}

void MeasureLogs(const PictureView& view, LogColumns& columns) {
    const std::vector<EarlierLog> earlier_logs = EarlierLogsOf(view);
    const std::vector<Slot> slots = ShownSlots(view);
    for (const Slot slot : slots) {
        const Server& server = view.cluster.servers()[slot];
        const raft::Node& node = server.node();
        const raft::Log& log = node.log();
        NoteChanges(server, earlier_logs[slot], columns);
        // A figure has no room for columns that only an empty log lacks.
        if (log.last_index() > 0 || view.style.shared_log_columns == nullptr)
            columns.first_index = std::min(columns.first_index, FirstColumnOf(view, log));
        columns.last_index = std::max(columns.last_index, log.last_index());
        columns.has_outlines |= log.last_index() > 0 && !HidesCommitment(view);
        columns.has_dashed_entries |= IsDashed(view, node, log.last_index());
        columns.has_commit_mark |= node.commit_index() > 0 && view.Shows(Part::kCommit);
    }
    columns.has_shaded_rows |= !ShadedServers(view).empty();
    columns.row_count = std::max(columns.row_count, slots.size());
}

bool AreAllLogsEmpty(const PictureView& view) {
    return std::ranges::all_of(ShownSlots(view), [&](Slot slot) {
        return view.cluster.servers()[slot].node().log().last_index() == 0;
    });
}

std::string HeadTermText(const PictureView& view, const LogScene& scene,
                         const std::string& number) {
    if (scene.is_paper_style || !view.Shows(Part::kTerms) || view.style.hides_server_terms)
        return "";
    return scene.head_style.stacked ? view.translator.Say(_("term {term}"), {{"term", number}})
                                    : "t" + number;
}

const raft::Progress* LeaderProgressOf(const PictureView& view, raft::NodeId follower) {
    const auto leader = view.cluster.leader();
    const auto* leader_state = leader ? view.cluster.server(*leader).node().leading() : nullptr;
    return leader_state != nullptr ? leader_state->ProgressOf(follower) : nullptr;
}

std::optional<Index> NextIndexOfRepair(const PictureView& view, raft::NodeId follower) {
    const raft::Progress* const progress = LeaderProgressOf(view, follower);
    if (progress == nullptr || !view.Shows(Part::kProgress)) return {};
    const raft::Log& leader_log = view.cluster.server(*view.cluster.leader()).node().log();
    if (view.cluster.server(follower).node().log().Matches(leader_log.last())) return {};
    return progress->next_index;
}

void AnchorRow(const PictureView& view, const LogScene& scene, const PlacedLog& log) {
    if (view.report == nullptr) return;
    const LogRowLayout& row = log.row_layout;
    const Index last_index = log.server->node().log().last_index();
    const Index end = row.first_index + row.column_count;
    // The word "empty" takes a column.
    const Index end_min = view.style.labels_in_place && AreAllLogsEmpty(view)
                              ? NextColumn(row, row.first_index)
                              : row.first_index;
    const Rect line{
        {scene.left, row.top_left.y},
        {ColumnLeftX(row, Clamp(last_index + 1, end_min, end)), row.top_left.y + row.cell_height}};
    // This keeps braces below the marks.
    if (scene.shows_progress && !scene.is_in_window)
        view.ReportBackground({line.min, {scene.right, line.max.y + scene.progress_strip_height}});
    view.AnchorAt(line, log.server->id());
    // Of the entries that share a rib or a column, only those that an annotation needs.
    std::set<Index> indexes;
    for (Index index = row.first_index; index < end; index = NextColumn(row, index))
        indexes.insert(index);
    for (const raft::sim::Annotation* annotation : view.subject.annotations) {
        for (const auto* targets : {&annotation->targets, &annotation->arrow_targets}) {
            for (const auto& entry : targets->entries) {
                if (entry.index >= row.first_index && entry.index < end)
                    indexes.insert(entry.index);
            }
        }
    }
    const raft::Log& entries = log.server->node().log();
    for (const Index index : indexes) {
        const Rect box = view.style.labels_in_place && index < entries.first_index()
                             ? SnapshotRect(view.theme, row, entries)
                             : CellRect(view.theme, row, index);
        view.AnchorAt(box, log.server->id(), index);
        if (!scene.is_in_window) view.report->anchors.back().is_empty_slot = index > last_index;
    }
}

}  // namespace render::views
