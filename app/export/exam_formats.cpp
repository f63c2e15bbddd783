// Writes exams as JSON, Moodle XML, QTI 1.2 and QTI 2.1. The XML uses only what the importers of
// Moodle, Canvas and TAO understand; the comments name their requirements.

#include "app/export/exam_formats.h"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>
#include <vector>

#include "app/export/exam_drawing.h"
#include "app/export/figure_files.h"
#include "app/export/image.h"
#include "app/export/zip_archive.h"
#include "app/os/json_line.h"
#include "app/session/scripts/packed_text.h"
#include "raft/base/text.h"
#include "raft/course/practice/script_draft.h"
#include "render/widgets/svg_canvas.h"

namespace app::exports {

namespace exam_encoding {
namespace {

using raft::Language;
using raft::course::Exam;
using raft::course::LetterAt;
using raft::course::Question;
using raft::course::ServerTable;
using raft::course::practice::FormatLine;
using render::EscapeXml;

// ---- JSON ----

Json TextsJson(const std::vector<raft::LocalizedText>& texts, Language language) {
    Json array = Json::array();
    for (const raft::LocalizedText& text : texts) array.push_back(text.In(language));
    return array;
}

Json TableJson(const ServerTable& table, Language language, ExamPainter& painter) {
    if (table.rows.empty()) return nullptr;
    Json rows = Json::array();
    for (const ServerTable::Row& row : table.rows) {
        Json log = Json::array();
        for (const ServerTable::LogCell& cell : row.log) {
            log.push_back({{"term", cell.term}});
            if (!cell.command.empty()) log.back()["command"] = cell.command;
        }
        rows.push_back({{"server", row.server},
                        {"values", TextsJson(row.values, language)},
                        {"log", std::move(log)}});
    }
    return {{"columns", TextsJson(table.columns, language)},
            {"first_index", table.first_index},
            {"rows", std::move(rows)},
            {"description", table.description.In(language)},
            {"svg", SvgOf(painter.DrawTable(table))}};
}

Json QuestionJson(const Question& question, Language language, ExamPainter& painter) {
    Json choices = Json::array();
    Json answer = Json::array();
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        choices.push_back(
            {{"label", LetterAt(i)}, {"text", question.choices[i].text.In(language)}});
        if (question.choices[i].is_correct) answer.push_back(LetterAt(i));
    }
    return {{"topic", question.topic},
            {"exercise", question.scenario_id},
            {"points", question.points},
            {"question", question.text.In(language)},
            {"figure", TableJson(question.figure, language, painter)},
            {"multiple", question.allows_multiple_selection},
            {"choices", std::move(choices)},
            {"answer", std::move(answer)},
            {"explanation", question.explanation.In(language)}};
}

// ---- Shared by Moodle and QTI ----

constexpr std::string_view kXmlDeclaration = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

// Returns a prefix for identifiers and file names. An importer may replace what it has imported
// under the same identifier, so it differs between exams. Students can see it, so it hashes only
// what they see anyway.
std::string IdOfExam(const Exam& exam) {
    const Language language = exam.plan.language;
    std::uint64_t hash = raft::Fnv1a(exam.plan.title);
    for (const Question& question : exam.variants.front()) {
        hash = raft::Fnv1a(question.text.In(language) + question.figure.description.In(language),
                           hash);
    }
    return "raft" + std::to_string(hash % 10'000'000'000);
}

// Returns the number of question `index`, with leading zeros so that names sort correctly.
std::string PaddedNumber(const Exam& exam, std::size_t index) {
    const std::string number = std::to_string(index + 1);
    return std::string(std::to_string(exam.plan.question_count()).size() - number.size(), '0') +
           number;
}

// A question as a learning management system shows it.
struct WebQuestion {
    std::string id{};
    std::string name{};   // XML-escaped: the number and the topic.
    std::string xhtml{};  // Paragraphs with the text, the figure and the instructions.
    std::string png{};    // The contents of the file ID.png; empty if there is no figure.
};

// Returns `text` as an HTML paragraph. Browsers choose fonts and voices by its language.
std::string HtmlParagraph(const raft::LocalizedText& text, Language language) {
    return "<p lang=\"" + std::string(raft::CodeOf(language)) + "\">" +
           EscapeXml(text.In(language)) + "</p>";
}

// `image_folder` precedes the figure's file name in its URL. `language_attribute` is "lang" for
// HTML, and "xml:lang" for the XHTML of QTI 2.1.
WebQuestion MakeWebQuestion(const Exam& exam, std::size_t variant, std::size_t index,
                            const std::string& image_folder, const std::string& language_attribute,
                            ExamPainter& painter) {
    constexpr std::size_t kFigureColorsMax = 64;
    const Question& question = exam.variants[variant][index];
    const Language language = exam.plan.language;
    const std::string number =
        PaddedNumber(exam, index) + (exam.variants.size() > 1 ? LetterAt(variant) : "");
    const std::string id = IdOfExam(exam) + "_" + number;
    const std::string lang =
        language_attribute + "=\"" + std::string(raft::CodeOf(language)) + "\"";
    WebQuestion web_question{
        .id = id,
        .name = EscapeXml(number + " " + question.title.In(language)),
        .xhtml = "<p " + lang + ">" + EscapeXml(question.text.In(language)) + "</p>\n"};
    if (!question.figure.rows.empty()) {
        Figure figure = painter.DrawTable(question.figure);
        // In Moodle, the class img-fluid shrinks a figure to the width of a phone.
        web_question.xhtml += FormatLine(
            "<p {lang}><img src=\"{src}.png\" alt=\"{alt}\" width=\"{width}\" "
            "class=\"img-fluid\"/></p>\n",
            {{"lang", lang},
             {"src", image_folder + id},
             {"alt", EscapeXml(question.figure.description.In(language))},
             {"width", std::lround(figure.width_mm / 25.4 * 96 * 1.1)}});
        // Figures are encoded at 300 dpi. Half of that, with a small palette, keeps a large exam
        // below PHP's default upload limit of 2 MB.
        figure.width_mm /= 2;
        web_question.png =
            ReducePngColors(EncodeFigure(figure, FigureFormat::kPng), kFigureColorsMax);
    }
    const std::string instructions =
        raft::course::ExamInstructions(!question.figure.rows.empty()).In(language);
    web_question.xhtml += "<p " + lang + "><small>" + EscapeXml(instructions) + "</small></p>\n";
    return web_question;
}

// ---- Moodle XML ----

// `path` is a list of names. It has no "$course$/top/" prefix, so Moodle uses the question bank
// that the teacher imports into.
std::string MoodleCategory(const std::vector<std::string>& path) {
    std::string text;
    for (const std::string& name : path) {
        // A doubled slash is a literal one, and must not touch a separator.
        if (!text.empty()) text += text.ends_with('/') ? " /" : "/";
        for (const char c : name) text.append(c == '/' ? 2 : 1, c);
    }
    return "<question type=\"category\"><category><text>" + EscapeXml(text) +
           "</text></category></question>\n";
}

// Returns the choice's share of the mark in percent. Selecting every choice of a question with
// several answers scores 0. Moodle accepts only certain shares, among them 1/n for n up to 10.
std::string MoodleFraction(const Question& question, const Question::Choice& choice) {
    if (!question.allows_multiple_selection) return choice.is_correct ? "100" : "0";
    const auto same_verdict_count =
        std::ranges::count(question.choices, choice.is_correct, &Question::Choice::is_correct);
    const std::string digits =
        std::to_string((10'000'000 + same_verdict_count / 2) / same_verdict_count);
    return (choice.is_correct ? "" : "-") + digits.substr(0, digits.size() - 5) + "." +
           digits.substr(digits.size() - 5);
}

std::string MoodleQuestion(const Question& question, const WebQuestion& web_question,
                           Language language) {
    const auto html_text = [&](const raft::LocalizedText& text) {
        return EscapeXml(HtmlParagraph(text, language));
    };
    std::string answers;
    for (const Question::Choice& choice : question.choices) {
        answers += FormatLine(
            "  <answer fraction=\"{fraction}\" format=\"html\"><text>{text}</text></answer>\n",
            {{"fraction", MoodleFraction(question, choice)}, {"text", html_text(choice.text)}});
    }
    const std::string file =
        FormatLine("    <file name=\"{id}.png\" path=\"/\" encoding=\"base64\">{png}</file>\n",
                   {{"id", web_question.id}, {"png", session::EncodeBase64(web_question.png)}});
    return FormatLine(
        R"(<question type="multichoice">
  <name><text>{name}</text></name>
  <questiontext format="html">
    <text>{html}</text>
{file}  </questiontext>
  <generalfeedback format="html"><text>{explanation}</text></generalfeedback>
  <defaultgrade>{points}</defaultgrade>
  <single>{single}</single>
  <shuffleanswers>false</shuffleanswers>
  <answernumbering>ABCD</answernumbering>
{answers}</question>
)",
        {{"name", web_question.name},
         {"html", EscapeXml(web_question.xhtml)},
         {"file", web_question.png.empty() ? "" : file},
         {"points", question.points},
         {"explanation", html_text(question.explanation)},
         {"single", std::string(question.allows_multiple_selection ? "false" : "true")},
         {"answers", answers}});
}

// ---- QTI 1.2 ----

// Canvas takes the type and the points from these metadata fields, and recognizes general feedback
// by the name general_fb.
constexpr std::string_view kQti1Item = R"(<item ident="{id}" title="{name}" xml:lang="{language}">
<itemmetadata><qtimetadata>
  <qtimetadatafield>
    <fieldlabel>question_type</fieldlabel><fieldentry>{type}</fieldentry>
  </qtimetadatafield>
  <qtimetadatafield>
    <fieldlabel>points_possible</fieldlabel><fieldentry>{points}</fieldentry>
  </qtimetadatafield>
</qtimetadata></itemmetadata>
<presentation>
  {text}
  <response_lid ident="response1" rcardinality="{cardinality}"><render_choice shuffle="No">
{choices}  </render_choice></response_lid>
</presentation>
<resprocessing>
  <outcomes><decvar varname="SCORE" vartype="Decimal" minvalue="0" maxvalue="100"/></outcomes>
  <respcondition continue="Yes">
    <conditionvar><other/></conditionvar>
    <displayfeedback feedbacktype="Response" linkrefid="general_fb"/>
  </respcondition>
  <respcondition continue="No">
    <conditionvar>{condition}</conditionvar>
    <setvar action="Set" varname="SCORE">100</setvar>
  </respcondition>
</resprocessing>
<itemfeedback ident="general_fb"><flow_mat>{explanation}</flow_mat></itemfeedback>
</item>
)";

constexpr std::string_view kQti1Test =
    R"(<questestinterop xmlns="http://www.imsglobal.org/xsd/ims_qtiasiv1p2">
<assessment ident="{id}" title="{title}"><section ident="root_section">
{items}</section></assessment>
</questestinterop>
)";

