#!/bin/bash
# Tests that the web build and the native build produce identical runs, so that links are portable.
#
# Runs the web builds of dump_runs and dump_json under node and compares their output with this
# build's.
set -euo pipefail
program=$1
page=build/web
. tests/skip.sh
[ -f $page/dump_json.js ] ||
    skip "the web app has not been built; app/web/build needs Emscripten or micromamba"
. third_party/emscripten
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

"$(dirname "$program")/dump_runs" assets/scenarios/*.raft >"$folder/own"
node $page/dump_runs.js assets/scenarios/*.raft >"$folder/other"
cmp "$folder/own" "$folder/other"
echo "$(wc -l <"$folder/own") lines of runs are the same"

node $page/dump_json.js >"$folder/other"
sed -n 's/^== //p' "$folder/other" | while read -r id; do
    echo "== $id"
    "$program" run "$id" --json
done >"$folder/own"
cmp "$folder/own" "$folder/other"
[ "$(grep -c '^== ' "$folder/own")" = "$(find assets/scenarios -name '*.raft' | wc -l)" ]
echo "$(wc -l <"$folder/own") lines of JSON are the same"
