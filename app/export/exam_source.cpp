// Fills in the templates of an exam and its key, for LaTeX and for Markdown.

#include "app/export/exam_source.h"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>

#include "app/export/markdown_text.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/course/practice/script_draft.h"

namespace app::exports {

namespace exam_source {
namespace {

using raft::course::Exam;
using raft::course::LetterAt;
using raft::course::Question;
using raft::course::practice::FormatLine;

// ---- Escaping ----

std::string EscapeLatex(std::string_view text) {
    constexpr std::pair<std::string_view, std::string_view> kReplacements[] = {
        {"\\", "\\textbackslash{}"}, {"^", "\\textasciicircum{}"}, {"~", "\\textasciitilde{}"},
        {"<", "\\textless{}"},       {">", "\\textgreater{}"},     {"\"", "\\textquotedbl{}"},
        {"`", "\\textasciigrave{}"}, {"≤", "\\ensuremath{\\le}"},  {"≥", "\\ensuremath{\\ge}"},
        {"≠", "\\ensuremath{\\ne}"}};
    std::string escaped;
    std::string_view previous;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text)) {
        const std::string_view bytes = character.bytes;
        const auto is_one_of = [&](std::string_view set) {
            return bytes.size() == 1 && set.find(bytes) != std::string_view::npos;
        };
        // "--" would become a dash, and a leading "[" an argument of \item.
        if ((is_one_of("-',") && bytes == previous) || (bytes == "[" && previous.empty()))
            escaped += "{}";
        if (is_one_of("#$%&_{}")) escaped += '\\';
        const auto* const replacement = std::ranges::find_if(
            kReplacements, [&](const auto& each) { return each.first == bytes; });
        escaped += replacement == std::end(kReplacements) ? bytes : replacement->second;
        previous = bytes;
    }
    return escaped;
}

// ---- Templates ----

// Each pattern is for `FormatLine`.
struct Templates {
    std::string (*escape)(std::string_view);
    std::string_view figure_extension;
    std::string_view document, variant, between_groups, shared_figure, question, figure, choice,
        circle, square;
    std::string_view key_variant, answer, exercise;
};

constexpr Templates kLatex{
    .escape = EscapeLatex,
    .figure_extension = ".pdf",
    .document = R"(% !TeX program = {engine}
\documentclass[11pt]{article}
\usepackage[paperwidth={width}mm, paperheight={height}mm, margin=20mm]{geometry}
{fonts}
\usepackage{amssymb, graphicx}
\tracinglostchars=3 % A character that the font lacks is an error.
\setlength{\parindent}{0pt}
\setlength{\parskip}{4pt}
\raggedright

% Starts a variant, with its own numbers for pages and questions.
\newcounter{question}
\newcommand{\variant}[1]{\clearpage
  \ifodd\value{page}\else\null\thispagestyle{empty}\clearpage\fi
  \setcounter{page}{1}\setcounter{question}{0}\section*{#1}}
% A question stays on one page. The argument states its points.
\newenvironment{question}[1]{\par\bigskip\stepcounter{question}\begin{minipage}{\linewidth}
  \raggedright\setlength{\parskip}{4pt}\textbf{\thequestion.} (#1)}{\end{minipage}\par}
% A figure is shrunk if it is wider than the text.
\newcommand{\questionfigure}[1]{\par\sbox0{\includegraphics{#1}}%
  \ifdim\wd0>\linewidth\resizebox{\linewidth}{!}{\usebox0}\else\usebox0\fi\par}
% The text and the figure that several questions share. They stay with the first of them.
\newenvironment{shared}{\par\bigskip\begin{minipage}{\linewidth}
  \raggedright\setlength{\parskip}{4pt}\bfseries}{\end{minipage}\par\nopagebreak}
\newcommand{\choice}[2]{\par\hangindent=3em\makebox[3em][l]{\makebox[1.3em][l]{$#1$}\textbf{#2)}}%
  \ignorespaces}

\begin{document}
{body}
\end{document}
)",
    .variant = R"(
\variant{{title}}
\medskip
{name} \hrulefill\quad {student} \hrulefill

{instructions}

{marking} {total}
)",
    // TeX prefers these page breaks to those between questions that share a figure.
    .between_groups = "\n\\filbreak",
    .shared_figure = "\n\\begin{shared}\n  {text}\n{figure}\\end{shared}\n",
    .question = R"(
\begin{question}{{points}}
  {text}
{figure}{choices}\end{question}
)",
    .figure = "  \\questionfigure{{path}}\n",
    .choice = "  \\choice{{mark}}{{letter}} {text}\n",
    .circle = "\\bigcirc",
    .square = "\\square",
    .key_variant = R"(
\variant{{title}}
\texttt{\small {command}}

{total}
)",
    .answer = R"(
\begin{question}{{points}}
  \textbf{{answer}}

  {explanation}
{figure}{exercise}\end{question}
)",
    .exercise = "\n  \\texttt{\\small raftarium {id}}\n"};

constexpr Templates kMarkdown{
    .escape = MarkdownText,
    .figure_extension = ".svg",
    .document = "{body}",
    .variant = R"(
# {title}

{name} \_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_ {student} \_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_\_

{instructions}

{marking} {total}
)",
    .between_groups = "",
    .shared_figure = "\n**{text}**\n\n{figure}",
    .question = "\n**{number}.** ({points}) {text}\n\n{figure}{choices}",
    // With the trailing entity, Pandoc does not print the alternative text as a caption.
    .figure = "![{description}]({path})&nbsp;\n\n",
    .choice = "- {mark} **{letter})** {text}\n",
    .circle = "○",
    .square = "□",
    .key_variant = "\n# {title}\n\n{command}\n\n{total}\n",
    .answer = "\n**{number}.** ({points}) **{answer}** {explanation}\n{figure}{exercise}",
    .exercise = "\n`raftarium {id}`\n"};

// ---- Documents ----

std::string Document(const Templates& templates, const std::string& body, PaperSize paper) {
    const bool has_chinese = std::ranges::any_of(raft::Utf8Chars(body), [](const auto& character) {
        return raft::IsWideChar(character.code_point);
    });
    const std::string fonts =
        has_chinese ? "\\usepackage[scheme=plain]{ctex}"
                    : "\\usepackage{iftex}\n\\iftutex\\else\\usepackage[T1]{fontenc}\\fi\n"
                      "\\usepackage{lmodern}";
    const std::string text = FormatLine(
        templates.document, {{"engine", std::string(has_chinese ? "xelatex" : "pdflatex")},
                             {"width", std::lround(paper.width)},
                             {"height", std::lround(paper.height)},
                             {"fonts", fonts},
                             {"body", body}});
    return std::string(raft::Trim(text)) + "\n";
}

// `figure` is the source that includes the figure of the question, if it has one.
std::string QuestionSource(const Templates& templates, const Question& question, std::size_t number,
                           const std::string& figure, raft::Language language) {
    const auto escape = [&](const raft::LocalizedText& text) {
        return templates.escape(text.In(language));
    };
    std::string choices;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        const std::string mark(question.allows_multiple_selection ? templates.square
                                                                  : templates.circle);
        choices += FormatLine(
            templates.choice,
            {{"mark", mark}, {"letter", LetterAt(i)}, {"text", escape(question.choices[i].text)}});
    }
    return FormatLine(templates.question, {{"number", number},
                                           {"points", escape(PointsText(question.points))},
                                           {"text", escape(question.text)},
                                           {"figure", question.figure.rows.empty() ? "" : figure},
                                           {"choices", choices}});
}

// `figure_path` is relative to the document.
std::string GroupSource(const Templates& templates, const QuestionGroup& group,
                        const std::string& figure_path, raft::Language language) {
    const std::string description = templates.escape(group.figure.description.In(language));
    const std::string figure =
        FormatLine(templates.figure, {{"path", figure_path}, {"description", description}});
    std::string source(group.first_number > 1 ? templates.between_groups : "");
    if (!group.introduction.empty()) {
        source += FormatLine(templates.shared_figure,
                             {{"text", templates.escape(group.introduction)}, {"figure", figure}});
    }
    std::size_t number = group.first_number;
    for (const Question& question : group.questions)
        source += QuestionSource(templates, question, number++, figure, language);
    return source;
}

// `add_figure(number, figure)` saves the figure of an answer, and returns its relative path.
template <class AddFigure>
std::string KeySource(const Templates& templates, const Exam& exam, std::size_t variant,
                      const std::string& command, const AddFigure& add_figure) {
    const raft::Language language = exam.plan.language;
    const auto escape = [&](const raft::LocalizedText& text) {
        return templates.escape(text.In(language));
    };
    std::string source =
        FormatLine(templates.key_variant,
                   {{"title", templates.escape(KeyTitle(VariantTitle(exam, variant), language))},
                    {"command", templates.escape(command)},
                    {"total", escape(TotalPointsText(exam))}});
    std::size_t number = 0;
    for (const Question& question : exam.variants[variant]) {
        const std::string exercise = FormatLine(templates.exercise, {{"id", question.scenario_id}});
        number += 1;
        std::string figure_source;
        if (const auto drawn = DrawKeyFigure(question, language); !drawn.ok()) {
            figure_source = "\n" + escape(drawn.error()) + "\n";
        } else if (const std::optional<Figure>& figure = drawn.value()) {
            figure_source =
                "\n" +
                FormatLine(templates.figure, {{"path", add_figure(number, *figure)},
                                              {"description", templates.escape(figure->alt_text)}});
        }
        source += FormatLine(templates.answer,
                             {{"number", number},
                              {"figure", figure_source},
                              {"points", escape(PointsText(question.points))},
                              {"answer", templates.escape(AnswerText(question, language))},
                              {"explanation", escape(question.explanation)},
                              {"exercise", question.scenario_id.empty() ? "" : exercise}});
    }
    return source;
}

// Returns "final-figures" for "final.tex", without characters that LaTeX or a URL would misread.
std::string FigureFolderOf(std::string_view file_name) {
    std::string folder(file_name.substr(0, file_name.rfind('.')));
    for (char& c : folder) {
        const bool is_letter = raft::ToLower(c) >= 'a' && raft::ToLower(c) <= 'z';
        if (!is_letter && (c < '0' || c > '9') && static_cast<unsigned char>(c) < 0x80) c = '-';
    }
    return folder + "-figures";
}

ExamSource SourceOf(const Templates& templates, const Exam& exam, const ExamSourceOptions& options,
                    const FigureEncoder& encode_figure,
                    const raft::course::ExamProgress& progress) {
    const raft::Language language = exam.plan.language;
    ExamPainter painter(language);
    ExamSource source;
    // Returns the path of the figure relative to its document.
    const auto add_figure = [&](const std::string& document_path, const std::string& name,
                                const Figure& figure) {
        const std::size_t name_start = document_path.find_last_of(kPathSeparators) + 1;
        const std::string folder =
            document_path.substr(0, name_start) + FigureFolderOf(document_path.substr(name_start));
        const std::string path = folder + "/" + name + std::string(templates.figure_extension);
        source.figures_by_folder[folder].push_back({path, encode_figure(figure)});
        return path.substr(name_start);
    };
    std::string body;
    std::string key_body;
    std::size_t done_count = 0;
    for (std::size_t variant = 0; variant < exam.variants.size(); ++variant) {
        body += FormatLine(templates.variant,
                           {{"title", templates.escape(VariantTitle(exam, variant))},
                            {"name", _("Name:").In(language)},
                            {"student", _("Student ID:").In(language)},
                            {"instructions", templates.escape(exam.instructions)},
                            {"marking", templates.escape(kMarkingInstructions.In(language))},
                            {"total", templates.escape(TotalPointsText(exam).In(language))}});
        for (const QuestionGroup& group : GroupByFigure(exam.variants[variant], language)) {
            if (!progress(done_count)) return {};
            done_count += group.questions.size();
            std::string path;
            if (!group.figure.rows.empty()) {
                path = add_figure(options.exam_path,
                                  LetterAt(variant) + std::to_string(group.first_number),
                                  painter.DrawTable(group.figure));
            }
            body += GroupSource(templates, group, path, language);
        }
        const auto add_key_figure = [&](std::size_t number, const Figure& figure) {
            return add_figure(options.key_path, "key-" + LetterAt(variant) + std::to_string(number),
                              figure);
        };
        key_body += KeySource(templates, exam, variant, options.command, add_key_figure);
    }
    source.documents = {{options.exam_path, Document(templates, body, options.paper)},
                        {options.key_path, Document(templates, key_body, options.paper)}};
    return source;
}

}  // namespace
}  // namespace exam_source

ExamSource MarkdownSourceOf(const raft::course::Exam& exam, const ExamSourceOptions& options,
                            const raft::course::ExamProgress& progress) {
    return exam_source::SourceOf(exam_source::kMarkdown, exam, options, SvgOf, progress);
}

ExamSource LatexSourceOf(const raft::course::Exam& exam, const ExamSourceOptions& options,
                         const FigureEncoder& encode_pdf,
                         const raft::course::ExamProgress& progress) {
    return exam_source::SourceOf(exam_source::kLatex, exam, options, encode_pdf, progress);
}

}  // namespace app::exports
