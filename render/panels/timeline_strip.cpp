// The timeline in the playback bar: each term's leader, the partitions, the user's actions, the
// first safety violation, where its branch began, and the playhead.
//
// A run with random faults has *lanes* instead: faults above the leaders, and acknowledged writes
// below them. They show only a few seconds, and a thin overview leads to the rest of the run.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <limits>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/base/text.h"
#include "raft/explain/captions/state_caption.h"
#include "raft/explain/events/describe.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/json_trace/trace_replay.h"
#include "raft/sim/commands/client_commands.h"
#include "raft/sim/commands/fault_commands.h"
#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/lanes.h"
#include "render/picture/parts/shapes.h"
#include "render/picture/timelines/time_axis.h"

namespace render::views {

namespace {

constexpr Micros kForever = std::numeric_limits<Micros>::max();

// An interval in which `server` was a leader or was down, or else in which the network was
// partitioned.
struct StripSpan {
    Micros from = 0;
    Micros to = kForever;  // While it lasts.
    raft::Term term = 0;
    raft::NodeId server{};
};

// Returns the spans within `range` in which a server had `role`, sorted by their start.
std::vector<StripSpan> SpansOfRole(const Lanes& lanes, raft::sim::Range range, DisplayRole role) {
    std::vector<StripSpan> spans;
    for (std::size_t slot = 0; slot < lanes.size(); ++slot) {
        bool had_role = false;
        for (const LaneSpan& span :
             lanes.Spans(slot, static_cast<double>(range.low), static_cast<double>(range.high))) {
            const auto from = static_cast<Micros>(span.start_time);
            // A paused leader still considers itself the leader.
            const bool has_role =
                span.role == role || (had_role && span.role == DisplayRole::kPaused);
            if (had_role && has_role && spans.back().term == span.term) continue;
            if (had_role) spans.back().to = from;
            if (has_role)
                spans.push_back({.from = from, .term = span.term, .server = NodeAt(slot)});
            had_role = has_role;
        }
    }
    std::ranges::stable_sort(spans, {}, &StripSpan::from);
    return spans;
}

// Returns the leaders in rows, each in time order. A leader is in the first row that is free when
// it is elected, so there is a second row only if a deposed leader has not stepped down by then.
std::vector<std::vector<StripSpan>> LeaderRows(const Lanes& lanes, raft::sim::Range range) {
    std::vector<std::vector<StripSpan>> rows;
    for (const StripSpan& span : SpansOfRole(lanes, range, DisplayRole::kLeader)) {
        const auto free_row =
            std::ranges::find_if(rows, [&](const auto& row) { return row.back().to <= span.from; });
        (free_row == rows.end() ? rows.emplace_back() : *free_row).push_back(span);
    }
    return rows;
}

std::vector<StripSpan> PartitionSpans(const raft::sim::History& history, raft::sim::Range range,
                                      raft::sim::EventId last_event) {
    std::vector<StripSpan> spans;
    bool was_partitioned = false;
    const raft::sim::IndexedPath path(history, history.branch());
    for (const auto& segment : path.segments()) {
        const auto& bands = segment.event_index->partition_bands();
        const auto end = std::ranges::partition_point(bands, [&](const auto& band) {
            return band.previous_event <= std::min(segment.last_event, last_event) &&
                   band.at <= range.high;
        });
        auto band = std::ranges::lower_bound(bands.begin(), end, range.low, {},
                                             &raft::sim::PartitionBand::at);
        if (band != bands.begin()) --band;
        for (; band != end; ++band) {
            if (band->is_partitioned && !was_partitioned) spans.push_back({.from = band->at});
            if (!band->is_partitioned && was_partitioned) spans.back().to = band->at;
            was_partitioned = band->is_partitioned;
        }
    }
    return spans;
}

// An interval in which the same faults lasted.
struct FaultSpan {
    Micros from = 0;
    Micros to = 0;
    std::vector<raft::NodeId> down_servers{};  // Sorted.
    bool is_partitioned = false;
};

// Divides overlapping crashes and partitions into consecutive spans, so that one lane shows all.
std::vector<FaultSpan> FaultSpans(std::vector<StripSpan> faults,
                                  const std::vector<StripSpan>& partitions) {
    faults.insert(faults.end(), partitions.begin(), partitions.end());
    std::ranges::sort(faults, {}, &StripSpan::server);
    std::set<Micros> times;
    for (const StripSpan& fault : faults) times.insert({fault.from, fault.to});
    std::vector<FaultSpan> spans;
    Micros from = -1;
    for (const Micros to : times) {
        FaultSpan span{std::exchange(from, to), to};
        for (const StripSpan& fault : faults) {
            if (fault.from > span.from || fault.to < span.to) continue;
            span.is_partitioned = span.is_partitioned || fault.server == raft::NodeId{};
            if (fault.server != raft::NodeId{}) span.down_servers.push_back(fault.server);
        }
        if (span.is_partitioned || !span.down_servers.empty()) spans.push_back(std::move(span));
    }
    return spans;
}

struct StripSpans {
    std::array<std::uint64_t, 6> version{};  // Of the history that they were read from.
    std::optional<raft::sim::Range> range{};
    std::vector<std::vector<StripSpan>> leader_rows{};
    std::vector<StripSpan> partitions{};
    std::vector<FaultSpan> faults{};  // Only with a `range`.
};

// Returns the spans of the current branch, rebuilding them only after a band has been added. With
// a `range`, the cost of that does not depend on the length of the run.
const StripSpans& CachedStripSpans(const View& view, std::optional<raft::sim::Range> range) {
    const raft::sim::History& history = view.app_state.history;
    const raft::sim::Branch& branch = history.branches()[history.branch()];
    std::uint64_t band_count = branch.event_index.partition_bands().size();
    for (const auto& server_bands : branch.event_index.state_bands())
        band_count += server_bands.size();
    // A hidden future may begin at this very instant, so only its events tell it from the past.
    const bool hides_future = view.app_state.narration.has_unseen_future;
    const raft::sim::EventId last_event =
        hides_future ? view.cluster.last_event() : std::numeric_limits<raft::sim::EventId>::max();
    const std::array<std::uint64_t, 6> version{history.restart_count(),
                                               history.change_count(),
                                               history.branch(),
                                               branch.overwrite_count,
                                               band_count,
                                               last_event};
    // Export shows the whole run, while the lanes behind it show a part.
    auto& spans = view.ScriptViewState<std::array<StripSpans, 2>>()[range ? 1 : 0];
    if (spans.version == version && spans.range == range) return spans;
    const Lanes lanes(history, hides_future ? Lanes::Until::kNow : Lanes::Until::kEndOfBranch);
    const raft::sim::Range times = range.value_or(raft::sim::Range{0, kForever});
    spans = {version, range, LeaderRows(lanes, times), PartitionSpans(history, times, last_event)};
    if (range)
        spans.faults = FaultSpans(SpansOfRole(lanes, times, DisplayRole::kDown), spans.partitions);
    return spans;
}

// The labels of the common actions, by keyword. {what} is the server that follows the keyword.
constexpr std::pair<std::string_view, MsgId> kActionLabels[] = {
    {"crash", _("crash {what}")},
    {"restart", _("restart {what}")},
    {"timeout", _("timeout {what}")},
    {"pause", _("pause {what}")},
    {"resume", _("resume {what}")},
    {"isolate", _("isolate {what}")},
    {"snapshot", _("snapshot {what}")},
    {"add", _("add {what}")},
    {"remove", _("remove {what}")},
    {"transfer", _("transfer to {what}")},
    {"partition", _("partition", "in the timeline")},
    {"cut", _("cut a link")},
    {"heal", _("heal", "in the timeline")},
    {"drop", _("message loss", "in the timeline")},
};

// Returns a few words for a common action. The others have only the sentence of their tooltip.
std::string BriefText(const View& view, const raft::sim::Command& command) {
    namespace sim = raft::sim;
    if (const auto* write = command.As<sim::ClientCommand>())
        return view.translator.Say(
            sim::NameOfRequest(/*is_read=*/false, sim::PrintEntryContent(write->operation)));
    if (const auto* read = command.As<sim::GetValue>())
        return view.translator.Say(
            sim::NameOfRequest(/*is_read=*/true, sim::QuoteKeyOrValue(read->key)));
    const std::string line = sim::Print(command);
    std::string_view rest = line;
    const std::string_view keyword = raft::TakeUpTo(rest, ' ');
    const std::string server = view.translator.Relabel(std::string(raft::TakeUpTo(rest, ' ')));
    for (const auto& [known_keyword, label] : kActionLabels) {
        if (keyword == known_keyword) return view.translator.Say(label, {{"what", server}});
    }
    return {};
}

// Returns the label of the last of `actions`. A line drawn across several links cuts them at one
// instant, and naming only the last link would mislead.
std::string LabelOfLastAction(const View& view, std::span<const raft::sim::HistoryAction> actions) {
    std::set<std::pair<raft::NodeId, raft::NodeId>> links;
    for (auto action = actions.rbegin(); action != actions.rend(); ++action) {
        const auto* const cut = action->command.As<raft::sim::Cut>();
        if (cut == nullptr || cut->client != raft::ClientId{} ||
            action->position.at != actions.back().position.at)
            break;
        links.emplace(std::minmax(cut->from, cut->to));
    }
    if (links.size() < 2) return BriefText(view, actions.back().command);
    return view.translator.Say(_("cut {n} links"), {{"n", std::to_string(links.size())}});
}

// A point at which the path to the current branch leaves an older branch.
struct StripFork {
    raft::sim::Position position{};
    Micros old_end = 0;  // How far the older branch goes on.
    std::string name{};
    std::string old_name{};
};

// Returns the forks, oldest first.
std::vector<StripFork> StripForks(const View& view) {
    const raft::sim::History& history = view.app_state.history;
    std::vector<StripFork> forks;
    for (const raft::sim::BranchId id : history.PathTo(history.branch())) {
        const raft::sim::Branch& branch = history.branches()[id];
        if (!branch.parent) continue;
        const raft::sim::Branch& parent_branch = history.branches()[*branch.parent];
        // A lesson runner that has run ahead must not give the future away.
        const Narration& narration = view.app_state.narration;
        const Micros old_end =
            narration.has_unseen_future && narration.state != Narration::State::kInactive
                ? branch.fork_position.at
                : parent_branch.end_position.at;
        forks.push_back({branch.fork_position, old_end, branch.name, parent_branch.name});
    }
    return forks;
}

// Lets the last item seek to `time_at(x)` while it is clicked or dragged.
void SeekWithPointer(const View& view, const std::function<Micros(float x)>& time_at) {
    if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
    NameAction();
    if (!ImGui::IsItemActive()) return;
    const auto run_end = static_cast<Micros>(EndOfRun(view));
    view.PostIntent(GoToTime{Clamp<Micros>(time_at(ImGui::GetMousePos().x), 0, run_end)});
}

// Returns the first of `texts` that is at most `width` wide, or an empty one.
std::string FirstThatFits(Canvas& canvas, std::initializer_list<std::string> texts,
                          const TextStyle& style, float width) {
    for (const std::string& text : texts) {
        if (canvas.MeasureText(text, style).x <= width) return text;
    }
    return {};
}

// The parts of a timeline with lanes, from the top.
struct LaneRects {
    Rect faults{};
    Rect leaders{};
    Rect writes{};
};

class TimelineStrip {
  public:
    // Shows the times `window` in `lanes`.
    TimelineStrip(const View& view, const LaneRects& lanes, raft::sim::Range window)
        : view_(view),
          canvas_(WindowCanvas(view)),
          area_{lanes.faults.min, lanes.writes.max},
          lanes_(lanes),
          spans_(CachedStripSpans(view, RangeAround(window))),
          row_count_(std::max(static_cast<float>(spans_.leader_rows.size()), 2.0F)),
          start_(window.low),
          length_(static_cast<double>(window.high - window.low)),
          track_(lanes.leaders) {}

