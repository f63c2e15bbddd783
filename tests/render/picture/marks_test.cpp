// Steps through runs, and tests that each mark of the picture tells the truth: the outlines of
// entries, the highlight, the tally, the state machines, the messages and the legend.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "raft/sim/history/stepping.h"
#include "render/dialogs/dialogs.h"
#include "render/picture/logs/log_scene.h"
#include "render/picture/ring/ring_scene.h"
#include "render/state/view_kinds.h"
#include "tests/render/picture/random_commands.h"
#include "tests/render/recording_canvas.h"
#include "tests/screen/frame_text.h"
#include "tests/seeds.h"

namespace render::views::marks_test {

namespace {

using raft::Index;
using raft::sim::Server;
using raft::sim::StepSize;

const Theme kTheme = MakeTheme(ThemeKind::kLight);
constexpr Rect kRingArea{{0, 0}, {720, 520}};
constexpr Rect kLogsArea{{720, 0}, {1280, 520}};
const std::string kFixedTiming = "set latency 7ms\nhold election timers\n";
const std::string kLed = kFixedTiming + "timeout S1\nrun 100ms\nput y 1\nrun 90ms\n";

// The ring and the logs, side by side.
struct Picture {
    RecordingCanvas paper{};
    RingScene ring{};
    LogScene logs{};

    explicit Picture(const View& view, const Rect& logs_area = kLogsArea) {
        ring = RingSceneOf(view, paper, kRingArea);
        LogMotion still;
        logs = LogSceneOf(view, paper, logs_area, still).value();
        PaintCluster(view, paper, ring);
        PaintMessages(view, paper, ring);
        PaintLogRows(view, paper, logs);
        PaintLogFooter(view, paper, logs, logs_area.max.x);
    }

    [[nodiscard]] bool IsHighlighted(Vec2 point) const {
        return std::ranges::any_of(paper.shapes(), [&](const Shape& shape) {
            return shape.kind == ShapeKind::kFill && shape.color == kTheme.change_fill &&
                   shape.bounds.Contains(point);
        });
    }
    // Returns the shapes whose centers are in `box`.
    [[nodiscard]] std::vector<Shape> ShapesIn(const Rect& box, ShapeKind kind) const {
        std::vector<Shape> found;
        for (const Shape& shape : paper.shapes()) {
            if (shape.kind == kind && box.Contains(shape.bounds.center())) found.push_back(shape);
        }
        return found;
    }
    [[nodiscard]] Rect StateBox(const PlacedLog& log) const {
        const Vec2 corner{logs.state_left, log.row_layout.top_left.y};
        return {corner, corner + Vec2{logs.state_width, log.row_layout.cell_height}};
    }
    // Returns the words in `box`, and checks that they fit its width.
    [[nodiscard]] std::string TextIn(const Rect& box) const {
        std::string text;
        for (const Shape& shape : ShapesIn(box, ShapeKind::kText)) {
            CHECK_MESSAGE((shape.bounds.min.x >= box.min.x && shape.bounds.max.x <= box.max.x),
                          shape.text);
            text += (text.empty() ? "" : " ") + shape.text;
        }
        return text;
    }
};

// Returns the boxes of the entries that have a cell, by index.
std::map<Index, Rect> CellsOf(const PlacedLog& placed) {
    const LogRowLayout& row = placed.row_layout;
    const raft::Log& log = placed.server->node().log();
    std::map<Index, Rect> cells;
    for (Index index = std::max(row.first_index, log.first_index()); index <= log.last_index();
         ++index) {
        if (!IsInBand(row, index)) cells[index] = CellRect(kTheme, row, index);
    }
    return cells;
}

// A screen that remembers the cluster before each step, as a session does.
struct SteppedScreen : HeadlessScreen {
    raft::sim::Cluster earlier{};

    SteppedScreen() { ui.settings.stage_view = ViewById("logs"); }

