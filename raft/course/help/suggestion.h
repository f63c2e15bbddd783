// Suggests what to try next in the sandbox. Following the suggestions shows a commit, a failover,
// an InstallSnapshot, two leaders, an overwritten entry and a membership change.
#pragma once

#include <optional>
#include <span>

#include "raft/base/i18n.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/types/command.h"

namespace raft::course {

struct Suggestion {
    LocalizedText label{};  // "Crash the leader, S1"
    sim::Command command{};
};

// Returns a step towards a result that is not yet among the run's `milestones`. The step has been
// verified on a copy of `cluster`. Returns nullopt while an election or a request is under way, or
// if no remaining step works.
[[nodiscard]] std::optional<Suggestion> Suggest(const sim::Cluster& cluster,
                                                std::span<const explain::Fact> milestones);

}  // namespace raft::course
