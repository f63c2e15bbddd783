// Moments: the events that matter to someone who watches a cluster, such as a timeout, a vote or a
// commit. Captions describe them, Step and Back stop at them, and automatic speed slows down for
// them. They are computed from the events alone, so they do not depend on how a position was
// reached.
#pragma once

#include <functional>

#include "raft/protocol/message.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/cluster/cluster_event.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// Returns the event with this id, or null. The pointer need only be valid until the next call.
using FindEvent = std::function<const Event*(EventId)>;

// Whether `message` is a heartbeat, or a reply that accepts one.
[[nodiscard]] bool IsRoutine(const Message& message);

// How much `event` matters, from 0 (routine, such as a heartbeat) to 10 (a safety violation).
[[nodiscard]] int MomentRank(const Event& event);

// Whether generated client load is running. Its requests, entries and commits follow each other too
// quickly to be watched, so playback treats them as routine.
[[nodiscard]] bool IsUnderLoad(const Cluster& cluster);

// Whether `event` has a rank above 0 and, if `under_load`, is not part of serving requests.
[[nodiscard]] bool IsNotable(const Event& event, bool under_load);

// Returns the latest moment among the events (`after`, `last`] that happened at `since` or later,
// or 0. Of the notable events that one input (a message, a timer or a command) causes, only the one
// with the highest rank is a moment.
[[nodiscard]] EventId LastMoment(const FindEvent& find, EventId after, EventId last, Micros since,
                                 bool under_load = false);

// For how long a moment stays in focus: about two heartbeat intervals, or an election timeout while
// there is no leader.
[[nodiscard]] Micros FocusDuration(const Cluster& cluster);

// Returns the event to describe at the current position of `cluster`: its latest moment, or 0 if
// that is older than `FocusDuration`. If `paused` at the very time at which an idle leader sent
// heartbeats, returns the event of its heartbeat timer instead of 0.
[[nodiscard]] EventId FocusOf(const FindEvent& find, const Cluster& cluster, bool paused);

// Returns the last event in (`after`, `last`] at which Step and Back stop, or 0. They stop at
// moments and, once there has been none for an election timeout, at each round of heartbeats.
[[nodiscard]] EventId LastStop(const FindEvent& find, const Cluster& cluster, EventId after,
                               EventId last);

}  // namespace raft::sim
