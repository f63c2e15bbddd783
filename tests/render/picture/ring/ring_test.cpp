// Tests the ring view's labels and pointer input: selecting, context menus, cutting links, moving
// and partitioning servers, and dropping messages.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/shell/frame.h"
#include "raft/sim/script/script.h"
#include "render/picture/parts/annotations.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/parts/log_row.h"
#include "render/picture/picture.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/view_kinds.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"
#include "tests/screen/frame_text.h"
#include "tests/translation_checks.h"

namespace render::views::ring_test {

namespace {

// S1's vote requests have traveled 40% of the way.
constexpr const char* kVoting = "set latency 10ms\ntimeout S1\nrun 4ms\n";
constexpr const char* kSplit = "partition {S1 S2} {S3 S4 S5}\n";
const Theme kTheme = MakeTheme(ThemeKind::kLight);

void Show(HeadlessScreen& screen, std::string_view script) {
    screen.Play(script);
    screen.Frame();
    static_cast<void>(screen.Ring());
}

// Entries look like the marks of a tally, and may cross one.
const FigureSettings kWithoutAppends{.hidden_messages = {{raft::MessageType::kAppendEntries},
                                                         {raft::MessageType::kAppendEntriesReply}}};

constexpr Rect kPaper{{0, 0}, {700, 520}};

// Returns the shapes of the cluster picture, and its layout in `ring`.
void Record(HeadlessScreen& screen, RecordingCanvas& paper, RingLayout& ring) {
    screen.ui.settings.reduced_motion = true;
    screen.DrawOn(paper, [&](const View& view) { DrawRing(view, kPaper); });
    ring = LastRingLayout(screen.ui.script_view_state);
}

// Returns the marks of the tally beside server `slot`, from left to right and top to bottom: y for
// yes, n for no, . for no answer and | for the majority line.
std::string TallyBeside(HeadlessScreen& screen, Slot slot) {
    screen.ui.layout = {};  // Logs on screen would have the tally.
    screen.app_state.figure_settings = &kWithoutAppends;
    screen.app_state.narration.first_shown_request_time = screen.history.now();  // No clients.
    RecordingCanvas paper;
    RingLayout ring;
    Record(screen, paper, ring);
    // Captions come before the other labels.
    const auto caption =
        std::ranges::find_if(ring.label_boxes, [&](const std::optional<Rect>& box) {
            const auto gap = [&](Vec2 node) { return Distance(node, NearestIn(*box, node)); };
            return box && std::ranges::min(ring.node_centers, {}, gap) == ring.node_centers[slot];
        });
    std::map<std::pair<long, float>, char> marks;
    for (const Shape& shape : paper.shapes()) {
        const Vec2 at = shape.bounds.center();
        if (caption == ring.label_boxes.end() || !(*caption)->Contains(at)) continue;
        const bool outline = shape.kind == ShapeKind::kStroke;
        const char mark = shape.kind == ShapeKind::kLine && shape.color == kTheme.text ? '|'
                          : !outline || shape.color == kTheme.panel_fill               ? '\0'
                          : shape.color == kTheme.text_muted                           ? '.'
                          : shape.color == kTheme.alarm                                ? 'n'
                                                                                       : 'y';
        if (mark != '\0') marks[{std::lround(at.y), at.x}] = mark;
    }
    std::string text;
    for (const auto& [at, mark] : marks) text += mark;
    return text;
}

std::vector<std::string> ToScriptCommands(const std::vector<Intent>& intents) {
    std::vector<std::string> texts;
    for (const Intent& intent : intents) {
        if (const auto* command = intent.As<raft::sim::Command>()) {
            texts.push_back(raft::sim::Print(*command));
        }
    }
    return texts;
}

Vec2 QuestionTo(HeadlessScreen& screen, Slot other) {
    return PointOn(LaneOf(screen.Ring(), 0, other), EasedProgress(0.4F));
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

// Checks the cluster and the logs of the last frame.
void CheckReadable(HeadlessScreen& screen) {
    static_cast<void>(screen.Ring());  // Text is unreadable in a frame that repacks the font atlas.
    const RingLayout ring = screen.Ring();
    ScreenLayout layout = screen.Layout();
    if (layout.is_compact) layout.logs = layout.tabbed_panel;
    app::FrameText frame = app::ReadFrameText();
    std::erase_if(frame.words, [&](const app::DrawnWord& word) {
        return word.symbol || (!layout.main_view.Contains(word.box.center()) &&
                               !layout.logs.Contains(word.box.center()));
    });
    for (const std::string& word : app::ClippedWords(frame)) FAIL_CHECK(word);
    frame.occluders.clear();  // A label must not hide text either.
    for (const std::string& pair : app::OverlappingWords(frame)) FAIL_CHECK(pair);

    const Translator translator(screen.ui.settings.language);
    const std::string term = screen.ui.settings.language == kChinese ? "任期" : "term";
    for (const raft::sim::Server& server : screen.history.cluster().servers()) {
        const Vec2 center = ring.node_centers[SlotOf(screen.history.cluster(), server.id())];
        CHECK(WordsWhere(frame, [&](Vec2 p) { return Distance(p, center) < ring.node_radius; }) ==
              translator.Server(server.id()) + RoleTitle(DisplayRoleOf(server), translator) + term +
                  std::to_string(server.node().current_term()));
    }
}

}  // namespace

TEST_CASE("ring and logs: all text is readable in an election, a commit and a partition") {
    HeadlessScreen screen;
    screen.fonts = app::shell::LoadFonts(1);
    for (const int servers : {3, 5, 7, 9}) {
        screen.Play("cluster " + std::to_string(servers) + "\nset latency 10ms\n");
        for (const char* scene : {"timeout S1\nrun 5ms\n", "run 100ms\nput x 1 to S1\nrun 25ms\n",
                                  "run 50ms\nisolate S1\nput y 2 to S1\nrun 18ms\n"}) {
            screen.Play(scene);
            for (const ThemeKind theme : kThemeKinds) {
                for (const raft::Language language : {raft::Language::kEnglish, kChinese}) {
                    INFO(servers, " servers, ", NameOf(theme), ", ", std::string(scene));
                    screen.ui.settings.theme = theme;
                    screen.ui.settings.language = language;
                    screen.Frame();
                    screen.ui.settings.dock_view =
                        screen.Layout().is_compact ? ViewById("logs") : ViewById("rules");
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
    const Vec2 nothing = screen.Layout().main_view.min + Vec2{30, 60};
    const std::vector<std::pair<Vec2, raft::course::Target>> rows{
        {ring.node_centers[2], {raft::course::TargetKind::kServer, 2, 0}},
        {QuestionTo(screen, 1), {raft::course::TargetKind::kMessage, first, 0}},
        {Lerp(ring.node_centers[2], ring.node_centers[3], 0.5F),
         {raft::course::TargetKind::kLink, 2, 3}}};
    for (const auto& [at, target] : rows) {
        screen.Click(at);
        CHECK(screen.ui.picture.selected_target == target);
        screen.Click(at, 1);
        CHECK(screen.ui.picture.menu_target == target);
        screen.ui.picture.menu_target = {};
    }
    screen.Click(nothing);
    CHECK(screen.ui.picture.selected_target == raft::course::Target{});
    screen.Click(nothing, 1);
    CHECK(screen.ui.picture.menu_target.kind == raft::course::TargetKind::kRing);
}

TEST_CASE("ring: a line dragged across links cuts them, but not those already cut") {
    HeadlessScreen screen;
    Show(screen, "cut S1 S5\n");
    const RingLayout ring = screen.Ring();
    // From above to below, just right of S5.
    const float x = ring.node_centers[4].x + ring.node_radius * 1.6F;
    const auto commands = ToScriptCommands(
        screen.Drag({x, ring.node_centers[0].y},
                    {x, Lerp(ring.node_centers[4], ring.node_centers[3], 0.35F).y}));
    CHECK(commands == std::vector<std::string>{"cut S2 S5", "cut S3 S5"});
    CHECK_FALSE(screen.ui.picture.cut_drag.has_value());
}

TEST_CASE("ring: dragging a server changes the layout, not the cluster, and can be reset") {
    HeadlessScreen screen;
    Show(screen, kLed);
    const RingLayout ring = screen.Ring();
    const Vec2 to = ring.area.center();
    CHECK(ToScriptCommands(screen.Drag(ring.node_centers[2], to)).empty());
    REQUIRE_FALSE(screen.ui.settings.custom_server_positions.empty());
    const RingLayout moved = screen.Ring();
    CHECK(Distance(moved.node_centers[2], to) < 2);
    CHECK(Distance(moved.node_centers[0], ring.node_centers[0]) < 2);
    const Rect stage = screen.Layout().main_view;
    ClickItem(screen, {stage.center(), stage.max}, {"###as-ring"});
    CHECK(screen.ui.settings.custom_server_positions.empty());
}

TEST_CASE("ring: a server dropped across a partition's line changes sides") {
    HeadlessScreen screen;
    Show(screen, kSplit);
    const RingLayout ring = screen.Ring();
    const Vec2 across = Lerp(ring.node_centers[1], ring.node_centers[0], 0.3F);
    Hold(screen, ring.node_centers[2], across);
    CHECK(screen.ShowsText("Release to join this side"));
    ImGui::GetIO().AddMouseButtonEvent(0, false);
    CHECK(ToScriptCommands(screen.Frame()) ==
          std::vector<std::string>{"heal S1 S3", "heal S2 S3", "cut S3 S4", "cut S3 S5"});
    CHECK(screen.ui.settings.custom_server_positions.empty());
    screen.Frame();

    // On its own side it returns to its place.
    CHECK(ToScriptCommands(screen.Drag(ring.node_centers[2], ring.node_centers[2] + Vec2{-40, -10}))
              .empty());
    CHECK(screen.Ring().node_centers == ring.node_centers);
}

TEST_CASE("ring: the last server to leave a part ends the partition") {
    HeadlessScreen screen;
    Show(screen, "isolate S1\n");
    const RingLayout ring = screen.Ring();
    const auto commands = ToScriptCommands(
        screen.Drag(ring.node_centers[0], Lerp(ring.node_centers[2], ring.node_centers[3], 0.3F)));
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
    PauseBetweenClicks();
    Hold(screen, at, at + aside * 50);
    CHECK(screen.ShowsText("Release to drop the message"));
    ImGui::GetIO().AddMouseButtonEvent(0, false);
    const raft::sim::MessageId second = screen.history.cluster().network().InFlight()[1]->id;
    CHECK(ToScriptCommands(screen.Frame()) ==
          std::vector<std::string>{"drop #" + std::to_string(second)});
    CHECK(screen.ui.settings.custom_server_positions.empty());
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
}

TEST_CASE("ring: a side says so if its leader cannot reach its majority") {
    HeadlessScreen screen;
    Show(screen, "timeout S1\nrun 100ms\npartition {S1 S2 S4} {S3 S5}\n");
    CHECK_FALSE(screen.ShowsTextOnStage("but not for"));
    Show(screen, "cut S2 -> S1\n");
    CHECK(screen.ShowsTextOnStage("3 of 5, but not for S1"));
}

TEST_CASE("ring: a side is marked if its running voters are a majority of its configuration") {
    HeadlessScreen screen;
    Show(screen, "cut S1 S2\ncut S3 -> S4\n");
    CHECK(screen.Ring().cuts.empty());
    Show(screen, "heal\npartition {S1 S3} {S2 S4 S5}\n");
    CHECK(screen.ShowsTextOnStage("No majority 2 of 5"));
    CHECK(screen.ShowsTextOnStage("Majority 3 of 5"));
    Show(screen, "crash S5\n");
    CHECK_FALSE(screen.ShowsTextOnStage("Majority"));
    // S5 is on that side, but cannot be heard.
    Show(screen, "restart S5\ncut S5 -> S2\ncut S5 -> S4\n");
    CHECK_FALSE(screen.ShowsTextOnStage("Majority"));
    // The heading would answer a question.
    screen.app_state.narration.state = Narration::State::kQuestion;
    Show(screen, "");
    CHECK_FALSE(screen.ShowsTextOnStage("ajority"));
}

TEST_CASE("ring: a side with a candidate is counted in the candidate's configuration") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 4 spare 1\nset membership single\n"
         "given S1 term 2 log [1:config{S1 S2 S3 S4} 1:config{S1 S2 S3 S4 S5}] commit 1\n"
         "given S2 term 2 vote S2 role leader log [1:config{S1 S2 S3 S4} 2] commit 2\n"
         "given S3 term 2 vote S2 log [1:config{S1 S2 S3 S4} 2] commit 2\n"
         "given S4 term 2 vote S2 log [1:config{S1 S2 S3 S4} 2] commit 2\n"
         "given S5 term 1 log [1:config{S1 S2 S3 S4} 1:config{S1 S2 S3 S4 S5}] commit 1\n"
         "partition {S1 S4 S5} {S2 S3}\ntimeout S1\nrun 1ms\nexpect S1 candidate\n");
    CHECK(screen.ShowsTextOnStage("Majority 3 of 5"));
    CHECK_FALSE(screen.ShowsTextOnStage("Not a member"));
}

TEST_CASE("ring: servers glide apart for a new one without touching, and then the window rests") {
    for (const std::string count : {"1", "3", "5"}) {
        CAPTURE(count);
        HeadlessScreen screen;
        Show(screen, "cluster " + count + "\n" + kLed);
        screen.Play("add S" + std::to_string(std::stoi(count) + 1) + "\n");
        int frames = 0;
        do {
            screen.Frame();
            const RingLayout& ring = LastRingLayout(screen.ui.script_view_state);
            for (Slot a = 0; a < ring.node_centers.size(); ++a) {
                for (Slot b = 0; b < a; ++b)
                    CHECK(Distance(ring.node_centers[a], ring.node_centers[b]) >
                          2 * ring.node_radius);
            }
        } while (screen.ui.needs_another_frame && ++frames < 100);
        CHECK((frames > 8 || count == "1"));
        CHECK(frames < 30);
    }
}

TEST_CASE("ring: an election moves no server") {
    HeadlessScreen screen;
    Show(screen, "set latency 10ms\n");
    const std::vector<Vec2> nodes = screen.Ring().node_centers;
    screen.Play("timeout S1\ntimeout S3\n");
    for (int step = 0; step < 12; ++step) {
        screen.Play("run 5ms\n");
        CHECK(screen.Ring().node_centers == nodes);
    }
}

TEST_CASE("ring: a removed server keeps its place, and is marked once its removal is committed") {
    HeadlessScreen screen;
    Show(screen, std::string(kLed) + "remove S3\nrun 1ms\n");
    const std::vector<Vec2> centers = screen.Ring().node_centers;
    CHECK_FALSE(screen.ShowsTextOnStage("Not a member"));
    Show(screen, "run 120ms\n");
    CHECK(screen.Ring().node_centers == centers);
    CHECK(screen.ShowsTextOnStage("Not a member"));
}

TEST_CASE("ring: a removed server fades, even if it was the leader") {
    for (const Slot slot : {0U, 2U}) {
        HeadlessScreen screen;
        screen.Play(std::string(kLed) + "remove S" + std::to_string(slot + 1) + "\nrun 120ms\n");
        RecordingCanvas paper;
        RingLayout ring;
        Record(screen, paper, ring);
        CHECK(paper.Count(ShapeKind::kDisc, kTheme.Term(0).fill) == (slot == 0 ? 4 : 3));
        for (const Shape& shape : paper.shapes()) {
            if (Distance(shape.bounds.center(), ring.node_centers[slot]) > 1) continue;
            CHECK((shape.color != kTheme.Term(0).fill && shape.color != kTheme.Term(0).outline));
        }
    }
}

TEST_CASE("ring: a new server is not called a follower before it is a voter") {
    HeadlessScreen screen;
    screen.Play("cluster 5\n" + std::string(kLed) + "put x 1\nrun 100ms\nadd S6\n");
    std::vector<std::string> titles;
    for (int i = 0; i < 200; ++i) {
        screen.Play("run 1ms\n");
        screen.Draw([&](const View& view) {
            const std::string title = ServerTitle(view, view.cluster.servers().back());
            if (titles.empty() || titles.back() != title) titles.push_back(title);
        });
    }
    CHECK(titles == std::vector<std::string>{"Joining", "Learner", "Follower"});
}

TEST_CASE("ring: a message disappears when it arrives") {
    HeadlessScreen screen;
    screen.Play("cluster 2\nset latency 10ms\ntimeout S1\nrun until delivered RequestVote S1 S2\n");
    for (const bool playing : {false, true}) {
        screen.app_state.playing = playing;
        RecordingCanvas paper;
        RingLayout ring;
        Record(screen, paper, ring);
        // The only message is the reply.
        CHECK(screen.ui.view_state.Of<PictureBoxes>().messages.size() == 1);
    }
}

TEST_CASE("ring: a large cluster has only the links of its leader") {
    for (const std::size_t servers : {3U, 5U, 6U, 9U, 15U}) {
        HeadlessScreen screen;
        screen.Play("cluster " + std::to_string(servers) + "\n");
        RecordingCanvas paper;
        RingLayout ring;
        Record(screen, paper, ring);
        const std::size_t all = servers * (servers - 1) / 2;
        CHECK(paper.Count(ShapeKind::kLine, kTheme.link_color) == (servers <= 6 ? all : 0));
        screen.Play(kLed);
        RecordingCanvas led;
        Record(screen, led, ring);
        CHECK(led.Count(ShapeKind::kLine, kTheme.link_color) == (servers <= 6 ? all : servers - 1));
    }
}

TEST_CASE("ring: a candidate shows its votes as marks, and so does the winner") {
    HeadlessScreen screen;
    screen.Play("cut S1 S2\ngiven S1 term 0\ngiven S4 term 1 vote S2\n" + std::string(kVoting));
    CHECK(TallyBeside(screen, 0) == "y..|..");
    screen.Play("latency S1 S5 20ms\ndrop RequestVote S1 -> S5\nrun 20ms\n");
    CHECK(TallyBeside(screen, 0) == "yy.|.n");
    Show(screen, "");
    CHECK(screen.ShowsTextOnStage("voted for S1"));
    screen.Play("cluster 3\nset latency 10ms\nisolate S3\ntimeout S1\nrun until leader S1\n");
    CHECK(TallyBeside(screen, 0) == "yy|.");
    screen.Play("isolate S1\n");
    CHECK(TallyBeside(screen, 0).empty());
}

TEST_CASE("ring: a leader's votes go away, and a no-op on demand does not bring them back") {
    for (const std::string noop : {"off", "on"}) {
        CAPTURE(noop);
        HeadlessScreen screen;
        screen.Play("cluster 3\nset noop " + noop +
                    "\nisolate S3\ntimeout S1\nrun until leader S1\n");
        CHECK(TallyBeside(screen, 0) == "yy|.");
        screen.Play("run 70ms\n");
        CHECK(TallyBeside(screen, 0).empty());
        screen.Play("get x from S1\nrun 10ms\nexpect log S1 [1]\n");
        screen.Draw([](const View& view) {
            const auto is_of_votes = [](const QuorumTally& tally) {
                return tally.title.starts_with("Votes");
            };
            CHECK(std::ranges::none_of(TalliesOf(view), is_of_votes));
        });
    }
}

TEST_CASE("ring: a tally counts as the changed rules do") {
    for (const auto& [bug, tally] : {std::pair{"election-quorum-2", "y.|..."},
                                     {"election-quorum-4", "y...|."},
                                     {"no-self-vote", "...|.."}}) {
        HeadlessScreen screen;
        screen.Play("cluster 5\nbreak " + std::string(bug) + "\ntimeout S1\n");
        const std::string expected = tally;
        CHECK(TallyBeside(screen, 0) == expected);
    }
}

TEST_CASE("ring: a joint configuration has two rows of votes") {
    HeadlessScreen screen;
    screen.Play("cluster 3\n" + std::string(kLed) +
                "put x 1\nrun 100ms\nisolate S2\nisolate S3\nremove S3\nrun 20ms\n"
                "crash S1\nrestart S1\ntimeout S1\nrun 5ms\n");
    CHECK(TallyBeside(screen, 0) == "y.|.y.|");
}

TEST_CASE("ring: cards for state machines and disks are drawn only on request") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\n" + std::string(kLed) + "put x 7\nrun 100ms\n");
    CHECK_FALSE(screen.ShowsTextOnStage("State machine"));
    screen.app_state.narration.visible_parts = {raft::sim::ScreenPart::kValues};
    screen.ui.layout = {};  // Logs on screen would have a column for them.
    RecordingCanvas paper;
    RingLayout ring;
    Record(screen, paper, ring);
    CHECK((paper.HasText("State machine") && paper.HasText("x=7")));
    screen.app_state.narration.visible_parts = {raft::sim::ScreenPart::kDisks};
    Show(screen, "set fsync 50ms\ntimeout S2\nrun 1ms\ncrash S3\n");
    CHECK(screen.ShowsTextOnStage("Memory 2 S2 1 1 Disk 1 S1 1"));
}

TEST_CASE("ring: serial numbers and session tables are drawn only on request") {
    using enum raft::sim::ScreenPart;
    HeadlessScreen screen;
    screen.app_state.narration.visible_parts = {kValues};
    Show(screen,
         "cluster 3\n" + std::string(kLed) + "set client-sessions on\nincrement n 5\nrun 200ms\n");
    CHECK_FALSE(screen.ShowsTextOnStage("#1"));
    screen.app_state.narration.visible_parts = {kValues, kSessions};
    Show(screen, "");
    CHECK(screen.ShowsTextOnStage("write n+=5 #1"));
    CHECK(screen.ShowsTextOnStage("Session C1: #1"));
}

TEST_CASE("ring: a follower shows how much of a snapshot it has received") {
    HeadlessScreen screen;
    screen.app_state.narration.visible_parts = {raft::sim::ScreenPart::kValues};
    Show(
        screen,
        "cluster 3\nset chunk 4\ngiven S1 term 1 vote S1 role leader log [1:x=3 1:y=7] snapshot 2\n"
        "heartbeat S1\nrun until sent InstallSnapshotReply S3 S1\n");
    CHECK(screen.ShowsTextOnStage("Partial snapshot: 4 B"));
}

TEST_CASE("ring: no client is omitted silently") {
    HeadlessScreen screen;
    Show(screen, std::string(kLed) + "get x from S4 mode local\nrun 1ms\n");
    for (int i = 2; i <= 6; ++i)
        screen.Play("get x from S" + std::to_string(i - 1) + " as C" + std::to_string(i) +
                    " mode local\n");
    Show(screen, "");
    CHECK(screen.ShowsTextOnStage("2 more clients"));
}

TEST_CASE("ring: a client's card shows its latest answer, also if that is to an earlier request") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\n" + std::string(kLed) +
                     "isolate S1\nput x 1 to S1\ntimeout S2\nrun 100ms\nput y 2 to S2\n"
                     "run 30ms\nheal\nrun 70ms\n");
    CHECK(screen.ShowsTextOnStage("C1: write x=1 overwritten"));
}

TEST_CASE("ring: a client that waits for one server and asks another shows both on its card") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\n" + std::string(kLed) +
             "isolate S1\nput x 1 to S1\ntimeout S2\nrun 100ms\nput y 2 to S2\nrun 100ms\n");
    CHECK(screen.ShowsTextOnStage("C1: write y=2 acknowledged write x=1 waiting (S1)"));
    Show(screen, "timeout S3\nrun 100ms\n");
    CHECK(screen.ShowsTextOnStage("C1: write y=2 acknowledged"));
}

