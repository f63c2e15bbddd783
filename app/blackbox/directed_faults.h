// Fault sequences that are aimed at Raft's known hard cases, which independent random faults rarely
// produce. They react to what the servers do, and leave ordinary steps in the run's plan.
#pragma once

#include <cstdint>

#include "app/blackbox/test_run.h"

namespace app::blackbox {

// Extends `test_run` with one hard case that suits its level, such as Figure 8 of the paper.
// `seed` selects the case, the servers' parts in it, and further faults.
void RunHardCase(TestRun& test_run, std::uint64_t seed);

// Tries to turn a deviation into the violation of a property, by electing a second leader in one
// term or a leader that lacks a committed entry. Aims at the server of the last turn.
void ExploitDeviation(TestRun& test_run, std::uint64_t seed);

}  // namespace app::blackbox
