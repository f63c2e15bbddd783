// Tests what a viewer sees during Play, and that a paused picture shows only its moment.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "app/core/runs/run_text.h"
#include "app/export/images/offscreen.h"
#include "app/shell/dispatch.h"
#include "raft/sim/commands/history_commands.h"
#include "render/state/view_kinds.h"
#include "tests/app/helpers.h"
#include "tests/play_viewer.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/seeds.h"

namespace app::play_test {

namespace {

using raft::kMillisecond;
using raft::sim::StepSize;

void CheckIsSteady(const PlayViewer& viewer) {
    CHECK(viewer.longest_freeze() == 0);
    CHECK(viewer.longest_move() <= 12);
    CHECK(viewer.shortest_headline() >= 0.5);
}

std::vector<std::string> TextsOf(const std::vector<PlayViewer::ShownText>& shown) {
    std::vector<std::string> texts(shown.size());
    std::ranges::transform(shown, texts.begin(), &PlayViewer::ShownText::text);
    return texts;
}

core::LoadedScript AsSandbox(const std::string& text) {
    core::LoadedScript script = ScriptOf(text);
    script.kind = core::RunKind::kSandbox;
    return script;
}

// A window with its own state of the interface.
class Window {
  public:
    Window(const std::string& script, views::ViewKind tab) : workspace(AsSandbox(script)) {
        workspace.run().document().FinishScript();
        Draw();
        ui.settings.dock_view = tab;
    }

    void Do(const views::Intent& intent) {
        shell::Dispatch(intent, workspace, ui, {});
        workspace.FinishWork();
        Draw();
    }
    void Type(const std::string& command) { Do(views::RunCommandText{command}); }
    void PlayAndPause(int frame_count) {
        Do(views::Play{});
        for (int i = 0; i < frame_count; ++i) {
            workspace.Advance(3 * kFrame);
            Draw();
        }
        Do(views::Pause{});
    }

    // Returns the window once it has come to rest. The answer to the last command is not a part of
    // the picture.
    exports::Image AtRest() {
        core::Document& document = workspace.run().document();
        if (!document.notice().at) document.MarkNoticeOutdated();
        for (int i = 0; i < 3 || (ui.needs_another_frame && i < 50); ++i) Draw();
        CHECK_FALSE(ui.needs_another_frame);
        return renderer_.Rasterize();
    }

    core::Workspace workspace;
    views::UiState ui{};

  private:
    void Draw() { renderer_.Frame(workspace, ui, 0.05F); }

