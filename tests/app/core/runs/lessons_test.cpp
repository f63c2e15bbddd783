// Tests lessons from the student's side, at 60 frames per second.
//
// Every lesson must be completable with Page Down alone, with wrong answers throughout, and with
// solutions other than the author's. Wrong answers must lead to different runs.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/core/workspace/open_script.h"
#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/course/practice/practice.h"
#include "raft/explain/rules/rules.h"
#include "raft/sim/commands/lesson_commands.h"
#include "raft/sim/commands/setup_commands.h"
#include "raft/sim/script/script.h"
#include "tests/app/helpers.h"
#include "tests/seeds.h"

namespace app::lessons_test {

namespace views = render::views;

namespace {

using raft::course::Narration;
using raft::sim::kSecond;
using raft::sim::Micros;
using views::PageRequest;
using State = Narration::State;
using Navigation = PageRequest::Kind;

std::vector<raft::course::Scenario> Lessons() {
    std::vector<raft::course::Scenario> lessons;
    for (const raft::course::Scenario& scenario : core::Scenarios()) {
        if (!scenario.lesson_number.empty()) lessons.push_back(scenario);
    }
    return lessons;
}

core::Workspace Told(const std::string& id) {
    auto loaded = core::LoadScript(id);
    REQUIRE(loaded.ok());
    core::Workspace workspace(std::move(loaded.value()));
    workspace.Narrate();
    return workspace;
}

// Advances until the animation ends. That must take at most three seconds, or twenty for a
// solution.
void Settle(core::Workspace& workspace) {
    const Micros limit = (workspace.run().narration().solution_step ? 20 : 3) * kSecond;
    Micros waited = 0;
    while (workspace.run().narration().state == State::kAnimating) {
        workspace.Advance(kFrame);
        waited += kFrame;
        REQUIRE(waited < limit + 3 * kFrame);
    }
    const auto& problem = workspace.run().document().script_problem();
    const std::string sentence = problem ? problem->message.english() : "";
    CHECK_MESSAGE(sentence.empty(), sentence);
}

void Want(core::Workspace& workspace, Navigation wish) {
    workspace.Apply(PageRequest{wish});
    Settle(workspace);
}

// Presses "next" until the lesson ends.
void GoOnToEnd(core::Workspace& workspace) {
    for (int presses = 0; workspace.saved_run().narration().state != State::kEnded; ++presses) {
        REQUIRE(presses < 300);
        Want(workspace, Navigation::kNext);
        CHECK(workspace.saved_run().narration().judged_answer.verdict !=
              raft::course::Narration::Verdict::kRight);  // Nobody has answered.
    }
}

// An answer: a text choice, or the servers and entries to click.
struct Answer {
    std::size_t number = 0;
    raft::sim::Choice choice{};
};

void Give(core::Workspace& workspace, const Answer& answer) {
    if (!answer.choice.text.empty()) {
        workspace.Apply(views::GiveAnswer{answer.number});
        if (workspace.saved_run().narration().state == State::kQuestion &&
            workspace.saved_run().narration().is_multi_select)
            workspace.Apply(PageRequest{Navigation::kNext});
        return Settle(workspace);
    }
    for (const raft::NodeId server : answer.choice.targets.servers) {
        workspace.AnswerByClick({raft::course::TargetKind::kServer, raft::Number(server) - 1, 0});
    }
    for (const auto& entry : answer.choice.targets.entries) {
        workspace.AnswerByClick(
            {raft::course::TargetKind::kEntry, raft::Number(entry.server) - 1, entry.index});
    }
    if (workspace.saved_run().narration().allows_multiple_selection)
        workspace.Apply(PageRequest{Navigation::kNext});
    Settle(workspace);
}

// The choices of each question, in order.
std::vector<std::vector<Answer>> QuestionsOf(const raft::sim::Script& script) {
    std::vector<std::vector<Answer>> questions;
    for (const auto& line : script.lines) {
        if (line.command.Is<raft::sim::Question>()) questions.emplace_back();
        const auto* const choice = line.command.As<raft::sim::Choice>();
        if (choice != nullptr) questions.back().push_back({questions.back().size(), *choice});
    }
    return questions;
}

// A comment after a task, such as "# other way: crash S1; run 300ms". After a "# near miss:", the
// task is still open. After "# lost:", it says why it has failed.
struct Attempt {
    enum class Outcome { kSolved, kOpen, kLost };

