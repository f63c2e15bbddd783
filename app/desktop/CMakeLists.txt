# The window and the `raftarium` executable.
target_sources(app PRIVATE monitors.cpp software_renderer.cpp window.cpp)
target_link_libraries(app PRIVATE glad glfw)
raftarium_embed(app HEADER app/desktop/window.h NAMESPACE app::desktop TYPE core::Asset
    FUNCTION WindowIcons ROWS "raftarium.png|${PROJECT_SOURCE_DIR}/app/packaging/raftarium.png")

add_executable(raftarium main.cpp)
target_link_libraries(raftarium PRIVATE app)
if(RAFTARIUM_STATIC OR (WIN32 AND CMAKE_BUILD_TYPE STREQUAL "Release"))
    # One self-contained file: it needs only the system's C library and a graphics driver. The symbol
    # table and the unused parts of static libraries are left out.
    target_link_options(raftarium PRIVATE -static-libstdc++ -static-libgcc -s -Wl,--gc-sections)
    # Packed relocations save 0.37 MB. glibc can load them since 2.36, which added this constant.
    include(CheckSymbolExists)
    check_symbol_exists(DT_RELR elf.h HAVE_DT_RELR)
    # mold 1.10 omits the version dependency without which glibc refuses them.
    if(HAVE_DT_RELR AND NOT RAFTARIUM_MOLD)
        target_link_options(raftarium PRIVATE -Wl,-z,pack-relative-relocs)
    endif()
endif()

set(packaging ${PROJECT_SOURCE_DIR}/app/packaging)
if(WIN32)
    configure_file(${packaging}/raftarium.manifest.in raftarium.manifest @ONLY)
    configure_file(${packaging}/raftarium.rc.in raftarium.rc @ONLY)
    set(resources ${CMAKE_CURRENT_BINARY_DIR}/raftarium.rc)
    set_source_files_properties(${resources} PROPERTIES
        OBJECT_DEPENDS "${CMAKE_CURRENT_BINARY_DIR}/raftarium.manifest;${packaging}/raftarium.ico")
    # The tests need the manifest too.
    add_library(windows_resources OBJECT ${resources})
    target_link_libraries(raftarium PRIVATE windows_resources)
    install(TARGETS raftarium DESTINATION .)
elseif(APPLE)
    # The build tree has a plain executable, as on Linux. Installing makes the bundle, with copies of
    # the shared libraries that are not part of macOS.
    set(contents Raftarium.app/Contents)
    configure_file(${packaging}/Info.plist.in Info.plist @ONLY)
    set_target_properties(raftarium PROPERTIES INSTALL_RPATH @executable_path/../Frameworks)
    install(TARGETS raftarium DESTINATION ${contents}/MacOS)
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/Info.plist DESTINATION ${contents})
    install(FILES ${packaging}/raftarium.icns DESTINATION ${contents}/Resources)
    install(CODE "set(built \"$<TARGET_FILE:raftarium>\")")
    install(SCRIPT ${packaging}/finish_bundle.cmake)
else()
    install(TARGETS raftarium)
endif()
