# Canvases, themes and controls that know nothing of Raft.
raftarium_library(render_widgets
    double_click.cpp
    icons.cpp
    keyboard_focus.cpp
    svg_canvas.cpp
    text_log.cpp
  O2
    display_list.cpp
    geometry.cpp
    imgui_canvas.cpp
    theme.cpp
    widgets.cpp)
target_link_libraries(render_widgets PUBLIC raft_base imgui)
