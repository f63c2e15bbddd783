// Tests the action bar and the menus: targets, reasons, and the sandbox's client behavior.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "imgui_internal.h"
#include "raft/sim/history/history_script.h"
#include "raft/sim/script/script.h"
#include "render/actions/menu_content.h"
#include "render/panels/panels.h"
#include "render/picture/parts/cluster_display.h"
#include "tests/render/find_item.h"
#include "tests/render/recording_canvas.h"

namespace render::views::menu_test {

namespace {

constexpr Rect kWholeScreen{{0, 0}, {1280, 720}};
constexpr Target kCluster{TargetKind::kRing, 0, 0};

// Until a leader has committed an entry, a membership change waits for a no-op.
constexpr const char* kFirstWrite = "put x 1\nrun 100ms\n";

constexpr Target Server(std::uint64_t slot) {
    return {TargetKind::kServer, slot, 0};
}

void Open(HeadlessScreen& screen, const Target& target, Submenu submenu = Submenu::kMain) {
    screen.ui.view_state.Of<ClusterMenuRequest>().submenu = submenu;
    screen.ui.picture.menu_target = target;
    screen.ui.picture.menu_position = {300, 60};
    screen.ui.picture.menu_popup_opened = false;
    screen.Frame();
    screen.Frame();
}

// A sandbox in which S1 leads.
struct Sandbox : HeadlessScreen {
    explicit Sandbox(Vec2 size = {1280, 720}) : HeadlessScreen(size) {
        Play("cluster 5\ntimeout S1\nrun until leader S1\nrun 100ms\n");
        Frame();
    }
    // Executes the commands among `intents`, and returns their text.
    std::string Run(const std::vector<Intent>& intents) {
        std::string text;
        for (const Intent& intent : intents) {
            const auto* const command = intent.As<raft::sim::Command>();
            if (command == nullptr) continue;
            REQUIRE(history.Do(*command).ok());
            text += Print(*command);
        }
        return text;
    }
    std::string Key(ImGuiKey key) { return Run(Press(key)); }
    std::string Button(const char* id) { return Run(ClickItem(*this, Layout().action_bar, {id})); }
    std::string Row(const char* label) { return Run(ClickItem(*this, kWholeScreen, {label})); }
    std::string Option(const std::string& label) { return Row(("###" + label).c_str()); }
    // Clicks a row of the Members menu.
    std::string Member(const std::string& label) {
        Button("###members");
        Frame();
        return Row(label.c_str());
    }
    void OpenOptions(const char* tab) {
        ClickItem(*this, Layout().top_bar, {"###protocol"});
        for (int i = 0; i < 2; ++i) Frame();
        Option(tab);
    }
    const raft::sim::Request& Request(std::size_t index) {
        return history.cluster().requests().at(index);
    }
    std::string Leader() { return raft::PrintServer(history.cluster().leader().value()); }
};

}  // namespace

TEST_CASE("sandbox: a write goes to the newest leader, and waits at an isolated one if selected") {
    Sandbox box;
    box.Key(ImGuiKey_X);
    CHECK(box.Key(ImGuiKey_Enter) == "isolate S1");
    box.Play("run 1s\n");
    REQUIRE(box.Leader() != "S1");
    box.Frame();
    CHECK(box.ShowsText("to " + box.Leader()));
    box.ui.picture.selected_target = Server(0);
    CHECK(box.Key(ImGuiKey_P) == "put x 1 to S1 at-once");
    box.Play("run 2s\n");
    box.ui.picture.selected_target = {};
    CHECK(box.Key(ImGuiKey_P) == "put x 2 to " + box.Leader() + " as C2 at-once");
    box.Play("run 1s\n");
    CHECK(box.Request(0).waiting());
    CHECK(box.Request(1).status == raft::sim::RequestStatus::kDone);
    // One write: no session entry, and no copy of the first write.
    const raft::sim::Cluster& cluster = box.history.cluster();
    CHECK(cluster.server(*cluster.leader()).node().log().last_index() == 1);

    box.ui.picture.selected_target = Server(0);
    CHECK(box.Key(ImGuiKey_R) == "get x from S1 as C2");
    box.Play("run 1s\n");
    CHECK(box.Request(2).waiting());
    box.OpenOptions("Clients");
    CHECK(box.Option("Read mode: leader's local state") == "set default-read leader");
    box.Press(ImGuiKey_Escape);
    CHECK(box.Key(ImGuiKey_R) == "get x from S1 as C3");
    box.Play("run 100ms\n");
    CHECK(box.Request(3).is_stale);
}

TEST_CASE("sandbox: retries and sessions are on only if asked, also for typed commands") {
    const auto after = [](const std::string& setup) {
        HeadlessScreen screen;
        screen.Play(setup + "\ntimeout S1\nrun 100ms\nisolate S1\nput x 1\nrun 2s\n");
        const auto& requests = screen.history.cluster().requests();
        return std::to_string(requests.size()) +
               (requests.front().waiting() ? " waiting" : " done");
    };
    CHECK(after("cluster 5") == "1 waiting");
    CHECK(after("cluster 5\nset client-retry on") == "1 done");
    CHECK(after("cluster 5 extended") == "2 done");
}

TEST_CASE("sandbox: a saved script says whether its cluster is extended") {
    Sandbox box;
    CHECK(std::ranges::count(ScriptTo(box.history, box.history.cursor()), "cluster 5") == 1);
    box.Play("cluster 5 extended\n");
    CHECK(std::ranges::count(ScriptTo(box.history, box.history.cursor()), "cluster 5 extended") ==
          1);
}

TEST_CASE("action bar: the main actions need no selection, on a desktop and on a phone") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        Sandbox box(size);
        CHECK(box.ShowsText("to S1"));
        CHECK_FALSE(box.ShowsText("Heal"));
        CHECK(box.Key(ImGuiKey_H).empty());
        CHECK(box.ui.toast_text == "No link is cut.");
        CHECK(box.Button("###snapshot").empty());
        CHECK(box.ui.toast_text == "There are no applied entries to compact.");
        box.Play(kFirstWrite);
        CHECK(box.Button("###snapshot") == "snapshot S1");
        CHECK(box.Member("Add S6") == "add S6");
        CHECK(box.Button("###restart-server").empty());
        const auto crash_button = FindItem(box, box.Layout().action_bar, {"###crash"});
        const auto restart_button = FindItem(box, box.Layout().action_bar, {"###restart-server"});
        CHECK(box.Button("###crash") == "crash S1");
        CHECK((FindItem(box, box.Layout().action_bar, {"###crash"}) == crash_button &&
               FindItem(box, box.Layout().action_bar, {"###restart-server"}) == restart_button));
        CHECK(box.Button("###crash") == "crash S2");
        CHECK(box.Button("###restart-server") == "restart S1");
        box.Play("isolate S3\n");
        CHECK(box.Button("###heal") == "heal");
    }
}

