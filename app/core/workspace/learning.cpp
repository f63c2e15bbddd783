// Updates the student model (raft/course/practice/exercise_scheduler.h) from a run.

#include "app/core/workspace/learning.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <string>

#include "app/core/workspace/clicker.h"
#include "app/os/system.h"
#include "raft/base/text.h"
#include "raft/course/practice/exercise_scheduler.h"

namespace app::core {

namespace {

// Returns "who-can-win" for "practice:who-can-win:7:2".
std::string KindIn(const std::string& exercise) {
    return exercise.substr(kPracticePrefix.size(),
                           exercise.find(':', kPracticePrefix.size()) - kPracticePrefix.size());
}

// Of a lesson, only the wrong answers show what to practice. A skipped question does not count: the
// user may be a teacher.
raft::course::Answers AnswerHistoryOf(const raft::course::StudentProgress& progress) {
    raft::course::Answers history;
    for (const auto& [time, subject, text_hash, answer, taught_in_lesson] : progress.attempts) {
        if (subject.starts_with(kPracticePrefix))
            raft::course::RecordAnswer(history, KindIn(subject), answer.is_correct);
        const auto lesson = std::ranges::find(Scenarios(), subject, &Scenario::id);
        if (lesson == Scenarios().end() || answer.is_correct || !answer.choice_index) continue;
        std::vector<std::string> codes = lesson->topic_and_misconception_codes;
        std::erase_if(codes, [](const std::string& code) { return !code.starts_with('M'); });
        if (!codes.empty()) raft::course::RecordAnswer(history, raft::Join(codes, " "), false);
    }
    return history;
}

// The page of the open lesson at the last call of `NoteProgress`.
struct NotedPage {
    std::optional<std::size_t> number{};
};

}  // namespace

void NoteProgress(const Workspace& workspace, views::UiState& ui) {
    const Run& run = workspace.saved_run();
    if (!run.jobs().done()) return;
    raft::course::StudentProgress& progress = ui.progress;
    const LoadedScript& script = run.script();
    const std::string& id = script.path_or_id;
    const raft::course::LessonRunner& lesson_runner = run.lesson().lesson_runner();
    const bool is_builtin = FindScenario(id).has_value();
    if (script.kind == RunKind::kLecture && is_builtin && lesson_runner.active() &&
        run.narration().page == run.narration().page_count &&
        progress.completed_ids.insert(id).second)
        progress.Tick();
    if (!RecordsAnswers(script.kind) || !lesson_runner.active()) return;
    const std::string subject = id.starts_with(kPracticePrefix)
                                    ? std::string(kPracticePrefix) + KindIn(id)
                                : is_builtin ? id
                                             : "";
    const bool has_new_answer = ui.recorded_answer_count < lesson_runner.answers().size();
    while (ui.recorded_answer_count < lesson_runner.answers().size()) {
        progress.Record(subject, TextHashOf(script),
                        lesson_runner.answers()[ui.recorded_answer_count++],
                        script.taught_in_lesson);
    }
    // Only an answer or turning a page counts. Opening a link, or a tab that has fallen behind,
    // must neither finish a lesson nor move the student's place.
    const std::size_t page = CurrentStop(run).page;
    const auto previous_page = std::exchange(ui.script_view_state.Of<NotedPage>().number, page);
    if (previous_page.value_or(page) == page && !has_new_answer) return;
    const std::uint64_t time = progress.Tick();
    if (is_builtin && lesson_runner.ended()) progress.completed_ids.insert(id);
    if (script.kind == RunKind::kExercise) return;
    // The course continues where the student left it to look up a term.
    const Run* const origin = workspace.script_origin();
    const bool is_in_course = is_builtin && script.kind == RunKind::kCourseLesson &&
                              (origin == nullptr || !RecordsAnswers(origin->script().kind));
    progress.MergePlace(TextHashOf(script),
                        {time, is_in_course ? id : "", lesson_runner.ended() ? 0 : page});
}

void NoteJump(views::UiState& ui) {
    ui.script_view_state.Of<NotedPage>() = {};
}

void NoteStartOver(views::UiState& ui) {
    ui.script_view_state.Of<NotedPage>() = {0};
}

// Chooses an exercise and a level for the student. The seed comes from the clock, so repeats are
// rare.
static std::string FittingExercise(const std::string& requested_id, const views::UiState& ui) {
    const std::string kind = KindIn(requested_id);
    if (requested_id.size() > kPracticePrefix.size() + kind.size())
        return requested_id;  // It already names a seed.
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const std::string seed = std::to_string(now / std::chrono::milliseconds(1) % 99991);
    const raft::course::Answers history = AnswerHistoryOf(ui.progress);
    const auto exercise =
        raft::course::FindExercise(kind).value_or(raft::course::NextExercise(history));
    return std::string(kPracticePrefix) + RowOf(exercise).id + ":" + seed + ":" +
           std::to_string(raft::course::LevelOf(history, exercise));
}

std::uint32_t Today() {
    constexpr std::time_t kSecondsPerDay = 86'400;
    return static_cast<std::uint32_t>(ToLocalTime(std::time(nullptr)) / kSecondsPerDay);
}

views::OpenScenario ForStudent(const views::OpenScenario& request, const views::UiState& ui) {
    views::OpenScenario resolved = request;
    if (request.path.starts_with(kPracticePrefix))
        resolved.path = FittingExercise(request.path, ui);
    if (request.script_line > 0) resolved.path = LinkToLine(request.path, request.script_line);
    return resolved;
}

std::string LinkToLine(const std::string& id, int line) {
    Run run(LoadBuiltin(id).value());
    run.Narrate();
    const auto& lines = run.script().script.lines;
    const auto lines_before = static_cast<std::size_t>(
        std::ranges::count_if(lines, [&](const auto& other) { return other.line_number < line; }));
    using State = raft::course::Narration::State;
    for (;;) {
        run.jobs().Finish();
        const raft::course::Narration narration = run.narration();
        if (narration.state == State::kEnded || narration.state == State::kInactive)
            return "#" + id;
        if (narration.state != State::kAnimating &&
            run.lesson().lesson_runner().page_end_line() > lines_before)
            return "#" + id + "&page=" + std::to_string(narration.page);
        run.lesson().NextPage();
    }
}

}  // namespace app::core
