# Builds Raftarium: one library per top-level folder (raft, render, app), the executable and the
# tests.
cmake_minimum_required(VERSION 3.25)
project(raftarium VERSION 0.1.0 LANGUAGES C CXX ASM)

option(RAFTARIUM_TESTS "Build the tests (needs doctest)" ON)
option(RAFTARIUM_WERROR "Treat warnings in our own code as errors" OFF)
option(RAFTARIUM_SMALL_UNITS "Compile few sources as one: an edit is quicker, a whole build slower" OFF)
option(RAFTARIUM_FUZZ "Build the fuzzers (needs Clang)" OFF)
option(RAFTARIUM_OTHER_BUILDS "Let ctest also run what other presets have built" OFF)
set(RAFTARIUM_SANITIZE "" CACHE STRING "Sanitizers for everything, as -fsanitize= takes them")

if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM)
    set(CMAKE_C_COMPILER_LAUNCHER ${CCACHE_PROGRAM})
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE_PROGRAM})
endif()

if(RAFTARIUM_SANITIZE)
    # -O1 and lines without variables: instrumented code is slow to compile, and this is enough.
    # GCC's guesses of what may be uninitialized are mostly wrong in instrumented code.
    add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-sanitize-recover=all
        -fno-omit-frame-pointer -O1 -g1 -D_GLIBCXX_ASSERTIONS
        $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
    add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
endif()

