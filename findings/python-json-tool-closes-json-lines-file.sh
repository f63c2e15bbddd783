#!/bin/bash
# Python's json.tool rejects a valid JSON Lines file, and accepts the same bytes on standard input.
#
# Version:   Python 3.13.5, from conda-forge. Also seen with the same version in Debian 13.
# Expected:  `python3 -m json.tool --json-lines FILE` validates a trace, as it does in Python 3.11.
# Behaviour: the file is already closed when its lines are read.
# Seen:      "I/O operation on closed file." and exit status 1, which is also that of invalid JSON.
#
# Needs micromamba.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create -y -q -p "$folder/env" --override-channels -c conda-forge python=3.13.5 >/dev/null
printf '%s\n' '{"term": 1}' '{"term": 2}' >trace.jsonl

env/bin/python3 -m json.tool --json-lines <trace.jsonl >/dev/null
status=0
env/bin/python3 -m json.tool --json-lines trace.jsonl 2>error || status=$?
grep 'I/O operation on closed file' error
[ $status = 1 ]
