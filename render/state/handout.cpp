// Converts a handout to the plan of an exam, and to the command that has the same plan.

#include "render/state/handout.h"

#include "render/state/export_options.h"

namespace render::views {

using raft::course::ExamPlan;

std::string KeyPathOf(const std::string& exam_path, ExamFormat format) {
    if (!SpecOf(format).has_key_file) return "";
    const std::string extension(SpecOf(format).extension);
    return exam_path.substr(0, exam_path.size() - extension.size()) + "-key" + extension;
}

std::string ExamFlagsOf(const ExamPlan& plan) {
    std::string flags =
        " --seed " + std::to_string(plan.seed) + " --count " + std::to_string(plan.generated_count);
    if (plan.generated_count == 0) return flags;
    flags += " --variants " + std::to_string(plan.variant_count) + " --level " +
             std::to_string(plan.difficulty_level);
    if (plan.topics == raft::course::AllExamTopics()) return flags;
    const char* separator = " --topics ";
    for (const raft::course::ExamTopic& topic : plan.topics) {
        flags.append(separator).append(RowOf(topic.exercise).id);
        if (topic.points != 1) flags += "=" + std::to_string(topic.points);
        separator = ",";
    }
    return flags;
}

ExamPlan PlanOf(const Handout& handout) {
    ExamPlan plan{.title = kDefaultExamTitle.In(handout.language),
                  .generated_count = 0,
                  .seed = handout.seed,
                  .language = handout.language};
    if (!handout.script_text.empty()) return plan;
    plan.topics = handout.topics;
    plan.generated_count = handout.question_count;
    plan.variant_count = handout.variant_count;
    plan.difficulty_level = handout.difficulty_level;
    return plan;
}

std::string ExamCommandOf(const Handout& handout) {
    const std::string script =
        handout.script_text.empty() ? "" : " " + FileArgument(handout.script_path());
    return "raftarium exam" + script + " -o " + FileArgument(handout.exam_path()) +
           ExamFlagsOf(PlanOf(handout)) + " --lang " + std::string(CodeOf(handout.language));
}

}  // namespace render::views
