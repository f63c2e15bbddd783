// Tests, through the pointer and the keys, the marks of an `act` step, the side runs of lessons and
// slides, and the actions of tasks and challenges.
#include <doctest/doctest.h>

#include <cmath>
#include <optional>
#include <string>

#include "imgui_internal.h"
#include "render/picture/picture.h"
#include "tests/app/helpers.h"
#include "tests/screen/digest.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::acting_test {

namespace {

using raft::course::Narration;
using render::Vec2;

// S1 leads, and its heartbeats are on their way to S2 and S3.
constexpr const char* kCluster =
    "cluster 3\nset latency 10ms\nhold timers\ntimeout S1\nrun until leader\nrun until idle\n"
    "heartbeat S1\nrun 5ms\n";

struct Window {
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver;

    explicit Window(const std::string& script, Vec2 size = {1280, 720})
        : Window(ScriptOf(script), size) {}
    Window(const core::LoadedScript& script, Vec2 size)
        : workspace(script), driver(workspace, ui, size) {
        workspace.Narrate();
        Look();
    }
    [[nodiscard]] Narration page() const { return workspace.saved_run().narration(); }
    // Draws until the way to the next page has been played.
    void Look() {
        for (int i = 0; i < 3; ++i) driver.DrawFrame(0);
        if (page().state != Narration::State::kAnimating) return;
        workspace.Advance(4 * raft::kSecond);
        Look();
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Look();
    }
    void Click(Vec2 at, int button = 0) {
        PauseBetweenClicks();
        driver.Click(at, button);
        Look();
    }
    void Click(const std::string& text) {
        const auto at = FindFrameText(text);
        REQUIRE_MESSAGE(at.has_value(), text);
        Click(*at);
    }
    void Drag(Vec2 from, Vec2 to) {
        PauseBetweenClicks();
        driver.MoveTo(from);
        Look();
        driver.Button(0, true);
        Look();
        driver.MoveTo(to);
        Look();
        driver.Button(0, false);
        Look();
    }
    void TabTo(const char* id) {
        for (int i = 0; ui.keyboard_focus.current() != Find(id).value().id; ++i) {
            REQUIRE(i < 30);
            Press(ImGuiKey_Tab);
        }
    }
    static bool Sees(const std::string& text) { return FindFrameText(text).has_value(); }
    [[nodiscard]] Vec2 ServerCenter(std::size_t number) {
        return ui.view_state.Of<views::PictureBoxes>().server_centers.at(number - 1);
    }
    [[nodiscard]] std::optional<render::KeyboardFocus::Stop> Find(const char* id) const {
        for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
            for (const auto& stop : ui.keyboard_focus.stops()) {
                if (stop.id == ImHashStr(id, 0, window->ID)) return stop;
            }
        }
        return std::nullopt;
    }
};

std::string LessonWith(const std::string& parts, const std::string& action) {
    return std::string("# lesson: 1\n") + kCluster + "show " + parts +
           "\nsay \"Quiet.\"\nact \"Go.\"\n" + action + "\nrun 20ms\nsay \"Done.\"\n";
}

}  // namespace

TEST_CASE("acting: a click, a tap or Enter on a target opens its menu, which leads with the step") {
    struct Case {
        const char* parts;
        const char* action;
        const char* control;
        const char* row;  // Without spaces. Empty if the control performs the step at once.
    };
    for (const Case& one : {Case{"ring logs", "crash S2", "###action-mark-1", "Crash"},
                            Case{"logs", "crash S2", "###action-mark-1", "Crash"},
                            Case{"ring timers", "timeout S3", "###action-mark-1", "Forcean"},
                            Case{"ring", "drop -> S3", "###action-mark-1", "Drop"},
                            Case{"ring", "deliver all", "###action-mark-2", ""},
                            Case{"ring", "cut S1 S2", "###action-mark-1", "Cutthelink"},
                            Case{"ring", "put y 7 to S1", "###action-mark-1", "Writey=7"},
                            Case{"logs", "drop -> S3", "###action-button", ""},
                            Case{"ring", "put y 1", "###action-button", ""},
                            Case{"ring", "partition {S1} {S2 S3}", "###action-button", ""}}) {
        for (const std::string device : {"mouse", "touch", "keys"}) {
            INFO(std::string(one.action), " with ", std::string(one.parts), " by ", device);
            Window window(LessonWith(one.parts, one.action),
                          device == "touch" ? Vec2{390, 664} : Vec2{1280, 720});
            const auto control = window.Find(one.control);
            REQUIRE(control.has_value());
            if (device == "touch") ImGui::GetIO().AddMouseSourceEvent(ImGuiMouseSource_TouchScreen);
            if (device == "keys") window.TabTo(one.control);
            device == "keys" ? window.Press(ImGuiKey_Enter)
                             : window.Click(control->bounds.center());
            if (*one.row != '\0') {
                CHECK(window.page().text.english() == "Quiet.");
                CHECK(Window::Sees(one.row));
                device == "keys" ? window.Press(ImGuiKey_Enter) : window.Click(one.row);
            }
            CHECK(window.page().text.english() == "Done.");
            CHECK_FALSE(window.Find(one.control).has_value());
        }
    }
}

