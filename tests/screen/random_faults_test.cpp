// Tests what a viewer sees of random faults: the button, the lanes, and the pause at a violation.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "app/core/runs/run_text.h"
#include "raft/sim/commands/history_commands.h"
#include "tests/app/helpers.h"
#include "tests/play_viewer.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::random_faults_test {

namespace {

using raft::kSecond;

struct Window {
    explicit Window(const std::string& script, render::Vec2 size = {1280, 720})
        : workspace(PlayedToEnd("seed 10\ncluster 5\n" + script)), driver(workspace, ui, size) {
        driver.LoadFonts();
        Wait(kSecond);
    }

    void Wait(raft::Micros real_time) {
        for (; real_time > 0; real_time -= kSecond / 4) driver.DrawFrame(kSecond / 4);
    }
    static std::optional<render::Vec2> Find(std::string text) {
        std::erase(text, ' ');
        return FindFrameText(text);
    }
    void Click(render::Vec2 at) {
        driver.Click(at);
        for (int i = 0; i < 30; ++i) driver.DrawFrame();  // Or the next one is a double click.
    }
    [[nodiscard]] const raft::sim::Cluster& cluster() const { return workspace.run().cluster(); }

    core::Workspace workspace;
    views::UiState ui{};
    InputDriver driver;
};

bool HasShown(const std::vector<PlayViewer::ShownText>& shown, const std::string& part) {
    return std::ranges::any_of(shown, [&](const PlayViewer::ShownText& one) {
        return one.text.find(part) != std::string::npos;
    });
}

}  // namespace

TEST_CASE("random faults: three minutes show a failover, two leaders and an overwritten entry") {
    PlayViewer viewer(10, "random-faults\n");
    int frame_count = 0;
    viewer.WatchUntil([&] { return ++frame_count > 180 * 60; });
    CHECK(HasShown(viewer.headlines(), "Two leaders"));
    CHECK(HasShown(viewer.second_lines(), "overwrote"));
    CHECK(HasShown(viewer.second_lines(), "S5 crashed"));
    CHECK(HasShown(viewer.headlines(), "S4 is the leader of term 6, and reaches a majority"));
    CHECK(HasShown(viewer.second_lines(), "S1, S3 and S5 crashed."));
    CHECK(HasShown(viewer.second_lines(), "could not tell that entry 14 was committed"));
    CHECK(viewer.longest_freeze() == 0);
}

TEST_CASE("random faults: the button starts Play, a second press repairs, and Undo takes it back") {
    for (const bool is_presented : {false, true}) {
        CAPTURE(is_presented);
        Window window("");
        window.workspace.place().in_present_mode = is_presented;
        window.Wait(kSecond);
        CHECK_FALSE(Window::Find("acknowledged,"));
        const render::Rect stage = window.ui.layout.main_view;
        const render::Vec2 button = Window::Find("Random faults").value();
        window.Click(button);
        CHECK(window.workspace.run().playing());
        window.Wait(20 * kSecond);
        CHECK(window.cluster().network().has_cuts());
        CHECK(Window::Find("1 write acknowledged, none lost. Longest wait: 342 ms."));
        CHECK(Window::Find("Figure 2 + snapshots"));
        if (is_presented) CHECK(window.ui.layout.main_view == stage);

        window.Click(button);
        CHECK_FALSE(window.cluster().runs_random_faults());
        CHECK_FALSE(window.cluster().network().has_cuts());
        window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Z);
        window.Wait(kSecond);
        CHECK(window.cluster().runs_random_faults());
        CHECK(window.cluster().network().has_cuts());

        window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_R);
        window.Wait(kSecond);
        CHECK(window.cluster().options() == raft::sim::ClusterOptions{});
        CHECK_FALSE(Window::Find("acknowledged,"));
    }
}

