# Builds Raftarium. Each folder of raft/, render/ and app/ has its own CMakeLists.txt. Most are one
# library each; those from app/core on make the library `app` together.
cmake_minimum_required(VERSION 3.25)
set(CMAKE_OSX_DEPLOYMENT_TARGET 13.3 CACHE STRING "The oldest macOS that the program runs on")
project(raftarium VERSION 1.0.0 LANGUAGES C CXX ASM)
include(GNUInstallDirs)

option(RAFTARIUM_TESTS "Build the tests (needs doctest; the presets turn this on)" OFF)
option(RAFTARIUM_QUICK_BUILD "Optimize only the code that users wait for (app/run turns this on)" OFF)
option(RAFTARIUM_STATIC "On Linux, link all libraries but the C library statically" OFF)
option(RAFTARIUM_WERROR "Treat warnings in our own code as errors" OFF)
option(RAFTARIUM_FUZZ "Build the libFuzzer targets (needs Clang)" OFF)
option(RAFTARIUM_MOLD "Link with mold if it is installed" OFF)
set(RAFTARIUM_SANITIZE "" CACHE STRING "Sanitizers to enable, as -fsanitize= takes them")

if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
# Headers and templates dominate the compile time, so a library is compiled as one unit, unless
# it is very large or only part of it is optimized.
set(CMAKE_UNITY_BUILD ON CACHE BOOL "Compile several source files as one unit")
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0 CACHE STRING "Source files per unit; 0 means a whole library")
# -O3 takes much longer to compile.
# Link-time optimization is off, because every test program would optimize the simulator again.
string(REPLACE -O3 -O2 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # With paths relative to the source tree, all worktrees share their results. Without these two
    # kinds of sloppiness, ccache stores nothing that uses a precompiled header.
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}
        CCACHE_SLOPPINESS=pch_defines,time_macros
        ${PROJECT_SOURCE_DIR}/third_party/without_old_pch ${CCACHE_PROGRAM})
    set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
    add_compile_options(
        -fmacro-prefix-map=${PROJECT_SOURCE_DIR}/= -fdebug-prefix-map=${PROJECT_SOURCE_DIR}/=)
endif()

if(RAFTARIUM_MOLD)
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=mold HAVE_MOLD)
    add_link_options($<$<BOOL:${HAVE_MOLD}>:-fuse-ld=mold>)
endif()

if(RAFTARIUM_SANITIZE)
    add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-sanitize-recover=all
        -fno-omit-frame-pointer -D_GLIBCXX_ASSERTIONS)
    add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
    if(RAFTARIUM_SANITIZE MATCHES "address")
        # These add a check to every use of a pointer, which is costly to compile and to run.
        # AddressSanitizer reports null and out-of-bounds accesses anyway.
        add_compile_options(-fno-sanitize=alignment,null,object-size,pointer-overflow,vptr)
    endif()
endif()

if(WIN32)
    # Unity builds exceed the 65,535 sections of an ordinary object file.
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-Wa,-mbig-obj>)
    # No DLLs, and the same stack size as on Linux.
    add_link_options(-static -Wl,--stack,8388608)
endif()

if(EMSCRIPTEN)
    # In the web app, download size matters most.
    add_compile_options(-Oz $<$<COMPILE_LANGUAGE:CXX>:-fno-rtti>)
    set(dependencies packages sources assets web_libraries imgui qrcodegen fonts)
else()
    set(dependencies packages sources assets glad glfw imgui qrcodegen fonts)
endif()
# Third-party sources are not written for unity builds.
block(PROPAGATE RAFTARIUM_FONTS)
    set(CMAKE_UNITY_BUILD OFF)
    foreach(dependency ${dependencies})
        include(third_party/${dependency}.cmake)
    endforeach()
endblock()
add_custom_target(fonts DEPENDS ${RAFTARIUM_FONTS})