TEST_CASE("acting: the marks are on the server and on the link that the step names") {
    {
        Window window(LessonWith("ring", "crash S2"));
        CHECK(window.Find("###action-mark-1")->bounds.Contains(window.ServerCenter(2)));
    }
    Window window(LessonWith("ring", "cut S2 S3"));
    window.Click(Lerp(window.ServerCenter(2), window.ServerCenter(3), 0.5F));
    window.Click("Cutthelink");
    CHECK(window.page().text.english() == "Done.");
}

TEST_CASE("acting: no menu offers another value than the one that the step would write") {
    for (const char* const action : {"put x 5 to S1", "put x 5"}) {
        Window window(LessonWith("ring", action));
        window.Click(window.ServerCenter(1));
        CHECK(Window::Sees("Writex=5"));
        CHECK_FALSE(Window::Sees("Writex=1"));
    }
}

TEST_CASE("acting: a drag cuts links, and performs the step if it cuts the requested ones") {
    for (const std::string action : {"isolate S1", "partition {S1} {S2 S3}", "isolate S2"}) {
        CAPTURE(action);
        Window window(LessonWith("ring", action));
        const Vec2 a = Lerp(window.ServerCenter(1), window.ServerCenter(2), 0.4F);
        const Vec2 b = Lerp(window.ServerCenter(1), window.ServerCenter(3), 0.4F);
        window.Drag(Lerp(a, b, -0.8F), Lerp(a, b, 1.8F));
        const core::Run& visible = window.workspace.run();
        CHECK(visible.cluster().network().cut_links().size() == 4);
        CHECK(visible.narration().has_left_page() == (action == "isolate S2"));
        CHECK((window.page().text.english() == "Done.") == (action != "isolate S2"));
    }
}

TEST_CASE("acting: dragging a server neither moves it nor opens its menu") {
    Window window(LessonWith("ring", "crash S2"));
    const Vec2 server = window.ServerCenter(1);
    window.Drag(server, server + Vec2{200, 0});
    CHECK(window.ServerCenter(1) == server);
    CHECK_FALSE(window.ui.picture.menu_popup_opened);
}

TEST_CASE("acting: a marked message can be dragged off its path") {
    Window window(LessonWith("ring", "drop -> S3"));
    const Vec2 message = window.Find("###action-mark-1")->bounds.center();
    window.Drag(message, message + Vec2{-200, -100});
    CHECK(window.page().text.english() == "Done.");
}

TEST_CASE("acting: after a step by keyboard, the focus is on the next one") {
    Window window(LessonWith("ring", "crash S2\nrun 20ms\nact \"Again.\"\nrestart S2"));
    window.TabTo("###action-mark-1");
    for (int i = 0; i < 2; ++i) window.Press(ImGuiKey_Enter);
    REQUIRE(window.page().page == 2);
    CHECK(window.ui.keyboard_focus.current() == window.Find("###action-mark-1").value().id);
}

TEST_CASE("acting: the student's own run elects within two seconds, in the lesson's words") {
    for (const bool shows_terms : {false, true}) {
        Window window(LessonWith(shows_terms ? "ring terms" : "ring", "crash S2"));
        window.Click(window.ServerCenter(3));
        window.Click("Forcean");
        const raft::sim::Cluster& cluster = window.workspace.run().cluster();
        for (int frame = 0; cluster.leader() != raft::NodeId{3}; ++frame) {
            REQUIRE(frame < 2 * 20);
            window.driver.DrawFrame(raft::kSecond / 20);
        }
        for (int frame = 0; frame < 40; ++frame) window.driver.DrawFrame(raft::kSecond / 20);
        window.Press(ImGuiKey_Space);  // The sandbox's caption now names fields.
        CHECK(Window::Sees("becametheleader") == !shows_terms);
        CHECK(Window::Sees("electedleaderofterm") == shows_terms);
        CHECK_FALSE(Window::Sees("Index"));
    }
}

