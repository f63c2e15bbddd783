# Import and analysis of real clusters' logs.
raftarium_library(raft_logs
    analysis_report.cpp
    cause_classifier.cpp
    clock_alignment.cpp
    jsonl_reader.cpp
    incidents.cpp
    leader_terms.cpp
    log_analysis.cpp
    log_reader.cpp
    outcome.cpp
    pattern_matcher.cpp
    replay_script.cpp
    server_identity.cpp
    simulation_script.cpp
    text_report.cpp
    timestamps.cpp
    trace_builder.cpp
    systems/etcd_lines.cpp
    systems/hashicorp_lines.cpp
    systems/mongodb_lines.cpp
    systems/nats_lines.cpp
    systems/other_lines.cpp
    systems/ovsdb_lines.cpp
    systems/rabbitmq_lines.cpp)
target_link_libraries(raft_logs PUBLIC raft_sim PRIVATE nlohmann_json::nlohmann_json)
