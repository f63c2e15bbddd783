// Lays out the figures and pages of an exam. No information is conveyed by color alone.

#include "app/export/exam_drawing.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <span>
#include <utility>

#include "app/export/own_questions.h"
#include "app/session/loop/frame.h"
#include "app/session/scripts/scenarios.h"
#include "raft/base/text.h"
#include "raft/sim/cluster/print.h"
#include "raft/sim/script/history_commands.h"
#include "raft/sim/script/lesson_commands.h"
#include "render/state/view_kinds.h"
#include "render/widgets/widgets.h"

namespace app::exports {

namespace exam_layout {
namespace {

using raft::course::Exam;
using raft::course::LetterAt;
using raft::course::Question;
using raft::course::ServerTable;
using render::Align;
using render::Canvas;
using render::Color;
using render::DisplayList;
using render::FontKind;
using render::Rect;
using render::Stroke;
using render::TextStyle;
using render::Vec2;

// Lengths are in drawing units of half a point.
constexpr auto kUnitsPerMillimetre = static_cast<float>(2 * kPointsPerMillimetre);
constexpr float kPageMargin = 18 * kUnitsPerMillimetre;
constexpr float kIndent = 48;      // Of a question's text, for its number.
constexpr float kLeading = 1.15F;  // The distance between lines, in line heights.

constexpr Color kTextColor{0, 0, 0};
constexpr Color kSecondaryTextColor{70, 70, 70};
constexpr Stroke kLineStroke{kTextColor, 1.2F};
constexpr TextStyle kTitleStyle{kTextColor, 38, FontKind::kSemiBold};
constexpr TextStyle kBodyStyle{kTextColor, 24};
constexpr TextStyle kBoldStyle{kTextColor, 24, FontKind::kSemiBold};
constexpr TextStyle kSmallStyle{kSecondaryTextColor, 21};

constexpr TextStyle Aligned(TextStyle style, Align align) {
    style.align = align;
    return style;
}

// ---- The figure of a question ----

// Returns a pale color, on which black text stays legible in a photocopy.
Color FillOfTerm(raft::Term term) {
    static const render::Theme theme = render::MakeTheme(render::ThemeKind::kLight);
    return theme.Term(static_cast<std::size_t>(term - 1)).fill;
}

// Draws the table with its upper left corner at the origin.
std::shared_ptr<DisplayList> TableDrawing(Canvas& metrics, const ServerTable& table,
                                          raft::Language language) {
    constexpr float kHeadingHeight = 30;
    auto drawing = std::make_shared<DisplayList>(metrics);
    const auto width_of = [&](std::string_view text) {
        return metrics.MeasureText(text, kSmallStyle).x;
    };
    Vec2 cell_size{44, 32};
    std::size_t max_log_length = 0;
    for (const ServerTable::Row& row : table.rows) {
        max_log_length = std::max(max_log_length, row.log.size());
        for (const ServerTable::LogCell& entry : row.log) {
            if (!entry.command.empty())
                cell_size = {std::max(cell_size.x, width_of(entry.command) + 14), 48};
            cell_size.x = std::max(cell_size.x, 1.5F * width_of(std::to_string(entry.term)) + 8);
        }
    }
    cell_size.x = std::max(cell_size.x, width_of(std::to_string(table.first_index)) + 8);
    const auto top_of = [&](std::size_t row) {
        return kHeadingHeight + static_cast<float>(row) * (cell_size.y + 6);
    };
    float x = 52;
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        drawing->Text({0, top_of(row) + cell_size.y / 2}, table.rows[row].server, kBoldStyle);
        x = std::max(x, metrics.MeasureText(table.rows[row].server, kBoldStyle).x + 20);
    }
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        float width = width_of(table.columns[column].In(language));
        for (const ServerTable::Row& row : table.rows) {
            width =
                std::max(width, metrics.MeasureText(row.values[column].In(language), kBodyStyle).x);
        }
        drawing->Text({x + width / 2, kHeadingHeight / 2}, table.columns[column].In(language),
                      Aligned(kSmallStyle, Align::kCenter));
        for (std::size_t row = 0; row < table.rows.size(); ++row) {
            drawing->Text({x + width / 2, top_of(row) + cell_size.y / 2},
                          table.rows[row].values[column].In(language),
                          Aligned(kBodyStyle, Align::kCenter));
        }
        x += width + 26;
    }
    const auto left_of = [&](std::size_t i) { return x + static_cast<float>(i) * cell_size.x; };
    for (std::size_t i = 0; i < max_log_length; ++i) {
        drawing->Text({left_of(i) + cell_size.x / 2, kHeadingHeight / 2},
                      std::to_string(table.first_index + i), Aligned(kSmallStyle, Align::kCenter));
    }
    drawing->Text({left_of(max_log_length) + 8, kHeadingHeight / 2}, _("log index").In(language),
                  kSmallStyle);
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        for (std::size_t i = 0; i < table.rows[row].log.size(); ++i) {
            const ServerTable::LogCell& entry = table.rows[row].log[i];
            if (entry.term == 0) continue;
            const Vec2 corner{left_of(i), top_of(row)};
            const Rect box{corner, corner + cell_size};
            drawing->FillRect(box, 0, FillOfTerm(entry.term));
            drawing->StrokeRect(box.Inset(-0.5F), 0, kLineStroke);
            drawing->Text(box.center() - Vec2{0, entry.command.empty() ? 0.0F : 9.0F},
                          std::to_string(entry.term),
                          {kTextColor, 30, FontKind::kSemiBold, Align::kCenter});
            if (entry.command.empty()) continue;
            drawing->Text(box.center() + Vec2{0, 13}, entry.command,
                          {kTextColor, kSmallStyle.size, FontKind::kRegular, Align::kCenter});
        }
    }
    return drawing;
}

