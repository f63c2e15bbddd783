// Prints the events of every scenario as `raftarium run ID --json` does, for comparing the web
// build with the native one.
#include <cstdio>
#include <string>

#include "app/core/scripts/json.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/script_runner.h"

int main() {
    using Stop = raft::sim::ScriptRunner::Stop;
    for (const auto& scenario : app::core::Scenarios()) {
        const auto loaded = app::core::LoadScript(scenario.id);
        if (!loaded.ok()) return 1;
        std::printf("== %s\n", scenario.id.c_str());
        raft::sim::History history;
        raft::sim::ScriptRunner runner(loaded.value().script);
        for (auto stop = Stop::kReachedLimit; stop != Stop::kFinished && stop != Stop::kProblem;) {
            stop = runner.Advance(history, history.now() + raft::sim::kSecond);
            for (const raft::sim::Event& event : history.cluster().events()) {
                std::puts(app::ToJsonLine(app::core::EventJson(event)).c_str());
            }
            history.ClearEvents();
        }
    }
    return 0;
}
