# The runs, their workspace and the main loop, shared by the desktop and the web app.
#
# The folders above this one add their sources to the same library. They include the same large
# headers, so compiling them as one unit takes a third less time.
raftarium_library(app
    address.cpp
    analyses.cpp
    assets.cpp
    authoring.cpp
    background_save.cpp
    clicker.cpp
    comparison.cpp
    demo_cluster.cpp
    document.cpp
    drive.cpp
    event_feed.cpp
    export_script.cpp
    frame.cpp
    input_files.cpp
    job_queue.cpp
    json.cpp
    kept_runs.cpp
    learning.cpp
    lesson_player.cpp
    link.cpp
    main_loop.cpp
    package_player.cpp
    packed_text.cpp
    page_scrubber.cpp
    parse_values.cpp
    projector.cpp
    run.cpp
    saved_session.cpp
    scenarios.cpp
    session_file.cpp
    settings.cpp
    time_spec.cpp
    undo_stack.cpp
    workspace.cpp
    workspace_intents.cpp)
target_link_libraries(app
    PUBLIC app_os raft_json_trace render_views nlohmann_json::nlohmann_json
    PRIVATE imgui_backends qrcodegen PkgConfig::zlib)

set(RAFTARIUM_SITE_URL "" CACHE STRING "Address of the published web app, which shared links open")
if(NOT RAFTARIUM_SITE_URL MATCHES "^(https?://[^# \"]+)?$")
    message(FATAL_ERROR "RAFTARIUM_SITE_URL is \"${RAFTARIUM_SITE_URL}\"; it must be empty or "
        "the address of the web app, such as https://example.org/raftarium/")
endif()
target_compile_definitions(app PRIVATE RAFTARIUM_SITE_URL="${RAFTARIUM_SITE_URL}")
raftarium_embed_assets(app "${RAFTARIUM_FONTS}")