    std::string commands{};
    Outcome outcome = Outcome::kOpen;
};

// Returns the attempts at each task of a lesson's script.
std::vector<std::vector<Attempt>> AttemptsIn(std::string_view text) {
    using enum Attempt::Outcome;
    std::vector<std::vector<Attempt>> tasks;
    for (const std::string_view line : raft::SplitAt(text, '\n')) {
        if (line.starts_with("task ")) tasks.emplace_back();
        for (const auto& [prefix, outcome] :
             {std::pair{"# other way: ", kSolved}, {"# near miss: ", kOpen}, {"# lost: ", kLost}}) {
            if (line.starts_with(prefix))
                tasks.back().push_back({std::string(line.substr(line.find(':') + 1)), outcome});
        }
    }
    return tasks;
}

void GoOnToTask(core::Workspace& workspace) {
    while (workspace.run().narration().state != State::kTask) {
        REQUIRE(workspace.run().narration().state != State::kEnded);
        Want(workspace, Navigation::kNext);
    }
}

// Gives the commands of `attempt`, and then waits, since time must not repair a near miss either.
Attempt::Outcome Try(core::Workspace& workspace, const Attempt& attempt) {
    const auto is_open = [&] { return workspace.run().narration().state == State::kTask; };
    for (const std::string_view command : raft::SplitAt(attempt.commands, ';')) {
        if (!is_open()) break;
        CAPTURE(command);
        const auto parsed = raft::sim::ParseScript("cluster 5\n" + std::string(command));
        CHECK(workspace.run()
                  .lesson()
                  .RejectionReason(std::get<raft::sim::Script>(parsed).lines.back().command)
                  .empty());
        workspace.Apply(views::RunCommandText{std::string(command)});
        workspace.FinishWork();
    }
    for (int frame = 0; frame < 1800 && is_open(); ++frame) workspace.Advance(kFrame);
    if (is_open()) return Attempt::Outcome::kOpen;
    return workspace.run().narration().task_failed ? Attempt::Outcome::kLost
                                                   : Attempt::Outcome::kSolved;
}

}  // namespace

TEST_CASE("lessons: each can be played to the end with one key, and back again") {
    REQUIRE(Lessons().size() >= 14);
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        const std::string beginning = StateOf(workspace.saved_run().cluster());
        GoOnToEnd(workspace);
        CHECK_FALSE(lesson.takeaway.english().empty());
        CHECK_FALSE(lesson.takeaway.In(Language{1}) == lesson.takeaway.english());
        for (int presses = 0; workspace.saved_run().narration().can_go_back; ++presses) {
            REQUIRE(presses < 300);
            Want(workspace, Navigation::kBack);
        }
        CHECK(StateOf(workspace.saved_run().cluster()) == beginning);
        GoOnToEnd(workspace);
    }
}

TEST_CASE("lessons: a skipped question reveals its own answer, on its own cluster") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        std::size_t cluster = 0;  // That of the latest question.
        while (workspace.saved_run().narration().state != State::kEnded) {
            const Narration asked = workspace.saved_run().narration();
            if (asked.state == State::kQuestion)
                cluster = workspace.saved_run().history().restart_count();
            Want(workspace, Navigation::kNext);
            const Narration::JudgedAnswer judged = workspace.saved_run().narration().judged_answer;
            CAPTURE(asked.prompt.english());
            if (!judged.correct_answer.empty())
                CHECK(workspace.saved_run().history().restart_count() == cluster);
            if (asked.state == State::kQuestion && asked.voting_closed &&
                !asked.answer_chooses_rule)
                CHECK_FALSE(judged.correct_answer.empty());
        }
    }
}

TEST_CASE("lessons: each wrong answer is refuted by its own run, and then the answer is shown") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        const auto questions = QuestionsOf(workspace.saved_run().script().script);
        for (std::size_t asked = 0; workspace.saved_run().narration().state != State::kEnded;) {
            const Narration narration = workspace.saved_run().narration();
            const bool own = narration.state == State::kQuestion && !narration.played_server;
            if (!own || asked == questions.size()) {
                Want(workspace, Navigation::kNext);
                continue;
            }
            const std::string question = narration.prompt.english();
            CAPTURE(question);
            std::set<std::string> runs;
            std::set<std::string> scenes;
            for (const Answer& answer : questions[asked]) {
                if (answer.choice.scene_name.empty()) continue;
                scenes.insert(answer.choice.scene_name);
                Give(workspace, answer);
                REQUIRE(workspace.origin() != nullptr);
                CHECK(workspace.run().narration().judged_answer.correct_answer.empty());
                CHECK(workspace.run().narration().lesson_page == narration.page);
                std::string left;
                for (int screens = 1; workspace.origin() != nullptr; ++screens) {
                    CHECK(screens <= 3);
                    CHECK_FALSE(workspace.run().narration().text.empty());
                    left = StateOf(workspace.run().cluster());
                    Want(workspace, Navigation::kNext);
                }
                runs.insert(left);
                if (narration.asks_for_step) {
                    REQUIRE(workspace.saved_run().narration().state == State::kQuestion);
                    continue;
                }
                CHECK_FALSE(workspace.saved_run().narration().judged_answer.correct_answer.empty());
                // The answer is given where the lesson goes on, and not on a page of its own.
                CHECK(workspace.saved_run().narration().page == narration.page + 1);
                CHECK(workspace.saved_run().narration().prompt.english() != question);
                // Back reopens the question, so that the other answers can be tried.
                Want(workspace, Navigation::kBack);
                REQUIRE(workspace.saved_run().narration().prompt.english() == question);
            }
            CHECK(runs.size() == scenes.size());
            asked += 1;
            while (workspace.saved_run().narration().prompt.english() == question &&
                   workspace.saved_run().narration().state != State::kEnded) {
                Want(workspace, Navigation::kNext);
            }
        }
    }
}