    // Shows the whole run.
    TimelineStrip(const View& view, const Rect& area)
        : view_(view),
          canvas_(WindowCanvas(view)),
          area_(area),
          spans_(CachedStripSpans(view, std::nullopt)) {
        const auto has_begun = [&](const std::vector<StripSpan>& row) {
            return !row.empty() && row.front().from <= run_end_;
        };
        // A partition needs a row for its name.
        row_count_ = std::max<float>(
            static_cast<float>(std::ranges::count_if(spans_.leader_rows, has_begun)),
            has_begun(spans_.partitions) ? 2 : 1);
        // The labels of the actions are above the track.
        const float height = Clamp(area.height() - 26 * theme_.scale, 22 * theme_.scale,
                                   (row_count_ > 1 ? 42 : 22) * theme_.scale);
        const float top = area.center().y - height / 2 + 8 * theme_.scale;
        track_ = {{area.min.x, top}, {area.max.x, top + height}};
        if (!forks_.empty()) track_.max.y -= kOldBranchLaneHeight * theme_.scale;
        // The old future keeps its room, so that the playhead does not jump when a branch starts.
        for (const StripFork& fork : forks_)
            length_ = std::max(length_, static_cast<double>(fork.old_end));
    }

    void DrawWithPlayhead() {
        const Vec2 hit_margin{theme_.spacing.small, 0};
        PointerAreaAt("###strip", {area_.min - hit_margin, area_.max + hit_margin});
        SeekWithPointer(view_, [&](float x) { return TimeAt(Clamp(x, area_.min.x, area_.max.x)); });
        DrawRun();
        if (!ImGui::IsItemActive()) TooltipForLastItem(view_, Tooltip().c_str());
        const float x = XAt(view_.app_state.history.now());
        // Dim the future.
        canvas_.FillRect(
            {{x, AllLanes().min.y - theme_.thin_stroke}, area_.max + Vec2{theme_.normal_stroke, 0}},
            0, theme_.panel_fill.WithAlpha(0.55F));
        for (const StripFork& fork : forks_) {
            if (IsInView(fork.position.at)) DrawFork(fork);
        }
        DrawHandle(x);
    }

