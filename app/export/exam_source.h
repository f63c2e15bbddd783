// Writes an exam as LaTeX or Markdown source, which a lecturer can edit.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "app/export/exam_drawing.h"
#include "app/export/output_files.h"
#include "raft/course/exam.h"

namespace app::exports {

struct ExamSourceOptions {
    std::string exam_path{};
    std::string key_path{};
    PaperSize paper = kA4Paper;  // For LaTeX.
    std::string command{};       // Recreates the exam. Only the key quotes it.
};

struct ExamSource {
    std::vector<OutputFile> documents{};  // The exam and its key.
    // Each document has its own folder beside it, NAME-figures, so that the exam can be handed out
    // without the figures of its key.
    std::map<std::string, std::vector<OutputFile>> figures_by_folder{};
};

// Returns the contents of a figure's file.
using FigureEncoder = std::function<std::string(const Figure&)>;

// These return no file if `progress` cancels. The figures are SVG for Markdown, and PDF for LaTeX.
[[nodiscard]] ExamSource MarkdownSourceOf(const raft::course::Exam& exam,
                                          const ExamSourceOptions& options,
                                          const raft::course::ExamProgress& progress);
[[nodiscard]] ExamSource LatexSourceOf(const raft::course::Exam& exam,
                                       const ExamSourceOptions& options,
                                       const FigureEncoder& encode_pdf,
                                       const raft::course::ExamProgress& progress);

}  // namespace app::exports
