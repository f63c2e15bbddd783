// Updates the student model (raft/course/review_state.h, raft/course/exercise_scheduler.h) from a
// session.

#include "app/session/learning.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <string>

#include "app/os/system.h"
#include "raft/course/exercise_scheduler.h"

namespace app::session {

namespace {

// Returns "who-can-win" for "practice:who-can-win:7:2".
std::string KindIn(const std::string& exercise) {
    return exercise.substr(kPracticePrefix.size(),
                           exercise.find(':', kPracticePrefix.size()) - kPracticePrefix.size());
}

}  // namespace

// In a lesson only wrong answers are recorded, once each, since they show what to practise. A
// skipped question does not count: the user may be a teacher.
static void NoteAnswers(const Session& session, views::UiState& ui) {
    const std::string& source = session.script().path_or_id;
    for (; ui.recorded_answer_count < session.lesson().narrator().answers().size();
         ++ui.recorded_answer_count) {
        const AnswerRecord& answer =
            session.lesson().narrator().answers()[ui.recorded_answer_count];
        if (const auto* const card = raft::course::CardOfPuzzle(source)) {
            ui.review_state.RecordPuzzleResult(*card, answer.is_correct, ui.today);
            continue;
        }
        if (source.starts_with(kPracticePrefix)) {
            raft::course::RecordAnswer(ui.answer_history, KindIn(source), answer.is_correct);
            continue;
        }
        std::string misconceptions;
        for (const Scenario& lesson : Scenarios()) {
            if (lesson.id != source || answer.is_correct || !answer.choice_index) continue;
            if (lesson.InCourse() && answer.subject_message_id == 0)
                ui.review_state.RecordMistake(lesson.lesson_number, answer);
            for (const std::string& topic_code : lesson.topic_and_misconception_codes) {
                if (topic_code.starts_with('M'))
                    misconceptions += (misconceptions.empty() ? "" : " ") + topic_code;
            }
        }
        const bool already_recorded =
            !ui.answer_history.empty() && ui.answer_history.back() == "-" + misconceptions;
        if (!misconceptions.empty() && !already_recorded)
            raft::course::RecordAnswer(ui.answer_history, misconceptions, false);
    }
}

// Chooses an exercise and a level for the student. The seed comes from the clock, so repeats are
// rare.
static std::string FittingExercise(const std::string& requested_id, const views::UiState& ui) {
    const std::string kind = KindIn(requested_id);
    if (requested_id.size() > kPracticePrefix.size() + kind.size())
        return requested_id;  // It already names a seed.
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const std::string seed = std::to_string(now / std::chrono::milliseconds(1) % 99991);
    if (raft::course::CardOfPuzzle(requested_id) != nullptr) return requested_id + ":" + seed;
    const auto exercise =
        raft::course::FindExercise(kind).value_or(raft::course::NextExercise(ui.answer_history));
    return std::string(kPracticePrefix) + RowOf(exercise).id + ":" + seed + ":" +
           std::to_string(raft::course::LevelOf(ui.answer_history, exercise));
}

static const Scenario& LessonOf(const raft::course::RuleCard& card) {
    const auto found = std::ranges::find(Scenarios(), card.lesson_number, &Scenario::lesson_number);
    RAFT_CHECK(found != Scenarios().end());
    return *found;
}

raft::course::Day Today() {
    constexpr std::time_t kSecondsPerDay = 86'400;
    return static_cast<raft::course::Day>(ToLocalTime(std::time(nullptr)) / kSecondsPerDay);
}

void NoteLearning(const Session& session, views::UiState& ui) {
    NoteAnswers(session, ui);
    // The web app's first frame lacks the cards, and a new student has no completed lessons.
    const bool lists_completed_lessons =
        IsCoursePage(ui.page) && !ui.completed_scenario_ids.empty();
    if (!lists_completed_lessons && session.script().lesson_number.empty()) return;
    const std::string text = session.narration().text.english();
    for (const raft::course::RuleCard& card : raft::course::RuleCards()) {
        const std::string& lesson = LessonOf(card).id;
        const bool on_rule_page =
            session.script().path_or_id == lesson && text.starts_with(card.page_text_prefix);
        // A finished lesson counts too: it may have been read before this page was added.
        if (on_rule_page || std::ranges::count(ui.completed_scenario_ids, lesson) > 0)
            ui.review_state.AddCard(card, ui.today);
    }
}

void NoteRestarts(Session& session, views::UiState& ui) {
    Homework& homework = session.document().homework();
    // While a lesson is being resumed, its answers are not final.
    if (homework.session_id == 0 || session.busy_session() == &session ||
        session.script().path_or_id.starts_with(kPracticePrefix))
        return;
    homework.restart_count = raft::course::CountRestarts(
        homework, session.lesson().narrator().answers().size(), ui.lesson_attempt_lines);
}

views::OpenScenario ForStudent(const views::OpenScenario& request, const views::UiState& ui) {
    using raft::course::kRuleLessonPrefix;
    if (request.path.starts_with(kPracticePrefix)) return {FittingExercise(request.path, ui)};
    if (request.script_line > 0) return {LinkToLine(request.path, request.script_line)};
    if (!request.path.starts_with(kRuleLessonPrefix)) return request;
    const auto* const card = raft::course::FindCard(request.path.substr(kRuleLessonPrefix.size()));
    if (card == nullptr) return request;
    // Use a link, because opening the lesson by id would resume at the saved page.
    return {"#" + LessonOf(*card).id +
            "&page=" + std::to_string(SessionAt(*card).narration().page)};
}

std::string LinkToLine(const std::string& id, int line) {
    Session session(LoadBuiltin(id).value());
    session.Narrate();
    const auto& lines = session.script().script.lines;
    const auto lines_before = static_cast<std::size_t>(
        std::ranges::count_if(lines, [&](const auto& other) { return other.line_number < line; }));
    using State = raft::course::Narration::State;
    for (;;) {
        session.FinishWork();
        const raft::course::Narration narration = session.narration();
        if (narration.state == State::kEnded || narration.state == State::kInactive)
            return "#" + id;
        if (narration.state != State::kAnimating &&
            session.lesson().narrator().page_end_line() > lines_before)
            return "#" + id + "&page=" + std::to_string(narration.page);
        session.Apply(views::NarratorRequest{});
    }
}

Session SessionAt(const raft::course::RuleCard& card) {
    using State = raft::course::Narration::State;
    Session session(LoadBuiltin(LessonOf(card).id).value());
    session.Narrate();
    for (;;) {
        session.FinishWork();
        const raft::course::Narration narration = session.narration();
        if (narration.state == State::kEnded ||
            narration.text.english().starts_with(card.page_text_prefix))
            return session;
        session.Apply(views::NarratorRequest{});
    }
}

}  // namespace app::session
