// Tests slides in the window: that they are the exported ones, move and can be clicked, and the
// keys that a lecturer knows from other presentation programs.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/core/scripts/scenarios.h"
#include "app/export/images/headless_imgui.h"
#include "app/export/images/offscreen.h"
#include "app/export/slides/deck.h"
#include "app/export/slides/slide_show.h"
#include "render/picture/parts/cluster_display.h"
#include "render/picture/picture.h"
#include "tests/app/helpers.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"
#include "tests/translation_checks.h"

namespace app::lecture_test {

namespace {

using raft::course::TargetKind;
using raft::sim::kMillisecond;

constexpr const char* kScript = R"(# title: Talk: Votes
cluster 3
set latency 10ms
slide "Start"
show ring terms
say "Quiet."
timeout S1
run 5ms
slide "Requests"
say "Asking."
run 50ms
slide "Quiz"
ask "Who leads?"
choice "Nobody" wrong
choice "First" right
choice "Second" wrong
slide "Logs"
show logs terms
say "One entry."
slide "Summary"
point "Rule: Majority"
say "Done."
)";

struct Talk {
    explicit Talk(render::Vec2 size = {1280, 720}) : driver(Narrated(workspace), ui, size) {}

    static core::Workspace& Narrated(core::Workspace& opened) {
        opened.Narrate();
        return opened;
    }

    // Draws frames until the cluster has stopped moving.
    void Wait() {
        do {
            driver.DrawFrame(300 * kMillisecond);
        } while (workspace.run().playing());
        driver.DrawFrame();
    }
    void Press(ImGuiKey key) {
        driver.Press(key);
        Wait();
    }
    void GoTo(const std::string& number) {
        driver.Type(number + "\n");
        Wait();
    }
    // The number of the slide on screen; 0 for the title slide.
    [[nodiscard]] std::size_t number() const {
        return workspace.place().shows_title_slide ? 0 : workspace.saved_run().narration().page;
    }
    [[nodiscard]] std::vector<views::HitArea> HitAreas(TargetKind kind) {
        std::vector<views::HitArea> areas =
            exports::PresentedPicture(workspace.saved_run(), ui)->hit_areas;
        std::erase_if(areas, [&](const views::HitArea& one) { return one.target.kind != kind; });
        return areas;
    }

    core::Workspace workspace{ScriptOf(kScript)};
    views::UiState ui{};
    InputDriver driver;
};

bool Shows(const std::string& text) {
    return FindFrameText(text).has_value();
}

// Returns each word of the last frame with its position.
Lines PlacedWords() {
    Lines words;
    for (const DrawnWord& word : ReadFrameText().words) {
        words.push_back(word.text + " " + std::to_string(std::lround(word.box.min.x)) + " " +
                        std::to_string(std::lround(word.box.min.y)));
    }
    return words;
}

void CheckWindowShowsExport(const std::string& id, Language language) {
    const core::LoadedScript script = core::LoadBuiltin(id).value();
    const auto deck = exports::DrawDeck({{script}}, {.language = language});
    const std::vector<exports::Figure> pages = exports::DrawDeckPages(deck.value(), false);
    core::Workspace workspace(script);
    workspace.Narrate();
    views::UiState ui{.settings = {.language = language}};
    exports::HeadlessImgui printer({1280, 720}, false);
    exports::OffscreenRenderer window({1280, 720});
    for (std::size_t number = 0; number < pages.size(); ++number) {
        CAPTURE(number);
        // Text is unreadable in a frame that repacks the font atlas, so each is drawn twice.
        for (int i = 0; i < 2; ++i) {
            printer.Frame([&] {
                render::ImguiCanvas canvas(*ImGui::GetBackgroundDrawList(), printer.fonts());
                pages[number].drawing->DrawOn(canvas);
            });
        }
        const Lines printed = PlacedWords();
        if (number > 0) workspace.run().GoToPage(number);
        if (number > 0) workspace.place().shows_title_slide = false;
        for (int i = 0; i < 2; ++i) window.Frame(workspace, ui, 0.1F);
        CHECK(printed.size() > 1);
        Lines shown = PlacedWords();
        // On the title slide, the window goes on to name the keys.
        if (number == 0) shown.resize(printed.size());
        CHECK(Joined(shown) == Joined(printed));
    }
}

// Returns the captions of the first steps of a what-if on a slide, one per line.
std::string WhatIfCaptions(const std::string& id, std::size_t slide, const std::string& actions) {
    core::Workspace workspace(core::LoadBuiltin(id).value());
    workspace.Narrate();
    workspace.run().GoToPage(slide);
    const core::LoadedScript what_if = ScriptOf(actions);
    for (const auto& line : what_if.script.lines) workspace.Apply(line.command);
    std::string text;
    for (int i = 0; i < 12; ++i) {
        workspace.FinishWork();
        const raft::explain::StepCaption* const caption =
            workspace.run().document().StepToTell().caption;
        REQUIRE(caption != nullptr);
        text += caption->sentence.english() + " " + caption->details.english() + "\n";
        workspace.Apply(views::PageRequest{views::PageRequest::Kind::kNext});
    }
    return text;
}

}  // namespace

