// Generates random fault-injection runs, shrinks failing ones and checks that they reproduce.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "app/desktop/storm/storm_trial.h"

namespace app::storm {

// Runs the random faults of `seed`, followed by a recovery phase. If that finds a deviation but no
// failure, also tries other continuations from the deviation. `servers` defaults to 3 or 5.
[[nodiscard]] Trial RandomTrial(const ServerPool& pool, LabStage stage, std::uint64_t seed,
                                std::optional<std::uint32_t> servers);

// A failing run, ready to be reported.
struct StormFinding {
    Trial trial;
    // The number of steps before shrinking.
    std::size_t steps_at_first = 0;
    // Not empty if the servers were nondeterministic: the first response that differed on a rerun.
    // The run is then reported as it happened.
    Phrase unrepeatable{};
};

// Reruns a failed run in fresh processes and compares every response.
[[nodiscard]] StormFinding Repeated(const ServerPool& pool, Trial failed);

// Like `CheckRepeatable`, and also removes steps and servers while the same failure occurs.
[[nodiscard]] StormFinding Shortened(const ServerPool& pool, Trial failed);

}  // namespace app::storm
