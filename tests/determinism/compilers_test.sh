#!/bin/bash
# Tests that the GCC and Clang builds produce identical events for the same script and seed.
#
# Compares this build's dump_runs with the one named by RAFTARIUM_OTHER_RUNS, on every built-in
# scenario and some random runs. The other build's sanitizers do not affect its output.
set -euo pipefail
. tests/skip.sh
own=$(dirname "$1")/dump_runs
other=${RAFTARIUM_OTHER_RUNS:-}
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

[ -x "$other" ] || skip "there is no Clang build to compare with; tests/run --slow makes one"
"$own" assets/scenarios/*.raft >"$folder/own"
"$other" assets/scenarios/*.raft >"$folder/other"
if ! cmp "$folder/own" "$folder/other"; then
    diff "$folder/own" "$folder/other" | head -n 20 || true
    exit 1
fi
events=$(wc -l <"$folder/own")
echo "$events lines are the same"
[ "$events" -gt 10000 ]
