// Tests that the event queue keeps its order across its two parts, the short sorted list and the
// heap.
#include <doctest/doctest.h>

#include <cstdint>
#include <set>
#include <utility>

#include "raft/base/random.h"
#include "raft/sim/types/time.h"

namespace raft::sim::event_queue_test {

TEST_CASE("event queue: orders by time, then by insertion, while it grows and shrinks") {
    EventQueue event_queue;
    std::set<std::pair<Micros, std::uint64_t>> expected;
    Rng random(1);
    for (std::uint64_t n = 0; n < 10'000; ++n) {
        const bool swells = n / 500 % 2 == 0;
        if (expected.empty() || random.In(0, 9) < (swells ? 7 : 2)) {
            const Micros at = random.In(0, 20);
            event_queue.Add(at, QueueItem::Kind::kMessage, 0, n);
            expected.emplace(at, n);
        } else {
            REQUIRE(event_queue.next().argument == expected.begin()->second);
            event_queue.Pop();
            expected.erase(expected.begin());
        }
        REQUIRE(event_queue.empty() == expected.empty());
    }
}

}  // namespace raft::sim::event_queue_test
