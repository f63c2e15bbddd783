// Tests pointer input on the timeline (seeking, scrubbing, zooming, panning, tooltips), and that
// its content fits.
//
// The 320 ms run fills four fifths of the lanes. The visible range is inferred from where a click
// on the axis seeks to.
#include <doctest/doctest.h>

#include <optional>
#include <string>

#include "raft/sim/script/script.h"
#include "tests/render/find_item.h"
#include "tests/screen/frame_text.h"

namespace render::views::timeline_test {

namespace {

constexpr const char* kRun =
    "cluster 3\nset election-timeout 20s..30s\nrun 100ms\ntimeout S1\nrun 100ms\ncrash S3\n"
    "run 120ms\n";
constexpr int kPastDoubleClick = 12;

template <typename T>
std::vector<T> AllOf(const std::vector<Intent>& intents) {
    std::vector<T> out;
    for (const Intent& intent : intents) {
        if (const T* found = intent.As<T>()) out.push_back(*found);
    }
    return out;
}

struct TimelineFixture {
    HeadlessScreen screen{};

    explicit TimelineFixture(const char* script = kRun) {
        screen.Play(script);
        screen.ui.timeline_open = true;
        screen.ui.timeline_height = 200;
        screen.Frame();
        screen.Frame();
    }

    // Screen positions of the panel's parts. `X` assumes that the first 400 ms are in view.
    [[nodiscard]] Rect Panel() const { return screen.Layout().timeline; }
    [[nodiscard]] float Axis() const { return Panel().min.y + 34; }
    [[nodiscard]] float Above() const { return Panel().min.y + 48; }
    [[nodiscard]] static float X(double ms) { return 60 + static_cast<float>(ms / 400) * 1206; }
    // Between the first two of three lanes, before anything was sent.
    [[nodiscard]] Vec2 Nothing() const { return {X(50), Lerp(Panel().min, Panel().max, 0.5F).y}; }

