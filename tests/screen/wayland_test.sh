#!/bin/bash
# Tests the windows under Wayland, in a headless Sway with two outputs, of which one is at 150%.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
require sway swaymsg wtype grim jq convert
kill "$server"
unset DISPLAY XDG_CURRENT_DESKTOP
laptop=HEADLESS-1 projector=HEADLESS-2

export XDG_RUNTIME_DIR=$folder/run SWAYSOCK=$folder/run/ipc
mkdir -m 700 "$XDG_RUNTIME_DIR"
as_user=()
if [ "$(id -u)" = 0 ]; then  # Sway refuses to run as root.
    chmod a+x "$folder"
    chown 65534 "$XDG_RUNTIME_DIR"
    as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups)
fi
printf '%s\n' 'xwayland disable' 'swaybg_command -' "output $projector mode 800x600 pos 0 0" \
    "output $laptop mode 1080x720 pos 800 0 scale 1.5" >"$folder/sway.conf"
chmod a+r "$folder/sway.conf"
# With direct scan-out, a screenshot of a full-screen window can show an old frame.
WLR_BACKENDS=headless WLR_HEADLESS_OUTPUTS=2 WLR_RENDERER=pixman \
    "${as_user[@]}" sway -D noscanout -c "$folder/sway.conf" 2>>"$folder/err" &
server=$!
wait_for "Sway" swaymsg nop
export WAYLAND_DISPLAY=wayland-1

# shows PATTERN : matches a line for each window, with its output, 1 for full screen, and its title.
shows() {
    swaymsg -t get_tree | jq -r '.nodes[] | .name as $output | .. | objects | select(.pid?) |
        "\($output) \(.fullscreen_mode) \(.name)"' | grep "$1"
}
has_ended() { ! kill -0 "$window"; }
# has_slide_on OUTPUT OTHER_OUTPUT
has_slide_on() { shows "^$1 1 Raftarium: projector" && shows "^$2 1 talk.raft"; }
is_black() { [ "$(grim -t ppm -o "$1" - | convert - -format '%[max]' info:)" = 0 ]; }
frame_count() { grep -c 'wl_surface.*\.attach' "$folder/protocol"; }
is_still() {
    local before
    before=$(frame_count)
    sleep 2
    [ "$(frame_count)" = "$before" ]
}

# GLFW reads Linux's key codes, and wtype numbers the keys in the order in which they are named.
keymap=()
key_names=([17]=w [18]=e [19]=r [25]=p [28]=Return [30]=a [31]=s [46]=c [47]=v [48]=b [49]=n
    [53]=slash [57]=space [87]=F11 [109]=Next)
for code in $(seq 109); do keymap+=(-p "${key_names[code]:-U$((4000 + code))}"); done
press() { wtype "${keymap[@]}" -s 300 "$@" -s 300; }
swap() {
    local key keys=()
    for key in slash s w a p space s c r e e n s Return; do keys+=(-k "$key" -s 100); done
    press "${keys[@]}"
}
# While the seat keeps a keyboard, the program cannot miss a key of one that has just appeared.
wtype "${keymap[@]}" -s 900000 &
server+=" $!"

# start_on OUTPUT [OPTION...]
start_on() {
    swaymsg -q focus output "$1"
    WAYLAND_DEBUG=client "$program" "${@:2}" "$folder/talk.raft" 2>"$folder/protocol" &
    window=$!
    wait_for "the window" shows "^$1 0 talk.raft"
}
write_talk

for renderer in software opengl; do
    start_on $laptop --renderer $renderer
    wait_for "a still slide" is_still
    grim -o $laptop "$folder/$renderer.png"
    kill "$window"
    wait "$window" || fail "with --renderer $renderer, the program ended with exit code $?"
    rm -rf "$folder/state" "$settings"
done
check_same_picture "$folder"/{software,opengl}.png

# The program cannot know that it has opened on the projector.
start_on $projector
wait_for "a still slide to draw no frames" is_still
press -k v
wait_for "the slide on the projector" has_slide_on $projector $laptop
swap
wait_for "the screens to be swapped" has_slide_on $laptop $projector

# Hidden notes stop neither the clicker, nor the slide, nor a logout.
swaymsg -q "focus output $projector; workspace 9; focus output $laptop"
press -k Next -k Next
on_slide 2 "while the notes are hidden"
is_black $laptop && fail "the slide is black"
press -k b
wait_for "a blank slide" is_black $laptop
kill "$window"
wait_for "the program to end" has_ended

start_on $projector
press -k F11
wait_for "full screen on the remembered output" shows "^$laptop 1 talk.raft"
swap
wait_for "full screen on the other output" shows "^$projector 1 talk.raft"
press -k v
wait_for "the notes to leave the projector" has_slide_on $projector $laptop
press -k v
wait_for "the main window to return to the projector" shows "^$projector 1 talk.raft"
