// Tests the event list: reading events and following a chain of causes back to a command.
#include <doctest/doctest.h>

#include <algorithm>

#include "render/state/view_kinds.h"
#include "tests/harness.h"
#include "tests/render/find_item.h"

namespace render::views::events_panel_test {

namespace {

// S1 leads, crashes, and somebody else is elected.
constexpr const char* kTwoLeaders =
    "seed 1\ntimeout S1\nrun until leader S1\nrun 100ms\ncrash S1\nrun until leader\n";

void Show(HeadlessScreen& screen, const char* script) {
    screen.Play(script);
    // Use the widest panel, so that no text is truncated.
    screen.ui.settings.stage_view = ViewById("server");
    screen.Frame();
    screen.Frame();
}

raft::sim::EventId LastElection(const HeadlessScreen& screen) {
    const auto& told = screen.recent_events.major_events();
    const auto last = std::find_if(told.rbegin(), told.rend(), [](const auto& event) {
        const auto* inner = std::get_if<raft::NodeEvent>(&event.body);
        const auto* role = inner == nullptr ? nullptr : std::get_if<raft::RoleChanged>(inner);
        return role != nullptr && role->to == raft::Role::kLeader;
    });
    REQUIRE(last != told.rend());
    return last->id;
}

// The intents of independent clicks every few pixels down the stage, this far from its left edge.
template <typename T>
std::vector<T> ClicksDown(HeadlessScreen& screen, float from_left) {
    std::vector<T> all;
    const auto asked = screen.ui.why_event_id;
    const Rect stage = screen.Layout().main_view;
    for (float y = stage.min.y + 60; y < stage.max.y; y += 7) {
        for (const Intent& intent : screen.Click({stage.min.x + from_left, y})) {
            const T* found = intent.As<T>();
            if (found != nullptr && (all.empty() || !(all.back() == *found))) all.push_back(*found);
        }
        screen.ui.why_event_id = asked;
        screen.Frame();
    }
    return all;
}

}  // namespace

TEST_CASE("event list: a broadcast is one line, which expands") {
    HeadlessScreen screen;
    Show(screen, "seed 1\ncluster 3\ntimeout S1\nrun 3ms\n");
    const auto& lines = screen.recent_events.Lines(false);
    REQUIRE(lines.size() >= 2);
    // In the last line, S1 counts its own vote.
    const raft::explain::EventLine& sent = lines[lines.size() - 2];
    REQUIRE(sent.broadcast_copies.size() == 1);
    screen.ui.settings.stage_view = ViewById("events");
    screen.ui.lists_events = true;
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("Also sent to S3."));
    screen.ui.why_event_id = sent.broadcast_copies.front().event.id;
    screen.Frame();
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("Also sent to S3."));
    CHECK(screen.ShowsText("to S3"));
}

TEST_CASE("event list: a click on a line asks why, on the stage and in the panel") {
    HeadlessScreen screen;
    Show(screen, kTwoLeaders);
    screen.ui.settings.dock_view = ViewById("events");
    screen.ui.lists_events = true;
    for (const bool enlarged : {false, true}) {
        screen.ui.settings.stage_view = enlarged ? ViewById("events") : ViewById("ring");
        screen.ui.why_event_id.reset();
        screen.Frame();
        screen.Frame();
        const Rect panel = enlarged ? screen.Layout().main_view : screen.Layout().tabbed_panel;
        const auto intents = screen.Click({panel.center().x, panel.min.y + 90});
        REQUIRE(intents.size() == 1);
        CHECK(intents[0].Is<Select>());
        CHECK(screen.ui.why_event_id.has_value());
    }
}

TEST_CASE("event list: without events, it explains how to start") {
    HeadlessScreen screen;
    screen.ui.settings.dock_view = ViewById("events");
    screen.Frame();
    CHECK(screen.ShowsText("Nothing has happened yet."));
}

TEST_CASE("why: the chain leads through vote, request and timer to the command, with citations") {
    HeadlessScreen screen;
    Show(screen, kTwoLeaders);
    screen.ui.why_event_id = LastElection(screen);
    screen.Frame();
    for (const char* said : {"received RequestVoteReply", "election timer expired", "S1 crashed.",
                             "S1 was made to crash.", "root", "paper §5.", "dissertation §3."}) {
        CHECK_MESSAGE(screen.ShowsText(said), std::string(said));
    }
    screen.ui.why_event_id = 1'000'000;
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("S1 was made to crash."));
}

TEST_CASE("why: every step can be asked about, and links to its time") {
    HeadlessScreen screen;
    Show(screen, kTwoLeaders);
    const auto event = LastElection(screen);
    screen.ui.why_event_id = event;
    screen.Frame();
    const auto asked = ClicksDown<AskWhy>(screen, 150);
    REQUIRE(asked.size() >= 4);
    CHECK(asked.front().event_id == screen.recent_events.Find(event)->cause);
    CHECK(std::is_sorted(NonEmpty(asked).rbegin(), asked.rend(),
                         [](const AskWhy& a, const AskWhy& b) { return a.event_id < b.event_id; }));
    CHECK(screen.recent_events.Find(asked.back().event_id)->cause == 0);
    const float right = screen.Layout().main_view.width();
    CHECK(ClicksDown<GoToEvent>(screen, right - 12 - 16 - 9).size() == asked.size());
    CHECK(ClickItem(screen, screen.Layout().main_view, {"###go-there"}) ==
          std::vector<Intent>{GoToEvent{event}});
    CHECK(ClickItem(screen, screen.Layout().main_view, {"###why-cross"}).empty());
    CHECK_FALSE(screen.ui.why_event_id.has_value());
}

TEST_CASE("why: the middle of a long chain is collapsed into a count") {
    HeadlessScreen screen;
    // Replies take so long that no election succeeds, and each is caused by the previous one.
    Show(screen, "seed 3\nset election-timeout 20ms..25ms\nset latency 15ms\nrun 5s\n");
    screen.ui.why_event_id = screen.recent_events.last_major_event()->id;
    screen.Frame();
    CHECK(screen.ShowsText(" more ..."));
    CHECK(screen.ShowsText("root"));
}

}  // namespace render::views::events_panel_test
