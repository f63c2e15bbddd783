#!/bin/bash
# Runs the protocol's mutation tests; see mutations.sh.
set -euo pipefail
exec tests/raft/protocol/mutations.sh
