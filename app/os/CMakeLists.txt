# Access to the operating system. The web app needs only files.
raftarium_library(app_os
    files.cpp)
target_link_libraries(app_os PUBLIC raft_sim nlohmann_json::nlohmann_json)
if(NOT EMSCRIPTEN)
    target_sources(app_os PRIVATE subprocess.cpp terminal.cpp)
    target_link_libraries(app_os PUBLIC log_library PRIVATE uv_library)
endif()
