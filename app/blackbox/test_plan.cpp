// The text format of a test plan: "# test-plan: LEVEL SEED SERVERS", then one line per step, such
// as "# step: 4 deliver 2 1 RequestVote 3 0".
#include "app/blackbox/test_plan.h"

#include <algorithm>
#include <sstream>

#include "app/blackbox/server_pool.h"

namespace app::blackbox {

namespace {

constexpr std::array<std::string_view, 6> kTestStepWords = {"wait",  "deliver",  "command",
                                                            "crash", "snapshot", "recover"};

bool ReadPlanHead(std::istream& words, TestPlan& plan) {
    std::string name;
    words >> name >> plan.seed >> plan.servers;
    plan.stage = ParseTestLevel(name).value_or(plan.stage);
    return words && ParseTestLevel(name) && plan.servers >= 1 && plan.servers <= kTestServersMax;
}

bool ReadPlanStep(std::istream& words, TestPlan& plan) {
    TestStep& step = plan.steps.emplace_back();
    std::string word;
    std::uint32_t server = 0;
    std::uint32_t from = 0;
    words >> step.number >> word >> server;
    if (word == "calm") word = "recover";  // Older files.
    if (word == "deliver") words >> from >> step.type >> step.sent_in >> step.nth;
    const auto known = std::ranges::find(kTestStepWords, word);
    step.kind = static_cast<TestStep::Kind>(known - kTestStepWords.begin());
    step.server = NodeId{server};
    step.from = NodeId{from};
    return words && known != kTestStepWords.end() && server <= plan.servers &&
           (server > 0 || word == "recover");
}

}  // namespace

std::optional<TestLevel> ParseTestLevel(std::string_view name) {
    if (name == "disk") return TestLevel::kDisk;
    const auto found = std::ranges::find(kTestLevelNames, name);
    if (found == kTestLevelNames.end()) return std::nullopt;
    return static_cast<TestLevel>(found - kTestLevelNames.begin());
}

std::string PlanText(const TestPlan& plan) {
    std::ostringstream text;
    text << "# test-plan: " << NameOf(plan.stage) << ' ' << plan.seed << ' ' << plan.servers
         << '\n';
    for (const TestStep& step : plan.steps) {
        text << "# step: " << step.number << ' '
             << kTestStepWords[static_cast<std::size_t>(step.kind)] << ' ' << Number(step.server);
        if (step.kind == TestStep::Kind::kDeliver) {
            text << ' ' << Number(step.from) << ' ' << step.type << ' ' << step.sent_in << ' '
                 << step.nth;
        }
        text << '\n';
    }
    return text.str();
}

Result<TestPlan> ReadPlan(const std::string& script) {
    std::optional<TestPlan> plan;
    std::istringstream lines(script);
    std::string line;
    for (int number = 1; std::getline(lines, line); ++number) {
        // Older files have the second header.
        const bool head = line.starts_with("# test-plan:") || line.starts_with("# storm:");
        if (!head && !line.starts_with("# step:")) continue;
        std::istringstream words(line.substr(line.find(':') + 1));
        if (head ? ReadPlanHead(words, plan.emplace()) : plan && ReadPlanStep(words, *plan))
            continue;
        return Error{FormatText(_("line {line} of the saved run is damaged"), {{"line", number}})};
    }
    if (!plan) return Error{_("--replay takes a file written by raftarium test")};
    return *plan;
}

}  // namespace app::blackbox
