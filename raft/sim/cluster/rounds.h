// Divides a run into rounds, the unit by which the Step button advances.
//
// An *input* is a message, a timer, a disk write or an action, handled completely. A *round* is a
// sequence of inputs that a viewer can take in as one thing, such as four followers granting their
// votes. It ends at the first of:
//
//  1. Before a message that reports one of its changes arrives or is lost, so that cause and effect
//     are in different rounds. A disk write that is as slow as a message counts as one.
//  2. After a decision: a server wins an election or a pre-vote, steps down or stops, a leader
//     commits or confirms a read, or safety is violated. The viewer then sees three votes of five.
//  3. When no message is moving and no disk is writing. A held message is not moving.
//  4. Before a leader's second heartbeat of the round.
//  5. Before an AppendEntries reaches a server that has become a candidate in the round, so that
//     the viewer sees every candidacy.
//  6. Before a higher term reaches a leader, if the round has changed something.
//
// The arrival of a message that was delayed for others to pass it is a round of its own, even if it
// changes nothing. So is an action or a script's text. A round is *idle* if it has a heartbeat and
// changes nothing. So that Step does not repeat it, the next round passes over further heartbeats
// until something changes, or for the longest election timeout.
//
// The tracker is part of the cluster's value and looks no further than the next queued item, so a
// position is in the same round however it was reached. It has no effect on the run.
#pragma once

#include <algorithm>
#include <cstdint>
#include <type_traits>
#include <vector>

#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

struct Simulation;

template <class Type, class... Types>
constexpr bool kIsOneOf = (std::is_same_v<Type, Types> || ...);

enum class StepSize : std::uint8_t { kInput, kRound };

// The end of an input: the first position at which `event` has been emitted and `step_count` items
// of the queue have been handled. Both are needed, because some items emit no event.
struct StepBoundary {
    EventId event = 0;
    std::uint64_t step_count = 0;
    Micros at = 0;

    bool operator==(const StepBoundary&) const = default;
};

class RoundTracker {
  public:
    // What an input has done, in ascending order of importance.
    enum class Effect : std::uint8_t { kNone, kTraffic, kChange, kDecision, kAction };

    // A round that no rule has ended, as under heavy load, ends once it has this many events.
    static constexpr EventId kEventsMax = 4000;

    // The first round begins after `last_event`.
    explicit RoundTracker(EventId last_event = 0)
        : round_start_{last_event}, input_start_{last_event}, end_{last_event} {}

    // The latest round or input has the events (`start(size).event`, `end().event`].
    [[nodiscard]] const StepBoundary& start(StepSize size) const {
        return size == StepSize::kRound ? round_start_ : input_start_;
    }
    [[nodiscard]] const StepBoundary& end() const { return end_; }
    // Whether the next input begins a new round. An action does so in any case.
    [[nodiscard]] bool has_ended() const { return has_ended_; }
    // The greatest effect of the inputs of the latest round.
    [[nodiscard]] Effect effect() const { return round_effect_; }

    // ---- For `Simulation`, while it handles an input ----

    void Note(Effect effect) { input_effect_ = std::max(input_effect_, effect); }
    void Note(const NodeEvent& event);
    template <class Body>
    void NoteEvent() {
        if (kIsOneOf<Body, PersistEvent, RequestEvent, AppliedEvent>) Note(Effect::kChange);
        if (kIsOneOf<Body, LifecycleEvent, ViolationEvent, ObservedEvent>) Note(Effect::kDecision);
        if (kIsOneOf<Body, SayEvent>) Note(Effect::kAction);
    }
    void EndInput(const Simulation& sim);

  private:
    struct EventRange {
        EventId after = 0;
        EventId last = 0;
    };

    [[nodiscard]] bool IsIdle(const Simulation& sim) const;
    [[nodiscard]] bool WaitsForChange(const Simulation& sim) const;
    [[nodiscard]] bool EndsBeforeNextItem(const Simulation& sim) const;
    [[nodiscard]] bool IsFromChange(EventId event) const;

    StepBoundary round_start_;
    StepBoundary input_start_;
    StepBoundary end_;
    bool has_ended_ = true;
    bool was_last_idle_ = false;  // About the last round that has ended.
    Effect input_effect_ = Effect::kNone;
    Effect round_effect_ = Effect::kNone;
    // The events of each `kChange` input of the round, in order.
    std::vector<EventRange> changes_{};
    // The last message to or from a client, as of `round_start_` and of `end_`.
    MessageId client_message_at_start_ = 0;
    MessageId client_message_at_end_ = 0;
};

}  // namespace raft::sim
