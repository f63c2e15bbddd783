// Tests the built-in scenarios, and how scripts are looked up by name.
//
// Every scenario must parse, declare its topics and meet its expectations. The lessons must cover
// the topic table. A scenario that injects a bug is also run without it,
// and must then violate nothing.
#include "app/core/scripts/scenarios.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "app/core/workspace/open_script.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/expect_commands.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/protocol_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/bug_table.h"
#include "raft/verify/reconstruct/reconstruction.h"
#include "raft/verify/reconstruct/state_table.h"
#include "tests/app/helpers.h"
#include "tests/translation_checks.h"

namespace app::scenarios_test {

namespace {

using raft::sim::ExpectCondition;
using raft::sim::Predicate;
using raft::sim::Script;
using raft::sim::SetBug;

// Whether there must be a scenario "bug-NAME".
bool NeedsScenario(const raft::sim::BugSpec& spec) {
    return spec.model_check_case.has_value() || !spec.measured_releases.empty();
}

core::LoadedScript Shipped(const raft::course::Scenario& scenario) {
    auto loaded = core::LoadScript(scenario.id);
    REQUIRE_MESSAGE(loaded.ok(), (loaded.ok() ? std::string() : loaded.error().english()));
    return loaded.value();
}

bool ExpectsViolation(const Script::Line& line) {
    const auto* const expect = line.command.As<ExpectCondition>();
    if (expect == nullptr) return false;
    const auto& predicates = expect->condition.predicates;
    return std::any_of(predicates.begin(), predicates.end(), [](const Predicate& predicate) {
        return predicate.kind == Predicate::Kind::kViolation && !predicate.negated;
    });
}

bool BreaksRule(const Script::Line& line) {
    return line.command.Is<SetBug>();
}

// Checks that each cluster that `lines` set up with `given` is reachable, unless it has two leaders
// and its caption says that it is not Raft. Omitted votes and commit indexes are left open.
void CheckGivenStates(const std::vector<Script::Line>& lines) {
    using raft::verify::Reconstruction;
    const auto is_given = [](const Script::Line& line) {
        return line.command.Is<raft::sim::SetInitialState>();
    };
    raft::sim::Cluster cluster;
    for (auto line = lines.begin(); line != lines.end(); ++line) {
        if (is_given(*line) || line->command.Is<raft::sim::MakeCluster>())
            cluster.Do(line->command);
        if (!is_given(*line) || (line + 1 != lines.end() && is_given(*(line + 1)))) continue;
        if (cluster.servers().size() != cluster.initial_membership().voter_count) continue;
        std::vector<raft::sim::GivenServer> goal = raft::verify::StatesOf(cluster);
        for (raft::sim::GivenServer& given : goal) {
            given.term = given.term_or_last();
            given.stated.term = given.stated.role = true;
        }
        Reconstruction job(goal);
        job.Finish();
        const auto caption = std::find_if(line, lines.end(), [](const Script::Line& later) {
            return later.text.starts_with("say ");
        });
        const bool is_not_raft =
            caption != lines.end() && caption->command.As<raft::sim::Say>()->departs_from_raft;
        const std::string report = job.Report(raft::Language::kEnglish);
        if (report.find("are not supported") != std::string::npos) continue;
        const bool has_two_leaders = report.find("are both leaders") != std::string::npos;
        CHECK_MESSAGE((report.starts_with("# Reachable") || (is_not_raft && has_two_leaders)),
                      "line ", line->line_number, ": ", report);
    }
}

}  // namespace

TEST_CASE("scenarios: each has a title, a description and rows of the coverage table") {
    const std::regex row("[A-FH][0-9]+|[a-z-]+");
    const std::regex row_or_belief("[A-FM][0-9]+|[a-z-]+");
    REQUIRE_FALSE(core::Scenarios().empty());
    CHECK(core::Scenarios().front().id == core::kDefaultScenario);
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        CHECK(scenario.title.english() != scenario.id);
        CHECK_FALSE(scenario.description.empty());
        REQUIRE_FALSE(scenario.topic_and_misconception_codes.empty());
        CHECK(std::regex_match(scenario.topic_and_misconception_codes.front(), row));
        const std::regex& allowed = scenario.lesson_number.empty() ? row : row_or_belief;
        for (const std::string& id : scenario.topic_and_misconception_codes)
            CHECK(std::regex_match(id, allowed));
    }
}