    std::vector<Intent> Wait(int frames) {
        std::vector<Intent> all;
        for (int i = 0; i < frames; ++i) {
            for (const Intent& intent : screen.Frame()) all.push_back(intent);
        }
        return all;
    }
    // In milliseconds, by a click on the axis.
    double MomentAt(float x) {
        const auto moments = AllOf<GoToTime>(screen.Click({x, Axis()}));
        REQUIRE(!moments.empty());
        return static_cast<double>(moments[0].at_us) / 1'000;
    }
    void Wheel(Vec2 p, float turn, float aside = 0) {
        screen.MoveTo(p);
        screen.Frame();
        ImGui::GetIO().AddMouseWheelEvent(aside, turn);
        screen.Frame();
    }
    // Returns a point at height `y` whose tooltip contains `text`.
    std::optional<Vec2> FindHint(float y, const char* text) {
        for (float x = X(0); x < X(320); x += 4) {
            screen.MoveTo({x, y});
            Wait(2);
            if (screen.ShowsText(text)) return Vec2{x, y};
        }
        return std::nullopt;
    }
    // Returns whether the panel shows `text`, ignoring spaces.
    [[nodiscard]] bool Reads(const std::string& text) const {
        std::string all;
        for (const app::DrawnWord& word : app::ReadFrameText().words) {
            if (Panel().Contains(word.box.center())) all += word.text;
        }
        return all.find(text) != std::string::npos;
    }
    [[nodiscard]] bool Draws(Color color) const {
        for (const ImDrawList* list : ImGui::GetDrawData()->CmdLists) {
            for (const ImDrawVert& vertex : list->VtxBuffer) {
                if (vertex.col == ToImgui(color) && Panel().Contains(FromImgui(vertex.pos))) {
                    return true;
                }
            }
        }
        return false;
    }
};

}  // namespace

TEST_CASE("timeline: a click on a message's line goes to its event") {
    TimelineFixture fixture;
    const auto line = fixture.FindHint(fixture.Nothing().y, "received AppendEntries");
    REQUIRE(line);
    const auto events = AllOf<GoToEvent>(fixture.screen.Click(*line));
    REQUIRE(events.size() == 1);
    const raft::sim::Event* event = fixture.screen.story.Find(events[0].event_id);
    REQUIRE(event != nullptr);
    CHECK(std::holds_alternative<raft::sim::MessageEvent>(event->body));
    CHECK(AllOf<GoToTime>(fixture.Wait(kPastDoubleClick)).empty());
    fixture.screen.MoveTo({640, 300});
    fixture.Wait(2);
    CHECK_FALSE(fixture.screen.ShowsText("Click to go to this event"));
}

TEST_CASE("timeline: a click on a mark goes to its event, its bookmark or its branch") {
    TimelineFixture fixture(
        "cluster 3\nset election-timeout 20s..30s\nrun 100ms\nbookmark \"here\"\nrun 60ms\n"
        "branch what-if\nrun 40ms\ncrash S3\nrun 120ms\n");
    const auto click = [&](double ms) {
        return fixture.screen.Click({TimelineFixture::X(ms), fixture.Above()});
    };
    CHECK(AllOf<GoToEvent>(click(200)).size() == 1);
    const auto bookmark = AllOf<raft::sim::Command>(click(100));
    REQUIRE(bookmark.size() == 1);
    CHECK(raft::sim::Print(bookmark[0]) == "goto \"here\"");
    const auto branch = AllOf<raft::sim::Command>(click(160));
    REQUIRE(branch.size() == 1);
    CHECK(raft::sim::Print(branch[0]) == "switch main");
}

TEST_CASE("timeline: dragging the playhead's handle goes to each moment on the way") {
    TimelineFixture fixture;
    const Vec2 handle{TimelineFixture::X(320), fixture.Axis() + 4};
    const auto moments =
        AllOf<GoToTime>(fixture.screen.Drag(handle, {TimelineFixture::X(220), handle.y}));
    REQUIRE(moments.size() == 3);
    CHECK(moments[0].at_us > moments[1].at_us);
    CHECK(static_cast<double>(moments[2].at_us) == doctest::Approx(220'000).epsilon(0.002));
}

TEST_CASE("timeline: scrubbing on the axis is clamped to the recorded run") {
    TimelineFixture fixture;
    const float y = fixture.Axis();
    const auto moments =
        AllOf<GoToTime>(fixture.screen.Drag({TimelineFixture::X(100), y}, {1260, y}));
    REQUIRE(moments.size() >= 3);
    CHECK(static_cast<double>(moments.front().at_us) == doctest::Approx(100'000).epsilon(0.01));
    CHECK(moments.back().at_us == 320'000);
    CHECK(AllOf<GoToTime>(fixture.screen.Drag({TimelineFixture::X(50), y}, {30, y})).back().at_us ==
          0);
}

TEST_CASE("timeline: the range stops following after a seek, until playback resumes") {
    TimelineFixture fixture;
    CHECK(fixture.MomentAt(TimelineFixture::X(100)) == doctest::Approx(100).epsilon(0.01));
    fixture.screen.Play("run 200ms\n");
    fixture.Wait(2);
    CHECK(fixture.MomentAt(TimelineFixture::X(100)) == doctest::Approx(100).epsilon(0.01));
    fixture.screen.app_state.playing = true;
    fixture.Wait(kPastDoubleClick);
    fixture.screen.app_state.playing = false;
    CHECK(fixture.MomentAt(TimelineFixture::X(100)) == doctest::Approx(300).epsilon(0.01));
    // A range that the user has panned does not resume following.
    fixture.Wheel(fixture.Nothing(), 0, -1);
    fixture.screen.app_state.playing = true;
    fixture.Wait(kPastDoubleClick);
    fixture.screen.Play("run 200ms\n");
    fixture.Wait(2);
    CHECK(fixture.MomentAt(TimelineFixture::X(100)) == doctest::Approx(340).epsilon(0.01));
}

TEST_CASE("timeline: a click on the background goes there, but a drag moves the range") {
    TimelineFixture fixture;
    const Vec2 nothing = fixture.Nothing();
    auto all = fixture.screen.Click(nothing);
    for (const Intent& intent : fixture.Wait(kPastDoubleClick)) all.push_back(intent);
    REQUIRE(AllOf<GoToTime>(all).size() == 1);
    CHECK(static_cast<double>(AllOf<GoToTime>(all)[0].at_us) ==
          doctest::Approx(50'000).epsilon(0.03));

    all = fixture.screen.Drag({TimelineFixture::X(90), nothing.y}, nothing);
    for (const Intent& intent : fixture.Wait(kPastDoubleClick)) all.push_back(intent);
    CHECK(AllOf<GoToTime>(all).empty());
    CHECK(AllOf<GoToEvent>(all).empty());
    CHECK(fixture.MomentAt(TimelineFixture::X(100)) == doctest::Approx(140).epsilon(0.01));
}

TEST_CASE("timeline: the wheel zooms around the pointer, with shift or sideways it pans") {
    TimelineFixture fixture;
    fixture.Wheel({TimelineFixture::X(250), fixture.Nothing().y}, 1);
    CHECK(fixture.MomentAt(TimelineFixture::X(250)) == doctest::Approx(250).epsilon(0.01));
    CHECK(fixture.MomentAt(TimelineFixture::X(0) + 1) == doctest::Approx(50).epsilon(0.02));
    fixture.Wheel(fixture.Nothing(), 0, -1);
    CHECK(fixture.MomentAt(TimelineFixture::X(0) + 1) == doctest::Approx(82).epsilon(0.02));
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
    fixture.Wheel(fixture.Nothing(), 1);
    CHECK(fixture.MomentAt(TimelineFixture::X(0) + 1) == doctest::Approx(50).epsilon(0.02));
}

TEST_CASE("timeline: a double click shows the whole run and goes nowhere") {
    TimelineFixture fixture;
    fixture.Wheel(fixture.Nothing(), 1);
    std::vector<Intent> all;
    for (const bool down : {true, false, true, false}) {
        ImGui::GetIO().AddMouseButtonEvent(0, down);
        for (const Intent& intent : fixture.screen.Frame()) all.push_back(intent);
    }
    for (const Intent& intent : fixture.Wait(kPastDoubleClick)) all.push_back(intent);
    CHECK(AllOf<GoToTime>(all).empty());
    CHECK(fixture.MomentAt(TimelineFixture::X(200)) ==
          doctest::Approx(320 * 1.05 / 2).epsilon(0.01));
}

TEST_CASE("timeline: closed it takes no room; its edge can be dragged") {
    TimelineFixture fixture;
    const Rect before = fixture.Panel();
    fixture.screen.Drag({640, before.min.y}, {640, before.min.y - 60});
    CHECK(fixture.Panel().height() == doctest::Approx(before.height() + 60));
    fixture.screen.ui.timeline_open = false;
    fixture.screen.Frame();
    CHECK(fixture.Panel().height() <= 0);
    CHECK(fixture.screen.Layout().playback_bar.max.y == doctest::Approx(720));
}

TEST_CASE("timeline: red is for faults alone, and a term has its colour") {
    const Theme theme = MakeTheme(ThemeKind::kLight, 1);
    const char* healthy =
        "cluster 3\nset election-timeout 20s..30s\ntimeout S1\nrun 100ms\nput x 1\nrun 100ms\n";
    CHECK_FALSE(TimelineFixture(healthy).Draws(theme.alarm));
    CHECK(TimelineFixture(healthy).Draws(theme.Term(0).outline));
    CHECK(TimelineFixture().Draws(theme.alarm));
}

TEST_CASE("timeline: labels are drawn where they fit before the next mark") {
    const TimelineFixture fixture;
    CHECK(fixture.Reads("crashS3"));
    CHECK(fixture.Reads("S1,term1"));
    CHECK(fixture.Reads("term1"));
}

TEST_CASE("timeline: a label that would reach the next mark is omitted") {
    CHECK_FALSE(
        TimelineFixture("run 100ms\ncrash S3\nrun 10ms\nrestart S3\nrun 90ms\n").Reads("crashS3"));
}

TEST_CASE("timeline: a note explains merged messages") {
    for (const auto& [script, note] :
         {std::pair{"cluster 3\nrun until leader\nload 100/s\nrun 3s\n", "messages merged into"},
          {"cluster 7\nrun until leader\nload 400/s\nrun 8s\n", "Zoom in to see the messages"}}) {
        TimelineFixture fixture(script);
        ClickItem(fixture.screen, fixture.Panel(), {"###fit"});
        CHECK(fixture.screen.ShowsText(note));
    }
}

TEST_CASE("timeline: the names of 51 lanes stand apart") {
    TimelineFixture fixture("cluster 51\nrun 100ms\n");
    float before = fixture.Above();
    std::size_t names = 0;
    for (const app::DrawnWord& word : app::ReadFrameText().words) {
        if (word.text[0] != 'S' || word.box.max.x > 60) continue;
        if (!fixture.Panel().Contains(word.box.center()) || word.box.min.y < fixture.Above())
            continue;
        CHECK(word.box.min.y >= before);
        before = word.box.max.y;
        names += 1;
    }
    CHECK(names > 3);
}

}  // namespace render::views::timeline_test
