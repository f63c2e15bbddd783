// Writes the steps of a recorded trace as script lines, with `run` for the time between them.
#include "raft/json_trace/recorded_trace.h"

#include <algorithm>

#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/commands/time_commands.h"
#include "raft/sim/script/script.h"

namespace raft::json_trace {

std::string TraceScript(const RecordedTrace& trace) {
    std::string script = "# title: " + trace.title + "\n# view: " + trace.initial_view_name + "\n";
    const auto write = [&](const sim::Command& command) { script += sim::Print(command) + "\n"; };
    Micros now = 0;
    const auto run_until = [&](Micros at) {
        while (now < at) {
            const Micros duration = std::min(at - now, sim::kMaxDuration);
            write(sim::RunFor{duration});
            now += duration;
        }
    };
    write(sim::MakeCluster{{.voter_count = trace.server_count}});
    write(trace.begin_command);
    if (!trace.comment.empty()) script += "# " + trace.comment + "\n";

    // By step number: how many of the steps up to and including it are observations.
    std::vector<std::uint32_t> observation_counts{0};
    for (const RecordedTrace::Step& step : trace.steps) {
        run_until(step.at);
        const auto* const observation = step.command.As<sim::Observation>();
        observation_counts.push_back(observation_counts.back() + (observation != nullptr ? 1 : 0));
        const std::uint32_t distance =
            observation_counts.back() - observation_counts.at(step.cause_step);
        if (observation == nullptr || step.cause_step == 0 ||
            distance > sim::Observation::kCauseDistanceMax) {
            write(step.command);
            continue;
        }
        sim::Observation with_cause = *observation;
        with_cause.cause_distance = distance;
        with_cause.caused_by_delivery = false;
        write(sim::Command::Borrowed(with_cause));
    }
    run_until(trace.ends_at);
    write(sim::PauseHere{});
    return script;
}

}  // namespace raft::json_trace
