# Builds the web app: a folder of static files that any web server can host.

# An object library, because it defines the web versions of functions that the libraries below it
# declare, and functions that only JavaScript calls.
add_library(app_web OBJECT
    browser_glyphs.cpp
    console.cpp
    web_platform.cpp)
target_link_libraries(app_web PUBLIC app imgui_backends)
target_compile_options(app_web PRIVATE -fno-exceptions)
if(RAFTARIUM_FONTS MATCHES "Inter-Regular")
    target_compile_definitions(imgui PRIVATE IMGUI_DISABLE_DEFAULT_FONT)
endif()

add_executable(program main.cpp)
target_link_libraries(program PRIVATE app_web)
set_target_properties(program PROPERTIES OUTPUT_NAME raftarium)
target_link_options(program PRIVATE -Oz -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
    -sALLOW_MEMORY_GROWTH=1 -sSTACK_SIZE=1MB -sENVIRONMENT=web -sMODULARIZE=1
    -sEXPORT_NAME=Raftarium -sINVOKE_RUN=0 -sEXPORTED_RUNTIME_METHODS=FS,ccall,ENV,callMain,UTF8ToString
    -sGL_SUPPORT_AUTOMATIC_ENABLE_EXTENSIONS=0)

# The licenses of the libraries and fonts in the program. licenses.py adds those of the toolchain.
foreach(name imgui nlohmann_json qrcodegen utfcpp zlib)
    FetchContent_GetProperties(${name})
endforeach()
set(licenses
    "Dear ImGui=${imgui_SOURCE_DIR}/LICENSE.txt"
    "zlib=${zlib_SOURCE_DIR}/LICENSE"
    "QR Code generator=${qrcodegen_SOURCE_DIR}/c/qrcodegen.h"
    "nlohmann-json=${nlohmann_json_SOURCE_DIR}/LICENSE.MIT"
    "utfcpp=${utfcpp_SOURCE_DIR}/LICENSE")
if(RAFTARIUM_FONTS MATCHES "Inter-Regular")
    set(RAFTARIUM_LICENSE_INTER /usr/share/doc/fonts-inter-variable/copyright
        CACHE FILEPATH "The license of the font Inter")
    list(APPEND licenses "Inter=${RAFTARIUM_LICENSE_INTER}")
endif()
if(RAFTARIUM_FONTS MATCHES "Mono-Regular")
    set(RAFTARIUM_LICENSE_MONO /usr/share/doc/fonts-jetbrains-mono/copyright
        CACHE FILEPATH "The license of the monospaced font")
    if(FONT_SOURCE_Mono-Regular.ttf MATCHES "JetBrains")
        list(APPEND licenses "JetBrains Mono=${RAFTARIUM_LICENSE_MONO}")
    else()
        list(APPEND licenses "DejaVu Sans Mono=${RAFTARIUM_LICENSE_MONO}")
    endif()
endif()

file(GLOB page_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/*
    ${PROJECT_SOURCE_DIR}/third_party/notices/*)
set(page ${PROJECT_SOURCE_DIR}/build/page)
add_custom_command(OUTPUT ${page}/index.html VERBATIM
    DEPENDS program ${page_sources} ${CMAKE_BINARY_DIR}/assets/zh.mo
    COMMAND python3 -B ${CMAKE_CURRENT_LIST_DIR}/pack.py ${CMAKE_BINARY_DIR} ${page} ${licenses})
add_custom_target(page DEPENDS ${page}/index.html)

# Programs for tests/web, which run under Node.js. Their size does not matter.
foreach(program determinism/dump_runs web/dump_json)
    get_filename_component(name ${program} NAME)
    add_executable(${name} EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/${program}.cpp)
    target_link_libraries(${name} PRIVATE app_web)
    target_link_options(${name} PRIVATE -sENVIRONMENT=node -sNODERAWFS=1 -sALLOW_MEMORY_GROWTH=1
        -sSTACK_SIZE=1MB -sEXIT_RUNTIME=1 -O1 -sASSERTIONS=0)
endforeach()
