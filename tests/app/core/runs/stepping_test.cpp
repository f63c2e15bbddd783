// Tests Step and Back in a session: their stops on generated runs, and the animation of a step.
#include "raft/sim/history/stepping.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <variant>
#include <vector>

#include "raft/verify/fuzz/fuzzer.h"
#include "tests/app/helpers.h"
#include "tests/raft/sim/command_generator.h"
#include "tests/seeds.h"

namespace app::stepping_test {

namespace {

namespace explain = raft::explain;
namespace sim = raft::sim;
namespace views = render::views;
using core::Workspace;
using sim::StepSize;

struct Stop {
    sim::Position position{};
    sim::EventId event = 0;  // The last one of its input.

    bool operator==(const Stop&) const = default;
};

Stop StopAtCursor(const sim::History& history) {
    return {history.position(), history.cluster().rounds().end().event};
}

// Returns false if the run ends before the next stop.
bool TakeStep(sim::History& history, sim::ScriptRunner& runner, StepSize size) {
    const sim::ForwardStep step(history, size);
    while (!step.IsComplete(history, runner.NextCommand(history))) {
        const sim::Position& end = history.branches()[history.branch()].end_position;
        const bool is_replayed = history.position().move_count() == end.move_count() &&
                                 history.position().stage_count == end.stage_count;
        if ((is_replayed && runner.finished(history)) || !runner.StepOne(history)) return false;
        history.ClearEvents();
    }
    return true;
}

std::vector<Stop> StopsToEnd(sim::History& history, sim::ScriptRunner& runner, StepSize size) {
    std::vector<Stop> stops;
    while (TakeStep(history, runner, size)) stops.push_back(StopAtCursor(history));
    return stops;
}

// Returns what a highlight compares: the state without the clock, the timers and the messages.
std::string HighlightedState(const sim::Cluster& cluster) {
    std::ostringstream text;
    for (const sim::Server& server : cluster.servers()) {
        const raft::Node& node = server.node();
        text << server.up() << server.paused() << static_cast<int>(node.role()) << " term "
             << node.current_term() << " vote "
             << raft::Number(node.voted_for().value_or(raft::NodeId{})) << " log "
             << node.log().base().index << '-' << node.log().last_index() << ':'
             << node.log().last().term << " saved " << node.saved_index() << " commit "
             << node.commit_index() << " applied " << server.state_machine().last_applied()
             << " cuts ";
        for (const sim::Server& other : cluster.servers()) {
            if (&other != &server) text << cluster.network().IsCut(server.id(), other.id());
        }
        text << '\n';
    }
    return text.str();
}

// Takes a step, and checks that `BeforeStep` has the state from which it began.
void TakeCheckedStep(sim::History& history, StepSize size) {
    const Stop from = StopAtCursor(history);
    const std::string before = HighlightedState(history.cluster());
    sim::ScriptRunner no_script;
    TakeStep(history, no_script, size);
    // Like the caption, the highlight is about the latest round or input. A step differs from that
    // if it begins inside one, or if an action interrupts an input.
    if (from.position.is_quiescent && history.position().is_quiescent &&
        history.cluster().rounds().start(size).event == from.event)
        CHECK(HighlightedState(history.BeforeStep(size)) == before);
}

// Checks that Back retraces the stops of the current branch, and that both directions find them
// after a seek. Returns them, without the start.
std::vector<Stop> CheckBranch(sim::History& history, StepSize size, sim::CommandGenerator& random) {
    const sim::BranchId branch = history.branch();
    const sim::Position start = history.StartOf(branch);
    sim::ScriptRunner no_script;
    history.Go({branch, start});
    CHECK_FALSE(history.PreviousStop(size));
    std::vector<Stop> stops = StopsToEnd(history, no_script, size);
    const auto before = [&](auto stop) {
        return stop == stops.begin() ? start : stop[-1].position;
    };
    history.Go({branch, start});
    for (auto stop = stops.begin(); stop != stops.end(); ++stop) {
        TakeCheckedStep(history, size);
        INFO("stop at event ", stop->event);
        REQUIRE(history.PreviousStop(size).value().position == before(stop));
    }
    for (int i = 0; i < 10 && !stops.empty(); ++i) {
        history.SeekToTime(random.In(0, stops.back().position.at));
        for (auto stages = random.In(0, 3); stages > 0 && !history.at_end(); --stages)
            history.StepStage();
        const Stop here = StopAtCursor(history);
        INFO("seek to ", here.position.at, ", after event ", here.event);
        // Back leaves the step that is on screen, even if the clock has moved on from its stop.
        const auto on_screen =
            here.position.is_quiescent
                ? std::ranges::lower_bound(stops, here.event, {}, &Stop::event)
                : std::ranges::lower_bound(stops, here.position, {}, &Stop::position);
        CHECK(history.PreviousStop(size).value_or(history.cursor()).position == before(on_screen));
        const auto next = std::ranges::upper_bound(stops, here.event, {}, &Stop::event);
        if (next == stops.end()) continue;
        TakeCheckedStep(history, size);
        CHECK(history.position() == next->position);
    }
    return stops;
}

// Frequent checkpoints put many of them inside rounds.
sim::History EmptyHistory() {
    return sim::History(sim::Cluster(), {.events_per_checkpoint = 100});
}

// Checks that `script` has the same stops while it runs as when it is replayed, and that stepping
// does not change the run.
void CheckStopsOfScript(const sim::Script& script, std::uint64_t seed) {
    sim::CommandGenerator random(seed);
    sim::History straight;
    sim::ScriptRunner straight_runner(script);
    while (!straight_runner.finished(straight)) straight_runner.RunSlice(straight);
    for (const StepSize size : {StepSize::kRound, StepSize::kInput}) {
        sim::History history = EmptyHistory();
        sim::ScriptRunner runner(script);
        const std::vector<Stop> stops = StopsToEnd(history, runner, size);
        CHECK_FALSE(runner.problem());
        CHECK_FALSE(stops.empty());
        CHECK(StateOf(history.cluster()) == StateOf(straight.cluster()));
        CHECK(CheckBranch(history, size, random) == stops);
    }
}

// Executes `line` unless it is refused.
void TryLine(sim::History& history, const std::string& line) {
    // Such a step may search 100,000 events in vain, and adds no kind of position.
    for (const char* const search : {"step message", "step role", "step commit", "step term"}) {
        if (line.starts_with(search)) return;
    }
    const auto parsed =
        sim::ParseLine(line, {static_cast<std::uint32_t>(history.cluster().servers().size())});
    if (const auto* const command = std::get_if<sim::Command>(&*parsed)) (void)history.Do(*command);
    history.ClearEvents();
}

// Returns the state with which the picture compares the present one.
std::string BaseOfHighlight(Workspace& workspace) {
    const sim::Cluster* const earlier = workspace.run().document().ClusterBeforeStep(true);
    return HighlightedState(earlier != nullptr ? *earlier : workspace.run().cluster());
}

std::string Sentence(Workspace& workspace) {
    const explain::StepCaption* const caption = workspace.run().document().StepToTell().caption;
    return caption != nullptr ? caption->sentence.english() : "";
}

}  // namespace

TEST_CASE("step: Back finds the same stops in the fuzzer's runs, with extensions and faults") {
    for (std::uint64_t seed = 1; seed <= SeedsFromEnvironment().value_or(15); ++seed) {
        CAPTURE(seed);
        const auto result = raft::verify::RunFuzzer(seed, {.fault_phase_duration = sim::kSecond});
        sim::Script script;
        for (const sim::Command& command : ToScriptCommands(result.script, result.failure))
            script.lines.push_back({0, sim::Print(command), command});
        CheckStopsOfScript(script, seed);
    }
}

TEST_CASE("step: Back finds the same stops on each branch, with stages and manual delivery") {
    for (std::uint64_t seed = 1; seed <= 10 * SeedsFromEnvironment().value_or(15); ++seed) {
        sim::CommandGenerator random(seed);
        sim::History history = EmptyHistory();
        Lines lines = random.SetUp();
        for (const std::string& line : lines) TryLine(history, line);
        for (int i = 0; i < 40; ++i) TryLine(history, lines.emplace_back(random.Next(history)));
        INFO("seed ", seed, "\n", Joined(lines));
        for (sim::BranchId branch = 0; branch < history.branches().size(); ++branch) {
            history.Go({branch, history.StartOf(branch)});
            for (const StepSize size : {StepSize::kRound, StepSize::kInput})
                CheckBranch(history, size, random);
        }
    }
}

TEST_CASE("step: Back finds the same stops in a trace, and among a script's texts") {
    for (const char* const script :
         {"cluster 2\nrecorded\nrun 1s\nseen S1 candidate term 1 \"A.\"\nrun 100ms\n"
          "seen S2 follower term 1 \"B.\"\nseen S1 leader term 1 \"C.\"\nsay \"End.\"\n",
          "set latency 7ms\nat 5ms timeout S1\nrun 50ms\n",
          "timeout S1\nrun 7ms\nsay \"One.\"\nstep stage 2\ncrash S2\nrun until leader\nsay "
          "\"Two.\"\n"
          "put x 1\nrun 15ms\nat 100ms crash S3\nrun 1ms\nbookmark \"b\"\nstep 3\nrun 200ms\n"})
        CheckStopsOfScript(ScriptOf(script).script, 1);
}

TEST_CASE("step: stops before a script's action, which is a step of its own") {
    Workspace workspace(
        ScriptOf("set latency 10ms\ntimeout S1\nrun 85ms\nsay \"Now.\"\ncrash S2\nrun 1s\n"));
    core::Document& document = workspace.run().document();
    document.SkipTo(60 * sim::kMillisecond);
    workspace.Apply(views::StepForward{});
    CHECK(workspace.run().history().now() == 85 * sim::kMillisecond);
    CHECK(document.notice().is_outdated);
    workspace.Apply(views::StepForward{});
    CHECK_FALSE(document.notice().is_outdated);
    CHECK(document.StepToTell().caption->elapsed == 0);
    CHECK(workspace.run().cluster().servers()[1].up());
    for (int i = 0; i < 2; ++i) workspace.Apply(views::StepForward{});
    workspace.Apply(views::StepBack{});
    CHECK(Sentence(workspace).starts_with("S2 crashed"));
    CHECK(document.notice().is_outdated);
    workspace.Apply(views::StepBack{});
    CHECK_FALSE(document.notice().is_outdated);
}

TEST_CASE("step: Back reverses a step from the middle of a round, with its caption") {
    Workspace workspace = PlayedToEnd("timeout S1\n");
    const sim::Position start = workspace.run().history().position();
    for (int i = 0; i < 2; ++i) workspace.Apply(views::StepForward{StepSize::kInput});
    const sim::Position middle = workspace.run().history().position();
    const std::string one_vote = Sentence(workspace);
    CHECK(workspace.run().document().StepToTell().size == StepSize::kInput);
    workspace.Apply(views::StepForward{});
    CHECK(workspace.run().document().StepToTell().size == StepSize::kRound);
    workspace.Apply(views::StepBack{});
    CHECK(workspace.run().history().position() == middle);
    CHECK(Sentence(workspace) == one_vote);
    workspace.Apply(views::StepBack{});
    CHECK(workspace.run().history().position() == start);
}

TEST_CASE("step: an animated step keeps the old caption until it reaches the same stop") {
    const char* const script = "run until leader\nrun 60ms\nput x 1\nrun 17ms\ncrash S2\nrun 1s\n";
    for (const StepSize size : {StepSize::kRound, StepSize::kInput}) {
        Workspace at_once(ScriptOf(script));
        Workspace animated(ScriptOf(script));
        core::Document& document = animated.run().document();
        document.SetAnimatesSteps(true);
        for (int press = 0; press < 40; ++press) {
            const std::string old_sentence = Sentence(animated);
            for (Workspace* workspace : {&at_once, &animated})
                workspace->Apply(views::StepForward{size});
            int frames = 0;
            for (; document.is_stepping(); ++frames) {
                CHECK((document.is_stepping() && Sentence(animated) == old_sentence));
                animated.Advance(kFrame);
            }
            CHECK((frames <= 31 && (press > 1 || frames >= 29)));
            REQUIRE(document.history().position() == at_once.run().history().position());
            CHECK(Sentence(animated) == Sentence(at_once));
        }
    }
}

TEST_CASE("step: another press or an action finishes the animation first") {
    Workspace at_once(ScriptOf(""));
    Workspace animated(ScriptOf(""));
    animated.run().document().SetAnimatesSteps(true);
    for (const views::WorkspaceIntent& intent : std::vector<views::WorkspaceIntent>{
             views::StepForward{}, views::StepForward{}, views::StepBack{}, views::StepForward{},
             views::RunCommandText{"crash S1"}}) {
        for (Workspace* workspace : {&at_once, &animated}) workspace->Apply(intent);
        animated.Advance(kFrame);
    }
    CHECK(StateOf(animated.run().cluster()) == StateOf(at_once.run().cluster()));
    CHECK(animated.run().history().branches().size() == 1);
}

TEST_CASE("step: says why nothing more can happen") {
    const auto notice_after = [](const char* script) {
        Workspace workspace = PlayedToEnd(script);
        workspace.run().document().SetAnimatesSteps(true);
        workspace.Apply(views::StepForward{});
        CHECK_FALSE(workspace.run().document().notice().is_outdated);
        return workspace.run().document().notice().text.english();
    };
    CHECK(notice_after("cluster 1\ncrash S1\n").starts_with("Nothing more will happen"));
    CHECK(notice_after("cluster 3\nrecorded\n") == "This is the end of the imported trace.");
    CHECK(notice_after("cluster 3\ngiven S1 term 1 draw-only\n")
              .starts_with("This state is only a drawing."));
}

TEST_CASE("step: the highlight is the same after Step, Back, a seek, a new branch and Undo") {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        Workspace workspace = PlayedToEnd("seed " + std::to_string(seed) + "\nset fsync " +
                                          std::to_string(seed % 3) + "ms\ntimeout S1\n");
        const StepSize size = seed % 2 == 0 ? StepSize::kRound : StepSize::kInput;
        // Applies `intent`, which must highlight exactly what it changes.
        const auto advance = [&](const views::WorkspaceIntent& intent) {
            std::string before = HighlightedState(workspace.run().cluster());
            workspace.Apply(intent);
            CHECK(BaseOfHighlight(workspace) == before);
            return before;
        };
        for (int press = 1; press <= 30; ++press) {
            INFO("seed ", seed, ", press ", press);
            if (press % 9 == 0) advance(views::RunCommandText{"put x " + std::to_string(press)});
            const std::string base = advance(views::StepForward{size});
            const sim::HistoryCursor stop = workspace.run().history().cursor();
            advance(views::StepForward{size});
            workspace.Apply(views::StepBack{size});
            CHECK(BaseOfHighlight(workspace) == base);
            // After a jump, the caption and the highlight are those of a whole round.
            if (size == StepSize::kInput) continue;
            advance(views::RunCommandText{"crash S" + std::to_string(press % 5 + 1)});
            REQUIRE(workspace.run().history().branch() != stop.branch);
            advance(views::StepForward{size});
            workspace.Apply(views::RunCommandText{"undo"});
            CHECK(BaseOfHighlight(workspace) == base);
            workspace.Apply(views::GoToTime{stop.position.at / 2});
            (void)BaseOfHighlight(workspace);  // Replaces the cached state.
            workspace.run().document().StopAt(stop);
            CHECK(BaseOfHighlight(workspace) == base);
        }
    }
}

}  // namespace app::stepping_test