TEST_CASE("lecture: a legend that grows in a what-if stays below the servers' labels") {
    core::Workspace workspace(core::LoadBuiltin("lecture-2").value());
    views::UiState ui{.settings = {.reduced_motion = true}};
    InputDriver driver{workspace, ui};
    driver.DrawFrame();
    workspace.Apply(views::GoToSlide{24});
    workspace.place().shows_title_slide = false;
    workspace.Apply(views::RunCommandText{"crash S1"});
    for (int i = 0; i < 13; ++i) {
        workspace.Apply(views::PageRequest{});
        workspace.FinishWork();
        driver.DrawFrame();
    }
    driver.DrawFrame();  // The text of a frame in which the font atlas has grown cannot be read.
    CHECK(FindFrameText("Notamember").value().y < FindFrameText("solid:").value().y - 14);
}

TEST_CASE("lecture: a toast stays above the title of a slide") {
    Talk talk;
    talk.Wait();
    talk.GoTo("2");
    talk.driver.Type("3");
    talk.Wait();
    CHECK(FindFrameText("PressEnter").value().y < FindFrameText("Requests").value().y - 20);
}

TEST_CASE("lecture: eight choices take at most three rows in a small window") {
    std::string script = "cluster 3\nask \"Which?\"\nchoice \"First of the answers\" right\n";
    for (int i = 2; i <= 8; ++i)
        script += "choice \"Number " + std::to_string(i) + " of the answers\" wrong\n";
    core::Workspace workspace{ScriptOf(script)};
    views::UiState ui;
    InputDriver driver(Talk::Narrated(workspace), ui, {1000, 640});
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    CHECK(FindFrameText("Number8").value().y - FindFrameText("Firstof").value().y < 110);
}

TEST_CASE("lecture: the window shows each word of the exported slide in its place, and no other") {
    CheckWindowShowsExport("lecture-1", Language::kEnglish);
    CheckWindowShowsExport("lecture-2", kChinese);
}

TEST_CASE("lecture: it opens at its title slide, and a clicker stops at both ends") {
    Talk talk;
    REQUIRE(talk.workspace.place().in_present_mode);
    talk.Press(ImGuiKey_PageUp);
    CHECK((Shows("Votes") && !Shows("Quiet")));
    talk.Press(ImGuiKey_PageDown);
    CHECK((talk.number() == 1 && Shows("Quiet")));
    talk.Press(ImGuiKey_PageUp);
    CHECK(talk.number() == 0);
    for (int i = 0; i < 8; ++i) talk.Press(ImGuiKey_PageDown);
    CHECK((talk.number() == 5 && Shows("Majority")));
}

TEST_CASE("lecture: Home, End, and a number with Enter go to a slide") {
    Talk talk;
    talk.Press(ImGuiKey_End);
    CHECK(talk.number() == 5);
    talk.GoTo("2");
    CHECK((talk.number() == 2 && Shows("Asking")));
    talk.GoTo("12");
    CHECK((talk.number() == 2 && Shows("noslide12")));
    talk.Press(ImGuiKey_4);
    talk.Press(ImGuiKey_Escape);
    talk.Press(ImGuiKey_Enter);
    CHECK(talk.number() == 3);
    talk.GoTo("4");  // On a question, a digit is not an answer.
    CHECK(talk.number() == 4);
    talk.Press(ImGuiKey_Home);
    CHECK(talk.number() == 0);
}

