#!/bin/bash
# Tests the 500 MB memory limit through `drive`, using the memory usage that the system reports.
#
# A command that would exceed it must fail with one message and no effect. Hundreds of branches,
# created or undone, must fit.
set -uo pipefail
. tests/app/program.sh

# ---- Branches ----

{
    echo "run 100ms"
    for i in $(seq 300); do printf 'branch b%s\ncrash S1\nswitch main\n' "$i"; done
    echo "expect S1 follower"
} >"$folder/branches.raft"
timeout 60 "$program" run "$folder/branches.raft" >/dev/null 2>"$folder/err" ||
    fail "300 branches: ended with $?: $(cat "$folder/err")"

{
    echo "run 100ms"
    for _ in $(seq 300); do printf 'crash S1\nundo\n'; done
    echo "branches"
} | timeout 60 "$program" drive >"$folder/out" || fail "300 times undone: ended with $?"
tail -n 1 "$folder/out" | grep '"branches":\[{"name":"main"[^]}]*}\]' >/dev/null ||
    fail "300 times undone: $(tail -n 1 "$folder/out" | head -c 300)"

# ---- Memory ----

# ask LINE : the answer is in $answer.
ask() {
    echo "$1" >&3
    read -r -t 60 answer <&4
}

# Limit memory, so that a regression fails the test instead of exhausting the machine.
ulimit -v 4000000
mkfifo "$folder/in" "$folder/answers"
"$program" drive <"$folder/in" >"$folder/answers" &
pid=$!
exec 3>"$folder/in" 4<"$folder/answers"
ask "run until leader"
ask "state"
before=$answer
ask "load 100000/s"
ask "run 3600s"
peak=$(awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/$pid/status")
case $answer in
    *'"ok":false'*'500 MB'*) ;;
    *) fail "run 3600s under a heavy load was answered with: ${answer:0:300}" ;;
esac
[ "${peak:-9999}" -lt 500 ] || fail "it took ${peak:-all} MB"
ask "undo"
ask "state"
[ "$answer" = "$before" ] || fail "what was there before is not there any more"
exec 3>&-
wait "$pid"

# The panels of a figure share the memory of their run.
printf 'cluster 5\nrun until leader\nload 100/s\nrun 720s\n' >"$folder/long.raft"
"$program" render "$folder/long.raft" --summary -o "$folder/long.svg" >/dev/null ||
    fail "a long run has no figure of its summary"

exit $((failures > 0))
