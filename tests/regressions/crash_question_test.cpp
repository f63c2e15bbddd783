// Regression test: a question said that a crash loses one entry, but its key lost the whole log.
//
// The follower's log was still being repaired when its disk became slow, so none of it was durable.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <string>

#include "raft/course/practice/practice.h"

namespace raft::course::crash_question_test {

TEST_CASE("what a crash loses: only the entry that the question names is lost") {
    const Question question = MakeQuestion(Exercise::kWhatACrashLoses, 466871);
    REQUIRE(question.text.english().find("has just received entry") != std::string::npos);
    const auto key = std::ranges::find(question.choices, true, &Question::Choice::is_correct);
    REQUIRE(key != question.choices.end());
    std::string saved_log = "log [";
    const auto& log = question.figure.rows.front().log;
    for (std::size_t i = 0; i + 1 < log.size(); ++i)
        saved_log += (i == 0 ? "" : " ") + std::to_string(log[i].term);
    CHECK(key->text.english().ends_with(saved_log + "]"));
}

}  // namespace raft::course::crash_question_test
