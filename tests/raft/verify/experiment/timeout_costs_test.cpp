// Tests the measurements behind the slider for the election timeout.
#include "raft/verify/experiment/timeout_costs.h"

#include <doctest/doctest.h>

namespace raft::verify::timeout_costs_test {

TEST_CASE("timeout costs: the figures for Shanghai and Frankfurt match lesson 2") {
    const auto prices = [](Micros timeout) {
        TimeoutCosts all;
        while (all.run_count < 100) all.AddRun(200 * kMillisecond, timeout * kMillisecond);
        return all;
    };
    CHECK(prices(150).needless_elections > 300);
    CHECK(prices(1000).needless_elections < 30);
    CHECK(prices(1000).leaderless_time / 100 < 2 * kSecond);
    CHECK((prices(5000).leaderless_time / 100 + kSecond / 2) / kSecond == 7);
}

}  // namespace raft::verify::timeout_costs_test
