# Utilities that know nothing of Raft.
raftarium_library(raft_base
    check.cpp
    i18n.cpp)
raftarium_embed_translations(raft_base)
