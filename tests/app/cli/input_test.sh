#!/bin/bash
# Tests that the program terminates with little memory and a short error on pathological input.
#
# Covers endless devices, pipes without a writer and very long words, under time and memory limits.
# Input that is piped in on purpose must still be read.
set -uo pipefail
. tests/app/program.sh
cd "$folder" || exit 1
printf 'run 1ms\nsay "piped"\n' >good.raft

# refuses MESSAGE ARGUMENT... : exits promptly with status 2 and one short error message.
refuses() {
    local sentence=$1 code call
    shift
    call="$*"
    (ulimit -v 1500000 && timeout 20 "$program" "$@" >out 2>err)
    code=$?
    [ $code = 2 ] && [ "$(wc -l <err)" = 1 ] && [ "$(wc -c <err)" -lt 1200 ] &&
        grep -qE "$sentence" err || fail "${call:0:60}: ended with $code and said: $(head -c 300 err)"
}

# ---- Endless input ----

ln -s /dev/zero zero.raft
refuses 'too large' run zero.raft
refuses 'line is too long' drive <zero.raft
mkfifo pipe
refuses 'no data arrived from the pipe' run pipe
(sleep 0.3 && cat good.raft >pipe) &
timeout 20 "$program" run pipe | grep piped >/dev/null || fail "a pipe with a late writer was not read"
timeout 20 "$program" run <(cat good.raft; sleep 0.3; echo 'say "late"') | grep late >/dev/null ||
    fail "what came late out of a pipe was not read"
timeout 20 "$program" run /dev/stdin <good.raft | grep piped >/dev/null || fail "no script on input"

# ---- Long words ----

head -c 5000000 /dev/zero | tr '\0' a >word.raft
refuses 'line 1, column 1: unknown command "aaa.*aaa"' run word.raft
for line in "" "help " "compare " "why " "crash " "run " "set " "cancel 9" "seed " "switch "; do
    { echo -n "$line"; head -c 100000 word.raft; echo; } | "$program" drive >out 2>&1
    [ "$(wc -c <out)" -lt 1000 ] && grep -q '"ok":false' out ||
        fail "drive on ${line:-a word} and more: $(head -c 300 out)"
done
long=$(head -c 100000 word.raft)
for call in "" run check "render x" "run x --seed" "fuzz --seeds" "fuzz --break"; do
    # shellcheck disable=SC2086  # Several words.
    refuses 'aaa' $call "$long"
done

# ---- Terminal control sequences ----

# controls FILE : whether it holds control characters, of one byte or of two.
controls() { LC_ALL=C grep -qaP '[\x00-\x08\x0b-\x1f\x7f]|\xc2[\x80-\x9f]' "$1"; }
printf 'say "a\302\233b\302\205c"\nexpect state S1 x="\302\233"\n' >orders.raft
"$program" run orders.raft >out 2>err
controls out && fail "control characters in the story"
controls err && fail "control characters in the error"
grep -q 'a\\u009bb\\u0085c' out || fail "the story lacks what was said: $(cat -v out)"
"$program" run orders.raft --json >out 2>err
controls out && fail "control characters in JSON"
grep -q '"text":"a\\u009bb\\u0085c"' out || fail "JSON lacks what was said: $(cat -v out)"
refuses 'u001b' run $'\e[31mred.raft'
controls err && fail "control characters of a file's name"
exit $((failures > 0))
