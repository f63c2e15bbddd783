#!/bin/bash
# Tests that `raftarium test` passes a correct Raft, fails a buggy one and names the broken rule.
#
# Runs small_raft.py with one bug at a time, starting from the first seed.
set -uo pipefail
. tests/app/program.sh
raft=("$(python3 -c 'import sys; print(sys.executable)')" -S "$PWD/tests/app/blackbox/small_raft.py")
cd "$folder" || exit 1
run_test() { "$program" test --jobs 1 "$@" >said 2>&1; }
says() { grep -q -- "$1" said || fail "it does not say '$1': $(cat said)"; }

run_test --seeds 1..6 -- "${raft[@]}" && [ "$(grep -c passed said) $(wc -l <said)" = "4 5" ] || fail "a correct server: $(cat said)"
says '^Not checked: '

# finds BUG STAGE MOST_STEPS TEXT
finds() {
    run_test --stage "$2" --seeds 1..200 --out-dir "$1" -- "${raft[@]}" "$1"
    [ $? = 1 ] || fail "$1 was not found"
    says "$4"
    says "gave the same replies"
    [ "$(grep -c '^# step' "$1"/*.raft)" -le "$3" ] || fail "$1 takes more than $3 steps"
    local verdict detail
    verdict=$(grep ^FAILED said)
    run_test --replay "$1"/*.raft -- "${raft[@]}" "$1"
    says "$verdict"
    run_test --replay "$1"/*.raft -- "${raft[@]}" || fail "$1, fixed: $(cat said)"
    # The simulator's monitor finds the same violation in the replay file.
    "$program" run "$1"/*.raft 2>&1 | grep -v FAILED >said
    detail=${verdict#*: }
    [[ ! $verdict =~ Safety|Completeness|Matching ]] || says "${detail%.}"
}
finds heartbeat log 20 '(§5.3): An AppendEntries of the current term'
finds truncate log 20 '(§5.3): A follower deletes entries only'
finds length log 20 '(§5.4.1): A server votes only for a log'
finds old-term log 30 '(§5.4.2): A leader commits by counting'
finds old-reply elections 15 '(§5.2): A candidate wins'
finds vote-lost persistence 12 'has not persisted the vote'

# The report mentions a shrunk cluster, and does not repeat a failed election.
run_test --stage elections --seeds 1 --servers 5 --out-dir five -- "${raft[@]}" same-timeout
says 'shrunk from 5 servers to 3'
says 'Candidates reach term [0-9]*, and none wins'
[ "$(grep -c 'voteGranted' said)" -le 6 ] || fail "the election is repeated: $(cat said)"

if [ -n "${RAFTARIUM_FULL:-}" ]; then
    finds match log 20 '(§5.3): A leader commits only entries that a majority'
    finds old-snapshot snapshots 20 'went back to a snapshot'
    finds same-timeout elections 1 'No winner'
fi

"$program" run --all length/*.raft >said
says 'AppendEntriesReply #'

run_test --stage elections --out-dir unseeded -- "${raft[@]}" old-reply unseeded
says "recorded as it happened"

# A crash is the end of a process: the first ones of a run, and all in a replay.
run_test --stage persistence --seeds 1..3 --servers 3 -- sh -c 'echo $$ >>pids; exec "$@"' sh "${raft[@]}"
[ "$(wc -l <pids)" -gt 3 ] || fail "nothing crashed"
{ echo '# test-plan: persistence 1 1 udp' && printf '# step: %d crash 1\n' 1 2 3 4 5; } >crashes.raft
run_test --replay crashes.raft -- sh -c 'echo $$ >>replayed; exec "$@"' sh "${raft[@]}"
[ "$(wc -l <replayed)" = 6 ] || fail "five crashes took $(wc -l <replayed) processes"
for pid in $(cat pids); do [ ! -d "/proc/$pid" ] || fail "process $pid is left"; done

exit $((failures > 0))