TEST_CASE("lessons: each core lesson has a task, which says more than that it is complete") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        if (!lesson.is_core) continue;
        CAPTURE(lesson.id);
        const core::Workspace workspace = Told(lesson.id);
        CHECK(
            std::ranges::any_of(workspace.saved_run().script().script.lines, [](const auto& line) {
                const auto* const done = line.command.template As<raft::sim::EndOfTask>();
                return done != nullptr && !done->feedback.empty();
            }));
    }
}

TEST_CASE("lessons: each states a puzzle first, and a core lesson has two tasks") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        if (!lesson.InCourse()) continue;
        CAPTURE(lesson.id);
        const core::Workspace workspace = Told(lesson.id);
        const Narration first = workspace.saved_run().narration();
        CHECK(raft::HasSubstring(first.text.english() + first.prompt.english(), "?"));
        int task_count = 0;
        for (const auto& line : workspace.saved_run().script().script.lines) {
            task_count += line.command.Is<raft::sim::Task>() ? 1 : 0;
            // Below the verdict "Correct.", a bare "No." would seem to contradict it.
            CHECK_FALSE(line.text.starts_with("say \"No."));
            CHECK_FALSE(line.text.starts_with("say \"Yes."));
            const auto* const link = line.command.As<raft::sim::LessonLink>();
            if (link != nullptr && link->command_line.starts_with('#'))
                CHECK(core::FindScenario(link->command_line.substr(1)).has_value());
        }
        // These four tell most of their story by requested actions and questions.
        const bool is_guided =
            std::set<std::string>{"0", "6", "8", "14"}.contains(lesson.lesson_number);
        CHECK((task_count >= 2 || !lesson.is_core || is_guided));
    }
}

TEST_CASE("lessons: a task that was solved and left by Back is not passed over unsolved") {
    core::Workspace workspace(
        ScriptOf("# lesson: X\ncluster 3\nsay \"Go.\"\nrun 1ms\ntask \"Crash S1.\" until S1 "
                 "crashed\ncrash S1\ndone\n"
                 "say \"S1 is down.\"\n"));
    workspace.run().GoToPage(2);
    workspace.Apply(views::RunCommandText{"crash S1"});
    SUBCASE("a page back") {
        for (const Navigation wish : {Navigation::kBack, Navigation::kNext}) Want(workspace, wish);
    }
    SUBCASE("Reset, and a page back") {
        for (const Navigation wish : {Navigation::kRetry, Navigation::kBack, Navigation::kNext})
            Want(workspace, wish);
        CHECK(workspace.saved_run().cluster().servers()[0].up());
    }
    SUBCASE("Undo") {
        workspace.Apply(views::RunCommandText{"undo"});
    }
    while (workspace.saved_run().narration().page < 3) Want(workspace, Navigation::kNext);
    CHECK_FALSE(workspace.saved_run().cluster().servers()[0].up());
}

TEST_CASE("lessons: a solved task shows the student's result, from whichever page it is reached") {
    raft::Rng random(1);
    for (int round = 0; round < 20; ++round) {
        core::Workspace workspace(ScriptOf(
            "# lesson: X\ncluster 3\nsay \"Go.\"\nrun 1ms\ntask \"Crash one.\" until running 2\n"
            "crash S1\ndone\nrun 1ms\nsay \"One is down.\"\ncluster 5\nsay \"Five.\"\n"));
        workspace.run().GoToPage(2);
        workspace.Apply(views::RunCommandText{"crash S2"});
        for (int press = 0; press < 12; ++press) {
            Want(workspace, random.OneIn(2) ? Navigation::kBack : Navigation::kNext);
            const std::size_t page = workspace.saved_run().narration().page;
            CAPTURE(page);
            CHECK(workspace.saved_run().cluster().servers()[1].up() == (page != 2 && page != 3));
        }
    }
}

TEST_CASE("lessons: an answer of several entries is graded after all are clicked") {
    core::Workspace workspace = Told("lesson-06-consistency-check");
    while (!workspace.saved_run().narration().prompt.english().starts_with(
        "Which entries will S2 delete?")) {
        REQUIRE(workspace.saved_run().narration().state != State::kEnded);
        Want(workspace, Navigation::kNext);
    }
    workspace.AnswerByClick({raft::course::TargetKind::kEntry, 1, 2});
    workspace.AnswerByClick({raft::course::TargetKind::kEntry, 1, 3});
    Want(workspace, Navigation::kNext);
    CHECK(workspace.saved_run().narration().text.english().starts_with("Two entries conflict"));
}

