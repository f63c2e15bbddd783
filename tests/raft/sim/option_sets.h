// Combinations of options, for tests that should also hold far from the defaults.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "raft/sim/script/script.h"

namespace raft::sim {

// Returns lists of `set` commands, separated by "; ". Each has a fast network and long timeouts.
inline std::vector<std::string> Deployments() {
    const std::string common =
        "set latency 200us..1ms; set fsync 5ms; set noop on; set backoff fast; set inflight 0; "
        "set forward on; ";
    const std::string retrying = common + "set client-sessions on; set client-retry on; ";
    const std::string single_attempt = common + "set client-sessions off; set client-retry off; ";
    return {
        retrying +
            "set election-timeout 5s..10s; set heartbeat 250ms; set prevote on; "
            "set checkquorum on; set leader-disk first; set default-read leader; "
            "set error-at-step-down on",
        retrying +
            "set election-timeout 4s..9s; set heartbeat 1s; set prevote off; "
            "set checkquorum on; set membership single; set catch-up off",
        single_attempt +
            "set election-timeout 1s..1900ms; set heartbeat 100ms; set prevote on; "
            "set checkquorum on; set membership single; set catch-up off; "
            "set leader-disk blocks",
        single_attempt +
            "set election-timeout 1s..2s; set heartbeat 150ms; set prevote log-only; "
            "set checkquorum off; set error-at-step-down on",
        common +
            "set client-sessions off; set client-retry on; set election-timeout 1s..2s; "
            "set heartbeat 333ms; set prevote on; set checkquorum on; set default-read local",
    };
}

// Returns `FuzzOptions::option_commands` that add options which the fuzzer draws rarely or never.
// Each of the low bits of `selection` adds one.
inline std::vector<Command> RareOptions(std::uint64_t selection) {
    std::vector<Command> commands;
    for (const char* const line : {"set forward on", "set error-at-step-down on",
                                   "set catch-up off", "set leader-disk first"}) {
        if (selection % 2 == 1) commands.push_back(std::get<Command>(*ParseLine(line)));
        selection /= 2;
    }
    return commands;
}

}  // namespace raft::sim
