# Import and analysis of real clusters' logs.
raftarium_library(raft_logs
    analysis_report.cpp
    cause_classifier.cpp
    clock_alignment.cpp
    jsonl_reader.cpp
    log_analysis.cpp
    log_reader.cpp
    pattern_matcher.cpp
    replay_script.cpp
    server_identity.cpp
    simulation_script.cpp
    timestamps.cpp
    systems/etcd_lines.cpp
    systems/hashicorp_lines.cpp
    systems/mongodb_lines.cpp
    systems/ovsdb_lines.cpp
    systems/rabbitmq_lines.cpp)
target_link_libraries(raft_logs PUBLIC raft_sim PRIVATE nlohmann_json::nlohmann_json)
