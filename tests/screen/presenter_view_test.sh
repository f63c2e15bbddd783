#!/bin/bash
# Tests the presenter view with two real windows, on a display with a laptop's monitor of 1280x720
# and a projector of 1024x768 to its right. The slide's number is read from the settings.
set -uo pipefail
program=$1
has_projector=yes
. "$(dirname "$0")/window.sh"
size=1280x720

projector() { xdotool search --onlyvisible --name '^Raftarium: projector$'; }
no_projector() { ! projector; }
plug() { set_monitor DUMMY1 1024 768 1280; }
fills_projector() {
    [ "$(xdotool getwindowgeometry --shell "$1" | sed -n 2,5p | xargs)" = 'X=1280 Y=0 WIDTH=1024 HEIGHT=768' ]
}
# look X FORMAT : describes the picture on the monitor that begins at X, in ImageMagick's terms.
look() { import -silent -window root -crop "1024x720+$1+0" -format "$2" info:; }
is_black() { [ "$(look "$1" '%[max]')" = 0 ]; }
is_lit() { ! is_black "$1"; }
differs_from() { [ "$(look 1280 '%#')" != "$1" ]; }
open_presenter_view() {
    say v
    wait_for "the projector's window" projector
    wait_for "it to fill the projector" fills_projector "$(projector)"
}

set_monitor DUMMY0 1280 720 0
write_talk
open_window "$folder/talk.raft"
main=$(xdotool search --name 'Raftarium$')

# With one monitor, the second window is an ordinary one. It moves to a projector that is plugged in.
say v
wait_for "the second window" projector
plug
wait_for "it to fill the projector" fills_projector "$(projector)"
wait_for "a slide on the projector" is_lit 1280
sleep 1
first=$(look 1280 '%#')

say Next Next  # The first one leaves the title slide.
on_slide 2 "after a key in the main window"
wait_for "the projector to follow" differs_from "$first"
xdotool windowfocus --sync "$(projector)"
say Next
on_slide 3 "after a key in the projector's window"
# On a French keyboard, A is where Q is on a US one, and Ctrl+Q quits.
setxkbmap fr || fail "cannot set the keyboard layout"
say ctrl+a
setxkbmap us
settle
projector >/dev/null || fail "Ctrl+A in the projector's window has quit the program"
click_at 1 100 562
on_slide 2 "after a click on Previous"
picture presenter-view

say b
wait_for "a blank projector" is_black 1280
is_lit 0 || fail "blanking the projector has blanked the notes"
say b
wait_for "the slide to return" is_lit 1280

xrandr --output DUMMY1 --off
wait_for "the window to close when the projector is unplugged" no_projector
say Next
on_slide 3 "after the projector was unplugged"

plug
open_presenter_view
close_window "$(projector)"
wait_for "the projector's window to close" no_projector
say Next
on_slide 4 "after the projector's window was closed"

open_presenter_view
close_window "$main"
wait_for "the main window to take over the projector" fills_projector "$main"
no_projector || fail "there are still two windows"
say Prior
on_slide 3 "after the presenter view was closed"

close_window "$main"
wait "$window" || fail "closing the last window ended the program with status $?"
