// Tests that the sandbox does what a gesture asks for, and that one Undo takes it back.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "imgui_internal.h"
#include "raft/base/random.h"
#include "raft/sim/history/history_script.h"
#include "render/picture/ring/ring_scene.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::gestures_test {

namespace {

using render::Rect;
using render::Vec2;

constexpr Vec2 kSizes[] = {{1280, 720}, {390, 844}};
constexpr const char* kLed = "cluster 5\ntimeout S1\nrun 100ms\n";

// A paused sandbox.
struct Sandbox {
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver;

    explicit Sandbox(const std::string& script = kLed, Vec2 size = kSizes[0])
        : workspace(PlayedToEnd(script)), driver(workspace, ui, size) {
        workspace.saved_run().document().Pause();
        Settle();
    }
    // Takes long enough that the next click does not complete a double click.
    void Settle() {
        for (int i = 0; i < 3; ++i) driver.DrawFrame(raft::sim::kSecond / 4);
    }
    void Type(const std::string& line) {
        workspace.Apply(views::RunCommandText{line});
        workspace.FinishWork();
        REQUIRE(workspace.saved_run().document().notice().tone != raft::explain::Tone::kBad);
        Settle();
    }
    void Click(Vec2 at, int count = 1) {
        for (int i = 0; i < count; ++i) driver.Click(at);
        Settle();
    }
    void RightClick(Vec2 at) {
        driver.Click(at, 1);
        Settle();
    }
    // Returns where `label` begins in `area`.
    static Vec2 Find(const Rect& area, const std::string& label) {
        std::string text;
        std::vector<Vec2> positions;
        for (const DrawnWord& word : ReadFrameText().words) {
            if (area.Contains(word.box.center())) text += word.text;
            positions.resize(text.size(), word.box.center());
        }
        REQUIRE_MESSAGE(text.find(label) != std::string::npos, text);
        return positions[text.find(label)];
    }
    void Button(const std::string& label, int count = 1) {
        Click(Find(ui.layout.action_bar, label), count);
    }
    void OpenOptions() { Click(Find(ui.layout.top_bar, "Figure2")); }
    // `label` has no spaces.
    void Row(const std::string& label, int count = 1) {
        REQUIRE_MESSAGE(FindFrameText(label), label);
        Click(*FindFrameText(label), count);
    }
    void Member(const std::string& label, int count = 1);
    void Drag(Vec2 from, Vec2 to) {
        driver.MoveTo(from);
        driver.Button(0, true);
        Settle();
        driver.MoveTo(to);
        Settle();
        driver.Button(0, false);
        Settle();
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Settle();
    }
    void Ctrl(ImGuiKey key) {
        driver.PressWith(ImGuiKey_LeftCtrl, key);
        Settle();
    }
    [[nodiscard]] std::string State() const { return StateOf(workspace.saved_run().cluster()); }
    [[nodiscard]] bool IsUp(std::size_t slot) const {
        return workspace.saved_run().cluster().servers()[slot].up();
    }
};

Rect BoxOf(const ImGuiWindow& window) {
    return {{window.Pos.x, window.Pos.y},
            {window.Pos.x + window.Size.x, window.Pos.y + window.Size.y}};
}

Rect OptionsBox() {
    return BoxOf(*ImGui::FindWindowByName("###options-sheet"));
}

Rect MenuBox() {
    REQUIRE(ImGui::GetCurrentContext()->OpenPopupStack.Size == 1);
    return BoxOf(*ImGui::GetCurrentContext()->OpenPopupStack[0].Window);
}

// Clicks a row of the Members menu.
void Sandbox::Member(const std::string& label, int count) {
    Button("Members");
    Click(Find(MenuBox(), label), count);
}

void RandomGesture(Sandbox& box, raft::Rng& rng) {
    const auto point_in = [&](const Rect& area) {
        const auto fraction = [&] { return static_cast<float>(rng.Below(1000)) / 1000; };
        return area.min + Vec2{area.width() * fraction(), area.height() * fraction()};
    };
    const std::vector<Vec2> servers = LastRingLayout(box.ui.script_view_state).node_centers;
    const auto any_server = [&] { return servers[rng.Below(servers.size())]; };
    const Rect stage = box.ui.layout.main_view;
    const int click_count = rng.Percent(25) ? 2 : 1;
    const auto kind = rng.Below(5);
    if (kind == 0) box.Drag(Vec2{stage.min.x + 5, stage.center().y}, point_in(stage));
    if (kind == 1) box.Drag(any_server(), any_server());
    if (kind == 2) box.Click(any_server(), click_count);
    if (kind > 2) box.Click(point_in(box.ui.layout.action_bar));
    // One row is part of the gesture, unless it only leads to another page.
    const auto position = box.workspace.saved_run().history().position();
    for (int i = 0; i < 3 && box.ui.picture.menu_popup_opened; ++i) {
        if (box.workspace.saved_run().history().position() == position)
            box.Click(point_in(MenuBox()), click_count);
    }
    if (box.ui.picture.menu_popup_opened || !box.ui.dialogs.empty()) box.Press(ImGuiKey_Escape);
}

}  // namespace