TEST_CASE("action bar: Crash remains available while the selected server is down") {
    Sandbox box;
    box.ui.picture.selected_target = Server(3);
    CHECK(box.Button("###crash") == "crash S4");
    CHECK(box.Button("###crash") == "crash S1");
    CHECK(box.Button("###restart-server") == "restart S4");
    box.Play("crash S2\ncrash S3\ncrash S4\ncrash S5\n");
    CHECK(box.Button("###crash").empty());
    CHECK(box.ui.toast_text == "All servers have crashed.");
}

TEST_CASE("action bar: Write works before the first election, and waits for the leader") {
    Sandbox box;
    box.Play("cluster 5\n");
    CHECK(box.Button("###propose") == "put x 1");
    box.Play("run 1ms\n");
    box.Frame();
    CHECK(box.ShowsText("C1 will send its request as soon as one is elected."));
    box.Play("run 1s\n");
    CHECK(box.Request(0).status == raft::sim::RequestStatus::kDone);
}

TEST_CASE("partition menu: fits the window, and no row moves while it is open") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{1024, 768}, Vec2{390, 844}, Vec2{844, 390}}) {
        INFO(size.x, "x", size.y);
        Sandbox box(size);
        box.Key(ImGuiKey_X);
        const auto menu = [&] {
            for (int i = 0; i < 2; ++i) box.Frame();
            REQUIRE(box.ui.picture.menu_popup_opened);
            const ImGuiWindow& window = *ImGui::GetCurrentContext()->OpenPopupStack[0].Window;
            return std::pair{window.Rect(), window.ContentSize.y};
        };
        const auto [place, height] = menu();
        CHECK((place.Max.x <= size.x && place.Max.y <= size.y));
        if (size.y > 700) CHECK(box.ShowsText("drag a line"));
        for (const char* change : {"crash S1\n", "run until leader\n", "run 100ms\nremove S1\n"}) {
            box.Play(change);
            CHECK(menu().first.Min.x == place.Min.x);
            CHECK(menu().first.Max.x == place.Max.x);
            CHECK(menu().second == height);
        }
    }
}