// ---- Pages ----

// A piece of a page that is never split. Its content is added from top to bottom.
class Block {
  public:
    Block(Canvas& metrics, const render::UiFonts& fonts, float width, raft::Language language)
        : drawing_(metrics), fonts_(fonts), width_(width), language_(language) {}

    void Skip(float height) { height_ += height; }
    // Draws one line beside whatever is added next.
    void Label(float x, std::string_view text, const TextStyle& style) {
        drawing_.Text({x, height_ + style.size / 2}, text, style);
    }
    void Paragraph(std::string_view text, const TextStyle& style, float indent = 0) {
        ImFont* const font = render::FontOf(fonts_, style.font);
        // Keep "[1 1 3]" and "{S1 S2}" on one line: wrap a copy with commas for their spaces.
        std::string unbreakable_text(text);
        constexpr std::size_t kUnbreakableBytesMax = 30;
        for (std::size_t i = 0; i < text.size(); ++i) {
            if (text[i] != '[' && text[i] != '{') continue;
            const std::size_t length = text.substr(i, kUnbreakableBytesMax).find_first_of("]}");
            if (length != std::string_view::npos)
                std::ranges::replace(std::span(unbreakable_text).subspan(i, length), ' ', ',');
        }
        for (const auto line :
             render::WrapLines(font, style.size, unbreakable_text, width_ - indent)) {
            const auto start = static_cast<std::size_t>(line.data() - unbreakable_text.data());
            Label(indent, text.substr(start, line.size()), style);
            Skip(style.size * kLeading);
        }
    }
    // Calls `draw(i, corner)` for `count` cells of equal size, in rows of equal length.
    template <class Draw>
    void Grid(std::size_t count, Vec2 cell_size, float indent, const Draw& draw) {
        const auto max_columns =
            static_cast<std::size_t>(std::max((width_ - indent) / cell_size.x, 1.0F));
        const std::size_t rows = (count + max_columns - 1) / max_columns;
        const std::size_t columns = (count + rows - 1) / rows;
        for (std::size_t i = 0; i < count; ++i) {
            draw(i, Vec2{indent + static_cast<float>(i % columns) * cell_size.x, height_});
            if ((i + 1) % columns == 0 || i + 1 == count) Skip(cell_size.y);
        }
    }