// Must not mention QTI 2, or Canvas skips the conversion from QTI 1.2.
constexpr std::string_view kQti1Manifest =
    R"(<manifest xmlns="http://www.imsglobal.org/xsd/imscp_v1p1" identifier="{id}">
<metadata><schema>IMS Content</schema><schemaversion>1.1.3</schemaversion></metadata>
<organizations/>
<resources>
{resources}</resources>
</manifest>
)";

std::string Qti1Material(const std::string& html) {
    return "<material><mattext texttype=\"text/html\">" + EscapeXml(html) + "</mattext></material>";
}

std::string Qti1Item(const Question& question, const WebQuestion& web_question, Language language) {
    const bool is_multiple = question.allows_multiple_selection;
    std::string choices;
    std::string condition;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        choices += "    <response_label ident=\"" + LetterAt(i) + "\">" +
                   Qti1Material(HtmlParagraph(question.choices[i].text, language)) +
                   "</response_label>\n";
        const std::string is_selected =
            "<varequal respident=\"response1\">" + LetterAt(i) + "</varequal>";
        if (question.choices[i].is_correct) {
            condition += is_selected;
        } else if (is_multiple) {
            condition += "<not>" + is_selected + "</not>";
        }
    }
    return FormatLine(
        kQti1Item, {{"id", web_question.id},
                    {"name", web_question.name},
                    {"language", std::string(raft::CodeOf(language))},
                    {"type", std::string(is_multiple ? "multiple_answers_question"
                                                     : "multiple_choice_question")},
                    {"points", question.points},
                    {"text", Qti1Material(web_question.xhtml)},
                    {"cardinality", std::string(is_multiple ? "Multiple" : "Single")},
                    {"choices", choices},
                    {"condition", is_multiple ? "<and>" + condition + "</and>" : condition},
                    {"explanation", Qti1Material(HtmlParagraph(question.explanation, language))}});
}