TEST_CASE("scenarios: they cover the topic table, with exactly one per injectable bug") {
    // The last key of the first topic is left out: it is about names on the screen.
    const std::map<char, int> rows = {{'A', 10}, {'B', 11}, {'C', 3}, {'D', 3}, {'E', 7}, {'F', 7}};
    std::map<std::string, int> scenarios_of;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        for (const std::string& row : scenario.topic_and_misconception_codes) {
            // A lesson may stand in for a topic's scenario, but not for a bug's.
            if (scenario.lesson_number.empty() || !raft::sim::BugNamed(row)) scenarios_of[row] += 1;
        }
    }
    for (const auto& [chapter, last] : rows) {
        for (int number = 1; number <= last; ++number) {
            const std::string row = chapter + std::to_string(number);
            CHECK_MESSAGE(scenarios_of[row] > 0, row << " is shown by no scenario");
        }
    }
    for (std::size_t i = 0; i < raft::kBugCount; ++i) {
        const raft::sim::BugSpec& spec = raft::sim::BugSpecs()[i];
        CHECK_MESSAGE(scenarios_of[spec.name] == (NeedsScenario(spec) ? 1 : 0), spec.name);
    }
}

TEST_CASE("scenarios: each changed rule refers to a lesson") {
    for (const raft::sim::BugSpec& spec : raft::sim::BugSpecs()) {
        CHECK_MESSAGE(
            std::ranges::count(core::Scenarios(), raft::sim::NotesOf(spec.bug).lesson_number,
                               &raft::course::Scenario::lesson_number) == 1,
            spec.name);
    }
}

TEST_CASE("scenarios: lessons cover every demonstrated topic and every misconception") {
    constexpr int kBeliefs = 25;
    std::set<std::string> taught;
    std::set<std::string> wanted;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        if (!scenario.taught_in_lesson.empty()) continue;  // A challenge names its lesson itself.
        auto& rows = scenario.lesson_number.empty() ? wanted : taught;
        rows.insert(scenario.topic_and_misconception_codes.begin(),
                    scenario.topic_and_misconception_codes.end());
    }
    for (int number = 1; number <= kBeliefs; ++number) wanted.insert("M" + std::to_string(number));
    for (const std::string& row : wanted) {
        if (raft::sim::BugNamed(row)) continue;  // A bug needs only its own scenario.
        CHECK_MESSAGE(taught.contains(row), row << " is covered by no lesson");
    }
}

TEST_CASE("scenarios: each meets its expectations, and has no unexpected violation") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        const core::LoadedScript loaded = Shipped(scenario);
        const auto& lines = loaded.script.lines;
        core::Workspace workspace(loaded);
        workspace.saved_run().document().FinishScript();
        const std::string problem =
            workspace.saved_run().document().script_problem()
                ? workspace.saved_run().document().script_problem()->message.english()
                : "";
        CHECK_MESSAGE(problem.empty(), problem);
        if (std::any_of(lines.begin(), lines.end(), ExpectsViolation)) continue;
        CHECK(workspace.saved_run().cluster().violations().empty());
        CHECK(workspace.saved_run().cluster().stalls().empty());
    }
}

TEST_CASE("scenarios: every given state is reachable, unless its point is that it is not") {
    std::vector<std::string> sources;
    for (const raft::course::Scenario& scenario : core::Scenarios()) sources.push_back(scenario.id);
    for (const auto& file : std::filesystem::directory_iterator("assets/gallery")) {
        if (file.path().extension() == ".raft") sources.push_back(file.path().string());
    }
    for (const std::string& source : sources) {
        INFO(source);
        const Script script = core::LoadScript(source).value().script;
        CheckGivenStates(script.lines);
        for (const Script::NamedScene& scene : script.scenes) CheckGivenStates(scene.lines);
    }
}

TEST_CASE("scenarios: a bug's scenario injects that bug and expects a violation") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        for (const std::string& row : scenario.topic_and_misconception_codes) {
            if (std::isupper(row.front()) != 0 || !scenario.lesson_number.empty()) continue;
            INFO(scenario.id);
            const auto bug = raft::sim::BugNamed(row);
            REQUIRE(bug.has_value());
            const Script script = Shipped(scenario).script;
            const auto breaks = [&](const Script::Line& line) {
                const auto* const command = line.command.As<SetBug>();
                return command != nullptr && command->bug == *bug && command->enabled;
            };
            CHECK(std::count_if(script.lines.begin(), script.lines.end(), breaks) == 1);
            CHECK(std::any_of(script.lines.begin(), script.lines.end(), ExpectsViolation));
        }
    }
}