TEST_CASE("partition menu: a crashed server is in no majority") {
    for (const auto& [crashes, label] :
         {std::pair{"crash S2\n", "Leader in the majority: S1 S3 | S2"},
          std::pair{"crash S2\ncrash S3\n", "Leader in the majority"}}) {
        HeadlessScreen screen;
        screen.Play("cluster 3\ntimeout S1\nrun until leader S1\n" + std::string(crashes));
        std::vector<MenuRow> rows;
        screen.Draw([&](const View& view) {
            rows = MenuOf(view, kCluster, {.submenu = Submenu::kPartition}).rows;
        });
        const auto count = std::ranges::count(rows, label, &MenuRow::label);
        CHECK(count == 1);
    }
}

TEST_CASE("partition menu: Enter isolates the selected server, and a drag cuts at once") {
    Sandbox box;
    box.ui.picture.selected_target = Server(2);
    box.Key(ImGuiKey_X);
    CHECK(box.Key(ImGuiKey_Enter) == "isolate S3");
    box.Play("heal\n");
    box.Key(ImGuiKey_X);
    box.Frame();
    const Vec2 middle = Lerp(box.Ring().node_centers[3], box.Ring().node_centers[4], 0.5F);
    REQUIRE(box.ui.picture.menu_popup_opened);
    const Vec2 outward =
        (middle - Lerp(box.Ring().node_centers[2], box.Ring().node_centers[0], 0.5F)) * 0.1F;
    CHECK(box.Run(box.Drag(middle + outward, middle - outward)) == "cut S4 S5");
}

TEST_CASE("menu: read modes are radio buttons, and choosing leases makes them work") {
    Sandbox box;
    box.OpenOptions("Clients");
    CHECK(box.Option("Read mode: lease") == "set checkquorum onset default-read lease");
    box.Draw([&](const View& view) {
        const auto rows = MenuOf(view, kCluster, {.submenu = Submenu::kClientOptions}).rows;
        CHECK(std::ranges::count_if(rows, &MenuRow::is_radio_button) == 4);
        for (const MenuRow& row : rows) {
            if (row.is_radio_button) CHECK(row.checked == (row.label == "Read mode: lease"));
        }
    });
    box.Press(ImGuiKey_Escape);
    box.Play("run 100ms\n");
    CHECK(box.Key(ImGuiKey_R) == "get x from S1");
    box.Play("run 100ms\n");
    CHECK(box.Request(0).read_mode == raft::ReadMode::kLease);
    CHECK(box.Request(0).status == raft::sim::RequestStatus::kDone);
}

TEST_CASE("caption: names a removed server from its first election until it is shut down") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        Sandbox box(size);
        box.Play("remove S3\nrun 100ms\n");
        CHECK_FALSE(DisruptiveServer(box.history.cluster()));
        box.Play("run until S3 candidate\n");
        box.Frame();
        CHECK(box.ShowsText("S3 is a disruptive server"));
        for (int i = 0; i < 50; ++i) {
            box.Play("run 20ms\n");
            CHECK(DisruptiveServer(box.history.cluster()) == NodeAt(2));
        }
        CHECK(box.Run(ClickItem(box, box.Layout().caption, {"###shut-down"})) == "stop S3");
        box.Play("run 1s\n");
        CHECK(box.history.cluster().leader());
        box.Play("crash S5\n");
        box.Frame();
        CHECK_FALSE(box.ShowsText("disrupt"));
        CHECK(box.Button("###restart-server") == "restart S5");
    }
}