TEST_CASE(
    "gestures: one Undo restores the state before a random gesture, and one Redo repeats it") {
    int gestures_of_several_commands = 0;
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        Sandbox box;
        raft::Rng rng(seed);
        for (int i = 0; i < 35; ++i) {
            const std::string before = box.State();
            const auto position = box.workspace.saved_run().history().position();
            RandomGesture(box, rng);
            const auto action_count = box.workspace.saved_run().history().position().action_count;
            if (box.workspace.saved_run().history().position() == position) continue;
            INFO("seed ", seed, ", gesture ", i, ": ",
                 box.workspace.saved_run().document().last_command());
            gestures_of_several_commands += action_count > position.action_count + 1 ? 1 : 0;
            const std::string after = box.State();
            box.Ctrl(ImGuiKey_Z);
            REQUIRE(box.State() == before);
            REQUIRE(box.workspace.saved_run().history().position() == position);
            box.Ctrl(ImGuiKey_Y);
            REQUIRE(box.State() == after);
            box.workspace.Apply(views::RunCommandText{"run 15ms"});
            box.Settle();
        }
    }
    CHECK(gestures_of_several_commands >= 5);
}

TEST_CASE("gestures: a row with two commands is one step, also when time has passed before Redo") {
    Sandbox box;
    const auto is_on = [&] {
        return box.workspace.saved_run().cluster().options().node.check_quorum;
    };
    box.OpenOptions();
    box.Click(Sandbox::Find(OptionsBox(), "Clients"));
    box.Row("Readmode:lease");
    box.Press(ImGuiKey_Escape);
    for (int i = 0; i < 2; ++i) {
        REQUIRE(is_on());
        box.Ctrl(ImGuiKey_Z);
        CHECK_FALSE(is_on());
        box.Press(ImGuiKey_RightArrow);
        box.Ctrl(ImGuiKey_Y);
        CHECK(box.workspace.saved_run().cluster().options().default_read_mode ==
              raft::sim::DefaultRead::kLease);
    }
}

TEST_CASE("gestures: a longer election timeout from Options delays the failover") {
    Sandbox box;
    box.OpenOptions();
    for (const auto& [slider, distance] :
         {std::pair{"Maximumtim", 250.0F}, {"Minimumtim", 116.0F}}) {
        const Vec2 knob{OptionsBox().center().x, Sandbox::Find(OptionsBox(), slider).y};
        box.Drag(knob, knob + Vec2{distance, 0});
    }
    CHECK(box.workspace.saved_run().document().last_command() == "set election-timeout 1s..2s");
    box.Press(ImGuiKey_Escape);
    box.Type("run 100ms");
    box.Button("Crash");
    box.Type("run 900ms");
    CHECK_FALSE(box.workspace.saved_run().cluster().leader());
    box.Type("run 4s");
    CHECK(box.workspace.saved_run().cluster().leader());
}

TEST_CASE("gestures: Menu > Open file opens a script from the sandbox") {
    namespace files = std::filesystem;
    const files::path before = files::current_path();
    const files::path folder = files::temp_directory_path() / "raftarium-gestures-test";
    files::create_directories(folder);
    std::ofstream(folder / "seven.raft") << "cluster 7\n";
    Sandbox box;
    files::current_path(folder);
    for (const char* label : {"Menu", "Openfile", "seven.raft"}) {
        if (FindFrameText(label)) box.Row(label);
    }
    files::current_path(before);
    box.workspace.FinishWork();
    files::remove_all(folder);
    CHECK(box.workspace.saved_run().cluster().servers().size() == 7);
    CHECK(box.ui.dialogs.empty());
}

