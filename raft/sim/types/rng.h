// The simulation's only source of randomness: deterministic generators stored in the cluster.
//
// The network, the clients, the disks, random faults and each server use separate streams, so that
// a draw by one never changes the numbers that another gets.
#pragma once

#include <cstdint>

#include "raft/base/random.h"
#include "raft/sim/types/time.h"

namespace raft::sim {

// Identifies a random stream. Server n uses `kServers` + n.
enum class RngStream : std::uint64_t { kNetwork = 1, kClients, kDisks, kFaults, kServers = 1000 };

// Derives a stream's initial state from the seed. The streams of one seed appear independent.
constexpr std::uint64_t SeedOf(std::uint64_t seed, RngStream stream, std::uint64_t number = 0) {
    return Rng(Rng(seed).Next() + static_cast<std::uint64_t>(stream) + number).Next();
}

// Draws a duration uniformly from `range`, inclusive. A fixed duration consumes no random number.
constexpr Micros DrawDuration(Rng& rng, Range range) {
    return range.low == range.high ? range.low : rng.In(range.low, range.high);
}

// Returns true with the given probability. Probabilities of 0 and 1 consume no random number.
constexpr bool DrawChance(Rng& rng, PartsPerMillion probability) {
    if (probability <= 0) return false;
    return probability >= kRatioOne || rng.In(0, kRatioOne - 1) < probability;
}

}  // namespace raft::sim
