#!/bin/bash
# Tests that the flags that `raftarium test` shares with other subcommands follow their conventions.
set -uo pipefail
. tests/app/cli/keeps.sh
. "$(dirname "$0")/common.sh"

ends 2 'test needs your lab folder'
ends 2 'elections, log, persistence or snapshots' --stage votes "$lab"

# ---- A verdict never rests on zero runs, and says if the time limit left seeds unrun ----

ends 2 'gets none of the seeds 1\.\.1' --seeds 1 --shard 7/16 "$lab"
ends 2 'gets none of the seeds 1\.\.500' --shard 600/700 "$lab"
ends 2 'longer than 0' --time 0s "$lab"
timed=(--stage elections --time 1us "$lab")
RAFT_BUG=does-nothing ends 1 '^FAILED' "${timed[@]}"
ends 0 '^Not checked: the remaining seeds' --seeds 1..2 "${timed[@]}"
ends 0 '"out_of_time":true' --seeds 1..2 --json "${timed[@]}"
ends 0 '"out_of_time":false' --seeds 1..1 --json "${timed[@]}"

# ---- Output ----

export RAFT_BUG=does-nothing
failing=(--seed 1 "$lab")
mkdir kept && cd kept || exit 1
echo "an earlier result" >a.raft
keeps 2 test --seed 1 missing -o a.raft
keeps 2 test --replay missing.raft "$lab" -o a.raft
keeps 2 test "${failing[@]}" --no-such-flag -o a.raft
keeps 2 test "${failing[@]}" -o /dev/full
problems=$(trap '' XFSZ && ulimit -f 0 && keeps 2 test "${failing[@]}" -o a.raft)
[ -z "$problems" ] || fail "after a failed write: $problems"

"$program" test "${failing[@]}" -o a.raft >/dev/null
grep -qx '# format: 1' a.raft || fail "-o wrote no file that states its format"
"$program" test "${failing[@]}" -o - >printed 2>/dev/null
cmp -s printed a.raft && [ ! -e ./- ] || fail "-o - differs"
"$program" test "${failing[@]}" --out-dir failures >/dev/null
cmp -s failures/test-elections-1.raft a.raft || fail "--out-dir differs"

# A replay must not replace the failure that it repeats.
echo '# My notes' >>failures/test-elections-1.raft
keeps 2 test --replay failures/test-elections-1.raft --out-dir failures "$lab"

# ---- Equivalent commands ----

untimed() { "$program" test --json "$@" "$lab" | sed -E 's/"seconds":[0-9.e-]+/"seconds":0/'; }
untimed --seed 3 >json
[ -s json ] && python3 -m json.tool --json-lines <json >/dev/null || fail "--json printed $(cat json)"
[ "$(untimed --seeds 3..3)" = "$(cat json)" ] || fail "--seed 3 and --seeds 3..3 differ"
replayed=$(untimed --replay a.raft)
[[ -n $replayed && $replayed == "$(untimed --replay - <a.raft)" ]] || fail "--replay - differs"
exit $((failures > 0))