TEST_CASE("scrubber: the mouse, a finger and the keys move the picture and its narration") {
    for (const std::string device : {"mouse", "touch", "keys"}) {
        CAPTURE(device);
        Window window(LessonWith("ring terms", "crash S1\ntimeout S2\nrun until leader"),
                      device == "touch" ? Vec2{390, 664} : Vec2{1280, 720});
        CHECK_FALSE(window.Find("###scrubber").has_value());
        window.Press(ImGuiKey_Space);
        const render::Rect box = window.Find("###scrubber").value().bounds;
        const Vec2 server = window.ServerCenter(1);
        if (device == "touch") ImGui::GetIO().AddMouseSourceEvent(ImGuiMouseSource_TouchScreen);
        if (device == "keys") window.TabTo("###scrubber");
        std::string told;
        for (int step = 19; step >= 0; --step) {
            const float x = box.min.x + box.width() * static_cast<float>(step) / 20;
            device == "keys" ? window.Press(ImGuiKey_LeftArrow)
                             : window.Drag(box.center(), {x, box.center().y});
            CHECK_FALSE(Window::Sees("Done."));
            CHECK(window.ServerCenter(1) == server);
            const char latest = Window::Sees("S2waselected")        ? 'e'
                                : Window::Sees("startedanelection") ? 't'
                                : Window::Sees("S1crashed")         ? 'c'
                                                                    : '-';
            if (!told.ends_with(latest)) told += latest;
        }
        CHECK(told == "etc-");
        // A gesture is meant for the page's own state.
        window.Click(window.ServerCenter(1));
        CHECK(Window::Sees("Restart"));
        CHECK(Window::Sees("Done."));
    }
}

TEST_CASE("scrubber: it tells no milestone until the page's question is answered") {
    Window window(
        std::string("# lesson: 1\n") + kCluster +
        "show ring logs commit\nsay \"Quiet.\"\nput x 1\nrun until answered\nrun 20ms\n"
        "ask \"Is it safe?\"\nchoice \"Yes\" right says \"Indeed.\"\nchoice \"No\" wrong\n");
    window.Press(ImGuiKey_Space);
    const render::Rect box = window.Find("###scrubber").value().bounds;
    for (const bool is_answered : {false, true}) {
        window.Drag(box.center(), {box.max.x - 10, box.center().y});
        CHECK(Window::Sees("S1committed") == is_answered);
        CHECK(Window::Sees("Isitsafe?") != is_answered);
        window.Press(ImGuiKey_1);
    }
}

TEST_CASE("acting: the action's key and its menu entry perform the step") {
    for (const auto& [action, key] :
         {std::pair{"crash S2", ImGuiKey_C}, std::pair{"timeout S3", ImGuiKey_T},
          std::pair{"put y 1", ImGuiKey_P}}) {
        Window window(LessonWith("ring", action));
        window.Press(key);
        CHECK(window.page().text.english() == "Done.");
    }
    Window window(LessonWith("ring", "heartbeat S1"));
    window.Click(window.ServerCenter(1), ImGuiMouseButton_Right);
    window.Click("Sendheartbeats");
    CHECK(window.page().text.english() == "Done.");
}

TEST_CASE("acting: another action replaces the page's text, and a button or Esc returns") {
    Window window(LessonWith("ring", "crash S2"));
    for (const bool uses_key : {false, true}) {
        window.Click(window.ServerCenter(1));
        window.Click("Isolate");
        CHECK(Window::Sees("yourownrun"));
        CHECK_FALSE(Window::Sees("Quiet."));
        CHECK_FALSE(window.Find("###action-mark-1").has_value());
        CHECK(window.workspace.run().playing());
        window.Press(ImGuiKey_Space);
        CHECK_FALSE(window.workspace.run().playing());
        uses_key ? window.Press(ImGuiKey_Escape) : window.Click("Backtothelesson");
        CHECK(Window::Sees("Quiet."));
        CHECK(window.Find("###action-mark-1").has_value());
    }
}

TEST_CASE("acting: on a phone too, a side run can be shown among the panels") {
    Window window(LessonWith("ring", "crash S2"), {390, 664});
    window.Click(window.ServerCenter(1));
    window.Click("Isolate");
    window.Click("Panels");
    CHECK(window.workspace.place().shows_all_panels);
    window.Click("Backtothelesson");
    CHECK(Window::Sees("Quiet."));
}

TEST_CASE("acting: a finished request stays on later pages only if they are about clients") {
    Window window(std::string("# lesson: 1\n") + kCluster +
                  "show ring clients\nput x 1\nrun until answered\nsay \"One.\"\nrun 1ms\n"
                  "say \"Two.\"\nrun 1ms\nsay \"The client is content.\"\nrun 1ms\n"
                  "say \"Four.\" about clients\n");
    const Vec2 center = window.ServerCenter(1);
    for (const bool is_shown : {true, false, false, true}) {
        CHECK(Window::Sees("acknowledged") == is_shown);
        CHECK(window.ServerCenter(1) == center);
        window.Press(ImGuiKey_Space);
    }
}