TEST_CASE("lessons: each task accepts its other solutions, and says when it is lost") {
    using enum Attempt::Outcome;
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        std::set<std::string> reasons;
        for (const std::vector<Attempt>& attempts : AttemptsIn(lesson.script_text)) {
            GoOnToTask(workspace);
            const auto solution_count = std::ranges::count(attempts, kSolved, &Attempt::outcome);
            CHECK(solution_count > 0);
            CHECK(solution_count < std::ssize(attempts));
            for (const Attempt& attempt : attempts) {
                CAPTURE(attempt.commands);
                const Attempt::Outcome outcome = Try(workspace, attempt);
                CHECK(outcome == attempt.outcome);
                if (outcome == kLost)
                    reasons.insert(workspace.run().narration().feedback.english());
                // The lesson must also be able to go on from there.
                if (outcome == kSolved) {
                    Want(workspace, Navigation::kNext);
                    Want(workspace, Navigation::kBack);
                }
                Want(workspace, Navigation::kRetry);
                REQUIRE(workspace.saved_run().narration().state == State::kTask);
            }
            Want(workspace, Navigation::kNext);
        }
        GoOnToEnd(workspace);
        for (const auto& line : workspace.run().script().script.lines) {
            if (const auto* const failure = line.command.As<raft::sim::TaskFailure>())
                CHECK_MESSAGE(reasons.contains(failure->feedback.english()), line.text);
        }
    }
}

TEST_CASE("lessons: a skipped task plays its solution, and stops at the explanation") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        for (std::size_t count = AttemptsIn(lesson.script_text).size(); count > 0; --count) {
            GoOnToTask(workspace);
            const Narration task = workspace.run().narration();
            CAPTURE(task.prompt.english());
            // What the student can break, the student can repair.
            CHECK((task.TaskAllows("restart") || !task.TaskAllows("crash")));
            CHECK((task.TaskAllows("heal") ||
                   !(task.TaskAllows("isolate") || task.TaskAllows("cut"))));
            // The author's own solution must not meet one of the task's failures.
            std::string commands;
            for (const raft::sim::Command& command : task.solution) {
                if (KindOf(command) == raft::sim::CommandKind::kAction ||
                    KindOf(command) == raft::sim::CommandKind::kTime)
                    commands += Print(command) + ";";
            }
            commands.pop_back();
            workspace.Apply(PageRequest{Navigation::kNext});
            CHECK(workspace.run().narration().solution_step.has_value());
            Settle(workspace);
            const Narration shown = workspace.run().narration();
            CHECK(shown.state == State::kTaskDone);
            CHECK(shown.page == task.page);
            CHECK_FALSE(shown.text.empty());
            Want(workspace, Navigation::kBack);
            CHECK(workspace.run().narration().text == task.text);
            CHECK(Try(workspace, {commands}) == Attempt::Outcome::kSolved);
        }
    }
}

TEST_CASE("lessons: skipping a task does not skip a bookmark in its solution") {
    core::Workspace workspace(
        ScriptOf("# lesson: X\ncluster 3\ntask \"Crash S1.\" until S1 crashed\ncrash S1\nbookmark "
                 "\"down\"\nrun 1ms\ndone\n"
                 "goto \"down\"\nsay \"Back.\"\n"));
    workspace.Narrate();
    GoOnToEnd(workspace);
}

TEST_CASE("lessons: a page that changes an option of the protocol says so") {
    // The words that a page must contain when an option is turned on. They are empty for the
    // options that only set the scene. Any other option fails the test until it is listed here.
    const std::map<std::string, std::string> words = {{"noop", "no-op"},
                                                      {"prevote", "pre-vote"},
                                                      {"checkquorum", "reject"},
                                                      {"client-sessions", "session"},
                                                      {"client-retry", "retry"},
                                                      {"fsync", "disk"},
                                                      {"membership", "one server at a time"},
                                                      {"latency", ""},
                                                      {"reorder", ""},
                                                      {"delivery", ""},
                                                      {"election-timeout", ""},
                                                      {"heartbeat", ""},
                                                      {"clock-drift-bound", ""}};
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        raft::sim::ClusterOptions previous;
        for (; workspace.run().narration().state != State::kEnded;
             Want(workspace, Navigation::kNext)) {
            const Narration page = workspace.run().narration();
            // A task's own buttons name what they change.
            if (page.state == State::kTaskDone) continue;
            const raft::sim::ClusterOptions& options = workspace.run().cluster().options();
            const std::string text = page.text.english() + page.prompt.english();
            for (const raft::sim::OptionSpec& option : raft::sim::kOptions) {
                const auto value = ValueOf(options, option.id);
                if (value == ValueOf(previous, option.id) ||
                    value == ValueOf(raft::sim::ClusterOptions(), option.id))
                    continue;
                CHECK_MESSAGE((words.contains(option.name) &&
                               raft::HasSubstring(text, words.at(option.name))),
                              std::string(option.name), ": ", text);
            }
            previous = options;
        }
    }
}