    void Act(const std::string& command) {
        earlier = history.cluster();
        TryToPlay(*this, command);
        Tell(StepSize::kRound);
    }
    void Step(StepSize size = StepSize::kRound) {
        earlier = history.cluster();
        const raft::sim::ForwardStep forward(history, size);
        while (!forward.IsComplete(history, nullptr) && history.StepEvent()) {
            recent_events.Add(history.cluster().events());
            history.ClearEvents();
        }
        Tell(size);
    }
    void Tell(StepSize size) {
        TellStep(size);
        app_state.earlier_cluster = &earlier;
    }
    void StepUntilCommit(Index index) {
        for (int i = 0; i < 30 && s1().commit_index() < index; ++i) Step();
        REQUIRE(s1().commit_index() == index);
    }
    [[nodiscard]] const raft::Node& s1() const { return history.cluster().servers()[0].node(); }

    // Reads the tallies from the picture. A server is "[S1]" if counted, and "*" is the highlight.
    std::string Tallies() {
        std::string text;
        Draw([&](const View& view) {
            const Picture picture(view);
            for (const Shape& shape : picture.ShapesIn(picture.logs.tally_box, ShapeKind::kText)) {
                if (shape.text.empty()) continue;
                if (!text.empty()) text += " ";
                text += shape.color == kTheme.panel_fill ? "[" + shape.text + "]" : shape.text;
                if (picture.IsHighlighted(shape.bounds.center())) text += "*";
            }
        });
        return text;
    }
};

// Calls `check` after each action and each step of random runs, with the legend open.
void ForEachRandomStep(const std::function<void(const View&, const Picture&)>& check) {
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(Scaled(15), 15); ++seed) {
        std::mt19937_64 random(seed);
        const std::uint64_t server_count = 3 + seed % 5;
        std::string script = "cluster " + std::to_string(server_count) +
                             (seed % 3 == 0 ? " extended" : "") + "\nseed " + std::to_string(seed) +
                             "\ntimeout S1\nrun 120ms\n";
        SteppedScreen screen;
        screen.Play(script);
        screen.ui.Open(Dialog::kLegend);
        const auto draw = [&] {
            INFO(script);
            ImGui::NewFrame();
            screen.Draw([&](const View& view) { check(view, Picture(view)); });
            ImGui::Render();
            NullBackend::AcknowledgeTextures();
        };
        for (int turn = 0; turn < 5; ++turn) {
            std::istringstream commands("put y " + std::to_string(turn) + "\n" +
                                        RandomStep(random, server_count));
            for (std::string line; std::getline(commands, line) && !line.starts_with("run");) {
                script += line + "\n";
                screen.Act(line);
                draw();
            }
            for (int step = 0; step < 9; ++step) {
                const bool is_small = seed % 4 == 3;
                script += is_small ? "(small step) " : "(step) ";
                screen.Step(is_small ? StepSize::kInput : StepSize::kRound);
                draw();
            }
        }
    }
}

const Server& Earlier(const View& view, const Server& server) {
    return view.app_state.earlier_cluster->server(server.id());
}

std::size_t YesCount(const QuorumTally& tally) {
    return static_cast<std::size_t>(
        std::ranges::count(tally.voters, raft::VoteResponse::kYes, &QuorumTally::Voter::answer));
}

// Returns the mark that the legend must list for `message`.
LegendMark ExpectedMark(const SceneMessage& message) {
    using enum LegendMark;
    if (message.message == nullptr) return kClientMessage;
    const raft::MessageBody& body = message.message->body;
    if (const auto* const append = std::get_if<raft::AppendEntries>(&body))
        return append->entries.empty() ? kHeartbeat : kEntries;
    if (const auto* const vote = std::get_if<raft::RequestVote>(&body))
        return vote->is_pre_vote ? kPreVote : kVoteRequest;
    if (std::holds_alternative<raft::InstallSnapshot>(body)) return kSnapshot;
    if (std::holds_alternative<raft::ReadIndex>(body)) return kReadIndex;
    if (std::holds_alternative<raft::TimeoutNow>(body)) return kTimeoutNow;
    return message.symbol.is_success ? kYes : kNo;
}

// Returns whether `picture` has each of the marks that can be recognized in it.
std::map<LegendMark, bool> MarksIn(const Picture& picture) {
    using enum LegendMark;
    const RecordingCanvas& paper = picture.paper;
    std::map<LegendMark, bool> marks{
        {kChange, std::ranges::count(paper.shapes(), kTheme.change_fill, &Shape::color) > 0},
        {kTally, !picture.ShapesIn(picture.logs.tally_box, ShapeKind::kText).empty()},
        {kCrashed, paper.Count(ShapeKind::kDisc, kTheme.down_fill) > 0},
        {kTimer, paper.Count(ShapeKind::kArc, kTheme.timer_color) > 0},
        {kShadedRow, paper.Count(ShapeKind::kFill, kTheme.down_fill) > 0},

        {kComparison, picture.logs.comparison.has_value()},
        {kCut, !picture.ring.layout.cuts.empty()}};
    for (const LegendMark mark :
         {kVoteRequest, kPreVote,     kEntries,      kHeartbeat,   kSnapshot,
          kReadIndex,   kTimeoutNow,  kYes,          kNo,          kClientMessage,
          kLostMessage, kHeldMessage, kMessageCount, kDashedEntry, kSolidEntry,
          kCommitIndex, kClient,      kPaused,       kViolation,   kConflict})
        marks[mark] = false;
    for (const SceneLink& link : picture.ring.links) marks[kCut] |= link.is_cut_forward;
    for (const SceneLabel& label : picture.ring.labels)
        marks[kClient] |= label.content.latest_request != nullptr;
    for (const SceneMessage& message : picture.ring.messages) {
        marks[ExpectedMark(message)] = true;
        marks[kLostMessage] |= !message.is_in_flight && !message.is_stopped;
        marks[kMessageCount] |=
            message.placement.count > 1 && !message.is_stopped && message.is_in_flight;
    }
    for (const PlacedLog& log : picture.logs.logs) {
        const raft::Node& node = log.server->node();
        marks[kSnapshotBlock] |= node.log().base().index >= log.row_layout.first_index;
        marks[kCommitIndex] |= node.commit_index() > 0;
        for (const auto& [index, box] : CellsOf(log))
            marks[index <= node.commit_index() ? kSolidEntry : kDashedEntry] = true;
    }
    return marks;
}

}  // namespace