    [[nodiscard]] DisplayList& canvas() { return drawing_; }
    [[nodiscard]] raft::Language language() const { return language_; }
    [[nodiscard]] float width() const { return width_; }
    [[nodiscard]] float height() const { return height_; }

  private:
    DisplayList drawing_;
    const render::UiFonts& fonts_;
    const float width_;
    const raft::Language language_;
    float height_ = 0;
};

// Distributes blocks over pages. A section starts on a new page and has its own page numbers.
class PageFlow {
  public:
    PageFlow(Canvas& metrics, const render::UiFonts& fonts, PaperSize paper, std::string title,
             raft::Language language)
        : metrics_(metrics),
          fonts_(fonts),
          paper_(paper),
          size_(Vec2{paper.width, paper.height} * kUnitsPerMillimetre),
          title_(std::move(title)),
          language_(language) {}

    // Calls `fill` with an empty block, and places it `space` below the previous one.
    template <class Fill>
    void Add(float space, const Fill& fill) {
        Block block(metrics_, fonts_, size_.x - 2 * kPageMargin, language_);
        fill(block);
        y_ += space;
        if (section_pages() == 0 || y_ + block.height() > size_.y - kPageMargin) NewPage();
        block.canvas().DrawOn(*pages_.back().drawing, {kPageMargin, y_});
        y_ += block.height();
    }
    // Starts a new page if the blocks that `fill(block, i)` makes for each i below `count`, `space`
    // apart, fit on one page but not on this one.
    template <class Fill>
    void KeepTogether(float space, std::size_t count, const Fill& fill) {
        Block all(metrics_, fonts_, size_.x - 2 * kPageMargin, language_);
        for (std::size_t i = 0; i < count; ++i) {
            all.Skip(space);
            fill(all, i);
        }
        const float bottom = size_.y - kPageMargin;
        if (y_ + all.height() > bottom && kPageMargin + all.height() <= bottom) NewPage();
    }
    void NewPage() {
        pages_.push_back({.drawing = std::make_shared<DisplayList>(metrics_),
                          .width_mm = paper_.width,
                          .title = title_});
        pages_.back().drawing->set_area({{}, size_});
        y_ = kPageMargin;
    }
    // Draws the footers of the section's pages.
    void EndSection(const std::string& name) {
        const float y = size_.y - kPageMargin * 0.65F;
        for (std::size_t i = 0; i < section_pages(); ++i) {
            DisplayList& page = *pages_[section_start_ + i].drawing;
            const auto number = raft::FormatText(_("Page {page} of {pages}"),
                                                 {{"page", i + 1}, {"pages", section_pages()}});
            page.Text({kPageMargin, y}, render::Ellipsize(page, name, kSmallStyle, size_.x / 2),
                      kSmallStyle);
            page.Text({size_.x - kPageMargin, y}, number.In(language_),
                      Aligned(kSmallStyle, Align::kRight));
        }
        section_start_ = pages_.size();
    }

    [[nodiscard]] std::size_t section_pages() const { return pages_.size() - section_start_; }
    [[nodiscard]] std::vector<Figure> TakePages() { return std::move(pages_); }

  private:
    Canvas& metrics_;
    const render::UiFonts& fonts_;
    const PaperSize paper_;
    const Vec2 size_;
    const std::string title_;
    const raft::Language language_;
    std::vector<Figure> pages_{};
    std::size_t section_start_ = 0;
    float y_ = 0;
};

// Returns "Variant B", or "" if the exam has one variant.
std::string VariantName(const Exam& exam, std::size_t variant) {
    if (exam.variants.size() == 1) return "";
    return raft::FormatText(_("Variant {letter}"), {{"letter", LetterAt(variant)}})
        .In(exam.plan.language);
}

