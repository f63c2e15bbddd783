// Tests the ring view's labels and pointer input: selecting, context menus, cutting links, moving
// and partitioning servers, and dropping messages.
#include <doctest/doctest.h>

#include <algorithm>

#include "raft/sim/script/script.h"
#include "render/views/views.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"

namespace render::views::ring_test {

namespace {

// S1's vote requests have traveled 40% of the way.
constexpr const char* kVoting = "set latency 10ms\ntimeout S1\nrun 5ms\n";
constexpr const char* kSplit = "partition {S1 S2} {S3 S4 S5}\n";
const Theme kTheme = MakeTheme(ThemeKind::kLight);

void Show(HeadlessScreen& screen, std::string_view script) {
    screen.Play(script);
    screen.Frame();
    screen.Frame();
}

std::vector<std::string> ToScriptCommands(const std::vector<Intent>& intents) {
    std::vector<std::string> texts;
    for (const Intent& intent : intents) {
        if (const auto* command = std::get_if<raft::sim::Command>(&intent)) {
            texts.push_back(raft::sim::Print(*command));
        }
    }
    return texts;
}

Vec2 QuestionTo(const HeadlessScreen& screen, Slot other) {
    return PositionOn(LaneOf(screen.Ring(), 0, other), 0.4F);
}

// Drags from `from` to `to` without releasing the button.
void Hold(HeadlessScreen& screen, Vec2 from, Vec2 to) {
    screen.MoveTo(from);
    screen.Frame();
    ImGui::GetIO().AddMouseButtonEvent(0, true);
    screen.Frame();
    screen.MoveTo(to);
    screen.Frame();
    screen.Frame();
}

}  // namespace

TEST_CASE("ring: a click selects a server, a message or a link, and on nothing deselects") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    const RingLayout ring = screen.Ring();
    const raft::sim::MessageId first = screen.history.cluster().network().InFlight().front()->id;
    const Vec2 nothing = screen.Layout().ring.min + Vec2{30, 60};
    const std::vector<std::pair<Vec2, raft::course::Target>> rows{
        {ring.nodes[2], {raft::course::TargetKind::kServer, 2, 0}},
        {QuestionTo(screen, 1), {raft::course::TargetKind::kMessage, first, 0}},
        {Lerp(ring.nodes[2], ring.nodes[3], 0.5F), {raft::course::TargetKind::kLink, 2, 3}}};
    for (const auto& [at, target] : rows) {
        screen.Click(at);
        CHECK(screen.ui.selected == target);
        screen.Click(at, 1);
        CHECK(screen.ui.menu_target == target);
        screen.ui.menu_target = {};
    }
    screen.Click(nothing);
    CHECK(screen.ui.selected == raft::course::Target{});
    screen.Click(nothing, 1);
    CHECK(screen.ui.menu_target.kind == raft::course::TargetKind::kRing);
}

TEST_CASE("ring: a line dragged across links cuts them, but not those already cut") {
    HeadlessScreen screen;
    Show(screen, "cut S1 S5\n");
    const RingLayout ring = screen.Ring();
    // From above to below, just right of S5.
    const float x = ring.nodes[4].x + ring.node_radius * 1.6F;
    const auto commands = ToScriptCommands(
        screen.Drag({x, ring.nodes[0].y}, {x, ring.nodes[3].y - ring.node_radius * 1.6F}));
    CHECK(commands == std::vector<std::string>{"cut S2 S5", "cut S3 S5"});
    CHECK_FALSE(screen.ui.cut.has_value());
}

TEST_CASE("ring: dragging a server changes the layout, not the cluster, and can be reset") {
    HeadlessScreen screen;
    Show(screen, "");
    const RingLayout ring = screen.Ring();
    const Vec2 to = ring.center;
    CHECK(ToScriptCommands(screen.Drag(ring.nodes[2], to)).empty());
    REQUIRE(screen.ui.arrangement == Arrangement::kCustom);
    screen.Draw([&](const View& view) {
        const RingLayout moved = RingOf(view, screen.Layout().ring);
        CHECK(Distance(moved.nodes[2], to) < 2);
        CHECK(Distance(moved.nodes[0], ring.nodes[0]) < 2);
    });
    const Rect stage = screen.Layout().stage;
    ClickItem(screen, {stage.min, {stage.max.x, screen.Layout().ring.min.y}}, {"###as-ring"});
    CHECK(screen.ui.arrangement == Arrangement::kRing);
}

