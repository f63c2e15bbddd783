// Tests the role diagram: each transition is counted up to the current time on the current branch,
// links to its event and responds to the pointer.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/screen/frame_text.h"

namespace render::views::roles_test {

namespace {

using raft::Role;

constexpr const char* kTimeout = "###way-0";
constexpr const char* kAsk = "###way-1";
constexpr const char* kPreWon = "###way-2";
constexpr const char* kWin = "###way-4";
constexpr const char* kAgain = "###way-5";
constexpr const char* kStepBack = "###way-6";
constexpr const char* kCrash = "###way-8";
constexpr const char* kRestart = "###way-9";
constexpr const char* kPromote = "###way-10";
constexpr const char* kDemote = "###way-11";

void Show(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    screen.ui.settings.stage_view = ViewById("roles");
    screen.ui.settings.dock_view = ViewById("logs");
    screen.Frame();
    screen.Frame();
}

// Checks the count in the tooltip of a transition.
void CheckTimes(HeadlessScreen& screen, const char* way, std::size_t times) {
    CAPTURE(std::string(way));
    REQUIRE(FindItem(screen, screen.Layout().main_view, {way}));
    screen.Frame();
    CHECK(screen.ShowsText(times == 0   ? "This transition has not occurred yet."
                           : times == 1 ? "Occurred once: "
                                        : std::to_string(times) + " times, most recently "));
}

std::vector<const raft::RoleChanged*> ChangesIn(const std::vector<raft::sim::Event>& events) {
    std::vector<const raft::RoleChanged*> changes;
    for (const raft::sim::Event& event : events) {
        const auto* inner = std::get_if<raft::NodeEvent>(&event.body);
        const auto* change = inner == nullptr ? nullptr : std::get_if<raft::RoleChanged>(inner);
        if (change != nullptr) changes.push_back(change);
    }
    return changes;
}

// The event that a click asks about.
std::vector<raft::sim::Event> AskedAt(HeadlessScreen& screen, const char* way) {
    ClickItem(screen, screen.Layout().main_view, {way});
    REQUIRE(screen.ui.why_event_id);
    const raft::sim::EventId id = *screen.ui.why_event_id;
    return screen.history.Events(screen.history.branch(), id, id);
}

}  // namespace

TEST_CASE("roles: transitions are counted from the events, and link to them") {
    HeadlessScreen screen;
    Show(screen,
         "seed 3\ncluster 5\nrun until leader\nrun 100ms\nload 50/s\nrun 300ms\ncrash S1\n"
         "run 700ms\ncrash S2\nrun 800ms\nrestart S1\nrun 300ms\n");
    const auto events =
        screen.history.Events(screen.history.branch(), 1, screen.history.cluster().last_event());
    const auto changes = ChangesIn(events);
    const auto became = [&](Role from, Role to) {
        return static_cast<std::size_t>(
            std::count_if(changes.begin(), changes.end(), [&](const raft::RoleChanged* change) {
                return change->from == from && change->to == to;
            }));
    };
    CHECK(became(Role::kCandidate, Role::kLeader) >= 1);
    CheckTimes(screen, kWin, became(Role::kCandidate, Role::kLeader));
    CheckTimes(screen, kTimeout, became(Role::kFollower, Role::kCandidate));
    CheckTimes(screen, kAgain, became(Role::kCandidate, Role::kCandidate));
    CheckTimes(screen, kStepBack, became(Role::kCandidate, Role::kFollower));
    CheckTimes(screen, kCrash, 2);
    CheckTimes(screen, kRestart, 1);

    const auto won = AskedAt(screen, kWin);
    REQUIRE(ChangesIn(won).size() == 1);
    CHECK(ChangesIn(won)[0]->to == Role::kLeader);
    const auto crashed = AskedAt(screen, kCrash);
    REQUIRE(crashed.size() == 1);
    CHECK(std::holds_alternative<raft::sim::LifecycleEvent>(crashed[0].body));
}

TEST_CASE("roles: counts cover only the past of the current branch") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\ntimeout S1\nrun until leader S1\nrun 50ms\nbookmark \"here\"\ncrash S1\n"
         "timeout S2\nrun until leader S2\n");
    CheckTimes(screen, kCrash, 1);
    CheckTimes(screen, kWin, 2);
    screen.Play("goto \"here\"\n");
    CheckTimes(screen, kCrash, 0);
    CheckTimes(screen, kWin, 1);
    screen.Play("goto end\n");
    CheckTimes(screen, kWin, 2);
    // Another future: nobody crashes in it.
    screen.Play("goto \"here\"\nbranch other\nput x 1\nrun 100ms\n");
    CheckTimes(screen, kCrash, 0);
    CheckTimes(screen, kWin, 1);
}