void AddExamHeading(Block& block, const Exam& exam, std::size_t variant) {
    const raft::Language language = exam.plan.language;
    block.Paragraph(VariantTitle(exam, variant), kTitleStyle);
    block.Skip(30);
    const float half_width = block.width() / 2;
    for (const auto& [x, label] :
         {std::pair(0.0F, _("Name:")), std::pair(half_width, _("Student ID:"))}) {
        block.Label(x, label.In(language), kBodyStyle);
        const float line_start_x =
            x + block.canvas().MeasureText(label.In(language), kBodyStyle).x + 10;
        const float y = block.height() + kBodyStyle.size;
        block.canvas().Line({line_start_x, y}, {x + half_width - 24, y}, kLineStroke);
    }
    block.Skip(48);
    block.Paragraph(exam.instructions, kBodyStyle);
    block.Skip(8);
    block.Paragraph(kMarkingInstructions.In(language), kBodyStyle);
    block.Skip(8);
    block.Paragraph(TotalPointsText(exam).In(language), kBodyStyle);
}

void AddChoices(Block& block, const Question& question) {
    constexpr float kTextLeft = 58;
    DisplayList& canvas = block.canvas();
    float max_width = 0;
    for (const auto& choice : question.choices) {
        max_width =
            std::max(max_width, canvas.MeasureText(choice.text.In(block.language()), kBodyStyle).x);
    }
    const Vec2 cell{kTextLeft + max_width + 36, 34};
    const auto draw_mark = [&](std::size_t i, Vec2 center) {
        if (question.allows_multiple_selection) {
            canvas.StrokeRect(Rect{center, center}.Inset(-10), 0, kLineStroke);
        } else {
            canvas.Arc(center, 10, {}, kLineStroke);
        }
        canvas.Text(center + Vec2{17, 0}, LetterAt(i) + ")", kBoldStyle);
    };
    if (kIndent + cell.x > block.width()) {  // Long choices are wrapped.
        for (std::size_t i = 0; i < question.choices.size(); ++i) {
            block.Skip(5);
            draw_mark(i, {kIndent + 10, block.height() + kBodyStyle.size / 2});
            block.Paragraph(question.choices[i].text.In(block.language()), kBodyStyle,
                            kIndent + kTextLeft);
        }
        return;
    }
    block.Grid(question.choices.size(), cell, kIndent, [&](std::size_t i, Vec2 corner) {
        draw_mark(i, corner + Vec2{10, cell.y / 2});
        canvas.Text(corner + Vec2{kTextLeft, cell.y / 2},
                    question.choices[i].text.In(block.language()), kBodyStyle);
    });
}

// Adds the number and the points of a question, followed by `text`.
void AddNumbered(Block& block, std::size_t number, const Question& question,
                 const std::string& text, const TextStyle& style) {
    block.Label(kIndent - 10, std::to_string(number) + ".", Aligned(kBoldStyle, Align::kRight));
    block.Paragraph("(" + PointsText(question.points).In(block.language()) + ") " + text, style,
                    kIndent);
}

void AddFigure(Block& block, const ServerTable& table, Canvas& metrics) {
    if (table.rows.empty()) return;
    const auto figure = TableDrawing(metrics, table, block.language());
    const Vec2 size = figure->Bounds().max;
    const float scale = std::min(1.0F, (block.width() - kIndent) / size.x);
    figure->DrawOn(block.canvas(), {kIndent, block.height() + 4}, scale);
    block.Skip(size.y * scale + 14);
}

