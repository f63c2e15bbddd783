// Golden tests of the program's text output: events and JSON.
#include <doctest/doctest.h>

#include <map>
#include <string>

#include "app/core/scripts/json.h"
#include "raft/base/text.h"
#include "raft/explain/events/recent_events.h"
#include "raft/explain/events/translator.h"
#include "tests/app/helpers.h"
#include "tests/harness.h"
#include "tests/translation_checks.h"

namespace app::texts_test {

namespace {

using raft::Language;

template <class Visit>
void ForEachEvent(core::Workspace& workspace, const Visit& visit) {
    for (raft::sim::EventId id = 1; id <= workspace.run().cluster().last_event(); ++id) {
        if (const auto* const event = workspace.run().document().Find(id)) visit(*event);
    }
}

// The event as JSON and in each language, followed by the rule that it cites.
std::string Example(const raft::sim::Event& event) {
    const auto english = raft::explain::Describe(event, Language::kEnglish);
    std::string text = ToJsonLine(core::EventJson(event)) + "\n" + english.text + "\n" +
                       raft::explain::Describe(event, kChinese).text + "\n";
    if (english.rule_text.empty()) return text;
    return text + "Rule: " + english.rule_text + " (paper " + english.paper_section +
           "; dissertation " + english.dissertation_section + ")\n";
}

// "leader-crash: 312 events, 900.0 ms; 2/3/4 2/3/3 ...": the current term, commit index and last
// log index of each server.
std::string Summary(const raft::course::Scenario& scenario, const raft::sim::Cluster& cluster) {
    std::string text = scenario.id + ": " + std::to_string(cluster.last_event()) + " events, " +
                       raft::explain::TimeText(cluster.now()) + ";";
    for (const auto& server : cluster.servers()) {
        const raft::Node& node = server.node();
        text += " " + std::to_string(node.current_term()) + "/" +
                std::to_string(node.commit_index()) + "/" + std::to_string(node.log().last_index());
    }
    return text + "\n";
}

}  // namespace

TEST_CASE("golden: the outcome of every scenario, and one example of every kind of event") {
    std::string outcomes = "# Scenario: events, duration; term/commitIndex/last index per server\n";
    std::map<std::string, std::string> examples;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        core::Workspace workspace = PlayedToEnd(scenario.script_text);
        // tests/app/core/scripts/scenarios_test.cpp checks the outcome of each bug's scenario.
        if (!scenario.id.starts_with("bug-"))
            outcomes += Summary(scenario, workspace.run().cluster());
        ForEachEvent(workspace, [&](const raft::sim::Event& event) {
            const std::string kind = core::EventJson(event).at("kind");
            if (!examples.contains(kind)) examples[kind] = scenario.id + "\n" + Example(event);
        });
    }
    CheckGolden("text/scenarios.txt", outcomes);
    std::string text;
    for (const auto& [kind, example] : examples) text += "== " + kind + ", in " + example + "\n";
    CheckGolden("text/events.txt", text);
}

TEST_CASE("golden: the transcript of Figure 8") {
    core::Workspace workspace = PlayedToEnd(*core::FindScenario("figure-8"));
    std::string transcript;
    ForEachEvent(workspace, [&](const raft::sim::Event& event) {
        if (!raft::explain::IsMajorEvent(event)) return;
        transcript += raft::explain::TimeText(event.at) + "  " +
                      raft::explain::Describe(event, Language::kEnglish).text + "\n";
    });
    CheckGolden("text/figure-8.txt", transcript);
}

TEST_CASE("golden: the JSON of a cluster, its branches and the causes of an event") {
    core::Workspace workspace =
        PlayedToEnd("cluster 3\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n");
    const Json all{
        {"state", core::StateJson(workspace.run().history())},
        {"branches", core::BranchesJson(workspace.run().history())},
        {"why", core::WhyJson(workspace.run().history(), workspace.run().cluster().last_event())}};
    CheckGolden("text/state.json", all.dump(1) + "\n");
}

}  // namespace app::texts_test
