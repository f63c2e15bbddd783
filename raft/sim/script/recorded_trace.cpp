// Writes the steps of a recorded trace as script lines, with `run` for the time between them.
#include "raft/sim/script/recorded_trace.h"

#include <algorithm>

#include "raft/sim/script/lesson_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "raft/sim/script/time_commands.h"

namespace raft::sim {

std::string TraceScript(const RecordedTrace& trace) {
    std::string script = "# title: " + trace.title + "\n# view: " + trace.view + "\n";
    const auto write = [&](const Command& command) { script += Print(command) + "\n"; };
    Micros now = 0;
    const auto run_until = [&](Micros at) {
        while (now < at) {
            const Micros length = std::min(at - now, kMaxDuration);
            write(RunFor{length});
            now += length;
        }
    };
    write(MakeCluster{{.voters = trace.servers}});
    write(trace.begin);
    if (!trace.comment.empty()) script += "# " + trace.comment + "\n";

    // By step number: how many of the steps up to and including it are observations.
    std::vector<std::uint32_t> observations{0};
    for (const RecordedTrace::Step& step : trace.steps) {
        run_until(step.at);
        const auto* const observation = step.command.As<Observation>();
        observations.push_back(observations.back() + (observation != nullptr ? 1 : 0));
        const std::uint32_t distance = observations.back() - observations.at(step.cause);
        if (observation == nullptr || step.cause == 0 || distance > Observation::kBecauseMax) {
            write(step.command);
            continue;
        }
        Observation caused = *observation;
        caused.because = distance;
        caused.because_delivery = false;
        write(Command::Borrowed(caused));
    }
    run_until(trace.ends_at);
    write(PauseHere{});
    return script;
}

}  // namespace raft::sim
