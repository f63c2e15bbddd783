#!/bin/bash
# Tests that the shards of a run together give the same result as the unsharded run.
set -uo pipefail
. tests/app/program.sh
shards() { for shard in 1 2 3; do "$program" "$@" --shard $shard/3; done; }
inputs() { grep -oE '"inputs":[0-9]+' | awk -F: '{ sum += $2 } END { print sum }'; }

call=(test --stage elections --seeds 1..7 --servers 3 --jobs 1 --json python3 tests/app/blackbox/small_raft.py)
whole=$("$program" "${call[@]}" | inputs)
[ "$whole" -gt 0 ] && [ "$(shards "${call[@]}" | inputs)" = "$whole" ] || fail "the shards of raftarium test do not add up"

# A time limit that leaves seeds unrun is part of the verdict.
timed() { "$program" test --stage elections --jobs 1 --time 1us "$@" python3 tests/app/blackbox/small_raft.py; }
timed --seeds 1..2 | grep '^Not checked: the remaining seeds' >/dev/null || fail "the time limit is silent"
timed --seeds 1..2 --json | grep '"out_of_time":true' >/dev/null || fail "the time limit is not in the JSON"
timed --seeds 1..1 --json | grep '"out_of_time":false' >/dev/null || fail "all seeds were run"

"$program" experiment failover runs 20 --csv >"$folder/whole" || fail "no experiment"
diff <(shards experiment failover runs 20 | sort) <(sort "$folder/whole") || fail "experiment"
"$program" experiment figure-16 runs 30 --csv >"$folder/whole"
diff <(shards experiment figure-16 runs 30 | sort) <(sort "$folder/whole") || fail "figure-16"
"$program" experiment figure-16 runs 30 --shard 4/4 2>/dev/null
[ $? = 2 ] || fail "a shard without a run of the longest curve"
"$program" experiment failover runs 20 --shard 21/21 2>/dev/null
[ $? = 2 ] || fail "a shard without a run"

exit $((failures > 0))
