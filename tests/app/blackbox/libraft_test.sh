#!/bin/bash
# Tests that libraft 0.15 passes the elections stage, and that `raftarium test` finds the bugs that
# findings/ reproduces independently.
set -uo pipefail
. tests/app/program.sh
pkg-config --exists 'raft = 0.15.0' jansson || skip "libraft-dev 0.15.0 or libjansson-dev is missing"
cc -o "$folder/libraft" docs/your-raft/libraft/server.c -lraft -ljansson || exit 1
cd "$folder" || exit 1
"$program" test --jobs 1 --seeds 1..30 ./libraft | tee said
grep -q '^elections: passed' said && grep -q 'deviated from the rule in §5.4.2' said
