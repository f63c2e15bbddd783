# Reads, checks and replays the JSON trace of another Raft implementation.
raftarium_library(raft_json_trace
    recorded_trace.cpp
    run_builder.cpp
    trace_line.cpp
    trace_reader.cpp
    trace_replay.cpp
    trace_report.cpp
    trace_rules.cpp
    trace_run.cpp)
target_link_libraries(raft_json_trace PUBLIC raft_explain PRIVATE nlohmann_json::nlohmann_json)