    void DrawWithRange(Micros& from, Micros& to) {
        constexpr Micros kUnit = raft::sim::kMillisecond;
        struct RangeDrag {
            bool moves_start = false;
        };
        bool& moves_start = view_.ViewState<RangeDrag>().moves_start;
        const Vec2 hit_margin{theme_.spacing.small, 0};
        PointerAreaAt("###range", {area_.min - hit_margin, area_.max + hit_margin});
        if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
        if (ImGui::IsItemActive()) {
            const Micros at = (TimeAt(ImGui::GetMousePos().x) + kUnit / 2) / kUnit * kUnit;
            if (ImGui::IsItemActivated()) moves_start = at < (from + to) / 2;
            if (moves_start) from = std::max<Micros>(std::min(at, to - kUnit), 0);
            if (!moves_start) to = std::min(std::max(at, from + kUnit), run_end_);
        }
        DrawRun();
        const Color veil = theme_.button_fill.WithAlpha(0.65F);
        const float top = track_.min.y - theme_.thin_stroke;
        canvas_.FillRect({{area_.min.x, top}, {XAt(from), area_.max.y}}, 0, veil);
        canvas_.FillRect({{XAt(to), top}, area_.max}, 0, veil);
        DrawHandle(XAt(from));
        DrawHandle(XAt(to));
    }