TEST_CASE("lessons: doing nothing solves no task") {
    std::vector<std::string> ids;
    for (const raft::course::Scenario& lesson : Lessons()) ids.push_back(lesson.id);
    for (const char* const level : {"1", "2", "3"})
        ids.push_back(std::string("practice:old-leader-commits:2:") + level);
    std::size_t task_count = 0;
    for (const std::string& id : ids) {
        CAPTURE(id);
        core::Workspace workspace = Told(id);
        for (; workspace.run().narration().state != State::kEnded;
             Want(workspace, Navigation::kNext)) {
            if (workspace.run().narration().state != State::kTask) continue;
            task_count += 1;
            workspace.Apply(views::Play{});
            PlayFor(workspace, 20 * kSecond);
            if (!workspace.run().narration().task_failed)
                workspace.Apply(views::RunCommandText{"run 60s"});
            workspace.FinishWork();
            CHECK(workspace.run().narration().state != State::kTaskDone);
            Want(workspace, Navigation::kRetry);
        }
        for (const auto& answer : workspace.run().lesson().lesson_runner().answers())
            CHECK(answer.commands.empty());
    }
    CHECK(task_count > 30);
}

TEST_CASE("lessons: whoever is right is offered each wrong answer's run, and stays right") {
    core::Workspace workspace = Told("lesson-03-terms");
    while (workspace.run().narration().state != State::kQuestion)
        Want(workspace, Navigation::kNext);
    workspace.Apply(views::GiveAnswer{1});
    Settle(workspace);
    const std::string state = StateOf(workspace.run().cluster());
    for (const auto& [answer, text] :
         {std::pair{"C1", "S1's messages are lost"}, {"Neither", "S3 still reaches a majority"}}) {
        CHECK(workspace.run().narration().offered_wrong_answer.english() == answer);
        Want(workspace, Navigation::kShowWrongAnswer);
        CHECK(workspace.run().narration().text.english().starts_with(text));
        CHECK(workspace.run().narration().judged_answer.verdict == Narration::Verdict::kShown);
        Want(workspace, Navigation::kNext);
        CHECK(workspace.run().narration().judged_answer.verdict == Narration::Verdict::kRight);
        CHECK(StateOf(workspace.run().cluster()) == state);
    }
    CHECK(workspace.run().narration().offered_wrong_answer.empty());
}

TEST_CASE("lessons: the number of pages is known from the first page on") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        const std::size_t page_count = workspace.run().narration().page_count;
        std::size_t last_page = 0;
        for (; workspace.run().narration().state != State::kEnded;
             Want(workspace, Navigation::kNext)) {
            REQUIRE(workspace.run().narration().page_count == page_count);
            last_page = workspace.run().narration().page;
        }
        CHECK(last_page == page_count);
    }
}

TEST_CASE("lessons: the advice on code is translated") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        CHECK(lesson.coding_advice.empty() ==
              (lesson.coding_advice.In(Language{1}) == lesson.coding_advice.english()));
    }
}

TEST_CASE(
    "lessons: a missed exercise has a short detour, gives its answer once, and names a lesson") {
    std::set<std::string> lessons_on_changed_rules;
    for (std::size_t i = 0; i < 8 * raft::course::kExerciseCount; ++i) {
        const std::string kind = RowOf(static_cast<raft::course::Exercise>(i / 8)).id;
        const std::string id = "practice:" + kind + ":" + std::to_string(82320 + i % 8) + ":2";
        CAPTURE(id);
        core::Workspace workspace = Told(id);
        const auto questions = QuestionsOf(workspace.run().script().script);
        if (questions.empty()) continue;  // It is a task.
        while (workspace.run().narration().state != State::kQuestion)
            Want(workspace, Navigation::kNext);
        const auto wrong = std::ranges::find_if(questions.front(), [](const Answer& answer) {
            return answer.choice.verdict != raft::sim::Choice::Verdict::kRight &&
                   !(answer.choice.text.empty() && answer.choice.targets.empty());
        });
        REQUIRE(wrong != questions.front().end());
        Give(workspace, *wrong);
        int screen_count = 0;
        int answer_count = 0;
        for (; workspace.run().narration().state != State::kEnded;
             Want(workspace, Navigation::kNext)) {
            const Narration page = workspace.run().narration();
            CHECK_FALSE((page.feedback.empty() ? page.text.empty() : page.feedback == page.prompt));
            // The detour ends with the answer. Everyone sees the pages after that.
            screen_count += answer_count == 0 ? 1 : 0;
            answer_count += page.judged_answer.correct_answer.empty() ? 0 : 1;
        }
        CHECK(screen_count <= 4);
        CHECK(answer_count == 1);
        const std::string lesson = workspace.run().narration().taught_in_lesson;
        CHECK(std::ranges::count(Lessons(), lesson, &raft::course::Scenario::lesson_number) == 1);
        if (kind == "what-goes-wrong") lessons_on_changed_rules.insert(lesson);
    }
    CHECK(lessons_on_changed_rules.size() > 2);
}

