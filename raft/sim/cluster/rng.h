// The simulation's only source of randomness: deterministic generators stored in the cluster.
//
// The network, the clients, the disks and each server use separate streams, so that a draw by one
// never changes the numbers that another gets.
#pragma once

#include <cstdint>

#include "raft/base/random.h"
#include "raft/sim/cluster/time.h"

namespace raft::sim {

// Identifies a random stream. Server n uses `kServers` + n.
enum class RngStream : std::uint64_t { kNetwork = 1, kClients = 2, kDisks = 3, kServers = 1000 };

// Derives a stream's initial state from the seed. The streams of one seed appear independent.
constexpr std::uint64_t SeedOf(std::uint64_t seed, RngStream stream, std::uint64_t number = 0) {
    std::uint64_t state = seed;
    state = NextRandom(state) + static_cast<std::uint64_t>(stream) + number;
    return NextRandom(state);
}

class Rng {
  public:
    Rng() = default;
    Rng(std::uint64_t seed, RngStream stream) : state_(SeedOf(seed, stream)) {}

    // Draws a duration uniformly from `range`, inclusive. REQUIRES: 0 <= range.low <= range.high.
    Micros In(Range range) {
        return range.low == range.high ? range.low : RandomIn(state_, range.low, range.high);
    }
    // Returns true with probability `share`. Probabilities of 0 and 1 consume no random number.
    bool Chance(PartsPerMillion share) {
        if (share <= 0) return false;
        return share >= kRatioOne || RandomIn(state_, 0, kRatioOne - 1) < share;
    }

    bool operator==(const Rng&) const = default;

  private:
    std::uint64_t state_ = 0;
};

}  // namespace raft::sim
