#!/bin/bash
# Runs the commands of released versions, and compares their exit statuses. See README.md here.
set -euo pipefail
. tests/skip.sh
require parallel jq pandoc
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir "$folder/bin"
ln -s "$(realpath "$1")" "$folder/bin/raftarium"
export PATH=$folder/bin:$PATH

# has_flags SUBCOMMAND FLAG... : its help lists them all. The window's subcommand is "".
has_flags() {
    local help flag
    help=$(raftarium ${1:+"$1"} --help)
    for flag in "${@:2}"; do
        grep -qE -- "^  (-.,)?$flag( |\$)" <<<"$help" || { echo "no flag $flag" >&2 && return 1; }
    done
}
export -f has_flags

passed=0 failed=0
for list in tests/released/*/commands.txt; do
    cp -r "$(dirname "$list")" "$folder/release"
    while read -r expected command; do
        status=0
        (cd "$folder/release" && bash -o pipefail -c "$command") </dev/null >/dev/null 2>"$folder/said" ||
            status=$?
        if [ "$status" = "$expected" ]; then
            passed=$((passed + 1))
        else
            failed=$((failed + 1))
            echo "$list: exit status $status instead of $expected: $command"
            tail -n 3 "$folder/said"
        fi
    done <"$list"
    rm -r "$folder/release"
done
echo "$passed commands have their exit status, and $failed do not."
[ "$failed" = 0 ] && [ "$passed" -gt 0 ]
