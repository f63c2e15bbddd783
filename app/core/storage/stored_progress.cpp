// Writes the progress with named keys, and reads those and the arrays of format 1.
#include "app/core/storage/stored_progress.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "app/core/scripts/input_files.h"
#include "app/core/storage/stored_value.h"
#include "app/os/files.h"
#include "raft/base/text.h"
#include "raft/course/catalog/scenario.h"

namespace app::core {

namespace {

using raft::course::StudentProgress;

// ---- Format 2 ----

Json JsonOfPlace(const std::string& lesson, const StudentProgress::Place& place) {
    Json answers = Json::array();
    for (const auto& [number, choice_index, commands, line_index] : place.answers) {
        answers.push_back({{"number", number},
                           {"choice", choice_index},
                           {"commands", commands},
                           {"line", line_index}});
    }
    return {{"lesson", lesson},
            {"time", place.time},
            {"in-course", place.is_in_course},
            {"page", place.page},
            {"answers", std::move(answers)}};
}

StudentProgress::Place PlaceFrom(const StoredValue& stored) {
    StudentProgress::Place place{.time = stored.Member("time").Number(),
                                 .is_in_course = stored.Member("in-course").IsTrue(),
                                 .page = stored.Member("page").Count()};
    for (const StoredValue& answer : stored.Member("answers").Elements()) {
        place.answers.push_back({.number = answer.Member("number").Count(),
                                 .choice_index = answer.Member("choice").Count(),
                                 .commands = answer.Member("commands").Texts(),
                                 .script_line_index = answer.Member("line").Count()});
    }
    return place;
}

Json JsonOfExam(const StudentProgress::Exam& exam) {
    Json selections = Json::array();
    for (const auto& [question_hash, selection] : exam.selections) {
        selections.push_back({{"question", question_hash},
                              {"time", selection.time},
                              {"choices", selection.choice_mask}});
    }
    return {{"time", exam.time},
            {"seed", exam.seed},
            {"selections", std::move(selections)},
            {"score", exam.score ? Json(*exam.score) : Json()},
            {"lessons", exam.lesson_numbers}};
}

StudentProgress::Exam ExamFrom(const StoredValue& stored) {
    StudentProgress::Exam exam{.time = stored.Member("time").Number(),
                               .seed = stored.Member("seed").Number(),
                               .score = stored.Member("score").IfNumber<std::size_t>(),
                               .lesson_numbers = stored.Member("lessons").Texts()};
    for (const StoredValue& selection : stored.Member("selections").Elements()) {
        exam.selections[selection.Member("question").Number()] = {
            .time = selection.Member("time").Number(),
            .choice_mask = selection.Member("choices").Number()};
    }
    return exam;
}

StudentProgress ProgressFrom(const StoredValue& stored) {
    const StoredValue review = stored.Member("review");
    StudentProgress progress{.review = {.time = review.Member("time").Number(),
                                        .day = review.Member("day").Day(),
                                        .question_ids = review.Member("questions").Texts()},
                             .exam = ExamFrom(stored.Member("exam")),
                             .clock = stored.Member("clock").Number()};
    for (std::string& id : stored.Member("completed").Texts())
        progress.completed_ids.insert(std::move(id));
    for (const StoredValue& result : stored.Member("results").Elements()) {
        progress.MergeResult({.time = result.Member("time").Number(),
                              .day = result.Member("day").Day(),
                              .scenario_id = result.Member("id").Text(),
                              .is_correct = result.Member("correct").IsTrue()});
    }
    for (const StoredValue& place : stored.Member("places").Elements())
        progress.MergePlace(place.Member("lesson").Text(), PlaceFrom(place));
    return progress;
}

// ---- Format 1 ----

// Format 1 is the array [clock, results, completed, places, exam, review], in two layouts:
//
//               commit 4bc601f8                          commit 8290b5bb
//     result    [time, subject, 5 more, correct, ...]    [time, day, id, correct]
//     place     [text hash, time, lesson, page]          the same, and [[line, choice, commands]]
//     exam      [time, seed, [[question, time, choices]], score, lessons]
//     review    none                                     [time, day, questions]
StudentProgress MigrateFormat1(const StoredValue& stored) {
    // This lesson is built in, but its places have no name, because it is not part of the course.
    constexpr std::uint64_t kFinalLessonHash = 2530969034265053004;
    const StoredValue exam = stored.At(4);
    const StoredValue review = stored.At(5);
    StudentProgress progress{.review = {.time = review.At(0).Number(),
                                        .day = review.At(1).Day(),
                                        .question_ids = review.At(2).Texts()},
                             .exam = {.time = exam.At(0).Number(),
                                      .seed = exam.At(1).Number(),
                                      .score = exam.At(3).IfNumber<std::size_t>(),
                                      .lesson_numbers = exam.At(4).Texts()},
                             .clock = stored.At(0).Number()};
    for (const StoredValue& row : exam.At(2).Elements())
        progress.exam.selections[row.At(0).Number()] = {row.At(1).Number(), row.At(2).Number()};
    for (std::string& id : stored.At(2).Texts()) progress.completed_ids.insert(std::move(id));

    // The first layout also has the answers in lessons, which only their scores needed. Commit
    // 8290b5bb has rewritten each of its rows as one without an id.
    for (const StoredValue& row : stored.At(1).Elements()) {
        const std::uint64_t time = row.At(0).Number();
        if (row.At(1).Text().starts_with(raft::course::kPracticePrefix)) {
            progress.MergeResult({time, /*day=*/0, row.At(1).Text(), row.At(7).IsTrue()});
        } else if (!row.At(2).Text().empty()) {
            progress.MergeResult({time, row.At(1).Day(), row.At(2).Text(), row.At(3).IsTrue()});
        }
    }

    for (const StoredValue& row : stored.At(3).Elements()) {
        const std::uint64_t text_hash = row.At(0).Number();
        std::string lesson = row.At(2).Text();
        StudentProgress::Place place{
            .time = row.At(1).Number(), .is_in_course = !lesson.empty(), .page = row.At(3).Count()};
        for (const StoredValue& answer : row.At(4).Elements()) {
            place.answers.push_back({.choice_index = answer.At(1).Count(),
                                     .commands = answer.At(2).Texts(),
                                     .script_line_index = answer.At(0).Count()});
        }
        if (text_hash == kFinalLessonHash) lesson = raft::course::kFinalLessonId;
        if (lesson.empty()) lesson = raft::course::NameOfUnnamedLesson(text_hash);
        progress.MergePlace(lesson, place);
    }
    return progress;
}

}  // namespace

bool HasNewerFormat(const Json& stored) {
    return StoredValue(&stored).Member("format").Number() > kStorageFormat;
}

Json JsonOfProgress(const StudentProgress& progress) {
    Json results = Json::array();
    for (const auto& [time, day, id, is_correct] : progress.results)
        results.push_back({{"id", id}, {"time", time}, {"day", day}, {"correct", is_correct}});
    Json places = Json::array();
    for (const auto& [lesson, place] : progress.places)
        places.push_back(JsonOfPlace(lesson, place));
    const auto& [time, day, question_ids] = progress.review;
    return {{"clock", progress.clock},
            {"completed", progress.completed_ids},
            {"results", std::move(results)},
            {"places", std::move(places)},
            {"review", {{"time", time}, {"day", day}, {"questions", question_ids}}},
            {"exam", JsonOfExam(progress.exam)}};
}

StudentProgress ProgressIn(const Json& stored) {
    if (HasNewerFormat(stored)) return {};
    // In format 1, localStorage has the array alone.
    const StoredValue whole(&stored);
    const StoredValue progress = stored.is_array() ? whole : whole.Member("progress");
    return progress.json().is_array() ? MigrateFormat1(progress) : ProgressFrom(progress);
}

std::string ProgressText(const StudentProgress& progress) {
    return ToJsonLine({{"format", kStorageFormat}, {"progress", JsonOfProgress(progress)}}) + "\n";
}

bool IsProgressFile(const std::string& path) {
    std::string head = DecodeByBom(ReadFileHead(path));
    // What remains depends neither on the format's number nor on an editor's indentation.
    std::erase_if(head, [](char c) { return raft::IsDigit(c) || (c >= '\0' && c <= ' '); });
    return head.starts_with(R"({"format":,"progress":)");
}

Result<StudentProgress> ReadProgressFile(const std::string& path) {
    const auto text = ReadWholeFile(path);
    if (!text.ok()) return Error{text.error()};
    const Json stored = Json::parse(DecodeByBom(text.value()), nullptr, false);
    if (stored.is_object() && !HasNewerFormat(stored)) return ProgressIn(stored);
    return Error{raft::FormatText(
        stored.is_object()
            ? _("{path} was saved by a newer version of Raftarium. Open it with that version.")
            : _("{path} is incomplete or damaged. Save your progress again on the other device."),
        {{"path", ShownPath(path)}})};
}

}  // namespace app::core
