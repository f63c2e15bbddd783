// Moments: the events that matter to someone who watches a cluster, such as a timeout, a vote or a
// commit. Captions describe them, Step and Back stop at them, and automatic speed slows down for
// them. They are computed from the events alone, so they do not depend on how a position was
// reached.
//
// There are three levels of detail. Step stops at every moment, playback passes over the routine
// ones, and a coarse step stops only at key events.
#pragma once

#include <cstdint>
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

// Whether `event` belongs in a short account of a run: a command, a fault, a candidacy, a change of
// leader or of members, a commit decision, a reply to a client, a snapshot or a violation.
[[nodiscard]] bool IsMainEvent(const Event& event, bool under_load);

// Which events can be moments.
enum class Detail : std::uint8_t {
    kAll,
    // All but routine replication: a further follower appends the same entry or gets it twice, a
    // follower acknowledges an entry that was just committed, a follower learns of a commit, or a
    // follower adopts the configuration that another server just has.
    kPlayback,
    // Also none of the requests and replies that replicate a single entry, because a membership
    // change takes up to three rounds of them.
    kMembershipChange,
    kUnderLoad,  // None that serve requests.
};

// The detail in which `cluster` is shown while it plays.
[[nodiscard]] Detail PlaybackDetail(const Cluster& cluster);

// Returns the latest moment among the events (`after_event`, `last_event`] that happened at `since`
// or later, or 0. Of the notable events that one input (a message, a timer or a command) causes,
// only the one with the highest rank is a moment.
[[nodiscard]] EventId LastMoment(const FindEvent& find_event, EventId after_event,
                                 EventId last_event, Micros since, Detail detail = Detail::kAll);

// For how long a moment stays in focus: about two heartbeat intervals, or an election timeout while
// there is no leader.
[[nodiscard]] Micros FocusDuration(const Cluster& cluster);

// Returns the event to describe at the current position of `cluster`: its latest moment, or 0 if
// that is older than `FocusDuration`. If `paused` at the very time at which an idle leader sent
// heartbeats, returns the event of its heartbeat timer instead of 0.
[[nodiscard]] EventId FocusOf(const FindEvent& find_event, const Cluster& cluster, bool paused);

// Returns the last event in (`after_event`, `last_event`] at which Step and Back stop, or 0. They
// stop at moments and, once there has been none for an election timeout, at each round of
// heartbeats. A `coarse` step stops only at the moments that are key events: an election has three
// (the timeout, the first vote and the win), and a write four (the leader's append, the first
// follower's append, the commit and the reply).
[[nodiscard]] EventId LastStop(const FindEvent& find_event, const Cluster& cluster,
                               EventId after_event, EventId last_event, bool coarse = false);

}  // namespace raft::sim
