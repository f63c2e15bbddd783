#!/bin/bash
# Tests exit codes, and that a usage error prints one line on standard error.
#
# 0: success. 1: a failed expectation. 2: an invalid flag, file or script.
set -uo pipefail
. tests/app/program.sh

# expect CODE ARGUMENT... : checks the exit status, and that an error is exactly one line.
expect() {
    local code=$1
    shift
    "$program" "$@" >"$folder/out" 2>"$folder/err" </dev/null
    local got=$?
    local lines
    lines=$(wc -l <"$folder/err")
    if [ "$got" != "$code" ] || { [ "$code" != 0 ] && [ "$lines" != 1 ]; }; then
        echo "raftarium $*: ended with $got instead of $code, and said:"
        cat "$folder/err"
        failures=$((failures + 1))
    fi
}

printf 'run until leader\nexpect leader\n' >"$folder/good.raft"
printf '%s\n' 'timeout S1' 'timeout S3' 'run 3ms' \
    'inject RequestVoteReply S'{2,4}' -> S'{1,3}' term=1 granted=true' 'deliver all' >"$folder/unsafe.raft"
printf 'run 10ms\nexpect leader\n' >"$folder/fails.raft"
printf 'run 10ms\nexpct leader\n' >"$folder/wrong.raft"

expect 0 --help
expect 0 --version
expect 0 list
expect 0 list --json
expect 0 list split brain
expect 1 list xyzzy
expect 0 drive
expect 0 run first-election
verdict() { grep -qx "$1" "$folder/out" || { echo "no verdict: $1"; failures=1; }; }
verdict 'All safety properties hold in this run.'
expect 0 run "$folder/unsafe.raft"
verdict 'Violated: Election Safety.'
verdict 'Hold in this run: Leader Append-Only, .*'
printf 'cluster 3\nrun 10ms\n' | cat "$folder/unsafe.raft" - >"$folder/two.raft"
expect 0 run "$folder/two.raft"
verdict 'Violated: Election Safety.'
expect 0 run "$folder/good.raft" --json
expect 1 run "$folder/fails.raft"
verdict 'No violation so far, but the script stopped early.'
grep -q 'line 2: expected "leader"' "$folder/err" || { echo "no line number"; failures=1; }
expect 2 run "$folder/wrong.raft"
grep -q 'line 2, column 1' "$folder/err" || { echo "no column"; failures=1; }
[ -s "$folder/out" ] && { echo "a wrong script was started"; failures=1; }
grep -q -- '--partial' "$folder/err" || { echo "no word of the good part"; failures=1; }
"$program" run "$folder/wrong.raft" --partial >/dev/null 2>"$folder/err" ||
    { echo "the good part was not played"; failures=1; }
grep -q 'line 2, column 1' "$folder/err" || { echo "the damage was not told"; failures=1; }
: >"$folder/empty.raft"
printf 'run 1ms\n\0\n' >"$folder/bytes.raft"
expect 2 run "$folder/empty.raft"
expect 2 run "$folder/bytes.raft"
expect 2 run "$folder"
expect 2 run "$folder/none.raft"
expect 2 run
expect 2 --no-such-flag
expect 2 no-such-scenario
expect 2 render first-election -o "$folder/x.bmp"
expect 2 render first-election -o "$folder/no/such/folder/x.png"
expect 2 render first-election -o "$folder/x.png" --select S9
expect 2 render lesson-01-leader-election -o "$folder/x.png" --page 999
grep -q 'the last page of .* is [0-9]' "$folder/err" || { echo "no word of how many pages there are"; failures=1; }
expect 2 render first-election -o "$folder/x.png" --page 0

# An output file replaces only a file of the same kind.
echo "what to say tomorrow" >"$folder/notes"
expect 2 explore --break vote-for-all -o "$folder/notes"
grep -q tomorrow "$folder/notes" || { echo "the notes are lost"; failures=1; }

# `export` copies every built-in script as it is written, and replaces no file.
for script in assets/scenarios/*.raft; do
    name=$(basename "$script" .raft)
    expect 0 export "$name" -o "$folder/copy-of-$name.raft"
    cmp "$script" "$folder/copy-of-$name.raft" || failures=1
done
cp "$folder/good.raft" "$folder/read.raft"
for output in read.raft copy-of-first-election.raft notes; do
    sum=$(cksum <"$folder/$output")
    expect 2 export "$folder/read.raft" -o "$folder/$output"
    grep -q 'already exists' "$folder/err" || { echo "$output: no word of the file"; failures=1; }
    [ "$(cksum <"$folder/$output")" = "$sum" ] || { echo "export has changed $output"; failures=1; }
done
expect 0 export "$folder/good.raft" -o -
cmp "$folder/good.raft" "$folder/out" || { echo "- is not standard output"; failures=1; }
expect 2 export '#figure-8&at=100ms'  # A replay up to there would lack the rest.
exit $((failures > 0))