TEST_CASE("ring: a server dropped across a partition's line changes sides") {
    HeadlessScreen screen;
    Show(screen, kSplit);
    const RingLayout ring = screen.Ring();
    const Vec2 across = Lerp(ring.nodes[1], ring.nodes[0], 0.3F);
    Hold(screen, ring.nodes[2], across);
    CHECK(screen.ShowsText("let go: to this side"));
    ImGui::GetIO().AddMouseButtonEvent(0, false);
    CHECK(ToScriptCommands(screen.Frame()) ==
          std::vector<std::string>{"heal S1 S3", "heal S2 S3", "cut S3 S4", "cut S3 S5"});
    CHECK(screen.ui.arrangement == Arrangement::kRing);
    screen.Frame();

    // On its own side it only moves.
    CHECK(ToScriptCommands(screen.Drag(ring.nodes[2], ring.nodes[2] + Vec2{-40, -10})).empty());
    CHECK(screen.ui.arrangement == Arrangement::kCustom);
}

TEST_CASE("ring: the last server to leave a part ends the partition") {
    HeadlessScreen screen;
    Show(screen, "isolate S1\n");
    const RingLayout ring = screen.Ring();
    const auto commands =
        ToScriptCommands(screen.Drag(ring.nodes[0], Lerp(ring.nodes[2], ring.nodes[3], 0.3F)));
    REQUIRE(commands.size() == 4);
    CHECK(commands[0] == "heal S1 S2");
    CHECK(commands[3] == "heal S1 S5");
}

TEST_CASE("ring: dragging a message off its lane drops it; dragging along it does not") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    const Vec2 at = QuestionTo(screen, 2);
    const Vec2 along = DirectionOn(LaneOf(screen.Ring(), 0, 2), 0.5F);
    const Vec2 aside{-along.y, along.x};
    CHECK(ToScriptCommands(screen.Drag(at, at + along * 50)).empty());
    Hold(screen, at, at + aside * 50);
    CHECK(screen.ShowsText("let go: drop it"));
    ImGui::GetIO().AddMouseButtonEvent(0, false);
    const raft::sim::MessageId second = screen.history.cluster().network().InFlight()[1]->id;
    CHECK(ToScriptCommands(screen.Frame()) ==
          std::vector<std::string>{"drop #" + std::to_string(second)});
    CHECK(screen.ui.arrangement == Arrangement::kRing);
}

TEST_CASE("ring: a drag ends when the dragged message arrives") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    const Vec2 at = QuestionTo(screen, 2);
    Hold(screen, at, at + Vec2{60, 60});
    screen.Play("run 20ms\n");
    screen.Frame();
    ImGui::GetIO().AddMouseButtonEvent(0, false);
    CHECK(ToScriptCommands(screen.Frame()).empty());
}

TEST_CASE("ring: links are labeled with their faults") {
    HeadlessScreen screen;
    Show(screen, "loss S3 S4 10%\nlatency S3 S4 20ms..40ms\n");
    CHECK(screen.ShowsText("loss 10%, 20ms..40ms"));
    CHECK_FALSE(screen.ShowsText("partition"));
    Show(screen, kSplit);
    CHECK(screen.ShowsText("partition"));
}

TEST_CASE("ring: shows the messages in flight, the last command and notices") {
    HeadlessScreen screen;
    screen.app_state.last_command = "crash S3";
    Show(screen, kVoting);
    CHECK(screen.ShowsText("4 messages in flight"));
    CHECK(screen.ShowsText("you did: crash S3"));
    CHECK(screen.ShowsText("vote request"));
    screen.app_state.notice = {raft::LocalizedText(std::string("no such server")),
                               raft::sim::Tone::kBad};
    screen.Frame();
    CHECK(screen.ShowsText("no such server"));
}

