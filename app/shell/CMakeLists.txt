# The fonts, the frame and the main loop, shared by the desktop and the web app.
target_sources(app PRIVATE
    dispatch.cpp
    file_intents.cpp
    follow_workspace.cpp
    frame.cpp
    gui.cpp
    keyboard_layout.cpp
    main_loop.cpp
    projector.cpp
    share_link.cpp
    view_input.cpp)
target_link_libraries(app PRIVATE imgui_backends qrcodegen)
