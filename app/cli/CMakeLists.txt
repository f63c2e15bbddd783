# Argument parsing and the subcommands.
target_sources(app PRIVATE
    command_line.cpp
    common_flags.cpp
    drive_command.cpp
    experiment.cpp
    explore.cpp
    export_command.cpp
    fuzz_command.cpp
    link_command.cpp
    list_command.cpp
    marking.cpp
    render_command.cpp
    round_list.cpp
    run_command.cpp
    seed_runner.cpp
    slides_command.cpp
    subcommands.cpp
    test_command.cpp
    window_command.cpp)
target_link_libraries(app PRIVATE CLI11::CLI11)
# CLI11 and std::thread report errors with exceptions.
set_source_files_properties(command_line.cpp seed_runner.cpp TARGET_DIRECTORY app PROPERTIES
    COMPILE_OPTIONS -fexceptions SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
