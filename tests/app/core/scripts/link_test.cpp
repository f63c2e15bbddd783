// Tests that a shared link is short and restores the same cluster and lesson text.
//
// Round-trips every text of every scenario, the times in between, and random sessions. An invalid
// link must produce an error message.
#include <doctest/doctest.h>

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "app/core/scripts/link.h"
#include "app/core/workspace/clicker.h"
#include "app/core/workspace/run_links.h"
#include "raft/base/random.h"
#include "tests/app/helpers.h"
#include "tests/seeds.h"

namespace app::link_test {

namespace views = render::views;

namespace {

using raft::sim::kMillisecond;
using raft::sim::Micros;
using State = raft::course::Narration::State;

class TestRng {
  public:
    explicit TestRng(std::uint64_t seed) : random_(seed) {}
    int In(int low, int high) { return static_cast<int>(random_.In(low, high)); }
    std::string Server() { return "S" + std::to_string(In(1, 5)); }

  private:
    raft::Rng random_;
};

// What a person clicks.
std::string OrdinaryAct(TestRng& rng) {
    const std::string server = rng.Server();
    switch (rng.In(0, 9)) {
        case 0:
        case 1:
            return "crash " + server;
        case 2:
        case 3:
            return "restart " + server;
        case 4:
            return "isolate " + server;
        case 5:
            return "heal";
        case 6:
            return "timeout " + server;
        case 7:
            return "partition {S1 S2} {S3 S4 S5}";
        default:
            return "put x " + std::to_string(rng.In(1, 99));
    }
}

void Type(core::Workspace& workspace, const std::string& text) {
    workspace.Apply(views::RunCommandText{text});
}

// What else a person does on the way: time, texts, the past.
void GoSomewhere(core::Workspace& workspace, TestRng& rng) {
    using views::PageRequest;
    const raft::course::Narration told = workspace.run().narration();
    const bool tells = told.in_side_run || told.state != State::kInactive;
    switch (rng.In(tells ? 0 : 2, 9)) {
        case 0:
            if (told.in_side_run) return workspace.Apply(views::Return{});
            return workspace.Apply(PageRequest{PageRequest::Kind::kNext});
        case 1:
            if (told.in_side_run) return workspace.Apply(views::Return{});
            return workspace.Apply(PageRequest{
                rng.In(0, 1) == 0 ? PageRequest::Kind::kBack : PageRequest::Kind::kBeginSideRun});
        case 2:
            return workspace.Apply(views::StepForward{
                rng.In(1, 9) > 4 ? raft::sim::StepSize::kRound : raft::sim::StepSize::kInput});
        case 3:
            return Type(workspace, "back " + std::to_string(rng.In(1, 9)));
        case 4:
            return Type(workspace, rng.In(0, 1) == 0 ? "undo" : "step stage");
        case 5:
            return workspace.Apply(views::GoToTime{rng.In(0, 999) * kMillisecond});
        default:
            return PlayFor(workspace, rng.In(1, 300) * kMillisecond);
    }
}

// Through the text of the link, as somebody else would open it.
core::Workspace Opened(const std::string& text) {
    const auto link = core::ParseLink(text);
    REQUIRE_MESSAGE(link.ok(), link.error().english());
    CHECK(core::FormatLink(link.value()) == text);
    auto script = ScriptOf(link.value());
    REQUIRE_MESSAGE(script.ok(), script.error().english());
    auto there = core::WorkspaceAt(link.value(), std::move(script.value()));
    REQUIRE_MESSAGE(there.ok(), there.error().english());
    CHECK_FALSE(there.value().run().playing());
    return std::move(there.value());
}

// That it leads to this cluster, and to the text that waits.
std::string CheckLinkHere(core::Workspace& workspace) {
    const auto link = core::LinkToCurrentState(workspace.saved_run());
    REQUIRE_MESSAGE(link.ok(), link.error().english());
    std::string text = core::FormatLink(link.value());
    INFO(text);
    const core::Workspace there = Opened(text);
    CHECK(StateOf(there.saved_run().cluster()) == StateOf(workspace.saved_run().cluster()));
    const raft::course::Narration here = workspace.saved_run().narration();
    const raft::course::Narration told = there.saved_run().narration();
    CHECK(told.text.english() == here.text.english());
    CHECK(told.prompt.english() == here.prompt.english());
    CHECK(told.in_side_run == here.in_side_run);
    return text;
}

std::string ToSyntaxError(const std::string& text) {
    const auto link = core::ParseLink(text);
    if (!link.ok()) return link.error().english();
    auto script = ScriptOf(link.value());
    if (!script.ok()) return script.error().english();
    const auto there = core::WorkspaceAt(link.value(), std::move(script.value()));
    return there.ok() ? "" : there.error().english();
}

// Clicks to the end of the view and back to its start, and returns where it ended.
core::ClickerStop ClickThrough(const std::string& text) {
    constexpr int kClicksMax = 200;
    INFO(text);
    const core::Link link = core::ParseLink(text).value();
    core::Workspace workspace = Opened(text);
    const std::size_t document = workspace.saved_run().document().id();
    const core::ClickerStop start = core::CurrentStop(workspace.saved_run());
    CHECK_FALSE(core::ClickBack(workspace, start));
    int clicks = 0;
    while (clicks < kClicksMax && core::ClickForward(workspace, link, start)) clicks += 1;
    CHECK(clicks < kClicksMax);
    const core::ClickerStop end = core::CurrentStop(workspace.saved_run());
    CHECK_FALSE(core::ClickForward(workspace, link, start));
    CHECK(core::CurrentStop(workspace.saved_run()).at == end.at);
    CHECK(workspace.saved_run().document().id() == document);
    for (clicks = 0; clicks < kClicksMax && core::ClickBack(workspace, start);) clicks += 1;
    CHECK(core::CurrentStop(workspace.saved_run()).page == start.page);
    CHECK(core::CurrentStop(workspace.saved_run()).at == start.at);
    return end;
}

}  // namespace

TEST_CASE("links: a clicker reaches the last page of every scenario, stops there, and returns") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        const std::size_t pages = workspace.run().GoToPage(core::kLinkLastPage);
        const std::size_t summary = !HasClosingPage(workspace.saved_run().script().kind) ? 0 : 1;
        CHECK(ClickThrough("#" + scenario.id).page == pages + summary);
    }
}

