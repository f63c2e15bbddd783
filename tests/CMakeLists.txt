# Registers the tests: one executable per folder, every *_test.sh script, the benchmarks and the
# fuzzers. raft/, render/ and app/ mirror the source; the other folders test across it.
#
# Test files are found by name instead of being listed, so that none can be forgotten. A script runs
# in the source root, receives the path of raftarium as its first argument, and can skip itself with
# tests/skip.sh.
find_package(doctest QUIET)
if(NOT TARGET doctest::doctest)
    message(WARNING "No tests in this build: doctest is missing (run third_party/install quick-tests).")
    return()
endif()
message(STATUS "Using doctest ${doctest_VERSION}")
find_package(benchmark QUIET)

# Adds a test that runs COMMAND in the root of the source tree.
function(raftarium_test name)
    cmake_parse_arguments(test "" "TIMEOUT" "COMMAND;LABELS" ${ARGN})
    add_test(NAME ${name} COMMAND ${test_COMMAND} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties(${name} PROPERTIES LABELS "${test_LABELS}" TIMEOUT ${test_TIMEOUT}
        SKIP_RETURN_CODE 77 ENVIRONMENT "${test_environment}")
endfunction()

set(other_runs ${PROJECT_SOURCE_DIR}/build/asan/dump_runs)
set(test_environment "UBSAN_OPTIONS=print_stacktrace=1" "ASAN_OPTIONS=detect_stack_use_after_return=1"
    "RAFTARIUM_OTHER_RUNS=${other_runs}"
    "RAFTARIUM=${CMAKE_BINARY_DIR}/raftarium")

# Test code takes far longer to optimize than to run. The libraries under test are unaffected.
add_compile_options($<$<CONFIG:Release>:-Og>)

# This file replaces `operator new`, which must not be inlined into other tests.
set_source_files_properties(raft/sim/cluster/allocation_test.cpp
    PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

add_library(test_main STATIC main.cpp)
target_link_libraries(test_main PUBLIC doctest::doctest project_options)
target_compile_definitions(test_main PUBLIC DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
target_compile_options(test_main PRIVATE -fno-sanitize=all)
# The golden files of screens and figures hold text positions, which depend on the fonts' releases.
if(NOT FONT_SOURCE_Inter-Regular.ttf MATCHES "var\\.ttf$")
    target_compile_definitions(test_main PRIVATE RAFTARIUM_OTHER_FONTS)
endif()
add_library(frame_text STATIC screen/frame_text.cpp)
target_link_libraries(frame_text PUBLIC render_views)

# What the tests with the label `quick` need. A plain `tests/run` runs only these.
add_custom_target(quick_tests)
add_dependencies(quick_tests raftarium)
# The test programs that also run under sanitizers.
add_custom_target(core_tests)

# Adds the program NAME_tests, from all test sources in FOLDER, and links it with LIBRARIES. CORE
# adds it to `core_tests`.
function(raftarium_test_program name folder)
    cmake_parse_arguments(program "CORE" "" "LIBRARIES" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "(locate_text|monkey|frame_text)\\.cpp$")
    add_executable(${name}_tests ${sources})
    target_link_libraries(${name}_tests PRIVATE ${program_LIBRARIES} test_main)
    if(WIN32)
        target_link_libraries(${name}_tests PRIVATE windows_resources)
    endif()
    set(labels ${folder} quick)
    add_dependencies(quick_tests ${name}_tests)
    if(program_CORE)
        list(APPEND labels core)
        add_dependencies(core_tests ${name}_tests)
        # Instrumenting the test code itself would double the build time.
        if(RAFTARIUM_SANITIZE MATCHES "address")
            target_compile_options(${name}_tests PRIVATE -fno-sanitize=all)
        endif()
    endif()
    raftarium_test(${folder} COMMAND ${name}_tests LABELS ${labels} TIMEOUT 900)
    # Other systems leave out some tests, and the sanitizers some seeds.
    if(LINUX AND NOT RAFTARIUM_SANITIZE)
        set_property(TEST ${folder} APPEND PROPERTY ENVIRONMENT RAFTARIUM_ALL_ASSERTIONS=1)
    endif()
endfunction()

raftarium_test_program(base raft/base CORE LIBRARIES raft_base)
raftarium_test_program(protocol raft/protocol CORE LIBRARIES raft_protocol)
raftarium_test_program(sim raft/sim CORE LIBRARIES raft_verify)
raftarium_test_program(verify raft/verify CORE LIBRARIES raft_verify)
raftarium_test_program(course raft/course CORE LIBRARIES raft_course)
raftarium_test_program(json_trace raft/json_trace CORE LIBRARIES raft_json_trace)
raftarium_test_program(regression regressions CORE LIBRARIES raft_course)
raftarium_test_program(paper paper LIBRARIES raft_course)
raftarium_test_program(render render LIBRARIES frame_text app)
raftarium_test_program(app app LIBRARIES frame_text app)
add_dependencies(app_tests raftarium)  # It starts the program as a subprocess.
raftarium_test_program(screen screen LIBRARIES frame_text app)
raftarium_test_program(lint lint LIBRARIES raft_base)

# The quick tests make fewer random runs in the slowest test programs.
foreach(name sim verify course json_trace)
    set_property(TEST raft/${name} APPEND PROPERTY ENVIRONMENT RAFTARIUM_SEEDS=100)
    raftarium_test(raft/${name}/all_seeds COMMAND ${name}_tests LABELS full TIMEOUT 1800)
endforeach()
set_property(TEST raft/verify/all_seeds PROPERTY LABELS raft)  # CI runs these too.
# Of the simulator's tests, CI runs these two with all seeds, because fewer have missed real faults:
# a split vote that was not told, and a row of the Rules panel that no event marked.
raftarium_test(raft/sim/oracles LABELS raft TIMEOUT 600
    COMMAND sim_tests "--test-case=milestones: each situation*,rules: in random runs*")
# A renamed test case would otherwise be left out silently.
set_property(TEST raft/sim/oracles PROPERTY PASS_REGULAR_EXPRESSION "test cases: +2 . +2 passed")

# Prints every event of some runs, so that the builds of two compilers can be compared.
add_executable(dump_runs determinism/dump_runs.cpp)
target_link_libraries(dump_runs PRIVATE raft_course)

# The tests up to here run on all systems. The rest need Linux, and most need Debian's tools.
raftarium_test(platform/smoke COMMAND bash tests/platform/smoke ${CMAKE_CROSSCOMPILING_EMULATOR}
    $<TARGET_FILE:raftarium> LABELS platform quick TIMEOUT 600)
if(WIN32 OR APPLE)
    return()
endif()

# For the tests of the real window: one locates text on the screen, the other sends random input.
add_executable(locate_text screen/locate_text.cpp)
add_executable(monkey screen/monkey.cpp screen/input_driver.cpp)
foreach(name locate_text monkey)
    target_link_libraries(${name} PRIVATE frame_text app)
endforeach()

if(TARGET raftarium)
    file(GLOB_RECURSE scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.sh)
    foreach(script ${scripts})
        string(REPLACE "/" ";" parts ${script})
        list(GET parts 0 folder)
        string(REPLACE "_test.sh" "" name ${script})
        raftarium_test(${name} COMMAND bash tests/${script} $<TARGET_FILE:raftarium>
            LABELS ${folder} TIMEOUT 1200)
        if(name MATCHES "^(raft/protocol/|screen/|app/packaging/plain_cmake)")
            set_tests_properties(${name} PROPERTIES COST 100)
        endif()
        # With `tests/run --full` these take much longer.
        if(name MATCHES "^(raft/protocol/mutations|app/lab_tester/.*|lint/clang_tidy|.*/plain_cmake)$")
            set_tests_properties(${name} PROPERTIES TIMEOUT 7200)
        endif()
        # Browsers start early, and one at a time, because each runs many processes.
        if(folder STREQUAL "web")
            set_tests_properties(${name} PROPERTIES COST 200 RESOURCE_LOCK browser)
        endif()
        # These take seconds, and need only a shell.
        if(name MATCHES "^app/cli/(conventions|exit_codes|experiment|fuzz|gradebook|output|server_names)$"
           OR name MATCHES "^lint/(project_layout|absent_texts)$")
            set_property(TEST ${name} APPEND PROPERTY LABELS quick)
        endif()
        # These do not fit into the time limit of CI.
        if(name MATCHES "^(screen/(ten_tasks|long_jobs)|web/(firefox|webkit))$")
            set_property(TEST ${name} APPEND PROPERTY LABELS full)
        endif()
        # These compile the program for another system.
        if(folder STREQUAL "platform")
            set_tests_properties(${name} PROPERTIES LABELS "platform;full" TIMEOUT 7200)
        endif()
        # This test measures real time, so nothing else may use the disk.
        if(name STREQUAL "screen/kill")
            set_tests_properties(${name} PROPERTIES RUN_SERIAL ON)
        endif()
    endforeach()
endif()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/bench/*.cpp)
if(sources AND benchmark_FOUND)
    add_executable(raftarium_bench EXCLUDE_FROM_ALL ${sources})
    target_link_libraries(raftarium_bench PRIVATE
        app benchmark::benchmark benchmark::benchmark_main)
    target_compile_options(raftarium_bench PRIVATE $<$<CONFIG:Release>:-O2>)
    # Checks only that the benchmarks run, and omits the largest inputs.
    raftarium_test(bench COMMAND $<TARGET_FILE:raftarium_bench> --benchmark_min_time=0.001
        "--benchmark_filter=-events:6000000|steps:15|OpenForHours|AllPanelsOf51"
        LABELS bench full TIMEOUT 300)
endif()

if(RAFTARIUM_FUZZ)
    if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
        message(FATAL_ERROR "The fuzzers need Clang: cmake --preset asan")
    endif()
    # They test the script language. Coverage tracing in the simulator would slow the other tests.
    target_compile_options(raft_sim PRIVATE -fsanitize=fuzzer-no-link
        -fsanitize-coverage-allowlist=${CMAKE_CURRENT_SOURCE_DIR}/fuzz/traced_functions.txt)
    target_link_options(raft_sim INTERFACE -fsanitize=fuzzer-no-link)
    file(GLOB fuzzers CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/*_fuzz.cpp)
    add_custom_target(fuzzers DEPENDS dump_runs)
    foreach(source ${fuzzers})
        get_filename_component(name ${source} NAME_WE)
        add_executable(${name} ${source})
        target_compile_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_options(${name} PRIVATE -fsanitize=fuzzer)
        target_link_libraries(${name} PRIVATE raft_course)
        add_dependencies(fuzzers ${name})
        # The corpus grows in the build folder, starting from the seeds next to the source.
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

# The tests of the asan build, as tests of this build. They use fewer seeds, because sanitizers are
# slow and find most faults in the first few runs.
if(RAFTARIUM_OTHER_BUILDS)
    set(asan_ctest ${CMAKE_CTEST_COMMAND} --test-dir ${PROJECT_SOURCE_DIR}/build/asan
        --no-tests=error --output-on-failure)
    add_test(NAME asan/protocol COMMAND ${asan_ctest} --tests-regex "^raft/protocol$")
    add_test(NAME asan/simulator COMMAND ${asan_ctest} --label-regex "^(core|fuzz)$"
        --exclude-regex "^raft/protocol$")
    # The highest COST starts first.
    set_tests_properties(asan/protocol asan/simulator PROPERTIES TIMEOUT 1200 COST 1000
        ENVIRONMENT "RAFTARIUM_SEEDS=50" FAIL_REGULAR_EXPRESSION "\\(Skipped\\)")
endif()
