// `raftarium list`: lists or searches the built-in lessons and scenarios.

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/common_flags.h"
#include "app/cli/subcommands.h"
#include "app/core/scripts/json.h"
#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/learning.h"
#include "app/os/files.h"
#include "app/os/terminal.h"
#include "raft/base/text.h"
#include "raft/course/practice/practice.h"
#include "raft/explain/events/translator.h"
#include "raft/sim/script/bug_table.h"
#include "render/course/search.h"

namespace app::cli {

namespace {

constexpr Usage kListUsage{.help = _(R"(Lists the built-in lessons and scenarios, or searches them.

Usage:
  raftarium list [QUERY...] [OPTIONS]

QUERY is some words or a whole question, in English or Chinese. The search also covers the
frequently asked questions, the glossary and the script commands. It prints the ten best results,
each with the name or link that opens it.

{options}

Exit status: 0 success, 1 QUERY found nothing, 2 usage or I/O error.

Examples:
  $ raftarium list --json
  $ raftarium list 'Can there be two leaders?'
)"),
                           .operands_max = Usage::kUnlimited};

// Returns the title of each scenario's topic, in the order of `Scenarios()`.
std::vector<MsgId> TopicTitles() {
    std::vector<MsgId> titles;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        const auto topics = raft::course::LessonTopics();
        const auto topic =
            std::ranges::find(topics, scenario.topic_id, &raft::course::LessonTopic::id);
        titles.push_back(topic != topics.end() ? topic->title : _("Practice"));
    }
    for (const raft::course::Topic& topic : core::Course()) {
        for (const std::size_t i : topic.scenario_indexes) titles[i] = topic.title;
    }
    return titles;
}

std::string ScenarioTable(const raft::explain::Translator& translator) {
    std::vector<std::vector<std::string>> rows;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        rows.push_back({"  " + scenario.id, scenario.title.In(translator.language()), ""});
    }
    const auto topics = TopicTitles();
    for (std::size_t i = 0; i < rows.size(); ++i) rows[i].back() = translator.Say(topics[i]);
    std::string exercises;
    for (std::size_t i = 0; i < raft::course::kExerciseCount; ++i) {
        exercises += (i == 0 ? "" : ", ") + std::string(raft::course::kPracticePrefix) +
                     RowOf(static_cast<raft::course::Exercise>(i)).id;
    }
    return FormatTable(rows) +
           translator.Say(_("\nOpen one with: raftarium {id}\nExercises: {exercises}\n"),
                          {{"id", core::kDefaultScenario}, {"exercises", exercises}});
}

std::string ScenariosAsJson() {
    Json array = Json::array();
    const auto topics = TopicTitles();
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        Json row{{"id", scenario.id},
                 {"kind", scenario.lesson_number.empty() ? "scenario" : "lesson"}};
        for (std::size_t i = 0; i < raft::Languages().size(); ++i) {
            const std::string key_suffix = i == 0 ? "" : "_" + std::string(raft::Languages()[i]);
            row["title" + key_suffix] = scenario.title.In(static_cast<Language>(i));
        }
        row["topic"] = topics[array.size()].english();
        array.push_back(std::move(row));
    }
    return ToJsonLine(array) + "\n";
}

const char* JsonNameOf(render::views::SearchResult::Kind kind) {
    using enum render::views::SearchResult::Kind;
    switch (kind) {
        case kQuestion:
            return "faq";
        case kLesson:
            return "lesson";
        case kScenario:
            return "scenario";
        case kGlossary:
            return "glossary";
        case kRuleChange:
            return "rule-change";
        case kCommand:
            return "command";
        case kAction:
            return "action";
    }
    return "";
}

Result<int> ListSearchResults(const CommandLine& args, bool as_json,
                              const std::string& output_path) {
    using render::views::SearchResult;
    constexpr std::size_t kResultsMax = 10;
    const std::string query = raft::Join(args.operands(), " ");
    const Language language = args.language();
    Json json_results = Json::array();
    std::string text;
    for (const SearchResult& result : render::views::CourseSearch(core::Scenarios()).Find(query)) {
        if (result.kind == SearchResult::Kind::kAction || json_results.size() == kResultsMax)
            continue;
        const std::string id = result.scenario != nullptr ? result.scenario->id : "";
        const std::string open_argument =
            result.script_line > 0 ? core::LinkToLine(id, result.script_line) : id;
        const MsgId kind = LabelOf(result);
        Json row{{"kind", JsonNameOf(result.kind)},
                 {"title", result.title.In(language)},
                 {"text", result.text.In(language)}};
        text += std::string(text.empty() ? "" : "\n") + "[" + kind.In(language) + "] " +
                result.title.In(language) + "\n    " + result.text.In(language) + "\n";
        if (!id.empty()) {
            row["id"] = id;
            row["open"] = open_argument;
            text += "    raftarium " +
                    (result.script_line > 0 ? "'" + open_argument + "'" : open_argument) + "\n";
        }
        for (const raft::Bug bug : result.changed_rules.value_or(raft::BugSet()).List()) {
            row["id"] = raft::sim::BugName(bug);
            text += std::string("    raftarium fuzz --break ") + raft::sim::BugName(bug) + "\n";
        }
        json_results.push_back(std::move(row));
    }
    if (json_results.empty()) PrintError(std::string(_("No results.").In(language)) + "\n");
    if (json_results.empty() && !output_path.empty() && !IsStandardOutput(output_path)) return 1;
    const Result<int> written =
        as_json ? WriteOutput(output_path, ToJsonLine(json_results) + "\n", {}, "list.json")
                : WriteOutput(output_path, text, {}, "list.txt");
    return written.ok() && json_results.empty() ? Result<int>(1) : written;
}

}  // namespace

Result<int> ListMain(CommandLine& args) {
    bool json = false;
    std::string output_path;
    args.Add("--json", json, _("Print the result as a JSON array"));
    AddOutputFlag(args, output_path, _("Write to FILE instead of standard output"));
    if (auto early_exit = args.Parse(kListUsage)) return *early_exit;

    if (!args.operands().empty()) return ListSearchResults(args, json, output_path);
    if (json) return WriteOutput(output_path, ScenariosAsJson(), {}, "list.json");
    const raft::explain::Translator translator(args.language());
    return WriteOutput(output_path, ScenarioTable(translator), {}, "list.txt");
}

}  // namespace app::cli
