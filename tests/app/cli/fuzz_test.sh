#!/bin/bash
# Tests the exit codes, JSON output, shards and failure scripts of `raftarium fuzz`.
#
# 0: nothing found. 1: found. 2: usage error. A failure's script must fail again. Uses a few seeds
# of the correct protocol, then an injected bug that nearly every seed exposes.
set -uo pipefail
. tests/app/program.sh

# expect CODE WORDS... : the call ends with the code; a wrong one says one line on standard error.
expect() {
    local code=$1
    shift
    "$program" fuzz "$@" >"$folder/out" 2>"$folder/err" </dev/null
    local got=$?
    [ "$got" = "$code" ] || fail "fuzz $*: ended with $got instead of $code: $(cat "$folder/err")"
    if [ "$code" = 2 ] && [ "$(wc -l <"$folder/err")" != 1 ]; then
        fail "fuzz $*: said more or less than one sentence: $(cat "$folder/err")"
    fi
}

expect 0 --seeds 1..60 --jobs 2
grep -q '^60 runs, .*: nothing found$' "$folder/out" || fail "no summary: $(cat "$folder/out")"
expect 0 --seeds 7 --servers 5
expect 0 --seeds 18446744073709551600..18446744073709551610 --jobs 3
expect 0 --time 300ms --jobs 1

# Entries applied as soon as they are appended: the script shows it, and is short.
expect 1 --seeds 1..500 --break apply-when-appended --out-dir "$folder/found"
script=$(find "$folder/found" -name '*.raft' | head -n 1)
[ -n "$script" ] || fail "no script was written"
lines=$(grep -Evc '^(#|set |drop )' "$script")
[ "$lines" -le 20 ] || fail "the script has $lines lines besides settings and lost messages"
tail -n 1 "$script" | grep '^expect violation ' >/dev/null || fail "the script does not end by expecting"
"$program" run "$script" >"$folder/out" 2>&1 ||
    fail "the script does not fail: $(cat "$folder/out")"
expect 1 --seeds 1..500 --break apply-when-appended --json --failures 2
[ "$(grep -c '"kind":"failure"' "$folder/out")" = 2 ] || fail "not two failures"
tail -n 1 "$folder/out" | grep '"kind":"summary"' >/dev/null || fail "no summary in JSON"

# Each verdict of the search, and the timed runs that --set selects.
expect 1 --break commit-unanimously --time 2s
grep -q '^# Can stall' "$folder/out" || fail "no stall: $(cat "$folder/out")"
expect 1 --break ignore-heartbeats
[ "$(grep -c 'This run of' "$folder/out")" = 1 ] || fail "not one run: $(cat "$folder/out")"
expect 0 --break send-one-entry --time 300ms
tr '\n' ' ' <"$folder/out" | grep '^No problem found.*not a proof' >/dev/null ||
    fail "no verdict: $(cat "$folder/out")"
expect 1 --break apply-when-appended --set noop=on
grep -q ' events, ' "$folder/err" || fail "--set did not select the timed runs: $(cat "$folder/err")"
cp "$folder/out" "$folder/printed.raft"
"$program" run "$folder/printed.raft" | grep '^Violated: State Machine Safety' >/dev/null ||
    fail "the printed script does not show the violation of the changed rule"
expect 0 --break vote-for-all --servers 1 --seeds 1..20

# A stall shows again in its replay, but not once its cause is gone.
expect 1 --break last-term-and-length --set noop=on --seeds 47
grep -q '^1 run, ' "$folder/err" || fail "not one run: $(cat "$folder/err")"
"$program" run - <"$folder/out" | grep '^The run ends in a stall. Why is there no leader' >/dev/null ||
    fail "the replay does not end in the stall"
sed '/^expect /d; /^break /d' "$folder/out" | "$program" run - 2>/dev/null |
    tail -n 1 | grep '^All safety' >/dev/null || fail "the replay stalls without the changed rule"
expect 1 --break commit-unanimously
"$program" run - <"$folder/out" | sed -n '/^The run ends in a stall/,$p' | grep -F '[ ] 3 of {S1 S2 S3} must acknowledge' >/dev/null ||
    fail "the verdict does not say what blocks the commit"
"$program" run - --json <"$folder/out" | grep '"because":"obstacles".*"kind":"too-few-replicas"' >/dev/null ||
    fail "the JSON does not say what blocks the commit"
# The simulator does not watch for this kind of stall, so the script asks about it.
expect 1 --set apply=manual --servers 1 --seeds 8
"$program" run - <"$folder/out" | grep '^The option apply is set to manual' >/dev/null ||
    fail "the replay does not show what the fuzzer waited for"
"$program" run - <"$folder/out" | tail -n 1 | grep '^The run ends with an unmet goal. Why has S1 not applied' >/dev/null ||
    fail "the replay does not end with what the fuzzer waited for"

# The failures and their order do not depend on the number of threads.
for jobs in 1 4; do
    expect 1 --break vote-for-all --seeds 1..8 --failures 5 --jobs $jobs --json
    sed 's/"seconds":[^,]*,//' "$folder/out" >"$folder/jobs-$jobs"
done
cmp -s "$folder/jobs-1" "$folder/jobs-4" || fail "--jobs changes the result"

# A verdict never rests on zero runs.
expect 2 --time 0s
expect 2 --seeds 1..3 --shard 7/16
expect 2 --shard 20000/30000
expect 0 --time 1us --jobs 2
grep -q '^[1-9]' "$folder/out" || fail "no run was made: $(cat "$folder/out")"

# A crash of the program names its seed, and the command that repeats it.
(ulimit -c 0 && timeout --foreground -s ABRT 1 "$program" fuzz --time 20s --jobs 1 --servers 3) 2>"$folder/err"
grep -q 'crashed while running seed [1-9]' "$folder/err" || fail "a crash: $(cat "$folder/err")"
grep -q 'To get its script: raftarium fuzz --servers 3 --seeds [1-9]' "$folder/err" || fail "a crash gives no command"

expect 2 --seeds 9..1
expect 2 --seeds many
expect 2 --shard 5
expect 2 --shard 4/3
expect 2 --shard 1/0
expect 2 --jobs some
expect 2 --time soon
expect 2 --servers 0
expect 2 --break G99
expect 2 --no-such-flag
expect 2 --out-dir /dev/null/folder
exit $((failures > 0))
