// Tests the steps that a student performs (`act`), and the side runs that any other action begins.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/core/runs/time_spec.h"
#include "app/core/workspace/open_script.h"
#include "app/core/workspace/start.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/sim/script/script.h"
#include "tests/app/helpers.h"

namespace app::side_run_test {

namespace views = render::views;

namespace {

using core::Workspace;
using raft::course::Narration;
using raft::course::Target;
using raft::course::TargetKind;
using State = Narration::State;
using Navigation = views::PageRequest::Kind;

// S1 leads, and its heartbeats to S2 and S3 are in flight.
constexpr const char* kCluster =
    "cluster 3\nhold timers\ntimeout S1\nrun until leader\nrun until idle\nheartbeat S1\n";

Workspace Narrated(core::LoadedScript script) {
    Workspace workspace(std::move(script));
    workspace.Narrate();
    return workspace;
}

Workspace LessonOf(const std::string& pages) {
    return Narrated(ScriptOf(std::string("# lesson: 1\n") + kCluster + pages));
}

void Type(Workspace& workspace, const std::string& line) {
    workspace.Apply(views::RunCommandText{line});
    workspace.FinishWork();
}

void Request(Workspace& workspace, Navigation kind) {
    workspace.Apply(views::PageRequest{kind});
    workspace.FinishWork();
}

void FinishAnimation(Workspace& workspace) {
    while (workspace.saved_run().narration().state == State::kAnimating)
        Request(workspace, Navigation::kNext);
}

// Returns all that the page on screen consists of.
std::string PageOf(Workspace& workspace) {
    const Narration page = workspace.run().narration();
    std::string text = std::to_string(page.page) + " " + page.slide.title.english() + "\n" +
                       page.text.english() + page.prompt.english() + page.feedback.english() +
                       page.example.Label().english() + "\n";
    for (const auto* const annotation : core::AnnotationsHere(workspace.run()))
        text += annotation->text;
    return text + StateOf(workspace.run().cluster());
}

// Acts at random, also through the commands that edit the history, and lets time pass.
void ActAtRandom(Workspace& workspace, raft::Rng& random) {
    static const std::vector<std::string> kLines{
        "crash S#",    "restart S#",  "timeout S#",   "isolate S#", "put x 9",
        "get x",       "cut S1 S#",   "heal",         "drop",       "deliver",
        "snapshot S#", "remove S#",   "run 400ms",    "undo",       "back 3",
        "goto start",  "switch main", "set loss 50%", "prune main", "step 5"};
    for (int i = 0; i < 4; ++i) {
        std::string line = kLines[random.Below(kLines.size())];
        std::ranges::replace(line, '#', static_cast<char>('1' + random.Below(3)));
        // On a page, these would be the lesson's own step, or lead to another run.
        const auto command = workspace.run().jobs().Parse(line);
        if (!command ||
            workspace.run().lesson().lesson_runner().IsRequestedAction(*command,
                                                                       workspace.run().cluster()) ||
            (line == "undo" && !workspace.run().document().undo_stack().can_undo()))
            continue;
        Type(workspace, line);
        if (workspace.run().narration().has_left_page()) Request(workspace, Navigation::kNext);
    }
}

struct Walk {
    Lines pages{};
    std::size_t step_count = 0;  // Of steps performed by acting.
    std::size_t side_run_count = 0;
    std::size_t scrubbed_count = 0;  // Of pages with a scrubber.
};
enum class Way { kContinue, kAct, kStray, kScrub };

// Drags the scrubber to its start, to its end and back to the middle. `previous` is the position of
// the previous page. Returns false if the page has no scrubber.
bool ScrubBothWays(Workspace& workspace, const raft::sim::Position& previous) {
    core::PageScrubber& scrubber = workspace.saved_run().lesson().UpdatedScrubber();
    if (scrubber.StateAt({}).track == nullptr) return false;
    const core::Revision revision = workspace.saved_run().revision();
    const auto seek = [&](int percent) {
        workspace.Apply(views::ScrubPage{static_cast<float>(percent) / 100});
        return scrubber.history().position();
    };
    std::vector<raft::sim::Position> positions;
    for (int percent = 99; percent >= 0; percent -= 3) positions.push_back(seek(percent));
    REQUIRE(positions.front() == workspace.saved_run().history().position());
    REQUIRE(positions.back() == previous);
    REQUIRE(std::is_sorted(positions.rbegin(), positions.rend()));
    for (int percent = 0; percent <= 99; percent += 3, positions.pop_back())
        REQUIRE(seek(percent) == positions.back());
    workspace.Apply(views::ScrubPage{1});
    REQUIRE_FALSE(scrubber.is_rewound());
    seek(50);
    REQUIRE(workspace.saved_run().revision() == revision);
    return true;
}

// Goes through all pages of `id`, and returns them with the answers that were recorded.
Walk WalkThrough(const std::string& id, Way way) {
    Workspace workspace = Narrated(core::LoadScript(id).value());
    raft::Rng random(raft::Fnv1a(id));
    Walk walk;
    std::size_t page_number = 0;  // A question takes several turns.
    raft::sim::Position previous;
    raft::sim::Position current;
    for (bool is_last = false; !is_last;) {
        REQUIRE(walk.pages.size() < 400);
        const Narration page = workspace.saved_run().narration();
        if (way == Way::kStray && page.allows_side_run) {
            ActAtRandom(workspace, random);
            walk.side_run_count += workspace.run().narration().has_left_page() ? 1U : 0U;
            workspace.Apply(views::Return{});
        }
        if (way == Way::kScrub) {
            // A solved task replays its solution, and the page after it does too.
            const bool is_solved = page.state == State::kTaskDone;
            if (std::exchange(page_number, page.page) != page.page || is_solved) previous = current;
            if (!is_solved) current = workspace.saved_run().history().position();
            INFO("page ", page.page);
            const bool has_scrubber = ScrubBothWays(workspace, previous);
            // Time has passed in the same run.
            const bool shows_tradeoff =
                page.visible_parts &&
                std::ranges::count(*page.visible_parts, raft::sim::ScreenPart::kWaiting) > 0;
            if (page.previous_page_time && page.previous_page_time < current.at &&
                !shows_tradeoff && !workspace.run().playing())
                CHECK(has_scrubber);
            walk.scrubbed_count += has_scrubber ? 1U : 0U;
        }
        walk.pages.push_back(PageOf(workspace));
        is_last = page.state == State::kEnded || page.state == State::kInactive;
        if (way == Way::kAct && page.requested_action) {
            walk.step_count += 1;
            workspace.Apply(page.requested_action->command);
        } else {
            Request(workspace, Navigation::kNext);
        }
        FinishAnimation(workspace);
    }
    CHECK_FALSE(workspace.saved_run().document().script_problem());
    return walk;
}

void CheckSamePages(const Walk& walk, const Walk& clean_walk) {
    REQUIRE(walk.pages.size() == clean_walk.pages.size());
    for (std::size_t i = 0; i < walk.pages.size(); ++i)
        REQUIRE(walk.pages[i] == clean_walk.pages[i]);
}

}  // namespace

// ---- act ----

TEST_CASE("act: it must be followed by an action, outside a task") {
    const auto error_of = [](const std::string& text) {
        const auto parsed = raft::sim::ParseScript(text);
        const auto* const error = std::get_if<raft::sim::SyntaxError>(&parsed);
        return error != nullptr ? error->error.english() : "";
    };
    CHECK(error_of("act \"Go.\"\ncrash S1\n").empty());
    for (const std::string next : {"", "run 1s\n", "say \"A.\"\n", "at 5ms crash S1\n"}) {
        CHECK(error_of("cluster 3\nact \"Go.\"\n" + next)
                  .starts_with("line 2, column 1: act must be followed directly by the action"));
    }
    CHECK(error_of("task \"T.\" until leader\nact \"Go.\"\ntimeout S1\ndone\n")
              .ends_with("move it after done"));
    CHECK(error_of("act \"\"\ncrash S1\n").ends_with("this text is empty"));
}

TEST_CASE("act: it shares a page with the text before it, and emits no event") {
    Workspace workspace =
        LessonOf("say \"S1 leads.\"\nact \"Crash S1.\"\ncrash S1\nrun 50ms\nsay \"Gone.\"\n");
    const Narration page = workspace.saved_run().narration();
    CHECK(page.page_count == 2);
    CHECK(page.text.english() == "S1 leads.");
    REQUIRE(page.requested_action);
    CHECK(page.requested_action->prompt.english() == "Crash S1.");
    CHECK(page.requested_action->targets == std::vector<Target>{{TargetKind::kServer, 0, 0}});
    CHECK(workspace.saved_run().cluster().servers()[0].up());
    Type(workspace, "crash S1");
    FinishAnimation(workspace);
    CHECK(workspace.saved_run().narration().text.english() == "Gone.");
    CHECK_FALSE(workspace.saved_run().document().modified());
    CHECK(Joined(EventsOf(workspace)).find("Crash S1.") == std::string::npos);
    Request(workspace, Navigation::kBack);
    CHECK(workspace.saved_run().narration().requested_action);
    CHECK(workspace.saved_run().cluster().servers()[0].up());
}

TEST_CASE("act: an equivalent command performs the step, and any other begins a side run") {
    struct Case {
        const char* requested;
        const char* equivalent;
        const char* other;
    };
    for (const Case& one : {
             Case{"crash S2", "crash S2", "crash S3"},
             Case{"timeout S2", "timeout S2", "crash S2"},
             Case{"cut S1 S2", "cut S2 S1", "cut S1 S3"},
             Case{"partition {S1} {S2 S3}", "isolate S1", "isolate S2"},
             Case{"drop AppendEntries S1 -> S3", "drop -> S3", "drop -> S2"},
             Case{"deliver all", "deliver -> S3", "drop -> S3"},
             Case{"put y 7 to S1", "put x 1", "put y 7 to S2"},
             Case{"get y", "get x from S1", "put y 1"},
             Case{"remove S3", "remove S3", "demote S3"},
         }) {
        const std::string pages =
            std::string("act \"Go.\"\n") + one.requested + "\nrun 50ms\nsay \"Done.\"\n";
        INFO(pages);
        Workspace by_continue = LessonOf(pages);
        Request(by_continue, Navigation::kNext);
        FinishAnimation(by_continue);
        Workspace workspace = LessonOf(pages);
        Type(workspace, one.other);
        CHECK(workspace.run().narration().has_left_page());
        CHECK_FALSE(workspace.run().narration().requested_action);
        workspace.Apply(views::Return{});
        Type(workspace, one.equivalent);
        FinishAnimation(workspace);
        CHECK(PageOf(workspace) == PageOf(by_continue));
    }
}

// ---- Side runs ----

TEST_CASE("side run: it has running timers and nothing of the page, which returns as written") {
    Workspace workspace = LessonOf("focus S1\nnote S1 \"leader\"\nsay \"S1 leads.\"\n");
    const std::string page = PageOf(workspace);
    REQUIRE_FALSE(core::AnnotationsHere(workspace.saved_run()).empty());
    Type(workspace, "crash S1");
    CHECK(workspace.run().playing());
    workspace.Apply(views::Pause{});
    const Narration own = workspace.run().narration();
    CHECK(own.has_left_page());
    CHECK(own.text.empty());
    CHECK(own.highlighted_targets.empty());
    CHECK(core::AnnotationsHere(workspace.run()).empty());
    Type(workspace, "run 1s");
    CHECK(workspace.run().cluster().leader().has_value());
    const std::string own_state = StateOf(workspace.run().cluster());
    workspace.Apply(views::Return{});
    CHECK(PageOf(workspace) == page);
    CHECK(workspace.run().cluster().has_held_timers());
    CHECK_FALSE(workspace.run().document().modified());
    workspace.Apply(views::ResumeRun{workspace.autosaves().List().at(0).id});
    CHECK(StateOf(workspace.run().cluster()) == own_state);
}

TEST_CASE("side run: neither a refused command nor an open question begins one") {
    Workspace workspace = LessonOf(
        "say \"One.\"\nrun 1ms\nask \"Who?\"\nchoice S1 right says \"Yes.\"\n"
        "choice S2 half says \"Almost.\"\n");
    const auto is_refused = [&](const std::string& line) {
        const std::string page = PageOf(workspace);
        Type(workspace, line);
        return !workspace.run().narration().has_left_page() && PageOf(workspace) == page &&
               workspace.run().document().notice().tone == raft::explain::Tone::kBad;
    };
    CHECK(is_refused("restart S1"));
    Request(workspace, Navigation::kNext);
    FinishAnimation(workspace);
    CHECK(is_refused("crash S1"));
    workspace.Apply(views::GiveAnswer{1});
    CHECK(is_refused("crash S1"));
    Request(workspace, Navigation::kNext);
    workspace.Apply(views::GiveAnswer{0});
    CHECK_FALSE(is_refused("crash S1"));
    workspace.Apply(views::Return{});
    CHECK(workspace.run().narration().feedback.english() == "Yes.");
}

TEST_CASE("side run: it can begin between two pages, and after a task") {
    Workspace workspace =
        LessonOf("say \"One.\"\nrun 100ms\ntask \"Crash S2.\" until S2 crashed\ncrash S2\ndone\n");
    const std::string first_page = PageOf(workspace);
    Request(workspace, Navigation::kNext);
    workspace.Advance(10 * kFrame);
    REQUIRE(workspace.run().narration().state == State::kAnimating);
    Type(workspace, "crash S3");
    CHECK(workspace.run().narration().has_left_page());
    workspace.Apply(views::Return{});
    CHECK(PageOf(workspace) == first_page);
    Request(workspace, Navigation::kNext);
    FinishAnimation(workspace);
    Type(workspace, "crash S2");
    REQUIRE(workspace.run().narration().state == State::kTaskDone);
    const std::string solved_page = PageOf(workspace);
    Type(workspace, "restart S2");
    CHECK(workspace.run().narration().prompt.empty());
    workspace.Apply(views::Return{});
    CHECK(PageOf(workspace) == solved_page);
}

TEST_CASE("side run: its title quotes no script line") {
    Workspace workspace =
        Narrated(ScriptOf(std::string(kCluster) + "slide \"Leader\"\nsay \"S1 leads.\"\n"));
    Type(workspace, "fsync S1 50ms");
    CHECK(workspace.run().narration().slide.title.english() == "What if…?");
}

TEST_CASE("side run: on a slide, forward and back step through it and then return") {
    Workspace workspace = Narrated(ScriptOf(std::string(kCluster) +
                                            "slide \"Leader\"\nsay \"S1 leads.\"\nslide \"Rules\"\n"
                                            "point \"A\"\nsay \"No cluster.\"\n"));
    const std::string slide = PageOf(workspace);
    Type(workspace, "crash S1");
    CHECK(workspace.run().narration().slide.title.english() == "What if S1 crashes?");
    CHECK_FALSE(workspace.run().playing());
    int press_count = 0;
    for (; !workspace.run().cluster().leader(); ++press_count) {
        REQUIRE(press_count < 40);
        Request(workspace, Navigation::kNext);
    }
    CHECK(workspace.run().cluster().now() < 2 * raft::kSecond);
    for (; press_count > 0; --press_count) Request(workspace, Navigation::kBack);
    CHECK_FALSE(workspace.run().cluster().servers()[0].up());
    Request(workspace, Navigation::kBack);
    CHECK(PageOf(workspace) == slide);
    workspace.Apply(views::Play{});
    CHECK(workspace.run().narration().has_left_page());
    CHECK(workspace.run().playing());
    workspace.Apply(views::Return{});
    Request(workspace, Navigation::kNext);
    Type(workspace, "crash S1");
    CHECK(workspace.run().narration().text.english() == "No cluster.");
    CHECK(workspace.run().cluster().servers()[0].up());
}

TEST_CASE("side run: its origin is unchanged, and errors and long loads reach the screen") {
    Workspace workspace = LessonOf("say \"S1 leads.\"\n");
    const std::string page_state = StateOf(workspace.saved_run().cluster());
    Type(workspace, "crash S1");
    Type(workspace, "run 1s");
    REQUIRE(workspace.origin() != nullptr);
    CHECK(StateOf(workspace.origin()->cluster()) == page_state);
    workspace.Apply(views::OpenScenario{"no-such-scenario"});
    CHECK(workspace.run().document().notice().tone == raft::explain::Tone::kBad);
    workspace.Open(ScriptOf("# open: complete\n# title: Long\nrun 200s\n"));
    REQUIRE(workspace.pending_jobs() != nullptr);
    for (int i = 0; i < 100'000 && workspace.pending_jobs() != nullptr; ++i)
        workspace.Advance(kFrame);
    CHECK(workspace.run().script().title.english() == "Long");
}

TEST_CASE("side run: the actions before a counterexample can still be undone after it") {
    Workspace workspace(ScriptOf("cluster 3\n"));
    Type(workspace, "crash S1");
    workspace.Apply(views::WatchRun{{ScriptOf("crash S2").script.lines[0].command}, true});
    REQUIRE(workspace.run().narration().kind == raft::course::RunKind::kCounterexample);
    workspace.Apply(views::Return{});
    Type(workspace, "undo");
    CHECK(workspace.saved_run().cluster().servers()[0].up());
}

TEST_CASE("side run: a new cluster ends it and its lesson, and it stays in Recent work") {
    Workspace workspace = LessonOf("say \"S1 leads.\"\n");
    Type(workspace, "crash S1");
    Type(workspace, "cluster 5");
    CHECK(workspace.origin() == nullptr);
    CHECK(workspace.saved_run().script().kind == raft::course::RunKind::kOtherFreeRun);
    workspace.Apply(views::ResumeRun{workspace.autosaves().List().back().id});
    CHECK_FALSE(workspace.saved_run().cluster().servers()[0].up());
}

// ---- The whole course ----

TEST_CASE("side run: every lesson has the same pages by Continue, by acting, and after returns") {
    std::size_t step_count = 0;
    for (const raft::course::Scenario& lesson : core::Scenarios()) {
        if (lesson.lesson_number.empty()) continue;
        INFO(lesson.id);
        const Walk clean_walk = WalkThrough(lesson.id, Way::kContinue);
        const Walk acting_walk = WalkThrough(lesson.id, Way::kAct);
        const Walk straying_walk = WalkThrough(lesson.id, Way::kStray);
        CheckSamePages(acting_walk, clean_walk);
        CheckSamePages(straying_walk, clean_walk);
        CHECK(straying_walk.side_run_count > 0);
        step_count += acting_walk.step_count;
    }
    CHECK(step_count > 0);
}

TEST_CASE("scrubber: after every page is scrubbed, a lesson continues as if it had not been") {
    std::size_t scrubbed_count = 0;
    for (const raft::course::Scenario& lesson : core::Scenarios()) {
        if (lesson.lesson_number.empty()) continue;
        INFO(lesson.id);
        const Walk scrubbing_walk = WalkThrough(lesson.id, Way::kScrub);
        CheckSamePages(scrubbing_walk, WalkThrough(lesson.id, Way::kContinue));
        scrubbed_count += scrubbing_walk.scrubbed_count;
    }
    CHECK(scrubbed_count > 200);
}

TEST_CASE("side run: random actions on every slide of the lectures alter no slide") {
    for (const std::string id : {"lecture-1", "lecture-2"}) {
        INFO(id);
        const Walk straying_walk = WalkThrough(id, Way::kStray);
        CheckSamePages(straying_walk, WalkThrough(id, Way::kContinue));
        CHECK(straying_walk.side_run_count > 15);
    }
}

}  // namespace app::side_run_test