  private:
    // Returns a range that contains `window`, and stays the same while that moves a little.
    static raft::sim::Range RangeAround(raft::sim::Range window) {
        const Micros length = window.high - window.low;
        const Micros start = window.low / length * length;
        return {start - length, start + 2 * length};
    }

    void DrawRun() {
        canvas_.FillRect({track_.min, {XAt(run_end_), track_.max.y}}, theme_.corner_radius_small,
                         theme_.track_fill);
        if (lanes_) {
            ForEachVisible(spans_.faults, lanes_->faults,
                           [&](const FaultSpan& span, const Rect& box) { DrawFault(span, box); });
            DrawAcknowledgments(lanes_->writes);
        } else {
            ForEachVisible(spans_.partitions, track_,
                           [&](const StripSpan&, const Rect& box) { DrawPartition(box); });
        }
        for (std::size_t row = 0; row < spans_.leader_rows.size(); ++row) {
            ForEachVisible(spans_.leader_rows[row], RowRect(row),
                           [&](const StripSpan& span, const Rect& box) { DrawLeader(span, box); });
        }
        if (!DrawFirstFault()) DrawFirstViolation();
        DrawActions();
    }

    void DrawHandle(float x) {
        const float top = AllLanes().min.y - (lanes_ ? 0 : 3) * theme_.scale;
        canvas_.Line({x, top}, {x, AllLanes().max.y + 3 * theme_.scale},
                     {theme_.accent, 2 * theme_.scale});
        canvas_.Disc({x, top}, 4.5F * theme_.scale, theme_.accent);
    }

    [[nodiscard]] Rect AllLanes() const { return lanes_ ? area_ : track_; }
    // Stays within the strip, but may lie beyond the end of the run.
    [[nodiscard]] float UnclampedXAt(Micros at) const {
        const double fraction = Clamp(static_cast<double>(at - start_) / length_, 0.0, 1.0);
        return area_.min.x + static_cast<float>(fraction) * area_.width();
    }
    [[nodiscard]] float XAt(Micros at) const { return UnclampedXAt(std::min(at, run_end_)); }
    [[nodiscard]] Micros TimeAt(float x) const {
        return start_ +
               std::llround(static_cast<double>((x - area_.min.x) / area_.width()) * length_);
    }
    [[nodiscard]] Micros LastTimeInView() const { return std::min(TimeAt(area_.max.x), run_end_); }
    [[nodiscard]] bool IsInView(Micros at) const { return at >= start_ && at <= LastTimeInView(); }

    [[nodiscard]] std::string Tooltip() const {
        if (pointed_action_ != nullptr)
            return view_.translator.Say(raft::explain::SentenceOf(*pointed_action_));
        if (forks_.empty()) return view_.Say(_("Click or drag to move through time"));
        return view_.translator.Say(
            _("Click or drag to move through time. You are on the branch {name}; the lower line is "
              "{old}. Click History to switch."),
            {{"name", forks_.back().name}, {"old", forks_.back().old_name}});
    }

