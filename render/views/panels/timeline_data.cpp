// Builds the timeline's bands, lines and marks from the history's event index, merging items that
// fall on the same pixels.
#include "render/views/panels/timeline_data.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <unordered_map>
#include <utility>

#include "raft/protocol/event.h"
#include "raft/sim/history/history_queries.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"

namespace render::views {

// State cached between frames.
struct TimelineCache {
    // An event that is shown at every zoom level: an election, a fault or a command.
    struct NotableEvent {
        raft::sim::EventId id = 0;
        raft::sim::Micros at = 0;
        raft::sim::EventSummary summary{};
    };
    // A summary of one full page of the event index. It survives eviction of the page's notes.
    struct PageSummary {
        raft::sim::Micros from = 0;
        raft::sim::Micros to = 0;
        std::uint32_t event_count = 0;  // 0 if not computed yet.
        std::vector<NotableEvent> notable_events{};
    };
    // A hash table from screen-position keys to indices, which is cleared in O(1) for each frame.
    class PixelTable {
      public:
        void Clear() {
            generation_ += 1;
            used_count_ = 0;
            if (slots_.empty() || generation_ == 0) {
                slots_.assign(std::size_t{1} << 14U, Slot{});
                generation_ = 1;
            }
        }

        // Returns the value for `key`, inserting `new_index` if the key is new.
        [[nodiscard]] std::uint32_t Put(std::uint64_t key, std::uint32_t new_index) {
            if (used_count_ * 2 >= slots_.size()) Grow();
            const std::size_t mask = slots_.size() - 1;
            std::size_t slot_index =
                static_cast<std::size_t>((key * 0x9E3779B97F4A7C15U) >> 32U) & mask;
            while (slots_[slot_index].generation == generation_ && slots_[slot_index].key != key)
                slot_index = (slot_index + 1) & mask;
            Slot& slot = slots_[slot_index];
            if (slot.generation != generation_) {
                slot = {key, new_index, generation_};
                used_count_ += 1;
            }
            return slot.value;
        }

      private:
        struct Slot {
            std::uint64_t key = 0;
            std::uint32_t value = 0;
            std::uint32_t generation = 0;  // The slot is free unless this equals `generation_`.
        };
        void Grow() {
            std::vector<Slot> old_slots = std::move(slots_);
            slots_.assign(old_slots.size() * 2, Slot{});
            used_count_ = 0;
            for (const Slot& slot : old_slots) {
                if (slot.generation == generation_) (void)Put(slot.key, slot.value);
            }
        }

        std::vector<Slot> slots_{};
        std::size_t used_count_ = 0;
        std::uint32_t generation_ = 0;
    };
    // The inputs that determine the timeline data.
    struct Inputs {
        raft::sim::BranchId branch = 0;
        std::uint64_t history_changes = 0;
        raft::sim::Position end{};
        TimelineRange range{};
        float width_pixels = 0;
        raft::sim::EventId highlighted_event = 0;

        bool operator==(const Inputs&) const = default;
    };

    std::optional<Inputs> complete_inputs{};  // Set if `data` is complete for these inputs.
    TimelineData data{};
    std::uint32_t call_count = 0;  // Call count, used to throttle slow work.
    std::unordered_map<raft::sim::BranchId, std::vector<PageSummary>> summaries{};

    // Messages in flight at the end of a branch.
    std::optional<raft::sim::HistoryCursor> in_flight_cursor{};
    std::vector<TimelineLine> in_flight{};