TEST_CASE("caption: does not blame a candidate that is a member, or that disrupts nothing") {
    for (const char* script :
         {"timeout S3\n", "set prevote on\nremove S3\nrun 1s\n", "remove S1\nrun 1s\n",
          "set checkquorum on\nremove S3\nrun 1s\n", "isolate S3\nremove S3\nrun 1s\n",
          "disk S3 hung\nremove S3\nrun 1s\n", "hold RequestVote\nremove S3\nrun 1s\n"}) {
        CAPTURE(std::string(script));
        Sandbox box;
        box.Play(script);
        CHECK_FALSE(DisruptiveServer(box.history.cluster()));
    }
}

TEST_CASE("action bar: a click on a server opens its menu, which blocks neither bar nor keys") {
    Sandbox box;
    const Vec2 crash = FindItem(box, box.Layout().action_bar, {"###crash"}).value();
    box.Click(box.Ring().node_centers[2]);
    box.Frame();
    CHECK(box.ShowsText("Force an election timeout"));
    CHECK(box.ShowsText("Demote to learner"));
    CHECK(box.Run(box.Click(crash)) == "crash S3");
    box.Click(box.Ring().node_centers[2]);
    REQUIRE(box.ui.picture.menu_popup_opened);
    CHECK(box.Key(ImGuiKey_C) == "restart S3");
    box.Click(box.Ring().node_centers[2], ImGuiMouseButton_Right);
    CHECK(box.ShowsText("Demote to learner"));
    Open(box, Server(2));
    box.Press(ImGuiKey_UpArrow);
    box.Press(ImGuiKey_Enter);
    CHECK(box.ShowsText("Hang the disk"));
}

TEST_CASE("menu: a server's rows keep their places while the cluster changes") {
    Sandbox box;
    Open(box, Server(1));
    const auto row = FindItem(box, kWholeScreen, {"Take a snapshot"});
    box.Play(kFirstWrite);
    box.Play("crash S1\ncut S2 S3\ntimeout S2\nrun until leader S2\n");
    CHECK((row && FindItem(box, kWholeScreen, {"Take a snapshot"}) == row));
    CHECK(box.Row("Force an election timeout").empty());
    CHECK(box.ui.toast_text == "No longer possible.");
}

TEST_CASE("menu: groups are chosen on the servers, which the menu leaves visible") {
    Sandbox box;
    const auto pick = [&](std::initializer_list<Slot> slots) {
        box.Frame();
        for (const Slot slot : slots) CHECK(box.Click(box.Ring().node_centers[slot]).empty());
        REQUIRE(box.ui.picture.menu_popup_opened);
        CHECK(ImGui::GetCurrentContext()->OpenPopupStack[0].Window->Pos.x >=
              box.Layout().main_view.max.x);
    };
    box.Button("###partition");
    pick({1, 3});
    CHECK(box.Row("Apply partition: S2 S4 | S1 S3 S5") == "partition {S2 S4} {S1 S3 S5}");
    box.Play("heal\n");
    box.Button("###members");
    pick({4});
    for (const char* row : {"###pick-S6", "###pick-S7", "###pick-S8", "One server at a time"})
        CHECK(box.Row(row).empty());
    CHECK(box.Row("Start the change") ==
          "set membership single"
          "add S6 when-readyadd S7 when-readyadd S8 when-readyremove S5 when-ready");
    box.Play("run 2s\n");
    const raft::Configuration& members =
        box.history.cluster().server(NodeAt(0)).node().configuration();
    CHECK((members.voters.size() == 7 && !members.IsMember(NodeAt(4))));
}

TEST_CASE("action bar: a second click on Members closes its menu") {
    Sandbox box;
    const Vec2 button = FindItem(box, box.Layout().action_bar, {"###members"}).value();
    for (const bool open : {true, false, true}) {
        box.Click(button);
        CHECK(box.ui.picture.menu_popup_opened == open);
    }
}

TEST_CASE("menu: groups are chosen by keyboard, for a partition and for joint consensus") {
    Sandbox box;
    box.Play(kFirstWrite);
    Open(box, kCluster, Submenu::kMembers);
    for (const ImGuiKey key : {ImGuiKey_2, ImGuiKey_7}) box.Press(key);
    CHECK(box.Key(ImGuiKey_Enter).empty());
    CHECK(box.ui.toast_text == "Add new servers in numerical order.");
    box.Press(ImGuiKey_6);
    CHECK(box.Key(ImGuiKey_Enter) == "change {S1 S3 S4 S5 S6 S7}");
    for (const ImGuiKey key : {ImGuiKey_X, ImGuiKey_4, ImGuiKey_2}) box.Press(key);
    CHECK(box.Key(ImGuiKey_Enter) == "partition {S2 S4} {S1 S3 S5 S6 S7}");
}

