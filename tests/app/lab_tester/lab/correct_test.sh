#!/bin/bash
# Tests that `raftarium test` passes correct lab solutions, repeatably, and leaves their folder alone.
#
# With RAFTARIUM_FULL=1, it makes 10,000 runs, and tries every year's layout and every harmless variant.
set -uo pipefail
. "$(dirname "$0")/common.sh"
seeds=10 years="2021 2026" harmless=oversleeps
if is_full; then seeds=2500 years=$(seq 2021 2026) harmless=$(variants harmless | cut -d'|' -f1); fi

# passes ARGUMENT... : all four stages pass, without any warning.
passes() {
    run_test "$@"
    [ "$? $(grep -c ': passed' said) $(wc -l <said)" = "0 4 5" ] || fail "${RAFT_BUG:-} $*: $(cat said)"
}

passes --seeds "1..$seeds" "$lab"
says 'snapshots: passed\. Runs [0-9,]+, leaders [1-9][0-9,]*, commits [1-9][0-9,]*, crashes [1-9]'
for variant in $harmless; do RAFT_BUG=$variant passes --seeds "1..$((2 + seeds / 100))" "$lab"; done

for year in $years; do
    "$tests/make_layout" "$year" "lab of $year" >/dev/null
    before=$(find "lab of $year" -printf '%p %s %T@\n')
    passes --seeds 1..3 "lab of $year"
    [ "$before" = "$(find "lab of $year" -printf '%p %s %T@\n')" ] || fail "the folder of $year has changed"
done

# The same seeds give the same runs, however they are divided.
counts() {
    "$program" test --json --stage snapshots --seeds 1..8 "$@" "$lab" | grep -oE '"(inputs|milliseconds)":[0-9]+'
}
sum() { awk -F: '{ sums[$1] += $2 } END { print sums["\"inputs\""], sums["\"milliseconds\""] }'; }
whole=$(counts --jobs 2 | sum)
[[ $whole == [1-9]* && $whole == "$({ counts --shard 0/2 && counts --shard 1/2; } | sum)" ]] || fail "the shards differ from $whole"

# A solution may use the lab's tester, call its Annotate, read standard input and write a log file.
package=$("$tests/make_layout" 2025 habits)
cat >"$package/server.go" <<'END'
package raft

type rfsrv struct{}

const SnapShotInterval = 10
END
cat >"$package/../tester1/annotation.go" <<'END'
package tester

func Annotate(tag, desp, details string) { panic("the lab's tester is not running") }
END
cat >"$package/habits.go" <<'END'
package raft

import ("fmt"; "log"; "os"; "6.5840/tester1")

func init() {
	tester.Annotate("interval", fmt.Sprint(SnapShotInterval), "")
	fmt.Scanln()
	if _, err := os.OpenFile("logs/raft.log", os.O_CREATE|os.O_EXCL, 0o600); err != nil {
		log.Fatal(err)
	}
}
END
mkdir "$package/logs"
mkdir "$TMPDIR/raftarium-lab-1" # As SIGKILL leaves it.
touch -d '2 days ago' "$TMPDIR"/raftarium-lab-1{/overlay.json,}
run_test --stage elections --seeds 1..2 "$package" || fail "with the lab's tester: $(cat said)"

[ -z "$(ls "$TMPDIR")" ] || fail "temporary files remain: $(ls "$TMPDIR")"
exit $((failures > 0))
