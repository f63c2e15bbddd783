#!/bin/bash
# Tests the shards of `fuzz` under GNU parallel, as in docs/verification.md.
set -uo pipefail
. tests/app/program.sh
require parallel jq
export PARALLEL_HOME=$folder/parallel
summaries() { jq -sc "map(select(.kind == \"summary\")) | $1"; }
totals() { summaries '[map(.seeds_run), map(.runs), map(.events)] | map(add)'; }

flags=(fuzz --seeds 5..35 --servers 3 --set prevote=on --json)
parallel "$program" "${flags[@]}" --shard {}/4 ::: 1 2 3 4 >"$folder/parts" || fail "a shard failed"
[ "$(totals <"$folder/parts")" = "$("$program" "${flags[@]}" | totals)" ] ||
    fail "the shards differ from the whole run"
[ "$(summaries 'map(.shard) | sort' <"$folder/parts")" = '["1/4","2/4","3/4","4/4"]' ] ||
    fail "the shards are misnamed"
[ "$(summaries 'map([.seeds, .options, .seeds_left]) | unique' <"$folder/parts")" = \
    '[["5..35","--servers 3 --set prevote=on",0]]' ] || fail "the summaries: $(cat "$folder/parts")"
"$program" fuzz --seeds 1..5 --shard 2/2 | grep -F "Shard 2/2 of the seeds 1..5: 2 run, 0 left." ||
    fail "the text does not name its shard"

# A scheduler stops a job with SIGTERM.
timeout --preserve-status 2 "$program" fuzz --seeds 1..100000000 --shard 1/2 --jobs 1 --json \
    >"$folder/stopped"
[ $? = 130 ] || fail "a stopped shard does not fail"
[ "$(summaries '.[0] | .seeds_run + .seeds_left' <"$folder/stopped")" = 50000000 ] ||
    fail "the counts do not add up: $(cat "$folder/stopped")"
# With --break, a seed is a search, which does not count if it is cut short.
[ "$("$program" fuzz --break silent-rejection --time 1us --json | summaries '.[0].seeds_run')" = 0 ] ||
    fail "an unfinished search counts"

exit $((failures > 0))
