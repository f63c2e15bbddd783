#!/bin/bash
# Tests that the window chooses the software renderer without a GPU, and that both renderers show
# the same pictures: after partial redraws, a resize and a zoom, and on the projector.
set -uo pipefail
program=$1
has_projector=yes
. "$(dirname "$0")/window.sh"
require compare
size=1280x720
export RAFTARIUM_LOG=debug

main_window() { xdotool search --onlyvisible --name 'Raftarium$'; }
projector() { xdotool search --onlyvisible --name '^Raftarium: projector$'; }
# is_still WINDOW FILE : the window shows the same for a second. Leaves the picture in FILE.
is_still() {
    import -silent -window "$1" "$folder/before.png" && sleep 1 && import -silent -window "$1" "$2" &&
        compare -metric AE "$folder/before.png" "$2" null:
}
# keep_picture NAME WINDOW
keep_picture() { wait_for "a still picture of $1" is_still "$2" "$folder/$renderer-$1.png"; }

set_monitor DUMMY0 1280 720 0
set_monitor DUMMY1 1024 768 1280
for renderer in auto opengl; do
    rm -rf "$folder/state" "$folder/err" "$settings"
    open_window lecture-1 --renderer $renderer
    xdotool mousemove 400 300
    say Next Next Next Next
    keep_picture slide "$(main_window)"
    # An odd size is not a whole number of the rasterizer's tiles.
    xdotool windowsize --sync "$(main_window)" 1001 655
    keep_picture resized "$(main_window)"
    palette Magnifier
    keep_picture zoomed "$(main_window)"
    say Escape v
    wait_for "the projector's window" projector
    keep_picture projector "$(projector)"
    kill_window

    expected=$([ $renderer = auto ] && echo 2 || echo 0)
    [ "$(grep -c 'drawing in software' "$folder/err")" = "$expected" ] ||
        fail "with --renderer $renderer, $expected windows should draw in software"
done

for name in slide resized zoomed projector; do
    [ "$(identify -format '%k' "$folder/auto-$name.png")" -gt 100 ] || fail "the picture \"$name\" is blank"
    different=$(compare -metric AE -fuzz 10% "$folder"/{auto,opengl}-$name.png null: 2>&1)
    echo "The pictures \"$name\" differ in $different pixels."
    [ "$different" -lt 100 ] || fail "the renderers disagree"
done
! compare -metric AE "$folder"/auto-{resized,zoomed}.png null: 2>/dev/null || fail "the magnifier changed nothing"