TEST_CASE("lessons: feedback beside the revealed answer does not ask for it") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        for (const auto& answers : QuestionsOf(Told(lesson.id).run().script().script)) {
            for (const Answer& answer : answers) {
                const std::string feedback = answer.choice.feedback.english();
                CHECK_MESSAGE(!feedback.ends_with('?'), lesson.id, ": ", feedback);
            }
        }
    }
}

namespace {

// Returns a random command that a student could give during a task.
std::string RandomAction(const core::Workspace& workspace, raft::Rng& random) {
    const auto any = [&](std::int64_t last) { return random.In(0, last); };
    const auto servers =
        static_cast<std::int64_t>(workspace.saved_run().cluster().servers().size());
    const std::string server = "S" + std::to_string(1 + any(servers - 1));
    const std::string actions[] = {"crash " + server,
                                   "restart " + server,
                                   "timeout " + server,
                                   "isolate " + server,
                                   "heal",
                                   "put z " + std::to_string(any(99)) + " to " + server,
                                   "get x from " + server,
                                   "run " + std::to_string(1 + any(300)) + "ms"};
    return actions[any(std::ssize(actions) - 1)];
}

// Returns the author's solution of the task, with random commands inserted and some omitted.
std::vector<std::string> RandomSolution(const core::Workspace& workspace, raft::Rng& random) {
    std::vector<std::string> way;
    const auto& lines = workspace.saved_run().script().script.lines;
    for (std::size_t i = workspace.saved_run().lesson().lesson_runner().page_end_line();
         i < lines.size(); ++i) {
        const raft::sim::Command& command = lines[i].command;
        const bool lesson = KindOf(command) == raft::sim::CommandKind::kLesson;
        if (command.Is<raft::sim::EndOfTask>()) break;
        if (random.In(0, 2) == 0) way.push_back(RandomAction(workspace, random));
        if (lesson || random.In(0, 5) == 0) continue;
        if (KindOf(command) != raft::sim::CommandKind::kQuestion) {
            way.push_back(raft::sim::Print(command));
        }
    }
    way.emplace_back("run 300ms");
    return way;
}

// Returns the expectations just before the text that ends at `line`. They state what the text
// claims.
std::vector<raft::sim::Command> ClaimsOf(const raft::sim::Script& script, std::size_t line) {
    std::vector<raft::sim::Command> claims;
    while (line > 0) {
        const raft::sim::Command& above = script.lines[--line].command;
        const bool lesson = KindOf(above) == raft::sim::CommandKind::kLesson;
        const bool task = above.Is<raft::sim::EndOfTask>();
        if (task) break;  // The author's solution precedes this line.
        const bool text = above.Is<raft::sim::Say>() || lesson;
        const bool claims_something = KindOf(above) == raft::sim::CommandKind::kQuestion;
        if (claims_something) claims.push_back(above);
        if (!text && !claims_something) break;
        if (text && !claims.empty()) break;
    }
    return claims;
}

}  // namespace

TEST_CASE("lessons: the text after a task holds for any solution") {
    std::size_t ways = 0;
    for (const raft::course::Scenario& lesson : Lessons()) {
        if (lesson.script_text.find("\ntask ") == std::string_view::npos) continue;
        CAPTURE(lesson.id);
        raft::Rng random(7);
        for (std::uint64_t time = 0; time < std::max<std::uint64_t>(Scaled(3), 1); ++time) {
            core::Workspace workspace = Told(lesson.id);
            bool own = false;  // Whether this run includes a random solution.
            std::size_t cluster = 0;
            while (workspace.saved_run().narration().state != State::kEnded) {
                constexpr int kTriesMost = 8;
                std::string way;
                const std::size_t task = workspace.saved_run().narration().page;
                for (int i = 0;
                     i < kTriesMost && workspace.saved_run().narration().state == State::kTask;
                     ++i) {
                    if (i > 0) Want(workspace, Navigation::kRetry);
                    way.clear();
                    for (const std::string& text : RandomSolution(workspace, random)) {
                        if (workspace.saved_run().narration().state != State::kTask) break;
                        way += text + "; ";
                        workspace.Apply(views::RunCommandText{text});
                        workspace.FinishWork();
                    }
                }
                if (!way.empty() && workspace.saved_run().narration().state == State::kTaskDone) {
                    own = true;
                    ways += 1;
                    cluster = workspace.saved_run().history().restart_count();
                }
                CAPTURE(way);
                CAPTURE(task);
                Want(workspace, Navigation::kNext);
                own = own && cluster == workspace.saved_run().history().restart_count();
                const std::string said = workspace.saved_run().narration().text.english();
                if (!own || workspace.saved_run().narration().state == State::kTask) continue;
                CAPTURE(said);
                for (const auto& claim :
                     ClaimsOf(workspace.saved_run().script().script,
                              workspace.saved_run().lesson().lesson_runner().page_end_line())) {
                    CAPTURE(raft::sim::Print(claim));
                    CHECK(workspace.saved_run().history().Do(claim).ok());
                }
            }
        }
    }
    CHECK(ways >= Scaled(20));
}

