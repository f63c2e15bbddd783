// Chooses the columns of the logs for `PictureStyle::labels_in_place`. Each is as wide as its
// commands. If the panel is too narrow, adjacent entries are folded: they share one column.
#include <algorithm>
#include <set>
#include <utility>

#include "render/picture/logs/log_scene.h"
#include "render/picture/parts/annotations.h"

namespace render::views {

namespace {

using raft::Index;

// What the reader loses if an entry shares the column of the one before it, from least to most.
enum class FoldLoss : std::uint8_t {
    kNothing,  // Both are compacted.
    kCommonCommand,
    kCommand,
    kCommonTerm,
    kKeyEntry,  // A configuration, or an entry that another panel marks.
    kMarkedEntry,
    kConflict,
    kTruth,  // A log, a snapshot or a mark ends between them, so they are never folded.
};

class LogFolder {
  public:
    LogFolder(const PictureView& view, Canvas& metrics, const LogScene& scene)
        : view_(view), metrics_(metrics), scene_(scene) {
        for (const Slot slot : ShownSlots(view)) {
            const raft::sim::Server& server = view.cluster.servers()[slot];
            const raft::Node& node = *nodes_.emplace_back(&server.node());
            edges_.insert({node.log().first_index(), node.log().last_index() + 1});
            if (server.up() && !HidesCommitment(view))
                commit_edges_.insert(node.commit_index() + 1);
            if (const auto next_index = NextIndexOfRepair(view, node.id()))
                edges_.insert({*next_index, *next_index + 1});
        }
        edges_.insert(commit_edges_.begin(), commit_edges_.end());
        edges_.insert(scene.committed_index + 1);
        if (const auto conflict = ConflictOf(view))
            edges_.insert({conflict->index, conflict->index + 1});
        for (const raft::sim::Annotation* annotation : view.request->annotations) {
            NoteRanges(annotation->targets);
            NoteRanges(annotation->arrow_targets);
        }
        NoteChanges();
    }

    [[nodiscard]] std::vector<LogColumn> Run(float width) {
        constexpr std::size_t kColumnsMax = 40;
        constexpr std::size_t kShortLogLength = 6;  // Such a log is folded only as a last resort.
        std::set<Index> starts{scene_.row.first_index, scene_.last_index + 1};
        const Index first_key = shared_.key_indexes.empty() ? 0 : *shared_.key_indexes.begin();
        std::vector<std::pair<FoldLoss, Index>> folds;
        for (Index index = scene_.row.first_index + 1; index <= scene_.last_index; ++index) {
            const FoldLoss loss = LossAt(index);
            // A long prefix before all marks is one column, the same in all panels.
            const bool is_prologue = loss == FoldLoss::kCommonCommand && index < first_key &&
                                     first_key > scene_.row.first_index + 2 * kShortLogLength;
            if (loss != FoldLoss::kNothing && !is_prologue) starts.insert(index);
            if (loss != FoldLoss::kTruth) folds.emplace_back(loss, index);
        }
        std::ranges::sort(folds);
        std::set<Index> needed_starts = starts;
        const auto needed_width = [&] {
            constexpr float kSlack = 0.1F;  // For rounding errors.
            return scene_.row.top_left.x + WidthWithLabels(ColumnsAt(needed_starts)) + kSlack;
        };
        for (const auto& [loss, index] : folds) {
            if (!needed_starts.contains(index)) continue;
            const bool is_long = needed_starts.size() > kShortLogLength + 1;
            const bool is_wide =
                needed_starts.size() > kColumnsMax || needed_width() > kHalfPageWidth;
            if (scene_.row.column_count > kShortLogLength &&
                ((loss < FoldLoss::kKeyEntry && is_long) ||
                 (loss <= FoldLoss::kKeyEntry && is_wide)))
                needed_starts.erase(index);
        }
        view_.report->needed_width = needed_width();
        for (const auto& [loss, index] : folds) {
            if (!starts.contains(index)) continue;
            if (starts.size() <= kColumnsMax && WidthWithLabels(ColumnsAt(starts)) <= width) break;
            starts.erase(index);
        }
        // As a last resort, the longest commands and headings are shortened.
        while (shortened_width_ > kCellWidthMin && WidthWithLabels(ColumnsAt(starts)) > width + 1)
            shortened_width_ -= 4;
        return ColumnsAt(starts);
    }

