#!/bin/bash
# clang-tidy finds nothing in the changed files, or with `tests/run --full` in any file.
set -euo pipefail
. tests/skip.sh
require clang-tidy-14 git
exec tests/lint/clang_tidy "$(dirname "$1")"