void AddGroup(PageFlow& flow, const QuestionGroup& group, Canvas& metrics) {
    constexpr float kSpace = 26;
    const auto add_question = [&](Block& block, std::size_t i) {
        if (i == 0 && !group.introduction.empty()) {
            block.Paragraph(group.introduction, kBoldStyle);
            AddFigure(block, group.figure, metrics);
            block.Skip(kSpace / 2);
        }
        const Question& question = group.questions[i];
        AddNumbered(block, group.first_number + i, question, question.text.In(block.language()),
                    kBodyStyle);
        AddFigure(block, question.figure, metrics);
        AddChoices(block, question);
    };
    // The heading must not be alone on its page.
    if (group.questions.size() > 1 && group.first_number > 1)
        flow.KeepTogether(kSpace, group.questions.size(), add_question);
    for (std::size_t i = 0; i < group.questions.size(); ++i)
        flow.Add(kSpace, [&](Block& block) { add_question(block, i); });
}

// Moves what the questions of `group` share to its introduction. REQUIRES: it has several.
void Introduce(QuestionGroup& group, raft::Language language) {
    raft::LocalizedText introduction = raft::FormatText(
        group.questions.size() == 2 ? _("Questions {first} and {last} refer to this figure.")
                                    : _("Questions {first} to {last} refer to this figure."),
        {{"first", group.first_number}, {"last", group.first_number + group.questions.size() - 1}});
    const std::string sentence = kWholeClusterSentence.In(language);
    const bool shares_sentence = std::ranges::all_of(
        group.questions,
        [&](const Question& question) { return question.text.In(language).starts_with(sentence); });
    if (shares_sentence)
        introduction = raft::sim::JoinSentences(introduction, kWholeClusterSentence);
    group.introduction = introduction.In(language);
    for (Question& question : group.questions) {
        question.figure = {};
        if (!shares_sentence) continue;
        const std::string rest = question.text.In(language).substr(sentence.size());
        question.text = raft::LocalizedText(std::string(raft::Trim(rest)));
    }
}

// Returns the letters of the correct choices: "B", or "A C".
std::string AnswerLetters(const Question& question) {
    std::string letters;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        if (question.choices[i].is_correct) letters += (letters.empty() ? "" : " ") + LetterAt(i);
    }
    return letters;
}

void AddAnswerGrid(Block& block, const std::vector<Question>& questions) {
    Vec2 cell{156, 34};
    for (const Question& question : questions) {
        const float width = block.canvas().MeasureText(AnswerLetters(question), kBoldStyle).x;
        cell.x = std::max(cell.x, 66 + width);
    }
    block.Grid(questions.size(), cell, 0, [&](std::size_t i, Vec2 corner) {
        DisplayList& canvas = block.canvas();
        canvas.StrokeRect(Rect{corner, corner + cell}.Inset(-0.5F), 0, kLineStroke);
        canvas.Text(corner + Vec2{46, cell.y / 2}, std::to_string(i + 1) + ".",
                    Aligned(kSmallStyle, Align::kRight));
        canvas.Text(corner + Vec2{56, cell.y / 2}, AnswerLetters(questions[i]), kBoldStyle);
    });
}

void AddExplanation(Block& block, std::size_t number, const Question& question) {
    const auto drawn = DrawKeyFigure(question, block.language());
    AddNumbered(block, number, question, AnswerText(question, block.language()), kBoldStyle);
    if (!question.explanation.empty())
        block.Paragraph(question.explanation.In(block.language()), kBodyStyle, kIndent);
    if (!drawn.ok()) {
        block.Paragraph(drawn.error().In(block.language()), kSmallStyle, kIndent);
    } else if (const std::optional<Figure>& figure = drawn.value()) {
        const Rect area = figure->drawing->area();
        // Many rings would not fit on one page with their explanation.
        constexpr float kHeightMaxMm = 165;
        const float scale =
            kUnitsPerMillimetre * std::min(static_cast<float>(figure->width_mm) / area.width(),
                                           kHeightMaxMm / area.height());
        figure->drawing->DrawOn(block.canvas(),
                                Vec2{kIndent, block.height() + 8} - area.min * scale, scale);
        block.Skip(area.height() * scale + 16);
    }
    if (question.scenario_id.empty()) return;
    block.Paragraph("raftarium " + question.scenario_id, {kSecondaryTextColor, 21, FontKind::kMono},
                    kIndent);
}

}  // namespace
}  // namespace exam_layout

