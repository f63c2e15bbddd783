# Screenshots, figures and videos. The web app needs only the layout of figures and slides, and
# the rasterizer.
target_sources(app PRIVATE
    export_setup.cpp
    figure.cpp
    headless_imgui.cpp
    slides.cpp)
raftarium_hot_sources(app rasterizer.cpp)
if(EMSCRIPTEN)
    # The rest of the web app is optimized for size.
    set_source_files_properties(rasterizer.cpp TARGET_DIRECTORY app PROPERTIES COMPILE_OPTIONS -O2)
else()
    target_sources(app PRIVATE
        cairo_canvas.cpp
        event_player.cpp
        ffmpeg_encoder.cpp
        figure_files.cpp
        offscreen.cpp
        output_files.cpp
        slide_files.cpp
        video.cpp
        video_timeline.cpp
        window_recorder.cpp
        zip_archive.cpp)
    raftarium_hot_sources(app gif_encoder.cpp image.cpp video_palette.cpp)
    target_link_libraries(app PRIVATE GIF::GIF PkgConfig::cairo PkgConfig::freetype PkgConfig::libpng
        PkgConfig::minizip)
endif()
