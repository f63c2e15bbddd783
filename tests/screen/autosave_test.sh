#!/bin/bash
# Tests autosave in the real window.
#
# An autosave must survive a cancelled or failed replay, and a termination signal must save the
# latest changes.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
mkdir -p "$runs"

# press X : clicks at every height where a centered dialog can have a button at X.
press() {
    for y in $(seq 470 20 610); do
        xdotool mousemove "$1" "$y" sleep 0.08 click 1 sleep 0.08
    done
}
# Makes the next start resume the autosave 7.
resume_next() { echo '{"start-page": false, "last-shown": "7 0 "}' >"$settings"; }
# Makes the script on standard input the autosave 7.
store() { { echo '# autosave: {"saved-at-ms":1}'; mark_as_saved; } | tee "$folder/stored" >"$runs/7.raft"; }
is_kept() { cmp -s "$runs/7.raft" "$folder/stored"; }
# Whether the program uses no CPU time for half a second, as while it waits for an answer.
is_idle() {
    local before
    before=$(cut -d' ' -f14,15 "/proc/$window/stat")
    sleep 0.5
    [ "$(cut -d' ' -f14,15 "/proc/$window/stat")" = "$before" ]
}
# Opens a scenario, and crashes a server in it.
play_lesson() {
    palette leader-crash
    say 3 c
    wait_for "a crash in the lesson" kept '^crash S3$'
}
# long SECONDS : prints a run that is slow to replay.
long() {
    echo "# open: complete"
    echo "cluster 7"
    echo "load 200/s"
    echo "run $1s"
}

# A replay that is cancelled, and a lesson after it.
long 2000 | store
resume_next
open_window
press 990
play_lesson
is_kept || fail "the run whose replay was cancelled is lost"
end_by TERM
rm "$runs"/*.raft

# A replay that fails near its end: the file is preserved, and the user can keep the valid part.
{ long 20; echo "crash S2"; echo "crash S2"; } | store
resume_next
open_window
wait_for "the replay to fail" is_idle
say Escape
play_lesson
end_by HUP
resume_next
open_window
wait_for "the replay to fail" is_idle
press 990
wait_for "the good part" kept '^load 200/s$'
say Escape  # The clicks after the one on the button may have opened something behind the dialog.
say 3 c
wait_for "the good part to go on" kept '^crash S3$'
kept '^load 200/s$' || fail "what goes on is not the good part"
is_kept || fail "the damaged autosave is lost"
kill_window

# A start time concerns only the first script: one that is opened later stops at its first page.
printf 'cluster 3\nrun 9ms\n' >"$folder/short.raft"
open_window "$folder/short.raft" --at 5ms
palette leader-crash
wait_for "the first page of a scenario after --at" shows_page 1 leader-crash
kill_window
exit 0
