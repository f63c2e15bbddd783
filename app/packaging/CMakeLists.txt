# Installs the files for a Linux desktop, and configures CPack. `pack` runs it.
if(NOT WIN32 AND NOT APPLE)
    set(data ${CMAKE_INSTALL_DATADIR})
    install(FILES raftarium.desktop DESTINATION ${data}/applications)
    install(FILES raftarium.svg DESTINATION ${data}/icons/hicolor/scalable/apps)
    install(FILES raftarium.xml DESTINATION ${data}/mime/packages)
    install(FILES completion.bash DESTINATION ${data}/bash-completion/completions RENAME raftarium)
    install(FILES completion.zsh DESTINATION ${data}/zsh/vendor-completions RENAME _raftarium)
    install(FILES completion.fish DESTINATION ${data}/fish/vendor_completions.d RENAME raftarium.fish)
endif()

# `pack` collects the licenses from these folders.
file(WRITE ${CMAKE_BINARY_DIR}/source_folders.txt "")
foreach(name glad glfw imgui qrcodegen)
    FetchContent_GetProperties(${name})
    file(APPEND ${CMAKE_BINARY_DIR}/source_folders.txt "${name} ${${name}_SOURCE_DIR}\n")
endforeach()

string(TOLOWER ${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR} platform)
string(REPLACE darwin macos platform ${platform})
string(REPLACE amd64 x86_64 CPACK_SYSTEM_NAME ${platform})
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_PACKAGE_CONTACT "The Raftarium authors <nobody@raftarium.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "interactive Raft visualizer and simulator")
set(CPACK_PACKAGE_DESCRIPTION "\
Simulates a Raft cluster in one process on a virtual clock, and explains every
vote, log entry and commit. Supports fault injection, includes a course of
lessons, and exports figures, slides and videos.")

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# The window uses these at run time. The subcommands work without them.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libegl1, libgl1, libx11-6, libxcursor1, libxi6, libxinerama1, \
libxrandr2, libwayland-egl1, libxkbcommon0, libdecor-0-0, libdecor-0-plugin-1-cairo | libdecor-0-plugin-1-gtk, \
wl-clipboard, xclip")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "ffmpeg, pandoc")
include(CPack)
