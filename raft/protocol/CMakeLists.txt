# The Raft protocol as a pure state machine.
raftarium_library(raft_protocol
    append.cpp
    bugs.cpp
    commit.cpp
    compaction.cpp
    configuration.cpp
    election.cpp
    entry.cpp
    leases.cpp
    log.cpp
    membership.cpp
    message.cpp
    node.cpp
    prevote.cpp
    progress.cpp
    reads.cpp
    ready.cpp
    replication.cpp
    safety.cpp
    state_machine.cpp
    timers.cpp
    trace.cpp
    transfer.cpp
    variants.cpp
    vote.cpp)
target_link_libraries(raft_protocol PUBLIC raft_base)
