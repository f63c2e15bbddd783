#!/bin/bash
# Tests the windows under X11 with Openbox, and a projector to the left of the laptop's monitor.
set -uo pipefail
program=$1
has_projector=yes
. "$(dirname "$0")/window.sh"
require openbox xprop xwininfo xmessage xrdb

named() { xdotool search --onlyvisible --name "$1"; }
# has_place TITLE PATTERN : matches "X Y WIDTH HEIGHT".
has_place() {
    local id
    id=$(named "$1") || return
    xwininfo -id "$id" | sed -nE 's/^ *(Absolute.*|Width|Height): *//p' | xargs | grep -x "$2"
}
has_manager() { xprop -root _NET_SUPPORTING_WM_CHECK | grep 'window id'; }
has_focus() { [ "$(xdotool getactivewindow)" = "$1" ]; }
start() {
    "$program" "$@" 2>>"$folder/err" &
    window=$!
    wait_for "a title that names the work" named ' Raftarium$'
    main=$(named ' Raftarium$')
    wait_for "the focus" has_focus "$main"
}
stop() {
    kill "$window"
    wait "$window"
}
on_projector='0 0 800 600' on_laptop='800 0 1280 720'

set_monitor DUMMY1 800 600 0
set_monitor DUMMY0 1280 720 800
xrandr --output DUMMY0 --primary --pos 800x0 --output DUMMY1 --pos 0x0
HOME=$folder openbox >/dev/null 2>&1 &
server+=" $!"
wait_for "the window manager" has_manager
write_talk

start "$folder/talk.raft"
xprop -id "$main" _NET_WM_ICON | grep CARDINAL >/dev/null || fail "the window has no icon"
xdotool windowsize "$main" 500 300 windowmove "$main" 900 100
wait_for "a smaller window" has_place '^talk.raft' '9.. 1.. 500 300'
say v
wait_for "the slide on the projector" has_place projector "$on_projector"
palette "swap screens"
wait_for "the slide on the laptop" has_place projector "$on_laptop"
wait_for "the notes on the projector" has_place talk.raft "$on_projector"
palette "swap screens"
wait_for "the slide to return" has_place projector "$on_projector"
wait_for "the notes to return" has_place talk.raft "$on_laptop"
say v
wait_for "the window's old place" has_place talk.raft '9.. 1.. 500 300'

say F11
wait_for "full screen" has_place talk.raft "$on_laptop"
xmessage notes 2>/dev/null &
server+=" $!"
wait_for "another program's window" named xmessage
xdotool windowactivate --sync "$(named xmessage)"
sleep 2
has_place talk.raft "$on_laptop" >/dev/null || fail "the slide has vanished without the focus"
stop

# The size is remembered in logical pixels, and never exceeds the screen.
echo 'Xft.dpi: 192' | xrdb -nocpp
printf '# open: complete\ncluster 3\nrun 1s\n' >"$folder/run.raft"
start "$folder/run.raft"
wait_for "the remembered size at 200%" has_place '^run.raft' '.* 1000 600'
stop
echo 'Xft.dpi: 288' | xrdb -nocpp
start "$folder/run.raft"
wait_for "a size that fits at 300%" has_place run.raft '.* 1216 648'
