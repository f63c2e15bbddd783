// The files of an exam in each format, for `raftarium exam` and the desktop's handout dialog.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/export/exam_drawing.h"
#include "app/export/output_files.h"
#include "app/session/loop/platform.h"
#include "raft/course/exam.h"
#include "render/state/handout.h"

namespace app::exports {

struct ExamOutput {
    views::ExamFormat format = views::ExamFormat::kJson;
    std::string exam_path{};
    std::string key_path{};  // Empty unless the format has a key file.
    PaperSize paper = kA4Paper;
    bool uses_qti_2 = false;
};

// Returns `message` as the error for a {character} of `text` that a PDF cannot show, if any.
[[nodiscard]] std::optional<Error> CheckPdfGlyphs(const std::string& text, Language language,
                                                  const MsgId& message);
// The same for what is drawn of a lecturer's own questions in `format`.
[[nodiscard]] std::optional<Error> CheckQuestionGlyphs(
    std::span<const raft::course::Question> questions, views::ExamFormat format, Language language);

// Returns the files to write, or none if `progress` cancels.
[[nodiscard]] std::vector<OutputFile> EncodeExam(const raft::course::Exam& exam,
                                                 const ExamOutput& output,
                                                 const raft::course::ExamProgress& progress);

// Implements `Platform::save_handout`.
[[nodiscard]] Result<std::string> SaveHandoutFiles(const views::Handout& handout,
                                                   const session::MayWritePath& may_write);

}  // namespace app::exports
