// The steps that `raftarium exam` and the handout dialog share, as far as the web app needs them.
// exam_files.h has the others.
#pragma once

#include <cstddef>
#include <string>

#include "app/os/result.h"
#include "raft/course/exam.h"
#include "render/state/handout.h"

namespace app::exports {

// Returns the version, and the command that generates the same questions in that version. It leaves
// out the lecturer's scripts, which do not affect them.
[[nodiscard]] std::string CommandForKey(const raft::course::ExamPlan& plan);

// An `ExamProgress` for work that cannot be canceled.
[[nodiscard]] inline bool NeverCancel(std::size_t /*done*/) {
    return true;
}

// Like `MakeExam`. `too_few_questions` is the error if the topic with the id {topic} and the title
// {title} runs out of questions; it is also returned if `progress` cancels.
[[nodiscard]] Result<raft::course::Exam> GenerateExam(const raft::course::ExamPlan& plan,
                                                      const raft::course::ExamProgress& progress,
                                                      const MsgId& too_few_questions);

// Returns the questions of `handout`, or an error if its script has none that suit an exam or a
// topic has too few. REQUIRES: it has a script or a topic.
[[nodiscard]] Result<raft::course::Exam> ExamOf(const render::views::Handout& handout);

// Returns a ZIP archive with the Markdown of `handout`, its figures and its script, if it has one.
// REQUIRES: as for `ExamOf`; the format is Markdown, and the file name is ASCII.
[[nodiscard]] Result<std::string> EncodeHandoutZip(render::views::Handout handout);

}  // namespace app::exports
