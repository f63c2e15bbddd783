// Reports a failed assertion and aborts.
#include "raft/base/check.h"

#include <cstdio>
#include <cstdlib>

namespace raft {

void CheckFailed(const char* condition, const char* file, int line) {
    std::fprintf(stderr, "%s:%d: assertion failed: %s\n", file, line, condition);
    std::abort();
}

}  // namespace raft
