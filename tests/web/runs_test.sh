#!/bin/bash
# What a browser runs goes as it does here: random runs, and every scenario's JSON, byte for byte.
#
# Goal:   a link shows everybody the same cluster.
# Method: tell_runs and tell_json, compiled for the page, run by node; their output is compared with
#         that of this build.
set -euo pipefail
program=$1
page=build/web
. tests/skip.sh
[ -f $page/tell_json.js ] ||
    skip "the web app has not been built; app/web/build needs Emscripten or micromamba"
. third_party/emscripten
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

"$(dirname "$program")/tell_runs" assets/scenarios/*.raft >"$folder/own"
node $page/tell_runs.js assets/scenarios/*.raft >"$folder/other"
cmp "$folder/own" "$folder/other"
echo "$(wc -l <"$folder/own") lines of runs are the same"

node $page/tell_json.js >"$folder/other"
sed -n 's/^== //p' "$folder/other" | while read -r id; do
    echo "== $id"
    "$program" run "$id" --json
done >"$folder/own"
cmp "$folder/own" "$folder/other"
[ "$(grep -c '^== ' "$folder/own")" = "$(find assets/scenarios -name '*.raft' | wc -l)" ]
echo "$(wc -l <"$folder/own") lines of JSON are the same"