# After an edit, packing and linking should not take longer than compiling.
if(RAFTARIUM_SMALL_UNITS AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> qcT <TARGET> <OBJECTS>")
    set(CMAKE_CXX_ARCHIVE_FINISH "")
    find_program(MOLD_PROGRAM mold)
    if(MOLD_PROGRAM)
        add_link_options(-fuse-ld=mold)
    endif()
endif()

# What our own code is held to; foreign code is compiled as it comes.
add_library(project_options INTERFACE)
target_compile_options(project_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
    # GCC 12 sees an overlap in `"text" + std::string` where there is none (its bug 105651).
    target_compile_options(project_options INTERFACE -Wno-restrict)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # It would spend a tenth of its time collecting its own garbage; the number is in kilobytes.
    target_compile_options(project_options INTERFACE --param=ggc-min-heapsize=1000000)
endif()
if(RAFTARIUM_WERROR)
    # What GCC only guesses of a copied std::variant stays a warning.
    target_compile_options(project_options INTERFACE
        -Werror $<$<CXX_COMPILER_ID:GNU>:-Wno-error=maybe-uninitialized>)
endif()
target_include_directories(project_options INTERFACE ${PROJECT_SOURCE_DIR})

# Most of a source's time goes into headers and templates that its neighbours need, too. So all
# sources of a target are compiled as one; with RAFTARIUM_SMALL_UNITS, UNIT of them at a time, after
# a HEADER that is read once. A source includes what it uses all the same.
function(raftarium_units name unit header)
    if(NOT RAFTARIUM_SMALL_UNITS)
        set(unit 0)
    elseif(header)
        target_precompile_headers(${name} PRIVATE
            $<$<COMPILE_LANGUAGE:CXX>:${PROJECT_SOURCE_DIR}/${header}>)
    endif()
    set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${unit})
endfunction()

# A part of a library: the SOURCES that match these patterns, less main.cpp. It USES libraries, and
# an optimized build compiles it at this LEVEL. No exceptions, and no fused multiply-add, whose
# rounding would let two compilers disagree.
function(raftarium_part name)
    cmake_parse_arguments(part "" "OF;LEVEL;UNIT;HEADER" "SOURCES;USES" ${ARGN})
    list(TRANSFORM part_SOURCES PREPEND ${PROJECT_SOURCE_DIR}/)
    list(TRANSFORM part_SOURCES APPEND .cpp)
    file(GLOB sources CONFIGURE_DEPENDS ${part_SOURCES})
    get_property(taken GLOBAL PROPERTY RAFTARIUM_TAKEN)  # By an earlier part.
    list(REMOVE_ITEM sources "" ${taken})
    list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
    set_property(GLOBAL APPEND PROPERTY RAFTARIUM_TAKEN ${sources})
    add_library(${name} OBJECT ${sources})
    target_link_libraries(${name} PRIVATE project_options ${part_USES})
    target_compile_options(${name} PRIVATE -fno-exceptions -ffp-contract=off
        $<$<CONFIG:Release>:${part_LEVEL}> $<$<CONFIG:MinSizeRel>:-Oz>)
    raftarium_units(${name} ${part_UNIT} "${part_HEADER}")
    if(NOT TARGET ${part_OF})
        add_library(${part_OF} STATIC)
    endif()
    target_sources(${part_OF} PRIVATE $<TARGET_OBJECTS:${name}>)
    target_link_libraries(${part_OF} PUBLIC project_options ${part_USES})
endfunction()

# Of an inline function that several parts have compiled, the linker keeps the first copy. These
# parts go first, so that it is theirs.
function(raftarium_link_first name)
    if(RAFTARIUM_SMALL_UNITS)
        return()
    endif()
    foreach(part ${ARGN})
        target_link_options(${name} PRIVATE $<TARGET_OBJECTS:${part}>)
    endforeach()
endfunction()

if(EMSCRIPTEN)
    set(parts fetch assets web imgui fonts)
else()
    set(parts fetch assets glfw glad imgui spdlog nlohmann_json libpng libgif libwebp cairo
        fonts)
endif()
foreach(part ${parts})
    include(third_party/${part}.cmake)
endforeach()

# The protocol and the simulation need nothing but the standard library. Where runs and frames spend
# their time, the compiler does all that it can; the rest is compiled quickly.
raftarium_part(raft_cluster OF raft SOURCES raft/protocol/* raft/sim/cluster/* LEVEL -O3 UNIT 22)
# Every message passes through many small functions, so the simulator gains from more inlining.
target_compile_options(raft_cluster PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=inline-unit-growth=300
    --param=max-inline-insns-auto=160 --param=max-inline-insns-single=400>)
raftarium_part(raft_runs OF raft SOURCES raft/base/* raft/sim/history/* raft/verify/fuzz/*
    raft/verify/experiment/trial raft/verify/experiment/experiment_runner LEVEL -O2 UNIT 12)
raftarium_part(raft_logs OF raft LEVEL -O2 UNIT 3
    SOURCES raft/logs/log_reader raft/logs/pattern_matcher raft/logs/timestamps)
raftarium_part(raft_analysis OF raft SOURCES raft/logs/* raft/logs/*/* LEVEL -Og UNIT 6)
raftarium_part(raft_search OF raft LEVEL -O3 UNIT 12
    SOURCES raft/verify/model_check/expansion raft/verify/model_check/explorer
    raft/verify/model_check/fingerprint)
raftarium_part(raft_texts OF raft SOURCES raft/*/* raft/*/*/* LEVEL -Og UNIT 12)
raftarium_embed_words(raft)

raftarium_part(render_widgets OF render SOURCES render/widgets/* USES imgui LEVEL -O2 UNIT 12)
if(NOT RAFTARIUM_SMALL_UNITS)
    raftarium_part(render_crowds OF render USES imgui raft LEVEL -O2 UNIT 1
        SOURCES render/views/shapes render/views/stage/ring* render/views/panels/timeline*)
endif()
raftarium_part(render_views OF render SOURCES render/views/* render/views/*/* USES imgui raft
    LEVEL -O1 UNIT 2 HEADER render/views/shapes.h)

target_compile_definitions(project_options INTERFACE RAFTARIUM_VERSION="${PROJECT_VERSION}")
if(EMSCRIPTEN)
    include(app/web/page.cmake)
    return()
endif()

raftarium_part(app_output OF app_core SOURCES app/session/json app/export/*_encoder
    app/export/video_palette app/blackbox/*
    LEVEL -O1 UNIT 12 USES render gif_library webp_library nlohmann_json::nlohmann_json)
raftarium_part(app_rest OF app_core LEVEL -Og UNIT 8
    SOURCES app/os/* app/session/* app/export/* app/cli/* app/desktop/*
    USES render imgui_backends glfw glad log_library nlohmann_json::nlohmann_json png_library
    cairo_library)
raftarium_embed_assets(app_core "${RAFTARIUM_FONTS}")

add_executable(raftarium app/desktop/main.cpp)
target_link_libraries(raftarium PRIVATE app_core)
raftarium_link_first(raftarium raft_cluster raft_runs raft_logs render_widgets render_crowds render_views
    app_output)
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT RAFTARIUM_SANITIZE AND NOT APPLE)
    # One file to carry about: it needs libc, libm and a graphics driver, no C++ library. The
    # symbol table and the unused parts of static libraries are left out.
    target_link_options(raftarium PRIVATE -static-libstdc++ -static-libgcc -s
        -Wl,--gc-sections)
endif()

if(RAFTARIUM_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
