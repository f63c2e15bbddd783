#!/bin/bash
# Tests that the window's close button asks first if autosave has failed, and offers Save, and that
# a signal does not ask.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
touch "$folder/file"
export XDG_STATE_HOME=$folder/file/state
printf 'cluster 3\npause-here\n' >"$folder/three.raft"
has_ended() { ! kill -0 "$window"; }

act_and_close() {
    : >"$folder/err"
    open_window "$folder/three.raft"
    say 1 c
    wait_for "autosave to fail" grep -q 'raftarium/runs/' "$folder/err"
    close_window "$(xdotool search --name 'Raftarium$')"
    settle
    has_ended 2>/dev/null && fail "the window has closed without a question"
}

act_and_close
say Tab Tab Tab Return
wait_for "Quit to end the program" has_ended
act_and_close
say Tab Tab Return
settle
xdotool type "$folder/rescued.raft"
say Return
wait_for "Save to write the run" grep -qx 'crash S1' "$folder/rescued.raft"
kill_window
act_and_close
kill -TERM "$window"
wait_for "a signal to end the program" has_ended