TEST_CASE("random faults: the lanes show the recent past, and the overview reaches all of it") {
    Window window("run 1s\nrandom-faults\nrun 600s\n");
    const render::Vec2 faults = Window::Find("Faults").value();
    const render::Vec2 line = Window::Find("writes acknowledged").value();
    window.Click({600, faults.y});
    CHECK(window.cluster().now() > 595 * kSecond);
    CHECK(window.cluster().now() < 599 * kSecond);
    window.Click({600, line.y - 10});
    CHECK(window.cluster().now() > 30 * kSecond);
    CHECK(window.cluster().now() < 150 * kSecond);
    CHECK(Window::Find("down"));

    // Before the faults began, the layout is the same.
    const render::Rect bar = window.ui.layout.playback_bar;
    window.workspace.Apply(views::GoToTime{0});
    window.Wait(kSecond);
    CHECK(window.ui.layout.playback_bar == bar);
    CHECK(Window::Find("0 writes acknowledged"));
}

TEST_CASE("random faults: the first violation pauses Play, and the caption names missing writes") {
    Window window("break vote-without-log-check\nrandom-faults\nrun 1500ms\n");
    CHECK(Window::Find("No violation seen"));
    CHECK_FALSE(Window::Find("Safety holds"));
    window.workspace.Apply(views::Play{});
    window.Wait(30 * kSecond);
    CHECK_FALSE(window.workspace.run().playing());
    CHECK(window.cluster().violations().size() == 1);
    CHECK(Window::Find("Leader Completeness is violated"));
    CHECK(Window::Find("S2, lacks the acknowledged writes x=11, x=12, x=13 and x=14."));
    CHECK(Window::Find("12 writes acknowledged, 4 missing from a leader."));

    window.driver.Press(ImGuiKey_LeftArrow);
    window.Wait(kSecond);
    CHECK(window.cluster().violations().empty());
    CHECK(Window::Find("none lost"));

    // Play stops there again, and then goes on.
    for (const bool plays_on : {false, true}) {
        window.workspace.Apply(views::Play{});
        window.Wait(30 * kSecond);
        CHECK(window.workspace.run().playing() == plays_on);
    }
    CHECK_FALSE(Window::Find("none lost"));
}

TEST_CASE("random faults: in real time, no second line lags behind the picture") {
    Window window("random-faults\n");
    window.workspace.Apply(views::SetSpeed{raft::explain::kRealTime});
    window.workspace.Apply(views::Play{});
    window.Wait(5 * kSecond);
    CHECK(window.workspace.run().document().latest_milestone().text().empty());
}

TEST_CASE("random faults: Undo takes back a bug and its damage") {
    Window window("random-faults\nrun 2s\n");
    window.workspace.Apply(views::RunCommandText{"break apply-when-appended"});
    window.workspace.Apply(views::SetSpeed{raft::explain::kRealTime});
    window.workspace.Apply(views::Play{});
    window.Wait(30 * kSecond);
    REQUIRE_FALSE(window.cluster().violations().empty());
    window.driver.PressWith(ImGuiKey_LeftCtrl, ImGuiKey_Z);
    window.Wait(kSecond);
    CHECK(window.cluster().violations().empty());
    CHECK(window.cluster().options().node.bugs.empty());
    CHECK(window.cluster().runs_random_faults());
}

TEST_CASE("random faults: a changed rule can be restored with the pointer alone") {
    for (const bool is_presented : {false, true}) {
        CAPTURE(is_presented);
        Window window("break apply-when-appended\nrandom-faults\nrun 1s\n");
        window.workspace.place().in_present_mode = is_presented;
        window.Wait(kSecond);
        window.Click(Window::Find("Bug injected").value());
        window.Wait(5 * kSecond);
        window.Click(Window::Find("Restore Raft").value());
        window.Wait(kSecond);
        CHECK(window.cluster().options().node.bugs.empty());
        CHECK(window.cluster().runs_random_faults());
        CHECK(Window::Find("writes acknowledged"));
    }
}

}  // namespace app::random_faults_test