// ---- Commitment and the highlight ----

TEST_CASE("marks: no entry looks committed on a server that does not know it") {
    int unaware_count = 0;
    ForEachRandomStep([&](const View& view, const Picture& picture) {
        for (const PlacedLog& log : picture.logs.logs) {
            const raft::Node& node = log.server->node();
            for (const auto& cell : CellsOf(log)) {
                const Index index = cell.first;
                INFO("S", raft::Number(node.id()), ", entry ", index);
                const bool is_known = index <= node.commit_index();
                unaware_count += !is_known && view.cluster.IsCommitted(node.log(), index);
                const std::vector<Shape> outlines =
                    picture.ShapesIn(cell.second, ShapeKind::kStroke);
                REQUIRE_FALSE(outlines.empty());
                // This includes the outline of a comparison, but not the rim of the highlight.
                for (const Shape& outline : outlines)
                    CHECK((outline.dashed == !is_known || outline.color == kTheme.change_outline));
            }
        }
    });
    CHECK(unaware_count > 50);
}

TEST_CASE("marks: a commitIndex in a band parts its solid outline from its dashed one") {
    for (int commit = 1; commit <= 20; ++commit) {
        CAPTURE(commit);
        SteppedScreen screen;
        screen.Play("given S1 term 2 log [1 1 1 1 1 1 2 2 2 2 2 2 2 2 2 2 2 2 2 2] commit " +
                    std::to_string(commit) + "\n");
        screen.Draw([&](const View& view) {
            const Picture picture(view);
            REQUIRE(picture.logs.has_bands());
            Rect row = picture.StateBox(picture.logs.logs[0]);
            row.min.x = picture.logs.entries_left();
            row.max.x = kLogsArea.max.x;
            std::vector<Shape> bars = picture.ShapesIn(row, ShapeKind::kFill);
            std::erase_if(bars, [](const Shape& shape) { return shape.color != kTheme.text; });
            REQUIRE(bars.size() == 1);
            for (const Shape& outline : picture.ShapesIn(row, ShapeKind::kStroke))
                CHECK(outline.dashed == (outline.bounds.center().x > bars[0].bounds.center().x));
        });
    }
}

