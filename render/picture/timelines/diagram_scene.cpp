// Reads the messages of the sequence diagram from the event index, and finds the idle time.
#include "render/picture/timelines/diagram_scene.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "raft/explain/facts/fact_log.h"
#include "raft/sim/cluster/simulation.h"
#include "raft/sim/history/history_queries.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/lanes.h"

namespace render::views {

namespace {

using raft::sim::DigestKind;
using raft::sim::DigestReader;
using raft::sim::EventDigest;
using raft::sim::EventId;
using raft::sim::Micros;

// How many events before the end are searched for steps, and after it for arrivals.
constexpr EventId kSearchedEventCount = 10'000;
constexpr float kLabeledHopWidthMin = 24;  // In unscaled pixels; see `HopOf`.

// Returns the messages that end at `start` or later and were sent until `end`, in the order sent.
std::vector<MessageArrow> ArrowsWithin(const PictureView& view, const DigestReader& path,
                                       Micros start, Micros end) {
    using enum MessageArrow::Fate;
    std::vector<MessageArrow> arrows;
    const EventId last =
        std::min(path.LastEventUntil(end) + kSearchedEventCount, view.cluster.last_event());
    const auto add = [&](EventId send_event_id, Micros ends_at, MessageArrow::Fate fate) {
        if (send_event_id > last || last - send_event_id > DigestReader::kReach) return;
        const auto [sent_at, send] = path.Find(send_event_id);
        if (!send || send->kind != DigestKind::kSent || sent_at > end ||
            !view.cluster.Has(raft::NodeId{send->server_number}) ||
            !view.cluster.Has(raft::NodeId{send->peer_number}) ||
            send->server_number == send->peer_number)
            return;
        const std::size_t from = send->server_number - 1U;
        const std::size_t to = send->peer_number - 1U;
        const auto type =
            static_cast<raft::MessageType>(send->detail & ~EventDigest::kHeartbeatOrRejection);
        if (IsHidden(view, type, NodeAt(from), NodeAt(to))) return;
        const bool has_flag = (send->detail & EventDigest::kHeartbeatOrRejection) != 0;
        const bool is_reply = raft::IsReply(type);
        arrows.push_back({send_event_id, from, to, sent_at, ends_at, type, nullptr, fate, is_reply,
                          has_flag && !is_reply, has_flag && is_reply});
    };
    path.Each(path.LastEventUntil(start - 1) + 1, last,
              [&](EventId id, Micros at, const EventDigest& event) {
                  if (event.kind == DigestKind::kSent || event.send_distance == 0 || at < start)
                      return;
                  const auto fate = event.kind == DigestKind::kLost ? kLost : kDelivered;
                  add(id - event.send_distance, at, at > end ? kInFlight : fate);
              });
    for (const raft::sim::InFlightMessage* flight : view.cluster.network().InFlight()) {
        const std::optional<Micros> arrival = flight->arrival_time();
        add(flight->cause, arrival.value_or(end), arrival ? kInFlight : kHeld);
    }
    std::ranges::sort(arrows, {}, &MessageArrow::send_event_id);
    return arrows;
}

// Returns the event that sent the request which the event `id` replies to, or 0 if it is unknown.
EventId RequestAnsweredBy(const DigestReader& path, EventId id) {
    std::optional<EventDigest> event = path.Find(id).digest;
    // The cause of a duplicate is the sending of its original.
    while (event && event->kind == DigestKind::kSent && event->cause_distance != 0) {
        id -= event->send_distance != 0 ? event->send_distance : event->cause_distance;
        event = path.Find(id).digest;
    }
    const bool is_delivery = event && event->kind == DigestKind::kDelivered;
    return is_delivery ? id - event->send_distance : 0;
}

// Sets `is_heartbeat` on the replies to heartbeats, and clears it on rejected probes. The replies
// in an imported trace stay unpaired, because their causes are only inferred.
void PairReplies(const DigestReader& path, bool is_imported, std::vector<MessageArrow>& arrows) {
    for (MessageArrow& reply : arrows) {
        if (reply.type != raft::MessageType::kAppendEntriesReply) continue;
        const EventId id = is_imported ? 0 : RequestAnsweredBy(path, reply.send_event_id);
        if (reply.is_rejection) {
            const auto probe =
                std::ranges::lower_bound(arrows, id, {}, &MessageArrow::send_event_id);
            if (probe->send_event_id == id) probe->is_heartbeat = false;
        } else if (const std::optional<EventDigest> request = path.Find(id).digest) {
            reply.is_heartbeat = (request->detail & EventDigest::kHeartbeatOrRejection) != 0;
        } else {
            reply.is_unpaired = true;
        }
    }
}

// Returns the time from which `clients` remember every message and its request.
Micros RememberedFrom(const raft::sim::Clients& clients) {
    Micros from = clients.past_complete_from();
    for (const raft::sim::ClientMessage& message : clients.past_messages()) {
        if (clients.RequestOf(message.content.request_id) == nullptr) from = message.due_at + 1;
    }
    return from;
}

// Adds the requests and answers of clients, except for generated load, which would hide the rest.
void AddClientArrows(const PictureView& view, const raft::sim::Clients& clients, TimeInterval range,
                     std::vector<MessageArrow>& arrows) {
    using enum MessageArrow::Fate;
    const auto lane_of = [&](raft::NodeId server, raft::ClientId id) -> std::size_t {
        if (server != raft::NodeId{}) return SlotOf(view.cluster, server);
        const auto client = std::ranges::find(view.cluster.clients(), id, &raft::sim::Client::id);
        const auto position = static_cast<std::size_t>(client - view.cluster.clients().begin());
        return view.cluster.servers().size() + (ClientsShareLane(view) ? 0 : position);
    };
    const auto add = [&](const raft::sim::ClientMessage& message, MessageArrow::Fate fate) {
        const raft::sim::ClientHop& hop = message.hop;
        const Micros ends_at = fate == kHeld ? range.end : message.due_at;
        if (!IsPictured(message) || message.sent_at > range.end || ends_at < range.start ||
            IsHidden(view, hop.from) || IsHidden(view, hop.to))
            return;
        const raft::sim::Request* const request = clients.RequestOf(message.content.request_id);
        if (request == nullptr || request->is_generated_load) return;
        const bool is_reply = hop.type == raft::sim::ClientMessageType::kReply;
        arrows.push_back({.from_lane = lane_of(hop.from, hop.client),
                          .to_lane = lane_of(hop.to, hop.client),
                          .sent_at = message.sent_at,
                          .ends_at = ends_at,
                          .client_message = &message,
                          .fate = ends_at > range.end ? kInFlight : fate,
                          .is_reply = is_reply,
                          .is_rejection = is_reply && message.content.status !=
                                                          raft::sim::RequestStatus::kDone});
    };
    for (const raft::sim::ClientMessage& message : clients.past_messages())
        add(message, message.was_lost ? kLost : kDelivered);
    for (const raft::sim::ClientMessage& message : clients.message_slots())
        add(message, message.arrival_time() ? kInFlight : kHeld);
    std::ranges::stable_sort(arrows, {}, &MessageArrow::sent_at);
}

// Sets `scene.earlier_cluster` if needed. Returns the time from which client messages are known.
Micros RecallClients(const PictureView& view, TimeInterval range, DiagramScene& scene) {
    if (range.end < view.cluster.now() && RememberedFrom(scene.clients(view)) > range.start) {
        raft::sim::History& history = view.past.history;
        scene.earlier_cluster = std::make_shared<const raft::sim::Cluster>(
            history.At(history.CursorAt(history.branch(), range.end)));
    }
    return std::max(range.start, std::min(RememberedFrom(scene.clients(view)), range.end));
}

// Adds the leaders' commits at the times that `scene` shows.
void AddCommitMarks(const PictureView& view, const DigestReader& path, DiagramScene& scene) {
    const EventId last = std::min(path.LastEventUntil(scene.end_time), view.cluster.last_event());
    for (const auto& [start, end] : scene.axis.intervals()) {
        path.Each(path.LastEventUntil(start - 1) + 1, std::min(path.LastEventUntil(end), last),
                  [&](EventId id, Micros at, const EventDigest& event) {
                      if (event.kind == DigestKind::kCommit && event.detail != 0 &&
                          !IsHidden(view, raft::NodeId{event.server_number}))
                          scene.commits.push_back({id, event.server_number - 1U, at});
                  });
    }
}

// Returns whether the part of `arrow` between the ends of the axis lies within one interval. That
// holds for the messages of every step, but a heartbeat may reach into a break.
bool Shows(const DiagramScene& scene, const MessageArrow& arrow) {
    const Micros from = std::max(arrow.sent_at, scene.axis.start());
    const Micros to = std::min(arrow.ends_at, scene.end_time);
    return from <= to && std::ranges::any_of(scene.axis.intervals(), [&](TimeInterval interval) {
               return interval.start <= from && to <= interval.end;
           });
}

// Returns one hop: the usual flight time of a message, which is the layout's unit of time.
Micros HopOf(const PictureView& view, const std::vector<MessageArrow>& arrows) {
    std::vector<Micros> flights;
    for (const MessageArrow& arrow : arrows) {
        if (arrow.fate == MessageArrow::Fate::kDelivered && arrow.ends_at > arrow.sent_at)
            flights.push_back(arrow.ends_at - arrow.sent_at);
    }
    const raft::sim::Range range = view.cluster.options().latency;
    const Micros latency = std::max<Micros>((range.low + range.high) / 2, 1);
    if (flights.empty()) return latency;
    const auto median = flights.begin() + std::ssize(flights) / 2;
    std::ranges::nth_element(flights, median);
    // The option is preferred because it does not change with each message.
    return *median > 2 * latency || 3 * *median < latency ? *median : latency;
}

// Chooses the intervals of time that the diagram shows, from the times that they must contain.
class IntervalChooser {
  public:
    IntervalChooser(const PictureView& view, const std::vector<MessageArrow>& arrows,
                    TimeInterval range, float width)
        : view_(view),
          arrows_(arrows),
          start_(range.start),
          end_(range.end),
          width_(width),
          hop_(HopOf(view, arrows_)) {
        AddMarks();
        AddMessagesOfSteps();
        if (view.style.time_range && view.Shows(raft::sim::ScreenPart::kCommit)) AddCommits();
        // A figure ends with its last step, unless it shows lost messages or one is in flight.
        if (view.style.time_range &&
            (view.style.shows_lost_messages || !view.cluster.network().InFlight().empty()))
            Add(end_);
    }

