# Utilities that know nothing of Raft.
raftarium_library(raft_base
    check.cpp
    data_file.cpp
  O2
    i18n.cpp
    text.cpp)
target_link_libraries(raft_base PRIVATE utf8cpp::utf8cpp nlohmann_json::nlohmann_json)
raftarium_embed_data_files(raft_base)
raftarium_embed_translations(raft_base)
