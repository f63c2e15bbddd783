#!/bin/bash
# Compiles Raftarium and its unit tests for Apple silicon with Zig, without linking or running them.
#
# Zig has the C and C++ headers of macOS but not Apple's frameworks, so GLFW's own sources and
# app/os/desktop_macos.cpp are left out. The commands are those of the Linux build next to the program.
set -euo pipefail
. tests/skip.sh
build=$(cd "$(dirname "$1")" && pwd)
[ "${RAFTARIUM_FULL:-}" = 1 ] || skip "only tests/run --full compiles for macOS"
zig=$PWD/build/third_party/zig/bin/zig
if [ ! -x "$zig" ]; then
    require micromamba
    micromamba create -y -q -p build/third_party/zig --override-channels -c conda-forge zig=0.15 >/dev/null
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export ZIG_GLOBAL_CACHE_DIR=$work/cache ZIG_LOCAL_CACHE_DIR=$work/cache

# Link the libraries' headers one by one, because /usr/include also has those of the Linux C library.
mkdir "$work/include"
ln -s /usr/include/{fontconfig,gif_lib.h,minizip,png.h,pngconf.h,pnglibconf.h,uv.h,uv,zconf.h,zlib.h} \
    /usr/include/{CLI,doctest,fmt,nlohmann,spdlog} "$work/include"

# Prints the arguments of one compiler call per line: one unity file for each of our targets.
python3 - "$build" "$work" "${RAFTARIUM_TARGETS:-.}" >"$work/calls" <<'END'
import json, re, sys
from pathlib import Path
build, work, wanted = sys.argv[1:]
linux_only = re.compile("bench|monkey|locate_text|_fuzz")
units = {}
for entry in json.load(open(f"{build}/compile_commands.json")):
    target = re.search(r"CMakeFiles/(\w+)\.dir", entry["command"])[1]
    if re.search("/(third_party|_deps)/", entry["file"]) or linux_only.search(target) or not re.search(wanted, target):
        continue
    flags = re.findall(r" (-D\S+|-I\S+|-isystem \S+|-std=\S+|-f(?:no-)?exceptions)", entry["command"])
    if entry["file"].endswith(".S"):
        print(entry["file"], "-o", f"{work}/{Path(entry['file']).stem}.o")
    else:
        alone = "" if "/Unity/" in entry["file"] else entry["file"]
        units.setdefault((target, alone, " ".join(flags)), []).append(entry["file"])
for number, ((target, _, flags), files) in enumerate(units.items()):
    unit = f"{work}/{target}-{number}"
    with open(f"{unit}.cpp", "w") as file:
        file.writelines(f'#include "{name}"\n' for name in files)
    print(flags, f"{unit}.cpp", "-o", f"{unit}.o")
END
xargs -L 1 -P "$(nproc)" "$zig" c++ -target aarch64-macos.13.3 -isystem "$work/include" -c -O0 -g0 \
    -fno-sanitize=all -Wall -Wextra <"$work/calls"

# Mach-O symbols begin with an underscore.
if [ -f "$work/Assets.o" ]; then grep -aq _raftarium_Assets_0_end "$work/Assets.o"; fi
echo "Compiled $(wc -l <"$work/calls") units for aarch64-macos."