    // Scratch buffers.
    PixelTable table{};
    std::vector<TimelineLine> lines{};
    std::vector<NotableEvent> notable_events{};
};

namespace {

using raft::MessageType;
using raft::sim::Branch;
using raft::sim::BranchId;
using raft::sim::EventId;
using raft::sim::EventIndex;
using raft::sim::EventSummary;
using raft::sim::History;
using raft::sim::IndexedPath;
using raft::sim::Micros;
using raft::sim::StateBand;
using raft::sim::SummaryKind;

constexpr double kTimelineMillisecond = 1'000;
constexpr double kTimelineSecond = 1'000'000;
constexpr double kTimelineMinute = 60 * kTimelineSecond;
constexpr double kTimelineHour = 60 * kTimelineMinute;
constexpr double kShortestRange = 10;

// A range with more events is drawn without messages and commits.
constexpr EventId kTimelineEventsMax = 150'000;
// More lines could not be told apart.
constexpr std::size_t kTimelineLinesMax = 6'000;
// How many events after the range are scanned for messages sent within it.
constexpr EventId kEventsScannedPastRange = 20'000;
// Pages summarized per frame, and frames between re-simulations of evicted pages.
constexpr std::size_t kSummariesPerFrame = 32;
constexpr std::uint32_t kCallsBetweenLoads = 8;
// Merge widths in pixels, tried in order until few enough lines remain.
constexpr std::array<double, 4> kMergeWidths = {1, 2, 4, 8};
// Marks of one kind on one lane are merged within this many pixels.
constexpr double kMarkWidth = 6;
constexpr double kTickWidth = 5;

// Returns the number of decimals needed to write `step`, at most `maximum`.
int DigitsOf(double step, int maximum) {
    int digits = 0;
    constexpr double kTolerance = 1e-6;
    while (digits < maximum && std::abs(step - std::round(step)) > kTolerance * step) {
        step *= 10;
        ++digits;
    }
    return digits;
}

std::string Padded(std::int64_t number, std::size_t width) {
    const std::string digits = std::to_string(number);
    return digits.size() < width ? std::string(width - digits.size(), '0') + digits : digits;
}

// Formats `count` * 10^-`digits` as a decimal number.
std::string WithPoint(std::int64_t count, int digits) {
    if (digits == 0) return std::to_string(count);
    const auto places = static_cast<std::size_t>(digits);
    const std::string text = Padded(count, places + 1);
    return text.substr(0, text.size() - places) + "." + text.substr(text.size() - places);
}

std::string ClockLabel(double time, double step) {
    const int digits = DigitsOf(step / kTimelineSecond, 6);
    const auto unit = static_cast<std::int64_t>(std::pow(10, digits));
    const std::int64_t count = std::llround(time / kTimelineSecond * static_cast<double>(unit));
    const std::int64_t minutes = count / (60 * unit);
    const std::int64_t rest = count % (60 * unit);
    const std::string seconds = (rest < 10 * unit ? "0" : "") + WithPoint(rest, digits);
    if (minutes < 60) return std::to_string(minutes) + ":" + seconds;
    return std::to_string(minutes / 60) + ":" + Padded(minutes % 60, 2) + ":" + seconds;
}

// Returns whether the event is shown at every zoom level.
bool IsNotableEvent(const EventSummary& event_summary) {
    using enum SummaryKind;
    if (event_summary.kind == kRole)
        return event_summary.detail == static_cast<std::uint8_t>(raft::Role::kLeader);
    const auto is = [&](auto... kinds) { return ((event_summary.kind == kinds) || ...); };
    return is(kCrash, kRestart, kPause, kResume, kCut, kHeal, kCommand, kViolation, kStall);
}

bool IsMessageEnd(const EventSummary& event_summary) {
    return event_summary.kind == SummaryKind::kDelivered ||
           event_summary.kind == SummaryKind::kLost;
}

void TakeType(std::uint8_t detail, TimelineLine& line) {
    line.type = static_cast<MessageType>(detail & ~EventSummary::kHeartbeatOrRejection);
    line.is_heartbeat_or_rejection = (detail & EventSummary::kHeartbeatOrRejection) != 0;
}

// If two bands share a pixel, the one with the higher rank is shown.
int RankOf(DisplayRole role) {
    switch (role) {
        case DisplayRole::kFollower:
            return 0;
        case DisplayRole::kPreCandidate:
            return 1;
        case DisplayRole::kCandidate:
            return 2;
        case DisplayRole::kLeader:
            return 4;
        case DisplayRole::kLearner:
        case DisplayRole::kUnknown:
            return 0;
        case DisplayRole::kPaused:
        case DisplayRole::kDown:
            return 3;
    }
    RAFT_CHECK(false);
}

TimelineCache::PageSummary SummarizePage(const EventIndex::Page& page) {
    TimelineCache::PageSummary summary{
        .from = page.start_time, .to = page.end_time, .event_count = page.event_count};
    for (std::size_t i = 0; i < page.summaries.size(); ++i) {
        const EventSummary& event_summary = page.summaries[i];
        if (IsNotableEvent(event_summary)) {
            summary.notable_events.push_back(
                {page.first_event + i, page.start_time + event_summary.time_offset, event_summary});
        }
    }
    return summary;
}

// Returns null if the page has no up-to-date summary.
const TimelineCache::PageSummary* CachedSummary(const TimelineCache& cache,
                                                const IndexedPath::PathSegment& segment,
                                                std::size_t page_index) {
    const auto found = cache.summaries.find(segment.branch);
    if (found == cache.summaries.end() || page_index >= found->second.size()) return nullptr;
    const TimelineCache::PageSummary& summary = found->second[page_index];
    const EventIndex::Page& page = segment.event_index->pages()[page_index];
    const bool is_current = summary.event_count != 0 && summary.event_count == page.event_count &&
                            summary.from == page.start_time && summary.to == page.end_time;
    return is_current ? &summary : nullptr;
}

// Summarizes a few full pages per frame, while their notes are still in memory.
void SummarizePages(const IndexedPath& path, TimelineCache& cache) {
    std::size_t summarized_count = 0;
    path.EachPage(1, path.last_event(),
                  [&](const auto& segment, std::size_t page_index, const auto& page) {
                      const bool is_full = page_index + 1 < segment.event_index->pages().size() ||
                                           page.event_count == EventIndex::kEventsPerPage;
                      const bool has_summaries =
                          !page.summaries.empty() && page.summaries.size() >= page.event_count;
                      if (summarized_count == kSummariesPerFrame || !has_summaries || !is_full)
                          return;
                      if (CachedSummary(cache, segment, page_index) != nullptr) return;
                      auto& summaries = cache.summaries[segment.branch];
                      if (summaries.size() <= page_index) summaries.resize(page_index + 1);
                      summaries[page_index] = SummarizePage(page);
                      summarized_count += 1;
                  });
}

TimelineLine InFlightLine(const raft::sim::InFlightMessage& in_flight_message, Micros end) {
    // A message that waits for manual delivery is drawn near its sender.
    constexpr float kWaitingFraction = 0.3F;
    raft::sim::Event sent_event{.id = in_flight_message.cause, .at = in_flight_message.sent_at};
    sent_event.body =
        raft::sim::MessageEvent{.id = in_flight_message.id, .message = in_flight_message.message};
    const EventSummary event_summary =
        raft::sim::SummarizeEvent(sent_event, in_flight_message.sent_at, 0);
    TimelineLine line{
        .event = in_flight_message.cause, .sent_at = in_flight_message.sent_at, .ends_at = end};
    TakeType(event_summary.detail, line);
    line.sender_number = event_summary.server_number;
    line.receiver_number = event_summary.peer_number;
    line.in_flight = true;
    line.distance_fraction = kWaitingFraction;
    const bool is_moving = !in_flight_message.held && !in_flight_message.awaits_manual_delivery &&
                           in_flight_message.due_at > in_flight_message.sent_at;
    if (!is_moving) return line;
    const auto elapsed = static_cast<float>(end - in_flight_message.sent_at);
    line.distance_fraction =
        Clamp(elapsed / static_cast<float>(in_flight_message.due_at - in_flight_message.sent_at),
              0.0F, 1.0F);
    return line;
}

// Caches the messages in flight at the end of the branch. Returns false if that was postponed.
bool CacheInFlight(History& history, const raft::sim::HistoryCursor& end, bool playing,
                   TimelineCache& cache) {
    const auto& cached_cursor = cache.in_flight_cursor;
    if (cached_cursor && cached_cursor->branch == end.branch &&
        cached_cursor->position == end.position)
        return true;
    cache.in_flight.clear();
    cache.in_flight_cursor.reset();
    const auto take = [&](const raft::sim::Cluster& cluster) {
        for (const raft::sim::InFlightMessage* in_flight_message : cluster.network().InFlight()) {
            cache.in_flight.push_back(InFlightLine(*in_flight_message, end.position.at));
        }
        cache.in_flight_cursor = end;
    };
    if (history.at_end()) {
        take(history.cluster());
    } else if (!playing) {
        take(history.At(end));
    }
    return cache.in_flight_cursor.has_value();
}

// Divides time into columns of `width` pixels, numbered from one screen before the range. Columns
// are fixed in time, so merged items stay merged while panning.
class TimelineColumns {
  public:
    TimelineColumns(const TimelineRange& range, double pixels, double width)
        : low_(2 * range.start_time - range.end_time),
          high_(2 * range.end_time - range.start_time) {
        const double unit = range.length() / pixels * width;
        origin_ = std::floor(low_ / unit) * unit;
        columns_per_microsecond_ = 1 / unit;
    }