    // Draws the older branch as a line that leaves the track. The latest one is also named, in the
    // part of the track that the current branch has not reached.
    void DrawFork(const StripFork& fork) {
        const float scale = theme_.scale;
        const float x = XAt(fork.position.at);
        const float y = track_.max.y + (kOldBranchLaneHeight - 1) * scale;
        const float end = std::max(UnclampedXAt(fork.old_end), x + 8 * scale);
        const std::array points{Vec2{x, track_.min.y}, Vec2{x, track_.max.y},
                                Vec2{x + 5 * scale, y}, Vec2{end, y}};
        canvas_.Polyline(points, {theme_.text_muted, 2 * scale});
        canvas_.Disc(points[1], 3.5F * scale, theme_.text_muted);
        if (&fork != &forks_.back()) return;
        const TextStyle style{theme_.text_muted, theme_.font_size.tiny, FontKind::kRegular,
                              Align::kRight};
        for (const std::string& text :
             {view_.translator.Say(_("The earlier run is kept in History")), fork.old_name}) {
            if (end - canvas_.MeasureText(text, style).x < XAt(run_end_) + theme_.spacing.small)
                continue;
            return canvas_.Text({end, track_.center().y + scale}, text, style);
        }
    }

    [[nodiscard]] Rect RowRect(std::size_t row) const {
        const float height = track_.height() / row_count_;
        const float top = track_.min.y + height * static_cast<float>(row);
        const float gap = row_count_ > 1 ? height / 14 : 0;
        return {{track_.min.x, top + gap}, {track_.max.x, top + height - gap}};
    }

    // Calls `draw(span, box)` for at most one span in every few pixels of `row`, however long the
    // run is.
    template <class Span>
    void ForEachVisible(const std::vector<Span>& spans, const Rect& row, const auto& draw) const {
        auto span = std::ranges::lower_bound(spans, start_, {}, &Span::to);
        while (span != spans.end() && span->from <= LastTimeInView()) {
            const float left = XAt(span->from);
            const float right = std::max(XAt(span->to), left + 2 * theme_.scale);
            draw(*span, Rect{{left, row.min.y}, {right, row.max.y}});
            const Micros drawn_until = TimeAt(right);
            span = std::partition_point(span + 1, spans.end(),
                                        [&](const Span& next) { return next.to <= drawn_until; });
        }
    }

    // Draws a red band behind the leaders, and names it where a row is free at its start.
    void DrawPartition(Rect box) {
        box.max.y += theme_.normal_stroke;
        canvas_.FillRect(box, 0, theme_.alarm.WithAlpha(0.16F));
        canvas_.Line({box.min.x, box.max.y}, box.max, {theme_.alarm, theme_.normal_stroke});
        const char* const name = view_.Say(_("partition", "in the timeline"));
        const TextStyle style{theme_.alarm, theme_.font_size.tiny, FontKind::kSemiBold};
        const float left = box.min.x + theme_.spacing.tight;
        const float right = left + canvas_.MeasureText(name, style).x;
        const auto covers_name = [from = TimeAt(left), to = TimeAt(right)](const StripSpan& span) {
            return span.from < to && span.to > from;
        };
        for (auto row = static_cast<std::size_t>(row_count_); right < box.max.x && row-- > 0;) {
            if (row >= spans_.leader_rows.size() ||
                std::ranges::none_of(spans_.leader_rows[row], covers_name))
                return canvas_.Text({left, RowRect(row).center().y}, name, style);
        }
    }

    void DrawFault(const FaultSpan& span, const Rect& box) {
        canvas_.FillRect(box, theme_.corner_radius_small, theme_.alarm.WithAlpha(0.16F));
        const TextStyle style{theme_.alarm, theme_.font_size.tiny, FontKind::kSemiBold,
                              Align::kCenter};
        const std::string partition =
            span.is_partitioned ? view_.Say(_("partition", "in the timeline")) : "";
        const std::string names = raft::Join(
            span.down_servers, " ", [&](raft::NodeId id) { return view_.translator.Server(id); });
        const std::string down =
            names.empty() ? "" : view_.translator.Say(_("{servers} down"), {{"servers", names}});
        const std::string both = down + (down.empty() || partition.empty() ? "" : ", ") + partition;
        const std::string briefly = span.is_partitioned ? partition : names;
        canvas_.Text(box.center(), FirstThatFits(canvas_, {both, briefly}, style, box.width()),
                     style);
    }