TEST_CASE("ring: a client's card counts its waiting requests, and no others") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\n" + std::string(kLed) +
                     "load 100/s\nrun 300ms\ncrash S2\ncrash S3\nrun 90ms\n");
    const auto count =
        std::ranges::count_if(screen.history.cluster().requests(), &raft::sim::Request::waiting);
    REQUIRE(count > 3);
    CHECK(screen.ShowsTextOnStage("Client C1 " + std::to_string(count) + " writes waiting"));
    Show(screen, "get x from S1\nrun 1ms\n");
    CHECK(screen.ShowsTextOnStage("requests waiting"));
}

TEST_CASE("ring: labels that change in every frame do not stall the servers") {
    HeadlessScreen screen;
    Show(screen, kLed);
    screen.Play("add S6\n");
    for (int frame = 0; frame < 20; ++frame) {
        screen.Play(frame % 2 == 0 ? "clock S2 1.5\n" : "clock S2 1\n");
        screen.Frame();
    }
    const std::vector<Vec2> centers = LastRingLayout(screen.ui.script_view_state).node_centers;
    CHECK(centers == screen.Ring().node_centers);
}

TEST_CASE("ring: the legend is one click away, and lists what is on screen") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    const Rect stage = screen.Layout().main_view;
    ClickItem(screen, {stage.center(), stage.max}, {"###legend"});
    Show(screen, "");
    CHECK_FALSE(screen.ShowsText("A reply that says yes"));
    Show(screen, "run 10ms\n");
    CHECK(screen.ShowsText("A reply that says yes"));
    CHECK_FALSE(screen.ShowsText("RequestVote, with its candidate"));
    CHECK_FALSE(screen.ShowsText("InstallSnapshot, with its snapshot"));
    Show(screen, "cluster 3\n");
    CHECK_FALSE(screen.ShowsText("A reply that says yes"));
    screen.Press(ImGuiKey_Escape);
    CHECK_FALSE(screen.ui.IsOpen(Dialog::kLegend));
}

