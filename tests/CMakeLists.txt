# Registers the tests: one executable per folder, every *_test.sh script, the benchmarks and the
# fuzzers.
#
# New files are picked up by name. A script runs in the source root, receives the path of raftarium
# as its first argument, and can skip itself with tests/skip.sh.
include(${PROJECT_SOURCE_DIR}/third_party/doctest.cmake)
if(NOT doctest_FOUND)
    # Whoever has only run the program can work on it all the same.
    message(WARNING "No tests in this build: doctest is missing (third_party/install tests brings it).")
    return()
endif()
include(${PROJECT_SOURCE_DIR}/third_party/benchmark.cmake)

# Adds a test that runs COMMAND in the root of the source tree.
function(raftarium_test name)
    cmake_parse_arguments(test "" "TIMEOUT" "COMMAND;LABELS" ${ARGN})
    add_test(NAME ${name} COMMAND ${test_COMMAND} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties(${name} PROPERTIES LABELS "${test_LABELS}" TIMEOUT ${test_TIMEOUT}
        SKIP_RETURN_CODE 77 ENVIRONMENT "${test_environment}")
endfunction()

# Sanitizers stop a test at the first fault, with a stack that has names in it.
set(other_runs ${PROJECT_SOURCE_DIR}/build/asan/tell_runs)
set(test_environment "UBSAN_OPTIONS=print_stacktrace=1" "ASAN_OPTIONS=detect_stack_use_after_return=1"
    "RAFTARIUM_OTHER_RUNS=${other_runs}"
    "RAFTARIUM=${CMAKE_BINARY_DIR}/raftarium")

# What the tests of a folder are linked with: the layer that they test, and nothing above it.
set(libraries_render picture_text render)
set(libraries_app picture_text app_core)
set(libraries_screen picture_text app_core)
set(libraries_lint project_options)
# The tests that need only the core: the ones that sanitizers run too, but for the paper's claims,
# which lead through the same code as the others.
add_custom_target(core_tests)

# A test's own files are compiled quickly; what it tests runs as it does in the program.
function(raftarium_test_options name libraries)
    target_compile_options(${name} PRIVATE $<$<CONFIG:Release>:-Og>)
    if(libraries STREQUAL "raft" AND RAFTARIUM_SANITIZE MATCHES "address")
        target_compile_options(${name} PRIVATE -fno-sanitize=all)
    endif()
    if(NOT libraries STREQUAL "project_options")
        raftarium_link_first(${name} raft_cluster raft_runs raft_texts)
    endif()
    if(libraries MATCHES "render|app_core")
        raftarium_link_first(${name} render_widgets render_crowds render_views)
    endif()
    raftarium_units(${name} 8 "")
endfunction()

# It replaces `operator new`, which is for its own eyes only.
set_source_files_properties(sim/allocation_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_library(test_main STATIC main.cpp)
target_link_libraries(test_main PUBLIC doctest::doctest project_options)
target_compile_definitions(test_main PUBLIC DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
target_compile_options(test_main PRIVATE -fno-sanitize=all $<$<CONFIG:Release>:-Og>)
add_library(picture_text STATIC screen/picture_text.cpp)
target_link_libraries(picture_text PUBLIC render)

foreach(folder protocol sim render app paper regressions verify screen lint)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "(find_words|monkey|picture_text)\\.cpp$")
    string(REGEX REPLACE "s$" "" name ${folder})
    if(sources)
        add_executable(${name}_tests ${sources})
        if(NOT DEFINED libraries_${folder})
            set(libraries_${folder} raft)
        endif()
        target_link_libraries(${name}_tests PRIVATE ${libraries_${folder}} test_main)
        raftarium_test_options(${name}_tests "${libraries_${folder}}")
        set(labels ${folder})
        if(libraries_${folder} STREQUAL "raft" AND NOT folder STREQUAL "paper")
            list(APPEND labels core)
            add_dependencies(core_tests ${name}_tests)
        endif()
        raftarium_test(${folder} COMMAND $<TARGET_FILE:${name}_tests> LABELS ${labels} TIMEOUT 900)
    endif()
endforeach()

# For the tests of the real window: where words stand on the screen, and a monkey at the keyboard.
add_executable(find_words screen/find_words.cpp)
add_executable(monkey screen/monkey.cpp screen/hand.cpp)
foreach(name find_words monkey)
    target_link_libraries(${name} PRIVATE picture_text app_core)
    raftarium_test_options(${name} app_core)
endforeach()

# Runs told in full, so that the builds of two compilers can be compared.
add_executable(tell_runs determinism/tell_runs.cpp)
target_link_libraries(tell_runs PRIVATE raft)
raftarium_test_options(tell_runs raft)

if(TARGET raftarium)
    file(GLOB_RECURSE scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.sh)
    foreach(script ${scripts})
        string(REPLACE "/" ";" parts ${script})
        list(GET parts 0 folder)
        string(REPLACE "_test.sh" "" name ${script})
        raftarium_test(${name} COMMAND bash tests/${script} $<TARGET_FILE:raftarium>
            LABELS ${folder} TIMEOUT 1200)
        if(name MATCHES "^(protocol|screen)/")
            set_tests_properties(${name} PROPERTIES COST 100)
        endif()
        # With `tests/run --full` these take much longer.
        if(name MATCHES "^(protocol/mutations|blackbox/.*|lint/clang_tidy)$")
            set_tests_properties(${name} PROPERTIES TIMEOUT 7200)
        endif()
        # One browser at a time, from the beginning on: each is many processes.
        if(folder STREQUAL "web")
            set_tests_properties(${name} PROPERTIES COST 200 RESOURCE_LOCK browser)
        endif()
        # It counts real time: nothing else may keep the disk busy.
        if(name STREQUAL "screen/kill")
            set_tests_properties(${name} PROPERTIES RUN_SERIAL ON)
        endif()
    endforeach()
endif()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/bench/*.cpp)
if(sources AND benchmark_FOUND)
    add_executable(raftarium_bench ${sources})
    target_link_libraries(raftarium_bench PRIVATE
        app_core benchmark::benchmark benchmark::benchmark_main)
    raftarium_test_options(raftarium_bench app_core)
    target_compile_options(raftarium_bench PRIVATE $<$<CONFIG:Release>:-O2>)
    raftarium_test(bench COMMAND $<TARGET_FILE:raftarium_bench> --benchmark_min_time=0.001
        LABELS bench TIMEOUT 300)
endif()

if(RAFTARIUM_FUZZ)
    if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
        message(FATAL_ERROR "The fuzzers need Clang: cmake --preset asan")
    endif()
    # They try the language. Traced for them, the simulation would slow all other tests here.
    target_compile_options(raft_texts PRIVATE -fsanitize=fuzzer-no-link)
    target_link_options(raft INTERFACE -fsanitize=fuzzer-no-link)
    file(GLOB fuzzers CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/*_fuzz.cpp)
    add_custom_target(fuzzers DEPENDS tell_runs)
    foreach(source ${fuzzers})
        get_filename_component(name ${source} NAME_WE)
        add_executable(${name} ${source})
        target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_libraries(${name} PRIVATE raft)
        add_dependencies(fuzzers ${name})
        # What it learns stays in the build folder; the seeds beside its source are where it starts.
        set(corpus ${CMAKE_BINARY_DIR}/corpus/${name})
        file(MAKE_DIRECTORY ${corpus})
        set(seeds "")
        if(IS_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name})
            set(seeds ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/${name})
        endif()
        raftarium_test(fuzz/${name} LABELS fuzz TIMEOUT 120
            COMMAND $<TARGET_FILE:${name}> -max_total_time=10 -print_final_stats=1
            -artifact_prefix=${CMAKE_BINARY_DIR}/ ${corpus} ${seeds})
    endforeach()
endif()

# What tests/run has built beside this, as one line of the summary. Fewer seeds: sanitizers cost about
# five times, and find their faults in the first runs.
if(RAFTARIUM_OTHER_BUILDS)
    add_test(NAME asan COMMAND ${CMAKE_CTEST_COMMAND} --test-dir ${PROJECT_SOURCE_DIR}/build/asan
        --label-regex "^(core|fuzz)$" --no-tests=error --output-on-failure)
    # What takes longest begins first.
    set_tests_properties(asan PROPERTIES LABELS asan TIMEOUT 1200 ENVIRONMENT "RAFTARIUM_SEEDS=50"
        FAIL_REGULAR_EXPRESSION "\\(Skipped\\)" COST 1000)
endif()
