// A run as a list of timed observations, and the script that replays it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/sim/commands/trace_commands.h"
#include "raft/sim/types/command.h"

namespace raft::json_trace {

// What was observed in a run, and when. Times count from the start of the script.
struct RecordedTrace {
    // The position of a step in `steps`, from 1; 0 for none.
    using StepNumber = std::size_t;

    struct Step {
        Micros at = 0;
        sim::Command command{};  // An `Observation`, or another command that is allowed on a trace.
        // For an `Observation`: the earlier one that caused it. It replaces the observation's own
        // `because` and `caused_by_delivery`, unless it is more than `kCauseDistanceMax`
        // observations back.
        StepNumber cause_step = 0;
    };

    std::string title{};  // One line.
    // The name of the view that the script opens in, such as "diagram".
    std::string initial_view_name{};
    std::uint32_t server_count = 0;
    sim::BeginTrace begin_command{};
    std::string comment{};  // One line for readers of the script; may be empty.
    // In script order. A step whose time has already passed runs at once.
    std::vector<Step> steps{};
    Micros ends_at = 0;  // The script runs until then, or until its last step if that is later.

    // Appends a step and returns its number.
    StepNumber Add(Micros at, const sim::Command& command, StepNumber cause = 0) {
        steps.push_back({at, command, cause});
        return steps.size();
    }
};

// Returns the script that replays `trace` and then pauses.
[[nodiscard]] std::string TraceScript(const RecordedTrace& trace);

}  // namespace raft::json_trace
