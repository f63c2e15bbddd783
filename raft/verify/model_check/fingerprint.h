// A 64-bit hash of exactly the state that can affect future behavior.
//
// Every new field of `Node` or `SafetyMonitor` must be added to the fingerprint, or the model
// checker will treat different states as equal. tests/lint checks this for `Node`.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/protocol/node.h"
#include "raft/protocol/safety.h"

namespace raft {

// The SplitMix64 finalizer: a bijection in which every output bit depends on all of `x`.
[[nodiscard]] constexpr std::uint64_t Mix64(std::uint64_t x) {
    x = (x ^ (x >> 30U)) * 0xBF58476D1CE4E5B9U;
    x = (x ^ (x >> 27U)) * 0x94D049BB133111EBU;
    return x ^ (x >> 31U);
}

// Returns whether any rule other than the timers reads a clock (CheckQuorum, PreVote or leases).
[[nodiscard]] bool DependsOnClocks(const NodeOptions& options);

class Fingerprint {
  public:
    // A permutation of server ids for symmetry reduction: id i is hashed as element i. Ids above 7
    // are unchanged.
    using IdPermutation = std::array<std::uint8_t, 8>;
    static constexpr IdPermutation kIdentityPermutation{0, 1, 2, 3, 4, 5, 6, 7};

    explicit Fingerprint(const IdPermutation& permutation = kIdentityPermutation)
        : permutation_(permutation) {}

    template <class... Values>
    Fingerprint& Add(const Values&... values) {
        (Put(values), ...);
        return *this;
    }
    [[nodiscard]] std::uint64_t value() const { return value_; }

  private:
    void Put(std::integral auto number) {
        value_ = Mix64(value_ + 0x9E3779B97F4A7C15U + static_cast<std::uint64_t>(number));
    }
    void Put(std::string_view text);
    void Put(std::optional<NodeId> id);
    void Put(const std::vector<NodeId>& set);
    void Put(EntryId id);
    void Put(const Configuration& configuration);
    void Put(const Entry& entry);
    void Put(const Log& log);
    void Put(const std::shared_ptr<const Snapshot>& snapshot);  // May be null.
    void Put(const Message& message);
    void Put(const Node& node);
    void Put(const SafetyMonitor& monitor);
    void PutLeader(const Node& node, const Leader& leader);
    void PutProgress(const Node& node, const Progress& progress);

    IdPermutation permutation_;
    std::uint64_t value_ = 0;
};

}  // namespace raft