TEST_CASE("gestures: Undo after Back keeps the clock, and the undone action does not happen") {
    for (const bool in_branch : {false, true}) {
        for (const std::string next : {"run 1s", "crash S5", "redo"}) {
            INFO(in_branch, " ", next);
            Sandbox box;
            if (in_branch) box.Type("goto 80ms");
            box.Button("Crash");
            for (int i = 0; i < 3; ++i) box.Press(ImGuiKey_LeftArrow);
            const std::string state = box.State();
            box.Ctrl(ImGuiKey_Z);
            CHECK(box.State() == state);
            CHECK(FindFrameText("Undone:S1wasmadetocrash."));
            box.Type(next);
            if (next == "redo") CHECK(box.State() == state);
            if (next == "crash S5") box.Type("switch main");
            box.Type("goto 2s");
            CHECK(box.IsUp(0) == (next != "redo"));
        }
    }
}

TEST_CASE("gestures: a double click acts once, except on Write") {
    Sandbox box;
    box.Button("Write", 2);
    CHECK(box.workspace.saved_run().cluster().requests().size() == 2);
    box.Member("Add", 2);
    CHECK(box.workspace.saved_run().cluster().servers().size() == 6);
    box.Button("Crash", 2);
    CHECK((!box.IsUp(0) && box.IsUp(1)));
    box.Button("Crash");
    box.Button("Restart", 2);
    CHECK((box.IsUp(0) && !box.IsUp(1)));
    box.RightClick(LastRingLayout(box.ui.script_view_state).node_centers[2]);
    box.Row("Rarefaults", 2);
    CHECK(FindFrameText("Hangthedisk"));
}

TEST_CASE("gestures: a double click on Present does not reach the button that takes its place") {
    Sandbox box;
    box.Button("Crash");
    box.workspace.place().in_present_mode = true;
    box.Settle();
    const Vec2 undo = Sandbox::Find(box.ui.layout.top_bar, "Undo");
    box.workspace.place().in_present_mode = false;
    box.Settle();
    box.Click({undo.x, box.ui.layout.top_bar.center().y}, 2);
    REQUIRE(box.workspace.place().in_present_mode);
    CHECK_FALSE(box.IsUp(0));
    box.Click(undo);
    CHECK(box.IsUp(0));
}

TEST_CASE("gestures: changes that cannot start yet wait in order, and can be canceled") {
    for (const Vec2 size : kSizes) {
        Sandbox box("cluster 5\n", size);
        for (const char* label : {"Add", "Remove", "Add"}) {
            box.Press(ImGuiKey_3);
            box.Member(label);
        }
        REQUIRE(FindFrameText("WaitingtoaddS3(+2)"));
        box.Click(Sandbox::Find(box.ui.layout.caption, "Cancel"), 2);
        CHECK(FindFrameText("WaitingtoremoveS3(+1)"));
        CHECK(box.workspace.saved_run().cluster().waiting_changes().size() == 2);
        box.Type("set prevote on");
        box.Type("run 2s");
        box.Type("expect members S1 {S1 S2 S4 S5 S6}");
        CHECK_FALSE(FindFrameText("Waitingto"));
        raft::sim::History& history = box.workspace.saved_run().history();
        CHECK(StateOf(PlayedToEnd(Joined(ScriptTo(history, history.cursor()))).run().cluster()) ==
              box.State());
    }
}

TEST_CASE("gestures: Remove during an Add says why it waits") {
    Sandbox box(std::string(kLed) + "put x 1\nrun 100ms\n");
    box.Member("Add");
    box.Press(ImGuiKey_2);
    box.Member("Remove");
    CHECK(FindFrameText("WaitingtoremoveS2·Anothermembershipchangeisinprogress."));
    box.Type("run 200ms");
    box.Type("expect members S1 {S1 S3 S4 S5 S6}");
}

