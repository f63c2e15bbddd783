#!/bin/bash
# End-to-end test of ten beginner tasks in the real window, using Xvfb and xdotool.
#
# The tasks: watch an election, crash the leader, partition two servers, propose on both sides,
# heal, find why a vote was rejected, go back to it, try something else, save and reopen.
# locate_text supplies the click positions, and results are checked by replaying the autosave.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
require python3
here=$folder/here
mkdir "$here"
cd "$here" || exit 1

# asked EXPRESSION : evaluates EXPRESSION on the autosave; `s` is the cluster state as JSON.
asked() {
    { grep -v '^#' "$(saved)"; echo state; } | "$program" drive 2>/dev/null | tail -1 |
        python3 -c "import json,sys; s=json.load(sys.stdin); print($1)"
}
leader() {
    asked "max([(v['term'],v['id']) for v in s['servers'] if v['role']=='leader' and v['up']],default=(0,'none'))[1]"
}

leads_other_than() { [[ " none $* " != *" $(leader) "* ]]; }
# play_until WHAT COMMAND... : plays in short stretches until COMMAND succeeds, and stays paused.
play_until() {
    for _ in $(seq 15); do
        say space
        sleep 3
        say space
        settle
        "${@:2}" && return
    done
    fail "played in vain for $1"
}

# 1. Watch an election: the top bar opens the sandbox, which is paused.
open_window
picture task-0-start
click 1 start top Sandbox
palette "run 1ms"  # A run is autosaved only after an action.
wait_for "a cluster of five" kept '^cluster 5$'
play_until "a leader" leads_other_than
first=$(leader)
picture task-1-election

# 2. Crash the leader with the action bar; another leader is elected.
click 1 "$(saved)" actions Crash
wait_for "the crash of $first" kept "^crash $first\$"
play_until "a successor of $first" leads_other_than "$first"
second=$(leader)
picture task-2-crash
# Restart it.
say "${first#S}"
say c
wait_for "the return of $first" kept "^restart $first\$"

# 3. Partition the leader and one follower with a typed command.
other=$(for s in S1 S2 S3 S4 S5; do [ $s != "$first" ] && [ $s != "$second" ] && echo $s; done | head -1)
rest=$(for s in S1 S2 S3 S4 S5; do [ $s != "$other" ] && [ $s != "$second" ] && echo -n "$s "; done)
palette "partition {$second $other} {${rest% }}"
wait_for "the partition" kept "^partition "
picture task-3-partition
play_until "a leader of the majority" leads_other_than "$second"
third=$(leader)

# 4. Propose on both sides.
say "${second#S}"
say p
wait_for "a proposal to $second" kept "^put .* to $second"
say "${third#S}"
say p
wait_for "a proposal to $third" kept "^put .* to $third"
palette "run 50ms"
settle
picture task-4-proposals

# 5. Heal. 6. A lagging server requests votes and is rejected; find out why.
say h
wait_for "healed links" kept '^heal'
say "${other#S}"
say t
wait_for "the election timer of $other" kept "^timeout $other\$"
# Step until the event list shows a rejection, and then past it, so that there is a way back.
for _ in $(seq 20); do
    say Right
    settle
    "$program" run "$(saved)" | sed -n "/$other.s election timeout was made to expire/,\$p" | grep 'rejected.*RequestVote' >/dev/null && break
done
for _ in $(seq 8); do
    say Right
    settle
    "$program" run "$(saved)" | tail -2 | grep 'RequestVote\|rejected' >/dev/null || break
done
picture task-5-healed
click 1 "$(saved)" dock Events
click 1 "$(saved)" dock causes
click 1 "$(saved)" events rejected
picture task-6-why

# 7. Go back to it.
click 1 "$(saved)" events Go rejected
wait_for "the way back" kept '^goto '
picture task-7-back

# 8. Try an alternative: crash the candidate here, on a new branch.
say "${other#S}"
say c
wait_for "a branch" kept '^branch branch-2$'
kept "^crash $other\$" || fail "the branch lacks what began it"
say space
sleep 3
say space
picture task-8-otherwise

# 9. Save, as a script for others.
say ctrl+s
settle
say Return  # Accept the suggested name.
settle
exported=$(find "$here" -name '*.raft' | head -1)
[ -n "$exported" ] || fail "nothing was exported"
"$program" run "$exported" >/dev/null || fail "what was exported cannot be played"

# And as a figure, and as a video of what happens next.
palette "Export a figure"
settle
say Return
has() { ls "$here"/*."$1" >/dev/null 2>&1; }
wait_for "a figure" has pdf
say Escape
palette "Record the window"
say space
sleep 3
say space
say F9
has_video() { has mp4 || has gif; }
wait_for "a video" has_video

# 10. Kill the program and resume the run.
before=$(grep -vc '^#' "$(saved)")
kill_window
open_window
picture task-10-start
say Escape
palette "Add a bookmark"
say Return
# A branch has a bookmark already, so count the lines instead.
has_grown() { [ "$(grep -vc '^#' "$(saved)")" -gt "$before" ]; }
wait_for "a bookmark in the run that goes on" has_grown
kept '^bookmark ' || fail "the run that goes on has no bookmark"
picture task-10-reopened
"$program" run "$(saved)" >"$folder/story" || fail "the autosave cannot be played again"
grep -q "$first crashed" "$folder/story" || fail "the story does not know of the crash"
kill -0 "$window" 2>/dev/null || fail "the program has ended by itself"