TEST_CASE("ring: only the message that is hovered or in focus is named") {
    HeadlessScreen screen;
    Show(screen, kVoting);
    CHECK_FALSE(screen.ShowsText("RequestVote: S1 to S3"));
    screen.MoveTo(QuestionTo(screen, 2));
    Show(screen, "");
    CHECK(screen.ShowsText("RequestVote: S1 to S3"));
    CHECK(screen.ShowsText("lastLogTerm=0"));
    screen.MoveTo({1, 1});
    // The request that caused the vote has been delivered.
    Show(screen, "run 6ms\n");
    CHECK(screen.ShowsText(", delivered"));
    CHECK_FALSE(screen.ShowsTextOnStage("RequestVote"));
}

TEST_CASE("ring: every message in flight is drawn, and stops before a cut") {
    for (const char* fault : {"cut S1 S2\n", "isolate S2\n"}) {
        HeadlessScreen screen;
        screen.Play("cluster 3\nset latency 10ms\n" + std::string(fault) +
                    "timeout S1\nrun 9500us\n");
        RecordingCanvas paper;
        RingLayout ring;
        Record(screen, paper, ring);
        CHECK(paper.Count(ShapeKind::kPolygon, kTheme.Term(0).outline) == 2);
        // The request to S2 was sent first.
        const Vec2 symbol = screen.ui.view_state.Of<PictureBoxes>().messages.at(0).center();
        for (const Lane& cut : ring.cuts) CHECK_FALSE(Crosses(cut, ring.node_centers[0], symbol));
        if (ring.cuts.empty())
            CHECK(Distance(symbol, ring.node_centers[0]) < Distance(symbol, ring.node_centers[1]));
    }
}

