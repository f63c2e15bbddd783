// Helpers for the application tests: loading scripts and serializing runs as JSON lines.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "app/core/scripts/json.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/workspace.h"
#include "raft/explain/facts/fact_log.h"
#include "raft/explain/summary/summary.h"
#include "raft/sim/cluster/cluster.h"
#include "raft/sim/history/history.h"
#include "raft/sim/history/script_runner.h"

namespace app {

using Lines = std::vector<std::string>;

// Parses `text` as a script. Fails the test on a syntax error.
inline core::LoadedScript ScriptOf(std::string_view text) {
    auto loaded = core::LoadScriptText("test.raft", text);
    REQUIRE_MESSAGE(loaded.ok(), (loaded.ok() ? std::string() : loaded.error().english()));
    return loaded.value();
}

// Returns a run that has run `script` to its end. Fails the test if the script fails.
inline core::Workspace PlayedToEnd(std::string_view script) {
    core::Workspace workspace(ScriptOf(script));
    workspace.saved_run().document().FinishScript();
    const std::string problem =
        workspace.saved_run().document().script_problem()
            ? workspace.saved_run().document().script_problem()->message.english()
            : "";
    REQUIRE_MESSAGE(problem.empty(), problem);
    return workspace;
}

constexpr raft::sim::Micros kFrame = 16'666;

// Plays the run for `length`, in frames of 1/60 s.
inline void PlayFor(core::Workspace& workspace, raft::sim::Micros length) {
    workspace.run().document().Play();
    for (raft::sim::Micros passed = 0; passed < length; passed += kFrame) {
        workspace.Advance(std::min(kFrame, length - passed));
    }
}

inline std::string Joined(const Lines& lines) {
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return text;
}

// Returns the cluster's state as one line of JSON, for comparing runs.
inline std::string StateOf(const raft::sim::Cluster& cluster) {
    return ToJsonLine(core::StateJson(cluster));
}

// Returns the cluster's state at the end of each branch.
inline Lines EndsOf(raft::sim::History& history) {
    Lines lines;
    for (raft::sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const auto& branch = history.branches()[id];
        if (!branch.is_pruned) {
            lines.push_back(branch.name + " " + StateOf(history.At({id, branch.end_position})));
        }
    }
    return lines;
}

// Returns the run's recorded events, one line of JSON each.
inline Lines EventsOf(const core::Workspace& workspace) {
    Lines lines;
    for (raft::sim::EventId id = 1; id <= workspace.saved_run().cluster().last_event(); ++id) {
        const auto* event = workspace.saved_run().document().recent_events().Find(id);
        if (event != nullptr) lines.push_back(ToJsonLine(core::EventJson(*event)));
    }
    return lines;
}

inline void SaveRun(core::Workspace& workspace, const std::string& path) {
    REQUIRE(workspace.SaveAs(path).ok());
}

// Returns the summary of a run up to its cursor, for a reader who has been told each action.
inline raft::explain::Summary SummaryAfterActions(raft::sim::History& history) {
    const raft::sim::EventId last = history.cluster().last_event();
    raft::explain::FactLog log;
    for (const raft::sim::Event& event : history.Events(history.branch(), 1, last)) log.Add(event);
    std::vector<raft::sim::EventId> actions;
    for (const raft::explain::Fact& fact : log.milestones()) {
        if (fact.is_action()) actions.push_back(fact.event);
    }
    return raft::explain::Summarize(history, 0, last, actions);
}

}  // namespace app