    [[nodiscard]] std::vector<TimeInterval> WholeRange() {
        if (view_.style.time_range && view_.style.time_range->has_explicit_start)
            return {{start_, end_}};
        Add(start_);
        Add(end_);
        const std::vector<TimeInterval> busy = BusyIntervals();
        for (const MessageArrow& arrow : arrows_) Add(arrow);
        const std::vector<TimeInterval> all = Intervals();
        return Fits(all, start_, NarrowHop()) ? all : busy;
    }

    [[nodiscard]] std::vector<TimeInterval> LatestSteps() {
        const auto latest = std::find_if(arrows_.rbegin(), arrows_.rend(),
                                         [](const auto& arrow) { return !arrow.is_reply; });
        start_ = StartOfLatestSteps();
        for (const TimeInterval& interval : std::exchange(needed_, {})) Add(interval);
        // The window also has the latest heartbeats. Room for their replies keeps it steady.
        if (latest != arrows_.rend() && (!view_.style.time_range || step_starts_.empty())) {
            Add(*latest);
            const Micros from = std::max(latest->sent_at, start_);
            if (!view_.style.time_range) needed_.push_back({from, from + 3 * hop_});
        }
        if (needed_.empty()) Add(end_);
        return BusyIntervals();
    }

    // Returns the most pixels per microsecond. A figure fills its width, but the window must not
    // magnify the first message of a run.
    [[nodiscard]] double ScaleMax() const {
        return view_.style.time_range ? 1e6 : 2.0 * UsualHop() / static_cast<double>(hop_);
    }

