// Script commands that set up a cluster: its size, seed, options and initial server states.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/cluster/servers.h"
#include "raft/sim/types/command.h"
#include "raft/sim/types/options.h"

namespace raft::sim {

// `cluster 5 [learners N] [spare N] [extended] [checked]`: replaces the cluster with a new one at
// time 0, with the current seed.
struct MakeCluster {
    ClusterShape initial_membership{};
    bool is_extended = false;
    bool checks_decisions = false;  // `checked`: see decision_checks.h.

    [[nodiscard]] ClusterOptions options() const {
        return is_extended ? ExtendedOptions() : ClusterOptions();
    }

    static constexpr CommandKind kKind = CommandKind::kNewCluster;
    Status Do(Simulation& sim) const;
    bool operator==(const MakeCluster&) const = default;
};

// `seed 42`: sets the seed that determines all randomness. Once the run has begun, it affects only
// the next `cluster` command.
struct SetSeed {
    std::uint64_t seed = 0;

    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    // A saved script begins with `seed`, and may be pasted after any cluster.
    static constexpr bool kAllowedOnTrace = true;
    static constexpr bool kAllowedInDrawing = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetSeed&) const = default;
};

// `set NAME VALUE`: sets one option. The option's kind determines which field holds the value:
// `range` for durations (a single duration has equal ends), `fraction` for fractions and for the
// clock-drift-bound ratio, `count` for numbers, sizes, bandwidths and choices among three or more
// (the enumerator's value), and `is_on` for two-way choices. `is_on` selects the second choice,
// such as auto, fast or joint.
struct SetOption {
    OptionName name = OptionName::kLatency;
    Range range{};
    PartsPerMillion fraction = 0;
    std::uint32_t count = 0;
    bool is_on = false;

    static constexpr CommandKind kKind = CommandKind::kAction;
    static constexpr bool kIsSetting = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetOption&) const = default;
};

// Reads the arguments of `set`, such as "noop on". REQUIRES: they are valid.
[[nodiscard]] SetOption ParseSetting(std::string_view setting);
// Returns the command that selects `spec.Choices()[choice]`.
[[nodiscard]] SetOption SetChoice(const OptionSpec& spec, std::size_t choice);
// Returns the value of option `name` in `options`, as the command that would set it.
[[nodiscard]] SetOption ValueOf(const ClusterOptions& options, OptionName name);
// Stores `value` in `options`. REQUIRES: the value is valid for the option.
void StoreOptionValue(ClusterOptions& options, SetOption value);

// Formats only the value: "150ms..300ms", "on", "fast".
[[nodiscard]] std::string PrintOptionValue(const SetOption& option);

// Returns the `break` and `set` commands that give a new, default cluster of this `shape`
// the options `wanted`. Omits a bug that is injected only into a server which that cluster lacks.
[[nodiscard]] std::vector<Command> CommandsToReach(const ClusterOptions& wanted,
                                                   const ClusterShape& shape);
// Turns on the options without which `bug` would have no effect. An option that is not at its
// default keeps its value.
void EnableNeedsOf(Bug bug, ClusterOptions& options);

// `given S1 term 4 log [...]`: sets a server's initial state. Fails once the run has begun, or if
// a server could not run from this state (for example, terms decrease along the log).
struct SetInitialState : GivenServer {
    bool draw_only = false;  // Accept any state, and turn the cluster into a drawing.

    static constexpr CommandKind kKind = CommandKind::kSilentAction;
    static constexpr bool kAllowedInDrawing = true;
    Status Do(Simulation& sim) const;
    bool operator==(const SetInitialState&) const = default;
};

// `reconstruct`: asks whether and how Raft can reach the state. It has no effect on the cluster;
// the caller computes the answer with raft/verify/reconstruct/reconstruction.h.
struct AskReconstruct {
    static constexpr CommandKind kKind = CommandKind::kQuestion;
    bool operator==(const AskReconstruct&) const = default;
};

}  // namespace raft::sim
