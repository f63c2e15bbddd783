// Tests time travel in a session: replay, event descriptions and undo.
//
// Viewing the past must change nothing, a command in the past must start a branch, and nothing may
// be lost.
#include <doctest/doctest.h>

#include <string>

#include "app/core/runs/run_text.h"
#include "raft/base/random.h"
#include "raft/sim/history/history_script.h"
#include "tests/app/helpers.h"

namespace app::run_history_test {

namespace views = render::views;

namespace {

using raft::sim::kMillisecond;
using raft::sim::kSecond;
using raft::sim::Micros;

core::Workspace Playing(std::string_view script) {
    core::Workspace workspace(ScriptOf(script));
    workspace.saved_run().document().Play();
    workspace.saved_run().document().SetSpeed(raft::explain::kRealTime);
    return workspace;
}

void Type(core::Workspace& workspace, const std::string& text) {
    workspace.Apply(views::RunCommandText{text});
    INFO(text);
    const bool refused =
        workspace.saved_run().document().notice().tone == raft::explain::Tone::kBad;
    CHECK_MESSAGE(!refused, workspace.saved_run().document().notice().text.english());
}

std::string BranchOf(const core::Workspace& workspace) {
    return workspace.saved_run()
        .history()
        .branches()[workspace.saved_run().history().branch()]
        .name;
}

Lines Sentences(core::Workspace& workspace) {
    Lines lines;
    for (const auto& line : workspace.saved_run().document().recent_events().Lines(true))
        lines.push_back(line.sentence);
    return lines;
}

}  // namespace

TEST_CASE("session: in the past playing lives the known future again, then new time") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 300 * kMillisecond);
    Type(workspace, "crash S2");
    PlayFor(workspace, 300 * kMillisecond);
    const std::string there = StateOf(workspace.saved_run().cluster());
    const Lines told = Sentences(workspace);

    Type(workspace, "goto 150ms");
    CHECK_FALSE(workspace.saved_run().document().playback().playing());
    CHECK(workspace.saved_run().cluster().servers()[1].up());
    CHECK_FALSE(workspace.saved_run().history().at_end());
    PlayFor(workspace, 450 * kMillisecond);
    CHECK(StateOf(workspace.saved_run().cluster()) == there);
    CHECK(Sentences(workspace) == told);
    CHECK(workspace.saved_run().history().branches().size() == 1);
    PlayFor(workspace, 100 * kMillisecond);
    CHECK(workspace.saved_run().history().branches().front().end_position.at == 700 * kMillisecond);
}

