// What is known about each safety property of a run: whether it holds, and if not, why.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/protocol/safety.h"
#include "raft/sim/cluster/cluster.h"

namespace raft::sim {

struct PropertyVerdict {
    // In ascending order of severity.
    enum class Kind : std::uint8_t {
        kHolds,
        kNotChecked,
        kNotLinearizable,  // An option permits this, so it is not a violation.
        kViolated,
    };

    Property property = Property::kElectionSafety;
    Kind kind = Kind::kHolds;
    // The first violation, why the property was not checked completely, or "not linearizable, as
    // OPTION permits". The latter two are clauses without a period. Empty if it holds.
    LocalizedText detail{};
};

// The number of properties that `cluster` checks. They are the first ones of `Property`.
[[nodiscard]] std::size_t PropertyCountOf(const Cluster& cluster);

// The verdict for the run so far. `kHolds` means that no check was skipped or gave up.
[[nodiscard]] PropertyVerdict VerdictOf(const Cluster& cluster, Property property);

// One sentence for each check that was skipped or gave up in this run. Omits the properties that
// do not apply to the run at all, as in a drawing or an imported trace.
[[nodiscard]] std::vector<LocalizedText> IncompleteChecks(const Cluster& cluster);

// The verdicts of a script: for each property, the most severe one in any of its clusters.
class ScriptVerdicts {
  public:
    // Call for each cluster, at the end of its run.
    void Add(const Cluster& cluster);
    // Returns a few sentences that say which properties hold, and why the others do not.
    [[nodiscard]] std::vector<LocalizedText> Sentences(Language language, bool stopped_early) const;

  private:
    std::vector<PropertyVerdict> verdicts_ = std::vector<PropertyVerdict>(kPropertyCount);
    bool has_unlisted_violations_ = false;
};

}  // namespace raft::sim
