// Tests the web app's HTML: the text form of the picture, its buttons and its announcements.

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <utility>

#include "app/core/scripts/scenarios.h"
#include "app/core/workspace/open_script.h"
#include "raft/course/practice/exam.h"
#include "raft/sim/types/print.h"
#include "render/dialogs/dialogs.h"
#include "render/state/html_state.h"
#include "tests/screen/frame_text.h"
#include "tests/screen/input_driver.h"

namespace app::html_page_test {

namespace {

using views::HtmlPage;
using State = raft::course::Narration::State;

bool Has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

// A user who has only the HTML.
struct Reader {
    core::Workspace workspace;
    views::UiState ui{.settings = {.reduced_motion = true}, .today = 20'000};
    InputDriver driver{workspace, ui};

    explicit Reader(core::LoadedScript script) : workspace(std::move(script)) {
        page().is_enabled = true;
        workspace.Narrate();
        Settle();
    }
    explicit Reader(const std::string& id) : Reader(core::LoadScript(id).value()) {}

    HtmlPage& page() { return ui.view_state.Of<HtmlPage>(); }
    std::string content() { return page().parts[HtmlPage::kContent]; }
    std::string Heard() { return std::exchange(page().announcements, {}); }

    // Returns the text view without tags. A bar ends each cell, and a newline each row or item.
    std::string TextView() {
        const std::string& html = page().parts[HtmlPage::kTextView];
        std::string text;
        for (std::size_t at = 0; at < html.size(); ++at) {
            if (html[at] != '<') {
                text += html[at];
                continue;
            }
            const std::string tag = html.substr(at, html.find('>', at) - at);
            if (tag == "</td" || tag == "</th") text += '|';
            if (tag == "</tr" || tag == "</li") text += '\n';
            at += tag.size();
        }
        return text;
    }
    void Settle() {
        for (int i = 0; i < 3; ++i) driver.DrawFrame(0);
        for (int i = 0; i < 500 && Has(page().parts[HtmlPage::kClasses], "busy"); ++i)
            driver.DrawFrame(raft::sim::kSecond / 2);
    }
    // Operates the first control whose text or label begins with `name`.
    void Press(const std::string& name, const std::string& value = "") {
        std::string html;
        for (const std::string& part : page().parts) html += part;
        const std::size_t name_at = std::min(html.find(">" + name), html.find("label=\"" + name));
        REQUIRE_MESSAGE(name_at != std::string::npos, name << " is not in " << html);
        const std::size_t key_at = html.rfind("data-key=\"", name_at) + 10;
        Operate(html.substr(key_at, html.find('"', key_at) - key_at), value);
    }
    void Operate(const std::string& key, const std::string& value = "") {
        page().input.key = key;
        page().input.value = value;
        Settle();
    }
    void SkipTo(const std::string& question) {
        for (int i = 0; !Has(workspace.saved_run().narration().prompt.english(), question); ++i) {
            REQUIRE(i < 200);
            workspace.Apply(views::PageRequest{});
            workspace.FinishWork();
        }
        Settle();
        Settle();
    }
};

Reader Sandbox(const std::string& script) {
    return Reader(core::LoadScriptText("own.raft", script).value());
}

}  // namespace

TEST_CASE("HTML: texts and attributes are escaped, and consecutive items share a list") {
    views::HtmlInput input;
    views::HtmlWriter html(input);
    html.Add("p", "<b> & more", {{"title", "\"x\""}, {"class", ""}});
    html.AddItem("a");
    html.AddItem("b");
    CHECK(html.Take() ==
          "<p title=\"&quot;x&quot;\">&lt;b&gt; &amp; more</p><ul><li>a</li><li>b</li></ul>");
}

TEST_CASE("HTML: every page has the top bar, and no dialog changes the page behind it") {
    using enum views::Dialog;
    using views::Screen;
    for (const Screen page : {Screen::kRun, Screen::kStart, Screen::kMockExam}) {
        Reader reader("lesson-01-leader-election");
        reader.workspace.OpenScreen(page);
        reader.Settle();
        const auto before = reader.page().parts;
        for (const char* const label : {">Course<", ">Sandbox<", ">Tools<", ">Menu<"})
            CHECK(Has(before[HtmlPage::kHeader], label));
        for (const views::Dialog dialog : {kMainMenu, kToolsMenu, kShareMenu, kPalette, kLegend}) {
            reader.ui.dialogs = {dialog};
            reader.Settle();
            CHECK(Has(reader.page().parts[HtmlPage::kDialog], "dialog-title"));
            for (const auto part : {HtmlPage::kClasses, HtmlPage::kHeader, HtmlPage::kContent})
                CHECK(reader.page().parts[part] == before[part]);
        }
    }
}

TEST_CASE("HTML: the text view counts the writes of random faults") {
    Reader reader = Sandbox("seed 10\ncluster 5\nrandom-faults\nrun 2s\n");
    reader.Settle();
    CHECK(Has(reader.content(), "writes acknowledged, none lost"));
}

TEST_CASE("HTML: what is opened from Present mode is enlarged, and a tool has no navigation") {
    Reader reader = Sandbox("cluster 3\n");
    reader.workspace.place().in_present_mode = true;
    reader.workspace.OpenScreen(views::Screen::kRules);
    reader.Settle();
    CHECK_FALSE(Has(reader.page().parts[HtmlPage::kHeader], ">Course<"));
    reader.Operate("return");
    reader.Press("Menu");
    reader.Press("Command palette");
    reader.Operate("palette text 0", "lesson-01-leader-election");
    reader.Operate("palette entered");
    CHECK(reader.page().parts[HtmlPage::kClasses] == "lesson light presented");
}

TEST_CASE("HTML: the palette completes a command, and takes a write as the screen spells it") {
    Reader reader = Sandbox("cluster 3\nrun 1s\n");
    const std::pair<std::string, std::string> kCommands[] = {
        {"x = 3", "put x 3"},
        {"x=4", "put x 4"},
        {"Write x = 5", "put x 5"},
        {"Write x = 7 to S2", "put x 7 to S2"}};
    for (const auto& [line, command] : kCommands) {
        reader.ui.Open(views::Dialog::kPalette);
        reader.Settle();
        reader.Press("Ask a question", "cras");
        reader.Operate("palette key", "Tab");
        CHECK(Has(reader.page().parts[HtmlPage::kDialog], "value=\"crash "));
        reader.Press("Ask a question", line);
        reader.Operate("palette entered");
        REQUIRE_FALSE(reader.ui.view_state.Of<render::views::CommandHistory>().lines.empty());
        CHECK(reader.ui.view_state.Of<render::views::CommandHistory>().lines.back() == command);
    }
}

TEST_CASE("HTML: the start page keeps its look under a menu, and its search leads to the rules") {
    Reader reader("first-election");
    reader.workspace.OpenScreen(views::Screen::kStart);
    reader.Settle();
    for (const char* const menu : {"Tools", "Menu"}) {
        reader.Press(menu);
        CHECK(reader.page().layout == views::HtmlLayout::kStart);
        CHECK(Has(reader.page().parts[HtmlPage::kDialog], "dialog-title\">" + std::string(menu)));
        reader.Press("Close");
    }
    reader.ui.changed_rules.Set(raft::Bug::kCountOldTerms, true);
    reader.Press("Search", "cheat sheet");
    reader.Press("Change a rule");
    REQUIRE(reader.workspace.place().screen == views::Screen::kRules);
    CHECK(reader.ui.changed_rules.empty());
    reader.ui.changed_rules.Set(raft::Bug::kCountOldTerms, true);
    reader.Settle();
    const std::string sheet = reader.content().substr(reader.content().find("class=\"sheet\""));
    for (const char* const part : {"AppendEntries", "RequestVote", "<del>"})
        CHECK(Has(sheet, part));
}

TEST_CASE("HTML: a step is chosen by the student, who may try again") {
    Reader reader = Sandbox(R"(# lesson: X
cluster 3
hold timers
ask "How does S1 become the leader?" step
choice "Crash S2" wrong says "Nobody notices."
choice "Restart S3" wrong shows "restart"
choice "Let S1 time out" right
timeout S1
run until leader S1
say "S1 leads."
scene "restart"
say "S3 is already running."
)");
    CHECK_FALSE(Has(reader.content(), "Continue"));
    reader.driver.Press(ImGuiKey_Space);
    reader.Settle();
    for (const char* const wrong_choice : {"Crash S2", "Restart S3"}) {
        reader.Press(wrong_choice);
        CHECK_FALSE(Has(reader.content(), "Incorrect"));
        CHECK_FALSE(Has(reader.content(), "the correct answer"));
        reader.Press("Try again");
        CHECK(reader.workspace.saved_run().narration().asks_for_step);
    }
    SUBCASE("chosen") {
        reader.Press("Let S1");
    }
    SUBCASE("skipped") {
        reader.Press("Skip");
    }
    SUBCASE("by a clicker") {
        reader.driver.Press(ImGuiKey_PageDown);
    }
    reader.Settle();
    CHECK(Has(reader.content(), "S1 leads."));
}

TEST_CASE("HTML: after a wrong answer, the page names what was missed and offers no second try") {
    Reader reader = Sandbox(R"(# lesson: X
cluster 3
ask "Which servers can win?"
choice S1 S3 right
choice other wrong shows "all"
say "Both."
scene "all"
say "Look again."
)");
    reader.Press("S1");
    reader.Press("Check answer");
    CHECK(Has(reader.content(), "You missed: S3"));
    reader.Press("See the right answer");
    CHECK(Has(reader.content(), "S1, S3"));
}

TEST_CASE("HTML: a question about one server's entries offers no others") {
    Reader reader("lesson-06-consistency-check");
    reader.SkipTo("Which entries will S2 delete");
    const std::string content = reader.content();
    const std::string choices = content.substr(content.find("choices targets"));
    const std::string buttons = choices.substr(0, choices.find("navigation"));
    CHECK(Has(buttons, "S2"));
    CHECK_FALSE(Has(buttons, "S1"));
}

TEST_CASE("HTML: Undo takes back a task's last action, and what the goal had seen of it") {
    Reader reader = Sandbox(R"(# lesson: X
cluster 3
timeout S1
run until leader S1
task "Get a write acknowledged, and crash S2." until answered and S2 crashed allows isolate
put x 1
run until answered
crash S2
done
)");
    const auto run = [&](const char* command) {
        reader.workspace.Apply(views::RunCommandText{command});
        reader.Settle();
    };
    CHECK_FALSE(Has(reader.content(), ">Undo"));
    for (const char* const command : {"isolate S3", "run 5ms", "put x 1", "run 200ms"})
        run(command);
    reader.Press("Undo");
    CHECK(reader.workspace.saved_run().cluster().network().has_cuts());
    CHECK_FALSE(reader.workspace.saved_run().playing());
    run("crash S2");
    CHECK(reader.workspace.saved_run().narration().state == State::kTask);
}

TEST_CASE("HTML: the scrubber is a slider that tells the milestones, and steps to its marks") {
    Reader reader = Sandbox(
        "# lesson: 1\ncluster 3\nhold timers\nsay \"Quiet.\"\ntimeout S2\nrun until leader\n"
        "say \"Then x = 2.\"\n");
    CHECK_FALSE(Has(reader.content(), "type=\"range\""));
    reader.Press("Continue");
    CHECK(Has(reader.content(), "x\u00a0=\u00a02"));
    reader.Heard();
    reader.Press("Replay from", "0");
    CHECK(Has(reader.content(), "value=\"0\""));
    CHECK_FALSE(Has(reader.content(), "Then x"));
    CHECK(Has(reader.TextView(), "S2|Follower|"));
    for (int i = 0; !Has(reader.content(), "Then x"); ++i) {
        REQUIRE(i < 15);
        reader.Press("Replay from", "forward");
    }
    const std::string heard = reader.Heard();
    CHECK(Has(heard, "started an election"));
    CHECK(Has(heard, "S2 was elected"));
    CHECK(Has(reader.TextView(), "S2|Leader|"));
}

TEST_CASE("HTML: the text form shows what lesson 1 has introduced, and no more") {
    Reader reader("lesson-01-leader-election");
    CHECK(reader.page().parts[HtmlPage::kTitle] == "1. Leader election – Raftarium");
    CHECK(Has(reader.Heard(), "This cluster of five"));
    CHECK(Has(reader.TextView(), "Server|Role|\nS1|Follower|\n"));
    reader.Press("Continue");
    CHECK(Has(reader.TextView(), "Server|Role|Election timer|\n"));
    CHECK(Has(reader.TextView(), " ms left|\nS4|"));
    reader.Press("S3</button>");
    CHECK(Has(reader.Heard(), "Correct.\nS3 times out"));
    reader.Press("RequestVote: S3 to S2: Deliver");
    reader.driver.DrawFrame(raft::sim::kSecond);  // While time runs, the text view is slow.
    reader.Press("RequestVote reply: S2 to S3: Deliver");
    reader.driver.DrawFrame(raft::sim::kSecond);
    CHECK(Has(reader.TextView(), "Votes for S3: 2 of 5"));
    reader.SkipTo("We crash S3, and then");
    CHECK(Has(reader.TextView(), "S1 and S5: only two left"));
    CHECK_FALSE(Has(reader.TextView(), "term"));
}

TEST_CASE("HTML: the text form has the logs and the leader's progress, unless a page hides them") {
    Reader repair("lesson-07-log-repair");
    CHECK_FALSE(Has(repair.TextView(), "nextIndex"));
    repair.SkipTo("How many rejections");
    CHECK(Has(repair.TextView(), "S1: nextIndex|S1: matchIndex|"));
    CHECK(Has(repair.TextView(), "S2|Follower|1|4|0|"));
    CHECK(Has(repair.TextView(), "S2|a=7, term 1|no entry|"));
}

TEST_CASE("HTML: the text form does not say what is committed while that is the question") {
    Reader reader("lesson-04-log-replication");
    reader.SkipTo("Get S2 to apply");
    CHECK(Has(reader.TextView(), "x=5, term 4, not known to be committed"));
    reader.SkipTo("Click the last committed entry");
    CHECK(Has(reader.TextView(), "S2|x=5, term 6|x=8, term 6|"));
    CHECK_FALSE(Has(reader.TextView(), "commit"));
}

TEST_CASE("HTML: the text form names the sides of a partition") {
    CHECK(Has(Reader("lesson-12-follower-commit").TextView(), "One side of the partition: S1 S2"));
}

TEST_CASE("HTML: a button performs a task, and a lesson's text is not drawn as well") {
    Reader reader("lesson-01-leader-election");
    reader.SkipTo("Fool S1 into");
    for (const DrawnWord& word : ReadFrameText().words) CHECK(word.text != "Fool");
    reader.Press("S1: Isolate");
    for (int i = 0; i < 100 && reader.workspace.saved_run().narration().state == State::kTask; ++i)
        reader.driver.DrawFrame(raft::sim::kSecond / 2);
    reader.Settle();
    CHECK(Has(reader.Heard(), "Task complete."));
}

TEST_CASE("HTML: the sandbox has buttons for its bar, and announces events and each error") {
    Reader reader = Sandbox("cluster 3\n");
    reader.Press("Command, such as", "run until leader");
    const std::string leader =
        raft::PrintServer(reader.workspace.saved_run().cluster().leader().value());
    reader.page().announcements.clear();
    reader.Press("Crash " + leader);
    CHECK(Has(reader.TextView(), leader + "|Crashed|"));
    CHECK(Has(reader.Heard(), leader + " crashed"));
    for (int i = 0; i < 2; ++i) {
        reader.Press("Command, such as", "crash S9");
        CHECK(Has(reader.Heard(), "S9"));
    }
    reader.Settle();
    CHECK(reader.Heard().empty());
}

TEST_CASE("HTML: during Play, a screen reader hears only the milestones") {
    Reader reader = Sandbox("seed 10\ncluster 5\n");
    reader.Press("Play");
    reader.Heard();
    for (int i = 0; i < 100; ++i) reader.driver.DrawFrame(raft::sim::kSecond / 10);
    CHECK(reader.Heard() ==
          "S3 timed out and started an election for term 1.\n"
          "S3 was elected leader of term 1 by S1, S2 and S3.\n");
}

TEST_CASE("HTML: the sandbox has the options and the membership changes") {
    Reader reader = Sandbox("cluster 3\n");
    reader.Press("Options…");
    reader.Operate("options-sheet Maximum timeout", "10 held");
    CHECK(Has(reader.page().parts[HtmlPage::kDialog], "aria-valuetext=\"2s\""));
    CHECK(reader.workspace.saved_run().cluster().options().node.election_timeout_max ==
          300 * raft::kMillisecond);
    reader.Operate("options-sheet Maximum timeout", "10");
    reader.Press("Close");
    CHECK(reader.workspace.saved_run().cluster().options().node.election_timeout_max ==
          2 * raft::kSecond);
    reader.Press("Members…");
    reader.Press("Add S4");
    CHECK(reader.workspace.saved_run().cluster().waiting_changes().size() == 1);
}

TEST_CASE("HTML: the text form has the faults of disks, clients' links and bandwidth") {
    Reader reader = Sandbox("cluster 3\n");
    const auto run = [&](const std::string& line) { reader.Press("Command, such as", line); };
    for (const char* line : {"timeout S1", "run until leader", "put x 1 to S1", "run 200ms",
                             "crash S2", "disk S2 damaged", "disk S3 full", "hold ClientReply"})
        run(line);
    CHECK(Has(reader.TextView(), "Disk full"));
    CHECK(Has(reader.TextView(), "lost from the disk|\nS3|"));
    run("disk S3 ok");
    run("put y 2 to S1 as C1");
    run("run 60ms");
    CHECK(Has(reader.TextView(), "ClientReply: S1 to C1, not delivered yet"));
    reader.Press("Act on a message");
    reader.Press("ClientReply: S1 to C1, not delivered yet</button>");
    reader.Press("ClientReply: S1 to C1, not delivered yet: Cut the link");
    CHECK(Has(reader.TextView(), "cut from C1 to S1"));
    CHECK_FALSE(Has(reader.TextView(), "No link is cut"));
    run("set bandwidth 2MB/s");
    CHECK(Has(reader.TextView(), "Bandwidth: 2MB/s"));
}

TEST_CASE("HTML: a task announces the events that complete it, but not those before it") {
    Reader reader("lesson-09-leader-completeness");
    reader.SkipTo("Which servers can win");
    for (const char* const button : {"S1</button>", "S2</button>", "Check answer", "Continue"})
        reader.Press(button);
    const std::string heard = reader.Heard();
    CHECK(Has(heard, "Make S5 the leader anyway"));
    CHECK_FALSE(Has(heard, "required votes"));
    CHECK_FALSE(Has(reader.TextView(), "torn write"));  // A lesson offers only the plain crash.
    reader.Press("S1: Force");
    for (int i = 0; i < 100; ++i) reader.driver.DrawFrame(raft::sim::kSecond / 10);
    reader.Press("S5: Force");
    for (int i = 0; i < 200 && reader.workspace.saved_run().narration().state == State::kTask; ++i)
        reader.driver.DrawFrame(raft::sim::kSecond / 10);
    reader.Settle();
    CHECK(Has(reader.Heard(), "S5 became leader"));
}

TEST_CASE("HTML: the settings can switch off single-key shortcuts") {
    Reader reader("lesson-01-leader-election");
    reader.Press("Menu");
    reader.Press("Settings");
    for (const char* const part : {"type=\"radio\"", "role=\"switch\""})
        CHECK(Has(reader.page().parts[HtmlPage::kDialog], part));
    reader.Press("Single-key shortcuts");
    CHECK_FALSE(reader.ui.settings.uses_single_key_shortcuts);
}

TEST_CASE("HTML: an exam has a table, and its score lists the topics to review") {
    Reader reader("first-election");
    reader.workspace.OpenScreen(views::Screen::kMockExam);
    reader.Settle();
    CHECK(reader.page().layout == views::HtmlLayout::kPage);
    CHECK(Has(reader.content(), "[1\u00a01\u00a03] stands for"));
    bool has_moments = false;
    for (std::size_t i = 0; i < reader.ui.view_state.Of<raft::course::MockExam>().questions.size();
         ++i) {
        has_moments = has_moments || Has(reader.content(), "at moment 1</th>");
        reader.Operate("exam ###next");
    }
    CHECK(has_moments);
    CHECK_FALSE(reader.ui.view_state.Of<raft::course::MockExam>().is_submitted);
    reader.Press("Submit");
    CHECK(Has(reader.content(), "Topics to review"));
}

TEST_CASE("HTML: every page has a title, a way back or a tab, and controls of its own") {
    using enum views::Screen;
    for (const views::Screen page :
         {kMockExam, kRules, kScenarios, kModelChecker, kExperiments, kStateEditor}) {
        CAPTURE(static_cast<int>(page));
        Reader reader = Sandbox("cluster 3\nrun 10ms\n");
        reader.workspace.OpenScreen(page);
        reader.Settle();
        const std::string html = reader.page().parts[HtmlPage::kHeader] + reader.content();
        CHECK(Has(html, "<h1"));
        CHECK(Has(html.substr(html.find("class=\"form ")), "<button"));
        reader.Press(page == kScenarios ? "Sandbox" : "Back to the s");
        CHECK(reader.workspace.place().screen == kRun);
    }
}

TEST_CASE("HTML: Present mode has no logo, and so no link in its place") {
    Reader reader = Sandbox("cluster 3\n");
    for (const bool is_presented : {false, true}) {
        reader.workspace.place().in_present_mode = is_presented;
        reader.Settle();
        CHECK(Has(reader.page().parts[HtmlPage::kHeader], "\"home\"") != is_presented);
    }
}

}  // namespace app::html_page_test