TEST_CASE("links: a clicker stays between the link's position and its until parameter") {
    CHECK(ClickThrough("#leader-crash&page=3&until=5&bare").page == 5);
    CHECK(ClickThrough("#leader-crash&page=3&until=3").page == 3);
    CHECK(ClickThrough("#first-election&at=100ms&until=900ms").at == 900 * kMillisecond);
}

TEST_CASE("links: without narration, a clicker stops whether or not the cluster settles") {
    CHECK(ClickThrough("#first-election&at=2s").at == 2000 * kMillisecond);
    const Micros elected = ClickThrough("#do=timeout+S1").at;
    CHECK(elected > 0);
    CHECK(elected < 500 * kMillisecond);  // The first heartbeats of the settled cluster.
    CHECK(ClickThrough("#do=crash+S1;crash+S2;crash+S3").at > 1000 * kMillisecond);
}

TEST_CASE("links: a clicker goes back over a round that takes no time") {
    core::Workspace workspace = Opened("#do=timeout+S1");
    const core::ClickerStop start = core::CurrentStop(workspace.saved_run());
    workspace.Apply(views::RunCommandText{"crash S2"});
    CHECK(core::ClickBack(workspace, start));
    CHECK(workspace.run().cluster().server(raft::NodeId{2}).up());
    CHECK_FALSE(core::ClickBack(workspace, start));
}

TEST_CASE("links: every text of every scenario opens by its number, with its question waiting") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        workspace.Narrate();
        for (std::size_t page = 1; workspace.saved_run().narration().state != State::kInactive;
             ++page) {
            const std::string text = CheckLinkHere(workspace);
            const bool ends = workspace.saved_run().narration().state == State::kEnded;
            CHECK(text == "#" + scenario.id + "&page=" + (ends ? "end" : std::to_string(page)));
            if (ends) break;
            workspace.run().GoToPage(page + 1);
        }
    }
}

TEST_CASE("links: any moment of a scenario is its name and the time") {
    TestRng rng(1);
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        // At its own pace, Play waits at a text within an instant, which a time cannot name.
        workspace.saved_run().document().SetSpeed(raft::explain::FixedSpeed(0.05));
        const auto first_cluster = workspace.run().document().start();
        for (int i = 0; i < 5; ++i) {
            // Not a whole millisecond, at which a script may stand in the middle of an instant.
            PlayFor(workspace, rng.In(1, 500) * kMillisecond + 20);
            const std::string text = CheckLinkHere(workspace);
            // The clock of each further cluster begins at 0 again.
            if (workspace.run().document().start() != first_cluster) continue;
            // A challenge's link spells out what has happened since its start.
            if (auto& judge = workspace.run().document().judge();
                judge && judge->StartIn(workspace.run().history())) {
                CHECK(text.starts_with("#" + scenario.id + "&do="));
                continue;
            }
            CHECK(text == "#" + scenario.id + "&at=" +
                              raft::sim::PrintDuration(workspace.saved_run().cluster().now()));
        }
    }
}

TEST_CASE("links: fifty acts in any scenario are less than 2,000 letters") {
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        INFO(scenario.id);
        TestRng rng(7);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        workspace.Narrate();
        // The texts of a lesson hold its cluster; whoever tries something has it.
        if (!scenario.lesson_number.empty())
            workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
        for (int actions = 0; actions < 50;) {
            PlayFor(workspace, rng.In(1, 400) * kMillisecond);
            if (rng.In(0, 4) == 0) workspace.Apply(views::PageRequest{});
            Type(workspace, OrdinaryAct(rng));
            actions +=
                workspace.run().document().notice().tone == raft::explain::Tone::kBad ? 0 : 1;
        }
        const std::string text = CheckLinkHere(workspace);
        CHECK(text.size() < 2000);
    }
}