    // Returns the column of `at`, clamped to within one screen of the range.
    [[nodiscard]] std::uint64_t Of(double at) const {
        return static_cast<std::uint64_t>((Clamp(at, low_, high_) - origin_) *
                                          columns_per_microsecond_);
    }
    [[nodiscard]] std::uint64_t Of(Micros at) const { return Of(static_cast<double>(at)); }

  private:
    double low_;
    double high_;
    double origin_ = 0;
    double columns_per_microsecond_ = 1;
};

class TimelineDataMaker {
  public:
    TimelineDataMaker(History& history, const IndexedPath& path,
                      const TimelineCache::Inputs& inputs, TimelineCache& cache)
        : history_(history),
          path_(path),
          range_(inputs.range),
          width_pixels_(std::max(1.0, static_cast<double>(inputs.width_pixels))),
          pixel_columns_(range_, width_pixels_, 1),
          tick_columns_(range_, width_pixels_, kTickWidth),
          mark_columns_(range_, width_pixels_, kMarkWidth),
          cache_(cache) {
        first_event_ =
            path.LastEventUntil(static_cast<Micros>(std::ceil(range_.start_time)) - 1) + 1;
        last_event_ = path.LastEventUntil(static_cast<Micros>(range_.end_time));
        scan_end_ = std::min(path.last_event(), last_event_ + kEventsScannedPastRange);
        is_dense_ = last_event_ + 1 - first_event_ > kTimelineEventsMax;
    }

