# Reads log files from disk for raft/log_analysis.
raftarium_library(app_log_import
    log_files.cpp)
target_link_libraries(app_log_import PUBLIC app_os raft_log_analysis PRIVATE zlib_library)
