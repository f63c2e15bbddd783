// The target predicate of a search: "two leaders", "entry 2 lost", "S5 leads", or a condition of
// `expect`.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/sim/cluster/cluster.h"

namespace raft::verify {

// A bit mask with one bit per `Property`.
using ViolationMask = std::uint8_t;
inline constexpr ViolationMask kAnyViolation = (1U << kPropertyCount) - 1;
[[nodiscard]] constexpr ViolationMask ViolationBit(Property property) {
    return static_cast<ViolationMask>(1U << static_cast<unsigned>(property));
}
[[nodiscard]] ViolationMask ViolationMaskOf(const SafetyMonitor& monitor);

struct SearchTarget {
    enum class Kind : std::uint8_t {
        kViolation,   // One of the properties in `property_mask` is violated.
        kPredicates,  // All `predicates` hold.
        kLost,  // No log contains `lost_entry`, or a server has committed another entry at its
                // index.
    };
    Kind kind = Kind::kViolation;
    ViolationMask property_mask = kAnyViolation;
    std::vector<sim::Predicate> predicates{};
    EntryId lost_entry{};

    // Returns one server's contribution to the predicate as a bit mask, which can be cached per
    // server state. `Holds` combines the masks of all servers with the violated properties.
    [[nodiscard]] std::uint32_t ContributionOf(const Node& node, bool up) const;
    [[nodiscard]] bool Holds(std::span<const std::uint32_t> contributions,
                             ViolationMask violations) const;
    // Evaluates the predicate on a simulated cluster, using its own monitors and conditions.
    [[nodiscard]] bool HoldsIn(const sim::Cluster& cluster) const;
    [[nodiscard]] bool Mentions(NodeId server) const;
};

// Parses `text` as a target for `cluster`. Returns an error message if it is invalid or
// unsupported.
[[nodiscard]] std::variant<SearchTarget, LocalizedText> ParseSearchTarget(
    std::string_view text, const sim::Cluster& cluster);

}  // namespace raft::verify