TEST_CASE("menu: the palette finds partition and joint consensus") {
    for (const auto& [query, title] : {std::pair{"partition", "Partition the network"},
                                       std::pair{"joint consensus", "Change membership"}}) {
        Sandbox box;
        box.Press(ImGuiKey_K, false, true);
        box.Type(query);
        CHECK(box.ShowsText(title));
    }
}

TEST_CASE("menu: in every state, each enabled row's command succeeds") {
    const std::string led = "cluster 3 learners 1 spare 1\ntimeout S1\nrun until leader S1\n" +
                            std::string(kFirstWrite);
    std::size_t commands = 0;
    for (const std::string state : {"", "crash S2\n", "crash S4\n", "pause S1\n", "pause S2\n",
                                    "crash S1\n", "isolate S1\n", "transfer S2\n", "remove S3\n",
                                    "set persist manual\nset apply manual\nset clock manual\n",
                                    "hold S1 -> S2\nheartbeat S1\nrun 1ms\ncut S1 S2\n"}) {
        CAPTURE(state);
        HeadlessScreen screen;
        screen.Play(led + state);
        const raft::sim::Cluster& cluster = screen.history.cluster();
        std::vector<MenuRow> rows;
        screen.Draw([&](const View& view) {
            const auto add = [&](const Target& target, Submenu submenu) {
                for (const MenuRow& row :
                     MenuOf(view, target, {submenu, {NodeAt(0), NodeAt(1)}}).rows) {
                    rows.push_back(row);
                    rows.insert(rows.end(), row.values.begin(), row.values.end());
                }
            };
            for (Slot slot = 0; slot < 5; ++slot) add(Server(slot), Submenu::kAll);
            for (const auto* flight : cluster.network().InFlight())
                add({TargetKind::kMessage, flight->id, 0}, Submenu::kAll);
            add({TargetKind::kLink, 0, 1}, Submenu::kAll);
            for (int submenu = 0; submenu <= static_cast<int>(Submenu::kClientOptions); ++submenu)
                add(kCluster, static_cast<Submenu>(submenu));
        });
        for (const MenuRow& row : rows) {
            const auto* const command = row.intent.As<raft::sim::Command>();
            if (command == nullptr || row.submenu || !row.values.empty() ||
                !row.disabled_reason.empty())
                continue;
            raft::sim::Cluster copy = cluster;
            screen.Draw([&](const View& view) {
                DoClusterCommand(view, *command);
                CHECK_MESSAGE(copy.Do(*view.intents.back().As<raft::sim::Command>()).ok(),
                              row.label);
            });
            commands += 1;
        }
    }
    CHECK(commands > 500);
}

TEST_CASE("menu: a disabled row shows its reason and stays open") {
    Sandbox box;
    box.Play("crash S1\n");
    Open(box, Server(1), Submenu::kAll);
    CHECK(box.Row("Transfer leadership here").empty());
    CHECK(box.ui.toast_text == "There is no leader.");
    CHECK(box.ui.picture.menu_popup_opened);
}

TEST_CASE("options: a network slider posts one command when it is released") {
    Sandbox box;
    box.OpenOptions("Cluster");
    const Vec2 knob = FindItem(box, kWholeScreen, {"###Message loss"}).value();
    CHECK(box.Run(box.Drag(knob, knob + Vec2{400, 0})) == "set loss 75%");
}

TEST_CASE("options: a network slider shows a value that lies between its steps") {
    Sandbox box;
    box.Play("set loss 37%\n");
    box.OpenOptions("Cluster");
    CHECK_FALSE(box.ShowsText("50%"));
    CHECK(box.ShowsText("37%"));
}