TEST_CASE("session: after every jump the story is the one that was told on the way there") {
    core::Workspace workspace = Playing("seed 4\nload 100/s\nrun 1s\n");
    PlayFor(workspace, 2 * kSecond);
    for (const Micros at : {1'500, 300, 1'900, 700, 1, 2'000}) {
        workspace.Apply(views::GoToTime{at * kMillisecond});
        INFO(at);
        core::Workspace fresh = Playing("seed 4\nload 100/s\nrun 1s\n");
        fresh.saved_run().document().SkipTo(at * kMillisecond);
        CHECK(StateOf(workspace.saved_run().cluster()) == StateOf(fresh.saved_run().cluster()));
        CHECK(Sentences(workspace) == Sentences(fresh));
        CHECK(workspace.saved_run().document().recent_events().lost_messages().size() ==
              fresh.saved_run().document().recent_events().lost_messages().size());
    }
}

TEST_CASE("session: what the story has forgotten, and what comes again, is found in history") {
    core::Workspace workspace = Playing("seed 4\nset inflight 0\nload 500/s\n");
    PlayFor(workspace, 6 * kSecond);
    const raft::sim::EventId last = workspace.saved_run().cluster().last_event();
    REQUIRE(last > 80'000);
    CHECK(workspace.saved_run().document().recent_events().Find(100) == nullptr);
    REQUIRE(workspace.saved_run().document().Find(100) != nullptr);
    CHECK(workspace.saved_run().document().Find(100)->id == 100);
    Type(workspace, "goto 100ms");
    REQUIRE(workspace.saved_run().document().Find(last) != nullptr);
    CHECK(workspace.saved_run().document().Find(last)->id == last);
    CHECK(workspace.saved_run().document().Find(last + 1) == nullptr);
    CHECK(workspace.saved_run().document().Find(0) == nullptr);
}

TEST_CASE("session: acting in the past begins a branch, where the script goes on from there") {
    const char* const script = "seed 2\nrun 200ms\ncrash S5\nrun 200ms\ncut S1 S2\nrun 1s\n";
    core::Workspace workspace = Playing(script);
    PlayFor(workspace, 500 * kMillisecond);
    REQUIRE(workspace.saved_run().cluster().network().cut_links().size() == 2);
    Type(workspace, "goto 100ms");
    Type(workspace, "pause S4");
    CHECK(BranchOf(workspace) != "main");
    PlayFor(workspace, 200 * kMillisecond);
    // Its own crash of S5, at 200 ms; the cut is still to come.
    CHECK_FALSE(workspace.saved_run().cluster().servers()[4].up());
    CHECK(workspace.saved_run().cluster().network().cut_links().empty());
    PlayFor(workspace, 200 * kMillisecond);
    CHECK(workspace.saved_run().cluster().network().cut_links().size() == 2);
    CHECK(workspace.saved_run().cluster().now() == 500 * kMillisecond);

    // On main the script stands where it stood, and passes over nothing.
    Type(workspace, "switch main");
    CHECK(workspace.saved_run().cluster().now() == 100 * kMillisecond);
    PlayFor(workspace, 1'400 * kMillisecond);
    core::Workspace undisturbed = Playing(script);
    PlayFor(undisturbed, 1'500 * kMillisecond);
    CHECK(StateOf(workspace.saved_run().cluster()) == StateOf(undisturbed.saved_run().cluster()));
}

TEST_CASE("session: going to the past and back in the middle of a script changes nothing") {
    const char* const script =
        "seed 9\nrun until leader\nput x 1\nstep 7\nrun until S1 commit 1 within 5s\n"
        "crash S1\nstep message 3\nrun 100ms\nput x 2\nrun 10s\n";
    core::Workspace straight = Playing(script);
    PlayFor(straight, kSecond);
    core::Workspace workspace = Playing(script);
    for (int i = 0; i < 20; ++i) {
        PlayFor(workspace, 50 * kMillisecond);
        workspace.Apply(views::GoToTime{i * 13 * kMillisecond});
        // Back to the end, on foot or at once.
        if (i % 2 == 0) {
            PlayFor(workspace, workspace.saved_run().history().branches().front().end_position.at -
                                   workspace.saved_run().cluster().now());
        }
        Type(workspace, "goto end");
    }
    CHECK(StateOf(workspace.saved_run().cluster()) == StateOf(straight.saved_run().cluster()));
    CHECK(core::SavedRunText(workspace.saved_run(), core::SavedPosition::kCursor) ==
          core::SavedRunText(straight.saved_run(), core::SavedPosition::kCursor));
}

TEST_CASE("session: what was done is taken back and done again, and nothing is lost") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 200 * kMillisecond);
    CHECK_FALSE(workspace.saved_run().document().undo_stack().can_undo());
    Type(workspace, "crash S1");
    PlayFor(workspace, 100 * kMillisecond);
    const std::string crashed = StateOf(workspace.saved_run().cluster());
    CHECK(workspace.saved_run().document().undo_stack().undo_text().english() ==
          "S1 was made to crash.");

    Type(workspace, "undo");
    CHECK(workspace.saved_run().cluster().now() == 200 * kMillisecond);
    CHECK(workspace.saved_run().cluster().servers()[0].up());
    CHECK(workspace.saved_run().document().last_command() == "undo");
    CHECK_FALSE(workspace.saved_run().document().undo_stack().can_undo());
    CHECK(workspace.saved_run().document().undo_stack().redo_text().english() ==
          "S1 was made to crash.");
    Type(workspace, "redo");
    CHECK(StateOf(workspace.saved_run().cluster()) == crashed);

    // The next act takes the place of what was undone.
    Type(workspace, "undo");
    Type(workspace, "crash S2");
    PlayFor(workspace, 100 * kMillisecond);
    CHECK_FALSE(workspace.saved_run().document().undo_stack().can_redo());
    CHECK(workspace.saved_run().history().branches().size() == 1);
    CHECK(workspace.saved_run().cluster().servers()[0].up());
    CHECK_FALSE(workspace.saved_run().cluster().servers()[1].up());
    Type(workspace, "undo");
    CHECK(workspace.saved_run().cluster().servers()[1].up());
    Type(workspace, "redo");
    CHECK_FALSE(workspace.saved_run().cluster().servers()[1].up());

    // Of two that were undone, the first is done again.
    Type(workspace, "crash S3");
    for (const char* text : {"undo", "undo", "redo", "crash S4"}) Type(workspace, text);
    CHECK(workspace.saved_run().history().branches().size() == 1);
    CHECK_FALSE(workspace.saved_run().cluster().servers()[1].up());
    CHECK(workspace.saved_run().cluster().servers()[2].up());
    workspace.Apply(views::RunCommandText{"redo"});
    CHECK(workspace.saved_run().document().notice().text.english() == "there is nothing to redo");
}

TEST_CASE("session: names, bookmarks and branches are taken back by their opposite") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 200 * kMillisecond);
    const auto shape = [&] {
        return ToJsonLine(core::BranchesJson(workspace.saved_run().history()));
    };
    std::vector<std::string> shapes = {shape()};
    for (const char* text : {"bookmark \"here\"", "branch what-if", "rename other", "crash S1",
                             "switch main", "prune other", "unmark \"here\""}) {
        Type(workspace, text);
        shapes.push_back(shape());
    }
    // To switch is no deed, but to go elsewhere.
    const std::vector<std::size_t> deeds = {1, 2, 3, 4, 6, 7};
    for (auto deed = deeds.rbegin(); deed != deeds.rend(); ++deed) {
        INFO(*deed);
        Type(workspace, "undo");
        CHECK(shape() == shapes[*deed - 1]);
    }
    CHECK_FALSE(workspace.saved_run().document().undo_stack().can_undo());
    for (const std::size_t deed : deeds) {
        INFO(deed);
        if (deed == 6) Type(workspace, "switch main");
        Type(workspace, "redo");
        CHECK(shape() == shapes[deed]);
    }
}

