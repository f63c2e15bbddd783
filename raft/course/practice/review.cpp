// Computes each lesson's schedule from the results, and ranks the kinds of exercise by it.

#include "raft/course/practice/review.h"

#include <algorithm>
#include <array>
#include <compare>
#include <map>
#include <utility>

#include "raft/base/random.h"
#include "raft/course/practice/practice.h"

namespace raft::course {

namespace {

using Result = StudentProgress::Result;

// The days until a lesson is due, by the number of its successful reviews in a row.
constexpr std::array<Day, 6> kIntervals = {1, 3, 7, 14, 30, 60};

struct LessonSchedule {
    // When the interval began. If all its results have been dropped, the lesson is long overdue.
    Day start = 0;
    std::size_t success_count = 0;
    std::uint64_t latest_time = 0;  // Of its latest result.

    [[nodiscard]] Day due_day() const {
        return start + kIntervals[std::min(success_count, kIntervals.size() - 1)];
    }
    [[nodiscard]] bool IsDue(Day today) const { return today < start || today >= due_day(); }
};

// The results of one kind of exercise.
struct KindHistory {
    std::uint64_t latest_time = 0;
    // Its latest miss, until the kind is answered correctly on another day; otherwise null.
    const Result* miss = nullptr;
};

struct Schedule {
    std::map<const Scenario*, LessonSchedule> lessons{};
    std::map<std::string_view, KindHistory> kinds{};
};

Schedule ScheduleOf(std::span<const Scenario> scenarios, const StudentProgress& progress) {
    std::map<std::string_view, const Scenario*> lessons;  // By their ids, and by their kinds.
    for (const Scenario& lesson : scenarios) {
        for (const ReviewedPage& page : lesson.reviewed_pages)
            lessons[lesson.id] = lessons[page.exercise_kind] = &lesson;
    }
    Schedule schedule;
    for (const Result& result : progress.results) {
        const std::string_view kind = ExerciseKindIn(result.scenario_id);
        const auto found = lessons.find(kind.empty() ? result.scenario_id : kind);
        if (found == lessons.end() || (!kind.empty() && !ParseExerciseId(result.scenario_id)))
            continue;
        LessonSchedule& lesson = schedule.lessons[found->second];
        if (kind.empty() || !result.is_correct) {
            lesson = {.start = result.day};
        } else if (lesson.IsDue(result.day)) {
            lesson = {.start = result.day, .success_count = lesson.success_count + 1};
        }
        lesson.latest_time = result.time;
        if (kind.empty()) continue;
        KindHistory& history = schedule.kinds[kind];
        history.latest_time = result.time;
        if (!result.is_correct) {
            history.miss = &result;
        } else if (history.miss != nullptr && history.miss->day != result.day) {
            history.miss = nullptr;
        }
    }
    return schedule;
}

// A kind of exercise that a review could ask. The least is asked first.
struct Candidate {
    enum class Urgency : std::uint8_t { kMissed, kDue, kEarly };

    Urgency urgency = Urgency::kEarly;
    std::size_t round = 0;  // Every lesson gets one question before any gets a second.
    // The day on which its lesson became due or, if it is not, the time of its latest result.
    std::uint64_t waiting_since = 0;
    std::string_view kind{};