TEST_CASE("acting: a what-if stays in Present mode, and the slide returns as it was drawn") {
    Window window(std::string(kCluster) +
                  "slide \"Heartbeats\"\nshow ring\nnote S1 \"boss\"\nsay \"Quiet.\"\nrun 20ms\n"
                  "slide \"Later\"\nsay \"Done.\"\n");
    REQUIRE(window.workspace.place().in_present_mode);
    const Vec2 corner{2, 2};
    window.driver.MoveTo(corner);
    window.Look();
    const std::uint64_t slide = DigestOfFrame();
    REQUIRE(Window::Sees("boss"));
    window.Click(window.ServerCenter(1));
    window.Click("Crash");
    CHECK(Window::Sees("WhatifS1crashes?"));
    window.Press(ImGuiKey_PageDown);
    window.Press(ImGuiKey_PageUp);  // Back to the moment at which the slide's text was current.
    for (int i = 0; !window.workspace.run().cluster().leader(); ++i) {
        REQUIRE(i < 40);
        for (const char* const old_text : {"Heartbeats", "boss", "Quiet."})
            CHECK_FALSE(Window::Sees(old_text));
        window.Press(ImGuiKey_PageDown);
    }
    CHECK(Window::Sees("WhatifS1crashes?"));
    window.Press(ImGuiKey_PageUp);
    CHECK_FALSE(window.workspace.run().cluster().leader().has_value());
    window.Press(ImGuiKey_Escape);
    window.driver.MoveTo(corner);
    window.Look();
    CHECK(window.workspace.place().in_present_mode);
    CHECK(DigestOfFrame() == slide);

    // The same among the panels.
    window.Press(ImGuiKey_F);
    window.Press(ImGuiKey_C);
    window.Press(ImGuiKey_Space);
    CHECK(window.workspace.run().playing());
    window.Press(ImGuiKey_F);
    CHECK(window.workspace.run().cluster().servers()[0].up());
    CHECK(Window::Sees("Quiet."));
}

TEST_CASE("task: a write to a follower is seen to be rejected, on a page without clients") {
    Window window(
        std::string("# lesson: 1\n") + kCluster +
        "show ring\ntask \"Go.\" until leader S2 allows put\ntimeout S2\nrun 50ms\ndone\n");
    window.Click(window.ServerCenter(3));
    window.Click("Writex");
    for (int i = 0; i < 300 && !Window::Sees("rejected"); ++i) window.driver.DrawFrame();
    CHECK(Window::Sees("rejected"));
}

TEST_CASE("challenge: every server's menu has the allowed actions, in the same places") {
    Window window(std::string(kCluster) + "crash S3\ngoal \"Go.\" until leader S2\n");
    CHECK((Window::Sees("Partition") && !Window::Sees("Snapshot") && !Window::Sees("Members")));
    for (const std::size_t server : {1, 2, 3}) {
        window.Click(window.ServerCenter(server));
        std::vector<float> rows;
        for (const char* label : {"Forcean", "Writex", "Isolate", "Healthe"})
            rows.push_back(FindFrameText(label).value().y);
        const auto row_of = [&](float y) {
            return std::lround(5 * (y - rows[0]) / (rows[3] - rows[0]));
        };
        CHECK((rows[3] > rows[0] && row_of(rows[1]) == 1 && row_of(rows[2]) == 4));
        CHECK_FALSE((Window::Sees("snapshot") || Window::Sees("Readx") || Window::Sees("Rare")));
        window.Press(ImGuiKey_Escape);
    }
    const std::string before = StateOf(window.workspace.run().cluster());
    window.Press(ImGuiKey_R);
    CHECK(Window::Sees("doesnotallow"));
    CHECK(StateOf(window.workspace.run().cluster()) == before);
}

TEST_CASE("challenge: its panel shows hints, a dead end, the way back and the solution") {
    for (const Vec2 size : {Vec2{1280, 720}, Vec2{1920, 1080}, Vec2{390, 664}}) {
        CAPTURE(size.x);
        Window window(core::LoadBuiltin("challenge-majority").value(), size);
        const auto act = [&](std::initializer_list<const char*> lines) {
            for (const char* line : lines) window.workspace.Apply(views::RunCommandText{line});
            window.Look();
            window.Look();
        };
        window.Click("Hint1");
        CHECK(Window::Sees("Onlyaleader"));
        act({"timeout S1", "run 50ms", "put x 1 to S1", "run 100ms"});
        CHECK(Window::Sees("Outofreach"));
        window.Click("Backtothemistake");
        CHECK_FALSE(Window::Sees("Outofreach"));
        act({"crash S3", "put x 1 to S1", "run 100ms"});
        CHECK(Window::Sees("Solved."));
        window.Click("Nextchallenge");
        CHECK(window.workspace.run().script().path_or_id == "challenge-crashed-followers");
    }
}

}  // namespace app::acting_test
