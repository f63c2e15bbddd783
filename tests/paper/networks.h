// Starting states that the tests of several chapters share.
#pragma once

#include "tests/raft/protocol/helpers.h"

namespace raft {

// Options for single-server membership changes.
inline NodeOptions OneByOne() {
    return Extended({.membership_method = Membership::kSingle});
}

// S1 leads three servers and has committed x = 1, which all have applied.
inline Network UnderS1(const NodeOptions& options = Extended()) {
    Network network(3, options);
    network.Elect(S1);
    network.Propose(S1, "x", "1");
    network.Heartbeat(S1);
    return network;
}

// S1 leads S1 to S<voters> and has committed x = 1. S<voters + 1> is not a member yet.
inline Network UnderS1(std::uint32_t voters, const NodeOptions& options) {
    Network network(voters, options, 1);
    network.Elect(S1);
    network.Propose(S1, "x", "1");
    return network;
}

}  // namespace raft
