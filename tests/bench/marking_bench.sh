#!/bin/bash
# Times the marking of 12, 120 and 1,200 submissions, as saved runs and as links.
#
# Usage: tests/bench/marking_bench.sh PROGRAM
#
# Each submission solves Figure 6 after a different wait of up to a minute of virtual time, so that
# no two runs are alike.
set -euo pipefail
export LC_ALL=C TIMEFORMAT='%R s'
program=$(realpath "$1")
solution=$(realpath tests/app/cli/submissions/figure-6-mouse-play.raft)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
for i in $(seq -w 1200); do
    # The first write follows the election, so the wait is full of heartbeats.
    sed "0,/^put /s//run $((10#$i * 24989 % 60000 + 1))ms\n&/" "$solution" >"$i.raft"
    actions=$(sed '1,/^hold election timers/d; s/ /+/g; s/{/%7B/g; s/}/%7D/g' "$i.raft" | paste -sd ';')
    echo "#challenge-figure-6&do=$actions" >"$i.txt"
done
for extension in raft txt; do
    files=(*."$extension")
    for count in 12 120 1200; do
        printf '%s .%s files: ' "$count" "$extension"
        time "$program" run challenge-figure-6 "${files[@]:0:count}" >verdicts || true
        echo "  solved: $(grep -c ': solved' verdicts)"
    done
done
