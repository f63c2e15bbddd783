#!/bin/bash
# The window asks GLFW for X11 on Linux only; on macOS and Windows that would make glfwInit fail.
#
# The source is preprocessed without its headers, once for each platform.
set -euo pipefail

count_x11_hints() {
    grep -v '^#include' app/desktop/window.cpp | cpp -x c++ -undef -DGLFW_PLATFORM=0 -D"$1" |
        grep -c GLFW_PLATFORM_X11 || true
}
counts="$(count_x11_hints __linux__) $(count_x11_hints __APPLE__) $(count_x11_hints _WIN32)"
echo "X11 hints on Linux, macOS and Windows: $counts"
[ "$counts" = "1 0 0" ]
