// RAFT_CHECK: an assertion that is enabled in every build type.
//
// Use it only for invariants that follow from the local code. A property that depends on other
// servers following the protocol is a Violation (safety.h), because bugs can be injected on
// purpose.
#pragma once

namespace raft {

// Prints the condition and its location to standard error, then aborts.
[[noreturn]] void CheckFailed(const char* condition, const char* file, int line);

}  // namespace raft

#define RAFT_CHECK(condition) \
    ((condition) ? static_cast<void>(0) : ::raft::CheckFailed(#condition, __FILE__, __LINE__))
