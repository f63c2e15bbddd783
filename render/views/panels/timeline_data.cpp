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
    struct Rare {
        raft::sim::EventId id = 0;
        raft::sim::Micros at = 0;
        raft::sim::EventSummary summary{};
    };
    // A summary of one full page of the event index. It survives eviction of the page's notes.
    struct PageSummary {
        static constexpr std::size_t kBuckets = 32;

        raft::sim::Micros from = 0;
        raft::sim::Micros to = 0;
        std::uint32_t count = 0;                        // 0 if not computed yet.
        std::uint32_t ended = 0;                        // Messages delivered or lost.
        std::array<std::uint16_t, kBuckets> buckets{};  // Their histogram over the page's time.
        std::vector<Rare> rare{};
    };
    // A hash table from screen-position keys to indices, which is cleared in O(1) for each frame.
    class PixelTable {
      public:
        void Clear() {
            round_ += 1;
            used_ = 0;
            if (slots_.empty() || round_ == 0) {
                slots_.assign(std::size_t{1} << 14U, Slot{});
                round_ = 1;
            }
        }

        // Returns the value for `key`, inserting `fresh` if the key is new.
        [[nodiscard]] std::uint32_t Put(std::uint64_t key, std::uint32_t fresh) {
            if (used_ * 2 >= slots_.size()) Grow();
            const std::size_t mask = slots_.size() - 1;
            std::size_t at = static_cast<std::size_t>((key * 0x9E3779B97F4A7C15U) >> 32U) & mask;
            while (slots_[at].round == round_ && slots_[at].key != key) at = (at + 1) & mask;
            Slot& slot = slots_[at];
            if (slot.round != round_) {
                slot = {key, fresh, round_};
                used_ += 1;
            }
            return slot.number;
        }

      private:
        struct Slot {
            std::uint64_t key = 0;
            std::uint32_t number = 0;
            std::uint32_t round = 0;  // The slot is free unless this equals `round_`.
        };
        void Grow() {
            std::vector<Slot> before = std::move(slots_);
            slots_.assign(before.size() * 2, Slot{});
            used_ = 0;
            for (const Slot& slot : before) {
                if (slot.round == round_) (void)Put(slot.key, slot.number);
            }
        }

        std::vector<Slot> slots_{};
        std::size_t used_ = 0;
        std::uint32_t round_ = 0;
    };
    // The inputs that determine the timeline data.
    struct Inputs {
        raft::sim::BranchId branch = 0;
        std::uint64_t changes = 0;
        raft::sim::Position end{};
        TimelineRange range{};
        float pixels = 0;
        raft::sim::EventId event = 0;

        bool operator==(const Inputs&) const = default;
    };

    std::optional<Inputs> complete_for{};  // Set if `data` is complete for these inputs.
    TimelineData data{};
    std::uint32_t calls = 0;  // Call count, used to throttle slow work.
    std::unordered_map<raft::sim::BranchId, std::vector<PageSummary>> summaries{};

    // Messages in flight at the end of a branch.
    std::optional<raft::sim::HistoryCursor> in_flight_at{};
    std::vector<TimelineLine> in_flight{};

    // Scratch buffers.
    PixelTable table{};
    std::vector<TimelineLine> lines{};
    std::vector<Rare> rare{};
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

// A range with more events is drawn as a density histogram.
constexpr EventId kTimelineEventsMax = 150'000;
// More lines could not be told apart.
constexpr std::size_t kTimelineLinesMax = 6'000;
// How many events after the range are scanned for messages sent within it.
constexpr EventId kEventsBeyond = 20'000;
// Pages summarized per frame, and frames between re-simulations of evicted pages.
constexpr std::size_t kSummariesPerFrame = 32;
constexpr std::uint32_t kCallsBetweenLoads = 8;
// Merge widths in pixels, tried in order until few enough lines remain.
constexpr std::array<double, 4> kMergeWidths = {1, 2, 4, 8};
constexpr double kDensityWidth = 4;
// Marks of one kind on one lane are merged within this many pixels.
constexpr double kMarkWidth = 6;
constexpr double kTickWidth = 5;

