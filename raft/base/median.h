// The median of sorted values.
#pragma once

#include <functional>
#include <numeric>
#include <vector>

namespace raft {

// Returns the middle value, or the midpoint of the two middle values; an integer is rounded down.
// `value_of` maps an element to its value. REQUIRES: `sorted` is ascending and not empty.
template <class Element, class ValueOf = std::identity>
[[nodiscard]] auto MedianOfSorted(const std::vector<Element>& sorted, ValueOf value_of = {}) {
    return std::midpoint(std::invoke(value_of, sorted[(sorted.size() - 1) / 2]),
                         std::invoke(value_of, sorted[sorted.size() / 2]));
}

}  // namespace raft
