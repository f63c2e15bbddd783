#!/bin/bash
# Tests `raftarium experiment`: its table, its output files and its usage errors.
. tests/app/program.sh
cd "$folder" || exit 1

for kind in svg pdf csv; do
    "$program" experiment figure-16 runs 10 -o "a.$kind" >table || fail "no $kind"
done
grep -q "Diego Ongaro" table && grep -q "Diego Ongaro" a.svg || fail "the data's author is not named"
[ "$(head -c 4 a.pdf)" = %PDF ] || fail "a.pdf is no PDF"
[ "$(awk -F, 'NF == 5' a.csv | wc -l)" = 102 ] || fail "a.csv lacks a head, 10 times 10 runs and a long one"

worst=$("$program" experiment failover runs 50 --csv -o worst.raft | awk -F, 'END {printf "%.0f", $4}')
"$program" run worst.raft | grep "without a leader: $worst ms" >/dev/null || fail "worst.raft is not $worst ms"
for runs in 1 2 4 5; do
    table=$("$program" experiment commit-latency runs $runs | awk -v runs=$runs '$1 == runs { print $2 }')
    median=$("$program" experiment commit-latency runs $runs --csv | python3 -c '
import csv, statistics, sys
print(f"{statistics.median(float(row[3]) for row in list(csv.reader(sys.stdin))[1:]):.3g}")')
    [ "${table%.0}" = "$median" ] || fail "$runs runs: the table has the median $table, the CSV $median"
done
echo "experiment commit-latency latency 1ms runs 2" | "$program" drive |
    grep -qF '"values":[4000.0,4000.0]' || fail "drive does not answer"

for wrong in "nonsense" "failover loss" "failover -o a.gif" "failover -o none/a.csv" "--window --csv"; do
    # shellcheck disable=SC2086  # Several words.
    "$program" experiment $wrong >table 2>said
    [ $? = 2 ] && [ "$(wc -l <said)" = 1 ] && [ ! -s table ] || fail "$wrong: $(cat said)"
done
[ "$failures" = 0 ]
