// Stores recent events and formats them on demand.
#include "raft/explain/events/recent_events.h"

#include <algorithm>
#include <string>

#include "raft/base/text.h"
#include "raft/explain/events/event_rank.h"
#include "raft/sim/history/history_queries.h"

namespace raft::explain {

namespace {

// `position` is an index into `events`, and is moved to where the search has ended.
const Event* FindIn(const std::deque<Event>& events, EventId id, std::size_t& position) {
    if (events.empty() || id < events.front().id || id > events.back().id) return nullptr;
    // Every frame walks through the latest events, so a search usually ends near the previous one.
    auto found =
        events.begin() + static_cast<std::ptrdiff_t>(std::min(position, events.size() - 1));
    if (found != events.begin() && std::prev(found)->id >= id) --found;
    if (found->id < id || (found != events.begin() && std::prev(found)->id >= id))
        found = std::ranges::lower_bound(events, id, {}, &Event::id);
    position = static_cast<std::size_t>(found - events.begin());
    return found->id == id ? &*found : nullptr;
}

EventLine EventLineOf(const Event& event, const Translator& translator) {
    EventDescription sentence = translator.Describe(event);
    return {.event = event,
            .time_text = TimeText(event.at),
            .sentence = std::move(sentence.text),
            .tone = sentence.tone};
}

// Returns whether both events are copies of one broadcast.
bool AreOneSend(const Event& a, const Event& b) {
    const auto* message_a = std::get_if<MessageEvent>(&a.body);
    const auto* message_b = std::get_if<MessageEvent>(&b.body);
    return message_a != nullptr && message_b != nullptr && a.at == b.at &&
           message_a->fate == MessageFate::kSent && message_b->fate == MessageFate::kSent &&
           message_a->message.from == message_b->message.from &&
           TypeOf(message_a->message) == TypeOf(message_b->message);
}

template <class T>
void Limit(std::deque<T>& items, std::size_t max) {
    while (items.size() > max) items.pop_front();
}

}  // namespace

bool IsMajorEvent(const Event& event) {
    if (ImportanceOf(event) == EventImportance::kDetail) return false;
    const auto* message = std::get_if<MessageEvent>(&event.body);
    const bool lost_heartbeat = message != nullptr && IsRoutine(message->message) &&
                                (message->loss_reason == LossReason::kCut ||
                                 message->loss_reason == LossReason::kReceiverDown);
    return !lost_heartbeat;
}

void RecentEvents::Add(const std::vector<Event>& events) {
    for (const Event& event : events) {
        added_count_ += 1;
        last_event_id_ = event.id;
        if (IsMajorEvent(event)) {
            major_events_.push_back(event);
        } else {
            minor_events_.push_back(event);
        }
        const auto* message = std::get_if<MessageEvent>(&event.body);
        if (message == nullptr) continue;
        const bool lost =
            message->fate == MessageFate::kLost || message->fate == MessageFate::kDropped;
        if (lost) lost_messages_.push_back({*message, event.at, event.id});
    }
    // Keeping a whole run saves replaying it. Of a longer run, views need only the latest events.
    const std::size_t divisor = last_event_id_ > kMaxMajorEvents + kMaxMinorEvents ? 4 : 1;
    Limit(major_events_, kMaxMajorEvents / divisor);
    Limit(minor_events_, kMaxMinorEvents / divisor);
    Limit(lost_messages_, kMaxLostMessages);
}

void RecentEvents::Clear() {
    *this = RecentEvents();
}

void RecentEvents::Load(const std::vector<Event>& events, std::size_t omitted_count) {
    Clear();
    omitted_count_ = omitted_count;
    Add(events);
}

bool RecentEvents::GoBack(EventId last_event_id) {
    const auto count_kept = [last_event_id](const std::deque<Event>& events) {
        const auto end = std::upper_bound(
            events.begin(), events.end(), last_event_id,
            [](EventId wanted_id, const Event& event) { return wanted_id < event.id; });
        return static_cast<std::size_t>(end - events.begin());
    };
    const std::size_t major_count = count_kept(major_events_);
    const std::size_t minor_count = count_kept(minor_events_);
    const bool has_all_events =
        omitted_count_ == 0 && added_count_ == major_events_.size() + minor_events_.size();
    const bool enough_remain =
        major_count >= kMinMajorEvents && major_count + minor_count >= kLinesMax;
    if (!has_all_events && !enough_remain) return false;
    major_lines_ = {};
    all_lines_ = {};
    added_count_ -= (major_events_.size() - major_count) + (minor_events_.size() - minor_count);
    major_events_.resize(major_count);
    minor_events_.resize(minor_count);
    std::erase_if(lost_messages_,
                  [&](const LostMessage& lost) { return lost.event > last_event_id; });
    last_event_id_ = last_event_id;
    return true;
}

const Event* RecentEvents::Find(EventId id) const {
    const Event* major = FindIn(major_events_, id, major_position_);
    return major != nullptr ? major : FindIn(minor_events_, id, minor_position_);
}

const std::deque<EventLine>& RecentEvents::Lines(bool include_minor, const Translator& translator) {
    LineCache& cache = include_minor ? all_lines_ : major_lines_;
    if (cache.translator != translator) cache = {.translator = translator};
    // Collect unformatted events from the newest backwards, at most `kLinesMax`.
    std::vector<const Event*> unformatted;
    auto major = major_events_.rbegin();
    auto detail = include_minor ? minor_events_.rbegin() : minor_events_.rend();
    while (unformatted.size() < kLinesMax) {
        const bool has_major = major != major_events_.rend();
        const bool has_detail = detail != minor_events_.rend();
        if (!has_major && !has_detail) break;
        const bool take_major = has_major && (!has_detail || major->id > detail->id);
        const Event& event = take_major ? *major : *detail;
        if (event.id <= cache.last_formatted_id) break;
        unformatted.push_back(&event);
        if (take_major) {
            ++major;
        } else {
            ++detail;
        }
    }
    if (unformatted.size() == kLinesMax) cache.lines.clear();  // There may be a gap before them.
    for (auto event = unformatted.rbegin(); event != unformatted.rend(); ++event) {
        EventLine line = EventLineOf(**event, translator);
        cache.last_formatted_id = line.event.id;
        if (include_minor || cache.lines.empty() ||
            !AreOneSend(cache.lines.back().event, **event)) {
            cache.lines.push_back(std::move(line));
            continue;
        }
        EventLine& broadcast_line = cache.lines.back();
        broadcast_line.broadcast_copies.push_back(std::move(line));
        const std::string servers =
            Join(broadcast_line.broadcast_copies, " ", [&](const EventLine& copy) {
                return translator.Server(std::get<MessageEvent>(copy.event.body).message.to);
            });
        broadcast_line.other_receivers_text =
            translator.Say(_(" Also sent to {servers}."), {{"servers", servers}});
    }
    Limit(cache.lines, kLinesMax);
    return cache.lines;
}

std::size_t RecentEvents::OmittedEventCount(bool include_minor) const {
    const LineCache& cache = include_minor ? all_lines_ : major_lines_;
    // No line is missing.
    if (omitted_count_ == 0 && cache.lines.size() < kLinesMax) return 0;
    const std::size_t total = omitted_count_ + added_count_;
    if (cache.lines.empty()) return total;
    const EventId listed_count = last_event_id_ + 1 - cache.lines.front().event.id;
    return total - std::min<std::size_t>(total, listed_count);
}

const Event* RecentEvents::last_major_event() const {
    return major_events_.empty() ? nullptr : &major_events_.back();
}

}  // namespace raft::explain
