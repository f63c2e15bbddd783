// Tests the ring view's labels and pointer input: selecting, context menus, cutting links, moving
// and partitioning servers, and dropping messages.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "app/session/frame.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "render/views/views.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"
#include "tests/screen/frame_text.h"
#include "tests/translation_checks.h"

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

constexpr const char* kLed = "timeout S1\nrun until leader S1\nrun 100ms\n";

// Returns the words of `frame` whose centers satisfy `within`, without spaces.
std::string WordsWhere(const app::FrameText& frame, const auto& within) {
    std::string text;
    for (const app::DrawnWord& word : frame.words) {
        if (within(word.box.center())) text += word.text;
    }
    std::erase(text, ' ');
    return text;
}

// Checks the cluster and the logs of the last frame. REQUIRES: all entries are of term 1.
void CheckReadable(const HeadlessScreen& screen) {
    ScreenLayout layout = screen.Layout();
    if (layout.compact) layout.logs = layout.dock;
    app::FrameText frame = app::ReadFrameText();
    std::erase_if(frame.words, [&](const app::DrawnWord& word) {
        return !layout.stage.Contains(word.box.center()) &&
               !layout.logs.Contains(word.box.center());
    });
    for (const std::string& word : app::ClippedWords(frame)) FAIL_CHECK(word);
    frame.occluders.clear();  // A label must not hide text either.
    for (const std::string& pair : app::OverlappingWords(frame)) FAIL_CHECK(pair);

    const Translator translator(screen.ui.language);
    const std::string term = screen.ui.language == kChinese ? "任期" : "term";
    const RingLayout ring = screen.Ring();
    std::size_t entries = 0;
    for (const raft::sim::Server& server : screen.history.cluster().servers()) {
        const Vec2 center = ring.nodes[SlotOf(screen.history.cluster(), server.id())];
        CHECK(WordsWhere(frame, [&](Vec2 p) { return Distance(p, center) < ring.node_radius; }) ==
              translator.Server(server.id()) + RoleTitle(DisplayRoleOf(server), translator) + term +
                  std::to_string(server.node().current_term()));
        entries += server.node().log().last_index();
    }
    const std::string logs = WordsWhere(frame, [&](Vec2 p) { return layout.logs.Contains(p); });
    std::size_t terms = 0;
    for (const std::string& label : {term + "1", std::string("t1")}) {
        for (auto at = logs.find(label); at != logs.npos; at = logs.find(label, at + 1)) ++terms;
    }
    CHECK(terms == entries);
}

}  // namespace

TEST_CASE("ring and logs: all text is readable in an election, a commit and a partition") {
    HeadlessScreen screen;
    screen.fonts = app::session::LoadFonts(1);
    for (const int servers : {3, 5, 7, 9}) {
        screen.Play("cluster " + std::to_string(servers) + "\nset latency 10ms\n");
        for (const char* scene :
             {"timeout S1\nrun 5ms\n", "run 100ms\nput x 1 to S1 no-session\nrun 25ms\n",
              "run 50ms\nisolate S1\nput y 2 to S1 no-session\nrun 18ms\n"}) {
            screen.Play(scene);
            for (const ThemeKind theme : kThemeKinds) {
                for (const raft::Language language : {raft::Language::kEnglish, kChinese}) {
                    INFO(servers, " servers, ", NameOf(theme), ", ", std::string(scene));
                    screen.ui.theme = theme;
                    screen.ui.language = language;
                    screen.Frame();
                    screen.ui.dock_view =
                        screen.Layout().compact ? ViewById("logs") : ViewById("rules");
                    screen.Frame();
                    screen.Frame();
                    CheckReadable(screen);
                }
            }
        }
    }
}

TEST_CASE("ring: a click selects a server, a message or a link, and on nothing deselects") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    const RingLayout ring = screen.Ring();
    const raft::sim::MessageId first = screen.history.cluster().network().InFlight().front()->id;
    const Vec2 nothing = screen.Layout().stage.min + Vec2{30, 60};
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
        screen.Drag({x, ring.nodes[0].y}, {x, Lerp(ring.nodes[4], ring.nodes[3], 0.35F).y}));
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
        const RingLayout moved = RingOf(view, screen.Layout().stage);
        CHECK(Distance(moved.nodes[2], to) < 2);
        CHECK(Distance(moved.nodes[0], ring.nodes[0]) < 2);
    });
    const Rect stage = screen.Layout().stage;
    ClickItem(screen, {stage.center(), stage.max}, {"###as-ring"});
    CHECK(screen.ui.arrangement == Arrangement::kRing);
}

TEST_CASE("ring: a server dropped across a partition's line changes sides") {
    HeadlessScreen screen;
    Show(screen, kSplit);
    const RingLayout ring = screen.Ring();
    const Vec2 across = Lerp(ring.nodes[1], ring.nodes[0], 0.3F);
    Hold(screen, ring.nodes[2], across);
    CHECK(screen.ShowsText("Release to join this side"));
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
    CHECK(screen.ShowsText("Release to drop the message"));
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
    CHECK(screen.ShowsText("10% loss, 20ms..40ms"));
    CHECK_FALSE(screen.ShowsTextOnStage("Partition"));
    Show(screen, kSplit);
    CHECK(screen.ShowsTextOnStage("Partition"));
}