// ---- QTI 2.1 ----

constexpr std::string_view kQti2Namespaces =
    R"(xmlns="http://www.imsglobal.org/xsd/imsqti_v2p1"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://www.imsglobal.org/xsd/imsqti_v2p1 )"
    "http://www.imsglobal.org/xsd/qti/qtiv2p1/imsqti_v2p1.xsd\"";

// TAO's item runner raises an error for an outcome without a default value.
constexpr std::string_view kQti2Item = R"(<assessmentItem {namespaces}
  identifier="{id}" title="{name}" xml:lang="{language}" adaptive="false" timeDependent="false">
<responseDeclaration identifier="RESPONSE" cardinality="{cardinality}" baseType="identifier">
  <correctResponse>{correct}</correctResponse>
</responseDeclaration>
<outcomeDeclaration identifier="SCORE" cardinality="single" baseType="float"
  normalMaximum="{points}">
  <defaultValue><value>0</value></defaultValue>
</outcomeDeclaration>
<outcomeDeclaration identifier="FEEDBACK" cardinality="single" baseType="identifier">
  <defaultValue><value>none</value></defaultValue>
</outcomeDeclaration>
<itemBody>
{xhtml}<choiceInteraction responseIdentifier="RESPONSE" shuffle="false" maxChoices="{most}">
{choices}</choiceInteraction>
</itemBody>
<responseProcessing>
  <responseCondition>
    <responseIf>
      <match><variable identifier="RESPONSE"/><correct identifier="RESPONSE"/></match>
      <setOutcomeValue identifier="SCORE"><baseValue baseType="float">{points}</baseValue>
      </setOutcomeValue>
    </responseIf>
  </responseCondition>
  <setOutcomeValue identifier="FEEDBACK"><baseValue baseType="identifier">general_fb</baseValue>
  </setOutcomeValue>