    TimelineData Make(EventId event, bool playing) {
        data_.is_complete = LoadOnePage(playing);
        Highlight(event);
        AddLanes();
        AddMessages();
        AddMarks();
        return std::move(data_);
    }

  private:
    // Reloads the notes of one evicted page in the range. Returns false if more are missing.
    bool LoadOnePage(bool playing) {
        std::optional<std::pair<BranchId, std::size_t>> missing_page;
        std::size_t missing_count = 0;
        path_.EachPage(first_event_, is_dense_ ? last_event_ : scan_end_,
                       [&](const auto& segment, std::size_t page_index, const auto& page) {
                           if (!page.summaries.empty()) return;
                           if (is_dense_ && CachedSummary(cache_, segment, page_index) != nullptr)
                               return;
                           if (!missing_page) missing_page = {segment.branch, page_index};
                           missing_count += 1;
                       });
        if (!missing_page) return true;
        // A long range can miss many pages, so load them gradually and only while paused.
        const bool loads_now =
            !is_dense_ || (!playing && cache_.call_count % kCallsBetweenLoads == 0);
        if (loads_now) history_.LoadSummaries(missing_page->first, missing_page->second);
        return loads_now && missing_count == 1;
    }

    void Highlight(EventId event) {
        if (path_.Find(event).summary == nullptr) return;
        data_.highlighted_event = event;
        // Follow the causes to the first one before the range, where a message may have been sent.
        for (EventId id = event; id != 0;) {
            const IndexedPath::Found found = path_.Find(id);
            if (found.summary == nullptr || found.summary->cause_distance == 0) break;
            const bool is_before_range = id < first_event_;
            id -= found.summary->cause_distance;
            causes_.push_back(id);
            if (is_before_range) break;
        }
        // Limit the search for effects when millions of events are in range.
        const EventId last = std::min(scan_end_, event + kTimelineEventsMax);
        if (last < event) return;
        effects_.assign(last - event + 1, false);
        effects_[0] = true;
        path_.Each(
            event + 1, last, [&](EventId id, Micros /*at*/, const EventSummary& event_summary) {
                if (event_summary.cause_distance == 0 || id - event_summary.cause_distance < event)
                    return;
                if (!effects_[id - event_summary.cause_distance - event]) return;
                effects_[id - event] = true;
                data_.caused_event_count += 1;
            });
    }

    bool IsHighlighted(EventId id) const {
        if (data_.highlighted_event == 0) return false;
        if (id < data_.highlighted_event)
            return std::binary_search(causes_.rbegin(), causes_.rend(), id);
        return id - data_.highlighted_event < effects_.size() &&
               effects_[id - data_.highlighted_event];
    }

    template <class Look>
    void EachHighlighted(Look&& visit) const {
        for (const EventId id : causes_) visit(id);
        for (std::size_t i = 0; i < effects_.size(); ++i) {
            if (effects_[i]) visit(data_.highlighted_event + i);
        }
    }