  private:
    // The width of a hop at which labels have room, and the least at which arrows are distinct.
    [[nodiscard]] float UsualHop() const {
        return std::max(kLabeledHopWidthMin * view_.theme.scale, width_ / 14);
    }
    [[nodiscard]] float NarrowHop() const { return 13 * view_.theme.scale; }

    void Add(TimeInterval interval) {
        if (interval.end >= start_ && interval.start <= end_)
            needed_.push_back({std::max(interval.start, start_), std::min(interval.end, end_)});
    }
    void Add(Micros at) { Add(TimeInterval{at, at}); }
    void Add(const MessageArrow& arrow) { Add(TimeInterval{arrow.sent_at, arrow.ends_at}); }

    // Adds the changes of roles, the milestones, and the times that the script points at.
    void AddMarks() {
        const Lanes lanes(view_.past.history, Lanes::Until::kNow);
        const auto start = static_cast<double>(start_);
        for (const Slot slot : ShownSlots(view_)) {
            for (const LaneSpan& span : lanes.Spans(slot, start, static_cast<double>(end_))) {
                if (span.start_time > start) Add(static_cast<Micros>(span.start_time));
            }
        }
        for (const raft::explain::Fact& milestone : MilestonesOf(view_).past()) {
            if (!milestone.is_action()) Add(milestone.at);
        }
        if (!view_.style.time_range) return;
        for (const raft::sim::Footnote& footnote : SettingsOf(view_).footnotes) Add(footnote.at);
        for (const auto& [annotation, times] : view_.request->annotation_times) {
            Add(times.low);
            Add(times.high);
        }
    }

