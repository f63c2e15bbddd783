#!/bin/bash
# Checks what ARCHITECTURE.md promises: the top-level entries, the four packages and one binary.
#
# A package counts only if the compiled code calls it.
set -euo pipefail
build=$(dirname "$1")
fail() {
    echo "$1 See ARCHITECTURE.md."
    exit 1
}

for entry in CMakeLists.txt app/ raft/ render/ third_party/ assets/ tests/ README.md; do
    [ -e $entry ] || fail "The top level lacks $entry."
done

# calls LIBRARY SYMBOL PACKAGE
calls() {
    grep -qF -- "$2" <(nm -C "$build/$1") || fail "$1 does not use $3: it has no symbol $2."
}
calls render/widgets/librender_widgets.a ImGui::GetIO "Dear ImGui"
calls app/core/libapp.a glfwCreateWindow GLFW
calls app/core/libapp.a gladLoadGL glad
calls libimgui_backends.a glad_glDrawElements glad
calls app/os/libapp_os.a spdlog::logger spdlog

# The web app is the same program, compiled for the browser.
programs=$(grep -rhoP --include=CMakeLists.txt --exclude-dir=web 'add_executable\(\K\w+' CMakeLists.txt app raft render)
[ "$programs" = raftarium ] || fail "The programs are: ${programs//$'\n'/, }."