    void AddLanes() {
        const Lanes lanes(history_, Lanes::Until::kEndOfBranch);
        data_.lanes.resize(history_.cluster().servers().size());
        for (std::size_t server = 0; server < data_.lanes.size(); ++server) {
            for (const LaneSpan& span : lanes.Spans(server, range_.start_time, range_.end_time))
                AddSpan(span, data_.lanes[server]);
        }
    }

    void AddSpan(const LaneSpan& new_span, std::vector<LaneSpan>& lane) const {
        if (new_span.end_time == new_span.start_time && new_span.end_time != range_.start_time)
            return;
        if (lane.empty() ||
            pixel_columns_.Of(lane.back().start_time) != pixel_columns_.Of(new_span.end_time)) {
            lane.push_back(new_span);
            return;
        }
        // The previous span began on the pixel where this one ends, so merge them.
        LaneSpan& merged_span = lane.back();
        merged_span.end_time = new_span.end_time;
        if (RankOf(new_span.role) <= RankOf(merged_span.role)) return;
        merged_span.role = new_span.role;
        merged_span.term = new_span.term;
    }

    void AddMessages() {
        cache_.lines.clear();
        if (!is_dense_) GatherLines();
        data_.message_count = cache_.lines.size();
        if (is_dense_ || !MergeLines()) {
            data_.omits_messages = true;
            // With too many lines, draw only the highlighted ones, and of those only the first if
            // they are too many as well.
            cache_.lines.clear();
            data_.message_lines.clear();
            EachHighlighted([&](EventId id) {
                const auto found = path_.Find(id);
                if (found.summary != nullptr && IsMessageEnd(*found.summary)) {
                    GatherLine(id, found.at, *found.summary);
                }
            });
            if (data_.highlighted_event != 0) (void)MergeLines();
        }
        for (TimelineLine& line : data_.message_lines) {
            if (KindOf(line) < LineKind::kPreVote || line.sender_number == 0) continue;
            // A vote message carries its sender's term.
            const StateBand* band = path_.BandAt(line.sender_number - std::size_t{1}, line.sent_at);
            if (band != nullptr) line.term = band->term;
        }
    }

    void GatherLines() {
        path_.Each(first_event_, scan_end_,
                   [&](EventId id, Micros at, const EventSummary& event_summary) {
                       if (IsMessageEnd(event_summary)) GatherLine(id, at, event_summary);
                   });
        for (TimelineLine line : cache_.in_flight) {
            const bool is_visible = static_cast<double>(line.sent_at) <= range_.end_time &&
                                    static_cast<double>(line.ends_at) >= range_.start_time;
            line.highlighted = IsHighlighted(line.event);
            if (is_visible) cache_.lines.push_back(line);
        }
    }

    // Adds the line that ends with this event, if it is visible in the range.
    void GatherLine(EventId id, Micros at, const EventSummary& event_summary) {
        // The notes do not record how far a lost message got, so stop short of the receiver.
        constexpr float kLostFraction = 0.72F;
        const auto sent_event = path_.Find(id - event_summary.send_distance);
        TimelineLine line{.event = id, .sent_at = at, .ends_at = at};
        if (event_summary.send_distance != 0 && sent_event.summary != nullptr)
            line.sent_at = sent_event.at;
        if (static_cast<double>(line.sent_at) > range_.end_time) return;
        TakeType(event_summary.detail, line);
        line.lost = event_summary.kind == SummaryKind::kLost;
        line.sender_number = line.lost ? event_summary.server_number : event_summary.peer_number;
        line.receiver_number = line.lost ? event_summary.peer_number : event_summary.server_number;
        line.distance_fraction = line.lost ? kLostFraction : 1;
        line.highlighted = IsHighlighted(id) || (event_summary.send_distance != 0 &&
                                                 IsHighlighted(id - event_summary.send_distance));
        cache_.lines.push_back(line);
    }

    // Returns false if too many lines remain even at the widest merge.
    bool MergeLines() {
        return std::any_of(kMergeWidths.begin(), kMergeWidths.end(),
                           [&](double width) { return MergeOver(width); });
    }

