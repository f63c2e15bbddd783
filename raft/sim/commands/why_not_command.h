// The `why not` command, a query that may also appear in a script.
#pragma once

#include <vector>

#include "raft/sim/monitors/goal.h"
#include "raft/sim/types/command.h"

namespace raft::sim {

class TokenReader;
struct Argument;

// Asks why `goal` has not been reached. It has no effect on the cluster; the caller computes the
// answer with raft/explain/why_not/why_not.h.
struct AskWhyNot {
    Goal goal{};

    static constexpr CommandKind kKind = CommandKind::kQuestion;
    bool operator==(const AskWhyNot&) const = default;
};

// Parses the rest of the line after "why not".
[[nodiscard]] Goal ReadGoal(TokenReader& reader);
// The argument list after "why".
[[nodiscard]] std::vector<Argument> WhyNotArguments(AskWhyNot& question);

}  // namespace raft::sim