TEST_CASE("lecture: the overview shows all slides, and goes to one by key or by click") {
    Talk talk;
    talk.Press(ImGuiKey_G);
    talk.Wait();
    for (const char* const title : {"Votes", "Start", "Requests", "Quiz", "Logs", "Summary"})
        CHECK_MESSAGE(Shows(title), std::string(title));
    talk.Press(ImGuiKey_RightArrow);
    talk.Press(ImGuiKey_PageDown);
    talk.Press(ImGuiKey_Enter);
    CHECK((talk.number() == 2 && talk.ui.dialogs.empty()));
    talk.Press(ImGuiKey_G);
    talk.Wait();
    talk.driver.Click(FindFrameText("Summary").value());
    talk.Wait();
    CHECK((talk.number() == 5 && talk.ui.dialogs.empty()));
}

TEST_CASE("lecture: a clicker's start button never leaves the slide, but Esc twice does") {
    Talk talk;
    talk.GoTo("2");
    for (int round = 0; round < 3; ++round) {
        talk.Press(ImGuiKey_F5);
        if (round == 0) talk.driver.PressWith(ImGuiKey_LeftShift, ImGuiKey_F5);
        talk.Press(ImGuiKey_Escape);
        CHECK((talk.workspace.place().in_present_mode && talk.number() == 2));
    }
    CHECK(Shows("Escagain"));
    // The request expires, so that a much later Esc is a first one again.
    for (int i = 0; i < 5; ++i) talk.driver.DrawFrame(1000 * kMillisecond);
    CHECK_FALSE(Shows("Escagain"));
    talk.Press(ImGuiKey_Escape);
    CHECK(talk.workspace.place().in_present_mode);
    talk.Press(ImGuiKey_Escape);
    CHECK_FALSE(talk.workspace.place().in_present_mode);
    talk.Press(ImGuiKey_F5);
    CHECK((talk.workspace.place().in_present_mode && talk.number() == 2));
    talk.Press(ImGuiKey_Period);
    CHECK(talk.ui.is_screen_blank);
}

TEST_CASE("lecture: F5 starts it again after it was read to its end outside Present mode") {
    Talk talk;
    talk.Press(ImGuiKey_End);
    talk.Press(ImGuiKey_F);
    talk.Press(ImGuiKey_PageDown);
    REQUIRE(talk.workspace.saved_run().narration().page_count == 0);
    talk.Press(ImGuiKey_F5);
    CHECK((talk.workspace.place().in_present_mode &&
           talk.workspace.saved_run().narration().page == 1));
}

TEST_CASE("lecture: choices have a letter and a line each, and the next press marks the answer") {
    Talk talk;
    talk.GoTo("3");
    const auto marked = [&] {
        Lines texts;
        for (const auto& choice :
             views::SlideContentOf(talk.workspace.saved_run().narration(), {}).choices) {
            if (choice.is_marked) texts.push_back(choice.text);
        }
        return texts;
    };
    const render::Vec2 first = FindFrameText("ANobody").value();
    const render::Vec2 second = FindFrameText("BFirst").value();
    CHECK((std::abs(second.x - first.x) < 8 && second.y > first.y + 40));
    CHECK(marked().empty());
    talk.Press(ImGuiKey_PageDown);
    CHECK((talk.number() == 3 && marked() == Lines{"First"}));
    talk.Press(ImGuiKey_PageUp);
    CHECK((talk.number() == 3 && marked().empty()));
    talk.Press(ImGuiKey_PageDown);
    talk.Press(ImGuiKey_PageDown);
    CHECK(talk.number() == 4);
    talk.GoTo("3");
    CHECK((talk.number() == 3 && marked().empty()));
}

TEST_CASE("lecture: the slide after a question keeps its choices, also beside a note") {
    for (const std::string note : {"", "brace S1 S2 \"a long note on the right\"\n"}) {
        const auto deck = exports::DrawDeck(
            {{ScriptOf(
                "cluster 2\ngiven S1 term 1 log [1 1 1 1 1 1]\nslide \"a\"\nshow logs terms\n"
                "ask \"b\"\nchoice \"Yes\" right\nslide \"c\"\n" +
                note + "say \"d\"\n")}},
            {});
        const std::string svg = exports::SvgOf(deck.value().slides.at(1).figure);
        CHECK(svg.find(">Yes<") != svg.npos);
    }
}

