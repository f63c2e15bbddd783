// A handout: exam questions and their key, as the handout dialog describes them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/exam.h"

namespace render::views {

enum class ExamFormat : std::uint8_t { kPdf, kLatex, kMarkdown, kMoodle, kQti, kJson };

struct ExamFormatSpec {
    ExamFormat format{};
    const char* name = "";
    std::string_view extension{};
    bool has_key_file = false;  // Otherwise the questions and their answers are in one file.
};
// In the order of `ExamFormat`.
inline constexpr ExamFormatSpec kExamFormats[] = {
    {ExamFormat::kPdf, "PDF", ".pdf", true},          {ExamFormat::kLatex, "LaTeX", ".tex", true},
    {ExamFormat::kMarkdown, "Markdown", ".md", true}, {ExamFormat::kMoodle, "Moodle XML", ".xml"},
    {ExamFormat::kQti, "QTI (Canvas)", ".zip"},       {ExamFormat::kJson, "JSON", ".json"}};

[[nodiscard]] constexpr const ExamFormatSpec& SpecOf(ExamFormat format) {
    return kExamFormats[static_cast<std::size_t>(format)];
}

// Returns "quiz-key.pdf" for "quiz.pdf", or "" if the format has no key file.
// REQUIRES: `exam_path` ends with the format's extension, in any case.
[[nodiscard]] std::string KeyPathOf(const std::string& exam_path, ExamFormat format);

struct Handout {
    // The script that has the questions. If it is empty, they are generated from `topics`.
    std::string script_text{};
    // These are as in `ExamPlan`. A script ignores all but the last two.
    std::vector<raft::course::ExamTopic> topics = raft::course::AllExamTopics();
    std::size_t question_count = raft::course::kExamTopics.size();  // At least one per topic.
    std::size_t variant_count = 1;
    std::size_t difficulty_level = 2;
    std::uint64_t seed = 0;
    raft::Language language = raft::Language::kEnglish;

    ExamFormat format = ExamFormat::kPdf;
    std::string stem = "handout";  // The path of its files, without an extension.

    [[nodiscard]] std::string exam_path() const {
        return stem + std::string(SpecOf(format).extension);
    }
    [[nodiscard]] std::string script_path() const { return stem + ".raft"; }
    bool operator==(const Handout&) const = default;
};

// Returns the flags of `raftarium exam` that determine the generated questions, each after a space.
[[nodiscard]] std::string ExamFlagsOf(const raft::course::ExamPlan& plan);
// Returns the plan of `handout`, without the questions of its script.
// REQUIRES: it has a script or a topic.
[[nodiscard]] raft::course::ExamPlan PlanOf(const Handout& handout);
// Returns the `raftarium exam` command that writes the files of `handout`, for a POSIX shell in
// their folder. REQUIRES: as for `PlanOf`.
[[nodiscard]] std::string ExamCommandOf(const Handout& handout);

inline constexpr raft::MsgId kDefaultExamTitle = raft::_("Raft exam");

}  // namespace render::views