TEST_CASE("roles: a given state is not counted as a transition") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\nset clock manual\ngiven S1 term 4 vote S1 log [4:x=1] commit 0 role leader\n"
         "given S2 term 4 vote S1 log [4:x=1] commit 0\ntimeout S2\n");
    CheckTimes(screen, kWin, 0);
    CheckTimes(screen, kTimeout, 1);
}

TEST_CASE("roles: pre-candidates and learners have their own states") {
    {
        HeadlessScreen plain;
        Show(plain, "cluster 3\nrun 10ms\n");
        CHECK_FALSE(plain.ShowsText("Pre-candidate"));
        CHECK_FALSE(plain.ShowsText("Learner"));
    }
    {
        HeadlessScreen asks;
        Show(asks, "cluster 3\nset prevote on\ntimeout S1\nrun until leader S1\n");
        CHECK(asks.ShowsText("Pre-candidate"));
        CheckTimes(asks, kAsk, 1);
        CheckTimes(asks, kPreWon, 1);
        CHECK_FALSE(FindItem(asks, asks.Layout().main_view, {kTimeout}));
    }
    HeadlessScreen learns;
    Show(learns,
         "cluster 3 spare 1\ntimeout S1\nrun until leader S1\nrun 200ms\nadd S4\nrun 500ms\n");
    CheckTimes(learns, kPromote, 1);
    CheckTimes(learns, kDemote, 1);
}

TEST_CASE("roles: no text overlaps, at any size") {
    for (const Vec2 size : {Vec2{800, 600}, Vec2{1280, 720}, Vec2{1920, 1080}}) {
        for (const ViewKind on_stage : {ViewById("roles"), ViewById("ring")}) {
            for (const char* options : {"", "set prevote on\n"}) {
                HeadlessScreen screen(size);
                screen.Play("cluster 7 learners 1\n");
                screen.Play(options);
                screen.Play("timeout S2\nrun until leader S2\ncrash S5\npause S4\n");
                screen.ui.settings.stage_view = on_stage;
                screen.ui.settings.dock_view = ViewById("roles");
                screen.Frame();
                screen.Frame();
                const ScreenLayout layout = screen.Layout();
                const Rect& panel =
                    on_stage == ViewById("roles") ? layout.main_view : layout.tabbed_panel;
                app::FrameText picture = app::ReadFrameText();
                std::erase_if(picture.words, [&](const app::DrawnWord& word) {
                    return !panel.Contains(word.box.center());
                });
                REQUIRE(!picture.words.empty());
                for (const std::string& pair : app::OverlappingWords(picture)) {
                    FAIL_CHECK(size.x << " wide: " << pair);
                }
            }
        }
    }
}

TEST_CASE("roles: a click on a token selects its server, a right click opens its menu") {
    HeadlessScreen screen;
    Show(screen, "cluster 5\ntimeout S2\nrun until leader S2\ncrash S5\npause S4\n");
    const Rect stage = screen.Layout().main_view;
    ClickItem(screen, stage, {"###token-S3"});
    CHECK(screen.ui.picture.selected_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 2, 0});
    const auto crashed = FindItem(screen, stage, {"###token-S5"});
    REQUIRE(crashed);
    CHECK(screen.ui.picture.hovered_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 4, 0});
    screen.Click(*crashed, 1);
    CHECK(screen.ui.picture.menu_target ==
          raft::course::Target{raft::course::TargetKind::kServer, 4, 0});
}

TEST_CASE("roles: a token moves to its new state, instantly with reduced motion") {
    for (const bool still : {false, true}) {
        HeadlessScreen screen;
        screen.ui.settings.reduced_motion = still;
        Show(screen, "cluster 3\nset clock manual\n");
        screen.Play("timeout S2\n");
        screen.Frame();
        const std::uint64_t first = screen.FrameHash();
        screen.Frame();
        CHECK((screen.FrameHash() == first) == still);
        for (int i = 0; i < 60; ++i) screen.Frame();
        const std::uint64_t there = screen.FrameHash();
        screen.Frame();
        CHECK(screen.FrameHash() == there);
    }
}

}  // namespace render::views::roles_test
