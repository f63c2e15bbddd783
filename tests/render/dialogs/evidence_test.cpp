// Tests the dialog behind a property badge: it states the property and, after a violation, the
// conflicting parties.
#include <doctest/doctest.h>

#include <algorithm>

#include "raft/sim/commands/protocol_commands.h"
#include "tests/render/find_item.h"

namespace render::views::evidence_test {

namespace {

constexpr Rect kScreen{{0, 0}, {1280, 720}};

void Open(HeadlessScreen& screen, const char* script, raft::Property property) {
    screen.Play(script);
    screen.ui.Open(Evidence{property});
    screen.Frame();
    screen.Frame();
}

// Without the election restriction, S3 is elected although it lacks a committed entry.
constexpr const char* kClash =
    "cluster 3\nbreak vote-without-log-check\nset election-timeout 20s..30s\n"
    "given S1 term 1 vote S1 log [1:x=1] commit 1\n"
    "given S2 term 1 vote S1 log [1:x=1] commit 1\ngiven S3 term 1 log []\n"
    "timeout S3\nrun 300ms\n";

}  // namespace

TEST_CASE("evidence: a property that holds shows its statement and when it is checked") {
    HeadlessScreen screen;
    Open(screen, "run until leader\n", raft::Property::kElectionSafety);
    CHECK(screen.ShowsText("No term has more than one elected leader."));
    CHECK(screen.ShowsText("Raft paper, Figure 3, §5.2"));
    CHECK(screen.ShowsText("Holds. Checked after every event."));
    ClickItem(screen, kScreen, {"###sheet-cross"});
    CHECK(screen.ui.dialogs.empty());
}

TEST_CASE("evidence: a violation shows its events, the conflicting logs and the bug") {
    HeadlessScreen screen;
    Open(screen, kClash, raft::Property::kLeaderCompleteness);
    REQUIRE_FALSE(screen.history.cluster().violations().empty());
    CHECK(screen.ShowsText("Violated"));
    CHECK(screen.ShowsText("Bug vote-without-log-check is injected"));
    CHECK(ClickItem(screen, kScreen, {"###Fix the bug"}) ==
          std::vector<Intent>{
              raft::sim::Command(raft::sim::SetBug{raft::Bug::kVoteWithoutLogCheck, false})});
    const auto intents = ClickItem(screen, kScreen, {"###Why?"});
    REQUIRE(intents.size() == 1);
    CHECK(intents[0].Is<AskWhy>());
    CHECK(screen.ui.dialogs.empty());
}

TEST_CASE("evidence: every property is listed with its state, and a click shows its evidence") {
    HeadlessScreen screen;
    Open(screen, kClash, raft::Property::kElectionSafety);
    for (std::size_t i = 0; i < raft::kPropertyCount; ++i)
        CHECK(screen.ShowsText(raft::NameOf(static_cast<raft::Property>(i))));
    CHECK(screen.ShowsText("Violated"));
    CHECK_FALSE(screen.ShowsText("Conflicts with"));
    ClickItem(screen, kScreen, {"###Leader Completeness"});
    screen.Frame();
    CHECK(screen.ShowsText("Violated once."));
}

TEST_CASE("evidence: a stale read stays on the badge, which leads to it") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\ntimeout S1\nrun 100ms\nset prevote on\nisolate S3\nput x 1\nrun 100ms\n"
        "get x from S3 as C2 mode local\nrun 50ms\n");
    for (int i = 0; i < 10; ++i) screen.Play("put y 1\nrun 50ms\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("Safety holds"));
    ClickItem(screen, screen.Layout().top_bar, {"###badge"});
    screen.Frame();
    CHECK(screen.ui.DialogState<Evidence>().property == raft::Property::kLinearizability);
    CHECK(screen.ShowsText("not linearizable, as mode local permits"));
    CHECK(FindItem(screen, kScreen, {"###Why?"}));
}

TEST_CASE("evidence: the badge reports an increment that was executed twice") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3\nset client-retry on\ntimeout S1\nrun 100ms\ncut S1 -> C1\nincrement n 1\n"
        "run 100ms\nheal\nrun 1s\n");
    screen.Frame();
    CHECK(screen.ShowsText("Not linearizable"));
    CHECK_FALSE(screen.ShowsText("Safety holds"));
}

TEST_CASE("evidence: nothing is said to hold that was not checked") {
    const auto says = [](const std::string& mode, raft::Property property, const char* text) {
        HeadlessScreen screen;
        const std::string script =
            "cluster 3\nrecorded " + mode + "\nseen S1 leader term 1 \"a\"\n";
        Open(screen, script.c_str(), property);
        return screen.ShowsText(text);
    };
    CHECK(says("logs", raft::Property::kLogMatching, "Holds. Checked"));
    CHECK_FALSE(says("logs", raft::Property::kLinearizability, "Holds. Checked"));
    CHECK_FALSE(says("logs incomplete", raft::Property::kLogMatching, "Holds"));
    CHECK(says("logs incomplete", raft::Property::kLogMatching, "No violation seen"));
    CHECK(says("logs unchecked", raft::Property::kLogMatching, "No violation seen"));
}

}  // namespace render::views::evidence_test