    exports::OffscreenRenderer renderer_{{1280, 720}};
};

bool LookAlike(std::uint32_t a, std::uint32_t b) {
    constexpr int kTolerance = 8;
    for (; a != b; a >>= 8U, b >>= 8U) {
        if (std::abs(static_cast<int>(a & 0xFFU) - static_cast<int>(b & 0xFFU)) > kTolerance)
            return false;
    }
    return true;
}

// Returns the bounds of the pixels that differ in the rows [`top`, `bottom`), or "". A difference
// must be two pixels wide, because the edge of a glyph depends on its place in the font atlas.
std::string Difference(const exports::Image& a, const exports::Image& b, float top = 0,
                       float bottom = 720) {
    std::optional<render::Rect> bounds;
    for (auto y = static_cast<std::size_t>(top); y < static_cast<std::size_t>(bottom); ++y) {
        for (std::size_t x = 0; x + 1 < 1280; ++x) {
            const std::size_t i = y * 1280 + x;
            if (LookAlike(a.pixels[i], b.pixels[i]) || LookAlike(a.pixels[i + 1], b.pixels[i + 1]))
                continue;
            const render::Vec2 at{static_cast<float>(x), static_cast<float>(y)};
            bounds = Union(bounds.value_or(render::Rect{at, at}), {at, at});
        }
    }
    if (!bounds) return "";
    const auto text = [](render::Vec2 at) {
        return std::to_string(std::lround(at.x)) + ", " + std::to_string(std::lround(at.y));
    };
    return "from " + text(bounds->min) + " to " + text(bounds->max);
}

std::string RandomAction(const raft::sim::Cluster& cluster, std::mt19937& random) {
    const std::string server = "S" + std::to_string(1 + random() % 5);
    const std::string leader = cluster.leader() ? raft::PrintServer(*cluster.leader()) : server;
    const std::string value = std::to_string(random() % 100);
    const std::vector<std::string> actions{"put x " + value,
                                           "put y " + value + " to " + server + " as C2",
                                           "put z " + value,
                                           "get x as C3",
                                           "crash " + leader,
                                           "crash " + server,
                                           "restart " + server,
                                           "restart " + server,
                                           "isolate " + leader,
                                           "partition {S1 S2} {S3 S4 S5}",
                                           "heal",
                                           "heal",
                                           "set loss 20%",
                                           "load 40/s for 200ms",
                                           "snapshot " + leader};
    return actions[random() % actions.size()];
}

// Does one thing that leaves the run paused. Returns what it was.
std::string DoAtRandom(Window& window, std::mt19937& random) {
    const auto choice = random() % 16;
    if (choice < 5) {
        std::string action = RandomAction(window.workspace.run().cluster(), random);
        window.Type(action);
        return action;
    }
    if (choice < 10) {
        window.Do(views::SetSpeed{raft::explain::kSpeedPresets[random() % 5]});
        window.PlayAndPause(static_cast<int>(1 + random() % 25));
        return "Play";
    }
    const std::pair<const char*, views::Intent> others[] = {
        {"Step", views::StepForward{}},
        {"Step", views::StepForward{}},
        {"Small step", views::StepForward{StepSize::kInput}},
        {"Back", views::StepBack{}},
        {"Back", views::StepBack{}},
        {"Undo", raft::sim::Command(raft::sim::Undo{})}};
    window.Do(others[choice - 10].second);
    return others[choice - 10].first;
}

// The seeds take turns through the tabs.
views::ViewKind TabFor(std::uint32_t seed) {
    constexpr const char* kTabs[] = {"rules", "events",  "server",  "diagram",  "roles",
                                     "terms", "members", "clients", "internals"};
    return views::FindViewById(kTabs[seed % std::size(kTabs)]).value();
}

}  // namespace

TEST_CASE("play: an election, a write and a failover are quick, and the picture is steady") {
    double failovers_under_load = 0;
    for (const int seed : {1, 2, 3, 4}) {
        CAPTURE(seed);
        PlayViewer viewer(seed);
        CHECK(viewer.WatchElection() < 4.4);
        viewer.WatchSimulated(70 * kMillisecond);
        const double write = viewer.WatchWrite();
        CHECK(write > 2);  // Four flights.
        CHECK(write < 3.8);
        viewer.WatchSimulated(70 * kMillisecond);
        CHECK(viewer.WatchFailover() < 7.3);
        CheckIsSteady(viewer);

        PlayViewer loaded(seed, "run until leader\nload 10/s\nrun 500ms\n");
        loaded.WatchSimulated(100 * kMillisecond);
        failovers_under_load += loaded.WatchFailover();
        CheckIsSteady(loaded);
    }
    CHECK(failovers_under_load / 4 < 13.3);
}

TEST_CASE("play: the headline tells the state, and the second line the latest milestone") {
    PlayViewer viewer(5);
    viewer.WatchElection();
    viewer.WatchSimulated(80 * kMillisecond);
    for (const char* line : {"partition {S4 S5} {S1 S2 S3}", "put x 1 to S4"}) viewer.Type(line);
    viewer.WatchSimulated(300 * kMillisecond);
    viewer.Type("put x 2 to S3 as C2");
    viewer.WatchSimulated(200 * kMillisecond);
    viewer.Type("heal");
    viewer.WatchSimulated(200 * kMillisecond);
    CHECK(Joined(TextsOf(viewer.headlines())) ==
          "There is no leader. Election timers are running.\n"
          "There is no leader. An election is in progress.\n"
          "S4 is the leader of term 1.\n"
          "S4 is the leader of term 1, but cannot reach a majority.\n"
          "S4 cannot reach a majority, so it cannot commit x=1.\n"
          "Two leaders. Only S3 can reach a majority, so S4 cannot commit x=1.\n"
          "S3 is the leader of term 2. S4 still considers itself the leader of term 1.\n"
          "S3 is the leader of term 2.\n");
    CHECK(Joined(TextsOf(viewer.second_lines())) ==
          "\n"
          "S4 was elected leader of term 1 by S2, S3 and S4.\n"
          "C1 asked S4 to write x=1.\n"
          "S4 could not commit x=1: it was connected to only 2 of the voters, itself included, and "
          "a majority is 3.\n"
          "S3 was elected leader of term 2 by S1, S2 and S3.\n"
          "C2 asked S3 to write x=2.\n"
          "S3 committed x=2, known to be stored on S1, S2 and S3.\n"
          "The network was healed.\n"
          "S4 learned of term 2 and stepped down. S3 overwrote x=1 in the logs of S4 and S5.\n");
    for (const auto& line : viewer.second_lines()) CHECK(line.seconds > 1.18);
    CHECK(viewer.shortest_headline() >= 0.5);
}

TEST_CASE("play: marks of one flight are hidden, the rules name no event, and Pause shows both") {
    for (const std::string load : {"", "load 10/s\n"}) {
        CAPTURE(load);
        core::Workspace workspace = PlayedToEnd("seed 10\ncluster 5\n" + load);
        views::UiState ui;
        InputDriver driver(workspace, ui);
        driver.LoadFonts();
        const auto text_on_screen = [] {
            std::string text;
            for (const DrawnWord& word : ReadFrameText().words) text += word.text + " ";
            return text;
        };
        const auto has_voter = [&] {
            return std::ranges::count_if(workspace.run().cluster().servers(), [](const auto& one) {
                       return one.node().voted_for().has_value();
                   }) > 1;
        };
        workspace.Apply(views::Play{});
        while (!has_voter()) driver.DrawFrame();
        driver.DrawFrame();
        CHECK(text_on_screen().find("voted for") == std::string::npos);
        CHECK(text_on_screen().find("Step through the run") != std::string::npos);
        workspace.Apply(views::Pause{});
        for (int i = 0; i < 3; ++i) driver.DrawFrame();
        CHECK(text_on_screen().find("voted for") != std::string::npos);
        CHECK(text_on_screen().find("Step through the run") == std::string::npos);

        workspace.Apply(views::Play{});
        int tally_changes = 0;
        for (bool had_tally = false; workspace.run().cluster().now() < 700 * kMillisecond;) {
            driver.DrawFrame(100 * kMillisecond);
            const bool has_tally = text_on_screen().find("knows entry") != std::string::npos;
            tally_changes += std::exchange(had_tally, has_tally) != has_tally ? 1 : 0;
        }
        CHECK(tally_changes == 0);
    }
}

TEST_CASE("paused picture: it is that of the same run opened afresh, however it was reached") {
    for (std::uint32_t seed = 1; seed <= Scaled(18); ++seed) {
        std::mt19937 random(seed);
        const views::ViewKind tab = TabFor(seed);
        const views::Target selection{views::TargetKind::kServer, seed % 5, 0};
        // Half of the runs have long logs.
        Window window("seed " + std::to_string(seed) + "\ncluster 5\nrun until leader\n" +
                          (seed % 4 < 2 ? "" : "load 100/s for 200ms\nrun 300ms\n"),
                      tab);
        // In Present mode, the labels have the least room.
        window.workspace.place().in_present_mode = seed > 9 && seed % 3 > 0;
        std::string way;
        for (int i = 0; i < 24; ++i) {
            way += DoAtRandom(window, random) + "; ";
            if (i % 2 == 0) continue;
            core::Run& run = window.workspace.run();
            Window fresh(SavedRunText(run, core::SavedPosition::kCursor), tab);
            fresh.workspace.place().in_present_mode = window.workspace.place().in_present_mode;
            if (run.document().StepToTell().size == StepSize::kInput) {
                fresh.Do(views::StepBack{StepSize::kInput});
                fresh.Do(views::StepForward{StepSize::kInput});
            }
            INFO("seed ", seed, ": ", way);
            REQUIRE(StateOf(fresh.workspace.run().cluster()) == StateOf(run.cluster()));
            window.ui.picture.selected_target = fresh.ui.picture.selected_target = selection;
            // The bars have the title of the script, the speed and Undo.
            const views::ScreenLayout& layout = window.ui.layout;
            CHECK(Difference(window.AtRest(), fresh.AtRest(), layout.top_bar.max.y,
                             layout.caption.max.y) == "");
        }
    }
}

TEST_CASE("paused picture: a text of the script does not outlast its moment") {
    const std::string script =
        "seed 5\ncluster 5\nrun until leader\nsay \"S4 leads.\"\nrun 100ms\ncrash S4\nrun 1s\n";
    Window window(script, TabFor(0));
    const exports::Image reached_directly = window.AtRest();
    for (const char* const command : {"goto start", "goto end"}) window.Type(command);
    CHECK(Difference(reached_directly, window.AtRest()) == "");
}

TEST_CASE("paused picture: Undo of a write leaves its server selected") {
    Window window("cluster 5\ntimeout S1\nrun 100ms\n", TabFor(0));
    const views::Target leader{views::TargetKind::kServer, 0, 0};
    window.Do(views::Select{leader});
    for (const char* const command : {"put x 1 to S1", "undo"}) window.Type(command);
    CHECK(window.ui.picture.selected_target == leader);
}

TEST_CASE("play: a lesson does not inherit the speed, because it has no control for it") {
    Window window("cluster 5\n", TabFor(0));
    window.Do(views::SetSpeed{raft::explain::kRealTime});
    window.Do(views::OpenScenario{"lesson-01-leader-election"});
    REQUIRE(HasLessonLayout(window.workspace.run().script().kind));
    CHECK(window.workspace.run().document().playback().speed() == raft::explain::Speed{});
}

TEST_CASE("paused picture: after a what-if and Undo, the whole window is as it was") {
    for (std::uint32_t seed = 1; seed <= Scaled(18); ++seed) {
        std::mt19937 random(seed);
        Window window("seed " + std::to_string(seed) + "\ncluster 5\n", TabFor(seed));
        window.workspace.place().in_present_mode = seed % 7 == 0;
        window.Type("timeout S1");
        std::string way;
        for (int i = 0; i < 4; ++i) {
            for (int k = 0; k < 3; ++k) way += DoAtRandom(window, random) + "; ";
            // An action in the past would start a branch.
            window.Type("goto end");
            window.Do(views::StepForward{i % 2 == 0 ? StepSize::kRound : StepSize::kInput});
            const std::string action = RandomAction(window.workspace.run().cluster(), random);
            // The user clicks the server of the action. Any other selection was there before.
            const bool names_target =
                !action.starts_with("partition") && !action.starts_with("put");
            const std::size_t name = names_target ? action.find('S') : action.npos;
            const bool has_server = name != action.npos;
            const views::Target server{views::TargetKind::kServer,
                                       has_server ? std::stoul(action.substr(name + 1)) - 1 : 3, 0};
            window.Do(views::Select{has_server ? views::Target{} : server});
            const exports::Image before = window.AtRest();
            const auto action_count = window.workspace.run().history().position().action_count;
            window.Do(views::Select{server});
            window.Type(action);
            if (window.workspace.run().history().position().action_count == action_count) continue;
            for (auto steps = random() % 4; steps > 0; --steps) window.Do(views::StepForward{});
            if (random() % 2 == 0) window.PlayAndPause(20);
            window.Type("undo");
            INFO("seed ", seed, ": ", way, "what if ", action);
            CHECK(Difference(before, window.AtRest()) == "");
        }
    }
}

}  // namespace app::play_test
