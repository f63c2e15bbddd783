// Tests the page of rules end to end: changing a rule, and what can be done with the verdict.
#include <doctest/doctest.h>

#include <cstdlib>
#include <string>

#include "app/core/workspace/open_script.h"
#include "app/export/images/offscreen.h"
#include "raft/base/text.h"
#include "raft/sim/script/bug_table.h"
#include "raft/verify/fuzz/rule_search.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::rules_screen_test {

namespace {

using raft::Bug;
using State = raft::course::Narration::State;

struct RulesFixture {
    core::Workspace workspace;
    views::UiState ui{};
    InputDriver driver{workspace, ui};

    explicit RulesFixture(core::LoadedScript script) : workspace(std::move(script)) {
        workspace.Narrate();
        Settle();
    }
    RulesFixture() : RulesFixture(core::LoadScriptText("test", "cluster 3\n").value()) {
        Click("Tools");
        Click("Changearule");
    }
    void Settle() {
        for (int i = 0;
             i < 4 || (workspace.place().screen == views::Screen::kRules && ui.needs_another_frame);
             ++i) {
            REQUIRE(i < 5000);
            driver.DrawFrame(0);
        }
    }
    // Clicks the last occurrence of `text`, which must be given without spaces.
    void Click(const std::string& text) {
        const auto position = FindFrameText(text);
        REQUIRE_MESSAGE(position.has_value(), text);
        driver.Click(*position);
        Settle();
    }
    // Advances the large answer as a clicker does. Returns whether a slide has `text`.
    bool AdvanceTo(const std::string& text) {
        for (int i = 0; i < 10 && !FindFrameText(text); ++i) {
            driver.Press(i % 2 == 0 ? ImGuiKey_PageDown : ImGuiKey_RightArrow);
            Settle();
        }
        return FindFrameText(text).has_value();
    }
    void LetLongerLogWin() {
        Click("Requirealogatleastas");
        Click("Requireonlyalogthat");
    }
};

}  // namespace

