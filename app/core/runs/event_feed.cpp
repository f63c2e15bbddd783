// Appends new events to the event list, and reloads past ones after a seek.

#include "app/core/runs/event_feed.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/os/result.h"

namespace app::core {

using raft::sim::Event;
using raft::sim::EventId;
using raft::sim::History;

namespace {

// A rebuild reads past events in batches of this size, up to `kReloadBatchesMax` times, until the
// list has enough notable ones.
constexpr EventId kReloadBatchSize = 8000;

constexpr int kReloadBatchesMax = 3;

std::size_t MajorEventCount(const std::vector<Event>& events) {
    return static_cast<std::size_t>(
        std::count_if(events.begin(), events.end(), raft::explain::IsMajorEvent));
}

void UpdateNotice(const Event& event, raft::explain::Notice& notice) {
    if (const auto* say = std::get_if<raft::sim::SayEvent>(&event.body)) {
        notice = {.text = say->text, .at = event.at};
    }
    if (const auto* violation = std::get_if<raft::sim::ViolationEvent>(&event.body)) {
        notice = {.text = raft::FormatText(_("{name} is violated: {detail}"),
                                           {{"name", raft::NamesOf(violation->property)},
                                            {"detail", violation->detail}}),
                  .tone = raft::explain::Tone::kBad,
                  .at = event.at};
    }
}

}  // namespace

const Event* EventCache::Find(raft::sim::History& history, EventId id) {
    // The end of a branch may have been replaced.
    if (std::exchange(history_change_count_, history.change_count()) != history.change_count())
        batches_.clear();
    const raft::sim::BranchId branch = history.branch();
    const EventId branch_end_id = history.branches()[branch].end_event;
    if (id == 0 || id > branch_end_id) return nullptr;
    const EventId batch_first_id = id - id % kBatchSize;
    auto batch = std::find_if(batches_.begin(), batches_.end(), [&](const Batch& candidate) {
        return candidate.branch == branch && candidate.first_event_id == batch_first_id;
    });
    // The batch was loaded before the branch reached `id`.
    if (batch != batches_.end() && batch->last_event_id < id) {
        batches_.erase(batch);
        batch = batches_.end();
    }
    if (batch == batches_.end()) {
        if (batches_.size() == kBatchesMax) batches_.pop_front();
        const EventId batch_last_id = std::min(batch_first_id + kBatchSize - 1, branch_end_id);
        batches_.push_back({branch, batch_first_id, batch_last_id,
                            history.Events(branch, batch_first_id, batch_last_id)});
        batch = batches_.end() - 1;
    }
    const auto& events = batch->events;
    const auto found =
        std::lower_bound(events.begin(), events.end(), id,
                         [](const Event& event, EventId wanted) { return event.id < wanted; });
    return found != events.end() && found->id == id ? &*found : nullptr;
}

void EventFeed::Sync(History& history, raft::explain::Notice& notice) {
    if (jump_count_ != history.jump_count()) {
        jump_count_ = history.jump_count();
        Rebuild(history, notice);
    } else {
        for (const Event& event : history.cluster().events()) UpdateNotice(event, notice);
        recent_events_.Add(history.cluster().events());
    }
    branch_ = history.branch();
    history.ClearEvents();
}

void EventFeed::Rebuild(History& history, raft::explain::Notice& notice) {
    const EventId last_event_id = history.cluster().last_event();
    const auto branch = history.branch();
    // After a short seek on the same branch, most of the list can be reused.
    const bool can_reuse_list = branch_ == branch && !recent_events_.empty();
    if (can_reuse_list && last_event_id > recent_events_.last_event_id() &&
        last_event_id - recent_events_.last_event_id() < kReloadBatchSize) {
        recent_events_.Add(
            history.Events(branch, recent_events_.last_event_id() + 1, last_event_id));
    } else if (!can_reuse_list || last_event_id > recent_events_.last_event_id() ||
               !recent_events_.GoBack(last_event_id)) {
        Load(history);
    }
    // Restore the last notice before this position.
    notice = {};
    const auto& events = recent_events_.major_events();
    for (auto event = events.rbegin(); event != events.rend() && notice.text.empty(); ++event) {
        UpdateNotice(*event, notice);
        notice.is_outdated = event->at < history.now();
    }
}

void EventFeed::Load(History& history) {
    const EventId last_event_id = history.cluster().last_event();
    const auto branch = history.branch();
    EventId first_event_id = last_event_id - std::min(last_event_id, kReloadBatchSize) + 1;
    std::vector<Event> events = history.Events(branch, first_event_id, last_event_id);
    for (int batch = 1; batch < kReloadBatchesMax && first_event_id > 1 &&
                        MajorEventCount(events) < raft::explain::RecentEvents::kMinMajorEvents;
         ++batch) {
        const EventId batch_first_id =
            first_event_id - std::min(first_event_id - 1, kReloadBatchSize);
        std::vector<Event> earlier_events =
            history.Events(branch, batch_first_id, first_event_id - 1);
        if (earlier_events.empty()) break;
        earlier_events.insert(earlier_events.end(), std::make_move_iterator(events.begin()),
                              std::make_move_iterator(events.end()));
        events = std::move(earlier_events);
        first_event_id = batch_first_id;
    }
    const EventId root_fork_event = history.branches().front().fork_event;
    const EventId omitted_count = events.empty() ? 0 : events.front().id - 1 - root_fork_event;
    recent_events_.Load(events, static_cast<std::size_t>(omitted_count));
}

const Event* EventFeed::Find(History& history, EventId id) {
    if (const Event* event = recent_events_.Find(id)) return event;
    return event_cache_.Find(history, id);
}

raft::explain::StepCaption EventFeed::DescribeStep(History& history, raft::sim::StepSize size) {
    milestones_.Update(history, recent_events_);
    const auto find_event = [&](EventId id) { return Find(history, id); };
    return raft::explain::DescribeStep(history.cluster(), size, find_event, milestones_.past(),
                                       hidden_commands_);
}

}  // namespace app::core
