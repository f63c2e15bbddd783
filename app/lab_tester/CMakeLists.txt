# The fault-injection tester for solutions of the MIT 6.5840 Raft lab.
target_sources(app PRIVATE
    lab_build.cpp
    lab_report.cpp
    lab_run.cpp)

# The Go sources that are compiled together with a lab solution.
set(lab ${CMAKE_CURRENT_SOURCE_DIR}/lab)
file(GLOB_RECURSE lab_files CONFIGURE_DEPENDS RELATIVE ${lab} ${lab}/*.go ${lab}/*.txt)
list(TRANSFORM lab_files REPLACE "^.+$" "\\0|${lab}/\\0")
raftarium_embed(app HEADER app/lab_tester/lab_build.h NAMESPACE app::lab_tester
    TYPE LabSource FUNCTION LabSources ROWS ${lab_files})
