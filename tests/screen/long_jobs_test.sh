#!/bin/bash
# Tests that the window opens, responds, cancels and quits during very long jobs.
#
# Starts an hour of maximum load by link, script and typed command; that would take many minutes to
# finish by itself. In a terminal, the first Ctrl+C must end any invocation.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
size=1280x720
echo '{"start-page": false}' >"$settings"
printf 'cluster 9\nload 100000/s\nrun 3600s\nsay "At last."\n' >"$folder/late.raft"
printf '# lesson: 90\n# title: Late\ncluster 9\nload 100000/s\ngoto 3600s\nsay "At last."\n' \
    >"$folder/lesson.raft"
printf '# open: complete\ncluster 9\nload 100000/s\nrun 3600s\n' >"$folder/kept.raft"

gone() { ! kill -0 "$1" 2>/dev/null; }
# ends_by SIGNAL WHAT : the first signal ends the program.
ends_by() {
    kill -"$1" "$window"
    wait_for "$2 to end after SIG$1" gone "$window"
    wait "$window"
}

# ---- The window opens and quits ----

for way in '#&do=cluster+9;load+100000/s;3600s' "$folder/late.raft" "$folder/lesson.raft" \
    "$folder/kept.raft"; do
    open_window "$way"
    picture "work-$(basename "$way" .raft | tr -dc '[:lower:]')"
    ends_by TERM "$way"
done

# ---- The window responds: a typed command can be canceled ----

printf 'cluster 9\nload 100000/s\n' >"$folder/busy.raft"
for line in 'run 3600s' 'goto 3000s' 'run until S1 term 99 within 3600s'; do
    rm -rf "$folder/state"
    open_window "$folder/busy.raft"
    say slash
    xdotool type --delay 60 "$line"
    say Return
    sleep 1
    picture "typed-${line%% *}"
    say Escape Escape
    say 3 c
    wait_for "a crash after \"$line\" was cancelled" kept '^crash S3$'
    ends_by TERM "$line"
done

# ---- In a terminal ----

echo 'say "x"' >"$folder/small.raft"
for call in "run $folder/late.raft" "render $folder/late.raft -o $folder/a.png" \
    "render $folder/late.raft -o $folder/a.gif" "fuzz --seeds 1..99999999"; do
    before=$(ls -A -I out "$folder")
    # `timeout` starts the program with default signal handling, as an interactive shell does.
    # shellcheck disable=SC2086  # Several words.
    timeout --foreground -k 30 -s INT 2 "$program" $call >"$folder/out" 2>&1
    code=$?
    [ $code = 137 ] && fail "$call: the first Ctrl+C did not end it"
    rm -f "$folder/out"
    [ "$(ls -A -I out "$folder")" = "$before" ] ||
        fail "$call left something behind: $(ls -A "$folder")"
done