# Options for our own code. Fused multiply-add is off, because its rounding would let two compilers
# produce different runs.
add_library(project_options INTERFACE)
target_include_directories(project_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(project_options INTERFACE
    -ffp-contract=off -Wall -Wextra -Wpedantic -Wshadow -Wconversion)
if(EMSCRIPTEN)
    # Narrowing 64-bit numbers to size_t is safe, because the web app's memory fits in 32 bits.
    target_compile_options(project_options INTERFACE -Wno-shorten-64-to-32)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(project_options INTERFACE
        # False positives: on `"text" + std::string` (GCC bug 105651) and on copies of std::variant.
        -Wno-restrict -Wno-maybe-uninitialized
        # In kilobytes. By default GCC spends a tenth of its time on garbage collection.
        --param=ggc-min-heapsize=600000)
endif()
if(RAFTARIUM_WERROR)
    target_compile_options(project_options INTERFACE -Werror)
endif()

# Adds sources that users wait for to LIBRARY. A quick build compiles them with -O2, as a unit of
# their own, and the library's other sources with -Og, which takes about two thirds of the time.
function(raftarium_hot_sources library)
    set(part ${library}_O2)
    if(NOT RAFTARIUM_QUICK_BUILD)
        set(part ${library})
    elseif(NOT TARGET ${part})
        add_library(${part} OBJECT)
        target_link_libraries(${part} PRIVATE $<TARGET_PROPERTY:${library},LINK_LIBRARIES>)
        target_compile_options(${part} PRIVATE -fno-exceptions -O2)
        target_sources(${library} PRIVATE $<TARGET_OBJECTS:${part}>)
        # The linker keeps the first copy of an inline function, and reads objects before libraries.
        target_link_libraries(${library} INTERFACE $<TARGET_OBJECTS:${part}>)
    endif()
    target_sources(${part} PRIVATE ${ARGN})
endfunction()

# Adds a static library of our own code from the given sources. Those after O2 are hot.
function(raftarium_library name)
    cmake_parse_arguments(sources "" "" O2 ${ARGN})
    add_library(${name} STATIC ${sources_UNPARSED_ARGUMENTS})
    target_link_libraries(${name} PUBLIC project_options)
    target_compile_options(${name} PRIVATE -fno-exceptions $<$<BOOL:${RAFTARIUM_QUICK_BUILD}>:-Og>)
    if(sources_O2)
        raftarium_hot_sources(${name} ${sources_O2})
    endif()
endfunction()

# Compiles the sources that TARGET has so far as COUNT units instead of one. That takes more CPU
# time, but the units need less memory and can be compiled in parallel.
function(raftarium_split target count)
    if(NOT CMAKE_UNITY_BUILD_BATCH_SIZE EQUAL 0)
        return()
    endif()
    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    list(LENGTH sources source_count)
    math(EXPR batch_size "(${source_count} + ${count} - 1) / ${count}")
    set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE ${batch_size})
endfunction()

# Each folder may use only those above it.
add_subdirectory(raft/base)
add_subdirectory(raft/protocol)
add_subdirectory(raft/sim)
add_subdirectory(raft/explain)
add_subdirectory(raft/json_trace)
add_subdirectory(raft/verify)
add_subdirectory(raft/course)
add_subdirectory(render)
add_subdirectory(app/os)
add_subdirectory(app/core)
add_subdirectory(app/shell)
add_subdirectory(app/export)
if(EMSCRIPTEN)
    add_subdirectory(app/web)
    return()
endif()
add_subdirectory(app/lab_tester)
add_subdirectory(app/cli)
add_subdirectory(app/desktop)
add_subdirectory(app/packaging)

raftarium_split(render_views 3)
raftarium_split(app 3)

# Hot sources cannot share this, because a precompiled header fits one optimization level.
if(RAFTARIUM_QUICK_BUILD)
    # Angle brackets keep the paths relative, for the compiler cache.
    target_precompile_headers(raft_sim PRIVATE
        <raft/sim/history/script_runner.h> <raft/sim/script/arguments.h>)
    # Clang would reject a cached header whose sources have other dates.
    target_compile_options(raft_sim PRIVATE
        "$<$<CXX_COMPILER_ID:Clang,AppleClang>:SHELL:-Xclang -fno-pch-timestamp>")
    foreach(library raft_explain raft_json_trace raft_verify raft_course render_views app)
        target_precompile_headers(${library} REUSE_FROM raft_sim)
    endforeach()
endif()

if(RAFTARIUM_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