    // Draws a tick for each acknowledged write, or for one in every few pixels.
    void DrawAcknowledgments(const Rect& lane) {
        using raft::sim::Acknowledgment;
        const raft::sim::History& history = view_.app_state.history;
        const raft::sim::IndexedPath path(history, history.branch());
        for (const auto& segment : path.segments()) {
            const auto& all = segment.event_index->acknowledgments();
            auto tick = std::ranges::lower_bound(all, start_, {}, &Acknowledgment::at);
            while (tick != all.end() && tick->event <= segment.last_event && IsInView(tick->at)) {
                const float x = XAt(tick->at);
                canvas_.Line({x, lane.min.y}, {x, lane.max.y}, {theme_.success, 2 * theme_.scale});
                tick = std::ranges::upper_bound(tick + 1, all.end(), TimeAt(x + 2 * theme_.scale),
                                                {}, &Acknowledgment::at);
            }
        }
    }

    void DrawLeader(const StripSpan& span, const Rect& box) {
        const TermHue& hue = theme_.Term(HueOf(span.term));
        const FontSizes& sizes = theme_.font_size;
        const TextStyle style{theme_.text_on_term, Clamp(box.height(), sizes.tiny, sizes.small),
                              FontKind::kRegular, Align::kCenter};
        if (box.width() < style.size) return canvas_.FillRect(box, 0, hue.outline);
        FramedRect(canvas_, box, theme_.corner_radius_small, hue.fill,
                   {hue.outline, theme_.thin_stroke});
        if (box.height() < 0.7F * style.size) return;
        const std::string term = TermNumber(view_, span.term);
        const std::string leader_suffix = " · " + view_.translator.Server(span.server);
        const std::string full_label =
            view_.translator.Say(_("term {term}"), {{"term", term}}) + leader_suffix;
        canvas_.Text(box.center(),
                     FirstThatFits(canvas_, {full_label, term + leader_suffix, term}, style,
                                   box.width() - theme_.spacing.small),
                     style);
    }

    // A trace has no actions, so the label has their row to itself. Returns whether there is one.
    bool DrawFirstFault() {
        const MsgId& name = raft::json_trace::kFirstFaultBookmark;
        for (const raft::sim::Bookmark& mark :
             view_.app_state.history.branches().front().bookmarks) {
            if (mark.name != name.english()) continue;
            const TextStyle style{theme_.alarm, theme_.font_size.tiny, FontKind::kSemiBold};
            const Vec2 top{XAt(mark.position.at), track_.min.y - 13 * theme_.scale};
            canvas_.Line(top + Vec2{0, style.size / 2}, {top.x, track_.max.y},
                         {theme_.alarm, theme_.thick_stroke});
            const float width = canvas_.MeasureText(view_.Say(name), style).x;
            canvas_.Text({Clamp(top.x - width / 2, area_.min.x, area_.max.x - width), top.y},
                         view_.Say(name), style);
            return true;
        }
        return false;
    }

    // Later violations are usually consequences of the first.
    void DrawFirstViolation() {
        const auto milestones = view_.app_state.narration.has_unseen_future
                                    ? MilestonesOf(view_).past()
                                    : MilestonesOf(view_).all();
        const auto first = std::ranges::find_if(
            milestones, &raft::explain::Fact::Is<raft::explain::facts::Violated>);
        if (first == milestones.end() || !IsInView(first->at)) return;
        const Vec2 center{XAt(first->at),
                          lanes_ ? lanes_->faults.center().y : track_.min.y - 14 * theme_.scale};
        violation_sign_ = Rect{center, center}.Inset(-8 * theme_.scale);
        canvas_.Line({center.x, violation_sign_.max.y}, {center.x, track_.max.y},
                     {theme_.alarm, 2 * theme_.scale});
        DrawIcon(canvas_, Icon::kWarning, center, violation_sign_.width(), theme_.alarm);
    }

