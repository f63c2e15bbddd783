# Screenshots, figures and videos. The web app needs only the layout of figures and slides, the
# rasterizer, handouts as Markdown and packages for students.
target_sources(app PRIVATE
    exam_drawing.cpp
    exam_generation.cpp
    exam_source.cpp
    export_setup.cpp
    figure.cpp
    headless_imgui.cpp
    markdown_text.cpp
    own_questions.cpp
    package_file.cpp
    slides.cpp
    zip_archive.cpp)
raftarium_hot_sources(app rasterizer.cpp)
target_link_libraries(app PRIVATE PkgConfig::minizip)
if(EMSCRIPTEN)
    # The rest of the web app is optimized for size.
    set_source_files_properties(rasterizer.cpp TARGET_DIRECTORY app PROPERTIES COMPILE_OPTIONS -O2)
else()
    target_sources(app PRIVATE
        cairo_canvas.cpp
        event_player.cpp
        exam_files.cpp
        exam_formats.cpp
        ffmpeg_encoder.cpp
        figure_files.cpp
        offscreen.cpp
        output_files.cpp
        slide_files.cpp
        video.cpp
        video_timeline.cpp
        window_recorder.cpp)
    raftarium_hot_sources(app gif_encoder.cpp image.cpp video_palette.cpp)
    target_link_libraries(app PRIVATE GIF::GIF PkgConfig::cairo PkgConfig::freetype PkgConfig::libpng)
endif()

# The sources that decide how a package for students plays. Their digest is alone in a generated
# file, so an edit recompiles nothing else.
set(patterns raft/*.h raft/*.cpp render/*.h render/*.cpp app/session/*.h app/session/*.cpp
    app/web/*.h app/web/*.cpp app/web/*.js app/web/*.html app/web/*.css app/web/*.py app/export/package_file.cpp
    assets/*.raft assets/*.json assets/*.po)
list(TRANSFORM patterns PREPEND ${PROJECT_SOURCE_DIR}/)
file(GLOB_RECURSE paths CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${patterns})
list(FILTER paths EXCLUDE REGEX "/\\.")  # Hidden files of editors and file managers.
set(digest ${CMAKE_BINARY_DIR}/source_digest)
file(CONFIGURE OUTPUT ${digest}.list CONTENT "${paths}")
list(TRANSFORM paths PREPEND ${PROJECT_SOURCE_DIR}/)
add_custom_command(OUTPUT ${digest}.cpp ${digest}.txt VERBATIM
    DEPENDS source_digest.cmake ${digest}.list ${paths}
    COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DOUT=${digest}
        -P ${CMAKE_CURRENT_LIST_DIR}/source_digest.cmake)
raftarium_library(source_digest ${digest}.cpp)
target_link_libraries(app PRIVATE source_digest)
