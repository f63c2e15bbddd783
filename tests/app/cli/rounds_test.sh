#!/bin/bash
# Tests `run --rounds`: its lines, its limits and its exit status.
set -uo pipefail
. tests/app/program.sh

# rounds SCRIPT [OPTIONS] : lists the rounds of SCRIPT, whose lines are separated by ";".
rounds() { tr ';' '\n' <<<"$1" | "$program" run - --rounds "${@:2}" >"$folder/out" 2>&1; }
has() { grep -q -- "$1" "$folder/out" || fail "no \"$1\" in: $(head -n 40 "$folder/out")"; }

rounds 'set latency 7ms;timeout S1;run until leader;say "Look." zh "看。";run 10s' || fail "failed"
has '^3\. 14.0 ms (+7.0 ms)$'
has '^    S1 was elected'
has '^    Look\.$'
has '^    S1 is the leader of term 1\.$'
has '^--- further idle rounds like this one: 3.$'
[ "$(wc -l <"$folder/out")" -lt 30 ] || fail "idle rounds were listed one by one"

rounds 'timeout S1;run until leader;say "Look." zh "看。"' --lang zh
has '^    看。$'
has '领导者'

rounds 'timeout S1;run 50ms;goto 10ms;crash S2;cluster 3;crash S3'
has '^--- back at 10'
has '^--- new cluster$'
has '^    S3 crashed'

# What a script sets before anything happens is the initial state.
rounds 'cluster 3;break vote-for-all;latency S1 S2 3ms;given S1 log [1];clock S1 2;timer S2 9ms;run 9ms'
has '^1\. 9.0 ms'
rounds 'cluster 3;crash S3;loss S1 S2 1%;fsync S1 1ms;timer S2 9ms;run 9ms'
has '^2\. 9.0 ms'
for script in 'cluster 3' $'seed 2\ncluster 3'; do
    "$program" run - --json <<<"$script" >"$folder/out"
    has '"server":"S3"'
    ! grep -q '"server":"S[45]"' "$folder/out" || fail "\"$script\" has events of S4 or S5"
done

rounds 'cluster 2;run 3600s;expect leader S1;expect leader S2'
[ $? = 1 ] || fail "an expectation beyond the list was not checked"
has '^--- only the first 10,\?000 rounds'

rounds 'run 1ms' --json
[ $? = 2 ] || fail "--json was accepted"
exit $((failures > 0))
