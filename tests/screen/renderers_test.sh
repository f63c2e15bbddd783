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
has_no_projector() { ! projector; }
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
    close_window "$(projector)"
    wait_for "the projector's window to close" has_no_projector
    kill "$window"
    wait "$window" || fail "with --renderer $renderer, the program ended with exit code $?"

    expected=$([ $renderer = auto ] && echo 2 || echo 0)
    [ "$(grep -c 'drawing in software' "$folder/err")" = "$expected" ] ||
        fail "with --renderer $renderer, $expected windows should draw in software"
done

for name in slide resized zoomed projector; do
    check_same_picture "$folder"/{auto,opengl}-$name.png
done
! compare -metric AE "$folder"/auto-{resized,zoomed}.png null: 2>/dev/null || fail "the magnifier changed nothing"
