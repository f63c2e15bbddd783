// The kinds of run, such as a lesson or the sandbox, and the properties of each.
#pragma once

#include <cstdint>

namespace raft::course {

enum class RunKind : std::uint8_t {
    kSandbox,         // The user's own cluster, without a script. A window has only one.
    kOtherFreeRun,    // Like that, but beside it: a link's run, a saved run or a new cluster.
    kScenario,        // Any script that is none of the following.
    kLecture,         // A script that begins with a slide.
    kCourseLesson,    // A numbered lesson.
    kOtherLesson,     // A lesson outside the course's sequence, such as a teacher's.
    kExercise,        // One question or task.
    kChallenge,       // A script with goals. A saved attempt at one is a free run.
    kCounterexample,  // The steps that the model checker has found.
    kInset,           // The cluster on the start page.
};

// Whether it has no script to follow, only actions to replay.
[[nodiscard]] constexpr bool IsFreeRun(RunKind kind) {
    return kind == RunKind::kSandbox || kind == RunKind::kOtherFreeRun;
}

// Whether the student's answers are recorded, to resume a lesson or to schedule a review.
[[nodiscard]] constexpr bool RecordsAnswers(RunKind kind) {
    return kind == RunKind::kCourseLesson || kind == RunKind::kOtherLesson ||
           kind == RunKind::kExercise;
}

// Whether the picture is drawn large and without panels, with only the parts that a page names.
[[nodiscard]] constexpr bool HasLessonLayout(RunKind kind) {
    return RecordsAnswers(kind) || kind == RunKind::kCounterexample || kind == RunKind::kInset;
}

// Whether a closing page follows the last page. Otherwise the user takes over the cluster there.
[[nodiscard]] constexpr bool HasClosingPage(RunKind kind) {
    return RecordsAnswers(kind);
}

}  // namespace raft::course
