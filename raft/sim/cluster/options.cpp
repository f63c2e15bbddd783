// Option lookup, and selection of the hidden bug.

#include "raft/sim/cluster/options.h"

#include "raft/base/check.h"
#include "raft/base/random.h"

namespace raft::sim {

const OptionSpec& RowOf(OptionName name) {
    for (const OptionSpec& row : kOptions) {
        if (row.which == name) return row;
    }
    RAFT_CHECK(false);
}

ClusterOptions SimpleOptions() {
    return {.node = {.inflight = 1}, .client_sessions = false, .client_retry = false};
}

NodeOptions EffectiveNodeOptions(const ClusterOptions& options) {
    NodeOptions nodes = options.node;
    if (options.hidden_bug != 0) nodes.bugs.Set(HiddenBug(options.hidden_bug), true);
    return nodes;
}

bool CanBeHidden(Bug bug) {
    return bug != Bug::kLeaseWithoutDriftBound;  // It affects only leases.
}

Bug HiddenBug(std::uint32_t number) {
    Rng rng(number);
    while (true) {
        const auto bug = static_cast<Bug>(rng.In(0, kBugCount - 1));
        if (CanBeHidden(bug)) return bug;
    }
}

}  // namespace raft::sim
