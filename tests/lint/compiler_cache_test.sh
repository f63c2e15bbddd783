#!/bin/bash
# Tests that a second worktree gets a unit with a precompiled header from the compiler cache, and
# that it does not after a change to that header.
set -euo pipefail
. tests/skip.sh
require ccache
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export CCACHE_DIR=$folder/cache
unset CCACHE_DISABLE

for tree in first second; do
    mkdir -p "$folder/$tree/build"
    cp -a CMakeLists.txt CMakePresets.json app assets raft render third_party "$folder/$tree"
    [ ! -d build/third_party ] || ln -s "$PWD/build/third_party" "$folder/$tree/build"
    "$folder/$tree/third_party/configure" dev -DRAFTARIUM_TESTS=OFF
done
sleep 2  # ccache does not trust a file that has only just been written.

# expect_hits all|none TREE : compiles the precompiled header and a unit that uses it.
expect_hits() {
    local compiled hits expected=0
    ccache --zero-stats >/dev/null
    compiled=$(ninja -v -C "$folder/$2/build/dev" raft/sim/CMakeFiles/raft_sim.dir/Unity/unity_0_cxx.cxx.o |
        grep -c '/ccache ' || true)
    hits=$(ccache --print-stats | awk '/^(direct|preprocessed)_cache_hit/ { sum += $2 } END { print sum }')
    if [ "$1" = all ]; then expected=$compiled; fi
    echo "The $2 tree had $hits hits in $compiled compilations; expected: $1."
    [ "$compiled" -ge 2 ] && [ "$hits" = "$expected" ]
}

expect_hits none first
expect_hits all second
echo 'struct Changed;' >>"$folder/second/raft/sim/script/arguments.h"
expect_hits none second
# Both trees had the same precompiled header, and now have different changes to it.
echo 'struct ChangedOtherwise;' >>"$folder/first/raft/sim/script/arguments.h"
expect_hits none first
# The preprocessor removes a comment, but GCC recognizes a `#pragma once` header by its whole text.
sed -i '1s/$/ Changed./' "$folder/first/raft/sim/script/arguments.h"
expect_hits none first
