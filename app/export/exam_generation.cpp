// Generates the exam of a handout, and packs it for a download.

#include "app/export/exam_generation.h"

#include <utility>

#include "app/export/exam_source.h"
#include "app/export/own_questions.h"
#include "app/export/zip_archive.h"
#include "app/session/scripts/scenarios.h"

namespace app::exports {

std::string CommandForKey(const raft::course::ExamPlan& plan) {
    if (plan.generated_count == 0) return "Raftarium " RAFTARIUM_VERSION;
    return "raftarium exam -o exam.pdf" + views::ExamFlagsOf(plan) +
           " # version " RAFTARIUM_VERSION;
}

Result<raft::course::Exam> GenerateExam(const raft::course::ExamPlan& plan,
                                        const raft::course::ExamProgress& progress,
                                        const MsgId& too_few_questions) {
    std::size_t current_question = 0;
    auto exam = raft::course::MakeExam(plan, [&](std::size_t done_count) {
        current_question = done_count;
        return progress(done_count);
    });
    if (exam) return *std::move(exam);
    const auto& row =
        RowOf(plan.topics[current_question % plan.question_count() % plan.topics.size()].exercise);
    return Error{raft::FormatText(too_few_questions, {{"topic", row.id}, {"title", row.title}})};
}

Result<raft::course::Exam> ExamOf(const views::Handout& handout) {
    raft::course::ExamPlan plan = PlanOf(handout);
    if (!handout.script_text.empty()) {
        const auto loaded = session::LoadScriptText(views::WithoutFolder(handout.script_path()),
                                                    handout.script_text);
        if (!loaded.ok()) return Error{loaded.error()};
        auto questions = ReadOwnQuestions(loaded.value().script, plan.language);
        if (!questions.ok()) return Error{questions.error()};
        plan.own_questions = std::move(questions.value());
    }
    return GenerateExam(plan, NeverCancel,
                        _("The topic \"{title}\" has too few distinct questions. Ask fewer "
                          "questions, or select more topics."));
}

Result<std::string> EncodeHandoutZip(views::Handout handout) {
    handout.stem = views::WithoutFolder(handout.stem);
    const auto exam = ExamOf(handout);
    if (!exam.ok()) return Error{exam.error()};
    const std::string path = handout.exam_path();
    const ExamSource source = MarkdownSourceOf(exam.value(),
                                               {.exam_path = path,
                                                .key_path = KeyPathOf(path, handout.format),
                                                .command = CommandForKey(exam.value().plan)},
                                               NeverCancel);
    std::vector<ZipEntry> entries;
    for (const OutputFile& file : source.documents) entries.push_back({file.path, file.bytes});
    for (const auto& [folder, figures] : source.figures_by_folder) {
        for (const OutputFile& file : figures) entries.push_back({file.path, file.bytes});
    }
    if (!handout.script_text.empty())
        entries.push_back({handout.script_path(), handout.script_text});
    return EncodeZip(entries);
}

}  // namespace app::exports