TEST_CASE("lessons: a skipped task is missed, even if it is solved afterwards") {
    core::Workspace workspace = Told("practice:lesson-1-1");
    Want(workspace, Navigation::kNext);
    Want(workspace, Navigation::kRetry);
    workspace.Apply(views::RunCommandText{"isolate S1"});
    PlayFor(workspace, 10 * kSecond);
    REQUIRE(workspace.saved_run().narration().state == State::kTaskDone);
    CHECK(workspace.saved_run().lesson().lesson_runner().was_right_at_first() == false);
}

TEST_CASE("lessons: a task restarts if its opportunity has passed") {
    core::Workspace workspace = Told("lesson-18-leases");
    while (workspace.saved_run().narration().state != State::kTask)
        Want(workspace, Navigation::kNext);
    const std::string task = workspace.saved_run().narration().prompt.english();
    const std::string before = StateOf(workspace.saved_run().cluster());
    workspace.Apply(views::Play{});
    PlayFor(workspace, 60 * kSecond);
    CHECK(workspace.saved_run().narration().task_failed);
    CHECK(workspace.saved_run().narration().feedback.english().starts_with("S1's lease expired"));
    CHECK(StateOf(workspace.saved_run().cluster()) !=
          before);  // The failed attempt stays on screen.
    Want(workspace, Navigation::kNext);
    CHECK(workspace.saved_run().narration().state == State::kTask);
    CHECK(workspace.saved_run().narration().prompt.english() == task);
    CHECK(StateOf(workspace.saved_run().cluster()) == before);
}

TEST_CASE("lessons: each of a task's offered settings solves it, or is explained") {
    std::size_t offers = 0;
    for (const raft::course::Scenario& lesson : Lessons()) {
        CAPTURE(lesson.id);
        core::Workspace workspace = Told(lesson.id);
        while (workspace.saved_run().narration().state != State::kEnded) {
            const Narration task = workspace.saved_run().narration();
            std::size_t ended = 0;
            const bool can_choose = task.state == State::kTask && !task.choices.empty();
            for (std::size_t i = 0; can_choose && i < task.choices.size(); ++i) {
                REQUIRE(task.choices[i].option_command);
                workspace.Apply(raft::sim::Command(*task.choices[i].option_command));
                for (int frame = 0;
                     frame < 1800 && workspace.saved_run().narration().state == State::kTask;
                     ++frame) {
                    workspace.Advance(kFrame);
                }
                const Narration result = workspace.saved_run().narration();
                ended += result.state == State::kTaskDone ? 1 : 0;
                // The text that explains a wrong setting is the author's.
                const std::string reason =
                    (result.task_failed ? result.feedback : result.setting_feedback).english();
                if (result.state != State::kTaskDone)
                    CHECK_MESSAGE(
                        lesson.script_text.find("says \"" + reason + '"') != std::string_view::npos,
                        reason);
                Want(workspace, Navigation::kRetry);
                REQUIRE(workspace.saved_run().narration().state == State::kTask);
            }
            CHECK((ended > 0) == can_choose);
            offers += can_choose ? task.choices.size() : 0;
            Want(workspace, Navigation::kNext);
        }
    }
    CHECK(offers >= 6);
}

TEST_CASE("lessons: returning from a side run restores the same text") {
    core::Workspace workspace = Told("lesson-01-leader-election");
    const std::string before = StateOf(workspace.run().cluster());
    const std::string text = workspace.run().narration().text.english();
    Want(workspace, Navigation::kBeginSideRun);
    CHECK(workspace.run().narration().state == State::kInactive);
    workspace.Apply(views::RunCommandText{"crash S1"});
    PlayFor(workspace, kSecond);
    CHECK(StateOf(workspace.run().cluster()) != before);
    workspace.Apply(views::Return{});
    CHECK(StateOf(workspace.run().cluster()) == before);
    CHECK(workspace.run().narration().text.english() == text);
    GoOnToEnd(workspace);
}

TEST_CASE("lessons: the sandbox can be opened in the middle of a lesson") {
    core::Workspace workspace = Told("lesson-01-leader-election");
    workspace.Apply(views::OpenSandbox{});
    CHECK(workspace.saved_run().narration().kind == raft::course::RunKind::kSandbox);
}