    // Draws the actions from right to left, so that the newest ones get their labels first. Older
    // actions within a few pixels of a drawn one are skipped.
    void DrawActions() {
        const raft::sim::History& history = view_.app_state.history;
        const raft::sim::Position start = history.StartOf(history.branch());
        const std::vector<raft::sim::BranchId> path = history.PathTo(history.branch());
        // Labels end left of this. The lane of faults leaves no room for any.
        float label_right_limit = lanes_ ? 0 : area_.max.x + theme_.spacing.small;
        Micros until = LastTimeInView();
        for (auto branch = path.rbegin(); branch != path.rend(); ++branch) {
            raft::sim::Position end = history.EndPositionOn(*branch, history.branch());
            if (view_.app_state.narration.has_unseen_future)
                end = std::min(end, history.position());
            const auto& branch_actions = history.branches()[*branch].actions;
            const auto is_shown = [&](const raft::sim::HistoryAction& candidate) {
                return candidate.position < end && candidate.position.at <= until;
            };
            for (auto next =
                     std::partition_point(branch_actions.begin(), branch_actions.end(), is_shown);
                 next != branch_actions.begin();
                 next = std::partition_point(branch_actions.begin(), next - 1, is_shown)) {
                const raft::sim::HistoryAction& action = *(next - 1);
                if (action.position < start || action.position.at < start_) return;
                if (KindOf(action.command) != raft::sim::CommandKind::kAction) continue;
                const float x = XAt(action.position.at);
                if (std::abs(ImGui::GetMousePos().x - x) < theme_.spacing.small)
                    pointed_action_ = &action.command;
                const auto fork_here =
                    std::ranges::find(forks_, action.position, &StripFork::position);
                label_right_limit = DrawAction({branch_actions.begin(), next},
                                               fork_here == forks_.end() ? "" : fork_here->name, x,
                                               label_right_limit);
                until = TimeAt(x - 4 * theme_.scale);
            }
        }
    }

    // Draws a tick at `x` for the last of `actions`, and its label if that can end left of
    // `label_right_limit`. Returns the new `label_right_limit`. `branch` names the branch that the
    // action started, or is empty.
    float DrawAction(std::span<const raft::sim::HistoryAction> actions, const std::string& branch,
                     float x, float label_right_limit) {
        const TextStyle style{branch.empty() ? theme_.text_muted : theme_.accent,
                              theme_.font_size.tiny,
                              branch.empty() ? FontKind::kRegular : FontKind::kSemiBold};
        const float y = track_.min.y - 13 * theme_.scale;
        const Stroke tick{theme_.text_muted, theme_.thin_stroke};
        // Without a label of its own, the tick stays short, clear of its neighbor's label.
        canvas_.Line({x, track_.min.y - 3 * theme_.scale}, {x, track_.min.y}, tick);
        if (x > label_right_limit) return label_right_limit;
        std::string text =
            Ellipsize(canvas_, LabelOfLastAction(view_, actions), style, 130 * theme_.scale);
        if (!branch.empty()) text = text.empty() ? branch : branch + ": " + text;
        if (text.empty()) return label_right_limit;
        const float width = canvas_.MeasureText(text, style).x;
        const float left =
            std::max(std::min(x - theme_.spacing.tight, label_right_limit - width), area_.min.x);
        const bool covers_sign = violation_sign_.Overlaps({{left, y}, {left + width, y + 1}});
        if (covers_sign || left + width > label_right_limit + 1) return label_right_limit;
        canvas_.Line({x, y + style.size / 2}, {x, track_.min.y}, tick);
        canvas_.Text({left, y}, text, style);
        return left - theme_.spacing.medium;
    }

    // A shorter run fills only part of the strip.
    static constexpr double kShortestLength = 100'000;
    static constexpr float kOldBranchLaneHeight = 6;  // Below the track, in unscaled pixels.