TEST_CASE("lecture: the links appear while the pointer is in use, and more at the top edge") {
    Talk talk;
    talk.driver.MoveTo({640, 400});
    talk.GoTo("1");
    CHECK((Shows("Exit") && !Shows("Export")));
    talk.Press(ImGuiKey_PageDown);
    CHECK_FALSE((Shows("Exit") || Shows("Export") || Shows("Legend")));
    talk.driver.MoveTo({640, 10});
    talk.Wait();
    CHECK(Shows("Export"));
    talk.driver.Click(FindFrameText("Exit").value());
    talk.Wait();
    CHECK_FALSE(talk.workspace.place().in_present_mode);
}

TEST_CASE("lecture: on the way to a slide, messages move and servers stay") {
    Talk talk;
    talk.GoTo("2");
    const render::Vec2 server = talk.HitAreas(TargetKind::kServer).at(1).from;
    render::Vec2 message = talk.HitAreas(TargetKind::kMessage).at(0).from;
    talk.driver.Press(ImGuiKey_PageDown);
    for (int frame = 0; frame < 2; ++frame) {
        talk.driver.DrawFrame(50 * kMillisecond);
        REQUIRE(talk.workspace.saved_run().playing());
        CHECK(talk.HitAreas(TargetKind::kServer).at(1).from == server);
        const render::Vec2 moved = talk.HitAreas(TargetKind::kMessage).at(0).from;
        CHECK(Distance(std::exchange(message, moved), moved) > 1);
    }
}

TEST_CASE("lecture: every press changes the slide within a quarter of a second") {
    for (const char* const id : {"lecture-1", "lecture-2"}) {
        core::Workspace workspace(core::LoadBuiltin(id).value());
        views::UiState ui;
        InputDriver driver(Talk::Narrated(workspace), ui, {1280, 720});
        const auto picture = [&] {
            const auto drawing = exports::PresentedPicture(workspace.saved_run(), ui)->drawing;
            return exports::SvgOf({std::const_pointer_cast<render::DisplayList>(drawing)});
        };
        while (workspace.saved_run().narration().page <
               workspace.saved_run().narration().page_count) {
            INFO(std::string(id), " after slide ", workspace.saved_run().narration().page);
            workspace.Apply(views::PageRequest{views::PageRequest::Kind::kNext});
            if (!workspace.saved_run().playing()) continue;
            REQUIRE(workspace.saved_run().narration().slide.bullet_points.empty());
            const std::string start = picture();
            for (int i = 0; i < 5; ++i) workspace.Advance(50 * kMillisecond);
            if (!workspace.saved_run().playing()) continue;
            CHECK((picture() != start));
            workspace.Apply(views::PageRequest{views::PageRequest::Kind::kNext});
        }
    }
}

TEST_CASE(
    "lecture: a what-if has a title in words, and shows neither the setup nor overprinted text") {
    core::Workspace workspace(core::LoadBuiltin("lecture-1").value());
    views::UiState ui;
    InputDriver driver(Talk::Narrated(workspace), ui, {1280, 720});
    driver.Type("31\n");
    driver.DrawFrame();
    workspace.Apply(ScriptOf("put x 24 to S1").script.lines.back().command);
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    CHECK(Shows("Whatifaclientsendsx=24toS1?"));
    CHECK((Shows("writex=24") && !Shows("writex=23") && Shows("numberinentry")));
    for (int i = 0; i < 2; ++i) driver.Press(ImGuiKey_PageDown);
    for (int i = 0; i < 3; ++i) driver.DrawFrame();
    // The key is a line below the comparison.
    CHECK(FindFrameText("numberinentry").value().y >
          FindFrameText("prevLogIndex10,prevLogTerm6").value().y + 20);
}

TEST_CASE("lecture: a side run keeps the servers in place, and a slide's number ends it") {
    Talk talk;
    talk.GoTo("2");
    const render::Vec2 server = talk.HitAreas(TargetKind::kServer).at(1).from;
    talk.workspace.Apply(ScriptOf("crash S3").script.lines.back().command);
    talk.Wait();
    REQUIRE(talk.workspace.run().narration().has_left_page());
    CHECK(Shows("Crashed"));
    CHECK(talk.HitAreas(TargetKind::kServer).at(1).from == server);
    talk.GoTo("12");
    CHECK(Shows("noslide12"));
    talk.GoTo("4");
    CHECK((talk.number() == 4 && talk.workspace.saved_run().cluster().servers()[2].up()));
    // A slide of logs gains the cluster, in which the messages can be seen.
    CHECK(talk.HitAreas(TargetKind::kLink).empty());
    talk.workspace.Apply(ScriptOf("crash S3").script.lines.back().command);
    talk.Wait();
    CHECK(talk.HitAreas(TargetKind::kServer).size() == 6);
}

