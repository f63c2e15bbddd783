// Chooses the encoder for an exam's format, and writes the files of a handout.

#include "app/export/exam_files.h"

#include <utility>

#include "app/export/exam_formats.h"
#include "app/export/exam_generation.h"
#include "app/export/exam_source.h"
#include "app/export/figure_files.h"

namespace app::exports {

using views::ExamFormat;

std::optional<Error> CheckPdfGlyphs(const std::string& text, Language language,
                                    const MsgId& message) {
    const std::string glyph(ExamPainter(language).MissingGlyph(text));
    if (glyph.empty()) return std::nullopt;
    return Error{raft::FormatText(message, {{"character", glyph}})};
}

std::optional<Error> CheckQuestionGlyphs(std::span<const raft::course::Question> questions,
                                         ExamFormat format, Language language) {
    std::string drawn_text;
    for (const raft::course::Question& question : questions) {
        drawn_text += question.figure.description.In(language);
        if (format != ExamFormat::kPdf) continue;
        drawn_text += question.text.In(language) + question.explanation.In(language);
        for (const auto& choice : question.choices) drawn_text += choice.text.In(language);
    }
    return CheckPdfGlyphs(
        drawn_text, language,
        _("the fonts of the PDF and the figures have no {character}; replace it"));
}

static std::vector<OutputFile> SourceFilesOf(const raft::course::Exam& exam,
                                             const ExamOutput& output,
                                             const raft::course::ExamProgress& progress) {
    const ExamSourceOptions options{.exam_path = output.exam_path,
                                    .key_path = output.key_path,
                                    .paper = output.paper,
                                    .command = CommandForKey(exam.plan)};
    const auto encode_pdf = [](const Figure& figure) {
        return EncodeFigure(figure, FigureFormat::kPdf);
    };
    const bool is_latex = output.format == ExamFormat::kLatex;
    ExamSource source = is_latex ? LatexSourceOf(exam, options, encode_pdf, progress)
                                 : MarkdownSourceOf(exam, options, progress);
    std::vector<OutputFile> files = std::move(source.documents);
    for (const auto& [folder, figures] : source.figures_by_folder) {
        files.insert(files.end(), figures.begin(), figures.end());
        // The LaTeX and the Markdown version of an exam can share the folder.
        files.push_back(
            ManifestOf(figures, folder + (is_latex ? "/.raftarium-pdf" : "/.raftarium-svg")));
    }
    return files;
}

std::vector<OutputFile> EncodeExam(const raft::course::Exam& exam, const ExamOutput& output,
                                   const raft::course::ExamProgress& progress) {
    if (output.format == ExamFormat::kPdf) {
        ExamPainter painter(exam.plan.language);
        const std::string command = CommandForKey(exam.plan);
        return {{output.exam_path, EncodePdf(painter.DrawQuestions(exam, output.paper))},
                {output.key_path, EncodePdf(painter.DrawKey(exam, output.paper, command))}};
    }
    if (output.format == ExamFormat::kLatex || output.format == ExamFormat::kMarkdown)
        return SourceFilesOf(exam, output, progress);
    const auto encode_qti = output.uses_qti_2 ? EncodeQti2Package : EncodeQti1Package;
    const auto encode = output.format == ExamFormat::kMoodle ? EncodeMoodleXml
                        : output.format == ExamFormat::kQti  ? encode_qti
                                                             : EncodeExamJson;
    auto bytes = encode(exam, progress);
    if (!bytes) return {};
    return {{output.exam_path, *std::move(bytes)}};
}

Result<std::string> SaveHandoutFiles(const views::Handout& handout,
                                     const session::MayWritePath& may_write) {
    const auto exam = ExamOf(handout);
    if (!exam.ok()) return Error{exam.error()};
    if (auto error =
            CheckQuestionGlyphs(exam.value().plan.own_questions, handout.format, handout.language))
        return *error;
    const std::string path = handout.exam_path();
    std::vector<OutputFile> files = EncodeExam(
        exam.value(), {handout.format, path, KeyPathOf(path, handout.format)}, NeverCancel);
    // The user is asked about the first file that exists, and a script may be unrelated work.
    if (!handout.script_text.empty())
        files.insert(files.begin(), {handout.script_path(), handout.script_text});
    for (const OutputFile& file : files) {
        if (!file.is_manifest && !may_write(file.path)) return std::string();
    }
    if (const auto written = WriteFilesTogether(files); !written.ok())
        return Error{written.error()};
    return path;
}

}  // namespace app::exports
