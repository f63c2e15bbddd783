#!/bin/bash
# Tests how a build gets its dependencies: third_party/packages.cmake, sources.cmake and
# offline_sources.
set -euo pipefail
. tests/skip.sh
require curl
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
fail() {
    echo "$1"
    cat "$folder/said"
    exit 1
}
said() { grep -qF -- "$1" "$folder/said"; }

# ---- The system's packages ----

mkdir "$folder/no-modules"
! PKG_CONFIG_LIBDIR=$folder/no-modules cmake --preset debug -B "$folder/bare" \
    -DCMAKE_DISABLE_FIND_PACKAGE_{CLI11,spdlog,GIF,glfw3,X11}=ON >"$folder/said" 2>&1 ||
    fail "a build without libraries was configured"
for name in "CLI11 >= 2.1" spdlog GIF cairo-ft freetype2 libpng libuv minizip zlib Xrandr; do
    said "  $name" || fail "the error does not name $name"
done
! said "  nlohmann_json" || fail "the error names a library that is installed"

cmake --preset debug -B "$folder/debug" -DCMAKE_DISABLE_FIND_PACKAGE_doctest=ON >"$folder/said" 2>&1 ||
    fail "a user who has only run the program cannot configure the debug preset"

# ---- Sources, in a project that needs only Dear ImGui. A local server stands for upstream. ----

tree=$folder/tree
mkdir -p "$tree/build/third_party" "$folder/upstream" "$folder/own"
cp -r third_party "$tree"
# Reuse this tree's package lists instead of downloading them again.
[ ! -d build/third_party/apt ] || cp -a build/third_party/apt "$tree/build/third_party"
cd "$tree"
cat >CMakeLists.txt <<'END'
cmake_minimum_required(VERSION 3.25)
project(sources NONE)
include(third_party/sources.cmake)
FetchContent_MakeAvailable(imgui)
file(COPY_FILE ${imgui_SOURCE_DIR}/imgui.h ${CMAKE_BINARY_DIR}/used.h)
END
echo upstream >"$folder/upstream/imgui.h"
echo own >"$folder/own/imgui.h"
tar -C "$folder" -czf "$folder/release.tar.gz" upstream
exec 3< <(cd "$folder" && exec python3 -uc 'from http.server import *
server = HTTPServer(("127.0.0.1", 0), SimpleHTTPRequestHandler)
print(server.server_port)
server.serve_forever()' 2>/dev/null)
server=$!
trap 'kill $server; rm -rf "$folder"' EXIT
read -r port <&3
export no_proxy=127.0.0.1,${no_proxy:-}
sed -i "s#URL https:.*#URL http://127.0.0.1:$port/release.tar.gz#" third_party/sources.cmake

# uses TEXT [CMAKE_OPTION] : whether a new build gets an imgui.h that contains TEXT.
uses() {
    rm -rf build/new
    { third_party/offline_sources && cmake -B build/new "${@:2}"; } >"$folder/said" 2>&1 &&
        grep -q "$1" build/new/used.h
}

! uses . || fail "an archive with another hash was accepted"
hash=$(sha256sum "$folder/release.tar.gz" | cut -d ' ' -f 1)
sed -i "s/SHA256=[0-9a-f]*/SHA256=$hash/" third_party/sources.cmake
uses '^upstream$' || fail "upstream's archive was not used"

mv "$folder/release.tar.gz" "$folder/unreachable"
uses '^upstream$' || fail "a second build did not use the archive that the first has downloaded"

rm -r build/third_party/downloads
if ! uses IMGUI_VERSION; then
    ls build/third_party/apt/lists/*Sources* >/dev/null 2>&1 || skip "no Debian or Ubuntu mirror can be reached"
    fail "without upstream's archive, the distribution's source was not used"
fi

mv "$folder/unreachable" "$folder/release.tar.gz"
mv build/third_party/offline_sources.cmake "$folder"
cmake build/new >"$folder/said" 2>&1 && grep -qx upstream build/new/used.h ||
    fail "an existing build did not return to upstream"
mv "$folder/offline_sources.cmake" build/third_party

uses '^own$' -DFETCHCONTENT_SOURCE_DIR_IMGUI="$folder/own" || fail "the user's folder was not used"

printf '#!/bin/sh\nexit 1\n' >third_party/fetch
! uses . && said -DFETCHCONTENT_SOURCE_DIR_IMGUI=FOLDER || fail "without any source, it does not say what to do"