TEST_CASE("scenarios: without its bug, a scenario has no violation and fails its expectations") {
    int tried = 0;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        core::LoadedScript loaded = Shipped(scenario);
        const auto& lines = loaded.script.lines;
        const auto breaks = std::find_if(lines.begin(), lines.end(), BreaksRule);
        if (breaks == lines.end()) continue;
        const int broken = breaks->line_number;
        std::erase_if(loaded.script.lines, BreaksRule);
        tried += 1;
        core::Workspace workspace(loaded);
        workspace.saved_run().document().FinishScript();

        CHECK(workspace.saved_run().cluster().violations().empty());
        CHECK(workspace.saved_run().cluster().stalls().empty());
        REQUIRE(workspace.saved_run().document().script_problem().has_value());
        INFO(workspace.saved_run().document().script_problem()->message.english());
        CHECK(workspace.saved_run().document().script_problem()->line_number > broken);
    }
    CHECK(tried >= 24);
}

TEST_CASE("scenarios: a script's header comments give its title, topics and description") {
    const raft::course::Scenario scenario = raft::course::ReadScenario("x",
                                                                       "# title: A title\n"
                                                                       "# title-zh: 标题\n"
                                                                       "# covers: A1 B2\n"
                                                                       "# about: It says\n"
                                                                       "#   more here.\n"
                                                                       "# about-zh: 先说一句，\n"
                                                                       "#   再说一句\n"
                                                                       "# S1。\n"
                                                                       "#\n"
                                                                       "# A comment.\n"
                                                                       "seed 1\n"
                                                                       "# title: Not this one\n");
    CHECK(scenario.title.english() == "A title");
    CHECK(scenario.title.In(kChinese) == "标题");
    CHECK(scenario.topic_and_misconception_codes == std::vector<std::string>{"A1", "B2"});
    CHECK(scenario.description.english() == "It says more here.");
    CHECK(scenario.description.In(kChinese) == "先说一句，再说一句 S1。");
    const raft::course::Scenario plain =
        raft::course::ReadScenario("plain", "# about: It says\nseed 1\n");
    CHECK(plain.title.english() == "plain");
    CHECK(plain.title.In(kChinese) == "plain");
    CHECK(plain.description.In(kChinese) == "It says");
}

TEST_CASE("scenarios: a header line is read in any case and spacing, or gets a warning") {
    for (const std::string header :
         {"# Title: Hello", "#TITLE：Hello", "\n  # title : Hello\r", "#\u00A0title:\u3000Hello",
          "# title: Hello\n\n# Title: no\nseed 1\n# Lesson: a leader can fail"}) {
        const auto loaded = core::LoadScriptText("a.raft", header + "\ncluster 3\n");
        CHECK_MESSAGE(loaded.value().title.english() == "Hello", header);
        CHECK(loaded.value().warnings.empty());
    }
    const auto late = core::LoadScriptText("a.raft", "seed 1\n# Title: Hello\n");
    REQUIRE(late.value().warnings.size() == 1);
    CHECK(late.value().warnings[0].english().starts_with("a.raft: line 2: this header line"));
    for (const raft::course::Scenario& scenario : core::Scenarios())
        CHECK_MESSAGE(core::LoadBuiltin(scenario.id).value().warnings.empty(), scenario.id);
}

