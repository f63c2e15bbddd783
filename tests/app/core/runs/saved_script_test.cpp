// Tests that a saved script has every branch, and gives the same events wherever it is pasted.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "app/core/runs/export_script.h"
#include "app/core/runs/run_text.h"
#include "app/core/workspace/open_script.h"
#include "raft/explain/events/describe.h"
#include "raft/sim/script/command_table.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/raft/sim/command_generator.h"
#include "tests/seeds.h"

namespace app::saved_script_test {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;

void Type(core::Workspace& workspace, const Lines& lines) {
    for (const std::string& line : lines) {
        workspace.Apply(views::RunCommandText{line});
        workspace.FinishWork();
    }
}

// Returns the events of a branch from the start of the history, but no captions, which are not
// saved, and no undone future.
std::vector<sim::Event> EventsOn(sim::History& history, sim::BranchId id) {
    const bool is_undone = id == history.branch() && history.IsFutureUndone();
    const sim::EventId last =
        is_undone ? history.cluster().last_event() : history.branches()[id].end_event;
    std::vector<sim::Event> events;
    for (const sim::Event& event :
         history.Events(id, history.branches().front().fork_event + 1, last)) {
        if (!std::holds_alternative<sim::SayEvent>(event.body)) events.push_back(event);
    }
    return events;
}

// Returns the branches with their bookmarks and events, after the first `skipped_count` events.
// The events are renumbered, since their ids continue from the previous cluster.
Lines BranchesAndEvents(sim::History& history, std::size_t skipped_count = 0) {
    Lines lines{"on " + history.branches()[history.branch()].name};
    for (sim::BranchId id = 0; id < history.branches().size(); ++id) {
        const sim::Branch branch = history.branches()[id];
        if (branch.is_pruned) continue;
        const std::vector<sim::Event> all_events = EventsOn(history, id);
        REQUIRE(skipped_count <= all_events.size());
        const auto events = std::span(all_events).subspan(skipped_count);
        const auto number_of = [&](sim::EventId event) {
            return std::to_string(std::ranges::upper_bound(events, event, {}, &sim::Event::id) -
                                  events.begin());
        };
        // A fork after nothing but captions of the parent is a fork from the grandparent.
        const sim::Branch* parent = branch.parent ? &history.branches()[*branch.parent] : nullptr;
        while (parent != nullptr && parent->parent &&
               number_of(parent->fork_event) == number_of(branch.fork_event))
            parent = &history.branches()[*parent->parent];
        lines.push_back(branch.name + " from " + (parent != nullptr ? parent->name : "nothing") +
                        " after " + number_of(branch.fork_event));
        for (const sim::Bookmark& bookmark : branch.bookmarks)
            lines.push_back(bookmark.name + " after " + number_of(bookmark.event));
        for (const sim::Event& event : events) {
            if (event.id <= branch.fork_event) continue;
            lines.push_back(number_of(event.id) + " at " + std::to_string(event.at) + " by " +
                            number_of(event.cause) + ": " + explain::Describe(event).text);
        }
    }
    return lines;
}

void CheckSame(const Lines& actual, const Lines& expected) {
    const auto [ours, theirs] = std::ranges::mismatch(actual, expected);
    CHECK((ours == actual.end() ? "the end" : *ours) ==
          (theirs == expected.end() ? "the end" : *theirs));
}

void CheckGives(const std::string& script, const Lines& expected) {
    CheckSame(BranchesAndEvents(PlayedToEnd(script).run().history()), expected);
}

// Checks the script that Save writes for `run`, and the one in its autosave.
void CheckSavedRun(core::Run& run) {
    sim::History& history = run.history();
    for (const std::string& saved :
         std::set{SavedRunText(run), SavedRunText(run, core::SavedPosition::kCursor)}) {
        CAPTURE(saved);
        CHECK(saved.find("\n# format: 1\n") != std::string::npos);
        const core::Workspace opened = PlayedToEnd(saved);
        sim::History& replay = opened.run().history();
        // The history of a scene lacks the events that have led to it.
        const std::size_t earlier_count =
            run.document().starts_from_cluster_copy()
                ? EventsOn(replay, 0).size() - EventsOn(history, 0).size()
                : 0;
        CheckSame(BranchesAndEvents(replay, earlier_count), BranchesAndEvents(history));
        CHECK(StateOf(replay.cluster()) == StateOf(history.cluster()));
    }
}

// Acts in a side run of the page on screen, checks its script, and returns. Returns false if the
// page allows none.
bool CheckSideRun(core::Workspace& workspace) {
    if (!workspace.run().lesson().lesson_runner().AllowsSideRun() ||
        workspace.run().cluster().is_read_only())
        return false;
    const std::size_t run_id = workspace.run().document().id();
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
    REQUIRE(workspace.run().document().id() != run_id);
    Type(workspace, {"put saved 1", "run 20ms"});
    CheckSavedRun(workspace.run());
    workspace.Apply(views::Return{});
    return true;
}

std::string Lecture(const char* id) {
    return std::string(core::FindScenario(id).value());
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
        core::Workspace workspace(ScriptOf("pause-here\n"));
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
        core::Workspace opened = PlayedToEnd(saved);
        SaveRun(opened, folder.At("again.raft"));
        CHECK(ScriptOf(folder.Read("again.raft")).script.lines.size() <=
              ScriptOf(saved).script.lines.size());
    }
    CHECK(runs_with_branches > run_count / 2);
}