</responseProcessing>
<modalFeedback outcomeIdentifier="FEEDBACK" identifier="general_fb" showHide="show">
  <p>{explanation}</p>
</modalFeedback>
</assessmentItem>
)";

constexpr std::string_view kQti2Test = R"(<assessmentTest {namespaces}
  identifier="{id}" title="{title}">
<outcomeDeclaration identifier="SCORE" cardinality="single" baseType="float"/>
<testPart identifier="part" navigationMode="nonlinear" submissionMode="simultaneous">
<assessmentSection identifier="section" title="{title}" visible="false">
{items}</assessmentSection>
</testPart>
<outcomeProcessing>
  <setOutcomeValue identifier="SCORE"><sum><testVariables variableIdentifier="SCORE"/></sum>
  </setOutcomeValue>
</outcomeProcessing>
</assessmentTest>
)";

constexpr std::string_view kQti2Manifest =
    R"(<manifest xmlns="http://www.imsglobal.org/xsd/imscp_v1p1" identifier="{id}">
<metadata><schema>QTIv2.1 Package</schema><schemaversion>1.0.0</schemaversion></metadata>
<organizations/>
<resources>
{resources}</resources>
</manifest>
)";

std::string Qti2Item(const Question& question, const WebQuestion& web_question, Language language) {
    std::string choices;
    std::string correct_values;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        choices += "  <simpleChoice identifier=\"" + LetterAt(i) + "\">" +
                   EscapeXml(question.choices[i].text.In(language)) + "</simpleChoice>\n";
        if (question.choices[i].is_correct) correct_values += "<value>" + LetterAt(i) + "</value>";
    }
    return std::string(kXmlDeclaration) +
           FormatLine(kQti2Item,
                      {{"namespaces", std::string(kQti2Namespaces)},
                       {"id", web_question.id},
                       {"name", web_question.name},
                       {"language", std::string(raft::CodeOf(language))},
                       {"cardinality",
                        std::string(question.allows_multiple_selection ? "multiple" : "single")},
                       {"correct", correct_values},
                       {"points", question.points},
                       {"xhtml", web_question.xhtml},
                       {"most", question.allows_multiple_selection ? question.choices.size() : 1},
                       {"choices", choices},
                       {"explanation", EscapeXml(question.explanation.In(language))}});
}