ExamPainter::ExamPainter(raft::Language language)
    : language_(language),
      imgui_({100, 100}, false),
      draw_list_(ImGui::GetDrawListSharedData()),
      metrics_(draw_list_, imgui_.fonts()) {}

std::string_view ExamPainter::MissingGlyph(std::string_view text) {
    ImFont* const font = imgui_.fonts().semibold;
    for (const raft::Utf8Char& character : raft::Utf8Chars(text)) {
        const bool has_glyph = font != nullptr &&
                               character.code_point <= IM_UNICODE_CODEPOINT_MAX &&
                               font->IsGlyphInFont(static_cast<ImWchar>(character.code_point));
        if (!has_glyph && character.code_point > 0x7E) return character.bytes;
    }
    return {};
}

Figure ExamPainter::DrawTable(const raft::course::ServerTable& table) {
    Figure figure{.drawing = std::make_shared<render::DisplayList>(metrics_),
                  .alt_text = table.description.In(language_)};
    imgui_.Frame([&] {
        const auto drawing = exam_layout::TableDrawing(metrics_, table, language_);
        const render::Vec2 size = drawing->Bounds().max;
        const render::Rect area{{-6, -4}, {std::ceil(size.x) + 6, std::ceil(size.y) + 6}};
        figure.drawing->FillRect(area, 0, {255, 255, 255});
        drawing->DrawOn(*figure.drawing);
        figure.drawing->set_area(area);
        figure.width_mm = area.width() / exam_layout::kUnitsPerMillimetre;
    });
    return figure;
}

std::vector<Figure> ExamPainter::DrawQuestions(const raft::course::Exam& exam, PaperSize paper) {
    using namespace exam_layout;
    PageFlow flow(metrics_, imgui_.fonts(), paper, exam.plan.title, language_);
    imgui_.Frame([&] {
        for (std::size_t variant = 0; variant < exam.variants.size(); ++variant) {
            flow.Add(0, [&](Block& block) { AddExamHeading(block, exam, variant); });
            for (const QuestionGroup& group : GroupByFigure(exam.variants[variant], language_))
                AddGroup(flow, group, metrics_);
            if (exam.variants.size() > 1 && flow.section_pages() % 2 == 1) {
                flow.NewPage();
                flow.Add(0, [&](Block& block) {
                    block.Paragraph(_("This page is intentionally blank.").In(language_),
                                    kSmallStyle);
                });
            }
            flow.EndSection(VariantName(exam, variant));
        }
    });
    return flow.TakePages();
}

std::vector<Figure> ExamPainter::DrawKey(const raft::course::Exam& exam, PaperSize paper,
                                         const std::string& command) {
    using namespace exam_layout;
    PageFlow flow(metrics_, imgui_.fonts(), paper, KeyTitle(exam.plan.title, language_), language_);
    imgui_.Frame([&] {
        for (std::size_t variant = 0; variant < exam.variants.size(); ++variant) {
            flow.Add(0, [&](Block& block) {
                block.Paragraph(KeyTitle(VariantTitle(exam, variant), language_), kTitleStyle);
                block.Paragraph(command, {kSecondaryTextColor, 21, FontKind::kMono});
                block.Skip(16);
                AddAnswerGrid(block, exam.variants[variant]);
                block.Skip(16);
                block.Paragraph(TotalPointsText(exam).In(language_), kBodyStyle);
                if (exam.plan.generated_count == 0) return;
                block.Paragraph(_("The command below an explanation opens the same situation as "
                                  "an interactive exercise.")
                                    .In(language_),
                                kSmallStyle);
            });
            std::size_t number = 0;
            for (const Question& question : exam.variants[variant]) {
                flow.Add(16, [&](Block& block) { AddExplanation(block, ++number, question); });
            }
            flow.EndSection(VariantName(exam, variant));
        }
    });
    return flow.TakePages();
}