TEST_CASE("links: wherever a random run has come to, its link leads to the same cluster") {
    const auto& scenarios = core::Scenarios();
    for (std::uint64_t seed = 1; seed <= Scaled(1'000); ++seed) {
        TestRng rng(seed);
        const raft::course::Scenario& scenario =
            scenarios[static_cast<std::size_t>(rng.In(0, static_cast<int>(scenarios.size()) - 1))];
        INFO(seed, " ", scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        if (rng.In(0, 3) > 0) workspace.Narrate();
        if (rng.In(0, 9) == 0) Type(workspace, seed % 2 == 0 ? "cluster 5" : "cluster 5 extended");
        for (int i = rng.In(1, 25); i > 0; --i) {
            GoSomewhere(workspace, rng);
            if (rng.In(0, 2) == 0) Type(workspace, OrdinaryAct(rng));
        }
        CheckLinkHere(workspace);
    }
}

// Found by random sessions: events are numbered on from cluster to cluster, and the number of the
// one that a violation clashes with was taken for a part of the cluster, so that no link led there.
TEST_CASE("links: a violation is found again, whatever another cluster went through before") {
    core::Workspace workspace = PlayedToEnd("run 1s\n");
    for (const char* act :
         {"cluster 3", "break read-own-state", "timeout S1", "run 50ms", "isolate S1", "timeout S2",
          "run 50ms", "put x 1 to S2", "run 100ms", "get x from S1 as C2", "run 100ms"}) {
        Type(workspace, act);
    }
    REQUIRE(workspace.saved_run().cluster().violations().size() == 1);
    CHECK(workspace.saved_run().cluster().violations().front().conflicting_event > 0);
    CheckLinkHere(workspace);
}

TEST_CASE("links: what makes no sense gets a sentence that names it") {
    CHECK(ToSyntaxError("#figur-8").find("figure-8") != std::string::npos);
    for (const char* text :
         {"#", "https://example.org/", "#figure-8&page=0", "#figure-8&at=soon", "#figure-8&x=1",
          "#figure-8&do=crsh+S1", "#figure-8&do=crash+S9", "#figure-8&do=%7", "#a%FFb",
          "#figure-8&until=0", "#figure-8&until=soon", "#figure-8&bare=1", "#figure-8&after=9999",
          "#figure-8&do=9999", "#figure-8&do=crash+S1;crash+S1", "#src=https://example.org/a.raft",
          "#src=/etc/passwd", "#../../etc/passwd"}) {
        INFO(text);
        CHECK_FALSE(ToSyntaxError(text).empty());
    }
}

TEST_CASE("links: a link cannot repeat its script's lines without end") {
    const core::LoadedScript script = ScriptOf("say \"" + std::string(10'000, 'a') + "\"\n");
    core::Link link{.actions = std::vector<std::string>(20, "1")};
    CHECK(core::WorkspaceAt(link, script).ok());
    link.actions.resize(30, "1");
    const auto refused = core::WorkspaceAt(link, script);
    REQUIRE_FALSE(refused.ok());
    CHECK(refused.error().english().find("too many lines") != std::string::npos);
}

TEST_CASE("links: narration keeps only so many earlier clusters") {
    std::string text;
    for (int i = 0; i < 400; ++i) text += "cluster 99\ncrash S1\n";
    const auto opened = core::WorkspaceAt({}, ScriptOf(text + "say \"End.\"\n"));
    REQUIRE(opened.ok());
    const auto& problem = opened.value().saved_run().document().script_problem();
    REQUIRE(problem.has_value());
    CHECK(problem->message.english().find("earlier clusters") != std::string::npos);
}

TEST_CASE("links: bytes of any kind are read or refused") {
    constexpr std::array<const char*, 16> kPieces{
        "#",   "&",       "=",       "%", ";", "+",   "page=",    "at=",
        "do=", "after=1", "lang=zh", "9", "-", "run", "https://", "crash S1"};
    std::size_t read = 0;
    for (std::uint64_t seed = 1; seed <= Scaled(100'000); ++seed) {
        TestRng rng(seed);
        std::string text = "#figure-8";
        for (int i = rng.In(0, 9); i > 0; --i) {
            if (rng.In(0, 3) == 0) text += static_cast<char>(rng.In(0, 255));
            text += kPieces.at(static_cast<std::size_t>(rng.In(0, 15)));
        }
        const auto link = core::ParseLink(text);
        if (!link.ok()) continue;
        read += 1;
        INFO(text);
        CHECK(core::ParseLink(core::FormatLink(link.value())).value() == link.value());
    }
    CHECK(read > 0);
}

}  // namespace app::link_test
