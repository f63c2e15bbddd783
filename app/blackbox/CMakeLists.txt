# The fault-injection tester for other Raft implementations.
raftarium_library(app_blackbox
    deviations.cpp
    directed_faults.cpp
    line_protocol.cpp
    server_pool.cpp
    test_plan.cpp
    test_report.cpp
    test_run.cpp
    test_search.cpp)
target_link_libraries(app_blackbox PUBLIC app_os)