TEST_CASE("lessons: a text waits for the reader") {
    core::Workspace workspace = Told("first-election");
    const std::string text = workspace.saved_run().narration().text.english();
    PlayFor(workspace, 20 * kSecond);
    CHECK(workspace.saved_run().narration().text.english() == text);
}

TEST_CASE("lessons: \"next\" first closes class voting, then reveals the answer") {
    core::Workspace workspace = Told("lesson-01-leader-election");
    workspace.run().GoToPage(2);
    REQUIRE(workspace.saved_run().narration().state == State::kQuestion);
    workspace.Apply(PageRequest{Navigation::kNext});
    CHECK(workspace.saved_run().narration().voting_closed);
    CHECK(workspace.saved_run().narration().page == 2);
    Want(workspace, Navigation::kNext);
    CHECK(workspace.saved_run().narration().page == 3);
}

TEST_CASE("lessons: playing a server, the student is asked once about each timer outcome") {
    // S3 and S4 get S2's vote and S1 never does, since its log is empty.
    std::string script =
        "# lesson: X\ncluster 5\nhold timers\nisolate S1\nisolate S3\nisolate S4\n";
    for (const std::string server : {"S2", "S3", "S4"})
        script += "given " + server + " term 1 log [1]\n";
    script += "heal S1 S2\nheal S3 S2\nheal S4 S2\nsay \"Be S2.\"\nbe S2\n";
    for (const std::string server : {"S3", "S4", "S4", "S1", "S1", "S3"})
        script += "timeout " + server + "\nrun 50ms\n";
    core::Workspace workspace(ScriptOf(script + "done\n"));
    workspace.Narrate();
    // The pages on which each question appears.
    std::map<std::string, std::set<std::size_t>> asked;
    while (workspace.saved_run().narration().state != State::kEnded) {
        const Narration narration = workspace.saved_run().narration();
        if (narration.played_server) asked[narration.prompt.english()].insert(narration.page);
        Want(workspace, Navigation::kNext);
    }
    CHECK(asked["How do you reply, and why?"].size() == 6);
    CHECK(asked["What happens to your election timer?"].size() == 2);
}

TEST_CASE("lessons: the next lesson follows the core path, and the others follow in order") {
    const auto after = [](const char* lesson) { return LessonAfter(core::Scenarios(), lesson); };
    CHECK(after("4") == "lesson-06-consistency-check");
    CHECK(after("10") == "lesson-12-follower-commit");
    CHECK(after("5") == "lesson-06-consistency-check");
    CHECK(after("1b") == "lesson-02-split-votes");
    CHECK(after("14") == "lesson-15-client-sessions");
    CHECK(after("23") == "your-raft");
    CHECK(after("yours").empty());
}

TEST_CASE("lessons: exercises play like lessons, and lead to another exercise") {
    for (const char* name : {"practice:who-can-win:5", "practice:old-leader-commits:2:3"}) {
        core::Workspace workspace = Told(name);
        GoOnToEnd(workspace);
        CHECK(workspace.saved_run().narration().next_lesson_id ==
              std::string(name).substr(0, std::string(name).find(':', 9)));
    }
    CHECK(core::LoadScript("practice:who-can-win").ok());
    for (const char* name :
         {"practice:", "practice:lesson-1-99", "practice:lesson-1-1:x", "practice:no-such-kind",
          "practice:who-can-win:x", "practice:who-can-win:1:x", "practice:who-can-win:1:0",
          "practice:who-can-win:1:4", "practice:who-can-win:1:2:3"}) {
        CAPTURE(std::string(name));
        CHECK_FALSE(core::LoadScript(name).ok());
    }
}

TEST_CASE("lessons: in a task, an action starts the clock, unless the student has paused it") {
    core::Workspace workspace = Told("lesson-06-consistency-check");
    GoOnToTask(workspace);
    workspace.Apply(views::RunCommandText{"timeout S1"});
    CHECK(workspace.run().playing());
    workspace.Apply(views::Pause{});
    for (const char* line : {"timeout S3", "undo", "crash S3"}) {
        workspace.Apply(views::RunCommandText{line});
        CHECK_FALSE(workspace.run().playing());
    }
    workspace.Apply(views::Play{});
    workspace.Apply(views::RunCommandText{"restart S3"});
    CHECK(workspace.run().playing());
}

TEST_CASE("lessons: a task that allows a write shows its client, who may get a refusal") {
    for (const raft::course::Scenario& lesson : Lessons()) {
        core::Workspace workspace = Told(lesson.id);
        for (; workspace.run().narration().state != State::kEnded;
             Want(workspace, Navigation::kNext)) {
            const Narration page = workspace.run().narration();
            if (page.state != State::kTask || !page.TaskAllows("put") || !page.visible_parts)
                continue;
            CAPTURE(page.prompt.english());
            CHECK(std::ranges::count(*page.visible_parts, raft::sim::ScreenPart::kClients) == 1);
        }
    }
}

}  // namespace app::lessons_test
