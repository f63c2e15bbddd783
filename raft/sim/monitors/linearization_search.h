// The search for a linearization of the operations on one key, with a budget of steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/protocol/entry.h"

namespace raft::sim {

using Value = std::optional<std::string>;  // A key's value; nullopt if absent.

// Returns the key's value after `operation`. This is the specification that `StateMachine` is
// checked against, so it shares no code with it.
[[nodiscard]] Value ValueAfter(const Value& value, const Operation& operation);
// Parses a value as an integer. A non-numeric or absent value counts as 0.
[[nodiscard]] std::int64_t NumberIn(const Value& value);
// Wraps on overflow, as the state machine does.
[[nodiscard]] std::int64_t SumOf(std::int64_t a, std::int64_t b);

// A position in the sequence of all invocations and responses, from 1. Unlike a time, it is unique.
using Sequence = std::uint64_t;
constexpr Sequence kNoResponse = std::numeric_limits<Sequence>::max();

// One operation of the history to search.
struct SearchOperation {
    const Operation* operation = nullptr;  // Null for a read, which must have a response.
    // The response. If null, the operation may take effect at any time after `invoked`, or never.
    const Value* result = nullptr;
    Sequence invoked = 0;
    Sequence returned = kNoResponse;
};

struct LinearizationResult {
    enum class Outcome : std::uint8_t { kFound, kImpossible, kOutOfSteps };

    Outcome outcome = Outcome::kOutOfSteps;
    // For `kFound`: indexes into the history, in the order found. It may omit operations with a
    // response that have no effect on the later ones.
    std::vector<std::size_t> order{};
};

// Searches for an order of `history` that respects real time and yields every response (Wing and
// Gong's search, with Lowe's memoization). If `start` is 0, the key is initially absent. Otherwise
// the history is a suffix: the key has an unknown value at `start`, and an operation invoked before
// then may already have taken effect. `kImpossible` then still holds for the whole history, but
// `kFound` does not.
//
// Subtracts its work from `steps_left`. A step takes a few nanoseconds and at most a few bytes.
[[nodiscard]] LinearizationResult SearchLinearization(std::span<const SearchOperation> history,
                                                      Sequence start, std::int64_t& steps_left);

}  // namespace raft::sim
