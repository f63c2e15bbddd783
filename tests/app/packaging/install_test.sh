#!/bin/bash
# Tests that third_party/install asks before it calls sudo, but only if it has a terminal, and that
# it waits for apt's locks.
#
# Fake commands on PATH make the user unprivileged and every package missing. Nothing is installed.
set -euo pipefail
. tests/skip.sh
require script setsid
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

fake() {
    printf '#!/bin/sh\n%s\n' "$2" >"$folder/$1"
    chmod +x "$folder/$1"
}
fake id 'echo 1000'
fake dpkg-query 'echo installed python3-fonttools'
fake apt-get 'exit 1'
fake apt-cache 'shift; printf "%s:\n  Candidate: 1\n" "$@"'
fake sudo "echo \"\$*\" >>'$folder/calls'"
export PATH=$folder:$PATH

# expect "asked|silent installed|untouched STATUS" INPUT COMMAND...
expect() {
    local status=0 prompt=silent effect=untouched
    rm -f "$folder/calls"
    printf '%b' "$2" | "${@:3}" >"$folder/output" 2>&1 || status=$?
    if grep -qF '[Y/n]' "$folder/output"; then prompt=asked; fi
    if [ -e "$folder/calls" ]; then effect=called; fi
    if grep -qs 'apt-get install .*cmake' "$folder/calls"; then effect=installed; fi
    [ "$prompt $effect $status" != "$1" ] || return 0
    echo "With input '$2', ${*:3}: expected '$1', got '$prompt $effect $status'"
    cat "$folder/output"
    exit 1
}

expect "asked untouched 1" 'n\n' script -qec third_party/install /dev/null
expect "asked untouched 1" '\004' script -qec third_party/install /dev/null
expect "asked installed 0" 'y\n' script -qec third_party/install /dev/null
expect "asked installed 0" '\n' script -qec third_party/install /dev/null
# Standard input is left for the program, as in `echo y | app/run drive`.
expect "asked untouched 1" 'n\n' script -qec "echo y | third_party/install" /dev/null
expect "silent installed 0" '' setsid -w third_party/install
fake id 'echo 0'
fake apt-get 'exit 0'
expect "silent untouched 0" '' script -qec third_party/install /dev/null

# Each call of apt-get finds its lock taken twice. Another error is not retried.
fake sleep :
fake apt-get "echo \"\$1\" >>'$folder/tries'
[ \$((\$(wc -l <'$folder/tries') % 3)) = 0 ] || { echo 'E: Could not get lock' >&2; exit 100; }"
expect "silent untouched 0" '' third_party/install
[ "$(xargs <"$folder/tries")" = "update update update install install install" ]
fake apt-get "echo \"\$1\" >>'$folder/failures'; echo 'E: The disk is full' >&2; exit 100"
expect "silent untouched 100" '' third_party/install
[ "$(xargs <"$folder/failures")" = "update install" ]
grep -q 'The disk is full' "$folder/output"
