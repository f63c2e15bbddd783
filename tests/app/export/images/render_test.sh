#!/bin/bash
# Tests that `raftarium render` needs no display, writes the requested size and is deterministic.
set -euo pipefail
. tests/app/program.sh
unset DISPLAY WAYLAND_DISPLAY

"$program" render first-election -o "$folder/a.png" --at 230ms
"$program" render first-election -o "$folder/b.png" --at 230ms
cmp "$folder/a.png" "$folder/b.png"
"$program" render first-election -o "$folder/dark.png" --at 230ms --theme dark
"$program" render first-election -o "$folder/later.png" --at 260ms
"$program" render first-election -o "$folder/select.png" --at 230ms --select S2
# This scenario prefers another tab.
"$program" render first-election -o "$folder/view.png" --at 230ms --view terms
for other in dark later select view; do
    if cmp -s "$folder/a.png" "$folder/$other.png"; then
        echo "$other.png should differ"
        exit 1
    fi
done
"$program" render first-election -o "$folder/small.png" --at 230ms --size 1024x768
size=$(od -An -tx1 -j16 -N8 "$folder/small.png" | tr -d ' \n')
[ "$size" = 0000040000000300 ] || { echo "small.png is not 1024x768: $size"; exit 1; }