TEST_CASE("lecture: a side run shows the terms and the entries that its captions name") {
    core::Workspace workspace(
        ScriptOf("cluster 3\ntimeout S1\nrun 100ms\nslide \"A\"\nshow ring\nsay \"a\"\n"
                 "slide \"B\"\nsay \"b\"\n"));
    views::UiState ui;
    InputDriver driver(Talk::Narrated(workspace), ui, {1280, 720});
    driver.Type("1\n");
    for (const char* const line : {"put x 1 to S1", "run 100ms"}) {
        driver.DrawFrame();
        workspace.Apply(ScriptOf(line).script.lines.back().command);
        workspace.FinishWork();
    }
    driver.DrawFrame();
    CHECK(Shows("Followerterm1"));
    const auto picture = exports::PresentedPicture(workspace.saved_run(), ui);
    REQUIRE(picture != nullptr);
    CHECK(std::ranges::any_of(picture->hit_areas, [](const views::HitArea& area) {
        return area.target.kind == TargetKind::kEntry;
    }));
}

TEST_CASE("lecture: logs that outgrow the slide in a side run are still shown") {
    Talk talk;
    talk.GoTo("4");
    for (int i = 0; i < 60; ++i) {
        talk.workspace.Apply(ScriptOf("put x 1 to S1\n").script.lines.back().command);
        talk.workspace.Apply(ScriptOf("run 30ms").script.lines.back().command);
    }
    talk.workspace.FinishWork();
    talk.Wait();
    REQUIRE(exports::PresentedPicture(talk.workspace.saved_run(), talk.ui) != nullptr);
    REQUIRE(talk.workspace.run().cluster().servers()[0].node().log().last_index() == 60);
    const std::vector<DrawnWord> words = ReadFrameText().words;
    for (const char* const index : {"59", "60"})
        CHECK(std::ranges::count(words, index, &DrawnWord::text) > 0);
}

TEST_CASE("lecture: a side run has visible controls to step, to go back and to play") {
    Talk talk;
    talk.GoTo("2");
    talk.workspace.Apply(ScriptOf("crash S3").script.lines.back().command);
    talk.Wait();
    // Returns the last event after a click on the first of `labels`, which run from right to left.
    const auto click = [&](const char* labels) {
        talk.driver.Click(FindFrameText(labels).value());
        for (int i = 0; i < 10; ++i) talk.driver.DrawFrame(200 * kMillisecond);
        return talk.workspace.run().cluster().last_event();
    };
    const auto first_stop = click("StepPlay");
    CHECK(click("StepPlay") > first_stop);
    CHECK(click("BackSpeed:1×Hidecaption") == first_stop);
    click("PlayBack");
    CHECK(talk.workspace.run().playing());
}

TEST_CASE("lecture: random keys and clicks in windows of any size leave it presentable") {
    constexpr ImGuiKey kKeys[] = {
        ImGuiKey_PageDown, ImGuiKey_PageDown, ImGuiKey_PageUp,    ImGuiKey_G, ImGuiKey_Enter,
        ImGuiKey_Home,     ImGuiKey_End,      ImGuiKey_DownArrow, ImGuiKey_3, ImGuiKey_C,
        ImGuiKey_P,        ImGuiKey_Tab,      ImGuiKey_F5};
    raft::Rng rng(1);
    for (const render::Vec2 size : {render::Vec2{1280, 720}, {300, 900}, {900, 60}, {8, 8}}) {
        CAPTURE(size.x);
        Talk talk(size);
        for (int i = 0; i < 120; ++i) {
            // The links at the top edge would leave Present mode, or write files.
            const render::Vec2 at{
                size.x * static_cast<float>(rng.Below(100)) / 100,
                std::max(size.y * static_cast<float>(rng.Below(100)) / 100, 120.0F)};
            rng.Below(4) == 0 ? talk.driver.Click(at)
                              : talk.driver.Press(kKeys[rng.Below(std::size(kKeys))]);
            talk.driver.DrawFrame(100 * kMillisecond);
        }
        talk.workspace.Apply(views::GoToSlide{4});
        talk.Wait();
        CHECK((talk.number() == 4 &&
               talk.workspace.saved_run().cluster().leader() == views::NodeAt(0)));
    }
}