    // Includes the labels of annotations, and the state machines.
    [[nodiscard]] float WidthWithLabels(const std::vector<LogColumn>& columns) const {
        const LogRowLayout row{.columns = columns};
        float width = columns.back().left + shared_.margin_right + shared_.bracket_width;
        for (const raft::Node* node : nodes_) {
            const Index last = std::max(node->log().last_index(), scene_.row.first_index);
            width = std::max(
                width, ColumnLeftX(row, last + 1) + WidthOfRowLabel(view_, metrics_, node->id()));
            if (const auto next_index = NextIndexOfRepair(view_, node->id()))
                width = std::max(width, ColumnLeftX(row, *next_index) + kNextIndexLabelWidth);
        }
        return width + scene_.state_width;
    }

  private:
    static constexpr float kCellWidthMin = 26;
    static constexpr float kCellWidthMax = 130;
    static constexpr float kNextIndexLabelWidth = 72;

    // Records the ends of annotated ranges, which all panels then avoid folding.
    void NoteRanges(const raft::sim::ScreenTargets& targets) {
        std::set<std::pair<raft::NodeId, Index>> marked;
        for (const auto& entry : targets.entries) marked.emplace(entry.server, entry.index);
        for (const auto& entry : targets.entries) {
            if (!view_.cluster.Has(entry.server) ||
                entry.index < view_.cluster.server(entry.server).node().log().first_index())
                continue;
            for (const Index neighbor : {entry.index - 1, entry.index + 1}) {
                if (marked.contains({entry.server, neighbor})) continue;
                edges_.insert(std::max(entry.index, neighbor));
                marked_indexes_.insert(entry.index);
                shared_.key_indexes.insert(entry.index);
            }
        }
    }

    // A caption tells what has happened since the previous panel, also where no box marks it. So
    // the ends of the entries that were stored or committed meanwhile count as marked too.
    void NoteChanges() {
        const raft::sim::Cluster* const earlier = view_.request->earlier_cluster;
        const auto note = [&](Index before, Index now) {
            if (before < now) marked_indexes_.insert({before + 1, now});
        };
        const auto last_committed = [](const raft::sim::Cluster& cluster) {
            return cluster.simulation().safety_monitor.committed_log().last_index();
        };
        note(earlier != nullptr ? last_committed(*earlier) : 0, last_committed(view_.cluster));
        for (const raft::Node* node : nodes_) {
            if (earlier != nullptr && earlier->Has(node->id()))
                note(earlier->server(node->id()).node().log().last_index(),
                     node->log().last_index());
        }
    }

    [[nodiscard]] static bool Holds(const raft::Log& log, Index index) {
        return index >= log.first_index() && index <= log.last_index();
    }

    [[nodiscard]] FoldLoss LossAt(Index index) const {
        if (edges_.contains(index)) return FoldLoss::kTruth;
        std::vector<const raft::Entry*> entries;
        bool is_key =
            shared_.key_indexes.contains(index - 1) || shared_.key_indexes.contains(index);
        bool begins_term = false;
        bool has_conflict = false;
        for (const raft::Node* node : nodes_) {
            if (!Holds(node->log(), index)) continue;
            const raft::Entry& entry = *entries.emplace_back(&node->log().At(index));
            const raft::Entry& previous = node->log().At(index - 1);
            if (raft::sim::IsHole(entry) != raft::sim::IsHole(previous)) return FoldLoss::kTruth;
            is_key |= entry.configuration() != nullptr || previous.configuration() != nullptr;
            begins_term |= entry.term != previous.term;
            has_conflict |= AreDifferent(entry, *entries.front());
        }
        if (entries.empty()) return FoldLoss::kNothing;
        if (begins_term && has_conflict) return FoldLoss::kConflict;
        if (marked_indexes_.contains(index - 1) || marked_indexes_.contains(index))
            return FoldLoss::kMarkedEntry;
        if (is_key) return FoldLoss::kKeyEntry;
        if (begins_term) return FoldLoss::kCommonTerm;
        return entries.size() == nodes_.size() && !has_conflict ? FoldLoss::kCommonCommand
                                                                : FoldLoss::kCommand;
    }

