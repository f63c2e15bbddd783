#!/bin/bash
# Tests `run CHALLENGE SUBMISSION...`: the verdicts, the forms of a submission, and damaged ones.
set -uo pipefail
. tests/app/program.sh
cp tests/app/cli/submissions/*.raft "$folder"
cd "$folder" || exit 1

# marks CHALLENGE SUBMISSION VERDICT : checks how the line for SUBMISSION goes on after its name.
marks() {
    local line
    line=$("$program" run "$1" "$2" 2>&1)
    [[ $line == "$2: $3"* ]] || fail "expected \"$3\", but got: $line"
}

marks lost-write.raft lost-write-honest.raft 'solved in 7 actions'
marks lost-write.raft lost-write-moment.raft \
    'not solved (goals met: 0 of 2): the logs would change if time passed'
marks lost-write.raft lost-write-skips-first-goal.raft 'not solved (goals met: 0 of 2)'
marks vote-then-cut.raft vote-then-cut-mouse.raft 'solved in 12 actions'
for name in mouse played-on; do
    marks challenge-hidden-election "hidden-election-$name.raft" 'solved in 7 actions'
done
for pair in break:break edit:edit given:given option:set snapshot:snapshot; do
    marks challenge-hidden-election "hidden-election-${pair%:*}.raft" \
        'refused: This challenge does not allow “'"${pair#*:}"'”.'
done
marks challenge-hidden-election hidden-election-other-start.raft 'refused: the run does not begin'
marks challenge-figure-6 figure-6-mouse.raft solved
marks challenge-figure-6 figure-6-mouse-play.raft solved
marks challenge-figure-6 figure-6-mouse-slip.raft \
    'not solved (goals met: 0 of 1): Out of reach. The committed entry at index 5 has term 2'

# The goals come from the lecturer's file, whatever a submission says.
printf 'cluster 3\nhold election timers\ngoal "Elect S2." until leader S2\n' >homework.raft
sed 's/leader S2/leader/' homework.raft >easier.raft
easier=$("$program" link easier.raft)
marks homework.raft "$easier&do=timeout+S1;50ms" 'refused: it is an attempt at a challenge with'
marks easier.raft "$easier&do=timeout+S1;1ms" 'not solved (goals met: 0 of 1): there is no leader'
marks homework.raft "$easier&do=timeout+S2;50ms" 'solved in 1 action'
marks homework.raft homework.raft 'not solved'
marks homework.raft '#src=https://example.org/hw.raft&do=timeout+S2;50ms' 'solved in 1 action'
marks homework.raft '#src=https://example.org/hw.raft&do=release+timers;1s' 'refused: '
marks homework.raft '#do=cluster+3;hold+election+timers;timeout+S2;50ms' solved
printf '\xEF\xBB\xBF https://example.org/raft/%s&do=timeout+S2;50ms\r\n\r\n' "$easier" >link.txt
marks homework.raft link.txt solved
printf 'Dear lecturer,\n%s&do=timeout+S2;\n50ms\n' "$easier" >mail.txt
marks homework.raft mail.txt 'refused: the file has more than a link'
printf 'cluster 3\nhold election timers\ntimeout S2\nrun 50ms\ngoto 1ms\ncrash S2\n' >what-if.raft
marks homework.raft what-if.raft 'solved in 1 action'

# A damaged submission stops nothing else, and cannot add a line.
head -c 2000 "$program" >binary.raft
: >empty.raft
printf 'cluster 3\nhold election timers\ntimeout S' >cut.raft
printf 'cluster 3\nhold election timers\nrestart S1\n' >fails.raft
damaged=(binary.raft empty.raft cut.raft fails.raft missing.raft . "${easier:0:40}"
    "$easier&do=x%0Alink.txt:+solved")
"$program" run homework.raft "${damaged[@]}" link.txt >out
[ $? = 1 ] || fail "the exit status is not 1"
[ "$(grep -c ': refused: ' out)/$(wc -l <out)" = 8/9 ] || fail "wrong verdicts: $(cat out)"

"$program" run homework.raft link.txt --json >out || fail "a solution does not exit with 0"
[ "$(cat out)" = '{"submission":"link.txt","verdict":"solved","goals_met":1,"goals":1,'\
'"actions":1,"reason":""}' ] || fail "wrong JSON: $(cat out)"

printf 'restart S1\ngoal "Go." until leader\n' >bad-start.raft
for challenge in bad-start.raft figure-6-mouse.raft cut.raft; do
    "$program" run "$challenge" link.txt >out 2>/dev/null
    [ "$?/$(cat out)" = 2/ ] || fail "$challenge was accepted as a challenge"
done
exit $((failures > 0))
