#!/bin/bash
# Runs the commands that the documentation shows, builds the site and checks its links.
set -uo pipefail
. tests/app/program.sh
require python3 mkdocs

python3 tests/app/packaging/check_docs.py "$program" "$folder" || fail "the documentation has errors"

exit $((failures > 0))
