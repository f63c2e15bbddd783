// Tests the migration of the progress, and the files that carry it to another device.
//
// tests/released has the files that released versions have really written.
#include "app/core/storage/stored_progress.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/base/random.h"
#include "raft/base/text.h"
#include "raft/course/practice/review.h"
#include "tests/app/workspace_fixtures.h"

namespace app::stored_progress_test {

namespace {

using raft::course::Day;
using raft::course::StudentProgress;

StudentProgress Parsed(const std::string& text) {
    return core::ProgressIn(Json::parse(text));
}

// Does what turning to `page` does; 0 finishes the lesson.
void TurnTo(StudentProgress& progress, const std::string& lesson, std::size_t page, Day day = 1) {
    if (page == 0) progress.FinishLesson(lesson, day);
    progress.MergePlace(lesson, {progress.Tick(), true, page});
}

StudentProgress RandomProgress(raft::Rng& random) {
    StudentProgress progress{.clock = random.Below(100)};
    Day day = 1;
    for (std::uint64_t steps = random.Below(25); steps > 0; --steps) {
        day += random.OneIn(3) ? 1 : 0;
        const std::string item = std::to_string(random.Below(6));
        if (random.OneIn(2)) {
            TurnTo(progress, "lesson-0" + item, random.Below(5), day);
        } else if (random.OneIn(2)) {
            progress.RecordAnswer("practice:who-can-win:" + item + ":1", random.OneIn(2), day);
        } else if (progress.exam.time == 0) {
            progress.exam = {.time = progress.Tick(), .seed = random.Below(2)};
        } else if (random.OneIn(5)) {
            progress.exam.score = 1;
        } else {
            progress.exam.selections[random.Below(6)] = {progress.Tick(), 1};
        }
    }
    return progress;
}

}  // namespace

TEST_CASE("stored progress: of the first layout's answers, those to exercises become results") {
    const StudentProgress progress = Parsed(R"([9, [
        [3, "lesson-08-election-restriction", 40836, 41, 0, "Which server?", 1, true, [], ""],
        [4, "", 1234, 7, 0, "A lecturer's question", 0, true, [], ""],
        [5, "practice:who-can-win", 77, 9, 0, "Who can win?", 1, true, [], "8"],
        [6, "practice:who-can-win", 78, 9, 0, "Who can win?", 0, true, [], "8"],
        [7, "practice:whose-timer", 79, 9, 0, "Whose timer?", 2, false, [], "2"],
        [8, 0, "", false]], [], []])");
    const std::vector<StudentProgress::Result> expected{{5, 0, "practice:who-can-win", true},
                                                        {6, 0, "practice:who-can-win", true},
                                                        {7, 0, "practice:whose-timer", false}};
    CHECK(std::ranges::equal(progress.results, expected));
    CHECK(raft::course::LevelOf(progress, "who-can-win") == 3);
}

TEST_CASE("stored progress: of the places in several versions of a lesson, the latest is kept") {
    const StudentProgress progress =
        Parsed(R"([9, [], [], [[1, 8, "lesson-06", 5], [2, 3, "lesson-06", 9, []]]])");
    CHECK(progress.places.size() == 1);
    CHECK(progress.PlaceIn("lesson-06").page == 5);
}

