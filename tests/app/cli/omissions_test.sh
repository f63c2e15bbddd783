#!/bin/bash
# Tests that captions, verdicts and figures of the command line do not mislead by what they omit.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1

# output 'COMMAND; ...' ARGUMENT... : runs the program on a script of these commands.
output() {
    tr ';' '\n' <<<"$1" >a.raft
    "$program" "$2" a.raft "${@:3}" 2>&1
}
# has TEXT ARGUMENTS_OF_OUTPUT... and its opposite
has() { [[ $(output "${@:2}") == *"$1"* ]] || fail "expected \"$1\" from: ${*:2}"; }
lacks() { [[ $(output "${@:2}") != *"$1"* ]] || fail "did not expect \"$1\" from: ${*:2}"; }

led='cluster 3; timeout S1; run 50ms'
has 'wait behind it' "$led; heartbeat S1; delay S1 -> S2 1s; run 5ms" run
has 'wait behind it' "$led; heartbeat S1; delay S1 -> S2 1s; run 5ms" run --rounds
lacks 'wait behind it' "$led; set reorder on; heartbeat S1; delay S1 -> S2 1s; run 5ms" run
has 'could pass' "$led; heartbeat S1; delay S1 -> S2 1s reorder; run 5ms" run
has 'This was the delayed message' "$led; heartbeat S1; delay S1 -> S2 1s reorder; run 2s" run --rounds
lacks 'will not arrive' "$led; heartbeat S1; delay S1 -> S2 5s reorder; crash S3;
    hold AppendEntriesReply; put x 1; run 100ms; why not S1 commit 1" run

empty='cluster 3; given S2 term 2 log [2]; given S3 term 2 log [2]; given S1 term 2; timeout S1; run 50ms'
has 'counted as term 0' "$empty" run --rounds
has 'last term 0 against 2' "$empty" run --summary

has 'does not show that the change is safe' "$led; break count-old-terms; run 1s" run --summary
lacks 'does not show' "$led; run 1s" run --summary

has 'x=7 got no result' "$led; set error-at-step-down on; hold AppendEntriesReply -> S1; put x 7;
    run 30ms; timeout S2; run 50ms" run --rounds

for servers in 3 5 9; do
    lacks 'a page has room' "seed 52; cluster $servers; random-faults; run 6s" render --summary -o a.svg
done
"$program" render missing-snapshot --summary -o a.svg >/dev/null 2>warnings
if ! grep -q 'refused to start' a.svg || [ -s warnings ]; then
    fail "a short story must fit a page, and keep its sentences"
fi

table='cluster 2; given S1 log [1:x=1 3:x=2]; given S2 log [1:x=1]'
output "$table" render --figure logs -o with.svg >/dev/null
output "$table" render --figure logs --without terms -o without.svg >/dev/null
[ "$(grep -c '>term 3<' with.svg)" = $(($(grep -c '>term 3<' without.svg) + 2)) ] ||
    fail "--without terms must remove the terms of the two servers"
grep -qE '>(term )?3<' without.svg || fail "--without terms has removed the terms of the entries"

# The name of a solid leader is white.
cat >a.jsonl <<'END'
{"at":0,"members":["S1","S2","S3"]}
{"at":0.1,"server":"S1","term":1,"role":"leader"}
{"at":0.4,"server":"S2","term":2,"role":"leader"}
END
"$program" render a.jsonl --figure ring -o trace.svg >/dev/null
[ "$(grep -oE '#FFFFFF">S[0-9]<' trace.svg)" = '#FFFFFF">S2<' ] ||
    fail "in a trace, only the later of two leaders must be solid"
exit $((failures > 0))
