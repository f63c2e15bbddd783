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

set(needs_file ${CMAKE_BINARY_DIR}/test_needs.txt)
file(WRITE ${needs_file} "")

# Adds a test that runs COMMAND in the root of the source tree. LEVEL is quick, unit, lint, slow or
# full. NEEDS lists what tests/run must provide first:
#   target:NAME   a target of this build
#   asan:NAME     a target of the build with sanitizers
#   web:NAME      a target of the web build
#   install:LIST  a list of packages in third_party/install
#   conda:TOOL    go or geckodriver
function(raftarium_test name)
    cmake_parse_arguments(test "" "LEVEL;TIMEOUT" "COMMAND;LABELS;NEEDS" ${ARGN})
    add_test(NAME ${name} COMMAND ${test_COMMAND} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    list(APPEND test_LABELS level:${test_LEVEL})
    set_tests_properties(${name} PROPERTIES LABELS "${test_LABELS}" TIMEOUT ${test_TIMEOUT}
        SKIP_RETURN_CODE 77 ENVIRONMENT "${test_environment}")
    if(test_LEVEL STREQUAL "lint")
        list(APPEND test_NEEDS install:lint)
    elseif(test_LEVEL MATCHES "slow|full" AND NOT WIN32)
        list(APPEND test_NEEDS install:tests)
    endif()
    foreach(need ${test_NEEDS})
        file(APPEND ${needs_file} "${name} ${need}\n")
    endforeach()
endfunction()

set(RAFTARIUM_ASAN_PRESET asan CACHE STRING "The preset with Clang and sanitizers that slow tests use")
set(asan_build ${PROJECT_SOURCE_DIR}/build/${RAFTARIUM_ASAN_PRESET})
set(test_environment "UBSAN_OPTIONS=print_stacktrace=1" "ASAN_OPTIONS=detect_stack_use_after_return=1"
    "RAFTARIUM_OTHER_RUNS=${asan_build}/dump_runs"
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
# The golden files of figures hold text positions, which depend on the fonts' releases.
if(NOT FONT_SOURCE_Inter-Regular.ttf MATCHES "var\\.ttf$")
    target_compile_definitions(test_main PRIVATE RAFTARIUM_OTHER_FONTS)
endif()
add_library(frame_text STATIC screen/frame_text.cpp)
target_link_libraries(frame_text PUBLIC render_views)
add_library(history_helpers STATIC raft/sim/history_helpers.cpp raft/sim/state_text.cpp)
target_link_libraries(history_helpers PUBLIC raft_verify test_main)
target_compile_options(history_helpers PRIVATE -fno-sanitize=all)

# The test programs that also run under sanitizers.
add_custom_target(core_tests)

# Adds the program NAME_tests, from all test sources in FOLDER, and links it with LIBRARIES. `level`
# is quick or unit. CORE adds it to `core_tests`.
function(raftarium_test_program name folder level)
    cmake_parse_arguments(program "CORE" "" "LIBRARIES" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "(locate_text|monkey|frame_text|history_helpers|state_text)\\.cpp$")
    add_executable(${name}_tests ${sources})
    target_link_libraries(${name}_tests PRIVATE ${program_LIBRARIES} test_main)
    if(WIN32)
        target_link_libraries(${name}_tests PRIVATE windows_resources)
    endif()
    set(labels ${folder})
    if(program_CORE)
        list(APPEND labels core)
        add_dependencies(core_tests ${name}_tests)
        # Instrumenting the test code itself would double the build time.
        if(RAFTARIUM_SANITIZE MATCHES "address")
            target_compile_options(${name}_tests PRIVATE -fno-sanitize=all)
        endif()
    endif()
    raftarium_test(${folder} COMMAND ${name}_tests LEVEL ${level} LABELS ${labels} TIMEOUT 1800
        NEEDS target:${name}_tests)
    # Other systems leave out some tests, and the sanitizers some seeds.
    if(LINUX AND NOT RAFTARIUM_SANITIZE)
        set_property(TEST ${folder} APPEND PROPERTY ENVIRONMENT RAFTARIUM_ALL_ASSERTIONS=1)
    endif()
endfunction()

raftarium_test_program(base raft/base quick CORE LIBRARIES raft_base)
raftarium_test_program(protocol raft/protocol quick CORE LIBRARIES raft_protocol)
raftarium_test_program(sim raft/sim unit CORE LIBRARIES history_helpers)
raftarium_test_program(explain raft/explain unit CORE LIBRARIES history_helpers)
raftarium_test_program(verify raft/verify quick CORE LIBRARIES raft_verify)
raftarium_test_program(course raft/course unit CORE LIBRARIES raft_course)
raftarium_test_program(json_trace raft/json_trace unit CORE LIBRARIES raft_json_trace)
raftarium_test_program(regression regressions quick CORE LIBRARIES raft_course)
raftarium_test_program(paper paper quick LIBRARIES raft_course)
raftarium_test_program(render render unit LIBRARIES frame_text app)
raftarium_test_program(app app unit LIBRARIES frame_text app)
add_dependencies(app_tests raftarium)  # It starts the program as a subprocess.
raftarium_test_program(screen screen unit LIBRARIES frame_text app)
raftarium_test_program(released released quick LIBRARIES app)
raftarium_test_program(lint lint quick LIBRARIES raft_base)

# The levels quick and unit make fewer random runs in the slowest test programs.
foreach(name sim explain verify course json_trace)
    set_property(TEST raft/${name} APPEND PROPERTY ENVIRONMENT RAFTARIUM_SEEDS=100)
    set(level full)
    if(name STREQUAL "verify")
        set(level slow)
    endif()
    raftarium_test(raft/${name}/all_seeds COMMAND ${name}_tests LEVEL ${level} LABELS raft
        TIMEOUT 1800 NEEDS target:${name}_tests)
endforeach()
# Of the tests of raft/explain, CI runs these five with all seeds, because fewer have missed real faults:
# a split vote that was not told, a row of the Rules panel that no event marked, and false captions
# of steps and of summaries.
raftarium_test(raft/explain/oracles LEVEL slow LABELS raft TIMEOUT 1200 NEEDS target:explain_tests
    COMMAND explain_tests
    "--test-case=milestones: each situation*,rules: in random runs*,steps: in random runs*,summary: each sentence*")
# A renamed test case would otherwise be left out silently.
set_property(TEST raft/explain/oracles APPEND PROPERTY ENVIRONMENT RAFTARIUM_TEST_CASES_MIN=5)

# Prints every event of some runs, so that the builds of two compilers can be compared.
add_executable(dump_runs determinism/dump_runs.cpp)
target_link_libraries(dump_runs PRIVATE raft_course)

# The tests up to here run on all systems. The rest need Linux, and most need Debian's tools.
raftarium_test(platform/smoke COMMAND bash tests/platform/smoke ${CMAKE_CROSSCOMPILING_EMULATOR}
    $<TARGET_FILE:raftarium> LEVEL quick LABELS platform TIMEOUT 600 NEEDS target:raftarium)
if(WIN32 OR APPLE)
    return()
endif()

# Prints mock exams, which scripts solve independently.
add_executable(dump_exams exam/dump_exams.cpp)
target_link_libraries(dump_exams PRIVATE raft_course nlohmann_json::nlohmann_json)

# For the tests of the real window: one locates text on the screen, the other sends random input.
add_executable(locate_text screen/locate_text.cpp)
add_executable(monkey screen/monkey.cpp screen/input_driver.cpp)
foreach(name locate_text monkey)
    target_link_libraries(${name} PRIVATE frame_text app)
endforeach()

# Sets `level` to the level of the script's test NAME.
function(raftarium_script_level name)
    if(name MATCHES "^app/cli/(conventions|exit_codes|experiment|fuzz|layers|output|server_names)$"
       OR name MATCHES "^lint/(project_layout|absent_texts)$")
        set(level quick)  # These take seconds, and need only a shell.
    elseif(name MATCHES "^lint/(clang_tidy|format|links|python_js|shellcheck|translations)$")
        set(level lint)  # These read the sources, and need no program.
    elseif(name MATCHES "^(screen/(ten_tasks|long_jobs)|web/(firefox|webkit)|platform/.*)$")
        set(level full)  # These do not fit into the time limit of CI.
    else()
        set(level slow)
    endif()
    return(PROPAGATE level)
endfunction()

# Sets `needs` to the needs of the script's test NAME.
function(raftarium_script_needs name)
    set(needs target:raftarium)
    if(name STREQUAL "lint/clang_tidy")
        set(needs target:glad)  # Its header is generated.
    elseif(name MATCHES "^(lint/.*|raft/protocol/mutations|app/packaging/install)$"
           AND NOT name MATCHES "^lint/(binary|project_layout|skips)$")
        set(needs "")
    elseif(name STREQUAL "screen/monkey")
        list(APPEND needs target:monkey)
    elseif(name MATCHES "^screen/")
        list(APPEND needs target:locate_text)
    elseif(name MATCHES "^app/lab_tester/")
        list(APPEND needs conda:go)
    elseif(name STREQUAL "exam/questions")
        list(APPEND needs target:dump_exams)
    elseif(name STREQUAL "determinism/compilers")
        set(needs target:dump_runs asan:dump_runs)
    elseif(name STREQUAL "web/runs")
        list(APPEND needs target:dump_runs web:dump_runs web:dump_json)
    elseif(name STREQUAL "web/firefox")
        list(APPEND needs web:page install:full-tests conda:geckodriver)
    elseif(name STREQUAL "web/webkit")
        list(APPEND needs web:page install:full-tests)
    elseif(name MATCHES "^web/")
        list(APPEND needs web:page install:page-tests)
    elseif(name STREQUAL "platform/windows")
        list(APPEND needs install:windows install:wine)
    elseif(name STREQUAL "platform/site")
        set(needs install:workflows install:page-tests)
    endif()
    return(PROPAGATE needs)
endfunction()

file(GLOB_RECURSE scripts CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.sh)
foreach(script ${scripts})
    string(REGEX MATCH "^[^/]+" folder ${script})
    string(REPLACE "_test.sh" "" name ${script})
    raftarium_script_level(${name})
    raftarium_script_needs(${name})
    raftarium_test(${name} COMMAND bash tests/${script} $<TARGET_FILE:raftarium>
        LEVEL ${level} LABELS ${folder} TIMEOUT 2400 NEEDS ${needs})
    if(name MATCHES "^(raft/protocol/|screen/|app/packaging/plain_cmake)")
        set_tests_properties(${name} PROPERTIES COST 100)
    endif()
    # With `tests/run --full` these take much longer.
    if(name MATCHES "^(raft/protocol/mutations|app/lab_tester/.*|lint/clang_tidy|.*/plain_cmake)$"
       OR folder STREQUAL "platform")
        set_tests_properties(${name} PROPERTIES TIMEOUT 7200)
    endif()
    # Browsers start early, and one at a time, because each runs many processes.
    if(folder STREQUAL "web")
        set_tests_properties(${name} PROPERTIES COST 200 RESOURCE_LOCK browser)
    endif()
    # This test measures real time, so nothing else may use the disk.
    if(name STREQUAL "screen/kill")
        set_tests_properties(${name} PROPERTIES RUN_SERIAL ON)
    endif()
endforeach()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/bench/*.cpp)
if(sources AND benchmark_FOUND)
    add_executable(raftarium_bench EXCLUDE_FROM_ALL ${sources})
    target_link_libraries(raftarium_bench PRIVATE
        app benchmark::benchmark benchmark::benchmark_main)
    target_compile_options(raftarium_bench PRIVATE $<$<CONFIG:Release>:-O2>)
    # Checks only that the benchmarks run, and omits the largest inputs.
    raftarium_test(bench COMMAND $<TARGET_FILE:raftarium_bench> --benchmark_min_time=0.001
        "--benchmark_filter=-events:6000000|steps:15|OpenForHours|AllPanelsOf51"
        LEVEL full LABELS bench TIMEOUT 300 NEEDS target:raftarium_bench)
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
    add_custom_target(fuzzers)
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
        raftarium_test(fuzz/${name} LEVEL slow LABELS fuzz TIMEOUT 120 NEEDS target:${name}
            COMMAND $<TARGET_FILE:${name}> -max_total_time=10 -print_final_stats=1
            -artifact_prefix=${CMAKE_BINARY_DIR}/ ${corpus} ${seeds})
    endforeach()
endif()

# The tests of the asan build, as tests of this build. They use fewer seeds, because sanitizers are
# slow and find most faults in the first few runs.
if(NOT RAFTARIUM_SANITIZE)
    set(asan_ctest ${CMAKE_CTEST_COMMAND} --test-dir ${asan_build} --no-tests=error --output-on-failure)
    raftarium_test(asan/protocol LEVEL slow LABELS asan TIMEOUT 1200 NEEDS asan:protocol_tests
        COMMAND ${asan_ctest} --tests-regex "^raft/protocol$")
    raftarium_test(asan/simulator LEVEL slow LABELS asan TIMEOUT 3000 NEEDS asan:core_tests asan:fuzzers
        COMMAND ${asan_ctest} --label-regex "^(core|fuzz)$" --exclude-regex "^raft/protocol$")
    # The highest COST starts first.
    set_tests_properties(asan/protocol asan/simulator PROPERTIES COST 1000
        ENVIRONMENT "RAFTARIUM_SEEDS=50" FAIL_REGULAR_EXPRESSION "\\(Skipped\\)")
endif()
