#!/bin/bash
# Tests the exit codes and output of `raftarium explore`.
#
# 0: nothing found. 1: found. 2: usage error. 3: undecided. The script that it writes must reproduce
# the violation, and the number of threads must not affect the result.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1

# expect CODE TEXT WORDS... : the call ends with the code, and says that.
expect() {
    local code=$1 text=$2
    shift 2
    "$program" explore "$@" >out 2>&1 </dev/null
    [ $? = "$code" ] && grep -q -- "$text" out || fail "explore $*: $(cat out)"
    [ "$code" != 2 ] || [ "$(wc -l <out)" = 1 ] || fail "explore $*: more than one sentence"
}

expect 0 'Not within these bounds' --terms 1
expect 0 'steps per run ≤ 7' --break vote-without-log-check --steps 7
expect 1 'in 8 steps' --break vote-without-log-check --steps 8 -o found.raft
"$program" run found.raft >out && grep -q 'In correct Raft' out || fail "the script: $(cat out)"
# Every bug's script runs to its end. A search that is too slow for this test may stay undecided.
bugs=$("$program" list | grep -oE '\bbug-[a-z-]+' | cut -d- -f2-)
replayed=0
for bug in $bugs; do
    "$program" explore --break "$bug" --time 5s -o "$bug.raft" >out
    [ $? = 3 ] && continue
    "$program" run "$bug.raft" >out 2>&1 || fail "the script of $bug: $(tail -n 1 out)"
    replayed=$((replayed + 1))
done
[ "$replayed" -ge 15 ] || fail "only $replayed scripts were replayed"
expect 0 'new snapshots ≤ 1, new leadership transfers ≤ 2' --snapshots 1 --transfers 2 --steps 6
expect 0 'no .*new snapshots, new leadership transfers' --steps 2
expect 1 '^transfer S. via' --for 'S1 leader and S1 term 2' --timeouts 1 --transfers 1
expect 2 'from 0 to 3' --transfers 4
expect 1 '^expect violation' --break heartbeat-without-check --jobs 1
mv out alone
expect 1 '^expect violation' --break heartbeat-without-check --jobs 5
cmp -s out alone || fail "threads change what is found"
expect 1 'cycle' --break equal-timeouts
expect 1 'Yes' --for 'S1 commit 1' --commands 0 --terms 1 --set noop=on
expect 0 'Not within these bounds' --for 'S1 commit 1' --commands 0 --terms 1 --set noop=off
expect 1 '"answer":"yes"' --for 'two leaders' --json
printf 'cluster 3\ntimeout S1\nrun 100ms\n' >here.raft
expect 1 'in 3 steps' here.raft --for 'S3 leads' -o there.raft
echo 'expect S3 leader' >>there.raft
"$program" run there.raft >out || fail "the way from a file: $(cat out)"
{ cat here.raft; echo 'put x 1'; } >waiting.raft
expect 1 'Yes' waiting.raft --for 'S2 holds 1:x=1' -o there.raft
echo 'expect S2 holds 1:x=1' >>there.raft
"$program" run there.raft >out || fail "the run with a waiting client: $(cat out)"
{ cat here.raft; echo 'at 120ms put x 1'; } >scheduled.raft
expect 3 '^Undecided.*scheduled with "at"' scheduled.raft --for 'S1 holds 1:x=1' --terms 0
expect 3 '"omissions":\[{"name":"scheduled"' scheduled.raft --for 'S1 holds 1:x=1' --terms 0 --json
expect 1 '^The search omits.*scheduled' scheduled.raft --for 'S3 leads'
{ cat scheduled.raft; echo 'explore S1 holds 1:x=1'; } | "$program" drive |
    grep -q '"answer":"undecided".*"name":"scheduled"' || fail "drive does not name the omission"
expect 0 'clocks advance only by' --terms 1 --steps 4 --set checkquorum=on
expect 3 'memory limit was reached' --terms 7 --memory 32
expect 3 'stopped' --terms 7 --time 50ms
expect 2 'from 0 to 7' --terms any
expect 2 'unknown condition' --for pigs
expect 2 'set pigs' --set pigs=on
expect 2 'write them there' here.raft --break count-old-terms
expect 2 'was not overwritten' here.raft -o here.raft
echo 'explore S2 leads' | "$program" drive | grep '"timeout S2"' >/dev/null || fail "drive does not answer"

# What `run` prints for `reconstruct` is itself a script.
printf 'cluster 3\ngiven S1 log [2]\ngiven S2 log [2]\ngiven S3 log [3]\nreconstruct\n' >table.raft
"$program" run table.raft | "$program" run - >out && grep -q 'leader of term 4' out ||
    fail "the history of a table does not run"
"$program" drive <table.raft | grep '"answer":"reachable"' >/dev/null || fail "drive does not reconstruct"
"$program" run table.raft --json | grep '"kind":"answer-key".*"term":2,"answer":"open","committed_in":[01],"lost_in":[01]' >/dev/null ||
    fail "run --json has no answer key"

# On a terminal, the progress line is rewritten in place: its control codes are not escaped.
python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' \
    "$program" explore --terms 7 --time 1s --jobs 1 </dev/null >terminal
grep -qF $'\r\e[K' terminal || fail "no progress line: $(cat terminal)"
[ "$failures" = 0 ]