TEST_CASE("scenarios: the chapters list each demonstration once, in topic order") {
    const std::vector<raft::course::Scenario>& all = core::Scenarios();
    const std::vector<raft::course::Topic>& course = core::Course();
    std::vector<std::size_t> seen;
    std::string letters;
    std::vector<std::string> ids;
    for (const raft::course::Topic& chapter : course) {
        INFO(chapter.title.english());
        CHECK_FALSE(chapter.scenario_indexes.empty());
        CHECK(HasChinese(chapter.title.In(kChinese)));
        letters += chapter.code_letter;
        int last = 0;
        for (const std::size_t position : chapter.scenario_indexes) {
            const raft::course::Scenario& scenario = all.at(position);
            INFO(scenario.id);
            seen.push_back(position);
            ids.push_back(scenario.id);
            CHECK(scenario.source_url.starts_with("https://") == (chapter.code_letter == 'T'));
            if (chapter.code_letter == 'T' || chapter.code_letter == 'L') continue;
            const std::string& key = scenario.topic_and_misconception_codes.front();
            const auto bug = raft::sim::BugNamed(key);
            CHECK((bug ? 'G' : key.front()) == chapter.code_letter);
            const int row = bug ? static_cast<int>(*bug) : std::stoi(key.substr(1));
            CHECK(row >= last);
            last = row;
        }
    }
    CHECK(letters == "ABCDEFGTHL");
    std::sort(seen.begin(), seen.end());
    std::vector<std::size_t> each;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i].lesson_number.empty()) each.push_back(i);
    }
    CHECK(seen == each);

    CHECK(ids.front() == core::kDefaultScenario);
    const auto follows = [&](const char* first, const char* second) {
        const auto at = std::find(ids.begin(), ids.end(), first);
        return at != ids.end() && at + 1 != ids.end() && *(at + 1) == second;
    };
    CHECK(follows("figure-8", "figure-8-committed"));
    CHECK(follows("log-repair-naive", "log-repair-fast"));
    CHECK(follows("removed-server", "removed-server-ignored"));
}

TEST_CASE("scenarios: an unknown name gives an error that suggests the closest one") {
    const auto loaded = core::LoadScript("frist-election");
    REQUIRE_FALSE(loaded.ok());
    CHECK(loaded.error().english() ==
          "there is no file or scenario \"frist-election\"; did you mean "
          "\"first-election\"?; run \"raftarium list\" to see all scenarios");
    CHECK_FALSE(core::LoadScript("assets").ok());  // A folder.
}

TEST_CASE("scenarios: a syntax error has its line and column") {
    const auto loaded = core::LoadScriptText("x.raft", "cluster 5\ncrash S9\n");
    REQUIRE_FALSE(loaded.ok());
    CHECK(loaded.error().english() ==
          "x.raft: line 2, column 7: there is no server S9; this cluster has S1 to S5");
}

TEST_CASE("scenarios: a seed override applies wherever the script sets its seed or cluster") {
    const auto seed_after = [](std::string_view text) {
        core::LoadedScript loaded = ScriptOf(text);
        core::OverrideSeed(loaded, 42);
        core::Workspace workspace(loaded);
        return workspace.saved_run().cluster().seed();
    };
    CHECK(seed_after("seed 7\ncluster 3\n") == 42);
    CHECK(seed_after("cluster 3\nseed 7\n") == 42);
    CHECK(seed_after("cluster 3\nrun 1ms\n") == 42);
    CHECK(seed_after("run 1ms\n") == 42);
}

TEST_CASE("scenarios: the Rules panel blames the failure in each bug's scenario on that bug") {
    for (std::size_t number = 0; number < raft::kBugCount; ++number) {
        if (!NeedsScenario(raft::sim::BugSpecs()[number])) continue;
        const std::string name = raft::sim::BugName(static_cast<raft::Bug>(number));
        CAPTURE(name);
        const auto script = core::LoadBuiltin("bug-" + name);
        raft::sim::History history;
        std::vector<raft::sim::Event> events;
        const auto failed = [](const raft::sim::Event& event) {
            return std::holds_alternative<raft::sim::ViolationEvent>(event.body) ||
                   std::holds_alternative<raft::sim::StallEvent>(event.body);
        };
        for (const auto& line : script.value().script.lines) {
            REQUIRE(history.Do(line.command).ok());
            events = history.Events(history.branch(), 1, history.cluster().last_event());
            if (std::ranges::any_of(events, failed)) break;
        }
        const auto failure = std::ranges::find_if(events, failed);
        REQUIRE(failure != events.end());
        const auto find = [&](raft::sim::EventId id) {
            return id < events.front().id ? nullptr : &events.at(id - events.front().id);
        };
        const std::string note =
            raft::explain::TraceRules(&*failure, find, history.cluster(), raft::Language::kEnglish)
                .note;
        CHECK_MESSAGE(note.starts_with("The injected bug " + name + " "), note);
    }
}

}  // namespace app::scenarios_test
