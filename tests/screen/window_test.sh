#!/bin/bash
# Tests the real window with Xvfb and xdotool: faults, proposals, stepping, branching, and recovery
# after a kill.
#
# Click positions assume a 1600x900 window. Results are checked by reading and replaying the
# autosave.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
echo '{"start-page": false}' >"$settings"
done_is() { kept "^$1$"; }

RAFTARIUM_LOG=debug open_window first-election --speed 1
wait_for "glad to load OpenGL" grep -q 'glad loaded OpenGL' "$folder/err"
# The scenario pauses at each text; at its end S3 leads.
read_to_end
wait_for "the election" shows_page 0 first-election

# A key on the selected server, and one for a proposal.
say 3
say c
wait_for "crash S3 by key" done_is 'crash S3'
say c
wait_for "restart S3 by key" done_is 'restart S3'

# The context menu of a server.
read -r x1 y1 < <("$locate_text" "$(saved)" $size stage S1)
read -r x2 y2 < <("$locate_text" "$(saved)" $size stage S2)
click_at 3 "$x1" "$y1"
sleep 1
click 1 "$(saved)" menu Crash "S1@$x1,$y1"
wait_for "crash S1 by menu" done_is 'crash S1'

# A line dragged across the link between S1 and S2 cuts it.
xdotool mousemove $(((x1 + x2) / 2)) $(((y1 + y2) / 2 - 60))
sleep 0.3
xdotool mousedown 1
for _ in 1 2 3 4 5 6; do xdotool mousemove_relative -- 0 25; sleep 0.1; done
sleep 0.2
xdotool mouseup 1
wait_for "a cut by dragging" kept '^cut S'

# Stepping and playing.
say Right
say space
sleep 1
say space

# Go back on the timeline and act there: the old future remains as a branch.
click_at 1 900 868
wait_for "a jump on the timeline" kept '^goto '
say 5
say c
wait_for "a branch" done_is 'branch branch-2'
done_is 'crash S5' || fail "the branch lacks what began it"
palette "Add a bookmark"
say Return
wait_for "a bookmark" kept '^bookmark '

# After a kill, the program resumes where it was.
sleep 1.5
actions() { grep -vE '^(#|run |step)' "$(saved)"; }
before=$(actions)
kill_window
open_window --speed 1
sleep 1
say 4
say c
wait_for "crash S4 after the kill" done_is 'crash S4'
for line in 'crash S3' 'crash S1' 'branch branch-2' 'crash S5'; do
    done_is "$line" || fail "the run has lost: $line"
done
[ "$(actions)" = "$before"$'\ncrash S4' ] || fail "the run has lost lines"
[ "$(ls "$runs"/*.raft)" = "$(saved)" ] || fail "the resumed run has not replaced its entry"
say ctrl+z
sleep 2

kill -0 "$window" 2>/dev/null || fail "the program has ended by itself"
"$program" run "$(saved)" >"$folder/story" || fail "the autosave cannot be played again"
grep -q 'S1 crashed' "$folder/story" || fail "the story does not know of the crash"
