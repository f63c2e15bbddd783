#!/bin/bash
# Tests that the same script and seed produce identical events.
#
# Runs every built-in scenario twice under three seeds. tests/determinism compares compilers.
set -euo pipefail
export LC_ALL=C  # The test compares English output.
program=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

failures=0
for script in assets/scenarios/*.raft; do
    for seed in 1 42 4711; do
        # With another seed an `expect` may fail, but the events must still agree.
        "$program" run "$script" --json --seed "$seed" >"$folder/once" 2>/dev/null || true
        "$program" run "$script" --json --seed "$seed" >"$folder/twice" 2>/dev/null || true
        if ! cmp -s "$folder/once" "$folder/twice" || [ ! -s "$folder/once" ]; then
            echo "$script with seed $seed is not the same twice, or is empty"
            failures=$((failures + 1))
        fi
    done
done
exit $((failures > 0))
