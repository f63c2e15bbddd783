# Argument parsing and the subcommands.
raftarium_library(app_cli
    command_line.cpp
    experiment.cpp
    explain.cpp
    explore.cpp
    fuzz_command.cpp
    grade.cpp
    seed_runner.cpp
    subcommands.cpp
    test_command.cpp)
target_link_libraries(app_cli PUBLIC app_blackbox app_export PRIVATE app_desktop)