// Returns the number of decimals needed to write `step`, at most `maximum`.
int DigitsOf(double step, int maximum) {
    int digits = 0;
    constexpr double kNearly = 1e-6;
    while (digits < maximum && std::abs(step - std::round(step)) > kNearly * step) {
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
bool IsRare(const EventSummary& note) {
    using enum SummaryKind;
    if (note.kind == kRole) return note.detail == static_cast<std::uint8_t>(raft::Role::kLeader);
    const auto is = [&](auto... kinds) { return ((note.kind == kinds) || ...); };
    return is(kCrash, kRestart, kPause, kResume, kCut, kHeal, kCommand, kViolation, kStall);
}

bool IsMessageEnd(const EventSummary& note) {
    return note.kind == SummaryKind::kDelivered || note.kind == SummaryKind::kLost;
}

void TakeType(std::uint8_t detail, TimelineLine& line) {
    line.type = static_cast<MessageType>(detail & ~EventSummary::kEmpty);
    line.empty = (detail & EventSummary::kEmpty) != 0;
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
    using PageSummary = TimelineCache::PageSummary;
    PageSummary summary{
        .from = page.from, .to = page.to, .count = page.count, .ended = page.delivered + page.lost};
    const Micros length = page.to - page.from + 1;
    for (std::size_t i = 0; i < page.summaries.size(); ++i) {
        const EventSummary& note = page.summaries[i];
        if (IsMessageEnd(note)) {
            const auto kBuckets = static_cast<Micros>(PageSummary::kBuckets);
            summary.buckets.at(static_cast<std::size_t>(note.after * kBuckets / length)) += 1;
        } else if (IsRare(note)) {
            summary.rare.push_back({page.first + i, page.from + note.after, note});
        }
    }
    return summary;
}

// Returns null if the page has no up-to-date summary.
const TimelineCache::PageSummary* CachedSummary(const TimelineCache& cache,
                                                const IndexedPath::PathSegment& segment,
                                                std::size_t number) {
    const auto found = cache.summaries.find(segment.branch);
    if (found == cache.summaries.end() || number >= found->second.size()) return nullptr;
    const TimelineCache::PageSummary& summary = found->second[number];
    const EventIndex::Page& page = segment.own->pages()[number];
    const bool fits = summary.count != 0 && summary.count == page.count &&
                      summary.from == page.from && summary.to == page.to &&
                      summary.ended == page.delivered + page.lost;
    return fits ? &summary : nullptr;
}

// Summarizes a few full pages per frame, while their notes are still in memory.
void SummarizePages(const IndexedPath& path, TimelineCache& cache) {
    std::size_t summarized = 0;
    path.EachPage(1, path.last(), [&](const auto& segment, std::size_t number, const auto& page) {
        const bool full =
            number + 1 < segment.own->pages().size() || page.count == EventIndex::kPageSize;
        const bool has_summaries = !page.summaries.empty() && page.summaries.size() >= page.count;
        if (summarized == kSummariesPerFrame || !has_summaries || !full) return;
        if (CachedSummary(cache, segment, number) != nullptr) return;
        auto& summaries = cache.summaries[segment.branch];
        if (summaries.size() <= number) summaries.resize(number + 1);
        summaries[number] = SummarizePage(page);
        summarized += 1;
    });
}

TimelineLine InFlightLine(const raft::sim::InFlightMessage& flight, Micros end) {
    // A message that waits for manual delivery is drawn near its sender.
    constexpr float kWaitsAt = 0.3F;
    raft::sim::Event sent{.id = flight.cause, .at = flight.sent_at};
    sent.body = raft::sim::MessageEvent{.id = flight.id, .message = flight.message};
    const EventSummary note = raft::sim::SummarizeEvent(sent, flight.sent_at, 0);
    TimelineLine line{.event = flight.cause, .sent_at = flight.sent_at, .ends_at = end};
    TakeType(note.detail, line);
    line.from = note.server;
    line.to = note.peer;
    line.in_flight = true;
    line.fraction = kWaitsAt;
    const bool moves = !flight.held && !flight.waits && flight.due_at > flight.sent_at;
    if (!moves) return line;
    const auto elapsed = static_cast<float>(end - flight.sent_at);
    line.fraction = Clamp(elapsed / static_cast<float>(flight.due_at - flight.sent_at), 0.0F, 1.0F);
    return line;
}

// Caches the messages in flight at the end of the branch. Returns false if that was postponed.
bool CacheInFlight(History& history, const raft::sim::HistoryCursor& end, bool playing,
                   TimelineCache& cache) {
    const auto& known = cache.in_flight_at;
    if (known && known->branch == end.branch && known->position == end.position) return true;
    cache.in_flight.clear();
    cache.in_flight_at.reset();
    const auto take = [&](const raft::sim::Cluster& cluster) {
        for (const raft::sim::InFlightMessage* flight : cluster.network().InFlight()) {
            cache.in_flight.push_back(InFlightLine(*flight, end.position.at));
        }
        cache.in_flight_at = end;
    };
    if (history.at_end()) {
        take(history.cluster());
    } else if (!playing) {
        take(history.At(end));
    }
    return cache.in_flight_at.has_value();
}

// Divides time into columns of `width` pixels, numbered from one screen before the range. Columns
// are fixed in time, so merged items stay merged while panning.
class TimelineColumns {
  public:
    TimelineColumns(const TimelineRange& range, double pixels, double width)
        : low_(2 * range.from - range.to), high_(2 * range.to - range.from) {
        const double unit = range.length() / pixels * width;
        origin_ = std::floor(low_ / unit) * unit;
        per_micro_ = 1 / unit;
    }

    // Returns the column of `at`, clamped to within one screen of the range.
    [[nodiscard]] std::uint64_t Of(double at) const {
        return static_cast<std::uint64_t>((Clamp(at, low_, high_) - origin_) * per_micro_);
    }
    [[nodiscard]] std::uint64_t Of(Micros at) const { return Of(static_cast<double>(at)); }

  private:
    double low_;
    double high_;
    double origin_ = 0;
    double per_micro_ = 1;
};

class TimelineDataMaker {
  public:
    TimelineDataMaker(History& history, const IndexedPath& path,
                      const TimelineCache::Inputs& inputs, TimelineCache& cache)
        : history_(history),
          path_(path),
          range_(inputs.range),
          pixels_(std::max(1.0, static_cast<double>(inputs.pixels))),
          pixel_columns_(range_, pixels_, 1),
          tick_columns_(range_, pixels_, kTickWidth),
          mark_columns_(range_, pixels_, kMarkWidth),
          cache_(cache) {
        first_ = path.LastUntil(static_cast<Micros>(std::ceil(range_.from)) - 1) + 1;
        last_ = path.LastUntil(static_cast<Micros>(range_.to));
        beyond_ = std::min(path.last(), last_ + kEventsBeyond);
        dense_ = last_ + 1 - first_ > kTimelineEventsMax;
    }

    TimelineData Make(EventId event, bool playing) {
        data_.complete = LoadOnePage(playing);
        Highlight(event);
        AddLanes();
        AddMessages();
        AddMarks();
        return std::move(data_);
    }

  private:
    // Reloads the notes of one evicted page in the range. Returns false if more are missing.
    bool LoadOnePage(bool playing) {
        std::optional<std::pair<BranchId, std::size_t>> missing;
        std::size_t count = 0;
        path_.EachPage(first_, dense_ ? last_ : beyond_,
                       [&](const auto& segment, std::size_t number, const auto& page) {
                           if (!page.summaries.empty()) return;
                           if (dense_ && CachedSummary(cache_, segment, number) != nullptr) return;
                           if (!missing) missing = {segment.branch, number};
                           count += 1;
                       });
        if (!missing) return true;
        // A long range can miss many pages, so load them gradually and only while paused.
        const bool now = !dense_ || (!playing && cache_.calls % kCallsBetweenLoads == 0);
        if (now) history_.LoadSummaries(missing->first, missing->second);
        return now && count == 1;
    }

    void Highlight(EventId event) {
        if (path_.Find(event).summary == nullptr) return;
        data_.event = event;
        // Follow the causes to the first one before the range, where a message may have been sent.
        for (EventId id = event; id != 0;) {
            const IndexedPath::Found found = path_.Find(id);
            if (found.summary == nullptr || found.summary->cause == 0) break;
            const bool before = id < first_;
            id -= found.summary->cause;
            causes_.push_back(id);
            if (before) break;
        }
        // Limit the search for effects when millions of events are in range.
        const EventId last = std::min(beyond_, event + kTimelineEventsMax);
        if (last < event) return;
        effects_.assign(last - event + 1, false);
        effects_[0] = true;
        path_.Each(event + 1, last, [&](EventId id, Micros /*at*/, const EventSummary& note) {
            if (note.cause == 0 || id - note.cause < event) return;
            if (!effects_[id - note.cause - event]) return;
            effects_[id - event] = true;
            data_.effects += 1;
        });
    }

    bool IsHighlighted(EventId id) const {
        if (data_.event == 0) return false;
        if (id < data_.event) return std::binary_search(causes_.rbegin(), causes_.rend(), id);
        return id - data_.event < effects_.size() && effects_[id - data_.event];
    }

    template <class Look>
    void EachHighlighted(Look&& visit) const {
        for (const EventId id : causes_) visit(id);
        for (std::size_t i = 0; i < effects_.size(); ++i) {
            if (effects_[i]) visit(data_.event + i);
        }
    }

    void AddLanes() {
        const Lanes lanes(history_, Lanes::Until::kEndOfBranch);
        data_.lanes.resize(history_.cluster().servers().size());
        for (std::size_t server = 0; server < data_.lanes.size(); ++server) {
            for (const LaneSpan& span : lanes.Spans(server, range_.from, range_.to))
                AddSpan(span, data_.lanes[server]);
        }
    }

    void AddSpan(const LaneSpan& added, std::vector<LaneSpan>& lane) const {
        if (added.to == added.from && added.to != range_.from) return;
        if (lane.empty() || pixel_columns_.Of(lane.back().from) != pixel_columns_.Of(added.to)) {
            lane.push_back(added);
            return;
        }
        // The previous span began on the pixel where this one ends, so merge them.
        LaneSpan& shared = lane.back();
        shared.to = added.to;
        if (RankOf(added.role) <= RankOf(shared.role)) return;
        shared.role = added.role;
        shared.term = added.term;
    }

    void AddMessages() {
        cache_.lines.clear();
        if (!dense_) GatherLines();
        data_.messages = cache_.lines.size();
        if (dense_ || !MergeLines()) {
            AddDensity();
            // With too many lines, draw only the highlighted ones, and of those only the first if
            // they are too many as well.
            cache_.lines.clear();
            data_.lines.clear();
            EachHighlighted([&](EventId id) {
                const auto found = path_.Find(id);
                if (found.summary != nullptr && IsMessageEnd(*found.summary)) {
                    GatherLine(id, found.at, *found.summary);
                }
            });
            if (data_.event != 0) (void)MergeLines();
        }
        for (TimelineLine& line : data_.lines) {
            if (KindOf(line) < LineKind::kPreVote || line.from == 0) continue;
            // A vote message carries its sender's term.
            const StateBand* band = path_.BandAt(line.from - std::size_t{1}, line.sent_at);
            if (band != nullptr) line.term = band->term;
        }
    }

    void GatherLines() {
        path_.Each(first_, beyond_, [&](EventId id, Micros at, const EventSummary& note) {
            if (IsMessageEnd(note)) GatherLine(id, at, note);
        });
        for (TimelineLine line : cache_.in_flight) {
            const bool shows = static_cast<double>(line.sent_at) <= range_.to &&
                               static_cast<double>(line.ends_at) >= range_.from;
            line.highlighted = IsHighlighted(line.event);
            if (shows) cache_.lines.push_back(line);
        }
    }

    // Adds the line that ends with this event, if it is visible in the range.
    void GatherLine(EventId id, Micros at, const EventSummary& note) {
        // The notes do not record how far a lost message got, so stop short of the receiver.
        constexpr float kLostAt = 0.72F;
        const auto sent = path_.Find(id - note.origin);
        TimelineLine line{.event = id, .sent_at = at, .ends_at = at};
        if (note.origin != 0 && sent.summary != nullptr) line.sent_at = sent.at;
        if (static_cast<double>(line.sent_at) > range_.to) return;
        TakeType(note.detail, line);
        line.lost = note.kind == SummaryKind::kLost;
        line.from = line.lost ? note.server : note.peer;
        line.to = line.lost ? note.peer : note.server;
        line.fraction = line.lost ? kLostAt : 1;
        line.highlighted =
            IsHighlighted(id) || (note.origin != 0 && IsHighlighted(id - note.origin));
        cache_.lines.push_back(line);
    }

    // Returns false if too many lines remain even at the widest merge.
    bool MergeLines() {
        return std::any_of(kMergeWidths.begin(), kMergeWidths.end(),
                           [&](double width) { return MergeOver(width); });
    }

    bool MergeOver(double width) {
        const TimelineColumns columns(range_, pixels_, width);
        cache_.table.Clear();
        data_.lines.clear();
        for (const TimelineLine& line : cache_.lines) {
            std::uint64_t key = columns.Of(line.sent_at);
            key = key << 16U | columns.Of(line.ends_at);
            key = key << 8U | line.from;
            key = key << 8U | line.to;
            key = key << 1U | (line.lost ? 1U : 0U);
            key = key << 1U | (line.in_flight ? 1U : 0U);
            key = key << 1U | (line.highlighted ? 1U : 0U);
            const auto fresh = static_cast<std::uint32_t>(data_.lines.size());
            const std::uint32_t number = cache_.table.Put(key, fresh);
            if (number == fresh) {
                if (fresh == kTimelineLinesMax) return false;
                data_.lines.push_back(line);
                continue;
            }
            TimelineLine& merged = data_.lines[number];
            const std::uint32_t count = merged.count + 1;
            if (KindOf(line) > KindOf(merged)) merged = line;
            merged.count = count;
        }
        return true;
    }

    // Computes the histogram of delivered and lost messages.
    void AddDensity() {
        data_.density_step = range_.length() / pixels_ * kDensityWidth;
        std::vector<double> counts(static_cast<std::size_t>(pixels_ / kDensityWidth) + 1);
        path_.EachPage(first_, last_,
                       [&](const auto& segment, std::size_t number, const auto& /*page*/) {
                           CountPage(segment, number, counts);
                       });
        double maximum = 0;
        double sum = 0;
        for (const double count : counts) {
            maximum = std::max(maximum, count);
            sum += count;
        }
        data_.messages = static_cast<std::size_t>(std::llround(sum));
        if (maximum <= 0) return;
        for (const double count : counts) {
            data_.density.push_back(static_cast<float>(count / maximum));
        }
    }

    void CountPage(const IndexedPath::PathSegment& segment, std::size_t number,
                   std::vector<double>& counts) const {
        using PageSummary = TimelineCache::PageSummary;
        const EventIndex::Page& page = segment.own->pages()[number];
        const PageSummary* const summary = CachedSummary(cache_, segment, number);
        const bool cut = page.first + page.count - 1 > segment.last;
        if (cut || (summary == nullptr && !page.summaries.empty())) {
            path_.Each(page.first, page.first + page.count - 1,
                       [&](EventId /*id*/, Micros at, const EventSummary& note) {
                           const auto time = static_cast<double>(at);
                           if (IsMessageEnd(note)) Count(time, time, 1, counts);
                       });
            return;
        }
        const auto from = static_cast<double>(page.from);
        const double length = static_cast<double>(page.to) - from + 1;
        if (summary == nullptr || length < data_.density_step) {
            return Count(from, from + length, page.delivered + page.lost, counts);
        }
        for (std::size_t i = 0; i < PageSummary::kBuckets; ++i) {
            const double bucket = length / PageSummary::kBuckets;
            const double begins = from + bucket * static_cast<double>(i);
            Count(begins, begins + bucket, summary->buckets.at(i), counts);
        }
    }

    // Adds `count` messages, spread evenly from `from` to `to`.
    void Count(double from, double to, double count, std::vector<double>& counts) const {
        const double length = std::max(to - from, 1.0);
        const double first = (from - range_.from) / data_.density_step;
        const double last = (from + length - range_.from) / data_.density_step;
        const auto end = static_cast<double>(counts.size());
        for (double at = std::max(0.0, std::floor(first)); at < std::min(last, end); at += 1) {
            const double fraction = std::min(last, at + 1) - std::max(first, at);
            counts[static_cast<std::size_t>(at)] += count * fraction / (last - first);
        }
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
        if (!range_.Holds(mark.at)) return nullptr;
        const bool tick = mark.of == TimelineMark::Of::kEvent &&
                          (mark.kind == SummaryKind::kCommit || mark.kind == SummaryKind::kOther);
        std::uint64_t key = (tick ? tick_columns_ : mark_columns_).Of(mark.at);
        key = key << 8U | static_cast<std::uint64_t>(mark.of);
        key = key << 8U | static_cast<std::uint64_t>(mark.kind);
        key = key << 8U | mark.server;
        mark.highlighted = mark.event != 0 && IsHighlighted(mark.event);
        const auto fresh = static_cast<std::uint32_t>(data_.marks.size());
        const std::uint32_t number = cache_.table.Put(key, fresh);
        if (number == fresh) return &data_.marks.emplace_back(std::move(mark));
        TimelineMark& merged = data_.marks[number];
        merged.count += 1;
        // A click on a merged mark goes to its highlighted event.
        if (mark.highlighted && !merged.highlighted) merged.event = mark.event;
        merged.highlighted = merged.highlighted || mark.highlighted;
        return nullptr;
    }

    void GatherRare() {
        cache_.rare.clear();
        path_.EachPage(first_, last_,
                       [&](const auto& segment, std::size_t number, const auto& page) {
                           const EventId last = std::min(last_, segment.last);
                           if (const auto* summary = CachedSummary(cache_, segment, number)) {
                               for (const TimelineCache::Rare& rare : summary->rare) {
                                   if (rare.id >= first_ && rare.id <= last)
                                       cache_.rare.push_back(rare);
                               }
                               return;
                           }
                           path_.Each(std::max(first_, page.first),
                                      std::min(last, page.first + page.count - 1),
                                      [&](EventId id, Micros at, const EventSummary& note) {
                                          if (IsRare(note)) cache_.rare.push_back({id, at, note});
                                      });
                       });
    }

    // Adds commits, and highlighted events that have no line or mark of their own.
    void AddSmall() {
        // When messages are too dense to draw, so are commits.
        const bool all = data_.density.empty();
        const auto add = [&](EventId id, Micros at, const EventSummary& note) {
            const bool commit = note.kind == SummaryKind::kCommit;
            const bool message = note.kind == SummaryKind::kSent || IsMessageEnd(note);
            if (message || IsRare(note) || (!(commit && all) && !IsHighlighted(id))) return;
            Mark({.kind = commit ? SummaryKind::kCommit : SummaryKind::kOther,
                  .server = note.server,
                  .at = static_cast<double>(at),
                  .event = id});
        };
        if (all) return path_.Each(first_, last_, add);
        EachHighlighted([&](EventId id) {
            const auto found = path_.Find(id);
            if (found.summary != nullptr) add(id, found.at, *found.summary);
        });
    }

    void AddRare() {
        for (const TimelineCache::Rare& rare : cache_.rare) {
            if (rare.summary.kind == SummaryKind::kCommand) continue;
            TimelineMark* const mark = Mark({.kind = rare.summary.kind,
                                             .server = rare.summary.server,
                                             .at = static_cast<double>(rare.at),
                                             .event = rare.id});
            if (mark == nullptr || mark->kind != SummaryKind::kRole || mark->server == 0) continue;
            const StateBand* band = path_.BandAt(mark->server - std::size_t{1}, rare.at);
            if (band != nullptr) mark->term = band->term;
        }
    }

    // Marks where other branches fork from the current path, and where the path leaves a parent.
    void AddBranches() {
        const std::vector<Branch>& branches = history_.branches();
        const auto add = [&](const Branch& branch, Micros at) {
            Mark({.of = TimelineMark::Of::kBranch,
                  .at = static_cast<double>(at),
                  .name = branch.name});
        };
        for (BranchId id = 0; id < branches.size(); ++id) {
            const Branch& branch = branches[id];
            if (branch.pruned || !branch.parent || !path_.IncludesBranch(*branch.parent)) continue;
            const Branch& parent = branches[*branch.parent];
            if (path_.IncludesBranch(id)) {
                if (!parent.pruned) add(parent, branch.fork.at);
            } else if (branch.fork <= history_.EndOn(*branch.parent, history_.branch())) {
                add(branch, branch.fork.at);
            }
        }
    }

    // Returns the path's commands within the range that also produce an event, in order.
    std::vector<const raft::sim::HistoryAction*> Actions() const {
        std::vector<const raft::sim::HistoryAction*> actions;
        for (const IndexedPath::PathSegment& segment : path_.segments()) {
            const auto& all = history_.branches()[segment.branch].actions;
            const raft::sim::Position end = history_.EndOn(segment.branch, history_.branch());
            auto action = std::partition_point(
                all.begin(), all.end(), [&](const raft::sim::HistoryAction& one) {
                    return static_cast<double>(one.position.at) < range_.from;
                });
            for (; action != all.end() && action->position < end; ++action) {
                if (!range_.Holds(static_cast<double>(action->position.at))) break;
                if (KindOf(action->command) == raft::sim::CommandKind::kAction)
                    actions.push_back(&*action);
            }
        }
        return actions;
    }

    // Scheduled commands produce events too. At equal times they precede the direct commands, so
    // match from the end.
    void AddActions() {
        std::vector<std::pair<const TimelineCache::Rare*, const raft::sim::HistoryAction*>> pairs;
        const std::vector<const raft::sim::HistoryAction*> actions = Actions();
        auto action = actions.rbegin();
        for (auto rare = cache_.rare.rbegin(); rare != cache_.rare.rend(); ++rare) {
            if (rare->summary.kind != SummaryKind::kCommand) continue;
            while (action != actions.rend() && (*action)->position.at > rare->at) ++action;
            const bool fits = action != actions.rend() && (*action)->position.at == rare->at;
            pairs.emplace_back(&*rare, fits ? *action : nullptr);
            if (fits) ++action;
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
            const raft::sim::Position end = history_.EndOn(segment.branch, history_.branch());
            for (const auto& bookmark : history_.branches()[segment.branch].bookmarks) {
                if (bookmark.position > end) break;
                Mark({.of = TimelineMark::Of::kBookmark,
                      .at = static_cast<double>(bookmark.position.at),
                      .name = bookmark.text});
            }
        }
    }

    History& history_;
    const IndexedPath& path_;
    const TimelineRange range_;
    const double pixels_;
    const TimelineColumns pixel_columns_;
    const TimelineColumns tick_columns_;
    const TimelineColumns mark_columns_;
    TimelineCache& cache_;
    EventId first_ = 1;  // The events in the range; none if `last_` < `first_`.
    EventId last_ = 0;
    EventId beyond_ = 0;  // End of the scan for messages in flight across the range's end.
    bool dense_ = false;  // Too many events to process individually.

    std::vector<EventId> causes_{};  // Causes of the highlighted event, nearest first.
    std::vector<bool> effects_{};    // Its effects, indexed by id minus its own id.
    TimelineData data_{};
};

}  // namespace

const TimelineData& TimelineBuilder::Look(History& history, const TimelineRange& range,
                                          float pixels, EventId event, bool playing) {
    if (!cache_) cache_ = std::make_shared<TimelineCache>();
    TimelineCache& cache = *cache_;
    cache.calls += 1;
    const BranchId branch = history.branch();
    const raft::sim::Position end = history.branches()[branch].end;
    const IndexedPath path(history, branch);
    SummarizePages(path, cache);
    const TimelineCache::Inputs inputs{branch, history.changes(), end, range, pixels, event};
    if (cache.complete_for == inputs) return cache.data;
    const bool known = CacheInFlight(history, {branch, end}, playing, cache);
    cache.data = TimelineDataMaker(history, path, inputs, cache).Make(event, playing);
    cache.complete_for = known && cache.data.complete ? std::optional(inputs) : std::nullopt;
    return cache.data;
}

TimelineRange WholeRun(double end) {
    constexpr double kMargin = 1.05;
    constexpr double kShortRun = 10 * kTimelineMillisecond;  // The minimum length.
    return {0, std::max(end * kMargin, kShortRun)};
}

TimelineRange Zoomed(const TimelineRange& range, double end, double time, double factor) {
    const TimelineRange whole = WholeRun(end);
    const double before = std::max(range.length(), 1.0);
    const double length = std::max(before * factor, kShortestRange);
    if (length >= whole.to) return whole;
    const double fraction = (time - range.from) / before;
    const double from = std::max(time - fraction * length, 0.0);
    return {from, from + length};
}

TimelineRange Panned(const TimelineRange& range, double end, double by) {
    const double length = std::max(range.length(), kShortestRange);
    // Keep at least a tenth of the range within the run.
    const double from = Clamp(range.from + by, 0.0, std::max(end - length / 10, 0.0));
    return {from, from + length};
}

double TickStep(double range, float pixels, float min_spacing) {
    const double minimum =
        range * static_cast<double>(min_spacing) / std::max(static_cast<double>(pixels), 1.0);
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
    const bool seconds = time >= kTimelineSecond - 0.5;
    const double unit = seconds ? kTimelineSecond : kTimelineMillisecond;
    int digits = DigitsOf(step / unit, seconds ? 6 : 3);
    // If one decimal is not enough, use three or six.
    if (digits > 1) digits = digits > 3 ? 6 : 3;
    const std::int64_t count = std::llround(time / unit * std::pow(10, digits));
    return WithPoint(count, digits) + (seconds ? " s" : " ms");
}

}  // namespace render::views
