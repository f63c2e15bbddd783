# Lessons, exercises and grading.
raftarium_library(raft_course
    advice.cpp
    choices.cpp
    exam.cpp
    example.cpp
    exercise_scheduler.cpp
    faq.cpp
    glossary.cpp
    grading.cpp
    homework.cpp
    narrator.cpp
    page_track.cpp
    phenomena.cpp
    practice.cpp
    quiz.cpp
    requested_action.cpp
    scenario.cpp
    search_index.cpp
    suggestion.cpp
    systems_guide.cpp
    practice/commit_exercises.cpp
    practice/crash_exercises.cpp
    practice/election_exercises.cpp
    practice/log_exercises.cpp
    practice/question_writer.cpp
    practice/script_draft.cpp)
target_link_libraries(raft_course PUBLIC raft_verify)