TEST_CASE("rules page: a changed rule gets a verdict, whose run plays and leads back to the page") {
    RulesFixture fixture;
    CHECK(FindFrameText("TheseareRaft'sownrules"));
    fixture.LetLongerLogWin();
    CHECK(FindFrameText("Unsafe:differentcommands"));
    fixture.Click("Showlarge");
    CHECK(fixture.AdvanceTo("IncorrectRaft:"));
    fixture.Click("Backtotherules");

    fixture.Click("Playthisrun");
    core::Run& scene = fixture.workspace.run();
    REQUIRE(fixture.workspace.origin() != nullptr);
    CHECK_FALSE(FindFrameText("longer-log-wins"));
    for (int i = 0; i < 2000 && scene.cluster().violations().empty(); ++i) {
        if (scene.narration().state == State::kWaiting)
            fixture.workspace.Apply(views::PageRequest{});
        fixture.workspace.Advance(100'000);
    }
    CHECK_FALSE(scene.cluster().violations().empty());
    fixture.driver.Press(ImGuiKey_Escape);
    fixture.Settle();
    CHECK(FindFrameText("Unsafe:differentcommands"));
    CHECK(fixture.workspace.saved_run().cluster().options().node.bugs.empty());

    // The alternatives to one rule exclude each other.
    fixture.Click("Leavethisruleout");
    CHECK(fixture.ui.changed_rules.List() == std::vector{Bug::kVoteWithoutLogCheck});
    fixture.Click("RestoreRaft");
    CHECK(FindFrameText("TheseareRaft'sownrules"));
}

TEST_CASE("rules page: a second change replaces the first, unless changes are combined") {
    for (const bool combines : {false, true}) {
        RulesFixture fixture;
        if (combines) fixture.Click("Combinechanges");
        fixture.ui.changed_rules.Set(Bug::kVoteForAll, true);
        fixture.LetLongerLogWin();
        CHECK(fixture.ui.changed_rules.Has(Bug::kLongerLogWins));
        CHECK(fixture.ui.changed_rules.Has(Bug::kVoteForAll) == combines);
        fixture.Click("Combinechanges");
        CHECK(fixture.ui.changed_rules.List() == std::vector{Bug::kLongerLogWins});
    }
}

TEST_CASE("rules page: a replaced change can be kept, and the pair's steps are on the screen") {
    RulesFixture fixture;
    const render::Vec2 switch_position = FindFrameText("Combinechanges").value();
    fixture.ui.changed_rules.Set(Bug::kVoteForAll, true);
    fixture.LetLongerLogWin();
    CHECK(FindFrameText("replacedyourpreviouschange:Serversvote"));
    CHECK(FindFrameText("Combinechanges").value().x == switch_position.x);
    CHECK(FindFrameText("Combinechanges").value().y == switch_position.y);
    fixture.Click("Keepboth");
    CHECK(fixture.ui.changed_rules.List().size() == 2);
    CHECK_FALSE(FindFrameText("replacedyour"));
    CHECK(FindFrameText("Neededforthisfailure"));
    CHECK(FindFrameText("2.S").value().y < FindFrameText("Playthisrun").value().y);
}

TEST_CASE("rules page: a rule in the lower half moves up to show its alternatives") {
    RulesFixture fixture;
    REQUIRE(FindFrameText("Requirealogatleastas").value().y > 400);
    fixture.Click("Requirealogatleastas");
    CHECK(FindFrameText("Requirealogatleastas").value().y < 360);
}

TEST_CASE("rules page: the picture of a run without entries shows the votes") {
    RulesFixture fixture;
    fixture.ui.changed_rules.Set(Bug::kEqualTimeouts, true);
    for (int i = 0; i < 5000 && !FindFrameText("Canstall"); ++i) fixture.driver.DrawFrame(0);
    CHECK(FindFrameText("votedforitselfS3Candidate"));
}

TEST_CASE("rules page: the elections of a run with entries show their votes too") {
    RulesFixture fixture;
    fixture.LetLongerLogWin();
    fixture.Click("Showlarge");
    CHECK(fixture.AdvanceTo("Leader,term1votes:S"));
    CHECK(fixture.AdvanceTo("Leader,term2votes:S"));
}

TEST_CASE("rules page: a class votes first, and then gets the reason and a picture of each step") {
    RulesFixture fixture;
    fixture.Click("Letmeguess");
    fixture.ui.changed_rules.Set(Bug::kCountOldTerms, true);
    fixture.Settle();
    fixture.Click("Showlarge");
    CHECK_FALSE(FindFrameText("Unsafe"));
    fixture.Click("Itstayssafe");
    for (const char* text :
         {"result.Youanswered:Itstayssafe", "Unsafe:", "Voterscomparelastterms", "Lesson10"})
        CHECK_MESSAGE(FindFrameText(text), std::string(text));
    fixture.Click("Next");
    CHECK(FindFrameText("1.S"));
    CHECK_FALSE(FindFrameText("Followerrules"));
    fixture.Click("Backtotherules");
    CHECK(FindFrameText("Followerrules"));
}

TEST_CASE("rules page: the decisive step is large and whole, and no text overlaps on any screen") {
    const char* const folder = std::getenv("RAFTARIUM_PICTURES");
    for (const Bug bug : {Bug::kCountOldTerms, Bug::kCommitQuorum2, Bug::kSwitchAtOnce}) {
        RulesFixture fixture;
        fixture.ui.changed_rules.Set(bug, true);
        fixture.Settle();
        fixture.Click("Showlarge");
        REQUIRE(fixture.AdvanceTo("IncorrectRaft:"));
        CHECK(ClippedWords(ReadFrameText()).empty());
        CHECK(FindFrameText("Raft:").value().x - FindFrameText("IncorrectRaft:").value().x > 110);
        for (const exports::PixelSize size :
             {exports::PixelSize{1280, 720}, {1920, 1080}, {390, 844}}) {
            const std::string name = std::string("answer-") + raft::sim::SpecOf(bug).name + "-" +
                                     std::to_string(size.width);
            exports::OffscreenRenderer screen(size);
            for (int i = 0; i < 4; ++i) screen.Frame(fixture.workspace, fixture.ui);
            CHECK_MESSAGE(OverlappingWords(ReadFrameText()).empty(), name);
            // May not run: pictures are written only on request.
            if (folder != nullptr)
                (void)exports::WritePng(screen.Rasterize(), folder + ("/" + name + ".png"));
        }
    }
}

TEST_CASE("rules page: a counterexample returns from its last text, without an empty page") {
    RulesFixture fixture;
    fixture.ui.changed_rules.Set(Bug::kCountOldTerms, true);
    fixture.Settle();
    fixture.Click("Playthisrun");
    REQUIRE(fixture.workspace.origin() != nullptr);
    for (int presses = 0; fixture.workspace.origin() != nullptr; ++presses) {
        REQUIRE(presses < 50);
        fixture.workspace.Advance(60 * raft::kSecond);
        CHECK(fixture.workspace.run().narration().state != State::kEnded);
        fixture.workspace.Apply(views::PageRequest{});
    }
}

TEST_CASE("rules page: no slide of a large answer has overlapping text") {
    for (const Bug bug : {Bug::kCountOldTerms, Bug::kCommitQuorum2, Bug::kSwitchAtOnce}) {
        RulesFixture fixture;
        fixture.ui.changed_rules.Set(bug, true);
        fixture.Settle();
        fixture.Click("Showlarge");
        for (int slide = 0; slide < 10; ++slide) {
            CHECK_MESSAGE(OverlappingWords(ReadFrameText()).empty(), slide);
            fixture.driver.Press(ImGuiKey_DownArrow);
            fixture.Settle();
        }
        CHECK_FALSE(FindFrameText("0/"));
    }
}

TEST_CASE("rules page: the rules go to the sandbox, with five servers if a quorum needs them") {
    RulesFixture fixture;
    fixture.workspace.Apply(views::OpenSandbox{});
    fixture.workspace.Apply(views::ResizeCluster{3});
    fixture.workspace.OpenScreen(views::Screen::kRules);
    fixture.Settle();
    fixture.LetLongerLogWin();
    fixture.Click("Useinsandbox");
    CHECK(fixture.workspace.saved_run().cluster().options().node.bugs.List() ==
          std::vector{Bug::kLongerLogWins});
    CHECK(fixture.workspace.saved_run().cluster().servers().size() == 3);

    fixture.ui.changed_rules.Set(Bug::kElectionQuorum2, true);
    fixture.workspace.OpenScreen(views::Screen::kRules);
    fixture.Settle();
    fixture.Click("Useinsandbox");
    CHECK(fixture.workspace.saved_run().cluster().options().node.bugs == fixture.ui.changed_rules);
    CHECK(fixture.workspace.saved_run().cluster().servers().size() == 5);
}

TEST_CASE("rules page: the lesson your-raft ends on it, with the rules of the student's answers") {
    RulesFixture fixture(core::LoadScript("your-raft").value());
    core::Workspace& workspace = fixture.workspace;
    for (int i = 0; i < 5000 && workspace.saved_run().narration().state != State::kEnded; ++i) {
        const State state = workspace.saved_run().narration().state;
        if (state == State::kQuestion) workspace.Apply(views::GiveAnswer{0});
        if (state == State::kWaiting) workspace.Apply(views::PageRequest{});
        workspace.Advance(100'000);
    }
    fixture.Settle();
    fixture.Click("TestyourRaft");
    CHECK(fixture.ui.changed_rules == workspace.saved_run().narration().chosen_bugs);
    CHECK(FindFrameText("Unsafe:"));
    CHECK(FindFrameText("forthisfailure"));
}

}  // namespace app::rules_screen_test