    const View& view_;
    const Theme& theme_ = view_.theme;
    ImguiCanvas canvas_;
    const Rect area_;
    const Micros run_end_ = static_cast<Micros>(EndOfRun(view_));
    const std::vector<StripFork> forks_ = StripForks(view_);
    const std::optional<LaneRects> lanes_{};
    const StripSpans& spans_;
    float row_count_ = 1;
    Micros start_ = 0;  // The time at the left end.
    double length_ = std::max(static_cast<double>(run_end_), kShortestLength);
    Rect track_{};
    Rect violation_sign_{};                               // Empty if there is none.
    const raft::sim::Command* pointed_action_ = nullptr;  // Its mark is above or below the pointer.
};

// ---- The lanes ----

// Returns the times that lanes of `width` pixels show. They scroll only to keep the playhead in
// view.
raft::sim::Range LaneWindow(const View& view, float width) {
    constexpr float kPixelsPerTimeout = 34;  // The label of a fault then fits.
    struct Scroll {
        Micros start = 0;
    };
    Micros& start = view.ScriptViewState<Scroll>().start;
    const auto timeout = static_cast<float>(view.cluster.options().node.election_timeout_max);
    const Micros length =
        std::max<Micros>(std::llround(timeout * width / (kPixelsPerTimeout * view.theme.scale)), 1);
    const Micros now = view.cluster.now();
    // The lanes must not run away under a pointer that drags the playhead.
    const Micros margin = ImGui::IsAnyItemActive() ? 0 : length / 10;
    start = Clamp(start, now + margin - length, now - margin);
    start = std::max<Micros>(std::min(start, static_cast<Micros>(EndOfRun(view)) - length), 0);
    return {start, start + length};
}

// Draws the whole run as a thin bar that marks `window`, unless that has all of it. The pointer
// can hit it anywhere in `area`.
void DrawOverview(const View& view, const Rect& area, raft::sim::Range window) {
    const Theme& theme = view.theme;
    const double run_end = EndOfRun(view);
    if (run_end <= static_cast<double>(window.high - window.low)) return;
    PointerAreaAt("###overview", area);
    SeekWithPointer(view, [&](float x) {
        return std::llround(static_cast<double>((x - area.min.x) / area.width()) * run_end);
    });
    if (!ImGui::IsItemActive())
        TooltipForLastItem(view, view.Say(_("Click or drag to move through the whole run")));
    const auto x_at = [&](Micros at) {
        return area.min.x + static_cast<float>(static_cast<double>(at) / run_end) * area.width();
    };
    const Rect bar{area.min + Vec2{0, 4 * theme.scale}, {area.max.x, area.min.y + 8 * theme.scale}};
    const float right = std::max(x_at(window.high), area.min.x + theme.spacing.small);
    const float left = std::min(x_at(window.low), right - theme.spacing.small);
    ImguiCanvas canvas = WindowCanvas(view);
    canvas.FillRect(bar, bar.height() / 2, theme.track_fill);
    canvas.FillRect({{left, bar.min.y}, {right, bar.max.y}}, bar.height() / 2,
                    ImGui::IsItemHovered() ? theme.accent : theme.control_border);
}

void DrawLanes(const View& view, const Rect& area) {
    const Theme& theme = view.theme;
    ImguiCanvas canvas = WindowCanvas(view);
    const std::array names{view.Say(_("Faults", "a lane of the timeline")),
                           view.Say(_("Leaders", "a lane of the timeline")),
                           view.Say(_("Writes", "a lane of the timeline"))};
    const TextStyle name_style{theme.text_muted, theme.font_size.tiny};
    float left = 0;
    for (const char* const name : names) {
        left = std::max(left, area.min.x + canvas.MeasureText(name, name_style).x);
    }
    left += theme.spacing.small;
    // `top` and `bottom` are in unscaled pixels, out of `kTimelineLanesHeight`.
    const auto row = [&](float top, float bottom) {
        return Rect{{left, area.min.y + top * theme.scale},
                    {area.max.x, area.min.y + bottom * theme.scale}};
    };
    const std::array rows{row(6, 20), row(23, 53), row(56, 64)};
    for (std::size_t i = 0; i < rows.size(); ++i)
        canvas.Text({area.min.x, rows[i].center().y}, names[i], name_style);
    const raft::sim::Range window = LaneWindow(view, rows[0].width());
    TimelineStrip(view, {rows[0], rows[1], rows[2]}, window).DrawWithPlayhead();
    DrawOverview(view, row(64, kTimelineLanesHeight), window);

    const bool has_lost = view.cluster.simulation().durability_monitor.missing_count() > 0;
    const TextStyle style{has_lost ? theme.alarm : theme.text, theme.font_size.small,
                          FontKind::kSemiBold};
    const std::string text = view.translator.Say(raft::explain::DescribeWriteCount(view.cluster));
    const Rect line = row(73, 88);
    canvas.Text({left, line.center().y}, text, FittedStyle(canvas, text, style, line.width(), 1));
}

}  // namespace

bool HasTimelineLanes(const View& view) {
    // Beside the buttons of a narrow playback bar, they would be too small to read.
    const Vec2 window = WindowSize();
    if (view.run_layout() == RunLayout::kPanels && window.x > window.y &&
        IsPhoneWidth(window.x, view.theme.scale))
        return false;
    if (view.app_state.narration.has_unseen_future)
        return view.cluster.simulation().fault_generator.generation > 0;
    // The future counts too, or else dragging the playhead would change the layout.
    const raft::sim::History& history = view.app_state.history;
    const raft::sim::IndexedPath path(history, history.branch());
    return std::ranges::any_of(path.segments(), [](const auto& segment) {
        const raft::sim::EventId event = segment.event_index->random_faults_event();
        return event != 0 && event <= segment.last_event;
    });
}

void DrawTimelineStrip(const View& view, const Rect& area) {
    if (HasTimelineLanes(view) && area.width() >= 4 * view.theme.spacing.huge)
        return DrawLanes(view, area);
    if (area.width() >= view.theme.spacing.huge) TimelineStrip(view, area).DrawWithPlayhead();
}

void DrawTimelineRange(const View& view, const Rect& area, Micros& from, Micros& to) {
    TimelineStrip(view, area).DrawWithRange(from, to);
}

}  // namespace render::views