TEST_CASE("session: what was undone leaves no branch behind") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 300 * kMillisecond);
    const auto names = [&] {
        Lines lines;
        for (const auto& branch : workspace.saved_run().history().branches()) {
            if (!branch.is_pruned) lines.push_back(branch.name);
        }
        return lines;
    };
    for (int i = 0; i < 20; ++i) {
        Type(workspace, "crash S1");
        PlayFor(workspace, 50 * kMillisecond);
        Type(workspace, "undo");
    }
    Type(workspace, "goto 100ms");
    for (int i = 0; i < 20; ++i) {
        Type(workspace, "crash S1");
        CHECK(names() == Lines{"main", "branch-2"});
        PlayFor(workspace, 50 * kMillisecond);
        Type(workspace, "undo");
        CHECK(names() == Lines{"main"});
    }
    Type(workspace, "redo");
    CHECK(names() == Lines{"main", "branch-2"});
    CHECK(workspace.saved_run().cluster().now() == 150 * kMillisecond);
}

TEST_CASE("session: what was undone stays where a bookmark leads to it") {
    core::Workspace workspace = Playing("seed 3\nrun 350ms\nbookmark \"look\"\nrun 1s\n");
    PlayFor(workspace, 300 * kMillisecond);
    Type(workspace, "crash S1");
    PlayFor(workspace, 100 * kMillisecond);
    Type(workspace, "undo");
    Type(workspace, "crash S2");
    CHECK(BranchOf(workspace) == "branch-2");
    Type(workspace, "goto \"look\"");
    CHECK_FALSE(workspace.saved_run().cluster().servers()[0].up());
}

TEST_CASE("session: where an act takes the place of an undone one, the script goes on from there") {
    const char* const script = "seed 2\nrun 200ms\ncrash S5\nrun 200ms\ncut S1 S2\nrun 1s\n";
    core::Workspace workspace = Playing(script);
    PlayFor(workspace, 100 * kMillisecond);
    Type(workspace, "pause S4");
    PlayFor(workspace, 400 * kMillisecond);
    REQUIRE(workspace.saved_run().cluster().network().cut_links().size() == 2);
    Type(workspace, "undo");
    Type(workspace, "pause S3");
    CHECK(workspace.saved_run().cluster().servers()[4].up());
    PlayFor(workspace, 200 * kMillisecond);
    CHECK_FALSE(workspace.saved_run().cluster().servers()[4].up());
    CHECK(workspace.saved_run().cluster().network().cut_links().empty());
    PlayFor(workspace, 200 * kMillisecond);
    CHECK(workspace.saved_run().cluster().network().cut_links().size() == 2);
    CHECK(workspace.saved_run().history().branches().size() == 1);
}

