// `raftarium list`: lists the built-in lessons and scenarios.

#include <algorithm>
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

// Returns the title of each scenario's topic, in the order of `Scenarios()`.
std::vector<MsgId> TopicTitles() {
    std::vector<MsgId> titles;
    for (const raft::course::Scenario& scenario : session::Scenarios()) {
        const auto topics = raft::course::LessonTopics();
        const auto topic =
            std::ranges::find(topics, scenario.topic, &raft::course::LessonTopic::id);
        titles.push_back(topic != topics.end() ? topic->title : _("Challenges"));
    }
    for (const raft::course::Topic& topic : session::Course()) {
        for (const std::size_t i : topic.scenarios) titles[i] = topic.title;
    }
    return titles;
}

std::string ScenarioTable(const raft::sim::Translator& translator) {
    std::vector<std::vector<std::string>> rows;
    for (const raft::course::Scenario& scenario : session::Scenarios()) {
        rows.push_back({"  " + scenario.id, scenario.title.In(translator.language()), ""});
    }
    const auto topics = TopicTitles();
    for (std::size_t i = 0; i < rows.size(); ++i) rows[i].back() = translator.Say(topics[i]);
    std::string exercises;
    for (std::size_t i = 0; i < raft::course::kExercises; ++i) {
        exercises += (i == 0 ? "" : ", ") + std::string(raft::course::kPracticePrefix) +
                     RowOf(static_cast<raft::course::Exercise>(i)).id;
    }
    return FormatTable(rows) +
           translator.Say(
               _("\nOpen one with: raftarium {id}\nExercises: {exercises}\nChallenges: {games}\n"),
               {{"id", session::kDefaultScenario},
                {"exercises", exercises},
                {"games", std::string(raft::course::kChallengeId) + ", " +
                              std::string(raft::course::kHiddenBugPrefix) + "today"}});
}

std::string ScenariosAsJson() {
    Json array = Json::array();
    const auto topics = TopicTitles();
    for (const raft::course::Scenario& scenario : session::Scenarios()) {
        Json row{{"id", scenario.id}, {"kind", scenario.lesson.empty() ? "scenario" : "lesson"}};
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            const std::string ending = i == 0 ? "" : "_" + std::string(raft::Languages()[i]);
            row["title" + ending] = scenario.title.In(static_cast<Language>(i));
        }
        row["topic"] = topics[array.size()].english();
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
    if (auto early_exit = args.Parse(kListUsage)) return *early_exit;

    if (json) return WriteOutput(out, ScenariosAsJson(), {}, "list.json");
    const raft::sim::Translator translator(args.language());
    return WriteOutput(out, ScenarioTable(translator), {}, "list.txt");
}

}  // namespace app::cli