TEST_CASE(
    "ring: of the messages that a cut has stopped on one link, one is drawn, without a count") {
    HeadlessScreen screen;
    // A loss stays visible for a little longer than a flight.
    screen.Play("cluster 3\ntimeout S1\nrun 100ms\ncut S1 S2\nset latency 100ms\nrun 220ms\n");
    REQUIRE(screen.recent_events.lost_messages().size() >= 2);
    screen.app_state.focused_event = nullptr;
    RecordingCanvas paper;
    RingLayout ring;
    Record(screen, paper, ring);
    // A message that is still on its way to the cut shares the symbol of the lost ones.
    const auto is_on_other_link = [](const raft::sim::InFlightMessage* in_flight) {
        return in_flight->message.to != NodeAt(1);
    };
    CHECK(std::ssize(screen.ui.view_state.Of<PictureBoxes>().messages) ==
          std::ranges::count_if(screen.history.cluster().network().InFlight(), is_on_other_link) +
              1);
    const Color badge_text = MakeTheme(screen.ui.settings.theme).panel_fill;
    CHECK(std::ranges::count_if(paper.shapes(), [&](const Shape& shape) {
              return shape.color == badge_text && !shape.text.empty() &&
                     shape.text.find_first_not_of("0123456789") == std::string::npos;
          }) == 0);
}

