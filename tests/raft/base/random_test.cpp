// Tests the random generator behind election timeouts (§3.4): its published reference values and
// its range.
#include "raft/base/random.h"

#include <doctest/doctest.h>

#include <array>

namespace raft::random_test {

TEST_CASE("random: the sequence is SplitMix64's") {
    Rng rng(1234567);

    // The published reference values for this seed.
    CHECK(rng.Next() == 6457827717110365317U);
    CHECK(rng.Next() == 3203168211198807973U);
    CHECK(rng.Next() == 9817491932198370423U);
}

TEST_CASE("random: In covers its inclusive range and stays within it") {
    Rng rng(5);
    std::array<int, 6> seen{};
    for (int i = 0; i < 6'000; ++i) {
        const std::int64_t number = rng.In(10, 15);
        REQUIRE(number >= 10);
        REQUIRE(number <= 15);
        seen[static_cast<std::size_t>(number - 10)] += 1;
    }

    for (const int times : seen) CHECK(times > 800);
    CHECK(rng.In(7, 7) == 7);
}

}  // namespace raft::random_test