    // A heartbeat from which a follower learns of a commit is not idle time.
    void AddCommits() {
        const DigestReader path(view_.past.history);
        const EventId last = std::min(path.LastEventUntil(end_), view_.cluster.last_event());
        path.Each(path.LastEventUntil(start_ - 1) + 1, last,
                  [&](EventId /*id*/, Micros at, const EventDigest& event) {
                      if (event.kind == DigestKind::kCommit &&
                          !IsHidden(view_, raft::NodeId{event.server_number}))
                          Add(at);
                  });
    }

    // Returns whether `arrow` is an AppendEntries that was lost, or is about to be.
    [[nodiscard]] bool IsAppendInVain(const MessageArrow& arrow) const {
        if (arrow.type != raft::MessageType::kAppendEntries) return false;
        if (arrow.fate != MessageArrow::Fate::kInFlight)
            return arrow.fate == MessageArrow::Fate::kLost;
        return !view_.cluster.server(NodeAt(arrow.to_lane)).up() ||
               view_.cluster.network().IsCut(NodeAt(arrow.from_lane), NodeAt(arrow.to_lane));
    }

    // Adds the messages that count as activity. Skips heartbeats, and AppendEntries that cannot
    // arrive, except for the first failure on a link.
    void AddMessagesOfSteps() {
        using enum MessageArrow::Fate;
        std::map<std::pair<std::size_t, std::size_t>, bool> is_failing_by_link;
        Micros busy_until = 0;
        for (const MessageArrow& arrow : arrows_) {
            const bool is_in_vain = IsAppendInVain(arrow);
            const bool fails = is_in_vain || arrow.fate == kLost || arrow.fate == kHeld;
            const bool was_failing =
                std::exchange(is_failing_by_link[{arrow.from_lane, arrow.to_lane}], fails);
            if (arrow.is_routine() && (!fails || was_failing)) continue;
            if (is_in_vain && was_failing) continue;
            Add(arrow);
            step_send_times_.push_back(arrow.sent_at);
            const bool follows_pause = !arrow.is_reply && arrow.sent_at > busy_until + hop_ / 2;
            if (step_starts_.empty() || follows_pause)
                step_starts_.push_back(std::max(arrow.sent_at, start_));
            busy_until = std::max(busy_until, arrow.fate == kHeld ? arrow.sent_at : arrow.ends_at);
        }
    }

