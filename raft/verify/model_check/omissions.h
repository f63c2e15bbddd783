// The parts of a cluster that the model checker does not model. If there are any, a search that
// finds nothing proves nothing.
//
// Every part of a cluster's state must fall under one of these cases, or a search may wrongly
// answer "no". Decide which applies whenever the simulator gains state or an option.
//
// - Modeled: each `Node` with its disk and state machine, the protocol options, the safety
//   monitor's history, messages in flight, waiting requests and crashed servers.
// - Covered by the model's nondeterminism: cuts, holds, latency and loss, because any message may
//   arrive at any time or never. `PrepareForSearch` heals all links, resumes paused servers and
//   lets them finish their work.
// - Irrelevant to every goal and move: seeds, past events, the stall monitor and local reads.
// - Refused by `PrepareForSearch`: disk faults, armed crashes, imported traces and large clusters.
// - An omission: `OmissionsOf` has a test for it.
//
// tests/raft/verify/model_check/explore_differential_test.cpp checks this against random runs.
#pragma once

#include <vector>

#include "raft/verify/model_check/state_space.h"

namespace raft::verify {

struct Omission {
    const char* name;  // Machine-readable, such as "load".
    MsgId text;        // Completes "the search omits ...".
};

// Returns, in a fixed order, what can lead `cluster` to states outside `space`. `start` is
// `cluster` after `PrepareForSearch`, and is the initial state of `space`. The list can grow during
// the search.
[[nodiscard]] std::vector<Omission> OmissionsOf(const sim::Cluster& cluster,
                                                const sim::Cluster& start, const StateSpace& space);

}  // namespace raft::verify
