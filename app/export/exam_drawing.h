// Draws exams: the figure of each question, and the pages of the exam and of its answer key.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/export/figure.h"
#include "app/export/headless_imgui.h"
#include "raft/course/exam.h"
#include "render/widgets/imgui_canvas.h"

namespace app::exports {

// In millimetres.
struct PaperSize {
    float width = 0;
    float height = 0;
};
inline constexpr PaperSize kA4Paper{210, 297};
inline constexpr PaperSize kLetterPaper{215.9F, 279.4F};

// Holds the fonts. The figures that it returns may outlive it.
class ExamPainter {
  public:
    explicit ExamPainter(raft::Language language);

    // Returns the first character of `text` that the fonts lack, or "" if there is none.
    [[nodiscard]] std::string_view MissingGlyph(std::string_view text);

    // Draws the figure of a question on a white background, at the size that it has in the PDF.
    // REQUIRES: `table` has rows.
    [[nodiscard]] Figure DrawTable(const raft::course::ServerTable& table);
    // Returns the pages that the students get. They reveal neither the answers nor the seed. If
    // there are several variants, each has an even number of pages, for two-sided printing.
    [[nodiscard]] std::vector<Figure> DrawQuestions(const raft::course::Exam& exam,
                                                    PaperSize paper);
    // Returns the pages of the answer key. It quotes `command`, which recreates the exam.
    [[nodiscard]] std::vector<Figure> DrawKey(const raft::course::Exam& exam, PaperSize paper,
                                              const std::string& command);

  private:
    raft::Language language_;
    HeadlessImgui imgui_;
    ImDrawList draw_list_;
    render::ImguiCanvas metrics_;
};

// Draws the logs after each step of `Question::key_run`, or the ring if they stay empty.
// Returns nullopt if there is no such run.
// An error is a sentence for the key to print in place of the figure.
[[nodiscard]] Result<std::optional<Figure>> DrawKeyFigure(const raft::course::Question& question,
                                                          raft::Language language);

// ---- Texts that all printable formats share ----

inline constexpr raft::MsgId kMarkingInstructions =
    _("Where the choices have circles, mark exactly one. Where they have squares, "
      "mark all that apply; at least one does.");

// Consecutive questions that have the same figure, which is printed once; or a single question.
struct QuestionGroup {
    std::size_t first_number = 1;
    raft::course::ServerTable figure{};
    // "Questions 1 to 4 refer to this figure.", which comes before the figure. It is empty for a
    // single question, whose figure follows its text.
    std::string introduction{};
    // Unless it is alone, a question has no figure, and no sentence of the introduction.
    std::vector<raft::course::Question> questions{};
};
// Divides the questions of a variant into groups, in order.
[[nodiscard]] std::vector<QuestionGroup> GroupByFigure(
    const std::vector<raft::course::Question>& questions, raft::Language language);

// Returns "2 points".
[[nodiscard]] raft::LocalizedText PointsText(std::size_t points);
// Returns "Total: 20 points.", which holds for every variant.
[[nodiscard]] raft::LocalizedText TotalPointsText(const raft::course::Exam& exam);
// Returns the correct choices with their letters: "A) S1; C) S3".
[[nodiscard]] std::string AnswerText(const raft::course::Question& question,
                                     raft::Language language);
// Returns "Answer key: TITLE".
[[nodiscard]] std::string KeyTitle(const std::string& title, raft::Language language);
// Returns "TITLE · Variant B", or only the title if the exam has one variant.
[[nodiscard]] std::string VariantTitle(const raft::course::Exam& exam, std::size_t variant);

}  // namespace app::exports
