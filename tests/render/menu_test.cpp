// Tests context menus: every enabled item's command succeeds on a copy of the cluster, and every
// disabled item gives a reason.
#include <doctest/doctest.h>

#include <algorithm>

#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/protocol_commands.h"
#include "raft/sim/script/setup_commands.h"
#include "render/views/cluster_display.h"
#include "tests/render/find_item.h"

namespace render::views::menu_test {

namespace {

void Open(HeadlessScreen& screen, const raft::course::Target& target) {
    screen.ui.menu_target = target;
    screen.ui.menu_at = {300, 60};
    screen.ui.menu_shown = false;
    screen.ui.editing.reset();  // An earlier choice opened it.
    screen.Frame();
    screen.Frame();
}

// Returns the intents of the item that `row` presses of the down arrow select.
std::vector<Intent> Choose(HeadlessScreen& screen, const raft::course::Target& target,
                           std::size_t row) {
    Open(screen, target);
    REQUIRE(screen.ui.menu_shown);
    for (std::size_t i = 0; i < row; ++i) screen.Press(ImGuiKey_DownArrow);
    auto intents = screen.Press(ImGuiKey_Enter);
    CHECK_FALSE(screen.ui.menu_shown);
    return intents;
}

// Returns the intent of every enabled item.
std::vector<Intent> AllOf(HeadlessScreen& screen, const raft::course::Target& target) {
    std::vector<Intent> all;
    for (std::size_t row = 1;; ++row) {
        const auto intents = Choose(screen, target, row);
        REQUIRE(intents.size() == 1);
        // The selection wraps around.
        if (!all.empty() && intents[0] == all[0]) return all;
        all.push_back(intents[0]);
    }
}

bool Offers(const std::vector<Intent>& all, raft::sim::Command command) {
    return std::find(all.begin(), all.end(), Intent{std::move(command)}) != all.end();
}

constexpr raft::course::Target Server(std::uint64_t slot) {
    return {raft::course::TargetKind::kServer, slot, 0};
}

}  // namespace

TEST_CASE("menu: every item's command succeeds") {
    HeadlessScreen screen;
    screen.Play("set latency 10ms\nrun until leader\ncrash S4\nrun 3ms\n");
    const raft::sim::Cluster& cluster = screen.history.cluster();
    REQUIRE_FALSE(cluster.network().empty());
    const auto message = cluster.network().InFlight().front()->id;
    std::size_t commands = 0;
    for (const raft::course::Target& target :
         {Server(0), Server(3), Server(4),
          raft::course::Target{raft::course::TargetKind::kLink, 0, 1},
          raft::course::Target{raft::course::TargetKind::kMessage, message, 0},
          raft::course::Target{raft::course::TargetKind::kRing, 0, 0}}) {
        for (const Intent& intent : AllOf(screen, target)) {
            // Some items open a dialog instead.
            const auto* command = std::get_if<raft::sim::Command>(&intent);
            if (command == nullptr) continue;
            commands += 1;
            raft::sim::Cluster copy = cluster;
            const auto status = copy.Do(*command);
            CHECK_MESSAGE(status.ok(), status.error().english());
        }
    }
    CHECK(commands > 25);
}

TEST_CASE("menu: in every state it offers only what can be done") {
    const std::string led = "cluster 3 learners 1\ntimeout S1\nrun until leader S1\nrun 100ms\n";
    for (const std::string state :
         {"crash S2\n", "crash S4\n", "pause S1\n", "pause S2\n", "crash S1\n", "isolate S1\n",
          "set persist manual\nset apply manual\nset clock manual\n",
          "hold S1 -> S2\nheartbeat S1\nrun 1ms\ncut S1 S2\n"}) {
        CAPTURE(state);
        HeadlessScreen screen;
        screen.Play(led + state);
        const raft::sim::Cluster& cluster = screen.history.cluster();
        for (const raft::course::Target& target :
             {Server(0), Server(1), Server(3),
              raft::course::Target{raft::course::TargetKind::kLink, 0, 1},
              raft::course::Target{raft::course::TargetKind::kRing, 0, 0}}) {
            for (const Intent& intent : AllOf(screen, target)) {
                const auto* command = std::get_if<raft::sim::Command>(&intent);
                if (command == nullptr) continue;
                raft::sim::Cluster copy = cluster;
                const auto status = copy.Do(*command);
                CHECK_MESSAGE(status.ok(), status.error().english());
            }
        }
    }
}

TEST_CASE("menu: a crashed or paused server has its other actions disabled") {
    HeadlessScreen screen;
    screen.Play(
        "cluster 3 learners 1\ntimeout S1\nrun until leader S1\nrun 100ms\ncrash S2\n"
        "pause S3\ncrash S4\n");
    const auto promote = raft::sim::ChangeMembers{{raft::ChangeKind::kPromote, NodeAt(3), {}}};
    CHECK_FALSE(Offers(AllOf(screen, Server(1)), raft::sim::TransferLeadershipCommand{NodeAt(1)}));
    Open(screen, Server(1));
    CHECK(screen.ShowsText("Hand leadership over to it"));
    CHECK(screen.ShowsText("it is down"));
    const auto paused = AllOf(screen, Server(2));
    CHECK_FALSE(Offers(paused, raft::sim::TransferLeadershipCommand{NodeAt(2)}));
    CHECK_FALSE(Offers(paused, raft::sim::FireTimeout{NodeAt(2)}));
    CHECK(Offers(paused, raft::sim::Resume{NodeAt(2)}));
    CHECK_FALSE(Offers(AllOf(screen, Server(3)), promote));
}

TEST_CASE("menu: it offers to change the members and to hand over, if a leader can") {
    using Kind = raft::ChangeKind;
    HeadlessScreen screen;
    screen.Play("cluster 3 spare 1\ntimeout S1\nrun until leader S1\nrun 100ms\n");
    const auto change = [](Kind kind, std::uint64_t slot) {
        return raft::sim::ChangeMembers{{kind, NodeAt(slot), {}}};
    };
    CHECK(Offers(AllOf(screen, Server(0)), raft::sim::TakeSnapshot{NodeAt(0)}));
    CHECK_FALSE(Offers(AllOf(screen, Server(0)), raft::sim::TransferLeadershipCommand{NodeAt(0)}));
    const auto follower = AllOf(screen, Server(1));
    CHECK(Offers(follower, raft::sim::TransferLeadershipCommand{NodeAt(1)}));
    CHECK(Offers(follower, change(Kind::kDemote, 1)));
    CHECK(Offers(follower, change(Kind::kRemove, 1)));
    CHECK_FALSE(Offers(follower, change(Kind::kAdd, 1)));
    const auto outside = AllOf(screen, Server(3));
    CHECK(Offers(outside, change(Kind::kAdd, 3)));
    CHECK_FALSE(Offers(outside, raft::sim::TransferLeadershipCommand{NodeAt(3)}));
}

TEST_CASE("menu: a disabled item shows its reason and ignores clicks") {
    HeadlessScreen screen;
    screen.Play("cluster 3\nset clock manual\n");
    Open(screen, Server(1));
    CHECK(screen.ShowsText("Remove it from the members"));
    CHECK(screen.ShowsText("nobody leads now"));
    CHECK(screen.ShowsText("only a leader sends them"));
    constexpr Rect kScreen{{0, 0}, {1280, 720}};
    CHECK(ClickItem(screen, kScreen, {"Remove it from the members"}).empty());
    CHECK(screen.ui.menu_shown);
    CHECK(ClickItem(screen, kScreen, {"Crash"}) ==
          std::vector<Intent>{raft::sim::Command(raft::sim::Crash{NodeAt(1)})});
}

TEST_CASE("menu: the cluster menu adds a server and has sliders for the network") {
    HeadlessScreen screen;
    screen.Play("cluster 3\ntimeout S1\nrun until leader S1\nrun 200ms\n");
    const raft::course::Target ring{raft::course::TargetKind::kRing, 0, 0};
    CHECK(Offers(AllOf(screen, ring),
                 raft::sim::ChangeMembers{{raft::ChangeKind::kAdd, NodeAt(3), {}}}));
    Open(screen, ring);
    const Rect all{{300, 60}, {1000, 600}};
    const auto line = FindItem(screen, all, {"###Messages lost"});
    REQUIRE(line.has_value());
    const auto intents = screen.Drag(*line, *line + Vec2{400, 0});
    // To the right end, as one command.
    REQUIRE(intents.size() == 1);
    const auto* command = std::get_if<raft::sim::Command>(&intents[0]);
    REQUIRE(command != nullptr);
    const auto* set = command->As<raft::sim::SetOption>();
    REQUIRE(set != nullptr);
    CHECK(set->name == raft::sim::OptionName::kLoss);
    CHECK(set->share == raft::sim::kRatioOne * 3 / 4);
}

TEST_CASE("menu: an event can be asked about and gone to") {
    HeadlessScreen screen;
    screen.Play("run until leader\n");
    const raft::course::Target event{raft::course::TargetKind::kEvent, 5, 0};
    CHECK(AllOf(screen, event) == std::vector<Intent>{AskWhy{5}, GoToEvent{5}, Select{event}});
}

TEST_CASE("menu: Escape closes it and does nothing else") {
    HeadlessScreen screen;
    screen.ui.selected = Server(0);
    Open(screen, Server(1));
    REQUIRE(screen.ui.menu_shown);
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    screen.Frame();
    CHECK_FALSE(screen.ui.menu_shown);
    CHECK(screen.ui.menu_target == raft::course::Target{});
    CHECK(screen.ui.selected == Server(0));
}

}  // namespace render::views::menu_test