TEST_CASE("ring: in a large cluster, the hovered server shows its name and links") {
    HeadlessScreen screen;
    Show(screen, "cluster 51\n");
    const int before = screen.Vertices();
    screen.MoveTo(screen.Ring().nodes[30]);
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("S31"));
    CHECK(screen.Vertices() > before + 40 * 4);  // Its links to the others.
}

TEST_CASE("ring: every arrangement of any number of servers is drawn, with a partition, too") {
    for (const char* script : {"cluster 1\n", "cluster 2\nisolate S1\n", "isolate S2\n",
                               "cluster 15\npartition {S1 S5 S7} {S2 S3}\n",
                               "cluster 51\npartition {S1 S2 S3} {S40 S41}\n"}) {
        HeadlessScreen screen;
        screen.Play(script);
        for (const Arrangement arrangement :
             {Arrangement::kRing, Arrangement::kLine, Arrangement::kSites, Arrangement::kCustom}) {
            screen.ui.arrangement = arrangement;
            screen.Frame();
            CHECK(screen.Vertices() > 1000);
        }
    }
}

TEST_CASE("bug banner: every main view shows it while a bug is injected") {
    HeadlessScreen screen;
    const ImU32 ink = ToImgui(MakeTheme(ThemeKind::kLight).stamp);
    const auto stamped = [&] {
        screen.Frame();
        screen.Frame();
        const auto& lists = ImGui::GetDrawData()->CmdLists;
        return std::any_of(lists.begin(), lists.end(), [&](const ImDrawList* list) {
            const auto& corners = list->VtxBuffer;
            return std::any_of(corners.begin(), corners.end(),
                               [&](const ImDrawVert& corner) { return corner.col == ink; });
        });
    };
    CHECK_FALSE(stamped());
    screen.Play("break count-old-terms\n");
    for (std::size_t i = 0; i < std::size(kViewSpecs); ++i) {
        CAPTURE(i);
        screen.ui.stage_view = static_cast<ViewKind>(i);
        CHECK(stamped());
    }
}

TEST_CASE("bug banner: names up to three bugs on one line that fits") {
    HeadlessScreen screen;
    const auto drawn = [&](RecordingCanvas& canvas, float width) {
        screen.Draw([&](const View& view) {
            DrawBugBanner(view, canvas, {{100, 10}, {100 + width, 50}});
        });
    };
    screen.Play("break count-old-terms\n");
    RecordingCanvas one;
    drawn(one, 900);
    CHECK(one.HasText("RULE BROKEN: count-old-terms"));
    screen.Play(
        "break vote-without-log-check\nbreak forget-vote\nbreak answer-before-disk\nbreak "
        "always-truncate\n");
    RecordingCanvas many;
    drawn(many, 900);
    const std::string text = many.First(ShapeKind::kText, MakeTheme(ThemeKind::kLight).stamp).text;
    CHECK(text.find("forget-vote") != std::string::npos);
    CHECK(text.find("answer-before-disk") == std::string::npos);
    CHECK(text.ends_with("and 2 more"));
    RecordingCanvas narrow;
    drawn(narrow, 90);
    for (const Shape& shape : narrow.shapes()) CHECK(shape.bounds.width() <= 91);
}

TEST_CASE("ring: no link is drawn over a latency label") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 5\nlatency S1 S3 40ms..80ms\nlatency S2 S4 40ms..80ms\n"
        "latency S2 S5 40ms..80ms\n");
    RecordingCanvas paper;
    screen.DrawOn(paper, [](const View& view) { DrawRing(view, {{0, 0}, {580, 460}}); });
    std::vector<Rect> notes;
    for (const Shape& shape : paper.shapes()) {
        const bool link = shape.kind == ShapeKind::kLine && shape.color == kTheme.link;
        CHECK_FALSE((link && !notes.empty()));
        if (shape.text != "40ms..80ms") continue;
        for (const Rect& other : notes) CHECK_FALSE(other.Overlaps(shape.bounds));
        notes.push_back(shape.bounds);
    }
    CHECK(notes.size() == 3);
}

}  // namespace render::views::ring_test
