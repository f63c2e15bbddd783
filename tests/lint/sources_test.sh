#!/bin/bash
# Tests third_party/fetch.cmake, and that a user who has only run the program can configure a build.
#
# A library's source must come from the upstream archive if its hash matches, otherwise from the
# distribution. The test creates its own archive.
set -euo pipefail
. tests/skip.sh
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
fail() {
    echo "$1"
    cat "$folder/said"
    exit 1
}

cmake --preset debug -B "$folder/debug" -DCMAKE_DISABLE_FIND_PACKAGE_doctest=ON >"$folder/said" 2>&1 ||
    fail "without doctest the preset for daily work cannot be configured"

# release VERSION : makes upstream's archive, and prints its hash.
release() {
    mkdir "$folder/library-$1"
    echo "$1" >"$folder/library-$1/version"
    tar -C "$folder" -czf "$folder/release.tar.gz" "library-$1"
    sha256sum "$folder/release.tar.gz" | cut -d ' ' -f 1
}
# fetch PACKAGE HASH
fetch() {
    cat >"$folder/try.cmake" <<END
cmake_minimum_required(VERSION 3.25)
include($PWD/third_party/fetch.cmake)
raftarium_source($1 URL file://$folder/release.tar.gz SHA256 $2 OLDEST 3.4 GIVEN OWN_DIR OUT found)
END
    cmake -DRAFTARIUM_SOURCES="$folder/sources" -P "$folder/try.cmake" >"$folder/said" 2>&1
}
has_version() { [ "$(cat "$folder/sources/ours/version")" = "$1" ]; }

first=$(release 1)
fetch ours "$first" && has_version 1 || fail "the archive was not unpacked"
second=$(release 2)
fetch ours "$first" && has_version 1 || fail "what was there did not stay"
! grep -q "not used" "$folder/said" || fail "what was there was fetched again"
fetch ours "$second" && has_version 2 || fail "another pin did not bring another version"

# Reuse this tree's package lists instead of downloading them again.
[ ! -d build/third_party/apt ] || cp -a build/third_party/apt "$folder/sources"
! fetch no-such-library "$first" || fail "an archive with another hash was taken"
grep -q -- "-DOWN_DIR=FOLDER" "$folder/said" || fail "it does not say what to do"

rm "$folder/release.tar.gz"
ls "$folder"/sources/apt/lists/*Sources* >/dev/null 2>&1 ||
    skip "no Debian or Ubuntu mirror can be reached"
fetch glfw3 "$first" && [ -f "$folder/sources/glfw3/include/GLFW/glfw3.h" ] ||
    fail "without upstream's archive, the distribution's source did not come"