    bool MergeOver(double width) {
        const TimelineColumns columns(range_, width_pixels_, width);
        cache_.table.Clear();
        data_.message_lines.clear();
        for (const TimelineLine& line : cache_.lines) {
            std::uint64_t key = columns.Of(line.sent_at);
            key = key << 16U | columns.Of(line.ends_at);
            key = key << 8U | line.sender_number;
            key = key << 8U | line.receiver_number;
            key = key << 1U | (line.lost ? 1U : 0U);
            key = key << 1U | (line.in_flight ? 1U : 0U);
            key = key << 1U | (line.highlighted ? 1U : 0U);
            const auto new_index = static_cast<std::uint32_t>(data_.message_lines.size());
            const std::uint32_t line_index = cache_.table.Put(key, new_index);
            if (line_index == new_index) {
                if (new_index == kTimelineLinesMax) return false;
                data_.message_lines.push_back(line);
                continue;
            }
            TimelineLine& merged = data_.message_lines[line_index];
            const std::uint32_t count = merged.merged_count + 1;
            if (KindOf(line) > KindOf(merged)) merged = line;
            merged.merged_count = count;
        }
        return true;
    }

    void AddMarks() {
        cache_.table.Clear();
        GatherRare();
        AddSmall();
        AddRare();
        AddBranches();
        AddActions();
        AddBookmarks();
    }

    // Adds `mark` and returns it, or null if it is out of range or was merged into another.
    TimelineMark* Mark(TimelineMark mark) {
        if (!range_.Contains(mark.at)) return nullptr;
        const bool is_tick =
            mark.marked_item == TimelineMark::Source::kEvent &&
            (mark.kind == SummaryKind::kCommit || mark.kind == SummaryKind::kOther);
        std::uint64_t key = (is_tick ? tick_columns_ : mark_columns_).Of(mark.at);
        key = key << 8U | static_cast<std::uint64_t>(mark.marked_item);
        key = key << 8U | static_cast<std::uint64_t>(mark.kind);
        key = key << 8U | mark.server_number;
        mark.highlighted = mark.event != 0 && IsHighlighted(mark.event);
        const auto new_index = static_cast<std::uint32_t>(data_.marks.size());
        const std::uint32_t mark_index = cache_.table.Put(key, new_index);
        if (mark_index == new_index) return &data_.marks.emplace_back(std::move(mark));
        TimelineMark& merged = data_.marks[mark_index];
        merged.merged_count += 1;
        // A click on a merged mark goes to its highlighted event.
        if (mark.highlighted && !merged.highlighted) merged.event = mark.event;
        merged.highlighted = merged.highlighted || mark.highlighted;
        return nullptr;
    }

    void GatherRare() {
        cache_.notable_events.clear();
        path_.EachPage(first_event_, last_event_,
                       [&](const auto& segment, std::size_t page_index, const auto& page) {
                           const EventId last = std::min(last_event_, segment.last_event);
                           if (const auto* summary = CachedSummary(cache_, segment, page_index)) {
                               for (const TimelineCache::NotableEvent& notable_event :
                                    summary->notable_events) {
                                   if (notable_event.id >= first_event_ && notable_event.id <= last)
                                       cache_.notable_events.push_back(notable_event);
                               }
                               return;
                           }
                           path_.Each(
                               std::max(first_event_, page.first_event),
                               std::min(last, page.first_event + page.event_count - 1),
                               [&](EventId id, Micros at, const EventSummary& event_summary) {
                                   if (IsNotableEvent(event_summary))
                                       cache_.notable_events.push_back({id, at, event_summary});
                               });
                       });
    }

    // Adds commits, and highlighted events that have no line or mark of their own.
    void AddSmall() {
        // When messages are too dense to draw, so are commits.
        const bool shows_commits = !data_.omits_messages;
        const auto add = [&](EventId id, Micros at, const EventSummary& event_summary) {
            const bool is_commit = event_summary.kind == SummaryKind::kCommit;
            const bool is_message =
                event_summary.kind == SummaryKind::kSent || IsMessageEnd(event_summary);
            if (is_message || IsNotableEvent(event_summary) ||
                (!(is_commit && shows_commits) && !IsHighlighted(id)))
                return;
            Mark({.kind = is_commit ? SummaryKind::kCommit : SummaryKind::kOther,
                  .server_number = event_summary.server_number,
                  .at = static_cast<double>(at),
                  .event = id});
        };
        if (shows_commits) return path_.Each(first_event_, last_event_, add);
        EachHighlighted([&](EventId id) {
            const auto found = path_.Find(id);
            if (found.summary != nullptr) add(id, found.at, *found.summary);
        });
    }

