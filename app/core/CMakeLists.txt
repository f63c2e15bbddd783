# Scripts, runs, autosaves and links, shared by the desktop and the web app.
#
# The folders above this one add their sources to the same library. They include the same large
# headers, so compiling them together takes less time.
raftarium_library(app
    scripts/assets.cpp
    scripts/input_files.cpp
    scripts/json.cpp
    scripts/link.cpp
    scripts/one_language.cpp
    scripts/packed_text.cpp
    scripts/parse_values.cpp
    scripts/scenarios.cpp
    storage/autosaves.cpp
    storage/background_save.cpp
    storage/export_paths.cpp
    storage/settings_file.cpp
    storage/stored_progress.cpp
    runs/analyses.cpp
    runs/document.cpp
    runs/document_steps.cpp
    runs/drive.cpp
    runs/event_feed.cpp
    runs/export_script.cpp
    runs/job_queue.cpp
    runs/lesson_player.cpp
    runs/page_scrubber.cpp
    runs/run.cpp
    runs/run_position.cpp
    runs/run_text.cpp
    runs/time_spec.cpp
    runs/undo_stack.cpp
    workspace/address.cpp
    workspace/clicker.cpp
    workspace/demo_cluster.cpp
    workspace/learning.cpp
    workspace/open_run.cpp
    workspace/open_script.cpp
    workspace/restore.cpp
    workspace/resume_point.cpp
    workspace/run_links.cpp
    workspace/start.cpp
    workspace/workspace.cpp
    workspace/workspace_intents.cpp
    workspace/workspace_opening.cpp
    workspace/workspace_sandbox.cpp)
target_link_libraries(app
    PUBLIC app_os raft_json_trace render_views nlohmann_json::nlohmann_json
    PRIVATE PkgConfig::zlib)

set(RAFTARIUM_SITE_URL "" CACHE STRING "Address of the published web app, which shared links open")
if(NOT RAFTARIUM_SITE_URL MATCHES "^(https?://[^# \"]+)?$")
    message(FATAL_ERROR "RAFTARIUM_SITE_URL is \"${RAFTARIUM_SITE_URL}\"; it must be empty or "
        "the address of the web app, such as https://example.org/raftarium/")
endif()
target_compile_definitions(app PRIVATE RAFTARIUM_SITE_URL="${RAFTARIUM_SITE_URL}")
raftarium_embed_assets(app "${RAFTARIUM_FONTS}")