TEST_CASE("highlight: an entry or a state machine has it exactly if the step has changed it") {
    std::set<std::string> seen;
    ForEachRandomStep([&](const View& view, const Picture& picture) {
        for (const PlacedLog& log : picture.logs.logs) {
            const raft::Node& now = log.server->node();
            const Server& earlier = Earlier(view, *log.server);
            const raft::Node& before = earlier.node();
            INFO("S", raft::Number(now.id()));
            for (const auto& [index, box] : CellsOf(log)) {
                const bool is_new = index > before.log().base().index &&
                                    before.log().TermAt(index) != now.log().TermAt(index);
                const bool is_saved = before.saved_index() < index && index <= now.saved_index();
                const bool is_committed =
                    before.commit_index() < index && index <= now.commit_index();
                CHECK(picture.IsHighlighted(box.center()) == (is_new || is_saved || is_committed));
                seen.insert(is_new ? "new" : is_committed ? "committed" : "same");
            }
            if (const Index base = now.log().base().index; base >= log.row_layout.first_index)
                CHECK(picture.IsHighlighted(CellRect(kTheme, log.row_layout, base).center()) ==
                      (base != before.log().base().index));
            const bool has_new_values =
                log.server->state_machine().values() != earlier.state_machine().values();
            const auto fills = picture.ShapesIn(picture.StateBox(log), ShapeKind::kFill);
            CHECK((std::ranges::count(fills, kTheme.change_fill, &Shape::color) > 0) ==
                  has_new_values);
            if (has_new_values) seen.insert("applied");
        }
    });
    CHECK(seen.size() == 4);
}

TEST_CASE("highlight: a server has it, once, exactly if the step has changed its role or term") {
    ForEachRandomStep([&](const View& view, const Picture& picture) {
        if (picture.ring.layout.detail_level != DetailLevel::kFull) return;
        for (const SceneServer& disc : picture.ring.servers) {
            const Server& server = view.cluster.servers()[disc.slot];
            const Server& earlier = Earlier(view, server);
            const Vec2 center = disc.placement.center;
            const std::vector<Shape> lines = picture.ShapesIn(
                Rect{center, center}.Inset(-0.6F * disc.placement.radius), ShapeKind::kText);
            const std::string old_title =
                ServerTitle(*view.app_state.earlier_cluster, earlier, view.translator);
            const std::string old_term = "term " + std::to_string(earlier.node().current_term());
            const auto fills = picture.ShapesIn(Rect{center, center}.Inset(-disc.placement.radius),
                                                ShapeKind::kFill);
            CHECK(std::ranges::count(fills, kTheme.change_fill, &Shape::color) ==
                  (lines.at(1).text != old_title || lines.at(2).text != old_term ? 1 : 0));
        }
    });
}

TEST_CASE("highlight: it covers no text and no part of a log") {
    ForEachRandomStep([&](const View& /*view*/, const Picture& picture) {
        const std::vector<Shape>& shapes = picture.paper.shapes();
        for (auto highlight = shapes.begin(); highlight != shapes.end(); ++highlight) {
            if (highlight->color != kTheme.change_fill) continue;
            const auto covered = std::find_if(shapes.begin(), highlight, [&](const Shape& shape) {
                // The line's height includes room above and below the letters.
                if (!shape.text.empty())
                    return shape.bounds.Inset(0.2F * shape.bounds.height())
                        .Overlaps(highlight->bounds);
                if (shape.color == kTheme.change_outline) return false;
                const bool is_mark = shape.kind == ShapeKind::kStroke || shape.color == kTheme.text;
                return is_mark && kLogsArea.Contains(shape.bounds.center()) &&
                       shape.bounds.Inset(1).Overlaps(highlight->bounds);
            });
            CHECK_MESSAGE((covered == highlight), covered->text, " at ", covered->bounds.min.x,
                          ", ", covered->bounds.min.y);
        }
    });
}

TEST_CASE("highlight: there is none at rest, or during a question") {
    SteppedScreen screen;
    const auto has_highlight = [&] {
        bool found = false;
        screen.Draw(
            [&](const View& view) { found = MarksIn(Picture(view)).at(LegendMark::kChange); });
        return found;
    };
    screen.Play(kLed + "run 200ms\n");
    screen.Step();
    CHECK_FALSE(has_highlight());
    for (const char* const command :
         {"cut S2 S3", "isolate S4", "heal", "put x 1", "snapshot S2", "crash S5"}) {
        screen.Act(command);
        CHECK_MESSAGE(has_highlight(), std::string(command));
    }
    screen.app_state.narration.state = Narration::State::kQuestion;
    CHECK_FALSE(has_highlight());
}