TEST_CASE("saved script: every page of the built-in scripts, with an action, has the same events") {
    using State = raft::course::Narration::State;
    std::size_t side_run_count = 0;
    std::size_t scene_count = 0;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        CAPTURE(scenario.id);
        core::Workspace workspace(core::LoadBuiltin(scenario.id).value());
        workspace.Narrate();
        std::size_t choice_index = 0;
        for (int turn = 0; workspace.run().narration().state != State::kInactive; ++turn) {
            REQUIRE(turn < 2000);
            const raft::course::Narration page = workspace.run().narration();
            const bool is_scene = workspace.origin() != nullptr;
            CAPTURE(page.page);
            if (page.state != State::kAnimating && CheckSideRun(workspace))
                (is_scene ? scene_count : side_run_count) += 1;
            if (page.state == State::kEnded && !is_scene) break;
            // The wrong answers lead to the scenes.
            if (page.state == State::kQuestion && choice_index < page.choices.size()) {
                workspace.Apply(views::GiveAnswer{choice_index++});
            } else {
                workspace.Apply(views::PageRequest{});
                if (!is_scene && workspace.saved_run().narration().page != page.page)
                    choice_index = 0;
            }
            workspace.FinishWork();
        }
    }
    CHECK(side_run_count > 500);
    CHECK(scene_count > 40);
}

TEST_CASE("saved script: a scene, and a side run of it, begin with the run that has led there") {
    core::Workspace workspace(
        ScriptOf("# lesson: 1\nseed 4\ncluster 3\nsay \"Look.\"\nrun 400ms\nbookmark \"b\"\nput x "
                 "1\nask \"Who?\"\n"
                 "choice \"A\" wrong shows \"a\"\nchoice \"B\" right\n"
                 "scene \"a\"\ncrash S1\nrun 10ms\nsay \"One.\"\nsay \"Two.\"\n"));
    SUBCASE("of a wrong answer") {
        workspace.run().GoToPage(2);
        workspace.Apply(views::GiveAnswer{0});
    }
    SUBCASE("of a counterexample") {
        workspace = WorkspaceWithHistory();
        workspace.Apply(views::WatchRun{{ScriptOf("crash S1").script.lines[0].command}, true});
    }
    REQUIRE(workspace.run().document().starts_from_cluster_copy());
    CheckSavedRun(workspace.run());
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
    Type(workspace,
         {"run 300ms", "bookmark \"b\"", "crash S3", "run 100ms", "back 5", "put y 2", "run 50ms"});
    REQUIRE(workspace.run().history().branches().size() > 1);
    CheckSavedRun(workspace.run());
}

TEST_CASE("saved script: one that is opened and played only in part is saved again in full") {
    const TempDir folder;
    core::Workspace workspace = WorkspaceWithHistory();
    SaveRun(workspace, folder.At("first.raft"));
    core::Workspace opened = PlayedToEnd("cluster 3\n");
    opened.Narrate();
    opened.Open(core::OpenScript(folder.At("first.raft")));
    opened.FinishWork();
    opened.run().document().SkipTo(50 * sim::kMillisecond);
    SaveRun(opened, folder.At("second.raft"));
    CheckGives(folder.Read("second.raft"), BranchesAndEvents(workspace.run().history()));
}