TEST_CASE("lecture: a click opens the menu of a server, a link, a message or a log") {
    for (const render::Vec2 size : {render::Vec2{1280, 720}, {1024, 768}, {390, 844}}) {
        CAPTURE(size.x);
        Talk talk(size);
        const auto click = [&](render::Vec2 at) {
            talk.driver.Click(at);
            talk.Wait();
            const raft::course::Target target = talk.ui.picture.menu_target;
            talk.Press(ImGuiKey_Escape);
            return target;
        };
        const auto centers = [&] {
            return talk.ui.view_state.Of<views::PictureBoxes>().server_centers;
        };
        talk.GoTo("2");
        const auto servers = talk.HitAreas(TargetKind::kServer);
        const float scale =
            Distance(centers().at(0), centers().at(1)) / Distance(servers[0].from, servers[1].from);
        const views::HitArea message = talk.HitAreas(TargetKind::kMessage).at(0);
        CHECK(click(centers()[0] + (message.from - servers[0].from) * scale) == message.target);
        CHECK(click(Lerp(centers()[1], centers()[2], 0.5F)) ==
              raft::course::Target{TargetKind::kLink, 1, 2});
        for (const char* const number : {"2", "4"}) {
            talk.GoTo(number);
            CHECK(click(FindFrameText("S3").value()) ==
                  raft::course::Target{TargetKind::kServer, 2, 0});
        }
    }
}

TEST_CASE("lecture: a clicker closes a menu, and ends the mark under a resting pointer") {
    Talk talk;
    talk.GoTo("1");
    talk.driver.Click(FindFrameText("S3").value());
    talk.Wait();
    REQUIRE(talk.ui.picture.menu_popup_opened);
    REQUIRE(talk.ui.tooltip_seconds_left > 0);
    talk.driver.Press(ImGuiKey_PageDown);
    CHECK_FALSE(talk.ui.picture.menu_popup_opened);
    CHECK(talk.ui.tooltip_seconds_left == 0);
}

TEST_CASE("lecture: a side run shows the servers that its slide hides") {
    core::Workspace workspace(ScriptOf(
        "cluster 3\nhide S3\nslide \"A\"\nshow logs\nsay \"a\"\nslide \"B\"\nsay \"b\"\n"));
    views::UiState ui;
    InputDriver driver(Talk::Narrated(workspace), ui, {1280, 720});
    driver.Type("1\n");
    driver.DrawFrame();
    REQUIRE(Shows("S2"));
    CHECK_FALSE(Shows("S3"));
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
    driver.DrawFrame();
    driver.DrawFrame();
    CHECK(Shows("S3"));
}

TEST_CASE("lecture: a what-if in joint consensus counts old and new voters separately") {
    const std::string text = WhatIfCaptions("lecture-2", 22, "crash S4\ncrash S5");
    CAPTURE(text);
    CHECK(text.find("3 of 3 old voters and 1 of 3 new voters up") != text.npos);
    CHECK(text.find("3 of the old voters (2 needed) and 1 of the new (2 needed)") != text.npos);
}

TEST_CASE("lecture: a what-if does not present the slide's leader as news") {
    const std::string text = WhatIfCaptions("lecture-1", 21, "crash S1");
    CAPTURE(text);
    CHECK(text.find("the leader of term 2") == text.npos);
}

TEST_CASE("lecture: a what-if names no command that its slide hides") {
    const std::string text = WhatIfCaptions("lecture-1", 31, "put y 9");
    CAPTURE(text);
    CHECK(text.find("x=") == text.npos);
    CHECK(text.find("heard from S1 that y=9 had succeeded") != text.npos);
}

TEST_CASE("lecture: a question refuses a what-if only until its answer is shown, and says so") {
    Talk talk;
    talk.GoTo("5");
    talk.Press(ImGuiKey_C);
    CHECK(Shows("onthispage"));
    talk.GoTo("3");
    talk.Press(ImGuiKey_C);
    CHECK(Shows("untiltheanswerisshown"));
    talk.Press(ImGuiKey_PageDown);
    talk.Press(ImGuiKey_C);
    CHECK(talk.workspace.run().narration().has_left_page());
}

}  // namespace app::lecture_test
