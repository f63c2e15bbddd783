// A generated question, and the figure that goes with it.
//
// Two functions generate questions, and both take the answer from a run of the protocol:
// `MakeQuestion` (practice.h) and `QuizAbout` (quiz.h).
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/protocol/types.h"

namespace raft::course {

// In a `ServerTable`, the value of a variable that the server does not have.
inline constexpr const char* kNoValue = "–";

// The figure of a question: one row per server, with some of its variables and its log.
struct ServerTable {
    struct LogCell {
        Term term = 0;
        std::string command{};  // Such as "x=4"; empty if the question does not depend on it.
    };
    struct Row {
        std::string server{};                 // "S3".
        std::vector<LocalizedText> values{};  // One per column.
        std::vector<LogCell> log{};
    };

    std::vector<LocalizedText> columns{};  // Headings, such as "currentTerm".
    std::vector<Row> rows{};               // Empty if the question has no figure.
};

// A question has an interactive form, a multiple-choice form, or both. In that case they share the
// situation and the answer.
struct Question {
    struct Choice {
        LocalizedText text{};    // "I reject, but move to term 5".
        LocalizedText detail{};  // The reason that goes with it, if any: "my log is longer".
        bool is_correct = false;

        bool operator==(const Choice&) const = default;
    };

    // ---- The interactive form: an exercise ----
    //
    // These are empty for a question about a message, which is asked within a lesson.

    std::string topic{};  // "who-can-win".
    LocalizedText title{};
    std::string lesson_number{};  // Of the lesson that teaches the rule in question.
    std::string scenario_id{};    // The id that opens `script`: "practice:who-can-win:7:2".
    // A lesson for `ParseScript` that sets up the situation, asks, and refutes each wrong answer.
    std::string script{};

    // ---- The multiple-choice form: an exam item, or a "be the server" page ----
    //
    // There is none if `choices` is empty.

    LocalizedText text{};
    // With `text`, states everything that the answer depends on. Empty for a question about a
    // message, whose cluster is on the screen.
    ServerTable figure{};
    std::vector<Choice> choices{};  // At least one is correct.
    // "Select all that apply"; otherwise exactly one is correct.
    bool allows_multiple_selection = false;
    LocalizedText explanation{};
    // The answer hardly depends on the cluster's state, so a lesson asks it once per `explanation`.
    bool is_situation_independent = false;
};

}  // namespace raft::course
