# Screenshots, figures and videos. The web app needs only the layout of figures and slides, and
# the rasterizer.
target_sources(app PRIVATE
    figures/alt_text.cpp
    figures/export_setup.cpp
    figures/figure.cpp
    figures/figure_layout.cpp
    figures/panel_drawer.cpp
    figures/printed_figure.cpp
    figures/shot.cpp
    images/headless_imgui.cpp
    images/maker_mark.cpp
    slides/deck.cpp
    slides/picture_composer.cpp
    slides/slide_pictures.cpp
    slides/slide_section.cpp
    slides/slide_show.cpp
    slides/slide_steps.cpp
    slides/slide_text.cpp
    slides/slide_views.cpp
    slides/slide_wording.cpp
    slides/step_player.cpp)
raftarium_hot_sources(app images/rasterizer.cpp)
if(EMSCRIPTEN)
    # The rest of the web app is optimized for size.
    set_source_files_properties(images/rasterizer.cpp TARGET_DIRECTORY app PROPERTIES COMPILE_OPTIONS -O2)
else()
    target_sources(app PRIVATE
        figures/figure_files.cpp
        figures/output_files.cpp
        figures/zip_archive.cpp
        images/cairo_canvas.cpp
        images/offscreen.cpp
        slides/slide_files.cpp
        video/event_player.cpp
        video/ffmpeg_encoder.cpp
        video/video.cpp
        video/video_timeline.cpp
        video/window_recorder.cpp)
    raftarium_hot_sources(app video/gif_encoder.cpp images/image.cpp video/video_palette.cpp)
    target_link_libraries(app PRIVATE GIF::GIF PkgConfig::cairo PkgConfig::freetype PkgConfig::libpng
        PkgConfig::minizip)
endif()