TEST_CASE("ring: a candidate lists its votes, and the winner its voters") {
    HeadlessScreen screen;
    Show(screen, "cut S1 S2\ncut S1 S4\n" + std::string(kVoting));
    CHECK(screen.ShowsTextOnStage("Votes: 1 (3 needed) granted: S1"));
    Show(screen, "run 12ms\n");
    CHECK(screen.ShowsTextOnStage("vote granted"));
    Show(screen, "run 10ms\n");
    CHECK(screen.ShowsTextOnStage("Elected by S1 S3 S5"));
}

TEST_CASE("ring: a message is named, and shows its fields when hovered or in focus") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    CHECK(screen.ShowsTextOnStage("RequestVote"));
    CHECK_FALSE(screen.ShowsTextOnStage("lastLogTerm"));
    screen.MoveTo(QuestionTo(screen, 2));
    Show(screen, "");
    CHECK(screen.ShowsTextOnStage("lastLogTerm 0"));
    screen.MoveTo({1, 1});
    Show(screen, "run 6ms\n");
    // The request that caused the vote has been delivered.
    CHECK(screen.ShowsTextOnStage("lastLogTerm 0"));
}

TEST_CASE("ring: a message stops before a cut, and nothing in the ring is dashed") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset latency 10ms\ncut S1 S2\ntimeout S1\nrun 9500us\n");
    const Rect area{{0, 0}, {580, 460}};
    RecordingCanvas paper;
    screen.DrawOn(paper, [&](const View& view) { DrawRing(view, area); });
    const RingLayout ring = LayOutRing(area, 3, 1);
    const Vec2 marker = paper.First(ShapeKind::kPolygon, kTheme.Term(0).rim).bounds.center();
    CHECK(Distance(marker, ring.nodes[0]) < Distance(marker, ring.nodes[1]));
    CHECK(std::ranges::none_of(paper.shapes(), &Shape::dashed));
}

TEST_CASE("ring: a client shows its request, its retries, its result and a stale read") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\n" + std::string(kLed) + "put x 1 no-session\nrun 1ms\n");
    CHECK(screen.ShowsTextOnStage("put x 1 waiting"));
    Show(screen, "run 200ms\nisolate S3\nget x from S3 as C2 mode local\nrun 40ms\n");
    CHECK(screen.ShowsTextOnStage("put x 1 acknowledged"));
    CHECK_FALSE(screen.ShowsTextOnStage("(stale)"));
    Show(screen, "put x 2\nrun 80ms\nget x from S3 as C2 mode local\nrun 40ms\n");
    CHECK(screen.ShowsTextOnStage("(stale)"));
    Show(screen, "crash S2\nput x 3\nrun 310ms\n");
    CHECK(screen.ShowsTextOnStage("put x 3 retry"));
}

TEST_CASE("ring: a lease counts down between inputs, and a clock rate other than 1 is shown") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\nset checkquorum on\nset latency 1ms\ngiven S1 term 1 vote S1 role leader\n"
         "heartbeat S1\nrun 20ms\n");
    CHECK(screen.ShowsTextOnStage("Lease: 100 ms left"));
    CHECK_FALSE(screen.ShowsTextOnStage("Clock rate"));
    Show(screen, "clock S2 1.5\n");
    CHECK(screen.ShowsTextOnStage("Clock rate: 1.5"));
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
    const auto stamped = [&] {
        Show(screen, "");
        return screen.ShowsText("Bug injected");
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
    CHECK(one.HasText("Bug injected: count-old-terms"));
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

TEST_CASE("ring: without controls, servers cannot be dragged") {
    HeadlessScreen screen;
    const Rect area{{0, 0}, {600, 600}};
    Vec2 server;
    const auto frame = [&] {
        ImGui::NewFrame();
        ImGui::SetNextWindowPos({0, 0});
        ImGui::SetNextWindowSize({600, 600});
        ImGui::Begin("###test", nullptr, kBareWindow);
        screen.Draw([&](const View& view) {
            View plain = view;
            plain.controls = false;
            server = RingOf(plain, area).nodes[0];
            DrawRing(plain, area);
        });
        ImGui::End();
        ImGui::Render();
        NullBackend::AcknowledgeTextures();
    };
    ImGuiIO& io = ImGui::GetIO();
    frame();
    const Vec2 from = server;
    for (int step = 0; step < 6; ++step) {
        io.AddMousePosEvent(from.x + (step < 3 ? 0.0F : 60.0F), from.y);
        io.AddMouseButtonEvent(0, step == 2 || step == 3);
        frame();
    }
    CHECK(screen.ui.arrangement == Arrangement::kRing);
}

TEST_CASE("ring: the leader's tally does not contradict the logs") {
    HeadlessScreen screen;
    Show(screen, "cluster 3 simple\ntimeout S1\nrun until leader S1\n");
    CHECK(screen.ShowsTextOnStage("Entry 1: writing to disk"));
    while (screen.history.cluster().servers()[0].node().commit_index() == 0) screen.Play("step\n");
    Show(screen, "crash S1\nset noop off\ntimeout S2\nrun until leader S2\n");
    CHECK(screen.ShowsTextOnStage("Entry 1: committed"));
}

TEST_CASE("ring: a lesson does not keep a delivered message highlighted") {
    HeadlessScreen screen;
    screen.app_state.narration.lesson = "1";
    screen.app_state.narration.state = Narration::State::kWaits;
    Show(screen, "set latency 10ms\nisolate S3\nisolate S4\nisolate S5\ntimeout S1\nrun 25ms\n");
    CHECK(screen.ShowsText("RequestVote reply"));
    Show(screen, "run 30ms\n");
    CHECK_FALSE(screen.ShowsText("RequestVote reply"));
}

}  // namespace render::views::ring_test
