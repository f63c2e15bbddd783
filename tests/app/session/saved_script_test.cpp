// Tests that a saved script has every branch, and gives the same events wherever it is pasted.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/session/runs/export_script.h"
#include "app/session/runs/run_text.h"
#include "app/session/workspace/open_script.h"
#include "app/session/workspace/saving.h"
#include "raft/sim/events/describe.h"
#include "raft/sim/script/command_table.h"
#include "tests/app/session_fixtures.h"
#include "tests/raft/sim/command_generator.h"
#include "tests/seeds.h"

namespace app::saved_script_test {

namespace {

namespace sim = raft::sim;

void Type(session::Workspace& workspace, const Lines& lines) {
    for (const std::string& line : lines) {
        workspace.Apply(views::RunCommandText{line});
        workspace.FinishWork();
    }
}

// Returns the branches with their bookmarks and events, but without an undone future. Event ids
// count from the cluster's creation, since they continue from the previous cluster.
Lines BranchesAndEvents(sim::History& history) {
    const sim::EventId base = history.branches().front().fork_event;
    Lines lines{"on " + history.branches()[history.branch()].name};
    for (sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const sim::Branch branch = history.branches()[id];
        if (branch.is_pruned) continue;
        lines.push_back(branch.name + " from " +
                        (branch.parent ? history.branches()[*branch.parent].name : "nothing"));
        for (const sim::Bookmark& bookmark : branch.bookmarks)
            lines.push_back(bookmark.name + " after " + std::to_string(bookmark.event - base));
        const bool is_undone = id == history.branch() && history.IsFutureUndone();
        const sim::EventId last = is_undone ? history.cluster().last_event() : branch.end_event;
        for (const sim::Event& event : history.Events(id, branch.fork_event + 1, last)) {
            lines.push_back(std::to_string(event.id - base) + " at " + std::to_string(event.at) +
                            " by " + std::to_string(event.cause == 0 ? 0 : event.cause - base) +
                            ": " + sim::Describe(event).text);
        }
    }
    return lines;
}

void CheckGives(const std::string& script, const Lines& expected) {
    const Lines actual = BranchesAndEvents(PlayedToEnd(script).run().history());
    const auto [ours, theirs] = std::ranges::mismatch(actual, expected);
    CHECK((ours == actual.end() ? "the end" : *ours) ==
          (theirs == expected.end() ? "the end" : *theirs));
}

std::string Lecture(const char* id) {
    return std::string(session::FindScenario(id).value());
}

}  // namespace

TEST_CASE("saved script: a random run has the same events on every branch, wherever it is pasted") {
    const Lines prefixes{"", Lecture("lecture-1"), Lecture("lecture-2"),
                         "seed 9\ncluster 3\ngiven S1 term 1 log [2] draw-only\n",
                         "cluster 3\nrecorded\n"};
    const TempDir folder;
    std::size_t runs_with_branches = 0;
    const std::uint64_t run_count = SeedsFromEnvironment().value_or(40);
    for (std::uint64_t seed = 1; seed <= run_count; ++seed) {
        sim::CommandGenerator drawn(seed);
        session::Workspace workspace(ScriptOf("pause-here\n"));
        Type(workspace, drawn.SetUp());
        for (std::int64_t i = drawn.In(20, 50); i > 0; --i)
            Type(workspace, {drawn.Next(workspace.run().history())});
        if (seed % 3 == 0) Type(workspace, {"crash S1", "run 20ms", "undo"});
        SaveRun(workspace, folder.At("run.raft"));
        const std::string saved = folder.Read("run.raft");
        CAPTURE(seed);
        CAPTURE(saved);
        runs_with_branches += EndsOf(workspace.run().history()).size() > 1 ? 1U : 0U;
        const Lines expected = BranchesAndEvents(workspace.run().history());
        for (const std::string& prefix : prefixes) CheckGives(prefix + saved, expected);
        // Saving it again adds nothing.
        session::Workspace opened = PlayedToEnd(saved);
        SaveRun(opened, folder.At("again.raft"));
        CHECK(ScriptOf(folder.Read("again.raft")).script.lines.size() <=
              ScriptOf(saved).script.lines.size());
    }
    CHECK(runs_with_branches > run_count / 2);
}

TEST_CASE("saved script: one that has been played only in part is saved again in full") {
    const TempDir folder;
    session::Workspace workspace = SessionWithHistory();
    SaveRun(workspace, folder.At("first.raft"));
    session::Workspace opened(ScriptOf(folder.Read("first.raft")));
    opened.run().document().SkipTo(50 * sim::kMillisecond);
    SaveRun(opened, folder.At("second.raft"));
    CheckGives(folder.Read("second.raft"), BranchesAndEvents(workspace.run().history()));
}

TEST_CASE("saved script: a changed script with questions has every branch and its seed") {
    const std::string script =
        "cluster 3\nask \"Who?\"\nchoice \"S1\" right\nchoice \"S2\" wrong\n";
    session::Workspace workspace = PlayedToEnd(script);
    Type(workspace, {"run 400ms", "crash S1", "run 100ms", "goto 300ms", "crash S2", "run 50ms"});
    REQUIRE(workspace.run().history().branches().size() == 2);
    CHECK(
        EndsOf(PlayedToEnd(Lecture("lecture-1") + ScriptToSave(workspace.run())).run().history()) ==
        EndsOf(workspace.run().history()));
}

TEST_CASE("saved script: it opens complete, and Step plays one round after the other") {
    const TempDir folder;
    session::Workspace staged = PlayedToEnd("cluster 5\n");
    Type(staged, {"run 2s", "crash S5", "run 1s", "goto 1500ms", "put x 1", "isolate S1", "run 3s",
                  "heal", "run 500ms", "put x 2 as C2", "run 500ms"});
    SaveRun(staged, folder.At("run.raft"));
    session::Workspace workspace = PlayedToEnd("cluster 3\n");
    workspace.Narrate();
    workspace.Open(session::OpenScript(folder.At("run.raft")));
    workspace.FinishWork();
    CHECK((workspace.run().history().now() == 0 && !workspace.run().playing()));
    CHECK(BranchesAndEvents(workspace.run().history()) ==
          BranchesAndEvents(staged.run().history()));
    CHECK(workspace.run().document().notice().text.english().starts_with(
        "This is the start of a saved run. This run has 2 branches"));
    std::string text;
    for (const session::SummaryStop& stop :
         session::SummaryStopsOf(staged.run().history(), 0, staged.run().cluster().last_event()))
        text += stop.step.text.english() + "\n";
    // The crash of S5 is only on the other branch.
    CHECK(text ==
          "C1 asked to write x=1. S1 was cut off from all other servers.\n"
          "Without a majority, S1 could not commit x=1.\n"
          "S3 was elected leader of term 2, while S1 had not stepped down.\n"
          "The network was healed.\n"
          "S1 learned of term 2 and stepped down.\n"
          "C2 asked to write x=2.\n"
          "S3 overwrote x=1 on S1; that entry was never committed.\n"
          "S3 replicated and committed x=2.\n");
    std::vector<sim::Position> stops;
    while (workspace.run().history().now() < 5400 * sim::kMillisecond) {
        stops.push_back(workspace.run().history().position());
        workspace.Apply(views::StepForward{});
        REQUIRE(workspace.run().history().position() > stops.back());
    }
    for (; !stops.empty(); stops.pop_back()) {
        workspace.Apply(views::StepBack{});
        REQUIRE(workspace.run().history().position() == stops.back());
    }
    CHECK(BranchesAndEvents(workspace.run().history()) ==
          BranchesAndEvents(staged.run().history()));
}

TEST_CASE("saved script: a bookmark keeps its title and its caption, also in an autosave") {
    const std::string bookmark = "bookmark \"a\" title \"T\" caption \"C\"\n";
    const auto check = [&](const session::Run& run) {
        for (const std::string& text : {run.document().TextToSave(), session::SessionText(run),
                                        session::ReplayScriptText(run.document(), "title")})
            CHECK_MESSAGE(text.find("\n" + bookmark) != std::string::npos, text);
    };
    const std::string script = "cluster 3\nrun 100ms\n" + bookmark + "run 100ms\n";
    session::Workspace workspace = PlayedToEnd(script);
    Type(workspace, {"crash S1"});
    check(workspace.run());
    // This autosave has the bookmark among the lines that are yet to run.
    session::Workspace resumed = PlayedToEnd(session::SessionText(session::Run(ScriptOf(script))));
    Type(resumed, {"crash S1"});
    check(resumed.run());

    // A typed one replaces the script's, and outlasts undo and redo.
    session::Workspace typed = PlayedToEnd("cluster 3\nbookmark \"a\" title \"Old\"\nrun 100ms\n");
    Type(typed, {"unmark \"a\"", bookmark.substr(0, bookmark.size() - 1)});
    check(typed.run());
    Type(typed, {"undo", "redo", "unmark \"a\"", "undo"});
    check(typed.run());
    const views::FigureMoment panel = session::PanelAt(
        typed.run(), typed.run().history().position(), "a", raft::Language::kEnglish);
    CHECK(panel.title == "T");
    CHECK(panel.caption == "C");
    // Undo also restores a bookmark of another branch.
    Type(typed, {"goto 50ms", "crash S1", "run 1ms", "goto 20ms", "crash S2",
                 "bookmark \"b\" title \"U\"", "goto \"a\"", "unmark \"b\"", "undo"});
    CHECK(typed.run().document().TextToSave().find("title \"U\"") != std::string::npos);
}

TEST_CASE("saved script: it has every action that the palette accepts") {
    std::size_t action_count = 0;
    for (const sim::CommandSpec& spec : sim::CommandSpecs()) {
        if (spec.is_query() || !WhyNotInteractive(spec).empty()) continue;
        for (const std::string page :
             {"", "ask \"Who?\"\nchoice \"S1\" right\nchoice \"S2\" wrong\n"}) {
            const TempDir folder;
            session::Workspace workspace = PlayedToEnd("cluster 5\n" + page + "run 400ms\n");
            const std::uint64_t index = workspace.run().history().position().action_count;
            Type(workspace, {spec.example});
            const sim::History& history = workspace.run().history();
            if (history.position().action_count <= index) continue;
            const std::string line = Print(history.branches().front().actions.at(index).command);
            SaveRun(workspace, folder.At("run.raft"));
            CHECK_MESSAGE(folder.Read("run.raft").find("\n" + line + "\n") != std::string::npos,
                          line);
            action_count += 1;
        }
    }
    CHECK(action_count > 40);
}

}  // namespace app::saved_script_test
