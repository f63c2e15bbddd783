// Keeps a run's event list in sync with its history, across seeks and branch switches.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "raft/explain/captions/step_caption.h"
#include "raft/explain/events/recent_events.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/history/history.h"

namespace app::core {

// A FIFO cache of events, fetched from the history in batches because lookups tend to be close
// together.
class EventCache {
  public:
    // Returns a past or future event on the path to the current branch, or null. The pointer stays
    // valid until `kBatchesMax` other batches have been loaded or the history changes.
    const raft::sim::Event* Find(raft::sim::History& history, raft::sim::EventId id);
    void Clear() { batches_.clear(); }

  private:
    static constexpr raft::sim::EventId kBatchSize = 512;
    static constexpr std::size_t kBatchesMax = 24;

    struct Batch {
        raft::sim::BranchId branch = 0;
        raft::sim::EventId first_event_id = 0;
        raft::sim::EventId last_event_id = 0;  // The last event id that the batch covers.
        std::vector<raft::sim::Event> events{};
    };

    std::deque<Batch> batches_{};  // Oldest first.
    // `History::change_count()` when the batches were loaded.
    std::uint64_t history_change_count_ = 0;
};

// Owns the event list that the UI shows, and fills it from a history.
class EventFeed {
  public:
    [[nodiscard]] const raft::explain::RecentEvents& recent_events() const {
        return recent_events_;
    }
    [[nodiscard]] raft::explain::RecentEvents& recent_events() { return recent_events_; }
    // Returns any past or future event of the current branch, or null. The pointer stays valid for
    // about twenty further lookups.
    [[nodiscard]] const raft::sim::Event* Find(raft::sim::History& history, raft::sim::EventId id);
    // Whoever reads them calls `BranchMilestones::Update` first.
    [[nodiscard]] raft::explain::BranchMilestones& milestones() { return milestones_; }
    // Returns the caption of the latest round or input. REQUIRES: the list is in sync.
    [[nodiscard]] raft::explain::StepCaption DescribeStep(raft::sim::History& history,
                                                          raft::sim::StepSize size);
    // What captions leave out, until `Clear`.
    [[nodiscard]] std::optional<raft::explain::HiddenCommands> hidden_commands() const {
        return hidden_commands_;
    }
    void HideCommands(raft::explain::HiddenCommands hidden) { hidden_commands_ = hidden; }

    // Moves the cluster's new events into the list, or rebuilds it after a seek. The last `say`
    // text or violation among them becomes `notice`.
    void Sync(raft::sim::History& history, raft::explain::Notice& notice);
    // Makes the list end at the history's current position, and sets `notice` likewise.
    void Rebuild(raft::sim::History& history, raft::explain::Notice& notice);
    // Drops all events. Call it when the cluster is replaced.
    void Clear() {
        recent_events_.Clear();
        event_cache_.Clear();
        milestones_.Invalidate();
        hidden_commands_.reset();
    }
    // Declares the list up to date, so that past seeks do not trigger a rebuild.
    void MarkInSync(const raft::sim::History& history) {
        jump_count_ = history.jump_count();
        branch_ = history.branch();
    }

  private:
    void Load(raft::sim::History& history);  // Refills the list with up to 24,000 recent events.

    raft::explain::RecentEvents recent_events_{};
    EventCache event_cache_{};
    raft::explain::BranchMilestones milestones_{};
    std::optional<raft::explain::HiddenCommands> hidden_commands_{};
    std::uint64_t jump_count_ = 0;    // `History::jump_count()` at the last sync.
    raft::sim::BranchId branch_ = 0;  // The branch that the list shows.
};

}  // namespace app::core
