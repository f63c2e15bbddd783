# Lessons, exercises, the glossary and the search.
raftarium_library(raft_course
    catalog/scenario.cpp
    catalog/student_progress.cpp
    help/faq.cpp
    help/glossary.cpp
    help/search_index.cpp
    help/suggestion.cpp
    lessons/animation_pace.cpp
    lessons/choices.cpp
    lessons/example.cpp
    lessons/lesson_runner.cpp
    lessons/page_track.cpp
    lessons/requested_action.cpp
    lessons/script_pages.cpp
    lessons/what_if_title.cpp
    practice/commit_exercises.cpp
    practice/crash_exercises.cpp
    practice/election_exercises.cpp
    practice/exam.cpp
    practice/exercise_scheduler.cpp
    practice/log_exercises.cpp
    practice/practice.cpp
    practice/question_writer.cpp
    practice/quiz.cpp
    practice/rule_exercises.cpp
    practice/script_draft.cpp)
target_link_libraries(raft_course PUBLIC raft_verify)