    void AddRare() {
        for (const TimelineCache::NotableEvent& notable_event : cache_.notable_events) {
            if (notable_event.summary.kind == SummaryKind::kCommand) continue;
            TimelineMark* const mark = Mark({.kind = notable_event.summary.kind,
                                             .server_number = notable_event.summary.server_number,
                                             .at = static_cast<double>(notable_event.at),
                                             .event = notable_event.id});
            if (mark == nullptr || mark->kind != SummaryKind::kRole || mark->server_number == 0)
                continue;
            const StateBand* band =
                path_.BandAt(mark->server_number - std::size_t{1}, notable_event.at);
            if (band != nullptr) mark->term = band->term;
        }
    }

    // Marks where other branches fork from the current path, and where the path leaves a parent.
    void AddBranches() {
        const std::vector<Branch>& branches = history_.branches();
        const auto add = [&](const Branch& branch, Micros at) {
            Mark({.marked_item = TimelineMark::Source::kBranch,
                  .at = static_cast<double>(at),
                  .name = branch.name});
        };
        for (BranchId id = 0; id < branches.size(); ++id) {
            const Branch& branch = branches[id];
            if (branch.is_pruned || !branch.parent || !path_.IncludesBranch(*branch.parent))
                continue;
            const Branch& parent = branches[*branch.parent];
            if (path_.IncludesBranch(id)) {
                if (!parent.is_pruned) add(parent, branch.fork_position.at);
            } else if (branch.fork_position <=
                       history_.EndPositionOn(*branch.parent, history_.branch())) {
                add(branch, branch.fork_position.at);
            }
        }
    }

    // Returns the path's commands within the range that also produce an event, in order.
    std::vector<const raft::sim::HistoryAction*> Actions() const {
        std::vector<const raft::sim::HistoryAction*> actions;
        for (const IndexedPath::PathSegment& segment : path_.segments()) {
            const auto& branch_actions = history_.branches()[segment.branch].actions;
            const raft::sim::Position end =
                history_.EndPositionOn(segment.branch, history_.branch());
            auto action = std::partition_point(
                branch_actions.begin(), branch_actions.end(),
                [&](const raft::sim::HistoryAction& candidate) {
                    return static_cast<double>(candidate.position.at) < range_.start_time;
                });
            for (; action != branch_actions.end() && action->position < end; ++action) {
                if (!range_.Contains(static_cast<double>(action->position.at))) break;
                if (KindOf(action->command) == raft::sim::CommandKind::kAction)
                    actions.push_back(&*action);
            }
        }
        return actions;
    }

    // Scheduled commands produce events too. At equal times they precede the direct commands, so
    // match from the end.
    void AddActions() {
        std::vector<std::pair<const TimelineCache::NotableEvent*, const raft::sim::HistoryAction*>>
            pairs;
        const std::vector<const raft::sim::HistoryAction*> actions = Actions();
        auto action = actions.rbegin();
        for (auto notable_event = cache_.notable_events.rbegin();
             notable_event != cache_.notable_events.rend(); ++notable_event) {
            if (notable_event->summary.kind != SummaryKind::kCommand) continue;
            while (action != actions.rend() && (*action)->position.at > notable_event->at) ++action;
            const bool has_action =
                action != actions.rend() && (*action)->position.at == notable_event->at;
            pairs.emplace_back(&*notable_event, has_action ? *action : nullptr);
            if (has_action) ++action;
        }
        for (auto pair = pairs.rbegin(); pair != pairs.rend(); ++pair) {
            TimelineMark* const mark = Mark({.kind = SummaryKind::kCommand,
                                             .at = static_cast<double>(pair->first->at),
                                             .event = pair->first->id});
            if (mark != nullptr && pair->second != nullptr) {
                mark->name = raft::sim::Print(pair->second->command);
            }
        }
    }

    void AddBookmarks() {
        for (const IndexedPath::PathSegment& segment : path_.segments()) {
            const raft::sim::Position end =
                history_.EndPositionOn(segment.branch, history_.branch());
            for (const auto& bookmark : history_.branches()[segment.branch].bookmarks) {
                if (bookmark.position > end) break;
                Mark({.marked_item = TimelineMark::Source::kBookmark,
                      .at = static_cast<double>(bookmark.position.at),
                      .name = bookmark.name});
            }
        }
    }

    History& history_;
    const IndexedPath& path_;
    const TimelineRange range_;
    const double width_pixels_;
    const TimelineColumns pixel_columns_;
    const TimelineColumns tick_columns_;
    const TimelineColumns mark_columns_;
    TimelineCache& cache_;
    EventId first_event_ = 1;  // The events in the range; none if `last_event_` < `first_event_`.
    EventId last_event_ = 0;
    EventId scan_end_ = 0;   // End of the scan for messages in flight across the range's end.
    bool is_dense_ = false;  // Too many events to process individually.

