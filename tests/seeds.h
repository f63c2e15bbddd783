// Scales the number of runs in randomized tests by the environment variable RAFTARIUM_SEEDS.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <optional>

// Returns RAFTARIUM_SEEDS, or nullopt if it is unset and each test uses its own default.
inline std::optional<std::uint64_t> SeedsFromEnvironment() {
    const char* const asked = std::getenv("RAFTARIUM_SEEDS");
    if (asked == nullptr) return std::nullopt;
    return std::strtoull(asked, nullptr, 10);
}

// Scales a test's default count `own` (of runs, or of expected findings) by RAFTARIUM_SEEDS / 1000.
// Returns `own` if the variable is unset.
inline std::uint64_t Scaled(std::uint64_t own) {
    return own * SeedsFromEnvironment().value_or(1'000) / 1'000;
}
