# Access to the operating system. The web app needs only files and the calendar.
raftarium_library(app_os
    files.cpp
    system.cpp)
target_link_libraries(app_os PUBLIC raft_sim nlohmann_json::nlohmann_json)
# Defined here, so that a new version does not recompile raft/ and render/.
target_compile_definitions(app_os PUBLIC RAFTARIUM_VERSION="${PROJECT_VERSION}")
if(EMSCRIPTEN)
    target_sources(app_os PRIVATE files_posix.cpp)
    return()
endif()

target_sources(app_os PRIVATE subprocess.cpp terminal.cpp)
target_link_libraries(app_os PRIVATE PkgConfig::libuv Threads::Threads)
if(RAFTARIUM_STATIC)
    # Debian has no static spdlog or fmt, and its target spdlog_header_only links the shared fmt.
    target_include_directories(app_os SYSTEM PRIVATE
        $<TARGET_PROPERTY:spdlog::spdlog_header_only,INTERFACE_INCLUDE_DIRECTORIES>)
    target_compile_definitions(app_os PRIVATE SPDLOG_FMT_EXTERNAL)
    target_link_libraries(app_os PRIVATE fmt::fmt-header-only)
else()
    target_link_libraries(app_os PRIVATE spdlog::spdlog)
endif()
target_compile_definitions(app_os PRIVATE SPDLOG_NO_EXCEPTIONS)
if(WIN32)
    target_sources(app_os PRIVATE desktop_windows.cpp files_windows.cpp utf8_paths_windows.cpp)
    target_link_options(app_os INTERFACE LINKER:--wrap=mbrtowc,-u,__wrap_mbrtowc)
    # The macros of <windows.h> must not reach the other files.
    set_target_properties(app_os PROPERTIES UNITY_BUILD OFF)
else()
    target_sources(app_os PRIVATE desktop_posix.cpp files_posix.cpp watchdog_posix.cpp)
endif()
if(APPLE)
    target_sources(app_os PRIVATE desktop_macos.cpp)
    set_source_files_properties(desktop_macos.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    target_link_libraries(app_os PRIVATE "-framework CoreFoundation")
endif()
