# Common set-up for tests of the real window. Source this file.
#
# Requires $program, the path of raftarium. Starts Xvfb and gives the program a temporary home under
# $folder. Skips the test if a tool is missing. RAFTARIUM_PICTURES names a folder for the
# screenshots that `picture` takes.
#
# With $has_projector set, the display has a second monitor, which `set_monitor` turns on. Xvfb
# has only one RandR output, and GLFW counts outputs, so Xorg with its dummy driver is used then.
. tests/skip.sh
require Xvfb xdotool
xorg=/usr/lib/xorg/Xorg  # Not the wrapper in the PATH, which admits only users at the console.
if [ -n "${has_projector:-}" ]; then
    require xrandr import python3 setxkbmap
    [ -x $xorg ] && [ -f /usr/lib/xorg/modules/drivers/dummy_drv.so ] ||
        skip "Xorg's dummy video driver is not installed"
fi
program=$(realpath "$program")
locate_text=$(dirname "$program")/locate_text
folder=$(mktemp -d)
export XDG_STATE_HOME=$folder/state XDG_CONFIG_HOME=$folder/config LC_ALL=C
runs=$folder/state/raftarium/runs
settings=$folder/config/raftarium/settings.json
size=1600x900
window=
mkdir -p "$folder/config/raftarium"

# Without -noreset, Xvfb rejects a client that connects right after the last one has left.
if [ -n "${has_projector:-}" ]; then
    "$xorg" -noreset -displayfd 3 -config "$PWD/tests/screen/two_monitors.conf" -novtswitch -sharevts \
        -logfile "$folder/xorg.log" 3>"$folder/display" 2>/dev/null &
else
    Xvfb -noreset -displayfd 3 -screen 0 1920x1080x24 3>"$folder/display" 2>/dev/null &
fi
server=$!
trap 'kill $window $server 2>/dev/null; rm -rf "$folder"' EXIT
for _ in $(seq 100); do [ -s "$folder/display" ] && break; sleep 0.1; done
[ -s "$folder/display" ] || { echo "the X server does not start"; exit 1; }
DISPLAY=:$(cat "$folder/display")
export DISPLAY
unset WAYLAND_DISPLAY

