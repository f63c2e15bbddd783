// Tests the schedule of reviews with generated students and a false calendar, and the questions
// that it takes from the lessons.
#include "raft/course/practice/review.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "raft/base/random.h"
#include "raft/course/practice/practice.h"
#include "raft/sim/commands/lesson_commands.h"
#include "tests/app/workspace_fixtures.h"
#include "tests/translation_checks.h"

namespace app::review_test {

namespace {

using raft::course::Day;
using raft::course::Scenario;
using State = raft::course::Narration::State;

constexpr Day kFirstDay = 20'000;

std::string KindOf(const std::string& id) {
    return std::string(raft::course::ExerciseKindIn(id));
}

const Scenario& LessonOf(const std::string& question_id) {
    const Scenario* const lesson = PageOfExercise(core::Scenarios(), question_id).lesson;
    REQUIRE(lesson != nullptr);
    return *lesson;
}

struct Student {
    raft::course::StudentProgress progress{};
    Day today = kFirstDay;

    [[nodiscard]] raft::course::ReviewOffer offer() const {
        return OfferedReview(core::Scenarios(), progress, today);
    }
    void Finish(const std::string& number) {
        progress.FinishLesson(core::ScenarioIdOf(number), today);
    }
    // Takes the offered review to its end, and returns its questions.
    Lines Review(const std::function<bool(const std::string& id)>& knows) {
        progress.review = {progress.Tick(), today, offer().question_ids};
        Lines asked;
        for (std::string id = progress.review.question_ids.at(0); !id.empty();
             id = PositionInReview(progress, id).next_id) {
            REQUIRE(asked.size() < 2 * raft::course::kReviewLength);
            asked.push_back(id);
            progress.RecordAnswer(id, knows(id), today);
        }
        return asked;
    }
    Lines ReviewWithoutMiss() {
        return Review([](const std::string& /*id*/) { return true; });
    }
};

// A student who learns at a random pace, skips lessons and days, and misses some questions. It
// keeps its own record of the misses, against which it checks each review.
class GeneratedStudent {
  public:
    explicit GeneratedStudent(std::uint64_t seed) : random_(seed), miss_rate_(random_.Below(7)) {
        for (const Scenario& lesson : core::Scenarios()) {
            if (lesson.is_core || (lesson.InCourse() && random_.OneIn(3)))
                unread_.push_back(lesson.lesson_number);
        }
        if (random_.OneIn(4)) random_.Shuffle(unread_);
    }

    void LiveOneDay() {
        student_.today += random_.OneIn(20) ? 30 : 1;
        if (random_.OneIn(30)) student_.today -= 400;
        std::set<std::string> waiting;
        for (const auto& [kind, day] : miss_days_) {
            if (day != student_.today) waiting.insert(kind);
        }
        if (!waiting.empty()) REQUIRE(student_.offer().is_due());
        if (student_.offer().is_due() && !random_.OneIn(4)) Review(waiting);
        for (std::size_t count = random_.Below(6); count > 0 && !unread_.empty(); --count) {
            student_.Finish(unread_.front());
            unread_.erase(unread_.begin());
        }
    }

    // Reviews, without a miss, until nothing is due. Returns the lessons that were ever reviewed.
    std::set<const Scenario*> CatchUp() {
        REQUIRE(unread_.empty());
        student_.today += 1;
        for (int count = 0; student_.offer().is_due(); ++count) {
            REQUIRE(count < 12);
            for (const std::string& id : student_.ReviewWithoutMiss())
                reviewed_.insert(&LessonOf(id));
        }
        return reviewed_;
    }

  private:
    void Review(const std::set<std::string>& waiting) {
        const std::size_t length = student_.offer().question_ids.size();
        Lines missed_kinds;
        const Lines asked = student_.Review([&](const std::string& id) {
            const bool knows = random_.Below(10) >= miss_rate_;
            const std::string kind = KindOf(id);
            if (!knows) {
                miss_days_[kind] = student_.today;
                missed_kinds.push_back(kind);
            } else if (miss_days_.contains(kind) && miss_days_[kind] != student_.today) {
                miss_days_.erase(kind);
            }
            return knows;
        });
        for (std::size_t i = 0; i < asked.size(); ++i) {
            REQUIRE(student_.progress.completed_ids.contains(LessonOf(asked[i]).id));
            reviewed_.insert(&LessonOf(asked[i]));
            if (i < length) REQUIRE(waiting.contains(KindOf(asked[i])) == (i < waiting.size()));
            if (i >= length) REQUIRE(KindOf(asked[i]) == missed_kinds.at(i - length));
        }
        const auto is_missed = [&](const std::string& id) {
            return !student_.progress.ResultOf(id)->is_correct;
        };
        const auto first_questions = std::span(asked).first(length);
        REQUIRE(std::cmp_equal(asked.size() - length,
                               std::ranges::count_if(first_questions, is_missed)));
    }

