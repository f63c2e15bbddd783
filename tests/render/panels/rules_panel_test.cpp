// Tests the Rules panel. tests/raft/explain/rules/rules_test.cpp tests the traces that it shows.
#include "raft/explain/rules/rules.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <variant>

#include "raft/protocol/bugs.h"
#include "raft/sim/script/bug_table.h"
#include "render/panels/panels.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/render/headless.h"
#include "tests/render/recording_canvas.h"

namespace render::views::rules_test {

namespace {

constexpr const char* kElected = "cluster 3\ntimeout S1\nrun until leader S1\n";

// Returns the latest protocol event of this type.
template <class Body>
const raft::sim::Event* Latest(const HeadlessScreen& screen) {
    for (raft::sim::EventId id = screen.recent_events.last_event_id(); id > 0; --id) {
        const raft::sim::Event* const event = screen.recent_events.Find(id);
        const auto* const inside = std::get_if<raft::NodeEvent>(&event->body);
        if (inside != nullptr && std::holds_alternative<Body>(*inside)) return event;
    }
    FAIL("no such event");
    return nullptr;
}

void Focus(HeadlessScreen& screen, const raft::sim::Event* event) {
    screen.app_state.focused_event = event;
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("rules: the highlight follows the focus, or a more recently selected event") {
    HeadlessScreen screen;
    screen.ui.settings.dock_view = ViewById("rules");
    screen.Play(kElected);
    Focus(screen, Latest<raft::RoleChanged>(screen));
    CHECK(screen.ShowsText("2 of 2 required votes: {S1"));

    screen.ui.picture.selected_target = {TargetKind::kEvent, Latest<raft::VoteJudged>(screen)->id};
    screen.Frame();
    CHECK(screen.ShowsText("handles RequestVote from S1"));
    CHECK(screen.ShowsText("S1: lastLogTerm = 0, lastLogIndex = 0"));

    screen.Play("put x 1\nrun until log S1 [1]\n");
    Focus(screen, Latest<raft::LogChanged>(screen));
    CHECK(screen.ShowsText("index = 1, term = 1"));
}

TEST_CASE("rules: a chosen handler stays during playback, until the user steps") {
    HeadlessScreen screen;
    screen.ui.settings.dock_view = ViewById("rules");
    screen.Play(kElected);
    Focus(screen, Latest<raft::VoteJudged>(screen));
    screen.Run("Receiving InstallSnapshot");
    screen.Frame();
    screen.app_state.playing = true;
    Focus(screen, Latest<raft::RoleChanged>(screen));
    CHECK(screen.ShowsText("Store the chunk at its offset"));
    screen.app_state.playing = false;
    Focus(screen, Latest<raft::VoteJudged>(screen));
    CHECK(screen.ShowsText("If all of these hold, grant the vote"));
}

TEST_CASE("rules: the deciding step is visible in a low panel") {
    HeadlessScreen screen;
    screen.Play(std::string(kElected) + "put x 1\nrun until S1 commit 1\n");
    screen.app_state.focused_event = Latest<raft::CommitAdvanced>(screen);
    RecordingCanvas paper;
    const Rect area{{0, 0}, {390, 150}};
    screen.DrawOn(paper, [&](const View& view) { DrawRules(view, area); });
    const Rect band =
        paper.First(ShapeKind::kFill, MakeTheme(screen.ui.settings.theme).change_fill).bounds;
    CHECK(band.min.y >= 30);
    CHECK(band.max.y <= area.max.y + 1);
}

TEST_CASE("rules: every injected bug strikes out a rule and is named below it") {
    for (std::size_t i = 0; i < raft::kBugCount; ++i) {
        const std::string name = raft::sim::BugName(static_cast<raft::Bug>(i));
        CAPTURE(name);
        HeadlessScreen screen;
        screen.Play("cluster 3\nrun 1ms\nbreak " + name + "\n");
        screen.app_state.focused_event =
            screen.recent_events.Find(screen.recent_events.last_event_id());
        RecordingCanvas paper;
        screen.DrawOn(paper, [](const View& view) { DrawRules(view, {{0, 0}, {1200, 700}}); });
        CHECK(std::ranges::any_of(paper.shapes(), [&](const Shape& shape) {
            return shape.text.starts_with("Bug " + name + ": ");
        }));
        CHECK(paper.Count(ShapeKind::kLine, MakeTheme(screen.ui.settings.theme).text_muted) > 0);
    }
}

}  // namespace render::views::rules_test