// ---- Messages ----

TEST_CASE(
    "messages: where Step stops in the demonstrations, none hides another or a server's text") {
    int stop_count = 0;
    const auto check = [&](const View& view, const Rect& area) {
        RecordingCanvas paper;
        const RingScene ring = RingSceneOf(view, paper, area);
        PaintCluster(view, paper, ring);
        for (const SceneMessage& message : ring.messages) {
            for (const SceneMessage& other : ring.messages)
                CHECK_MESSAGE((&other == &message || !other.box.Inset(1).Overlaps(message.box)),
                              raft::NameOf(message.symbol.type), " at ", message.box.min.x, ", ",
                              message.box.min.y);
            for (const SceneMessage& later : ring.messages) {
                if (later.lane.from != message.lane.from || later.lane.to != message.lane.to ||
                    later.id <= message.id || later.fraction > message.fraction)
                    continue;
                CHECK(Dot(message.box.center() - later.box.center(), message.placement.direction) >
                      -0.5F);
            }
            // It may step aside for another, but can still be told to belong to its link.
            if (message.message != nullptr && !message.is_stopped) {
                const Lane link = LinkOf(ring.layout, SlotOf(view.cluster, message.message->from),
                                         SlotOf(view.cluster, message.message->to));
                CHECK(DistanceTo(link, message.box.center()) < 2 * ring.layout.node_radius);
            }
            for (const Shape& shape : paper.shapes()) {
                // The line's height includes room above and below the letters.
                const Rect ink = shape.bounds.Inset(0.2F * shape.bounds.height());
                CHECK_MESSAGE((shape.text.empty() || !ink.Overlaps(message.box)), shape.text);
            }
        }
        stop_count += 1;
    };
    for (const auto& demo : std::filesystem::directory_iterator("tests/paper/demos")) {
        std::ostringstream script;
        script << std::ifstream(demo.path()).rdbuf();
        SteppedScreen screen;
        screen.Play(script.str());
        const Micros end = screen.history.now();
        screen.history.SeekToTime(0);
        while (screen.history.now() < end) {
            screen.Step();
            // The cluster's area on a phone, and in windows of 1280x720 and 1920x1080.
            for (const Vec2 size : {Vec2{390, 330}, Vec2{720, 470}, Vec2{1080, 780}}) {
                INFO(demo.path().stem().string(), " at ", screen.history.now(), ", width ", size.x);
                screen.Draw([&](const View& view) { check(view, {{}, size}); });
            }
        }
    }
    CHECK(stop_count > 300);
}

TEST_CASE_FIXTURE(SteppedScreen, "messages: one of each kind is named, while time stands still") {
    const auto names = [&] {
        std::multiset<std::string> found;
        Draw([&](const View& view) {
            for (const SceneMessage& message : Picture(view).ring.messages) {
                if (!message.name.text.empty()) found.insert(message.name.text);
            }
        });
        return found;
    };
    Play(kFixedTiming + "timeout S1\nrun 3ms\n");
    CHECK(names() == std::multiset<std::string>{"RequestVote"});
    Play("run 7ms\n");
    CHECK(names() == std::multiset<std::string>{"vote"});
    app_state.playing = true;
    CHECK(names().empty());
}

// ---- The tally ----

TEST_CASE("tally: in random runs, each win and each commit shows a majority that really exists") {
    int win_count = 0;
    int commit_count = 0;
    ForEachRandomStep([&](const View& view, const Picture& picture) {
        for (const Server& server : view.cluster.servers()) {
            const raft::Node& now = server.node();
            const raft::Node& before = Earlier(view, server).node();
            const bool has_won = now.leading() != nullptr && before.leading() == nullptr;
            const bool has_committed = before.leading() != nullptr &&
                                       now.current_term() == before.current_term() &&
                                       now.commit_index() > before.commit_index();
            if ((!has_won && !has_committed) || now.configuration().voters.size() == 1) continue;
            ++(has_won ? win_count : commit_count);
            CHECK(std::ranges::count(picture.logs.tallies, now.id(), &QuorumTally::counter) > 0);
            for (const QuorumTally& tally : picture.logs.tallies) {
                if (tally.counter != now.id()) continue;
                INFO(TallyText(view, tally));
                CHECK(2 * YesCount(tally) > tally.voters.size());
                for (std::size_t i = 0; i < YesCount(tally); ++i) {
                    const raft::Node& voter = view.cluster.server(tally.voters[i].id).node();
                    if (voter.current_term() > now.current_term()) continue;
                    CHECK((has_won ? voter.voted_for() == now.id()
                                   : voter.saved_index() >= now.commit_index()));
                }
            }
        }
    });
    CHECK((win_count > 5 && commit_count > 20));
}

