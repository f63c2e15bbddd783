// Prints mock exams as JSON, for the independent checks of tests/exam/questions_test.sh.
//
// Usage: dump_exams COUNT en|zh
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <optional>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/practice/exam.h"

namespace {

using Json = nlohmann::json;
using raft::course::Question;
using raft::course::ServerTable;

Json TextsJson(const std::vector<raft::LocalizedText>& texts, raft::Language language) {
    Json array = Json::array();
    for (const raft::LocalizedText& text : texts) array.push_back(text.In(language));
    return array;
}

Json TableJson(const ServerTable& table, raft::Language language) {
    Json rows = Json::array();
    for (const ServerTable::Row& row : table.rows) {
        Json log = Json::array();
        for (const ServerTable::LogCell& cell : row.log)
            log.push_back({{"term", cell.term}, {"command", cell.command}});
        rows.push_back(
            {{"server", row.server}, {"values", TextsJson(row.values, language)}, {"log", log}});
    }
    return {{"columns", TextsJson(table.columns, language)}, {"rows", rows}};
}

Json QuestionJson(const Question& question, raft::Language language) {
    Json choices = Json::array();
    for (const Question::Choice& choice : question.choices)
        choices.push_back({{"text", choice.text.In(language)}, {"correct", choice.is_correct}});
    return {{"topic", question.topic},
            {"exercise", question.scenario_id},
            {"question", question.text.In(language)},
            {"figure", TableJson(question.figure, language)},
            {"multiple", question.allows_multiple_selection},
            {"choices", choices},
            {"explanation", question.explanation.In(language)}};
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test, as it should.
int main(int argc, char** argv) {
    const std::optional<raft::Language> language =
        argc == 3 ? raft::LanguageOf(argv[2]) : std::nullopt;
    if (!language) return 2;
    const std::uint64_t exam_count = std::strtoull(argv[1], nullptr, 10);
    Json questions = Json::array();
    for (std::uint64_t seed = 1; seed <= exam_count; ++seed) {
        for (const Question& question : raft::course::MakeMockExam(seed, {}).questions)
            questions.push_back(QuestionJson(question, *language));
    }
    std::puts(questions.dump().c_str());
    return 0;
}
