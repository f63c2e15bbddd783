// Deterministic pseudo-random numbers that are identical on every platform.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <utility>
#include <vector>

namespace raft {

// The SplitMix64 generator (Steele, Lea and Flood, 2014). It is a value: a copy draws the same
// numbers as the original. Each draw advances the generator once, whatever its arguments.
class Rng {
  public:
    constexpr Rng() = default;
    constexpr explicit Rng(std::uint64_t seed) : state_(seed) {}

    // Returns 64 random bits.
    constexpr std::uint64_t Next() {
        state_ += 0x9E3779B97F4A7C15U;
        std::uint64_t bits = state_;
        bits = (bits ^ (bits >> 30U)) * 0xBF58476D1CE4E5B9U;
        bits = (bits ^ (bits >> 27U)) * 0x94D049BB133111EBU;
        return bits ^ (bits >> 31U);
    }

    // Returns a uniform number in [low, high]. The bias is below 2^-32 for ranges smaller than
    // 2^32. REQUIRES: low <= high.
    constexpr std::int64_t In(std::int64_t low, std::int64_t high) {
        const auto span = static_cast<std::uint64_t>(high - low) + 1;
        const std::uint64_t bits = Next();
        return low + static_cast<std::int64_t>(span == 0 ? bits : bits % span);
    }
    // Returns a uniform number in [0, count). REQUIRES: count > 0.
    constexpr std::size_t Below(std::size_t count) {
        return static_cast<std::size_t>(Next() % count);
    }

    // Returns true with probability 1/n. REQUIRES: n > 0.
    constexpr bool OneIn(std::size_t n) { return Below(n) == 0; }
    // Returns true with probability percent/100.
    constexpr bool Percent(std::int64_t percent) { return In(1, 100) <= percent; }

    // Returns a copy of a random element of an array or vector. REQUIRES: `choices` is not empty.
    template <typename Choices>
    constexpr auto Pick(const Choices& choices) {
        return choices[Below(std::size(choices))];
    }

    // Fisher-Yates shuffle. Draws once for each element after the first.
    template <typename Element>
    void Shuffle(std::vector<Element>& elements) {
        for (std::size_t i = elements.size(); i > 1; --i)
            std::swap(elements[i - 1], elements[Below(i)]);
    }

    bool operator==(const Rng&) const = default;

  private:
    std::uint64_t state_ = 0;
};

}  // namespace raft
