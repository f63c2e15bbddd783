// Updates the student's progress from a run.

#include "app/core/workspace/learning.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <string>

#include "app/core/scripts/link.h"
#include "app/core/storage/stored_progress.h"
#include "app/core/workspace/clicker.h"
#include "app/os/files.h"
#include "app/os/system.h"
#include "raft/base/text.h"
#include "raft/course/practice/practice.h"
#include "raft/course/practice/review.h"

namespace app::core {

namespace {

// The open lesson or exercise at the last call of `NoteProgress`.
struct NotedPage {
    std::size_t number = 0;
    std::vector<raft::course::SavedAnswer> answers{};
    bool was_attempted = false;
};

std::string NameByText(const LoadedScript& lesson) {
    return raft::course::NameOfUnnamedLesson(raft::Fnv1a(lesson.source_text));
}

// Returns the key of the lesson's place: its id, URL or file name, which are the same on every
// device. A link that contains the lesson changes with each edit, so the title stands for it.
std::string NameOfLesson(const LoadedScript& lesson) {
    if (!lesson.file_path.empty())
        return "file " + std::filesystem::path(lesson.file_path).filename().string();
    if (!lesson.path_or_id.starts_with(kStoryPrefix)) return lesson.path_or_id;
    const std::string title = ReadScenario("", lesson.source_text).title.english();
    return title.empty() ? NameByText(lesson) : "title " + title;
}

// Opening someone else's solution does not count.
void NoteSolvedChallenge(Run& run, raft::course::StudentProgress& progress) {
    const raft::course::Standing* const standing = run.document().Standing();
    if (standing == nullptr || standing->state != raft::course::Standing::State::kSolved ||
        !run.document().has_actions())
        return;
    const std::string_view link = run.script().challenge->link;
    if (link.empty() || link.starts_with(kStoryPrefix)) return;
    if (progress.completed_ids.emplace(link.substr(1)).second) progress.Tick();
}

}  // namespace

raft::course::StudentProgress::Place PlaceIn(const LoadedScript& lesson,
                                             const raft::course::StudentProgress& progress) {
    const std::string name = NameOfLesson(lesson);
    // Format 1 has stored only the hash of a lecturer's lesson.
    return progress.PlaceIn(progress.places.contains(name) ? name : NameByText(lesson));
}

void ImportProgress(const std::string& path, Workspace& workspace, views::UiState& ui) {
    const auto progress = ReadProgressFile(path);
    raft::LocalizedText message;
    if (progress.ok()) {
        ui.progress.Import(progress.value());
        workspace.OpenScreen(views::Screen::kStart);
        message = raft::FormatText(_("The progress in {path} was added to yours."),
                                   {{"path", ShownPath(path)}});
    } else {
        message = progress.error();
    }
    ui.toast_text = message.In(ui.settings.language);
}

void NoteProgress(const Workspace& workspace, views::UiState& ui) {
    Run& run = workspace.saved_run();
    if (!run.jobs().done()) return;
    raft::course::StudentProgress& progress = ui.progress;
    NoteSolvedChallenge(run, progress);
    const LoadedScript& script = run.script();
    const std::string& id = script.path_or_id;
    const raft::course::LessonRunner& lesson_runner = run.lesson().lesson_runner();
    const bool is_builtin = FindScenario(id).has_value();
    if (script.kind == RunKind::kLecture && is_builtin && lesson_runner.active() &&
        run.narration().page == run.narration().page_count &&
        progress.completed_ids.insert(id).second)
        progress.Tick();
    if (!RecordsAnswers(script.kind) || !lesson_runner.active()) return;
    const NotedPage now{CurrentStop(run).page, lesson_runner.answers(),
                        lesson_runner.was_right_at_first().has_value()};
    // Only an answer or turning a page counts. Opening a link, or a tab that has fallen behind,
    // must neither answer a question, finish a lesson nor move the student's place.
    const NotedPage before =
        std::exchange(ui.script_view_state.Of<std::optional<NotedPage>>(), now).value_or(now);
    if (script.kind == RunKind::kExercise) {
        if (now.was_attempted && !before.was_attempted && id.starts_with(kPracticePrefix))
            progress.RecordAnswer(id, *lesson_runner.was_right_at_first(), ui.today);
        return;
    }
    if (now.number == before.number && now.answers == before.answers) return;
    // A student who looks up one page has neither begun nor finished its lesson.
    if (workspace.open_script().is_lookup) return;
    // The course continues where the student left it to read another lesson.
    const Run* const origin = workspace.script_origin();
    const bool is_in_course = is_builtin && script.kind == RunKind::kCourseLesson &&
                              (origin == nullptr || !RecordsAnswers(origin->script().kind));
    const std::string name = NameOfLesson(script);
    if (lesson_runner.ended()) progress.FinishLesson(name, ui.today);
    progress.MergePlace(
        name, {progress.Tick(), is_in_course, lesson_runner.ended() ? 0 : now.number, now.answers});
}

void NoteJump(views::UiState& ui) {
    ui.script_view_state.Of<std::optional<NotedPage>>().reset();
}

void NoteStartOver(views::UiState& ui) {
    ui.script_view_state.Of<std::optional<NotedPage>>() = NotedPage();
}

// Chooses a seed and a level for the student. The seed comes from the clock, so repeats are rare.
static std::string FittingExercise(const std::string& requested_id, const views::UiState& ui) {
    const std::string kind(raft::course::ExerciseKindIn(requested_id));
    if (requested_id.size() > kPracticePrefix.size() + kind.size())
        return requested_id;  // It already names a seed.
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const auto milliseconds = static_cast<std::uint64_t>(now / std::chrono::milliseconds(1));
    const raft::course::ExerciseId id{kind, milliseconds % raft::course::kExerciseSeeds,
                                      raft::course::LevelOf(ui.progress, kind)};
    return id.Text();
}

raft::course::Day Today() {
    constexpr std::time_t kSecondsPerDay = 86'400;
    return static_cast<raft::course::Day>(ToLocalTime(std::time(nullptr)) / kSecondsPerDay);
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
