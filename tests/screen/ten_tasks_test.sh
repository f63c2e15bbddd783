#!/bin/bash
# End-to-end test of ten beginner tasks in the real window, using Xvfb and xdotool.
#
# The tasks: watch an election, crash the leader, partition two servers, propose on both sides,
# heal, find why a vote was rejected, go back to it, try something else, save and reopen.
# locate_text supplies the click positions, and results are checked by replaying the saved session.
set -uo pipefail
program=$1
. "$(dirname "$0")/window.sh"
require python3
here=$folder/here
mkdir "$here"
echo '{"no-hints": true}' >"$settings"
cd "$here" || exit 1

# asked EXPRESSION : evaluates EXPRESSION on the saved session; `s` is the cluster state as JSON.
asked() {
    { grep -v '^#' "$saved"; echo state; } | "$program" drive 2>/dev/null | tail -1 |
        python3 -c "import json,sys; s=json.load(sys.stdin); print($1)"
}
leader() {
    asked "max([(v['term'],v['id']) for v in s['servers'] if v['role']=='leader' and v['up']],default=(0,'none'))[1]"
}

# 1. Watch an election: the start page offers a fresh cluster of five, and time runs.
open_window
picture task-0-start
click 1 start all 5
wait_for "a cluster of five" kept '^cluster 5 simple$'
sleep 9
say space
settle
first=$(leader)
[ "$first" != none ] || fail "nobody was elected while somebody watched"
picture task-1-election

# 2. Crash the leader from its context menu; another leader is elected.
place=$("$locate_text" "$saved" $size stage "$first")
click 3 "$saved" stage "$first"
click 1 "$saved" menu Crash "$first@${place/ /,}"
wait_for "the crash of $first" kept "^crash $first\$"
say space
sleep 12
say space
settle
second=$(leader)
[ "$second" != none ] && [ "$second" != "$first" ] || fail "nobody followed $first"
picture task-2-crash
# Restart it.
say "${first#S}"
say c
wait_for "the return of $first" kept "^restart $first\$"

# 3. Partition the leader and one follower with a typed command.
other=$(for s in S1 S2 S3 S4 S5; do [ $s != "$first" ] && [ $s != "$second" ] && echo $s; done | head -1)
rest=$(for s in S1 S2 S3 S4 S5; do [ $s != "$other" ] && [ $s != "$second" ] && echo -n "$s "; done)
say ctrl+k
xdotool type --delay 60 "partition {$second $other} {${rest% }}"
sleep 0.8
say Return
wait_for "the partition" kept "^partition "
picture task-3-partition
say space
sleep 14
say space
settle
third=$(leader)
[ "$third" != "$second" ] || fail "the majority has no leader of its own"

# 4. Propose on both sides.
say "${second#S}"
say p
wait_for "a proposal to $second" kept "^put .* to $second\$"
say "${third#S}"
say p
wait_for "a proposal to $third" kept "^put .* to $third"
say space
sleep 4
say space
settle
picture task-4-proposals

# 5. Heal. 6. A lagging server requests votes and is rejected; find out why.
say h
wait_for "healed links" kept '^heal'
say "${other#S}"
say t
wait_for "the election timer of $other" kept "^timeout $other\$"
# Step message by message until the event list shows a rejection.
for _ in $(seq 20); do
    say shift+Right
    settle
    "$program" run "$saved" | tail -4 | grep -q 'refused its vote' && break
done
# A little further, so that there is a way back.
for _ in $(seq 8); do
    say shift+Right
    settle
    "$program" run "$saved" | tail -2 | grep -q 'refused' || break
done
picture task-5-healed
click 1 "$saved" story refused
picture task-6-why

# 7. Go back to it.
click 1 "$saved" inspector there refused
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
say F9
settle
say Return
has() { ls "$here"/*."$1" >/dev/null 2>&1; }
wait_for "a figure" has svg
has pdf || fail "the figure has no PDF"
say Escape
say F12
say space
sleep 3
say space
say F12
wait_for "a video" has gif

# 10. Kill the program and reopen the session.
before=$(grep -vc '^#' "$saved")
kill_window
open_window
picture task-10-start
say Escape
say b
say Return
# A branch has a bookmark already, so count the lines instead.
has_grown() { [ "$(grep -vc '^#' "$saved")" -gt "$before" ]; }
wait_for "a bookmark in the session that goes on" has_grown
kept '^bookmark ' || fail "the session that goes on has no bookmark"
picture task-10-reopened
"$program" run "$saved" >"$folder/story" || fail "the kept session cannot be played again"
grep -q "$first crashed" "$folder/story" || fail "the story does not know of the crash"
kill -0 "$window" 2>/dev/null || fail "the program has ended by itself"