Result<std::optional<Figure>> DrawKeyFigure(const raft::course::Question& question,
                                            raft::Language language) {
    std::string text;
    std::size_t panel_count = 0;
    raft::sim::History history;
    bool has_entries = false;
    for (const raft::sim::Command& command : question.key_run) {
        (void)history.Do(command);  // `DrawFigure` reports a failure.
        history.ClearEvents();
        for (const raft::sim::Server& server : history.cluster().servers())
            has_entries = has_entries || server.node().log().last_index() > 0;
        text += command.Is<raft::sim::Say>()
                    ? Print(raft::sim::SetBookmark{std::to_string(++panel_count)})
                    : Print(command);
        text += '\n';
    }
    if (panel_count == 0) return std::optional<Figure>();
    const auto omitted = [](const raft::LocalizedText& reason) {
        return Error{raft::FormatText(_("The figure of this run is omitted: {reason}."),
                                      {{"reason", reason}})};
    };
    auto script = session::LoadScriptText("key", text);
    if (!script.ok()) return omitted(script.error());
    session::Run run(std::move(script.value()));
    views::UiState ui;
    ui.language = language;
    const session::ImguiContextScope scope;
    FigureOptions options{
        .views = {has_entries ? views::ViewById("logs") : views::ViewById("ring")},
        .times = {{.kind = session::TimeSpec::Kind::kBookmark}},
        .hides_messages = true,
        .width_mm = 160};
    // As in a summary, the rings then share one banner for the changed rule.
    if (!has_entries) options.hidden_parts.push_back(raft::sim::ScreenPart::kLegend);
    auto figure = DrawFigure(run, ui, options);
    if (!figure.ok()) return omitted(figure.error());
    return std::optional(std::move(figure.value()));
}

std::vector<QuestionGroup> GroupByFigure(const std::vector<raft::course::Question>& questions,
                                         raft::Language language) {
    std::vector<QuestionGroup> groups;
    for (std::size_t i = 0; i < questions.size(); ++i) {
        const raft::course::ServerTable& figure = questions[i].figure;
        const bool is_same_figure =
            i > 0 && !figure.rows.empty() &&
            figure.description.In(language) == groups.back().figure.description.In(language);
        if (!is_same_figure) groups.push_back({.first_number = i + 1, .figure = figure});
        groups.back().questions.push_back(questions[i]);
    }
    for (QuestionGroup& group : groups) {
        if (group.questions.size() > 1) exam_layout::Introduce(group, language);
    }
    return groups;
}

raft::LocalizedText PointsText(std::size_t points) {
    return raft::FormatText(points == 1 ? _("1 point") : _("{n} points"), {{"n", points}});
}

raft::LocalizedText TotalPointsText(const raft::course::Exam& exam) {
    std::size_t total = 0;
    for (const raft::course::Question& question : exam.variants.front()) total += question.points;
    return raft::FormatText(_("Total: {points}."), {{"points", PointsText(total)}});
}

std::string AnswerText(const raft::course::Question& question, raft::Language language) {
    std::string answer;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        if (!question.choices[i].is_correct) continue;
        answer += (answer.empty() ? "" : "; ") + raft::course::LetterAt(i) + ") " +
                  question.choices[i].text.In(language);
    }
    return answer;
}

std::string KeyTitle(const std::string& title, raft::Language language) {
    return raft::FormatText(_("Answer key: {title}"), {{"title", raft::LocalizedText(title)}})
        .In(language);
}

std::string VariantTitle(const raft::course::Exam& exam, std::size_t variant) {
    const std::string name = exam_layout::VariantName(exam, variant);
    return name.empty() ? exam.plan.title : exam.plan.title + " · " + name;
}

}  // namespace app::exports