TEST_CASE("options: the mouse sets the timers, the size and a bug, on a desktop and a phone") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 664}}) {
        Sandbox box(size);
        box.OpenOptions("Cluster");
        // On a phone, the dialog has only the room below the cluster.
        const auto scroll_to = [&](const char* item) {
            const Rect sheet = WindowRect("###options-sheet");
            for (const float wheel : {0.0F, 20.0F, -1.0F, -1.0F, -1.0F, -1.0F}) {
                box.MoveTo(sheet.center());
                ImGui::GetIO().AddMouseWheelEvent(0, wheel);
                for (int i = 0; i < 2; ++i) box.Frame();
                if (const auto at = FindItem(box, sheet, {(std::string("###") + item).c_str()}))
                    return *at;
            }
            return FindItem(box, sheet, {(std::string("###") + item).c_str()}).value();
        };
        const auto drag = [&](const char* slider, float distance) {
            const Vec2 knob = scroll_to(slider);
            return box.Run(box.Drag(knob, knob + Vec2{distance, 0}));
        };
        CHECK(drag("Maximum timeout", 400) == "set election-timeout 150ms..2s");
        CHECK(drag("Maximum timeout", 400).empty());
        CHECK(drag("Minimum timeout", -400) == "set election-timeout 25ms..2s");
        CHECK(drag("Minimum timeout", 400) == "set election-timeout 2s");
        CHECK(drag("Maximum timeout", -400) == "set election-timeout 25ms");
        CHECK(drag("Heartbeat interval", -400) == "set heartbeat 10ms");
        CHECK(box.Click(scroll_to("7")) == std::vector<Intent>{ResizeCluster{7}});
        CHECK(box.ui.IsOpen(Dialog::kOptions));
    }
}

TEST_CASE("options: the label names the extensions that are on") {
    const auto label_after = [](const char* script) {
        HeadlessScreen screen;
        screen.Play(script);
        const ProtocolLabel label = ProtocolLabelOf(screen.history.cluster().options());
        return label.text.english() + " | " + label.short_text.english();
    };
    CHECK(label_after("cluster 5") == "Figure 2 | Figure 2");
    CHECK(label_after("set latency 20ms\nset heartbeat 10ms") == "Figure 2 | Figure 2");
    CHECK(label_after("set loss 5%") == "Figure 2 + 5% loss | Figure 2 + 5% loss");
    CHECK(label_after("set noop on") == "Figure 2 + no-op | Figure 2 + no-op");
    CHECK(label_after("set prevote on\nset noop on") ==
          "Figure 2 + no-op, pre-vote | Figure 2 + …");
    CHECK(
        label_after("cluster 5 extended") ==
        "Figure 2 + no-op, disk delay, fast backoff, pipelining, sessions, retries | Figure 2 + …");
    CHECK(label_after("set max-entries 1") == "Figure 2 + max-entries 1 | Figure 2 + …");
    CHECK(label_after("set leader-disk first") == "Figure 2 + leader-disk first | Figure 2 + …");
}

TEST_CASE("options: the label in the top bar opens them, on a desktop and a phone") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{390, 844}}) {
        Sandbox box(size);
        CHECK(box.ShowsText("Figure 2"));
        const Vec2 label = FindItem(box, {{0, 0}, {size.x, 48}}, {"###protocol"}).value();
        box.Click(label);
        box.Frame();
        CHECK(box.ui.IsOpen(Dialog::kOptions));
        CHECK(box.ShowsText("Maximum timeout"));
        box.Click(label);
        CHECK_FALSE(box.ui.IsOpen(Dialog::kOptions));
    }
}

TEST_CASE("options: the cluster stays visible, and its controls work") {
    Sandbox box;
    box.OpenOptions("Cluster");
    CHECK(WindowRect("###options-sheet").min.x >= box.Layout().main_view.max.x);
    CHECK(box.Button("###crash") == "crash S1");
    CHECK(box.ui.IsOpen(Dialog::kOptions));
}

TEST_CASE("options: Tab and the arrow keys reach a slider and move it by one step") {
    Sandbox box;
    box.HeadlessScreen::Run("Options…");
    const ImGuiID slider = [&] {
        box.MoveTo(FindItem(box, kWholeScreen, {"###Maximum timeout"}).value());
        return ImGui::GetCurrentContext()->HoveredId;
    }();
    for (int i = 0; box.ui.keyboard_focus.current() != slider; ++i) {
        REQUIRE(i < 20);
        box.Press(ImGuiKey_Tab);
    }
    std::string commands = box.Key(ImGuiKey_RightArrow);
    commands += box.Run(box.Frame());
    CHECK(commands == "set election-timeout 150ms..500ms");
}

