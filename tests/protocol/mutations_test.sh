#!/bin/bash
# Each rule of the protocol, broken in a copy, must turn a test red.
set -euo pipefail
exec tests/protocol/mutations.sh
