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

NodeOptions EffectiveNodeOptions(const ClusterOptions& options) {
    NodeOptions nodes = options.node;
    if (options.hidden_rule != 0) nodes.rules.Set(HiddenRule(options.hidden_rule), true);
    return nodes;
}

bool CanBeHidden(Rule rule) {
    return rule != Rule::kBoundClockDrift;  // It affects only leases.
}

Rule HiddenRule(std::uint32_t number) {
    std::uint64_t state = number;
    while (true) {
        const auto rule = static_cast<Rule>(RandomIn(state, 0, kRules - 1));
        if (CanBeHidden(rule)) return rule;
    }
}

}  // namespace raft::sim
