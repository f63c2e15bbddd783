// Ranks events by how much they matter to someone who watches a cluster. A notable event, such as a
// timeout, a vote or a commit, has a rank above 0; the top event of an input is its highest-ranked
// one. A lesson's page, a slide and a figure mark the latest top event. Ranks are computed from the
// events alone, so they do not depend on how a position was reached.
#pragma once

#include <functional>

#include "raft/explain/sim_names.h"
#include "raft/protocol/message.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/types/cluster_event.h"
#include "raft/sim/types/time.h"

namespace raft::explain {

// Returns the event with this id, or null. The pointer need only be valid until the next call.
using FindEvent = std::function<const Event*(EventId)>;

// Whether `message` is a heartbeat, or a reply that accepts one.
[[nodiscard]] bool IsRoutine(const Message& message);

// How much `event` matters, from 0 (routine, such as a heartbeat) to 10 (a safety violation).
[[nodiscard]] int EventRank(const Event& event);

// Whether generated client load is running. Its requests, entries and commits follow each other too
// quickly to be watched, so playback treats them as routine.
[[nodiscard]] bool IsUnderLoad(const Cluster& cluster);

// Whether `event` has a rank above 0 and, if `under_load`, is not part of serving requests.
[[nodiscard]] bool IsNotable(const Event& event, bool under_load);

// Whether `event` belongs in a short account of a run: a command, a fault, a candidacy, a change of
// leader or of members, a commit decision, a reply to a client, a snapshot or a violation.
[[nodiscard]] bool IsMainEvent(const Event& event, bool under_load);

// Finds the latest notable event in (`after_event`, `last_event`] that happened at `since` or
// later, and returns the top event of its input. Returns 0 if there is none in that range.
[[nodiscard]] EventId LastNotableEvent(const FindEvent& find_event, EventId after_event,
                                       EventId last_event, Micros since, bool under_load = false);

// Returns `LastNotableEvent` for the latest round of `cluster`.
[[nodiscard]] EventId LastNotableEventOfRound(const FindEvent& find_event, const Cluster& cluster);

// Returns the top event of the input that emitted `event`, or `event` itself if that input has no
// notable event. No event after `last_event` is examined. REQUIRES: `find_event` finds `event`.
[[nodiscard]] EventId TopEventOfInput(const FindEvent& find_event, EventId event,
                                      EventId last_event);

// For how long a notable event stays in focus: about two heartbeat intervals, or an election
// timeout while there is no leader.
[[nodiscard]] Micros FocusDuration(const Cluster& cluster);

// Returns the event to describe at the current position of `cluster`: the `LastNotableEvent` within
// `FocusDuration`, or 0. If `paused` at the very time at which an idle leader sent heartbeats,
// returns the event of its heartbeat timer instead of 0.
[[nodiscard]] EventId FocusOf(const FindEvent& find_event, const Cluster& cluster, bool paused);

}  // namespace raft::explain
