// Tests the top and bottom bars: their content, their controls and their layout in small windows.
#include "render/views/views.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft/sim/script/history_commands.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

namespace render::views::bars_test {

namespace {

using raft::sim::Command;
using raft::sim::GoBack;
using raft::sim::GoTo;
using raft::sim::StepUnit;
using Intents = std::vector<Intent>;

Intents Does(const Command& command) {
    return {command};
}

Intents ClickBelow(HeadlessScreen& screen, std::initializer_list<const char*> id) {
    return ClickItem(screen, screen.Layout().transport, id);
}

// Checks that the items exist, in this order from left to right.
void CheckOrder(HeadlessScreen& screen, const Rect& bar,
                const std::vector<std::initializer_list<const char*>>& ids) {
    float last = bar.min.x;
    for (const auto& id : ids) {
        CAPTURE(std::string(*id.begin()));
        const auto at = FindItem(screen, bar, id);
        REQUIRE(at);
        CHECK(at->x > last);
        last = at->x;
    }
}

}  // namespace

// ---- The top bar ----

TEST_CASE("bars: the top bar lists every property if it is wide, and one badge if narrow") {
    for (const float width : {1920.0F, 1024.0F}) {
        HeadlessScreen screen({width, 768});
        screen.Frame();
        CHECK(screen.ShowsText("Log Matching") == (width > 1500));
    }
}

TEST_CASE("bars: the bug and unsaved indicators are shown at any width") {
    for (const float width : {853.0F, 1024.0F, 1920.0F}) {
        for (const raft::Language language : {raft::Language::kEnglish, kChinese}) {
            HeadlessScreen screen({width, 768});
            screen.ui.language = language;
            screen.Play("break count-old-terms\nbreak vote-without-log-check\n");
            screen.app_state.title =
                raft::LocalizedText("Why a leader never counts replicas of old terms");
            screen.app_state.unsaved = raft::LocalizedText("cannot write last.raft: No space left");
            screen.Frame();
            CheckOrder(screen, screen.Layout().top,
                       {{"###scenarios"},
                        {"###broken"},
                        {"###unsaved"},
                        {"###help"},
                        {"###language"},
                        {"###theme"},
                        {"###menu"}});
        }
    }
}

TEST_CASE("bars: language, theme, menu, help and evidence are a click away") {
    HeadlessScreen screen({1920, 1080});
    screen.Frame();
    const Rect bar = screen.Layout().top;
    const Rect right{{bar.max.x - 330, bar.min.y}, bar.max};
    ClickItem(screen, right, {"###language"});
    CHECK(screen.ui.language == kChinese);
    CHECK(ClickItem(screen, right, {"###theme"}) == Intents{ToggleTheme{}});
    ClickItem(screen, right, {"###menu"});
    CHECK(screen.ui.actions_open);
    screen.Press(ImGuiKey_Escape);
    ClickItem(screen, right, {"###help"});
    CHECK(screen.ui.help_open);
    screen.Press(ImGuiKey_Escape);
    ClickItem(screen, bar, {"Log Matching", "###badge"});
    CHECK(screen.ui.evidence_of == "Log Matching");
    screen.ui.evidence_of.clear();
    ClickItem(screen, bar, {"###scenarios"});
    CHECK(screen.ui.scenarios_open);
}

// ---- The transport bar ----

TEST_CASE("bars: the start, back, play, step, end and restart buttons") {
    HeadlessScreen screen;
    screen.Frame();
    CHECK(ClickBelow(screen, {"###start"}) == Does(GoTo{.kind = GoTo::Kind::kStart}));
    CHECK(ClickBelow(screen, {"###back"}) == Does(GoBack{}));
    CHECK(ClickBelow(screen, {"###play"}) == Intents{Play{}});
    CHECK(ClickBelow(screen, {"###step"}) == Intents{StepEvents{1}});
    CHECK(ClickBelow(screen, {"###end"}) == Does(GoTo{.kind = GoTo::Kind::kEnd}));
    CHECK(ClickBelow(screen, {"###restart"}) == Intents{Restart{}});
    const bool open = screen.ui.timeline_open;
    CHECK(ClickBelow(screen, {"###timeline-open"}).empty());
    CHECK(screen.ui.timeline_open != open);
    screen.app_state.playing = true;
    CHECK(ClickBelow(screen, {"###play"}) == Intents{Pause{}});
}

TEST_CASE("bars: every kind of event has a next and a previous button") {
    HeadlessScreen screen({1920, 1080});
    screen.Frame();
    for (const auto& [name, unit] :
         {std::pair{"message", StepUnit::kMessage}, std::pair{"role", StepUnit::kRole},
          std::pair{"commit", StepUnit::kCommit}, std::pair{"term", StepUnit::kTerm},
          std::pair{"bookmark", StepUnit::kBookmark},
          std::pair{"violation", StepUnit::kViolation}}) {
        CHECK(ClickBelow(screen, {name, "###next"}) == Intents{StepToNext{unit}});
        CHECK(ClickBelow(screen, {name, "###last"}) == Does(GoBack{.unit = unit}));
    }
}

TEST_CASE("bars: a narrow window hides step buttons to keep the command line's width") {
    for (const float width : {1024.0F, 1280.0F, 1920.0F}) {
        HeadlessScreen screen({width, 768});
        screen.Play("run 12s\n");
        screen.Frame();
        const Rect bar = screen.Layout().transport;
        CheckOrder(screen, bar,
                   {{"###start"},
                    {"###play"},
                    {"###timeline-open"},
                    {"###speed"},
                    {"message", "###last"},
                    {"role", "###next"},
                    {"###command"}});
        CHECK(FindItem(screen, bar, {"violation", "###next"}).has_value() == (width > 1300));
        CHECK(screen.ShowsText("step to:") == (width > 1300));
        const Rect end{{bar.max.x - 170, bar.min.y}, bar.max};
        const auto command = FindItem(screen, end, {"###command"});
        REQUIRE(command);
        CHECK(command->x < end.min.x + 40);
    }
}

}  // namespace render::views::bars_test