TEST_CASE("progress file: an editor's changes do not matter, and a refusal names its cause") {
    const TempDir folder;
    const std::string path = folder.At("progress.txt");
    const auto read = [&](const std::string& bytes) {
        folder.Write("progress.txt", bytes);
        if (!core::IsProgressFile(path)) return std::string("another kind");
        const auto progress = core::ReadProgressFile(path);
        return progress.ok() ? core::ProgressText(progress.value()) : progress.error().english();
    };
    StudentProgress progress;
    TurnTo(progress, "lesson-01", 0);
    const std::string text = core::ProgressText(progress);
    std::string utf16 = "\xFF\xFE";
    for (const char c : text) utf16 += {c, '\0'};
    const std::string indented = raft::ReplaceAll(Json::parse(text).dump(4), "\n", "\r\n");
    for (const std::string& bytes : {text, "\xEF\xBB\xBF" + text, utf16, indented})
        CHECK(read(bytes) == text);

    CHECK(raft::HasSubstring(read(text.substr(0, text.size() / 2)), "incomplete"));
    CHECK(raft::HasSubstring(read(R"({"format": 10, "progress": 1})"), "newer version"));
    CHECK(read(R"({"format": "json", "server": 1, "progress": 1})") == "another kind");
    const std::string nested = std::string(200'000, '[') + std::string(200'000, ']');
    CHECK(read(R"({"format": 2, "progress": )" + nested + "}") == core::ProgressText({}));
}

TEST_CASE("progress file: importing it adds lessons and results, and moves nobody back") {
    raft::Rng random(1);
    for (int round = 0; round < 2000; ++round) {
        CAPTURE(round);
        const StudentProgress before = RandomProgress(random);
        const StudentProgress file = RandomProgress(random);
        StudentProgress after = before;
        after.Import(file);

        CHECK(std::ranges::includes(after.completed_ids, before.completed_ids));
        CHECK(std::ranges::includes(after.completed_ids, file.completed_ids));
        CHECK(std::ranges::includes(after.results, before.results));
        for (const StudentProgress::Result& result : file.results) {
            CHECK(std::ranges::count(after.results, result.scenario_id,
                                     &StudentProgress::Result::scenario_id) == 1);
        }
        CHECK(std::ranges::is_sorted(after.results, {}, &StudentProgress::Result::day));
        for (const auto& [lesson, place] : before.places) {
            const std::size_t page = after.PlaceIn(lesson).page;
            const bool is_newly_finished = page == 0 && !before.completed_ids.contains(lesson) &&
                                           after.completed_ids.contains(lesson);
            CHECK((place.page == 0 ? page == 0 : page >= place.page || is_newly_finished));
        }
        CHECK(after.CurrentLesson() >= before.CurrentLesson());
        if (before.exam.score || !before.exam.selections.empty()) {
            CHECK(after.exam.seed == before.exam.seed);
            CHECK(after.exam.score >= before.exam.score);
        }

        // Another tab, which has the progress from before, does not undo the import.
        StudentProgress other_tab = before;
        other_tab.Merge(after);
        CHECK(core::ProgressText(other_tab) == core::ProgressText(after));
        // A second import adds nothing.
        StudentProgress again = after;
        again.Import(file);
        CHECK(again.results == after.results);
        CHECK(again.CurrentLesson() == after.CurrentLesson());
    }
}

TEST_CASE("progress file: a new device continues where the old one was") {
    StudentProgress old_device;
    TurnTo(old_device, "lesson-05", 2);
    TurnTo(old_device, "lesson-00", 0);
    TurnTo(old_device, "lesson-03", 4);
    old_device.review = {old_device.Tick(), 7, {"practice:who-can-win:1:1"}};
    old_device.exam = {old_device.Tick(), 99, {{5, {old_device.Tick(), 2}}}};
    for (const bool has_looked_around : {false, true}) {
        StudentProgress new_device{.clock = 500};
        if (has_looked_around) {
            TurnTo(new_device, "lesson-00", 2);
            new_device.exam = {new_device.Tick(), 1};
        }
        new_device.Import(old_device);
        CHECK(new_device.CurrentLesson() == "lesson-03");
        CHECK(new_device.PlaceIn("lesson-03").page == 4);
        CHECK(new_device.PlaceIn("lesson-00").page == 0);
        CHECK(new_device.review.question_ids == old_device.review.question_ids);
        CHECK(new_device.exam.seed == 99);
        CHECK(new_device.exam.selections.at(5).choice_mask == 2);
    }
}

}  // namespace app::stored_progress_test
