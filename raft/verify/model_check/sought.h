// What a search looks for: "two leaders", "entry 2 lost", "S5 leads", or a condition of `expect`.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

// A bit for each Property.
using Harms = std::uint8_t;
inline constexpr Harms kAnyHarm = (1U << kProperties) - 1;
[[nodiscard]] constexpr Harms HarmOf(Property property) {
    return static_cast<Harms>(1U << static_cast<unsigned>(property));
}
[[nodiscard]] Harms HarmsIn(const SafetyMonitor& monitor);

struct Sought {
    enum class Kind : std::uint8_t {
        kHarm,      // One of `harms` is violated.
        kFacts,     // All `facts` hold.
        kLost,      // No log has `entry` any more, or a server has committed another in its place.
        kProgress,  // A server commits `entry.index`, and nothing was violated on the way.
    };
    Kind kind = Kind::kHarm;
    Harms harms = kAnyHarm;
    std::vector<Fact> facts{};
    EntryId entry{};

    // What one server adds to the answer, as bits: so it is asked once for each of its states.
    [[nodiscard]] std::uint32_t ShareOf(const Node& node, bool up) const;
    [[nodiscard]] bool Holds(std::span<const std::uint32_t> shares, Harms done) const;
    // The same, by the cluster's own monitors and conditions.
    [[nodiscard]] bool HoldsIn(const Cluster& cluster) const;
    [[nodiscard]] bool Mentions(NodeId server) const;
};

// What the text asks of this cluster, or one sentence on why it cannot be searched for.
[[nodiscard]] std::variant<Sought, LocalizedText> ReadSought(std::string_view text,
                                                             const Cluster& cluster);

}  // namespace raft::sim