    std::vector<EventId> causes_{};  // Causes of the highlighted event, nearest first.
    std::vector<bool> effects_{};    // Its effects, indexed by id minus its own id.
    TimelineData data_{};
};

}  // namespace

const TimelineData& TimelineBuilder::Build(History& history, const TimelineRange& range,
                                           float width_pixels, EventId event, bool playing) {
    if (!cache_) cache_ = std::make_shared<TimelineCache>();
    TimelineCache& cache = *cache_;
    cache.call_count += 1;
    const BranchId branch = history.branch();
    const raft::sim::Position end = history.branches()[branch].end_position;
    const IndexedPath path(history, branch);
    SummarizePages(path, cache);
    const TimelineCache::Inputs inputs{branch, history.change_count(), end,
                                       range,  width_pixels,           event};
    if (cache.complete_inputs == inputs) return cache.data;
    const bool has_in_flight = CacheInFlight(history, {branch, end}, playing, cache);
    cache.data = TimelineDataMaker(history, path, inputs, cache).Make(event, playing);
    cache.complete_inputs =
        has_in_flight && cache.data.is_complete ? std::optional(inputs) : std::nullopt;
    return cache.data;
}

TimelineRange WholeRun(double end) {
    constexpr double kMargin = 1.05;
    constexpr double kShortRun = 10 * kTimelineMillisecond;  // The minimum length.
    return {0, std::max(end * kMargin, kShortRun)};
}

TimelineRange Zoomed(const TimelineRange& range, double end, double time, double factor) {
    const TimelineRange whole_run = WholeRun(end);
    const double old_length = std::max(range.length(), 1.0);
    const double length = std::max(old_length * factor, kShortestRange);
    if (length >= whole_run.end_time) return whole_run;
    const double fraction = (time - range.start_time) / old_length;
    const double from = std::max(time - fraction * length, 0.0);
    return {from, from + length};
}

TimelineRange Panned(const TimelineRange& range, double end, double offset) {
    const double length = std::max(range.length(), kShortestRange);
    // Keep at least a tenth of the range within the run.
    const double from = Clamp(range.start_time + offset, 0.0, std::max(end - length / 10, 0.0));
    return {from, from + length};
}

double TickStep(double range, float width_pixels, float min_spacing) {
    const double minimum =
        range * static_cast<double>(min_spacing) / std::max(static_cast<double>(width_pixels), 1.0);
    // From ten seconds on, use steps that divide minutes and hours.
    constexpr std::array<double, 12> kClockSteps{
        10 * kTimelineSecond, 20 * kTimelineSecond, 30 * kTimelineSecond, kTimelineMinute,
        2 * kTimelineMinute,  5 * kTimelineMinute,  10 * kTimelineMinute, 20 * kTimelineMinute,
        30 * kTimelineMinute, kTimelineHour,        2 * kTimelineHour,    5 * kTimelineHour};
    if (minimum > 5 * kTimelineSecond) {
        for (const double step : kClockSteps) {
            if (step >= minimum) return step;
        }
        return std::ceil(minimum / (10 * kTimelineHour)) * 10 * kTimelineHour;
    }
    double unit = 1;
    while (unit * 10 <= minimum) unit *= 10;
    for (const double step : {unit, 2 * unit, 5 * unit}) {
        if (step >= minimum) return step;
    }
    return 10 * unit;
}

std::string TickLabel(double time, double step) {
    if (std::abs(time) < 0.5) return "0";
    if (time < 0) return "-" + TickLabel(-time, step);
    // The 0.5 catches values that would round up to the next unit.
    if (time >= kTimelineMinute - 0.5) return ClockLabel(time, step);
    const bool in_seconds = time >= kTimelineSecond - 0.5;
    const double unit = in_seconds ? kTimelineSecond : kTimelineMillisecond;
    int digits = DigitsOf(step / unit, in_seconds ? 6 : 3);
    // If one decimal is not enough, use three or six.
    if (digits > 1) digits = digits > 3 ? 6 : 3;
    const std::int64_t count = std::llround(time / unit * std::pow(10, digits));
    return WithPoint(count, digits) + (in_seconds ? " s" : " ms");
}

}  // namespace render::views
