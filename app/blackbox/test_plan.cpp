// The text format of a test plan: "# test-plan: LEVEL SEED SERVERS NETWORK", then one line per
// step, such as "# step: 4 deliver 2 1 RequestVote 3 0" or "# step: 5 recover 1 3".
#include "app/blackbox/test_plan.h"

#include <algorithm>
#include <sstream>

#include "app/blackbox/server_pool.h"
#include "raft/sim/script/script.h"

namespace app::blackbox {

namespace {

constexpr std::array<std::string_view, 6> kTestStepWords = {"wait",  "deliver",  "command",
                                                            "crash", "snapshot", "recover"};

bool ReadPlanHead(std::istream& words, TestPlan& plan) {
    std::string name;
    std::string network;
    if (!(words >> name >> plan.seed >> plan.servers >> network)) return false;
    plan.stage = ParseTestLevel(name).value_or(plan.stage);
    plan.network = ParseTestNetwork(network).value_or(plan.network);
    return ParseTestLevel(name) && ParseTestNetwork(network) && plan.servers >= 1 &&
           plan.servers <= kTestServersMax;
}

// Reads the servers that a recovery step isolates. A 0 stands for none.
bool ReadIsolated(std::istream& words, std::uint32_t servers, TestStep& step) {
    for (std::uint32_t server = 0; words >> server;) {
        if (server > servers || std::ranges::count(step.isolated, NodeId{server}) > 0) return false;
        if (server > 0) step.isolated.push_back(NodeId{server});
    }
    return words.eof() && step.isolated.size() < servers;
}

bool ReadPlanStep(std::istream& words, TestPlan& plan) {
    TestStep& step = plan.steps.emplace_back();
    std::string word;
    words >> step.number >> word;
    const auto known = std::ranges::find(kTestStepWords, word);
    if (known == kTestStepWords.end()) return false;
    step.kind = static_cast<TestStep::Kind>(known - kTestStepWords.begin());
    if (step.kind == TestStep::Kind::kRecovery) return ReadIsolated(words, plan.servers, step);
    std::uint32_t server = 0;
    std::uint32_t from = 0;
    words >> server;
    if (word == "deliver") words >> from >> step.type >> step.sent_in >> step.nth;
    step.server = NodeId{server};
    step.from = NodeId{from};
    return words && server > 0 && server <= plan.servers;
}

}  // namespace

std::optional<TestLevel> ParseTestLevel(std::string_view name) {
    const auto found = std::ranges::find(kTestLevelNames, name);
    if (found == kTestLevelNames.end()) return std::nullopt;
    return static_cast<TestLevel>(found - kTestLevelNames.begin());
}

std::optional<TestNetwork> ParseTestNetwork(std::string_view name) {
    const auto found = std::ranges::find(kTestNetworkNames, name);
    if (found == kTestNetworkNames.end()) return std::nullopt;
    return static_cast<TestNetwork>(found - kTestNetworkNames.begin());
}

std::string PlanText(const TestPlan& plan) {
    std::ostringstream text;
    text << raft::sim::kFormatLine << '\n';
    text << "# test-plan: " << NameOf(plan.stage) << ' ' << plan.seed << ' ' << plan.servers << ' '
         << kTestNetworkNames[static_cast<std::size_t>(plan.network)] << '\n';
    for (const TestStep& step : plan.steps) {
        text << "# step: " << step.number << ' '
             << kTestStepWords[static_cast<std::size_t>(step.kind)];
        if (step.isolated.empty()) text << ' ' << Number(step.server);
        for (const NodeId id : step.isolated) text << ' ' << Number(id);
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
        if (const auto why = raft::sim::WhyFormatIsUnsupported(line); !why.empty())
            return Error{why};
        const bool head = line.starts_with("# test-plan:");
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
