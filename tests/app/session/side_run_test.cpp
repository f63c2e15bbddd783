// Tests the steps that a student performs (`act`), and the side runs that any other action begins.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "app/session/time_spec.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/sim/script/script.h"
#include "tests/app/helpers.h"

namespace app::side_run_test {

namespace views = render::views;

namespace {

using raft::course::Narration;
using raft::course::Target;
using raft::course::TargetKind;
using session::Session;
using State = Narration::State;
using Navigation = views::NarratorRequest::Kind;

// S1 leads, and its heartbeats to S2 and S3 are in flight.
constexpr const char* kCluster =
    "cluster 3\nhold timers\ntimeout S1\nrun until leader\nrun until idle\nheartbeat S1\n";

Session Narrated(session::LoadedScript script) {
    Session session(std::move(script));
    session.Narrate();
    return session;
}

Session LessonOf(const std::string& pages) {
    return Narrated(ScriptOf(std::string("# lesson: 1\n") + kCluster + pages));
}

void Type(Session& session, const std::string& line) {
    session.Apply(views::RunCommandText{line});
    session.FinishWork();
}

void Request(Session& session, Navigation kind) {
    session.Apply(views::NarratorRequest{kind});
    session.FinishWork();
}

void FinishAnimation(Session& session) {
    while (session.narration().state == State::kAnimating) Request(session, Navigation::kNext);
}

// Returns all that the page on screen consists of.
std::string PageOf(Session& outermost) {
    Session& session = outermost.visible_session();
    const Narration page = session.narration();
    std::string text = std::to_string(page.page) + " " + page.slide.title.english() + "\n" +
                       page.text.english() + page.prompt.english() + page.feedback.english() +
                       page.example.Label().english() + "\n";
    for (const auto* const annotation : session::AnnotationsHere(session)) text += annotation->text;
    return text + StateOf(session.cluster());
}

// Acts at random, also through the commands that edit the history, and lets time pass.
void ActAtRandom(Session& session, raft::Rng& random) {
    static const std::vector<std::string> kLines{
        "crash S#",    "restart S#",  "timeout S#",   "isolate S#", "put x 9",
        "get x",       "cut S1 S#",   "heal",         "drop",       "deliver",
        "snapshot S#", "remove S#",   "run 400ms",    "undo",       "back 3",
        "goto start",  "switch main", "set loss 50%", "prune main", "step 5"};
    for (int i = 0; i < 4; ++i) {
        std::string line = kLines[random.Below(kLines.size())];
        std::ranges::replace(line, '#', static_cast<char>('1' + random.Below(3)));
        // On a page, these would be the lesson's own step, or lead to another run.
        const auto command = session.visible_session().jobs().Parse(line);
        if (!command ||
            session.visible_session().lesson().narrator().IsRequestedAction(
                *command, session.visible_session().cluster()) ||
            (line == "undo" && !session.visible_session().document().undo_stack().can_undo()))
            continue;
        Type(session, line);
        if (session.visible_session().narration().has_left_page())
            Request(session, Navigation::kNext);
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
bool ScrubBothWays(Session& session, const raft::sim::Position& previous) {
    session::PageScrubber& scrubber = session.lesson().UpdatedScrubber();
    if (scrubber.StateAt({}).track == nullptr) return false;
    const session::Revision revision = session.revision();
    const auto seek = [&](int percent) {
        session.Apply(views::ScrubPage{static_cast<float>(percent) / 100});
        return scrubber.history().position();
    };
    std::vector<raft::sim::Position> positions;
    for (int percent = 99; percent >= 0; percent -= 3) positions.push_back(seek(percent));
    REQUIRE(positions.front() == session.history().position());
    REQUIRE(positions.back() == previous);
    REQUIRE(std::is_sorted(positions.rbegin(), positions.rend()));
    for (int percent = 0; percent <= 99; percent += 3, positions.pop_back())
        REQUIRE(seek(percent) == positions.back());
    session.Apply(views::ScrubPage{1});
    REQUIRE_FALSE(scrubber.is_rewound());
    seek(50);
    REQUIRE(session.revision() == revision);
    return true;
}

// Goes through all pages of `id`, and returns them with the answers that were recorded.
Walk WalkThrough(const std::string& id, Way way) {
    Session session = Narrated(session::LoadScript(id).value());
    raft::Rng random(raft::Fnv1a(id));
    Walk walk;
    std::size_t page_number = 0;  // A question takes several turns.
    raft::sim::Position previous;
    raft::sim::Position current;
    for (bool is_last = false; !is_last;) {
        REQUIRE(walk.pages.size() < 400);
        const Narration page = session.narration();
        if (way == Way::kStray && page.allows_side_run) {
            ActAtRandom(session, random);
            walk.side_run_count += session.visible_session().narration().has_left_page() ? 1U : 0U;
            Request(session, Navigation::kReturn);
        }
        if (way == Way::kScrub) {
            if (std::exchange(page_number, page.page) != page.page) previous = current;
            current = session.history().position();
            INFO("page ", page.page);
            const bool has_scrubber = ScrubBothWays(session, previous);
            // Time has passed in the same run.
            const bool shows_tradeoff =
                page.visible_parts &&
                std::ranges::count(*page.visible_parts, raft::sim::ScreenPart::kWaiting) > 0;
            if (page.previous_page_time && page.previous_page_time < current.at && !shows_tradeoff)
                CHECK(has_scrubber);
            walk.scrubbed_count += has_scrubber ? 1U : 0U;
        }
        walk.pages.push_back(PageOf(session));
        is_last = page.state == State::kEnded || page.state == State::kInactive;
        if (way == Way::kAct && page.requested_action) {
            walk.step_count += 1;
            session.Apply(page.requested_action->command);
        } else {
            Request(session, Navigation::kNext);
        }
        FinishAnimation(session);
    }
    CHECK_FALSE(session.document().script_problem());
    for (const auto& answer : session.lesson().narrator().answers())
        walk.pages.push_back(answer.prompt.english());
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

TEST_CASE("act: it shares a page with the text before it, is not graded, and emits no event") {
    Session session =
        LessonOf("say \"S1 leads.\"\nact \"Crash S1.\"\ncrash S1\nrun 50ms\nsay \"Gone.\"\n");
    const Narration page = session.narration();
    CHECK(page.page_count == 2);
    CHECK(page.text.english() == "S1 leads.");
    REQUIRE(page.requested_action);
    CHECK(page.requested_action->prompt.english() == "Crash S1.");
    CHECK(page.requested_action->targets == std::vector<Target>{{TargetKind::kServer, 0, 0}});
    CHECK(session.cluster().servers()[0].up());
    Type(session, "crash S1");
    FinishAnimation(session);
    CHECK(session.narration().text.english() == "Gone.");
    CHECK(session.lesson().narrator().answers().empty());
    CHECK_FALSE(session.document().modified());
    CHECK(Joined(EventsOf(session)).find("Crash S1.") == std::string::npos);
    Request(session, Navigation::kBack);
    CHECK(session.narration().requested_action);
    CHECK(session.cluster().servers()[0].up());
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
        Session by_continue = LessonOf(pages);
        Request(by_continue, Navigation::kNext);
        FinishAnimation(by_continue);
        Session session = LessonOf(pages);
        Type(session, one.other);
        CHECK(session.visible_session().narration().has_left_page());
        CHECK_FALSE(session.visible_session().narration().requested_action);
        Request(session, Navigation::kReturn);
        Type(session, one.equivalent);
        FinishAnimation(session);
        CHECK(PageOf(session) == PageOf(by_continue));
    }
}

// ---- Side runs ----

TEST_CASE("side run: it has running timers and nothing of the page, which returns as written") {
    Session session = LessonOf("focus S1\nnote S1 \"leader\"\nsay \"S1 leads.\"\n");
    const std::string page = PageOf(session);
    REQUIRE_FALSE(session::AnnotationsHere(session).empty());
    Type(session, "crash S1");
    CHECK(session.visible_session().playing());
    session.Apply(views::Pause{});
    const Narration own = session.visible_session().narration();
    CHECK(own.has_left_page());
    CHECK(own.text.empty());
    CHECK(own.highlighted_targets.empty());
    CHECK(session::AnnotationsHere(session.visible_session()).empty());
    Type(session, "run 1s");
    CHECK(session.visible_session().cluster().leader().has_value());
    const std::string own_state = StateOf(session.visible_session().cluster());
    Request(session, Navigation::kReturn);
    CHECK(PageOf(session) == page);
    CHECK(session.visible_session().cluster().has_held_timers());
    CHECK_FALSE(session.visible_session().document().modified());
    Type(session, "undo");
    CHECK(StateOf(session.visible_session().cluster()) == own_state);
    Type(session, "redo");
    CHECK(PageOf(session) == page);
}

TEST_CASE("side run: neither a refused command nor an open question begins one") {
    Session session = LessonOf(
        "say \"One.\"\nrun 1ms\nask \"Who?\"\nchoice S1 right says \"Yes.\"\n"
        "choice S2 half says \"Almost.\"\n");
    const auto is_refused = [&](const std::string& line) {
        const std::string page = PageOf(session);
        Type(session, line);
        return !session.visible_session().narration().has_left_page() && PageOf(session) == page &&
               session.visible_session().document().notice().tone == raft::sim::Tone::kBad;
    };
    CHECK(is_refused("restart S1"));
    Request(session, Navigation::kNext);
    FinishAnimation(session);
    CHECK(is_refused("crash S1"));
    session.Apply(views::GiveAnswer{1});
    CHECK(is_refused("crash S1"));
    Request(session, Navigation::kNext);
    session.Apply(views::GiveAnswer{0});
    CHECK_FALSE(is_refused("crash S1"));
    Request(session, Navigation::kReturn);
    CHECK(session.visible_session().narration().feedback.english() == "Yes.");
}

TEST_CASE("side run: it can begin between two pages, and after a task") {
    Session session =
        LessonOf("say \"One.\"\nrun 100ms\ntask \"Crash S2.\" until S2 crashed\ncrash S2\ndone\n");
    const std::string first_page = PageOf(session);
    Request(session, Navigation::kNext);
    session.Advance(10 * kFrame);
    REQUIRE(session.visible_session().narration().state == State::kAnimating);
    Type(session, "crash S3");
    CHECK(session.visible_session().narration().has_left_page());
    Request(session, Navigation::kReturn);
    CHECK(PageOf(session) == first_page);
    Request(session, Navigation::kNext);
    FinishAnimation(session);
    Type(session, "crash S2");
    REQUIRE(session.visible_session().narration().state == State::kTaskDone);
    const std::string solved_page = PageOf(session);
    Type(session, "restart S2");
    CHECK(session.visible_session().narration().prompt.empty());
    Request(session, Navigation::kReturn);
    CHECK(PageOf(session) == solved_page);
}

TEST_CASE("side run: on a slide, forward and back step through it and then return") {
    Session session = Narrated(ScriptOf(std::string(kCluster) +
                                        "slide \"Leader\"\nsay \"S1 leads.\"\nslide \"Rules\"\n"
                                        "point \"A\"\nsay \"No cluster.\"\n"));
    const std::string slide = PageOf(session);
    Type(session, "crash S1");
    CHECK(session.visible_session().narration().slide.title.english() == "What if S1 crashes?");
    CHECK_FALSE(session.visible_session().playing());
    CHECK(session.visible_session().lesson().homework().page ==
          1);  // A restart of the program resumes the slides.
    int press_count = 0;
    for (; !session.visible_session().cluster().leader(); ++press_count) {
        REQUIRE(press_count < 40);
        Request(session, Navigation::kNext);
    }
    CHECK(session.visible_session().cluster().now() < 2 * raft::kSecond);
    for (; press_count > 0; --press_count) Request(session, Navigation::kBack);
    CHECK_FALSE(session.visible_session().cluster().servers()[0].up());
    Request(session, Navigation::kBack);
    CHECK(PageOf(session) == slide);
    session.Apply(views::Play{});
    CHECK(session.visible_session().narration().has_left_page());
    CHECK(session.visible_session().playing());
    Request(session, Navigation::kReturn);
    Request(session, Navigation::kNext);
    Type(session, "crash S1");
    CHECK(session.visible_session().narration().text.english() == "No cluster.");
    CHECK(session.visible_session().cluster().servers()[0].up());
}

TEST_CASE("side run: its origin is unchanged, and errors and long loads reach the screen") {
    Session session = LessonOf("say \"S1 leads.\"\n");
    const std::string page_state = StateOf(session.cluster());
    Type(session, "crash S1");
    Type(session, "run 1s");
    REQUIRE(session.lesson().side_run() != nullptr);
    CHECK(StateOf(session.cluster()) == page_state);
    session.Apply(views::OpenScenario{"no-such-scenario"});
    CHECK(session.visible_session().document().notice().tone == raft::sim::Tone::kBad);
    session.Open(ScriptOf("# raftarium session\n# title: Long\nrun 200s\n# end\n"));
    REQUIRE(session.busy_session() != nullptr);
    for (int i = 0; i < 100'000 && session.busy_session() != nullptr; ++i) session.Advance(kFrame);
    CHECK(session.visible_session().script().title.english() == "Long");
}

TEST_CASE("side run: the actions before a counterexample can still be undone after it") {
    Session session(ScriptOf("cluster 3\n"));
    Type(session, "crash S1");
    session.Apply(views::WatchRun{{ScriptOf("crash S2").script.lines[0].command}, true});
    REQUIRE(session.visible_session().narration().kind == raft::course::RunKind::kCounterexample);
    Request(session, Navigation::kLeave);
    Type(session, "undo");
    CHECK(session.cluster().servers()[0].up());
}

TEST_CASE("side run: a new cluster ends it and its lesson, and undo returns to both") {
    Session session = LessonOf("say \"S1 leads.\"\n");
    Type(session, "crash S1");
    Type(session, "cluster 5");
    CHECK(session.lesson().side_run() == nullptr);
    CHECK(session.script().kind == raft::course::RunKind::kSandbox);
    Type(session, "undo");
    CHECK(session.narration().text.english() == "S1 leads.");
    Type(session, "undo");
    CHECK_FALSE(session.cluster().servers()[0].up());
}

// ---- The whole course ----

TEST_CASE("side run: every lesson has the same pages by Continue, by acting, and after returns") {
    std::size_t step_count = 0;
    for (const raft::course::Scenario& lesson : session::Scenarios()) {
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
    for (const raft::course::Scenario& lesson : session::Scenarios()) {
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