TEST_CASE("menu: a server's submenus are short, and together have all of its actions") {
    Sandbox box;
    box.Play("crash S3\n");
    box.Draw([&](const View& view) {
        for (Slot slot = 0; slot < 3; ++slot) {
            std::vector<std::string> labels;
            for (const Submenu submenu : {Submenu::kMain, Submenu::kFaults}) {
                const Menu menu = MenuOf(view, Server(slot), {.submenu = submenu});
                CHECK(menu.rows.size() <= 12);
                for (const MenuRow& row : menu.rows) labels.push_back(row.label);
            }
            for (const MenuRow& row : MenuOf(view, Server(slot), {.submenu = Submenu::kAll}).rows)
                CHECK_MESSAGE(std::ranges::count(labels, row.label) > 0, row.label);
        }
    });
}

TEST_CASE("menu: in Present mode, a server has four actions, and More has the others") {
    Sandbox box;
    box.place().in_present_mode = true;
    box.Draw([&](const View& view) {
        const auto rows = [&](Submenu submenu) {
            return MenuOf(view, Server(1), {.submenu = submenu}).rows;
        };
        std::string labels;
        for (const MenuRow& row : rows(Submenu::kMain)) labels += row.label + "|";
        CHECK(labels == "Crash|Isolate|Force an election timeout|Write x = 1|More…|");
        CHECK(4 + rows(Submenu::kFaults).size() == rows(Submenu::kAll).size());
    });
}

TEST_CASE("sandbox: cluster actions are disabled in an imported trace") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nrecorded\n");
    screen.Frame();
    CHECK(screen.Press(ImGuiKey_C).empty());
    CHECK(screen.ui.toast_text == "An imported trace cannot be changed.");
}

TEST_CASE("menu: a drawing offers no commands, since it would refuse them") {
    HeadlessScreen screen;
    screen.Play("cluster 3\ngiven S1 term 1 draw-only\n");
    screen.Draw([&](const View& view) { CHECK(MenuOf(view, kCluster, {}).rows.empty()); });
}

TEST_CASE("sandbox: an imported trace without terms shows none, and does not claim safety") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nrecorded\nseen S2 leader term 0 \"S2 leads.\"\nrun 5s\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("term 0"));
    CHECK_FALSE(screen.ShowsText("Election Safety holds"));
    CHECK(screen.ShowsText("No violation seen"));
}

TEST_CASE("menu: an event's menu shows its causes") {
    Sandbox box;
    Open(box, {TargetKind::kEvent, 5, 0});
    box.Press(ImGuiKey_DownArrow);
    CHECK(box.Press(ImGuiKey_Enter) == std::vector<Intent>{AskWhy{5}});
}

TEST_CASE("menu: Escape closes it and does nothing else") {
    HeadlessScreen screen;
    screen.ui.picture.selected_target = Server(0);
    Open(screen, Server(1));
    REQUIRE(screen.ui.picture.menu_popup_opened);
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    screen.Frame();
    CHECK_FALSE(screen.ui.picture.menu_popup_opened);
    CHECK(screen.ui.picture.menu_target == raft::course::Target{});
    CHECK(screen.ui.picture.selected_target == Server(0));
}

TEST_CASE("menu: Escape closes the panel's More menu") {
    Sandbox box;
    ClickItem(box, box.Layout().tabbed_panel, {"###more"});
    REQUIRE(ImGui::GetCurrentContext()->OpenPopupStack.Size == 1);
    box.Press(ImGuiKey_Escape);
    CHECK(ImGui::GetCurrentContext()->OpenPopupStack.empty());
}

TEST_CASE("sandbox: with retries on, requests still go to a selected leader") {
    Sandbox box;
    box.Play("set client-retry on\n");
    CHECK(box.Key(ImGuiKey_P) == "put x 1");
    box.Play("run 100ms\n");
    box.ui.picture.selected_target = Server(0);
    CHECK(box.Key(ImGuiKey_P) == "put x 2 to S1 at-once");
    box.Play("run 100ms\n");
    box.ui.picture.selected_target = Server(2);
    CHECK(box.Key(ImGuiKey_R) == "get x");
}