    [[nodiscard]] float WidthOfCell(const std::string& text,
                                    FontKind font = FontKind::kSemiBold) const {
        const float padding = text.starts_with("C_") ? 0 : 6.5F;  // A subscript is narrower.
        const float width = metrics_.MeasureText(text, {{}, scene_.font_size, font}).x + padding;
        // A command that must be shortened anyway needs room only for its beginning.
        return width > kCellWidthMax ? 0.6F * kCellWidthMax : std::max(width, kCellWidthMin);
    }

    // Returns the right edge of the column for `first` to `last` that begins at `left`.
    [[nodiscard]] float RightEdgeOf(Index first, Index last, float left) const {
        float width = WidthOfCell(RangeText(first, last), FontKind::kRegular);
        if (first < last) width = std::min(width, shortened_width_);
        for (const raft::Node* node : nodes_) {
            const raft::Log& log = node->log();
            if (AreAllLogsEmpty(view_))
                width = std::max(width, WidthOfCell(view_.Say(_("empty"))) - 6);
            if (log.base().index == last)
                width = std::max(width, WidthOfCell(view_.Say(_("snapshot"))) + 4 - left);
            if (first == last && Holds(log, first) && scene_.row.fonts.size > 0)
                width = std::max(width, std::min(WidthOfCell(CellOf(view_, *node, first).label),
                                                 shortened_width_));
        }
        return left + width;
    }

    [[nodiscard]] std::vector<LogColumn> ColumnsAt(const std::set<Index>& starts) const {
        std::vector<LogColumn> columns;
        float x = 0;
        for (const Index start : starts) {
            if (!columns.empty())
                x = columns.back().right = RightEdgeOf(columns.back().first_index, start - 1, x);
            if (commit_edges_.contains(start)) x += kCommitBarRoom;
            columns.push_back({start, x, x});
        }
        return columns;
    }

    const PictureView& view_;
    Canvas& metrics_;
    const LogScene& scene_;
    LogColumns& shared_ = *view_.style.shared_log_columns;
    float shortened_width_ = kCellWidthMax;  // The limit for a command or a range of indexes.
    std::vector<const raft::Node*> nodes_{};
    std::set<Index> marked_indexes_{};  // The ends of this panel's marked ranges.
    std::set<Index> edges_{};           // The indexes at which a column must begin,
    std::set<Index> commit_edges_{};    // and those of them that follow a commitIndex.
};

}  // namespace

void FoldColumns(const PictureView& view, Canvas& metrics, float right, LogScene& scene) {
    LogFolder folder(view, metrics, scene);
    LogRowLayout& row = scene.row;
    row.columns = folder.Run(right - row.top_left.x);
    scene.right = row.top_left.x + row.columns.back().left;
    const float own_offset = folder.WidthWithLabels(row.columns) - scene.state_width;
    const float offset_max = right - row.top_left.x - scene.state_width;
    // Spare width goes to the labels between the logs and the states.
    constexpr float kLabelWidth = 66;
    float& shared_offset = view.style.shared_log_columns->state_offset;
    shared_offset = std::max({shared_offset, own_offset, row.columns.back().left + kLabelWidth});
    scene.state_left = row.top_left.x + std::max(own_offset, std::min(shared_offset, offset_max));
}

}  // namespace render::views