    // Joins the needed times that are too close for a break between them.
    [[nodiscard]] std::vector<TimeInterval> Intervals() {
        std::ranges::sort(needed_, {}, &TimeInterval::start);
        std::vector<TimeInterval> intervals;
        for (const TimeInterval& needed : needed_) {
            if (intervals.empty() || needed.start - intervals.back().end > hop_ * 3 / 2)
                intervals.push_back(needed);
            intervals.back().end = std::max(intervals.back().end, needed.end);
        }
        return intervals;
    }

    // Like `Intervals`, but widened for the heartbeats that reach into them, and for their replies.
    [[nodiscard]] std::vector<TimeInterval> BusyIntervals() {
        std::vector<TimeInterval> busy = Intervals();
        const std::vector<TimeInterval> needed = needed_;
        for (int pass = 0; pass < 2; ++pass) {
            for (const MessageArrow& arrow : arrows_) {
                if ((arrow.is_routine() || IsAppendInVain(arrow)) &&
                    (Contains(busy, arrow.sent_at, hop_ / 4) ||
                     Contains(busy, std::min(arrow.ends_at, end_), hop_ / 4)))
                    Add(arrow);
            }
            busy = Intervals();
        }
        needed_ = needed;
        return busy;
    }

    // Returns whether the part of `intervals` from `start` on fits if a hop is `hop_width` wide.
    [[nodiscard]] bool Fits(const std::vector<TimeInterval>& intervals, Micros start,
                            float hop_width) const {
        constexpr std::ptrdiff_t kStepMessagesMax = 160;
        if (step_send_times_.end() - std::ranges::lower_bound(step_send_times_, start) >
            kStepMessagesMax)
            return false;
        const float gap = kAxisBreakWidth * view_.theme.scale;
        float room = width_ + gap;
        for (auto interval = intervals.rbegin(); interval != intervals.rend() && room >= 0;
             ++interval) {
            if (interval->end < start) break;
            const Micros length = interval->end - std::max(interval->start, start);
            room -= gap + hop_width * static_cast<float>(length) / static_cast<float>(hop_);
        }
        return room >= 0;
    }

    // The last step is shown even if it is crowded. Only if it would be illegible, as under load,
    // does the diagram begin within a step.
    [[nodiscard]] Micros StartOfLatestSteps() {
        const std::vector<TimeInterval> intervals = BusyIntervals();
        // A figure accepts some crowding in order to show the whole run.
        if (view_.style.time_range &&
            Fits(intervals, start_,
                 std::max(kLabeledHopWidthMin * view_.theme.scale, UsualHop() / 2)))
            return start_;
        const Micros last_step = step_starts_.empty() ? end_ : step_starts_.back();
        std::vector<Micros> starts = step_starts_;
        for (const TimeInterval& interval : intervals) {
            if (interval.start < last_step) starts.push_back(interval.start);
        }
        std::ranges::sort(starts);
        const auto is_too_early = [&](Micros at) { return !Fits(intervals, at, UsualHop()); };
        const auto first_step = std::ranges::partition_point(starts, is_too_early);
        if (first_step != starts.end()) return *first_step;
        if (step_starts_.empty()) return start_;
        if (Fits(intervals, last_step, NarrowHop())) return last_step;
        Micros too_early = last_step;
        Micros start = intervals.back().end;
        while (start - too_early > 1) {
            const Micros middle = (too_early + start) / 2;
            (is_too_early(middle) ? too_early : start) = middle;
        }
        return start;
    }

