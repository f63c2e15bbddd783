// Grades submitted lessons: which student answered which questions and completed which tasks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "app/session/scenarios.h"
#include "raft/base/i18n.h"
#include "raft/course/grading.h"

namespace app::cli {

using raft::course::GradedItem;
using raft::course::GradedSubmission;
using raft::course::Mark;

// Grades the submissions in `files`, in order; directories are searched recursively. A lesson file
// among them is not graded, but is the reference that submissions of that lesson are compared with.
[[nodiscard]] std::vector<GradedSubmission> GradeFiles(const std::vector<std::string>& files);

// Returns CSV with one row per submission and one column per question and task.
[[nodiscard]] std::string GradesAsCsv(const std::vector<GradedSubmission>& submissions,
                                      raft::Language language);

}  // namespace app::cli
