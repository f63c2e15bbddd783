// RAFT_CHECK: an assertion that is enabled in every build type.
//
// Use it only for invariants that follow from the local code. A property that depends on other
// servers following the protocol is a Violation (safety.h), because bugs can be injected on
// purpose.
#pragma once

namespace raft {

// Sets a callback whose text is printed after a failed assertion, such as the current seed. The
// callback may return null; any other text must stay valid until the program exits.
using CheckContext = const char* (*)();
void SetCheckContext(CheckContext context);

// Prints the condition, its location and the context to standard error, then aborts.
[[noreturn]] void CheckFailed(const char* condition, const char* file, int line);

}  // namespace raft

#define RAFT_CHECK(condition) \
    ((condition) ? static_cast<void>(0) : ::raft::CheckFailed(#condition, __FILE__, __LINE__))