TEST_CASE("ring: a client shows its request, its retries, its result and a stale read") {
    HeadlessScreen screen;
    Show(screen, "cluster 3\n" + std::string(kLed) + "put x 1\nrun 1ms\n");
    CHECK(screen.ShowsTextOnStage("write x=1 waiting"));
    Show(screen, "run 200ms\nisolate S3\nget x from S3 as C2 mode local\nrun 40ms\n");
    CHECK(screen.ShowsTextOnStage("C1: write x=1 acknowledged"));
    CHECK_FALSE(screen.ShowsTextOnStage("(stale)"));
    Show(screen, "put x 2\nrun 80ms\nget x from S3 as C2 mode local\nrun 40ms\n");
    CHECK(screen.ShowsTextOnStage("(stale)"));
    Show(screen, "set client-retry on\ncrash S2\nput x 3\nrun 310ms\n");
    CHECK(screen.ShowsTextOnStage("write x=3 retry"));
}

TEST_CASE("ring: a lease counts down between inputs, and a clock rate other than 1 is shown") {
    HeadlessScreen screen;
    Show(screen,
         "cluster 3\nset checkquorum on\nset latency 1ms\ngiven S1 term 1 vote S1 role leader\n"
         "heartbeat S1\nrun 20ms\n");
    CHECK(screen.ShowsTextOnStage("Lease: 100 ms"));
    CHECK_FALSE(screen.ShowsTextOnStage("Clock rate"));
    Show(screen, "clock S2 1.5\n");
    CHECK(screen.ShowsTextOnStage("Clock rate: 1.5"));
}

