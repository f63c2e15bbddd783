// Estimates of the memory that a simulation uses, and the limits that keep a script from exhausting
// it. Memory is counted, not measured, so that a limit applies at the same point on every machine.
#pragma once

#include <cstddef>

#include "raft/sim/cluster/simulation.h"

namespace raft::sim {

// Return the estimated size in bytes, including the entries or the snapshot chunk of a message.
[[nodiscard]] std::size_t BytesOf(const Message& message);
[[nodiscard]] std::size_t BytesOf(const Event& event);

// Returns the estimated bytes of the backlog, which is everything that waits to be processed:
// messages in flight, queued inputs, pending disk writes, client requests and the event queue.
// Takes time linear in their number.
[[nodiscard]] std::size_t BacklogBytes(const Simulation& sim);
// Room for some 300,000 messages. A `History` stops simulating when the backlog exceeds it.
constexpr std::size_t kBacklogBytesMax = std::size_t{64} << 20U;
[[nodiscard]] Status BacklogTooLarge();

// The work of copying or serializing this much memory, in the unit of `History::total_work`.
[[nodiscard]] constexpr std::uint64_t WorkOfCopying(std::size_t bytes) {
    return bytes / 2048;
}

// The error of a command that would do too much in one step.
[[nodiscard]] Status TooManyEventsAtOnce();

// Limits the events that are recorded during one command that repeats a step, such as `tick`.
class EventBudget {
  public:
    explicit EventBudget(const Simulation& sim) : counted_events_(sim.events.size()) {}

    // Returns an error if the events since the construction need too much memory. REQUIRES: none
    // of them has been cleared.
    [[nodiscard]] Status Check(const Simulation& sim);

  private:
    std::size_t counted_events_;
    std::size_t bytes_ = 0;
};

}  // namespace raft::sim
