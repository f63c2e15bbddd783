#!/bin/bash
# Tests that a misbehaving server under `raftarium test` yields a one-line error and a valid script.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1
# ends CODE TEXT ARGUMENT...
ends() {
    "$program" test --jobs 1 --seeds 1 "${@:3}" >said 2>&1
    [ $? = "$1" ] && grep -aqF -- "$2" said || fail "${*:3}: $(cat said)"
    [ "$1" = 1 ] || return
    "$program" run test-elections-1.raft >said 2>&1
    grep -q FAILED said || fail "the file of ${*:3}: $(cat said)"
}
answering() { ends 1 "$1" -- sh -c 'while read -r line; do echo "$0"; done' "$2"; }
follower='"role":"follower","term":0'

ends 2 "test needs your lab folder or server"
# A verdict never rests on zero runs.
ends 2 "gets none of the seeds 1..1" --shard 7/16 false
ends 2 "longer than 0" --time 0s false
ends 1 "exited with status 1" --time 1us false
"$program" test --shard 600/700 false 2>&1 | grep passed >/dev/null && fail "a shard beyond the default seeds passed"
ends 2 "cannot start ./nothing" ./nothing
# A server that cannot start for lack of file descriptors is not to blame.
(
    ulimit -n 22
    ends 2 "try fewer --jobs" -- sh -c 'while read -r line; do echo "$0"; done' "{$follower}"
    exit "$failures"
) || fail "too few file descriptors"
ends 2 "elections, log, persistence or snapshots" --stage votes cat
printf '# test-plan: log 1 3 udp\n# step: 1 wait 4\n' >damaged.raft
ends 2 "line 2 of the saved run" --replay damaged.raft cat
printf '# format: 2\n# test-plan: log 1 3 udp\n' >later.raft
ends 2 "has format 2" --replay later.raft cat
ends 1 "exited with status 3" -- sh -c 'exit 3'
ends 1 "| last words" -- sh -c 'printf "last words \377\"\n" >&2'
ends 1 "longer than 100 kB" cat /dev/zero
ends 1 'unknown field "type"' cat
answering "print debug output to standard error" hello
answering "is not a JSON object" "{\"keep\":$(printf '[%.0s' {1..30000})$(printf ']%.0s' {1..30000})}"
answering "several lines" "{$follower}"$'\n'"{$follower}"
answering '"role" must be' '{"role":"Leader","term":1}'
answering '"term" must be a whole number' '{"role":"leader","term":-1}'
answering '"to" must be one of its peers' "{$follower,\"send\":[{\"type\":\"Hi\",\"to\":7}]}"
answering '"voteGranted" must be' "{$follower,\"send\":[{\"type\":\"RequestVoteReply\",\"to\":2,\"term\":0}]}"
answering 'dummy entry' "{$follower,\"keep\":{\"log\":[{\"term\":0}]}}"
answering 'applies index 2 after index 0' "{$follower,\"apply\":[{\"index\":2}]}"
answering 'not in its persisted log' "{$follower,\"apply\":[{\"index\":1}]}"
answering 'no state machine had' \
    "{$follower,\"keep\":{\"log\":[],\"snapshot\":{\"lastIncludedIndex\":999999999,\"lastIncludedTerm\":1,\"data\":\"\"}}}"
answering 'both elected in term 1' '{"role":"leader","term":1}'
answering 'No winner' '{"role":"candidate","term":1}'
# A failure says when the limit on deliveries has held messages back, and only then.
"$program" test --jobs 1 --seeds 1 -- sh -c 'while read -r line; do echo "$0"; done' "{$follower}" |
    grep -q "still waiting" && fail "no message was waiting"
printf '# test-plan: elections 1 3 udp\n# step: 1 recover 0\n' >recovery.raft
"$program" test --replay recovery.raft -- python3 -uc '
import json, sys
for line in map(json.loads, sys.stdin):
    peer = line["peers"][0] if line["type"] == "start" else peer
    count = 13 if line["type"] == "tick" else 0
    print(json.dumps({"role": "follower", "term": 0, "send": [{"type": "Hi", "to": peer}] * count}))' >said 2>&1
grep -q "at most 36 messages per tick, and 750 were still waiting" said || fail "a backlog: $(tail -n 3 said)"
ends 1 "| by name" -- sh -c 'echo by name >/dev/stderr'
ends 2 "udp or tcp" --network ip cat
for plan in 'log 1 3 ip' $'log 1 3 udp\n# step: 1 recover 1 2 3' $'log 1 3 udp\n# step: 1 recover 4'; do
    echo "# test-plan: $plan" >damaged.raft
    ends 2 "of the saved run is damaged" --replay damaged.raft cat
done

# The cause of a server's death is the real one, even if a descendant keeps its pipes open.
ends 1 "by signal 11 (SIGSEGV)" -- sh -c 'kill -SEGV $$'
ends 1 "by signal 9 (SIGKILL)" -- sh -c 'sleep 100 & kill -KILL $$'
ends 1 "exited with status 3" -- sh -c 'sleep 100 & exit 3'
ends 1 "exited with status 4" -- sh -c 'exec >&- 2>&-; sleep 0.05; exit 4'
ends 1 "exited with status 0" -- sh -c 'sleep 100 & printf "{"'
ends 1 "status 134, which is how a shell reports signal 6 (SIGABRT)" -- sh -c 'sh -c "kill -ABRT \$\$"; exit'
ends 1 "closed its standard output" -- sh -c 'exec sleep 100 >&-'
if [ -n "${RAFTARIUM_FULL:-}" ]; then
    ends 1 "and flush it" sleep 100
    ends 1 "with a newline" -- sh -c 'printf "{}"; sleep 100'
fi

# Ctrl+C does not wait for a server that hangs, and kills the server's children too.
timeout --preserve-status -k 5 -s INT 1 \
    "$program" test --jobs 2 -- sh -c 'sleep 100 & echo $! >>pids; wait' >said 2>&1
[ $? = 130 ] && grep -q interrupted said || fail "Ctrl+C: $(cat said)"
sleep 0.2
# So does a reader that closes the pipe.
"$program" test --jobs 2 --failures 0 --seeds 1..200 --out-dir piped -- \
    sh -c 'sleep 100 & echo $! >>pids; sleep 0.0$(($$ % 3)); echo no' 2>/dev/null | true
sleep 0.2
running() { while read -r pid; do ! grep -qs '^State:.[RSD]' "/proc/$pid/status" || echo "$pid"; done <pids; }
[ -z "$(running)" ] || fail "processes are left: $(running)"

# So does the death of the tester, even for a grandchild that has left the server's process group or
# has cleared its environment.
ulimit -c 0
set -m  # Gives each job a process group, and does not make it ignore SIGQUIT.
for signal in QUIT KILL SEGV; do
    : >pids
    "$program" test --jobs 1 -- sh -c 'env -i sleep 100 & a=$!; setsid sleep 100 & printf "%s\n" $$ $a $! >pids; wait' >said 2>&1 &
    for _ in {1..300}; do [ -s pids ] || sleep 0.1; done
    [ "$(running | wc -l)" = 3 ] || fail "the server did not start: $(cat said)"
    kill -s "$signal" -- -$!
    wait $! 2>/dev/null
    for _ in {1..100}; do [ -z "$(running)" ] && break || sleep 0.1; done
    [ -z "$(running)" ] || fail "after SIG$signal, processes are left: $(running)"
done

exit $((failures > 0))
