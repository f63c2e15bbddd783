#!/bin/bash
# Tests that `cmake -B build && cmake --build build` makes a working program in a copy of the sources.
#
# Only `tests/run --full` lets the compiler optimize, which takes more than twice as long.
set -euo pipefail
. tests/skip.sh
require make
program=$(realpath "$1")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp -a CMakeLists.txt app assets raft render third_party "$folder"
# Reuse the downloads of this tree.
mkdir -p "$folder/build/third_party"
for download in downloads fonttools glfw3 imgui python-glad qr-code-generator offline_sources.cmake; do
    [ ! -e build/third_party/$download ] || cp -a build/third_party/$download "$folder/build/third_party"
done
cd "$folder"
unset CMAKE_BUILD_TYPE CMAKE_GENERATOR MAKEFLAGS

cmake -B build
grep -qx CMAKE_BUILD_TYPE:STRING=Release build/CMakeCache.txt
grep -q '/Unity/' build/compile_commands.json
[ "${RAFTARIUM_FULL:-}" = 1 ] || cmake -B build -DCMAKE_BUILD_TYPE=None
cmake --build build --parallel 2

diff <("$program" run first-election --json) <(build/raftarium run first-election --json)
build/raftarium render first-election -o picture.png
[ -s picture.png ]