# Prints the path of the newest autosave, or /dev/null if there is none.
saved() {
    grep -Hso '"saved-at-ms":[0-9]*' "$runs"/*.raft | sort -t: -k3n | tail -1 | cut -d: -f1 | grep . ||
        echo /dev/null
}
picture() {
    [ -z "${RAFTARIUM_PICTURES:-}" ] || timeout 10 import -window root "$RAFTARIUM_PICTURES/$1.png"
}
fail() {
    echo "$1"
    echo "--- the newest autosave:"
    cat "$(saved)"
    grep -s '"resume-point"' "$settings"
    echo "--- what the program said:"
    cat "$folder/err" 2>/dev/null
    picture failed
    exit 1
}
# wait_for WHAT COMMAND... : retries for 30 seconds.
wait_for() {
    local what=$1
    shift
    for _ in $(seq 150); do
        "$@" >/dev/null 2>&1 && return
        sleep 0.2
    done
    fail "waited in vain for $what"
}
# check_same_picture FILE FILE : two renderers agree, except for a few pixels at the edges of shapes.
# The tolerance is below the difference between white and the page's background, and the limit is
# below the area of one of the rasterizer's tiles.
check_same_picture() {
    local different
    [ "$(identify -format '%k' "$1")" -gt 100 ] || fail "${1##*/} is blank"
    different=$(compare -metric AE -fuzz 3% "$1" "$2" null: 2>&1)
    echo "${1##*/} and ${2##*/} differ in $different pixels."
    [ "$different" -lt 250 ] || fail "the renderers disagree"
}
# open_window ARGUMENT... : starts the program; its process is $window.
# shellcheck disable=SC2120  # Some tests pass no arguments.
open_window() {
    "$program" --size $size "$@" 2>>"$folder/err" &
    window=$!
    wait_for "the window" xdotool search --onlyvisible --name 'Raftarium$'
    xdotool windowfocus "$(xdotool search --name 'Raftarium$' | head -1)" 2>/dev/null
    sleep 2
}
# Kills the program without letting it save.
kill_window() {
    kill -KILL "$window"
    wait "$window" 2>/dev/null
}
say() { xdotool key --delay 150 "$@"; sleep 0.5; }
# palette TEXT : runs the command or action that the command palette lists first for TEXT.
palette() {
    say ctrl+k
    xdotool type --delay 60 "$1"
    sleep 0.8
    say Return
}
# click_at BUTTON X Y : lets the program draw a frame between the move and the click.
click_at() {
    xdotool mousemove "$2" "$3"
    sleep 0.5
    xdotool click "$1"
    sleep 0.6
}
# click BUTTON FILE PANEL WORD [NEAR] : clicks where locate_text finds WORD in the run FILE.
click() {
    local button=$1 place
    shift
    place=$("$locate_text" "$1" $size "${@:2}") || fail "nothing on the screen says: ${*:2}"
    click_at "$button" "${place% *}" "${place#* }"
}
# Pages through a scenario to its end, after which the user controls time.
read_to_end() {
    for _ in $(seq 14); do say Next; done
}
# kept PATTERN : the newest autosave has a matching line.
kept() { grep -qE "$1" "$(saved)"; }
# shows_page PAGE SCRIPT : the settings name this page of this script as the one on screen. The page is 0
# after the last one.
shows_page() {
    local page=$1
    [ "$page" != 0 ] || page=1000000
    grep -s '"resume-point"' "$settings" | tr -d "\\\\" |
        grep -E "\"page\":$page,\"source\":\"([^\"]*/)?$2\"" >/dev/null
}
# Prints the script on standard input after its checksum (FNV-1a), as Save does.
mark_as_saved() {
    local script byte hash=0xcbf29ce484222325
    script=$(cat)
    for byte in $(od -An -v -tu1 <<<"$script"); do hash=$(((hash ^ byte) * 0x100000001b3)); done
    printf '# Saved by Raftarium, checksum %u\n%s\n' "$hash" "$script"
}
# Writes a lecture of four slides to $folder/talk.raft.
write_talk() {
    echo $'# title: Talk\ncluster 3'
    printf 'slide "Slide %s"\npoint "A point"\nsay "A caption."\n' 1 2 3 4
} >"$folder/talk.raft"
# on_slide NUMBER WHEN : waits until that slide of the lecture is on screen.
on_slide() { wait_for "slide $1 $2" shows_page "$1" talk.raft; }
# Waits for the autosave, which follows a change by one second.
settle() { sleep 1.8; }
# end_by SIGNAL : the program exits cleanly and saves a change made just after the last autosave.
end_by() {
    say 4 c
    wait_for "a crash of S4" kept '^crash S4$'
    # The key and the signal arrive together, as they do during a slow frame.
    kill -STOP "$window"
    xdotool key c sleep 0.2
    kill -"$1" "$window"
    kill -CONT "$window"
    wait "$window"
    local code=$?
    [ $code = 0 ] || fail "SIG$1 ended the program with exit code $code"
    kept '^restart S4$' || fail "SIG$1 lost what was done right before it"
}
# set_monitor OUTPUT WIDTH HEIGHT X : turns an output on. Requires $has_projector.
set_monitor() {
    xrandr --newmode "$1-$2" 100 "$2" "$2" "$2" "$2" "$3" "$3" "$3" "$3" 2>/dev/null
    xrandr --addmode "$1" "$1-$2" &&
        xrandr --output "$1" --mode "$1-$2" --pos "$4x0" || fail "xrandr cannot turn on $1"
    xrandr --query >/dev/null  # The output counts as connected only after it has been probed.
}
# close_window ID : asks a window to close, as its close button would. There is no window manager.
close_window() {
    python3 - "$1" <<'END'
import ctypes, struct, sys
x11 = ctypes.CDLL("libX11.so.6")
x11.XOpenDisplay.restype = ctypes.c_void_p
display, window = ctypes.c_void_p(x11.XOpenDisplay(None)), int(sys.argv[1])
protocols, delete = (x11.XInternAtom(display, name, 0) for name in (b"WM_PROTOCOLS", b"WM_DELETE_WINDOW"))
CLIENT_MESSAGE = 33
event = struct.pack("iLiPLLil", CLIENT_MESSAGE, 0, 1, 0, window, protocols, 32, delete)
x11.XSendEvent(display, ctypes.c_ulong(window), 0, ctypes.c_long(0), event.ljust(192, b"\0"))
x11.XCloseDisplay(display)
END
}
