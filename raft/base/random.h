// Deterministic pseudo-random numbers that are identical on every platform. The generator's whole
// state is one integer held by the caller, so a copy of a Node draws the same election timeouts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace raft {

// SplitMix64 (Steele, Lea and Flood, 2014): advances `state` and returns 64 random bits.
constexpr std::uint64_t NextRandom(std::uint64_t& state) {
    state += 0x9E3779B97F4A7C15U;
    std::uint64_t bits = state;
    bits = (bits ^ (bits >> 30U)) * 0xBF58476D1CE4E5B9U;
    bits = (bits ^ (bits >> 27U)) * 0x94D049BB133111EBU;
    return bits ^ (bits >> 31U);
}

// Returns a uniform number in [low, high]. The bias is below 2^-32 for ranges smaller than 2^32.
// REQUIRES: low <= high.
constexpr std::int64_t RandomIn(std::uint64_t& state, std::int64_t low, std::int64_t high) {
    const auto span = static_cast<std::uint64_t>(high - low) + 1;
    const std::uint64_t bits = NextRandom(state);
    return low + static_cast<std::int64_t>(span == 0 ? bits : bits % span);
}

// Fisher-Yates shuffle.
template <typename Element>
void Shuffle(std::uint64_t& state, std::vector<Element>& elements) {
    for (std::size_t i = elements.size(); i > 1; --i) {
        const auto other = RandomIn(state, 0, static_cast<std::int64_t>(i) - 1);
        std::swap(elements[i - 1], elements[static_cast<std::size_t>(other)]);
    }
}

}  // namespace raft