TEST_CASE("saved script: a changed script with questions has every branch and its seed") {
    const std::string script =
        "cluster 3\nask \"Who?\"\nchoice \"S1\" right\nchoice \"S2\" wrong\n";
    core::Workspace workspace = PlayedToEnd(script);
    Type(workspace, {"run 400ms", "crash S1", "run 100ms", "goto 300ms", "crash S2", "run 50ms"});
    REQUIRE(workspace.run().history().branches().size() == 2);
    CHECK(
        EndsOf(PlayedToEnd(Lecture("lecture-1") + SavedRunText(workspace.run())).run().history()) ==
        EndsOf(workspace.run().history()));
}

TEST_CASE("saved script: it opens complete, and Step plays one round after the other") {
    const TempDir folder;
    core::Workspace staged = PlayedToEnd("cluster 5\n");
    Type(staged, {"run 2s", "crash S5", "run 1s", "goto 1500ms", "put x 1", "isolate S1", "run 3s",
                  "heal", "run 500ms", "put x 2 as C2", "run 500ms"});
    SaveRun(staged, folder.At("run.raft"));
    core::Workspace workspace = PlayedToEnd("cluster 3\n");
    workspace.Narrate();
    workspace.Open(core::OpenScript(folder.At("run.raft")));
    workspace.FinishWork();
    CHECK(workspace.run().history().now() == staged.run().history().now());
    CHECK_FALSE(workspace.run().playing());
    CHECK(BranchesAndEvents(workspace.run().history()) ==
          BranchesAndEvents(staged.run().history()));
    CHECK(
        workspace.run().document().notice().text.english().starts_with("This run has 2 branches"));
    std::string text;
    for (const core::SummaryStop& stop :
         core::SummaryStopsOf(staged.run().history(), 0, staged.run().cluster().last_event()))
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
          "S3 committed x=2, known to be stored on S3, S4 and S5. Copies on 3 of 5 voters are a "
          "majority.\n");
    workspace.Apply(views::GoToTime{0});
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
    const auto check = [&](const core::Run& run) {
        for (const std::string& text :
             {SavedRunText(run), SavedRunText(run, core::SavedPosition::kCursor),
              core::ReplayScriptText(run.document(), "title")})
            CHECK_MESSAGE(text.find("\n" + bookmark) != std::string::npos, text);
    };
    const std::string script = "cluster 3\nrun 100ms\n" + bookmark + "run 100ms\n";
    core::Workspace workspace = PlayedToEnd(script);
    Type(workspace, {"crash S1"});
    check(workspace.run());

    // A typed one replaces the script's, and outlasts undo and redo.
    core::Workspace typed = PlayedToEnd("cluster 3\nbookmark \"a\" title \"Old\"\nrun 100ms\n");
    Type(typed, {"unmark \"a\"", bookmark.substr(0, bookmark.size() - 1)});
    check(typed.run());
    Type(typed, {"undo", "redo", "unmark \"a\"", "undo"});
    check(typed.run());
    const views::FigureMoment panel =
        core::PanelAt(typed.run(), typed.run().history().position(), "a", raft::Language::kEnglish);
    CHECK(panel.title == "T");
    CHECK(panel.caption == "C");
    // Undo also restores a bookmark of another branch.
    Type(typed, {"goto 50ms", "crash S1", "run 1ms", "goto 20ms", "crash S2",
                 "bookmark \"b\" title \"U\"", "goto \"a\"", "unmark \"b\"", "undo"});
    CHECK(SavedRunText(typed.run()).find("title \"U\"") != std::string::npos);
}

TEST_CASE("saved script: it has every action that the palette accepts") {
    std::size_t action_count = 0;
    for (const sim::CommandSpec& spec : sim::CommandSpecs()) {
        // Captions are not saved.
        if (spec.is_query() || !WhyNotInteractive(spec).empty() ||
            std::string_view(spec.example).starts_with("say "))
            continue;
        for (const std::string page :
             {"", "ask \"Who?\"\nchoice \"S1\" right\nchoice \"S2\" wrong\n"}) {
            const TempDir folder;
            core::Workspace workspace = PlayedToEnd("cluster 5\n" + page + "run 400ms\n");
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
