#!/bin/bash
# ccache can answer the compilation of a precompiled header with the result for other source text.
#
# Version:   ccache 4.7.5, Debian 12's package 4.8+really4.7.5-1, with GCC 12.
# Expected:  after a header changes, its precompiled form is made anew or found under the new text.
# Behaviour: CMake compiles a precompiled header with "-include pch.h". If the old pch.h.gch is still
#            there, ccache takes it for an input, and the preprocessor prints a reference to it in
#            place of the headers. Two different edits that start from one old file then share a key.
# Seen:      two clean builds share a cache. One changes a constant from 1 to 2, the other from 1 to 3,
#            and its program prints 2. In depend mode, which skips the preprocessor, it prints 3.
# For us:    third_party/without_old_pch deletes the old file first.
#
# Needs apt-get's lists, g++, and the libraries of ccache.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq ccache=4.8+really4.7.5-1 2>/dev/null
dpkg-deb -x ./*.deb root

export CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
export CCACHE_CONFIGPATH=/dev/null
echo '#include "value.h"' >pch.h
touch empty.cpp
printf '#include <cstdio>\nint main() { std::printf("%%d", kValue); }\n' >main.cpp

precompile() {
    echo "constexpr int kValue = $1;" >value.h
    root/usr/bin/ccache g++ -x c++-header -include pch.h -MD -MF pch.d -o pch.h.gch -c empty.cpp
}
# Prints what the second build's program prints.
edit_and_run() {
    export CCACHE_DIR=$folder/cache-$1
    for value in 2 3; do
        rm -f pch.h.gch
        precompile 1
        precompile $value
    done
    g++ -include pch.h main.cpp -o main
    ./main
}
by_default=$(edit_and_run default)
in_depend_mode=$(CCACHE_DEPEND=1 edit_and_run depend)
echo "by default: $by_default; in depend mode: $in_depend_mode"
[[ $by_default = 2 && $in_depend_mode = 3 ]]