TEST_CASE("action bar: with a follower selected, Write and Read both go to the leader") {
    Sandbox box;
    box.ui.picture.selected_target = Server(4);
    CHECK(box.Key(ImGuiKey_P) == "put x 1 to S1 at-once");
    CHECK(box.Key(ImGuiKey_R) == "get x from S1 as C2");
}

TEST_CASE("action bar: a promotion that a leader change interrupted is explained and offered") {
    Sandbox box;
    box.Play(kFirstWrite);
    box.Play("add S6\ncut S1 S6\n");
    box.Frame();
    CHECK(box.ShowsTextOnStage("Joining"));
    box.Play("run 30ms\ncrash S1\nrun 2s\n");
    box.Frame();
    CHECK(box.ShowsText("S6 is still a learner: the leader that added it"));
    CHECK(box.Member("Promote S6 to voter") == "promote S6");
    box.Play("run 1s\n");
    box.Frame();
    CHECK_FALSE(box.ShowsText("still a learner"));
}

TEST_CASE("ring: a server that is in no configuration is not called a follower") {
    Sandbox box;
    box.Play(kFirstWrite);
    box.Play("add S6\ncrash S1\n");
    box.Frame();
    CHECK(box.ShowsTextOnStage("Non-member"));
}

TEST_CASE("action bar: a change that cannot start yet waits, and the caption says why") {
    Sandbox box;
    box.Play("cluster 5\ntimeout S1\n");
    CHECK(box.Member("Add S6") == "add S6 when-ready");
    box.Frame();
    CHECK(box.ShowsText("Waiting to add S6 · An election is under way."));
    box.Play("run until leader S1\nrun until log S1 [1]\n");
    box.Play("remove S2 when-ready\n");
    box.TellStep();
    box.Frame();
    CHECK(box.ShowsText(
        "an entry of its term. The change to remove S2 will start as soon as it can."));
    box.Button("###snapshot");
    CHECK(box.ui.toast_text.starts_with("Wait until an entry is committed"));
}

TEST_CASE("action bar: Remove takes the selected server, or a crashed one, and the leader last") {
    Sandbox box;
    box.Play(kFirstWrite);
    box.Play("crash S2\n");
    CHECK(box.Member("Remove S2") == "remove S2");
    box.ui.picture.selected_target = Server(3);
    for (const std::string server : {"S4", "S5", "S3"})
        CHECK(box.Member("Remove " + server) == "remove " + server + " when-ready");
    CHECK(box.Member("Remove S1").empty());
    CHECK(box.ui.toast_text == "At least one voter must remain.");
}

TEST_CASE("action bar: a tooltip covers no button") {
    Sandbox box;
    box.MoveTo(FindItem(box, box.Layout().action_bar, {"###propose"}).value());
    for (int i = 0; i < 3; ++i) box.Frame();
    const ImGuiWindow* const tooltip = ImGui::FindWindowByName("##Tooltip_00");
    REQUIRE(tooltip != nullptr);
    CHECK(tooltip->Pos.y >= box.Layout().action_bar.max.y - 1);
    CHECK(tooltip->Pos.x >= 0);
}

TEST_CASE("sandbox: a stale local read is explained by the caption, the badge and the rules") {
    Sandbox box;
    box.Play("isolate S1\nrun 1s\nput x 1 to S1\nrun 10ms\n");
    box.Play("put x 2 to " + box.Leader() + " as C2\nrun 200ms\nget x from S1 as C3 mode local\n");
    while (box.Request(2).waiting()) box.Play("step\n");
    box.TellStep();
    // A frame in which the font atlas grows cannot be read.
    for (int i = 0; i < 2; ++i) box.Frame();
    CHECK(box.ShowsText("A local read is not guaranteed to be linearizable."));
    CHECK(box.ShowsText("Stale read"));
    RecordingCanvas paper;
    box.DrawOn(paper, [](const View& view) { DrawRules(view, kWholeScreen); });
    CHECK(std::ranges::any_of(paper.shapes(), [](const Shape& shape) {
        return shape.text.starts_with("A local read skips all of these steps");
    }));
}

}  // namespace render::views::menu_test