TEST_CASE_FIXTURE(SteppedScreen,
                  "tally: it names the voters, and stays through the win and the commit") {
    Play(kFixedTiming + "crash S2\n");
    Act("timeout S1");
    CHECK(Tallies() == "Votes for S1 [S1]* S2 S3 S4 S5 1 of 5");
    Step();  // The votes are on their way.
    CHECK(Tallies() == "Votes for S1 [S1] S2 S3 S4 S5 1 of 5");
    Step();
    REQUIRE(s1().leading() != nullptr);
    CHECK(Tallies() == "Votes for S1 [S1] [S3]* [S4]* S2 S5 3 of 5");
    Step();
    CHECK(Tallies() == "");
    Act("put x 1 to S1");
    StepUntilCommit(1);
    CHECK(Tallies() == "S1 knows entry 1 is on [S1] [S3]* [S4]* S2 S5 3 of 5");
    Step();
    CHECK(Tallies() == "S1 knows entry 1 is on [S1] [S3] [S4] [S5]* S2 4 of 5");
    Step();
    CHECK(Tallies() == "");
}

TEST_CASE_FIXTURE(SteppedScreen,
                  "tally: it stays through a joint commit, and that of a removed leader") {
    Play("cluster 3\n" + kLed);
    Act("change {S2 S3}");
    StepUntilCommit(2);
    REQUIRE_FALSE(s1().configuration().joint());
    CHECK(Tallies() ==
          "S1 knows entry 2 is on C old [S1] [S2]* [S3]* 3 of 3 C new [S2]* [S3]* 2 of 2");
    StepUntilCommit(3);
    REQUIRE(s1().leading() == nullptr);
    CHECK(Tallies() == "S1 knows entry 3 is on [S2]* [S3]* 2 of 2");
}

TEST_CASE_FIXTURE(SteppedScreen, "tally: a removed voter's copy is not new after the commit") {
    Play("cluster 3\n" + kLed);
    Act("change {S1 S3}");
    StepUntilCommit(2);
    earlier = history.cluster();
    CHECK(Tallies() == "S1 knows entry 2 is on C old [S1] [S2] [S3] 3 of 3 C new [S1] [S3] 2 of 2");
}

TEST_CASE_FIXTURE(SteppedScreen,
                  "tally: the pre-votes stay in the step in which they begin an election") {
    Play("cluster 3\nset prevote on\n" + kFixedTiming + "crash S2\n");
    Act("timeout S1");
    CHECK(Tallies() == "Pre-votes for S1 [S1]* S2 S3 1 of 3");
    for (int i = 0; i < 2; ++i) Step();
    CHECK(Tallies() == "Pre-votes for S1 [S1] [S3]* S2 2 of 3 Votes for S1 [S1]* S2 S3 1 of 3");
    Step();
    CHECK(Tallies() == "Votes for S1 [S1] S2 S3 1 of 3");
}

TEST_CASE_FIXTURE(SteppedScreen, "tally: a new candidate has its own vote before that is durable") {
    Play("cluster 3\nset fsync 1ms\ntimeout S1\n");
    REQUIRE(s1().candidate_votes()->ResponseOf(s1().id()) == raft::VoteResponse::kNone);
    CHECK(Tallies() == "Votes for S1 [S1] S2 S3 1 of 3");
}

TEST_CASE_FIXTURE(SteppedScreen,
                  "tally: of two waiting entries, it counts the one with a new copy") {
    Play(kLed + "crash S3\ncrash S4\ncrash S5\nput y 1 to S1\nput z 1 to S1\n");
    const auto match = [&] { return s1().leading()->ProgressOf(NodeAt(1))->match_index; };
    for (int i = 0; i < 5 && match() < 2; ++i) Step();
    REQUIRE(s1().log().last_index() == 3);
    CHECK(Tallies() == "S1 knows entry 2 is on [S1] [S2]* S3 S4 S5 2 of 5");
}