TEST_CASE("session: a branch that was begun and left empty goes when that is taken back") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 200 * kMillisecond);
    Type(workspace, "branch what-if");
    Type(workspace, "undo");
    CHECK(BranchOf(workspace) == "main");
    CHECK_FALSE(workspace.saved_run().history().Find("what-if").has_value());
    Type(workspace, "redo");
    CHECK(BranchOf(workspace) == "what-if");
}

TEST_CASE("session: undo takes back acts, not the clock") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 300 * kMillisecond);
    Type(workspace, "crash S1");
    PlayFor(workspace, 100 * kMillisecond);
    workspace.Apply(views::StepForward{});
    workspace.Apply(views::GoToTime{50 * kMillisecond});
    CHECK_FALSE(workspace.saved_run().document().playback().playing());
    Type(workspace, "step");
    CHECK(workspace.saved_run().document().undo_stack().undo_text().english() ==
          "S1 was made to crash.");
    const auto position = workspace.saved_run().history().position();
    Type(workspace, "undo");
    CHECK(workspace.saved_run().history().position() == position);
    CHECK_FALSE(workspace.saved_run().document().undo_stack().can_undo());
    Type(workspace, "redo");
    Type(workspace, "goto end");
    CHECK_FALSE(workspace.saved_run().cluster().servers()[0].up());
    workspace.Apply(views::GoToTime{-5});
    CHECK(workspace.saved_run().cluster().now() == 0);
}

