// What is known about each safety property of a run: it holds, is violated, or was not checked.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/protocol/safety.h"
#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

struct PropertyVerdict {
    enum class Kind : std::uint8_t { kHolds, kViolated, kNotChecked };

    Property property = Property::kElectionSafety;
    Kind kind = Kind::kHolds;
    // The first violation, or why the property was not checked completely (a clause without a
    // period). Empty if it holds.
    LocalizedText detail{};
};

// The verdict for the run so far. `kHolds` means that no check was skipped or gave up.
[[nodiscard]] PropertyVerdict VerdictOf(const Cluster& cluster, Property property);

// One sentence for each check that was skipped or gave up in this run. Omits the properties that
// do not apply to the run at all, as in a drawing or an imported trace.
[[nodiscard]] std::vector<LocalizedText> IncompleteChecks(const Cluster& cluster);

// The verdicts of the run in a few sentences: which properties are violated, which were not checked
// and why, and which hold.
[[nodiscard]] std::vector<LocalizedText> VerdictSummary(const Cluster& cluster, Language language);

}  // namespace raft::sim
