// Tests that hints appear once, one at a time, next to their subject, and that tooltips explain
// terms.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "raft/base/i18n.h"
#include "tests/render/find_item.h"
#include "tests/translation_checks.h"

namespace render::views::hints_test {

namespace {

constexpr const char* kClock = "The clock stands.";

struct HintFixture : HeadlessScreen {
    HintFixture() {
        Play("cluster 5\nrun 300ms\n");
        ui.hints_off = false;
        Frame();
        Frame();
    }
    void Click(const char* id) { ClickItem(*this, WindowRect("###hint-once"), {id}); }
};

}  // namespace

TEST_CASE("hints: the first explains the paused clock, and never returns after playback") {
    HintFixture screen;
    CHECK(screen.ShowsText(kClock));
    const Rect bubble = WindowRect("###hint-once");
    CHECK_FALSE(bubble.Overlaps(screen.Layout().transport));
    CHECK(bubble.max.x <= 1280);
    screen.app_state.playing = true;
    screen.Frame();
    CHECK(screen.ui.hints_seen == std::vector<std::string>{"play"});
    screen.app_state.playing = false;
    screen.Frame();
    screen.Frame();
    CHECK_FALSE(screen.ShowsText(kClock));
}

TEST_CASE("hints: after one is dismissed, the next appears only when it is relevant") {
    HintFixture screen;
    screen.Click("###hint-got");
    CHECK(WindowRect("###hint-once").width() <= 0);
    screen.ui.selected = {raft::course::TargetKind::kServer, 1, 0};
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("A right click shows all"));
    // Only one hint is shown at a time.
    screen.Play("crash S4\n");
    screen.Frame();
    CHECK_FALSE(screen.ShowsText("It is down"));
    screen.ui.selected = {};
    screen.Frame();
    screen.Frame();
    CHECK(screen.ShowsText("It is down"));
    screen.ui.help_open = true;
    screen.Frame();
    screen.Frame();
    CHECK(WindowRect("###hint-once").width() <= 0);
    screen.ui.help_open = false;
    screen.Frame();
    screen.Frame();
    screen.Click("###hint-none");
    CHECK(screen.ui.hints_off);
    screen.Play("back 3\n");  // Being in the past would bring another one.
    screen.Frame();
    screen.Frame();
    CHECK(WindowRect("###hint-once").width() <= 0);
}

TEST_CASE("hints: none covers a server, an entry, a field or its own subject") {
    for (const Vec2 size : {Vec2{1024, 768}, {1280, 720}, {1920, 1080}}) {
        for (const char* script :
             {"run 300ms\n", "run 300ms\ncrash S4\n", "run 300ms\nput x 1\nrun 100ms\nback 3\n"}) {
            HeadlessScreen screen(size);
            screen.Play("cluster 5\n");
            screen.Play(script);
            screen.ui.hints_off = false;
            screen.Frame();
            screen.Frame();
            const Rect bubble = WindowRect("###hint-once");
            CAPTURE(size.x);
            CAPTURE(std::string(script));
            REQUIRE(bubble.width() > 0);
            const ScreenLayout layout = screen.Layout();
            CHECK_FALSE(bubble.Overlaps(layout.dock));
            CHECK_FALSE(bubble.Overlaps(layout.inspector));
            const RingLayout ring = screen.Ring();
            for (const Vec2 node : ring.nodes) {
                CHECK_FALSE(bubble.Overlaps(Rect{node, node}.Inset(-ring.node_radius)));
            }
        }
    }
}

TEST_CASE("glossary: a term in the legend has a tooltip, in both languages") {
    for (const auto& [language, meaning] :
         {std::pair{raft::Language::kEnglish, "AppendEntries without entries"},
          {kChinese, "§3.4"}}) {
        HintFixture screen;
        screen.ui.hints_off = true;
        screen.ui.language = language;
        // The legend is the strip at the foot of the stage.
        const Rect stage = screen.Layout().stage;
        bool said = false;
        for (float x = stage.min.x; x < stage.max.x && !said; x += 12) {
            screen.MoveTo({x, stage.max.y - 14});
            screen.Frame();
            screen.Frame();
            said = screen.ShowsText(meaning);
        }
        CHECK(said);
    }
}

}  // namespace render::views::hints_test