TEST_CASE("session: an event is gone to, and steps lead to bookmarks and roles in the past") {
    core::Workspace workspace = Playing("seed 3\nrun 100ms\n");
    PlayFor(workspace, 100 * kMillisecond);
    Type(workspace, "bookmark \"early\"");
    PlayFor(workspace, 400 * kMillisecond);
    REQUIRE(workspace.saved_run().cluster().leader().has_value());
    const std::string end = StateOf(workspace.saved_run().cluster());
    workspace.Apply(views::GoToEvent{40});
    CHECK(workspace.saved_run().cluster().last_event() >= 40);
    CHECK(workspace.saved_run().document().last_command() == "goto event 40");
    workspace.Apply(views::GoToEvent{999'999});
    CHECK(workspace.saved_run().document().notice().tone == raft::explain::Tone::kBad);

    Type(workspace, "goto start");
    workspace.Apply(views::StepToNext{raft::sim::StepUnit::kBookmark});
    CHECK(workspace.saved_run().cluster().now() == 100 * kMillisecond);
    workspace.Apply(views::StepToNext{raft::sim::StepUnit::kBookmark});
    CHECK(workspace.saved_run().document().notice().tone == raft::explain::Tone::kBad);
    Type(workspace, "step role");
    CHECK(workspace.saved_run().document().last_command() == "step role");
    CHECK(workspace.saved_run().cluster().now() < 500 * kMillisecond);
    Type(workspace, "back role");
    Type(workspace, "goto end");
    CHECK(StateOf(workspace.saved_run().cluster()) == end);
    CHECK_FALSE(workspace.saved_run().document().modified());
}

TEST_CASE("session: a step to a bookmark plays on to one that the script has prepared") {
    core::Workspace workspace(
        ScriptOf("seed 3\nrun 200ms\nbookmark \"one\"\nrun 300ms\nbookmark \"two\"\nrun 100ms\n"));
    const auto step = [&] { workspace.Apply(views::StepToNext{raft::sim::StepUnit::kBookmark}); };
    step();
    CHECK(workspace.saved_run().cluster().now() == 200 * kMillisecond);
    CHECK(workspace.saved_run().document().notice().text.empty());
    Type(workspace, "goto 50ms");
    step();
    CHECK(workspace.saved_run().cluster().now() == 200 * kMillisecond);
    Type(workspace, "goto 10ms");
    step();
    step();
    CHECK(workspace.saved_run().cluster().now() == 500 * kMillisecond);
    step();
    CHECK(workspace.saved_run().cluster().now() == 500 * kMillisecond);
    CHECK(workspace.saved_run().document().notice().tone == raft::explain::Tone::kBad);
}

TEST_CASE("session: a script goes back by itself, and goes on from there on a new branch") {
    core::Workspace workspace(
        ScriptOf("seed 3\nrun 300ms\nbookmark \"here\"\nrun 200ms\ngoto \"here\"\n"
                 "crash S1\nrun 100ms\nswitch main\ngoto end\nput x 1\nrun 10ms\n"));
    workspace.saved_run().document().FinishScript();
    CHECK_FALSE(workspace.saved_run().document().script_problem().has_value());
    CHECK(BranchOf(workspace) == "main");
    CHECK(workspace.saved_run().cluster().now() == 510 * kMillisecond);
    CHECK(workspace.saved_run().cluster().servers()[0].up());
    REQUIRE(workspace.saved_run().history().branches().size() == 2);
    CHECK(workspace.saved_run().history().branches()[1].end_position.at == 400 * kMillisecond);
    CHECK(workspace.saved_run().cluster().requests().size() >= 1);
}

TEST_CASE("session: what was done to a cluster cannot be taken back once there is another") {
    core::Workspace workspace = Playing("run 100ms\ncluster 3\nrun 100ms\n");
    PlayFor(workspace, 50 * kMillisecond);
    Type(workspace, "crash S4");
    PlayFor(workspace, 100 * kMillisecond);
    REQUIRE(workspace.saved_run().cluster().servers().size() == 3);
    workspace.Apply(views::RunCommandText{"undo"});
    CHECK(workspace.saved_run().document().notice().tone == raft::explain::Tone::kBad);
}

TEST_CASE("session: who plays freely from a text and acts before it finds the text again") {
    core::Workspace workspace(ScriptOf("run 100ms\nsay \"one\"\ncluster 3\nsay \"two\"\n"));
    workspace.Narrate();
    workspace.run().GoToPage(1);
    workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
    Type(workspace, "goto 50ms");
    Type(workspace, "crash S4");
    PlayFor(workspace, 300 * kMillisecond);
    CHECK(workspace.run().cluster().servers().size() == 5);
    workspace.Apply(views::Return{});
    CHECK(workspace.run().narration().text.english() == "one");
    CHECK(workspace.run().cluster().now() == 100 * kMillisecond);
}

TEST_CASE("session: undo during free play does not end the lesson") {
    for (const std::string back : {"undo", "switch main"}) {
        INFO(back);
        core::Workspace workspace(ScriptOf("run 100ms\nsay \"one\"\nrun 100ms\nsay \"two\"\n"));
        workspace.Narrate();
        Type(workspace, "crash S4");
        workspace.Apply(views::PageRequest{views::PageRequest::Kind::kBeginSideRun});
        workspace.Apply(views::RunCommandText{back});
        PlayFor(workspace, 300 * kMillisecond);
        workspace.Apply(views::Return{});
        CHECK(workspace.saved_run().narration().text.english() == "one");
        while (workspace.saved_run().narration().page == 1) workspace.Apply(views::PageRequest{});
        CHECK(workspace.saved_run().narration().text.english() == "two");
    }
}

TEST_CASE("session: a question that comes again, since somebody went back, has its text again") {
    core::Workspace workspace(
        ScriptOf("say \"one\"\nask \"why?\"\nchoice \"so\" right\nsay \"two\"\n"));
    workspace.Narrate();
    Type(workspace, "back 1");  // To between the text and its question.
    Type(workspace, "crash S4");
    while (workspace.saved_run().narration().page == 1) workspace.Apply(views::PageRequest{});
    CHECK(workspace.saved_run().narration().prompt.english() == "why?");
    CHECK(workspace.saved_run().narration().text.english() == "one");
}

TEST_CASE("session: who reads on where nothing is told changes nothing") {
    core::Workspace workspace(ScriptOf("run 100ms\nsay \"one\"\n"));
    workspace.Apply(views::PageRequest{});
    CHECK(workspace.saved_run().narration().state == raft::course::Narration::State::kInactive);
    CHECK(workspace.saved_run().cluster().now() == 0);
}

TEST_CASE("session: undo stops at a new cluster, and the run that it replaced can be resumed") {
    core::Workspace workspace = PlayedToEnd("cluster 5\nrun 100ms\n");
    Type(workspace, "crash S5");
    Type(workspace, "cluster 3");
    Type(workspace, "crash S1");
    Type(workspace, "undo");
    CHECK(workspace.undo_text().empty());
    CHECK(workspace.redo_text().english() == "S1 was made to crash.");
    Type(workspace, "crash S2");
    CHECK(workspace.redo_text().empty());
    workspace.Apply(views::ResumeRun{workspace.autosaves().List().at(1).id});
    REQUIRE(workspace.saved_run().cluster().servers().size() == 5);
    CHECK_FALSE(workspace.saved_run().cluster().servers()[4].up());
}

TEST_CASE("session: an undone action stays undone until it is redone") {
    for (const int way : {0, 1, 2}) {
        INFO(way);
        core::Workspace workspace = PlayedToEnd("seed 3\nrun 100ms\n");
        const auto up = [&](std::size_t slot) {
            return workspace.saved_run().cluster().servers()[slot].up();
        };
        for (const char* text : {"crash S1", "run 50ms", "crash S2", "run 50ms", "undo"})
            Type(workspace, text);
        if (way == 1) workspace.Apply(views::StepForward{});
        if (way == 2) workspace.Apply(views::GoToTime{50 * kMillisecond});
        CHECK(up(1));
        workspace.saved_run().document().SetSpeed(raft::explain::kRealTime);
        PlayFor(workspace, 300 * kMillisecond);
        CHECK_FALSE(up(0));  // Seeking back replays the action that was not undone.
        CHECK(up(1));
        CHECK(workspace.saved_run().history().branches().size() == 1);
        Type(workspace, "redo");
        CHECK_FALSE(up(1));
        Type(workspace, "undo");
        CHECK((up(1) && !up(0)));
        Type(workspace, "undo");
        Type(workspace, "run 1s");
        CHECK((up(1) && up(0)));
        CHECK(workspace.redo_text().english() == "S1 was made to crash.");
    }
}

TEST_CASE("session: redo restores the run exactly, after any moves in time") {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        INFO("seed ", seed);
        raft::Rng random(seed);
        core::Workspace workspace = Playing("seed 3\nrun 450ms\ncut S1 S2\nrun 5s\ncrash S5\n");
        const auto actions = [&] {
            const raft::sim::History& history = workspace.run().history();
            return ScriptTo(history, history.cursor());
        };
        PlayFor(workspace, 400 * kMillisecond);
        for (const char* text : {"put x 1", "crash S3", "bookmark \"b\"", "restart S3"}) {
            Type(workspace, text);
            PlayFor(workspace, 30 * kMillisecond);
        }
        const Lines original = actions();
        const std::string state = StateOf(workspace.run().cluster());
        Type(workspace, "undo");
        for (int i = 0, undone_count = 1; undone_count > 0; ++i) {
            const std::uint64_t move = random.Below(6);
            if (move == 0) workspace.Apply(views::StepBack{});
            if (move == 1) workspace.Apply(views::StepForward{});
            if (move == 2) workspace.Apply(views::GoToTime{0});
            if (move == 3) Type(workspace, "goto end");
            if (move == 4) PlayFor(workspace, 70 * kMillisecond);
            const bool undoes =
                i < 12 && undone_count < 4 && (undone_count == 1 || random.Below(2) == 0);
            Type(workspace, undoes ? "undo" : "redo");
            undone_count += undoes ? 1 : -1;
        }
        CHECK(actions() == original);
        CHECK(StateOf(workspace.run().cluster()) == state);
        CHECK(workspace.run().history().branches().size() == 1);
        // The script goes on from where it was.
        workspace.run().document().FinishScript();
        CHECK(workspace.run().history().now() == 5450 * kMillisecond);
    }
}

TEST_CASE("session: playing after undo keeps a future that has a bookmark, on another branch") {
    core::Workspace workspace = Playing("seed 3\nrun 350ms\nbookmark \"look\"\nrun 1s\n");
    PlayFor(workspace, 300 * kMillisecond);
    Type(workspace, "crash S1");
    PlayFor(workspace, 100 * kMillisecond);
    Type(workspace, "undo");
    PlayFor(workspace, 20 * kMillisecond);
    CHECK(workspace.saved_run().cluster().servers()[0].up());
    Type(workspace, "goto \"look\"");
    CHECK_FALSE(workspace.saved_run().cluster().servers()[0].up());
}

}  // namespace app::run_history_test