// ---- State machines ----

TEST_CASE_FIXTURE(SteppedScreen,
                  "state: a long key keeps its value, and a crashed server shows none") {
    Play(kLed + "put averyveryverylongkey 7 to S1\nrun 200ms\nsnapshot S2\ncrash S2\n");
    Draw([&](const View& view) {
        const Picture picture(view, kLogsArea);
        CHECK(picture.TextIn(picture.StateBox(picture.logs.logs[0])).find("…=7") !=
              std::string::npos);
        CHECK(picture.TextIn(picture.StateBox(picture.logs.logs[1])) == "down");
    });
}

TEST_CASE("state: the column and a snapshot shorten with many keys, and say that they do") {
    for (const int key_count : {1, 2, 3, 5, 9, 26}) {
        SteppedScreen screen;
        std::string state = " term 1 log [";
        std::string latest;
        for (int i = 0; i < key_count; ++i) {
            latest = std::string(1, static_cast<char>('a' + i)) + "=7";
            state += " 1:" + latest;
        }
        const std::string last = std::to_string(key_count);
        state += "] commit " + last;
        screen.Play("given S1" + state + "\ngiven S2" + state + " snapshot " + last +
                    "\nrun 1ms\n");
        for (const Vec2 size : {Vec2{560, 340}, Vec2{900, 500}, Vec2{360, 160}}) {
            screen.Draw([&](const View& view) {
                const Picture picture(view, {kLogsArea.min, kLogsArea.min + size});
                const std::string column = picture.TextIn(picture.StateBox(picture.logs.logs[0]));
                Rect row = picture.StateBox(picture.logs.logs[1]);
                row.max.x = std::exchange(row.min.x, picture.logs.entries_left());
                const std::string block = picture.TextIn(row);
                INFO(key_count, " keys, width ", size.x, ": ", column, " | ", block);
                const auto omitted_count = key_count - std::ranges::count(column, '=');
                CHECK(column.ends_with(omitted_count == 0 ? latest : latest + " …"));
                const auto shown_count = std::ranges::count(block, '=');
                CHECK_FALSE(block.empty());
                CHECK((shown_count > 0 || size.x < 400));
                const bool tells_of_more = block.find("…") != block.npos;
                CHECK(tells_of_more == (shown_count > 0 && shown_count < key_count));
            });
        }
    }
}

TEST_CASE_FIXTURE(SteppedScreen, "state: only the value that has changed is highlighted") {
    Play(kLed);
    Act("put z 2 to S1");
    StepUntilCommit(2);
    Draw([&](const View& view) {
        const Picture picture(view);
        const auto texts =
            picture.ShapesIn(picture.StateBox(picture.logs.logs[0]), ShapeKind::kText);
        REQUIRE(texts.size() == 2);
        for (const Shape& text : texts)
            CHECK(picture.IsHighlighted(text.bounds.center()) == (text.text == "z=2"));
    });
}

TEST_CASE("marks: a highlighted label has a margin around its words") {
    int label_count = 0;
    ForEachRandomStep([&](const View& view, const Picture& picture) {
        const float font_size = picture.ring.layout.label_font_size;
        for (const SceneLabel& label : picture.ring.labels) {
            const RingLabel::Line& line = label.content.lines.front();
            if (!line.has_changed || line.tally || !line.cells.empty()) continue;
            RecordingCanvas paper;
            DrawRingLabel(view, paper, label.content, font_size, label.box, label.column_widths);
            const Rect highlight = paper.First(ShapeKind::kFill, kTheme.change_fill).bounds;
            const Rect words = paper.First(ShapeKind::kText, kTheme.text).bounds;
            CHECK(words.min.x - highlight.min.x > font_size / 3);
            label_count += 1;
        }
    });
    CHECK(label_count > 10);
}

// ---- Messages and the legend ----