// Adds the question's figure, if it has one, to `files`. Returns the manifest's element for it.
std::string AddQtiFigure(std::vector<ZipEntry>& files, const WebQuestion& web_question) {
    if (web_question.png.empty()) return "";
    files.push_back({web_question.id + ".png", web_question.png});
    return "  <file href=\"" + web_question.id + ".png\"/>\n";
}

// Returns the manifest's entry for the file ID.xml. `type` is its resource type.
std::string QtiResource(const std::string& type, const std::string& id,
                        const std::string& child_elements) {
    return FormatLine(
        "<resource identifier=\"{id}\" type=\"{type}\" href=\"{id}.xml\">\n"
        "  <file href=\"{id}.xml\"/>\n{more}</resource>\n",
        {{"type", type}, {"id", id}, {"more", child_elements}});
}

}  // namespace
}  // namespace exam_encoding

std::optional<std::string> EncodeExamJson(const raft::course::Exam& exam,
                                          const raft::course::ExamProgress& progress) {
    ExamPainter painter(exam.plan.language);
    Json variants = Json::array();
    std::size_t done_count = 0;
    for (const auto& variant : exam.variants) {
        Json questions = Json::array();
        for (const raft::course::Question& question : variant) {
            if (!progress(done_count++)) return std::nullopt;
            questions.push_back(exam_encoding::QuestionJson(question, exam.plan.language, painter));
        }
        const std::string name = raft::course::LetterAt(variants.size());
        variants.push_back({{"name", name}, {"questions", std::move(questions)}});
    }
    const Json json{{"title", exam.plan.title},
                    {"version", RAFTARIUM_VERSION},
                    {"seed", std::to_string(exam.plan.seed)},
                    {"level", exam.plan.difficulty_level},
                    {"language", raft::CodeOf(exam.plan.language)},
                    {"instructions", exam.instructions},
                    {"variants", std::move(variants)}};
    return ToJsonLine(json) + "\n";
}

std::optional<std::string> EncodeMoodleXml(const raft::course::Exam& exam,
                                           const raft::course::ExamProgress& progress) {
    using namespace exam_encoding;
    ExamPainter painter(exam.plan.language);
    // Moodle merges categories of the same name, and random questions would then mix two exams.
    const std::string category = exam.plan.title + " (" + IdOfExam(exam) + ")";
    std::string xml = std::string(kXmlDeclaration) + "<quiz>\n" + MoodleCategory({category});
    std::size_t done_count = 0;
    for (std::size_t index = 0; index < exam.plan.question_count(); ++index) {
        if (exam.variants.size() > 1) {
            // Moodle gives a random question one mark, so the teacher must enter the points.
            const std::string points =
                PointsText(exam.variants.front()[index].points).In(exam.plan.language);
            xml += MoodleCategory({category, PaddedNumber(exam, index) + " (" + points + ")"});
        }
        for (std::size_t variant = 0; variant < exam.variants.size(); ++variant) {
            if (!progress(done_count++)) return std::nullopt;
            xml += MoodleQuestion(
                exam.variants[variant][index],
                MakeWebQuestion(exam, variant, index, "@@PLUGINFILE@@/", "lang", painter),
                exam.plan.language);
        }
    }
    return xml + "</quiz>\n";
}

