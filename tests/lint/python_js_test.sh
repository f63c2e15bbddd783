#!/bin/bash
# New Python and JavaScript files pass tests/lint/python_js, which rejects a bad file of each kind.
set -uo pipefail
. tests/skip.sh
third_party/linters
case $? in
    0) ;;
    77) skip "Ruff, mypy and ESLint need micromamba, mamba or conda" ;;
    *) exit 1 ;;
esac
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT

status=0
fail() {
    echo "$1"
    status=1
}

# ---- Examples, in a tree of their own ----

# add FILE LINE...
add() {
    mkdir -p "$(dirname "$tree/$1")"
    printf '%s\n' "${@:2}" >"$tree/$1"
    [[ $2 != '#!'* ]] || chmod +x "$tree/$1"
}

add app/typed.py 'def twice(number: int) -> int:' '    return 2 * number'
add tests/untyped.py 'def twice(number):' '    return 2 * number'
add tests/web/both.js 'require("./browser.js").run(() => document.title, process.argv);'
add app/web/pack.py 'import os'
add app/web/page.js 'undeclared();'
add build/generated.py 'import os'
output=$(tests/lint/python_js "$tree" 2>&1) || fail "Good and exempt files are rejected: $output"

# expect_finding FINDING FILE LINE... : that file alone makes the check fail.
expect_finding() {
    rm -rf "${tree:?}"/*
    add "${@:2}"
    output=$(tests/lint/python_js "$tree" 2>&1) && fail "$2 is accepted."
    grep -qF "$1" <<<"$output" || fail "$2 has no finding $1: $output"
}

expect_finding F401 tests/new.py 'import os'
expect_finding F401 tests/program '#!/usr/bin/env python3' 'import os'
expect_finding no-untyped-def app/new.py 'def twice(number):' '    return 2 * number'
expect_finding assignment app/program '#!/usr/bin/python3' 'number: int = "one"'
expect_finding no-undef app/web/new.js 'require("fs");'
expect_finding no-unused-vars tests/web/new.js 'const unused = 1;'
expect_finding no-undef tests/program '#!/usr/bin/env node' 'undeclared();'

# ---- The source tree ----

# A name that stayed in the list would exempt a later file of that name.
while read -r file; do
    [ -f "$file" ] || fail "$file is gone. Remove it from tests/lint/python_js_exempt.txt."
done < <(grep -v '^#' tests/lint/python_js_exempt.txt)
tests/lint/python_js || status=1
exit $status
