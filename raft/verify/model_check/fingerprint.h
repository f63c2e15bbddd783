// What tells two states apart, as 64 bits: all that can decide anything later, and nothing else.
//
// Whoever gives a Node or the SafetyMonitor more to remember adds it here, or a search takes
// different states for one. tests/lint asks for it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/protocol/node.h"
#include "raft/protocol/safety.h"

namespace raft {

// One to one; every bit of the result depends on all of `x` (the last step of SplitMix64).
[[nodiscard]] constexpr std::uint64_t Scrambled(std::uint64_t x) {
    x = (x ^ (x >> 30U)) * 0xBF58476D1CE4E5B9U;
    x = (x ^ (x >> 27U)) * 0x94D049BB133111EBU;
    return x ^ (x >> 31U);
}

// Whether any rule but the timers themselves looks at a clock under these options.
[[nodiscard]] bool LooksAtClocks(const NodeOptions& options);

class Fingerprint {
  public:
    // The number under which each server is taken down, by its own. Higher ones keep theirs.
    using Renaming = std::array<std::uint8_t, 8>;
    static constexpr Renaming kOwnNames{0, 1, 2, 3, 4, 5, 6, 7};

    explicit Fingerprint(const Renaming& names = kOwnNames) : names_(names) {}

    template <class... Each>
    Fingerprint& Add(const Each&... each) {
        (Put(each), ...);
        return *this;
    }
    [[nodiscard]] std::uint64_t value() const { return value_; }

  private:
    void Put(std::integral auto number) {
        value_ = Scrambled(value_ + 0x9E3779B97F4A7C15U + static_cast<std::uint64_t>(number));
    }
    void Put(std::string_view text);
    void Put(std::optional<NodeId> id);
    void Put(const std::vector<NodeId>& set);
    void Put(EntryId id);
    void Put(const Configuration& configuration);
    void Put(const Entry& entry);
    void Put(const Log& log);
    void Put(const Message& message);
    void Put(const Node& node);
    void Put(const SafetyMonitor& monitor);
    void PutLeader(const Node& node, const Leader& leader);
    void PutProgress(const Node& node, const Progress& progress);

    Renaming names_;
    std::uint64_t value_ = 0;
};

}  // namespace raft