TEST_CASE("ring: in a large cluster, the hovered server shows its name and links") {
    HeadlessScreen screen;
    Show(screen, "cluster 51\n");
    const int before = screen.Vertices();
    screen.MoveTo(screen.Ring().node_centers[30]);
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
        for (const std::size_t placed_count : {0U, 2U}) {
            screen.ui.settings.custom_server_positions.assign(placed_count, {0.5F, 0.5F});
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
        screen.ui.settings.stage_view = static_cast<ViewKind>(i);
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
    const std::string text =
        many.First(ShapeKind::kText, MakeTheme(ThemeKind::kLight).bug_banner).text;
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
        const bool link = shape.kind == ShapeKind::kLine && shape.color == kTheme.link_color;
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
        ImGui::Begin("###test", nullptr, kBareWindowFlags);
        screen.Draw([&](const View& view) {
            View plain = view;
            plain.shows_controls = false;
            plain.UpdatePicture();
            DrawRing(plain, area);
            server = LastRingLayout(screen.ui.script_view_state).node_centers[0];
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
    CHECK(screen.ui.settings.custom_server_positions.empty());
}

TEST_CASE("ring: without the logs, the leader shows the acknowledgements of its last entry") {
    HeadlessScreen screen;
    screen.Play("cluster 5\n" + std::string(kLed) +
                "partition {S1 S2} {S3 S4 S5}\n"
                "put x 1 to S1\nrun 60ms\n");
    screen.ui.settings.dock_view = ViewById("rules");
    CHECK(TallyBeside(screen, 0) == "yy.|..");
    Show(screen, "");
    CHECK_FALSE(screen.ShowsTextOnStage("entry 1"));
}

TEST_CASE("ring: a lesson names a delivered message only if its page asks for that") {
    HeadlessScreen screen;
    screen.app_state.narration.kind = RunKind::kCourseLesson;
    screen.app_state.narration.state = Narration::State::kWaiting;
    screen.app_state.narration.visible_parts = {{raft::sim::ScreenPart::kRing}};
    screen.app_state.narration.subjects = {raft::sim::ScreenPart::kCheck};
    Show(screen, "set latency 10ms\nisolate S3\nisolate S4\nisolate S5\ntimeout S1\nrun 25ms\n");
    CHECK(screen.ShowsText("RequestVote reply"));
    screen.app_state.narration.subjects.clear();
    Show(screen, "run 1ms\n");
    CHECK_FALSE(screen.ShowsText("RequestVote reply"));
}

TEST_CASE("ring: the fields of a rejection have the hint only if the leader uses it") {
    for (const std::string backoff : {"fast", "naive"}) {
        HeadlessScreen screen;
        Show(screen, "cluster 2\nset latency 10ms\nset backoff " + backoff +
                         "\ngiven S1 term 4 vote S1 role leader log [1 3 3]\n"
                         "given S2 term 4 log [1 2 2]\nheartbeat S1\n"
                         "run until delivered AppendEntriesReply S2 S1\n");
        CHECK(screen.ShowsText("prevLogIndex=3"));
        CHECK(screen.ShowsText("conflictTerm=2") == (backoff == "fast"));
        CHECK(screen.ShowsText("conflictIndex=2") == (backoff == "fast"));
    }
}

TEST_CASE("ring: a few held messages stand in line in their sender's half, and more are counted") {
    HeadlessScreen screen;
    screen.Play("cluster 2\nhold RequestVote\n");
    for (std::size_t count = 1; count <= 5; ++count) {
        screen.Play("timeout S1\nrun 20ms\n");
        RecordingCanvas paper;
        RingLayout ring;
        Record(screen, paper, ring);
        const std::vector<Rect>& symbols = screen.ui.view_state.Of<PictureBoxes>().messages;
        CHECK((count <= 2 ? symbols.size() == count : !symbols.empty()));
        CHECK((count <= 3 || paper.HasText(std::to_string(count))));
        for (const Rect& box : symbols) {
            CHECK(Distance(box.center(), ring.node_centers[0]) <
                  Distance(box.center(), ring.node_centers[1]));
        }
    }
}

TEST_CASE("ring: an entry in flight shows its command, and its term if that is an earlier one") {
    for (const std::string term : {"1", "2"}) {
        HeadlessScreen screen;
        screen.Play("cluster 2\nset latency 10ms\ngiven S1 term 2 vote S1 role leader log [" +
                    term + ":x=7]\ngiven S2 term 2\nheartbeat S1\n");
        screen.Play(term == "1" ? "run 25ms\n" : "run 5ms\n");  // An old entry follows a rejection.
        RecordingCanvas paper;
        screen.Draw([&](const View& view) {
            PaintMessages(view, paper, RingSceneOf(view, paper, kPaper));
        });
        const auto command = std::ranges::find(paper.shapes(), "x=7", &Shape::text);
        REQUIRE(command != paper.shapes().end());
        CHECK(std::prev(command)->text == (term == "1" ? "term 1" : ""));
        CHECK_FALSE(paper.HasText(term));
    }
}

TEST_CASE("logs: a configuration is called C_new until a log that has it replaces it") {
    // Returns the names of S2's configurations, if S1 has `entries` after the first of them.
    const auto names_with = [](const std::string& entries) {
        HeadlessScreen screen;
        screen.Play(
            "cluster 3\ngiven S2 term 1 log [1:config{S1 S2} 1:config{S1 S2 S3}]\n"
            "given S1 term 2 log [1:config{S1 S2} " +
            entries + "]\n");
        std::string names;
        RecordingCanvas paper;
        screen.DrawOn(paper, [&](const View& view) {
            const raft::Node& node = view.cluster.server(raft::NodeId{2}).node();
            names = CellOf(view, node, 1).short_label + " " + CellOf(view, node, 2).short_label;
        });
        return names;
    };
    CHECK(names_with("") == "C_old C_new");
    CHECK(names_with("2:x=1 2:config{S1 S2}->{S1}") == "C_old C_new");
    CHECK(names_with("1:config{S1 S2 S3} 2:config{S1 S2 S3}->{S1 S3}") == "C_old C_old");
}

TEST_CASE("ring: a first configuration entry is named by what it changes, in every log") {
    const auto names_after = [](const std::string& cluster, const std::string& change) {
        HeadlessScreen screen;
        screen.Play(cluster + "\nset noop on\nset membership single\ntimeout S1\nrun 90ms\n" +
                    change + "\nrun 200ms\n");
        std::set<std::string> names;
        RecordingCanvas paper;
        screen.DrawOn(paper, [&](const View& view) {
            for (const raft::sim::Server& server : view.cluster.servers())
                names.insert(CellOf(view, server.node(), 2).label);
        });
        return names;
    };
    CHECK(names_after("cluster 1 learners 2", "promote S2") == std::set<std::string>{"{S1 S2}"});
    CHECK(names_after("cluster 2 spare 1", "add S3") == std::set<std::string>{"learner S3"});
}

TEST_CASE("ring: old client cards are left out") {
    HeadlessScreen screen;
    Show(screen, "cluster 9\ntimeout S1\nrun until leader\nput x 1\nrun until answered\n");
    CHECK(screen.ShowsTextOnStage("acknowledged"));
    const std::vector<Vec2> centers = screen.Ring().node_centers;
    Show(screen, "run 600ms\n");
    CHECK_FALSE(screen.ShowsTextOnStage("acknowledged"));
    CHECK(screen.Ring().node_centers == centers);
}

TEST_CASE("ring: InstallSnapshot carries the block that then arrives in the follower's log") {
    HeadlessScreen screen;
    Show(screen, std::string("cluster 3\nhold election timers\n") + kLed +
                     "crash S3\nput x 1\nrun 100ms\nsnapshot S1\nrun 20ms\nrestart S3\n"
                     "run until sent InstallSnapshot S1 S3\nrun 4ms\n");
    RecordingCanvas paper;
    screen.app_state.focused_event = nullptr;
    screen.Draw(
        [&](const View& view) { PaintMessages(view, paper, RingSceneOf(view, paper, kPaper)); });
    CHECK(paper.HasText("snapshot"));
    CHECK(paper.HasText("≤1"));
    const auto has_block = [&] {
        RecordingCanvas logs;
        screen.Draw([&](const View& view) {
            const raft::Node& node = view.cluster.server(NodeAt(2)).node();
            DrawLog(view, logs, node, {.column_count = 4, .column_pitch = 100, .cell_height = 40});
        });
        return logs.HasTextWith("snapshot") && logs.HasTextWith("x=1");
    };
    CHECK_FALSE(has_block());
    screen.Play("run until delivered InstallSnapshot S1 S3\n");
    CHECK(has_block());
}

TEST_CASE("ring: on a phone it is round") {
    for (const float height : {165.0F, 215.0F}) {
        for (const std::string count : {"3", "5"}) {
            CAPTURE(height);
            CAPTURE(count);
            HeadlessScreen screen;
            screen.ui.settings.reduced_motion = true;
            screen.Play("cluster " + count +
                        "\ntimeout S1\nrun until delivered RequestVote S1 S2\n");
            RecordingCanvas paper;
            screen.DrawOn(paper, [&](const View& view) {
                DrawRing(view, {{0, 0}, {390, height}});
            });
            const RingLayout& ring = LastRingLayout(screen.ui.script_view_state);
            const std::vector<Vec2>& centers = ring.node_centers;
            Vec2 middle{};
            for (const Vec2 p : centers)
                middle = middle + p * (1 / static_cast<float>(centers.size()));
            for (const Vec2 p : centers)
                CHECK(Distance(p, middle) == doctest::Approx(Distance(centers[0], middle)));
            // Discs that have grown for their text are exactly three radii apart.
            const float spacing = Distance(centers[0], centers[1]) / ring.node_radius;
            CHECK((spacing > 3 || spacing == doctest::Approx(3)));
        }
    }
}

}  // namespace render::views::ring_test
