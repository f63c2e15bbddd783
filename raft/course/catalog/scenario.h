// Metadata of the built-in lessons and scenarios, and the order in which they are taught.
//
// A scenario is a script whose leading comments describe it. A lesson is a scenario with a number.
//
//     # title: A leader crashes
//     # title-zh: 领导者崩溃
//     # covers: A1 forget-vote   (topics, bugs, and the misconceptions of practice.h)
//     # names: class             (only if the servers are named after pupils of a class)
//     # view: members            (the view that the dock shows)
//     # source: https://...      (the public report that it reproduces; listed by symptom)
//     # open: complete           (a saved run: the window runs it to its end, and pauses)
//     # example: yes             (slides that are not listed as a lecture of the user's)
//     # lesson: 1                (lessons only: the number in the course)
//     # exercise: yes            (only in a generated exercise)
//     # topic: election          (lessons only: the topic under which the course lists it)
//     # section: §5.2            (where the paper, or the dissertation, states its rule)
//     # taught-in: 8             (an exercise or a challenge: the lesson that teaches its rule)
//     # attempt-at: #ID          (a saved run: the link to the challenge in which it was made)
//     # core: yes                (only if it is on the core path)
//     # learned: The rule that it teaches, stated precisely (also learned-zh).
//     # in-code: The rule's formula, or a trap in implementing it (also in-code-zh).
//     # next: The question that leads to the next lesson (also next-zh).
//     # about: A description of one or two sentences, for the scenario list.
//     # A comment line without a field name continues it.
//     # about-zh: The same in Chinese.
//
// In a built-in lesson, a comment right above a page's last line says how a review asks about it:
//
//     # generator: whose-timer   (this kind of exercise is about the page's rule)
//     # review: A text that replaces the story before the page's question or task (also review-zh).
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/base/i18n.h"
#include "raft/course/catalog/run_kind.h"

namespace raft::sim {
struct Script;
}  // namespace raft::sim

namespace raft::course {

// A page of a lesson that a review can ask about.
struct ReviewedPage {
    int line_number = 0;  // Of the comment that marks it, from 1.
    // The id of a generator, or else one such as "lesson-4-2" for the page's own question or task.
    std::string exercise_kind{};
    LocalizedText introduction{};  // Empty if there is a generator.
};

// A script and its parsed header comments.
struct Scenario {
    std::string id{};  // The name by which it is opened: "first-election".
    LocalizedText title{};
    LocalizedText description{};
    // Topic keys, bug names and, for a lesson, misconception keys; the main one first.
    std::vector<std::string> topic_and_misconception_codes{};
    bool use_student_names = false;  // "names: class": the servers are named after pupils.
    std::string dock_view_id{};      // The view to open in the dock; empty for no change.
    bool opens_complete = false;     // "open: complete".
    std::string lesson_number{};     // The lesson number, such as "1b"; empty if not a lesson.
    std::string attempted_challenge_link{};
    bool is_exercise = false;
    bool is_example = false;         // Its slides are a tool's output, not a lecture.
    std::string topic_id{};          // The id of a lesson's topic: "election".
    std::string paper_section{};     // "§5.3" or "dissertation §4.1"; empty if there is none.
    bool is_core = false;            // Whether the lesson is on the core path, which covers §5.
    LocalizedText takeaway{};        // The rule that a lesson teaches.
    LocalizedText coding_advice{};   // What an implementation of that rule must do; may be empty.
    std::string taught_in_lesson{};  // The number of the lesson on its rule.
    LocalizedText next_lesson_teaser{};  // The question that leads to the next lesson.
    std::string source_url{};            // URL of the report that it reproduces, or empty.
    std::string_view script_text{};      // The whole script. Not owned.
    std::vector<ReviewedPage> reviewed_pages{};

    [[nodiscard]] bool IsBuiltInLecture() const { return id.starts_with("lecture-"); }
    // Returns whether it is in the main sequence of lessons, unlike an alternative such as "1b".
    [[nodiscard]] bool InCourse() const {
        return !lesson_number.empty() && lesson_number.back() <= '9';
    }
};

// The scenario id "practice:who-can-win:7:2" is that kind of exercise with seed 7 at level 2. With
// "practice:who-can-win" the program chooses one to suit the student.
constexpr std::string_view kPracticePrefix = "practice:";
// Returns "who-can-win" for either of those ids, and "" for an id without the prefix.
[[nodiscard]] std::string_view ExerciseKindIn(std::string_view id);

// The page that teaches the rule of an exercise. Both are null if there is none.
struct PageOfLesson {
    const Scenario* lesson = nullptr;
    const ReviewedPage* page = nullptr;
};
[[nodiscard]] PageOfLesson PageOfExercise(std::span<const Scenario> scenarios,
                                          std::string_view exercise_id);

// The header line that sets `Scenario::opens_complete`.
constexpr std::string_view kOpensCompleteLine = "# open: complete";

// How the header line that sets `Scenario::attempted_challenge_link` begins, after its "# ".
constexpr std::string_view kAttemptField = "attempt-at:";

// The lesson that follows the course, in which the student chooses the rules.
constexpr std::string_view kFinalLessonId = "your-raft";

// Parses the header comments. The title defaults to `id`. `text` must outlive the result.
[[nodiscard]] Scenario ReadScenario(std::string id, std::string_view text);
// Names a title or a lesson's number that the header lacks, because it follows a command or a blank
// line. Returns an empty text if there is none.
[[nodiscard]] LocalizedText WarningAboutHeader(std::string_view text);
// Returns the kind of run for `script`, whose parsed header is `scenario`.
[[nodiscard]] RunKind RunKindOf(const Scenario& scenario, const sim::Script& script);
// Returns a header comment for each language: "# title: ...", "# title-zh: ...".
[[nodiscard]] std::string HeaderComments(std::string_view field, const LocalizedText& text);

// A group of related scenarios, such as all about elections.
struct Topic {
    char code_letter = 'A';  // The first character of its topic keys; 'G' for bugs.
    MsgId title{};
    std::vector<std::size_t> scenario_indexes{};  // Indexes into the list passed to `TopicsOf`.
};
// A built-in challenge has a topic key such as "H3", which is its place among the challenges.
constexpr char kChallengeTopicLetter = 'H';

// Groups the scenarios that are not lessons by their first topic key, in teaching order. Those
// with a source are grouped under 'T', and those named "lecture-..." under 'L'.
[[nodiscard]] std::vector<Topic> TopicsOf(const std::vector<Scenario>& scenarios);

// A group of consecutive lessons.
struct LessonTopic {
    std::string_view id{};  // As in `Scenario::topic_id`.
    MsgId title{};
    const char* paper_section = "";  // In the Raft paper.
};
// Returns the topics of the course, in order.
[[nodiscard]] std::span<const LessonTopic> LessonTopics();

// Returns the id of the lesson after the one with this number, or "" if there is none. From a core
// lesson, it follows the core path to its end. `kFinalLessonId` follows the last of the course.
// REQUIRES: the lessons in `scenarios` are in course order.
[[nodiscard]] std::string LessonAfter(const std::vector<Scenario>& scenarios,
                                      const std::string& lesson);

}  // namespace raft::course
