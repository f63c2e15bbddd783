# Access to the operating system. The web app needs only files.
raftarium_library(app_os
    files.cpp)
target_link_libraries(app_os PUBLIC raft_sim)
if(NOT EMSCRIPTEN)
    target_sources(app_os PRIVATE terminal.cpp)
    target_link_libraries(app_os PUBLIC log_library)
endif()
