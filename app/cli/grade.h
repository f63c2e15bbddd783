// Grades submitted lessons: which student answered which questions and completed which tasks.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/session/scripts/scenarios.h"
#include "raft/base/i18n.h"
#include "raft/course/grading.h"
#include "raft/sim/script/lesson_commands.h"

namespace app::cli {

using raft::course::GradedItem;
using raft::course::GradedSubmission;
using raft::course::IdSource;
using raft::course::Mark;

// The grades of a class in one lesson.
struct ClassGrades {
    raft::LocalizedText lesson_title{};
    std::vector<raft::course::AnswerRecord> lesson_items{};  // The questions and tasks.
    std::vector<std::vector<raft::sim::Choice>> choices{};   // Indexed like `lesson_items`.
    // One per file, graded or not. A graded one has an item for each of `lesson_items`.
    std::vector<GradedSubmission> submissions{};
};

// Grades the submissions in `files`, in order, against `lesson`. Directories are searched
// recursively; only hidden files and the lesson's own file are passed over. Returns an error if
// one of `files` does not exist, or if `lesson` has no questions or tasks or cannot be played to
// its end.
[[nodiscard]] Result<ClassGrades> GradeFiles(const session::LoadedScript& lesson,
                                             const std::vector<std::string>& files);

// Returns CSV with the ID and the score, out of `points`, of each submission that has a score. The
// columns are those of Moodle's grading worksheet if the IDs are Moodle's, else Canvas's
// gradebook's.
[[nodiscard]] std::string GradesAsCsv(const ClassGrades& grades, std::size_t points);

// Returns a table of the graded files, the class summary, and the files that were not graded.
[[nodiscard]] std::string GradesAsText(const ClassGrades& grades, std::size_t points,
                                       raft::Language language);

}  // namespace app::cli
