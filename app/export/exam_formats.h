// Encodes an exam for other programs: as JSON, as Moodle XML and as a QTI 2.1 content package.
//
// Each function returns the contents of the file, which depend only on the exam, or nullopt if
// `progress` canceled it. docs/teaching/exams.md describes the formats.
#pragma once

#include <optional>
#include <string>

#include "raft/course/exam.h"

namespace app::exports {

[[nodiscard]] std::optional<std::string> EncodeExamJson(const raft::course::Exam& exam,
                                                        const raft::course::ExamProgress& progress);
// With several variants, each question number has its own category.
[[nodiscard]] std::optional<std::string> EncodeMoodleXml(
    const raft::course::Exam& exam, const raft::course::ExamProgress& progress);
// Returns a ZIP archive with one assessmentTest per variant.
[[nodiscard]] std::optional<std::string> EncodeQtiPackage(
    const raft::course::Exam& exam, const raft::course::ExamProgress& progress);

}  // namespace app::exports
