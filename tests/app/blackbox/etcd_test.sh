#!/bin/bash
# Tests for false positives: etcd's Raft library must pass every stage without a deviation.
set -uo pipefail
. tests/app/program.sh
require go
[ -d /usr/share/gocode/src/go.etcd.io/etcd/raft ] || skip "golang-etcd-server-dev is not installed"
seeds=20
[ -z "${RAFTARIUM_FULL:-}" ] || seeds=2500
GO111MODULE=off GOPATH=/usr/share/gocode go build -o "$folder/etcd" docs/your-raft/etcd/server.go || exit 1
cd "$folder" || exit 1
"$program" test --jobs 1 --seeds "1..$seeds" --json ./etcd | tee said
"$program" test --jobs 1 --seeds "1..$seeds" --json --network tcp --stage snapshots ./etcd | tee -a said
[ "$(grep -c '"deviating_runs":0,"undecided":0,"failures":0' said)" = 5 ]