    auto operator<=>(const Candidate&) const = default;
};

void AddCandidates(std::vector<Candidate>& candidates, const Scenario& lesson, Schedule& schedule,
                   Day today) {
    using enum Candidate::Urgency;
    std::vector<std::string_view> kinds;
    for (const ReviewedPage& page : lesson.reviewed_pages) kinds.emplace_back(page.exercise_kind);
    const auto is_missed = [&](std::string_view kind) {
        const Result* const miss = schedule.kinds[kind].miss;
        return miss != nullptr && miss->day != today;
    };
    std::ranges::stable_sort(kinds, {}, [&](std::string_view kind) {
        return std::pair(!is_missed(kind), schedule.kinds[kind].latest_time);
    });
    const LessonSchedule& own = schedule.lessons[&lesson];
    const bool is_due = own.IsDue(today);
    for (std::size_t round = 0; round < kinds.size(); ++round) {
        const auto urgency = is_missed(kinds[round]) ? kMissed : is_due ? kDue : kEarly;
        candidates.push_back(
            {urgency, round, is_due ? own.due_day() : own.latest_time, kinds[round]});
    }
}

// Returns the id of the next exercise with the same kind, level and case of the rule.
std::string SimilarQuestion(std::string_view question_id) {
    ExerciseId id = ParseExerciseId(question_id).value_or(ExerciseId());
    const std::optional<Exercise> exercise = FindExercise(id.kind);
    const auto rule_case = [&] { return exercise ? RuleCaseOf(*exercise, id.seed) : 0; };
    const std::size_t missed_case = rule_case();
    id.seed += 1;
    while (rule_case() != missed_case) id.seed += 1;
    return id.Text();
}

ReviewOffer NewReview(std::span<const Scenario> scenarios, const StudentProgress& progress,
                      Day today) {
    using enum Candidate::Urgency;
    Schedule schedule = ScheduleOf(scenarios, progress);
    std::vector<Candidate> candidates;
    for (const Scenario& lesson : scenarios) {
        if (progress.completed_ids.contains(lesson.id))
            AddCandidates(candidates, lesson, schedule, today);
    }
    ReviewOffer offer;
    for (const Candidate& candidate : candidates)
        offer.due_lesson_count += candidate.round == 0 && candidate.urgency != kEarly ? 1 : 0;
    std::ranges::sort(candidates);
    candidates.resize(std::min(candidates.size(), kReviewLength));
    // In the order of the course, one question's topic would hint at the next.
    Rng rng(std::uint64_t{today} << 32U ^ progress.clock);
    rng.Shuffle(candidates);
    std::ranges::stable_sort(candidates, {},
                             [](const Candidate& each) { return each.urgency != kMissed; });
    for (const Candidate& candidate : candidates) {
        const ExerciseId fresh{std::string(candidate.kind), rng.Below(kExerciseSeeds),
                               LevelOf(progress, candidate.kind)};
        const Result* const miss = schedule.kinds[candidate.kind].miss;
        std::string id = miss != nullptr ? miss->scenario_id : fresh.Text();
        while (progress.ResultOf(id) != nullptr) id = SimilarQuestion(id);
        offer.question_ids.push_back(std::move(id));
    }
    return offer;
}

// Returns the questions of the latest review, with those that its misses have added.
std::vector<std::string> QuestionsOfReview(const StudentProgress& progress) {
    std::vector<std::string> ids = progress.review.question_ids;
    for (const std::string& id : progress.review.question_ids) {
        const Result* const result = progress.ResultOf(id);
        if (result != nullptr && !result->is_correct) ids.push_back(SimilarQuestion(id));
    }
    return ids;
}

std::vector<std::string> Unanswered(std::vector<std::string> ids, const StudentProgress& progress) {
    std::erase_if(ids, [&](const std::string& id) { return progress.ResultOf(id) != nullptr; });
    return ids;
}

}  // namespace

ReviewOffer OfferedReview(std::span<const Scenario> scenarios, const StudentProgress& progress,
                          Day today) {
    std::vector<std::string> rest = Unanswered(QuestionsOfReview(progress), progress);
    const bool is_of_today = progress.review.day == today && rest != progress.review.question_ids;
    if (is_of_today && !rest.empty()) return {.question_ids = std::move(rest), .is_begun = true};
    ReviewOffer offer = NewReview(scenarios, progress, today);
    offer.follows_another = is_of_today;
    return offer;
}

ReviewPosition PositionInReview(const StudentProgress& progress, std::string_view question_id) {
    const std::vector<std::string> ids = QuestionsOfReview(progress);
    const auto question = std::ranges::find(ids, question_id);
    if (question == ids.end()) return {};
    const std::vector<std::string> rest = Unanswered(ids, progress);
    return {.number = static_cast<std::size_t>(question - ids.begin()) + 1,
            .question_count = ids.size(),
            .comes_again = std::ranges::count(ids, SimilarQuestion(question_id)) > 0,
            .next_id = rest.empty() ? "" : rest.front()};
}

std::size_t LevelOf(const StudentProgress& progress, std::string_view kind) {
    std::size_t level = 1;
    for (const Result& result : progress.results) {
        if (ExerciseKindIn(result.scenario_id) != kind) continue;
        level = result.is_correct ? std::min(level + 1, kLevelCount)
                                  : std::max<std::size_t>(level, 2) - 1;
    }
    return level;
}

}  // namespace raft::course
