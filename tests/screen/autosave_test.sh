#!/bin/bash
# Tests autosave in the real window.
#
# A saved session must survive a cancelled or failed replay, and a termination signal must save the
# latest changes.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
state=$folder/state/raftarium
mkdir -p "$state/work"
echo '{"start-page": false}' >"$settings"

# press X : clicks at every height where a centered dialog can have a button at X.
press() {
    for y in $(seq 470 20 610); do
        xdotool mousemove "$1" "$y" sleep 0.08 click 1 sleep 0.08
    done
}
# store FILE : makes it the autosave of the work 7, and the last session.
store() { tee "$saved" <"$folder/$1" >"$state/work/7.raft"; }
is_kept() { cmp -s "$state/work/7.raft" "$folder/$1"; }
has_new_work() { grep -q "$1" "$state"/work/??*.raft; }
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
# long SECONDS : prints a session that is slow to replay, without the end marker.
long() {
    echo "# raftarium session"
    echo '# work: {"id":7,"version":1}'
    echo "# title: Long"
    echo "cluster 7"
    echo "load 200/s"
    echo "run $1s"
}

# A replay that is cancelled, and a lesson after it.
{ long 2000; echo "# end"; } >"$folder/long"
store long
open_window
press 990
play_lesson
is_kept long || fail "the session whose replay was cancelled is lost"
end_by TERM
rm "$state"/work/*.raft

# A replay that fails near its end: the file is preserved, and the user can keep the valid part.
{ long 20; echo "crash S2"; echo "crash S2"; echo "# end"; } >"$folder/damaged"
store damaged
open_window
wait_for "the replay to fail" is_idle
say Escape
play_lesson
end_by HUP
cp "$folder/damaged" "$saved"
open_window
wait_for "the replay to fail" is_idle
press 990
wait_for "the good part" has_new_work '^load 200/s$'
say Escape  # The clicks after the one on the button may have opened something behind the dialog.
say 3 c
wait_for "the good part to go on" kept '^crash S3$'
kept '^load 200/s$' || fail "what goes on is not the good part"
is_kept damaged || fail "the damaged autosave is lost"
kill_window

# A start time concerns only the first script: one that is opened later stops at its first page.
rm -f "$state"/work/*.raft "$saved"
printf 'cluster 3\nrun 9ms\n' >"$folder/short.raft"
open_window "$folder/short.raft" --at 5ms
play_lesson
has_new_work '"on_page":1' || fail "after --at, a scenario has no pages"
kill_window
exit 0
