# Common set-up for tests of the real window. Source this file.
#
# Requires $program, the path of raftarium. Starts Xvfb and gives the program a temporary home under
# $folder. Skips the test if a tool is missing. RAFTARIUM_PICTURES names a folder for the
# screenshots that `picture` takes.
. tests/skip.sh
require Xvfb xdotool
program=$(realpath "$program")
locate_text=$(dirname "$program")/locate_text
folder=$(mktemp -d)
export XDG_STATE_HOME=$folder/state XDG_CONFIG_HOME=$folder/config LC_ALL=C
saved=$folder/state/raftarium/last.raft
# shellcheck disable=SC2034  # Used by the tests.
settings=$folder/config/raftarium/settings.json
size=1600x900
window=
mkdir -p "$folder/config/raftarium"

# Without -noreset, Xvfb rejects a client that connects right after the last one has left.
Xvfb -noreset -displayfd 3 -screen 0 1920x1080x24 3>"$folder/display" 2>/dev/null &
server=$!
trap 'kill $window $server 2>/dev/null; rm -rf "$folder"' EXIT
for _ in $(seq 100); do [ -s "$folder/display" ] && break; sleep 0.1; done
[ -s "$folder/display" ] || { echo "Xvfb does not start"; exit 1; }
DISPLAY=:$(cat "$folder/display")
export DISPLAY
unset WAYLAND_DISPLAY

picture() {
    [ -z "${RAFTARIUM_PICTURES:-}" ] || timeout 10 import -window root "$RAFTARIUM_PICTURES/$1.png"
}
fail() {
    echo "$1"
    echo "--- the session so far:"
    cat "$saved" 2>/dev/null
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
# open_window ARGUMENT... : starts the program; its process is $window.
# shellcheck disable=SC2120  # Some tests pass no arguments.
open_window() {
    "$program" --size $size "$@" 2>>"$folder/err" &
    window=$!
    wait_for "the window" xdotool search --onlyvisible --name '^Raftarium$'
    xdotool windowfocus "$(xdotool search --name '^Raftarium$' | head -1)" 2>/dev/null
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
# click BUTTON FILE PANEL WORD [NEAR] : clicks where locate_text finds WORD in the session FILE.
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
# kept PATTERN : the saved session has a matching line.
kept() { grep -qE "$1" "$saved"; }
# Waits for the autosave, which follows a change by one second.
settle() { sleep 1.8; }
# end_by SIGNAL : the program exits cleanly and saves a change made just after the last autosave.
end_by() {
    say 4 c
    wait_for "a crash of S4" kept '^crash S4$'
    xdotool key c sleep 0.2
    kill -"$1" "$window"
    wait "$window"
    local code=$?
    [ $code = 0 ] || fail "SIG$1 ended the program with exit code $code"
    kept '^restart S4$' || fail "SIG$1 lost what was done right before it"
}