TEST_CASE("gestures: the partition presets keep their promise in every phase of a change") {
    for (const std::string change : {"add S6", "remove S1", "change {S1 S6 S7}"}) {
        for (const std::string delay : {"1ms", "20ms", "30ms", "45ms", "55ms", "75ms"}) {
            for (const bool in_majority : {false, true}) {
                INFO(change, ", ", delay, ", ", in_majority);
                Sandbox box(std::string(kLed) + "set prevote on\n" + change + "\nrun " + delay);
                if (!box.workspace.saved_run().cluster().leader()) continue;
                box.Press(ImGuiKey_X);
                box.Row(in_majority ? "Leaderinthemajority" : "Leaderintheminority");
                REQUIRE(
                    box.workspace.saved_run().document().last_command().starts_with("partition"));
                box.Type("put x 1 to S1");
                box.Type("run 1s");
                // A new leader commits nothing until it gets a write.
                box.Type("put y 2 to leader as C2");
                box.Type("run 200ms");
                // The side with the majority commits more.
                const auto& cluster = box.workspace.saved_run().cluster();
                const auto commit_index = [](const auto& one) { return one.node().commit_index(); };
                const auto best = std::ranges::max_element(cluster.servers(), {}, commit_index);
                CHECK(cluster.network().IsCut(raft::NodeId{1}, best->id()) != in_majority);
            }
        }
    }
}

TEST_CASE("gestures: a client's request can be dropped, delayed, held and cut off") {
    for (const auto& [row, command] : {std::pair{"Drop", "drop ClientMessage #1"},
                                       {"Delayby20ms", "delay ClientMessage #1 20ms"},
                                       {"Holdmessagesofthistype", "hold ClientRequest C1 -> S1"},
                                       {"Cutthelink", "cut C1 S1"}}) {
        Sandbox box(std::string(kLed) + "set latency 10ms\nput x 1 to S1\nrun 5ms\n");
        // The envelope is halfway between the server's rim and the client's card, the last label.
        const views::RingLayout ring = LastRingLayout(box.ui.script_view_state);
        const Vec2 center = ring.node_centers[0];
        const Vec2 card = NearestIn(ring.label_boxes.back().value(), center);
        const Vec2 rim = Lerp(center, card, ring.node_radius / Distance(center, card));
        box.RightClick(Lerp(rim, card, 0.5F));
        box.Click(Sandbox::Find(MenuBox(), row));
        CHECK(box.workspace.saved_run().document().last_command() == command);
    }
}

TEST_CASE("gestures: the menus cause every fault of disks and bandwidth, and a script replays it") {
    Sandbox box(std::string(kLed) + "put x 1\nrun 200ms\nsnapshot S3\nput y 2\nrun 200ms\n");
    const auto choose = [&](std::size_t slot, const char* row, const char* command) {
        box.RightClick(LastRingLayout(box.ui.script_view_state).node_centers[slot]);
        if (!FindFrameText(row)) box.Row("Rarefaults");
        box.Row(row);
        CHECK_MESSAGE(box.workspace.saved_run().document().last_command().starts_with(command),
                      box.workspace.saved_run().document().last_command());
    };
    choose(1, "Hangthedisk", "disk S2 hung");
    choose(1, "Letdiskwrites", "disk S2 ok");
    choose(1, "Fillthedisk", "disk S2 full");
    choose(3, "Failthenextdiskwrite", "disk S4 write-error");
    choose(2, "Crashduringadiskwrite", "crash S3 torn");
    box.OpenOptions();
    box.Row("Limitedbandwidth");
    box.Press(ImGuiKey_Escape);
    choose(0, "Writeavalueof1MB", "put");
    box.Type("set prevote on");
    box.Type("run 600ms");
    CHECK((!box.IsUp(1) && !box.IsUp(2) && !box.IsUp(3)));
    choose(2, "Damagethelastentry", "disk S3 damaged");
    choose(2, "Deletethesnapshot", "disk S3 no-snapshot");
    choose(2, "Restart", "restart S3");
    CHECK_FALSE(box.IsUp(2));
    raft::sim::History& history = box.workspace.saved_run().history();
    CHECK(StateOf(PlayedToEnd(Joined(ScriptTo(history, history.cursor()))).run().cluster()) ==
          box.State());
}

TEST_CASE("gestures: the action bar's menus leave every server visible") {
    for (const Vec2 size : {kSizes[0], kSizes[1], Vec2{1920, 1080}}) {
        for (const std::string label : {"Partition", "Members"}) {
            INFO(size.x, " ", label);
            Sandbox box(kLed, size);
            const Vec2 button = Sandbox::Find(box.ui.layout.action_bar, label);
            box.Click(button);
            for (const Vec2 center : LastRingLayout(box.ui.script_view_state).node_centers)
                CHECK_FALSE(MenuBox().Contains(center));
        }
    }
}

}  // namespace app::gestures_test
