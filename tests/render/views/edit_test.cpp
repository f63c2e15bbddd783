// Tests the disk editing dialog: it shows the current disk, and produces either a minimal command
// or an error message.
#include <doctest/doctest.h>

#include <string>

#include "raft/sim/script/fault_commands.h"
#include "raft/sim/script/script.h"
#include "render/views/cluster_display.h"
#include "tests/render/find_item.h"

namespace render::views::edit_test {

namespace {

constexpr Rect kScreen{{0, 0}, {1280, 720}};

void Open(HeadlessScreen& screen, Slot server = 2) {
    screen.ui.editing = server;
    screen.Frame();
    screen.Frame();
}

void Begin(HeadlessScreen& screen) {
    screen.Play("cluster 3\ngiven S3 term 4 vote S1 log [1:x=1 4:y=2]\npause S3\n");
    Open(screen);
}

// Replaces the contents of a text field.
void Retype(HeadlessScreen& screen, const char* field, const char* text) {
    ClickItem(screen, kScreen, {field});
    screen.Press(ImGuiKey_A, false, true);
    screen.Type(text);
    screen.Frame();
}

// Returns the text of the single command in `intents`, or "".
std::string CommandIn(const std::vector<Intent>& intents) {
    if (intents.size() != 1) return "";
    const auto* command = intents[0].As<raft::sim::Command>();
    return command == nullptr ? "" : raft::sim::Print(*command);
}

}  // namespace

TEST_CASE("edit: opens with the disk's contents and no changes") {
    HeadlessScreen screen;
    Begin(screen);
    for (const char* said : {"Edit the persistent state of S3", "1:x=1 4:y=2", "y=2", "t4",
                             "nobody", "No changes yet."}) {
        CHECK_MESSAGE(screen.ShowsText(said), std::string(said));
    }
    CHECK(ClickItem(screen, kScreen, {"###edit-apply"}).empty());
    CHECK(screen.ui.editing.has_value());
}

TEST_CASE("edit: the command names what was changed, and the cluster does it") {
    HeadlessScreen screen;
    Begin(screen);
    ClickItem(screen, kScreen, {"###vote-0"});
    CHECK(screen.ShowsText("edit S3 vote none"));
    Retype(screen, "###edit-log", "1:x=1 7:noop 7:z=3");
    Retype(screen, "###edit-term", "7");
    const std::string wanted = "edit S3 term 7 vote none log [1:x=1 7:noop 7:z=3]";
    CHECK(screen.ShowsText(wanted));
    CHECK(CommandIn(ClickItem(screen, kScreen, {"###edit-apply"})) == wanted);
    CHECK_FALSE(screen.ui.editing.has_value());
    screen.Play(wanted);
    CHECK(screen.history.cluster().server(NodeAt(2)).node().current_term() == 7);
}

TEST_CASE("edit: an invalid state shows an error in the dialog") {
    HeadlessScreen screen;
    Begin(screen);
    Retype(screen, "###edit-term", "2");
    CHECK(screen.ShowsText("the log contains term 4, so currentTerm must be at least that"));
    CHECK(ClickItem(screen, kScreen, {"###edit-apply"}).empty());
    Retype(screen, "###edit-log", "1:x=1 oops");
    CHECK_FALSE(screen.ShowsText("No changes yet."));
}

TEST_CASE("edit: a running server is paused first, and an unknown one opens no dialog") {
    HeadlessScreen screen;
    screen.Play("cluster 3\n");
    Open(screen, 0);
    ClickItem(screen, kScreen, {"###vote-2"});
    CHECK(screen.ShowsText("will be paused first"));
    CHECK(screen.ShowsText("pause S1; edit S1 vote S2"));
    const std::vector<Intent> wanted = ClickItem(screen, kScreen, {"###edit-apply"});
    REQUIRE(wanted.size() == 2);
    CHECK(wanted.front() == Intent(raft::sim::Command(raft::sim::Pause{NodeAt(0)})));
    Open(screen, 9);
    CHECK_FALSE(screen.ui.editing.has_value());
}

TEST_CASE("edit: Enter applies, Escape and Cancel leave") {
    HeadlessScreen screen;
    Begin(screen);
    Retype(screen, "###edit-term", "5");
    CHECK(CommandIn(screen.Press(ImGuiKey_Enter)) == "edit S3 term 5");
    CHECK_FALSE(screen.ui.editing.has_value());
    Open(screen);
    // What was typed before is forgotten.
    CHECK(screen.ShowsText("No changes yet."));
    ClickItem(screen, kScreen, {"###edit-cancel"});
    CHECK_FALSE(screen.ui.editing.has_value());
    Open(screen);
    CHECK(screen.Press(ImGuiKey_Escape).empty());
    CHECK_FALSE(screen.ui.editing.has_value());
}

}  // namespace render::views::edit_test
