# Utilities that know nothing of Raft.
raftarium_library(raft_base
    check.cpp
    i18n.cpp
    text.cpp)
target_link_libraries(raft_base PRIVATE utfcpp_library)
raftarium_embed_translations(raft_base)
