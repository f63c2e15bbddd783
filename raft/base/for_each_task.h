// Code in raft/ starts no threads. Where work can run in parallel, the caller supplies the loop.
#pragma once

#include <cstddef>
#include <functional>

namespace raft {

// A parallel for loop: calls `task(i)` for every i < `count`, in any order, and waits for all
// calls.
using ForEachTask =
    std::function<void(std::size_t count, const std::function<void(std::size_t)>& task)>;

}  // namespace raft
