# The window and the `raftarium` executable.
raftarium_library(app_desktop
    window.cpp)
target_link_libraries(app_desktop PUBLIC app_cli PRIVATE glad glfw imgui_backends)

add_executable(raftarium main.cpp)
target_link_libraries(raftarium PRIVATE app_desktop)
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT RAFTARIUM_SANITIZE AND NOT APPLE)
    # One self-contained file: it needs only libc, libm and a graphics driver. The symbol table and
    # the unused parts of static libraries are left out.
    target_link_options(raftarium PRIVATE -static-libstdc++ -static-libgcc -s -Wl,--gc-sections)
endif()
install(TARGETS raftarium)