    raft::Rng random_;
    std::size_t miss_rate_;  // In tenths.
    Student student_{};
    Lines unread_{};
    std::map<std::string, Day> miss_days_{};  // By the kind of exercise.
    std::set<const Scenario*> reviewed_{};
};

}  // namespace

TEST_CASE("review: generated students get finished lessons only, misses first, and every lesson") {
    for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
        CAPTURE(seed);
        GeneratedStudent student(seed);
        for (int day = 0; day < 25; ++day) student.LiveOneDay();
        const std::set<const Scenario*> reviewed = student.CatchUp();
        for (const Scenario& lesson : core::Scenarios())
            REQUIRE_MESSAGE((reviewed.contains(&lesson) || !lesson.is_core), lesson.id);
    }
}

TEST_CASE("review: the intervals grow, a miss resets them, and reviewing early postpones nothing") {
    Student student;
    CHECK(student.offer().question_ids.empty());
    student.Finish("8");
    const auto days_until_due = [&] {
        const Day start = student.today;
        for (; !student.offer().is_due(); student.today += 1) student.ReviewWithoutMiss();
        return student.today - start;
    };
    for (const Day interval : {1U, 3U, 7U, 14U, 30U, 60U, 60U}) {
        CHECK(days_until_due() == interval);
        student.ReviewWithoutMiss();
    }
    // A miss counts in any exercise, and the same case of the rule is asked again.
    student.Finish("6");
    student.progress.RecordAnswer("practice:who-can-win:1:3", false, student.today);
    student.progress.RecordAnswer("practice:what-does-it-answer:1:2", false, student.today);
    student.today += 1;
    Lines first = student.offer().question_ids;
    first.resize(2);
    std::ranges::sort(first);
    const auto again = raft::course::ParseExerciseId(first[0]).value();
    CHECK(KindOf(first[1]) == "who-can-win");
    CHECK(again.seed != 1);
    CHECK(RuleCaseOf(raft::course::Exercise::kWhatDoesItAnswer, again.seed) ==
          RuleCaseOf(raft::course::Exercise::kWhatDoesItAnswer, 1));
    student.ReviewWithoutMiss();
    CHECK(days_until_due() == 3);
}

TEST_CASE("review: after a wrong clock or a long absence, one review restores the schedule") {
    for (const Day later_day : {kFirstDay - 3650, kFirstDay + 31}) {
        Student student;
        for (const char* const number : {"0", "1", "2", "3", "4"}) student.Finish(number);
        student.today = later_day;
        REQUIRE(student.offer().is_due());
        std::set<const Scenario*> lessons;
        for (const std::string& id : student.ReviewWithoutMiss()) lessons.insert(&LessonOf(id));
        CHECK(lessons.size() == 5);
        CHECK_FALSE(student.offer().is_due());
        student.today += 3;
        CHECK(student.offer().is_due());
    }
}

TEST_CASE("review: a damaged result is ignored") {
    Student student;
    student.Finish("8");
    student.progress.RecordAnswer("practice:who-can-win:7:9", false, student.today);
    student.today += 1;
    CHECK(core::LoadBuiltin(student.offer().question_ids.at(0)).ok());
}

TEST_CASE("review: one that was interrupted goes on for the rest of the day") {
    Student student;
    for (const char* const number : {"0", "1"}) student.Finish(number);
    const Lines ids = student.offer().question_ids;
    student.progress.review = {student.progress.Tick(), student.today, ids};
    CHECK_FALSE(student.offer().is_due());  // The student has only looked at it.
    student.progress.RecordAnswer(ids[0], true, student.today);
    CHECK(student.offer().question_ids == Lines(ids.begin() + 1, ids.end()));
    student.today += 1;
    CHECK(student.offer().question_ids.size() == raft::course::kReviewLength);
}

TEST_CASE("review: every lesson has a question, which runs by itself and is explained") {
    std::set<std::string> kinds;
    for (const Scenario& lesson : core::Scenarios()) {
        CAPTURE(lesson.id);
        CHECK(lesson.reviewed_pages.empty() == lesson.topic_id.empty());
        for (const raft::course::ReviewedPage& page : lesson.reviewed_pages) {
            CAPTURE(page.exercise_kind);
            kinds.insert(page.exercise_kind);
            if (const auto exercise = raft::course::FindExercise(page.exercise_kind)) {
                CHECK(RowOf(*exercise).lesson_number == lesson.lesson_number);
                continue;
            }
            CHECK(page.introduction.LiteralIn(kChinese) != nullptr);
            core::LoadedScript script = core::LoadBuiltin("practice:" + page.exercise_kind).value();
            CHECK_FALSE(raft::sim::CheckScenes(script.script, raft::sim::kQuickCheckEvents));
            core::Run run(std::move(script));
            run.GoToPage(1);
            CHECK(run.narration().text.english() == page.introduction.english());
            const bool is_task = run.narration().state == State::kTask;
            CHECK((is_task || run.narration().state == State::kQuestion));
            CHECK(run.narration().page_count == (is_task ? 1 : 2));
            run.GoToPage(3);
            CHECK(run.narration().state == State::kEnded);
            CHECK_FALSE(run.document().script_problem());
        }
    }
    for (std::size_t i = 0; i < raft::course::kExerciseCount; ++i) {
        const auto spec = RowOf(static_cast<raft::course::Exercise>(i));
        CHECK(kinds.contains(spec.id) == (*spec.lesson_number != '\0'));
    }
}

}  // namespace app::review_test
