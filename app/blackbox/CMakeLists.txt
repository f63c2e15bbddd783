# The fault-injection testers for other Raft implementations.
raftarium_library(app_blackbox
    deviations.cpp
    directed_faults.cpp
    lab_build.cpp
    lab_report.cpp
    lab_run.cpp
    line_protocol.cpp
    server_pool.cpp
    test_plan.cpp
    test_report.cpp
    test_run.cpp
    test_search.cpp)
target_link_libraries(app_blackbox PUBLIC app_os)

# The Go sources that are compiled together with a lab solution.
set(lab ${CMAKE_CURRENT_SOURCE_DIR}/lab)
file(GLOB_RECURSE lab_files CONFIGURE_DEPENDS RELATIVE ${lab} ${lab}/*.go ${lab}/*.txt)
list(TRANSFORM lab_files REPLACE "^.+$" "\\0|${lab}/\\0")
raftarium_embed(app_blackbox HEADER app/blackbox/lab_build.h NAMESPACE app::blackbox
    TYPE LabSource FUNCTION LabSources ROWS ${lab_files})