TEST_CASE_FIXTURE(SteppedScreen, "marks: after a heartbeat, the leader shows who has answered") {
    Play(kLed + "crash S2\ncrash S5\nrun 100ms\n");
    for (int i = 0; i < 2; ++i) Step();
    Draw([&](const View& view) { CHECK(Picture(view).paper.HasText("by S3 S4")); });
    Draw([&](const View& view) { CHECK(Picture(view).paper.HasText("cannot reach S2 S5")); });
}

TEST_CASE("marks: each message lies on its own link, and points at its receiver") {
    bool was_at_rest = false;
    ForEachRandomStep([&](View view, const Picture& /*picture*/) {
        view.style.spreads_messages = !std::exchange(was_at_rest, !was_at_rest);
        const Picture picture(view);
        const RingLayout& ring = picture.ring.layout;
        for (const SceneMessage& one : picture.ring.messages) {
            RecordingCanvas paper;
            MessagePlacement alone = one.placement;
            alone.count = 1;
            const Rect box = DrawMessage(paper, kTheme, one.symbol, alone);
            const auto head = std::ranges::find(paper.shapes(), ShapeKind::kPolygon, &Shape::kind);
            REQUIRE(head != paper.shapes().end());
            const Vec2 tip = head->corners.at(0);
            CHECK_FALSE(box.Contains(tip));
            const Vec2 arrow = DirectionOn({box.center(), tip}, 0);
            CHECK(Dot(arrow, DirectionOn(one.lane, one.fraction)) > 0.99F);
            // What a partition stops has one path to the cut, whoever its receiver is.
            if (one.message == nullptr ||
                view.cluster.network().IsCut(one.message->from, one.message->to))
                continue;
            const Lane link{ring.node_centers[SlotOf(view.cluster, one.message->from)],
                            ring.node_centers[SlotOf(view.cluster, one.message->to)]};
            CHECK(Dot(arrow, DirectionOn(link, 0)) > 0.99F);
            // At rest, it steps aside only if other messages fill its link.
            const auto is_in_the_way = [&](const SceneMessage& other) {
                return &other != &one &&
                       ClipSegment(link.from, link.to, other.box.Inset(-box.width() / 2));
            };
            if (view.style.spreads_messages &&
                std::ranges::any_of(picture.ring.messages, is_in_the_way))
                continue;
            CHECK(DistanceTo(link, box.center()) <= 0.5F);
        }
    });
}

TEST_CASE_FIXTURE(SteppedScreen, "marks: a client's envelope lies on the line to its card") {
    Play(kLed + "put x 1 to S1\nrun 1ms\n");
    Draw([&](const View& view) {
        const RingScene ring = Picture(view).ring;
        const auto envelope = std::ranges::find(ring.messages, nullptr, &SceneMessage::message);
        REQUIRE(envelope != ring.messages.end());
        const Vec2 server = ring.layout.node_centers[0];
        const Lane line{NearestIn(ring.labels.back().box, server), server};
        CHECK(DistanceTo(line, envelope->box.center()) < 0.5F);
        CHECK(Dot(envelope->placement.direction, DirectionOn(line, 0)) > 0.999F);
    });
}

TEST_CASE("legend: in random runs, it has the marks that are on screen, and no others") {
    std::set<LegendMark> seen;
    ForEachRandomStep([&](const View& view, const Picture& picture) {
        for (const auto& [mark, is_drawn] : MarksIn(picture)) {
            const int number = static_cast<int>(mark);
            CHECK_MESSAGE(IsShown(view, mark) == is_drawn, "mark ", number);
            if (is_drawn) seen.insert(mark);
        }
    });
    CHECK(seen.size() >= 20);
}

TEST_CASE("legend: each mark has a row of its own") {
    HeadlessScreen screen;
    screen.Frame();
    screen.ui.Open(Dialog::kLegend);
    std::set<std::string> texts;
    for (int mark = -1; mark <= static_cast<int>(LegendMark::kShadedRow); ++mark) {
        RecordingCanvas paper;
        screen.DrawOn(paper, [&](const View& view) {
            if (mark >= 0) NoteShown(view, static_cast<LegendMark>(mark));
            DrawLegendDialog(view, {1280, 720});
        });
        std::string text;
        for (const app::DrawnWord& word : app::ReadFrameText().words) text += word.text;
        CHECK_MESSAGE(texts.insert(text).second, "mark ", mark, ": ", text);
    }
}

}  // namespace render::views::marks_test
