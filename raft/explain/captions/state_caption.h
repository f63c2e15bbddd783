// The caption of the current state: who leads, and what blocks an election or a commit.
#pragma once

#include "raft/base/i18n.h"
#include "raft/explain/sim_names.h"
#include "raft/sim/cluster/cluster.h"

namespace raft::explain {

struct StateWording {
    bool hides_commands = false;  // Refer to entries by index.
    // While time runs, a sentence that lists the candidates would change too quickly to be read.
    bool names_candidates = true;
};

// Returns one or two sentences in the present tense, such as "Two leaders. Only S2 can reach a
// majority, so S1 cannot commit x=2." They depend only on the current state, and their causes come
// from raft/sim/monitors/diagnosis.h. Heartbeats and the replication of an entry do not change
// them.
//
// Every sentence about a simulated cluster needs a check in
// tests/raft/explain/facts/stated_causes_test.cpp.
[[nodiscard]] LocalizedText DescribeState(const Cluster& cluster, StateWording wording = {});

// Returns the first entry that `leader` cannot commit for lack of a majority, or 0. It is the one
// that `DescribeState` names.
[[nodiscard]] Index StrandedIndex(const Simulation& sim, const Node& leader);

// Says that there is no leader, and that the client of `request` waits for one.
[[nodiscard]] LocalizedText DescribeWaitForLeader(const Request& request);

// Returns the findings of `DurabilityMonitor`: "60 writes acknowledged, none lost. Longest wait:
// 520 ms."
[[nodiscard]] LocalizedText DescribeWriteCount(const Cluster& cluster);
// Names the recent acknowledged writes that the latest leader lacks; empty if there is none.
[[nodiscard]] LocalizedText DescribeMissingWrites(const Cluster& cluster);

}  // namespace raft::explain
