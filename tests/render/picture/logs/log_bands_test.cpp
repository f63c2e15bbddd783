// Tests the layout of long logs on generated states, how it moves, and how an entry is selected.
#include <doctest/doctest.h>

#include <algorithm>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "raft/explain/captions/state_caption.h"
#include "raft/sim/history/stepping.h"
#include "raft/sim/types/print.h"
#include "render/picture/logs/log_scene.h"
#include "render/state/view_kinds.h"
#include "tests/render/picture/random_commands.h"
#include "tests/render/recording_canvas.h"
#include "tests/seeds.h"

namespace render::views::log_bands_test {

namespace {

using raft::Index;

const Theme kTheme = MakeTheme(ThemeKind::kLight);
constexpr Rect kArea{{0, 0}, {560, 340}};
const std::string kLong = "cluster 3\ntimeout S1\nrun 50ms\nload 200/s for 1s\nrun 1100ms\n";

LogScene SceneOf(HeadlessScreen& screen, LogMotion& motion) {
    LogScene scene;
    RecordingCanvas metrics;
    screen.Draw(
        [&](const View& view) { scene = LogSceneOf(view, metrics, kArea, motion).value(); });
    return scene;
}

// Returns the ends of the first range that `sentence` names by its indexes, or else the index of
// the first command that it names.
std::set<Index> IndexesNamedIn(const std::string& sentence, const raft::sim::Cluster& cluster) {
    static const std::regex kName(R"((?:entries|entry|index) (\d+)(?: to (\d+))?|(v=\d+))");
    std::smatch match;
    if (!std::regex_search(sentence, match, kName)) return {};
    if (match[2].matched) return {std::stoul(match[1]), std::stoul(match[2])};
    if (match[1].matched) return {std::stoul(match[1])};
    std::set<Index> indexes;
    for (const raft::sim::Server& server : cluster.servers()) {
        const raft::Log& log = server.node().log();
        for (Index index = log.first_index(); index <= log.last_index(); ++index) {
            if (raft::sim::PrintEntryContent(log.At(index)) == match[3]) indexes.insert(index);
        }
    }
    // A retry can put a command into the logs twice.
    return indexes.size() == 1 ? indexes : std::set<Index>{};
}

bool IsInSomeLog(const raft::sim::Cluster& cluster, Index index) {
    return std::ranges::any_of(cluster.servers(), [&](const raft::sim::Server& server) {
        return index >= server.node().log().first_index() &&
               index <= server.node().log().last_index();
    });
}

// Every index has its own place within the room for the entries, and different ends differ.
void CheckColumns(const LogScene& scene) {
    const LogRowLayout& row = scene.row;
    REQUIRE(row.first_index + row.column_count > scene.last_index);
    CHECK(row.columns.front().left == 0);
    CHECK(scene.entries_left() + row.columns.back().left <= scene.right + 0.01F);
    for (std::size_t i = 0; i + 1 < row.columns.size(); ++i) {
        const LogColumn& column = row.columns[i];
        const Index length = row.columns[i + 1].first_index - column.first_index;
        CHECK(column.left < column.right);
        CHECK((column.is_band() || length == 1));
        const Index middle = column.first_index + length / 2;
        CHECK(IndexAt(row, CellRect(kTheme, row, middle).center().x) == middle);
    }
    for (const PlacedLog& a : scene.logs) {
        for (const PlacedLog& b : scene.logs) {
            const Index shorter =
                std::max(a.server->node().log().last_index(), row.first_index - 1);
            const Index longer = b.server->node().log().last_index();
            if (shorter < longer)
                CHECK(ColumnLeftX(row, longer + 1) - ColumnLeftX(row, shorter + 1) > 0.5F);
        }
    }
}

// Each row is painted as far as its log reaches, and its bar stands after its commitIndex.
void CheckRows(const View& view, const LogScene& scene) {
    RecordingCanvas paper;
    PaintLogRows(view, paper, scene);
    CHECK(paper.shapes().size() < 250 * scene.logs.size());
    for (const PlacedLog& placed : scene.logs) {
        const LogRowLayout& row = placed.row_layout;
        const raft::Node& node = placed.server->node();
        const Rect line{row.top_left - Vec2{1, 0},
                        {scene.right + 1, row.top_left.y + row.cell_height}};
        const auto is_entry_fill = [](Color color) {
            return std::ranges::count(kTheme.term_hues, color, &TermHue::fill) > 0;
        };
        float right = 0;
        int bar_count = 0;
        for (const Shape& shape : paper.shapes()) {
            if (shape.kind != ShapeKind::kFill || !line.Contains(shape.bounds.center())) continue;
            if (is_entry_fill(shape.color)) right = std::max(right, shape.bounds.max.x);
            if (shape.color != kTheme.text) continue;
            bar_count += 1;
            CHECK(shape.bounds.center().x ==
                  doctest::Approx(ColumnLeftX(row, node.commit_index() + 1)));
        }
        CHECK(bar_count == (node.commit_index() > 0 && node.commit_index() + 1 >= row.first_index));
        if (!node.log().empty() && node.saved_index() == node.log().last_index())
            CHECK(right == doctest::Approx(CellRect(kTheme, row, node.log().last_index()).max.x));
    }
}

// Returns how many of the indexes that the caption names were checked in a layout with bands.
int CheckLayouts(HeadlessScreen& screen) {
    const raft::sim::Cluster& cluster = screen.history.cluster();
    const std::string sentence = screen.step.sentence.empty()
                                     ? raft::explain::DescribeState(cluster).english()
                                     : screen.step.sentence.english();
    std::set<Index> named = IndexesNamedIn(sentence, cluster);
    std::erase_if(named, [&](Index index) { return !IsInSomeLog(cluster, index); });
    int checked_count = 0;
    for (const Vec2 size : {Vec2{360, 220}, Vec2{560, 340}, Vec2{900, 520}}) {
        INFO("width ", size.x, ": ", sentence);
        screen.Draw([&](const View& view) {
            RecordingCanvas metrics;
            LogMotion still;
            const LogScene scene = LogSceneOf(view, metrics, {{}, size}, still).value();
            CheckColumns(scene);
            CheckRows(view, scene);
            for (const Index index : named) CHECK_FALSE(IsInBand(scene.row, index));
            const Index selected = screen.ui.picture.selected_target.secondary_id;
            if (IsInSomeLog(cluster, selected)) CHECK_FALSE(IsInBand(scene.row, selected));
            if (scene.has_bands()) checked_count += static_cast<int>(named.size());
        });
    }
    return checked_count;
}

// A window with the logs of `kLong` on the stage.
struct LongLogs : HeadlessScreen {
    LongLogs() {
        ui.settings.reduced_motion = true;
        ui.settings.stage_view = ViewById("logs");
        Play(kLong);
        for (int i = 0; i < 2; ++i) Frame();
    }
    [[nodiscard]] LogScene Scene() {
        LogScene scene;
        RecordingCanvas metrics;
        LogMotion still;
        const Rect area = Layout().main_view;
        Draw([&](const View& view) { scene = LogSceneOf(view, metrics, area, still).value(); });
        return scene;
    }
    // Returns a point in the band of S1's log.
    [[nodiscard]] Vec2 InBand() const { return Layout().main_view.min + Vec2{200, 80}; }
    [[nodiscard]] Index selected_index() const { return ui.picture.selected_target.secondary_id; }
};

}  // namespace

TEST_CASE(
    "bands: in random runs, the whole log is in sight, and what the caption names is a cell") {
    int checked_count = 0;
    for (std::uint64_t seed = 0; seed < std::max<std::uint64_t>(Scaled(14), 14); ++seed) {
        std::mt19937_64 random(seed);
        const std::uint64_t server_count = 3 + seed % 7;
        HeadlessScreen screen;
        std::string script = "seed " + std::to_string(seed) + "\ncluster " +
                             std::to_string(server_count) + "\ntimeout S1\nrun 120ms\n";
        screen.Play(script);
        for (int turn = 0, value = 0; turn < 6; ++turn) {
            std::string commands = "load 400/s for " + std::to_string(20 + random() % 300) +
                                   "ms\n" + RandomStep(random, server_count);
            for (auto count = random() % 12; count > 0; --count)
                commands += "put v " + std::to_string(++value) + " at-once\n";
            script += commands;
            INFO(script);
            TryToPlay(screen, commands);
            screen.ui.picture.selected_target = {TargetKind::kEntry, 0,
                                                 random() % 2 * (random() % 200)};
            for (int step = 0; step < 10; ++step) {
                const raft::sim::ForwardStep forward(screen.history, raft::sim::StepSize::kRound);
                while (!forward.IsComplete(screen.history, nullptr) && screen.history.StepEvent()) {
                    screen.recent_events.Add(screen.history.cluster().events());
                    screen.history.ClearEvents();
                }
                screen.TellStep();
                checked_count += CheckLayouts(screen);
            }
        }
    }
    CHECK(checked_count > 300);
}

TEST_CASE("bands: two leaders have cells where their logs part, and where they end") {
    HeadlessScreen screen;
    std::string common;
    for (int i = 0; i < 20; ++i) common += " 1:x=1";
    std::string old_log = common;
    std::string new_log = common;
    for (int i = 0; i < 30; ++i) old_log += " 1:x=2", new_log += " 2:y=1 2:y=2";
    screen.Play("cluster 2\ngiven S1 term 1 log [" + old_log + "]\ngiven S2 term 2 log [" +
                new_log + "]\n");
    LogMotion still;
    const LogScene scene = SceneOf(screen, still);
    for (const Index index : {21U, 50U, 80U}) CHECK_FALSE(IsInBand(scene.row, index));
    for (const Index index : {1U, 35U, 60U}) CHECK(IsInBand(scene.row, index));
}

TEST_CASE("bands: at every width, a snapshot gives its last index at most once") {
    HeadlessScreen screen;
    screen.Play("cluster 1\ntimeout S1\nload 1000/s for 101ms\nrun 200ms\nsnapshot S1\n");
    for (int turn = 0; turn < 12; ++turn) {
        screen.Play("load 1000/s for " + std::to_string(1 << turn / 2) + "ms\nrun 100ms\n");
        for (const float width : {260.0F, 360.0F, 560.0F}) {
            RecordingCanvas paper;
            screen.Draw([&](const View& view) {
                LogMotion still;
                PaintLogRows(view, paper,
                             LogSceneOf(view, paper, {{}, {width, 340}}, still).value());
            });
            CHECK(std::ranges::count_if(paper.shapes(), [](const Shape& shape) {
                      return shape.text.find("≤") != shape.text.npos;
                  }) <= 1);
        }
    }
}

TEST_CASE("bands: in Play, ten quick writes fold no entry between two cells") {
    HeadlessScreen screen;
    screen.Play("cluster 5\ntimeout S1\nrun 50ms\n");
    screen.app_state.playing = true;
    for (int step = 0; step < 60; ++step) {
        screen.Play(step % 4 == 0 && step < 40 ? "put x 1\nrun 1ms\n" : "run 1ms\n");
        screen.Draw([&](View view) {
            const raft::Node& leader = view.cluster.servers()[0].node();
            view.subject.named_entries = {leader.commit_index(), leader.commit_index()};
            RecordingCanvas metrics;
            LogMotion still;
            const LogScene scene = LogSceneOf(view, metrics, {{}, {360, 340}}, still).value();
            for (Index index = 2; index <= leader.log().last_index(); ++index)
                CHECK((IsInBand(scene.row, index - 1) || !IsInBand(scene.row, index)));
        });
    }
}

TEST_CASE("bands: under load, cells glide to the left only, and everything comes to rest") {
    HeadlessScreen screen;
    screen.Play("cluster 3\ntimeout S1\nrun 50ms\nload 100/s for 400ms\n");
    LogMotion motion;
    LogScene before = SceneOf(screen, motion);
    motion.elapsed_seconds = 1.0F / 60;
    const auto end_x = [](const LogScene& scene, Index last_index) {
        const LogRowLayout& row = scene.logs[1].row_layout;
        return ColumnLeftX(row, last_index + 1) - row.end_lag;
    };
    for (int frame = 0; frame < 1100; ++frame) {
        const raft::Node earlier = screen.history.cluster().servers()[1].node();
        screen.Play("run 500us\n");
        const raft::Node& node = screen.history.cluster().servers()[1].node();
        const LogScene scene = SceneOf(screen, motion);
        const float step_max = scene.row.column_pitch * 0.4F;
        for (Index index = 1; index <= before.last_index; ++index) {
            const float step = ColumnLeftX(scene.row, index) - ColumnLeftX(before.row, index);
            CHECK((step > -step_max && step < 1));
        }
        CHECK(std::abs(end_x(scene, node.log().last_index()) -
                       end_x(before, earlier.log().last_index())) < step_max);
        CHECK(scene.row.columns.size() < 24);
        CHECK(scene.entries_left() + scene.row.columns.back().left <= scene.right + 0.01F);
        before = scene;
    }
    LogMotion still;
    REQUIRE(before.has_bands());
    CHECK_FALSE(motion.is_moving);
    CHECK(before.row.columns == SceneOf(screen, still).row.columns);
}

TEST_CASE("bands: a log that grows in every frame still has open cells") {
    HeadlessScreen screen;
    screen.Play("cluster 3\ntimeout S1\nrun 50ms\nload 100/s\n");
    LogMotion motion{.elapsed_seconds = 1.0F / 60};
    for (int frame = 0; frame < 120; ++frame) {
        screen.Play("run 17ms\n");
        const LogScene scene = SceneOf(screen, motion);
        if (frame >= 60) CHECK(ColumnHolding(scene.row.columns, scene.last_index).openness > 0.8F);
    }
}

TEST_CASE("bands: naming the entries that a log has lost moves no column") {
    HeadlessScreen screen;
    screen.Play(kLong + "isolate S1\nput x 1 to S1\ntimeout S2\nrun 100ms\nput y 1 to S2 as C2\n" +
                "run 100ms\nheal\nrun until S1 commit 201\n");
    LogMotion still;
    const LogScene scene = SceneOf(screen, still);
    REQUIRE(scene.logs[0].row_layout.earlier.log != nullptr);
    CHECK(scene.entries_left() + scene.row.columns.back().left == doctest::Approx(scene.right));
}

TEST_CASE_FIXTURE(LongLogs,
                  "bands: a click makes an entry a cell, and the wheel or a drag moves by one") {
    Click(InBand());
    const Index index = selected_index();
    REQUIRE(ui.picture.selected_target.kind == TargetKind::kEntry);
    REQUIRE((index > 20 && index < 180));
    CHECK_FALSE(IsInBand(Scene().row, index));
    for (int i = 0; i < 4; ++i) {
        ImGui::GetIO().AddMouseWheelEvent(0, -0.25F);
        Frame();
    }
    CHECK(selected_index() == index + 1);
    const LogScene scene = Scene();
    const Vec2 cell{CellRect(kTheme, scene.row, index + 1).center().x, InBand().y};
    Drag(cell, cell - Vec2{scene.row.column_pitch * 0.7F, 0});
    CHECK(selected_index() == index);
}

TEST_CASE_FIXTURE(LongLogs, "logs: the card that says why not follows the selected entry") {
    Click(InBand());
    Play("isolate S1\nput x 1 to S1\nput x 2 to S1\nrun 10ms\n");
    Frame();
    Click({CellRect(kTheme, Scene().row, 202).center().x, InBand().y});
    REQUIRE(ui.why_not_goal);
    const auto select_previous = [&] {
        ImGui::GetIO().AddMouseWheelEvent(0, 1);
        for (int i = 0; i < 2; ++i) Frame();
    };
    select_previous();
    CHECK(ui.why_not_goal.value().index == 201);
    select_previous();
    CHECK(selected_index() == 200);
    CHECK_FALSE(ui.why_not_goal);
}

TEST_CASE("logs: in a low window, a second tally changes neither the rows nor the columns") {
    HeadlessScreen screen({1216, 648});  // The default window on a screen of 1280x720.
    screen.ui.settings.reduced_motion = true;
    const auto scene_after = [&](const std::string& commands) {
        screen.Play(commands);
        screen.Frame();
        const Rect area = screen.Layout().logs;
        RecordingCanvas metrics;
        LogMotion still;
        LogScene scene;
        screen.Draw(
            [&](const View& view) { scene = LogSceneOf(view, metrics, area, still).value(); });
        return scene;
    };
    const LogScene one =
        scene_after("cluster 5\ntimeout S1\nrun 50ms\nisolate S1\nput x 1 to S1\nrun 20ms\n");
    const LogScene two = scene_after("timeout S2\n");
    REQUIRE(two.tallies.size() == 2);
    CHECK(two.row.cell_height == doctest::Approx(one.row.cell_height));
    CHECK(two.row.column_pitch == doctest::Approx(one.row.column_pitch));
}

TEST_CASE_FIXTURE(LongLogs, "bands: Tab reaches the logs, and the arrow keys then move by one") {
    for (int i = 0; i < 60 && ui.picture.selected_target.kind != TargetKind::kEntry; ++i) {
        Press(ImGuiKey_Tab);
        Press(ImGuiKey_RightArrow);
    }
    CHECK(ui.picture.selected_target == Target{TargetKind::kEntry, 0, 200});
    for (const Index index : {199U, 198U}) {
        Press(ImGuiKey_LeftArrow);
        CHECK(selected_index() == index);
    }
}

TEST_CASE("bands: on a phone, selecting an entry leaves the logs on screen") {
    HeadlessScreen screen({390, 844});
    screen.Play(kLong);
    screen.ui.settings.dock_view = ViewById("logs");
    screen.Frame();
    screen.Click(screen.Layout().tabbed_panel.min + Vec2{120, 70});
    CHECK(screen.ui.picture.selected_target.kind == TargetKind::kEntry);
    CHECK(Shows(screen.ui, ViewById("logs")));
}

}  // namespace render::views::log_bands_test
