#!/bin/bash
# Checks that the links in all Markdown files work in a fresh clone and on a Git hosting site.
set -euo pipefail
. tests/skip.sh
git rev-parse --git-dir >/dev/null 2>&1 || skip "this is not a Git repository"
python3 tests/lint/check_links.py
