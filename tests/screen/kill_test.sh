#!/bin/bash
# Tests that SIGKILL loses at most the last second of work.
#
# Enters distinct commands by keyboard and kills the program at a random time, possibly during
# startup. The autosave must be valid and be resumed by the next start. RAFTARIUM_KILLS sets
# the number of kills (default 6).
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
size=700x450
echo '{"start-page": false}' >"$settings"
kills=${RAFTARIUM_KILLS:-6}

now() { echo "${EPOCHREALTIME/[.,]/}"; }
acts() { grep -c '^put x ' "$(saved)"; }
# moment MAX : prints a random time below MAX milliseconds, in seconds.
moment() { local ms=$((RANDOM % $1)); printf '%d.%03d' $((ms / 1000)) $((ms % 1000)); }
start() {
    "$program" --size $size "$@" 2>>"$folder/err" &
    window=$!
}
check() {
    tail -n +3 "$(saved)" | mark_as_saved | cmp -s - <(tail -n +2 "$(saved)") ||
        fail "kill $kill: the file is not whole"
    "$program" run "$(saved)" >/dev/null 2>"$folder/why" || fail "kill $kill: $(cat "$folder/why")"
    grep '^put x ' "$(saved)" | cut -d' ' -f1-3 >"$folder/now"
    head -n "$(wc -l <"$folder/before")" "$folder/now" | cmp -s - "$folder/before" ||
        fail "kill $kill: the run has lost what it held before"
}

: >"$folder/before"
for kill in $(seq "$kills"); do
    # Start a new run occasionally, so that runs stay short.
    fresh=
    if ((kill % 25 == 1)); then
        fresh='#open=sandbox'
        last=$(saved)
        cat "$last" >"$folder/last"
        : >"$folder/before"
    fi
    start ${fresh:+"$fresh"}
    if ((kill % 3 == 0)); then
        # Kill it during startup.
        sleep "$(moment 900)"
        kill_window
        check
        continue
    fi
    wait_for "the window: $(tail -n 3 "$folder/err")" xdotool search --onlyvisible --name 'Raftarium$'
    until xdotool search --name 'Raftarium$' windowfocus 2>/dev/null; do sleep 0.05; done
    # Wait until the program accepts input.
    known=$(wc -l <"$folder/before")
    until (($(acts) > known)) && { [ -z "$fresh" ] || [ "$(saved)" != "$last" ]; }; do
        xdotool key p
        sleep 0.1
    done
    cmp -s "$last" "$folder/last" || fail "kill $kill: the run before is lost"
    # Wait for the autosave, then count the commands that follow.
    sleep 1
    first=$(acts)
    times=()
    end=$(($(now) + RANDOM % 1500 * 1000))
    until ((${#times[@]} > 0 && $(now) > end)); do
        xdotool key p
        times+=("$(now)")
        # A faster repetition would count as a held key.
        sleep 0.05
        sleep "$(moment 100)"
    done
    # The kill may also come while the program is idle.
    sleep "$(moment 1400)"
    kill_window
    killed=$(now)
    old=$first
    for time in "${times[@]}"; do ((time + 1000000 < killed)) && old=$((old + 1)); done
    check
    (($(acts) >= old)) ||
        fail "kill $kill: $(acts) acts are kept, and $old were older than a second: done at
${times[*]}, killed at $killed, saved at $(stat -c %.6Y "$(saved)")"
    cp "$folder/now" "$folder/before"
done
echo "$kills kills, $(acts) acts in the last run, $(find "$runs" -type f | wc -l) files left"