std::optional<std::string> EncodeQti1Package(const raft::course::Exam& exam,
                                             const raft::course::ExamProgress& progress) {
    using namespace exam_encoding;
    ExamPainter painter(exam.plan.language);
    std::vector<ZipEntry> files = {{"imsmanifest.xml", ""}};
    std::string resources;
    std::size_t done_count = 0;
    for (std::size_t variant = 0; variant < exam.variants.size(); ++variant) {
        std::string items;
        std::string figures;
        for (std::size_t index = 0; index < exam.variants[variant].size(); ++index) {
            if (!progress(done_count++)) return std::nullopt;
            const WebQuestion web_question =
                MakeWebQuestion(exam, variant, index, "", "lang", painter);
            items += Qti1Item(exam.variants[variant][index], web_question, exam.plan.language);
            figures += AddQtiFigure(files, web_question);
        }
        const std::string id = IdOfExam(exam) + "_test" + LetterAt(variant);
        files.push_back(
            {id + ".xml",
             std::string(kXmlDeclaration) +
                 FormatLine(kQti1Test, {{"id", id},
                                        {"title", EscapeXml(VariantTitle(exam, variant))},
                                        {"items", items}})});
        resources += QtiResource("imsqti_xmlv1p2", id, figures);
    }
    files.front().bytes =
        std::string(kXmlDeclaration) +
        FormatLine(kQti1Manifest, {{"id", IdOfExam(exam)}, {"resources", resources}});
    return EncodeZip(files);
}

std::optional<std::string> EncodeQti2Package(const raft::course::Exam& exam,
                                             const raft::course::ExamProgress& progress) {
    using namespace exam_encoding;
    ExamPainter painter(exam.plan.language);
    std::vector<ZipEntry> files = {{"imsmanifest.xml", ""}};
    std::string resources;
    for (std::size_t variant = 0; variant < exam.variants.size(); ++variant) {
        std::string items;
        std::string dependencies;
        for (std::size_t index = 0; index < exam.plan.question_count(); ++index) {
            if (!progress(variant * exam.plan.question_count() + index)) return std::nullopt;
            const WebQuestion web_question =
                MakeWebQuestion(exam, variant, index, "", "xml:lang", painter);
            files.push_back({web_question.id + ".xml", Qti2Item(exam.variants[variant][index],
                                                                web_question, exam.plan.language)});
            resources += QtiResource("imsqti_item_xmlv2p1", web_question.id,
                                     AddQtiFigure(files, web_question));
            items += FormatLine("  <assessmentItemRef identifier=\"{id}\" href=\"{id}.xml\"/>\n",
                                {{"id", web_question.id}});
            dependencies += "  <dependency identifierref=\"" + web_question.id + "\"/>\n";
        }
        const std::string id = IdOfExam(exam) + "_test" + LetterAt(variant);
        files.push_back(
            {id + ".xml",
             std::string(kXmlDeclaration) +
                 FormatLine(kQti2Test, {{"namespaces", std::string(kQti2Namespaces)},
                                        {"id", id},
                                        {"title", EscapeXml(VariantTitle(exam, variant))},
                                        {"items", items}})});
        resources += QtiResource("imsqti_test_xmlv2p1", id, dependencies);
    }
    files.front().bytes =
        std::string(kXmlDeclaration) +
        FormatLine(kQti2Manifest, {{"id", IdOfExam(exam)}, {"resources", resources}});
    return EncodeZip(files);
}

}  // namespace app::exports