    const PictureView& view_;
    const std::vector<MessageArrow>& arrows_;
    Micros start_;
    const Micros end_;
    const float width_;
    const Micros hop_;
    std::vector<TimeInterval> needed_{};
    std::vector<Micros> step_send_times_{};  // Of all messages that `AddMessagesOfSteps` adds.
    std::vector<Micros> step_starts_{};      // The requests that follow a pause, heartbeats aside.
};

}  // namespace

const raft::sim::Clients& DiagramScene::clients(const PictureView& view) const {
    return (earlier_cluster ? *earlier_cluster : view.cluster).simulation().clients;
}

bool ClientsShareLane(const PictureView& view) {
    constexpr std::size_t kClientLanesMax = 3;
    return view.cluster.clients().size() > kClientLanesMax;
}

std::vector<std::string> LaneNames(const PictureView& view) {
    std::vector<std::string> names(view.cluster.servers().size());
    for (const Slot slot : ShownSlots(view)) names[slot] = view.translator.Server(NodeAt(slot));
    if (!view.Shows(raft::sim::ScreenPart::kClients)) return names;
    if (ClientsShareLane(view)) {
        names.emplace_back(view.Say(_("Clients")));
        return names;
    }
    for (const raft::sim::Client& client : view.cluster.clients())
        names.push_back(raft::PrintClient(client.id));
    return names;
}

DiagramScene DiagramSceneOf(const PictureView& view, float left, float right) {
    constexpr std::size_t kArrowsMax = 400;  // More would be unreadable.
    constexpr Micros kLengthWithoutMessages = 300 * raft::sim::kSecond;
    const DigestReader path(view.past.history);
    const std::optional<TimeRange>& range = view.style.time_range;
    const Micros end = range ? range->end : view.cluster.now();
    // An imported trace may have too few messages to be divided into steps.
    const bool is_imported = !view.cluster.Knows(Knowledge::kInternals);
    const bool has_start = range ? range->has_explicit_start || is_imported
                                 : !view.cluster.Knows(Knowledge::kAllMessages);
    Micros start = range ? range->start : std::max<Micros>(end - kLengthWithoutMessages, 0);
    if (const EventId last = path.LastEventUntil(end); !has_start && last > kSearchedEventCount)
        start = path.Find(last - kSearchedEventCount).at;

    DiagramScene scene{.end_time = std::min(end, view.cluster.now())};
    if (view.Shows(raft::sim::ScreenPart::kClients)) {
        const Micros remembered_from = RecallClients(view, {start, end}, scene);
        if (remembered_from > start && has_start && view.report != nullptr) {
            view.report->fit_error =
                _("the diagram would have too many client messages; choose a "
                  "shorter time range, or hide the clients");
        }
        start = remembered_from;
    }
    // A trace of unknown time scale may last minutes, over which arrows would be vertical lines.
    if (!has_start || !is_imported || end - start <= 2 * raft::sim::kSecond)
        scene.arrows = ArrowsWithin(view, path, start, end);
    PairReplies(path, is_imported, scene.arrows);
    if (view.Shows(raft::sim::ScreenPart::kClients))
        AddClientArrows(view, scene.clients(view), {start, end}, scene.arrows);
    if (scene.arrows.empty()) {
        const Micros length = std::max(end - start, range ? 1 : 10 * raft::sim::kMillisecond);
        scene.axis = BrokenAxis({{start, start + length}}, left, right, view.theme.scale);
        return scene;
    }
    IntervalChooser chooser(view, scene.arrows, {start, end}, right - left);
    scene.axis = BrokenAxis(has_start ? chooser.WholeRange() : chooser.LatestSteps(), left, right,
                            view.theme.scale, chooser.ScaleMax());
    if (range) scene.end_time = std::min(scene.end_time, scene.axis.intervals().back().end);
    for (MessageArrow& arrow : scene.arrows) {
        if (arrow.ends_at > scene.end_time && arrow.fate != MessageArrow::Fate::kHeld)
            arrow.fate = MessageArrow::Fate::kInFlight;
    }
    std::erase_if(scene.arrows, [&](const MessageArrow& arrow) { return !Shows(scene, arrow); });
    if (view.Shows(raft::sim::ScreenPart::kCommit)) AddCommitMarks(view, path, scene);
    if (scene.arrows.size() <= kArrowsMax) return scene;
    if (view.report != nullptr && view.report->fit_error.empty()) {
        view.report->fit_error =
            raft::FormatText(_("the diagram would have {n} messages, but the "
                               "limit is {most}; choose a shorter time range"),
                             {{"n", scene.arrows.size()}, {"most", kArrowsMax}});
    }
    scene.arrows.erase(scene.arrows.begin(), scene.arrows.end() - kArrowsMax);
    return scene;
}

}  // namespace render::views
