// `raftarium list`: lists the built-in lessons and scenarios.

#include <string>
#include <utility>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/os/terminal.h"
#include "app/session/json.h"
#include "app/session/scenarios.h"
#include "raft/course/practice.h"
#include "raft/sim/events/translator.h"
#include "render/views/screen.h"

namespace app::cli {

namespace {

constexpr Usage kListUsage{.help = _(R"(Lists the built-in lessons and scenarios with their titles.

Usage:
  raftarium list [OPTIONS]

{options}

Exit status: 0 success, 2 usage or I/O error.

Example:
  $ raftarium list --json
)")};

std::string ScenarioTable(const raft::sim::Translator& translator) {
    std::vector<std::vector<std::string>> rows;
    for (const raft::course::Scenario& scenario : session::Scenarios()) {
        rows.push_back({"  " + scenario.id, scenario.title.In(translator.language()), ""});
    }
    for (const raft::course::Topic& topic : session::Course()) {  // Lessons have no topic.
        for (const std::size_t i : topic.scenarios) rows[i].back() = translator.Say(topic.title);
    }
    std::string exercises;
    for (std::size_t i = 0; i < raft::course::kExercises; ++i) {
        exercises += (i == 0 ? "" : ", ") + std::string(raft::course::kPracticePrefix) +
                     RowOf(static_cast<raft::course::Exercise>(i)).id;
    }
    return FormatTable(rows) +
           translator.Say(_("\nOpen one with: raftarium {id}\nExercises without end: "
                            "{exercises}\nGames: {games}\n"),
                          {{"id", session::kDefaultScenario},
                           {"exercises", exercises},
                           {"games", std::string(raft::course::kChallengeId) + ", " +
                                         std::string(raft::course::kHiddenBugPrefix) + "today"}});
}

std::string ScenariosAsJson(const std::vector<raft::course::Scenario>& scenarios) {
    Json array = Json::array();
    for (const raft::course::Scenario& scenario : scenarios) {
        Json row{{"id", scenario.id}, {"kind", scenario.lesson.empty() ? "scenario" : "lesson"}};
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            const std::string ending = i == 0 ? "" : "_" + std::string(raft::Languages()[i]);
            row["title" + ending] = scenario.title.In(static_cast<Language>(i));
        }
        row["covers"] = scenario.covers;
        array.push_back(std::move(row));
    }
    return Line(array) + "\n";
}

}  // namespace

Result<int> ListMain(CommandLine& args) {
    bool json = false;
    std::string out;
    args.Add("--json", json, _("Print the result as a JSON array"));
    AddOutputFlag(args, out, _("Write to FILE instead of standard output"));
    if (auto early = args.Parse(kListUsage)) return *early;

    if (json) return WriteOutput(out, ScenariosAsJson(session::Scenarios()), {}, "list.json");
    const raft::sim::Translator translator(args.language());
    return WriteOutput(out, ScenarioTable(translator), {}, "list.txt");
}

}  // namespace app::cli
