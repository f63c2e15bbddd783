# Builds the web app: a folder of static files that any web server can host. Download size matters.
#
# Narrowing 64-bit numbers to sizes is safe here, because the web app's memory fits in 32 bits.
target_compile_options(project_options INTERFACE -Wno-shorten-64-to-32)
target_compile_options(imgui PRIVATE -Oz)
raftarium_part(page_app OF page_core UNIT 8
    SOURCES app/os/files app/session/* app/export/figure app/web/*
    USES render imgui_backends nlohmann_json::nlohmann_json)
raftarium_embed_assets(page_core "${RAFTARIUM_FONTS}")
if(RAFTARIUM_FONTS MATCHES "Inter-Regular")
    target_compile_definitions(imgui PRIVATE IMGUI_DISABLE_DEFAULT_FONT)
endif()

add_executable(program app/web/main.cpp)
target_link_libraries(program PRIVATE page_core)
set_target_properties(program PROPERTIES OUTPUT_NAME raftarium)
target_link_options(program PRIVATE -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
    -sALLOW_MEMORY_GROWTH=1 -sSTACK_SIZE=1MB -sENVIRONMENT=web -sMODULARIZE=1
    -sEXPORT_NAME=Raftarium -sINVOKE_RUN=0 -sEXPORTED_RUNTIME_METHODS=FS,ccall,ENV,callMain
    -sGL_SUPPORT_AUTOMATIC_ENABLE_EXTENSIONS=0
    # A function that is written into its caller cannot come later than that.
    -sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=40)

file(GLOB page_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*)
set(page ${PROJECT_SOURCE_DIR}/build/page)
add_custom_command(OUTPUT ${page}/index.html VERBATIM
    DEPENDS program ${page_sources} ${CMAKE_BINARY_DIR}/assets/zh.mo
    COMMAND python3 ${CMAKE_CURRENT_LIST_DIR}/pack.py ${CMAKE_BINARY_DIR} ${page})
add_custom_target(page DEPENDS ${page}/index.html)

# For tests/web: what a browser runs, without one. Nobody waits for their bytes.
foreach(program determinism/tell_runs web/tell_json)
    get_filename_component(name ${program} NAME)
    add_executable(${name} EXCLUDE_FROM_ALL tests/${program}.cpp)
    target_link_libraries(${name} PRIVATE page_core)
    target_link_options(${name} PRIVATE -sENVIRONMENT=node -sNODERAWFS=1 -sALLOW_MEMORY_GROWTH=1
        -sSTACK_SIZE=1MB -sEXIT_RUNTIME=1 -O1 -sASSERTIONS=0)
endforeach()
